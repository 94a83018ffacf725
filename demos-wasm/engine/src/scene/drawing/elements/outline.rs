//! Outlines around groups of actors, such as quorums.

use crate::scene::drawing::{Actor, Point, Rect, Silhouette};
use crate::scene::route::{distance_to_segment, turn};
use crate::sim::NodeId;

/// The path data and the bounds of an outline around `members`; `None` if none of them is drawn.
pub(crate) fn around(actors: &[Actor], members: &[NodeId], padding: i64) -> Option<(String, Rect)> {
    let (inside, outside): (Vec<&Actor>, Vec<&Actor>) =
        actors.iter().partition(|actor| members.contains(&actor.node));
    let bounds = inside.iter().map(|actor| actor.body().grown(padding)).reduce(Rect::union)?;
    let (hull, radius) = skeleton(&inside, padding);
    if !outside.iter().any(|actor| is_near(&hull, actor.center, radius)) {
        return Some((offset(&hull, radius), bounds));
    }
    let separate = inside.iter().map(|actor| {
        let (hull, radius) = skeleton(&[actor], padding);
        offset(&hull, radius)
    });
    Some((separate.collect(), bounds))
}

/// Returns a convex polygon around the members, and the outline's distance from that polygon.
fn skeleton(members: &[&Actor], padding: i64) -> (Vec<Point>, i64) {
    if members.iter().all(|actor| actor.silhouette == Silhouette::Disc) {
        let radius = members.iter().map(|actor| actor.body().width / 2).max().unwrap_or(0);
        return (convex_hull(members.iter().map(|actor| actor.center).collect()), radius + padding);
    }
    (convex_hull(members.iter().flat_map(|actor| actor.body().corners()).collect()), padding)
}

/// Returns the corners of the points' convex hull, clockwise on the screen. Uses the gift wrapping algorithm.
pub(crate) fn convex_hull(points: Vec<Point>) -> Vec<Point> {
    let Some(start) = points.iter().copied().min_by_key(|point| (point.x, point.y)) else { return points };
    let mut hull = vec![start];
    while hull.len() <= points.len() {
        let current = hull[hull.len() - 1];
        let next = points.iter().copied().fold(current, |best, point| match turn(current, best, point) {
            0 if current.distance(point) > current.distance(best) => point,
            ..0 => point,
            _ => best,
        });
        if next == start {
            break;
        }
        hull.push(next);
    }
    hull
}

fn edges(hull: &[Point]) -> impl Iterator<Item = (Point, Point)> {
    hull.iter().copied().zip(hull.iter().copied().cycle().skip(1))
}

/// Whether a point is inside the polygon or within `radius` of it.
pub(crate) fn is_near(hull: &[Point], point: Point, radius: i64) -> bool {
    let is_inside = hull.len() > 2 && edges(hull).all(|(a, b)| turn(a, b, point) >= 0);
    is_inside || edges(hull).any(|(a, b)| distance_to_segment(point, [a, b]) < radius)
}

/// Returns the SVG path data of a rounded outline that runs around the polygon at the distance `radius`.
fn offset(hull: &[Point], radius: i64) -> String {
    let arc = |to: Point| format!("A{radius} {radius} 0 0 1 {} {}", to.x, to.y);
    if let [center] = hull {
        let [top, bottom] = [-radius, radius].map(|dy| center.offset(0, dy));
        return format!("M{} {}{}{}Z", top.x, top.y, arc(bottom), arc(top));
    }
    let sides: Vec<[Point; 2]> =
        edges(hull).map(|(a, b)| [a, b].map(|end| end.beside(b, a, -radius))).collect();
    let Some(&[_, last]) = sides.last() else { return String::new() };
    let data = sides
        .iter()
        .fold(String::new(), |data, [from, to]| format!("{data}{}L{} {}", arc(*from), to.x, to.y));
    format!("M{} {}{data}Z", last.x, last.y)
}

/// Returns the SVG path data of a polygon with rounded corners. It need not be convex.
pub(crate) fn rounded(corners: &[Point]) -> String {
    let mut data = String::new();
    for (index, (before, corner)) in edges(corners).enumerate() {
        let after = corners[(index + 2) % corners.len()];
        let [from, to] = [before, after].map(|next| corner.step(next, (corner.distance(next) / 2).min(14)));
        data.push(if index == 0 { 'M' } else { 'L' });
        data.push_str(&format!("{} {}Q{} {} {} {}", from.x, from.y, corner.x, corner.y, to.x, to.y));
    }
    data + "Z"
}
