//! The servers and the clients on their ring.

use super::seats::{Seat, Seats};
use super::tally::{Kind as TallyKind, Tally};
use super::{Cluster, Focus, facts, members, tokens};
use crate::check::linearizability::{Kind, Outcome};
use crate::demos::raft::figures::ELECTION;
use crate::demos::raft::member::{Member, Timer};
use crate::demos::raft::message::Message;
use crate::demos::raft::safety::{Breach, Property};
use crate::demos::raft::server::{Role, Server};
use crate::demos::raft::store::Operation;
use crate::demos::raft::view::{operation_label, outcome_label, role};
use crate::scene::drawing::{Actor, Align, Color, Drawing, Icon, Line, Side, Silhouette, Style, Token, Wire};
use crate::sim::NodeId;
use crate::sim::world::place_of;

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, seats: &Seats) {
    for id in cluster.world.ids() {
        let actor = match cluster.server(id) {
            Some(it) => server(drawing, cluster, seats, it),
            None => client(drawing, cluster, seats, id),
        };
        drawing.actor(actor.caption(seats.of(id).caption));
    }
    wires(drawing, cluster);
    for server in cluster.running() {
        majority(drawing, cluster, seats, server);
    }
    mark_fallen_leader(drawing, cluster, seats);
    label_timer(drawing, cluster, seats);
    if let Some((words, color)) = headline(cluster) {
        drawing.headline(Token::text(words).color(color), seats.center);
    }
}

