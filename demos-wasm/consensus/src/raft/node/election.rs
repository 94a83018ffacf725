//! Elections (§5.2, §5.4.1) and their later extensions: pre-vote (dissertation §9.6), check-quorum and leader
//! stickiness (§6.2, §4.2.3), and leadership transfer (§3.10).

use std::rc::Rc;

use super::config::Reads;
use super::configuration::Servers;
use super::log::{LogIndex, Payload, Term};
use super::message::{Message, Round};
use super::reads::Leases;
use super::server::{Leader, Progress, Role, Server};
use super::{Disk, Out, Refusal, Timer, refuse};
use demos_engine::explain;
use demos_engine::sim::NodeId;

/// The term and index of a candidate's last entry.
type LastEntry = (Term, LogIndex);

impl Server {
    /// Returns whether this server may become a candidate. It may if it is a voter, or if it was removed by a
    /// configuration that is not yet known to be committed. The cluster needs a leader until that configuration
    /// commits, and the departing server may be the only eligible candidate (dissertation §4.2.2, figure 4.6).
    pub fn can_campaign(&self) -> bool {
        if self.configuration.all_voters().has(self.id) {
            return true;
        }
        let (_, before) = self.configuration_up_to(self.configuration_index.previous());
        self.configuration_index > self.commit_index && before.all_voters().has(self.id)
    }

    /// Resets the election timer if this server can become a candidate, and cancels it otherwise.
    pub(super) fn reset_election_timer(&self, out: &mut Out) {
        if self.can_campaign() {
            out.set_timer(Timer::Election, self.config.election_timeout.clone());
        } else {
            out.cancel_timer(Timer::Election);
        }
    }

    /// Writes the term and vote to disk before any message reveals them (figure 2, "Persistent state"; dissertation
    /// §3.8).
    pub(super) fn save_vote(&self, out: &mut Out) {
        if self.config.rules.vote_is_durable {
            self.save(out);
        } else {
            out.write(Disk::Server(self.persistent.clone()));
        }
    }

    pub(in crate::raft) fn election_timeout(&mut self, out: &mut Out) {
        if self.is_leader() || !self.can_campaign() {
            return;
        }
        explain!(routine, out, "reaches its election timeout");

        // The election timer normally outlasts the leader's lease, but a reader can fire the timer early.
        if self.leader_is_fresh && self.config.reads == Reads::Lease {
            explain!(
                routine,
                out,
                "does not start an election, because the leader’s lease may still be valid"
            );
            self.reset_election_timer(out);
            return;
        }

        if self.config.additions.pre_vote {
            self.start_pre_vote(out);
        } else {
            self.start_election(false, out);
        }
    }

    /// Requests pre-votes without changing the term or the vote (dissertation §9.6).
    fn start_pre_vote(&mut self, out: &mut Out) {
        let term = self.term();
        explain!(routine, out, "requests pre-votes and stays in term {term}");
        self.role = Role::PreCandidate { votes: Servers::only(self.id) };
        self.reset_election_timer(out);

        let last_log_index = self.log().last_index();
        let last_log_term = self.log().last_term();
        self.send_to_voters(&Message::RequestPreVote { term, last_log_index, last_log_term }, out);
        self.count_votes(out);
    }

    /// Starts a new term, votes for itself, and requests votes from the other servers (§5.2).
    fn start_election(&mut self, is_transfer: bool, out: &mut Out) {
        self.persistent.current_term = self.term().next();
        self.persistent.voted_for = Some(self.id);
        self.save_vote(out);

        let term = self.term();
        if self.configuration.all_voters() == Servers::only(self.id) {
            explain!(routine, out, "votes for itself in term {term}");
        } else {
            explain!(
                routine,
                out,
                "becomes a candidate in term {term}, votes for itself, and sends RequestVote to the others"
            );
        }

        self.role = Role::Candidate { votes: Servers::only(self.id) };
        self.leader_is_fresh = false;
        self.reset_election_timer(out);

        let last_log_index = self.log().last_index();
        let last_log_term = self.log().last_term();
        self.send_to_voters(&Message::RequestVote { term, last_log_index, last_log_term, is_transfer }, out);

        // In a cluster of one, the candidate's own vote is a majority.
        self.count_votes(out);
    }

    fn send_to_voters(&self, message: &Message, out: &mut Out) {
        for peer in self.configuration.all_voters().without(self.id).iter() {
            out.send(peer, message.clone());
        }
    }

    /// Checks whether the votes form a quorum in this server's latest configuration. If so, a pre-candidate starts an
    /// election, and a candidate becomes the leader.
    fn count_votes(&mut self, out: &mut Out) {
        match self.role {
            Role::PreCandidate { votes } if self.configuration.is_quorum(votes) => {
                self.start_election(false, out);
            }
            Role::Candidate { votes } if self.configuration.is_quorum(votes) => self.become_leader(out),
            Role::PreCandidate { .. } | Role::Candidate { .. } | Role::Follower { .. } | Role::Leader(_) => {}
        }
    }

