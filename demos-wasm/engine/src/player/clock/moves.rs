//! Starts and stops playback, and moves it a short way.

use super::pace::is_stop;
use super::{Clock, Playback, selectable_messages};
use crate::player::playhead::opening_time;
use crate::player::session::Session;
use crate::time::SimTime;

/// The time that the Wait button skips.
const WAIT: SimTime = SimTime::from_millis(1_000);

impl Clock {
    /// Whether the clock appears to the reader to be running. An idle cluster in free play needs no animation frames, but counts
    /// as running, because the next action restarts it. In the Lab, an action doesn't.
    pub(super) fn is_running(&self, session: &Session, is_lab: bool) -> bool {
        if self.is_playing() {
            return true;
        }
        let restarts_after_action = session.phase().is_free() && !is_lab && !self.is_paused();
        restarts_after_action && !self.has_motion(session)
    }

    pub(super) fn is_paused_between_stops(&self, session: &Session) -> bool {
        if !self.is_paused() {
            return false;
        }
        // Time can pass before the first step after the opening.
        let has_started = !session.phase().is_opening() || self.shown_time > opening_time(session.run());
        has_started && !self.is_at_stop(session)
    }
}

impl Playback<'_> {
    pub(crate) fn play_or_pause(&mut self, is_lab: bool) {
        if self.clock.is_running(self.session, is_lab) {
            self.clock.stop();
            self.clock.pause();
            return;
        }

        if self.clock.has_motion(self.session) {
            self.clock.play();
        }
        // Playing only as far as the next message doesn't end the reader's pause.
        let seeks_message = self.clock.is_playing() && self.stops_at_messages;
        if !seeks_message {
            self.clock.unpause();
        }
    }

    /// Keeps the clock stopped in free play until the reader selects Play.
    pub(crate) fn pause_free_play(&mut self) {
        if self.session.phase().is_free() {
            self.clock.pause();
        }
    }

    /// Stops, so that the reader can select a message in flight.
    pub(crate) fn stop_for_message(&mut self) {
        self.clock.stop();
        // At the instant of sending, a message is still on top of its sender, where it can't be selected.
        if self.clock.shown_time == self.session.run().now().time() {
            self.show_messages_in_flight();
        }
    }

    /// Takes a step, and shows its instant.
    pub(crate) fn step(&mut self) {
        self.clock.stop();
        if self.session.run_mut().forward() {
            self.show_last_step();
        }
    }

    /// Takes a step, and shows the messages that it sent.
    pub(crate) fn step_visibly(&mut self) {
        self.step();
        self.clock.stepped_to = Some(self.session.run().position());
        self.show_messages_in_flight();
    }

    /// Returns to just after the previous note, to just before the previous action, or to the opening.
    pub(crate) fn back(&mut self) {
        let run = self.session.run();
        let (records, interventions) = (run.records(), run.interventions());
        let is_landmark = |position: &usize| {
            let follows_note = records[position - 1].note.is_some();
            follows_note || interventions.iter().any(|action| action.step == *position)
        };

        let opening = self.session.opening();
        let current = run.position().min(records.len());
        let landmark = (opening + 1..current).rfind(is_landmark);

        self.seek(landmark.unwrap_or(opening));
        if self.session.run().position() == opening {
            self.clock.show(opening_time(self.session.run()));
        }
    }

    /// Stops playback, and skips one simulated second. It ends early at a note, a violation, a completed mission, or a message
    /// that the selected tool can act on.
    pub(crate) fn skip_one_second(&mut self) {
        self.clock.stop();

        let end = self.clock.shown_time + WAIT;
        while self.session.run().next_at().is_some_and(|next| next.time() <= end) {
            if !self.forward_unless_intercepted() {
                return;
            }

            self.catch_up_with_run();
            // Only free play and missions have the Wait button, so a recorded guided run's notes need no exception.
            if self.session.run().past().last().is_some_and(|record| is_stop(record, true)) {
                return;
            }
        }
        self.clock.show(end);
    }

    /// Takes one step. Returns `false` if there is no next step, or if the step sent a message that the reader is waiting to
    /// select. In the latter case, playback stops with that message in flight.
    pub(super) fn forward_unless_intercepted(&mut self) -> bool {
        let run = self.session.run_mut();
        // The number of messages sent is also the ID of the next one.
        let first_new_id = run.cluster().messages_sent();
        if !run.forward() {
            return false;
        }

        let is_intercepted = self.stops_at_messages
            && selectable_messages(run).iter().any(|it| it.id.0 >= first_new_id && it.is_worth_stopping_for);
        if is_intercepted {
            self.clock.stop();
            self.show_messages_in_flight();
        }
        !is_intercepted
    }
}
