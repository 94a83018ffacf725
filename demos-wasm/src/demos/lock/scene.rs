//! The scene: a timeline of leases, pauses and writes, between the clients and the two services.

use super::Lock;
use super::intervals::{intervals, with_network_faults};
use super::node::{FILE, File, LEASE, LOCK, Message, Node, Order, Phase, Rules, holder};
use crate::figure::Moment;
use crate::parts::store::Revision;
use crate::scene::{Card, Fact, Item, Network, Scene, Text, Timeline, Tone, Track};
use crate::sim::{Action, Change, NodeId, TimerId, World};

const CLIENTS: [NodeId; 2] = [NodeId(2), NodeId(3)];
/// The length of the timeline, in milliseconds.
const SPAN: u64 = 850;

/// The lock changed hands. The text is the holder, and the number is the token.
const HOLDER: &str = "holder";
/// A client's lease expired.
const EXPIRED: &str = "expired";
/// A client received the file. The text is its contents, and the number is the client's token.
const READ: &str = "read";
/// A client checked its lease. The number is 1 if the lease was still valid.
const CHECKED: &str = "checked";
/// Storage rejected a client's write. The numbers are its token and the highest one.
const REJECTED: &str = "rejected";
/// A client's write erased an order. The text is the product, and the number is the token of the write.
const ERASED: &str = "erased";

/// What the order with this token is for. Tokens grow in steps of two.
fn product(token: Revision) -> &'static str {
    const PRODUCTS: [&str; 7] = ["vase", "lamp", "desk", "rug", "sofa", "chair", "shelf"];
    PRODUCTS[token.0 as usize / 2 % PRODUCTS.len()]
}

fn contents(orders: &[Order]) -> String {
    match orders {
        [] => "empty file".to_owned(),
        [only] => product(only.token).to_owned(),
        [first, last] => format!("{}, {}", product(first.token), product(last.token)),
        _ => format!("{} orders", orders.len()),
    }
}

pub(super) fn facts(world: &World<Node>, action: Action, change: &Change<Node>) -> Vec<Fact> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let is_timeout = matches!(action, Action::Fire(..));
    let mut facts = Vec::new();
    match (before, &world.node(id).process) {
        (Node::Lock(_, before), Node::Lock(_, after)) if holder(before) != holder(after) => {
            let (client, token) = holder(after).map_or(("", 0), |(client, token, _)| (client, token.0));
            facts.push(Fact::new(HOLDER, id).with_text(client).with_number(token));
            let expired = holder(before).filter(|_| is_timeout).and_then(|(client, ..)| NodeId::read(client));
            facts.extend(expired.map(|client| Fact::new(EXPIRED, client)));
        }
        (_, Node::File(_, after)) => facts = storage_facts(after, change),
        (Node::Till(rules, before), Node::Till(_, after)) => match (&before.phase, &after.phase) {
            (Phase::Reads, Phase::Adds(orders)) => {
                let read = orders.split_last().map_or(&[][..], |(_, read)| read);
                facts.push(Fact::new(READ, id).with_text(contents(read)).with_number(after.token.0));
            }
            (Phase::Adds(_), next) if rules.looks && is_timeout => {
                facts.push(Fact::new(CHECKED, id).with_number(matches!(next, Phase::Sends(_))));
            }
            _ => {}
        },
        _ => {}
    }
    facts
}

fn storage_facts(after: &File, change: &Change<Node>) -> Vec<Fact> {
    let mut facts = Vec::new();
    for reply in &change.sent {
        match reply.message {
            Message::Refused(token) => {
                facts.push(Fact::new(REJECTED, reply.to).with_number(token.0).with_number(after.seen.0));
            }
            Message::Written(_) => {
                let token = after.orders.last().map_or(0, |order| order.token.0);
                let erased = || Fact::new(ERASED, reply.to).with_number(token);
                facts.extend(after.lost.iter().map(|order| erased().with_text(product(order.token))));
            }
            _ => {}
        }
    }
    facts
}

