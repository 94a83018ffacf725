//! Replicas that store a log of orders, and clients that place orders. [`ReplicationMode`] determines when an order is
//! acknowledged.
//!
//! A single leader accepts all orders and periodically sends its whole log to the followers. A follower that stops
//! hearing from the leader takes over in a new epoch, as in Viewstamped Replication (Liskov and Cowling, 2012, §4.2):
//! it asks a majority for their logs and continues with the latest log.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use demos_engine::sim::{Effects, Event, NodeId, Process};
use demos_engine::{choices, explain};

/// The interval at which a leader sends its log, in milliseconds.
const COPY_EVERY: RangeInclusive<u64> = 80..=100;
/// The time that a follower waits for the leader before it takes over, in milliseconds.
const FAILOVER_TIMEOUT: RangeInclusive<u64> = 300..=500;
/// The time that a client waits for an acknowledgment before it retries, in milliseconds.
const RETRY_AFTER: RangeInclusive<u64> = 250..=250;

choices! {
    /// The replication mode: which replicas must store an order before it is acknowledged.
    pub(crate) enum ReplicationMode {
        /// Only the leader must store the order.
        Asynchronous = "asynchronous",
        /// The leader and one follower must store the order.
        SemiSynchronous = "semi-synchronous",
        /// All replicas must store the order.
        Synchronous = "synchronous",
        /// Multi-leader replication: only the replica nearest to the client must store the order.
        SeveralLeaders = "several-leaders",
        /// Any majority must store the order. The client sends it to all replicas.
        Leaderless = "leaderless",
    }
}

impl ReplicationMode {
    /// Returns whether this mode has a single leader that accepts all orders.
    pub(crate) fn has_leader(self) -> bool {
        !matches!(self, Self::SeveralLeaders | Self::Leaderless)
    }

    /// Returns the number of followers that must store an order before it is acknowledged.
    fn copies(self, out: &Effects<Node>) -> usize {
        match self {
            Self::SemiSynchronous => 1,
            Self::Synchronous => out.peers().count(),
            Self::Asynchronous | Self::SeveralLeaders | Self::Leaderless => 0,
        }
    }
}

/// The replication settings.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Rules {
    /// The replication mode, which determines when an order is acknowledged.
    pub way: ReplicationMode,
    /// Whether a new leader first fetches the latest log from a majority.
    pub latest: bool,
}

/// An order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Order {
    /// The order's sequence number in the run, starting at 1.
    pub number: u32,
    /// The client that placed the order.
    pub by: NodeId,
}

/// A period of leadership: the number of failovers so far, and the leader.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Epoch(u32, NodeId);

/// A message between nodes.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    /// A client places an order.
    Order(Order),
    /// Acknowledges an order. In leaderless mode, this means only that the sender has stored the order.
    Confirmed(Order),
    /// A read, with its request number.
    Look(u32),
    /// The response to a read.
    Orders(u32, Vec<Order>),
    /// Replicates the sender's log. The fields are the sender's epoch, its whole log, and the number of acknowledged
    /// entries.
    Copy(Epoch, Vec<Order>, usize),
    /// A follower's response, with its epoch and the number of entries that it has stored. The leader steps down if
    /// that epoch is later than the leader's.
    Stored(Epoch, usize),
    /// A candidate for this epoch requests the receiver’s log.
    Latest(Epoch),
    /// The response to a candidate, with the candidate's epoch followed by the epoch and contents of the sender's log.
    Has(Epoch, (Epoch, Vec<Order>)),
}

/// A client’s request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Command {
    /// Places an order with this number.
    Order(u32),
    /// Reads the orders.
    Look(u32),
}

/// The result of a request.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Reply {
    /// The order is acknowledged.
    Confirmed(Order),
    /// The orders that a read returned.
    Orders(Vec<Order>),
}

/// The state that survives a crash.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Disk {
    /// The latest epoch that the replica has joined. It rejects messages from earlier epochs.
    promised: Epoch,
    /// The replica's log, paired with the epoch of the leader that the log came from.
    list: (Epoch, Vec<Order>),
    /// The number of entries known to be acknowledged.
    pub confirmed: usize,
}

impl Disk {
    /// Returns the orders in the log.
    pub(super) fn orders(&self) -> &[Order] {
        &self.list.1
    }
}

/// A client’s state.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Customer {
    /// The unacknowledged orders, each with the replicas that have stored it and the number of attempts so far.
    pub open: BTreeMap<Order, (BTreeSet<NodeId>, u8)>,
    /// The index of the replica to which the client sends its next order.
    server: u8,
    looks: Option<u32>,
    /// The result of the client's latest request, once it has completed.
    pub told: Option<Reply>,
}

