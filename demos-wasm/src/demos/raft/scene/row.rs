//! Draws a membership change: the servers in a row, under brackets for the old and the new configuration.

use super::members::{self, Group};
use super::phrase::Phrase;
use super::tally::Tally;
use super::{Cluster, majorities, ring, strip, units};
use crate::demos::raft::config::Transition;
use crate::demos::raft::configuration::Servers;
use crate::demos::raft::figures::ELECTION;
use crate::demos::raft::server::{Role, Server};
use crate::scene::drawing::{Actor, Color, Drawing, Icon, Line, Point, Side, Silhouette, Token, Wire};
use crate::sim::NodeId;

/// The positions of the servers: a row in a wide drawing, and a column in a narrow one.
pub(super) struct Row {
    /// The servers in the order in which they are drawn.
    pub(super) order: Vec<NodeId>,
    /// The distance between neighbors.
    pub(super) pitch: i64,
    first: Point,
    is_wide: bool,
}

impl Row {
    /// Places S1 between the other original servers and the later ones, because the guided runs keep it in both
    /// configurations, which then cover neighboring positions.
    pub(super) fn new(drawing: &Drawing, cluster: Cluster<'_>) -> Self {
        let mut order: Vec<NodeId> = cluster.world.servers().collect();
        let count = units(order.len());
        order[..if count > 3 { 3 } else { 2 }].rotate_left(1);
        let pitch = drawing.pick((856 / count).min(240), (390 / count).min(100));
        let reach = pitch * (count - 1) / 2;
        let first = drawing.pick((440 - reach, 178), (82, 206 - reach)).into();
        Self { order, pitch, first, is_wide: drawing.pick(true, false) }
    }

    fn place(&self, id: NodeId) -> i64 {
        units(self.order.iter().position(|it| *it == id).unwrap_or_default())
    }

    /// Returns the center of a server.
    pub(super) fn at(&self, id: NodeId) -> Point {
        let along = self.pitch * self.place(id);
        if self.is_wide { self.first.offset(along, 0) } else { self.first.offset(0, along) }
    }

    /// Returns the first and last position of each run of neighbors among these servers.
    pub(super) fn runs(&self, servers: Servers) -> Vec<(Point, Point)> {
        let runs = self.order.split(|id| !servers.has(*id));
        runs.filter_map(|run| Some((self.at(*run.first()?), self.at(*run.last()?)))).collect()
    }

    fn disc(&self) -> i64 {
        if self.is_wide { (self.pitch / 2).min(72) } else { (self.pitch - 20).min(44) }
    }

    /// Returns the wire between two servers, which bends around the servers between them.
    fn wire(&self, a: NodeId, b: NodeId) -> Wire {
        let (wire, apart) = (Wire::new(a, b).quiet(true), self.place(b) - self.place(a));
        let edge = -self.disc() / 2 - 4;
        let (dx, dy, bend) = match self.is_wide {
            true if apart.abs() == 1 => return wire,
            true => (0, edge, -34 * apart.signum()),
            false => (edge, 0, (16 * apart).clamp(-40, 40)),
        };
        wire.ends(self.at(a).offset(dx, dy), self.at(b).offset(dx, dy)).bend(bend)
    }
}

/// Draws everything but the messages, and returns the configurations that it shows.
pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>) -> Vec<Group> {
    let (row, groups) = (Row::new(drawing, cluster), members::groups(cluster));
    let contest = majorities::contest(cluster);
    let is_alone = groups.len() == 1 && Tally::focal(cluster).is_none_or(|it| it.has_succeeded());
    for (group, level) in groups.iter().zip(0..) {
        bracket(drawing, &row, group, level, is_alone);
    }
    for server in cluster.servers().filter(|it| !is_absent(cluster, it)) {
        drawing.actor(actor(drawing, cluster, &row, &groups, server));
        // In an election, a log matters only for its configuration, which the server's color shows.
        if contest.is_none() {
            strip::draw(drawing, cluster, &row, &groups, server);
        }
        for other in cluster.world.servers().filter(|other| *other > server.id) {
            drawing.wire(row.wire(server.id, other));
        }
    }
    majorities::draw(drawing, cluster, &row, &groups);
    match contest.or_else(|| Phrase::of(cluster)) {
        Some(phrase) if row.is_wide => phrase.stack(drawing, (440, 346).into(), 130, 250),
        Some(phrase) => phrase.line(drawing, (180, 424).into(), 100),
        None => {}
    }
    groups
}

