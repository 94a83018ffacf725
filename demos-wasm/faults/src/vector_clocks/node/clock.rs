//! Vector timestamps and their partial order.

use std::cmp::Ordering;
use std::fmt;

use demos_engine::sim::NodeId;

/// The number of processes, which is also the number of entries in a vector.
pub(crate) const PROCESSES: usize = 3;

/// A vector timestamp, which holds the number of known events for each process.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub(crate) struct Vector(pub(crate) [u64; PROCESSES]);

impl Vector {
    /// Returns this vector with the entry for `process` incremented.
    pub(crate) fn ticked(mut self, process: NodeId) -> Self {
        self.0[usize::from(process.0)] += 1;
        self
    }

    /// The element-wise maximum of two vectors, with which `receive` merges a message's vector.
    pub(crate) fn maximum(self, other: Self) -> Self {
        Self(std::array::from_fn(|entry| self.0[entry].max(other.0[entry])))
    }

    /// Returns `other` with the entry for `process` taken from `self`. This is a deliberately faulty alternative to the
    /// element-wise maximum.
    pub(crate) fn overwritten(self, mut other: Self, process: NodeId) -> Self {
        other.0[usize::from(process.0)] = self.0[usize::from(process.0)];
        other
    }
}

/// One vector is less than another if no entry is larger and at least one is smaller. Concurrent vectors have no order.
impl PartialOrd for Vector {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        let has = |order| self.0.iter().zip(&other.0).any(|(own, other)| own.cmp(other) == order);
        match (has(Ordering::Less), has(Ordering::Greater)) {
            (false, false) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Less),
            (false, true) => Some(Ordering::Greater),
            (true, true) => None,
        }
    }
}

impl fmt::Display for Vector {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "[{}]", self.0.map(|count| count.to_string()).join(","))
    }
}
