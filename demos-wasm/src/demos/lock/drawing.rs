//! Draws the nodes at the head of a timeline. The storage lane shows the order file over time. It runs between the
//! clients' lanes, which show their leases and pauses.

use super::contents::{Contents, order_in, picture};
use super::facts::{BELIEVES, CHECKED, ERASED, EXPIRED, HOLDER, READ, REJECTED, STORED, WRITE};
use super::intervals::intervals;
use super::labels::{Labels, outage_labels};
use super::node::{FILE, LEASE, LOCK, Message, Node, Order, Rules, holder};
use super::products::product;
use super::timeline::Timeline;
use super::{CLIENTS, Lock};
use crate::figure::Moment;
use crate::parts::store::Revision;
use crate::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, Line, Side, Silhouette, Style, Token, Transit,
};
use crate::scene::{Fact, Scene};
use crate::sim::{NodeId, TimerId};

struct Sketch<'a> {
    drawing: Drawing,
    moment: &'a Moment<'a, Lock>,
    rules: Rules,
    axis: Timeline,
    labels: Labels,
}

pub(super) fn draw(rules: Rules, moment: &Moment<'_, Lock>) -> Scene {
    let drawing = moment.drawing().with_height(420, 440);
    let axis = Timeline::new(&drawing, &moment.log);
    let mut sketch = Sketch { drawing, moment, rules, axis, labels: Labels::default() };
    sketch.lock_service();
    sketch.storage();
    for id in CLIENTS {
        sketch.client(id);
    }
    sketch.versions();
    sketch.outcome();
    sketch.messages();
    for id in CLIENTS {
        sketch.lane(id);
        sketch.leases(id);
    }
    sketch.drawing.into()
}

