//! Draws an election as one row for each server: its last heartbeat, its election timer, and its ballot.
//!
//! The timers run until one of them expires. The rows then keep that instant, which is the cause of the election.

use super::panel::Panel;
use super::phrase::Phrase;
use super::tally::{Kind, Tally};
use super::{Cluster, facts, tokens};
use crate::demos::raft::figures::ELECTION;
use crate::demos::raft::member::{Member, Timer};
use crate::demos::raft::server::Server;
use crate::scene::Fact;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Line, Point, Rect, Style, Token};
use crate::sim::world::place_of;
use crate::sim::{Action, EventKind, NodeId, Record};

struct Race<'a> {
    cluster: Cluster<'a>,
    panel: &'a Panel,
    tally: Option<Tally<'a>>,
    /// The timeouts that started the election, oldest first. The list is empty while the timers are running.
    timeouts: Vec<&'a Fact>,
    /// The steps before the instant that the rows show.
    past: &'a [Record],
    /// The instant that the rows show, in milliseconds.
    now: u64,
    /// The x coordinate at which every timer starts.
    start: i64,
    /// The length of the longest possible timer.
    length: i64,
    /// The x coordinate of the ballots.
    ballots: i64,
    /// Whether a row has room for a label above its timer.
    is_roomy: bool,
}

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, panel: &Panel) {
    let tally = Tally::focal(cluster).filter(|it| matches!(it.kind, Kind::Votes | Kind::PreVotes));
    let timeouts = tally.as_ref().map(|it| it.timeouts(cluster)).unwrap_or_default();
    let records = cluster.events.records();
    let (step, now) = timeouts.first().map_or((records.len(), cluster.events.now()), |it| (it.step, it.at.0));
    let race = Race {
        cluster,
        panel,
        tally,
        timeouts,
        past: &records[..step],
        now,
        start: panel.rows.x + drawing.pick(32, 22),
        length: drawing.pick(252, 240),
        ballots: drawing.pick(812, 322),
        is_roomy: panel.row_height >= 56,
    };
    let mut steps = 0;
    for server in cluster.servers() {
        panel.label_row(drawing, cluster, server.id);
        steps += u8::from(race.heartbeats(drawing, server));
    }
    for server in cluster.servers() {
        race.timer(drawing, server, steps + 1);
        race.ballot(drawing, server);
    }
    race.headings(drawing, steps + 2);
    race.outcome(drawing);
}

impl<'a> Race<'a> {
    /// Returns a server's steps before the instant that the rows show, latest first.
    fn steps(&self, id: NodeId) -> impl Iterator<Item = &'a Record> + use<'a> {
        self.past.iter().rev().filter(move |record| record.node == Some(id))
    }

    /// Returns the y coordinate of a server's row.
    fn y(&self, id: NodeId) -> i64 {
        self.panel.row(id).center().y
    }

    /// Converts a duration to a length on the scale that all timers share.
    fn scale(&self, server: &Server, milliseconds: u64) -> i64 {
        let longest = *server.config.election_timeout.end();
        self.length * super::units(milliseconds.min(longest)) / super::units(longest)
    }

    /// Labels a row, and shades it so that the label belongs to it. The label has a number once the election has started.
    fn label(&self, drawing: &mut Drawing, id: NodeId, number: u8, text: &str, color: Color) {
        if self.is_roomy {
            let label = Token::text(self.numbered(number, text)).bold().color(color).align(Align::Start);
            let left = self.panel.area.x - 8;
            drawing.region(
                Rect::new(left, self.y(id) - 39, self.ballots - 38 - left, 57),
                color,
                Style::Soft,
            );
            drawing.put(label, (self.start, self.y(id) - 26));
        }
    }

    fn numbered(&self, number: u8, text: &str) -> String {
        if self.timeouts.is_empty() || !self.is_roomy { text.to_owned() } else { format!("{number}. {text}") }
    }