/// Draws a bracket across the voters of a group. Each `level` is farther from the servers. A narrow drawing has room to
/// name the bracket only if it `is_alone`, without a count beside it.
fn bracket(drawing: &mut Drawing, row: &Row, group: &Group, level: i64, is_alone: bool) {
    let (reach, count) = (row.pitch * 2 / 5, group.voters.count());
    for (run, (from, to)) in row.runs(group.voters).into_iter().enumerate() {
        let (y, x) = (60 - 34 * level, 350 + 7 * level);
        let (start, end, (dx, dy)): (Point, Point, _) = drawing.pick(
            ((from.x - reach, y).into(), (to.x + reach, y).into(), (0, 10)),
            ((x, from.y - reach).into(), (x, to.y + reach).into(), (-4, 0)),
        );
        drawing.line(
            Line::new(start.offset(dx, dy), start).then(end).then(end.offset(dx, dy)).color(group.color),
        );
        if row.is_wide && run == 0 {
            let title =
                Token::text(format!("{}: {count} voter{}", group.title(), if count == 1 { "" } else { "s" }))
                    .bold()
                    .color(group.color)
                    .scaled(110);
            drawing.put(title, (start.towards(end, 500).x.clamp(140, 740), y - 14));
        } else if run == 0 && is_alone {
            drawing.put(Token::text("voters").bold().color(group.color), (x - 34, start.towards(end, 500).y));
        }
    }
}

/// Returns whether the server is a spare that has taken no part in the run, and is therefore not drawn.
fn is_absent(cluster: Cluster<'_>, server: &Server) -> bool {
    let is_spare = server.id.0 > 3 && server.config.transition == Transition::SingleServer;
    is_spare && role(cluster, server) == "standby" && !cluster.events.is_involved(server.id)
}

/// Returns the name of a server's role. A server is joining if only the leader knows that it is a member.
fn role(cluster: Cluster<'_>, server: &Server) -> &'static str {
    let is_invited = cluster.leader().is_some_and(|it| it.configuration.members().has(server.id));
    match ring::role_name(cluster, server) {
        "standby" if is_invited => "joining",
        name => name,
    }
}

/// Returns a server in the color of the configuration that it uses.
fn actor(drawing: &Drawing, cluster: Cluster<'_>, row: &Row, groups: &[Group], server: &Server) -> Actor {
    let role = role(cluster, server);
    let is_idle = matches!(role, "removed" | "standby");
    let color = match server.role {
        Role::Leader(_) => ring::role_color(cluster, server),
        _ if is_idle || !server.configuration.electors().has(server.id) => Color::Gray,
        _ => members::color(groups, server.configuration.voters),
    };
    let is_timed = cluster.running().all(|it| matches!(it.role, Role::Follower { .. }));
    let actor = Actor::new(server.id, Silhouette::Disc, row.at(server.id))
        .size((row.disc(), row.disc()))
        .color(color)
        .filled(!matches!(server.role, Role::Follower { .. }))
        .dashed(is_idle || !server.configuration.electors().has(server.id))
        .faded(is_idle)
        .timer(cluster.events.countdown(server.id, ELECTION).filter(|_| is_timed))
        .caption(drawing.pick(Side::Below, Side::Right));
    let actor = if server.is_leader() { actor.icon(Icon::CROWN) } else { actor };
    match role {
        "follower" if !server.config.first_configuration.voters.has(server.id) => {
            actor.status(Token::text("new voter").bold().color(color))
        }
        "follower" if !majorities::is_deciding(cluster, server) => actor,
        "follower" => actor.status(Token::chip("one vote").color(Color::Ink).scaled(drawing.pick(95, 88))),
        _ => actor.status(Token::text(role).bold().color(color)),
    }
}
