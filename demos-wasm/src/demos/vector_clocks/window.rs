//! Chooses the events that the diagram shows, and their positions on its time axis.

use std::collections::{BTreeMap, BTreeSet};

use super::EVERYONE;
use super::ghost::{GhostState, Kind};
use crate::sim::NodeId;

/// The number of positions on the time axis.
pub(super) const SLOTS: i64 = 7;

/// The slot of each event that is shown. No two events share a slot, so their names are in order.
#[derive(Default)]
pub(super) struct Window(BTreeMap<usize, i64>);

impl Window {
    /// Shows the compared events, each process's latest event, the undelivered messages, and then as many recent events
    /// as fit. The two ends of a message are shown together, so that no arrow comes from outside the diagram.
    pub(super) fn new(ghost: &GhostState) -> Self {
        let newest_first = || (0..ghost.events.len()).rev();
        let compared = ghost.comparison.into_iter().flat_map(|comparison| comparison.events);
        let latest = newest_first().filter(|&it| EVERYONE.iter().any(|&id| ghost.latest(id) == Some(it)));
        let essential: Vec<usize> = compared.chain(latest).collect();
        let mut window = Self::default();
        window.add(ghost, essential.iter().copied());
        let undelivered = newest_first().filter(|&event| ghost.awaited_by(event).is_some());
        for event in essential.into_iter().chain(undelivered.take(3)) {
            window.add(ghost, ghost.both_ends(event));
        }
        // Stopping at the first event that doesn't fit keeps the recent past free of gaps.
        newest_first().all(|event| window.add(ghost, ghost.both_ends(event)));
        window
    }

    /// Adds `events` if they fit, with room to receive their messages. Returns whether it did.
    fn add(&mut self, ghost: &GhostState, events: impl Iterator<Item = usize>) -> bool {
        let mut larger = Self::default();
        for event in self.0.keys().copied().chain(events).collect::<BTreeSet<_>>() {
            larger.0.insert(event, larger.next_slot(ghost, ghost.events[event].process));
        }
        let receivers = larger.0.keys().filter_map(|&event| ghost.awaited_by(event));
        // A message needs no box yet, so it may end at the tip of its lane.
        let arrivals = receivers.map(|receiver| larger.next_slot(ghost, receiver) - 1);
        let fits = self.0.is_empty() || larger.0.values().copied().chain(arrivals).all(|slot| slot < SLOTS);
        if fits {
            *self = larger;
        }
        fits
    }

    /// The first free slot that leaves room after the previous event of `process`.
    pub(super) fn next_slot(&self, ghost: &GhostState, process: NodeId) -> i64 {
        let previous = self.0.iter().rfind(|(event, _)| ghost.events[**event].process == process);
        let after_previous = previous.map_or(0, |(&event, slot)| {
            let is_wide = event >= 24 || ghost.events[event].timestamp.0.iter().any(|count| *count >= 9);
            slot + 2 + i64::from(is_wide)
        });
        after_previous.max(self.0.values().next_back().map_or(0, |last| last + 1))
    }

    pub(super) fn slot(&self, event: usize) -> Option<i64> {
        self.0.get(&event).copied()
    }

    /// The events that are shown, oldest first.
    pub(super) fn events(&self) -> Vec<usize> {
        self.0.keys().copied().collect()
    }
}

impl GhostState {
    /// The receiver of the message that `event` sent, until it has received it.
    fn awaited_by(&self, event: usize) -> Option<NodeId> {
        let Kind::Send(to, _) = self.events[event].kind else { return None };
        (!self.is_received(event)).then_some(to)
    }

    /// `event`, and the event at the other end of its message.
    fn both_ends(&self, event: usize) -> impl Iterator<Item = usize> + use<> {
        let other = match self.events[event].kind {
            Kind::Receive(send) => Some(send),
            _ => self.events.iter().rposition(|it| it.kind == Kind::Receive(event)),
        };
        [event].into_iter().chain(other)
    }
}
