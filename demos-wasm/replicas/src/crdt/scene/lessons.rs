//! What only one guided run needs: its captions, the update that its question is about, the timestamp strip, and the
//! object that each step emphasizes.

use super::state::line;
use super::{Picture, View, clock};
use crate::crdt::ghost::history::{Card, Cause};
use crate::crdt::node::kind::{Kind, Update};
use crate::crdt::node::message::Message;
use crate::crdt::scenarios::FAST_SKEW;
use crate::crdt::scenarios::lessons::{LIKES_TWICE, LOST_WRITE, MILK, NEW_ROAD, OLD_STREET, REPAIRED_CART};
use demos_engine::scene::drawing::{Align, Color, Icon, Line, Point, Rect, Style, Token, Transit};
use demos_engine::sim::NodeId;

const LAPTOP: NodeId = NodeId(0);
const PHONE: NodeId = NodeId(1);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lesson {
    LostWrite,
    LikesTwice,
    RepairedCart,
}

impl Lesson {
    /// The lesson that a run started from. Its layout stays after the reader takes over.
    pub(super) fn of(moment: &View<'_>) -> Option<Self> {
        let lessons = [
            (LOST_WRITE.id, Self::LostWrite),
            (LIKES_TWICE.id, Self::LikesTwice),
            (REPAIRED_CART.id, Self::RepairedCart),
        ];
        lessons.into_iter().find(|(id, _)| *id == moment.log.scenario()).map(|(_, lesson)| lesson)
    }

    /// The update that the question is about, until it is made.
    pub(super) fn planned_update(self, moment: &View<'_>) -> Option<(NodeId, Update)> {
        moment.log.lesson_step()?;
        match (self, moment.ghost.records().len()) {
            (Self::LostWrite, 1) => Some((PHONE, Update::Write(NEW_ROAD))),
            (Self::RepairedCart, 4) => Some((LAPTOP, Update::Add(MILK))),
            _ => None,
        }
    }
}

