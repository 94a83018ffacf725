//! The drawing: the replicas between their two clients, with an outline around the quorum of each recent operation.

use super::node::{Entry, HELPER, Message, OWNERS, Rules};
use super::operations::Logged;
use super::{ANN, BEN, Quorum};
use crate::figure::Moment;
use crate::scene::Scene;
use crate::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, Line, Point, Side, Silhouette, Token, Transit, Wire,
};
use crate::sim::NodeId;

type View<'a> = Moment<'a, Quorum>;

/// The number of operations whose quorums are outlined.
const OUTLINES: usize = 2;

pub(super) fn draw(rules: Rules, moment: &View<'_>) -> Scene {
    let mut operations = Logged::recent(&moment.log, OUTLINES + 1);
    operations.retain(|operation| !operation.is_initial());
    let order = operations.last().map_or(1, Logged::order);
    operations.retain(|operation| operation.order() == order);

    let mut drawing = moment.drawing();
    let servers = if rules.strict { OWNERS.to_vec() } else { [&OWNERS[..], &[HELPER]].concat() };
    for &server in &servers {
        replica(&mut drawing, rules, moment, server, order);
    }
    for id in [ANN, BEN] {
        client(&mut drawing, rules, moment, id);
        OWNERS.into_iter().for_each(|replica| drawing.wire((id, replica)));
    }
    let [first, second, third] = OWNERS;
    drawing.wire(Wire::new(first, second).quiet(true));
    drawing.wire(Wire::new(second, third).quiet(true));
    drawing.wire(Wire::new(first, third).bend(drawing.pick(-150, 90)).quiet(true));
    if !rules.strict {
        drawing.wire((ANN, HELPER));
    }
    let completed: Vec<&Logged<'_>> =
        operations.iter().filter(|operation| operation.result().is_some()).collect();
    let shown = &completed[completed.len().saturating_sub(OUTLINES)..];
    for (index, operation) in shown.iter().enumerate() {
        quorum(&mut drawing, rules, operation, &servers, (index, shown.len()));
    }
    // A delayed read request is an accident of the story, once its read has returned.
    let is_current = |transit: &Transit<'_, Message>| match (transit.message, transit.fate) {
        (Message::Get(..), Fate::InFlight(_)) => !transit.is_delayed || is_waiting(moment, transit),
        (Message::Get(..) | Message::Compare(..), _) => false,
        _ => true,
    };
    drawing.traffic(moment.messages().filter(is_current), 0, payload);
    drawing.into()
}

fn is_waiting(moment: &View<'_>, request: &Transit<'_, Message>) -> bool {
    let client = &moment.world.node(request.from).process;
    client.told.is_none()
        && matches!(request.message, Message::Get(number, _) if *number == client.disk.asked)
}

fn position(drawing: &Drawing, rules: Rules, node: NodeId) -> Point {
    let slot = i64::from(node.0);
    let (wide, narrow) = match (node, rules.strict) {
        (ANN, true) => ((70, 190), (180, 30)),
        (BEN, true) => ((810, 190), (180, 388)),
        (ANN, false) => ((270, 66), (230, 30)),
        (BEN, false) => ((810, 270), (180, 388)),
        (HELPER, _) => ((72, 70), (58, 46)),
        (_, true) => ((410, 70 + 130 * slot), (64 + 116 * slot, 200)),
        (_, false) => ((500, 70 + 130 * slot), (64 + 116 * slot, 200)),
    };
    drawing.pick(wide, narrow).into()
}

/// A version of an address, in the color of the client that wrote it.
fn value(entry: Entry) -> Token {
    let color = match entry.change.1 {
        ANN => Color::Gold,
        BEN => Color::Blue,
        _ => Color::Gray,
    };
    Token::chip(entry.label()).color(color)
}

