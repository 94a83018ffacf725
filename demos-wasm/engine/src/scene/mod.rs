//! The scene kit. A demo describes what to show as data, and the engine lays it out, animates it and describes it to screen readers.
//!
//! A [`Scene`] is either a [`drawing`], which has a wide and a narrow arrangement and shows things, or a vertical stack of panels,
//! which need no coordinates:
//!
//! | Panel | Shows | The engine adds |
//! |---|---|---|
//! | [`Network`] | nodes as [`Card`]s, in tiers or on a ring | links, moving messages, lost messages, partitions, crashes and pauses |
//! | [`Grid`] | logs or other sequences, aligned across nodes | a window on the latest columns |
//! | [`Sequence`] | a message sequence chart, one message per row | messages and their fate, faults |
//! | [`Timeline`] | intervals and events against a time axis | messages, crashes and pauses |
//! | [`Chart`] | values over time | axes and the current values |
//! | [`Diagram`] | boxes and arrows at given coordinates, such as a tree | |
//! | [`Text`] | a legend or a summary line | line wrapping |
//!
//! A stack of panels is [`WIDTH`] units wide, and a unit is one pixel on a phone, where labels are 12 px high. Larger screens scale the scene up.
//! About 58 characters fit across the scene, and about 16 in each of three cards. Text wraps instead of being cut off.
//!
//! ```
//! use demos_engine::scene::{Card, Item, Network, Scene, Text, Tone};
//! use demos_engine::sim::NodeId;
//!
//! let (shop, payment) = (NodeId::client(0), NodeId(0));
//! let ledger = Card::node(payment).item(Item::new("Ann").right("€30")).row("Total", Text::new("€30").tone(Tone::Good));
//! let scene = Scene::new().with(Network::new().tier([Card::node(shop)]).tier([ledger]).link(shop, payment));
//! # assert!(!scene.is_empty());
//! ```

mod arrangement;
mod canvas;
mod card;
mod chart;
mod color;
mod diagram;
pub mod drawing;
mod grid;
mod item;
mod log;
mod network;
mod rect;
mod route;
mod sequence;
#[cfg(test)]
mod tests;
mod text;
mod timeline;

pub use crate::sim::{Fact, Logged};
pub use arrangement::Arrangement;
pub(crate) use canvas::Stage;
pub use card::{Card, Device};
pub use chart::Chart;
pub use color::Color;
pub use diagram::Diagram;
pub use grid::{Grid, GridRow};
pub use item::Item;
pub use log::{EventLog, Outage, OutageKind, duration};
pub use network::Network;
pub use sequence::Sequence;
pub(crate) use text::text_width;
pub use text::{Align, Text, Tone};
pub use timeline::{Timeline, Track};

use crate::put;
use crate::sim::{MessageId, NodeId};
use crate::view::Html;
use crate::view::geometry::Point;
use canvas::Canvas;
use drawing::Drawing;
use rect::Rect;

/// The width of a scene of panels, in scene units.
pub const WIDTH: i64 = 384;
/// The empty margin on each side.
const MARGIN: i64 = 8;
/// The width available to panels.
const INNER: i64 = WIDTH - 2 * MARGIN;
/// The vertical gap between panels.
const PANEL_GAP: i64 = 8;

/// One section of a scene's vertical stack. Each panel type converts into this enum.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum Panel {
    /// Nodes and the messages between them.
    Network(Network),
    /// Logs or other sequences, aligned in columns across nodes.
    Grid(Grid),
    /// A message sequence chart.
    Sequence(Sequence),
    /// Intervals and events over time.
    Timeline(Timeline),
    /// A free-form drawing.
    Diagram(Diagram),
    /// A centered line of text.
    Text(Text),
    /// A sentence that states the outcome; see [`Scene::conclusion`].
    Conclusion(Text),
}

macro_rules! panels {
    ($($panel:ident),*) => {$(
        impl From<$panel> for Panel {
            fn from(panel: $panel) -> Self {
                Self::$panel(panel)
            }
        }
    )*};
}
panels!(Network, Grid, Sequence, Timeline, Diagram, Text);

/// The content that a demo shows at one instant.
#[derive(Debug, Clone, Default)]
pub struct Scene {
    panels: Vec<Panel>,
    min_height: i64,
    /// An optional drawing, which is shown in place of the panels.
    drawing: Option<Drawing>,
    /// Whether the engine made this scene for a demo that defines none.
    pub(crate) is_fallback: bool,
}

impl From<Drawing> for Scene {
    fn from(drawing: Drawing) -> Self {
        Self { drawing: Some(drawing), ..Self::default() }
    }
}

/// A scene after layout.
pub(crate) struct Layout {
    pub(crate) svg: Html,
    pub(crate) bounds: Rect,
    /// The center of each node that is drawn.
    pub(crate) anchors: Vec<(NodeId, Point)>,
    /// The messages in flight that are drawn.
    pub(crate) messages: Vec<MessageId>,
    labels: Vec<(Rect, String)>,
    /// The layout problems that don't involve labels.
    faults: Vec<String>,
    #[cfg_attr(
        not(all(feature = "tools", not(target_arch = "wasm32"))),
        expect(dead_code, reason = "for checks")
    )]
    pub(crate) geometry: drawing::geometry::Geometry,
}

