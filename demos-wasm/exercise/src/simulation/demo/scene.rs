//! Draws the scene for any exercise, with the nodes on a ring and each node's state on a panel.

use demos_engine::figure::Moment;
use demos_engine::scene::Scene;
use demos_engine::scene::drawing::{
    Actor, Align, Color, Drawing, Part, Silhouette, Style, Token, Transit, Wire,
};
use demos_engine::sim::NodeId;
use serde_json::Value;

use super::buttons::Buttons;
use crate::model::json::Json;
use crate::model::summary::{self, Field, shown};
use crate::model::{Shape, model};
use crate::simulation::demo::Exercise;

const ROWS_MAX: usize = 4;
/// The maximum number of messages that show their content. The others are dots.
const PAYLOADS_MAX: usize = 40;
const PAYLOAD_CHIPS_MAX: usize = 4;
/// The maximum number of nodes whose panels fit next to them. The panels of more nodes form a table.
const COMPACT_NODES_MAX: usize = 6;
/// The maximum number of nodes whose wires are all drawn. With more, a wire appears only while it is in use.
const WIRED_NODES_MAX: usize = 5;
/// The height that a column of panels has in a wide drawing.
const COLUMN_HEIGHT: i64 = 380;
const TABLE_COLUMNS: usize = 3;
/// The width that a row of panels has in a narrow drawing.
const ROW_WIDTH: i64 = 342;
/// The space between panels, and between the elements of a field.
const GAP: i64 = 4;
/// The name of the space for the ring.
const RING: &str = "ring";

pub(crate) fn draw(moment: &Moment<'_, Exercise>) -> Scene {
    let ids: Vec<NodeId> = model().ids().collect();
    let mut drawing =
        if ids.len() <= COMPACT_NODES_MAX { compact(moment, &ids) } else { table(moment, &ids) };

    for &a in &ids {
        for &b in ids.iter().filter(|b| a < **b) {
            drawing.wire(Wire::new(a, b).quiet(ids.len() > WIRED_NODES_MAX));
        }
    }

    let colors: Vec<Color> = ids.iter().map(|id| drawing.color_of(*id)).collect();
    let labeled = Vec::from_iter(moment.messages().take(PAYLOADS_MAX).map(|transit| transit.id));
    drawing.traffic(moment.messages(), 1, |transit| {
        if labeled.contains(&transit.id) { Some(payload(transit, &colors)) } else { None }
    });
    drawing.into()
}

fn count<T>(items: &[T]) -> i64 {
    i64::try_from(items.len()).unwrap_or(i64::MAX)
}

/// Puts the ring between two groups of panels, which are columns in a wide drawing and rows in a narrow one.
fn compact(moment: &Moment<'_, Exercise>, ids: &[NodeId]) -> Drawing {
    let (first, second) = ids.split_at((ids.len() / 2).max(1).min(ids.len()));
    let drawing = moment.drawing();

    // In a wide drawing, a column of full panels needs additional height even without its buttons.
    let column_height = |group: &[NodeId]| group.iter().map(|id| panel_height(&drawing, *id)).sum::<i64>();
    let panel_room = (column_height(first).max(column_height(second)) - COLUMN_HEIGHT).max(0);
    let first_room = room_for_buttons(&drawing, first);
    let second_room = room_for_buttons(&drawing, second);
    let height = drawing.bounds().height;
    // Columns are side by side, so the taller one decides, and its room includes `panel_room`. Rows add up.
    let wide_button_room = first_room.max(second_room) - panel_room;
    let narrow_button_room = first_room + second_room;
    let mut drawing = drawing
        .with_height(height + panel_room, height)
        .with_room_for_buttons(wide_button_room, narrow_button_room);

    let panels = |group: &[NodeId]| {
        let width = panel_width(&drawing, group);
        let with_buttons = |id: &NodeId| {
            let buttons = Buttons::new(&drawing, *id, width).rows(moment);
            let panel = panel(&drawing, moment, *id, width, None);
            if buttons.is_empty() { panel } else { Part::column([panel].into_iter().chain(buttons)).gap(GAP) }
        };
        Part::cross_flow(group.iter().map(with_buttons)).gap(GAP).evenly().grow(1)
    };
    let layout = Part::flow([panels(first), Part::space().named(RING).grow(2), panels(second)]).gap(GAP);
    drawing.arrange(layout);

    // The ring runs clockwise, so it passes one of the groups in reverse.
    let clockwise: Vec<NodeId> = drawing.pick(
        first.iter().rev().chain(second).copied().collect(),
        first.iter().chain(second.iter().rev()).copied().collect(),
    );
    // Turn the ring so that the first group's nodes are centered on the side that has their panels.
    let half_arc = (count(first) - 1) * 180 / count(ids).max(1);
    let degrees = drawing.pick(270, 0) - half_arc;
    let padding = drawing.pick((16, 44), (60, 10));
    ring(&mut drawing, &clockwise, degrees, padding);
    drawing
}

