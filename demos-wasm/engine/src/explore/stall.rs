//! The random search for liveness violations.

use super::minimize::Failure;
use super::random::RandomSchedule;
use super::schedule::{FaultSource, Outcome, Schedule, take_over};
use crate::figure::{Figure, Settings};
use crate::hint::{Fault, Hint};
use crate::sim::history::STEPS_MAX;
use crate::sim::{Tick, TimedIntervention};

/// The length of a schedule's fault injection phase.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RunLength {
    /// Up to 300 events, with frequent faults.
    Short,
    /// Up to 12,000 events, with faults that last for thousands of events. This exposes counters that saturate and state that grows.
    Long,
}

/// A run in which a liveness property does not hold in time.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Stall {
    /// The statement of the liveness property.
    pub claim: &'static str,
    /// The property's time bound, in milliseconds.
    pub within: u64,
    /// A description of the condition that is unmet at the deadline.
    pub evidence: String,
    /// The time at which the faults stopped.
    pub recovered_at: Tick,
    /// The interventions that reproduce the run with the same settings.
    pub interventions: Vec<TimedIntervention>,
    /// The number of events up to the deadline.
    pub events: usize,
}

/// The number and length of schedules, and the fault model, for a [liveness
/// search](super::CounterexampleSearch::liveness).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StallConfig {
    short_schedules: u64,
    long_schedules: u64,
    faults: Option<&'static [Fault]>,
    delay_percent: u8,
    pub(super) event_limit: usize,
    pub(super) shrink_limit: u64,
}

impl StallConfig {
    /// Configures a search of this many [short](RunLength::Short) schedules. The schedules use consecutive seeds,
    /// starting with the seed in the settings.
    pub const fn new(schedules: u64) -> Self {
        Self {
            short_schedules: schedules,
            long_schedules: 0,
            faults: None,
            delay_percent: Hint::ANYTHING.late,
            event_limit: STEPS_MAX,
            shrink_limit: 2_000_000,
        }
    }

    /// Adds this many [long](RunLength::Long) schedules after the short ones.
    #[must_use]
    pub(crate) const fn with_long_schedules(self, long_schedules: u64) -> Self {
        Self { long_schedules, ..self }
    }

    /// Injects these faults instead of the [property's own](crate::liveness::Liveness::with_faults).
    #[must_use]
    pub const fn with_faults(self, faults: &'static [Fault]) -> Self {
        Self { faults: Some(faults), ..self }
    }

    /// Sets the percentage of messages that are delayed. The default is 15.
    #[must_use]
    pub const fn with_delay_percent(self, delay_percent: u8) -> Self {
        Self { delay_percent, ..self }
    }

    /// Sets the number of events after which a schedule is abandoned as [inconclusive](super::CounterexampleSearch::inconclusive). The
    /// default is the maximum length of a run.
    #[must_use]
    pub const fn with_event_limit(self, event_limit: usize) -> Self {
        Self { event_limit, ..self }
    }

    /// Sets the maximum number of events that are played to shrink a counterexample. The default is 2,000,000.
    #[must_use]
    pub const fn with_shrink_limit(self, shrink_limit: u64) -> Self {
        Self { shrink_limit, ..self }
    }

    /// Opens the random schedule for `settings.seed`. Returns `None` if the demo has no liveness property with these settings.
    fn open(&self, figure: &dyn Figure, settings: &Settings, length: RunLength) -> Option<Schedule> {
        let mut run = figure.open(settings).ok()?;
        let faults = self.faults.unwrap_or(run.cluster().liveness(0)?.assumptions.faults);
        let (events, stretch_max) = match length {
            RunLength::Short => (300, 30),
            RunLength::Long => (12_000, 6_000),
        };
        take_over(&mut run);
        let hint =
            Hint::NONE.with_faults(faults).with_quiet_max(stretch_max).with_delay_percent(self.delay_percent);
        let schedule = RandomSchedule::of_random_length(&mut run, hint, settings.seed, events);
        Some(Schedule::new(run, FaultSource::Random(Box::new(schedule)), self.event_limit))
    }
}

/// An incremental search that plays random schedules until one violates the liveness property.
pub(super) struct StallSearch {
    figure: &'static dyn Figure,
    settings: Settings,
    pub(super) config: StallConfig,
    /// The schedule in progress, and its settings.
    current: Option<(Schedule, Settings)>,
    /// The total number of schedules, and the number completed.
    total: u64,
    pub(super) completed: u64,
    pub(super) inconclusive: u64,
    pub(super) events: u64,
}

impl StallSearch {
    pub(super) fn new(figure: &'static dyn Figure, settings: Settings, config: StallConfig) -> Self {
        let total = config.short_schedules.saturating_add(config.long_schedules);
        Self { figure, settings, config, current: None, total, completed: 0, inconclusive: 0, events: 0 }
    }

    pub(super) fn is_over(&self) -> bool {
        self.completed >= self.total
    }

    /// Plays about `events` events, or returns as soon as a schedule stalls.
    pub(super) fn advance(&mut self, events: usize) -> Option<Failure> {
        for _ in 0..events {
            if self.is_over() {
                break;
            }
            if self.current.is_none() {
                self.current = self.open_next();
            }
            let Some((schedule, settings)) = &mut self.current else {
                self.total = self.completed;
                break;
            };
            self.events += 1;
            match schedule.step() {
                None => continue,
                Some(Outcome::Violated) => return Failure::of(schedule, settings),
                Some(Outcome::Inconclusive) => self.inconclusive += 1,
                Some(Outcome::Passed) => {}
            }
            self.current = None;
            self.completed += 1;
        }
        None
    }

    fn open_next(&self) -> Option<(Schedule, Settings)> {
        let (length, offset) = match self.completed.checked_sub(self.config.short_schedules) {
            None => (RunLength::Short, self.completed),
            Some(offset) => (RunLength::Long, offset),
        };
        let settings = Settings { seed: self.settings.seed.wrapping_add(offset), ..self.settings.clone() };
        Some((self.config.open(self.figure, &settings, length)?, settings))
    }
}

/// Plays one random schedule, chosen by `settings.seed`, and checks the demo's liveness property after the faults stop.
/// For a search that runs in increments and shrinks its result, use
/// [`CounterexampleSearch::liveness`](super::CounterexampleSearch::liveness).
///
/// Returns `None` if the property holds, if the demo has no liveness property for these settings, or if the settings
/// don't meet the property's assumptions.
pub fn find_stall(figure: &'static dyn Figure, settings: &Settings, length: RunLength) -> Option<Stall> {
    let mut schedule = StallConfig::new(1).open(figure, settings, length)?;
    if schedule.run.cluster().liveness(0)?.assumptions.unmet().is_some() {
        return None;
    }
    while schedule.step().is_none() {}
    let run = &schedule.run;
    let status = run.cluster().liveness(schedule.baseline)?;
    Some(Stall {
        claim: status.claim,
        within: status.within,
        evidence: status.unmet?,
        recovered_at: schedule.recovery().at,
        interventions: run.interventions().to_vec(),
        events: run.position(),
    })
}
