//! The clock of free play and missions: constant slow motion, which speeds up smoothly during a long wait.
//!
//! A wait is the time between two notable steps, in which only periodic traffic is sent or received. In a long one, the
//! speed grows with the distance to its nearer end, so that even a wait of minutes takes a few seconds.
//!
//! Retransmissions and retries are notable steps, and can divide a long wait into many short ones. So a *stall*, in which
//! an episode shows the same waiting line for too long, speeds up in the same way, whatever is sent meanwhile.
//!
//! The reader of an example needs no time to act, so short waits speed up too, and lost messages don't divide them.

use super::Player;
use super::playback::{NORMAL_SPEED, Playback, SPEEDS};
use crate::lesson::Pace;
use crate::run::DemoRun;
use crate::sim::{Episode, EventKind, Links, MessageRecord, Weight};

/// The minimum time for which a message is visible, in real microseconds.
const FLIGHT_MIN: u64 = 450_000;
/// The time for which a loss stays marked after its token has stopped, in real microseconds.
const LOSS_MARK: u64 = 900_000;
/// The time that a reader needs to read what their action did, in real microseconds.
const READING_TIME: u64 = 1_500_000;
/// The real time in which the speed grows or shrinks by a factor of e during a long wait, in microseconds.
const RAMP: u64 = 500_000;
/// The most doublings of the speed that take their full time. A wait that needs more has a steeper ramp.
const DOUBLINGS_MAX: u64 = 5;
/// The real time after which an unchanged waiting line is a stall, and the longest that it may stay, in microseconds.
const STALL_AFTER: u64 = 3_000_000;
const STALL_MAX: u64 = 8_000_000;
/// The longest real time that is played at one speed, in microseconds.
const SLICE: u64 = 20_000;
/// The real time between two frames for readers who prefer reduced motion. Every message appears in at least one.
const REDUCED_MOTION_INTERVAL: u64 = 400_000;
/// The number of steps to search for the end of a wait, in all and in one slice.
const AHEAD_MAX: usize = 2_000;
const AHEAD_PER_SLICE: usize = 50;
/// The pace of a showcase. Its readers are new to the protocol, so messages are slow, and long waits speed up.
const SHOWCASE_PACE: Pace = Pace::NORMAL.with_flight_time(1_500);
/// The longest real time for which an action disables a showcase's main button, in microseconds.
const RESPONSE_MAX: u64 = 7_000_000;
/// The real time that is played ahead to measure a showcase's response, in all and between two checks, in microseconds.
const REHEARSAL_MAX: u64 = 90_000_000;
const REHEARSAL_STEP: u64 = 500_000;

/// A constant speedup that fits a showcase's slow response, such as an election with split votes, into [`RESPONSE_MAX`].
#[derive(Default)]
pub(super) struct Rush {
    /// The duration of the response at the normal pace, and the part that is yet to be played, in real microseconds.
    duration: u64,
    left: u64,
}

impl Rush {
    /// Converts elapsed real time to playing time at the normal pace, and deducts that from the rest of the response.
    pub(super) fn scale(&mut self, elapsed: u64) -> u64 {
        let rushed = elapsed.saturating_mul(self.duration) / RESPONSE_MAX;
        // The speedup ends with the response, and a short response is never slowed down.
        let scaled = rushed.min(self.left).max(elapsed);
        self.left = self.left.saturating_sub(scaled);
        scaled
    }
}

/// The state of the clock.
#[derive(Default)]
pub(super) struct Tempo {
    /// The time that a typical message takes, in simulated microseconds.
    simulated_flight: u64,
    /// The time for which such a message is shown at the constant speed, in real microseconds.
    real_flight: u64,
    /// The longest wait that is played at the constant speed, in real microseconds.
    wait_max: u64,
    /// The wait for the next notable step.
    quiet: Wait,
    /// The wait for the next change to the episode's waiting line.
    stall: Wait,
    /// The step that wrote the episode's waiting line, and the real time for which it has been shown.
    waiting_line: Option<usize>,
    waited: u64,
    /// The speed that is added to the constant speed, in simulated microseconds per [`RAMP`] of real time.
    boost: u64,
    /// The real time that has passed since the last still frame.
    unplayed: u64,
    /// The slices that were played in the last [`FLIGHT_MIN`] of real time, oldest first.
    recent: Vec<Slice>,
}

/// A wait, and the search for its end.
#[derive(Clone, Copy, Default)]
struct Wait {
    /// The position from which the wait has been searched.
    searched_from: usize,
    /// The position up to which no step ends the wait.
    searched_to: usize,
    /// The number of interventions that the run had when it was searched.
    interventions: usize,
    /// The start and the end, in simulated microseconds. `None` until the end has been found.
    span: Option<(u64, u64)>,
}

