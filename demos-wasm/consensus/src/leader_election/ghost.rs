//! The history of leadership, which no server can see, and the properties that are checked against it.

use super::node::{Algorithm, Message, Node, Role};
use demos_engine::figure::{Invariant, InvariantInfo, Liveness};
use demos_engine::sim::{Action, Change, NodeId, World};

/// The ghost state: the history of leadership, which no server can see.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct GhostState {
    /// The leader of the current epoch. The epoch ends when that server steps down or its lease expires at the store.
    /// This is tracked independently of epoch numbers and the store's records.
    owner: Option<NodeId>,
    /// The first two servers that were leaders in the same epoch.
    shared: Option<(NodeId, NodeId)>,
    /// The largest set of servers that acted as leader at the same time.
    pub(super) most: Vec<NodeId>,
    /// The number of failed election attempts since there was last a leader.
    pub(super) in_vain: u32,
}

impl GhostState {
    pub(super) fn observe(&mut self, world: &World<Node>, action: Action, change: &Change<Node>) {
        let (Some(id), Some(before)) = (change.node, &change.before) else { return };
        let (now, believers) = (&world.node(id).process, believers(world));
        if !believers.is_empty() {
            self.in_vain = 0;
        } else if matches!(action, Action::Fire(..)) && now.role != Role::Stores {
            self.in_vain += 1;
        }
        if now.role == Role::Stores && matches!(action, Action::Fire(..)) {
            self.owner = None;
        }
        for grant in change.sent.iter().filter(|sent| matches!(sent.message, Message::Granted(..))) {
            self.appoint(grant.to, &believers);
        }
        if !believers.contains(&id) || (before.role, before.lease) == (now.role, now.lease) {
            return;
        }
        if now.algorithm != Algorithm::Lease {
            self.appoint(id, &believers);
        }
        if believers.len() > self.most.len() {
            self.most = believers;
        }
    }

    fn appoint(&mut self, next: NodeId, believers: &[NodeId]) {
        if let Some(owner) =
            self.owner.replace(next).filter(|owner| *owner != next && believers.contains(owner))
        {
            self.shared.get_or_insert((owner, next));
        }
    }
}

/// Returns the servers that currently believe they are the leader.
pub(super) fn believers(world: &World<Node>) -> Vec<NodeId> {
    let believes = |&id: &NodeId| world.is_up(id) && world.node(id).process.role == Role::Leads;
    world.ids().filter(believes).collect()
}

/// Returns the leader, if there is exactly one and every running server follows it.
pub(super) fn agreed_leader(world: &World<Node>) -> Option<NodeId> {
    let &[leader] = &believers(world)[..] else { return None };
    let mut servers = world.nodes().iter().filter(|node| node.up && node.process.role != Role::Stores);
    servers.all(|node| node.process.leader == Some(leader)).then_some(leader)
}

/// Describes the current leaders, such as `S1 acts as leader` or `S1 and S3 act as leaders`.
pub(super) fn describe_leaders(believers: &[NodeId]) -> String {
    match believers {
        [] => "No server acts as leader".to_owned(),
        [one] => format!("{one} acts as leader"),
        [first, second] => format!("{first} and {second} act as leaders"),
        [rest @ .., last] => {
            let rest: Vec<String> = rest.iter().map(NodeId::to_string).collect();
            format!("{}, and {last} act as leaders", rest.join(", "))
        }
    }
}

pub(super) const INVARIANTS: [Invariant<Node, GhostState>; 2] = [
    Invariant {
        info: InvariantInfo {
            name: "Leader uniqueness",
            meaning: "at most one server acts as leader at a time",
            source: "Garcia-Molina 1982, Assertion 1",
        },
        broken: |world, _, _| {
            Some(believers(world)).filter(|all| all.len() > 1).map(|all| describe_leaders(&all))
        },
    },
    Invariant {
        info: InvariantInfo {
            name: "One leader per epoch",
            meaning: "no new leader is chosen until the previous one steps down or its lease expires in the store",
            source: "Burrows 2006, §2.4",
        },
        broken: |_, ghost, _| {
            let (first, second) = ghost.shared?;
            Some(format!("{second} became leader before {first}’s epoch had ended"))
        },
    },
];

/// The progress that the protocol must make once faults stop.
pub(super) fn liveness() -> Liveness<Node, GhostState> {
    Liveness::new("all servers follow the same leader", 3_000, |world, _, _| {
        agreed_leader(world)
            .is_none()
            .then(|| format!("the servers disagree. {}", describe_leaders(&believers(world))))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_of_leaders_has_a_serial_comma() {
        assert_eq!(describe_leaders(&[NodeId(0), NodeId(1), NodeId(2)]), "S1, S2, and S3 act as leaders");
    }
}
