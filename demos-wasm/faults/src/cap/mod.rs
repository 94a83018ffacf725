//! The CAP theorem, shown with a replicated price during a network partition. A client on the minority side waits, gets
//! an error, or reads a stale value (Gilbert and Lynch, “Brewer's Conjecture and the Feasibility of Consistent,
//! Available, Partition-Tolerant Web Services”, 2002).
//!
//! [`node`] implements the protocol, `ghost` tracks the ghost state, `scene` draws the demo, and `scenarios`
//! defines the guided runs and missions.
//!
//! Not modeled: merging conflicting writes (`crdt`, `version-vectors`), clients that switch servers, and membership
//! changes.

mod beats;
mod ghost;
pub(crate) mod node;
mod scenarios;
mod scene;
#[cfg(test)]
mod tests;

use demos_engine::explore::{Bounds, Fault, Hint, Model};
use demos_engine::figure::{
    Demo, Info, Invariant, Liveness, Moment, OptionLabel, OptionSpec, Scenario, Values,
};
use demos_engine::lesson::{Mission, Pace};
use demos_engine::prelude::Beat;
use demos_engine::scene::drawing::Color;
use demos_engine::scene::{Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, Link, Links, Node as Place, NodeId, World};
use demos_engine::view::node_view::{MessageView, NodeStyle, NodeView};
use demos_engine::{choices, options};
use ghost::GhostState;
use node::{Alone, Answer, Ask, Command, Message, Node, Rules};

const ANN: NodeId = NodeId::client(0);
const BEN: NodeId = NodeId::client(1);

const PRICE: CommandId = CommandId::new("price");
const SET_12: CommandId = CommandId::new("set-12");
const SET_15: CommandId = CommandId::new("set-15");
const ANSWER: CommandId = CommandId::new("answer");
const REFUSE: CommandId = CommandId::new("refuse");

/// The `cap` demo.
#[derive(Debug, Clone)]
pub(crate) struct Cap {
    servers: u8,
    rules: Rules,
}

choices! {
    /// The number of servers.
    enum Servers {
        Three = "three",
        Five = "five",
        One = "one",
    }
}

options! {
    struct Options {
        servers: Servers = OptionSpec::choice("servers", Servers::NAMES, "number of servers that store the price"),
        alone: Alone = OptionSpec::choice("alone", Alone::NAMES, "what a server does when it can’t reach a majority"),
        majority: bool = OptionSpec::rule("majority", "consult a majority of servers before responding"),
    }
}

impl Demo for Cap {
    type Process = Node;
    type GhostState = GhostState;