/// An interval of simulated time, and the real time in which it was played, in microseconds.
struct Slice {
    from: u64,
    to: u64,
    real: u64,
}

impl Tempo {
    pub(super) fn new(pace: Pace, links: &Links) -> Self {
        let (simulated_flight, real_flight) = pace.typical_flight(links);
        Self { simulated_flight, real_flight, wait_max: pace.wait_max, ..Self::default() }
    }

    /// The simulated time that passes in this much real time at the constant speed.
    fn steady(&self, real: u64) -> u64 {
        real.saturating_mul(self.simulated_flight) / self.real_flight
    }

    /// The simulated time that passes in this much real time at the current speed.
    fn simulated(&self, real: u64) -> u64 {
        self.steady(real) + real.saturating_mul(self.boost) / RAMP
    }

    /// Whether a wait would take over `limit` real microseconds at the constant speed.
    fn exceeds(&self, (start, end): (u64, u64), limit: u64) -> bool {
        end.saturating_sub(start) > self.steady(limit)
    }

    /// The boost at `cursor` in a wait. It is the distance to the wait's nearer end, so the speed rises until the
    /// middle and then falls. It is scaled up if the speed has to double more than [`DOUBLINGS_MAX`] times.
    fn boost_at(&self, (start, end): (u64, u64), cursor: u64) -> u64 {
        let peak_speed = end.saturating_sub(start) / self.steady(2 * RAMP).max(1) + 1;
        let doublings = u64::from(peak_speed.ilog2()).max(DOUBLINGS_MAX);
        cursor.saturating_sub(start).min(end.saturating_sub(cursor)) * doublings / DOUBLINGS_MAX
    }

    /// The minimum time for which a message is drawn, and the time for which a loss is, in simulated microseconds.
    pub(super) fn lifetimes(&self, cursor: u64) -> (u64, u64) {
        // While the clock slows down, the last moments of real time cover more simulated time than the next will.
        let is_current = self.recent.last().is_some_and(|slice| slice.to == cursor);
        let covered = match self.recent.first() {
            Some(oldest) if is_current => cursor - oldest.from,
            _ => 0,
        };

        let flight_min = self.simulated(FLIGHT_MIN).max(covered);
        (flight_min, flight_min.max(self.simulated_flight) + self.steady(LOSS_MARK))
    }

    /// [`READING_TIME`] in simulated microseconds.
    pub(super) fn reading_time(&self) -> u64 {
        self.steady(READING_TIME)
    }

    /// Returns to the constant speed, and forgets what lies ahead.
    pub(super) fn reset(&mut self) {
        let Self { simulated_flight, real_flight, wait_max, .. } = *self;
        *self = Self { simulated_flight, real_flight, wait_max, ..Self::default() };
    }

    fn record(&mut self, slice: Slice) {
        if self.recent.last().is_some_and(|last| last.to != slice.from) {
            self.recent.clear();
        }
        self.recent.push(slice);
        while self.recent[1..].iter().map(|slice| slice.real).sum::<u64>() >= FLIGHT_MIN {
            self.recent.remove(0);
        }
    }
}

/// Whether a step is more than periodic traffic.
fn is_notable(run: &DemoRun, step: usize) -> bool {
    is_notable_with(run, step, |message| !message.mark.is_routine())
}

/// Whether a step of a run that is already recorded is more than periodic traffic and messages that never arrive.
fn is_change(run: &DemoRun, step: usize) -> bool {
    is_notable_with(run, step, |message| !message.mark.is_routine() && !message.lost)
}

/// Whether a step is important, solves a mission, has a beat, or sends, delivers or loses a message that `is_payload`
/// accepts.
fn is_notable_with(run: &DemoRun, step: usize, is_payload: fn(&MessageRecord) -> bool) -> bool {
    let record = &run.records()[step];
    let flights = run.flights();
    let first_sent = flights.partition_point(|flight| flight.sent_by < step);
    let mut sent = flights[first_sent..].iter().take_while(|flight| flight.sent_by == step);
    let ends_payload = match record.happening {
        EventKind::Arrival(id) | EventKind::Loss(id) => flights.get(id.index()).is_some_and(is_payload),
        _ => false,
    };

    record.weight == Weight::Important
        || record.solves
        || run.has_beat(step)
        || ends_payload
        || sent.any(is_payload)
}

impl Player {
    /// Switches between the picture and pace of a showcase and those of the demo itself.
    pub(super) fn set_showcase(&mut self, is_showcase: bool) {
        let pace = if is_showcase { SHOWCASE_PACE } else { self.figure.pace() };
        self.run.is_showcase = is_showcase;
        self.playback.tempo = Tempo::new(pace, self.run.links());
        self.playback.rush = Rush::default();
    }

