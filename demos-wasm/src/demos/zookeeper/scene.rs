//! The scene: the znodes in queue order with each watch as an arrow, above the server and its clients.

use super::node::{Phase, QUEUE, SERVER, Server, number, znode};
use super::truth::{Deletion, holders};
use super::{LEAVE, ZooKeeper, status};
use crate::figure::Moment;
use crate::scene::{Align, Card, Diagram, Item, Network, Scene, Text, Tone, WIDTH};
use crate::sim::NodeId;

/// The most znodes that are drawn: one for each of eight clients, and the last deleted one.
const SLOTS_MAX: usize = 9;
/// The most clients that fit in one row.
const ROW_MAX: usize = 5;
/// The widest that a znode’s slot gets, and the narrowest that has room for full names.
const PITCH: (i64, i64) = (74, 60);
/// The top edge of the znodes’ boxes.
const TOP: i64 = 60;
/// The bottom edge of the box of the parent znode.
const PARENT: i64 = 21;

/// A znode in the drawing.
struct Slot<'a> {
    path: &'a str,
    owner: Option<NodeId>,
    is_deleted: bool,
    x: i64,
}

pub(super) fn scene(moment: &Moment<'_, ZooKeeper>) -> Scene {
    let Some(server) = moment.world.node(SERVER).process.server() else { return Scene::new() };
    let clients: Vec<NodeId> = moment.world.ids().filter(|id| *id != SERVER).collect();
    let (above, below) = clients.split_at(if clients.len() > ROW_MAX { clients.len() / 2 } else { 0 });
    let cards =
        |row: &[NodeId]| row.iter().map(|id| client(moment, *id, row.len() == ROW_MAX)).collect::<Vec<_>>();
    let network = Network::new()
        .tier(cards(above))
        .tier([Card::node(SERVER)
            .badge(format!("dots are heartbeats · open sessions: {}", server.clients.len()))])
        .tier(cards(below))
        .link_all(&[SERVER], &clients)
        .tier_gap(if above.is_empty() { 64 } else { 40 })
        .keep_messages(0);
    Scene::new().with(queue(moment, server)).with(network).conclusion(conclusion(moment))
}

fn conclusion(moment: &Moment<'_, ZooKeeper>) -> Text {
    match (holders(moment.world).len(), &moment.ghost.deletion) {
        (holders @ 2.., _) => {
            Text::new(format!("{holders} clients believe that they hold the lock")).tone(Tone::Bad)
        }
        (_, Some(Deletion { woken, .. })) => {
            let tone = if woken.len() > 1 { Tone::Bad } else { Tone::Good };
            Text::new(format!("Clients woken by the last deletion: {}", woken.len())).tone(tone)
        }
        (_, None) => Text::muted("The owner of the first znode holds the lock"),
    }
}

fn client(moment: &Moment<'_, ZooKeeper>, id: NodeId, is_narrow: bool) -> Card {
    let card = Card::node(id).min_height(98);
    let Some(client) = moment.world.node(id).process.till().filter(|_| moment.world.is_up(id)) else {
        return card;
    };
    if client.is_disconnected {
        return card
            .text(Text::new(if is_narrow { "offline" } else { status(client) }).tone(Tone::Warn))
            .tone(Tone::Warn);
    }
    let server = moment.world.node(SERVER).process.server();
    let is_valid = server.is_some_and(|server| server.tree.get(&client.place).is_some());
    if client.phase != Phase::Holds {
        let card = card.text(status(client));
        return if is_valid && !client.place.is_empty() {
            card.text(Text::muted(znode(&client.place)))
        } else {
            card
        };
    }
    let (words, tone) = if is_valid { (status(client), Tone::Good) } else { ("stale holder", Tone::Bad) };
    card.text(Text::new(words).tone(tone).bold()).tone(tone).button(LEAVE, "Unlock")
}

/// The znodes and the last deleted one, in order, and the width of a slot.
fn slots<'a>(server: &'a Server, deletion: Option<&'a Deletion>) -> (Vec<Slot<'a>>, i64) {
    let live = server.tree.children(QUEUE).into_iter().map(|child| Slot {
        path: &child.key,
        owner: child.value.as_deref().and_then(NodeId::read),
        is_deleted: false,
        x: 0,
    });
    let mut slots: Vec<Slot<'a>> = live.collect();
    if let Some(Deletion { znode, owner, .. }) = deletion {
        let index = slots.partition_point(|slot| slot.path < znode.as_str());
        slots.insert(index, Slot { path: znode, owner: *owner, is_deleted: true, x: 0 });
    }
    slots.truncate(SLOTS_MAX);
    let pitch = ((WIDTH - 14) / i64::try_from(slots.len().max(1)).unwrap_or(1)).min(PITCH.0);
    for (index, slot) in (0..).zip(&mut slots) {
        slot.x = 7 + index * pitch + pitch / 2;
    }
    (slots, pitch)
}