    fn become_leader(&mut self, out: &mut Out) {
        explain!(routine, out, "becomes the leader of term {}", self.term());
        let first_index = self.log().last_index().next();
        self.role = Role::Leader(Rc::new(Leader {
            progress: vec![Progress::unknown(first_index); usize::from(self.config.servers)],
            first_index,
            round: Round(0),
            answered: Servers::NONE,
            reads: Vec::new(),
            leases: Leases::default(),
            transferee: None,
            is_told: false,
            has_handed_over: false,
        }));

        out.cancel_timer(Timer::Election);
        out.cancel_timer(Timer::Silence);
        self.reset_quorum_timer(out);
        self.reset_heartbeat_timer(out);

        if self.config.has_no_op() {
            self.append(Payload::NoOp, out);
        } else {
            self.begin_round(out);
            self.advance_commit_index(out);
        }
        // Continue any membership change that the previous leader left unfinished.
        self.finish_change(out);
    }

    /// Returns whether this server ignores the message entirely. With leader stickiness, a leader or a follower with an
    /// active leader ignores vote requests and doesn't adopt their term, except during a leadership transfer
    /// (dissertation §4.2.3). This applies even if the server already knows the candidate's term from a rejection,
    /// because the leader's lease may still depend on this server.
    pub(super) fn should_ignore(&self, message: &Message) -> bool {
        let Message::RequestVote { term, is_transfer: false, .. } = *message else { return false };
        let is_current_term_ignored = term == self.term() && self.config.rules.promise_outlasts_term;
        let is_term_ignored = term > self.term() || is_current_term_ignored;
        is_term_ignored && self.config.is_sticky() && self.has_active_leader()
    }

    /// Returns whether the message is a pre-vote request that arrives while this server has an active leader. Such a
    /// request is rejected in any term and changes no local state.
    pub(super) fn rejects_pre_vote(&self, message: &Message) -> bool {
        matches!(message, Message::RequestPreVote { .. }) && self.has_active_leader()
    }

    fn has_active_leader(&self) -> bool {
        self.leader_is_fresh || self.is_leader()
    }

    /// Records contact from a leader. The server then considers that leader active for the minimum election timeout.
    /// Only pre-vote and leader stickiness need this.
    pub(super) fn record_leader_contact(&mut self, out: &mut Out) {
        if self.config.additions.pre_vote || self.config.is_sticky() {
            self.leader_is_fresh = true;
            let shortest = self.config.shortest_timeout();
            out.set_timer(Timer::Silence, shortest..=shortest);
        }
    }

    /// Handles a vote request (figure 2, "RequestVote RPC", receiver implementation).
    pub(super) fn receive_request_vote(&mut self, from: NodeId, term: Term, last: LastEntry, out: &mut Out) {
        let granted = self.grants_vote(from, term, last);
        if granted {
            explain!(routine, out, "votes for {from} in term {term}");
            self.persistent.voted_for = Some(from);
            self.save_vote(out);
            self.become_follower(None, out);
            self.reset_election_timer(out);
        } else {
            explain!(routine, out, "refuses to vote for {from}: {}", self.vote_denial_reason(term, last));
        }

        out.send(from, Message::Vote { term: self.term(), granted });
    }

    /// Returns whether this server grants its vote to `candidate`. A leader or candidate refuses, because it has
    /// already voted for itself in this term. The candidate's membership is not checked, because this server may lack
    /// the configuration that added the candidate (dissertation §4.1).
    fn grants_vote(&self, candidate: NodeId, term: Term, (last_term, last_index): LastEntry) -> bool {
        let rules = self.config.rules;
        let vote_is_free = self.persistent.voted_for.is_none_or(|chosen| chosen == candidate);
        term == self.term()
            && matches!(self.role, Role::Follower { .. } | Role::PreCandidate { .. })
            && (vote_is_free || !rules.one_vote_per_term)
            && (self.log().is_at_most_as_up_to_date_as(last_term, last_index) || !rules.up_to_date_check)
    }

    /// Explains why this server denies a candidate its vote.
    fn vote_denial_reason(&self, term: Term, (last_term, last_index): LastEntry) -> String {
        if term < self.term() {
            return self.stale_term_reason(term);
        }
        if self.config.rules.up_to_date_check
            && !self.log().is_at_most_as_up_to_date_as(last_term, last_index)
        {
            return "the candidate’s log is less up to date".to_owned();
        }

        match self.persistent.voted_for {
            Some(other) if other != self.id => format!("it has already voted for {other} in term {term}"),
            Some(_) | None => format!("it has already voted for itself in term {term}"),
        }
    }

