//! Membership changes (§6; dissertation chapter 4).
//!
//! A configuration is a log entry. It takes effect on each server as soon as it is in that server's log, and is
//! reverted if the entry is truncated. Changes are safe because every quorum of one configuration overlaps every quorum
//! of the next:
//!
//! - When one voter is added or removed at a time, any two majorities overlap, so one entry is enough, **if** the
//!   leader first commits an entry from its own term. Otherwise, two leaders in different terms can each start a change
//!   from the same configuration, and the resulting quorums need not overlap (Ongaro on raft-dev, 2015).
//! - With joint consensus, the first entry requires a majority of both configurations, and the second retires the old
//!   one.
//!
//! In both cases, a leader starts no change until the latest configuration is committed.

use super::config::Transition;
use super::configuration::{Configuration, Reconfiguration};
use super::log::Payload;
use super::server::{Progress, Server};
use super::{Out, Refusal, refuse};
use demos_engine::explain;

impl Server {
    pub(in crate::raft) fn reconfigure(&mut self, change: Reconfiguration, out: &mut Out) {
        match self.target_of(change) {
            Ok(target) => self.append_configuration(target, out),
            Err(refusal) => refuse(refusal, out),
        }
    }

    /// Returns the first configuration to append for a membership change, or the reason to reject the change.
    fn target_of(&self, change: Reconfiguration) -> Result<Configuration, Refusal> {
        let current = self.configuration;
        let target = current.changed_by(change).ok_or(Refusal::NoSuchChange)?;
        if target.members().iter().any(|member| member.0 >= self.config.servers) {
            return Err(Refusal::NoSuchChange);
        }

        // For a leader, `known_leader` is the target of a leadership transfer.
        if self.known_leader().is_some() {
            return Err(Refusal::HandingOver);
        }
        if current.is_joint() || self.configuration_index > self.commit_index {
            return Err(Refusal::ChangeUnderWay);
        }
        if let (Reconfiguration::Promote(learner), Some(leader)) = (change, self.leader())
            && leader.progress[learner.index()].match_index < self.commit_index
        {
            return Err(Refusal::NotCaughtUp);
        }

        // A change that affects only learners leaves every quorum as it is.
        if target.voters == current.voters {
            return Ok(target);
        }

        match self.config.transition {
            Transition::JointConsensus => Ok(Configuration { outgoing: current.voters, ..target }),
            Transition::SingleServer => {
                let changed = target.voters.except(current.voters).or(current.voters.except(target.voters));
                let has_committed = self.log().term_at(self.commit_index) == Some(self.term());
                if changed.count() > 1 {
                    Err(Refusal::MoreThanOneVoter)
                } else if self.config.rules.commit_before_change && !has_committed {
                    Err(Refusal::NothingCommittedInTerm)
                } else {
                    Ok(target)
                }
            }
        }
    }

    fn append_configuration(&mut self, configuration: Configuration, out: &mut Out) {
        let newcomers = configuration.members().except(self.configuration.members());
        let next_index = self.log().last_index().next();
        if let Some(leader) = self.leader_mut() {
            // Reset the progress of new members, because they may have lost entries since the leader last tracked them.
            for newcomer in newcomers.iter() {
                leader.progress[newcomer.index()] = Progress::unknown(next_index);
            }
        }
        self.append(Payload::Configuration(configuration), out);
    }

    /// Continues a change once the latest configuration is committed. After a joint configuration, the leader appends
    /// the new configuration. Otherwise, a leader that is no longer a voter steps down (§6; dissertation §4.2.2).
    pub(super) fn finish_change(&mut self, out: &mut Out) {
        if !self.is_leader() || self.configuration_index > self.commit_index {
            return;
        }

        let configuration = self.configuration;
        if configuration.is_joint() {
            let outgoing = super::configuration::Servers::NONE;
            self.append_configuration(Configuration { outgoing, ..configuration }, out);
        } else if !configuration.voters.has(self.id) {
            explain!(routine, out, "steps down because it is no longer a member");
            self.become_follower(None, out);
        }
    }
}
