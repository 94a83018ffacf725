//! Reads from ZooKeeper followers, which are fast and ordered but may be stale (Hunt and others, “ZooKeeper: Wait-free
//! coordination for Internet-scale systems”, USENIX ATC 2010, §2.3 and §4.4).
//!
//! [`node`] contains the protocol, including ZooKeeper's watches. `ghost` contains the ghost state for the
//! invariants, and `scenarios` the guided runs. The lock recipe is in [`zookeeper`](crate::zookeeper).
//!
//! Simplifications:
//!
//! - Zab is not modeled. The leader commits immediately, as if a second follower that isn't drawn had completed the
//!   quorum, and there are no elections. A real follower stops serving clients once it has lost the leader for
//!   `syncLimit` ticks; this one keeps serving.
//! - Sessions don't expire. The follower detects a broken connection when a notification goes unacknowledged; real
//!   clients use heartbeats.

mod beats;
mod ghost;
pub(crate) mod node;
mod scenarios;
mod scene;
#[cfg(test)]
mod tests;

use crate::beats::Step;
use demos_engine::explore::{Bounds, Fault, Hint, Model};
use demos_engine::figure::{
    Demo, Info, Invariant, Liveness, Moment, OptionLabel, OptionSpec, Scenario, Values,
};
use demos_engine::lesson::{Mission, Pace};
use demos_engine::prelude::Beat;
use demos_engine::scene::{Color, Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, Node as Place, NodeId, World};
use demos_engine::view::node_view::{Block, BlockState, MessageView, NodeStyle, NodeView};
use demos_engine::{choices, options};
use ghost::GhostState;
use node::{Command, FOLLOWER, LEADER, Message, Node, OFFICE, Phase, Rules, SHOP, Server, Shop};

const RAISE: CommandId = CommandId::new("raise");
const READ: CommandId = CommandId::new("read");
const SYNC: CommandId = CommandId::new("sync");

choices! {
    /// The kind of watch that the shop sets.
    enum Watch {
        OneShot = "one-shot",
        Persistent = "persistent",
    }
}

options! {
    struct Options {
        order: bool = OptionSpec::rule("order", "apply transactions in zxid order, without gaps"),
        sync: bool = OptionSpec::rule("sync", "complete a sync only after the follower has caught up with the leader"),
        watch: Watch = OptionSpec::choice(
            "watch",
            Watch::NAMES,
            "whether a watch fires once or on every change (persistent watches require ZooKeeper 3.6)",
        ),
    }
}

/// The `zookeeper-reads` demo.
#[derive(Debug, Clone)]
pub(crate) struct ZooKeeperReads {
    rules: Rules,
}

impl Demo for ZooKeeperReads {
    type Process = Node;
    type GhostState = GhostState;

