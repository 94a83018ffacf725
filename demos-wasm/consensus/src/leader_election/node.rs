//! The three election algorithms. In each, a server has one timer and tracks which server it believes to be the leader.

use std::ops::RangeInclusive;

use demos_engine::sim::{Effects, Event, NodeId, Process};
use demos_engine::{choices, explain};
use demos_parts::store::{LeaseId, Store};

/// The time after which an unresponsive server is presumed dead, in milliseconds. It exceeds a round trip on a healthy
/// network.
const RESPONSE_TIMEOUT: RangeInclusive<u64> = 70..=80;
/// The time without a message from the leader after which a server starts an election, in milliseconds.
const ELECTION_TIMEOUT: RangeInclusive<u64> = 250..=350;
/// The interval between a leader's heartbeats, and between a server's requests to the store, in milliseconds.
const HEARTBEAT_INTERVAL: RangeInclusive<u64> = 80..=100;
/// The duration of a lease, in milliseconds.
const LEASE: u64 = 300;
/// The key under which the store records the leader. The key is attached to a lease.
const KEY: &str = "leader";

choices! {
    /// The election algorithm.
    pub(crate) enum Algorithm {
        /// The highest-numbered server that responds wins (Garcia-Molina 1982).
        Bully = "bully",
        /// The highest-numbered server wins once its number has traveled all the way around the ring (Chang and Roberts
        /// 1979).
        Ring = "ring",
        /// The holder of a key in a store leads until its lease expires.
        Lease = "lease",
    }
}

/// A message between nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    /// In the bully algorithm, asks whether a higher-numbered server is up.
    AreYouUp,
    /// In the bully algorithm, replies that the sender is up.
    Up,
    /// In the bully algorithm, orders the receiver to stop, because the sender is about to become leader.
    Halt,
    /// In the bully algorithm, announces that the sender is the leader.
    Leads,
    /// In the ring algorithm, carries the highest-numbered candidate so far to the next server.
    Highest(NodeId),
    /// In the ring algorithm, announces the elected leader.
    Elected(NodeId),
    /// Asks the store to grant or renew the lease. The field is the time of the request, by the sender's clock.
    Acquire(u64),
    /// Grants the lease with the given ID. The first field echoes the time of the request, which the holder uses as the
    /// start of the lease.
    Granted(u64, LeaseId),
    /// Rejects a request for the lease because the given server holds it.
    Taken(NodeId),
}

/// A node's role.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Role {
    /// The server follows a leader or is waiting for one.
    Follows,
    /// The server has started an election.
    Asks,
    /// The server has halted the lower-numbered servers and is about to lead.
    Halts,
    /// The server believes that it is the leader.
    Leads,
    /// The node is the store that grants leases, and takes no part in elections.
    Stores,
}

/// A server, or the store.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Node {
    /// The election algorithm.
    pub algorithm: Algorithm,
    /// The node's current role.
    pub role: Role,
    /// The leader, as far as this node knows.
    pub leader: Option<NodeId>,
    /// The lease that this node held most recently.
    pub lease: Option<LeaseId>,
    /// The time at which this node's lease expires, by its local clock.
    until: u64,
    /// The key-value data, which only the store node uses.
    pub store: Store,
}

/// Returns the server that holds the leader key, and the ID of its lease.
pub(crate) fn holder(store: &Store) -> Option<(NodeId, LeaseId)> {
    let held = store.get(KEY)?;
    Some((NodeId::read(held.value.as_deref()?)?, held.lease?))
}

impl Node {
    /// Creates a node that hasn't started yet.
    pub(crate) fn new(algorithm: Algorithm, role: Role) -> Self {
        Self { algorithm, role, leader: None, lease: None, until: 0, store: Store::default() }
    }

    fn lead(&mut self, out: &Effects<Self>) {
        self.role = Role::Leads;
        self.leader = Some(out.id());
    }

    fn follow(&mut self, leader: Option<NodeId>, out: &mut Effects<Self>) {
        if self.role == Role::Leads {
            explain!(out, "steps down");
        }
        self.role = Role::Follows;
        self.leader = leader;
        out.set_timer((), ELECTION_TIMEOUT);
    }

