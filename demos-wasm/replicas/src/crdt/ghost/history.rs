//! The recent states of every replica, and the messages that carried one to another. The scene draws them as cards on
//! lanes. No replica stores this history, and no invariant reads it.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use super::meaning::{Record, meaning};
use super::trace::{Updates, has_news};
use crate::crdt::node::Replica;
use crate::crdt::node::context::Dot;
use crate::crdt::node::kind::Update;
use crate::crdt::node::message::Message;
use crate::crdt::node::payload::{Element, Payload, insert};
use demos_engine::sim::{Action, Change, Envelope, MessageId, NodeId, World};

/// The number of columns that are remembered, which bounds the work of a frame.
const COLUMNS_MAX: i64 = 24;
/// The number of messages with news that are remembered after they have ended, which is more than a scene shows.
const PARCELS_MAX: usize = 64;

/// The number of a card, in order of creation and starting at 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(crate) struct Serial(pub u32);

/// A replica's state, with what it takes to draw it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Snapshot {
    pub(crate) state: Payload,
    /// For each element without a live tag, the newest tag that the state has seen. A state keeps only the tag.
    pub(crate) removed: Vec<(Dot, Element)>,
    /// Whether the value contradicts the type's specification.
    pub(crate) is_wrong: bool,
}

/// Why a replica got a card.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Cause {
    /// Consecutive local updates: the last of them, and their number. `is_mixed` says that they differ in more than their element.
    Updates {
        last: Record,
        count: u32,
        is_mixed: bool,
    },
    /// A local write that lost to the stored value at once, so that no state ever held it.
    LostWrite(Record),
    Merge(Source),
    /// A duplicate that changed nothing.
    Duplicate(Source),
    /// An operation that has to wait for an earlier one.
    Buffered(Source),
    Wipe,
}

/// The card whose state a message carries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Source {
    pub(crate) replica: NodeId,
    /// The default if the sender had no card.
    pub(crate) card: Serial,
}

/// One event on a replica's lane, with the states before and after it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Card {
    pub(crate) serial: Serial,
    pub(crate) replica: NodeId,
    pub(crate) cause: Cause,
    pub(crate) before: Arc<Snapshot>,
    pub(crate) after: Arc<Snapshot>,
    /// `None` for a merge that is shown only on the replica's screen so far.
    pub(crate) column: Option<i64>,
    /// Whether its message had already been delivered once.
    pub(crate) is_duplicate: bool,
}

impl Card {
    pub(crate) fn source(&self) -> Option<Source> {
        match self.cause {
            Cause::Merge(source) | Cause::Duplicate(source) | Cause::Buffered(source) => Some(source),
            Cause::Updates { .. } | Cause::LostWrite(_) | Cause::Wipe => None,
        }
    }

    /// Whether the card shows a state that its replica had.
    pub(crate) fn is_state(&self) -> bool {
        matches!(self.cause, Cause::Updates { .. } | Cause::Merge(_) | Cause::Wipe)
    }
}

/// The cards, oldest first. Each lane's cards have increasing columns, and a merge comes after its source.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Cards(pub Vec<Card>);

impl Cards {
    pub(crate) fn get(&self, serial: Serial) -> Option<&Card> {
        self.0.binary_search_by_key(&serial, |card| card.serial).ok().map(|index| &self.0[index])
    }

    /// The newest column, or −1 if there is none.
    pub(crate) fn last_column(&self) -> i64 {
        self.0.iter().filter_map(|card| card.column).max().unwrap_or(-1)
    }

    /// The column for a replica's next card: the newest one if its lane is free there, and else the next.
    pub(crate) fn next_column(&self, replica: NodeId, source: Option<Source>) -> i64 {
        let mut column = self.last_column().max(0);
        for card in &self.0 {
            let must_precede =
                card.replica == replica || source.is_some_and(|source| source.card == card.serial);
            if must_precede && let Some(taken) = card.column {
                column = column.max(taken + 1);
            }
        }
        column
    }

    /// Moves the merges that are on the screens of these replicas onto their lanes.
    pub(crate) fn settle(&mut self, is_chosen: &dyn Fn(NodeId) -> bool) {
        for index in 0..self.0.len() {
            let card = &self.0[index];
            if card.column.is_none() && is_chosen(card.replica) {
                self.0[index].column = Some(self.next_column(card.replica, card.source()));
            }
        }
    }
}

