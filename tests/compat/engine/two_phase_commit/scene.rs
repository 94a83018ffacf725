//! The scene: the coordinator's votes, each participant's data and lock, and all three logs.

use demos_engine::prelude::*;

use super::node::{CHECKOUT, Node, PARTICIPANTS, PAYMENT, State, nodes_in};
use super::{ORDER, TwoPhaseCommitDemo};

pub fn scene(moment: &Moment<'_, TwoPhaseCommitDemo>) -> Scene {
    let network = Network::new()
        .tier([coordinator(moment.world)])
        .tier(PARTICIPANTS.map(|id| participant(moment, id)))
        .link_all(&[CHECKOUT], &PARTICIPANTS)
        .keep_messages(2);
    Scene::new().with(network).conclusion(conclusion(moment))
}

fn coordinator(world: &World<Node>) -> Card {
    let node = &world.node(CHECKOUT).process;
    let votes = PARTICIPANTS.map(|id| {
        // A crashed node's memory is gone, although `process` still shows it.
        if world.is_up(CHECKOUT) && node.yes_votes.contains(&id) {
            Item::new(format!("{id}: yes")).tone(Tone::Good)
        } else {
            Item::new(format!("{id}: ?")).tone(Tone::Muted).dashed()
        }
    });
    let card = Card::node(CHECKOUT).badge("coordinator").max_width(250);
    card.chips(labeled("votes", votes)).chips(log(node)).button(ORDER, "Order a €30 lamp for Ann")
}

fn participant(moment: &Moment<'_, TwoPhaseCommitDemo>, id: NodeId) -> Card {
    let node = &moment.world.node(id).process;
    let (label, unit) = if id == PAYMENT { ("Ann’s balance", "€") } else { ("Lamps", "") };
    let lock = match moment.log.facts_of("locked").rfind(|fact| fact.node == id) {
        Some(fact) if node.state() == Some(State::Prepared) => {
            let held = duration(moment.log.now() - fact.at.0);
            Item::new(format!("{unit}{} locked", node.cost)).right(held).tone(Tone::Warn).filled()
        }
        _ => Item::new("no lock").tone(Tone::Muted).dashed(),
    };
    Card::node(id).row(label, format!("{unit}{}", node.disk.amount)).item(lock).chips(log(node))
}

fn log(node: &Node) -> Vec<Item> {
    let records = node.disk.log.iter().map(|state| match state {
        State::Started => Item::new("start").tone(Tone::Info),
        State::Prepared => Item::new("prepare").tone(Tone::Warn),
        State::Committed => Item::new("commit").tone(Tone::Good).filled(),
        State::Aborted => Item::new("abort").tone(Tone::Bad).filled(),
    });
    labeled("log", records)
}

fn labeled(label: &str, items: impl IntoIterator<Item = Item>) -> Vec<Item> {
    std::iter::once(Item::new(label).tone(Tone::Muted)).chain(items).collect()
}

fn conclusion(moment: &Moment<'_, TwoPhaseCommitDemo>) -> Text {
    let [prepared, committed, aborted] =
        [State::Prepared, State::Committed, State::Aborted].map(|state| nodes_in(moment.world, state));
    let is_cut_off = |&id: &NodeId| !moment.world.is_up(CHECKOUT) || !moment.log.is_connected(id, CHECKOUT);
    if let (Some(one), Some(other)) = (committed.first(), aborted.last()) {
        Text::new(format!("{one} committed, but {other} aborted.")).tone(Tone::Bad)
    } else if prepared.iter().any(is_cut_off) {
        Text::new("Blocked: locks are held until S1 responds.").tone(Tone::Warn)
    } else if !prepared.is_empty() {
        Text::new("Locks are held until the decision arrives.")
    } else if !committed.is_empty() {
        Text::new("Committed: Ann paid €30 and gets a lamp.").tone(Tone::Good)
    } else if !aborted.is_empty() {
        Text::new("Aborted: Ann keeps her money.")
    } else {
        Text::muted("No participant has voted yet.")
    }
}
