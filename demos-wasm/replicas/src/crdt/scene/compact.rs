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
        let buttons = buttons(moment, kind, id, drawing.pick(70, 58));
        let (actor, area, buttons) = if id.0 == 4 {
            let actor = Actor::new(id, DEVICES[4], (drawing.pick(470, 250), height / 2 - drawing.pick(0, 8)));
            let area = drawing
                .pick(Rect::new(530, 232, 216, BUTTON_HEIGHT), Rect::new(298, 140, 62, 3 * BUTTON_HEIGHT));
            (actor.size(drawing.pick((92, 84), (80, 60))), area, Part::flow(buttons))
        } else {
            let is_left = matches!(id.0, 0 | 3);
            let width = drawing.pick(216, 174);
            let (y, side, edge) =
                if id.0 < 2 { (top, Side::Above, 0) } else { (bottom, Side::Below, height - BUTTON_HEIGHT) };
            let x = if is_left { left } else { right };
            let actor = Actor::new(id, DEVICES[id.index()], (x, y)).size(drawing.pick((124, 88), (96, 62)));
            let start = drawing.pick((x - width / 2).max(0), if is_left { 0 } else { 186 });
            (actor.caption(side), Rect::new(start, edge, width, BUTTON_HEIGHT), Part::row(buttons))
        };

        let screen = drawing.actor(buffered(moment, id).into_iter().fold(actor, Actor::status));
        drawing.arrange_in(screen, Part::space().named(format!("screen {id}")).fill());
        drawing.arrange_in(area, buttons.evenly().gap(0));
    }

    let panel = Part::column([headline.min_size((0, 22)), Part::space().named("panel").grow(1)]).gap(2);
    let wide = Rect::new(536, if has_fifth { 0 } else { 120 }, 340, 222);
    drawing.arrange_in(drawing.pick(wide, Rect::new(9, height, 342, 146)), panel);
}

/// A device's buttons. A set has one for each item, which adds the item if it is absent and otherwise removes it.
pub(super) fn buttons(moment: &View<'_>, kind: Kind, id: NodeId, width: i64) -> Vec<Part> {
    let toggle = |update| match update {
        Update::Add(item) if kind != Kind::GSet && stored(moment, id).has(item, kind) => Update::Remove(item),
        _ => update,
    };
    kind.updates(&ELEMENTS)
        .into_iter()
        .take(ELEMENTS.len())
        .map(|update| button(moment, id, toggle(update), width))
        .collect()
}
