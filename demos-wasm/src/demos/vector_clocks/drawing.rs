//! The drawing: a space-time diagram in which each event is shown as its vector timestamp. Time runs to the right, or
//! downward on a phone.

use super::clock::{PROCESSES, Vector};
use super::ghost::{GhostState, Kind, name};
use super::node::Message;
use super::{ANN, BEN, CARA, COLORS, EVERYONE, VectorClocks, worksheet};
use crate::figure::Moment;
use crate::scene::Scene;
use crate::scene::drawing::{
    Actor, Align, Color, Drawing, Fate, Icon, Line, Point, Rect, Side, Silhouette, Style, Token, Transit,
    Wire,
};
use crate::sim::{Intervention, NodeId, TimedIntervention};

/// The number of visible steps on the time axis.
const SLOTS: i64 = 7;
/// The maximum number of messages that are drawn with their vector timestamps. Any further messages are drawn as dots.
const PAYLOADS_MAX: usize = 3;

pub(super) fn draw(moment: &Moment<'_, VectorClocks>) -> Scene {
    let ghost = moment.ghost;
    let mut drawing = moment.drawing().with_height(420, 440);
    let messages = undelivered(moment);
    let mut diagram = Diagram { ghost, slots: slots(ghost), resent: resent(moment), first: 0 };
    let arrivals = messages.iter().map(|(_, transit)| diagram.arrival(transit.to));
    // A wall needs a slot after the last arrow that it must not cross.
    let is_broken = moment.log.scheduler().links().any_broken();
    let walls = [ANN, BEN].into_iter().filter_map(|lane| diagram.last_crossing(lane));
    let walls = walls.filter(|_| is_broken).map(|slot| slot + 1);
    let last = arrivals.chain(walls).chain(diagram.slots.last().copied()).max().unwrap_or(0);
    diagram.first = (last + 1 - SLOTS).max(0);

    for process in EVERYONE {
        diagram.lane(&mut drawing, process);
        drawing.describe(format!("{process}’s clock is {}", moment.world.node(process).disk.clock));
    }
    diagram.links(&mut drawing);
    for (index, (send, transit)) in messages.iter().enumerate() {
        let [from, to] = diagram.ends(&drawing, *send, transit.to, diagram.arrival(transit.to));
        // No event is in the way yet, so a narrow drawing has room to reach the receiver's lane.
        let to = drawing.pick(to, to.offset(50 * (to.x - from.x).signum(), 16));
        // The payload starts a little way along the arrow, so that it stays clear of the event that sent it.
        let start = from.towards(to, 150);
        if index < PAYLOADS_MAX {
            let color = drawing.color_of(transit.from);
            drawing.line(Line::new(from, to).color(color).dashed());
            let payload = vector(ghost.events[*send].timestamp).color(color).key(name(*send));
            let label = if is_retransmission(moment, transit) { "resent" } else { "" };
            let payload = payload.message_label(label);
            drawing.message_between(transit, Some(payload), start, to);
        } else if transit.fate != Fate::Lost {
            drawing.message_between(transit, None, from, to);
        }
    }
    worksheet::draw(&mut drawing, moment);
    drawing.into()
}

fn vector(vector: Vector) -> Token {
    let cell = |(color, count): (Color, u64)| {
        Token::chip(count.to_string()).color(color).style(if count == 0 { Style::Soft } else { Style::Solid })
    };
    Token::row(COLORS.into_iter().zip(vector.0).map(cell)).gap(2)
}

/// Returns the messages that are in flight or lost, each with the index of the event that sent it. Retransmissions of a
/// message that is already listed or received are omitted.
fn undelivered<'a>(moment: &Moment<'a, VectorClocks>) -> Vec<(usize, Transit<'a, Message>)> {
    let mut messages: Vec<(usize, Transit<'a, Message>)> = Vec::new();
    // A loss is drawn at the wall if there is one, which would blame a partition for an earlier loss.
    let is_cut =
        |it: &&TimedIntervention| matches!(it.what, Intervention::Cut(..) | Intervention::Partition(_));
    let latest_cut = moment.log.interventions().iter().rfind(is_cut).map(|it| it.step);
    let is_shown = |it: &Transit<'_, Message>| match it.fate {
        Fate::Lost => it.ended_step >= latest_cut,
        fate => fate != Fate::Delivered,
    };
    for transit in moment.messages().filter(is_shown) {
        let Message::Data(number, _) = *transit.message else { continue };
        let Some(send) = moment.ghost.send_of(number) else { continue };
        let is_new = !moment.ghost.is_received(send) && messages.iter().all(|(shown, _)| *shown != send);
        if is_new || (transit.is_duplicate && transit.fate != Fate::Lost) {
            messages.push((send, transit));
        }
    }
    messages
}