pub(super) fn scene(rules: Rules, moment: &Moment<'_, Lock>) -> Scene {
    Scene::new()
        .with(Network::new().tier(CLIENTS.map(|id| client_card(rules, moment, id))).cards_only())
        .with(timeline(rules, moment))
        .with(Network::new().tier([lock_card(moment), storage_card(rules, moment)]).cards_only())
        .conclusion(conclusion(moment))
}

/// The client that holds the lock according to the lock service, and its token.
fn current_holder(world: &World<Node>) -> Option<(NodeId, Revision)> {
    let Node::Lock(_, store) = &world.node(LOCK).process else { return None };
    holder(store).and_then(|(client, token, _)| Some((NodeId::read(client)?, token)))
}

fn client_card(rules: Rules, moment: &Moment<'_, Lock>, id: NodeId) -> Card {
    let Node::Till(_, client) = &moment.world.node(id).process else { return Card::node(id) };
    let is_holder = current_holder(moment.world).is_some_and(|(holder, _)| holder == id);
    let (badge, tone) = match client.phase {
        _ if !moment.world.is_up(id) => (String::new(), Tone::Neutral),
        Phase::Rests if is_holder => ("done with the lock".to_owned(), Tone::Neutral),
        Phase::Asks if is_holder => ("awaits the grant".to_owned(), Tone::Neutral),
        Phase::Rests => ("idle".to_owned(), Tone::Neutral),
        Phase::Asks => ("wants the lock".to_owned(), Tone::Neutral),
        _ if current_holder(moment.world) == Some((id, client.token)) => (
            if rules.fencing { format!("holds token {}", client.token) } else { "holds the lock".to_owned() },
            Tone::Good,
        ),
        _ if rules.fencing => (format!("stale token {}", client.token), Tone::Warn),
        _ => ("lease expired".to_owned(), Tone::Warn),
    };
    let read = moment.log.facts_of(READ).rfind(|fact| fact.node == id);
    let read = read.filter(|fact| fact.number(0) == u64::from(client.token.0));
    Card::node(id)
        .badge(Text::new(badge).tone(tone))
        .tone(tone)
        .row("read", read.map_or("–", |fact| fact.text.as_str()))
        .row("adds", read.map_or("–", |_| product(client.token)))
}

fn lock_card(moment: &Moment<'_, Lock>) -> Card {
    let held = current_holder(moment.world);
    let (left, total) = moment.log.countdown(LOCK, TimerId(1)).unwrap_or((0, LEASE));
    Card::node(LOCK)
        .weight(2)
        .row("holder", held.map_or("none".to_owned(), |(client, _)| client.to_string()))
        .row("lease left", held.map_or("–".to_owned(), |_| format!("{left} ms")))
        .meter(left, total, Tone::Good)
}

fn storage_card(rules: Rules, moment: &Moment<'_, Lock>) -> Card {
    let Node::File(_, file) = &moment.world.node(FILE).process else { return Card::node(FILE) };
    let erased =
        moment.log.facts_of(ERASED).next_back().map(|fact| Item::new(fact.text.as_str()).discarded());
    let (older, newest) = file.orders.split_at(file.orders.len().saturating_sub(2));
    let more = (!older.is_empty()).then(|| Item::new(Text::muted(format!("+{}", older.len()))));
    let empty = file.orders.is_empty().then(|| Item::new(Text::muted("no orders yet")).dashed());
    let orders = newest.iter().map(|order| Item::new(product(order.token)).tone(Tone::Good));
    let card = Card::node(FILE)
        .weight(3)
        .badge("order file")
        .chips(empty.into_iter().chain(more).chain(orders).chain(erased));
    match (rules.fencing, rules.reads) {
        (false, _) => card.row("fencing", "off"),
        (true, true) => card.row("highest token seen", file.seen.to_string()),
        (true, false) => card.row("highest token (writes only)", file.seen.to_string()),
    }
}

