//! Draws a replica's state as a token, which has the same slots on a screen, on a card, and in a message.
//!
//! A counter has a slot for each replica's stack, and a set has one for each item. A register, or a set of an author's own
//! words, is a list in a single slot.

use super::lessons::Lesson;
use super::window::Window;
use super::{Size, View, clock, fit, items, units};
use crate::crdt::ghost::history::{Cause, Snapshot};
use crate::crdt::ghost::meaning::Record;
use crate::crdt::node::Config;
use crate::crdt::node::context::Dot;
use crate::crdt::node::kind::{DisabledRule, Kind, Replication, SHARED_TAG, Update};
use crate::crdt::node::payload::{Element, Half, Slot, Stamp, Subject, Value, Weight, insert};
use crate::crdt::node::words;
use crate::crdt::scenarios::lessons::{BOOK, MILK};
use demos_engine::scene::drawing::{Color, Drawing, Icon, Rect, Style, Token};
use demos_engine::sim::NodeId;

/// The maximum number of hearts in a stack. A taller one is a numbered block.
const HEARTS_MAX: u32 = 3;
/// The width below which a stack has no room for the total beside it.
const STACK_WIDTH_MIN: i64 = 12;
/// The space between the edge of a state's area and its slots.
const PADDING: i64 = 3;

const HOUSE: Icon = Icon::filled("house", "M12 2l11 10h-3v10h-5.5v-7h-5v7H4V12H1z");

/// What a state is drawn on.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Surface {
    Screen,
    Card,
    Message,
}

/// A state, and how to draw it.
#[derive(Clone, Copy)]
pub(super) struct Contents<'a> {
    pub(super) snapshot: &'a Snapshot,
    /// The state that it replaced, which only a card shows.
    pub(super) before: Option<&'a Snapshot>,
    pub(super) surface: Surface,
    pub(super) size: Size,
    /// The slots that get a ring.
    pub(super) rings: &'a [(usize, Color)],
}

impl<'a> Contents<'a> {
    pub(super) fn new(snapshot: &'a Snapshot, surface: Surface, size: Size) -> Self {
        Self { snapshot, before: None, surface, size, rings: &[] }
    }
}

/// What a state has in one slot.
#[derive(PartialEq, Eq)]
pub(super) enum Entry {
    /// A counter's increments and decrements.
    Stack(u32, u32),
    /// The elements of which the state has a trace.
    Elements(Vec<Trace>),
}

/// What a state knows of one element.
#[derive(PartialEq, Eq)]
pub(super) struct Trace {
    pub(super) element: Element,
    pub(super) is_present: bool,
    /// Its live tags or, if it was removed, the newest one that it had.
    pub(super) tags: Vec<Dot>,
    /// The timestamp that decides whether it is present.
    pub(super) stamp: Option<Stamp>,
}

/// Draws the states of one data type.
pub(super) struct Renderer<'a> {
    pub(super) config: &'a Config,
    /// Whether this is an author's own example, which has words and numbers instead of hearts, groceries and houses.
    pub(super) is_plain: bool,
    /// The items that have a slot of their own.
    pub(super) items: Vec<Element>,
    /// Whether timestamps have milliseconds, because two visible ones would otherwise look equal.
    is_exact: bool,
    /// The number of hearts that a stack has room for. It is less than the maximum while all stacks are short.
    levels: u32,
}

impl<'a> Renderer<'a> {
    pub(super) fn new(
        config: &'a Config,
        updates: &[Update],
        moment: &View<'_>,
        window: &Window,
        lesson: Option<Lesson>,
    ) -> Self {
        let (history, is_plain) = (&moment.ghost.history, moment.names.is_own());
        let mut items = if lesson == Some(Lesson::RepairedCart) { vec![BOOK, MILK] } else { Vec::new() };
        let mut others = history.items.clone();
        for update in updates.iter().filter(|_| items.is_empty()) {
            if let Update::Add(item) = update {
                insert(&mut others, *item);
            }
        }
        others.retain(|item| !items.contains(item) && !is_plain);
        items.extend(others);

        let present = Vec::from_iter(moment.world.ids().map(|id| history.present(id)));
        let mut times = Vec::new();
        for snapshot in present.iter().chain(window.visible().map(|(card, _)| &card.after)) {
            times.extend(
                snapshot.state.slots().iter().filter_map(|(_, weight)| Some(stamp_of(*weight)?.time)),
            );
        }
        for (card, _) in window.visible() {
            if let Cause::LostWrite(write) = &card.cause {
                times.push(write.request.clock);
            }
        }
        let look_equal = |one: &u64| times.iter().any(|other| one != other && one / 100 == other / 100);

        let mut levels = 2;
        for Snapshot { state, .. } in present.iter().map(AsRef::as_ref) {
            levels = state.slots().iter().map(|(slot, _)| state.count(*slot)).fold(levels, u32::max);
        }
        Self {
            config,
            is_plain,
            items,
            is_exact: times.iter().any(look_equal),
            levels: levels.min(HEARTS_MAX),
        }
    }

