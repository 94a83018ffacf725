//! The table beside the ring. Each server has a row with its name, its log, and its votes.
//!
//! The table emphasizes one thing at a time: the overlap of two majorities, a minority whose entry can't commit, or the
//! consistency check. Otherwise, it outlines the copies that the headline counts.

use super::election::{self, Election, Stake};
use super::headline::Headline;
use super::minority::Minority;
use super::repair::Repair;
use super::slots::{self, Slots};
use super::tally::{Kind, Tally};
use super::view::label;
use super::{Cluster, Focus, legend, majorities, ring, set, units};
use crate::raft::node::configuration::Servers;
use crate::raft::node::log::LogIndex;
use crate::raft::node::server::{Role, Server};
use crate::raft::requests::X;
use demos_engine::scene::drawing::{Align, Color, Drawing, Rect, Style, Token};
use demos_engine::sim::NodeId;

/// The number of servers up to which the rows are [tall](Rows::are_tall).
const TALL_ROWS_MAX: i64 = 3;

/// The positions of the rows. Below its cells, a row has a lane for the entries that the server has deleted.
#[derive(Clone, Copy)]
pub(super) struct Rows {
    top: i64,
    height: i64,
    count: i64,
    /// The height of the lane for the leader's probes, above the cells. If it is 0, they share the lower lane.
    upper_lane: i64,
    /// The height of the terms that are written above the cells of a tall row.
    caption_height: i64,
    cell_height: i64,
    /// The distance from a cell to an outline around it.
    margin: i64,
    heading_height: i64,
}

/// A column that counts servers toward a majority: an election, or the voters of a configuration.
pub(super) struct Poll {
    pub(super) heading: Token,
    pub(super) cells: Vec<(NodeId, Token)>,
    /// The groups of cells to outline.
    pub(super) outlines: Vec<Servers>,
    /// The count, such as `2 of 5`.
    pub(super) count: String,
    /// What the count means, such as `S2 wins`.
    pub(super) verdict: String,
    pub(super) color: Color,
}

/// What the table shows besides the servers' current state.
pub(super) struct Story {
    /// The latest elections, in order of their terms.
    pub(super) elections: Vec<Election>,
    pub(super) stake: Option<Stake>,
    pub(super) minority: Option<Minority>,
    pub(super) repair: Repair,
    /// Whether conflicting logs matter more than past elections and idle clients.
    pub(super) is_about_logs: bool,
}

impl Story {
    pub(super) fn of(cluster: &Cluster<'_>) -> Self {
        let mut elections = Election::recent(cluster);
        let mut repair = Repair::of(cluster);
        let minority = Minority::of(cluster, &repair).filter(|_| !repair.is_searching(cluster));
        let stake = elections.last().and_then(|latest| latest.stake(cluster)).filter(|_| minority.is_none());
        if stake.is_some() || minority.is_some() || cluster.focus == Focus::Membership {
            repair.walks.clear();
        }

        let has_conflict = !repair.deletions.is_empty() || slots::first_conflict(cluster).is_some();
        let is_about_logs = cluster.focus == Focus::Terms || cluster.focus == Focus::Clients && has_conflict;
        if is_about_logs {
            elections.retain(|election| election.is_current);
        }
        Self { elections, stake, minority, repair, is_about_logs }
    }

    /// Whether the consistency check is the subject of the headline.
    pub(super) fn is_about_repair(&self) -> bool {
        self.is_about_logs && !self.repair.walks.is_empty()
    }
}

impl Rows {
    fn new(drawing: &Drawing, cluster: &Cluster<'_>) -> Self {
        let count = cluster.size();
        let margin = drawing.pick(5, 3);
        if Self::are_tall(cluster) {
            let (height, upper_lane, caption_height, cell_height) =
                drawing.pick((108, 28, 20, 32), (66, 16, 15, 20));
            let top = drawing.pick(20, 16);
            return Self {
                top,
                height,
                count,
                upper_lane,
                caption_height,
                cell_height,
                margin,
                heading_height: top,
            };
        }

        let height = drawing.pick((315 / count).min(62), if count > 5 { 30 } else { 32 });
        let cell_height = drawing.pick((height - 21).min(32), height - 13);
        let top = drawing.pick(30, 22);
        Self {
            top,
            height,
            count,
            upper_lane: 0,
            caption_height: 0,
            cell_height,
            margin,
            heading_height: top,
        }
    }

