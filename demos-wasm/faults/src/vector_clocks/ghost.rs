//! The true happened-before relation (Lamport 1978), kept as a graph of events that never consults their vectors.

use std::cmp::Ordering;

use super::node::clock::Vector;
use super::node::{Command, Message, Node};
use demos_engine::figure::{Invariant, Liveness};
use demos_engine::sim::{Change, NodeId, World};

/// The kind of an event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Kind {
    Local,
    /// The process sends a message. The fields are the receiver and the message's number.
    Send(NodeId, u32),
    /// The process receives a message. The field is the index of the corresponding send event.
    Receive(usize),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Event {
    pub(super) process: NodeId,
    pub(super) kind: Kind,
    /// The index of the process's previous event.
    pub(super) previous: Option<usize>,
    /// The process's clock just before the event.
    pub(super) before: Vector,
    pub(super) timestamp: Vector,
}

impl Event {
    /// Returns the direct causes of this event: the process's previous event and, for a receive event, the
    /// corresponding send.
    pub(super) fn causes(&self) -> impl Iterator<Item = usize> + use<> {
        let send = if let Kind::Receive(send) = self.kind { Some(send) } else { None };
        self.previous.into_iter().chain(send)
    }
}

/// Two events that the reader is comparing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Comparison {
    pub(super) events: [usize; 2],
    /// The number of vector entries that have been compared so far.
    pub(super) entries: usize,
}

/// The ghost state, which records every event in the order in which it occurred.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct GhostState {
    pub(super) events: Vec<Event>,
    /// The comparison in progress. The next event clears it.
    pub(super) comparison: Option<Comparison>,
    /// The event whose vector is displayed on its own, without the merge that produced it. The next event clears it.
    pub(super) displayed: Option<usize>,
    /// The first pair of events whose vector timestamps contradict the happened-before relation. The earlier event is
    /// listed first.
    pub(super) misordered: Option<[usize; 2]>,
}

/// Returns the display name of an event: `a` to `z`, then `a2` and so on.
pub(super) fn name(event: usize) -> String {
    let letter = ('a'..='z').nth(event % 26).unwrap_or('a');
    if event < 26 { letter.to_string() } else { format!("{letter}{}", event / 26 + 1) }
}

impl GhostState {
    /// Records a step's comparison or event, if any, and checks a new event's vector against the earlier ones.
    pub(super) fn observe(&mut self, world: &World<Node>, change: &Change<Node>) {
        let (Some(process), Some(before)) = (change.node, &change.before) else { return };

        if let Some(Command::Compare(other, entries)) = change.command {
            let events = self.latest(process).zip(self.latest(other));
            self.comparison = events.map(|events| Comparison { events: events.into(), entries });
            return;
        }

        if change.command == Some(Command::Count) {
            self.displayed = self.latest(process);
            return;
        }

        // Only a step that produces a reply is an event.
        if change.replies.is_empty() {
            return;
        }

        let message = change.envelope.as_ref().map(|envelope| envelope.message);
        let kind = match (change.command, message) {
            (Some(Command::Send(to, number)), _) => Kind::Send(to, number),
            (_, Some(Message::Data(number, _))) => self.send_of(number).map_or(Kind::Local, Kind::Receive),
            _ => Kind::Local,
        };

        let previous = self.latest(process);
        let timestamp = world.node(process).process.disk.clock;
        self.events.push(Event { process, kind, previous, before: before.disk.clock, timestamp });

        self.comparison = None;
        self.displayed = None;
        if self.misordered.is_none() {
            self.misordered = self.contradiction(self.events.len() - 1);
        }
    }

    pub(super) fn latest(&self, process: NodeId) -> Option<usize> {
        self.events.iter().rposition(|event| event.process == process)
    }

    /// Returns the index of the event that sent the message with this number.
    pub(super) fn send_of(&self, number: u32) -> Option<usize> {
        self.events.iter().rposition(|event| matches!(event.kind, Kind::Send(_, sent) if sent == number))
    }

