//! The protocol: a lock service, a file, and tills that write into it while they have the lock.

use std::mem;
use std::ops::RangeInclusive;

use crate::explain;
use crate::parts::store::{LeaseId, Revision, Store};
use crate::sim::{Effects, Event, NodeId, Process};

/// Who gives the lock.
pub const LOCK: NodeId = NodeId(0);
/// Who keeps the orders.
pub const FILE: NodeId = NodeId(1);
/// The lock's key in the store.
const KEY: &str = "lock";

/// How long somebody has the lock, in milliseconds, as all times here.
pub(super) const LEASE: u64 = 300;
/// How long a till waits for the next customer.
const REST: RangeInclusive<u64> = 100..=500;
/// How long it waits for an answer, and for the lock.
const PATIENCE: RangeInclusive<u64> = 90..=140;
/// How long it takes to add an order to what it has read.
const ADDING: RangeInclusive<u64> = 50..=90;
/// What passes between a look at the clock and the write: some lines of a program.
const SENDING: RangeInclusive<u64> = 5..=15;

/// An order in the file. The number that its till had the lock with tells it from all others.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Order {
    /// Which till took it.
    pub till: NodeId,
    /// With which token.
    pub token: Revision,
}

/// What nodes say to each other.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Message {
    /// May I have the lock? Asked at this time by the till’s own clock.
    Acquire(u64),
    /// It is yours from the time when you asked, with this token.
    Granted(u64, Revision),
    /// Somebody has it.
    Taken,
    /// I don’t need it any more.
    Release(Revision),
    /// What is in the file?
    Read(Revision),
    /// That is in the file.
    Contents(Revision, Vec<Order>),
    /// Put this in place of what is in the file.
    Write(Revision, Vec<Order>),
    /// That is done.
    Written(Revision),
    /// Not with this token: the file has seen a higher one.
    Refused(Revision),
}

/// Rules that can be taken away, to see what each is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Rules {
    /// The file refuses a token that is lower than one it has seen.
    pub fencing: bool,
    /// It has seen the tokens of those who read, too.
    pub reads: bool,
    /// The lock service remembers on its disk which tokens it has given.
    pub durable: bool,
    /// A till looks at its clock right before it writes.
    pub looks: bool,
}

/// What a till is doing.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Phase {
    /// It waits for a customer.
    Rests,
    /// It wants the lock.
    Asks,
    /// It has the lock, and waits for what is in the file.
    Reads,
    /// It adds an order to what it has read.
    Adds(Vec<Order>),
    /// It is about to send that.
    Sends(Vec<Order>),
    /// It has sent it, and waits for an answer.
    Waits,
}

/// What each kind of node has in its memory.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Node {
    /// The lock service.
    Lock(Rules, Store),
    /// The file.
    File(Rules, File),
    /// A till.
    Till(Rules, Till),
}

/// The file of orders.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct File {
    /// What is in it.
    pub orders: Vec<Order>,
    /// What was in it until the last write.
    pub lost: Vec<Order>,
    /// The highest token that it has seen.
    pub seen: Revision,
}

/// A till.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Till {
    /// What it is doing.
    pub phase: Phase,
    /// The token that it had the lock with last. It is on its disk, so that none is used twice.
    pub token: Revision,
    /// When its lease is over, by its own clock.
    until: u64,
}

impl Rules {
    /// The phrase ` with token 2`, or nothing while fencing is off and tokens play no part.
    pub(super) fn with_token(self, token: impl std::fmt::Display) -> String {
        if self.fencing { format!(" with token {token}") } else { String::new() }
    }
}

impl Till {
    /// One that has never run.
    pub fn new(token: Revision) -> Self {
        Self { phase: Phase::Rests, token, until: 0 }
    }

    /// Whether it believes that it has the lock.
    pub fn believes(&self) -> bool {
        !matches!(self.phase, Phase::Rests | Phase::Asks)
    }

    fn ask(&mut self, out: &mut Effects<Node>) {
        explain!(routine, out, "has an order to save and requests the lock");
        self.phase = Phase::Asks;
        out.send(LOCK, Message::Acquire(out.clock()));
        out.set_timer(Timer::Work, PATIENCE);
    }

    fn step(&mut self, rules: Rules, event: Event<Node>, out: &mut Effects<Node>) {
        let (clock, token) = (out.clock(), self.token);
        match event {
            Event::Start => out.set_timer(Timer::Work, REST),
            Event::Command(()) if self.phase == Phase::Rests => {
                self.ask(out);
            }
            Event::Command(()) => {}
            Event::Timeout(_) => match mem::replace(&mut self.phase, Phase::Waits) {
                Phase::Adds(_) if rules.looks && clock >= self.until => {
                    explain!(
                        out,
                        "checks its clock, finds that its lease has expired, and abandons the write"
                    );
                    self.ask(out);
                }
                Phase::Adds(orders) => {
                    if rules.looks {
                        let left = self.until - clock;
                        explain!(
                            out,
                            "checks its clock, finds {left} ms left on its lease, and decides to write"
                        );
                    } else {
                        explain!(routine, out, "has added its order and is about to write");
                    }
                    self.phase = Phase::Sends(orders);
                    out.set_timer(Timer::Work, SENDING);
                }
                Phase::Sends(orders) => {
                    explain!(routine, out, "writes the order file{}", rules.with_token(token));
                    out.send(FILE, Message::Write(token, orders));
                    out.set_timer(Timer::Work, PATIENCE);
                }
                Phase::Rests | Phase::Asks | Phase::Reads | Phase::Waits => self.ask(out),
            },
            Event::Receive { message, .. } => self.hear(rules, message, out),
        }
    }

