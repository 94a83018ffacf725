//! The beats of free play. They never reveal the state of a hidden server: with the option `curtain`, the reader
//! knows no more about Payment than the shop does, until an operator checks on it.

use super::node::{Detector, Message, Node, Timer};
use super::{FailureDetector, PAYMENT, SHOP};
use crate::outage::{blocked, can_talk, stopped};
use demos_engine::prelude::{Beat, Demo, Moment};
use demos_engine::sim::world::place_of;
use demos_engine::sim::{Change, Episode, Intervention, NodeId, TimerId, World};

type View<'a> = Moment<'a, FailureDetector>;

/// A server and one of the peers that it monitors.
#[derive(Clone, Copy)]
struct Pair {
    watcher: NodeId,
    peer: NodeId,
}

impl Pair {
    fn is_suspected(self, world: &World<Node>) -> bool {
        suspects(&world.node(self.watcher).process, self.peer)
    }

    /// The watcher's timer for the peer's silence.
    fn timer(self) -> TimerId {
        place_of::<Node>(Timer::Silence(self.peer))
    }

    /// Whether the peer's heartbeats reach the watcher.
    fn has_heartbeats(self, moment: &View<'_>) -> bool {
        blocked(moment, self.peer, self.watcher).is_none()
    }
}

fn suspects(watcher: &Node, peer: NodeId) -> bool {
    watcher.suspects().any(|suspect| suspect == peer)
}

/// The beat of a server that changes its mind about a peer or asks for an indirect probe, or of an operator's check.
pub(super) fn beat(demo: &FailureDetector, world: &World<Node>, change: &Change<Node>) -> Option<Beat> {
    let id = change.node?;
    if demo.hidden(world) == Some(id) {
        return None;
    }
    let before = change.before.as_ref()?;
    let after = &world.node(id).process;

    let newly_suspected = after.suspects().find(|peer| !suspects(before, *peer));
    if let Some(peer) = newly_suspected {
        // Both times are on the watcher's own clock.
        let silence = change.clock.saturating_sub(after.heard_at(peer));
        return Some(Beat::new(format!("{id} suspects {peer} after {silence} ms of silence")).notable());
    }

    // A restart clears suspicions too, but only a message is evidence that the peer is alive.
    let newly_trusted = before.suspects().find(|peer| !suspects(after, *peer));
    if let Some(peer) = newly_trusted
        && change.envelope.is_some()
    {
        return Some(Beat::new(format!("{id} hears from {peer}, and trusts it again")).notable());
    }

    if let Some(sent) = change.sent.first()
        && let Message::Ask(peer) = sent.message
    {
        return Some(Beat::new(format!("{id} asks {} to probe {peer}", sent.to)));
    }

    // The only command is the operator's check.
    change.command.map(|()| Beat::new(format!("An operator checks on {PAYMENT}")))
}

/// The suspicion that is about to start or end, or else whether the servers' suspicions are right.
pub(super) fn status(demo: &FailureDetector, moment: &View<'_>) -> Beat {
    let world = moment.world;
    if demo.hidden(world).is_some() {
        return Beat::outcome(shop_belief(moment));
    }

    // A peer is undetected if it is silent, but still trusted.
    let (mut suspected, mut undetected) = (Vec::new(), Vec::new());
    for pair in pairs(moment) {
        if pair.is_suspected(world) {
            suspected.push(pair);
        } else if is_silent(demo, moment, pair) {
            undetected.push(pair);
        }
    }

    // With the rule `from_start` disabled, a peer that was never heard from has no timer. `verdict` reports that.
    let countdown = |pair: &Pair| moment.log.countdown(pair.watcher, pair.timer());
    let next_timeout =
        undetected.iter().filter(|pair| countdown(pair).is_some()).min_by_key(|pair| countdown(pair));
    if let Some(pair @ Pair { watcher, peer }) = next_timeout {
        return Beat::waiting(format!("{watcher}’s timeout for {peer} is running"))
            .with_timer(*watcher, pair.timer());
    }

    // With the rule `forgive`, a heartbeat clears a suspicion.
    if demo.rules.forgive
        && let Some(Pair { watcher, peer }) = suspected.iter().find(|pair| pair.has_heartbeats(moment))
    {
        return Beat::waiting(format!("{watcher} suspects {peer} until a heartbeat arrives"));
    }

    // The verdict is about this episode's fault, even while an earlier one lasts.
    let is_in_episode = |pair: &Pair| is_affected(moment, *pair);
    if suspected.iter().chain(&undetected).any(is_in_episode) {
        suspected.retain(is_in_episode);
        undetected.retain(is_in_episode);
    }
    Beat::outcome(verdict(moment, &suspected, &undetected))
}

