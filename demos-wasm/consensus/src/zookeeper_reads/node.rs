//! The replication and watch protocol. The leader applies changes first, and the follower applies them shortly
//! afterward. One client, the office, changes a price through the leader. Another client, the shop, reads the price
//! from the follower.

use std::ops::RangeInclusive;

use demos_engine::explain;
use demos_engine::sim::{Effects, Event, NodeId, Process};
use demos_parts::client::Requests;
use demos_parts::znodes::{EventKind, Interest, Watches};

/// The leader, which applies changes first.
pub(crate) const LEADER: NodeId = NodeId(0);
/// The follower, which replicates the leader's changes.
pub(crate) const FOLLOWER: NodeId = NodeId(1);
/// The client that changes the price.
pub(crate) const OFFICE: NodeId = NodeId(2);
/// The client that reads the price.
pub(crate) const SHOP: NodeId = NodeId(3);
/// The path of the znode that holds the price.
const PRICE: &str = "/price";
/// The price before the first change.
pub(super) const FIRST_PRICE: u32 = 10;

/// The time that a node waits for a response before it retries, in milliseconds.
const RETRY_TIMEOUT: RangeInclusive<u64> = 400..=500;

/// The number of times that the follower retransmits a notification before it closes the connection. This takes about
/// two seconds.
const RETRANSMISSIONS_MAX: u8 = 3;

/// A ZooKeeper transaction ID, which identifies a change and the state after it. 0 is the initial state.
pub(crate) type Zxid = u32;

/// A message between nodes.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    /// The office's request to raise the price. The field is the request's sequence number, starting at 1.
    Raise(u32),
    /// Reports how many of the office's raises have been applied.
    Done(u32),
    /// Reports that the follower has all changes up to this zxid.
    Follow(Zxid),
    /// Replicates consecutive changes to the follower. The fields are the zxid of the first change and the price after
    /// each change.
    Changes(Zxid, Vec<u32>),
    /// Asks the follower to catch up with the leader's current state. The field is the request number, which the
    /// response repeats.
    Sync(u32),
    /// Reports that a sync is complete. The fields are the request number and the latest zxid that the sync covers.
    Synced(u32, Zxid),
    /// Reads the price and sets a watch on it. The field is the request number.
    Get(u32),
    /// The response to a read: the request number, the zxid, and the price.
    Price(u32, Zxid, u32),
    /// Notifies the shop that the price has changed.
    Event,
    /// Reports that the connection broke and the watch was lost.
    Reconnect,
    /// Registers the watch again after the client reconnects.
    SetWatches {
        /// The number of the client’s latest request.
        request: u32,
        /// The latest transaction that the client has seen.
        seen: Zxid,
    },
    /// Reports that a persistent watch is registered again. The watch doesn't report changes that happened while the
    /// client was disconnected.
    Reconnected,
}

/// A command that the reader gives to one of the two clients.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Command {
    /// Raises the price by 1.
    Raise,
    /// Reads the price.
    Read,
    /// Syncs, and then reads the price.
    SyncAndRead,
}

/// The protocol rules that can be disabled, and the kind of watch.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Rules {
    /// Whether a server applies changes in zxid order, without gaps.
    pub order: bool,
    /// Whether the follower responds to a sync only after it has caught up with the leader.
    pub sync: bool,
    /// Whether a watch is removed after it fires once, instead of being persistent.
    pub once: bool,
}

/// The in-memory state of each kind of node.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Node {
    /// The leader or the follower.
    Server(Rules, Server),
    /// The client that changes the price. The fields are the numbers of requested and acknowledged price increases.
    Office(u32, u32),
    /// The client that reads the price.
    Shop(Shop),
}

impl Node {
    /// Returns the server's state, or `None` if this node is a client.
    pub(crate) fn server(&self) -> Option<&Server> {
        if let Self::Server(_, server) = self { Some(server) } else { None }
    }

    /// Returns the shop, if this node is the shop.
    pub(crate) fn shop(&self) -> Option<&Shop> {
        if let Self::Shop(shop) = self { Some(shop) } else { None }
    }
}

