//! Icons and labels for votes, acknowledgments and log entries. Each looks the same in flight as it does at a server.

use super::{Cluster, Focus};
use crate::demos::raft::asks::X;
use crate::demos::raft::configuration::Servers;
use crate::demos::raft::log::{Entry, LogIndex, Payload, Term};
use crate::demos::raft::server::Server;
use crate::demos::raft::snapshot::Snapshot;
use crate::demos::raft::view::label;
use crate::scene::drawing::{Color, Icon, Style, Token};
use crate::sim::NodeId;

/// A sheet of paper with a folded corner and a check mark. Ballots have no spoken name, because the description counts them.
pub(super) const BALLOT: Icon =
    Icon::filled("", "M2.5 .5h13l6 6v17h-19zM5.5 14l4.7 4.7 8.3-8.6-2.1-2.1-6.2 6.4-2.6-2.5z");

/// The slot of a vote that has not arrived.
pub(super) const BLANK_BALLOT: Icon = Icon::filled("", "M3 1h12.5l5.5 5.5V23H3z");

pub(super) fn term_color(term: Term) -> Color {
    match term.0 {
        0 => Color::Gray,
        number => [Color::Pink, Color::Blue, Color::Gold, Color::Purple][number as usize % 4],
    }
}

/// Returns the scale of the vote and acknowledgment icons, in percent.
pub(super) fn scale(cluster: Cluster<'_>) -> i64 {
    match cluster.focus {
        _ if cluster.world.nodes().len() > 5 => 100,
        Focus::Elections => 130,
        _ => 110,
    }
}

/// Returns the clock badge that marks the server whose election timer expired first.
pub(super) fn timeout(term: Term) -> Token {
    Token::badge(Icon::CLOCK).color(term_color(term))
}

pub(super) fn vote(voter: NodeId, term: Term) -> Token {
    Token::icon(BALLOT).color(term_color(term)).key(format!("vote {voter} {term}"))
}

/// Returns the icon for a pre-vote. It is drawn as an outline, because a pre-vote is not binding.
pub(super) fn pre_vote(voter: NodeId) -> Token {
    Token::icon(BALLOT).color(Color::Gray).style(Style::Outline).key(format!("pre-vote {voter}"))
}

pub(super) fn acknowledgment(follower: NodeId) -> Token {
    Token::badge(Icon::CHECK).color(Color::Green).key(format!("ack {follower}"))
}

pub(super) fn heartbeat() -> Token {
    Token::icon(Icon::HEART).color(Color::Teal)
}

pub(super) fn snapshot(snapshot: &Snapshot) -> Token {
    Token::chip(format!("snapshot x={}", snapshot.store.value(X).0)).color(Color::Gray).key("snapshot")
}

/// Returns the labeled box for a log entry that `server` stores or sends.
pub(super) fn entry(cluster: Cluster<'_>, server: &Server, index: LogIndex, entry: &Entry) -> Token {
    let text = if cluster.focus == Focus::Terms {
        entry.term.to_string()
    } else {
        entry_label(server, index, entry)
    };
    labeled_entry(cluster, text, index, entry)
}

pub(super) fn labeled_entry(cluster: Cluster<'_>, text: String, index: LogIndex, entry: &Entry) -> Token {
    Token::chip(text)
        .color(term_color(entry.term))
        .style(entry_style(cluster, index, entry))
        .key(format!("entry {index} {}", entry.term))
}

pub(super) fn entry_style(cluster: Cluster<'_>, index: LogIndex, entry: &Entry) -> Style {
    match cluster.focus {
        _ if cluster.is_committed(index, entry) => Style::Solid,
        // Dashes would blur entries that are this small.
        Focus::Terms | Focus::Membership => Style::Outline,
        _ => Style::Dashed,
    }
}

/// Returns the label of a log entry, such as `x=3` or `add S4`.
pub(super) fn entry_label(server: &Server, index: LogIndex, entry: &Entry) -> String {
    let Payload::Configuration(new) = entry.payload else { return label(entry) };
    let (_, old) = server.configuration_up_to(index.previous());
    let first = |servers: Servers| servers.iter().next();
    if new.is_joint() {
        "old+new".to_owned()
    } else if old.is_joint() {
        "new".to_owned()
    } else if let Some(id) = first(new.voters.except(old.voters)) {
        format!("{} {id}", if old.learners.has(id) { "promote" } else { "add" })
    } else if let Some(id) = first(old.members().except(new.members())) {
        format!("remove {id}")
    } else {
        first(new.learners.except(old.learners)).map_or_else(|| label(entry), |id| format!("learner {id}"))
    }
}
