//! The area to the right of the ring, or below it. It has room for a row for each server.

use super::{Cluster, Focus, ring, units};
use crate::scene::drawing::{Align, Drawing, Rect, Token};
use crate::sim::NodeId;

pub(super) struct Panel {
    pub(super) area: Rect,
    /// The rows, without their names, the headings above them, and the phrase below them.
    pub(super) rows: Rect,
    pub(super) row_height: i64,
}

impl Panel {
    pub(super) fn new(drawing: &Drawing, cluster: Cluster<'_>) -> Self {
        let count = units(cluster.servers().count());
        let row_height = drawing.pick((290 / count).min(90), (120 / count).clamp(24, 40));
        let (heading, footer, names) = drawing.pick((40, 62, 38), (20, 34, 26));
        let height = heading + count * row_height + footer;
        let left = match cluster.focus {
            Focus::Terms => 456,
            Focus::Clients => 506,
            Focus::Elections | Focus::Membership => 560,
        };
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

    pub(super) fn draw_names(&self, drawing: &mut Drawing, cluster: Cluster<'_>) {
        for server in cluster.servers() {
            let name = Token::text(server.id.to_string()).bold().color(ring::role_color(cluster, server));
            let name = name.faded(!cluster.world.is_up(server.id)).align(Align::Start);
            drawing.put(name, (self.area.x, self.row(server.id).center().y));
        }
    }
}
