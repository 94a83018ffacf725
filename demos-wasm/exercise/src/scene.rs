//! Draws the scene for any exercise, with the nodes in the middle and each node's state on a panel beside the node.

use demos_engine::figure::Moment;
use demos_engine::scene::Scene;
use demos_engine::scene::drawing::{
    Actor, Align, Arrangement, Color, Drawing, Point, Rect, Side, Silhouette, Style, Token, Transit, Wire,
};
use demos_engine::sim::NodeId;
use serde_json::Value;

use crate::demo::Exercise;
use crate::json::Json;
use crate::model::{Shape, model};
use crate::program;
use crate::summary::{self, Field, shown};

const ROWS_MAX: usize = 4;
const MESSAGES_MAX: usize = 40;
const PAYLOAD_CHIPS_MAX: usize = 4;
const NARROW_HEIGHT: i64 = 420;
/// The maximum number of nodes that fit in a drawing of the usual height. More are drawn in two longer columns.
const COMPACT_NODES_MAX: i64 = 6;
/// The distance between the nodes of a long column, in a wide and in a narrow drawing.
const COLUMN_PITCH: (i64, i64) = (136, 106);

/// The positions of a node, its caption, and its panel.
struct Place {
    center: Point,
    caption: Side,
    /// The area available to the panel. The panel grows from the area's center in a wide drawing, and from the edge
    /// next to the node in a narrow drawing.
    panel: Rect,
}

pub(crate) fn draw(moment: &Moment<'_, Exercise>) -> Scene {
    let count = model().ids().map(|_| 1).sum::<i64>();
    let rows = (count + 1) / 2;
    let mut drawing = match count {
        ..=COMPACT_NODES_MAX => moment.drawing().with_height(400, NARROW_HEIGHT),
        _ => moment.drawing().with_height(rows * COLUMN_PITCH.0, rows * COLUMN_PITCH.1),
    };
    for id in model().ids() {
        let place = place(id, drawing.arrangement());
        drawing.actor(actor(&drawing, id, &place));
        panel(&mut drawing, moment, id, &place);
    }
    for a in model().ids() {
        for b in model().ids().filter(|b| a < *b) {
            drawing.wire(Wire::new(a, b));
        }
    }
    let colors: Vec<Color> = model().ids().map(|id| drawing.color_of(id)).collect();
    drawing.traffic(moment.messages().take(MESSAGES_MAX), 1, |transit| Some(payload(transit, &colors)));
    drawing.into()
}

/// Positions a node. The nodes form two columns in a wide drawing, and two rows in a narrow drawing.
fn place(id: NodeId, arrangement: Arrangement) -> Place {
    let (index, count) = (i64::from(id.0), model().ids().map(|_| 1).sum::<i64>());
    let leading = (count / 2).max(1);
    let is_first = index < leading;
    let (slot, slots) = if is_first { (index, leading) } else { (index - leading, count - leading) };
    if count > COMPACT_NODES_MAX {
        return place_in_column(is_first, 2 * slot + 1 + (count + 1) / 2 - slots, arrangement);
    }
    // The node's position along its row or column, from -2 to 2.
    let offset = if slots == 1 { 0 } else { slot * 4 / (slots - 1) - 2 };
    // The middle node of three is set back, so that it doesn't block the wire between the other two.
    let is_middle = slots == 3 && slot == 1;
    let outward = if is_first { -1 } else { 1 };
    if arrangement == Arrangement::Wide {
        let y = 200 + offset * if slots == 3 { 66 } else { 54 };
        let x = 440 + outward * if slots == 3 && !is_middle { 110 } else { 165 };
        let caption = if offset < 0 { Side::Above } else { Side::Below };
        let panel = Rect::around(Point { x: 440 + outward * 327, y }, 214, 0);
        return Place { center: Point { x, y }, caption, panel };
    }
    let x = 180 + offset * if slots == 3 { 48 } else { 37 };
    let y = NARROW_HEIGHT / 2 + outward * if slots == 3 && !is_middle { 42 } else { 78 };
    let caption = if offset < 0 { Side::Left } else { Side::Right };
    let width = if slots == 1 { 240 } else { 360 / slots - 6 };
    let panel = Point { x: (2 * slot + 1) * 180 / slots, y: NARROW_HEIGHT / 2 + outward * 110 };
    Place { center: Point { x, y }, caption, panel: Rect::around(panel, width, 0) }
}

