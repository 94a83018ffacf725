//! The beats of free play. A request's topic is its client, and an episode ends with the price that the shop shows.

use super::ZooKeeperReads;
use super::node::{FOLLOWER, LEADER, Message, Node, OFFICE, Phase, SHOP};
use crate::beats::{Step, is_active, requester};
use demos_engine::figure::Moment;
use demos_engine::prelude::Beat;
use demos_engine::sim::{NodeId, TimerId};

pub(super) fn beat(step: &Step<'_, Node>) -> Option<Beat> {
    let Some((before, after)) = step.before.server().zip(step.after.server()) else {
        let text = match step.sent.filter(|_| !step.is_timeout && step.received.is_none())? {
            Message::Raise(_) => "The admin asks to raise the price",
            Message::Sync(_) => "The shop calls sync before it reads",
            _ => "The shop reads from the follower",
        };
        return Some(Beat::new(text).topic(step.id.0.into()));
    };
    let (price, is_applied) = (after.price(), after.zxid() > before.zxid());
    let read = |text: String| Beat::new(text).topic(SHOP.0.into());
    Some(match step.sent {
        _ if is_applied && step.id == LEADER => Beat::new(format!("The leader commits €{price}")).notable(),
        Some(Message::Event) if is_applied => {
            Beat::new(format!("The follower applies €{price}, and fires the watch")).notable()
        }
        _ if is_applied => Beat::new(format!("The follower applies €{price}")).notable(),
        _ if after.has_lost_watch && !before.has_lost_watch => {
            Beat::new("The follower drops the shop’s watch")
        }
        _ if before.has_lost_watch && !after.has_lost_watch => {
            Beat::new("The shop registers its watch again")
        }
        Some(Message::Sync(_)) => read("The follower asks for the leader’s latest transaction".to_owned()),
        Some(Message::Price(..)) => read(format!("The follower answers €{price} from its own copy")),
        _ => return None,
    })
}

pub(super) fn status(moment: &Moment<'_, ZooKeeperReads>) -> Option<Beat> {
    let node = |id| &moment.world.node(id).process;
    let (leader, follower, shop) = (node(LEADER).server()?, node(FOLLOWER).server()?, node(SHOP).shop()?);
    let (is_read, latest, shown) =
        (requester(moment) == Some(SHOP), leader.price(), shop.seen.last().map(|it| it.1));
    let is_writing =
        is_active(moment, OFFICE) && matches!(node(OFFICE), Node::Office(raises, done) if done < raises);
    let [replication, reading] = [LEADER, SHOP].map(|id| obstacle(moment, id, FOLLOWER));
    Some(match shop.phase() {
        _ if !is_read && is_writing => wait(moment, "The write", OFFICE, LEADER),
        _ if !is_read && follower.zxid() < leader.zxid() => wait(moment, "Replication", FOLLOWER, LEADER),
        Phase::Syncs if reading.is_none() && replication.is_some() => {
            wait(moment, "The sync", FOLLOWER, LEADER)
        }
        Phase::Syncs | Phase::Reads if is_active(moment, SHOP) => wait(moment, "The read", SHOP, FOLLOWER),
        _ if is_read && shown != Some(latest) => {
            Beat::outcome(format!("The shop reads €{}, but the leader has €{latest}", shown?))
        }
        _ if shown != Some(follower.price()) => wait(moment, "The notification", FOLLOWER, SHOP),
        _ => Beat::outcome(match replication.or(reading).filter(|_| !is_read) {
            Some(reason) => format!("Updates stop: {reason}"),
            None if shown == Some(latest) => format!("The shop shows the latest price, €{latest}"),
            None => format!("The shop shows €{}, but the leader has €{latest}", shown?),
        }),
    })
}

/// The state of an exchange between two nodes, which `from` retries.
fn wait(moment: &Moment<'_, ZooKeeperReads>, what: &str, from: NodeId, to: NodeId) -> Beat {
    match obstacle(moment, from, to) {
        Some(reason) => Beat::waiting(format!("{what} waits: {reason}")),
        None if moment.world.flights().is_empty() => {
            Beat::waiting(format!("{what} will be retried")).with_timer(from, TimerId(0))
        }
        None => Beat::waiting(format!("{what} is in progress")),
    }
}

/// Says why two nodes can't exchange messages. Their names are common nouns, which need articles.
fn obstacle(moment: &Moment<'_, ZooKeeperReads>, from: NodeId, to: NodeId) -> Option<String> {
    let outage = [to, from].into_iter().find_map(|id| crate::beats::obstacle(moment, id, id));
    let cut = || (!moment.log.is_connected(from, to)).then(|| format!("{from} can’t reach the {to}"));
    outage.or_else(cut).map(|reason| format!("the {reason}"))
}
