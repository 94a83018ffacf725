//! Paints the moving messages of free play.
//!
//! A token travels on the right of its wire, so requests and replies have separate sides. It may pass over anything, and
//! therefore needs no search for room. Its label changes sides or is omitted where it would cover something. Tokens that
//! would cover each other on one side form a stack. After a flight that was too short to be seen, the token rests briefly
//! at its receiver, faded.

use std::cmp::Reverse;

use super::message_style::Prominence;
use super::messages::{CROSS_SIZE, MIDDLE, Message, covers_text};
use crate::order::in_order;
use crate::put;
use crate::scene::NodeStatus;
use crate::scene::drawing::elements::token::thousandths;
use crate::scene::drawing::links::network::RoutedMessage;
use crate::scene::drawing::paint::geometry::{AreaKind, Look, StrokeKind};
use crate::scene::drawing::paint::painter::{ORIGIN, Painter, TextStyle};
use crate::scene::drawing::{Color, Drawing, Fate, Icon, Point, Rect, Token};
use crate::scene::route::Route;
use crate::scene::{DrawContext, EventLog};
use crate::sim::Intervention;
use crate::time::SimTime;
use crate::view::Html;

const DOT_SIZE: i64 = 14;
/// The size of a dot on a direct path.
const SMALL_DOT_SIZE: i64 = 10;
/// The length of the trail behind a token.
const TRAIL_LENGTH: i64 = 22;
/// The maximum number of fragments that a stack shows.
const FRAGMENTS_MAX: usize = 5;

/// A message at its current position.
struct PlacedMessage<'a> {
    routed: &'a RoutedMessage,
    /// The fragments of the stack that this message leads, which replace its own token.
    row: Option<Token>,
    size: (i64, i64),
    /// The distance from the token's center to its edge, along the path.
    reach: i64,
    /// The position, in thousandths of the path.
    progress: i64,
    /// The distance to the right of the path.
    offset: i64,
    at: Point,
    /// Whether a lost message has reached the place of its loss.
    has_stopped: bool,
}

impl<'a> PlacedMessage<'a> {
    fn new(routed: &'a RoutedMessage, row: Option<Token>, painter: &Painter<'_>) -> Self {
        let RoutedMessage { message, path, wall_at } = routed;
        let size = row
            .as_ref()
            .or(message.style.token.as_ref())
            .map_or((DOT_SIZE, DOT_SIZE), |token| painter.metrics.size(token, 100));

        // Project the token's box onto the path's direction, and onto its normal.
        let [from, to] = path.ends();
        let (dx, dy) = ((to.x - from.x).abs(), (to.y - from.y).abs());
        let chord = from.distance(to).max(1);
        let reach = (size.0 * dx + size.1 * dy) / (2 * chord);
        let half_width = (size.0 * dy + size.1 * dx) / (2 * chord);

        // A message with ends of its own doesn't share its path, so only one on a wire keeps to the right.
        let offset =
            if message.ends.is_some() { 0 } else { (half_width + 1).min(painter.metrics.pick(16, 12)) };

        // The inset keeps a token that has just been sent from covering its sender.
        let inset = (reach * 750 / path.length()).min(350);
        let before_wall = wall_at.map_or(1_000, |wall| (wall - inset).max(0));
        let along = |share: i64| (inset + (1_000 - 2 * inset) * share / 1_000).min(before_wall);
        let (share, has_stopped) = traveled(&painter.context.log, routed);
        let head_start = message.style.head_start.unwrap_or(0);
        let mut progress = along(head_start + (1_000 - head_start) * share / 1_000);

        let area = |progress| Rect::around(path.beside(progress, offset), size.0, size.1);
        let is_clear = |progress: &i64| {
            painter.obstacles.iter().all(|obstacle| !obstacle.area.overlaps(area(*progress)))
        };
        if message.is_delayed {
            // The token stays for a long time, so it takes the nearest place where it covers nothing.
            let nearby = (0..8).flat_map(|step| [progress - 50 * step, progress + 50 * step]);
            progress =
                nearby.filter(|place| (0..=before_wall).contains(place)).find(is_clear).unwrap_or(progress);
        } else if let Some(paused_at) = pause_of_receiver(painter.context, message) {
            // The token will wait for a long time, so it stops before it covers the node or its caption. If it had passed that
            // point when the node was paused, it stays where it was.
            let mut second_half_backward = (10..20).rev().map(|twentieths| 50 * twentieths);
            let last_clear = second_half_backward.find(is_clear).unwrap_or(500);

            let (share_at_pause, _) = traveled(&EventLog { time: paused_at, ..painter.context.log }, routed);
            progress = progress.min(last_clear.max(along(share_at_pause)));
        }

        // Keep the whole token inside the picture.
        let at = path.beside(progress, offset);
        let bounds = painter.bounds;
        let at = Point {
            x: at.x.min(bounds.width - size.0 / 2 - 2).max(size.0 / 2 + 2),
            y: at.y.min(bounds.height - size.1 / 2 - 2).max(size.1 / 2 + 2),
        };
        Self { routed, row, size, reach, progress, offset, at, has_stopped }
    }