    /// Handles an event in the bully algorithm. A candidate asks the higher servers (`Asks`), halts the lower ones
    /// if none replies (`Halts`), and then leads. Each phase ends with a timeout.
    fn bully(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        let id = out.id();
        match event {
            Event::Timeout(()) if self.role == Role::Leads => self.announce(out),
            Event::Timeout(()) if self.role == Role::Halts => {
                explain!(out, "has waited for the others to halt, and now becomes the leader");
                self.lead(out);
                self.announce(out);
            }

            // A server skips to the next arm if it has already asked the higher servers, or if there are none.
            Event::Start | Event::Command(()) | Event::Timeout(())
                if self.role != Role::Asks && out.peers().any(|peer| peer > id) =>
            {
                explain!(out, "starts an election by contacting the higher-numbered servers");
                self.role = Role::Asks;
                self.leader = None;
                for peer in out.peers().filter(|&peer| peer > id) {
                    out.send(peer, Message::AreYouUp);
                }
                out.set_timer((), RESPONSE_TIMEOUT);
            }
            Event::Start | Event::Command(()) | Event::Timeout(()) => {
                explain!(out, "finds no higher-numbered server and tells the lower-numbered ones to halt");
                self.role = Role::Halts;
                self.leader = None;
                for peer in out.peers().filter(|&peer| peer < id) {
                    out.send(peer, Message::Halt);
                }
                out.set_timer((), RESPONSE_TIMEOUT);
            }

            Event::Receive { from, message: Message::AreYouUp } => {
                out.send(from, Message::Up);
                if self.role == Role::Follows {
                    // The follower starts an election of its own.
                    self.bully(Event::Command(()), out);
                }
            }
            Event::Receive { from, message: Message::Up } if self.role == Role::Asks => {
                explain!(routine, out, "defers to {from}, which has a higher number");
                self.follow(None, out);
            }
            Event::Receive { message: Message::Halt, .. } => self.follow(None, out),
            // Follow a higher server, unless the known leader is higher still.
            Event::Receive { from, message: Message::Leads }
                if from > id && self.leader.is_none_or(|leader| from >= leader) =>
            {
                self.follow(Some(from), out);
            }
            Event::Receive { .. } => {}
        }
    }

    fn announce(&self, out: &mut Effects<Self>) {
        for peer in out.peers() {
            out.send(peer, Message::Leads);
        }
        out.set_timer((), HEARTBEAT_INTERVAL);
    }

    /// Handles an event in the ring algorithm. Each server forwards only candidates above itself, so only the
    /// highest number returns to its sender.
    fn ring(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        let id = out.id();
        let next = out.peers().find(|&peer| peer > id).unwrap_or(NodeId(0));

        match event {
            Event::Receive { message: Message::Highest(highest), .. } if highest > id => {
                self.role = Role::Asks;
                out.send(next, Message::Highest(highest));
            }
            Event::Receive { message: Message::Highest(highest), .. } if highest == id => {
                explain!(
                    out,
                    "receives its own number back, which proves that the number is the highest, and becomes leader"
                );
                self.lead(out);
                // Announce the result at once, as a leader does on each timeout.
                self.ring(Event::Timeout(()), out);
            }
            // Drop the lower candidate, because this server has already sent its own, higher number.
            Event::Receive { message: Message::Highest(_), .. } if self.role == Role::Asks => {}
            Event::Receive { message: Message::Elected(leader), .. } => {
                if leader != id {
                    self.follow(Some(leader), out);
                    out.send(next, Message::Elected(leader));
                }
            }

            // The remaining events are a start, a request, a timeout, and the arrival of a lower candidate.
            _ if self.role == Role::Leads => {
                out.send(next, Message::Elected(id));
                out.set_timer((), HEARTBEAT_INTERVAL);
            }
            _ => {
                explain!(out, "starts an election by sending its number around the ring");
                self.role = Role::Asks;
                self.leader = None;
                out.send(next, Message::Highest(id));
                out.set_timer((), ELECTION_TIMEOUT);
            }
        }
    }

