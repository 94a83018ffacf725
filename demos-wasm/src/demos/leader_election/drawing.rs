//! The drawing: the servers with their crowns, beside lanes that show who acted as leader when.

use super::node::{Algorithm, Message, Node, Role, holder};
use super::{LeaderElection, believers, told};
use crate::demos::lock::intervals::{Interval, intervals};
use crate::demos::lock::lanes::Lanes;
use crate::figure::Moment;
use crate::order::in_order;
use crate::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, Point, Rect, Side, Silhouette, Style, Token, Transit,
};
use crate::scene::{Align, EventLog, Fact, Scene};
use crate::sim::{Action, Change, NodeId, TimerId, World};
use crate::view::geometry::on_ring;

type View<'a> = Moment<'a, LeaderElection>;

/// How many servers have a lane: those that led most recently.
const LANES: usize = 3;
/// A silence this long, in milliseconds, means that a follower has missed a heartbeat.
const SILENCE: u64 = 130;

/// A server began to act as leader, or stopped if the text is empty.
const LEADS: &str = "leads";
/// Several servers began to act as leader, or no longer do if the text is empty.
const SPLIT: &str = "split";
/// The lease expired in the store.
const EXPIRED: &str = "expired";
/// A server got a new lease while it was acting as leader.
const REGAINED: &str = "regained";
/// A server started an election.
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
    if is_timeout && (after.role == Role::Asks || (before.role, after.role) == (Role::Follows, Role::Halts)) {
        facts.push(Fact::new(ELECTION, id));
    }
    facts
}

pub(super) fn draw(demo: &LeaderElection, moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(420, 440);
    let servers: Vec<NodeId> = NodeId::all(demo.servers).collect();
    let leaders = believers(moment.world);
    drawing.describe(told(&leaders));
    for &id in &servers {
        server(&mut drawing, demo, moment, id);
        match demo.algorithm {
            Algorithm::Bully => servers[..id.index()].iter().for_each(|&other| drawing.wire((other, id))),
            Algorithm::Ring => drawing.wire((id, NodeId((id.0 + 1) % demo.servers))),
            Algorithm::Lease => drawing.wire((id, NodeId(demo.servers))),
        }
    }
    let rule = match demo.algorithm {
        Algorithm::Bully => "Bully:\nhighest wins",
        Algorithm::Ring => "Ring:\nhighest wins",
        Algorithm::Lease => "",
    };
    drawing.put(Token::note(rule).align(Align::Start), drawing.pick((14, 30), (4, 20)));
    if demo.algorithm == Algorithm::Lease {
        store(&mut drawing, moment, NodeId(demo.servers));
    }
    if demo.algorithm == Algorithm::Bully {
        for &leader in &leaders {
            let follows = |id: &NodeId| {
                moment.world.is_up(*id)
                    && moment.world.node(*id).process.leader == Some(leader)
                    && moment.log.is_connected(*id, leader)
            };
            let followers = servers.iter().copied().filter(|id| *id == leader || follows(id));
            drawing.outline(
                &followers.collect::<Vec<_>>(),
                leader_color(moment, leader),
                drawing.pick(12, 8),
            );
        }
    }
    history(&mut drawing, moment, &servers);
    let headline = match leaders.len() {
        0 => Token::text("no leader"),
        1 => Token::text("1 leader").color(Color::Teal),
        count => Token::text(format!("{count} leaders")).color(Color::Red),
    };
    let narrow = if demo.algorithm == Algorithm::Lease { (52, 250) } else { (310, 18) };
    drawing.headline(headline, drawing.pick((705, 36), narrow));

    // Only the messages that explain the current roles remain as arrows.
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
    drawing.traffic(moment.messages().filter(is_current), servers.len(), |transit| payload(moment, transit));
    drawing.into()
}

