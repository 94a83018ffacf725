//! Configurations and their majorities.

use super::panel::Panel;
use super::phrase::Phrase;
use super::seats::Seats;
use super::{Cluster, Focus, facts, tokens, units};
use crate::demos::raft::configuration::{Configuration, Servers};
use crate::demos::raft::log::Payload;
use crate::demos::raft::safety::{Breach, Property};
use crate::demos::raft::server::Server;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Point, Rect, Side, Style, Token};
use crate::sim::NodeId;

/// The distance of the two outlines from the servers, in each arrangement.
const PADDINGS: [[i64; 2]; 2] = [[16, 30], [9, 16]];

/// The voters of one configuration.
pub(super) struct Group {
    pub(super) name: String,
    pub(super) voters: Servers,
    /// The servers to outline: the voters, or the majority of them that shows a violation.
    outlined: Servers,
    color: Color,
    /// Whether decisions still need its majority.
    pub(super) is_in_force: bool,
}

impl Group {
    pub(super) fn majority(&self) -> String {
        format!("{} of {}", self.voters.count() / 2 + 1, self.voters.count())
    }

    /// Draws the size of the majority in words, and as a dot for each voter.
    fn card(&self, drawing: &mut Drawing, name: String, center: Point) {
        let (width, height) = drawing.pick((220, 128), (156, 100));
        drawing.region(Rect::around(center, width, height), self.color, Style::Outline);
        let words = |text: String, scale| Token::text(text).bold().color(self.color).scaled(scale);
        drawing.put(words(name, 110), center.offset(0, -height / 3));
        drawing.put(words(self.majority(), if self.is_in_force { 270 } else { 190 }), center.offset(0, -2));
        let count = self.voters.count();
        let dot = |place| {
            Token::icon(Icon::DOT).style(if place <= count / 2 { Style::Solid } else { Style::Outline })
        };
        drawing
            .put(Token::row((0..count).map(dot)).gap(2).color(self.color), center.offset(0, height * 3 / 10));
    }
}

