//! Draws a run as a space-time diagram in SVG: one lane per node, and one column per step, in causal order rather than to scale.
//!
//! The input may come from a reader's code, so [`draw`] validates every index, and bounds and escapes all text. The styles are in
//! `static/timeline.css`. A page can rely on this structure:
//!
//! - `<svg class="timeline" data-arrangement="wide">` has a natural size, and should scroll inside its container.
//! - Each step is a `<g class="timeline-step" data-step="INDEX">`. Add the class `is-selected` to highlight it.
//! - `<g class="timeline-names">` is opaque and drawn last. Translate it by the scroll offset to keep the lanes' names in view.
//!
//! The player's Lab draws a recorded run in the same way, through a `RunView`.

mod excerpt;
mod fold;
mod geometry;
mod layout;
mod obstacles;
mod plan;
mod run_view;
mod svg;
#[cfg(test)]
mod tests;
mod text;

pub(crate) use excerpt::Recording;
pub(crate) use run_view::{Marks, RunView};

const LANES_MAX: usize = 32;
const STEPS_MAX: usize = 10_000;
const MESSAGES_MAX: usize = 20_000;

/// The direction of time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Arrangement {
    /// Lanes are rows, and time runs to the right.
    Wide,
    /// Lanes are columns, and time runs down. Up to seven lanes fit in 360 pixels.
    Narrow,
}

/// A run, as a timeline shows it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Timeline {
    /// The nodes, from top to bottom or from left to right.
    pub lanes: Vec<Lane>,
    /// The steps, in the order in which they happened.
    pub steps: Vec<Step>,
    /// The messages that those steps sent.
    pub messages: Vec<Message>,
}

/// A node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lane {
    /// The node's name.
    pub name: String,
    /// Whether the node is a client rather than a server.
    pub is_client: bool,
}

/// An event at one node, or in the network.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    /// The index of the node's lane, or `None` for a step that concerns all nodes.
    pub lane: Option<usize>,
    /// What happened.
    pub kind: StepKind,
    /// A few words, such as a timer's name. Not drawn for a start, or where an arrow ends.
    pub label: String,
    /// A remark to write beside the event. May be empty.
    pub note: String,
    /// Whether this step violates a property.
    pub is_violation: bool,
    /// The lane's band from this step on.
    pub band: Option<Band>,
    /// Whether the node is running after this step.
    pub is_up: bool,
}

/// The cause of a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StepKind {
    /// The node starts for the first time.
    Start,
    /// A message arrives.
    Deliver,
    /// A timer fires.
    Timer,
    /// The node gets a request from outside.
    Request,
    /// The node crashes.
    Crash,
    /// The node starts after a crash.
    Restart,
    /// The node is suspended.
    Pause,
    /// The node continues after a pause.
    Resume,
    /// The network is partitioned.
    Partition,
    /// The partition ends.
    Heal,
    /// The time allowed for liveness expires.
    Deadline,
}

/// A period in which a node has a role, such as the leader of a term.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Band {
    /// The role, in a few words.
    pub label: String,
    /// Any number. There are six colors, which repeat.
    pub color: i64,
}

/// A message between two nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Message {
    /// The index of the sender's lane.
    pub from: usize,
    /// The index of the recipient's lane.
    pub to: usize,
    /// A few words for the arrow.
    pub label: String,
    /// The index of the step that sent it.
    pub sent: usize,
    /// What became of it.
    pub fate: Fate,
    /// Whether the network made it by duplicating another message.
    pub is_copy: bool,
    /// As in [`Band::color`].
    pub color: Option<i64>,
}

/// What became of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    /// The step with this index received it.
    Delivered(usize),
    /// It was dropped.
    Lost,
    /// It is still in flight when the run ends.
    Pending,
}

/// Draws a timeline as an `<svg>` element.
///
/// # Errors
///
/// Returns a sentence if the run is too large to draw, an index is out of range, or a message arrives before it is sent.
pub fn draw(timeline: &Timeline, arrangement: Arrangement) -> Result<String, String> {
    validate(timeline)?;
    let plan = plan::Plan::new(timeline, arrangement);
    let layout = layout::Layout::new(&plan);
    let tag = svg::open(arrangement, (0, layout.size.time), layout.size.across, svg::LABEL);
    Ok(tag + &svg::write(&plan, &layout, &[]) + &svg::names(&plan, &layout) + "</svg>")
}

fn validate(Timeline { lanes, steps, messages }: &Timeline) -> Result<(), String> {
    let sizes = [
        ("nodes", lanes.len(), LANES_MAX),
        ("steps", steps.len(), STEPS_MAX),
        ("messages", messages.len(), MESSAGES_MAX),
    ];
    if let Some((name, count, limit)) = sizes.into_iter().find(|(_, count, limit)| count > limit) {
        return Err(format!("This run has {count} {name}, and a timeline can show at most {limit}."));
    }
    if let Some(index) = steps.iter().position(|step| step.lane.is_some_and(|lane| lane >= lanes.len())) {
        return Err(format!("Step {} belongs to a node that does not exist.", index + 1));
    }
    for (number, message) in (1..).zip(messages) {
        if message.from.max(message.to) >= lanes.len() {
            return Err(format!("Message {number} refers to a node that does not exist."));
        }
        let ended = if let Fate::Delivered(step) = message.fate { Some(step) } else { None };
        if message.sent >= steps.len() || ended.is_some_and(|step| step >= steps.len()) {
            return Err(format!("Message {number} refers to a step that does not exist."));
        }
        if ended.is_some_and(|step| step <= message.sent) {
            return Err(format!("Message {number} arrives before it is sent."));
        }
    }
    Ok(())
}
