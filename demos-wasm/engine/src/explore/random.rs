//! The random search. Each schedule is an ordinary run into which faults are injected at random.

use super::isolation::IsolationSchedule;
use super::shrink::happened;
use crate::figure::{Figure, Settings};
use crate::hint::{Fault, Hint};
use crate::run::DemoRun;
use crate::sim::{
    Action, Cluster, Intervention, MessageId, NodeId, Partition, Rng, Tick, TimedIntervention, TimerId,
    Violation, uses_cuts,
};

/// The maximum number of events in a schedule.
const EVENTS_MAX: usize = 500;
/// The maximum number of events that a schedule waits for a fault to take effect.
const QUIET_MAX: usize = 60;
/// The maximum delay of a held message, as a multiple of a timer's duration.
const HELD_MAX: u64 = 3;
/// Whether the search can deliver stale copies of messages. The browser only searches for violations of a single rule,
/// which needs no stale copies, so the WASM module omits that code.
const HAS_STALE_COPIES: bool = cfg!(not(target_arch = "wasm32"));

/// In a search that includes [`IsolationSchedule`]s, one seed in this many plays one.
const SEEDS_PER_ISOLATION: u64 = 4;

/// A run that violates an invariant, before shrinking.
pub struct Finding {
    /// The seed of the run.
    pub seed: u64,
    /// The cluster after all nodes have started.
    pub root: Box<dyn Cluster>,
    /// The actions after `root`, excluding message losses.
    pub actions: Vec<Action>,
    /// The interventions with which a reader can reproduce the run.
    pub deeds: Vec<TimedIntervention>,
    /// The number of events up to and including the violation.
    pub events: usize,
    /// The violated invariant, with a description of the violation.
    pub violation: Violation,
}

/// An incremental search through random schedules. The schedules use consecutive seeds, starting with the seed in the
/// settings.
pub struct RandomSearch {
    figure: &'static dyn Figure,
    settings: Settings,
    hint: Hint,
    remaining: u64,
    tried: u64,
    events: u64,
    /// The first seed that can play an [`IsolationSchedule`], if any can.
    pub(super) isolates_from: Option<u64>,
    current: Option<(DemoRun, AnySchedule)>,
    found: Option<(Finding, Vec<u64>)>,
}

enum AnySchedule {
    Faults(Box<RandomSchedule>),
    Isolation(IsolationSchedule),
}

impl RandomSearch {
    /// Creates a search of `schedules` schedules, guided by `hint`. If the demo rejects the settings, no schedule is played.
    pub fn new(figure: &'static dyn Figure, settings: Settings, hint: Hint, schedules: u64) -> Self {
        Self {
            figure,
            settings,
            hint,
            remaining: schedules,
            tried: 0,
            events: 0,
            isolates_from: None,
            current: None,
            found: None,
        }
    }

    /// Plays `events` events, or fewer if the search ends.
    pub fn advance(&mut self, events: usize) {
        let end = self.events.saturating_add(events as u64);
        while self.events < end && !self.is_over() {
            if self.current.is_none() {
                self.begin();
            }
            let Some((run, schedule)) = &mut self.current else { return };

            // The scenario may have violated an invariant by its opening, before the schedule's first step.
            if !run.cluster().violations().is_empty() {
                self.found = finding(run, self.settings.seed);
                return;
            }

            let before = run.position();
            let continues = match schedule {
                AnySchedule::Faults(schedule) => schedule.step(run),
                AnySchedule::Isolation(schedule) => schedule.step(run),
            };
            self.events += (run.position() - before) as u64;

            if !continues {
                self.current = None;
                self.tried += 1;
                self.settings.seed = self.settings.seed.wrapping_add(1);
                continue;
            }
            self.found = finding(run, self.settings.seed);
        }
    }

    /// Starts the next schedule. Ends the search if none remains or the demo rejects the settings.
    fn begin(&mut self) {
        match self.figure.open(&self.settings) {
            Ok(mut run) if self.remaining > 0 => {
                self.remaining -= 1;
                let seed = self.settings.seed;
                let can_isolate = self.isolates_from.is_some_and(|first| seed >= first);
                let schedule = if can_isolate && seed % SEEDS_PER_ISOLATION == SEEDS_PER_ISOLATION - 1 {
                    AnySchedule::Isolation(IsolationSchedule::new(&mut run, seed))
                } else {
                    AnySchedule::Faults(Box::new(RandomSchedule::new(&mut run, self.hint, seed)))
                };
                self.current = Some((run, schedule));
            }
            Ok(_) | Err(_) => self.remaining = 0,
        }
    }

