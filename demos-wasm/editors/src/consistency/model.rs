//! Consistency models, checked by searching for an order of operations that explains what the clients observed.
//!
//! An order *explains* a set of reads if each returns the latest preceding write to its item, or nothing if there is
//! none. The models differ in which operations share an order, and in what that order must preserve:
//!
//! | Model | One order for | The order preserves |
//! |---|---|---|
//! | Linearizable (Herlihy and Wing 1990) | All operations | Real-time order |
//! | Sequential (Lamport 1979) | All operations | Each client's program order |
//! | Causal (Ahamad and others 1995) | Each client's reads, with all writes | Program order and reads-from |
//! | PRAM (Lipton and Sandberg 1988) | As for causal | Each client's program order |
//! | Session guarantees (Terry and others 1994) | As for causal | Part of causal order; see [`Model`] |
//!
//! Every model keeps one client's writes to an item in program order, because that is what makes one value older than
//! another. Ordering its writes to different items is the job of *monotonic writes*.
//!
//! *Monotonic writes* and *writes follow reads* each order certain pairs of writes. As in Jepsen's definitions, every
//! client must observe such a pair in that order: after it has read the second write, its reads can't miss the first.
//! Neither model implies *monotonic reads*, so a history with a single write can't violate them by going back in time.
//!
//! The search is unavoidably exponential in the worst case (Gibbons and Korach, "Testing Shared Memories", 1997), so a
//! history has at most [`OPERATIONS_MAX`](super::history::OPERATIONS_MAX) operations.

use super::history::{History, Operation};
use super::search::Search;

/// The maximum number of operations for which every subset is tried to find the smallest contradiction.
const ALL_SETS_UP_TO: usize = 10;

/// A set of operations, as a bit mask.
pub(crate) type Calls = u32;

/// A consistency model. The variants are listed from strongest to weakest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Model {
    /// The store behaves like a single copy, and each operation takes effect at one instant between its invocation and
    /// its response.
    Linearizable,
    /// A single order explains the observations of all clients.
    Sequential,
    /// No client observes an effect without its cause.
    Causal,
    /// All clients observe each client's writes in the order in which they were issued.
    Pram,
    /// A write is ordered after the writes that its client had read.
    WritesFollowReads,
    /// A client's writes are observed in program order.
    MonotonicWrites,
    /// After a client reads a value, it never reads an older one.
    MonotonicReads,
    /// After a client writes a value, it reads that value or a newer one.
    ReadYourWrites,
}

impl Model {
    /// All models.
    pub(crate) const ALL: [Self; 8] = [
        Self::Linearizable,
        Self::Sequential,
        Self::Causal,
        Self::Pram,
        Self::WritesFollowReads,
        Self::MonotonicWrites,
        Self::MonotonicReads,
        Self::ReadYourWrites,
    ];

    /// Whether a single order must explain all operations.
    pub(crate) fn is_for_all(self) -> bool {
        matches!(self, Self::Linearizable | Self::Sequential)
    }

    /// Returns, for each operation, the set of operations that this model requires to precede it.
    pub(super) fn before(self, history: &History, calls: Calls) -> Vec<Calls> {
        let all = &history.operations;
        let in_program_order = |earlier: &Operation, later: &Operation| {
            earlier.client == later.client && earlier.from < later.from
        };
        let must_precede = |earlier: &Operation, later: &Operation| match self {
            Self::Linearizable => earlier.to < later.from || in_program_order(earlier, later),
            Self::Sequential | Self::Causal | Self::Pram => in_program_order(earlier, later),
            Self::WritesFollowReads => false,
            Self::MonotonicReads => in_program_order(earlier, later) && !earlier.is_write && !later.is_write,
            Self::MonotonicWrites => in_program_order(earlier, later) && earlier.is_write && later.is_write,
            Self::ReadYourWrites => in_program_order(earlier, later) && earlier.is_write && !later.is_write,
        };

        let mut before = vec![0; all.len()];
        for index in places(calls) {
            for other in places(calls) {
                before[index] |= if must_precede(&all[other], &all[index]) { 1 << other } else { 0 };
            }
        }

        let reads = all.iter().enumerate().filter(|(index, _)| has(calls, *index));
        let seen: Vec<(usize, usize)> =
            reads.filter_map(|(index, read)| Some((history.seen(read)?, index))).collect();
        match self {
            // Order each write before the later writes of any client that read it.
            Self::WritesFollowReads => {
                for &(write, read) in &seen {
                    for (index, later) in all.iter().enumerate() {
                        let follows = later.is_write && in_program_order(&all[read], later);
                        before[index] |= if follows { 1 << write } else { 0 };
                    }
                }
            }
            Self::Causal => {
                for &(write, read) in &seen {
                    before[read] |= 1 << write;
                }
                // Take the transitive closure.
                close(&mut before, calls);
            }
            _ => {}
        }

        if matches!(self, Self::MonotonicWrites | Self::WritesFollowReads) {
            observe_in_order(history, calls, &seen, &mut before);
        }

        // These come last, because only monotonic writes makes other clients observe them in order.
        for later in places(calls).filter(|index| all[*index].is_write) {
            for earlier in places(calls).filter(|index| all[*index].is_write) {
                if all[earlier].item == all[later].item && in_program_order(&all[earlier], &all[later]) {
                    before[later] |= 1 << earlier;
                }
            }
        }
        before
    }
}

