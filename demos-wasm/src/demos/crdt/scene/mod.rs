//! The scene: devices that show their replica's state, copies of that state on the wires, and the latest merge.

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
use crate::scene::drawing::{Color, Drawing, Fate, Icon, Rect, Token, Transit, Wire};
use crate::sim::NodeId;
use layout::Layout;
use state::Picture;

type View<'a> = Moment<'a, Crdt>;

pub(super) fn draw(config: &Config, moment: &View<'_>) -> Scene {
    let mut drawing = moment.drawing().with_height(400, 440);
    let layout = Layout::new(&drawing, config.replicas);
    let picture = Picture::new(config, moment.ghost.records());
    for id in moment.world.ids() {
        let mut actor = layout.actor(id);
        let buffered = moment.world.node(id).process.broadcast().early.len();
        if buffered > 0 {
            actor = actor.status(format!("{buffered} buffered"));
        }
        let screen = drawing.actor(actor);
        show_state(&mut drawing, picture, moment, id, screen);
        (0..id.0).for_each(|other| drawing.wire(Wire::new(NodeId(other), id)));
    }
    if let Some(merge) = latest_merge(moment) {
        merge::draw(&mut drawing, picture, merge, layout.merge_panel);
    } else {
        merge::key(&mut drawing, config, layout.merge_panel);
    }
    if let Some(outcome) = outcome::of(config, moment).filter(|_| has_several_writers(moment)) {
        drawing.headline(Token::text(outcome.label).color(outcome.color), layout.headline);
        drawing.describe(outcome.sentence);
    }
    let picture = picture.scaled(drawing.pick(78, 70));
    // The message that caused the latest merge remains visible as an arrow.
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
    let messages = moment.messages().filter(|transit| transit.fate != Fate::Delivered || is_cause(transit));
    drawing.traffic(messages, 1, |transit| {
        let token = payload(picture, transit)?;
        let is_idle = transit.fate != Fate::Delivered && is_redundant(config, moment, transit);
        Some(if is_idle && config.rules.kind != Kind::GSet {
            token.message_label("already merged")
        } else {
            token
        })
    });
    drawing.into()
}

/// Whether merges need an explanation. While only one replica has made updates, a merge is just a copy.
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
        let total = Token::text(state::total(kind, state)).bold().color(Color::Ink);
        let earlier = before.map(|before| state::total(kind, before));
        let total = match earlier.filter(|it| *it != state::total(kind, state) && it.len() < 3 && !is_small) {
            Some(earlier) => {
                Token::row([Token::text(format!("{earlier} →")).color(Color::Gray).scaled(62), total]).gap(2)
            }
            None => total,
        };
        let row = Token::row([stacks.clone(), total.clone().scaled(220)]).gap(screen.width / 10);
        let has_room_for_row = drawing.size_of(&row.clone().scaled(70)).0 <= screen.width;
        if screen.width > screen.height * 5 / 4 && has_room_for_row {
            row
        } else {
            Token::column([total.scaled(if is_small { 100 } else { 190 }), stacks]).gap(0)
        }
    } else {
        picture.within(screen, drawing.pick(32, 26)).state(state, before)
    };
    // The largest size that fits, because a screen with little on it should be easy to read.
    let mut sizes = [115, 100, 85].into_iter().map(|percent| token.clone().scaled(percent));
    let fits = |token: &Token| {
        let (width, height) = drawing.size_of(token);
        width <= screen.width - 8 && height <= screen.height - 6
    };
    let token = sizes.find(fits).unwrap_or_else(|| token.scaled(70));
    // A state that is taller than its screen must still stay inside the drawing.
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

/// A miniature of a message's payload. Returns `None` for routine messages, such as empty states and most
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
