//! The consistency check (§5.3): the entries that a leader has probed in each follower's log, and those that the followers
//! have deleted. Both remain until the next write.

use super::look::Look;
use super::rows::Rows;
use super::slots::{Content, Slots};
use super::view::label;
use super::{Cluster, Event, set, tokens};
use crate::raft::node::configuration::Servers;
use crate::raft::node::log::{Entry, LogIndex, count};
use crate::raft::node::server::Server;
use demos_engine::scene::drawing::{Align, Color, Drawing, Icon, Line, Point, Rect, Style, Token};
use demos_engine::sim::NodeId;

const EQUAL: Icon = Icon::stroked("equal", "M4 8h16M4 16h16");
const NOT_EQUAL: Icon = Icon::stroked("not equal", "M3 8h18M3 16h18M16 2L8 22");

/// The result of comparing one entry of a follower's log with the leader's.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verdict {
    /// The leader has asked, and the follower has yet to check.
    Pending,
    Mismatch,
    Match,
}

#[derive(Clone, Copy)]
pub(super) struct Probe {
    pub(super) index: LogIndex,
    pub(super) verdict: Verdict,
}

/// The probes of one follower's log, whose indexes decrease.
pub(super) struct Walk {
    pub(super) follower: NodeId,
    pub(super) probes: Vec<Probe>,
}

pub(super) struct Deletion {
    pub(super) server: NodeId,
    pub(super) index: LogIndex,
    pub(super) entry: Entry,
}

pub(super) struct Repair {
    pub(super) walks: Vec<Walk>,
    /// The latest deletion from each cell, latest first.
    pub(super) deletions: Vec<Deletion>,
}

impl Verdict {
    fn color(self) -> Color {
        match self {
            Self::Pending => Color::Ink,
            Self::Mismatch => Color::Red,
            Self::Match => Color::Green,
        }
    }

    pub(super) fn badge(self) -> Token {
        let icon = match self {
            Self::Pending => Icon::QUESTION,
            Self::Mismatch => NOT_EQUAL,
            Self::Match => EQUAL,
        };
        Token::badge(icon).color(self.color())
    }
}

impl Walk {
    /// The leader's probes of a follower's log. `None` if the logs never differed, because every request is checked.
    fn of(cluster: &Cluster<'_>, leader: &Server, follower: &Server, has_deleted: bool) -> Option<Self> {
        let mut checks = Vec::new();
        for logged in cluster.since_write().filter(|logged| logged.node == follower.id) {
            if let Event::Checked { term, index, matches } = *logged.event
                && term == leader.term()
            {
                checks
                    .push(Probe { index, verdict: if matches { Verdict::Match } else { Verdict::Mismatch } });
            }
        }

        let progress = leader.leader()?.progress[follower.id.index()];
        let next = progress.next_index.previous();
        let is_asked = (progress.match_index < next || !checks.is_empty())
            && follower.config.rules.consistency_check
            && cluster.reach(leader).has(follower.id);
        let pending = is_asked.then_some(Probe { index: next, verdict: Verdict::Pending });

        // Requests are repeated and reordered, so keep only the probes that continue the search.
        let mut probes: Vec<Probe> = Vec::new();
        for probe in checks.into_iter().rev().chain(pending) {
            if probes.last().is_none_or(|last| last.verdict == Verdict::Mismatch && probe.index < last.index)
            {
                probes.push(probe);
            }
        }

        let has_entry = |index| cluster.holders(leader, index).has(follower.id);
        let conflicts =
            |index| leader.log().get(index).and(follower.log().get(index)).is_some() && !has_entry(index);
        let is_shown = match probes[..] {
            [] => false,
            // A snapshot has repaired the log instead.
            [.., Probe { index, verdict: Verdict::Mismatch }] if has_entry(index) => false,
            [Probe { index, verdict: Verdict::Pending }] => !has_entry(index) || conflicts(index.next()),
            [Probe { verdict: Verdict::Match, .. }] => has_deleted,
            _ => true,
        };
        is_shown.then_some(Self { follower: follower.id, probes })
    }

    fn latest(&self) -> Probe {
        self.probes[self.probes.len() - 1]
    }

    pub(super) fn is_done(&self) -> bool {
        self.latest().verdict == Verdict::Match
    }

    /// The probes that have a badge. After a match, the earlier mismatches are no longer true.
    pub(super) fn badges(&self) -> &[Probe] {
        &self.probes[if self.is_done() { self.probes.len() - 1 } else { 0 }..]
    }

