//! The beats of free play.

use super::LeaderElection;
use super::ghost::{believers, describe_leaders};
use super::node::{Algorithm, Message, Node, Role, holder};
use crate::beats::{Step, has_message_in_flight, is_active, obstacle};
use demos_engine::figure::Moment;
use demos_engine::prelude::Beat;
use demos_engine::sim::{Intervention, NodeId, TimerId};

/// Each node's only timer. A server uses it for whatever its role waits for, and the store for the lease's expiry.
const TIMER: TimerId = TimerId(0);

/// The beat of a step in which the lease changed hands, the reader made a request, or a server changed its role.
pub(super) fn beat(step: &Step<'_, Node>) -> Option<Beat> {
    let Step { id, before, after, .. } = *step;

    if before.role == Role::Stores {
        let text = match (holder(&before.store), holder(&after.store)) {
            (Some((old, _)), None) => format!("{old}’s lease expires in the store"),
            (None, Some((new, _))) => format!("The store grants {new} the lease"),
            // The store grants only a free lease, so in any other step the holder stays the same.
            _ => return None,
        };
        return Some(Beat::new(text).notable());
    }

    if step.is_request() {
        let text = match (after.algorithm, after.role) {
            (Algorithm::Lease, _) => format!("{id} asks the store for the lease"),
            (_, Role::Leads) => format!("{id} already leads, and announces it"),
            _ => format!("{id} starts an election"),
        };
        return Some(Beat::new(text).notable());
    }

    role_change(step)
}

/// The beat of a server that steps down, starts an election, wins it, or withdraws. All but a withdrawal are notable,
/// which lets them open an episode.
fn role_change(step: &Step<'_, Node>) -> Option<Beat> {
    let Step { id, before, after, .. } = *step;

    let text = match (before.role, after.role) {
        (old, new) if old == new => return None,
        // Only a lease ends on a timeout. A bully or ring leader uses its timer for heartbeats, and keeps its role.
        (Role::Leads, _) if step.is_timeout => format!("{id} sees its lease run out, and steps down"),
        (Role::Leads, _) => format!("{id} hears from {}, and steps down", step.from),
        (Role::Follows, _) if step.is_timeout => format!("{id} times out and starts an election"),
        // A bully candidate that gets no reply halts the lower servers before it leads.
        (_, Role::Halts) => format!("{id} hears from no higher server, and takes over"),
        (_, Role::Leads) if after.algorithm == Algorithm::Ring => {
            format!("{id}’s number makes it around the ring")
        }
        (_, Role::Leads) => format!("{id} becomes leader"),
        // `Up` is a higher server's reply to a bully candidate.
        _ if step.received == Some(&Message::Up) => {
            return Some(Beat::new(format!("A higher server answers, so {id} withdraws")));
        }
        _ => return None,
    };
    Some(Beat::new(text).notable())
}

/// The last beat: what the election is waiting for, or else who leads.
pub(super) fn status(demo: &LeaderElection, moment: &Moment<'_, LeaderElection>) -> Beat {
    let active: Vec<(NodeId, &Node)> = NodeId::all(demo.servers)
        .filter(|id| is_active(moment, *id))
        .map(|id| (id, &moment.world.node(id).process))
        .collect();

    let pending = match demo.algorithm {
        Algorithm::Bully => bully(moment, &active),
        Algorithm::Ring => ring(moment, &active),
        // The store's ID follows those of the servers.
        Algorithm::Lease => lease(moment, &active, NodeId(demo.servers)),
    };
    if let Some(beat) = pending {
        return beat;
    }

    // These servers believe that they lead. There can be several, and a paused one still believes it.
    match believers(moment.world)[..] {
        [leader] if is_active(moment, leader) => {
            let count = active.iter().filter(|(_, node)| node.leader == Some(leader)).count();
            Beat::outcome(format!("{leader} leads, recognized by {count} of {} servers", demo.servers))
        }
        ref all => Beat::outcome(describe_leaders(all)),
    }
}

/// Whether a message from `from` would be handled by `to`, even if no reply could return.
fn can_send(moment: &Moment<'_, LeaderElection>, from: NodeId, to: NodeId) -> bool {
    is_active(moment, from) && is_active(moment, to) && moment.log.scheduler().links().get(from, to).up
}

