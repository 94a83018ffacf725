//! The beats of free play. Every episode ends when the control loop has nothing left to do.

use super::Kubernetes;
use super::ghost::{divergence, idle_controller_violation, pod_running_twice, running};
use super::node::{API, CONTROLLER, Command, Health, MACHINES, Message, Node, Objects, Timer};
use crate::outage::can_talk;
use demos_engine::prelude::{Beat, Moment};
use demos_engine::sim::world::place_of;
use demos_engine::sim::{Change, NodeId, World};

type View<'a> = Moment<'a, Kubernetes>;

fn pods(count: usize) -> String {
    format!("{count} pod{}", if count == 1 { "" } else { "s" })
}

/// The beat of an operator's command, or of a step in which a node advances the control loop.
pub(super) fn beat(world: &World<Node>, change: &Change<Node>) -> Option<Beat> {
    let id = change.node?;
    let node = &world.node(id).process;
    let before = &change.before.as_ref()?.objects;
    let after = &node.objects;

    let text = match (change.command, id) {
        // This command always deletes the first pod.
        (Some(Command::Force), _) => format!("You force-delete {}", before.pods.keys().next()?),
        (Some(Command::More | Command::Less), _) => format!("You ask for {}", pods(after.wanted)),
        (None, API) => api_text(before, after, change)?,
        (None, CONTROLLER) => controller_text(node, change)?,
        // A machine starts and stops pods on a watch event. A restart also empties its cache, but gets no beat.
        (None, _) if change.envelope.is_some() => machine_text(id, before, after)?,
        (None, _) => return None,
    };
    Some(Beat::new(text).notable())
}

/// Describes a step in which the API server changes a machine's condition, or rejects a write.
fn api_text(before: &Objects, after: &Objects, change: &Change<Node>) -> Option<String> {
    // A step handles one heartbeat or one taint, so at most one machine changes.
    if let Some(machine) = before.unreachable.symmetric_difference(&after.unreachable).next() {
        return Some(if after.unreachable.contains(machine) {
            format!("Without heartbeats, {machine} is marked NotReady")
        } else {
            format!("A heartbeat makes {machine} Ready again")
        });
    }

    let Message::Conflict(name) = change.sent.first()?.message else { return None };
    Some(format!("The {API} rejects a stale update to {name}"))
}

/// Describes the write that the controller sent in this step, if any.
fn controller_text(controller: &Node, change: &Change<Node>) -> Option<String> {
    for sent in &change.sent {
        let Message::Write { name, pod, .. } = sent.message else { continue };

        // The controller only creates and deletes pods, so a write to one that it knows is a deletion. That is an
        // eviction if the pod's machine has been silent for so long that the controller has given up on it.
        if let Some(known) = controller.objects.pods.get(&name) {
            return Some(if controller.machine(known.machine).health == Health::GivenUp {
                format!("The {CONTROLLER} evicts {name}")
            } else {
                format!("The {CONTROLLER} deletes {name}")
            });
        }
        if let Some(pod) = pod {
            return Some(format!("The {CONTROLLER} assigns {name} to {}", pod.machine));
        }
    }
    None
}

/// Describes a pod that a change to a machine's cache starts, or else one that it stops.
fn machine_text(id: NodeId, before: &Objects, after: &Objects) -> Option<String> {
    let (old, new) = (before.on(id), after.on(id));
    if let Some(started) = new.iter().find(|name| !old.contains(name)) {
        return Some(format!("On {id}, {started} starts"));
    }

    let stopped = old.iter().find(|name| !new.contains(name))?;
    Some(format!("On {id}, {stopped} stops"))
}

/// What the control loop is waiting for, or else the state in which it has settled. Shorter waits come first: a
/// message, then a node's next report, then a repair or a timeout.
pub(super) fn status(moment: &View<'_>) -> Beat {
    let world = moment.world;

    for flight in world.flights() {
        // Heartbeats never stop, so an episode that waited for them wouldn't end.
        let is_heartbeat = matches!(flight.message, Message::Alive(_) | Message::Heard(_));
        let will_arrive =
            can_talk(moment, flight.from, flight.to) && !moment.log.scheduler().is_held(flight.id);
        if will_arrive && !is_heartbeat {
            return Beat::waiting(format!("Updates are on their way: {}", tally(world)));
        }
    }
    if let Some(wait) = catching_up(moment) {
        return wait;
    }

    if !can_talk(moment, CONTROLLER, API) {
        // If a machine still reaches the API server, the fault must be on the controller's side.
        let missing = if MACHINES.iter().any(|id| can_talk(moment, *id, API)) { CONTROLLER } else { API };
        let has_converged = divergence(world).is_none();
        return if has_converged {
            Beat::outcome(format!("Still {} running, without the {missing}", pods(running(world).len())))
        } else {
            Beat::waiting(format!("Waiting for the {missing}: {}", tally(world)))
        };
    }

    // Every node that reaches the API server is up to date, so only the timeouts for silent machines remain.
    let silent: Vec<NodeId> = MACHINES.into_iter().filter(|id| !can_talk(moment, *id, API)).collect();
    silent.iter().find_map(|id| timing_out(moment, *id)).unwrap_or_else(|| settled_status(world, &silent))
}

