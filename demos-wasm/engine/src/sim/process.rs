//! A protocol as a pure state machine: events in, effects out.

use std::fmt::{self, Debug};
use std::hash::Hash;
use std::ops::RangeInclusive;

use super::rng::Generator;

/// Numbers of clients begin here, so that a node's name doesn't depend on how many servers there are.
const FIRST_CLIENT: u8 = 64;

/// One node: a server, shown as `S1`, `S2`, …, or a client, shown as `C1`, `C2`, ….
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u8);

impl NodeId {
    /// The client with this position among clients, from 0.
    pub const fn client(position: u8) -> Self {
        Self(FIRST_CLIENT + position)
    }

    /// Whether it is a client.
    pub const fn is_client(self) -> bool {
        self.0 >= FIRST_CLIENT
    }

    /// Position among servers, or among clients, from 0.
    pub fn index(self) -> usize {
        usize::from(self.0 % FIRST_CLIENT)
    }

    /// The number people see, from 1.
    pub fn number(self) -> u8 {
        self.0 % FIRST_CLIENT + 1
    }

    /// What names it in commands and links: servers count from 1, clients from 65.
    pub fn code(self) -> u8 {
        self.0 + 1
    }

    /// The node that is shown like this: `S1`, `C1`.
    pub fn read(text: &str) -> Option<Self> {
        let (kind, number) = text.split_at_checked(1)?;
        let place = number.parse::<u8>().ok()?.checked_sub(1).filter(|place| *place < FIRST_CLIENT)?;
        let id = if kind == "C" { Self::client(place) } else { Self(place) };
        // Nothing before the number, such as in `S01`.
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

/// Who takes part: servers, then clients.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Roster {
    /// How many servers.
    pub servers: u8,
    /// How many clients.
    pub clients: u8,
}

impl Roster {
    /// All of them in order.
    pub fn ids(self) -> impl Iterator<Item = NodeId> {
        (0..self.servers + self.clients).map(move |position| self.at(position))
    }

    /// The node at a position; servers come first.
    pub fn at(self, position: u8) -> NodeId {
        if position < self.servers { NodeId(position) } else { NodeId::client(position - self.servers) }
    }

    /// How many there are.
    pub fn len(self) -> usize {
        usize::from(self.servers) + usize::from(self.clients)
    }

    /// Whether nobody takes part.
    pub fn is_empty(self) -> bool {
        self.len() == 0
    }

    /// Whether this node takes part.
    pub fn has(self, id: NodeId) -> bool {
        id.index() < usize::from(if id.is_client() { self.clients } else { self.servers })
    }

    /// A node's place in [`Roster::ids`].
    pub fn position(self, id: NodeId) -> usize {
        if id.is_client() { usize::from(self.servers) + id.index() } else { id.index() }
    }
}

/// One of a protocol's timers: its place in [`Process::TIMERS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TimerId(pub u8);

/// A node of a protocol. It never sends or sleeps: it says what it wants done, and all that it may know of the world around
/// it, its own clock and random numbers among it, comes with the [`Effects`] that it fills.
///
/// The same event in the same state and surroundings has the same effects, always.
pub trait Process: Clone + Debug + Eq + Hash {
    /// What nodes say to each other.
    type Message: Clone + Debug + Eq + Hash;
    /// The timers a node may have, each armed at most once at a time.
    type Timer: Copy + Debug + Ord + Hash + 'static;
    /// What a client asks of a node.
    type Command: Clone + Debug + Eq + Hash;
    /// What a node tells a client.
    type Reply: Clone + Debug + Eq + Hash;
    /// What survives a crash.
    type Disk: Clone + Debug + Eq + Hash;

    /// All timers there are. Which one comes first is the one that [`Intervention::Hurry`](super::Intervention) means where
    /// several are armed.
    const TIMERS: &'static [Self::Timer];

    /// Timers that stand for a look at the clock, such as the end of a lease. Other timers can be late; a node takes no other step
    /// while one of these is overdue.
    const DEADLINES: &'static [Self::Timer] = &[];

    /// What is on the disk of this node before its first start.
    fn disk(&self) -> Self::Disk;

    /// What is on a disk that somebody has wiped; as it was at first, unless a demo starts with something on it.
    fn blank(&self) -> Self::Disk {
        self.disk()
    }