/// Returns whether a message is a retransmission: an earlier step sent the same data.
fn is_retransmission(moment: &Moment<'_, VectorClocks>, transit: &Transit<'_, Message>) -> bool {
    moment
        .messages()
        .any(|it| it.message == transit.message && it.sent_step < transit.sent_step && !transit.is_duplicate)
}

/// Returns the recent receive events whose message arrived only as a retransmission.
fn resent(moment: &Moment<'_, VectorClocks>) -> Vec<usize> {
    let delivered = || moment.messages().filter(|it| it.fate == Fate::Delivered);
    let receipts = delivered().filter_map(|transit| {
        let Message::Data(number, _) = *transit.message else { return None };
        let is_first =
            delivered().all(|it| it.message != transit.message || it.ended_step >= transit.ended_step);
        let receipt = Kind::Receive(moment.ghost.send_of(number)?);
        let event = moment.ghost.events.iter().rposition(|event| event.kind == receipt)?;
        (is_first && is_retransmission(moment, &transit)).then_some(event)
    });
    receipts.collect()
}

/// The position of each event on the time axis. Every event has its own slot, so the events' names are in order.
fn slots(ghost: &GhostState) -> Vec<i64> {
    let mut slots: Vec<i64> = Vec::with_capacity(ghost.events.len());
    for event in &ghost.events {
        slots.push(next_slot(&slots, event.previous));
    }
    slots
}

/// The first free slot that leaves room after a process's `previous` event. Later events may have wider vectors.
fn next_slot(slots: &[i64], previous: Option<usize>) -> i64 {
    let room = if slots.len() < 10 { 2 } else { 3 };
    let after_previous = previous.map_or(0, |previous| slots[previous] + room);
    after_previous.max(slots.last().map_or(0, |last| last + 1))
}

/// Converts a position along the time axis and across the lanes to a point in the current layout.
fn point(drawing: &Drawing, along: i64, across: i64) -> Point {
    drawing.pick((along, across), (across, along)).into()
}

fn across(drawing: &Drawing, process: NodeId) -> i64 {
    let lane = i64::from(process.0);
    drawing.pick(78 + 128 * lane, 60 + 120 * lane)
}

struct Diagram<'a> {
    ghost: &'a GhostState,
    slots: Vec<i64>,
    /// The receive events whose message arrived as a retransmission.
    resent: Vec<usize>,
    /// The index of the first visible slot on the time axis.
    first: i64,
}