impl Scene {
    /// An empty scene.
    pub fn new() -> Self {
        Self::default()
    }

    /// Appends a panel.
    #[must_use]
    pub fn with(mut self, panel: impl Into<Panel>) -> Self {
        self.panels.push(panel.into());
        self
    }

    /// Appends one bold line that states the outcome, such as “desired: 1 · running: 2”. An empty text reserves the line.
    #[must_use]
    pub fn conclusion(self, text: impl Into<Text>) -> Self {
        self.with(Panel::Conclusion(text.into().bold()))
    }

    /// Reserves height, so that the page doesn't move when the scene grows during a run.
    #[must_use]
    pub fn min_height(self, min_height: i64) -> Self {
        Self { min_height, ..self }
    }

    /// Whether the scene has no panels and no drawing.
    pub fn is_empty(&self) -> bool {
        self.panels.is_empty() && self.drawing.is_none()
    }

    /// Whether the scene is a drawing rather than a stack of panels. Only drawings depend on the [`Arrangement`].
    pub(crate) fn is_drawing(&self) -> bool {
        self.drawing.is_some()
    }

    /// Lays out the scene. If `is_paired` is true, a drawing is marked as one of two arrangements, and the style sheet
    /// shows the arrangement that fits.
    pub(crate) fn layout(&self, stage: &Stage<'_>, is_paired: bool) -> Layout {
        if let Some(drawing) = &self.drawing {
            let mut layout =
                drawing.layout(stage, if is_paired { " paired" } else { "" }, &self.describe(stage));
            layout.faults.extend(
                (!self.panels.is_empty()).then(|| "a drawing can’t be combined with panels".to_owned()),
            );
            return layout;
        }
        let networks = self.panels.iter().filter_map(|panel| match panel {
            Panel::Network(network) => Some(network),
            _ => None,
        });
        let mut canvas = Canvas::new(stage, networks.flat_map(Network::nodes).collect());
        let mut top = 6;
        for panel in &self.panels {
            top += PANEL_GAP
                + match panel {
                    Panel::Network(network) => network.draw(&mut canvas, top),
                    Panel::Grid(grid) => grid.draw(&mut canvas, top),
                    Panel::Sequence(sequence) => sequence.draw(&mut canvas, top),
                    Panel::Timeline(timeline) => timeline.draw(&mut canvas, top),
                    Panel::Diagram(diagram) => diagram.draw(&mut canvas, top),
                    Panel::Text(text) => canvas.paragraph(text, (MARGIN, top), INNER, Align::Center),
                    Panel::Conclusion(text) => {
                        put!(canvas.main, "<g class=\"conclusion\">");
                        let height = canvas.paragraph(text, (MARGIN, top), INNER, Align::Center);
                        put!(canvas.main, "</g>");
                        height
                    }
                };
        }
        canvas.finish(top.max(self.min_height), &self.describe(stage))
    }

    /// Describes the scene as text for screen readers.
    pub(crate) fn describe(&self, stage: &Stage<'_>) -> String {
        let mut sentences = Vec::new();
        if let Some(drawing) = &self.drawing {
            drawing.spoken(stage, &mut sentences);
        }
        for panel in &self.panels {
            match panel {
                Panel::Network(network) => network.describe(stage, &mut sentences),
                Panel::Grid(grid) => grid.describe(&mut sentences),
                Panel::Sequence(sequence) => sequence.describe(stage, &mut sentences),
                Panel::Timeline(timeline) => timeline.describe(&mut sentences),
                Panel::Diagram(diagram) => sentences.push(diagram.description().to_owned()),
                Panel::Text(text) | Panel::Conclusion(text) => sentences.push(text.spoken()),
            }
        }
        let sentences = sentences.into_iter().filter(|sentence| !sentence.is_empty());
        let finish =
            |sentence: String| crate::names::capital(stage.name(sentence.trim_end_matches('.'))) + ".";
        sentences.map(finish).collect::<Vec<_>>().join(" ")
    }
}

impl Layout {
    /// Describes the layout problems, including labels that are clipped or overlap each other.
    pub(crate) fn problems(&self) -> Vec<String> {
        let mut problems = self.faults.clone();
        for (index, (rect, text)) in self.labels.iter().enumerate() {
            if !self.bounds.encloses(*rect) {
                problems.push(format!("“{text}” is clipped"));
            }
            for (_, other) in self.labels[..index].iter().filter(|(other, _)| other.overlaps(*rect)) {
                problems.push(format!("“{text}” overlaps “{other}”"));
            }
        }
        problems
    }
}

/// Converts a count to the integer type used for coordinates.
fn units(count: usize) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}

/// Joins the parts that aren't empty.
fn join(parts: impl IntoIterator<Item = String>, separator: &str) -> String {
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(separator)
}