/// The configurations before and after the latest change, or the two whose majorities don't overlap.
pub(super) fn groups(cluster: Cluster<'_>) -> Vec<Group> {
    if let Some(groups) = disjoint_quorums(cluster) {
        return groups.into();
    }
    let Some(server) = reference(cluster) else { return Vec::new() };
    let group = |name: &str, voters, color, is_in_force| Group {
        name: name.to_owned(),
        voters,
        outlined: voters,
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

/// The leader, or else the server with the most up-to-date log.
fn reference(cluster: Cluster<'_>) -> Option<&Server> {
    let newest =
        || cluster.servers().max_by_key(|server| (server.log().last_term(), server.log().last_index()));
    cluster.leader().or_else(newest)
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
        outlined: configuration.electors().and(counted),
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
pub(super) fn outline(drawing: &mut Drawing, cluster: Cluster<'_>, seats: &Seats, groups: &[Group]) {
    if matches!(groups, [only] if only.voters.count() as usize == seats.count()) {
        return;
    }
    // The word for a fault is inside the ring too, and matters more than the names.
    let is_named = !seats.is_crowded && !cluster.world.servers().any(|id| cluster.has_fault(id));
    let mut taken: Option<Rect> = None;
    for (group, padding) in
        groups.iter().zip(if seats.is_crowded { [8, 12] } else { drawing.pick(PADDINGS[0], PADDINGS[1]) })
    {
        let is_violation = group.color == Color::Red;
        let members: Vec<NodeId> = group.outlined.iter().collect();
        drawing.outline(&members, group.color, padding);
        if is_violation || !is_named || members.len() < 3 || members.len() == seats.count() {
            continue;
        }
        let edges = members.iter().zip(members.iter().cycle().skip(1));
        let edges = edges.map(|(a, b)| (seats.of(*a).at, seats.of(*b).at, a < b));
        let inner = |(a, b, _): &(_, _, _)| seats.center.distance(Point::towards(*a, *b, 500));
        let Some((a, b, is_ascending)) = edges.min_by_key(inner) else { continue };
        let on_edge = a.towards(b, if is_ascending { 720 } else { 280 });
        let at = on_edge.beside(b, a, -(seats.disc / 2 + padding));
        let label = Token::chip(&group.name).color(group.color).scaled(drawing.pick(110, 90));
        let (width, height) = drawing.size_of(&label);
        let area = Rect::around(at, width, height);
        if seats.is_free(area) && taken.is_none_or(|other| !other.overlaps(area)) {
            taken = Some(drawing.put(label, at));
        }
    }
}

/// Where the engine writes a server's fault: toward the middle of its first group, where no outline runs.
pub(super) fn fault_side(seats: &Seats, groups: &[Group], id: NodeId) -> Option<Side> {
    let seat = seats.of(id);
    let group = groups.iter().find(|it| it.outlined.has(id) && it.outlined.count() > 1)?;
    let places = group.outlined.iter().map(|member| seats.of(member).at);
    let (dx, dy) = places.fold((0, 0), |(dx, dy), at| (dx + at.x - seat.at.x, dy + at.y - seat.at.y));
    Some(match (dx.abs() > dy.abs(), dx > 0, dy > 0) {
        (true, true, _) => Side::Right,
        (true, false, _) => Side::Left,
        (false, _, true) => Side::Below,
        (false, _, false) => Side::Above,
    })
}

/// Draws a server's caption beyond the outlines around it.
pub(super) fn label(drawing: &mut Drawing, seats: &Seats, groups: &[Group], id: NodeId, words: Token) {
    let (seat, (width, height)) = (seats.of(id), drawing.size_of(&words));
    let outermost = groups.iter().rposition(|group| group.outlined.has(id)).unwrap_or(0);
    let reach = seats.disc / 2 + drawing.pick(PADDINGS[0], PADDINGS[1])[outermost];
    let at = match seat.caption {
        Side::Below => seat.at.offset(0, reach + height / 2 + 4),
        // The outlines rise toward the top of the ring, so the caption moves away from it.
        Side::Above => {
            seat.at.offset((seat.at.x - seats.center.x).signum() * (width / 2), -reach - height / 2 - 8)
        }
        _ => seat.at.offset(reach + width / 2 + 8, -reach * 3 / 4),
    };
    let x = at.x.clamp(width / 2 + 2, 2 * seats.center.x + drawing.pick(12, 0) - width / 2 - 2);
    drawing.hold(id, words.key("role"), (x, at.y));
}

/// The membership change that is the subject of the drawing.
pub(super) struct Change {
    /// Its entry and what became of it, unless two changes conflict.
    entry: Option<(Token, Token)>,
    /// The servers that store the entry, and the color of their marks.
    holders: (Servers, Color),
}

impl Change {
    /// The latest change, until a write follows it.
    pub(super) fn of(cluster: Cluster<'_>) -> Option<Self> {
        let server = reference(cluster).filter(|_| cluster.focus == Focus::Membership)?;
        let nobody = (Servers::NONE, Color::Gray);
        if !cluster.ghost.breaches().is_empty() {
            return cluster
                .ghost
                .breach(Property::QuorumsOverlap)
                .map(|_| Self { entry: None, holders: nobody });
        }
        let outcome = |word: &str, color| Token::text(word).bold().color(color);
        if let Some(fact) = cluster.since_last_append(facts::REJECTED).next() {
            let chip = Token::chip(&fact.text).color(Color::Gray).style(Style::Dashed);
            return Some(Self {
                entry: Some((chip.with_badge(Icon::CROSS, Color::Red), outcome("rejected", Color::Red))),
                holders: nobody,
            });
        }
        let index = server.configuration_index;
        let entry = server.log().get(index)?;
        let mut later = server.log().entries().iter().skip(index.since(server.log().base_index()));
        if later.any(|it| it.payload != Payload::NoOp) {
            return None;
        }
        let color = tokens::term_color(entry.term);
        let chip = tokens::entry(cluster, server, index, entry).with_badge(Icon::CHECK, color);
        let outcome = if cluster.is_committed(index, entry) {
            outcome("committed", Color::Green)
        } else {
            outcome("not committed", Color::Gray)
        };
        Some(Self { entry: Some((chip, outcome)), holders: (cluster.holders(server, index), color) })
    }

    /// Draws the entry, and the majority of each group below it.
    pub(super) fn draw(
        self,
        drawing: &mut Drawing,
        cluster: Cluster<'_>,
        panel: &Panel,
        seats: &Seats,
        groups: &[Group],
    ) {
        let (holders, color) = self.holders;
        for id in holders.iter() {
            // A crashed leader has its crown in the upper corner.
            let has_crown = !cluster.world.is_up(id) && cluster.server(id).is_some_and(Server::is_leader);
            let at = seats.corner(id).offset(0, if has_crown { seats.disc * 4 / 5 } else { 0 });
            drawing.hold(id, Token::badge(Icon::CHECK).color(color).key("change"), at);
        }
        let (x, count) = (panel.area.center().x, units(groups.len()));
        let top = Point { x, y: drawing.pick(180 - 64 * count, panel.area.center().y - 54) };
        if let Some((chip, outcome)) = self.entry {
            let chip = chip.scaled(drawing.pick(150, 125));
            if drawing.pick(true, false) {
                drawing.put(chip, top);
                drawing.put(outcome, top.offset(0, 38));
            } else {
                drawing.put(chip.align(Align::End), top.offset(4, 0));
                drawing.put(outcome.align(Align::Start), top.offset(18, 0));
            }
        } else if let Some(phrase) = Phrase::violation(cluster) {
            phrase.stack(drawing, top, 180, panel.area.width);
        }
        for (place, group) in (0..).zip(groups) {
            let (dx, dy) = drawing.pick((0, 136 + place * 142), ((2 * place + 1 - count) * 86, 78));
            let name = if count == 1 { "majority".to_owned() } else { format!("{} majority", group.name) };
            group.card(drawing, name, top.offset(dx, dy));
        }
    }
}
