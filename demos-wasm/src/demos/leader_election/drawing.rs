//! Draws the servers, with a crown on each leader, and a timeline that shows when each server acted as leader.

use super::lanes::Lanes;
use super::node::{Algorithm, Message, Node, Role, holder};
use super::{LeaderElection, believers, describe_leaders, lease};
use crate::demos::lock::intervals::{Interval, intervals};
use crate::figure::Moment;
use crate::order::in_order;
use crate::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, Line, Point, Rect, Side, Silhouette, Style, Token, Transit,
};
use crate::scene::{Align, EventLog, Fact, Scene};
use crate::sim::{Action, Change, NodeId, TimerId, World};
use crate::view::geometry::on_ring;

pub(super) type View<'a> = Moment<'a, LeaderElection>;

/// The time without a heartbeat, in milliseconds, after which a follower is considered to have missed one.
const SILENCE: u64 = 130;

/// The kind of fact recorded when a server starts or stops acting as leader. The fact's text is empty if the server
/// stopped.
pub(super) const LEADS: &str = "leads";
/// The kind of fact that tracks split brain. It is recorded at every change of leadership, and its text is empty unless
/// several servers now act as leader.
pub(super) const SPLIT: &str = "split";
/// The kind of fact recorded when the lease expires in the store.
pub(super) const EXPIRED: &str = "expired";
/// The kind of fact recorded for the holder when the store restarts the lease's timer. The fact's text is empty unless
/// the lease is new.
pub(super) const RENEWED: &str = "renewed";
/// The kind of fact recorded when a server gets a new lease while it is still acting as leader.
const REGAINED: &str = "regained";
/// The kind of fact recorded when a timeout causes a server to start an election.
const ELECTION: &str = "election";

pub(super) fn facts(world: &World<Node>, action: Action, change: &Change<Node>) -> Vec<Fact> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let (after, leaders) = (&world.node(id).process, believers(world));
    let is_timeout = matches!(action, Action::Fire(..));
    let was_leader = before.role == Role::Leads && !matches!(action, Action::Restart(_) | Action::Wipe(_));
    let is_leader = leaders.contains(&id);
    let mut facts = Vec::new();
    if was_leader != is_leader {
        facts.push(Fact::new(LEADS, id).with_text(if is_leader { "leader" } else { "" }));
        facts.push(Fact::new(SPLIT, id).with_text(if leaders.len() > 1 { "split brain" } else { "" }));
    }
    if was_leader && is_leader && before.lease != after.lease {
        facts.push(Fact::new(REGAINED, id));
    }
    if is_timeout && holder(&before.store).is_some() {
        facts.push(Fact::new(EXPIRED, id));
    }
    let is_granted = change.sent.iter().any(|sent| matches!(sent.message, Message::Granted(..)));
    if let Some(held) = holder(&after.store).filter(|_| is_granted || matches!(action, Action::Restart(_))) {
        facts.push(Fact::new(RENEWED, held.0).with_text(if holder(&before.store) == Some(held) {
            ""
        } else {
            "new"
        }));
    }
    if is_timeout && (after.role == Role::Asks || (before.role, after.role) == (Role::Follows, Role::Halts)) {
        facts.push(Fact::new(ELECTION, id));
    }
    facts
}

pub(super) fn draw(demo: &LeaderElection, moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(420, 440);
    let leaders = believers(moment.world);
    drawing.describe(describe_leaders(&leaders));
    if demo.algorithm == Algorithm::Lease {
        lease::draw(&mut drawing, moment, demo.servers);
    } else {
        peers(&mut drawing, demo, moment);
        history(&mut drawing, demo, moment);
    }

    // Keep drawing a delivered message only if it explains the servers' current roles.
    let last_change = moment.log.facts_of(LEADS).next_back().map(|fact| fact.step);
    let is_current = |transit: &Transit<'_, Message>| match (transit.fate, transit.message) {
        (Fate::Delivered, _) if !moment.log.is_connected(transit.from, transit.to) => false,
        (Fate::Delivered, Message::Leads) => {
            leaders.contains(&transit.from)
                && moment.world.node(transit.to).process.leader == Some(transit.from)
        }
        (Fate::Delivered, Message::Highest(_)) => {
            leaders.is_empty() && Some(transit.sent_step) >= last_change
        }
        (Fate::Delivered, Message::Elected(leader)) => leaders.contains(leader),
        (Fate::Delivered, _) => false,
        (Fate::Lost, Message::AreYouUp | Message::Halt) => Some(transit.sent_step) >= last_change,
        _ => true,
    };
    drawing.traffic(moment.messages().filter(is_current), demo.servers.into(), |transit| {
        payload(moment, transit)
    });
    drawing.into()
}