    fn message(&self) -> &'a Message {
        &self.routed.message
    }

    fn token(&self) -> Option<&Token> {
        self.row.as_ref().or(self.message().style.token.as_ref())
    }

    /// Whether this message would hide another that travels the same way. They may overlap by a fifth.
    fn covers(&self, other: &Self) -> bool {
        let way = |it: &Self| (it.message().from, it.message().to, it.message().look());
        way(self) == way(other) && 10 * self.at.distance(other.at) < 8 * (self.reach + other.reach)
    }

    /// The text that travels with the message.
    fn label(&self, context: &DrawContext<'_>, color: Color) -> (&'a str, Color) {
        let message = self.message();
        match (message.fate, &message.style.token) {
            (Fate::Lost, Some(_)) if self.has_stopped => ("lost", Color::Red),
            (Fate::Delivered, _) => ("", color),
            _ if message.is_delayed => ("delayed", Color::Gray),
            _ if message.is_duplicate => ("duplicate", Color::Gray),
            (Fate::InFlight(1_000), _) if context.node_status(message.to) == NodeStatus::Paused => {
                ("waiting", Color::Gray)
            }
            (_, token) => (token.as_ref().map_or("", |token| &token.message_label), color),
        }
    }
}

/// The payloads of a stack in one row, if there are several and all are fragments.
fn fragments(stack: &[PlacedMessage<'_>]) -> Option<Token> {
    let mut tokens = Vec::new();
    for style in stack.iter().map(|it| &it.message().style) {
        match &style.token {
            Some(token) if style.is_fragment => tokens.push(token.clone()),
            Some(_) => return None,
            // A dot has no payload.
            None => {}
        }
    }
    if tokens.len() < 2 {
        return None;
    }

    if tokens.len() > FRAGMENTS_MAX {
        let omitted = tokens.len() - FRAGMENTS_MAX;
        tokens.truncate(FRAGMENTS_MAX);
        tokens.push(Token::note(format!("+{omitted}")));
    }
    Some(Token::row(tokens).gap(1))
}

/// If a message is on its way to a paused node, the end of the millisecond in which the pause began.
fn pause_of_receiver(context: &DrawContext<'_>, message: &Message) -> Option<SimTime> {
    if !message.is_in_flight() || context.node_status(message.to) != NodeStatus::Paused {
        return None;
    }
    let pause = context.log.interventions.iter().rfind(|it| it.what == Intervention::Pause(message.to))?;
    Some(pause.at.time() + SimTime::from_millis(1))
}

/// A token and its label in words, for the outline of a frame.
fn outline(token: &Token) -> String {
    if token.message_label.is_empty() {
        token.accessible_text()
    } else {
        format!("{} “{}”", token.accessible_text(), token.message_label)
    }
}

/// How far a message has traveled, in thousandths of its path, and whether it has reached the place of its loss.
fn traveled(log: &EventLog<'_>, RoutedMessage { message, wall_at, .. }: &RoutedMessage) -> (i64, bool) {
    // The log may be that of an earlier time.
    let (record, fate) = log.message(message.id).unzip();
    match fate.unwrap_or(message.fate) {
        Fate::InFlight(_) if message.is_delayed => return (MIDDLE, false),
        Fate::InFlight(progress) => return (progress, false),
        Fate::Delivered => return (1_000, false),
        Fate::Lost => {}
    }
    if let Some(place) = message.place_of_loss(log) {
        return (place, true);
    }

    // The simulator loses a message at once if its link is cut, but its token still travels to the wall. Without a
    // running clock, it is there already.
    let end = wall_at.unwrap_or(MIDDLE);
    let Some(record) = record.filter(|_| log.view.flight_min > SimTime::ZERO) else { return (end, true) };
    let typical = log.scheduler.links().get(message.from, message.to).typical_delay();
    let elapsed = log.time.saturating_sub(record.sent_at.time());
    let share = thousandths(elapsed.micros(), typical.max(log.view.flight_min).micros());
    (share.min(end), share >= end)
}

/// Groups the messages that would cover each other. The most prominent, and then the oldest, is first, and is the one that is drawn.
fn form_stacks<'a>(
    routed_messages: &[&'a RoutedMessage],
    painter: &Painter<'_>,
) -> Vec<Vec<PlacedMessage<'a>>> {
    let all_placed = routed_messages.iter().map(|routed| PlacedMessage::new(routed, None, painter));

    let mut stacks: Vec<Vec<PlacedMessage<'a>>> = Vec::new();
    for placed in in_order(all_placed, |placed| (placed.message().style.prominence, placed.message().id.0)) {
        let Some(stack) = stacks.iter_mut().find(|stack| stack[0].covers(&placed)) else {
            stacks.push(vec![placed]);
            continue;
        };

        stack.push(placed);
        // A row of fragments is larger than one, so it is placed again.
        if stack[0].message().style.is_fragment {
            stack[0] = PlacedMessage::new(stack[0].routed, fragments(stack), painter);
        }
    }
    stacks
}