/// The state of a ZooKeeper server, either the leader or the follower.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Server {
    /// The price after each applied change, in zxid order.
    pub log: Vec<u32>,
    watches: Watches<NodeId>,
    /// The request number of the shop's pending sync, and the zxid that the follower must reach before it responds. Set
    /// once the leader has reported that zxid.
    sync: Option<(u32, Zxid)>,
    /// Whether the shop’s connection has been closed since the shop last registered its watch.
    pub(super) has_lost_watch: bool,
    /// A notification that the shop has not acted on yet, and the number of timeouts since it was sent. Retransmission
    /// models TCP, and the shop's next read serves as the acknowledgment.
    pub(super) unacknowledged: Option<(Message, u8)>,
    /// The number of the shop’s latest request.
    latest_request: u32,
}

/// The length of a list as a `u32`.
fn count<T>(list: &[T]) -> u32 {
    u32::try_from(list.len()).unwrap_or(u32::MAX)
}

impl Server {
    /// The zxid of the latest change that this server has applied.
    pub(crate) fn zxid(&self) -> Zxid {
        count(&self.log)
    }

    /// The current price on this server.
    pub(crate) fn price(&self) -> u32 {
        self.log.last().copied().unwrap_or(FIRST_PRICE)
    }

    fn apply_change(&mut self, price: u32, out: &mut Effects<Node>) {
        self.log.push(price);
        if !self.watches.fire(&[(PRICE.to_owned(), EventKind::DataChanged)]).is_empty() {
            self.notify(Message::Event, out);
        }
    }

    /// Whether the shop has a watch on this server.
    pub(super) fn is_watched(&self) -> bool {
        self.watches.paths(SHOP).next().is_some()
    }

    fn notify(&mut self, notification: Message, out: &mut Effects<Node>) {
        out.send(SHOP, notification.clone());
        self.unacknowledged.get_or_insert((notification, 0));
    }

    /// Retransmits the pending notification, because delivery within a connection is reliable. After repeated failures,
    /// closes the connection and drops its watches.
    fn maintain_connection(&mut self, out: &mut Effects<Node>) {
        if let Some((notification, timeouts)) = &mut self.unacknowledged {
            *timeouts += 1;
            if *timeouts > RETRANSMISSIONS_MAX + 1 {
                explain!(out, "can’t reach the shop, so it closes the connection and drops the shop’s watch");
                self.watches.remove(SHOP);
                (self.unacknowledged, self.has_lost_watch) = (None, true);
            } else if *timeouts > 1 {
                // Don't retransmit on the first timeout, because it may fire right after the notification was sent.
                explain!(out, "retransmits the notification, as TCP would");
                out.send(SHOP, notification.clone());
            }
        }
        if self.has_lost_watch {
            out.send(SHOP, Message::Reconnect);
        }
    }

    /// Restores the watch after a reconnect, as ZooKeeper’s `DataTree.setWatches` does.
    fn set_watches(&mut self, rules: Rules, seen: Zxid, out: &mut Effects<Node>) {
        self.has_lost_watch = false;
        if !rules.once {
            self.watches.add(PRICE, Interest::Everything, SHOP);
            self.notify(Message::Reconnected, out);
        } else if self.zxid() > seen {
            explain!(out, "fires the watch at once, because the price changed after transaction {seen}");
            self.notify(Message::Event, out);
        } else {
            self.watches.add(PRICE, Interest::Data, SHOP);
        }
    }

    /// Responds to a read from the server's local state, and sets a watch on the price.
    fn read(&mut self, rules: Rules, request: u32, out: &mut Effects<Node>) {
        self.watches.add(PRICE, if rules.once { Interest::Data } else { Interest::Everything }, SHOP);
        if request > self.latest_request {
            (self.latest_request, self.unacknowledged) = (request, None);
        }
        explain!(routine, out, "answers from its own copy: €{}", self.price());
        out.send(SHOP, Message::Price(request, self.zxid(), self.price()));
    }

    fn follow(&self, out: &mut Effects<Node>) {
        explain!(routine, out, "reports its latest transaction to the leader");
        out.send(LEADER, Message::Follow(self.zxid()));
        out.set_timer((), RETRY_TIMEOUT);
    }

