//! Three ways to elect a leader: the bully algorithm (Garcia-Molina, “Elections in a Distributed Computing System”,
//! 1982), the ring algorithm (Chang and Roberts, 1979), and a lease in a [store](demos_parts::store).
//!
//! [`node`] has the algorithms, `ghost` the invariants, and `scenarios` the guided runs and missions. Every server that
//! believes it is the leader counts as one, even if it is mistaken.
//!
//! Not modeled: repairing the ring after a crash, and a replicated store.

mod beats;
mod ghost;
pub(crate) mod node;
mod scenarios;
mod scene;
#[cfg(test)]
mod tests;

pub(crate) use ghost::GhostState;

use crate::beats::Step;
use demos_engine::explore::{Bounds, Model};
use demos_engine::figure::{
    Demo, Info, Invariant, Liveness, Moment, OptionLabel, OptionSpec, Scenario, Values,
};
use demos_engine::lesson::FaultTool;
use demos_engine::lesson::{Mission, Pace};
use demos_engine::options;
use demos_engine::prelude::Beat;
use demos_engine::scene::{Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, Node as Place, NodeId, World};
use demos_engine::view::node_view::{MessageView, NodeStyle, NodeView};
use node::{Algorithm, Message, Node, Role};

options! {
    /// The options of the demo.
    struct Options {
        algorithm: Algorithm = OptionSpec::choice("algorithm", Algorithm::NAMES, "the bully algorithm, the ring algorithm, or a lease in a shared store"),
        nodes: u8 = OptionSpec::integer("nodes", (3, 5, 3), "number of candidate servers"),
    }
}

/// The `leader-election` demo.
#[derive(Debug, Clone)]
pub(crate) struct LeaderElection {
    servers: u8,
    algorithm: Algorithm,
}

impl Demo for LeaderElection {
    type Process = Node;
    type GhostState = GhostState;

