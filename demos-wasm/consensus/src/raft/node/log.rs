//! The replicated log.
//!
//! Invariants: indexes are contiguous from the snapshot's last index + 1 (or 1 without a snapshot), terms never
//! decrease from one entry to the next, and the snapshot covers only committed entries.

use std::rc::Rc;

use super::configuration::Configuration;
use super::snapshot::Snapshot;
use super::store::Request;
use std::fmt;

/// An election term, which acts as a logical clock that increases with every election (§5.1). It is 0 before the first
/// election.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Term(pub u32);

impl Term {
    /// Returns the next term.
    #[must_use]
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl fmt::Display for Term {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

/// A position in the log, starting at 1. Index 0 precedes the first entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct LogIndex(pub u32);

impl LogIndex {
    /// Returns the next index.
    #[must_use]
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }

    /// Returns the previous index, saturating at 0.
    #[must_use]
    pub fn previous(self) -> Self {
        Self(self.0.saturating_sub(1))
    }

    /// Returns the index that is `entries` positions later.
    #[must_use]
    pub fn plus(self, entries: usize) -> Self {
        Self(self.0.saturating_add(u32::try_from(entries).unwrap_or(u32::MAX)))
    }

    /// Returns the number of entries after `earlier`, up to and including this index, or 0 if `earlier` is not lower.
    pub fn since(self, earlier: Self) -> usize {
        self.0.saturating_sub(earlier.0) as usize
    }
}

impl fmt::Display for LogIndex {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

/// A log entry: a payload and the term of the leader that created it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The term in which a leader received the entry.
    pub term: Term,
    /// The entry's content.
    pub payload: Payload,
}

/// The content of a log entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Payload {
    /// An empty entry, which a leader may append at the start of its term (§8).
    NoOp,
    /// A client's request, to be applied to the state machine.
    Request(Request),
    /// A configuration, which takes effect from this entry on, whether or not it is committed (§6).
    Configuration(Configuration),
}

impl fmt::Display for Payload {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoOp => formatter.write_str("a no-op"),
            Self::Request(request) => request.operation.fmt(formatter),
            Self::Configuration(configuration) => write!(formatter, "configuration {configuration}"),
        }
    }
}

/// Formats a number of entries, such as "1 entry" or "2 entries".
pub(crate) fn count(entries: usize) -> String {
    if entries == 1 { "1 entry".to_owned() } else { format!("{entries} entries") }
}

/// A server's log. It holds either all entries from index 1, or a snapshot and the entries after it. Clones share their
/// content until one of them is modified.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Log {
    snapshot: Option<Rc<Snapshot>>,
    entries: Rc<Vec<Entry>>,
}

impl Log {
    /// The snapshot that replaces the compacted entries, if any.
    pub fn snapshot(&self) -> Option<&Rc<Snapshot>> {
        self.snapshot.as_ref()
    }

    /// Returns the index of the last compacted entry, or 0 if no entries have been compacted.
    pub fn base_index(&self) -> LogIndex {
        self.snapshot.as_ref().map_or(LogIndex(0), |snapshot| snapshot.last_index)
    }

    /// Returns the index of the last entry, including compacted entries, or 0 if there are none.
    pub fn last_index(&self) -> LogIndex {
        self.base_index().plus(self.entries.len())
    }

    /// Returns the term of the last entry, including compacted entries, or 0 if there are none.
    pub fn last_term(&self) -> Term {
        self.term_at(self.last_index()).unwrap_or_default()
    }

    /// Returns the entry at `index`, or `None` if the index is 0, has been compacted, or is past the end of the log.
    pub fn get(&self, index: LogIndex) -> Option<&Entry> {
        self.entries.get(index.since(self.base_index()).checked_sub(1)?)
    }

    /// Returns the term of the entry at `index`, or `None` if the index is before the snapshot's last index or past the
    /// end of the log. Without a snapshot, index 0 has term 0.
    pub fn term_at(&self, index: LogIndex) -> Option<Term> {
        if index == self.base_index() {
            return Some(self.snapshot.as_ref().map_or(Term(0), |snapshot| snapshot.last_term));
        }
        self.get(index).map(|entry| entry.term)
    }

    /// Returns the entries after `index`, or `None` if the first of them has been compacted or `index` is past the end
    /// of the log.
    pub fn after(&self, index: LogIndex) -> Option<&[Entry]> {
        let base = self.base_index();
        if index < base { None } else { self.entries.get(index.since(base)..) }
    }

