//! The scenes of the Raft demos: the servers, their logs, and a summary of what happened.

mod facts;
mod logs;
mod members;
mod nodes;
mod summary;

use super::member::Member;
use super::safety::{GhostState, acting_leader};
use super::server::Server;
use crate::scene::{EventLog, Scene, Text};
use crate::sim::World;

pub(super) use facts::facts;

/// What a scene is computed from.
#[derive(Clone, Copy)]
pub(super) struct Cluster<'a> {
    pub(super) world: &'a World<Member>,
    pub(super) ghost: &'a GhostState,
    pub(super) events: EventLog<'a>,
}

impl<'a> Cluster<'a> {
    /// All servers. A crashed one keeps its last state.
    fn servers(self) -> impl Iterator<Item = &'a Server> {
        self.world.nodes().iter().filter_map(|node| node.process.server())
    }

    /// The running leader with the highest term.
    fn leader(self) -> Option<&'a Server> {
        self.world.node(acting_leader(self.world)?).process.server()
    }
}

/// The ring with election timers, above the votes of each term or, once there are entries, the logs.
pub(super) fn election(cluster: Cluster<'_>) -> Scene {
    let ring = nodes::ring(cluster.servers().map(|server| nodes::with_timer(cluster, server)));
    let scene = Scene::new().with(ring);
    let scene = if cluster.servers().all(|server| server.log().last_index().0 == 0) {
        scene.with(logs::votes(cluster)).with(Text::muted("The arc around a server is its election timer."))
    } else {
        let legend = "arc: election timer · dot: heartbeat or ack · solid entry: committed";
        scene.with(logs::entries(cluster, logs::Style::Election)).with(Text::muted(legend))
    };
    scene.with(summary::leadership(cluster)).conclusion(summary::data(cluster))
}

/// The ring and the clients, above the logs with commit indexes and state machines.
pub(super) fn replication(cluster: Cluster<'_>, figure_7: bool) -> Scene {
    let card = if cluster.servers().count() <= 3 { nodes::with_acknowledgments } else { nodes::with_role };
    let servers = cluster.servers().map(|server| card(cluster, server));
    let clients = cluster.world.ids().filter(|id| id.is_client());
    let network = if cluster.servers().count() <= 3 {
        nodes::ring(servers).tier(clients.map(|id| nodes::client(cluster, id)))
    } else {
        nodes::ring(servers.chain(clients.map(|id| nodes::small_client(cluster, id))))
    };
    let scene = Scene::new().with(network);
    let scene = if figure_7 {
        scene
            .with(logs::entries(cluster, logs::Style::TermsOnly))
            .with(Text::muted("Each box shows an entry’s term. Solid entries are committed."))
    } else {
        scene.with(logs::entries(cluster, logs::Style::Replication)).with(Text::muted(
            "Solid entries are committed; the bar is the server’s commit index. The ▲ marks the last entry \
             that a follower has acknowledged.",
        ))
    };
    scene.conclusion(summary::clients(cluster).unwrap_or_else(|| summary::data(cluster)))
}

/// Each server's configuration and the old and new majorities, above the logs.
pub(super) fn membership(cluster: Cluster<'_>) -> Scene {
    let detail = if cluster.servers().any(|server| server.log().base_index().0 > 0) {
        "snap: snapshot"
    } else {
        "dashed: not committed"
    };
    let term = if cluster.servers().count() <= members::MAX_CARDS { "T: term · " } else { "" };
    let legend = || Text::muted(format!("{term}solid: committed · {detail}"));
    members::servers(cluster)
        .with(logs::entries(cluster, logs::Style::Membership))
        .with(members::rejection(cluster).unwrap_or_else(legend))
        .conclusion(members::conclusion(cluster))
        .min_height(members::height(cluster))
}
