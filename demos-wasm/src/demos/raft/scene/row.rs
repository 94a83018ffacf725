//! Draws a membership change: the servers in a row, with their logs, beside a band for each configuration.

use super::members::{self, Group};
use super::phrase::Phrase;
use super::rivals::Election;
use super::{Cluster, description, majorities, ring, strip, traffic, units};
use crate::demos::raft::config::Transition;
use crate::demos::raft::configuration::Servers;
use crate::demos::raft::figures::ELECTION;
use crate::demos::raft::message::Message;
use crate::demos::raft::server::{Role, Server};
use crate::scene::drawing::{Actor, Color, Drawing, Icon, Point, Side, Silhouette, Token, Transit, Wire};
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
        let pitch = drawing.pick((580 / (count - 1).max(1)).min(176), (380 / count).min(100));
        let reach = pitch * (count - 1) / 2;
        let first = drawing.pick((if count > 4 { 414 } else { 440 } - reach, 86), (76, 204 - reach)).into();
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
        if self.is_wide { (self.pitch / 2).min(76) } else { (self.pitch - 20).min(44) }
    }

    /// Returns the wire between two servers, which bends around the servers between them.
    fn wire(&self, a: NodeId, b: NodeId) -> Wire {
        let (wire, apart) = (Wire::new(a, b).quiet(true), self.place(b) - self.place(a));
        let edge = -self.disc() / 2 - 4;
        let (dx, dy, bend) = match self.is_wide {
            true if apart.abs() == 1 => return wire,
            true => (0, edge, -26 * apart.signum()),
            false => (edge, 0, (16 * apart).clamp(-40, 40)),
        };
        wire.ends(self.at(a).offset(dx, dy), self.at(b).offset(dx, dy)).bend(bend)
    }
}

/// Draws the whole scene, including its messages and its description.
pub(super) fn draw<'a>(
    drawing: &mut Drawing,
    cluster: Cluster<'a>,
    messages: impl Iterator<Item = Transit<'a, Message>>,
) {
    let (row, groups) = (Row::new(drawing, cluster), members::groups(cluster));
    let election = Election::of(cluster, &groups);
    for server in cluster.servers().filter(|it| !is_absent(cluster, it)) {
        drawing.actor(actor(drawing, &row, &groups, server, &election));
        // In an election, a log matters only for its configuration, which the server's color shows.
        if !election.is_contest {
            strip::draw(drawing, cluster, &row, &groups, server);
        }
        for other in cluster.world.servers().filter(|other| *other > server.id) {
            drawing.wire(row.wire(server.id, other));
        }
    }
    // A partition between neighbors in the row is a straight wall.
    for pair in row.order.windows(2).filter(|it| !cluster.events.is_connected(it[0], it[1])) {
        let middle = row.at(pair[0]).towards(row.at(pair[1]), 500);
        let [from, to] =
            drawing.pick([(0, -78), (0, 48)], [(-72, 0), (28, 0)]).map(|(x, y)| middle.offset(x, y));
        drawing.suggest_wall(from, to);
    }
    majorities::draw(drawing, &election, &row, &groups);
    if election.is_contest {
        drawing.describe(election.summary());
    } else if let Some(phrase) = Phrase::of(cluster) {
        phrase.line(drawing, drawing.pick((440, 402), (180, 424)).into(), drawing.pick(115, 100));
    }
    let others: Vec<_> = messages.filter(|it| !election.trace(drawing, it)).collect();
    traffic::draw(drawing, cluster, others.into_iter());
    description::describe(drawing, cluster, &groups);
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
fn actor(drawing: &Drawing, row: &Row, groups: &[Group], server: &Server, election: &Election<'_>) -> Actor {
    let (cluster, is_deciding) = (election.cluster, election.is_deciding(server));
    let role = role(cluster, server);
    let is_idle = matches!(role, "removed" | "standby");
    let color = match server.role {
        Role::Leader(_) => ring::role_color(cluster, server),
        _ if is_deciding => Color::Ink,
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
            actor.icon(Icon::PLUS).status(Token::text("added").bold().color(color))
        }
        "follower" if !is_deciding => actor,
        "follower" => actor.status(Token::text("one vote").bold().color(Color::Ink)),
        _ => actor.status(Token::text(role).bold().color(color)),
    }
}
