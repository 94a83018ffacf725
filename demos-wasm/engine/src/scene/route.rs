//! The path of a link, and the places along it where a label can go.

use super::rect::Rect;
use crate::view::geometry::Point;

pub(super) type Segment = [Point; 2];

/// A cross product that is positive if `c` is to the right of the line from `a` to `b` on the screen, and negative if
/// it is to the left.
pub(super) fn turn(a: Point, b: Point, c: Point) -> i64 {
    (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x)
}

pub(super) fn intersects([a, b]: Segment, [c, d]: Segment) -> bool {
    (turn(a, b, c) > 0) != (turn(a, b, d) > 0) && (turn(c, d, a) > 0) != (turn(c, d, b) > 0)
}

/// Whether a segment has a point in an area.
pub(super) fn touches([a, b]: Segment, area: Rect) -> bool {
    let is_apart = a.x.max(b.x) < area.x
        || a.x.min(b.x) > area.right()
        || a.y.max(b.y) < area.y
        || a.y.min(b.y) > area.bottom();
    !is_apart && {
        let sides = area.corners().map(|corner| turn(a, b, corner));
        sides.iter().any(|side| *side >= 0) && sides.iter().any(|side| *side <= 0)
    }
}

pub(super) fn distance_to_segment(point: Point, [a, b]: Segment) -> i64 {
    let (dx, dy) = (b.x - a.x, b.y - a.y);
    let along = (((point.x - a.x) * dx + (point.y - a.y) * dy) * 1_000).checked_div(dx * dx + dy * dy);
    point.distance(a.towards(b, along.unwrap_or(0).clamp(0, 1_000)))
}

/// A quadratic Bézier curve.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Route {
    pub(super) from: Point,
    pub(super) control: Point,
    pub(super) to: Point,
}

impl Route {
    pub(super) fn straight(from: Point, to: Point) -> Self {
        Self { from, control: from.towards(to, 500), to }
    }

    /// A curve whose middle is `bend` units to the right of the straight line.
    pub(super) fn bent(from: Point, to: Point, bend: i64) -> Self {
        Self { from, control: from.towards(to, 500).beside(to, from, 2 * bend), to }
    }

    pub(super) fn reversed(self) -> Self {
        if self.control == self.from.towards(self.to, 500) {
            return Self::straight(self.to, self.from);
        }
        Self { from: self.to, to: self.from, ..self }
    }

    pub(super) fn at(self, progress: i64) -> Point {
        self.until(progress).to
    }

    /// The first `progress` thousandths of the curve.
    pub(super) fn until(self, progress: i64) -> Self {
        let control = self.from.towards(self.control, progress);
        Self {
            from: self.from,
            control,
            to: control.towards(self.control.towards(self.to, progress), progress),
        }
    }

    /// The curve shifted `offset` units to the right, so that the paths in opposite directions don't coincide.
    pub(super) fn lane(self, offset: i64) -> Self {
        if self.control == self.from.towards(self.to, 500) {
            let [from, to] = [self.from, self.to].map(|end| end.beside(self.to, self.from, offset));
            return Self::straight(from, to);
        }
        let (from, control, to) = (self.from, self.control, self.to);
        Self {
            from: from.beside(control, from, offset),
            control: control.beside(to, from, offset),
            to: to.beside(to, control, offset),
        }
    }

    pub(super) fn data(self) -> String {
        let Self { from, control, to } = self;
        format!("M{} {}Q{} {} {} {}", from.x, from.y, control.x, control.y, to.x, to.y)
    }

    /// Whether the curve passes through an area.
    pub(super) fn crosses(self, area: Rect) -> bool {
        self.segments().any(|segment| touches(segment, area))
    }

    /// Approximates the curve with straight segments.
    pub(super) fn segments(self) -> impl Iterator<Item = Segment> {
        let count = if self.control == self.from.towards(self.to, 500) { 1 } else { 10 };
        (0..count).map(move |index| [index, index + 1].map(|step| self.at(step * 1_000 / count)))
    }

    fn length(self) -> i64 {
        let middle = self.at(500);
        (self.from.distance(middle) + middle.distance(self.to)).max(1)
    }

