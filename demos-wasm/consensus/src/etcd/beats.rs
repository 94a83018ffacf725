//! The beats of free play. A request's topic is its client, and an episode ends when the shop has seen its effect.

use super::node::{DESKS, Message, Node, Raise, SHOP, STORE, Server, Timer, key_of, price};
use super::{Etcd, OPEN};
use crate::beats::{Step, is_active, obstacle, requester};
use demos_engine::figure::Moment;
use demos_engine::prelude::Beat;
use demos_engine::sim::world::place_of;
use demos_engine::sim::{Intervention, NodeId};

/// The beat of one step, if it has one.
pub(super) fn beat(step: &Step<'_, Node>) -> Option<Beat> {
    let id = step.id;
    let desk = match (step.before, step.after) {
        (Node::Server(_, before), Node::Server(_, after)) => return server(step, before, after),
        (Node::Desk(desk), _) => desk,
        _ => return shop(step),
    };

    // A desk's step is a timeout, a command from the reader (nothing received), or the arrival of a reply.
    let beat = match (step.received, step.sent) {
        // A timeout that changes `raise` without sending anything has abandoned a write.
        (_, None) if step.is_timeout && desk.raise != step.after.desk()?.raise => {
            Beat::outcome(format!("{id} gives up, unsure whether it wrote"))
        }
        _ if step.is_timeout => return None,
        (None, Some(Message::Get)) => Beat::new(format!("{id} reads the price to raise it")),
        (None, _) => Beat::new(format!("{id} registers as online")),
        (_, Some(Message::Open)) => Beat::new(format!("{id} finds its lease expired, and registers again")),
        _ => return None,
    };
    Some(beat.topic(id.0.into()))
}

/// The beat of a step in which the shop received a message and sent its next request.
fn shop(step: &Step<'_, Node>) -> Option<Beat> {
    let (Some(received), Some(_)) = (step.received, step.sent) else { return None };
    Some(Beat::new(match received {
        Message::News(.., revision) => format!("The watch brings the shop to revision {revision}"),
        Message::All(..) => "The shop lists all keys again".to_owned(),
        _ => "The watch fails: its revision was compacted".to_owned(),
    }))
}

/// The beat of a step in which the server handled a write or a registration, expired a lease, or compacted its history.
fn server(step: &Step<'_, Node>, before: &Server, after: &Server) -> Option<Beat> {
    let from = step.from;
    let revision = after.store.revision();
    let has_changed = revision > before.store.revision();

    let client_beat = |text: String| Beat::new(text).topic(from.0.into());
    match step.received {
        Some(Message::Set(price, _)) if has_changed => {
            // It is notable because a later change must replace an outcome that names the earlier price.
            Some(client_beat(format!("The price becomes €{price} at revision {revision}")).notable())
        }
        Some(Message::Set(..)) => {
            Some(client_beat(format!("{from}’s write is rejected: the price has changed")))
        }
        Some(Message::Open) if has_changed => Some(client_beat(format!("{from} gets a lease and a key"))),
        Some(_) => None,
        None if step.is_timeout => {
            let id = before.leases.keys().find(|id| !after.leases.contains_key(id))?;
            let key = if has_changed { "which deletes its key" } else { "but its key stays" };
            Some(Beat::new(format!("{id}’s lease expires, {key}")).notable())
        }
        // The server's only command is to compact.
        None => Some(Beat::new(format!("The history before revision {revision} is discarded"))),
    }
}

/// The last beat: what a client is waiting for, that it has registered, or else whether the shop has the latest
/// price.
pub(super) fn status(moment: &Moment<'_, Etcd>) -> Option<Beat> {
    let server = moment.world.node(STORE).process.server()?;
    let shop = moment.world.node(SHOP).process.shop()?;

    // If the episode is about one client's request, ignore the other client.
    let mut clients = DESKS.into_iter().filter(|id| requester(moment).is_none_or(|client| client == *id));
    if let Some(wait) = clients.find_map(|id| client_wait(moment, server, id)) {
        return Some(wait);
    }
    if let Some(Intervention::Request(id, OPEN)) = moment.log.episode()?.action()
        && server.store.get(&key_of(id)).is_some()
    {
        return Some(Beat::outcome(format!("{id} is online while it sends keep-alives")));
    }

    // A write that is in flight can change the price even if its client has stopped.
    let write = moment.world.flights().iter().find(|flight| matches!(flight.message, Message::Set(..)));
    if let Some(write) = write
        && is_active(moment, STORE)
    {
        return Some(Beat::waiting(format!("{}’s write is still in flight", write.from)));
    }

    let revision = server.store.revision();
    let (latest, _) = price(server.store.versions())?;
    let shown = price(&shop.heard).map(|(amount, _)| amount);
    let has_caught_up = shop.next > revision;
    // Both fields use revision 0 for "none".
    let has_start_revision = shop.asked.0 > 0;
    let has_listed_keys = shop.next.0 > 0;
    let watches_from_now = has_listed_keys && !has_start_revision;

    Some(match obstacle(moment, SHOP, STORE) {
        Some(_) if is_active(moment, STORE) => Beat::outcome("No events reach the shop for now"),
        Some(reason) => Beat::outcome(format!("No events arrive while {reason}")),
        None if has_caught_up && shown == Some(latest) => {
            Beat::outcome(format!("The shop is up to date, at €{latest}"))
        }
        None if has_caught_up => Beat::outcome(format!("The shop has missed the change to €{latest}")),
        None if moment.world.flights().iter().any(|flight| flight.to == SHOP || flight.from == SHOP) => {
            Beat::waiting(format!("The shop has yet to see revision {revision}"))
        }
        None if watches_from_now => Beat::outcome(format!("The shop’s new watch skips revision {revision}")),
        None => Beat::waiting("The shop is behind, and will ask again")
            .with_timer(SHOP, place_of::<Node>(Timer::Ask)),
    })
}

/// What a client's request or lease is waiting for.
fn client_wait(moment: &Moment<'_, Etcd>, server: &Server, id: NodeId) -> Option<Beat> {
    let desk = moment.world.node(id).process.desk()?;
    let is_running = is_active(moment, id);
    let has_lease = server.leases.contains_key(&id);
    let blocked = obstacle(moment, id, STORE);
    let is_renewing = is_running && desk.is_open && moment.log.scheduler().links().get(id, STORE).up;

    if is_running && desk.raise != Raise::Idle {
        let is_underway = blocked.is_none()
            && moment.world.flights().iter().any(|flight| flight.to == id || flight.from == id);
        let request = if desk.raise == Raise::Reads { "read" } else { "write" };
        let next = if desk.raise == Raise::Reads { "retry" } else { "give up" };
        return Some(if is_underway {
            Beat::waiting(format!("{id} waits for the reply to its {request}"))
        } else {
            Beat::waiting(format!("No reply from {STORE}; {id} will {next}"))
                .with_timer(id, place_of::<Node>(Timer::Ask))
        });
    }

    if has_lease && !is_renewing && is_active(moment, STORE) {
        return Some(
            Beat::waiting(format!("Without keep-alives, {id}’s lease will expire"))
                .with_timer(STORE, place_of::<Node>(Timer::lease_of(id))),
        );
    }

    if is_running && desk.is_open && !has_lease {
        return Some(Beat::waiting(match blocked {
            Some(reason) => format!("No lease while {reason}"),
            None => format!("{id} waits for a lease"),
        }));
    }
    None
}
