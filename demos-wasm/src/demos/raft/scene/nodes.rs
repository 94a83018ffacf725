//! The servers on their ring, and the clients.

use super::{Cluster, facts};
use crate::check::linearizability::{Kind, Outcome};
use crate::demos::raft::asks;
use crate::demos::raft::figures::ELECTION;
use crate::demos::raft::message::Message;
use crate::demos::raft::safety::{Breach, Property};
use crate::demos::raft::server::{Role, Server};
use crate::demos::raft::store::Operation;
use crate::demos::raft::view::{operation_label, outcome_label, role};
use crate::scene::{Card, Network, OutageKind, Text, Tone, duration};
use crate::sim::NodeId;

/// The smallest ring that has room for these nodes.
pub(super) fn ring(cards: impl Iterator<Item = Card>) -> Network {
    let cards: Vec<Card> = cards.collect();
    let radius = match cards.len() {
        0..=3 => 36,
        4..=8 => 66,
        _ => 96,
    };
    Network::ring(cards, radius)
}

/// The color of a server's role. A leader that has been replaced without knowing it gets a warning color.
pub(super) fn tone(cluster: Cluster<'_>, server: &Server) -> Tone {
    match server.role {
        _ if !cluster.world.is_up(server.id) => Tone::Neutral,
        Role::Leader(_) if !is_deposed(cluster, server) => Tone::Good,
        Role::Leader(_) | Role::Candidate { .. } | Role::PreCandidate { .. } => Tone::Warn,
        Role::Follower { .. } => Tone::Neutral,
    }
}

fn is_deposed(cluster: Cluster<'_>, server: &Server) -> bool {
    cluster.ghost.leaders().iter().any(|elected| elected.term > server.term())
}

fn disc(cluster: Cluster<'_>, server: &Server) -> Card {
    Card::node(server.id).badge(format!("term {}", server.term())).tone(tone(cluster, server))
}

/// The role, with the vote count of a candidate.
fn caption(cluster: Cluster<'_>, server: &Server) -> Text {
    let voters = server.configuration.electors().count();
    let words = match server.role {
        Role::Leader(_) if !cluster.world.is_up(server.id) => return Text::muted("was leader"),
        _ if !cluster.world.is_up(server.id) => return Text::default(),
        Role::Follower { .. } => return Text::new(role(server).1),
        Role::Leader(_) if is_deposed(cluster, server) => "stale leader".to_owned(),
        Role::Leader(_) if cluster.ghost.leaders().iter().any(|it| it.id != server.id) => {
            "new leader".to_owned()
        }
        Role::Leader(_) => "leader".to_owned(),
        // A crowded ring has no room for the name of the role.
        Role::Candidate { votes } if cluster.world.nodes().len() > 5 => {
            format!("{}/{voters} votes", votes.count())
        }
        Role::Candidate { votes } => format!("candidate, {}/{voters} votes", votes.count()),
        Role::PreCandidate { votes } => format!("{}/{voters} pre-votes", votes.count()),
    };
    Text::new(words).bold().tone(tone(cluster, server))
}

/// A server with its term and role.
pub(super) fn with_role(cluster: Cluster<'_>, server: &Server) -> Card {
    disc(cluster, server).text(caption(cluster, server))
}

/// The same for three servers, but a leader's caption says when its last entry still needs an acknowledgment.
pub(super) fn with_acknowledgments(cluster: Cluster<'_>, server: &Server) -> Card {
    let last = server.log().last_index();
    let Some(leader) = server.leader().filter(|_| last.0 > 0 && tone(cluster, server) == Tone::Good) else {
        return with_role(cluster, server);
    };
    // With three servers, the leader and one follower are a majority.
    if leader.progress.iter().any(|it| it.match_index >= last) {
        return with_role(cluster, server);
    }
    disc(cluster, server).text(Text::new("leader, needs 1 ack").bold().tone(Tone::Good))
}

/// A server with the election timer as an arc. A follower's caption gives the time that is left.
pub(super) fn with_timer(cluster: Cluster<'_>, server: &Server) -> Card {
    let Some((left, _)) = cluster.events.countdown(server.id, ELECTION) else {
        return with_role(cluster, server);
    };
    let has_crashed = cluster.events.outages(server.id).iter().any(|it| it.kind == OutageKind::Crashed);
    let caption = match server.role {
        Role::Follower { .. } if has_crashed => {
            Text::new(format!("restarted, {} left", duration(left))).tone(Tone::Warn)
        }
        Role::Follower { .. } => Text::new(format!("follower, {} left", duration(left))),
        _ => caption(cluster, server),
    };
    // One scale for all servers, so that the shortest arc is the first to expire.
    disc(cluster, server).timer(left, *server.config.election_timeout.end()).text(caption)
}

/// A client with its latest request and what became of it.
pub(super) fn client(cluster: Cluster<'_>, id: NodeId) -> Card {
    let card = Card::node(id).badge("client").max_width(170);
    let card = match latest_request(cluster, id) {
        Some((request, status)) => card.row(request, status),
        None => card.text(Text::muted("no request")),
    };
    card.button(asks::WRITE, "Write x").button(asks::READ, "Read x")
}

/// The same as a disc on the ring, where many servers leave no room for cards.
pub(super) fn small_client(cluster: Cluster<'_>, id: NodeId) -> Card {
    let card = Card::node(id).badge("client").tone(Tone::Muted);
    match latest_request(cluster, id) {
        Some((request, status)) => card.row(format!("{request}:"), status),
        None => card,
    }
}

fn latest_request(cluster: Cluster<'_>, id: NodeId) -> Option<(String, Text)> {
    let client = cluster.world.node(id).process.client()?;
    let mut operations = cluster.ghost.operations().operations().iter().enumerate();
    let (number, latest) = operations.rfind(|(_, operation)| operation.process == u32::from(id.0))?;
    let serial = u64::from(client.requests.serial());
    let count =
        |kind| cluster.events.facts_of(kind).filter(|it| it.node == id && it.number(0) == serial).count();
    let mut in_flight = cluster.world.flights().iter().filter(|flight| flight.to == id);
    let is_lost =
        count(facts::RESPONSE) > 0 && !in_flight.any(|it| matches!(it.message, Message::Response { .. }));
    let is_stale = latest.kind == Kind::Read
        && cluster.ghost.breach(Property::Linearizability) == Some(Breach::Unexplained { operation: number });
    let (status, tone) = match latest.outcome {
        Outcome::Unknown if client.requests.pending().is_none() => ("gave up".to_owned(), Tone::Warn),
        Outcome::Unknown if is_lost => ("reply lost".to_owned(), Tone::Bad),
        Outcome::Unknown => ("waiting".to_owned(), Tone::Info),
        Outcome::Saw(value) if is_stale => (format!("stale: {}", value.0), Tone::Bad),
        outcome => (outcome_label(outcome), Tone::Good),
    };
    let request = operation_label(Operation { key: latest.key, kind: latest.kind });
    let request = match count(facts::ATTEMPT) {
        0 | 1 => request,
        attempts => format!("{request}, try {attempts}"),
    };
    Some((request, Text::new(status).tone(tone)))
}