/// A replica or a client.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Node {
    /// The replication settings.
    pub rules: Rules,
    /// The node's stored state.
    pub disk: Disk,
    /// The orders that the replica discarded when it last adopted a leader's log.
    pub erased: Vec<Order>,
    /// The length of each follower's log, or `None` if this node is not a leader.
    pub copies: Option<BTreeMap<NodeId, usize>>,
    /// The logs collected for a takeover so far, or `None` if this node is not a candidate.
    found: Option<BTreeMap<NodeId, (Epoch, Vec<Order>)>>,
    /// The client's state, or `None` if this node is a replica.
    pub customer: Option<Customer>,
}

impl Node {
    /// Creates a node in its initial state.
    pub(crate) fn new(rules: Rules, customer: Option<Customer>) -> Self {
        let first = Epoch(0, NodeId(0));
        let disk = Disk { promised: first, list: (first, Vec::new()), confirmed: 0 };
        Self { rules, disk, erased: Vec::new(), copies: None, found: None, customer }
    }

    /// Returns the orders that this replica stores.
    pub(crate) fn orders(&self) -> &[Order] {
        &self.disk.list.1
    }

    /// Returns the latest epoch that this replica has joined.
    pub(crate) fn epoch(&self) -> Epoch {
        self.disk.promised
    }

    /// Returns whether the replica is collecting logs in order to take over as leader.
    pub(super) fn is_candidate(&self) -> bool {
        self.found.is_some()
    }

    /// Handles a client's order. A leader stores it, and any other replica forwards it to the leader of its epoch.
    fn accept_order(&mut self, order: Order, out: &mut Effects<Self>) {
        if self.copies.is_none() {
            let Epoch(_, leader) = self.disk.promised;
            if leader != out.id() {
                explain!(routine, out, "forwards order {} to {leader}", order.number);
                out.send(leader, Message::Order(order));
            }
            return;
        }

        match self.orders().iter().position(|&known| known == order) {
            Some(index) if index < self.disk.confirmed => {
                explain!(routine, out, "already has order {}, and acknowledges it again", order.number);
                return out.send(order.by, Message::Confirmed(order));
            }
            Some(_) => explain!(routine, out, "already has order {}, and waits for copies", order.number),
            None => {
                self.disk.list.1.push(order);
                out.persist(self.disk.clone());
                explain!(out, "stores order {}", order.number);
            }
        }

        // If the acknowledgment depends on copies, send them now rather than at the next timeout.
        if self.rules.way.copies(out) > 0 {
            self.send_copies(out);
        }
        self.acknowledge_orders(out);
    }

    /// Acknowledges the orders that enough replicas have stored.
    fn acknowledge_orders(&mut self, out: &mut Effects<Self>) {
        let needed = self.rules.way.copies(out);
        let Some(log_lengths) = &self.copies else { return };
        let followers_storing = |index: usize| log_lengths.values().filter(|&&length| length > index).count();

        // The acknowledged orders are a prefix of the log, so their count is also the index of the next one.
        let first = self.disk.confirmed;
        while let Some(&order) = self.disk.list.1.get(self.disk.confirmed)
            && followers_storing(self.disk.confirmed) >= needed
        {
            self.disk.confirmed += 1;
            out.persist(self.disk.clone());
            out.send(order.by, Message::Confirmed(order));
        }

        if first < self.disk.confirmed {
            explain!(out, "acknowledges {}", format_orders(&self.orders()[first..self.disk.confirmed]));
        }
    }

    fn send_copies(&self, out: &mut Effects<Self>) {
        for peer in out.peers() {
            out.send(peer, Message::Copy(self.disk.promised, self.orders().to_vec(), self.disk.confirmed));
        }
        out.set_timer((), COPY_EVERY);
    }

    fn lead(&mut self, out: &mut Effects<Self>) {
        self.disk.list.0 = self.disk.promised;
        self.disk.confirmed = self.disk.confirmed.min(self.orders().len());
        out.persist(self.disk.clone());

        self.copies = Some(BTreeMap::new());
        self.found = None;
        self.send_copies(out);
    }

    fn follow(&mut self, out: &mut Effects<Self>) {
        self.copies = None;
        self.found = None;
        out.set_timer((), FAILOVER_TIMEOUT);
    }

