//! The Kubernetes control loop. The API server stores all objects. Every other node caches the objects and acts to
//! bring the actual state closer to the desired state.

mod plan;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use demos_engine::explain;
use demos_engine::sim::{Effect, Effects, Event, NodeId, Process};
use plan::Step;

/// The node that decides where pods run. It combines the controllers and the scheduler.
pub(crate) const CONTROLLER: NodeId = NodeId(0);
/// The API server, backed by etcd, which stores all objects.
pub(crate) const API: NodeId = NodeId(2);
/// The machines that run pods, each with a kubelet.
pub(crate) const MACHINES: [NodeId; 2] = [NodeId(1), NodeId(3)];

/// The maximum desired number of payment pods.
pub(crate) const WANTED_MAX: usize = 3;
/// The interval at which a kubelet renews its lease, in milliseconds.
const LEASE_RENEWAL: u64 = 10_000;
/// The duration of a lease, in milliseconds.
const LEASE: u64 = 40_000;
/// The interval at which the controller checks for silent machines and refreshes its cache, in milliseconds.
const MONITOR_PERIOD: u64 = 5_000;
/// The time without a heartbeat after which a machine's status becomes unknown, in milliseconds
/// (`node-monitor-grace-period`, as of Kubernetes 1.32).
pub(crate) const GRACE: u64 = 50_000;

/// A counter of changes to all objects. It is 0 before the first change.
pub(crate) type Revision = u32;

/// The number that identifies a pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct PodName(pub u32);

impl fmt::Display for PodName {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "pod {}", self.0)
    }
}

/// A pod's API object.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Pod {
    /// The machine that the pod is assigned to.
    pub machine: NodeId,
    /// Whether the machine has reported that the pod is running.
    pub is_running: bool,
    /// Whether the pod is terminating. The object remains until the machine reports that the pod has stopped.
    pub is_ending: bool,
    /// The revision of the pod's last change, which is its `resourceVersion`.
    pub version: Revision,
}

/// A snapshot of all API objects at one revision.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Objects {
    /// The revision of the latest change in this snapshot.
    pub revision: Revision,
    /// The desired number of payment pods (`replicas`).
    pub wanted: usize,
    /// All pods.
    pub pods: BTreeMap<PodName, Pod>,
    /// The nodes whose Node object has the condition `Ready=Unknown` and the taint `node.kubernetes.io/unreachable`.
    pub unreachable: BTreeSet<NodeId>,
}

impl Objects {
    /// Returns whether a pod is ready, and therefore among the endpoints of its Service.
    pub(super) fn is_ready(&self, pod: &Pod) -> bool {
        pod.is_running && !pod.is_ending && !self.unreachable.contains(&pod.machine)
    }

    /// Returns the pods that receive the Service's traffic.
    pub(super) fn endpoints(&self) -> Vec<PodName> {
        self.pods.iter().filter(|(_, pod)| self.is_ready(pod)).map(|(name, _)| *name).collect()
    }

    /// Returns the version of a pod, or 0 if the pod doesn't exist.
    pub(crate) fn version(&self, name: PodName) -> Revision {
        self.pods.get(&name).map_or(0, |pod| pod.version)
    }

    /// Returns the pods that aren't terminating.
    pub(crate) fn live(&self) -> Vec<(PodName, Pod)> {
        self.pods.iter().filter(|(_, pod)| !pod.is_ending).map(|(name, pod)| (*name, *pod)).collect()
    }

    /// Returns the pods that should run on `machine`.
    pub(crate) fn on(&self, machine: NodeId) -> Vec<PodName> {
        self.live().into_iter().filter(|(_, pod)| pod.machine == machine).map(|(name, _)| name).collect()
    }

    fn write(&mut self, name: PodName, pod: Option<Pod>) {
        self.revision += 1;
        match pod {
            Some(pod) => self.pods.insert(name, Pod { version: self.revision, ..pod }),
            None => self.pods.remove(&name),
        };
    }
}

