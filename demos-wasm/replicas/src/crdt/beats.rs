//! The beats of free play: an update, how it is recorded, the merges that spread it, and the value that results.

use super::demo::Crdt;
use super::ghost::conflict::Conflict;
use super::ghost::meaning::meaning;
use super::ghost::{GhostState, value_is_meant};
use super::node::context::{Context, Dot};
use super::node::kind::{Breach, Kind, Replication, Rules, Update};
use super::node::payload::{Payload, Value};
use super::node::{Config, Replica, words};
use crate::waiting::{self, Network};
use demos_engine::figure::Moment;
use demos_engine::prelude::Beat;
use demos_engine::sim::{Change, Intervention, NodeId, World};

pub(super) fn of(world: &World<Replica>, ghost: &GhostState, change: &Change<Replica>) -> Vec<Beat> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let after = &world.node(id).process;

    let Some(update) = change.command else {
        let mut beats = Vec::from_iter(merge(world, ghost, change));
        if after.broadcast().early.len() > before.broadcast().early.len() {
            beats.push(Beat::new(format!("{id} buffers an operation that arrived early")));
        }
        return beats;
    };

    let request = match update {
        Update::Write(address) => format!("{id} writes {}", words::street(address)),
        _ => format!("{id} {}", words::does(update)),
    };
    [Some(request), effect(id, update, before, after)].into_iter().flatten().map(Beat::new).collect()
}

/// How a replica records its own update. It names the device, because several can act in one step of a script.
fn effect(id: NodeId, update: Update, before: &Replica, after: &Replica) -> Option<String> {
    let Config { rules, replication, .. } = *after.config();
    let is_unchanged = before.payload() == after.payload();

    let after_name = match (rules.kind, update) {
        (Kind::TwoPhaseSet, Update::Add(item)) if !after.payload().has(item, rules.kind) => {
            "’s addition has no effect: a removal is final"
        }
        (Kind::LwwRegister, _) if is_unchanged => "’s write is lost: its timestamp is too low",
        _ if is_unchanged => "’s state doesn’t change",
        _ if rules != Rules::of(rules.kind) => return None,
        (Kind::GCounter | Kind::PnCounter, _) if replication == Replication::Operation => {
            " sends the operation to the others"
        }
        (Kind::GCounter | Kind::PnCounter, _) => " counts its update in its own entry",
        (Kind::LwwSet | Kind::LwwRegister, _) => "’s update gets a timestamp",
        (Kind::TwoPhaseSet, Update::Remove(_)) => " records the removal with a tombstone",
        (Kind::GSet | Kind::TwoPhaseSet, _) => return None,
        (Kind::OrSet, Update::Remove(_)) => " removes only the tags that it has seen",
        (Kind::OrSet | Kind::MvRegister, _) => {
            return Some(format!(
                "{id}’s update gets the unique tag {}",
                words::tag_name(Dot { replica: id, number: after.updates() })
            ));
        }
    };
    Some(format!("{id}{after_name}"))
}

/// Describes the merge in this step. While a conflict is unresolved, plain merges leave the episode's places to it.
fn merge(world: &World<Replica>, ghost: &GhostState, change: &Change<Replica>) -> Option<Beat> {
    let envelope = change.envelope.as_ref()?;
    let merge = ghost.trace.merge.as_ref().filter(|it| it.cause == Some(envelope.id))?;
    let id = merge.replica;
    let records = ghost.records();
    let Config { rules, replication, .. } = *world.node(id).process.config();
    let kind = rules.kind;

    let all = all_updates(ghost);
    let result = meaning(kind, records, &all);
    if let Some(conflict) = &merge.conflict {
        let beat = Beat::new(if conflict.is_final(&result) {
            conflict.describe(kind, &result)
        } else {
            format!("{id} has {} until another update arrives", value(kind, &merge.after))
        });

        // Without the rule that settles the conflict, `result` doesn't predict what the devices will have.
        return Some(match conflict.missing_rule(rules, replication) {
            Some(rule) if conflict.is_final(&result) => {
                beat.shown_as(format!("The updates conflict, with no {rule} to decide"))
            }
            Some(rule) => beat.shown_as(format!("With no {rule}, {id} has {}", value(kind, &merge.after))),
            None => beat,
        });
    }

    let mut contexts = world.ids().filter_map(|id| ghost.seen(id));
    if contexts.any(|seen| Conflict::find(records, [seen, &all], &result).is_some()) {
        return None;
    }

    // A beat stays on screen, so it doesn't quote a value that a pending update will replace. Nor may the merge of an
    // earlier update look like that of the latest, which opened the episode.
    let has_latest = records.last().is_none_or(|record| merge.seen.contains(record.dot));
    if !merge.is_duplicate && (!has_latest || meaning(kind, records, &merge.seen) != result) {
        let changes = if has_latest { "changes" } else { "earlier changes" };
        return Some(Beat::new(format!("{id} merges {changes} from {}", envelope.from)));
    }

    let is_unchanged = merge.before.value(kind) == merge.after.value(kind);
    let verb = if merge.is_duplicate {
        "gets a duplicate".to_owned()
    } else if is_unchanged {
        // Several peers can cause this beat. An episode drops the repeats only if their words are the same.
        "merges from a peer".to_owned()
    } else {
        format!("merges from {}", envelope.from)
    };
    let adverb = if is_unchanged { "still" } else { "now" };
    Some(Beat::new(format!("{id} {verb} and {adverb} has {}", value(kind, &merge.after))))
}