    /// Candidate centers for a label of this size: on either side of the curve, and as a last resort on it.
    pub(super) fn margins(self, width: i64, height: i64) -> Vec<Point> {
        let Self { from, to, .. } = self;
        let across = width * (to.y - from.y).abs() + height * (to.x - from.x).abs();
        let gap = across / (2 * from.distance(to).max(1)) + 5;
        let mut centers = Vec::new();
        for progress in [500, 650, 350, 800, 200] {
            centers.extend([gap, -gap].map(|gap| self.at(progress).beside(to, from, gap)));
        }
        centers.extend([500, 350, 650].map(|progress| self.at(progress)));
        centers
    }
}

/// One or more curves that are joined end to end.
#[derive(Debug, Clone)]
pub(crate) struct Path {
    first: Route,
    rest: Vec<Route>,
}

impl From<Route> for Path {
    fn from(first: Route) -> Self {
        Self { first, rest: Vec::new() }
    }
}

impl Path {
    /// Straight lines from `from` past each of the `corners` to `to`. The corners are rounded.
    pub(super) fn rounded(from: Point, corners: &[Point], to: Point) -> Self {
        let (mut parts, mut start) = (Vec::new(), from);
        for (index, &control) in corners.iter().enumerate() {
            let next = corners.get(index + 1).copied().unwrap_or(to);
            let [entry, exit] = [start, next].map(|end| control.step(end, 14.min(control.distance(end) / 2)));
            parts.extend([Route::straight(start, entry), Route { from: entry, control, to: exit }]);
            start = exit;
        }
        parts.push(Route::straight(start, to));
        Self { first: parts.remove(0), rest: parts }
    }

    pub(super) fn parts(&self) -> impl DoubleEndedIterator<Item = Route> {
        std::iter::once(self.first).chain(self.rest.iter().copied())
    }

    pub(super) fn last(&self) -> Route {
        self.rest.last().copied().unwrap_or(self.first)
    }

    /// The first and the last point.
    pub(super) fn ends(&self) -> Segment {
        [self.first.from, self.last().to]
    }

    pub(super) fn length(&self) -> i64 {
        self.parts().map(Route::length).sum()
    }

    pub(super) fn segments(&self) -> impl Iterator<Item = Segment> {
        self.parts().flat_map(Route::segments)
    }

    pub(super) fn reversed(&self) -> Self {
        Self {
            first: self.last().reversed(),
            rest: self.parts().rev().skip(1).map(Route::reversed).collect(),
        }
    }

    /// See [`Route::lane`]. A path with corners has no room for lanes, and is unchanged.
    pub(super) fn lane(self, offset: i64) -> Self {
        if self.rest.is_empty() { self.first.lane(offset).into() } else { self }
    }

    /// The index of the part in which the first `progress` thousandths end, and that part up to there.
    fn split(&self, progress: i64) -> (usize, Route) {
        if self.rest.is_empty() {
            return (0, self.first.until(progress));
        }
        let mut left = self.length() * progress;
        for (index, part) in self.parts().enumerate() {
            if left <= part.length() * 1_000 {
                return (index, part.until(left / part.length()));
            }
            left -= part.length() * 1_000;
        }
        (self.rest.len(), self.last())
    }

    pub(super) fn at(&self, progress: i64) -> Point {
        self.split(progress).1.to
    }

    /// The point that is `offset` units to the right of the path.
    pub(super) fn beside(&self, progress: i64, offset: i64) -> Point {
        if offset == 0 {
            return self.at(progress);
        }
        self.at(progress).beside(
            self.at((progress + 100).min(1_000)),
            self.at((progress - 100).max(0)),
            offset,
        )
    }

    /// The first `progress` thousandths of the path.
    pub(super) fn until(&self, progress: i64) -> Self {
        match self.split(progress) {
            (0, part) => part.into(),
            (index, part) => Self { first: self.first, rest: [&self.rest[..index - 1], &[part]].concat() },
        }
    }

    pub(super) fn data(&self) -> String {
        let curve =
            |Route { control, to, .. }: &Route| format!("Q{} {} {} {}", control.x, control.y, to.x, to.y);
        self.first.data() + &self.rest.iter().map(curve).collect::<String>()
    }
}
