//! The history of the online switches. Once every link is cut, the links no longer show which nodes were switched off.

use crate::player::link::SwitchChange;
use crate::run::DemoRun;
use crate::sim::{NodeId, TimedIntervention};

/// The changes in a run and in its branches, by ascending step.
#[derive(Clone, Default)]
pub(crate) struct Switches(pub(super) Vec<SwitchChange>);

impl Switches {
    /// The changes that belong to the run's own interventions, and not to a branch.
    pub(super) fn in_run(&self, run: &DemoRun) -> impl DoubleEndedIterator<Item = &SwitchChange> {
        self.0.iter().filter(|change| is_in(run, change.after))
    }

    /// The nodes whose switches are off at the run's position.
    pub(crate) fn off(&self, run: &DemoRun) -> &[NodeId] {
        let latest = self.in_run(run).rfind(|change| change.after.step < run.position());
        latest.map_or(&[], |change| &change.off)
    }

    /// Records the switches that are off after the run's last intervention.
    pub(crate) fn set(&mut self, run: &DemoRun, off: Vec<NodeId>) {
        let Some(&after) = run.interventions().last() else { return };
        self.forget(after);
        let index = self.0.partition_point(|change| change.after.step <= after.step);
        self.0.insert(index, SwitchChange { after, off });
    }

    /// Removes the change of an undone action that ended with an identical intervention.
    pub(super) fn forget(&mut self, after: TimedIntervention) {
        self.0.retain(|change| change.after != after);
    }
}

fn is_in(run: &DemoRun, intervention: TimedIntervention) -> bool {
    let interventions = run.interventions();
    interventions.get(interventions.partition_point(|it| it.step < intervention.step)) == Some(&intervention)
}
