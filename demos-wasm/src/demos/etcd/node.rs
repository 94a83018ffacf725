//! The protocol: a store, a shop that watches it, and two desks that change prices in it.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use crate::explain;
use crate::parts::store::{Condition, LeaseId, Revision, Store, Version, Write};
use crate::sim::{Effects, Event, NodeId, Process};

/// Who keeps everything.
pub const STORE: NodeId = NodeId(0);
/// Who watches.
pub const SHOP: NodeId = NodeId(1);
/// Who changes prices.
pub const DESKS: [NodeId; 2] = [NodeId(2), NodeId(3)];
/// The key of the price.
pub const PRICE: &str = "price";

/// After how many milliseconds without an answer somebody asks again.
const PATIENCE: RangeInclusive<u64> = 250..=350;
/// How often a desk that is open says so, in milliseconds.
const BEAT: RangeInclusive<u64> = 150..=180;
/// How long its key stays without that, in milliseconds.
const LEASE: u64 = 500;

/// What nodes say to each other.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Message {
    /// What is the price?
    Get,
    /// That is the price, since this revision.
    Price(u32, Revision),
    /// Set it to this, if it hasn’t changed since that revision.
    Set(u32, Revision),
    /// Whether that was done.
    Answer(bool, Revision),
    /// I am open, and shall be there for as long as I say so.
    Open,
    /// Your key is there, for as long as this lease.
    Opened(LeaseId),
    /// I am still here.
    Alive(LeaseId),
    /// That lease is over, and your key is gone.
    Expired(LeaseId),
    /// What is there?
    List,
    /// All keys as of this revision.
    All(Vec<Version>, Revision),
    /// Tell me what happens from this revision on. [`Revision::NONE`]: from now on.
    Watch(Revision),
    /// That has happened since the revision that was asked for, up to this one.
    News(Revision, Vec<Version>, Revision),
    /// Nobody can tell any more what happened since the revision that was asked for.
    Compacted(Revision),
}

/// What is asked of nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Command {
    /// A desk raises the price by 1.
    Raise,
    /// A desk opens.
    Open,
    /// The store forgets its past.
    Compact,
}

/// Rules that can be taken away, to see what each is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Rules {
    /// The price is set only if it is still the one that was read.
    pub compare: bool,
    /// Who has heard nothing for a while asks from the revision after the last that it knows.
    pub resume: bool,
    /// Who asks for a past that is gone is told so.
    pub told: bool,
    /// A desk’s key goes with its lease.
    pub attach: bool,
}

/// What each kind of node has in its memory.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Node {
    /// The store.
    Server(Rules, Server),
    /// The shop.
    Shop(Rules, Shop),
    /// A desk.
    Desk(Desk),
}

impl Node {
    /// The store, if it is that.
    pub fn server(&self) -> Option<&Server> {
        if let Self::Server(_, server) = self { Some(server) } else { None }
    }

    /// The shop, if it is that.
    pub fn shop(&self) -> Option<&Shop> {
        if let Self::Shop(_, shop) = self { Some(shop) } else { None }
    }

    /// The desk, if it is one.
    pub fn desk(&self) -> Option<&Desk> {
        if let Self::Desk(desk) = self { Some(desk) } else { None }
    }
}

/// The store, and who is connected to it.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Server {
    /// All keys, and their past.
    pub store: Store,
    /// The leases of desks that are open.
    pub leases: BTreeMap<NodeId, LeaseId>,
    /// From where the shop wants to hear of changes; none while it hasn’t asked.
    watch: Option<Revision>,
}

/// The shop.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Shop {
    /// All that it was told, oldest first.
    pub heard: Vec<Version>,
    /// The first revision that it knows nothing of; [`Revision::NONE`] while it knows nothing at all.
    pub next: Revision,
    /// From where it has asked last.
    pub(super) asked: Revision,
}

/// A desk.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Desk {
    /// What it does about the price.
    pub raise: Raise,
    /// Whether it is open, as far as it knows.
    pub is_open: bool,
    /// The lease of its key.
    lease: Option<LeaseId>,
}

/// How far a desk is with raising the price.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum Raise {
    /// It doesn’t want to.
    #[default]
    Idle,
    /// It has asked for the price.
    Reads,
    /// It has read the price of this revision, and asked for a higher one.
    Writes(Revision),
}

/// The key of a desk that is open.
pub fn key_of(desk: NodeId) -> String {
    format!("open/{desk}")
}

/// A price among versions: the latest, and its revision.
pub fn price(versions: &[Version]) -> Option<(u32, Revision)> {
    let latest = versions.iter().rev().find(|version| version.key == PRICE)?;
    Some((latest.value.as_ref()?.parse().ok()?, latest.revision))
}

impl Server {
    /// One with these keys, that nobody has asked for anything.
    pub fn new(store: Store) -> Self {
        Self { store, leases: BTreeMap::new(), watch: None }
    }

