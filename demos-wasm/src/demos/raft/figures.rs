//! The three demos made of Raft: one cluster, seen from elections, from the log, and from membership.

use std::marker::PhantomData;
use std::rc::Rc;

use super::client::Client;
use super::config::{Additions, Config, Reads, Rules, Transition};
use super::configuration::{Configuration, Servers};
use super::log::{Entry, Payload, Term};
use super::member::{Command, Member};
use super::message::Message;
use super::safety::GhostState;
use super::server::Server;
use super::{asks, invariants, liveness, scenarios, view};
use crate::explore::{Bounds, Fault, Hint, Model};
use crate::figure::{Demo, Info, Invariant, Liveness, OptionKind, OptionSpec, Scenario, Values};
use crate::narration;
use crate::sim::{Action, Change, CommandId, Intervention, Link, Links, Node, NodeId, TimerId, World};
use crate::view::diagram::Lane;
use crate::view::node_view::{MessageView, NodeView};

/// A guided run of a Raft cluster.
pub(super) type Run = Scenario<Member, GhostState>;

/// What sets one of the demos apart.
pub trait Subject: Clone + Sync + 'static {
    /// Name, title, summary, source.
    const INFO: Info;
    /// What can be set.
    const OPTIONS: &'static [OptionSpec];
    /// Its guided runs.
    const SCENARIOS: &'static [Scenario<Member, GhostState>];
    /// What readers can try to bring about.
    const MISSIONS: &'static [scenarios::Mission] = &[];
    /// What must hold.
    const INVARIANTS: &'static [Invariant<Member, GhostState>];
    /// The small version of which every state can be visited.
    const MODEL: Model;
    /// Where a random search finds what its rules prevent.
    const HINTS: &'static [Hint];
    /// Whether configurations are shown, and can be changed.
    const MEMBERSHIP: bool;
}

/// Elections and the log that they protect.
#[derive(Debug, Clone)]
pub struct Election;
/// Replication, commitment, clients and their reads.
#[derive(Debug, Clone)]
pub struct Replication;
/// Configurations, learners, snapshots.
#[derive(Debug, Clone)]
pub struct Membership;

/// The demo `raft-election`.
pub type RaftElection = RaftDemo<Election>;
/// The demo `raft-log`.
pub type RaftLog = RaftDemo<Replication>;
/// The demo `raft-membership`.
pub type RaftMembership = RaftDemo<Membership>;

/// A cluster of Raft servers and their clients, and its network.
#[derive(Debug, Clone)]
pub struct RaftDemo<S> {
    config: Rc<Config>,
    clients: u8,
    link: Link,
    /// Servers start with the logs of the paper's figure 7.
    figure_7: bool,
    subject: PhantomData<fn() -> S>,
}

const fn measure(
    name: &'static str,
    range: (i64, i64, i64),
    unit: &'static str,
    summary: &'static str,
) -> OptionSpec {
    OptionSpec { unit, ..OptionSpec::integer(name, range, summary) }
}

const fn addition(name: &'static str, summary: &'static str) -> OptionSpec {
    OptionSpec { kind: OptionKind::Flag { default: false }, ..OptionSpec::rule(name, summary) }
}

const TIMEOUT: OptionSpec = measure("timeout", (50, 5_000, 150), "ms", "shortest election timeout");
const SPREAD: OptionSpec =
    measure("spread", (0, 1_000, 150), "ms", "how much longer a timeout may be drawn; 0 makes all equal");
const HEARTBEAT: OptionSpec =
    measure("heartbeat", (10, 500, 50), "ms", "time between two heartbeats of a leader");
const LATENCY: OptionSpec = measure("latency", (1, 200, 10), "ms", "shortest one-way delay of a message");
const JITTER: OptionSpec = measure("jitter", (0, 200, 10), "ms", "how much longer a message may take");
const LOSS: OptionSpec = measure("loss", (0, 90, 0), "%", "messages lost on the way");
const PRE_VOTE: OptionSpec =
    addition("pre-vote", "ask whether one could win before raising the term (dissertation §9.6)");
const CHECK_QUORUM: OptionSpec =
    addition("check-quorum", "a leader that hears no majority steps down (dissertation §6.2)");