    /// Whether the violations that this search finds depend on timing.
    pub fn is_timed(&self) -> bool {
        self.hint.clock_max > 0
    }

    /// The number of schedules completed.
    pub fn tried(&self) -> u64 {
        self.tried
    }

    /// The number of events played.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Whether a violation was found or all schedules have been played.
    pub fn is_over(&self) -> bool {
        self.found.is_some() || self.current.is_none() && self.remaining == 0
    }

    /// Removes and returns the finding, if there is one.
    pub fn take_found(&mut self) -> Option<Finding> {
        self.take_found_with_seeds().map(|(found, _)| found)
    }

    /// Like [`RandomSearch::take_found`], with the seed of each of the finding's actions.
    pub(super) fn take_found_with_seeds(&mut self) -> Option<(Finding, Vec<u64>)> {
        self.found.take()
    }
}

/// Injects the faults of one random schedule into a run.
pub(super) struct RandomSchedule {
    injector: FaultInjector,
    delays: Delays,
    stale_copies: Option<StaleCopies>,
    /// The number of events since the last fault.
    since_fault: usize,
    /// The planned number of events between the last fault and the next.
    interval: usize,
    /// The position at which the schedule ends.
    end: usize,
}

impl RandomSchedule {
    fn new(run: &mut DemoRun, hint: Hint, seed: u64) -> Self {
        run.disable_narration();
        if !hint.opening.is_empty() {
            run.seek(run.roster().len());
        }

        let stale_copies = StaleCopies::new(hint, seed, run);
        // Allow a longer schedule when stale copies are enabled, because each copy takes three events: duplicate, hold
        // and deliver.
        let end = run.position() + if stale_copies.is_some() { 3 * EVENTS_MAX } else { EVENTS_MAX };

        let mut injector = FaultInjector::new(hint, seed);
        // If the hint allows a clock rate above 100 percent, speed up every server's clock but one, so that the
        // remaining server's timeouts expire last.
        let slow = injector.below(run.roster().servers.into());
        for node in NodeId::all(run.roster().servers) {
            if hint.clock_max > 100 && node.index() != slow {
                injector.pending.push(Intervention::Rate(node, hint.clock_max));
            }
        }
        // `pending` is a stack, so the opening is applied first, in its own order.
        injector.pending.extend(hint.opening.iter().rev());

        let delays = Delays::new(hint, seed, run);
        Self { injector, delays, stale_copies, since_fault: 0, interval: 0, end }
    }

    /// Creates a schedule with a random length of up to `events` events.
    pub(super) fn of_random_length(run: &mut DemoRun, hint: Hint, seed: u64, events: usize) -> Self {
        let mut schedule = Self::new(run, hint, seed);
        schedule.end = run.position() + 1 + schedule.injector.below(events as u64);
        schedule
    }

    /// Plays the first of these that is due and possible: holding or releasing a message, an intervention for a stale
    /// copy, a fault, or the run's own next event. Returns false at the end of the schedule.
    pub(super) fn step(&mut self, run: &mut DemoRun) -> bool {
        if run.position() >= self.end {
            return false;
        }

        let awaits_timer = self.injector.poll_awaited_timer(run);
        // Never intervene between simultaneous events, so that the time alone identifies an intervention's position.
        let is_between_instants = run.next_at() != Some(run.now());
        while is_between_instants && let Some((at, intervention)) = self.delays.next(run) {
            if run.intervene(at, intervention) {
                return true;
            }
        }

        while HAS_STALE_COPIES
            && is_between_instants
            && let Some(intervention) =
                self.stale_copies.as_mut().and_then(|stale_copies| stale_copies.next(run))
        {
            if run.intervene(run.now(), intervention) {
                return true;
            }
        }

        let awaits_last_fault = awaits_timer && self.since_fault < QUIET_MAX;
        if is_between_instants && self.since_fault >= self.interval && !awaits_last_fault {
            let intervention = self.injector.next(run);
            self.interval = self.injector.next_interval();
            if run.intervene(run.now(), intervention) {
                self.since_fault = 0;
                // Cutting a link doesn't count toward the schedule's length, because the cuts of one large partition
                // would otherwise use up all of its events.
                if uses_cuts(run.roster()) && matches!(intervention, Intervention::Cut(..)) {
                    self.end += 1;
                }
                return true;
            }
            // The run refused the fault. Let at least one event pass before the next attempt.
            self.interval = self.interval.max(self.since_fault + 1);
        }

        self.since_fault += 1;
        run.forward() || self.skip_idle_step()
    }

