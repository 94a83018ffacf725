//! Draws each acceptor as a lane along which time runs to the right. Two ballots cross the lanes, each with one column
//! of promises and one of votes. Majorities are outlined, so that the lane that they share is visible.

use super::Paxos;
use super::ballots::History;
use super::node::{Ballot, Message, Value, name};
use crate::figure::Moment;
use crate::order::in_order;
use crate::scene::Scene;
use crate::scene::drawing::{
    Actor, Align, Color, Drawing, Fate, Icon, Line, Point, Rect, Side, Silhouette, Style, Token, Transit,
    Wire,
};
use crate::sim::NodeId;

const PERSON: Icon = Icon::filled("customer", "M12 1a5.2 5.2 0 1 0 .01 0zM1.5 23a10.5 10 0 0 1 21 0z");

/// A ballot and the x coordinates of its two columns.
#[derive(Clone, Copy)]
struct Columns<'a> {
    history: &'a History<'a>,
    prepare: i64,
    accept: i64,
    is_latest: bool,
}

struct Picture<'a> {
    drawing: Drawing,
    moment: &'a Moment<'a, Paxos>,
    servers: Vec<NodeId>,
    /// The ballots that are shown, in the order in which they began.
    ballots: Vec<Columns<'a>>,
    /// The distance between two lanes.
    pitch: i64,
    /// Whether to use smaller tokens and fewer labels, which is needed for more than three servers.
    is_dense: bool,
}

pub(super) fn draw(moment: &Moment<'_, Paxos>) -> Scene {
    let recent = History::recent(&moment.log, 4);
    let servers: Vec<NodeId> = moment.world.servers().collect();
    let drawing = moment.drawing().with_height(420, 440);
    let (pitch, is_dense) =
        (drawing.pick(270, 294) / i64::try_from(servers.len()).unwrap_or(3), servers.len() > 3);
    let mut picture = Picture { drawing, moment, servers, ballots: Vec::new(), pitch, is_dense };
    picture.choose_ballots(&recent);
    picture.servers.clone().into_iter().for_each(|id| picture.acceptor(id));
    for ballot in picture.ballots.clone() {
        picture.proposer(ballot);
        picture.majorities(ballot);
        for id in picture.servers.clone() {
            picture.responses(ballot, id);
        }
    }
    if picture.ballots.is_empty() {
        picture.idle_customers();
    }
    picture.report();
    for transit in moment.messages().filter(|transit| transit.fate != Fate::Delivered) {
        picture.message(&transit);
    }
    picture.describe(&recent);
    picture.drawing.into()
}

fn color(value: Value) -> Color {
    match value {
        'a' => Color::Gold,
        'b' => Color::Blue,
        _ => Color::Purple,
    }
}

fn chip(value: Value) -> Token {
    Token::chip(name(value)).color(color(value))
}

