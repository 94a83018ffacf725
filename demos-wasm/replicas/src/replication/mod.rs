//! A demo that stores a log of orders on three replicas, in five replication modes: asynchronous, semi-synchronous,
//! synchronous, multi-leader and leaderless.
//!
//! [`node`] is the protocol, and `ghost` is the ghost state. `scene` draws the demo, and `scenarios` has the guided
//! runs and missions.
//!
//! Not modeled: incremental log replication (`raft-log`) and conflicting writes (`version-vectors`, `crdt`).

mod beats;
mod ghost;
pub(crate) mod node;
mod scenarios;
mod scene;
#[cfg(test)]
mod tests;

pub(crate) use ghost::GhostState;

use demos_engine::explore::{Bounds, Fault, Hint, Model};
use demos_engine::figure::{
    Demo, Info, Invariant, Liveness, Moment, OptionLabel, OptionSpec, Scenario, Values,
};
use demos_engine::lesson::{Mission, Pace};
use demos_engine::options;
use demos_engine::prelude::Beat;
use demos_engine::scene::{Color, Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, Link, Links, Node as Place, NodeId, World};
use demos_engine::view::node_view::{MessageView, NodeStyle, NodeView};
use node::{Command, Customer, Message, Node, Order, ReplicationMode, Reply, Rules, format_orders};

const ANN: NodeId = NodeId::client(0);
const BEN: NodeId = NodeId::client(1);
const SERVERS: u8 = 3;

const ORDER: CommandId = CommandId::new("order");
const READ_ORDERS: CommandId = CommandId::new("look");

options! {
    struct Options {
        way: ReplicationMode = OptionSpec::choice("way", ReplicationMode::NAMES, "replication mode: which replicas store an order before it is acknowledged"),
        latest: bool = OptionSpec::rule("latest", "a new leader first fetches the latest log from a majority"),
    }
}

/// The `replication` demo.
#[derive(Debug, Clone)]
pub(crate) struct Replication {
    rules: Rules,
}

impl Demo for Replication {
    type Process = Node;
    type GhostState = GhostState;

