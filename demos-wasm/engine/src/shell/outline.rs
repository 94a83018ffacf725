//! How far a guided run has come, and what the narration says at that point.

use super::Shell;
use super::front::Phase;
use crate::put;
use crate::sim::{Record, Weight};
use crate::view::Html;

/// A scenario that never gives its last cue is followed for this many steps.
const STEPS_MAX: usize = 3_000;
/// The last cue speaks after its own actions, which take at most this many steps.
const LAST_ACTIONS_MAX: usize = 16;

impl Shell {
    /// The positions at which the guided run pauses. They are found on first use, by playing a copy to its end.
    fn pauses(&self) -> &[usize] {
        self.pauses.get_or_init(|| {
            let Ok(mut run) = self.figure.open(&self.settings) else { return Vec::new() };
            while run.is_guided() && run.position() < STEPS_MAX && run.forward() {}
            run.seek(run.position() + LAST_ACTIONS_MAX);
            let records = run.records().iter().enumerate().skip(run.opening());
            records.filter(|(_, record)| record.note.is_some()).map(|(step, _)| step + 1).collect()
        })
    }

    /// The position at the right end of the slider. During a guided run, that is where the run will end.
    pub(super) fn last_position(&self) -> usize {
        let planned = if self.phase() == Phase::Guided { self.pauses().last().copied() } else { None };
        self.run.records().len().max(planned.unwrap_or(0))
    }

    /// The latest step since the opening that is worth a reader's attention.
    fn latest_event(&self) -> Option<&Record> {
        let past = self.run.records().get(self.run.opening()..self.run.position())?;
        past.iter().rfind(|record| {
            record.note.is_some() || record.weight == Weight::Important && !record.sentence.is_empty()
        })
    }

    /// Writes “Step 2 of 5” during a guided run.
    pub(super) fn step_counter(&self, html: &mut Html) {
        let pauses = self.pauses();
        let is_at_note = self.latest_event().is_some_and(|record| record.note.is_some());
        let step = pauses.partition_point(|pause| *pause <= self.run.position()) + usize::from(!is_at_note);
        if !pauses.is_empty() {
            put!(html, "<p class=\"step\">Step {} of {}</p>", step.clamp(1, pauses.len()), pauses.len());
        }
    }

    /// Writes the scenario's note, or the latest event once something has happened since the note. The words therefore never describe
    /// an earlier picture.
    pub(super) fn narration(&self, html: &mut Html) {
        let position = self.run.position();
        let stepped = self.stepped_to.filter(|to| *to == position).and_then(|to| to.checked_sub(1));
        let stepped = stepped.and_then(|step| self.run.records().get(step));
        let Some(record) = stepped.or_else(|| self.latest_event()) else { return };
        let is_guided = matches!(self.phase(), Phase::Guided | Phase::Answered);
        match &record.note {
            // The verdict replaces the last note.
            Some(_) if self.phase() == Phase::Answered && self.judged.is_some() => {}
            Some(note) if is_guided => put!(html, "<p class=\"note\">{}</p>", note),
            // The Lab has a line of its own for every event.
            _ if self.lab => {}
            _ => put!(html, "<p class=\"said\">{}</p>", record.sentence),
        }
    }
}
