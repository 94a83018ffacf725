//! The settling period: faults are repaired, the network is fair and timed, and liveness is judged at its end.

use demos_engine::sim::Intervention;

use super::plan::Sides;
use crate::model::model;
use crate::simulation::Simulation;

/// The maximum number of times that liveness is tested before the deadline.
const PROBES: u64 = 16;

/// The interventions that start the period: the test's `ending`, and the start of the time limit.
pub(super) fn beginning() -> Vec<Intervention> {
    let (model, mut interventions) = (model(), Vec::new());
    if let Some(ending) = &model.ending {
        interventions.extend(model.find_all(&ending.crash).into_iter().map(Intervention::Crash));
        interventions.extend(Sides::named(&ending.groups).into_iter().flat_map(Sides::interventions));
        let requests = ending.requests.iter().filter_map(|(node, name)| model.request(node, name));
        interventions.extend(requests.map(|(node, request)| Intervention::Request(node, request)));
    }
    interventions.extend((!model.liveness.is_empty()).then_some(Intervention::Recovered));
    interventions
}

/// Tests liveness periodically during the settling period, so that an untimed test can end a schedule as soon as it holds.
pub(super) struct Probe {
    /// The time of the next liveness check, in milliseconds.
    due: u64,
}

impl Probe {
    /// `start` is the time at which the period begins, in milliseconds.
    pub(super) fn new(start: u64) -> Self {
        Self { due: start + model().settle / PROBES }
    }

    /// Whether the run can end before its next event, which is due at `next`.
    pub(super) fn succeeds(&mut self, run: &Simulation, next: u64) -> bool {
        if next <= self.due || model().liveness.is_empty() {
            return false;
        }
        *self = Self::new(next);
        let (observer, world) = (run.observer(), run.world());
        observer.unmet(world).is_none() && observer.undecided_liveness(world).is_none()
    }
}

/// The settling period after untimed steps.
pub(super) struct Settling {
    /// The end of the period, in milliseconds.
    deadline: u64,
    probe: Probe,
}

impl Settling {
    pub(super) fn begin(run: &mut Simulation) -> Self {
        let model = model();
        run.settled_from = Some(run.log.len());
        let stay_down = model.ending.as_ref().map(|ending| model.find_all(&ending.crash)).unwrap_or_default();
        let restarts = model.ids().filter(|id| !stay_down.contains(id)).map(Intervention::Restart);
        for what in restarts.chain(beginning()) {
            if run.failure().is_none() {
                run.intervene(run.now(), what);
            }
        }
        Self { deadline: run.now() + model.settle, probe: Probe::new(run.now()) }
    }

    /// Takes one step. Returns false once the period is over.
    pub(super) fn step(&mut self, run: &mut Simulation) -> bool {
        let Some(next) = run.next_at().filter(|next| *next <= self.deadline) else {
            run.intervene(self.deadline, Intervention::Deadline);
            return false;
        };
        !self.probe.succeeds(run, next) && run.advance()
    }
}
