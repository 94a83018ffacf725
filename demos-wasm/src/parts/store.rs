//! A key-value store that keeps its past, as [etcd](https://etcd.io/docs/v3.6/learning/data_model/) does: revisions, many
//! versions of each key, transactions, leases, what a watch is told, and compaction.
//!
//! A node of a demo embeds it. The store has no clock: whoever embeds it says when a lease is over.
//! `tests/coordination/etcd.txt` has what etcd itself answers to the same commands.
//!
//! What this leaves out: ranges from one key to another, `else` branches of transactions, and keeping copies of it the same.

use std::collections::BTreeMap;
use std::fmt;

/// A number for each state that the store was in. It begins at 1, empty, and every transaction that changes something adds one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Revision(pub u32);

impl Revision {
    /// Before everything: when a key was created that doesn't exist.
    pub const NONE: Self = Self(0);

    /// The one after it.
    #[must_use]
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl fmt::Display for Revision {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

/// The number of a lease: a promise to keep some keys until it is over. Never given twice.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LeaseId(pub u32);

impl fmt::Display for LeaseId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

/// What became of a key in one revision.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Version {
    /// The key.
    pub key: String,
    /// What it was set to; none where it was deleted.
    pub value: Option<String>,
    /// When: `mod_revision` in etcd.
    pub revision: Revision,
    /// Since when it has been there without a gap, `create_revision` in etcd; [`Revision::NONE`] where it was deleted.
    pub created: Revision,
    /// How often it has been set since then; 0 where it was deleted.
    pub count: u32,
    /// The lease that it goes with.
    pub lease: Option<LeaseId>,
}

/// What a transaction does to a key, at most one thing to each.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Write {
    /// Sets it. Without a lease it stays, even if it had one before.
    Put(String, String, Option<LeaseId>),
    /// Deletes it, if it is there.
    Delete(String),
}

/// What must be so for a transaction to do anything.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Condition {
    /// The key was created in this revision. [`Revision::NONE`]: there is no such key.
    Created(String, Revision),
    /// The key was set last in this revision. [`Revision::NONE`]: there is no such key.
    Changed(String, Revision),
}

/// Why the store refuses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// The past is gone up to this revision, which can still be read.
    Compacted(Revision),
    /// There hasn't been such a revision yet.
    Future,
    /// There is no such lease, or not any more.
    NoLease,
}

/// The store.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Store {
    revision: Revision,
    compacted: Revision,
    /// In the order of their revisions.
    versions: Vec<Version>,
    leases: Vec<LeaseId>,
    leases_granted: u32,
}

impl Default for Store {
    fn default() -> Self {
        Self {
            revision: Revision(1),
            compacted: Revision::NONE,
            versions: Vec::new(),
            leases: Vec::new(),
            leases_granted: 0,
        }
    }
}

impl Store {
    /// The latest revision.
    pub fn revision(&self) -> Revision {
        self.revision
    }

    /// All that is kept of the past, oldest first.
    pub fn versions(&self) -> &[Version] {
        &self.versions
    }

    /// A key as it is now; none where there is no such key.
    pub fn get(&self, key: &str) -> Option<&Version> {
        self.versions.iter().rev().find(|version| version.key == key).filter(|found| found.value.is_some())
    }

    /// A key as it was in a revision.
    ///
    /// # Errors
    /// When that past is gone, or hasn't come yet.
    pub fn get_at(&self, key: &str, at: Revision) -> Result<Option<&Version>, Refusal> {
        self.admit(at)?;
        let mut until_then = self.versions.iter().rev().filter(|version| version.revision <= at);
        Ok(until_then.find(|version| version.key == key).filter(|found| found.value.is_some()))
    }

    /// All keys that begin like this, in their order.
    pub fn keys(&self, prefix: &str) -> Vec<&Version> {
        let mut keys = BTreeMap::new();
        for version in self.versions.iter().filter(|version| version.key.starts_with(prefix)) {
            keys.insert(&version.key, version);
        }
        keys.into_values().filter(|version| version.value.is_some()).collect()
    }

    /// What a watch is told that begins at a revision: everything that has happened since then to keys that begin like this, in
    /// order.
    ///
    /// # Errors
    /// When that past is gone: whoever watches has to read anew, and knows that it has missed something.
    pub fn since(&self, prefix: &str, from: Revision) -> Result<Vec<Version>, Refusal> {
        if from < self.compacted {
            return Err(Refusal::Compacted(self.compacted));
        }
        let is_told = |version: &&Version| version.revision >= from && version.key.starts_with(prefix);
        Ok(self.versions.iter().filter(is_told).cloned().collect())
    }

