//! Draws the log of one server in a membership scene.

use super::members::{self, Group};
use super::row::Row;
use super::{Cluster, facts, tokens};
use crate::demos::raft::log::{LogIndex, Payload};
use crate::demos::raft::server::Server;
use crate::scene::drawing::{Align, Color, Drawing, Point, Rect, Style, Token};

/// The number of log indexes that are drawn.
const WINDOW: u32 = 5;

/// Draws the end of a server's log as small squares, with a pale one for each entry that the leader has yet to send.
/// Configuration entries are colored, and the current one is labeled in the leader's log, or in every log
/// while there is no leader.
pub(super) fn draw(
    drawing: &mut Drawing,
    cluster: Cluster<'_>,
    row: &Row,
    groups: &[Group],
    server: &Server,
) {
    let (id, log, last) = (server.id, server.log(), cluster.last_index().0);
    let (step, hidden) = (drawing.pick((row.pitch / 7).min(30), 13), last.saturating_sub(WINDOW));
    let left = step * i64::from((last - hidden).max(1) - 1) / 2;
    let origin =
        drawing.pick(Point { x: row.at(id).x - left, y: 170 }, Point { x: 196, y: row.at(id).y - 8 });
    let cell = |index: u32| {
        Rect::around(origin.offset(i64::from(index - hidden - 1) * step, 0), step - 3, step.min(20) + 1)
    };
    let is_distinct = cluster.leader().is_none_or(|it| it.id == id);
    let leader = cluster.leader().filter(|it| it.configuration.members().has(id));
    let expected = leader.map_or(0, |it| it.log().last_index().0).max(log.last_index().0);
    let is_labeled = hidden > 0 || row.order[0] == id;
    if expected > 0 && is_labeled && drawing.pick(true, false) {
        let earlier = if log.base_index().0 >= hidden { 0 } else { hidden.min(log.last_index().0) };
        let words = if earlier > 0 { format!("+{earlier}") } else { "log".to_owned() };
        drawing.put(Token::note(words).align(Align::End), origin.offset(-step / 2 - 3, 0));
    } else if expected > 0 && row.order[0] == id {
        drawing.put(Token::note("log").align(Align::Start), origin.offset(-5, -18));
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
                let x = area.center().x.min(row.at(id).x + row.pitch / 2 - 60);
                drawing.put(name, drawing.pick((x, 192), (220, origin.y + 18)));
            }
            drawing.hold(id, block.style(style).key(format!("entry {index} {}", entry.term)), area.center());
        } else if index.0 <= expected {
            drawing.put(block.style(Style::Outline).faded(true), area.center());
        }
    }
}
