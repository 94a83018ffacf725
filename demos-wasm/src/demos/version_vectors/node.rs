//! Servers that keep one cart between them, and clients that read and write it, as [`Process`]es.
//!
//! A server takes reads and writes of any client, at any time, whoever else is reachable: what Dynamo was made for. It tells
//! the others of each write at once, and all it has every now and then (anti-entropy), so that what is lost or late on the way
//! comes by another. A client remembers what it has read, and sends that along with its writes.

use std::collections::{BTreeMap, BTreeSet};

use super::ghost::Mark;
use super::mechanism::{self, Cart, Item, Mechanism, Put, Siblings, Version, WriteId};
use super::vector::VersionVector;
use crate::explain;
use crate::sim::{Effects, Event, NodeId, Process};

/// Time between two rounds of anti-entropy, in milliseconds.
const GOSSIP_EVERY: std::ops::RangeInclusive<u64> = 400..=600;

/// What nodes say to each other.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Message {
    /// A client wants to read.
    Get,
    /// What the server has.
    Got(Siblings),
    /// A client writes.
    Put(Put),
    /// The write is on the server's disk.
    Stored(WriteId),
    /// The server has taken a later write of that client, and this one comes too late.
    Overtaken(WriteId),
    /// A server tells another all it has.
    Sync(Siblings),
}

/// What is done to the cart: by a client, but for [`Deed::Prune`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Deed {
    /// Reads it.
    Read,
    /// Puts the item into what it has read, siblings merged, and writes that.
    Add(Item),
    /// Takes the item out of what it has read, siblings merged, and writes that.
    Remove(Item),
    /// Writes what it has read, siblings merged into one: reconciliation (Dynamo §4.4).
    Merge,
    /// Writes a cart with only this item, without a context: as one who has never read.
    AddBlindly(Item),
    /// Forgets what it has read: a cookie is lost. Its number of writes it keeps.
    Forget,
    /// Asked of a server: of every vector it forgets the entry whose write is longest ago, but for the last (Dynamo §4.4, where
    /// a vector of more than ten entries is pruned).
    Prune,
}

/// What a person asks a client, or a server, to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Command {
    /// What to do.
    pub deed: Deed,
    /// Through which server, or of which.
    pub server: NodeId,
    /// What the ghost state will know the write by, if it is one.
    pub mark: Mark,
}

/// What a server keeps. All of it is on its disk before anybody hears of it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Server {
    /// The cart.
    pub siblings: Siblings,
    /// By client, the number of the latest write taken, so that a message that comes twice isn't a second write.
    pub taken: BTreeMap<NodeId, u32>,
}

/// What a client keeps. All of it survives a crash, as a cookie does.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Client {
    /// The cart that it shows: the versions that it last read, or its own write since then.
    pub view: Siblings,
    /// How many writes it has made.
    pub writes: u32,
}

/// What a node is and keeps.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum State {
    /// Keeps the cart.
    Server(Server),
    /// Uses it.
    Client(Client),
}

impl State {
    /// The versions it has: stored, or as last read.
    pub fn siblings(&self) -> &Siblings {
        match self {
            Self::Server(server) => &server.siblings,
            Self::Client(client) => &client.view,
        }
    }
}

/// A server or a client.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Node {
    /// How versions are told apart.
    pub mechanism: Mechanism,
    /// What it keeps.
    pub state: State,
}

impl Process for Node {
    type Message = Message;
    /// A server tells the others all it has.
    type Timer = ();
    type Command = Command;
    type Reply = ();
    type Disk = State;

    const TIMERS: &'static [()] = &[()];

    fn disk(&self) -> State {
        self.state.clone()
    }

    fn recover(&self, disk: &State) -> Self {
        Self { state: disk.clone(), ..*self }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        let mechanism = self.mechanism;
        match (&mut self.state, event) {
            (State::Server(server), Event::Start) => {
                match server.siblings.versions.len() {
                    0 => explain!(routine, out, "starts with an empty cart"),
                    _ => explain!(out, "restarts with {}", server.siblings),
                }
                out.set_timer((), GOSSIP_EVERY);
            }
            (State::Server(server), Event::Timeout(())) => {
                explain!(routine, out, "sends its versions to the other servers (anti-entropy)");
                out.set_timer((), GOSSIP_EVERY);
                server.tell_the_others(out);
            }
            (State::Server(server), Event::Receive { from, message }) => match message {
                Message::Get => {
                    explain!(routine, out, "replies to {from} with {}", server.siblings);
                    out.send(from, Message::Got(server.siblings.clone()));
                }
                Message::Put(put) => server.take(put, mechanism, out),
                Message::Sync(theirs) => server.join(from, &theirs, mechanism, out),
                // These go to clients.
                Message::Got(_) | Message::Stored(_) | Message::Overtaken(_) => {}
            },
            (State::Server(server), Event::Command(command)) => {
                if command.deed == Deed::Prune {
                    server.prune(out);
                }
            }
            // Who opens the shop sees the cart, through a server that is near.
            (State::Client(client), Event::Start) => {
                match client.view.versions.len() {
                    0 => explain!(routine, out, "opens the shop and requests the cart"),
                    _ => explain!(out, "restarts and requests the cart"),
                }
                let servers = out.roster().servers.max(1);
                out.send(NodeId((out.id().number() - 1) % servers), Message::Get);
            }
            (State::Client(client), Event::Receive { message, .. }) => client.hear(message, mechanism, out),
            (State::Client(client), Event::Command(command)) => client.act(command, mechanism, out),
            // Clients have no timers.
            (State::Client(_), Event::Timeout(())) => {}
        }
    }
}

