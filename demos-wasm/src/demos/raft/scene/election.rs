//! Draws the three stages of an election as bands beside the ring: the heartbeats, the election timers, and the votes.

use super::causes::Causes;
use super::phrase::Phrase;
use super::tally::{Kind, Tally};
use super::{Cluster, facts, ring, tokens, units};
use crate::demos::raft::server::Server;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Point, Rect, Style, Token};

/// The number of heartbeat intervals that the first band shows.
const BEATS: u64 = 5;

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>) {
    let causes = Causes::of(cluster);
    let bands = drawing
        .pick([132, 260].map(|y| Rect::new(556, y, 316, 86)), [310, 360].map(|y| Rect::new(62, y, 294, 44)));
    // The stages are numbered while they explain an election.
    let step = |number: u8| causes.first.map(|_| format!("{number}. ")).unwrap_or_default();
    if drawing.pick(true, false) {
        heartbeats(drawing, cluster, &causes, &step(1));
    }
    timers(drawing, cluster, &causes, bands[0], &step(2));
    votes(drawing, cluster, bands[1], &step(3));
    Phrase::of_election(cluster).line(
        drawing,
        drawing.pick((714, 386), (180, 424)).into(),
        drawing.pick(125, 100),
    );
}

/// Draws a band with its title: above it in a wide drawing, and as one `word` before it in a narrow one.
fn band(drawing: &mut Drawing, area: Rect, (color, style): (Color, Style), title: String, word: &str) {
    drawing.region(area, color, style);
    let color = if color == Color::Gray { Color::Ink } else { color };
    let text = drawing.pick(Token::text(title).scaled(112), Token::text(word));
    let at = drawing.pick((area.x + 2, area.y - 17), (4, area.center().y));
    drawing.put(text.bold().color(color).align(Align::Start), at);
}

/// Returns the center of one of a band's `count` columns.
fn column(area: Rect, place: i64, count: i64) -> Point {
    Point { x: area.x + 4 + (area.width - 8) * (2 * place + 1) / (2 * count), y: area.center().y }
}

/// Draws one heart for each recent heartbeat interval. It is dashed if no leader was running to send it.
fn heartbeats(drawing: &mut Drawing, cluster: Cluster<'_>, causes: &Causes<'_>, step: &str) {
    let Some(interval) = cluster.servers().next().map(|it| it.config.heartbeat_interval.max(1)) else {
        return;
    };
    let intervals_since = |time: u64| cluster.events.now().saturating_sub(time) / interval + 1;
    let (title, sent) = match (causes.silent, cluster.leader().filter(|_| causes.first.is_none())) {
        (Some(id), _) => {
            let missed = cluster.events.outages(id).last().map_or(0, |it| intervals_since(it.from.0));
            (format!("{step}{id}’s heartbeats stop"), BEATS - missed.min(3))
        }
        (None, Some(leader)) => {
            let elected = cluster.events.facts_of(facts::ELECTED).rfind(|it| it.node == leader.id);
            (format!("{} sends heartbeats", leader.id), elected.map_or(0, |it| intervals_since(it.at.0)))
        }
        (None, None) => (format!("{step}no heartbeats arrive"), 0),
    };
    let area = Rect::new(556, 38, 316, 52);
    band(drawing, area, (Color::Gray, Style::Soft), title, "");
    for beat in 0..BEATS {
        let heart = tokens::heartbeat().scaled(130);
        let heart = if beat < sent { heart } else { heart.color(Color::Gray).style(Style::Dashed) };
        drawing.put(heart, column(Rect::new(area.x, area.y, 240, area.height), units(beat), units(BEATS)));
    }
    drawing.put(Token::note("time →"), (area.right() - 40, area.center().y));
}