    fn heart(&self, drawing: &mut Drawing, id: NodeId) {
        let at = (self.start - drawing.pick(19, 13), self.y(id));
        drawing.put(tokens::heartbeat().scaled(drawing.pick(105, 85)), at);
    }

    /// Draws the row of a leader or a crashed server. Returns whether the row shows that the heartbeats have stopped.
    fn heartbeats(&self, drawing: &mut Drawing, server: &Server) -> bool {
        let (id, mut steps) = (server.id, self.steps(server.id));
        let crash = self.steps(id).take_while(|it| has_role(it, "crashed")).last();
        let mut elections = self.cluster.events.facts_of(facts::ELECTED);
        let is_latest = elections.rfind(|it| it.step < self.past.len()).is_some_and(|it| it.node == id);
        let is_leader = steps.find(|it| !has_role(it, "crashed")).is_some_and(|it| has_role(it, "leader"))
            && (is_latest || crash.is_none());
        let first = Point { x: self.start + 14, y: self.y(id) };
        if crash.is_some() {
            drawing.put(Token::badge(Icon::CROSS).color(Color::Ink).scaled(drawing.pick(105, 85)), first);
        }
        if !is_leader {
            return false;
        }
        self.heart(drawing, id);
        let pitch = self.scale(server, server.config.heartbeat_interval).max(drawing.pick(36, 30));
        let heart = tokens::heartbeat().scaled(drawing.pick(105, 85));
        let (heart, skipped, reach) = match crash {
            Some(crash) => {
                self.label(drawing, id, 1, "heartbeats stop", Color::Gray);
                let silence = self.scale(server, self.now.saturating_sub(crash.at.0));
                (heart.color(Color::Gray).style(Style::Dashed), 1, silence)
            }
            None => (heart, 0, self.length),
        };
        for beat in skipped..=reach.min(self.length - 14) / pitch {
            drawing.put(heart.clone(), first.offset(beat * pitch, 0));
        }
        crash.is_some()
    }

    /// Returns the step that set a server's election timer and the time at which the timer was due. Returns `None` if
    /// the timer wasn't running at the instant that the rows show.
    fn setting(&self, id: NodeId) -> Option<(&'a Record, u64)> {
        let records = self.cluster.events.records();
        // A record has the earliest deadline of all timers. The silence timer hides the election timer until it fires.
        let silence = Some(Action::Fire(id, place_of::<Member>(Timer::Silence)));
        let is_reset = |record: &Record| {
            record.action != silence && record.previous.is_none_or(|step| records[step].due != record.due)
        };
        let latest = self.steps(id).next().filter(|it| !has_role(it, "leader"))?;
        let set = self.steps(id).find(|it| is_reset(it))?;
        if self.timeouts.is_empty() {
            return Some((set, self.cluster.events.scheduler().countdown(id, ELECTION)?.1.0));
        }
        let later = records[self.past.len()..].iter().filter(|it| it.node == Some(id));
        Some((set, later.take_while(|it| !is_reset(it)).last().unwrap_or(latest).due?.0))
    }

