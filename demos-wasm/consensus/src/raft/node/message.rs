//! The messages between nodes (figures 2 and 13). The envelope identifies the sender and receiver.

use std::rc::Rc;

use super::log::{Entry, LogIndex, Term};
use super::snapshot::Snapshot;
use super::store::Operation;
use demos_engine::check::linearizability::Outcome;
use demos_engine::sim::NodeId;

/// The number of a leader's heartbeat round within its term, starting at 1. A response carries the number of the round
/// that it confirms (dissertation §6.4).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Round(pub u32);

impl Round {
    /// Returns the next round.
    #[must_use]
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

/// An RPC request or response.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Message {
    /// A candidate asks for a vote (§5.2).
    RequestVote {
        /// The candidate's term.
        term: Term,
        /// The index of the candidate's last entry.
        last_log_index: LogIndex,
        /// The term of the candidate's last entry.
        last_log_term: Term,
        /// Whether the leader requested this election to transfer leadership. If so, the request is handled even by
        /// servers that still hear from that leader (dissertation §3.10, §4.2.3).
        is_transfer: bool,
    },
    /// The response to `RequestVote`.
    Vote {
        /// The voter's term.
        term: Term,
        /// Whether the vote was granted.
        granted: bool,
    },
    /// A server asks whether it would get a vote in the next term, before it increments its own term (dissertation
    /// §9.6).
    RequestPreVote {
        /// The sender's current term.
        term: Term,
        /// The index of the sender's last entry.
        last_log_index: LogIndex,
        /// The term of the sender's last entry.
        last_log_term: Term,
    },
    /// The nonbinding response to `RequestPreVote`.
    PreVote {
        /// The voter's term.
        term: Term,
        /// Whether the voter would grant its vote.
        granted: bool,
    },
    /// A leader replicates entries. A message without entries is a heartbeat (§5.3).
    AppendEntries(Entries),
    /// A leader sends its snapshot, in one piece, to a follower that lacks compacted entries (§7).
    InstallSnapshot {
        /// The leader's term.
        term: Term,
        /// The leader's snapshot.
        snapshot: Rc<Snapshot>,
        /// The leader's heartbeat round, which the follower echoes in its response.
        round: Round,
    },
    /// The response to `AppendEntries` and `InstallSnapshot`.
    Appended {
        /// The follower's term.
        term: Term,
        /// The result of comparing the follower's log with the leader's.
        agreement: Agreement,
        /// The heartbeat round of the request, or 0 if the request was from an older term.
        round: Round,
    },
    /// The leader asks its successor to start an election immediately (dissertation §3.10).
    TimeoutNow {
        /// The leader's term.
        term: Term,
    },
    /// A client's request to the presumed leader.
    Request {
        /// The request's serial number. A retry reuses the number of the first attempt.
        serial: u32,
        /// The requested operation.
        operation: Operation,
    },
    /// The response to `Request`.
    Response {
        /// The request's serial number.
        serial: u32,
        /// The request's outcome.
        outcome: Outcome,
    },
    /// The server that received the request is not the leader.
    Redirect {
        /// The request's serial number.
        serial: u32,
        /// The current leader, if known.
        leader: Option<NodeId>,
    },
}

/// The arguments of an `AppendEntries` request.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Entries {
    /// The leader's term.
    pub term: Term,
    /// The index of the entry that precedes the new ones.
    pub prev_log_index: LogIndex,
    /// The term of the entry at `prev_log_index`.
    pub prev_log_term: Term,
    /// The new entries.
    pub entries: Rc<[Entry]>,
    /// The leader's commit index.
    pub leader_commit: LogIndex,
    /// The leader's heartbeat round, which the follower echoes in its response.
    pub round: Round,
}

/// The result of comparing a follower's log with the leader's request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Agreement {
    /// The follower's log matches the leader's up to this index.
    Matches(LogIndex),
    /// The logs conflict (end of §5.3).
    Conflicts {
        /// The term of the follower's conflicting entry, or `None` if its log is too short.
        term: Option<Term>,
        /// The index of the follower's first entry from the conflicting term, or the index after its last entry if its
        /// log is too short.
        first_index: LogIndex,
    },
}

impl Message {
    /// Whether the message grants a vote to its receiver.
    pub fn grants(&self) -> bool {
        matches!(self, Self::Vote { granted: true, .. })
    }

    /// Whether the message is an `AppendEntries` request without entries.
    pub(in crate::raft) fn is_heartbeat(&self) -> bool {
        matches!(self, Self::AppendEntries(sent) if sent.entries.is_empty())
    }

    /// Returns the sender's term, or 0 for messages to and from clients.
    pub fn term(&self) -> Term {
        match self {
            Self::RequestVote { term, .. }
            | Self::Vote { term, .. }
            | Self::RequestPreVote { term, .. }
            | Self::PreVote { term, .. }
            | Self::AppendEntries(Entries { term, .. })
            | Self::InstallSnapshot { term, .. }
            | Self::Appended { term, .. }
            | Self::TimeoutNow { term } => *term,
            Self::Request { .. } | Self::Response { .. } | Self::Redirect { .. } => Term(0),
        }
    }
}
