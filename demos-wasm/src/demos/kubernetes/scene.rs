//! The scene: the API server between the controller and the nodes, with desired, observed and actual state.

use super::node::{API, CONTROLLER, Command, Health, MACHINES, Message, Node, Objects, Pod, Timer};
use super::truth::{doubled, running};
use super::{FORCE, Kubernetes, LESS, MORE, listed};
use crate::figure::Moment;
use crate::scene::{Card, Fact, Item, Network, Outage, OutageKind, Scene, Text, Tone, duration};
use crate::sim::world::place_of;
use crate::sim::{Change, NodeId, World};

/// The controller saw a heartbeat from a node.
const HEARTBEAT: &str = "heartbeat";
/// The desired number of replicas changed. Numbers: the old and the new value.
const SCALED: &str = "scaled";
/// A watch event never reached the controller. Number: its revision.
const MISSED: &str = "missed";
/// Milliseconds without a heartbeat after which the scene points out the silence.
const OVERDUE: u64 = 15_000;

pub(super) fn facts(world: &World<Node>, change: &Change<Node>) -> Option<Fact> {
    if let (Some(Command::More | Command::Less), Some(before)) = (change.command, &change.before) {
        let (old, new) = (before.objects.wanted, world.node(API).process.objects.wanted);
        return Some(Fact::new(SCALED, API).with_number(old as u64).with_number(new as u64));
    }
    let envelope = change.envelope.as_ref().filter(|envelope| envelope.to == CONTROLLER)?;
    match (&envelope.message, change.node) {
        (Message::Heard(node), Some(_)) => Some(Fact::new(HEARTBEAT, *node)),
        (Message::News(objects), None) => Some(Fact::new(MISSED, CONTROLLER).with_number(objects.revision)),
        _ => None,
    }
}

pub(super) fn scene(moment: &Moment<'_, Kubernetes>) -> Scene {
    let network = Network::new()
        .tier([controller(moment)])
        .tier([api_server(moment)])
        .tier(MACHINES.map(|id| worker(moment, id)))
        .link_all(&[API], &[CONTROLLER, MACHINES[0], MACHINES[1]])
        .tier_gap(44)
        .keep_messages(2);
    let (desired, actual) = (stored(moment).wanted, running(moment.world).len());
    let serving = stored(moment).endpoints().len();
    let tone = if desired == actual && desired == serving { Tone::Good } else { Tone::Bad };
    let counts = format!("desired: {desired} · actually running: {actual} · getting traffic: {serving}");
    Scene::new().with(network).conclusion(Text::new(counts).tone(tone))
}

fn stored<'a>(moment: &Moment<'a, Kubernetes>) -> &'a Objects {
    &moment.world.node(API).process.objects
}

/// The revision of a node’s cache, marked if it is behind the API server.
fn cache(moment: &Moment<'_, Kubernetes>, id: NodeId) -> Text {
    let node = &moment.world.node(id).process;
    match node.objects.revision {
        _ if !moment.world.is_up(id) || !node.has_read && !crashes(moment, id).is_empty() => {
            Text::new(if id == CONTROLLER { "cache lost in the crash" } else { "cache lost" }).tone(Tone::Bad)
        }
        _ if !node.has_read => Text::new("no cache"),
        revision if revision < stored(moment).revision => {
            Text::new(format!("stale cache: rev {revision}")).tone(Tone::Warn)
        }
        revision => Text::new(format!("cache: rev {revision}")),
    }
}

fn controller(moment: &Moment<'_, Kubernetes>) -> Card {
    let card = Card::node(CONTROLLER).badge(cache(moment, CONTROLLER)).min_height(71);
    let Node { objects, has_read, .. } = &moment.world.node(CONTROLLER).process;
    let is_informed = *has_read && moment.world.is_up(CONTROLLER);
    let counts = if is_informed {
        format!("{} desired, {} observed", objects.wanted, objects.live().len())
    } else {
        "unknown".to_owned()
    };
    let mut notes: Vec<Text> =
        MACHINES.into_iter().filter(|_| is_informed).filter_map(|id| silence(moment, id)).collect();
    if let Some(missed) = moment.log.facts_of(MISSED).next_back().filter(|_| notes.is_empty()) {
        notes.push(missed_event(moment, missed, is_informed));
    }
    if let Some(name) = moment.ghost.unwanted.filter(|_| notes.is_empty()) {
        notes.push(Text::new(format!("acted on a stale cache when it created {name}")).tone(Tone::Warn));
    }
    notes.into_iter().fold(card.row("Replicas in its cache", counts), Card::text)
}

fn crashes(moment: &Moment<'_, Kubernetes>, id: NodeId) -> Vec<Outage> {
    moment.log.outages(id).into_iter().filter(|outage| outage.kind == OutageKind::Crashed).collect()
}