    fn step(&mut self, rules: Rules, event: Event<Node>, out: &mut Effects<Node>) {
        let Event::Receive { from, message } = event else {
            if out.id() == FOLLOWER {
                self.follow(out);
                self.maintain_connection(out);
            }
            return;
        };

        // The shop reads after every sync, so it no longer needs a pending notification.
        if matches!(message, Message::Sync(request) if request >= self.latest_request) {
            self.unacknowledged = None;
        }

        match message {
            Message::Raise(raises) => {
                if raises == self.zxid() + 1 {
                    let price = self.price() + 1;
                    explain!(out, "commits the price €{price} as transaction {raises}");
                    self.apply_change(price, out);
                    out.persist(Disk::Server(self.log.clone()));
                    out.send(FOLLOWER, Message::Changes(raises, vec![price]));
                }
                out.send(from, Message::Done(self.zxid()));
            }
            Message::Follow(known) if known < self.zxid() => {
                let rest = self.log.iter().skip(known as usize).copied().collect();
                out.send(from, Message::Changes(known + 1, rest));
            }
            Message::Changes(first, prices) => self.receive_changes(rules, first, &prices, out),
            Message::Sync(number) if out.id() == LEADER => {
                out.send(from, Message::Synced(number, self.zxid()))
            }
            Message::Sync(number) if rules.sync => {
                explain!(out, "asks for the leader’s latest transaction");
                out.send(LEADER, Message::Sync(number));
            }
            Message::Sync(number) => out.send(from, Message::Synced(number, self.zxid())),
            Message::Synced(number, zxid) => {
                self.sync = Some((number, zxid));
                if zxid > self.zxid() {
                    explain!(out, "is at transaction {}, and waits for transaction {zxid}", self.zxid());
                    self.follow(out);
                }
            }
            Message::Get(number) => self.read(rules, number, out),
            Message::SetWatches { request, seen } if self.has_lost_watch => {
                self.latest_request = self.latest_request.max(request);
                self.set_watches(rules, seen, out);
            }
            _ => {}
        }

        if let Some((number, zxid)) = self.sync.take_if(|(_, zxid)| *zxid <= count(&self.log)) {
            out.send(SHOP, Message::Synced(number, zxid));
        }
    }

    /// Applies changes from the leader. If ordering is enforced, skips changes that are already applied, and requests
    /// the missing changes if there is a gap.
    fn receive_changes(&mut self, rules: Rules, first: Zxid, prices: &[u32], out: &mut Effects<Node>) {
        if rules.order && first > self.zxid() + 1 {
            explain!(
                out,
                "sees a gap between transactions {} and {first}, and asks for the missing ones",
                self.zxid()
            );
            return self.follow(out);
        }
        let known = if rules.order { self.zxid() + 1 - first } else { 0 };
        for price in prices.iter().skip(known as usize) {
            explain!(routine, out, "applies the price €{price}");
            self.apply_change(*price, out);
        }
        out.persist(Disk::Server(self.log.clone()));
    }
}

/// The client that reads the price from the follower and watches it for changes.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Shop {
    /// The shop's pending request.
    pub requests: Requests<Phase>,
    /// The zxid and price that each completed read returned, in order.
    pub seen: Vec<(Zxid, u32)>,
    /// The number of price change notifications received.
    pub told: u32,
}

/// The response that the shop is waiting for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub(crate) enum Phase {
    /// No request is pending.
    #[default]
    Idle,
    /// The shop is waiting for the follower to catch up.
    Syncs,
    /// The shop is waiting for the price.
    Reads,
}

impl Shop {
    /// The shop's current phase.
    pub(crate) fn phase(&self) -> Phase {
        self.requests.pending().unwrap_or_default()
    }

    fn begin_request(&mut self, phase: Phase, out: &mut Effects<Node>) {
        out.persist(Disk::Shop(self.requests.begin(phase)));
        self.send(out);
    }

    fn send(&mut self, out: &mut Effects<Node>) {
        let Some((number, phase)) = self.requests.next_try() else { return };
        out.send(FOLLOWER, if phase == Phase::Syncs { Message::Sync(number) } else { Message::Get(number) });
        out.set_timer((), RETRY_TIMEOUT);
    }

