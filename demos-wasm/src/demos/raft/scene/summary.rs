//! The lines below the picture, which keep the cause and the outcome in view.

use super::logs::{is_committed, is_retry};
use super::{Cluster, facts};
use crate::demos::raft::invariants::breach;
use crate::demos::raft::log::{LogIndex, Payload, count};
use crate::demos::raft::server::{Role, Server};
use crate::demos::raft::view::label;
use crate::names::capital;
use crate::scene::{Fact, OutageKind, Text, Tone, duration};
use crate::sim::{Intervention, NodeId};

/// Who is the leader, and what happened to the previous one.
pub(super) fn leadership(cluster: Cluster<'_>) -> Text {
    let mut elections = cluster.events.facts_of(facts::ELECTED).rev();
    let Some(latest) = elections.next() else {
        let majority = cluster.servers().count() / 2 + 1;
        return Text::new(match cluster.servers().map(|server| server.term().0).min().unwrap_or(0) {
            0 | 1 => format!("No leader yet. A candidate needs {majority} votes."),
            _ => format!("Split vote: no candidate has won the {majority} votes it needs."),
        });
    };
    if let Some(end) = end_of_term(cluster, latest) {
        let mut running = cluster.servers().filter(|server| cluster.world.is_up(server.id));
        return Text::new(match running.find(|server| matches!(server.role, Role::Candidate { .. })) {
            Some(candidate) => format!("{end}. {} has started an election.", candidate.id),
            None => format!("{end}. There is no leader."),
        });
    }
    let won = format!("{} was elected in term {}", latest.node, latest.number(0));
    Text::new(match elections.next() {
        None => format!("{won} with a majority."),
        Some(previous) => match end_of_term(cluster, previous) {
            Some(end) if restarted_after(cluster, previous.node, latest) => {
                format!("{end}. {won}. Then {} restarted.", previous.node)
            }
            Some(end) => format!("{end}. {won}."),
            None => format!("{won}, but {} does not know that yet.", previous.node),
        },
    })
}

/// Whether a server came back from a crash after an event.
fn restarted_after(cluster: Cluster<'_>, id: NodeId, event: &Fact) -> bool {
    let outages = cluster.events.outages(id);
    outages.iter().any(|it| it.kind == OutageKind::Crashed && it.to.is_some_and(|end| end > event.at))
}

/// How a leadership ended; `None` while that server still acts as leader.
fn end_of_term(cluster: Cluster<'_>, elected: &Fact) -> Option<String> {
    let id = elected.node;
    let mut resignations = cluster.events.facts_of(facts::STEPPED_DOWN);
    if let Some(fact) = resignations.find(|fact| fact.node == id && fact.number(0) == elected.number(0)) {
        let cause = if healed_between(cluster, elected, fact) { "After a partition, " } else { "" };
        return Some(format!("{cause}{}", fact.text));
    }
    let outages = cluster.events.outages(id);
    let has_crashed = outages.iter().any(|it| it.kind == OutageKind::Crashed && it.from >= elected.at);
    let mut running = cluster.servers().filter(|server| cluster.world.is_up(server.id));
    let is_leading =
        running.any(|it| it.id == id && it.is_leader() && u64::from(it.term().0) == elected.number(0));
    (has_crashed && !is_leading).then(|| format!("Leader {id} crashed"))
}

/// Whether a partition healed between two events.
fn healed_between(cluster: Cluster<'_>, from: &Fact, to: &Fact) -> bool {
    let mut between =
        cluster.events.interventions().iter().filter(|it| (from.step..to.step).contains(&it.step));
    between.any(|it| matches!(it.what, Intervention::Heal | Intervention::Mend(..)))
}

/// The first safety violation, if there is one.
pub(super) fn violation(cluster: Cluster<'_>) -> Option<Text> {
    let evidence = breach(cluster.ghost, cluster.ghost.breaches().first()?.property())?;
    Some(Text::new(capital(evidence) + ".").tone(Tone::Bad))
}

/// What became of the latest write.
pub(super) fn data(cluster: Cluster<'_>) -> Text {
    let latest_append = cluster.events.facts_of(facts::APPENDED).next_back();
    let latest_deletion = cluster.events.facts_of(facts::DELETED).next_back();
    let deletion = latest_deletion.filter(|it| latest_append.is_none_or(|append| append.step < it.step));
    violation(cluster)
        .or_else(|| Some(deleted(cluster, deletion?)))
        .or_else(|| uncommitted(cluster, cluster.leader()?))
        .or_else(|| committed(cluster, latest_append?))
        .unwrap_or_default()
}