/// Compares the numbers of running and desired pods, as in “2 pods running, 3 wanted”.
fn tally(world: &World<Node>) -> String {
    format!("{} running, {} wanted", pods(running(world).len()), world.node(API).process.objects.wanted)
}

/// The status once no update or timeout is pending. `silent` lists the machines that can't reach the API server. A
/// violation, or a reason why the controller can't act, comes before the plain count of pods.
fn settled_status(world: &World<Node>, silent: &[NodeId]) -> Beat {
    let objects = &world.node(API).process.objects;
    let running_count = running(world).len();
    let tally = tally(world);

    if let Some(name) = pod_running_twice(world) {
        return Beat::outcome(format!("Both nodes now run {name}"));
    }
    // The controller then suspects its own connection, and evicts nothing.
    if silent.len() == MACHINES.len() {
        return Beat::outcome("Both nodes are silent, so no pod is moved");
    }
    let is_controller_wrongly_idle = idle_controller_violation(world).is_some();
    if is_controller_wrongly_idle {
        return Beat::outcome(format!("The {CONTROLLER} does nothing: {tally}"));
    }

    if let [id] = silent {
        // No eviction is pending, yet the ready pods aren't as desired. A StatefulSet replaces a pod only after its
        // machine reports that the pod has stopped.
        if objects.endpoints().len() != objects.wanted {
            return Beat::waiting(format!("Waiting for {id} to confirm that its pod stopped"));
        }
        // The silent machine still runs pods that have since been evicted or deleted.
        if running_count > objects.wanted {
            return Beat::outcome(format!("{tally}: {id} is out of reach"));
        }
    }

    if running_count == objects.wanted {
        Beat::outcome(format!("{} running, as wanted", pods(running_count)))
    } else {
        // The counts differ for none of the reasons above. The loop hasn't converged, so the episode stays open.
        Beat::waiting(tally)
    }
}

/// Whether a node's next report to the API server will change anything.
fn needs_report(moment: &View<'_>, id: NodeId) -> bool {
    let stored = &moment.world.node(API).process.objects;
    let node = &moment.world.node(id).process;

    // A report fetches the changes that the node has missed, and repeats its unconfirmed writes.
    let has_stale_cache = !node.has_read || node.objects.revision < stored.revision;
    let has_pending_write = !node.asked.is_empty();

    // It also shows that a machine is alive, to the API server and to a controller that is connected.
    let is_marked_unreachable = stored.unreachable.contains(&id);
    let health = moment.world.node(CONTROLLER).process.machine(id).health;
    let is_suspected = health != Health::Ready && can_talk(moment, CONTROLLER, API);

    has_stale_cache || has_pending_write || is_marked_unreachable || is_suspected
}

/// The wait for the next report of a connected node that has missed an update, or whose own update was lost.
fn catching_up(moment: &View<'_>) -> Option<Beat> {
    // The order only chooses which wait is shown. The episode stays open while any connected node needs a report.
    let mut nodes = [CONTROLLER, MACHINES[0], MACHINES[1]].into_iter();
    let id = nodes.find(|id| can_talk(moment, *id, API) && needs_report(moment, *id))?;
    let (name, report) =
        if id == CONTROLLER { (format!("the {id}"), "poll") } else { (id.to_string(), "heartbeat") };
    let wait = Beat::waiting(format!("Waiting for {name}’s {report}"));

    // Once the report is sent, the timer counts down to the one after it. The caller has ruled out updates on their
    // way, so any message from the node is taken for its report. The API server forwards that as `Heard`.
    let mut flights = moment.world.flights().iter();
    let is_sent = flights.any(|flight| flight.from == id || flight.message == Message::Heard(id));
    Some(if is_sent { wait } else { wait.with_timer(id, place_of::<Node>(Timer::Report)) })
}

/// The wait for the controller's timeout for a silent machine, if that will change anything. The first timeout marks
/// the machine as NotReady, and the second evicts its pods. Without a toleration, the first does both.
fn timing_out(moment: &View<'_>, id: NodeId) -> Option<Beat> {
    let controller = moment.world.node(CONTROLLER);
    let timer = place_of::<Node>(Timer::Silence(id));
    if !controller.is_armed(timer) {
        return None;
    }

    let has_pods = !controller.process.objects.on(id).is_empty();
    let text = if controller.process.machine(id).health == Health::Ready {
        format!("The {CONTROLLER} waits for a heartbeat from {id}")
    } else if has_pods {
        format!("The {CONTROLLER} waits before it evicts {id}’s pods")
    } else {
        return None;
    };
    Some(Beat::waiting(text).with_timer(CONTROLLER, timer))
}
