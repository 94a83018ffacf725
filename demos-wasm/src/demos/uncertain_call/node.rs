//! The shop, the payment service, and whoever buys and hears of both.

use std::collections::BTreeMap;
use std::fmt;

use crate::sim::{Effects, Event, NodeId, Process, Weight};
use crate::{choices, explain};

/// Sells lamps, and asks the payment service for the money.
pub const SHOP: NodeId = NodeId(0);
/// Takes money, one request after the other.
pub const PAYMENT: NodeId = NodeId(1);
/// Whoever buys: hears of money that is gone, and what the shop says.
pub const BUYER: NodeId = NodeId(2);

/// What a lamp costs, in euros.
pub const PRICE: usize = 30;
/// How long the payment service works on a request, in milliseconds.
pub(super) const WORK: u64 = 16;
/// How long the shop waits for its first answer, in milliseconds.
const PATIENCE: u64 = 150;
/// How often the shop asks for the same money before it gives up.
const TRIES: u8 = 3;
/// From one buyer to the next, in milliseconds.
pub(super) const NEXT_BUYER: u64 = 40;
/// How long the payment service remembers a request where it forgets, in milliseconds of its own clock.
const MEMORY: u64 = 1_000;

/// Somebody who buys a lamp, by their place in the order in which they come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Buyer(pub u16);

impl fmt::Display for Buyer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        const NAMES: [&str; 12] =
            ["Ann", "Ben", "Cleo", "Dan", "Eve", "Finn", "Gina", "Hugo", "Ida", "Jan", "Kim", "Leo"];
        let place = usize::from(self.0);
        formatter.write_str(NAMES[place % NAMES.len()])?;
        match place / NAMES.len() {
            0 => Ok(()),
            round => write!(formatter, " {}", round + 1),
        }
    }
}

/// The id of a request. The shop chooses it, and the same id means the same payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId {
    /// Who shall pay.
    pub buyer: Buyer,
    /// 1 for all tries, or where the shop makes up a new id for each: which try it is.
    pub copy: u8,
}

/// What is said.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Message {
    /// Shop to payment service: take the price of a lamp from this buyer.
    Charge(RequestId),
    /// Payment service to shop: it is taken.
    Paid(Buyer),
    /// Payment service to buyer: your money is gone.
    Taken(Buyer),
    /// Shop to buyer: here is your lamp.
    Thanks(Buyer),
    /// Shop to buyer: that didn’t work, no lamp.
    Sorry(Buyer),
}

/// What can run out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Of the shop: the next buyer comes.
    Buyer,
    /// Of the shop: no answer in time for the payment that has waited longest.
    Patience,
    /// Of the payment service: it has done what it works on.
    Work,
}

choices! {
    /// The shop's retry policy.
    pub enum Retry {
        /// Exponential backoff: the timeout doubles with each attempt, plus up to 50% of jitter.
        Backoff = "backoff",
        /// The same timeout for every attempt.
        Steady = "steady",
        /// No retries.
        Never = "never",
    }
}

/// What can be set.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Rules {
    /// The payment service remembers the ids of what it has done, and does nothing twice.
    pub ids: bool,
    /// All tries for one payment have the same id.
    pub same_id: bool,
    /// What was taken, and for which id, is on disk before anybody hears of it.
    pub durable: bool,
    /// Ids are forgotten after a second.
    pub forgets: bool,
    /// How the shop asks again.
    pub retry: Retry,
    /// How many buyers come by themselves.
    pub buyers: u16,
}

impl Rules {
    /// Where many buy, nobody wants to stop at each of them.
    fn weight(&self) -> Weight {
        if self.buyers > 1 { Weight::Routine } else { Weight::Important }
    }
}

/// A payment that the shop waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
struct Sale {
    buyer: Buyer,
    tries: u8,
    /// When its patience is over, by the shop’s own clock.
    until: u64,
}

/// The shop.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Shop {
    rules: Rules,
    /// How many have come. On disk, so that no two payments ever have the same id.
    came: u16,
    /// The one whose time is up first comes first.
    open: Vec<Sale>,
    /// Those who were told that it didn’t work.
    pub given_up: Vec<Buyer>,
}

impl Shop {
    fn new(rules: Rules, came: u16) -> Self {
        Self { rules, came, open: Vec::new(), given_up: Vec::new() }
    }