impl Sketch<'_> {
    /// Returns the client that holds the lock according to the lock service, and that client's fencing token.
    fn holder(&self) -> Option<(NodeId, Revision)> {
        let Node::Lock(_, store) = &self.moment.world.node(LOCK).process else { return None };
        holder(store).and_then(|(client, token, _)| Some((NodeId::read(client)?, token)))
    }

    fn lock_service(&mut self) {
        let (holder, drawing) = (self.holder(), &mut self.drawing);
        let actor = Actor::new(LOCK, Silhouette::Server, drawing.pick((62, 210), (180, 29)));
        let actor =
            actor.size(drawing.pick((112, 92), (104, 52))).caption(drawing.pick(Side::Above, Side::Right));
        let center = drawing.actor(actor).center().offset(0, 2);
        let lock = Token::icon(Icon::LOCK).scaled(drawing.pick(160, 110));
        let (state, color) = match holder {
            Some((client, _)) => {
                drawing.describe(format!("{client} holds the lock"));
                let (left, total) = self.moment.log.countdown(LOCK, TimerId(1)).unwrap_or((0, LEASE));
                (Token::gauge(left, total, "").scaled(120), drawing.color_of(client))
            }
            None => {
                drawing.describe("The lock is free");
                (Token::text("free"), Color::Gray)
            }
        };
        drawing.hold(LOCK, Token::row([lock, state]).color(color).key("lock"), center);
    }

    fn storage(&mut self) {
        let Node::File(_, file) = &self.moment.world.node(FILE).process else { return };
        let drawing = &mut self.drawing;
        let actor = Actor::new(FILE, Silhouette::Store, drawing.pick((186, 210), (180, 104)));
        let center = drawing.actor(actor.size(drawing.pick((100, 108), (84, 70)))).center();
        drawing.describe(format!("The order file contains {}", Contents::of(&file.orders).spoken()));
        let parts = if self.rules.fencing {
            drawing.describe(format!("The highest token that Storage has seen is {}", file.seen));
            [Token::note("highest"), Token::text(format!("token {}", file.seen)).bold()]
        } else {
            [
                Token::icon(Icon::DOCUMENT).scaled(drawing.pick(140, 95)).color(Color::Gray),
                Token::note("orders"),
            ]
        };
        drawing.hold(FILE, Token::column(parts).gap(0), center.offset(0, -2));
    }

    fn client(&mut self, id: NodeId) {
        let Node::Till(_, client) = &self.moment.world.node(id).process else { return };
        if client.believes() && self.holder() != Some((id, client.token)) {
            self.drawing.describe(format!("{id} still acts as the holder, although its lease is over"));
        }
        let drawing = &mut self.drawing;
        let at = self.axis.point(id, drawing.pick(126, 112), drawing.pick(131, 116));
        let side = if id == CLIENTS[0] { drawing.pick(Side::Below, Side::Above) } else { Side::Above };
        let actor = Actor::new(id, Silhouette::Laptop, at).size(drawing.pick((120, 72), (84, 64)));
        let screen = drawing.actor(actor.caption(side)).center();
        drawing.wire((id, FILE));
        drawing.wire((id, LOCK));
        let copy = self.moment.log.facts_of(READ).rfind(|fact| fact.node == id).map(Contents::in_fact);
        if let Some(copy) = copy.filter(|copy| copy.newest.last().is_some_and(|it| it.token == client.token))
        {
            let scale = if copy.newest.len() > 1 { 100 } else { 150 };
            drawing.hold(id, copy.token(drawing, scale, false).key("file"), screen);
        }
    }

    /// Draws the storage lane, with a card for each version of the file.
    fn versions(&mut self) {
        let Self { drawing, axis, labels, moment, .. } = self;
        let side = CLIENTS[0];
        let mut until = None;
        for fact in moment.log.facts_of(STORED).rev().map(Some).chain([None]) {
            let Some((from, to)) = axis.span(fact.map_or(0, |fact| fact.at.0), until) else { break };
            let to = if until.is_none() { to.max(from + drawing.pick(116, 56)) } else { to };
            if until.is_none() && to + 12 < axis.end {
                drawing.line(
                    Line::new(axis.point(side, to + 4, 0), axis.point(side, axis.end, 0)).faint().arrow(),
                );
            }
            let (card, contents) = (axis.area(side, (from, to), axis.storage), fact.map(Contents::in_fact));
            let contents = contents.unwrap_or_default();
            let is_erased =
                moment.log.facts_of(WRITE).rev().any(|it| Some(it.at.0) == until && it.text == ERASED);
            match contents.newest.last() {
                Some(_) if is_erased => drawing.region(card.grown(-2), Color::Red, Style::Outline),
                Some(order) => drawing.region(card.grown(-2), drawing.color_of(order.till), Style::Outline),
                None => drawing.region(card.grown(-2), Color::Gray, Style::Soft),
            }
            let sizes = [(drawing.pick(230, 140), true), (140, true), (120, false), (80, false)];
            let choices = sizes.map(|(scale, has_names)| contents.token(drawing, scale, has_names));
            labels.fit(drawing, choices, card.grown(-3));
            if is_erased {
                let cross = Token::badge(Icon::CROSS).color(Color::Red).scaled(drawing.pick(120, 90));
                let inset = drawing.pick(14, 8);
                drawing.put(cross, (card.right() - inset, card.y + inset));
            }
            until = fact.map(|fact| fact.at.0);
        }
    }

    /// Draws what the latest write did, if it erased an order or bounced off the fence.
    fn outcome(&mut self) {
        let Self { drawing, axis, labels, moment, .. } = self;
        let Some(fact) = moment.log.facts_of(WRITE).next_back() else { return };
        let (id, edge) = (fact.node, axis.storage.1);
        let (order, side, color, words) = if let Some(lost) = order_in(fact, 2) {
            let name = product(lost.token).0;
            drawing.describe(format!("{id} overwrote the {name} order from {}", lost.till));
            (lost, -1, Color::Red, format!("{name} lost"))
        } else if fact.text == REJECTED {
            let (token, highest) = (fact.number(0), fact.number(1));
            drawing.describe(format!(
                "Storage rejected the write from {id}: token {token} is lower than {highest}"
            ));
            let order = Order { till: id, token: Revision(token.try_into().unwrap_or(0)) };
            (order, 1, Color::Green, format!("rejected\n{token} < {highest}"))
        } else {
            return;
        };
        let Some(at) = axis.position(fact.at.0) else { return };
        let (picture, words) = (picture(drawing, order), Token::text(words).bold().color(color));
        let row = if side < 0 {
            words.scaled(drawing.pick(140, 115))
        } else {
            Token::row([picture.scaled(130), words]).gap(2)
        };
        let label = drawing.pick(row.clone(), row.framed().color(color));
        labels.put(drawing, label, axis.point(id, at + drawing.pick(92, 34), side * drawing.pick(89, 122)));
        let from = axis.point(id, at + side * drawing.pick(8, 4), side * edge);
        let to = axis.point(id, at + drawing.pick(32, 26), side * drawing.pick(84, 64));
        let turn = if id == CLIENTS[0] { -side } else { side };
        drawing.line(Line::new(from, to).color(color).thick().bend(turn * drawing.pick(-7, 5)).arrow());
    }

    /// Draws reads and writes as arrows between the lanes, and all other messages on the wires.
    fn messages(&mut self) {
        let is_file = |transit: &Transit<'_, Message>| {
            matches!(transit.message, Message::Write(..) | Message::Contents(..))
                && transit.fate != Fate::Lost
        };
        for transit in self.moment.messages().filter(is_file) {
            self.transfer(&transit);
        }
        let blank = self.moment.drawing();
        let others = self.moment.messages().filter(|transit| !is_file(transit));
        self.drawing.traffic(others, 0, |transit| match transit.message {
            Message::Granted(..) => {
                Some(Token::icon(Icon::LOCK).color(blank.color_of(transit.to)).key("lock"))
            }
            Message::Write(..) | Message::Contents(..) => Some(Token::icon(Icon::DOCUMENT)),
            _ => None,
        });
    }

    /// Draws a message that carries the file, from the time that it was sent to the time that it arrived.
    fn transfer(&mut self, transit: &Transit<'_, Message>) {
        let Self { drawing, axis, labels, moment, rules } = self;
        let (Message::Write(token, orders) | Message::Contents(token, orders)) = transit.message else {
            return;
        };
        let (log, is_write) = (&moment.log, transit.to == FILE);
        let arrival = transit.ended_step.and_then(|step| log.records().get(step)).map(|record| record.at.0);
        let Some((sent, arrived)) = axis.span(transit.sent_at.0, arrival) else { return };
        let (lane, edge) = (axis.leases.0, axis.storage.1 + 2);
        let (id, start, end) =
            if is_write { (transit.from, lane, edge) } else { (transit.to, edge, lane - 2) };
        let (from, to) = (axis.point(id, sent, start), axis.point(id, arrived, end));
        let number = rules.fencing.then(|| Token::chip(token.to_string()).scaled(90));
        let cargo = orders.last().filter(|_| is_write).map(|order| {
            let parts = [picture(drawing, *order).scaled(drawing.pick(125, 100))].into_iter().chain(number);
            Token::row(parts).gap(2).color(drawing.color_of(id))
        });
        let Some(arrival) = arrival else {
            return drawing.message_between(transit, cargo.map(|it| it.key("file")), from, to);
        };
        let is_own = |fact: &&Fact| fact.node == id && fact.number(0) == u64::from(token.0);
        let result = log.facts_of(WRITE).rev().filter(is_own).find(|fact| fact.at.0 == arrival);
        let result = result.map_or("", |fact| fact.text.as_str());
        let is_late = log.facts_of(EXPIRED).filter(is_own).any(|fact| fact.at.0 <= arrival);
        let (name, color) = match (is_write, is_late) {
            (false, _) if orders.is_empty() => (drawing.pick("read\nempty", "read"), Color::Gray),
            (false, _) => ("read", Color::Gray),
            (true, false) => ("write", drawing.color_of(id)),
            (true, true) => (drawing.pick("late write", "late\nwrite"), drawing.color_of(id)),
        };
        let color = if result == ERASED { Color::Red } else { color };
        let tip = if result == REJECTED { to.step(from, 10) } else { to };
        let arrow = Line::new(from, tip).color(color).arrow();
        drawing.line(if is_write { arrow.thick() } else { arrow });
        if result == REJECTED {
            let shield = Token::icon(Icon::SHIELD).color(Color::Green).scaled(130);
            drawing.put(shield, axis.point(id, arrived, edge + drawing.pick(-6, 4)));
        }
        let label = if is_write { Token::text(name).bold().color(color) } else { Token::note(name) };
        let label = Token::column(
            cargo.filter(|_| drawing.pick(result != REJECTED, false)).into_iter().chain([label]),
        )
        .gap(0);
        let gap = drawing.pick(if result == ERASED { 14 } else { 8 }, 6) + (arrived - sent).min(30) / 3;
        let (width, height) = drawing.size_of(&label);
        let (middle, reach) = (i64::midpoint(sent, arrived), drawing.pick(width, height) / 2);
        let sides = if is_write && result != ERASED { [-1, 1] } else { [1, -1] };
        let positions = sides.map(|side| middle + side * (gap + reach));
        positions
            .into_iter()
            .filter(|at| at - reach > axis.start)
            .any(|at| labels.put(drawing, label.clone(), axis.point(id, at, i64::midpoint(lane, edge))));
    }

    /// Draws a client's lane, with its outages and lease checks.
    fn lane(&mut self, id: NodeId) {
        let Self { drawing, axis, labels, moment, .. } = self;
        let (log, color) = (&moment.log, drawing.color_of(id));
        let own = |kind| log.facts_of(kind).filter(move |fact| fact.node == id);
        let (edge, outages) = (axis.leases.0, log.outages(id));
        drawing.line(
            Line::new(axis.point(id, axis.start, edge), axis.point(id, axis.end, edge)).faint().arrow(),
        );
        for outage in &outages {
            let Some(span) = axis.span(outage.from.0, outage.to.map(|to| to.0)) else { continue };
            let band = axis.area(id, span, axis.outages);
            drawing.region(band, Color::Gray, Style::Hatched);
            let ahead = if outage.to.is_none() { span.0 + drawing.pick(190, 54) } else { 0 };
            let room = axis.area(id, (span.0, span.1.max(ahead.min(axis.end))), axis.outages);
            labels.fit(drawing, outage_labels(outage.kind, drawing.pick(180, 135)), room.grown(2));
        }
        for check in own(CHECKED) {
            // A successful check is marked only if the client was paused right after it.
            let has_passed = check.number(0) == 1;
            let matters = !has_passed || outages.iter().any(|it| it.from.0.abs_diff(check.at.0) < 20);
            let Some(at) = axis.position(check.at.0).filter(|_| matters) else { continue };
            let badge = Token::badge(if has_passed { Icon::CHECK } else { Icon::CROSS }).color(color);
            let word = Token::text("check").bold().color(color);
            let first = drawing
                .pick((Token::row([badge.clone(), word.clone()]), 24, edge - 15), (word, 22, edge - 22));
            let places = [first, (badge, 0, edge)];
            places.into_iter().any(|(label, shift, distance)| {
                labels.put(drawing, label, axis.point(id, at + shift, distance))
            });
        }
        if id == CLIENTS[0] {
            let at = axis.point(id, axis.end - drawing.pick(18, 8), edge + drawing.pick(18, 26));
            labels.put(drawing, Token::note("time"), at);
        }
    }

    /// Draws a client's leases, and the periods in which it relied on an expired lease.
    fn leases(&mut self, id: NodeId) {
        let Self { drawing, axis, labels, moment, rules } = self;
        let (log, color) = (&moment.log, drawing.color_of(id));
        let own = |kind| log.facts_of(kind).filter(move |fact| fact.node == id);
        for belief in intervals(own(BELIEVES)) {
            let expiry = own(EXPIRED).rfind(|fact| fact.number(0) == belief.fact.number(0));
            let from = expiry.map(|fact| fact.at.0.max(belief.from));
            let from = from.filter(|from| belief.to.is_none_or(|to| to > *from));
            let Some(span) = from.and_then(|from| axis.span(from, belief.to)) else { continue };
            let bar = axis.area(id, span, axis.leases);
            drawing.region(bar, Color::Red, Style::Dashed);
            let label = |text| Token::text(text).bold().color(Color::Red);
            labels.fit(drawing, ["lease expired", "expired"].map(label), bar);
        }
        for lease in intervals(log.facts_of(HOLDER)) {
            let span = axis.span(lease.from, lease.to).filter(|_| NodeId::read(&lease.fact.text) == Some(id));
            let Some(span) = span else { continue };
            let bar = axis.area(id, span, axis.leases);
            drawing.region(bar, color, Style::Solid);
            let name =
                if rules.fencing { format!("token {}", lease.fact.number(0)) } else { "lease".to_owned() };
            // A lease that has only just begun is outlined up to its expiry, which leaves room for its label.
            let timer = log
                .countdown(LOCK, TimerId(1))
                .filter(|(left, total)| lease.to.is_none() && 2 * left > *total);
            if let Some((left, _)) = timer {
                let rest = (span.1, axis.ahead(left));
                drawing.region(axis.area(id, (span.0, rest.1), axis.leases), color, Style::Dashed);
                labels.fit(
                    drawing,
                    [Token::text(name).bold().color(color)],
                    axis.area(id, rest, axis.leases),
                );
                continue;
            }
            let lock = Token::badge(Icon::LOCK).scaled(115);
            let words = drawing.pick(
                Token::chip(&name).scaled(105),
                Token::column(name.split(' ').map(Token::chip)).gap(-5),
            );
            let parts = [lock.clone(), words.clone()];
            let whole = drawing.pick(Token::row(parts.clone()), Token::column(parts)).gap(0);
            labels.fit(drawing, [whole, words, lock].map(|it| it.color(color)), bar);
        }
    }
}
