//! The scene: the leader and the follower with their zxid and price, above the writer and the reader.

use super::node::{FIRST_PRICE, FOLLOWER, LEADER, Message, Node, OFFICE, Phase, SHOP, Server};
use super::truth::{Truth, latest};
use super::{RAISE, READ, SYNC, ZooKeeperReads};
use crate::figure::Moment;
use crate::scene::{Card, Fact, Item, Network, Scene, Text, Tone};
use crate::sim::{Change, World};

/// The shop completed a read. Numbers: its zxid, its price, and the zxid that had been acknowledged when it began.
const READ_DONE: &str = "read";
/// The shop completed a sync.
const SYNC_DONE: &str = "sync";
/// How many entries of the shop’s history are shown.
const HISTORY: usize = 3;

pub(super) fn facts(world: &World<Node>, truth: &Truth, change: &Change<Node>) -> Option<Fact> {
    let (before, after) = (change.before.as_ref()?.shop()?, world.node(SHOP).process.shop()?);
    match change.envelope.as_ref()?.message {
        Message::Price(_, zxid, price) if after.seen.len() > before.seen.len() => {
            Some(Fact::new(READ_DONE, SHOP).with_number(zxid).with_number(price).with_number(truth.confirmed))
        }
        Message::Synced(_, zxid) if before.phase() != after.phase() => {
            Some(Fact::new(SYNC_DONE, SHOP).with_number(zxid))
        }
        _ => None,
    }
}

pub(super) fn scene(moment: &Moment<'_, ZooKeeperReads>) -> Scene {
    let servers = [LEADER, FOLLOWER].map(|id| moment.world.node(id).process.server());
    let [Some(leader), Some(follower)] = servers else { return Scene::new() };
    let network = Network::new()
        .tier([primary(leader), replica(leader, follower)])
        .tier([admin(moment), shop(moment)])
        .link(LEADER, FOLLOWER)
        .link(OFFICE, LEADER)
        .link(SHOP, FOLLOWER)
        .keep_messages(2);
    let conclusion = match moment.world.node(SHOP).process.shop().and_then(|shop| shop.seen.last()) {
        Some((_, price)) => {
            let tone = if *price == leader.price() { Tone::Good } else { Tone::Warn };
            Text::new(format!("committed: €{} · the shop shows: €{price}", leader.price())).tone(tone)
        }
        None => Text::default(),
    };
    Scene::new().with(network).conclusion(conclusion)
}

fn euros(price: u32) -> Text {
    Text::new(format!("€{price}"))
}

fn zxid(server: &Server) -> String {
    format!("zxid {}", server.zxid())
}

fn primary(leader: &Server) -> Card {
    let card = Card::node(LEADER).badge(zxid(leader)).row("/price", euros(leader.price()).large());
    card.text(Text::muted("zxid: the transaction ID of the latest write applied"))
}

fn replica(leader: &Server, follower: &Server) -> Card {
    let (lag, tone) = match leader.zxid().saturating_sub(follower.zxid()) {
        0 => ("none".to_owned(), Tone::Neutral),
        1 => ("1 write".to_owned(), Tone::Warn),
        writes => (format!("{writes} writes"), Tone::Warn),
    };
    let watch = match follower.unacknowledged {
        _ if follower.has_lost_watch => Text::new("dropped").tone(Tone::Bad),
        Some((Message::Event, _)) => Text::new("fired").tone(Tone::Info),
        _ if follower.is_watched() => Text::new("set"),
        _ => Text::muted("not set"),
    };
    Card::node(FOLLOWER)
        .badge(zxid(follower))
        .tone(tone)
        .row("/price", euros(follower.price()).large().tone(tone))
        .row("replication lag", Text::new(lag).tone(tone))
        .row("shop’s watch", watch)
}

fn admin(moment: &Moment<'_, ZooKeeperReads>) -> Card {
    let mut card = Card::node(OFFICE).badge("writer");
    let Node::Office(writes, acknowledged) = moment.world.node(OFFICE).process else { return card };
    if writes == 0 {
        card = card.text(Text::muted("no writes yet"));
    }
    for write in (1..=writes).skip((writes as usize).saturating_sub(HISTORY)) {
        let (status, tone) =
            if write <= acknowledged { ("acknowledged", Tone::Good) } else { ("pending", Tone::Info) };
        card = card.item(Item::new(format!("write €{}", FIRST_PRICE + write)).right(status).tone(tone));
    }
    card.button(RAISE, "Raise the price")
}

fn shop(moment: &Moment<'_, ZooKeeperReads>) -> Card {
    let shop = moment.world.node(SHOP).process.shop();
    let badge = match shop.map(|shop| (shop.phase(), shop.seen.last())) {
        Some((Phase::Syncs, _)) => Text::new("waiting for sync").tone(Tone::Info),
        Some((_, Some((zxid, price)))) => Text::new(format!("shows €{price}"))
            .bold()
            .tone(if *zxid < latest(moment.world) { Tone::Warn } else { Tone::Good }),
        _ => Text::default(),
    };
    let card = Card::node(SHOP).badge(badge).min_height(133);
    history(moment).into_iter().fold(card, Card::item).button(READ, "Read").button(SYNC, "Sync, then read")
}

/// The shop’s latest reads and syncs, and the prices that it skipped.
fn history(moment: &Moment<'_, ZooKeeperReads>) -> Vec<Item> {
    let facts = moment.log.facts();
    let (mut items, mut previous) = (Vec::new(), None);
    for fact in &facts[facts.len().saturating_sub(HISTORY + 1)..] {
        let (zxid, price) = (fact.number(0), fact.number(1));
        if fact.kind == SYNC_DONE {
            items.push(Item::new("sync").right(format!("up to zxid {zxid}")).tone(Tone::Info));
            continue;
        }
        match previous.replace(price).map(|previous| (previous + 1, price - 1)) {
            Some((first, last)) if first == last => {
                items.push(Item::new(format!("€{first}")).right("never seen").discarded())
            }
            Some((first, last)) if first < last => {
                items.push(Item::new(format!("€{first}–{last}")).right("never seen").discarded())
            }
            _ => {}
        }
        let read = Item::new(format!("read €{price}"));
        items.push(if zxid < fact.number(2) {
            read.right("stale").tone(Tone::Bad)
        } else {
            read.right(format!("zxid {zxid}"))
        });
    }
    items.split_off(items.len().saturating_sub(HISTORY))
}
