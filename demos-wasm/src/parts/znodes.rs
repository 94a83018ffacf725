//! ZooKeeper's tree of znodes on the [store](super::store), with sessions, ephemeral and sequential znodes, and watches
//! ([programmer's guide](https://zookeeper.apache.org/doc/r3.8.0/zookeeperProgrammers.html)).
//!
//! `tests/coordination/zookeeper.txt` has what ZooKeeper itself answers to the same commands.
//!
//! What this leaves out: access control, containers, and recursive watches.

use std::collections::{BTreeMap, BTreeSet};

use super::store::{Condition, LeaseId, Revision, Store, Version, Write};

/// A client's session: ephemeral znodes go with it.
pub type Session = LeaseId;

/// Why something isn't done.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// There is such a znode already.
    Exists,
    /// There is no such znode, or none above it.
    Missing,
    /// Only a znode without children can be deleted.
    NotEmpty,
    /// An ephemeral znode has no children.
    Ephemeral,
    /// It has been set since the version that was named.
    BadVersion,
    /// The session is over.
    Expired,
}

/// What has happened to a znode, as far as a watch tells: not what its data are.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventKind {
    /// It is there.
    Created,
    /// It is gone.
    Deleted,
    /// Its data were set.
    DataChanged,
    /// It has a child more or less.
    ChildrenChanged,
}

/// The tree.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Tree {
    store: Store,
    /// How many children each znode has ever had: what the next sequential one is called.
    births: BTreeMap<String, u32>,
}

fn parent(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(parent, _)| parent)
}

impl Tree {
    /// How often it has changed: what ZooKeeper counts in its zxid, but for sessions.
    pub fn revision(&self) -> Revision {
        self.store.revision()
    }

    /// A znode; none where there is no such one.
    pub fn get(&self, path: &str) -> Option<&Version> {
        self.store.get(path)
    }

    /// The znodes right under one, in the order of their names.
    pub fn children(&self, path: &str) -> Vec<&Version> {
        let mut below = self.store.keys(&format!("{path}/"));
        below.retain(|version| parent(&version.key) == path);
        below
    }

    /// How many children a znode has ever had.
    pub fn births(&self, path: &str) -> u32 {
        self.births.get(path).copied().unwrap_or(0)
    }

    /// A new session.
    pub fn open(&mut self) -> Session {
        self.store.grant()
    }

    /// Whether a session goes on.
    pub fn is_open(&self, session: Session) -> bool {
        self.store.has_lease(session)
    }

    /// Ends a session, and deletes its ephemeral znodes.
    pub fn close(&mut self, session: Session) {
        self.store.revoke(session);
    }

    /// Creates a znode, ephemeral where a session is named; what it is called. A sequential one has ten digits after its name, higher
    /// than those of all children before it.
    ///
    /// # Errors
    /// When it is there, nothing is above it, or that is ephemeral.
    pub fn create(
        &mut self,
        path: &str,
        value: &str,
        session: Option<Session>,
        is_sequential: bool,
    ) -> Result<String, Refusal> {
        let above = parent(path);
        if !above.is_empty() && self.get(above).ok_or(Refusal::Missing)?.lease.is_some() {
            return Err(Refusal::Ephemeral);
        }
        let births = self.births(above);
        let path = if is_sequential { format!("{path}{births:010}") } else { path.to_owned() };
        let condition = Condition::Created(path.clone(), Revision::NONE);
        let write = Write::Put(path.clone(), value.to_owned(), session);
        match self.store.transact(&[condition], &[write]) {
            Ok(true) => {
                self.births.insert(above.to_owned(), births + 1);
                Ok(path)
            }
            Ok(false) => Err(Refusal::Exists),
            Err(_) => Err(Refusal::Expired),
        }
    }

    /// The znode, if it has been set so often since it was created; 0 right after that.
    fn in_version(&self, path: &str, version: Option<u32>) -> Result<Version, Refusal> {
        let found = self.get(path).ok_or(Refusal::Missing)?;
        match version {
            Some(version) if found.count != version + 1 => Err(Refusal::BadVersion),
            Some(_) | None => Ok(found.clone()),
        }
    }

