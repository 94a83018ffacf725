//! The votes or acknowledgments that a candidate or leader has collected toward a majority.

use super::{Cluster, Focus, facts, tokens};
use crate::demos::raft::configuration::Servers;
use crate::demos::raft::server::{Progress, Role, Server};
use crate::scene::drawing::Token;
use crate::sim::NodeId;

/// The kind of response that a server is collecting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    PreVotes,
    Votes,
    /// Acknowledgments of the leader's last entry.
    Copies,
    /// Responses to the heartbeats that confirm leadership for a pending read.
    Heartbeats,
}

pub(super) struct Tally<'a> {
    pub(super) server: &'a Server,
    pub(super) kind: Kind,
    /// The voters that the server has heard from, including itself.
    pub(super) members: Servers,
}

/// Returns the voters whose replication progress meets `condition`, counting the leader itself if it is a voter.
pub(super) fn confirmed_by(server: &Server, condition: impl Fn(&Progress) -> bool) -> Servers {
    let has_confirmed = |id: &NodeId| {
        *id == server.id || server.leader().is_some_and(|it| condition(&it.progress[id.index()]))
    };
    server.configuration.electors().iter().filter(has_confirmed).fold(Servers::NONE, Servers::with)
}

impl<'a> Tally<'a> {
    /// Returns the votes or acknowledgments that a server is currently collecting, or else those of its latest election
    /// or commit. Returns `None` for a follower, or if there is nothing to show.
    pub(super) fn of(cluster: Cluster<'_>, server: &'a Server) -> Option<Self> {
        let tally = |kind, members| Some(Self { server, kind, members });
        let leader = match &server.role {
            Role::Follower { .. } => return None,
            Role::PreCandidate { votes } => return tally(Kind::PreVotes, *votes),
            Role::Candidate { votes } => return tally(Kind::Votes, *votes),
            Role::Leader(leader) => leader,
        };
        if let Some(read) = leader.reads.first() {
            return tally(Kind::Heartbeats, confirmed_by(server, |it| it.round >= read.round));
        }
        let latest = |kind| {
            let fact = cluster.events.facts_of(kind).rfind(|fact| fact.node == server.id)?;
            (facts::term_in(fact) == server.term()).then(|| facts::servers_in(fact, 1))
        };
        let last = server.log().last_index();
        let copies = confirmed_by(server, |it| it.match_index >= last);
        let is_replicating = last >= leader.first_index || copies.count() > 1 && last > server.commit_index;
        let commit = latest(facts::COMMITTED);
        if cluster.is_about_votes() || !is_replicating && commit.is_none() {
            // Show an election's votes only until the next write. Outside the election demo, don't show the votes of
            // the first term at all, nor those of an election that affects no client and no entry.
            let is_recent = cluster.since_last_append(facts::ELECTED).next().is_some();
            let is_prelude = cluster.focus == Focus::Clients
                && cluster.ghost.operations().operations().iter().all(|it| it.returned.is_some())
                && cluster.holders(server, last).count() as usize == cluster.servers().count()
                && cluster.last_index() == last
                && (cluster.world.ids().all(|id| cluster.events.is_connected(id, server.id))
                    || cluster.is_cut_since_election());
            let is_subject =
                is_recent && (cluster.focus == Focus::Elections || server.term().0 > 1 && !is_prelude);
            return tally(Kind::Votes, latest(facts::ELECTED).filter(|_| is_subject)?);
        }
        match commit {
            Some(majority) if last == server.commit_index => tally(Kind::Copies, majority),
            _ => tally(Kind::Copies, copies),
        }
    }

    /// Returns the tally that the scene emphasizes: that of a pending read if there is one, and otherwise the leading
    /// tally of the latest term.
    pub(super) fn focal(cluster: Cluster<'a>) -> Option<Self> {
        let rank = |server: &&Server| {
            let is_reading = server.leader().is_some_and(|leader| !leader.reads.is_empty());
            let is_polling = matches!(server.role, Role::PreCandidate { .. });
            let term = server.term().0 + u32::from(is_polling);
            let count = Tally::of(cluster, server).map(|it| it.members.count());
            (is_reading, term, server.is_leader(), !is_polling, count)
        };
        let active = cluster.running().filter(|server| !matches!(server.role, Role::Follower { .. }));
        Self::of(cluster, active.max_by_key(rank)?)
    }

    /// Returns whether the election or commit succeeded within the last half of a heartbeat interval. Until the next
    /// heartbeats are due, the links have room to show the responses.
    pub(super) fn is_fresh(&self, cluster: Cluster<'_>) -> bool {
        let kind = if self.kind == Kind::Votes { facts::ELECTED } else { facts::COMMITTED };
        let fact = cluster.events.facts_of(kind).rfind(|fact| fact.node == self.server.id);
        let limit = self.server.config.heartbeat_interval / 2;
        self.has_succeeded() && fact.is_some_and(|it| cluster.events.now().saturating_sub(it.at.0) <= limit)
    }

    /// Returns whether this tally counts votes for the server whose election timer expired first in this term.
    pub(super) fn timed_out_first(&self, cluster: Cluster<'_>) -> bool {
        let mut timeouts = cluster.events.facts_of(facts::TIMED_OUT);
        let first = timeouts.find(|fact| facts::term_in(fact) == self.server.term());
        self.kind == Kind::Votes && first.is_some_and(|fact| fact.node == self.server.id)
    }

    /// Returns the servers to include in the displayed count. For a committed entry, these are all voters that store
    /// it, except while the scene shows the acknowledgments of a client's write. Otherwise, they are the servers that
    /// have responded.
    pub(super) fn counted(&self, cluster: Cluster<'_>) -> Servers {
        let is_traced = cluster.focus == Focus::Clients && self.is_fresh(cluster);
        if self.kind == Kind::Copies && self.has_succeeded() && !is_traced {
            cluster.holders(self.server, self.server.log().last_index()).and(self.voters())
        } else {
            self.members
        }
    }

    /// Returns all servers that are eligible to count toward the tally.
    pub(super) fn voters(&self) -> Servers {
        self.server.configuration.electors().or(self.members)
    }

    /// Returns whether the candidate has been elected or the entry has been committed. A majority alone doesn't commit
    /// an entry from an earlier term.
    pub(super) fn has_succeeded(&self) -> bool {
        match self.kind {
            Kind::Votes => self.server.is_leader(),
            Kind::Copies => self.server.commit_index == self.server.log().last_index(),
            Kind::PreVotes | Kind::Heartbeats => false,
        }
    }

    /// Returns a label such as `2 of 5 votes`.
    pub(super) fn label(&self) -> String {
        let noun = match self.kind {
            Kind::PreVotes => return "pre-votes".to_owned(),
            Kind::Votes => "votes",
            Kind::Copies | Kind::Heartbeats => "confirmed",
        };
        format!("{} of {} {noun}", self.members.count(), self.voters().count())
    }

    /// Returns the icon that represents a member's vote or acknowledgment.
    pub(super) fn token(&self, member: NodeId) -> Token {
        match self.kind {
            Kind::PreVotes => tokens::pre_vote(member),
            Kind::Votes => tokens::vote(member, self.server.term()),
            Kind::Copies => tokens::acknowledgment(member).scaled(92),
            Kind::Heartbeats => tokens::heartbeat().key(format!("heartbeat {member}")),
        }
    }
}
