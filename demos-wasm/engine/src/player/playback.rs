//! Playback, stepping and seeking. A guided or recorded run follows the plan of [`pace`](super::pace), and the reader's own
//! run follows the clock of [`tempo`](super::tempo). Both look ahead in a second copy of the run.

use super::command::Transport;
use super::mode::Phase;
use super::pace::{Beat, GAP, Score, Show, is_stop};
use super::step::Point;
use super::tempo::{Rush, Tempo};
use super::tools::Tool;
use super::{Player, Selection};
use crate::figure::{Figure, Settings};
use crate::run::DemoRun;
use crate::sim::history::STEPS_MAX;

/// The playback speeds, in quarters of the normal speed, and their labels.
pub(super) const SPEEDS: [(u64, &str); 6] =
    [(1, "¼×"), (2, "½×"), (4, "1×"), (8, "2×"), (16, "4×"), (32, "8×")];
/// The index of 1× in [`SPEEDS`].
pub(super) const NORMAL_SPEED: usize = 2;
/// The number of steps planned ahead in a guided run, which pauses automatically.
const GUIDED_AHEAD: usize = 3_000;
/// The number of steps planned ahead in a run that may never pause.
const UNSCRIPTED_AHEAD: usize = 160;
/// The maximum time by which the display may run ahead of the last step in an idle cluster, in microseconds.
const IDLE_MAX: u64 = 60_000_000;
/// The simulated time that the Wait button skips, in microseconds.
const WAIT: u64 = 1_000_000;

pub(super) struct Playback {
    pub(super) is_playing: bool,
    /// Whether the reader has paused. If so, actions don't restart the clock.
    pub(super) is_paused: bool,
    /// Whether [`Transport::Suspend`] has interrupted playback.
    pub(super) is_suspended: bool,
    /// Whether the reader is pressing on the picture or pointing at a message, which stops the clock so that a message can be hit.
    pub(super) is_aiming: bool,
    /// An index into [`SPEEDS`].
    pub(super) speed: usize,
    /// The simulated time shown, in microseconds. It is between the last step and the next.
    pub(super) cursor: u64,
    /// The position that the `step` command last led to. The narration describes that step, even if it is routine.
    pub(super) stepped_to: Option<usize>,
    /// Where playback pauses, while the Step button or a step of an example is playing.
    pub(super) destination: Option<Point>,
    /// The index of the example's stop that was reached last. It distinguishes consecutive notes.
    pub(super) stop: usize,
    /// The real time until an example's next step starts, in microseconds.
    pub(super) hold: u64,
    pub(super) director: Director,
    pub(super) tempo: Tempo,
    pub(super) rush: Rush,
    pub(super) scout: Scout,
}

impl Playback {
    /// The state at the start of a run, with the clock stopped.
    pub(super) fn new(figure: &dyn Figure, run: &DemoRun) -> Self {
        Self {
            is_playing: false,
            is_paused: false,
            is_suspended: false,
            is_aiming: false,
            speed: NORMAL_SPEED,
            cursor: run.now().0 * 1_000,
            stepped_to: None,
            destination: None,
            stop: 0,
            hold: 0,
            director: Director::default(),
            tempo: Tempo::new(figure.pace(), run.links()),
            rush: Rush::default(),
            scout: Scout(None),
        }
    }
}

/// The copy of the run that plays ahead.
pub(super) struct Scout(Option<DemoRun>);

impl Scout {
    /// Returns the copy, with the same interventions as `run`.
    pub(super) fn follow(
        &mut self,
        figure: &dyn Figure,
        settings: &Settings,
        run: &DemoRun,
    ) -> Option<&mut DemoRun> {
        if self.0.is_none() {
            self.0 = figure.open(settings).ok();
        }
        let scout = self.0.as_mut()?;
        if scout.interventions() != run.interventions() {
            scout.replay(run.interventions().to_vec());
        }
        Some(scout)
    }
}

/// The playback plan, as a list of intervals (beats), and the current position within it.
#[derive(Default)]
pub(super) struct Director {
    beats: Vec<Beat>,
    /// The index of the current playback interval in `beats`.
    beat: usize,
    /// The time spent in the current playback interval, in real microseconds at 1×.
    spent: u64,
    /// The run position and the number of interventions for which the plan is valid. If either differs, playback is
    /// planned again.
    valid_for: (usize, usize),
}

impl Director {
    /// The current playback interval, or `None` if the run isn't playing.
    pub(super) fn beat(&self) -> Option<&Beat> {
        self.beats.get(self.beat)
    }
}

