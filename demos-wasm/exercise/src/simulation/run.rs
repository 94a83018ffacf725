//! One run of an exercise: the engine's scheduler and cluster, with a log from which the run can be linked, shrunk, and reported.
//!
//! The engine's `History` does the same for the player, but it can't be copied, and it prepares every step for display.

use std::ops::Range;
use std::rc::Rc;

use demos_engine::demo_cluster::DemoCluster;
use demos_engine::figure::{Demo, Values};
use demos_engine::sim::{
    Action, Cluster, Intervention, MessageId, NodeId, Scheduler, Step, Tick, TimerId, World,
};

use super::demo::Exercise;
use super::node::ScriptNode;
use super::properties::{Failure, Observer, Undecided};
use crate::model::call::Effect;
use crate::model::json::Json;
use crate::model::{self, Model};

/// The simulated time that an untimed step takes, in milliseconds. It only paces the cluster view.
const UNTIMED_STEP: u64 = 15;

/// One step of a run.
#[derive(Clone)]
pub(crate) struct Entry {
    /// The intervention that caused the step and its time, or `None` if the scheduler chose the step.
    pub(crate) by: Option<(Tick, Intervention)>,
    pub(crate) action: Option<Action>,
    pub(crate) node: Option<NodeId>,
    /// The name of the timer that fired.
    pub(crate) timer: Option<Rc<str>>,
    /// The indexes of the messages that the step sent.
    pub(crate) sent: Range<usize>,
    /// The messages that a partition dropped in this step.
    pub(crate) lost: Vec<MessageId>,
    /// The length of the history after the step.
    pub(crate) records: usize,
}

#[derive(Clone)]
pub(crate) struct Message {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) body: Json,
    /// The index of the entry that sent or duplicated the message.
    pub(crate) sent_by: usize,
    pub(crate) copy_of: Option<MessageId>,
}

#[derive(Clone)]
pub(crate) struct Simulation {
    pub(crate) test: &'static Model,
    pub(crate) seed: u64,
    scheduler: Scheduler,
    cluster: DemoCluster<Exercise>,
    pub(crate) log: Vec<Entry>,
    /// All messages so far, indexed by ID.
    pub(crate) messages: Vec<Message>,
    /// The length of the log when the settling period began.
    pub(crate) settled_from: Option<usize>,
    /// The first failure, and the index of the invariant that it violates.
    failure: Option<(usize, Failure)>,
}

impl Simulation {
    /// Selects the test, and creates a run of it in which no node has started yet.
    pub(crate) fn new(test: &'static Model, seed: u64) -> Self {
        model::select(test);
        let values = Values::resolve(&[], &[], &[]).expect("an exercise has no options");
        let cluster = DemoCluster::new(Exercise, values, &Exercise::scenarios()[0], None);
        let scheduler = Scheduler::new(cluster.roster(), Exercise.links(), seed);

        Self {
            test,
            seed,
            scheduler,
            cluster,
            log: Vec::new(),
            messages: Vec::new(),
            settled_from: None,
            failure: None,
        }
    }

    /// Like [`Self::new`], and starts every node.
    pub(crate) fn started(test: &'static Model, seed: u64) -> Self {
        let mut simulation = Self::new(test, seed);
        while simulation.log.len() < test.nodes.len() && simulation.failure.is_none() {
            if !simulation.advance() {
                break;
            }
        }
        simulation
    }

    pub(crate) fn world(&self) -> &World<ScriptNode> {
        self.cluster.world()
    }

    pub(crate) fn observer(&self) -> &Observer {
        self.cluster.ghost()
    }

    pub(crate) fn process(&self, id: NodeId) -> &ScriptNode {
        &self.world().node(id).process
    }

    /// The number of requests so far.
    pub(crate) fn requests(&self) -> u64 {
        self.cluster.requests().into()
    }

    /// The time of the last step, in milliseconds.
    pub(crate) fn now(&self) -> u64 {
        self.scheduler.now().0
    }

    /// The time of the next scheduled event, in milliseconds.
    pub(crate) fn next_at(&self) -> Option<u64> {
        self.scheduler.next_at().map(|at| at.0)
    }

    pub(crate) fn failure(&self) -> Option<&Failure> {
        self.failure.as_ref().map(|(_, failure)| failure)
    }

    /// Returns a property that a run without a failure is not known to satisfy.
    pub(crate) fn undecided(&self) -> Option<Undecided> {
        if self.failure.is_some() {
            return None;
        }

        let liveness = || self.recovered_at().and_then(|_| self.observer().undecided_liveness(self.world()));
        self.observer().undecided_safety().or_else(liveness)
    }

    /// The index of the entry at which the time limit for liveness began.
    pub(crate) fn recovered_at(&self) -> Option<usize> {
        self.log.iter().rposition(|entry| entry.intervention() == Some(Intervention::Recovered))
    }

    /// The index of the entry that created a record.
    pub(crate) fn entry_of_record(&self, record: usize) -> Option<usize> {
        self.log.iter().position(|entry| entry.records > record)
    }

    /// Plays the run again, and calls `observe` after each step.
    pub(crate) fn repeat(&self, mut observe: impl FnMut(&Self)) {
        let mut run = Self::new(self.test, self.seed);
        for entry in &self.log {
            match entry.by {
                Some((Tick(at), what)) => run.intervene(at, what),
                None => run.advance(),
            };
            observe(&run);
        }
    }

