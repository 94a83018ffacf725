//! Boxes, labels and arrows at given coordinates, for structures that no other panel covers.

use super::{Item, Sheet, scaled};
use crate::scene::drawing::{Icon, Line, Point, Token};
use crate::scene::{Align, Color, Text, Tone};

#[derive(Debug, Clone)]
enum Shape {
    Item { center: Point, width: Option<i64>, item: Item },
    Text { at: Point, align: Align, text: Text },
    Line { from: Point, to: Point, bend: i64, tone: Tone, is_dashed: bool, has_head: bool },
    Cross(Point),
}

/// A free-form drawing, such as a tree or a queue. `x` runs from 0 to [`WIDTH`](crate::scene::WIDTH), and `y` from 0 to the diagram's height.
#[derive(Debug, Clone)]
pub struct Diagram {
    height: i64,
    description: String,
    shapes: Vec<Shape>,
}

fn point((x, y): (i64, i64)) -> Point {
    Point { x: scaled(x), y: scaled(y) }
}

impl Diagram {
    /// Creates an empty diagram. `description` is its text alternative for screen readers.
    pub fn new(height: i64, description: impl Into<String>) -> Self {
        Self { height, description: description.into(), shapes: Vec::new() }
    }

    /// Adds a box centered on `center`, with the given width or as wide as its text. The box is 20 units high, plus 15
    /// for each detail line.
    pub fn item(&mut self, center: (i64, i64), width: Option<i64>, item: Item) {
        self.shapes.push(Shape::Item { center: point(center), width, item });
    }

    /// Adds one line of text, vertically centered on `at`.
    pub fn text(&mut self, at: (i64, i64), align: Align, text: impl Into<Text>) {
        self.shapes.push(Shape::Text { at: point(at), align, text: text.into() });
    }

    /// Adds a straight line behind the boxes.
    pub fn line(&mut self, from: (i64, i64), to: (i64, i64), tone: Tone, is_dashed: bool) {
        self.shapes.push(Shape::Line {
            from: point(from),
            to: point(to),
            bend: 0,
            tone,
            is_dashed,
            has_head: false,
        });
    }

    /// Adds an arrow whose middle is moved down by `bend` units, or up if that is negative.
    pub fn arrow(&mut self, from: (i64, i64), to: (i64, i64), bend: i64, tone: Tone, is_dashed: bool) {
        self.shapes.push(Shape::Line {
            from: point(from),
            to: point(to),
            bend,
            tone,
            is_dashed,
            has_head: true,
        });
    }

    /// Adds an X mark, which indicates a loss or a rejection.
    pub fn cross(&mut self, at: (i64, i64)) {
        self.shapes.push(Shape::Cross(point(at)));
    }

    pub(super) fn description(&self) -> &str {
        &self.description
    }

    pub(super) fn draw(&self, sheet: &mut Sheet<'_>, top: i64) -> i64 {
        for (index, shape) in self.shapes.iter().enumerate() {
            let (token, at) = match shape {
                Shape::Item { center, width, item } => {
                    let token = item.token(sheet, width.map_or_else(|| item.natural_width(sheet), scaled), 0);
                    (token.key(format!("{top} {index}")), center)
                }
                Shape::Text { at, align, text } => (text.style(Token::text(&text.words)).align(*align), at),
                Shape::Cross(at) => (Token::icon(Icon::CROSS).color(Color::Red), at),
                Shape::Line { from, to, bend, tone, is_dashed, has_head } => {
                    let line = Line::new(from.offset(0, top), to.offset(0, top)).color(tone.color());
                    let line = line.bend(scaled(if to.x < from.x { -bend } else { *bend }));
                    let line = if *is_dashed { line.dashed() } else { line };
                    sheet.drawing.line(if *has_head { line.arrow() } else { line });
                    continue;
                }
            };
            sheet.drawing.put(token, at.offset(0, top));
        }
        top + scaled(self.height)
    }
}
