//! The layout for editing four or five devices, whose screens are too small to hold their buttons.

use super::app::{BUTTON_HEIGHT, button};
use super::{DEVICES, View, buffered, stored};
use crate::crdt::demo::ELEMENTS;
use crate::crdt::node::kind::{Kind, Update};
use demos_engine::scene::drawing::{Actor, Drawing, Part, Rect, Side};
use demos_engine::sim::NodeId;

/// Places four devices in the corners and a fifth on the right, each with its buttons on the side that has no wires.
pub(super) fn layout(drawing: &mut Drawing, moment: &View<'_>, kind: Kind, headline: Part) {
    let has_fifth = moment.world.nodes().len() > 4;
    let left = if has_fifth { drawing.pick(100, 62) } else { drawing.pick(120, 84) };
    let right = if has_fifth { drawing.pick(330, 226) } else { drawing.pick(410, 276) };
    let top = drawing.pick(136, 112);
    let bottom = drawing.pick(334, 300);
    let height = drawing.pick(470, 412);

    for id in moment.world.ids() {
        let button_width = drawing.pick(70, 58);
        let buttons = buttons(moment, kind, id, button_width);
        let is_fifth = id.0 == 4;

        let (mut actor, button_area) = if is_fifth {
            let center = drawing.pick((470, height / 2), (250, height / 2 - 8));
            let actor = Actor::new(id, DEVICES[4], center).size(drawing.pick((92, 84), (80, 60)));
            let button_row = Rect::new(530, 232, 216, BUTTON_HEIGHT);
            let button_column = Rect::new(298, 140, 62, 3 * BUTTON_HEIGHT);
            (actor, drawing.pick(button_row, button_column))
        } else {
            // The devices go clockwise from the top left corner.
            let is_left = matches!(id.0, 0 | 3);
            let is_top = id.0 < 2;
            let x = if is_left { left } else { right };
            let y = if is_top { top } else { bottom };
            let caption_side = if is_top { Side::Above } else { Side::Below };
            let actor = Actor::new(id, DEVICES[id.index()], (x, y)).size(drawing.pick((124, 88), (96, 62)));

            let row_width = drawing.pick(216, 174);
            let row_x = drawing.pick((x - row_width / 2).max(0), if is_left { 0 } else { 186 });
            let row_y = if is_top { 0 } else { height - BUTTON_HEIGHT };
            (actor.caption(caption_side), Rect::new(row_x, row_y, row_width, BUTTON_HEIGHT))
        };
        if let Some(status) = buffered(moment, id) {
            actor = actor.status(status);
        }

        let screen = drawing.actor(actor);
        drawing.arrange_in(screen, Part::space().named(format!("screen {id}")).fill());
        let buttons = if is_fifth { Part::flow(buttons) } else { Part::row(buttons) };
        drawing.arrange_in(button_area, buttons.evenly().gap(0));
    }

    let panel = Part::column([headline.min_size((0, 22)), Part::space().named("panel").grow(1)]).gap(2);
    let beside_devices = Rect::new(536, if has_fifth { 0 } else { 120 }, 340, 222);
    let below_devices = Rect::new(9, height, 342, 146);
    drawing.arrange_in(drawing.pick(beside_devices, below_devices), panel);
}

/// A device's buttons. A set has one for each item, which adds the item if it is absent and otherwise removes it.
pub(super) fn buttons(moment: &View<'_>, kind: Kind, id: NodeId, width: i64) -> Vec<Part> {
    let toggle = |update| match update {
        Update::Add(item) if kind != Kind::GSet && stored(moment, id).has(item, kind) => Update::Remove(item),
        _ => update,
    };

    // A set's additions are listed before its removals, so `take` leaves out the removals.
    kind.updates(&ELEMENTS)
        .into_iter()
        .take(ELEMENTS.len())
        .map(|update| button(moment, id, toggle(update), width))
        .collect()
}
