//! Draws the servers, the clients, and the wires between them.

use super::seats::{Seats, Shape};
use super::tally::{Kind as TallyKind, Tally};
use super::{Cluster, Focus, facts, members, tokens};
use crate::check::linearizability::{Kind, Outcome};
use crate::demos::raft::figures::ELECTION;
use crate::demos::raft::log::Term;
use crate::demos::raft::member::{Member, Timer};
use crate::demos::raft::message::Message;
use crate::demos::raft::safety::{Breach, Property};
use crate::demos::raft::server::{Role, Server};
use crate::demos::raft::store::Operation;
use crate::demos::raft::view::{operation_label, outcome_label, role};
use crate::scene::drawing::{Actor, Color, Drawing, Icon, Line, Side, Silhouette, Style, Token, Wire};
use crate::sim::NodeId;
use crate::sim::world::place_of;

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, seats: &Seats) {
    for id in cluster.world.ids() {
        let actor = match cluster.server(id) {
            Some(it) => server(drawing, cluster, seats, it),
            None => client(cluster, seats, id).caption(seats.of(id).caption),
        };
        drawing.actor(actor);
    }
    wires(drawing, cluster);
    for server in cluster.servers() {
        if cluster.world.is_up(server.id) {
            trace(drawing, cluster, seats, server);
        } else if server.is_leader()
            && seats.disc > 40
            && (cluster.focus == Focus::Elections
                || cluster.leader().is_none() && !cluster.is_deposed(server))
        {
            let crown = Token::badge(Icon::CROWN).color(Color::Gray).scaled(110);
            drawing.put(crown, seats.corner(server.id));
            if seats.shape == Shape::Pentagon {
                let seat = seats.of(server.id);
                let (dx, dy) = match seat.caption {
                    Side::Above => (0, -77),
                    Side::Below => (0, -60),
                    _ => (-96, 0),
                };
                drawing.put(Token::text("old leader").bold().color(Color::Gray), seat.at.offset(dx, dy));
            }
        }
    }
}

/// Returns a short name for the server's role, such as `old leader`.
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

/// Returns the time left on a server's election timer and the maximum election timeout. Every timer arc is scaled to
/// the same maximum, so the shortest arc expires first.
pub(super) fn timer(cluster: Cluster<'_>, server: &Server) -> Option<(u64, u64)> {
    let (left, _) = cluster.events.countdown(server.id, ELECTION)?;
    Some((left, *server.config.election_timeout.end()))
}

/// Returns the color of a server and its timer. While the scene shows votes, a follower has the color of its term, and
/// the follower that will time out first has the color of the next term.
pub(super) fn color(cluster: Cluster<'_>, server: &Server) -> Color {
    let (own, color) = (timer(cluster, server), role_color(cluster, server));
    if color != Color::Ink || own.is_none() || !cluster.is_about_votes() {
        return color;
    }
    let is_next = is_waiting(cluster) && own == cluster.running().filter_map(|it| timer(cluster, it)).min();
    tokens::term_color(Term(server.term().0 + u32::from(is_next)))
}

fn server(drawing: &Drawing, cluster: Cluster<'_>, seats: &Seats, server: &Server) -> Actor {
    let (seat, is_up) = (seats.of(server.id), cluster.world.is_up(server.id));
    // Show timers whenever there is no leader, and always in the election demo.
    let is_timed = cluster.focus == Focus::Elections || cluster.leader().is_none();
    let timer = timer(cluster, server).filter(|_| is_timed);
    let is_follower = matches!(server.role, Role::Follower { .. });
    let color = color(cluster, server);
    let color = if color == Color::Ink && timer.is_some() { Color::Gray } else { color };
    // A leader has no timer arc around it, so its disc can be larger.
    let size = seats.disc + if server.is_leader() && is_up { drawing.pick(12, 8) } else { 0 };
    let actor = Actor::new(server.id, Silhouette::Disc, seat.at)
        .size((size, size))
        .color(color)
        .filled(
            server.is_leader() || matches!(server.role, Role::Candidate { .. }) && cluster.is_about_votes(),
        )
        // Fade the disc, so that its outline doesn't compete with the timer arc.
        .faded(is_follower && timer.is_some())
        .timer(timer);
    let actor = if server.is_leader() { actor.icon(Icon::CROWN) } else { actor };
    let mut words = caption(cluster, seats, server);
    // On a phone, a caption has no room for a long role name and the term.
    let is_long = seat.caption == Side::Above && role_name(cluster, server) != "leader";
    if drawing.pick(false, words.len() > 1 && is_long) {
        words.remove(0);
    }
    // A second line beside the top server would reach the wire to its neighbor.
    let is_beside = drawing.pick(seat.caption == Side::Right, false);
    let is_row = (seat.caption == Side::Below || is_beside) && !seats.is_crowded
        || seats.shape == Shape::Pentagon
        || seats.shape == Shape::Hexagon && server.id.0 == 0;
    if words.len() > 1 && is_row {
        words = vec![Token::row(words).gap(6)];
    }
    // The top server has room to name the arcs.
    if words.is_empty() && timer.is_some() && is_up && is_beside && seats.shape == Shape::Pentagon {
        words.push(Token::note("election timer"));
    }
    words.into_iter().fold(actor.caption(seat.caption), Actor::status)
}

/// Returns whether the scene shows an election in which all running servers are followers, waiting for an election
/// timer to expire.
fn is_waiting(cluster: Cluster<'_>) -> bool {
    cluster.is_about_votes() && cluster.running().all(|it| matches!(it.role, Role::Follower { .. }))
}

