//! Finds the conflict that a merge resolved: two concurrent updates that ask for different values.

use super::meaning::Record;
use crate::crdt::node::context::Context;
use crate::crdt::node::kind::{DisabledRule, Kind, Replication, Rules, Update};
use crate::crdt::node::payload::Value;
use crate::crdt::node::words;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Conflict {
    /// The update that the merged value reflects.
    winner: Record,
    /// The other update. Only an MV-register also keeps it.
    rival: Record,
}

/// Whether two updates concern the same item or register. Changes to a counter never conflict.
fn overlap(one: &Record, other: &Record) -> bool {
    match (one.request.update, other.request.update) {
        (Update::Add(a) | Update::Remove(a), Update::Add(b) | Update::Remove(b)) => a == b,
        pair => matches!(pair, (Update::Write(_), Update::Write(_))),
    }
}

/// Whether a set or register has the value that an update asked for.
fn has_won(record: &Record, value: &Value) -> bool {
    let Value::Elements(elements) = value else { return false };
    match record.request.update {
        Update::Add(element) | Update::Write(element) => elements.contains(&element),
        Update::Remove(element) => !elements.contains(&element),
        Update::Increment | Update::Decrement | Update::CountBy(..) => false,
    }
}

impl Conflict {
    /// The latest conflict between an update that a replica had seen `before` a merge and one that it saw only `after`.
    ///
    /// The winner is the update that the `merged` value reflects. Its rival comes from the other side of the merge.
    pub(crate) fn find(records: &[Record], [before, after]: [&Context; 2], merged: &Value) -> Option<Self> {
        let seen = || records.iter().rev().filter(|record| after.contains(record.dot));
        // An update is current until another update of the same item or register has observed it.
        let is_current =
            |record: &&Record| !seen().any(|later| overlap(later, record) && later.past.contains(record.dot));

        for winner in seen().filter(|record| has_won(record, merged)).filter(is_current) {
            let is_rival = |other: &&Record| {
                let disagrees = overlap(other, winner) && other.request.update != winner.request.update;
                // The replica had seen exactly one of the two, so the merge brought them together.
                disagrees && before.contains(other.dot) != before.contains(winner.dot)
            };
            if let Some(rival) = seen().filter(is_rival).find(is_current) {
                return Some(Self { winner: winner.clone(), rival: rival.clone() });
            }
        }
        None
    }

    /// Whether the winner is still reflected in `result`, the value that all updates lead to.
    pub(crate) fn is_final(&self, result: &Value) -> bool {
        has_won(&self.winner, result)
    }

    /// Names the mechanism that would settle the conflict, if it is disabled.
    pub(crate) fn missing_rule(&self, rules: Rules, replication: Replication) -> Option<&'static str> {
        let is_disabled = |rule: &DisabledRule| rules.lacks(*rule) && rule.concerns(rules.kind, replication);
        DisabledRule::ALL.into_iter().filter(is_disabled).find_map(|rule| match rule {
            DisabledRule::TiesByArrival if self.is_tie() => Some("tie-break"),
            DisabledRule::NoTombstones => Some("tombstone"),
            DisabledRule::NoTags => Some("unique tags"),
            DisabledRule::NoContext => Some("causal context"),
            _ => None,
        })
    }

    fn is_tie(&self) -> bool {
        self.winner.request.clock == self.rival.request.clock
    }

    /// Says which update won, and by which rule. `result` is the value that all updates lead to.
    pub(crate) fn describe(&self, kind: Kind, result: &Value) -> String {
        let Self { winner, rival } = self;
        let reason = if self.is_tie() { "on a tie-break" } else { "by timestamp" };

        match (kind, winner.request.update, rival.request.update) {
            (Kind::MvRegister, ..) if matches!(result, Value::Elements(all) if all.len() > 2) => {
                "The writes are concurrent: all of them stay".to_owned()
            }
            (Kind::MvRegister, Update::Write(one), Update::Write(other)) => {
                format!(
                    "{} and {} are concurrent: both stay",
                    words::street(one.min(other)),
                    words::street(one.max(other))
                )
            }
            (_, Update::Write(won), Update::Write(lost)) => {
                format!("{} wins {reason}; {} is lost", words::street(won), words::street(lost))
            }
            (Kind::OrSet, Update::Add(item), _) => {
                format!(
                    "Adding {} wins: the removal never saw {}",
                    words::item(item),
                    words::tag_name(winner.dot)
                )
            }
            (Kind::TwoPhaseSet, Update::Remove(item), _) => {
                format!("Removing {} wins: a removal is final", words::item(item))
            }
            (_, update, _) => format!("{}’s “{}” wins {reason}", winner.dot.replica, words::update(update)),
        }
    }
}
