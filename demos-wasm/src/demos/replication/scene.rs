//! The scene: clients above replicas, whose logs are aligned row by row.

use std::collections::BTreeSet;

use super::node::{Command, Node, Order, Reply, Rules, Way, near, told};
use super::{ANN, BEN, LOOK, ORDER, Replication, Told, holders, leaders, tail};
use crate::figure::Moment;
use crate::scene::{Card, Fact, Item, Network, Scene, Text, Tone};
use crate::sim::{Change, NodeId, World};

type View<'a> = Moment<'a, Replication>;

/// A client began a read. The numbers are the orders that it must return.
const READ_SENT: &str = "read-sent";
/// A read returned. The numbers are its orders, and the text is their label.
const READ_RETURNED: &str = "read-returned";
/// A replica discarded the orders with these numbers.
const OVERWRITTEN: &str = "overwritten";
/// A replica became the leader. The numbers are the orders that it fetched from other replicas.
const PROMOTED: &str = "promoted";

/// The number of orders shown per replica.
const ROWS: usize = 3;
const PRODUCTS: [&str; 8] = ["lamp", "book", "mug", "desk", "pen", "bike", "hat", "sofa"];

/// The display name of an order, such as `#1 lamp`.
pub(super) fn label(number: u64) -> String {
    let index = usize::try_from(number.saturating_sub(1)).unwrap_or(0);
    format!("#{number} {}", PRODUCTS[index % PRODUCTS.len()])
}

pub(super) fn facts(world: &World<Node>, ghost: &Told, change: &Change<Node>) -> Vec<Fact> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let after = &world.node(id).process;
    let fact = |kind, orders: &[Order]| {
        orders.iter().fold(Fact::new(kind, id), |fact, order| fact.with_number(order.number))
    };
    let mut facts = Vec::new();
    if let Some(Command::Look(_)) = change.command {
        facts.extend(ghost.owed.get(&id).map(|owed| fact(READ_SENT, owed)));
    }
    if let Some(Reply::Orders(orders)) = change.replies.first() {
        facts.push(fact(READ_RETURNED, orders).with_text(tail(orders)));
    }
    if !after.erased.is_empty() && after.erased != before.erased {
        facts.push(fact(OVERWRITTEN, &after.erased));
    }
    if before.copies.is_none() && after.copies.is_some() {
        let fetched: Vec<Order> =
            after.orders().iter().filter(|order| !before.orders().contains(order)).copied().collect();
        facts.push(fact(PROMOTED, &fetched));
    }
    facts
}

pub(super) fn draw(rules: Rules, moment: &View<'_>) -> Scene {
    let replicas: Vec<NodeId> = moment.world.servers().collect();
    let lost = moment.ghost.lost(moment.world);
    let stored: BTreeSet<Order> =
        replicas.iter().flat_map(|&id| moment.world.node(id).disk.orders()).copied().collect();
    // The first lost order keeps its row, however many orders follow.
    let newest =
        lost.first().into_iter().chain(stored.iter().rev().filter(|order| lost.first() != Some(*order)));
    let rows: BTreeSet<Order> = newest.take(ROWS).copied().collect();
    // Each client is above its nearest replica.
    let network = Network::new()
        .tier([BEN, ANN].map(|id| client(moment, id, &lost)))
        .tier(replicas.iter().map(|&id| replica(rules.way, moment, id, &rows, &stored)))
        .tier_gap(52)
        .keep_messages(1)
        .link_all(&replicas, &replicas)
        .link_all(&[ANN, BEN], &replicas);
    Scene::new()
        .with(Text::muted(mode(rules.way)))
        .with(network)
        .with(Text::muted("OK = the client has received an acknowledgment"))
        .conclusion(conclusion(rules, moment, &lost))
}

fn mode(way: Way) -> &'static str {
    match way {
        Way::Asynchronous => "Asynchronous: the leader acknowledges, then replicates",
        Way::SemiSynchronous => "Semi-synchronous: the leader waits for one follower",
        Way::Synchronous => "Synchronous: the leader waits for all followers",
        Way::SeveralLeaders => "Multi-leader: any replica acknowledges, then replicates",
        Way::Leaderless => "Leaderless: the client waits for any two replicas",
    }
}

