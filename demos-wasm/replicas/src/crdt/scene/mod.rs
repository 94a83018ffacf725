//! Draws the CRDT scene: a device for each replica with its state on the screen, the messages in flight, and the latest
//! merge.

mod app;
mod cart;
mod compact;
mod items;
mod merge;
mod outcome;
pub(super) mod proof;
mod state;

use super::demo::Crdt;
use super::ghost::trace::{Merge, Significance, has_news};
use super::ghost::value_is_meant;
use super::node::kind::Kind;
use super::node::message::Message;
use super::node::payload::{Half, Payload};
use super::node::{Config, words};
use demos_engine::figure::Moment;
use demos_engine::scene::Scene;
use demos_engine::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, MessageStyle, Part, Rect, Side, Silhouette, Token, Transit, parts,
};
use demos_engine::sim::{EventKind, Intervention, NodeId};
use state::Picture;

/// The space between the edge of a screen and its contents.
const SCREEN_PADDING: i64 = 3;

type View<'a> = Moment<'a, Crdt>;

/// The silhouettes of the laptop, the phone, the tablet, the desktop, and the watch.
const DEVICES: [Silhouette; 5] =
    [Silhouette::Laptop, Silhouette::Phone, Silhouette::Tablet, Silhouette::Laptop, Silhouette::Tablet];

const DOWN: Icon = Icon::stroked("becomes", "M12 3v17M6 14l6 6 6-6");

pub(super) fn draw(config: &Config, moment: &View<'_>) -> Scene {
    let switches = app::switches(moment);
    let has_apps = switches.is_some();
    let has_buttons = moment.online_switch(NodeId(0)).is_some();
    let mut drawing =
        moment.drawing().with_height(420, 440).with_room_for_buttons(50, if has_apps { 0 } else { 120 });

    let counts = moment.world.ids().map(|id| stored(moment, id)).flat_map(|state| {
        state.slots().iter().filter(|it| it.0.half == Half::Added).map(|it| state.count(it.0))
    });
    let picture = Picture::new(config, moment.ghost.records()).up_to(counts.max().unwrap_or(0));

    let has_merges = has_buttons || explains_merges(moment);
    let latest = || latest_merge(moment).filter(|_| has_merges).map(|it| (it, is_past(moment, it)));
    let shown = if has_buttons { significant_merge(moment) } else { latest() };
    let merge = shown.map(|(merge, _)| merge);

    let is_row = drawing.pick(config.replicas <= 3, false);
    let headline =
        Part::from(has_merges.then(|| headline(&mut drawing, picture, moment, merge, is_row)).flatten());
    let (headline, beside_merge) = if is_row { (Part::space(), Some(headline)) } else { (headline, None) };
    match switches {
        Some(switches) => app::layout(&mut drawing, moment, config.rules.kind, switches, headline),
        None if has_buttons => compact::layout(&mut drawing, moment, config.rules.kind, headline),
        None => layout(&mut drawing, moment, headline),
    }

    show_screens(&mut drawing, picture, moment, shown, has_apps);

    match shown {
        Some((merge, is_past)) => {
            let is_current = merge.after == *stored(moment, merge.replica);
            let seen = if is_current { moment.ghost.seen(merge.replica) } else { Some(&merge.seen) };
            merge::draw(&mut drawing, picture, (merge, seen), is_past, beside_merge);
        }
        None => merge::own_updates(&mut drawing, picture, beside_merge),
    }

    let styles = moment.drawing();
    // A copy that arrives before its original is no duplicate to its receiver.
    let messages = moment.messages().map(|mut transit| {
        transit.is_duplicate &= merge.is_none_or(|it| it.cause != Some(transit.id) || it.is_duplicate);
        transit
    });
    drawing.messages(messages, 0, |transit| message(&styles, picture, moment, merge, transit));
    drawing.into()
}

/// Puts each replica's state on its screen. `shown` is the merge in the panel, and whether it is in the past.
fn show_screens(
    drawing: &mut Drawing,
    picture: Picture<'_>,
    moment: &View<'_>,
    shown: Option<(&Merge, bool)>,
    has_apps: bool,
) {
    let screens = moment
        .world
        .ids()
        .map(|id| (stored(moment, id), moment.ghost.seen(id), screen(drawing, id).grown(-SCREEN_PADDING)));
    let on_screens = picture.with_initials().shared_by(drawing, screens);

    for id in moment.world.ids() {
        let picture = on_screens.seen_by(moment.ghost.seen(id));
        let state = stored(moment, id);
        let merge =
            shown.filter(|(it, is_past)| it.replica == id && it.after == *state && !is_past).map(|it| it.0);
        if has_apps && cart::can_show(picture.config.rules.kind, moment) {
            cart::draw(drawing, picture, moment, id, merge);
        } else {
            show_state(drawing, picture, moment, id, merge);
        }
        if !has_apps {
            (0..id.0).for_each(|other| drawing.wire((NodeId(other), id)));
        }

        let [reads, stores] =
            [words::reading, words::state].map(|text| text(picture.config.rules.kind, state));
        drawing.describe(format!("{id} reads {reads}, and stores {stores}"));
    }
}

