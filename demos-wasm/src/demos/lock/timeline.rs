//! The geometry of the timeline. Time runs to the right in the wide layout, and downward in the narrow one.

use super::CLIENTS;
use super::facts::{HOLDER, STORED};
use crate::scene::EventLog;
use crate::scene::drawing::{Drawing, Point, Rect};
use crate::sim::NodeId;

/// The time after each change to the file that the axis stretches, in milliseconds. The stretch gives a short-lived
/// version of the file enough room to show its orders.
const STRETCHED: u64 = 20;
/// The age beyond which an event is certain to be out of view, in milliseconds.
const HORIZON: u64 = 1_000;

/// The distances of a strip's two edges from the center of the storage lane.
pub(super) type Strip = (i64, i64);

/// A time axis that scrolls to keep the current time in view.
pub(super) struct Timeline {
    is_wide: bool,
    /// The length of 100 ms, and the extra length after each change to the file.
    scale: (u64, u64),
    now: u64,
    /// The times of the recent changes to the file.
    changes: Vec<u64>,
    /// The positions of the axis's start, the current time, and the axis's end.
    pub(super) start: i64,
    pub(super) present: i64,
    pub(super) end: i64,
    /// The strips for the file's contents, a client's leases, and a client's outages.
    pub(super) storage: Strip,
    pub(super) leases: Strip,
    pub(super) outages: Strip,
}

impl Timeline {
    pub(super) fn new(drawing: &Drawing, log: &EventLog<'_>) -> Self {
        let now = log.now();
        let changes = log.facts_of(STORED).rev().map(|fact| fact.at.0).take_while(|at| at + HORIZON > now);
        let (start, limit, end) = drawing.pick((250, 744, 872), (160, 376, 436));
        let mut timeline = Self {
            is_wide: drawing.pick(true, false),
            scale: drawing.pick((78, 66), (33, 34)),
            now,
            changes: changes.collect(),
            start,
            present: start,
            end,
            storage: drawing.pick((-46, 46), (-34, 34)),
            leases: drawing.pick((120, 154), (76, 128)),
            outages: drawing.pick((157, 202), (131, 178)),
        };
        let origin = log.facts_of(HOLDER).next().map_or(now, |fact| fact.at.0);
        timeline.present = limit.min(start + timeline.distance_to_present(origin));
        timeline
    }

    fn distance_to_present(&self, time: u64) -> i64 {
        let (percent, stretch) = self.scale;
        let stretched_until = |time: u64| -> u64 {
            self.changes.iter().map(|change| time.saturating_sub(*change).min(STRETCHED)).sum()
        };
        let stretched = stretched_until(self.now).saturating_sub(stretched_until(time));
        let distance = self.now.saturating_sub(time) * percent / 100 + stretched * stretch / STRETCHED;
        i64::try_from(distance).unwrap_or(0)
    }

    /// Returns the position of a time on the axis, or `None` if that time has scrolled out of view.
    pub(super) fn position(&self, time: u64) -> Option<i64> {
        Some(self.present - self.distance_to_present(time)).filter(|position| *position >= self.start)
    }

    /// Returns the position of the time that is `delay` milliseconds from now, or the end of the axis if that is earlier.
    pub(super) fn ahead(&self, delay: u64) -> i64 {
        self.end.min(self.present + i64::try_from(delay * self.scale.0 / 100).unwrap_or(0))
    }

    /// Returns the visible part of an interval. If `to` is `None`, the interval extends to the current time.
    pub(super) fn span(&self, from: u64, to: Option<u64>) -> Option<(i64, i64)> {
        Some((self.position(from).unwrap_or(self.start), self.position(to.unwrap_or(self.now))?))
    }

    /// Returns the point at `position` on the axis that is `distance` away from the center of the storage lane, on the
    /// side of `client`.
    pub(super) fn point(&self, client: NodeId, position: i64, distance: i64) -> Point {
        let across = if client == CLIENTS[0] { distance } else { -distance };
        if self.is_wide { (position, 210 + across) } else { (180 + across, position) }.into()
    }

    /// Returns the area of a strip between two positions, on the side of `client`.
    pub(super) fn area(&self, client: NodeId, (from, to): (i64, i64), (near, far): Strip) -> Rect {
        let (a, b) = (self.point(client, from, near), self.point(client, to.max(from + 4), far));
        Rect::new(a.x.min(b.x), a.y.min(b.y), (a.x - b.x).abs(), (a.y - b.y).abs())
    }
}
