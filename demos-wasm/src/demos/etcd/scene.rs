//! The scene: etcd and its clients, above the numbered revisions that etcd keeps and that the shop has received.

use super::node::{DESKS, Message, Node, PRICE, Raise, SHOP, STORE, Server, Shop, Timer, key_of, price};
use super::{COMPACT, Etcd, OPEN, RAISE};
use crate::figure::Moment;
use crate::parts::store::{Revision, Version};
use crate::scene::{Card, Fact, Grid, GridRow, Item, Network, OutageKind, Scene, Text, Tone, duration};
use crate::sim::world::place_of;
use crate::sim::{Change, Intervention, NodeId, World};

/// The store handled a client’s write. Numbers: the price, and the revision that it created, or 0 if it was rejected.
const WRITE: &str = "write";
/// The shop received watch events. Numbers: the first and the last revision.
const EVENTS: &str = "events";
/// The shop listed all keys. Number: the revision.
const LISTED: &str = "listed";
/// The shop’s watch failed because of compaction.
const FAILED: &str = "failed";
/// How many revisions the grid gets. It shows those that fit.
const REVISIONS: usize = 8;

pub(super) fn facts(world: &World<Node>, change: &Change<Node>) -> Option<Fact> {
    let (envelope, before) = (change.envelope.as_ref()?, change.before.as_ref()?);
    if let Message::Set(price, _) = envelope.message {
        let [before, after] =
            [before.server()?, world.node(STORE).process.server()?].map(|server| server.store.revision());
        let created = if after > before { after } else { Revision::NONE };
        return Some(Fact::new(WRITE, envelope.from).with_number(price).with_number(created.0));
    }
    // The shop ignores responses to requests that it has replaced.
    if before.shop()?.next == world.node(SHOP).process.shop()?.next {
        return None;
    }
    match &envelope.message {
        Message::News(_, events, last) => {
            Some(Fact::new(EVENTS, SHOP).with_number(events.first()?.revision.0).with_number(last.0))
        }
        Message::All(_, revision) => Some(Fact::new(LISTED, SHOP).with_number(revision.0)),
        Message::Compacted(_) => Some(Fact::new(FAILED, SHOP)),
        _ => None,
    }
}

pub(super) fn scene(moment: &Moment<'_, Etcd>) -> Scene {
    let (server, watcher) =
        (moment.world.node(STORE).process.server(), moment.world.node(SHOP).process.shop());
    let (Some(server), Some(watcher)) = (server, watcher) else { return Scene::new() };
    let network = Network::new()
        .tier([store(moment, server)])
        .tier([
            client(moment, server, DESKS[0]),
            client(moment, server, DESKS[1]),
            shop(moment, server, watcher),
        ])
        .link_all(&[STORE], &[DESKS[0], DESKS[1], SHOP])
        .tier_gap(56)
        .keep_messages(0);
    Scene::new()
        .with(network)
        .with(revisions(moment, server, watcher))
        .with(Text::muted("▲ marks the next revision that the shop’s watch expects"))
}

fn euros(versions: &[Version]) -> Text {
    Text::new(price(versions).map_or("–".to_owned(), |(price, _)| format!("€{price}")))
}

fn store(moment: &Moment<'_, Etcd>, server: &Server) -> Card {
    let key = |id: NodeId| {
        server.store.get(&key_of(id))?;
        let item = Item::new(format!("{id} online"));
        Some(match moment.log.countdown(STORE, place_of::<Node>(Timer::lease_of(id))) {
            _ if !server.leases.contains_key(&id) => item.right("no lease").tone(Tone::Bad),
            Some((left, _)) => {
                item.right(format!("TTL {}", duration(left.next_multiple_of(100)))).tone(Tone::Good)
            }
            None => item,
        })
    };
    let price = Item::new("price").right(euros(server.store.versions()).bold());
    Card::node(STORE)
        .title("etcd")
        .badge(format!("revision {}", server.store.revision()))
        .chips([price].into_iter().chain(DESKS.into_iter().filter_map(key)))
        .button(COMPACT, "Compact the history")
}

fn client(moment: &Moment<'_, Etcd>, server: &Server, id: NodeId) -> Card {
    let mut card = Card::node(id).min_height(110);
    let Some(client) = moment.world.node(id).process.desk().filter(|_| moment.world.is_up(id)) else {
        return card;
    };
    let mut writes: Vec<&Fact> =
        moment.log.facts_of(WRITE).rev().filter(|fact| fact.node == id).take(2).collect();
    writes.reverse();
    for write in &writes {
        let item = Item::new(format!("€{}→{}", write.number(0) - 1, write.number(0)));
        card = card.item(match write.number(1) {
            0 => item.right("conflict").discarded(),
            _ if is_lost_update(moment, write) => item.right("stale").tone(Tone::Bad),
            revision => item.right(format!("rev {revision}")),
        });
    }
    if client.is_open {
        let has_lease = server.leases.contains_key(&id);
        card =
            card.badge(if has_lease { Text::new("online") } else { Text::new("no lease").tone(Tone::Warn) });
    } else if writes.is_empty() {
        card = card.text(Text::muted(if client.raise == Raise::Idle { "idle" } else { "raising the price" }));
    }
    let pause = moment.log.outages(id).into_iter().rfind(|outage| outage.kind == OutageKind::Paused);
    if let Some(pause) = pause.filter(|pause| writes.len() < 2 && pause.from.0 < moment.log.now()) {
        let length = pause.to.map_or(moment.log.now(), |end| end.0).saturating_sub(pause.from.0);
        card = card.text(Text::new(format!("paused for {}", duration(length))).tone(Tone::Warn));
    }
    card.button(RAISE, "+€1").button(OPEN, "Register")
}

