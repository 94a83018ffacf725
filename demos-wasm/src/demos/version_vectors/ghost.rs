//! The truth: which writes each write had seen. Kept beside the nodes, who don't have it, and compared with what their vectors
//! say.
//!
//! A write has seen what its client had read when it made it, and all that those writes had seen: its *causal history*
//! (Preguiça and others 2010). With entries per client, a client has also seen its own earlier writes.

use std::collections::{BTreeMap, BTreeSet};

use super::mechanism::{Item, Mechanism, Siblings, Version, WriteId};
use super::node::{Command, Deed, Message, Node, State};
use super::trace::{Discarded, Edit, Trace};
use super::vector::Order;
use crate::sim::{Action, Change, NodeId, World};

/// What the ghost state knows a write by. Nodes pass it on with the cart, but can't read it, so that no mechanism decides by it;
/// it is right even where a client has lost count of its writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Mark(u32);

impl Mark {
    /// Of the write that this request of the run asks for.
    pub fn new(request: u32) -> Self {
        Self(request)
    }
}

/// Some writes.
type Writes = BTreeSet<Mark>;

/// A write as it truly was.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct Write {
    /// Its client, and which of the client's writes it truly was.
    name: WriteId,
    /// What it had seen, itself included.
    history: Writes,
}

/// What every write had seen, and the first breach of each invariant.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct GhostState {
    pub(super) writes: BTreeMap<Mark, Write>,
    /// By client: what it has seen and hasn't forgotten.
    seen: BTreeMap<NodeId, Writes>,
    /// Writes that a client was told are stored.
    pub(super) stored: Writes,
    /// A version was dropped that none which stays had seen.
    pub lost: Option<String>,
    /// A version was kept beside one that had seen it.
    pub kept: Option<String>,
    /// The order of vectors isn't that of the writes.
    pub misordered: Option<String>,
    pub(super) trace: Trace,
}

impl GhostState {
    /// Whether the first has seen the second. Every write has seen itself.
    pub(super) fn has_seen(&self, write: Mark, other: Mark) -> bool {
        self.writes.get(&write).is_some_and(|write| write.history.contains(&other))
    }

    /// Whether the union of these siblings contains an item although they have seen the removal of every addition of it.
    pub(super) fn is_resurrected(&self, siblings: &Siblings, item: Item) -> bool {
        let is_known =
            |edit: &&Edit| siblings.versions.iter().any(|version| self.has_seen(version.mark, edit.mark));
        let removals: Vec<&Edit> = self.trace.removals(item).filter(is_known).collect();
        let is_removed =
            |addition: &Edit| removals.iter().any(|removal| self.has_seen(removal.mark, addition.mark));
        !removals.is_empty()
            && siblings.union().0.contains(&item)
            && self.trace.additions(item).filter(is_known).all(is_removed)
    }

    /// How two writes truly stand to each other.
    fn order(&self, left: Mark, right: Mark) -> Order {
        Order::of(self.has_seen(right, left), self.has_seen(left, right))
    }

    pub(super) fn name(&self, write: Mark) -> String {
        self.writes.get(&write).map_or_else(String::new, |write| write.name.to_string())
    }

    /// Takes note of a step.
    pub fn observe(&mut self, world: &World<Node>, action: Action, change: &Change<Node>) {
        let (Some(id), Some(before)) = (change.node, &change.before) else { return };
        let message = change.envelope.as_ref().map(|envelope| &envelope.message);
        match (action, &world.node(id).process.state, message) {
            (Action::Wipe(_), ..) => {
                self.seen.remove(&id);
            }
            (Action::Request(..), ..) => {
                if let Some(command) = change.command {
                    self.note_command(id, command, before.mechanism);
                }
            }
            (Action::Deliver(_), State::Client(_), Some(Message::Got(read))) => {
                let read = read.versions.iter().filter_map(|version| self.writes.get(&version.mark));
                let seen = self.seen.entry(id).or_default();
                if !before.mechanism.is_counted_by_clients() {
                    seen.clear();
                }
                seen.extend(read.flat_map(|write| &write.history));
            }
            // Only messages: what a disk loses is no fault of the vectors.
            (Action::Deliver(_), State::Server(server), Some(message)) => {
                let had = before.state.siblings().versions.iter();
                let told: &[Version] = match message {
                    Message::Sync(theirs) => &theirs.versions,
                    _ => &[],
                };
                let mut owed: Vec<Mark> = had.clone().chain(told).map(|version| version.mark).collect();
                if let Message::Put(put) = message
                    && change.sent.iter().any(|sent| matches!(sent.message, Message::Stored(_)))
                {
                    self.stored.insert(put.mark);
                    owed.push(put.mark);
                }
                let has = &server.siblings.versions;
                if before.state.siblings() != &server.siblings {
                    self.note_discarded(id, before.state.siblings(), has);
                }
                self.note_lost(id, &owed, has);
                self.note_kept(id, has);
                self.note_order(world, had.chain(told).chain(has));
            }
            _ => {}
        }
    }

