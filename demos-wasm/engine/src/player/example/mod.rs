//! An example: a run of free play that an author wrote as a [script](super::steps) or saved as a link.

mod bookmark;
mod playback;
mod text;

use super::Player;
use super::step::Point;
use super::steps::finish_step;
use crate::figure::Settings;
use crate::names::capital;
use crate::run::DemoRun;
use crate::sim::{Beat, Episode, Intervention, NodeId, TimedIntervention, Violation};
pub(super) use bookmark::Bookmark;
pub(crate) use playback::playing_time;

pub(super) struct Example {
    pub(super) settings: Settings,
    interventions: Vec<TimedIntervention>,
    steps: Vec<Step>,
    /// Every violation up to the end, in order.
    violations: Vec<Violation>,
    /// The points at which playback pauses, in order. The first is the opening, and the last is the end.
    pub(super) stops: Vec<Stop>,
}

/// Actions that belong together, and the events up to the next ones.
pub(super) struct Step {
    /// The position before the first action.
    pub(super) start: usize,
    pub(super) actions: Vec<NamedAction>,
    pub(super) end: Point,
    /// The nodes that the actions so far have taken offline, which the links alone may not show.
    pub(super) switched_off: Vec<NodeId>,
}

pub(super) struct NamedAction {
    /// The position from which the narration names the action.
    pub(super) position: usize,
    pub(super) text: String,
}

pub(super) struct Stop {
    pub(super) at: Point,
    /// The author's note. It is empty at an opening or an end that has none.
    pub(super) note: String,
}

impl NamedAction {
    /// Names the action whose last intervention led to `position`, with the first beat of its episode.
    pub(super) fn ending_at(run: &DemoRun, position: usize) -> Self {
        let episode = run.episodes_before(position).find(|it| it.action().is_some() && !it.is_resumed());
        let text = episode.and_then(|it| it.beats.first()).map(|beat| beat.words().to_owned());
        Self { position, text: capital(text.unwrap_or_default()) }
    }
}

impl Step {
    /// Names the actions that have happened by `position`.
    pub(super) fn title(&self, position: usize) -> String {
        let mut title = String::new();
        for action in self.actions.iter().filter(|action| action.position <= position) {
            title.push_str(if title.is_empty() { "" } else { ". " });
            title.push_str(&action.text);
        }
        title
    }

    /// The beats of an episode, without those that the title or an earlier step has shown.
    pub(super) fn new_beats<'a>(&self, episode: &'a Episode, run: &DemoRun) -> &'a [Beat] {
        let shown = match run.episodes_before(self.start).find(|it| it.start() == episode.start()) {
            None => usize::from(episode.action().is_some()),
            Some(before) if before.is_open() && episode.is_resumed() => 0,
            Some(before) => before.beats.len(),
        };
        episode.beats.get(shown..).unwrap_or_default()
    }
}

impl Example {
    /// Records the player's run from `start` to its current point. `stops` has the author's notes.
    pub(super) fn new(player: &Player, start: Point, steps: Vec<Step>, mut stops: Vec<Stop>) -> Self {
        if stops.is_empty() {
            stops.push(Stop { at: start, note: String::new() });
        }
        if stops.last().is_some_and(|last| last.at < player.point()) {
            stops.push(Stop { at: player.point(), note: String::new() });
        }

        let settings = player.settings.with_scenario(player.run.scenario());
        let violations = player.run.cluster().violations().to_vec();
        Self { settings, interventions: player.run.interventions().to_vec(), steps, violations, stops }
    }

    /// Divides the run that a player has opened from a link into steps. It ends where it was shared or, if it had been
    /// rewound past an action, where a script would end.
    pub(super) fn of_link(player: &mut Player) -> Self {
        if let Some(last) =
            player.run.interventions().last().copied().filter(|it| it.step >= player.position())
        {
            player.run.seek(last.step + 1);
            finish_step(&mut player.run, last.step);
            player.seek(player.position());
        }

        let run = &player.run;
        let end = player.point();
        let before =
            |it: &TimedIntervention| Point { position: it.step, cursor: run.records()[it.step].at.0 * 1_000 };
        let mut steps: Vec<Step> = Vec::new();
        let mut previous: Option<&TimedIntervention> = None;
        for current in run.interventions() {
            let simultaneous =
                previous.replace(current).filter(|it| (it.step + 1, it.at) == (current.step, current.at));
            let action = NamedAction::ending_at(run, current.step + 1);
            match (steps.last_mut(), simultaneous) {
                (Some(step), Some(previous)) => {
                    step.actions.pop_if(|_| is_one_action(player, previous.what, current));
                    step.actions.push(action);
                }
                (last, _) => {
                    if let Some(last) = last {
                        last.end = before(current);
                    }
                    steps.push(Step {
                        start: current.step,
                        actions: vec![action],
                        end,
                        switched_off: Vec::new(),
                    });
                }
            }
        }

        let start = run.interventions().first().map_or(end, |first| Point {
            position: first.step + usize::from(first.what == Intervention::TakeOver),
            ..before(first)
        });
        Self::new(player, start, steps, Vec::new())
    }

    /// The number of notes, which are the first stops.
    pub(super) fn note_count(&self) -> usize {
        self.stops.iter().rposition(|stop| !stop.note.is_empty()).map_or(0, |last| last + 1)
    }

    pub(super) fn opening(&self) -> Point {
        self.stops[0].at
    }

    pub(super) fn end(&self) -> Point {
        self.stops[self.stops.len() - 1].at
    }

    /// The step that has led to a point, or is in progress there.
    pub(super) fn step_at(&self, point: Point) -> Option<&Step> {
        let step = self.steps.iter().find(|step| point <= step.end)?;
        (step.actions.first()?.position <= point.position).then_some(step)
    }
}

/// Whether two simultaneous interventions come from one gesture, such as pasting text or flipping an online switch.
fn is_one_action(player: &Player, first: Intervention, second: &TimedIntervention) -> bool {
    use Intervention::{Cut, Hurry, Mend, Partition, Request};
    match (first, second.what) {
        (Request(one, _), Request(other, _)) => one == other && player.outline().has_text_boxes,
        (Cut(..), Cut(..)) | (Mend(..), Mend(..) | Partition(_)) => true,
        (Mend(..) | Hurry(..), Hurry(..)) => {
            player.run.episodes_before(second.step + 1).all(|episode| episode.start() < second.step)
        }
        _ => false,
    }
}
