//! Draws a membership change: the old and the new majority around the servers, each voter's ballot, and the logs.

use super::members::{self, Group};
use super::phrase::Phrase;
use super::seats::Seats;
use super::{Cluster, facts, tokens};
use crate::demos::raft::log::{LogIndex, Payload};
use crate::demos::raft::server::Server;
use crate::scene::drawing::{Align, Color, Drawing, Line, Point, Rect, Style, Token};
use crate::sim::NodeId;

/// The number of log indexes that are drawn.
const WINDOW: u32 = 5;

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, seats: &Seats, groups: &[Group]) {
    let is_shared = |id: NodeId| groups.iter().filter(|group| group.majority.has(id)).count() == 2;
    for (group, is_first) in groups.iter().zip([true, false]) {
        majority(drawing, seats, group, is_first, &is_shared);
    }
    for server in cluster.servers() {
        vote(drawing, cluster, seats, groups, server.id, is_shared(server.id));
        log(drawing, cluster, seats, groups, server);
    }
    let (Some(phrase), Some(server)) = (Phrase::of(cluster), members::reference(cluster)) else { return };
    if drawing.pick(members::outcome(cluster).as_ref() == Some(&phrase), false) {
        drawing.put(phrase.detail(), (seats.of(server.id).at.x.clamp(100, 780), 404));
    } else {
        phrase.line(drawing, drawing.pick((440, 404), (180, 424)).into(), 100);
    }
}

/// Draws a voter's ballot, or a note for a member that has no vote.
fn vote(
    drawing: &mut Drawing,
    cluster: Cluster<'_>,
    seats: &Seats,
    groups: &[Group],
    id: NodeId,
    is_shared: bool,
) {
    let (seat, is_wide) = (seats.of(id).at, drawing.pick(true, false));
    let at = drawing.pick(Point { y: 116, ..seat }, Point { x: 268, ..seat });
    let Some(group) =
        groups.iter().rfind(|it| it.majority.has(id)).or(groups.iter().rfind(|it| it.voters.has(id)))
    else {
        if is_wide && cluster.leader().is_some_and(|it| it.configuration.learners.has(id)) {
            drawing.put(Token::note("no vote"), at);
        }
        return;
    };
    let color = if is_shared { Color::Ink } else { group.color };
    let ballot = Token::icon(tokens::BALLOT).color(color).scaled(drawing.pick(165, 135));
    drawing.hold(id, ballot.highlighted(is_shared).key(format!("ballot {id}")), at);
    if is_wide && is_shared && !seats.is_crowded {
        drawing.put(Token::text("both need this vote").bold(), at.offset(0, -38));
    }
}

/// Outlines one majority of a group. The two groups' outlines have different edges, so that their overlap is visible.
fn majority(
    drawing: &mut Drawing,
    seats: &Seats,
    group: &Group,
    is_first: bool,
    is_shared: &dyn Fn(NodeId) -> bool,
) {
    let (near, far) =
        if is_first { drawing.pick((12, 266), (24, 356)) } else { drawing.pick((56, 310), (32, 351)) };
    let reach = seats.pitch() / 2 - if is_first { drawing.pick(4, 1) } else { drawing.pick(10, 4) };
    let (title, size, order) = (group.title(), group.size(), seats.order());
    let mut is_titled = false;
    for run in order.split(|id| !group.majority.has(*id)) {
        let (Some(&first), Some(&last)) = (run.first(), run.last()) else { continue };
        let (from, to) = (seats.of(first).at, seats.of(last).at);
        let area = drawing.pick(
            Rect::new(from.x - reach, near, (to.x + reach).min(874) - from.x + reach, far - near),
            Rect::new(near, from.y - reach, far - near, to.y - from.y + 2 * reach),
        );
        drawing.region(area, group.color, Style::Outline);
        if std::mem::replace(&mut is_titled, true) {
            continue;
        }
        // On a phone, the title is beside a server that only this majority contains.
        let beside =
            run.iter().copied().find(|id| !is_shared(*id)).unwrap_or(if is_first { first } else { last });
        let words = drawing.pick(format!("{title}: {size}"), format!("{}\n{size}", title.replace(' ', "\n")));
        let scale = drawing.pick(if area.width > 220 { 120 } else { 94 }, 100);
        let at =
            drawing.pick((area.center().x, if is_first { 34 } else { 288 }), (317, seats.of(beside).at.y));
        drawing.put(Token::text(words).bold().color(group.color).scaled(scale), at);
    }
}

