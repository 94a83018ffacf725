//! The state of a cluster and its possible transitions: nodes, messages in flight, armed timers, and disks. Time and randomness belong
//! to the scheduler.

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::ops::RangeInclusive;
use std::sync::Arc;

use super::choice::StepInputs;
use super::command::CommandId;
use super::fingerprint::Fingerprint;
use super::process::{Effect, Effects, Event, NodeContext, NodeId, Process, Roster, TimerId, Weight};
use super::rng::Rng;

/// Identifies a message. IDs count from 0 in send order and are never reused within a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub u32);

impl MessageId {
    /// The message's index in a list of all messages of the run.
    pub fn index(self) -> usize {
        self.0 as usize
    }
}

/// A message in flight, with its sender and recipient.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Envelope<M> {
    /// The message's ID.
    pub id: MessageId,
    /// The sender.
    pub from: NodeId,
    /// The recipient.
    pub to: NodeId,
    /// The payload.
    pub message: M,
}

impl<M: Hash> Envelope<M> {
    /// Hashes everything except the ID.
    fn digest(&self) -> u64 {
        Fingerprint::of(&(self.from, self.to, &self.message))
    }
}

/// A process together with its disk and timers.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Node<P: Process> {
    /// The in-memory state. For a crashed node, this is the state at the time of the crash, kept only for inspection.
    pub process: P,
    /// The disk contents after the most recent write. A restart recovers from this state, unless a power failure
    /// discards the write before it is durable.
    pub disk: P::Disk,
    /// The state that would survive a power failure; `None` if `disk` is already durable.
    pub durable: Option<P::Disk>,
    /// Whether the node is running. False between a crash and the restart.
    pub up: bool,
    /// The armed timers and their requested delay ranges in milliseconds, sorted by timer.
    timers: Vec<(TimerId, RangeInclusive<u64>)>,
}

impl<P: Process> Node<P> {
    /// The armed timers.
    pub fn timers(&self) -> impl Iterator<Item = TimerId> + '_ {
        self.timers.iter().map(|(timer, _)| *timer)
    }

    /// Whether this timer is armed.
    pub fn is_armed(&self, timer: TimerId) -> bool {
        self.timers().any(|armed| armed == timer)
    }

    /// Whether the disk has writes that a power failure would lose.
    pub fn has_unsynced_writes(&self) -> bool {
        self.durable.is_some()
    }
}

/// A state transition of a cluster, independent of the protocol.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Action {
    /// A node starts for the first time.
    Start(NodeId),
    /// A message is delivered. Its recipient must be up. On a FIFO link, it must also be the oldest in flight.
    Deliver(MessageId),
    /// A message is lost.
    Lose(MessageId),
    /// A copy of a message is sent.
    Duplicate(MessageId),
    /// An armed timer fires.
    Fire(NodeId, TimerId),
    /// A running node crashes. It loses its memory and timers, but keeps everything written to disk.
    Crash(NodeId),
    /// A running node loses power. This is a crash that also discards unsynced writes.
    PowerFailure(NodeId),
    /// A crashed node restarts and recovers from its disk.
    Restart(NodeId),
    /// A node's unsynced writes become durable.
    Flush(NodeId),
    /// The disk of a crashed node is replaced by an empty one.
    Wipe(NodeId),
    /// A running node receives a request, whose meaning the demo defines.
    Request(NodeId, CommandId),
}

/// The inputs to a step other than the cluster's state. An action always has the same result in the same context.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct StepContext {
    /// The local time of the node that takes the step, in milliseconds.
    pub clock: u64,
    /// The seed for the node's choices and random numbers in this step.
    pub seed: u64,
    /// Whether narration is enabled, so that explanations are recorded.
    pub is_heard: bool,
}

/// The context of a step, together with a record of which inputs, such as the clock, the step read.
pub(crate) struct TrackedContext {
    context: StepContext,
    pub(crate) inputs: StepInputs,
}

impl TrackedContext {
    pub(crate) fn new(context: StepContext) -> Self {
        Self { context, inputs: StepInputs::default() }
    }
}

/// The effect of a step on the node's disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum Disk {
    /// The step didn't write to the disk.
    #[default]
    Untouched,
    /// The data is written but not yet durable.
    Written,
    /// The data is written and durable.
    Synced,
}

