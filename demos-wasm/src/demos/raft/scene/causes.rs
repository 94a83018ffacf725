//! Finds the causes of an election: the leader whose heartbeats stopped, and the timer that expired first.

use super::tally::{Kind, Tally};
use super::{Cluster, facts};
use crate::demos::raft::server::Server;
use crate::sim::NodeId;

pub(super) struct Causes<'a> {
    /// The previous leader, if it is down.
    pub(super) silent: Option<NodeId>,
    /// The leading candidate or the winner, if its timer was the first to expire.
    pub(super) first: Option<&'a Server>,
}

impl<'a> Causes<'a> {
    pub(super) fn of(cluster: Cluster<'a>) -> Self {
        let tally = Tally::focal(cluster).filter(|it| it.kind == Kind::Votes);
        // Once the winner's heartbeats are on their way, they become the subject.
        if tally.as_ref().is_some_and(|it| it.has_succeeded() && !it.is_fresh(cluster)) {
            return Self { silent: None, first: None };
        }
        let earlier = |term| tally.as_ref().is_none_or(|it| term < it.server.term());
        let previous = cluster.events.facts_of(facts::ELECTED).rfind(|it| earlier(facts::term_in(it)));
        let silent = previous.map(|it| it.node).filter(|id| !cluster.world.is_up(*id));
        let first = tally.filter(|it| it.timed_out_first(cluster) && !cluster.is_split());
        Self { silent, first: first.map(|it| it.server) }
    }
}
