//! Rules for legibility: nothing is clipped or covered, and no path runs through something unrelated.

use super::{Frame, shapes};
use crate::scene::drawing::paint::geometry::{Area, AreaKind, Stroke, StrokeKind};

pub(super) const HELP: &str =
    "put it in a container, shorten it, or make the drawing taller with `with_height`.";
const PATH_HELP: &str =
    "leave a gap of 20 units for the path to pass through, or move its ends closer together.";

impl Frame<'_> {
    pub(super) fn check_areas(&mut self) {
        for (index, area) in self.areas.iter().enumerate() {
            // The layout itself reports text and actors that are clipped.
            let is_reported = matches!(area.kind, AreaKind::Text | AreaKind::Actor { .. });
            if !is_reported && !shapes::encloses(self.bounds.grown(1), area.rect) {
                self.report(format!("{} is clipped", self.area_name(area)), HELP);
            }
            for other in &self.areas[..index] {
                if shapes::overlap(area, other) && (conflicts(area, other) || conflicts(other, area)) {
                    self.report(format!("{} overlaps {}", self.area_name(area), self.area_name(other)), HELP);
                }
            }
        }
    }

    pub(super) fn check_paths(&mut self) {
        for stroke in self.strokes {
            let nodes = match stroke.kind {
                StrokeKind::Wire { a, b, .. } => Some([a, b]),
                StrokeKind::Trail { id, .. } => self.nodes_of(id),
                StrokeKind::Arrow => None,
                StrokeKind::Boundary
                | StrokeKind::Wall
                | StrokeKind::CellWall
                | StrokeKind::Course { .. } => continue,
            };

            let Some(ends) = shapes::ends(&stroke.segments) else { continue };
            let is_endpoint = |node| nodes.is_some_and(|nodes| nodes.contains(&node));
            let is_own =
                |area: &&Area| matches!(area.kind, AreaKind::Actor { node, .. } if is_endpoint(node));

            let points = shapes::samples(&stroke.segments);
            let is_solid = |area: &&Area| matches!(area.kind, AreaKind::Actor { .. } | AreaKind::Token(_));
            for area in self.areas.iter().filter(is_solid) {
                let is_related = || {
                    ends.iter().any(|end| shapes::contains(area, 6, *end))
                        || self.areas.iter().filter(is_own).any(|own| own.rect.overlaps(area.rect))
                        || is_on_axis(stroke, area)
                };
                if points.iter().any(|at| shapes::contains(area, -2, *at)) && !is_related() {
                    self.report(
                        format!("{} passes through {}", self.stroke_name(stroke), self.area_name(area)),
                        PATH_HELP,
                    );
                }
            }
        }
    }
}

/// Whether a token sits on a horizontal or vertical arrow, as an event does on a time axis.
fn is_on_axis(stroke: &Stroke, area: &Area) -> bool {
    let Some([from, to]) = shapes::ends(&stroke.segments) else { return false };
    stroke.kind == StrokeKind::Arrow
        && matches!(area.kind, AreaKind::Token(_))
        && (from.x == to.x || from.y == to.y)
}

/// Whether it is a fault for `upper` to overlap `lower`. A token may be wholly inside an actor or another token.
fn conflicts(upper: &Area, lower: &Area) -> bool {
    use AreaKind::{Actor, Badge, Caption, Marker, Payload, Text, Token};
    let is_nested =
        shapes::encloses(lower.rect.grown(2), upper.rect) || shapes::encloses(upper.rect, lower.rect);
    match (upper.kind, lower.kind) {
        (Payload(..) | Caption(_), Actor { .. } | Caption(_) | Token(_) | Payload(..))
        | (Marker(..) | Badge, Text) => true,
        (Token(_), Actor { .. } | Token(_)) | (Text, Actor { .. } | Token(_) | Payload(..)) => !is_nested,
        _ => false,
    }
}
