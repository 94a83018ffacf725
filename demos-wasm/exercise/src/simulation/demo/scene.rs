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
    drawing.traffic(moment.messages(), 1, |it| labeled.contains(&it.id).then(|| payload(it, &colors)));
    drawing.into()
}

fn count<T>(items: &[T]) -> i64 {
    i64::try_from(items.len()).unwrap_or(i64::MAX)
}

/// Puts the ring between two groups of panels, which are columns in a wide drawing and rows in a narrow one.
fn compact(moment: &Moment<'_, Exercise>, ids: &[NodeId]) -> Drawing {
    let (first, second) = ids.split_at((ids.len() / 2).max(1).min(ids.len()));
    let drawing = moment.drawing();
    let rooms = [first, second].map(|group| room_for_buttons(&drawing, group));
    let mut drawing = drawing.with_room_for_buttons(rooms[0].max(rooms[1]), rooms[0] + rooms[1]);
    let panels = |group: &[NodeId]| {
        let width = panel_width(&drawing, group);
        let with_buttons = |id: &NodeId| {
            let buttons = Buttons::new(&drawing, *id, width).rows(moment);
            let panel = panel(&drawing, moment, *id, width, None);
            if buttons.is_empty() { panel } else { Part::column([panel].into_iter().chain(buttons)).gap(4) }
        };
        Part::cross_flow(group.iter().map(with_buttons)).gap(4).evenly().grow(1)
    };
    // The ring runs clockwise, so it passes one of the groups in reverse.
    let clockwise: Vec<NodeId> = drawing.pick(
        first.iter().rev().chain(second).copied().collect(),
        first.iter().chain(second.iter().rev()).copied().collect(),
    );
    let degrees = drawing.pick(270, 0) - (count(first) - 1) * 180 / count(ids).max(1);
    let layout = Part::flow([panels(first), Part::space().named(RING).grow(2), panels(second)]).gap(4);
    drawing.arrange(layout);
    let padding = drawing.pick((16, 44), (60, 10));
    ring(&mut drawing, &clockwise, degrees, padding);
    drawing
}

fn panel_width(drawing: &Drawing, group: &[NodeId]) -> i64 {
    drawing.pick(208, (342 / count(group).max(1) - 4).min(240))
}

/// The additional height that the buttons of a group need. It depends only on the initial states, so it is constant during a run.
fn room_for_buttons(drawing: &Drawing, group: &[NodeId]) -> i64 {
    let height = |rows: usize| i64::try_from(rows).unwrap_or(0) * (row_height(drawing) + 2) + 12;
    let panel = |id: &NodeId| height(fields(*id, &model().node(*id).state).len().min(ROWS_MAX + 1));
    let whole = |id: &NodeId| panel(id) + Buttons::new(drawing, *id, panel_width(drawing, group)).height();
    let tallest = |height: &dyn Fn(&NodeId) -> i64| group.iter().map(height).max().unwrap_or(0);

    // A narrow drawing has room for full panels. Buttons can use what is left of it, unless the reader's code can add fields.
    let has_show = |id: &NodeId| model().node(*id).functions.iter().any(|name| name == "show");
    let available = if group.iter().all(has_show) { height(ROWS_MAX + 1) } else { tallest(&panel) };
    drawing.pick(group.iter().map(whole).sum::<i64>() - COLUMN_HEIGHT, tallest(&whole) - available).max(0)
}

fn row_height(drawing: &Drawing) -> i64 {
    drawing.pick(28, 22)
}

/// Puts the ring beside a table of panels, or above it in a narrow drawing. That leaves no room for buttons, so the player lists
/// the requests.
fn table(moment: &Moment<'_, Exercise>, ids: &[NodeId]) -> Drawing {
    let rows: Vec<&[NodeId]> = ids.chunks(TABLE_COLUMNS).collect();
    let mut drawing = moment.drawing().with_height(count(&rows) * 154, 220 + count(&rows) * 116);
    let (width, height) = drawing.pick((164, 148), (110, 112));
    let cell = |id: &NodeId| {
        let title = fitted(&drawing, &model().node(*id).name, width - 16, |name| Token::text(name).bold());
        panel(&drawing, moment, *id, width, Some(title)).min_size((width, height))
    };
    let panels = Part::grid(rows.iter().map(|row| Part::row(row.iter().map(cell)).gap(4))).gap(4);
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
    // A panel in a table has a fixed height, so the note about further fields takes the place of one.
    let count = ROWS_MAX - usize::from(fields.len() > ROWS_MAX && title.is_some());
    let row = |field: &Field| {
        let earlier = before.as_ref().map(|before| before.iter().find(|earlier| earlier.name == field.name));
        let earlier =
            earlier.map(|earlier| earlier.map(|field| summary::parts(&field.value)).unwrap_or_default());
        field_row(drawing, field, earlier.as_deref(), width - drawing.pick(16, 12))
    };
    let more = (fields.len() > count).then(|| Token::note(format!("+{} in the Lab", fields.len() - count)));
    let listed = fields.iter().take(count).map(row);
    let rows = title.map(Part::from).into_iter().chain(listed).chain(more.map(Part::from));
    let rows: Vec<Part> = rows.map(|row| row.align(Align::Start, Align::Center)).collect();
    if rows.is_empty() {
        return Part::space();
    }
    let panel = Part::column(rows).gap(2).padding(8, 4).min_size((width, 0));
    panel.framed(drawing.color_of(id), Style::Soft).held_by(id)
}

/// A field's name and as many of its elements as fit in `width`. If the latest state change was at this node, `earlier`
/// lists the previous elements, so that new ones can be highlighted.
fn field_row(drawing: &Drawing, field: &Field, earlier: Option<&[String]>, width: i64) -> Part {
    let name = fitted(drawing, &field.name, width / 2, Token::note).key(format!("{}:", field.name));
    let mut room = width - drawing.size_of(&name).0 - 4;
    let (mut row, parts) = (vec![name], summary::parts(&field.value));
    if parts.is_empty() {
        row.push(Token::note("–").key(format!("{} is empty", field.name)));
    }
    let style = if field.is_durable { Style::Solid } else { Style::Outline };
    let more = |count: usize| Token::note(format!("+{count}")).key(format!("{} has more", field.name));
    for (index, part) in parts.iter().enumerate() {
        let following = parts.len() - index - 1;
        let reserved = if following == 0 { 0 } else { drawing.size_of(&more(following)).0 + 4 };
        let chip = fitted(drawing, part, if index == 0 { room - reserved } else { width }, Token::chip);
        if index > 0 && drawing.size_of(&chip).0 > room - reserved {
            row.push(more(following + 1));
            break;
        }
        room -= drawing.size_of(&chip).0 + 4;
        let is_new = earlier.is_some_and(|earlier| !earlier.contains(part));
        row.push(chip.style(style).highlighted(is_new).key(format!("{} {part}", field.name)));
    }
    Part::row(row).gap(4).min_size((0, row_height(drawing)))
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
