//! The stretches of a run in which a node was out of reach, for scenes that draw its past.

use std::ops::Range;

use super::EventLog;
use crate::order::in_order;
use crate::sim::{Intervention, NodeId, Roster};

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

/// The number of ended absences that are reported, which is more than a scene has room for.
const ENDED_MAX: usize = 12;

/// What the interventions so far have done to one node.
#[derive(Clone, Default)]
struct Standing {
    /// A bit for each node that it can't send to, by position in the roster.
    unreachable: u128,
    isolated_since: Option<usize>,
    /// Whether it is isolated because it left, and not because all the others did.
    has_left: bool,
    stopped_since: Option<(usize, &'static str)>,
}

/// A replay of a run's faults.
struct Replay {
    roster: Roster,
    standings: Vec<Standing>,
    ended: Vec<Absence>,
}

impl EventLog<'_> {
    /// The latest absences that have ended, followed by the ongoing ones. Not a stable interface.
    #[doc(hidden)]
    pub fn absences(&self) -> Vec<Absence> {
        let links = self.scheduler.links();
        let roster = links.roster;
        let mut replay =
            Replay { roster, standings: vec![Standing::default(); roster.len()], ended: Vec::new() };
        for action in self.interventions {
            replay.apply(action.what, action.step);
        }
        let mut absences = replay.ended.split_off(replay.ended.len().saturating_sub(ENDED_MAX));

        // The present must agree with the switches.
        let has_switches = self.view.shows_controls || !self.view.switched_off.is_empty();
        for (node, standing) in roster.ids().zip(replay.standings) {
            let is_offline = if has_switches { self.view.is_offline(links, node) } else { standing.has_left };
            let offline =
                standing.isolated_since.filter(|_| is_offline).map(|start| (start, Absence::OFFLINE));
            for (start, reason) in [offline, standing.stopped_since].into_iter().flatten() {
                absences.push(Absence { node, reason, steps: start..Absence::ONGOING });
            }
        }
        absences
    }
}

impl Replay {
    fn apply(&mut self, what: Intervention, step: usize) {
        let roster = self.roster;
        let bit = |id| 1u128 << (roster.position(id) % 128);
        match what {
            Intervention::Cut(from, to) => self.change_links(from, step, &|cut| cut | bit(to)),
            Intervention::Mend(from, to) => self.change_links(from, step, &|cut| cut & !bit(to)),
            Intervention::Heal => roster.ids().for_each(|id| self.change_links(id, step, &|_| 0)),
            Intervention::Partition(groups) => {
                let group = |id| groups.of(roster.position(id));
                // If a partition isolates every node, the one in its first group has stayed, so it comes last.
                for id in in_order(roster.ids(), |id| usize::from(group(*id) == 0)) {
                    let others: u128 = roster.ids().filter(|other| group(*other) != group(id)).map(bit).sum();
                    self.change_links(id, step, &|cut| cut | others);
                }
            }
            Intervention::Crash(id) | Intervention::PowerFailure(id) => self.stop(id, step, Some("crashed")),
            Intervention::Pause(id) => self.stop(id, step, Some("paused")),
            Intervention::Restart(id) | Intervention::Resume(id) => self.stop(id, step, None),
            _ => {}
        }
    }

    fn change_links(&mut self, node: NodeId, step: usize, change: &dyn Fn(u128) -> u128) {
        let others = self.roster.len() - 1;
        let departures = self.standings.iter().filter(|standing| standing.has_left).count();
        let standing = &mut self.standings[self.roster.position(node)];
        standing.unreachable = change(standing.unreachable);

        let is_isolated = standing.unreachable.count_ones() as usize >= others;
        match standing.isolated_since {
            None if is_isolated => {
                (standing.isolated_since, standing.has_left) = (Some(step), departures < others)
            }
            Some(start) if !is_isolated => {
                if standing.has_left {
                    self.ended.push(Absence { node, reason: Absence::OFFLINE, steps: start..step });
                }
                (standing.isolated_since, standing.has_left) = (None, false);
            }
            _ => {}
        }
    }

    /// Ends a node's crash or pause, and begins another for `reason`.
    fn stop(&mut self, node: NodeId, step: usize, reason: Option<&'static str>) {
        let since = &mut self.standings[self.roster.position(node)].stopped_since;
        if let Some((start, reason)) = std::mem::replace(since, reason.map(|reason| (step, reason))) {
            self.ended.push(Absence { node, reason, steps: start..step });
        }
    }
}
