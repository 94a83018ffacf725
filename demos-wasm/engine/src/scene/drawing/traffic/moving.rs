//! Paints the moving messages of free play.
//!
//! A token travels on the right of its wire, so requests and replies have separate sides. It may pass over anything, and
//! therefore needs no search for room. Tokens that would cover each other on one side form a stack.

use std::cmp::Reverse;

use super::messages::{CROSS_SIZE, Message};
use crate::order::in_order;
use crate::put;
use crate::scene::drawing::elements::token::thousandths;
use crate::scene::drawing::links::network::Journey;
use crate::scene::drawing::paint::geometry::{AreaKind, Look, StrokeKind};
use crate::scene::drawing::paint::painter::{ORIGIN, Painter, TextStyle};
use crate::scene::drawing::{Color, Drawing, Fate, Icon, Point, Rect, Token};
use crate::scene::route::Route;
use crate::scene::{EventLog, Stage};
use crate::sim::Intervention;
use crate::view::Html;

const DOT_SIZE: i64 = 14;
/// The length of the trail behind a token.
const TRAIL_LENGTH: i64 = 22;
/// The maximum number of fragments that a stack shows.
const FRAGMENTS_MAX: usize = 5;

/// A message at its current position.
struct Mover<'a> {
    journey: &'a Journey,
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

impl<'a> Mover<'a> {
    fn new(journey: &'a Journey, row: Option<Token>, painter: &Painter<'_>) -> Self {
        let Journey { message, path, wall_at } = journey;
        let size = row
            .as_ref()
            .or(message.style.token.as_ref())
            .map_or((DOT_SIZE, DOT_SIZE), |token| painter.metrics.size(token, 100));

        let [from, to] = path.ends();
        let dx = (to.x - from.x).abs();
        let dy = (to.y - from.y).abs();
        let chord = from.distance(to).max(1);
        let reach = (size.0 * dx + size.1 * dy) / (2 * chord);
        let half_width = (size.0 * dy + size.1 * dx) / (2 * chord);

        let (share, has_stopped) = traveled(&painter.stage.log, journey);
        // The inset keeps a token that has just been sent from covering its sender.
        let inset = (reach * 750 / path.length()).min(350);
        let before_wall = wall_at.map_or(1_000, |wall| (wall - inset).max(0));
        let offset =
            if message.ends.is_some() { 0 } else { (half_width + 1).min(painter.metrics.pick(16, 12)) };
        let along = |share: i64| (inset + (1_000 - 2 * inset) * share / 1_000).min(before_wall);
        let mut progress = along(share);

        if let Some(paused_at) = pause_of_receiver(painter.stage, message) {
            // The token will wait for a long time, so it stops before it covers the node or its caption, if it still can.
            let area = |progress| Rect::around(path.beside(progress, offset), size.0, size.1);
            let is_clear = |progress: &i64| {
                painter.obstacles.iter().all(|obstacle| !obstacle.area.overlaps(area(*progress)))
            };
            let stop = (10..20).rev().map(|step| 50 * step).find(is_clear).unwrap_or(500);
            let (reached, _) = traveled(&EventLog { cursor: paused_at, ..painter.stage.log }, journey);
            progress = progress.min(stop.max(along(reached)));
        }

        let at = path.beside(progress, offset);
        let bounds = painter.bounds;
        let at = Point {
            x: at.x.min(bounds.width - size.0 / 2 - 2).max(size.0 / 2 + 2),
            y: at.y.min(bounds.height - size.1 / 2 - 2).max(size.1 / 2 + 2),
        };
        Self { journey, row, size, reach, progress, offset, at, has_stopped }
    }

    fn message(&self) -> &'a Message {
        &self.journey.message
    }

    fn token(&self) -> Option<&Token> {
        self.row.as_ref().or(self.message().style.token.as_ref())
    }

    /// Whether this message would hide another that travels the same way.
    fn covers(&self, other: &Self) -> bool {
        let way = |it: &Self| (it.message().from, it.message().to, it.message().fate == Fate::Lost);
        way(self) == way(other) && 10 * self.at.distance(other.at) < 8 * (self.reach + other.reach)
    }

    /// The text that travels with the message.
    fn label(&self, stage: &Stage<'_>, color: Color) -> (&'a str, Color) {
        let message = self.message();
        match (message.fate, &message.style.token) {
            (Fate::Lost, Some(_)) if self.has_stopped => ("lost", Color::Red),
            _ if message.is_delayed => ("delayed", Color::Gray),
            _ if message.is_duplicate => ("duplicate", Color::Gray),
            (Fate::InFlight(1_000), _) if stage.outage(message.to) == "paused" => ("waiting", Color::Gray),
            (_, token) => (token.as_ref().map_or("", |token| &token.message_label), color),
        }
    }
}

