//! The panel, which is next to the ring and has a row for each server.

use super::{Cluster, Focus, ring, units};
use crate::demos::raft::configuration::Servers;
use crate::scene::drawing::{Align, Color, Drawing, Point, Rect, Style, Token};
use crate::sim::NodeId;

pub(super) struct Panel {
    pub(super) area: Rect,
    /// The area of the rows, excluding their names, the headings above them, and the headline below them.
    pub(super) rows: Rect,
    pub(super) row_height: i64,
}

impl Panel {
    pub(super) fn new(drawing: &Drawing, cluster: Cluster<'_>) -> Self {
        let (focus, count) = (cluster.focus, units(cluster.servers().count()));
        let row_height = drawing.pick((280 / count).min(60), (120 / count).clamp(24, 40));
        let (heading, footer, names) = drawing.pick((40, 62, 38), (20, 34, 26));
        let height = heading + count * row_height + footer;
        let left = match focus {
            Focus::Terms => 456,
            Focus::Clients => 476,
            Focus::Elections | Focus::Membership => 560,
        };
        let area = drawing.pick(
            Rect::new(left, (420 - height) / 2, 874 - left, height),
            Rect::new(4, 440 - height, 352, height),
        );
        let rows = Rect::new(area.x + names, area.y + heading, area.width - names, count * row_height);
        Self { area, rows, row_height }
    }

    /// Returns the area of a server's row.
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

    /// Returns the center of the headline below the rows.
    pub(super) fn footer(&self, drawing: &Drawing) -> Point {
        (self.area.center().x, self.rows.bottom() + drawing.pick(36, 18)).into()
    }

    /// Outlines the rows of `servers` in the column with this left edge and width.
    pub(super) fn outline(
        &self,
        drawing: &mut Drawing,
        servers: Servers,
        (x, width): (i64, i64),
        color: Color,
    ) {
        let members: Vec<NodeId> = servers.iter().collect();
        for run in members.chunk_by(|a, b| a.0 + 1 == b.0) {
            let rows = self.row(run[0]).union(self.row(run[run.len() - 1]));
            drawing.region(Rect::new(x, rows.y, width, rows.height), color, Style::Outline);
        }
    }

    /// Repeats a server's name at the start of its row.
    pub(super) fn label_row(&self, drawing: &mut Drawing, cluster: Cluster<'_>, id: NodeId) {
        let (row, is_up) = (self.row(id), cluster.world.is_up(id));
        let color = cluster.server(id).map_or(Color::Gray, |server| ring::role_color(cluster, server));
        let name = Token::text(id.to_string()).bold().color(color).faded(!is_up);
        drawing.put(name.align(Align::Start), (self.area.x, row.center().y));
    }
}
