//! A Raft server: its state, its role, and event dispatch (figure 2, "Rules for Servers").
//!
//! The rules are grouped by subject: `election`, `replication`, `reads`, `membership`, and `snapshot` each add methods
//! to [`Server`].

use std::fmt;
use std::rc::Rc;

use super::config::Config;
use super::configuration::{Configuration, Servers};
use super::log::{Entry, Log, LogIndex, Payload, Term, count};
use super::message::{Message, Round};
use super::reads::{Leases, PendingRead};
use super::store::{Operation, Request, Store};
use super::{Command, Disk, Member, Out, Reply, Timer};
use demos_engine::check::linearizability::Outcome;
use demos_engine::explain;
use demos_engine::sim::{Event, NodeId};

/// The state that is updated on stable storage before responding to RPCs (figure 2, "Persistent state on all servers").
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Persistent {
    /// The latest term that this server has seen.
    pub current_term: Term,
    /// The candidate that this server voted for in the current term, if any.
    pub voted_for: Option<NodeId>,
    /// The log, with its snapshot.
    pub log: Log,
}

impl fmt::Display for Persistent {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let vote = self.voted_for.map_or("no vote".to_owned(), |chosen| format!("a vote for {chosen}"));
        let entries = count(self.log.last_index().0 as usize);
        write!(formatter, "term {}, {vote}, {entries}", self.current_term)
    }
}

/// A server's current role (§5.1), with the state that is specific to that role.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Role {
    /// Responds to requests from leaders and candidates.
    Follower {
        /// The leader of the current term, if known.
        leader: Option<NodeId>,
    },
    /// Requests pre-votes without incrementing its term (dissertation §9.6).
    PreCandidate {
        /// The servers that have granted a pre-vote, including this one.
        votes: Servers,
    },
    /// Requests votes.
    Candidate {
        /// The servers that have granted a vote, including this one.
        votes: Servers,
    },
    /// Accepts and replicates client requests.
    Leader(Rc<Leader>),
}

/// A leader's state (figure 2, "Volatile state on leaders", with the additions from chapters 3 and 6 of the
/// dissertation).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Leader {
    /// The replication progress of each server, indexed by server number. The leader's own element is unused.
    pub progress: Vec<Progress>,
    /// The index of the first entry of this leader's term, even if that entry hasn't been appended yet.
    pub first_index: LogIndex,
    /// The latest round of heartbeats.
    pub round: Round,
    /// The servers that have responded since the last quorum check. Tracked only with check-quorum.
    pub answered: Servers,
    /// The pending reads, oldest first.
    pub reads: Vec<PendingRead>,
    /// The leases that are held or awaiting confirmation.
    pub leases: Leases,
    /// The target of the leadership transfer in progress.
    pub transferee: Option<NodeId>,
    /// Whether `TimeoutNow` has been sent to the transferee. A lost `TimeoutNow` is not resent; instead, the leader
    /// aborts the transfer after an election timeout.
    pub is_told: bool,
    /// Whether this leader has sent `TimeoutNow` in this term. If so, followers may vote for another server at any
    /// time, so leases are no longer safe.
    pub has_handed_over: bool,
}

/// A leader's record of one follower's progress.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Progress {
    /// The index of the next entry to send.
    pub next_index: LogIndex,
    /// The highest index at which the follower's log is known to match.
    pub match_index: LogIndex,
    /// The latest round that the follower has acknowledged.
    pub round: Round,
}

impl Progress {
    /// Creates the initial progress for a follower whose log is unknown. `next_index` is the index after the leader's
    /// last entry.
    pub fn unknown(next_index: LogIndex) -> Self {
        Self { next_index, match_index: LogIndex(0), round: Round(0) }
    }
}

