//! The scene: the servers and the lease record, above a timeline of who acted as leader.

use super::node::{Algorithm, Node, Role, holder};
use super::{LeaderElection, believers, told};
use crate::demos::lock::intervals::{intervals, with_network_faults};
use crate::figure::Moment;
use crate::order::in_order;
use crate::scene::{Card, Fact, Network, Scene, Text, Timeline, Tone, Track};
use crate::sim::{Action, Change, NodeId, TimerId, World};

/// The length of the timeline, in milliseconds.
const SPAN: u64 = 850;
/// How many servers have a track: those that led most recently.
const TRACKS: usize = 3;
/// The vertical radius of the ring.
const RADIUS: i64 = 56;

/// A server began to act as leader, or stopped if the text is empty.
const LEADS: &str = "leads";
/// Several servers began to act as leader, or no longer do if the text is empty.
const SPLIT: &str = "split";
/// The lease expired in the store.
const EXPIRED: &str = "expired";
/// A server started an election.
const ELECTION: &str = "election";

pub(super) fn facts(world: &World<Node>, action: Action, change: &Change<Node>) -> Vec<Fact> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let (after, leaders) = (&world.node(id).process, believers(world));
    let is_timeout = matches!(action, Action::Fire(..));
    let was_leader = before.role == Role::Leads && !matches!(action, Action::Restart(_) | Action::Wipe(_));
    let is_leader = leaders.contains(&id);
    let mut facts = Vec::new();
    if was_leader != is_leader {
        facts.push(Fact::new(LEADS, id).with_text(if is_leader { "leader" } else { "" }));
        facts.push(Fact::new(SPLIT, id).with_text(if leaders.len() > 1 { "split brain" } else { "" }));
    }
    if is_timeout && holder(&before.store).is_some() {
        facts.push(Fact::new(EXPIRED, id));
    }
    if is_timeout && (after.role == Role::Asks || (before.role, after.role) == (Role::Follows, Role::Halts)) {
        facts.push(Fact::new(ELECTION, id));
    }
    facts
}

pub(super) fn scene(demo: &LeaderElection, moment: &Moment<'_, LeaderElection>) -> Scene {
    let servers: Vec<NodeId> = NodeId::all(demo.servers).collect();
    let cards = servers.iter().map(|&id| server_card(moment, id));
    let (rule, network) = match demo.algorithm {
        Algorithm::Bully => (
            "Bully algorithm: the highest-numbered reachable server wins",
            Network::ring(cards, RADIUS).link_all(&servers, &servers),
        ),
        Algorithm::Ring => {
            let neighbors = servers.iter().zip(servers.iter().cycle().skip(1));
            let ring = neighbors.fold(Network::ring(cards, RADIUS), |ring, (&from, &to)| ring.link(from, to));
            ("Ring algorithm: the highest number must travel full circle", ring)
        }
        Algorithm::Lease => {
            let store = NodeId(demo.servers);
            let network =
                Network::new().tier(cards).tier([store_card(moment, store)]).link_all(&servers, &[store]);
            (
                "The lease holder leads and must renew its lease within 300 ms",
                network.tier_gap(46).keep_messages(0),
            )
        }
    };
    Scene::new()
        .with(Text::muted(rule))
        .with(network)
        .with(timeline(&servers, moment))
        .conclusion(conclusion(moment))
}

fn server_card(moment: &Moment<'_, LeaderElection>, id: NodeId) -> Card {
    let server = &moment.world.node(id).process;
    let is_stale = server.lease.is_some_and(|own| {
        moment.world.ids().any(|other| moment.world.node(other).process.lease.is_some_and(|it| it > own))
    });
    let (role, tone) = match (server.role, server.leader) {
        _ if !moment.world.is_up(id) => ("down".to_owned(), Tone::Neutral),
        (Role::Leads, _) if is_stale => ("stale leader".to_owned(), Tone::Bad),
        (Role::Leads, _) => ("leader".to_owned(), Tone::Good),
        (Role::Asks | Role::Halts, _) => ("candidate".to_owned(), Tone::Warn),
        (_, Some(leader)) => (format!("follows {leader}"), Tone::Neutral),
        (_, None) => ("waiting".to_owned(), Tone::Neutral),
    };
    // With more than three servers, the cards are too narrow for a badge.
    let lease =
        server.lease.filter(|_| matches!(tone, Tone::Good | Tone::Bad) && moment.world.roster().len() <= 4);
    Card::node(id)
        .badge(lease.map_or(String::new(), |lease| format!("lease {lease}")))
        .tone(tone)
        .text(Text::new(role).tone(tone))
}

fn store_card(moment: &Moment<'_, LeaderElection>, id: NodeId) -> Card {
    let held = holder(&moment.world.node(id).process.store);
    let record = held.map_or("no holder".to_owned(), |(holder, lease)| format!("lease {lease}: {holder}"));
    let left = moment
        .log
        .countdown(id, TimerId(0))
        .map_or(String::new(), |(left, _)| format!("expires in {left} ms"));
    Card::node(id)
        .title(format!("Lease store ({id})"))
        .max_width(230)
        .columns([Text::new(record).bold(), Text::muted(left)])
}

fn timeline(servers: &[NodeId], moment: &Moment<'_, LeaderElection>) -> Timeline {
    let (log, now) = (&moment.log, moment.log.now());
    let last_led = |id: &NodeId| log.facts_of(LEADS).rfind(|fact| fact.node == *id).map(|fact| fact.step);
    let by_recency = in_order(servers.iter().copied(), |id| (last_led(id), *id));
    let recent = &by_recency[servers.len().saturating_sub(TRACKS)..];
    let mut timeline = Timeline::following(now, SPAN).pause_label("GC pause").messages(|_| false);
    for &id in servers.iter().filter(|id| recent.contains(id)) {
        let mut track = Track::node(id, id.to_string());
        for term in intervals(log.facts_of(LEADS).filter(|fact| fact.node == id)) {
            track = track.bar(term.from, term.to.unwrap_or(now), Text::new(&term.fact.text).tone(Tone::Good));
        }
        for election in log.facts_of(ELECTION).filter(|fact| fact.node == id) {
            track = track.mark(election.at.0, Text::new("election").tone(Tone::Warn));
        }
        timeline = timeline.track(track);
    }
    timeline = with_network_faults(timeline, log);
    for expiry in log.facts_of(EXPIRED) {
        timeline = timeline.span(expiry.at.0, expiry.at.0, Text::new("lease expires").tone(Tone::Warn));
    }
    for split in intervals(log.facts_of(SPLIT)) {
        timeline =
            timeline.span(split.from, split.to.unwrap_or(now), Text::new(&split.fact.text).tone(Tone::Bad));
    }
    timeline
}

fn conclusion(moment: &Moment<'_, LeaderElection>) -> Text {
    match &believers(moment.world)[..] {
        [] if moment.ghost.in_vain > 0
            && moment.world.node(NodeId(0)).process.algorithm == Algorithm::Ring =>
        {
            Text::new(format!("No leader; elections started: {}", moment.ghost.in_vain)).tone(Tone::Warn)
        }
        [] => Text::new(told(&[])).tone(Tone::Warn),
        one @ [_] => Text::new(told(one)),
        several => Text::new(format!("Split brain: {}", told(several))).tone(Tone::Bad),
    }
}