const NO_OP: OptionSpec = addition(
    "no-op",
    "a new leader begins its term with an empty entry (§8); always so where reads aren’t in the log",
);
const ONE_VOTE: OptionSpec = OptionSpec::rule("one-vote", "a server votes once a term (§5.2)");
const VOTE_DURABLE: OptionSpec = OptionSpec::rule(
    "vote-durable",
    "term and vote are forced to disk before the vote is sent (figure 2; dissertation §3.8)",
);
const UP_TO_DATE: OptionSpec =
    OptionSpec::rule("up-to-date", "a voter refuses a candidate with an older log (§5.4.1)");
const CONSISTENCY: OptionSpec = OptionSpec::rule(
    "consistency-check",
    "a follower refuses entries that don’t follow on from its own (§5.3)",
);
const COMMIT_RULE: OptionSpec =
    OptionSpec::rule("commit-rule", "commit only entries of the leader’s own term by counting (§5.4.2)");
const CONFIRMATION: OptionSpec = OptionSpec::rule(
    "read-confirmation",
    "a leader makes sure that it still leads before it answers a read (dissertation §6.4)",
);
const DEDUPLICATION: OptionSpec =
    OptionSpec::rule("session-dedup", "a request asked twice is applied once (dissertation §6.3)");
const LEASE_BOUND: OptionSpec =
    OptionSpec::rule("lease-bound", "a lease is shorter by what clocks may drift (dissertation §6.4.1)");
const STAY_WITH_LEADER: OptionSpec = OptionSpec::rule(
    "stay-with-leader",
    "who hears its leader votes for no other, even in a term that it knows already (dissertation §4.2.3, §6.4.1)",
);
const MEMBERSHIP_RULE: OptionSpec = OptionSpec::rule(
    "membership-rule",
    "a leader commits an entry of its own term before it changes the members (Ongaro, 2015)",
);

/// The place of [`Timer::Election`](super::member::Timer::Election) among a member's timers.
const ELECTION: TimerId = TimerId(0);

/// Two elections and a heartbeat; a request and a crash. With all rules in force Raft's writes are durable, and what is lost might
/// as well stay under way. Without `vote-durable`, and where a rule is about two requests or a retry, there is nothing to find here.
const BOUNDS: Bounds = Bounds {
    timeouts: [2, 1, 0, 0],
    asks: 1,
    crashes: 1,
    power_failures: 0,
    losses: 0,
    duplications: 0,
    in_flight: 4,
};

const PAPER: &str = "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014";

impl Subject for Election {
    const INFO: Info = Info {
        id: "raft-election",
        title: "Raft: elections and the log",
        summary: "Crash servers, cut links and write, and watch a cluster choose a leader and keep its promises.",
        source: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014, §5",
    };
    const OPTIONS: &'static [OptionSpec] = &[
        OptionSpec::integer("nodes", (3, 7, 5), "servers in the cluster"),
        TIMEOUT,
        SPREAD,
        HEARTBEAT,
        LATENCY,
        JITTER,
        LOSS,
        ONE_VOTE,
        VOTE_DURABLE,
        UP_TO_DATE,
        CONSISTENCY,
        COMMIT_RULE,
        PRE_VOTE,
        CHECK_QUORUM,
        NO_OP,
    ];
    const SCENARIOS: &'static [Run] = scenarios::ELECTION;
    const MISSIONS: &'static [scenarios::Mission] = scenarios::ELECTION_MISSIONS;
    const INVARIANTS: &'static [Invariant<Member, GhostState>] = invariants::FIGURE_3;
    const MODEL: Model = Model { options: &[("nodes", 3)], bounds: BOUNDS };
    const HINTS: &'static [Hint] = &[];
    const MEMBERSHIP: bool = false;
}