/// Returns the caption for a server, such as its role and term. An ordinary follower has no caption.
fn caption(cluster: Cluster<'_>, seats: &Seats, server: &Server) -> Vec<Token> {
    let term = Token::text(format!("term {}", server.term())).color(tokens::term_color(server.term()));
    let name = role_name(cluster, server);
    let role = Token::text(name).bold();
    match server.role {
        Role::Follower { .. } if is_waiting(cluster) => Vec::new(),
        Role::Follower { .. } => {
            let mut latest = cluster.events.facts().iter().rev().take_while(|it| it.kind != facts::ELECTED);
            if !seats.is_crowded && latest.any(|it| it.kind == facts::STEPPED_DOWN && it.node == server.id) {
                let is_beside = seats.of(server.id).caption == Side::Right;
                return vec![Token::text(if is_beside { "stepped\ndown" } else { "stepped down" }).bold()];
            }
            let is_alone = cluster.servers().all(|it| it.id == server.id || it.term() != server.term());
            if is_alone { vec![term] } else { Vec::new() }
        }
        _ if cluster.is_split() => Vec::new(),
        _ if server.holds_lease() && seats.is_crowded => vec![lease(cluster, server)],
        _ if server.holds_lease() => vec![lease(cluster, server), term],
        _ if seats.is_crowded && !(seats.shape == Shape::Hexagon && name == "leader") => vec![term],
        Role::PreCandidate { .. } => vec![role],
        _ => vec![role, term],
    }
}

/// Draws the network links. A link is visible if a client, leader or candidate uses it. In a small cluster with no
/// leader or candidate, all links between running members are visible.
fn wires(drawing: &mut Drawing, cluster: Cluster<'_>) {
    let is_active = |server: &Server| !matches!(server.role, Role::Follower { .. });
    let is_idle = cluster.servers().count() <= 5 && !cluster.servers().any(is_active);
    // The arrows of the votes that have just won an election stand out more without the other links.
    let is_won = cluster.is_about_votes() && Tally::focal(cluster).is_some_and(|it| it.is_fresh(cluster));
    let uses = |from: NodeId, to: NodeId| match &cluster.world.node(from).process {
        Member::Client(client) => client.leader == to && client.requests.serial() > 0,
        Member::Server(server) => {
            (is_idle || is_active(server))
                && cluster.world.is_up(from)
                && cluster.world.is_up(to)
                && server.configuration.members().has(to)
        }
    };
    for a in cluster.world.servers() {
        for b in cluster.world.ids().filter(|b| *b > a) {
            drawing.wire(Wire::new(a, b).quiet(is_won || !uses(a, b) && !uses(b, a)));
        }
    }
}

/// Draws the votes or acknowledgments that a server has received as arrows that converge on it.
fn trace(drawing: &mut Drawing, cluster: Cluster<'_>, seats: &Seats, server: &Server) {
    let Some(tally) = Tally::of(cluster, server) else {
        return;
    };
    let is_election = tally.kind == TallyKind::Votes;
    let is_current = tally.is_fresh(cluster) || is_election && !tally.has_succeeded();
    let is_rival = is_election && role_color(cluster, server) == Color::Red;
    if !is_rival && (!is_current || cluster.is_deposed(server) || !cluster.ghost.breaches().is_empty()) {
        return;
    }
    let (to, scale) = (seats.of(server.id).at, tokens::scale(cluster));
    let color = if is_election { tokens::term_color(server.term()) } else { Color::Green };
    for member in tally.members.without(server.id).iter() {
        if !cluster.events.is_connected(member, server.id) {
            continue;
        }
        let (from, margin) = (seats.of(member).at, seats.disc / 2 + drawing.pick(12, 10));
        let (start, tip) = (from.step(to, margin), to.step(from, margin + 2));
        let token = tally.token(member).scaled(scale).key(format!("trace {member} {}", server.id));
        let gap = drawing.size_of(&token).0 / 2 + 3;
        if start.distance(tip) < 2 * gap + 8 {
            drawing.line(Line::new(start, tip).color(color).arrow());
            continue;
        }
        let at = start.towards(tip, 440);
        let line = |from, to| if is_election { Line::new(from, to).thick() } else { Line::new(from, to) };
        drawing.line(line(start, at.step(start, gap)).color(color));
        drawing.line(line(at.step(tip, gap), tip).color(color).arrow());
        drawing.put(token, at);
    }
}

fn lease(cluster: Cluster<'_>, server: &Server) -> Token {
    let timers = server.leader().into_iter().flat_map(|it| it.leases.0).zip([Timer::Lease, Timer::NextLease]);
    let confirmed = timers.filter(|(round, _)| round.is_some_and(|round| round <= server.confirmed_round()));
    let countdowns =
        confirmed.filter_map(|(_, timer)| cluster.events.countdown(server.id, place_of::<Member>(timer)));
    let (left, total) = countdowns.max().unwrap_or_default();
    Token::row([Token::gauge(left, total, "").scaled(85), Token::text("lease").bold()])
}

fn client(cluster: Cluster<'_>, seats: &Seats, id: NodeId) -> Actor {
    let size = seats.disc * 80 / 100;
    let actor = Actor::new(id, Silhouette::Person, seats.of(id).at).size((size, size));
    let Some((request, status, color)) = latest_request(cluster, id) else { return actor.faded(true) };
    let status = Token::text(status).bold().color(color);
    // Omit the request if space is tight. Also omit it if there is only one client, because the request is then already
    // clear from the messages and logs.
    if seats.is_crowded || seats.count() == cluster.servers().count() + 1 {
        return actor.status(status);
    }
    let request = Token::chip(request).style(Style::Outline);
    actor.status(Token::row([request, status]))
}

/// Returns a client's latest request, the request's status, and the color of that status.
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
