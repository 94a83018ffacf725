//! The event log, through which a scene reads the past of a run.

use std::any::Any;

use super::{Arrangement, Nodes, ViewState};
use crate::sim::history::{Content, MessageRecord, Past, Record};
use crate::sim::{
    Episode, Fact, Intervention, Logged, MessageId, NodeId, Scheduler, Tick, TimedIntervention, TimerId,
    Weight,
};
use crate::story::{Attention, StatusQuery};
use crate::time::SimTime;

/// The history of a run up to the instant that is shown. It never includes later events, even after a rewind.
#[derive(Debug, Clone, Copy)]
pub struct EventLog<'a> {
    pub(crate) records: &'a [Record],
    pub(crate) flights: &'a [MessageRecord],
    pub(crate) contents: &'a [Option<Content>],
    pub(crate) facts: &'a [Fact],
    pub(crate) interventions: &'a [TimedIntervention],
    pub(crate) scheduler: &'a Scheduler,
    /// The time of the picture.
    pub(crate) time: SimTime,
    pub(crate) arrangement: Arrangement,
    pub(crate) nodes: &'a dyn Nodes,
    pub(crate) view: &'a ViewState<'a>,
    /// Whether the run follows its scenario or its saved actions, without any action by the reader.
    pub(crate) is_guided: bool,
    pub(crate) episode: Option<&'a Episode>,
}

/// The reason that a node took no steps.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum OutageKind {
    /// The node crashed or lost power.
    Crashed,
    /// The node was paused, for example by a garbage collector.
    Paused,
}

/// An interval in which a node took no steps.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outage {
    /// The cause of the outage: a crash or a pause.
    pub kind: OutageKind,
    /// The time at which the outage began.
    pub from: Tick,
    /// The time at which the outage ended; `None` if it is ongoing.
    pub to: Option<Tick>,
}

/// The current delivery status of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Fate {
    /// The message is in flight, and has traveled this many thousandths of its route.
    InFlight(i64),
    /// The message has arrived.
    Delivered,
    /// The message was lost: it was dropped, blocked by a partition, or sent to a crashed node.
    Lost,
}

impl<'a> EventLog<'a> {
    /// The log at the instant of the latest step, independent of any player.
    pub(crate) fn of_query(query: &StatusQuery<'a>, nodes: &'a dyn Nodes) -> Self {
        let StatusQuery {
            past: Past { records, flights, facts, interventions },
            contents,
            scheduler,
            episode,
        } = *query;
        Self {
            records,
            flights,
            contents,
            facts,
            interventions,
            scheduler,
            time: scheduler.now().time(),
            arrangement: Arrangement::Wide,
            nodes,
            view: &ViewState::NONE,
            is_guided: false,
            episode: Some(episode),
        }
    }