    /// Sets a key; in which revision.
    ///
    /// # Errors
    /// When it shall go with a lease that there isn't.
    pub fn put(
        &mut self,
        key: &str,
        value: impl fmt::Display,
        lease: Option<LeaseId>,
    ) -> Result<Revision, Refusal> {
        self.transact(&[], &[Write::Put(key.to_owned(), value.to_string(), lease)])?;
        Ok(self.revision)
    }

    /// Does all of these in one revision, if all conditions hold; whether they did.
    ///
    /// # Errors
    /// When a key shall go with a lease that there isn't. Nothing has changed then.
    pub fn transact(&mut self, conditions: &[Condition], writes: &[Write]) -> Result<bool, Refusal> {
        let holds = |condition: &Condition| match condition {
            Condition::Created(key, revision) => {
                self.get(key).map_or(Revision::NONE, |it| it.created) == *revision
            }
            Condition::Changed(key, revision) => {
                self.get(key).map_or(Revision::NONE, |it| it.revision) == *revision
            }
        };
        if !conditions.iter().all(holds) {
            return Ok(false);
        }
        let has_lease = |write: &Write| match write {
            Write::Put(_, _, Some(lease)) => self.has_lease(*lease),
            Write::Put(_, _, None) | Write::Delete(_) => true,
        };
        if !writes.iter().all(has_lease) {
            return Err(Refusal::NoLease);
        }
        self.write(writes);
        Ok(true)
    }

    fn write(&mut self, writes: &[Write]) {
        let revision = self.revision.next();
        for write in writes {
            let (Write::Put(key, ..) | Write::Delete(key)) = write;
            let before = self.get(key).map(|before| (before.created, before.count));
            let (value, lease) = match write {
                Write::Put(_, value, lease) => (Some(value.clone()), *lease),
                Write::Delete(_) if before.is_none() => continue,
                Write::Delete(_) => (None, None),
            };
            let (created, count) = match value {
                Some(_) => before.map_or((revision, 1), |(created, count)| (created, count + 1)),
                None => (Revision::NONE, 0),
            };
            self.versions.push(Version { key: key.clone(), value, revision, created, count, lease });
            self.revision = revision;
        }
    }

    /// A new lease. No revision: nothing can be read that has changed.
    pub fn grant(&mut self) -> LeaseId {
        self.leases_granted += 1;
        let lease = LeaseId(self.leases_granted);
        self.leases.push(lease);
        lease
    }

    /// Whether a lease goes on.
    pub fn has_lease(&self, lease: LeaseId) -> bool {
        self.leases.contains(&lease)
    }

    /// Ends a lease, and deletes the keys that go with it in one revision. False when there is no such lease.
    pub fn revoke(&mut self, lease: LeaseId) -> bool {
        if !self.has_lease(lease) {
            return false;
        }
        self.leases.retain(|other| *other != lease);
        let keys = self.keys("").into_iter().filter(|version| version.lease == Some(lease));
        let deletions: Vec<Write> = keys.map(|version| Write::Delete(version.key.clone())).collect();
        self.write(&deletions);
        true
    }

    /// Forgets what can't be read any more once nothing before this revision is asked for. What happened in it stays, deletions
    /// too: until 2024 etcd forgot those, and a watch from there missed them
    /// ([issue 18089](https://github.com/etcd-io/etcd/issues/18089)).
    ///
    /// # Errors
    /// When that is done already, or the revision hasn't come yet.
    pub fn compact(&mut self, at: Revision) -> Result<(), Refusal> {
        self.admit(at)?;
        if at == self.compacted {
            return Err(Refusal::Compacted(at));
        }
        let is_readable = |version: &Version| self.get_at(&version.key, at) == Ok(Some(version));
        let kept = self.versions.iter().filter(|version| version.revision >= at || is_readable(version));
        self.versions = kept.cloned().collect();
        self.compacted = at;
        Ok(())
    }