/// Draws the end of a server's log as small squares, with a pale one for each entry that the leader has yet to send.
/// Configuration entries are colored. The current one is labeled on the leader, and on any server that has another.
fn log(drawing: &mut Drawing, cluster: Cluster<'_>, seats: &Seats, groups: &[Group], server: &Server) {
    let (id, log, last) = (server.id, server.log(), cluster.last_index().0);
    let (step, hidden) = (drawing.pick((seats.pitch() / 9).min(26), 12), last.saturating_sub(WINDOW));
    let origin = drawing
        .pick(Point { x: seats.of(id).at.x - step * 2, y: 342 }, Point { x: 186, y: seats.of(id).at.y - 8 });
    let cell = |index: u32| {
        Rect::around(origin.offset(i64::from(index - hidden - 1) * step, 0), step - 3, step.min(20) + 1)
    };
    let is_distinct =
        members::reference(cluster).is_none_or(|it| it.id == id || it.configuration != server.configuration);
    let leader = cluster.leader().filter(|it| it.configuration.members().has(id));
    let expected = leader.map_or(0, |it| it.log().last_index().0).max(log.last_index().0);
    let is_labeled = hidden > 0 || seats.order()[0] == id;
    if expected > 0 && is_labeled && drawing.pick(true, false) {
        let earlier = hidden.min(log.last_index().0);
        let words = if earlier > 0 { format!("+{earlier}") } else { "log".to_owned() };
        drawing.put(Token::note(words).align(Align::End), origin.offset(-step / 2 - 3, 0));
    }
    if let Some(snapshot) = log.snapshot().filter(|it| it.last_index.0 > hidden) {
        let (area, chip) =
            (cell(hidden + 1).union(cell(snapshot.last_index.0)), tokens::snapshot(snapshot).scaled(90));
        let block = Token::block(area.width, area.height).color(Color::Gray).key("snapshot");
        let token = if drawing.size_of(&chip).0 <= area.width { chip.min_size(area.width, 0) } else { block };
        let is_new = cluster.since_last_append(facts::INSTALLED).any(|fact| fact.node == id);
        drawing.hold(id, token.highlighted(is_new), area.center());
    }
    for index in (hidden.max(log.base_index().0) + 1..=last).map(LogIndex) {
        let area = cell(index.0);
        let block = Token::block(area.width, area.height).color(Color::Gray);
        if cluster.is_violation(id, index) {
            drawing.region(area.grown(3), Color::Red, Style::Outline);
        }
        if let Some(entry) = log.get(index) {
            let style = tokens::entry_style(cluster, index, entry);
            let color = match entry.payload {
                Payload::Configuration(it) => members::color(groups, it.voters),
                _ => Color::Gray,
            };
            let block = block.color(color);
            if index == server.configuration_index && is_distinct {
                let name = Token::text(tokens::entry_label(server, index, entry)).bold().color(color);
                let at =
                    drawing.pick((area.center().x.min(seats.of(id).at.x + 16), 376), (210, origin.y + 18));
                drawing.put(name, at);
                if drawing.pick(true, false) {
                    drawing.line(Line::new(area.center().offset(0, 10), (area.center().x, 365)).color(color));
                }
            }
            drawing.hold(id, block.style(style).key(format!("entry {index} {}", entry.term)), area.center());
        } else if index.0 <= expected {
            drawing.put(block.style(Style::Outline).faded(true), area.center());
        }
    }
}
