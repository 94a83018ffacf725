//! Draws the majorities of a membership change as outlines around the rows of their servers.

use super::members::Group;
use super::panel::Panel;
use super::seats::Seats;
use crate::demos::raft::configuration::Servers;
use crate::scene::drawing::{Color, Drawing, Point, Rect, Style, Token};
use crate::sim::NodeId;

/// The x coordinate of the labels' centers in a wide drawing.
const LABEL_X: i64 = 797;

pub(super) fn draw(drawing: &mut Drawing, panel: &Panel, seats: &Seats, groups: &[Group]) {
    for (place, group) in (0..).zip(groups) {
        outline(drawing, panel, seats, group, place);
    }
    if drawing.pick(false, true) {
        return cards(drawing, groups);
    }
    let shared = match groups {
        [old, new] => old.majority.and(new.majority),
        _ => Servers::NONE,
    };
    let mut labeled = Servers::NONE;
    for group in groups.iter().rev() {
        let free = group.majority.except(labeled);
        let Some(id) = free.except(shared).iter().next().or(free.iter().next()) else { continue };
        labeled = labeled.with(id);
        let scale = if panel.row_height < 64 { 120 } else { 200 };
        drawing.put(label(group, scale), (LABEL_X, panel.row(id).center().y));
    }
    if let Some(id) = shared.except(labeled).iter().next() {
        let chip = Token::chip("overlap").color(Color::Ink).scaled(120);
        drawing.put(chip, (LABEL_X, panel.row(id).center().y));
    }
}

/// Outlines each run of adjacent rows in a group's majority. The second group's outline is wider, so that both borders
/// stay visible where they overlap.
fn outline(drawing: &mut Drawing, panel: &Panel, seats: &Seats, group: &Group, place: i64) {
    let members: Vec<NodeId> = group.majority.iter().collect();
    for run in members.chunk_by(|a, b| a.0 + 1 == b.0) {
        let rows = panel.row(run[0]).union(panel.row(run[run.len() - 1]));
        let outset = place * drawing.pick(6, 3);
        let left = seats.of(run[0]).at.x - seats.disc / 2 - drawing.pick(10, 5) - outset;
        let area = Rect::new(left, rows.y + 2, drawing.pick(870, 355) + outset - left, rows.height - 4);
        drawing.region(area, group.color, Style::Outline);
    }
}

fn label(group: &Group, scale: i64) -> Token {
    let parts = [Token::text(group.title()).bold(), Token::text(group.size()).bold().scaled(scale)];
    Token::column(parts).gap(0).color(group.color)
}

/// Draws the groups' labels as cards above the rows, for a narrow drawing.
fn cards(drawing: &mut Drawing, groups: &[Group]) {
    let count = super::units(groups.len());
    for (place, group) in (0..).zip(groups) {
        let center = Point { x: 180 + (2 * place + 1 - count) * 80, y: 33 };
        drawing.region(Rect::around(center, 148, 58), group.color, Style::Outline);
        drawing.put(label(group, 190), center);
    }
}
