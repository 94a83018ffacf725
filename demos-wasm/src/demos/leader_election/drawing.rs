//! Draws the servers, with a crown on each leader, and a timeline that shows when each server acted as leader.

use super::node::{Algorithm, Message, Node, Role, holder};
use super::{LeaderElection, believers, describe_leaders};
use crate::demos::lock::intervals::{Interval, intervals};
use crate::demos::lock::lanes::Lanes;
use crate::figure::Moment;
use crate::order::in_order;
use crate::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, Line, Point, Rect, Side, Silhouette, Style, Token, Transit, Wire,
};
use crate::scene::{Align, EventLog, Fact, Scene};
use crate::sim::{Action, Change, NodeId, TimerId, World};
use crate::view::geometry::on_ring;

type View<'a> = Moment<'a, LeaderElection>;

/// The time without a heartbeat, in milliseconds, after which a follower is considered to have missed one.
const SILENCE: u64 = 130;

/// The kind of fact recorded when a server starts or stops acting as leader. The fact's text is empty if the server
/// stopped.
const LEADS: &str = "leads";
/// The kind of fact that tracks split brain. It is recorded at every change of leadership, and its text is empty unless
/// several servers now act as leader.
const SPLIT: &str = "split";
/// The kind of fact recorded when the lease expires in the store.
const EXPIRED: &str = "expired";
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
    if is_timeout && (after.role == Role::Asks || (before.role, after.role) == (Role::Follows, Role::Halts)) {
        facts.push(Fact::new(ELECTION, id));
    }
    facts
}

