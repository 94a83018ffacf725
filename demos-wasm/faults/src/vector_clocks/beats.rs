//! The beats of free play.
//!
//! Events have no topics, so one episode follows all the messages that are on their way. Otherwise, their arrivals would
//! wait for episodes of their own, and the words would fall behind the diagram.

use super::ghost::{GhostState, Kind, name};
use super::node::{Command, Message, Node};
use super::scene::relation;
use super::{Ticked, VectorClocks};
use crate::outage::{blocked, stopped};
use demos_engine::prelude::{Beat, Moment};
use demos_engine::sim::{Change, Intervention, NodeId, World};

/// The topic of a comparison's beats.
const COMPARISON_TOPIC: u64 = u64::MAX;

/// The beats of a comparison, an ignored duplicate, or an event. An event usually has two: what happened, and the
/// resulting vector. An event's beats about vectors are `essential`, so an example's text version lists them even if
/// their episode is full.
pub(super) fn beats(world: &World<Node>, ghost: &GhostState, change: &Change<Node>) -> Vec<Beat> {
    let (Some(id), Some(node)) = (change.node, &change.before) else { return Vec::new() };

    if let (Some(Command::Compare(..)), Some(comparison)) = (change.command, ghost.comparison) {
        let [title, first, second, verdict] = relation::comparison(ghost, comparison.events);
        let beats = [Beat::new(title), Beat::new(first), Beat::new(second), Beat::outcome(verdict)];
        return beats.map(|beat| beat.topic(COMPARISON_TOPIC)).into();
    }

    // A process replies in exactly the steps that advance its clock. Retransmissions and duplicates aren't events.
    let event = match ghost.events.last() {
        Some(event) if !change.replies.is_empty() => event,
        _ => return Vec::from_iter(duplicate(id, ghost, change)),
    };

    let tick = tick(ghost, ghost.events.len() - 1);
    match event.kind {
        Kind::Local => {
            vec![Beat::new(format!("{id} performs a local event")), Beat::outcome(tick).essential()]
        }
        Kind::Send(to, _) => {
            vec![Beat::new(format!("{id} sends a message to {to}")), Beat::new(tick).essential()]
        }
        Kind::Receive(_) if shares_episode(world, ghost) => {
            // The outcome takes the place of the identical beat, unless another message is on its way.
            let receipt = latest_event(world, ghost);
            vec![Beat::new(&*receipt).notable(), Beat::outcome(receipt).essential()]
        }
        Kind::Receive(send) => {
            let received = ghost.events[send].timestamp;
            let sender = ghost.events[send].process;
            let merge = if node.takes_maximum {
                format!("{id} takes the maximum of {} and {sender}’s {received}", event.before)
            } else {
                // With the rule disabled, the sender's vector overwrites every entry but the receiver's own.
                format!("{id} copies the others’ entries from {sender}’s {received}")
            };
            vec![Beat::new(merge).notable().essential(), Beat::outcome(tick).essential()]
        }
    }
}

/// Whether another receipt may precede or follow the latest one in its episode. Each then has room for only one beat.
/// A step's beats don't know when the episode began, so a previous receipt counts however old it is.
fn shares_episode(world: &World<Node>, ghost: &GhostState) -> bool {
    let previous = ghost.events.iter().nth_back(1);
    previous.is_some_and(|event| matches!(event.kind, Kind::Receive(_))) || has_data_in_flight(world)
}

fn has_data_in_flight(world: &World<Node>) -> bool {
    world.flights().iter().any(|flight| matches!(flight.message, Message::Data(..)))
}

/// Describes the latest event in one beat, which doesn't depend on the beat before it.
fn latest_event(world: &World<Node>, ghost: &GhostState) -> String {
    let index = ghost.events.len() - 1;
    let event = ghost.events[index];
    // Only a receipt with a correct vector describes the merge.
    let (Kind::Receive(send), None) = (event.kind, ghost.corrections()[index]) else {
        return tick(ghost, index);
    };

    let sender = ghost.events[send].process;
    let merge = if world.node(event.process).process.takes_maximum {
        format!("takes the maximum with {sender}’s clock")
    } else {
        format!("copies from {sender}")
    };
    format!("{} {merge} and adds 1: {} is {}", event.process, name(index), event.timestamp)
}

