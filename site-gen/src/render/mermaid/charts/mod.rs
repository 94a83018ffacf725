//! Diagrams in which color distinguishes the parts: Gantt charts, pie charts, mind maps, timelines and Git graphs.
//!
//! The library's parsers skip what they do not understand, so each kind is read here and reports such a line. The library lays out
//! pies, mind maps and Git graphs. It is not used for Gantt charts, because its months all have 30 days, or for timelines,
//! because it cannot wrap their text.

mod calendar;
mod canvas;
mod gantt;
mod git_graph;
mod mindmap;
mod pie;
mod schedule;
mod styling;
mod timeline;

use std::ops::Range;

use rusty_mermaid_core::Scene;
use rusty_mermaid_diagrams::DiagramKind;

use super::{Fault, PARTS_MAX, words};

pub(super) const KINDS: [DiagramKind; 5] = [
    DiagramKind::Gantt,
    DiagramKind::Pie,
    DiagramKind::Mindmap,
    DiagramKind::Timeline,
    DiagramKind::GitGraph,
];

/// A chart that is ready to be written.
pub(super) struct Chart {
    pub(super) title: Option<String>,
    pub(super) scene: Scene,
    /// Its contents in reading order, for screen readers.
    pub(super) description: Vec<String>,
}

/// Lays out a diagram of one of [`KINDS`]. `text` is `source` without comments and configuration.
pub(super) fn chart(kind: DiagramKind, text: &str, source: &str) -> Result<Chart, Fault> {
    let mut lines = lines(text);
    // In mind maps and timelines, a line ends with a label, which may end with a semicolon.
    if !matches!(kind, DiagramKind::Mindmap | DiagramKind::Timeline) {
        lines = lines.into_iter().filter_map(Line::without_semicolon).collect();
    }
    if let Some(line) = lines.get(PARTS_MAX) {
        return Err(Fault::too_large(line.place(), PARTS_MAX, "lines"));
    }
    let (header, body) = lines.split_first().ok_or_else(empty)?;
    let body = styling::removed(kind, body);
    match kind {
        DiagramKind::Gantt => gantt::chart(&body),
        DiagramKind::Pie => pie::chart(*header, &body),
        DiagramKind::Mindmap => mindmap::chart(&body),
        DiagramKind::Timeline => timeline::chart(&body),
        _ => git_graph::chart(&body, source),
    }
}

fn empty() -> Fault {
    Fault::whole("the diagram is empty")
}

/// A line of the source that is not blank.
#[derive(Clone, Copy)]
struct Line<'a> {
    /// Without surrounding spaces.
    text: &'a str,
    /// The offset of `text` in the source.
    start: usize,
    indentation: usize,
}

impl<'a> Line<'a> {
    fn place(self) -> Range<usize> {
        self.start..self.start + self.text.len()
    }

    fn fault(self, message: impl Into<String>) -> Fault {
        Fault { at: self.place(), message: message.into() }
    }

    fn unsupported(self) -> Fault {
        self.fault(format!("`{}` is not supported in this type of diagram", self.text))
    }

    /// Removes a final semicolon, unless it ends an entity such as `#quot;`. `None` if nothing is left.
    fn without_semicolon(self) -> Option<Self> {
        let text = match self.text.strip_suffix(';') {
            Some(text) if words::with_characters(self.text).ends_with(';') => text.trim_end(),
            _ => self.text,
        };
        (!text.is_empty()).then_some(Self { text, ..self })
    }

    /// The first word, and the rest of the line.
    fn split(self) -> (&'a str, &'a str) {
        let (first, rest) = self.text.split_once(char::is_whitespace).unwrap_or((self.text, ""));
        (first, rest.trim_start())
    }
}

fn lines(text: &str) -> Vec<Line<'_>> {
    let mut end = 0;
    let lines = text.split_inclusive('\n').map(|line| {
        let indentation = line.len() - line.trim_start().len();
        end += line.len();
        let text = line.split(" %%").next().unwrap_or_default().trim();
        Line { text, start: end - line.len() + indentation, indentation }
    });
    lines.filter(|line| !line.text.is_empty()).collect()
}

/// A label on one line.
fn plain(typed: &str) -> String {
    words::read(typed).replace('\n', " ")
}