    pub(super) fn kind(&self) -> Kind {
        self.config.rules.kind
    }

    /// Whether a counter has an entry for each replica.
    pub(super) fn has_stacks(&self) -> bool {
        self.kind().is_counter()
            && self.config.replication != Replication::Operation
            && !self.config.rules.lacks(DisabledRule::OneEntry)
    }

    pub(super) fn slot_count(&self) -> usize {
        if self.has_stacks() { usize::from(self.config.replicas) } else { self.items.len().max(1) }
    }

    /// The width that a counter's total takes beside its stacks. It is 0 if the total is below them, or in a message.
    fn total_width(&self, width: i64, surface: Surface) -> i64 {
        let total = (width * 27 / 100).max(17);
        let has_room = (width - total - 2 * PADDING) / units(self.slot_count()) >= STACK_WIDTH_MIN;
        if self.kind().is_counter() && !self.is_plain && has_room && surface != Surface::Message {
            total
        } else {
            0
        }
    }

    /// The area of a slot, in a state that fills `area`.
    pub(super) fn slot_area(&self, area: Rect, surface: Surface, slot: usize) -> Rect {
        let count = units(self.slot_count());
        // A cart's slots are its buttons, which need the whole screen.
        let padding = if surface == Surface::Screen && !self.items.is_empty() { 0 } else { PADDING };
        let total = self.total_width(area.width, surface);
        let width = (area.width - total - 2 * padding) / count;
        let left = area.center().x - (width * count + total) / 2;
        Rect::new(left + width * units(slot), area.y + PADDING, width, area.height - 2 * PADDING)
    }

    pub(super) fn entry(&self, snapshot: &Snapshot, slot: usize) -> Entry {
        let state = &snapshot.state;
        if self.kind().is_counter() {
            let replica = NodeId(u8::try_from(slot).unwrap_or(0));
            let of = if self.has_stacks() { Subject::Replica(replica) } else { Subject::Object };
            let [added, removed] = [Half::Added, Half::Removed].map(|half| state.count(Slot { half, of }));
            return Entry::Stack(added, removed);
        }
        let mut traces = self.traces(snapshot);
        traces.retain(|trace| self.items.get(slot).is_none_or(|item| *item == trace.element));
        Entry::Elements(traces)
    }

    /// Every element of which a set or a register has a trace.
    pub(super) fn traces(&self, Snapshot { state, removed, .. }: &Snapshot) -> Vec<Trace> {
        let Value::Elements(present) = state.value(self.kind()) else { return Vec::new() };
        let mut elements = present.clone();
        for (slot, _) in state.slots() {
            if let Subject::Element(item) = slot.of {
                insert(&mut elements, item);
            }
        }
        removed.iter().for_each(|(_, item)| insert(&mut elements, *item));

        let trace = |element| {
            let is_present = present.contains(&element);
            let tagged = state.dots().iter().chain(removed).filter(|(_, tagged)| *tagged == element);
            let of = if self.kind().is_register() { Subject::Object } else { Subject::Element(element) };
            let half = if is_present { Half::Added } else { Half::Removed };
            let stamp = state.slot(Slot { half, of }).and_then(stamp_of);
            Trace { element, is_present, tags: tagged.map(|(tag, _)| *tag).collect(), stamp }
        };
        elements.into_iter().map(trace).collect()
    }

