//! Draws the links, and the messages in flight. One with news shows its payload, on its way from a card to a screen. The rest are dots
//! beside the devices.

use super::arrows::corner;
use super::state::{Contents, Surface, color_of, icon};
use super::{Picture, items, units};
use crate::crdt::ghost::history::{Snapshot, Source};
use crate::crdt::node::kind::{Effect, Kind, Replication};
use crate::crdt::node::message::Message;
use crate::crdt::node::payload::{Payload, Slot, Subject};
use crate::crdt::node::words;
use demos_engine::scene::Absence;
use demos_engine::scene::drawing::{Fate, Icon, MessageStyle, Point, Token, Transit, Wire};

impl Picture<'_> {
    /// Adds the links, which appear while they are faulty or their device is selected. Hatching stands for those of an
    /// offline device.
    pub(super) fn links(&mut self, absences: &[Absence]) {
        let mut online = Vec::from_iter(self.moment.world.ids());
        for absence in
            absences.iter().filter(|it| it.reason == Absence::OFFLINE && it.steps.end == Absence::ONGOING)
        {
            self.drawing.mark_offline(absence.node);
            online.retain(|id| *id != absence.node);
        }
        for (index, &id) in online.iter().enumerate() {
            for &other in &online[..index] {
                // The engine draws a single cut link by itself, and a partition as a wall.
                if self.moment.log.is_connected(other, id) {
                    self.drawing.wire(Wire::new(other, id).idle(true));
                } else {
                    self.drawing.describe(format!("{other} and {id} can’t sync directly"));
                }
            }
        }
    }

    pub(super) fn messages(&mut self) {
        let is_guided = self.drawing.quiet(()).is_none();
        let mut transits = Vec::from_iter(self.moment.messages());
        transits.retain(|transit| !is_guided || matches!(transit.fate, Fate::InFlight(_)));
        transits.retain(|transit| !self.is_for_next_step(transit));

        // The drawing is borrowed while it takes the messages, so a picture with a blank one styles them.
        let mut drawing = std::mem::replace(&mut self.drawing, self.moment.drawing());
        let mut sentences = Vec::new();
        drawing.messages(transits, 0, |transit| {
            let source = self.history.source_of(transit.id);
            if source.is_some() && self.moment.world.flight(transit.id).is_some() {
                let what = if transit.is_duplicate { "A duplicate" } else { "A message" };
                let contents = words::message(transit.message);
                sentences.push(format!("{what} from {} to {} carries {contents}", transit.from, transit.to));
            }
            self.style(transit, source, is_guided).in_focus(source.is_some())
        });
        sentences.into_iter().for_each(|sentence| drawing.describe(sentence));
        self.drawing = drawing;
    }

    fn style(&self, transit: &Transit<'_, Message>, source: Option<Source>, is_guided: bool) -> MessageStyle {
        let (layout, log) = (self.layout, &self.moment.log);
        let Transit { from, to, .. } = *transit;
        // A device that is out of reach would otherwise lose a message in every round.
        let is_lost_at_once = transit.fate == Fate::Lost
            && transit
                .ended_step
                .is_some_and(|step| log.records()[step].at == transit.sent_at && step == transit.sent_step);
        if is_lost_at_once && !log.is_connected(from, to) {
            return MessageStyle::omitted();
        }

        let direction = if from < to { 1 } else { -1 };
        let Some(source) = source else {
            let is_reply = matches!(transit.message, Message::Acknowledge(_) | Message::Applied(_));
            let style = if is_reply { MessageStyle::routine_reply() } else { MessageStyle::routine() };
            let [start, end] =
                [from, to].map(|id| Point { x: layout.right() - 12 - 5 * direction, y: layout.lane(id).y });
            return style.direct(start.offset(0, 12 * direction), end.offset(0, -12 * direction), 0);
        };

        let mut end = self.screen_entry(from, to);
        let origin = self.departure(source, end).unwrap_or(layout.card(from, layout.grid.columns - 1));
        // A guided run pauses as a message leaves, so it starts clear of its card, and ahead of its duplicate.
        let link = (from, to, transit.message);
        let mut flights = self.moment.world.flights().iter();
        let has_duplicate = flights.any(|it| it.id > transit.id && (it.from, it.to, &it.message) == link);
        let head_start = match transit.is_duplicate {
            _ if !is_guided => 0,
            false if has_duplicate => 600,
            // It would cover the duplicate for the nearer lane.
            true if from.0.abs_diff(to.0) > 1 => 330,
            _ => 120,
        };
        if transit.is_duplicate && layout.is_pair() {
            let body = layout.lane(to).body;
            end =
                Point { x: layout.lane(to).end + 10, y: body.center().y - direction * (body.height / 2 + 4) };
        }
        let new_tag = if self.is_crowded() { self.new_tag(transit) } else { None };
        let token = new_tag.unwrap_or_else(|| self.payload(transit, source));
        MessageStyle::payload(token).direct(corner(origin, direction), end, head_start)
    }

    /// The tag in a message that its receiver has yet to see.
    fn new_tag(&self, transit: &Transit<'_, Message>) -> Option<Token> {
        let Message::State(sent) = transit.message else { return None };
        let receiver = self.history.present(transit.to);
        let (tag, _) = sent.dots().iter().find(|(tag, _)| !receiver.state.context().contains(*tag))?;
        Some(Token::chip(words::tag_name(*tag)).color(color_of(*tag)))
    }

    /// A small card with the state, the delta, or the operation in a message.
    fn payload(&self, transit: &Transit<'_, Message>, source: Source) -> Token {
        let (drawing, renderer) = (&self.drawing, self.renderer);
        let slots = units(renderer.slot_count());
        let slot_width = match renderer.kind() {
            _ if renderer.is_plain && renderer.kind().is_counter() => drawing.pick(42, 36),
            Kind::GCounter | Kind::PnCounter => drawing.pick(22, 17),
            _ if renderer.items.is_empty() => drawing.pick(80, 58),
            _ if self.layout.is_pair() => drawing.pick(38, 26),
            _ => drawing.pick(28, 22),
        };
        let height = if self.layout.is_pair() { drawing.pick(60, 44) } else { drawing.pick(48, 42) };
        let size = ((slots * slot_width + 6).min(drawing.pick(130, 90)), height);

        // A payload has only the tags of what it removes, so their items come from the sender's card.
        let sent = self
            .window
            .cards
            .get(source.card)
            .map_or_else(|| self.history.present(transit.from), |card| card.after.clone());
        let state = |state: &Payload| {
            let mut removed = sent.removed.clone();
            removed.retain(|(tag, _)| state.context().contains(*tag));
            let snapshot = Snapshot { state: state.clone(), removed, is_wrong: false };
            renderer.draw(drawing, Contents::new(&snapshot, Surface::Message, size))
        };
        let contents = match transit.message {
            Message::State(payload) | Message::Delta { delta: payload, .. } => state(payload),
            Message::Operation(operation) => match &operation.body {
                Effect::Count(_) if !renderer.is_plain => Token::row([
                    Token::text(words::effect(&operation.body)).bold(),
                    icon(drawing, Icon::HEART, 18),
                ]),
                Effect::Count(_) | Effect::CountBy(..) => Token::text(words::effect(&operation.body)).bold(),
                Effect::Replace { put: None, out } => Token::text(format!(
                    "remove\n{}",
                    Vec::from_iter(out.iter().copied().map(words::tag_name)).join(" ")
                ))
                .bold(),
                Effect::Empty(Slot { of: Subject::Element(item), .. }) => {
                    icon(drawing, items::icon(*item), 24).slashed()
                }
                effect => {
                    state(&renderer.config.rules.delta(&Payload::default(), operation.dot.replica, effect))
                }
            },
            Message::Acknowledge(_) | Message::Applied(_) => Token::badge(Icon::CHECK),
        };

        let (width, height) = drawing.size_of(&contents);
        let card =
            contents.framed().compact().min_size(width + 8, height + 6).color(drawing.color_of(transit.from));
        let shows_size = renderer.kind() == Kind::GSet || renderer.config.replication == Replication::Delta;
        if shows_size { card.message_label(format!("{} bytes", transit.message.bytes())) } else { card }
    }
}
