//! The scene: devices with their carts above servers with their versions.

use super::VersionVectors;
use super::ghost::GhostState;
use super::mechanism::{self, Mechanism, Siblings, Version};
use super::node::Deed;
use super::{notation, request};
use crate::figure::Moment;
use crate::scene::{Card, Device, Item, Network, Scene, Text, Tone};
use crate::sim::NodeId;

type View<'a> = Moment<'a, VersionVectors>;

pub(super) fn draw(demo: &VersionVectors, moment: &View<'_>) -> Scene {
    let servers: Vec<NodeId> = moment.world.servers().collect();
    let clients: Vec<NodeId> = moment.world.ids().filter(|id| id.is_client()).collect();
    let home = |client: NodeId| NodeId((client.number() - 1) % demo.servers);
    let network = Network::new()
        .tier(clients.iter().map(|&client| device(demo, moment, client, home(client))))
        .tier(servers.iter().map(|&id| server(demo.mechanism, moment, id)))
        .tier_gap(48)
        .keep_messages(2)
        .link_all(&servers, &servers);
    let network = clients.iter().fold(network, |network, &client| network.link(client, home(client)));
    Scene::new().with(Text::muted(legend(demo.mechanism))).with(network).conclusion(conclusion(moment))
}

fn legend(mechanism: Mechanism) -> String {
    match mechanism {
        Mechanism::Dotted => "(B:1) = first write on Server B · [A:1] = what the writer saw".to_owned(),
        Mechanism::PerServer => "Version vectors count the writes on each server".to_owned(),
        Mechanism::PerObject => "All siblings on a server share one version vector".to_owned(),
        Mechanism::PER_CLIENT => "Version vectors count the writes of each device".to_owned(),
        Mechanism::PerClient { entries_max } => {
            format!("One vector entry per device; pruning keeps only the newest {entries_max}")
        }
    }
}

fn siblings<'a>(moment: &View<'a>, node: NodeId) -> &'a Siblings {
    moment.world.node(node).disk.siblings()
}

/// A device: its cart, its latest edit, and buttons that send requests to its nearest server.
fn device(demo: &VersionVectors, moment: &View<'_>, client: NodeId, home: NodeId) -> Card {
    use mechanism::Item::{Book, Bread, Milk};
    let view = siblings(moment, client);
    let cart = view.union().0;
    let edit = moment.ghost.trace.edits.iter().rfind(|edit| edit.client == client).map(|edit| edit.action);
    let mut chips: Vec<Item> = Vec::new();
    for &item in &cart {
        let tone = match edit {
            _ if moment.ghost.is_resurrected(view, item) => Tone::Bad,
            Some(Deed::Add(added) | Deed::AddBlindly(added)) if added == item => Tone::Good,
            _ => Tone::Neutral,
        };
        let suffix = if tone == Tone::Bad { " is back" } else { "" };
        chips.push(Item::new(Text::new(format!("{item}{suffix}")).bold()).tone(tone));
    }
    match edit {
        Some(Deed::Remove(item)) if !cart.contains(&item) => {
            chips.push(Item::new(item.to_string()).discarded())
        }
        _ if cart.is_empty() => chips.push(Item::new(Text::muted("empty cart")).dashed()),
        _ => {}
    }
    let toggle = |card: Card, item| {
        let (action, sign) =
            if cart.contains(&item) { (Deed::Remove(item), '−') } else { (Deed::Add(item), '+') };
        card.button(request(action, home), format!("{sign}{item}"))
    };
    let is_narrow = demo.clients > 2;
    let card = Card::node(client)
        .device(if client.number() == 2 { Device::Laptop } else { Device::Phone })
        .max_width(if is_narrow { 112 } else { 166 })
        .min_height(if is_narrow { 166 } else { 110 })
        .chips(chips);
    let seen = Text::muted(format!("seen {}", notation::vector(&view.context())));
    let card = if is_narrow { card.text(seen) } else { card.badge(seen) }.text(
        edit.map_or_else(|| Text::muted("no edits"), |edit| Text::new(past_tense(edit)).tone(Tone::Info)),
    );
    let card = toggle(card, if cart.contains(&Book) { Book } else { Milk });
    let card = if is_narrow { card } else { toggle(card, Bread) };
    card.button(request(Deed::Read, home), "Read")
}

