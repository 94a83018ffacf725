//! The registry of all built-in demos, grouped into families.

#[doc(hidden)]
pub mod cap;
#[doc(hidden)]
pub mod clocks;
#[doc(hidden)]
pub mod consistency;
#[doc(hidden)]
pub mod crdt;
#[doc(hidden)]
pub mod crdt_text;
#[doc(hidden)]
pub mod etcd;
#[doc(hidden)]
pub mod failure_detector;
mod frame;
#[doc(hidden)]
pub mod kubernetes;
#[doc(hidden)]
pub mod latency;
#[doc(hidden)]
pub mod leader_election;
#[doc(hidden)]
pub mod lock;
#[doc(hidden)]
pub mod paxos;
#[doc(hidden)]
pub mod quorum;
#[doc(hidden)]
pub mod raft;
#[doc(hidden)]
pub mod replication;
mod signs;
#[cfg(test)]
mod text_snapshots;
#[cfg(test)]
pub mod token;
#[doc(hidden)]
pub mod uncertain_call;
#[doc(hidden)]
pub mod vector_clocks;
#[doc(hidden)]
pub mod version_vectors;
#[cfg(test)]
mod walk;
#[doc(hidden)]
pub mod zookeeper;
#[doc(hidden)]
pub mod zookeeper_reads;

use crate::editor::{DemoEntry, Editor};
use crate::figure::{Entry, Figure};

/// A group of demos that are compiled into one WebAssembly module. Every module contains its own copy of the engine, so
/// demos are grouped such that a chapter loads at most two modules, including those of demo packs.
#[derive(Clone, Copy)]
pub struct Family {
    /// The name of the WebAssembly module, which figures use to request it. This is also the name of the `demos-page`
    /// feature that compiles the module.
    pub name: &'static str,
    /// The family's demos, which are either all simulations or all editors.
    pub entries: &'static [DemoEntry],
}

/// Declares the families of demos. Each family gets its own list in [`members`], so a WebAssembly module that refers to
/// only one list links only that family's demos.
macro_rules! registry {
    (runs { $($family:ident: [$($run:expr),* $(,)?])* } sheets { $($drawn:ident: [$($sheet:expr),* $(,)?])* }) => {
        /// The demos of each family, in separate modules.
        pub mod members {
            #[allow(deprecated, reason = "the families of earlier releases")]
            pub use crate::deprecated::families::*;
            $(
                #[doc = concat!("The demos of the family `", stringify!($family), "`.")]
                pub mod $family {
                    use crate::demos::*;
                    /// The family's simulations.
                    pub static DEMOS: &[&dyn Figure] = &[$(&$run,)*];
                }
            )*
            $(
                #[doc = concat!("The demos of the family `", stringify!($drawn), "`.")]
                pub mod $drawn {
                    use crate::demos::*;
                    /// The family's editors.
                    pub static DEMOS: &[&dyn Editor] = &[$(&$sheet,)*];
                }
            )*
        }
        /// All families.
        pub static FAMILIES: &[Family] = &[
            $(Family { name: stringify!($family), entries: &[$(DemoEntry::Run(&$run),)*] },)*
            $(Family { name: stringify!($drawn), entries: &[$(DemoEntry::Editor(&$sheet),)*] },)*
        ];
        /// All demos.
        pub static REGISTRY: &[DemoEntry] = &[$($(DemoEntry::Run(&$run),)*)* $($(DemoEntry::Editor(&$sheet),)*)*];
    };
}

registry! {
    runs {
        consensus: [
            Entry::<crate::demos::raft::figures::RaftElection>::NEW,
            Entry::<crate::demos::raft::figures::RaftLog>::NEW,
            Entry::<crate::demos::raft::figures::RaftMembership>::NEW,
            Entry::<crate::demos::paxos::Paxos>::NEW,
            Entry::<crate::demos::leader_election::LeaderElection>::NEW,
            Entry::<crate::demos::lock::Lock>::NEW,
            Entry::<crate::demos::etcd::Etcd>::NEW,
            Entry::<crate::demos::zookeeper::ZooKeeper>::NEW,
            Entry::<crate::demos::zookeeper_reads::ZooKeeperReads>::NEW,
        ]
        faults: [
            Entry::<crate::demos::kubernetes::Kubernetes>::NEW,
            Entry::<crate::demos::uncertain_call::UncertainCall>::NEW,
            Entry::<crate::demos::failure_detector::FailureDetector>::NEW,
            Entry::<crate::demos::cap::Cap>::NEW,
            Entry::<crate::demos::vector_clocks::VectorClocks>::NEW,
        ]
        replicas: [
            Entry::<crate::demos::replication::Replication>::NEW,
            Entry::<crate::demos::version_vectors::VersionVectors>::NEW,
            Entry::<crate::demos::quorum::Quorum>::NEW,
            Entry::<crate::demos::crdt::figure::Crdt>::NEW,
            Entry::<crate::demos::crdt_text::figure::CrdtText>::NEW,
        ]
    }
    sheets {
        drawings: [
            crate::demos::clocks::sheet::Clocks,
            crate::demos::consistency::sheet::Consistency,
            crate::demos::latency::sheet::Latency,
        ]
    }
}

/// Finds the demo with this ID.
pub fn find(id: &str) -> Option<DemoEntry> {
    REGISTRY.iter().copied().find(|entry| entry.info().id == id)
}

/// Finds the demo with this ID, if it is a simulation.
pub fn find_run(id: &str) -> Option<&'static dyn Figure> {
    find(id).and_then(DemoEntry::run)
}

/// Finds the family of the demo with this ID.
pub fn family(id: &str) -> Option<&'static Family> {
    FAMILIES.iter().find(|family| family.entries.iter().any(|entry| entry.info().id == id))
}

impl Family {
    /// Returns whether the family's demos are editors rather than simulations.
    pub fn is_drawn(&self) -> bool {
        self.entries.iter().any(|entry| entry.sheet().is_some())
    }
}

/// Removes each message that a newer one in flight follows on its link, unless the reader delayed or duplicated it.
fn keep_newest<M>(messages: &mut Vec<crate::scene::drawing::Transit<'_, M>>) {
    let moving = messages.iter().filter(|it| it.ended_step.is_none() && !it.is_duplicate);
    let sends: Vec<_> = moving.map(|it| ((it.from, it.to), it.sent_step)).collect();
    messages.retain(|it| {
        let is_followed = sends.iter().any(|(link, step)| *link == (it.from, it.to) && *step > it.sent_step);
        !is_followed || it.is_delayed || it.is_duplicate
    });
}
