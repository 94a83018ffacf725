//! The facts about a run that the drawing uses.

use super::node::{Message, Node, SHOP, STORE};
use crate::parts::store::Revision;
use crate::scene::Fact;
use crate::sim::{Change, World};

/// The store handled a client’s write. Numbers: the price, and the revision that it created, or 0 if it was rejected.
pub(super) const WRITE: &str = "write";
/// The shop received watch events. Numbers: the first and the last revision.
pub(super) const EVENTS: &str = "events";
/// The shop listed all keys. Number: the revision.
pub(super) const LISTED: &str = "listed";
/// The shop’s watch failed because of compaction.
pub(super) const FAILED: &str = "failed";

pub(super) fn of(world: &World<Node>, change: &Change<Node>) -> Option<Fact> {
    let (envelope, before) = (change.envelope.as_ref()?, change.before.as_ref()?);
    if let Message::Set(price, _) = envelope.message {
        let [before, after] =
            [before.server()?, world.node(STORE).process.server()?].map(|server| server.store.revision());
        let created = if after > before { after } else { Revision::NONE };
        return Some(Fact::new(WRITE, envelope.from).with_number(price).with_number(created.0));
    }
    // The shop ignores responses to requests that a newer request has superseded.
    if before.shop()?.next == world.node(SHOP).process.shop()?.next {
        return None;
    }
    match &envelope.message {
        Message::News(_, events, last) => {
            Some(Fact::new(EVENTS, SHOP).with_number(events.first()?.revision.0).with_number(last.0))
        }
        Message::All(_, revision) => Some(Fact::new(LISTED, SHOP).with_number(revision.0)),
        Message::Compacted(_) => Some(Fact::new(FAILED, SHOP)),
        _ => None,
    }
}
