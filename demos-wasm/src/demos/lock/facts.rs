//! Records the lock and file events that the drawing depends on, as facts in the event log.

use super::node::{Message, Node, Phase, holder};
use crate::scene::Fact;
use crate::sim::{Action, Change, NodeId, World};

/// The kind of fact recorded when the lock changes hands. The fact's text names the new holder and its number is the
/// fencing token. The text is empty if the lock is free.
pub(super) const HOLDER: &str = "holder";
/// The kind of fact recorded when a client's lease expires. The fact's number is the client's fencing token.
pub(super) const EXPIRED: &str = "expired";
/// The kind of fact recorded when a client reads the file and adds its order. The fact's numbers are the length of the
/// client's copy, followed by the token and client ID of each recent order, newest first.
pub(super) const READ: &str = "read";
/// The kind of fact recorded when a client checks its lease. The fact's number is 1 if the lease was still valid.
pub(super) const CHECKED: &str = "checked";
/// The kind of fact recorded when a write reaches the storage service. The fact's text is the outcome. Its numbers are
/// the write's token and the highest token seen, followed by the token and client ID of an erased order, if any.
pub(super) const WRITE: &str = "write";
pub(super) const SAVED: &str = "saved";
pub(super) const REJECTED: &str = "rejected";
pub(super) const ERASED: &str = "erased";

/// The maximum number of orders that the drawing shows for a file.
pub(super) const ORDERS_SHOWN: usize = 2;

pub(super) fn facts(world: &World<Node>, action: Action, change: &Change<Node>) -> Vec<Fact> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let is_timeout = matches!(action, Action::Fire(..));
    let mut facts = Vec::new();
    match (before, &world.node(id).process) {
        (Node::Lock(_, before), Node::Lock(_, after)) if holder(before) != holder(after) => {
            let (client, token) = holder(after).map_or(("", 0), |(client, token, _)| (client, token.0));
            facts.push(Fact::new(HOLDER, id).with_text(client).with_number(token));
            facts.extend(holder(before).filter(|_| is_timeout).and_then(|(client, token, _)| {
                Some(Fact::new(EXPIRED, NodeId::read(client)?).with_number(token.0))
            }));
        }
        (_, Node::File(_, file)) => facts.extend(change.sent.iter().filter_map(|reply| {
            let (Message::Written(token) | Message::Refused(token)) = reply.message else { return None };
            let fact = Fact::new(WRITE, reply.to).with_number(token.0).with_number(file.seen.0);
            Some(match (&reply.message, file.lost.last()) {
                (Message::Refused(_), _) => fact.with_text(REJECTED),
                (_, Some(order)) => {
                    fact.with_text(ERASED).with_number(order.token.0).with_number(order.till.0)
                }
                (_, None) => fact.with_text(SAVED),
            })
        })),
        (Node::Till(rules, before), Node::Till(_, after)) => match (&before.phase, &after.phase) {
            (Phase::Reads, Phase::Adds(orders)) => {
                let fact = Fact::new(READ, id).with_number(orders.len() as u64);
                let newest = orders.iter().rev().take(ORDERS_SHOWN);
                facts.push(newest.fold(fact, |fact, it| fact.with_number(it.token.0).with_number(it.till.0)));
            }
            (Phase::Adds(_), next) if rules.looks && is_timeout => {
                facts.push(Fact::new(CHECKED, id).with_number(matches!(next, Phase::Sends(_))));
            }
            _ => {}
        },
        _ => {}
    }
    facts
}
