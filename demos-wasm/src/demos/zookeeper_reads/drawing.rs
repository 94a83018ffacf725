//! The drawing: the leader and the follower above their clients, and a timeline of what the clients have observed.

use super::ZooKeeperReads;
use super::node::{FIRST_PRICE, FOLLOWER, LEADER, Message, Node, OFFICE, Phase, SHOP, Server};
use super::truth::Truth;
use crate::demos::zookeeper::BELL;
use crate::figure::Moment;
use crate::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, Line, Rect, Side, Silhouette, Style, Token, Transit,
};
use crate::scene::{Fact, Scene};
use crate::sim::{Change, NodeId, World};

type View<'a> = Moment<'a, ZooKeeperReads>;

/// The fact for a completed read. Its numbers are the zxid read, the price read, and the latest zxid acknowledged
/// before the read began.
const READ_DONE: &str = "read";
/// The fact for a completed sync. Its number is the zxid that the sync covers.
const SYNC_DONE: &str = "sync";
/// The fact for a write that was acknowledged to the admin. Its number is the write's zxid.
const WRITE_DONE: &str = "write";
/// The number of entries that the timeline shows.
const HISTORY: usize = 5;

pub(super) fn facts(world: &World<Node>, truth: &Truth, change: &Change<Node>) -> Option<Fact> {
    let (before, message) = (change.before.as_ref()?, &change.envelope.as_ref()?.message);
    if let (Node::Office(_, known), Message::Done(zxid)) = (before, message) {
        return (zxid > known).then(|| Fact::new(WRITE_DONE, OFFICE).with_number(*zxid));
    }
    let (before, after) = (before.shop()?, world.node(SHOP).process.shop()?);
    match *message {
        Message::Price(_, zxid, price) if after.seen.len() > before.seen.len() => {
            Some(Fact::new(READ_DONE, SHOP).with_number(zxid).with_number(price).with_number(truth.confirmed))
        }
        Message::Synced(_, zxid) if before.phase() != after.phase() => {
            Some(Fact::new(SYNC_DONE, SHOP).with_number(zxid))
        }
        _ => None,
    }
}

pub(super) fn draw(moment: &View<'_>) -> Scene {
    let [Some(leader), Some(follower)] = [LEADER, FOLLOWER].map(|id| moment.world.node(id).process.server())
    else {
        return Scene::new();
    };
    let mut drawing = moment.drawing().with_height(420, 440);
    server(&mut drawing, LEADER, leader, 0);
    let inside = server(&mut drawing, FOLLOWER, follower, leader.zxid().saturating_sub(follower.zxid()));
    let at =
        drawing.pick((inside.right() - 42, inside.center().y - 4), (inside.center().x, inside.bottom() - 20));
    let watch = watch(&mut drawing, follower);
    drawing.hold(FOLLOWER, watch, at);
    drawing.actor(Actor::new(OFFICE, Silhouette::Person, drawing.pick((120, 340), (67, 262))));
    shop(&mut drawing, moment);
    for link in [(LEADER, FOLLOWER), (OFFICE, LEADER), (SHOP, FOLLOWER)] {
        drawing.wire(link);
    }
    timeline(&mut drawing, moment);
    // Only the latest message on each link is relevant, and delivered requests are hidden because they add no
    // information.
    let is_shown = |transit: &Transit<'_, Message>| {
        transit.fate != Fate::Delivered
            || !matches!(transit.message, Message::Get(_) | Message::Raise(_) | Message::Sync(_))
    };
    let scale = drawing.pick(190, 110);
    drawing.traffic(moment.messages().filter(is_shown), 3, |transit| payload(transit, scale));
    if is_latest_read_stale(moment) {
        drawing.headline(Token::text("Stale read").color(Color::Red), drawing.pick((430, 200), (182, 196)));
    }
    drawing.into()
}

fn is_latest_read_stale(moment: &View<'_>) -> bool {
    moment.log.facts_of(READ_DONE).next_back().is_some_and(is_stale)
}

fn is_stale(read: &Fact) -> bool {
    read.number(0) < read.number(2)
}

/// The token for a price. Prices that the admin has written are in the admin's color.
fn price(euros: impl Into<u64>) -> Token {
    let euros = euros.into();
    Token::chip(format!("€{euros}")).color(if euros == u64::from(FIRST_PRICE) {
        Color::Gray
    } else {
        Color::Gold
    })
}

fn server(drawing: &mut Drawing, id: NodeId, server: &Server, lag: u32) -> Rect {
    let is_leader = id == LEADER;
    let center =
        if is_leader { drawing.pick((120, 96), (67, 82)) } else { drawing.pick((750, 96), (298, 82)) };
    let behind = if lag > 0 { format!(", {lag} behind") } else { String::new() };
    let actor = Actor::new(id, Silhouette::Store, center)
        .size(drawing.pick((210, 130), (108, 112)))
        .caption(Side::Above)
        .status(format!("zxid {}{behind}", server.zxid()));
    let inside = drawing.actor(if is_leader { actor.icon(Icon::CROWN).filled(true) } else { actor });
    let (dx, dy) = if is_leader { (0, -4) } else { drawing.pick((-40, -4), (0, -18)) };
    drawing.hold(id, price(server.price()).scaled(drawing.pick(190, 150)), inside.center().offset(dx, dy));
    drawing.describe(format!(
        "The {} has €{} at zxid {}{behind}",
        if is_leader { "leader" } else { "follower" },
        server.price(),
        server.zxid()
    ));
    inside
}