    const INFO: Info = Info {
        id: "leader-election",
        title: "Leader election: bully, ring and lease",
        summary: "Crash, partition or pause the leader, and count how many servers act as leader.",
        source: "Garcia-Molina, Elections in a Distributed Computing System, 1982, the bully algorithm; Chang and Roberts, 1979",
    };
    const VERSION: u32 = 3;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const LABELS: &'static [OptionLabel] = &[
        Options::algorithm.label_choices("Algorithm", &["Bully", "Ring", "Lease"]),
        Options::nodes.label("Servers"),
    ];
    const MAIN_OPTION: Option<&'static str> = Some(Options::algorithm.name);
    const PACE: Pace = Pace::NORMAL.with_flight_time(900).with_speedup_after(8_000);
    const MAIN_FAULTS: &'static [FaultTool] =
        &[FaultTool::Crash, FaultTool::Partition, FaultTool::Pause, FaultTool::Drop];
    // Only the ring algorithm is always safe. The bully and lease algorithms rely on network and clock assumptions that
    // readers can violate.
    const SAFE_OPTIONS: &'static [(&'static str, &'static str)] = &[Options::algorithm.written("ring")];
    const MODEL: Model = Model {
        options: &[Options::algorithm.named("ring")],
        bounds: Bounds {
            timeouts: [2, 0, 0, 0],
            power_failures: 0,
            losses: 0,
            duplications: 0,
            ..Bounds::SMALL.with_requests(0)
        },
    };

    fn new(values: &Values) -> Self {
        let Options { algorithm, nodes } = Options::read(values);
        Self { servers: nodes, algorithm }
    }

    fn world(&self) -> World<Node> {
        let store = (self.algorithm == Algorithm::Lease).then_some(Role::Stores);
        let roles = NodeId::all(self.servers).map(|_| Role::Follows).chain(store);
        World::new(roles.map(|role| Node::new(self.algorithm, role)))
    }

    fn requests(&self, _: &World<Node>, node: NodeId) -> Vec<(CommandId, String)> {
        let is_store = node == NodeId(self.servers);
        let label =
            if self.algorithm == Algorithm::Lease { "Request the lease" } else { "Start an election" };
        if is_store { Vec::new() } else { vec![(CommandId::USUAL, label.to_owned())] }
    }

    fn command(&self, node: NodeId, ask: CommandId, _: u32) -> Option<()> {
        (ask == CommandId::USUAL && node != NodeId(self.servers)).then_some(())
    }

    fn invariants() -> &'static [Invariant<Node, GhostState>] {
        &ghost::INVARIANTS
    }

    fn liveness(&self) -> Option<Liveness<Node, GhostState>> {
        Some(ghost::liveness())
    }

    fn observe(ghost: &mut GhostState, world: &World<Node>, action: Action, change: &Change<Node>) {
        ghost.observe(world, action, change);
    }

    fn free_play() -> Option<&'static Scenario<Node, GhostState>> {
        Some(&scenarios::FREE_PLAY)
    }

    fn scenarios() -> &'static [Scenario<Node, GhostState>] {
        scenarios::ALL
    }

    fn missions() -> &'static [Mission<Node, GhostState>] {
        scenarios::MISSIONS
    }

    fn scene(&self, moment: &Moment<'_, Self>) -> Scene {
        scene::draw(self, moment)
    }

    fn facts(
        &self,
        world: &World<Node>,
        _: &Self::GhostState,
        action: Action,
        change: &Change<Node>,
    ) -> Vec<Fact> {
        scene::history::facts(world, action, change)
    }

    fn beats(&self, world: &World<Node>, _: &GhostState, action: Action, change: &Change<Node>) -> Vec<Beat> {
        Vec::from_iter(Step::of(world, action, change).as_ref().and_then(beats::beat))
    }

    fn status(&self, moment: &Moment<'_, Self>) -> Option<Beat> {
        Some(beats::status(self, moment))
    }

    fn view(node: &Place<Node>) -> NodeView {
        let Node { role, leader, lease, ref store, .. } = node.process;
        let name = |id: Option<NodeId>| id.map_or("–".to_owned(), |id| id.to_string());
        let (style, caption) = match role {
            Role::Stores => {
                let (holder, lease) = node::holder(store).unzip();
                let lease = lease.map_or("–".to_owned(), |lease| lease.to_string());
                return NodeView::new(NodeStyle::Outside, "lease store")
                    .durable("holder", name(holder))
                    .durable("lease", lease);
            }
            Role::Leads => (NodeStyle::Leading, "leader"),
            Role::Asks | Role::Halts => (NodeStyle::Busy, "candidate"),
            Role::Follows => (NodeStyle::Plain, ""),
        };
        let view = NodeView::new(style, caption).volatile("leader", name(leader));
        if let Some(lease) = lease { view.volatile("last lease", lease) } else { view }
    }

    fn message(message: &Message) -> MessageView {
        match *message {
            Message::AreYouUp => MessageView::request("election").with_description("an election message"),
            Message::Up => MessageView::accept("alive").with_description("a higher-numbered server is alive"),
            Message::Halt => MessageView::reject("halt")
                .with_description("a request to halt, because a new leader is taking over"),
            Message::Leads => MessageView::new("beat", "leader"),
            Message::Highest(id) => MessageView::request(format!("elect {id}"))
                .with_description(format!("{id} is the highest candidate so far")),
            Message::Elected(id) => MessageView::new("beat", format!("leader {id}"))
                .with_description(format!("{id} is the leader")),
            Message::Acquire(_) => {
                MessageView::request("acquire").with_description("a request to acquire or renew the lease")
            }
            Message::Granted(_, lease) => MessageView::accept(format!("lease {lease}"))
                .with_description(format!("lease {lease} is granted")),
            Message::Taken(id) => {
                MessageView::reject("held").with_description(format!("{id} holds the lease"))
            }
        }
    }
}
