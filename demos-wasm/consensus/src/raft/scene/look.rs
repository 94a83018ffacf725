//! Chooses what the table shows. The choice is fixed for a run, so the reader plays with the picture that a lesson taught.

use super::Focus;
use crate::raft::node::config::Rules;
use crate::raft::scenarios::{LOG_LESSONS, WRITE_LESSONS};
use demos_engine::scene::EventLog;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Look {
    /// Each row is a lane in time, with the server's heartbeats, timers, and votes.
    Lanes,
    /// The rows have only the logs. An entry has its client's color, and its copies are counted beside it.
    Writes,
    /// The rows have the logs and the state machines that serve clients.
    Service,
    /// The rows have the logs and the votes, and each server shows its term.
    Logs,
}

impl Look {
    pub(super) fn of(focus: Focus, log: EventLog<'_>, rules: Rules) -> Self {
        // The violation of one of these rules is explained by terms, votes, and logs.
        let is_safe = rules.one_vote_per_term
            && rules.vote_is_durable
            && rules.up_to_date_check
            && rules.consistency_check
            && rules.commit_current_term_only;
        let scenario = log.scenario();

        match focus {
            _ if !is_safe || log.shows_manual_elections() || LOG_LESSONS.contains(&scenario) => Self::Logs,
            Focus::Terms | Focus::Membership => Self::Logs,
            Focus::Elections => Self::Lanes,
            Focus::Clients if WRITE_LESSONS.contains(&scenario) => Self::Writes,
            Focus::Clients => Self::Service,
        }
    }

    /// Whether the table does without a legend, a headline, and probes.
    pub(super) fn is_plain(self) -> bool {
        matches!(self, Self::Lanes | Self::Writes)
    }
}