/// Positions a node in one of two long columns. `half_rows` is its distance from the top, in halves of the pitch.
fn place_in_column(is_first: bool, half_rows: i64, arrangement: Arrangement) -> Place {
    let outward = if is_first { -1 } else { 1 };
    let (middle, pitch, (near, far), panel_offset, width) = match arrangement {
        Arrangement::Wide => (440, COLUMN_PITCH.0, (90, 170), 327, 214),
        _ => (180, COLUMN_PITCH.1, (28, 40), 122, 112),
    };
    // The column bulges outward, so that wires between its nodes pass beside those in between.
    let rows = model().ids().map(|_| 1).sum::<i64>().midpoint(1);
    let from_center = half_rows - rows;
    let x = middle + outward * (far - (far - near) * from_center.pow(2) / (rows - 1).pow(2));
    let y = half_rows * pitch / 2;
    let panel = Rect::around(Point { x: middle + outward * panel_offset, y }, width, 0);
    Place { center: Point { x, y }, caption: Side::Below, panel }
}

fn actor(drawing: &Drawing, id: NodeId, place: &Place) -> Actor {
    let node = model().node(id);
    let is_short = node.name.len() <= 3;
    let (silhouette, wide, narrow) = match node.shape {
        Shape::Server if is_short => (Silhouette::Disc, (64, 64), (44, 44)),
        Shape::Server => (Silhouette::Server, (72, 60), (48, 42)),
        Shape::Store => (Silhouette::Store, (64, 68), (44, 46)),
        Shape::Person => (Silhouette::Person, (56, 60), (42, 44)),
        Shape::Phone => (Silhouette::Phone, (42, 70), (30, 50)),
        Shape::Laptop => (Silhouette::Laptop, (84, 60), (58, 44)),
    };
    let actor = Actor::new(id, silhouette, place.center).size(drawing.pick(wide, narrow));
    let actor = actor.caption(place.caption).short_name(&node.name);
    if silhouette == Silhouette::Disc { actor } else { actor.name_outside() }
}

/// The fields of a node's panel. Its `entries` come third, as they do in the workbench's table.
fn fields(id: NodeId, state: &Json) -> Vec<Field> {
    let mut fields = shown(id, state);
    if let Some(Value::Array(entries)) = program::member(id, "entries", state.as_str()) {
        let value = entries.into_iter().map(|entry| entry["text"].clone()).collect();
        fields.insert(fields.len().min(2), Field { name: "log".to_owned(), value, is_durable: false });
    }
    fields
}

fn panel(drawing: &mut Drawing, moment: &Moment<'_, Exercise>, id: NodeId, place: &Place) {
    let change = moment.ghost.last_change.as_ref().filter(|(changed, _)| *changed == id);
    let before = change.map(|(_, state)| fields(id, state));
    let fields = fields(id, &moment.world.node(id).process.state);
    let (pitch, padding) = drawing.pick((31, 8), (24, 5));
    let rows = fields.iter().take(ROWS_MAX).map(|_| 1).sum::<i64>();
    if rows == 0 {
        return;
    }
    let height = rows * pitch + drawing.pick(6, 3);
    let away = drawing.pick(0, (place.panel.y - place.center.y).signum() * height / 2);
    let area = Rect::around(place.panel.center().offset(0, away), place.panel.width, height);
    drawing.region(area, drawing.color_of(id), Style::Soft);

    let has_overflow = fields.len() > ROWS_MAX;
    let listed = fields.iter().take(ROWS_MAX - usize::from(has_overflow));
    let mut y = area.center().y - (rows - 1) * pitch / 2;
    for field in listed {
        let row = Rect::around(Point { y, ..area.center() }, area.width - 2 * padding, 0);
        let earlier = before.as_ref().map(|before| before.iter().find(|earlier| earlier.name == field.name));
        let earlier =
            earlier.map(|earlier| earlier.map(|field| summary::parts(&field.value)).unwrap_or_default());
        field_row(drawing, id, field, earlier.as_deref(), row);
        y += pitch;
    }
    if has_overflow {
        let note = Token::note(format!("+{} in the Lab", fields.len() + 1 - ROWS_MAX));
        drawing.put(note.align(Align::Start), (area.x + padding, y));
    }
}

