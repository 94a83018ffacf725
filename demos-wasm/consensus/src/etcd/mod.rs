//! etcd as its clients see it: revisions, resumable watches, compare-and-swap transactions, leases and compaction ([API
//! guarantees](https://etcd.io/docs/v3.6/learning/api_guarantees/), [data
//! model](https://etcd.io/docs/v3.6/learning/data_model/)).
//!
//! The [store](demos_parts::store) responds as etcd does, which `tests/coordination` verifies. [`node`] runs it on a
//! node, with a shop that watches it and desks that update it. `ghost` is the ghost state, and `scenarios` has the
//! guided runs.
//!
//! Simplifications:
//!
//! - The cluster is one node. Raft, which its members run, has its own demos.
//! - A watch is a long poll that the client renews after each response or timeout. A real watch is a gRPC stream, which
//!   the client library resumes from the next revision after a reconnect.
//! - A lease lasts 500 ms. Real TTLs are whole seconds.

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
use demos_engine::lesson::{FaultTool, Mission, Pace};
use demos_engine::options;
use demos_engine::prelude::Beat;
use demos_engine::scene::{Color, Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, Node as Place, NodeId, World};
use demos_engine::view::node_view::{Block, BlockState, MessageView, NodeStyle, NodeView};
use demos_parts::store::{Store, Version};
use ghost::GhostState;
use node::{Command, DESKS, Desk, Message, Node, PRICE, Raise, Rules, SHOP, STORE, Server, Shop, price};

/// The initial price.
const FIRST_PRICE: u32 = 10;

const RAISE: CommandId = CommandId::new("raise");
const OPEN: CommandId = CommandId::new("open");
const COMPACT: CommandId = CommandId::new("compact");

options! {
    struct Options {
        resume: bool = OptionSpec::rule("resume", "resume a watch from the revision after the last one received"),
        told: bool = OptionSpec::rule("told", "return an error when a watch asks for a compacted revision"),
        compare: bool = OptionSpec::rule("compare", "write the price only if it hasn’t changed since it was read (compare-and-swap)"),
        attach: bool = OptionSpec::rule("attach", "attach each client’s key to its lease"),
    }
}

/// The `etcd` demo.
#[derive(Debug, Clone)]
pub(crate) struct Etcd {
    rules: Rules,
}

impl Demo for Etcd {
    type Process = Node;
    type GhostState = GhostState;