/// What the shop believes about Payment, without revealing whether that is true.
fn shop_belief(moment: &View<'_>) -> String {
    if let Some(outage) = stopped(moment, SHOP) {
        format!("{outage}, so it detects nothing")
    } else if suspects(&moment.world.node(SHOP).process, PAYMENT) {
        format!("{SHOP} can’t tell whether {PAYMENT} has crashed")
    } else {
        format!("So far, {SHOP} trusts {PAYMENT}")
    }
}

/// Pairs each running server with each of its peers.
fn pairs(moment: &View<'_>) -> Vec<Pair> {
    let mut pairs = Vec::new();
    for watcher in moment.world.servers() {
        for peer in moment.world.servers() {
            if peer != watcher && stopped(moment, watcher).is_none() {
                pairs.push(Pair { watcher, peer });
            }
        }
    }
    pairs
}

/// Judges the detectors once no timeout or heartbeat will change their minds. The worst finding comes first: a lasting
/// mistake, then a false alarm, then a correct suspicion.
fn verdict(moment: &View<'_>, suspected: &[Pair], undetected: &[Pair]) -> String {
    // The rules `forgive` and `from_start`, respectively, exist to prevent these two mistakes.
    if let Some(Pair { watcher, peer }) = suspected.iter().find(|pair| pair.has_heartbeats(moment)) {
        return format!("{peer} is running, but {watcher} suspects it forever");
    }
    if let Some(Pair { watcher, peer }) = undetected.first() {
        return format!("{watcher} has no timer for {peer}, and never notices");
    }

    if let Some(Pair { watcher, peer }) = suspected.iter().find(|pair| moment.world.is_up(pair.peer)) {
        let is_paused = stopped(moment, *peer).is_some();
        return if is_paused {
            format!("A false alarm: {peer} is only paused")
        } else {
            format!("A false alarm: {peer} just can’t reach {watcher}")
        };
    }
    if let Some(Pair { peer, .. }) = suspected.first() {
        return format!("The suspicion is right: {peer} has crashed");
    }

    // No peer is suspected or silent. If a link is cut, indirect probes must be reaching the peer.
    let trusted = pairs(moment);
    if trusted.is_empty() {
        "No server is left to notice".to_owned()
    } else if trusted.iter().any(|pair| !can_talk(moment, pair.watcher, pair.peer)) {
        "Indirect probes can get around the cut link".to_owned()
    } else {
        "Every server trusts the other two".to_owned()
    }
}

/// Whether the episode's action concerns the peer, or its link to the watcher.
fn is_affected(moment: &View<'_>, Pair { watcher, peer }: Pair) -> bool {
    match moment.log.episode().and_then(Episode::action) {
        // A stopped peer would be silent without the partition too.
        Some(Intervention::Partition(_)) => {
            stopped(moment, peer).is_none() && !moment.log.is_connected(watcher, peer)
        }
        // The verdict covers both ends of the link, whichever direction was cut.
        Some(Intervention::Cut(from, to)) => [(from, to), (to, from)].contains(&(watcher, peer)),
        // An action's first node is the one that it applies to, or the sender on a link.
        Some(action) => action.nodes().0 == Some(peer),
        None => false,
    }
}

/// Whether neither a heartbeat nor an indirect probe can show the watcher that its peer is alive.
fn is_silent(demo: &FailureDetector, moment: &View<'_>, pair: Pair) -> bool {
    let can_relay = |helper| can_talk(moment, pair.watcher, helper) && can_talk(moment, helper, pair.peer);
    let can_probe = demo.rules.detector == Detector::Ask && moment.world.servers().any(can_relay);
    !pair.has_heartbeats(moment) && !can_probe
}