    /// Who it waits for.
    pub fn waits_for(&self) -> impl ExactSizeIterator<Item = Buyer> + '_ {
        self.open.iter().map(|sale| sale.buyer)
    }

    /// The number of orders placed so far.
    pub(super) fn orders(&self) -> u16 {
        self.came
    }

    /// The retry policy in force.
    pub(super) fn retry(&self) -> Retry {
        self.rules.retry
    }

    fn sell(&mut self, out: &mut Effects<Node>) {
        let buyer = Buyer(self.came);
        self.came += 1;
        out.persist(Disk::Shop(self.came));
        explain!(routine, out, "takes {buyer}’s order and sends a request to charge €{PRICE}");
        self.ask(Sale { buyer, tries: 0, until: 0 }, out);
    }

    fn ask(&mut self, mut sale: Sale, out: &mut Effects<Node>) {
        let patience = match self.rules.retry {
            Retry::Backoff => out.random((PATIENCE << sale.tries)..=(PATIENCE << sale.tries) * 3 / 2),
            Retry::Steady | Retry::Never => PATIENCE,
        };
        sale.tries += 1;
        sale.until = out.clock() + patience;
        let copy = if self.rules.same_id { 1 } else { sale.tries };
        out.send(PAYMENT, Message::Charge(RequestId { buyer: sale.buyer, copy }));
        let place = self.open.partition_point(|other| other.until <= sale.until);
        self.open.insert(place, sale);
        self.wait(out);
    }

    fn wait(&self, out: &mut Effects<Node>) {
        let Some(first) = self.open.first() else { return out.cancel_timer(Timer::Patience) };
        let left = first.until.saturating_sub(out.clock());
        out.set_timer(Timer::Patience, left..=left);
    }

    fn step(&mut self, event: Event<Node>, out: &mut Effects<Node>) {
        let weight = self.rules.weight();
        match event {
            Event::Command(()) => self.sell(out),
            Event::Timeout(Timer::Buyer) => {
                self.sell(out);
                self.expect_buyers(out);
            }
            Event::Timeout(Timer::Patience) if !self.open.is_empty() => {
                let sale = self.open.remove(0);
                let buyer = sale.buyer;
                if sale.tries < TRIES && self.rules.retry != Retry::Never {
                    explain!(@weight, out, "times out waiting for {buyer}’s payment and retries");
                    return self.ask(sale, out);
                }
                explain!(@weight, out, "times out waiting for {buyer}’s payment and reports a failure");
                self.given_up.push(buyer);
                out.send(BUYER, Message::Sorry(buyer));
                self.wait(out);
            }
            Event::Receive { message: Message::Paid(buyer), .. } => {
                let Some(place) = self.waits_for().position(|other| other == buyer) else {
                    return explain!(
                        routine,
                        out,
                        "ignores the response about {buyer}’s order, which is already closed"
                    );
                };
                explain!(routine, out, "learns that {buyer} has paid and confirms the order");
                self.open.remove(place);
                out.send(BUYER, Message::Thanks(buyer));
                self.wait(out);
            }
            Event::Start => self.expect_buyers(out),
            Event::Timeout(_) | Event::Receive { .. } => {}
        }
    }

    fn expect_buyers(&self, out: &mut Effects<Node>) {
        if self.came < self.rules.buyers {
            out.set_timer(Timer::Buyer, NEXT_BUYER..=NEXT_BUYER);
        }
    }
}

/// What the payment service keeps.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Ledger {
    /// How many lamps each buyer has paid for.
    pub paid: BTreeMap<Buyer, usize>,
    /// Which requests were done, and when by its own clock, oldest first.
    done: Vec<(RequestId, u64)>,
}

/// The payment service.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Payment {
    rules: Rules,
    /// What it hasn’t got round to, oldest first.
    pub queue: Vec<RequestId>,
    /// What its disk should hold.
    pub ledger: Ledger,
}

