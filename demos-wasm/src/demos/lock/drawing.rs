//! Draws the two clients with their copies of the order file, the lock and storage services, and a timeline of each
//! client's leases.

use super::facts::{CHECKED, ERASED, EXPIRED, HOLDER, ORDERS_SHOWN, READ, REJECTED, WRITE};
use super::intervals::intervals;
use super::lanes::Lanes;
use super::node::{FILE, LEASE, LOCK, Message, Node, Order, Phase, Rules, holder};
use super::products::product;
use super::{CLIENTS, Lock};
use crate::figure::Moment;
use crate::parts::store::Revision;
use crate::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, Line, Point, Side, Silhouette, Style, Token, Transit, Wire,
};
use crate::scene::{Fact, Scene};
use crate::sim::{NodeId, TimerId};

type View<'a> = Moment<'a, Lock>;

const PENCIL: Icon = Icon::filled("write", "M2 22l1.5-7L16 2.5 21.5 8 9 20.5z");

pub(super) fn draw(rules: Rules, moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(420, 440);
    let has_loss = has_just_lost(moment);
    lock_service(&mut drawing, moment);
    storage(&mut drawing, rules, moment);
    for id in CLIENTS {
        client(&mut drawing, rules, moment, id);
        let (at_client, at_storage) = file_wire(&drawing, id);
        drawing.wire(Wire::new(id, FILE).ends(at_client, at_storage).quiet(has_loss));
        drawing.wire((id, LOCK));
    }
    history(&mut drawing, rules, moment);
    let blank = moment.drawing();
    let is_clear = |transit: &Transit<'_, Message>| match (transit.message, transit.fate) {
        // Hide a reply that has only just been sent, because it would cover the arrowhead of the write that it answers.
        (Message::Written(_) | Message::Refused(_), Fate::InFlight(..100)) => false,
        (Message::Release(_), _) => transit.is_delayed || !has_loss,
        _ => true,
    };
    drawing.traffic(moment.messages().filter(is_clear), 0, |transit| payload(&blank, rules, transit));
    drawing.into()
}

/// Returns whether the latest write erased an order.
fn has_just_lost(moment: &View<'_>) -> bool {
    moment.log.facts_of(WRITE).next_back().is_some_and(|fact| fact.text == ERASED)
}

/// Returns the `wide` or `narrow` position, depending on the layout. Positions are given for the left client and are
/// mirrored for the right client.
fn beside(drawing: &Drawing, client: NodeId, wide: (i64, i64), narrow: (i64, i64)) -> Point {
    let (x, y) = drawing.pick(wide, narrow);
    (if client == CLIENTS[0] { x } else { drawing.bounds().width - x }, y).into()
}

fn file_wire(drawing: &Drawing, client: NodeId) -> (Point, Point) {
    (beside(drawing, client, (162, 180), (84, 130)), beside(drawing, client, (314, 180), (140, 214)))
}

/// Returns the client that holds the lock according to the lock service, and that client's fencing token.
fn current_holder(moment: &View<'_>) -> Option<(NodeId, Revision)> {
    let Node::Lock(_, store) = &moment.world.node(LOCK).process else { return None };
    holder(store).and_then(|(client, token, _)| Some((NodeId::read(client)?, token)))
}

/// Decodes an order from a fact's numbers. The number at `index` is the order's fencing token, and the next number is
/// the client's ID.
fn order_in(fact: &Fact, index: usize) -> Option<Order> {
    let &[token, client] = fact.numbers.get(index..index + 2)? else { return None };
    Some(Order { till: NodeId(client.try_into().ok()?), token: Revision(token.try_into().ok()?) })
}

/// The newest orders in an order file, and the file's total length.
struct Contents {
    newest: Vec<Order>,
    length: usize,
}

impl Contents {
    fn of(orders: &[Order]) -> Self {
        Self { newest: orders[orders.len().saturating_sub(ORDERS_SHOWN)..].to_vec(), length: orders.len() }
    }

    /// Returns the copy of the file that a client read while holding `token`, if it has read one.
    fn copy(moment: &View<'_>, client: NodeId, token: Revision) -> Option<Self> {
        let read = moment.log.facts_of(READ).rfind(|fact| fact.node == client)?;
        let newest: Vec<Order> =
            (0..ORDERS_SHOWN).rev().filter_map(|age| order_in(read, 1 + 2 * age)).collect();
        (newest.last()?.token == token).then_some(Self { newest, length: read.number(0).try_into().ok()? })
    }