    /// Who watches is forgotten: the shop asks again.
    fn disk(&self) -> Disk {
        Disk::Server(Self { watch: None, ..self.clone() })
    }

    fn step(&mut self, rules: Rules, event: Event<Node>, out: &mut Effects<Node>) {
        let before = self.store.revision();
        match event {
            // It doesn’t know how long it was away: nobody’s lease may be shorter for that.
            Event::Start => {
                for desk in self.leases.keys() {
                    out.set_timer(Timer::lease_of(*desk), LEASE..=LEASE);
                }
            }
            Event::Command(_) => {
                if self.store.compact(before).is_ok() {
                    explain!(out, "compacts its history up to revision {before}");
                    out.persist(self.disk());
                }
            }
            Event::Timeout(timer) => {
                let late = DESKS.into_iter().find(|desk| Timer::lease_of(*desk) == timer);
                if let Some((desk, lease)) = late.and_then(|desk| self.leases.remove_entry(&desk)) {
                    let key = if rules.attach {
                        "deletes the attached key"
                    } else {
                        "keeps the key, which is not attached to the lease"
                    };
                    explain!(out, "expires {desk}’s lease after {LEASE} ms without a keep-alive, and {key}");
                    self.store.revoke(lease);
                    out.persist(self.disk());
                }
            }
            Event::Receive { from, message } => self.answer(rules, from, message, out),
        }
        if self.store.revision() > before {
            self.tell(rules, out);
        }
    }

    fn answer(&mut self, rules: Rules, from: NodeId, message: Message, out: &mut Effects<Node>) {
        match message {
            Message::Get => {
                if let Some((price, revision)) = price(self.store.versions()) {
                    out.send(from, Message::Price(price, revision));
                }
            }
            Message::Set(price, read) => {
                let condition = Condition::Changed(PRICE.to_owned(), read);
                let conditions = if rules.compare { &[condition][..] } else { &[] };
                let write = Write::Put(PRICE.to_owned(), price.to_string(), None);
                let is_done = self.store.transact(conditions, &[write]) == Ok(true);
                if is_done {
                    explain!(
                        out,
                        "sets the price to €{price} at revision {}, as {from} requested",
                        self.store.revision()
                    );
                    out.persist(self.disk());
                } else {
                    explain!(
                        out,
                        "rejects the transaction from {from}: the price has changed since revision {read}"
                    );
                }
                out.send(from, Message::Answer(is_done, read));
            }
            Message::Open => {
                let lease = self.leases.get(&from).copied().unwrap_or_else(|| self.store.grant());
                if self.leases.insert(from, lease).is_none()
                    && self.store.put(&key_of(from), "yes", rules.attach.then_some(lease)).is_ok()
                {
                    explain!(
                        out,
                        "grants {from} a lease and creates the key that marks the client as online"
                    );
                    out.persist(self.disk());
                    out.set_timer(Timer::lease_of(from), LEASE..=LEASE);
                }
                out.send(from, Message::Opened(lease));
            }
            Message::Alive(lease) if self.store.has_lease(lease) => {
                out.set_timer(Timer::lease_of(from), LEASE..=LEASE);
            }
            Message::Alive(lease) => out.send(from, Message::Expired(lease)),
            Message::List => {
                let all = self.store.keys("").into_iter().cloned().collect();
                out.send(from, Message::All(all, self.store.revision()));
            }
            Message::Watch(revision) => {
                self.watch = Some(revision);
                if revision != Revision::NONE {
                    self.tell(rules, out);
                }
            }
            _ => {}
        }
    }

    /// Tells the shop what has happened since the revision that it has asked for, if anything has.
    fn tell(&mut self, rules: Rules, out: &mut Effects<Node>) {
        let Some(asked) = self.watch else { return };
        let now = self.store.revision();
        let from = if asked == Revision::NONE { now } else { asked };
        let news = match self.store.since("", from) {
            Ok(news) => news,
            Err(_) if rules.told => {
                explain!(out, "cancels the watch with an error, because revision {from} has been compacted");
                self.watch = None;
                return out.send(SHOP, Message::Compacted(asked));
            }
            Err(_) => {
                self.store.versions().iter().filter(|version| version.revision >= from).cloned().collect()
            }
        };
        if !news.is_empty() {
            self.watch = None;
            out.send(SHOP, Message::News(asked, news, now));
        }
    }
}

impl Shop {
    fn ask(&mut self, rules: Rules, is_late: bool, out: &mut Effects<Node>) {
        self.asked = if is_late && !rules.resume { Revision::NONE } else { self.next };
        let is_new = self.next == Revision::NONE;
        out.send(STORE, if is_new { Message::List } else { Message::Watch(self.asked) });
        out.set_timer(Timer::Ask, PATIENCE);
    }

