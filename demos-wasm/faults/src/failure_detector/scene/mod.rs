//! Draws the three servers above a timeline of the heartbeats that one server receives from another.

pub(super) mod timeline;

use super::ghost::TIMEOUTS;
use super::node::{BEAT, Detector, Message, Node};
use super::{FailureDetector, PAYMENT, SHOP, STOCK};
use demos_engine::figure::{Demo, Moment};
use demos_engine::scene::Scene;
use demos_engine::scene::drawing::{
    Actor, Align, Color, Drawing, Fate, Icon, MessageStyle, Part, Rect, Side, Silhouette, Style, Token,
    Transit,
};
use demos_engine::sim::{NodeId, World};

type View<'a> = Moment<'a, FailureDetector>;

pub(super) fn draw(demo: &FailureDetector, moment: &View<'_>) -> Scene {
    let hidden = demo.hidden(moment.world);
    let (watcher, peer) = focus(moment.world, hidden);
    let mut drawing = moment.drawing().with_height(420, 440);

    // While Payment's state is hidden, the story is about Payment and the shop, unless Inventory affects the outcome.
    let is_third_relevant = !demo.has_curtain
        || demo.rules.detector != Detector::Timeout
        || [watcher, peer].contains(&STOCK)
        || !moment.log.outages(STOCK).is_empty();
    let has_chart = demo.rules.detector == Detector::Timeout && !demo.has_curtain;
    let third = if is_third_relevant { Some(STOCK) } else { drawing.quiet(STOCK) };
    let stock = Part::from(third.map(|id| server(&mut drawing, moment, id, hidden)));
    let [payment, shop] = [PAYMENT, SHOP].map(|id| server(&mut drawing, moment, id, hidden));

    // On a phone, a status can be wider than its server, and would push it away from the edge.
    let servers = Part::row([
        payment.align(drawing.pick(Align::Start, Align::Center), Align::Start),
        stock.align(Align::Center, Align::End),
        shop.align(drawing.pick(Align::End, Align::Center), Align::Start),
    ]);
    let chart = has_chart.then(|| trade_off(&mut drawing, demo, moment));
    let rows = [
        servers
            .evenly()
            .gap(drawing.pick(8, 0))
            .padding(drawing.pick(16, 0), 8)
            .min_size((0, drawing.pick(196, 208))),
        Part::space().named("timeline").grow(1),
    ];
    drawing.arrange(Part::column(rows.into_iter().chain(chart)).gap(0));
    [(PAYMENT, SHOP), (PAYMENT, STOCK), (STOCK, SHOP)].into_iter().for_each(|link| drawing.wire(link));

    if hidden.is_none() && suspects(moment.world, watcher, peer) {
        verdict(&mut drawing, moment, watcher, peer);
    }
    if let Some(area) = drawing.area("timeline") {
        timeline::draw(&mut drawing, moment, area, (watcher, peer), hidden.is_some());
    }
    messages(&mut drawing, moment, (watcher, peer), hidden, is_third_relevant);
    drawing.into()
}

fn suspects(world: &World<Node>, watcher: NodeId, peer: NodeId) -> bool {
    world.is_up(watcher) && world.node(watcher).process.suspects().any(|id| id == peer)
}

/// Returns the pair of servers whose heartbeats are plotted, as watcher and peer. This is the first pair with a
/// suspicion, or the shop and Payment if there is no suspicion or a server is hidden.
fn focus(world: &World<Node>, hidden: Option<NodeId>) -> (NodeId, NodeId) {
    let pairs = world.servers().flat_map(|watcher| world.servers().map(move |peer| (watcher, peer)));
    let mut pairs = pairs.filter(|&(watcher, peer)| suspects(world, watcher, peer));
    pairs.next().filter(|_| hidden.is_none()).unwrap_or((SHOP, PAYMENT))
}

/// A server with its state, labeled with the peers that it suspects. The shop shows its timeout for Payment, and a
/// hidden server shows nothing.
fn server(drawing: &mut Drawing, moment: &View<'_>, id: NodeId, hidden: Option<NodeId>) -> Part {
    let size =
        if id == STOCK { drawing.pick((124, 58), (84, 48)) } else { drawing.pick((186, 104), (102, 116)) };
    let mut actor = Actor::of(id, Silhouette::Server).size(size);
    if hidden == Some(id) {
        drawing.describe(format!("The state of {id} is hidden"));
        return actor.into();
    }
    let suspected: Vec<String> = moment
        .world
        .servers()
        .filter(|peer| suspects(moment.world, id, *peer))
        .map(|peer| peer.to_string())
        .collect();
    if let Some(first) = suspected.first() {
        drawing.describe(format!("{id} suspects {}", suspected.join(" and ")));
        // The shop's suspicion of Payment is drawn inside the shop, so it needs no status label.
        if id != SHOP || suspects(moment.world, id, STOCK) {
            actor = actor.status(format!("suspects {}", if suspected.len() > 1 { "both" } else { first }));
        }
    }

    let (icon, state) = match moment.world.is_up(id) {
        false => (Icon::CROSS, "crashed"),
        true if moment.log.scheduler().is_paused(id) => (Icon::PAUSE, "paused"),
        true => (Icon::HEART, "running"),
    };
    let content = match id {
        STOCK => Token::icon(icon).scaled(80),
        SHOP if moment.world.is_up(id) => {
            let node = &moment.world.node(id).process;
            let silence = moment.log.clock(id).saturating_sub(node.heard_at(PAYMENT));
            let opinion = if suspects(moment.world, id, PAYMENT) { "suspects" } else { "trusts" };
            let seconds = if silence < 10_000 {
                format!("{}.{} s", silence / 1_000, silence / 100 % 10)
            } else {
                "10+ s".to_owned()
            };
            let timer = Token::gauge(silence, node.timeout_for(PAYMENT), seconds);
            let text = Token::text(format!("{opinion}\n{PAYMENT}")).bold();
            let color = if opinion == "trusts" { Color::Gray } else { Color::Gold };
            if drawing.is_wide() {
                Token::row([timer, text]).gap(12)
            } else {
                Token::column([timer, text]).gap(0)
            }
            .color(color)
        }
        _ if state == "running" => Token::column([Token::icon(icon).scaled(150), Token::text(state).bold()]),
        _ => Token::icon(icon).scaled(200),
    };
    actor.holding(content.key("state"))
}

