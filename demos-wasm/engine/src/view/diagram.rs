//! The happens-before relation that the space-time diagram of a run shows (Lamport 1978).

use crate::sim::EventKind;
use crate::sim::history::{MessageRecord, Record};

pub use crate::sim::{Lane, MessageMark};

/// The causal relation of a step to the selected step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Relation {
    /// Nothing is selected.
    Unknown,
    /// The step is the selected one.
    Same,
    /// The step happened before the selected one, and may have influenced it.
    Before,
    /// The step happened after the selected one, and may have been influenced by it.
    After,
    /// Neither step could have influenced the other.
    Concurrent,
}

/// Returns the relation of every step to `selected` under happens-before: the transitive closure of the order of steps
/// at each node and the order from sending a message to receiving it (Lamport 1978, "The Partial Ordering"). The result
/// is empty if no step is selected.
pub fn relations(records: &[Record], flights: &[MessageRecord], selected: Option<usize>) -> Vec<Relation> {
    let Some(selected) = selected.filter(|&step| step < records.len()) else { return Vec::new() };

    let causes = |step: usize| {
        let sender = match records[step].happening {
            EventKind::Arrival(message) => flights.get(message.index()).map(|flight| flight.sent_by),
            EventKind::Start
            | EventKind::Loss(_)
            | EventKind::Timeout
            | EventKind::Request
            | EventKind::Crash
            | EventKind::Restart
            | EventKind::Disk
            | EventKind::Network => None,
        };
        [records[step].previous, sender].into_iter().flatten()
    };

    let mut relations = vec![Relation::Concurrent; records.len()];
    relations[selected] = Relation::Same;
    for step in (0..=selected).rev() {
        if matches!(relations[step], Relation::Same | Relation::Before) {
            for cause in causes(step) {
                relations[cause] = Relation::Before;
            }
        }
    }

    for step in selected + 1..records.len() {
        if causes(step).any(|cause| matches!(relations[cause], Relation::Same | Relation::After)) {
            relations[step] = Relation::After;
        }
    }

    relations
}

/// Whether each step is concurrent with the selected one.
pub(crate) fn concurrent(relations: &[Relation]) -> Vec<bool> {
    relations.iter().map(|relation| *relation == Relation::Concurrent).collect()
}