/// A Raft server.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Server {
    /// The server's ID.
    pub id: NodeId,
    /// The cluster's static configuration.
    pub config: Rc<Config>,
    /// The in-memory copy of the server's persistent state.
    pub persistent: Persistent,
    /// The highest index known to be committed. Each entry is applied as soon as the server learns that it is
    /// committed, so this is also `lastApplied` in figure 2.
    pub commit_index: LogIndex,
    /// The state machine, with everything up to `commit_index` applied.
    pub store: Rc<Store>,
    /// The latest configuration in the log, which this server uses whether or not it is committed (§6).
    pub configuration: Configuration,
    /// The log index of the latest configuration, or 0 for the initial configuration.
    pub configuration_index: LogIndex,
    /// The server's current role.
    pub role: Role,
    /// Whether a leader has made contact within the minimum election timeout. Tracked only with pre-vote, check-quorum,
    /// or leases.
    pub leader_is_fresh: bool,
}

impl Server {
    /// Creates a server that has never run.
    pub fn new(id: NodeId, config: Rc<Config>) -> Self {
        Self {
            id,
            persistent: Persistent::default(),
            commit_index: LogIndex(0),
            store: Rc::default(),
            configuration: config.first_configuration,
            configuration_index: LogIndex(0),
            role: Role::Follower { leader: None },
            leader_is_fresh: false,
            config,
        }
    }

    pub(in crate::raft) fn recover(&self, disk: &Persistent) -> Self {
        let mut fresh = Self::new(self.id, self.config.clone());
        fresh.persistent = disk.clone();

        // Assume recent contact with a leader, because a leader's lease may depend on an acknowledgment that this
        // server sent just before it crashed.
        fresh.leader_is_fresh = self.config.is_sticky();
        if let Some(snapshot) = disk.log.snapshot() {
            fresh.commit_index = snapshot.last_index;
            fresh.store = snapshot.store.clone();
        }

        fresh.look_up_configuration();
        fresh
    }

    /// Returns the latest term that this server has seen.
    pub fn term(&self) -> Term {
        self.persistent.current_term
    }

    /// Returns the server's log.
    pub fn log(&self) -> &Log {
        &self.persistent.log
    }

    /// Returns whether this server considers itself the leader. A later term may already have another leader.
    pub fn is_leader(&self) -> bool {
        self.leader().is_some()
    }

    /// Returns the leader-specific state, or `None` if this server is not a leader.
    pub fn leader(&self) -> Option<&Leader> {
        match &self.role {
            Role::Leader(leader) => Some(leader),
            Role::Follower { .. } | Role::PreCandidate { .. } | Role::Candidate { .. } => None,
        }
    }

    pub(super) fn leader_mut(&mut self) -> Option<&mut Leader> {
        match &mut self.role {
            Role::Leader(leader) => Some(Rc::make_mut(leader)),
            Role::Follower { .. } | Role::PreCandidate { .. } | Role::Candidate { .. } => None,
        }
    }

    /// Returns the server to redirect clients to, if any: a follower's leader, or the target of a leader's leadership
    /// transfer.
    pub fn known_leader(&self) -> Option<NodeId> {
        match &self.role {
            Role::Follower { leader } => *leader,
            Role::Leader(leader) => leader.transferee,
            Role::PreCandidate { .. } | Role::Candidate { .. } => None,
        }
    }

    pub(in crate::raft) fn step(&mut self, event: Event<Member>, out: &mut Out) {
        // Compact before the step rather than after it, so that the entries applied in a step are still visible in the
        // log afterward.
        self.compact_long_log(out);

        match event {
            Event::Start => self.start(out),
            Event::Timeout(timer) => self.handle_timer(timer, out),
            Event::Command(command) => self.handle_command(command, out),
            Event::Receive { from, message } => self.handle_message(from, message, out),
        }
    }

    fn start(&mut self, out: &mut Out) {
        if self.persistent == Persistent::default() {
            explain!(routine, out, "starts as a follower and waits for a leader");
        } else {
            explain!(routine, out, "recovers its state from disk: {}", self.persistent);
        }
        if self.log().last_index() > self.commit_index {
            let known = self.commit_index;
            let since = if known == LogIndex(0) { String::new() } else { format!(" after index {known}") };
            explain!(routine, out, "does not yet know which entries{since} are committed");
        }

        // `recover` has assumed recent contact with a leader. Start the timer that ends that assumption.
        if self.leader_is_fresh {
            self.record_leader_contact(out);
        }
        self.reset_election_timer(out);
    }

