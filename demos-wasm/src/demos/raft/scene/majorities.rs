//! The configurations of a membership change, as columns with a ballot in the row of each voter.

use super::members::Group;
use super::panel::Panel;
use super::tokens;
use crate::scene::drawing::{Align, Color, Drawing, Rect, Style, Token};
use crate::sim::NodeId;

pub(super) fn draw(drawing: &mut Drawing, panel: &Panel, groups: &[Group]) {
    let centers = drawing.pick([628, 728], [280, 328]);
    for (group, x) in groups.iter().zip(centers) {
        column(drawing, panel, group, x);
    }
    let [old, new] = groups else { return };
    let (reach, height) = (drawing.pick(42, 24), (panel.row_height - 6).min(48));
    for (place, id) in old.majority.and(new.majority).iter().enumerate() {
        let y = panel.row(id).center().y;
        let band = Rect::new(centers[0] - reach, y - height / 2, centers[1] - centers[0] + 2 * reach, height);
        drawing.region(band, Color::Ink, Style::Outline);
        if place == 0 && drawing.pick(true, false) {
            drawing
                .put(Token::text("overlap").bold().scaled(115).align(Align::Start), (band.right() + 10, y));
        }
    }
    // Two majorities must share a server if together they need more votes than there are servers.
    let (votes, servers) = ([old, new].map(|it| it.majority.count()), old.voters.or(new.voters).count());
    if votes[0] + votes[1] > servers {
        let count = |index: usize| Token::text(votes[index].to_string()).color(groups[index].color);
        let rest = Token::text(format!("votes > {servers} servers"));
        let sum = Token::row([count(0), Token::text("+"), count(1), rest].map(Token::bold)).gap(5);
        drawing.put(sum.scaled(drawing.pick(115, 100)), drawing.pick((690, 383), (264, 392)));
    }
}

/// Outlines the voters. Those of one majority have a solid ballot.
fn column(drawing: &mut Drawing, panel: &Panel, group: &Group, x: i64) {
    let voters: Vec<NodeId> = group.voters.iter().collect();
    for run in voters.chunk_by(|a, b| a.0 + 1 == b.0) {
        let rows = panel.row(run[0]).union(panel.row(run[run.len() - 1]));
        let area = Rect::around((x, rows.center().y).into(), drawing.pick(56, 36), rows.height - 4);
        drawing.region(area, group.color, Style::Soft);
    }
    for id in voters {
        let ballot = tokens::ballot().color(group.color).scaled(drawing.pick(130, 110));
        let is_counted = group.majority.has(id);
        let ballot = if is_counted { ballot } else { ballot.style(Style::Outline).faded(true) };
        drawing.put(ballot, (x, panel.row(id).center().y));
    }
    let (name, size) = match group.name.as_str() {
        name if drawing.pick(true, false) => (format!("{name} voters"), format!("need {}", group.size())),
        "" => ("voters".to_owned(), group.size()),
        name => (name.to_owned(), group.size()),
    };
    let heading = Token::column([Token::text(name.trim_start()).bold(), Token::text(size)]);
    drawing.put(heading.gap(0).color(group.color), (x, panel.rows.y - 22));
}
