//! The facts that the drawing needs, and the strip of numbered events with a lane for each node’s pods.

use super::Kubernetes;
use super::node::{API, CONTROLLER, Command, MACHINES, Message, Node, Objects};
use super::truth::{Truth, running};
use crate::figure::Moment;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Line, Rect, Style, Token};
use crate::scene::{EventLog, Fact, duration};
use crate::sim::{Action, Change, Intervention, NodeId, World};

/// The controller saw a heartbeat from a node.
pub(super) const HEARTBEAT: &str = "heartbeat";
/// The API server sent a watch event to a node. Number: the message.
pub(super) const NOTIFIED: &str = "notified";
/// An event for the strip. Text: its label. Numbers: the desired pods afterward, and the pods running on each node.
const EVENT: &str = "event";

pub(super) fn facts(world: &World<Node>, truth: &Truth, action: Action, change: &Change<Node>) -> Vec<Fact> {
    let events = change.sent.iter().filter(|sent| matches!(sent.message, Message::News(_)));
    let mut facts: Vec<Fact> =
        events.map(|sent| Fact::new(NOTIFIED, sent.to).with_number(sent.id.0)).collect();
    let mut event = label(world, truth, action, change);
    if let Some(envelope) = &change.envelope {
        match (&envelope.message, change.node) {
            (Message::Heard(node), Some(_)) => facts.push(Fact::new(HEARTBEAT, *node)),
            (Message::News(news), None)
                if envelope.to == CONTROLLER
                    && news.wanted != world.node(CONTROLLER).process.objects.wanted =>
            {
                event = Some((CONTROLLER, "event lost".to_owned()));
            }
            _ => {}
        }
    }
    if let Some((node, text)) = event {
        let pods = running(world);
        let [first, second] = MACHINES.map(|id| pods.iter().filter(|(node, _)| *node == id).count());
        let counts = [world.node(API).process.objects.wanted, first, second];
        let fact = Fact::new(EVENT, node).with_text(text);
        facts.push(counts.into_iter().fold(fact, |fact, count| fact.with_number(count as u64)));
    }
    facts
}

/// Names a step that belongs on the strip, with the node that it concerns.
fn label(
    world: &World<Node>,
    truth: &Truth,
    action: Action,
    change: &Change<Node>,
) -> Option<(NodeId, String)> {
    if let Action::Crash(id) | Action::PowerFailure(id) = action {
        return Some((id, "crash".to_owned()));
    }
    let id = change.node?;
    let (before, after) = (&change.before.as_ref()?.objects, &world.node(id).process.objects);
    match (id, change.command) {
        (API, Some(Command::Force)) => Some((API, "force-delete".to_owned())),
        (API, Some(_)) => Some((API, format!("wants {}", after.wanted))),
        (API, None) => {
            let is_from_controller = change.envelope.as_ref()?.from == CONTROLLER;
            is_from_controller.then(|| controller_update(before, after))?
        }
        // The label of the first pod is empty, because it runs before the story begins.
        _ if id == CONTROLLER || change.envelope.is_none() || before.on(id) == after.on(id) => None,
        _ if after.on(id).len() < before.on(id).len() => Some((id, "pod stops".to_owned())),
        _ if truth.shifts.len() <= 1 && after.revision == 1 => Some((id, String::new())),
        _ => Some((id, "pod starts".to_owned())),
    }
}

fn controller_update(before: &Objects, after: &Objects) -> Option<(NodeId, String)> {
    let deleted = before.live().into_iter().find(|(name, pod)| !after.on(pod.machine).contains(name));
    let text = match deleted {
        Some((_, pod)) if after.unreachable.contains(&pod.machine) => "evicted",
        Some(_) => "deleted",
        None if after.unreachable.len() > before.unreachable.len() => "unreachable",
        None if after.live().len() > before.live().len().max(after.wanted) => "extra pod",
        None => return None,
    };
    Some((CONTROLLER, text.to_owned()))
}

struct Event<'a> {
    step: usize,
    at: u64,
    node: NodeId,
    label: &'a str,
}

