//! The scene: clients above replicas, and below them either the quorums of the latest operations or two Merkle trees.

use super::comparisons::Trees;
use super::node::{Address, Entry, HELPER, OWNERS, Rules};
use super::operations::Logged;
use super::{ANN, BEN, HOME, LOOK, OFFICE, Quorum, TreesShown, trees};
use crate::figure::Moment;
use crate::scene::{Align, Card, Diagram, Grid, GridRow, Item, Network, Scene, Text, Tone, WIDTH};
use crate::sim::NodeId;

type View<'a> = Moment<'a, Quorum>;

/// The number of operations in the table.
const ROWS: usize = 3;
/// The fallback comes first, so that a wall can separate it and one replica from the other two.
const SERVERS: [NodeId; 4] = [HELPER, OWNERS[0], OWNERS[1], OWNERS[2]];

pub(super) fn draw(demo: &Quorum, moment: &View<'_>) -> Scene {
    let rules = demo.rules;
    let operations = Logged::recent(&moment.log, ROWS);
    let order = operations.last().map_or(1, Logged::order);
    let members = if rules.strict { &SERVERS[1..] } else { &SERVERS[..] };
    let kind = if rules.strict { "" } else { " · sloppy quorum" };
    let repair = if rules.repair_first { " · blocking read repair" } else { "" };
    let sizes = if rules.strict && !rules.repair_first {
        format!("N = 3 copies, W = {} to write, R = {} to read", rules.write, rules.read)
    } else {
        format!("N = 3, W = {}, R = {}{kind}{repair}", rules.write, rules.read)
    };
    let heading = format!("Order {order} of 1,024 · {sizes}");
    let network = Network::new()
        .tier([ANN, BEN].map(|id| client(rules, moment, id, order)))
        .tier(SERVERS.map(|id| server(rules, moment, id, order)));
    let scene = Scene::new().with(Text::muted(heading)).min_height(if rules.strict { 456 } else { 464 });
    let comparisons = &moment.ghost.comparisons;
    let shows_trees =
        demo.trees == TreesShown::Below || demo.trees == TreesShown::Instead && !comparisons.is_past;
    if let Some(compared) = comparisons.drawn.as_ref().filter(|_| shows_trees) {
        return scene
            .with(network.cards_only())
            .with(compared_trees(moment, compared))
            .conclusion(trees::summary(compared));
    }
    if demo.trees == TreesShown::Below {
        let status = Text::muted("No comparison has found a difference yet");
        return scene.with(network.cards_only()).with(trees::outline()).conclusion(status);
    }
    let network = network
        .tier_gap(if rules.strict { 56 } else { 48 })
        .keep_messages(0)
        .link_all(&[ANN, BEN], &OWNERS)
        .link_all(members, &OWNERS);
    scene.with(network).with(table(&operations, order, members)).conclusion(conclusion(moment, &operations))
}

/// The hashes as they were compared, marked as such once the replicas agree again.
fn compared_trees(moment: &View<'_>, compared: &Trees) -> Diagram {
    let mut diagram = trees::draw(compared);
    let Some(&(root, _)) = compared.levels.first().and_then(|level| level.first()) else { return diagram };
    let [one, other] = compared.servers.map(|id| moment.world.node(id).process.checksum(root));
    if one == other {
        for (x, align) in [(8, Align::Start), (WIDTH - 8, Align::End)] {
            diagram.text((x, 24), align, Text::new("before").tone(Tone::Info).bold());
            diagram.text((x, 40), align, Text::new("repair").tone(Tone::Info).bold());
        }
    }
    diagram
}

/// Whether the latest comparison found this order to differ, and the replica has since taken its peer's version.
fn is_repaired(moment: &View<'_>, id: NodeId, order: u16) -> bool {
    let Some(Trees { servers, levels }) = &moment.ghost.comparisons.drawn else { return false };
    let Some(side) = servers.iter().position(|server| *server == id) else { return false };
    levels.iter().flatten().any(|&(part, hashes)| {
        part == (order, 1)
            && hashes[0] != hashes[1]
            && moment.world.node(id).process.checksum(part) == hashes[1 - side]
    })
}

fn client(rules: Rules, moment: &View<'_>, id: NodeId, order: u16) -> Card {
    let node = &moment.world.node(id).process;
    let status = match (&node.told, &node.operation) {
        (Some(reply), _) if reply.command.order != order => Text::muted("idle"),
        (Some(reply), _) if reply.command.change.is_some() => {
            Text::new(format!("wrote {}", reply.entry.label())).bold()
        }
        (Some(reply), _) => Text::new(format!("read {}", reply.entry.label())).bold(),
        (None, Some(operation)) => {
            let needed = if operation.is_reading() { rules.read } else { rules.write };
            let phase = match (operation.command.change, operation.is_reading()) {
                (None, true) => "reading".to_owned(),
                (None, false) => "read repair".to_owned(),
                (Some(_), true) => "reading version".to_owned(),
                (Some(address), false) => format!("writing {}", address.word()),
            };
            Text::new(format!("{phase}: {} of {needed}", operation.responses())).tone(Tone::Info).bold()
        }
        (None, None) => Text::muted("idle"),
    };
    let links = moment.log.scheduler().links();
    let badge = match OWNERS.into_iter().filter(|&replica| !links.get(id, replica).up).collect::<Vec<_>>()[..]
    {
        [replica] => Text::new(format!("can’t reach {replica}")).tone(Tone::Bad),
        _ => Text::new("client"),
    };
    let card = Card::node(id).badge(badge).text(status);
    // The buttons act on order 1.
    let card = card.button(LOOK, if order == 1 { "Read" } else { "Read order 1 instead" });
    if order != 1 {
        return card;
    }
    match OWNERS.map(|replica| moment.world.node(replica).process.entry(1)).into_iter().max() {
        Some(newest) if newest.address == Address::Office => card.button(HOME, "Write home"),
        _ => card.button(OFFICE, "Write office"),
    }
}

