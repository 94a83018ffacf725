//! The annotations that the player adds to a scene.

use crate::sim::NodeId;

/// A small flag next to a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pennant {
    /// The node that the flag marks.
    pub node: NodeId,
    /// The CSS class, which determines the color: `mine`, `right`, or `wrong`.
    pub class: &'static str,
    /// A label of one or two words.
    pub text: &'static str,
}

/// The annotations that a picture shows over the cluster.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Overlay {
    /// Flags for the reader's predictions and their outcomes.
    pub pennants: Vec<Pennant>,
    /// The nodes whose state shows that a mission is complete.
    pub evidence: Vec<NodeId>,
    /// The duration being fast-forwarded, in milliseconds. Messages aren't drawn during a fast-forward.
    pub passing: Option<u64>,
    /// Whether the reader is choosing a server.
    pub is_choosing: bool,
    /// The link whose menu is open.
    pub selected_link: Option<(NodeId, NodeId)>,
}

impl Overlay {
    /// No annotations.
    pub const NONE: Self = Self {
        pennants: Vec::new(),
        evidence: Vec::new(),
        passing: None,
        is_choosing: false,
        selected_link: None,
    };
}
