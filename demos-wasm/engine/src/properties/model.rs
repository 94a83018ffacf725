//! The limits on crashes, timeouts, and other events in a bounded model.

/// A small configuration of a demo, whose states `check` can visit exhaustively.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Model {
    /// Option values that replace the demo's defaults. Values set by the user take precedence.
    pub options: &'static [(&'static str, i64)],
    /// The limits on requests, timeouts, and faults.
    pub bounds: Bounds,
}

/// The maximum number of events of each kind in one run. [`Bounds::UNLIMITED`] removes a limit.
///
/// The counts used so far are part of each state, so the result does not depend on the order of the search.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Bounds {
    /// The maximum number of timeouts of each timer, indexed like [`Process::TIMERS`](crate::sim::Process::TIMERS). The
    /// fourth and later timers share the last limit.
    pub timeouts: [u8; 4],
    /// The maximum number of requests of any kind, across all nodes.
    pub asks: u8,
    /// The maximum number of crashes, which preserve the disk. Restarts are not limited.
    pub crashes: u8,
    /// The maximum number of power failures, which discard unsynced writes.
    pub power_failures: u8,
    /// The maximum number of lost messages. A message can also be delayed indefinitely.
    pub losses: u8,
    /// The maximum number of duplicated messages.
    pub duplications: u8,
    /// The maximum number of messages in flight at the same time. A state with more is skipped, unless it violates an
    /// invariant.
    pub in_flight: u8,
}

impl Bounds {
    /// The value that removes a limit.
    pub const UNLIMITED: u8 = u8::MAX;

    /// The default: one request, one fault of each kind, two timeouts per timer, and four messages in flight.
    pub const SMALL: Self = Self {
        timeouts: [2; 4],
        asks: 1,
        crashes: 1,
        power_failures: 1,
        losses: 1,
        duplications: 1,
        in_flight: 4,
    };

    /// Sets the maximum total number of requests across all nodes.
    #[must_use]
    pub const fn with_requests(self, requests: u8) -> Self {
        Self { asks: requests, ..self }
    }
}
