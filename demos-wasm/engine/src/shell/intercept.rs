//! Lets readers catch a message, which may be in flight for only a few milliseconds.

use super::Shell;
use super::tools::Tool;
use crate::sim::{MessageId, NodeId};

impl Shell {
    /// The messages in flight that readers can act on: those that the scene draws, and those that they have delayed.
    pub(super) fn selectable_messages(&self) -> Vec<(MessageId, NodeId, NodeId)> {
        let mut flights = self.run.cluster().flights();
        if let Some(drawn) = self.run.drawn_messages(self.cursor.max(self.run.now().0 * 1_000)) {
            flights.retain(|(id, ..)| drawn.contains(id) || self.run.scheduler().is_held(*id));
        }
        flights
    }

    /// Takes one step. Returns `false` if there is none, or if the step sent a message that the current tool can act on; playback has
    /// then stopped with that message in flight.
    pub(super) fn forward_unless_intercepted(&mut self) -> bool {
        let sent = self.run.cluster().messages_sent();
        if !self.run.forward() {
            return false;
        }
        let is_intercepted = self.tool.is_some_and(Tool::targets_messages)
            && self.run.cluster().messages_sent() > sent
            && self.selectable_messages().iter().any(|(id, ..)| id.0 >= sent);
        if is_intercepted {
            self.playing = false;
            self.stop_in_flight();
        }
        !is_intercepted
    }

    /// The Step button of a mission: takes one step, and shows the messages that are in flight after it.
    pub(super) fn step_in_mission(&mut self) {
        self.step();
        self.stepped_to = Some(self.run.position());
        self.stop_in_flight();
    }

    /// Moves the time shown a little past the last step, so that new messages have left their senders.
    fn stop_in_flight(&mut self) {
        let now = self.run.now().0 * 1_000;
        let next = self.run.next_at().map_or(now, |tick| tick.0 * 1_000);
        let is_quiet = self.is_quiet();
        self.cursor = if is_quiet { now } else { now + (next - now) / 3 };
    }
}
