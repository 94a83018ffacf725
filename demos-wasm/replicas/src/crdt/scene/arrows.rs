//! Draws the messages of the past, as arrows between cards, and says where those in flight start and end.

use super::{Picture, description};
use crate::crdt::ghost::history::{Card, Source};
use demos_engine::scene::drawing::{Color, Icon, Line, Point, Rect, Token};
use demos_engine::sim::{Intervention, NodeId};

impl Picture<'_> {
    /// The area that a message leaves: its card, or else the start of its lane. `None` if the card is on a later page.
    fn origin(&self, source: Source) -> Option<Rect> {
        let card = self.window.cards.get(source.card);
        match card.and_then(|card| self.window.index(card)) {
            Some(index) => Some(self.layout.card(source.replica, index)),
            None if card.is_some_and(|card| card.column > Some(self.window.last)) => None,
            None if self.window.shared.is_some() => Some(self.layout.card(source.replica, 0)),
            None => Some(self.layout.pile(source.replica)),
        }
    }

    /// The origin of a message that ends at `end`. If its card was made offline, the message left only after that
    /// absence, so the area moves to the end of the hatching, provided that the arrow still points forward in time.
    pub(super) fn departure(&self, source: Source, end: Point) -> Option<Rect> {
        let card = self.origin(source)?;
        let absence = self.past_absences.iter().find(|area| area.overlaps(card));
        let right = absence.map(|area| area.right() + 6).filter(|right| *right < end.x);
        Some(Rect::new(right.unwrap_or(card.right()) - card.width, card.y, card.width, card.height))
    }

    /// The point at which a message from a higher or a lower lane reaches a device.
    pub(super) fn screen_entry(&self, from: NodeId, to: NodeId) -> Point {
        let lane = self.layout.lane(to);
        let reach = self.layout.grid.card.1 / 2 + 2;
        Point { x: lane.end - 4, y: if from < to { lane.y - reach } else { lane.y + reach } }
    }

    /// Draws the message that led to a card. It stays between the rows of cards, and crosses a lane right after its source.
    pub(super) fn arrow(&mut self, card: &Card) {
        let (layout, to) = (self.layout, card.replica);
        let Some(source) = card.source() else { return };
        let direction = if source.replica < to { 1 } else { -1 };
        let end = match (self.window.index(card), card.column) {
            (Some(index), _) => {
                let area = layout.card(to, index);
                let is_badge = !card.is_state() && !(layout.is_pair() && self.renderer.has_stacks());
                let edge = area.center().offset(-area.width / 5, -direction * (area.height / 2 + 3));
                if is_badge { edge.offset(area.width / 8, direction * (area.height / 2 - 14)) } else { edge }
            }
            (None, None) if !self.window.has_later_page() => self.screen_entry(source.replica, to),
            _ => return,
        };

        let Some(origin) = self.departure(source, end) else { return };
        let start = corner(origin, direction);
        let mut line = Line::new(start, end);
        let row_edge = layout.lane(to).y - direction * (layout.grid.card.1 / 2 + 3);
        if source.replica.0.abs_diff(to.0) > 1 {
            let x = origin.right() + self.drawing.pick(8, 5);
            let neighbor = layout.lanes[if direction > 0 { to.index() - 1 } else { to.index() + 1 }].y;
            let turn = neighbor + direction * (layout.grid.card.1 / 2 + 8);
            line = Line::new(start, (x, start.y + direction * 12)).then((x, turn));
            line = if end.y == row_edge || card.column.is_none() {
                line
            } else {
                line.then((end.x - 8, row_edge))
            }
            .then(end);
        } else if card.column.is_some() && end.y != row_edge {
            line = Line::new(start, (end.x - 8, row_edge)).then(end);
        }
        self.drawing.line(line.rounded().color(self.drawing.color_of(source.replica)).arrow());

        if card.column.is_none() {
            self.drawing.describe(description::card(self.renderer, &self.window.cards, card));
        } else if card.is_duplicate && layout.is_pair() {
            let label = Token::note("duplicate").bold().color(self.drawing.color_of(source.replica));
            let width = self.drawing.size_of(&label).0;
            self.label(&label, &[start.towards(end, 300).offset(width / 2 + 14, -direction * 8)]);
        }
    }

    /// Marks each visible card whose message the reader dropped, with a short arrow that ends in a cross.
    pub(super) fn dropped_messages(&mut self) {
        for action in self.moment.log.interventions() {
            let Intervention::Drop(message) = action.what else { continue };
            let Some((source, to)) = self.history.route_of(message) else { continue };
            let Some(index) = self.window.cards.get(source.card).and_then(|card| self.window.index(card))
            else {
                continue;
            };

            let direction = if source.replica < to { 1 } else { -1 };
            let start = corner(self.layout.card(source.replica, index), direction).offset(-18, 0);
            let end = start.offset(4, 13 * direction);
            if self.label(
                &Token::badge(Icon::CROSS).scaled(70).color(Color::Red),
                &[end.offset(2, 10 * direction)],
            ) {
                self.drawing.line(Line::new(start, end).color(Color::Red).dashed());
            }
            self.drawing.describe(format!("A message from {} to {to} was dropped", source.replica));
        }
    }
}

/// The corner of a card that an arrow leaves, downward or upward.
pub(super) fn corner(card: Rect, direction: i64) -> Point {
    Point { x: card.right() - 4, y: card.center().y + direction * card.height / 2 }
}
