//! The vertical positions in the table.

use super::look::Look;
use super::{Cluster, Focus, NARROW_HEIGHT, ring, table, units};
use crate::raft::node::configuration::Servers;
use demos_engine::scene::drawing::{Drawing, Rect};
use demos_engine::sim::NodeId;

/// The number of servers up to which the rows can be [tall](Rows::are_tall).
const TALL_ROWS_MAX: i64 = 3;

/// The heights of a row in a narrow drawing. The least has just enough room for a cell and a line of text below it.
const NARROW_ROW_MIN: i64 = 27;
const NARROW_ROW_MAX: i64 = 32;
const NARROW_PLAIN_ROW_MAX: i64 = 42;
const NARROW_TALL_ROW: i64 = 63;

/// The height of the headings in a narrow drawing.
const NARROW_HEADINGS: i64 = 20;

/// The height above the first row. A lane has labels above it.
fn headings_height(drawing: &Drawing, cluster: &Cluster<'_>) -> i64 {
    if cluster.look == Look::Lanes { drawing.pick(46, 36) } else { drawing.pick(30, NARROW_HEADINGS) }
}

/// Each row's share of a narrow drawing, after the ring, the headings, and the footer have the room that they need.
fn narrow_share(drawing: &Drawing, cluster: &Cluster<'_>) -> i64 {
    let (counts, legend) = table::footer_heights(drawing, cluster);
    (NARROW_HEIGHT - ring::narrow_height_min(cluster) - headings_height(drawing, cluster) - counts - legend)
        / cluster.size()
}

/// The positions of the rows. Below its cells, a row has a lane for the entries that the server has deleted.
#[derive(Clone, Copy)]
pub(super) struct Rows {
    /// The top of the first row.
    top: i64,
    pub(super) height: i64,
    count: i64,
    /// The height of the lane for the leader's probes, above the cells. If it is 0, they share the lower lane.
    upper_lane: i64,
    /// The height of the terms that are written above the cells of a tall row.
    caption_height: i64,
    pub(super) cell_height: i64,
    /// The distance from a cell to an outline around it.
    pub(super) margin: i64,
    heading_y: i64,
}

impl Rows {
    /// The rows of a table whose headings start at `y`.
    pub(super) fn new(drawing: &Drawing, cluster: &Cluster<'_>, y: i64) -> Self {
        let count = cluster.size();
        // A plain table gives the room of the legend to its rows.
        let (wide_total, wide_max, narrow_max) =
            if cluster.look.is_plain() { (350, 70, NARROW_PLAIN_ROW_MAX) } else { (315, 62, NARROW_ROW_MAX) };
        let narrow_height = narrow_share(drawing, cluster).clamp(NARROW_ROW_MIN, narrow_max);
        let height = drawing.pick((wide_total / count).min(wide_max), narrow_height);
        let rows = Self {
            top: y + headings_height(drawing, cluster),
            height,
            count,
            upper_lane: 0,
            caption_height: 0,
            cell_height: drawing.pick(
                (height - 21).min(32),
                (height - 12).min(if cluster.look == Look::Writes { 17 } else { 19 }),
            ),
            margin: drawing.pick(5, 3),
            heading_y: y + drawing.pick(12, 8),
        };
        if !cluster.has_tall_rows {
            return rows;
        }

        Self {
            top: y + drawing.pick(20, NARROW_HEADINGS),
            height: drawing.pick(108, NARROW_TALL_ROW),
            upper_lane: drawing.pick(28, 12),
            caption_height: drawing.pick(20, 15),
            cell_height: drawing.pick(32, 19),
            heading_y: y + drawing.pick(10, 8),
            ..rows
        }
    }

    /// Whether the rows have room above their cells for the entries' terms, and for the probes.
    pub(super) fn are_tall(drawing: &Drawing, cluster: &Cluster<'_>) -> bool {
        let has_room = drawing.is_wide() || narrow_share(drawing, cluster) >= NARROW_TALL_ROW;
        has_room
            && cluster.size() <= TALL_ROWS_MAX
            && cluster.focus != Focus::Terms
            && !cluster.look.is_plain()
    }

    /// A server's cell in the column that starts at `x`.
    pub(super) fn cell(self, id: NodeId, x: i64, width: i64) -> Rect {
        let y = self.top + units(id.index()) * self.height + self.upper_lane + self.caption_height;
        Rect::new(x, y, width, self.cell_height)
    }

    /// A cell together with the room for its term.
    pub(super) fn with_caption(self, cell: Rect) -> Rect {
        Rect::new(cell.x, cell.y - self.caption_height, cell.width, cell.height + self.caption_height)
    }

    pub(super) fn heading_y(self) -> i64 {
        self.heading_y
    }

    /// The height of the lane below a server's cells.
    pub(super) fn lane_height(self) -> i64 {
        (self.height - self.upper_lane - self.caption_height - self.cell_height).min(28)
    }

    /// The middle of the lane below a server's cells.
    pub(super) fn lane_y(self, id: NodeId) -> i64 {
        self.cell(id, 0, 0).bottom() + self.lane_height() * 9 / 20 + 1
    }

    /// The middle of the lane for the probes of a server's log. In tall rows, it is midway to the row above.
    pub(super) fn probe_y(self, id: NodeId) -> i64 {
        if self.upper_lane == 0 {
            return self.lane_y(id);
        }
        self.with_caption(self.cell(id, 0, 0)).y - self.upper_lane / 2 - self.margin
    }

    pub(super) fn bottom(self) -> i64 {
        self.top + self.count * self.height
    }

    /// The areas of the cells of `servers` in a column. Adjacent rows share one.
    pub(super) fn runs(self, servers: Servers, x: i64, width: i64) -> Vec<Rect> {
        let ids: Vec<NodeId> = servers.iter().collect();
        let area =
            |run: &[NodeId]| self.cell(run[0], x, width).union(self.cell(run[run.len() - 1], x, width));
        ids.chunk_by(|one, next| one.0 + 1 == next.0).map(area).collect()
    }
}
