//! Raft's liveness property: once faults stop, the cluster elects a leader and commits new writes (§5.6).

use super::{GhostState, acting_leader};
use crate::raft::node::Member;
use crate::raft::node::config::Config;
use crate::raft::requests;
use demos_engine::figure::Liveness;
use demos_engine::sim::{Intervention, Link, World};

/// The time bound of the liveness property, as a multiple of the longest election timeout. Half of the bound is allowed
/// for the election, which may need several attempts because of split votes.
const TIMEOUTS: u64 = 24;

/// Returns the liveness property for a cluster whose links all behave like `link`, or `None` if Raft does not guarantee
/// progress with these settings.
pub(in crate::raft) fn property(
    config: &Config,
    link: &Link,
    can_reconfigure: bool,
) -> Option<Liveness<Member, GhostState>> {
    let shortest = *config.election_timeout.start();
    let longest = *config.election_timeout.end();
    let round_trip = 2 * link.latency.end();

    // Equal or nearly equal timeouts cause repeated split votes (§5.2).
    let breaks_ties = longest - shortest >= 3 * round_trip;
    let keeps_leader = config.heartbeat_interval + round_trip < shortest;
    // A removed server gets no heartbeats and keeps deposing leaders, unless voters ignore it (dissertation §4.2.3).
    let ignores_removed = !can_reconfigure || config.is_sticky();
    // With permanent message loss, progress is likely but has no time bound.
    let is_reliable = link.loss == 0;
    if !(breaks_ties && keeps_leader && ignores_removed && is_reliable) {
        return None;
    }

    let claim = "a leader is elected, and every member applies a new write";
    let liveness = Liveness::new(claim, TIMEOUTS * longest, unmet)
        .since(|_, ghost| ghost.operations().operations().len() as u64)
        .after(|world| match acting_leader(world) {
            Some(leader) => vec![Intervention::Request(leader, requests::WRITE)],
            None => Vec::new(),
        });
    Some(liveness)
}

/// Describes the first unmet condition of the liveness property, if any. `earlier` is the number of operations that had
/// been requested when the faults stopped.
fn unmet(world: &World<Member>, ghost: &GhostState, earlier: u64) -> Option<String> {
    let Some(leader) = acting_leader(world).and_then(|id| world.node(id).process.server()) else {
        return Some("there is no leader".to_owned());
    };

    let mut requested = ghost.operations().operations().iter().zip(0..);
    if !requested.any(|(operation, number)| number >= earlier && operation.returned.is_some()) {
        return Some("no new write was acknowledged".to_owned());
    }

    let last = leader.log().last_index();
    let mut members = leader.configuration.members().iter().filter_map(|id| world.node(id).process.server());
    let lagging = members.find(|member| member.commit_index < last)?;
    Some(format!("{} has applied {} of the leader’s {last} entries", lagging.id, lagging.commit_index))
}
