//! What the invariants remember, and no server can see: every vote that was ever given, whatever disks have lost since.

use std::collections::{BTreeMap, BTreeSet};

use super::node::{Ballot, Command, Node, Value, name};
use crate::sim::{Change, NodeId, World};

/// All that was proposed, promised and accepted.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Votes {
    proposed: BTreeSet<Value>,
    /// The highest ballot that each server has ever promised.
    promised: BTreeMap<NodeId, Ballot>,
    /// Who has accepted what in which ballot.
    accepted: BTreeMap<(Ballot, Value), BTreeSet<NodeId>>,
    /// What a majority has accepted in one ballot, in the order in which that came about.
    chosen: Vec<(Ballot, Value)>,
    /// Who accepted which ballot although it had promised a higher one.
    broken: Option<(NodeId, Ballot, Ballot)>,
}

impl Votes {
    /// What was chosen so far; more than one value only where a rule is missing.
    pub fn chosen(&self) -> &[(Ballot, Value)] {
        &self.chosen
    }

    /// Whether every server has started.
    pub fn all_started(&self, world: &World<Node>) -> bool {
        self.promised.len() == world.servers().count()
    }

    /// Takes note of a step.
    pub fn observe(&mut self, world: &World<Node>, change: &Change<Node>) {
        if let Some(Command::Propose(value)) = change.command {
            self.proposed.insert(value);
        }
        let (Some(id), Some(before)) = (change.node, &change.before) else { return };
        let disk = world.node(id).process.disk;
        let promised = self.promised.get(&id).copied().unwrap_or(Ballot::NONE);
        if let Some((ballot, value)) = disk.accepted.filter(|_| disk.accepted != before.disk.accepted) {
            let voters = self.accepted.entry((ballot, value)).or_default();
            // A disk that comes back with an older vote isn't a new one.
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

    /// What is wrong if two values were chosen.
    pub fn two_values(&self) -> Option<String> {
        let (first, value) = *self.chosen.first()?;
        let (second, other) = self.chosen.iter().find(|(_, other)| *other != value)?;
        Some(format!("{} was chosen in ballot {first}, and {} in ballot {second}", name(value), name(*other)))
    }

    /// What is wrong if something was chosen that nobody had proposed.
    pub fn invented(&self) -> Option<String> {
        let (ballot, value) = self.chosen.iter().find(|(_, value)| !self.proposed.contains(value))?;
        Some(format!("{} was chosen in ballot {ballot} but never proposed", name(*value)))
    }

    /// What is wrong if somebody went back on a promise.
    pub fn violation_message(&self) -> Option<String> {
        let (id, ballot, promised) = self.broken?;
        Some(format!("{id} accepted ballot {ballot} after promising ballot {promised}"))
    }
}
