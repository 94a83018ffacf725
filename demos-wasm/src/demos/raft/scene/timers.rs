//! A timeline of each server's election timer. A bar grows until a heartbeat or a vote resets the timer, or until it expires.

use super::panel::Panel;
use super::{Cluster, facts, logs, tokens, units};
use crate::demos::raft::figures::ELECTION;
use crate::scene::OutageKind;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Line, Rect, Style, Token};
use crate::sim::{Action, EventKind, NodeId, Record};

/// The most steps that the timeline looks back.
const STEPS_MAX: usize = 800;

/// The start and the end of an interval, in milliseconds.
type Span = (u64, u64);

struct Timeline<'a> {
    cluster: Cluster<'a>,
    panel: &'a Panel,
    records: &'a [Record],
    width: i64,
    /// The height of a timer's bar.
    thickness: i64,
    start: u64,
    now: u64,
    end: u64,
}

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, panel: &Panel) {
    let Some(first) = cluster.servers().next() else { return };
    let log_width = if cluster.last_index().0 == 0 { 0 } else { drawing.pick(80, 66) };
    let (timeout, now) = (*first.config.election_timeout.end(), cluster.events.now());
    let skipped = cluster.events.records().len().saturating_sub(STEPS_MAX);
    let records = &cluster.events.records()[skipped..];
    let oldest = records.first().filter(|_| skipped > 0).map_or(0, |record| record.at.0);
    let timeline = Timeline {
        cluster,
        panel,
        records,
        width: panel.rows.width - log_width - 12,
        thickness: drawing.pick(16, 10),
        start: now.saturating_sub((timeout * 7 / 5).max(400)).max(oldest),
        now,
        end: (now + timeout / 8).max(timeout),
    };
    timeline.axes(drawing);
    cluster.world.servers().for_each(|id| timeline.lane(drawing, id));
    let mut marks = vec![(timeout_mark(), "timeout".to_owned())];
    let later = [
        (facts::VOTED, Token::icon(tokens::BALLOT).scaled(80), "vote"),
        (facts::ELECTED, tokens::heartbeat().scaled(75), "heartbeat"),
    ];
    let used = later.into_iter().filter(|(kind, ..)| cluster.events.facts_of(kind).next().is_some());
    marks.extend(used.map(|(_, mark, meaning)| (mark, meaning.to_owned())));
    panel.legend(drawing, panel.area.right(), marks);
    if log_width > 0 {
        logs::draw_first_entry(drawing, cluster, panel, panel.rows.right() - log_width / 2 + 2);
    }
}

fn timeout_mark() -> Token {
    Token::badge(Icon::CLOCK).color(Color::Ink)
}

