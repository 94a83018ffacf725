//! Decides what a timeline contains, in columns and lanes rather than pixels.

use std::collections::{BTreeMap, BTreeSet};

use super::text::{Block, clean};
use super::{Arrangement, Band, Fate, Message, Step, StepKind, Timeline};

/// An arrow that spans more columns than this needs its own label, even if it is part of a broadcast.
const BROADCAST_COLUMNS_MAX: usize = 6;

pub(super) struct Plan<'a> {
    pub timeline: &'a Timeline,
    pub arrangement: Arrangement,
    /// The column of each step. Only the nodes' starts share one.
    pub columns: Vec<usize>,
    pub periods: Vec<Period<'a>>,
    pub wires: Vec<Wire<'a>>,
    /// In the order in which they choose their places.
    pub labels: Vec<Label>,
}

/// A part of a lane.
pub(super) struct Period<'a> {
    pub lane: usize,
    pub condition: Condition<'a>,
    pub start: usize,
    /// The last column, or `None` if the period outlasts the run.
    pub end: Option<usize>,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Condition<'a> {
    Crashed,
    Paused,
    Role(&'a Band),
}

/// The arrow of a delivered message, or one stub for similar messages that never arrive.
pub(super) struct Wire<'a> {
    pub message: &'a Message,
    pub recipients: BTreeSet<usize>,
    /// The number of earlier stubs on the same side of the same event.
    pub rank: i64,
    /// The number of all stubs there.
    pub siblings: i64,
}

pub(super) struct Label {
    pub block: Block,
    pub style: Style,
    pub color: Option<i64>,
    pub anchor: Anchor,
    /// Whether it repeats the label of another arrow of a broadcast, and so is drawn only if there is room.
    pub is_optional: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Style {
    Violation,
    Note,
    Network,
    Band,
    Event,
    Message,
}

/// The index of the thing that a label describes.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Anchor {
    Step(usize),
    Period(usize),
    Wire(usize),
}

impl<'a> Plan<'a> {
    pub(super) fn new(timeline: &'a Timeline, arrangement: Arrangement) -> Self {
        let columns = columns(&timeline.steps);
        let periods = periods(timeline, &columns);
        let wires = wires(&timeline.messages);
        let mut plan = Self { timeline, arrangement, columns, periods, wires, labels: Vec::new() };
        plan.label_steps();
        plan.label_bands();
        plan.label_wires();
        plan.labels.retain(|label| !label.block.lines.is_empty());
        plan.labels.sort_by_key(|label| (label.is_optional, label.style));
        plan
    }

    pub(super) fn column_count(&self) -> usize {
        self.columns.last().map_or(0, |last| last + 1)
    }

    fn label(&self, text: &str, style: Style, anchor: Anchor) -> Label {
        let (width, lines) = match (self.arrangement, style) {
            (Arrangement::Narrow, Style::Network) => (280, 2),
            (Arrangement::Wide, Style::Violation | Style::Note | Style::Network) => (150, 2),
            (Arrangement::Narrow, Style::Violation | Style::Note) => (120, 3),
            (_, Style::Band | Style::Message | Style::Event) => (110, 2),
        };
        let is_bold = !matches!(style, Style::Message | Style::Event);
        Label {
            block: Block::new(text, is_bold, width, lines),
            style,
            color: None,
            anchor,
            is_optional: false,
        }
    }

    fn label_steps(&mut self) {
        let fates: BTreeSet<Fate> = self.timeline.messages.iter().map(|message| message.fate).collect();
        for (index, step) in self.timeline.steps.iter().enumerate() {
            let anchor = Anchor::Step(index);
            let style = if step.is_violation { Style::Violation } else { Style::Note };
            self.labels.push(self.label(&step.note, style, anchor));
            if step.kind != StepKind::Start && !fates.contains(&Fate::Delivered(index)) {
                let style = if step.lane.is_some() { Style::Event } else { Style::Network };
                self.labels.push(self.label(&step.label, style, anchor));
            }
        }
    }