/// Draws the servers of the bully or ring algorithm, with their links.
fn peers(drawing: &mut Drawing, demo: &LeaderElection, moment: &View<'_>) {
    let (servers, is_bully) = (|| NodeId::all(demo.servers), demo.algorithm == Algorithm::Bully);
    for id in servers() {
        server(drawing, demo, moment, id);
        if is_bully {
            NodeId::all(id.0).for_each(|other| drawing.wire((other, id)));
        } else {
            drawing.wire((id, NodeId((id.0 + 1) % demo.servers)));
        }
    }
    let rule = if is_bully { "Bully:\nhighest wins" } else { "Ring:\nhighest wins" };
    drawing.put(Token::note(rule).align(Align::Start), drawing.pick((14, 30), (4, 20)));
    for leader in believers(moment.world).into_iter().filter(|_| is_bully) {
        let follows = |id: &NodeId| {
            moment.world.is_up(*id)
                && moment.world.node(*id).process.leader == Some(leader)
                && moment.log.is_connected(*id, leader)
        };
        let group: Vec<NodeId> = servers().filter(|id| *id == leader || follows(id)).collect();
        drawing.outline(&group, leader_color(moment, leader), drawing.pick(12, 8));
    }
    drawing.headline(headline(moment), drawing.pick((705, 36), (310, 18)));
}

/// States the number of leaders.
pub(super) fn headline(moment: &View<'_>) -> Token {
    match believers(moment.world).len() {
        0 => Token::text("no leader"),
        1 => Token::text("1 leader").color(Color::Teal),
        count => Token::text(format!("{count} leaders")).color(Color::Red),
    }
}

/// Returns the color of a leader: teal if it is legitimate, and red if it has a rival or its lease has expired.
pub(super) fn leader_color(moment: &View<'_>, id: NodeId) -> Color {
    let (server, leaders) = (&moment.world.node(id).process, believers(moment.world));
    let is_rightful = match server.algorithm {
        Algorithm::Lease => {
            let held = moment.world.nodes().last().and_then(|store| holder(&store.process.store));
            held == server.lease.map(|lease| (id, lease))
        }
        Algorithm::Bully | Algorithm::Ring => leaders.len() < 2,
    };
    if is_rightful || !leaders.contains(&id) { Color::Teal } else { Color::Red }
}

fn payload(moment: &View<'_>, transit: &Transit<'_, Message>) -> Option<Token> {
    let from_leader = |icon| Token::badge(icon).scaled(125).color(Color::Teal);
    Some(match *transit.message {
        Message::Leads => from_leader(Icon::HEART).message_label("heartbeat"),
        Message::Elected(_) => from_leader(Icon::CROWN),
        Message::AreYouUp => Token::badge(Icon::QUESTION).color(Color::Ink).message_label("election"),
        Message::Up => Token::chip("alive").color(Color::Ink),
        Message::Halt => Token::chip("halt").color(Color::Ink),
        Message::Highest(candidate) => Token::chip(format!("{candidate}?")).color(Color::Ink),
        Message::Granted(_, lease) => Token::chip(format!("lease {lease}")).color(Color::Teal),
        Message::Acquire(_) if moment.world.node(transit.from).process.role == Role::Leads => {
            Token::badge(Icon::CLOCK).color(Color::Teal).message_label("renew")
        }
        Message::Acquire(_) | Message::Taken(_) => return None,
    })
}

fn position(drawing: &Drawing, demo: &LeaderElection, id: NodeId) -> Point {
    let (center, radius) = match demo.servers {
        3 => drawing.pick(((245, 246), (200, 160)), ((180, 168), (148, 110))),
        _ => drawing.pick(((245, 212), (180, 140)), ((180, 144), (134, 92))),
    };
    on_ring(id.index(), demo.servers.into(), center.into(), radius)
}

fn server(drawing: &mut Drawing, demo: &LeaderElection, moment: &View<'_>, id: NodeId) {
    let (server, at) = (&moment.world.node(id).process, position(drawing, demo, id));
    let size = if demo.servers == 3 { drawing.pick(88, 56) } else { drawing.pick(66, 44) };
    let side = if at.y < drawing.pick(200, 130) { Side::Above } else { Side::Below };
    let actor = Actor::new(id, Silhouette::Disc, at).size((size, size)).caption(side);
    let timeout = moment.log.countdown(id, TimerId(0)).filter(|(left, total)| total - left > SILENCE);
    let color = leader_color(moment, id);
    drawing.actor(match (server.role, server.leader) {
        (Role::Leads, _) => {
            actor.color(color).filled(true).icon(Icon::CROWN).status(Token::text("leader").bold())
        }
        (Role::Asks | Role::Halts, _) => actor.dashed(true).status("candidate"),
        (_, Some(_)) if timeout.is_some() => actor.timer(timeout).status("timing out"),
        (_, Some(leader)) => actor.status(format!("follows {leader}")),
        (_, None) => actor.status("waiting"),
    });
}

