//! Draws the payload of each message. Routine messages are drawn as dots, and only while no other message is in flight.

use super::tally::{Kind, Tally};
use super::{Cluster, Focus, facts, members, ring, tokens};
use crate::check::linearizability::Outcome;
use crate::demos::raft::log::{Payload, count};
use crate::demos::raft::message::{Agreement, Entries, Message};
use crate::demos::raft::server::{Role, Server};
use crate::demos::raft::view::{operation_label, outcome_label};
use crate::scene::drawing::{Color, Drawing, Fate, Icon, Style, Token, Transit};
use crate::sim::LinkFault;

pub(super) fn draw<'a>(
    drawing: &mut Drawing,
    cluster: Cluster<'a>,
    messages: impl Iterator<Item = Transit<'a, Message>>,
) {
    let messages: Vec<_> = messages.collect();
    let is_flying = |transit: &&Transit<'_, Message>| matches!(transit.fate, Fate::InFlight(_));
    let is_busy =
        messages.iter().filter(is_flying).any(|it| !it.is_delayed && payload(cluster, it).is_some())
            || Tally::focal(cluster).is_some_and(|tally| tally.is_fresh(cluster));
    // Hide most delivered messages, because the tallies and the logs show their effects. Messages to a crashed server
    // need no extra mark.
    let is_shown = |transit: &Transit<'_, Message>| {
        let client = if transit.from.is_client() { transit.from } else { transit.to };
        let requests = cluster.world.node(client).process.client().map(|it| &it.requests);
        match (transit.fate, transit.message) {
            (Fate::InFlight(_), Message::AppendEntries(_))
                if cluster.focus == Focus::Clients
                    && !cluster.world.is_up(transit.to)
                    && !transit.is_delayed =>
            {
                false
            }
            (Fate::InFlight(_), _) if transit.is_delayed || payload(cluster, transit).is_some() => true,
            (Fate::InFlight(progress), message) => {
                let is_reply =
                    matches!(message, Message::Appended { .. } | Message::Vote { granted: false, .. });
                // Hide heartbeats on a slow link, where they would pile up behind the link's label.
                let is_slow =
                    cluster.events.scheduler().links().get(transit.from, transit.to).has(LinkFault::Slow);
                !is_busy && !is_reply && !is_slow && progress > 0
            }
            (Fate::Delivered, Message::InstallSnapshot { .. }) => true,
            (Fate::Delivered, Message::Request { serial, .. } | Message::Response { serial, .. }) => {
                requests.is_some_and(|it| it.serial() == *serial)
                    && cluster.events.is_connected(transit.from, transit.to)
            }
            (Fate::Lost, _) => {
                cluster.world.is_up(transit.to)
                    && cluster.world.is_up(transit.from)
                    && requests.is_none_or(|it| it.pending().is_some())
            }
            _ => false,
        }
    };
    drawing.traffic(messages.into_iter().filter(is_shown), 1, |transit| payload(cluster, transit));
}

fn refusal(label: &str) -> Token {
    Token::badge(Icon::CROSS).color(Color::Gray).scaled(85).message_label(label)
}

fn payload(cluster: Cluster<'_>, transit: &Transit<'_, Message>) -> Option<Token> {
    match transit.message {
        Message::Request { operation, .. } => {
            Some(Token::chip(operation_label(*operation)).color(Color::Ink).style(Style::Outline))
        }
        Message::Response { outcome, .. } => {
            let color = match ring::latest_request(cluster, transit.to) {
                Some((.., color)) if transit.fate == Fate::Delivered => color,
                _ if matches!(outcome, Outcome::Mismatch | Outcome::Failed) => Color::Ink,
                _ => Color::Green,
            };
            Some(Token::chip(outcome_label(*outcome)).color(color))
        }
        Message::Redirect { .. } => Some(refusal("not leader")),
        Message::TimeoutNow { .. } => Some(Token::icon(Icon::CROWN).message_label("take over")),
        Message::InstallSnapshot { snapshot, .. } => Some(tokens::snapshot(snapshot)),
        Message::AppendEntries(sent) => entries(cluster, transit, sent),
        Message::Appended { term, agreement, .. } => {
            let receiver = cluster.server(transit.to)?;
            let known = receiver.leader()?.progress[transit.from.index()].match_index;
            match agreement {
                _ if *term > receiver.term() => {
                    Some(Token::chip(format!("term {term}")).color(tokens::term_color(*term)))
                }
                // Hide this acknowledgment, because the link still shows the snapshot that is being acknowledged.
                _ if cluster.events.facts_of(facts::INSTALLED).any(|fact| fact.step == transit.sent_step) => {
                    None
                }
                Agreement::Matches(index) => (*index > known.max(receiver.commit_index)
                    && !cluster.is_about_votes())
                .then(|| tokens::acknowledgment(transit.from).message_label("stored")),
                Agreement::Conflicts { .. } => Some(refusal("mismatch")),
            }
        }
        Message::RequestVote { .. }
        | Message::RequestPreVote { .. }
        | Message::Vote { .. }
        | Message::PreVote { .. } => election(cluster, transit),
    }
}

