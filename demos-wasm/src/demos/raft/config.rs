//! A cluster's static configuration: timeouts, modes, safety rules, and extensions.

use std::hash::{Hash, Hasher};
use std::ops::RangeInclusive;

use super::configuration::{Configuration, Servers};
use crate::choices;

/// The safety rules. Each can be disabled to show why it is needed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Rules {
    /// A server votes for at most one candidate per term (§5.2).
    pub one_vote_per_term: bool,
    /// The term and vote are durable before a response is sent (§5.2; figure 2, "Persistent state"). Without this rule,
    /// they are written but can be lost in a power failure.
    pub vote_is_durable: bool,
    /// A voter rejects a candidate whose log is less up to date than its own (§5.4.1).
    pub up_to_date_check: bool,
    /// A follower rejects entries unless its log contains the entry that precedes them (§5.3, the consistency check).
    pub consistency_check: bool,
    /// Only entries from the leader's own term are committed by counting replicas (§5.4.2).
    pub commit_current_term_only: bool,
    /// A leader commits an entry from its own term before it appends a configuration (Ongaro, "bug in single-server
    /// membership changes", raft-dev, 2015). Joint consensus doesn't need this rule.
    pub commit_before_change: bool,
    /// A leader confirms its leadership before it serves a read from its own state (dissertation §6.4).
    pub read_confirmation: bool,
    /// A request that has already been applied is not applied again. Its original response is returned instead
    /// (dissertation §6.3).
    pub session_deduplication: bool,
    /// A lease is shorter than the election timeout by the maximum clock drift (dissertation §6.4.1).
    pub lease_drift_bound: bool,
    /// A follower that has just responded to its leader votes for no other server, in any term (dissertation §4.2.3,
    /// §6.4.1). Without this rule, the follower grants its vote anyway if it has already learned of the candidate's
    /// term from another server.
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

/// Extensions from later work that improve availability. None is needed for safety.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Additions {
    /// Check whether an election could be won before starting a new term (dissertation §9.6).
    pub pre_vote: bool,
    /// A leader steps down if it hears from no majority for an election timeout (dissertation §6.2), and servers that
    /// hear from a leader ignore vote requests (§4.2.3). The two behaviors are coupled, as in etcd.
    pub check_quorum: bool,
    /// A new leader appends an empty entry, so that older entries are committed with it (§8). Reads that bypass the log
    /// require this; see [`Config::has_no_op`].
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
    /// The time between heartbeats.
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
    /// The time that a client waits for a response.
    pub retry_after: RangeInclusive<u64>,
    /// The number of attempts that a client makes before it gives up. Must be at least 1.
    pub tries: u8,
    /// The enabled safety rules.
    pub rules: Rules,
    /// The enabled extensions.
    pub additions: Additions,
}

/// Hashes nothing. The configuration is the same on every node of a world and never distinguishes two states, so
/// hashing it would only slow down exploration.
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
            rules: Rules::ALL,
            additions: Additions::default(),
        }
    }

    /// The minimum time without contact from a leader before a server votes for another candidate.
    pub fn shortest_timeout(&self) -> u64 {
        *self.election_timeout.start()
    }

    /// The duration of a lease on the leader's clock, from the start of the round that confirms it. A follower that
    /// responded in that round votes for no other server until the minimum election timeout has passed on its own
    /// clock, which may run faster.
    pub fn lease(&self) -> u64 {
        if self.rules.lease_drift_bound {
            self.shortest_timeout() * 100 / self.clock_drift_bound.max(100)
        } else {
            self.shortest_timeout()
        }
    }

    /// Whether a new leader begins its term with an empty entry. A leader that serves reads from its own state always
    /// does: it doesn't know which entries are committed until it commits one in its own term, and the next write may
    /// be a long time away (dissertation §6.4, step 1).
    pub fn has_no_op(&self) -> bool {
        self.additions.no_op || self.reads != Reads::Log
    }

    /// Whether servers that hear from a leader ignore vote requests (dissertation §4.2.3). Leases depend on this.
    pub fn is_sticky(&self) -> bool {
        self.additions.check_quorum || self.reads == Reads::Lease
    }
}
