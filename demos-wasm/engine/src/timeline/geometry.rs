//! Points, rectangles and curves, in whole pixels.
//!
//! Coordinates follow time rather than the screen, so that one layout serves both arrangements.

/// Converts a count, which validation has bounded.
pub(super) fn signed(count: usize) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Point {
    /// The position along the lanes.
    pub time: i64,
    /// The position across the lanes.
    pub across: i64,
}

impl Point {
    pub(super) fn offset(self, time: i64, across: i64) -> Self {
        Self { time: self.time + time, across: self.across + across }
    }

    /// The point at `distance` from this one, in the direction of `target`.
    pub(super) fn toward(self, target: Self, distance: i64) -> Self {
        let (time, across) = (target.time - self.time, target.across - self.across);
        let length = (time * time + across * across).isqrt().max(1);
        self.offset(time * distance / length, across * distance / length)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Rect {
    pub min: Point,
    pub max: Point,
}

impl Rect {
    /// The rectangle that extends this far from `center` in both directions of each axis.
    pub(super) fn around(center: Point, time: i64, across: i64) -> Self {
        Self { min: center.offset(-time, -across), max: center.offset(time, across) }
    }

    pub(super) fn between(one: Point, other: Point) -> Self {
        Self {
            min: Point { time: one.time.min(other.time), across: one.across.min(other.across) },
            max: Point { time: one.time.max(other.time), across: one.across.max(other.across) },
        }
    }

    pub(super) fn overlaps(self, other: Self) -> bool {
        self.min.time < other.max.time
            && other.min.time < self.max.time
            && self.min.across < other.max.across
            && other.min.across < self.max.across
    }

    pub(super) fn is_crossed_by(self, [from, to]: [Point; 2]) -> bool {
        if !self.overlaps(Self::between(from, to)) {
            return false;
        }
        let side = |time: i64, across: i64| {
            ((to.time - from.time) * (across - from.across) - (to.across - from.across) * (time - from.time))
                .signum()
        };
        let Self { min, max } = self;
        let sides = side(min.time, min.across)
            + side(min.time, max.across)
            + side(max.time, min.across)
            + side(max.time, max.across);
        sides.abs() < 4
    }
}

/// A quadratic Bézier curve.
#[derive(Debug, Clone, Copy)]
pub(super) struct Curve {
    pub from: Point,
    pub control: Point,
    pub to: Point,
}

impl Curve {
    /// A curve that is straight if `bend` is 0. Toward 50, it crosses the lanes first; toward -50, it follows its own lane first.
    pub(super) fn bent(from: Point, to: Point, bend: i64) -> Self {
        let control = from
            .offset((to.time - from.time) * (50 - bend) / 100, (to.across - from.across) * (50 + bend) / 100);
        Self { from, control, to }
    }

    pub(super) fn at(self, percent: i64) -> Point {
        let rest = 100 - percent;
        let mix = |from: i64, control: i64, to: i64| {
            (rest * rest * from + 2 * rest * percent * control + percent * percent * to) / 10_000
        };
        Point {
            time: mix(self.from.time, self.control.time, self.to.time),
            across: mix(self.from.across, self.control.across, self.to.across),
        }
    }

    /// Approximates the curve with line segments.
    pub(super) fn segments(self) -> impl Iterator<Item = [Point; 2]> {
        (0..5).map(move |part| [self.at(part * 20), self.at(part * 20 + 20)])
    }
}