    const INFO: Info = Info {
        id: "cap",
        title: "CAP: consistency or availability during a partition",
        summary: "Partition the network, and choose whether an isolated server waits, rejects a request, or responds from its local copy.",
        source: "Gilbert and Lynch, Brewer’s Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web \
                 Services, 2002",
    };
    const VERSION: u32 = 2;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const LABELS: &'static [OptionLabel] = &[
        Options::servers.label_choices("Servers", &["Three", "Five", "One"]),
        Options::alone.label_choices("Without a majority", &["Wait", "Return an error", "Respond anyway"]),
        Options::majority.label("Consult a majority"),
    ];
    // By the CAP theorem, no configuration with several replicas satisfies all invariants.
    const SAFE_OPTIONS: &'static [(&'static str, &'static str)] = &[Options::servers.written("one")];
    const PEOPLE: &'static [NodeId] = &[ANN, BEN];
    // A client's request is five times as fast as the servers' messages.
    const PACE: Pace = Pace::NORMAL.with_flight_time(1_400);
    const NAMES: &'static [(NodeId, &'static str)] = &[
        (ANN, "Ann"),
        (BEN, "Ben"),
        (NodeId(0), "Server 1"),
        (NodeId(1), "Server 2"),
        (NodeId(2), "Server 3"),
        (NodeId(3), "Server 4"),
        (NodeId(4), "Server 5"),
    ];
    const COLORS: &'static [(NodeId, Color)] = &[(ANN, Color::Gold), (BEN, Color::Blue)];
    const MAIN_OPTION: Option<&'static str> = Some(Options::alone.name);
    // The model checker represents a partition as a message that stays in flight forever. Timeouts are disabled, so a
    // server without a majority keeps waiting.
    const MODEL: Model = Model {
        options: &[],
        bounds: Bounds {
            timeouts: [0; 4],
            crashes: 0,
            power_failures: 0,
            losses: 0,
            duplications: 0,
            in_flight: 4,
            ..Bounds::SMALL.with_requests(1)
        },
    };
    const HINTS: &'static [Hint] = &[Hint::for_rule(Options::majority.name)
        .with_faults(&[Fault::Request])
        .with_requests(&[PRICE, SET_12])];

    fn new(values: &Values) -> Self {
        let Options { servers, alone, majority } = Options::read(values);
        let servers = match servers {
            Servers::Three => 3,
            Servers::Five => 5,
            Servers::One => 1,
        };
        Self { servers, rules: Rules { majority, alone } }
    }

    fn world(&self) -> World<Node> {
        let (server, asked) = (Node::new(self.rules), Some(Ask::Price));
        let client = Node { asked, ..server.clone() };
        World::with_clients(vec![server; self.servers.into()], vec![client; 2])
    }

    /// Creates the network, with 30 to 50 ms of latency between servers and 5 to 10 ms between each client and its own
    /// server.
    fn links(&self) -> Links {
        let mut links = Links::mesh(self.world().roster(), &Link::new(30..=50));
        for client in [ANN, BEN] {
            let server = node::beside(client, self.servers);
            *links.get_mut(client, server) = Link::new(5..=10);
            *links.get_mut(server, client) = Link::new(5..=10);
        }
        links
    }

    fn requests(&self, world: &World<Node>, node: NodeId) -> Vec<(CommandId, String)> {
        if node.is_client() {
            return vec![
                (PRICE, "Read the price".to_owned()),
                (SET_12, "Set the price to €12".to_owned()),
                (SET_15, "Set the price to €15".to_owned()),
            ];
        }
        let pending = world.node(node).process.pending.as_ref();
        let Some(client) = pending.filter(|one| one.tries > 0).map(|one| one.ticket.0) else {
            return Vec::new();
        };
        vec![
            (ANSWER, format!("Respond to {client} from the local copy")),
            (REFUSE, format!("Reject {client}’s request")),
        ]
    }

    fn command(&self, node: NodeId, ask: CommandId, _: u32) -> Option<Command> {
        match (node.is_client(), ask) {
            (true, PRICE) => Some(Command::Ask(Ask::Price)),
            (true, SET_12) => Some(Command::Ask(Ask::Set(12))),
            (true, SET_15) => Some(Command::Ask(Ask::Set(15))),
            (false, ANSWER) => Some(Command::AnswerAlone),
            (false, REFUSE) => Some(Command::Refuse),
            _ => None,
        }
    }

    fn invariants() -> &'static [Invariant<Node, GhostState>] {
        &ghost::INVARIANTS
    }

    fn undecided(ghost: &GhostState) -> Option<(usize, String)> {
        ghost.is_undecided.then(|| (0, "too many operations are pending".to_owned()))
    }

    fn liveness(&self) -> Option<Liveness<Node, GhostState>> {
        Some(ghost::liveness())
    }

    fn observe(ghost: &mut GhostState, world: &World<Node>, action: Action, change: &Change<Node>) {
        ghost.was_partitioned |= matches!(action, Action::Lose(_)) && ghost.wrong.is_none();
        ghost.observe(world, change);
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

    fn facts(&self, world: &World<Node>, _: &GhostState, _: Action, change: &Change<Node>) -> Vec<Fact> {
        scene::requests::facts(world, change).into_iter().collect()
    }

    fn beats(&self, _: &World<Node>, _: &GhostState, _: Action, change: &Change<Node>) -> Vec<Beat> {
        Vec::from_iter(beats::beat(self, change))
    }

    fn status(&self, moment: &Moment<'_, Self>) -> Option<Beat> {
        beats::status(self, moment)
    }

    fn view(node: &Place<Node>) -> NodeView {
        let Node { disk, pending, asked, told, .. } = &node.process;
        if asked.is_some() {
            let (caption, response) = match told {
                None => ("waiting", "none yet".to_owned()),
                Some(Answer::Price(price)) => ("", format!("€{price}")),
                Some(Answer::Done) => ("", "write acknowledged".to_owned()),
                Some(Answer::Refused) => ("rejected", "error".to_owned()),
            };
            return NodeView::new(NodeStyle::Client, caption).volatile("last response", response);
        }
        let view = match pending {
            Some(pending) if pending.tries > 0 => NodeView::new(NodeStyle::Asking, "no majority"),
            // Keep the plain style, because the player pauses at every style change and normal coordination doesn't
            // need a pause.
            _ => NodeView::new(NodeStyle::Plain, ""),
        };
        view.durable("price", format!("€{}", disk.version.price))
    }

    fn message(message: &Message) -> MessageView {
        match message {
            Message::Ask(_, Ask::Price) => MessageView::request("read").with_description("read the price"),
            Message::Ask(_, Ask::Set(price)) => MessageView::data(format!("set €{price}"))
                .with_description(format!("set the price to €{price}")),
            Message::Answer(_, Answer::Price(price)) => {
                MessageView::new("client-answer", format!("€{price}"))
                    .with_description(format!("the price is €{price}"))
            }
            Message::Answer(_, Answer::Done) => {
                MessageView::accept("OK").with_description("the write succeeded")
            }
            Message::Answer(_, Answer::Refused) => {
                MessageView::reject("error").with_description("the request is rejected")
            }
            Message::Which(_) => {
                MessageView::request("get price").with_description("a request for the stored price")
            }
            Message::Have(_, version) => MessageView::accept(format!("has €{}", version.price))
                .with_description(format!("the stored price is €{}", version.price)),
            Message::Store(_, version) => MessageView::data(format!("store €{}", version.price))
                .with_description(format!("store €{}, unless a newer price is stored", version.price)),
            Message::Stored(_) => MessageView::new("ack", "stored"),
        }
    }
}
