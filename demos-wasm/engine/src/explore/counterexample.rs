//! Runs a complete search: finds a violation, then shrinks it to a short counterexample.

#[cfg(feature = "exhaustive")]
use super::exhaustive::Exhaustive;
#[cfg(feature = "exhaustive")]
use super::limitation::Limitation;
use super::minimize::Minimizer;
use super::random::{Finding, RandomSearch};
use super::reenact::reenact;
use super::shrink::{Shrinker, Trimmer};
use super::stall::{StallConfig, StallSearch};
use crate::figure::{Figure, Settings, SettingsError};
use crate::hint::Hint;
#[cfg(feature = "exhaustive")]
use crate::model::Bounds;
use crate::sim::{TimedIntervention, Violation};

/// The number of seeds for which the search for a rule's violation injects only independent faults, which suffice for most rules.
const SEEDS_BEFORE_ISOLATION: u64 = 500;

/// A run that violates an invariant or the liveness property.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Counterexample {
    /// The settings of the run.
    pub settings: Settings,
    /// The interventions that reproduce the violation.
    pub deeds: Vec<TimedIntervention>,
    /// The number of events up to and including the violation.
    pub events: usize,
    /// The index of the violated invariant. The liveness property is numbered after the invariants.
    pub invariant: usize,
    /// A description of the violation.
    pub evidence: String,
}

/// The phase of a search.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    /// The search is looking for a violation.
    Searching,
    /// The search found a violation and is removing unnecessary steps.
    Shrinking,
    /// The search ended with a counterexample.
    Found,
    /// The search completed without finding a violation.
    Nothing,
    /// The caller stopped the search, or it exceeded the state limit.
    Stopped,
}

/// The progress of a search.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Progress {
    /// The current phase.
    pub phase: Phase,
    /// The number of states visited. They are distinct in an exhaustive search; a random search may count a state more than once.
    pub states: u64,
    /// The number of random schedules completed; 0 in an exhaustive search.
    pub schedules: u64,
    /// The depth that an exhaustive search has reached, in actions; 0 in a random search.
    pub depth: usize,
    /// The number of states discovered but not yet expanded; 0 in a random search.
    pub frontier: usize,
}

enum Search {
    Random(Box<RandomSearch>),
    #[cfg(feature = "exhaustive")]
    Everything(Box<Exhaustive>, usize),
    Stalls(Box<StallSearch>),
    /// The shrinker, and the number of actions that remained when its result was last recorded.
    Shrinking(Shrinker, usize),
    Trimming(Trimmer),
    Minimizing(Box<Minimizer>),
}

/// An incremental search for a violation, which the caller can advance, inspect, and stop.
pub struct CounterexampleSearch {
    figure: &'static dyn Figure,
    settings: Settings,
    search: Search,
    progress: Progress,
    found: Option<Counterexample>,
    inconclusive: u64,
    /// Whether the searched runs have FIFO links, which a report of the result must state.
    pub(crate) has_fifo_links: bool,
}

impl CounterexampleSearch {
    /// Starts a random search of the demo's [`Model`](super::Model), guided by the demo's [`Hint`] for `rule`. The
    /// first violation found is shrunk. Options in `settings` take precedence over the model's and the hint's. `rule`
    /// only selects the hint; to disable the rule, use `settings`.
    ///
    /// Without a hint, some schedules isolate a server for several timeouts, send requests on both sides, and then heal.
    ///
    /// # Errors
    /// The same as [`Figure::validate`].
    pub fn hunt(
        figure: &'static dyn Figure,
        settings: Settings,
        rule: &str,
        schedules: u64,
    ) -> Result<Self, SettingsError> {
        figure.validate(&settings)?;
        let hint = figure.hints().iter().copied().find(|hint| hint.rule == rule);
        let isolates_from =
            hint.is_none().then_some(if rule.is_empty() { 0 } else { SEEDS_BEFORE_ISOLATION });
        let hint = hint.unwrap_or(if rule.is_empty() { Hint::ANYTHING } else { Hint::NONE });
        let settings = with_options(figure, settings, hint.options);
        let settings = with_options(figure, settings, figure.model().options);
        let mut search = RandomSearch::new(figure, settings.clone(), hint, schedules);
        search.isolates_from = isolates_from;
        Ok(Self::new(figure, settings, Search::Random(Box::new(search))))
    }

