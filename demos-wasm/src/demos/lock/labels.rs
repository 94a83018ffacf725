//! Label placement for the timelines of the `lock` and `leader-election` demos.

use crate::scene::OutageKind;
use crate::scene::drawing::{Color, Drawing, Icon, Point, Rect, Token};

const SLEEPER: Icon = Icon::filled(
    "asleep",
    "M12 0a12 12 0 1 0 .01 0zM3.8 10q3.2 2.8 6.4 0v1.7q-3.2 2.8-6.4 0z\
     M13.8 10q3.2 2.8 6.4 0v1.7q-3.2 2.8-6.4 0zM12 16a1.8 1.8 0 1 0 .01 0z",
);
const SNORES: Icon = Icon::stroked("snores", "M2 13h8l-8 9h8M14 3h7l-7 8h7");

/// The areas of the labels that have been placed. A label that doesn't fit is omitted, so add important labels first.
#[derive(Default)]
pub(crate) struct Labels(Vec<Rect>);

impl Labels {
    /// Keeps later labels out of `area`.
    pub(crate) fn reserve(&mut self, area: Rect) {
        self.0.push(area);
    }

    /// Draws a label if there is room, and returns whether it was drawn.
    pub(crate) fn put(&mut self, drawing: &mut Drawing, label: Token, at: impl Into<Point>) -> bool {
        let ((width, height), at) = (drawing.size_of(&label), at.into());
        // The margin allows for the enlarged text on the smallest screens.
        let width = width + drawing.pick(4, 4 + width / 12);
        let at = Point { x: at.x.min(drawing.bounds().right() - width / 2).max(width / 2), ..at };
        let rect = Rect::around(at, width, height - 2);
        let is_free = !self.0.iter().any(|other| other.overlaps(rect));
        if is_free {
            drawing.put(label, at);
            self.reserve(rect);
        }
        is_free
    }

    /// Draws the first of `choices` that fits in the center of `area`.
    pub(crate) fn fit(
        &mut self,
        drawing: &mut Drawing,
        choices: impl IntoIterator<Item = Token>,
        area: Rect,
    ) {
        choices.into_iter().any(|label| {
            let (width, height) = drawing.size_of(&label);
            width <= area.width && height <= area.height && self.put(drawing, label, area.center())
        });
    }
}

/// Returns the labels for an outage, largest first. A paused node is a sleeping face, scaled by `scale` percent.
pub(crate) fn outage_labels(kind: OutageKind, scale: i64) -> Vec<Token> {
    let (icon, name) =
        if kind == OutageKind::Paused { (SLEEPER, "paused") } else { (Icon::CROSS, "crashed") };
    let (icon, name) = (Token::icon(icon).scaled(scale).color(Color::Ink), Token::text(name).bold());
    let mut picture = vec![icon.clone()];
    picture.extend((kind == OutageKind::Paused).then(|| Token::icon(SNORES).scaled(scale * 2 / 3)));
    let picture = Token::row(picture).gap(2).align_parts(crate::scene::Align::Start);
    vec![
        Token::row([picture.clone(), name.clone().scaled(scale * 2 / 3)]).gap(10),
        Token::column([picture, name.clone()]),
        name,
        icon,
    ]
}
