//! The path of a link, and the places along it where a label can go.

use crate::view::geometry::Point;

/// A quadratic Bézier curve.
#[derive(Debug, Clone, Copy)]
pub(super) struct Route {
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

    /// The curve shifted slightly to the right, so that the paths in opposite directions don't coincide.
    pub(super) fn lane(self) -> Self {
        let (from, control, to) = (self.from, self.control, self.to);
        Self {
            from: from.beside(control, from, 4),
            control: control.beside(to, from, 4),
            to: to.beside(to, control, 4),
        }
    }

    pub(super) fn data(self) -> String {
        let Self { from, control, to } = self;
        format!("M{} {}Q{} {} {} {}", from.x, from.y, control.x, control.y, to.x, to.y)
    }

    /// Candidate centers for a label, nearest to `progress` first: on the curve, then beside it.
    pub(super) fn spots(self, progress: i64) -> impl Iterator<Item = Point> {
        const OFFSETS: [(i64, i64); 9] =
            [(0, 0), (0, 20), (0, -20), (24, 0), (-24, 0), (48, 0), (-48, 0), (72, 0), (-72, 0)];
        OFFSETS.into_iter().flat_map(move |(x, y)| {
            let nearby = (0..50).flat_map(move |step| [progress + step * 20, progress - step * 20]);
            let points = nearby.filter(|at| (0..=1_000).contains(at)).map(move |at| self.at(at));
            points.map(move |point| Point { x: point.x + x, y: point.y + y })
        })
    }
}
