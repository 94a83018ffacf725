//! The mission mode: showing a mission's solution, and recording completed missions.

use super::Mode;
use crate::lesson::{MissionStatus, Solution};
use crate::player::challenge::Tally;
use crate::player::{Player, Selection};

#[derive(Default)]
pub(in crate::player) struct Mission {
    /// The number of actions that the sender of a challenge link needed.
    pub(in crate::player) rival: Option<Tally>,
    /// Whether the reader has asked for the solution.
    is_solution_shown: bool,
}

impl Player {
    /// Whether the mission's goal holds at the current position.
    pub(in crate::player) fn is_mission_complete(&self) -> bool {
        matches!(self.run.standing(), Some(MissionStatus::Done { .. }))
    }

    pub(in crate::player) fn rival(&self) -> Option<Tally> {
        if let Mode::Mission(mission) = &self.mode { mission.rival } else { None }
    }

    pub(in crate::player) fn is_solution_shown(&self) -> bool {
        matches!(self.mode, Mode::Mission(Mission { is_solution_shown: true, .. }))
    }

    /// Plays the solution, or explains why there is none.
    pub(in crate::player) fn show_solution(&mut self) {
        let Some(mission) = self.run.mission() else { return };
        let rival = self.rival();
        if let Solution::Run(state) = mission.solution {
            let (version, comparison) = (self.figure.version(), self.comparison_field());
            if !self.load_link(&format!("scenario={};v={version}{comparison};{state}", mission.id)) {
                return;
            }
            self.run.seek(self.run.opening());
            self.playback.cursor = self.opening_cursor();
            self.input.selection = Selection::None;
            self.playback.is_playing = true;
        }
        self.mode = Mode::Mission(Mission { rival, is_solution_shown: true });
    }

    /// Records the mission if the reader has just completed it. Watching the solution doesn't count.
    pub(in crate::player) fn record_solved_mission(&mut self) {
        if let Some(mission) = self.run.mission()
            && self.last_record().is_some_and(|record| record.solves)
            && !(self.is_solution_shown() && self.matches_solution())
            && !self.solved.iter().any(|id| id == mission.id)
        {
            self.solved.push(mission.id.to_owned());
        }
    }
}
