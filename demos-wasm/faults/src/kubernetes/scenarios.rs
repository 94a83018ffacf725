//! The guided runs and missions.

use super::ghost::{idle_controller_violation, pod_running_twice, running};
use super::node::{API, CONTROLLER, Health, MACHINES, Objects};
use super::{FORCE, Kubernetes, LESS, MORE, Options, STATEFUL_SET};
use demos_engine::figure::{Cue, CueOf, MissionOf, NowOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choices, Judgement, Mission, MissionStatus, Question, Solution};
use demos_engine::sim::{CommandId, EventKind, Groups, Intervention, NodeId, Tick};

/// The node that runs the first pod.
const FIRST: NodeId = MACHINES[0];
/// A time after which the pods of a partitioned node have been evicted under any toleration setting, in milliseconds.
const LONG: u64 = 420_000;
/// The time of the first lease renewal, in milliseconds.
const RENEWAL: u64 = 10_000;
/// An interval in which every node sends at least one heartbeat, in milliseconds.
const ROUND: u64 = 11_000;

const fn request(command: CommandId) -> Intervention {
    Intervention::Request(API, command)
}

fn partition(node: NodeId) -> Intervention {
    Intervention::Partition(Groups::alone(node.index()))
}

fn objects<'a>(now: &NowOf<'a, Kubernetes>) -> &'a Objects {
    &now.world.node(API).process.objects
}

/// Returns whether the first round of heartbeats has been sent, which is when a scenario opens.
fn has_opened(now: &NowOf<'_, Kubernetes>) -> bool {
    now.progress.now.0 > RENEWAL || now.progress.now.0 == RENEWAL && now.world.flights().len() > 2
}

/// Returns whether the first round of heartbeats has arrived and no messages are in flight.
fn is_steady(now: &NowOf<'_, Kubernetes>) -> bool {
    now.progress.now.0 > RENEWAL && now.world.flights().is_empty()
}

/// Describes where the pods run, as in `The payment service is running on S2 and S4.`
fn placement(now: &NowOf<'_, Kubernetes>) -> String {
    let mut nodes: Vec<String> = running(now.world).iter().map(|(id, _)| id.to_string()).collect();
    nodes.dedup();
    if nodes.is_empty() {
        return "The payment service is not running on any node.".to_owned();
    }
    format!("The payment service is running on {}.", nodes.join(" and "))
}

/// Names the first replacement pod. Its number is a revision, so readers would otherwise look for a missing pod 2.
fn replacement_name(now: &NowOf<'_, Kubernetes>) -> String {
    let is_deployment = !now.world.node(API).process.rules.is_named;
    match running(now.world).into_iter().find(|(node, _)| *node != FIRST) {
        Some((_, name)) if is_deployment => {
            format!(" The replacement is {name}: a Deployment’s pod names are arbitrary.")
        }
        _ => String::new(),
    }
}

/// Describes the pod counts, as in `Desired pods: 2; running: 1.`
fn counts(now: &NowOf<'_, Kubernetes>) -> String {
    format!("Desired pods: {}; running: {}.", objects(now).wanted, running(now.world).len())
}

/// Formats milliseconds so that a line can't break between a number and its unit.
fn duration(milliseconds: u64) -> String {
    Tick(milliseconds).to_string().replace(" m", "\u{a0}m").replace(" s", "\u{a0}s")
}

/// Formats the time since the controller last received a heartbeat from the first node.
fn silence(now: &NowOf<'_, Kubernetes>) -> String {
    duration(now.progress.now.0.saturating_sub(now.world.node(CONTROLLER).process.machine(FIRST).heard_at))
}

/// Returns whether the first node's pods have been evicted and all resulting messages have arrived.
fn is_evicted(now: &NowOf<'_, Kubernetes>) -> bool {
    now.world.node(CONTROLLER).process.machine(FIRST).health == Health::GivenUp
        && now.world.flights().is_empty()
}

