//! Moves a payload along its path, and paints its trail and its direction.

use super::messages::Message;
use crate::order::in_order;
use crate::scene::drawing::links::network::RoutedMessage;
use crate::scene::drawing::paint::geometry::StrokeKind;
use crate::scene::drawing::paint::painter::Painter;
use crate::scene::drawing::{Color, Fate, Point, Rect};
use crate::scene::route::Path;

/// The distances from the end of its path at which a delivered payload may rest, nearest first.
const REST_GAPS: [i64; 3] = [6, 14, 22];

/// The part of a route along which a payload moves. `first` and `last` are its ends, in thousandths of the route, and
/// keep the payload clear of both actors and the arrowhead.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Track<'a> {
    path: &'a Path,
    size: (i64, i64),
    length: i64,
    /// The distance from the payload's center to its edge, along the route.
    reach: i64,
    /// The distance from the payload's center to the tip of the chevron that shows its direction.
    lead: i64,
    pub(crate) first: i64,
    pub(crate) last: i64,
}

impl<'a> Track<'a> {
    pub(crate) fn new(path: &'a Path, size: (i64, i64)) -> Self {
        let (length, [from, to]) = (path.length(), path.ends());
        let chord = from.distance(to).max(1);
        let reach_in =
            |side: i64, distance: i64| (side * chord).checked_div(2 * distance.abs()).unwrap_or(i64::MAX);
        let reach_with = |margin: i64| {
            reach_in(size.0 + 2 * margin, to.x - from.x)
                .min(reach_in(size.1 + 2 * margin, to.y - from.y))
                .min(size.0 + size.1 + 2 * margin)
        };
        // The margin keeps the chevron's wings clear of the payload on a diagonal route too.
        let (reach, lead) = (reach_with(0), reach_with(9) + 9);
        let first = ((reach + 10) * 1_000 / length).clamp(240, 500);
        let last = (1_000 - (lead + 2) * 1_000 / length).clamp(first, 840);
        Self { path, size, length, reach, lead, first, last }
    }

    /// The offset at which the payload lies beside its path and still touches it.
    pub(crate) fn aside(&self) -> i64 {
        self.size.0.min(self.size.1) / 2
    }

    /// Finds the position nearest to `wanted` that `fits`, in thousandths of the path. It is `offset` units beside the
    /// path, and before the wall if there is one.
    pub(super) fn find_room(
        &self,
        wanted: i64,
        wall_at: Option<i64>,
        offset: i64,
        fits: &dyn Fn(Rect) -> bool,
    ) -> Option<(i64, Rect)> {
        let limit = wall_at.map(|at| at - (self.reach + 10) * 1_000 / self.length);
        let (wanted, end) = limit.map_or((wanted, 900), |limit| (limit, limit));
        nearby(wanted, end.clamp(0, 80), end)
            .map(|at| (at, Rect::around(self.path.beside(at, offset), self.size.0, self.size.1)))
            .find(|(_, rect)| fits(*rect))
    }

    /// Finds a place that `fits` for a delivered payload, next to the end of its path. It covers as few of the paths of
    /// `messages` as possible, because it would seem to be on them.
    pub(super) fn find_rest(&self, messages: &[&RoutedMessage], fits: &dyn Fn(Rect) -> bool) -> Option<Rect> {
        let approach = self.path.last();
        let (tip, behind) = (approach.to, approach.to.step(approach.control, 100));
        // Places beside the tip come before those behind it, which are farther from the receiver.
        let lag = |rect: &Rect| {
            let center = rect.center();
            ((center.x - tip.x) * (behind.x - tip.x) + (center.y - tip.y) * (behind.y - tip.y)).abs()
        };

        let mut best: Option<(usize, Rect)> = None;
        for gap in REST_GAPS {
            for rect in in_order(around(tip, self.size, gap), lag).into_iter().filter(|rect| fits(*rect)) {
                let parts = messages.iter().flat_map(|routed| routed.path.parts());
                let covered = parts.filter(|part| part.crosses(rect.grown(3))).count();
                if covered == 0 {
                    return Some(rect);
                }
                if best.is_none_or(|(fewest, _)| covered < fewest) {
                    best = Some((covered, rect));
                }
            }
        }
        best.map(|(_, rect)| rect)
    }

    /// Paints a message's path, and a chevron ahead of its payload if that is shown and there is room.
    pub(super) fn paint_trail(
        &self,
        painter: &mut Painter<'_>,
        message: &Message,
        color: Color,
        progress: i64,
        shows_payload: bool,
    ) {
        let path = self.path;
        let kind =
            StrokeKind::Trail { id: message.id, look: message.look(), is_on_wire: message.ends.is_none() };

        match message.fate {
            Fate::InFlight(_) => {
                painter.trace("wire", Color::Gray, path, kind);
                if message.style.token.is_some() {
                    let class = if message.is_delayed { "trail dashed" } else { "trail" };
                    painter.path(class, color, &path.until(progress).data());
                }

                let end = progress + self.lead * 1_000 / self.length;
                if shows_payload && end <= 1_000 + 2_000 / self.length {
                    let tip = path.until(end.min(1_000)).last();
                    painter.arrowhead("line head", color, tip.control, tip.to);
                }
            }
            Fate::Delivered => {
                painter.trace("line past", color, path, kind);
                painter.arrowhead("line past", color, path.last().control, path.last().to);
            }
            Fate::Lost => painter.trace("trail dashed", color, &path.until(progress), kind),
        }
    }
}

/// Sixteen boxes of this size that surround a point, each `gap` units from it.
fn around(point: Point, (width, height): (i64, i64), gap: i64) -> impl Iterator<Item = Rect> {
    let offsets = |side: i64| [-side / 2 - gap, 4 - side / 2, 0, side / 2 - 4, side / 2 + gap];
    let (columns, rows) = (offsets(width), offsets(height));
    let is_outer = |index| index == 0 || index == 4;

    let cells = (0..5).flat_map(|row| (0..5).map(move |column| (row, column)));
    cells
        .filter(move |&(row, column)| is_outer(row) || is_outer(column))
        .map(move |(row, column)| Rect::around(point.offset(columns[column], rows[row]), width, height))
}

/// The positions from `start` to `end` that are near `wanted`, nearest first, in thousandths of a path.
fn nearby(wanted: i64, start: i64, end: i64) -> impl Iterator<Item = i64> {
    let positions = (0..24).flat_map(move |step| [wanted + step * 25, wanted - step * 25]);
    positions.filter(move |at| (start..=end).contains(at))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::drawing::paint::painter::ORIGIN;
    use crate::scene::route::Route;

    #[test]
    fn a_chevron_never_touches_its_payload() {
        for to in [(300, 0), (300, 130), (200, 200), (60, 300), (-250, 140)].map(Point::from) {
            let path = Route::straight(ORIGIN, to).into();
            let track = Track::new(&path, (64, 28));
            let base = ORIGIN.step(to, track.lead - 9);
            for wing in [6, -6].map(|side| base.beside(to, ORIGIN, side)) {
                assert!(!Rect::around(ORIGIN, 64, 28).grown(2).contains(wing), "{to:?}");
            }
        }
    }
}