impl Picture<'_> {
    /// The lesson that is playing, and its step.
    fn playing(&self) -> Option<(Lesson, usize)> {
        self.lesson.zip(self.moment.log.lesson_step())
    }

    pub(super) fn lesson(&mut self) {
        self.timestamp_strip();
        let Some((lesson, step)) = self.playing() else { return };
        self.planned_card(lesson);

        let (laptop, phone) = (self.drawing.color_of(LAPTOP), self.drawing.color_of(PHONE));
        let words: &[(&str, Color)] = match (lesson, step) {
            (Lesson::LostWrite, _) => &[
                ("2 s fast", Color::Red),
                ("fast clock", Color::Red),
                ("lost", Color::Red),
                ("that timestamp", laptop),
                ("Old St", laptop),
                ("New Rd", phone),
            ],
            (Lesson::LikesTwice, 0) => &[("laptop’s stacks", laptop), ("phone", phone)],
            (Lesson::LikesTwice, 1) => {
                &[("the laptop’s 3", laptop), ("its own 2", phone), ("shows 7", Color::Red)]
            }
            (Lesson::LikesTwice, 2) => &[("duplicate", laptop), ("shows 11", Color::Red)],
            (Lesson::LikesTwice, _) => &[("phone’s stacks", phone), ("exactly once", Color::Green)],
            (Lesson::RepairedCart, 0) => &[("laptop", laptop), ("phone", phone)],
            (Lesson::RepairedCart, 1) => &[("new tag L1", laptop), ("P2", phone)],
            (Lesson::RepairedCart, 2) => &[("P1 and P2", phone), ("L1", laptop)],
            (Lesson::RepairedCart, _) => &[
                ("book’s tag", Color::Red),
                ("book stays removed", Color::Red),
                ("milk is removed", Color::Red),
                ("milk’s new tag", Color::Green),
                ("milk stays in", Color::Green),
            ],
        };
        for (words, color) in words {
            self.drawing.color_words(*words, *color);
        }

        let Some((card, index)) = self.window.visible().last() else { return };
        match (lesson, step, &card.cause) {
            (Lesson::LikesTwice, 2, Cause::Duplicate(_)) => {
                self.drawing.emphasize(self.layout.card(PHONE, index), laptop, "changes nothing");
            }
            (Lesson::RepairedCart, 1, _) if self.renderer.kind() == Kind::OrSet => {
                let slot = self.renderer.items.iter().position(|item| *item == MILK);
                self.rings.extend(slot.map(|slot| (card.serial, slot, laptop)));
            }
            _ => {}
        }
    }

    /// Whether a message leaves at the very instant of a pause that is about something else.
    pub(super) fn is_for_next_step(&self, transit: &Transit<'_, Message>) -> bool {
        self.playing() == Some((Lesson::LikesTwice, 2)) && transit.sent_at.0 == self.moment.log.now()
    }

    /// Whether the messages in flight show only their new tag, because their cards would cover the comparison that a pause is about.
    pub(super) fn is_crowded(&self) -> bool {
        !self.drawing.is_wide() && self.playing() == Some((Lesson::RepairedCart, 3))
    }

    /// The caption of a card that a lesson made, which says more than the usual one.
    pub(super) fn lesson_caption(&self, card: &Card) -> Option<String> {
        let (lesson, _) = self.playing()?;
        if card.source().is_some() {
            return matches!(card.cause, Cause::Duplicate(_)).then(|| "no change".to_owned());
        }
        let (wide, narrow) = match (lesson, card.replica) {
            (Lesson::LostWrite, LAPTOP) => ("Laptop writes first", "writes first"),
            (Lesson::LostWrite, _) => ("Phone writes later", "writes later"),
            (Lesson::LikesTwice, LAPTOP) => ("Laptop adds 2 likes", "+2 likes"),
            (Lesson::LikesTwice, _) => ("Phone adds 1 like", "+1 like"),
            (Lesson::RepairedCart, LAPTOP) => ("Laptop adds milk again", "adds milk again"),
            (Lesson::RepairedCart, _) => ("Phone removes both while offline", "removes both, offline"),
        };
        Some(self.drawing.pick(wide, narrow).to_owned())
    }

    /// Draws the update that the question is about as a dashed card.
    fn planned_card(&mut self, lesson: Lesson) {
        let Some(((id, update), column)) = lesson.planned_update(self.moment).zip(self.window.planned) else {
            return;
        };
        let drawing = &self.drawing;
        let (contents, wide, narrow) = match update {
            Update::Write(value) => {
                let rows =
                    [Token::text(self.renderer.name(value)).bold(), self.renderer.stamp(drawing, None)];
                (Token::column(rows).gap(1), "Phone will write", "will write")
            }
            _ => {
                let milk = super::state::icon(drawing, super::items::icon(MILK), drawing.pick(42, 32));
                (
                    Token::row([Token::icon(Icon::PLUS), milk]),
                    "Laptop will add milk again",
                    "will add milk again",
                )
            }
        };

        let area = self.layout.card(id, column - self.window.offset);
        let caption = Token::note(drawing.pick(wide, narrow)).bold().color(drawing.color_of(id));
        self.put(self.framed(contents).style(Style::Dashed).color(Color::Gray), area.center());
        self.label(&caption, &[self.caption_place(id, area)]);
        self.drawing.describe(format!(
            "{id} is about to {}",
            crate::crdt::node::words::update(update).to_lowercase()
        ));
    }

    /// Whether the gap shows the lesson's writes by timestamp, which it does from the first step until any other write.
    pub(super) fn has_timestamp_strip(&self) -> bool {
        let is_of_lesson = match self.moment.ghost.records() {
            [] | [_] => true,
            // The axis ends at the timestamp that directly follows that of Old St.
            [old, new] => {
                new.request.update == Update::Write(NEW_ROAD) && new.request.clock <= old.request.clock + 1
            }
            _ => false,
        };
        self.lesson == Some(Lesson::LostWrite)
            && self.moment.log.lesson_step() != Some(0)
            && is_of_lesson
            && self.window.offset == 0
    }

    /// Draws a second axis, on which the fast clock carries the first write beyond the second.
    fn timestamp_strip(&mut self) {
        let (layout, window, records) = (self.layout, self.window, self.moment.ghost.records());
        let renderer = self.renderer;
        let Some(first) = records.first().filter(|_| self.has_timestamp_strip()) else { return };
        let (laptop, phone) = (self.drawing.color_of(LAPTOP), self.drawing.color_of(PHONE));
        let y = (layout.lane(LAPTOP).body.bottom() + layout.lane(PHONE).body.y) / 2;
        let height = self.drawing.pick(34, 28);
        // One second is two columns, which puts each write above or below the time at which it was made.
        let at =
            |time: u64| Point { x: layout.x(0) + 2 * layout.grid.pitch * (time / 100).cast_signed() / 10, y };
        let skew = u64::from(FAST_SKEW.unsigned_abs());
        let chip = |value, time, is_exact| {
            Token::chip(format!("{}  {} s", renderer.name(value), clock::seconds(time, is_exact))).scaled(94)
        };

        self.drawing.band(Rect::new(2, y - height / 2, self.drawing.bounds().width - 4, height), Color::Gray);
        let axis = Token::note("timestamp →");
        if self.drawing.is_wide() {
            let icon = Token::icon(clock::STAMP).scaled(70).color(Color::Gray);
            self.put(Token::row([icon, axis]).align(Align::End), (866, y));
        } else {
            self.put(axis.align(Align::Start), (3, y + height / 2 + 10));
        }

        let (start, stamped) = (at(first.request.clock.saturating_sub(skew)), at(first.request.clock));
        let old = chip(OLD_STREET, first.request.clock, false).color(laptop);
        // The phone's write, and its timestamp if it has won. A causal timestamp follows that of Old St by a millisecond.
        let second = window.visible().find(|(card, _)| card.replica == PHONE && card.source().is_none());
        let winning = second.filter(|(card, _)| card.is_state()).and_then(|(card, _)| {
            let trace = self.renderer.traces(&card.after).pop()?;
            let time = trace.stamp?.time;
            (time >= first.request.clock).then(|| chip(trace.element, time, true).color(phone))
        });
        let time = records.get(1).map_or(self.moment.log.clock(PHONE), |write| write.request.clock);
        let loser = chip(NEW_ROAD, time, false).color(phone).style(Style::Outline);

        self.drawing
            .line(Line::new((start.x, layout.card(LAPTOP, 0).bottom()), start).color(laptop).dashed());
        self.put(Token::icon(Icon::DOT).scaled(55).color(laptop), start);
        self.put(Token::note("0 s").bold().color(laptop).align(Align::End), start.offset(-9, 0));
        // In a narrow picture, the two chips are staggered, which leaves room for the arrow between the lanes.
        let (room, stagger) = match &winning {
            Some(chip) => self.drawing.pick((self.drawing.size_of(chip).0 + 3, 0), (10, 13)),
            None => (0, 0),
        };
        let x = stamped.x.min(self.drawing.pick(750, 353) - room - self.drawing.size_of(&old).0 / 2);
        let old = self.put(old, (x, y - stagger));

        let rise = self.drawing.pick(30, 24);
        let tip = Point { x: old.x + 4, y: old.y - 3 };
        self.drawing.line(Line::new(start.offset(6, -5), tip).bend(-rise).color(Color::Red).arrow());
        let crest = start.towards(tip, 500).offset(0, -rise - line(&self.drawing) + 3);
        self.put(Token::note("clock 2 s fast").bold().color(Color::Red), crest);
        self.drawing.describe("On the axis of timestamps, the fast clock moves Old St from 0 s to 2 s");

        if self.moment.log.lesson_step() == Some(1) {
            return self.drawing.emphasize(old, laptop, "timestamp 2 s");
        }

        let planned = window.planned.map(|column| column - window.offset);
        let Some(index) = second.map(|(_, index)| index).or(planned) else { return };
        let below = height / 2 + line(&self.drawing) / 2 + 6;
        let note = |text: &str, color| Token::note(text).bold().color(color);
        let (end, color) = if let Some(chip) = winning {
            let area = self.put(chip.align(Align::End), (old.right() + room, y + stagger));
            (Point { x: area.x + 8, y: area.bottom() }, phone)
        } else if second.is_some() {
            let x = at(time).x.min(old.x - self.drawing.size_of(&loser).0 / 2 - 2);
            self.put(loser, (x, y));
            let verdict = note("looks older:\nlost", Color::Red);
            let distance = self.drawing.size_of(&verdict).0 / 2 + 6;
            self.label(&verdict, &[distance, -distance].map(|dx| at(time).offset(dx, below + 8)));
            self.label(&note("looks newer", laptop), &[0, -44].map(|dx| old.center().offset(dx, below)));
            (at(time), Color::Red)
        } else {
            let dot = self.put(Token::icon(Icon::DOT).scaled(55).color(phone), at(time));
            let now = note(&format!("now: {} s", clock::seconds(time, false)), phone);
            let distance = self.drawing.size_of(&now).0 / 2 + 15;
            self.label(&now, &[distance, -distance].map(|dx| at(time).offset(dx, 0)));
            self.drawing.emphasize(dot, phone, "phone’s clock");
            (at(time), phone)
        };
        let card = layout.card(PHONE, index);
        self.drawing.line(Line::new((card.center().x, card.y), end).color(color).dashed());
    }
}
