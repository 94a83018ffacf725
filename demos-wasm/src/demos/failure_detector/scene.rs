//! The scene: the evidence that one server has about another, plotted against its timeout.

use super::node::{Detector, Message, Node};
use super::truth::PATIENCES;
use super::{FailureDetector, PAYMENT, SHOP};
use crate::demos::lock::intervals::{intervals, with_network_faults};
use crate::figure::{Demo, Moment};
use crate::scene::{Align, Card, Diagram, Fact, Network, Scene, Text, Timeline, Tone, Track};
use crate::sim::{Action, Change, CommandId, Intervention, NodeId, Trouble, World};

/// The length of the timeline, in milliseconds.
const SPAN: u64 = 1_900;

/// A server sent its heartbeats.
const SENT: &str = "sent";
/// A server restarted its timer for the peer in the first number. The text says why, unless it was a message from that peer.
const HEARD: &str = "heard";
/// A server began to suspect the peer in the first number, or stopped if the text is empty.
const SUSPECTS: &str = "suspects";

pub(super) fn facts(world: &World<Node>, action: Action, change: &Change<Node>) -> Vec<Fact> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let after = &world.node(id).process;
    let mut facts = Vec::new();
    if change.sent.iter().any(|sent| sent.message == Message::Beat) {
        facts.push(Fact::new(SENT, id));
    }
    for peer in world.servers() {
        if before.heard_at(peer) != after.heard_at(peer) {
            let cause = match (&change.envelope, action) {
                (Some(envelope), _) if envelope.from == peer => String::new(),
                (Some(envelope), _) => format!("probe reply via {}", envelope.from),
                (None, Action::Fire(..)) => "local pause".to_owned(),
                (None, _) => "restart".to_owned(),
            };
            facts.push(Fact::new(HEARD, id).with_number(peer.0).with_text(cause));
        }
        let is_suspected = world.is_up(id) && after.suspects().any(|other| other == peer);
        if is_suspected != before.suspects().any(|other| other == peer) {
            let label =
                format!("suspected: {} ms of silence", change.clock.saturating_sub(after.heard_at(peer)));
            facts.push(Fact::new(SUSPECTS, id).with_number(peer.0).with_text(if is_suspected {
                label
            } else {
                String::new()
            }));
        }
    }
    facts
}

pub(super) fn scene(demo: &FailureDetector, moment: &Moment<'_, FailureDetector>) -> Scene {
    let hidden = demo.hidden(moment.world);
    let servers: Vec<NodeId> = moment.world.servers().collect();
    let cards = servers.iter().map(|&id| card(demo, moment, id));
    let (watcher, peer) = focus(moment.world, hidden);
    let mut scene = Scene::new()
        .with(Network::new().tier(cards).link_all(&servers, &servers).keep_messages(0))
        .with(Text::new(format!("Heartbeats (dots) from {peer} to {watcher}")).bold())
        .with(timeline(moment, watcher, peer, hidden));
    if demo.rules.detector == Detector::Timeout && !demo.has_curtain {
        scene = scene.with(trade_off(demo, moment));
    }
    scene.conclusion(conclusion(moment, watcher, peer, hidden))
}

fn suspects(world: &World<Node>, watcher: NodeId, peer: NodeId) -> bool {
    world.is_up(watcher) && world.node(watcher).process.suspects().any(|id| id == peer)
}

/// The watcher and the peer to plot: the shop and Payment, unless only another pair has a suspicion.
fn focus(world: &World<Node>, hidden: Option<NodeId>) -> (NodeId, NodeId) {
    let watchers = world.servers().filter(|&id| Some(id) != hidden);
    let pairs = watchers.flat_map(|watcher| world.servers().map(move |peer| (watcher, peer)));
    let mut pairs = pairs.filter(|&(watcher, peer)| suspects(world, watcher, peer));
    pairs.next().filter(|_| hidden.is_none()).unwrap_or((SHOP, PAYMENT))
}

fn card(demo: &FailureDetector, moment: &Moment<'_, FailureDetector>, id: NodeId) -> Card {
    let suspected: Vec<NodeId> =
        moment.world.servers().filter(|&peer| suspects(moment.world, id, peer)).collect();
    let opinion = match suspected[..] {
        _ if !moment.world.is_up(id) => Text::muted("–"),
        [] => Text::muted("suspects no one"),
        [peer] => Text::new(format!("suspects {peer}")).tone(Tone::Warn),
        _ => Text::new("suspects both").tone(Tone::Warn),
    };
    let card = Card::node(id).text(opinion).min_height(56);
    if demo.has_curtain && id == SHOP { card.button(CommandId::USUAL, "Check Payment") } else { card }
}

