//! Takes nodes offline, and brings them back.

use super::actions::separating;
use super::refusals::isolation_warning;
use crate::player::Player;
use crate::scene::Arrangement;
use crate::sim::{Intervention, NodeId};

/// The nodes whose timers fire when a device comes back online, so that they synchronize immediately.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Wake {
    OnlineNodes,
    /// For scripts, whose published runs include the futile messages of the nodes that are offline.
    AllNodes,
}

impl Player {
    pub(crate) fn isolate(&mut self, id: NodeId) {
        let offline = self.offline_with(id);
        self.change_switches(offline, |player| player.partition(separating(player.run(), &[id])));

        // The reason for a refusal matters more than the warning.
        if self.page.notice().is_empty() {
            self.say(&isolation_warning(self.run(), id).unwrap_or_default());
        }
    }

    /// Flips a node's online switch. Unlike a partition, it leaves the links between other nodes as they are.
    pub(crate) fn toggle_online(&mut self, id: NodeId, wake: Wake) {
        if !self.run().roster().has(id) {
            return;
        }

        if !self.view().is_offline(id) {
            let others = self.others(id, &[]);
            self.change_switches(self.offline_with(id), |player| {
                player.set_links(Intervention::Cut, id, &others)
            });
        } else if self.picture().layout(Arrangement::Wide).has_switches {
            // A scene with switches is assumed to show devices. A server's timers may start an election, so they don't fire.
            self.rejoin(id, wake);
        } else {
            self.reconnect(id);
        }
    }

    /// Restores a device's links to those that are online, and fires timers.
    pub(crate) fn rejoin(&mut self, id: NodeId, wake: Wake) {
        let off = self.switched_off_besides(id);
        let peers = self.others(id, &off);
        let asleep = if wake == Wake::AllNodes { Vec::new() } else { off.clone() };

        self.change_switches(off, |player| {
            player.set_links(Intervention::Mend, id, &peers);
            for other in player.run().roster().ids() {
                if player.run().is_up(other) && !player.run().is_paused(other) && !asleep.contains(&other) {
                    player.intervene(Intervention::fire_timer(other, None));
                }
            }
        });
    }

    /// Restores a server's links to the nodes that the reader hasn't isolated or, if there are none, to all.
    fn reconnect(&mut self, id: NodeId) {
        let mut off = self.switched_off_besides(id);
        if self.others(id, &off).is_empty() {
            off.clear();
        }
        let peers = self.others(id, &off);
        self.change_switches(off, |player| player.set_links(Intervention::Mend, id, &peers));
    }

    /// Performs an action and, unless it is refused, records the switches that are off after it.
    fn change_switches(&mut self, off: Vec<NodeId>, action: impl FnOnce(&mut Self)) {
        let position = self.position();
        action(self);
        if self.position() > position {
            self.session.set_switched_off(off);
        }
    }

    fn set_links(&mut self, change: fn(NodeId, NodeId) -> Intervention, id: NodeId, others: &[NodeId]) {
        for other in others {
            self.both_ways(change, id, *other);
        }
    }

    /// The nodes that are offline, and one that is about to be. Once its links are cut, a node that has merely lost its
    /// last peer would seem to be offline too.
    fn offline_with(&self, id: NodeId) -> Vec<NodeId> {
        let view = self.view();
        view.nodes().filter(|other| *other == id || view.is_offline(*other)).collect()
    }

    /// The other nodes that the reader has taken offline. Healing the network flips no switch, so their links count too.
    fn switched_off_besides(&self, id: NodeId) -> Vec<NodeId> {
        let mut off = self.session.switched_off().to_vec();
        off.retain(|other| *other != id && self.run().links().is_isolated(*other));
        off
    }

    fn others(&self, id: NodeId, except: &[NodeId]) -> Vec<NodeId> {
        self.run().roster().ids().filter(|other| *other != id && !except.contains(other)).collect()
    }
}