/// Draws each server's election timer as on the ring, or else the reason why it isn't running.
fn timers(drawing: &mut Drawing, cluster: Cluster<'_>, causes: &Causes<'_>, area: Rect, step: &str) {
    let (title, color) = causes.first.map_or(("election timers".to_owned(), Color::Gray), |it| {
        (format!("{step}{} times out first", it.id), tokens::term_color(it.term()))
    });
    band(drawing, area, (color, Style::Soft), title, "timers");
    let count = units(cluster.servers().count());
    let scale = drawing.pick(190, 160).min(drawing.pick(1_000, 1_150) / count);
    for (server, place) in cluster.servers().zip(0..) {
        let token = match ring::timer(cluster, server) {
            _ if !cluster.world.is_up(server.id) => Token::icon(Icon::MINUS).color(Color::Gray).scaled(60),
            _ if causes.first.is_some_and(|it| it.id == server.id) => tokens::timeout(server.term()),
            Some((left, total)) => {
                Token::gauge(left, total, "").color(ring::color(cluster, server)).scaled(88)
            }
            None if server.is_leader() => {
                Token::icon(Icon::CROWN).color(ring::color(cluster, server)).scaled(80)
            }
            None => Token::icon(Icon::MINUS).color(Color::Gray).scaled(60),
        };
        let at = column(area, place, count);
        drawing.put(token.scaled(scale), at.offset(0, drawing.pick(-11, 0)));
        drawing.put(name(cluster, server), at.offset(0, drawing.pick(27, -33)));
    }
}

fn name(cluster: Cluster<'_>, server: &Server) -> Token {
    Token::text(server.id.to_string()).bold().faded(!cluster.world.is_up(server.id))
}

/// Draws a slot for each server's vote. The band turns green once the candidate has won.
fn votes(drawing: &mut Drawing, cluster: Cluster<'_>, area: Rect, step: &str) {
    let tally = Tally::focal(cluster).filter(|it| matches!(it.kind, Kind::Votes | Kind::PreVotes));
    let is_won = tally.as_ref().is_some_and(Tally::has_succeeded) && cluster.ghost.breaches().is_empty();
    let is_poll = tally.as_ref().is_some_and(|it| it.kind == Kind::PreVotes);
    let title = match &tally {
        Some(it) if is_won => format!("{step}a majority votes for {}", it.server.id),
        Some(it) if !cluster.is_split() => {
            format!("{step}{}votes for {}", if is_poll { "pre-" } else { "" }, it.server.id)
        }
        _ => "votes".to_owned(),
    };
    let paint = if is_won { (Color::Green, Style::Outline) } else { (Color::Gray, Style::Soft) };
    band(drawing, area, paint, title, if is_poll { "pre-\nvotes" } else { "votes" });
    let count = units(cluster.servers().count());
    let scale = drawing.pick(175, 160).min(drawing.pick(1_000, 1_150) / count);
    for (server, place) in cluster.servers().zip(0..) {
        let at = column(area, place, count).offset(0, drawing.pick(-11, 0));
        match &tally {
            Some(tally) => drawing.hold(tally.server.id, ballot(cluster, tally, server, scale), at),
            None => drawing.put(blank(server, scale), at),
        };
        if drawing.pick(true, false) {
            drawing.put(name(cluster, server), at.offset(0, 38));
        }
    }
}

fn blank(server: &Server, scale: i64) -> Token {
    let blank = Token::icon(tokens::BLANK_BALLOT).color(Color::Gray).style(Style::Dashed);
    blank.scaled(scale).key(format!("slot {}", server.id))
}

/// Returns a server's slot. It holds the vote that the candidate has received, or the name of the rival that got it.
fn ballot(cluster: Cluster<'_>, tally: &Tally<'_>, server: &Server, scale: i64) -> Token {
    let is_split = cluster.is_split();
    let is_same_election = tally.kind == Kind::Votes && server.term() == tally.server.term();
    let rival =
        server.persistent.voted_for.filter(|it| is_same_election && (is_split || *it != tally.server.id));
    match rival {
        _ if tally.members.has(server.id) && !is_split => tally.token(server.id).scaled(scale),
        Some(rival) => Token::chip(rival.to_string())
            .color(tokens::term_color(server.term()))
            .style(Style::Outline)
            .key(format!("rival {}", server.id)),
        None => blank(server, scale),
    }
}