/// A message that had news for its receiver when it was sent, or a copy of one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Parcel {
    id: MessageId,
    source: Source,
    receiver: NodeId,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct History {
    pub(crate) cards: Cards,
    /// The state of each replica. The list is empty until the run's first step.
    present: Vec<Arc<Snapshot>>,
    /// The first state on which all replicas agreed, and the card that completed it.
    pub(crate) first_agreement: Option<(Serial, Arc<Snapshot>)>,
    /// The elements that have been added to a set, sorted.
    pub(crate) items: Vec<Element>,
    /// The card that the current step has created.
    pub(crate) created: Option<Serial>,
    latest: Serial,
    parcels: Vec<Parcel>,
}

/// Hashes nothing. No invariant reads the history, so it must not distinguish states in an exhaustive search.
impl Hash for History {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl History {
    pub(crate) fn present(&self, replica: NodeId) -> Arc<Snapshot> {
        self.present.get(replica.index()).cloned().unwrap_or_default()
    }

    /// The card that a message carries, if the message had news when it was sent.
    pub(crate) fn source_of(&self, message: MessageId) -> Option<Source> {
        self.route_of(message).map(|(source, _)| source)
    }

    /// The card that a message with news carries, and its receiver.
    pub(crate) fn route_of(&self, message: MessageId) -> Option<(Source, NodeId)> {
        self.parcels.iter().find(|parcel| parcel.id == message).map(|parcel| (parcel.source, parcel.receiver))
    }

    /// Records one action. `world` is the state after it, and `is_duplicate` says that it delivered a message again.
    pub(super) fn observe(
        &mut self,
        world: &World<Replica>,
        action: Action,
        change: &Change<Replica>,
        updates: &Updates<'_>,
        is_duplicate: bool,
    ) {
        self.present.resize(world.nodes().len(), Arc::default());
        // The network copies and loses messages within the step that sends them.
        if !matches!(action, Action::Duplicate(_) | Action::Lose(_)) {
            self.created = None;
        }

        match (action, &change.envelope, &change.before) {
            (Action::Request(id, _), ..) if updates.before != updates.after => {
                self.note_update(world, id, updates)
            }
            (Action::Deliver(_), Some(envelope), Some(before)) => {
                self.note_delivery(world, envelope, before, updates, is_duplicate);
                if let Some(card) = self.cards.0.last_mut().filter(|_| self.created.is_some()) {
                    card.is_duplicate = is_duplicate;
                }
            }
            (Action::Wipe(id), ..) => {
                self.cards.settle(&|replica| replica == id);
                self.push(id, Cause::Wipe, Arc::default(), Some(self.cards.next_column(id, None)));
            }
            _ => {}
        }

        for envelope in &change.sent {
            let source = match action {
                Action::Duplicate(original) => self.source_of(original),
                _ if has_news(world, envelope) => Some(self.note_sending(envelope)),
                _ => None,
            };
            self.parcels.extend(source.map(|source| Parcel {
                id: envelope.id,
                source,
                receiver: envelope.to,
            }));
        }
        if self.parcels.len() > 2 * PARCELS_MAX {
            let oldest_kept = self.parcels[self.parcels.len() - PARCELS_MAX].id;
            self.parcels.retain(|parcel| parcel.id >= oldest_kept || world.flight(parcel.id).is_some());
        }
    }

    fn push(&mut self, replica: NodeId, cause: Cause, after: Arc<Snapshot>, column: Option<i64>) {
        self.latest.0 += 1;
        self.created = Some(self.latest);
        let before = std::mem::replace(&mut self.present[replica.index()], after.clone());
        self.cards.0.push(Card {
            serial: self.latest,
            replica,
            cause,
            before,
            after,
            column,
            is_duplicate: false,
        });

        let forgotten = self.cards.last_column() - COLUMNS_MAX;
        self.cards.0.retain(|card| card.column.is_none_or(|column| column > forgotten));
    }

