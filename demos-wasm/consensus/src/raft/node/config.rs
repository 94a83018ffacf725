//! A cluster's static configuration: timeouts, modes, safety rules, and extensions.

use std::hash::{Hash, Hasher};
use std::ops::RangeInclusive;

use super::configuration::{Configuration, Servers};
use demos_engine::choices;

/// The safety rules. Each can be disabled to show why it is needed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Rules {
    /// Whether a server votes for at most one candidate per term (§5.2).
    pub one_vote_per_term: bool,
    /// Whether a server makes its term and vote durable before it responds (§5.2; figure 2, "Persistent state").
    /// Without this rule, the term and vote are written but can be lost in a power failure.
    pub vote_is_durable: bool,
    /// Whether a voter rejects a candidate whose log is less up to date than the voter's log (§5.4.1).
    pub up_to_date_check: bool,
    /// Whether a follower rejects new entries unless its log contains the preceding entry (§5.3, the consistency
    /// check).
    pub consistency_check: bool,
    /// Whether a leader commits entries by counting replicas only if they are from its current term (§5.4.2).
    pub commit_current_term_only: bool,
    /// Whether a leader must commit an entry from its current term before it appends a configuration (Ongaro, "bug in
    /// single-server membership changes", raft-dev, 2015). Joint consensus doesn't need this rule.
    pub commit_before_change: bool,
    /// Whether a leader confirms its leadership before it serves a read from its local state (dissertation §6.4).
    pub read_confirmation: bool,
    /// Whether a server answers a duplicate request with the original response instead of applying the request again
    /// (dissertation §6.3).
    pub session_deduplication: bool,
    /// Whether a lease is shorter than the election timeout by the maximum clock drift (dissertation §6.4.1).
    pub lease_drift_bound: bool,
    /// Whether a follower that has just responded to its leader refuses to vote for another server, regardless of the
    /// term (dissertation §4.2.3, §6.4.1). Without this rule, the follower grants its vote if it has already learned of
    /// the candidate's term from another server.
    pub promise_outlasts_term: bool,
}

impl Rules {
    /// All safety rules enabled, as in the published algorithm.
    pub const ALL: Self = Self {
        one_vote_per_term: true,
        vote_is_durable: true,
        up_to_date_check: true,
        consistency_check: true,
        commit_current_term_only: true,
        commit_before_change: true,
        read_confirmation: true,
        session_deduplication: true,
        lease_drift_bound: true,
        promise_outlasts_term: true,
    };
}

/// Optional extensions to Raft that improve availability. None is needed for safety.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Additions {
    /// Whether a server checks that it could win an election before it starts a new term (dissertation §9.6).
    pub pre_vote: bool,
    /// Whether a leader steps down if it doesn't hear from a majority within an election timeout (dissertation §6.2).
    /// As in etcd, this option also makes servers ignore vote requests while they hear from a leader (§4.2.3).
    pub check_quorum: bool,
    /// Whether a new leader appends an empty entry, which commits the entries from earlier terms (§8). Reads that
    /// bypass the log require this entry; see [`Config::has_no_op`].
    pub no_op: bool,
}

choices! {
    /// The method that a leader uses to serve reads.
    #[derive(Default)]
    pub enum Reads {
        /// Appends each read to the log, like a write (§8).
        #[default]
        Log = "log",
        /// Reads local state once a heartbeat round confirms that the server was still the leader when the read arrived
        /// (dissertation §6.4).
        Index = "index",
        /// Reads local state immediately while the leader holds a lease, and otherwise falls back to [`Reads::Index`]
        /// (dissertation §6.4.1).
        Lease = "lease",
    }
}

choices! {
    /// The method for changing from one configuration to another.
    #[derive(Default)]
    pub enum Transition {
        /// Adds or removes one voter at a time, using one entry (dissertation §4.1).
        #[default]
        SingleServer = "single",
        /// Makes an arbitrary change using two entries. Decisions first require majorities of both configurations, and
        /// then only a majority of the new one (§6).
        JointConsensus = "joint",
    }
}

/// The static configuration shared by every node in a cluster. Times are in milliseconds.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Config {
    /// The total number of servers, including those that are not members.
    pub servers: u8,
    /// The cluster configuration that applies before the first log entry.
    pub first_configuration: Configuration,
    /// The range from which election timeouts are drawn (§5.2).
    pub election_timeout: RangeInclusive<u64>,
    /// The time between heartbeats, in milliseconds.
    pub heartbeat_interval: u64,
    /// The maximum rate of one clock relative to another, in percent. For example, 110 allows a clock to run 10%
    /// faster. Must be at least 100.
    pub clock_drift_bound: u64,
    /// The method for serving reads.
    pub reads: Reads,
    /// The method for changing membership.
    pub transition: Transition,
    /// The number of applied entries that triggers a snapshot. 0 disables automatic snapshots.
    pub snapshot_after: u32,
    /// The time that a client waits for a response before it retries, in milliseconds.
    pub retry_after: RangeInclusive<u64>,
    /// The number of attempts that a client makes before it gives up. Must be at least 1.
    pub tries: u8,
    /// Whether a client returns to the server that answered it, even if it has tried others since (dissertation §6.2).
    pub remembers_leader: bool,
    /// The enabled safety rules.
    pub rules: Rules,
    /// The enabled extensions.
    pub additions: Additions,
}

/// Hashes nothing. The configuration is the same in every state of a simulation, so hashing it would only slow down
/// state-space exploration.
impl Hash for Config {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Config {
    /// Creates a configuration for this many voters with the paper's settings: timeouts of 150 to 300 ms, reads through
    /// the log, and no snapshots.
    pub fn new(voters: u8) -> Self {
        Self {
            servers: voters,
            first_configuration: Configuration::of(Servers::first(voters)),
            election_timeout: 150..=300,
            heartbeat_interval: 50,
            clock_drift_bound: 110,
            reads: Reads::Log,
            transition: Transition::SingleServer,
            snapshot_after: 0,
            retry_after: 200..=200,
            tries: 5,
            remembers_leader: false,
            rules: Rules::ALL,
            additions: Additions::default(),
        }
    }

    /// Returns the minimum election timeout, in milliseconds.
    pub fn shortest_timeout(&self) -> u64 {
        *self.election_timeout.start()
    }

    /// Returns the duration of a leader's lease in milliseconds, measured on the leader's clock from the start of the
    /// heartbeat round that confirms it. A follower that responded in that round votes for no other server for the
    /// minimum election timeout. The follower's clock may run faster, so the `lease_drift_bound` rule shortens the
    /// lease accordingly.
    pub fn lease(&self) -> u64 {
        if self.rules.lease_drift_bound {
            self.shortest_timeout() * 100 / self.clock_drift_bound.max(100)
        } else {
            self.shortest_timeout()
        }
    }

    /// Returns whether a new leader begins its term with an empty entry. This is always true if reads bypass the log,
    /// because a leader doesn't know which entries are committed until it commits an entry in its current term, and the
    /// next write may not arrive for a long time (dissertation §6.4, step 1).
    pub fn has_no_op(&self) -> bool {
        self.additions.no_op || self.reads != Reads::Log
    }

    /// Returns whether servers that hear from a leader ignore vote requests (dissertation §4.2.3). Leases depend on
    /// this behavior.
    pub fn is_sticky(&self) -> bool {
        self.additions.check_quorum || self.reads == Reads::Lease
    }
}
