//! Plays a run as [`pace`](super::pace) says: what comes is looked up in a second copy of it, which is always a little ahead.

use super::pace::{Beat, Score, Show, is_stop};
use super::{NORMAL_SPEED, SPEEDS, Shell};
use crate::run::DemoRun;
use crate::sim::TimedIntervention;

/// Steps looked ahead in a guided run, which stops by itself.
const GUIDED_AHEAD: usize = 3_000;
/// Steps looked ahead in a run that is the reader's own, and goes on for ever.
const OWN_AHEAD: usize = 160;

/// Where playing is.
#[derive(Default)]
pub(super) struct Director {
    /// The same run, ahead of what is shown.
    scout: Option<DemoRun>,
    beats: Vec<Beat>,
    /// Which of them is shown, and for how long already, in real microseconds at 1×.
    beat: usize,
    spent: u64,
    /// The position and the deeds that the beats were made for, so far.
    made_for: (usize, usize),
}

impl Director {
    /// What is shown now; none while nothing is played.
    pub(super) fn beat(&self) -> Option<&Beat> {
        self.beats.get(self.beat)
    }

    /// Forgets what it was about to show.
    pub(super) fn stop(&mut self) {
        self.beats.clear();
    }

    /// Forgets the run, too.
    pub(super) fn leave(&mut self) {
        *self = Self::default();
    }
}

impl Shell {
    /// Lets real time pass, in microseconds. Only matters while playing.
    pub fn advance(&mut self, elapsed: u64) {
        self.play_on(elapsed, false);
    }

    /// As [`Shell::advance`], for those who want nothing to move: each thing as it is, for as long.
    pub fn stride(&mut self, elapsed: u64) {
        self.play_on(elapsed, true);
    }

    fn play_on(&mut self, elapsed: u64, is_still: bool) {
        self.search_on();
        let mut left = elapsed * SPEEDS[self.speed].0 / SPEEDS[NORMAL_SPEED].0;
        while self.playing {
            if self.director.beat().is_none() || self.director.made_for != self.present() {
                self.plan();
            }
            let Some(mut beat) = self.director.beat().copied() else {
                self.playing = false;
                break;
            };
            // Who types waits for the text to arrive, not for something to read.
            if self.until_quiet && matches!(beat.show, Show::Hold(_)) {
                beat.lasts = self.director.spent;
            }
            self.reach(beat.position);
            if !self.playing {
                break;
            }
            let spent = (self.director.spent + left).min(beat.lasts);
            left -= spent - self.director.spent;
            self.director.spent = spent;
            self.cursor = match beat.show {
                // Half-way, where messages are seen to be on their way.
                Show::Flow if is_still => beat.at(beat.lasts * 6 / 10),
                _ => beat.at(spent),
            };
            if beat.show == Show::Skip {
                // No further than what it leads up to: more may happen at the same time, after a stop.
                let next = self.director.beats.get(self.director.beat + 1);
                let end = next.map_or(usize::MAX, |next| next.position);
                while self.run.position() < end
                    && self.run.next_at().is_some_and(|next| next.0 * 1_000 <= self.cursor)
                    && self.forward_unless_intercepted()
                {}
                if !self.playing {
                    break;
                }
            }
            let is_over = spent == beat.lasts;
            if is_over {
                self.cursor = beat.to;
                self.director.beat += 1;
                self.director.spent = 0;
            }
            self.director.made_for = self.present();
            if is_over && self.has_stopped() || self.until_quiet && self.is_quiet() {
                self.playing = false;
            }
            if !is_over {
                break;
            }
        }
        if !self.playing {
            self.director.stop();
        }
        self.keep_up();
    }

    fn present(&self) -> (usize, usize) {
        (self.run.position(), self.run.deeds().len())
    }

    fn reach(&mut self, position: usize) {
        while self.run.position() < position && self.forward_unless_intercepted() {}
    }

    /// Whether the last step is one that playing stops at.
    fn has_stopped(&self) -> bool {
        let last = self.run.position().checked_sub(1).and_then(|step| self.run.records().get(step));
        last.is_some_and(|record| is_stop(record, !self.given) && self.cursor == record.at.0 * 1_000)
    }

    /// Looks ahead, and makes beats of what comes.
    fn plan(&mut self) {
        let position = self.run.position();
        let is_opening = position == self.run.opening();
        let deeds: Vec<TimedIntervention> = self.run.deeds().to_vec();
        let scout = match self.director.scout.take() {
            Some(scout) => Some(scout),
            None => self.figure.open(&self.settings).ok(),
        };
        let Some(mut scout) = scout else { return };
        if scout.deeds() != deeds {
            scout.replay(deeds);
        }
        scout.seek(scout.position().max(position));
        let ahead = if self.run.is_guided() { GUIDED_AHEAD } else { OWN_AHEAD };
        let is_told = !self.given;
        let is_known =
            |scout: &DemoRun| scout.records().iter().skip(position).any(|record| is_stop(record, is_told));
        if !is_known(&scout) {
            scout.seek(scout.records().len());
            while scout.position() < position + ahead && scout.forward() {
                if scout.records().last().is_some_and(|record| is_stop(record, is_told)) {
                    break;
                }
            }
        }
        let score = Score { records: scout.records(), flights: scout.flights(), is_told, is_opening };
        self.director.beats = score.plan(position, self.cursor);
        self.director.beat = 0;
        self.director.spent = 0;
        self.director.scout = Some(scout);
        self.director.made_for = self.present();
    }
}