    /// Draws a state. The token has at most the requested size.
    pub(super) fn draw(&self, drawing: &Drawing, contents: Contents<'_>) -> Token {
        let Contents { snapshot, surface, size, rings, .. } = contents;
        let Rect { width, mut height, .. } = self.slot_area(Rect::new(0, 0, size.0, size.1), surface, 0);
        let total_width = self.total_width(size.0, surface);
        let has_total_below = self.kind().is_counter() && total_width == 0 && surface != Surface::Message;
        let total_height = if self.is_plain { height * 3 / 5 } else { line(drawing) };
        if has_total_below {
            height -= total_height;
        }

        let mut slots = Vec::new();
        for slot in 0..self.slot_count() {
            let token = match self.entry(snapshot, slot) {
                Entry::Stack(added, removed) => {
                    self.stack(drawing, surface, slot, [added, removed], (width, height))
                }
                // A message has only the items that it says something about.
                Entry::Elements(traces) if traces.is_empty() && surface == Surface::Message => continue,
                Entry::Elements(traces) if self.items.is_empty() => {
                    self.list(drawing, surface, &traces, (width, height))
                }
                Entry::Elements(traces) => {
                    Some(self.item(drawing, contents, slot, traces.first(), (width, height)))
                }
            };
            // Without one of its stacks, a counter would look wrong.
            let Some(token) = token else { return self.total(drawing, contents, (size.0 - PADDING, size.1)) };
            let cell = Token::column([token]).min_size(width, height);
            slots.push(match rings.iter().find(|(ringed, _)| *ringed == slot) {
                Some((_, color)) => cell.framed().compact().color(*color),
                None => cell,
            });
        }

        if total_width > 0 {
            slots.push(self.total(drawing, contents, (total_width, height)));
        }
        let row = Token::row(slots).gap(0);
        if !has_total_below {
            return row;
        }
        Token::column([row, self.total(drawing, contents, (size.0 - 2 * PADDING, total_height))]).gap(0)
    }

    /// A counter's value, as large as `size` allows. For the other types, the number of values.
    fn total(
        &self,
        drawing: &Drawing,
        Contents { snapshot, surface, .. }: Contents<'_>,
        size: Size,
    ) -> Token {
        let text = match snapshot.state.value(self.kind()) {
            Value::Number(number) => number.to_string().replace('-', "−"),
            Value::Elements(elements) if elements.len() == 1 => "1 value".to_owned(),
            Value::Elements(elements) => format!("{} values", elements.len()),
        };
        let (color, scales): (_, &[i64]) = match surface {
            Surface::Screen => (Color::Ink, &[240, 190, 150, 120, 90]),
            Surface::Card | Surface::Message => (Color::Gray, &[130, 90]),
        };
        let forms = scales.iter().map(|scale| Token::text(&text).bold().scaled(*scale));
        let total = fit(drawing, size, forms).unwrap_or_else(|| Token::text("…"));
        Token::column([total]).min_size(size.0, size.1).color(if snapshot.is_wrong {
            Color::Red
        } else {
            color
        })
    }

    /// One entry of a counter: its likes, its unlikes below them, and on a screen its replica's initial.
    fn stack(
        &self,
        drawing: &Drawing,
        surface: Surface,
        slot: usize,
        [likes, unlikes]: [u32; 2],
        (width, height): Size,
    ) -> Option<Token> {
        let color = if self.has_stacks() { Color::nth(slot) } else { Color::Gray };
        let style = if surface == Surface::Card { Style::Soft } else { Style::Solid };
        let has_unlikes = self.kind() == Kind::PnCounter;
        if self.is_plain {
            let text = if unlikes == 0 { words::count(likes) } else { format!("{likes}−{unlikes}") };
            return fit(
                drawing,
                (width - 2, height),
                [chip(drawing, &text, style).color(color), Token::note(text).color(color)],
            );
        }

        let mut base = Vec::new();
        if has_unlikes {
            let text = if unlikes == 0 { String::new() } else { format!("−{unlikes}") };
            base.push(Token::note(text).bold().color(color).min_size(0, line(drawing)));
        }
        if surface == Surface::Screen && self.has_stacks() && height >= 78 {
            base.push(Token::note(words::initial(NodeId(u8::try_from(slot).ok()?))).bold().color(color));
        }

        let room = height - 4 - line(drawing) * units(base.len());
        let heart = (room / i64::from(self.levels)).min(width - 2).min(30);
        let full = heart * i64::from(self.levels);
        let heart_style = if surface == Surface::Card { Style::Past } else { Style::Solid };
        let pile = match likes {
            _ if heart < 7 => vec![Token::note(words::count(likes)).bold().color(color)],
            0 => vec![blank(full - 2), Token::block(heart * 2 / 3, 2).faded(true)],
            _ if likes <= self.levels => {
                let hearts = (0..likes).map(|_| icon(drawing, Icon::HEART, heart).style(heart_style));
                [blank(full - heart * i64::from(likes))].into_iter().chain(hearts).collect()
            }
            _ => {
                vec![
                    Token::chip(words::count(likes))
                        .compact()
                        .scaled(if heart >= 24 && likes < 100 { 115 } else { 90 })
                        .style(style)
                        .min_size(heart, full),
                ]
            }
        };
        fit(drawing, (width, height), [Token::column([pile, base].concat()).gap(0).color(color)])
    }

