//! Chooses the one thing that the table emphasizes: the overlap of two majorities, a minority whose entry can't commit,
//! or the consistency check.

use super::election::{Election, Stake};
use super::look::Look;
use super::minority::Minority;
use super::repair::Repair;
use super::{Cluster, Focus, slots};

/// What the table shows besides the servers' current state.
pub(super) struct Story {
    /// The latest elections, in order of their terms.
    pub(super) elections: Vec<Election>,
    pub(super) stake: Option<Stake>,
    pub(super) minority: Option<Minority>,
    pub(super) repair: Repair,
    /// Whether conflicting logs matter more than past elections and idle clients.
    pub(super) is_about_logs: bool,
}

impl Story {
    pub(super) fn of(cluster: &Cluster<'_>) -> Self {
        let mut elections = Election::recent(cluster);
        let mut repair = Repair::of(cluster);
        let has_other_subject = repair.is_searching(cluster) || cluster.violations().next().is_some();
        let minority = Minority::of(cluster, &repair).filter(|_| !has_other_subject);
        let stake = elections.last().and_then(|latest| latest.stake(cluster));
        // Once the entry is deleted, its former copies are no majority to outline.
        let stake = stake.filter(|_| minority.is_none() && !repair.has_lost_commit(cluster));
        if stake.is_some()
            || minority.is_some()
            || cluster.focus == Focus::Membership
            || cluster.look.is_plain()
        {
            repair.walks.clear();
        }

        let has_conflict = !repair.deletions.is_empty() || slots::first_conflict(cluster).is_some();
        let is_about_logs = cluster.focus == Focus::Terms
            || cluster.focus == Focus::Clients && cluster.look != Look::Writes && has_conflict;
        let is_healed = minority.as_ref().is_some_and(|minority| minority.is_healed);
        if is_about_logs || is_healed && cluster.look != Look::Lanes {
            elections.retain(|election| election.is_current);
        }
        if !is_about_logs {
            repair.walks.retain(|walk| !walk.is_done());
        }
        Self { elections, stake, minority, repair, is_about_logs }
    }

    /// Whether the consistency check is the subject of the headline.
    pub(super) fn is_about_repair(&self) -> bool {
        self.is_about_logs && !self.repair.walks.is_empty()
    }
}
