//! Compares what a drawing painted with the simulation. The frame viewer of the built-in demos also uses this module, but
//! it is not a stable interface.
//!
//! The rules read only the painter's `Geometry` and the run, and share no code with the layout.

mod messages;
mod outline;
mod overlap;
mod shapes;
#[cfg(test)]
mod tests;
mod walls;

use std::fmt;

use crate::picture::Picture;
use crate::run::DemoRun;
use crate::scene::Arrangement;
use crate::scene::drawing::Rect;
use crate::scene::drawing::paint::geometry::{Area, AreaKind, Geometry, Stroke, StrokeKind};
use crate::sim::{MessageId, NodeId};
use crate::time::SimTime;

pub use outline::{outline, visible_messages};

/// Something that a picture gets wrong.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Problem {
    /// What is wrong.
    pub description: String,
    /// What the demo's author can change.
    pub help: &'static str,
    /// The arrangement that has the problem.
    pub arrangement: Arrangement,
}

impl Problem {
    /// Whether two problems differ only in numbers, such as those of nodes.
    pub fn resembles(&self, other: &Self) -> bool {
        let letters = |problem: &Self| problem.description.replace(|it: char| it.is_ascii_digit(), "");
        self.arrangement == other.arrangement && letters(self) == letters(other)
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} ({})", self.description, self.arrangement.class())
    }
}

/// The problems of a picture, in both arrangements.
pub fn problems(picture: &Picture<'_>) -> Vec<Problem> {
    let mut problems = Vec::new();
    for arrangement in [Arrangement::Wide, Arrangement::Narrow] {
        let layout = picture.layout(arrangement);
        let mut frame = Frame::new(picture.run, picture.time, &layout.geometry, layout.bounds);
        for description in layout.problems() {
            frame.report(description, overlap::HELP);
        }
        for (description, help) in frame.check() {
            let problem = Problem { description, help, arrangement };
            if !problems.contains(&problem) {
                problems.push(problem);
            }
        }
    }
    problems
}

/// Whether containers place the contents of a picture, so that it must pass every rule.
pub fn is_arranged(picture: &Picture<'_>) -> bool {
    picture.layout(Arrangement::Wide).geometry.is_arranged
}

/// Whether a picture has an actor for a node.
pub fn draws_node(picture: &Picture<'_>, node: NodeId) -> bool {
    let layout = picture.layout(Arrangement::Wide);
    layout.anchors.iter().any(|(id, _)| *id == node)
}

/// One arrangement of one instant, and the problems found in it so far.
struct Frame<'a> {
    run: &'a DemoRun,
    /// The time shown, in milliseconds.
    now: u64,
    areas: &'a [Area],
    strokes: &'a [Stroke],
    marked_offline: &'a [NodeId],
    bounds: Rect,
    found: Vec<(String, &'static str)>,
}

impl<'a> Frame<'a> {
    fn new(run: &'a DemoRun, cursor: SimTime, geometry: &'a Geometry, bounds: Rect) -> Self {
        let Geometry { areas, strokes, marked_offline, .. } = geometry;
        Self { run, now: cursor.tick().0, areas, strokes, marked_offline, bounds, found: Vec::new() }
    }

    fn check(mut self) -> Vec<(String, &'static str)> {
        self.check_messages();
        self.check_walls();
        self.check_paths();
        self.check_areas();
        self.found
    }

    fn report(&mut self, description: String, help: &'static str) {
        self.found.push((self.run.cluster().in_words(description), help));
    }

    /// The actors that are drawn, other than a hidden one.
    fn actors(&self) -> Vec<(NodeId, Rect)> {
        let actor = |area: &Area| match area.kind {
            AreaKind::Actor { node, .. } if self.run.cluster().hidden() != Some(node) => {
                Some((node, area.rect))
            }
            _ => None,
        };
        self.areas.iter().filter_map(actor).collect()
    }

    /// The sender and the receiver of a message.
    fn nodes_of(&self, id: MessageId) -> Option<[NodeId; 2]> {
        self.run.flights().get(id.index()).map(|record| [record.from, record.to])
    }

    fn message_name(&self, id: MessageId) -> String {
        self.nodes_of(id)
            .map_or("a message".to_owned(), |[from, to]| format!("a message from {from} to {to}"))
    }

    fn area_name(&self, area: &Area) -> String {
        match area.kind {
            AreaKind::Actor { .. } => area.text.clone(),
            AreaKind::Caption(_) => format!("the caption of {}", area.text),
            AreaKind::Token(_) => format!("the token “{}”", area.text),
            AreaKind::Label | AreaKind::Text => format!("“{}”", area.text),
            AreaKind::Badge => format!("the badge “{}”", area.text),
            AreaKind::Payload(..) => format!("the payload “{}”", area.text),
            AreaKind::Marker(id, _) | AreaKind::Moving(id, _) => {
                format!("the marker of {}", self.message_name(id))
            }
        }
    }

    fn stroke_name(&self, stroke: &Stroke) -> String {
        match stroke.kind {
            StrokeKind::Wire { a, b, .. } => format!("the wire between {a} and {b}"),
            StrokeKind::Trail { id, .. } | StrokeKind::Course { id, .. } => {
                format!("the path of {}", self.message_name(id))
            }
            StrokeKind::Arrow => "an arrow".to_owned(),
            StrokeKind::Boundary | StrokeKind::Wall | StrokeKind::CellWall => "a wall".to_owned(),
        }
    }
}
