//! The scene: the coordinator's votes and decision, and each participant's data and lock.

use demos_engine::prelude::*;
use demos_engine::scene::OutageKind;
use demos_engine::scene::drawing::{Actor, Color, Drawing, Icon, Side, Silhouette, Style, Token};

use crate::TwoPhaseCommitDemo;
use crate::node::{CHECKOUT, Message, PARTICIPANTS, PAYMENT, State, nodes_in};

type View<'a> = Moment<'a, TwoPhaseCommitDemo>;

const LAMP: Icon = Icon::filled("lamp", "M7.5 1h9l4.5 12h-7.8v7H18v3H6v-3h4.8v-7H3z");

pub fn scene(moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(420, 440);
    coordinator(&mut drawing, moment);
    for id in PARTICIPANTS {
        participant(&mut drawing, moment, id);
        drawing.wire((CHECKOUT, id));
    }
    drawing.traffic(moment.messages(), 2, |transit| Some(token(*transit.message)));
    if let Some(outcome) = outcome(moment) {
        drawing.headline(outcome, drawing.pick((490, 204), (180, 262)));
    }
    drawing.into()
}

/// A message looks the same on a wire and in the node that keeps it.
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
    let has_restarted = moment.log.outages(CHECKOUT).iter().any(|outage| outage.kind == OutageKind::Crashed);
    let actor = Actor::new(CHECKOUT, Silhouette::Server, drawing.pick((140, 206), (180, 82)))
        .size(drawing.pick((240, 260), (250, 112)))
        .caption(Side::Above)
        .status(if has_restarted { "coordinator, restarted" } else { "coordinator" });
    drawing.actor(actor);

    drawing.put(Token::text("1. votes"), drawing.pick((140, 134), (128, 72)));
    for (id, slot) in PARTICIPANTS.into_iter().zip([-1, 1]) {
        // A crashed node's memory is gone, although `process` still shows it.
        let has_vote = moment.world.is_up(CHECKOUT) && node.yes_votes.contains(&id);
        let vote = if has_vote { token(Message::Yes).color(drawing.color_of(id)) } else { unknown() };
        let at = drawing.pick((140 + 42 * slot, 176), (128 + 30 * slot, 104));
        drawing.hold(CHECKOUT, vote.scaled(120).key(format!("{id} {has_vote}")), at);
    }
    drawing.put(Token::text("2. decision"), drawing.pick((140, 240), (248, 72)));
    drawing.hold(CHECKOUT, decision(node.state()).scaled(120), drawing.pick((140, 282), (248, 104)));
}

fn participant(drawing: &mut Drawing, moment: &View<'_>, id: NodeId) {
    let node = &moment.world.node(id).process;
    let is_locked = node.state() == Some(State::Prepared);
    let (wide, narrow) = if id == PAYMENT { ((730, 96), (90, 350)) } else { ((730, 306), (270, 350)) };
    let mut actor = Actor::new(id, Silhouette::Store, drawing.pick(wide, narrow))
        .size(drawing.pick((260, 168), (168, 128)));
    let time_of = |kind| moment.log.facts_of(kind).find(|fact| fact.node == id).map(|fact| fact.at.0);
    if let Some(start) = time_of("locked") {
        let held = duration(time_of("unlocked").unwrap_or(moment.log.now()) - start);
        actor = actor.status(format!("{} for {held}", if is_locked { "locked" } else { "was locked" }));
    }
    let center = drawing.actor(actor).center();

    let unit = if id == PAYMENT { "€" } else { "×" };
    let amount = |amount: u32| Token::text(format!("{unit}{amount}")).bold();
    let has_changed = node.state() == Some(State::Committed);
    let data = [
        (id != PAYMENT).then(|| Token::icon(LAMP).scaled(170)),
        has_changed.then(|| amount(node.disk.amount + node.cost).color(Color::Gray).struck()),
        Some(amount(node.disk.amount).scaled(190)),
        is_locked.then(|| Token::icon(Icon::LOCK).scaled(190)),
    ];
    let data = Token::row(data.into_iter().flatten()).gap(10).key("data");
    let (dx, dy) = drawing.pick((50, 28), (38, 22));
    drawing.hold(id, data, center.offset(0, if node.state().is_some() { -dy } else { 0 }));
    if node.disk.log.contains(&State::Prepared) {
        drawing.hold(id, token(Message::Yes), center.offset(-dx, dy));
        drawing.hold(id, decision(node.state()), center.offset(dx * 2 / 3, dy));
    } else if node.state().is_some() {
        drawing.hold(id, decision(node.state()), center.offset(0, dy));
    }
}

fn outcome(moment: &View<'_>) -> Option<Token> {
    let [prepared, committed, aborted] =
        [State::Prepared, State::Committed, State::Aborted].map(|state| nodes_in(moment.world, state));
    let is_cut_off = |&id: &NodeId| !moment.world.is_up(CHECKOUT) || !moment.log.is_connected(id, CHECKOUT);
    if !committed.is_empty() && !aborted.is_empty() {
        Some(Token::text("not atomic").color(Color::Red))
    } else {
        prepared.iter().any(is_cut_off).then(|| Token::text("blocked").color(Color::Red))
    }
}
