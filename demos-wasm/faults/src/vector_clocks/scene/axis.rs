//! Places events on the time axis. A position depends only on earlier events, so the history can scroll as one piece.

use crate::vector_clocks::BEN;
use crate::vector_clocks::node::clock::PROCESSES;
use demos_engine::sim::NodeId;

/// The space between an arrow and a card.
const CLEARANCE: i64 = 4;

/// The minimum distance, along the axis, between the end of an arrow and the corner of its card.
const CORNER_MARGIN: i64 = 6;

/// The maximum number of steps by which a receive event moves to keep its arrow straight. A step is an eighth of its card.
const SHIFTS_MAX: i64 = 12;

/// The minimum distances between events.
#[derive(Clone, Copy, Default)]
pub(crate) struct Spacing {
    /// The free space between two events of one process.
    pub(crate) margin: i64,
    /// The distance between the centers of consecutive events.
    pub(crate) step: i64,
    /// The distance between the centers of a send event and its receive event.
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
    /// Half of the card's size along the time axis.
    pub(super) half_length: i64,
    /// Half of the card's size across the time axis.
    pub(super) half_thickness: i64,
    /// The position at which the arrow to this event crosses the middle lane, if it can't be straight.
    detour: Option<i64>,
}

impl Slot {
    pub(super) fn start(&self) -> i64 {
        self.center - self.half_length
    }

    pub(super) fn end(&self) -> i64 {
        self.center + self.half_length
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

        let after_neighbors = self.free[lanes.clone()].iter().max().unwrap_or(&0) + length / 2;
        let after_previous = self.slots.last().map_or(0, |last| last.center + step);
        let after_send = send.map_or(0, |send| self.slots[send].center + flight);
        let center = after_neighbors.max(after_previous).max(after_send);
        let mut slot = Slot {
            process,
            send,
            center,
            half_length: length / 2,
            half_thickness: thickness / 2,
            detour: None,
        };

        // Reserve a gap in the middle lane, which is Ben's, for an arrow that crosses it.
        if has_gaps && self.crossing(&slot).is_some() {
            slot = self.avoid_middle_cards(slot);
            let end = self.crossing(&slot).map_or(0, |(_, end)| end);
            self.free[BEN.index()] = self.free[BEN.index()].max(end);
        }

        self.free[lanes].fill(slot.end() + margin);
        self.slots.push(slot);
    }

    /// Moves a receive event until its arrow misses the cards of the middle lane. If that would take too much room, the
    /// arrow passes after the last of them.
    fn avoid_middle_cards(&self, slot: Slot) -> Slot {
        for shift in 0..=SHIFTS_MAX {
            let shifted = Slot { center: slot.center + shift * slot.half_length / 4, ..slot };
            let (start, end) = self.crossing(&shifted).unwrap_or_default();
            let middle_cards = self.slots.iter().rev().filter(|card| card.process == BEN);
            // The latest cards come first, so stop at one that ends before the crossing. All later cards
            // must start after the crossing.
            let is_clear = middle_cards.take_while(|card| card.end() > start).all(|card| card.start() >= end);
            if is_clear {
                return shifted;
            }
        }

        let gap = self.free[BEN.index()];
        Slot { center: slot.center.max(gap + slot.half_length), detour: Some(gap), ..slot }
    }

    /// The distance from a lane at which an arrow from `send` to `slot` is clear of the thickest nearby card. It is
    /// capped at just under half the distance between lanes, so that the arrow's two ends can't meet.
    fn clearance(&self, send: usize, slot: &Slot) -> i64 {
        // The nearby cards are those from two events before the send event up to the receive event.
        let nearby = self.slots[send.saturating_sub(2)..].iter().take_while(|card| card.center < slot.center);
        let mut half_thickness = slot.half_thickness;
        for card in nearby {
            half_thickness = half_thickness.max(card.half_thickness);
        }

        let lane_distance = self.lanes[1] - self.lanes[0];
        (half_thickness + CLEARANCE).min(lane_distance / 2 - 2)
    }

    /// The stretch of the middle lane that the arrow to a receive event needs, if it crosses that lane.
    pub(super) fn crossing(&self, slot: &Slot) -> Option<(i64, i64)> {
        let send = slot.send?;
        if self.slots[send].process == BEN || slot.process == BEN {
            return None;
        }

        let (middle, half_length) = match self.arrow(slot)[..] {
            // A straight arrow crosses at an angle, and a shallower angle needs a longer stretch.
            [(from_x, from_y), (to_x, to_y)] => {
                let half_length = (to_x - from_x) * self.clearance(send, slot) / (to_y - from_y).abs();
                ((from_x + to_x) / 2, half_length)
            }
            // A detour crosses at a right angle.
            _ => (slot.detour?, CLEARANCE),
        };
        Some((middle - half_length - CLEARANCE, middle + half_length + CLEARANCE))
    }

    /// The points of the arrow to a receive event, along and across the axis. None is earlier than the one before it.
    ///
    /// A straight arrow has two points, and a detour has four. Any other kind of event has none.
    pub(crate) fn arrow(&self, slot: &Slot) -> Vec<(i64, i64)> {
        let Some(send) = slot.send else { return Vec::new() };
        let source = &self.slots[send];
        let from_lane = self.lanes[source.process.index()];
        let to_lane = self.lanes[slot.process.index()];

        // Shorten the line between the cards' centers at both ends, so that it is clear of the cards.
        let inset_across = self.clearance(send, slot) * (to_lane - from_lane).signum();
        let inset_max = slot.half_length.min(source.half_length) - CORNER_MARGIN;
        let inset_along =
            ((slot.center - source.center) * inset_across / (to_lane - from_lane)).min(inset_max);
        // The arrow must not start after its detour, or it would point back in time.
        let start = (source.center + inset_along).min(slot.detour.unwrap_or(i64::MAX));

        let mut points = vec![(start, from_lane + inset_across)];
        if let Some(gap) = slot.detour {
            let middle_lane = self.lanes[1];
            points.extend([(gap, middle_lane - inset_across), (gap, middle_lane + inset_across)]);
        }
        points.push((slot.center - inset_along, to_lane - inset_across));
        points
    }
}
