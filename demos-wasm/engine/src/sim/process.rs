//! A protocol as a pure state machine that takes events and produces effects.

use std::fmt::{self, Debug};
use std::hash::Hash;
use std::ops::RangeInclusive;

use super::choice::{InputTracker, StepInputs};
use super::rng::Rng;

/// The ID of the first client. It is fixed, so that a client's ID doesn't depend on the number of servers.
const FIRST_CLIENT: u8 = 64;

/// Identifies a node: a server, displayed as `S1`, `S2`, …, or a client, displayed as `C1`, `C2`, ….
///
/// `NodeId(0)` to `NodeId(63)` are `S1` to `S64`, and `NodeId(64)` to `NodeId(127)` are `C1` to `C64`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u8);

impl NodeId {
    /// The ID of the client with this zero-based index, which the caller must keep below 64. [`NodeId::index`] wraps
    /// around there, so a larger one would be mistaken for another client.
    pub const fn client(position: u8) -> Self {
        Self(FIRST_CLIENT + position)
    }

    /// Whether the node is a client.
    pub const fn is_client(self) -> bool {
        self.0 >= FIRST_CLIENT
    }

    /// The node's zero-based index among the servers, or among the clients.
    pub fn index(self) -> usize {
        usize::from(self.0 % FIRST_CLIENT)
    }

    /// The one-based number in the node's display name.
    pub fn number(self) -> u8 {
        self.0 % FIRST_CLIENT + 1
    }

    /// The number that identifies the node in commands and links: servers count from 1, clients from 65.
    pub fn code(self) -> u8 {
        self.0 + 1
    }

    /// Parses a name such as `S1` or `C1`. Returns `None` for any other text.
    pub fn read(text: &str) -> Option<Self> {
        let (kind, number) = text.split_at_checked(1)?;
        let place = number.parse::<u8>().ok()?.checked_sub(1).filter(|place| *place < FIRST_CLIENT)?;
        let id = if kind == "C" { Self::client(place) } else { Self(place) };
        // Only the name that `Display` writes is valid. This rejects `A1` and `S01`, for example.
        (id.to_string() == text).then_some(id)
    }

    /// The servers `S1` to `S<count>`.
    pub fn all(count: u8) -> impl Iterator<Item = NodeId> {
        (0..count).map(NodeId)
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(&format!("{}{}", if self.is_client() { 'C' } else { 'S' }, self.number()))
    }
}

/// The nodes of a cluster: servers first, then clients.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Roster {
    /// The number of servers.
    pub servers: u8,
    /// The number of clients.
    pub clients: u8,
}

impl Roster {
    /// The IDs of all nodes, servers first.
    pub fn ids(self) -> impl Iterator<Item = NodeId> {
        (0..self.servers + self.clients).map(move |position| self.at(position))
    }

    /// The node at a zero-based position; servers come first. The position isn't checked against [`Roster::len`].
    pub fn at(self, position: u8) -> NodeId {
        if position < self.servers { NodeId(position) } else { NodeId::client(position - self.servers) }
    }

    /// The number of nodes.
    pub fn len(self) -> usize {
        usize::from(self.servers) + usize::from(self.clients)
    }

    /// Whether there are no nodes.
    pub fn is_empty(self) -> bool {
        self.len() == 0
    }

    /// Whether the roster contains this node.
    pub fn has(self, id: NodeId) -> bool {
        // `NodeId::index` would wrap around, and take an ID from 128 up for a client's.
        if id.is_client() { id.0 - FIRST_CLIENT < self.clients } else { id.0 < self.servers }
    }

    /// A node's index in [`Roster::ids`]. Check an untrusted ID with [`Roster::has`] first: with 3 servers, `S4` has
    /// the position of `C1`.
    pub fn position(self, id: NodeId) -> usize {
        if id.is_client() { usize::from(self.servers) + id.index() } else { id.index() }
    }
}

/// Identifies one of a protocol's timers by its index in [`Process::TIMERS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TimerId(pub u8);

/// The state machine of one node in a protocol. A process never sends messages or sleeps directly. It records those
/// operations in [`Effects`], which also provides its only view of the environment, including its local clock and
/// random numbers.
///
/// A process must be deterministic: the same event, state, and context always produce the same effects.
pub trait Process: Clone + Debug + Eq + Hash {
    /// The messages that nodes exchange.
    type Message: Clone + Debug + Eq + Hash;
    /// The node's timers. Each has at most one pending timeout.
    // The simulator doesn't rely on `Ord`: it sorts armed timers by `TimerId`.
    type Timer: Copy + Debug + Ord + Hash + 'static;
    /// A client's request to a node.
    type Command: Clone + Debug + Eq + Hash;
    /// A node's response to a client.
    type Reply: Clone + Debug + Eq + Hash;
    /// The persistent state, which survives a crash.
    type Disk: Clone + Debug + Eq + Hash;