impl Payment {
    /// The stored idempotency keys, oldest first, each with whether it has expired when the service's clock reads `clock`.
    pub(super) fn keys(&self, clock: u64) -> impl Iterator<Item = (RequestId, bool)> + '_ {
        self.ledger
            .done
            .iter()
            .map(move |(request, at)| (*request, self.rules.forgets && at + MEMORY <= clock))
    }

    fn step(&mut self, event: Event<Node>, out: &mut Effects<Node>) {
        match event {
            Event::Receive { message: Message::Charge(request), .. } => {
                explain!(routine, out, "queues the request to charge {} €{PRICE}", request.buyer);
                self.queue.push(request);
                if self.queue.len() == 1 {
                    out.set_timer(Timer::Work, WORK..=WORK);
                }
            }
            Event::Timeout(Timer::Work) => {
                if !self.queue.is_empty() {
                    let request = self.queue.remove(0);
                    self.charge(request, out);
                }
                if !self.queue.is_empty() {
                    out.set_timer(Timer::Work, WORK..=WORK);
                }
            }
            Event::Start | Event::Command(()) | Event::Timeout(_) | Event::Receive { .. } => {}
        }
    }

    /// Takes the money, unless it has done so for the same id. It answers in any case: the first answer may be lost.
    fn charge(&mut self, request: RequestId, out: &mut Effects<Node>) {
        let (weight, buyer, clock) = (self.rules.weight(), request.buyer, out.clock());
        if self.rules.forgets {
            self.ledger.done.retain(|(_, at)| *at + MEMORY > clock);
        }
        if self.rules.ids && self.ledger.done.iter().any(|(done, _)| *done == request) {
            explain!(@weight, out, "recognizes the idempotency key and repeats its response without charging again");
            return out.send(SHOP, Message::Paid(buyer));
        }
        explain!(@weight, out, "charges {buyer} €{PRICE}");
        *self.ledger.paid.entry(buyer).or_default() += 1;
        if self.rules.ids {
            self.ledger.done.push((request, clock));
        }
        let disk = Disk::Payment(self.ledger.clone());
        if self.rules.durable {
            out.persist(disk)
        } else {
            out.write(disk)
        }
        out.send(BUYER, Message::Taken(buyer));
        out.send(SHOP, Message::Paid(buyer));
    }
}

/// What those who buy have heard.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Purse {
    /// How often money went, by buyer.
    pub taken: BTreeMap<Buyer, usize>,
    /// How many got a lamp.
    pub lamps: usize,
    /// How many were told that it didn’t work.
    pub sorry: usize,
}

impl Purse {
    fn step(&mut self, event: Event<Node>, out: &mut Effects<Node>) {
        let Event::Receive { message, .. } = event else { return };
        match message {
            Message::Taken(buyer) => {
                explain!(routine, out, "sees a charge of €{PRICE} on {buyer}’s card");
                *self.taken.entry(buyer).or_default() += 1;
            }
            Message::Thanks(_) => self.lamps += 1,
            Message::Sorry(_) => self.sorry += 1,
            Message::Charge(_) | Message::Paid(_) => {}
        }
    }
}

/// One of the three.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Node {
    /// [`SHOP`].
    Shop(Shop),
    /// [`PAYMENT`].
    Payment(Payment),
    /// [`BUYER`].
    Buyer(Purse),
}

impl Node {
    /// All three, in the order of their ids.
    pub fn all(rules: Rules) -> [Self; 3] {
        let payment = Payment { rules, queue: Vec::new(), ledger: Ledger::default() };
        [Self::Shop(Shop::new(rules, 0)), Self::Payment(payment), Self::Buyer(Purse::default())]
    }
}

/// What survives a crash.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Disk {
    /// How many buyers the shop has had.
    Shop(u16),
    /// What was taken, and for which requests.
    Payment(Ledger),
    /// Those who buy keep nothing.
    Buyer,
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    type Command = ();
    type Reply = ();
    type Disk = Disk;

    const TIMERS: &'static [Timer] = &[Timer::Buyer, Timer::Patience, Timer::Work];

    fn disk(&self) -> Disk {
        match self {
            Self::Shop(shop) => Disk::Shop(shop.came),
            Self::Payment(payment) => Disk::Payment(payment.ledger.clone()),
            Self::Buyer(_) => Disk::Buyer,
        }
    }

    fn recover(&self, disk: &Disk) -> Self {
        match (self, disk) {
            (Self::Shop(shop), Disk::Shop(came)) => Self::Shop(Shop::new(shop.rules, *came)),
            (Self::Payment(payment), Disk::Payment(ledger)) => {
                Self::Payment(Payment { rules: payment.rules, queue: Vec::new(), ledger: ledger.clone() })
            }
            _ => Self::Buyer(Purse::default()),
        }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match self {
            Self::Shop(shop) => shop.step(event, out),
            Self::Payment(payment) => payment.step(event, out),
            Self::Buyer(purse) => purse.step(event, out),
        }
    }
}
