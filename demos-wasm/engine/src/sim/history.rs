//! The history of a run: a seed, the reader's interventions, and checkpoints from which any point can be replayed.

use super::cluster::{Cluster, Progress};
use super::command::CommandId;
use super::directive::Directive;
use super::fact::Fact;
use super::intervention::Intervention;
use super::look::{Lane, MessageMark};
use super::network::{Links, Trouble};
use super::partition::uses_cuts;
use super::process::{NodeId, Roster, Weight};
use super::scheduler::{Scheduler, Step, Tick};
use super::world::{Action, MessageId};

/// A message of any protocol.
pub(crate) type Content = std::rc::Rc<dyn std::any::Any>;

/// The initial number of steps between checkpoints. A seek replays fewer steps than the interval.
const CHECKPOINT_EVERY: usize = 64;

/// The maximum number of checkpoints. Beyond it, every second checkpoint is discarded and the interval doubles.
const CHECKPOINTS_MAX: usize = 400;

/// The maximum number of steps in a run, even if the protocol would continue forever.
pub const STEPS_MAX: usize = 100_000;

/// The maximum number of steps to a scenario's opening, so that a condition that never holds can't hang the page.
const OPENING_STEPS_MAX: usize = 2_000;

/// The fault-free period after the opening of a guided run, in milliseconds. It lets the reader see normal operation first.
const CALM: u64 = 60;

/// The maximum number of branches. The oldest is discarded first.
const BRANCHES_MAX: usize = 8;

/// The kind of a step, independent of the protocol.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EventKind {
    /// A node started.
    Start,
    /// A message arrived.
    Arrival(MessageId),
    /// A message was lost in transit or at a crashed node.
    Loss(MessageId),
    /// A timer fired.
    Timeout,
    /// A node received a request.
    Request,
    /// A node crashed.
    Crash,
    /// A node restarted from its disk.
    Restart,
    /// A node's disk became durable, or was replaced.
    Disk,
    /// A link or a clock changed.
    Network,
}

/// A protocol-independent record of one step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Record {
    /// The time of the step.
    pub at: Tick,
    /// The node that took the step; `None` for network events.
    pub node: Option<NodeId>,
    /// The kind of step.
    pub happening: EventKind,
    /// The action applied to the cluster; `None` if only the network or a clock changed.
    pub action: Option<Action>,
    /// What happened, in one sentence.
    pub sentence: String,
    /// Whether it is worth a reader's attention.
    pub weight: Weight,
    /// When the node's next timer will fire, unless it is reset.
    pub due: Option<Tick>,
    /// The appearance of the node's line from this step on.
    pub lane: Option<Lane>,
    /// The last step before this one at the same node.
    pub previous: Option<usize>,
    /// The scenario's note for this step. Playback pauses at a record that has a note.
    pub note: Option<String>,
    /// The violation that this step caused, if it is the first step to violate that invariant.
    pub violation: Option<Violation>,
    /// Whether the goal of the run's mission is met after this step.
    pub solves: bool,
}

/// An invariant violation.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Violation {
    /// The index in the list of invariants.
    pub invariant: usize,
    /// A description of the violation, with names and indexes.
    pub evidence: String,
}

/// The record of one message, from sending to delivery or loss.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MessageRecord {
    /// The sender.
    pub from: NodeId,
    /// The intended recipient.
    pub to: NodeId,
    /// When the message was sent.
    pub sent_at: Tick,
    /// The step that sent it.
    pub sent_by: usize,
    /// When the message arrived or was lost. For a message in flight, its scheduled arrival time.
    pub ends_at: Tick,
    /// The step in which the message arrived or was lost; `None` while it is in flight.
    pub ended_by: Option<usize>,
    /// Whether the message was lost.
    pub lost: bool,
    /// The original message, if this one is a duplicate.
    pub copy_of: Option<MessageId>,
    /// The message's appearance.
    pub mark: MessageMark,
}

/// An intervention and its position in the run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimedIntervention {
    /// The zero-based index of the intervention's step.
    pub step: usize,
    /// The time of the intervention.
    pub at: Tick,
    /// The intervention.
    pub what: Intervention,
}

/// An alternative history that the reader abandoned by intervening at an earlier step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Branch {
    /// The branch's interventions, in order.
    pub deeds: Vec<TimedIntervention>,
    /// The number of steps that had been recorded.
    pub length: usize,
}

