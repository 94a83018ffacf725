//! Ghost state for the invariants, which no server can see: every vote ever cast, including those that a disk has since
//! lost.

use std::collections::{BTreeMap, BTreeSet};

use super::node::{Ballot, Command, Node, Value, name};
use demos_engine::sim::{Change, NodeId, World};

/// The history of proposals, promises, and votes.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Votes {
    proposed: BTreeSet<Value>,
    /// The highest ballot that each server has ever promised.
    promised: BTreeMap<NodeId, Ballot>,
    /// The acceptors that voted for each ballot and value.
    accepted: BTreeMap<(Ballot, Value), BTreeSet<NodeId>>,
    /// The proposals that a majority accepted, in the order in which they were chosen.
    chosen: Vec<(Ballot, Value)>,
    /// The first broken promise: the acceptor, the ballot that it accepted, and the higher ballot that it had promised.
    broken: Option<(NodeId, Ballot, Ballot)>,
}

impl Votes {
    /// Returns the proposals chosen so far. Their values can differ only if a rule is disabled.
    pub fn chosen(&self) -> &[(Ballot, Value)] {
        &self.chosen
    }

    /// Returns whether every server has started.
    pub fn all_started(&self, world: &World<Node>) -> bool {
        self.promised.len() == world.servers().count()
    }

    /// Updates the ghost state after a simulation step.
    pub fn observe(&mut self, world: &World<Node>, change: &Change<Node>) {
        if let Some(Command::Propose(value)) = change.command {
            self.proposed.insert(value);
        }
        let (Some(id), Some(before)) = (change.node, &change.before) else { return };
        let disk = world.node(id).process.disk;
        let promised = self.promised.get(&id).copied().unwrap_or(Ballot::NONE);
        if let Some((ballot, value)) = disk.accepted.filter(|_| disk.accepted != before.disk.accepted) {
            let voters = self.accepted.entry((ballot, value)).or_default();
            // An older vote that is recovered from disk does not count as a new vote.
            if voters.insert(id) {
                if ballot < promised && self.broken.is_none() {
                    self.broken = Some((id, ballot, promised));
                }
                if voters.len() == world.servers().count() / 2 + 1 {
                    self.chosen.push((ballot, value));
                }
            }
        }
        self.promised.insert(id, promised.max(disk.promised));
    }

    /// Describes the violation if two different values were chosen.
    pub fn two_values(&self) -> Option<String> {
        let (first, value) = *self.chosen.first()?;
        let (second, other) = self.chosen.iter().find(|(_, other)| *other != value)?;
        Some(format!("{} was chosen in ballot {first}, and {} in ballot {second}", name(value), name(*other)))
    }

    /// Describes the violation if a value was chosen but never proposed.
    pub fn invented(&self) -> Option<String> {
        let (ballot, value) = self.chosen.iter().find(|(_, value)| !self.proposed.contains(value))?;
        Some(format!("{} was chosen in ballot {ballot} but never proposed", name(*value)))
    }

    /// Describes the violation if an acceptor broke a promise.
    pub fn violation_message(&self) -> Option<String> {
        let (id, ballot, promised) = self.broken?;
        let (_, value) = self.accepted.keys().find(|(known, _)| *known == ballot)?;
        let outcome = self.two_values().unwrap_or_else(|| match self.chosen.first() {
            Some((ballot, value)) => format!("{} was chosen in ballot {ballot}", name(*value)),
            None => "no value is chosen yet".to_owned(),
        });
        Some(format!(
            "{id} accepted {} in ballot {ballot} after promising ballot {promised}; {outcome}",
            name(*value)
        ))
    }
}