    fn hear(&mut self, rules: Rules, message: Message, out: &mut Effects<Node>) {
        match message {
            Message::Granted(asked, token) if self.phase == Phase::Asks && token > self.token => {
                explain!(out, "acquires the lock{} and reads the order file", rules.with_token(token));
                *self = Self { phase: Phase::Reads, token, until: asked + LEASE };
                out.persist(Disk::Till(token));
                out.send(FILE, Message::Read(token));
                out.set_timer(Timer::Work, PATIENCE);
            }
            Message::Contents(token, mut orders) if self.phase == Phase::Reads && token == self.token => {
                explain!(routine, out, "has read the file and adds an order to its copy");
                orders.push(Order { till: out.id(), token });
                self.phase = Phase::Adds(orders);
                out.set_timer(Timer::Work, ADDING);
            }
            Message::Written(token) | Message::Refused(token)
                if self.phase == Phase::Waits && token == self.token =>
            {
                if message == Message::Refused(token) {
                    explain!(out, "learns that its token is stale and that its order was not saved");
                }
                self.phase = Phase::Rests;
                out.send(LOCK, Message::Release(token));
                out.set_timer(Timer::Work, REST);
            }
            // Answers that it no longer waits for, and what tills aren’t asked.
            _ => {}
        }
    }
}

impl File {
    fn step(&mut self, rules: Rules, event: Event<Node>, out: &mut Effects<Node>) {
        let Event::Receive { from, message } = event else { return };
        match message {
            Message::Read(token) => {
                if rules.reads && token > self.seen {
                    self.seen = token;
                    out.persist(Disk::File(self.clone()));
                }
                out.send(from, Message::Contents(token, self.orders.clone()));
            }
            Message::Write(token, _) if rules.fencing && token < self.seen => {
                explain!(out, "rejects the write from {from}: token {token} is lower than {}", self.seen);
                out.send(from, Message::Refused(token));
            }
            Message::Write(token, orders) => {
                self.lost = self.orders.iter().filter(|order| !orders.contains(order)).copied().collect();
                match self.lost.first() {
                    Some(Order { till, .. }) => {
                        explain!(out, "accepts the write from {from}, which overwrites an order from {till}")
                    }
                    None => explain!(routine, out, "saves the order from {from}"),
                }
                self.orders = orders;
                self.seen = self.seen.max(token);
                out.persist(Disk::File(self.clone()));
                out.send(from, Message::Written(token));
            }
            _ => {}
        }
    }
}

/// Who has the lock: since which revision, which is the token, and for how long.
pub fn holder(store: &Store) -> Option<(&str, Revision, LeaseId)> {
    let held = store.get(KEY)?;
    Some((held.value.as_deref()?, held.created, held.lease?))
}

fn serve(store: &mut Store, rules: Rules, event: Event<Node>, out: &mut Effects<Node>) {
    let save = |store: &Store, out: &mut Effects<Node>| {
        let disk = Disk::Lock(store.clone());
        if rules.durable { out.persist(disk) } else { out.write(disk) }
    };
    let held = holder(store).map(|(till, token, lease)| (till.to_owned(), token, lease));
    match (event, held) {
        (Event::Receive { from, message: Message::Acquire(asked) }, None) => {
            let lease = store.grant();
            let Ok(token) = store.put(KEY, from, Some(lease)) else { return };
            save(store, out);
            explain!(out, "grants {from} the lock{} for {LEASE} ms", rules.with_token(token));
            out.send(from, Message::Granted(asked, token));
            out.set_timer(Timer::Lease, LEASE..=LEASE);
        }
        (Event::Receive { from, message: Message::Acquire(_) }, Some((till, ..))) => {
            explain!(routine, out, "refuses the request from {from}, because {till} holds the lock");
            out.send(from, Message::Taken);
        }
        (Event::Receive { message: Message::Release(given), .. }, Some((_, token, lease)))
            if given == token =>
        {
            explain!(routine, out, "releases the lock");
            store.revoke(lease);
            save(store, out);
            out.cancel_timer(Timer::Lease);
        }
        (Event::Timeout(_), Some((till, _, lease))) => {
            explain!(out, "frees the lock, because {till}’s lease has expired");
            store.revoke(lease);
            save(store, out);
        }
        // It doesn’t know how long it was away: nobody’s lease may be shorter for that.
        (Event::Start, Some(_)) => out.set_timer(Timer::Lease, LEASE..=LEASE),
        _ => {}
    }
}

/// What nodes wait for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A till goes on with its work, or asks again.
    Work,
    /// The lock service takes the lock back.
    Lease,
}

/// What each kind of node has on its disk.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Disk {
    /// The lock service: everything.
    Lock(Store),
    /// The file: everything.
    File(File),
    /// A till: the token that it had last.
    Till(Revision),
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    /// Write an order down.
    type Command = ();
    type Reply = ();
    type Disk = Disk;
    const TIMERS: &'static [Timer] = &[Timer::Work, Timer::Lease];

    fn disk(&self) -> Disk {
        match self {
            Self::Lock(_, store) => Disk::Lock(store.clone()),
            Self::File(_, file) => Disk::File(file.clone()),
            Self::Till(_, till) => Disk::Till(till.token),
        }
    }

    fn recover(&self, disk: &Disk) -> Self {
        let (Self::Lock(rules, _) | Self::File(rules, _) | Self::Till(rules, _)) = self;
        match disk {
            Disk::Lock(store) => Self::Lock(*rules, store.clone()),
            Disk::File(file) => Self::File(*rules, file.clone()),
            Disk::Till(token) => Self::Till(*rules, Till::new(*token)),
        }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match self {
            Self::Lock(rules, store) => serve(store, *rules, event, out),
            Self::File(rules, file) => file.step(*rules, event, out),
            Self::Till(rules, till) => till.step(*rules, event, out),
        }
    }
}
