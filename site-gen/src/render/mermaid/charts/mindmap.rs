//! Mind maps. Each branch of the root has its own color.

use rusty_mermaid_core::{Primitive, Theme};
use rusty_mermaid_diagrams::mindmap::ir::{MindmapDiagram, MindmapNode, MindmapShape};

use super::canvas::{self, Canvas, FONT};
use super::{Chart, Line, empty};
use crate::render::mermaid::hues::{Strength, themed};
use crate::render::mermaid::{Fault, role, theme, words};

/// The layout takes time in proportion to the square of this.
const NODES_MAX: usize = 150;

/// The delimiters of each shape. The library's bang has no room for its text, so a hexagon stands for it.
const SHAPES: [(&str, &str, MindmapShape); 6] = [
    ("((", "))", MindmapShape::Circle),
    ("))", "((", MindmapShape::Hexagon),
    ("{{", "}}", MindmapShape::Hexagon),
    ("(", ")", MindmapShape::RoundedRect),
    (")", "(", MindmapShape::Cloud),
    ("[", "]", MindmapShape::Rect),
];

pub(super) fn chart(body: &[Line<'_>]) -> Result<Chart, Fault> {
    let diagram = MindmapDiagram { root: read(body)? };
    let theme = Theme { font_size_node: FONT, font_size_title: FONT, ..theme() };
    let mut canvas = Canvas::default();
    for element in rusty_mermaid_diagrams::mindmap::to_scene(&diagram, &theme).elements() {
        let mut shape = element.primitive.clone();
        match &mut shape {
            Primitive::Text { style, .. } => style.fill = Some(role("ink")),
            Primitive::Path { style, .. } => {
                style.stroke = style.stroke.map(|color| themed(color, Strength::Solid))
            }
            Primitive::Rect { style, .. }
            | Primitive::Circle { style, .. }
            | Primitive::Polygon { style, .. } => {
                let is_root = style.stroke == Some(theme.node_stroke);
                style.fill = if is_root {
                    Some(role("note"))
                } else {
                    style.stroke.map(|color| themed(color, Strength::Wash))
                };
                style.stroke = style.stroke.map(|color| themed(color, Strength::Solid));
            }
            Primitive::Ellipse { .. } | Primitive::Group { .. } | Primitive::Arc { .. } => {}
        }
        canvas.push(shape);
    }
    Ok(Chart { title: None, scene: canvas.finish(), description: vec![outline(&diagram.root)] })
}

/// A node's text, followed by its children in parentheses.
fn outline(node: &MindmapNode) -> String {
    let text = node.text.replace('\n', " ");
    let children: Vec<String> = node.children.iter().map(outline).collect();
    if children.is_empty() { text } else { format!("{text} ({})", children.join("; ")) }
}

fn read(body: &[Line<'_>]) -> Result<MindmapNode, Fault> {
    // The path from the root to the latest node, with the indentation of each.
    let mut open: Vec<(usize, MindmapNode)> = Vec::new();
    // `::icon(…)` and `:::class` are styling.
    let mut lines = body.iter().filter(|line| !line.text.starts_with("::"));
    let mut count = 0;
    while let Some(line) = lines.next() {
        count += 1;
        if count > NODES_MAX {
            return Err(Fault::too_large(line.place(), NODES_MAX, "nodes in a mind map"));
        }
        let mut text = line.text.to_owned();
        // A Markdown string may continue on the following lines.
        while text.contains("\"`") && !text.contains("`\"") {
            text = format!(
                "{text}\n{}",
                lines.next().ok_or_else(|| line.fault("this string is not closed"))?.text
            );
        }
        close(&mut open, line.indentation);
        if open.first().is_some_and(|(root, _)| line.indentation <= *root) {
            return Err(line.fault("a mind map can have only one root; indent this line"));
        }
        open.push((line.indentation, node(&text)));
    }
    close(&mut open, 0);
    open.pop().map(|(_, root)| root).ok_or_else(empty)
}

/// Attaches the open nodes that are indented at least this far to their parents. The root stays open.
fn close(open: &mut Vec<(usize, MindmapNode)>, indentation: usize) {
    while open.len() > 1
        && let Some((_, child)) = open.pop_if(|(own, _)| *own >= indentation)
        && let Some((_, parent)) = open.last_mut()
    {
        parent.children.push(child);
    }
}

/// Reads `text`, or an optional ID followed by text between delimiters.
fn node(written: &str) -> MindmapNode {
    let written = written.split(":::").next().unwrap_or_default().trim_end();
    let (id, delimited) = written.split_at(written.find(['(', ')', '[', '{']).unwrap_or(0));
    let shaped = SHAPES
        .iter()
        .find_map(|(open, close, shape)| Some((delimited.strip_prefix(open)?.strip_suffix(close)?, *shape)));
    // In `Consensus (Raft)`, the first word is not meant as an ID.
    let (text, shape) = shaped.filter(|_| !id.contains(' ')).unwrap_or((written, MindmapShape::Default));
    let text = words::read(text);
    // Emphasis is removed line by line, so a break must not fall inside it.
    let text = canvas::wrapped(&text.replace("**", ""), if shape == MindmapShape::Circle { 12 } else { 18 });
    MindmapNode { shape, ..MindmapNode::new(text) }
}