impl<'a> Picture<'a> {
    /// Selects the two ballots to draw: the latest ballot, and the most recent earlier ballot that was chosen or,
    /// failing that, the previous ballot.
    fn choose_ballots(&mut self, recent: &'a [History<'a>]) {
        let Some((latest, earlier)) = recent.split_first() else { return };
        let other = earlier.iter().find(|history| self.is_chosen(history)).or(earlier.first());
        let places = self.drawing.pick([(210, 360), (580, 790)], [(90, 162), (238, 320)]);
        for (history, (prepare, accept)) in other.into_iter().chain([latest]).zip(places) {
            self.ballots.push(Columns {
                history,
                prepare,
                accept,
                is_latest: history.ballot == latest.ballot,
            });
        }
    }

    fn is_chosen(&self, history: &History<'_>) -> bool {
        self.moment.ghost.chosen().iter().any(|(ballot, _)| *ballot == history.ballot)
    }

    /// Returns the acceptors that match a condition if they form a majority, and otherwise no acceptors.
    fn majority(&self, is_member: impl Fn(NodeId) -> bool) -> Vec<NodeId> {
        let members: Vec<NodeId> = self.servers.iter().copied().filter(|id| is_member(*id)).collect();
        if members.len() > self.servers.len() / 2 { members } else { Vec::new() }
    }

    /// Whether an acceptor is in both the majority that chose the earlier ballot and the one that promised the later.
    fn is_in_both(&self, id: NodeId) -> bool {
        let [earlier, later] = self.ballots[..] else { return false };
        self.majority(|id| earlier.history.accepted(id).is_some()).contains(&id)
            && self.majority(|id| later.history.is_counted(id)).contains(&id)
    }

    /// The y coordinate of an acceptor's lane.
    fn lane(&self, id: NodeId) -> i64 {
        self.drawing.pick(128, 124) + self.pitch * i64::from(id.0) + self.pitch / 2
    }

    /// Returns a ballot's round, followed by its proposer only if the other ballot in the drawing has the same round.
    fn number(&self, ballot: Ballot) -> String {
        let mut shown = self.ballots.iter().map(|other| other.history.ballot);
        let is_tied = shown.any(|other| other.round == ballot.round && other != ballot);
        if is_tied { ballot.to_string() } else { ballot.round.to_string() }
    }

    /// The token for a promise, which shows the lowest ballot that the acceptor can still accept.
    fn promise(&self, history: &History<'_>) -> Token {
        let number = self.number(history.ballot);
        let shield = if self.is_dense || number.len() > 4 {
            Token::icon(Icon::SHIELD)
        } else {
            Token::emblem(Icon::SHIELD, number).scaled(self.drawing.pick(115, 100))
        };
        shield.color(color(history.wanted)).key(format!("promise {}", history.ballot))
    }

    /// Draws an acceptor's lane, and its links to the higher-numbered servers. A link is visible only while it has a
    /// fault.
    fn acceptor(&mut self, id: NodeId) {
        let (y, right) = (self.lane(id), self.drawing.bounds().width - 4);
        let (x, width) = self.drawing.pick((62, 104), (36, 28));
        let actor = Actor::new(id, Silhouette::Heading, (x, y))
            .size((width, if self.is_dense { self.drawing.pick(28, 20) } else { self.drawing.pick(40, 28) }))
            .caption(if self.is_dense { self.drawing.pick(Side::Right, Side::Below) } else { Side::Below });
        self.drawing.actor(self.drawing.pick(actor.clone(), actor.short_name(id.number().to_string())));
        let start = x + width / 2 + 4;
        self.drawing.line(Line::new((start, y), (right, y)).faint());
        for &other in &self.servers[id.index() + 1..] {
            let bend = if other.0 == id.0 + 1 { -10 } else { -22 };
            let wire = Wire::new(id, other).quiet(true).ends((start, y), (start, self.lane(other)));
            self.drawing.wire(wire.bend(bend));
        }
        let gap = y + self.pitch / 2 + if self.is_dense { 0 } else { 8 };
        self.drawing.suggest_wall((8, gap), (start + 44, gap));
        if id.0 == 0 {
            let at = self.drawing.pick((x, 408), (28, 112));
            self.drawing.put(Token::note(self.drawing.pick("time →", "Server")), at);
        }
    }

    /// Draws the customers before any server has made a proposal for them.
    fn idle_customers(&mut self) {
        for (value, x) in ['a', 'b'].into_iter().zip(self.drawing.pick([300, 680], [116, 275])) {
            let parts = [Token::icon(PERSON).scaled(210), Token::text(name(value)).bold()];
            self.drawing.put(Token::column(parts).color(color(value)).scaled(120), (x, 62));
        }
    }

    /// Draws a ballot's number, proposer, and value above the lanes, and the names of its phases below them.
    fn proposer(&mut self, ballot: Columns<'_>) {
        let Columns { history, prepare, accept, .. } = ballot;
        let second_phase = if self.is_dense && self.is_chosen(history) { "chosen" } else { "accept" };
        let (wanted, proposer, drawing) = (history.wanted, history.ballot.proposer, &mut self.drawing);
        let margin = drawing.pick(68, 36);
        let banner = Rect::new(prepare - margin, 2, accept - prepare + 2 * margin, drawing.pick(112, 102));
        drawing.region(banner, color(wanted), Style::Soft);
        // The proposer's part of the number only breaks ties, so it is less prominent than the round.
        let round = Token::text(format!("ballot {}", history.ballot.round)).bold().scaled(135);
        let number = Token::row([round, Token::note(format!(".{}", proposer.number()))]);
        let title = Token::text(format!("ballot\n{}", history.ballot)).bold();
        let parts = [
            Token::icon(PERSON).scaled(drawing.pick(190, 170)),
            drawing.pick(number.gap(1).align_parts(Align::End), title),
            Token::note(drawing.pick(format!("by {proposer}"), String::new())),
        ];
        drawing.put(Token::column(parts).gap(1).color(color(wanted)), (prepare, 57));
        let adopted = history.proposed().filter(|value| *value != wanted);
        let scale = drawing.pick(150, 125);
        let own = chip(wanted).key(format!("wish {}", history.ballot));
        if let Some(value) = adopted {
            drawing.put(own.style(Style::Outline).scaled(scale - 25).struck(), (accept, 27));
            drawing.put(chip(value).scaled(scale).highlighted(ballot.is_latest), (accept, 76));
        } else {
            let verb = if history.proposed().is_some() { "proposes" } else { "wants" };
            drawing.put(Token::note(verb), (accept, drawing.pick(40, 48)));
            drawing.put(own.scaled(scale), (accept, 76));
        }
        if let Some(value) = history.proposed() {
            let line = Line::new((accept, drawing.pick(102, 95)), (accept, drawing.pick(127, 124)));
            drawing.line(line.color(color(value)).thick().arrow());
        }
        let bottom = drawing.bounds().height - 12;
        drawing.put(Token::note("promise"), (prepare, bottom));
        drawing.put(Token::note(second_phase), (accept, bottom));
    }

    /// Outlines the majority that chose a ballot, and the one that promised it unless a later ballot has begun.
    fn majorities(&mut self, ballot: Columns<'_>) {
        let history = ballot.history;
        if ballot.is_latest {
            let members = self.majority(|id| history.is_counted(id));
            self.outline(ballot.prepare, &members, color(history.wanted), "majority");
        }
        let (tone, label) = match self.moment.ghost.chosen().first() {
            Some((_, first)) if history.proposed() != Some(*first) => (Color::Red, "also\nchosen"),
            Some((first, _)) if *first != history.ballot => (Color::Green, "chosen\nagain"),
            _ => (Color::Green, "chosen"),
        };
        self.outline(ballot.accept, &self.majority(|id| history.accepted(id).is_some()), tone, label);
    }

    /// Outlines each group of adjacent members in the column at `x`. The label goes between the first two lanes of a
    /// group, or between two groups.
    fn outline(&mut self, x: i64, members: &[NodeId], tone: Color, label: &str) {
        let height = if self.is_dense { self.pitch - 4 } else { self.drawing.pick(76, 70) };
        for group in members.chunk_by(|a, b| a.0 + 1 == b.0) {
            let [top, bottom] = [group[0], group[group.len() - 1]].map(|id| {
                Rect::around(
                    (x, self.lane(id)).into(),
                    self.drawing.pick(if tone == Color::Green { 136 } else { 112 }, 68),
                    height,
                )
            });
            self.drawing.region(top.union(bottom), tone, Style::Outline);
        }
        if let Some(&first) = members.first().filter(|_| !self.is_dense) {
            let label = Token::text(self.drawing.pick(label.replace('\n', " "), label.to_owned()));
            self.drawing.put(label.bold().color(tone), (x, self.lane(first) + self.pitch / 2));
        }
    }

    /// Draws an acceptor's responses to a ballot on its lane. A promise or vote that the acceptor has lost is struck out.
    fn responses(&mut self, ballot: Columns<'_>, id: NodeId) {
        let (history, y, disk) = (ballot.history, self.lane(id), self.moment.world.node(id).process.disk);
        if history.has_promised(id) {
            let is_current = disk.promised == history.ballot;
            let shield = self.promise(history).style(if is_current { Style::Solid } else { Style::Outline });
            let shield = if disk.promised < history.ballot { shield.struck() } else { shield };
            self.drawing.hold(id, shield, (ballot.prepare, y));
        } else if history.has_rejected_prepare(id) {
            self.rejection(self.promise(history), (ballot.prepare, y).into(), "rejected");
        }
        let Some(value) = history.proposed() else { return };
        let vote = chip(value).scaled(if self.is_dense { 100 } else { self.drawing.pick(135, 115) });
        if history.accepted(id).is_some() {
            let vote = if disk.accepted.is_none() { vote.struck() } else { vote };
            self.drawing.hold(id, vote.key(format!("vote {}", history.ballot)), (ballot.accept, y));
        } else if history.has_rejected_value(id) {
            // A rejection is drawn after the promise that caused it, until the later ballot needs that space.
            match self.ballots[..] {
                [_, later] if !ballot.is_latest && later.history.has_promised(id) => {
                    if later.history.proposed().is_none() {
                        let [own, higher] =
                            [history, later.history].map(|history| self.number(history.ballot));
                        let at = (later.prepare + self.drawing.pick(100, 48), y);
                        self.rejection(chip(value), at.into(), &format!("{own} < {higher}"));
                    }
                }
                _ => self.rejection(chip(value), (ballot.accept, y).into(), "rejected"),
            }
        }
    }

    /// Draws a request that an acceptor rejected because of its promise.
    fn rejection(&mut self, request: Token, at: Point, reason: &str) {
        let area = self.drawing.put(request.style(Style::Dashed).with_badge(Icon::CROSS, Color::Red), at);
        if self.drawing.pick(!self.is_dense, false) {
            self.drawing.put(Token::note(reason).color(Color::Red), (at.x, area.bottom() + 11));
        }
    }

    /// Returns the path of a promise from an acceptor's lane up to the ballot's value.
    fn way_up(&self, ballot: Columns<'_>, id: NodeId) -> (Point, Point) {
        let from = (ballot.prepare + self.drawing.pick(28, 22), self.lane(id));
        (from.into(), (ballot.accept - self.drawing.pick(50, 33), self.drawing.pick(82, 90)).into())
    }

    /// Draws the path of an accepted value along its acceptor's lane and, once the latest proposer has used the
    /// acceptor's promise, up to that proposer.
    fn report(&mut self) {
        let Some(&ballot) = self.ballots.last() else { return };
        let history = ballot.history;
        let reports = self.servers.iter().filter_map(|id| Some((*id, history.reported(*id)?)));
        let best =
            reports.min_by_key(|(id, value)| (!history.is_counted(*id), history.proposed() != Some(*value)));
        let Some((id, value)) = best else { return };
        let ((from, to), tone, earlier) = (self.way_up(ballot, id), color(value), self.ballots[0]);
        if !earlier.is_latest && earlier.history.accepted(id) == Some(value) {
            let end = Point { x: 2 * ballot.prepare - from.x, ..from };
            self.drawing.line(Line::new((earlier.accept, from.y), end).color(tone).thick().arrow());
            if self.drawing.pick(self.is_in_both(id) && !self.is_dense, false) {
                let x = earlier.accept.midpoint(ballot.prepare) + 6;
                self.drawing.put(Token::text("in both\nmajorities").bold(), (x, from.y - 26));
            }
        }
        if let Some(proposed) = history.proposed().filter(|_| history.is_counted(id)) {
            let is_ignored = proposed != value;
            let corner =
                Point { x: ballot.prepare.midpoint(ballot.accept) - self.drawing.pick(6, 2), ..from };
            let path =
                Line::new(from, corner).then((corner.x, 76)).then((to.x + self.drawing.pick(4, 3), 76));
            self.drawing.line(if is_ignored { path.dashed() } else { path.color(tone).thick().arrow() });
            if self.drawing.pick(true, false) {
                let label = Token::text(if is_ignored { "ignores" } else { "reports" }).bold().color(tone);
                let label = Token::row([label, Token::text(name(value)).bold().color(tone)]);
                self.drawing
                    .put(label.align(Align::End), (corner.x - 10, if self.is_dense { 124 } else { 136 }));
            }
        }
    }

    /// Draws a request along its acceptor's lane and a response from the lane up to the proposer, if their ballot is
    /// shown. An announcement of the chosen value is drawn as a dot between the servers.
    fn message(&mut self, transit: &Transit<'_, Message>) {
        let number = match *transit.message {
            Message::Prepare(ballot)
            | Message::Promise(ballot, _)
            | Message::Accept(ballot, _)
            | Message::Accepted(ballot) => ballot,
            Message::Chosen(_) if transit.fate != Fate::Lost => return self.drawing.message(transit, None),
            // A rejection needs no symbol, because the rejected request is already drawn.
            Message::Refused { .. } | Message::Chosen(_) => Ballot::NONE,
        };
        let Some(&ballot) = self.ballots.iter().find(|ballot| ballot.history.ballot == number) else {
            return;
        };
        let history = ballot.history;
        let along = |x: i64| {
            let (y, (before, after)) = (self.lane(transit.to), self.drawing.pick((80, 60), (44, 40)));
            ((x - before, y).into(), (x + after, y).into())
        };
        let (payload, (from, to)) = match *transit.message {
            _ if transit.fate == Fate::Lost && !ballot.is_latest => return,
            Message::Accept(_, value) => (chip(value).style(Style::Dashed), along(ballot.accept)),
            Message::Accepted(_) => {
                let x = ballot.accept + self.drawing.pick(76, 32);
                let (from, to) = ((x, self.lane(transit.from)).into(), (x, 76).into());
                (Token::badge(Icon::CHECK).color(Color::Green), (from, to))
            }
            // The messages of phase 1 no longer matter once phase 2 has begun.
            _ if history.proposed().is_some() => return,
            Message::Promise(_, Some((_, value))) => {
                (chip(value).message_label("reports"), self.way_up(ballot, transit.from))
            }
            Message::Promise(..) => (
                Token::icon(Icon::SHIELD).color(color(history.wanted)).message_label("promise"),
                self.way_up(ballot, transit.from),
            ),
            _ => (self.promise(history).style(Style::Dashed).message_label("prepare"), along(ballot.prepare)),
        };
        // The responses to a preempted ballot are dots, so that they don't compete with the latest ballot.
        let is_minor = !ballot.is_latest && transit.to == number.proposer;
        self.drawing.message_between(transit, (!is_minor).then_some(payload), from, to);
    }

    fn describe(&mut self, recent: &[History<'_>]) {
        for history in in_order(recent, |history| history.ballot) {
            let (ballot, wanted, all) = (history.ballot, history.wanted, self.servers.len());
            let promises = self.servers.iter().filter(|id| history.has_promised(**id)).count();
            let votes = self.servers.iter().filter(|id| history.accepted(**id).is_some()).count();
            let second_phase = history.proposed().map_or(String::new(), |value| {
                let verb = if value == wanted { "proposes" } else { "adopts" };
                format!(". It {verb} {}, and {votes} of {all} have accepted", name(value))
            });
            self.drawing.describe(format!(
                "In ballot {ballot}, {} wants {}, and {promises} of {all} have promised{second_phase}",
                ballot.proposer,
                name(wanted)
            ));
            for id in self.servers.iter().filter(|id| history.has_rejected_value(**id)) {
                self.drawing.describe(format!("{id}’s promise blocked ballot {ballot}"));
            }
        }
        if let Some(id) = self.servers.iter().find(|id| self.is_in_both(**id)) {
            self.drawing.describe(format!("{id} is in both majorities"));
        }
        let votes = self.moment.ghost;
        self.drawing.describe(votes.two_values().unwrap_or_else(|| match votes.chosen().first() {
            Some((_, value)) => format!("{} is chosen", name(*value)),
            None => "No value is chosen yet".to_owned(),
        }));
    }
}
