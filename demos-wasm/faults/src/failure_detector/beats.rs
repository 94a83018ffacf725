//! The beats of free play. They never reveal the state of a hidden server.

use super::node::{Detector, Message, Node};
use super::{FailureDetector, PAYMENT, SHOP};
use crate::outage::{blocked, can_talk, stopped};
use demos_engine::prelude::{Beat, Demo, Moment};
use demos_engine::sim::{Change, Episode, Intervention, NodeId, TimerId, World};

type View<'a> = Moment<'a, FailureDetector>;

pub(super) fn beat(demo: &FailureDetector, world: &World<Node>, change: &Change<Node>) -> Option<Beat> {
    let id = change.node.filter(|id| demo.hidden(world) != Some(*id))?;
    let (before, after) = (change.before.as_ref()?, &world.node(id).process);
    let added = |old: &Node, new: &Node| new.suspects().find(|peer| old.suspects().all(|it| it != *peer));
    if let Some(peer) = added(before, after) {
        let silence = change.clock.saturating_sub(after.heard_at(peer));
        return Some(Beat::new(format!("{id} suspects {peer} after {silence} ms of silence")).notable());
    }
    if let Some(peer) = added(after, before).filter(|_| change.envelope.is_some()) {
        return Some(Beat::new(format!("{id} hears from {peer}, and trusts it again")).notable());
    }
    match change.sent.first().map(|sent| (sent.to, sent.message)) {
        Some((helper, Message::Ask(peer))) => Some(Beat::new(format!("{id} asks {helper} to probe {peer}"))),
        _ => change.command.map(|()| Beat::new(format!("An operator checks on {PAYMENT}"))),
    }
}

pub(super) fn status(demo: &FailureDetector, moment: &View<'_>) -> Beat {
    let world = moment.world;
    let suspects = |&(watcher, peer): &(NodeId, NodeId)| {
        world.node(watcher).process.suspects().any(|suspect| suspect == peer)
    };
    if demo.hidden(world).is_some() {
        return Beat::outcome(match stopped(moment, SHOP) {
            Some(outage) => format!("{outage}, so it detects nothing"),
            None if suspects(&(SHOP, PAYMENT)) => format!("{SHOP} can’t tell whether {PAYMENT} has crashed"),
            None => format!("So far, {SHOP} trusts {PAYMENT}"),
        });
    }

    let watchers = world.servers().filter(|id| stopped(moment, *id).is_none());
    let pairs =
        watchers.flat_map(|id| world.servers().filter(move |peer| *peer != id).map(move |peer| (id, peer)));
    let (mut suspected, trusted): (Vec<_>, Vec<_>) = pairs.partition(suspects);

    let deadline = |&(watcher, peer): &(NodeId, NodeId)| moment.log.countdown(watcher, TimerId(peer.0));
    let mut undetected = trusted.clone();
    undetected.retain(|pair| is_silent(demo, moment, *pair));
    if let Some(&(watcher, peer)) =
        undetected.iter().filter(|pair| deadline(pair).is_some()).min_by_key(|pair| deadline(pair))
    {
        return Beat::waiting(format!("{watcher}’s timeout for {peer} is running"))
            .with_timer(watcher, TimerId(peer.0));
    }

    let is_mistaken = |&(watcher, peer): &(NodeId, NodeId)| blocked(moment, peer, watcher).is_none();
    if let Some((watcher, peer)) = suspected.iter().copied().find(is_mistaken).filter(|_| demo.rules.forgive)
    {
        return Beat::waiting(format!("{watcher} suspects {peer} until a heartbeat arrives"));
    }

    // The verdict is about this episode's fault, even while an earlier one lasts.
    let is_own = |pair: &(NodeId, NodeId)| is_affected(moment, *pair);
    if suspected.iter().chain(&undetected).any(is_own) {
        suspected.retain(is_own);
        undetected.retain(is_own);
    }

    let mistaken = suspected.iter().copied().find(is_mistaken);
    let alive = suspected.iter().find(|(_, peer)| world.is_up(*peer));
    Beat::outcome(match (mistaken, undetected.first(), alive, suspected.first()) {
        (Some((watcher, peer)), ..) => format!("{peer} is running, but {watcher} suspects it forever"),
        (_, Some((watcher, peer)), ..) => format!("{watcher} has no timer for {peer}, and never notices"),
        (.., Some((_, peer)), _) if stopped(moment, *peer).is_some() => {
            format!("A false alarm: {peer} is only paused")
        }
        (.., Some((watcher, peer)), _) => format!("A false alarm: {peer} just can’t reach {watcher}"),
        (.., Some((_, peer))) => format!("The suspicion is right: {peer} has crashed"),
        _ if trusted.is_empty() => "No server is left to notice".to_owned(),
        _ if trusted.iter().any(|(a, b)| !can_talk(moment, *a, *b)) => {
            "Indirect probes can get around the cut link".to_owned()
        }
        _ => "Every server trusts the other two".to_owned(),
    })
}

/// Whether the episode's action affects what the watcher hears from its peer.
fn is_affected(moment: &View<'_>, (watcher, peer): (NodeId, NodeId)) -> bool {
    match moment.log.episode().and_then(Episode::action) {
        Some(Intervention::Partition(_)) => {
            stopped(moment, peer).is_none() && !moment.log.is_connected(watcher, peer)
        }
        Some(Intervention::Cut(from, to)) => [(from, to), (to, from)].contains(&(watcher, peer)),
        Some(action) => action.nodes().0 == Some(peer),
        None => false,
    }
}

/// Whether neither a heartbeat nor an indirect probe can show the watcher that its peer is alive.
fn is_silent(demo: &FailureDetector, moment: &View<'_>, (watcher, peer): (NodeId, NodeId)) -> bool {
    let can_probe = |helper| can_talk(moment, watcher, helper) && can_talk(moment, helper, peer);
    blocked(moment, peer, watcher).is_some()
        && !(demo.rules.detector == Detector::Ask && moment.world.servers().any(can_probe))
}