    const INFO: Info = Info {
        id: "etcd",
        title: "etcd: revisions, watches and leases",
        summary: "Change a price while the shop is partitioned, compact the history, and see which events the shop receives. The cluster is \
                  drawn as one node, a watch is modeled as a repeated request, and leases are shortened to 500 ms.",
        source: "etcd documentation, API guarantees and data model",
    };
    const VERSION: u32 = 2;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const LABELS: &'static [OptionLabel] = &[
        Options::resume.label("Resume watches"),
        Options::told.label("Report compaction"),
        Options::compare.label("Compare-and-swap"),
        Options::attach.label("Attach keys to leases"),
    ];
    const NAMES: &'static [(NodeId, &'static str)] =
        &[(STORE, "etcd"), (SHOP, "shop"), (DESKS[0], "client 1"), (DESKS[1], "client 2")];
    const COLORS: &'static [(NodeId, Color)] =
        &[(DESKS[0], Color::Gold), (DESKS[1], Color::Blue), (SHOP, Color::Purple)];
    const MAIN_OPTION: Option<&'static str> = Some(Options::resume.name);
    const PACE: Pace = Pace::NORMAL.with_flight_time(600);
    const MAIN_REQUESTS: &'static [&'static str] = &["raise", "open", "compact"];
    const MAIN_FAULTS: &'static [FaultTool] =
        &[FaultTool::Crash, FaultTool::Partition, FaultTool::Pause, FaultTool::Drop];
    const MODEL: Model = Model {
        options: &[],
        bounds: Bounds {
            timeouts: [0; 4],
            crashes: 0,
            power_failures: 0,
            losses: 0,
            duplications: 0,
            in_flight: 3,
            ..Bounds::SMALL.with_requests(3)
        },
    };
    const HINTS: &'static [Hint] = &[
        Hint::for_rule(Options::resume.name)
            .with_faults(&[Fault::Request, Fault::Request, Fault::Isolate, Fault::Heal])
            .with_requests(&[RAISE]),
        Hint::for_rule(Options::told.name).with_faults(&[
            Fault::Request,
            Fault::Request,
            Fault::Isolate,
            Fault::Heal,
        ]),
        Hint::for_rule(Options::compare.name).with_faults(&[Fault::Request]).with_requests(&[RAISE]),
        Hint::for_rule(Options::attach.name)
            .with_faults(&[Fault::Request, Fault::Freeze])
            .with_requests(&[OPEN]),
    ];

    fn new(values: &Values) -> Self {
        let Options { resume, told, compare, attach } = Options::read(values);
        Self { rules: Rules { compare, resume, told, attach } }
    }

    fn world(&self) -> World<Node> {
        let mut store = Store::default();
        // A put without a lease can't fail.
        let _ = store.put(PRICE, FIRST_PRICE, None);

        let desks = DESKS.map(|_| Node::Desk(Desk::default()));
        let others = [Node::Server(self.rules, Server::new(store)), Node::Shop(self.rules, Shop::default())];
        World::new(others.into_iter().chain(desks))
    }

    fn requests(&self, world: &World<Node>, node: NodeId) -> Vec<(CommandId, String)> {
        match &world.node(node).process {
            Node::Server(..) => vec![(COMPACT, "Compact the history".to_owned())],
            Node::Desk(_) => vec![(RAISE, "Raise the price".to_owned()), (OPEN, "Register".to_owned())],
            Node::Shop(..) => Vec::new(),
        }
    }

    fn command(&self, node: NodeId, request: CommandId, _: u32) -> Option<Command> {
        match request {
            RAISE if node > SHOP => Some(Command::Raise),
            OPEN if node > SHOP => Some(Command::Open),
            COMPACT if node == STORE => Some(Command::Compact),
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
        scene::draw(self.rules, moment)
    }

    fn facts(&self, world: &World<Node>, _: &GhostState, _: Action, change: &Change<Node>) -> Vec<Fact> {
        scene::facts::of(world, change).into_iter().collect()
    }

    fn beats(&self, world: &World<Node>, _: &GhostState, action: Action, change: &Change<Node>) -> Vec<Beat> {
        Vec::from_iter(Step::of(world, action, change).as_ref().and_then(beats::beat))
    }

    fn status(&self, moment: &Moment<'_, Self>) -> Option<Beat> {
        beats::status(moment)
    }

    fn view(node: &Place<Node>) -> NodeView {
        let shown =
            |versions: &[Version]| price(versions).map_or("–".to_owned(), |(price, _)| price.to_string());

        match &node.process {
            Node::Server(_, Server { store, .. }) => {
                let price = shown(store.versions());
                let revision = store.revision();
                let view = NodeView::new(NodeStyle::Leading, format!("price €{price}, revision {revision}"));
                with_changes(view.durable("price", price).durable("revision", revision), store.versions())
            }
            Node::Shop(_, Shop { heard, .. }) => {
                let price = shown(heard);
                let view = NodeView::new(NodeStyle::Plain, format!("shows €{price}"));
                with_changes(view.volatile("price", price), heard)
            }
            Node::Desk(desk) => {
                let activity = if desk.raise == Raise::Idle { "" } else { "raising the price" };
                let style = if desk.raise == Raise::Idle { NodeStyle::Plain } else { NodeStyle::Busy };
                NodeView::new(style, activity).inside(if desk.is_open { "online" } else { "" })
            }
        }
    }

    fn message(message: &Message) -> MessageView {
        match message {
            Message::Get => MessageView::request("get price").with_description("read the price"),
            Message::Price(price, revision) => {
                MessageView::new("client-answer", format!("€{price}, rev {revision}"))
                    .with_description(format!("the price is €{price}, last modified at revision {revision}"))
            }
            Message::Set(price, read) => MessageView::data(format!("€{price} if rev {read}"))
                .with_description(format!(
                    "set the price to €{price} if it hasn’t changed since revision {read}"
                )),
            Message::Answer(true, _) => {
                MessageView::accept("OK").with_description("the transaction succeeded")
            }
            Message::Answer(false, read) => MessageView::reject("conflict").with_description(format!(
                "the transaction failed, because the price has changed since revision {read}"
            )),
            Message::Open => {
                MessageView::data("register").with_description("grant a lease and create this client’s key")
            }
            Message::Opened(lease) => MessageView::accept(format!("lease {lease}"))
                .with_description(format!("lease {lease} is granted")),
            Message::Alive(lease) => MessageView::new("beat", "keep-alive")
                .with_description(format!("keep-alive for lease {lease}")),
            Message::Expired(lease) => {
                MessageView::reject("lease expired").with_description(format!("lease {lease} has expired"))
            }
            Message::List => MessageView::request("list").with_description("list all keys"),
            Message::All(_, revision) => MessageView::new("sync", "all keys")
                .with_description(format!("all keys at revision {revision}")),
            Message::Watch(revision) if revision.0 == 0 => {
                MessageView::request("watch from now").with_description("watch from the current revision")
            }
            Message::Watch(revision) => MessageView::request(format!("watch from {revision}"))
                .with_description(format!("watch from revision {revision}")),
            Message::News(_, events, last) => {
                match events.first().map(|event| event.revision).filter(|first| first != last) {
                    Some(first) => MessageView::new("sync", format!("events {first}–{last}"))
                        .with_description(format!("watch events for revisions {first} to {last}")),
                    None => MessageView::new("sync", format!("event {last}"))
                        .with_description(format!("watch event for revision {last}")),
                }
            }
            Message::Compacted(_) => {
                MessageView::reject("compacted").with_description("the requested revision has been compacted")
            }
        }
    }
}

/// Adds a node's changes to its view, as blocks labeled with their revisions.
fn with_changes(mut view: NodeView, changes: &[Version]) -> NodeView {
    for change in changes {
        let what = change.value.as_ref().map_or("deleted".to_owned(), |value| format!("set to {value}"));
        view.log.push(Block {
            state: BlockState::Committed,
            label: change.revision.to_string(),
            words: format!("revision {}: {} {what}", change.revision, change.key),
            group: u32::from(change.key != PRICE),
        });
    }
    view
}