impl Diagram<'_> {
    fn along(&self, drawing: &Drawing, slot: i64) -> i64 {
        let slot = slot - self.first;
        drawing.pick(140 + 70 * slot, 74 + 35 * slot)
    }

    /// Returns the slot in which process `to` would receive the message from event `send` if it arrived now.
    fn arrival(&self, to: NodeId) -> i64 {
        next_slot(&self.slots, self.ghost.latest(to))
    }

    /// Whether an event has scrolled out of the diagram.
    fn is_hidden(&self, event: usize) -> bool {
        self.slots[event] < self.first
    }

    /// Returns the endpoints of a message's arrow. If the send event is hidden, the arrow starts between the lanes,
    /// because it would otherwise seem to come from a later event.
    fn ends(&self, drawing: &Drawing, send: usize, to: NodeId, slot: i64) -> [Point; 2] {
        let (start, end) = (across(drawing, self.ghost.events[send].process), across(drawing, to));
        let side = (end - start).signum();
        let [(ahead, out), (short, off)] = drawing.pick([(12, 27), (12, 29)], [(19, 14), (0, 56)]);
        let arrival = self.along(drawing, slot) - short;
        let (departure, start) = if self.is_hidden(send) {
            (arrival - drawing.pick(40, 0), end - drawing.pick(64, 80) * side)
        } else {
            (self.along(drawing, self.slots[send]) + ahead, start + out * side)
        };
        [point(drawing, departure, start), point(drawing, arrival, end - off * side)]
    }

    /// Returns the slot of the latest receive event whose arrow crosses the gap between `lane` and the next lane.
    fn last_crossing(&self, lane: NodeId) -> Option<i64> {
        let events = &self.ghost.events;
        let is_before_gap = |event: usize| events[event].process <= lane;
        let crosses = |&event: &usize| match events[event].kind {
            Kind::Receive(send) => is_before_gap(send) != is_before_gap(event),
            _ => false,
        };
        (0..events.len()).rfind(crosses).map(|event| self.slots[event])
    }

    /// Adds the links at the present end of the lanes. They are invisible, because messages are drawn across the lanes.
    /// A partition is a wall between two lanes. It begins after the last message that was delivered across that gap,
    /// which would otherwise seem to pass through it.
    fn links(&self, drawing: &mut Drawing) {
        for (a, b, bend) in [(ANN, BEN, 0), (BEN, CARA, 0), (ANN, CARA, drawing.pick(24, -14))] {
            let [at_a, at_b] = [a, b].map(|it| point(drawing, drawing.pick(624, 300), across(drawing, it)));
            drawing.wire(Wire::new(a, b).ends(at_a, at_b).bend(bend).quiet(true));
        }
        for lane in [ANN, BEN] {
            let crossing = self.last_crossing(lane).filter(|&slot| slot >= self.first);
            let start = crossing.map_or(8, |slot| self.along(drawing, slot) + drawing.pick(40, 20));
            let between = across(drawing, lane) + drawing.pick(68, 52);
            let [from, to] = [start, drawing.pick(644, 312)].map(|along| point(drawing, along, between));
            drawing.suggest_wall(from, to);
        }
    }

    fn lane(&self, drawing: &mut Drawing, process: NodeId) {
        let (across, color) = (across(drawing, process), drawing.color_of(process));
        let actor = Actor::new(process, Silhouette::Person, point(drawing, drawing.pick(36, 24), across));
        let size = drawing.pick((40, 44), (32, 34));
        drawing.actor(actor.size(size).caption(drawing.pick(Side::Below, Side::Right)));

        let own = (0..self.ghost.events.len()).filter(|&event| self.ghost.events[event].process == process);
        let (earlier, visible): (Vec<usize>, Vec<usize>) = own.partition(|&event| self.is_hidden(event));
        let mut boxes = Vec::new();
        // A lane without a visible event shows the process's current clock.
        if visible.is_empty() {
            let clock = earlier.last().map(|&event| self.ghost.events[event].timestamp).unwrap_or_default();
            let token = vector(clock).framed().color(Color::Gray).faded(self.ghost.comparison.is_some());
            let at = point(drawing, self.along(drawing, self.first), across);
            boxes.push(drawing.hold(process, token.key("earlier"), at));
        }
        boxes.extend(visible.into_iter().map(|event| self.event(drawing, event)));

        // Draw the lane in segments between the event boxes, because a continuous line would show through a faded box.
        let mut start = point(drawing, drawing.pick(62, 46), across);
        for rect in boxes {
            let [near, far] = drawing.pick([rect.x, rect.right()], [rect.y, rect.bottom()]);
            drawing.line(Line::new(start, point(drawing, near, across)).color(color));
            start = point(drawing, far, across);
        }
        let end = point(drawing, drawing.pick(644, 312), across);
        drawing.line(Line::new(start, end).color(color).arrow());
        if process == ANN && drawing.pick(true, false) {
            drawing.put(Token::note("time"), end.offset(-16, -36));
        }
    }

    /// Draws an event and returns its bounding box. For a receive event, also draws the arrow of the message.
    fn event(&self, drawing: &mut Drawing, index: usize) -> Rect {
        let (event, slot, comparison) = (self.ghost.events[index], self.slots[index], self.ghost.comparison);
        let is_latest = index + 1 == self.ghost.events.len();
        let is_focus = comparison.map_or(is_latest, |comparison| comparison.events.contains(&index));
        let label = Token::text(name(index)).bold().color(Color::Ink).scaled(drawing.pick(110, 100));
        let label = drawing.pick(true, index < 26).then_some(label);
        let token =
            Token::row(label.into_iter().chain([vector(event.timestamp)])).gap(drawing.pick(6, 3)).framed();
        let mut token = token.highlighted(is_focus).key(name(index));
        if self.ghost.misordered.is_some_and(|[_, later]| later == index) {
            token = token.with_badge(Icon::CROSS, Color::Red);
        }
        let is_faded = comparison.is_some() && !is_focus;
        let at = point(drawing, self.along(drawing, slot), across(drawing, event.process));
        let rect = drawing.hold(event.process, token.faded(is_faded), at);
        if let Kind::Receive(send) = event.kind {
            self.arrow(drawing, send, index);
        }
        rect
    }

    fn arrow(&self, drawing: &mut Drawing, send: usize, receive: usize) {
        let (comparison, is_latest) = (self.ghost.comparison, receive + 1 == self.ghost.events.len());
        // Hide the arrows until the last entry has been compared, so that readers work from the vectors alone.
        if comparison.is_some_and(|comparison| comparison.entries < PROCESSES) {
            return;
        }
        let [from, to] = self.ends(drawing, send, self.ghost.events[receive].process, self.slots[receive]);
        let color = drawing.color_of(self.ghost.events[send].process);
        let is_emphasized =
            comparison.map_or(is_latest, |comparison| self.connects(comparison.events, send, receive));
        let line = Line::new(from, to).arrow();
        drawing.line(if is_emphasized { line.color(color).thick() } else { line });
        self.label_arrow(drawing, [send, receive], [from, to]);
        // The latest message's vector is beside its arrow, in the gap next to the receiver's lane.
        let y = to.y - 35 * (to.y - from.y).signum();
        let x = to.x + (from.x - to.x) * 35 / (to.y - from.y).abs().max(1) - 20;
        if is_latest && comparison.is_none() && !self.is_hidden(send) && drawing.pick(x > 130, false) {
            drawing.put(vector(self.ghost.events[send].timestamp).align(Align::End), (x, y));
        }
    }

    /// Labels an arrow whose send event is hidden, or whose message was resent.
    fn label_arrow(&self, drawing: &mut Drawing, [send, receive]: [usize; 2], [from, to]: [Point; 2]) {
        let (is_hidden, is_wide) = (self.is_hidden(send), drawing.pick(true, false));
        let text = match (is_hidden, self.resent.contains(&receive)) {
            // In a narrow drawing, the first row may also hold the clocks of the other lanes.
            _ if !is_wide && self.slots[receive] == self.first => return,
            (true, true) if is_wide => format!("from {}, resent", name(send)),
            (true, _) => format!("from {}", name(send)),
            (false, true) => "resent".to_owned(),
            (false, false) => return,
        };
        let (dx, dy) = ((to.x - from.x).signum(), (to.y - from.y).signum());
        // A centered label in the first slot would reach the caption below an actor.
        let is_beside_caption = is_hidden && is_wide && self.slots[receive] == self.first;
        let at = match (is_hidden, is_wide) {
            _ if is_beside_caption => from.offset(-8, -12 * dy),
            (true, true) => from.offset(0, -12 * dy),
            (true, false) => from.offset(-26 * dx, 0),
            (false, true) => from.step(to, 34).offset(44, 0),
            (false, false) => to.offset(-30 * dx, 8),
        };
        let label = Token::text(text).bold().color(drawing.color_of(self.ghost.events[send].process));
        drawing.put(if is_beside_caption { label.align(Align::Start) } else { label }, at);
    }

    /// Returns whether the message from event `send` to event `receive` is on a causal path between events `a` and `b`.
    fn connects(&self, [a, b]: [usize; 2], send: usize, receive: usize) -> bool {
        self.ghost.past(send)[a.min(b)] && self.ghost.past(a.max(b))[receive]
    }
}
