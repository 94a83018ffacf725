//! The scene: Ann's order, the coordinator's votes and decision, and each participant's data and lock.

use demos_engine::prelude::*;
use demos_engine::scene::OutageKind;
use demos_engine::scene::drawing::{Actor, Color, Drawing, Fate, Icon, Side, Silhouette, Style, Token};

use crate::TwoPhaseCommitDemo;
use crate::node::{CHECKOUT, Message, PARTICIPANTS, PAYMENT, State, nodes_in};

type View<'a> = Moment<'a, TwoPhaseCommitDemo>;

const LAMP: Icon = Icon::filled("lamp", "M7.5 1h9l4.5 12h-7.8v7H18v3H6v-3h4.8v-7H3z");
const OPEN_LOCK: Icon =
    Icon::filled("open lock", "M1 11h11V6a5.5 5.5 0 0 1 11 0v3h-3V6a2.5 2.5 0 0 0-5 0v5h2v12H1z");

pub fn scene(moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(420, 440);
    coordinator(&mut drawing, moment);
    for id in PARTICIPANTS {
        participant(&mut drawing, moment, id);
        drawing.wire((CHECKOUT, id));
    }
    drawing.traffic(moment.messages(), 2, |transit| Some(token(*transit.message)));
    if let Some(outcome) = outcome(moment) {
        drawing.headline(outcome.scaled(drawing.pick(130, 100)), drawing.pick((460, 206), (180, 262)));
    }
    drawing.into()
}

/// The token for a message. The same token is used on a wire and in the node that stores the message.
fn token(message: Message) -> Token {
    match message {
        Message::Prepare => Token::chip("prepare").message_label("phase 1"),
        Message::Yes => Token::chip("yes"),
        Message::No => Token::chip("no").style(Style::Outline),
        Message::Commit => Token::chip("commit").color(Color::Green).message_label("phase 2"),
        Message::Abort => Token::chip("abort").color(Color::Ink).message_label("phase 2"),
        Message::Query => Token::chip("decision?").style(Style::Outline),
    }
    .scaled(120)
}

fn unknown() -> Token {
    Token::chip("?").scaled(120).style(Style::Dashed).color(Color::Gray).min_size(48, 0)
}

fn decision(state: Option<State>) -> Token {
    match state {
        Some(State::Committed) => token(Message::Commit),
        Some(State::Aborted) => token(Message::Abort),
        _ => unknown(),
    }
}

fn coordinator(drawing: &mut Drawing, moment: &View<'_>) {
    let node = &moment.world.node(CHECKOUT).process;
    let actor = Actor::new(CHECKOUT, Silhouette::Server, drawing.pick((146, 216), (180, 92)));
    let has_restarted = moment.log.outages(CHECKOUT).iter().any(|outage| outage.kind == OutageKind::Crashed);
    let role = if has_restarted { "coordinator, restarted after a crash" } else { "coordinator" };
    drawing.actor(actor.size(drawing.pick((272, 360), (340, 136))).caption(Side::Above).status(role));
    let order =
        [Token::icon(LAMP).scaled(290).color(Color::Purple), Token::text("Ann’s order\n1 lamp, €30").bold()];
    let order = drawing.pick(Token::row(order.clone()).scaled(120), Token::column(order));
    drawing.put(order, drawing.pick((146, 124), (60, 104)));

    drawing.put(Token::note("1. votes"), drawing.pick((146, 190), (172, 66)));
    for (id, row) in PARTICIPANTS.into_iter().zip([0, 1]) {
        let mut ended = moment.messages().filter(|transit| !matches!(transit.fate, Fate::InFlight(_)));
        // A crashed node's memory is gone, although `process` still shows it.
        let is_counted = moment.world.is_up(CHECKOUT) && node.yes_votes.contains(&id);
        let vote = match ended.find(|transit| transit.from == id && *transit.message != Message::Query) {
            _ if is_counted => token(Message::Yes),
            Some(transit) if (*transit.message, transit.fate) == (Message::No, Fate::Delivered) => {
                token(Message::No)
            }
            Some(_) => Token::chip("lost").scaled(110).style(Style::Dashed),
            None => unknown(),
        };
        let slot = Token::row([Token::text(id.to_string()).bold().min_size(drawing.pick(80, 58), 0), vote]);
        let at = drawing.pick((146, 224 + 44 * row), (172, 96 + 36 * row));
        drawing.hold(CHECKOUT, slot.color(drawing.color_of(id)).scaled(drawing.pick(115, 100)), at);
    }
    drawing.put(Token::note("2. decision"), drawing.pick((146, 316), (296, 66)));
    drawing.hold(CHECKOUT, decision(node.state()).scaled(130), drawing.pick((146, 356), (296, 112)));
}

fn participant(drawing: &mut Drawing, moment: &View<'_>, id: NodeId) {
    let node = &moment.world.node(id).process;
    let (wide, narrow) = if id == PAYMENT { ((738, 96), (90, 350)) } else { ((738, 306), (270, 350)) };
    let actor = Actor::new(id, Silhouette::Store, drawing.pick(wide, narrow));
    let center = drawing.actor(actor.size(drawing.pick((272, 180), (172, 136)))).center();

    // The order's change is tentative until the participant commits it.
    let unit = if id == PAYMENT { "€" } else { "×" };
    let amount = Token::text(format!("{unit}{}", node.disk.amount)).bold().scaled(200);
    let lamp = (id != PAYMENT).then(|| Token::icon(LAMP).scaled(190));
    let change = Token::chip(format!("−{}{}", if id == PAYMENT { unit } else { "" }, node.cost)).scaled(140);
    let change = node.state().map(|state| match state {
        State::Committed => change.color(Color::Green),
        State::Aborted => change.style(Style::Dashed).color(Color::Gray).struck(),
        _ => change.style(Style::Dashed),
    });
    let data = Token::column([Token::row(lamp.into_iter().chain([amount]))].into_iter().chain(change));
    drawing.hold(id, data.key("data"), center.offset(drawing.pick(-60, -42), -4));

    let time_of = |kind| moment.log.facts_of(kind).find(|fact| fact.node == id).map(|fact| fact.at.0);
    let held =
        time_of("locked").map(|start| duration(time_of("unlocked").unwrap_or(moment.log.now()) - start));
    let (icon, label, color) = match held {
        Some(held) if node.state() == Some(State::Prepared) => (
            Icon::LOCK,
            format!("locked\n{held}"),
            if is_blocked(moment, id) { Color::Red } else { Color::Ink },
        ),
        Some(held) => (OPEN_LOCK, format!("was locked\n{held}"), Color::Gray),
        None => (OPEN_LOCK, "unlocked".to_owned(), Color::Gray),
    };
    let lock = Token::column([Token::icon(icon).scaled(290), Token::text(label).bold()]).color(color);
    drawing.hold(id, lock.gap(0).key("lock"), center.offset(drawing.pick(66, 44), -4));
}

fn is_blocked(moment: &View<'_>, id: NodeId) -> bool {
    nodes_in(moment.world, State::Prepared).contains(&id)
        && !(moment.world.is_up(CHECKOUT) && moment.log.is_connected(id, CHECKOUT))
}

fn outcome(moment: &View<'_>) -> Option<Token> {
    let [committed, aborted] = [State::Committed, State::Aborted].map(|state| nodes_in(moment.world, state));
    if !committed.is_empty() && !aborted.is_empty() {
        Some(Token::text("not atomic").color(Color::Red))
    } else {
        PARTICIPANTS
            .into_iter()
            .any(|id| is_blocked(moment, id))
            .then(|| Token::text("blocked").color(Color::Red))
    }
}