    /// One item of a cart: its icon, its tags or timestamp, and on a screen its name.
    fn item(
        &self,
        drawing: &Drawing,
        contents: Contents<'_>,
        slot: usize,
        trace: Option<&Trace>,
        (width, height): Size,
    ) -> Token {
        let Contents { snapshot, before, surface, .. } = contents;
        let (item, row) = (self.items[slot], line(drawing));
        let is_present = trace.is_some_and(|trace| trace.is_present);

        let mut rows = Vec::new();
        if matches!(self.kind(), Kind::OrSet | Kind::LwwSet) && height >= row + 18 {
            let earlier = before.map(|before| self.entry(before, slot));
            // With three lanes or more, a card tags only the slots that changed.
            let is_shown = self.config.replicas == 2 || earlier.as_ref() != Some(&self.entry(snapshot, slot));
            let marks = trace.filter(|_| is_shown).and_then(|trace| {
                let replaced = match &earlier {
                    Some(Entry::Elements(traces)) if is_present => replaced_tag(traces.first(), trace),
                    _ => None,
                };
                fit(drawing, (width - 2, row), self.marks(drawing, surface, trace, replaced))
            });
            rows.push(marks.unwrap_or_else(|| blank(row)));
        }
        if surface == Surface::Screen && height >= 76 && width >= 40 {
            let name =
                Token::note(words::item(item)).color(if is_present { Color::Ink } else { Color::Gray });
            rows.push(fit(drawing, (width - 4, row), [name]).unwrap_or_else(|| blank(row)));
        }

        // A screen leaves room for the outline of a button, and for its sign.
        let margin = if surface == Surface::Screen { 14 } else { 4 };
        let size = (height - margin - 2 - (row + 2) * units(rows.len()))
            .min(width - margin)
            .min(drawing.pick(42, 34));
        let symbol = icon(drawing, items::icon(item), size).color(Color::Gray);
        let symbol = match (trace, surface) {
            (None, Surface::Screen) => symbol.style(Style::Dashed),
            (None, _) => Token::column([Token::block(3, 3).color(Color::Gray)]).min_size(0, size),
            (Some(_), _) if !is_present => symbol.faded(true).slashed(),
            (Some(_), Surface::Card) => symbol,
            (Some(_), _) => symbol.color(Color::Ink),
        };
        Token::column([symbol].into_iter().chain(rows)).gap(2)
    }

    /// An element's tags or timestamp, from the most to the least detailed form.
    fn marks(&self, drawing: &Drawing, surface: Surface, trace: &Trace, replaced: Option<Dot>) -> Vec<Token> {
        let style = match surface {
            _ if !trace.is_present => Style::Dashed,
            Surface::Card => Style::Outline,
            Surface::Screen | Surface::Message => Style::Solid,
        };
        if let Some(stamp) = trace.stamp {
            let time = clock::seconds(stamp.time, self.is_exact);
            let forms = [
                chip(drawing, &clock::with_unit(stamp.time, self.is_exact), style),
                Token::note(time).bold(),
            ];
            return forms.map(|form| form.color(color_of(stamp.dot))).into();
        }

        let chips =
            trace.tags.iter().map(|tag| chip(drawing, &words::tag_name(*tag), style).color(color_of(*tag)));
        let chips = Token::row(chips).gap(2);
        let replacement = replaced.map(|tag| {
            Token::row([tag_text(&tag).struck().faded(true), chips.clone()]).gap(drawing.pick(8, 2))
        });
        let names = Token::row(trace.tags.iter().map(tag_text)).gap(5).faded(!trace.is_present);
        let count = Token::note(format!("{} tags", trace.tags.len()));
        // One dot in the color of each tag.
        let dots = Token::row(trace.tags.iter().map(|tag| Token::block(5, 5).color(color_of(*tag)))).gap(1);
        let summaries = [count, dots.min_size(0, line(drawing))].into_iter().filter(|_| trace.tags.len() > 1);
        replacement.into_iter().chain([chips, names]).chain(summaries).collect()
    }

    /// A timestamp, in the color of its writer. `None` stands for one that is still unknown.
    pub(super) fn stamp(&self, drawing: &Drawing, time: Option<u64>) -> Token {
        let text = time.map_or("?".to_owned(), |time| clock::with_unit(time, self.is_exact));
        Token::row([icon(drawing, clock::STAMP, drawing.pick(16, 12)), Token::text(text).bold().scaled(94)])
            .gap(drawing.pick(4, 2))
    }

    /// The short name of an element.
    pub(super) fn name(&self, element: Element) -> String {
        if self.kind().is_register() { words::street(element) } else { words::item(element) }
    }

