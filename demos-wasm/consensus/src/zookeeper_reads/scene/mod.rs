//! The drawing: the leader and the follower, each with its client, above a timeline.

pub(super) mod history;

use super::node::{FIRST_PRICE, FOLLOWER, LEADER, Message, OFFICE, Phase, SHOP, Server};
use super::{RAISE, READ, SYNC, ZooKeeperReads};
use crate::zookeeper::BELL;
use demos_engine::figure::Moment;
use demos_engine::scene::Scene;
use demos_engine::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, MessageStyle, Part, Silhouette, Style, Token, Transit, parts,
};
use demos_engine::sim::{LinkFault, NodeId};

type View<'a> = Moment<'a, ZooKeeperReads>;

pub(super) fn draw(moment: &View<'_>) -> Scene {
    let [Some(leader), Some(follower)] = [LEADER, FOLLOWER].map(|id| moment.world.node(id).process.server())
    else {
        return moment.drawing().into();
    };

    let mut drawing = moment.drawing().with_height(420, 440).with_room_for_buttons(50, 0);
    let read = history::latest_read(&moment.log);
    let is_stale = read.is_some_and(|(_, is_stale)| is_stale);
    let zxids = [leader.zxid(), follower.zxid()];

    // Hide the watch while the replication link is slow, because it would distract from the lag.
    let is_slow = moment.log.scheduler().links().get(LEADER, FOLLOWER).has(LinkFault::Slow);
    let watch = Part::from(watch(&mut drawing, follower, is_slow)).held_by(FOLLOWER);
    let leader = server(&mut drawing, LEADER, leader, 0);
    let follower = server(&mut drawing, FOLLOWER, follower, zxids[0].saturating_sub(zxids[1]));
    let admin = Actor::of(OFFICE, Silhouette::Person);
    let shop = shop(&drawing, moment, is_stale);
    let headline = is_stale.then(|| Part::headline(Token::text("Stale read").color(Color::Red)));

    let space = Part::space;
    let [above, actors]: [Vec<Part>; 2] = if drawing.is_wide() {
        let actors = Part::row(parts![
            admin,
            space().grow(1),
            leader,
            space().grow(1),
            follower,
            space().grow(1),
            shop
        ]);
        [parts![space(), space(), space(), space(), watch, space(), headline].into(), vec![actors.grow(1)]]
    } else {
        let rows = [
            Part::row([leader, space().grow(1), follower]),
            space().grow(1),
            Part::row(parts![admin, headline, shop]),
        ];
        [vec![space(), space(), watch], rows.into()]
    };
    let top =
        Part::grid([Part::row(above).min_size((0, drawing.pick(28, 20)))].into_iter().chain(actors)).gap(0);
    let timeline = history::rows(&drawing).min_size((0, drawing.pick(224, 140)));
    drawing.arrange(Part::column(parts![top.grow(1), buttons(moment), timeline]).gap(0));

    for link in [(LEADER, FOLLOWER), (OFFICE, LEADER), (SHOP, FOLLOWER)] {
        drawing.wire(link);
    }
    history::draw(&mut drawing, &moment.log, zxids);
    if let Some((zxid, _)) = read {
        drawing.describe(format!("The shop’s latest read returned €{}", FIRST_PRICE + zxid));
    }

    let scale = drawing.pick(110, 100);
    let latest = moment.messages().find(|transit| transit.from == SHOP || transit.to == SHOP);
    let reply = latest
        .filter(|transit| matches!((transit.message, transit.fate), (Message::Price(..), Fate::Delivered)));
    drawing.messages(moment.messages(), 3, |transit| {
        let style = MessageStyle::from(payload(transit, scale));
        let is_request = matches!(
            transit.message,
            Message::Get(_) | Message::Raise(_) | Message::Sync(_) | Message::Price(..)
        );
        match &reply {
            // The latest response is a plain arrow, because the shop already shows its price.
            Some(reply) if transit.id == reply.id => MessageStyle::routine().in_focus(true),
            // That response hides the shop's earlier messages.
            Some(_) if transit.from == SHOP || transit.to == SHOP => style.in_focus(false),
            // A delivered request or an earlier response would look current.
            _ if is_request && transit.fate == Fate::Delivered => style.in_focus(false),
            // Nothing else shows that the admin has the acknowledgment.
            _ if transit.to == OFFICE => style.keep_payload(),
            _ => style,
        }
    });
    drawing.into()
}