    /// All of the protocol's timers. If several are armed, an [`Intervention::Hurry`](super::Intervention) that names
    /// no timer fires the one listed first. The list is empty by default.
    const TIMERS: &'static [Self::Timer] = &[];

    /// Timers that model a clock check, such as the expiration of a lease. Other timers can fire late, but a node takes no other step
    /// while a deadline is overdue. Each must also be listed in [`Process::TIMERS`].
    const DEADLINES: &'static [Self::Timer] = &[];

    /// The contents of the node's disk before its first start. The simulator doesn't call this to save later states:
    /// only [`Effect::Persist`] and [`Effect::Write`] do that.
    fn disk(&self) -> Self::Disk;

    /// The contents of a wiped disk. Defaults to the initial contents; override it if the demo starts with data on disk.
    fn blank(&self) -> Self::Disk {
        self.disk()
    }

    /// Handles one event. Effects are applied in the order in which they are added to `out`, so a `Persist` before a `Send` is durable
    /// before the message is sent.
    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>);

    /// Runs [`Process::step`] in isolation, with no cluster and the clock at 0. Intended for tests.
    ///
    /// The node is `S1` in an empty roster, so it has no [peers](Effects::peers), and a broadcast sends nothing. To
    /// test those, call `step` with [`Effects::new`].
    fn react(&mut self, event: Event<Self>) -> Effects<Self> {
        let mut out = Effects::default();
        self.step(event, &mut out);
        out
    }

    /// Rebuilds the node after a crash, taking its identity and configuration from `self` and everything else from `disk`.
    /// The crash canceled the node's timers, so arm them again on [`Event::Start`], which follows in the same step.
    fn recover(&self, disk: &Self::Disk) -> Self;
}

/// An input to a node.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Event<P: Process> {
    /// The node starts, for the first time or after a crash.
    Start,
    /// A message arrives.
    Receive {
        /// The sender.
        from: NodeId,
        /// The payload.
        message: P::Message,
    },
    /// A timer that the node set fires.
    Timeout(P::Timer),
    /// A client request arrives.
    Command(P::Command),
}

/// An operation that a node asks the simulator to perform.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Effect<P: Process> {
    /// Sends a message.
    Send {
        /// The recipient.
        to: NodeId,
        /// The payload.
        message: P::Message,
    },
    /// Arms or resets a timer. The scheduler chooses a delay from the range, in milliseconds of the node's local clock.
    SetTimer(P::Timer, RangeInclusive<u64>),
    /// Cancels a timer. Has no effect if the timer isn't armed.
    CancelTimer(P::Timer),
    /// Replaces the whole contents of the disk, and waits until the write is durable.
    Persist(P::Disk),
    /// Replaces the whole contents of the disk, without syncing. The write survives a crash, but is lost if the power
    /// fails before the next [`Effect::Persist`] or flush.
    Write(P::Disk),
    /// Responds to a client.
    Reply(P::Reply),
}

/// The context that is available to a node during a step.
#[derive(Debug, Clone)]
pub struct NodeContext {
    /// The node's ID.
    pub id: NodeId,
    /// The nodes of the cluster.
    pub roster: Roster,
    /// The node's local time, in milliseconds. It may differ from the simulation's time.
    pub clock: u64,
    /// The node's random number generator.
    pub random: Rng,
    /// Whether narration is enabled, so that explanations are recorded.
    pub is_heard: bool,
}

/// The importance of an explanation, which determines whether the animation waits for it to be read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum Weight {
    /// A frequent event, such as a heartbeat.
    #[default]
    Routine,
    /// A decisive event, such as a vote, a commit, or a loss.
    Important,
}

/// Collects a node's effects and explanations during one step, in order, and gives the node access to its context.
#[derive(Debug, Clone)]
pub struct Effects<P: Process> {
    list: Vec<Effect<P>>,
    context: NodeContext,
    explanations: Vec<String>,
    weight: Weight,
    tracker: InputTracker,
}

impl<P: Process> Default for Effects<P> {
    fn default() -> Self {
        Self::new(NodeContext {
            id: NodeId(0),
            roster: Roster { servers: 0, clients: 0 },
            clock: 0,
            random: Rng::new(0),
            is_heard: false,
        })
    }
}

