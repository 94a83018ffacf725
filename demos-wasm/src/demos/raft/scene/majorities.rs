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
            Some(Token::badge(Icon::CROSS).color(Color::Ink).message_label("denied"))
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

/// The progress of one configuration toward a majority.
struct Count<'a> {
    group: &'a Group,
    /// The election or commit that is being counted, or `None` if the majority is only a possible one.
    tally: Option<&'a Tally<'a>>,
    counted: Servers,
    /// Whether the count belongs to one of two candidates with different configurations.
    is_rival: bool,
    is_first: bool,
}

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, row: &Row, groups: &[Group]) {
    let mut tallies = candidacies(cluster);
    tallies.extend(Tally::focal(cluster).filter(|it| it.kind == Kind::Copies));
    for (group, is_first) in groups.iter().zip([true, false]) {
        let uses_group = |it: &&Tally<'_>| {
            [it.server.configuration.voters, it.server.configuration.outgoing].contains(&group.voters)
        };
        let tally = tallies.iter().filter(uses_group).max_by_key(|it| it.members.count());
        let (tally, counted) = match (group.disjoint, tally) {
            (Some(majority), _) => (None, majority),
            (None, Some(it)) if groups.len() > 1 || !it.has_succeeded() => {
                (tally, it.counted(cluster).and(group.voters))
            }
            (None, _) => continue,
        };
        let count = Count { group, tally, counted, is_rival: contest(cluster).is_some(), is_first };
        count.outline(drawing, cluster, row);
        count.summary(drawing, cluster, row);
    }
}

impl Count<'_> {
    fn needed(&self) -> u32 {
        self.group.voters.count() / 2 + 1
    }

    /// Outlines the servers that are counted and, for a rival, those whose votes it can hope for. The outline is dashed
    /// until a majority is counted. The two groups' outlines have different edges, so that their overlap is visible.
    fn outline(&self, drawing: &mut Drawing, cluster: Cluster<'_>, row: &Row) {
        let is_hoped = |it: &&Server| self.is_rival && self.tally.is_some_and(|own| can_vote(it, own.server));
        let servers = cluster.running().filter(is_hoped).fold(self.counted, |set, it| set.with(it.id));
        let inset = if self.is_first { 8 } else { 0 };
        let reach = drawing.pick(row.pitch.min(170) * 2 / 5 + 2, row.pitch / 2) - inset;
        let top = if self.is_rival { 84 } else { 116 } + inset;
        let style = if self.counted.count() < self.needed() { Style::Dashed } else { Style::Outline };
        for (run, (from, to)) in row.runs(servers).into_iter().enumerate().filter(|_| servers.count() > 1) {
            let area = drawing.pick(
                Rect::new(from.x - reach, top, to.x - from.x + 2 * reach, 268 - inset - top),
                Rect::new(46 + inset, from.y - reach, 226 - 2 * inset, to.y - from.y + 2 * reach),
            );
            drawing.region(area, self.group.color, style);
            if drawing.pick(self.is_rival && run == 0 && area.width > 200, false) {
                let title =
                    Token::text(format!("needed by {}", self.tally.map_or(NodeId(0), |it| it.server.id)))
                        .bold()
                        .color(self.group.color);
                let x = if self.is_first { area.x + 80 } else { area.right() - 84 };
                drawing.put(title.scaled(120), (x, 114));
            }
        }
    }

    /// Draws the slots with the count: below the row in a wide drawing, and beside the column in a narrow one.
    fn summary(&self, drawing: &mut Drawing, cluster: Cluster<'_>, row: &Row) {
        let (group, slots) = (self.group, self.slots(cluster, drawing.pick(true, false)));
        let size = Token::text(format!("{} of {}", self.counted.count(), group.voters.count())).bold();
        if drawing.pick(false, true) {
            let mut own = row.order.iter().filter(|id| group.disjoint.unwrap_or(group.voters).has(**id));
            let Some(&beside) = (if self.is_first { own.next() } else { own.next_back() }) else { return };
            let name = (!group.name.is_empty()).then(|| Token::text(&group.name).bold());
            let parts = name.into_iter().chain([slots, size]);
            drawing.put(Token::column(parts).gap(0).color(group.color), (311, row.at(beside).y));
            return;
        }
        let (x, y) = (if self.is_first { 140 } else { 740 }, if self.is_rival { 326 } else { 352 });
        let verdict = match self.tally {
            _ if self.counted.count() < self.needed() => Token::text(format!("needs {}", self.needed())),
            Some(it) if it.kind == Kind::Votes && it.has_succeeded() => {
                Token::text("elected").bold().color(Color::Green)
            }
            _ => Token::text("is a majority"),
        };
        drawing.put(slots, (x, y));
        drawing.put(Token::row([size, verdict]).gap(12).color(group.color).scaled(125), (x, y + 51));
    }

    /// Returns the votes or acknowledgments that have arrived, followed by the empty slots that a majority still needs.
    fn slots(&self, cluster: Cluster<'_>, is_wide: bool) -> Token {
        let (color, scale) = (self.group.color, if is_wide { 150 } else { 68 });
        let scale = scale * 4 / i64::from(self.counted.count().max(4));
        let named = |token: Token, id: NodeId| {
            let name = is_wide.then(|| Token::text(id.to_string()).bold().color(Color::Ink));
            Token::column([token.scaled(scale)].into_iter().chain(name)).gap(2)
        };
        let filled = |id: NodeId| match self.tally {
            Some(tally) if tally.kind == Kind::Votes => ballot(cluster, tally, id),
            Some(_) => Token::badge(Icon::CHECK).color(color).key(format!("{} ack {id}", self.group.name)),
            None => Token::icon(Icon::DOT).color(color),
        };
        let empty = Token::icon(tokens::BLANK_BALLOT).color(color).style(Style::Dashed);
        let mut slots: Vec<Token> = self.counted.iter().map(|id| named(filled(id), id)).collect();
        slots.resize(slots.len().max(self.needed() as usize), empty.scaled(scale));
        Token::row(slots).gap(if is_wide { 10 } else { 1 }).align_parts(Align::Start)
    }
}
