//! Three failure detectors that try to distinguish a slow server from a crashed one by its silence: a fixed timeout, an
//! adaptive timeout (Hayashibara and others, “The φ Accrual Failure Detector”, 2004), and indirect probing (Das and
//! others, “SWIM”, 2002). Chandra and Toueg, “Unreliable Failure Detectors for Reliable Distributed Systems”, 1996,
//! define the properties that a detector can have.
//!
//! [`node`] has the detectors, `ghost` the ghost state, and `scenarios` the guided runs and missions.
//!
//! The phi detector leaves outages out of its history, as Akka does, and every detector ignores a timeout caused by a
//! local pause, as Cassandra does. Not modeled: SWIM's probe rounds and its dissemination of membership changes.

mod beats;
mod ghost;
pub(crate) mod node;
mod scenarios;
mod scene;
#[cfg(test)]
mod tests;

use demos_engine::explore::{Bounds, Model};
use demos_engine::figure::{
    Demo, Info, Invariant, Liveness, Moment, OptionKind, OptionLabel, OptionSpec, Scenario, Values,
};
use demos_engine::lesson::{FaultTool, Mission, Pace};
use demos_engine::options;
use demos_engine::prelude::Beat;
use demos_engine::scene::drawing::Color;
use demos_engine::scene::{Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, Link, Links, Node as Place, NodeId, World};
use demos_engine::view::diagram::Lane;
use demos_engine::view::node_view::{MessageView, NodeStyle, NodeView};
use ghost::GhostState;
use node::{Detector, Message, Node, Rules};

/// The server whose detector the guided runs follow.
const SHOP: NodeId = NodeId(0);
/// The payment server, which the shop monitors. Some runs hide its state from the reader.
const PAYMENT: NodeId = NodeId(1);

/// The inventory server, which communicates with both the shop and the payment server.
const STOCK: NodeId = NodeId(2);

options! {
    /// The options of the demo.
    struct Options {
        detector: Detector = OptionSpec::choice("detector", Detector::NAMES, "a fixed timeout, a phi accrual detector that adapts its timeout, or a timeout followed by an indirect probe"),
        timeout: u64 = OptionSpec::integer("timeout", (150, 1_000, 300), "how long a server waits for a heartbeat").with_unit("ms"),
        slow: u8 = OptionSpec::integer("slow", (0, 20, 5), "percentage of messages that take between 100 and 500 ms to arrive"),
        forgive: bool = OptionSpec::rule("forgive", "a message from a suspected server clears the suspicion"),
        from_start: bool = OptionSpec::rule("from-start", "a server starts its timers at startup instead of waiting for the first heartbeat"),
        curtain: bool = OptionSpec { kind: OptionKind::Flag { default: false }, ..OptionSpec::rule("curtain", "hide the state of Payment until an operator checks on it") },
    }
}

/// The `failure-detector` demo.
#[derive(Debug, Clone)]
pub(crate) struct FailureDetector {
    rules: Rules,
    /// The percentage of messages that are slow.
    slow: u8,
    has_curtain: bool,
}

impl Demo for FailureDetector {
    type Process = Node;
    type GhostState = GhostState;