/// A message between nodes.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    /// A heartbeat with the sender's latest revision. It renews the lease and resumes the watch from that revision.
    Alive(Revision),
    /// The given machine's heartbeat, which the API server forwards to the controller.
    Heard(NodeId),
    /// A watch event that carries the API server's current objects.
    News(Objects),
    /// Creates, replaces or deletes a pod.
    Write {
        /// The pod's name.
        name: PodName,
        /// The version that the sender read, or 0 if the pod didn't exist.
        read: Revision,
        /// The new object, or `None` to delete the pod.
        pod: Option<Pod>,
    },
    /// Rejects a write because the pod has changed since it was read (409 Conflict).
    Conflict(PodName),
    /// Asks the API server to mark a node as unreachable in its Node object.
    Taint {
        /// The node to mark as unreachable.
        machine: NodeId,
        /// The revision that the controller has read. The API server ignores a request that is based on an outdated
        /// revision.
        read: Revision,
    },
}

/// An operator's command to the API server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Command {
    /// Increases the desired number of payment pods by one.
    More,
    /// Decreases the desired number of payment pods by one.
    Less,
    /// Force-deletes the first pod without waiting for its machine.
    Force,
}

/// The cluster's configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Rules {
    /// Whether pods keep their names, as in a StatefulSet. In a Deployment, each pod gets a new name.
    pub is_named: bool,
    /// The time that a machine with unknown status has to recover before its pods are evicted, in milliseconds
    /// (`tolerationSeconds`).
    pub toleration: u64,
    /// Whether the API server rejects a write to an object that has changed since it was read.
    pub version: bool,
    /// Whether a deleted pod's object remains until its machine reports that the pod has stopped.
    pub proof: bool,
    /// Whether the controller reconciles the actual and desired states even if it has received no event.
    pub compare: bool,
}

/// The controller's view of a machine's health.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Health {
    /// The machine sent a heartbeat recently.
    Ready,
    /// The machine is silent but may recover.
    Unknown,
    /// The machine has been silent for so long that its pods are evicted.
    GivenUp,
}

/// The controller's state for one machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Machine {
    /// The time of the last heartbeat, by the controller's clock.
    pub heard_at: u64,
    /// The machine's health, as inferred from the time of its last heartbeat.
    pub health: Health,
}

/// A node's timers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// The next heartbeat is due.
    Report,
    /// The controller's timeout for a silent machine. It fires once to mark the machine unknown, and again to evict its
    /// pods.
    Silence(NodeId),
}

/// The controller, the API server or a machine.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Node {
    /// The node's ID.
    pub id: NodeId,
    /// The cluster's configuration.
    pub rules: Rules,
    /// All objects. On every node but the API server this is a cache, and only its revision is saved to disk.
    pub objects: Objects,
    /// Whether the node has filled its cache since it started.
    pub has_read: bool,
    /// The pods with a pending write, each with the version that was read. The write's outcome is known once the node
    /// sees a different version of the pod.
    pub asked: BTreeMap<PodName, Revision>,
    /// The controller's state for each machine. This map is empty on other nodes.
    machines: BTreeMap<NodeId, Machine>,
}

impl Node {
    /// Creates a node that hasn't started yet. One payment pod is already running on the first machine.
    pub(crate) fn new(id: NodeId, rules: Rules) -> Self {
        let mut objects = Objects::default();
        if id == API {
            objects.wanted = 1;
            let pod = Pod { machine: MACHINES[0], is_running: true, is_ending: false, version: 0 };
            objects.write(PodName(u32::from(!rules.is_named)), Some(pod));
        }
        Self { id, rules, objects, has_read: false, asked: BTreeMap::new(), machines: BTreeMap::new() }
    }

    /// Returns the controller's state for a machine.
    pub(crate) fn machine(&self, id: NodeId) -> Machine {
        self.machines.get(&id).copied().unwrap_or(Machine { heard_at: 0, health: Health::Ready })
    }

    /// Executes an operator's command on the API server.
    fn execute_command(&mut self, command: Command, out: &mut Effects<Self>) {
        let Objects { revision, wanted, pods, .. } = &mut self.objects;
        *revision += 1;
        match command {
            Command::More => *wanted = (*wanted + 1).min(WANTED_MAX),
            Command::Less => *wanted = wanted.saturating_sub(1),
            Command::Force => {
                if let Some((name, pod)) = pods.pop_first() {
                    explain!(out, "force-deletes {name} without waiting for {} to stop it", pod.machine);
                }
                return self.publish(out);
            }
        }

        explain!(out, "sets the desired number of replicas to {wanted}");
        self.publish(out);
    }

    fn publish(&self, out: &mut Effects<Self>) {
        out.persist(self.objects.clone());
        for peer in out.peers() {
            out.send(peer, Message::News(self.objects.clone()));
        }
    }