    /// Whether the rows have room above their cells for the entries' terms, and for the probes.
    pub(super) fn are_tall(cluster: &Cluster<'_>) -> bool {
        cluster.size() <= TALL_ROWS_MAX && cluster.focus != Focus::Terms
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
        self.top - self.heading_height * 3 / 5 + self.upper_lane / 2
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

    fn bottom(self) -> i64 {
        self.top + self.count * self.height
    }

    /// The areas of the cells of `servers` in a column. Adjacent rows share one.
    fn runs(self, servers: Servers, x: i64, width: i64) -> Vec<Rect> {
        let ids: Vec<NodeId> = servers.iter().collect();
        let area =
            |run: &[NodeId]| self.cell(run[0], x, width).union(self.cell(run[run.len() - 1], x, width));
        ids.chunk_by(|one, next| one.0 + 1 == next.0).map(area).collect()
    }
}

/// The heights of the counts and the headline, and of the legend below them.
fn footer_heights(drawing: &Drawing) -> (i64, i64) {
    drawing.pick((46, 42), (34, 34))
}

/// The width and height of the table.
pub(super) fn size(drawing: &Drawing, cluster: &Cluster<'_>) -> (i64, i64) {
    let wide_width = match cluster.focus {
        Focus::Terms => 516,
        Focus::Elections => 504,
        Focus::Clients => 480,
        Focus::Membership => 480,
    };
    let (counts, legend) = footer_heights(drawing);
    (drawing.pick(wide_width, drawing.bounds().width), Rows::new(drawing, cluster).bottom() + counts + legend)
}

/// Where the table's parts are.
struct Layout<'a> {
    area: Rect,
    rows: Rows,
    slots: Slots<'a>,
    /// The left edge of the first poll.
    polls_x: i64,
    poll_width: i64,
    poll_count: usize,
}

impl<'a> Layout<'a> {
    fn new(drawing: &Drawing, cluster: &'a Cluster<'a>, story: &Story, area: Rect) -> Self {
        let rows = Rows::new(drawing, cluster);
        let rows = Rows { top: area.y + rows.top, ..rows };
        let logs_x = area.x + drawing.pick(38, 28);
        let state_width = if cluster.focus == Focus::Clients { drawing.pick(50, 38) } else { 0 };
        let poll_width = match cluster.focus {
            Focus::Elections => drawing.pick(112, 88),
            Focus::Membership => drawing.pick(94, 72),
            Focus::Clients => drawing.pick(104, 60),
            Focus::Terms => drawing.pick(94, 56),
        };

        let polls_x = |poll_count: usize| area.right() - state_width - units(poll_count) * poll_width;
        let logs_width = |poll_count| polls_x(poll_count) - logs_x;
        let unfolded = |poll_count| Slots::unfolded(drawing, cluster, story, logs_x, logs_width(poll_count));
        let folded = |poll_count| Slots::folded(drawing, cluster, story, logs_x, logs_width(poll_count));

        let has_pre_candidate =
            cluster.running().any(|server| matches!(server.role, Role::PreCandidate { .. }));
        let has_polls = has_pre_candidate || !story.elections.is_empty();
        let fitted = |poll_count| (poll_count, unfolded(poll_count).unwrap_or_else(|| folded(poll_count)));
        let (poll_count, slots) = match cluster.focus {
            Focus::Membership => fitted(2),
            Focus::Terms => (1, folded(1)),
            _ if !has_polls => fitted(0),
            // The earlier election gives its room to a log that needs it.
            Focus::Elections => unfolded(2).map_or_else(|| fitted(1), |slots| (2, slots)),
            Focus::Clients => fitted(1),
        };
        Self { area, rows, slots, polls_x: polls_x(poll_count), poll_width, poll_count }
    }

    /// The first row's cell in the poll at this position.
    fn poll_cell(&self, position: usize) -> Rect {
        let padding = self.rows.margin + 2;
        let x = self.polls_x + units(position) * self.poll_width;
        self.rows.cell(NodeId(0), x + padding, self.poll_width - 2 * padding)
    }

    /// Outlines the copies that `servers` have of the entry at `index`.
    fn outline_copies(&self, drawing: &mut Drawing, servers: Servers, index: LogIndex, color: Color) {
        if let Some(cell) = self.slots.cell(self.rows, NodeId(0), index) {
            for run in self.rows.runs(servers, cell.x, cell.width) {
                drawing.region(
                    self.slots.with_term(self.rows, run).grown(self.rows.margin),
                    color,
                    Style::Outline,
                );
            }
        }
    }