/// Describes the messages. On a hidden server's links, only messages already delivered to other servers are in focus, because
/// a message in flight or a growing inbox would reveal the hidden server's state.
fn messages(
    drawing: &mut Drawing,
    moment: &View<'_>,
    (watcher, peer): (NodeId, NodeId),
    hidden: Option<NodeId>,
    is_third_relevant: bool,
) {
    let is_plotted = |transit: &Transit<'_, Message>| (transit.from, transit.to) == (peer, watcher);
    let is_relevant = |transit: &Transit<'_, Message>| {
        let age = moment.log.now().saturating_sub(transit.sent_at.0);
        match transit.fate {
            _ if hidden == Some(transit.to) || !is_third_relevant && !is_plotted(transit) => false,
            // Hide an unplotted heartbeat that has only just been sent, because its dot would overlap the sender.
            Fate::InFlight(0) if *transit.message == Message::Beat && !is_plotted(transit) => false,
            Fate::Delivered if *transit.message == Message::Beat => is_plotted(transit) && age < BEAT * 3 / 2,
            Fate::Delivered => age < 2 * BEAT,
            _ if hidden == Some(transit.from) => false,
            Fate::Lost => age < 2 * BEAT,
            _ => true,
        }
    };

    let heart = Token::icon(Icon::HEART).scaled(130).message_label("heartbeat").color(drawing.color_of(peer));
    let question = |label| MessageStyle::payload(Token::badge(Icon::QUESTION).message_label(label));
    let reply = |label| MessageStyle::reply(Token::badge(Icon::CHECK).message_label(label)).keep_payload();
    drawing.messages(moment.messages(), 3, |transit| {
        let style = match transit.message {
            Message::Beat if is_plotted(transit) => MessageStyle::reply(heart.clone()),
            Message::Beat => MessageStyle::routine(),
            Message::Ask(_) => question("probe"),
            Message::Ping(_) => question("ping"),
            Message::Pong(_) => reply("reply"),
            Message::Alive(_) => reply("alive"),
        };
        if is_relevant(transit) { style } else { style.in_focus(false) }
    });
}

/// The number of false alarms that each timeout would have raised in this run, across all links.
fn trade_off(drawing: &mut Drawing, demo: &FailureDetector, moment: &View<'_>) -> Part {
    let scheduler = moment.log.scheduler();
    // A paused server raises no alarms, so read its clock as 0 to make its timeouts appear unexpired.
    let clock = |id| if scheduler.is_paused(id) { 0 } else { scheduler.clock(id).read(scheduler.now()) };
    let alarms = TIMEOUTS.map(|timeout| match timeout == demo.rules.timeout {
        true => moment.ghost.false_alarms,
        false => moment.ghost.alarms_with(timeout, moment.world, &clock),
    });
    let spoken =
        alarms.iter().zip(TIMEOUTS).map(|(alarms, timeout)| format!("{alarms} with a {timeout} ms timeout"));
    drawing.describe(format!("False alarms by timeout: {}", spoken.collect::<Vec<_>>().join(", ")));
    let heading =
        Token::note(drawing.pick("false alarms on all\nlinks, by timeout", "false alarms\nby timeout"));
    let most = i64::from(alarms.into_iter().fold(4, u16::max));
    let bars = alarms.into_iter().zip(TIMEOUTS).map(|(alarms, timeout)| {
        let is_current = timeout == demo.rules.timeout;
        let color = if alarms > 0 { Color::Red } else { Color::Gray };
        let style = if is_current { Style::Solid } else { Style::Outline };
        let bar = Token::block(16, (28 * i64::from(alarms) / most).max(2)).style(style);
        let count = Token::row([bar, Token::text(alarms.to_string()).bold()]).color(color);
        let label = Token::note(format!("{timeout} ms"));
        let label = if is_current { label.bold().color(Color::Ink) } else { label };
        Token::column([count.align_parts(Align::End).min_size(0, 28), label]).gap(0)
    });
    Part::row([heading].into_iter().chain(bars)).gap(drawing.pick(48, 8))
}

/// Draws a label that shows whether the plotted suspicion is a real crash or a false alarm.
fn verdict(drawing: &mut Drawing, moment: &View<'_>, watcher: NodeId, peer: NodeId) {
    let scheduler = moment.log.scheduler();
    let (text, color) =
        if moment.world.is_up(peer) { ("false alarm", Color::Red) } else { ("real crash", Color::Ink) };
    if moment.world.is_up(peer) && !scheduler.is_paused(peer) {
        let link = if scheduler.links().get(peer, watcher).up { "" } else { ", but the link is down" };
        drawing.describe(format!("{peer} is running{link}"));
    }
    drawing.describe(text);
    // The label goes beyond the watcher's caption.
    let Some(body) = drawing.area(watcher) else { return };
    let anchor = Rect::new(body.x, body.y, body.width, body.height + drawing.pick(22, 20));
    let label = Token::text(text).bold().scaled(drawing.pick(140, 125)).color(color).key("verdict");
    drawing.label(label, anchor, if watcher == STOCK { Side::Right } else { Side::Below });
    drawing.require("verdict");
}
