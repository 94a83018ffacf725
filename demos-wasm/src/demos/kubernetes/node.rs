//! The protocol. The API server keeps all objects; everybody else has a copy, compares it with what should be, and takes the next step.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::plan::{self, Step};
use crate::explain;
use crate::sim::{Effects, Event, NodeId, Process};

/// Decides what runs where: the controllers and the scheduler in one.
pub const CONTROLLER: NodeId = NodeId(0);
/// Keeps all objects: the API server, with etcd behind it.
pub const API: NodeId = NodeId(2);
/// What pods run on, each with its kubelet.
pub const MACHINES: [NodeId; 2] = [NodeId(1), NodeId(3)];

/// The most payment services that can be wanted.
pub const WANTED_MAX: usize = 3;
/// How often a kubelet renews its lease, in milliseconds.
const LEASE_RENEWAL: u64 = 10_000;
/// For how long a renewed lease holds, in milliseconds.
const LEASE: u64 = 40_000;
/// How often the controller looks who is silent, and asks what there is, in milliseconds.
const MONITOR_PERIOD: u64 = 5_000;
/// After so many milliseconds of silence a machine is unknown (`node-monitor-grace-period`, from Kubernetes 1.32 on).
pub const GRACE: u64 = 50_000;

/// Counts the changes of all objects together. 0 is before the first.
pub type Revision = u32;

/// The name of a pod, by its number: `payment-0`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PodName(pub u32);

impl fmt::Display for PodName {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "payment-{}", self.0)
    }
}

/// A pod, as its object says.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Pod {
    /// Where it runs, or shall run.
    pub machine: NodeId,
    /// Whether its machine has said that it runs.
    pub is_running: bool,
    /// Whether it shall stop. The object stays until the machine has said that it has.
    pub is_ending: bool,
    /// The revision in which it was changed last: its `resourceVersion`.
    pub version: Revision,
}

/// All objects, as of a revision.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Objects {
    /// The latest change that is in it.
    pub revision: Revision,
    /// How many payment services there shall be (`replicas`).
    pub wanted: usize,
    /// All pods.
    pub pods: BTreeMap<PodName, Pod>,
    /// The nodes whose Node object has the condition `Ready=Unknown` and the taint `node.kubernetes.io/unreachable`.
    pub unreachable: BTreeSet<NodeId>,
}

impl Objects {
    /// Whether a pod is ready, and therefore among the endpoints of its Service.
    pub(super) fn is_ready(&self, pod: &Pod) -> bool {
        pod.is_running && !pod.is_ending && !self.unreachable.contains(&pod.machine)
    }

    /// The pods that receive the Service’s traffic.
    pub(super) fn endpoints(&self) -> Vec<PodName> {
        self.pods.iter().filter(|(_, pod)| self.is_ready(pod)).map(|(name, _)| *name).collect()
    }

    /// The version of a pod; 0 where there is none.
    pub fn version(&self, name: PodName) -> Revision {
        self.pods.get(&name).map_or(0, |pod| pod.version)
    }

    /// Pods that shall run.
    pub fn live(&self) -> Vec<(PodName, Pod)> {
        self.pods.iter().filter(|(_, pod)| !pod.is_ending).map(|(name, pod)| (*name, *pod)).collect()
    }

    /// Pods that shall run on this machine.
    pub fn on(&self, machine: NodeId) -> Vec<PodName> {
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

/// What nodes say to each other.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Message {
    /// I am here, and know this revision: a lease is renewed, and a watch goes on from there.
    Alive(Revision),
    /// This machine is there.
    Heard(NodeId),
    /// That is what there is now.
    News(Objects),
    /// Put this in place of a pod, or remove it.
    Write {
        /// Which pod.
        name: PodName,
        /// Its version when it was read; 0 where there was none.
        read: Revision,
        /// What it shall be; none to remove it.
        pod: Option<Pod>,
    },
    /// That pod isn’t any more what it was when you read it (409 Conflict).
    Conflict(PodName),
    /// Mark a node as unreachable in its Node object.
    Taint {
        /// The node.
        machine: NodeId,
        /// The revision that the controller has read. The API server ignores a request that is based on an older one.
        read: Revision,
    },
}

/// What people ask of the API server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Command {
    /// Want one payment service more.
    More,
    /// Want one less.
    Less,
    /// Remove the first pod without waiting for its machine.
    Force,
}

