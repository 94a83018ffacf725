//! The panel, which has a row for each server, and the arrangement of the servers around it.

use super::{Cluster, Focus, ring, units};
use crate::scene::drawing::{Align, Color, Drawing, Point, Rect, Token};
use crate::sim::NodeId;

/// Where the servers are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Formation {
    /// The servers form a ring next to the panel, whose rows are labeled with their names.
    Ring,
    /// In a column, each at the start of its row.
    Column,
}

pub(super) struct Panel {
    pub(super) formation: Formation,
    pub(super) area: Rect,
    /// The area of the rows, excluding their names, the headings above them, and the headline below them.
    pub(super) rows: Rect,
    pub(super) row_height: i64,
}

impl Panel {
    pub(super) fn new(drawing: &Drawing, cluster: Cluster<'_>) -> Self {
        let count = units(cluster.servers().count());
        let attached = |formation, room: Rect| {
            let row_height = room.height / count;
            Self {
                formation,
                area: room,
                rows: Rect::new(room.x, room.y, room.width, count * row_height),
                row_height,
            }
        };
        match cluster.focus {
            Focus::Membership => attached(
                Formation::Column,
                drawing.pick(Rect::new(262, 72, 300, 290), Rect::new(168, 56, 88, 320)),
            ),
            _ => Self::beside_ring(drawing, cluster.focus, count),
        }
    }

    fn beside_ring(drawing: &Drawing, focus: Focus, count: i64) -> Self {
        let row_height = drawing.pick((260 / count).min(60), (120 / count).clamp(24, 40));
        let (heading, footer, names) = drawing.pick((40, 62, 38), (20, 34, 26));
        let height = heading + count * row_height + footer;
        let left = match focus {
            Focus::Terms => 456,
            Focus::Clients => 476,
            Focus::Elections | Focus::Membership => 540,
        };
        let area = drawing.pick(
            Rect::new(left, (420 - height) / 2, if focus == Focus::Terms { 874 } else { 856 } - left, height),
            Rect::new(4, 440 - height, 352, height),
        );
        let rows = Rect::new(area.x + names, area.y + heading, area.width - names, count * row_height);
        Self { formation: Formation::Ring, area, rows, row_height }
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

    /// The center of the phrase below the rows.
    pub(super) fn footer(&self, drawing: &Drawing) -> Point {
        match self.formation {
            Formation::Ring => (self.area.center().x, self.rows.bottom() + drawing.pick(36, 18)),
            Formation::Column => drawing.pick((380, 382), (180, 422)),
        }
        .into()
    }

    /// Repeats a server's name beside a ring. In a column, the log is already next to its server.
    pub(super) fn label_row(&self, drawing: &mut Drawing, cluster: Cluster<'_>, id: NodeId) {
        let (row, is_up) = (self.row(id), cluster.world.is_up(id));
        let color = cluster.server(id).map_or(Color::Gray, |server| ring::role_color(cluster, server));
        if self.formation == Formation::Ring {
            let name = Token::text(id.to_string()).bold().color(color).faded(!is_up);
            drawing.put(name.align(Align::Start), (self.area.x, row.center().y));
        }
    }
}
