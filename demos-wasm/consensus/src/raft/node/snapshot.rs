//! Snapshots, which replace the entries that a server has discarded (§7; dissertation chapter 5).
//!
//! Each server takes a snapshot of its applied state on request, or when the log has grown by
//! [`Config::snapshot_after`] entries. A leader sends its snapshot to any follower that needs compacted entries.
//!
//! [`Config::snapshot_after`]: super::config::Config::snapshot_after

use std::rc::Rc;

use super::Out;
use super::configuration::Configuration;
use super::log::{LogIndex, Term};
use super::message::Agreement;
use super::server::Server;
use super::store::Store;
use demos_engine::explain;
use demos_engine::sim::NodeId;

/// The state machine as of a log entry, with metadata about the entries that it replaces (figure 12).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The index of the last entry that the snapshot covers.
    pub last_index: LogIndex,
    /// The term of the last entry that the snapshot covers.
    pub last_term: Term,
    /// The latest configuration as of the last entry that the snapshot covers.
    pub configuration: Configuration,
    /// The log index of the snapshot's configuration, or 0 for the initial configuration.
    pub configuration_index: LogIndex,
    /// The key-value pairs and client sessions.
    pub store: Rc<Store>,
}

impl Server {
    /// Takes a snapshot of the applied entries and removes them from the log. Does nothing if the current snapshot
    /// already covers them.
    pub(super) fn take_snapshot(&mut self, out: &mut Out) {
        let last_index = self.commit_index;
        let last_term = match self.log().term_at(last_index) {
            Some(term) if last_index > self.log().base_index() => term,
            _ => return explain!(routine, out, "has applied no entries since its last snapshot"),
        };

        explain!(routine, out, "compacts its log up to index {last_index} into a snapshot");
        let (configuration_index, configuration) = self.configuration_up_to(last_index);
        let snapshot =
            Snapshot { last_index, last_term, configuration, configuration_index, store: self.store.clone() };
        self.persistent.log.compact(Rc::new(snapshot));
        self.save(out);
    }

    /// Takes a snapshot if enough entries have been applied since the last one.
    pub(super) fn compact_long_log(&mut self, out: &mut Out) {
        let applied = self.commit_index.since(self.log().base_index());
        let threshold = self.config.snapshot_after as usize;
        if threshold > 0 && applied >= threshold {
            self.take_snapshot(out);
        }
    }

    /// Installs a snapshot, unless this server has already committed the entries that it covers (figure 13, receiver
    /// implementation, steps 5 to 8).
    pub(super) fn install(&mut self, from: NodeId, snapshot: &Rc<Snapshot>, out: &mut Out) -> Agreement {
        if snapshot.last_index > self.commit_index {
            explain!(
                routine,
                out,
                "installs the snapshot from {from}, which covers the log up to index {}",
                snapshot.last_index
            );
            self.persistent.log.compact(snapshot.clone());
            self.commit_index = snapshot.last_index;
            self.store = snapshot.store.clone();
            self.log_changed(out);
        } else {
            explain!(routine, out, "ignores an outdated snapshot from {from}");
        }
        Agreement::Matches(snapshot.last_index)
    }
}
