//! Single-decree Paxos: servers agree on one value, whoever proposes what (Lamport, “Paxos Made Simple”, 2001, §2).
//!
//! Every server plays all three parts of the paper: it proposes what it is asked for, accepts or refuses what others propose, and
//! learns what was chosen. [`node`] is the protocol, [`votes`] what the invariants remember, `scenarios` the guided runs.
//!
//! What this leaves out: a log of many decisions (§3), and learners that ask what was chosen while they were down.

pub mod node;
mod scenarios;
#[cfg(test)]
mod tests;
pub mod votes;

use crate::explore::{Bounds, Fault, Hint, Model};
use crate::figure::{Demo, Info, Invariant, Liveness, OptionSpec, Scenario, Values};
use crate::lesson::Mission;
use crate::sim::{Action, Change, CommandId, Intervention, Link, Links, Node as Place, NodeId, World};
use crate::view::node_view::{Look, MessageView, NodeView};
use node::{Command, Message, Node, Rules, Value};
use votes::Votes;

/// What servers can be asked to propose.
const VALUES: [Value; 3] = ['a', 'b', 'c'];

/// The demo `paxos`.
#[derive(Debug, Clone)]
pub struct Paxos {
    servers: u8,
    rules: Rules,
}

const INVARIANTS: [Invariant<Node, Votes>; 3] = [
    Invariant::new("Agreement", "only a single value is chosen", "§2.1", |_, votes, _| votes.two_values()),
    Invariant::new("Validity", "only a value that was proposed is chosen", "§2.1", |_, votes, _| {
        votes.invented()
    }),
    Invariant::new(
        "Adherence to promises",
        "nobody accepts a ballot below one that it has promised",
        "§2.2, P1a",
        |_, votes, _| votes.broken_promise(),
    ),
];

/// Describes a server that is still proposing, or that has not learned the result.
fn unfinished(world: &World<Node>, _: &Votes, _: u64) -> Option<String> {
    world.servers().find_map(|id| match &world.node(id).process {
        node if node.requested().is_some() => Some(format!("{id} is still retrying its proposal")),
        node if node.chosen.is_none() => Some(format!("{id} has not learned a chosen value")),
        _ => None,
    })
}

impl Demo for Paxos {
    type Process = Node;
    type GhostState = Votes;