    /// The values of a register, or the words of an author's set.
    fn list(&self, drawing: &Drawing, surface: Surface, traces: &[Trace], size: Size) -> Option<Token> {
        let name = |trace: &Trace| {
            let writer = trace.stamp.map(|stamp| stamp.dot).or(trace.tags.first().copied());
            let name =
                Token::text(self.name(trace.element)).bold().color(writer.map_or(Color::Ink, color_of));
            if trace.is_present { name } else { name.color(Color::Gray).struck().faded(true) }
        };
        let marked = |trace: &Trace| {
            Token::row([name(trace), self.marks(drawing, surface, trace, None).remove(0)]).gap(6)
        };

        let mut forms = Vec::new();
        match traces {
            [] => forms.push(Token::note("empty")),
            [only] if self.kind() == Kind::LwwRegister => {
                let color = color_of(only.stamp?.dot);
                let stamp = self.stamp(drawing, Some(only.stamp?.time)).color(color);
                let house = icon(drawing, HOUSE, drawing.pick(32, 24)).color(Color::Ink);
                for scale in [150, 125].into_iter().filter(|_| surface == Surface::Screen) {
                    let large =
                        Token::column([name(only).scaled(scale), stamp.clone().scaled(scale * 4 / 5)]).gap(0);
                    forms.extend(
                        (!self.is_plain).then(|| Token::column([house.clone(), large.clone()]).gap(1)),
                    );
                    forms.push(large);
                }
                let time = Token::note(clock::seconds(only.stamp?.time, self.is_exact)).color(color);
                forms.extend([stamp, time].map(|mark| Token::column([name(only), mark]).gap(1)));
            }
            _ => {
                let rows = Token::column(traces.iter().map(marked)).gap(2);
                forms.extend((surface == Surface::Screen).then(|| rows.clone().scaled(125)));
                let tagged = |trace: &Trace| {
                    Token::row([name(trace).scaled(90)].into_iter().chain(trace.tags.iter().map(tag_text)))
                        .gap(3)
                };
                forms.push(rows);
                if self.kind() == Kind::MvRegister {
                    forms.push(Token::column(traces.iter().map(tagged)).gap(0));
                }
                let scale = if surface == Surface::Screen { 135 } else { 100 };
                forms.push(Token::column(traces.iter().map(name)).gap(0).scaled(scale));
            }
        }

        let present = || traces.iter().filter(|trace| trace.is_present).map(name);
        forms.push(Token::column(traces.iter().map(name)).gap(0).scaled(90));
        if present().next().is_some() {
            forms.extend([
                Token::column(present()).gap(-3).scaled(90),
                Token::row(present()).gap(8).scaled(90),
            ]);
        }
        fit(drawing, size, forms)
    }
}

/// A tag without its chip.
fn tag_text(tag: &Dot) -> Token {
    Token::note(words::tag_name(*tag)).bold().color(color_of(*tag))
}

/// The tag that an addition replaced.
fn replaced_tag(before: Option<&Trace>, after: &Trace) -> Option<Dot> {
    before.filter(|before| before.is_present)?.tags.iter().copied().find(|tag| !after.tags.contains(tag))
}

/// The value that an update wrote to a register.
pub(super) fn written(record: &Record) -> Option<Element> {
    if let Update::Write(value) = record.request.update { Some(value) } else { None }
}

fn stamp_of(weight: Weight) -> Option<Stamp> {
    if let Weight::Written(stamp, _) = weight { Some(stamp) } else { None }
}

/// The color of the replica that made an update.
pub(super) fn color_of(dot: Dot) -> Color {
    if dot.replica == SHARED_TAG || dot.number == 0 { Color::Gray } else { Color::nth(dot.replica.index()) }
}

/// The height of a line of small text.
pub(super) fn line(drawing: &Drawing) -> i64 {
    drawing.pick(18, 16)
}

/// An icon that is `size` units square.
pub(super) fn icon(drawing: &Drawing, icon: Icon, size: i64) -> Token {
    let natural = drawing.pick(24, 19);
    Token::icon(icon).scaled((size * 100 + natural - 1) / natural)
}

/// A chip that is only as tall as its text.
fn chip(drawing: &Drawing, text: &str, style: Style) -> Token {
    let chip = Token::chip(text).compact().scaled(90).style(style).min_size(0, line(drawing));
    let width = drawing.size_of(&chip).0 + drawing.pick(8, 5);
    chip.min_size(width, line(drawing)).faded(style == Style::Dashed)
}

fn blank(height: i64) -> Token {
    Token::row([]).min_size(0, height)
}
