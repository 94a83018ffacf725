//! Playback pacing: a mapping from real time to virtual time.
//!
//! A cluster may be idle for 150 ms and then handle a dozen events in 30 ms, so no constant speed suits both. Instead,
//! each message stays visible for a minimum time, playback pauses briefly on important events, and routine periods are
//! shortened and labeled with the elapsed time. Pacing doesn't affect virtual time, seeds or links.

use crate::figure::{Figure, Settings};
use crate::lesson::Pace;
use crate::run::DemoRun;
use crate::sim::history::{MessageRecord, Record};
use crate::sim::{EventKind, MessageId, Weight};

/// The minimum time for which a message is shown in flight, in real microseconds at 1×.
pub const FLIGHT: u64 = 1_200_000;
/// The time for which playback pauses on an important event, in microseconds of real time.
pub const HOLD: u64 = Pace::NORMAL.hold;
/// The playback time of a fast-forwarded routine period, and the limit for an idle period, in microseconds of real
/// time.
pub const GAP: u64 = 500_000;
/// The length of the period at the start of playback in which there are no automatic delays or fast-forwarding, in
/// microseconds of real time.
pub const CALM: u64 = 2_000_000;
/// The number of real microseconds that one virtual microsecond takes while no message is in flight. The playback time
/// of such a period is capped at [`GAP`].
const SLOW_DOWN: u64 = 100;
/// The longest playback time of a routine period in a [time lapse](Pace::with_time_lapse), in real microseconds.
const TIME_LAPSE_MAX: u64 = 7_000_000;
/// A guided run that hasn't reached its conclusion after this many steps is assumed never to reach it.
const GUIDED_STEPS_MAX: usize = 5_000;

/// The way in which an interval of playback is presented: played normally, paused, or fast-forwarded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Show {
    /// Time advances and messages move.
    Flow,
    /// Time is paused on this important step.
    Hold(usize),
    /// Time advances quickly, and messages are hidden.
    Skip,
}

/// One interval of playback, which maps a span of real time to a span of virtual time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Beat {
    /// Whether the interval is played normally, paused, or fast-forwarded.
    pub show: Show,
    /// The number of steps taken when the beat starts.
    pub position: usize,
    /// The start time, in virtual microseconds.
    pub from: u64,
    /// The end time, in virtual microseconds.
    pub to: u64,
    /// The duration, in real microseconds at 1×.
    pub lasts: u64,
}

impl Beat {
    /// The virtual time after `spent` real microseconds of the beat.
    pub fn at(&self, spent: u64) -> u64 {
        self.from + (self.to - self.from) * spent.min(self.lasts) / self.lasts.max(1)
    }
}

/// Whether playback stops after a step because it has a note, violates an invariant or completes a mission. Notes count
/// only if `is_told` is true, because they don't apply to runs recorded by an author or a search.
pub fn is_stop(record: &Record, is_narrated: bool) -> bool {
    record.note.is_some() && is_narrated || record.violation.is_some() || record.solves
}

/// Plays a guided run to its conclusion. Returns `None` if it has no conclusion, as with a mission.
pub fn guided(figure: &dyn Figure, settings: &Settings) -> Option<DemoRun> {
    let mut run = figure.open(settings).ok().filter(DemoRun::is_guided)?;
    // A scripted step's note appears only after its interventions, so keep playing until the last note has appeared.
    let is_narrated = |run: &DemoRun| run.records().last().is_some_and(|record| record.note.is_some());
    while (run.is_guided() || !is_narrated(&run)) && run.position() < GUIDED_STEPS_MAX && run.forward() {}
    (!run.is_guided()).then_some(run)
}

/// Plans the playback of a complete run at the normal pace. Returns one list of playback intervals for each segment of
/// the run. A segment extends from the opening or a stop to the next stop.
pub fn stretches(run: &DemoRun) -> Vec<Vec<Beat>> {
    stretches_at(Pace::NORMAL, run)
}

