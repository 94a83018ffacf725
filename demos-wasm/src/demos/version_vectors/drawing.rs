//! The drawing: the devices and servers with their current carts, above a comparison of two of the cart's versions.

use super::mechanism::{Item, Mechanism, Siblings};
use super::node::{Deed, Message};
use super::tokens::Tokens;
use super::{VersionVectors, comparison, graph, notation};
use crate::figure::Moment;
use crate::scene::Scene;
use crate::scene::drawing::{
    Actor, Color, Drawing, Fate, Icon, Point, Rect, Side, Silhouette, Style, Token, Transit, Wire,
};
use crate::sim::{NodeId, Weight};

pub(super) type View<'a> = Moment<'a, VersionVectors>;

/// The gap between adjacent version cards.
const GAP: i64 = 8;

pub(super) fn draw(demo: &VersionVectors, moment: &View<'_>) -> Scene {
    let is_counted = |id: &NodeId| id.is_client() == demo.mechanism.is_counted_by_clients();
    let actors = moment.world.ids().filter(is_counted).collect();
    let tokens = Tokens { ghost: moment.ghost, mechanism: demo.mechanism, actors };
    let mut drawing = moment.drawing().with_height(420, 440);
    let mut devices = moment.world.ids().filter(|id| id.is_client());
    let returned = devices.find_map(|id| resurrected(&tokens, siblings(moment, id)));
    for id in moment.world.ids() {
        if id.is_client() {
            device(&mut drawing, &tokens, id, siblings(moment, id));
        } else {
            server(&mut drawing, demo, &tokens, id, siblings(moment, id));
        }
    }
    wires(&mut drawing, demo, moment);
    graph::draw(&mut drawing, &tokens, moment, returned);
    messages(&mut drawing, &tokens, moment);
    drawing.into()
}

/// Draws the messages in flight, an arrow for each device's latest write, and the latest delivery that mattered.
fn messages(drawing: &mut Drawing, tokens: &Tokens<'_>, moment: &View<'_>) {
    let news = |transit: &Transit<'_, Message>| payload(tokens, transit, siblings(moment, transit.to));
    let is_busy = |node| moment.world.flights().iter().any(|it| it.from == node);
    let (mut devices, mut is_latest) = (Vec::new(), true);
    // An arrow through a partition would suggest that the message crossed it.
    let is_trace =
        |it: &Transit<'_, Message>| it.fate == Fate::Delivered && moment.log.is_connected(it.from, it.to);
    for transit in moment.messages().filter(is_trace) {
        let step = transit.ended_step.and_then(|step| moment.log.records().get(step));
        if matches!(transit.message, Message::Put(_)) {
            is_latest = false;
            // Draw a delivered write as a plain arrow, because the server already shows the written cart.
            if !is_busy(transit.from) && !devices.contains(&transit.from) {
                devices.push(transit.from);
                drawing.message(&transit, None);
            }
        } else if is_latest && step.is_some_and(|step| step.weight == Weight::Important) {
            let Some(token) = payload(tokens, &transit, &Siblings::default()) else { continue };
            is_latest = false;
            if !moment.messages().any(|it| {
                it.fate != Fate::Delivered && it.sent_step >= transit.sent_step && news(&it).is_some()
            }) {
                devices.push(transit.to);
                drawing.message(&transit, Some(token));
            }
        }
    }
    // Hide a sync with no new versions and a routine message that has only just been sent, because either would appear
    // as a stray dot.
    let is_idle = |it: &Transit<'_, Message>| {
        (matches!(it.message, Message::Sync(_)) || it.fate == Fate::InFlight(0))
            && !it.is_delayed
            && news(it).is_none()
    };
    drawing.traffic(moment.messages().filter(|it| !is_idle(it)), 0, news);
}