/// The whole state of a run at one point.
struct RunState<C: ?Sized> {
    cluster: Box<C>,
    scheduler: Scheduler,
    cue_at: Tick,
    cues_given: usize,
    /// The remaining interventions of the last cue. The final one carries the cue's index, so that its note is shown afterward.
    pending: Vec<(Intervention, Option<usize>)>,
    /// Whether the reader has taken over, so that no more cues are triggered.
    is_own: bool,
}

impl<C: ?Sized> Clone for RunState<C>
where
    Box<C>: Clone,
{
    fn clone(&self) -> Self {
        Self {
            cluster: self.cluster.clone(),
            scheduler: self.scheduler.clone(),
            cue_at: self.cue_at,
            cues_given: self.cues_given,
            pending: self.pending.clone(),
            is_own: self.is_own,
        }
    }
}

impl<C: Cluster + ?Sized> RunState<C> {
    fn progress(&self) -> Progress {
        Progress { now: self.scheduler.now(), cue_at: self.cue_at, cues_given: self.cues_given }
    }

    fn intervene(&mut self, at: Tick, what: Intervention, speak: bool) -> Option<Step> {
        if what == Intervention::TakeOver {
            self.is_own = true;
            self.pending.clear();
        }
        self.scheduler.intervene(&mut *self.cluster, at, what, speak)
    }
}

/// A recorded run and a position in it. `C` is the interface through which callers use the cluster, for example to draw it.
pub struct History<C: ?Sized> {
    moment: RunState<C>,
    position: usize,
    opening: usize,
    /// When the opening was reached; `None` if it never was.
    opened_at: Option<Tick>,
    records: Vec<Record>,
    /// The [`Cluster::digest`] after each recorded step.
    digests: Vec<u64>,
    /// For each recorded step that applied an action, a seed that reproduces it.
    seeds: Vec<u64>,
    flights: Vec<MessageRecord>,
    /// The content of each message in `flights`, so that scenes can draw it after it has arrived.
    contents: Vec<Option<Content>>,
    checkpoints: Vec<RunState<C>>,
    facts: Vec<Fact>,
    /// The interventions of the reader and of the scenario.
    interventions: Vec<TimedIntervention>,
    checkpoint_every: usize,
    deeds: Vec<TimedIntervention>,
    branches: Vec<Branch>,
    /// Whether steps are recorded without narration or appearance data.
    is_hushed: bool,
    /// The number of steps executed, including replayed ones.
    effort: u64,
}