/// What a bully election is waiting for: a candidate's timeout, a leader's announcement, or a follower's timeout.
/// `None` once there is no candidate, and every server recognizes the highest leader that can reach it.
fn bully(moment: &Moment<'_, LeaderElection>, active: &[(NodeId, &Node)]) -> Option<Beat> {
    // `active` is in order of ID, so this finds the highest candidate, which beats the others.
    let candidate = active.iter().rfind(|(_, node)| matches!(node.role, Role::Asks | Role::Halts));
    if let Some(&(id, node)) = candidate {
        let what = if node.role == Role::Asks { "a higher server to answer" } else { "the others to halt" };
        return Some(Beat::waiting(format!("{id} waits for {what}")).with_timer(id, TIMER));
    }

    // The highest leader above a server whose heartbeats can reach that server.
    let reachable_leader = |id: NodeId| {
        let highest = active
            .iter()
            .rfind(|(other, node)| *other > id && node.role == Role::Leads && can_send(moment, *other, id));
        highest.map(|(leader, _)| *leader)
    };
    for &(id, node) in active {
        // A server switches to a leader that is higher than the one it knows, once the announcement arrives.
        if let Some(leader) = reachable_leader(id)
            && node.leader.is_none_or(|known| leader > known)
        {
            return Some(Beat::waiting(match believers(moment.world).len() {
                count @ 2.. => format!("{count} servers lead; waiting for {leader}’s announcement"),
                _ => format!("Waiting for {leader}’s announcement to arrive"),
            }));
        }
    }

    // Of the followers that have no leader, or not the highest reachable one, name the first to time out.
    // One that has yet to start has no timer, and sorts first: it campaigns as soon as it starts.
    let leaderless = active.iter().filter(|(id, node)| {
        node.role == Role::Follows && (node.leader.is_none() || reachable_leader(*id) != node.leader)
    });
    let &(id, _) = leaderless.min_by_key(|(id, _)| moment.log.countdown(*id, TIMER))?;
    Some(Beat::waiting(format!("Without heartbeats, {id} will time out")).with_timer(id, TIMER))
}

/// What keeps a ring election from finishing, or `None` once every server recognizes the highest one.
fn ring(moment: &Moment<'_, LeaderElection>, active: &[(NodeId, &Node)]) -> Option<Beat> {
    // A ring has no store, so every node is a server. Each sends only to its successor, and the last one to the first.
    let successors = moment.world.ids().skip(1).chain([NodeId(0)]);
    if moment.world.ids().zip(successors).any(|(from, to)| !can_send(moment, from, to)) {
        return Some(Beat::outcome("The ring is broken, so no election can finish"));
    }

    let &(highest, _) = active.last()?;
    let has_finished = active.iter().all(|(_, node)| node.role != Role::Asks && node.leader == Some(highest));
    if has_finished {
        return None;
    }
    if !moment.world.flights().is_empty() {
        return Some(Beat::waiting("The highest number is passed around the ring"));
    }

    // With nothing in flight, the election resumes at the next timeout. A server that has yet to start sorts first.
    let &(id, _) = active.iter().min_by_key(|(id, _)| moment.log.countdown(*id, TIMER))?;
    Some(Beat::waiting(format!("{id} will send its number")).with_timer(id, TIMER))
}

/// What a lease-based election is waiting for: the end of a lease, or a reply from the store. If the reader's
/// request can't reach the store, the beat is an outcome instead. Returns `None` if nothing is pending.
///
/// The *holder* is the server that has the lease according to the store. A *leader* believes that it has the lease.
/// They can differ, because replies take time, and each side ends the lease by its own clock.
fn lease(moment: &Moment<'_, LeaderElection>, active: &[(NodeId, &Node)], store: NodeId) -> Option<Beat> {
    let lease_holder = holder(&moment.world.node(store).process.store).map(|(id, _)| id);
    let gets_replies = |id| obstacle(moment, id, store).is_none();

    // A lease that is running out comes first, because its end changes who leads. In the store, it runs out if no
    // renewal arrives. Whether the replies return doesn't matter there.
    if let Some(id) = lease_holder
        && is_active(moment, store)
        && !can_send(moment, id, store)
    {
        return Some(
            Beat::waiting(format!("Without renewals, {id}’s lease will expire")).with_timer(store, TIMER),
        );
    }
    // At the leader, it runs out if no reply arrives.
    for &(id, node) in active {
        if node.role == Role::Leads && !gets_replies(id) {
            return Some(Beat::waiting(format!("{id} can’t renew, and leads until its lease ends")));
        }
    }

    // The waits below skip servers that get no replies, so they wouldn't say what became of this request.
    let action = moment.log.episode()?.action();
    if let Some(Intervention::Request(id, _)) = action
        && !gets_replies(id)
    {
        return Some(Beat::outcome(format!("{id} gets no reply from the store")));
    }

    // The election is over once the lease is taken, and every server that gets replies knows by whom.
    let acted_on = action.and_then(|action| action.nodes().0);
    for &(id, node) in active {
        if !gets_replies(id) {
            continue;
        }
        if lease_holder.is_none() {
            return Some(Beat::waiting("The next server to ask gets the lease"));
        }

        let knows_holder = node.leader == lease_holder;
        // Servers poll the store all the time, so only the one that the reader acted on counts as awaiting a reply.
        let awaits_reply = Some(id) == acted_on && has_message_in_flight(moment.world, id);
        if !knows_holder || awaits_reply {
            return Some(Beat::waiting("Waiting for the store to name the holder"));
        }
    }
    None
}
