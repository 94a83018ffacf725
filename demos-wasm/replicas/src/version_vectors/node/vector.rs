//! Version vectors (Parker and others, "Detection of Mutual Inconsistency in Distributed Systems", IEEE TSE SE-9(3),
//! 1983).
//!
//! Version vectors use the same arithmetic as vector clocks, but order the states of one replicated object rather than
//! the events of processes. Each entry counts the writes of one actor, which is a server or a client depending on the
//! mechanism.

use std::collections::BTreeMap;
use std::fmt;

use demos_engine::sim::NodeId;

/// A *dot*, which identifies one write by its actor and that actor's counter at the time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Dot {
    /// The server or client whose counter identifies the write.
    pub actor: NodeId,
    /// The actor's counter, starting at 1.
    pub counter: u32,
}

/// A vector's entry for one actor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
struct Entry {
    /// The counter of the actor's latest write that the vector includes, starting at 1.
    counter: u32,
    /// The time of the write that set `counter`, in milliseconds on the writing client's clock. It is used only for
    /// pruning (Dynamo §4.4).
    stamp: u64,
}

/// A version vector, which maps each actor to the number of its writes that the vector covers. An actor without an
/// entry has a count of 0.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct VersionVector(BTreeMap<NodeId, Entry>);

/// The causal order of two versions or vectors. It is displayed as a verb phrase, such as “is newer than”.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Order {
    /// The two vectors are equal.
    Equal,
    /// The first vector is older: the second covers all of its writes and more.
    Before,
    /// The first vector is newer: it covers all of the second's writes and more.
    After,
    /// Neither vector covers the other, so the versions conflict.
    Concurrent,
}

impl Order {
    /// Returns the order of two vectors, given whether each is covered by the other.
    pub(crate) fn of(first_is_covered: bool, second_is_covered: bool) -> Self {
        match (first_is_covered, second_is_covered) {
            (true, true) => Self::Equal,
            (true, false) => Self::Before,
            (false, true) => Self::After,
            (false, false) => Self::Concurrent,
        }
    }
}

impl VersionVector {
    /// The number of actors that have an entry.
    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether the vector covers no writes.
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The number of an actor's writes that the vector covers.
    pub(crate) fn get(&self, actor: NodeId) -> u32 {
        self.0.get(&actor).map_or(0, |entry| entry.counter)
    }

    /// Returns each entry as a dot, which identifies the actor's latest write that the vector covers.
    pub(crate) fn entries(&self) -> impl Iterator<Item = Dot> {
        self.0.iter().map(|(&actor, entry)| Dot { actor, counter: entry.counter })
    }

    /// Returns whether the vector covers the write that `dot` identifies.
    pub(crate) fn has(&self, dot: Dot) -> bool {
        dot.counter <= self.get(dot.actor)
    }

    /// Whether the vector covers every write that `other` covers.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        other.0.iter().all(|(actor, entry)| entry.counter <= self.get(*actor))
    }

    /// Returns the causal order of this vector relative to `other`.
    pub(crate) fn compare(&self, other: &Self) -> Order {
        Order::of(other.covers(self), self.covers(other))
    }

    /// Raises an actor's entry to cover a dot. Does nothing if the dot is already covered.
    pub(crate) fn raise(&mut self, Dot { actor, counter }: Dot, stamp: u64) {
        let entry = self.0.entry(actor).or_default();
        if entry.counter < counter {
            *entry = Entry { counter, stamp };
        }
    }

    /// Merges `other` into this vector by taking the entrywise maximum.
    pub(crate) fn merge(&mut self, other: &Self) {
        for (&actor, &Entry { counter, stamp }) in &other.0 {
            self.raise(Dot { actor, counter }, stamp);
        }
    }

    /// Removes the oldest entries until at most `entries_max` remain. On a tie, the lower actor ID is removed first.
    pub(crate) fn prune(&mut self, entries_max: usize) {
        while self.len() > entries_max {
            let oldest = self.0.iter().min_by_key(|(_, entry)| entry.stamp).map(|(actor, _)| *actor);
            self.0.retain(|actor, _| Some(*actor) != oldest);
        }
    }
}

impl fmt::Display for VersionVector {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let entries: Vec<String> =
            self.0.iter().map(|(actor, entry)| format!("{actor}:{}", entry.counter)).collect();
        write!(formatter, "{{{}}}", entries.join(", "))
    }
}

impl fmt::Display for Dot {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "({}:{})", self.actor, self.counter)
    }
}

impl fmt::Display for Order {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Equal => "is the same as",
            Self::Before => "is older than",
            Self::After => "is newer than",
            Self::Concurrent => "is concurrent with",
        })
    }
}
