//! The stretches of a run in which a node was out of reach, for scenes that draw its past.

use std::ops::Range;

use super::EventLog;
use crate::sim::{Intervention, NodeId};

/// A stretch of a run in which a node couldn't exchange messages. Not a stable interface.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Absence {
    pub node: NodeId,
    /// `offline`, `crashed` or `paused`.
    pub reason: &'static str,
    /// The steps that it spans. The end is [`Absence::ONGOING`] until the node is back.
    pub steps: Range<usize>,
}

impl Absence {
    pub const ONGOING: usize = usize::MAX;
    pub const OFFLINE: &'static str = "offline";
}

/// What the interventions so far have done to one node.
#[derive(Clone, Default)]
struct Standing {
    /// The nodes that it can't send to.
    unreachable: Vec<NodeId>,
    isolated_since: Option<usize>,
    /// Whether it is isolated because it left, and not because all the others did.
    has_left: bool,
    stopped_since: Option<(usize, &'static str)>,
}

impl EventLog<'_> {
    /// The absences of all nodes, with the ongoing ones last. Not a stable interface.
    #[doc(hidden)]
    pub fn absences(&self) -> Vec<Absence> {
        let roster = self.scheduler.links().roster;
        let nodes = Vec::from_iter(roster.ids());
        let mut standings = vec![Standing::default(); nodes.len()];
        let mut absences = Vec::new();

        for action in self.interventions.iter().filter(|it| !matches!(it.what, Intervention::Request(..))) {
            // Of the nodes that a partition isolates, those outside its first group have left.
            let group = |id| match action.what {
                Intervention::Partition(groups) => groups.of(roster.position(id)),
                _ => 0,
            };
            for node in crate::order::in_order(roster.ids(), |id| usize::from(group(*id) == 0)) {
                let departures = standings.iter().filter(|standing| standing.has_left).count();
                let standing = &mut standings[roster.position(node)];
                standing.follow_links(node, action.what, &nodes, &group);

                if standing.unreachable.len() + 1 < nodes.len() {
                    if let Some(start) = standing.isolated_since.take()
                        && std::mem::take(&mut standing.has_left)
                    {
                        absences.push(Absence { node, reason: Absence::OFFLINE, steps: start..action.step });
                    }
                } else if standing.isolated_since.is_none() {
                    standing.isolated_since = Some(action.step);
                    standing.has_left = departures + 1 < nodes.len();
                }

                let stop = match action.what {
                    Intervention::Crash(id) | Intervention::PowerFailure(id) if id == node => Some("crashed"),
                    Intervention::Pause(id) if id == node => Some("paused"),
                    Intervention::Restart(id) | Intervention::Resume(id) if id == node => None,
                    _ => continue,
                };
                if let Some((start, reason)) = standing.stopped_since {
                    absences.push(Absence { node, reason, steps: start..action.step });
                }
                standing.stopped_since = stop.map(|reason| (action.step, reason));
            }
        }

        // The present must agree with the switches.
        let has_switches = self.view.shows_controls || !self.view.switched_off.is_empty();
        for (node, standing) in nodes.into_iter().zip(standings) {
            let is_offline = if has_switches {
                self.view.is_offline(self.scheduler.links(), node)
            } else {
                standing.has_left
            };
            let offline =
                standing.isolated_since.filter(|_| is_offline).map(|start| (start, Absence::OFFLINE));
            for (start, reason) in [offline, standing.stopped_since].into_iter().flatten() {
                absences.push(Absence { node, reason, steps: start..Absence::ONGOING });
            }
        }
        absences
    }
}

impl Standing {
    /// Applies an intervention to the links from `node`. `group` gives a node's side in a partition.
    fn follow_links(
        &mut self,
        node: NodeId,
        what: Intervention,
        nodes: &[NodeId],
        group: &dyn Fn(NodeId) -> u8,
    ) {
        for &other in nodes {
            let is_cut = what == Intervention::Cut(node, other) || group(node) != group(other);
            if is_cut && !self.unreachable.contains(&other) {
                self.unreachable.push(other);
            } else if what == Intervention::Heal || what == Intervention::Mend(node, other) {
                self.unreachable.retain(|known| *known != other);
            }
        }
    }
}