    /// Frames the latest probed entry in both logs, or after a match, all that it proves equal. With several searches,
    /// a match is framed only in the follower's log.
    fn draw_frames(&self, drawing: &mut Drawing, table: Table<'_>, is_alone: bool) {
        let Probe { index, verdict } = self.latest();
        let first = if verdict == Verdict::Match { LogIndex(1) } else { index };
        let shows_leader = is_alone || verdict != Verdict::Match;
        for server in [Some(self.follower), shows_leader.then_some(table.leader)].into_iter().flatten() {
            let Some(last) = table.slots.cell(table.rows, server, index).filter(|_| index.0 > 0) else {
                return;
            };
            let cells = table.slots.cell(table.rows, server, first).map_or(last, |first| first.union(last));
            let area = table.slots.with_term(table.rows, cells).grown(drawing.pick(3, 2));
            let color = if is_alone || server == self.follower { verdict.color() } else { Color::Ink };
            let frame = Token::block(area.width, area.height).color(color).style(Style::Outline);
            drawing.put(frame.key(format!("probe of {} at {server}", self.follower)), area.center());
        }
    }

    /// Draws a badge for each probe, and an arrow to the next. If the follower's row is right below the leader's, a line
    /// joins the compared entries, and arrows show the copied ones.
    fn draw_trail(&self, drawing: &mut Drawing, cluster: &Cluster<'_>, table: Table<'_>, has_deleted: bool) {
        let Table { rows, slots, leader } = table;
        let id = self.follower;
        let is_tall = cluster.has_tall_rows;
        let y = rows.probe_y(id);
        let x = |index| Some(slots.cell(rows, id, index)?.center().x);
        let scale = if is_tall { drawing.pick(110, 85) } else { drawing.pick(67, 60) };
        let clearance = drawing.size_of(&Verdict::Match.badge().scaled(scale)).0 / 2 + 2;

        for probe in self.badges() {
            let Some(x) = x(probe.index) else { continue };
            drawing
                .put(probe.verdict.badge().scaled(scale).key(format!("probe {id} {}", probe.index)), (x, y));
        }

        let latest = self.latest();
        let is_done = self.is_done();
        let is_below_leader = is_tall && leader.0 + 1 == id.0;
        // The deleted or the copied entries need the lane once the search is over.
        if !is_done || !(is_below_leader || has_deleted && !is_tall) {
            for pair in self.probes.windows(2) {
                if let Some((from, to)) = x(pair[0].index).zip(x(pair[1].index))
                    && from - to > 2 * clearance
                {
                    let start = if is_done { from } else { from - clearance };
                    drawing.line(Line::new((start, y), (to + clearance, y)).color(Color::Ink).arrow());
                }
            }
        }
        if !is_below_leader {
            return;
        }

        let last = if is_done {
            cluster.server(id).map_or(latest.index, |it| it.log().last_index())
        } else {
            latest.index
        };
        for index in (latest.index.0.max(1)..=last.0).map(LogIndex) {
            let Some((upper, lower)) = slots.cell(rows, leader, index).zip(slots.cell(rows, id, index))
            else {
                continue;
            };
            let x = upper.center().x;
            let line = Line::new((x, upper.bottom() + 4), (x, slots.with_term(rows, lower).y - 4));
            drawing.line(if index == latest.index {
                line.color(latest.verdict.color())
            } else {
                line.arrow()
            });
        }
    }
}

/// The table that the probes are drawn in.
#[derive(Clone, Copy)]
struct Table<'a> {
    rows: Rows,
    slots: &'a Slots<'a>,
    leader: NodeId,
}

impl Repair {
    pub(super) fn of(cluster: &Cluster<'_>) -> Self {
        let mut deletions: Vec<Deletion> = Vec::new();
        for logged in cluster.since_write() {
            if let Event::Deleted(index, entry) = *logged.event
                && deletions.iter().all(|later| (later.server, later.index) != (logged.node, index))
            {
                deletions.push(Deletion { server: logged.node, index, entry });
            }
        }

        let mut walks = Vec::new();
        if let Some(leader) = cluster.leader() {
            for follower in cluster.servers().filter(|server| server.id != leader.id) {
                let has_deleted = deletions.iter().any(|deletion| deletion.server == follower.id);
                walks.extend(Walk::of(cluster, leader, follower, has_deleted));
            }
        }
        Self { walks, deletions }
    }

    /// Whether a leader's first probe of some log has failed, or will.
    pub(super) fn is_searching(&self, cluster: &Cluster<'_>) -> bool {
        self.walks.iter().any(|walk| match walk.probes[0] {
            Probe { index, verdict: Verdict::Pending } => {
                cluster.leader().is_some_and(|leader| !cluster.holders(leader, index).has(walk.follower))
            }
            Probe { verdict, .. } => verdict == Verdict::Mismatch,
        })
    }

    /// The servers that have deleted entries.
    pub(super) fn deleters(&self) -> Servers {
        set(self.deletions.iter().map(|deletion| deletion.server))
    }