    /// Applies the rules that hold for every message (§5.1), and then dispatches it.
    fn handle_message(&mut self, from: NodeId, message: Message, out: &mut Out) {
        if self.should_ignore(&message) {
            let reason = if self.is_leader() { "is the leader" } else { "has recently heard from a leader" };
            return explain!(routine, out, "{reason}, so it ignores the vote request from {from}");
        }

        if message.term() > self.term() && !self.rejects_pre_vote(&message) {
            self.enter_term(from, message.term(), out);
        }
        self.receive(from, message, out);
    }

    fn handle_timer(&mut self, timer: Timer, out: &mut Out) {
        match timer {
            Timer::Election => self.election_timeout(out),
            Timer::Heartbeat => self.send_heartbeats(out),
            Timer::Quorum => self.run_quorum_check(out),
            Timer::Silence => {
                explain!(
                    routine,
                    out,
                    "has not heard from a leader for the minimum election timeout, so it may vote again"
                );
                self.leader_is_fresh = false;
            }
            Timer::Transfer => {
                explain!(routine, out, "aborts the leadership transfer after a timeout and remains leader");
                self.abort_transfer();
            }
            Timer::Lease => self.expire_lease(0, out),
            Timer::NextLease => self.expire_lease(1, out),
            // Only clients use this timer.
            Timer::Retry => {}
        }
    }

    fn handle_command(&mut self, command: Command, out: &mut Out) {
        explain!(routine, out, "receives a request for a {command}");
        if command == Command::TakeSnapshot {
            self.take_snapshot(out);
            return;
        }

        let is_transferring = self.leader().is_some_and(|leader| leader.transferee.is_some());
        match command {
            _ if !self.is_leader() => self.redirect_to_leader(out),
            Command::Operate(_) if is_transferring => self.redirect_to_leader(out),
            // Serial number 0 marks a request outside any session.
            Command::Operate(operation) => self.append_request(self.id, 0, operation, out),
            Command::Transfer(target) => self.transfer(target, out),
            Command::Reconfigure(change) => self.reconfigure(change, out),
            Command::TakeSnapshot => {}
        }
    }

    /// Rejects a local request and redirects the caller to the leader.
    fn redirect_to_leader(&self, out: &mut Out) {
        self.explain_redirect(out);
        out.reply(Reply::NotLeader(self.known_leader()));
    }

