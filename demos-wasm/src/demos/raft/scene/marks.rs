//! Marks on the logs: the quorum of the latest entry, the commit indexes, and a new server's progress.

use super::Cluster;
use super::panel::Panel;
use super::tally::{Kind, Tally};
use crate::demos::raft::log::LogIndex;
use crate::demos::raft::server::Server;
use crate::scene::drawing::{Align, Color, Drawing, Line, Rect, Style, Token};
use crate::sim::NodeId;

/// Outlines the copies of the latest entry that the leader counts toward a quorum. `column` returns the left edge and
/// width of a log index's column.
pub(super) fn quorum(
    drawing: &mut Drawing,
    cluster: Cluster<'_>,
    panel: &Panel,
    column: impl Fn(LogIndex) -> Option<(i64, i64)>,
) {
    let tally =
        Tally::focal(cluster).filter(|it| it.kind == Kind::Copies && cluster.ghost.breaches().is_empty());
    let Some(tally) = tally else { return };
    let Some((x, width)) = column(tally.server.log().last_index()) else { return };
    let color = if tally.has_succeeded() { Color::Green } else { Color::Gray };
    let members: Vec<NodeId> = tally.counted(cluster).iter().collect();
    for run in members.chunk_by(|a, b| a.0 + 1 == b.0) {
        let rows = panel.row(run[0]).union(panel.row(run[run.len() - 1]));
        drawing.region(
            Rect::new(x + 2, rows.y, width + drawing.pick(2, 0), rows.height),
            color,
            Style::Outline,
        );
    }
}

/// Draws a bar after the last entry that each server knows to be committed, and a legend for the bars. Returns the
/// width that the legend takes from the footer.
pub(super) fn commit_indexes(
    drawing: &mut Drawing,
    cluster: Cluster<'_>,
    panel: &Panel,
    column: impl Fn(LogIndex) -> Option<(i64, i64)>,
) -> i64 {
    let bar = |height| Token::block(5, height).color(Color::Green);
    let edges: Vec<_> = cluster.running().filter_map(|it| Some((it.id, column(it.commit_index)?))).collect();
    for &(id, (x, width)) in &edges {
        let token = bar((panel.row_height * 3 / 5).min(28)).key("commit index");
        drawing.hold(id, token, (x + width - drawing.pick(5, 1), panel.row(id).center().y));
    }
    if edges.is_empty() {
        return 0;
    }
    let y = panel.footer(drawing).y;
    let words = Token::note(drawing.pick("known to be\ncommitted", "known\ncommit"));
    drawing.put(Token::row([bar(22), words]).gap(6).align(Align::Start), (panel.area.x, y - 1)).width
}

/// Shows whether a learner is still catching up with the committed entries or has caught up. `cells` holds the area of
/// each visible log index.
pub(super) fn catch_up(
    drawing: &mut Drawing,
    cluster: Cluster<'_>,
    server: &Server,
    cells: Vec<(LogIndex, Rect)>,
) {
    let Some(leader) = cluster.leader() else { return };
    let (_, committed) = leader.configuration_up_to(leader.commit_index);
    let is_learner = leader.configuration.learners.or(committed.learners).has(server.id);
    let row = cells.into_iter().filter(|(index, _)| *index <= leader.commit_index).map(|(_, cell)| cell);
    let Some(area) = row.reduce(Rect::union).filter(|_| is_learner && cluster.world.is_up(server.id)) else {
        return;
    };
    let y = area.bottom() + drawing.pick(10, 10);
    let (words, color) = if server.log().last_index() >= leader.commit_index {
        ("caught up", Color::Green)
    } else {
        ("catching up", Color::Ink)
    };
    let label = Token::text(words).bold().color(color);
    let half = drawing.size_of(&label).0 / 2 + 6;
    // In a crowded column, the label would touch the next row.
    if cluster.servers().count() > 5 || area.width < 2 * half {
        return;
    }
    let center = area.center().x;
    drawing.put(label, (center, y));
    if area.width > 2 * half + 40 {
        drawing.line(Line::new((area.x, y), (center - half, y)).color(color));
        drawing.line(Line::new((center + half, y), (area.right(), y)).color(color).arrow());
    }
}
