//! The scene: each replica's value above its internal state, and the latest merge below them.

use super::figure::{Crdt, ELEMENTS};
use super::kind::{Kind, Replication, Update};
use super::meaning::{Record, lost_writes};
use super::payload::{Half, Of, Payload, Slot, Value, Weight};
use super::replica::Config;
use super::safety::value_is_meant;
use super::{merge_table, words};
use crate::figure::Moment;
use crate::scene::{Card, Item, Network, Scene, Text, Tone};
use crate::sim::NodeId;

type View<'a> = Moment<'a, Crdt>;

/// The most entries that a card lists.
const ENTRIES_MAX: usize = 3;

pub(super) fn draw(config: &Config, moment: &View<'_>) -> Scene {
    let ids: Vec<NodeId> = moment.world.ids().collect();
    let per_tier = if is_compact(moment) { 2 } else { 3 };
    let tier =
        |network: Network, tier: &[NodeId]| network.tier(tier.iter().map(|&id| replica(config, moment, id)));
    let network = ids.chunks(per_tier).fold(Network::new().tier_gap(44).keep_messages(2), tier);
    let table = merge_table::card(config, moment.ghost.trace.merge.as_ref(), moment.ghost.records());
    let table = if has_lost_later_write(config, moment) {
        table.text(Text::new("The lost write was made after the winning write").tone(Tone::Bad))
    } else {
        table
    };
    Scene::new()
        .with(Text::new(title(config)).bold())
        .with(network.link_all(&ids, &ids))
        .with(Network::new().tier([table.min_height(127)]).cards_only())
        .conclusion(conclusion(config, moment))
}

/// Four replicas form a square. Their cards use the extra width to save height, so that the scene fits on a phone.
fn is_compact(moment: &View<'_>) -> bool {
    moment.world.nodes().len() == 4
}

/// Adds the replica's value: beside the title of a compact card, or else as the first line.
fn with_value(card: Card, moment: &View<'_>, value: Text) -> Card {
    if is_compact(moment) { card.badge(value.tone(Tone::Info).bold()) } else { card.text(value) }
}

fn has_lost_later_write(config: &Config, moment: &View<'_>) -> bool {
    config.rules.kind == Kind::LwwRegister && moment.ghost.lost_writes().any(|(_, was_later)| was_later)
}

fn title(config: &Config) -> String {
    let subject = match config.rules.kind {
        Kind::GCounter => "Likes: grow-only counter",
        Kind::PnCounter => "Likes: PN-Counter",
        Kind::GSet => "Cart: grow-only set",
        Kind::TwoPhaseSet => "Cart: two-phase set",
        Kind::LwwSet => "Cart: last-writer-wins set",
        Kind::OrSet => "Cart: observed-remove set",
        Kind::LwwRegister => "Address: last-writer-wins register",
        Kind::MvRegister => "Address: multi-value register",
    };
    let sent = match config.replication {
        Replication::State => "full states",
        Replication::Delta => "deltas",
        Replication::Operation => "operations",
    };
    format!("{subject} · syncs {sent}")
}

fn state<'a>(moment: &View<'a>, id: NodeId) -> &'a Payload {
    &moment.world.node(id).disk.payload
}

fn replica(config: &Config, moment: &View<'_>, id: NodeId) -> Card {
    let kind = config.rules.kind;
    let card = Card::node(id).min_height(if is_compact(moment) { 114 } else { 168 });
    let card = match kind {
        Kind::GCounter | Kind::PnCounter => counter(card, kind, moment, id),
        Kind::LwwRegister => lww_register(card, moment, id),
        Kind::GSet | Kind::TwoPhaseSet | Kind::LwwSet | Kind::OrSet | Kind::MvRegister => {
            collection(card, kind, moment, id)
        }
    };
    let duplicates = moment.ghost.trace.duplicates(id);
    let buffered = moment.world.node(id).process.broadcast().early.len();
    let card = match (buffered, duplicates.effective, duplicates.received) {
        (0, 0, 0) => card,
        (0, 0, 1) => card.text(Text::new("got 1 duplicate").tone(Tone::Info)),
        (0, 0, received) => card.text(Text::new(format!("got {received} duplicates")).tone(Tone::Info)),
        (0, effective, _) => card.text(Text::new(format!("{effective} applied twice")).tone(Tone::Bad)),
        _ => card.text(Text::new(format!("{buffered} buffered")).tone(Tone::Warn)),
    };
    buttons(kind, id)
        .into_iter()
        .fold(card, |card, (update, label)| card.button(words::command(update), label))
}