/// Explains a node's decision. Call it where [`Process::step`] makes the decision: `explain!(out, "votes for {from}")`. The text
/// continues a sentence that starts with the node's name, and needs no period. Mark frequent events as routine:
/// `explain!(routine, out, "sends its heartbeats")`. The text is not evaluated when narration is disabled, as it is in a search.
#[macro_export]
macro_rules! explain {
    // This rule comes first, because the last one would take `routine` for `$out`.
    (routine, $out:expr, $($text:tt)*) => {
        $crate::explain!(@$crate::sim::Weight::Routine, $out, $($text)*)
    };
    // The internal rule, to which the other two expand.
    (@$weight:expr, $out:expr, $($text:tt)*) => {
        if $out.weigh($weight) {
            $out.explain(format!($($text)*));
        }
    };
    ($out:expr, $($text:tt)*) => {
        $crate::explain!(@$crate::sim::Weight::Important, $out, $($text)*)
    };
}

impl<P: Process> Effects<P> {
    /// Creates an empty list of effects for a step in this context.
    pub fn new(context: NodeContext) -> Self {
        // One seed decides the whole step: choices read its digits, and random numbers come from its generator.
        let tracker = InputTracker::new(context.random.state());
        Self { list: Vec::new(), context, explanations: Vec::new(), weight: Weight::Routine, tracker }
    }

    /// The node's ID.
    pub fn id(&self) -> NodeId {
        self.context.id
    }

    /// The nodes of the cluster.
    pub fn roster(&self) -> Roster {
        self.context.roster
    }

    /// The node's local time, in milliseconds. In an exhaustive search, the time is always 0, and reading it makes the
    /// search report that it was incomplete.
    pub fn clock(&self) -> u64 {
        self.tracker.record_clock();
        self.context.clock
    }

    /// Returns a random number in the inclusive range.
    ///
    /// An exhaustive search follows only one result, and reports that it was incomplete. To make the search explore
    /// every result, use [`Effects::choose`].
    pub fn random(&mut self, range: RangeInclusive<u64>) -> u64 {
        // A range of one value has only one result, so a search that follows it is still complete.
        if range.start() < range.end() {
            self.tracker.record_random();
        }
        self.context.random.within(&range)
    }

    /// Chooses one of the items, or returns `None` if there are none.
    ///
    /// A run chooses uniformly at random, an exhaustive search tries every item, and a counterexample replays the choice.
    pub fn choose<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        items.get(self.tracker.index(items.len(), &mut self.context.random)).cloned()
    }

    /// Chooses `count` of the items without replacement, or all of them if there are fewer. The chosen items keep their
    /// original order.
    ///
    /// As with [`Effects::choose`], an exhaustive search tries every such subset.
    pub fn sample<T: Clone>(&mut self, items: &[T], count: usize) -> Vec<T> {
        let chosen = self.tracker.subset(items.len(), count, &mut self.context.random);
        items.iter().zip(chosen).filter(|(_, is_chosen)| *is_chosen).map(|(item, _)| item.clone()).collect()
    }

    /// [Chooses](Effects::choose) one of the other servers.
    pub fn choose_peer(&mut self) -> Option<NodeId> {
        self.choose(&self.peers().collect::<Vec<_>>())
    }

    /// [Samples](Effects::sample) `count` of the other servers.
    pub fn sample_peers(&mut self, count: usize) -> Vec<NodeId> {
        self.sample(&self.peers().collect::<Vec<_>>(), count)
    }

    /// The inputs that the step has read so far.
    pub(super) fn inputs(&self) -> StepInputs {
        self.tracker.inputs()
    }

    /// All servers except this node.
    pub fn peers(&self) -> impl Iterator<Item = NodeId> + use<P> {
        let id = self.id();
        NodeId::all(self.context.roster.servers).filter(move |&peer| peer != id)
    }

    /// The smallest number of servers that forms a majority.
    pub fn majority(&self) -> usize {
        usize::from(self.context.roster.servers) / 2 + 1
    }

    /// Records the importance of an explanation, and returns whether narration is enabled. The weight is recorded
    /// either way, so a step's weight doesn't depend on narration.
    #[doc(hidden)]
    pub fn weigh(&mut self, weight: Weight) -> bool {
        self.weight = self.weight.max(weight);
        self.context.is_heard
    }

    /// Records an explanation. Use [`explain!`](crate::explain) instead, which first checks whether narration is enabled.
    #[doc(hidden)]
    pub fn explain(&mut self, words: String) {
        self.explanations.push(words);
    }

    /// Returns the explanations, in order, and the highest weight among them.
    pub fn into_explanations(self) -> (Vec<String>, Weight) {
        (self.explanations, self.weight)
    }

    /// Removes and returns the effects collected so far, in order.
    pub(super) fn take(&mut self) -> Vec<Effect<P>> {
        std::mem::take(&mut self.list)
    }

    /// Sends a message by adding [`Effect::Send`]. A message that a node sends to itself is received in the same step,
    /// after all other effects.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.list.push(Effect::Send { to, message });
    }

    /// Sends a message to every server, including this node if it is a server.
    pub fn broadcast(&mut self, message: &P::Message) {
        for to in NodeId::all(self.context.roster.servers) {
            self.send(to, message.clone());
        }
    }

    /// Arms or resets a timer by adding [`Effect::SetTimer`]. The delay is chosen from `range`, in milliseconds.
    pub fn set_timer(&mut self, timer: P::Timer, range: RangeInclusive<u64>) {
        self.list.push(Effect::SetTimer(timer, range));
    }

    /// Cancels a timer by adding [`Effect::CancelTimer`].
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.list.push(Effect::CancelTimer(timer));
    }

    /// Writes durably to disk by adding [`Effect::Persist`].
    pub fn persist(&mut self, disk: P::Disk) {
        self.list.push(Effect::Persist(disk));
    }

    /// Writes to disk without syncing, by adding [`Effect::Write`].
    pub fn write(&mut self, disk: P::Disk) {
        self.list.push(Effect::Write(disk));
    }

    /// Responds to a client by adding [`Effect::Reply`]. No node receives it: it goes to
    /// [`Change::replies`](super::Change::replies), where the ghost state can record it.
    pub fn reply(&mut self, reply: P::Reply) {
        self.list.push(Effect::Reply(reply));
    }

    /// The effects, in the order in which they must be applied.
    pub fn as_slice(&self) -> &[Effect<P>] {
        &self.list
    }
}

