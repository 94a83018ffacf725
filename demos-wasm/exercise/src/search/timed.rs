//! Plays a timed schedule: the engine's scheduler orders the events, and a plan adds requests and faults.

use std::collections::{BTreeMap, VecDeque};

use demos_engine::sim::{Intervention, MessageId, NodeId};

use super::adversary::Adversary;
use super::plan::{Item, MessageFault, MessageKey, Plan};
use super::settle::{self, Probe};
use crate::model::model;
use crate::simulation::Simulation;

/// The time between sending a message and applying its fault, in milliseconds, so that readers see the message leave.
/// No message arrives sooner than this.
const TAMPER_AFTER: u64 = 8;

pub(super) struct Timed {
    /// The plan being played. If there is an adversary, its choices are added as it makes them.
    pub(super) plan: Plan,
    adversary: Option<Adversary>,
    /// The pending interventions, in order, with their times in milliseconds.
    agenda: VecDeque<(u64, Intervention)>,
    message_faults: BTreeMap<MessageKey, MessageFault>,
    /// The number of messages sent on each link, excluding duplicates.
    sent: BTreeMap<(NodeId, NodeId), usize>,
    /// The delay, in milliseconds, for the copy of each of these messages.
    late_copies: BTreeMap<MessageId, u64>,
    probe: Option<Probe>,
}

impl Timed {
    pub(super) fn new(plan: Plan, adversary: Option<Adversary>) -> Self {
        let model = model();
        let mut agenda: Vec<_> = plan.items.iter().flat_map(|item| item.interventions()).collect();
        agenda.sort_by_key(|(at, _)| *at);

        // All faults are repaired by `duration`, so the time limit for liveness can start right afterward.
        agenda.extend(settle::beginning().into_iter().map(|what| (model.duration + 1, what)));
        if !model.liveness.is_empty() {
            agenda.push((model.deadline() + 1, Intervention::Deadline));
        }

        let fault =
            |item: &Item| if let Item::Message(key, fault) = *item { Some((key, fault)) } else { None };
        let message_faults = plan.items.iter().filter_map(fault).collect();
        let probe = if model.untimed { Some(Probe::new(model.duration + 1)) } else { None };

        Self {
            plan,
            adversary,
            agenda: agenda.into(),
            message_faults,
            sent: BTreeMap::new(),
            late_copies: BTreeMap::new(),
            probe,
        }
    }

    /// Applies the next planned intervention or scheduled event, whichever is due first. Returns false once the
    /// schedule is over: nothing is left before the deadline, or the probe finds that liveness already holds.
    pub(super) fn step(&mut self, run: &mut Simulation) -> bool {
        let next = run.next_at().filter(|at| *at <= model().deadline());
        let due_intervention = self.agenda.pop_front_if(|(at, _)| next.is_none_or(|next| *at <= next));

        let has_stepped = match due_intervention {
            Some((at, intervention)) => {
                if at > model().duration {
                    run.settled_from.get_or_insert(run.log.len());
                }
                // An impossible intervention, such as a request to a crashed node, is skipped.
                run.intervene(at, intervention)
            }
            None => {
                let has_settled = |next| self.probe.as_mut().is_some_and(|probe| probe.succeeds(run, next));
                let is_over = next.is_none_or(has_settled);
                let has_advanced = !is_over && run.advance();
                if !has_advanced {
                    return false;
                }
                has_advanced
            }
        };

        if has_stepped && run.failure().is_none() {
            self.schedule_message_faults(run);
            self.inject_targeted_faults(run);
        }
        true
    }

    /// Lets the adversary add a fault for each event that the last step marked.
    fn inject_targeted_faults(&mut self, run: &Simulation) {
        for (node, kind) in run.marks() {
            let Some(adversary) = &mut self.adversary else { continue };
            let Some(item) = adversary.aim(node, kind, run.now()) else { continue };

            self.plan.items.push(item);
            for (at, intervention) in item.interventions() {
                self.schedule(at, intervention);
            }
        }
    }

    /// Schedules the faults of the messages that the last step sent.
    fn schedule_message_faults(&mut self, run: &Simulation) {
        let Some(entry) = run.log.last() else { return };
        for id in entry.sent.clone().filter_map(|index| u32::try_from(index).ok()).map(MessageId) {
            let message = &run.messages[id.index()];
            // A duplicate gets no fault of its own, only the delay that a `LateCopy` of its original asked for.
            if let Some(original) = message.copy_of {
                if let Some(delay) = self.late_copies.remove(&original) {
                    self.hold(id, run.now(), delay);
                }
                continue;
            }

            // A plan identifies a message by its link and its position among the messages on that link.
            let count = self.sent.entry((message.from, message.to)).or_default();
            let key = MessageKey { from: message.from, to: message.to, index: *count };
            *count += 1;

            let at = run.now() + TAMPER_AFTER;
            // Faults end at `duration`, when the settling period begins.
            if entry.lost.contains(&id) || at >= model().duration {
                continue;
            }

            let drawn = self.adversary.as_mut().and_then(|adversary| adversary.message_fault(&message.body));
            if let Some(fault) = drawn {
                self.plan.items.push(Item::Message(key, fault));
                self.tamper(id, at, fault);
            } else if let Some(&fault) = self.message_faults.get(&key) {
                self.tamper(id, at, fault);
            }
        }
    }

    fn tamper(&mut self, id: MessageId, at: u64, fault: MessageFault) {
        match fault {
            MessageFault::Loss => self.schedule(at, Intervention::Drop(id)),
            MessageFault::Duplication => self.schedule(at, Intervention::Duplicate(id)),
            MessageFault::Delay(delay) => self.hold(id, at, delay),
            MessageFault::LateCopy(delay) => {
                self.late_copies.insert(id, delay);
                self.schedule(at, Intervention::Duplicate(id));
            }
        }
    }

    fn hold(&mut self, id: MessageId, at: u64, delay: u64) {
        self.schedule(at, Intervention::Hold(Some(id)));
        self.schedule((at + delay).min(model().duration), Intervention::Release(Some(id)));
    }

    fn schedule(&mut self, at: u64, intervention: Intervention) {
        let index = self.agenda.partition_point(|(other, _)| *other <= at);
        self.agenda.insert(index, (at, intervention));
    }
}
