//! Draws the votes or acknowledgments that have been collected toward a majority of each configuration.

use super::members::{self, Group};
use super::phrase::Phrase;
use super::row::Row;
use super::tally::{Kind, Tally};
use super::{Cluster, tokens};
use crate::demos::raft::configuration::Servers;
use crate::demos::raft::message::Message;
use crate::demos::raft::server::{Role, Server};
use crate::scene::drawing::{Align, Color, Drawing, Fate, Icon, Rect, Style, Token, Transit};
use crate::sim::NodeId;

/// Returns the candidates of the latest term with their votes, including a winner that has not yet appended a change.
fn candidacies(cluster: Cluster<'_>) -> Vec<Tally<'_>> {
    let term = cluster.running().map(Server::term).max();
    let latest = cluster.running().filter(|server| Some(server.term()) == term);
    latest.filter_map(|server| Tally::of(cluster, server)).filter(|it| it.kind == Kind::Votes).collect()
}

/// Returns the headline of an election between candidates that use different configurations.
pub(super) fn contest(cluster: Cluster<'_>) -> Option<Phrase> {
    let all = candidacies(cluster);
    let is_mixed = all.iter().any(|it| it.server.configuration != all[0].server.configuration);
    (is_mixed && cluster.ghost.breaches().is_empty()).then(|| {
        if all.iter().any(Tally::has_succeeded) {
            Phrase::new("one leader", "the majorities overlap", Color::Green)
        } else {
            Phrase::new("two candidates", "", Color::Ink)
        }
    })
}

/// Returns whether a candidate can get this server's vote: the server is a follower among the candidate's voters, and
/// its log is no more recent than the candidate's.
fn can_vote(server: &Server, candidate: &Server) -> bool {
    let end = |it: &Server| (it.log().last_term(), it.log().last_index());
    matches!(server.role, Role::Follower { .. })
        && candidate.configuration.electors().has(server.id)
        && end(candidate) >= end(server)
}

/// Returns whether candidates with different configurations compete for this server's vote.
pub(super) fn is_deciding(cluster: Cluster<'_>, server: &Server) -> bool {
    contest(cluster).is_some() && candidacies(cluster).iter().all(|it| can_vote(server, it.server))
}

/// Draws a message of the latest election in its candidate's color. Votes remain as arrows, and so does a deciding
/// server's refusal. Returns `false` for any other message.
pub(super) fn trace(drawing: &mut Drawing, cluster: Cluster<'_>, transit: &Transit<'_, Message>) -> bool {
    let is_request = matches!(transit.message, Message::RequestVote { .. });
    if !is_request && !matches!(transit.message, Message::Vote { .. }) || transit.fate == Fate::Lost {
        return false;
    }
    let (candidate, voter) = if is_request { (transit.from, transit.to) } else { (transit.to, transit.from) };
    let all = candidacies(cluster);
    let Some(tally) =
        all.iter().find(|it| it.server.id == candidate && it.server.term() == transit.message.term())
    else {
        return false;
    };
    let is_deciding = cluster.server(voter).is_some_and(|it| is_deciding(cluster, it));
    let (color, is_flying) = (color(cluster, tally), transit.fate != Fate::Delivered);
    let token = match transit.message {
        _ if !is_flying && (is_request || !cluster.events.is_connected(candidate, voter)) => return true,
        Message::RequestVote { .. } if cluster.server(voter).is_some_and(|it| can_vote(it, tally.server)) => {
            Some(Token::badge(Icon::QUESTION).color(color).message_label("vote?"))
        }
        Message::Vote { granted: true, .. } => Some(ballot(cluster, tally, voter)),
        Message::Vote { .. } if is_deciding => {
            Some(Token::badge(Icon::CROSS).color(Color::Ink).message_label("already voted"))
        }
        _ if is_flying => None,
        _ => return true,
    };
    drawing.message(transit, token.map(|it| it.scaled(drawing.pick(130, 100))));
    true
}

/// Returns the color of the configuration that the candidate uses.
fn color(cluster: Cluster<'_>, tally: &Tally<'_>) -> Color {
    members::color(&members::groups(cluster), tally.server.configuration.voters)
}

/// Returns a vote in the color of its candidate's configuration.
fn ballot(cluster: Cluster<'_>, tally: &Tally<'_>, voter: NodeId) -> Token {
    tokens::vote(voter, tally.server.term()).color(color(cluster, tally))
}

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, row: &Row, groups: &[Group]) {
    let (all, is_wide) = (candidacies(cluster), drawing.pick(true, false));
    let copies = Tally::focal(cluster).filter(|it| it.kind == Kind::Copies);
    for (group, is_first) in groups.iter().zip([true, false]) {
        let counts = |it: &&Tally<'_>| {
            [it.server.configuration.voters, it.server.configuration.outgoing].contains(&group.voters)
        };
        let tally = all.iter().chain(&copies).filter(counts).max_by_key(|it| it.members.count());
        let (tally, counted) = match tally {
            _ if group.disjoint.is_some() => (None, group.disjoint.unwrap_or(Servers::NONE)),
            Some(tally) if groups.len() == 1 && tally.has_succeeded() => continue,
            Some(tally) => (Some(tally), tally.counted(cluster).and(group.voters)),
            None => continue,
        };
        let needed = group.voters.count() / 2 + 1;
        // Each rival's outline also includes the servers whose votes it can hope for.
        let rival = tally.filter(|_| contest(cluster).is_some());
        let hoped = cluster.running().filter(|it| rival.is_some_and(|tally| can_vote(it, tally.server)));
        outline(drawing, row, hoped.fold(counted, |set, it| set.with(it.id)), group.color, is_first);
        let slots = slots(cluster, group, tally, counted, is_wide);
        let size = Token::text(format!("{} of {}", counted.count(), group.voters.count())).bold();
        if is_wide {
            let x = if is_first { 140 } else { 740 };
            drawing.put(slots, (x, 352));
            if rival.is_some() {
                drawing.put(
                    Token::text(format!("{} majority", group.name)).bold().color(group.color).scaled(115),
                    (x, 292),
                );
            }
            let verdict = match tally {
                _ if counted.count() < needed => Token::text(format!("needs {needed}")),
                Some(it) if it.kind == Kind::Votes && it.has_succeeded() => {
                    Token::text("elected").bold().color(Color::Green)
                }
                _ => Token::text("is a majority"),
            };
            drawing.put(Token::row([size, verdict]).gap(12).color(group.color).scaled(125), (x, 403));
        } else {
            let mut own =
                row.order.iter().copied().filter(|id| group.disjoint.unwrap_or(group.voters).has(*id));
            let Some(beside) = (if is_first { own.next() } else { own.next_back() }) else { continue };
            let name = (!group.name.is_empty()).then(|| Token::text(&group.name).bold());
            let parts = name.into_iter().chain([slots, size]);
            drawing.put(Token::column(parts).gap(0).color(group.color), (311, row.at(beside).y));
        }
    }
}

