//! Converts SVG text and embedded HTML into lines of text at known positions.

use std::fmt::Write as _;

use roxmltree::Node;
use unicode_linebreak::linebreaks;

use super::super::source::StandIns;
use super::super::{Kind, font};
use super::element::{Element as _, pixels};
use super::geometry::{Matrix, Quad, Rect, number};
use crate::base::web::html::escaped_text;

/// The font size that labels inherit, in pixels.
pub(super) const DEFAULT_SIZE: f64 = 16.0;
/// The distance from the middle of a line to its baseline, in ems.
const BASELINE: f64 = 0.35;
/// The line height of Mermaid's HTML labels, in ems.
const LINE_HEIGHT: f64 = 1.5;
/// The bounds on the line height with which an HTML label is drawn, in ems.
const LINE_STEP_MIN: f64 = 1.1;
const LINE_STEP_MAX: f64 = 1.35;
/// Half the height of a line's bounding rectangle, in ems.
const HALF_HEIGHT: f64 = 0.45;
/// The largest font size, in pixels.
const SIZE_MAX: f64 = 200.0;
/// The largest factor by which a label's measured width is increased for wrapping.
const SLACK_MAX: f64 = 1.1;

/// Whether a `font-weight` is bold.
pub(in super::super) fn is_bold(weight: &str) -> bool {
    weight.starts_with("bold") || weight.parse().is_ok_and(|weight: u16| weight >= 600)
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(in super::super) enum Role {
    Content,
    /// A tick label or a slice's percentage, which can be left out.
    Optional,
    Legend,
    /// The label of a graph edge. It is drawn over the edge, and may be moved slightly to avoid a collision.
    Edge,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Emphasis {
    is_bold: bool,
    is_italic: bool,
    /// Whether the text is underlined, which marks a static member of a class.
    is_underlined: bool,
}

type Glyph = (char, Emphasis);

struct Line {
    /// The x coordinate of the line's text anchor.
    x: f64,
    middle: f64,
    glyphs: Vec<Glyph>,
    /// The line's width, in ems.
    width: f64,
}

impl Line {
    fn new(x: f64, middle: f64, glyphs: &[Glyph]) -> Self {
        Self { x, middle, glyphs: glyphs.to_vec(), width: width(glyphs) }
    }
}

pub(in super::super) struct Label {
    lines: Vec<Line>,
    matrix: Matrix,
    size: f64,
    /// The value of `text-anchor`.
    anchor: &'static str,
    class: &'static str,
    pub(in super::super) role: Role,
    /// The number of shapes that are drawn before this label.
    pub(in super::super) position: usize,
}

impl Label {
    /// Converts a `<text>` or `<foreignObject>`. `None` if it is blank.
    pub(super) fn of(node: Node<'_, '_>, kind: Kind, matrix: Matrix, stand_ins: &StandIns) -> Option<Self> {
        let size = font_size(kind, node);
        let (mut lines, anchor) = if node.has_tag_name("text") {
            (text_lines(node, size, stand_ins), anchor(node))
        } else {
            html_lines(node, size, stand_ins)
        };
        lines.retain(|line| !line.glyphs.is_empty());
        if lines.is_empty() {
            return None;
        }

        let role = match kind {
            Kind::Gantt if node.is_within("tick") => Role::Optional,
            Kind::Pie if node.has("slice") => Role::Optional,
            Kind::Pie => Role::Legend,
            _ if node.is_within("edgeLabel") => Role::Edge,
            _ => Role::Content,
        };
        let class = match kind {
            Kind::Sequence if node.has("sequenceNumber") => "inverse",
            Kind::Gantt if role == Role::Optional => "soft",
            _ => "ink",
        };
        Some(Self { lines, matrix, size, anchor, class, role, position: 0 })
    }

    pub(in super::super) fn text(&self) -> String {
        self.lines.iter().map(|line| string(&line.glyphs)).collect::<Vec<_>>().join(" ")
    }

    pub(in super::super) fn shift(&mut self, x: f64, y: f64) {
        self.matrix = Matrix::translation((x, y)).times(self.matrix);
    }

    pub(super) fn append(&mut self, text: &str) {
        if let Some(line) = self.lines.last_mut() {
            line.glyphs.extend(text.chars().map(|c| (c, Emphasis::default())));
            line.width = width(&line.glyphs);
        }
    }

    /// Returns the bounding rectangle of each line of text.
    pub(in super::super) fn quads(&self) -> impl Iterator<Item = Quad> {
        self.lines.iter().map(|line| {
            let width = line.width * self.size;
            let left = match self.anchor {
                "start" => line.x,
                "end" => line.x - width,
                _ => line.x - width / 2.0,
            };
            Rect::new((left, line.middle), width, 0.0)
                .grown(0.0, HALF_HEIGHT * self.size)
                .transformed(self.matrix)
        })
    }

    pub(in super::super) fn bounds(&self) -> Rect {
        Rect::around(self.quads().flat_map(|quad| quad.0))
    }

    /// Whether the label starts with a right-to-left letter, or has more of them than of other letters.
    fn is_right_to_left(&self) -> bool {
        let glyphs = self.lines.iter().flat_map(|line| &line.glyphs);
        let letters = glyphs.filter(|(c, _)| c.is_alphabetic());
        let directions: Vec<bool> = letters
            .map(|(c, _)| matches!(c, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}'))
            .collect();

        let right_to_left_count = directions.iter().filter(|is_right_to_left| **is_right_to_left).count();
        directions.first() == Some(&true) || 2 * right_to_left_count > directions.len()
    }

    /// Appends a `<text>` for each line. The default size and anchor are omitted, because the enclosing group sets
    /// them.
    pub(super) fn write(&self, svg: &mut String) {
        let is_right_to_left = self.is_right_to_left();
        // In SVG, the start of right-to-left text is its right edge.
        let anchor = match self.anchor {
            "start" if is_right_to_left => "end",
            "end" if is_right_to_left => "start",
            anchor => anchor,
        };

        for line in &self.lines {
            let ((x, y), transform) = self.matrix.place((line.x, line.middle + BASELINE * self.size));
            let _ = write!(
                svg,
                "<text class=\"{}\" x=\"{}\" y=\"{}\"{transform}",
                self.class,
                number(x),
                number(y)
            );
            if (self.size - DEFAULT_SIZE).abs() > 0.01 {
                let _ = write!(svg, " font-size=\"{}\"", number(self.size));
            }
            if anchor != "middle" {
                let _ = write!(svg, " text-anchor=\"{anchor}\"");
            }
            if is_right_to_left {
                svg.push_str(" direction=\"rtl\"");
            }

            let runs: Vec<_> = line.glyphs.chunk_by(|(_, emphasis), (_, next)| emphasis == next).collect();
            let _ = match runs.as_slice() {
                [run] => write!(svg, "{}>{}</text>", attributes(run), escaped_text(&string(run))),
                runs => write!(svg, ">{}</text>", runs.iter().map(|run| span(run)).collect::<String>()),
            };
        }
    }
}

fn attributes(run: &[Glyph]) -> String {
    let Emphasis { is_bold, is_italic, is_underlined } = run.first().map(|glyph| glyph.1).unwrap_or_default();

    let mut attributes = String::new();
    if is_bold {
        attributes.push_str(" font-weight=\"700\"");
    }
    if is_italic {
        attributes.push_str(" font-style=\"italic\"");
    }
    if is_underlined {
        attributes.push_str(" text-decoration=\"underline\"");
    }
    attributes
}

fn span(run: &[Glyph]) -> String {
    format!("<tspan{}>{}</tspan>", attributes(run), escaped_text(&string(run)))
}

fn string(glyphs: &[Glyph]) -> String {
    glyphs.iter().map(|(c, _)| c).collect()
}

/// Returns the total width of the glyphs, in ems.
fn width(glyphs: &[Glyph]) -> f64 {
    glyphs.iter().map(|(c, emphasis)| font::width(c.encode_utf8(&mut [0; 4]), emphasis.is_bold)).sum()
}

/// Returns a label's font size, in pixels. The fallback sizes replace rules that appear only in Mermaid's style sheet.
fn font_size(kind: Kind, node: Node<'_, '_>) -> f64 {
    let own =
        node.descendants().find_map(|inner| inner.style("font-size")).or_else(|| node.inherited("font-size"));
    let size = own.and_then(|size| pixels(size, DEFAULT_SIZE)).unwrap_or(match kind {
        Kind::Class if node.is_within("edgeTerminals") => 12.0,
        Kind::Er if node.is_within("edgeLabel") => 14.0,
        Kind::GitGraph if node.has("commit-label") || node.has("tag-label") => 10.0,
        Kind::Journey if !node.has("legend") => 14.0,
        _ => DEFAULT_SIZE,
    });

    let min_size = if kind == Kind::Gantt { 12.0 } else { 1.0 };
    size.clamp(min_size, SIZE_MAX)
}

fn anchor(node: Node<'_, '_>) -> &'static str {
    match node.inherited("text-anchor") {
        Some("middle") => "middle",
        Some("end") => "end",
        _ if node.has("taskText") || node.has("vertText") => "middle",
        _ if node.has("taskTextOutsideLeft") => "end",
        _ => "start",
    }
}

/// The characters in an element, with collapsed spaces, and `\n` for each line break.
fn glyphs(root: Node<'_, '_>, stand_ins: &StandIns) -> Vec<Glyph> {
    let mut glyphs: Vec<Glyph> = Vec::new();
    for node in root.descendants() {
        let is_in = |names: [&str; 2]| node.ancestors().any(|outer| names.contains(&outer.tag_name().name()));
        let emphasis = Emphasis {
            is_bold: is_in(["b", "strong"]) || node.inherited("font-weight").is_some_and(is_bold),
            is_italic: is_in(["i", "em"]) || node.inherited("font-style") == Some("italic"),
            is_underlined: node.inherited("text-decoration") == Some("underline"),
        };

        let is_line_start = |glyphs: &[Glyph]| glyphs.last().is_none_or(|(c, _)| *c == '\n');
        let follows_paragraph = node.prev_sibling().is_some_and(|before| before.has_tag_name("p"))
            && node.text().is_some_and(|text| !text.trim().is_empty());
        let name = node.tag_name().name();
        let starts_block = name == "p" || name == "li" || follows_paragraph;
        if name == "br" || starts_block && !is_line_start(&glyphs) {
            glyphs.push(('\n', emphasis));
        }

        let text = if node.is_text() { node.text().unwrap_or_default() } else { "" };
        for c in stand_ins.restore(text).chars() {
            match c {
                '\u{200b}' => {}
                c if !c.is_ascii_whitespace() => glyphs.push((c, emphasis)),
                _ if is_line_start(&glyphs) || glyphs.last().is_some_and(|(c, _)| *c == ' ') => {}
                _ => glyphs.push((' ', emphasis)),
            }
        }
    }
    glyphs
}

fn trim_end(glyphs: &[Glyph]) -> &[Glyph] {
    &glyphs[..glyphs.iter().rposition(|(c, _)| *c != ' ').map_or(0, |last| last + 1)]
}

/// Returns the lines of a `<text>` element: one per `<tspan>`, or a single line if there is no `<tspan>`.
fn text_lines(text: Node<'_, '_>, size: f64, stand_ins: &StandIns) -> Vec<Line> {
    let mut rows: Vec<_> = text.children().filter(|child| child.has_tag_name("tspan")).collect();
    if rows.is_empty() {
        rows.push(text);
    }

    let length = |node: Node<'_, '_>, name| node.attribute(name).and_then(|length| pixels(length, size));
    let mut y = text.length("y");
    let mut lines = Vec::new();
    for row in rows {
        let inherited_shift = || if lines.is_empty() { length(text, "dy") } else { None };
        let shift = length(row, "dy").or_else(inherited_shift);
        y = length(row, "y").unwrap_or(y) + shift.unwrap_or_default();

        // The baseline says which part of the line is at `y`. Estimate the line's middle from it.
        let baseline = row.inherited("dominant-baseline").or_else(|| row.attribute("alignment-baseline"));
        let middle = match baseline {
            Some("central") => y,
            Some("middle") => y - 0.1 * size,
            Some("hanging" | "text-before-edge") => y + 0.5 * size,
            _ => y - BASELINE * size,
        };
        let x = length(row, "x").unwrap_or_else(|| text.length("x"));
        lines.push(Line::new(x, middle, trim_end(&glyphs(row, stand_ins))));
    }
    lines
}

/// Returns the lines of a `<foreignObject>` and their text anchor. The text is wrapped and centered in the box that
/// `merman` measured.
fn html_lines(object: Node<'_, '_>, size: f64, stand_ins: &StandIns) -> (Vec<Line>, &'static str) {
    let frame =
        Rect::new((object.length("x"), object.length("y")), object.length("width"), object.length("height"));
    let style = |name| object.descendants().find_map(|node| node.style(name));

    let glyphs = glyphs(object, stand_ins);
    let wrapped = |limit: f64| -> Vec<&[Glyph]> {
        glyphs.split(|(c, _)| *c == '\n').flat_map(|paragraph| wrap(paragraph, limit)).collect()
    };
    // The rows may exceed the box's height by less than one em.
    let fits = |rows: &Vec<&[Glyph]>| count(rows) * LINE_HEIGHT * size < frame.height() + size;
    // Retry with slightly wider limits, because `merman` may have measured different text, such as a name before it was
    // made bold.
    let mut attempts =
        [1.0, 1.04, SLACK_MAX].into_iter().map(|slack| wrapped((frame.width() * slack + 0.5) / size));
    let rows = match style("white-space") {
        Some("nowrap") => wrapped(f64::MAX),
        _ => attempts.find(fits).unwrap_or_else(|| wrapped(frame.width() * SLACK_MAX / size)),
    };

    let (x, anchor) = match style("text-align") {
        Some("start" | "left") => (frame.left, "start"),
        _ => (frame.left.midpoint(frame.right), "middle"),
    };
    let step = (frame.height() / count(&rows)).clamp(LINE_STEP_MIN * size, LINE_STEP_MAX * size);
    // Start one step above the first row.
    let mut middle = frame.top.midpoint(frame.bottom) - step * (count(&rows) + 1.0) / 2.0;

    let mut lines = Vec::with_capacity(rows.len());
    for row in rows {
        middle += step;
        lines.push(Line::new(x, middle, row));
    }
    (lines, anchor)
}

fn count(rows: &[&[Glyph]]) -> f64 {
    u32::try_from(rows.len()).map_or(f64::MAX, f64::from)
}

/// Breaks a paragraph into lines of at most `limit` ems, where Unicode allows it.
fn wrap(paragraph: &[Glyph], limit: f64) -> Vec<&[Glyph]> {
    let text = string(paragraph);
    let mut rows = Vec::new();
    // `start` is the index of the line's first glyph. `end` is the glyph index of the last break opportunity, and
    // `offset` is its byte offset in `text`.
    let mut start = 0;
    let mut end = 0;
    let mut offset = 0;
    let mut line_width = 0.0;

    for (next_offset, _) in linebreaks(&text) {
        let next = end + text[offset..next_offset].chars().count();
        let word = &paragraph[end..next];
        if end > start && line_width + width(trim_end(word)) > limit {
            rows.push(trim_end(&paragraph[start..end]));
            start = end;
            line_width = 0.0;
        }
        line_width += width(word);
        end = next;
        offset = next_offset;
    }

    rows.push(trim_end(&paragraph[start..]));
    rows
}