fn buttons(kind: Kind, id: NodeId) -> Vec<(Update, &'static str)> {
    let [milk, _, eggs] = ELEMENTS;
    match kind {
        Kind::GCounter => vec![(Update::Increment, "Like")],
        Kind::PnCounter => vec![(Update::Increment, "Like"), (Update::Decrement, "Unlike")],
        Kind::GSet => vec![(Update::Add(milk), "+milk"), (Update::Add(eggs), "+eggs")],
        Kind::TwoPhaseSet | Kind::LwwSet | Kind::OrSet => {
            vec![(Update::Add(milk), "+milk"), (Update::Remove(milk), "−milk")]
        }
        Kind::LwwRegister | Kind::MvRegister => {
            let own = id.index() % ELEMENTS.len();
            vec![(Update::Write(ELEMENTS[own]), ["Write Old St", "Write New Rd", "Write Park Ln"][own])]
        }
    }
}

/// The total above the count of each replica.
fn counter(card: Card, kind: Kind, moment: &View<'_>, id: NodeId) -> Card {
    let state = state(moment, id);
    let total = Text::new(words::reading(kind, state).trim_start_matches("an "));
    let card = with_value(card, moment, if is_compact(moment) { total } else { total.large() });
    let counts = |of| {
        let [up, down] =
            [Half::Added, Half::Removed].map(|half| words::count(state.count(Slot { half, of })));
        if kind == Kind::PnCounter { format!("+{up} −{down}") } else { up }
    };
    let config = moment.world.node(id).process.config();
    if config.replication == Replication::Operation || config.rules.lacks(super::Breach::OneEntry) {
        return card.row("total", counts(Of::Object));
    }
    if is_compact(moment) && kind == Kind::GCounter {
        let cell = |other| Text::new(format!("{other}: {}", counts(Of::Replica(other))));
        return [[0, 1], [2, 3]]
            .into_iter()
            .fold(card, |card, pair| card.columns(pair.map(NodeId).map(cell)));
    }
    moment.world.ids().fold(card, |card, other| card.row(other.to_string(), counts(Of::Replica(other))))
}

/// The replica's clock, the winning write, and the latest write that lost to it.
fn lww_register(card: Card, moment: &View<'_>, id: NodeId) -> Card {
    let clock = words::time(moment.log.clock(id));
    let clock = Text::muted(format!("clock {}", &clock[..clock.len() - 2]));
    let card = if is_compact(moment) { card.badge(clock) } else { card.text(clock) };
    let Some(&(_, Weight::Written(stamp, value))) = state(moment, id).slots().first() else {
        return card.item(Item::new(Text::muted("no address")).dashed());
    };
    let card = card.item(
        Item::new(Text::new(words::address(value)).bold()).detail(words::time(stamp.time)).tone(Tone::Good),
    );
    let records = moment.ghost.records();
    let lost = moment.ghost.seen(id).map(|seen| lost_writes(records, seen)).unwrap_or_default();
    // A write that lost on its own replica was never stored anywhere else.
    let is_foreign = |record: &Record| {
        record.dot.replica != id
            && lost.iter().any(|one| record.dot == one.lost && record.past.contains(one.winner))
    };
    let lost = records
        .iter()
        .rev()
        .filter(|record| !is_foreign(record))
        .filter(|record| lost.iter().any(|one| record.dot == one.lost || record.dot == one.winner));
    // Without tie-breaking, a replica can hold another write than the one that should have won.
    let mut others = lost.filter_map(|record| Some((merge_table::tagged(record)?.1, record.request.clock)));
    match others.find(|&write| write != (value, stamp.time)) {
        Some((value, time)) => {
            card.item(Item::new(words::address(value)).detail(words::time(time)).discarded())
        }
        None => card,
    }
}

/// The value of a set or an MV-Register above its entries, and the replica's latest own update.
fn collection(card: Card, kind: Kind, moment: &View<'_>, id: NodeId) -> Card {
    let state = state(moment, id);
    let Value::Elements(elements) = state.value(kind) else { return card };
    let names: Vec<String> = elements.iter().map(|&element| words::name(kind, element)).collect();
    let value = match &names[..] {
        [] if kind.is_register() => "no address".to_owned(),
        [] => "empty cart".to_owned(),
        [one] => one.clone(),
        _ if kind.is_register() => format!("{} values", names.len()),
        [_, _] => names.join(", "),
        _ => format!("{} items", names.len()),
    };
    let value = Text::new(value).bold();
    let mut card = with_value(
        card,
        moment,
        if kind.is_register() || is_compact(moment) { value } else { value.large() },
    );
    if kind == Kind::GSet {
        return if names.len() > 2 { card.text(names.join(", ")) } else { card };
    }
    let entries = entries(kind, moment, id);
    let room = if matches!(kind, Kind::LwwSet | Kind::MvRegister) { ENTRIES_MAX - 1 } else { ENTRIES_MAX };
    let hidden = entries.len().saturating_sub(room);
    card = entries.into_iter().take(room).fold(card, Card::item);
    if hidden > 0 {
        let more = format!("{hidden} more");
        return if is_compact(moment) { card.text(Text::muted(more)) } else { card.badge(more) };
    }
    match moment
        .ghost
        .records()
        .iter()
        .rfind(|record| record.dot.replica == id)
        .map(|record| record.request.update)
    {
        Some(Update::Add(item)) => {
            card.text(Text::new(format!("added {}", words::item(item))).tone(Tone::Info))
        }
        Some(Update::Remove(item)) => {
            card.text(Text::new(format!("removed {}", words::item(item))).tone(Tone::Info))
        }
        _ => card,
    }
}