    /// Makes the next fault due at once, and counts the idle step toward the schedule's length. Returns whether the
    /// schedule continues. Only a search that targets no particular rule does, because a demo that only responds to
    /// requests would otherwise finish after a dozen events.
    fn skip_idle_step(&mut self) -> bool {
        self.interval = 0;
        self.end -= 1;
        self.injector.hint.rule.is_empty()
    }
}

/// Returns the run as a finding if it has violated an invariant, together with a seed for each of the finding's actions.
fn finding(run: &mut DemoRun, seed: u64) -> Option<(Finding, Vec<u64>)> {
    let violation = run.cluster().violations().first()?.clone();
    let events = run.records().iter().position(|record| record.violation.is_some())? + 1;
    run.seek(events);
    let start = run.roster().len();
    let (actions, seeds) = happened(run, start).into_iter().unzip();
    let interventions = run.interventions().to_vec();

    run.seek(start);
    let root = run.cluster().box_clone();
    Some((Finding { seed, root, actions, deeds: interventions, events, violation }, seeds))
}

/// The condition that releases a held message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Until {
    /// The message is released at this time.
    Time(Tick),
    /// The message is released when this node's timer fires. For example, a message sent to a follower then arrives
    /// after the follower has become a candidate.
    Timeout(NodeId, TimerId),
    /// The message is released after another message reaches this node, the recipient.
    Arrival(NodeId),
}

/// Delays messages by holding them and releasing them later. A time-limited guarantee, such as a lease, is often
/// violated by a message that arrives after it expires.
struct Delays {
    /// The random number generator for delays. It is separate from the generator of [`FaultInjector`], so that adding
    /// delays to some schedules doesn't change the others.
    generator: Rng,
    /// The percentage of messages to hold.
    late: u8,
    /// If set, only messages that were sent because this timer fired are held.
    after: Option<TimerId>,
    /// The number of messages examined so far.
    seen_messages: u32,
    /// The number of steps examined so far.
    seen_steps: usize,
    held: Vec<(Until, MessageId)>,
}

impl Delays {
    fn new(hint: Hint, seed: u64, run: &DemoRun) -> Self {
        let generator = Rng::new(!seed.rotate_left(32));
        Self {
            generator,
            late: hint.late,
            after: hint.late_after,
            seen_messages: run.cluster().messages_sent(),
            seen_steps: run.position(),
            held: Vec::new(),
        }
    }

    /// The intervention to apply before the next event, if any, and its time.
    fn next(&mut self, run: &DemoRun) -> Option<(Tick, Intervention)> {
        if self.late == 0 {
            return None;
        }

        self.update_conditions(run);
        if let Some(message) = self.hold_next(run) {
            return Some((run.now(), Intervention::Hold(Some(message))));
        }
        self.release_next(run)
    }

    /// Gives a release time to each held message whose condition a new step has met.
    fn update_conditions(&mut self, run: &DemoRun) {
        for record in &run.records()[self.seen_steps.min(run.position())..run.position()] {
            for (until, _) in &mut self.held {
                let is_met = match (*until, record.action) {
                    (Until::Timeout(node, timer), Some(Action::Fire(at, fired))) => {
                        (node, timer) == (at, fired)
                    }
                    (Until::Arrival(node), Some(Action::Deliver(_))) => record.node == Some(node),
                    _ => false,
                };
                if is_met {
                    *until = Until::Time(record.at);
                }
            }
        }
        self.seen_steps = run.position();
    }

    /// Examines new messages until it chooses one to hold.
    fn hold_next(&mut self, run: &DemoRun) -> Option<MessageId> {
        while self.seen_messages < run.cluster().messages_sent() {
            let message = MessageId(self.seen_messages);
            self.seen_messages += 1;

            if let Some((from, to)) = run.cluster().flight(message)
                && self.may_hold(run, message)
                && self.generator.chance(self.late)
            {
                let until = self.until(run, from, to);
                self.held.push((until, message));
                return Some(message);
            }
        }
        None
    }