    /// Starts a new epoch, as its leader or, if the latest log must be fetched first, as a candidate.
    fn take_over(&mut self, out: &mut Effects<Self>) {
        self.disk.promised = Epoch(self.disk.promised.0 + 1, out.id());
        if !self.rules.latest {
            explain!(out, "times out and becomes leader with {}", format_orders(self.orders()));
            return self.lead(out);
        }

        explain!(out, "times out and requests the other replicas’ logs");
        out.persist(self.disk.clone());

        self.found = Some(BTreeMap::from([(out.id(), self.disk.list.clone())]));
        for peer in out.peers() {
            out.send(peer, Message::Latest(self.disk.promised));
        }
        out.set_timer((), FAILOVER_TIMEOUT);
    }

    /// Records a log that a candidate requested. With the logs of a majority, adopts the latest one and becomes leader.
    fn collect_log(&mut self, from: NodeId, log: (Epoch, Vec<Order>), out: &mut Effects<Self>) {
        let Some(found) = &mut self.found else { return };
        found.insert(from, log);

        if found.len() == out.majority() {
            let latest = found.values().max_by_key(|(epoch, orders)| (*epoch, orders.len())).cloned();
            self.disk.list = latest.unwrap_or_else(|| self.disk.list.clone());
            explain!(
                out,
                "has compared the logs of a majority and becomes leader with {}",
                format_orders(self.orders())
            );
            self.lead(out);
        }
    }

    /// Handles a leader's log. Adopts the log if it is newer than the local log, and rejects it if it is from an
    /// earlier epoch.
    fn copy(
        &mut self,
        from: NodeId,
        epoch: Epoch,
        (orders, confirmed): (Vec<Order>, usize),
        out: &mut Effects<Self>,
    ) {
        if epoch < self.disk.promised {
            // The later epoch in the response makes the old leader step down, so the count doesn't matter.
            return out.send(from, Message::Stored(self.disk.promised, 0));
        }

        // Within an epoch, the longer log is the later one, even if messages are reordered.
        if (epoch, orders.len()) > (self.disk.list.0, self.orders().len()) {
            let discarded = self.orders().iter().filter(|order| !orders.contains(order));
            self.erased = discarded.copied().collect();
            if !self.erased.is_empty() {
                explain!(
                    out,
                    "adopts the log of the new leader, {from}, and discards {}",
                    format_orders(&self.erased)
                );
            } else if orders.len() > self.orders().len() {
                explain!(out, "copies {} from {from}", format_orders(&orders[self.orders().len()..]));
            }

            self.disk = Disk { promised: epoch, list: (epoch, orders), confirmed };
            out.persist(self.disk.clone());
        }

        self.disk.confirmed = self.disk.confirmed.max(confirmed);
        out.send(from, Message::Stored(epoch, self.orders().len()));
        self.follow(out);
    }

    /// Merges another replica’s log, in the modes without a single leader.
    fn merge_log(&mut self, orders: Vec<Order>, out: &mut Effects<Self>) {
        let before = self.orders().len();
        for order in orders {
            if !self.orders().contains(&order) {
                self.disk.list.1.push(order);
            }
        }

        if self.orders().len() > before {
            self.disk.confirmed = self.orders().len();
            explain!(out, "stores a copy of {}", format_orders(&self.orders()[before..]));
            out.persist(self.disk.clone());
        }
    }

    /// Handles an event at a replica.
    fn serve(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        let mode = self.rules.way;
        match event {
            Event::Start if !mode.has_leader() => self.lead(out),
            // A restarted leader keeps leading until it learns of a later epoch.
            Event::Start if self.disk.list.0 == self.disk.promised && self.disk.promised.1 == out.id() => {
                self.lead(out);
            }
            Event::Start => self.follow(out),
            Event::Timeout(()) if self.copies.is_some() => {
                explain!(routine, out, "sends its log to the other replicas");
                self.send_copies(out);
            }
            Event::Timeout(()) => self.take_over(out),
            Event::Command(_) => {}
            Event::Receive { from, message } => match message {
                Message::Order(order) => self.accept_order(order, out),
                Message::Look(number) => {
                    explain!(routine, out, "responds to {from}’s read with {}", format_orders(self.orders()));
                    out.send(from, Message::Orders(number, self.orders().to_vec()));
                }
                Message::Copy(_, orders, _) if !mode.has_leader() => self.merge_log(orders, out),
                Message::Copy(epoch, orders, confirmed) => self.copy(from, epoch, (orders, confirmed), out),
                Message::Stored(epoch, _) if epoch > self.disk.promised => {
                    explain!(out, "learns of a newer leader and steps down");
                    self.follow(out);
                }
                Message::Stored(epoch, count) if epoch == self.disk.promised => {
                    if let Some(copies) = &mut self.copies {
                        let known = copies.entry(from).or_default();
                        *known = count.max(*known);
                    }
                    self.acknowledge_orders(out);
                }
                Message::Latest(epoch) if epoch > self.disk.promised => {
                    self.disk.promised = epoch;
                    out.persist(self.disk.clone());
                    out.send(from, Message::Has(epoch, self.disk.list.clone()));
                    self.follow(out);
                }
                Message::Has(epoch, log) if epoch == self.disk.promised => self.collect_log(from, log, out),
                // Ignore messages from earlier epochs and messages intended for clients.
                _ => {}
            },
        }
    }
}

