//! The options of the three Raft demos. Each demo offers a different subset, so the options are constants instead of
//! fields of one struct.

use super::node::config::{Additions, Config, Reads, Rules, Transition};
use super::node::configuration::{Configuration, Servers};
use demos_engine::choices;
use demos_engine::figure::{OptionKind, OptionLabel, OptionSpec, Values};
use demos_engine::options::OptionValue;
use demos_engine::sim::Link;

choices! {
    /// The logs that the servers start with.
    pub(super) enum Start {
        /// Empty logs.
        Empty = "empty",
        /// The logs of Figure 7 in the paper.
        Figure7 = "figure-7",
    }
}

/// An integer option with a unit. `range` holds its minimum, maximum, and default.
const fn measure(
    name: &'static str,
    range: (i64, i64, i64),
    unit: &'static str,
    summary: &'static str,
) -> OptionSpec {
    OptionSpec::integer(name, range, summary).with_unit(unit)
}

/// A flag for an optional extension, which is off by default.
const fn addition(name: &'static str, summary: &'static str) -> OptionSpec {
    OptionSpec { kind: OptionKind::Flag { default: false }, ..OptionSpec::rule(name, summary) }
}

pub(super) const TIMEOUT: OptionSpec = measure("timeout", (50, 5_000, 150), "ms", "minimum election timeout");
pub(super) const SPREAD: OptionSpec = measure(
    "spread",
    (0, 1_000, 150),
    "ms",
    "maximum random time added to each election timeout; 0 makes all timeouts equal",
);
pub(super) const HEARTBEAT: OptionSpec = measure("heartbeat", (10, 500, 50), "ms", "heartbeat interval");
pub(super) const LATENCY: OptionSpec =
    measure("latency", (1, 200, 10), "ms", "minimum one-way network delay");
pub(super) const JITTER: OptionSpec =
    measure("jitter", (0, 200, 10), "ms", "maximum random extra network delay");
pub(super) const LOSS: OptionSpec = measure("loss", (0, 90, 0), "%", "message loss rate");
pub(super) const PRE_VOTE: OptionSpec = addition(
    "pre-vote",
    "with PreVote, a server checks that it could win before it starts a new term (Raft dissertation, §9.6)",
);
pub(super) const CHECK_QUORUM: OptionSpec = addition(
    "check-quorum",
    "with CheckQuorum, a leader steps down when it loses contact with a majority (Raft dissertation, §6.2)",
);
pub(super) const NO_OP: OptionSpec = addition(
    "no-op",
    "a new leader appends a no-op entry (Raft paper, §8); always on for ReadIndex and lease reads",
);
pub(super) const REMEMBER_LEADER: OptionSpec = addition(
    "remember-leader",
    "a client sends its next request to the server that answered its last, instead of the one that it tried last",
);
pub(super) const ONE_VOTE: OptionSpec =
    OptionSpec::rule("one-vote", "a server votes at most once per term (Raft paper, §5.2)");
pub(super) const VOTE_DURABLE: OptionSpec = OptionSpec::rule(
    "vote-durable",
    "a server syncs its term and vote to disk before it replies (Raft paper, Figure 2; Raft dissertation, §3.8)",
);
pub(super) const UP_TO_DATE: OptionSpec = OptionSpec::rule(
    "up-to-date",
    "a server denies its vote to a candidate whose log is less up to date than its own (Raft paper, §5.4.1)",
);
pub(super) const CONSISTENCY: OptionSpec = OptionSpec::rule(
    "consistency-check",
    "a follower rejects new entries unless the preceding entry matches (Raft paper, §5.3)",
);
pub(super) const COMMIT_RULE: OptionSpec = OptionSpec::rule(
    "commit-rule",
    "a leader commits an entry by counting replicas only if the entry is from the current term (Raft paper, §5.4.2)",
);
pub(super) const CONFIRMATION: OptionSpec = OptionSpec::rule(
    "read-confirmation",
    "a leader confirms its leadership before it serves a read (Raft dissertation, §6.4)",
);
pub(super) const DEDUPLICATION: OptionSpec =
    OptionSpec::rule("session-dedup", "a retried request is applied only once (Raft dissertation, §6.3)");
pub(super) const LEASE_BOUND: OptionSpec = OptionSpec::rule(
    "lease-bound",
    "leases are shortened to allow for clock drift (Raft dissertation, §6.4.1)",
);
pub(super) const STAY_WITH_LEADER: OptionSpec = OptionSpec::rule(
    "stay-with-leader",
    "with CheckQuorum or lease reads, a server that has recently heard from its leader ignores vote requests, \
     even after it learns of a later term (Raft dissertation, §4.2.3, §6.4.1)",
);
pub(super) const MEMBERSHIP_RULE: OptionSpec = OptionSpec::rule(
    "membership-rule",
    "a leader commits an entry from its own term before it changes the membership (Ongaro, 2015)",
);

pub(super) const NODES: OptionSpec = OptionSpec::integer("nodes", (3, 7, 5), "number of servers");
pub(super) const LOG_NODES: OptionSpec = OptionSpec::integer(NODES.name, (3, 7, 3), NODES.summary);
pub(super) const MEMBERSHIP_NODES: OptionSpec =
    OptionSpec { summary: "number of servers, including non-members", ..NODES };