    const INFO: Info = Info {
        id: "replication",
        title: "Replication: what an acknowledgment guarantees",
        summary: "Place orders, crash the replica that acknowledged them, and see which orders survive in each replication mode.",
        source: "Liskov and Cowling, Viewstamped Replication Revisited, 2012, §4.2 (failover)",
    };
    const VERSION: u32 = 2;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const LABELS: &'static [OptionLabel] = &[
        Options::way.label_choices(
            "Replication mode",
            &["Asynchronous", "Semi-synchronous", "Synchronous", "Multi-leader", "Leaderless"],
        ),
        Options::latest.label("Catch up on failover"),
    ];
    const SAFE_OPTIONS: &'static [(&'static str, &'static str)] = &[Options::way.written("synchronous")];
    const PEOPLE: &'static [NodeId] = &[ANN, BEN];
    const NAMES: &'static [(NodeId, &'static str)] = &[
        (ANN, "Ann"),
        (BEN, "Ben"),
        (NodeId(0), "Replica 1"),
        (NodeId(1), "Replica 2"),
        (NodeId(2), "Replica 3"),
    ];
    const COLORS: &'static [(NodeId, Color)] = &[(ANN, Color::Gold), (BEN, Color::Blue)];
    const MAIN_OPTION: Option<&'static str> = Some(Options::way.name);
    const PACE: Pace = Pace::NORMAL.with_flight_time(800).with_speedup_after(2_000);
    const MODEL: Model = Model {
        options: &[Options::way.named("synchronous")],
        bounds: Bounds {
            timeouts: [1, 0, 0, 0],
            crashes: 1,
            power_failures: 0,
            losses: 0,
            duplications: 0,
            in_flight: 3,
            ..Bounds::SMALL.with_requests(1)
        },
    };
    const HINTS: &'static [Hint] = &[Hint::for_rule(Options::latest.name)
        .with_options(&[Options::way.named("semi-synchronous")])
        .with_faults(&[Fault::Request, Fault::Hurry, Fault::Crash, Fault::Restart])
        .with_requests(&[ORDER])];

    fn new(values: &Values) -> Self {
        let Options { way, latest } = Options::read(values);
        Self { rules: Rules { way, latest } }
    }

    fn world(&self) -> World<Node> {
        let node = |customer| Node::new(self.rules, customer);
        let customers = vec![node(Some(Customer::default())); 2];
        World::with_clients(vec![node(None); SERVERS.into()], customers)
    }

    fn links(&self) -> Links {
        Links::mesh(self.world().roster(), &Link::new(10..=20))
    }

    fn requests(&self, _: &World<Node>, node: NodeId) -> Vec<(CommandId, String)> {
        let requests = [(ORDER, "Place an order"), (READ_ORDERS, "Read orders")];
        requests
            .into_iter()
            .filter(|_| node.is_client())
            .map(|(ask, label)| (ask, label.to_owned()))
            .collect()
    }

    fn command(&self, node: NodeId, ask: CommandId, number: u32) -> Option<Command> {
        match ask {
            ORDER if node.is_client() => Some(Command::Order(number)),
            READ_ORDERS if node.is_client() => Some(Command::Look(number)),
            _ => None,
        }
    }

    fn invariants() -> &'static [Invariant<Node, GhostState>] {
        &ghost::INVARIANTS
    }

    fn liveness(&self) -> Option<Liveness<Node, GhostState>> {
        Some(ghost::liveness())
    }

    fn observe(ghost: &mut GhostState, _: &World<Node>, _: Action, change: &Change<Node>) {
        ghost.observe(change);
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

    fn beats(&self, world: &World<Node>, _: &GhostState, _: Action, change: &Change<Node>) -> Vec<Beat> {
        Vec::from_iter(beats::of(world, change))
    }

    fn status(&self, moment: &Moment<'_, Self>) -> Option<Beat> {
        beats::status(self.rules, moment)
    }

    fn scene(&self, moment: &Moment<'_, Self>) -> Scene {
        scene::draw(self.rules.way, moment)
    }

    fn facts(&self, world: &World<Node>, ghost: &GhostState, _: Action, change: &Change<Node>) -> Vec<Fact> {
        scene::facts::of(world, ghost, change)
    }

    fn view(node: &Place<Node>) -> NodeView {
        let Node { rules, copies, customer, .. } = &node.process;
        if let Some(customer) = customer {
            let (caption, response) = match &customer.told {
                _ if !customer.open.is_empty() => ("waiting", "none yet".to_owned()),
                None => ("", "–".to_owned()),
                Some(Reply::Confirmed(order)) => ("", format!("order {} acknowledged", order.number)),
                Some(Reply::Orders(orders)) => ("", format_orders(orders)),
            };
            return NodeView::new(NodeStyle::Client, caption).volatile("last response", response);
        }
        let is_leader = copies.is_some() && rules.way.has_leader();
        let (style, caption) =
            if is_leader { (NodeStyle::Leading, "leader") } else { (NodeStyle::Plain, "") };
        NodeView::new(style, caption).durable("orders", numbers(node.process.orders()))
    }

    fn message(message: &Message) -> MessageView {
        match message {
            Message::Order(order) => MessageView::data(scene::products::label(order.number))
                .with_description(format!("place order {}", order.number)),
            Message::Confirmed(order) => MessageView::accept(format!("OK #{}", order.number))
                .with_description(format!("the acknowledgment for order {}", order.number)),
            Message::Look(_) => MessageView::request("read").with_description("read the orders"),
            Message::Orders(_, orders) => {
                MessageView::new("client-answer", format!("orders: {}", tail(orders)))
                    .with_description(format!("the read returns {}", format_orders(orders)))
            }
            Message::Copy(_, orders, _) if orders.is_empty() => {
                MessageView::new("beat", "").with_description("a heartbeat with an empty log")
            }
            Message::Copy(_, orders, _) => MessageView::new("sync", format!("log: {}", tail(orders)))
                .with_description(format!("a log with {}", format_orders(orders))),
            Message::Stored(_, count) => MessageView::new("ack", "")
                .with_description(format!("an acknowledgment that the stored log has length {count}")),
            Message::Latest(_) => {
                MessageView::request("get log").with_description("a candidate requests the log")
            }
            Message::Has(_, (_, orders)) => MessageView::accept(format!("my log: {}", tail(orders)))
                .with_description(format!("the sender’s log has {}", format_orders(orders))),
        }
    }
}

/// Formats the last two orders for a label, as in `… #3 #4`.
fn tail(orders: &[Order]) -> String {
    match orders {
        [] => "none".to_owned(),
        [only] => format!("#{}", only.number),
        [first, last] => format!("#{} #{}", first.number, last.number),
        [.., previous, last] => format!("… #{} #{}", previous.number, last.number),
    }
}

/// Formats all order numbers as a comma-separated list for the state table.
fn numbers(orders: &[Order]) -> String {
    if orders.is_empty() {
        return "none".to_owned();
    }
    orders.iter().map(|order| order.number.to_string()).collect::<Vec<_>>().join(", ")
}