    /// Whether this revision can be read.
    fn admit(&self, at: Revision) -> Result<(), Refusal> {
        if at > self.revision {
            Err(Refusal::Future)
        } else if at < self.compacted {
            Err(Refusal::Compacted(self.compacted))
        } else {
            Ok(())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Rng;

    fn put(key: &str, lease: Option<LeaseId>) -> Write {
        Write::Put(key.to_owned(), String::new(), lease)
    }

    fn shown(store: &Store, key: &str) -> Option<(u32, u32, u32)> {
        store.get(key).map(|found| (found.created.0, found.revision.0, found.count))
    }

    #[test]
    fn a_key_that_comes_back_is_a_new_one() {
        let mut store = Store::default();
        assert_eq!(store.put("a", 1, None), Ok(Revision(2)));
        assert_eq!(store.put("a", 2, None), Ok(Revision(3)));
        assert_eq!(shown(&store, "a"), Some((2, 3, 2)));
        assert_eq!(store.transact(&[], &[Write::Delete("a".to_owned())]), Ok(true));
        assert_eq!(store.put("a", 3, None), Ok(Revision(5)));
        assert_eq!(shown(&store, "a"), Some((5, 5, 1)));
    }

    #[test]
    fn a_transaction_does_all_in_one_revision_or_nothing() {
        let mut store = Store::default();
        let absent = |key: &str| Condition::Created(key.to_owned(), Revision::NONE);
        let writes = [put("a", None), put("b", None)];
        assert_eq!(store.transact(&[absent("a")], &writes), Ok(true));
        assert_eq!((shown(&store, "a"), shown(&store, "b")), (Some((2, 2, 1)), Some((2, 2, 1))));
        let before = store.clone();
        assert_eq!(store.transact(&[absent("c"), absent("a")], &[put("c", None)]), Ok(false));
        assert_eq!(store.transact(&[], &[put("c", None), put("d", Some(LeaseId(7)))]), Err(Refusal::NoLease));
        assert_eq!(store, before);
        let changed = |revision| [Condition::Changed("a".to_owned(), Revision(revision))];
        assert_eq!(store.transact(&changed(1), &[put("a", None)]), Ok(false));
        assert_eq!(store.transact(&changed(2), &[put("a", None)]), Ok(true));
        assert_eq!(store.transact(&changed(2), &[put("a", None)]), Ok(false), "somebody was quicker");
    }

    #[test]
    fn a_lease_takes_its_keys_with_it_and_no_others() {
        let mut store = Store::default();
        let (lease, other) = (store.grant(), store.grant());
        let writes =
            [put("kept", Some(lease)), put("a", Some(lease)), put("b", Some(lease)), put("c", Some(other))];
        assert_eq!(store.transact(&[], &writes), Ok(true));
        assert_eq!(store.put("kept", "without a lease", None), Ok(Revision(3)));
        assert!(store.revoke(lease));
        assert_eq!(store.revision(), Revision(4), "all of them in one revision");
        let left: Vec<&str> = store.keys("").iter().map(|version| version.key.as_str()).collect();
        assert_eq!(left, ["c", "kept"]);
        assert!(!store.revoke(lease) && store.has_lease(other));
        assert_ne!(store.grant(), lease, "its number isn't given again");
        assert_eq!(store.revision(), Revision(4));
    }

    /// The same by copies of everything: a map of key and value for each revision.
    #[test]
    fn the_past_reads_as_it_was_and_a_watch_misses_nothing_or_says_so() {
        for seed in 0..300 {
            let mut random = Rng::new(seed);
            let mut draw = |below: u64| random.within(&(0..=below - 1));
            let (mut store, mut states, mut gone) = (Store::default(), vec![BTreeMap::new(); 2], 0);
            for number in 0..40 {
                let key = ["a", "b", "ab"][usize::try_from(draw(3)).unwrap()].to_owned();
                let mut state = states.last().unwrap().clone();
                match draw(8) {
                    0..=4 => {
                        assert!(store.put(&key, number, None).is_ok());
                        state.insert(key, number.to_string());
                        states.push(state);
                    }
                    5 | 6 => {
                        assert_eq!(store.transact(&[], &[Write::Delete(key.clone())]), Ok(true));
                        if state.remove(&key).is_some() {
                            states.push(state);
                        }
                    }
                    _ => {
                        let at = draw(states.len() as u64 + 2);
                        let is_new = at > gone && at < states.len() as u64;
                        assert_eq!(store.compact(Revision(u32::try_from(at).unwrap())).is_ok(), is_new);
                        gone = if is_new { at } else { gone };
                    }
                }
            }
            assert_eq!(store.revision().0 as usize, states.len() - 1);
            for (at, state) in states.iter().enumerate().skip(1) {
                let revision = Revision(u32::try_from(at).unwrap());
                let is_kept = at as u64 >= gone;
                for key in ["a", "b", "ab"] {
                    let read = store.get_at(key, revision).map(|found| found.and_then(|it| it.value.clone()));
                    assert_eq!(
                        read.ok(),
                        is_kept.then(|| state.get(key).cloned()),
                        "seed {seed}, {key} at {at}"
                    );
                }
                // Whoever has the state before it and hears the rest has the state of now.
                let told = store.since("a", revision);
                assert_eq!(told.is_ok(), is_kept);
                let mut heard = states[at - 1].clone();
                for version in told.into_iter().flatten() {
                    match version.value {
                        Some(value) => heard.insert(version.key, value),
                        None => heard.remove(&version.key),
                    };
                }
                let of_a = |state: &BTreeMap<String, String>| {
                    state.clone().into_iter().filter(|(key, _)| key.starts_with('a')).collect::<Vec<_>>()
                };
                assert!(!is_kept || of_a(&heard) == of_a(states.last().unwrap()), "seed {seed}, from {at}");
            }
        }
    }
}