    fn label_bands(&mut self) {
        for (index, period) in self.periods.iter().enumerate() {
            if let Condition::Role(band) = period.condition {
                let label = self.label(&band.label, Style::Band, Anchor::Period(index));
                self.labels.push(Label { color: Some(band.color), ..label });
            }
        }
    }

    fn label_wires(&mut self) {
        let mut labeled = BTreeSet::new();
        for (index, Wire { message, recipients, .. }) in self.wires.iter().enumerate() {
            let mut text = clean(&message.label);
            let mut is_optional = false;
            if let Fate::Delivered(ended) = message.fate {
                let is_repeated = !labeled.insert((message.sent, &message.label, message.is_copy));
                is_optional = is_repeated && ended - message.sent <= BROADCAST_COLUMNS_MAX;
            } else {
                let names: Vec<String> =
                    recipients.iter().map(|&lane| clean(&self.timeline.lanes[lane].name)).collect();
                text = format!("{text} to {}", names.join(", "));
            }
            if message.is_copy {
                text += " (copy)";
            }
            let label = self.label(&text, Style::Message, Anchor::Wire(index));
            self.labels.push(Label { color: message.color, is_optional, ..label });
        }
    }
}

fn columns(steps: &[Step]) -> Vec<usize> {
    let mut started = BTreeSet::new();
    let is_first_start =
        |step: &&Step| step.kind == StepKind::Start && step.lane.is_some_and(|lane| started.insert(lane));
    let shared = steps.iter().take_while(is_first_start).count().saturating_sub(1);
    (0..steps.len()).map(|index| index.saturating_sub(shared)).collect()
}

fn periods<'a>(timeline: &'a Timeline, columns: &[usize]) -> Vec<Period<'a>> {
    let mut periods: Vec<Period> = Vec::new();
    // A paused node keeps its role, so each lane has up to two open periods.
    let mut open: Vec<[Option<usize>; 2]> = vec![[None; 2]; timeline.lanes.len()];
    for (step, &column) in timeline.steps.iter().zip(columns) {
        let Some(lane) = step.lane else { continue };
        let (outage, role) = match step.kind {
            StepKind::Pause => (Some(Condition::Paused), step.band.as_ref()),
            _ if !step.is_up => (Some(Condition::Crashed), None),
            _ => (None, step.band.as_ref()),
        };
        for (slot, condition) in open[lane].iter_mut().zip([outage, role.map(Condition::Role)]) {
            if slot.map(|index| periods[index].condition) == condition {
                continue;
            }
            if let Some(index) = slot.take() {
                periods[index].end = Some(column);
            }
            if let Some(condition) = condition {
                *slot = Some(periods.len());
                periods.push(Period { lane, condition, start: column, end: None });
            }
        }
    }
    periods
}

fn wires(messages: &[Message]) -> Vec<Wire<'_>> {
    let mut wires: Vec<Wire> = Vec::new();
    let mut stubs = BTreeMap::new();
    let mut ranks = BTreeMap::new();
    let origin = |message: &Message| (message.sent, message.from, message.to > message.from);
    for message in messages {
        let mut wire = Wire { message, recipients: BTreeSet::from([message.to]), rank: 0, siblings: 0 };
        if !matches!(message.fate, Fate::Delivered(_)) {
            let origin = origin(message);
            let index =
                *stubs.entry((origin, message.fate, &message.label, message.is_copy)).or_insert(wires.len());
            if let Some(similar) = wires.get_mut(index) {
                similar.recipients.insert(message.to);
                continue;
            }
            wire.rank = *ranks.entry(origin).and_modify(|rank| *rank += 1).or_insert(0);
        }
        wires.push(wire);
    }
    for wire in &mut wires {
        wire.siblings = ranks.get(&origin(wire.message)).map_or(0, |last| last + 1);
    }
    wires
}
