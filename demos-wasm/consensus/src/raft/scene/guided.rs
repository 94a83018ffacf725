//! The messages that the notes of a guided run are about: those that will change something, and those that just did.

use std::cmp::Reverse;

use super::tally::{Kind, Tally};
use super::traffic::Sent;
use super::{Cluster, Event, Focus, View, members, ring};
use crate::raft::node::message::{Agreement, Message};
use crate::raft::node::server::Server;
use demos_engine::order::in_order;
use demos_engine::scene::drawing::Fate;
use demos_engine::sim::{MessageId, NodeId};

/// Selects at most one message for each direction of a link, and one that has ended for each remaining link.
pub(super) fn focus(cluster: &Cluster<'_>, messages: &[Sent<'_>]) -> Vec<MessageId> {
    let tally = Tally::focal(cluster);
    let (flying, ended) = messages.split_at(messages.partition_point(|it| it.ended_step.is_none()));
    let mut chosen: Vec<&Sent<'_>> = flying.iter().filter(|it| it.is_delayed || it.is_duplicate).collect();

    let can_arrive = |it: &&Sent<'_>| cluster.world.is_up(it.to) || it.from.is_client();
    let is_busy = tally.is_some_and(|it| it.is_fresh)
        || flying.iter().filter(can_arrive).any(|it| is_news(cluster, tally, it));

    // Of a burst, the request with the most entries comes first.
    let length =
        |it: &&Sent<'_>| if let Message::AppendEntries(sent) = it.message { sent.entries.len() } else { 0 };
    for transit in in_order(flying.iter().filter(can_arrive), |it| Reverse(length(it))) {
        let is_wanted = is_news(cluster, tally, transit) || !is_busy && transit.message.is_heartbeat();
        if is_wanted
            && chosen.iter().all(|it| it.is_delayed || (it.from, it.to) != (transit.from, transit.to))
        {
            chosen.push(transit);
        }
    }

    let counted = ended.iter().filter(|it| is_counted(cluster, tally, it) == Some(true));
    let causes = |fate| ended.iter().filter(move |it| it.fate == fate && explains_state(cluster, tally, it));
    add_on_free_links(&mut chosen, counted, usize::MAX);
    add_on_free_links(&mut chosen, causes(Fate::Delivered).take(1), 1);
    add_on_free_links(&mut chosen, causes(Fate::Lost), 2);
    chosen.iter().map(|it| it.id).collect()
}

/// Adds up to `limit` of the candidates, each on a link that shows no other message.
fn add_on_free_links<'a, 'b>(
    chosen: &mut Vec<&'a Sent<'b>>,
    candidates: impl Iterator<Item = &'a Sent<'b>>,
    limit: usize,
) {
    let count = chosen.len();
    for transit in candidates {
        let ends = [transit.from, transit.to];
        if chosen.len() - count < limit
            && !chosen.iter().any(|it| ends.contains(&it.from) && ends.contains(&it.to))
        {
            chosen.push(transit);
        }
    }
}

/// Whether a server's heartbeats confirm its leadership for a pending read.
pub(super) fn is_confirming(cluster: &Cluster<'_>, id: NodeId) -> bool {
    cluster.server(id).and_then(|it| Tally::of(cluster, it)).is_some_and(|it| it.kind == Kind::Confirmations)
}