fn election(cluster: Cluster<'_>, transit: &Transit<'_, Message>) -> Option<Token> {
    let term = transit.message.term();
    let is_open = |id| {
        // Of a rival's messages, only the votes get an icon, because the others would crowd the leading candidate.
        let is_decided = cluster.leader().is_some_and(|leader| leader.term() == term)
            || cluster.is_about_votes()
                && Tally::focal(cluster).is_some_and(|it| {
                    it.server.id != id
                        && it.server.term() == term
                        && it.kind == Kind::Votes
                        && it.members.count() > 1
                });
        cluster.server(id).is_some_and(|server| match server.role {
            Role::Candidate { .. } => server.term() == term && (!is_decided || transit.message.grants()),
            Role::PreCandidate { .. } => true,
            Role::Follower { .. } | Role::Leader(_) => false,
        })
    };
    let question = |color, label| {
        Token::badge(Icon::QUESTION).scaled(tokens::scale(cluster).min(115)).color(color).message_label(label)
    };
    match transit.message {
        // During a split vote, every link carries a message, and their icons would hide the servers.
        _ if cluster.is_split() && cluster.running().count() > 3 => None,
        Message::RequestVote { .. } => {
            is_open(transit.from).then(|| question(tokens::term_color(term), "vote?"))
        }
        Message::RequestPreVote { .. } => is_open(transit.from).then(|| question(Color::Gray, "pre-vote?")),
        _ if !is_open(transit.to) => None,
        Message::Vote { granted: true, .. } => {
            Some(tokens::vote(transit.from, term).scaled(tokens::scale(cluster)).message_label("vote"))
        }
        Message::PreVote { granted: true, .. } => {
            Some(tokens::pre_vote(transit.from).message_label("pre-vote"))
        }
        _ => Some(refusal("denied")),
    }
}

/// Returns the graphic for an `AppendEntries` request: its last entry, preceded by thin bars for the earlier entries. A
/// request without entries is drawn as a heartbeat. Returns `None` if the request has nothing new to show.
fn entries(cluster: Cluster<'_>, transit: &Transit<'_, Message>, sent: &Entries) -> Option<Token> {
    let (sender, receiver) = (cluster.server(transit.from)?, cluster.server(transit.to)?);
    let Some(last) = sent.entries.last() else { return heartbeat(cluster, transit, sender) };
    let index = sent.prev_log_index.plus(sent.entries.len());
    let is_doomed = cluster.focus == Focus::Membership
        && receiver.log().last_index() < sent.prev_log_index
        && sent.leader_commit >= index;
    let is_flying = matches!(transit.fate, Fate::InFlight(_)) && !transit.is_duplicate;
    let ahead = cluster.world.flights().iter().take_while(|flight| is_flying && flight.id != transit.id);
    // Count the entries that an earlier message on the same link already shows, to avoid drawing them twice.
    let shown = ahead.filter_map(|flight| match &flight.message {
        Message::AppendEntries(other) if (flight.from, flight.to) == (transit.from, transit.to) => {
            sent.entries.starts_with(&other.entries).then_some(other.entries.len())
        }
        _ => None,
    });
    let new = sent.entries.len() - shown.max().unwrap_or(0);
    // Hide this message if a longer message on the same link shows the same entries.
    let is_longer =
        |other: &Entries| other.entries.len() > sent.entries.len() && other.entries.ends_with(&sent.entries);
    let is_covered = is_flying
        && cluster.world.flights().iter().any(|flight| {
            (flight.from, flight.to) == (transit.from, transit.to)
                && matches!(&flight.message, Message::AppendEntries(other) if is_longer(other))
        });
    if is_doomed
        || is_covered
        || new == 0
        || receiver.log().get(index) == Some(last)
        || index <= receiver.log().base_index()
    {
        return None;
    }
    let color = match last.payload {
        _ if cluster.focus != Focus::Membership => tokens::term_color(last.term),
        Payload::Configuration(it) => members::color(&members::groups(cluster), it.voters),
        _ => Color::Gray,
    };
    // The membership demo draws entries without their text.
    let token = if cluster.focus == Focus::Membership {
        Token::block(18, 18).color(color).style(tokens::entry_style(cluster, index, last))
    } else {
        tokens::entry(cluster, sender, index, last)
    };
    let earlier =
        Token::block(7, 14).style(tokens::entry_style(cluster, sent.prev_log_index.next(), &sent.entries[0]));
    Some(match new - 1 {
        0 => token,
        more => Token::row(std::iter::repeat_n(earlier, more.min(3)).chain([token]))
            .gap(2)
            .color(color)
            .message_label(count(more + 1)),
    })
}

/// Returns the icon for a heartbeat if it confirms a read or the scene shows an election. A new leader's first
/// heartbeats get no icon in an election scene, because they would hide the votes.
fn heartbeat(cluster: Cluster<'_>, transit: &Transit<'_, Message>, sender: &Server) -> Option<Token> {
    let elected = cluster.events.facts_of(facts::ELECTED).next_back();
    let is_first = elected.is_some_and(|fact| fact.step == transit.sent_step);
    let confirms_read = cluster.focus == Focus::Clients && !sender.leader()?.reads.is_empty();
    (confirms_read || cluster.is_about_votes() && !is_first && cluster.ghost.breaches().is_empty())
        .then(|| tokens::heartbeat().scaled(tokens::scale(cluster) * 4 / 5).message_label("heartbeat"))
}
