//! The drawing: devices with their carts, servers with their versions, and a comparison of two versions.

use super::mechanism::{Mechanism, Siblings, Version};
use super::node::{Deed, Message};
use super::tokens::{Form, Tokens, color};
use super::{VersionVectors, comparison, notation};
use crate::figure::Moment;
use crate::scene::Scene;
use crate::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, Point, Rect, Side, Silhouette, Token, Transit, Wire,
};
use crate::sim::{NodeId, Weight};

type View<'a> = Moment<'a, VersionVectors>;

/// The space between two cards.
const GAP: i64 = 8;
/// The number of recent deliveries that remain visible as arrows.
const TRACES: usize = 4;

pub(super) fn draw(demo: &VersionVectors, moment: &View<'_>) -> Scene {
    let is_counted = |id: &NodeId| id.is_client() == demo.mechanism.is_counted_by_clients();
    let actors = moment.world.ids().filter(is_counted).collect();
    let mut tokens = Tokens { ghost: moment.ghost, mechanism: demo.mechanism, actors, compared: [None; 2] };
    let mut drawing = moment.drawing().with_height(420, 440);
    let servers: Vec<_> = moment.world.servers().map(|id| (id, siblings(moment, id))).collect();
    let comparison = comparison::choose(&tokens, &servers);
    tokens.compared = comparison.as_ref().map_or([None; 2], comparison::Comparison::writes);
    for id in moment.world.ids() {
        if id.is_client() {
            device(&mut drawing, demo, &tokens, id, siblings(moment, id));
        } else {
            server(&mut drawing, demo, &tokens, id, siblings(moment, id));
        }
    }
    wires(&mut drawing, demo, moment);
    if let Some(comparison) = comparison {
        let top = if demo.servers == 2 { 304 } else { 322 };
        let area = drawing.pick(Rect::new(190, 214, 510, 128), Rect::new(2, top, 356, 412 - top));
        comparison.draw(&mut drawing, &tokens, area);
    }

    let is_shown = |transit: &Transit<'_, Message>| {
        let step = transit.ended_step.and_then(|step| moment.log.records().get(step));
        // Hide a sync with no new versions and a routine message that has only just been sent, because either would
        // appear as a stray dot.
        let is_idle = (matches!(transit.message, Message::Sync(_)) || transit.fate == Fate::InFlight(0))
            && !transit.is_delayed
            && payload(&tokens, transit, siblings(moment, transit.to), true).is_none();
        !is_idle && transit.fate != Fate::Delivered
            || step.is_some_and(|step| step.weight == Weight::Important)
    };
    let is_wide = drawing.pick(true, false);
    // A server shows what was written to it, so an arrow is enough.
    let is_write =
        |it: &Transit<'_, Message>| it.fate == Fate::Delivered && matches!(it.message, Message::Put(_));
    let mut writers = Vec::new();
    for transit in moment.messages().filter(is_write) {
        let is_busy = moment.world.flights().iter().any(|it| it.from == transit.from);
        if !is_busy && !writers.contains(&transit.from) {
            writers.push(transit.from);
            drawing.message(&transit, None);
        }
    }
    drawing.traffic(moment.messages().filter(|it| is_shown(it) && !is_write(it)), TRACES, |transit| {
        payload(&tokens, transit, siblings(moment, transit.to), is_wide)
    });
    drawing.into()
}

/// What a message carries. Reads and syncs that bring the receiver nothing new are routine traffic.
fn payload(
    tokens: &Tokens<'_>,
    transit: &Transit<'_, Message>,
    known: &Siblings,
    is_wide: bool,
) -> Option<Token> {
    let is_news = |sent: &Siblings| sent.versions.iter().any(|version| !known.has(version.write));
    let form = if is_wide && tokens.actors.len() == 2 { Form::Stacked } else { Form::Small };
    let bundle = |siblings, form| bundle(tokens, siblings, form);
    match transit.message {
        Message::Put(put) => {
            let context = (!put.context.is_empty()).then(|| tokens.vector(&put.context, None, form));
            let card = tokens.card(&put.cart, context, Form::Stacked);
            Some(card.key(put.write.to_string()).message_label("write"))
        }
        Message::Got(read) if is_news(read) => Some(bundle(read, Form::Bare).message_label("read")),
        Message::Sync(all) if is_news(all) => Some(bundle(all, form).message_label("sync")),
        Message::Overtaken(_) => Some(Token::badge(Icon::CROSS).color(Color::Red).message_label("rejected")),
        Message::Get | Message::Got(_) | Message::Sync(_) | Message::Stored(_) => None,
    }
}

