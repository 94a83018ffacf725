//! What did happen: a seed, the reader's interventions, and checkpoints from which any point is reached again.

use super::cluster::{Cluster, Progress};
use super::command::CommandId;
use super::fact::Fact;
use super::intervention::Intervention;
use super::look::{Lane, MessageMark};
use super::network::{Links, Trouble};
use super::process::{NodeId, Roster, Weight};
use super::scheduler::{Scheduler, Step, Tick};
use super::world::{Action, MessageId};

/// A message of any protocol.
pub(crate) type Content = std::rc::Rc<dyn std::any::Any>;

/// Steps between two checkpoints of a run that isn't long: a seek replays fewer than this many.
const CHECKPOINT_EVERY: usize = 64;

/// A long run keeps no more checkpoints than this: every second one is given up and the distance doubles.
const CHECKPOINTS_MAX: usize = 400;

/// A run ends here even if the protocol would go on for ever.
pub const STEPS_MAX: usize = 100_000;

/// Opening a scenario gives up after this many steps, so that a condition that never holds can't hang a page.
const OPENING_STEPS_MAX: usize = 2_000;

/// Milliseconds after its opening in which a guided run leaves the cluster alone: first one sees what is normal.
const CALM: u64 = 60;

/// Branches kept; the oldest goes first.
const BRANCHES_MAX: usize = 8;

/// What sort of thing a step was, whatever the protocol.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EventKind {
    /// A node came up.
    Start,
    /// A message arrived.
    Arrival(MessageId),
    /// A message was lost on the way or at a crashed node.
    Loss(MessageId),
    /// A timer ran out.
    Timeout,
    /// Somebody asked for something.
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

/// One step, as everything but the protocol sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Record {
    /// When it happened.
    pub at: Tick,
    /// Where; none for the network's own steps.
    pub node: Option<NodeId>,
    /// What sort of thing it was.
    pub happening: EventKind,
    /// The same as the cluster saw it; none when only the network or a clock changed.
    pub action: Option<Action>,
    /// What happened, in one sentence.
    pub sentence: String,
    /// Whether it is worth a reader's attention.
    pub weight: Weight,
    /// When the next of the node's timers will run out, if nothing winds it up again.
    pub due: Option<Tick>,
    /// How the node's line looks from here on.
    pub lane: Option<Lane>,
    /// The last step before this one at the same node.
    pub previous: Option<usize>,
    /// What a scenario says here. Playing pauses at a record that has a note.
    pub note: Option<String>,
    /// The invariant that this step broke, if it is the first to break one.
    pub violation: Option<Violation>,
    /// Whether it did what the run's mission asks for.
    pub solves: bool,
}

/// A broken invariant.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Violation {
    /// Its place in the list of invariants.
    pub invariant: usize,
    /// What is wrong, with names and indexes.
    pub evidence: String,
}

/// The way of one message through the run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MessageRecord {
    /// Who sent it.
    pub from: NodeId,
    /// Who was to get it.
    pub to: NodeId,
    /// When it set out.
    pub sent_at: Tick,
    /// The step that sent it.
    pub sent_by: usize,
    /// When it arrived, or will arrive if nothing happens to it; when it was lost, if it was.
    pub ends_at: Tick,
    /// The step in which it arrived or was lost; none while it is under way.
    pub ended_by: Option<usize>,
    /// True when it never arrived.
    pub lost: bool,
    /// The message that it is a second copy of.
    pub copy_of: Option<MessageId>,
    /// How it looks.
    pub mark: MessageMark,
}

/// An intervention of the reader, and where in the run it was.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimedIntervention {
    /// It is this step of the run, counted from 0.
    pub step: usize,
    /// When.
    pub at: Tick,
    /// What.
    pub what: Intervention,
}

/// A line of events that the reader left by acting in its past.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Branch {
    /// What was done in it, in order.
    pub deeds: Vec<TimedIntervention>,
    /// How many of its steps were known.
    pub length: usize,
}

