//! Draws the CRDT scene: a device for each replica with its state on the screen, the messages in flight, and the latest
//! merge.

mod items;
mod layout;
mod merge;
mod outcome;
mod state;

use super::figure::Crdt;
use super::kind::{Kind, Replication};
use super::message::Message;
use super::payload::Payload;
use super::replica::Config;
use super::safety::value_is_meant;
use super::trace::{Input, Merge};
use super::words;
use crate::figure::Moment;
use crate::scene::Scene;
use crate::scene::drawing::{Color, Drawing, Fate, Icon, Rect, Token, Transit};
use crate::sim::NodeId;
use layout::Layout;
use state::Picture;

type View<'a> = Moment<'a, Crdt>;

/// The maximum number of messages that show their payloads. The others are drawn as dots.
const PAYLOADS_MAX: usize = 2;

const DOWN: Icon = Icon::stroked("becomes", "M12 3v17M6 14l6 6 6-6");

pub(super) fn draw(config: &Config, moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(420, 440);
    let layout = Layout::new(&drawing, config.replicas);
    let picture = Picture::new(config, moment.ghost.records());
    let merge = latest_merge(moment);
    for id in moment.world.ids() {
        let mut actor = layout.actor(id);
        let buffered = moment.world.node(id).process.broadcast().early.len();
        if buffered > 0 {
            actor = actor.status(format!("{buffered} buffered"));
        }
        let screen = drawing.actor(actor);
        show_state(&mut drawing, picture, moment, id, screen);
        (0..id.0).for_each(|other| drawing.wire(layout.wire(NodeId(other), id)));
    }
    if let Some(merge) = merge {
        merge::draw(&mut drawing, picture, merge, &layout);
    } else {
        moment.world.ids().for_each(|id| merge::own_updates(&mut drawing, picture, id, &layout));
    }
    let headline = layout.headline(merge.map(|merge| merge.replica));
    if let Some(outcome) = outcome::of(config, moment).filter(|_| has_several_writers(moment)) {
        drawing.headline(Token::text(outcome.label).color(outcome.color), headline);
        drawing.describe(outcome.sentence);
    } else if let Some(merge) = merge.filter(|merge| merge.is_duplicate) {
        let (label, color) = if merge.before == merge.after {
            ("no effect", Color::Green)
        } else {
            ("applied\ntwice", Color::Red)
        };
        drawing.headline(Token::text(label).color(color), headline);
    } else if let Some(merge) = merge.filter(|_| picture.has_stacks() && layout.is_row()) {
        let [before, after] = [&merge.before, &merge.after].map(|it| state::total(config.rules.kind, it));
        let scale = if before.len() + after.len() > 4 { 110 } else { 190 };
        drawing.put(Token::text(format!("{before} → {after}")).bold().scaled(scale), headline);
    }
    let picture = picture.scaled(drawing.pick(70, 66));
    messages(&mut drawing, picture, moment, &layout);
    drawing.into()
}

/// Draws the messages. Identical messages share one payload, and the cause of the latest merge remains as an arrow.
fn messages(drawing: &mut Drawing, picture: Picture<'_>, moment: &View<'_>, layout: &Layout) {
    let cause = latest_merge(moment).and_then(|merge| match &merge.input {
        Input::State(from, state) => Some((*from, merge.replica, state)),
        Input::Operation(..) | Input::LosingWrite(_) => None,
    });
    let is_cause = |transit: &Transit<'_, Message>| match transit.message {
        Message::State(state) | Message::Delta { delta: state, .. } => {
            cause == Some((transit.from, transit.to, state))
        }
        _ => false,
    };
    let is_about_size = picture.config.rules.kind == Kind::GSet;
    let link_of = |it: &Transit<'_, Message>| (it.from.min(it.to), it.from.max(it.to));
    // The merge panel also shows what was received, so a crowded drawing needs the payload only to show its size.
    let cause = moment.messages().find(|it| it.fate == Fate::Delivered && is_cause(it));
    let mut busy = Vec::new();
    if let Some(mut cause) = cause {
        // The merge panel says whether the receiver had already seen the message.
        cause.is_duplicate = false;
        // Smaller stacks fit between the top of the drawing and the phone.
        let picture = if picture.has_stacks() { picture.scaled(56) } else { picture };
        drawing.message(&cause, payload(picture, &cause).filter(|_| is_about_size || layout.is_row()));
        busy.push(link_of(&cause));
    }
    // Each message that is drawn, with the number of its copies in flight.
    let mut shown: Vec<(Transit<'_, Message>, usize)> = Vec::new();
    for transit in moment.messages().filter(|it| matches!(it.fate, Fate::InFlight(_))) {
        let twin = shown.iter_mut().find(|(it, _)| {
            (it.from, it.to, it.message) == (transit.from, transit.to, transit.message) && !transit.is_delayed
        });
        match twin {
            Some((_, copies)) => *copies += 1,
            None => shown.push((transit, 1)),
        }
    }
    for (transit, copies) in shown {
        let link = link_of(&transit);
        let is_news = is_about_size || !is_redundant(picture.config, moment, &transit);
        let has_room = busy.len() < PAYLOADS_MAX && !busy.contains(&link);
        let is_wanted = transit.is_delayed || has_room && is_news;
        // A message that changes nothing would be a dot on top of the link's payload or arrow.
        if !is_wanted && !is_news && busy.contains(&link) {
            continue;
        }
        let token = payload(picture, &transit).filter(|_| is_wanted).map(|token| {
            busy.push(link);
            if copies > 1 { token.message_label(format!("×{copies}")) } else { token }
        });
        drawing.message(&transit, token);
    }
    let is_free = |it: &Transit<'_, Message>| !busy.contains(&link_of(it));
    let ended = moment.messages().filter(|it| !matches!(it.fate, Fate::InFlight(_)) && is_free(it));
    drawing.traffic(ended, 0, |transit| payload(picture, transit));
}

