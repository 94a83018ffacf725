//! Describes the steps of a recorded run that are near its current position as a [`Timeline`].

use super::fold::Fold;
use super::svg::Origin;
use super::{Band, Fate, Lane, Message, Step, StepKind, Timeline};
use crate::names::{Names, capital};
use crate::sim::{Action, EventKind, Intervention, MessageRecord, NodeId, Record, Roster, TimedIntervention};

/// The maximum number of steps that are laid out together, which bounds the cost of a frame.
pub(super) const PAGE: usize = 120;
/// The number of steps by which a page moves to follow the current step.
const STRIDE: usize = PAGE / 3;

/// Everything that a run has recorded, including the steps after its position.
#[derive(Clone, Copy)]
pub(crate) struct Recording<'a> {
    pub roster: Roster,
    pub records: &'a [Record],
    pub flights: &'a [MessageRecord],
    pub interventions: &'a [TimedIntervention],
    pub names: Names,
    /// A node of which the timeline shows only what the other nodes have observed.
    pub hidden: Option<NodeId>,
}

impl Recording<'_> {
    pub(super) fn intervention(&self, step: usize) -> Option<Intervention> {
        let index = self.interventions.binary_search_by_key(&step, |event| event.step).ok()?;
        Some(self.interventions[index].what)
    }

    /// Whether the reader or the scenario dropped a message in this step.
    pub(super) fn is_drop(&self, step: usize) -> bool {
        matches!(self.intervention(step), Some(Intervention::Drop(_)))
    }

    /// The node that a step concerns, even if the node's protocol takes no part in it.
    pub(super) fn node(&self, step: usize) -> Option<NodeId> {
        self.records[step].node.or_else(|| match self.intervention(step)?.nodes() {
            (node, None) => node,
            _ => None,
        })
    }

    /// The step that sent a message, or the original of a copy.
    pub(super) fn sender(&self, flight: &MessageRecord) -> usize {
        let original = flight.copy_of.and_then(|id| self.flights.get(id.index()));
        original.map_or(flight.sent_by, |original| self.sender(original))
    }
}

/// One page of a folded run.
#[derive(Default)]
pub(super) struct Excerpt {
    pub timeline: Timeline,
    pub origins: Vec<Origin>,
    /// The number of steps in the run that are not shown on any page.
    pub folded: usize,
    /// The nearest step before this page, and after it.
    pub neighbors: [Option<usize>; 2],
}

impl Excerpt {
    pub(super) fn new(run: &Recording<'_>, position: usize, shows_routine: bool, is_live: bool) -> Self {
        let fold = Fold::new(run, shows_routine);
        let current = fold.steps.partition_point(|&step| step < position);
        let last_start = fold.steps.len().saturating_sub(PAGE).next_multiple_of(STRIDE);
        let (earlier, rest) =
            fold.steps.split_at((current.saturating_sub(STRIDE) / STRIDE * STRIDE).min(last_start));
        let (page, later) = rest.split_at(rest.len().min(PAGE));
        // A page begins with each node's latest earlier step, which sets the state of its lane.
        let latest = |id| earlier.iter().rfind(|&&step| run.node(step) == Some(id)).copied();
        let mut steps = crate::order::in_order(run.roster.ids().filter_map(latest), |step| *step);
        steps.extend(page);

        let mut excerpt = Self {
            folded: run.records.len() - fold.steps.len(),
            neighbors: [earlier.last().copied(), later.first().copied()],
            ..Self::default()
        };
        let lane = |id: NodeId| Lane {
            name: capital(run.names.of(id)) + if run.hidden == Some(id) { " (hidden)" } else { "" },
            is_client: id.is_client(),
        };
        excerpt.timeline.lanes = run.roster.ids().map(lane).collect();
        for &index in &steps {
            let step = excerpt.step(run, index);
            excerpt.timeline.steps.push(step);
            let sentence = run.records[index].sentence.clone();
            excerpt.origins.push(Origin { index, at: run.records[index].at.0, is_live, sentence });
        }
        for (flight, _) in run.flights.iter().zip(fold.is_notable).filter(|(_, is_notable)| *is_notable) {
            let message = excerpt.message(run, flight, &steps, page.first().copied().unwrap_or(0));
            excerpt.timeline.messages.extend(message);
        }
        excerpt
    }

    fn step(&self, run: &Recording<'_>, index: usize) -> Step {
        let record = &run.records[index];
        let lane = run.node(index).map(|node| run.roster.position(node));
        let (kind, label) = kind_and_label(run, index);
        let mut step = Step {
            lane,
            kind,
            label,
            note: String::new(),
            is_violation: record.violation.is_some(),
            band: None,
            is_up: true,
        };
        if let Some(look) = &record.lane {
            step.is_up = !look.class.contains("crashed");
            step.band = band_color(look.class).map(|color| Band { label: look.label.clone(), color });
            let before = record.previous.and_then(|previous| run.records[previous].lane.as_ref());
            if step.is_up && step.band.is_none() && before.is_some_and(|before| before.label != look.label) {
                step.note.clone_from(&look.label);
            }
        } else if let Some(before) =
            self.timeline.steps.iter().rfind(|before| lane.is_some() && before.lane == lane)
        {
            (step.band, step.is_up) = (before.band.clone(), before.is_up);
        }
        if step.is_violation {
            "violation".clone_into(&mut step.note);
        }
        step
    }