    /// Plans the [`Rush`] after an action in a showcase, by playing until the main button is enabled and rewinding.
    pub(super) fn plan_rush(&mut self) {
        let is_disabled = |run: &DemoRun| {
            let action = run.showcase().and_then(|showcase| showcase.action);
            action.is_some_and(|(_, interventions)| interventions.is_empty())
        };
        let start = self.point();
        let was_playing = std::mem::replace(&mut self.playback.is_playing, true);

        let mut duration = 0;
        while self.playback.is_playing && duration < REHEARSAL_MAX && is_disabled(&self.run) {
            self.play_steadily(REHEARSAL_STEP, false);
            duration += REHEARSAL_STEP;
        }
        self.playback.rush =
            if is_disabled(&self.run) { Rush::default() } else { Rush { duration, left: duration } };

        self.go_to(start);
        self.run.truncate_future();
        self.playback.tempo.reset();
        self.playback.is_playing = was_playing;
    }

    /// Advances the clock by this much real time at 1×, in microseconds. With `is_discrete`, for reduced motion, time
    /// accumulates until the next frame is due.
    pub(super) fn play_steadily(&mut self, elapsed: u64, is_discrete: bool) {
        // Clear the reason for a refusal if it expires in this interval. Zero means that there is none.
        if (1..=elapsed).contains(&self.input.refusal_left) {
            self.page.notice.clear();
        }
        self.input.refusal_left = self.input.refusal_left.saturating_sub(elapsed);

        let tempo = &mut self.playback.tempo;
        tempo.unplayed += elapsed;
        if is_discrete && tempo.unplayed < REDUCED_MOTION_INTERVAL {
            return;
        }

        let mut remaining = std::mem::take(&mut tempo.unplayed);
        while remaining > 0 && self.playback.is_playing {
            let slice = remaining.min(SLICE);
            remaining -= slice;

            let wait_boost = self.track_wait();
            let stall_boost = self.track_stall(slice);
            self.playback.tempo.boost = wait_boost.max(stall_boost);

            let from = self.playback.cursor;
            self.play_until(from + self.playback.tempo.simulated(slice).max(1));
            self.playback.tempo.record(Slice { from, to: self.playback.cursor, real: slice });
        }
    }

    /// Takes the steps up to a time, in simulated microseconds, unless one of them stops playback. Playback also stops
    /// at its destination or, if it has none, when nothing moves anymore.
    fn play_until(&mut self, end: u64) {
        let destination = self.playback.destination;
        let end = destination.map_or(end, |point| end.min(point.cursor));

        while let Some(next) = self.run.next_at().map(|next| next.0 * 1_000).filter(|next| *next <= end)
            && destination.is_none_or(|point| self.run.position() < point.position)
        {
            self.playback.cursor = self.playback.cursor.max(next);
            if !self.forward_unless_intercepted() {
                self.playback.is_playing = false;
                return;
            }

            // An outcome may make the reason for a refusal untrue.
            let has_ended =
                |episode: &Episode| !episode.is_open() && episode.latest_beat + 1 == self.run.position();
            if self.input.refusal_left > 0 && self.episode().is_some_and(has_ended) {
                self.page.notice.clear();
            }
            if self.has_stopped() {
                self.playback.is_playing = false;
                return self.settle();
            }
        }

        self.playback.cursor = end;
        self.playback.is_playing = match destination {
            Some(point) => end < point.cursor,
            None => self.has_motion(),
        };
    }

    /// Lets the tokens of the last step leave their node, so that free play doesn't stop on a pile of them.
    fn settle(&mut self) {
        let Playback { cursor, tempo, .. } = &self.playback;
        let before_next = self.run.next_at().map_or(u64::MAX, |next| (next.0 * 1_000).saturating_sub(1));
        if self.is_free() {
            self.playback.cursor = (cursor + tempo.steady(FLIGHT_MIN)).min(before_next).max(*cursor);
        }
    }

    /// Whether the run has another step, its last messages are still visible, or an episode is yet to be shown.
    pub(super) fn has_motion(&self) -> bool {
        let (_, loss_lifetime) = self.playback.tempo.lifetimes(self.playback.cursor);
        let settled = self.run.now().0 * 1_000 + loss_lifetime;
        self.run.next_at().is_some()
            || self.is_in_control()
                && self.playback.cursor < settled.max(self.run.latest_episode_shown_from())
    }