    /// Releases the message with the earliest release time, if that is before the next event.
    fn release_next(&mut self, run: &DemoRun) -> Option<(Tick, Intervention)> {
        let release_times = self.held.iter().enumerate().filter_map(|(index, (until, _))| match *until {
            Until::Time(at) => Some((at, index)),
            Until::Timeout(..) | Until::Arrival(_) => None,
        });
        let (due, index) = release_times.min()?;
        let due = due.max(run.now());
        if run.next_at().is_some_and(|next| next <= due) {
            return None;
        }

        let (_, message) = self.held.swap_remove(index);
        Some((due, Intervention::Release(Some(message))))
    }

    fn may_hold(&self, run: &DemoRun, message: MessageId) -> bool {
        let Some(after) = self.after else { return true };
        let sender = run.flights().get(message.index()).and_then(|flight| run.records().get(flight.sent_by));
        sender.is_some_and(|record| matches!(record.action, Some(Action::Fire(_, timer)) if timer == after))
    }

    /// Chooses the condition that releases a message.
    fn until(&mut self, run: &DemoRun, sender: NodeId, receiver: NodeId) -> Until {
        // When the hint identifies the relevant messages, their order matters and their latency doesn't.
        if let Some(timer) = self.after {
            return if self.generator.chance(50) {
                Until::Timeout(receiver, timer)
            } else {
                Until::Arrival(receiver)
            };
        }

        // If the recipient has no timers (a store, for example), use the timers of the sender, which is waiting for the
        // response.
        let owner = if run.cluster().timers(receiver).is_empty() { sender } else { receiver };
        let timers = run.cluster().timers(owner);
        let last = (timers.len() as u64).saturating_sub(1);
        let timer = timers.get(usize::try_from(self.generator.within(&(0..=last))).unwrap_or(0)).copied();

        // Choose evenly among the timer's expiry, the next arrival, and a delay in proportion to the timer's duration.
        match (self.generator.within(&(0..=2)), timer) {
            (0, Some(timer)) => Until::Timeout(owner, timer),
            (1, _) => Until::Arrival(receiver),
            (_, timer) => {
                let countdown = timer.and_then(|timer| run.scheduler().countdown(owner, timer));
                let length = countdown.map_or(1, |(since, at)| at.0 - since.0).max(1);
                Until::Time(Tick(run.now().0 + self.generator.within(&(1..=length * HELD_MAX))))
            }
        }
    }
}

/// Saves copies of messages and delivers them later, just after their recipient sends a message; see [`Hint::echoes`].
struct StaleCopies {
    generator: Rng,
    /// The number of messages examined so far.
    seen: u32,
    /// The held copies, each with its recipient.
    held: Vec<(NodeId, MessageId)>,
    /// The pending interventions, as a stack.
    pending: Vec<Intervention>,
}

impl StaleCopies {
    fn new(hint: Hint, seed: u64, run: &DemoRun) -> Option<Self> {
        let mut generator = Rng::new(!seed.rotate_left(16));
        let seen = run.cluster().messages_sent();
        if HAS_STALE_COPIES && !run.cluster().has_fifo_links() && generator.chance(hint.echoes) {
            Some(Self { generator, seen, held: Vec::new(), pending: Vec::new() })
        } else {
            None
        }
    }

    /// Returns the next intervention, if any. At random, each new message triggers the delivery of the copies that are
    /// held for its sender, is copied itself, or is left alone.
    fn next(&mut self, run: &DemoRun) -> Option<Intervention> {
        while self.pending.is_empty() && self.seen < run.cluster().messages_sent() {
            let message = MessageId(self.seen);
            self.seen += 1;
            let Some((from, to)) = run.cluster().flight(message) else { continue };
            if run.scheduler().is_held(message) {
                continue;
            }

            if self.generator.chance(10) {
                let old = self.held.extract_if(.., |(receiver, _)| *receiver == from);
                self.pending.extend(old.map(|(_, copy)| Intervention::Deliver(copy)));
                // A stale response does the most damage when the new request never arrives.
                if self.generator.chance(50) {
                    self.pending.push(Intervention::Drop(message));
                }
            } else if self.generator.chance(60) {
                // The duplicate will get the next message ID. `pending` is a stack, so `Duplicate` comes first.
                let copy = MessageId(run.cluster().messages_sent());
                self.held.push((to, copy));
                self.pending = vec![Intervention::Hold(Some(copy)), Intervention::Duplicate(message)];
            }
        }
        self.pending.pop()
    }
}