    /// The areas of whole rows, which extend at least `depth` below their cells.
    fn bands(&self, servers: Servers, depth: i64) -> Vec<Rect> {
        let margin = self.rows.margin + 2;
        let grown =
            |run: Rect| Rect::new(run.x, run.y - margin, run.width, run.height + margin + depth.max(margin));
        let runs = self.rows.runs(servers, self.area.x + 1, self.area.width - 2);
        runs.into_iter().map(|run| grown(self.slots.with_term(self.rows, run))).collect()
    }

    /// Writes the first of `labels` that fits in the empty end of these servers' logs.
    fn label_rows(&self, drawing: &mut Drawing, servers: Servers, labels: &[&str], color: Color) {
        let Some(run) = self.rows.runs(servers, 0, 0).into_iter().max_by_key(|run| run.height) else {
            return;
        };
        let (left, right) = self.slots.unused();
        // The middle of an even number of rows is a lane, which is free to the table's end.
        let is_in_lane = run.height / self.rows.height % 2 == 1;
        let right = if is_in_lane { self.area.right() - 4 } else { right };

        let mut labels = labels.iter().map(|label| Token::text(*label).bold().color(color));
        if let Some(label) = labels.find(|label| drawing.size_of(label).0 + 5 <= right - left) {
            drawing.put(label.align(Align::Start), (left + 4, run.center().y));
        }
    }
}

pub(super) fn draw(drawing: &mut Drawing, cluster: &Cluster<'_>, story: &Story, area: Rect) {
    let layout = Layout::new(drawing, cluster, story, area);
    let Layout { rows, ref slots, .. } = layout;

    // The highlight is a token, because only a token can be this bright. It comes first, so that it is behind the others.
    for band in layout.bands(story.stake.map_or(Servers::NONE, |stake| stake.overlap.or(stake.objectors)), 0)
    {
        drawing.put(Token::block(band.width, band.height).color(Color::Gold).faded(true), band.center());
    }
    draw_servers(drawing, cluster, &layout);
    story.repair.draw(drawing, cluster, rows, slots);
    slots.draw(drawing, rows);

    let cell = layout.poll_cell(0);
    let polls = match cluster.focus {
        Focus::Membership => majorities::polls(drawing, cluster, cell),
        _ => election::polls(drawing, cluster, &story.elections, cell),
    };
    let skipped = polls.len().saturating_sub(layout.poll_count);
    for (position, poll) in polls.into_iter().skip(skipped).enumerate() {
        draw_poll(drawing, &layout, layout.poll_cell(position), poll);
    }
    emphasize(drawing, cluster, story, &layout);

    let (counts_height, legend_height) = footer_heights(drawing);
    let footer = Rect::new(area.x + 2, rows.bottom(), layout.polls_x - area.x - 2, counts_height);
    if let Some(headline) = Headline::of(cluster, story) {
        drawing.arrange_in(footer, headline.part(drawing));
    }
    let legend_area = Rect::new(footer.x, footer.bottom(), area.width - 4, legend_height);
    legend::draw(drawing, cluster, story, slots, legend_area);
}

/// Draws each server's name and, in a scene about clients, the value of x in its state machine.
fn draw_servers(drawing: &mut Drawing, cluster: &Cluster<'_>, layout: &Layout<'_>) {
    let rows = layout.rows;
    let name_x = layout.area.x + drawing.pick(18, 14);
    let state_x = layout.area.right() - drawing.pick(25, 20);
    if cluster.focus == Focus::Clients {
        drawing.put(Token::note("state"), (state_x, rows.heading_y()));
    }

    for server in cluster.servers() {
        let y = rows.cell(server.id, 0, 0).center().y;
        let name = Token::text(server.id.to_string()).bold().color(ring::role_color(cluster, server));
        drawing.put(name, (name_x, y));
        if cluster.focus == Focus::Clients && cluster.world.is_up(server.id) {
            drawing
                .put(Token::text(format!("x={}", server.store.value(X).0)).bold().scaled(94), (state_x, y));
        }
    }
}