    /// Whether a deleted entry was committed, which only a disabled safety rule or a wiped disk allows.
    pub(super) fn has_lost_commit(&self, cluster: &Cluster<'_>) -> bool {
        self.deletions.iter().any(|deletion| cluster.is_committed(deletion.index, &deletion.entry))
    }

    /// Says which servers have deleted what, such as `S2, S3 deleted x=2`.
    pub(super) fn summary(&self, cluster: &Cluster<'_>) -> Option<String> {
        let latest = self.deletions.first()?.entry;
        let servers = self.deleters();

        let what =
            if self.deletions.iter().all(|it| it.entry == latest && it.index == self.deletions[0].index) {
                label(&latest)
            } else if servers.count() == 1 {
                count(self.deletions.len())
            } else {
                "entries".to_owned()
            };
        let status = if self.has_lost_commit(cluster) { " (committed)" } else { "" };
        Some(format!("{servers} deleted {what}{status}"))
    }

    /// Draws the probes and the deleted entries. Call it before the logs are drawn, because a probe's frame is behind its entry.
    pub(super) fn draw(&self, drawing: &mut Drawing, cluster: &Cluster<'_>, rows: Rows, slots: &Slots<'_>) {
        if let Some(leader) = cluster.leader() {
            let table = Table { rows, slots, leader: leader.id };
            for walk in &self.walks {
                walk.draw_frames(drawing, table, self.walks.len() == 1);
            }
            // The trails of several finished searches would fill every lane.
            for walk in self.walks.iter().filter(|walk| !walk.is_done() || self.walks.len() == 1) {
                walk.draw_trail(drawing, cluster, table, self.deleters().has(walk.follower));
            }
        }
        for deletion in &self.deletions {
            deletion.draw(drawing, cluster, rows, slots);
        }

        // A lesson about writes has its own words beside the logs.
        for server in self.deleters().iter().filter(|_| !cluster.look.is_plain()) {
            let last = self.deletions.iter().filter(|it| it.server == server).map(|it| it.index).max();
            let label = Token::note("← deleted").bold().color(Color::Red).align(Align::Start);
            if let Some(cell) = last.and_then(|index| slots.cell(rows, server, index))
                && cell.right() + drawing.size_of(&label).0 + 6 <= slots.right()
            {
                drawing.put(label, (cell.right() + 6, rows.lane_y(server)));
            }
        }
    }
}

impl Deletion {
    /// The color and the style of the entry's box. It is red if the entry was committed.
    fn look(&self, cluster: &Cluster<'_>) -> (Color, Style) {
        if cluster.is_committed(self.index, &self.entry) {
            (Color::Red, Style::Solid)
        } else {
            (tokens::entry_color(cluster, &self.entry), Style::Dashed)
        }
    }

    /// Draws the entry below the cell that it has dropped out of, crossed out. It has a box if the lane has room.
    fn draw(&self, drawing: &mut Drawing, cluster: &Cluster<'_>, rows: Rows, slots: &Slots<'_>) {
        let Self { server, index, ref entry } = *self;
        let Some(cell) = slots.cell(rows, server, index) else { return };
        let (command, term) = (label(entry), entry.term.to_string());
        let texts = match slots.content {
            Content::Term => [&term, "…"],
            _ => [&command, command.strip_prefix("x=").unwrap_or("…")],
        };
        let (color, style) = self.look(cluster);
        let at = Point { x: cell.center().x, y: rows.lane_y(server) };
        let key = format!("deleted {index}");

        let box_height = drawing.pick(22, 16);
        let token = if rows.lane_height() > box_height {
            tokens::cell(drawing, &texts, Rect::around(at, cell.width, box_height)).style(style)
        } else {
            Token::note(tokens::fitting(drawing, &texts, cell.width)).bold()
        };
        let (width, _) = drawing.size_of(&token);
        drawing.hold_displaced(server, token.color(color).durable().key(key), cell.center(), at);

        if cluster.look == Look::Writes {
            let x = cell.right() + 3;
            let fall = Line::new((x, cell.center().y), (x, at.y + 1)).bend(-drawing.pick(11, 8));
            drawing.line(fall.color(Color::Red).arrow());
        }
        if rows.lane_height() > box_height && width > box_height * 3 / 2 {
            let cross = Token::badge(Icon::CROSS).color(Color::Red).scaled(drawing.pick(66, 64));
            drawing.strip(0, vec![(cross, at.offset(-width / 2 - drawing.pick(10, 8), 0))]);
        } else {
            // A full stroke would hide so small a text.
            let slash = Line::new(at.offset(-width / 2 - 2, 5), at.offset(width / 2 + 2, -5));
            drawing.line(slash.color(Color::Red).faint());
        }
    }
}
