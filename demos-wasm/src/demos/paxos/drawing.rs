//! The drawing: a lane for each acceptor, crossed by the two phases of each recent ballot.
//!
//! An accepted value runs along its acceptor's lane until a later ballot's promise carries it up to that ballot's proposer.

use super::Paxos;
use super::ballots::History;
use super::node::{Ballot, Message, Value, name};
use crate::figure::Moment;
use crate::order::in_order;
use crate::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, Line, Point, Rect, Side, Silhouette, Style, Token, Transit, Wire,
};
use crate::scene::{Align, Scene};
use crate::sim::NodeId;

/// The height at which proposers hold their values.
const PROPOSER_Y: i64 = 86;

/// The area of one ballot.
struct Panel<'a> {
    /// `None` for the empty panel before the first proposal.
    history: Option<&'a History<'a>>,
    left: i64,
    width: i64,
    is_latest: bool,
    /// Whether there is room for only the last phase that it reached.
    is_collapsed: bool,
}

impl Panel<'_> {
    fn x(&self, percent: i64) -> i64 {
        self.left + self.width * if self.is_collapsed { 50 } else { percent } / 100
    }

    /// The size of its tokens, in percent.
    fn scale(&self) -> i64 {
        match self.width {
            _ if self.is_collapsed && self.width > 120 => 140,
            ..280 => 100,
            280..520 => 120,
            _ => 140,
        }
    }

    fn wish(&self) -> Point {
        (self.x(15), PROPOSER_Y).into()
    }

    fn proposal(&self) -> Point {
        (self.x(60), PROPOSER_Y).into()
    }

    fn promise_x(&self) -> i64 {
        self.x(31)
    }

    fn vote_x(&self) -> i64 {
        self.x(82)
    }

    fn shows_promises(&self) -> bool {
        !self.is_collapsed || self.history.and_then(History::proposed).is_none()
    }

    fn shows_votes(&self) -> bool {
        !self.is_collapsed || !self.shows_promises()
    }
}

struct Picture<'a> {
    drawing: Drawing,
    moment: &'a Moment<'a, Paxos>,
    servers: Vec<NodeId>,
    /// Whether there are so many servers that their lanes have room for only small marks.
    is_dense: bool,
}