    /// Draws the file as a card. A large card includes the product names.
    fn token(&self, drawing: &Drawing, is_large: bool) -> Token {
        let (width, height) = if is_large { drawing.pick((56, 62), (50, 54)) } else { (0, 0) };
        self.orders(drawing, is_large).framed().min_size(width, height)
    }

    fn orders(&self, drawing: &Drawing, is_large: bool) -> Token {
        let older = self.length - self.newest.len();
        let note = match self.length {
            0 => Some(Token::note("empty")),
            _ => (older > 0).then(|| Token::note(format!("+{older}"))),
        };
        let orders = self.newest.iter().map(|&it| order(drawing, it, is_large, older > 0));
        Token::row(note.into_iter().chain(orders))
    }

    fn spoken(&self) -> String {
        let names: Vec<&str> = self.newest.iter().map(|order| product(order.token).0).collect();
        match self.length - names.len() {
            _ if names.is_empty() => "no orders".to_owned(),
            0 => names.join(" and "),
            older => format!("{} and {older} more", names.join(", ")),
        }
    }
}

fn order(drawing: &Drawing, order: Order, is_large: bool, is_crowded: bool) -> Token {
    let (name, icon) = product(order.token);
    let token = if is_large && !is_crowded {
        Token::column([Token::icon(icon).scaled(drawing.pick(130, 135)), Token::text(name).bold().scaled(94)])
            .gap(1)
    } else {
        Token::icon(icon).scaled(if is_crowded { 100 } else { 120 })
    };
    token.color(drawing.color_of(order.till))
}

/// Creates the graphic for a file that is being sent to the storage service, including the fencing token if fencing is
/// on.
fn write(drawing: &Drawing, rules: Rules, contents: &Contents, token: Revision) -> Token {
    let file = contents.token(drawing, false);
    if rules.fencing { Token::row([file, Token::chip(token.to_string())]).gap(2) } else { file }
}

fn payload(drawing: &Drawing, rules: Rules, transit: &Transit<'_, Message>) -> Option<Token> {
    let token = match transit.message {
        Message::Granted(..) => {
            Token::icon(Icon::LOCK).scaled(120).color(drawing.color_of(transit.to)).key("lock")
        }
        Message::Read(_) => Token::badge(Icon::EYE).message_label("read"),
        Message::Contents(_, orders) => Contents::of(orders).token(drawing, false).key("file"),
        Message::Write(token, orders) => {
            write(drawing, rules, &Contents::of(orders), *token).key("file").message_label("write")
        }
        _ if transit.fate == Fate::Lost => return None,
        Message::Acquire(_) => Token::badge(Icon::QUESTION).message_label("lock"),
        Message::Taken => Token::badge(Icon::CROSS).color(Color::Gray).message_label("taken"),
        Message::Release(_) | Message::Written(_) | Message::Refused(_) => return None,
    };
    Some(token)
}

fn lock_service(drawing: &mut Drawing, moment: &View<'_>) {
    let actor = Actor::new(LOCK, Silhouette::Server, drawing.pick((440, 42), (180, 44)));
    let actor =
        actor.size(drawing.pick((150, 68), (104, 62))).caption(drawing.pick(Side::Right, Side::Below));
    let center = drawing.actor(actor).center().offset(0, 2);
    let Some((client, _)) = current_holder(moment) else {
        let free = Token::row([Token::icon(Icon::LOCK).scaled(130), Token::text("free")]);
        drawing.hold(LOCK, free.color(Color::Gray).key("lock"), center);
        return drawing.describe("The lock is free");
    };
    let (left, total) = moment.log.countdown(LOCK, TimerId(1)).unwrap_or((0, LEASE));
    let lease = Token::row([Token::gauge(left, total, ""), Token::text(client.to_string()).bold()]);
    drawing.hold(LOCK, lease.gap(drawing.pick(10, 3)).color(drawing.color_of(client)).key("lease"), center);
    drawing.describe(format!("{client} holds the lock"));
}

