//! Groups a run's interventions into the reader's actions, and undoes them.
//!
//! One action can make several interventions, such as the two directions of a cut link. They are recognized by their kinds, so
//! the grouping needs no history, and is the same after a reload. Only an ambiguous start is recorded, and written in links.

use super::{Activity, Session, has_actions};
use crate::player::link::follows_directly;
use crate::player::playhead::{Playhead, nearest_time};
use crate::sim::{Intervention, TimedIntervention, uses_cuts};
use crate::time::SimTime;

/// What an action is about to replace.
pub(crate) struct BeforeAction {
    /// The time shown, which is more precise than an intervention's.
    time: SimTime,
    /// The number of interventions before the current position.
    past_count: usize,
    /// The later interventions, which a run has after a rewind.
    future: Vec<TimedIntervention>,
}

/// What Undo restores besides the earlier interventions. A link doesn't hold it.
pub(super) struct UndoPoint {
    /// The action's last intervention.
    end: TimedIntervention,
    before: BeforeAction,
}

impl Session {
    /// Whether one action could have made both interventions.
    fn looks_like_one_action(&self, first: &TimedIntervention, second: &TimedIntervention) -> bool {
        use Intervention::{Cut, Hurry, Mend, Partition, Request, TakeOver};
        if !follows_directly(first, second) {
            return false;
        }

        match (first.what, second.what) {
            // The first action in a guided or recorded run takes control of it. Free play has done so when it opens.
            (TakeOver, _) => matches!(self.activity, Activity::Guided(_) | Activity::Recorded { .. }),
            // Going offline cuts several links, and going online restores them and then fires the timers.
            (Cut(..), Cut(..)) | (Mend(..), Mend(..)) | (Mend(..) | Hurry(..), Hurry(..)) => true,
            // Changing sides restores some links before a partition, which a large cluster records as cuts.
            (Mend(..), Partition(_)) => true,
            (Mend(..), Cut(..)) => uses_cuts(self.run.roster()),
            // Each character of pasted text is a request.
            (Request(one, _), Request(other, _)) => one == other && self.outline().has_text_boxes,
            _ => false,
        }
    }

    fn is_one_action(&self, first: &TimedIntervention, second: &TimedIntervention) -> bool {
        self.looks_like_one_action(first, second) && !self.action_starts.contains(second)
    }

    pub(crate) fn before_action(&self, time: SimTime) -> BeforeAction {
        let interventions = self.run.interventions();
        let past_count = interventions.partition_point(|action| action.step < self.run.position());
        // Undo returns to an example by its bookmark.
        let future = if self.example().is_some() { &[] } else { &interventions[past_count..] };
        BeforeAction { time, past_count, future: future.to_vec() }
    }

    /// Records that the interventions since `before` are a new action.
    pub(crate) fn record_action(&mut self, before: BeforeAction) {
        let (earlier, action) = self.run.interventions().split_at(before.past_count);
        let (Some(&start), Some(&end)) = (action.first(), action.last()) else { return };
        // An undone action may have begun with one of these.
        self.action_starts.retain(|start| !action.contains(start));

        if earlier.last().is_some_and(|previous| self.looks_like_one_action(previous, &start)) {
            self.action_starts.push(start);
        }
        self.undo_points.push(UndoPoint { end, before });
    }

    /// The number of actions among the interventions of a run or a branch. Taking control is not an action.
    pub(crate) fn count_actions(&self, interventions: &[TimedIntervention]) -> usize {
        let mut count = 0;
        for action in interventions.chunk_by(|first, second| self.is_one_action(first, second)) {
            if action.iter().any(|it| it.what != Intervention::TakeOver) {
                count += 1;
            }
        }
        count
    }

    /// Removes the reader's last action, which remains as a branch, and restores the actions that it replaced. Returns the
    /// point just before it, or `None` if there is no action.
    pub(crate) fn undo_action(&mut self) -> Option<Playhead> {
        if !has_actions(&self.run) {
            return None;
        }

        let interventions = self.run.interventions();
        let point = self.undo_points.iter().rposition(|point| Some(&point.end) == interventions.last());
        let playhead = match point {
            Some(index) => {
                let BeforeAction { time, past_count, future } = self.undo_points.remove(index).before;
                let position = self.run.interventions().get(past_count)?.step;
                self.run.undo(past_count);
                self.run.replay([self.run.interventions(), &future].concat());
                Playhead { position, time }
            }
            // The action came from a link or a script.
            None => {
                let action =
                    interventions.chunk_by(|first, second| self.is_one_action(first, second)).next_back()?;
                let (kept_count, start) = (interventions.len() - action.len(), action[0]);
                self.run.undo(kept_count);
                Playhead { position: start.step, time: nearest_time(&self.run, start.at.time()) }
            }
        };
        self.leave_changed_example();
        Some(playhead)
    }

    /// Switches to a future of the run that an action has replaced.
    pub(crate) fn switch_branch(&mut self, index: usize) {
        self.run.switch(index);
        self.leave_changed_example();
    }

    /// Whether there is an action, a comparison, a restart, or an exit from an example to undo.
    pub(crate) fn can_undo(&self) -> bool {
        self.can_undo_comparison()
            || has_actions(&self.run)
            || self.run_before_restart().is_some()
            || self.is_at_bookmark()
    }
}
