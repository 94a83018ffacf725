//! Servers that exchange heartbeats and suspect any peer that is silent for too long.

use std::collections::{BTreeMap, VecDeque};

use demos_engine::sim::{Effects, Event, NodeId, Process};
use demos_engine::{choices, explain};

/// The heartbeat interval, in milliseconds.
pub(crate) const BEAT: u64 = 100;
/// The time that a server waits for the result of an indirect probe, in milliseconds.
const PROBE_TIMEOUT: u64 = 150;
/// The number of heartbeat intervals that a server keeps for each peer.
const WINDOW: usize = 20;
/// The minimum number of intervals needed to adapt the timeout.
const WINDOW_MIN: usize = 4;
/// The threshold for phi = 8, in hundredths of a standard deviation above the mean. If intervals are normally
/// distributed and match their history, a live peer stays silent this long with a probability of 1 in 10⁸.
const PHI_8: u64 = 561;
/// The minimum standard deviation, in milliseconds. A few identical intervals don't prove that there is no jitter.
const DEVIATION_MIN: u64 = 5;
/// The maximum adaptive timeout, in milliseconds.
const TIMEOUT_MAX: u64 = 1_000;

choices! {
    /// The method by which a server decides that a peer has failed.
    pub(crate) enum Detector {
        /// Suspects a peer after a fixed timeout.
        Timeout = "timeout",
        /// Suspects a peer after a silence that is unlikely, given the recent heartbeat intervals (Hayashibara et al.
        /// 2004, §4).
        Phi = "phi",
        /// Suspects a peer after a timeout and an unanswered indirect probe (SWIM: Das et al. 2002, §3.1).
        Ask = "ask",
    }
}

/// The detector's configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Rules {
    /// The detection method.
    pub detector: Detector,
    /// The timeout, in milliseconds.
    pub timeout: u64,
    /// Whether a message from a suspected peer clears the suspicion.
    pub forgive: bool,
    /// Whether a server starts monitoring its peers at startup, rather than on their first message.
    pub from_start: bool,
}

/// A message between servers. Any message shows that its sender is alive.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    /// A heartbeat.
    Beat,
    /// Asks the receiver to probe the given server.
    Ask(NodeId),
    /// An indirect probe, sent on behalf of the given server.
    Ping(NodeId),
    /// The response to a probe that was sent on behalf of the given server.
    Pong(NodeId),
    /// Reports that the given server has just responded to a probe.
    Alive(NodeId),
}

/// A server's timers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// Fires when the given peer has been silent for too long.
    Silence(NodeId),
    /// The next heartbeat is due.
    Beat,
}

/// A server's state for one peer.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
struct Peer {
    /// The time of the peer's last message, by the server's local clock.
    heard_at: u64,
    /// The recent heartbeat intervals, oldest first. As in Akka, an interval that exceeded the timeout is left out.
    silences: VecDeque<u64>,
    /// The interval between the peer's last two messages, in milliseconds, even if it was left out of `silences`.
    last_silence: Option<u64>,
    /// The time at which the timer for this peer expires, by the server's local clock.
    deadline: u64,
    /// Whether an indirect probe of the peer has been requested.
    is_asked_for: bool,
    is_suspected: bool,
}

/// A server.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Node {
    rules: Rules,
    peers: BTreeMap<NodeId, Peer>,
    /// The time at which the server last detected that it had been paused, by its local clock.
    resumed_at: Option<u64>,
    /// Whether an operator has checked on the servers, which reveals their true state to the reader.
    pub has_looked: bool,
}

impl Node {
    /// Creates a server that hasn't started yet.
    pub(crate) fn new(rules: Rules) -> Self {
        Self { rules, peers: BTreeMap::new(), resumed_at: None, has_looked: false }
    }

    /// Returns the failure detection method that this server uses.
    pub(super) fn detector(&self) -> Detector {
        self.rules.detector
    }

    /// Returns the peers that this server suspects of having crashed.
    pub(crate) fn suspects(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.peers.iter().filter(|(_, peer)| peer.is_suspected).map(|(id, _)| *id)
    }

    /// Returns whether `id` is one of this server's peers. A server has no peers until it starts.
    pub(crate) fn knows(&self, id: NodeId) -> bool {
        self.peers.contains_key(&id)
    }

    /// Returns the local time of the last message from a peer. The time is reset when this server starts or resumes
    /// from a pause.
    pub(crate) fn heard_at(&self, id: NodeId) -> u64 {
        self.peers.get(&id).map_or(0, |peer| peer.heard_at)
    }

    /// Returns the length of the interval before a peer's last message, in milliseconds.
    pub(crate) fn last_silence(&self, id: NodeId) -> Option<u64> {
        self.peers.get(&id)?.last_silence
    }

    /// Returns the current timeout for a peer, in milliseconds.
    pub(crate) fn timeout_for(&self, id: NodeId) -> u64 {
        let silences = self.peers.get(&id).map(|peer| &peer.silences);
        match (self.rules.detector, silences) {
            (Detector::Phi, Some(silences)) if silences.len() >= WINDOW_MIN => phi_timeout(silences),
            _ => self.rules.timeout,
        }
    }