/// Places the devices, the headline, and an area for the panel.
fn layout(drawing: &mut Drawing, moment: &View<'_>, headline: Part) {
    let devices: Vec<Part> = moment.world.ids().map(|id| device(drawing, moment, id)).collect();
    let count = devices.len();
    let mut devices = devices.into_iter();
    let panel = Part::space().named("panel");
    let gap = || Part::space().grow(1);

    if count > 3 {
        let ring = Part::ring(devices, if count == 4 { -45 } else { -72 }).padding(0, drawing.pick(44, 26));
        let panel =
            Part::column([headline.min_size((0, 22)), panel.min_size(drawing.pick((340, 190), (0, 122)))]);
        drawing.arrange(Part::flow([gap().named("ring"), panel.gap(2)]).gap(drawing.pick(16, 0)));
        return drawing.arrange_in(drawing.area("ring").unwrap_or_default(), ring);
    }

    let [first, second, third] = [(); 3].map(|()| devices.next());
    let devices = match (drawing.pick(true, false), third) {
        (true, None) => Part::row(parts![first, second]).evenly(),
        // The wire between the outer devices passes above the middle one.
        (true, Some(third)) => Part::column([
            gap(),
            Part::row(parts![first, gap(), second, gap(), third]),
            Part::space().min_size((0, 12)),
        ]),
        (false, None) => {
            Part::column([Part::row(parts![first, gap(), second]).grow(1), headline.min_size((0, 44))])
        }
        (false, Some(third)) => {
            let below =
                Part::stack(parts![second, Part::row([headline.grow(3), gap().grow(5)])]).padding(0, 8);
            Part::column([Part::row(parts![first, gap(), third]), gap(), below]).gap(0)
        }
    };

    let panel_height = drawing.pick(156, 140);
    drawing.arrange(Part::column([devices.grow(1), panel.min_size((0, panel_height))]).gap(6));
}

fn device(drawing: &Drawing, moment: &View<'_>, id: NodeId) -> Part {
    let (size, side) = match (moment.world.nodes().len(), id.0) {
        (4.., _) => (drawing.pick((124, 96), (96, 66)), Side::Below),
        (3, 1) => drawing.pick(((116, 140), Side::Below), ((100, 108), Side::Right)),
        (_, 1) => (drawing.pick((116, 140), (100, 108)), Side::Below),
        _ => (drawing.pick((192, 140), (124, 96)), Side::Below),
    };
    let actor = Actor::of(id, DEVICES[id.index()]).size(size).caption(side);
    buffered(moment, id)
        .into_iter()
        .fold(actor, Actor::status)
        .holding(Part::space().named(format!("screen {id}")))
}

fn buffered(moment: &View<'_>, id: NodeId) -> Option<String> {
    let count = moment.world.node(id).process.broadcast().early.len();
    (count > 0).then(|| format!("{count} buffered"))
}

/// The outcome so far, or else the effect of the latest merge.
fn headline(
    drawing: &mut Drawing,
    picture: Picture<'_>,
    moment: &View<'_>,
    merge: Option<&Merge>,
    is_row: bool,
) -> Option<Part> {
    let config = picture.config;
    let (label, color) = match outcome::of(config, moment) {
        Some(outcome) => {
            drawing.describe(outcome.sentence);
            (outcome.label, outcome.color)
        }
        // Only a row has room for a merge's effect inside its panel.
        None if !is_row => return None,
        None if merge?.is_duplicate && merge?.before == merge?.after => ("no effect", Color::Green),
        None if merge?.is_duplicate => ("applied\ntwice", Color::Red),
        None => {
            let [before, after] =
                [&merge?.before, &merge?.after].map(|it| state::total(config.rules.kind, it));
            let scale = if before.chars().chain(after.chars()).count() > 4 { 110 } else { 190 };
            let change = Token::text(format!("{before} → {after}")).bold().scaled(scale);
            return picture.has_stacks().then(|| change.into());
        }
    };

    let is_one_line = config.replicas > 3 || is_row && merge.is_none();
    let label = if is_one_line { label.replace('\n', " ") } else { label.to_owned() };
    Some(Part::headline(Token::text(label).color(color)))
}