    /// Reacts to one event. Effects are carried out in the order in which they are added to `out`, so a `Persist` before a
    /// `Send` is durable before the message leaves.
    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>);

    /// [`Process::step`] by itself, for tests: no cluster around it, its clock at 0.
    fn react(&mut self, event: Event<Self>) -> Effects<Self> {
        let mut out = Effects::default();
        self.step(event, &mut out);
        out
    }

    /// The node after a crash: its identity and configuration from `self`, everything else from `disk`.
    fn recover(&self, disk: &Self::Disk) -> Self;
}

/// What can happen to a node.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Event<P: Process> {
    /// The node comes up, for the first time or after a crash.
    Start,
    /// A message arrives.
    Receive {
        /// Who sent it.
        from: NodeId,
        /// What it says.
        message: P::Message,
    },
    /// A timer that the node had set runs out.
    Timeout(P::Timer),
    /// A client asks for something.
    Command(P::Command),
}

/// What a node wants done.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Effect<P: Process> {
    /// Hand a message to the network.
    Send {
        /// Who shall get it.
        to: NodeId,
        /// What it says.
        message: P::Message,
    },
    /// Arm a timer (again). The scheduler chooses a delay in the range, in milliseconds.
    SetTimer(P::Timer, RangeInclusive<u64>),
    /// Disarm a timer; nothing happens when it isn't armed.
    CancelTimer(P::Timer),
    /// Write the disk and wait until it is durable.
    Persist(P::Disk),
    /// Write the disk and don't wait: a restart finds it, but not after the power failed before the next
    /// [`Effect::Persist`] or flush.
    Write(P::Disk),
    /// Answer a client.
    Reply(P::Reply),
}

/// What a node may know of the world around it while it takes a step.
#[derive(Debug, Clone)]
pub struct Surroundings {
    /// Who it is.
    pub id: NodeId,
    /// Who takes part.
    pub roster: Roster,
    /// What its own clock shows, in milliseconds. It may be wrong.
    pub clock: u64,
    /// What it draws random numbers from.
    pub random: Generator,
    /// Whether anybody wants to hear explanations.
    pub is_heard: bool,
}

/// How much an explanation matters: whether the picture waits for it to be read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum Weight {
    /// Happens all the time, such as a heartbeat.
    #[default]
    Routine,
    /// Decides something, such as a vote, a commit or a loss.
    Important,
}

/// What a node wants done in one step, in order, and why; and what it may know meanwhile.
#[derive(Debug, Clone)]
pub struct Effects<P: Process> {
    list: Vec<Effect<P>>,
    surroundings: Surroundings,
    explanations: Vec<String>,
    weight: Weight,
}

impl<P: Process> Default for Effects<P> {
    fn default() -> Self {
        Self::new(Surroundings {
            id: NodeId(0),
            roster: Roster { servers: 0, clients: 0 },
            clock: 0,
            random: Generator::new(0),
            is_heard: false,
        })
    }
}