/// Whether a message would change its receiver. Retransmissions, late replies, and a rival's requests wouldn't.
fn is_news(cluster: &Cluster<'_>, tally: Option<Tally<'_>>, transit: &Sent<'_>) -> bool {
    let (Some(sender), Some(receiver)) = (cluster.server(transit.from), cluster.server(transit.to)) else {
        return true;
    };
    let term = transit.message.term();
    let log = receiver.log();

    let is_running = |candidate: &Server, voter| match tally {
        _ if members::is_contest(cluster) => candidate.term() == term && members::can_vote(voter, candidate),
        _ if candidate.is_leader() || cluster.is_split() && cluster.running().count() > 3 => false,
        Some(it)
            if it.server.id != candidate.id && it.is_election() && it.server.term() >= candidate.term() =>
        {
            transit.message.grants() && candidate.term() == term
        }
        _ => Tally::of(cluster, candidate)
            .is_some_and(|it| it.kind == Kind::PreVotes || candidate.term() == term),
    };

    match transit.message {
        Message::AppendEntries(sent) if sent.entries.is_empty() => is_confirming(cluster, sender.id),
        Message::AppendEntries(sent) => {
            let index = sent.prev_log_index.plus(sent.entries.len());
            index > log.base_index() && log.get(index) != sent.entries.last()
        }
        Message::Appended { agreement, .. } => {
            receiver.is_leader()
                && match *agreement {
                    _ if term > receiver.term() => true,
                    Agreement::Matches(index) => log.get(index).is_some_and(|entry| {
                        let known = receiver.leader().map(|it| it.progress[sender.id.index()].match_index);
                        known < Some(index)
                            && !cluster.is_committed(index, entry)
                            && cluster.view != View::Votes
                    }),
                    Agreement::Conflicts { .. } => {
                        !cluster.holders(receiver, log.last_index()).has(sender.id)
                    }
                }
        }
        Message::RequestVote { .. } | Message::RequestPreVote { .. } => is_running(sender, receiver),
        Message::Vote { .. } | Message::PreVote { .. } => is_running(receiver, sender),
        _ => true,
    }
}

/// Whether a delivered reply counts in an open election, or has just decided an election or a commit.
fn is_counted(cluster: &Cluster<'_>, tally: Option<Tally<'_>>, transit: &Sent<'_>) -> Option<bool> {
    let server = cluster.running().find(|it| it.id == transit.to && it.term() == transit.message.term());
    let server = server.filter(|_| transit.fate == Fate::Delivered)?;
    let tally = tally.filter(|it| it.server.id == server.id && it.members.has(transit.from));
    let tally = tally.filter(|_| cluster.focus != Focus::Membership);

    Some(match *transit.message {
        Message::Vote { granted: false, .. } => members::is_deciding(cluster, cluster.server(transit.from)?),
        Message::Vote { .. } => {
            tally.is_some_and(|it| it.kind == Kind::Votes && (it.is_fresh || !it.has_succeeded))
                || members::is_contest(cluster)
                || ring::has_rival(cluster, server)
        }
        Message::Appended { agreement, .. } => {
            tally.is_some_and(|it| it.is_fresh && !it.is_election())
                && agreement == Agreement::Matches(server.commit_index)
                && cluster.focus != Focus::Terms
                && cluster.ghost.breaches().is_empty()
                && !cluster.answers_heartbeat(transit)
        }
        _ => false,
    })
}

/// Whether a delivery or a loss explains the current state. A message to a crashed server needs no mark.
fn explains_state(cluster: &Cluster<'_>, tally: Option<Tally<'_>>, transit: &Sent<'_>) -> bool {
    let world = cluster.world;
    let is_lost = transit.fate == Fate::Lost;
    let client = [transit.from, transit.to].into_iter().find_map(|id| world.node(id).process.client());

    match (transit.message, client) {
        _ if !world.is_up(transit.from) || !world.is_up(transit.to) => false,
        (_, Some(client)) if is_lost => client.requests.pending().is_some(),
        (&Message::Request { serial, .. }, Some(client)) => {
            client.requests.waits_for(serial)
                && cluster.server(transit.to).is_some_and(Server::is_leader)
                && !cluster.recent().any(|it| it.node == client.id && *it.event == Event::Answered(serial))
        }
        (&Message::Response { serial, .. }, Some(client)) => client.requests.serial() == serial,
        (Message::InstallSnapshot { .. }, _) => true,
        // Servers retry for as long as a link is cut, and its wall already explains most of those losses.
        (Message::AppendEntries(_), _) if is_lost => {
            let is_leader = cluster.leader().is_some_and(|it| it.id == transit.from);
            (is_leader && world.nodes().len() <= 5 || tally.is_some_and(|it| it.kind == Kind::Confirmations))
                && is_news(cluster, tally, transit)
        }
        (Message::Appended { .. }, _) => is_lost && is_news(cluster, tally, transit),
        _ => false,
    }
}