/// What can be set.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Rules {
    /// Whether pods keep their names, as in a StatefulSet. In a Deployment each gets a new one.
    pub is_named: bool,
    /// How long an unknown machine may still come back, in milliseconds (`tolerationSeconds`).
    pub toleration: u64,
    /// The API server refuses to change what has changed since it was read.
    pub version: bool,
    /// A pod is there until its machine has said that it has stopped.
    pub proof: bool,
    /// The controller compares what is with what should be, also when nothing has happened that it knows of.
    pub compare: bool,
}

/// What the controller thinks of a machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Health {
    /// It was heard of lately.
    Ready,
    /// It is silent, and may come back.
    Unknown,
    /// It has been silent for so long that its pods shall run elsewhere.
    GivenUp,
}

/// A machine, as the controller knows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Machine {
    /// When it was heard of last, by the controller’s clock.
    pub heard_at: u64,
    /// What follows from that.
    pub health: Health,
}

/// What a node waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Time to say that one is there.
    Report,
    /// The controller loses patience with a silent machine: once to call it unknown, and once to give it up.
    Silence(NodeId),
}

/// Any of them.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Node {
    /// Who it is.
    pub id: NodeId,
    /// What is set.
    pub rules: Rules,
    /// All there is; of everybody but the API server a copy. The copy’s revision is on disk, the rest of it isn’t.
    pub objects: Objects,
    /// Whether it has read a copy since it started.
    pub has_read: bool,
    /// Pods that it wants changed, and the version that it has read. Once it sees another version, it knows what came of it.
    pub asked: BTreeMap<PodName, Revision>,
    /// Of the controller: all machines.
    machines: BTreeMap<NodeId, Machine>,
}

impl Node {
    /// One that has never run. Payment already runs on the first machine.
    pub fn new(id: NodeId, rules: Rules) -> Self {
        let mut objects = Objects::default();
        if id == API {
            objects.wanted = 1;
            let pod = Pod { machine: MACHINES[0], is_running: true, is_ending: false, version: 0 };
            objects.write(PodName(u32::from(!rules.is_named)), Some(pod));
        }
        Self { id, rules, objects, has_read: false, asked: BTreeMap::new(), machines: BTreeMap::new() }
    }

    /// What the controller knows of a machine.
    pub fn machine(&self, id: NodeId) -> Machine {
        self.machines.get(&id).copied().unwrap_or(Machine { heard_at: 0, health: Health::Ready })
    }

    /// The API server changes something for people.
    fn obey(&mut self, command: Command, out: &mut Effects<Self>) {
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
        out.peers().for_each(|peer| out.send(peer, Message::News(self.objects.clone())));
    }