/// What a message carries. Responses and syncs that bring the receiver nothing new are routine traffic.
fn payload(tokens: &Tokens<'_>, transit: &Transit<'_, Message>, known: &Siblings) -> Option<Token> {
    let is_news = |sent: &Siblings| sent.versions.iter().any(|version| !known.has(version.write));
    match transit.message {
        Message::Put(put) => {
            let context = (!put.context.is_empty()).then(|| tokens.vector(&put.context));
            let card = Token::column([tokens.cart(&put.cart)].into_iter().chain(context)).framed();
            Some(card.key(put.write.to_string()).message_label("write"))
        }
        Message::Got(read) if is_news(read) => Some(bundle(tokens, read).message_label("read")),
        Message::Sync(all) if is_news(all) => Some(bundle(tokens, all).message_label("sync")),
        Message::Overtaken(_) => Some(Token::badge(Icon::CROSS).color(Color::Red).message_label("rejected")),
        // The reads with which every run starts are routine.
        Message::Get if transit.fate != Fate::Delivered && !tokens.ghost.trace.edits.is_empty() => {
            Some(Token::chip("read").style(Style::Outline))
        }
        Message::Get | Message::Got(_) | Message::Sync(_) | Message::Stored(_) => None,
    }
}

pub(super) fn siblings<'a>(moment: &View<'a>, node: NodeId) -> &'a Siblings {
    moment.world.node(node).disk.siblings()
}

/// Returns a token that shows the versions in a message, or only their number unless there are one or two.
fn bundle(tokens: &Tokens<'_>, siblings: &Siblings) -> Token {
    match siblings.versions.as_slice() {
        [only] => tokens.version(only),
        [first, second] => Token::row([first, second].map(|version| tokens.version(version))),
        all => Token::chip(format!("{} versions", all.len())),
    }
}

pub(super) fn server_area(drawing: &Drawing, servers: u8, id: NodeId) -> Rect {
    let (index, gaps) = (i64::from(id.0), i64::from(servers) - 1);
    let (margin, width) = match servers {
        2 => drawing.pick((196, 156), (2, 120)),
        3 => drawing.pick((170, 124), (2, 96)),
        _ => drawing.pick((150, 108), (2, 76)),
    };
    let x = margin + (drawing.bounds().width - 2 * margin - width) * index / gaps;
    drawing.pick(Rect::new(x, 26, width, 100), Rect::new(x, 110, width, 68))
}

/// Draws a server with a small card for each of its versions.
fn server(drawing: &mut Drawing, demo: &VersionVectors, tokens: &Tokens<'_>, id: NodeId, stored: &Siblings) {
    let area = server_area(drawing, demo.servers, id);
    let actor = Actor::new(id, Silhouette::Store, area.center()).size((area.width, area.height));
    let inside = drawing.actor(actor.caption(Side::Above));
    let is_shared = tokens.mechanism == Mechanism::PerObject;
    let cards = |(scale, has_vector): (i64, bool)| {
        let card = |version| {
            let card = tokens.version(version).scaled(scale);
            let is_outdated =
                stored.versions.iter().any(|new| comparison::descends(tokens.ghost, new, version));
            if is_outdated { card.color(Color::Red).style(Style::Dashed) } else { card }
        };
        let mut cards: Vec<Token> = stored.versions.iter().map(card).collect();
        if cards.is_empty() {
            cards.push(tokens.cart(&stored.union()).scaled(130));
        } else if has_vector {
            cards.push(tokens.vector(&stored.shared).key("shared"));
        }
        cards
    };
    let largest = drawing.pick(125, 100);
    fill(
        drawing,
        id,
        inside,
        &[(largest, is_shared), (100, is_shared), (75, is_shared), (55, false)].map(cards),
    );

    let versions = stored.versions.iter().map(notation::version).collect::<Vec<_>>().join(" and ");
    drawing.describe(format!(
        "{id} has {}{}{versions}",
        stored.count(),
        if versions.is_empty() { "" } else { ": " }
    ));
    if let Some(lost) = tokens.ghost.trace.lost(id).next_back() {
        drawing.describe(format!("{id} lost {}", notation::version(lost)));
    }
}