    pub(super) fn receive_vote(&mut self, from: NodeId, term: Term, granted: bool, out: &mut Out) {
        let voters = self.configuration.all_voters().count();
        if !granted {
            explain!(routine, out, "is denied a vote by {from}");
        } else if term == self.term()
            && let Role::Candidate { votes } = &mut self.role
        {
            *votes = votes.with(from);
            explain!(
                routine,
                out,
                "receives a vote from {from} and now has {} of {voters} votes",
                votes.count()
            );
            self.count_votes(out);
        } else {
            explain!(routine, out, "ignores a late vote from {from}");
        }
    }

    pub(super) fn receive_request_pre_vote(
        &mut self,
        from: NodeId,
        term: Term,
        (last_term, last_index): LastEntry,
        out: &mut Out,
    ) {
        let granted = term == self.term()
            && !self.has_active_leader()
            && self.log().is_at_most_as_up_to_date_as(last_term, last_index);

        if granted {
            explain!(routine, out, "grants {from} a pre-vote");
        } else {
            let reason = if self.has_active_leader() {
                "a leader has been in contact recently"
            } else if term < self.term() {
                "the candidate’s term is stale"
            } else {
                "the candidate’s log is less up to date"
            };
            explain!(routine, out, "denies {from} a pre-vote: {reason}");
        }

        out.send(from, Message::PreVote { term: self.term(), granted });
    }

    pub(super) fn receive_pre_vote(&mut self, from: NodeId, term: Term, granted: bool, out: &mut Out) {
        let voters = self.configuration.all_voters().count();
        if !granted {
            explain!(routine, out, "is denied a pre-vote by {from}");
        } else if term == self.term()
            && let Role::PreCandidate { votes } = &mut self.role
        {
            *votes = votes.with(from);
            explain!(
                routine,
                out,
                "receives a pre-vote from {from} and now has {} of {voters} pre-votes",
                votes.count()
            );
            self.count_votes(out);
        } else {
            explain!(routine, out, "ignores a late pre-vote from {from}");
        }
    }

    /// Steps down if no majority has responded within an election timeout (dissertation §6.2).
    pub(super) fn run_quorum_check(&mut self, out: &mut Out) {
        let id = self.id;
        let Some(leader) = self.leader_mut() else { return };
        let responders = std::mem::take(&mut leader.answered).with(id);

        if self.configuration.is_quorum(responders) {
            explain!(
                routine,
                out,
                "has heard from a majority within the election timeout and remains leader"
            );
            self.reset_quorum_timer(out);
        } else {
            explain!(
                routine,
                out,
                "steps down because it has not heard from a majority within the election timeout"
            );
            self.become_follower(None, out);
        }
    }

    fn reset_quorum_timer(&self, out: &mut Out) {
        if self.config.additions.check_quorum {
            out.set_timer(Timer::Quorum, self.config.election_timeout.clone());
        }
    }

    /// Starts a leadership transfer by bringing `target` up to date and then asking it to start an election
    /// immediately. Meanwhile, clients are redirected to `target` (dissertation §3.10).
    pub(in crate::raft) fn transfer(&mut self, target: NodeId, out: &mut Out) {
        if !self.configuration.all_voters().without(self.id).has(target) {
            return refuse(Refusal::NoSuchChange, out);
        }
        // For a leader, `known_leader` is the target of a transfer that is already in progress.
        if self.known_leader().is_some() {
            return refuse(Refusal::HandingOver, out);
        }

        explain!(routine, out, "will transfer leadership as soon as {target} has caught up");
        let timeout = self.config.shortest_timeout();
        out.set_timer(Timer::Transfer, timeout..=timeout);
        if let Some(leader) = self.leader_mut() {
            leader.transferee = Some(target);
            leader.is_told = false;
        }

        self.replicate_to(target, out);
        self.transfer_when_ready(target, out);
    }

    /// Sends `TimeoutNow` to `follower` if it is the target of a leadership transfer and its log has caught up.
    pub(super) fn transfer_when_ready(&mut self, follower: NodeId, out: &mut Out) {
        let last_index = self.log().last_index();
        let term = self.term();
        if let Some(leader) = self.leader_mut()
            && leader.transferee == Some(follower)
            && leader.progress[follower.index()].match_index == last_index
            && !leader.is_told
        {
            leader.is_told = true;
            leader.has_handed_over = true;
            explain!(routine, out, "tells {follower} to start an election");
            out.send(follower, Message::TimeoutNow { term });
        }
    }

    /// Aborts a transfer whose successor was not elected within an election timeout. This server remains the leader.
    pub(super) fn abort_transfer(&mut self) {
        if let Some(leader) = self.leader_mut() {
            leader.transferee = None;
        }
    }

    pub(super) fn receive_timeout_now(&mut self, from: NodeId, term: Term, out: &mut Out) {
        if term == self.term() && matches!(self.role, Role::Follower { .. }) && self.can_campaign() {
            explain!(routine, out, "receives a leadership transfer from {from}");
            self.start_election(true, out);
        } else {
            explain!(routine, out, "ignores an outdated leadership transfer from {from}");
        }
    }
}
