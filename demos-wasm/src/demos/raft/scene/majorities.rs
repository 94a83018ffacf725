//! Draws each configuration as a band with one slot for each voter, in line with the servers. A slot is filled once that
//! voter's vote or acknowledgment has been counted.

use super::members::Group;
use super::rivals::{Election, can_vote};
use super::row::Row;
use super::tally::{Kind, Tally};
use super::tokens;
use crate::demos::raft::configuration::Servers;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Point, Rect, Style, Token};
use crate::sim::NodeId;

/// The progress of one configuration toward a majority.
struct Band<'a> {
    group: &'a Group,
    /// The election or commit that is being counted, if any.
    tally: Option<&'a Tally<'a>>,
    /// The band's y coordinate in a wide drawing, and its x coordinate in a narrow one.
    across: i64,
}

pub(super) fn draw(drawing: &mut Drawing, election: &Election<'_>, row: &Row, groups: &[Group]) {
    let cluster = election.cluster;
    for server in cluster.running().filter(|it| election.is_deciding(it)) {
        let at = row.at(server.id);
        let area = drawing.pick(Rect::new(at.x - 52, 4, 104, 370), Rect::new(46, at.y - 26, 313, 52));
        drawing.region(area, Color::Ink, Style::Soft);
        if drawing.pick(true, false) {
            drawing.put(Token::text("overlap").bold(), (at.x, 20));
        }
    }
    let copies = Tally::focal(cluster).filter(|it| it.kind == Kind::Copies);
    // The bands move up into the place of the logs while those are hidden.
    let wide = if election.contest().is_some() { [218, 322] } else { [246, 328] };
    let positions =
        if groups.len() > 1 { drawing.pick(wide, [288, 336]) } else { [drawing.pick(280, 314); 2] };
    for (group, across) in groups.iter().zip(positions) {
        let uses_group = |it: &&Tally<'_>| {
            let configuration = it.server.configuration;
            group.disjoint.is_none() && [configuration.voters, configuration.outgoing].contains(&group.voters)
        };
        let tally =
            election.candidates.iter().chain(&copies).filter(uses_group).max_by_key(|it| it.members.count());
        Band { group, tally, across }.draw(drawing, election, row);
    }
}

impl Band<'_> {
    fn draw(&self, drawing: &mut Drawing, election: &Election<'_>, row: &Row) {
        let group = self.group;
        let counted = group.disjoint.or(self.tally.map(|it| it.counted(election.cluster).and(group.voters)));
        let slot = |at: Point| drawing.pick(Point { y: self.across, ..at }, Point { x: self.across, ..at });
        let (width, height) =
            drawing.pick((96, if election.contest().is_some() { 84 } else { 72 }), (38, 36));
        let area = |at| Rect::around(slot(at), width, height);
        let runs: Vec<Rect> =
            row.runs(group.voters).into_iter().map(|(a, b)| area(a).union(area(b))).collect();
        let slots: Vec<_> = group.voters.iter().map(|id| (id, slot(row.at(id)))).collect();
        let needed = self.needed_by_rival(election, counted).unwrap_or(group.voters);
        let outlines: Vec<Rect> = row.runs(needed).into_iter().map(|(a, b)| area(a).union(area(b))).collect();
        let is_short = election.contest().is_some() && !self.tally.is_some_and(Tally::has_succeeded);
        for run in runs.iter().filter(|_| needed != group.voters) {
            drawing.region(*run, group.color, Style::Soft);
        }
        for outline in outlines {
            drawing.region(outline, group.color, if is_short { Style::Dashed } else { Style::Outline });
        }
        for (id, at) in slots {
            drawing.put(self.slot(election, counted, id, drawing.pick(190, 115)), at);
        }
        if let Some(extent) = runs.into_iter().reduce(Rect::union) {
            self.labels(drawing, election, extent, counted);
        }
    }

    /// Returns the voters that one of two rivals has won or can still hope for. Their outline is dashed until it wins.
    fn needed_by_rival(&self, election: &Election<'_>, counted: Option<Servers>) -> Option<Servers> {
        let candidate = election.contest().and(self.tally)?.server;
        let hopes = election.cluster.running().filter(|it| can_vote(it, candidate));
        Some(hopes.fold(counted?, |set, it| set.with(it.id)))
    }

    /// Returns a voter's slot, which shows only its name if nothing is being counted.
    fn slot(&self, election: &Election<'_>, counted: Option<Servers>, id: NodeId, scale: i64) -> Token {
        let (color, name) = (self.group.color, &self.group.name);
        let Some(counted) = counted else {
            return Token::text(id.to_string()).bold().color(color).scaled(scale.min(125));
        };
        let votes = self.tally.filter(|it| it.kind == Kind::Votes);
        let has_refused = election.cluster.server(id).zip(votes).is_some_and(|(voter, tally)| {
            election.is_deciding(voter)
                && voter.term() == tally.server.term()
                && voter.persistent.voted_for.is_some_and(|it| it != tally.server.id)
        });
        let token = match (counted.has(id), votes) {
            (true, Some(tally)) => election.ballot(tally, id),
            (true, None) => Token::badge(Icon::CHECK).color(color).key(format!("{name} ack {id}")),
            (false, Some(_)) if has_refused => {
                return Token::badge(Icon::CROSS).color(Color::Ink).scaled(scale * 3 / 4);
            }
            (false, Some(_)) => Token::icon(tokens::BLANK_BALLOT).color(color).style(Style::Dashed),
            (false, None) => Token::icon(Icon::DOT).color(color).style(Style::Dashed),
        };
        token.scaled(scale)
    }

    /// Draws the configuration's name before the band, and the count after it.
    fn labels(&self, drawing: &mut Drawing, election: &Election<'_>, band: Rect, counted: Option<Servers>) {
        let (group, voters) = (self.group, self.group.voters.count());
        let (needed, center) = (voters / 2 + 1, band.center());
        let count = counted.map_or(needed, Servers::count);
        let (verdict, color) = match self.tally.filter(|it| it.kind == Kind::Votes) {
            _ if counted.is_none() => ("needed".to_owned(), group.color),
            Some(it) if it.has_succeeded() => (format!("{} elected", it.server.id), Color::Green),
            Some(_) if election.candidates.iter().any(Tally::has_succeeded) => {
                ("no majority".to_owned(), group.color)
            }
            _ if count < needed => (format!("needs {needed}"), group.color),
            _ => ("a majority".to_owned(), group.color),
        };
        let size = Token::text(format!("{count} of {voters}")).bold().color(color);
        let title = |text: &str| Token::text(text).bold().color(group.color);
        if drawing.pick(false, true) {
            drawing.put(
                title(if group.name.is_empty() { "voters" } else { &group.name }),
                (center.x, band.y - 10),
            );
            if counted.is_some() {
                drawing.put(size, (center.x, band.bottom() + 10));
            }
            return;
        }
        let name = match self.tally.filter(|it| it.kind == Kind::Votes && band.x > 110) {
            Some(it) => {
                let question = Token::text(format!("elect {}?", it.server.id)).color(group.color);
                let name = title(format!("{} voters", group.name).trim_start()).scaled(120);
                Token::column([name, question.scaled(110)]).gap(0).align_parts(Align::End)
            }
            None => title(format!("{}\nvoters", group.name).trim_start()).scaled(120),
        };
        drawing.put(name.align(Align::End), (band.x - 12, center.y));
        let lines = Token::column([size.scaled(170), Token::text(verdict).bold().color(color).scaled(105)]);
        drawing
            .put(lines.gap(0).align_parts(Align::Start).align(Align::Start), (band.right() + 14, center.y));
    }
}