fn deleted(cluster: Cluster<'_>, latest: &Fact) -> Text {
    let deletions = || cluster.events.facts_of(facts::DELETED);
    let is_same = |fact: &&Fact| fact.numbers[..2] == latest.numbers[..2];
    let words = if deletions().all(|fact| is_same(&fact)) {
        let holders = deletions().map(|fact| fact.number(2)).max().unwrap_or(1);
        let servers = cluster.servers().count();
        format!("{} reached {holders} of {servers} servers but was never committed.", latest.text)
    } else {
        format!("Followers deleted {} to match the leader’s log.", count(deletions().count()))
    };
    Text::new(words).tone(Tone::Warn)
}

/// Why the leader's last request is not committed.
fn uncommitted(cluster: Cluster<'_>, leader: &Server) -> Option<Text> {
    let index = leader.log().last_index();
    let entry = leader.log().get(index).filter(|entry| matches!(entry.payload, Payload::Request(_)))?;
    if is_committed(cluster, index, entry) {
        return None;
    }
    let (name, servers) = (label(entry), cluster.servers().count());
    let stored = cluster.servers().filter(|server| server.log().get(index) == Some(entry)).count();
    let known = 1 + leader.leader()?.progress.iter().filter(|it| it.match_index >= index).count();
    let words = if entry.term < leader.term() {
        format!(
            "{name} is on {stored} of {servers} servers. It is not committed, because it is from an earlier term."
        )
    } else if known < stored {
        format!("{name} is not committed: {} is waiting for acknowledgments.", leader.id)
    } else {
        format!("{name} is not committed: it is on only {stored} of {servers} servers.")
    };
    Some(Text::new(words).tone(Tone::Info))
}

fn committed(cluster: Cluster<'_>, appended: &Fact) -> Option<Text> {
    let index = LogIndex(u32::try_from(appended.number(0)).ok()?);
    let entry = cluster.ghost.committed().get(index.previous().0 as usize)?.entry;
    let commit =
        cluster.events.facts_of(facts::COMMITTED).find(|fact| fact.number(0) >= appended.number(0))?;
    let wait = duration(commit.at.0.saturating_sub(appended.at.0));
    let words = if healed_between(cluster, appended, commit) {
        format!("{} was committed after {wait}, when a partition healed.", label(&entry))
    } else {
        let (holders, voters) = (commit.number(1), commit.number(2));
        format!("{} was committed once {holders} of {voters} servers had stored it.", label(&entry))
    };
    (u64::from(entry.term.0) == appended.number(1)).then(|| Text::new(words).tone(Tone::Good))
}

/// What clients should know about: a read that cannot be served, or a retry in the log.
pub(super) fn clients(cluster: Cluster<'_>) -> Option<Text> {
    let mut running = cluster.servers().filter(|server| cluster.world.is_up(server.id));
    let waiting = running.find(|server| server.leader().is_some_and(|leader| !leader.reads.is_empty()));
    let held =
        |server: &Server| format!("{} delays the read until a majority confirms its leadership.", server.id);
    violation(cluster)
        .or_else(|| Some(Text::new(held(waiting?)).tone(Tone::Info)))
        .or_else(|| retry(cluster.leader()?))
        .or_else(|| {
            let latest = |kind| cluster.events.facts_of(kind).next_back().map(|fact| fact.step);
            (latest(facts::STEPPED_DOWN) > latest(facts::APPENDED)).then(|| leadership(cluster))
        })
}

/// A retried write among the last two committed entries.
fn retry(leader: &Server) -> Option<Text> {
    [leader.commit_index, leader.commit_index.previous()].into_iter().find_map(|index| {
        let entry = leader.log().get(index).filter(|entry| is_retry(leader, index, entry))?;
        let write = label(entry);
        Some(if leader.config.rules.session_deduplication {
            Text::new(format!("The retry at index {index} did not apply {write} again.")).tone(Tone::Good)
        } else {
            Text::new(format!("The retry at index {index} applied {write} a second time.")).tone(Tone::Bad)
        })
    })
}
