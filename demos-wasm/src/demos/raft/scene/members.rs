//! Configurations and their majorities.

use super::{Cluster, facts, logs, nodes, summary};
use crate::demos::raft::configuration::{Configuration, Servers};
use crate::demos::raft::log::LogIndex;
use crate::demos::raft::safety::{Breach, Property};
use crate::demos::raft::server::{Role, Server};
use crate::demos::raft::view::role;
use crate::scene::{Card, Fact, Network, Scene, Text, Tone};
use crate::sim::NodeId;

/// More servers than this do not fit side by side.
pub(super) const MAX_CARDS: usize = 5;

/// A set of servers and what it stands for.
#[derive(Default)]
struct Group {
    servers: Servers,
    label: String,
    tone: Tone,
}

/// The servers with their configurations, and brackets under the groups that decide.
pub(super) fn servers(cluster: Cluster<'_>) -> Scene {
    let groups = disjoint_quorums(cluster).unwrap_or_else(|| majorities(cluster));
    let ids: Vec<NodeId> = cluster.world.servers().collect();
    if ids.len() > MAX_CARDS {
        let card = |server: &Server| {
            nodes::with_role(cluster, server)
                .text(Text::muted(format!("voters {}", voters(server.configuration))))
        };
        return groups.into_iter().fold(
            Scene::new().with(nodes::ring(cluster.servers().map(card))),
            |scene, group| {
                let members =
                    if group.servers.is_empty() { String::new() } else { format!(" ({})", group.servers) };
                scene.with(Text::new(format!("{}{members}", group.label)).tone(group.tone).bold())
            },
        );
    }
    let cards = cluster.servers().map(|server| card(cluster, server));
    let network = Network::new().tier(cards).link(ids[0], ids[ids.len() - 1]).keep_messages(0);
    Scene::new().with(groups.into_iter().fold(network, |network, group| {
        network.bracket(group.servers.iter(), Text::new(group.label).tone(group.tone))
    }))
}

/// The height of the scene with a conclusion of two lines.
pub(super) fn height(cluster: Cluster<'_>) -> i64 {
    match cluster.servers().count() {
        0..=3 => 432,
        4 => 427,
        5 => 451,
        6 => 552,
        _ => 570,
    }
}

fn card(cluster: Cluster<'_>, server: &Server) -> Card {
    let tone = nodes::tone(cluster, server);
    let role = match server.role {
        _ if !cluster.world.is_up(server.id) => Text::muted("down"),
        Role::Follower { .. } if is_removed(cluster, server) => Text::new("removed").tone(Tone::Bad),
        Role::PreCandidate { .. } => Text::new("pre-vote").tone(tone),
        Role::Leader(_) => Text::new("leader").tone(tone).bold(),
        _ if !server.configuration.members().has(server.id) => Text::muted("standby"),
        Role::Follower { .. } | Role::Candidate { .. } => Text::new(role(server).1).tone(tone),
    };
    let configuration = server.configuration;
    let card = Card::node(server.id).badge(format!("T{}", server.term())).tone(tone).text(role);
    if configuration.is_joint() {
        let line = |name, voters| Text::new(format!("{name} {}", numbers(voters, ""))).bold();
        card.text(line("old", configuration.outgoing)).text(line("new", configuration.voters))
    } else {
        card.text(Text::muted("voters:")).text(Text::new(numbers(configuration.voters, ",")).bold())
    }
}

/// Whether the server counts itself as a member, although the leader has committed a later configuration without it.
fn is_removed(cluster: Cluster<'_>, server: &Server) -> bool {
    cluster.leader().is_some_and(|leader| {
        let (index, committed) = leader.configuration_up_to(leader.commit_index);
        server.configuration.members().except(committed.members()).has(server.id)
            && index > server.configuration_index
    })
}

fn numbers(servers: Servers, separator: &str) -> String {
    servers.iter().map(|id| id.number().to_string()).collect::<Vec<_>>().join(separator)
}

fn voters(configuration: Configuration) -> String {
    let sets = [configuration.outgoing, configuration.voters].into_iter().filter(|set| !set.is_empty());
    sets.map(|set| numbers(set, " ")).collect::<Vec<_>>().join(" + ")
}

/// A label for the configuration entry at `index`, such as `add S4`.
pub(super) fn change_label(server: &Server, index: LogIndex) -> String {
    let [(_, old), (_, new)] = [index.previous(), index].map(|index| server.configuration_up_to(index));
    let first = |servers: Servers| servers.iter().next();
    if new.is_joint() {
        "joint".to_owned()
    } else if old.is_joint() {
        "new".to_owned()
    } else if let Some(id) = first(new.voters.except(old.voters)) {
        format!("{} {id}", if old.learners.has(id) { "promote" } else { "add" })
    } else if let Some(id) = first(old.members().except(new.members())) {
        format!("remove {id}")
    } else {
        first(new.learners.except(old.learners)).map_or("config".to_owned(), |id| format!("learner {id}"))
    }
}

fn quorum(voters: Servers) -> String {
    format!("{} of {}", voters.count() / 2 + 1, voters.count())
}