    fn wait_for(&mut self, id: NodeId, out: &mut Effects<Self>) {
        self.set_deadline(id, self.timeout_for(id), out);
    }

    fn set_deadline(&mut self, id: NodeId, delay: u64, out: &mut Effects<Self>) {
        let Some(peer) = self.peers.get_mut(&id) else { return };
        peer.deadline = out.clock() + delay;
        out.set_timer(Timer::Silence(id), delay..=delay);
    }

    /// Restarts the timeout for a peer after a local pause. A timer that fires late means that this server was paused,
    /// so the silence is no evidence that the peer failed. Cassandra likewise marks no node as down right after a local
    /// pause.
    fn restart_after_pause(&mut self, id: NodeId, out: &mut Effects<Self>) {
        let clock = out.clock();
        let Some(peer) = self.peers.get_mut(&id) else { return };
        let delay = clock - peer.deadline;
        peer.heard_at = clock;
        peer.is_asked_for = false;
        self.resumed_at = Some(clock);

        explain!(
            out,
            "notices that its timer for {id} fired {delay} ms late, concludes that it was itself paused, and restarts the timer"
        );
        self.wait_for(id, out);
    }

    /// Records that a peer is alive and how long it was silent, and restarts its timeout. With the rule `forgive`, it
    /// also clears a suspicion.
    fn hear(&mut self, id: NodeId, out: &mut Effects<Self>) {
        let clock = out.clock();
        let timeout = self.timeout_for(id);
        let Some(peer) = self.peers.get_mut(&id) else { return };

        let silence = clock.saturating_sub(peer.heard_at);
        peer.last_silence = Some(silence);
        // Skip intervals caused by an outage or a local pause, because they would distort the estimate of the normal
        // heartbeat interval.
        let has_just_resumed = self.resumed_at == Some(clock);
        if silence < timeout && !has_just_resumed {
            peer.silences.push_back(silence);
        }
        if peer.silences.len() > WINDOW {
            peer.silences.pop_front();
        }

        peer.heard_at = clock;
        peer.is_asked_for = false;
        if peer.is_suspected && self.rules.forgive {
            peer.is_suspected = false;
            explain!(routine, out, "hears from {id} again and stops suspecting it");
        }
        self.wait_for(id, out);
    }

    /// Suspects a silent peer, unless the timer fired late because this server was paused. With [`Detector::Ask`],
    /// the first timeout only requests an indirect probe.
    fn handle_timeout(&mut self, id: NodeId, out: &mut Effects<Self>) {
        let clock = out.clock();
        let Some(peer) = self.peers.get_mut(&id) else { return };
        if clock > peer.deadline {
            return self.restart_after_pause(id, out);
        }

        let silence = clock.saturating_sub(peer.heard_at);
        if self.rules.detector == Detector::Ask && !peer.is_asked_for {
            peer.is_asked_for = true;
            explain!(out, "has not heard from {id} for {silence} ms and requests an indirect probe");
            for relay in out.peers().filter(|&other| other != id) {
                out.send(relay, Message::Ask(id));
            }
            return self.set_deadline(id, PROBE_TIMEOUT, out);
        }

        if !peer.is_suspected {
            peer.is_suspected = true;
            explain!(out, "has not heard from {id} for {silence} ms and suspects that it has crashed");
        }
    }
}

/// Returns the length of silence at which the suspicion level phi reaches 8, in milliseconds. This is the mean interval
/// plus a fixed number of standard deviations, capped at `TIMEOUT_MAX`.
fn phi_timeout(silences: &VecDeque<u64>) -> u64 {
    let count = silences.len() as u64;
    let mean = silences.iter().sum::<u64>() / count;
    let variance = silences.iter().map(|silence| silence.abs_diff(mean).pow(2)).sum::<u64>() / count;
    (mean + variance.isqrt().max(DEVIATION_MIN) * PHI_8 / 100).min(TIMEOUT_MAX)
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    /// Asks an operator to inspect the machines.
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
                // A random first delay staggers the servers' heartbeats.
                out.set_timer(Timer::Beat, 1..=BEAT);
            }
            Event::Timeout(Timer::Beat) => {
                explain!(routine, out, "sends a heartbeat");
                for peer in out.peers() {
                    out.send(peer, Message::Beat);
                }
                out.set_timer(Timer::Beat, BEAT..=BEAT);
            }
            Event::Timeout(Timer::Silence(id)) => self.handle_timeout(id, out),
            Event::Command(()) => {
                explain!(out, "has an operator check on S2");
                self.has_looked = true;
            }
            Event::Receive { from, message } => {
                self.hear(from, out);
                match message {
                    Message::Beat => {}
                    Message::Ask(id) => out.send(id, Message::Ping(from)),
                    Message::Ping(requester) => out.send(from, Message::Pong(requester)),
                    Message::Pong(requester) => out.send(requester, Message::Alive(from)),
                    Message::Alive(id) => {
                        explain!(out, "learns from {from} that {id} is alive");
                        self.hear(id, out);
                    }
                }
            }
        }
    }
}
