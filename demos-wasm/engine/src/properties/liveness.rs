//! Liveness properties, which state the progress that a protocol must make once faults stop.
//!
//! Invariants check only safety, which a protocol can satisfy by doing nothing. A [liveness
//! search](crate::explore::CounterexampleSearch::liveness) injects random faults, then repairs the network, restarts
//! every crashed node, and checks the property after its time bound.

use crate::sim::{Fault, Intervention, Process, World};

/// A property that must hold `within` milliseconds after the last fault, given fair delivery.
#[non_exhaustive]
pub struct Liveness<P: Process, W> {
    /// The condition that must eventually hold, such as “a value is chosen”.
    pub claim: &'static str,
    /// The time bound, in milliseconds of simulated time.
    pub within: u64,
    /// Describes what is still missing at the deadline; `None` if the property holds. The last argument is the `baseline`.
    pub unmet: fn(&World<P>, &W, u64) -> Option<String>,
    /// Measures progress at the time that the faults stop, so that `unmet` can require further progress.
    pub baseline: fn(&World<P>, &W) -> u64,
    /// Returns the client requests to send halfway through the time bound, for protocols that act only on demand.
    pub requests: fn(&World<P>) -> Vec<Intervention>,
    pub(crate) assumptions: Assumptions,
}

/// The conditions under which a liveness property is claimed.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Assumptions {
    /// The conditions on the options. Each has a description and a flag that is true if the current options meet it.
    pub conditions: Vec<(&'static str, bool)>,
    /// The rules without which the protocol can stall.
    pub rules: Vec<&'static str>,
    /// The faults that the protocol recovers from.
    pub faults: &'static [Fault],
}

impl Assumptions {
    /// The first condition that the current options don't meet.
    pub fn unmet(&self) -> Option<&'static str> {
        self.conditions.iter().find(|(_, holds)| !holds).map(|(condition, _)| *condition)
    }
}

impl<P: Process, W> Liveness<P, W> {
    /// Creates a liveness property with no baseline, requests, or assumptions.
    pub fn new(claim: &'static str, within: u64, unmet: fn(&World<P>, &W, u64) -> Option<String>) -> Self {
        let assumptions = Assumptions { conditions: Vec::new(), rules: Vec::new(), faults: Fault::USUAL };
        Self { claim, within, unmet, baseline: |_, _| 0, requests: |_| Vec::new(), assumptions }
    }

    /// Sets the function that measures progress at the time the faults stop; see [`Liveness::baseline`].
    #[must_use]
    pub fn since(self, baseline: fn(&World<P>, &W) -> u64) -> Self {
        Self { baseline, ..self }
    }

    /// Sets the function that returns the client requests to send after the faults stop; see [`Liveness::requests`].
    #[must_use]
    pub fn after(self, requests: fn(&World<P>) -> Vec<Intervention>) -> Self {
        Self { requests, ..self }
    }

    /// States a condition on the options, such as “timeouts are randomized”, and whether the current options meet it.
    ///
    /// If the condition isn't met, `hunt` and the conformance suite skip the property, and readers can search for the
    /// resulting stall in the Lab.
    #[must_use]
    pub fn assuming(mut self, condition: &'static str, holds: bool) -> Self {
        self.assumptions.conditions.push((condition, holds));
        self
    }

    /// Names a rule that the protocol needs in order to make progress, such as retransmission.
    ///
    /// With that rule disabled, `hunt` and the Lab search for a stall, and the conformance suite requires that a stall
    /// is found.
    #[must_use]
    pub fn depends_on(mut self, rule: &'static str) -> Self {
        self.assumptions.rules.push(rule);
        self
    }

    /// Limits the faults that searches inject before they check the property. The default is [`Fault::USUAL`]. Messages
    /// are delayed regardless of this setting.
    #[must_use]
    pub fn with_faults(mut self, faults: &'static [Fault]) -> Self {
        self.assumptions.faults = faults;
        self
    }
}

/// A liveness property evaluated in one state, independent of the protocol's types.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct LivenessStatus {
    /// The condition that must eventually hold.
    pub claim: &'static str,
    /// The time bound, in milliseconds.
    pub within: u64,
    /// A description of the unmet condition, or `None` if the property holds.
    pub unmet: Option<String>,
    /// The progress in this state, as measured by the property's `baseline` function.
    pub baseline: u64,
    /// The client requests that the property sends in this state to trigger progress.
    pub requests: Vec<Intervention>,
    /// The conditions under which the property is claimed.
    pub assumptions: Assumptions,
}

impl LivenessStatus {
    /// Returns the sentence that announces the end of the faults and the progress expected within the time bound.
    pub(crate) fn expectation(&self) -> String {
        format!("There are no more faults. Expected within {} ms: {}.", self.within, self.claim)
    }

    /// Returns the sentence that reports whether the property holds at the deadline.
    pub(crate) fn conclusion(&self) -> String {
        match self.unmet {
            Some(_) => "The deadline passes without the expected progress.".to_owned(),
            None => format!("At the deadline, the liveness property holds: {}.", self.claim),
        }
    }

    /// Describes the violation at the deadline; `None` if the property holds.
    pub(crate) fn evidence(&self) -> Option<String> {
        self.unmet.as_ref().map(|unmet| format!("{} ms after the last fault, {unmet}", self.within))
    }
}
