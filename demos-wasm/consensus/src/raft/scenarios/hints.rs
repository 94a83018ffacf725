//! Hints for the missions that involve clients. Each hint describes the next step, using only the controls that the
//! mission shows.

use super::missions::{leading, majority, reach, requests, waits};
use super::{NowOf, Raft, leader, list, requests, server, up};
use crate::raft::node::config::Reads;
use demos_engine::check::linearizability::{Kind, Outcome};
use demos_engine::sim::{Links, NodeId};

pub(super) const START_A_WRITE: &str = "No client is waiting for a response. Select Write beside a client.";

pub(super) fn await_the_commit(client: NodeId) -> String {
    format!("{client} is waiting for a response. Select Step until the request is committed.")
}

pub(super) fn block_the_response(client: NodeId) -> String {
    format!("{client}’s write is committed. Select {client}, then Isolate, before the response arrives.")
}

/// Returns whether the leader is unable to reach `client`. If there is no leader, returns whether no running server can
/// reach it.
pub(super) fn is_cut_off(now: &NowOf<'_, Raft>, links: &Links, client: NodeId) -> bool {
    match leader(now) {
        Some(leader) => !links.get(leader, client).up,
        None => up(now).all(|id| !links.get(id, client).up),
    }
}

fn clients(now: &NowOf<'_, Raft>) -> Vec<NodeId> {
    now.world.ids().filter(|&id| id.is_client() && now.world.is_up(id)).collect()
}

fn are_connected(links: &Links, a: NodeId, b: NodeId) -> bool {
    links.get(a, b).up && links.get(b, a).up
}

/// Returns a hint for the reader's next step toward making a retried write overwrite a newer write.
pub(super) fn retried_write(now: &NowOf<'_, Raft>, links: &Links) -> String {
    let committed = requests(now);
    let unanswered = committed.iter().position(|request| {
        let client = now.world.node(request.client).process.client();
        matches!(request.operation.kind, Kind::Write(_))
            && client.is_some_and(|client| client.requests.pending() == Some(request.operation))
    });
    let Some(position) = unanswered else {
        let waiting = clients(now).into_iter().find(|&id| waits(now, id));
        return waiting.map_or(START_A_WRITE.to_owned(), await_the_commit);
    };

    let id = committed[position].client;
    let key = committed[position].operation.key;
    let is_overwritten = committed[position..].iter().any(|request| {
        request.client != id
            && request.operation.key == key
            && matches!(request.operation.kind, Kind::Write(_))
    });

    match (is_overwritten, is_cut_off(now, links, id)) {
        (false, false) => block_the_response(id),
        (false, true) => {
            format!("{id} will retry. Before it gives up, get a write from another client committed.")
        }
        (true, true) => format!("A newer write is committed. Select Heal so that {id}’s retry gets through."),
        (true, false) => format!("Wait for {id} to retry."),
    }
}

/// Returns a hint for the reader's next step toward getting a stale read from a deposed leader.
pub(super) fn stale_read(now: &NowOf<'_, Raft>, links: &Links) -> String {
    let Some(&old) = leading(now).first() else { return "There is no leader at the moment.".to_owned() };
    let has_lease_reads = server(now, old).config.reads == Reads::Lease;
    let advance = if has_lease_reads { "Select Step" } else { "Wait" };

    // A read can be stale only after another leader has been elected.
    if now.ghost.leaders().iter().all(|elected| elected.term <= server(now, old).term()) {
        return if reach(now, links, old).len() >= majority(now) {
            format!("{old} is the only leader, so it has the latest value. Select it, then Isolate.")
        } else if up(now).count() <= majority(now) {
            // The count includes `old`, and the others need a majority without it.
            "Too few servers are running to elect another leader. Restart a crashed server.".to_owned()
        } else if clients(now).iter().any(|&id| are_connected(links, id, old)) {
            format!("{old} is cut off from the other servers. {advance} until they elect a new leader.")
        } else {
            format!(
                "{old} is cut off from the other servers and from the clients. {advance} until a new leader is elected."
            )
        };
    }

    if has_lease_reads && !server(now, old).holds_lease() {
        return format!(
            "Too late: {old}’s lease has expired. Select Undo, and advance with Step instead of Wait."
        );
    }
    if let Some(id) = clients(now).into_iter().find(|&id| waits(now, id)) {
        return format!("{id} has sent a request. {advance} until it gets a response.");
    }

    // Each write stores a higher value than all earlier writes, so an acknowledged write of a higher value means that
    // the old leader is stale.
    let value = server(now, old).store.value(requests::X).0;
    let is_stale = now.ghost.operations().operations().iter().any(|operation| {
        operation.key == requests::X
            && operation.outcome == Outcome::Done
            && matches!(operation.kind, Kind::Write(new) if new.0 > value)
    });
    if is_stale {
        format!("{old} still has the old value, x={value}. {}", read_from(now, links, old))
    } else {
        write_to_new_leader(now, links, old)
    }
}

/// Returns a hint for getting a write to the successor of the deposed leader `old`.
fn write_to_new_leader(now: &NowOf<'_, Raft>, links: &Links, old: NodeId) -> String {
    let Some(new) = leader(now).filter(|&new| new != old) else {
        return format!(
            "{old} has been replaced, but the new leader is gone. Let the others elect one again."
        );
    };

    match clients(now).into_iter().find(|&id| are_connected(links, id, new)) {
        Some(id) => {
            format!("{old} and {new} both act as leader. Select Write beside {id}, who can reach {new}.")
        }
        None => format!("No client can reach the new leader, {new}. Select Undo, and isolate only {old}."),
    }
}

/// Returns a hint for getting a client's read to the deposed leader before that server learns of the new term.
fn read_from(now: &NowOf<'_, Raft>, links: &Links, old: NodeId) -> String {
    let others: Vec<NodeId> = up(now).filter(|&id| id != old).collect();
    let asks_first =
        |id: NodeId| now.world.node(id).process.client().is_some_and(|client| client.leader == old);
    // A client tries each server in turn, so it eventually contacts the old leader if no other server is reachable.
    let has_no_choice = |id: NodeId| others.iter().all(|&other| !are_connected(links, id, other));

    let readers = clients(now).into_iter().filter(|&id| are_connected(links, id, old));
    // `false` sorts first, so this prefers a client that contacts the old leader right away.
    let reader = readers.filter(|&id| asks_first(id) || has_no_choice(id)).min_by_key(|&id| !asks_first(id));

    match reader {
        Some(id) => format!("Select Read beside {id}, whose request will go to {old}."),
        None if others.is_empty() => format!("Select Heal so that the clients can reach {old} again."),
        None => format!(
            "Before you reconnect the clients, crash {} so that {old} cannot learn of the new term.",
            list(&others)
        ),
    }
}