impl Subject for Replication {
    const INFO: Info = Info {
        id: "raft-log",
        title: "Raft: the log and its clients",
        summary: "Write and read through a real client, break what you like, and see whether every answer can be explained.",
        source: PAPER,
    };
    const OPTIONS: &'static [OptionSpec] = &[
        OptionSpec::integer("nodes", (3, 7, 3), "servers in the cluster"),
        OptionSpec::integer("clients", (1, 3, 2), "clients"),
        OptionSpec::choice("start", &["empty", "figure-7"], "the logs that servers start with"),
        OptionSpec::choice("reads", &["log", "index", "lease"], "how reads are answered (dissertation §6.4)"),
        measure("retry", (20, 5_000, 200), "ms", "how long a client waits before it asks again"),
        OptionSpec::integer("tries", (1, 9, 5), "how often a client asks before it gives up"),
        TIMEOUT,
        SPREAD,
        HEARTBEAT,
        LATENCY,
        JITTER,
        LOSS,
        CONSISTENCY,
        COMMIT_RULE,
        CONFIRMATION,
        DEDUPLICATION,
        LEASE_BOUND,
        STAY_WITH_LEADER,
        PRE_VOTE,
        CHECK_QUORUM,
        NO_OP,
    ];
    const SCENARIOS: &'static [Run] = scenarios::LOG;
    const MISSIONS: &'static [scenarios::Mission] = scenarios::LOG_MISSIONS;
    const INVARIANTS: &'static [Invariant<Member, GhostState>] = invariants::WITH_CLIENTS;
    const MODEL: Model = Model { options: &[("nodes", 3), ("clients", 2)], bounds: BOUNDS };
    const HINTS: &'static [Hint] = &[
        // An old leader and a client beside it, cut off from the new leader and another client.
        Hint {
            rule: "read-confirmation",
            options: &[("reads", 1), ("no-op", 1)],
            harms: &[Fault::Request, Fault::Request, Fault::Request, Fault::Split],
            asks: &[asks::WRITE, asks::READ],
            clock_max: 0,
            ..Hint::NONE
        },
        // Clients that lose patience before an answer can come, and ask again.
        Hint {
            rule: "session-dedup",
            options: &[("reads", 1), ("retry", 20)],
            harms: &[Fault::Request, Fault::Lose, Fault::Duplicate],
            asks: &[asks::WRITE, asks::READ],
            clock_max: 0,
            ..Hint::NONE
        },
        // As for reads by rounds; and clocks as different as leases allow for. The slower the clocks, and the faster the network,
        // the longer is the time in which the old lease and a new leader overlap.
        Hint {
            rule: "lease-bound",
            options: &[
                ("reads", 2),
                ("clients", 3),
                ("no-op", 1),
                ("timeout", 5_000),
                ("spread", 100),
                ("heartbeat", 500),
                ("latency", 1),
                ("jitter", 0),
                ("retry", 50),
                ("tries", 9),
            ],
            harms: &[
                Fault::Request,
                Fault::Request,
                Fault::Request,
                Fault::Request,
                Fault::Request,
                Fault::Request,
                Fault::Split,
            ],
            asks: &[asks::WRITE, asks::READ],
            clock_max: 110,
            ..Hint::NONE
        },
        // Two that stand at once, so that the one who follows the other has asked for votes, too. Its request reaches a third when
        // that one stands, cut off from the leader, and the refusal tells it the term before the third's own request arrives.
        Hint {
            rule: "stay-with-leader",
            options: &[
                ("reads", 2),
                ("clients", 2),
                ("no-op", 1),
                ("timeout", 1_000),
                ("spread", 100),
                ("heartbeat", 500),
                ("latency", 10),
                ("jitter", 0),
                ("retry", 100),
                ("tries", 9),
            ],
            harms: &[Fault::Habit, Fault::Habit, Fault::Habit, Fault::Habit, Fault::Habit, Fault::Bridge],
            asks: &[asks::WRITE, asks::READ],
            clock_max: 100,
            late: 60,
            echoes: 0,
            late_after: Some(ELECTION),
            opening: &[
                Intervention::Hurry(NodeId(0), Some(ELECTION)),
                Intervention::Hurry(NodeId(1), Some(ELECTION)),
            ],
            stretch_max: 10,
        },
    ];
    const MEMBERSHIP: bool = false;
}