    fn step(&mut self, rules: Rules, event: Event<Node>, out: &mut Effects<Node>) {
        match event {
            Event::Start => self.ask(rules, false, out),
            Event::Timeout(_) => {
                explain!(routine, out, "renews its watch");
                self.ask(rules, true, out);
            }
            Event::Receive { message: Message::All(all, revision), .. } if self.next == Revision::NONE => {
                explain!(out, "has listed all keys, and watches from revision {}", revision.next());
                (self.heard, self.next) = (all, revision.next());
                self.ask(rules, false, out);
            }
            Event::Receive { message: Message::News(asked, news, until), .. } if asked == self.asked => {
                explain!(out, "receives watch events up to revision {until}");
                self.heard.extend(news);
                self.next = until.next();
                self.ask(rules, false, out);
            }
            Event::Receive { message: Message::Compacted(asked), .. } if asked == self.asked => {
                explain!(out, "learns that it has missed events, and lists all keys again");
                self.next = Revision::NONE;
                self.ask(rules, false, out);
            }
            // Answers to what it asked before.
            Event::Receive { .. } | Event::Command(_) => {}
        }
    }
}

impl Desk {
    fn read(&mut self, out: &mut Effects<Node>) {
        self.raise = Raise::Reads;
        out.send(STORE, Message::Get);
        out.set_timer(Timer::Ask, PATIENCE);
    }

    fn report(&self, out: &mut Effects<Node>) {
        explain!(
            routine,
            out,
            "{}",
            if self.lease.is_some() { "sends a keep-alive" } else { "asks for a lease" }
        );
        out.send(STORE, self.lease.map_or(Message::Open, Message::Alive));
        out.set_timer(Timer::Beat, BEAT);
    }

    fn step(&mut self, event: Event<Node>, out: &mut Effects<Node>) {
        match event {
            Event::Command(Command::Raise) => {
                explain!(out, "reads the price before raising it");
                self.read(out);
            }
            Event::Command(Command::Open) => {
                explain!(out, "registers as online");
                self.is_open = true;
                self.report(out);
            }
            Event::Timeout(Timer::Ask) if self.raise == Raise::Reads => self.read(out),
            Event::Timeout(Timer::Ask) if self.raise != Raise::Idle => {
                explain!(
                    out,
                    "times out and doesn’t retry: if the write succeeded, a retry would raise the price twice"
                );
                self.raise = Raise::Idle;
            }
            Event::Timeout(Timer::Beat) if self.is_open => self.report(out),
            Event::Receive { message, .. } => match message {
                Message::Price(price, revision) if self.raise == Raise::Reads => {
                    explain!(
                        out,
                        "has read €{price} at revision {revision}, and tries to write €{}",
                        price + 1
                    );
                    self.raise = Raise::Writes(revision);
                    out.send(STORE, Message::Set(price + 1, revision));
                    out.set_timer(Timer::Ask, PATIENCE);
                }
                Message::Answer(true, read) if self.raise == Raise::Writes(read) => {
                    self.raise = Raise::Idle;
                    out.cancel_timer(Timer::Ask);
                }
                Message::Answer(false, read) if self.raise == Raise::Writes(read) => {
                    explain!(out, "learns that another write came first, and reads the price again");
                    self.read(out);
                }
                Message::Opened(lease) => self.lease = Some(lease),
                Message::Expired(lease) if self.lease == Some(lease) => {
                    explain!(out, "learns that its lease has expired, and registers again");
                    self.lease = None;
                    self.report(out);
                }
                _ => {}
            },
            Event::Start | Event::Command(Command::Compact) | Event::Timeout(_) => {}
        }
    }
}

/// What nodes wait for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Somebody asks again.
    Ask,
    /// A desk says that it is open.
    Beat,
    /// The lease of the first desk is over.
    First,
    /// That of the second.
    Second,
}

impl Timer {
    pub(super) fn lease_of(desk: NodeId) -> Self {
        if desk == DESKS[0] { Self::First } else { Self::Second }
    }
}

/// What each kind of node has on its disk.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Disk {
    /// The store: everything but connections.
    Server(Server),
    /// The others: nothing.
    Empty,
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Reply = ();
    type Disk = Disk;
    const TIMERS: &'static [Timer] = &[Timer::Ask, Timer::Beat, Timer::First, Timer::Second];

    fn disk(&self) -> Disk {
        match self {
            Self::Server(_, server) => server.disk(),
            Self::Shop(..) | Self::Desk(_) => Disk::Empty,
        }
    }

    fn recover(&self, disk: &Disk) -> Self {
        match (self, disk) {
            (Self::Server(rules, _), Disk::Server(server)) => Self::Server(*rules, server.clone()),
            (Self::Server(rules, _), Disk::Empty) => Self::Server(*rules, Server::new(Store::default())),
            (Self::Shop(rules, _), _) => Self::Shop(*rules, Shop::default()),
            (Self::Desk(_), _) => Self::Desk(Desk::default()),
        }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match self {
            Self::Server(rules, server) => server.step(*rules, event, out),
            Self::Shop(rules, shop) => shop.step(*rules, event, out),
            Self::Desk(desk) => desk.step(event, out),
        }
    }
}