    fn note_command(
        &mut self,
        client: NodeId,
        Command { deed, mark, server }: Command,
        mechanism: Mechanism,
    ) {
        if !matches!(deed, Deed::Read | Deed::Prune) {
            self.trace.edits.push(Edit { client, server, mark, action: deed });
        }
        let seen = self.seen.entry(client).or_default();
        let mut history = match deed {
            Deed::Read | Deed::Prune => return,
            Deed::Forget => return seen.clear(),
            Deed::AddBlindly(_) if mechanism.is_counted_by_clients() => Writes::new(),
            // The new cart replaces what the client had read.
            Deed::AddBlindly(_) => {
                seen.clear();
                Writes::new()
            }
            Deed::Add(_) | Deed::Remove(_) | Deed::Merge => seen.clone(),
        };
        history.insert(mark);
        if mechanism.is_counted_by_clients() {
            seen.insert(mark);
        }
        let earlier = self.writes.values().filter(|write| write.name.client == client);
        let number = earlier.map(|write| write.name.number).max().unwrap_or(0) + 1;
        self.writes.insert(mark, Write { name: WriteId { client, number }, history });
    }

    fn note_discarded(&mut self, server: NodeId, before: &Siblings, after: &[Version]) {
        let gone = before.versions.iter().filter(|old| after.iter().all(|kept| kept.mark != old.mark));
        let is_lost = |old: &Version| !after.iter().any(|kept| self.has_seen(kept.mark, old.mark));
        let gone: Vec<Discarded> =
            gone.map(|old| Discarded { version: old.clone(), is_lost: is_lost(old) }).collect();
        self.trace.discard(server, gone.into_iter());
    }

    /// A version may go only when one that stays has seen it.
    fn note_lost(&mut self, id: NodeId, owed: &[Mark], has: &[Version]) {
        let is_lost = |write: &&Mark| !has.iter().any(|kept| self.has_seen(kept.mark, **write));
        if let (None, Some(&lost)) = (&self.lost, owed.iter().filter(is_lost).min()) {
            let instead = has.first().map_or("stored nothing in its place".to_owned(), |kept| {
                format!("kept {}, whose writer had not seen the discarded version", self.name(kept.mark))
            });
            self.lost = Some(format!("{id} discarded {} and {instead}", self.name(lost)));
        }
    }

    /// Of two versions at a server neither may have seen the other.
    fn note_kept(&mut self, id: NodeId, has: &[Version]) {
        for (old, new) in has.iter().flat_map(|old| has.iter().map(move |new| (old.mark, new.mark))) {
            if self.kept.is_none() && self.order(old, new) == Order::Before {
                let (old, new) = (self.name(old), self.name(new));
                self.kept = Some(format!("{id} keeps {old} as a sibling of {new}, which supersedes it"));
            }
        }
    }

    /// Whatever passed through the server, against whatever any server has.
    fn note_order<'a>(&mut self, world: &World<Node>, here: impl Iterator<Item = &'a Version>) {
        for version in here {
            for node in world.servers().map(|server| &world.node(server).process) {
                if self.misordered.is_some() || !node.mechanism.compares_versions() {
                    return;
                }
                for other in &node.state.siblings().versions {
                    let truth = self.order(version.mark, other.mark);
                    let said = node.mechanism.compare(version, other);
                    if said != truth {
                        let (left, right) = (self.name(version.mark), self.name(other.mark));
                        self.misordered = Some(format!(
                            "according to the vectors, {left} {said} {right}, but in fact the former {truth} the latter"
                        ));
                    }
                }
            }
        }
    }
}