    /// Explains why this server doesn't accept requests, and which server does.
    pub(super) fn explain_redirect(&self, out: &mut Out) {
        match self.known_leader() {
            Some(successor) if self.is_leader() => {
                explain!(routine, out, "is transferring leadership to {successor}")
            }
            Some(leader) => {
                explain!(routine, out, "is not the leader, so it rejects the request and points to {leader}")
            }
            None => explain!(routine, out, "is not the leader and does not know of one"),
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, out: &mut Out) {
        match message {
            Message::RequestVote { term, last_log_index, last_log_term, .. } => {
                self.receive_request_vote(from, term, (last_log_term, last_log_index), out);
            }
            Message::RequestPreVote { term, last_log_index, last_log_term } => {
                self.receive_request_pre_vote(from, term, (last_log_term, last_log_index), out);
            }
            Message::PreVote { term, granted } => self.receive_pre_vote(from, term, granted, out),
            Message::Vote { term, granted } => self.receive_vote(from, term, granted, out),
            Message::TimeoutNow { term } => self.receive_timeout_now(from, term, out),
            Message::AppendEntries(sent) => self.receive_entries(from, &sent, out),
            Message::InstallSnapshot { term, snapshot, round } => {
                self.receive_snapshot(from, term, &snapshot, round, out);
            }
            Message::Appended { term, agreement, round } => {
                self.receive_appended(from, term, agreement, round, out);
            }
            Message::Request { serial, operation } => self.receive_request(from, serial, operation, out),
            // Only clients receive these messages.
            Message::Response { .. } | Message::Redirect { .. } => {}
        }
    }

    /// Appends a client's request and replicates it to all members.
    pub(super) fn append_request(
        &mut self,
        client: NodeId,
        serial: u32,
        operation: Operation,
        out: &mut Out,
    ) {
        self.append(Payload::Request(Request { client, serial, operation }), out);
    }

    /// Appends an entry in this leader's term and replicates it to all members.
    pub(super) fn append(&mut self, payload: Payload, out: &mut Out) {
        let term = self.term();
        let index = self.persistent.log.append(Entry { term, payload });

        // Skip the narration for a configuration entry, which `log_changed` describes in more detail.
        if !matches!(payload, Payload::Configuration(_)) {
            let what = if payload == Payload::NoOp { "a no-op entry" } else { "the request" };
            let is_alone = self.configuration.members().without(self.id).is_empty();
            let sends = if is_alone { "" } else { " and sends it to the followers" };
            explain!(routine, out, "appends {what} at index {index}{sends}");
        }

        self.log_changed(out);
        self.begin_round(out);
        self.advance_commit_index(out);
    }

    /// Saves the log and switches to the latest configuration in it.
    pub(super) fn log_changed(&mut self, out: &mut Out) {
        let before = self.configuration;
        self.look_up_configuration();

        let now = self.configuration;
        let index = self.configuration_index;
        if now != before {
            explain!(routine, out, "switches to the configuration at index {index}: {now}");
        }
        self.save(out);
    }

    fn look_up_configuration(&mut self) {
        (self.configuration_index, self.configuration) = self.configuration_up_to(self.log().last_index());
    }

    /// Returns the latest configuration at or before `index`, and the index of the entry that holds it (0 for the
    /// initial configuration).
    pub fn configuration_up_to(&self, index: LogIndex) -> (LogIndex, Configuration) {
        let first = (LogIndex(0), self.config.first_configuration);
        self.log().configuration_up_to(index).unwrap_or(first)
    }

    pub(super) fn save(&self, out: &mut Out) {
        out.persist(Disk::Server(self.persistent.clone()));
    }

    /// Adopts a later term and becomes a follower, as required when a message carries a higher term (§5.1).
    fn enter_term(&mut self, from: NodeId, term: Term, out: &mut Out) {
        match self.role {
            Role::Leader(_) => explain!(routine, out, "steps down because {from} is in term {term}"),
            Role::Candidate { .. } => {
                explain!(routine, out, "abandons its election because {from} is in term {term}");
            }
            Role::Follower { .. } | Role::PreCandidate { .. } => {}
        }

        self.persistent.current_term = term;
        self.persistent.voted_for = None;
        self.save_vote(out);
        self.become_follower(None, out);
    }

    /// Explains why a message from an earlier term is rejected.
    pub(super) fn stale_term_reason(&self, earlier: Term) -> String {
        format!("term {earlier} is stale, and {} is in term {}", self.id, self.term())
    }

    /// Notifies local clients that the outcome of their pending requests is unknown. Once this leader steps down, the
    /// next leader may either commit or erase those requests.
    fn abandon_requests(&self, out: &mut Out) {
        let Some(leader) = self.leader() else { return };

        let mut index = self.commit_index.next().max(leader.first_index);
        let mut has_pending_request = false;
        while let Some(entry) = self.log().get(index) {
            if let Payload::Request(request) = &entry.payload
                && request.client == self.id
            {
                out.reply(Reply::Done { index, outcome: Outcome::Unknown });
                has_pending_request = true;
            }
            index = index.next();
        }

        if has_pending_request {
            explain!(routine, out, "can no longer report the outcome of the pending request");
        }
    }

    pub(in crate::raft) fn become_follower(&mut self, leader: Option<NodeId>, out: &mut Out) {
        if self.is_leader() {
            self.abandon_requests(out);
            for timer in [Timer::Heartbeat, Timer::Quorum, Timer::Transfer, Timer::Lease, Timer::NextLease] {
                out.cancel_timer(timer);
            }
            self.role = Role::Follower { leader };
            self.reset_election_timer(out);
        } else {
            self.role = Role::Follower { leader };
        }
    }
}
