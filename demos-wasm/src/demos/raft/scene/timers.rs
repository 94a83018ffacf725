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
    let shortest = timers.iter().map(|(_, (remaining, _))| *remaining).min();
    for (row, &(id, (remaining, total))) in (0..).zip(&timers) {
        let (y, is_first) = (top + row * pitch + pitch / 2, Some(remaining) == shortest);
        let color = if is_first { Color::Gold } else { Color::Gray };
        let width = (length * units(remaining.min(total)) / units(total).max(1)).max(2);
        drawing.put(Token::text(id.to_string()).bold().color(color), (left - 22, y));
        drawing.put(
            Token::block(width, pitch * 3 / 5).color(color).faded(!is_first).align(Align::Start),
            (left, y),
        );
        let time = Token::text(duration(remaining)).color(color).align(Align::Start);
        drawing.put(if is_first { time.bold() } else { time }, (left + width + 8, y));
    }
    drawing.line(Line::new((left, top), (left, top + count * pitch)).color(Color::Ink));
}
