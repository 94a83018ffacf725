//! A ZooKeeper lock: a queue of ephemeral, sequential znodes in which each client watches its predecessor (Hunt and
//! others, “ZooKeeper: Wait-free coordination for Internet-scale systems”, USENIX ATC 2010, §2.4).
//!
//! The [tree](demos_parts::znodes) responds as ZooKeeper does, which `tests/coordination` verifies. [`node`] wraps it
//! in a server and adds the clients that wait for the lock. `ghost` contains the ghost state for the invariants, and
//! `scenarios` the guided runs. Reads from followers are covered by [`zookeeper_reads`](crate::zookeeper_reads).
//!
//! Simplifications:
//!
//! - There is one server, and the session timeout is 800 ms instead of several seconds.
//! - The server recognizes a retried `create`. A real client puts a GUID in the znode's name and looks for it before it
//!   retries.
//! - Individual messages can be lost, so a waiting client repeats its watch in every heartbeat. Real clients rely on
//!   TCP and register their watches again when they reconnect.
//! - The work that a client does while it holds the lock is the subject of [`lock`](crate::lock).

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
use demos_engine::options;
use demos_engine::prelude::Beat;
use demos_engine::scene::drawing::Icon;
use demos_engine::scene::{Color, Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, Node as Place, NodeId, World};
use demos_engine::view::node_view::{Block, BlockState, MessageView, NodeStyle, NodeView};
use ghost::GhostState;
use node::{LockClient, Message, Node, Phase, QUEUE, Rules, SERVER, Server, number, znode};

const LEAVE: CommandId = CommandId::new("leave");

/// The icon for a fired watch and its notification.
pub(super) const BELL: Icon =
    Icon::filled("bell", "M12 1.5q7 .8 7 8.5v4l3 4H2l3-4v-4q0-7.7 7-8.5zM9 19.5h6a3 3 0 0 1-6 0z");

options! {
    struct Options {
        tills: usize = OptionSpec::integer("tills", (2, 8, 5), "number of clients that compete for the lock"),
        predecessor: bool = OptionSpec::rule("predecessor", "watch only the preceding znode instead of the whole queue"),
        once: bool = OptionSpec::rule(
            "once",
            "a retried request creates only one znode (real clients ensure this by putting a GUID in the znode’s name)",
        ),
        ephemeral: bool = OptionSpec::rule("ephemeral", "delete a client’s znode when its session expires"),
    }
}

/// The `zookeeper` demo.
#[derive(Debug, Clone)]
pub(crate) struct ZooKeeper {
    rules: Rules,
    tills: usize,
}

impl Demo for ZooKeeper {
    type Process = Node;
    type GhostState = GhostState;