/// The changes made by one action, for callers that schedule, record, or count events.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Change<P: Process> {
    /// The node that took the step; `None` for events that involve only the network.
    pub node: Option<NodeId>,
    /// The message that arrived or was lost.
    pub envelope: Option<Envelope<P::Message>>,
    /// The process before the step, if a node took one other than a flush.
    pub before: Option<P>,
    /// The request that the node received.
    pub command: Option<P::Command>,
    /// The node's local time, in milliseconds; 0 if no node took a step.
    pub clock: u64,
    /// The messages sent, in order. The network may drop any of them immediately.
    pub sent: Vec<Envelope<P::Message>>,
    /// The timers armed, with their requested delay ranges.
    pub armed: Vec<(NodeId, TimerId, RangeInclusive<u64>)>,
    /// The timers canceled.
    pub cancelled: Vec<(NodeId, TimerId)>,
    /// The responses to clients.
    pub replies: Vec<P::Reply>,
    /// The effect on the node's disk.
    pub disk: Disk,
    /// The node's explanations of the step; empty if narration is disabled.
    pub explanations: Vec<String>,
    /// The importance of the step: the highest weight among its explanations.
    pub weight: Weight,
}

impl<P: Process> Default for Change<P> {
    fn default() -> Self {
        Self {
            node: None,
            envelope: None,
            before: None,
            command: None,
            clock: 0,
            sent: Vec::new(),
            armed: Vec::new(),
            cancelled: Vec::new(),
            replies: Vec::new(),
            disk: Disk::Untouched,
            explanations: Vec::new(),
            weight: Weight::Routine,
        }
    }
}

/// A cluster at one instant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct World<P: Process> {
    /// The servers, followed by the clients.
    nodes: Vec<Node<P>>,
    roster: Roster,
    /// The messages in flight, in send order. That is also the order of their IDs, so lookups use a binary search.
    flights: Vec<Envelope<P::Message>>,
    /// The sum of the digests of `flights`, which doesn't depend on their order. It is updated with each message,
    /// because thousands may be waiting for a paused node.
    flights_digest: u64,
    next_message: u32,
    has_fifo_links: bool,
    /// The contents of each node's disk after a wipe. They never change, so clones of the world share them.
    blank: Arc<[P::Disk]>,
}

impl<P: Process> World<P> {
    /// Creates a cluster of servers that haven't started yet.
    pub fn new(servers: impl IntoIterator<Item = P>) -> Self {
        Self::with_clients(servers, [])
    }

    /// Creates a cluster of up to 64 servers and 64 clients that haven't started yet. They already count as up; the caller
    /// applies [`Action::Start`] to each, once.
    pub fn with_clients(servers: impl IntoIterator<Item = P>, clients: impl IntoIterator<Item = P>) -> Self {
        let node =
            |process: P| Node { disk: process.disk(), process, durable: None, up: true, timers: Vec::new() };
        let count = |nodes: &[Node<P>]| u8::try_from(nodes.len()).unwrap_or(u8::MAX);

        let mut nodes: Vec<Node<P>> = servers.into_iter().map(node).collect();
        let servers = count(&nodes);
        nodes.extend(clients.into_iter().map(node));
        let roster = Roster { servers, clients: count(&nodes) - servers };

        let blank = nodes.iter().map(|node| node.process.blank()).collect();
        Self {
            nodes,
            roster,
            flights: Vec::new(),
            flights_digest: 0,
            next_message: 0,
            has_fifo_links: false,
            blank,
        }
    }

    /// Declares whether the links are reliable FIFO channels, which deliver each message exactly once and in send order.
    /// By default they are not, so readers and searches can lose, duplicate, and reorder messages.
    ///
    /// On a FIFO link, a message waits while the link is cut, its recipient is down, or an earlier message is delayed.
    /// A [`Link`](super::Link) then determines only the latency.
    #[must_use]
    pub fn with_fifo_links(self, has_fifo_links: bool) -> Self {
        Self { has_fifo_links, ..self }
    }

    /// Whether the links are [reliable FIFO channels](World::with_fifo_links).
    pub fn has_fifo_links(&self) -> bool {
        self.has_fifo_links
    }