    pub(crate) fn has_flooded(&self) -> bool {
        matches!(self.failure(), Some(Failure::Flood(_)))
    }

    /// The index of the violated invariant.
    pub(crate) fn violated(&self) -> Option<usize> {
        self.failure.as_ref().map(|(invariant, _)| *invariant)
    }

    /// The effects of the last step's handler.
    pub(crate) fn effects(&self) -> &[Effect] {
        let node = self.log.last().filter(|entry| entry.has_call()).and_then(|entry| entry.node);
        node.and_then(|id| self.process(id).last_call.as_deref()).map_or(&[], |call| call.effects())
    }

    /// The kinds of event that the last step marked, each with the node that took the step.
    pub(crate) fn marks(&self) -> Vec<(NodeId, u64)> {
        let node = self.log.last().and_then(|entry| entry.node);
        let mark = |effect: &Effect| {
            if let Effect::Mark(kind) = effect { Some((node?, kind.fingerprint())) } else { None }
        };
        self.effects().iter().filter_map(mark).collect()
    }

    /// Performs the next scheduled event. Returns false if there is none.
    pub(crate) fn advance(&mut self) -> bool {
        let timer = match self.scheduler.next_action(&self.cluster) {
            Some(Action::Fire(id, timer)) => self.process(id).timer_name(timer).cloned(),
            _ => None,
        };

        let Some(step) = self.scheduler.advance(&mut self.cluster, false) else { return false };
        self.record(step, None, timer);
        true
    }

    /// Applies an intervention at a time in milliseconds. Returns false, and changes nothing, if it is impossible.
    pub(crate) fn intervene(&mut self, at: u64, what: Intervention) -> bool {
        let timer = match what {
            Intervention::Hurry(id, timer) if self.world().has(id) => {
                let timer: Option<TimerId> = timer.or_else(|| self.world().node(id).timers().next());
                timer.and_then(|timer| self.process(id).timer_name(timer)).cloned()
            }
            _ => None,
        };

        // A refused intervention would still advance the clock.
        let may_need_rollback = at > self.now() && !self.is_surely_possible(what);
        let saved = if may_need_rollback { Some(self.scheduler.clone()) } else { None };
        let Some(step) = self.scheduler.intervene(&mut self.cluster, Tick(at), what, false) else {
            if let Some(saved) = saved {
                self.scheduler = saved;
            }
            return false;
        };

        self.record(step, Some((Tick(at), what)), timer);
        true
    }

    /// Applies an intervention as the next step of an untimed run.
    pub(crate) fn act(&mut self, what: Intervention) -> bool {
        let is_instant = matches!(what, Intervention::Drop(_) | Intervention::Duplicate(_));
        self.failure.is_none() && self.intervene(self.now() + if is_instant { 0 } else { UNTIMED_STEP }, what)
    }

    /// A quick test for the most frequent interventions, which saves copying the scheduler. False means unknown.
    fn is_surely_possible(&self, what: Intervention) -> bool {
        let world = self.world();
        let runs = |id| world.is_up(id) && !self.scheduler.is_paused(id);
        match what {
            Intervention::Deliver(message) => world.flight(message).is_some_and(|flight| runs(flight.to)),
            Intervention::Drop(message) | Intervention::Duplicate(message) => world.flight(message).is_some(),
            Intervention::Hurry(id, Some(timer)) => runs(id) && world.node(id).is_armed(timer),
            _ => false,
        }
    }

    /// Logs a step and the messages that it sent, and saves the run's first failure. `by` and `timer` are as in
    /// [`Entry`].
    fn record(&mut self, step: Step, by: Option<(Tick, Intervention)>, timer: Option<Rc<str>>) {
        let sent_by = self.log.len();
        let first_message = self.messages.len();
        let sent = first_message..first_message + step.report.sent.len();
        let records = self.observer().records;
        self.log.push(Entry {
            by,
            action: step.action,
            node: step.report.node,
            timer,
            sent,
            lost: step.lost,
            records,
        });

        // A new message's body comes from the handler's effects, and a duplicate's from its original.
        let body =
            |effect: &Effect| if let Effect::Send(_, body) = effect { Some(body.clone()) } else { None };
        let mut bodies = self.effects().iter().filter_map(body).collect::<Vec<_>>().into_iter();
        for sent in step.report.sent {
            let body = match sent.copy_of {
                Some(original) => self.messages[original.index()].body.clone(),
                None => bodies.next().expect("the handler has sent each message"),
            };
            self.messages.push(Message {
                from: sent.from,
                to: sent.to,
                body,
                sent_by,
                copy_of: sent.copy_of,
            });
        }

        if self.failure.is_none()
            && let Some(violation) = self.cluster.violations().first()
        {
            let failure = self.observer().failure(violation.invariant, self.world());
            let failure = failure.unwrap_or_else(|| Failure::Flood(violation.evidence.clone()));
            self.failure = Some((violation.invariant, failure));
        }
    }
}

impl Entry {
    /// Whether the step called a handler.
    pub(crate) fn has_call(&self) -> bool {
        use Action::{Deliver, Fire, Request, Restart, Start};
        matches!(self.action, Some(Start(_) | Deliver(_) | Fire(..) | Request(..) | Restart(_)))
    }

    pub(crate) fn intervention(&self) -> Option<Intervention> {
        self.by.map(|(_, what)| what)
    }
}