fn panel_width(drawing: &Drawing, group: &[NodeId]) -> i64 {
    drawing.pick(208, (ROW_WIDTH / count(group).max(1) - GAP).min(240))
}

/// The additional height that a group needs with its buttons. It depends only on the initial states, so it is constant during a run.
fn room_for_buttons(drawing: &Drawing, group: &[NodeId]) -> i64 {
    let bare_height = |id: &NodeId| panel_height(drawing, *id);
    let height_with_buttons =
        |id: &NodeId| bare_height(id) + Buttons::new(drawing, *id, panel_width(drawing, group)).height();
    let tallest = |height: &dyn Fn(&NodeId) -> i64| group.iter().map(height).max().unwrap_or(0);

    // A narrow drawing has room for full panels. Buttons can use what is left of it, unless the reader's code can add fields.
    let has_show = |id: &NodeId| model().node(*id).functions.iter().any(|name| name == "show");
    let available = if group.iter().all(has_show) {
        height_of_rows(drawing, ROWS_MAX + 1)
    } else {
        tallest(&bare_height)
    };
    let wide_excess = group.iter().map(height_with_buttons).sum::<i64>() - COLUMN_HEIGHT;
    let narrow_excess = tallest(&height_with_buttons) - available;
    drawing.pick(wide_excess, narrow_excess).max(0)
}

/// The height of a node's panel in its initial state.
fn panel_height(drawing: &Drawing, id: NodeId) -> i64 {
    height_of_rows(drawing, fields(id, &model().node(id).state).len().min(ROWS_MAX + 1))
}

fn height_of_rows(drawing: &Drawing, rows: usize) -> i64 {
    i64::try_from(rows).unwrap_or(0) * (row_height(drawing) + 2) + 12
}

fn row_height(drawing: &Drawing) -> i64 {
    drawing.pick(28, 22)
}

/// Puts the ring beside a table of panels, or above it in a narrow drawing. That leaves no room for buttons, so the player lists
/// the requests.
fn table(moment: &Moment<'_, Exercise>, ids: &[NodeId]) -> Drawing {
    let rows: Vec<&[NodeId]> = ids.chunks(TABLE_COLUMNS).collect();
    let ring_height = 220;
    let wide_height = count(&rows) * 154;
    let narrow_height = ring_height + count(&rows) * 116;
    let mut drawing = moment.drawing().with_height(wide_height, narrow_height);

    let (width, height) = drawing.pick((164, 148), (110, 112));
    let cell = |id: &NodeId| {
        let title = fitted(&drawing, &model().node(*id).name, width - 16, |name| Token::text(name).bold());
        panel(&drawing, moment, *id, width, Some(title)).min_size((width, height))
    };
    let panels = Part::grid(rows.iter().map(|row| Part::row(row.iter().map(cell)).gap(GAP))).gap(GAP);
    drawing.arrange(Part::flow([Part::space().named(RING).grow(1), panels]));

    let padding = drawing.pick((8, 28), (32, 20));
    ring(&mut drawing, ids, 0, padding);
    drawing
}

/// Fills the space that the panels have left for the ring.
fn ring(drawing: &mut Drawing, clockwise: &[NodeId], degrees: i64, (across, down): (i64, i64)) {
    let Some(area) = drawing.area(RING) else { return };
    let is_small = drawing.pick(clockwise.len() > COMPACT_NODES_MAX, true);
    let actors = clockwise.iter().map(|id| actor(*id, is_small));
    drawing.arrange_in(area, Part::ring(actors, degrees).padding(across, down));
}

fn actor(id: NodeId, is_small: bool) -> Actor {
    let node = model().node(id);
    let is_short = node.name.len() <= 3;
    let (silhouette, large, small) = match node.shape {
        Shape::Server if is_short => (Silhouette::Disc, (64, 64), (44, 44)),
        Shape::Server => (Silhouette::Server, (72, 60), (48, 42)),
        Shape::Store => (Silhouette::Store, (64, 68), (44, 46)),
        Shape::Person => (Silhouette::Person, (56, 60), (42, 44)),
        Shape::Phone => (Silhouette::Phone, (42, 70), (30, 50)),
        Shape::Laptop => (Silhouette::Laptop, (84, 60), (58, 44)),
    };

    let actor = Actor::of(id, silhouette).size(if is_small { small } else { large }).short_name(&node.name);
    if silhouette == Silhouette::Disc { actor } else { actor.name_outside() }
}