fn all_updates(ghost: &GhostState) -> Context {
    let mut all = Context::default();
    ghost.records().iter().for_each(|record| all.insert(record.dot));
    all
}

fn value(kind: Kind, state: &Payload) -> String {
    match state.value(kind) {
        Value::Elements(all) if !all.is_empty() => {
            let name = |it| if kind.is_register() { words::street(it).to_owned() } else { words::item(it) };
            all.into_iter().map(name).collect::<Vec<_>>().join(", ")
        }
        Value::Elements(_) if !kind.is_register() => "an empty cart".to_owned(),
        _ => words::reading(kind, state),
    }
}

/// Whether gossip carries something that its receiver can apply. Acknowledged deltas and operations are never resent.
fn will_update(moment: &Moment<'_, Crdt>, from: NodeId, to: NodeId) -> bool {
    let sender = &moment.world.node(from).process;
    let Some(seen) = moment.ghost.seen(to) else { return true };
    let is_ready = |dot| {
        sender.config().rules.lacks(Breach::NoCausalOrder)
            || moment.ghost.past(dot).is_some_and(|past| seen.includes(past))
    };
    match sender.config().replication {
        Replication::State => true,
        Replication::Delta => sender.interval(to).is_some(),
        Replication::Operation => {
            sender.broadcast().missing(to).any(|it| !seen.contains(it.dot) && is_ready(it.dot))
        }
    }
}

pub(super) fn status(kind: Kind, moment: &Moment<'_, Crdt>) -> Beat {
    let world = moment.world;
    let ghost = moment.ghost;
    let state = |id| &world.node(id).disk.payload;
    if let Some(id) = world.ids().find(|id| value_is_meant(world, ghost, Some(*id)).is_some()) {
        return Beat::outcome(format!("{id} has {}, which is wrong", value(kind, state(id))));
    }

    let has_news =
        |from, to| ghost.seen(from).zip(ghost.seen(to)).is_some_and(|(from, to)| !to.includes(from));
    let mut wiped = moment.log.interventions().iter().filter_map(|it| match it.what {
        Intervention::Wipe(id) => Some(id),
        _ => None,
    });
    let is_stuck = |to: &NodeId| {
        let sources = || world.ids().filter(|from| has_news(*from, *to));
        sources().next().is_some() && !sources().any(|from| will_update(moment, from, *to))
    };
    if let Some(id) = wiped.find(is_stuck) {
        return Beat::outcome(format!("{id} lost updates that its peers won’t resend"));
    }

    let values_differ = world.ids().any(|id| state(id).value(kind) != state(NodeId(0)).value(kind));
    let event = if values_differ { "the devices to sync" } else { "a sync, though the values match" };
    let network = Network::of(moment);
    if let Some(wait) = network.sync_wait_for(Some(event), &has_news) {
        // With no link left, an online device is as isolated as an offline one, so the links don't say whom to name.
        let is_isolated = |id| {
            network.outage(id).is_none()
                && world.ids().all(|to| to == id || !moment.log.scheduler().links().get(id, to).up)
        };
        if world.nodes().len() > 2 && world.ids().all(is_isolated) {
            return waiting::wait_for("the offline devices to reconnect");
        }
        return wait;
    }
    if values_differ {
        return Beat::outcome("The same updates led to different values");
    }

    let devices = waiting::all(world.nodes().len(), "devices");
    waiting::harmless_fault(&moment.log)
        .unwrap_or_else(|| Beat::outcome(format!("{devices} agree: {}", value(kind, state(NodeId(0))))))
}