/// A time a little past the last step, at which new messages have left their senders, in microseconds.
pub(super) fn time_in_flight(run: &DemoRun) -> u64 {
    let now = run.now().0 * 1_000;
    let next = run.next_at().map_or(now, |tick| tick.0 * 1_000);
    if run.cluster().flights().is_empty() { now } else { now + (next - now) / 3 }
}

impl Player {
    /// Returns `None` if the value is invalid.
    pub(super) fn transport(&mut self, transport: Transport, value: &str) -> Option<()> {
        let (speed, fastest) = (self.playback.speed, SPEEDS.len() - 1);
        self.playback.is_suspended &= transport == Transport::Aim;
        match transport {
            Transport::PlayOrPause | Transport::Continue => self.play_or_pause(),
            Transport::Suspend => self.playback.is_suspended = std::mem::take(&mut self.playback.is_playing),
            Transport::Aim => self.playback.is_aiming = value == "true",
            Transport::Speed => self.playback.speed = fastest.min(value.parse().ok()?),
            Transport::Faster => self.playback.speed = (speed + 1).min(fastest),
            Transport::Slower => self.playback.speed = speed.saturating_sub(1),
            Transport::Back => self.back(),
            Transport::NextNote if self.mode.example().is_some() => self.next_note(),
            Transport::NextNote => self.skip_to_stop(),
            Transport::Note(index) => self.open_note(index),
            Transport::Pass => self.pass(),
            Transport::Next => self.step(),
            Transport::NextBeat if self.is_in_control() => self.play_to_beat(),
            Transport::Step | Transport::NextBeat => self.step_visibly(),
            Transport::Previous => self.seek(self.run.position().saturating_sub(1)),
            Transport::Start => self.seek(0),
            Transport::Seek => self.seek(value.parse().ok()?),
            Transport::GoTo(position) => self.seek(position),
            Transport::End => self.seek(self.run.records().len()),
            Transport::Branch(branch) => {
                self.run.switch(branch);
                self.input.event = None;
                self.seek(self.run.position());
            }
        }

        use Transport::{Aim, Back, Continue, Faster, NextNote, Note, PlayOrPause, Slower, Speed, Suspend};
        if !matches!(transport, PlayOrPause | Continue | Suspend | Aim | Speed | Faster | Slower) {
            self.pause_free_play();
            if let Some(example) =
                self.mode.example().filter(|_| !matches!(transport, Back | NextNote | Note(_)))
            {
                self.snap_to_stop(&example);
            }
        }
        Some(())
    }

    /// Whether the clock appears to the reader to be running. An idle cluster in free play counts as running, although
    /// it needs no animation frames.
    pub(super) fn is_running(&self) -> bool {
        let is_idle = self.is_free() && !self.panels.lab && !self.has_motion();
        self.playback.is_playing || is_idle && !self.playback.is_paused
    }

    fn play_or_pause(&mut self) {
        if let Some(example) = self.mode.example() {
            return self.play_or_pause_example(&example);
        }

        let was_running = self.is_running();
        self.playback.is_playing = !was_running && self.has_motion();
        // Deselect the tool unless it acts on messages. Such a tool stays selected, so that playback stops at the next
        // message.
        self.input.tool = self.input.tool.filter(|tool| tool.targets_messages());
        // Playing only as far as the next message doesn't end the reader's pause.
        let seeks_message = self.playback.is_playing && self.input.tool.is_some();
        self.playback.is_paused = was_running || self.playback.is_paused && seeks_message;
        self.deselect_prediction();
    }

    /// Plays the rest of the plan at once, so that skipping stops exactly where watching would.
    fn skip_to_stop(&mut self) {
        if !self.playback.is_playing || self.is_in_control() {
            return;
        }

        self.plan();
        for beat in self.playback.director.beats.clone() {
            // If the last cue has no note, the plan continues past the verdict.
            if self.phase() == Phase::Answered {
                break;
            }
            self.play_planned(beat.lasts, false);
        }
        self.playback.director.beats.clear();
    }

    /// Whether the reader has paused a guided or recorded run on the way to an explanation.
    pub(super) fn is_paused_between_stops(&self) -> bool {
        let has_started = self.phase() != Phase::Asking || self.playback.cursor > self.opening_cursor();
        self.playback.is_paused && has_started && !self.has_stopped()
    }

    /// Deselects a server that was selected as a prediction, so that its tools don't appear when the run starts.
    fn deselect_prediction(&mut self) {
        if self.phase() == Phase::Asking {
            self.input.selection = Selection::None;
        }
    }

    /// Keeps the clock stopped in free play until the reader selects Play.
    pub(super) fn pause_free_play(&mut self) {
        self.playback.is_paused |= self.is_free();
    }