    const INFO: Info = Info {
        id: "zookeeper",
        title: "ZooKeeper: a queue for a lock",
        summary: "Crash the lock holder or a waiting client, and see which clients wake up. The ensemble \
                  is drawn as one server, and the session timeout is shortened to 800 ms. These clients \
                  stop using the lock when they are disconnected; your own code must do the same, because \
                  ZooKeeper doesn’t enforce this.",
        source: "Hunt, Konar, Junqueira and Reed, ZooKeeper, USENIX ATC 2010, §2.4",
    };
    const VERSION: u32 = 3;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const LABELS: &'static [OptionLabel] = &[
        Options::tills.label("Clients"),
        Options::predecessor.label("Watch the predecessor"),
        Options::once.label("Deduplicate retries"),
        Options::ephemeral.label("Ephemeral znodes"),
    ];
    const NAMES: &'static [(NodeId, &'static str)] = &[
        (SERVER, "ZooKeeper"),
        (NodeId(1), "client 1"),
        (NodeId(2), "client 2"),
        (NodeId(3), "client 3"),
        (NodeId(4), "client 4"),
        (NodeId(5), "client 5"),
        (NodeId(6), "client 6"),
        (NodeId(7), "client 7"),
        (NodeId(8), "client 8"),
    ];
    const COLORS: &'static [(NodeId, Color)] = &[
        (NodeId(1), Color::Gold),
        (NodeId(2), Color::Blue),
        (NodeId(3), Color::Purple),
        (NodeId(4), Color::Teal),
        (NodeId(5), Color::Pink),
    ];
    const MAIN_OPTION: Option<&'static str> = Some(Options::predecessor.name);
    const PACE: Pace = Pace::NORMAL.with_flight_time(600);
    const MODEL: Model = Model {
        options: &[Options::tills.is(3)],
        bounds: Bounds {
            timeouts: [1, 0, 0, 0],
            crashes: 0,
            power_failures: 0,
            losses: 0,
            duplications: 0,
            in_flight: 3,
            ..Bounds::SMALL.with_requests(0)
        },
    };
    const HINTS: &'static [Hint] = &[
        Hint::for_rule(Options::once.name).with_faults(&[Fault::Duplicate]),
        Hint::for_rule(Options::ephemeral.name).with_faults(&[Fault::Crash, Fault::Freeze]),
    ];

    fn new(values: &Values) -> Self {
        let Options { tills, predecessor, once, ephemeral } = Options::read(values);
        Self { rules: Rules { predecessor, once, ephemeral }, tills }
    }

    fn world(&self) -> World<Node> {
        let clients = vec![Node::Till(self.rules, LockClient::default()); self.tills];
        World::new([Node::Server(self.rules, Server::default())].into_iter().chain(clients))
    }

    fn requests(&self, _: &World<Node>, node: NodeId) -> Vec<(CommandId, String)> {
        if node == SERVER { Vec::new() } else { vec![(LEAVE, "Release the lock".to_owned())] }
    }

    fn command(&self, node: NodeId, ask: CommandId, _: u32) -> Option<()> {
        (ask == LEAVE && node != SERVER).then_some(())
    }

    fn invariants() -> &'static [Invariant<Node, GhostState>] {
        &ghost::INVARIANTS
    }

    fn liveness(&self) -> Option<Liveness<Node, GhostState>> {
        ghost::liveness(self.rules, self.tills as u64)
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
        scene::draw(self.rules, moment)
    }

    fn facts(&self, _: &World<Node>, _: &GhostState, _: Action, change: &Change<Node>) -> Vec<Fact> {
        scene::facts(change)
    }

    fn beats(&self, world: &World<Node>, _: &GhostState, action: Action, change: &Change<Node>) -> Vec<Beat> {
        Vec::from_iter(Step::of(world, action, change).as_ref().and_then(beats::beat))
    }

    fn status(&self, moment: &Moment<'_, Self>) -> Option<Beat> {
        beats::status(moment)
    }

    fn view(node: &Place<Node>) -> NodeView {
        let client = match &node.process {
            Node::Till(_, client) => client,
            Node::Server(_, server) => {
                let queue = server.tree.children(QUEUE);
                let mut view = NodeView::new(NodeStyle::Outside, "").durable("znodes", queue.len());
                view.log.extend(queue.into_iter().map(|place| {
                    let owner = place.value.clone().unwrap_or_default();
                    Block {
                        state: BlockState::Committed,
                        label: number(&place.key).to_string(),
                        group: owner.trim_start_matches('S').parse().unwrap_or(0),
                        words: format!("{}, owned by {owner}", znode(&place.key)),
                    }
                }));
                return view;
            }
        };
        let style = match client.phase {
            Phase::Holds => NodeStyle::Leading,
            Phase::Looks | Phase::Leaves => NodeStyle::Busy,
            Phase::Outside | Phase::Joins | Phase::Waits(_) => NodeStyle::Plain,
        };
        let view = NodeView::new(style, status(client));
        if client.place.is_empty() { view } else { view.inside(znode(&client.place)) }
    }

    fn message(message: &Message) -> MessageView {
        match message {
            Message::Connect => MessageView::request("connect").with_description("open a session"),
            Message::Connected(_) => MessageView::accept("connected").with_description("the session is open"),
            Message::Create(..) => MessageView::request("create")
                .with_description("create a sequential znode at the end of the queue"),
            Message::Created(.., place) => {
                MessageView::accept(znode(place)).with_description(format!("created {}", znode(place)))
            }
            Message::List(_) => MessageView::request("list").with_description("list the znodes in the queue"),
            Message::Queue(queue) => {
                let numbers: Vec<String> = queue.iter().map(|place| number(place).to_string()).collect();
                let names: Vec<String> = queue.iter().map(|place| znode(place)).collect();
                MessageView::new("client-answer", format!("[{}]", numbers.join(",")))
                    .with_description(format!("the queue contains [{}]", names.join(", ")))
            }
            Message::Watch(_, place) => MessageView::request(format!("watch {}", znode(place)))
                .with_description(format!("set a watch on {}", znode(place))),
            Message::Event => MessageView::new("sync", "watch fired").with_description("a watch has fired"),
            Message::Ping(_) | Message::Rewatch(..) => {
                MessageView::new("beat", "").with_description("heartbeat")
            }
            Message::Pong(_) => MessageView::new("beat", "").with_description("heartbeat response"),
            Message::Expired(_) => MessageView::reject("expired").with_description("the session has expired"),
            Message::Delete(_, place) => MessageView::data(format!("delete {}", znode(place))),
            Message::Deleted(place) => {
                MessageView::accept("deleted").with_description(format!("deleted {}", znode(place)))
            }
        }
    }
}

/// Returns a short description of a client's status.
fn status(client: &LockClient) -> &'static str {
    match client.phase {
        _ if client.is_disconnected => "disconnected",
        Phase::Holds => "holds the lock",
        Phase::Leaves => "releasing",
        Phase::Waits(_) => "waiting",
        Phase::Looks => "checking",
        Phase::Joins => "joining",
        Phase::Outside => "idle",
    }
}
