//! Finds paths around actors, tokens, and walls.
//!
//! A path depends only on its ends and on the fixed elements, never on the messages, so it stays in place while they move.

use crate::scene::drawing::elements::token::Shape;
use crate::scene::drawing::links::wall::Wall;
use crate::scene::drawing::{Actor, Point, Rect, Silhouette, Token};
use crate::scene::route::{Path, Route, Segment, distance_to_segment, touches};

/// The distances by which a curve may leave the straight line, in the order in which they are tried.
const BENDS: [i64; 7] = [12, 24, 38, 54, 74, 100, 132];
/// A path belongs to the things within this distance of its ends, and need not avoid them.
const REACH: i64 = 6;

/// A fixed element of a drawing.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Obstacle {
    pub(crate) area: Rect,
    pub(crate) is_round: bool,
    /// Whether paths must avoid it. Text has a halo and stays legible on a line, so only walls must avoid text.
    pub(crate) is_solid: bool,
}

impl Obstacle {
    pub(crate) fn is_near(&self, segment: Segment, margin: i64) -> bool {
        touches(segment, self.area.grown(margin))
            && (!self.is_round
                || distance_to_segment(self.area.center(), segment) < self.area.width / 2 + margin)
    }
}

impl Token {
    /// Whether the token has a part other than text and bars, so that a line through it would seem to stop there.
    pub(crate) fn is_solid(&self) -> bool {
        match &self.shape {
            Shape::Text(_) | Shape::Block(..) => false,
            Shape::Row(parts) | Shape::Column(parts) => parts.iter().any(Self::is_solid),
            _ => true,
        }
    }
}

/// One end of a path.
#[derive(Clone, Copy)]
pub(crate) enum End<'a> {
    /// The edge of an actor, on the side from which the path arrives.
    Actor(&'a Actor),
    /// The edge of an area, such as that of a token.
    Area(Rect),
    Point(Point),
}

impl End<'_> {
    fn area(self) -> Rect {
        match self {
            Self::Actor(actor) => actor.body(),
            Self::Area(area) => area,
            Self::Point(point) => Rect::around(point, 2 * REACH, 2 * REACH),
        }
    }

    fn center(self) -> Point {
        self.area().center()
    }

    /// The area on whose edge a path ends, and whether that edge is round.
    fn outline(self) -> (Rect, bool) {
        match self {
            Self::Actor(actor) => (actor.body().grown(actor.clearance()), actor.silhouette.is_round()),
            Self::Area(area) => (area.grown(if area.width == 0 { 0 } else { 4 }), false),
            Self::Point(point) => (Rect::around(point, 0, 0), false),
        }
    }

    /// The point on the outline in the direction of `target`.
    pub(super) fn port(self, target: Point) -> Point {
        let (center, (area, is_round)) = (self.center(), self.outline());
        if is_round {
            return center.step(target, area.height / 2);
        }
        let reach =
            |side: i64, distance: i64| (side / 2 * 1_000).checked_div(distance.abs()).unwrap_or(1_000);
        let across = reach(area.width, target.x - center.x);
        center.towards(target, across.min(reach(area.height, target.y - center.y)).min(1_000))
    }

    /// Whether a path may end beside the middle of a side, in order to be horizontal or vertical.
    fn is_flexible(self) -> bool {
        match self {
            Self::Actor(actor) => actor.silhouette != Silhouette::Disc,
            Self::Area(_) => true,
            Self::Point(_) => false,
        }
    }
}

/// The horizontal or vertical line between two areas that are almost aligned. It passes through the center of one, and
/// meets the other near the middle of a side. Each area comes with whether the line must point at its center.
fn straightened(ends: [(Rect, bool); 2]) -> Option<Route> {
    let level = |[(a, is_a_fixed), (b, is_b_fixed)]: [(Rect, bool); 2]| {
        let (from, to) = (a.center(), b.center());
        let is_at_a = is_a_fixed || !is_b_fixed && a.height < b.height;
        let (y, other) = if is_at_a { (from.y, b) } else { (to.y, a) };
        let (start, end) = if from.x < to.x { (a.right(), b.x) } else { (a.x, b.right()) };
        let error = (to.y - from.y).abs();
        let is_close = error > 0 && error * 6 <= (to.x - from.x).abs() && error * 4 <= other.height;
        (is_close && !(is_a_fixed && is_b_fixed) && !a.overlaps(b)).then_some([(start, y), (end, y)])
    };
    let transposed = ends.map(|(it, is_fixed)| (Rect::new(it.y, it.x, it.height, it.width), is_fixed));
    let [from, to] = level(ends).or_else(|| Some(level(transposed)?.map(|(y, x)| (x, y))))?;
    Some(Route::straight(from.into(), to.into()))
}

