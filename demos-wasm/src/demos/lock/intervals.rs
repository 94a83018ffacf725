//! Turns the event log into intervals for a timeline.

use crate::scene::Fact;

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
