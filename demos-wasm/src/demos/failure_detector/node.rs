//! Servers that tell each other that they live, and take for dead whoever has been silent for too long.

use std::collections::{BTreeMap, VecDeque};

use crate::sim::{Effects, Event, NodeId, Process};
use crate::{choices, explain};

/// A server tells the others so often that it lives, in milliseconds.
pub const BEAT: u64 = 100;
/// How long a server waits for what others say of a silent one, in milliseconds.
const ANSWER: u64 = 150;
/// How many silences a server remembers of each other one.
const WINDOW: usize = 20;
/// So many are needed to learn from them.
const WINDOW_MIN: usize = 4;
/// Where phi is 8: whoever is still silent is alive with a chance of 1 in 10⁸, if silences are as long as they were and normally
/// distributed. So many hundredths of a standard deviation above the mean that is.
const PHI_8: u64 = 561;
/// Silences differ by this at least, in milliseconds: a few that were all the same prove nothing.
const DEVIATION_MIN: u64 = 5;
/// No silence is borne for longer, in milliseconds.
const PATIENCE_MAX: u64 = 1_000;

choices! {
    /// How a server decides that another one has failed.
    pub enum Detector {
        /// After a fixed timeout.
        Timeout = "timeout",
        /// After a silence that is unlikely, given the recent heartbeat intervals (Hayashibara et al. 2004, §4).
        Phi = "phi",
        /// After a timeout and an unanswered indirect probe (SWIM: Das et al. 2002, §3.1).
        Ask = "ask",
    }
}

/// What can be set.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Rules {
    /// How it is found out who is dead.
    pub detector: Detector,
    /// The silence that is borne, in milliseconds.
    pub timeout: u64,
    /// Whoever is heard again is no longer taken for dead.
    pub forgive: bool,
    /// A server waits for the others from its start, and not from the first time that it hears them.
    pub from_start: bool,
}

/// What servers say to each other. Whatever it is, it shows that the sender lives.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Message {
    /// I live.
    Beat,
    /// Is this one alive?
    Ask(NodeId),
    /// Are you alive? This one wants to know.
    Ping(NodeId),
    /// I am; tell this one.
    Pong(NodeId),
    /// This one is alive: I have just heard it.
    Alive(NodeId),
}

/// What can run out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// This one has been silent for too long.
    Silence(NodeId),
    /// It is time to say that one lives.
    Beat,
}

/// What a server knows of another one.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
struct Peer {
    /// When it was heard last, by the server’s own clock.
    heard_at: u64,
    /// The recent heartbeat intervals, oldest first. As in Akka, an interval that exceeded the timeout is left out.
    silences: VecDeque<u64>,
    /// The latest interval, even if it was left out of `silences`.
    last_silence: Option<u64>,
    /// When its timer is due, by the server’s own clock.
    deadline: u64,
    /// The others were asked about it.
    is_asked_for: bool,
    is_suspected: bool,
}

/// A server.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Node {
    rules: Rules,
    peers: BTreeMap<NodeId, Peer>,
    /// When it last noticed a local pause, by its own clock.
    resumed_at: Option<u64>,
    /// Somebody has gone to look at the machines.
    pub has_looked: bool,
}

impl Node {
    /// One that has never run.
    pub fn new(rules: Rules) -> Self {
        Self { rules, peers: BTreeMap::new(), resumed_at: None, has_looked: false }
    }

    /// The detector in use.
    pub(super) fn detector(&self) -> Detector {
        self.rules.detector
    }

    /// Whom it takes for dead.
    pub fn suspects(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.peers.iter().filter(|(_, peer)| peer.is_suspected).map(|(id, _)| *id)
    }

    /// Whether it has started, and knows that there is this one.
    pub fn knows(&self, id: NodeId) -> bool {
        self.peers.contains_key(&id)
    }

    /// When it heard another one last, by its own clock; from its start on.
    pub fn heard_at(&self, id: NodeId) -> u64 {
        self.peers.get(&id).map_or(0, |peer| peer.heard_at)
    }

    /// How long another one was silent until it was heard last, in milliseconds.
    pub fn last_silence(&self, id: NodeId) -> Option<u64> {
        self.peers.get(&id)?.last_silence
    }

    /// How long a silence it bears now, in milliseconds.
    pub fn patience(&self, id: NodeId) -> u64 {
        let silences = self.peers.get(&id).map(|peer| &peer.silences);
        match (self.rules.detector, silences) {
            (Detector::Phi, Some(silences)) if silences.len() >= WINDOW_MIN => unlikely(silences),
            _ => self.rules.timeout,
        }
    }

    fn wait_for(&mut self, id: NodeId, out: &mut Effects<Self>) {
        self.set_deadline(id, self.patience(id), out);
    }

