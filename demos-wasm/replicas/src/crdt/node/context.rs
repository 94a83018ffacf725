//! Dots (unique update IDs) and sets of dots, which track the updates that a replica has seen.

use std::fmt;

use demos_engine::sim::NodeId;

/// The ID of an update: its replica and a sequence number that starts at 1. It is unique as long as no replica loses
/// its counter (Almeida, Shoker, Baquero 2018, §7.2; a *unique tag* in Shapiro et al. 2011, §3.3.5).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Dot {
    /// The replica that made the update.
    pub replica: NodeId,
    /// The update's sequence number at that replica, starting at 1.
    pub number: u32,
}

impl fmt::Display for Dot {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.replica, self.number)
    }
}

/// A causal context, which is a set of dots (Almeida, Shoker, Baquero 2018, §7.2).
///
/// The contiguous part is stored as a version vector with one number per replica, and the remaining dots are listed in
/// the *dot cloud*. The representation is canonical: the cloud never contains a dot that the vector covers or that
/// would extend it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct Context {
    /// The last dot of each replica's contiguous prefix, sorted by replica. Replicas with an empty prefix are omitted.
    vector: Vec<Dot>,
    /// The dots that follow a gap in their replica's sequence, sorted.
    cloud: Vec<Dot>,
}

impl Context {
    /// Returns the number of a replica's consecutive dots in the set, counting from its first update.
    pub(crate) fn prefix(&self, replica: NodeId) -> u32 {
        self.vector.iter().find(|last| last.replica == replica).map_or(0, |last| last.number)
    }

    /// Whether a dot is in the set.
    pub(crate) fn contains(&self, dot: Dot) -> bool {
        dot.number <= self.prefix(dot.replica) || self.cloud.binary_search(&dot).is_ok()
    }

    /// Whether every dot of `other` is in the set.
    pub(crate) fn includes(&self, other: &Self) -> bool {
        let covers = |last: &Dot| self.prefix(last.replica) >= last.number;
        other.vector.iter().all(covers) && other.cloud.iter().all(|&dot| self.contains(dot))
    }

    /// Adds a dot if it isn't already in the set.
    pub(crate) fn insert(&mut self, dot: Dot) {
        if !self.contains(dot)
            && let Err(index) = self.cloud.binary_search(&dot)
        {
            self.cloud.insert(index, dot);
            self.compact(dot.replica);
        }
    }

    /// Adds every dot of `other`.
    pub(crate) fn join(&mut self, other: &Self) {
        for &last in &other.vector {
            if last.number > self.prefix(last.replica) {
                self.extend_prefix(last);
            }
        }

        for &dot in &other.cloud {
            self.insert(dot);
        }
    }

    /// All dots: first the contiguous prefix of each replica, then the cloud.
    pub(crate) fn dots(&self) -> impl Iterator<Item = Dot> + '_ {
        let covered = self
            .vector
            .iter()
            .flat_map(|last| (1..=last.number).map(|number| Dot { replica: last.replica, number }));
        covered.chain(self.cloud.iter().copied())
    }

    /// The version vector: the last dot of each replica before its first gap.
    pub(crate) fn vector(&self) -> &[Dot] {
        &self.vector
    }

    /// Returns the dot cloud: the dots that follow a gap in their replica's sequence, which the version vector can't
    /// represent.
    pub(crate) fn cloud(&self) -> &[Dot] {
        &self.cloud
    }

    /// Whether the set is empty.
    pub(crate) fn is_empty(&self) -> bool {
        self.vector.is_empty() && self.cloud.is_empty()
    }

    /// Makes `last` the end of its replica's contiguous prefix.
    fn extend_prefix(&mut self, last: Dot) {
        match self.vector.iter().position(|known| known.replica >= last.replica) {
            Some(index) if self.vector[index].replica == last.replica => self.vector[index] = last,
            Some(index) => self.vector.insert(index, last),
            None => self.vector.push(last),
        }
        self.compact(last.replica);
    }

    /// Moves a replica's dots from the cloud to the vector while they extend its prefix, and drops those that the
    /// prefix already covers.
    fn compact(&mut self, replica: NodeId) {
        let mut last = self.prefix(replica);
        let before = last;
        self.cloud.retain(|dot| {
            // The cloud is sorted, so one pass finds all consecutive dots.
            let is_next = dot.replica == replica && dot.number == last + 1;
            if is_next {
                last += 1;
            }
            let is_in_prefix = dot.replica == replica && dot.number <= last;
            !is_in_prefix
        });

        if last > before {
            self.extend_prefix(Dot { replica, number: last });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dot(replica: u8, number: u32) -> Dot {
        Dot { replica: NodeId(replica), number }
    }

    #[test]
    fn equal_sets_are_equal_values_in_whatever_order_they_were_filled() {
        let dots = [dot(0, 1), dot(0, 2), dot(0, 4), dot(1, 2), dot(1, 1)];
        let mut forwards = Context::default();
        dots.iter().for_each(|&dot| forwards.insert(dot));
        let mut backwards = Context::default();
        dots.iter().rev().for_each(|&dot| backwards.insert(dot));
        assert_eq!(forwards, backwards);
        assert_eq!(forwards.vector(), [dot(0, 2), dot(1, 2)]);
        assert_eq!(forwards.cloud(), [dot(0, 4)]);
        let mut joined = Context::default();
        joined.insert(dot(0, 3));
        joined.join(&forwards);
        assert_eq!(joined.vector(), [dot(0, 4), dot(1, 2)]);
        assert!(joined.cloud().is_empty());
        assert!(joined.includes(&forwards) && !forwards.includes(&joined));
    }
}