fn storage(drawing: &mut Drawing, rules: Rules, moment: &View<'_>) {
    let Node::File(_, file) = &moment.world.node(FILE).process else { return };
    let actor = Actor::new(FILE, Silhouette::Store, drawing.pick((440, 180), (180, 268)));
    let actor =
        actor.size(drawing.pick((240, 164), (160, 108))).caption(drawing.pick(Side::Above, Side::Right));
    let inside = drawing.actor(actor);
    let contents = Contents::of(&file.orders);
    drawing.describe(format!("The order file contains {}", contents.spoken()));
    let erasure = moment.log.facts_of(WRITE).rfind(|fact| fact.text == ERASED);
    let lost = erasure.and_then(|fact| Some((fact.node, order_in(fact, 2)?)));
    let center = inside.center().offset(0, if rules.fencing { drawing.pick(10, 7) } else { -2 });
    let mut card = contents.token(drawing, true);
    if let Some((writer, lost)) = lost {
        let (name, icon) = product(lost.token);
        let picture = Token::icon(icon).scaled(130).color(drawing.color_of(lost.till));
        let label = drawing.pick(format!("{name}\nlost"), "lost".to_owned());
        let label = Token::text(label).bold().scaled(94).color(Color::Red);
        let remains = Token::column([picture.with_badge(Icon::CROSS, Color::Red), label]).gap(1);
        let arrow = Token::icon(Icon::ARROW).scaled(75).color(Color::Red);
        let parts = [remains, arrow, contents.orders(drawing, true)];
        card = Token::row(parts).gap(if contents.length > 1 { 1 } else { 8 });
        drawing.describe(format!("{writer} overwrote the {name} order from {}", lost.till));
    }
    let scale = if rules.fencing || lost.is_some() && contents.length > 1 { 120 } else { 145 };
    drawing.hold(
        FILE,
        card.scaled(drawing.pick(scale, 100)).key(format!("file {}", contents.spoken())),
        center,
    );
    if rules.fencing {
        drawing.describe(format!("The highest token that Storage has seen is {}", file.seen));
        let heading = Token::row([
            Token::icon(Icon::SHIELD).scaled(75),
            Token::text(format!("highest token {}", file.seen)).bold(),
        ]);
        drawing.hold(FILE, heading.key("heading"), (center.x, inside.y + drawing.pick(13, 9)));
    }
}

fn client(drawing: &mut Drawing, rules: Rules, moment: &View<'_>, id: NodeId) {
    let (Node::Till(_, client), Node::File(_, file)) =
        (&moment.world.node(id).process, &moment.world.node(FILE).process)
    else {
        return;
    };
    let mut actor = Actor::new(id, Silhouette::Laptop, beside(drawing, id, (84, 178), (63, 84)))
        .size(drawing.pick((144, 100), (104, 88)))
        .caption(drawing.pick(Side::Below, Side::Above));
    match &client.phase {
        Phase::Asks => actor = actor.status("wants the lock"),
        Phase::Adds(copy) | Phase::Sends(copy) if file.orders.iter().any(|order| !copy.contains(order)) => {
            actor = actor.status("outdated copy");
        }
        _ => {}
    }
    let screen = drawing.actor(actor).center();
    // A client keeps its padlock until its release reaches the lock service.
    let is_valid = current_holder(moment) == Some((id, client.token));
    if is_valid || client.believes() {
        let lock = Token::icon(Icon::LOCK).scaled(drawing.pick(150, 140));
        let lock = if is_valid { lock } else { lock.style(Style::Dashed) };
        let name = if rules.fencing { format!("token {}", client.token) } else { "lock".to_owned() };
        let mut parts = vec![lock];
        parts.extend((is_valid || rules.fencing).then(|| Token::text(name).bold()));
        parts.extend((!is_valid).then(|| Token::text("expired").bold().color(Color::Red)));
        drawing.hold(id, Token::column(parts).gap(0).key("lock"), beside(drawing, id, (84, 80), (36, 170)));
        if !is_valid {
            drawing.describe(format!("{id} still acts as the holder, although its lease is over"));
        }
    }
    let Some(copy) = Contents::copy(moment, id, client.token) else { return };
    drawing.hold(id, copy.token(drawing, true).key("file"), screen);
    let latest = moment.log.facts_of(WRITE).rfind(|fact| fact.node == id);
    if let Some(fact) = latest.filter(|fact| fact.number(0) == u64::from(client.token.0)) {
        let token = write(drawing, rules, &copy, client.token).color(drawing.color_of(id));
        past_write(drawing, moment, fact, token);
    }
}

