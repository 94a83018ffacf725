//! A node in the simulation: a server, or a client that exchanges messages with servers.

pub(crate) mod client;
pub(crate) mod config;
pub(crate) mod configuration;
mod election;
pub(crate) mod log;
mod membership;
pub(crate) mod message;
pub(crate) mod reads;
mod replication;
pub(crate) mod server;
pub(crate) mod snapshot;
pub(crate) mod store;

use std::fmt;

use client::{Client, Session};
use configuration::Reconfiguration;
use demos_engine::check::linearizability::Outcome;
use demos_engine::explain;
use demos_engine::sim::{Effects, Event, NodeId, Process};
use log::LogIndex;
use message::Message;
use server::{Persistent, Server};
use store::Operation;

/// The effects of one step of a server or client.
pub(super) type Out = Effects<Member>;

/// A server or a client.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Member {
    /// A Raft server, which may or may not be in the cluster's configuration.
    Server(Server),
    /// A client.
    Client(Client),
}

/// The state that survives a crash.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Disk {
    /// A server's durable state.
    Server(Persistent),
    /// A client's durable state.
    Client(Session),
}

/// The timers of servers and clients.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The election timeout, which starts an election if no leader has made contact.
    Election,
    /// The next heartbeat is due.
    Heartbeat,
    /// A client's request has timed out.
    Retry,
    /// The leader checks whether a majority has responded since the last check.
    Quorum,
    /// The minimum election timeout has passed since the last contact from a leader.
    Silence,
    /// A leadership transfer has timed out.
    Transfer,
    /// A lease that began with a heartbeat round has expired.
    Lease,
    /// The second lease timer has expired. Having two timers lets the next lease begin while the current lease is still
    /// valid.
    NextLease,
}

/// A request to a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Command {
    /// Performs an operation. If the node is a client, it sends the operation to the cluster. If the node is the
    /// leader, it appends the operation to its log on behalf of a local caller, outside any session.
    Operate(Operation),
    /// Asks a leader to transfer leadership to the given server (dissertation §3.10).
    Transfer(NodeId),
    /// Asks a leader to change the configuration.
    Reconfigure(Reconfiguration),
    /// Asks any server to take a snapshot now.
    TakeSnapshot,
}

impl fmt::Display for Command {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Operate(operation) => operation.fmt(formatter),
            Self::Transfer(to) => write!(formatter, "leadership transfer to {to}"),
            Self::Reconfigure(_) => formatter.write_str("membership change"),
            Self::TakeSnapshot => formatter.write_str("snapshot"),
        }
    }
}

/// A node's reply to its local caller.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Reply {
    /// A client's request has ended. The outcome is [`Outcome::Unknown`] if the client gave up.
    Ended {
        /// The request's serial number.
        serial: u32,
        /// The request's outcome.
        outcome: Outcome,
    },
    /// The client's previous request is still pending.
    Busy,
    /// An operation submitted to the leader in this term has been committed and applied. The outcome is
    /// [`Outcome::Unknown`] if the server lost its leadership and cannot know the result.
    Done {
        /// The operation's log index.
        index: LogIndex,
        /// The operation's outcome.
        outcome: Outcome,
    },
    /// A membership change submitted to the leader in this term is complete. The new configuration is at this index.
    Reconfigured(LogIndex),
    /// This server is not the leader, or is transferring leadership. Contains the server to try instead, if known.
    NotLeader(Option<NodeId>),
    /// The leader rejected the request.
    Refused(Refusal),
}

/// The reason that a leader rejects an administrator's request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// Another membership change is in progress: the latest configuration is uncommitted or joint.
    ChangeUnderWay,
    /// The leader has not yet committed an entry from its own term.
    NothingCommittedInTerm,
    /// The learner can't be promoted yet, because it lacks some committed entries.
    NotCaughtUp,
    /// More than one voter would change, which requires joint consensus.
    MoreThanOneVoter,
    /// The server doesn't exist, the change has no effect, or no voters would remain.
    NoSuchChange,
    /// A leadership transfer is in progress.
    HandingOver,
}

impl fmt::Display for Refusal {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::ChangeUnderWay => "the previous membership change is not committed yet",
            Self::NothingCommittedInTerm => "a new leader must first commit an entry from its own term",
            Self::NotCaughtUp => "the learner has not caught up",
            Self::MoreThanOneVoter => "the change affects more than one voter",
            Self::NoSuchChange => "the change has no effect or would leave no voters",
            Self::HandingOver => "a leadership transfer is in progress",
        })
    }
}

/// Rejects an administrator's request and reports the reason.
pub(super) fn refuse(reason: Refusal, out: &mut Out) {
    explain!(routine, out, "rejects the request: {reason}");
    out.reply(Reply::Refused(reason));
}

impl Member {
    /// Returns the server's state, or `None` if this node is a client.
    pub fn server(&self) -> Option<&Server> {
        match self {
            Self::Server(server) => Some(server),
            Self::Client(_) => None,
        }
    }

    /// Returns the client's state, or `None` if this node is a server.
    pub fn client(&self) -> Option<&Client> {
        match self {
            Self::Server(_) => None,
            Self::Client(client) => Some(client),
        }
    }
}

impl Process for Member {
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Reply = Reply;
    type Disk = Disk;

    const TIMERS: &'static [Timer] = &[
        Timer::Election,
        Timer::Heartbeat,
        Timer::Retry,
        Timer::Quorum,
        Timer::Silence,
        Timer::Transfer,
        Timer::Lease,
        Timer::NextLease,
    ];
    const DEADLINES: &'static [Timer] = &[Timer::Lease, Timer::NextLease];

    fn disk(&self) -> Disk {
        match self {
            Self::Server(server) => Disk::Server(server.persistent.clone()),
            Self::Client(client) => Disk::Client(Session { serial: client.requests.serial() }),
        }
    }

    fn blank(&self) -> Disk {
        match self {
            // A wiped disk is empty, even if the server started with a preset log from figure 7 of the Raft paper.
            Self::Server(_) => Disk::Server(Persistent::default()),
            Self::Client(_) => self.disk(),
        }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Out) {
        match self {
            Self::Server(server) => server.step(event, out),
            Self::Client(client) => client.step(event, out),
        }
    }

    fn recover(&self, disk: &Disk) -> Self {
        match (self, disk) {
            (Self::Server(server), Disk::Server(persistent)) => Self::Server(server.recover(persistent)),
            (Self::Client(client), Disk::Client(session)) => Self::Client(client.recover(*session)),
            // This case never occurs, because the simulation always restarts a node with that node's disk.
            (Self::Server(_), Disk::Client(_)) | (Self::Client(_), Disk::Server(_)) => self.clone(),
        }
    }
}
