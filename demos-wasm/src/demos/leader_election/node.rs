//! The three election algorithms. In each, a server has one timer and tracks which server it believes to be the leader.

use std::ops::RangeInclusive;

use crate::parts::store::{LeaseId, Store};
use crate::sim::{Effects, Event, NodeId, Process};
use crate::{choices, explain};

/// The time after which an unresponsive server is presumed dead, in milliseconds. It exceeds a round trip on a healthy
/// network.
const RESPONSE_TIMEOUT: RangeInclusive<u64> = 70..=80;
/// The time without a message from the leader after which a server starts an election.
const ELECTION_TIMEOUT: RangeInclusive<u64> = 250..=350;
/// The interval between a leader's heartbeats, and between requests to the store.
const HEARTBEAT_INTERVAL: RangeInclusive<u64> = 80..=100;
/// The duration of a lease.
const LEASE: u64 = 300;
/// The store key that names the leader. It is attached to a lease.
const KEY: &str = "leader";

choices! {
    /// The election algorithm.
    pub enum Algorithm {
        /// The highest-numbered server that responds wins (Garcia-Molina 1982).
        Bully = "bully",
        /// The highest number wins once it has traveled around a ring (Chang and Roberts 1979).
        Ring = "ring",
        /// The holder of a key in a store leads until its lease expires.
        Lease = "lease",
    }
}

/// A message between nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Message {
    /// Bully: asks whether a higher-numbered server is up.
    AreYouUp,
    /// Bully: the sender is up.
    Up,
    /// Bully: orders the receiver to stop, because the sender is about to lead.
    Halt,
    /// Bully: the sender is the leader.
    Leads,
    /// Ring: an election message with the highest candidate so far.
    Highest(NodeId),
    /// Ring: announces the elected leader.
    Elected(NodeId),
    /// Lease: acquires or renews the lease. Holds the time of the request, by the sender's clock.
    Acquire(u64),
    /// Lease: grants the lease with this ID. The first field echoes the time of the request, from which the holder
    /// counts the lease's duration.
    Granted(u64, LeaseId),
    /// Lease: rejects the request because the given server holds the lease.
    Taken(NodeId),
}

/// A node's role.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Role {
    /// The server follows a leader or is waiting for one.
    Follows,
    /// The server has started an election.
    Asks,
    /// The server has halted the lower-numbered servers and is about to lead.
    Halts,
    /// The server believes that it is the leader.
    Leads,
    /// The node is the store.
    Stores,
}

/// A server, or the store.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Node {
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
    /// On the store node, the stored data.
    pub store: Store,
}

/// The server that holds the leader key, and the ID of its lease.
pub fn holder(store: &Store) -> Option<(NodeId, LeaseId)> {
    let held = store.get(KEY)?;
    Some((NodeId::read(held.value.as_deref()?)?, held.lease?))
}

impl Node {
    /// Creates a node that hasn't started yet.
    pub fn new(algorithm: Algorithm, role: Role) -> Self {
        Self { algorithm, role, leader: None, lease: None, until: 0, store: Store::default() }
    }

    fn lead(&mut self, out: &Effects<Self>) {
        (self.role, self.leader) = (Role::Leads, Some(out.id()));
    }

    fn follow(&mut self, leader: Option<NodeId>, out: &mut Effects<Self>) {
        if self.role == Role::Leads {
            explain!(out, "steps down");
        }
        (self.role, self.leader) = (Role::Follows, leader);
        out.set_timer((), ELECTION_TIMEOUT);
    }