/// The latest `count` events, oldest first.
fn events<'a>(log: &EventLog<'a>, count: usize) -> Vec<Event<'a>> {
    let facts = log.facts_of(EVENT).rev().filter(|fact| !fact.text.is_empty()).take(count);
    let mut events: Vec<Event<'a>> = facts
        .map(|fact| Event { step: fact.step, at: fact.at.0, node: fact.node, label: &fact.text })
        .collect();
    let faults = log.interventions().iter().rev().filter_map(|event| {
        let (node, label) = match event.what {
            Intervention::Partition(_) | Intervention::Cut(..) => (API, "partition"),
            Intervention::Heal | Intervention::Mend(..) => (API, "heal"),
            Intervention::Restart(id) => (id, "restart"),
            Intervention::Pause(id) => (id, "pause"),
            Intervention::Resume(id) => (id, "resume"),
            _ => return None,
        };
        Some(Event { step: event.step, at: event.at.0, node, label })
    });
    for fault in faults.take(count) {
        events.insert(events.partition_point(|event| event.step > fault.step), fault);
    }
    events.truncate(count);
    events.reverse();
    events
}

/// Draws the events at equal distances, with the time that passed between them.
pub(super) fn draw(drawing: &mut Drawing, moment: &Moment<'_, Kubernetes>) {
    let log = &moment.log;
    let events = events(log, drawing.pick(6, 4));
    let (left, right, axis) = drawing.pick((96, 868, 352), (24, 354, 382));
    let first = left + drawing.pick(50, 24);
    let slot = (right - first) * 10 / (10 * i64::try_from(events.len()).unwrap_or(0) - 4).max(10);
    drawing.line(Line::new((left, axis), (right, axis)).arrow());
    if drawing.pick(true, false) {
        drawing.put(Token::note("time").align(Align::Start), (8, axis));
    }
    for (id, y) in MACHINES.into_iter().zip(lanes(drawing)) {
        let mut name = vec![Token::icon(Icon::HEXAGON).scaled(80)];
        name.extend(drawing.pick(Some(Token::text(id.to_string())), None));
        drawing
            .put(Token::row(name).color(drawing.color_of(id)).align(Align::Start), (drawing.pick(8, 2), y));
        drawing.line(Line::new((left, y), (right, y)).faint());
    }
    let mut spans = Vec::new();
    let start = events.first().map_or(usize::MAX, |event| event.step);
    let end = if events.is_empty() { right } else { first };
    spans.extend(log.facts_of(EVENT).rfind(|fact| fact.step < start).map(|state| (state, left, end)));
    for ((x, index), event) in (0..).map(|place| first + slot * place).zip(0..).zip(&events) {
        let next = events.get(index + 1);
        let end = if next.is_some() { x + slot } else { right };
        spans.extend(log.facts_of(EVENT).rfind(|fact| fact.step <= event.step).map(|state| (state, x, end)));
        let color = drawing.color_of(event.node);
        drawing.line(Line::new((x, axis), (x, lanes(drawing)[1] + 9)).faint());
        drawing.put(Token::icon(Icon::DOT).scaled(75).color(color).highlighted(next.is_none()), (x, axis));
        drawing.put(Token::text(event.label).bold().color(color), (x, axis - drawing.pick(24, 20)));
        let seconds = (next.map_or(log.now(), |next| next.at).saturating_sub(event.at) + 500) / 1_000;
        let wait = Token::chip(duration(seconds * 1_000)).style(Style::Soft).color(Color::Gray).scaled(90);
        if seconds > 0 && drawing.size_of(&wait).0 + 16 < end - x {
            drawing.put(wait, ((x + end) / 2, axis));
        }
    }
    pods(drawing, &spans);
    let labels: Vec<&str> = events.iter().map(|event| event.label).collect();
    if !labels.is_empty() {
        drawing.describe(format!("Recent events: {}", labels.join(", ")));
    }
}

fn lanes(drawing: &Drawing) -> [i64; 2] {
    drawing.pick([381, 404], [407, 425])
}

/// Draws a stripe for each pod that ran, and outlines the times with too many. A span is a state with its left and right edge.
fn pods(drawing: &mut Drawing, spans: &[(&Fact, i64, i64)]) {
    let [top, bottom] = lanes(drawing);
    let is_surplus = |state: &Fact| state.number(1) + state.number(2) > state.number(0);
    for surplus in spans.split(|(state, ..)| !is_surplus(state)) {
        if let (Some((_, from, _)), Some((.., to))) = (surplus.first(), surplus.last()) {
            let area = Rect::new(from - 7, top - 12, to - from + 11, bottom - top + 24);
            drawing.region(area, Color::Red, Style::Outline);
        }
    }
    for (state, from, to) in spans {
        for ((id, y), place) in MACHINES.into_iter().zip([top, bottom]).zip(1..) {
            let count = i64::try_from(state.number(place)).unwrap_or(0).min(3);
            for stripe in 0..count {
                let height = 14 / count;
                let bar = Rect::new(from - 3, y - 7 + stripe * height, to - from + 3, height - 1);
                drawing.region(bar, drawing.color_of(id), Style::Solid);
            }
        }
    }
}
