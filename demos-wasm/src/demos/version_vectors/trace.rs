//! The parts of a run's history that the scene and the missions need but no node stores.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use super::ghost::Mark;
use super::mechanism::{Item, Version};
use super::node::Deed;
use crate::sim::NodeId;

/// A version that a server no longer stores.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Discarded {
    pub(super) version: Version,
    /// Whether this is a lost update: none of the surviving versions had seen the discarded version.
    pub(super) is_lost: bool,
}

/// A write that a client issued.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Edit {
    pub(super) client: NodeId,
    pub(super) server: NodeId,
    pub(super) mark: Mark,
    pub(super) action: Deed,
}

/// Edits and discarded versions.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Trace {
    /// Every write, and every time a client forgot its cart, in order.
    pub(super) edits: Vec<Edit>,
    /// For each server, all of its lost updates, followed by the versions that its latest change replaced.
    discarded: BTreeMap<NodeId, Vec<Discarded>>,
}

/// No invariant reads the trace, so it must not distinguish states in an exhaustive search.
impl Hash for Trace {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Trace {
    /// Records that a server's versions changed, and which ones it discarded.
    pub(super) fn discard(&mut self, server: NodeId, versions: impl Iterator<Item = Discarded>) {
        let discarded = self.discarded.entry(server).or_default();
        discarded.retain(|old| old.is_lost);
        discarded.extend(versions);
    }

    pub(super) fn discarded(&self, server: NodeId) -> &[Discarded] {
        self.discarded.get(&server).map_or(&[], Vec::as_slice)
    }

    /// The writes that removed an item.
    pub(super) fn removals(&self, item: Item) -> impl Iterator<Item = &Edit> + Clone {
        self.edits.iter().filter(move |edit| edit.action == Deed::Remove(item))
    }

    /// The writes that added an item.
    pub(super) fn additions(&self, item: Item) -> impl Iterator<Item = &Edit> {
        self.edits.iter().filter(move |edit| [Deed::Add(item), Deed::AddBlindly(item)].contains(&edit.action))
    }
}
