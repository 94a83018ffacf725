//! The ghost state, which no node can see: where each pod has run, and which updates were lost.

use std::hash::{Hash, Hasher};

use super::node::{API, CONTROLLER, Command, MACHINES, Message, Node, Pod, PodName, Revision, Rules};
use demos_engine::figure::{Invariant, Liveness};
use demos_engine::sim::{Change, NodeId, World};

/// An interval in which a machine ran a pod. Times are in milliseconds and are taken from the nodes' local clocks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Shift {
    /// The machine that ran the pod.
    pub machine: NodeId,
    /// The pod's name.
    pub name: PodName,
    /// The start time.
    pub from: u64,
    /// The end time, or `None` while the pod is running.
    pub to: Option<u64>,
}

/// The ghost state of a run: where each pod has run, and which anomalies have occurred.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct GhostState {
    /// The intervals in which pods ran, in order of start time.
    pub shifts: Vec<Shift>,
    /// The latest time read from any node's clock.
    now: u64,
    /// The force-deleted pods, each with its machine and the revision of the deletion. A pod is listed until its
    /// machine learns of the deletion.
    pub(super) forced: Vec<(PodName, NodeId, Revision)>,
    /// The first pod that ran on two machines at once without a forced deletion.
    pub doubled: Option<PodName>,
    /// The first node that overwrote a change that it hadn't seen, and the affected pod.
    pub lost: Option<(NodeId, PodName)>,
    /// The first pod that was created when the desired number of pods already existed.
    pub unwanted: Option<PodName>,
    /// Whether the message that notifies the controller of the desired number of pods was lost.
    pub is_order_lost: bool,
}

/// Hashes only the fields that the invariants need, so that the others don't create distinct states in a search.
impl Hash for GhostState {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.forced, self.doubled, self.lost).hash(hasher);
    }
}

/// Returns each running pod with the machine that runs it.
pub(crate) fn running(world: &World<Node>) -> Vec<(NodeId, PodName)> {
    let machines = MACHINES.into_iter().filter(|id| world.is_up(*id));
    let pods = |id: NodeId| world.node(id).process.objects.on(id).into_iter().map(move |name| (id, name));
    machines.flat_map(pods).collect()
}

/// Returns a pod that is currently running on two machines, if there is one.
pub(crate) fn pod_running_twice(world: &World<Node>) -> Option<PodName> {
    let running = running(world);
    let is_elsewhere =
        |(id, name): &&(NodeId, PodName)| running.iter().any(|(other, same)| id != other && name == same);
    running.iter().find(is_elsewhere).map(|(_, name)| *name)
}

/// Describes the violation if the controller is up to date but idle while there are too many or too few pods.
pub(crate) fn idle_controller_violation(world: &World<Node>) -> Option<String> {
    let api = &world.node(API).process;
    let controller = &world.node(CONTROLLER).process;
    let is_up_to_date = controller.has_read && controller.objects.revision == api.objects.revision;
    let is_idle = world.is_up(CONTROLLER) && is_up_to_date && controller.asked.is_empty();

    // The controller has to wait if no node is schedulable, or if a pod of a StatefulSet is not ready.
    let has_machine = MACHINES.iter().any(|id| controller.is_schedulable(*id));
    let pods_allow_progress =
        !api.rules.is_named || api.objects.pods.values().all(|pod| api.objects.is_ready(pod));
    let can_act = has_machine && pods_allow_progress;

    let wanted = api.objects.wanted;
    let live = api.objects.live().len();
    if !is_idle || !can_act || live == wanted {
        return None;
    }
    Some(format!(
        "the controller is idle although its pod counts differ (desired: {wanted}, observed: {live})"
    ))
}

/// Describes how the cluster differs from its desired state; `None` once it has converged.
pub(super) fn divergence(world: &World<Node>) -> Option<String> {
    let objects = &world.node(API).process.objects;
    let desired = objects.wanted;
    let running = running(world).len();
    let ready = objects.endpoints().len();
    let stored = objects.pods.len();

    if running == desired && ready == desired && stored == desired {
        return None;
    }
    Some(format!("desired: {desired}, running: {running}, ready: {ready}, pod objects: {stored}"))
}