    fn set_deadline(&mut self, id: NodeId, delay: u64, out: &mut Effects<Self>) {
        let Some(peer) = self.peers.get_mut(&id) else { return };
        peer.deadline = out.clock() + delay;
        out.set_timer(Timer::Silence(id), delay..=delay);
    }

    /// A timer that fires late means that this server was paused, so the silence says nothing about the peer. Cassandra likewise
    /// marks no node as down right after a local pause.
    fn restart_after_pause(&mut self, id: NodeId, out: &mut Effects<Self>) {
        let clock = out.clock();
        let Some(peer) = self.peers.get_mut(&id) else { return };
        let delay = clock - peer.deadline;
        (peer.heard_at, peer.is_asked_for, self.resumed_at) = (clock, false, Some(clock));
        explain!(
            out,
            "notices that its timer for {id} fired {delay} ms late, concludes that it was itself paused, and restarts the timer"
        );
        self.wait_for(id, out);
    }

    fn hear(&mut self, id: NodeId, out: &mut Effects<Self>) {
        let (clock, forgive, patience) = (out.clock(), self.rules.forgive, self.patience(id));
        let Some(peer) = self.peers.get_mut(&id) else { return };
        let silence = clock.saturating_sub(peer.heard_at);
        peer.last_silence = Some(silence);
        // Neither an outage nor the backlog after a local pause is a sample of the heartbeat interval.
        if silence < patience && self.resumed_at != Some(clock) {
            peer.silences.push_back(silence);
        }
        if peer.silences.len() > WINDOW {
            peer.silences.pop_front();
        }
        (peer.heard_at, peer.is_asked_for) = (clock, false);
        if peer.is_suspected && forgive {
            peer.is_suspected = false;
            explain!(routine, out, "hears from {id} again and stops suspecting it");
        }
        self.wait_for(id, out);
    }

    fn lose_patience(&mut self, id: NodeId, out: &mut Effects<Self>) {
        let clock = out.clock();
        let Some(peer) = self.peers.get_mut(&id) else { return };
        if clock > peer.deadline {
            return self.restart_after_pause(id, out);
        }
        let silence = clock.saturating_sub(peer.heard_at);
        if self.rules.detector == Detector::Ask && !peer.is_asked_for {
            peer.is_asked_for = true;
            explain!(out, "has not heard from {id} for {silence} ms and requests an indirect probe");
            out.peers().filter(|&peer| peer != id).for_each(|peer| out.send(peer, Message::Ask(id)));
            return self.set_deadline(id, ANSWER, out);
        }
        if !peer.is_suspected {
            peer.is_suspected = true;
            explain!(out, "has not heard from {id} for {silence} ms and suspects that it has crashed");
        }
    }
}

/// The silence after which phi is 8: the mean of those before it, and so many standard deviations.
fn unlikely(silences: &VecDeque<u64>) -> u64 {
    let count = silences.len() as u64;
    let mean = silences.iter().sum::<u64>() / count;
    let variance = silences.iter().map(|silence| silence.abs_diff(mean).pow(2)).sum::<u64>() / count;
    (mean + variance.isqrt().max(DEVIATION_MIN) * PHI_8 / 100).min(PATIENCE_MAX)
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    /// Somebody shall go and look.
    type Command = ();
    type Reply = ();
    type Disk = ();

    const TIMERS: &'static [Timer] =
        &[Timer::Silence(NodeId(0)), Timer::Silence(NodeId(1)), Timer::Silence(NodeId(2)), Timer::Beat];

    fn disk(&self) {}

    fn recover(&self, (): &()) -> Self {
        Self::new(self.rules)
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Start => {
                explain!(routine, out, "starts and will send a heartbeat every {BEAT} ms");
                for id in out.peers() {
                    self.peers.insert(id, Peer { heard_at: out.clock(), ..Peer::default() });
                    if self.rules.from_start {
                        self.wait_for(id, out);
                    }
                }
                out.set_timer(Timer::Beat, 1..=BEAT);
            }
            Event::Timeout(Timer::Beat) => {
                explain!(routine, out, "sends a heartbeat");
                out.peers().for_each(|peer| out.send(peer, Message::Beat));
                out.set_timer(Timer::Beat, BEAT..=BEAT);
            }
            Event::Timeout(Timer::Silence(id)) => self.lose_patience(id, out),
            Event::Command(()) => {
                explain!(out, "has an operator check on S2");
                self.has_looked = true;
            }
            Event::Receive { from, message } => {
                self.hear(from, out);
                match message {
                    Message::Beat => {}
                    Message::Ask(id) => out.send(id, Message::Ping(from)),
                    Message::Ping(asker) => out.send(from, Message::Pong(asker)),
                    Message::Pong(asker) => out.send(asker, Message::Alive(from)),
                    Message::Alive(id) => {
                        explain!(out, "learns from {from} that {id} is alive");
                        self.hear(id, out);
                    }
                }
            }
        }
    }
}
