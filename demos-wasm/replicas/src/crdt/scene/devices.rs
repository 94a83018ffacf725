//! Places the devices with their wires and controls. Lessons show what each device did in place of its buttons, so
//! nothing moves when they appear.

use super::state::added;
use super::{View, cart, clock, stored};
use crate::crdt::ghost::meaning::Record;
use crate::crdt::node::kind::{DisabledRule, Effect, Kind, Update};
use crate::crdt::node::words;
use crate::crdt::requests::ELEMENTS;
use demos_engine::scene::drawing::{
    Actor, Align, Color, Drawing, Icon, Part, Point, Rect, Side, Silhouette, Style, Token, Wire,
};
use demos_engine::sim::NodeId;

/// The silhouettes of the laptop, the phone, the tablet, the desktop, and the watch.
const SILHOUETTES: [Silhouette; 5] =
    [Silhouette::Laptop, Silhouette::Phone, Silhouette::Tablet, Silhouette::Laptop, Silhouette::Tablet];
const BUTTON_HEIGHT: i64 = 44;

/// The areas that the devices leave to the rest of the scene.
pub(super) struct Areas {
    /// The part of each device's screen that shows its state.
    pub(super) screens: Vec<Rect>,
    pub(super) worksheet: Rect,
    pub(super) headline: Rect,
}

/// A device that an author has renamed is a plain screen.
fn silhouette(moment: &View<'_>, id: NodeId) -> Silhouette {
    if moment.names.is_renamed(id) { Silhouette::Tablet } else { SILHOUETTES[id.index()] }
}

/// Whether there are few enough devices for screens that also hold buttons.
pub(super) fn has_large_screens(moment: &View<'_>) -> bool {
    moment.world.nodes().len() <= 3
}

/// Creates the drawing, whose size depends only on the number of devices.
pub(super) fn drawing(moment: &View<'_>) -> Drawing {
    moment.drawing().with_height(470, if has_large_screens(moment) { 440 } else { 556 })
}

/// Draws the devices, their controls, and their wires.
pub(super) fn draw(drawing: &mut Drawing, moment: &View<'_>, kind: Kind, updates: &[Update]) -> Areas {
    if has_large_screens(moment) {
        let screens = moment.world.ids().map(|id| large_device(drawing, moment, kind, updates, id)).collect();
        large_wires(drawing, moment.world.nodes().len());
        return Areas {
            screens,
            worksheet: drawing.pick(Rect::new(4, 298, 872, 168), Rect::new(2, 325, 356, 115)),
            headline: drawing.pick(Rect::new(740, 360, 130, 56), Rect::new(254, 234, 106, 44)),
        };
    }

    let screens = moment.world.ids().map(|id| small_device(drawing, moment, kind, updates, id)).collect();
    for id in moment.world.ids() {
        for other in 0..id.0 {
            drawing.wire((NodeId(other), id));
        }
    }
    Areas {
        screens,
        worksheet: drawing.pick(Rect::new(530, 4, 346, 190), Rect::new(2, 440, 356, 115)),
        headline: drawing.pick(Rect::new(530, 198, 346, 30), Rect::new(2, 414, 356, 24)),
    }
}

/// The places of a large device and of the things around it.
struct Place {
    body: Rect,
    name: Point,
    /// The right end of the device's clock or status.
    status: Point,
    switch: Point,
}

/// Large devices form a row. On a phone, they zigzag to leave room for the wires. The bezels differ, but all screens
/// have the same size.
fn place(drawing: &Drawing, count: usize, id: NodeId) -> Place {
    if !drawing.is_wide() {
        let (body, [name, status, switch]) = [
            (Rect::new(6, 3, 177, 122), [(217, 13), (260, 44), (310, 24)]),
            (Rect::new(200, 102, 153, 126), [(168, 148), (140, 143), (142, 187)]),
            (Rect::new(8, 209, 157, 114), [(202, 270), (358, 302), (227, 301)]),
        ][id.index()];
        return Place { body, name: name.into(), status: status.into(), switch: switch.into() };
    }

    let x = if count == 2 { [236, 644][id.index()] } else { [144, 450, 744][id.index()] };
    let (y, width, height) = [(159, 233, 166), (155, 201, 170), (157, 205, 158)][id.index()];
    let caption_y = 272;
    Place {
        body: Rect::around((x, y).into(), width, height),
        name: (x, caption_y).into(),
        status: (x - 36, caption_y).into(),
        switch: (x + 84, caption_y).into(),
    }
}