/// Like [`stretches`], at a demo's own pace.
pub(crate) fn stretches_at(pace: Pace, run: &DemoRun) -> Vec<Vec<Beat>> {
    let (mut position, mut stretches) = (run.opening(), Vec::new());
    while position < run.records().len() {
        let is_opening = position == run.opening();
        let score = Score { records: run.records(), flights: run.flights(), is_told: true, is_opening };
        let cursor = position.checked_sub(1).map_or(0, |step| run.records()[step].at.0 * 1_000);
        let beats = score.plan_at(pace, position, cursor);
        let Some(last) = beats.last() else { break };
        position = last.position;
        stretches.push(beats);
    }
    stretches
}

/// The input for planning playback: the steps and messages computed so far, and how to present them.
#[derive(Debug, Clone, Copy)]
pub struct Score<'a> {
    /// The steps of the run that have been computed so far.
    pub records: &'a [Record],
    /// The messages sent during the steps computed so far.
    pub flights: &'a [MessageRecord],
    /// Whether the scenario's notes apply to this run. They don't apply to recorded runs.
    pub is_told: bool,
    /// Whether the run has just started, in which case normal operation is shown first.
    pub is_opening: bool,
}

impl Score<'_> {
    /// Plans the playback of the steps after `position`, from the virtual time `cursor` to the next stop.
    pub fn plan(&self, position: usize, cursor: u64) -> Vec<Beat> {
        self.plan_at(Pace::NORMAL, position, cursor)
    }

    /// Like [`Score::plan`], at a demo's own pace.
    pub(crate) fn plan_at(&self, pace: Pace, position: usize, cursor: u64) -> Vec<Beat> {
        // A reader who has made a prediction is waiting for its outcome, so don't pause on any step before the first
        // note.
        let is_prologue = self.is_opening
            && self.is_told
            && self.records.iter().skip(position).any(|record| record.note.is_some());

        let mut beats = Vec::new();
        let mut from = cursor;
        let mut shown = 0;
        let mut traffic = Traffic::of(self.flights);
        for (step, record) in self.records.iter().enumerate().skip(position) {
            let to = (record.at.0 * 1_000).max(from);
            if to > from {
                let duration = (traffic.real_time(from, to) * 100).div_ceil(pace.speed);
                shown += duration;
                beats.push(Beat { show: Show::Flow, position: step, from, to, lasts: duration });
                from = to;
            }

            let is_last = is_stop(record, self.is_told);
            let simultaneous =
                self.records.iter().enumerate().skip(step + 1).take_while(|(_, next)| next.at == record.at);
            // If several important events are simultaneous, pause only on the last.
            let is_latest = || !simultaneous.into_iter().any(|(next, _)| self.is_held(next));
            let is_calm = self.is_opening && shown < CALM;
            if is_last || !is_prologue && !is_calm && self.is_held(step) && is_latest() {
                let duration = if is_last { 0 } else { pace.hold };
                beats.push(Beat {
                    show: Show::Hold(step),
                    position: step + 1,
                    from,
                    to: from,
                    lasts: duration,
                });
            }
            if is_last {
                break;
            }
        }

        // Add an empty interval at the end, so that the final steps are played even if playback doesn't stop on any of
        // them.
        if beats.last().is_none_or(|beat| !self.is_end(beat)) && self.records.len() > position {
            beats.push(Beat { show: Show::Flow, position: self.records.len(), from, to: from, lasts: 0 });
        }

        if self.is_opening {
            stretch(&mut beats);
        }
        self.skip_routine(beats, is_prologue, pace)
    }

    fn is_end(&self, beat: &Beat) -> bool {
        matches!(beat.show, Show::Hold(step) if is_stop(&self.records[step], self.is_told))
    }

    /// Whether an important step sent or received the message.
    fn matters(&self, flight: &MessageRecord) -> bool {
        let is_important =
            |step: usize| self.records.get(step).is_some_and(|record| record.weight == Weight::Important);
        is_important(flight.sent_by) || flight.ended_by.is_some_and(is_important)
    }

    /// Whether playback pauses briefly after a step. Only important steps qualify. Among the reactions to one
    /// broadcast, only the first does, because the others are similar.
    fn is_held(&self, step: usize) -> bool {
        let record = &self.records[step];
        if record.weight == Weight::Routine || record.sentence.is_empty() {
            return false;
        }
        let cause = |record: &Record| match record.happening {
            EventKind::Arrival(MessageId(message)) => {
                self.flights.get(message as usize).map(|flight| flight.sent_by)
            }
            _ => None,
        };
        let Some(sent_by) = cause(record) else { return true };
        let since = &self.records[sent_by.min(step)..step];
        !since.iter().any(|other| other.weight == Weight::Important && cause(other) == Some(sent_by))
    }

    /// Replaces each long routine period that precedes an important event with one short fast-forward interval.
    fn skip_routine(&self, beats: Vec<Beat>, is_prologue: bool, pace: Pace) -> Vec<Beat> {
        let mut retained: Vec<Beat> = Vec::with_capacity(beats.len());
        // The index in `kept` at which the current routine period starts, and the period's playback time so far.
        let (mut first, mut routine) = (0, 0);
        let mut shown = 0;
        let mut traffic = Traffic::of(self.flights);
        for beat in beats {
            let is_calm = self.is_opening && shown < CALM;
            shown += beat.lasts;
            let is_routine =
                is_prologue || !traffic.throughout(beat.from, beat.to).any(|flight| self.matters(flight));
            if beat.show == Show::Flow && !is_calm && is_routine {
                routine += beat.lasts;
                retained.push(beat);
                continue;
            }
            if routine > pace.routine_max {
                let longest = if is_prologue { GAP } else { TIME_LAPSE_MAX };
                join(&mut retained, first, (routine / pace.speedup_max).clamp(GAP, longest));
            }
            retained.push(beat);
            (first, routine) = (retained.len(), 0);
        }
        retained
    }
}