/// Records where each message of a stack is, for later labels, the picture's checks, and its outline.
fn record_geometry(stack: &[PlacedMessage<'_>], painter: &mut Painter<'_>) {
    let top = &stack[0];
    let area = Rect::around(top.at, top.size.0, top.size.1);
    if top.message().style.prominence == Prominence::Payload {
        painter.occupied.push(area);
    }

    for placed in stack {
        let RoutedMessage { message, path, .. } = placed.routed;
        let course = StrokeKind::Course { id: message.id, is_on_wire: message.ends.is_none() };
        painter.geometry.stroke(course, [path.ends()].into_iter());

        let kind = AreaKind::Moving(message.id, message.look());
        painter.geometry.area(kind, area, || placed.token().map(outline).unwrap_or_default());
    }
}

impl Drawing {
    /// Paints the messages into the painter's current layer, and returns their trails, which go behind the actors.
    pub(crate) fn paint_moving(&self, painter: &mut Painter<'_>, routed_messages: &[&RoutedMessage]) -> Html {
        let stacks = form_stacks(routed_messages, painter);
        let label_count = painter.labels.len();
        let area_count = painter.geometry.areas.len();

        // The most prominent stacks are painted last, so that they are on top.
        let mut trails = Html::new();
        for stack in in_order(&stacks, |stack| Reverse(stack[0].message().style.prominence)) {
            let top = &stack[0];
            let color = top.message().color(self);
            trails.add(&painter.layer(|painter| painter.trail(top, color)));

            // The copies of a broadcast share one label.
            let (text, text_color) = top.label(painter.context, color);
            let is_written = painter.labels[label_count..].iter().any(|(_, written)| written == text);
            let needs_label = !text.is_empty() && !is_written;
            self.paint_stack(painter, stack, color, needs_label.then_some((text, text_color)));
        }

        // Moving tokens may pass over anything, so hide them and their labels from the checks for overlap.
        painter.labels.truncate(label_count);
        painter.geometry.areas.truncate(area_count);
        for stack in &stacks {
            record_geometry(stack, painter);
        }

        trails
    }

    fn paint_stack(
        &self,
        painter: &mut Painter<'_>,
        stack: &[PlacedMessage<'_>],
        color: Color,
        label: Option<(&str, Color)>,
    ) {
        let top = &stack[0];
        let message = top.message();
        let in_flight: Vec<&Message> = stack
            .iter()
            .map(PlacedMessage::message)
            .filter(|message| message.look() == Look::InFlight)
            .collect();
        let is_delivered = message.fate == Fate::Delivered;
        let is_target = painter.context.view.live && !painter.context.awaits_node && !in_flight.is_empty();

        put!(painter.html, "<g class=\"message moving\"");
        match in_flight[..] {
            _ if painter.context.awaits_node => put!(painter.html, " pointer-events=\"none\""),
            _ if !is_target => {}
            [only] => put!(painter.html, " data-do=\"message:{}\"", only.id.0),
            _ => put!(painter.html, " data-do=\"stack:{}:{}\"", message.from.code(), message.to.code()),
        }

        // A large target next to an actor would take the actor's clicks.
        let is_near = self.actors.iter().any(|actor| actor.body().grown(21).contains(top.at));
        let is_on_caption = top.has_stopped
            && painter.context.node_status(message.to) == NodeStatus::Crashed
            && covers_text(painter, top.at, CROSS_SIZE * 3 / 8);
        painter.movable(&message.id.0.to_string(), top.at, None, &|painter| {
            if is_target {
                painter.circle("touch", Color::Ink, ORIGIN, if is_near { 12 } else { 22 });
            }

            match top.token() {
                // The receiver's caption says why, and the cross would hide it.
                _ if is_on_caption => {}
                // A token that stayed next to an actor would hide it.
                Some(token) if top.has_stopped && !is_near => {
                    painter
                        .message_token(&token.clone().faded(true).with_badge(Icon::CROSS, Color::Red), color);
                }
                _ if top.has_stopped => painter.badge(Icon::CROSS, Color::Red, ORIGIN, CROSS_SIZE * 3 / 4),
                Some(token) if is_delivered => painter.message_token(&token.clone().faded(true), color),
                // The badge says what the label would, which may have no room.
                Some(token) if message.is_delayed => {
                    painter.message_token(&token.clone().with_badge(Icon::PAUSE, Color::Gray), color);
                }
                Some(token) => painter.message_token(token, color),
                None if message.style.head_start.is_some() => {
                    painter.message_dot(message, color, SMALL_DOT_SIZE)
                }
                None => painter.message_dot(message, color, DOT_SIZE),
            }

            if stack.len() > 1 && top.row.is_none() && !top.has_stopped {
                painter.count(top, stack.len());
            }
            if let Some((text, color)) = label {
                painter.moving_label(top, text, color);
            }
        });
    }
}

impl Painter<'_> {
    /// Paints what shows a message's direction: a short trail on a wire, its whole path in a diagram, or a pale arrow once
    /// it has arrived.
    fn trail(&mut self, placed: &PlacedMessage<'_>, color: Color) {
        let (RoutedMessage { message, path, .. }, progress) = (placed.routed, placed.progress);
        if message.style.head_start.is_some()
            && (message.style.token.is_none() || message.fate == Fate::Delivered)
        {
            return;
        }
        if message.fate == Fate::Delivered {
            self.path("line faint", color, &path.data());
            return self.arrowhead("line faint", color, path.last().control, path.last().to);
        }
        if message.ends.is_some() {
            self.path("wire faulty", color, &path.data());
            return self.path("line", color, &path.until(progress).data());
        }
        let start = (progress - (placed.reach + TRAIL_LENGTH) * 1_000 / path.length()).max(0);
        let class = if message.style.token.is_some() { "trail" } else { "trail slight" };
        self.path(class, color, &Route::straight(path.beside(start, placed.offset), placed.at).data());
    }

    /// Writes the number of messages in a stack beside its top token, on the side that faces away from the wire. The
    /// number comes first, because “×2” resembles the write `x=2`.
    fn count(&mut self, top: &PlacedMessage<'_>, count: usize) {
        let (text, [from, to]) = (format!("{count}×"), top.routed.path.ends());
        let width = self.metrics.width(&text, true, 90);
        let distance = (top.size.0 + width) / 2 + 3;

        // A token that moves down is on the left of its wire.
        let fits_right = top.at.x + distance + width / 2 <= self.bounds.width;
        let fits_left = top.at.x > distance + width / 2;
        let is_left = !fits_right || (to.y > from.y && fits_left);

        let x = if is_left { -distance } else { distance };
        self.text_beside_token(&text, [x, -x].map(|x| Point { x, y: 0 }), Color::Ink);
    }

    /// Writes a label above or below a token, on the side that faces away from the wire if there is room.
    fn moving_label(&mut self, placed: &PlacedMessage<'_>, text: &str, color: Color) {
        let (font, Point { x, y }) = (self.metrics.font(90), placed.at);
        let (distance, half) = (placed.size.1 / 2 + font * 3 / 4, self.metrics.width(text, true, 90) / 2 + 2);
        let [from, to] = placed.routed.path.ends();

        // A token that moves right is below its wire.
        let fits_above = y >= distance + font;
        let fits_below = y + distance + font < self.bounds.height;
        let is_below = !fits_above || (to.x > from.x && fits_below);

        let x = x.min(self.bounds.width - half).max(half) - x;
        let y = if is_below { distance } else { -distance };
        self.text_beside_token(text, [y, -y].map(|y| Point { x, y }), color);
    }

    /// Writes text at the first of two offsets from the current token where it covers no fixed element and no other text.
    fn text_beside_token(&mut self, text: &str, offsets: [Point; 2], color: Color) {
        let (font, width) = (self.metrics.font(90), self.metrics.width(text, true, 90));
        let places = offsets.map(|at| (at, Rect::around(self.origin.offset(at.x, at.y), width, font)));
        let is_clear =
            |area: Rect| self.is_free(area) && !self.labels.iter().any(|(other, _)| other.overlaps(area));
        if let Some((at, area)) = places.into_iter().find(|(_, area)| is_clear(*area)) {
            self.text(text, at, TextStyle { font, color, is_bold: true, class: "halo-text" });
            self.occupied.push(area);
        }
    }
}