/// The admin's button on the left, and the shop's on the right.
fn buttons(moment: &View<'_>) -> Option<Part> {
    let (raise, read) = (moment.button(OFFICE, RAISE, "Raise")?, moment.button(SHOP, READ, "Read")?);
    let sync = moment.button(SHOP, SYNC, "Sync, then read")?;
    Some(Part::row([raise, Part::space().grow(1), read, sync]).gap(4).min_size((0, 50)))
}

/// Returns the token for a price. The initial price is gray, and prices that the admin has written are in the admin's
/// color.
pub(super) fn price(euros: impl Into<u64>) -> Token {
    let euros = euros.into();
    Token::chip(format!("€{euros}")).color(if euros == u64::from(FIRST_PRICE) {
        Color::Gray
    } else {
        Color::Gold
    })
}

fn server(drawing: &mut Drawing, id: NodeId, server: &Server, lag: u32) -> Part {
    let is_leader = id == LEADER;
    let behind = if lag > 0 { format!(", {lag} behind") } else { String::new() };
    drawing.describe(format!(
        "The {} has €{} at zxid {}{behind}",
        if is_leader { "leader" } else { "follower" },
        server.price(),
        server.zxid()
    ));
    let actor = Actor::of(id, Silhouette::Store).size(drawing.pick((116, 100), (100, 72)));
    if is_leader { actor.icon(Icon::CROWN) } else { actor }.holding(price(server.price()).scaled(140))
}

/// Returns a token that shows the state of the shop's watch on the follower. Returns `None` if no watch is set, or if
/// the watch is intact and `is_quiet` is true.
fn watch(drawing: &mut Drawing, follower: &Server, is_quiet: bool) -> Option<Token> {
    let (icon, word, color) = match follower.unacknowledged {
        _ if follower.has_lost_watch => (Icon::CROSS, "dropped", Color::Red),
        Some((Message::Event, _)) => (BELL, "fired", Color::Blue),
        _ if follower.is_watched() => (Icon::EYE, "watch", Color::Blue),
        _ => (Icon::EYE, "not set", Color::Gray),
    };
    drawing.describe(format!("The shop’s watch: {}", if word == "watch" { "set" } else { word }));
    let is_idle = icon != Icon::CROSS && is_quiet || icon == Icon::EYE && !follower.is_watched();
    let parts = [Token::badge(icon).highlighted(icon == BELL), Token::text(word).bold()];
    (!is_idle).then(|| Token::row(parts).color(color))
}

fn shop(drawing: &Drawing, moment: &View<'_>, is_stale: bool) -> Part {
    let Some(shop) = moment.world.node(SHOP).process.shop() else { return Part::space() };
    let status = match shop.phase() {
        Phase::Idle => "",
        Phase::Syncs => "syncing",
        Phase::Reads => "reading",
    };
    let shown = shop.seen.last().map(|(_, euros)| price(*euros).scaled(135));
    let actor = Actor::of(SHOP, Silhouette::Laptop).size(drawing.pick((116, 84), (100, 56)));
    actor.status(status).holding(shown.map(|shown| if is_stale { shown.color(Color::Red) } else { shown }))
}

/// Returns the token that shows a message's contents. `scale` is the size of the token for a replicated write, in
/// percent.
fn payload(transit: &Transit<'_, Message>, scale: i64) -> Option<Token> {
    Some(match transit.message {
        Message::Raise(zxid) => price(FIRST_PRICE + zxid).message_label("write"),
        Message::Done(_) => Token::chip("OK").color(Color::Green),
        Message::Changes(_, prices) => {
            let label = if prices.len() > 1 { format!("{} writes", prices.len()) } else { String::new() };
            price(*prices.last()?).scaled(scale).message_label(label)
        }
        Message::Sync(_) => Token::chip("sync").color(Color::Blue).style(Style::Outline),
        Message::Synced(..) => Token::chip("synced").color(Color::Blue),
        Message::Get(_) => Token::badge(Icon::QUESTION).scaled(120).message_label("read"),
        Message::Price(_, _, euros) => price(*euros),
        Message::Event => Token::badge(BELL).scaled(135).color(Color::Blue).message_label("changed"),
        Message::Reconnect => Token::chip("reset").color(Color::Red),
        Message::SetWatches { .. } => Token::badge(Icon::EYE).message_label("watch"),
        Message::Follow(_) | Message::Reconnected => return None,
    })
}