    /// Like [`CounterexampleSearch::hunt`], but uses exactly these settings and injects the faults of `hint`.
    ///
    /// # Errors
    /// The same as [`Figure::validate`].
    pub fn random(
        figure: &'static dyn Figure,
        settings: Settings,
        hint: Hint,
        schedules: u64,
    ) -> Result<Self, SettingsError> {
        figure.validate(&settings)?;
        let search = Search::Random(Box::new(RandomSearch::new(figure, settings.clone(), hint, schedules)));
        Ok(Self::new(figure, settings, search))
    }

    /// Starts a random search for a stall: a run in which the demo's liveness property doesn't hold in time after the last fault. The
    /// first stall found is shrunk. Invariants are ignored, and so are the property's [conditions](crate::liveness::Liveness::assuming).
    /// If the demo has no such property, no schedule is played.
    ///
    /// # Errors
    /// The same as [`Figure::validate`].
    pub fn liveness(
        figure: &'static dyn Figure,
        settings: Settings,
        config: StallConfig,
    ) -> Result<Self, SettingsError> {
        figure.validate(&settings)?;
        let search = StallSearch::new(figure, settings.clone(), config);
        Ok(Self::new(figure, settings, Search::Stalls(Box::new(search))))
    }

    /// Starts an exhaustive search of the demo's [`Model`](super::Model) within `bounds`. Options in `settings` take precedence. The
    /// search stops when it exceeds `states_max` states.
    ///
    /// # Errors
    /// The same as [`Figure::validate`].
    #[cfg(feature = "exhaustive")]
    pub fn check(
        figure: &'static dyn Figure,
        settings: Settings,
        bounds: Bounds,
        states_max: usize,
    ) -> Result<Self, SettingsError> {
        figure.validate(&settings)?;
        let settings = with_options(figure, settings, figure.model().options);
        let search =
            Search::Everything(Box::new(Exhaustive::of_run(figure.open(&settings)?, bounds)), states_max);
        Ok(Self::new(figure, settings, search))
    }

    fn new(figure: &'static dyn Figure, settings: Settings, search: Search) -> Self {
        let progress = Progress { phase: Phase::Searching, states: 0, schedules: 0, depth: 0, frontier: 0 };
        let has_fifo_links = figure.open(&settings).is_ok_and(|run| run.cluster().has_fifo_links());
        Self { figure, settings, search, progress, found: None, inconclusive: 0, has_fifo_links }
    }

    /// Whether the search has ended.
    pub fn is_over(&self) -> bool {
        !matches!(self.progress.phase, Phase::Searching | Phase::Shrinking)
    }

    /// Advances the search by about `events` events.
    pub fn advance(&mut self, events: usize) -> Progress {
        if self.is_over() {
            return self.progress;
        }
        if self.progress.phase == Phase::Shrinking {
            self.shrink(events);
        } else {
            self.look_for_violation(events);
        }
        self.progress
    }

    fn look_for_violation(&mut self, events: usize) {
        match &mut self.search {
            Search::Random(search) => {
                search.advance(events);
                self.progress.states = search.events();
                self.progress.schedules = search.tried();

                let is_timed = search.is_timed();
                if let Some((found, seeds)) = search.take_found_with_seeds() {
                    self.start_shrinking(found, &seeds, is_timed);
                } else if search.is_over() {
                    self.progress.phase = Phase::Nothing;
                }
            }
            Search::Stalls(search) => {
                let failure = search.advance(events);
                self.progress.states = search.events;
                self.progress.schedules = search.completed;
                self.inconclusive = search.inconclusive;

                if let Some(failure) = failure {
                    let minimizer = Minimizer::new(self.figure, failure, search.config);
                    self.found = Some(minimizer.found().clone());
                    self.search = Search::Minimizing(Box::new(minimizer));
                    self.progress.phase = Phase::Shrinking;
                } else if search.is_over() {
                    self.progress.phase = Phase::Nothing;
                }
            }
            #[cfg(feature = "exhaustive")]
            Search::Everything(exhaustive, states_max) => {
                exhaustive.advance(events);
                self.progress.states = exhaustive.states() as u64;
                self.progress.depth = exhaustive.depth();
                self.progress.frontier = exhaustive.frontier();

                if let Some((steps, violation)) = exhaustive.found_with_seeds() {
                    self.found = reenact(self.figure, &self.settings, &steps, violation.invariant);
                    self.progress.phase = Phase::Found;
                } else if exhaustive.is_over() {
                    self.progress.phase = Phase::Nothing;
                } else if exhaustive.states() > *states_max {
                    self.stop();
                }
            }
            Search::Shrinking(..) | Search::Trimming(_) | Search::Minimizing(_) => {}
        }
    }

