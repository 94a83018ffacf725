//! Rules for messages: each looks like its fate, joins the right nodes, and is drawn in free play.

use super::{Frame, shapes};
use crate::scene::drawing::DOTS_MAX;
use crate::scene::drawing::paint::geometry::{Area, AreaKind, Look, Stroke, StrokeKind};
use crate::sim::{Intervention, MessageId};

/// The largest distance between a delivered payload and the end of its path.
const REST_DISTANCE_MAX: i64 = 24;

const FATE_HELP: &str = "pass each `Transit` from `moment.messages()` to the drawing unchanged.";
const ENDS_HELP: &str =
    "give `message_between` or `Wire::ends` a point of the sender first, and then one of the receiver.";
const DROP_HELP: &str = "draw both nodes as actors, so that the engine can mark the loss between them.";
const MISSING_HELP: &str = "pass each `Transit` from `moment.messages()` to `Drawing::messages`.";

impl Frame<'_> {
    pub(super) fn check_messages(&mut self) {
        for area in self.areas {
            if let Some((id, look)) = area.kind.message() {
                self.check_look(id, look);
            }
        }
        for stroke in self.strokes {
            let (id, look, is_on_wire) = match stroke.kind {
                StrokeKind::Trail { id, look, is_on_wire } => (id, look, is_on_wire),
                StrokeKind::Course { id, is_on_wire } => (id, self.fate(id), is_on_wire),
                _ => continue,
            };
            self.check_look(id, look);
            self.check_ends(stroke, id, look, if is_on_wire { 10 } else { 3 });
            self.check_rest(stroke, id);
        }
        self.check_drop();
        self.check_completeness();
    }

    fn fate(&self, id: MessageId) -> Look {
        match self.run.flights().get(id.index()) {
            _ if self.run.cluster().flight(id).is_some() => Look::InFlight,
            Some(record) if !record.lost => Look::Delivered,
            _ => Look::Lost,
        }
    }

    fn check_look(&mut self, id: MessageId, look: Look) {
        let words = |look| match look {
            Look::InFlight => "in flight",
            Look::Delivered => "delivered",
            Look::Lost => "lost",
        };
        let (name, fate) = (self.message_name(id), self.fate(id));
        if look != fate {
            self.report(format!("{name} looks {} but is {}", words(look), words(fate)), FATE_HELP);
        }
    }

    /// A path must not start or end only at things of a node other than the sender or the receiver.
    fn check_ends(&mut self, stroke: &Stroke, id: MessageId, look: Look, reach: i64) {
        let Some((nodes, ends)) = self.nodes_of(id).zip(shapes::ends(&stroke.segments)) else { return };
        let owner = |area: &Area| match area.kind {
            AreaKind::Actor { node, .. } | AreaKind::Token(Some(node)) => Some(node),
            _ => None,
        };
        let count = if look == Look::Lost { 1 } else { 2 };
        for ((node, end), verb) in nodes.into_iter().zip(ends).zip(["starts", "ends"]).take(count) {
            let owners = |margin| {
                self.areas.iter().filter(move |it| shapes::contains(it, margin, end)).filter_map(owner)
            };
            if let Some(other) = owners(reach).next().filter(|_| owners(20).all(|owner| owner != node)) {
                self.report(format!("{} {verb} at {other}", self.stroke_name(stroke)), ENDS_HELP);
            }
        }
    }

    /// Only a message in flight is on its wire. Whatever remains of a delivered one is at the end of its path.
    fn check_rest(&mut self, stroke: &Stroke, id: MessageId) {
        let Some([_, end]) = shapes::ends(&stroke.segments) else { return };
        let remains = self.areas.iter().find(|area| area.kind.message() == Some((id, Look::Delivered)));
        if remains.is_some_and(|area| !area.rect.grown(REST_DISTANCE_MAX).contains(end)) {
            self.report(
                format!("{} was delivered, but is not at its receiver", self.message_name(id)),
                FATE_HELP,
            );
        }
    }

    fn is_free_play(&self) -> bool {
        self.run
            .interventions()
            .iter()
            .any(|it| it.what == Intervention::TakeOver && it.step < self.run.position())
    }

    /// The ways in which a message is drawn.
    fn looks(&self, id: MessageId) -> impl Iterator<Item = Look> {
        self.areas.iter().filter_map(move |area| area.kind.message().filter(|it| it.0 == id).map(|it| it.1))
    }

    fn is_hidden(&self, id: MessageId) -> bool {
        self.nodes_of(id).is_some_and(|nodes| nodes.map(Some).contains(&self.run.cluster().hidden()))
    }

    /// Free play draws every message in flight, alone or in a stack. A large cluster's legend counts those beyond its limit.
    fn check_completeness(&mut self) {
        let flights = self.run.cluster().flights();
        let is_drawn = |node| self.actors().iter().any(|(id, _)| *id == node);
        let missing = flights.iter().find(|(id, from, to)| {
            from != to
                && is_drawn(*from)
                && is_drawn(*to)
                && !self.is_hidden(*id)
                && self.looks(*id).next().is_none()
        });
        if let Some((id, ..)) = missing.filter(|_| self.is_free_play() && flights.len() <= DOTS_MAX) {
            self.report(format!("{} is in flight, but not drawn", self.message_name(*id)), MISSING_HELP);
        }
    }

    /// A message that the reader has just dropped must be marked.
    fn check_drop(&mut self) {
        let mut actions = self.run.interventions().iter();
        let latest =
            actions.rfind(|action| action.step + 1 == self.run.position() && action.at.0 >= self.now);
        let Some(Intervention::Drop(id)) = latest.map(|action| action.what) else { return };
        if self.is_free_play() && !self.is_hidden(id) && self.looks(id).all(|look| look != Look::Lost) {
            self.report(format!("{} was dropped, but has no marker", self.message_name(id)), DROP_HELP);
        }
    }
}
