//! Decides what a timeline contains, in columns and lanes rather than pixels.

use super::geometry::signed;
use super::text::{Block, clean};
use super::{Arrangement, Band, Fate, Message, Step, StepKind, Timeline};
use crate::order::in_order;

/// An arrow that spans more columns than this needs its own label, even if it is part of a broadcast.
const BROADCAST_COLUMNS_MAX: usize = 6;

pub(super) struct Plan<'a> {
    pub timeline: &'a Timeline,
    pub arrangement: Arrangement,
    /// Whether the timeline shares the window with a scene, and is laid out again while the run plays.
    pub is_compact: bool,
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
    pub recipients: Vec<usize>,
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
        Self::build(timeline, arrangement, false)
    }

    pub(super) fn compact(timeline: &'a Timeline) -> Self {
        Self::build(timeline, Arrangement::Wide, true)
    }

    fn build(timeline: &'a Timeline, arrangement: Arrangement, is_compact: bool) -> Self {
        let columns = columns(&timeline.steps);
        let periods = periods(timeline, &columns);
        let wires = wires(timeline);
        let mut plan =
            Self { timeline, arrangement, is_compact, columns, periods, wires, labels: Vec::new() };

        plan.label_steps();
        plan.label_bands();
        plan.label_wires();

        let labels = plan.labels.into_iter().filter(|label| !label.block.lines.is_empty());
        plan.labels = in_order(labels, |label| (label.is_optional, label.style));
        plan
    }

    pub(super) fn column_count(&self) -> usize {
        self.columns.last().map_or(0, |last| last + 1)
    }

    /// Creates a label whose text is wrapped to the width and the number of lines that its style allows.
    fn label(&self, text: &str, style: Style, anchor: Anchor) -> Label {
        let (width, lines) = match (self.arrangement, style) {
            (Arrangement::Narrow, Style::Network) => (280, 2),
            (Arrangement::Wide, Style::Violation | Style::Note | Style::Network) => (150, 2),
            (Arrangement::Narrow, Style::Violation | Style::Note) => (120, 3),
            (_, Style::Band | Style::Message | Style::Event) => (110, 2),
        };
        let is_bold = !matches!(style, Style::Message | Style::Event);

        let mut block = Block::new(text, is_bold, width, lines);
        // A compact timeline, which is the Lab's, can be saved as an image. That has no tooltip with the full text, so
        // a truncated label gets more room.
        let is_truncated = block.lines.last().is_some_and(|(line, _)| line.ends_with('…'));
        if self.is_compact && is_truncated {
            block = Block::new(text, is_bold, 180, if style == Style::Network { 6 } else { 3 });
        }
        Label { block, style, color: None, anchor, is_optional: false }
    }

    /// Adds each step's note and label. A start gets no label, and neither does a delivery, whose arrow has one.
    fn label_steps(&mut self) {
        let mut has_arrow = vec![false; self.columns.len()];
        for message in &self.timeline.messages {
            if let Fate::Delivered(step) = message.fate {
                has_arrow[step] = true;
            }
        }

        for (index, step) in self.timeline.steps.iter().enumerate() {
            let anchor = Anchor::Step(index);
            let style = if step.is_violation { Style::Violation } else { Style::Note };
            self.labels.push(self.label(&step.note, style, anchor));
            if step.kind != StepKind::Start && !has_arrow[index] {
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

    /// Labels each wire with its message. A stub doesn't reach its recipients, so it names them: “vote to S2, S3”.
    /// The label of a short arrow is optional if it repeats one from the same step.
    fn label_wires(&mut self) {
        // For each step, the labels that its arrows already have.
        let mut labeled = vec![Vec::new(); self.columns.len()];
        for (index, Wire { message, recipients, .. }) in self.wires.iter().enumerate() {
            let mut text = clean(&message.label);
            let mut is_optional = false;
            if let Fate::Delivered(ended) = message.fate {
                let is_repeated = labeled[message.sent].contains(&(&message.label, message.is_copy));
                if !is_repeated {
                    labeled[message.sent].push((&message.label, message.is_copy));
                }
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
            let color = if message.fate == Fate::Lost { None } else { message.color };
            self.labels.push(Label { color, is_optional, ..label });
        }
    }
}

/// The column of each step. The nodes' starts at the beginning of the run share the first one.
fn columns(steps: &[Step]) -> Vec<usize> {
    let is_first_start = |(index, step): &(usize, &Step)| {
        step.kind == StepKind::Start
            && step.lane.is_some()
            && steps[..*index].iter().all(|earlier| earlier.lane != step.lane)
    };
    let shared = steps.iter().enumerate().take_while(is_first_start).count().saturating_sub(1);
    (0..steps.len()).map(|index| index.saturating_sub(shared)).collect()
}

/// The periods in which each node is crashed, is paused, or has a role, in the order in which they start.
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

        // A change of condition ends the open period, and may start another.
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

/// A wire for each message, except that similar undelivered messages on the same side of an event share one stub.
fn wires(timeline: &Timeline) -> Vec<Wire<'_>> {
    let stubs = stubs_by_step(timeline);

    let mut wires = Vec::new();
    for message in &timeline.messages {
        let on_side: Vec<&Stub<'_>> =
            stubs[message.sent].iter().filter(|stub| are_on_same_side(stub.first, message)).collect();
        let siblings = signed(on_side.len());

        // Of the messages that share a stub, only the first adds a wire.
        if matches!(message.fate, Fate::Delivered(_)) {
            wires.push(Wire { message, recipients: vec![message.to], rank: 0, siblings });
        } else if let Some(rank) = on_side.iter().position(|stub| std::ptr::eq(stub.first, message)) {
            let recipients = on_side[rank].recipients.clone();
            wires.push(Wire { message, recipients, rank: signed(rank), siblings });
        }
    }
    wires
}

/// Similar undelivered messages that one step sent to the same side.
#[derive(Clone)]
struct Stub<'a> {
    first: &'a Message,
    /// The recipients' lanes, sorted and without duplicates.
    recipients: Vec<usize>,
}

/// Groups the undelivered messages of each step into stubs, in the order of their first messages.
fn stubs_by_step(timeline: &Timeline) -> Vec<Vec<Stub<'_>>> {
    let mut stubs: Vec<Vec<Stub<'_>>> = vec![Vec::new(); timeline.steps.len()];
    for message in timeline.messages.iter().filter(|message| !matches!(message.fate, Fate::Delivered(_))) {
        let step_stubs = &mut stubs[message.sent];
        let Some(stub) = step_stubs.iter_mut().find(|stub| can_share_stub(stub.first, message)) else {
            step_stubs.push(Stub { first: message, recipients: vec![message.to] });
            continue;
        };
        if let Err(place) = stub.recipients.binary_search(&message.to) {
            stub.recipients.insert(place, message.to);
        }
    }
    stubs
}

fn can_share_stub(a: &Message, b: &Message) -> bool {
    are_on_same_side(a, b) && (a.from, a.fate, &a.label, a.is_copy) == (b.from, b.fate, &b.label, b.is_copy)
}

/// Whether both messages go to a later lane than their sender's, or neither does.
fn are_on_same_side(a: &Message, b: &Message) -> bool {
    (a.to > a.from) == (b.to > b.from)
}