/// Teal for a rightful leader, and red for one that has a rival or whose lease is over.
fn leader_color(moment: &View<'_>, id: NodeId) -> Color {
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
    match *transit.message {
        Message::Leads => Some(from_leader(Icon::HEART).message_label("heartbeat")),
        Message::Elected(_) => Some(from_leader(Icon::CROWN)),
        Message::AreYouUp => Some(Token::badge(Icon::QUESTION).color(Color::Ink).message_label("election")),
        Message::Up => Some(Token::chip("alive").color(Color::Ink)),
        Message::Halt => Some(Token::chip("halt").color(Color::Ink)),
        Message::Highest(candidate) => Some(Token::chip(format!("{candidate}?")).color(Color::Ink)),
        Message::Granted(_, lease) => Some(Token::chip(format!("lease {lease}")).color(Color::Teal)),
        Message::Acquire(_) if moment.world.node(transit.from).process.role == Role::Leads => {
            Some(Token::badge(Icon::CLOCK).color(Color::Teal).message_label("renew"))
        }
        Message::Acquire(_) | Message::Taken(_) => None,
    }
}

fn position(drawing: &Drawing, demo: &LeaderElection, id: NodeId) -> Point {
    if demo.algorithm == Algorithm::Lease {
        let (left, width, y) = drawing.pick((70, 360, 84), (42, 276, 58));
        return (left + width * i64::from(id.0) / i64::from(demo.servers - 1), y).into();
    }
    let (center, radius) = match demo.servers {
        3 => drawing.pick(((245, 246), (200, 160)), ((180, 168), (148, 110))),
        _ => drawing.pick(((245, 212), (180, 140)), ((180, 144), (134, 92))),
    };
    on_ring(id.index(), demo.servers.into(), center.into(), radius)
}

fn server(drawing: &mut Drawing, demo: &LeaderElection, moment: &View<'_>, id: NodeId) {
    let (server, at) = (&moment.world.node(id).process, position(drawing, demo, id));
    let size = if demo.servers == 3 { drawing.pick(88, 56) } else { drawing.pick(66, 44) };
    let is_lease = demo.algorithm == Algorithm::Lease;
    let side = if is_lease || at.y < drawing.pick(200, 130) { Side::Above } else { Side::Below };
    let actor = Actor::new(id, Silhouette::Disc, at).size((size, size)).caption(side);
    let timeout = moment.log.countdown(id, TimerId(0)).filter(|(left, total)| total - left > SILENCE);
    let color = leader_color(moment, id);
    drawing.actor(match (server.role, server.leader) {
        (Role::Leads, _) => {
            actor.color(color).filled(true).icon(Icon::CROWN).status(Token::text("leader").bold())
        }
        (Role::Asks | Role::Halts, _) => actor.dashed(true).status("candidate"),
        (_, Some(_)) if timeout.is_some() && !is_lease => actor.timer(timeout).status("timing out"),
        (_, Some(leader)) => actor.status(format!("follows {leader}")),
        (_, None) => actor.status("waiting"),
    });
    if let Some(lease) = server.lease.filter(|_| server.role == Role::Leads && moment.world.is_up(id)) {
        let chip = Token::chip(format!("lease {lease}")).color(color);
        let below = at.offset(0, size / 2 + drawing.pick(24, 18));
        if color == Color::Red {
            let rect = drawing.hold(id, chip.style(Style::Dashed), below);
            drawing.put(Token::text("expired").bold().color(color), (at.x, rect.bottom() + 11));
            drawing.describe(format!("{id}’s lease {lease} has expired"));
        } else {
            drawing.hold(id, chip, below);
        }
    }
}