    /// Continues the cached search for the next notable step, and returns the boost (the extra speed) for the wait
    /// until that step. The boost is zero in a short wait, and peaks in the middle of a long one.
    fn track_wait(&mut self) -> u64 {
        // In an example, shorter waits speed up too, and lost messages don't end them.
        let is_example = self.mode.example().is_some();
        let is_end = if is_example { is_change } else { is_notable };
        self.playback.tempo.quiet = self.search_wait(self.playback.tempo.quiet, is_end);
        let Playback { tempo, cursor, .. } = &self.playback;
        let wait_max = if is_example { tempo.wait_max.min(2 * tempo.real_flight) } else { tempo.wait_max };

        // If nothing notable is in sight, the gaps between periodic messages are the waits.
        let gap = || Some((self.run.now().0 * 1_000, self.run.next_at()?.0 * 1_000));
        let span = tempo.quiet.span.or_else(gap).filter(|span| tempo.exceeds(*span, wait_max));
        let Some((start, end)) = span else { return 0 };

        // Except in a showcase, the speedup starts only after the reader has had time to read the episode's outcome.
        let start = match self.episode() {
            Some(episode) if !self.run.is_showcase => episode.read_by.max(start),
            _ => start,
        };
        tempo.boost_at((start, end), *cursor)
    }

    /// Adds `elapsed` real microseconds to the age of the episode's waiting line. Once that is a stall, continues the
    /// cached search for its end, and returns the boost (the extra speed). Returns zero before that, or if the end is
    /// near enough or hasn't been found.
    fn track_stall(&mut self, elapsed: u64) -> u64 {
        let line = self.episode().filter(|episode| episode.is_open()).map(|episode| episode.latest_status);
        let tempo = &mut self.playback.tempo;
        tempo.waited = if line.is_some() && line == tempo.waiting_line { tempo.waited + elapsed } else { 0 };
        tempo.waiting_line = line;
        if tempo.waited < STALL_AFTER {
            return 0;
        }

        self.playback.tempo.stall = self.search_wait(self.playback.tempo.stall, |run, step| {
            run.changes_status(step) || run.records()[step].solves
        });
        let Playback { tempo, cursor, .. } = &self.playback;
        let span = tempo.stall.span.filter(|span| tempo.exceeds(*span, STALL_MAX - STALL_AFTER));
        span.map_or(0, |span| tempo.boost_at(span, *cursor))
    }

    /// Continues the search for the step that ends a wait. Starts over if the run has left that wait.
    fn search_wait(&mut self, mut wait: Wait, is_end: fn(&DemoRun, usize) -> bool) -> Wait {
        let position = self.run.position();
        let interventions = self.run.interventions().len();
        if wait.interventions != interventions || !(wait.searched_from..=wait.searched_to).contains(&position)
        {
            wait = Wait { searched_from: position, searched_to: position, interventions, span: None };
        }
        if wait.span.is_some() {
            return wait;
        }

        // An example is recorded already, and the end of its current step also ends a wait.
        if let Some(end) = self.playback.destination
            && self.mode.example().is_some()
        {
            let step = (position..end.position).find(|step| is_end(&self.run, *step));
            let time = step.map_or(end.cursor, |step| self.run.records()[step].at.0 * 1_000);
            wait.searched_to = step.unwrap_or(end.position);
            wait.span = Some((self.playback.cursor, time));
            return wait;
        }

        // Otherwise, play ahead in the scout, a copy of the run, by a limited number of steps per call.
        let Some(scout) = self.playback.scout.follow(self.figure, &self.settings, &self.run) else {
            return wait;
        };
        let first = wait.searched_to;
        for step in first..(position + AHEAD_MAX).min(first + AHEAD_PER_SLICE) {
            if scout.records().len() <= step {
                scout.seek(step + 1);
            }
            let Some(record) = scout.records().get(step) else { break };
            if is_end(scout, step) {
                wait.span = Some((self.playback.cursor, record.at.0 * 1_000));
                break;
            }
            wait.searched_to = step + 1;
        }
        wait
    }

    /// The speed of the clock in words, such as “35× slower”.
    pub(super) fn rate(&self) -> String {
        const SECOND: u64 = 1_000_000;
        let simulated =
            self.playback.tempo.simulated(SECOND) * SPEEDS[self.playback.speed].0 / SPEEDS[NORMAL_SPEED].0;

        let longer = simulated.max(SECOND);
        let shorter = simulated.clamp(1, SECOND);
        let rounded_ratio = (longer + shorter / 2) / shorter;
        match rounded_ratio {
            1 => "real time".to_owned(),
            factor => format!("{factor}× {}", if simulated < SECOND { "slower" } else { "faster" }),
        }
    }
}