/// Tracks the messages in flight during intervals of virtual time, which must be queried in order.
struct Traffic<'a> {
    /// The messages that haven't been sent yet, in sending order.
    unsent: &'a [MessageRecord],
    in_flight: Vec<&'a MessageRecord>,
}

impl<'a> Traffic<'a> {
    fn of(flights: &'a [MessageRecord]) -> Self {
        Self { unsent: flights, in_flight: Vec::new() }
    }

    /// The messages that are in flight throughout an interval, which is given in microseconds.
    fn throughout(&mut self, from: u64, to: u64) -> impl Iterator<Item = &'a MessageRecord> {
        let (sent, later) =
            self.unsent.split_at(self.unsent.partition_point(|flight| flight.sent_at.0 * 1_000 <= from));
        self.unsent = later;
        self.in_flight.extend(sent);
        self.in_flight.retain(|flight| flight.ends_at.0 * 1_000 >= to && flight.ends_at > flight.sent_at);
        self.in_flight.iter().copied()
    }

    /// Returns the playback time for an interval of virtual time without events, in microseconds. It is long enough for
    /// the reader to follow the fastest message.
    fn real_time(&mut self, from: u64, to: u64) -> u64 {
        let quickest = self.throughout(from, to).map(|flight| flight.ends_at.0 - flight.sent_at.0).min();
        let to_follow = quickest.map_or(0, |takes| (to - from) * FLIGHT / (takes * 1_000));
        (to - from).saturating_mul(SLOW_DOWN).min(GAP).max(to_follow)
    }
}

/// Lengthens the period before the first important event, so that the reader can see normal operation.
fn stretch(beats: &mut [Beat]) {
    let calm = beats.iter().position(|beat| beat.show != Show::Flow).unwrap_or(beats.len());
    let duration: u64 = beats[..calm].iter().map(|beat| beat.lasts).sum();
    if duration > 0 && duration < CALM {
        for beat in &mut beats[..calm] {
            beat.lasts = (beat.lasts * CALM).div_ceil(duration);
        }
    }
}

/// Merges the playback intervals from index `first` onward into one fast-forward interval of this duration.
fn join(beats: &mut Vec<Beat>, first: usize, lasts: u64) {
    if let (Some(&begin), Some(&end)) = (beats.get(first), beats.last()) {
        beats.truncate(first);
        beats.push(Beat { show: Show::Skip, to: end.to, lasts, ..begin });
    }
}