pub(super) const CLIENTS: OptionSpec = OptionSpec::integer("clients", (1, 3, 2), "number of clients");
pub(super) const START: OptionSpec =
    OptionSpec::choice("start", Start::NAMES, "the logs that the servers start with");
pub(super) const READS: OptionSpec = OptionSpec::choice(
    "reads",
    Reads::NAMES,
    "how reads are served: through the log, with ReadIndex, or under a lease (Raft dissertation, §6.4)",
);
pub(super) const RETRY: OptionSpec =
    measure("retry", (20, 5_000, 200), "ms", "client timeout before a retry");
pub(super) const TRIES: OptionSpec =
    OptionSpec::integer("tries", (1, 9, 5), "maximum number of attempts per request");
pub(super) const MEMBERS: OptionSpec = OptionSpec::integer("members", (1, 7, 3), "initial number of members");
pub(super) const CHANGE: OptionSpec = OptionSpec::choice(
    "change",
    Transition::NAMES,
    "single-server changes or joint consensus (Raft paper, §6; Raft dissertation, §4.1)",
);
pub(super) const SNAPSHOT: OptionSpec = measure(
    "snapshot",
    (0, 50, 0),
    "entries",
    "number of applied entries that triggers a snapshot; 0 disables snapshots",
);

/// The labels of the options of all three demos.
pub(super) const LABELS: &[OptionLabel] = &[
    TIMEOUT.label("Election timeout"),
    SPREAD.label("Timeout randomization"),
    HEARTBEAT.label("Heartbeat interval"),
    LATENCY.label("Latency"),
    JITTER.label("Jitter"),
    LOSS.label("Message loss"),
    PRE_VOTE.label("PreVote"),
    CHECK_QUORUM.label("CheckQuorum"),
    NO_OP.label("No-op entry"),
    REMEMBER_LEADER.label("Clients remember the leader"),
    ONE_VOTE.label("One vote per term"),
    VOTE_DURABLE.label("Durable votes"),
    UP_TO_DATE.label("Election restriction"),
    CONSISTENCY.label("Consistency check"),
    COMMIT_RULE.label("Commit rule"),
    CONFIRMATION.label("Read confirmation"),
    DEDUPLICATION.label("Deduplicate retries"),
    LEASE_BOUND.label("Clock drift margin"),
    STAY_WITH_LEADER.label("Leader stickiness (needs CheckQuorum or a lease)"),
    MEMBERSHIP_RULE.label("Commit before reconfiguring"),
    NODES.label("Servers"),
    CLIENTS.label("Clients"),
    START.label_choices("Initial logs", &["Empty", "Figure 7"]),
    READS.label_choices("Read method", &["Through the log", "ReadIndex", "Leader lease"]),
    RETRY.label("Client timeout"),
    TRIES.label("Attempts"),
    MEMBERS.label("Initial members"),
    CHANGE.label_choices("Membership changes", &["Single-server", "Joint consensus"]),
    SNAPSHOT.label("Snapshot threshold"),
];

/// Returns the value of an option, or its default if the demo does not offer the option.
pub(super) fn read<T: OptionValue>(values: &Values, spec: OptionSpec) -> T {
    T::from_number(values.find(spec.name).unwrap_or(spec.kind.default()))
}

/// Returns the number of clients. Only `raft-log` has clients.
pub(super) fn clients(values: &Values) -> u8 {
    values.find(CLIENTS.name).map_or(0, u8::from_number)
}

/// Builds the network link used between every pair of nodes from the latency, jitter and loss options.
pub(super) fn link(values: &Values) -> Link {
    let latency: u64 = read(values, LATENCY);
    let jitter: u64 = read(values, JITTER);
    Link::new(latency..=latency + jitter).with_loss(read(values, LOSS))
}

/// Builds the static configuration that all nodes share from the option values.
pub(super) fn config(values: &Values) -> Config {
    let servers: u8 = read(values, NODES);
    let members = values.find(MEMBERS.name).map_or(servers, u8::from_number).min(servers);
    let timeout: u64 = read(values, TIMEOUT);
    let spread: u64 = read(values, SPREAD);
    let retry: u64 = read(values, RETRY);

    Config {
        first_configuration: Configuration::of(Servers::first(members)),
        election_timeout: timeout..=timeout + spread,
        heartbeat_interval: read(values, HEARTBEAT),
        reads: read(values, READS),
        transition: read(values, CHANGE),
        snapshot_after: read(values, SNAPSHOT),
        retry_after: retry..=retry,
        tries: read(values, TRIES),
        remembers_leader: read(values, REMEMBER_LEADER),
        rules: Rules {
            one_vote_per_term: read(values, ONE_VOTE),
            vote_is_durable: read(values, VOTE_DURABLE),
            up_to_date_check: read(values, UP_TO_DATE),
            consistency_check: read(values, CONSISTENCY),
            commit_current_term_only: read(values, COMMIT_RULE),
            commit_before_change: read(values, MEMBERSHIP_RULE),
            read_confirmation: read(values, CONFIRMATION),
            session_deduplication: read(values, DEDUPLICATION),
            lease_drift_bound: read(values, LEASE_BOUND),
            promise_outlasts_term: read(values, STAY_WITH_LEADER),
        },
        additions: Additions {
            pre_vote: read(values, PRE_VOTE),
            check_quorum: read(values, CHECK_QUORUM),
            no_op: read(values, NO_OP),
        },
        ..Config::new(servers)
    }
}
