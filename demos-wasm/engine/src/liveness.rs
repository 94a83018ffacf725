//! Liveness properties: what a protocol must achieve once faults stop.
//!
//! Invariants only check safety, which a protocol also satisfies by doing nothing. [`find_stall`](crate::explore::find_stall) injects
//! random faults, then repairs the network, restarts every node and checks the property after its time bound.

use crate::sim::{Intervention, Process, World};

/// A property that must hold `within` milliseconds after the last fault, given fair delivery.
#[non_exhaustive]
pub struct Liveness<P: Process, W> {
    /// What must happen, such as “a value is chosen”.
    pub claim: &'static str,
    /// The time bound, in milliseconds of simulated time.
    pub within: u64,
    /// Describes what is still missing at the deadline; `None` if the property holds. The last argument is the `baseline`.
    pub unmet: fn(&World<P>, &W, u64) -> Option<String>,
    /// Measures progress when the faults stop, so that `unmet` can demand more.
    pub baseline: fn(&World<P>, &W) -> u64,
    /// Client requests for protocols that only act on demand. They are sent halfway through the time bound.
    pub requests: fn(&World<P>) -> Vec<Intervention>,
}

impl<P: Process, W> Liveness<P, W> {
    /// A property without a baseline or requests.
    pub fn new(claim: &'static str, within: u64, unmet: fn(&World<P>, &W, u64) -> Option<String>) -> Self {
        Self { claim, within, unmet, baseline: |_, _| 0, requests: |_| Vec::new() }
    }

    /// Sets [`Liveness::baseline`].
    #[must_use]
    pub fn since(self, baseline: fn(&World<P>, &W) -> u64) -> Self {
        Self { baseline, ..self }
    }

    /// Sets [`Liveness::requests`].
    #[must_use]
    pub fn after(self, requests: fn(&World<P>) -> Vec<Intervention>) -> Self {
        Self { requests, ..self }
    }
}

/// A liveness property evaluated in one state, independent of the protocol's types.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct LivenessStatus {
    /// What must happen.
    pub claim: &'static str,
    /// The time bound, in milliseconds.
    pub within: u64,
    /// What is still missing; `None` if the property holds.
    pub unmet: Option<String>,
    /// The progress so far.
    pub baseline: u64,
    /// The requests to send in this state.
    pub requests: Vec<Intervention>,
}