    /// Starts the clock after an action, unless the reader has paused. Missions and the Lab need exact timing, so they
    /// never resume automatically.
    pub(super) fn resume(&mut self) {
        if self.playback.is_paused || self.panels.lab || self.run.mission().is_some() {
            return;
        }
        let has_target = self.has_message_target();
        self.playback.is_playing = !has_target && self.has_motion();
        if has_target && self.playback.cursor == self.run.now().0 * 1_000 {
            self.stop_in_flight();
        }
    }

    /// Returns the time to display when the run opens, in microseconds. It falls between the last step and the next, so
    /// that messages appear in flight and timers appear to be running.
    pub(super) fn opening_cursor(&self) -> u64 {
        let now = self.run.now().0 * 1_000;
        let next = self.run.next_at().map_or(now, |tick| tick.0 * 1_000);
        now + (next - now) * 6 / 10
    }

    /// Shows the time `wanted`, in microseconds, clamped to the interval between the last step and the next.
    pub(super) fn show_time(&mut self, wanted: u64) {
        let earliest = self.run.now().0 * 1_000;
        // An idle cluster has no next step, but the reader may have let time pass, so allow up to `IDLE_MAX`.
        let latest = self.run.next_at().map_or(earliest + IDLE_MAX, |next| next.0 * 1_000).max(earliest);
        self.playback.cursor = wanted.clamp(earliest, latest);
    }

    fn step(&mut self) {
        self.deselect_prediction();
        self.playback.is_playing = false;
        if self.run.forward() {
            self.playback.cursor = self.run.now().0 * 1_000;
        }
    }

    /// Takes a step, and shows the messages that it sent.
    fn step_visibly(&mut self) {
        self.step();
        self.playback.stepped_to = Some(self.run.position());
        self.stop_in_flight();
    }

    pub(super) fn seek(&mut self, position: usize) {
        self.playback.is_playing = false;
        self.run.seek(position.min(STEPS_MAX));
        self.playback.cursor = self.run.now().0 * 1_000;
    }

    /// Returns to the previous note or action, or to the opening.
    fn back(&mut self) {
        if let Some(example) = self.mode.example() {
            return self.back_in_example(&example);
        }

        let position = self.run.position().min(self.run.records().len());
        let opening = self.run.opening();
        let interventions = self.run.interventions();
        let is_mark = |step: usize| {
            self.run.records()[step].note.is_some()
                || interventions.iter().any(|intervention| intervention.step == step + 1)
        };
        let before = (opening..position.saturating_sub(1)).rev().find(|step| is_mark(*step));
        self.seek(before.map_or(opening, |step| step + 1));
        if self.run.position() == opening {
            self.playback.cursor = self.opening_cursor();
        }
    }

    /// Advances by one simulated second, or to the next note, violation or completed mission.
    fn pass(&mut self) {
        self.playback.is_playing = false;
        let end = self.playback.cursor + WAIT;
        while self.run.next_at().is_some_and(|next| next.0 * 1_000 <= end) {
            if !self.forward_unless_intercepted() {
                return;
            }
            self.playback.cursor = self.playback.cursor.max(self.run.now().0 * 1_000);
            let record = &self.run.records()[self.run.position() - 1];
            if record.solves || record.violation.is_some() || record.note.is_some() {
                return;
            }
        }
        self.playback.cursor = end;
    }

    /// Takes one step. Returns `false` if there is no next step, or if the step sent a message that the selected tool
    /// can act on. In the latter case, playback stops with that message in flight.
    pub(super) fn forward_unless_intercepted(&mut self) -> bool {
        let sent = self.run.cluster().messages_sent();
        if !self.run.forward() {
            return false;
        }
        let is_intercepted = self.input.tool.is_some_and(Tool::targets_messages)
            && self.run.cluster().messages_sent() > sent
            && self
                .selectable_messages()
                .iter()
                .any(|(id, ..)| id.0 >= sent && self.is_worth_stopping_for(*id));
        if is_intercepted {
            self.playback.is_playing = false;
            self.stop_in_flight();
        }
        !is_intercepted
    }

    fn stop_in_flight(&mut self) {
        self.playback.cursor = time_in_flight(&self.run);
    }

    /// Advances playback by this much real time, in microseconds.
    pub fn advance(&mut self, elapsed: u64) {
        self.play_on(elapsed, false);
    }

    /// Like [`Player::advance`], but for readers who prefer reduced motion: each playback interval is shown as one
    /// still frame.
    pub fn stride(&mut self, elapsed: u64) {
        self.play_on(elapsed, true);
    }