/// A message that has news for its receiver shows its payload. A guided run shows identical messages as one, and keeps
/// the cause of the latest merge.
fn message(
    drawing: &Drawing,
    picture: Picture<'_>,
    moment: &View<'_>,
    merge: Option<&Merge>,
    transit: &Transit<'_, Message>,
) -> MessageStyle {
    let is_news = moment.ghost.trace.is_news(transit.id);
    let copies = moment
        .world
        .flights()
        .iter()
        .filter(|it| (it.from, it.to, &it.message) == (transit.from, transit.to, transit.message));
    // An offline device's state would otherwise be shown as lost in every round.
    let is_futile = matches!(transit.message, Message::State(_))
        && transit.fate == Fate::Lost
        && transit.ended_step.is_some_and(|step| moment.log.records()[step].at == transit.sent_at);

    let style = match transit.message {
        Message::Acknowledge(_) => MessageStyle::reply(payload(drawing, picture, transit)),
        Message::Applied(_) => MessageStyle::routine_reply(),
        _ if !is_news || is_futile => MessageStyle::routine(),
        message => {
            let token = payload(drawing, picture, transit);
            MessageStyle::payload(match copies.clone().count() {
                // On a phone, the label has no room between the wires.
                count @ 2.. if drawing.pick(true, false) => token.message_label(format!("{count} copies")),
                _ if picture.config.rules.kind == Kind::GSet => {
                    token.message_label(format!("{} bytes", message.bytes()))
                }
                _ => token,
            })
        }
    };

    match transit.fate {
        Fate::InFlight(_) => {
            let first = copies.min_by_key(|it| it.id).filter(|it| it.id == transit.id);
            style.in_focus(first.is_some_and(|it| merge.is_none() || has_news(moment.world, it)))
        }
        Fate::Delivered => style.in_focus(merge.is_some_and(|merge| merge.cause == Some(transit.id))),
        _ => style,
    }
}

/// The first of `tokens` that fits in `area` at a scale between 70 percent and `largest`.
fn fit(
    drawing: &Drawing,
    tokens: impl IntoIterator<Item = Token>,
    area: Rect,
    largest: i64,
) -> Option<Token> {
    let mut sizes = tokens
        .into_iter()
        .flat_map(|it| (7..=largest / 10).rev().map(move |tenths| it.clone().scaled(10 * tenths)));
    sizes.find(|token| {
        let (width, height) = drawing.size_of(token);
        width <= area.width && height <= area.height
    })
}

/// Whether merges need an explanation, because several replicas have made updates or the first replica's value is
/// wrong. Otherwise, a merge is just a copy.
fn explains_merges(moment: &View<'_>) -> bool {
    let records = moment.ghost.records();
    records.iter().any(|record| record.dot.replica != records[0].dot.replica)
        || value_is_meant(moment.world, moment.ghost, Some(NodeId(0))).is_some()
}

/// The merge that the panel shows in free play, and whether an action or another merge has superseded it. It is the
/// first of the most significant ones since the reader's last action, so that a plain copy never displaces a conflict.
/// Without a conflict, a merge that includes the latest update is preferred.
fn significant_merge<'a>(moment: &View<'a>) -> Option<(&'a Merge, bool)> {
    let trace = &moment.ghost.trace;
    let action = moment.log.interventions().last()?;
    let is_past = |merge: &Merge| match merge.cause {
        Some(cause) => moment.message(cause).and_then(|it| it.ended_step) < Some(action.step),
        None => !matches!(action.what, Intervention::Request(..)) || trace.merge.as_deref() != Some(merge),
    };
    let duplicate = trace.merge.iter().filter(|it| it.is_duplicate && has_duplicated(moment));
    let merges = duplicate.chain(trace.merges.iter().rev()).map(|it| (&**it, is_past(it)));
    let latest = moment.ghost.records().last();
    let (merge, is_past) = merges.max_by_key(|(it, is_past)| {
        let is_relevant = it.significance >= Significance::Conflict
            || latest.is_some_and(|update| it.seen.contains(update.dot));
        (!is_past, it.is_duplicate, is_relevant, it.significance)
    })?;
    Some((merge, is_past || merge.after != *stored(moment, merge.replica)))
}

/// Whether the last action duplicated a message.
fn has_duplicated(moment: &View<'_>) -> bool {
    moment.log.interventions().last().is_some_and(|it| matches!(it.what, Intervention::Duplicate(_)))
}

