//! Collects the shapes of a chart and sizes the scene to fit them.

use rusty_mermaid_core::{
    BBox, Color, FontWeight, PathSegment, Point, Primitive, Scene, Style, TextAnchor, TextStyle, Transform,
};
use unicode_width::{UnicodeWidthChar as _, UnicodeWidthStr as _};

use crate::render::mermaid::role;

/// The font size of labels, in pixels.
pub(super) const FONT: f64 = 13.0;
pub(super) const LINE: f64 = FONT * 1.2;
/// The advance of the monospace font, relative to its size.
const ADVANCE: f64 = 0.6;

#[derive(Default)]
pub(super) struct Canvas {
    shapes: Vec<Primitive>,
    /// Points that the scene must contain.
    extent: Vec<Point>,
}

impl Canvas {
    pub(super) fn push(&mut self, shape: Primitive) {
        match &shape {
            Primitive::Rect { bbox, .. } => self.include(Point::new(bbox.x, bbox.y), bbox.width, bbox.height),
            Primitive::Circle { center, radius, .. } => self.include(*center, 2.0 * radius, 2.0 * radius),
            Primitive::Polygon { points, .. } => self.extent.extend(points),
            Primitive::Path { segments, .. } => {
                self.extent.extend(segments.iter().filter_map(PathSegment::endpoint))
            }
            Primitive::Text { position, content, anchor, style } => {
                let width = width(content) * style.font_size / FONT;
                let shift = match anchor {
                    TextAnchor::Start => width / 2.0,
                    TextAnchor::Middle => 0.0,
                    TextAnchor::End => -width / 2.0,
                };
                self.include(Point::new(position.x + shift, position.y), width, height(content));
            }
            Primitive::Ellipse { .. } | Primitive::Group { .. } | Primitive::Arc { .. } => {}
        }
        self.shapes.push(shape);
    }

    /// Makes room for a rectangle around `center`.
    pub(super) fn include(&mut self, center: Point, width: f64, height: f64) {
        self.extent
            .extend([-0.5, 0.5].map(|side| Point::new(center.x + side * width, center.y + side * height)));
    }

    /// A rectangle whose top left corner is at `x`, `y`.
    pub(super) fn rect(&mut self, x: f64, y: f64, width: f64, height: f64, style: Style) {
        let bbox = BBox::new(x + width / 2.0, y + height / 2.0, width, height);
        self.push(Primitive::Rect { bbox, rx: 3.0, ry: 3.0, style });
    }

    pub(super) fn line(&mut self, from: Point, to: Point, style: Style) {
        let segments = vec![PathSegment::MoveTo(from), PathSegment::LineTo(to)];
        self.push(Primitive::Path { segments, style, marker_start: None, marker_end: None });
    }

    /// Text that is centered vertically on `y`.
    pub(super) fn text(&mut self, x: f64, y: f64, content: &str, anchor: TextAnchor, style: TextStyle) {
        self.push(Primitive::Text { position: Point::new(x, y), content: content.to_owned(), anchor, style });
    }

    pub(super) fn finish(self) -> Scene {
        let range = |coordinate: fn(&Point) -> f64| {
            let values = self.extent.iter().map(coordinate);
            (values.clone().fold(f64::INFINITY, f64::min), values.fold(f64::NEG_INFINITY, f64::max))
        };
        let ((left, right), (top, bottom)) = (range(|point| point.x), range(|point| point.y));
        let mut scene = Scene::new(right - left, bottom - top);
        scene.push(Primitive::Group { transform: Transform::Translate(-left, -top), children: self.shapes });
        scene
    }
}

pub(super) fn filled(fill: Color, stroke: Color) -> Style {
    Style { fill: Some(fill), ..stroked(stroke, 1.0) }
}

pub(super) fn stroked(stroke: Color, width: f64) -> Style {
    Style { stroke: Some(stroke), stroke_width: Some(width), ..Style::default() }
}

/// The style of a label whose color has the class `class`.
pub(super) fn font(class: &str) -> TextStyle {
    TextStyle { font_size: FONT, fill: Some(role(class)), ..TextStyle::default() }
}

pub(super) fn bold() -> TextStyle {
    TextStyle { font_weight: FontWeight::Bold, ..font("ink") }
}

/// The width of a label's longest line, in pixels.
pub(super) fn width(text: &str) -> f64 {
    text.lines().map(|line| line.width()).max().unwrap_or(0) as f64 * FONT * ADVANCE
}

pub(super) fn height(text: &str) -> f64 {
    text.lines().count().max(1) as f64 * LINE
}

/// Breaks lines at spaces, and after wide characters, so that they fit in `columns` where possible.
pub(super) fn wrapped(text: &str, columns: usize) -> String {
    let mut lines = Vec::new();
    for written in text.lines() {
        let mut line = String::new();
        for word in written.split_inclusive(|c: char| c == ' ' || c.width() == Some(2)) {
            if !line.is_empty() && line.width() + word.trim_end().width() > columns {
                lines.push(std::mem::take(&mut line));
            }
            line += word;
        }
        lines.push(line);
    }
    lines.iter().map(|line| line.trim()).collect::<Vec<_>>().join("\n")
}
