//! The beats of free play. An episode's topic is the index of its local event or send event.

use super::VectorClocks;
use super::ghost::{GhostState, Kind, name};
use super::node::{Command, Message, Node};
use super::scene::relation;
use crate::outage::{blocked, stopped};
use demos_engine::prelude::{Beat, Moment};
use demos_engine::sim::{Change, Intervention, NodeId};

pub(super) fn beats(ghost: &GhostState, change: &Change<Node>) -> Vec<Beat> {
    let (Some(id), Some(node)) = (change.node, &change.before) else { return Vec::new() };

    if let (Some(Command::Compare(..)), Some(comparison)) = (change.command, ghost.comparison) {
        let [title, first, second, verdict] = relation::comparison(ghost, comparison.events);
        let beats = [Beat::new(title), Beat::new(first), Beat::new(second), Beat::outcome(verdict)];
        return beats.map(|beat| beat.topic(u64::MAX)).into();
    }

    let Some(event) = ghost.events.last().filter(|_| !change.replies.is_empty()) else {
        return Vec::from_iter(duplicate(id, ghost, change));
    };

    let index = ghost.events.len() - 1;
    let vector = event.timestamp;
    let tick = match ghost.corrections()[index] {
        Some(correct) => format!("Event {} is {vector}, but should be {correct}", name(index)),
        None => format!("{id} adds 1, so event {} is {vector}", name(index)),
    };

    let (topic, beats) = match event.kind {
        Kind::Local => (index, [Beat::new(format!("{id} performs a local event")), Beat::outcome(tick)]),
        Kind::Send(to, _) => (index, [Beat::new(format!("{id} sends a message to {to}")), Beat::new(tick)]),
        Kind::Receive(send) => {
            let got = ghost.events[send].timestamp;
            let merge = if node.takes_maximum {
                format!("{id} takes the maximum of {} and {got}", event.before)
            } else {
                format!("{id} copies the others’ entries from {got}")
            };
            (send, [Beat::new(merge).notable(), Beat::outcome(tick)])
        }
    };
    beats.map(|beat| beat.topic(topic as u64)).into()
}

/// The beat of a message that `id` has received before.
fn duplicate(id: NodeId, ghost: &GhostState, change: &Change<Node>) -> Option<Beat> {
    let Message::Data(number, _) = change.envelope.as_ref()?.message else { return None };
    let send = ghost.send_of(number)?;
    Some(Beat::new(format!("{id} ignores a second copy of {}’s message", name(send))).topic(send as u64))
}

pub(super) fn status(moment: &Moment<'_, VectorClocks>) -> Option<Beat> {
    let episode = moment.log.episode()?;
    let sends = (0..moment.ghost.events.len()).rev();
    let mut sends = sends.filter(|it| episode.topic().is_none_or(|topic| topic == *it as u64));
    if let Some(wait) = sends.find_map(|send| wait(moment, send)) {
        return Some(Beat::waiting(wait));
    }
    if moment.world.flights().iter().any(|flight| matches!(flight.message, Message::Data(..))) {
        return Some(Beat::waiting("A copy of a message is on its way"));
    }

    let clock = |id| moment.world.node(id).disk.clock;
    Some(Beat::outcome(match episode.action() {
        Some(Intervention::Crash(id) | Intervention::PowerFailure(id)) => {
            format!("{id}’s clock {} is safe on disk", clock(id))
        }
        Some(Intervention::Restart(id) | Intervention::Resume(id)) => {
            format!("{id} continues from {}", clock(id))
        }
        Some(Intervention::Wipe(id)) => format!("{id}’s clock starts again from {}", clock(id)),
        _ => "No message is left to deliver".to_owned(),
    }))
}

/// What the message of a send event is waiting for. `None` if it was received, or if a wiped disk has lost it for good.
fn wait(moment: &Moment<'_, VectorClocks>, send: usize) -> Option<String> {
    let event = moment.ghost.events[send];
    let to = moment.ghost.awaited_by(send)?;
    let Kind::Send(_, number) = event.kind else { return None };
    let from = event.process;
    let vector = event.timestamp;

    let flight = moment.world.flights().iter().rfind(|it| it.message == Message::Data(number, vector));
    let obstacle = match flight {
        Some(flight) if moment.log.scheduler().is_held(flight.id) => Some("it is delayed".to_owned()),
        Some(_) if moment.log.scheduler().links().get(from, to).up => stopped(moment, to),
        _ if moment.world.node(from).disk.outbox.contains_key(&number) => blocked(moment, from, to),
        _ => return None,
    };

    Some(match (obstacle, flight) {
        (Some(obstacle), _) => format!("{vector} can’t reach {to} while {obstacle}"),
        (None, Some(_)) => format!("{vector} is on its way to {to}"),
        (None, None) => format!("{vector} was lost, so {from} will resend it"),
    })
}
