//! Consensus and coordination: Raft, Paxos, leader election, locks, etcd and ZooKeeper.

mod beats;
mod etcd;
mod leader_election;
mod lock;
mod paxos;
#[doc(hidden)]
pub mod raft;
mod zookeeper;
mod zookeeper_reads;

use demos_engine::figure::{Entry, Figure};
use demos_engine::scene::drawing::{MessageStyle, Transit};

/// The family's simulations.
#[doc(hidden)]
pub static DEMOS: &[&dyn Figure] = &LIST;

/// If this array had no name, every crate that points into it would compile the demos' generic code again.
static LIST: [&dyn Figure; 9] = [
    &Entry::<raft::demo::RaftElection>::NEW,
    &Entry::<raft::demo::RaftLog>::NEW,
    &Entry::<raft::demo::RaftMembership>::NEW,
    &Entry::<paxos::Paxos>::NEW,
    &Entry::<leader_election::LeaderElection>::NEW,
    &Entry::<lock::Lock>::NEW,
    &Entry::<etcd::Etcd>::NEW,
    &Entry::<zookeeper::ZooKeeper>::NEW,
    &Entry::<zookeeper_reads::ZooKeeperReads>::NEW,
];

/// Describes messages in advance, for a picture whose methods can't be called while its drawing is borrowed. A guided run
/// omits the distractions.
fn styles<'a, M: 'a>(
    messages: impl Iterator<Item = Transit<'a, M>>,
    style: impl Fn(&Transit<'a, M>) -> MessageStyle,
    is_distraction: impl Fn(&Transit<'a, M>) -> bool,
) -> Styles<'a, M> {
    let describe = |it: Transit<'a, M>| {
        (it.id, if is_distraction(&it) { style(&it).in_focus(false) } else { style(&it) })
    };
    let styles: Vec<_> = messages.map(describe).collect();
    Box::new(move |transit| {
        styles.iter().find(|it| it.0 == transit.id).map_or_else(MessageStyle::routine, |it| it.1.clone())
    })
}

type Styles<'a, M> = Box<dyn Fn(&Transit<'a, M>) -> MessageStyle>;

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