/// Says why a node does what it does, at the place in [`Process::step`] where it decides: `explain!(out, "votes for {from}")`.
/// The sentence goes on from the node's name and needs no full stop. What happens all the time is marked as routine:
/// `explain!(routine, out, "sends its heartbeats")`. Where nobody listens, as in a search, nothing of it is evaluated.
#[macro_export]
macro_rules! explain {
    (routine, $out:expr, $($text:tt)*) => {
        $crate::explain!(@$crate::sim::Weight::Routine, $out, $($text)*)
    };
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
    /// No effects yet.
    pub fn new(surroundings: Surroundings) -> Self {
        Self { list: Vec::new(), surroundings, explanations: Vec::new(), weight: Weight::Routine }
    }

    /// Who the node is.
    pub fn id(&self) -> NodeId {
        self.surroundings.id
    }

    /// Who takes part.
    pub fn roster(&self) -> Roster {
        self.surroundings.roster
    }

    /// What the node's own clock shows, in milliseconds.
    pub fn clock(&self) -> u64 {
        self.surroundings.clock
    }

    /// A random number in the range, both ends included. An exhaustive search always gets the same.
    pub fn random(&mut self, range: RangeInclusive<u64>) -> u64 {
        self.surroundings.random.within(&range)
    }

    /// All servers but this node.
    pub fn peers(&self) -> impl Iterator<Item = NodeId> + use<P> {
        let id = self.id();
        NodeId::all(self.surroundings.roster.servers).filter(move |&peer| peer != id)
    }

    /// More than half of the servers.
    pub fn majority(&self) -> usize {
        usize::from(self.surroundings.roster.servers) / 2 + 1
    }

    /// Takes note of how much an explanation matters. Whether anybody wants to hear it.
    #[doc(hidden)]
    pub fn weigh(&mut self, weight: Weight) -> bool {
        self.weight = self.weight.max(weight);
        self.surroundings.is_heard
    }

    /// Why the node does this; call [`explain!`](crate::explain), which finds out first whether anybody listens.
    #[doc(hidden)]
    pub fn explain(&mut self, words: String) {
        self.explanations.push(words);
    }

    /// What was explained, in order, and how much the weightiest of it matters.
    pub fn into_explanations(self) -> (Vec<String>, Weight) {
        (self.explanations, self.weight)
    }

    /// The effects so far, in order; from here on there are none.
    pub(super) fn take(&mut self) -> Vec<Effect<P>> {
        std::mem::take(&mut self.list)
    }

    /// Adds [`Effect::Send`]. What a node sends to itself it receives in the same step, after all other effects.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.list.push(Effect::Send { to, message });
    }

    /// Sends a message to every server, this node included if it is one.
    pub fn broadcast(&mut self, message: &P::Message) {
        for to in NodeId::all(self.surroundings.roster.servers) {
            self.send(to, message.clone());
        }
    }

    /// Adds [`Effect::SetTimer`]; `range` in milliseconds.
    pub fn set_timer(&mut self, timer: P::Timer, range: RangeInclusive<u64>) {
        self.list.push(Effect::SetTimer(timer, range));
    }

    /// Adds [`Effect::CancelTimer`].
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.list.push(Effect::CancelTimer(timer));
    }

    /// Adds [`Effect::Persist`].
    pub fn persist(&mut self, disk: P::Disk) {
        self.list.push(Effect::Persist(disk));
    }

    /// Adds [`Effect::Write`].
    pub fn write(&mut self, disk: P::Disk) {
        self.list.push(Effect::Write(disk));
    }

    /// Adds [`Effect::Reply`].
    pub fn reply(&mut self, reply: P::Reply) {
        self.list.push(Effect::Reply(reply));
    }

    /// The effects in the order in which they must be carried out.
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

    /// Does nothing by itself.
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
    fn a_node_reads_as_it_is_shown() {
        for id in [NodeId(0), NodeId(11), NodeId(63), NodeId::client(0), NodeId::client(63)] {
            assert_eq!(NodeId::read(&id.to_string()), Some(id));
        }
        for text in ["", "S", "S0", "S01", "S+1", "S65", "C65", "S300", "s1", "A1", "S1x", "é1"] {
            assert_eq!(NodeId::read(text), None, "{text}");
        }
    }

    #[test]
    fn nobody_takes_part_only_where_there_is_neither_server_nor_client() {
        for (servers, clients, is_empty) in [(0, 0, true), (1, 0, false), (0, 1, false), (2, 3, false)] {
            let roster = Roster { servers, clients };
            assert_eq!((roster.is_empty(), roster.ids().next().is_none()), (is_empty, is_empty));
        }
    }

    #[test]
    fn what_nobody_hears_is_not_put_into_words_but_has_its_weight() {
        for is_heard in [false, true] {
            let mut out: Effects<Idle> = Effects::default();
            out.surroundings.is_heard = is_heard;
            let mut worded = 0;
            let mut text = |text: &'static str| {
                worded += 1;
                text
            };
            explain!(out, "says {}", text("much"));
            explain!(routine, out, "says {}", text("little"));
            let (explanations, weight) = out.into_explanations();
            assert_eq!(explanations, if is_heard { &["says much", "says little"][..] } else { &[] });
            assert_eq!((worded, weight), (if is_heard { 2 } else { 0 }, Weight::Important));
        }
    }

    #[test]
    fn effects_are_carried_out_in_the_order_in_which_they_were_asked_for() {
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
