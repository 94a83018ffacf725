//! Replicated data: replication, version vectors, quorums and CRDTs.

mod crdt;
mod crdt_text;
mod quorum;
mod replication;
mod version_vectors;
mod waiting;

use demos_engine::figure::{Entry, Figure};

/// The family's simulations.
#[doc(hidden)]
pub static DEMOS: &[&dyn Figure] = &LIST;

/// If this array had no name, every crate that points into it would compile the demos' generic code again.
static LIST: [&dyn Figure; 5] = [
    &Entry::<replication::Replication>::NEW,
    &Entry::<version_vectors::VersionVectors>::NEW,
    &Entry::<quorum::Quorum>::NEW,
    &Entry::<crdt::demo::Crdt>::NEW,
    &Entry::<crdt_text::demo::CrdtText>::NEW,
];

/// Returns the demo with this ID.
#[cfg(test)]
fn registered(id: &str) -> &'static dyn Figure {
    *DEMOS.iter().find(|demo| demo.info().id == id).unwrap()
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn scenes_match_their_scripts() {
    demos_testing::scripts::check(DEMOS);
}

/// Tests use mimalloc, because simulations would otherwise spend much of their time in the system allocator.
#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