impl<P: Process> IntoIterator for Effects<P> {
    type Item = Effect<P>;
    type IntoIter = std::vec::IntoIter<Effect<P>>;

    fn into_iter(self) -> Self::IntoIter {
        self.list.into_iter()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A process that ignores every event.
    #[derive(Debug, Clone, PartialEq, Eq, Hash)]
    struct Idle;

    impl Process for Idle {
        type Message = char;
        type Timer = ();
        type Command = ();
        type Reply = ();
        type Disk = u8;
        const TIMERS: &'static [()] = &[()];

        fn disk(&self) -> u8 {
            0
        }

        fn recover(&self, _: &u8) -> Self {
            Self
        }

        fn step(&mut self, _: Event<Self>, _: &mut Effects<Self>) {}
    }

    #[test]
    fn a_node_id_round_trips_through_text() {
        for id in [NodeId(0), NodeId(11), NodeId(63), NodeId::client(0), NodeId::client(63)] {
            assert_eq!(NodeId::read(&id.to_string()), Some(id));
        }
        for text in ["", "S", "S0", "S01", "S+1", "S65", "C65", "S300", "s1", "A1", "S1x", "é1"] {
            assert_eq!(NodeId::read(text), None, "{text}");
        }
    }

    #[test]
    fn a_roster_is_empty_only_without_servers_and_clients() {
        for (servers, clients, is_empty) in [(0, 0, true), (1, 0, false), (0, 1, false), (2, 3, false)] {
            let roster = Roster { servers, clients };
            assert_eq!((roster.is_empty(), roster.ids().next().is_none()), (is_empty, is_empty));
        }
    }

    #[test]
    fn weight_is_recorded_when_narration_is_disabled() {
        for is_heard in [false, true] {
            let mut out: Effects<Idle> = Effects::default();
            out.context.is_heard = is_heard;
            let mut format_count = 0;
            let mut text = |text: &'static str| {
                format_count += 1;
                text
            };
            explain!(out, "says {}", text("much"));
            explain!(routine, out, "says {}", text("little"));
            let (explanations, weight) = out.into_explanations();
            assert_eq!(explanations, if is_heard { &["says much", "says little"][..] } else { &[] });
            assert_eq!((format_count, weight), (if is_heard { 2 } else { 0 }, Weight::Important));
        }
    }

    #[test]
    fn effects_keep_their_order() {
        let disk = 7;
        let mut effects: Effects<Idle> = Effects::default();
        assert!(effects.as_slice().is_empty());
        effects.write(disk);
        effects.persist(disk);
        effects.send(NodeId(1), 'a');
        effects.set_timer((), 1..=2);
        effects.cancel_timer(());
        effects.reply(());
        let expected = [
            Effect::Write(disk),
            Effect::Persist(disk),
            Effect::Send { to: NodeId(1), message: 'a' },
            Effect::SetTimer((), 1..=2),
            Effect::CancelTimer(()),
            Effect::Reply(()),
        ];
        assert_eq!(effects.as_slice(), expected);
        assert_eq!(effects.into_iter().collect::<Vec<_>>(), expected);
    }
}