    /// A server's part of the lease algorithm: it keeps asking the store to grant or renew the lease.
    fn lease_client(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        let clock = out.clock();
        match event {
            Event::Receive { message: Message::Granted(requested_at, lease), .. }
                if clock < requested_at + LEASE =>
            {
                if self.role != Role::Leads {
                    explain!(out, "acquires lease {lease} and becomes leader");
                }
                self.lead(out);
                self.lease = Some(lease);
                self.until = requested_at + LEASE;
                self.schedule_request(out);
            }
            Event::Receive { message: Message::Taken(holder), .. } => {
                self.role = Role::Follows;
                self.leader = Some(holder);
            }
            Event::Receive { .. } => {}

            Event::Start | Event::Command(()) | Event::Timeout(()) => {
                if self.role == Role::Leads && clock >= self.until {
                    explain!(out, "sees on its own clock that its lease has expired and steps down");
                    self.role = Role::Follows;
                    self.leader = None;
                }

                // The store is the last node.
                let store = out.peers().last().unwrap_or(out.id());
                out.send(store, Message::Acquire(clock));
                self.schedule_request(out);
            }
        }
    }

    /// Sets the timer for the next lease request. If this server holds the lease, the timer fires no later than the
    /// lease's expiry.
    fn schedule_request(&self, out: &mut Effects<Self>) {
        let left = if self.role == Role::Leads { self.until - out.clock() } else { LEASE };
        let wait = out.random(HEARTBEAT_INTERVAL).min(left);
        out.set_timer((), wait..=wait);
    }

    /// The store's part of the lease algorithm: it grants, renews, and expires the lease.
    fn serve(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match (event, holder(&self.store)) {
            (Event::Receive { from, message: Message::Acquire(_) }, Some((leader, _))) if leader != from => {
                out.send(from, Message::Taken(leader));
            }
            (Event::Receive { from, message: Message::Acquire(requested_at) }, held) => {
                let lease = match held {
                    Some((_, lease)) => lease,
                    None => self.grant_lease(from, out),
                };
                out.send(from, Message::Granted(requested_at, lease));
                // The store times the lease from now, whereas the holder times it from its request, so the lease
                // expires at the holder first.
                out.set_timer((), LEASE..=LEASE);
            }

            (Event::Timeout(()), Some((leader, lease))) => {
                explain!(
                    out,
                    "has received no renewal from {leader} for {LEASE} ms, so lease {lease} expires"
                );
                self.store.revoke(lease);
                out.persist(self.store.clone());
            }
            // The store doesn't know how long it was down, so it restarts the lease timer in full to avoid expiring the
            // lease early.
            (Event::Start, Some(_)) => out.set_timer((), LEASE..=LEASE),
            (Event::Start | Event::Timeout(()), None) | (Event::Command(()) | Event::Receive { .. }, _) => {}
        }
    }

    fn grant_lease(&mut self, to: NodeId, out: &mut Effects<Self>) -> LeaseId {
        let lease = self.store.grant();
        // A put with a newly granted lease can't fail.
        let _ = self.store.put(KEY, to, Some(lease));
        explain!(out, "grants lease {lease} to {to}");
        out.persist(self.store.clone());
        lease
    }
}

impl Process for Node {
    type Message = Message;
    type Timer = ();
    /// A request to start an election.
    type Command = ();
    type Reply = ();
    /// The store's data. Servers save nothing.
    type Disk = Store;
    const TIMERS: &'static [()] = &[()];

    fn disk(&self) -> Store {
        self.store.clone()
    }

    fn recover(&self, store: &Store) -> Self {
        let role = if self.role == Role::Stores { Role::Stores } else { Role::Follows };
        Self { store: store.clone(), ..Self::new(self.algorithm, role) }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match self.algorithm {
            _ if self.role == Role::Stores => self.serve(event, out),
            Algorithm::Bully => self.bully(event, out),
            Algorithm::Ring => self.ring(event, out),
            Algorithm::Lease => self.lease_client(event, out),
        }
    }
}
