//! Places events on the time axis. A position depends only on earlier events, so the history can scroll as one piece.

use crate::vector_clocks::BEN;
use crate::vector_clocks::node::clock::PROCESSES;
use demos_engine::sim::NodeId;

/// The space between an arrow and a card.
const CLEARANCE: i64 = 4;

/// The minimum distances between events.
#[derive(Clone, Copy, Default)]
pub(crate) struct Spacing {
    /// The free space between two events of one process.
    pub(crate) margin: i64,
    /// The distance between the centers of consecutive events, and of the two ends of a message.
    pub(crate) step: i64,
    pub(crate) flight: i64,
    /// Whether the middle lane leaves a gap for each arrow that crosses it.
    pub(crate) has_gaps: bool,
}

/// The place of an event's card.
#[derive(Clone, Copy)]
pub(crate) struct Slot {
    pub(crate) process: NodeId,
    /// For a receive event, the index of its send event.
    pub(crate) send: Option<usize>,
    pub(crate) center: i64,
    /// Half of the card's size, along and across the time axis.
    pub(super) half: i64,
    pub(super) reach: i64,
    /// The position at which the arrow to this event crosses the middle lane, if it can't be straight.
    detour: Option<i64>,
}

impl Slot {
    pub(super) fn start(&self) -> i64 {
        self.center - self.half
    }

    pub(super) fn end(&self) -> i64 {
        self.center + self.half
    }
}

/// The slots of all events, in order, on an axis that starts at 0.
#[derive(Default)]
pub(crate) struct Axis {
    pub(crate) slots: Vec<Slot>,
    spacing: Spacing,
    /// The position of each lane across the axis.
    lanes: [i64; PROCESSES],
    /// The first free position in each lane.
    free: [i64; PROCESSES],
}

impl Axis {
    pub(crate) fn new(spacing: Spacing, lanes: [i64; PROCESSES]) -> Self {
        Self { spacing, lanes, ..Self::default() }
    }

    /// The end of the last card.
    pub(super) fn length(&self) -> i64 {
        self.slots.iter().map(Slot::end).max().unwrap_or(0)
    }

    /// Adds an event whose card has this size, along and across the axis.
    pub(crate) fn push(&mut self, process: NodeId, send: Option<usize>, (length, thickness): (i64, i64)) {
        let Spacing { margin, step, flight, has_gaps } = self.spacing;

        // A card that could touch those of a neighboring lane has none beside it.
        let is_wide = thickness + CLEARANCE > self.lanes[1] - self.lanes[0];
        let lanes = if is_wide { 0..PROCESSES } else { process.index()..process.index() + 1 };
        let center = (self.free[lanes.clone()].iter().max().unwrap_or(&0) + length / 2)
            .max(self.slots.last().map_or(0, |last| last.center + step))
            .max(send.map_or(0, |send| self.slots[send].center + flight));

        let mut slot = Slot { process, send, center, half: length / 2, reach: thickness / 2, detour: None };
        if has_gaps && self.crossing(&slot).is_some() {
            slot = self.cleared(slot);
            let end = self.crossing(&slot).map_or(0, |(_, end)| end);
            self.free[BEN.index()] = self.free[BEN.index()].max(end);
        }

        self.free[lanes].fill(slot.end() + margin);
        self.slots.push(slot);
    }

    /// Moves a receive event until its arrow misses the cards of the middle lane. If that would take too much room, the
    /// arrow passes after the last of them.
    fn cleared(&self, slot: Slot) -> Slot {
        let is_clear = |slot: &Slot| {
            let (start, end) = self.crossing(slot).unwrap_or_default();
            let middle = self.slots.iter().rev().filter(|it| it.process == BEN);
            middle.take_while(|it| it.end() > start).all(|it| it.start() >= end)
        };
        let mut later = (0..=12).map(|step| Slot { center: slot.center + step * slot.half / 4, ..slot });
        later.find(is_clear).unwrap_or_else(|| {
            let gap = self.free[BEN.index()];
            Slot { center: slot.center.max(gap + slot.half), detour: Some(gap), ..slot }
        })
    }

    /// The distance from a lane at which an arrow from `send` to `slot` is clear of the cards that it passes.
    fn clearance(&self, send: usize, slot: &Slot) -> i64 {
        let passed = self.slots[send.saturating_sub(2)..].iter().take_while(|it| it.center < slot.center);
        let reach = passed.fold(slot.reach, |reach, it| reach.max(it.reach));
        (reach + CLEARANCE).min((self.lanes[1] - self.lanes[0]) / 2 - 2)
    }

    /// The stretch of the middle lane that the arrow to a receive event needs, if it crosses that lane.
    pub(super) fn crossing(&self, slot: &Slot) -> Option<(i64, i64)> {
        let send = slot.send.filter(|send| ![self.slots[*send].process, slot.process].contains(&BEN))?;
        let (middle, half) = match self.arrow(slot)[..] {
            [from, to] => {
                ((from.0 + to.0) / 2, (to.0 - from.0) * self.clearance(send, slot) / (to.1 - from.1).abs())
            }
            _ => (slot.detour?, CLEARANCE),
        };
        Some((middle - half - CLEARANCE, middle + half + CLEARANCE))
    }

    /// The points of the arrow to a receive event, along and across the axis. None is earlier than the one before it.
    pub(crate) fn arrow(&self, slot: &Slot) -> Vec<(i64, i64)> {
        let Some(send) = slot.send else { return Vec::new() };
        let source = &self.slots[send];
        let [from, to] = [source, slot].map(|it| self.lanes[it.process.index()]);
        let side = self.clearance(send, slot) * (to - from).signum();
        let inset = ((slot.center - source.center) * side / (to - from)).min(slot.half.min(source.half) - 6);
        let start = (source.center + inset).min(slot.detour.unwrap_or(i64::MAX));
        let mut points = vec![(start, from + side)];
        if let Some(gap) = slot.detour {
            points.extend([(gap, self.lanes[1] - side), (gap, self.lanes[1] + side)]);
        }
        points.push((slot.center - inset, to - side));
        points
    }
}