    /// The arrow of a message that one of `steps` sends. The steps before `start` only set the state of their lanes.
    fn message(
        &self,
        run: &Recording<'_>,
        flight: &MessageRecord,
        steps: &[usize],
        start: usize,
    ) -> Option<Message> {
        let sent = steps.binary_search(&run.sender(flight)).ok()?;
        let fate = match flight.ended_by {
            _ if run.hidden == Some(flight.to) => Fate::Pending,
            Some(_) if flight.lost => Fate::Lost,
            end => end.and_then(|end| steps.binary_search(&end).ok()).map_or(Fate::Pending, Fate::Delivered),
        };
        // A different label keeps a dropped message apart from the other losses of its broadcast.
        let is_dropped = fate == Fate::Lost && flight.ended_by.is_some_and(|end| run.is_drop(end));
        (steps[sent] >= start || matches!(fate, Fate::Delivered(_))).then(|| Message {
            from: run.roster.position(flight.from),
            to: run.roster.position(flight.to),
            label: format!("{}{}", if is_dropped { "dropped " } else { "" }, message_label(flight)),
            sent,
            fate,
            is_copy: flight.copy_of.is_some(),
            color: self.timeline.steps[sent].band.as_ref().map(|band| band.color),
        })
    }
}

/// The color of a role's band; `None` for the ordinary roles.
fn band_color(class: &str) -> Option<i64> {
    match class {
        "leader" => Some(4),
        "candidate" => Some(2),
        "follower asking" => Some(3),
        _ => None,
    }
}

fn message_label(flight: &MessageRecord) -> &str {
    match (&*flight.mark.label, flight.mark.class) {
        ("", "beat") => "heartbeat",
        ("", "ack") => "ack",
        ("", _) => "message",
        (label, _) => label,
    }
}

fn kind_and_label(run: &Recording<'_>, index: usize) -> (StepKind, String) {
    let record = &run.records[index];
    let sentence = record.sentence.split(';').next().unwrap_or_default().trim_end_matches('.');

    let (kind, label) = match (record.happening, record.action, run.intervention(index)) {
        (EventKind::Start, ..) => (StepKind::Start, ""),
        // This label is drawn only if the sender is hidden or on another page.
        (EventKind::Arrival(id), ..) => {
            let words = |flight| format!("{} from {}", message_label(flight), run.names.of(flight.from));
            return (StepKind::Deliver, run.flights.get(id.index()).map(words).unwrap_or_default());
        }
        (EventKind::Loss(id), ..) => {
            let words = |flight: &MessageRecord| {
                let from = run.names.of(flight.from);
                let to = run.names.of(flight.to);
                format!("{} from {from} to {to} is dropped", message_label(flight))
            };
            return (StepKind::Partition, run.flights.get(id.index()).map(words).unwrap_or_default());
        }
        (_, Some(Action::Request(_, command)), _) => {
            // A number alone, such as an encoded keystroke, means nothing to readers.
            let is_code = command.as_str().bytes().all(|byte| byte.is_ascii_digit());
            let words = if is_code { String::new() } else { command.as_str().replace('-', " ") };
            return (StepKind::Request, record.request_label.clone().unwrap_or_else(|| run.names.put(words)));
        }
        // Arrows explain a timeout that sends messages.
        (EventKind::Timeout, ..)
            if run.flights.binary_search_by_key(&index, |flight| flight.sent_by).is_ok() =>
        {
            (StepKind::Timer, "")
        }
        (EventKind::Timeout, ..) => (StepKind::Timer, sentence),
        (_, Some(Action::PowerFailure(_)), _) => (StepKind::Crash, "power failure"),
        (EventKind::Crash, ..) => (StepKind::Crash, "crash"),
        (EventKind::Restart, ..) => (StepKind::Restart, "restart"),
        (_, Some(Action::Wipe(_)), _) => (StepKind::Request, "disk wiped"),
        (EventKind::Disk, ..) => (StepKind::Timer, "disk synced"),
        (.., Some(Intervention::Pause(_))) => (StepKind::Pause, "pause"),
        (.., Some(Intervention::Resume(_))) => (StepKind::Resume, "resume"),
        (.., Some(Intervention::Skew(_, by))) => {
            return (
                StepKind::Request,
                format!("clock {}{} ms", if by < 0 { '−' } else { '+' }, by.unsigned_abs()),
            );
        }
        (.., Some(Intervention::Rate(_, percent))) => {
            return (StepKind::Request, format!("clock at {percent}%"));
        }
        (.., Some(Intervention::Partition(_) | Intervention::Cut(..))) => {
            let label = sentence.trim_start_matches("A network ");
            let few = label.strip_circumfix("partition separates ", " from the other nodes");
            return (StepKind::Partition, few.map_or(label.to_owned(), |few| format!("{few} cut off")));
        }
        _ => (StepKind::Heal, sentence),
    };
    (kind, label.to_owned())
}
