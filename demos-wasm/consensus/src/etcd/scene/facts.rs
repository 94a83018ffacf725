//! Records the writes and the watch responses that the drawing depends on.

use crate::etcd::node::{Message, Node, SHOP, STORE};
use demos_engine::scene::Fact;
use demos_engine::sim::{Change, World};
use demos_parts::store::Revision;

/// A client's write, which etcd has handled.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Write {
    pub(crate) price: u32,
    /// The revision that the write created, or `None` if it was rejected.
    pub(crate) revision: Option<Revision>,
}

/// A response that the shop has accepted.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Response {
    /// The watch events from the first to the last of these revisions.
    Events(Revision, Revision),
    /// All keys at this revision.
    List(Revision),
    /// The watch failed, because its start revision was compacted.
    Compacted,
}

pub(crate) fn of(world: &World<Node>, change: &Change<Node>) -> Option<Fact> {
    let (envelope, before) = (change.envelope.as_ref()?, change.before.as_ref()?);
    if let Message::Set(price, _) = envelope.message {
        let [before, after] =
            [before.server()?, world.node(STORE).process.server()?].map(|server| server.store.revision());
        return Some(Fact::event(
            envelope.from,
            Write { price, revision: (after > before).then_some(after) },
        ));
    }
    // The shop ignores responses to superseded requests.
    if before.shop()?.next == world.node(SHOP).process.shop()?.next {
        return None;
    }
    let response = match &envelope.message {
        Message::News(_, events, last) => Response::Events(events.first()?.revision, *last),
        Message::All(_, revision) => Response::List(*revision),
        Message::Compacted(_) => Response::Compacted,
        _ => return None,
    };
    Some(Fact::event(SHOP, response))
}
