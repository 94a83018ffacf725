//! Draws the election timers while there is no leader, as one bar per follower on a common scale.

use super::panel::Panel;
use super::phrase::Phrase;
use super::{Cluster, ring, units};
use crate::scene::drawing::{Align, Color, Drawing, Line, Point, Token};
use crate::scene::duration;

pub(super) fn draw(drawing: &mut Drawing, cluster: Cluster<'_>, panel: &Panel, phrase: &Phrase) {
    let timers: Vec<_> =
        cluster.running().filter_map(|it| Some((it.id, ring::timer(cluster, it)?))).collect();
    let (area, count) = (panel.area, units(timers.len()).max(1));
    let pitch = drawing.pick((210 / count).min(44), ((area.height - 62) / count).min(30));
    let top = drawing.pick(166, area.y + 58);
    if drawing.pick(true, false) {
        phrase.stack(drawing, Point { x: area.center().x, y: 76 }, 130, area.width - 24);
    } else {
        phrase.line(drawing, Point { x: area.center().x, y: area.y + 20 }, 120);
    }
    let (left, length) = (area.x + 42, area.width - drawing.pick(112, 104));
    drawing.put(Token::note("time until election").align(Align::Start), (left, top - drawing.pick(14, 10)));
    // All bars look alike, because the reader is asked to predict which timer expires first.
    let color = Color::Gray;
    for (row, &(id, (remaining, total))) in (0..).zip(&timers) {
        let y = top + row * pitch + pitch / 2;
        let width = (length * units(remaining.min(total)) / units(total).max(1)).max(2);
        drawing.put(Token::text(id.to_string()).bold().color(color), (left - 22, y));
        drawing.put(Token::block(width, pitch * 3 / 5).color(color).align(Align::Start), (left, y));
        drawing.put(Token::text(duration(remaining)).color(color).align(Align::Start), (left + width + 8, y));
    }
    drawing.line(Line::new((left, top), (left, top + count * pitch)).color(Color::Ink));
}