impl<C: Cluster + ?Sized> History<C>
where
    Box<C>: Clone,
{
    /// Creates a run from a cluster that hasn't started yet, a network, and a seed, and plays it up to the scenario's opening.
    pub fn new(cluster: Box<C>, links: Links, seed: u64) -> Self {
        let moment = RunState {
            scheduler: Scheduler::new(cluster.roster(), links, seed),
            cluster,
            cue_at: Tick(0),
            cues_given: 0,
            pending: Vec::new(),
            is_own: false,
        };
        let mut history = Self {
            checkpoints: vec![moment.clone()],
            checkpoint_every: CHECKPOINT_EVERY,
            moment,
            position: 0,
            opening: 0,
            opened_at: None,
            records: Vec::new(),
            digests: Vec::new(),
            seeds: Vec::new(),
            flights: Vec::new(),
            contents: Vec::new(),
            facts: Vec::new(),
            interventions: Vec::new(),
            deeds: Vec::new(),
            branches: Vec::new(),
            is_hushed: false,
            effort: 0,
        };
        history.look_whether_open();
        while history.position < OPENING_STEPS_MAX && history.opened_at.is_none() && history.forward() {}
        history.opening = history.position;
        history
    }

    fn look_whether_open(&mut self) {
        let progress = self.moment.progress();
        if self.opened_at.is_none() && self.moment.cluster.has_opened(progress) {
            self.opened_at = Some(progress.now);
        }
    }

    /// The end of the fault-free period, as of `position`; `None` outside that period. A run that already has an intervention has no
    /// such period.
    fn calm_until(&self, position: usize) -> Option<Tick> {
        let is_untouched = self.deeds.first().is_none_or(|deed| deed.step > self.position);
        let until = Tick(self.opened_at?.0 + CALM);
        (is_untouched && position >= self.opening && self.now() < until).then_some(until)
    }

    /// Disables narration and appearance data for later steps. They take most of the time, and are wasted on a run that isn't shown.
    pub fn hush(&mut self) {
        self.is_hushed = true;
    }

    /// The time at which a cue's intervention is due.
    fn due_at(&self, what: &Intervention) -> Tick {
        self.calm_until(self.position).filter(|_| disturbs(what)).unwrap_or(self.now())
    }

    fn perform(&mut self, speak: bool) -> Option<(Step, Option<usize>)> {
        let place = self.deeds.partition_point(|deed| deed.step < self.position);
        if let Some(deed) = self.deeds.get(place).copied().filter(|deed| deed.step == self.position) {
            return self.moment.intervene(deed.at, deed.what, speak).map(|step| (step, None));
        }
        for place in 0..self.moment.pending.len() {
            let (what, note) = self.moment.pending[place];
            let at = self.due_at(&what);
            if let Some(step) = self.moment.intervene(at, what, speak) {
                self.moment.pending.drain(..=place);
                return Some((step, note.or_else(|| self.words_left(at))));
            }
        }
        let RunState { scheduler, cluster, pending, .. } = &mut self.moment;
        let step = scheduler.advance(&mut **cluster, speak)?;
        // Impossible interventions are dropped once time advances. If no step is possible, the attempt must leave the state unchanged.
        pending.clear();
        Some((step, None))
    }

    /// Takes the cue's note if none of its remaining interventions is possible.
    fn words_left(&mut self, at: Tick) -> Option<usize> {
        let can_go_on = self.moment.pending.iter().any(|(what, _)| self.can(at, *what));
        // Only the note comes early. The interventions stay pending, so the timing of the next cue doesn't change.
        if can_go_on { None } else { self.moment.pending.last_mut()?.1.take() }
    }

    /// Advances one step, replaying it if it was already recorded. Returns false at the end of the run.
    pub fn forward(&mut self) -> bool {
        if self.position >= STEPS_MAX {
            return false;
        }
        let fresh = self.position == self.records.len();
        let broken = self.moment.cluster.violations().len();
        let Some((step, mut note)) = self.perform(fresh && !self.is_hushed) else { return false };
        self.look_whether_open();
        if self.give_cue() && note.is_none() {
            note = Some(self.moment.cues_given - 1);
        }
        if fresh {
            self.log(&step);
            self.record(step, note, broken);
            self.seeds.push(self.moment.scheduler.last_seed());
            self.digests.push(if self.is_hushed { 0 } else { self.moment.cluster.digest() });
        }
        self.position += 1;
        self.effort += 1;
        if fresh && self.position.is_multiple_of(self.checkpoint_every) {
            self.keep_checkpoint();
        }
        true
    }

    fn keep_checkpoint(&mut self) {
        self.checkpoints.push(self.moment.clone());
        if self.checkpoints.len() > CHECKPOINTS_MAX {
            let mut place = 0;
            self.checkpoints.retain(|_| {
                place += 1;
                place % 2 == 1
            });
            self.checkpoint_every *= 2;
        }
    }

    /// Triggers the next cue if it is due. Returns true if the cue has no interventions, so that its note belongs to the current step.
    fn give_cue(&mut self) -> bool {
        let given = self.moment.cues_given;
        let progress = self.moment.progress();
        if given == self.moment.cluster.cues()
            || self.moment.is_own
            || !self.moment.pending.is_empty()
            || !self.moment.cluster.cue_is_due(given, progress)
        {
            return false;
        }
        let acts = self.moment.cluster.cue_acts(given, progress);
        // If no event occurs before the fault-free period ends, trigger the cue now and delay its interventions instead.
        let next = self.scheduler().next_at();
        let is_calm =
            self.calm_until(self.position + 1).is_some_and(|until| next.is_some_and(|next| next < until));
        if is_calm && acts.iter().any(disturbs) {
            return false;
        }
        self.moment.cues_given += 1;
        self.moment.cue_at = progress.now;
        let last = acts.len();
        for (place, what) in acts.into_iter().enumerate() {
            self.moment.pending.push((what, (place + 1 == last).then_some(given)));
        }
        last == 0
    }

    /// Adds the facts and the intervention of the current step to the event log.
    fn log(&mut self, taken: &Step) {
        let (step, at) = (self.position, self.now());
        let by = taken.by.filter(|what| what.directive().is_none());
        self.interventions.extend(by.map(|what| TimedIntervention { step, at, what }));
        // A step that only changes the network or a clock doesn't reach the cluster.
        if taken.action.is_some() && !self.is_hushed {
            self.facts.extend(self.moment.cluster.facts().iter().map(|fact| Fact {
                step,
                at,
                ..fact.clone()
            }));
        }
    }

    /// The facts and interventions up to the position.
    pub(crate) fn logged(&self) -> (&[Fact], &[TimedIntervention]) {
        let facts = self.facts.partition_point(|fact| fact.step < self.position);
        let interventions = self.interventions.partition_point(|event| event.step < self.position);
        (&self.facts[..facts], &self.interventions[..interventions])
    }

    pub(crate) fn contents(&self) -> &[Option<Content>] {
        &self.contents
    }

    fn record(&mut self, step: Step, note: Option<usize>, broken_before: usize) {
        let index = self.position;
        let now = self.moment.scheduler.now();
        let happening = happening(&step);
        if let EventKind::Arrival(message) | EventKind::Loss(message) = happening {
            self.end_flight(message, now, index, matches!(happening, EventKind::Loss(_)));
        }
        let node = step.report.node;
        let sentence = match step.by {
            Some(what) if step.report.sentence.is_empty() && !self.is_hushed => {
                let cuts = self.join_cuts();
                self.moment.cluster.in_words(network_sentence(what, cuts, step.lost.len()))
            }
            Some(_) | None => step.report.sentence,
        };
        for sent in step.report.sent {
            let arrival = step.arrivals.iter().find(|(id, _)| *id == sent.id);
            self.contents.push(self.moment.cluster.sent_content(sent.id));
            self.flights.push(MessageRecord {
                from: sent.from,
                to: sent.to,
                sent_at: now,
                sent_by: index,
                ends_at: arrival.map_or(now, |(_, at)| *at),
                ended_by: None,
                lost: false,
                copy_of: sent.copy_of,
                mark: sent.mark.unwrap_or_default(),
            });
        }
        for message in step.lost {
            self.end_flight(message, now, index, true);
        }
        if let Some(Intervention::Swap(..) | Intervention::Release(_)) = step.by {
            self.look_ahead();
        }
        let cluster = &self.moment.cluster;
        let progress = self.moment.progress();
        let note = note.filter(|_| !self.is_hushed).map(|cue| cluster.cue_says(cue, progress));
        let note = note.filter(|said| !said.is_empty());
        let violation = cluster.violations().get(broken_before).cloned();
        let lane = node.filter(|_| !self.is_hushed).map(|node| cluster.lane(node));
        let previous =
            node.and_then(|node| self.records.iter().rposition(|record| record.node == Some(node)));
        let is_new =
            |lane: &Lane| previous.is_some_and(|step| self.records[step].lane.as_ref() != Some(lane));
        let is_done = step.by.is_some_and(|what| {
            what != Intervention::TakeOver && !matches!(what.directive(), Some(Directive::Seed(..)))
        });
        let is_important = step.report.weight == Weight::Important
            || is_done
            || note.is_some()
            || violation.is_some()
            || lane.as_ref().is_some_and(is_new);
        let scheduler = &self.moment.scheduler;
        let timers = node.map(|node| (node, cluster.timers(node)));
        let due = timers.and_then(|(node, timers)| {
            let rings = timers.into_iter().filter_map(|timer| scheduler.countdown(node, timer));
            rings.map(|(_, at)| at).min()
        });
        let solves = cluster.is_solved(progress, scheduler.links(), &self.records);
        let action = step.action;
        self.records.push(Record {
            at: now,
            node,
            happening,
            action,
            sentence,
            weight: if is_important { Weight::Important } else { Weight::Routine },
            due,
            lane,
            previous,
            note,
            violation,
            solves,
        });
    }

    /// Counts the consecutive cuts that end with the current step, in a cluster that records partitions as cuts. Only the last one
    /// remains important, so that playback treats the partition as a single event.
    fn join_cuts(&mut self) -> usize {
        let (now, is_large) = (self.now(), uses_cuts(self.roster()));
        let latest = self.interventions.iter().rev().zip((0..=self.position).rev());
        let cuts = latest.take_while(|(event, step)| {
            is_large && (event.step, event.at) == (*step, now) && matches!(event.what, Intervention::Cut(..))
        });
        let count = cuts.count();
        if let Some(previous) = self.records.last_mut().filter(|record| count > 1 && record.note.is_none()) {
            previous.weight = Weight::Routine;
        }
        count
    }

    fn end_flight(&mut self, message: MessageId, at: Tick, index: usize, lost: bool) {
        if let Some(flight) = self.flights.get_mut(message.index()) {
            flight.ends_at = at;
            flight.ended_by = Some(index);
            flight.lost = lost;
        }
    }

    /// Updates the arrival times of messages in flight, which may have changed since they were sent.
    fn look_ahead(&mut self) {
        for (message, at) in self.moment.scheduler.journeys() {
            if let Some(flight) = self.flights.get_mut(message.index()) {
                flight.ends_at = at;
            }
        }
    }

    /// Discards everything after the current position.
    fn cut_off_future(&mut self) {
        let position = self.position;
        self.records.truncate(position);
        self.facts.retain(|fact| fact.step < position);
        self.interventions.retain(|event| event.step < position);
        self.digests.truncate(position);
        self.seeds.truncate(position);
        self.deeds.retain(|deed| deed.step < position);
        self.checkpoints.truncate(position / self.checkpoint_every + 1);
        self.flights.truncate(self.moment.cluster.messages_sent() as usize);
        self.contents.truncate(self.flights.len());
        for flight in &mut self.flights {
            if flight.ended_by.is_some_and(|step| step >= position) {
                flight.ended_by = None;
                flight.lost = false;
            }
        }
        self.look_ahead();
    }

    /// Moves to `position`, or to the end of the run if that comes first.
    pub fn seek(&mut self, position: usize) {
        let checkpoint = (position / self.checkpoint_every).min(self.checkpoints.len() - 1);
        let nearest = checkpoint * self.checkpoint_every;
        if position < self.position || nearest > self.position {
            self.moment = self.checkpoints[checkpoint].clone();
            self.position = nearest;
        }
        while self.position < position && self.forward() {}
    }

    /// Whether an intervention is possible at the current position, at time `at`.
    pub fn can(&self, at: Tick, what: Intervention) -> bool {
        // A large partition consists of thousands of cuts, which is too many to try each on a copy of the run.
        if let Intervention::Cut(from, to) = what {
            return from != to && self.roster().has(from) && self.roster().has(to);
        }
        self.moment.clone().intervene(at, what, false).is_some()
    }

    /// Applies an intervention at the current position, at time `at`, and saves any later steps as a branch. Returns false if the
    /// intervention isn't possible.
    pub fn intervene(&mut self, at: Tick, what: Intervention) -> bool {
        if !self.can(at, what) {
            return false;
        }
        if self.position < self.records.len() {
            self.keep_branch();
        }
        self.act(at, what)
    }

    fn act(&mut self, at: Tick, what: Intervention) -> bool {
        self.cut_off_future();
        self.deeds.push(TimedIntervention { step: self.position, at, what });
        self.forward()
    }

    fn keep_branch(&mut self) {
        let branch = Branch { deeds: self.deeds.clone(), length: self.records.len() };
        // A new recording of the same branch replaces the earlier one.
        self.branches.retain(|kept| kept.deeds != branch.deeds);
        self.branches.push(branch);
        if self.branches.len() > BRANCHES_MAX {
            self.branches.remove(0);
        }
    }

    /// The abandoned branches, oldest first.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Switches to a branch, at the point where it was left, and saves the current history as a branch. Does nothing if the index is
    /// out of range.
    pub fn switch(&mut self, branch: usize) {
        if branch >= self.branches.len() {
            return;
        }
        let wanted = self.branches.remove(branch);
        self.keep_branch();
        self.replay(wanted.deeds);
        self.seek(wanted.length);
    }

    /// Replays the interventions of another run with the same setup, stopping at the first that isn't possible. The prefix that both
    /// runs share isn't replayed.
    pub fn replay(&mut self, deeds: Vec<TimedIntervention>) {
        let common = self.deeds.iter().zip(&deeds).take_while(|(ours, theirs)| ours == theirs).count();
        if let Some(differs) = self.deeds.get(common).map(|deed| deed.step) {
            self.seek(differs.min(self.position));
            self.cut_off_future();
        }
        for deed in deeds.into_iter().skip(common) {
            // Interventions from a link can be in any order.
            if self.deeds.last().is_some_and(|last| last.step >= deed.step) {
                break;
            }
            self.seek(deed.step);
            if self.position != deed.step || !self.can(deed.at, deed.what) || !self.act(deed.at, deed.what) {
                break;
            }
        }
    }

    /// The number of steps executed so far, including replayed ones. This measures the cost of seeking.
    pub fn effort(&self) -> u64 {
        self.effort
    }

    /// The number of stored checkpoints: at most 400, however long the run.
    pub fn checkpoints(&self) -> usize {
        self.checkpoints.len()
    }

    /// The current position, as the number of steps taken.
    pub fn position(&self) -> usize {
        self.position
    }

    /// The position that the page opens with.
    pub fn opening(&self) -> usize {
        self.opening
    }

    /// Time of the last step.
    pub fn now(&self) -> Tick {
        self.moment.scheduler.now()
    }

    /// The time of the next step; `None` at the end of the run.
    pub fn next_at(&self) -> Option<Tick> {
        if self.position >= STEPS_MAX {
            return None;
        }
        if let Some(record) = self.records.get(self.position) {
            return Some(record.at);
        }
        let done_at = |(what, _): &(Intervention, _)| {
            let mut moment = self.moment.clone();
            moment.intervene(self.due_at(what), *what, false)?;
            Some(moment.scheduler.now())
        };
        self.moment.pending.iter().find_map(done_at).or_else(|| self.moment.scheduler.next_at())
    }

    /// The next scheduled action; `None` at the end of the run, or if an intervention by the reader or the scenario comes next.
    pub fn next_action(&self) -> Option<Action> {
        let is_done_to = self.deeds.iter().any(|deed| deed.step == self.position);
        if is_done_to || !self.moment.pending.is_empty() || self.position >= STEPS_MAX {
            return None;
        }
        self.moment.scheduler.next_action(&*self.moment.cluster)
    }

    /// All recorded steps, including those after the current position.
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// The [`Cluster::digest`] after each of the [records](Self::records); 0 for a step recorded after [`Self::hush`].
    pub(crate) fn digests(&self) -> &[u64] {
        &self.digests
    }

    /// For each of the [records](Self::records) that has an action, a seed that reproduces its choices and random numbers.
    pub(crate) fn seeds(&self) -> &[u64] {
        &self.seeds
    }

    /// All recorded messages, indexed by ID, including those sent after the current position.
    pub fn flights(&self) -> &[MessageRecord] {
        &self.flights
    }

    /// The reader's interventions, in order.
    pub fn deeds(&self) -> &[TimedIntervention] {
        &self.deeds
    }

    /// The run's progress through its scenario.
    pub fn progress(&self) -> Progress {
        self.moment.progress()
    }

    /// Whether the reader has taken over, so that the scenario performs no more actions and shows no more notes.
    pub fn is_own(&self) -> bool {
        self.moment.is_own
    }

    /// Whether the scenario has cues left to trigger.
    pub fn is_guided(&self) -> bool {
        !self.is_own() && self.moment.cues_given < self.moment.cluster.cues()
    }

    /// Keeps the first `left` interventions and undoes everything from the next one on. Does nothing if there are no more than `left`.
    pub fn undo(&mut self, left: usize) {
        let Some(first) = self.deeds.get(left).map(|deed| deed.step) else { return };
        self.keep_branch();
        self.seek(first);
        self.cut_off_future();
    }

    /// The total number of cues, and the number triggered so far.
    pub fn cues(&self) -> (usize, usize) {
        (self.moment.cluster.cues(), self.moment.cues_given)
    }

    /// The number of servers.
    pub fn nodes(&self) -> usize {
        usize::from(self.roster().servers)
    }

    /// The servers and clients of the cluster.
    pub fn roster(&self) -> Roster {
        self.moment.cluster.roster()
    }

    /// The cluster at the position.
    pub fn cluster(&self) -> &C {
        &self.moment.cluster
    }

    /// The scheduler, which holds the links, the clocks, and the pending events.
    pub fn scheduler(&self) -> &Scheduler {
        &self.moment.scheduler
    }

    /// Whether a node is up.
    pub fn is_up(&self, node: NodeId) -> bool {
        self.moment.cluster.is_up(node)
    }

    /// Whether a node is paused.
    pub fn is_paused(&self, node: NodeId) -> bool {
        self.moment.scheduler.is_paused(node)
    }

    /// The requests that a node accepts now, each with a button label.
    pub fn asks(&self, node: NodeId) -> Vec<(CommandId, String)> {
        self.moment.cluster.asks(node)
    }

    /// The link matrix.
    pub fn links(&self) -> &Links {
        self.moment.scheduler.links()
    }
}