/// Whether a write succeeded although the price that it was based on had already been replaced.
fn is_lost_update(moment: &Moment<'_, Etcd>, write: &Fact) -> bool {
    let previous = moment.log.facts_of(WRITE).rfind(|other| other.step < write.step && other.number(1) > 0);
    previous.is_some_and(|previous| previous.number(0) + 1 != write.number(0))
}

/// The shop’s role, or whether it is or has been partitioned from the store.
fn connection(moment: &Moment<'_, Etcd>) -> Text {
    let mut interventions = moment.log.interventions().iter();
    let was_partitioned = interventions.any(|event| {
        matches!(event.what, Intervention::Partition(groups) if groups.of(SHOP.index()) != groups.of(STORE.index()))
    });
    match (moment.log.is_connected(SHOP, STORE), was_partitioned) {
        (false, _) => Text::new("offline").tone(Tone::Bad),
        (true, true) => Text::new("reconnected").tone(Tone::Warn),
        (true, false) => Text::new("watcher"),
    }
}

fn shop(moment: &Moment<'_, Etcd>, server: &Server, shop: &Shop) -> Card {
    let value = |versions| price(versions).map(|(price, _)| price);
    let is_stale = shop.next > Revision::NONE && value(&shop.heard) != value(server.store.versions());
    let (label, tone) = if is_stale { ("stale", Tone::Warn) } else { ("shows", Tone::Neutral) };
    let card = Card::node(SHOP)
        .badge(connection(moment))
        .tone(tone)
        .row(label, euros(&shop.heard).large().tone(tone));
    let mut recent = moment.log.facts().iter().rev().filter(|fact| fact.node == SHOP);
    match (recent.next(), recent.next()) {
        (Some(last), _) if last.kind == FAILED => {
            card.text(Text::new("watch error: compacted").tone(Tone::Bad))
        }
        (Some(last), Some(previous)) if previous.kind == FAILED => card.text(
            Text::new(format!("watch error: compacted; listed again at rev {}", last.number(0)))
                .tone(Tone::Warn),
        ),
        (Some(last), _) if last.kind == EVENTS && last.number(0) < last.number(1) => card.text(
            Text::new(format!("caught up on revisions {}–{}", last.number(0), last.number(1)))
                .tone(Tone::Good),
        ),
        _ => card,
    }
}

/// A change as a cell of the grid.
fn cell(change: &Version) -> Item {
    let client = DESKS.into_iter().find(|id| key_of(*id) == change.key);
    match (&change.value, client) {
        (Some(_), Some(id)) => Item::new(id.to_string()).detail("online"),
        (None, Some(id)) => Item::new(id.to_string()).detail("expired").tone(Tone::Warn),
        (value, None) => {
            Item::new(Text::new(format!("€{}", value.as_deref().unwrap_or_default())).bold()).detail(PRICE)
        }
    }
}

/// What the shop got of a change; `None` if the change is still ahead of it.
fn delivery(moment: &Moment<'_, Etcd>, shop: &Shop, change: &Version) -> Option<Item> {
    let revision = u64::from(change.revision.0);
    let is_event =
        moment.log.facts_of(EVENTS).rev().any(|fact| (fact.number(0)..=fact.number(1)).contains(&revision));
    let is_listed = moment.log.facts_of(LISTED).any(|fact| fact.number(0) == revision);
    if is_event || is_listed || shop.heard.contains(change) {
        Some(cell(change))
    } else {
        (change.revision < shop.next).then(|| Item::new("missed").tone(Tone::Bad).dashed())
    }
}

fn revisions(moment: &Moment<'_, Etcd>, server: &Server, shop: &Shop) -> Grid {
    let all = &moment.ghost.changes;
    let changes = &all[all.len().saturating_sub(REVISIONS)..];
    let next = server.store.revision().next();
    let columns: Vec<Revision> = changes.iter().map(|change| change.revision).chain([next]).collect();
    let compacted = columns
        .iter()
        .filter(|revision| server.store.get_at(PRICE, **revision).is_err() && **revision < next)
        .count();
    let kept = changes.iter().map(|change| {
        Some(if server.store.versions().contains(change) {
            cell(change)
        } else {
            cell(change).discarded().tone(Tone::Muted)
        })
    });
    let mut received = GridRow::new(Text::new("Shop").bold())
        .cells(changes.iter().map(|change| delivery(moment, shop, change)));
    let cursor = columns.iter().position(|revision| *revision >= shop.next).unwrap_or(0);
    received = received.pointer(cursor);
    Grid::new("revision", columns.iter().map(Revision::to_string))
        .cell_size(44, 35)
        .row(GridRow::new(Text::new("etcd").bold()).cells(kept))
        .row(received)
        .divider_after(compacted, Text::new(if compacted > 0 { "← compacted" } else { "" }).tone(Tone::Warn))
}