/// Why the controller missed a watch event, and how far it has recovered.
fn missed_event(moment: &Moment<'_, Kubernetes>, missed: &Fact, is_informed: bool) -> Text {
    let revision = missed.number(0);
    let covers = |crash: &Outage| crash.from <= missed.at && crash.to.is_none_or(|to| missed.at <= to);
    let mut steps = match crashes(moment, CONTROLLER).into_iter().find(covers).map(|crash| crash.to) {
        Some(Some(_)) => format!("crashed → missed revision {revision} → restarted"),
        Some(None) => format!("crashed → missed revision {revision}"),
        None => format!("missed the event for revision {revision}"),
    };
    let cached = moment.world.node(CONTROLLER).process.objects.revision;
    let has_recovered = is_informed && u64::from(cached) >= revision;
    if has_recovered {
        steps.push_str(" → reread the state");
    }
    Text::new(steps).tone(if has_recovered { Tone::Info } else { Tone::Warn })
}

/// How long a node has been silent and what the controller does about it; `None` while heartbeats arrive.
fn silence(moment: &Moment<'_, Kubernetes>, id: NodeId) -> Option<Text> {
    let last = moment.log.facts_of(HEARTBEAT).rfind(|fact| fact.node == id).map_or(0, |fact| fact.at.0);
    let silent = moment.log.now().saturating_sub(last);
    let timer = moment.log.countdown(CONTROLLER, place_of::<Node>(Timer::Silence(id)));
    let (consequence, tone) = match (moment.world.node(CONTROLLER).process.machine(id).health, timer) {
        (Health::Ready, _) if silent < OVERDUE => return None,
        (Health::Ready, _) => (String::new(), Tone::Warn),
        (Health::Unknown, Some((left, _))) => (format!(" · eviction in {}", duration(left)), Tone::Warn),
        (Health::Unknown, None) => (" · evictions suspended".to_owned(), Tone::Warn),
        (Health::GivenUp, _) => (" · pods evicted".to_owned(), Tone::Bad),
    };
    Some(Text::new(format!("{id} silent for {}{consequence}", duration(silent))).tone(tone))
}

fn api_server(moment: &Moment<'_, Kubernetes>) -> Card {
    let objects = stored(moment);
    let kind = if moment.world.node(API).process.rules.is_named { "StatefulSet" } else { "Deployment" };
    let mut history: Vec<String> =
        moment.log.facts_of(SCALED).rev().take(2).map(|fact| fact.number(0).to_string()).collect();
    history.reverse();
    history.push(objects.wanted.to_string());
    let endpoints = match listed(objects.endpoints().iter()) {
        names if names.is_empty() => Text::new("no pod").tone(Tone::Bad),
        names => Text::new(names),
    };
    let card = Card::node(API)
        .badge(format!("revision {}", objects.revision))
        .row(format!("{kind}: desired replicas"), history.join(" → "))
        .row("Service traffic goes to", endpoints)
        .min_height(148);
    let forced = moment
        .ghost
        .forced
        .iter()
        .map(|(name, node, _)| Item::new(format!("{name} on {node}")).right("force-deleted").discarded());
    let pods = objects.pods.iter().map(|(name, pod)| {
        let (status, tone) = status(objects, pod);
        Item::new(format!("{name} on {}", pod.machine)).right(status).tone(tone)
    });
    forced
        .chain(pods)
        .fold(card, Card::item)
        .button(MORE, "Scale up")
        .button(LESS, "Scale down")
        .button(FORCE, "Force-delete")
}

/// A pod’s status according to the API server.
fn status(objects: &Objects, pod: &Pod) -> (&'static str, Tone) {
    match (pod.is_ending, objects.unreachable.contains(&pod.machine)) {
        (true, true) => ("Terminating, node unreachable", Tone::Bad),
        (true, false) => ("Terminating", Tone::Warn),
        (false, true) => ("Not ready, node unreachable", Tone::Warn),
        (false, false) if pod.is_running => ("Ready", Tone::Good),
        (false, false) => ("Pending", Tone::Info),
    }
}

/// A worker node with the pods that really run on it, and the last one that has stopped.
fn worker(moment: &Moment<'_, Kubernetes>, id: NodeId) -> Card {
    let names: Vec<_> =
        running(moment.world).into_iter().filter(|(node, _)| *node == id).map(|(_, name)| name).collect();
    let mut card = Card::node(id).badge(cache(moment, id)).min_height(72);
    for name in &names {
        let is_desired = stored(moment).on(id).contains(name);
        let (status, tone) = match (is_desired, doubled(moment.world) == Some(*name)) {
            (false, _) => ("still running", Tone::Bad),
            (true, true) => ("duplicate", Tone::Bad),
            (true, false) => ("running", Tone::Good),
        };
        card = card.item(Item::new(name.to_string()).right(status).tone(tone));
    }
    let last = moment.ghost.shifts.iter().rfind(|shift| shift.machine == id && shift.to.is_some());
    match last {
        Some(shift) if names.is_empty() => {
            card.item(Item::new(shift.name.to_string()).right("stopped").discarded())
        }
        None if names.is_empty() => card.text(Text::muted("no pods")),
        _ => card,
    }
}