    /// Handles a request on the API server.
    fn serve(&mut self, from: NodeId, message: Message, out: &mut Effects<Self>) {
        let article = if from == CONTROLLER { "the " } else { "" };
        match message {
            Message::Alive(known) => {
                if from != CONTROLLER {
                    out.send(CONTROLLER, Message::Heard(from));
                }
                if self.objects.unreachable.remove(&from) {
                    explain!(out, "receives a heartbeat from {from} and marks that node as Ready again");
                    self.objects.revision += 1;
                    self.publish(out);
                } else if known < self.objects.revision {
                    explain!(routine, out, "sends {article}{from} the changes that its cache lacks");
                    out.send(from, Message::News(self.objects.clone()));
                }
            }
            Message::Write { name, read, .. } if self.rules.version && self.objects.version(name) != read => {
                explain!(
                    out,
                    "rejects the update from {article}{from} with 409 Conflict: {name} has changed since \
                     it was read"
                );
                out.send(from, Message::Conflict(name));
            }
            Message::Write { name, pod, .. } => {
                self.objects.write(name, pod);
                explain!(routine, out, "stores the change to {name} and notifies its watchers");
                self.publish(out);
            }
            Message::Taint { machine, read } => {
                if read == self.objects.revision && self.objects.unreachable.insert(machine) {
                    explain!(
                        out,
                        "marks {machine} as NotReady, which removes its pods from the Service’s endpoints"
                    );
                    self.objects.revision += 1;
                    self.publish(out);
                }
            }
            Message::Heard(_) | Message::News(_) | Message::Conflict(_) => {}
        }
    }

    /// Sends a heartbeat, which also requests any missed changes, and schedules the next one.
    fn report(&self, out: &mut Effects<Self>) {
        // The explanation also covers a request that was sent earlier in this step.
        let request = out.as_slice().iter().rfind(|effect| matches!(effect, Effect::Send { .. }));
        let purpose = match request {
            Some(Effect::Send { message: Message::Taint { .. }, .. }) => {
                "asks the API server again to mark a silent node as NotReady"
            }
            _ if self.id == CONTROLLER => "asks whether its cache is up to date",
            Some(_) => "reports its pods’ status again, and sends a heartbeat",
            None => "sends a heartbeat",
        };
        explain!(routine, out, "{purpose}");

        // Only the revision survives a restart, so a node with an empty cache reports 0 to get a snapshot.
        let known = if self.has_read { self.objects.revision } else { 0 };
        out.send(API, Message::Alive(known));
        let period = if self.id == CONTROLLER { MONITOR_PERIOD } else { LEASE_RENEWAL };
        out.set_timer(Timer::Report, period..=period);
    }

    /// Replaces the cache with a newer snapshot and acts on it. Snapshots older than the revision known before a
    /// restart are ignored, because a machine could otherwise restart a pod that now runs elsewhere.
    fn update_cache(&mut self, objects: Objects, out: &mut Effects<Self>) {
        let is_outdated = objects.revision < self.objects.revision;
        // A restart keeps the revision but empties the cache, so the same revision is then needed again.
        let is_cached = objects.revision == self.objects.revision && self.has_read;
        if is_outdated || is_cached {
            return;
        }

        let is_first = !self.has_read;
        self.has_read = true;
        let before = std::mem::replace(&mut self.objects, objects);
        out.persist(Objects { revision: self.objects.revision, ..Objects::default() });
        // A write is no longer pending once its pod has a different version.
        self.asked.retain(|name, read| self.objects.version(*name) == *read);

        if self.id == CONTROLLER {
            if is_first {
                self.adopt_taints(out);
            }
            // The first snapshot only fills the cache, and reports no change.
            let is_event = !is_first;
            self.react(is_event, out);
        } else {
            self.run_pods(&before, out);
        }
    }

    /// Recovers the set of unreachable nodes from the Node objects after the controller restarts. The eviction timers
    /// were in memory, so they start again.
    fn adopt_taints(&mut self, out: &mut Effects<Self>) {
        let toleration = self.rules.toleration;
        for &id in &self.objects.unreachable {
            explain!(out, "learns that {id} is NotReady, and will schedule no pods there");
            let heard_at = out.clock().saturating_sub(GRACE);
            self.machines.insert(id, Machine { heard_at, health: Health::Unknown });
            out.set_timer(Timer::Silence(id), toleration..=toleration);
        }
    }