fn timeline(rules: Rules, moment: &Moment<'_, Lock>) -> Timeline {
    let log = &moment.log;
    let first_grant = log.facts_of(HOLDER).next().map_or(0, |fact| fact.at.0);
    let from = first_grant.saturating_sub(20).max(log.now().saturating_sub(SPAN * 9 / 10));
    let mut timeline = Timeline::new(from, from + SPAN)
        .pause_label("GC pause")
        .messages(|mark| mark.label.starts_with("write") || mark.label.starts_with("read"))
        .track(client_track(rules, moment, CLIENTS[0]))
        .track(storage_track(rules, moment))
        .track(client_track(rules, moment, CLIENTS[1]));
    for fact in log.facts_of(EXPIRED) {
        timeline = timeline.span(fact.at.0, fact.at.0, Text::new("lease expires").tone(Tone::Bad));
    }
    with_network_faults(timeline, log)
}

fn client_track(rules: Rules, moment: &Moment<'_, Lock>, id: NodeId) -> Track {
    let (log, name) = (&moment.log, id.to_string());
    let expiry = log.now() + log.countdown(LOCK, TimerId(1)).map_or(0, |(left, _)| left);
    let mut track = Track::node(id, name.as_str());
    for lease in intervals(log.facts_of(HOLDER)).iter().filter(|lease| lease.fact.text == name) {
        let label = Text::new(token_or(rules, lease.fact, "lease")).tone(Tone::Good);
        track = track.bar(lease.from, lease.to.unwrap_or(expiry), label);
    }
    // A check is only worth a label if the lease then expired, or already had.
    let expiries: Vec<u64> =
        log.facts_of(EXPIRED).filter(|fact| fact.node == id).map(|fact| fact.at.0).collect();
    for check in log.facts_of(CHECKED).filter(|fact| fact.node == id && fact.at.0 + SPAN > log.now()) {
        let is_paused_next =
            log.outages(id).iter().any(|outage| (check.at.0..check.at.0 + 20).contains(&outage.from.0));
        let expires_next = expiries.iter().any(|at| (check.at.0..check.at.0 + LEASE).contains(at));
        if check.number(0) == 0 {
            track = track.mark(check.at.0, Text::new("check: expired").tone(Tone::Warn));
        } else if is_paused_next || expires_next {
            track = track.mark(check.at.0, Text::new("check: valid").tone(Tone::Good));
        }
    }
    track
}

fn storage_track(rules: Rules, moment: &Moment<'_, Lock>) -> Track {
    let log = &moment.log;
    let track = Track::node(FILE, FILE.to_string());
    let rejected =
        log.facts_of(REJECTED).map(|fact| (fact, format!("token {} rejected", fact.number(0)), Tone::Bad));
    // `Tone::Bad` would draw a cross, but this write succeeded.
    let erased = log.facts_of(ERASED).map(|fact| {
        (fact, format!("{} accepted, erases {}", token_or(rules, fact, "write"), fact.text), Tone::Warn)
    });
    rejected
        .chain(erased)
        .fold(track, |track, (fact, label, tone)| track.mark(fact.at.0, Text::new(label).tone(tone)))
}

fn conclusion(moment: &Moment<'_, Lock>) -> Text {
    let believes = |&id: &NodeId| {
        moment.world.is_up(id)
            && matches!(&moment.world.node(id).process, Node::Till(_, client) if client.believes())
    };
    let rejected =
        moment.log.facts_of(REJECTED).next_back().filter(|fact| fact.at.0 + SPAN > moment.log.now());
    if let Some(fact) = moment.log.facts_of(ERASED).next_back() {
        Text::new(format!("Lost update: {} overwrote the {} order", fact.node, fact.text)).tone(Tone::Bad)
    } else if let Some(fact) = rejected {
        Text::new(format!("Write rejected: token {} is lower than {}", fact.number(0), fact.number(1)))
            .tone(Tone::Good)
    } else if CLIENTS.iter().all(believes) {
        Text::new("Both clients believe that they hold the lock").tone(Tone::Warn)
    } else {
        Text::muted("Each bar is a lease on the lock")
    }
}

/// The token that a fact records, or `plain` while fencing is off and tokens play no part.
fn token_or(rules: Rules, fact: &Fact, plain: &str) -> String {
    if rules.fencing { format!("token {}", fact.number(0)) } else { plain.to_owned() }
}