/// The token for the shop's watch on the follower.
fn watch(drawing: &mut Drawing, follower: &Server) -> Token {
    let (icon, word, color) = match follower.unacknowledged {
        _ if follower.has_lost_watch => (Icon::CROSS, "dropped", Color::Red),
        Some((Message::Event, _)) => (BELL, "fired", Color::Blue),
        _ if follower.is_watched() => (Icon::EYE, "watch", Color::Blue),
        _ => (Icon::EYE, "not set", Color::Gray),
    };
    drawing.describe(format!("The shop’s watch: {}", if word == "watch" { "set" } else { word }));
    let parts = [
        Token::badge(icon).scaled(drawing.pick(150, 100)).highlighted(icon == BELL),
        Token::text(word).bold(),
    ];
    drawing.pick(Token::column(parts.clone()), Token::row(parts)).color(color)
}

fn shop(drawing: &mut Drawing, moment: &View<'_>) {
    let Some(shop) = moment.world.node(SHOP).process.shop() else { return };
    let actor = Actor::new(SHOP, Silhouette::Laptop, drawing.pick((750, 332), (298, 262)))
        .size(drawing.pick((160, 92), (100, 62)));
    let status = match shop.phase() {
        Phase::Idle => "",
        Phase::Syncs => "syncing",
        Phase::Reads => "reading",
    };
    let screen = drawing.actor(actor.status(status));
    if let Some((_, euros)) = shop.seen.last() {
        let shown = price(*euros).scaled(drawing.pick(170, 130));
        let shown =
            if is_latest_read_stale(moment) { shown.with_badge(Icon::CROSS, Color::Red) } else { shown };
        drawing.hold(SHOP, shown, screen.center());
    }
}

/// Draws the completed writes, syncs, and reads in order, with the prices that the shop skipped.
fn timeline(drawing: &mut Drawing, moment: &View<'_>) {
    let (mut entries, mut previous) = (Vec::new(), None);
    let facts = moment.log.facts();
    for fact in &facts[facts.len().saturating_sub(2 * HISTORY)..] {
        let (zxid, euros) = (fact.number(0), fact.number(1));
        if fact.kind == WRITE_DONE {
            entries.push((
                price(u64::from(FIRST_PRICE) + zxid).with_badge(Icon::CHECK, Color::Green),
                "write",
                Color::Gold,
            ));
            continue;
        }
        if fact.kind == SYNC_DONE {
            entries.push((Token::badge(Icon::CHECK).color(Color::Blue), "sync", Color::Blue));
            continue;
        }
        if let Some(first) =
            previous.replace(euros).map(|previous| previous + 1).filter(|first| *first < euros)
        {
            entries.push((price(first).style(Style::Dashed).color(Color::Red), "never\nread", Color::Red));
            drawing.describe(format!("The shop never saw €{first}"));
        }
        entries.push(if is_stale(fact) {
            (price(euros).with_badge(Icon::CROSS, Color::Red).highlighted(true), "stale\nread", Color::Red)
        } else {
            (price(euros), "read", Color::Blue)
        });
    }
    if let Some(read) = moment.log.facts_of(READ_DONE).next_back() {
        drawing.describe(format!("The shop’s latest read returned €{}", read.number(1)));
    }
    let panel = drawing.pick(Rect::new(212, 240, 436, 150), Rect::new(4, 340, 352, 96));
    let (left, right, y) = (panel.x + 8, panel.right() - 10, panel.y + drawing.pick(66, 38));
    drawing.region(panel, Color::Gray, Style::Soft);
    drawing.line(Line::new((left, y), (right, y)).arrow());
    drawing.put(Token::note("time"), (right - 18, panel.y + drawing.pick(20, 10)));
    let shown = entries.split_off(entries.len().saturating_sub(HISTORY));
    let pitch = (right - left - 20) / i64::try_from(shown.len().max(3)).unwrap_or(1);
    for (index, (token, label, color)) in (0..).zip(shown) {
        let x = left + pitch / 2 + index * pitch;
        drawing.put(token.scaled(drawing.pick(135, 115)), (x, y));
        let label = Token::text(label).bold().color(color);
        let below = drawing.pick(28, 18) + drawing.size_of(&label).1 / 2;
        drawing.put(label, (x, y + below));
    }
}

/// The token for a message's content. `scale` is the size of a replicated write, in percent.
fn payload(transit: &Transit<'_, Message>, scale: i64) -> Option<Token> {
    Some(match transit.message {
        Message::Raise(zxid) => price(FIRST_PRICE + zxid).message_label("write"),
        Message::Done(_) => Token::chip("OK").color(Color::Green),
        Message::Changes(_, prices) => {
            let label = if prices.len() > 1 { format!("{} writes", prices.len()) } else { String::new() };
            price(*prices.last()?).scaled(scale).message_label(label)
        }
        Message::Sync(_) => Token::chip("sync").color(Color::Blue).style(Style::Outline),
        Message::Synced(_, zxid) => {
            Token::chip(format!("zxid {zxid}")).color(Color::Blue).message_label("sync")
        }
        Message::Get(_) => Token::badge(Icon::QUESTION).scaled(120).message_label("read"),
        Message::Price(_, _, euros) => price(*euros),
        Message::Event => Token::badge(BELL).scaled(135).color(Color::Blue).message_label("changed"),
        Message::Reconnect => Token::chip("reset").color(Color::Red),
        Message::SetWatches { .. } => Token::badge(Icon::EYE).message_label("watch"),
        Message::Follow(_) | Message::Reconnected => return None,
    })
}