    /// The episode that is being told; `None` in a guided run, and until something happens.
    pub fn episode(&self) -> Option<&'a Episode> {
        self.episode
    }

    /// The ID of the scenario that the run started from, even after the reader has taken over.
    pub fn scenario(&self) -> &'static str {
        self.nodes.scenario().0
    }

    /// The number of steps before the scenario's opening, which readers don't see played.
    pub fn opening(&self) -> usize {
        self.nodes.scenario().1
    }

    /// The number of notes that a guided run has reached since its opening: 0 at the question, and 1 from the first pause
    /// until the second. `None` in free play, missions, examples and saved runs.
    pub fn lesson_step(&self) -> Option<usize> {
        if !self.is_guided || self.view.is_recorded {
            return None;
        }
        Some(self.records.iter().skip(self.opening()).filter(|record| record.note.is_some()).count())
    }

    /// Whether a run with `elections = "manual"` is being drawn. Not a stable interface.
    #[doc(hidden)]
    pub fn shows_manual_elections(&self) -> bool {
        self.nodes.has_manual_elections()
    }

    /// Whether an author's example is being drawn, and the reader hasn't taken over. Not a stable interface.
    #[doc(hidden)]
    pub fn shows_example(&self) -> bool {
        self.view.last_pause > 0
    }

    /// Whether a saved run is being drawn, to which the scenario's notes don't apply. Not a stable interface.
    #[doc(hidden)]
    pub fn shows_saved_run(&self) -> bool {
        self.view.is_recorded
    }

    /// The time shown, in milliseconds. It advances smoothly between steps.
    pub fn now(&self) -> u64 {
        self.time.tick().0
    }

    /// All steps so far.
    pub fn records(&self) -> &'a [Record] {
        self.records
    }

    /// Whether a step has been taken and is [important](Weight::Important).
    pub fn is_important(&self, step: usize) -> bool {
        self.records.get(step).is_some_and(|record| record.weight == Weight::Important)
    }

    /// The step in focus: the latest note, important event, or request by the reader. A scene should
    /// emphasize what it changed. For 1.5 s after the reader acts on a node, only steps that follow from that action count.
    pub fn focus(&self) -> Option<usize> {
        let Self { records, flights, facts, interventions, .. } = *self;
        // A recorded run follows a script too, but has no notes.
        let follows_notes = self.is_guided && !self.view.is_recorded;
        let attention = Attention { follows_notes, is_reading: self.view.is_reading };
        Past { records, flights, facts, interventions }.focus(attention)
    }

    /// The latest important step.
    pub fn latest_important_step(&self) -> Option<usize> {
        self.records.iter().rposition(|record| record.weight == Weight::Important)
    }

    /// All facts from [`Demo::facts`](crate::figure::Demo::facts), oldest first.
    pub fn facts(&self) -> &'a [Fact] {
        self.facts
    }

    /// The [events](Fact::event) of type `E`, oldest first.
    pub fn events<E: Any>(&self) -> impl DoubleEndedIterator<Item = Logged<'a, E>> + Clone + use<'a, E> {
        self.facts.iter().filter_map(Fact::logged)
    }

    /// The facts of one kind, oldest first.
    pub fn facts_of(&self, kind: &'static str) -> impl DoubleEndedIterator<Item = &'a Fact> + use<'a> {
        self.facts.iter().filter(move |fact| fact.kind == kind)
    }

    /// Returns a `(time, value)` sample for each fact of this kind, for use as a series of a [`Chart`](super::Chart).
    /// The time is in milliseconds, and the value is the fact's first number.
    pub fn samples(&self, kind: &'static str) -> impl Iterator<Item = (u64, u64)> + use<'a> {
        self.facts_of(kind).map(|fact| (fact.at.0, fact.number(0)))
    }

    /// All faults and requests, whether the reader or a guided run caused them.
    pub fn interventions(&self) -> &'a [TimedIntervention] {
        self.interventions
    }

    /// The current state of links, clocks and timers.
    pub fn scheduler(&self) -> &'a Scheduler {
        self.scheduler
    }

    /// Whether messages can currently travel in both directions.
    pub fn is_connected(&self, a: NodeId, b: NodeId) -> bool {
        let links = self.scheduler.links();
        links.get(a, b).up && links.get(b, a).up
    }

    /// The time on a node's local clock, in milliseconds.
    pub fn clock(&self, node: NodeId) -> u64 {
        self.scheduler.clock(node).read(Tick(self.now()))
    }

    /// The remaining and the total time of a timer, in milliseconds; `None` if it isn't set.
    pub fn countdown(&self, node: NodeId, timer: TimerId) -> Option<(u64, u64)> {
        let (start, end) = self.scheduler.countdown(node, timer)?;
        Some((end.0.saturating_sub(self.now()), end.0 - start.0))
    }

    /// The crashes and pauses of a node, oldest first.
    pub fn outages(&self, node: NodeId) -> Vec<Outage> {
        let mut outages: Vec<Outage> = Vec::new();
        for event in self.interventions.iter().filter(|event| event.what.nodes().0 == Some(node)) {
            let begins = match event.what {
                Intervention::Crash(_) | Intervention::PowerFailure(_) => Some(OutageKind::Crashed),
                Intervention::Pause(_) => Some(OutageKind::Paused),
                Intervention::Restart(_) | Intervention::Resume(_) => None,
                _ => continue,
            };
            if let Some(last) = outages.last_mut() {
                last.to.get_or_insert(event.at);
            }
            outages.extend(begins.map(|kind| Outage { kind, from: event.at, to: None }));
        }
        outages
    }

    /// Whether a node has been the sender or recipient of a message, or the target of a request or a fault. A drawing
    /// can omit nodes that aren't involved yet.
    pub fn is_involved(&self, node: NodeId) -> bool {
        self.interventions.iter().any(|event| event.what.nodes().0 == Some(node))
            || self.flights.iter().any(|flight| flight.from == node || flight.to == node)
    }

    /// The step of the latest heal, restored link, or restart.
    pub(super) fn latest_repair(&self) -> Option<usize> {
        let is_repair =
            |what| matches!(what, Intervention::Heal | Intervention::Mend(..) | Intervention::Restart(_));
        self.interventions.iter().rfind(|event| is_repair(event.what)).map(|event| event.step)
    }

    /// The first step whose lost and delivered messages may still be visible in free play.
    pub(super) fn first_recent_step(&self) -> usize {
        let start = self.time.saturating_sub(self.view.loss_lifetime);
        let first = self.records.partition_point(|record| record.at.time() <= start);
        first.min(self.records.len().saturating_sub(1))
    }

    pub(super) fn content(&self, id: MessageId) -> Option<&'a dyn Any> {
        self.contents.get(id.index())?.as_deref()
    }

    /// The messages sent so far, newest first.
    pub(super) fn messages(&self) -> impl Iterator<Item = (MessageId, &'a MessageRecord, Fate)> + use<'a> {
        let log = *self;
        let ids = 0..u32::try_from(self.flights.len()).unwrap_or(u32::MAX);
        ids.zip(self.flights)
            .rev()
            .map(move |(id, flight)| (MessageId(id), flight, log.fate(MessageId(id), flight)))
    }

    pub(super) fn message(&self, id: MessageId) -> Option<(&'a MessageRecord, Fate)> {
        self.flights.get(id.index()).map(|flight| (flight, self.fate(id, flight)))
    }

    fn fate(&self, id: MessageId, flight: &MessageRecord) -> Fate {
        if flight.ended_by.is_some_and(|step| step < self.records.len()) {
            return if flight.lost { Fate::Lost } else { Fate::Delivered };
        }
        let Some((start, end)) = self.scheduler.journey(id) else { return Fate::InFlight(500) };
        let (start, end) = (start.time().micros(), end.max(start).0.saturating_mul(1_000));
        let progress = ((self.time.micros().clamp(start, end) - start) * 1_000).checked_div(end - start);
        Fate::InFlight(progress.and_then(|progress| i64::try_from(progress).ok()).unwrap_or(1_000))
    }
}

/// Formats milliseconds for a label: `250 ms`, `1.5 s`, `40 s` or `5 min 40 s`.
pub fn duration(milliseconds: u64) -> String {
    let (seconds, tenths) = (milliseconds / 1_000, milliseconds / 100 % 10);
    match seconds {
        0 => format!("{milliseconds} ms"),
        1..10 if tenths > 0 => format!("{seconds}.{tenths} s"),
        1..10 => format!("{seconds} s"),
        _ => Tick(milliseconds).to_string(),
    }
}