/// The previous and the current voters, according to the leader or else to the most up-to-date log.
fn majorities(cluster: Cluster<'_>) -> [Group; 2] {
    let newest = cluster.servers().max_by_key(|server| (server.log().last_term(), server.log().last_index()));
    let Some(server) = cluster.leader().or(newest) else { return Default::default() };
    let group =
        |servers, words: &str, tone| Group { servers, label: format!("{words} {}", quorum(servers)), tone };
    let now = server.configuration;
    if now.is_joint() {
        return [
            group(now.outgoing, "old voters: a commit needs", Tone::Warn),
            group(now.voters, "new voters: a commit needs", Tone::Warn),
        ];
    }
    let index = server.configuration_index;
    let is_pending = server.log().get(index).is_some_and(|entry| !logs::is_committed(cluster, index, entry));
    let is_voter_change = || server.configuration_up_to(index.previous()).1.voters != now.voters;
    let (new, tone) = if is_pending && is_voter_change() {
        ("new voters (uncommitted): a majority is", Tone::Info)
    } else {
        ("new voters: a majority is", Tone::Good)
    };
    match previous_voters(server) {
        None => [group(now.voters, "voters: a majority is", Tone::Good), Group::default()],
        Some(old) => [group(old, "old voters: a majority was", Tone::Muted), group(now.voters, new, tone)],
    }
}

/// The voters before the last change that affected them.
fn previous_voters(server: &Server) -> Option<Servers> {
    let mut index = server.configuration_index;
    while index > server.log().base_index() {
        let (earlier, configuration) = server.configuration_up_to(index.previous());
        if configuration.voters != server.configuration.voters {
            return Some(configuration.voters);
        }
        index = earlier;
    }
    None
}

/// The two quorums without a common server, after that invariant was violated.
fn disjoint_quorums(cluster: Cluster<'_>) -> Option<[Group; 2]> {
    let Breach::Apart { one, other } = cluster.ghost.breach(Property::QuorumsOverlap)? else { return None };
    let initial = cluster.servers().next()?.config.first_configuration;
    let history = |id: NodeId| {
        let bits = |fact: &Fact, index| Servers(u16::try_from(fact.number(index)).unwrap_or_default());
        let changes = cluster.events.facts_of(facts::CONFIGURED).rev().filter(move |fact| fact.node == id);
        let changes = changes
            .map(move |fact| Configuration { outgoing: bits(fact, 1), ..Configuration::of(bits(fact, 0)) });
        changes.chain([initial])
    };
    let group = |id: NodeId, configuration: Configuration, side: Servers| {
        let (members, all) = (side.and(configuration.electors()), configuration.electors().count());
        Group {
            servers: members,
            label: format!("majority for {id}: {} of {all}", members.count()),
            tone: Tone::Bad,
        }
    };
    let all = cluster.world.servers().fold(Servers::NONE, Servers::with);
    history(one).flat_map(|a| history(other).map(move |b| (a, b))).find_map(|(a, b)| {
        let mut sides = (0..=all.0).map(Servers).filter(|side| side.has(one) && !side.has(other));
        let side = sides.find(|&side| a.decides(side) && b.decides(all.except(side)))?;
        Some([group(one, a, side), group(other, b, all.except(side))])
    })
}

/// Who rejected the change that is struck out in the grid, and why.
pub(super) fn rejection(cluster: Cluster<'_>) -> Option<Text> {
    let step = logs::rejected_change(cluster)?.step;
    cluster.events.facts_of(facts::REJECTED).find(|fact| fact.step == step).map(rejected)
}

fn rejected(fact: &Fact) -> Text {
    Text::new(format!("As leader, {} rejected {}.", fact.node, fact.text)).tone(Tone::Warn).bold()
}

/// The outcome of the latest membership change, snapshot or write.
pub(super) fn conclusion(cluster: Cluster<'_>) -> Text {
    if let Some(violation) = summary::violation(cluster) {
        return violation;
    }
    let latest = |kind| cluster.events.facts_of(kind).next_back();
    // A change that was already in a log can still spread after a later one was rejected.
    let is_new = |fact: &&Fact| {
        cluster.events.facts_of(facts::CONFIGURED).find(|other| other.numbers == fact.numbers) == Some(*fact)
    };
    let change = cluster.events.facts_of(facts::CONFIGURED).rev().find(is_new);
    let events = [change, latest(facts::REJECTED), latest(facts::INSTALLED), latest(facts::APPENDED)];
    match events.into_iter().flatten().max_by_key(|fact| fact.step) {
        // The line under the grid already says it.
        Some(fact) if logs::rejected_change(cluster).is_some_and(|it| it.step == fact.step) => {
            Text::default()
        }
        Some(fact) if fact.kind == facts::REJECTED => rejected(fact),
        Some(fact) if fact.kind == facts::INSTALLED => Text::new(format!(
            "{} had reached only index {}, so {} sent it a snapshot up to index {}.",
            fact.node,
            fact.number(2),
            facts::node_in(fact, 1),
            fact.number(0)
        )),
        Some(fact) if fact.kind == facts::CONFIGURED => cluster.leader().map(progress).unwrap_or_default(),
        _ => summary::data(cluster),
    }
}

fn progress(leader: &Server) -> Text {
    let (index, configuration) = (leader.configuration_index, leader.configuration);
    let (voters, learners) = (configuration.voters, configuration.learners);
    if configuration.is_joint() {
        Text::new("Joint consensus: every commit needs both majorities.").tone(Tone::Info)
    } else if index > leader.commit_index {
        Text::new(format!("The change at index {index} is in effect but not committed.")).tone(Tone::Info)
    } else if learners.is_empty() {
        Text::new(format!("Committed: the voters are {voters}.")).tone(Tone::Good)
    } else {
        Text::new(format!("Committed: {learners} can catch up without voting.")).tone(Tone::Good)
    }
}