/// The payloads of a stack in one row, if there are several and all are fragments.
fn fragments(stack: &[Mover<'_>]) -> Option<Token> {
    let styles = stack.iter().map(|it| &it.message().style).filter(|it| it.token.is_some());
    let tokens: Vec<&Token> =
        styles.map(|it| it.token.as_ref().filter(|_| it.is_fragment)).collect::<Option<_>>()?;
    let more =
        (tokens.len() > FRAGMENTS_MAX).then(|| Token::note(format!("+{}", tokens.len() - FRAGMENTS_MAX)));
    (tokens.len() > 1).then(|| Token::row(tokens.into_iter().take(FRAGMENTS_MAX).cloned().chain(more)).gap(1))
}

/// If a message is on its way to a paused node, the end of the millisecond in which the pause began, in microseconds.
fn pause_of_receiver(stage: &Stage<'_>, message: &Message) -> Option<u64> {
    (message.is_in_flight() && stage.outage(message.to) == "paused").then_some(())?;
    let pause = stage.log.interventions.iter().rfind(|it| it.what == Intervention::Pause(message.to))?;
    Some((pause.at.0 + 1) * 1_000)
}

/// A token and its label in words, for the outline of a frame.
fn outline(token: &Token) -> String {
    if token.message_label.is_empty() {
        token.spoken()
    } else {
        format!("{} “{}”", token.spoken(), token.message_label)
    }
}

/// How far a message has traveled, in thousandths of its path, and whether it has reached the place of its loss.
fn traveled(log: &EventLog<'_>, Journey { message, wall_at, .. }: &Journey) -> (i64, bool) {
    let flight_min = log.view.flight_min;
    let (record, fate) = log.message(message.id).unzip();
    let sent_at = record.map_or(0, |record| record.sent_at.0 * 1_000);
    let share_of = |duration| match flight_min {
        0 => 1_000,
        _ => thousandths(log.cursor.saturating_sub(sent_at), duration),
    };
    // A token that outlasts a short flight spends the extra time near its receiver, which has already reacted.
    let prolonged = 1_000 - (1_000 - share_of(flight_min)).pow(3) / 1_000_000;
    match fate.unwrap_or(message.fate) {
        Fate::InFlight(_) if message.is_delayed => (500, false),
        Fate::InFlight(progress) => (progress.min(prolonged), false),
        Fate::Delivered => (prolonged, false),
        Fate::Lost => {
            let typical = log.scheduler.links().get(message.from, message.to).typical_delay();
            let lost_at = record.and_then(|record| log.records.get(record.ended_by?));
            let flown = lost_at.map_or(0, |step| (step.at.0 * 1_000).saturating_sub(sent_at));
            // The simulator loses a message at once if its link is cut, but its token still travels to the wall.
            let end = if flown == 0 { wall_at.unwrap_or(500) } else { thousandths(flown, typical) };
            let share = if flown == 0 { share_of(typical.max(flight_min)) } else { end };
            (share.min(end), share >= end)
        }
    }
}

impl Drawing {
    /// Paints the messages into the painter's current layer, and returns their trails, which go behind the actors.
    pub(crate) fn paint_moving(&self, painter: &mut Painter<'_>, journeys: &[&Journey]) -> Html {
        let movers = journeys.iter().map(|journey| Mover::new(journey, None, painter));
        let mut stacks: Vec<Vec<Mover<'_>>> = Vec::new();
        for mover in in_order(movers, |mover| (mover.message().style.prominence, mover.message().id.0)) {
            match stacks.iter_mut().find(|stack| stack[0].covers(&mover)) {
                Some(stack) => {
                    stack.push(mover);
                    if stack[0].message().style.is_fragment {
                        stack[0] = Mover::new(stack[0].journey, fragments(stack), painter);
                    }
                }
                None => stacks.push(vec![mover]),
            }
        }

        // Moving things may pass over anything, so the checks for overlap don't see their parts.
        let label_count = painter.labels.len();
        let area_count = painter.geometry.areas.len();
        let mut trails = Html::new();
        let mut written = vec![""];
        for stack in in_order(&stacks, |stack| Reverse(stack[0].message().style.prominence)) {
            let color = stack[0].message().color(self);
            trails.add(&painter.layer(|painter| painter.trail(&stack[0], color)));
            // The copies of a broadcast share one label.
            let label =
                Some(stack[0].label(painter.stage, color)).filter(|(text, _)| !written.contains(text));
            written.extend(label.map(|(text, _)| text));
            self.paint_stack(painter, stack, color, label);
        }
        painter.labels.truncate(label_count);
        painter.geometry.areas.truncate(area_count);

        for stack in &stacks {
            let top = &stack[0];
            for mover in stack {
                let Journey { message, path, .. } = mover.journey;
                let id = mover.message().id;
                let course = StrokeKind::Course { id, is_on_wire: message.ends.is_none() };
                painter.geometry.stroke(course, [path.ends()].into_iter());
                let kind = AreaKind::Moving(mover.message().id, mover.message().look());
                let area = Rect::around(top.at, top.size.0, top.size.1);
                painter.geometry.area(kind, area, || mover.token().map(outline).unwrap_or_default());
            }
        }

        trails
    }

    fn paint_stack(
        &self,
        painter: &mut Painter<'_>,
        stack: &[Mover<'_>],
        color: Color,
        label: Option<(&str, Color)>,
    ) {
        let top = &stack[0];
        let message = top.message();
        let in_flight: Vec<&Message> =
            stack.iter().map(Mover::message).filter(|message| message.look() == Look::InFlight).collect();
        let is_target = painter.stage.view.live && !painter.stage.awaits_node && !in_flight.is_empty();

        put!(painter.html, "<g class=\"message moving\"");
        match in_flight[..] {
            _ if painter.stage.awaits_node => put!(painter.html, " pointer-events=\"none\""),
            _ if !is_target => {}
            [only] => put!(painter.html, " data-do=\"message:{}\"", only.id.0),
            _ => put!(painter.html, " data-do=\"stack:{}:{}\"", message.from.code(), message.to.code()),
        }

        // A large target next to an actor would take the actor's clicks.
        let is_near = self.actors.iter().any(|actor| actor.body().grown(21).contains(top.at));
        painter.movable(&message.id.0.to_string(), top.at, None, &|painter| {
            if is_target {
                painter.circle("touch", Color::Ink, ORIGIN, if is_near { 12 } else { 22 });
            }

            match top.token() {
                // A token that stayed next to an actor would hide it.
                Some(token) if top.has_stopped && !is_near => {
                    painter
                        .message_token(&token.clone().faded(true).with_badge(Icon::CROSS, Color::Red), color);
                }
                _ if top.has_stopped => painter.badge(Icon::CROSS, Color::Red, ORIGIN, CROSS_SIZE * 3 / 4),
                Some(token) => painter.message_token(token, color),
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
    /// Paints what shows a message's direction: a short trail on a wire, or its whole path in a diagram.
    fn trail(&mut self, mover: &Mover<'_>, color: Color) {
        let (Journey { message, path, .. }, progress) = (mover.journey, mover.progress);
        if message.ends.is_some() {
            self.path("wire faulty", color, &path.data());
            return self.path("line", color, &path.until(progress).data());
        }
        let start = (progress - (mover.reach + TRAIL_LENGTH) * 1_000 / path.length()).max(0);
        let class = if message.style.token.is_some() { "trail" } else { "trail slight" };
        self.path(class, color, &Route::straight(path.beside(start, mover.offset), mover.at).data());
    }

    /// Writes the number of messages in a stack beside its top token, on the side that faces away from the wire.
    fn count(&mut self, top: &Mover<'_>, count: usize) {
        let (text, [from, to]) = (format!("×{count}"), top.journey.path.ends());
        let width = self.metrics.width(&text, true, 90);
        let distance = (top.size.0 + width) / 2 + 3;
        let is_left = top.at.x + distance + width / 2 > self.bounds.width
            || to.y > from.y && top.at.x > distance + width / 2;
        let style =
            TextStyle { font: self.metrics.font(90), color: Color::Ink, is_bold: true, class: "halo-text" };
        self.text(&text, Point { x: if is_left { -distance } else { distance }, y: 0 }, style);
    }

    /// Writes a label above or below a token, on the side that faces away from the wire if there is room.
    fn moving_label(&mut self, mover: &Mover<'_>, text: &str, color: Color) {
        let (font, Point { x, y }) = (self.metrics.font(90), mover.at);
        let (distance, half) = (mover.size.1 / 2 + font * 3 / 4, self.metrics.width(text, true, 90) / 2 + 2);
        let [from, to] = mover.journey.path.ends();
        let is_below = y < distance + font || to.x > from.x && y + distance + font < self.bounds.height;
        let at = Point {
            x: x.min(self.bounds.width - half).max(half) - x,
            y: if is_below { distance } else { -distance },
        };
        self.text(text, at, TextStyle { font, color, is_bold: true, class: "halo-text" });
    }
}
