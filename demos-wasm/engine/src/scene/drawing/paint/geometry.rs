//! A record of what a drawing painted, which the conformance suite compares with the simulation.
#![cfg_attr(
    not(all(feature = "tools", not(target_arch = "wasm32"))),
    allow(dead_code, reason = "only the conformance suite reads the record")
)]

use crate::scene::drawing::{Point, Rect};
use crate::sim::{CommandId, MessageId, NodeId};

/// Whether this build has the conformance suite. If not, the compiler removes the code that records.
const IS_RECORDED: bool = cfg!(all(feature = "tools", not(target_arch = "wasm32")));

#[derive(Debug, Clone, Default)]
pub(crate) struct Geometry {
    /// Whether containers placed the drawing's contents.
    pub(crate) is_arranged: bool,
    /// The nodes that the scene shows as offline, instead of walling them in.
    pub(crate) marked_offline: Vec<NodeId>,
    pub(crate) areas: Vec<Area>,
    pub(crate) strokes: Vec<Stroke>,
    /// The center of each request's button.
    pub(crate) buttons: Vec<(NodeId, CommandId, Point)>,
}

#[derive(Debug, Clone)]
pub(crate) struct Area {
    pub(crate) kind: AreaKind,
    pub(crate) rect: Rect,
    /// The text of a label or token.
    pub(crate) text: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AreaKind {
    Actor {
        node: NodeId,
        is_round: bool,
    },
    Caption(NodeId),
    /// A token that lines must avoid, and the node that holds it.
    Token(Option<NodeId>),
    /// A token that consists of text and bars.
    Label,
    /// One line of text, which may be part of another area.
    Text,
    Badge,
    Payload(MessageId, Look),
    /// A dot or a cross that stands for a message.
    Marker(MessageId, Look),
    /// A message in free play, which may pass over anything. The members of a stack have the same area.
    Moving(MessageId, Look),
}

impl AreaKind {
    /// The message that the area stands for, and how it looks.
    pub(crate) fn message(self) -> Option<(MessageId, Look)> {
        match self {
            Self::Payload(id, look) | Self::Marker(id, look) | Self::Moving(id, look) => Some((id, look)),
            _ => None,
        }
    }
}

/// What a message's style tells the reader.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Look {
    InFlight,
    Delivered,
    Lost,
}

#[derive(Debug, Clone)]
pub(crate) struct Stroke {
    pub(crate) kind: StrokeKind,
    pub(crate) segments: Vec<[Point; 2]>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum StrokeKind {
    /// The two ends of a moving message, which may pass over anything between them.
    Course {
        id: MessageId,
        is_on_wire: bool,
    },
    Wire {
        a: NodeId,
        b: NodeId,
        looks_cut: bool,
    },
    /// The path of a message, on a wire or between two points of a diagram.
    Trail {
        id: MessageId,
        look: Look,
        is_on_wire: bool,
    },
    Arrow,
    /// The whole course of a wall, including its gaps.
    Boundary,
    /// A painted stretch of a wall.
    Wall,
    /// A wall between the cells of a grid.
    CellWall,
}

impl Geometry {
    pub(crate) fn area(&mut self, kind: AreaKind, rect: Rect, text: impl FnOnce() -> String) {
        if IS_RECORDED {
            self.areas.push(Area { kind, rect, text: text() });
        }
    }

    pub(crate) fn button(&mut self, node: NodeId, request: CommandId, center: Point) {
        if IS_RECORDED {
            self.buttons.push((node, request, center));
        }
    }

    pub(crate) fn stroke(&mut self, kind: StrokeKind, segments: impl Iterator<Item = [Point; 2]>) {
        if IS_RECORDED {
            self.strokes.push(Stroke { kind, segments: segments.collect() });
        }
    }
}