pub(super) fn draw(moment: &Moment<'_, Paxos>) -> Scene {
    let drawing = moment.drawing().with_height(420, 440);
    let (mut recent, mut earlier) = History::recent(&moment.log, 4);
    // The latest ballot gets the most room, followed by the one that explains its value.
    let is_chosen = |history: &History<'_>| moment.ghost.chosen().iter().any(|it| it.0 == history.ballot);
    if let Some(index) = recent.iter().skip(1).position(is_chosen) {
        recent[1..=index + 1].rotate_right(1);
    }
    earlier += recent.drain(recent.len().min(drawing.pick(4, 2))..).count();
    let servers: Vec<NodeId> = moment.world.servers().collect();
    let mut picture = Picture { drawing, moment, is_dense: servers.len() > 3, servers };
    let panels = picture.panels(&recent);
    if earlier > 0 {
        picture.drawing.put(Token::note(format!("+{earlier} earlier")).align(Align::Start), (4, 15));
    }
    for panel in &panels {
        picture.frame(panel);
    }
    for id in picture.servers.clone() {
        picture.server(id);
        picture.lane(&panels, id);
    }
    for panel in &panels {
        picture.proposer(panel);
        if panel.shows_promises() {
            picture.promises(panel);
        }
        if panel.shows_votes() {
            picture.votes(panel);
        }
    }
    for transit in moment.messages().filter(|transit| transit.fate != Fate::Delivered) {
        picture.message(&panels, &transit);
    }
    picture.describe(&panels);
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

impl Picture<'_> {
    fn y(&self, id: NodeId) -> i64 {
        let (first, last) =
            if self.is_dense { (160, 372) } else { self.drawing.pick((178, 354), (176, 366)) };
        let gaps = self.servers.last().map_or(1, |last| i64::from(last.0));
        first + (last - first) * i64::from(id.0) / gaps
    }

    fn footer_y(&self) -> i64 {
        self.drawing.pick(402, 418)
    }

    /// Divides the width among the ballots, lowest first.
    fn panels<'a>(&self, recent: &'a [History<'a>]) -> Vec<Panel<'a>> {
        let mut left = if self.is_dense { self.drawing.pick(186, 90) } else { self.drawing.pick(126, 84) };
        let (right, collapsed) = self.drawing.pick((880, if recent.len() > 2 { 92 } else { 160 }), (362, 76));
        let gap = self.drawing.pick(10, 5);
        if recent.is_empty() {
            return vec![Panel {
                history: None,
                left,
                width: right - left - gap,
                is_latest: true,
                is_collapsed: false,
            }];
        }
        // Once the previous ballot has succeeded, only its result matters.
        let is_settled = recent.get(1).is_some_and(|history| self.is_chosen(history));
        let full = if is_settled { 1 } else { self.drawing.pick(2, 1) };
        let room = right - left - recent.iter().skip(full).map(|_| collapsed).sum::<i64>();
        let previous = if recent.len().min(full) > 1 { room * 42 / 100 } else { 0 };
        let ages = in_order(0..recent.len(), |age| recent[*age].ballot);
        let panel = |age: usize| {
            let width = match age {
                0 => room - previous,
                _ if age < full => previous,
                _ => collapsed,
            };
            left += width;
            let (history, is_latest, is_collapsed) = (Some(&recent[age]), age == 0, age >= full);
            Panel { history, left: left - width, width: width - gap, is_latest, is_collapsed }
        };
        ages.into_iter().map(panel).collect()
    }

    fn is_chosen(&self, history: &History<'_>) -> bool {
        self.moment.ghost.chosen().iter().any(|(ballot, _)| *ballot == history.ballot)
    }

    /// The heading of a lane, with a check mark once the server has learned the chosen value.
    fn server(&mut self, id: NodeId) {
        let y = self.y(id);
        let (x, edge) = if self.is_dense {
            (self.drawing.pick(56, 20), 8)
        } else {
            self.drawing.pick((66, 18), (45, 10))
        };
        for &other in &self.servers[id.index() + 1..] {
            let wire = Wire::new(id, other).quiet(true);
            let around = wire.ends((edge, y), (edge, self.y(other))).bend(edge - 6);
            self.drawing.wire(if other.0 == id.0 + 1 { wire } else { around });
        }
        let between = (y + self.y(NodeId(id.0 + 1))) / 2 + if self.is_dense { 0 } else { 6 };
        self.drawing.suggest_wall((4, between), (self.drawing.pick(116, 80), between));
        let actor = Actor::new(id, Silhouette::Heading, (x, y));
        if self.is_dense {
            let actor =
                self.drawing.pick(actor.clone(), actor.size((32, 26)).short_name(id.number().to_string()));
            self.drawing.actor(actor.caption(Side::Right));
            return;
        }
        let has_learned = self.moment.world.node(id).process.chosen.is_some();
        let area = self.drawing.actor(actor);
        if has_learned {
            let check = Token::icon(Icon::CHECK).color(Color::Green).scaled(75);
            self.drawing.hold(id, check, (area.right() - 10, area.y - 11));
        }
    }

    /// An acceptor's lane, which has the color of each value from the ballot in which it accepted that value.
    fn lane(&mut self, panels: &[Panel<'_>], id: NodeId) {
        let (y, right) = (self.y(id), self.drawing.bounds().right() - self.drawing.pick(10, 3));
        self.drawing.line(Line::new((self.drawing.pick(112, 80), y), (right, y)).faint());
        let mut held: Option<(i64, Value)> = None;
        let mut band = |held: Option<(i64, Value)>, end: i64| {
            if let Some((start, value)) = held {
                self.drawing.region(Rect::new(start, y - 2, end - start, 4), color(value), Style::Solid);
            }
        };
        for (panel, history) in panels.iter().filter_map(|panel| Some((panel, panel.history?))) {
            if history.has_promised(id) && history.reported(id) != held.map(|(_, value)| value) {
                // The value is from a ballot that isn't shown, or it was lost with the disk.
                band(held, panel.left);
                held = history.reported(id).map(|value| (panel.left, value));
            }
            if let Some(value) = history.accepted(id) {
                band(held.replace((panel.vote_x(), value)), panel.vote_x());
            }
        }
        let current = self.moment.world.node(id).process.disk.accepted.map(|(_, value)| value);
        band(held.filter(|(_, value)| Some(*value) == current), right);
    }

    /// A ballot's background and title.
    fn frame(&mut self, panel: &Panel<'_>) {
        let tint = panel.history.map_or(Color::Gray, |history| color(history.wanted));
        let height = self.drawing.bounds().height - 2;
        self.drawing.region(Rect::new(panel.left, 0, panel.width, height), tint, Style::Soft);
        if let Some(History { ballot, .. }) = panel.history {
            let title = match (panel.is_collapsed, ballot.round) {
                (true, 10..) => ballot.to_string(),
                (true, _) => format!("ballot {ballot}"),
                (false, _) => format!("{}’s ballot {ballot}", ballot.proposer),
            };
            self.drawing.put(Token::text(title).bold().color(tint), (panel.x(50), 17));
        }
    }

    /// The value that a proposer wants, and the one that it proposes in phase 2.
    fn proposer(&mut self, panel: &Panel<'_>) {
        let Some(history) = panel.history else { return };
        let (wanted, ballot) = (history.wanted, history.ballot);
        let scale = panel.scale() * self.drawing.pick(125, 108) / 100;
        if panel.is_collapsed {
            let value = history.proposed().unwrap_or(wanted);
            let area =
                self.drawing.put(chip(value).scaled(panel.scale()).style(Style::Outline), panel.wish());
            let verb = if value == wanted { "wants" } else { "adopts" };
            self.drawing.put(Token::note(verb), (area.center().x, area.y - 13));
            return;
        }
        let is_adopted = history.proposed().is_some_and(|value| value != wanted);
        let wish = chip(wanted).scaled(scale).style(Style::Outline).key(format!("wish {ballot}"));
        let wish = self.drawing.put(if is_adopted { wish.struck() } else { wish }, panel.wish());
        self.drawing.put(Token::note("wants"), (wish.center().x, wish.y - 13));
        let proposal = match history.proposed() {
            Some(value) => chip(value).highlighted(is_adopted && panel.is_latest),
            None => Token::chip("?").style(Style::Dashed).color(Color::Gray).min_size(44, 0),
        };
        let rect =
            self.drawing.put(proposal.scaled(scale).key(format!("proposal {ballot}")), panel.proposal());
        if is_adopted {
            self.drawing.put(Token::text("adopts").bold(), (rect.center().x, rect.y - 16));
        }
        if panel.is_latest && self.is_chosen(history) && panel.vote_x() - rect.right() > 20 {
            let (x, top) = (panel.vote_x(), self.y(NodeId(0)) - 34);
            self.drawing
                .line(Line::new((rect.right() + 9, PROPOSER_Y), (x, PROPOSER_Y)).then((x, top)).arrow());
        }
        if rect.x - wish.right() > 30 {
            let line = Line::new((wish.right() + 8, PROPOSER_Y), (rect.x - 9, PROPOSER_Y)).arrow();
            self.drawing.line(if history.proposed().is_some() { line } else { line.dashed() });
        }
    }

    fn shield(&self, panel: &Panel<'_>, history: &History<'_>) -> Token {
        let shield = if self.is_dense || history.ballot.round > 99 {
            Token::icon(Icon::SHIELD)
        } else {
            Token::emblem(Icon::SHIELD, history.ballot.to_string()).scaled(panel.scale())
        };
        shield.color(color(history.wanted))
    }

    /// The paths of an acceptor's prepare request, its promise, and its accept request.
    fn paths(&self, panel: &Panel<'_>, id: NodeId) -> [(Point, Point); 3] {
        let (y, slot) = (self.y(id), i64::from(id.0));
        let (reach, rise) =
            if self.is_dense { (14, 6) } else { (self.drawing.pick(25, 20) * panel.scale() / 100, 14) };
        let below = self.drawing.pick(24, 20) * panel.scale() / 100;
        let spread = if self.is_dense { 2 } else { self.drawing.pick(7, 4) };
        let (promise, vote) = (panel.promise_x(), panel.vote_x());
        [
            (panel.wish().offset(-spread * slot, below), (promise - reach, y - rise).into()),
            ((promise + reach, y - rise).into(), panel.proposal().offset(spread * (slot - 3), below)),
            (
                panel.proposal().offset(spread * (3 - slot) + 4, below),
                (vote - reach - self.drawing.pick(16, 8), y - rise - 4).into(),
            ),
        ]
    }

    fn rejection(&mut self, request: Token, at: (i64, i64)) {
        let rect = self.drawing.put(request.style(Style::Dashed).with_badge(Icon::CROSS, Color::Ink), at);
        if !self.is_dense && rect.bottom() + 28 < self.footer_y() {
            self.drawing.put(Token::note("rejected"), (at.0, rect.bottom() + 11));
        }
    }

    /// Phase 1.
    fn promises(&mut self, panel: &Panel<'_>) {
        let mut is_report_shown = false;
        let adopted = panel.history.and_then(|history| {
            let is_reported =
                |value: &Value| self.servers.iter().any(|id| history.reported(*id) == Some(*value));
            history.proposed().filter(is_reported)
        });
        for id in self.servers.clone().into_iter().rev() {
            let (at, [_, reply, _]) = ((panel.promise_x(), self.y(id)), self.paths(panel, id));
            let Some(history) = panel.history.filter(|it| it.has_promised(id) || it.has_rejected_prepare(id))
            else {
                let slot = Token::icon(Icon::SHIELD).scaled(if self.is_dense {
                    100
                } else {
                    panel.scale() * 17 / 10
                });
                self.drawing.put(slot.style(Style::Outline).color(Color::Gray).faded(true), at);
                continue;
            };
            if !history.has_promised(id) {
                self.rejection(self.shield(panel, history), at);
                continue;
            }
            self.drawing.put(self.shield(panel, history).key(format!("promise {} {id}", history.ballot)), at);
            let reported = history.reported(id).filter(|_| history.is_counted(id) && panel.is_latest);
            let Some(value) = reported else { continue };
            let line = Line::new(reply.0, reply.1).color(color(value));
            if adopted.is_some_and(|adopted| adopted != value) {
                self.drawing.line(line.arrow());
            } else if std::mem::replace(&mut is_report_shown, true) {
                self.drawing.line(line.faint());
            } else {
                self.drawing.line(line.thick().arrow());
                if !self.is_dense {
                    self.report(panel, value, reply);
                }
            }
        }
        self.drawing.put(
            Token::text("1. promise").scaled(panel.scale().min(112)),
            (panel.promise_x(), self.footer_y()),
        );
    }

    /// Puts an accepted value on the promise that reported it, just above the acceptor's lane.
    fn report(&mut self, panel: &Panel<'_>, value: Value, (from, to): (Point, Point)) {
        let share = (34_000 / (from.y - to.y).max(1)).min(450);
        let rect = self.drawing.put(chip(value).scaled(panel.scale().min(120)), from.towards(to, share));
        if panel.width > 350 && from.y - to.y > 80 {
            let label = Token::text("reported").bold().color(color(value)).align(Align::Start);
            self.drawing.put(label, (rect.right() + 5, rect.center().y));
        }
    }

    /// Phase 2.
    fn votes(&mut self, panel: &Panel<'_>) {
        let chosen = self.moment.ghost.chosen();
        let outcome = chosen.iter().find(|(ballot, _)| panel.history.is_some_and(|it| it.ballot == *ballot));
        let tone = outcome.map(|(_, value)| if *value == chosen[0].1 { Color::Green } else { Color::Red });
        let scale = if self.is_dense { 100 } else { panel.scale() };
        let mut groups: Vec<Rect> = Vec::new();
        let mut is_adjacent = false;
        for id in self.servers.clone() {
            let at = (panel.vote_x(), self.y(id));
            let follows_vote = std::mem::take(&mut is_adjacent);
            let history = panel.history.filter(|it| it.accepted(id).is_some() || it.has_rejected_value(id));
            let Some((history, value)) =
                history.and_then(|it| Some((it, it.accepted(id).or(it.proposed())?)))
            else {
                let slot = Token::chip("").scaled(scale).min_size(self.drawing.pick(48, 40) * scale / 100, 0);
                self.drawing.put(slot.style(Style::Outline).color(Color::Gray).faded(true), at);
                continue;
            };
            if history.accepted(id).is_none() {
                self.rejection(chip(value), at);
                continue;
            }
            let vote = chip(value).scaled(scale).key(format!("vote {} {id}", history.ballot));
            let rect = self.drawing.put(vote, at).grown(if self.is_dense { 3 } else { 7 });
            match groups.last_mut() {
                Some(group) if follows_vote => *group = group.union(rect),
                _ => groups.push(rect),
            }
            is_adjacent = true;
        }
        let label = match tone {
            Some(tone) => {
                groups.into_iter().for_each(|group| self.drawing.region(group, tone, Style::Outline));
                Token::text("chosen").bold().color(tone).scaled(scale)
            }
            None => Token::text("2. accept").scaled(scale.min(112)),
        };
        self.drawing.put(label, (panel.vote_x(), self.footer_y()));
    }

    /// Draws a message inside its ballot's panel, or else as a dot between the servers.
    fn message(&mut self, panels: &[Panel<'_>], transit: &Transit<'_, Message>) {
        let ballot = match *transit.message {
            Message::Prepare(ballot)
            | Message::Promise(ballot, _)
            | Message::Accept(ballot, _)
            | Message::Accepted(ballot)
            | Message::Refused { ballot, .. } => ballot,
            Message::Chosen(_) => Ballot::NONE,
        };
        let mut open = panels.iter().filter(|it| !it.is_collapsed).filter_map(|it| Some((it, it.history?)));
        let Some((panel, history)) = open.find(|(_, history)| history.ballot == ballot) else {
            if transit.fate != Fate::Lost {
                self.drawing.message(transit, None);
            }
            return;
        };
        let is_late_promise = matches!(transit.message, Message::Promise(..)) && history.proposed().is_some();
        if is_late_promise || transit.fate == Fate::Lost && !panel.is_latest {
            return;
        }
        let acceptor = if transit.from == ballot.proposer { transit.to } else { transit.from };
        let [prepare, promise, accept] = self.paths(panel, acceptor);
        let small_shield = Token::icon(Icon::SHIELD).color(color(history.wanted));
        let ((from, to), payload) = match *transit.message {
            Message::Prepare(_) => (prepare, small_shield.style(Style::Outline)),
            Message::Promise(_, accepted) => (promise, accepted.map_or(small_shield, |it| chip(it.1))),
            Message::Accept(_, value) => (accept, chip(value).scaled(94)),
            Message::Accepted(_) => ((accept.1, accept.0), Token::badge(Icon::CHECK).color(Color::Green)),
            _ if history.has_rejected_value(acceptor) => ((accept.1, accept.0), Token::badge(Icon::CROSS)),
            _ => (promise, Token::badge(Icon::CROSS)),
        };
        self.drawing.message_between(transit, Some(payload), from, to);
    }

    fn describe(&mut self, panels: &[Panel<'_>]) {
        for history in panels.iter().filter_map(|panel| panel.history) {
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
        }
        let votes = self.moment.ghost;
        self.drawing.describe(votes.two_values().unwrap_or_else(|| match votes.chosen().first() {
            Some((_, value)) => format!("{} is chosen", name(*value)),
            None => "No value is chosen yet".to_owned(),
        }));
    }
}
