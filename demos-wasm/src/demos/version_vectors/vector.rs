//! Version vectors (Parker and others, "Detection of Mutual Inconsistency in Distributed Systems", IEEE TSE SE-9(3), 1983).
//!
//! The arithmetic of vector clocks, about something else: not events of processes but states of one replicated object. An
//! entry counts writes of one actor, a server or a client as the mechanism has it.

use std::collections::BTreeMap;
use std::fmt;

use crate::sim::NodeId;

/// One write, named by who counted it and how many that actor had counted then: a *dot*.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot {
    /// Who counted.
    pub actor: NodeId,
    /// Counted from 1.
    pub counter: u32,
}

/// How far an actor's writes are covered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
struct Entry {
    /// Up to this one, from 1.
    counter: u32,
    /// When that write was made, in milliseconds by its client's clock. Only pruning looks at it (Dynamo §4.4).
    stamp: u64,
}

/// For some actors, how many of their writes are covered. An actor without an entry has 0.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct VersionVector(BTreeMap<NodeId, Entry>);

/// How two versions, or two vectors, stand to each other. It is written as a verb: one “is newer than” the other.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Order {
    /// They are the same.
    Equal,
    /// The second covers the first.
    Before,
    /// The first covers the second.
    After,
    /// Neither covers the other: a conflict.
    Concurrent,
}

impl Order {
    /// From whether each covers the other.
    pub fn of(first_is_covered: bool, second_is_covered: bool) -> Self {
        match (first_is_covered, second_is_covered) {
            (true, true) => Self::Equal,
            (true, false) => Self::Before,
            (false, true) => Self::After,
            (false, false) => Self::Concurrent,
        }
    }
}

impl VersionVector {
    /// How many actors have an entry.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether nothing is covered.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// How many of an actor's writes are covered.
    pub fn get(&self, actor: NodeId) -> u32 {
        self.0.get(&actor).map_or(0, |entry| entry.counter)
    }

    /// The latest covered write of each actor.
    pub(super) fn entries(&self) -> impl Iterator<Item = Dot> {
        self.0.iter().map(|(&actor, entry)| Dot { actor, counter: entry.counter })
    }

    /// Whether a write is covered.
    pub fn has(&self, dot: Dot) -> bool {
        dot.counter <= self.get(dot.actor)
    }

    /// Whether everything that `other` covers is covered.
    pub fn covers(&self, other: &Self) -> bool {
        other.0.iter().all(|(actor, entry)| entry.counter <= self.get(*actor))
    }

    /// How two vectors stand to each other.
    pub fn compare(&self, other: &Self) -> Order {
        Order::of(other.covers(self), self.covers(other))
    }

    /// Covers an actor's writes up to a dot; nothing changes where it does already.
    pub fn raise(&mut self, Dot { actor, counter }: Dot, stamp: u64) {
        let entry = self.0.entry(actor).or_default();
        if entry.counter < counter {
            *entry = Entry { counter, stamp };
        }
    }

    /// Covers what either covered: the entrywise maximum.
    pub fn merge(&mut self, other: &Self) {
        for (&actor, &Entry { counter, stamp }) in &other.0 {
            self.raise(Dot { actor, counter }, stamp);
        }
    }

    /// Forgets the entries whose writes are longest ago until so many are left; at equal times the smaller actor's first.
    pub fn prune(&mut self, entries_max: usize) {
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
