//! The columns of a merge's worksheet: one for each entry of the state, because a merge decides each separately.

use super::state::{self, Renderer, added, color_of};
use super::{clock, items};
use crate::crdt::ghost::meaning::Record;
use crate::crdt::ghost::trace::{Input, Merge};
use crate::crdt::node::context::Dot;
use crate::crdt::node::kind::{Effect, Kind, Replication};
use crate::crdt::node::payload::{self, Element, Half, Payload, Slot, Stamp, Subject, Value, Weight};
use crate::crdt::node::words;
use demos_engine::scene::drawing::{Color, Icon, Style, Token};
use demos_engine::sim::NodeId;

/// How much a column explains, from least to most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Importance {
    /// The column shows no stored entry, and can be left out without a note.
    Optional,
    /// Both sides had the same entry.
    Agreed,
    Differing,
    /// The entry won a conflict.
    Decisive,
}

pub(super) struct Column {
    pub(super) heading: Token,
    /// What the replica had, what it received, and the result.
    pub(super) cells: [Token; 3],
    pub(super) importance: Importance,
}

/// A row of the worksheet.
#[derive(Clone, Copy)]
struct Row<'a> {
    state: &'a Payload,
    /// Whether this is a replica's whole state. A delta or an operation says nothing about the entries that it omits.
    is_whole: bool,
    is_result: bool,
}

/// A merge as three states.
struct Sheet<'a> {
    renderer: Renderer<'a>,
    merge: &'a Merge,
    rows: [Row<'a>; 3],
}

/// The columns for a merge.
pub(super) fn columns(renderer: Renderer<'_>, merge: &Merge) -> Vec<Column> {
    let config = renderer.config;
    let as_delta = |origin, effect| config.rules.delta(&Payload::default(), origin, effect);
    let (received, is_whole) = match &merge.input {
        Input::State(_, state) => (state, config.replication == Replication::State),
        Input::Operation(origin, effect) => (&as_delta(*origin, effect), false),
        Input::LosingWrite(effect) => (&as_delta(merge.replica, effect), false),
    };
    let rows = [
        Row { state: &merge.before, is_whole: true, is_result: false },
        Row { state: received, is_whole, is_result: false },
        Row { state: &merge.after, is_whole: true, is_result: true },
    ];

    let sheet = Sheet { renderer, merge, rows };
    let mut columns = match config.rules.kind {
        Kind::GCounter | Kind::PnCounter => sheet.counts(),
        Kind::GSet | Kind::TwoPhaseSet | Kind::LwwSet => sheet.items(),
        Kind::OrSet | Kind::MvRegister => sheet.tags(),
        Kind::LwwRegister => sheet.write(),
    };
    columns.extend(sheet.value());
    columns
}

fn blank() -> Token {
    Token::note("–")
}

