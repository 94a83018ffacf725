//! Runs a complete search: finds a violation, then shrinks it to a short counterexample.

#[cfg(feature = "exhaustive")]
use super::exhaustive::Exhaustive;
use super::random::{Find, Hunt};
use super::shrink::{Shrinker, Trimmer};
use crate::figure::{Figure, Settings, SettingsError};
use crate::hint::Hint;
#[cfg(feature = "exhaustive")]
use crate::model::Bounds;
use crate::sim::{Action, Intervention, Tick, TimedIntervention, Violation};

/// The time between two interventions, in milliseconds. It is long enough to distinguish them in a picture.
const SOON: u64 = 5;

/// A run that violates an invariant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Counterexample {
    /// The settings of the run.
    pub settings: Settings,
    /// The interventions that reproduce the violation.
    pub deeds: Vec<TimedIntervention>,
    /// The number of events up to and including the violation.
    pub events: usize,
    /// The index in the list of invariants.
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
    Random(Box<Hunt>),
    #[cfg(feature = "exhaustive")]
    Everything(Exhaustive, usize),
    Shrinking(Shrinker, u64),
    Trimming(Trimmer),
}

/// An incremental search for an invariant violation, which the caller can advance, inspect, and stop.
pub struct CounterexampleSearch {
    figure: &'static dyn Figure,
    settings: Settings,
    search: Search,
    progress: Progress,
    found: Option<Counterexample>,
}

impl CounterexampleSearch {
    /// Starts a random search of the demo's [`Model`](super::Model), guided by the demo's [`Hint`] for `rule`. The first violation
    /// found is shrunk. Options in `settings` take precedence, and the rule is only turned off if `settings` turn it off.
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
        let hint = hint.unwrap_or(if rule.is_empty() { Hint::ANYTHING } else { Hint::NONE });
        let settings = with_options(figure, settings, hint.options);
        let settings = with_options(figure, settings, figure.model().options);
        let search = Search::Random(Box::new(Hunt::new(figure, settings.clone(), hint, schedules)));
        Ok(Self::new(figure, settings, search))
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
        let mut run = figure.open(&settings)?;
        run.seek(run.roster().len());
        let search = Search::Everything(Exhaustive::new(run.cluster().box_clone(), bounds), states_max);
        Ok(Self::new(figure, settings, search))
    }

    fn new(figure: &'static dyn Figure, settings: Settings, search: Search) -> Self {
        let progress = Progress { phase: Phase::Searching, states: 0, schedules: 0, depth: 0, frontier: 0 };
        Self { figure, settings, search, progress, found: None }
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
        match &mut self.search {
            Search::Random(hunt) => {
                hunt.advance(events);
                self.progress.states = hunt.events();
                self.progress.schedules = hunt.tried();
                let is_timed = hunt.is_timed();
                if let Some(found) = hunt.take_found() {
                    self.begin_to_shrink(found, is_timed);
                } else if hunt.is_over() {
                    self.progress.phase = Phase::Nothing;
                }
            }
            Search::Shrinking(shrinker, seed) => {
                shrinker.advance(events);
                if shrinker.is_over() {
                    let settings = Settings { seed: *seed, ..self.settings.clone() };
                    if let Some(shrunk) = play(self.figure, &settings, shrinker.actions()) {
                        self.found = Some(shrunk);
                    }
                    self.progress.phase = Phase::Found;
                }
            }
            Search::Trimming(trimmer) => {
                trimmer.advance(events);
                self.found = Some(trimmer.found().clone());
                if trimmer.is_over() {
                    self.progress.phase = Phase::Found;
                }
            }
            #[cfg(feature = "exhaustive")]
            Search::Everything(exhaustive, states_max) => {
                exhaustive.advance(events);
                self.progress.states = exhaustive.states() as u64;
                self.progress.depth = exhaustive.depth();
                self.progress.frontier = exhaustive.frontier();
                if let Some((actions, _)) = exhaustive.found() {
                    self.found = play(self.figure, &self.settings, &actions);
                    self.progress.phase = Phase::Found;
                } else if exhaustive.is_over() {
                    self.progress.phase = Phase::Nothing;
                } else if exhaustive.states() > *states_max {
                    self.progress.phase = Phase::Stopped;
                }
            }
        }
        self.progress
    }

    fn begin_to_shrink(&mut self, found: Find, is_timed: bool) {
        let Find { seed, root, actions, deeds, events, violation } = found;
        let settings = Settings { seed, ..self.settings.clone() };
        let Violation { invariant, evidence } = violation;
        let found = Counterexample { settings, deeds, events, invariant, evidence };
        self.found = Some(found.clone());
        self.progress.phase = Phase::Found;
        if is_timed {
            self.search = Search::Trimming(Trimmer::new(self.figure, found));
            self.progress.phase = Phase::Shrinking;
        } else if let Some(shrinker) = Shrinker::new(root, &actions, invariant) {
            self.search = Search::Shrinking(shrinker, seed);
            self.progress.phase = Phase::Shrinking;
        }
    }

    /// The progress so far.
    pub fn progress(&self) -> Progress {
        self.progress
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

    /// The settings of the search: those given, plus the options that the model adds.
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

/// Builds the run that performs exactly these actions after all nodes have started. Returns `None` if the configured network interferes
/// by dropping or duplicating other messages.
fn play(figure: &dyn Figure, settings: &Settings, actions: &[Action]) -> Option<Counterexample> {
    let mut run = figure.open(settings).ok()?;
    run.seek(run.roster().len());
    for &action in actions {
        if run.next_action() == Some(action) {
            run.forward();
            continue;
        }
        let at = match action {
            Action::Deliver(message) => run.scheduler().journey(message).map(|(_, arrival)| arrival),
            _ => None,
        };
        let soon = Tick(run.now().0 + SOON);
        if !run.intervene(at.map_or(soon, |at| at.max(soon)), intervention(action)?) {
            return None;
        }
    }
    let last = run.position().checked_sub(1)?;
    let violation = run.records().get(last)?.violation.clone()?;
    Some(Counterexample {
        settings: settings.clone(),
        deeds: run.deeds().to_vec(),
        events: run.position(),
        invariant: violation.invariant,
        evidence: violation.evidence,
    })
}

/// The intervention that causes an action; `None` for a node's first start, which happens automatically.
fn intervention(action: Action) -> Option<Intervention> {
    Some(match action {
        Action::Start(_) => return None,
        Action::Deliver(message) => Intervention::Deliver(message),
        Action::Lose(message) => Intervention::Drop(message),
        Action::Duplicate(message) => Intervention::Duplicate(message),
        Action::Fire(node, timer) => Intervention::Hurry(node, Some(timer)),
        Action::Crash(node) => Intervention::Crash(node),
        Action::PowerFailure(node) => Intervention::PowerFailure(node),
        Action::Restart(node) => Intervention::Restart(node),
        Action::Flush(node) => Intervention::Flush(node),
        Action::Wipe(node) => Intervention::Wipe(node),
        Action::Request(node, ask) => Intervention::Request(node, ask),
    })
}