    /// Draws an election timer as a bar that fills, and ends in a clock if it expired. `number` is the timeout's place in the story.
    fn timer(&self, drawing: &mut Drawing, server: &Server, number: u8) {
        let (id, y) = (server.id, self.y(server.id));
        let Some((set, due)) = self.setting(id) else { return };
        // A vote also resets the timer, but it comes with a new term, which changes the server's lane.
        let is_routine = set.previous.is_some_and(|step| self.past[step].lane == set.lane);
        if is_routine && matches!(set.happening, EventKind::Arrival(_)) {
            self.heart(drawing, id);
        }
        let timeout = self.timeouts.iter().find(|it| it.node == id);
        let color = timeout.map_or(Color::Gray, |it| tokens::term_color(facts::term_in(it)));
        let length = self.scale(server, timeout.map_or(due, |it| it.at.0).saturating_sub(set.at.0)).max(4);
        let elapsed = self.scale(server, self.now.saturating_sub(set.at.0)).min(length);
        let height = drawing.pick(22, 12);
        let bar = |width| Token::block(width, height).color(color).align(Align::Start);
        let Some(timeout) = timeout else {
            drawing.put(bar(length).style(Style::Outline), (self.start, y));
            drawing.put(bar(elapsed).faded(true), (self.start, y));
            return;
        };
        let clock = tokens::timeout(facts::term_in(timeout)).scaled(drawing.pick(140, 105));
        let length = length.max(drawing.size_of(&clock).0);
        drawing.put(bar(length - 8), (self.start, y));
        let clock = drawing.put(clock.align(Align::End), (self.start + length, y));
        let tip = self.ballots - drawing.pick(38, 22);
        if tip - clock.right() > 16 {
            drawing.line(Line::new((clock.right() + 4, y), (tip, y)).color(color).arrow());
        }
        if timeout.step == self.past.len() {
            let is_tied = self.timeouts.get(1).is_some_and(|next| next.at == timeout.at);
            self.label(drawing, id, number, if is_tied { "equal timeouts" } else { "first timeout" }, color);
        }
    }

    /// Draws a server's slot. It holds the vote that the candidate has received, or the name of the rival that got it.
    fn ballot(&self, drawing: &mut Drawing, server: &Server) {
        let (id, at) = (server.id, (self.ballots, self.y(server.id)));
        let scale = drawing.pick(self.panel.row_height * 3, 100);
        if let Some(tally) = &self.tally {
            let is_same_election = tally.kind == Kind::Votes && server.term() == tally.server.term();
            let is_split = self.cluster.is_split();
            let rival = server.persistent.voted_for.filter(|it| is_split || *it != tally.server.id);
            if tally.members.has(id) && !is_split {
                drawing.hold(tally.server.id, tally.token(id).scaled(scale), at);
                if self.is_roomy && id == tally.server.id {
                    drawing.put(Token::note("own"), (self.ballots + 47, self.y(id)));
                }
                return;
            } else if let Some(rival) = rival.filter(|_| is_same_election) {
                let name = Token::chip(rival.to_string()).color(tokens::term_color(server.term()));
                drawing.put(name.style(Style::Outline), at);
                return;
            }
        }
        let blank = Token::icon(tokens::BLANK_BALLOT).color(Color::Gray).style(Style::Dashed);
        drawing.put(blank.scaled(scale).faded(true), at);
    }

    fn headings(&self, drawing: &mut Drawing, number: u8) {
        let y = self.panel.heading_y(drawing) - drawing.pick(8, 0);
        drawing.put(Token::note("election timers").align(Align::Start), (self.start, y));
        let votes = match &self.tally {
            Some(tally) if tally.kind == Kind::Votes && self.is_roomy => {
                Token::text(self.numbered(number, "votes"))
                    .bold()
                    .color(tokens::term_color(tally.server.term()))
            }
            _ => Token::note("votes"),
        };
        drawing.put(votes, (self.ballots, y));
    }

    /// Outlines the majority, and draws the headline below the ballots.
    fn outcome(&self, drawing: &mut Drawing) {
        let majority = self.tally.as_ref().filter(|it| it.has_succeeded());
        if let Some(tally) = majority.filter(|_| self.cluster.ghost.breaches().is_empty()) {
            let width = drawing.pick(62, 34);
            self.panel.outline(drawing, tally.members, (self.ballots - width / 2, width), Color::Green);
        }
        let (phrase, footer) = (Phrase::of_election(self.cluster), self.panel.footer(drawing));
        if drawing.pick(true, false) {
            phrase.stack(drawing, (self.ballots, footer.y - 10).into(), 140, 120);
        } else {
            phrase.line(drawing, footer, 110);
        }
    }
}

/// Returns whether a step left its server in this role, which is the class of its lane in the timeline.
fn has_role(record: &Record, class: &str) -> bool {
    record.lane.as_ref().is_some_and(|lane| lane.class == class)
}
