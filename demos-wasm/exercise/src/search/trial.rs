//! A trial: one schedule in progress, whichever strategy chooses its steps.

use std::collections::VecDeque;

use demos_engine::sim::TimedIntervention;

use super::adversary::Adversary;
use super::corpus::Corpus;
use super::plan::{Plan, Sides};
use super::rng::ScheduleRng;
use super::script::{self, Script};
use super::settle::Settling;
use super::steps::{Replay, Step};
use super::timed::Timed;
use super::untimed::Walk;
use crate::model::program::CodeError;
use crate::model::{self, Model};
use crate::simulation::Simulation;
use crate::simulation::link::Link;

/// One in this many schedules of an untimed test is timed, and one in this many of the others has a settling period.
const SAMPLE: u64 = 4;
/// The percentage of untimed schedules that extend a run of the corpus.
const EXTENSIONS: u8 = 80;

enum Driver {
    Timed(Timed),
    Script(Script),
    Walk(Walk),
    Replay(Replay),
    /// The remaining actions of an earlier failure, and its length. The code has changed since, so some may be impossible.
    Retry(VecDeque<TimedIntervention>, usize),
    Settling(Settling),
}

pub(super) struct Trial {
    pub(super) run: Simulation,
    driver: Driver,
    /// Whether a settling period follows the untimed steps.
    settles: bool,
    /// Whether the run has reached the last waypoint of its script.
    pub(super) is_scripted: bool,
}

impl Trial {
    fn new(run: Simulation, driver: Driver, settles: bool) -> Self {
        Self { run, driver, settles, is_scripted: false }
    }

    /// Draws the schedule with this number in a test.
    pub(super) fn draw(test: &'static Model, number: u64, seed: u64, corpus: &mut Corpus) -> Self {
        model::select(test);
        let mut rng = ScheduleRng::new(seed);
        let settles = test.ending.is_some() || (!test.liveness.is_empty() && rng.within(1, SAMPLE) == 1);
        if !test.script.is_empty() {
            return Self::new(Simulation::started(test, seed), Driver::Script(Script::new(rng)), settles);
        }
        if !test.untimed || !test.faults.partition.lasting().is_empty() || number.is_multiple_of(SAMPLE) {
            return Self::timed(test, seed);
        }
        let saved = if rng.percent(EXTENSIONS) { corpus.choose(&mut rng) } else { None };
        let length = test.untimed_steps() / if saved.is_some() { 3 } else { 1 };
        let (run, sides) = saved.unwrap_or_else(|| (Simulation::started(test, seed), Sides::default()));
        let walk = Walk::new(rng, &run, length, sides);
        Self::new(run, Driver::Walk(walk), settles)
    }

    fn timed(test: &'static Model, seed: u64) -> Self {
        let run = Simulation::new(test, seed);
        let (plan, adversary) = Adversary::draw(seed);
        Self::new(run, Driver::Timed(Timed::new(plan, Some(adversary))), false)
    }

    pub(super) fn of_plan(test: &'static Model, plan: Plan) -> Self {
        let run = Simulation::new(test, plan.seed);
        Self::new(run, Driver::Timed(Timed::new(plan, None)), false)
    }

    pub(super) fn of_steps(test: &'static Model, seed: u64, steps: Vec<Step>, settles: bool) -> Self {
        let run = Simulation::started(test, seed);
        Self::new(run, Driver::Replay(Replay::new(steps)), settles)
    }

    /// Repeats an earlier failure as closely as the test's faults allow.
    pub(super) fn retry(link: &Link<'_>) -> Self {
        if !link.test.untimed {
            return Self::timed(link.test, link.seed);
        }
        // The settling period is left out. Its deadline would be unfair at a position that different code reaches sooner.
        let actions = link.actions.iter().copied().take_while(|action| !action.what.is_directive());
        let driver = Driver::Retry(actions.collect(), link.length);
        Self::new(Simulation::new(link.test, link.seed), driver, false)
    }

    /// The plan of a timed trial.
    pub(super) fn plan(&self) -> Option<&Plan> {
        if let Driver::Timed(timed) = &self.driver { Some(&timed.plan) } else { None }
    }

    /// Whether the run failed only by exceeding a total of messages or timeouts that the search itself has driven up, by firing
    /// timers early. Scripts are excluded, because the author has set the limits for them.
    pub(super) fn has_forced_flood(&self) -> bool {
        let Simulation { test, .. } = self.run;
        self.run.has_flooded()
            && self.plan().is_none()
            && test.script.is_empty()
            && self.run.world().flights().len() as u64 <= test.max_in_flight
    }

    /// Takes one step. Returns false once the trial is over, and an error if the model's own code fails.
    pub(super) fn step(&mut self, corpus: &mut Corpus) -> Result<bool, CodeError> {
        let run = &mut self.run;
        if run.failure().is_some() {
            return Ok(false);
        }

        let continues = match &mut self.driver {
            Driver::Timed(timed) => timed.step(run),
            Driver::Replay(replay) => replay.step(run),
            Driver::Settling(settling) => settling.step(run),
            Driver::Retry(actions, length) => retry_step(run, actions, *length),
            Driver::Walk(walk) => {
                let continues = walk.step(run);
                if run.test.script.is_empty() {
                    corpus.visit(run, walk.sides)?;
                }
                continues
            }
            Driver::Script(script) => {
                let progress = script.step(run)?;
                if !matches!(progress, script::Progress::Continues) {
                    self.is_scripted = matches!(progress, script::Progress::Completed);
                    let walk = Walk::new(script.rng.clone(), run, run.test.untimed_steps(), Sides::default());
                    self.driver = Driver::Walk(walk);
                }
                true
            }
        };

        if continues || run.failure().is_some() || !std::mem::take(&mut self.settles) {
            return Ok(continues);
        }

        self.driver = Driver::Settling(Settling::begin(run));
        Ok(true)
    }
}

fn retry_step(run: &mut Simulation, actions: &mut VecDeque<TimedIntervention>, length: usize) -> bool {
    let Some(action) = actions.pop_front_if(|action| action.step <= run.log.len()) else {
        return run.log.len() < length && run.advance();
    };
    if !run.intervene(action.at.0, action.what) {
        // A skipped action takes no step, so the later actions run one step earlier.
        actions.iter_mut().for_each(|later| later.step -= 1);
    }
    true
}