/// Chooses faults at random. Each seed selects an interval between faults and enables about half of the fault kinds,
/// because one kind can mask the effect of another (Groce et al., "Swarm Testing", 2012). If the hint targets a rule,
/// all of its fault kinds are enabled, because the violation needs them together.
struct FaultInjector {
    generator: Rng,
    hint: Hint,
    stretch_max: u64,
    /// The weight of each fault, indexed like the hint's list of faults.
    weights: Vec<u64>,
    /// A stack of interventions to apply immediately, such as the remaining link cuts of a partition.
    pending: Vec<Intervention>,
    /// A timer that must fire on some node before more faults are injected.
    awaited: Option<TimerId>,
}

impl FaultInjector {
    fn new(hint: Hint, seed: u64) -> Self {
        // Use a different sequence from the scheduler's, which starts from the seed itself.
        let mut generator = Rng::new(!seed);
        let stretch_max = generator.within(&(2..=hint.stretch_max));

        let mut weights = vec![0; hint.harms.len()];
        for weight in &mut weights {
            if !hint.rule.is_empty() || generator.chance(50) {
                *weight = generator.within(&(1..=4));
            }
        }
        Self { generator, hint, stretch_max, weights, pending: Vec::new(), awaited: None }
    }

    /// Clears `awaited` if the last step fired that timer, and returns whether the schedule is still waiting for it.
    /// The wait begins only after all pending interventions have been applied.
    fn poll_awaited_timer(&mut self, run: &DemoRun) -> bool {
        let last = run.position().checked_sub(1).and_then(|last| run.records().get(last)?.action);
        if self.pending.is_empty()
            && matches!(last, Some(Action::Fire(_, timer)) if Some(timer) == self.awaited)
        {
            self.awaited = None;
        }
        self.pending.is_empty() && self.awaited.is_some()
    }

    /// Chooses the number of events until the next fault. It is often 0, because many violations need several faults at once.
    fn next_interval(&mut self) -> usize {
        if !self.pending.is_empty() || self.generator.chance(40) {
            0
        } else {
            self.below(self.stretch_max) + 1
        }
    }

    /// A random number below `count`, or 0 if `count` is 0.
    fn below(&mut self, count: u64) -> usize {
        usize::try_from(self.generator.within(&(0..=count.saturating_sub(1)))).unwrap_or(0)
    }

    fn one_of<T: Copy>(&mut self, list: &[T]) -> Option<T> {
        let index = self.below(list.len() as u64);
        list.get(index).copied()
    }

    fn any_node(&mut self, run: &DemoRun) -> NodeId {
        let index = self.below(run.roster().len() as u64);
        run.roster().at(u8::try_from(index).unwrap_or(0))
    }

    /// Chooses a node, favoring the sender of the latest message, which is often a leader or a candidate.
    fn likely_sender(&mut self, run: &DemoRun) -> NodeId {
        match run.flights().last() {
            Some(flight) if self.generator.chance(60) => flight.from,
            _ => self.any_node(run),
        }
    }

    /// Chooses a random message in flight. Returns ID 0 if there are none.
    fn message(&mut self, run: &DemoRun) -> MessageId {
        let in_flight = run.cluster().flights();
        self.one_of(&in_flight).map_or(MessageId(0), |(message, _, _)| message)
    }

    /// Chooses one of the hint's requests, for a random client if there are clients. If the hint has no requests, chooses
    /// one that `node` offers.
    fn request(&mut self, run: &DemoRun, mut node: NodeId) -> Intervention {
        let Some(request) = self.one_of(self.hint.asks) else {
            let requests = run.requests(node);
            let index = self.below(requests.len() as u64);
            return Intervention::Request(
                node,
                requests.get(index).map_or_else(Default::default, |(request, _)| *request),
            );
        };

        let clients = run.roster().clients;
        if clients > 0 {
            node = NodeId::client(u8::try_from(self.below(clients.into())).unwrap_or(0));
        }
        Intervention::Request(node, request)
    }