fn past_tense(action: Deed) -> String {
    match action {
        Deed::Add(item) => format!("added {item}"),
        Deed::Remove(item) => format!("removed {item}"),
        Deed::AddBlindly(item) => format!("blind write: {item}"),
        Deed::Merge => "merged siblings".to_owned(),
        Deed::Forget => "lost its cookies".to_owned(),
        Deed::Read | Deed::Prune => String::new(),
    }
}

/// A server: its versions, the union that a read returns, and the versions that it discarded.
fn server(mechanism: Mechanism, moment: &View<'_>, id: NodeId) -> Card {
    let stored = siblings(moment, id);
    let shares_vector = mechanism == Mechanism::PerObject;
    let (rows, height) = if shares_vector { (6, 187) } else { (3, 130) };
    let mut card = Card::node(id).min_height(height);
    match stored.versions.len() {
        0 => card = card.text(Text::muted("no versions")),
        1 => {}
        _ => card = card.badge(Text::new(stored.count()).tone(Tone::Warn).bold()),
    }
    let shown = if stored.versions.len() > rows { rows - 1 } else { rows };
    for version in stored.versions.iter().take(shown) {
        let item = version_item(version);
        card = card.item(if is_superseded(moment.ghost, stored, version) {
            item.tone(Tone::Warn).dashed()
        } else {
            item
        });
    }
    if stored.versions.len() > shown {
        card = card.text(Text::muted(format!("+ {} more", stored.versions.len() - shown)));
    }
    if shares_vector {
        card = card.row("vector", notation::vector(&stored.shared));
    } else if stored.versions.len() > 1 {
        card = card.row("union", notation::cart(&stored.union()));
    }
    let discarded = moment.ghost.trace.discarded(id);
    let replaced = discarded.last().filter(|_| stored.versions.len() == 1);
    match discarded.iter().rfind(|old| old.is_lost).or(replaced) {
        Some(old) if old.is_lost => card.item(version_item(&old.version).discarded().detail("lost update")),
        Some(old) => card.item(version_item(&old.version).discarded().tone(Tone::Muted).detail("replaced")),
        None => card,
    }
}

fn version_item(version: &Version) -> Item {
    Item::new(Text::new(notation::cart(&version.cart)).bold()).right(notation::metadata(version))
}

/// Whether another sibling has seen this version, so that keeping it is a false conflict.
fn is_superseded(ghost: &GhostState, stored: &Siblings, version: &Version) -> bool {
    stored.versions.iter().any(|other| other.mark != version.mark && ghost.has_seen(other.mark, version.mark))
}

/// The most serious outcome on any server.
fn conclusion(moment: &View<'_>) -> Text {
    let ghost = moment.ghost;
    let stores = || moment.world.servers().map(|id| siblings(moment, id));
    let lost = |id| Some((id, ghost.trace.discarded(id).iter().rfind(|old| old.is_lost)?));
    if let Some((id, lost)) = moment.world.servers().find_map(lost) {
        let (cart, old) = (notation::cart(&lost.version.cart), &lost.version.past);
        let dominates = |new: &&Version| new.dot.is_none() && !old.is_empty() && new.past.covers(old);
        let words = match siblings(moment, id).versions.iter().find(dominates) {
            Some(new) => format!(
                "{} dominates {}, so “{cart}” is lost",
                notation::vector(&new.past),
                notation::vector(old)
            ),
            None => format!("“{cart}” was overwritten by a device that never saw it"),
        };
        return Text::new(words).tone(Tone::Bad);
    }
    let resurrected =
        |stored| Siblings::union(stored).0.into_iter().find(|&item| ghost.is_resurrected(stored, item));
    let superseded = |stored: &Siblings| {
        stored.versions.iter().filter(|version| is_superseded(ghost, stored, version)).count()
    };
    let most = stores().map(|stored| stored.versions.len()).max().unwrap_or(0);
    match (stores().find_map(resurrected), stores().map(superseded).max().unwrap_or(0)) {
        (Some(item), 0) => {
            Text::new(format!("Concurrent writes: their union restores the removed {item}")).tone(Tone::Bad)
        }
        (Some(item), _) => {
            Text::new(format!("An outdated sibling (dashed) restores the removed {item}")).tone(Tone::Bad)
        }
        (None, 1..) => Text::new("False conflict: the dashed siblings are outdated").tone(Tone::Warn),
        _ if most > 1 => Text::new("The writes are concurrent, so they are kept as siblings"),
        _ if stores().any(|stored| stored != siblings(moment, NodeId(0))) => {
            Text::muted("The servers have different versions")
        }
        _ => Text::default(),
    }
}