/// Says which vector an event got, and which it should have got if the vectors have contradicted causality.
fn tick(ghost: &GhostState, index: usize) -> String {
    let event = ghost.events[index];
    let vector = event.timestamp;

    match (ghost.corrections()[index], event.kind) {
        (Some(correct), Kind::Receive(send)) => {
            let sender = ghost.events[send].process;
            format!("With {sender}’s clock, {} is {vector}, but should be {correct}", name(index))
        }
        (Some(correct), _) => format!("Event {} is {vector}, but should be {correct}", name(index)),
        (None, _) => format!("{} adds 1, so event {} is {vector}", event.process, name(index)),
    }
}

/// The beat of a message that `id` has received before.
fn duplicate(id: NodeId, ghost: &GhostState, change: &Change<Node>) -> Option<Beat> {
    let Message::Data(number, _) = change.envelope.as_ref()?.message else { return None };
    let send = ghost.send_of(number)?;
    Some(Beat::new(format!("{id} ignores a second copy of {}’s message", name(send))))
}

/// The message that the episode is waiting for, or else its outcome: the latest event, or the effect of a fault.
pub(super) fn status(moment: &Moment<'_, VectorClocks>) -> Option<Beat> {
    let episode = moment.log.episode()?;
    // The event that began the episode, if one did. Each event logs one `Ticked`, so the position is the event's index.
    let opening_event = moment.log.events::<Ticked>().position(|event| event.step == episode.start());

    // `send` is an index into the events. Report the latest message that the episode waits for.
    for send in (0..moment.ghost.events.len()).rev() {
        let Some(wait) = wait(moment, send) else { continue };
        let is_awaited = match opening_event {
            // The episode of an event waits for its own message, and for any that is about to arrive (see the module's
            // comment). Another event's message that is stuck could keep it open indefinitely.
            Some(event) => send == event || wait.is_on_its_way,
            // Any other episode, such as that of a fault, waits for every message.
            None => true,
        };
        if is_awaited {
            return Some(Beat::waiting(wait.text));
        }
    }

    if opening_event.is_some() {
        return Some(Beat::outcome(latest_event(moment.world, moment.ghost)));
    }

    // A duplicate has no `wait`, but while it is in flight, the outcome can't say that no message is left.
    if has_data_in_flight(moment.world) {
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

/// The state of a message that hasn't been received.
struct Wait {
    text: String,
    is_on_its_way: bool,
}

/// What the message of a send event is waiting for. `None` if it was received, or if a wiped disk has lost it for good.
fn wait(moment: &Moment<'_, VectorClocks>, send: usize) -> Option<Wait> {
    let event = moment.ghost.events[send];
    let to = moment.ghost.awaited_by(send)?;
    let Kind::Send(_, number) = event.kind else { return None };
    let from = event.process;
    let vector = event.timestamp;

    // The latest copy of the message, since the sender retransmits it until it is acknowledged.
    let flight =
        moment.world.flights().iter().rfind(|flight| flight.message == Message::Data(number, vector));
    let obstacle = match flight {
        Some(flight) if moment.log.scheduler().is_held(flight.id) => Some("it is delayed".to_owned()),
        // On a working link, only the receiver can hold up the message.
        Some(_) if moment.log.scheduler().links().get(from, to).up => stopped(moment, to),
        // No copy can arrive, but the sender still has the message and will resend it.
        _ if moment.world.node(from).disk.outbox.contains_key(&number) => blocked(moment, from, to),
        _ => return None,
    };

    let is_on_its_way = obstacle.is_none() && flight.is_some();
    let text = match (obstacle, flight) {
        (Some(obstacle), _) => format!("{vector} can’t reach {to} while {obstacle}"),
        (None, Some(_)) => format!("{from}’s {vector} is on its way to {to}"),
        (None, None) => format!("{vector} was lost, so {from} will resend it"),
    };
    Some(Wait { text, is_on_its_way })
}