    fn note_update(&mut self, world: &World<Replica>, id: NodeId, updates: &Updates<'_>) {
        let Some(record) = updates.records.last() else { return };
        let after = snapshot(&world.node(id).process, updates);
        let update = record.request.update;
        if let Update::Add(item) = update {
            insert(&mut self.items, item);
        }

        self.cards.settle(&|_| true);
        if !matches!(update, Update::Write(_))
            && let Some(card) = self.open_card(world, id)
            && let Cause::Updates { last, count, is_mixed } = &mut card.cause
        {
            *is_mixed |= std::mem::discriminant(&last.request.update) != std::mem::discriminant(&update);
            *count += 1;
            last.clone_from(record);
            card.after = after.clone();
            self.present[id.index()] = after;
            return;
        }

        let cause = if matches!(update, Update::Write(_)) && after.state == self.present(id).state {
            Cause::LostWrite(record.clone())
        } else {
            Cause::Updates { last: record.clone(), count: 1, is_mixed: false }
        };
        // A scene may replace everything up to the first agreement with one card, so no later card shares its columns.
        let follows_agreement =
            self.first_agreement.as_ref().is_some_and(|(serial, _)| *serial == self.latest);
        let column =
            if follows_agreement { self.cards.last_column() + 1 } else { self.cards.next_column(id, None) };
        self.push(id, cause, after, Some(column));
    }

    /// A replica's latest card, if a further update may change it: it is in the newest column, and no message has left it.
    fn open_card(&mut self, world: &World<Replica>, id: NodeId) -> Option<&mut Card> {
        let card = self.cards.0.iter().rfind(|card| card.replica == id)?;
        let source = Source { replica: id, card: card.serial };
        let has_left = self.cards.0.iter().any(|other| other.source() == Some(source))
            || world.flights().iter().any(|flight| self.source_of(flight.id) == Some(source));
        if has_left || card.column != Some(self.cards.last_column()) {
            return None;
        }
        self.cards.0.iter_mut().rfind(|card| card.replica == id)
    }

    fn note_delivery(
        &mut self,
        world: &World<Replica>,
        envelope: &Envelope<Message>,
        before: &Replica,
        updates: &Updates<'_>,
        is_duplicate: bool,
    ) {
        let (id, replica) = (envelope.to, &world.node(envelope.to).process);
        let known = self.source_of(envelope.id);
        if replica.payload() != before.payload() {
            // The receiver may have lost something since a message without news was sent.
            let source = known.unwrap_or_else(|| self.note_sending(envelope));
            self.cards.settle(&|other| other == id);
            let after = snapshot(replica, updates);
            self.push(id, Cause::Merge(source), after.clone(), None);
            if self.first_agreement.is_none() && self.present.iter().all(|other| other.state == after.state) {
                self.first_agreement = Some((self.latest, after));
            }
            return;
        }

        // A series of duplicates shares one mark.
        let latest = self.cards.0.iter().rfind(|card| card.replica == id);
        let has_mark = latest.is_some_and(|card| matches!(card.cause, Cause::Duplicate(_)));
        let Some(source) = known else { return };
        let cause = if replica.broadcast().early.len() > before.broadcast().early.len() {
            Cause::Buffered(source)
        } else if is_duplicate && !has_mark {
            Cause::Duplicate(source)
        } else {
            return;
        };
        self.cards.settle(&|other| other == id);
        self.push(id, cause, self.present(id), Some(self.cards.next_column(id, Some(source))));
    }

    /// Finds the card that a message leaves, and puts it on its lane.
    fn note_sending(&mut self, envelope: &Envelope<Message>) -> Source {
        let replica = envelope.from;
        self.cards.settle(&|other| other == replica);
        // An operation may be resent long after its card.
        let is_source = |card: &&Card| match (&envelope.message, &card.cause) {
            (Message::Operation(operation), Cause::Updates { last, count, .. }) => {
                last.dot.number - count < operation.dot.number
            }
            (Message::Operation(operation), Cause::LostWrite(write)) => write.dot == operation.dot,
            (Message::Operation(operation), _) if operation.dot.replica == replica => false,
            _ => card.is_state(),
        };
        let card = self.cards.0.iter().filter(|card| card.replica == replica).rfind(is_source);
        Source { replica, card: card.map_or_default(|card| card.serial) }
    }
}

fn snapshot(replica: &Replica, updates: &Updates<'_>) -> Arc<Snapshot> {
    let state = replica.payload().clone();
    let mut removed: Vec<(Dot, Element)> = Vec::new();
    for record in updates.records.iter().rev().filter(|record| state.context().contains(record.dot)) {
        if let Update::Add(item) = record.request.update
            && !state.dots().iter().chain(&removed).any(|(_, element)| *element == item)
        {
            removed.push((record.dot, item));
        }
    }
    let is_wrong = replica.value() != meaning(replica.config().rules.kind, updates.records, updates.after);
    Arc::new(Snapshot { state, removed, is_wrong })
}