impl Sheet<'_> {
    fn kind(&self) -> Kind {
        self.renderer.config.rules.kind
    }

    /// The elements that have been added or written so far, in order.
    fn elements(&self) -> Vec<Element> {
        let mut elements = Vec::new();
        for element in self.renderer.records.iter().filter_map(added) {
            payload::insert(&mut elements, element);
        }
        elements
    }

    fn operation(&self) -> Option<&Effect> {
        if let Input::Operation(_, effect) = &self.merge.input { Some(effect) } else { None }
    }

    /// The column of a slot. `cell` draws its weight, solid if the merge kept it. What the replica gained glows.
    fn slot(&self, slot: Slot, heading: Token, cell: &dyn Fn(Row<'_>, Style) -> Token) -> Column {
        let [had, received, result] = self.rows.map(|row| row.state.slot(slot));
        let cells = self.rows.map(|row| {
            let is_kept = result.is_some() && row.state.slot(slot) == result;
            cell(row, if is_kept { Style::Solid } else { Style::Outline })
                .highlighted(row.is_result && result != had)
        });
        let importance = if result != had || (received.is_some() && received != had) {
            Importance::Differing
        } else if had.is_some() {
            Importance::Agreed
        } else {
            Importance::Optional
        };
        Column { heading, cells, importance }
    }

    /// A column for each count of a counter, which merges like an entry of a vector clock.
    fn counts(&self) -> Vec<Column> {
        let config = self.renderer.config;
        let halves: &[Half] =
            if self.kind() == Kind::GCounter { &[Half::Added] } else { &[Half::Added, Half::Removed] };
        let subjects: Vec<Subject> = if self.renderer.has_stacks() {
            NodeId::all(config.replicas).map(Subject::Replica).collect()
        } else {
            vec![Subject::Object]
        };
        let has_room_for_names = halves.len() * subjects.len() <= 3;

        let mut columns = Vec::new();
        for &half in halves {
            for &of in &subjects {
                let slot = Slot { half, of };
                let (name, color) = match of {
                    Subject::Replica(id) if has_room_for_names => (id.to_string(), Color::nth(id.index())),
                    Subject::Replica(id) => (words::initial(id), Color::nth(id.index())),
                    _ => (if half == Half::Added { "likes" } else { "unlikes" }.to_owned(), Color::Gray),
                };
                let sign = if half == Half::Removed && of != Subject::Object { "−" } else { "" };
                let heading = Token::text(format!("{sign}{name}")).bold().color(color);

                columns.push(self.slot(slot, heading, &|row, style| {
                    if row.is_whole || row.state.slot(slot).is_some() {
                        Token::chip(state::capped(row.state.count(slot))).color(color).style(style)
                    } else if self.operation() == Some(&Effect::Count(half)) {
                        Token::text("+1").bold()
                    } else {
                        blank()
                    }
                }));
            }
        }
        columns
    }

    /// A column for each addition and each removal of an item, with its timestamp if it has one.
    fn items(&self) -> Vec<Column> {
        let mut columns = Vec::new();
        for item in self.elements() {
            for (half, sign) in [(Half::Added, "+"), (Half::Removed, "−")] {
                let slot = Slot { half, of: Subject::Element(item) };
                if self.rows.iter().all(|row| row.state.slot(slot).is_none()) {
                    continue;
                }

                let sign = if self.kind() == Kind::GSet { "" } else { sign };
                let heading = Token::note(format!("{sign}{}", words::item(item)));
                columns.push(self.slot(slot, heading, &|row, style| match row.state.slot(slot) {
                    Some(Weight::Written(stamp, _)) => timestamp(stamp).style(style).compact(),
                    Some(_) if half == Half::Removed => Token::icon(Icon::CROSS),
                    Some(_) => Token::icon(items::icon(item)).color(self.renderer.origin_color(item)),
                    None if !row.is_whole && self.operation() == Some(&Effect::Empty(slot)) => {
                        Token::text("delete")
                    }
                    None => blank(),
                }));
            }
        }
        columns
    }

    /// A column for each tag that either side has. An element's latest tag that both have lost gets one too, because
    /// it shows what a removal has seen.
    fn tags(&self) -> Vec<Column> {
        let [had, received, _] = self.rows.map(|row| row.state);
        let mut live = had.dots().to_vec();
        live.extend(received.dots().iter().filter(|entry| !had.dots().contains(entry)));

        let mut columns = Vec::new();
        for element in self.elements() {
            let is_gone = |record: &&Record| {
                added(record) == Some(element)
                    && !live.contains(&(record.dot, element))
                    && (had.context().contains(record.dot) || received.context().contains(record.dot))
            };
            if let Some(gone) = self.renderer.records.iter().rfind(is_gone) {
                columns.push(self.tag(gone.dot, element));
            }
            columns.extend(
                live.iter().filter(|(_, tagged)| *tagged == element).map(|(tag, _)| self.tag(*tag, element)),
            );
        }
        columns
    }

    /// The column of a tag. A state has the tag, has removed it, or has never seen it.
    fn tag(&self, tag: Dot, element: Element) -> Column {
        let has = |state: &Payload| state.dots().contains(&(tag, element));
        let [had, received, result] = self.rows.map(|row| has(row.state));
        // An operation-based replica keeps no record of the tags that it has seen.
        let has_contexts = self.renderer.config.replication != Replication::Operation;
        let is_decisive = self.merge.conflict.as_ref().is_some_and(|conflict| conflict.winner() == tag);

        let chip = || Token::chip(words::tag_name(tag)).color(color_of(tag));
        let cells = self.rows.map(|row| {
            if has(row.state) {
                chip().highlighted(row.is_result && (is_decisive || !had))
            } else if row.is_result {
                blank()
            } else if row.state.context().contains(tag) {
                Token::text(if self.has_successor(row.state, tag, element) { "replaced" } else { "removed" })
                    .bold()
            } else if row.is_whole && has_contexts {
                Token::chip("not seen").color(Color::Gray).style(Style::Dashed).scaled(94)
            } else {
                blank()
            }
        });

        let name =
            if self.kind().is_register() { words::street(element).to_owned() } else { words::item(element) };
        let importance = if is_decisive {
            Importance::Decisive
        } else if had != received || had != result {
            Importance::Differing
        } else {
            Importance::Agreed
        };
        let heading = Token::text(format!("{name} {}", words::tag_name(tag))).bold().color(color_of(tag));
        Column { heading, cells, importance }
    }

    /// Whether a state has a later addition of a tag's element, or a later write, whose author had seen that tag.
    fn has_successor(&self, state: &Payload, tag: Dot, element: Element) -> bool {
        let mut rivals =
            state.dots().iter().filter(|(_, other)| *other == element || self.kind().is_register());
        let records = self.renderer.records;
        rivals
            .any(|(later, _)| records.iter().any(|record| record.dot == *later && record.past.contains(tag)))
    }

    /// The columns of a last-writer-wins register: the address, its writer, and the timestamp that decides.
    fn write(&self) -> Vec<Column> {
        let slot = Slot { half: Half::Added, of: Subject::Object };
        let written = |row: Row<'_>| match row.state.slot(slot) {
            Some(Weight::Written(stamp, address)) => Some((stamp, address)),
            _ => None,
        };
        let [had, received, result] = self.rows.map(written);

        let addresses = self.rows.map(|row| {
            let Some((stamp, address)) = written(row) else { return blank() };
            let street = Token::text(words::street(address)).bold().color(color_of(stamp.dot));
            if written(row) == result { street } else { street.struck() }
        });

        // Two writes have an order only if one writer had seen the other's.
        let follows = |later: Option<(Stamp, Element)>, earlier: Option<(Stamp, Element)>| {
            let (Some((later, _)), Some((earlier, _))) = (later, earlier) else { return false };
            self.renderer
                .records
                .iter()
                .any(|record| record.dot == later.dot && record.past.contains(earlier.dot))
        };
        let writers = self.rows.map(|row| {
            let Some((stamp, _)) = written(row).filter(|(stamp, _)| state::writer(*stamp).is_some()) else {
                return blank();
            };
            let other = if written(row) == had { received } else { had };
            let order = if follows(written(row), other) {
                "later, "
            } else if follows(other, written(row)) {
                "first, "
            } else {
                ""
            };
            Token::text(format!("{order}by {}", stamp.dot.replica)).color(color_of(stamp.dot))
        });

        let stamps = self.slot(slot, Token::note("timestamp"), &|row, style| {
            written(row).map_or_else(blank, |(stamp, _)| timestamp(stamp).style(style))
        });
        vec![
            Column { heading: Token::note("address"), cells: addresses, importance: Importance::Decisive },
            Column { heading: Token::note("written"), cells: writers, importance: Importance::Optional },
            stamps,
        ]
    }

    /// The value that each state reads, unless the other columns already show it.
    fn value(&self) -> Option<Column> {
        let heading = match self.kind() {
            Kind::GCounter | Kind::PnCounter => "total",
            Kind::TwoPhaseSet | Kind::LwwSet | Kind::OrSet => "cart",
            Kind::GSet | Kind::LwwRegister | Kind::MvRegister => return None,
        };
        let cells = self.rows.map(|row| match row.state.value(self.kind()) {
            _ if !row.is_whole => Token::text(""),
            // With three totals in a column, the worksheet would read as a sum.
            Value::Number(_) if !row.is_result => Token::text(""),
            Value::Number(_) => Token::text(state::total(self.kind(), row.state)).bold().scaled(120),
            Value::Elements(cart) if cart.is_empty() => Token::note("empty"),
            Value::Elements(cart) => {
                Token::row(cart.into_iter().map(|item| Token::icon(items::icon(item)))).gap(0)
            }
        });
        Some(Column { heading: Token::note(heading), cells, importance: Importance::Optional })
    }
}

/// A timestamp in its writer's color.
fn timestamp(stamp: Stamp) -> Token {
    Token::chip(format!("{} s", clock::seconds(stamp.time))).color(color_of(stamp.dot))
}