/// A client’s latest read and, once it has returned, its result.
fn latest_read<'a>(moment: &View<'a>, client: NodeId) -> Option<(&'a Fact, Option<&'a Fact>)> {
    let latest = |kind| moment.log.facts_of(kind).rfind(|fact| fact.node == client);
    let sent = latest(READ_SENT)?;
    Some((sent, latest(READ_RETURNED).filter(|returned| returned.step > sent.step)))
}

/// One of the client’s own acknowledged orders that its latest read missed.
fn missed_order(moment: &View<'_>, client: NodeId) -> Option<u64> {
    let (sent, returned) = latest_read(moment, client)?;
    let returned = returned?;
    sent.numbers.iter().copied().find(|number| !returned.numbers.contains(number))
}

/// The log of the current leader, in the single-leader modes.
fn leader_log<'a>(moment: &View<'a>) -> Option<&'a [Order]> {
    let leader = moment.world.node(*leaders(moment.world).first()?);
    leader.process.rules.way.has_leader().then(|| leader.disk.orders())
}

fn pending_order(moment: &View<'_>, client: NodeId) -> Option<(Order, u8)> {
    let open = &moment.world.node(client).process.customer.as_ref()?.open;
    open.last_key_value().map(|(order, (_, attempts))| (*order, *attempts))
}

fn client(moment: &View<'_>, id: NodeId, lost: &[Order]) -> Card {
    let item =
        |order: Order, status: &str| Item::new(Text::new(label(order.number.into())).bold()).right(status);
    let order = match (pending_order(moment, id), moment.ghost.confirmed.iter().rfind(|order| order.by == id))
    {
        (Some((order, ..=1)), _) => item(order, "waiting").tone(Tone::Info).dashed(),
        (Some((order, _)), _) => item(order, "retrying").tone(Tone::Warn).dashed(),
        (None, Some(order)) if lost.contains(order) => item(*order, "acknowledged, lost").tone(Tone::Bad),
        (None, Some(order)) if leader_log(moment).is_some_and(|log| !log.contains(order)) => {
            item(*order, "OK, but at risk").tone(Tone::Warn)
        }
        (None, Some(order)) => item(*order, "acknowledged").tone(Tone::Good),
        (None, None) => Item::new(Text::muted("no order yet")).dashed(),
    };
    let card = Card::node(id).badge("client").min_height(106).item(order);
    let card = match latest_read(moment, id) {
        None => card,
        Some((_, None)) => card.row(format!("read {}", near(id)), "waiting"),
        Some((_, Some(returned))) => {
            let tone = if missed_order(moment, id).is_some() { Tone::Bad } else { Tone::Neutral };
            let result = if returned.numbers.is_empty() { "no orders" } else { returned.text.as_str() };
            card.row(format!("read {}", near(id)), Text::new(result).tone(tone))
        }
    };
    card.button(ORDER, "Order").button(LOOK, "Read")
}

fn replica(
    way: Way,
    moment: &View<'_>,
    id: NodeId,
    rows: &BTreeSet<Order>,
    stored: &BTreeSet<Order>,
) -> Card {
    let node = moment.world.node(id);
    let is_leader = way != Way::Leaderless && leaders(moment.world).contains(&id);
    let is_overwritten = |order: &Order| {
        moment
            .log
            .facts_of(OVERWRITTEN)
            .any(|fact| fact.node == id && fact.numbers.contains(&order.number.into()))
    };
    let own: BTreeSet<&Order> = node.disk.orders().iter().collect();
    let lag = match leader_log(moment) {
        Some(log) => log.iter().filter(|order| !own.contains(order)).count(),
        None => stored.len() - own.len(),
    };
    let badge = if lag > 0 { format!("lag {lag}") } else { String::new() };
    let card = Card::node(id)
        .badge(Text::new(badge).tone(Tone::Warn))
        .tone(if is_leader { Tone::Good } else { Tone::Neutral })
        .min_height(121)
        .text(role(way, moment, id));
    rows.iter().fold(card, |card, order| {
        let name = label(order.number.into());
        card.item(match (node.disk.orders().contains(order), moment.ghost.confirmed.contains(order)) {
            (true, true) => Item::new(Text::new(name).bold()).right("OK").tone(Tone::Good).filled(),
            (true, false) => Item::new(Text::new(name).bold()).tone(Tone::Info),
            _ if is_overwritten(order) => Item::new(name).discarded(),
            _ => Item::new(Text::muted(format!("#{} missing", order.number))).dashed(),
        })
    })
}

