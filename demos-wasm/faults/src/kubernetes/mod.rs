//! Kubernetes as a distributed system: an API server that stores all objects, and a controller and kubelets that act on cached copies.
//!
//! [`node`] is the protocol, `node::plan` decides how to scale, `ghost` is the ghost state, and `scenarios` has the guided runs and missions.
//! The timing is that of Kubernetes 1.32 and later: a node is unreachable after 50 s without a heartbeat, and its pods are evicted 300 s
//! after that ([Nodes](https://kubernetes.io/docs/concepts/architecture/nodes/)).
//!
//! Simplifications:
//!
//! - etcd and the API server’s watch cache are part of the API server. A watch event carries all objects, not a single change.
//! - One controller stands for the node lifecycle, taint eviction, ReplicaSet and StatefulSet controllers and the scheduler. It picks
//!   the node with the fewest pods, and creates no pod while no node is schedulable; Kubernetes would create a pending one.
//! - Leases have no revisions. A heartbeat also restores the Ready condition and removes the taint.
//! - A pod is ready as soon as it runs, and stops without a grace period.
//! - A restarted kubelet accepts no state older than the last one it knew, which Kubernetes doesn’t guarantee.

mod beats;
mod ghost;
pub(crate) mod node;
mod scenarios;
mod scene;
#[cfg(test)]
mod tests;

use demos_engine::explore::{Bounds, Fault, Hint, Model};
use demos_engine::figure::{
    Demo, Info, Invariant, Liveness, Moment, OptionLabel, OptionSpec, Scenario, Values,
};
use demos_engine::lesson::Mission;
use demos_engine::prelude::Beat;
use demos_engine::scene::drawing::Color;
use demos_engine::scene::{Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, Node as Place, NodeId, World};
use demos_engine::view::diagram::Lane;
use demos_engine::view::node_view::{MessageView, NodeStyle, NodeView};
use demos_engine::{choices, options};
use ghost::GhostState;
use node::{API, CONTROLLER, Command, Health, MACHINES, Message, Node, Pod, Rules, WANTED_MAX};

const MORE: CommandId = CommandId::new("more");
const LESS: CommandId = CommandId::new("less");
const FORCE: CommandId = CommandId::new("force");

choices! {
    /// The kind of workload.
    enum Workload {
        Deployment = "deployment",
        StatefulSet = "statefulset",
    }
}

options! {
    struct Options {
        kind: Workload = OptionSpec::choice(
            "kind",
            Workload::NAMES,
            "the workload: interchangeable pods (Deployment) or pods with stable identities (StatefulSet)",
        ),
        toleration: u64 = OptionSpec::integer(
            "toleration",
            (0, 300, 300),
            "how long pods stay on an unreachable node before they are evicted",
        )
        .with_unit("s"),
        proof: bool = OptionSpec::rule("proof", "keep a deleted pod’s object until its node confirms that the pod has stopped"),
        version: bool = OptionSpec::rule("version", "reject updates that are based on a stale version (optimistic concurrency)"),
        compare: bool = OptionSpec::rule("compare", "reconcile desired and observed state even when no event has arrived"),
    }
}

/// The option values that select a StatefulSet as the workload.
const STATEFUL_SET: &[(&str, i64)] = &[Options::kind.named("statefulset")];

/// The `kubernetes` demo.
#[derive(Debug, Clone)]
pub(crate) struct Kubernetes {
    rules: Rules,
}

impl Demo for Kubernetes {
    type Process = Node;
    type GhostState = GhostState;