/// Draws a field's name and as many of its elements as fit. If the latest state change was at this node, `earlier`
/// lists the previous elements, so that new ones can be highlighted.
fn field_row(drawing: &mut Drawing, id: NodeId, field: &Field, earlier: Option<&[String]>, row: Rect) {
    let name = fitted(drawing, &field.name, row.width / 2, Token::note);
    let mut x =
        drawing.hold(id, name.key(format!("{}:", field.name)).align(Align::Start), (row.x, row.y)).right()
            + 6;
    let parts = summary::parts(&field.value);
    if parts.is_empty() {
        let empty = Token::note("–").key(format!("{} is empty", field.name));
        drawing.hold(id, empty.align(Align::Start), (x, row.y));
    }
    let style = if field.is_durable { Style::Solid } else { Style::Outline };
    for (index, part) in parts.iter().enumerate() {
        let more = |count: usize| Token::note(format!("+{count}")).align(Align::Start);
        let following = parts.len() - index - 1;
        let reserved = if following == 0 { 0 } else { drawing.size_of(&more(following)).0 + 3 };
        let room = row.right() - x - reserved;
        let chip = fitted(drawing, part, if index == 0 { room } else { row.width }, Token::chip);
        if index > 0 && drawing.size_of(&chip).0 > room {
            drawing.put(more(following + 1), (x, row.y));
            break;
        }
        let is_new = earlier.is_some_and(|earlier| !earlier.contains(part));
        let chip = chip.style(style).highlighted(is_new).key(format!("{} {part}", field.name));
        x = drawing.hold(id, chip.align(Align::Start), (x, row.y)).right() + 3;
    }
}

/// Creates a token for `text`, truncating the text until the token fits into `width`.
fn fitted(drawing: &Drawing, text: &str, width: i64, token: fn(String) -> Token) -> Token {
    let mut candidates =
        (2..=text.chars().count().clamp(2, 28)).rev().map(|length| token(summary::shortened(text, length)));
    candidates.find(|token| drawing.size_of(token).0 <= width).unwrap_or_else(|| token("…".to_owned()))
}

fn payload(transit: &Transit<'_, Json>, colors: &[Color]) -> Token {
    let color = colors[transit.from.index()];
    if let Some(label) = summary::label(transit.from, transit.to, transit.message) {
        return Token::chip(summary::shortened(&label, 16)).color(color);
    }
    let (kind, values) = summary::message(summary::shown_message(transit.from, transit.message));
    if values.is_empty() {
        return Token::chip(if kind.is_empty() { "empty".to_owned() } else { kind }).color(color);
    }
    let length = match values.len() {
        1 => 14,
        ..=summary::NAMED_VALUES_MAX => summary::NAMED_NUMBER_LENGTH,
        _ => 5,
    };
    let chips =
        values.iter().take(PAYLOAD_CHIPS_MAX).map(|value| Token::chip(summary::shortened(value, length)));
    let more = (values.len() > PAYLOAD_CHIPS_MAX).then(|| Token::note("…"));
    Token::row(chips.chain(more)).gap(2).color(color).message_label(kind)
}
