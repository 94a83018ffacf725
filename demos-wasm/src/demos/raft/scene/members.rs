//! Configurations and their majorities.

use super::panel::Panel;
use super::seats::Seats;
use super::{Cluster, facts};
use crate::demos::raft::configuration::{Configuration, Servers};
use crate::demos::raft::log::LogIndex;
use crate::demos::raft::safety::{Breach, Property};
use crate::demos::raft::server::Server;
use crate::scene::drawing::{Color, Drawing, Icon, Point, Rect, Style, Token};
use crate::sim::NodeId;

/// The voters of one configuration.
pub(super) struct Group {
    pub(super) name: String,
    pub(super) voters: Servers,
    /// The voters that count toward its majority.
    counted: Servers,
    color: Color,
    /// Whether decisions still need its majority.
    pub(super) is_in_force: bool,
}

impl Group {
    pub(super) fn majority(&self) -> String {
        format!("{} of {}", self.voters.count() / 2 + 1, self.voters.count())
    }
}

/// The configurations before and after the latest change, or the two whose majorities don't overlap.
pub(super) fn groups(cluster: Cluster<'_>) -> Vec<Group> {
    if let Some(groups) = disjoint_quorums(cluster) {
        return groups.into();
    }
    let newest =
        || cluster.servers().max_by_key(|server| (server.log().last_term(), server.log().last_index()));
    let Some(server) = cluster.leader().or_else(newest) else { return Vec::new() };
    let last = server.log().last_index();
    let has_last = |other: &&Server| {
        other.log().base_index() >= last || other.log().term_at(last) == server.log().term_at(last)
    };
    let counted = cluster.servers().filter(has_last).fold(Servers::NONE, |set, other| set.with(other.id));
    let group = |name: &str, voters, color, is_in_force| Group {
        name: name.to_owned(),
        voters,
        counted,
        color,
        is_in_force,
    };
    let configuration = server.configuration;
    let old = if configuration.is_joint() { Some(configuration.outgoing) } else { previous_voters(server) };
    match old {
        Some(old) => vec![
            group("old", old, Color::Gray, configuration.is_joint()),
            group("new", configuration.voters, Color::Purple, true),
        ],
        None => vec![group("voters", configuration.voters, Color::Gray, true)],
    }
}

/// The voters before the latest change to them that is still in the server's log.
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

/// The two quorums without a common server, after that invariant was violated.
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
    let group = |id: NodeId, configuration: Configuration, counted: Servers| Group {
        name: format!("{id}’s"),
        voters: configuration.electors(),
        counted,
        color: Color::Red,
        is_in_force: true,
    };
    let all = cluster.world.servers().fold(Servers::NONE, Servers::with);
    history(one).flat_map(|a| history(other).map(move |b| (a, b))).find_map(|(a, b)| {
        let mut sides = (0..=all.0).map(Servers).filter(|side| side.has(one) && !side.has(other));
        let side = sides.find(|&side| a.decides(side) && b.decides(all.except(side)))?;
        Some([group(one, a, side), group(other, b, all.except(side))])
    })
}

/// Whether the server counts itself as a member, although the leader has committed a later configuration without it.
pub(super) fn is_removed(cluster: Cluster<'_>, server: &Server) -> bool {
    cluster.leader().is_some_and(|leader| {
        let (index, committed) = leader.configuration_up_to(leader.commit_index);
        server.configuration.members().except(committed.members()).has(server.id)
            && index > server.configuration_index
    })
}

/// Outlines each group on the ring, and names it on an edge that runs through the ring.
pub(super) fn outline(drawing: &mut Drawing, seats: &Seats, groups: &[Group]) {
    if matches!(groups, [only] if only.voters.count() as usize == seats.count()) {
        return;
    }
    let mut taken: Option<Rect> = None;
    for (group, padding) in groups.iter().zip(drawing.pick([9, 14], [8, 12])) {
        let is_violation = group.color == Color::Red;
        let members = if is_violation { group.voters.and(group.counted) } else { group.voters };
        let members: Vec<NodeId> = members.iter().collect();
        drawing.outline(&members, group.color, padding);
        if is_violation || seats.is_crowded || members.len() < 3 || members.len() == seats.count() {
            continue;
        }
        let edges = members.iter().zip(members.iter().cycle().skip(1));
        let edges = edges.map(|(a, b)| (seats.of(*a).at, seats.of(*b).at, a < b));
        let inner = |(a, b, _): &(_, _, _)| seats.center.distance(Point::towards(*a, *b, 500));
        let Some((a, b, is_ascending)) = edges.min_by_key(inner) else { continue };
        let on_edge = a.towards(b, if is_ascending { 620 } else { 380 });
        let at = on_edge.beside(b, a, -(seats.disc / 2 + padding));
        let label = Token::chip(&group.name).color(group.color).scaled(90);
        let (width, height) = drawing.size_of(&label);
        let area = Rect::around(at, width, height);
        if seats.is_free(area) && taken.is_none_or(|other| !other.overlaps(area)) {
            taken = Some(drawing.put(label, at));
        }
    }
}

/// Draws a column for each group at the right of the rows, with a mark for each voter. Returns the left edge of the columns.
///
/// A check mark stands for a voter that stores the latest entry.
pub(super) fn columns(drawing: &mut Drawing, cluster: Cluster<'_>, panel: &Panel, groups: &[Group]) -> i64 {
    let (pitch, width) = drawing.pick((54, 38), (42, 28));
    let mut right = panel.rows.right();
    for group in groups.iter().rev() {
        let x = right - pitch / 2;
        right -= pitch;
        let column = Rect::new(x - width / 2, panel.rows.y, width, panel.rows.height);
        drawing.region(column, group.color, if group.is_in_force { Style::Outline } else { Style::Soft });
        let words = |text: &str| Token::note(text).color(group.color);
        drawing.put(words(&group.name).bold(), (x, panel.heading_y(drawing)));
        for id in group.voters.iter() {
            let mark = if !group.is_in_force || cluster.last_index() == LogIndex(0) {
                Token::icon(Icon::DOT).scaled(70).faded(true)
            } else if group.counted.has(id) {
                Token::badge(Icon::CHECK).scaled(92)
            } else {
                Token::icon(Icon::DOT).style(Style::Dashed)
            };
            drawing.put(mark.color(group.color), (x, panel.row(id).center().y));
        }
        let verb = if group.is_in_force { "needs" } else { "was" };
        let need = Token::column([words(verb), words(&group.majority()).bold()]).gap(-1);
        drawing.put(need, (x, panel.footer_y(drawing) + 8));
    }
    right
}
