//! Plays one schedule, an event at a time: first its faults, then the repairs, and then the wait for the liveness deadline.

use std::collections::VecDeque;

use super::random::RandomSchedule;
use super::shrink::MessageMatcher;
use crate::run::DemoRun;
use crate::sim::history::STEPS_MAX;
use crate::sim::{Intervention, Tick, TimedIntervention};

/// The source of a schedule's faults.
pub(super) enum FaultSource {
    /// Faults are drawn at random.
    Random(Box<RandomSchedule>),
    /// Faults are applied at their recorded times, unless they have become impossible. The repairs begin at `until`.
    Times { faults: VecDeque<TimedIntervention>, until: Tick, messages: MessageMatcher },
}

impl FaultSource {
    /// Plays one event or injects one fault. Once no faults remain, returns the time at which the repairs should begin.
    fn step(&mut self, run: &mut DemoRun) -> Option<Tick> {
        match self {
            Self::Random(schedule) => (!schedule.step(run)).then(|| run.now()),
            Self::Times { faults, until, messages } => {
                if forward_until(run, faults.front().map_or(*until, |fault| fault.at)) {
                    return None;
                }
                let Some(fault) = faults.pop_front() else { return Some(*until) };
                if let Some(what) = messages.renumber(run, fault.what) {
                    run.intervene(fault.at, what);
                }
                None
            }
        }
    }
}

enum Stage {
    Faults(FaultSource),
    /// The faults are being repaired. Holds the remaining repairs and the time at which they are applied.
    Repairs(VecDeque<Intervention>, Tick),
    /// The schedule is waiting for the deadline. `requests_at` is the time at which to send the liveness property's
    /// requests, or `None` once they have been sent.
    Waiting {
        requests_at: Option<Tick>,
        deadline: Tick,
    },
}

/// The outcome of a schedule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    Passed,
    /// The liveness property doesn't hold at the deadline.
    Violated,
    /// The schedule reached its event limit before the deadline.
    Inconclusive,
}

/// The point in a schedule at which fault injection ends and the repairs begin.
#[derive(Debug, Clone, Copy)]
pub(super) struct Recovery {
    pub(super) at: Tick,
    /// The number of interventions before the repairs.
    pub(super) faults: usize,
}

/// A schedule in progress.
pub(super) struct Schedule {
    pub(super) run: DemoRun,
    stage: Stage,
    /// The maximum number of events to play after the scenario's opening state.
    event_limit: usize,
    recovery: Option<Recovery>,
    /// The protocol's progress at the time the faults were repaired; see
    /// [`Liveness::since`](crate::liveness::Liveness::since).
    pub(super) baseline: u64,
}

impl Schedule {
    pub(super) fn new(mut run: DemoRun, source: FaultSource, event_limit: usize) -> Self {
        run.disable_narration();
        Self { run, stage: Stage::Faults(source), event_limit, recovery: None, baseline: 0 }
    }

    /// The point at which the faults ended, or the current point if they haven't ended.
    pub(super) fn recovery(&self) -> Recovery {
        self.recovery.unwrap_or(Recovery { at: self.run.now(), faults: self.run.interventions().len() })
    }

    /// Plays about one event. Returns the outcome once the schedule has ended.
    pub(super) fn step(&mut self) -> Option<Outcome> {
        let run = &mut self.run;
        if run.position() >= run.opening().saturating_add(self.event_limit).min(STEPS_MAX) {
            return Some(Outcome::Inconclusive);
        }

        match &mut self.stage {
            Stage::Faults(source) => {
                if let Some(at) = source.step(run) {
                    self.recovery = Some(Recovery { at, faults: run.interventions().len() });
                    self.stage = Stage::Repairs(repairs(run), at);
                }
            }
            Stage::Repairs(repairs, at) => {
                let at = *at;
                match repairs.pop_front() {
                    Some(repair) => _ = run.intervene(at, repair),
                    None => self.start_waiting(at),
                }
            }
            Stage::Waiting { requests_at, deadline } => {
                if !forward_until(run, requests_at.unwrap_or(*deadline)) {
                    let Some(at) = requests_at.take() else {
                        run.intervene(*deadline, Intervention::Deadline);
                        return Some(if has_stalled(run) { Outcome::Violated } else { Outcome::Passed });
                    };

                    let liveness = run.cluster().liveness(self.baseline);
                    for request in liveness.into_iter().flat_map(|liveness| liveness.requests) {
                        run.intervene(at, request);
                    }
                }
            }
        }

        None
    }

    fn start_waiting(&mut self, at: Tick) {
        self.run.intervene(at, Intervention::Recovered);
        let property = self.run.cluster().liveness(0);
        let (within, baseline) = property.map_or((0, 0), |property| (property.within, property.baseline));
        let after = |milliseconds: u64| Tick(self.run.now().0.saturating_add(milliseconds));
        self.stage = Stage::Waiting { requests_at: Some(after(within / 2)), deadline: after(within) };
        self.baseline = baseline;
    }
}

/// Cancels the scenario's remaining cues, so that only the search intervenes in the run.
pub(super) fn take_over(run: &mut DemoRun) {
    if run.cluster().cues() > 0 {
        run.intervene(run.now(), Intervention::TakeOver);
    }
}

/// Returns the interventions that repair all faults: they heal the network, release held messages, and resume or
/// restart nodes.
fn repairs(run: &DemoRun) -> VecDeque<Intervention> {
    let mut repairs = VecDeque::new();
    repairs.extend(run.links().any_broken().then_some(Intervention::Heal));
    repairs.push_back(Intervention::Release(None));
    for id in run.roster().ids() {
        repairs.extend(run.is_paused(id).then_some(Intervention::Resume(id)));
        repairs.extend((!run.is_up(id)).then_some(Intervention::Restart(id)));
    }
    repairs
}

/// Plays the next event if it is due by `time`. Returns whether an event was played.
fn forward_until(run: &mut DemoRun, time: Tick) -> bool {
    run.next_at().is_some_and(|next| next <= time) && run.forward()
}

fn has_stalled(run: &DemoRun) -> bool {
    run.cluster().liveness_verdict().is_some_and(|verdict| verdict.broken.is_some())
}