impl Timeline<'_> {
    fn x(&self, time: u64) -> i64 {
        let elapsed = time.clamp(self.start, self.end) - self.start;
        self.panel.rows.x + units(elapsed) * self.width / units(self.end - self.start).max(1)
    }

    fn bar(&self, id: NodeId, (from, to): Span, height: i64) -> Rect {
        Rect::new(self.x(from), self.panel.row(id).center().y - height / 2, self.x(to) - self.x(from), height)
    }

    fn axes(&self, drawing: &mut Drawing) {
        let (rows, x, y) = (self.panel.rows, self.x(self.now), self.panel.footer_y(drawing));
        let heading = Token::note("election timers").align(Align::Start);
        drawing.put(heading, (rows.x, self.panel.heading_y(drawing)));
        drawing.line(Line::new((x, rows.y + 2), (x, rows.bottom())).faint());
        let now = drawing.put(Token::note("now"), (x.min(rows.x + self.width - 16), y));
        if now.x > rows.x + 70 {
            let time = drawing.put(Token::note("time").align(Align::Start), (rows.x, y));
            drawing.line(Line::new((time.right() + 6, y), (now.x - 8, y)).arrow());
        } else {
            drawing.line(Line::new((now.right() + 8, y), (rows.x + self.width, y)).arrow());
        }
    }

    fn lane(&self, drawing: &mut Drawing, id: NodeId) {
        let events = self.cluster.events;
        let crashes = events.outages(id).into_iter().filter(|it| it.kind == OutageKind::Crashed);
        let crashes: Vec<Span> = crashes.map(|it| (it.from.0, it.to.map_or(u64::MAX, |to| to.0))).collect();
        let own = |kind| events.facts_of(kind).filter(move |fact| fact.node == id).map(|fact| fact.at.0);
        let reign = |from: u64| {
            let ends = own(facts::STEPPED_DOWN).chain(crashes.iter().map(|it| it.0));
            (from, ends.filter(|end| *end >= from).min().unwrap_or(u64::MAX))
        };
        let reigns: Vec<Span> = own(facts::ELECTED).map(reign).collect();
        if let Some((left, _)) = events.countdown(id, ELECTION) {
            let due = self.now + left;
            let rest = self.bar(id, (self.now, due), self.thickness);
            drawing.put(
                Token::block(rest.width, rest.height).color(Color::Gray).style(Style::Dashed),
                rest.center(),
            );
            if due <= self.end {
                drawing.put(timeout_mark().color(Color::Gray), (rest.right(), rest.center().y));
            }
        }
        let is_waiting =
            |time: u64| !reigns.iter().chain(&crashes).any(|(from, to)| (*from..*to).contains(&time));
        let marks = self.countdowns(drawing, id, is_waiting);
        for &span in crashes.iter().filter(|(_, to)| *to >= self.start) {
            self.interruption(drawing, id, span, false);
        }
        for &span in reigns.iter().filter(|(_, to)| *to >= self.start) {
            self.interruption(drawing, id, span, true);
        }
        for (x, mark) in marks {
            drawing.put(mark, (x, self.panel.row(id).center().y));
        }
    }

    /// Draws a bar for each time that the timer ran. Returns a mark for each cause of a reset, with its position.
    fn countdowns(
        &self,
        drawing: &mut Drawing,
        id: NodeId,
        is_waiting: impl Fn(u64) -> bool,
    ) -> Vec<(i64, Token)> {
        let is_timeout = |record: &Record| record.action == Some(Action::Fire(id, ELECTION));
        let own = self.records.iter().filter(|record| record.node == Some(id));
        let mut resets: Vec<(&Record, Option<u64>)> = Vec::new();
        for record in own {
            let due = record.due.map(|due| due.0).filter(|_| is_waiting(record.at.0));
            let is_other_timer =
                record.happening == EventKind::Timeout && !is_timeout(record) && due.is_some();
            match resets.last_mut() {
                Some((_, previous @ Some(_))) if is_other_timer => *previous = due,
                Some((_, previous)) if *previous == due => {}
                _ => resets.push((record, due)),
            }
        }
        let mut marks: Vec<(i64, Token)> = Vec::new();
        for (index, (record, due)) in resets.iter().enumerate() {
            let until = resets.get(index + 1).map_or(self.now, |(next, _)| next.at.0);
            if due.is_none() || until < self.start {
                continue;
            }
            let mut votes =
                self.cluster.events.facts_of(facts::VOTED).rev().take_while(|it| it.at >= record.at);
            let vote = votes.find(|it| it.node == id && it.at == record.at).map(facts::term_in);
            let color = vote.map_or(Color::Gray, tokens::term_color);
            let bar = self.bar(id, (record.at.0, until), self.thickness);
            // A timer that ran out is the cause of what followed, so its bar stands out.
            let has_expired = resets.get(index + 1).is_some_and(|(next, _)| is_timeout(next));
            let block = Token::block(bar.width, bar.height);
            drawing.put(
                match (is_timeout(record), has_expired) {
                    (true, _) => block.color(color),
                    (false, true) => block.color(Color::Gray),
                    (false, false) => block.color(Color::Ink).style(Style::Soft),
                },
                bar.center(),
            );
            let silence = Token::note("silence").bold();
            if has_expired
                && !is_timeout(record)
                && drawing.pick(drawing.size_of(&silence).0 <= bar.width, false)
            {
                drawing.put(silence, (bar.center().x - 4, bar.y - 12));
            }
            let has_stepped_down = index > 0 && resets[index - 1].1.is_none();
            let has_room = marks.last().is_none_or(|(last, _)| bar.x - last > 11);
            let mark = match (record.happening, vote) {
                _ if record.at.0 < self.start => None,
                _ if is_timeout(record) => Some(timeout_mark()),
                (EventKind::Arrival(_), Some(_)) if has_room => {
                    Some(Token::icon(tokens::BALLOT).color(color).scaled(85))
                }
                (EventKind::Arrival(_), None) if has_room && !has_stepped_down => {
                    Some(tokens::heartbeat().scaled(68))
                }
                _ => None,
            };
            marks.extend(mark.map(|mark| (bar.x, mark)));
        }
        marks
    }

    /// Draws a time in which the server led or was down, and therefore had no timer.
    fn interruption(&self, drawing: &mut Drawing, id: NodeId, (from, to): Span, is_leading: bool) {
        let bar = self.bar(id, (from, to.min(self.now)), drawing.pick(28, 22));
        let (label, badge) = if is_leading {
            drawing.region(bar, Color::Teal, Style::Solid);
            (
                Token::chip("leader").color(Color::Teal).scaled(90),
                Token::badge(Icon::CROWN).color(Color::Teal),
            )
        } else {
            drawing.region(bar, Color::Gray, Style::Hatched);
            (Token::text("crashed").bold().scaled(90), Token::badge(Icon::CROSS))
        };
        if drawing.size_of(&label).0 + 8 <= bar.width {
            drawing.put(label, bar.center());
        } else {
            drawing.put(badge, (bar.center().x.max(bar.x + 12), bar.center().y));
        }
    }
}