impl Subject for Membership {
    const INFO: Info = Info {
        id: "raft-membership",
        title: "Raft: changing the members",
        summary: "Add and remove servers while the cluster works, one at a time or by joint consensus, and let logs become snapshots.",
        source: "Ongaro, Consensus: Bridging Theory and Practice, 2014, chapters 4 and 5",
    };
    const OPTIONS: &'static [OptionSpec] = &[
        OptionSpec::integer("nodes", (3, 7, 5), "servers there are, members or not"),
        OptionSpec::integer("members", (1, 7, 3), "members at the start"),
        OptionSpec::choice(
            "change",
            &["single", "joint"],
            "one server at a time, or joint consensus (§6; dissertation §4.1)",
        ),
        measure(
            "snapshot",
            (0, 50, 0),
            "entries",
            "after how many applied entries a server takes a snapshot; 0: never",
        ),
        TIMEOUT,
        SPREAD,
        HEARTBEAT,
        LATENCY,
        JITTER,
        LOSS,
        MEMBERSHIP_RULE,
        COMMIT_RULE,
        PRE_VOTE,
        CHECK_QUORUM,
        NO_OP,
    ];
    const SCENARIOS: &'static [Run] = scenarios::MEMBERSHIP;
    const MISSIONS: &'static [scenarios::Mission] = scenarios::MEMBERSHIP_MISSIONS;
    const INVARIANTS: &'static [Invariant<Member, GhostState>] = invariants::WITH_QUORUMS;
    const MODEL: Model = Model { options: &[("nodes", 5), ("members", 3)], bounds: BOUNDS };
    const HINTS: &'static [Hint] = &[
        // Leaders that are asked for another configuration and cut off with it.
        Hint {
            rule: "membership-rule",
            options: &[("check-quorum", 0)],
            harms: &[Fault::AskAndIsolate, Fault::AskAndIsolate, Fault::Hurry, Fault::Split],
            asks: &[
                CommandId::new("add-S4"),
                CommandId::new("add-S5"),
                CommandId::new("remove-S1"),
                CommandId::new("remove-S2"),
                CommandId::new("remove-S3"),
            ],
            clock_max: 0,
            ..Hint::NONE
        },
        // Writes alone: as figure 8.
        Hint {
            rule: "commit-rule",
            options: &[("nodes", 3), ("members", 3), ("no-op", 0), ("check-quorum", 0)],
            harms: &[Fault::AskAndIsolate, Fault::AskAndIsolate, Fault::Hurry, Fault::Split],
            asks: &[asks::WRITE],
            clock_max: 0,
            ..Hint::NONE
        },
    ];
    const MEMBERSHIP: bool = true;
}

impl<S: Subject> Demo for RaftDemo<S> {
    type Process = Member;
    type GhostState = GhostState;

    const INFO: Info = S::INFO;
    // One for all three: they play the same servers and clients.
    const VERSION: u32 = 3;
    const OPTIONS: &'static [OptionSpec] = S::OPTIONS;
    /// Of elections, heartbeats and retries.
    const TIMERS_SHOWN: u8 = 3;
    const STATE: &'static str =
        "State of every server. A log entry reads term·write; a filled one is known to be committed.";

    const MODEL: Model = S::MODEL;
    const HINTS: &'static [Hint] = S::HINTS;

    fn new(values: &Values) -> Self {
        let (config, clients, link) = set_up(values);
        let figure_7 = values.is_on("start");
        Self { config: Rc::new(config), clients, link, figure_7, subject: PhantomData }
    }

    fn world(&self) -> World<Member> {
        let server = |id: NodeId| {
            let mut server = Server::new(id, self.config.clone());
            if let (true, Some(terms)) = (self.figure_7, FIGURE_7.get(id.index())) {
                server.persistent.current_term = Term(7);
                for term in *terms {
                    server.persistent.log.append(Entry { term: Term(*term), payload: Payload::NoOp });
                }
            }
            Member::Server(server)
        };
        let client = |place| Member::Client(Client::new(NodeId::client(place), self.config.clone()));
        World::with_clients(NodeId::all(self.config.servers).map(server), (0..self.clients).map(client))
    }

    fn links(&self) -> Links {
        Links::mesh(self.world().roster(), &self.link)
    }

    fn asks(&self, world: &World<Member>, node: NodeId) -> Vec<(CommandId, String)> {
        asks::possible(world, node, S::MEMBERSHIP)
    }