    const INFO: Info = Info {
        id: "kubernetes",
        title: "Kubernetes: controllers, caches and node failures",
        summary: "Partition a node, crash the controller or scale the payment service, and compare \
                  desired, observed and actual state. One controller stands in for the scheduler and all \
                  built-in controllers. It also polls the API server, whereas a real controller resumes \
                  its watch. Pods start and stop instantly, and they never wait to be scheduled.",
        source: "Kubernetes documentation: Controllers, Nodes, API Concepts",
    };
    const VERSION: u32 = 3;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const LABELS: &'static [OptionLabel] = &[
        Options::kind.label_choices("Workload", &["Deployment", "StatefulSet"]),
        Options::toleration.label("Eviction delay"),
        Options::proof.label("Confirm pod termination"),
        Options::version.label("Version check"),
        Options::compare.label("Periodic reconciliation"),
    ];
    const NAMES: &'static [(NodeId, &'static str)] =
        &[(CONTROLLER, "controller"), (MACHINES[0], "node 1"), (API, "API server"), (MACHINES[1], "node 2")];
    const COLORS: &'static [(NodeId, Color)] =
        &[(CONTROLLER, Color::Gold), (MACHINES[0], Color::Blue), (MACHINES[1], Color::Purple)];
    const MAIN_OPTION: Option<&'static str> = Some(Options::kind.name);
    const MODEL: Model = Model {
        // In the model, the controller times out once and immediately evicts the first machine's pods, even if that
        // machine is still running.
        options: &[Options::toleration.is(0)],
        bounds: Bounds {
            timeouts: [0, 1, 0, 0],
            crashes: 1,
            power_failures: 0,
            losses: 0,
            duplications: 0,
            in_flight: 4,
            ..Bounds::SMALL.with_requests(1)
        },
    };
    const HINTS: &'static [Hint] = &[
        Hint::for_rule(Options::proof.name)
            .with_options(STATEFUL_SET)
            .with_faults(&[Fault::Request, Fault::Request, Fault::Isolate])
            .with_requests(&[LESS, MORE]),
        Hint::for_rule(Options::version.name).with_faults(&[Fault::Request]).with_requests(&[MORE, LESS]),
        Hint::for_rule(Options::compare.name)
            .with_faults(&[Fault::Crash, Fault::Request, Fault::Restart])
            .with_requests(&[MORE]),
    ];

    fn new(values: &Values) -> Self {
        let Options { kind, toleration, proof, version, compare } = Options::read(values);
        let is_named = kind == Workload::StatefulSet;
        Self { rules: Rules { is_named, toleration: toleration * 1_000, proof, version, compare } }
    }

    fn world(&self) -> World<Node> {
        World::new(NodeId::all(4).map(|id| Node::new(id, self.rules)))
    }

    fn requests(&self, world: &World<Node>, node: NodeId) -> Vec<(CommandId, String)> {
        if node != API {
            return Vec::new();
        }
        let objects = &world.node(API).process.objects;
        let more = (objects.wanted < WANTED_MAX).then(|| (MORE, "Scale up".to_owned()));
        let less = (objects.wanted > 0).then(|| (LESS, "Scale down".to_owned()));
        let force = objects.pods.keys().next().map(|name| (FORCE, format!("Force-delete {name}")));
        [more, less, force].into_iter().flatten().collect()
    }

    fn command(&self, node: NodeId, ask: CommandId, _: u32) -> Option<Command> {
        match ask {
            _ if node != API => None,
            MORE => Some(Command::More),
            LESS => Some(Command::Less),
            FORCE => Some(Command::Force),
            _ => None,
        }
    }

    fn invariants() -> &'static [Invariant<Node, GhostState>] {
        &ghost::INVARIANTS
    }

    fn liveness(&self) -> Option<Liveness<Node, GhostState>> {
        ghost::liveness(self.rules)
    }

    fn observe(ghost: &mut GhostState, world: &World<Node>, _: Action, change: &Change<Node>) {
        ghost.observe(world, change);
    }

    fn scenarios() -> &'static [Scenario<Node, GhostState>] {
        scenarios::ALL
    }

    fn free_play() -> Option<&'static Scenario<Node, GhostState>> {
        Some(&scenarios::FREE_PLAY)
    }

    fn missions() -> &'static [Mission<Node, GhostState>] {
        scenarios::MISSIONS
    }

    fn scene(&self, moment: &Moment<'_, Self>) -> Scene {
        scene::draw(moment)
    }

    fn facts(
        &self,
        world: &World<Node>,
        ghost: &GhostState,
        action: Action,
        change: &Change<Node>,
    ) -> Vec<Fact> {
        scene::history::facts(world, ghost, action, change)
    }

    fn beats(&self, world: &World<Node>, _: &GhostState, _: Action, change: &Change<Node>) -> Vec<Beat> {
        Vec::from_iter(beats::beat(world, change))
    }

    fn status(&self, moment: &Moment<'_, Self>) -> Option<Beat> {
        Some(beats::status(moment))
    }

    fn view(node: &Place<Node>) -> NodeView {
        let Node { id, objects, .. } = &node.process;
        let pods = listed(objects.pods.iter().map(|(name, pod)| {
            let suffix = if pod.is_ending { " (terminating)" } else { "" };
            format!("{name} on {}{suffix}", pod.machine)
        }));
        let (style, caption) = match *id {
            API => (NodeStyle::Plain, format!("desired: {}", objects.wanted)),
            CONTROLLER => (NodeStyle::Plain, lost_machines(&node.process)),
            _ => match &objects.on(*id)[..] {
                [] => (NodeStyle::Plain, String::new()),
                names => (NodeStyle::Leading, format!("runs {}", listed(names.iter()))),
            },
        };
        let view = NodeView::new(style, caption)
            .inside(format!("rev {}", objects.revision))
            .durable("revision", objects.revision);
        if *id == API {
            view.durable("desired", objects.wanted)
                .durable("pods", pods)
                .durable("endpoints", listed(objects.endpoints().iter()))
                .durable("NotReady nodes", listed(objects.unreachable.iter()))
        } else {
            view.volatile("cached pods", pods)
        }
    }

    /// Returns a node's lane in the timeline. The lane omits the revision, which changes constantly.
    fn lane(node: &Place<Node>) -> Lane {
        if node.up {
            Self::view(node).inside("").lane()
        } else {
            Lane { class: "crashed", label: "crashed".to_owned() }
        }
    }

    fn message(message: &Message) -> MessageView {
        match message {
            Message::Alive(known) => MessageView::new("beat", "")
                .with_description(format!("a heartbeat; the sender’s cache is at revision {known}")),
            Message::Heard(id) => {
                MessageView::new("beat", "").with_description(format!("{id} has renewed its lease"))
            }
            Message::News(objects) => MessageView::new("sync", format!("revision {}", objects.revision))
                .with_description(format!("watch event for revision {}", objects.revision)),
            Message::Write { name, pod: None, .. } => MessageView::accept(format!("remove {name}"))
                .with_description(format!("remove the API object for {name}")),
            Message::Write { name, pod: Some(Pod { is_ending: true, .. }), .. } => {
                MessageView::reject(format!("delete {name}"))
                    .with_description(format!("mark {name} as terminating"))
            }
            Message::Write { name, pod: Some(Pod { is_running: true, .. }), .. } => {
                MessageView::accept(format!("{name} running")).with_description(format!("{name} is running"))
            }
            Message::Write { name, pod: Some(Pod { machine, .. }), .. } => {
                MessageView::data(format!("create {name}"))
                    .with_description(format!("create {name} on {machine}"))
            }
            Message::Conflict(name) => MessageView::reject("409 Conflict")
                .with_description(format!("409 Conflict, because {name} has changed since it was read")),
            Message::Taint { machine, .. } => MessageView::reject(format!("{machine} NotReady"))
                .with_description(format!("mark {machine} as NotReady")),
        }
    }
}

/// Joins items with commas.
fn listed(items: impl Iterator<Item = impl ToString>) -> String {
    items.map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}

/// Lists the machines that the controller considers unreachable, noting whether their pods have been evicted.
fn lost_machines(controller: &Node) -> String {
    listed(MACHINES.into_iter().filter_map(|id| match controller.machine(id).health {
        Health::Ready => None,
        Health::Unknown => Some(format!("{id} NotReady")),
        Health::GivenUp => Some(format!("{id} NotReady, pods evicted")),
    }))
}