/// Wraps tokens into lines that are at most `width` wide. Returns the tokens, width, and height of each line.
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

/// Returns the silhouette and bounding box of a client device.
fn device_shape(drawing: &Drawing, id: NodeId) -> (Silhouette, Rect) {
    let (silhouette, wide, narrow) = match id.number() {
        1 => (Silhouette::Phone, ((50, 76), (60, 92)), ((26, 33), (44, 62))),
        2 => (Silhouette::Laptop, ((828, 78), (96, 80)), ((321, 30), (74, 56))),
        _ => (Silhouette::Tablet, ((50, 216), (68, 68)), ((139, 28), (50, 52))),
    };
    let (center, (width, height)) = drawing.pick(wide, narrow);
    (silhouette, Rect::around(Point::from(center), width, height))
}

/// An item that a device shows although it was removed.
fn resurrected(tokens: &Tokens<'_>, view: &Siblings) -> Option<Item> {
    view.union().0.iter().copied().find(|item| tokens.ghost.is_resurrected(view, *item))
}

fn device(drawing: &mut Drawing, tokens: &Tokens<'_>, id: NodeId, view: &Siblings) {
    let (silhouette, area) = device_shape(drawing, id);
    let side = drawing.pick(Side::Below, if id.number() == 2 { Side::Left } else { Side::Right });
    let actor = Actor::new(id, silhouette, area.center()).size((area.width, area.height));
    let cart = view.union();
    let returned = resurrected(tokens, view);
    let inside = drawing.actor(actor.caption(side));

    let removed =
        match tokens.ghost.trace.edits.iter().rfind(|edit| edit.client == id).map(|edit| edit.action) {
            Some(Deed::Remove(item)) if !cart.0.contains(&item) => Some(item),
            _ => None,
        };
    let is_back = |item| tokens.ghost.is_resurrected(view, item);
    let items = |scale| {
        let picture = |item| {
            let icon = match tokens.item(item).scaled(scale) {
                icon if is_back(item) => icon.color(Color::Red).highlighted(true),
                icon if removed == Some(item) => icon.struck().faded(true),
                icon => icon,
            };
            icon.key(item.to_string())
        };
        let items: Vec<Token> = cart.0.iter().copied().chain(removed).map(picture).collect();
        if items.is_empty() { vec![tokens.cart(&cart).scaled(scale)] } else { items }
    };
    fill(drawing, id, inside, &[140, 110, 80, 60].map(items));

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
                let (wire, device) = (Wire::new(client, server), device_shape(drawing, client).1);
                let (inward, neighbor) = if client.number() == 2 { (-1, demo.servers - 1) } else { (1, 0) };
                let edge = device.center().x + inward * (device.width / 2 + 4);
                // In a wide drawing, a wire to a distant server passes below or above the servers in between.
                let wide = match client.number() {
                    3 => wire.ends((edge, device.y), (area.x + 8, area.bottom() - 2)),
                    _ if server.0 == neighbor => {
                        wire.ends((edge, 76), (area.center().x - inward * (area.width / 2 + 4), 76))
                    }
                    _ => wire
                        .ends((edge, 36), (area.center().x - inward * area.width / 2, 36))
                        .bend(-inward * 19),
                };
                drawing.wire(drawing.pick(wide, wire).quiet(!is_nearest || demo.servers > 2));
            }
        }
        for other in moment.world.servers().filter(|other| *other > server) {
            let (wire, far) = (Wire::new(server, other), server_area(drawing, demo.servers, other));
            let arch = wire
                .ends((area.right() - 8, area.bottom() - 2), (far.x + 8, far.bottom() - 2))
                .bend(14)
                .quiet(true);
            drawing.wire(if other.0 - server.0 == 1 { wire } else { arch });
        }
    }
    if demo.servers == 2 {
        let [from, to] = drawing.pick([(440, 14), (440, 138)], [(180, 96), (180, 180)]);
        drawing.suggest_wall(from, to);
    }
}