    fn command(&self, _: NodeId, ask: CommandId, number: u32) -> Option<Command> {
        asks::command(ask, number)
    }

    fn invariants() -> &'static [Invariant<Member, GhostState>] {
        S::INVARIANTS
    }

    fn undecided(ghost: &GhostState) -> Option<(usize, String)> {
        invariants::undecided(ghost, S::INVARIANTS)
    }

    fn liveness(&self) -> Option<Liveness<Member, GhostState>> {
        liveness::property(&self.config, &self.link, S::MEMBERSHIP)
    }

    fn observe(ghost: &mut GhostState, world: &World<Member>, _: Action, change: &Change<Member>) {
        ghost.observe(world, change);
    }

    fn scenarios() -> &'static [Run] {
        S::SCENARIOS
    }

    fn missions() -> &'static [scenarios::Mission] {
        S::MISSIONS
    }

    fn narrate(&self, _: &World<Member>, action: Action, change: &Change<Member>) -> String {
        match action {
            Action::Crash(id) if !id.is_client() => {
                format!("{id} crashes. Its term, vote and log stay on disk; the rest is gone.")
            }
            Action::Wipe(id) => format!("{id} gets an empty disk: its vote, its term and its log are gone."),
            _ => narration::sentence(action, change, Self::tell),
        }
    }

    fn describe(&self, world: &World<Member>) -> String {
        view::describe(world)
    }

    fn view(node: &Node<Member>) -> NodeView {
        view::node(node, S::MEMBERSHIP)
    }

    fn view_after_step(ghost: &GhostState, node: &Node<Member>) -> NodeView {
        match node.process.server() {
            Some(server) if ghost.erased().server == Some(server.id) => {
                view::with_erased(Self::view(node), ghost.erased(), server.log())
            }
            Some(_) | None => Self::view(node),
        }
    }

    fn lane(node: &Node<Member>) -> Lane {
        view::lane(node)
    }

    fn message(message: &Message) -> MessageView {
        view::message(message)
    }
}

/// The terms of the entries of figure 7: the leader of term 8, then (a) to (f).
const FIGURE_7: [&[u32]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/// What options mean. One that a demo doesn't have reads as 0, and as on if it is a rule.
fn set_up(values: &Values) -> (Config, u8, Link) {
    let number = |name: &str| u64::try_from(values.get(name)).unwrap_or(0);
    let small = |name: &str, without: u8| {
        u8::try_from(values.find(name).unwrap_or(i64::from(without))).unwrap_or(without)
    };
    let rule = |name: &str| values.find(name) != Some(0);
    let (servers, timeout, latency) = (small("nodes", 5), number("timeout"), number("latency"));
    let members = small("members", servers).min(servers);
    let retry = values.find("retry").map_or(200, |_| number("retry"));
    let config = Config {
        first_configuration: Configuration::of(Servers::first(members)),
        election_timeout: timeout..=timeout + number("spread"),
        heartbeat_interval: number("heartbeat"),
        reads: match values.get("reads") {
            1 => Reads::Index,
            2 => Reads::Lease,
            _ => Reads::Log,
        },
        transition: if values.is_on("change") {
            Transition::JointConsensus
        } else {
            Transition::SingleServer
        },
        snapshot_after: u32::from(small("snapshot", 0)),
        retry_after: retry..=retry,
        tries: small("tries", 5),
        rules: Rules {
            one_vote_per_term: rule("one-vote"),
            vote_is_durable: rule("vote-durable"),
            up_to_date_check: rule("up-to-date"),
            consistency_check: rule("consistency-check"),
            commit_current_term_only: rule("commit-rule"),
            commit_before_change: rule("membership-rule"),
            read_confirmation: rule("read-confirmation"),
            session_deduplication: rule("session-dedup"),
            lease_drift_bound: rule("lease-bound"),
            promise_outlasts_term: rule("stay-with-leader"),
        },
        additions: Additions {
            pre_vote: values.is_on("pre-vote"),
            check_quorum: values.is_on("check-quorum"),
            no_op: values.is_on("no-op"),
        },
        ..Config::new(servers)
    };
    let link = Link::new(latency..=latency + number("jitter")).losing(small("loss", 0));
    (config, small("clients", 0), link)
}