/// Draws a poll in the column whose first cell is `cell`.
fn draw_poll(drawing: &mut Drawing, layout: &Layout<'_>, cell: Rect, poll: Poll) {
    let rows = layout.rows;
    let x = cell.center().x;
    drawing.put(poll.heading, (x, rows.heading_y()));
    for (id, token) in poll.cells {
        drawing.hold(id, token.durable(), rows.cell(id, cell.x, cell.width).center());
    }
    for servers in poll.outlines {
        for run in rows.runs(servers, cell.x, cell.width) {
            drawing.region(run.grown(rows.margin), poll.color, Style::Outline);
        }
    }

    let (count_y, verdict_y) = drawing.pick((13, 35), (9, 25));
    let count = Token::text(poll.count).bold().color(poll.color).scaled(drawing.pick(120, 108));
    drawing.put(count, (x, rows.bottom() + count_y));
    drawing
        .put(Token::text(poll.verdict).bold().color(poll.color).scaled(94), (x, rows.bottom() + verdict_y));
}

/// Outlines the majority that stored a committed entry, and says what part each other row plays in the election.
fn draw_stake(drawing: &mut Drawing, cluster: &Cluster<'_>, layout: &Layout<'_>, stake: Stake) {
    layout.outline_copies(drawing, stake.holders, stake.index, Color::Green);
    drawing.require(format!("index {}", stake.index));
    layout.label_rows(drawing, stake.overlap, &["in both majorities", "in both"], Color::Ink);
    layout.label_rows(drawing, stake.objectors, &["block a majority"], Color::Ink);

    let Some(entry) = stake.entry(cluster) else { return };
    let has_entry = |server: &Server| server.log().get(stake.index) == Some(entry);
    let later = set(cluster.servers().filter(|server| has_entry(server)).map(|server| server.id))
        .except(stake.holders);
    layout.label_rows(drawing, later, &["copied afterward", "copied"], Color::Gray);

    // The other half of a refusal is the gap in the candidate's log.
    let Some(candidate) = cluster.server(stake.candidate).filter(|server| !has_entry(server)) else { return };
    layout.label_rows(
        drawing,
        Servers::only(candidate.id),
        &[&format!("lacks {}", label(entry))],
        Color::Red,
    );
    if candidate.log().last_index() < stake.index
        && let Some(cell) = layout.slots.cell(layout.rows, candidate.id, stake.index)
    {
        drawing
            .put(Token::block(cell.width, cell.height).color(Color::Red).style(Style::Dashed), cell.center());
    }
}

/// Draws the outlines and bands that give the reason for the headline.
fn emphasize(drawing: &mut Drawing, cluster: &Cluster<'_>, story: &Story, layout: &Layout<'_>) {
    for (id, index) in cluster.violations() {
        layout.outline_copies(drawing, Servers::only(id), index, Color::Red);
    }
    let is_safe = cluster.ghost.violations().is_empty();
    if story.stake.is_none() && story.minority.is_none() {
        story.repair.label_deletions(drawing, layout.rows, &layout.slots);
    }

    if let Some(stake) = story.stake {
        return draw_stake(drawing, cluster, layout, stake);
    }

    if let Some(minority) = &story.minority {
        let count = format!("{} of {}", minority.servers.count(), cluster.size());
        let labels = if !story.repair.deletions.is_empty() {
            [format!("deleted: only {count} had it"), format!("only {count} had it"), count]
        } else if minority.is_healed {
            [format!("was a minority: {count}"), format!("was {count}"), count]
        } else {
            let needs = format!("{count}, needs {}", cluster.size() / 2 + 1);
            [format!("minority: {needs}"), needs, count]
        };
        // The band includes the deleted entries in the lane of its last row.
        let depth = if story.repair.deletions.is_empty() { 0 } else { layout.rows.lane_height() - 2 };
        for band in layout.bands(minority.servers, depth) {
            drawing.region(band, Color::Gray, Style::Dashed);
        }
        layout.label_rows(drawing, minority.servers, &labels.each_ref().map(String::as_str), Color::Ink);
        // An outline around the new entries would compete with the ones that they replaced.
        if depth > 0 {
            return;
        }
    }

    // The columns of a membership scene count the copies.
    if let Some(tally) = Tally::headline(cluster)
        && matches!(tally.kind, Kind::Acknowledgments | Kind::Copies)
        && is_safe
        && cluster.focus != Focus::Membership
        && !story.is_about_repair()
    {
        let index = tally.server.log().last_index();
        let color = if tally.has_succeeded { Color::Green } else { Color::Gray };
        layout.outline_copies(drawing, tally.members, index, color);
        drawing.require(format!("index {index}"));
    }
}
