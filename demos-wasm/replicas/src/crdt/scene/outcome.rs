//! Classifies the outcome of a run so far: convergence, divergence, a wrong value, or a lost write.

use super::{View, stored};
use crate::crdt::ghost::value_is_meant;
use crate::crdt::node::Config;
use crate::crdt::node::kind::Kind;
use demos_engine::scene::Color;
use demos_engine::sim::NodeId;

pub(super) struct Outcome {
    pub(super) label: &'static str,
    pub(super) color: Color,
    /// The description for screen readers.
    pub(super) sentence: &'static str,
}

/// Returns the outcome so far. If an LWW register's latest write lost to one that it had seen, that is reported
/// immediately. Otherwise, the result is `None` until there are updates and every replica has seen them all.
pub(super) fn of(config: &Config, moment: &View<'_>, is_state_in_flight: bool) -> Option<Outcome> {
    let world = moment.world;
    let ghost = moment.ghost;
    let kind = config.rules.kind;
    let violation = |label, sentence| Some(Outcome { label, color: Color::Red, sentence });

    if kind == Kind::LwwRegister
        && ghost.lost_writes().any(|(write, was_later)| was_later && Some(write) == ghost.records().last())
    {
        return violation("later write\nlost", "The later write has the lower timestamp, so it is lost");
    }

    let has_all = |id| {
        ghost.seen(id).is_some_and(|seen| ghost.records().iter().all(|record| seen.contains(record.dot)))
    };
    if ghost.records().is_empty() || !world.ids().all(has_all) {
        return None;
    }

    if world.ids().any(|id| stored(moment, id).value(kind) != stored(moment, NodeId(0)).value(kind)) {
        return violation("diverged", "The same updates led to different values");
    }
    if value_is_meant(world, ghost, Some(NodeId(0))).is_some() {
        return violation("wrong\nvalue", "The replicas agree, but on the wrong value");
    }
    // A state on a wire would look like one that is still to be merged.
    if is_state_in_flight {
        return None;
    }
    Some(Outcome { label: "converged", color: Color::Green, sentence: "Every replica has the same value" })
}
