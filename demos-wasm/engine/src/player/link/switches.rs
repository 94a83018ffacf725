//! The `off` fields of a link. `off-12-1-3` says that the switches of nodes 1 and 3 are off after step 12.
//!
//! The fields have no `=`, so that they can't be taken for a demo's option.

use std::fmt;

use crate::sim::{NodeId, TimedIntervention};

/// The result of an action that takes a node offline, or brings it back.
#[derive(Clone)]
pub(crate) struct SwitchChange {
    /// The action's last intervention.
    pub(crate) after: TimedIntervention,
    /// All nodes whose switches are then off.
    pub(crate) off: Vec<NodeId>,
}

impl SwitchChange {
    /// Returns `None` for another field, or if the link has no intervention at the step.
    pub(super) fn parse(field: &str, interventions: &[TimedIntervention]) -> Option<Self> {
        let mut numbers = field.strip_prefix("off-")?.split('-');
        let step: usize = numbers.next()?.parse().ok()?;
        let after = *interventions.iter().find(|it| it.step == step)?;
        Some(Self {
            after,
            off: numbers.filter_map(|code| Some(NodeId(code.parse::<u8>().ok()?.checked_sub(1)?))).collect(),
        })
    }
}

/// Writes the field, after a separator.
impl fmt::Display for SwitchChange {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, ";off-{}", self.after.step)?;
        self.off.iter().try_for_each(|id| write!(formatter, "-{}", id.code()))
    }
}
