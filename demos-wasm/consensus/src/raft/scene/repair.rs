//! The consistency check (§5.3): the entries that a leader has probed in each follower's log, and those that the followers
//! have deleted. Both remain until the next write.

use super::slots::{Content, Slots};
use super::table::Rows;
use super::view::label;
use super::{Cluster, Event, set, tokens};
use crate::raft::node::log::{Entry, LogIndex, count};
use crate::raft::node::server::Server;
use demos_engine::scene::drawing::{Color, Drawing, Icon, Line, Style, Token};
use demos_engine::sim::NodeId;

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
    entry: Entry,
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
            Self::Mismatch => Icon::CROSS,
            Self::Match => Icon::CHECK,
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
            && cluster.reach(leader).or(leader.configuration.learners).has(follower.id);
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

    /// Frames the latest probed entry and, until they match, the leader's entry that it is compared with.
    fn draw_frames(&self, drawing: &mut Drawing, cluster: &Cluster<'_>, rows: Rows, slots: &Slots<'_>) {
        let Some(&Probe { index, verdict }) = self.probes.last().filter(|probe| probe.index.0 > 0) else {
            return;
        };
        let mut frame = |server: NodeId, color| {
            let Some(cell) = slots.cell(rows, server, index) else { return };
            let area = cell.grown(drawing.pick(3, 2));
            let frame = Token::block(area.width, area.height).color(color).style(Style::Outline);
            drawing.put(frame.key(format!("probe of {} at {server}", self.follower)), cell.center());
        };

        frame(self.follower, verdict.color());
        if let Some(leader) = cluster.leader().filter(|_| verdict != Verdict::Match) {
            frame(leader.id, Color::Ink);
        }
    }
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

    /// Whether a deleted entry was committed, which only a disabled safety rule or a wiped disk allows.
    pub(super) fn has_lost_commit(&self, cluster: &Cluster<'_>) -> bool {
        self.deletions.iter().any(|deletion| cluster.is_committed(deletion.index, &deletion.entry))
    }

    /// Says which servers have deleted what, such as `S2, S3 deleted x=2`.
    pub(super) fn summary(&self, cluster: &Cluster<'_>) -> Option<String> {
        let latest = self.deletions.first()?.entry;
        let servers = set(self.deletions.iter().map(|deletion| deletion.server));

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
        for walk in &self.walks {
            walk.draw_frames(drawing, cluster, rows, slots);
        }
        for walk in &self.walks {
            self.draw_trail(drawing, rows, slots, walk);
        }

        for Deletion { server, index, entry } in &self.deletions {
            let Some(cell) = slots.cell(rows, *server, *index) else { continue };
            let (command, term) = (label(entry), entry.term.to_string());
            let texts = match slots.content {
                Content::Term => [&term, "…"],
                _ => [&command, command.strip_prefix("x=").unwrap_or("…")],
            };
            let is_lost = cluster.is_committed(*index, entry);
            let color = if is_lost { Color::Red } else { tokens::term_color(cluster, entry.term) };
            let text = Token::note(tokens::fitting(drawing, &texts, cell.width)).bold().color(color);

            let at = (cell.center().x, rows.lane_y(*server));
            let area = drawing.hold(*server, text.durable().key(format!("deleted {index}")), at);
            let slash = Line::new((area.x - 2, at.1 + 5), (area.right() + 2, at.1 - 5));
            // A full stroke would hide a single digit.
            drawing.line(if area.width > area.height { slash } else { slash.faint() }.color(Color::Red));
        }
    }

    /// Draws a badge below each probed entry, and an arrow to the next. A deleted entry takes the place of a badge, and
    /// interrupts an arrow.
    fn draw_trail(&self, drawing: &mut Drawing, rows: Rows, slots: &Slots<'_>, walk: &Walk) {
        let id = walk.follower;
        let y = rows.lane_y(id);
        let clearance = drawing.pick(10, 7);

        // The stops of the arrows: the position of each badge or deleted entry, and whether it was probed.
        let mut stops: Vec<(i64, bool)> = Vec::new();
        let (first, last) = (walk.probes[0].index, walk.probes[walk.probes.len() - 1].index);
        for index in (last.0..=first.0).rev().map(LogIndex) {
            let Some(cell) = slots.cell(rows, id, index) else { continue };
            let probe = walk.probes.iter().find(|probe| probe.index == index);
            let is_deleted = self.deletions.iter().any(|it| (it.server, it.index) == (id, index));
            if is_deleted || probe.is_some() {
                stops.push((cell.center().x, probe.is_some()));
            }
            if let Some(probe) = probe.filter(|_| !is_deleted) {
                let badge = probe.verdict.badge().scaled(drawing.pick(67, 60));
                drawing.put(badge.key(format!("probe {id} {index}")), (cell.center().x, y));
            }
        }

        for pair in stops.windows(2) {
            let [(from, _), (to, is_probed)] = *pair else { continue };
            if from - to > 2 * clearance {
                let line = Line::new((from - clearance, y), (to + clearance, y));
                drawing.line(if is_probed { line.arrow() } else { line });
            }
        }
    }
}
