//! Geometric tests for the rules.

use crate::scene::drawing::paint::geometry::{Area, AreaKind};
use crate::scene::drawing::{Point, Rect};

pub(super) type Segment = [Point; 2];

/// Whether two lines cross.
pub(super) fn cross(one: &[Segment], other: &[Segment]) -> bool {
    let side = |[a, b]: Segment, at: Point| ((b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x)) > 0;
    let straddles = |line: Segment, [a, b]: Segment| side(line, a) != side(line, b);
    one.iter().any(|&a| other.iter().any(|&b| straddles(a, b) && straddles(b, a)))
}

pub(super) fn length(line: &[Segment]) -> i64 {
    line.iter().map(|[a, b]| a.distance(*b)).sum()
}

/// Points along a line, at most three units apart.
pub(super) fn samples(line: &[Segment]) -> Vec<Point> {
    let along = |&[a, b]: &Segment| {
        let count = a.distance(b) / 3 + 1;
        (0..=count).map(move |step| a.offset((b.x - a.x) * step / count, (b.y - a.y) * step / count))
    };
    line.iter().flat_map(along).collect()
}

pub(super) fn ends(line: &[Segment]) -> Option<Segment> {
    Some([line.first()?[0], line.last()?[1]])
}

pub(super) fn encloses(outer: Rect, inner: Rect) -> bool {
    outer.union(inner) == outer
}

fn is_round(area: &Area) -> bool {
    matches!(area.kind, AreaKind::Actor { is_round: true, .. } | AreaKind::Badge | AreaKind::Marker(..))
}

/// Whether a point is inside an area that has grown by `margin`.
pub(super) fn contains(area: &Area, margin: i64, at: Point) -> bool {
    let rect = area.rect.grown(margin);
    (rect.x..=rect.right()).contains(&at.x)
        && (rect.y..=rect.bottom()).contains(&at.y)
        && (!is_round(area) || at.distance(rect.center()) <= rect.width / 2)
}

/// Whether two areas overlap by more than the two units that their margins and rounded corners allow.
pub(super) fn overlap(one: &Area, other: &Area) -> bool {
    let reaches = |round: &Area, other: &Area| {
        let (center, rect) = (round.rect.center(), other.rect);
        let nearest =
            Point { x: center.x.clamp(rect.x, rect.right()), y: center.y.clamp(rect.y, rect.bottom()) };
        !is_round(round) || contains(round, -3, nearest)
    };
    one.rect.grown(-2).overlaps(other.rect) && reaches(one, other) && reaches(other, one)
}