const fn wait(
    when: fn(&NowOf<'_, Kubernetes>) -> bool,
    say: fn(&NowOf<'_, Kubernetes>) -> String,
) -> CueOf<Kubernetes> {
    Cue { when, act: |_| Vec::new(), say }
}

/// All guided runs; the first is the default.
pub(super) const ALL: &[ScenarioOf<Kubernetes>] = &[CUT_OFF, ONLY_ONE, UNHEARD, TOO_LATE];

const CUT_OFF: ScenarioOf<Kubernetes> = Scenario {
    questions: &[
        Question {
            id: "when-elsewhere",
            text: "A shop’s payment service runs in a pod on node 1. A network partition isolates node 1. How long until Kubernetes starts \
                   a replacement on another node?",
            choices: Choices::Line(&[
                "Under 1 min",
                "1–2 min",
                "2–3 min",
                "3–4 min",
                "4–5 min",
                "5–6 min",
                "6–7 min",
                "Over 7 min",
                "Not until node 1 is back",
            ]),
            judge: |now, past, _| {
                let replacement = now.ghost.shifts.iter().find(|shift| shift.machine != FIRST);
                let Some(cut) = past.iter().find(|record| record.happening == EventKind::Network) else {
                    return Judgement { right: None, because: "Nothing has happened yet.".to_owned() };
                };
                let Some(shift) = replacement else {
                    return Judgement::answer(8, "No replacement started while node 1 was NotReady.");
                };
                let after = shift.from.saturating_sub(cut.at.0);
                let index = (1..=7).filter(|minutes| after >= minutes * 60_000).count();
                Judgement::answer(
                    index,
                    format!(
                        "It took {}. Node 1 never learned of the eviction, so its pod still runs.{}",
                        duration(after),
                        replacement_name(now)
                    ),
                )
            },
        },
        Question {
            id: "how-many-run",
            text: "A shop’s payment service runs in one pod on node 1. A network partition isolates node 1 and doesn’t heal. How many \
                   payment pods end up running?",
            choices: Choices::Answers(&["None", "One", "Two"]),
            judge: |now, _, _| match now.ghost.shifts[..] {
                [first, second, ..] if first.to.is_none_or(|to| to > second.from) => {
                    Judgement::answer(2, "Node 2 started a replacement, and the pod on node 1 never stopped.")
                }
                _ => Judgement::answer(1, "Only the pod on node 1 was running, and it was unreachable."),
            },
        },
    ],
    answer: "Kubernetes can’t tell a crashed node from a partitioned one. By default it waits almost six minutes, and then a Deployment \
             starts a replacement even though the old pod may still be running. The old pod gets no Service traffic, but its background \
             work continues.",
    now_try: "Set “Eviction delay” to 0 s. How soon does the replacement start, and does the old pod stop?",
    opening: has_opened,
    cues: &[
        Cue {
            when: is_steady,
            act: |_| vec![partition(FIRST)],
            say: |_| {
                "Each node sends a heartbeat every 10 seconds. Now a partition isolates node 1. Its pod keeps running.".to_owned()
            },
        },
        wait(
            |now| objects(now).unreachable.contains(&FIRST) || now.since_cue() > LONG,
            |now| {
                let next = match now.world.node(CONTROLLER).process.rules.toleration {
                    0 => "With a toleration of 0 s, the pod is evicted immediately.".to_owned(),
                    toleration => format!(
                        "The controller waits another {}\u{a0}s before it evicts the pod.",
                        toleration / 1_000
                    ),
                };
                format!(
                    "After {} without a heartbeat, node 1 is marked NotReady and its pod leaves the Service’s endpoints. {next}",
                    silence(now)
                )
            },
        ),
        wait(
            |now| is_evicted(now) || now.since_cue() > LONG,
            |now| match running(now.world).len() {
                0 | 1 => format!(
                    "After {} without a heartbeat, the pod is evicted, but node 1 can’t confirm that the \
                     pod has stopped. A StatefulSet starts no replacement without that confirmation.",
                    silence(now)
                ),
                _ => format!(
                    "After {} without a heartbeat, a replacement is running on node 2. Node 1 never \
                     learned of the eviction. Compare the nodes with the API server: two pods are running, but only \
                     the new pod is in the Service’s endpoints.{}",
                    silence(now),
                    replacement_name(now)
                ),
            },
        ),
    ],
    ..Scenario::new("cut-off", "A partitioned node")
};

const ONLY_ONE: ScenarioOf<Kubernetes> = Scenario {
    questions: &[Question {
        id: "moved-by-itself",
        text: "This payment service is a StatefulSet, because its ledger must never have two writers. A \
               partition isolates node 1, where its pod runs. Does Kubernetes eventually start a \
               replacement on node 2?",
        choices: Choices::Answers(&["Yes, after a few minutes", "Not unless an operator intervenes"]),
        judge: |now, _, _| match now.ghost.doubled {
            Some(_) => Judgement::answer(0, "The replacement started before the pod was force-deleted."),
            None => Judgement::answer(
                1,
                "The name of pod 0 stayed in use because node 1 never confirmed that the pod had stopped.",
            ),
        },
    }],
    answer: "A StatefulSet prefers an outage to two pods with the same identity. Force deletion frees the name but doesn’t stop the old \
             pod, so first make sure that its node is really down.",
    now_try: "Heal the partition, so that node 1 learns of the deletion. Which copy of pod 0 stops?",
    options: STATEFUL_SET,
    requires: STATEFUL_SET,
    opening: has_opened,
    cues: &[
        Cue {
            when: is_steady,
            act: |_| vec![partition(FIRST)],
            say: |_| "Pod 0 has a stable name. It runs on node 1, which a partition now isolates.".to_owned(),
        },
        wait(
            |now| is_evicted(now) && now.since_cue() > 0 || now.since_cue() > LONG,
            |now| {
                let outcome = match running(now.world).len() {
                    0 | 1 => {
                        "The evicted pod stays in the Terminating state and has no replacement, so the Service \
                         has no endpoints"
                    }
                    _ => "A replacement starts on node 2 without confirmation that the old pod has stopped",
                };
                format!("After {} without a heartbeat, the controller evicts pod 0. {outcome}.", silence(now))
            },
        ),
        Cue {
            when: |_| true,
            act: |_| vec![request(FORCE)],
            say: |_| "An operator force-deletes pod 0, which frees its name.".to_owned(),
        },
        wait(
            |now| {
                pod_running_twice(now.world).is_some() && now.world.flights().is_empty()
                    || now.since_cue() > ROUND
            },
            |now| match pod_running_twice(now.world) {
                Some(name) => format!(
                    "Both nodes now run {name}, and each pod assumes that it is the only one. This is split brain."
                ),
                None => placement(now),
            },
        ),
    ],
    ..Scenario::new("only-one", "A StatefulSet on a partitioned node")
};

const UNHEARD: ScenarioOf<Kubernetes> = Scenario {
    questions: &[Question {
        id: "will-it-start",
        text: "You scale the payment service to two pods while the controller is down. The controller \
               restarts, but it never receives the event for that change. Does a second pod start?",
        choices: Choices::Answers(&["Yes", "No"]),
        judge: |now, _, _| {
            if running(now.world).len() >= objects(now).wanted {
                Judgement::answer(
                    0,
                    "The controller saw one pod where two were desired, so it didn’t need the event.",
                )
            } else {
                Judgement::answer(
                    1,
                    "No second pod started, because the controller waited for an event that it had already missed.",
                )
            }
        },
    }],
    answer: "A controller compares the desired state with the observed state and acts on the difference. This is called reconciliation, \
             and it works even if events are lost.",
    now_try: "Turn off “Periodic reconciliation”. Does the second pod still start?",
    opening: has_opened,
    cues: &[
        Cue {
            when: is_steady,
            act: |_| vec![Intervention::Crash(CONTROLLER), request(MORE)],
            say: |_| {
                "The controller crashes. You scale up to two pods, and the API server stores the new desired state.".to_owned()
            },
        },
        Cue {
            when: |now| now.since_cue() > 0 && now.world.flights().is_empty(),
            act: |_| vec![Intervention::Restart(CONTROLLER)],
            say: |_| {
                "The controller restarts. It asks for the current state, not for the events that it missed."
                    .to_owned()
            },
        },
        wait(
            |now| {
                running(now.world).len() > 1 && now.world.flights().is_empty() || now.since_cue() > 2 * ROUND
            },
            |now| format!("Two pods are desired. {}", placement(now)),
        ),
    ],
    ..Scenario::new("unheard", "Scaling while the controller is down")
};

const TOO_LATE: ScenarioOf<Kubernetes> = Scenario {
    questions: &[Question {
        id: "taken-back",
        text: "You scale the payment service to two pods and immediately scale it back to one. Does a second pod start?",
        choices: Choices::Answers(&["No", "Yes, briefly", "Yes, and it keeps running"]),
        judge: |now, _, _| match (now.ghost.shifts.get(1), running(now.world).len()) {
            (None, _) => Judgement::answer(0, "The controller saw both changes in time."),
            (Some(shift), 0 | 1) => {
                let duration = Tick(shift.to.unwrap_or(shift.from) - shift.from);
                let cause = match now.ghost.lost {
                    Some((id, _)) if id == shift.machine => {
                        "and a stale update undid a deletion, which a real API server never allows"
                    }
                    _ => "until the controller’s correction arrived",
                };
                Judgement::answer(
                    1,
                    format!("The extra pod ran on {} for {duration}, {cause}.", shift.machine),
                )
            }
            (Some(_), _) => Judgement::answer(2, "The extra pod has not been stopped."),
        },
    }],
    answer: "A controller acts on its cache, which can lag behind the API server. Any resulting mistake is \
             temporary, because the next round of reconciliation corrects it.",
    now_try: "Turn off “Version check”, and try a few seeds. Can a stale update undo the extra pod’s deletion?",
    opening: has_opened,
    cues: &[
        Cue {
            when: is_steady,
            act: |_| vec![request(MORE), request(LESS)],
            say: |_| {
                "You scale up to two pods and back down to one. The controller hasn’t seen either change yet."
                    .to_owned()
            },
        },
        wait(
            |now| now.ghost.unwanted.is_some() || now.since_cue() > ROUND,
            |now| {
                match now.ghost.unwanted {
                Some(_) => "The controller acted on the first change, which was already out of date, and created an extra pod.".to_owned(),
                None => "The controller didn’t create an extra pod.".to_owned(),
            }
            },
        ),
        wait(
            |now| {
                let is_done =
                    objects(now).pods.len() == objects(now).wanted && now.world.flights().is_empty();
                is_done || now.since_cue() > 2 * ROUND
            },
            |now| {
                format!(
                    "The controller’s cache has caught up, and it has reconciled again. {}",
                    placement(now)
                )
            },
        ),
    ],
    ..Scenario::new("too-late", "Scaling up and straight back down")
};

/// All missions.
pub(super) const MISSIONS: &[MissionOf<Kubernetes>] = &[
    Mission {
        start: Scenario { opening: has_opened, ..Scenario::new("one-too-many", "One pod too many") },
        task: "The controller acts on a cache that can be out of date. Make the controller create a pod \
               when there are already enough.",
        standing: |now, _, _| match now.ghost.unwanted {
            Some(name) => MissionStatus::Done {
                because: format!(
                    "When {name} was created, the API server already listed the desired number of pods."
                ),
                evidence: vec![CONTROLLER, API],
            },
            None if now.ghost.shifts.len() > 1 => MissionStatus::Open(format!(
                "{} Every pod was still needed when it was created. Change the desired state again before \
                 the request to create the pod reaches the API server.",
                counts(now)
            )),
            None => MissionStatus::Open(counts(now)),
        },
        solution: Solution::Run("seed=0;do=17.10000.w3-more,w3-less"),
    },
    Mission {
        start: Scenario {
            options: STATEFUL_SET,
            opening: has_opened,
            ..Scenario::new("same-name", "Two pods with one identity")
        },
        task: "A StatefulSet is meant to run at most one copy of each pod at a time. Use force deletion to break this \
               guarantee, so that pod 0 runs on both nodes at once.",
        standing: |now, _, _| match pod_running_twice(now.world) {
            Some(name) => MissionStatus::Done {
                because: format!(
                    "Both nodes run {name}, because the old node never learned of the deletion."
                ),
                evidence: MACHINES.to_vec(),
            },
            None if now.ghost.shifts.iter().any(|shift| shift.to.is_some()) => MissionStatus::Open(format!(
                "The old pod stopped. Its node must stay up without learning of the deletion. {}",
                placement(now)
            )),
            None => MissionStatus::Open(placement(now)),
        },
        solution: Solution::Run("seed=0;do=17.10000.p4,w3-force"),
    },
    Mission {
        start: Scenario { opening: has_opened, ..Scenario::new("lost-order", "A lost watch event") },
        task: "Isolate the controller and scale up, so that the watch event is lost. Then heal the \
               partition. Does the second pod still start?",
        standing: |now, links, _| {
            let desired = objects(now).wanted;
            if !now.ghost.is_order_lost {
                return MissionStatus::Open(format!(
                    "No scaling event has been lost on its way to the controller. {}",
                    counts(now)
                ));
            }
            if !links.get(API, CONTROLLER).up {
                return MissionStatus::Open(
                    "The event was lost. Select Heal to reconnect the controller.".to_owned(),
                );
            }
            if desired < 2 || running(now.world).len() < desired {
                return MissionStatus::Open(format!("The event was lost. {}", counts(now)));
            }
            MissionStatus::Done {
                because: "The controller refreshed its cache, saw that a pod was missing, and created it."
                    .to_owned(),
                evidence: vec![CONTROLLER],
            }
        },
        solution: Solution::Run("seed=0;do=17.10000.x3-1,w3-more,m3-1"),
    },
    Mission {
        start: Scenario {
            options: &[Options::compare.off()],
            opening: has_opened,
            ..Scenario::new("one-too-few", "One pod too few")
        },
        task: "“Periodic reconciliation” is off, so the controller acts only when it receives an event. Make the \
               controller sit idle while a pod is missing.",
        standing: |now, _, _| {
            let is_missing = running(now.world).len() < objects(now).wanted;
            match idle_controller_violation(now.world).filter(|_| is_missing) {
                Some(evidence) => MissionStatus::Done {
                    because: format!("The event was missed, so {evidence}."),
                    evidence: vec![CONTROLLER],
                },
                None if !is_missing && now.ghost.shifts.len() > 1 => MissionStatus::Open(format!(
                    "{} The controller received the event and acted on it. When would the controller miss an event?",
                    counts(now)
                )),
                None => MissionStatus::Open(counts(now)),
            }
        },
        solution: Solution::Run("seed=0;do=17.10000.c1,w3-more,r1"),
    },
];

pub(super) const FREE_PLAY: ScenarioOf<Kubernetes> =
    Scenario { opening: is_steady, ..Scenario::new("free-play", "Free play") };