    fn bully(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        let id = out.id();
        match event {
            Event::Timeout(()) if self.role == Role::Leads => self.announce(out),
            Event::Timeout(()) if self.role == Role::Halts => {
                explain!(out, "has waited for the others to halt, and now becomes the leader");
                self.lead(out);
                self.announce(out);
            }
            Event::Start | Event::Command(()) | Event::Timeout(())
                if self.role != Role::Asks && out.peers().any(|peer| peer > id) =>
            {
                explain!(out, "starts an election by contacting the higher-numbered servers");
                (self.role, self.leader) = (Role::Asks, None);
                out.peers().filter(|&peer| peer > id).for_each(|peer| out.send(peer, Message::AreYouUp));
                out.set_timer((), RESPONSE_TIMEOUT);
            }
            Event::Start | Event::Command(()) | Event::Timeout(()) => {
                explain!(out, "finds no higher-numbered server and tells the lower-numbered ones to halt");
                (self.role, self.leader) = (Role::Halts, None);
                out.peers().filter(|&peer| peer < id).for_each(|peer| out.send(peer, Message::Halt));
                out.set_timer((), RESPONSE_TIMEOUT);
            }
            Event::Receive { from, message: Message::AreYouUp } => {
                out.send(from, Message::Up);
                if self.role == Role::Follows {
                    self.bully(Event::Command(()), out);
                }
            }
            Event::Receive { from, message: Message::Up } if self.role == Role::Asks => {
                explain!(routine, out, "defers to {from}, which has a higher number");
                self.follow(None, out);
            }
            Event::Receive { message: Message::Halt, .. } => self.follow(None, out),
            Event::Receive { from, message: Message::Leads } if from > id && Some(from) >= self.leader => {
                self.follow(Some(from), out);
            }
            Event::Receive { .. } => {}
        }
    }

    fn announce(&self, out: &mut Effects<Self>) {
        out.peers().for_each(|peer| out.send(peer, Message::Leads));
        out.set_timer((), HEARTBEAT_INTERVAL);
    }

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
            _ if self.role == Role::Leads => {
                out.send(next, Message::Elected(id));
                out.set_timer((), HEARTBEAT_INTERVAL);
            }
            _ => {
                explain!(out, "starts an election by sending its number around the ring");
                (self.role, self.leader) = (Role::Asks, None);
                out.send(next, Message::Highest(id));
                out.set_timer((), ELECTION_TIMEOUT);
            }
        }
    }

    fn hold(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        let clock = out.clock();
        match event {
            Event::Receive { message: Message::Granted(asked, lease), .. } if clock < asked + LEASE => {
                if self.role != Role::Leads {
                    explain!(out, "acquires lease {lease} and becomes leader");
                }
                self.lead(out);
                (self.lease, self.until) = (Some(lease), asked + LEASE);
                self.schedule_request(out);
            }
            Event::Receive { message: Message::Taken(holder), .. } => {
                (self.role, self.leader) = (Role::Follows, Some(holder));
            }
            Event::Receive { .. } => {}
            Event::Start | Event::Command(()) | Event::Timeout(()) => {
                if self.role == Role::Leads && clock >= self.until {
                    explain!(out, "sees on its own clock that its lease has expired and steps down");
                    (self.role, self.leader) = (Role::Follows, None);
                }
                let store = out.peers().last().unwrap_or(out.id());
                out.send(store, Message::Acquire(clock));
                self.schedule_request(out);
            }
        }
    }

    /// Sets the timer for the next request. A holder's timer fires no later than the end of its lease.
    fn schedule_request(&self, out: &mut Effects<Self>) {
        let left = if self.role == Role::Leads { self.until - out.clock() } else { LEASE };
        let wait = out.random(HEARTBEAT_INTERVAL).min(left);
        out.set_timer((), wait..=wait);
    }

    fn serve(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match (event, holder(&self.store)) {
            (Event::Receive { from, message: Message::Acquire(_) }, Some((leader, _))) if leader != from => {
                out.send(from, Message::Taken(leader));
            }
            (Event::Receive { from, message: Message::Acquire(asked) }, held) => {
                let lease = held.map_or_else(|| self.grant_lease(from, out), |(_, lease)| lease);
                out.send(from, Message::Granted(asked, lease));
                // The store starts the lease now, which is later than the start time that the holder uses.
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
            // The downtime is unknown, so restart the lease in full to avoid shortening it.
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
            Algorithm::Lease => self.hold(event, out),
        }
    }
}