fn timeline(
    moment: &Moment<'_, FailureDetector>,
    watcher: NodeId,
    peer: NodeId,
    hidden: Option<NodeId>,
) -> Timeline {
    let (log, now) = (&moment.log, moment.log.now());
    let is_about_pair = |fact: &&Fact| fact.node == watcher && fact.number(0) == u64::from(peer.0);
    let from = now.saturating_sub(SPAN * 9 / 10);
    let mut sent = Track::node(peer, if hidden == Some(peer) { "sent: ?" } else { "sent" }).without_bars();
    for fact in log.facts_of(SENT).rev().take_while(|fact| fact.at.0 >= from) {
        if fact.node == peer && hidden != Some(peer) {
            sent = sent.mark(fact.at.0, Text::muted(""));
        }
    }
    let heard: Vec<&Fact> = log.facts_of(HEARD).filter(is_about_pair).collect();
    let (earlier, visible) = heard.split_at(heard.partition_point(|fact| fact.at.0 < from));
    let node = &moment.world.node(watcher).process;
    let timeout = log.scheduler().clock(watcher).real(node.patience(peer));
    let name = if node.detector() == Detector::Phi { "current timeout" } else { "timeout" };
    let max = (timeout * 8 / 5).max(400);
    let points = sawtooth(earlier.last().map_or(0, |fact| fact.at.0), visible, from, now, max);
    let label = Text::new(format!("{name} {timeout} ms")).tone(Tone::Warn);
    let mut received = Track::node(watcher, "length of silence").plot(points, max, timeout, label);
    for fact in visible {
        received = received.mark(fact.at.0, Text::new(&fact.text).tone(Tone::Info));
    }
    let mut timeline = Timeline::new(from, from + SPAN).messages(|_| false).track(sent).track(received);
    if hidden.is_none() {
        timeline = with_network_faults(timeline, log);
        for event in log
            .interventions()
            .iter()
            .filter(|event| event.what == Intervention::Trouble(peer, watcher, Trouble::Slow))
        {
            timeline = timeline.span(event.at.0, event.at.0, Text::muted("latency changes"));
        }
    }
    for suspicion in intervals(log.facts_of(SUSPECTS).filter(is_about_pair)) {
        let label = Text::new(&suspicion.fact.text).tone(Tone::Bad);
        timeline = timeline.span(suspicion.from, suspicion.to.unwrap_or(now), label);
    }
    timeline
}

/// The time since the last heartbeat, from `from` to `now` and capped at `max`. `last` is the last arrival before `from`.
fn sawtooth(mut last: u64, arrivals: &[&Fact], from: u64, now: u64, max: u64) -> Vec<(u64, u64)> {
    let mut points = vec![(from, from - last)];
    for at in arrivals.iter().map(|fact| fact.at.0).chain([now]) {
        if (from..at).contains(&(last + max)) {
            points.push((last + max, max));
        }
        points.extend([(at, at.saturating_sub(last)), (at, 0)]);
        last = at;
    }
    points.pop();
    points
}

/// How many false alarms each timeout would have raised in this run, on all links.
fn trade_off(demo: &FailureDetector, moment: &Moment<'_, FailureDetector>) -> Diagram {
    let scheduler = moment.log.scheduler();
    // A paused server raises no alarms.
    let clock = |id| if scheduler.is_paused(id) { 0 } else { scheduler.clock(id).read(scheduler.now()) };
    let alarms = PATIENCES.map(|timeout| match timeout == demo.rules.timeout {
        true => moment.ghost.false_alarms,
        false => moment.ghost.alarms_with(timeout, moment.world, &clock),
    });
    let spoken =
        alarms.iter().zip(PATIENCES).map(|(alarms, timeout)| format!("{alarms} with a {timeout} ms timeout"));
    let mut chart =
        Diagram::new(58, format!("False alarms by timeout: {}", spoken.collect::<Vec<_>>().join(", ")));
    chart.text((8, 12), Align::Start, Text::muted("false alarms"));
    chart.text((8, 27), Align::Start, Text::muted("on all links"));
    chart.text((8, 50), Align::Start, Text::muted("with timeout"));
    let most = i64::from(alarms.into_iter().fold(1, u16::max));
    let mut previous = None;
    for ((index, alarms), timeout) in (0..).zip(alarms).zip(PATIENCES) {
        let (x, y) = (136 + 54 * index, 38 - 22 * i64::from(alarms) / most);
        let style = |words: String| match timeout == demo.rules.timeout {
            true => Text::new(words).tone(Tone::Info).bold(),
            false => Text::muted(words),
        };
        if let Some(previous) = previous.replace((x, y)) {
            chart.line(previous, (x, y), Tone::Info, false);
        }
        chart.text((x, y - 10), Align::Center, style(alarms.to_string()));
        chart.text((x, 50), Align::Center, style(format!("{timeout} ms")));
    }
    chart
}

fn conclusion(
    moment: &Moment<'_, FailureDetector>,
    watcher: NodeId,
    peer: NodeId,
    hidden: Option<NodeId>,
) -> Text {
    let scheduler = moment.log.scheduler();
    let is_link_up = scheduler.links().get(peer, watcher).up;
    let (words, tone) = if !suspects(moment.world, watcher, peer) {
        match hidden.is_none() && !is_link_up {
            true => (format!("The link is down, but {peer} is not suspected"), Tone::Neutral),
            false => (format!("{watcher} considers {peer} alive"), Tone::Neutral),
        }
    } else if hidden == Some(peer) {
        (format!("{watcher} suspects {peer}, but can’t see the cause"), Tone::Warn)
    } else if !moment.world.is_up(peer) {
        (format!("Correct suspicion: {peer} has crashed"), Tone::Good)
    } else if scheduler.is_paused(peer) {
        (format!("False alarm: {peer} is only paused"), Tone::Bad)
    } else if !is_link_up {
        (format!("False alarm: {peer} is running, but the link is down"), Tone::Bad)
    } else {
        (format!("False alarm: {peer} is running"), Tone::Bad)
    };
    Text::new(words).tone(tone)
}
