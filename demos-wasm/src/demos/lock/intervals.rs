//! Turns the event log into intervals for a timeline. The scenes of the other demos about faults use it too.

use crate::scene::{EventLog, Fact, Text, Timeline, Tone};
use crate::sim::Intervention;

/// The time for which a state lasted, in milliseconds.
pub(crate) struct Interval<'a> {
    pub(crate) from: u64,
    /// `None` while the state lasts.
    pub(crate) to: Option<u64>,
    /// The fact that began it.
    pub(crate) fact: &'a Fact,
}

/// Reads facts as changes of one state: each ends the previous interval, and begins a new one unless its text is empty.
pub(crate) fn intervals<'a>(changes: impl Iterator<Item = &'a Fact>) -> Vec<Interval<'a>> {
    let mut intervals: Vec<Interval<'a>> = Vec::new();
    for fact in changes {
        if let Some(last) = intervals.last_mut() {
            last.to.get_or_insert(fact.at.0);
        }
        if !fact.text.is_empty() {
            intervals.push(Interval { from: fact.at.0, to: None, fact });
        }
    }
    intervals
}

/// Marks the moments at which the network broke and healed.
pub(crate) fn with_network_faults(timeline: Timeline, log: &EventLog<'_>) -> Timeline {
    log.interventions().iter().fold(timeline, |timeline, event| {
        let label = match event.what {
            Intervention::Partition(_) => Text::new("partition").tone(Tone::Warn),
            Intervention::Cut(..) => Text::new("link fails").tone(Tone::Warn),
            Intervention::Heal | Intervention::Mend(..) => Text::muted("healed"),
            _ => return timeline,
        };
        timeline.span(event.at.0, event.at.0, label)
    })
}