/// The stored entries, followed by the tags that were removed. Entries that no longer count are struck out.
fn entries(kind: Kind, moment: &View<'_>, id: NodeId) -> Vec<Item> {
    let state = state(moment, id);
    let tag = |(tag, element)| {
        let item = Item::new(words::name(kind, element));
        if kind.is_register() { item.detail(words::dot(tag)) } else { item.right(words::dot(tag)) }
    };
    if matches!(kind, Kind::OrSet | Kind::MvRegister) {
        let is_seen = |record: &&Record| moment.ghost.seen(id).is_some_and(|seen| seen.contains(record.dot));
        let seen = moment.ghost.records().iter().rev().filter(is_seen).filter_map(merge_table::tagged);
        let has_unique_tags = !moment.world.node(id).process.config().rules.lacks(super::Breach::NoTags);
        let removed = seen.filter(|entry| has_unique_tags && !state.dots().contains(entry));
        let live = state.dots().iter().map(|&entry| tag(entry).tone(Tone::Good));
        return live.chain(removed.map(|entry| tag(entry).discarded())).collect();
    }
    let entry = |&(slot, weight): &(Slot, Weight)| {
        let Of::Element(element) = slot.of else { return None };
        let (is_present, name) = (state.has(element, kind), words::item(element));
        let item = match (weight, slot.half) {
            (Weight::Written(stamp, _), Half::Added) => {
                Item::new(format!("add {name}")).detail(words::time(stamp.time))
            }
            (Weight::Written(stamp, _), Half::Removed) => {
                Item::new(format!("remove {name}")).detail(words::time(stamp.time))
            }
            (_, Half::Added) => Item::new(name),
            (_, Half::Removed) => Item::new(name).right("tombstone"),
        };
        Some(if is_present == (slot.half == Half::Added) { item.tone(Tone::Good) } else { item.discarded() })
    };
    state.slots().iter().filter_map(entry).collect()
}

fn conclusion(config: &Config, moment: &View<'_>) -> Text {
    let (world, ghost, kind) = (moment.world, moment.ghost, config.rules.kind);
    let first = state(moment, NodeId(0));
    let has_all = |id| {
        ghost.seen(id).is_some_and(|seen| ghost.records().iter().all(|record| seen.contains(record.dot)))
    };
    if ghost.records().is_empty() {
        return Text::default();
    }
    if has_lost_later_write(config, moment) {
        return Text::new("The later write has the lower timestamp, so it is lost").tone(Tone::Bad);
    }
    if !world.ids().all(has_all) {
        return Text::muted("Some updates have not reached every replica");
    }
    if world.ids().any(|id| state(moment, id).value(kind) != first.value(kind)) {
        return Text::new("Diverged: the same updates led to different values").tone(Tone::Bad);
    }
    if value_is_meant(world, ghost, Some(NodeId(0))).is_some() {
        return Text::new("The replicas agree, but on the wrong value").tone(Tone::Bad);
    }
    let survives = |removal: &Record| {
        let Update::Remove(item) = removal.request.update else { return false };
        let is_concurrent =
            |add: &Record| !add.past.contains(removal.dot) && first.dots().contains(&(add.dot, item));
        ghost.records().iter().any(is_concurrent)
    };
    let traffic = ghost.traffic();
    let words = if ghost.records().iter().any(survives) {
        "The new tag survives: the removal didn’t include it".to_owned()
    } else if world.ids().any(|id| ghost.trace.duplicates(id).received > 0) {
        "Converged: duplicate messages had no effect".to_owned()
    } else if config.replication != Replication::Delta {
        "Converged: every replica has the same value".to_owned()
    } else {
        format!("Converged in {} bytes (full states: {} bytes)", traffic.bytes, traffic.bytes_as_states)
    };
    Text::new(words).tone(Tone::Good)
}