    fn play_on(&mut self, elapsed: u64, is_discrete: bool) {
        self.advance_search();
        let elapsed = elapsed * SPEEDS[self.playback.speed].0 / SPEEDS[NORMAL_SPEED].0;
        if let Some(example) = self.mode.example().filter(|_| self.is_playing()) {
            self.play_example(&example, elapsed, is_discrete);
        } else if self.is_playing() && self.is_in_control() {
            let elapsed = self.playback.rush.scale(elapsed);
            self.play_steadily(elapsed, is_discrete);
        } else if self.is_playing() {
            self.play_planned(elapsed, is_discrete);
        }
        if !self.playback.is_playing || self.is_in_control() {
            self.playback.director.beats.clear();
        }
        if self.mode.is_exhausted(&self.run) && self.reopen(self.settings.clone()) {
            self.start_showcase();
        }
        self.synchronize();
    }

    /// Plays the planned intervals for this much real time at 1×, in microseconds.
    fn play_planned(&mut self, mut left: u64, is_discrete: bool) {
        while self.playback.is_playing {
            if self.playback.director.beat().is_none() || self.playback.director.valid_for != self.present() {
                self.plan();
            }
            let Some(beat) = self.playback.director.beat().copied() else {
                self.playback.is_playing = false;
                break;
            };

            self.reach(beat.position);
            if !self.playback.is_playing {
                break;
            }

            let spent = (self.playback.director.spent + left).min(beat.lasts);
            left -= spent - self.playback.director.spent;
            self.playback.director.spent = spent;
            self.playback.cursor = match beat.show {
                // With reduced motion, show a point just past the middle of the interval, so that messages are visibly
                // in flight.
                Show::Flow if is_discrete => beat.at(beat.lasts * 6 / 10),
                Show::Skip if is_discrete && beat.lasts > GAP => beat.at(spent - spent % GAP),
                _ => beat.at(spent),
            };

            if beat.show == Show::Skip {
                // Don't go past the position at which the next interval starts, even if more steps occur at the same
                // instant.
                let next = self.playback.director.beats.get(self.playback.director.beat + 1);
                let end = next.map_or(usize::MAX, |next| next.position);
                while self.run.position() < end
                    && self.run.next_at().is_some_and(|next| next.0 * 1_000 <= self.playback.cursor)
                    && self.forward_unless_intercepted()
                {}
                if !self.playback.is_playing {
                    break;
                }
            }

            let is_finished = spent == beat.lasts;
            if is_finished {
                self.playback.cursor = beat.to;
                self.playback.director.beat += 1;
                self.playback.director.spent = 0;
            }
            self.playback.director.valid_for = self.present();

            if is_finished && self.has_stopped() {
                self.playback.is_playing = false;
                self.pause_free_play();
            }
            if !is_finished {
                break;
            }
        }
    }

    fn present(&self) -> (usize, usize) {
        (self.run.position(), self.run.interventions().len())
    }

    fn reach(&mut self, position: usize) {
        while self.run.position() < position && self.forward_unless_intercepted() {}
    }

    /// Whether playback has just reached a step at which it must stop, such as a note or an invariant violation.
    pub(super) fn has_stopped(&self) -> bool {
        let is_at_end = self.mode.recorded_end() == Some(self.run.position());
        self.last_record().filter(|_| self.mode.example().is_none()).is_some_and(|record| {
            let is_converging =
                record.solves && !self.run.links().any_broken() && self.run.cluster().is_converging();
            (is_at_end || is_stop(record, !self.mode.is_recorded()) && !is_converging)
                && self.playback.cursor == record.at.0 * 1_000
        })
    }

    /// Plans the playback intervals from the current position to the next stop.
    fn plan(&mut self) {
        let position = self.run.position();
        let is_opening = position == self.run.opening();
        let Some(scout) = self.playback.scout.follow(self.figure, &self.settings, &self.run) else { return };
        scout.seek(scout.position().max(position));
        let ahead = if self.run.is_guided() { GUIDED_AHEAD } else { UNSCRIPTED_AHEAD };
        let is_narrated = !self.mode.is_recorded();
        let is_known = |scout: &DemoRun| {
            scout.records().iter().skip(position).any(|record| is_stop(record, is_narrated))
        };
        if !is_known(scout) {
            scout.seek(scout.records().len());
            while scout.position() < position + ahead && scout.forward() {
                if scout.records().last().is_some_and(|record| is_stop(record, is_narrated)) {
                    break;
                }
            }
        }
        let end = self.mode.recorded_end().filter(|end| *end > position);
        let records = end.and_then(|end| scout.records().get(..end)).unwrap_or(scout.records());
        let score = Score { records, flights: scout.flights(), is_told: is_narrated, is_opening };
        self.playback.director.beats = score.plan_at(self.figure.pace(), position, self.playback.cursor);
        self.playback.director.beat = 0;
        self.playback.director.spent = 0;
        self.playback.director.valid_for = self.present();
    }
}
