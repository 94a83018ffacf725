//! Converts the geometry of basic shapes and paths.

use std::fmt::Write as _;

use roxmltree::Node;
use svgtypes::{SimplePathSegment, SimplifyingPathParser};

use super::element::{Element as _, numbers};
use super::geometry::{Matrix, Point, Rect, direction, number};

pub(super) struct Outline {
    /// The element's name and geometric attributes.
    pub(super) markup: String,
    /// The end and control points of a path, or the corners of another shape, in the drawing's coordinates.
    pub(super) points: Vec<Point>,
}

impl Outline {
    /// Converts an element's geometry. Returns `None` if the element is not a shape, or is empty.
    pub(super) fn of(node: Node<'_, '_>, matrix: Matrix, default_radius: f64) -> Option<Self> {
        let point = |x, y| (node.length(x), node.length(y));
        match node.tag_name().name() {
            "rect" => {
                let radius = if node.length("rx") > 0.0 { node.length("rx") } else { default_radius };
                Self::rect(
                    Rect::new(point("x", "y"), node.length("width"), node.length("height")),
                    radius,
                    matrix,
                )
            }
            "circle" => Self::ellipse(point("cx", "cy"), point("r", "r"), matrix),
            "ellipse" => Self::ellipse(point("cx", "cy"), point("rx", "ry"), matrix),
            "line" => Self::path([('M', vec![point("x1", "y1")]), ('L', vec![point("x2", "y2")])], matrix),
            name @ ("polygon" | "polyline") => {
                let numbers = numbers(node.attribute("points")?);
                let corners = numbers.as_chunks().0.iter().map(|&[x, y]| (x, y)).collect();
                let close = (name == "polygon").then(|| ('Z', Vec::new()));
                Self::path(std::iter::once(('M', corners)).chain(close), matrix)
            }
            "path" => {
                let segments = SimplifyingPathParser::from(node.attribute("d")?).map_while(Result::ok);
                Self::path(segments.map(command), matrix)
            }
            _ => None,
        }
    }

    pub(super) fn rect(rect: Rect, radius: f64, matrix: Matrix) -> Option<Self> {
        let ((x, y), transform) = matrix.place((rect.left, rect.top));
        let [x, y, width, height] = [x, y, rect.width(), rect.height()].map(number);
        let radius = if radius > 0.0 { format!(" rx=\"{}\"", number(radius)) } else { String::new() };
        let markup =
            format!("rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\"{radius}{transform}");
        (rect.width() > 0.0 && rect.height() > 0.0)
            .then(|| Self { markup, points: rect.transformed(matrix).0.into() })
    }

    fn ellipse(center: Point, (rx, ry): Point, matrix: Matrix) -> Option<Self> {
        let points = Rect::new(center, 0.0, 0.0).grown(rx, ry).transformed(matrix).0.into();
        let ((x, y), transform) = matrix.place(center);
        let is_visible = rx > 0.0 && ry > 0.0;
        let [x, y, rx, ry] = [x, y, rx, ry].map(number);
        let markup = format!("ellipse cx=\"{x}\" cy=\"{y}\" rx=\"{rx}\" ry=\"{ry}\"{transform}");
        is_visible.then_some(Self { markup, points })
    }

    fn path(commands: impl IntoIterator<Item = (char, Vec<Point>)>, matrix: Matrix) -> Option<Self> {
        let (mut data, mut points) = (String::new(), Vec::new());
        for (letter, arguments) in commands {
            data.push(letter);
            for (index, point) in arguments.into_iter().enumerate() {
                let (x, y) = matrix.apply(point);
                let _ = write!(data, "{}{},{}", if index == 0 { "" } else { " " }, number(x), number(y));
                points.push((x, y));
            }
        }
        (points.len() > 1).then(|| Self { markup: format!("path d=\"{data}\""), points })
    }

    /// Returns the first point of the path, and the path's direction at that point.
    pub(super) fn start(&self) -> Option<(Point, Point)> {
        let first = *self.points.first()?;
        Some((first, self.points.iter().find_map(|next| direction(first, *next)).unwrap_or((1.0, 0.0))))
    }

    /// Returns the last point of the path, and the path's direction at that point.
    pub(super) fn end(&self) -> Option<(Point, Point)> {
        let last = *self.points.last()?;
        Some((
            last,
            self.points.iter().rev().find_map(|before| direction(*before, last)).unwrap_or((1.0, 0.0)),
        ))
    }
}

fn command(segment: SimplePathSegment) -> (char, Vec<Point>) {
    match segment {
        SimplePathSegment::MoveTo { x, y } => ('M', vec![(x, y)]),
        SimplePathSegment::LineTo { x, y } => ('L', vec![(x, y)]),
        SimplePathSegment::CurveTo { x1, y1, x2, y2, x, y } => ('C', vec![(x1, y1), (x2, y2), (x, y)]),
        SimplePathSegment::Quadratic { x1, y1, x, y } => ('Q', vec![(x1, y1), (x, y)]),
        SimplePathSegment::ClosePath => ('Z', Vec::new()),
    }
}
