//! Renders tables and cards as [HTML](html::Html) built from literals, integers, and text.
//!
//! The same markup becomes the static preview at build time, and is patched into the page's document by `web`.

pub mod diagram;
pub mod geometry;
pub mod html;
pub mod node_cards;
pub mod node_view;
pub mod nodes;
mod overlay;
pub mod ring;
pub mod table;

pub use html::{Flag, Html};
pub use overlay::{Overlay, Pennant};

use crate::names::Names;
use crate::sim::{NodeId, Scheduler};

/// The context in which a picture is drawn.
#[derive(Debug, Clone, Copy)]
pub struct RenderContext<'a> {
    /// The scheduler, which provides links, clocks, and message timings.
    pub scheduler: &'a Scheduler,
    /// The current playback position, in microseconds of virtual time. It lies between the last step and the next.
    pub cursor: u64,
    /// The node that the reader has selected.
    pub selected: Option<NodeId>,
    /// The node that took the last step.
    pub acted: Option<NodeId>,
    /// Whether the picture is interactive; false for a static preview.
    pub live: bool,
    /// The display names of the nodes.
    pub names: Names,
    /// The annotations to draw over the cluster.
    pub overlay: &'a Overlay,
}
