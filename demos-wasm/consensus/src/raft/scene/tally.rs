//! The votes or acknowledgments that a candidate or leader has collected toward a majority.

use super::{Cluster, Event, Focus};
use crate::raft::node::configuration::Servers;
use crate::raft::node::log::Payload;
use crate::raft::node::server::{Progress, Role, Server};
use demos_engine::check::linearizability;
use demos_engine::sim::NodeId;

/// What a tally counts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    PreVotes,
    Votes,
    /// Acknowledgments of the leader's last entry.
    Acknowledgments,
    /// Copies of the leader's last entry, after it was committed.
    Copies,
    /// Responses to the heartbeats that confirm leadership for a pending read.
    Confirmations,
}

#[derive(Clone, Copy)]
pub(super) struct Tally<'a> {
    pub(super) server: &'a Server,
    pub(super) kind: Kind,
    /// The voters that are counted, which may include the server itself.
    pub(super) members: Servers,
    /// Whether the candidate was elected or the entry is committed. A majority alone doesn't commit an entry from an
    /// earlier term.
    pub(super) has_succeeded: bool,
}

/// The leader and the servers whose replication progress meets `condition`.
pub(in crate::raft) fn acknowledged_by(server: &Server, condition: impl Fn(&Progress) -> bool) -> Servers {
    let mut servers = Servers::only(server.id);
    if let Some(leader) = server.leader() {
        for (progress, id) in leader.progress.iter().zip(0..) {
            if condition(progress) {
                servers = servers.with(NodeId(id));
            }
        }
    }
    servers
}

impl<'a> Tally<'a> {
    /// A tally that hasn't succeeded, which counts only the voters among `members`.
    fn open(server: &'a Server, kind: Kind, members: Servers) -> Self {
        let members = members.and(server.configuration.all_voters());
        Self { server, kind, members, has_succeeded: false }
    }

    /// What a server is collecting, or else what it collected for its latest election or commit. `None` for a follower,
    /// or if there is nothing to show.
    pub(super) fn of(cluster: &Cluster<'_>, server: &'a Server) -> Option<Self> {
        let leader = match &server.role {
            Role::Follower { .. } => return None,
            Role::PreCandidate { votes } => return Some(Self::open(server, Kind::PreVotes, *votes)),
            Role::Candidate { votes } => return Some(Self::open(server, Kind::Votes, *votes)),
            Role::Leader(leader) => leader,
        };

        // A leader keeps a read queued after its client has given up, so check that some client still waits for one.
        let mut requests =
            cluster.world.nodes().iter().filter_map(|node| node.process.client()?.requests.pending());
        let is_awaited = requests.any(|operation| operation.kind == linearizability::Kind::Read);
        if is_awaited && let Some(read) = leader.reads.first() {
            let members = acknowledged_by(server, |progress| progress.round >= read.round);
            return Some(Self::open(server, Kind::Confirmations, members));
        }

        let last = server.log().last_index();
        let is_from_own_term = last >= leader.first_index;
        if let Some(tally) = Self::replication(cluster, server, is_from_own_term) {
            return Some(tally);
        }

        // The columns of a membership scene count the votes of a recent election, unless the logs already agree.
        let logs_agree = cluster.last_index() == last
            && i64::from(cluster.holders(server, last).count()) == cluster.size();
        let is_recent = cluster.recent().any(|logged| matches!(logged.event, Event::Elected(..)));
        Self::election(cluster, server).filter(|_| is_recent && server.term().0 > 1 && !logs_agree)
    }

    /// The votes that elected `server` in its current term.
    fn election(cluster: &Cluster<'_>, server: &'a Server) -> Option<Self> {
        cluster.events().find_map(|logged| match *logged.event {
            Event::Elected(term, voters) if (logged.node, term) == (server.id, server.term()) => {
                Some(Self { has_succeeded: true, ..Self::open(server, Kind::Votes, voters) })
            }
            _ => None,
        })
    }