fn siblings<'a>(moment: &View<'a>, node: NodeId) -> &'a Siblings {
    moment.world.node(node).disk.siblings()
}

/// The token for the versions that a message carries.
fn bundle(tokens: &Tokens<'_>, siblings: &Siblings, form: Form) -> Token {
    match siblings.versions.as_slice() {
        [only] => tokens.version(only, form),
        [first, second] => Token::row([first, second].map(|version| tokens.version(version, form))),
        all => Token::chip(format!("{} versions", all.len())),
    }
}

fn server_area(drawing: &Drawing, servers: u8, id: NodeId) -> Rect {
    let (index, count) = (i64::from(id.0), i64::from(servers));
    let (wide, narrow) = if count == 2 {
        (Rect::new(176 + 352 * index, 30, 176, 120), Rect::new(14 + 192 * index, 176, 140, 98))
    } else {
        let width = if count == 3 { 190 } else { 150 };
        let x = 24 + (832 - width) * index / (count - 1);
        (Rect::new(x, 24, width, 112), Rect::new(2 + 190 * (index % 2), 140 + 90 * (index / 2), 166, 72))
    };
    drawing.pick(wide, narrow)
}

/// Draws a server with its versions, in the largest form that fits.
fn server(drawing: &mut Drawing, demo: &VersionVectors, tokens: &Tokens<'_>, id: NodeId, stored: &Siblings) {
    let area = server_area(drawing, demo.servers, id);
    let actor = Actor::new(id, Silhouette::Store, area.center()).size((area.width, area.height));
    let inside = drawing.actor(actor);

    let ghost = tokens.ghost;
    let is_outdated = |version: &Version| {
        stored
            .versions
            .iter()
            .any(|other| other.mark != version.mark && ghost.has_seen(other.mark, version.mark))
    };
    let lost = ghost.trace.discarded(id).iter().rfind(|old| old.is_lost).map(|old| &old.version);
    let cards = |form: Form| {
        let stored_card = |version| {
            let card = tokens.version(version, form);
            if is_outdated(version) { card.with_badge(Icon::CLOCK, Color::Red) } else { card }
        };
        let lost_card =
            |version| tokens.version(version, form).faded(true).with_badge(Icon::CROSS, Color::Red);
        let mut cards: Vec<Token> = lost.map(lost_card).into_iter().collect();
        cards.extend(stored.versions.iter().map(stored_card));
        let is_shared = tokens.mechanism == Mechanism::PerObject;
        if stored.versions.is_empty() {
            cards.push(tokens.cart(&stored.union(), form));
        }
        if is_shared && !stored.versions.iter().any(|it| tokens.compared.contains(&Some(it.mark))) {
            let form = if form == Form::Bare && tokens.actors.len() > 2 { Form::Small } else { form };
            cards.push(tokens.vector(&stored.shared, None, form).key("shared"));
        }
        cards
    };
    let pictures = |scale| cards(Form::Bare).into_iter().map(|card| card.scaled(scale)).collect();
    let mut alternatives: Vec<Vec<Token>> = Form::ALL.map(cards).into();
    if stored.versions.len() == 2 && tokens.mechanism.compares_versions() && lost.is_none() {
        // In a narrow drawing, the vectors of two siblings fit only without their actor names.
        let compact = |version: &Version| {
            let vector = tokens.vector(&version.past, version.dot, Form::Small);
            let card = tokens.card(&version.cart, Some(vector), Form::Stacked);
            let card = card.color(color(version.write.client)).key(version.write.to_string());
            if is_outdated(version) { card.with_badge(Icon::CLOCK, Color::Red) } else { card }
        };
        alternatives.insert(alternatives.len() - 1, stored.versions.iter().map(compact).collect());
    }
    alternatives.extend([75, 60].map(pictures));
    fill(drawing, id, inside, &alternatives);

    let versions = stored.versions.iter().map(notation::version).collect::<Vec<_>>().join(" and ");
    drawing.describe(format!(
        "{id} has {}{}{versions}",
        stored.count(),
        if versions.is_empty() { "" } else { ": " }
    ));
    if let Some(lost) = lost {
        drawing.describe(format!("{id} lost {}", notation::version(lost)));
    }
}

