//! Shows why a merge kept what it did. In the gap between two lanes, a band compares each slot of two concurrent cards.

use super::state::{Entry, Surface, Trace, line};
use super::{Picture, units};
use crate::crdt::ghost::history::{Card, Cause};
use crate::crdt::node::context::Dot;
use crate::crdt::node::kind::{DisabledRule, Kind, Replication};
use crate::crdt::node::words;
use demos_engine::scene::drawing::{Color, Rect, Token};

/// How a merge decided one slot.
struct Verdict {
    reason: String,
    outcome: &'static str,
    color: Color,
    /// For each of the two cards, whether the merge took its side.
    winners: [bool; 2],
}

impl<'a> Picture<'a> {
    /// The latest visible pair of neighboring cards in one column that a merge has combined, with that merge and their
    /// index.
    fn compared(&self) -> Option<([&'a Card; 2], &'a Card, i64)> {
        let window = self.window;
        window.cards.0.iter().rev().find_map(|merge| {
            let Cause::Merge(source) = merge.cause else { return None };
            let sent = window.cards.get(source.card)?;
            let is_own =
                |card: &&Card| card.replica == merge.replica && card.after == merge.before && card.is_state();
            let own = window.cards.0.iter().filter(is_own).find(|card| card.column == sent.column)?;
            let pair = if own.replica < sent.replica { [own, sent] } else { [sent, own] };
            let are_neighbors = own.replica.0.abs_diff(sent.replica.0) == 1;
            are_neighbors.then_some((pair, merge, window.index(own)?))
        })
    }

    pub(super) fn comparison(&mut self) {
        let (layout, renderer, window) = (self.layout, self.renderer, self.window);
        if layout.lanes.len() > 3 || renderer.config.replication == Replication::Operation {
            return;
        }
        let Some((pair, merge, index)) = self.compared() else { return };

        // An arrow from an earlier column to this one or beyond would run through the bands.
        let crosses = |card: &Card| {
            let start =
                card.source().map(|source| window.cards.get(source.card).and_then(|sent| sent.column));
            start.is_some_and(|start| start < pair[0].column)
                && card.column.is_none_or(|end| Some(end) >= pair[0].column)
        };
        if window.cards.0.iter().any(crosses) {
            return;
        }
        let verdicts = Vec::from_iter((0..renderer.slot_count()).filter_map(|slot| {
            let [upper, lower, merged] =
                [pair[0], pair[1], merge].map(|card| renderer.entry(&card.after, slot));
            Some((slot, self.verdict(slot, [&upper, &lower], &merged)?))
        }));

        let [upper, lower] = pair.map(|card| layout.card(card.replica, index));
        let (gap, label_height) = (lower.y - upper.bottom(), 2 * line(&self.drawing) + 5);
        let has_labels = label_height * units(verdicts.len()) <= gap;
        for (position, (slot, Verdict { reason, outcome, color, winners })) in verdicts.iter().enumerate() {
            let cell = renderer.slot_area(upper, Surface::Card, *slot);
            self.drawing
                .band(Rect::new(cell.x + 1, upper.center().y, cell.width - 2, lower.y - upper.y), *color);
            for (card, _) in pair.iter().zip(winners).filter(|(_, has_won)| **has_won) {
                self.rings.push((card.serial, *slot, *color));
            }

            let lines = [Token::note(reason), Token::note(*outcome).bold()].map(|text| text.color(*color));
            let text = Token::column(lines).gap(-1);
            let width = self.drawing.size_of(&text).0 + self.drawing.pick(14, 8);
            let label = text.framed().compact().color(*color).min_size(width, label_height);
            // Arrows leave the cards' right corners.
            let x = cell
                .center()
                .x
                .max(upper.x + width / 2)
                .min(upper.right() - 4 - width / 2)
                .max(width / 2 + 1);
            let y = upper.bottom() + gap * (2 * units(position) + 1) / (2 * units(verdicts.len()));
            if has_labels {
                self.put(label, (x, y));
            }

            let subject = match renderer.items.get(*slot) {
                Some(item) => renderer.name(*item),
                None if renderer.has_stacks() => format!("the entries for S{}", slot + 1),
                None => "the values".to_owned(),
            };
            let tags = self.removal(pair, *slot).unwrap_or_default();
            self.drawing.describe(format!("The merge compared {subject}: {reason}, {outcome}{tags}"));
        }
    }

    /// If one card has removed the item that the other still has, says which tags the removal saw, and which it missed.
    fn removal(&self, pair: [&Card; 2], slot: usize) -> Option<String> {
        let trace = |is_present| {
            let mut traces = pair.iter().flat_map(|card| self.renderer.traces(&card.after));
            traces
                .find(|it| it.is_present == is_present && Some(&it.element) == self.renderer.items.get(slot))
        };
        if self.renderer.config.rules.lacks(DisabledRule::NoContext) {
            return None;
        }

        let (seen, live) = (*trace(false)?.tags.first()?, trace(true)?.tags);
        let is_missed = |tag: &&Dot| pair.iter().any(|card| !card.after.state.context().contains(**tag));
        let tags = match live.iter().find(is_missed) {
            Some(missed) => format!("{}, but missed {}", words::tag_name(seen), words::tag_name(*missed)),
            None => words::tag_name(*live.first()?),
        };
        Some(format!(", because the removal saw {tags}"))
    }

    /// `None` if the two entries are equal, or differ in several ways.
    fn verdict(&self, slot: usize, entries: [&Entry; 2], merged: &Entry) -> Option<Verdict> {
        let rules = self.renderer.config.rules;
        let winners = entries.map(|entry| entry == merged);
        let verdict = |reason: &str, outcome, color| {
            Some(Verdict { reason: reason.to_owned(), outcome, color, winners })
        };
        let color = if self.renderer.has_stacks() { Color::nth(slot) } else { Color::Gray };
        let larger = |one: &u32, other: &u32| format!("{} > {}", one.max(other), one.min(other));

        match (entries, merged) {
            ([Entry::Stack(one, 0), Entry::Stack(other, 0)], _)
                if rules.lacks(DisabledRule::SumForMax) && (*one, *other) != (0, 0) =>
            {
                verdict(&format!("{one} + {other}"), "added", color)
            }
            _ if entries[0] == entries[1]
                || rules.lacks(DisabledRule::SumForMax) && rules.kind.is_counter() =>
            {
                None
            }
            ([Entry::Stack(one, _), Entry::Stack(other, _)], _) if one != other => {
                verdict(&larger(one, other), "kept", color)
            }
            ([Entry::Stack(_, one), Entry::Stack(_, other)], _) => {
                let outcome = if self.renderer.is_plain { "decrements kept" } else { "unlikes kept" };
                verdict(&larger(one, other), outcome, color)
            }
            (_, Entry::Elements(traces)) => {
                let is_kept = |trace: &Trace| trace.is_present;
                let time = |entry: &Entry| match entry {
                    Entry::Elements(traces) => Some(traces.first()?.stamp?.time),
                    Entry::Stack(..) => None,
                };
                let rule = if time(entries[0]) == time(entries[1]) { "tie-break" } else { "timestamp" };
                let (reason, outcome) = match (rules.kind, &traces[..]) {
                    (Kind::LwwRegister, _) => (rule, "wins"),
                    (Kind::MvRegister, [_, _, ..]) => ("concurrent", "both kept"),
                    (Kind::OrSet, [only]) if is_kept(only) && rules.lacks(DisabledRule::NoContext) => {
                        ("union", "kept")
                    }
                    (Kind::OrSet, [only]) if is_kept(only) => ("new tag", "kept"),
                    (Kind::OrSet, [_]) => ("seen tag", "removed"),
                    (Kind::LwwSet, [only]) => (rule, if is_kept(only) { "kept" } else { "removed" }),
                    (Kind::GSet | Kind::TwoPhaseSet, [only]) if is_kept(only) => ("union", "kept"),
                    (Kind::TwoPhaseSet, [_]) => return verdict("tombstone", "wins", Color::Red),
                    _ => return None,
                };
                verdict(reason, outcome, if outcome == "removed" { Color::Red } else { Color::Green })
            }
            _ => None,
        }
    }
}
