//! The devices as apps that readers edit: each has its buttons on its screen, and an online switch.

use super::state::Picture;
use super::{DEVICES, View, buffered, fit, show_state, stored};
use crate::crdt::demo::ELEMENTS;
use crate::crdt::ghost::trace::Merge;
use crate::crdt::node::kind::{Kind, Update};
use crate::crdt::node::payload::Element;
use crate::crdt::node::words;
use demos_engine::scene::drawing::{Actor, Align, Drawing, Part, Rect, Token, Wire, parts};
use demos_engine::scene::duration;
use demos_engine::sim::NodeId;

/// The maximum number of devices whose screens have room for buttons. For more devices, see [`super::compact`].
const DEVICES_MAX: usize = 3;
/// The height of a screen's contents, which is three rows of buttons.
const SCREEN_HEIGHT: i64 = 132;
/// The height that the apps add to a wide and to a narrow drawing.
pub(super) const ROOM: (i64, i64) = (50, 120);

/// The devices' online switches, or `None` if the screens have no buttons.
pub(super) fn switches(moment: &View<'_>) -> Option<Vec<Part>> {
    let switches: Vec<Part> = moment.world.ids().map(|id| moment.online_switch(id)).collect::<Option<_>>()?;
    (switches.len() <= DEVICES_MAX).then_some(switches)
}

/// Places the devices with their wires, and an area for the panel. On a phone, they zigzag to leave room for the wires.
pub(super) fn layout(
    drawing: &mut Drawing,
    moment: &View<'_>,
    kind: Kind,
    switches: Vec<Part>,
    headline: Part,
) {
    let is_pair = switches.len() == 2;
    for (id, switch) in moment.world.ids().zip(switches) {
        let (x, y, width) = match id.0 {
            0 => drawing.pick((if is_pair { 120 } else { 6 }, 86, 224), (2, 10, 184)),
            1 => drawing.pick((if is_pair { 570 } else { 362 }, 80, 190), (204, 132, 154)),
            _ => drawing.pick((684, 92, 190), (4, 276, 172)),
        };

        let bezel_height = [24, 28, 16][id.index()];
        let body = Rect::new(x, y, width, SCREEN_HEIGHT + bezel_height);
        let inside = drawing.actor(
            Actor::new(id, DEVICES[id.index()], body.center()).size((width, body.height)).without_caption(),
        );
        drawing.arrange_in(inside, screen(moment, kind, id));
        caption(drawing, moment, id, body, switch);
    }
    wires(drawing, is_pair);

    let bounds = drawing.bounds();
    let panel_height = drawing.pick(156, 128);
    drawing.arrange_in(Rect::new(244, 340, 116, 60), headline);
    let panel =
        Rect::new(4, bounds.height - panel_height - drawing.pick(10, 2), bounds.width - 8, panel_height);
    drawing.arrange_in(panel, Part::space().named("panel").fill());
}

/// Places a device's name and its online switch. `body` is the device's area.
fn caption(drawing: &mut Drawing, moment: &View<'_>, id: NodeId, body: Rect, switch: Part) {
    let name = name(drawing, moment, id);
    let (area, caption) = match (drawing.pick(true, false), id.0) {
        (true, _) => (
            Rect::new(body.x - 4, 248, body.width + 8, 52),
            Part::row(parts![Part::from(name).min_size((72, 0)), switch]),
        ),
        (false, 1) => (
            Rect::new(256, 26, 104, 96),
            Part::column(parts![name, switch]).gap(0).align(Align::Center, Align::End),
        ),
        (false, _) => (
            Rect::new(0, if id.0 == 0 { 170 } else { 222 }, 168, 50),
            Part::row(parts![Part::from(name).min_size((60, 0)), switch]).gap(2),
        ),
    };
    drawing.arrange_in(area, caption);
}

/// A device's name, above its buffered operations or else the error of its clock.
fn name(drawing: &Drawing, moment: &View<'_>, id: NodeId) -> Token {
    let clock = moment.log.clock(id);
    let now = moment.log.now();
    let skew = (clock != now)
        .then(|| format!("clock\n{}{}", if clock > now { '+' } else { '−' }, duration(clock.abs_diff(now))));
    let status =
        buffered(moment, id).map(|it| it.replace(' ', "\n")).or(skew).map(|it| Token::note(it).scaled(80));
    Token::column([Token::text(id.to_string()).bold()].into_iter().chain(status))
        .gap(0)
        .color(drawing.color_of(id))
}

fn wires(drawing: &mut Drawing, is_pair: bool) {
    let [near, outer, far] = [(0, 1), (0, 2), (1, 2)].map(|(a, b)| Wire::new(NodeId(a), NodeId(b)));
    let wires = drawing.pick(
        [near, outer.ends((214, 92), (684, 92)).bend(-68), far],
        [
            near.ends((179, 26), (246, 127)),
            outer.ends((172, 171), (172, 271)),
            far.ends((246, 297), (181, 406)),
        ],
    );
    wires.into_iter().take(if is_pair { 1 } else { 3 }).for_each(|wire| drawing.wire(wire));
}

/// The buttons on a screen, and named areas for the state.
fn screen(moment: &View<'_>, kind: Kind, id: NodeId) -> Part {
    let button = |update, label: &str| Part::from(moment.button(id, words::command(update), label));
    let state = Part::space().named(format!("screen {id}")).grow(1);
    let row = |item: Element| {
        let remove = (kind != Kind::GSet).then(|| button(Update::Remove(item), "−"));
        let cell = Part::space().named(format!("{id} {}", item.0)).grow(1);
        Part::row([cell, button(Update::Add(item), "+")].into_iter().chain(remove)).gap(0)
    };

    match kind {
        Kind::GCounter => Part::row([state, button(Update::Increment, "Like")]),
        Kind::PnCounter => {
            let buttons = [button(Update::Increment, "Like"), button(Update::Decrement, "Unlike")];
            Part::row([state, Part::column(buttons).gap(0)])
        }
        Kind::LwwRegister | Kind::MvRegister => {
            let buttons = ELEMENTS.map(|address| button(Update::Write(address), words::street(address)));
            Part::row([state, Part::column(buttons).gap(0)])
        }
        Kind::GSet | Kind::TwoPhaseSet | Kind::LwwSet | Kind::OrSet => Part::column(ELEMENTS.map(row)),
    }
    .gap(0)
}

/// Draws a replica's state beside its buttons. A set has a row for each item, and any other items are next to the device.
pub(super) fn show(
    drawing: &mut Drawing,
    picture: Picture<'_>,
    moment: &View<'_>,
    id: NodeId,
    merge: Option<&Merge>,
) {
    if drawing.area(format!("screen {id}")).is_some() {
        return show_state(drawing, picture, moment, id, merge);
    }

    let kind = picture.config.rules.kind;
    let state = stored(moment, id);
    for item in ELEMENTS {
        let cell = drawing.area(format!("{id} {}", item.0)).unwrap_or_default().grown(-2);
        let is_new = merge.is_some_and(|merge| state.has(item, kind) && !merge.before.has(item, kind));
        let key = format!("{id} {}", words::item(item));
        drawing.require(&key);
        if let Some(token) = fit(drawing, picture.item(state, item), cell, 110) {
            drawing.hold(
                id,
                token.highlighted(is_new).key(key).align(Align::Start),
                (cell.x + 1, cell.center().y),
            );
        }
    }

    if let Some((others, body)) = picture.other_items(state).zip(drawing.area(id)) {
        let at =
            drawing.pick((body.center().x, body.y - 14), [(250, 14), (304, 308), (250, 416)][id.index()]);
        drawing.hold(id, others, at);
    }
}