    pub(super) fn is_received(&self, send: usize) -> bool {
        self.events[send..].iter().any(|event| event.kind == Kind::Receive(send))
    }

    /// The receiver of the message that `event` sent, until it has received it.
    pub(super) fn awaited_by(&self, event: usize) -> Option<NodeId> {
        let Kind::Send(to, _) = self.events[event].kind else { return None };
        if self.is_received(event) { None } else { Some(to) }
    }

    /// Returns the causal past of `event` as one flag per event. A flag is set for `event` itself and for every event
    /// that happened before it.
    pub(super) fn past(&self, event: usize) -> Vec<bool> {
        let mut past = vec![false; self.events.len()];
        past[event] = true;

        // Causes have lower indexes than their effects, so one backward pass finds them all.
        for index in (0..=event).rev() {
            if past[index] {
                for cause in self.events[index].causes() {
                    past[cause] = true;
                }
            }
        }
        past
    }

    /// For each event, the correct timestamp if its own is wrong. All are `None` until the vectors contradict
    /// causality.
    pub(super) fn corrections(&self) -> Vec<Option<Vector>> {
        let mut corrections = vec![None; self.events.len()];
        if self.misordered.is_none() {
            return corrections;
        }

        // Recompute every timestamp from the event's causes.
        let mut correct: Vec<Vector> = Vec::new();
        for (index, event) in self.events.iter().enumerate() {
            let mut known = Vector::default();
            for cause in event.causes() {
                known = known.maximum(correct[cause]);
            }

            let timestamp = known.ticked(event.process);
            correct.push(timestamp);
            if timestamp != event.timestamp {
                corrections[index] = Some(timestamp);
            }
        }
        corrections
    }

    /// Finds the most recent earlier event whose timestamp is ordered incorrectly relative to that of `event`, and
    /// returns both indices.
    fn contradiction(&self, event: usize) -> Option<[usize; 2]> {
        let past = self.past(event);
        let timestamp = self.events[event].timestamp;
        let is_wrong = |&earlier: &usize| {
            let expected = if past[earlier] { Some(Ordering::Less) } else { None };
            self.events[earlier].timestamp.partial_cmp(&timestamp) != expected
        };
        (0..event).rev().find(is_wrong).map(|earlier| [earlier, event])
    }

    /// Describes the first pair of events whose vector timestamps contradict the happened-before relation, if there is
    /// one.
    pub(super) fn violation(&self) -> Option<String> {
        let [earlier, later] = self.misordered?;
        let a = name(earlier);
        let b = name(later);
        let first = self.events[earlier].timestamp;
        let second = self.events[later].timestamp;

        Some(if self.past(later)[earlier] {
            format!("event {a} happened before event {b}, but {first} is not less than {second}")
        } else {
            format!("events {a} and {b} are concurrent, but their vectors {first} and {second} are not")
        })
    }

    /// Describes a message whose timestamp the receiver has not yet merged into its clock.
    pub(super) fn unmerged_message(&self, world: &World<Node>) -> Option<String> {
        for (index, event) in self.events.iter().enumerate() {
            let Kind::Send(to, _) = event.kind else { continue };
            let is_merged = self.is_received(index) && event.timestamp < world.node(to).disk.clock;
            if !is_merged {
                return Some(format!("{to} has not merged {} from {}", event.timestamp, event.process));
            }
        }
        None
    }
}

pub(super) const INVARIANTS: &[Invariant<Node, GhostState>] = &[Invariant::new(
    "Vectors match causality",
    "one event’s vector is less than another’s if and only if the first event happened before the second",
    "Mattern 1989, theorem 10",
    |_, ghost, _| ghost.violation(),
)];

/// The progress that the protocol must make once faults stop.
pub(super) fn liveness() -> Liveness<Node, GhostState> {
    let claim = "every message has been merged into its receiver’s clock";
    Liveness::new(claim, 1_000, |world, ghost: &GhostState, _| ghost.unmerged_message(world))
}
