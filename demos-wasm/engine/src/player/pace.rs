//! How fast a run is shown: a map from real time to virtual time.
//!
//! A cluster does nothing for 150 ms and then a dozen things in 30. Shown evenly, either is lost. So a message always takes its
//! time, what matters is held for a while, and what doesn't is made short, with a word on how much time has passed. Only the map
//! changes: virtual time, seeds and links know nothing of it.

use crate::figure::{Figure, Settings};
use crate::lesson::Pace;
use crate::run::DemoRun;
use crate::sim::history::{MessageRecord, Record};
use crate::sim::{EventKind, MessageId, Weight};

/// Real microseconds, at 1×, that a message takes at least.
pub const FLIGHT: u64 = 1_200_000;
/// Real microseconds for which an important event is held.
pub const HOLD: u64 = Pace::NORMAL.hold;
/// Real microseconds that a stretch takes in which nothing happens that matters.
pub const GAP: u64 = 500_000;
/// Real microseconds, from the first moment on, in which nothing is held or left out.
pub const CALM: u64 = 2_000_000;
/// Real microseconds of a virtual one where nothing is under way, up to [`GAP`].
const SLOW_DOWN: u64 = 100;
/// A guided run that has no answer after so many steps never comes to one.
const GUIDED_STEPS_MAX: usize = 5_000;

/// What is shown for a while.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Show {
    /// Time passes, and messages fly.
    Flow,
    /// Time stands still: this step matters.
    Hold(usize),
    /// Time passes quickly, without its messages.
    Skip,
}

/// A stretch of real time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Beat {
    /// What is shown.
    pub show: Show,
    /// Steps taken when it begins.
    pub position: usize,
    /// Virtual microseconds when it begins.
    pub from: u64,
    /// Virtual microseconds when it ends.
    pub to: u64,
    /// Real microseconds that it takes at 1×.
    pub lasts: u64,
}

impl Beat {
    /// Virtual time after so much of its real time.
    pub fn at(&self, spent: u64) -> u64 {
        self.from + (self.to - self.from) * spent.min(self.lasts) / self.lasts.max(1)
    }
}

/// Whether playing stops after a step: something is explained, broken or solved. What an author or a search has played isn't
/// explained by its scenario.
pub fn is_stop(record: &Record, is_told: bool) -> bool {
    record.note.is_some() && is_told || record.violation.is_some() || record.solves
}

/// A guided run, played up to its answer; none for what never comes to one, such as a mission.
pub fn guided(figure: &dyn Figure, settings: &Settings) -> Option<DemoRun> {
    let mut run = figure.open(settings).ok().filter(DemoRun::is_guided)?;
    // The last cue's own acts come after it, and what it says after them.
    let is_told = |run: &DemoRun| run.records().last().is_some_and(|record| record.note.is_some());
    while (run.is_guided() || !is_told(&run)) && run.position() < GUIDED_STEPS_MAX && run.forward() {}
    (!run.is_guided()).then_some(run)
}

/// How a run that is known to its end is shown: a stretch from the opening, or a stop, to the next stop.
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

/// What is known of a run, and how it is shown.
#[derive(Debug, Clone, Copy)]
pub struct Score<'a> {
    /// All steps known.
    pub records: &'a [Record],
    /// All messages known.
    pub flights: &'a [MessageRecord],
    /// Whether the scenario explains it.
    pub is_told: bool,
    /// Whether it has just begun, so that normal operation is to be seen first.
    pub is_opening: bool,
}