    /// The API server answers.
    fn serve(&mut self, from: NodeId, message: Message, out: &mut Effects<Self>) {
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
                    out.send(from, Message::News(self.objects.clone()));
                }
            }
            Message::Write { name, read, .. } if self.rules.version && self.objects.version(name) != read => {
                let article = if from == CONTROLLER { "the " } else { "" };
                explain!(
                    out,
                    "rejects the update from {article}{from} with 409 Conflict: {name} has changed since \
                     it was read"
                );
                out.send(from, Message::Conflict(name));
            }
            Message::Write { name, pod, .. } => {
                self.objects.write(name, pod);
                explain!(
                    routine,
                    out,
                    "stores the change as revision {} and notifies its watchers",
                    self.objects.revision
                );
                self.publish(out);
            }
            Message::Taint { machine, read } => {
                if read == self.objects.revision && self.objects.unreachable.insert(machine) {
                    explain!(
                        out,
                        "marks {machine} as unreachable, which removes its pods from the Service’s endpoints"
                    );
                    self.objects.revision += 1;
                    self.publish(out);
                }
            }
            Message::Heard(_) | Message::News(_) | Message::Conflict(_) => {}
        }
    }

    /// Says that it is there, and hears what it has missed.
    fn report(&self, out: &mut Effects<Self>) {
        let known = if self.has_read { self.objects.revision } else { 0 };
        let purpose =
            if self.id == CONTROLLER { "checks that its cache is up to date" } else { "sends a heartbeat" };
        explain!(routine, out, "{purpose}");
        out.send(API, Message::Alive(known));
        let period = if self.id == CONTROLLER { MONITOR_PERIOD } else { LEASE_RENEWAL };
        out.set_timer(Timer::Report, period..=period);
    }

    /// Takes over a newer copy, and acts on it. One that is older than what it knew before a restart would take it back in time: a
    /// machine could start a pod again that runs elsewhere by now.
    fn learn(&mut self, news: Objects, out: &mut Effects<Self>) {
        let is_same = news.revision == self.objects.revision;
        if news.revision < self.objects.revision || is_same && self.has_read {
            return;
        }
        let is_first = !std::mem::replace(&mut self.has_read, true);
        let before = std::mem::replace(&mut self.objects, news);
        out.persist(Objects { revision: self.objects.revision, ..Objects::default() });
        self.asked.retain(|name, read| self.objects.version(*name) == *read);
        if self.id == CONTROLLER {
            if is_first {
                self.adopt_taints(out);
            }
            self.react(!is_first, out);
        } else {
            self.run_pods(&before, out);
        }
    }

    /// A restarted controller finds unreachable nodes in their Node objects. Its eviction timers were in memory, so they start again.
    fn adopt_taints(&mut self, out: &mut Effects<Self>) {
        let toleration = self.rules.toleration;
        for &id in &self.objects.unreachable {
            explain!(out, "learns that {id} is unreachable, and will schedule no pods there");
            let heard_at = out.clock().saturating_sub(GRACE);
            self.machines.insert(id, Machine { heard_at, health: Health::Unknown });
            out.set_timer(Timer::Silence(id), toleration..=toleration);
        }
    }

    /// Records silent nodes in their Node objects, where that hasn’t happened yet.
    fn taint_silent_nodes(&self, out: &mut Effects<Self>) {
        let Objects { revision, unreachable, .. } = &self.objects;
        let is_silent = |id: &NodeId| self.machine(*id).health > Health::Ready;
        if let Some(machine) = MACHINES.into_iter().filter(is_silent).find(|id| !unreachable.contains(id))
            && self.has_read
        {
            out.send(API, Message::Taint { machine, read: *revision });
        }
    }

    /// Whether the controller may place a new pod on a node.
    pub(super) fn is_schedulable(&self, id: NodeId) -> bool {
        self.machine(id).health == Health::Ready && !self.objects.unreachable.contains(&id)
    }

    /// Asks for a change, once for each version.
    fn write(&mut self, name: PodName, pod: Option<Pod>, out: &mut Effects<Self>) {
        let read = self.objects.version(name);
        if self.asked.insert(name, read) != Some(read) {
            out.send(API, Message::Write { name, read, pod });
        }
    }

    /// A machine runs what it shall run, and says so where the objects don’t.
    fn run_pods(&mut self, before: &Objects, out: &mut Effects<Self>) {
        let (old, new) = (before.on(self.id), self.objects.on(self.id));
        for name in old.iter().filter(|name| !new.contains(name)) {
            explain!(out, "stops {name}");
        }
        for name in new.iter().filter(|name| !old.contains(name)) {
            explain!(out, "starts {name}");
        }
        let mut pods = self.objects.pods.clone();
        pods.retain(|_, pod| pod.machine == self.id && (pod.is_ending || !pod.is_running));
        for (name, pod) in pods {
            self.write(name, (!pod.is_ending).then_some(Pod { is_running: true, ..pod }), out);
        }
    }

    /// The controller acts on what it has heard, or on nothing in particular.
    fn react(&mut self, is_event: bool, out: &mut Effects<Self>) {
        // Until it has seen what came of its last step, it would count wrongly (KEP-5647).
        if (is_event || self.rules.compare) && self.has_read && self.asked.is_empty() {
            self.take_next_step(out);
        }
    }

    /// One round of reconciliation: evicts a pod, or takes one step toward the desired number of replicas.
    fn take_next_step(&mut self, out: &mut Effects<Self>) {
        let (wanted, live) = (self.objects.wanted, self.objects.live());
        let evicted = live.iter().find(|(_, pod)| self.machine(pod.machine).health == Health::GivenUp);
        if let Some(&(name, pod)) = evicted {
            explain!(out, "evicts {name} from {}", pod.machine);
            return self.delete(name, out);
        }
        let plan = if self.rules.is_named { plan::stateful_set } else { plan::replica_set };
        match (plan(&self.objects), self.least_loaded_node()) {
            (Some(Step::Delete(name)), _) => {
                explain!(out, "deletes {name} (desired: {wanted}, observed: {})", live.len());
                self.delete(name, out);
            }
            (Some(Step::Create(name)), Some(machine)) => {
                explain!(out, "creates {name} on {machine} (desired: {wanted}, observed: {})", live.len());
                self.write(name, Some(Pod { machine, is_running: false, is_ending: false, version: 0 }), out);
            }
            (Some(Step::Create(_)), None) | (None, _) => {}
        }
    }

    /// Marks a pod as terminating, or removes it at once if the rule `proof` is off.
    fn delete(&mut self, name: PodName, out: &mut Effects<Self>) {
        let terminating = self.objects.pods.get(&name).map(|pod| Pod { is_ending: true, ..*pod });
        self.write(name, terminating.filter(|_| self.rules.proof), out);
    }

    /// The scheduler’s choice: the schedulable node with the fewest pods.
    fn least_loaded_node(&self) -> Option<NodeId> {
        let schedulable = MACHINES.into_iter().rev().filter(|id| self.is_schedulable(*id));
        schedulable.min_by_key(|id| self.objects.on(*id).len())
    }

    /// Whether no lease holds any more. Then the controller may be the one that is cut off.
    fn hears_nobody(&self, now: u64) -> bool {
        self.machines.values().all(|machine| now.saturating_sub(machine.heard_at) >= LEASE)
    }

    /// The controller has heard nothing of a machine for too long.
    fn lose_patience(&mut self, id: NodeId, out: &mut Effects<Self>) {
        let (now, toleration) = (out.clock(), self.rules.toleration);
        if self.hears_nobody(now) {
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
            explain!(
                out,
                "stops waiting for {id}, which has been unreachable for longer than its pods tolerate"
            );
        }
        self.taint_silent_nodes(out);
        self.react(true, out);
    }

    /// The controller hears of a machine.
    fn hear(&mut self, id: NodeId, out: &mut Effects<Self>) {
        let now = out.clock();
        if self.hears_nobody(now) {
            // It was cut off itself. The others get as long as ever to be heard of.
            for (other, machine) in &self.machines {
                let patience = match machine.health {
                    Health::Ready => GRACE,
                    Health::Unknown => GRACE + self.rules.toleration,
                    Health::GivenUp => continue,
                };
                out.set_timer(Timer::Silence(*other), patience..=patience);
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
        let (asked, machines) = (BTreeMap::new(), BTreeMap::new());
        Self { id: self.id, rules: self.rules, objects: disk.clone(), has_read: false, asked, machines }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Receive { from, message } if self.id == API => self.serve(from, message, out),
            Event::Command(command) if self.id == API => self.obey(command, out),
            Event::Start if self.id != API => {
                if self.id == CONTROLLER {
                    MACHINES.into_iter().for_each(|machine| self.hear(machine, out));
                }
                self.report(out);
            }
            Event::Timeout(Timer::Silence(machine)) => self.lose_patience(machine, out),
            Event::Timeout(Timer::Report) => {
                // What hasn’t come to anything by now was lost on its way.
                self.asked.clear();
                if self.id == CONTROLLER {
                    self.taint_silent_nodes(out);
                    self.react(false, out);
                } else {
                    self.run_pods(&self.objects.clone(), out);
                }
                self.report(out);
            }
            Event::Receive { message: Message::News(news), .. } => self.learn(news, out),
            Event::Receive { message: Message::Heard(machine), .. } => self.hear(machine, out),
            // Whoever is refused waits for the news.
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