    /// Sets a znode's data.
    ///
    /// # Errors
    /// When there is no such znode, or it isn't in the version that is named.
    pub fn set(&mut self, path: &str, value: &str, version: Option<u32>) -> Result<(), Refusal> {
        let lease = self.in_version(path, version)?.lease;
        self.store.put(path, value, lease).map(|_| ()).map_err(|_| Refusal::Expired)
    }

    /// Deletes a znode.
    ///
    /// # Errors
    /// As [`Tree::set`], and when it has children.
    pub fn delete(&mut self, path: &str, version: Option<u32>) -> Result<(), Refusal> {
        self.in_version(path, version)?;
        if !self.children(path).is_empty() {
            return Err(Refusal::NotEmpty);
        }
        let deletion = Write::Delete(path.to_owned());
        self.store.transact(&[], &[deletion]).map(|_| ()).map_err(|_| Refusal::Expired)
    }

    /// Discards old versions of znodes, which only [`Tree::events_after`] reads. ZooKeeper keeps none either.
    pub(crate) fn discard_history(&mut self) {
        // This fails only if nothing has changed since the last call.
        let _ = self.store.compact(self.revision());
    }

    /// What has happened after a revision, in order.
    pub fn events_after(&self, revision: Revision) -> Vec<(String, EventKind)> {
        let mut events = Vec::new();
        for version in self.store.versions().iter().filter(|version| version.revision > revision) {
            let kind = match version.count {
                0 => EventKind::Deleted,
                1 => EventKind::Created,
                _ => EventKind::DataChanged,
            };
            events.push((version.key.clone(), kind));
            if kind != EventKind::DataChanged {
                events.push((parent(&version.key).to_owned(), EventKind::ChildrenChanged));
            }
        }
        events
    }
}

/// What a watch waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Interest {
    /// That a znode appears, changes or goes; `get -w` and `stat -w`.
    Data,
    /// That it has a child more or less, or goes; `ls -w`.
    Children,
    /// All of that, and again and again; `addWatch`, since 3.6.
    Everything,
}

/// Who watches what. All but [`Interest::Everything`] tells of one event, and then it is gone.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Watches<Watcher> {
    watches: BTreeSet<(String, Interest, Watcher)>,
}

impl<Watcher> Default for Watches<Watcher> {
    fn default() -> Self {
        Self { watches: BTreeSet::new() }
    }
}

impl<Watcher: Copy + Ord> Watches<Watcher> {
    /// Somebody wants to hear of it. Twice is as good as once.
    pub fn add(&mut self, path: &str, interest: Interest, watcher: Watcher) {
        self.watches.insert((path.to_owned(), interest, watcher));
    }

    /// The paths that a watcher is watching.
    pub(crate) fn paths(&self, watcher: Watcher) -> impl Iterator<Item = &str> {
        self.watches.iter().filter(move |(.., known)| *known == watcher).map(|(path, ..)| path.as_str())
    }

    /// Somebody is gone.
    pub fn remove(&mut self, watcher: Watcher) {
        self.watches.retain(|(.., known)| *known != watcher);
    }

    /// Who is to be told of these events; each watcher hears of an event once.
    pub fn fire(&mut self, events: &[(String, EventKind)]) -> Vec<(Watcher, String, EventKind)> {
        let mut told = Vec::new();
        for (path, kind) in events {
            let is_told = |interest: Interest| match interest {
                Interest::Data => *kind != EventKind::ChildrenChanged,
                Interest::Children => matches!(kind, EventKind::ChildrenChanged | EventKind::Deleted),
                Interest::Everything => true,
            };
            let mut watchers = BTreeSet::new();
            self.watches.retain(|(watched, interest, watcher)| {
                let fires = watched == path && is_told(*interest);
                if fires {
                    watchers.insert(*watcher);
                }
                !fires || *interest == Interest::Everything
            });
            told.extend(watchers.into_iter().map(|watcher| (watcher, path.clone(), *kind)));
        }
        told
    }
}