impl Score<'_> {
    /// How the steps after `position` are shown, from virtual time `cursor` on, up to the next stop.
    pub fn plan(&self, position: usize, cursor: u64) -> Vec<Beat> {
        self.plan_at(Pace::NORMAL, position, cursor)
    }

    /// Like [`Score::plan`], at a demo's own pace.
    pub(crate) fn plan_at(&self, pace: Pace, position: usize, cursor: u64) -> Vec<Beat> {
        // Whoever has bet waits for what the bet is about: what leads up to it is normal operation, whatever it is.
        let is_prologue = self.is_opening
            && self.is_told
            && self.records.iter().skip(position).any(|record| record.note.is_some());
        let mut beats = Vec::new();
        let (mut from, mut shown) = (cursor, 0);
        let mut traffic = Traffic::of(self.flights);
        for (step, record) in self.records.iter().enumerate().skip(position) {
            let to = (record.at.0 * 1_000).max(from);
            if to > from {
                let lasts = (traffic.real_time(from, to) * 100).div_ceil(pace.speed);
                shown += lasts;
                beats.push(Beat { show: Show::Flow, position: step, from, to, lasts });
                from = to;
            }
            let is_last = is_stop(record, self.is_told);
            let rest =
                self.records.iter().enumerate().skip(step + 1).take_while(|(_, next)| next.at == record.at);
            // Of what happens at one moment, the last.
            let is_latest = || !rest.into_iter().any(|(next, _)| self.is_held(next));
            let is_calm = self.is_opening && shown < CALM;
            if is_last || !is_prologue && !is_calm && self.is_held(step) && is_latest() {
                let lasts = if is_last { 0 } else { pace.hold };
                beats.push(Beat { show: Show::Hold(step), position: step + 1, from, to: from, lasts });
            }
            if is_last {
                break;
            }
        }
        // What happens last, and isn't held, happens all the same.
        if beats.last().is_none_or(|beat| !self.is_end(beat)) && self.records.len() > position {
            beats.push(Beat { show: Show::Flow, position: self.records.len(), from, to: from, lasts: 0 });
        }
        if self.is_opening {
            stretch(&mut beats);
        }
        self.leave_out(beats, is_prologue, pace.routine_max)
    }

    fn is_end(&self, beat: &Beat) -> bool {
        matches!(beat.show, Show::Hold(step) if is_stop(&self.records[step], self.is_told))
    }

    /// Whether something comes of a message, or something that matters has sent it.
    fn matters(&self, flight: &MessageRecord) -> bool {
        let is_important =
            |step: usize| self.records.get(step).is_some_and(|record| record.weight == Weight::Important);
        is_important(flight.sent_by) || flight.ended_by.is_some_and(is_important)
    }

    /// Whether time stands still after a step. Of what one broadcast sets off, only the first is held: the others do the same.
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

    /// Makes one short stretch of routine that goes on for long, where something that matters follows.
    fn leave_out(&self, beats: Vec<Beat>, is_prologue: bool, routine_max: u64) -> Vec<Beat> {
        let mut kept: Vec<Beat> = Vec::with_capacity(beats.len());
        // Where the routine begins, and how long it is.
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
                kept.push(beat);
                continue;
            }
            if routine > routine_max {
                join(&mut kept, first);
            }
            kept.push(beat);
            (first, routine) = (kept.len(), 0);
        }
        kept
    }
}

/// The messages under way, for stretches of virtual time that are asked for in their order.
struct Traffic<'a> {
    /// In the order in which they are sent.
    to_come: &'a [MessageRecord],
    under_way: Vec<&'a MessageRecord>,
}

impl<'a> Traffic<'a> {
    fn of(flights: &'a [MessageRecord]) -> Self {
        Self { to_come: flights, under_way: Vec::new() }
    }

    /// Those that fly all through a stretch, given in microseconds.
    fn throughout(&mut self, from: u64, to: u64) -> impl Iterator<Item = &'a MessageRecord> {
        let (sent, later) =
            self.to_come.split_at(self.to_come.partition_point(|flight| flight.sent_at.0 * 1_000 <= from));
        self.to_come = later;
        self.under_way.extend(sent);
        self.under_way.retain(|flight| flight.ends_at.0 * 1_000 >= to && flight.ends_at > flight.sent_at);
        self.under_way.iter().copied()
    }

    /// Real microseconds for a stretch without events: enough for its quickest message to be followed.
    fn real_time(&mut self, from: u64, to: u64) -> u64 {
        let quickest = self.throughout(from, to).map(|flight| flight.ends_at.0 - flight.sent_at.0).min();
        let to_follow = quickest.map_or(0, |takes| (to - from) * FLIGHT / (takes * 1_000));
        (to - from).saturating_mul(SLOW_DOWN).min(GAP).max(to_follow)
    }
}

/// Lets the time before the first event that matters last as long as it takes to see what is normal.
fn stretch(beats: &mut [Beat]) {
    let calm = beats.iter().position(|beat| beat.show != Show::Flow).unwrap_or(beats.len());
    let lasts: u64 = beats[..calm].iter().map(|beat| beat.lasts).sum();
    if lasts > 0 && lasts < CALM {
        for beat in &mut beats[..calm] {
            beat.lasts = (beat.lasts * CALM).div_ceil(lasts);
        }
    }
}

/// Makes one of all beats from `first` on.
fn join(beats: &mut Vec<Beat>, first: usize) {
    if let (Some(&begin), Some(&end)) = (beats.get(first), beats.last()) {
        beats.truncate(first);
        beats.push(Beat { show: Show::Skip, to: end.to, lasts: GAP, ..begin });
    }
}
