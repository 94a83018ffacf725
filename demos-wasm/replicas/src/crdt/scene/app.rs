//! The devices as apps that readers edit: each has its buttons on its screen, and an online switch.

use super::{DEVICES, View, buffered, cart, compact};
use crate::crdt::demo::ELEMENTS;
use crate::crdt::node::kind::{Kind, Update};
use crate::crdt::node::words;
use demos_engine::scene::drawing::{Actor, Drawing, Icon, Line, Part, Rect, Token, Wire, parts};
use demos_engine::scene::duration;
use demos_engine::sim::NodeId;

/// The maximum number of devices whose screens have room for buttons. For more devices, see [`super::compact`].
const DEVICES_MAX: usize = 3;
/// The height of a row of buttons.
pub(super) const BUTTON_HEIGHT: i64 = 44;

/// The devices' online switches, or `None` if the screens have no buttons.
pub(super) fn switches(moment: &View<'_>) -> Option<Vec<Part>> {
    let switches: Vec<Part> = moment.world.ids().map(|id| moment.online_switch(id)).collect::<Option<_>>()?;
    if switches.len() <= DEVICES_MAX { Some(switches) } else { None }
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
    let wide_laptop_x = if is_pair { 120 } else { 8 };
    let wide_phone_x = if is_pair { 560 } else { 349 };

    for (id, switch) in moment.world.ids().zip(switches) {
        // The bezels differ, but all screens have the same size.
        let body = match id.0 {
            0 => drawing.pick(Rect::new(wide_laptop_x, 78, 233, 166), Rect::new(6, 7, 177, 122)),
            1 => drawing.pick(Rect::new(wide_phone_x, 72, 201, 170), Rect::new(200, 102, 153, 126)),
            _ => drawing.pick(Rect::new(666, 80, 205, 158), Rect::new(8, 208, 157, 114)),
        };

        let actor = Actor::new(id, DEVICES[id.index()], body.center()).size((body.width, body.height));
        let inside = drawing.actor(actor.without_caption());
        screen(drawing, moment, kind, id, inside);
        caption(drawing, moment, id, body, switch);
    }
    wires(drawing, is_pair);

    let headline_area = Rect::new(256, 237, 104, 44);
    drawing.arrange_in(headline_area, headline);

    let bounds = drawing.bounds();
    let side_margin = 4;
    let bottom_margin = drawing.pick(10, 2);
    let panel_height = drawing.pick(156, 110);
    let panel_top = bounds.height - panel_height - bottom_margin;
    let panel = Rect::new(side_margin, panel_top, bounds.width - 2 * side_margin, panel_height);
    drawing.arrange_in(panel, Part::space().named("panel").fill());
}

/// Places a device's name and its online switch. `body` is the device's area.
fn caption(drawing: &mut Drawing, moment: &View<'_>, id: NodeId, body: Rect, switch: Part) {
    let name = name(drawing, moment, id);
    let label = |token: Token| Part::from(token).named(format!("name {id}"));
    let below_device = (body.x, 254, body.width);
    let beside_device = [(194, 2, 166), (82, 138, 108), (180, 281, 166)][id.index()];
    let (x, y, width) = drawing.pick(below_device, beside_device);

    let is_between_devices = drawing.pick(false, id.0 == 1);
    if is_between_devices {
        let caption = Part::column(parts![label(Token::row(name).gap(3)), switch]).gap(0);
        drawing.arrange_in(Rect::new(x, y, width, 60), caption);

        // The caption is between the other two devices, so a line ties it to its own.
        let line_y = y + 38;
        let line_length = 18;
        drawing.line(Line::new((body.x - line_length, line_y), (body.x, line_y)).color(drawing.color_of(id)));
    } else {
        let name = Token::column(name).gap(0).min_size(drawing.pick(84, 68), 0);
        let caption = Part::row(parts![label(name), switch]).gap(0);
        drawing.arrange_in(Rect::new(x, y, width, BUTTON_HEIGHT), caption);
    }

    // A click on the name selects the device.
    drawing.extend_target(id, drawing.area(format!("name {id}")).unwrap_or_default().grown(3));
}

/// A device's name, and its buffered operations or else the error of its clock.
fn name(drawing: &Drawing, moment: &View<'_>, id: NodeId) -> Vec<Token> {
    let clock = moment.log.clock(id);
    let now = moment.log.now();
    let skew = (clock != now).then(|| {
        let error = format!("{}{}", if clock > now { '+' } else { '−' }, duration(clock.abs_diff(now)));
        Token::row([Token::icon(Icon::CLOCK).scaled(60), Token::note(error)]).gap(1)
    });

    let name = Token::text(id.to_string()).bold().color(drawing.color_of(id));
    [name].into_iter().chain(buffered(moment, id).map(Token::note).or(skew)).collect()
}

/// Connects the devices. The coordinates match the positions in [`layout`].
fn wires(drawing: &mut Drawing, is_pair: bool) {
    let laptop_phone = Wire::new(NodeId(0), NodeId(1));
    let laptop_tablet = Wire::new(NodeId(0), NodeId(2));
    let phone_tablet = Wire::new(NodeId(1), NodeId(2));
    let wires = drawing.pick(
        [laptop_phone, laptop_tablet.ends((229, 84), (664, 84)).bend(-62), phone_tablet],
        [
            laptop_phone.ends((176, 52), (290, 97)).bend(-10),
            laptop_tablet.ends((42, 132), (42, 205)),
            phone_tablet.ends((240, 233), (169, 272)).bend(-12),
        ],
    );

    let wire_count = if is_pair { 1 } else { 3 };
    for wire in wires.into_iter().take(wire_count) {
        drawing.wire(wire);
    }
}

/// Places the buttons on a screen, and names the remaining area `screen {id}`. A [`cart`] needs only Add buttons,
/// because a tap on an item removes it.
fn screen(drawing: &mut Drawing, moment: &View<'_>, kind: Kind, id: NodeId, area: Rect) {
    let is_counter = matches!(kind, Kind::GCounter | Kind::PnCounter);
    let buttons: Vec<Part> = if cart::can_show(kind, moment) {
        ELEMENTS.iter().map(|item| button(moment, id, Update::Add(*item), area.width / 3)).collect()
    } else {
        compact::buttons(moment, kind, id, area.width / 3)
    };
    let state = Part::space().named(format!("screen {id}")).grow(1);

    let layout = if is_counter {
        Part::row([state, Part::column(buttons).gap(0)])
    } else {
        Part::column([state, Part::row(buttons).gap(0)])
    };
    drawing.arrange_in(area, layout.gap(0));
}

/// The quiet button for an update, with one word on each line.
pub(super) fn button(moment: &View<'_>, id: NodeId, update: Update, width: i64) -> Part {
    let label = match update {
        Update::Write(address) => words::street(address).to_owned(),
        _ => words::update(update),
    };
    let button = moment.button(id, words::command(update), &label.replace(' ', "\n"));
    Part::from(button).quiet_button((width, BUTTON_HEIGHT))
}