/// Connects the large devices. The coordinates match those in [`place`].
fn large_wires(drawing: &mut Drawing, count: usize) {
    let laptop_phone = Wire::new(NodeId(0), NodeId(1));
    let laptop_tablet = Wire::new(NodeId(0), NodeId(2));
    let phone_tablet = Wire::new(NodeId(1), NodeId(2));
    let wires = drawing.pick(
        [laptop_phone, laptop_tablet.ends((248, 80), (640, 80)).bend(-56), phone_tablet],
        [
            laptop_phone.ends((176, 66), (296, 98)).bend(-8),
            laptop_tablet.ends((36, 128), (36, 206)),
            phone_tablet.ends((236, 233), (169, 256)).bend(-8),
        ],
    );

    for wire in wires.into_iter().take(if count == 2 { 1 } else { 3 }) {
        drawing.wire(wire);
    }
}

/// Draws a device with its buttons on its screen. Returns the rest of the screen.
fn large_device(
    drawing: &mut Drawing,
    moment: &View<'_>,
    kind: Kind,
    updates: &[Update],
    id: NodeId,
) -> Rect {
    let Place { body, name, status, switch } = place(drawing, moment.world.nodes().len(), id);
    let actor = Actor::new(id, silhouette(moment, id), body.center()).size((body.width, body.height));
    let screen = drawing.actor(actor.without_caption());

    // A click on the name selects the device.
    let name = drawing.put(Token::text(id.to_string()).bold().color(drawing.color_of(id)), name);
    drawing.extend_target(id, name.grown(3));
    // An author's name can be wider than a device's.
    let is_beside_name = status.y == name.center().y && moment.names.is_renamed(id);
    let status = if is_beside_name { Point { x: status.x.min(name.x - 6), ..status } } else { status };

    let online_switch = moment.online_switch(id);
    let has_controls = online_switch.is_some();
    if let Some(buffered) = buffered(moment, id) {
        drawing.put(Token::note(buffered).align(Align::End), status);
    } else if matches!(kind, Kind::LwwSet | Kind::LwwRegister) {
        drawing.put(clock::running(drawing, moment, id, has_controls).align(Align::End), status);
    } else if let Some(skew) = clock::skew(moment, id) {
        drawing.put(skew.align(Align::End), status);
    }

    // A lesson leaves the switch's cell empty. A drawing without any container would be exempt from the picture check.
    drawing.arrange_in(Rect::around(switch, 100, BUTTON_HEIGHT), online_switch);

    // A cart needs only Add buttons, because a tap on an item removes it.
    let width = screen.width / if moment.names.is_own() && !kind.is_counter() { 2 } else { 3 };
    let parts = if !has_controls {
        latest_update(moment, kind, id)
            .map(|label| label.color(drawing.color_of(id)).into())
            .into_iter()
            .collect()
    } else if cart::can_show(kind, moment) {
        ELEMENTS.iter().map(|item| button(moment, id, Update::Add(*item), width)).collect()
    } else {
        buttons(moment, kind, updates, id, width)
    };

    let Rect { x, y, height, .. } = screen;
    if matches!(kind, Kind::GCounter | Kind::PnCounter) {
        drawing.arrange_in(Rect::new(screen.right() - width, y, width, height), Part::column(parts).gap(0));
        Rect::new(x, y, screen.width - width, height)
    } else {
        let row = Rect::new(x, screen.bottom() - BUTTON_HEIGHT, screen.width, BUTTON_HEIGHT);
        drawing.arrange_in(row, Part::row(parts).gap(0));
        Rect::new(x, y, screen.width, height - BUTTON_HEIGHT)
    }
}

