//! Determines the configurations that a membership scene shows.

use super::phrase::Phrase;
use super::{Cluster, Focus, facts, tokens};
use crate::demos::raft::configuration::{Configuration, Servers};
use crate::demos::raft::log::Payload;
use crate::demos::raft::safety::{Breach, Property};
use crate::demos::raft::server::{Role, Server};
use crate::scene::drawing::Color;
use crate::sim::NodeId;

/// The voters of one configuration.
pub(super) struct Group {
    /// The group's name, such as `old` or `new`. It is empty if this is the only group.
    pub(super) name: String,
    pub(super) voters: Servers,
    /// A majority of the voters that has no server in common with a majority of the other group.
    pub(super) disjoint: Option<Servers>,
    pub(super) color: Color,
}

impl Group {
    /// Returns a label such as `old configuration`.
    pub(super) fn title(&self) -> String {
        format!("{} configuration", self.name).trim_start().to_owned()
    }

    /// Formats the size of a majority, such as `2 of 3`.
    pub(super) fn size(&self) -> String {
        format!("{} of {}", self.voters.count() / 2 + 1, self.voters.count())
    }
}

/// Returns the configurations before and after the latest change that the leader or a candidate knows of, or else the
/// two configurations whose majorities don't overlap.
pub(super) fn groups(cluster: Cluster<'_>) -> Vec<Group> {
    if let Some(groups) = disjoint_quorums(cluster) {
        return groups.into();
    }
    let candidates = cluster.running().filter(|it| matches!(it.role, Role::Candidate { .. }));
    let Some(server) = candidates.chain(reference(cluster)).max_by_key(|it| it.configuration_index) else {
        return Vec::new();
    };
    let group = |name: &str, voters, color| Group { name: name.to_owned(), voters, disjoint: None, color };
    let (configuration, new) = (server.configuration, server.configuration.voters);
    let old = if configuration.is_joint() { Some(configuration.outgoing) } else { previous_voters(server) };
    match old {
        Some(old) => vec![group("old", old, Color::Gold), group("new", new, Color::Purple)],
        None => vec![group("", new, Color::Gold)],
    }
}

/// Returns the color of the configuration with these voters, which is gray unless the scene shows its majority.
pub(super) fn color(groups: &[Group], voters: Servers) -> Color {
    groups.iter().rfind(|group| group.voters == voters).map_or(Color::Gray, |group| group.color)
}

/// Returns the leader or, if there is none, the server with the most up-to-date log.
pub(super) fn reference(cluster: Cluster<'_>) -> Option<&Server> {
    let newest =
        || cluster.servers().max_by_key(|server| (server.log().last_term(), server.log().last_index()));
    cluster.leader().or_else(newest)
}

/// Returns the previous set of voters, if the change that replaced it is still in the server's log.
fn previous_voters(server: &Server) -> Option<Servers> {
    let mut index = server.configuration_index;
    while index > server.log().base_index() {
        let (earlier, configuration) = server.configuration_up_to(index.previous());
        if configuration.is_joint() {
            return Some(configuration.outgoing);
        }
        if configuration.voters != server.configuration.voters {
            return Some(configuration.voters);
        }
        index = earlier;
    }
    None
}

/// Returns two quorums that have no server in common, if the quorum overlap invariant was violated.
fn disjoint_quorums(cluster: Cluster<'_>) -> Option<[Group; 2]> {
    let Breach::Apart { one, other } = cluster.ghost.breach(Property::QuorumsOverlap)? else { return None };
    let initial = cluster.servers().next()?.config.first_configuration;
    let history = |id: NodeId| {
        let changes = cluster.events.facts_of(facts::CONFIGURED).rev().filter(move |fact| fact.node == id);
        let changes = changes.map(|fact| Configuration {
            outgoing: facts::servers_in(fact, 1),
            ..Configuration::of(facts::servers_in(fact, 0))
        });
        changes.chain([initial])
    };
    let group = |id: NodeId, configuration: Configuration, counted: Servers, color: Color| Group {
        name: format!("{id}’s"),
        voters: configuration.electors(),
        disjoint: Some(configuration.electors().and(counted)),
        color,
    };
    let all = cluster.world.servers().fold(Servers::NONE, Servers::with);
    history(one).flat_map(|a| history(other).map(move |b| (a, b))).find_map(|(a, b)| {
        let mut sides = (0..=all.0).rev().map(Servers).filter(|side| side.has(one) && !side.has(other));
        let side = sides.find(|&side| a.decides(side) && b.decides(all.except(side)))?;
        let mut groups = [group(one, a, side, Color::Gold), group(other, b, all.except(side), Color::Purple)];
        // The row of servers starts with S2, so the group that contains it comes first.
        groups.sort_by_key(|group| !group.disjoint.is_some_and(|it| it.has(NodeId(1))));
        Some(groups)
    })
}

/// Returns whether the server still considers itself a member although the leader has committed a later configuration
/// without it.
pub(super) fn is_removed(cluster: Cluster<'_>, server: &Server) -> bool {
    cluster.leader().is_some_and(|leader| {
        let (index, committed) = leader.configuration_up_to(leader.commit_index);
        server.configuration.members().except(committed.members()).has(server.id)
            && index > server.configuration_index
    })
}

/// Describes the membership change that the leader has just rejected, if any.
pub(super) fn rejection(cluster: Cluster<'_>) -> Option<Phrase> {
    let is_leader = |id| cluster.leader().is_some_and(|it| it.id == id);
    let fact = cluster.since_last_append(facts::REJECTED).next().filter(|it| is_leader(it.node))?;
    (cluster.focus == Focus::Membership).then(|| Phrase::new(&fact.text, "rejected", Color::Red))
}

/// Describes the outcome of the latest membership change. Returns `None` once a write follows the change.
pub(super) fn outcome(cluster: Cluster<'_>) -> Option<Phrase> {
    let server = reference(cluster).filter(|_| cluster.focus == Focus::Membership)?;
    let index = server.configuration_index;
    let entry = server.log().get(index)?;
    let mut later = server.log().entries().iter().skip(index.since(server.log().base_index()));
    if later.any(|it| it.payload != Payload::NoOp) {
        return None;
    }
    let (detail, color) = match (cluster.is_committed(index, entry), server.configuration.is_joint()) {
        (true, _) => ("committed", Color::Green),
        (false, true) => ("needs both majorities", Color::Ink),
        (false, false) => ("not committed", Color::Ink),
    };
    Some(Phrase::new(tokens::entry_label(server, index, entry), detail, color))
}
