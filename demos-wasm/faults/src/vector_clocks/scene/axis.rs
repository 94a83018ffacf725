//! Places events in columns along the time axis. A column depends only on earlier events, so the history can scroll as
//! one piece.

use crate::vector_clocks::BEN;
use crate::vector_clocks::node::clock::PROCESSES;
use demos_engine::sim::NodeId;

/// The place of an event.
#[derive(Clone, Copy)]
pub(crate) struct Slot {
    pub(crate) process: NodeId,
    /// For a receive event, the index of its send event.
    pub(crate) send: Option<usize>,
    pub(crate) column: i64,
}

/// The slots of all events, in order. No event is in an earlier column than the one before it.
#[derive(Default)]
pub(crate) struct Axis {
    pub(crate) slots: Vec<Slot>,
    /// The first free column of each lane.
    free: [i64; PROCESSES],
}

impl Axis {
    /// The number of columns in use.
    pub(super) fn length(&self) -> i64 {
        self.slots.last().map_or(0, |last| last.column + 1)
    }

    pub(crate) fn push(&mut self, process: NodeId, send: Option<usize>) {
        let mut column = self.free[process.index()].max(self.length() - 1);
        if let Some(source) = send.map(|send| self.slots[send]) {
            column = column.max(source.column + 1);

            // An arrow that spans an odd number of columns crosses Ben's lane between two of them, and misses his events.
            let crosses_lane = process != BEN && source.process != BEN;
            if crosses_lane && (column - source.column) % 2 == 0 {
                column += 1;
            }
        }

        self.free[process.index()] = column + 1;
        self.slots.push(Slot { process, send, column });
    }
}