fn role(way: Way, moment: &View<'_>, id: NodeId) -> Text {
    let node = moment.world.node(id);
    let has_led = moment.log.facts_of(PROMOTED).any(|fact| fact.node == id);
    let leader = |words| Text::new(words).tone(Tone::Good).bold();
    match way {
        Way::Leaderless => Text::muted("peer"),
        Way::SeveralLeaders => leader("leader"),
        _ if leaders(moment.world) == [id] => {
            leader(if moment.log.facts_of(PROMOTED).any(|fact| fact.node != id) {
                "new leader"
            } else {
                "leader"
            })
        }
        _ if node.up && node.process.copies.is_some() => Text::new("stale leader").tone(Tone::Warn).bold(),
        _ if node.up && node.process.is_candidate() => Text::new("taking over").tone(Tone::Info).bold(),
        _ if has_led && node.up && !moment.log.outages(id).is_empty() => Text::muted("restarted ex-leader"),
        _ if has_led => Text::muted("former leader"),
        _ => Text::muted("follower"),
    }
}

/// The most serious outcome so far.
fn conclusion(rules: Rules, moment: &View<'_>, lost: &[Order]) -> Text {
    let (world, has_leader) = (moment.world, rules.way.has_leader());
    let text = |words: String, tone| Text::new(words).tone(tone);
    let new_leader = moment.log.facts_of(PROMOTED).next_back().map(|fact| fact.node).filter(|&id| {
        has_leader && leaders(world) == [id] && moment.log.facts_of(PROMOTED).any(|fact| fact.node != id)
    });
    if let Some(order) = lost.first() {
        let cause = if new_leader.is_some() {
            "the new leader never received it"
        } else {
            "no replica has it anymore"
        };
        return text(format!("Order #{} is lost: {cause}", order.number), Tone::Bad);
    }
    if let Some((client, number)) =
        [ANN, BEN].into_iter().find_map(|id| Some((id, missed_order(moment, id)?)))
    {
        return text(
            format!("Stale read: {client} asked {} before #{number} arrived", near(client)),
            Tone::Bad,
        );
    }
    if let Some(order) = moment.ghost.unavailable(world).first() {
        return text(
            format!("Order #{} is unavailable: only crashed replicas have it", order.number),
            Tone::Warn,
        );
    }
    let blocked =
        [ANN, BEN].into_iter().filter_map(|id| pending_order(moment, id)).find(|(_, attempts)| *attempts > 1);
    if let Some((order, _)) = blocked {
        let (count, order) = (holders(world, order).count(), told(&[order]));
        return text(format!("No acknowledgment: {order} is on {count} of 3 replicas"), Tone::Warn);
    }
    let lacking =
        |id| moment.ghost.confirmed.iter().find(|order| !world.node(id).disk.orders().contains(order));
    match new_leader.map(lacking) {
        Some(Some(order)) => {
            text(format!("The new leader lacks acknowledged order #{}", order.number), Tone::Warn)
        }
        Some(None) if !moment.ghost.confirmed.is_empty() => {
            let fetched = moment.log.facts_of(PROMOTED).next_back().and_then(|fact| fact.numbers.first());
            let words = match fetched {
                Some(number) => format!("The new leader fetched #{number} before taking over"),
                None => "The new leader has every acknowledged order".to_owned(),
            };
            text(words, Tone::Good)
        }
        _ => Text::default(),
    }
}