/// Outlines the servers that count toward a majority. The two groups' outlines have different edges, so that their
/// overlap is visible.
fn outline(drawing: &mut Drawing, row: &Row, servers: Servers, color: Color, is_first: bool) {
    let (inset, reach) = if is_first { (7, row.pitch * 2 / 5 - 4) } else { (0, row.pitch * 2 / 5 + 2) };
    for (from, to) in row.runs(servers) {
        let area = drawing.pick(
            Rect::new(from.x - reach, 116 + inset, to.x - from.x + 2 * reach, 152 - 2 * inset),
            Rect::new(46 + inset, from.y - reach, 226 - 2 * inset, to.y - from.y + 2 * reach),
        );
        drawing.region(area, color, Style::Outline);
    }
}

/// Returns a slot for each server of a majority, filled with that server's vote or acknowledgment if it has arrived.
fn slots(
    cluster: Cluster<'_>,
    group: &Group,
    tally: Option<&Tally<'_>>,
    counted: Servers,
    is_wide: bool,
) -> Token {
    let needed = group.voters.count() as usize / 2 + 1;
    let scale = (if is_wide { 150 } else { 68 }) * 4 / i64::from(counted.count().max(4));
    let named = |token: Token, id: NodeId| {
        let name = is_wide.then(|| Token::text(id.to_string()).bold().color(Color::Ink));
        Token::column([token].into_iter().chain(name)).gap(2)
    };
    let filled = |id: NodeId| {
        let token = match tally {
            Some(tally) if tally.kind == Kind::Votes => ballot(cluster, tally, id),
            None => Token::icon(Icon::DOT).color(group.color),
            _ => Token::badge(Icon::CHECK).color(group.color).key(format!("{} ack {id}", group.name)),
        };
        named(token.scaled(scale), id)
    };
    let mut slots: Vec<Token> = counted.iter().map(filled).collect();
    let empty = Token::icon(tokens::BLANK_BALLOT).color(group.color).style(Style::Dashed).scaled(scale);
    // The vote that a rival has received is crossed out.
    let taken = cluster.running().filter(|it| {
        is_wide
            && is_deciding(cluster, it)
            && it.persistent.voted_for.is_some_and(|id| tally.is_some_and(|it| it.server.id != id))
    });
    let crossed = |it: &Server| named(empty.clone().with_badge(Icon::CROSS, Color::Ink), it.id);
    slots.extend(taken.map(crossed).take(needed.saturating_sub(slots.len())));
    slots.resize(needed.max(slots.len()), empty);
    Token::row(slots).gap(if is_wide { 10 } else { 1 }).align_parts(Align::Start)
}