/// Draws a client's latest write and its outcome on the link between the client and the storage service.
fn past_write(drawing: &mut Drawing, moment: &View<'_>, fact: &Fact, token: Token) {
    let id = fact.node;
    let (from, to) = file_wire(drawing, id);
    let is_late = moment
        .log
        .facts_of(EXPIRED)
        .any(|it| it.node == id && it.number(0) == fact.number(0) && it.step < fact.step);
    let is_latest = moment.log.facts_of(WRITE).next_back().is_some_and(|latest| latest.step == fact.step);
    let color = if fact.text == ERASED { Color::Red } else { drawing.color_of(id) };
    let is_rejected = fact.text == REJECTED;
    let tip = if is_rejected { to.step(from, 22) } else { to };
    let arrow = Line::new(from, tip).color(color).arrow();
    drawing.line(if is_latest { arrow.thick() } else { arrow });
    // After a loss, Storage itself shows both writes.
    let has_token = !has_just_lost(moment);
    if has_token {
        drawing.put(token, from.towards(tip, 440));
    }
    let label = Token::text(if is_late { "late write" } else { "write" }).bold().color(color);
    drawing.put(label, beside(drawing, id, (234, if has_token { 146 } else { 160 }), (68, 212)));
    if is_rejected {
        let (token, highest) = (fact.number(0), fact.number(1));
        drawing.put(Token::icon(Icon::SHIELD).color(Color::Green).scaled(130), to.step(from, 4));
        drawing
            .describe(format!("Storage rejected the write from {id}: token {token} is lower than {highest}"));
        let outcome = Token::text(format!("rejected\n{token} < {highest}")).color(Color::Green);
        drawing.put(outcome.bold(), beside(drawing, id, (234, 228), (50, 248)));
    }
}

/// Draws the timeline of each client's leases, pauses, reads, and writes.
fn history(drawing: &mut Drawing, rules: Rules, moment: &View<'_>) {
    let log = &moment.log;
    let origin = log.facts_of(HOLDER).next().map_or(0, |fact| fact.at.0);
    let mut lanes = Lanes::new(drawing.pick((100, 846), (62, 350)), drawing.pick(26, 20), origin, log.now());
    let (rows, above) = drawing.pick(([322, 392], 30), ([356, 414], 26));
    let leases = intervals(log.facts_of(HOLDER));
    for (id, y) in CLIENTS.into_iter().zip(rows) {
        lanes.lane(drawing, id, y);
        let own = |kind| log.facts_of(kind).rev().filter(move |fact| fact.node == id);
        let color = drawing.color_of(id);
        let writes = own(WRITE).map(|fact| match fact.text.as_str() {
            ERASED => (fact, PENCIL, "write", Color::Red),
            REJECTED => (fact, Icon::SHIELD, "rejected", Color::Green),
            _ => (fact, PENCIL, "write", Color::Gray),
        });
        let expiries = own(EXPIRED).map(|fact| (fact, Icon::CLOCK, "expires", Color::Gray));
        let checks = own(CHECKED).filter_map(|fact| {
            // Mark a successful lease check only if the client was paused right after it.
            let is_paused_next = log.outages(id).iter().any(|it| it.from.0.abs_diff(fact.at.0) < 20);
            match fact.number(0) {
                0 => Some((fact, Icon::CROSS, "check", color)),
                _ => is_paused_next.then_some((fact, Icon::CHECK, "check", color)),
            }
        });
        let marks: Vec<_> = writes.chain(expiries).chain(checks).collect();
        for (fact, icon, label, color) in marks {
            let Some(x) = lanes.x(fact.at.0) else { continue };
            if lanes.label(drawing, Token::badge(icon).color(color), (x, y)) {
                lanes.label(drawing, Token::note(label).color(color), (x, y - above));
            }
        }
        lanes.outages(drawing, log, id, y, 0);
        for lease in leases.iter().filter(|lease| NodeId::read(&lease.fact.text) == Some(id)) {
            let Some(rect) = lanes.interval(y, lease.from, lease.to) else { continue };
            let label =
                if rules.fencing { format!("token {}", lease.fact.number(0)) } else { "lease".to_owned() };
            // A lease that has only just begun is drawn up to its expiry, which leaves room for its label.
            let remainder = log
                .countdown(LOCK, TimerId(1))
                .filter(|(left, total)| lease.to.is_none() && 2 * left > *total);
            match remainder.and_then(|(left, _)| lanes.interval(y, lease.from, Some(log.now() + left))) {
                Some(whole) => {
                    drawing.region(whole, color, Style::Dashed);
                    lanes.label(
                        drawing,
                        Token::text(label).bold().color(color),
                        (whole.right() - 24, y - above),
                    );
                }
                None => lanes.bar(drawing, rect, color, &label),
            }
        }
    }
    lanes.network_faults(drawing, log, (rows[0] - above + 10, rows[1] + 14));
    lanes.label(drawing, Token::note("time"), (drawing.pick(828, 334), rows[0] - 16));
}