    /// Returns all uncompacted entries in order, starting at the index after [`Log::base_index`].
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Appends an entry and returns its index.
    pub fn append(&mut self, entry: Entry) -> LogIndex {
        Rc::make_mut(&mut self.entries).push(entry);
        self.last_index()
    }

    /// Deletes the entry at `index` and all that follow it. The snapshot is unaffected.
    pub fn truncate_from(&mut self, index: LogIndex) {
        let keep = index.previous().since(self.base_index());
        if keep < self.entries.len() {
            Rc::make_mut(&mut self.entries).truncate(keep);
        }
    }

    /// Replaces a prefix of the log with a snapshot. If the log contains the snapshot's last entry, later entries are
    /// retained. Otherwise, the whole log is discarded (§7; figure 13, steps 6 and 7).
    pub fn compact(&mut self, snapshot: Rc<Snapshot>) {
        let agrees = self.term_at(snapshot.last_index) == Some(snapshot.last_term);
        let rest = if agrees { self.after(snapshot.last_index) } else { None };
        self.entries = Rc::new(rest.unwrap_or_default().to_vec());
        self.snapshot = Some(snapshot);
    }

    /// Returns whether a log that ends at `last_term` and `last_index` is at least as up to date as this log. The log
    /// with the later last term is more up to date, and the longer log wins a tie (§5.4.1).
    pub fn is_at_most_as_up_to_date_as(&self, last_term: Term, last_index: LogIndex) -> bool {
        (last_term, last_index) >= (self.last_term(), self.last_index())
    }

    /// Merges the entries that a leader sent to follow `previous`, and returns whether the log changed.
    ///
    /// An entry with a conflicting term is deleted with all that follow it, and missing entries are appended. Matching
    /// and compacted entries are retained, so a stale message removes nothing (§5.3; figure 2, "AppendEntries RPC", 3
    /// and 4).
    pub fn merge(&mut self, previous: LogIndex, entries: &[Entry]) -> bool {
        let Some(first) = self.first_change(previous, entries) else { return false };
        self.truncate_from(first);
        Rc::make_mut(&mut self.entries).extend_from_slice(&entries[first.previous().since(previous)..]);
        true
    }

    /// Returns the first index that [`Log::merge`] would change, if any.
    pub fn first_change(&self, previous: LogIndex, entries: &[Entry]) -> Option<LogIndex> {
        let mut index = previous;
        for entry in entries {
            index = index.next();
            if index > self.base_index() && self.term_at(index) != Some(entry.term) {
                return Some(index);
            }
        }
        None
    }

    /// Returns the first uncompacted index that has the same term as the entry at `index` (end of §5.3).
    pub fn first_of_term_at(&self, index: LogIndex) -> LogIndex {
        let term = self.term_at(index);
        let mut first = index;
        while first > self.base_index().next() && self.term_at(first.previous()) == term {
            first = first.previous();
        }
        first
    }

    /// Returns the last index before `end` whose entry is from `term`, if any.
    pub fn last_of_term(&self, term: Term, end: LogIndex) -> Option<LogIndex> {
        let mut index = end.min(self.last_index().next());
        while index > self.base_index() {
            index = index.previous();
            // Terms never decrease, so no earlier entry can match once a lower term is found.
            match self.term_at(index) {
                Some(found) if found > term => {}
                Some(found) if found == term => return Some(index),
                Some(_) | None => return None,
            }
        }
        None
    }

    /// Returns the latest configuration entry at or before `end`, with its index. Falls back to the snapshot's
    /// configuration, even if that is after `end`, and returns `None` if there is neither.
    pub fn configuration_up_to(&self, end: LogIndex) -> Option<(LogIndex, Configuration)> {
        let base = self.base_index();
        let known = self.entries.len().min(end.since(base));
        for offset in (0..known).rev() {
            if let Payload::Configuration(configuration) = self.entries[offset].payload {
                return Some((base.plus(offset + 1), configuration));
            }
        }
        self.snapshot.as_ref().map(|snapshot| (snapshot.configuration_index, snapshot.configuration))
    }
}

impl FromIterator<Entry> for Log {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        Self { snapshot: None, entries: Rc::new(entries.into_iter().collect()) }
    }
}