    /// The nodes, in the order of [`World::ids`].
    pub fn nodes(&self) -> &[Node<P>] {
        &self.nodes
    }

    fn position(&self, id: NodeId) -> usize {
        self.roster.position(id)
    }

    /// The servers and clients of the cluster.
    pub fn roster(&self) -> Roster {
        self.roster
    }

    /// Whether the node exists.
    pub fn has(&self, id: NodeId) -> bool {
        self.roster.has(id)
    }

    /// The node with this ID.
    pub fn node(&self, id: NodeId) -> &Node<P> {
        &self.nodes[self.position(id)]
    }

    fn node_mut(&mut self, id: NodeId) -> &mut Node<P> {
        let position = self.position(id);
        &mut self.nodes[position]
    }

    /// The IDs of all nodes: servers, then clients.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<P> {
        self.roster.ids()
    }

    /// The IDs of the servers.
    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<P> {
        NodeId::all(self.roster.servers)
    }

    /// The messages in flight, oldest first.
    pub fn flights(&self) -> &[Envelope<P::Message>] {
        &self.flights
    }

    /// Looks up a message in flight. Returns `None` once it has been delivered or lost.
    pub fn flight(&self, id: MessageId) -> Option<&Envelope<P::Message>> {
        let position = self.flights.binary_search_by_key(&id, |flight| flight.id).ok()?;
        Some(&self.flights[position])
    }

    /// The number of messages sent so far, which is also the ID of the next message.
    pub fn messages_sent(&self) -> u32 {
        self.next_message
    }

    /// The actions that are possible without a fault or a request: deliveries to running nodes, and timeouts of armed timers.
    pub fn enabled(&self) -> Vec<Action> {
        let mut enabled = Vec::new();
        for flight in &self.flights {
            if self.node(flight.to).up && !self.waits_for_predecessor(flight) {
                enabled.push(Action::Deliver(flight.id));
            }
        }
        for id in self.ids() {
            for timer in self.node(id).timers() {
                enabled.push(Action::Fire(id, timer));
            }
        }
        enabled
    }

    /// Applies one action. Returns `None` and changes nothing if the action isn't possible now. [`Action::Request`]
    /// always returns `None`; use [`World::command`] for requests.
    pub fn apply(&mut self, action: Action) -> Option<Change<P>> {
        self.apply_in(StepContext::default(), action)
    }

    /// Like [`World::apply`], with a context for nodes that read their clock, use random numbers, or explain their steps.
    pub fn apply_in(&mut self, context: StepContext, action: Action) -> Option<Change<P>> {
        self.apply_tracked(&mut TrackedContext::new(context), action)
    }

    /// Like [`World::apply_in`], and records the inputs that the step reads.
    pub(crate) fn apply_tracked(
        &mut self,
        context: &mut TrackedContext,
        action: Action,
    ) -> Option<Change<P>> {
        match action {
            Action::Start(id) if !self.is_up(id) => None,
            Action::Start(id) => Some(self.step(context, id, Event::Start)),
            Action::Deliver(message) => self.deliver(context, message),
            Action::Lose(_) | Action::Duplicate(_) if self.has_fifo_links => None,
            Action::Lose(message) => {
                let envelope = Some(self.take_flight(message)?);
                Some(Change { envelope, ..Change::default() })
            }
            Action::Duplicate(message) => {
                let original = self.flight(message)?.clone();
                let mut change = Change::default();
                change.sent.push(self.post(original.from, original.to, original.message));
                Some(change)
            }
            Action::Fire(id, _) | Action::Flush(id) if !self.has(id) => None,
            Action::Fire(id, timer) => {
                let index = self.node(id).timers().position(|armed| armed == timer)?;
                self.node_mut(id).timers.remove(index);
                let timer = *P::TIMERS.get(usize::from(timer.0))?;
                Some(self.step(context, id, Event::Timeout(timer)))
            }
            Action::Crash(id) => self.crash(id),
            Action::PowerFailure(id) => {
                let change = self.crash(id)?;
                let node = self.node_mut(id);
                if let Some(durable) = node.durable.take() {
                    node.disk = durable;
                }
                Some(change)
            }
            Action::Restart(id) => self.restart(context, id),
            Action::Flush(id) => {
                // A flush is possible only if there are unsynced writes.
                self.node_mut(id).durable.take()?;
                Some(Change { node: Some(id), disk: Disk::Synced, ..Change::default() })
            }
            Action::Wipe(id) => {
                if !self.has(id) || self.is_up(id) {
                    return None;
                }
                let position = self.position(id);
                let node = &mut self.nodes[position];
                node.disk = self.blank[position].clone();
                node.durable = None;
                Some(Change { node: Some(id), before: Some(node.process.clone()), ..Change::default() })
            }
            Action::Request(..) => None,
        }
    }

    /// Sends a request to a node. Returns `None` if the node is down.
    pub fn command(&mut self, id: NodeId, command: P::Command) -> Option<Change<P>> {
        self.command_in(StepContext::default(), id, command)
    }

    /// Like [`World::command`], with a context for nodes that read their clock, use random numbers, or explain their steps.
    pub fn command_in(&mut self, context: StepContext, id: NodeId, command: P::Command) -> Option<Change<P>> {
        self.command_tracked(&mut TrackedContext::new(context), id, command)
    }

    /// Like [`World::command_in`], and records the inputs that the step reads.
    pub(crate) fn command_tracked(
        &mut self,
        context: &mut TrackedContext,
        id: NodeId,
        command: P::Command,
    ) -> Option<Change<P>> {
        if !self.is_up(id) {
            return None;
        }

        let mut change = self.step(context, id, Event::Command(command.clone()));
        change.command = Some(command);
        Some(change)
    }

    /// Whether the node exists and is up.
    pub fn is_up(&self, id: NodeId) -> bool {
        self.has(id) && self.node(id).up
    }

    /// Hashes all state that determines future behavior: the nodes, and the messages in flight as a multiset, or as one
    /// queue per link if the links are FIFO. Two worlds that differ only in their message IDs have the same hash.
    pub fn digest(&self, hasher: &mut impl Hasher) {
        self.nodes.hash(hasher);
        self.flights_digest.hash(hasher);

        if self.has_fifo_links {
            let mut queues = vec![0_u64; self.roster.link_count()];
            for flight in &self.flights {
                let queue = &mut queues[self.roster.link_index(flight.from, flight.to)];
                *queue = Fingerprint::of(&(*queue, flight.digest()));
            }
            for queue in queues {
                hasher.write_u64(queue);
            }
        }
    }

    /// Whether an earlier message on a FIFO link has to arrive first.
    fn waits_for_predecessor(&self, flight: &Envelope<P::Message>) -> bool {
        let is_ahead = |other: &Envelope<P::Message>| {
            other.id < flight.id && (other.from, other.to) == (flight.from, flight.to)
        };
        self.has_fifo_links && self.flights.iter().any(is_ahead)
    }

    fn deliver(&mut self, context: &mut TrackedContext, message: MessageId) -> Option<Change<P>> {
        let flight = self.flight(message)?;
        if !self.is_up(flight.to) || self.waits_for_predecessor(flight) {
            return None;
        }

        let envelope = self.take_flight(message)?;
        let event = Event::Receive { from: envelope.from, message: envelope.message.clone() };
        let mut change = self.step(context, envelope.to, event);
        change.envelope = Some(envelope);
        Some(change)
    }

    /// Stops a running node and cancels its timers. Its process stays, so that readers can inspect it.
    fn crash(&mut self, id: NodeId) -> Option<Change<P>> {
        if !self.is_up(id) {
            return None;
        }

        let node = self.node_mut(id);
        let mut change = Change { node: Some(id), ..Change::default() };
        change.before = Some(node.process.clone());
        change.cancelled = node.timers.drain(..).map(|(timer, _)| (id, timer)).collect();
        node.up = false;
        Some(change)
    }

    /// Rebuilds a crashed node from its disk, and gives it [`Event::Start`].
    fn restart(&mut self, context: &mut TrackedContext, id: NodeId) -> Option<Change<P>> {
        if !self.has(id) || self.is_up(id) {
            return None;
        }

        let node = self.node_mut(id);
        let before = node.process.clone();
        node.process = before.recover(&node.disk);
        node.up = true;

        let mut change = self.step(context, id, Event::Start);
        // `step` saved the recovered process, but the action began with the crashed one.
        change.before = Some(before);
        Some(change)
    }

    fn take_flight(&mut self, message: MessageId) -> Option<Envelope<P::Message>> {
        let position = self.flights.binary_search_by_key(&message, |flight| flight.id).ok()?;
        let envelope = self.flights.remove(position);
        self.flights_digest = self.flights_digest.wrapping_sub(envelope.digest());
        Some(envelope)
    }

    fn post(&mut self, from: NodeId, to: NodeId, message: P::Message) -> Envelope<P::Message> {
        let id = MessageId(self.next_message);
        self.next_message += 1;
        let envelope = Envelope { id, from, to, message };
        self.flights_digest = self.flights_digest.wrapping_add(envelope.digest());
        self.flights.push(envelope.clone());
        envelope
    }

    /// Runs a node's handler for an event, applies its effects, and records in `tracked` which inputs it read.
    fn step(&mut self, tracked: &mut TrackedContext, id: NodeId, event: Event<P>) -> Change<P> {
        let context = tracked.context;
        let mut change = Change { node: Some(id), clock: context.clock, ..Change::default() };
        change.before = Some(self.node(id).process.clone());

        let mut out = Effects::new(NodeContext {
            id,
            roster: self.roster,
            clock: context.clock,
            random: Rng::new(context.seed),
            is_heard: context.is_heard,
        });
        self.node_mut(id).process.step(event, &mut out);

        // A node handles its messages to itself within the same step.
        let mut to_itself = self.apply_effects(id, &mut out, &mut change);
        while let Some(message) = to_itself.pop_front() {
            self.node_mut(id).process.step(Event::Receive { from: id, message }, &mut out);
            to_itself.extend(self.apply_effects(id, &mut out, &mut change));
        }

        tracked.inputs = out.inputs();
        (change.explanations, change.weight) = out.into_explanations();
        change
    }

    /// Applies a node's effects, and returns the messages that it sent to itself. Recipients aren't validated: a message
    /// to an unknown node causes a panic later.
    fn apply_effects(
        &mut self,
        id: NodeId,
        out: &mut Effects<P>,
        change: &mut Change<P>,
    ) -> VecDeque<P::Message> {
        let mut to_itself = VecDeque::new();
        for effect in out.take() {
            match effect {
                Effect::Send { to, message } if to == id => to_itself.push_back(message),
                Effect::Send { to, message } => change.sent.push(self.post(id, to, message)),
                Effect::SetTimer(timer, range) => {
                    let timer = place_of::<P>(timer);
                    // Setting an armed timer replaces it. The list stays sorted, so that equal states hash equally.
                    let timers = &mut self.node_mut(id).timers;
                    timers.retain(|(armed, _)| *armed != timer);
                    let index = timers.partition_point(|(armed, _)| *armed < timer);
                    timers.insert(index, (timer, range.clone()));
                    change.armed.push((id, timer, range));
                }
                Effect::CancelTimer(timer) => {
                    let timer = place_of::<P>(timer);
                    self.node_mut(id).timers.retain(|(armed, _)| *armed != timer);
                    change.cancelled.push((id, timer));
                }
                Effect::Persist(disk) => {
                    let node = self.node_mut(id);
                    node.disk = disk;
                    node.durable = None;
                    change.disk = Disk::Synced;
                }
                Effect::Write(disk) => {
                    let node = self.node_mut(id);
                    // A power failure restores the contents from before the first unsynced write.
                    let durable = std::mem::replace(&mut node.disk, disk);
                    node.durable.get_or_insert(durable);
                    change.disk = Disk::Written;
                }
                Effect::Reply(reply) => change.replies.push(reply),
            }
        }
        to_itself
    }
}

/// Returns a timer's index in the protocol's list of timers.
///
/// # Panics
/// If the timer isn't in that list.
pub fn place_of<P: Process>(timer: P::Timer) -> TimerId {
    let index = P::TIMERS.iter().position(|known| *known == timer);
    assert!(index.is_some(), "a timer that is not in `TIMERS`; list every timer in `Process::TIMERS`");
    TimerId(index.and_then(|index| u8::try_from(index).ok()).unwrap_or(u8::MAX))
}
