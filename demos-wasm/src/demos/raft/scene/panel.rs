//! The panel, which has a row for each server, and the arrangement of the servers around it.

use super::{Cluster, Focus, ring, units};
use crate::scene::drawing::{Align, Color, Drawing, Point, Rect, Style, Token};
use crate::sim::NodeId;

/// The maximum number of servers that fit on an arc.
const ARC_MAX: i64 = 5;

/// The arrangement of the servers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Formation {
    /// The servers form a ring next to the panel, whose rows are labeled with their names.
    Ring,
    /// The servers form an arc around the clients, each at the start of its row.
    Arc,
    /// The servers form a column, each at the start of its row.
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
                drawing.pick(Rect::new(262, 30, 462, 350), Rect::new(168, 88, 184, 320)),
            ),
            Focus::Clients if count <= ARC_MAX && drawing.pick(true, false) => {
                attached(Formation::Arc, Rect::new(528, 30, 346, 340))
            }
            _ => Self::beside_ring(drawing, cluster.focus, count),
        }
    }

    fn beside_ring(drawing: &Drawing, focus: Focus, count: i64) -> Self {
        let row_height = drawing.pick((290 / count).min(90), (120 / count).clamp(24, 40));
        let (heading, footer, names) = drawing.pick((40, 62, 38), (20, 34, 26));
        let height = heading + count * row_height + footer;
        let left = match focus {
            Focus::Terms => 456,
            Focus::Clients => 506,
            Focus::Elections | Focus::Membership => 560,
        };
        let area = drawing.pick(
            Rect::new(left, (420 - height) / 2, 874 - left, height),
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
            Formation::Arc => (self.area.center().x, 396),
            Formation::Column => drawing.pick((self.area.center().x, 402), (180, 425)),
        }
        .into()
    }

    /// Shows which server a row belongs to. A ring's rows are labeled with server names, and an arc's rows get a
    /// background strip that starts behind the server. A column needs neither, because each log is already next to its
    /// server.
    pub(super) fn label_row(&self, drawing: &mut Drawing, cluster: Cluster<'_>, id: NodeId, seat: Point) {
        let (row, is_up) = (self.row(id), cluster.world.is_up(id));
        let color = cluster.server(id).map_or(Color::Gray, |server| ring::role_color(cluster, server));
        if self.formation == Formation::Ring {
            let name = Token::text(id.to_string()).bold().color(color).faded(!is_up);
            drawing.put(name.align(Align::Start), (self.area.x, row.center().y));
        } else if self.formation == Formation::Arc {
            let height = (row.height * 3 / 4).min(76);
            let tray = Rect::new(seat.x, seat.y - height / 2, row.right() - seat.x, height);
            drawing.region(tray, if color == Color::Ink { Color::Gray } else { color }, Style::Soft);
        }
    }
}
