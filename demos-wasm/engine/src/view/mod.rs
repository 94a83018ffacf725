//! What is seen, as [HTML](html::Html) made of literals, integers and text: the ring, the space-time diagram, tables.
//!
//! The same text becomes the still at build time and is patched into the page's document by `web`.

pub mod diagram;
pub mod geometry;
pub mod html;
pub mod node_cards;
pub mod node_view;
pub mod nodes;
pub mod ring;
pub mod table;

pub use html::{Flag, Html};

use crate::names::Names;
use crate::sim::{NodeId, Scheduler};
use ring::Overlay;

/// What a picture is drawn of.
#[derive(Debug, Clone, Copy)]
pub struct RenderContext<'a> {
    /// Links, clocks, journeys.
    pub scheduler: &'a Scheduler,
    /// Virtual time in microseconds, between the last step and the next.
    pub cursor: u64,
    /// What the reader has selected.
    pub selected: Option<NodeId>,
    /// Who took the last step.
    pub acted: Option<NodeId>,
    /// Whether the picture can be acted on; false for a still.
    pub live: bool,
    /// What nodes are called.
    pub names: Names,
    /// What is shown besides the cluster.
    pub overlay: &'a Overlay,
}