    const INFO: Info = Info {
        id: "paxos",
        title: "Paxos: one value, whoever proposes what",
        summary: "Let servers propose different values, crash them, hold their messages back, and try to get two values chosen.",
        source: "Lamport, Paxos Made Simple, 2001, §2",
    };
    const VERSION: u32 = 5;
    const OPTIONS: &'static [OptionSpec] = &[
        OptionSpec::integer("nodes", (3, 7, 3), "servers that decide together"),
        OptionSpec::rule(
            "adopt",
            "propose the value of the highest ballot that anybody has accepted (§2.2, P2c)",
        ),
        OptionSpec::rule("promise", "refuse a ballot that is lower than one promised (§2.2, P1a)"),
        OptionSpec::rule("durable", "write promises to disk before answering (§2.5)"),
        OptionSpec::choice(
            "retry",
            &["random", "fixed"],
            "how long a proposer waits before it tries again: a random time, or always 80 ms (§2.4)",
        ),
    ];
    const CARDS: bool = true;
    const MODEL: Model = Model { options: &[], bounds: Bounds { asks: 2, timeouts: [0; 4], ..Bounds::FEW } };
    const HINTS: &'static [Hint] = &[Hint {
        rule: "durable",
        options: &[],
        harms: &[
            Fault::Request,
            Fault::Request,
            Fault::Reboot,
            Fault::Reboot,
            Fault::Isolate,
            Fault::Deliver,
        ],
        asks: &[],
        clock_max: 0,
        ..Hint::NONE
    }];

    fn new(values: &Values) -> Self {
        Self {
            servers: u8::try_from(values.get("nodes")).unwrap_or(3),
            rules: Rules {
                adopt: values.is_on("adopt"),
                promise: values.is_on("promise"),
                durable: values.is_on("durable"),
                backoff: values.get("retry") == 0,
            },
        }
    }

    fn world(&self) -> World<Node> {
        World::new(NodeId::all(self.servers).map(|_| Node::new(self.rules)))
    }

    /// Two ways are always shorter than three, so a rival who asks at once overtakes the request for votes.
    fn links(&self) -> Links {
        Links::mesh(self.world().roster(), &Link::new(16..=23))
    }

    fn asks(&self, _: &World<Node>, _: NodeId) -> Vec<(CommandId, String)> {
        VALUES.map(|value| (CommandId::new(&value.to_string()), format!("Propose {value}"))).to_vec()
    }

    fn command(&self, _: NodeId, ask: CommandId, _: u32) -> Option<Command> {
        let value = ask.as_str().parse().ok()?;
        VALUES.contains(&value).then_some(Command::Propose(value))
    }

    fn invariants() -> &'static [Invariant<Node, Votes>] {
        &INVARIANTS
    }

    /// With a fixed retry delay, competing proposers can preempt each other forever: the livelock of §2.4.
    fn liveness(&self) -> Option<Liveness<Node, Votes>> {
        let claim = "every proposal completes and every server learns the chosen value";
        let propose = |_: &World<Node>| vec![Intervention::Request(NodeId(0), CommandId::new("a"))];
        self.rules.backoff.then(|| Liveness::new(claim, 10_000, unfinished).after(propose))
    }

    fn observe(votes: &mut Votes, world: &World<Node>, _: Action, change: &Change<Node>) {
        votes.observe(world, change);
    }

    fn scenarios() -> &'static [Scenario<Node, Votes>] {
        scenarios::ALL
    }

    fn missions() -> &'static [Mission<Node, Votes>] {
        scenarios::MISSIONS
    }

    fn view(node: &Place<Node>) -> NodeView {
        let Node { disk, chosen, .. } = &node.process;
        let value = |value: Option<Value>| value.map_or("–".to_owned(), String::from);
        let (look, caption) = match (node.process.attempt(), *chosen) {
            (Some((ballot, value)), _) => (Look::Busy, format!("{value}, ballot {ballot}")),
            (None, Some(chosen)) => (Look::Leading, format!("{chosen} is chosen")),
            (None, None) => (Look::Plain, String::new()),
        };
        let accepted = disk.accepted.map(|(_, value)| value);
        NodeView::new(look, caption)
            .inside(accepted.map_or(String::new(), |value| format!("has {value}")))
            .stores("promised", disk.promised)
            .stores("accepted", value(accepted))
            .stores("in ballot", disk.accepted.map_or("–".to_owned(), |(ballot, _)| ballot.to_string()))
            .knows("chosen", value(*chosen))
    }

    fn message(message: &Message) -> MessageView {
        match message {
            Message::Prepare(ballot) => MessageView::asks(format!("promise {ballot}?"))
                .meaning(format!("will you accept nothing below ballot {ballot}?")),
            Message::Promise(ballot, None) => MessageView::agrees("yes")
                .meaning(format!("a promise for ballot {ballot}; nothing accepted so far")),
            Message::Promise(ballot, Some((earlier, value))) => MessageView::agrees(format!(
                "yes, has {value}"
            ))
            .meaning(format!("a promise for ballot {ballot}; {value} was accepted in ballot {earlier}")),
            Message::Accept(ballot, value) => MessageView::carries(format!("accept {value}?"))
                .meaning(format!("accept {value} in ballot {ballot}")),
            Message::Accepted(ballot) => {
                MessageView::agrees("accepted").meaning(format!("accepted in ballot {ballot}"))
            }
            Message::Refused { promised, .. } => {
                MessageView::refuses("too low").meaning(format!("refused: ballot {promised} was promised"))
            }
            Message::Chosen(value) => {
                MessageView::new("sync", format!("{value}!")).meaning(format!("{value} is chosen"))
            }
        }
    }
}
