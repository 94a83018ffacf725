//! Servers that replicate one price, and clients that read and write it.
//!
//! A server first reads the newest version from a majority, and then stores its result on a majority (Attiya, Bar-Noy
//! and Dolev, “Sharing Memory Robustly in Message-Passing Systems”, 1995). [`Alone`] determines a server's behavior
//! when no majority responds.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use demos_engine::sim::{Effects, Event, NodeId, Process};
use demos_engine::{choices, explain};

/// The time that a server waits for a majority, in milliseconds. It exceeds a round trip on a healthy network.
const QUORUM_TIMEOUT: RangeInclusive<u64> = 120..=120;

/// A price in euros.
pub(crate) type Price = u32;

/// The initial price.
pub(crate) const FIRST_PRICE: Price = 10;

/// A request ID: the client's ID and its request number, which starts at 1.
pub(crate) type Ticket = (NodeId, u32);

/// A price with its version. Later versions compare as greater.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Version {
    pub(super) round: u32,
    by: Ticket,
    /// The price.
    pub price: Price,
}

/// A client’s request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Ask {
    /// Reads the price.
    Price,
    /// Writes the price.
    Set(Price),
}

/// The response to a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Answer {
    /// The result of a read.
    Price(Price),
    /// Acknowledges a write.
    Done,
    /// The server rejected the request.
    Refused,
}

/// A message between nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    /// A client's request, with its number.
    Ask(u32, Ask),
    /// The response to the request with this number.
    Answer(u32, Answer),
    /// Requests the version that the receiver stores, in the read phase of a request.
    Which(Ticket),
    /// The response to `Which`, containing the version that the sender stores.
    Have(Ticket, Version),
    /// Asks the receiver to store a version, unless it has a newer one.
    Store(Ticket, Version),
    /// Acknowledges a `Store`.
    Stored(Ticket),
}

impl Message {
    /// The client whose request the message serves, given its sender and its receiver.
    pub(super) fn client(&self, from: NodeId, to: NodeId) -> NodeId {
        match *self {
            Self::Ask(..) => from,
            Self::Answer(..) => to,
            Self::Which(ticket) | Self::Have(ticket, _) | Self::Store(ticket, _) | Self::Stored(ticket) => {
                ticket.0
            }
        }
    }

    /// The price that the message carries, if any.
    pub(crate) fn price(&self) -> Option<Price> {
        match *self {
            Self::Ask(_, Ask::Set(price)) | Self::Answer(_, Answer::Price(price)) => Some(price),
            Self::Have(_, version) | Self::Store(_, version) => Some(version.price),
            _ => None,
        }
    }
}

/// A command that the reader or a scenario gives to a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Command {
    /// Makes a client send a request to its server.
    Ask(Ask),
    /// Makes a server that lacks a majority respond from its local copy.
    AnswerAlone,
    /// Makes a server that lacks a majority reject the pending request.
    Refuse,
}

choices! {
    /// A server's policy when no majority responds.
    pub(crate) enum Alone {
        /// The server keeps the client waiting.
        Waits = "waits",
        /// The server rejects the request.
        Refuses = "refuses",
        /// The server responds from its local copy.
        Answers = "answers",
    }
}

/// The settings that determine how servers trade consistency for availability.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Rules {
    /// Whether a server consults a majority before responding.
    pub majority: bool,
    /// The servers' policy when no majority responds.
    pub alone: Alone,
}

/// The server that a client uses: the server with the client's number, or the last server if there is no such server.
pub(crate) fn beside(client: NodeId, servers: u8) -> NodeId {
    NodeId((client.number() - 1).min(servers - 1))
}

/// The durable state, which survives a crash.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Disk {
    /// The latest price that the node knows.
    pub version: Version,
    /// Each client’s latest request number, for detecting duplicates.
    pub numbers: BTreeMap<NodeId, u32>,
}

/// A request in progress on a server.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Pending {
    /// The ID of the request: its client and request number.
    pub ticket: Ticket,
    ask: Ask,
    /// The version that each server returned in the read phase.
    found: BTreeMap<NodeId, Version>,
    /// The version to store, once the read phase is complete.
    version: Option<Version>,
    stored: BTreeSet<NodeId>,
    /// The number of times that the server has timed out waiting for a majority, saturating at 255.
    pub tries: u8,
}