/// The path that ignores all obstacles. Its middle is `bend` units to the right of the straight line.
pub(crate) fn direct([a, b]: [End<'_>; 2], bend: i64) -> Route {
    if bend == 0 {
        let level = straightened([a.outline(), b.outline()]).filter(|_| a.is_flexible() && b.is_flexible());
        let route = level.unwrap_or(Route::straight(a.port(b.center()), b.port(a.center())));
        // Ends that touch would leave the path without a direction, and no wall could cross it.
        let Route { from, to, .. } = route;
        return if from == to {
            Route::straight(from.step(a.center(), 2), to.step(b.center(), 2))
        } else {
            route
        };
    }
    let control = Route::bent(a.center(), b.center(), bend).control;
    Route { from: a.port(control), control, to: b.port(control) }
}

/// Returns a path within `bounds` that avoids `walls` and all unrelated `obstacles`: the [direct] one if it is clear, or
/// else a gentle curve, or else the shortest way around. Returns `None` if there is no way.
pub(crate) fn find_path(
    ends: [End<'_>; 2],
    bend: i64,
    obstacles: &[Obstacle],
    walls: &[Wall],
    bounds: Rect,
) -> Option<Path> {
    let is_unrelated = |obstacle: &&Obstacle| !ends.iter().any(|end| end.area().overlaps(obstacle.area));
    let (solids, labels) = obstacles.iter().filter(is_unrelated).partition(|obstacle| obstacle.is_solid);
    let search = Search { ends, solids, labels, walls, bounds };
    let route = direct(ends, bend);
    if route.segments().all(|segment| search.is_clear(segment, 1)) {
        return Some(route.into());
    }
    search.curve().map(Path::from).or_else(|| search.detour())
}

/// The path between two ends, which is the direct one if there is no way around the `obstacles`.
pub(crate) fn path_between(ends: [End<'_>; 2], bend: i64, obstacles: &[Obstacle], bounds: Rect) -> Path {
    find_path(ends, bend, obstacles, &[], bounds).unwrap_or_else(|| direct(ends, bend).into())
}

struct Search<'a> {
    ends: [End<'a>; 2],
    solids: Vec<&'a Obstacle>,
    labels: Vec<&'a Obstacle>,
    walls: &'a [Wall],
    bounds: Rect,
}

impl Search<'_> {
    fn is_clear(&self, segment: Segment, margin: i64) -> bool {
        !self.solids.iter().any(|obstacle| obstacle.is_near(segment, margin))
            && !self.walls.iter().any(|wall| wall.is_near(segment))
    }

    /// The flattest clear curve, on the side where it crosses less text.
    fn curve(&self) -> Option<Route> {
        let [a, b] = self.ends;
        let (from, to, inside) = (a.center(), b.center(), self.bounds.grown(-4));
        let flattest = |side: i64| {
            let bends = BENDS.into_iter().take_while(|bend| bend * 2 <= from.distance(to));
            let mut shapes = bends.flat_map(|bend| [500, 250, 750].map(|along| (bend, along)));
            shapes.find_map(|(bend, along)| {
                let control = from.towards(to, along).beside(to, from, 2 * bend * side);
                let route = Route { from: a.port(control), control, to: b.port(control) };
                route
                    .segments()
                    .all(|it| inside.contains(it[1]) && self.is_clear(it, 5))
                    .then_some((bend, route))
            })
        };
        let cost = |(bend, route): &(i64, Route)| {
            self.labels.iter().filter(|label| route.crosses(label.area)).fold(*bend, |cost, _| cost + 40)
        };
        [-1, 1].into_iter().filter_map(flattest).min_by_key(cost).map(|(_, route)| route)
    }

    /// The shortest path past the corners of the obstacles, found with A* search.
    fn detour(&self) -> Option<Path> {
        let [a, b] = self.ends;
        let nearby = a.area().union(b.area()).grown(110);
        let inside = self.bounds.grown(-2);
        let areas = self.solids.iter().map(|obstacle| obstacle.area.grown(8));
        let corners = areas.chain(self.walls.iter().map(|wall| wall.bounds.grown(8))).flat_map(Rect::corners);
        let mut points = vec![a.center(), b.center()];
        points.extend(corners.filter(|at| {
            let is_at_end = self.ends.iter().any(|end| end.area().grown(REACH).contains(*at));
            nearby.contains(*at) && inside.contains(*at) && !is_at_end && self.is_clear([*at, *at], 3)
        }));

        // The cost of the best known path to each point, and the previous point on that path.
        let mut best = vec![(i64::MAX, 0); points.len()];
        best[0].0 = 0;
        let mut open: Vec<usize> = (0..points.len()).collect();
        loop {
            let reached = open.iter().copied().filter(|index| best[*index].0 < i64::MAX);
            let current = reached.min_by_key(|index| best[*index].0 + points[*index].distance(points[1]))?;
            if current == 1 {
                break;
            }

            open.retain(|index| *index != current);
            for &next in &open {
                // Each corner adds to the cost, so that a slightly longer path with fewer corners wins.
                let cost = best[current].0 + points[current].distance(points[next]) + 16;
                if cost < best[next].0 && self.is_clear([points[current], points[next]], 3) {
                    best[next] = (cost, current);
                }
            }
        }

        let mut corners = Vec::new();
        let mut index = best[1].1;
        while index != 0 {
            corners.insert(0, points[index]);
            index = best[index].1;
        }
        Some(Path::rounded(a.port(*corners.first()?), &corners, b.port(*corners.last()?)))
    }
}
