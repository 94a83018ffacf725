//! Searches for a schedule that violates an invariant or a liveness property, natively or in the browser.
//!
//! * [`Exhaustive`] visits every state within [`Bounds`], breadth first. Its counterexamples are as short as possible, and if it finds
//!   none, none exists within the bounds unless it reports a [`Limitation`].
//! * [`RandomSearch`] plays random schedules with faults, each of which a reader could reproduce. It reaches depths that the exhaustive search
//!   can't, but guarantees nothing. A demo can guide it with a [`Hint`].
//! * [`Shrinker`] removes the events that a violation doesn't need. [`Trimmer`] removes interventions instead, for violations that
//!   depend on timing.
//! * [`CounterexampleSearch`] runs one of these searches, or a [search for stalls](CounterexampleSearch::liveness), to completion,
//!   in increments that the caller chooses.
//!
//! The result is a [`Counterexample`]: a list of [`TimedIntervention`](crate::sim::TimedIntervention)s. Like any other run, it supports
//! playback and seeking, and can be shared as a link.
//!
//! This module is independent of the protocol, so it is compiled once for all demos.

mod counterexample;
#[cfg(feature = "exhaustive")]
mod exhaustive;
mod isolation;
#[cfg(feature = "exhaustive")]
mod limitation;
mod minimize;
mod random;
mod reducer;
mod reenact;
mod schedule;
mod shrink;
mod stall;
#[cfg(feature = "exhaustive")]
mod used_bounds;
#[cfg(feature = "exhaustive")]
mod visited;

pub use crate::hint::{Fault, Hint};
pub use crate::model::{Bounds, Model};
pub use counterexample::{Counterexample, CounterexampleSearch, Phase, Progress};
#[cfg(feature = "exhaustive")]
pub use exhaustive::Exhaustive;
#[cfg(feature = "exhaustive")]
pub use limitation::Limitation;
pub use random::{Finding, RandomSearch};
#[doc(hidden)]
pub use reducer::{Reducer, Removal};
pub use shrink::{Shrinker, Trimmer};
pub use stall::{RunLength, Stall, StallConfig, find_stall};
#[cfg(feature = "exhaustive")]
pub use used_bounds::UsedBounds;
#[cfg(feature = "exhaustive")]
pub use visited::Visited;
