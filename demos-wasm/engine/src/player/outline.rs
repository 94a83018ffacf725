//! What is known about a run in advance, from playing a copy of it.

use std::cmp::Reverse;

use super::mode::Phase;
use super::{Player, parse_settings, share};
use crate::figure::Settings;
use crate::lesson::Solution;
use crate::order::in_order;
use crate::run::DemoRun;
use crate::sim::{CommandId, Intervention, TimedIntervention};

/// A scenario that never gives its last cue is followed for this many steps.
const STEPS_MAX: usize = 3_000;
/// The last cue speaks after its own actions, which take at most this many steps.
const LAST_ACTIONS_MAX: usize = 16;
/// How many requests have a button, unless a mission needs more.
const REQUESTS_MAX: usize = 3;

#[derive(Default)]
pub(super) struct Outline {
    /// The positions at which the guided run pauses.
    pub(super) pauses: Vec<usize>,
    /// The requests that have a button, with their labels. The list is fixed for the run, so that the buttons never move.
    pub(super) requests: Vec<(CommandId, String)>,
}

/// Plays a guided run to its last note.
pub(super) fn play_to_end(run: &mut DemoRun) {
    while run.is_guided() && run.position() < STEPS_MAX && run.forward() {}
    run.seek(run.position() + LAST_ACTIONS_MAX);
}

/// The positions of the notes that a run has recorded since its opening.
pub(super) fn pauses(run: &DemoRun) -> Vec<usize> {
    let records = run.records().iter().enumerate().skip(run.opening());
    records.filter(|(_, record)| record.note.is_some()).map(|(step, _)| step + 1).collect()
}

/// The requests that the nodes accept at these positions. Those in `needed` come first, and then those offered most often.
fn main_requests(run: &mut DemoRun, positions: &[usize], needed: &[CommandId]) -> Vec<(CommandId, String)> {
    let mut offers: Vec<(CommandId, String, usize)> = Vec::new();
    for &position in positions {
        run.seek(position);
        for (request, label) in run.roster().ids().flat_map(|id| run.asks(id)) {
            match offers.iter_mut().find(|(known, ..)| *known == request) {
                Some((.., count)) => *count += 1,
                None => offers.push((request, label, 1)),
            }
        }
    }
    let count = offers.iter().filter(|(request, ..)| needed.contains(request)).count().max(REQUESTS_MAX);
    let offers = in_order(offers, |(request, _, count)| (!needed.contains(request), Reverse(*count)));
    offers.into_iter().take(count).map(|(request, label, _)| (request, label)).collect()
}

impl Player {
    pub(super) fn outline(&self) -> &Outline {
        self.outline.get_or_init(|| self.make_outline().unwrap_or_default())
    }

    fn make_outline(&self) -> Option<Outline> {
        let mut run = self.figure.open(&self.outline_settings()).ok()?;
        let solution = self.solution();
        let (mut positions, mut needed) = (vec![run.opening()], Vec::new());
        for action in &solution {
            if let Intervention::Request(_, request) = action.what {
                positions.push(action.step);
                needed.push(request);
            }
        }
        run.replay(solution);
        play_to_end(&mut run);
        let pauses = pauses(&run);
        positions.extend(&pauses);
        Some(Outline { requests: main_requests(&mut run, &positions, &needed), pauses })
    }

    /// A mission's outline follows its solution, which has settings of its own.
    fn outline_settings(&self) -> Settings {
        match self.run.mission().map(|mission| mission.solution) {
            Some(Solution::Run(state)) => {
                Settings { scenario: self.settings.scenario.clone(), ..parse_settings(state) }
            }
            _ => self.settings.clone(),
        }
    }

    /// The actions of the mission's solution.
    pub(super) fn solution(&self) -> Vec<TimedIntervention> {
        match self.run.mission().map(|mission| mission.solution) {
            Some(Solution::Run(state)) => share::actions_in(state),
            _ => Vec::new(),
        }
    }

    /// The position at the right end of the slider. During a guided run, that is where the run will end.
    pub(super) fn last_position(&self) -> usize {
        let planned =
            if self.phase() == Phase::Guided { self.outline().pauses.last().copied() } else { None };
        self.run.records().len().max(planned.unwrap_or(0))
    }
}