    /// Asks the API server to taint the first silent node that isn't yet marked as unreachable.
    fn taint_silent_nodes(&self, out: &mut Effects<Self>) {
        let Objects { revision, unreachable, .. } = &self.objects;
        let is_silent = |id: &NodeId| self.machine(*id).health > Health::Ready;
        if let Some(machine) = MACHINES.into_iter().filter(is_silent).find(|id| !unreachable.contains(id))
            && self.has_read
        {
            out.send(API, Message::Taint { machine, read: *revision });
        }
    }

    /// Returns whether the controller may place a new pod on a node.
    pub(super) fn is_schedulable(&self, id: NodeId) -> bool {
        self.machine(id).health == Health::Ready && !self.objects.unreachable.contains(&id)
    }

    /// Asks the API server to create, replace or delete a pod. At most one request is sent per version of the pod.
    fn write(&mut self, name: PodName, pod: Option<Pod>, out: &mut Effects<Self>) {
        let read = self.objects.version(name);
        if self.asked.insert(name, read) != Some(read) {
            out.send(API, Message::Write { name, read, pod });
        }
    }

    /// Narrates the pods that have started or stopped on this machine since `before`, and reports any pod status that
    /// the API server hasn't recorded yet. A machine runs exactly the live pods that its cache assigns to it.
    fn run_pods(&mut self, before: &Objects, out: &mut Effects<Self>) {
        let old = before.on(self.id);
        let new = self.objects.on(self.id);
        for name in old.iter().filter(|name| !new.contains(name)) {
            explain!(out, "stops {name}");
        }
        for name in new.iter().filter(|name| !old.contains(name)) {
            explain!(out, "starts {name}");
        }

        let mut pods = self.objects.pods.clone();
        pods.retain(|_, pod| pod.machine == self.id && (pod.is_ending || !pod.is_running));
        for (name, pod) in pods {
            // Delete a terminating pod's object, and mark any other pod as running.
            let update = if pod.is_ending { None } else { Some(Pod { is_running: true, ..pod }) };
            self.write(name, update, out);
        }
    }

    /// Runs the controller's reconciliation. Without a triggering event, it runs only if the `compare` rule is enabled.
    fn react(&mut self, is_event: bool, out: &mut Effects<Self>) {
        // The pod count is unreliable until the cache reflects the last write (KEP-5647).
        if (is_event || self.rules.compare) && self.has_read && self.asked.is_empty() {
            self.take_next_step(out);
        }
    }

    /// Runs one round of reconciliation, which evicts a pod or takes one step toward the desired number of replicas.
    fn take_next_step(&mut self, out: &mut Effects<Self>) {
        let live = self.objects.live();
        let evicted = live.iter().find(|(_, pod)| self.machine(pod.machine).health == Health::GivenUp);
        if let Some(&(name, pod)) = evicted {
            explain!(out, "evicts {name} from {}", pod.machine);
            return self.delete(name, out);
        }

        let wanted = self.objects.wanted;
        let plan = if self.rules.is_named { plan::stateful_set } else { plan::replica_set };
        match (plan(&self.objects), self.least_loaded_node()) {
            (Some(Step::Delete(name)), _) => {
                explain!(
                    out,
                    "deletes {name} based on its cache (desired: {wanted}, observed: {})",
                    live.len()
                );
                self.delete(name, out);
            }
            (Some(Step::Create(name)), Some(machine)) => {
                explain!(
                    out,
                    "creates {name} on {machine} based on its cache (desired: {wanted}, observed: {})",
                    live.len()
                );
                self.write(name, Some(Pod { machine, is_running: false, is_ending: false, version: 0 }), out);
            }
            (Some(Step::Create(_)), None) | (None, _) => {}
        }
    }

    /// Marks a pod as terminating, or removes it at once if the rule `proof` is off.
    fn delete(&mut self, name: PodName, out: &mut Effects<Self>) {
        let terminating = self.objects.pods.get(&name).map(|pod| Pod { is_ending: true, ..*pod });
        let update = if self.rules.proof { terminating } else { None };
        self.write(name, update, out);
    }

    /// Returns the schedulable node with the fewest pods, which is where the scheduler places a new pod.
    fn least_loaded_node(&self) -> Option<NodeId> {
        let schedulable = MACHINES.into_iter().rev().filter(|id| self.is_schedulable(*id));
        schedulable.min_by_key(|id| self.objects.on(*id).len())
    }

