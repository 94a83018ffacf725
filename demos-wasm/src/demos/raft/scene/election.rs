//! Draws the votes of an election as one slot for each server, with an outline around a majority of the slots.

use super::panel::Panel;
use super::phrase::Phrase;
use super::tally::{Kind, Tally};
use super::{Cluster, tokens, units};
use crate::demos::raft::server::Server;
use crate::scene::drawing::{Color, Drawing, Point, Rect, Style, Token};

/// Draws the slots and the headline. `step` is the prefix that numbers the heading, if the election's causes have numbers.
pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, panel: &Panel, step: &str) {
    let (phrase, is_wide) = (Phrase::of_election(cluster), drawing.pick(true, false));
    let Some(tally) = Tally::focal(cluster).filter(|it| matches!(it.kind, Kind::Votes | Kind::PreVotes))
    else {
        phrase.stack(drawing, panel.area.center(), 160, 280);
        return;
    };
    let mut servers: Vec<&Server> = cluster.servers().collect();
    servers
        .sort_by_key(|it| (!tally.members.has(it.id), !cluster.world.is_up(it.id), it.id != tally.server.id));
    let count = units(servers.len());
    let pitch = drawing.pick((330 / count).min(70), (340 / count).min(66));
    let first: Point = drawing
        .pick((668, 232 - pitch * (count - 1) / 2), (180 - pitch * (count - 1) / 2, panel.area.y + 66))
        .into();
    let slot =
        |place: i64| if is_wide { first.offset(0, pitch * place) } else { first.offset(pitch * place, 0) };
    for (server, place) in servers.iter().zip(0..) {
        let name = Token::text(server.id.to_string()).bold().faded(!cluster.world.is_up(server.id));
        let token = ballot(cluster, &tally, server, pitch * drawing.pick(29, 26) / 10);
        drawing.hold(tally.server.id, token, slot(place));
        let (dx, dy) = drawing.pick((-56, 0), (0, 42));
        drawing.put(name, slot(place).offset(dx, dy));
    }
    let is_won = tally.has_succeeded() && cluster.ghost.breaches().is_empty();
    let majority = Rect::around(first, pitch, pitch).union(Rect::around(slot(count / 2), pitch, pitch));
    if !cluster.is_split() {
        let (color, style) =
            if is_won { (Color::Green, Style::Outline) } else { (Color::Gray, Style::Dashed) };
        drawing.region(majority, color, style);
    }
    let noun = if tally.kind == Kind::Votes { "votes" } else { "pre-votes" };
    let heading = Token::text(format!("{step}{noun}")).bold().color(tokens::term_color(tally.server.term()));
    drawing.put(heading.scaled(110), (drawing.pick(first.x, 180), majority.y - 18));
    if is_wide {
        phrase.stack(drawing, (792, majority.center().y - 12).into(), 150, 150);
    } else {
        phrase.line(drawing, panel.footer(drawing), 110);
    }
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
        None => {
            let blank = Token::icon(tokens::BLANK_BALLOT).color(Color::Gray).style(Style::Dashed);
            blank.scaled(scale).key(format!("slot {}", server.id))
        }
    }
}