    const INFO: Info = Info {
        id: "zookeeper-reads",
        title: "ZooKeeper: reading from a follower",
        summary: "Let a follower fall behind, read from it, and use sync to get the latest price. The \
                  second follower, which completes the leader’s quorum, is not drawn. A real follower \
                  stops serving clients once it loses contact with the leader; this one continues, and its \
                  sessions never expire.",
        source: "Hunt, Konar, Junqueira and Reed, ZooKeeper, USENIX ATC 2010, §2.3 and §4.4",
    };
    const VERSION: u32 = 3;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const LABELS: &'static [OptionLabel] = &[
        Options::order.label("Apply in order"),
        Options::sync.label("Sync waits for the leader"),
        Options::watch.label_choices("Watch type", &["One-shot", "Persistent"]),
    ];
    const PEOPLE: &'static [NodeId] = &[OFFICE];
    const NAMES: &'static [(NodeId, &'static str)] =
        &[(LEADER, "leader"), (FOLLOWER, "follower"), (OFFICE, "admin"), (SHOP, "shop")];
    const COLORS: &'static [(NodeId, Color)] =
        &[(LEADER, Color::Teal), (OFFICE, Color::Gold), (SHOP, Color::Blue)];
    const MAIN_OPTION: Option<&'static str> = Some(Options::sync.name);
    const PACE: Pace = Pace::NORMAL.with_flight_time(800);
    const MODEL: Model = Model {
        options: &[],
        bounds: Bounds {
            timeouts: [1, 0, 0, 0],
            crashes: 0,
            power_failures: 0,
            losses: 1,
            duplications: 0,
            in_flight: 3,
            ..Bounds::SMALL.with_requests(2)
        },
    };
    const HINTS: &'static [Hint] = &[
        Hint::for_rule(Options::order.name)
            .with_faults(&[Fault::Request, Fault::Duplicate, Fault::Lose])
            .with_requests(&[RAISE]),
        Hint::for_rule(Options::sync.name).with_faults(&[Fault::Request, Fault::Isolate, Fault::Heal]),
    ];

    fn new(values: &Values) -> Self {
        let Options { order, sync, watch } = Options::read(values);
        Self { rules: Rules { order, sync, once: watch == Watch::OneShot } }
    }

    fn world(&self) -> World<Node> {
        let server = Node::Server(self.rules, Server::default());
        World::new([server.clone(), server, Node::Office(0, 0), Node::Shop(Shop::default())])
    }

    fn requests(&self, _: &World<Node>, node: NodeId) -> Vec<(CommandId, String)> {
        match node {
            OFFICE => vec![(RAISE, "Raise the price".to_owned())],
            SHOP => vec![(READ, "Read the price".to_owned()), (SYNC, "Sync, then read".to_owned())],
            _ => Vec::new(),
        }
    }

    fn command(&self, node: NodeId, ask: CommandId, _: u32) -> Option<Command> {
        match (node, ask) {
            (OFFICE, RAISE) => Some(Command::Raise),
            (SHOP, READ) => Some(Command::Read),
            (SHOP, SYNC) => Some(Command::SyncAndRead),
            _ => None,
        }
    }

    fn invariants() -> &'static [Invariant<Node, GhostState>] {
        &ghost::INVARIANTS
    }

    fn liveness(&self) -> Option<Liveness<Node, GhostState>> {
        ghost::liveness(self.rules)
    }

    fn observe(ghost: &mut GhostState, world: &World<Node>, _: Action, change: &Change<Node>) {
        ghost.observe(world, change);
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
        scene::draw(moment)
    }

    fn facts(&self, world: &World<Node>, ghost: &GhostState, _: Action, change: &Change<Node>) -> Vec<Fact> {
        scene::history::facts(world, ghost, change).into_iter().collect()
    }

    fn beats(&self, world: &World<Node>, _: &GhostState, action: Action, change: &Change<Node>) -> Vec<Beat> {
        Vec::from_iter(Step::of(world, action, change).as_ref().and_then(beats::beat))
    }

    fn status(&self, moment: &Moment<'_, Self>) -> Option<Beat> {
        beats::status(moment)
    }

    fn view(node: &Place<Node>) -> NodeView {
        match &node.process {
            Node::Server(_, server) => {
                let price = server.price();
                let mut view = NodeView::new(NodeStyle::Plain, format!("price €{price}"))
                    .durable("price", price)
                    .durable("zxid", server.zxid());
                view.log.extend((1..).zip(&server.log).map(|(zxid, price)| Block {
                    state: BlockState::Committed,
                    label: format!("{zxid}"),
                    words: format!("zxid {zxid}: the price is €{price}"),
                    group: 0,
                }));
                view
            }
            Node::Office(raises, done) if done < raises => NodeView::new(NodeStyle::Busy, "writing"),
            Node::Office(..) => NodeView::new(NodeStyle::Plain, ""),
            Node::Shop(shop) => {
                let price = shop.seen.last().map_or("–".to_owned(), |(_, price)| price.to_string());
                let style = if shop.phase() == Phase::Idle { NodeStyle::Plain } else { NodeStyle::Asking };
                NodeView::new(style, format!("shows €{price}"))
                    .volatile("price", price)
                    .volatile("notifications", shop.told)
            }
        }
    }

    fn message(message: &Message) -> MessageView {
        match message {
            Message::Raise(_) => MessageView::data("raise by €1").with_description("raise the price by €1"),
            Message::Done(zxid) => MessageView::accept(format!("OK, zxid {zxid}"))
                .with_description(format!("committed up to transaction {zxid}")),
            Message::Follow(zxid) => {
                MessageView::new("beat", "").with_description(format!("heartbeat, at transaction {zxid}"))
            }
            Message::Changes(first, prices) => {
                let prices: Vec<String> = prices.iter().map(|price| format!("€{price}")).collect();
                let label = match &prices[..] {
                    [price] => format!("{price}, zxid {first}"),
                    _ => format!("{} writes", prices.len()),
                };
                MessageView::new("sync", label).with_description(format!(
                    "commit {}, starting at transaction {first}",
                    prices.join(", ")
                ))
            }
            Message::Sync(_) => MessageView::request("sync").with_description("sync with the leader"),
            Message::Synced(_, zxid) => MessageView::accept(format!("sync: zxid {zxid}"))
                .with_description(format!("the sync covers everything up to transaction {zxid}")),
            Message::Get(_) => {
                MessageView::request("read + watch").with_description("read the price and set a watch on it")
            }
            Message::Price(_, zxid, price) => MessageView::new("client-answer", format!("€{price}"))
                .with_description(format!("the price is €{price} as of transaction {zxid}")),
            Message::Event => {
                MessageView::new("sync", "watch fired").with_description("the price has changed")
            }
            Message::Reconnect => {
                MessageView::reject("connection reset").with_description("the connection was closed")
            }
            Message::SetWatches { seen, .. } => MessageView::request(format!("watch from zxid {seen}"))
                .with_description(format!("register the watch again, from transaction {seen}")),
            Message::Reconnected => MessageView::accept("reconnected")
                .with_description("the persistent watch is registered again"),
        }
    }
}