    /// Returns whether all leases have expired, in which case the controller itself may be partitioned.
    fn all_leases_expired(&self, now: u64) -> bool {
        self.machines.values().all(|machine| now.saturating_sub(machine.heard_at) >= LEASE)
    }

    /// Handles the controller's timeout for a silent machine. The first timeout marks it as unknown, and the second
    /// evicts its pods. Without a toleration, the first already does. If all leases have expired, nothing is evicted.
    fn handle_timeout(&mut self, id: NodeId, out: &mut Effects<Self>) {
        let now = out.clock();
        if self.all_leases_expired(now) {
            explain!(
                out,
                "receives no heartbeats from any node. Its own connection may be at fault, so it evicts nothing"
            );
            for (other, machine) in &mut self.machines {
                machine.health = machine.health.max(Health::Unknown);
                out.cancel_timer(Timer::Silence(*other));
            }
            return self.taint_silent_nodes(out);
        }

        let Some(machine) = self.machines.get_mut(&id) else { return };
        let toleration = self.rules.toleration;
        let silence = now.saturating_sub(machine.heard_at) / 1_000;
        if machine.health == Health::Ready && toleration > 0 {
            machine.health = Health::Unknown;
            explain!(
                out,
                "has had no heartbeat from {id} for {silence} s. The node may have crashed or be partitioned"
            );
            out.set_timer(Timer::Silence(id), toleration..=toleration);
        } else {
            machine.health = Health::GivenUp;
            explain!(out, "finds that {id} has been NotReady for longer than its pods tolerate");
        }

        self.taint_silent_nodes(out);
        self.react(true, out);
    }

    /// Handles a machine's heartbeat on the controller.
    fn handle_heartbeat(&mut self, id: NodeId, out: &mut Effects<Self>) {
        let now = out.clock();
        if self.all_leases_expired(now) {
            // The controller itself may have been partitioned, so restart the machines' timeouts in full.
            for (other, machine) in &self.machines {
                let timeout = match machine.health {
                    Health::Ready => GRACE,
                    Health::Unknown => GRACE + self.rules.toleration,
                    Health::GivenUp => continue,
                };
                out.set_timer(Timer::Silence(*other), timeout..=timeout);
            }
        }

        let before = self.machines.insert(id, Machine { heard_at: now, health: Health::Ready });
        out.set_timer(Timer::Silence(id), GRACE..=GRACE + MONITOR_PERIOD);

        let is_back = before.is_some_and(|before| before.health > Health::Ready);
        if is_back {
            explain!(out, "sees heartbeats from {id} again");
        }
        self.react(is_back, out);
    }
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Reply = ();
    type Disk = Objects;
    const TIMERS: &'static [Timer] =
        &[Timer::Report, Timer::Silence(MACHINES[0]), Timer::Silence(MACHINES[1])];

    fn disk(&self) -> Objects {
        self.objects.clone()
    }

    fn recover(&self, disk: &Objects) -> Self {
        Self {
            id: self.id,
            rules: self.rules,
            objects: disk.clone(),
            has_read: false,
            asked: BTreeMap::new(),
            machines: BTreeMap::new(),
        }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Receive { from, message } if self.id == API => self.serve(from, message, out),
            Event::Command(command) if self.id == API => self.execute_command(command, out),
            Event::Start if self.id != API => {
                if self.id == CONTROLLER {
                    // Treat each machine as just heard from, which starts its grace period.
                    for machine in MACHINES {
                        self.handle_heartbeat(machine, out);
                    }
                }
                self.report(out);
            }
            Event::Timeout(Timer::Silence(machine)) => self.handle_timeout(machine, out),
            Event::Timeout(Timer::Report) => {
                // Assume that any write still pending was lost.
                self.asked.clear();
                if self.id == CONTROLLER {
                    self.taint_silent_nodes(out);
                    self.react(false, out);
                } else {
                    self.run_pods(&self.objects.clone(), out);
                }
                self.report(out);
            }
            Event::Receive { message: Message::News(objects), .. } => self.update_cache(objects, out),
            Event::Receive { message: Message::Heard(machine), .. } => self.handle_heartbeat(machine, out),
            // After a conflict, the node waits for the next update.
            Event::Receive {
                message:
                    Message::Conflict(_) | Message::Alive(_) | Message::Write { .. } | Message::Taint { .. },
                ..
            }
            | Event::Command(_)
            | Event::Start => {}
        }
    }
}