impl Server {
    fn save(&self, out: &mut Effects<Node>) {
        out.persist(State::Server(self.clone()));
    }

    fn tell_the_others(&self, out: &mut Effects<Node>) {
        for peer in out.peers() {
            out.send(peer, Message::Sync(self.siblings.clone()));
        }
    }

    /// Takes a client's write in, unless it has had it or a later one.
    fn take(&mut self, put: Put, mechanism: Mechanism, out: &mut Effects<Node>) {
        let write = put.write;
        let latest = self.taken.entry(write.client).or_default();
        if write.number < *latest {
            explain!(out, "rejects {write} because it has already stored a later write from that device");
            return out.send(write.client, Message::Overtaken(write));
        }
        if write.number == *latest {
            explain!(routine, out, "ignores a duplicate of {write}");
            return out.send(write.client, Message::Stored(write));
        }
        *latest = write.number;
        let before = self.siblings.clone();
        mechanism.put(&mut self.siblings, out.id(), put);
        let gone = before.versions.iter().filter(|old| !self.siblings.has(old.write)).count();
        match (gone, self.siblings.versions.len()) {
            (0, 1) => explain!(out, "stores {write}"),
            (0, _) => explain!(out, "stores {write} as a sibling and now has {}", self.siblings.count()),
            (gone, _) => {
                let gone = mechanism::count(gone);
                explain!(out, "replaces {gone} with {write} and now has {}", self.siblings.count());
            }
        }
        self.save(out);
        out.send(write.client, Message::Stored(write));
        self.tell_the_others(out);
    }

    /// Joins what another server has to its own.
    fn join(&mut self, from: NodeId, theirs: &Siblings, mechanism: Mechanism, out: &mut Effects<Node>) {
        let joined = mechanism.sync(&self.siblings, theirs);
        if joined == self.siblings {
            return explain!(routine, out, "receives no new versions from {from}");
        }
        self.siblings = joined;
        explain!(out, "syncs with {from} and now has {}", self.siblings);
        self.save(out);
    }

    fn prune(&mut self, out: &mut Effects<Node>) {
        for version in &mut self.siblings.versions {
            version.past.prune(version.past.len().saturating_sub(1).max(1));
        }
        explain!(out, "prunes the oldest entry from every vector that has more than one entry");
        self.save(out);
    }
}

impl Client {
    fn save(&self, out: &mut Effects<Node>) {
        out.persist(State::Client(self.clone()));
    }

    fn hear(&mut self, message: Message, mechanism: Mechanism, out: &mut Effects<Node>) {
        match message {
            Message::Got(siblings) => {
                // Its own entry stands for all its writes, so with entries per client it may not lose sight of one
                // ("read your writes"). With entries per server the context is what was read, and no more.
                self.view = if mechanism.is_counted_by_clients() {
                    mechanism.sync(&self.view, &siblings)
                } else {
                    siblings
                };
                match self.view.versions.len() {
                    0 | 1 => explain!(routine, out, "reads {}", self.view),
                    _ => explain!(out, "reads {}", self.view),
                }
                self.save(out);
            }
            Message::Stored(write) => {
                explain!(routine, out, "receives the acknowledgment for write {}", write.number);
            }
            Message::Overtaken(write) => {
                explain!(
                    out,
                    "learns that write {} was rejected because a later write arrived first",
                    write.number
                );
            }
            // These go to servers.
            Message::Get | Message::Put(_) | Message::Sync(_) => {}
        }
    }

    fn act(&mut self, command: Command, mechanism: Mechanism, out: &mut Effects<Node>) {
        let Command { deed, server, mark } = command;
        let (mut cart, mut context) = (self.view.union(), self.view.context());
        let merged = match self.view.versions.len() {
            0 | 1 => String::new(),
            more => format!(" after merging {more} siblings"),
        };
        match deed {
            Deed::Read => {
                explain!(out, "requests the cart from {server}");
                return out.send(server, Message::Get);
            }
            Deed::Forget => {
                explain!(out, "loses its copy of the cart and the context of its last read");
                self.view = Siblings::default();
                return self.save(out);
            }
            // This is asked of servers.
            Deed::Prune => return,
            Deed::Merge => explain!(out, "writes the cart back to {server}{merged}"),
            Deed::Add(item) => {
                cart.0.insert(item);
                explain!(out, "adds {} via {server}{merged}", item.told());
            }
            Deed::Remove(item) => {
                cart.0.remove(&item);
                explain!(out, "removes {} via {server}{merged}", item.told());
            }
            Deed::AddBlindly(item) => {
                (cart, context) = (Cart(BTreeSet::from([item])), VersionVector::default());
                explain!(
                    out,
                    "sends {server} a blind write: a cart that contains only {item}, with no context"
                );
            }
        }
        self.writes += 1;
        let write = WriteId { client: out.id(), number: self.writes };
        let put = Put { write, mark, cart, context, stamp: out.clock() };
        if mechanism.is_counted_by_clients() {
            // It knows the version that the write will make, and has therefore seen it.
            if !matches!(deed, Deed::AddBlindly(_)) {
                // The write replaces everything that was read, even if its pruned vector no longer says so.
                self.view = Siblings::default();
            }
            mechanism.put(&mut self.view, out.id(), put.clone());
        } else {
            // Only the server can number the write, so the context stays that of the last read.
            let own = Version { write, mark, cart: put.cart.clone(), dot: None, past: put.context.clone() };
            self.view = Siblings { versions: vec![own], shared: VersionVector::default() };
        }
        self.save(out);
        out.send(server, Message::Put(put));
    }
}