impl Pending {
    /// The servers that have responded in the current phase.
    pub(super) fn responders(&self) -> Vec<NodeId> {
        if self.version.is_none() {
            self.found.keys().copied().collect()
        } else {
            self.stored.iter().copied().collect()
        }
    }
}

/// A server or a client.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Node {
    /// The settings that determine whether a server consults a majority, and what it does if no majority responds.
    pub rules: Rules,
    /// The node's durable state.
    pub disk: Disk,
    /// The request that a server is processing, if any. Always `None` on a client.
    pub pending: Option<Pending>,
    /// A client's latest request. Always `None` on a server.
    pub asked: Option<Ask>,
    /// The response to a client's latest request. `None` while the request is pending, and on a server.
    pub told: Option<Answer>,
}

impl Node {
    /// Creates a node in its initial state.
    pub(crate) fn new(rules: Rules) -> Self {
        let version = Version { round: 0, by: (NodeId(0), 0), price: FIRST_PRICE };
        let disk = Disk { version, numbers: BTreeMap::new() };
        Self { rules, disk, pending: None, asked: None, told: None }
    }

    /// Sends a client’s request to its server.
    fn ask(&mut self, ask: Ask, out: &mut Effects<Self>) {
        let number = self.disk.numbers.entry(out.id()).or_default();
        *number += 1;
        let message = Message::Ask(*number, ask);
        out.persist(self.disk.clone());
        self.asked = Some(ask);
        self.told = None;

        let server = beside(out.id(), out.roster().servers);
        match ask {
            Ask::Price => explain!(routine, out, "asks {server} for the price"),
            Ask::Set(price) => explain!(routine, out, "asks {server} to set the price to €{price}"),
        }
        out.send(server, message);
    }

    /// Starts to process a client's request, unless it is a duplicate or outdated.
    fn begin(&mut self, ticket: Ticket, ask: Ask, out: &mut Effects<Self>) {
        let (client, number) = ticket;
        let latest = self.disk.numbers.entry(client).or_default();
        if number <= *latest {
            return;
        }
        *latest = number;
        out.persist(self.disk.clone());

        self.pending = Some(Pending {
            ticket,
            ask,
            found: BTreeMap::new(),
            version: None,
            stored: BTreeSet::new(),
            tries: 0,
        });
        if self.rules.majority { self.broadcast_phase(out) } else { self.respond_alone(out) }
    }

    /// Broadcasts the message of the pending request's phase, `Which` or `Store`, and restarts the timeout.
    fn broadcast_phase(&self, out: &mut Effects<Self>) {
        let Some(Pending { ticket, version, .. }) = self.pending else { return };
        out.broadcast(&version.map_or(Message::Which(ticket), |version| Message::Store(ticket, version)));
        out.set_timer((), QUORUM_TIMEOUT);
    }

    /// Records the version that a server returned, and completes the read phase once a majority has responded.
    fn count_found(&mut self, from: NodeId, version: Version, out: &mut Effects<Self>) {
        let Some(pending) = &mut self.pending else { return };
        let is_in_read_phase = pending.version.is_none();
        let is_new = is_in_read_phase && pending.found.insert(from, version).is_none();
        if !is_new || pending.found.len() != out.majority() {
            return;
        }

        let newest = pending.found.values().copied().max().unwrap_or(version);
        let is_unanimous = pending.found.values().all(|&found| found == newest);
        let version = match pending.ask {
            Ask::Price if is_unanimous => {
                explain!(out, "finds that a majority agrees on €{}", newest.price);
                return self.respond(Answer::Price(newest.price), out);
            }
            // A read writes the newest version back, so that no later read returns an older version.
            Ask::Price => newest,
            Ask::Set(price) => Version { round: newest.round + 1, by: pending.ticket, price },
        };

        pending.version = Some(version);
        explain!(out, "now needs a majority again, this time to store €{}", version.price);
        self.broadcast_phase(out);
    }

    fn count_stored(&mut self, from: NodeId, out: &mut Effects<Self>) {
        let Some(pending) = &mut self.pending else { return };
        if pending.stored.insert(from) && pending.stored.len() == out.majority() {
            let price = pending.version.map_or(FIRST_PRICE, |version| version.price);
            let response = if pending.ask == Ask::Price { Answer::Price(price) } else { Answer::Done };
            self.respond(response, out);
        }
    }

    fn store(&mut self, version: Version, out: &mut Effects<Self>) {
        if version > self.disk.version {
            self.disk.version = version;
            out.persist(self.disk.clone());
        }
    }

