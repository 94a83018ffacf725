//! The area with a row for each server: to the right of the ring, or below it.

use super::{Cluster, Focus, ring, units};
use crate::scene::drawing::{Align, Color, Drawing, Rect, Token};
use crate::sim::NodeId;

pub(super) struct Panel {
    pub(super) area: Rect,
    /// The rows, without their names, the headings above them, and the labels below them.
    pub(super) rows: Rect,
    pub(super) row_height: i64,
}

impl Panel {
    pub(super) fn new(drawing: &Drawing, cluster: Cluster<'_>) -> Self {
        let count = units(cluster.servers().count());
        let row_height = drawing.pick((290 / count).min(84), (130 / count).clamp(24, 42));
        let (heading, footer, names) = drawing.pick((34, 66, 36), (20, 38, 26));
        let height = heading + count * row_height + footer;
        let left = if matches!(cluster.focus, Focus::Membership | Focus::Terms) { 456 } else { 496 };
        let area = drawing.pick(
            Rect::new(left, (420 - height) / 2, 874 - left, height),
            Rect::new(4, 440 - height, 352, height),
        );
        let rows = Rect::new(area.x + names, area.y + heading, area.width - names, count * row_height);
        Self { area, rows, row_height }
    }

    /// The row of one server.
    pub(super) fn row(&self, id: NodeId) -> Rect {
        Rect::new(
            self.rows.x,
            self.rows.y + i64::from(id.0) * self.row_height,
            self.rows.width,
            self.row_height,
        )
    }

    pub(super) fn heading_y(&self, drawing: &Drawing) -> i64 {
        self.rows.y - drawing.pick(15, 10)
    }

    pub(super) fn footer_y(&self, drawing: &Drawing) -> i64 {
        self.rows.bottom() + drawing.pick(16, 10)
    }

    pub(super) fn draw_names(&self, drawing: &mut Drawing, cluster: Cluster<'_>) {
        for server in cluster.servers() {
            let name = Token::text(server.id.to_string()).bold().color(ring::role_color(cluster, server));
            let name = name.faded(!cluster.world.is_up(server.id)).align(Align::Start);
            drawing.put(name, (self.area.x, self.row(server.id).center().y));
        }
    }

    /// Explains marks in the last line. Those that would reach beyond `right` are left out.
    pub(super) fn legend(&self, drawing: &mut Drawing, right: i64, marks: Vec<(Token, String)>) {
        let (mut x, y) = (self.area.x, self.area.bottom() - drawing.pick(14, 10));
        for (mark, meaning) in marks {
            let item = Token::row([mark, Token::note(meaning)]).color(Color::Gray).align(Align::Start);
            if x + drawing.size_of(&item).0 <= right {
                x = drawing.put(item, (x, y)).right() + drawing.pick(16, 9);
            }
        }
    }
}