    /// The progress of the leader's last entry: its acknowledgments until it commits, and then its copies. An entry
    /// from an earlier term is counted only from the second acknowledgment, including the leader's, until just after
    /// its commit.
    fn replication(cluster: &Cluster<'_>, server: &'a Server, is_from_own_term: bool) -> Option<Self> {
        let last = server.log().last_index();
        let acknowledged = Self::open(
            server,
            Kind::Acknowledgments,
            acknowledged_by(server, |progress| progress.match_index >= last),
        );
        if server.log().get(last).is_some_and(|entry| !cluster.is_committed(last, entry)) {
            let is_replicating = is_from_own_term || acknowledged.members.count() > 1;
            return if is_replicating { Some(acknowledged) } else { None };
        }

        let mut fresh = cluster.events().take_while(|logged| cluster.is_fresh(*logged));
        let holders_at_commit = fresh.find_map(|logged| match *logged.event {
            Event::Committed { index, holders, .. } if logged.node == server.id && index == last => {
                Some(holders)
            }
            _ => None,
        });
        let is_fresh = holders_at_commit.is_some();

        // An old commit would suggest that a leader without a majority makes progress.
        let is_shown = is_fresh || (is_from_own_term && cluster.is_healthy_leader(server));
        if !is_shown {
            return None;
        }

        // Just after a commit, a scene about clients still counts the acknowledgments that caused it.
        let tally = match holders_at_commit {
            Some(holders) if cluster.focus == Focus::Clients => {
                Self::open(server, Kind::Acknowledgments, holders)
            }
            _ => Self::open(server, Kind::Copies, cluster.holders(server, last)),
        };
        Some(Self { has_succeeded: true, ..tally })
    }

    /// The acknowledgments that have just committed a joint configuration, which the leader replaced in the same step.
    pub(super) fn joint_commit(cluster: &Cluster<'a>) -> Option<Self> {
        let server = cluster.leader()?;
        let mut fresh = cluster.events().take_while(|logged| cluster.is_fresh(*logged));
        let (index, members) = fresh.find_map(|logged| match *logged.event {
            Event::Committed { term, index, holders } if term == server.term() => Some((index, holders)),
            _ => None,
        })?;

        match server.log().get(index)?.payload {
            Payload::Configuration(configuration) if configuration.is_joint() => {
                Some(Self { server, kind: Kind::Acknowledgments, members, has_succeeded: true })
            }
            _ => None,
        }
    }

    /// The tally that the scene emphasizes: that of a pending read, or else the leading tally of the latest term.
    /// A leader that can commit outranks every candidate. `None` if the chosen server has nothing to
    /// show.
    pub(super) fn focal(cluster: &Cluster<'a>) -> Option<Self> {
        let active = cluster.running().filter(|server| !matches!(server.role, Role::Follower { .. }));
        let ranked = active.filter_map(|server| {
            let tally = Self::of(cluster, server);
            let is_reading = tally.is_some_and(|tally| tally.kind == Kind::Confirmations);
            if !is_reading && server.is_leader() && cluster.is_deposed(server) {
                return None;
            }

            let is_pre_candidate = matches!(server.role, Role::PreCandidate { .. });
            let is_serving = cluster.is_healthy_leader(server);
            // A pre-candidate competes for the next term.
            let term = server.term().0 + u32::from(is_pre_candidate);
            let count = tally.map(|tally| tally.members.count());

            // The criteria, from most to least important.
            let rank = (is_reading, is_serving, term, server.is_leader(), !is_pre_candidate, count);
            Some((rank, tally))
        });

        let (_, tally) = ranked.max_by_key(|(rank, _)| *rank)?;
        tally
    }

    /// The tally that the headline counts, which is never one of votes, because they have their own column.
    pub(super) fn headline(cluster: &Cluster<'a>) -> Option<Self> {
        Self::focal(cluster).filter(|tally| !tally.is_election())
    }

    pub(super) fn is_election(&self) -> bool {
        matches!(self.kind, Kind::Votes | Kind::PreVotes)
    }

    /// The count, such as `2 of 5`.
    pub(super) fn count(&self) -> String {
        format!("{} of {}", self.members.count(), self.server.configuration.all_voters().count())
    }

    /// The words that follow the count, and say what it counts.
    pub(super) fn unit(&self) -> &'static str {
        match self.kind {
            Kind::Votes if self.server.configuration.all_voters().count() == 1 => "vote",
            Kind::Copies if self.members.count() == 1 => "stores the entry",
            Kind::PreVotes => "pre-votes",
            Kind::Votes => "votes",
            Kind::Acknowledgments => "acknowledged",
            Kind::Copies => "store the entry",
            Kind::Confirmations => "confirmed",
        }
    }
}