/// The merge that the panel shows in a guided run. A duplicate that changed nothing displaces the merge before it only
/// if it is the step in focus, or the last action made it.
fn latest_merge<'a>(moment: &View<'a>) -> Option<&'a Merge> {
    let trace = &moment.ghost.trace;
    let log = moment.log;
    let is_current = log.focus().is_some_and(|step| step + 1 == log.records().len());
    if has_duplicated(moment) || is_current {
        trace.merge.as_deref()
    } else {
        trace.merges.last().map(|it| &**it)
    }
}

/// Whether the step in focus is about something other than this merge.
fn is_past(moment: &View<'_>, merge: &Merge) -> bool {
    // A duplicate is routine, so it stays current until a later step has the focus.
    let arrival = moment.messages().find(|it| Some(it.id) == merge.cause).and_then(|it| it.ended_step);
    moment.log.focus().is_some_and(|step| {
        let focus = &moment.log.records()[step];
        let is_older = merge.is_duplicate && Some(step) <= arrival;
        let can_merge = matches!(focus.happening, EventKind::Arrival(_) | EventKind::Request);
        focus.note.is_none() && !is_older && !(can_merge && focus.node == Some(merge.replica))
    })
}

fn stored<'a>(moment: &View<'a>, id: NodeId) -> &'a Payload {
    &moment.world.node(id).disk.payload
}

fn screen(drawing: &Drawing, id: NodeId) -> Rect {
    drawing.area(format!("screen {id}")).unwrap_or_default()
}

/// Draws a replica's state on its device's screen, and highlights the parts that the latest merge added.
fn show_state(
    drawing: &mut Drawing,
    picture: Picture<'_>,
    moment: &View<'_>,
    id: NodeId,
    merge: Option<&Merge>,
) {
    let kind = picture.config.rules.kind;
    let state = stored(moment, id);
    let screen = screen(drawing, id);
    let before = merge.map(|merge| &merge.before).filter(|before| *before != state);

    let mut alternatives: Vec<Token> = picture.states(state, before).collect();
    if matches!(kind, Kind::GCounter | Kind::PnCounter) {
        let old = before
            .map(|it| state::total(kind, it))
            .filter(|old| old.len() < 3 && *old != state::total(kind, state));

        let change = |arrow: Icon, scale: i64| {
            let old = old
                .iter()
                .flat_map(move |old| [Token::text(old).bold().scaled(120), Token::icon(arrow).scaled(70)]);
            let now = Token::text(state::total(kind, state)).bold().color(Color::Ink).scaled(scale);
            old.map(|it| it.color(Color::Gray)).chain([now])
        };

        let with_total = |stacks: &Token| {
            let total = Token::column(change(DOWN, drawing.pick(220, 190))).gap(0);
            let row = Token::row([stacks.clone(), total]).gap(screen.width / 14);
            // Above the stacks, a bare total could be taken for the count of one of them.
            let label = old.is_none().then(|| Token::note("total"));
            let total = Token::row(label.into_iter().chain(change(Icon::ARROW, 150)));
            let column = Token::column([total, stacks.clone()]).gap(0);
            (screen.width > screen.height * 6 / 5).then_some(row).into_iter().chain([column])
        };
        alternatives = alternatives.iter().flat_map(with_total).collect();
    }

    // A new key would make the screen fade in from blank.
    let key = format!("state {id}");
    drawing.require(&key);
    if let Some(token) = fit(
        drawing,
        alternatives.into_iter().chain(picture.values(state)),
        screen.grown(-SCREEN_PADDING),
        130,
    ) {
        drawing.hold(id, token.key(key), screen.center());
    }
}

/// A small token that shows the state, delta, or operation in a message.
fn payload(drawing: &Drawing, picture: Picture<'_>, transit: &Transit<'_, Message>) -> Token {
    let picture = picture.small();
    let area = Rect::new(0, 0, drawing.pick(96, 72), drawing.pick(66, 54));
    let card = |name, state: &Payload| {
        // A delta's value would omit its removals.
        let value =
            picture.values(state).into_iter().take(usize::from(matches!(transit.message, Message::State(_))));
        let contents = fit(drawing, picture.states(state, None).chain(value).map(Token::framed), area, 70);
        contents.unwrap_or_else(|| Token::chip(name)).key(words::payload(state))
    };
    match transit.message {
        Message::State(state) => card("state", state),
        Message::Delta { delta, .. } => card("delta", delta),
        Message::Operation(operation) => picture.operation(transit.from, &operation.body).framed().scaled(70),
        Message::Acknowledge(_) | Message::Applied(_) => {
            Token::badge(Icon::CHECK).color(Color::Green).scaled(80)
        }
    }
}