fn queue(moment: &Moment<'_, ZooKeeper>, server: &Server) -> Diagram {
    let deletion = moment.ghost.deletion.as_ref();
    let (slots, pitch) = slots(server, deletion);
    let is_roomy = pitch >= PITCH.1;
    let woken = |slot: &Slot<'_>| {
        deletion.is_some_and(|deletion| deletion.woken.iter().any(|path| path == slot.path))
    };
    let mut diagram = Diagram::new(TOP + 50, describe(server, &slots));
    let count = server.tree.children(QUEUE).len();
    diagram.item(
        (WIDTH / 2, 10),
        None,
        Item::new(Text::new(format!("znodes in the {QUEUE} queue: {count}")).bold()),
    );
    let first = slots.iter().position(|slot| !slot.is_deleted);
    for (index, slot) in slots.iter().enumerate() {
        let owner = slot.owner.map_or(0, |id| id.0);
        let item = if is_roomy {
            Item::new(Text::new(znode(slot.path)).bold()).detail(format!("client {owner}"))
        } else {
            Item::new(Text::new(number(slot.path).to_string()).bold()).detail(format!("C{owner}"))
        };
        let (item, note) = match deletion {
            Some(deletion) if slot.is_deleted => {
                let cause = if deletion.is_expired {
                    "expired"
                } else if is_roomy {
                    "released"
                } else {
                    "freed"
                };
                (item.discarded(), Text::new(cause).tone(Tone::Bad))
            }
            _ if first == Some(index) => {
                (item.tone(Tone::Good).filled(), Text::new("holder").tone(Tone::Good).bold())
            }
            _ if woken(slot) => (item, Text::new("woken").tone(Tone::Warn)),
            _ => (item, Text::default()),
        };
        diagram.item((slot.x, TOP + 18), Some(pitch - 4), item);
        diagram.text((slot.x, TOP + 45), Align::Center, note);
    }
    for slot in slots.iter().filter(|slot| !slot.is_deleted) {
        let watched = server.watched_by(slot.path);
        let fired = deletion.filter(|_| woken(slot)).map(|deletion| deletion.watched.as_str());
        for (path, has_fired) in [(fired, true), (watched.filter(|path| Some(*path) != fired), false)] {
            let target = slots.iter().find(|target| Some(target.path) == path);
            if target.is_some() || path == Some(QUEUE) {
                watch(&mut diagram, slot, target, has_fired, pitch);
            }
        }
    }
    diagram
}

/// Draws a watch from a client’s znode to `target`, or to the parent znode if there is none.
/// A watch that has fired points the other way, at the client that it woke.
fn watch(diagram: &mut Diagram, from: &Slot<'_>, target: Option<&Slot<'_>>, has_fired: bool, pitch: i64) {
    let (words, tone) = if has_fired { ("wakes", Tone::Warn) } else { ("watch", Tone::Info) };
    let label = Text::new(words).tone(tone);
    let mut arrow = |watcher, watched, bend| {
        let (tail, head) = if has_fired { (watched, watcher) } else { (watcher, watched) };
        diagram.arrow(tail, head, bend, tone, false);
    };
    let Some(target) = target else {
        arrow((from.x, TOP - 15), (WIDTH / 2 + (from.x - WIDTH / 2) / 3, PARENT + 1), 0);
        return diagram.text((from.x, TOP - 8), Align::Center, label);
    };
    let distance = (from.x - target.x).abs() / pitch;
    let (inset, rise) = if distance > 1 { (0, 25) } else { (pitch / 8, 9) };
    arrow((from.x - inset, TOP - 1), (target.x + inset, TOP - 1), -rise);
    // Longer arrows can share their midpoint with another one.
    if distance <= 2 {
        diagram.text(((from.x + target.x) / 2, TOP - rise - 7), Align::Center, label);
    }
}

fn describe(server: &Server, slots: &[Slot<'_>]) -> String {
    let entry = |slot: &Slot<'_>| {
        let owner = slot.owner.map(|id| format!(", owned by {id}")).unwrap_or_default();
        let state = match server.watched_by(slot.path) {
            _ if slot.is_deleted => ", deleted".to_owned(),
            Some(QUEUE) => ", watching the whole queue".to_owned(),
            Some(path) => format!(", watching {}", znode(path)),
            None => String::new(),
        };
        format!("{}{owner}{state}", znode(slot.path))
    };
    let entries: Vec<String> = slots.iter().map(entry).collect();
    if entries.is_empty() {
        "The queue is empty".to_owned()
    } else {
        format!("Queue: {}", entries.join("; "))
    }
}
