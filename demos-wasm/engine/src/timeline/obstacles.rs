//! A spatial index of everything that labels avoid.

use std::ops::RangeInclusive;

use super::geometry::{Point, Rect};

/// The length of time axis that one bucket covers.
const BUCKET: i64 = 64;
/// Avoiding lines is best effort, which keeps the cost linear for tangled runs.
const SEGMENTS_MAX: usize = 96;
const BUCKETS_PER_SEGMENT_MAX: usize = 32;

#[derive(Default, Clone)]
struct Bucket {
    solids: Vec<Rect>,
    segments: Vec<(usize, [Point; 2])>,
}

pub(super) struct Obstacles {
    buckets: Vec<Bucket>,
}

impl Obstacles {
    pub(super) fn new(length: i64) -> Self {
        Self { buckets: vec![Bucket::default(); usize::try_from(length / BUCKET).unwrap_or(0) + 1] }
    }

    fn range(&self, area: Rect) -> RangeInclusive<usize> {
        let index = |time: i64| usize::try_from(time / BUCKET).unwrap_or(0).min(self.buckets.len() - 1);
        index(area.min.time)..=index(area.max.time)
    }

    /// Adds an area that no label may cover.
    pub(super) fn add_solid(&mut self, area: Rect) {
        for index in self.range(area) {
            let solids = &mut self.buckets[index].solids;
            if solids.last() != Some(&area) {
                solids.push(area);
            }
        }
    }

    /// Adds a part of a wire, which labels cover only if they must.
    pub(super) fn add_segment(&mut self, wire: usize, segment: [Point; 2]) {
        for index in self.range(Rect::between(segment[0], segment[1])).take(BUCKETS_PER_SEGMENT_MAX) {
            let segments = &mut self.buckets[index].segments;
            if segments.len() < SEGMENTS_MAX {
                segments.push((wire, segment));
            }
        }
    }

    pub(super) fn is_free(&self, area: Rect) -> bool {
        !self.buckets[self.range(area)]
            .iter()
            .flat_map(|bucket| &bucket.solids)
            .any(|solid| solid.overlaps(area))
    }

    /// Counts the wires that pass through an area, other than `own`.
    pub(super) fn crossings(&self, area: Rect, own: Option<usize>) -> usize {
        let segments = self.buckets[self.range(area)].iter().flat_map(|bucket| &bucket.segments);
        let crossing = segments.filter(|&&(wire, segment)| Some(wire) != own && area.is_crossed_by(segment));
        let mut wires: Vec<usize> = crossing.map(|&(wire, _)| wire).collect();
        // Each bucket lists a wire's segments together. Counting a wire once per bucket is close enough.
        wires.dedup();
        wires.len()
    }
}
