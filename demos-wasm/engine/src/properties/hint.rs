//! Hints that steer a random search toward the violation that a rule prevents, without prescribing a schedule.

pub use crate::sim::Fault;
use crate::sim::{CommandId, Intervention, TimerId};

/// Guides the search for the violation that a rule prevents. The hint also applies with the rule enabled, when the search should find
/// nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Hint {
    /// The option that disables the rule. A rule that matters in several configurations has one hint for each, and those hints differ
    /// only in their options.
    pub rule: &'static str,
    /// The option values under which the rule matters. They override the values of the [`Model`](crate::model::Model),
    /// and the user's settings override both.
    pub options: &'static [(&'static str, i64)],
    /// The faults to inject. List a fault more than once to make it more frequent.
    pub harms: &'static [Fault],
    /// The requests that clients make; empty to allow any request.
    pub asks: &'static [CommandId],
    /// The clock rate, in percent, of all servers but one; the remaining server runs at 100. The rates apply from the
    /// start of the run. Use 0 if timing is irrelevant, in which case a counterexample is reported as a sequence of
    /// events instead of as timed interventions.
    pub clock_max: u16,
    /// The percentage of messages to delay. A delayed message is released when another message reaches its recipient,
    /// when one of the recipient's timers fires, or after up to three times the duration of such a timer. In Raft,
    /// these correspond to the next heartbeat, an election timeout, and several terms later. If the recipient has no
    /// armed timer, one of the sender's timers is used, since the sender is waiting for the response.
    pub late: u8,
    /// Delays only the messages that were sent because this timer fired; `None` allows any message to be delayed.
    pub late_after: Option<TimerId>,
    /// The percentage of schedules that deliver copies of old messages to a node just after it sends a message, possibly many rounds
    /// and restarts later. This exposes nodes that mistake a stale response for a current one.
    pub echoes: u8,
    /// Interventions to apply first, as soon as all nodes have started. Use them if the violation requires a rare
    /// initial sequence. If there are none, schedules begin at the opening state that readers see.
    pub opening: &'static [Intervention],
    /// The maximum number of fault-free events that a schedule plans between two faults.
    pub stretch_max: u64,
}

impl Hint {
    /// A hint that gives no guidance: the search injects the default faults on any node.
    pub const NONE: Self = Self {
        rule: "",
        options: &[],
        harms: Fault::USUAL,
        asks: &[],
        clock_max: 0,
        late: 0,
        late_after: None,
        echoes: 0,
        opening: &[],
        stretch_max: 30,
    };

    /// The default faults plus delayed and stale messages, for a search that targets no particular rule.
    pub const ANYTHING: Self = Self { late: 15, echoes: 10, ..Self::NONE };

    /// Creates a hint for the rule with this option name. The other fields are as in [`Hint::NONE`].
    pub const fn for_rule(rule: &'static str) -> Self {
        Self { rule, ..Self::NONE }
    }

    /// Sets the option values under which the rule matters; see [`Hint::options`].
    #[must_use]
    pub const fn with_options(self, options: &'static [(&'static str, i64)]) -> Self {
        Self { options, ..self }
    }

    /// Sets the faults to inject; see [`Hint::harms`].
    #[must_use]
    pub const fn with_faults(self, faults: &'static [Fault]) -> Self {
        Self { harms: faults, ..self }
    }

    /// Sets the requests that clients make; see [`Hint::asks`].
    #[must_use]
    pub const fn with_requests(self, requests: &'static [CommandId]) -> Self {
        Self { asks: requests, ..self }
    }

    /// Sets the clock rate of all servers but one, in percent; see [`Hint::clock_max`].
    #[must_use]
    pub const fn with_clock_max(self, percent: u16) -> Self {
        Self { clock_max: percent, ..self }
    }

    /// Sets the percentage of messages to delay; see [`Hint::late`].
    #[must_use]
    pub const fn with_delay_percent(self, percent: u8) -> Self {
        Self { late: percent, ..self }
    }

    /// Delays only the messages that are sent when this timer fires; see [`Hint::late_after`].
    #[must_use]
    pub const fn with_delay_after(self, timer: TimerId) -> Self {
        Self { late_after: Some(timer), ..self }
    }

    /// Sets the percentage of schedules that deliver stale copies of messages; see [`Hint::echoes`].
    #[must_use]
    pub const fn with_stale_percent(self, percent: u8) -> Self {
        Self { echoes: percent, ..self }
    }

    /// Sets the interventions to apply first; see [`Hint::opening`].
    #[must_use]
    pub const fn with_opening(self, opening: &'static [Intervention]) -> Self {
        Self { opening, ..self }
    }

    /// Sets the longest fault-free interval, in events; see [`Hint::stretch_max`].
    #[must_use]
    pub const fn with_quiet_max(self, events: u64) -> Self {
        Self { stretch_max: events, ..self }
    }
}