/// The server's role in a word or two.
pub(super) fn role_name(cluster: Cluster<'_>, server: &Server) -> &'static str {
    match server.role {
        Role::Leader(_) if cluster.is_deposed(server) => "old leader",
        Role::Follower { .. } if members::is_removed(cluster, server) => "removed",
        Role::Follower { .. } if !server.configuration.members().has(server.id) => "standby",
        _ => role(server).1,
    }
}

pub(super) fn role_color(cluster: Cluster<'_>, server: &Server) -> Color {
    let breach = cluster.ghost.breach(Property::ElectionSafety);
    let has_rival = matches!(breach, Some(Breach::TwoLeaders { term, .. }) if term == server.term());
    match server.role {
        _ if !cluster.world.is_up(server.id) => Color::Gray,
        Role::Leader(_) if has_rival => Color::Red,
        Role::Leader(_) if cluster.is_deposed(server) => Color::Gray,
        Role::Leader(_) => Color::Teal,
        Role::Candidate { .. } => tokens::term_color(server.term()),
        Role::Follower { .. } | Role::PreCandidate { .. } => Color::Ink,
    }
}

/// The election timer, on one scale for all servers, so that the shortest arc is the first to expire.
fn timer(cluster: Cluster<'_>, server: &Server) -> Option<(u64, u64)> {
    let (left, _) = cluster.events.countdown(server.id, ELECTION)?;
    Some((left, *server.config.election_timeout.end()))
}

fn server(drawing: &Drawing, cluster: Cluster<'_>, seats: &Seats, server: &Server) -> Actor {
    let seat = seats.of(server.id);
    let name = role_name(cluster, server);
    let is_outside = !server.configuration.electors().has(server.id) || members::is_removed(cluster, server);
    let color = role_color(cluster, server);
    // A leader has no timer around it, so it can be larger.
    let size = seats.disc + if server.is_leader() && cluster.world.is_up(server.id) { 6 } else { 0 };
    let actor = Actor::new(server.id, Silhouette::Disc, seat.at)
        .size((size, size))
        .color(if color == Color::Ink { Color::Gray } else { color })
        .filled(server.is_leader())
        .dashed(is_outside)
        .faded(name == "removed" || is_outside && !cluster.events.is_involved(server.id))
        .timer(timer(cluster, server));
    let actor = if server.is_leader() { actor.icon(Icon::CROWN) } else { actor };
    let term = Token::text(format!("term {}", server.term())).color(tokens::term_color(server.term()));
    let role = Token::text(name).bold();
    let is_first_term = cluster.servers().all(|it| it.term().0 <= 1);
    match server.role {
        Role::Follower { .. } if is_outside => actor.status(role),
        _ if seats.is_crowded => match Tally::of(cluster, server) {
            Some(tally) => actor.status(term).status(tally.compact()),
            None => actor.status(term),
        },

        Role::Follower { .. } if cluster.focus == Focus::Membership && is_first_term => {
            if server.config.first_configuration.voters.has(server.id) {
                actor
            } else {
                actor.status(Token::text("voter").bold())
            }
        }
        Role::Follower { .. } | Role::PreCandidate { .. } => actor.status(term),
        _ if seat.caption == Side::Right => actor.status(role).status(term),
        // On a phone, the top of the ring leaves no room for a long role.
        _ if drawing.pick(false, seat.caption == Side::Above && name != "leader") => {
            actor.status(term.bold())
        }
        _ => actor.status(Token::row([role, term]).gap(6)),
    }
}

/// Shows the links of leaders and candidates, or all links between servers while there are none.
fn wires(drawing: &mut Drawing, cluster: Cluster<'_>) {
    let is_active = |server: &Server| !matches!(server.role, Role::Follower { .. });
    let is_idle = cluster.servers().count() <= 5 && !cluster.servers().any(is_active);
    let is_leaderless = !cluster.running().any(is_active);
    let uses = |from: NodeId, to: NodeId| match &cluster.world.node(from).process {
        Member::Client(client) => client.leader == to && client.requests.serial() > 0,
        Member::Server(server) => {
            (is_idle || is_active(server) && (is_leaderless || cluster.world.is_up(from)))
                && server.configuration.members().has(to)
        }
    };
    for a in cluster.world.servers() {
        for b in cluster.world.ids().filter(|b| *b > a) {
            drawing.wire(Wire::new(a, b).quiet(!uses(a, b) && !uses(b, a)));
        }
    }
}

/// Draws a server's tally or lease, and outlines the majority behind the acting leader.
fn majority(drawing: &mut Drawing, cluster: Cluster<'_>, seats: &Seats, server: &Server) {
    let seat = seats.of(server.id);
    let tally = Tally::of(cluster, server);
    if server.holds_lease() && tally.as_ref().is_none_or(Tally::has_succeeded) {
        return lease(drawing, cluster, server, seat);
    }
    let Some(tally) = tally.filter(|it| !it.has_succeeded() || !cluster.is_deposed(server)) else { return };
    tally.draw(drawing, seats);
    let others = || tally.members.without(server.id).iter();
    let is_intact = |id: NodeId| cluster.world.is_up(id) && cluster.events.is_connected(id, server.id);
    if !tally.has_succeeded() || cluster.focus == Focus::Membership || !others().all(is_intact) {
        return;
    }
    let color = if role_color(cluster, server) == Color::Red { Color::Red } else { Color::Green };
    drawing.outline(&tally.members.iter().collect::<Vec<_>>(), color, drawing.pick(10, 8));
    if !cluster.ghost.breaches().is_empty() {
        return;
    }
    // The arrows trace the cause until the next round of heartbeats needs the wires.
    let is_election = tally.kind == TallyKind::Votes;
    let color = if is_election { tokens::term_color(server.term()) } else { Color::Green };
    let since = cluster
        .events
        .facts_of(facts::ELECTED)
        .next_back()
        .map_or(0, |fact| cluster.events.now() - fact.at.0);
    if is_election && since > server.config.heartbeat_interval / 2 {
        return;
    }
    for member in others() {
        let (from, margin) = (seats.of(member).at, seats.disc / 2 + 12);
        let (start, tip) = (from.step(seat.at, margin), seat.at.step(from, margin + 6));
        if start.distance(tip) < drawing.pick(60, 46) {
            drawing.line(Line::new(start, tip).color(color).arrow());
            continue;
        }
        let (at, gap) = (start.towards(tip, 420), drawing.pick(15, 12));
        drawing.line(Line::new(start, at.step(start, gap)).color(color));
        drawing.line(Line::new(at.step(tip, gap), tip).color(color).arrow());
        drawing.put(tally.token(member).key(format!("trace {member}")), at);
    }
}

fn lease(drawing: &mut Drawing, cluster: Cluster<'_>, server: &Server, seat: Seat) {
    let (Some(leader), Some(at)) = (server.leader(), seat.tally) else { return };
    let timers = leader.leases.0.into_iter().zip([Timer::Lease, Timer::NextLease]);
    let confirmed = timers.filter(|(round, _)| round.is_some_and(|round| round <= server.confirmed_round()));
    let countdowns =
        confirmed.filter_map(|(_, timer)| cluster.events.countdown(server.id, place_of::<Member>(timer)));
    let (left, total) = countdowns.max().unwrap_or_default();
    let token = Token::row([Token::gauge(left, total, ""), Token::text("lease").bold()]);
    drawing.hold(server.id, token.key("lease"), at);
}

/// Leaves a crown next to the latest leader that has crashed.
fn mark_fallen_leader(drawing: &mut Drawing, cluster: Cluster<'_>, seats: &Seats) {
    let fallen = cluster.servers().filter(|server| server.is_leader() && !cluster.world.is_up(server.id));
    let Some(seat) = fallen.max_by_key(|server| server.term()).map(|server| seats.of(server.id)) else {
        return;
    };
    let Some(at) = seat.tally else { return };
    let mark =
        Token::row([Token::icon(Icon::CROWN).scaled(80), Token::note("was leader")]).color(Color::Gray);
    let half = drawing.size_of(&mark).0 / 2 + 2;
    let x = at.x.clamp(half, 2 * seats.center.x - half + drawing.pick(12, 0));
    drawing.put(mark, (x, at.y + (seat.at.y - at.y).signum() * drawing.pick(11, 6)));
}

/// Names the arc of one follower that has room for it.
fn label_timer(drawing: &mut Drawing, cluster: Cluster<'_>, seats: &Seats) {
    let followers =
        cluster.running().filter(|it| matches!(it.role, Role::Follower { .. }) && !seats.is_crowded);
    let places = followers.filter_map(|server| Some((seats.of(server.id), timer(cluster, server)?)));
    let places = places.filter(|(seat, _)| seat.caption != Side::Above);
    let Some((seat, (left, total))) = places.min_by_key(|(seat, _)| seat.caption != Side::Below) else {
        return;
    };
    let radius = seats.disc / 2 + 9;
    let (direction, align) = if seat.at.x > seats.center.x { (1, Align::Start) } else { (-1, Align::End) };
    let end = seat.at.offset(direction * (radius + drawing.pick(14, 10)), -8);
    let label = Token::note("election\ntimer").align(align);
    if (end.x - seats.center.x).abs() + drawing.size_of(&label).0 + 6 <= seats.center.x + drawing.pick(8, 0) {
        drawing.line(Line::new(end, seat.at.step(end, radius)));
        drawing.put(label, end.offset(direction * 4, 0));
    } else if let Some(at) = seat.tally.filter(|_| cluster.focus != Focus::Membership) {
        let label = Token::row([Token::gauge(left, total, ""), Token::note("timer")]);
        drawing.put(label.color(Color::Gray), at);
    }
}

fn headline(cluster: Cluster<'_>) -> Option<(&'static str, Color)> {
    let Some(breach) = cluster.ghost.breaches().first() else {
        let is_candidate = |server: &Server| matches!(server.role, Role::Candidate { .. });
        let is_split = cluster.running().count() > 2 && cluster.running().all(is_candidate);
        return (is_split && cluster.world.flights().is_empty()).then_some(("split vote", Color::Ink));
    };
    let words = match breach {
        Breach::TwoLeaders { .. } => "two winners",
        Breach::Overwritten { .. } | Breach::Mismatch { .. } | Breach::Different { .. } => "logs conflict",
        Breach::Incomplete { .. } => "commit missing",
        Breach::Apart { .. } => "no overlap",
        Breach::Unexplained { .. } => "wrong result",
    };
    Some((words, Color::Red))
}

fn client(drawing: &Drawing, cluster: Cluster<'_>, seats: &Seats, id: NodeId) -> Actor {
    let size = seats.disc * drawing.pick(85, 90) / 100;
    let actor = Actor::new(id, Silhouette::Person, seats.of(id).at).size((size, size));
    let Some((request, status, color)) = latest_request(cluster, id) else { return actor.faded(true) };
    let status = Token::text(status).bold().color(color);
    if seats.is_crowded {
        return actor.status(status);
    }
    let request = Token::chip(request).style(Style::Outline);
    actor.status(Token::row([request, status]))
}

/// A client's latest request, what became of it, and the color for that.
pub(super) fn latest_request(cluster: Cluster<'_>, id: NodeId) -> Option<(String, String, Color)> {
    let client = cluster.world.node(id).process.client()?;
    let mut operations = cluster.ghost.operations().operations().iter().enumerate();
    let (number, latest) = operations.rfind(|(_, operation)| operation.process == u32::from(id.0))?;
    let response = cluster.events.facts_of(facts::RESPONSE).rfind(|fact| fact.node == id);
    let mut in_flight = cluster.world.flights().iter().filter(|flight| flight.to == id);
    let is_lost = response.is_some_and(|fact| fact.number(0) == u64::from(client.requests.serial()))
        && !in_flight.any(|it| matches!(it.message, Message::Response { .. }));
    let is_stale = latest.kind == Kind::Read
        && cluster.ghost.breach(Property::Linearizability) == Some(Breach::Unexplained { operation: number });
    let (status, color) = match latest.outcome {
        Outcome::Unknown if client.requests.pending().is_none() => ("gave up".to_owned(), Color::Ink),
        Outcome::Unknown if is_lost => ("no reply".to_owned(), Color::Red),
        Outcome::Unknown => ("waiting".to_owned(), Color::Gray),
        Outcome::Saw(value) if is_stale => (format!("stale: {}", value.0), Color::Red),
        Outcome::Mismatch | Outcome::Failed => (outcome_label(latest.outcome), Color::Ink),
        outcome => (outcome_label(outcome), Color::Green),
    };
    Some((operation_label(Operation { key: latest.key, kind: latest.kind }), status, color))
}
