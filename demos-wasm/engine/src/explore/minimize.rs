//! Shrinks a failing schedule by ending its faults earlier and by removing them.
//!
//! A stall can't be shrunk by removing events, as an invariant violation is: every protocol stalls if its messages are never
//! delivered. Each candidate is therefore played in full, with its repairs and a fair network up to the deadline.

use super::counterexample::Counterexample;
use super::reducer::Reducer;
use super::schedule::{FaultSource, Outcome, Schedule, take_over};
use super::shrink::MessageMatcher;
use super::stall::StallConfig;
use crate::figure::{Figure, Settings};
use crate::sim::{Intervention, Tick, TimedIntervention};

/// A schedule that stalls.
pub(super) struct Failure {
    found: Counterexample,
    /// The faults, one per entry. The cuts that make up a partition share one entry.
    faults: Vec<Vec<TimedIntervention>>,
    recovered_at: Tick,
    messages: MessageMatcher,
}

impl Failure {
    /// Creates a failure from a schedule whose last step violated the liveness property.
    pub(super) fn of(schedule: &Schedule, settings: &Settings) -> Option<Self> {
        let (run, recovery) = (&schedule.run, schedule.recovery());
        let violation = run.records()[..run.position()].last()?.violation.clone()?;
        let is_cut = |fault: &TimedIntervention| matches!(fault.what, Intervention::Cut(..));
        let faults =
            run.interventions()[..recovery.faults].chunk_by(|a, b| is_cut(a) && is_cut(b) && a.at == b.at);
        let faults =
            faults.filter(|fault| fault[0].what != Intervention::TakeOver).map(<[_]>::to_vec).collect();
        let found = Counterexample {
            settings: settings.clone(),
            deeds: run.interventions().to_vec(),
            events: run.position(),
            invariant: violation.invariant,
            evidence: violation.evidence,
        };
        Some(Self { found, faults, recovered_at: recovery.at, messages: MessageMatcher::new(run) })
    }
}

/// The kind of simplification that is being tried.
#[derive(Debug)]
enum Phase {
    /// End the faulty phase this many milliseconds earlier, dropping any faults after that time.
    Earlier(u64),
    /// Remove faults.
    Fewer(Reducer),
    Done,
}

/// Incrementally simplifies a [`Failure`], until a whole round of simplifications yields no schedule that still stalls
/// or the event budget is spent.
pub(super) struct Minimizer {
    figure: &'static dyn Figure,
    event_limit: usize,
    best: Failure,
    /// The time of the scenario's opening state. No faults occur before this time.
    start: Tick,
    phase: Phase,
    /// The schedule that tests the current simplification, or `None` if it hasn't started yet.
    schedule: Option<Schedule>,
    has_improved: bool,
    /// The number of events that may still be played.
    budget: u64,
}

impl Minimizer {
    pub(super) fn new(figure: &'static dyn Figure, best: Failure, config: StallConfig) -> Self {
        let (event_limit, budget) = (config.event_limit, config.shrink_limit);
        let start = figure.open(&best.found.settings).map_or(Tick(0), |run| run.now());
        let mut minimizer = Self {
            figure,
            event_limit,
            best,
            start,
            phase: Phase::Earlier(u64::MAX),
            schedule: None,
            has_improved: false,
            budget,
        };
        minimizer.normalize();
        minimizer
    }

    pub(super) fn is_over(&self) -> bool {
        matches!(self.phase, Phase::Done) || self.budget == 0
    }

    /// The simplest counterexample so far.
    pub(super) fn found(&self) -> &Counterexample {
        &self.best.found
    }

    /// Tries simplifications until about `events` events have been played or minimization ends.
    pub(super) fn advance(&mut self, events: usize) {
        for _ in 0..events {
            if self.is_over() {
                return;
            }
            self.budget -= 1;
            let Some(mut schedule) = self.schedule.take().or_else(|| self.open()) else {
                return self.phase = Phase::Done;
            };
            match schedule.step() {
                None => self.schedule = Some(schedule),
                Some(Outcome::Violated) => self.conclude(Failure::of(&schedule, &self.best.found.settings)),
                Some(Outcome::Passed | Outcome::Inconclusive) => self.conclude(None),
            }
        }
    }

    /// Starts the schedule that tests the current simplification.
    fn open(&self) -> Option<Schedule> {
        let Failure { faults, recovered_at, .. } = &self.best;
        let (faults, until) = match &self.phase {
            Phase::Earlier(milliseconds) => (faults.clone(), Tick(recovered_at.0 - milliseconds)),
            Phase::Fewer(reducer) => (reducer.removal()?.apply_from_end(faults), *recovered_at),
            Phase::Done => return None,
        };
        let faults = faults.into_iter().flatten().filter(|fault| fault.at <= until).collect();
        let mut run = self.figure.open(&self.best.found.settings).ok()?;
        take_over(&mut run);
        let source = FaultSource::Times { faults, until, messages: self.best.messages.clone() };
        Some(Schedule::new(run, source, self.event_limit))
    }

    /// Keeps the simplified schedule if it still stalls, and selects the next simplification.
    fn conclude(&mut self, failure: Option<Failure>) {
        match (&mut self.phase, &failure) {
            (Phase::Earlier(milliseconds), None) => *milliseconds /= 2,
            (Phase::Fewer(reducer), Some(failure)) => reducer.accept(failure.faults.len()),
            (Phase::Fewer(reducer), None) => reducer.reject(),
            (Phase::Earlier(_), Some(_)) | (Phase::Done, _) => {}
        }
        if let Some(failure) = failure {
            (self.best, self.has_improved) = (failure, true);
        }
        self.normalize();
    }

    /// Advances to the first simplification that would change the best schedule.
    fn normalize(&mut self) {
        let span = self.best.recovered_at.0.saturating_sub(self.start.0);
        loop {
            self.phase = match &self.phase {
                Phase::Earlier(milliseconds) => match span.min(*milliseconds) {
                    0 => Phase::Fewer(Reducer::new(self.best.faults.len(), 0)),
                    milliseconds => return self.phase = Phase::Earlier(milliseconds),
                },
                Phase::Fewer(reducer) if reducer.removal().is_none() => {
                    if std::mem::take(&mut self.has_improved) { Phase::Earlier(span) } else { Phase::Done }
                }
                Phase::Fewer(_) | Phase::Done => return,
            };
        }
    }
}