/// The fields of a node's panel. Its `entries` come third, as they do in the workbench's table.
fn fields(id: NodeId, state: &Json) -> Vec<Field> {
    let mut fields = shown(id, state);
    if let Some(Value::Array(entries)) = summary::member(id, "entries", state.as_str()) {
        let value = entries.into_iter().map(|entry| entry["text"].clone()).collect();
        fields.insert(fields.len().min(2), Field { name: "log".to_owned(), value, is_durable: false });
    }
    fields
}

/// A node's first few fields in a frame. If the run's latest change was at this node, new elements are highlighted.
fn panel(
    drawing: &Drawing,
    moment: &Moment<'_, Exercise>,
    id: NodeId,
    width: i64,
    title: Option<Token>,
) -> Part {
    let change = moment.ghost.last_change.as_ref().filter(|(changed, _)| *changed == id);
    let before = change.map(|(_, state)| fields(id, state));
    let fields = fields(id, &moment.world.node(id).process.state);

    // Only a panel in a table has a title. Its height is fixed, so the note about further fields replaces one field.
    let is_in_table = title.is_some();
    let count = if fields.len() > ROWS_MAX && is_in_table { ROWS_MAX - 1 } else { ROWS_MAX };
    let row_width = width - drawing.pick(16, 12);

    let mut rows: Vec<Part> = Vec::new();
    let mut add_row = |row: Part| rows.push(row.align(Align::Start, Align::Center));
    if let Some(title) = title {
        add_row(title.into());
    }
    for field in fields.iter().take(count) {
        let earlier = before.as_ref().map(|before| elements_of(before, &field.name));
        add_row(field_row(drawing, field, earlier.as_deref(), row_width));
    }
    if fields.len() > count {
        add_row(Token::note(format!("+{} in the Lab", fields.len() - count)).into());
    }

    if rows.is_empty() {
        return Part::space();
    }
    let panel = Part::column(rows).gap(2).padding(8, 4).min_size((width, 0));
    panel.framed(drawing.color_of(id), Style::Soft).held_by(id)
}

/// The elements of the field with this name, or none if there is no such field.
fn elements_of(fields: &[Field], name: &str) -> Vec<String> {
    let field = fields.iter().find(|field| field.name == name);
    field.map(|field| summary::parts(&field.value)).unwrap_or_default()
}

/// A field's name and as many of its elements as fit in `width`. If the latest state change was at this node, `earlier`
/// lists the previous elements, so that new ones can be highlighted.
fn field_row(drawing: &Drawing, field: &Field, earlier: Option<&[String]>, width: i64) -> Part {
    let name = fitted(drawing, &field.name, width / 2, Token::note).key(format!("{}:", field.name));
    let mut room = width - drawing.size_of(&name).0 - GAP;
    let mut row = vec![name];

    let parts = summary::parts(&field.value);
    if parts.is_empty() {
        row.push(Token::note("–").key(format!("{} is empty", field.name)));
    }

    let style = if field.is_durable { Style::Solid } else { Style::Outline };
    let more = |count: usize| Token::note(format!("+{count}")).key(format!("{} has more", field.name));
    for (index, part) in parts.iter().enumerate() {
        // Leave room for the count of the following elements, in case the next one doesn't fit.
        let following = parts.len() - index - 1;
        let reserved = if following == 0 { 0 } else { drawing.size_of(&more(following)).0 + GAP };

        // The first element is shortened until it fits. A later one that doesn't fit ends the row.
        let chip = fitted(drawing, part, if index == 0 { room - reserved } else { width }, Token::chip);
        if index > 0 && drawing.size_of(&chip).0 > room - reserved {
            row.push(more(following + 1));
            break;
        }

        room -= drawing.size_of(&chip).0 + GAP;
        let is_new = earlier.is_some_and(|earlier| !earlier.contains(part));
        row.push(chip.style(style).highlighted(is_new).key(format!("{} {part}", field.name)));
    }

    Part::row(row).gap(GAP).min_size((0, row_height(drawing)))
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
    let more = if values.len() > PAYLOAD_CHIPS_MAX { Some(Token::note("…")) } else { None };
    Token::row(chips.chain(more)).gap(2).color(color).message_label(kind)
}
