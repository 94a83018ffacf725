//! What stores promise, judged by what clients saw: is there an order of the calls that explains it?
//!
//! An order *explains* reads if each of them has seen the latest write to its item before it, or nothing where there is none. The
//! models differ in who needs an order, and in what it has to keep:
//!
//! | Model | One order for | It keeps |
//! |---|---|---|
//! | linearizable (Herlihy and Wing 1990) | all calls | what was over before something else began |
//! | sequential (Lamport 1979) | all calls | each client's own order |
//! | causal (Ahamad and others 1995) | each client's reads, with all writes | the order of causes: own order, writes before their reads |
//! | PRAM (Lipton and Sandberg 1988) | the same | each client's own order |
//! | the session guarantees (Terry and others 1994) | the same | their part of that, see [`Model`] |
//!
//! *Monotonic writes* and *writes follow reads* each order certain pairs of writes. As in Jepsen's definitions, every client must
//! observe such a pair in that order: after it has read the second write, its reads can't miss the first. Neither model implies
//! *monotonic reads*, so a history with a single write can't violate them by going back in time.
//!
//! The search is exponential in the worst case, as it has to be (Gibbons and Korach, "Testing Shared Memories", 1997); a history
//! has at most [`OPERATIONS_MAX`](super::history::OPERATIONS_MAX) calls.

use super::history::{History, Operation};
use super::search::Search;

/// Up to so many calls, every set of them is tried for the smallest contradiction.
const ALL_SETS_UP_TO: usize = 10;

/// A set of calls, a bit each.
pub type Calls = u32;

/// What a store can promise, the strongest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Model {
    /// As if there were one copy, and each call took effect at one moment between its beginning and its end.
    Linearizable,
    /// One order explains all that all have seen.
    Sequential,
    /// Nobody sees an effect without its cause.
    Causal,
    /// Everybody sees the writes of one client in the order in which it made them.
    Pram,
    /// Who writes after reading something is seen after that.
    WritesFollowReads,
    /// The writes of one client are seen in its order.
    MonotonicWrites,
    /// Who has seen something newer doesn't see something older again.
    MonotonicReads,
    /// Who has written sees that, or something newer.
    ReadYourWrites,
}

impl Model {
    /// All of them.
    pub const ALL: [Self; 8] = [
        Self::Linearizable,
        Self::Sequential,
        Self::Causal,
        Self::Pram,
        Self::WritesFollowReads,
        Self::MonotonicWrites,
        Self::MonotonicReads,
        Self::ReadYourWrites,
    ];

    /// What follows from it at once.
    pub fn implies(self) -> &'static [Self] {
        match self {
            Self::Linearizable => &[Self::Sequential],
            Self::Sequential => &[Self::Causal],
            Self::Causal => &[Self::Pram, Self::WritesFollowReads],
            Self::Pram => &[Self::MonotonicWrites, Self::MonotonicReads, Self::ReadYourWrites],
            Self::WritesFollowReads | Self::MonotonicWrites | Self::MonotonicReads | Self::ReadYourWrites => {
                &[]
            }
        }
    }

    /// Whether one order has to explain everything.
    pub fn is_for_all(self) -> bool {
        matches!(self, Self::Linearizable | Self::Sequential)
    }

    /// For each call, those that have to come before it.
    pub(super) fn before(self, history: &History, calls: Calls) -> Vec<Calls> {
        let all = &history.operations;
        let is_own = |one: &Operation, later: &Operation| one.client == later.client && one.from < later.from;
        let is_kept = |one: &Operation, later: &Operation| match self {
            Self::Linearizable => one.to < later.from || is_own(one, later),
            Self::Sequential | Self::Causal | Self::Pram => is_own(one, later),
            Self::WritesFollowReads => false,
            Self::MonotonicReads => is_own(one, later) && !one.is_write && !later.is_write,
            Self::MonotonicWrites => is_own(one, later) && one.is_write && later.is_write,
            Self::ReadYourWrites => is_own(one, later) && one.is_write && !later.is_write,
        };
        let mut before = vec![0; all.len()];
        for place in places(calls) {
            for other in places(calls) {
                before[place] |= if is_kept(&all[other], &all[place]) { 1 << other } else { 0 };
            }
        }
        let reads = all.iter().enumerate().filter(|(place, _)| has(calls, *place));
        let seen: Vec<(usize, usize)> =
            reads.filter_map(|(place, read)| Some((history.seen(read)?, place))).collect();
        match self {
            // A write, who read it, and what they wrote then.
            Self::WritesFollowReads => {
                for &(write, read) in &seen {
                    for (place, later) in all.iter().enumerate() {
                        let follows = later.is_write && is_own(&all[read], later);
                        before[place] |= if follows { 1 << write } else { 0 };
                    }
                }
            }
            Self::Causal => {
                for &(write, read) in &seen {
                    before[read] |= 1 << write;
                }
                // Causes of causes.
                close(&mut before, calls);
            }
            _ => {}
        }
        if matches!(self, Self::MonotonicWrites | Self::WritesFollowReads) {
            observe_in_order(history, calls, &seen, &mut before);
        }
        before
    }
}

/// Extends an order of writes to the reads that observe them. `seen` pairs each write with a read that returned its value.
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

/// Whether a call is in a set.
pub fn has(calls: Calls, place: usize) -> bool {
    calls >> place & 1 == 1
}

/// The calls of a set, the lowest first.
pub(super) fn places(mut calls: Calls) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let place = calls.trailing_zeros() as usize;
        calls &= calls.checked_sub(1)?;
        Some(place)
    })
}

/// Makes “before” transitive among these calls.
pub(super) fn close(before: &mut [Calls], calls: Calls) {
    for middle in places(calls) {
        let earlier = before[middle];
        for known in &mut *before {
            *known |= if has(*known, middle) { earlier } else { 0 };
        }
    }
}

/// Orders of calls, by the clients that need one each, or one for all: then the client is none.
pub type Orders = Vec<(Option<usize>, Vec<usize>)>;

/// The orders that explain what was seen; none where there are no such orders.
pub fn explain(history: &History, model: Model, calls: Calls) -> Option<Orders> {
    Search::new(history).explain(model, calls)
}

/// A set of calls that no order explains, even if there were no others, and of which none can be left out; none where all can be
/// explained. In a history of up to ten calls no such set is smaller.
pub fn contradiction(history: &History, model: Model) -> Option<Calls> {
    contradiction_in(&mut Search::new(history), model)
}

/// As [`contradiction`], by a search whose steps can be counted afterwards.
pub(super) fn contradiction_in(search: &mut Search<'_>, model: Model) -> Option<Calls> {
    let count = search.readers.len();
    let all: Calls = (1 << count) - 1;
    if search.explain(model, all).is_some() {
        return None;
    }
    let mut smallest = all;
    // A read needs the write that it has seen, so it goes with that.
    for place in 0..count {
        let without = smallest & !(1 << place | search.readers[place]);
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