    /// Handles a timeout, which forces the choice between consistency and availability (Brewer, “CAP Twelve Years
    /// Later”, 2012).
    fn time_out(&mut self, out: &mut Effects<Self>) {
        let Some(pending) = &mut self.pending else { return };
        let client = pending.ticket.0;
        pending.tries = pending.tries.saturating_add(1);

        match self.rules.alone {
            Alone::Waits => {
                if pending.tries == 1 {
                    explain!(out, "can’t reach a majority and keeps {client} waiting");
                } else {
                    explain!(routine, out, "still can’t reach a majority and retries");
                }
                self.broadcast_phase(out);
            }
            Alone::Refuses => self.refuse(out),
            Alone::Answers => {
                explain!(out, "can’t reach a majority");
                self.respond_alone(out);
            }
        }
    }

    fn refuse(&mut self, out: &mut Effects<Self>) {
        explain!(out, "can’t reach a majority and rejects the request");
        self.respond(Answer::Refused, out);
    }

    /// Responds to the pending request without a majority. A read returns the local copy. A write is stored locally
    /// and sent to the peers, without waiting for their acknowledgments.
    fn respond_alone(&mut self, out: &mut Effects<Self>) {
        let Some(Pending { ticket, ask, .. }) = self.pending else { return };
        explain!(out, "responds to {} from its local copy", ticket.0);
        let Ask::Set(price) = ask else {
            return self.respond(Answer::Price(self.disk.version.price), out);
        };

        // The write is already stored here if the request timed out in its store phase.
        if self.disk.version.by != ticket {
            self.store(Version { round: self.disk.version.round + 1, by: ticket, price }, out);
        }
        for peer in out.peers() {
            out.send(peer, Message::Store(ticket, self.disk.version));
        }
        self.respond(Answer::Done, out);
    }

    fn respond(&mut self, response: Answer, out: &mut Effects<Self>) {
        if let Some(Pending { ticket: (client, number), .. }) = self.pending.take() {
            out.cancel_timer(());
            out.send(client, Message::Answer(number, response));
        }
    }

    /// Handles a response on a client, which accepts only the first response to its latest request.
    fn handle_response(&mut self, number: u32, response: Answer, out: &mut Effects<Self>) {
        if self.told.is_some() || self.disk.numbers.get(&out.id()) != Some(&number) {
            return;
        }

        match response {
            Answer::Price(price) => explain!(out, "reads €{price}"),
            Answer::Done => explain!(out, "receives the acknowledgment for the write"),
            Answer::Refused => explain!(out, "receives an error"),
        }
        self.told = Some(response);
        out.reply(response);
    }
}

impl Process for Node {
    type Message = Message;
    /// The only timer is the timeout for responses from a majority.
    type Timer = ();
    type Command = Command;
    type Reply = Answer;
    type Disk = Disk;
    const TIMERS: &'static [()] = &[()];

    fn disk(&self) -> Disk {
        self.disk.clone()
    }

    fn recover(&self, disk: &Disk) -> Self {
        Self { disk: disk.clone(), ..Self::new(self.rules) }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        let current = self.pending.as_ref().map(|pending| pending.ticket);
        match event {
            // A client starts by reading the price.
            Event::Start if out.id().is_client() => self.ask(Ask::Price, out),
            Event::Start => {}
            Event::Command(Command::Ask(ask)) => self.ask(ask, out),
            Event::Command(Command::AnswerAlone) => self.respond_alone(out),
            Event::Command(Command::Refuse) => self.refuse(out),
            Event::Timeout(()) => self.time_out(out),
            Event::Receive { from, message } => match message {
                Message::Ask(number, ask) => self.begin((from, number), ask, out),
                Message::Answer(number, response) => self.handle_response(number, response, out),
                Message::Which(ticket) => out.send(from, Message::Have(ticket, self.disk.version)),
                Message::Store(ticket, version) => {
                    self.store(version, out);
                    out.send(from, Message::Stored(ticket));
                }
                Message::Have(ticket, version) if Some(ticket) == current => {
                    self.count_found(from, version, out);
                }
                Message::Stored(ticket) if Some(ticket) == current => self.count_stored(from, out),
                // Ignore responses to a request that is no longer pending.
                Message::Have(..) | Message::Stored(_) => {}
            },
        }
    }
}
