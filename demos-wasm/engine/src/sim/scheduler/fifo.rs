//! Schedules the messages of [FIFO links](crate::sim::World::with_fifo_links).
//!
//! The world refuses to lose, duplicate, or reorder such messages. The scheduler therefore makes a message wait wherever
//! an ordinary link would lose it or let it overtake another.

use super::{Due, ScheduledEvent, Scheduler, Tick};
use crate::sim::{Cluster, Intervention, LinkFault, MessageId};

/// The position of a message in the queue of its link.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Turn {
    /// No other message has to arrive first. This is also the state of every event that isn't on a FIFO link.
    Next,
    /// An earlier message is still on its way.
    Queued,
    /// The link is cut, the recipient is down, or an earlier message is held.
    Blocked,
}

/// The last message that a pass over the messages has seen on one link.
#[derive(Clone, Copy)]
struct Predecessor {
    /// Its arrival time and [`Due::order`], which together determine which message arrives first.
    slot: (Tick, u32),
    blocks_successors: bool,
}

impl Scheduler {
    /// Whether a message is held, or is waiting for the repair of its FIFO link.
    pub(crate) fn is_delayed(&self, message: MessageId) -> bool {
        let is_delayed = |due: &Due| due.is_held || due.turn == Turn::Blocked;
        self.arrival_of(message).is_some_and(|index| is_delayed(&self.due[index]))
    }

    /// Whether an intervention would lose, duplicate, or reorder messages on a FIFO link, or deliver one across a cut.
    pub(crate) fn violates_fifo(&self, cluster: &(impl Cluster + ?Sized), what: Intervention) -> bool {
        if !cluster.has_fifo_links() {
            return false;
        }
        match what {
            Intervention::Drop(_) | Intervention::Duplicate(_) => true,
            Intervention::Trouble(_, _, fault) => fault != LinkFault::Slow,
            Intervention::Swap(message, other) => {
                cluster.flight(message).is_some_and(|link| cluster.flight(other) == Some(link))
            }
            Intervention::Deliver(message) => {
                self.arrival_of(message).is_some_and(|index| self.due[index].turn != Turn::Next)
            }
            _ => false,
        }
    }

    /// Recomputes the turn of every message in flight, and postpones each that is due before its predecessor. Any step
    /// can change these. Like finding the next event, it takes one pass over the pending events.
    pub(super) fn update_turns(&mut self, cluster: &(impl Cluster + ?Sized)) {
        if !cluster.has_fifo_links() {
            return;
        }

        // FIFO links bypass the backlog, so both lists have the same messages in send order.
        let arrivals = self.due.iter_mut().filter(|due| matches!(due.event, ScheduledEvent::Arrival(..)));
        let mut predecessors: Vec<Option<Predecessor>> = vec![None; self.roster.link_count()];
        for (due, (_, from, to)) in arrivals.zip(cluster.flights()) {
            let predecessor = &mut predecessors[self.roster.link_index(from, to)];
            // The link and the recipient are checked only for a link's first message. A later message is blocked if its
            // predecessor is blocked or held.
            due.turn = match predecessor {
                None if self.links.get(from, to).up && cluster.is_up(to) => Turn::Next,
                None | Some(Predecessor { blocks_successors: true, .. }) => Turn::Blocked,
                Some(_) => Turn::Queued,
            };

            // Postpone the message to 1 ms after its predecessor. With equal times, `order` would break the tie, and a
            // swap may have changed it.
            if let Some(Predecessor { slot, .. }) = *predecessor
                && (due.at, due.order) < slot
            {
                due.at = Tick(slot.0.0 + 1);
            }

            let blocks_successors = due.is_held || due.turn == Turn::Blocked;
            *predecessor = Some(Predecessor { slot: (due.at, due.order), blocks_successors });
        }
    }
}