/// The whole state of a run at one point.
struct RunState<C: ?Sized> {
    cluster: Box<C>,
    scheduler: Scheduler,
    cue_at: Tick,
    cues_given: usize,
    /// What the last cue does and has not done yet; the last of them is followed by what the cue says.
    pending: Vec<(Intervention, Option<usize>)>,
    /// The reader has taken over, and no more cues are given.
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

/// A run: everything up to its end, and a position in it. `C` is what those who have the run know of its cluster, such as how it is
/// drawn.
pub struct History<C: ?Sized> {
    moment: RunState<C>,
    position: usize,
    opening: usize,
    /// When the opening was reached; none where it never was.
    opened_at: Option<Tick>,
    records: Vec<Record>,
    /// The [`Cluster::digest`] after each recorded step.
    digests: Vec<u64>,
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
    /// Steps are recorded without words and looks.
    is_hushed: bool,
    /// Steps taken, again or anew.
    effort: u64,
}

impl<C: Cluster + ?Sized> History<C>
where
    Box<C>: Clone,
{
    /// The run of a cluster that hasn't started yet, with this network and this seed; played up to the picture that its scenario opens
    /// with.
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

    /// Until when the cluster is left alone, asked after so many steps; none once that is over. In a run to which something was
    /// done before, nothing waits.
    fn calm_until(&self, position: usize) -> Option<Tick> {
        let is_untouched = self.deeds.first().is_none_or(|deed| deed.step > self.position);
        let until = Tick(self.opened_at?.0 + CALM);
        (is_untouched && position >= self.opening && self.now() < until).then_some(until)
    }

    /// Records what comes without words and looks, which nobody will read and which take most of the time.
    pub fn hush(&mut self) {
        self.is_hushed = true;
    }

    /// When something that a cue does is due.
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
        // What can't be done is given up when time goes on. Where nothing can happen, trying must change nothing.
        pending.clear();
        Some((step, None))
    }

    /// What a cue says, where nothing that it still wants to do can be done.
    fn words_left(&mut self, at: Tick) -> Option<usize> {
        let can_go_on = self.moment.pending.iter().any(|(what, _)| self.can(at, *what));
        // They stay, and so the time of the next cue: only the words come early.
        if can_go_on { None } else { self.moment.pending.last_mut()?.1.take() }
    }

    /// One step on: again if it has been taken before, else a new one. False at the end of the run.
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

    /// Gives the next cue if it is time. True when it has no acts, so that its note belongs to the present step.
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
        // Where nothing happens before the calm is over, what it does waits instead.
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
        self.interventions.extend(taken.by.map(|what| TimedIntervention { step, at, what }));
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
                self.moment.cluster.in_words(network_sentence(what, step.lost.len()))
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
        let is_done = step.by.is_some() && step.by != Some(Intervention::TakeOver);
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

    fn end_flight(&mut self, message: MessageId, at: Tick, index: usize, lost: bool) {
        if let Some(flight) = self.flights.get_mut(message.index()) {
            flight.ends_at = at;
            flight.ended_by = Some(index);
            flight.lost = lost;
        }
    }

    /// Messages under way may arrive at another time than was said when they set out.
    fn look_ahead(&mut self) {
        for (message, at) in self.moment.scheduler.journeys() {
            if let Some(flight) = self.flights.get_mut(message.index()) {
                flight.ends_at = at;
            }
        }
    }

    /// Forgets everything after the position.
    fn cut_off_future(&mut self) {
        let position = self.position;
        self.records.truncate(position);
        self.facts.retain(|fact| fact.step < position);
        self.interventions.retain(|event| event.step < position);
        self.digests.truncate(position);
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

    /// Goes to any position, forwards as far as the run lasts.
    pub fn seek(&mut self, position: usize) {
        let checkpoint = (position / self.checkpoint_every).min(self.checkpoints.len() - 1);
        let nearest = checkpoint * self.checkpoint_every;
        if position < self.position || nearest > self.position {
            self.moment = self.checkpoints[checkpoint].clone();
            self.position = nearest;
        }
        while self.position < position && self.forward() {}
    }

    /// Whether something can be done at the position, at time `at`.
    pub fn can(&self, at: Tick, what: Intervention) -> bool {
        self.moment.clone().intervene(at, what, false).is_some()
    }

    /// Does something at the position, at time `at`. What came after is kept as a branch. False when it can't be done.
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
        // A longer look at the same line of events takes the place of the shorter one.
        self.branches.retain(|kept| kept.deeds != branch.deeds);
        self.branches.push(branch);
        if self.branches.len() > BRANCHES_MAX {
            self.branches.remove(0);
        }
    }

    /// Lines of events that the reader left, oldest first.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Goes over to a branch, up to where it was left, and keeps the present line as one. Nothing for a number that isn't
    /// there.
    pub fn switch(&mut self, branch: usize) {
        if branch >= self.branches.len() {
            return;
        }
        let wanted = self.branches.remove(branch);
        self.keep_branch();
        self.replay(wanted.deeds);
        self.seek(wanted.length);
    }