pub(super) fn draw(demo: &LeaderElection, moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(420, 440);
    let servers: Vec<NodeId> = NodeId::all(demo.servers).collect();
    let leaders = believers(moment.world);
    drawing.describe(describe_leaders(&leaders));
    for &id in &servers {
        server(&mut drawing, demo, moment, id);
        match demo.algorithm {
            Algorithm::Bully => servers[..id.index()].iter().for_each(|&other| drawing.wire((other, id))),
            Algorithm::Ring => drawing.wire((id, NodeId((id.0 + 1) % demo.servers))),
            Algorithm::Lease => {
                let is_holder = leaders.contains(&id) && leader_color(moment, id) == Color::Teal;
                drawing.wire(Wire::new(id, NodeId(demo.servers)).quiet(!leaders.is_empty() && !is_holder));
            }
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
        shared_data(&mut drawing, demo, moment);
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
    history(&mut drawing, demo, moment);
    let headline = match leaders.len() {
        0 => Token::text("no leader"),
        1 => Token::text("1 leader").color(Color::Teal),
        count => Token::text(format!("{count} leaders")).color(Color::Red),
    };
    let (wide, narrow) =
        if demo.algorithm == Algorithm::Lease { ((780, 28), (62, 274)) } else { ((705, 36), (310, 18)) };
    drawing.headline(headline, drawing.pick(wide, narrow));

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
        // While there are two leaders, hide the followers' lease requests, which would be a distraction.
        (_, Message::Acquire(_)) => leaders.len() < 2 || leaders.contains(&transit.from),
        (_, Message::Taken(_)) => leaders.len() < 2,
        _ => true,
    };
    drawing.traffic(moment.messages().filter(is_current), servers.len(), |transit| {
        Some(payload(moment, transit))
    });
    drawing.into()
}

/// Returns the color of a leader: teal if it is legitimate, and red if it has a rival or its lease has expired.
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

fn payload(moment: &View<'_>, transit: &Transit<'_, Message>) -> Token {
    let from_leader = |icon| Token::badge(icon).scaled(125).color(Color::Teal);
    match *transit.message {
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
        Message::Acquire(_) => Token::chip("free?").color(Color::Gray).style(Style::Outline),
        Message::Taken(_) => Token::chip("taken").color(Color::Gray).style(Style::Outline),
    }
}

fn position(drawing: &Drawing, demo: &LeaderElection, id: NodeId) -> Point {
    if demo.algorithm == Algorithm::Lease {
        let spread = |length: i64| length * i64::from(id.0) / i64::from(demo.servers - 1);
        let margin = if demo.servers == 3 { 48 } else { 32 };
        return drawing.pick((372, margin + spread(2 * (144 - margin))), (48 + spread(264), 166)).into();
    }
    let (center, radius) = match demo.servers {
        3 => drawing.pick(((245, 246), (200, 160)), ((180, 168), (148, 110))),
        _ => drawing.pick(((245, 212), (180, 140)), ((180, 144), (134, 92))),
    };
    on_ring(id.index(), demo.servers.into(), center.into(), radius)
}

fn server(drawing: &mut Drawing, demo: &LeaderElection, moment: &View<'_>, id: NodeId) {
    let (server, at) = (&moment.world.node(id).process, position(drawing, demo, id));
    let is_lease = demo.algorithm == Algorithm::Lease;
    let (size, side) = if is_lease {
        (if demo.servers == 3 { drawing.pick(80, 52) } else { 44 }, drawing.pick(Side::Right, Side::Below))
    } else {
        let size = if demo.servers == 3 { drawing.pick(88, 56) } else { drawing.pick(66, 44) };
        (size, if at.y < drawing.pick(200, 130) { Side::Above } else { Side::Below })
    };
    let actor = Actor::new(id, Silhouette::Disc, at).size((size, size)).caption(side);
    let timeout = moment.log.countdown(id, TimerId(0)).filter(|(left, total)| total - left > SILENCE);
    let color = leader_color(moment, id);
    drawing.actor(match (server.role, server.leader) {
        (Role::Leads, _) => {
            actor.color(color).filled(true).icon(Icon::CROWN).status(Token::text("leader").bold())
        }
        (Role::Asks | Role::Halts, _) => actor.dashed(true).status("candidate"),
        (_, Some(_)) if timeout.is_some() && !is_lease => actor.timer(timeout).status("timing out"),
        (_, Some(_)) if is_lease => actor.faded(true).status(Token::note("standby")),
        (_, Some(leader)) => actor.status(format!("follows {leader}")),
        (_, None) => actor.status("waiting"),
    });
}

/// Draws the data that the lease protects, with an arrow from each server that believes it may write the data. The page's lines
/// are in the colors of the leaders that are running.
fn shared_data(drawing: &mut Drawing, demo: &LeaderElection, moment: &View<'_>) {
    let (leaders, center) = (believers(moment.world), Point::from(drawing.pick((780, 144), (180, 278))));
    let is_paused = |id: NodeId| moment.log.outages(id).last().is_some_and(|outage| outage.to.is_none());
    let writers: Vec<Color> =
        leaders.iter().filter(|id| !is_paused(**id)).map(|id| leader_color(moment, *id)).collect();
    let (label, color) = if writers.len() > 1 {
        (drawing.pick("conflicting writes", "conflicting\nwrites"), Color::Red)
    } else {
        ("shared data", Color::Gray)
    };
    let page = Token::icon(Icon::DOCUMENT).style(Style::Outline).color(color).scaled(drawing.pick(860, 380));
    let area = drawing.put(page.key("shared data"), center);
    drawing.put(
        Token::text(label).bold().color(color),
        drawing.pick((center.x, area.bottom() + 12), (area.right() + 42, center.y)),
    );
    let (unit, height) = drawing.pick((12, 14), (4, 5));
    let line = |(row, split): (usize, i64)| {
        let part = |index: usize, length| {
            let color = writers.iter().cycle().nth(row + index).copied().unwrap_or(Color::Gray);
            Token::block(length * unit, height).color(color)
        };
        Token::row([part(0, split), part(1, 8 - split)]).gap(unit / 3)
    };
    let lines = Token::column([5, 2, 6, 3].into_iter().enumerate().map(line)).gap(unit - 1);
    drawing.put(lines, center.offset(0, 3 * unit / 2));
    for &id in &leaders {
        let (at, color) = (position(drawing, demo, id), leader_color(moment, id));
        let from = drawing.pick(at.offset(116, 0), at.offset(0, 54));
        let to = drawing.pick(
            (area.x + 26, center.y + (at.y - center.y) * 2 / 3),
            (center.x + (at.x - center.x) / 6, area.y),
        );
        // Use a dashed arrow for a paused leader, which can't write until it resumes.
        let arrow = Line::new(from, to).color(color).arrow();
        drawing.line(if is_paused(id) { arrow.dashed() } else { arrow.thick() });
        let Some(lease) = moment.world.node(id).process.lease else { continue };
        let mut label = format!("lease {lease}");
        if color == Color::Red {
            drawing.describe(format!("{id}’s lease {lease} has expired"));
            label += " expired";
        }
        if drawing.pick(true, false) {
            drawing.hold(
                id,
                Token::chip(label).color(color).key(format!("lease {lease}")),
                from.towards(to.into(), 460),
            );
        }
    }
}

fn store(drawing: &mut Drawing, moment: &View<'_>, id: NodeId) {
    let actor = Actor::new(id, Silhouette::Store, drawing.pick((100, 144), (180, 48)));
    let actor = actor.size(drawing.pick((172, 176), (150, 76))).short_name("Lease store");
    let center = drawing.actor(actor.caption(drawing.pick(Side::Below, Side::Right))).center();
    let Some((holder, lease)) = holder(&moment.world.node(id).process.store) else {
        drawing.hold(id, Token::chip("no holder").style(Style::Dashed).color(Color::Gray), center);
        return;
    };
    let (left, total) = moment.log.countdown(id, TimerId(0)).unwrap_or_default();
    let parts = [
        Token::gauge(left, total, drawing.pick(holder.to_string(), String::new()))
            .scaled(drawing.pick(170, 110)),
        Token::chip(drawing.pick(format!("lease {lease}"), format!("lease {lease}: {holder}"))),
    ];
    let record = drawing.pick(Token::column(parts.clone()), Token::row(parts));
    drawing.hold(id, record.gap(8).color(Color::Teal).key(format!("lease {lease}")), center.offset(0, -2));
    drawing.describe(format!("The store has granted lease {lease} to {holder}"));
}

/// Draws a timeline of the leaders, with the faults and timeouts that caused each change. Only the most recent leaders
/// get a lane.
fn history(drawing: &mut Drawing, demo: &LeaderElection, moment: &View<'_>) {
    let log = &moment.log;
    let (extent, rows, top, bottom): (_, &[i64], _, _) = if demo.algorithm == Algorithm::Lease {
        drawing.pick(((52, 864), &[332, 380], 316, 396), ((36, 346), &[362, 406], 346, 420))
    } else {
        drawing.pick(((540, 850), &[140, 230, 326], 100, 374), ((30, 354), &[360, 406], 334, 434))
    };
    let last_led = |id: &NodeId| log.facts_of(LEADS).rfind(|fact| fact.node == *id).map(|fact| fact.step);
    let by_recency = in_order(NodeId::all(demo.servers), |id| (last_led(id), *id));
    let recent =
        NodeId::all(demo.servers).filter(|id| by_recency[by_recency.len() - rows.len()..].contains(id));
    let mut lanes = Lanes::new(extent, drawing.pick(28, 22), 0, log.now());
    let mut split_labels = Vec::new();
    for split in intervals(log.facts_of(SPLIT)) {
        drawing.describe(format!("Split brain began at {} ms", split.from));
        // The lease algorithm needs no shaded region, because the expiry mark and the two crowns already show the split
        // brain.
        let bar = lanes.interval(0, split.from, split.to).filter(|_| demo.algorithm != Algorithm::Lease);
        if let Some(bar) = bar {
            drawing.region(Rect::new(bar.x, top, bar.width, bottom - top), Color::Red, Style::Soft);
            split_labels.push(bar);
        }
    }
    lanes.network_faults(drawing, log, (top, bottom));
    for expiry in log.facts_of(EXPIRED) {
        lanes.instant(drawing, expiry.at.0, "lease expires", (top, bottom));
    }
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
fn term(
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
