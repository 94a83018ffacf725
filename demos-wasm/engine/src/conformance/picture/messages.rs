//! Rules for messages: each looks like its fate, joins the right nodes, and doesn't outstay its time.

use super::{Frame, shapes};
use crate::scene::drawing::geometry::{Area, AreaKind, Look, Stroke, StrokeKind};
use crate::sim::{Intervention, MessageId, Weight};

const FATE_HELP: &str = "pass each `Transit` from `moment.messages()` to the drawing unchanged.";
const ENDS_HELP: &str =
    "give `message_between` or `Wire::ends` a point of the sender first, and then one of the receiver.";
const DROP_HELP: &str = "draw both nodes as actors, so that the engine can mark the loss between them.";
const NARRATION_HELP: &str = "in free play, always pass the latest step's messages to the drawing.";
/// The time after which a message on a wire is too old to show in free play, in milliseconds.
const AGE_MAX: u64 = 3_000;

impl Frame<'_> {
    pub(super) fn check_messages(&mut self) {
        for area in self.areas {
            if let AreaKind::Payload(id, look) | AreaKind::Marker(id, look) = area.kind {
                self.check_look(id, look);
            }
        }
        for stroke in self.strokes {
            if let StrokeKind::Trail { id, look, is_on_wire } = stroke.kind {
                self.check_look(id, look);
                self.check_ends(stroke, id, look, if is_on_wire { 10 } else { 3 });
                if is_on_wire && self.is_stale(id) {
                    self.report(
                        format!("{} is still shown long after it ended", self.message_name(id)),
                        FATE_HELP,
                    );
                }
            }
        }
        self.check_drop();
        self.check_narration();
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

    fn is_free_play(&self) -> bool {
        self.run
            .interventions()
            .iter()
            .any(|it| it.what == Intervention::TakeOver && it.step < self.run.position())
    }

    fn is_stale(&self, id: MessageId) -> bool {
        let end =
            self.run.flights().get(id.index()).and_then(|record| self.run.records().get(record.ended_by?));
        self.is_free_play()
            && self.fate(id) != Look::InFlight
            && end.is_some_and(|end| end.at.0 + AGE_MAX < self.now)
    }

    /// Free play narrates the latest important step, unless the picture shows a message that a later step sent. If the
    /// narrated step's messages are in flight, at least one of them must be drawn.
    fn check_narration(&mut self) {
        let (run, past) = (self.run, &self.run.records()[..self.run.position()]);
        let Some(step) =
            past.iter().rposition(|it| it.weight == Weight::Important && !it.sentence.is_empty())
        else {
            return;
        };
        let is_wanted = |id: &MessageId| {
            let record = &run.flights()[id.index()];
            let is_hidden = [record.from, record.to].map(Some).contains(&run.cluster().hidden());
            record.sent_by >= step && !record.mark.is_routine() && !is_hidden
        };
        let is_drawn = |id: &MessageId| {
            let marks = [AreaKind::Payload(*id, Look::InFlight), AreaKind::Marker(*id, Look::InFlight)];
            self.areas.iter().any(|area| marks.contains(&area.kind))
        };
        let recent: Vec<MessageId> =
            run.cluster().flights().iter().map(|it| it.0).filter(is_wanted).collect();
        if let Some(id) = recent.iter().find(|id| run.flights()[id.index()].sent_by == step)
            && self.is_free_play()
            && !recent.iter().any(is_drawn)
        {
            self.report(format!("{} is narrated, but not drawn", self.message_name(*id)), NARRATION_HELP);
        }
    }

    /// A message that the reader has just dropped must be marked.
    fn check_drop(&mut self) {
        let mut actions = self.run.interventions().iter();
        let latest =
            actions.rfind(|action| action.step + 1 == self.run.position() && action.at.0 + 500 > self.now);
        let Some(Intervention::Drop(id)) = latest.map(|action| action.what) else { return };
        let is_hidden =
            self.nodes_of(id).is_some_and(|it| it.map(Some).contains(&self.run.cluster().hidden()));
        let marks = [AreaKind::Payload(id, Look::Lost), AreaKind::Marker(id, Look::Lost)];
        if self.is_free_play() && !is_hidden && !self.areas.iter().any(|area| marks.contains(&area.kind)) {
            self.report(format!("{} was dropped, but has no marker", self.message_name(id)), DROP_HELP);
        }
    }
}