fn server(rules: Rules, moment: &View<'_>, id: NodeId, order: u16) -> Card {
    let stored = |id| moment.world.node(id).disk.entries.get(&order).copied();
    let card = Card::node(id).min_height(78);
    if id == HELPER && stored(id).is_none() {
        return card.tone(Tone::Muted).text(Text::muted(if rules.strict { "not used" } else { "no data" }));
    }
    let entry = stored(id).unwrap_or(Entry::FIRST);
    let is_behind = SERVERS.into_iter().any(|other| stored(other) > stored(id));
    let hint = moment.world.node(id).disk.hints.iter().find(|(_, hinted)| *hinted == order);
    let version = entry.version();
    let (detail, tone) = match hint {
        Some(_) => (format!("v{version} · hinted"), Tone::Info),
        None if is_behind => (format!("v{version} · stale"), Tone::Warn),
        None if is_repaired(moment, id, order) => (format!("v{version} · repaired"), Tone::Good),
        None => (format!("v{version}"), Tone::Neutral),
    };
    card.text(Text::new(entry.address.word()).large().tone(tone)).text(Text::new(detail).tone(tone))
}

/// One row per operation on `order`, with a box for each replica in its quorum.
fn table(operations: &[Logged<'_>], order: u16, members: &[NodeId]) -> Grid {
    let width = if members.len() == OWNERS.len() { 76 } else { 56 };
    let grid = Grid::new("quorum of", members.iter().map(NodeId::to_string))
        .note_heading("result")
        .cell_size(width, 20);
    let rows = operations.iter().filter(|operation| operation.order() == order).map(|operation| {
        let kind = if operation.is_write() { "write" } else { "read" };
        let result = match operation.result() {
            Some(_) if operation.is_write() => Text::new("OK").tone(Tone::Good).bold(),
            Some(address) if operation.is_stale => Text::new(format!("{address}!")).tone(Tone::Bad).bold(),
            Some(address) => Text::new(address).bold(),
            None if operation.is_latest => Text::new("pending").tone(Tone::Info),
            None => Text::muted("gave up"),
        };
        GridRow::new(format!("{} {kind}", operation.client()))
            .cells(members.iter().map(|&id| cell(operation, id)))
            .note(result)
    });
    rows.chain(std::iter::repeat_with(GridRow::default)).take(ROWS).fold(grid, Grid::row)
}

fn cell(operation: &Logged<'_>, replica: NodeId) -> Option<Item> {
    if operation.is_write() {
        return operation.stored(replica).map(|(_, value)| Item::new(value).tone(Tone::Good).filled());
    }
    let (_, value) = operation.returned(replica)?;
    Some(match operation.repair(replica) {
        Some((old, new)) => Item::new(format!("v{old} → v{new}")).tone(Tone::Good),
        None => Item::new(value).tone(if operation.is_stale { Tone::Bad } else { Tone::Info }),
    })
}

/// The most serious outcome among the operations in the table.
fn conclusion(moment: &View<'_>, operations: &[Logged<'_>]) -> Text {
    if let Some(order) = moment.ghost.lost(moment.world).first() {
        return Text::new(format!("Order {order}: every copy of the acknowledged write is gone"))
            .tone(Tone::Bad);
    }
    if let Some(stale) = operations.iter().rposition(|operation| operation.is_stale) {
        let read = &operations[stale];
        let is_missed = |write: &&Logged<'_>| {
            let overlaps = SERVERS.into_iter().any(|id| write.stored(id).and(read.returned(id)).is_some());
            write.is_write() && write.result().is_some() && write.order() == read.order() && !overlaps
        };
        let words = match operations[..stale].iter().find(is_missed) {
            Some(write) if write.stored(HELPER).is_some() => {
                "Stale read: the write’s sloppy quorum missed these replicas"
            }
            Some(_) => "Stale read: the read and write quorums don’t overlap",
            None => "Stale read: a later read returned an older version",
        };
        return Text::new(words).tone(Tone::Bad);
    }
    let repair =
        |operation: &Logged<'_>| SERVERS.into_iter().find_map(|id| Some((id, operation.repair(id)?.1)));
    match operations.iter().find_map(repair) {
        Some((id, version)) => {
            Text::new(format!("The read repaired {id} to v{version} before returning")).tone(Tone::Good)
        }
        None => Text::default(),
    }
}