/// Breaks tokens into lines that are at most `width` wide. Each line has its tokens, width, and height.
fn lines(drawing: &Drawing, tokens: &[Token], width: i64) -> Vec<(Vec<Token>, i64, i64)> {
    let mut lines: Vec<(Vec<Token>, i64, i64)> = Vec::new();
    for token in tokens {
        let size = drawing.size_of(token);
        match lines.last_mut().filter(|line| line.1 + GAP + size.0 <= width) {
            Some(line) => {
                line.0.push(token.clone());
                (line.1, line.2) = (line.1 + GAP + size.0, line.2.max(size.1));
            }
            None => lines.push((vec![token.clone()], size.0, size.1)),
        }
    }
    lines
}

/// Centers in `area` the first list of tokens that fits. If no list fits, the leading tokens of the last list are
/// replaced by a count.
fn fill(drawing: &mut Drawing, node: NodeId, area: Rect, alternatives: &[Vec<Token>]) {
    let smallest = alternatives.last().map_or(&[][..], Vec::as_slice);
    let shortened = (1..=smallest.len())
        .map(|hidden| [&[Token::text(format!("+{hidden}")).bold()], &smallest[hidden..]].concat());
    let height =
        |lines: &[(Vec<Token>, i64, i64)]| lines.iter().map(|line| line.2 + GAP / 2).sum::<i64>() - GAP / 2;
    let mut layouts =
        alternatives.iter().cloned().chain(shortened).map(|tokens| lines(drawing, &tokens, area.width));
    let layout =
        layouts.find(|lines| height(lines) <= area.height && lines.iter().all(|line| line.1 <= area.width));
    let layout = layout.unwrap_or_default();
    let mut y = area.center().y - height(&layout) / 2;
    for (tokens, width, height) in layout {
        let mut x = area.center().x - width / 2;
        for token in tokens {
            let width = drawing.size_of(&token).0;
            drawing.hold(node, token, (x + width / 2, y + height / 2));
            x += width + GAP;
        }
        y += height + GAP / 2;
    }
}

/// A device's silhouette and area.
fn device_shape(drawing: &Drawing, clients: u8, id: NodeId) -> (Silhouette, Rect) {
    let (silhouette, wide, narrow) = match (id.number(), clients) {
        (1, 2) => (Silhouette::Phone, ((70, 276), (72, 112)), ((46, 52), (56, 80))),
        (2, 2) => (Silhouette::Laptop, ((792, 276), (124, 92)), ((296, 50), (100, 72))),
        (1, _) => (Silhouette::Phone, ((146, 340), (72, 98)), ((30, 44), (56, 84))),
        (2, _) => (Silhouette::Laptop, ((800, 330), (140, 88)), ((308, 42), (100, 72))),
        _ => (Silhouette::Tablet, ((44, 262), (80, 96)), ((162, 40), (72, 76))),
    };
    let (center, (width, height)) = drawing.pick(wide, narrow);
    (silhouette, Rect::around(Point::from(center), width, height))
}