fn payload(transit: &Transit<'_, Message>) -> Option<Token> {
    match transit.message {
        Message::Get(..) => Some(Token::badge(Icon::QUESTION).message_label("read")),
        Message::Got(_, entry) => Some(value(*entry)),
        Message::Put(_, _, entry, _) => Some(value(*entry).message_label("write")),
        Message::Stored(..) => Some(Token::badge(Icon::CHECK).color(Color::Green)),
        Message::Differ(_, entries) => {
            entries.first().map(|(_, entry)| value(*entry).message_label("repair"))
        }
        Message::Compare(..) => None,
    }
}

fn replica(drawing: &mut Drawing, rules: Rules, moment: &View<'_>, id: NodeId, order: u16) {
    let disk = &moment.world.node(id).disk;
    let mut actor = Actor::new(id, Silhouette::Store, position(drawing, rules, id))
        .size(drawing.pick((132, 88), (92, 76)))
        .caption(drawing.pick(if id == HELPER { Side::Below } else { Side::Left }, Side::Below))
        .dashed(id == HELPER);
    if let Some((owner, _)) = disk.hints.iter().find(|(_, hinted)| *hinted == order) {
        actor = actor.status(Token::note(format!("for {owner}")));
    }
    let inside = drawing.actor(actor);
    let initial = (id != HELPER).then_some(Entry::FIRST);
    if let Some(entry) = disk.entries.get(&order).copied().or(initial) {
        drawing.hold(id, value(entry), inside.center());
    }
}

fn client(drawing: &mut Drawing, rules: Rules, moment: &View<'_>, id: NodeId) {
    let node = &moment.world.node(id).process;
    let mut actor = Actor::new(id, Silhouette::Person, position(drawing, rules, id))
        .caption(drawing.pick(Side::Below, Side::Right));
    if let Some(operation) = node.operation.as_ref().filter(|_| node.told.is_none()) {
        let (verb, needed) =
            if operation.is_reading() { ("read", rules.read) } else { ("write", rules.write) };
        actor = actor.status(format!("{verb}: {} of {needed}", operation.responses()));
    }
    drawing.actor(actor);
}

/// Outlines the quorum of a completed operation, and draws its result on the way to the client.
fn quorum(
    drawing: &mut Drawing,
    rules: Rules,
    operation: &Logged<'_>,
    servers: &[NodeId],
    (index, count): (usize, usize),
) {
    let response = |id| if operation.is_write() { operation.stored(id) } else { operation.returned(id) };
    let size = if operation.is_write() { rules.write } else { rules.read };
    let members: Vec<NodeId> =
        servers.iter().copied().filter(|id| response(*id).is_some()).take(size).collect();
    let color = if operation.is_stale { Color::Red } else { drawing.color_of(operation.client()) };
    let padding = drawing.pick([10, 17], [5, 10])[index];
    let Some(bounds) = drawing.outline(&members, color, padding) else { return };
    let Some((_, newest)) = members.iter().filter_map(|id| response(*id)).max() else { return };

    let client = position(drawing, rules, operation.client());
    let lane = if count == 1 { 0 } else { [-1, 1][index] };
    let (from, to): (Point, Point) = if operation.client() == BEN {
        let wide = ((bounds.right(), bounds.center().y + 30 * lane), (client.x - 40, client.y + 16 * lane));
        let narrow =
            ((bounds.center().x + 30 * lane, bounds.bottom()), (client.x + 22 * lane, client.y - 30));
        let (from, to) = drawing.pick(wide, narrow);
        (from.into(), to.into())
    } else {
        drawing.describe(format!("{} completed an operation with {newest}", operation.client()));
        return;
    };
    drawing.line(Line::new(from, to).color(color).thick().arrow());
    let at = from.towards(to, 450);
    let result = Token::chip(newest).color(if newest.ends_with("v1") { Color::Gray } else { Color::Gold });
    let result = if operation.is_stale { result.with_badge(Icon::CROSS, Color::Red) } else { result };
    let rect = drawing.put(result.scaled(115), at);
    let label = if index + 1 < count { "earlier read" } else { "latest read" };
    drawing.put(Token::text(label).bold().color(color), (at.x, rect.y - 14));
    if operation.is_stale {
        drawing.headline(Token::text("stale").color(Color::Red), (at.x, rect.bottom() + 18));
    }
}