/// Draws a timeline of the leaders, with the faults and timeouts that caused each change. Only the most recent leaders
/// get a lane.
fn history(drawing: &mut Drawing, demo: &LeaderElection, moment: &View<'_>) {
    let log = &moment.log;
    let (extent, rows, top, bottom): (_, &[i64], _, _) =
        drawing.pick(((540, 850), &[140, 230, 326], 100, 374), ((30, 354), &[360, 406], 334, 434));
    let last_led = |id: &NodeId| log.facts_of(LEADS).rfind(|fact| fact.node == *id).map(|fact| fact.step);
    let by_recency = in_order(NodeId::all(demo.servers), |id| (last_led(id), *id));
    let recent =
        NodeId::all(demo.servers).filter(|id| by_recency[by_recency.len() - rows.len()..].contains(id));
    let mut lanes = Lanes::new(extent, drawing.pick(28, 22), 880, log.now());
    let mut split_labels = Vec::new();
    for split in intervals(log.facts_of(SPLIT)) {
        drawing.describe(format!("Split brain began at {} ms", split.from));
        if let Some(bar) = lanes.interval(0, split.from, split.to) {
            drawing.region(Rect::new(bar.x, top, bar.width, bottom - top), Color::Red, Style::Soft);
            split_labels.push(bar);
        }
    }
    lanes.network_faults(drawing, log, (top, bottom));
    for bar in split_labels {
        let label = Token::text("split brain").bold().color(Color::Red);
        let x = bar.center().x;
        [(x, top - 10), (x + 40, top - 10), (x, top + 10)]
            .into_iter()
            .any(|at| lanes.label(drawing, label.clone(), at));
    }
    for (id, &y) in recent.zip(rows) {
        lanes.label(drawing, Token::text(id.to_string()).bold(), (extent.0 - 18, y));
        drawing.line(Line::new((extent.0, y), (extent.1, y)).faint().arrow());
        lanes.outages(drawing, log, id, y, drawing.pick(26, 21));
        for period in intervals(log.facts_of(LEADS).filter(|fact| fact.node == id)) {
            let Some(rect) = term(drawing, &mut lanes, log, &period, y) else { continue };
            if period.to.is_none() {
                let crown =
                    Token::icon(Icon::CROWN).color(leader_color(moment, id)).scaled(drawing.pick(130, 100));
                lanes.label(drawing, crown, (rect.right() + drawing.pick(22, 15), y));
            }
        }
        for election in log.facts_of(ELECTION).filter(|fact| fact.node == id) {
            let Some(x) = lanes.x(election.at.0) else { continue };
            if lanes.label(drawing, Token::badge(Icon::CLOCK), (x, y)) {
                lanes.label(drawing, Token::note("timeout"), drawing.pick((x, y - 26), (x - 38, y)));
            }
        }
    }
    lanes.label(drawing, Token::note("time"), (extent.1 - 16, rows[0] - 18));
}

/// Draws a server's term as leader as a timeline bar. The bar continues through a pause, because a paused server keeps
/// its role, and is red wherever the lease had expired. Returns the bar's area, or `None` if the bar is out of view.
pub(super) fn term(
    drawing: &mut Drawing,
    lanes: &mut Lanes,
    log: &EventLog<'_>,
    term: &Interval<'_>,
    y: i64,
) -> Option<Rect> {
    let bar = |lanes: &Lanes, from, to| lanes.interval(y, from, to);
    let whole = bar(lanes, term.from, term.to)?;
    let mut parts = Vec::new();
    let (mut since, mut is_valid) = (term.from, true);
    let during = |fact: &&Fact| fact.step > term.fact.step && term.to.is_none_or(|to| fact.at.0 < to);
    for fact in log.facts().iter().filter(during) {
        let is_change = if is_valid {
            fact.kind == EXPIRED
        } else {
            fact.kind == REGAINED && fact.node == term.fact.node
        };
        if is_change {
            parts.push((bar(lanes, since, Some(fact.at.0)), is_valid));
            (since, is_valid) = (fact.at.0, !is_valid);
        }
    }
    parts.push((bar(lanes, since, term.to), is_valid));
    for (rect, is_valid) in parts {
        let (color, label) = if is_valid { (Color::Teal, "leader") } else { (Color::Red, "stale leader") };
        if let Some(rect) = rect {
            lanes.bar(drawing, rect, color, label);
        }
    }
    Some(whole)
}