impl Customer {
    /// Sends an order, counts the attempt, and restarts the retry timer.
    fn send(&mut self, order: Order, mode: ReplicationMode, out: &mut Effects<Node>) {
        if let Some((_, attempts)) = self.open.get_mut(&order) {
            *attempts = attempts.saturating_add(1);
        }

        if mode == ReplicationMode::Leaderless {
            out.broadcast(&Message::Order(order));
        } else {
            // With several leaders, index 0 stands for the nearest replica. Each timeout advances the index.
            let is_near = mode == ReplicationMode::SeveralLeaders && self.server == 0;
            let server = if is_near { near(out.id()) } else { NodeId(self.server) };
            out.send(server, Message::Order(order));
        }
        out.set_timer((), RETRY_AFTER);
    }

    fn step(&mut self, mode: ReplicationMode, event: Event<Node>, out: &mut Effects<Node>) {
        let needed = if mode == ReplicationMode::Leaderless { out.majority() } else { 1 };
        match event {
            Event::Command(Command::Order(number)) => {
                let order = Order { number, by: out.id() };
                self.told = None;
                explain!(routine, out, "places order {number}");
                self.open.insert(order, Default::default());
                self.send(order, mode, out);
            }
            Event::Command(Command::Look(number)) => {
                explain!(routine, out, "asks {} for the list of orders", near(out.id()));
                self.looks = Some(number);
                self.told = None;
                out.send(near(out.id()), Message::Look(number));
            }
            Event::Timeout(()) if !self.open.is_empty() => {
                self.server = (self.server + 1) % out.roster().servers;
                let open: Vec<Order> = self.open.keys().copied().collect();
                explain!(routine, out, "has no acknowledgment yet, and retries {}", format_orders(&open));
                for order in open {
                    self.send(order, mode, out);
                }
            }
            Event::Receive { from, message: Message::Confirmed(order) } => {
                let Some((stored, _)) = self.open.get_mut(&order) else { return };
                stored.insert(from);
                if mode.has_leader() {
                    // Only a leader acknowledges orders, so send the next one there.
                    self.server = from.0;
                }

                if stored.len() >= needed {
                    explain!(out, "receives the acknowledgment for order {}", order.number);
                    self.open.remove(&order);
                    self.told = Some(Reply::Confirmed(order));
                    out.reply(Reply::Confirmed(order));
                }
            }
            Event::Receive { from, message: Message::Orders(number, orders) }
                if self.looks == Some(number) =>
            {
                explain!(out, "receives the response that {from} sent: {}", format_orders(&orders));
                self.looks = None;
                self.told = Some(Reply::Orders(orders.clone()));
                out.reply(Reply::Orders(orders));
            }
            Event::Start | Event::Timeout(()) | Event::Receive { .. } => {}
        }
    }
}

/// Returns the replica nearest to a client, which serves that client's reads.
pub(crate) fn near(customer: NodeId) -> NodeId {
    NodeId(3 - customer.number())
}

/// Formats orders for a sentence, such as “orders 1 and 2”.
pub(crate) fn format_orders(orders: &[Order]) -> String {
    let sorted = demos_engine::order::in_order(orders, |order| order.number);
    let numbers: Vec<String> = sorted.iter().map(|order| order.number.to_string()).collect();
    match &numbers[..] {
        [] => "no orders".to_owned(),
        [one] => format!("order {one}"),
        [first, second] => format!("orders {first} and {second}"),
        [rest @ .., last] => format!("orders {}, and {last}", rest.join(", ")),
    }
}

impl Process for Node {
    type Message = Message;
    type Timer = ();
    type Command = Command;
    type Reply = Reply;
    type Disk = Disk;
    const TIMERS: &'static [()] = &[()];

    fn disk(&self) -> Disk {
        self.disk.clone()
    }

    fn recover(&self, disk: &Disk) -> Self {
        let customer = self.customer.as_ref().map(|_| Customer::default());
        Self { disk: disk.clone(), ..Self::new(self.rules, customer) }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        let mode = self.rules.way;
        match &mut self.customer {
            Some(customer) => customer.step(mode, event, out),
            None => self.serve(event, out),
        }
    }
}