    const INFO: Info = Info {
        id: "failure-detector",
        title: "Failure detection: slow or crashed?",
        summary: "Detect crashes from missing heartbeats, and trade false alarms against detection time.",
        source: "Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, 1996; Hayashibara and others, 2004; Das and others, SWIM, 2002",
    };
    const VERSION: u32 = 2;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const LABELS: &'static [OptionLabel] = &[
        Options::detector.label_choices("Detector", &["Fixed timeout", "Phi accrual", "Indirect probe"]),
        Options::timeout.label("Timeout"),
        Options::slow.label("Slow messages"),
        Options::forgive.label("Clear suspicions"),
        Options::from_start.label("Start timers at boot"),
        Options::curtain.label("Hide Payment’s state"),
    ];
    const NAMES: &'static [(NodeId, &'static str)] =
        &[(SHOP, "Shop"), (PAYMENT, "Payment"), (STOCK, "Inventory")];
    const COLORS: &'static [(NodeId, Color)] =
        &[(SHOP, Color::Blue), (PAYMENT, Color::Purple), (STOCK, Color::Teal)];
    const MAIN_FAULTS: &'static [FaultTool] =
        &[FaultTool::Crash, FaultTool::Partition, FaultTool::Pause, FaultTool::Drop];
    /// The wait for the default timeout is the lesson, so it plays at the constant speed.
    const PACE: Pace = Pace::NORMAL.with_flight_time(500).with_speedup_after(8_000);
    const MAIN_OPTION: Option<&'static str> = Some(Options::detector.name);
    const MODEL: Model = Model {
        options: &[Options::curtain.off()],
        bounds: Bounds {
            timeouts: [1, 1, 1, 2],
            power_failures: 0,
            losses: 0,
            duplications: 0,
            ..Bounds::SMALL.with_requests(0)
        },
    };

    fn new(values: &Values) -> Self {
        let Options { detector, timeout, slow, forgive, from_start, curtain } = Options::read(values);
        Self { rules: Rules { detector, timeout, forgive, from_start }, slow, has_curtain: curtain }
    }

    fn world(&self) -> World<Node> {
        World::new((0..3).map(|_| Node::new(self.rules)))
    }

    fn links(&self) -> Links {
        Links::mesh(self.world().roster(), &Link::new(10..=30).tail(self.slow, 100..=500))
    }

    fn requests(&self, world: &World<Node>, node: NodeId) -> Vec<(CommandId, String)> {
        let can_look = node == SHOP && self.hidden(world).is_some();
        if can_look { vec![(CommandId::USUAL, "Check Payment".to_owned())] } else { Vec::new() }
    }

    fn command(&self, node: NodeId, ask: CommandId, _: u32) -> Option<()> {
        (node == SHOP && ask == CommandId::USUAL).then_some(())
    }

    fn hidden(&self, world: &World<Node>) -> Option<NodeId> {
        (self.has_curtain && !world.node(SHOP).process.has_looked).then_some(PAYMENT)
    }

    fn invariants() -> &'static [Invariant<Node, GhostState>] {
        &ghost::INVARIANTS
    }

    /// The liveness property: no false alarm is permanent. Slow messages can cause a temporary false alarm at any time.
    fn liveness(&self) -> Option<Liveness<Node, GhostState>> {
        Some(ghost::liveness())
    }

    fn observe(ghost: &mut GhostState, world: &World<Node>, action: Action, change: &Change<Node>) {
        ghost.observe(world, action, change);
    }

    fn scenarios() -> &'static [Scenario<Node, GhostState>] {
        scenarios::ALL
    }

    fn free_play() -> Option<&'static Scenario<Node, GhostState>> {
        Some(&scenarios::FREE_PLAY)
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
        _: Action,
        change: &Change<Node>,
    ) -> Vec<Fact> {
        scene::timeline::facts(world, change)
    }

    fn beats(&self, world: &World<Node>, _: &GhostState, _: Action, change: &Change<Node>) -> Vec<Beat> {
        Vec::from_iter(beats::beat(self, world, change))
    }

    fn status(&self, moment: &Moment<'_, Self>) -> Option<Beat> {
        Some(beats::status(self, moment))
    }

    fn view(node: &Place<Node>) -> NodeView {
        let suspects: Vec<String> = node.process.suspects().map(|id| id.to_string()).collect();
        if suspects.is_empty() {
            return NodeView::new(NodeStyle::Plain, "").volatile("suspects", "none");
        }
        let suspects = suspects.join(" and ");
        NodeView::new(NodeStyle::Busy, format!("suspects {suspects}")).volatile("suspects", suspects)
    }

    /// A server's lane in the timeline. It omits suspicions, because they change often and each change would pause
    /// playback.
    fn lane(node: &Place<Node>) -> Lane {
        let class = if node.up { NodeStyle::Plain.class() } else { "crashed" };
        Lane { class, label: String::new() }
    }

    fn message(message: &Message) -> MessageView {
        match message {
            Message::Beat => MessageView::new("beat", "").with_description("a heartbeat"),
            Message::Ask(id) => MessageView::request(format!("probe {id}"))
                .with_description(format!("a request to probe {id}")),
            Message::Ping(_) => MessageView::request("ping").with_description("a ping"),
            Message::Pong(_) => MessageView::accept("ack").with_description("a reply to the ping"),
            Message::Alive(id) => {
                MessageView::accept(format!("{id} is alive")).with_description(format!("{id} is alive"))
            }
        }
    }
}
