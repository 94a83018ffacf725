//! The latest merge, entry by entry: what a replica had, what it received, and the result.

use super::context::Dot;
use super::kind::{Breach, Effect, Kind, Replication, Rules, Update};
use super::meaning::Record;
use super::payload::{Element, Half, Of, Payload, Slot, Weight};
use super::replica::Config;
use super::trace::{Input, Merge};
use super::words;
use crate::scene::{Card, Text, Tone};

const ROWS_MAX: usize = 3;
const ABSENT: &str = "–";

/// One entry of a state.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Slot(Slot),
    /// The value of an LWW-Register, whose slot is shown as its timestamp.
    Address(Slot),
    Tag(Dot, Element),
}

pub(super) fn card(config: &Config, merge: Option<&Merge>, records: &[Record]) -> Card {
    let rule = Text::new(rule(config)).tone(Tone::Info);
    let Some(merge) = merge else {
        return Card::titled("No merge yet").text(rule);
    };
    let (rules, replica) = (config.rules, merge.replica);
    let as_state = |effect| rules.delta(&Payload::default(), replica, effect);
    let (title, heading, input) = match &merge.input {
        Input::State(from, state) => {
            (format!("Last merge: {from} into {replica}"), "received", state.clone())
        }
        Input::Operation(from, effect) => {
            (format!("{replica} applied an operation from {from}"), "operation", as_state(effect))
        }
        Input::LosingWrite(effect) => {
            (format!("A write on {replica} had no effect"), "new write", as_state(effect))
        }
    };
    let received = |key| match (&merge.input, key) {
        (Input::Operation(_, effect @ Effect::Count(half)), Key::Slot(slot)) if slot.half == *half => {
            words::effect(effect)
        }
        (Input::Operation(_, Effect::Empty(emptied)), Key::Slot(slot)) if slot == *emptied => {
            "delete".to_owned()
        }
        _ => cell(&input, key),
    };
    let is_count = matches!(merge.input, Input::Operation(_, Effect::Count(_)));
    let keys = keys(
        rules.kind,
        [&merge.before, if is_count { &merge.after } else { &input }, &merge.after],
        records,
    );
    let has_changed = |key: &&Key| cell(&merge.before, **key) != cell(&merge.after, **key);
    // Changed entries take priority when there are too many, but the rows keep their order.
    let by_priority = keys.iter().filter(has_changed).chain(keys.iter().filter(|key| !has_changed(key)));
    let shown: Vec<&Key> = by_priority.take(ROWS_MAX).collect();
    let badge = match keys.len() - shown.len() {
        _ if merge.is_duplicate => "duplicate".to_owned(),
        0 => String::new(),
        _ => format!("{} of {} entries", shown.len(), keys.len()),
    };
    let mut card = Card::titled(title).badge(badge).columns(["", "had", heading, "result"].map(Text::muted));
    for key in keys.iter().filter(|key| shown.contains(key)) {
        let result = Text::new(cell(&merge.after, *key)).bold();
        let incoming = Text::new(received(*key));
        card = card.columns([
            Text::muted(label(rules, *key)),
            Text::new(cell(&merge.before, *key)),
            if matches!(merge.input, Input::LosingWrite(_)) {
                incoming.struck().tone(Tone::Bad)
            } else {
                incoming
            },
            if has_changed(&key) { result.tone(Tone::Good) } else { result },
        ]);
    }
    card.text(rule)
}

/// The entries of these states in order, including the tags that they have removed.
fn keys(kind: Kind, states: [&Payload; 3], records: &[Record]) -> Vec<Key> {
    let mut keys = Vec::new();
    for state in states {
        let slots = state.slots().iter().map(|(slot, _)| *slot);
        let addresses = slots.clone().filter(|_| kind == Kind::LwwRegister).map(Key::Address);
        let seen = records.iter().filter(|record| state.context().contains(record.dot));
        let tags = state.dots().iter().copied().chain(seen.filter_map(tagged));
        for key in
            slots.map(Key::Slot).chain(addresses).chain(tags.map(|(tag, element)| Key::Tag(tag, element)))
        {
            if let Err(place) = keys.binary_search(&key) {
                keys.insert(place, key);
            }
        }
    }
    keys
}

/// The tag and the element of an addition or a write.
pub(super) fn tagged(record: &Record) -> Option<(Dot, Element)> {
    match record.request.update {
        Update::Add(element) | Update::Write(element) => Some((record.dot, element)),
        Update::Increment | Update::Decrement | Update::Remove(_) => None,
    }
}

fn label(rules: Rules, key: Key) -> String {
    match key {
        Key::Address(_) => "address".to_owned(),
        Key::Tag(tag, element) => format!("{} {}", words::name(rules.kind, element), words::dot(tag)),
        Key::Slot(Slot { half, of }) => match (of, half) {
            (Of::Object, _) if rules.kind.is_register() => "timestamp".to_owned(),
            (Of::Object, Half::Added) => "likes".to_owned(),
            (Of::Object, Half::Removed) => "unlikes".to_owned(),
            (Of::Replica(id), Half::Added) => format!("{id} likes"),
            (Of::Replica(id), Half::Removed) => format!("{id} unlikes"),
            (Of::Element(item), Half::Added) => format!("{} added", words::item(item)),
            (Of::Element(item), Half::Removed) => format!("{} removed", words::item(item)),
        },
    }
}

fn cell(state: &Payload, key: Key) -> String {
    match key {
        Key::Tag(tag, element) if state.dots().contains(&(tag, element)) => "present".to_owned(),
        Key::Tag(tag, _) if state.context().contains(tag) => "removed".to_owned(),
        Key::Tag(..) => ABSENT.to_owned(),
        Key::Slot(slot) | Key::Address(slot) => match state.slot(slot) {
            Some(Weight::Written(_, value)) if key == Key::Address(slot) => words::address(value),
            Some(Weight::Written(stamp, _)) => words::time(stamp.time),
            Some(Weight::Count(count)) => words::count(count),
            Some(Weight::Present) => "yes".to_owned(),
            None if matches!(slot.of, Of::Replica(_)) => "0".to_owned(),
            None => ABSENT.to_owned(),
        },
    }
}

/// The merge rule in force.
fn rule(config: &Config) -> &'static str {
    let rules = config.rules;
    let by_operations = config.replication == Replication::Operation;
    match rules.kind {
        Kind::GCounter | Kind::PnCounter if by_operations => {
            "Rule: apply each increment or decrement to the total"
        }
        Kind::GCounter | Kind::PnCounter if rules.lacks(Breach::SumForMax) => {
            "Broken rule: add the two counts for each entry"
        }
        Kind::GCounter | Kind::PnCounter => "Rule: keep the larger count for each entry",
        Kind::GSet => "Rule: take the union of the items",
        Kind::TwoPhaseSet | Kind::LwwSet if rules.lacks(Breach::NoTombstones) => {
            "Broken rule: a removal leaves no tombstone"
        }
        Kind::TwoPhaseSet => "Rule: take the union; a removal is permanent",
        Kind::LwwSet => "Rule: the latest addition or removal of each item wins",
        Kind::LwwRegister => "Rule: the higher timestamp wins",
        Kind::OrSet | Kind::MvRegister if by_operations => {
            "Rule: remove only the tags that the sender had seen"
        }
        Kind::OrSet | Kind::MvRegister if rules.lacks(Breach::NoContext) => {
            "Broken rule: keep every tag, even a removed one"
        }
        Kind::OrSet | Kind::MvRegister => "Rule: keep each tag unless one side has removed it",
    }
}