fn store(drawing: &mut Drawing, moment: &View<'_>, id: NodeId) {
    let actor = Actor::new(id, Silhouette::Store, drawing.pick((250, 352), (180, 244)));
    let actor = actor.size(drawing.pick((230, 112), (150, 80))).short_name(format!("Lease store ({id})"));
    let center = drawing.actor(actor.caption(Side::Right)).center();
    let Some((holder, lease)) = holder(&moment.world.node(id).process.store) else {
        drawing.hold(id, Token::chip("no holder").style(Style::Dashed).color(Color::Gray), center);
        return;
    };
    let (left, total) = moment.log.countdown(id, TimerId(0)).unwrap_or_default();
    let lines = [Token::chip(format!("lease {lease}: {holder}")), Token::note(format!("{left} ms left"))];
    let record = Token::row([Token::gauge(left, total, "").scaled(160), Token::column(lines).gap(1)]);
    drawing.hold(id, record.gap(8).color(Color::Teal).key(format!("lease {lease}")), center);
    drawing.describe(format!("The store has granted lease {lease} to {holder}"));
}

/// Who acted as leader when, and the faults and timeouts that led to it.
fn history(drawing: &mut Drawing, moment: &View<'_>, servers: &[NodeId]) {
    let log = &moment.log;
    let last_led = |id: &NodeId| log.facts_of(LEADS).rfind(|fact| fact.node == *id).map(|fact| fact.step);
    let by_recency = in_order(servers.iter().copied(), |id| (last_led(id), *id));
    let recent = servers.iter().filter(|id| by_recency[servers.len() - LANES..].contains(id));
    let mut lanes = Lanes::new(drawing.pick((540, 868), (30, 354)), drawing.pick(76, 22), 0, log.now());
    let (rows, top, bottom) = drawing.pick(([140, 230, 326], 100, 374), ([334, 367, 400], 316, 418));
    for split in intervals(log.facts_of(SPLIT)) {
        let Some(bar) = lanes.interval(0, split.from, split.to) else { continue };
        drawing.region(Rect::new(bar.x, top, bar.width, bottom - top), Color::Red, Style::Outline);
        let label = Token::text("split brain").bold().color(Color::Red);
        lanes.label(drawing, label, (bar.center().x, bottom + drawing.pick(16, 11)));
        drawing.describe(format!("Split brain began at {} ms", split.from));
    }
    lanes.network_faults(drawing, log, (top, bottom));
    for expiry in log.facts_of(EXPIRED) {
        lanes.instant(drawing, expiry.at.0, "lease expires", (top, bottom));
    }
    for (&id, y) in recent.zip(rows) {
        for (rect, name) in lanes.lane(drawing, log, id, y) {
            let icon = if name == "paused" { Icon::PAUSE } else { Icon::CROSS };
            let parts = [Token::icon(icon).scaled(75), Token::text(name).bold()];
            let label = Token::row(parts).gap(2).color(Color::Ink);
            let place = Rect::new(rect.x, rect.y, rect.width, drawing.pick(28, 18));
            lanes.label_inside(drawing, label, place);
        }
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
                lanes.label(drawing, Token::note("timeout"), drawing.pick((x, y - 32), (x - 38, y)));
            }
        }
    }
    lanes.label(drawing, Token::note("time"), (drawing.pick(850, 340), bottom + drawing.pick(16, 11)));
}

/// Draws the bar of a term as leader, which is red wherever the leader's lease had expired. Returns its area, if it is visible.
fn term(
    drawing: &mut Drawing,
    lanes: &mut Lanes,
    log: &EventLog<'_>,
    term: &Interval<'_>,
    y: i64,
) -> Option<Rect> {
    // The bar is thinner than its lane, so that a pause shows around it.
    let has_room = drawing.pick(true, log.outages(term.fact.node).is_empty());
    let (top, height) = if has_room { drawing.pick((y - 15, 34), (y - 11, 22)) } else { (y + 2, 11) };
    let bar = |lanes: &Lanes, from, to| {
        lanes.interval(y, from, to).map(|rect| Rect::new(rect.x, top, rect.width, height))
    };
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
        let (color, label) = if is_valid { (Color::Teal, "leader") } else { (Color::Red, "no lease") };
        match rect {
            Some(rect) if has_room => lanes.bar(drawing, rect, color, label),
            Some(rect) => drawing.region(rect, color, Style::Solid),
            None => {}
        }
    }
    Some(whole)
}
