//! Draws the state of an election: the vote count in large type, and a slot for each server's vote.

use super::panel::Panel;
use super::phrase::Phrase;
use super::tally::{Kind, Tally};
use super::{Cluster, ring, timers, tokens, units};
use crate::demos::raft::log::Payload;
use crate::demos::raft::view::label;
use crate::scene::drawing::{Color, Drawing, Line, Point, Rect, Style, Token};

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, panel: &Panel) {
    let tallies = contenders(cluster);
    let phrase = Phrase::of(cluster).unwrap_or_else(|| calm(cluster));
    if ring::is_waiting(cluster) && cluster.running().next().is_some() {
        return timers::draw(drawing, cluster, panel, &phrase);
    }
    let (area, count) = (panel.area, units(tallies.len()));
    let center = drawing.pick(Point { x: area.center().x, y: 210 }, area.center());
    if count > 1 {
        let pitch = drawing.pick((280 / count).min(54), ((area.height - 44) / count).min(40));
        let heading = drawing.pick(100, 40);
        let top = center.y - (heading + count * pitch) / 2;
        if drawing.pick(true, false) {
            phrase.stack(drawing, Point { y: top + 28, ..center }, 140, area.width - 16);
        } else {
            phrase.line(drawing, Point { y: top + 16, ..center }, 140);
        }
        for (row, tally) in (0..).zip(&tallies) {
            let at = Point { x: center.x + 18, y: top + heading + row * pitch + pitch / 2 };
            let pitch = pitch.min((area.width - 60) / i64::from(tally.voters().count()));
            let left = slots(drawing, tally, at, pitch, false);
            drawing.put(Token::text(tally.server.id.to_string()).bold(), (left - 20, at.y));
        }
        return;
    }
    if let Some(tally) = tallies.first().filter(|it| it.timed_out_first(cluster)) {
        let words = Token::text(format!("{} timed out first", tally.server.id)).bold();
        let cause = Token::row([tokens::timeout(tally.server.term()), words]).gap(8);
        drawing.put(cause.scaled(drawing.pick(110, 100)), center.offset(0, drawing.pick(-128, -66)));
        if drawing.pick(true, false) {
            drawing.line(Line::new(center.offset(0, -106), center.offset(0, -70)).arrow());
        }
    }
    if drawing.pick(true, false) {
        phrase.stack(drawing, center.offset(0, -44), 140, area.width - 24);
    } else {
        phrase.line(drawing, center.offset(0, -34), 110);
    }
    let below = center.offset(0, drawing.pick(48, 20));
    let is_settled = tallies.iter().all(|it| it.has_succeeded() && !it.is_fresh(cluster));
    let write = committed_write(cluster).filter(|_| is_settled);
    // A phone's screen has room for either the votes or the write, but not both.
    let tally = tallies.first().filter(|_| drawing.pick(true, write.is_none()));
    if let Some(tally) = tally {
        let pitch = ((area.width - 16) / i64::from(tally.voters().count())).min(drawing.pick(48, 42));
        slots(drawing, tally, below, pitch, true);
    }
    if let Some(write) = write {
        drawing.put(write, below.offset(0, if tally.is_some() { 108 } else { 0 }));
    }
}

/// The candidates of the latest term, or its winners.
fn contenders(cluster: Cluster<'_>) -> Vec<Tally<'_>> {
    let Some(focal) = Tally::focal(cluster) else { return Vec::new() };
    let is_rival = |other: &Tally<'_>| {
        matches!(other.kind, Kind::Votes | Kind::PreVotes)
            && (other.kind, other.server.term(), other.has_succeeded())
                == (focal.kind, focal.server.term(), focal.has_succeeded())
    };
    cluster.running().filter_map(|server| Tally::of(cluster, server)).filter(is_rival).collect()
}

/// The headline to show while no election is in progress.
fn calm(cluster: Cluster<'_>) -> Phrase {
    match cluster.leader() {
        Some(leader) => Phrase::new(format!("{} leads", leader.id), "sending heartbeats", Color::Teal),
        None if cluster.servers().any(|it| it.is_leader()) => {
            Phrase::new("no leader", "heartbeats have stopped", Color::Ink)
        }
        None if cluster.running().next().is_some() => {
            Phrase::new("no leader", "timers are running", Color::Ink)
        }
        None => Phrase::new("no leader", "", Color::Ink),
    }
}

/// A token for the single committed write, which every server stores.
fn committed_write(cluster: Cluster<'_>) -> Option<Token> {
    let entry = &cluster.ghost.committed().iter().find(|it| it.entry.payload != Payload::NoOp)?.entry;
    let chip = Token::chip(label(entry)).color(tokens::term_color(entry.term));
    Some(Token::row([chip, Token::text("a client’s write on every server").color(Color::Gray)]).gap(8))
}

/// Draws a slot for each voter around `center`, and returns the left edge.
fn slots(drawing: &mut Drawing, tally: &Tally<'_>, center: Point, pitch: i64, has_names: bool) -> i64 {
    let (id, count) = (tally.server.id, i64::from(tally.voters().count()));
    let (left, size) = (center.x - count * pitch / 2, pitch * 84 / 100);
    if has_names {
        majority(drawing, tally, Rect::new(left, center.y - pitch * 3 / 5, pitch, pitch * 11 / 10 + 26));
    }
    let mut voters = tally.members.iter().filter(|it| *it == id).chain(tally.members.without(id).iter());
    for slot in 0..count {
        let at = Point { x: left + slot * pitch + pitch / 2, ..center };
        let Some(voter) = voters.next() else {
            drawing.put(Token::block(size * 3 / 4, size - 4).color(Color::Gray).style(Style::Dashed), at);
            continue;
        };
        drawing.hold(id, tally.token(voter).scaled(size * 100 / drawing.pick(24, 19)), at);
        if has_names {
            drawing.put(Token::note(voter.to_string()).bold(), at.offset(0, size / 2 + 14));
        }
    }
    left
}

/// Outlines the vote slots that a majority fills. `slot` is the area of the first slot.
fn majority(drawing: &mut Drawing, tally: &Tally<'_>, slot: Rect) {
    let needed = i64::from(tally.voters().count() / 2 + 1);
    let area = Rect::new(slot.x, slot.y, needed * slot.width, slot.height);
    let (color, style) =
        if tally.has_succeeded() { (Color::Green, Style::Outline) } else { (Color::Gray, Style::Dashed) };
    drawing.region(area, color, style);
    let label = Token::text("majority").bold().color(color);
    drawing.put(label, (area.center().x, area.bottom() + drawing.pick(16, 9)));
}