    /// Advances the shrinking phase, and records its result so far, so that the search can be stopped at any time.
    fn shrink(&mut self, events: usize) {
        let (shorter, is_over) = match (&mut self.search, &self.found) {
            (Search::Shrinking(shrinker, recorded), Some(found)) => {
                shrinker.advance(events);
                let has_changed = std::mem::replace(recorded, shrinker.actions().len()) != *recorded;
                let replay = || reenact(self.figure, &found.settings, &shrinker.steps(), found.invariant);
                ((has_changed || shrinker.is_over()).then(replay).flatten(), shrinker.is_over())
            }
            (Search::Trimming(trimmer), _) => {
                trimmer.advance(events);
                (Some(trimmer.found().clone()), trimmer.is_over())
            }
            (Search::Minimizing(minimizer), _) => {
                minimizer.advance(events);
                (Some(minimizer.found().clone()), minimizer.is_over())
            }
            _ => (None, true),
        };
        self.found = shorter.or(self.found.take());
        if is_over {
            self.progress.phase = Phase::Found;
        }
    }

    fn start_shrinking(&mut self, found: Finding, seeds: &[u64], is_timed: bool) {
        let Finding { seed, root, actions, deeds, events, violation } = found;
        let settings = Settings { seed, ..self.settings.clone() };
        let Violation { invariant, evidence } = violation;
        let found = Counterexample { settings, deeds, events, invariant, evidence };
        self.found = Some(found.clone());
        self.progress.phase = Phase::Found;
        if is_timed {
            self.search = Search::Trimming(Trimmer::new(self.figure, found));
            self.progress.phase = Phase::Shrinking;
        } else if let Some(shrinker) = Shrinker::new(root.box_clone(), &actions, invariant)
            .or_else(|| Shrinker::with_seeds(root, &actions, seeds, invariant))
        {
            self.search = Search::Shrinking(shrinker, actions.len());
            self.progress.phase = Phase::Shrinking;
        }
    }

    /// The progress so far.
    pub fn progress(&self) -> Progress {
        self.progress
    }

    /// The number of schedules of a liveness search that reached the event limit before their deadline.
    pub fn inconclusive(&self) -> u64 {
        self.inconclusive
    }

    /// The reasons why an exhaustive search was incomplete. Empty for a random search, which is never complete.
    #[cfg(feature = "exhaustive")]
    pub fn limitations(&self) -> Vec<Limitation> {
        let Search::Everything(exhaustive, _) = &self.search else { return Vec::new() };
        let stopped = (self.progress.phase == Phase::Stopped).then_some(Limitation::Stopped);
        exhaustive.limitations().iter().copied().chain(stopped).collect()
    }

    /// Stops the search, keeping the shortest counterexample recorded so far.
    pub fn stop(&mut self) {
        if !self.is_over() {
            let has_found = self.found.is_some();
            self.progress.phase = if has_found { Phase::Found } else { Phase::Stopped };
        }
    }

    /// The counterexample, if any. During shrinking, this is the shortest one recorded so far.
    pub fn found(&self) -> Option<&Counterexample> {
        self.found.as_ref()
    }

    /// The settings of the search: the caller's settings, plus the options that the model adds.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }
}

/// Adds these options to the settings, except those that are already set or that the scenario doesn't allow.
fn with_options(figure: &dyn Figure, mut settings: Settings, options: &[(&str, i64)]) -> Settings {
    for &(name, value) in options {
        if settings.options.iter().any(|(given, _)| given == name) {
            continue;
        }
        let Some(spec) = figure.options().iter().find(|spec| spec.name == name) else { continue };
        settings.options.push((name.to_owned(), spec.kind.value(value)));
        if figure.validate(&settings).is_err() {
            settings.options.pop();
        }
    }
    settings
}