    fn step(&mut self, event: Event<Node>, out: &mut Effects<Node>) {
        match event {
            Event::Command(Command::SyncAndRead) => {
                explain!(out, "calls sync before it reads");
                self.begin_request(Phase::Syncs, out);
            }
            Event::Start | Event::Command(_) => self.begin_request(Phase::Reads, out),
            Event::Timeout(()) => self.send(out),
            Event::Receive { message: Message::Synced(number, _), .. } if self.requests.waits_for(number) => {
                self.begin_request(Phase::Reads, out);
            }
            Event::Receive { message: Message::Price(number, zxid, price), .. }
                if self.requests.waits_for(number) =>
            {
                explain!(out, "reads €{price}");
                self.requests.end();
                self.seen.push((zxid, price));
                out.cancel_timer(());
            }
            Event::Receive { message: Message::Event, .. } => {
                explain!(out, "receives a notification, which doesn’t include the new price");
                self.told += 1;
                // Don't start a read during a sync, because the shop reads the price as soon as the sync completes.
                if self.phase() != Phase::Syncs {
                    self.begin_request(Phase::Reads, out);
                }
            }
            Event::Receive { message: Message::Reconnect, .. } if self.phase() == Phase::Idle => {
                explain!(out, "reconnects and registers its watch again");
                let seen = self.seen.last().map_or(0, |(zxid, _)| *zxid);
                out.send(FOLLOWER, Message::SetWatches { request: self.requests.serial(), seen });
            }
            Event::Receive { message: Message::Reconnected, .. } if self.phase() != Phase::Syncs => {
                explain!(
                    out,
                    "reads the price, because a persistent watch doesn’t report changes made during a disconnect"
                );
                self.begin_request(Phase::Reads, out);
            }
            // Ignore responses that the shop is no longer waiting for.
            Event::Receive { .. } => {}
        }
    }
}

/// The durable state of each kind of node.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Disk {
    /// A server's log of changes.
    Server(Vec<u32>),
    /// The number of times that the office has raised the price.
    Office(u32),
    /// The number of the shop's latest request.
    Shop(u32),
}

impl Process for Node {
    type Message = Message;
    type Timer = ();
    type Command = Command;
    type Reply = ();
    type Disk = Disk;
    const TIMERS: &'static [()] = &[()];

    fn disk(&self) -> Disk {
        match self {
            Self::Server(_, server) => Disk::Server(server.log.clone()),
            Self::Office(raises, _) => Disk::Office(*raises),
            Self::Shop(shop) => Disk::Shop(shop.requests.serial()),
        }
    }

    fn recover(&self, disk: &Disk) -> Self {
        match (self, disk) {
            (Self::Server(rules, _), Disk::Server(log)) => {
                Self::Server(*rules, Server { log: log.clone(), has_lost_watch: true, ..Server::default() })
            }
            (_, Disk::Office(raises)) => Self::Office(*raises, 0),
            (_, Disk::Shop(serial)) => {
                Self::Shop(Shop { requests: Requests::after(*serial), ..Shop::default() })
            }
            // This case can't occur, because only servers have this kind of disk.
            (_, Disk::Server(_)) => self.clone(),
        }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match self {
            Self::Server(rules, server) => server.step(*rules, event, out),
            Self::Shop(shop) => shop.step(event, out),
            Self::Office(raises, done) => {
                match event {
                    Event::Command(_) => {
                        *raises += 1;
                        out.persist(Disk::Office(*raises));
                        explain!(out, "asks the leader to raise the price");
                        out.send(LEADER, Message::Raise(*raises));
                    }
                    Event::Receive { message: Message::Done(latest), .. } => *done = latest.max(*done),
                    Event::Start | Event::Timeout(()) if done < raises => {
                        out.send(LEADER, Message::Raise(*done + 1))
                    }
                    _ => {}
                }
                if done < raises { out.set_timer((), RETRY_TIMEOUT) } else { out.cancel_timer(()) }
            }
        }
    }
}