fn device(drawing: &mut Drawing, demo: &VersionVectors, tokens: &Tokens<'_>, id: NodeId, view: &Siblings) {
    let (silhouette, area) = device_shape(drawing, demo.clients, id);
    let side = match (id.number(), demo.clients) {
        (1, 2) => drawing.pick(Side::Below, Side::Right),
        (2, 2) => drawing.pick(Side::Below, Side::Left),
        _ => Side::Below,
    };
    let actor = Actor::new(id, silhouette, area.center()).size((area.width, area.height));
    let cart = view.union();
    let returned = cart.0.iter().find(|item| tokens.ghost.is_resurrected(view, **item));
    // The screen is often too small for the names of its items.
    let status = returned.filter(|_| drawing.pick(demo.clients == 2, false));
    let status = status.map(|item| Token::text(format!("{item} is back")).bold().color(Color::Red));
    let inside = drawing.actor(status.into_iter().fold(actor.caption(side), Actor::status));

    let removed =
        match tokens.ghost.trace.edits.iter().rfind(|edit| edit.client == id).map(|edit| edit.action) {
            Some(Deed::Remove(item)) if !cart.0.contains(&item) => Some(item),
            _ => None,
        };
    let is_back = |item| tokens.ghost.is_resurrected(view, item);
    let items = |(scale, has_name): (i64, bool)| {
        let picture = |item| {
            let color = if is_back(item) { Color::Red } else { Color::Ink };
            let (icon, name) = match tokens.item(item).scaled(scale) {
                icon if is_back(item) => (icon.color(color).highlighted(true), "is back".to_owned()),
                icon if removed == Some(item) => (icon.struck().faded(true), "removed".to_owned()),
                icon => (icon, item.to_string()),
            };
            let name = has_name.then(|| Token::text(name).bold().color(color));
            Token::column([icon].into_iter().chain(name)).gap(1).key(item.to_string())
        };
        let items: Vec<Token> = cart.0.iter().copied().chain(removed).map(picture).collect();
        if items.is_empty() { vec![tokens.cart(&cart, Form::Flat).scaled(scale)] } else { items }
    };
    fill(drawing, id, inside.grown(-2), &[(140, true), (130, false), (95, false)].map(items));

    let remark = returned.map(|item| format!(", and the removed {item} is back")).unwrap_or_default();
    drawing.describe(format!("{id} shows “{}”{remark}", notation::cart(&cart)));
}

fn wires(drawing: &mut Drawing, demo: &VersionVectors, moment: &View<'_>) {
    let mut used: Vec<(NodeId, NodeId)> =
        moment.ghost.trace.edits.iter().map(|edit| (edit.client, edit.server)).collect();
    used.extend(moment.messages().map(|transit| (transit.from, transit.to)));
    for server in moment.world.servers() {
        let area = server_area(drawing, demo.servers, server);
        for client in moment.world.ids().filter(|id| id.is_client()) {
            let is_nearest = (client.number() - 1) % demo.servers == server.0;
            if is_nearest || used.contains(&(client, server)) {
                let (wire, device) =
                    (Wire::new(client, server), device_shape(drawing, demo.clients, client).1);
                // In a wide drawing, wires leave from the top of a device, so that they pass above the comparison.
                let start = Point { y: device.y - 6, ..device.center() };
                let inward = if start.x < 440 { 1 } else { -1 };
                let is_far = (area.center().x - start.x).abs() > 300;
                let end = (area.center().x - inward * (area.width / 2 - 40), area.bottom());
                let above = wire.ends(start, end).bend(if is_far { -inward * 40 } else { 0 });
                drawing.wire(drawing.pick(above, wire).quiet(true));
            }
        }
        for other in moment.world.servers().filter(|other| *other > server) {
            let wire = Wire::new(server, other);
            let far = server_area(drawing, demo.servers, other);
            // Two servers that are side by side leave no room between them, so their wire arches above them.
            let arch = wire.ends((area.right() - 44, area.y - 3), (far.x + 44, far.y - 3)).bend(-48);
            drawing.wire(match (demo.servers, other.0 - server.0) {
                (2, _) => drawing.pick(wire, arch),
                (_, 1) => wire,
                _ => drawing.pick(wire.bend(90), wire).quiet(true),
            });
        }
    }
    if demo.servers == 2 {
        let [from, to] = drawing.pick([(440, 46), (440, 150)], [(180, 100), (180, 276)]);
        drawing.suggest_wall(from, to);
    }
}