/// Scales a token to the largest size that fits in `area`, from `largest` down to 70 percent.
fn fit(drawing: &Drawing, token: &Token, area: Rect, largest: i64) -> Token {
    let mut sizes = (8..=largest / 10).rev().map(|tenths| token.clone().scaled(10 * tenths));
    let fits = |token: &Token| {
        let (width, height) = drawing.size_of(token);
        width <= area.width && height <= area.height
    };
    sizes.find(fits).unwrap_or_else(|| token.clone().scaled(70))
}

/// Whether merges need an explanation, because several replicas have made updates or the first replica's value is
/// wrong. Otherwise, a merge is just a copy.
fn has_several_writers(moment: &View<'_>) -> bool {
    let records = moment.ghost.records();
    records.iter().any(|record| record.dot.replica != records[0].dot.replica)
        || value_is_meant(moment.world, moment.ghost, Some(NodeId(0))).is_some()
}

fn latest_merge<'a>(moment: &View<'a>) -> Option<&'a Merge> {
    moment.ghost.trace.merge.as_ref().filter(|_| has_several_writers(moment))
}

fn stored<'a>(moment: &View<'a>, id: NodeId) -> &'a Payload {
    &moment.world.node(id).disk.payload
}

/// Draws a replica's state on its device's screen, and highlights the parts that the latest step added.
fn show_state(drawing: &mut Drawing, picture: Picture<'_>, moment: &View<'_>, id: NodeId, screen: Rect) {
    let (kind, state) = (picture.config.rules.kind, stored(moment, id));
    let merge = latest_merge(moment).filter(|merge| merge.replica == id && merge.after == *state);
    let before = merge.map(|merge| &merge.before);
    let token = if matches!(kind, Kind::GCounter | Kind::PnCounter) {
        let is_small = screen.height < 76;
        let stacks = picture.scaled(if is_small { 80 } else { 100 }).state(state, before);
        let now = state::total(kind, state);
        // The previous total is shown only if the screen has room for it.
        let old = before
            .map(|it| state::total(kind, it))
            .filter(|old| picture.config.replicas <= 3 && old.len() + now.len() < 4);
        let change = |arrow: Icon, scale: i64| {
            let old = old
                .iter()
                .flat_map(move |old| [Token::text(old).bold().scaled(120), Token::icon(arrow).scaled(70)]);
            old.map(|it| it.color(Color::Gray))
                .chain([Token::text(&now).bold().color(Color::Ink).scaled(scale)])
        };
        let total = Token::column(change(DOWN, drawing.pick(220, 190))).gap(0);
        let row = Token::row([stacks.clone(), total]).gap(screen.width / 14);
        let has_room_for_row = drawing.size_of(&row.clone().scaled(70)).0 <= screen.width - 10;
        if screen.width > screen.height * 6 / 5 && has_room_for_row {
            row
        } else {
            Token::column([Token::row(change(Icon::ARROW, if is_small { 100 } else { 150 })), stacks]).gap(0)
        }
    } else {
        picture.within(screen, drawing.pick(32, 26)).state(state, before)
    };
    let token = fit(drawing, &token, screen.grown(-5), 130);
    // If the state is taller than the device's screen, move it down so that it stays inside the drawing.
    let y = screen.center().y.max(drawing.size_of(&token).1 / 2 + 2);
    drawing.hold(id, token.key(words::payload(state)), (screen.center().x, y));
    drawing.describe(format!(
        "{id} reads {}, and stores {}",
        words::reading(kind, state),
        words::state(kind, state)
    ));
}

/// Whether a message carries a state that would change nothing at its receiver.
fn is_redundant(config: &Config, moment: &View<'_>, transit: &Transit<'_, Message>) -> bool {
    let (Message::State(state) | Message::Delta { delta: state, .. }) = transit.message else { return false };
    let known = stored(moment, transit.to);
    known.joined(state, config.rules) == *known
}

/// Returns a small token that shows a message's payload, or `None` for routine messages, such as empty states and most
/// acknowledgments.
fn payload(picture: Picture<'_>, transit: &Transit<'_, Message>) -> Option<Token> {
    let token = match transit.message {
        Message::State(state) | Message::Delta { delta: state, .. } if *state != Payload::default() => {
            picture.state(state, None).framed().key(words::payload(state))
        }
        Message::Operation(operation) => picture.operation(transit.from, &operation.body).framed(),
        Message::Acknowledge(_) if picture.config.replication == Replication::Delta => {
            return Some(Token::badge(Icon::CHECK).color(Color::Green).scaled(80));
        }
        _ => return None,
    };
    let is_about_size = picture.config.rules.kind == Kind::GSet;
    Some(if is_about_size {
        token.message_label(format!("{} bytes", transit.message.bytes()))
    } else {
        token
    })
}