/// Whether an intervention must wait for the end of the fault-free period. Client requests don't, because they are normal operation.
fn disturbs(what: &Intervention) -> bool {
    !matches!(what, Intervention::Request(id, _) if id.is_client())
}

fn happening(step: &Step) -> EventKind {
    match step.action {
        None | Some(Action::Duplicate(_)) => EventKind::Network,
        Some(Action::Start(_)) => EventKind::Start,
        Some(Action::Deliver(message)) => EventKind::Arrival(message),
        Some(Action::Lose(message)) => EventKind::Loss(message),
        Some(Action::Fire(..)) => EventKind::Timeout,
        Some(Action::Crash(_) | Action::PowerFailure(_)) => EventKind::Crash,
        Some(Action::Restart(_)) => EventKind::Restart,
        Some(Action::Flush(_) | Action::Wipe(_)) => EventKind::Disk,
        Some(Action::Request(..)) => EventKind::Request,
    }
}

/// Describes a change to the link matrix or a clock. The sentence is the same for every protocol. `cuts` is the number of cuts in the
/// series that this step continues.
fn network_sentence(what: Intervention, cuts: usize, lost: usize) -> String {
    let mut sentence = match what {
        Intervention::Cut(from, to) if cuts > 2 => format!("{cuts} links are cut, including {from} → {to}"),
        Intervention::Cut(from, to) => format!("The link {from} → {to} is cut"),
        Intervention::Mend(from, to) => format!("The link {from} → {to} is restored"),
        Intervention::Trouble(from, to, trouble) => match trouble {
            Trouble::Slow => format!("The latency of the link {from} → {to} changes"),
            Trouble::Lossy => format!("The loss rate of the link {from} → {to} changes"),
            Trouble::Duplicating => format!("The duplication rate of the link {from} → {to} changes"),
            Trouble::Reordering => format!("Message ordering on the link {from} → {to} changes"),
        },
        Intervention::Heal => "The network heals".to_owned(),
        Intervention::Partition(_) => "A network partition separates the nodes".to_owned(),
        Intervention::Pause(node) => format!("{node} pauses, so its messages and timers wait"),
        Intervention::Resume(node) => format!("{node} resumes and handles the waiting messages and timers"),
        Intervention::Duplicate(_) => "A message is duplicated".to_owned(),
        Intervention::Hold(None) => "Messages now wait for manual delivery".to_owned(),
        Intervention::Hold(Some(_)) => "A message is delayed".to_owned(),
        Intervention::Release(None) => "Messages are delivered automatically again".to_owned(),
        Intervention::Release(Some(_)) => "A delayed message is released".to_owned(),
        Intervention::Swap(..) => "Two messages in flight are reordered".to_owned(),
        Intervention::Rate(node, percent) => format!("The clock of {node} now runs at {percent}% speed"),
        Intervention::Skew(node, by) => {
            let way = if by < 0 { "back" } else { "forward" };
            format!("The clock of {node} jumps {way} by {} ms", by.unsigned_abs())
        }
        Intervention::Wipe(node) => format!("The disk of {node} is wiped"),
        Intervention::Flush(node) => format!("{node} syncs its writes to disk"),
        Intervention::TakeOver => "You take control of the run".to_owned(),
        Intervention::Crash(_)
        | Intervention::PowerFailure(_)
        | Intervention::Restart(_)
        | Intervention::Request(..)
        | Intervention::Hurry(..)
        | Intervention::Deliver(_)
        | Intervention::Drop(_) => "Something changes".to_owned(),
    };
    match lost {
        0 => {}
        1 => sentence.push_str("; one message in flight is lost"),
        more => sentence.push_str(&format!("; {more} messages in flight are lost")),
    }
    sentence.push('.');
    sentence
}