    /// Takes over the deeds of another run of the same premise, up to the first that can't be done. What both have in common isn't played
    /// again.
    pub fn replay(&mut self, deeds: Vec<TimedIntervention>) {
        let common = self.deeds.iter().zip(&deeds).take_while(|(ours, theirs)| ours == theirs).count();
        if let Some(differs) = self.deeds.get(common).map(|deed| deed.step) {
            self.seek(differs.min(self.position));
            self.cut_off_future();
        }
        for deed in deeds.into_iter().skip(common) {
            // A link can hold them in any order.
            if self.deeds.last().is_some_and(|last| last.step >= deed.step) {
                break;
            }
            self.seek(deed.step);
            if self.position != deed.step || !self.can(deed.at, deed.what) || !self.act(deed.at, deed.what) {
                break;
            }
        }
    }

    /// Steps taken so far, those taken again included: what seeking costs.
    pub fn effort(&self) -> u64 {
        self.effort
    }

    /// How many states are kept to start from again: at most 400, however long the run.
    pub fn checkpoints(&self) -> usize {
        self.checkpoints.len()
    }

    /// Steps taken up to what is shown.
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

    /// Time of the next step; none at the end.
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

    /// What happens next if nobody does anything about it; none at the end, and where a reader or a scenario does.
    pub fn next_action(&self) -> Option<Action> {
        let is_done_to = self.deeds.iter().any(|deed| deed.step == self.position);
        if is_done_to || !self.moment.pending.is_empty() || self.position >= STEPS_MAX {
            return None;
        }
        self.moment.scheduler.next_action(&*self.moment.cluster)
    }

    /// All steps known, also those after the position.
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// The [`Cluster::digest`] after each of the [records](Self::records); 0 for a step recorded after [`Self::hush`].
    pub(crate) fn digests(&self) -> &[u64] {
        &self.digests
    }

    /// All messages known, by number, also those sent after the position.
    pub fn flights(&self) -> &[MessageRecord] {
        &self.flights
    }

    /// What the reader did, in order.
    pub fn deeds(&self) -> &[TimedIntervention] {
        &self.deeds
    }

    /// Where the run stands in its scenario.
    pub fn progress(&self) -> Progress {
        self.moment.progress()
    }

    /// Whether the reader has taken over, so that the scenario does and says nothing more.
    pub fn is_own(&self) -> bool {
        self.moment.is_own
    }

    /// Whether there are cues to come.
    pub fn is_guided(&self) -> bool {
        !self.is_own() && self.moment.cues_given < self.moment.cluster.cues()
    }

    /// Takes back what was done last, and all after it: so many deeds are left. Nothing where there are no more.
    pub fn undo(&mut self, left: usize) {
        let Some(first) = self.deeds.get(left).map(|deed| deed.step) else { return };
        self.keep_branch();
        self.seek(first);
        self.cut_off_future();
    }

    /// How many cues there are, and how many were given.
    pub fn cues(&self) -> (usize, usize) {
        (self.moment.cluster.cues(), self.moment.cues_given)
    }

    /// How many servers.
    pub fn nodes(&self) -> usize {
        usize::from(self.roster().servers)
    }

    /// Who takes part.
    pub fn roster(&self) -> Roster {
        self.moment.cluster.roster()
    }

    /// The cluster at the position.
    pub fn cluster(&self) -> &C {
        &self.moment.cluster
    }

    /// Links, clocks, and what is to come.
    pub fn scheduler(&self) -> &Scheduler {
        &self.moment.scheduler
    }

    /// Whether a node is up.
    pub fn is_up(&self, node: NodeId) -> bool {
        self.moment.cluster.is_up(node)
    }

    /// Whether a node is frozen.
    pub fn is_paused(&self, node: NodeId) -> bool {
        self.moment.scheduler.is_paused(node)
    }

    /// What can be asked of a node now, and what that is called on a button.
    pub fn asks(&self, node: NodeId) -> Vec<(CommandId, String)> {
        self.moment.cluster.asks(node)
    }

    /// The link matrix.
    pub fn links(&self) -> &Links {
        self.moment.scheduler.links()
    }
}

/// Whether a cluster has to be left alone for it: what clients ask is what happens every day.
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

/// What a change of the link matrix or a clock is called; the same for every protocol.
fn network_sentence(what: Intervention, lost: usize) -> String {
    let mut sentence = match what {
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