    fn next(&mut self, run: &DemoRun) -> Intervention {
        self.pending.pop().unwrap_or_else(|| self.draw(run))
    }

    /// Splits the nodes into two random halves, except for one server that stays connected to both.
    fn push_bridge(&mut self, run: &DemoRun) {
        let sender = self.likely_sender(run);
        let servers: Vec<NodeId> = run.roster().ids().filter(|id| !id.is_client() && *id != sender).collect();
        let bridge = self.one_of(&servers);

        let mut others: Vec<NodeId> = run.roster().ids().filter(|id| Some(*id) != bridge).collect();
        let mut sides = [Vec::new(), Vec::new()];
        while !others.is_empty() {
            let node = others.swap_remove(self.below(others.len() as u64));
            sides[others.len() % 2].push(node);
        }

        for &a in &sides[0] {
            for &b in &sides[1] {
                self.pending.extend([Intervention::Cut(a, b), Intervention::Cut(b, a)]);
            }
        }
    }

    fn push_partition(&mut self, run: &DemoRun, partition: Partition) {
        self.pending.extend(partition.interventions(run.roster()).into_iter().rev());
    }

    /// Chooses a fault with a probability proportional to its weight, and returns its first intervention. Heals the
    /// network if all weights are 0.
    fn draw(&mut self, run: &DemoRun) -> Intervention {
        let total: u64 = self.weights.iter().sum();
        let mut ticket = self.below(total) as u64;

        let mut fault = Fault::Heal;
        for (index, &weight) in self.weights.iter().enumerate() {
            if ticket < weight {
                fault = self.hint.harms[index];
                break;
            }
            ticket -= weight;
        }
        self.intervention(run, fault)
    }

    /// Returns a fault's first intervention, and pushes any others onto the stack.
    fn intervention(&mut self, run: &DemoRun, fault: Fault) -> Intervention {
        match fault {
            Fault::Crash => Intervention::Crash(self.likely_sender(run)),
            Fault::PowerFailure => Intervention::PowerFailure(self.likely_sender(run)),
            Fault::Restart => {
                let down: Vec<NodeId> = run.roster().ids().filter(|&id| !run.is_up(id)).collect();
                Intervention::Restart(self.one_of(&down).unwrap_or(NodeId(0)))
            }
            Fault::Request => {
                let node = self.likely_sender(run);
                self.request(run, node)
            }
            Fault::Habit => {
                let index = self.below(run.roster().clients.into());
                let request = self.hint.asks.get(index).copied().unwrap_or_default();
                Intervention::Request(NodeId::client(u8::try_from(index).unwrap_or(0)), request)
            }
            Fault::Hurry => {
                let node = self.any_node(run);
                let timers = run.cluster().timers(node);
                Intervention::fire_timer(node, self.one_of(&timers))
            }
            Fault::Isolate => {
                let node = self.likely_sender(run);
                self.push_partition(run, Partition::alone(run.roster().position(node)));
                self.next(run)
            }
            Fault::Split => {
                let mut groups = Partition::default();
                for position in 0..run.roster().len() {
                    groups = groups.with(position, u8::from(self.generator.chance(50)));
                }
                self.push_partition(run, groups);
                Intervention::Heal
            }
            Fault::Bridge => {
                self.awaited = self.hint.late_after;
                self.push_bridge(run);
                Intervention::Heal
            }
            Fault::Cut => Intervention::Cut(self.likely_sender(run), self.any_node(run)),
            Fault::Freeze => {
                let node = self.likely_sender(run);
                if run.is_paused(node) { Intervention::Resume(node) } else { Intervention::Pause(node) }
            }
            Fault::Lose => Intervention::Drop(self.message(run)),
            Fault::Deliver => Intervention::Deliver(self.message(run)),
            Fault::Duplicate => Intervention::Duplicate(self.message(run)),
            Fault::Reboot => {
                let node = self.any_node(run);
                self.pending.push(Intervention::Restart(node));
                Intervention::PowerFailure(node)
            }
            Fault::AskAndIsolate => {
                let node = self.likely_sender(run);
                self.push_partition(run, Partition::alone(run.roster().position(node)));
                self.pending.push(Intervention::Heal);
                self.request(run, node)
            }
            Fault::Heal => Intervention::Heal,
        }
    }
}