impl GhostState {
    /// Updates the ghost state after a simulation step.
    pub(crate) fn observe(&mut self, world: &World<Node>, change: &Change<Node>) {
        self.now = self.now.max(change.clock);
        self.observe_force(world, change);
        self.observe_running_pods(world);

        let is_unforced = |name: &PodName| self.forced.iter().all(|(forced, ..)| forced != name);
        self.doubled = self.doubled.or(pod_running_twice(world).filter(is_unforced));

        self.observe_write(world, change);
        self.observe_loss(world, change);
    }

    /// Ends the intervals of the pods that have stopped, and begins one for each pod that has started.
    fn observe_running_pods(&mut self, world: &World<Node>) {
        let mut running = running(world);
        for shift in self.shifts.iter_mut().filter(|shift| shift.to.is_none()) {
            match running.iter().position(|pod| *pod == (shift.machine, shift.name)) {
                Some(index) => {
                    running.remove(index);
                }
                None => shift.to = Some(self.now),
            }
        }

        // The remaining pods have no open interval.
        for (machine, name) in running {
            self.shifts.push(Shift { machine, name, from: self.now, to: None });
        }
    }

    /// Records a forced deletion, which always removes the first pod, and forgets those that their machines have
    /// seen.
    fn observe_force(&mut self, world: &World<Node>, change: &Change<Node>) {
        let revision = |id: NodeId| world.node(id).process.objects.revision;
        if change.command == Some(Command::Force)
            && let Some(before) = &change.before
            && let Some((name, pod)) = before.objects.pods.first_key_value()
        {
            self.forced.push((*name, pod.machine, revision(API)));
        }

        self.forced.retain(|(_, machine, since)| revision(*machine) < *since);
    }

    /// Records the loss of a watch event with a desired number of pods that the controller doesn't have. A message
    /// was lost if no node took the step.
    fn observe_loss(&mut self, world: &World<Node>, change: &Change<Node>) {
        let (None, Some(lost)) = (change.node, &change.envelope) else { return };
        if let (CONTROLLER, Message::News(objects)) = (lost.to, &lost.message) {
            let controller = &world.node(CONTROLLER).process;
            self.is_order_lost |= controller.has_read && controller.objects.wanted != objects.wanted;
        }
    }

    /// Records whether a write that the API server accepted caused a lost update or created a surplus pod.
    fn observe_write(&mut self, world: &World<Node>, change: &Change<Node>) {
        let (Some(envelope), Some(before)) = (&change.envelope, &change.before) else { return };
        let Message::Write { name, read, .. } = envelope.message else { return };
        let before = &before.objects;
        let after = &world.node(API).process.objects;
        // A rejected write leaves the revision unchanged.
        if before.revision == after.revision {
            return;
        }

        let state = |pod: &Pod| (pod.machine, pod.is_running, pod.is_ending);
        let old = before.pods.get(&name).map(state);
        let new = after.pods.get(&name).map(state);
        let is_based_on_stale_read = before.version(name) != read;
        if is_based_on_stale_read && old != new {
            self.lost.get_or_insert((envelope.from, name));
        }

        let is_created = old.is_none() && new.is_some();
        if is_created && before.live().len() >= before.wanted {
            self.unwanted.get_or_insert(name);
        }
    }
}

pub(super) const INVARIANTS: [Invariant<Node, GhostState>; 3] = [
    Invariant::new(
        "Unique pod identity",
        "no two nodes run a pod with the same name, unless that pod was force-deleted",
        "Kubernetes, Force Delete StatefulSet Pods",
        |_, ghost, _| ghost.doubled.map(|name| format!("{name} ran on two nodes at the same time")),
    ),
    Invariant::new(
        "No lost updates",
        "every update to a pod is based on its latest version",
        "Kubernetes, API Conventions, Concurrency Control",
        |_, ghost, _| {
            let (id, name) = ghost.lost?;
            Some(format!("{id} overwrote a change to {name} that it had not seen"))
        },
    ),
    Invariant::new(
        "Convergence",
        "a controller with an up-to-date cache works toward the desired state",
        "Kubernetes, Controllers",
        |world, _, _| idle_controller_violation(world),
    ),
];

/// The progress that the protocol must make once faults stop.
pub(super) fn liveness(rules: Rules) -> Option<Liveness<Node, GhostState>> {
    // Liveness is checked only if the `compare` rule is on, because the controller is expected to stall without
    // periodic reconciliation.
    if !rules.compare {
        return None;
    }

    let claim = "exactly the desired number of pods is running and ready";
    Some(Liveness::new(claim, 30_000, |world, _, _| divergence(world)))
}
