//! The buttons around the ring.

use super::{Cluster, Focus};
use crate::raft::node::configuration::Reconfiguration;
use crate::raft::requests::{READ, WRITE, reconfigure};
use demos_engine::scene::drawing::{Align, Drawing, Part, Rect, Token, parts};
use demos_engine::sim::{CommandId, NodeId};

/// The space between buttons, and between a client's name and its buttons.
const BUTTON_GAP: i64 = 4;

/// The space between a server and its membership button.
const CHANGE_GAP: i64 = 12;

/// Returns the button for a node's request with this label, if the reader is in control.
pub(in crate::raft) type Button<'a> = &'a dyn Fn(NodeId, CommandId, &str) -> Option<Part>;

/// The number of nodes up to which a ring leaves its corner free for buttons.
const CORNER_NODES_MAX: usize = 6;

/// The width and height of the button that adds or removes a server.
const CHANGE_SIZE: i64 = 44;

/// Places the buttons in `area`, and returns the part of it that remains for the ring.
///
/// The last client is at the ring's upper left, so its buttons go in that corner, and those of other clients go below.
/// On a phone, two clients share the top row. Without clients, writes go to the latest leader, which the button names.
pub(super) fn draw(drawing: &mut Drawing, cluster: &Cluster<'_>, area: Rect, button: Button<'_>) -> Rect {
    let own =
        |id| Vec::from_iter([button(id, WRITE, "Write"), button(id, READ, "Read")].into_iter().flatten());
    let named = |id: NodeId| {
        let buttons = Some(own(id)).filter(|it| !it.is_empty())?;
        Some(
            Part::row(parts![Token::text(id.to_string()).bold(), Part::row(buttons).gap(BUTTON_GAP)])
                .gap(BUTTON_GAP),
        )
    };

    let mut clients: Vec<NodeId> = cluster.world.ids().filter(|id| id.is_client()).collect();
    let is_crowded = clients.len() > 1 || cluster.world.nodes().len() > CORNER_NODES_MAX;
    let mut corner = match clients.pop() {
        None => {
            let leader = latest_leader(cluster);
            Vec::from_iter(button(leader, WRITE, &format!("Write\nto {leader}")))
        }
        Some(id) if clients.is_empty() => own(id),
        Some(id) => Vec::from_iter(named(id)),
    };
    if drawing.pick(false, clients.len() == 1) {
        corner.extend(clients.pop().and_then(named).map(|it| it.align(Align::End, Align::Center).grow(1)));
    }
    let side = if cluster.focus == Focus::Membership && !corner.is_empty() {
        CHANGE_SIZE - drawing.pick(6, 18)
    } else {
        0
    };

    let corner = Part::row(corner).gap(BUTTON_GAP);
    let below = Part::row(clients.into_iter().rev().filter_map(named))
        .gap(BUTTON_GAP)
        .align(Align::Start, Align::Center);
    let [top, bottom] = [&corner, &below].map(|part| drawing.size_within(area.width, part).1);
    drawing.arrange_in(
        Rect::new(area.x, area.y + drawing.pick(4, -2), area.width, top),
        corner.align(Align::Start, Align::Start),
    );
    drawing.arrange_in(Rect::new(area.x, area.bottom() - bottom - 2, area.width, bottom), below);

    let top = if is_crowded { top } else { 0 };
    Rect::new(area.x + side, area.y + top, area.width - 2 * side, area.height - top - bottom)
}

fn latest_leader(cluster: &Cluster<'_>) -> NodeId {
    cluster.ghost.leaders().iter().max_by_key(|it| it.term).map_or(NodeId(0), |it| it.id)
}

/// In a membership scene, puts a button on the outer side of each server, which asks the leader to add, promote, or remove it.
pub(super) fn draw_changes(drawing: &mut Drawing, cluster: &Cluster<'_>, button: Button<'_>) {
    let Some(top) = drawing.area(NodeId(0)).filter(|_| cluster.focus == Focus::Membership) else { return };
    let leader = latest_leader(cluster);

    let change = |id| {
        let configuration = cluster.server(leader)?.configuration;
        let (change, label) = if configuration.voters.has(id) {
            (Reconfiguration::Remove(id), "−")
        } else if configuration.learners.has(id) {
            (Reconfiguration::Promote(id), "+")
        } else {
            (Reconfiguration::Add(id), "+")
        };
        button(leader, reconfigure(change), label)
    };

    for id in cluster.world.servers() {
        let Some((body, part)) = drawing.area(id).zip(change(id)) else { continue };
        let distance = (body.width + CHANGE_SIZE) / 2 + CHANGE_GAP;
        let center = match body.center() {
            // A crowded ring has room only above its top server.
            center if body == top && cluster.world.nodes().len() > CORNER_NODES_MAX => {
                center.offset(0, -distance)
            }
            // In a flat ring, a level button would cover the link to the next server.
            center if body == top => center.offset(distance, drawing.pick(0, -4)),
            center => center.offset(if body.x < top.x { -distance } else { distance }, 0),
        };
        drawing.arrange_in(Rect::around(center, CHANGE_SIZE, CHANGE_SIZE), part);
    }
}
