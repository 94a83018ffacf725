//! Draws each configuration as a band with one slot for each voter, in line with the servers. A slot is filled once that
//! voter's vote or acknowledgment has been counted.

use super::members::Group;
use super::rivals::Election;
use super::row::Row;
use super::tally::{Kind, Tally};
use super::tokens;
use crate::demos::raft::configuration::Servers;
use crate::demos::raft::server::Server;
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
        let area = drawing.pick(Rect::new(at.x - 52, 4, 104, 408), Rect::new(46, at.y - 26, 313, 52));
        drawing.region(area, Color::Ink, Style::Soft);
        if drawing.pick(true, false) {
            drawing.put(Token::text("shared").bold(), (at.x, 20));
        }
    }
    let copies = Tally::focal(cluster).filter(|it| it.kind == Kind::Copies);
    // In a contest, the bands also take the place of the logs and the headline.
    let wide = if election.is_contest { [240, 352] } else { [246, 328] };
    let positions =
        if groups.len() > 1 { drawing.pick(wide, [288, 336]) } else { [drawing.pick(280, 314); 2] };
    for (group, across) in groups.iter().zip(positions) {
        let uses_group = |it: &&Tally<'_>| group.disjoint.is_none() && uses(it.server, group);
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
        let (width, height) = drawing.pick((96, if election.is_contest { 84 } else { 72 }), (38, 36));
        let area = |at| Rect::around(slot(at), width, height);
        let runs: Vec<Rect> =
            row.runs(group.voters).into_iter().map(|(a, b)| area(a).union(area(b))).collect();
        let slots: Vec<_> = group.voters.iter().map(|id| (id, slot(row.at(id)))).collect();
        for run in &runs {
            drawing.region(*run, group.color, Style::Outline);
        }
        for (id, at) in slots {
            drawing.put(self.slot(election, counted, id, drawing.pick(190, 115)), at);
        }
        if let Some(extent) = runs.into_iter().reduce(Rect::union) {
            self.labels(drawing, election, extent, counted);
        }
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
            (true, None) if self.group.disjoint.is_some() => Token::icon(Icon::DOT).color(color),
            (true, None) => Token::badge(Icon::CHECK).color(color).key(format!("{name} ack {id}")),
            (false, Some(_)) if has_refused => {
                return Token::badge(Icon::CROSS).color(Color::Ink).scaled(scale * 3 / 4);
            }
            (false, Some(_)) => Token::icon(tokens::BLANK_BALLOT).color(color).style(Style::Dashed),
            (false, None) => Token::icon(Icon::DOT).color(color).style(Style::Dashed),
        };
        token.scaled(scale)
    }

    /// Returns the count, such as `2 of 3`, with its meaning and its color. There is no count if nothing is counted.
    fn verdict(&self, election: &Election<'_>, counted: Option<Servers>) -> (Option<String>, String, Color) {
        let (group, voters) = (self.group, self.group.voters.count());
        let needed = voters / 2 + 1;
        let Some(count) = counted.map(Servers::count) else {
            let is_replaced = election.cluster.leader().is_some_and(|it| !uses(it, group));
            let words = if is_replaced { "replaced".to_owned() } else { format!("majority: {needed}") };
            return (None, words, group.color);
        };
        let is_decided = election.candidates.iter().any(Tally::has_succeeded);
        let (words, color) = match self.tally.filter(|it| it.kind == Kind::Votes) {
            Some(it) if it.has_succeeded() => (format!("{} elected", it.server.id), Color::Green),
            Some(_) if is_decided => ("no majority".to_owned(), group.color),
            _ if group.disjoint.is_some() => ("could decide".to_owned(), group.color),
            _ if count < needed => (format!("needs {needed}"), group.color),
            _ => ("a majority".to_owned(), group.color),
        };
        (Some(format!("{count} of {voters}")), words, color)
    }

    /// Draws the configuration's name before the band, and the count after it.
    fn labels(&self, drawing: &mut Drawing, election: &Election<'_>, band: Rect, counted: Option<Servers>) {
        let (group, center) = (self.group, band.center());
        let (count, words, color) = self.verdict(election, counted);
        let count = count.map(|it| Token::text(it).bold().color(color));
        let title = |text: &str| Token::text(text.trim_start()).bold().color(group.color);
        if drawing.pick(false, true) {
            drawing.put(
                title(if group.name.is_empty() { "voters" } else { &group.name }),
                (center.x, band.y - 10),
            );
            if let Some(count) = count {
                drawing.put(count, (center.x, band.bottom() + 10));
            }
            return;
        }
        let name = match self.tally.filter(|it| it.kind == Kind::Votes && band.x > 110) {
            Some(it) => {
                let question = Token::text(format!("elect {}?", it.server.id)).color(group.color);
                let name = title(&format!("{} voters", group.name)).scaled(120);
                Token::column([name, question.scaled(110)]).gap(0).align_parts(Align::End)
            }
            None => title(&format!("{}\nvoters", group.name)).scaled(120),
        };
        drawing.put(name.align(Align::End), (band.x - 12, center.y));
        let words = Token::text(words).bold().color(color).scaled(105);
        let lines = Token::column(count.map(|it| it.scaled(170)).into_iter().chain([words]));
        drawing
            .put(lines.gap(0).align_parts(Align::Start).align(Align::Start), (band.right() + 14, center.y));
    }
}

/// Returns whether a server counts majorities of this group's voters.
fn uses(server: &Server, group: &Group) -> bool {
    [server.configuration.voters, server.configuration.outgoing].contains(&group.voters)
}