/// Draws one of four devices in the corners, or a fifth on the right, with its buttons on the side that has no wires.
/// Returns its screen.
fn small_device(
    drawing: &mut Drawing,
    moment: &View<'_>,
    kind: Kind,
    updates: &[Update],
    id: NodeId,
) -> Rect {
    let has_fifth = moment.world.nodes().len() > 4;
    let left = if has_fifth { drawing.pick(100, 62) } else { drawing.pick(120, 84) };
    let right = if has_fifth { drawing.pick(330, 226) } else { drawing.pick(410, 276) };
    let top = drawing.pick(136, 112);
    let bottom = drawing.pick(334, 300);
    let height = drawing.pick(470, 412);
    let buttons = buttons(
        moment,
        kind,
        updates,
        id,
        if moment.names.is_own() && id.0 < 4 { drawing.pick(104, 86) } else { drawing.pick(70, 58) },
    );

    let (mut actor, buttons, button_area) = if id.0 == 4 {
        let center = drawing.pick((470, height / 2), (250, height / 2 - 8));
        let actor = Actor::new(id, silhouette(moment, id), center).size(drawing.pick((92, 84), (80, 60)));
        let button_row = Rect::new(530, 232, 216, BUTTON_HEIGHT);
        let button_column = Rect::new(298, 140, 62, 3 * BUTTON_HEIGHT);
        (actor, Part::flow(buttons), drawing.pick(button_row, button_column))
    } else {
        // The devices go clockwise from the top left corner.
        let is_left = matches!(id.0, 0 | 3);
        let is_top = id.0 < 2;
        let x = if is_left { left } else { right };
        let y = if is_top { top } else { bottom };
        let caption_side = if is_top { Side::Above } else { Side::Below };
        let actor = Actor::new(id, silhouette(moment, id), (x, y)).size(drawing.pick((124, 88), (96, 62)));

        let row_width = drawing.pick(216, 174);
        let row_x = drawing.pick((x - row_width / 2).max(0), if is_left { 0 } else { 186 });
        let row_y = if is_top { 0 } else { height - BUTTON_HEIGHT };
        (actor.caption(caption_side), Part::row(buttons), Rect::new(row_x, row_y, row_width, BUTTON_HEIGHT))
    };
    if let Some(status) = buffered(moment, id) {
        actor = actor.status(status);
    }

    drawing.arrange_in(button_area, buttons.evenly().gap(0));
    drawing.actor(actor)
}

/// What a device's user did last, such as `removed milk L1`. A counter's own stack already shows that.
fn latest_update(moment: &View<'_>, kind: Kind, id: NodeId) -> Option<Token> {
    let records = moment.ghost.records();
    let latest = records.iter().rfind(|record| record.dot.replica == id)?;

    let has_tags =
        kind == Kind::OrSet && !moment.world.node(id).process.config().rules.lacks(DisabledRule::NoTags);
    let tagged = |item, addition: Option<&Record>| match addition {
        Some(addition) if has_tags => format!("{} {}", words::item(item), words::tag_name(addition.dot)),
        _ => words::item(item),
    };

    let text = match latest.request.update {
        Update::Increment | Update::Decrement | Update::CountBy(..) => return None,
        Update::Add(item) => format!("added {}", tagged(item, Some(latest))),
        Update::Remove(item) => {
            let is_observed =
                |record: &&Record| added(record) == Some(item) && latest.past.contains(record.dot);
            format!("removed {}", tagged(item, records.iter().rfind(is_observed)))
        }
        Update::Write(address) => format!("wrote {}", words::street(address)),
    };

    let label = Token::chip(text).style(Style::Soft);
    let is_lost = kind == Kind::LwwRegister && moment.ghost.lost_writes().any(|(write, _)| write == latest);
    let label = if is_lost {
        Token::row([Token::badge(Icon::CROSS).color(Color::Red).scaled(75), label])
    } else {
        label
    };

    // Once the device has seen other updates, the label no longer describes the state above it.
    let is_past = moment.ghost.seen(id)?.dots().any(|dot| dot != latest.dot && !latest.past.contains(dot));
    Some(if is_past {
        Token::column([Token::note("before merging").color(Color::Gray), label.compact()]).gap(0)
    } else {
        label
    })
}

fn buffered(moment: &View<'_>, id: NodeId) -> Option<String> {
    let count = moment.world.node(id).process.broadcast().early.len();
    (count > 0).then(|| format!("{count} buffered"))
}

/// A device's buttons. A set has one for each item, which adds the item if it is absent and otherwise removes it.
fn buttons(moment: &View<'_>, kind: Kind, updates: &[Update], id: NodeId, width: i64) -> Vec<Part> {
    let toggle = |update| match update {
        Update::Add(item) if kind != Kind::GSet && stored(moment, id).has(item, kind) => Update::Remove(item),
        _ => update,
    };

    // An author's words and amounts need wider buttons. The device's menu has every update.
    let room = if moment.names.is_own() { 2 } else { ELEMENTS.len() };
    let shown = updates.iter().filter(|update| !matches!(update, Update::Remove(_))).take(room);
    shown.map(|update| button(moment, id, toggle(*update), width)).collect()
}

/// The quiet button for an update, with one word on each line.
fn button(moment: &View<'_>, id: NodeId, update: Update, width: i64) -> Part {
    let label = match update {
        Update::Write(address) => words::street(address),
        Update::Increment if moment.names.is_own() => "+1".to_owned(),
        Update::Decrement if moment.names.is_own() => "−1".to_owned(),
        Update::CountBy(half, amount) => words::effect(&Effect::CountBy(half, amount)),
        _ => words::update(update),
    };
    let button = moment.button(id, words::command(update), &label.replace(' ', "\n"));
    Part::from(button).quiet_button((width, BUTTON_HEIGHT))
}