/// Adds the constraints that make a client observe ordered writes in order: once it has read the second write, its
/// later reads must follow the first. `seen` pairs each write with a read that returned its value.
fn observe_in_order(history: &History, calls: Calls, seen: &[(usize, usize)], before: &mut [Calls]) {
    let all = &history.operations;
    for &(second, read) in seen {
        for later in places(calls) {
            let Operation { client, item, is_write, from, .. } = all[later];
            if is_write || client != all[read].client || from <= all[read].from {
                continue;
            }
            for first in places(before[second]).filter(|first| all[*first].item == item) {
                before[later] |= 1 << first;
                // Reading the first write after the second one observes the two in the wrong order.
                if all[second].item == item && seen.contains(&(first, later)) {
                    before[later] |= 1 << second;
                }
            }
        }
    }
}

/// Whether the set `calls` contains the operation with index `place`.
pub(crate) fn has(calls: Calls, place: usize) -> bool {
    (calls >> place) & 1 == 1
}

/// Returns the indexes of the operations in a set, in ascending order.
pub(super) fn places(mut calls: Calls) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let place = calls.trailing_zeros() as usize;
        calls &= calls.checked_sub(1)?;
        Some(place)
    })
}

/// Computes the transitive closure of `before` over these operations.
pub(super) fn close(before: &mut [Calls], calls: Calls) {
    for middle in places(calls) {
        let earlier = before[middle];
        for known in &mut *before {
            *known |= if has(*known, middle) { earlier } else { 0 };
        }
    }
}

/// The orders of operations that explain a history, each paired with the client that observes it. A client of `None`
/// marks a single order shared by all clients.
pub(crate) type Orders = Vec<(Option<usize>, Vec<usize>)>;

/// Returns orders of the operations in `calls` that explain their reads under `model`, or `None` if those operations
/// violate the model.
pub(crate) fn explain(history: &History, model: Model, calls: Calls) -> Option<Orders> {
    Search::new(history).explain(model, calls)
}

/// Returns a minimal set of operations that violates the model by itself, or `None` if the history satisfies the model.
/// For histories of up to ten operations, the result is also a smallest such set.
pub(crate) fn contradiction(history: &History, model: Model) -> Option<Calls> {
    contradiction_in(&mut Search::new(history), model)
}

/// Like [`contradiction`], but uses the given search so that the caller can count its steps.
pub(super) fn contradiction_in(search: &mut Search<'_>, model: Model) -> Option<Calls> {
    let count = search.readers.len();
    let all: Calls = (1 << count) - 1;
    if search.explain(model, all).is_some() {
        return None;
    }
    let mut smallest = all;
    // A read depends on the write that it observed, so remove them together.
    for place in 0..count {
        let without = smallest & !((1 << place) | search.readers[place]);
        if without != smallest && search.explain(model, without).is_none() {
            smallest = without;
        }
    }
    if count <= ALL_SETS_UP_TO {
        for calls in 1..all {
            let is_smaller = calls.count_ones() < smallest.count_ones();
            let is_whole = places(all & !calls).all(|gone| search.readers[gone] & calls == 0);
            if is_smaller && is_whole && search.explain(model, calls).is_none() {
                smallest = calls;
            }
        }
    }
    Some(smallest)
}
