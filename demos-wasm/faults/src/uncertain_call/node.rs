//! The demo's three nodes: a shop, a payment service, and the customers, who receive messages from both.

use std::collections::BTreeMap;
use std::fmt;

use demos_engine::sim::{Effects, Event, NodeId, Process, Weight};
use demos_engine::{choices, explain};

/// The shop, which sells lamps and sends charges to the payment service.
pub(crate) const SHOP: NodeId = NodeId(0);
/// The payment service, which processes charges one at a time.
pub(crate) const PAYMENT: NodeId = NodeId(1);
/// The node for all customers, which receives charge notifications and the shop's responses.
pub(crate) const BUYER: NodeId = NodeId(2);

/// The price of a lamp, in euros.
pub(crate) const PRICE: usize = 30;
/// The time that the payment service takes to process a request, in milliseconds.
pub(super) const PROCESSING_TIME: u64 = 16;
/// The shop's timeout for the first attempt, in milliseconds.
const RESPONSE_TIMEOUT: u64 = 150;
/// The number of attempts that the shop makes for one payment before it gives up.
const TRIES: u8 = 3;
/// The time between customers, in milliseconds.
pub(super) const NEXT_BUYER: u64 = 40;
/// The time for which the payment service retains an idempotency key if keys expire, in milliseconds by its local
/// clock.
const KEY_RETENTION: u64 = 1_000;

/// A customer, numbered in order of arrival.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Buyer(pub u16);

impl fmt::Display for Buyer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        const NAMES: [&str; 12] =
            ["Ann", "Ben", "Cara", "Dan", "Eve", "Finn", "Gina", "Hugo", "Ida", "Jan", "Kim", "Leo"];
        let index = usize::from(self.0);
        formatter.write_str(NAMES[index % NAMES.len()])?;
        match index / NAMES.len() {
            0 => Ok(()),
            round => write!(formatter, " {}", round + 1),
        }
    }
}

/// A request's idempotency key, which the shop chooses. Requests with the same key are treated as the same payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct RequestId {
    /// The customer to charge.
    pub buyer: Buyer,
    /// The attempt number if the shop generates a new key for each attempt, and otherwise 1.
    pub copy: u8,
}

/// A message between nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    /// The shop asks the payment service to charge a customer for one lamp.
    Charge(RequestId),
    /// The payment service reports to the shop that the charge succeeded.
    Paid(Buyer),
    /// The payment service notifies a customer of a charge.
    Taken(Buyer),
    /// The shop confirms a customer's order.
    Thanks(Buyer),
    /// The shop notifies a customer that the order failed.
    Sorry(Buyer),
}

/// The timers of the shop and the payment service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// The next customer arrives at the shop.
    Buyer,
    /// The shop times out on the payment that has waited longest.
    Patience,
    /// The payment service finishes its current request.
    Work,
}

choices! {
    /// The shop's retry policy.
    pub(crate) enum Retry {
        /// Exponential backoff with jitter. The timeout doubles with each attempt and is randomly increased by up to
        /// 50%.
        Backoff = "backoff",
        /// The same timeout for every attempt.
        Steady = "steady",
        /// No retries.
        Never = "never",
    }
}

/// The protocol's options.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Rules {
    /// Whether the payment service records the idempotency keys of completed requests, so that it never executes a
    /// request twice.
    pub ids: bool,
    /// Whether all attempts for one payment use the same idempotency key.
    pub same_id: bool,
    /// Whether a charge and its idempotency key are synced to disk before the charge is reported.
    pub durable: bool,
    /// Whether idempotency keys expire after one second.
    pub forgets: bool,
    /// The shop's retry policy.
    pub retry: Retry,
    /// The number of customers that arrive automatically.
    pub buyers: u16,
}

impl Rules {
    /// Returns the importance of timeouts and charges for playback. With more than one customer, these events are
    /// routine, so that playback doesn't pause for each one.
    fn weight(&self) -> Weight {
        if self.buyers > 1 { Weight::Routine } else { Weight::Important }
    }
}

/// A payment that the shop is waiting for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
struct Sale {
    buyer: Buyer,
    tries: u8,
    /// The time at which the attempt times out, on the shop's clock.
    until: u64,
}

/// The shop.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Shop {
    rules: Rules,
    /// The number of customers so far. It is stored on disk so that no two payments have the same idempotency key.
    came: u16,
    /// The pending payments, earliest deadline first.
    open: Vec<Sale>,
    /// The customers who were notified that their order failed.
    pub given_up: Vec<Buyer>,
}

impl Shop {
    fn new(rules: Rules, customer_count: u16) -> Self {
        Self { rules, came: customer_count, open: Vec::new(), given_up: Vec::new() }
    }

    /// Returns the customers whose payments are pending.
    pub(crate) fn waits_for(&self) -> impl ExactSizeIterator<Item = Buyer> + '_ {
        self.open.iter().map(|sale| sale.buyer)
    }

    /// Returns the number of orders placed so far.
    pub(super) fn orders(&self) -> u16 {
        self.came
    }

    /// Returns the shop's retry policy.
    pub(super) fn retry(&self) -> Retry {
        self.rules.retry
    }

    fn sell(&mut self, out: &mut Effects<Node>) {
        let buyer = Buyer(self.came);
        self.came += 1;
        out.persist(Disk::Shop(self.came));
        explain!(routine, out, "takes {buyer}’s order and sends a request to charge €{PRICE}");
        self.send_charge(Sale { buyer, tries: 0, until: 0 }, out);
    }

    /// Sends the next attempt at a payment, and adds the payment to the pending ones with a new deadline.
    fn send_charge(&mut self, mut sale: Sale, out: &mut Effects<Node>) {
        let timeout = match self.rules.retry {
            Retry::Backoff => {
                let backoff = RESPONSE_TIMEOUT << sale.tries;
                out.random(backoff..=backoff * 3 / 2)
            }
            Retry::Steady | Retry::Never => RESPONSE_TIMEOUT,
        };
        sale.tries += 1;
        sale.until = out.clock() + timeout;

        let copy = if self.rules.same_id { 1 } else { sale.tries };
        out.send(PAYMENT, Message::Charge(RequestId { buyer: sale.buyer, copy }));

        let index = self.open.partition_point(|other| other.until <= sale.until);
        self.open.insert(index, sale);
        self.reset_timeout(out);
    }

    /// Sets the timer to the earliest deadline, or cancels it if no payment is pending.
    fn reset_timeout(&self, out: &mut Effects<Node>) {
        let Some(first) = self.open.first() else { return out.cancel_timer(Timer::Patience) };
        let remaining = first.until.saturating_sub(out.clock());
        out.set_timer(Timer::Patience, remaining..=remaining);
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
                    return self.send_charge(sale, out);
                }

                explain!(@weight, out, "times out waiting for {buyer}’s payment and reports a failure");
                self.given_up.push(buyer);
                out.send(BUYER, Message::Sorry(buyer));
                self.reset_timeout(out);
            }
            Event::Receive { message: Message::Paid(buyer), .. } => {
                let Some(index) = self.waits_for().position(|other| other == buyer) else {
                    return explain!(
                        routine,
                        out,
                        "ignores the response about {buyer}’s order, which is already closed"
                    );
                };

                explain!(routine, out, "learns that {buyer} has paid and confirms the order");
                self.open.remove(index);
                out.send(BUYER, Message::Thanks(buyer));
                self.reset_timeout(out);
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

/// The payment service's records.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Ledger {
    /// The number of lamps that each customer has paid for.
    pub paid: BTreeMap<Buyer, usize>,
    /// The idempotency keys of completed requests, oldest first, each with its completion time by the service's clock.
    done: Vec<(RequestId, u64)>,
}

/// The payment service.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Payment {
    rules: Rules,
    /// The unprocessed requests, oldest first.
    pub queue: Vec<RequestId>,
    /// The in-memory copy of the service's durable records.
    pub ledger: Ledger,
}

impl Payment {
    /// Returns the stored idempotency keys, oldest first. Each key is paired with whether it has expired at the
    /// service's local time `clock`.
    pub(super) fn keys(&self, clock: u64) -> impl Iterator<Item = (RequestId, bool)> + '_ {
        self.ledger
            .done
            .iter()
            .map(move |(request, at)| (*request, self.rules.forgets && at + KEY_RETENTION <= clock))
    }

    fn step(&mut self, event: Event<Node>, out: &mut Effects<Node>) {
        match event {
            Event::Receive { message: Message::Charge(request), .. } => {
                explain!(routine, out, "queues the request to charge {} €{PRICE}", request.buyer);
                self.queue.push(request);
                // With a longer queue, the timer is already running for an earlier request.
                if self.queue.len() == 1 {
                    out.set_timer(Timer::Work, PROCESSING_TIME..=PROCESSING_TIME);
                }
            }
            Event::Timeout(Timer::Work) => {
                if !self.queue.is_empty() {
                    let request = self.queue.remove(0);
                    self.charge(request, out);
                }
                if !self.queue.is_empty() {
                    out.set_timer(Timer::Work, PROCESSING_TIME..=PROCESSING_TIME);
                }
            }
            Event::Start | Event::Command(()) | Event::Timeout(_) | Event::Receive { .. } => {}
        }
    }

    /// Charges the customer unless the request's idempotency key has already been used. Always responds, because an
    /// earlier response may have been lost.
    fn charge(&mut self, request: RequestId, out: &mut Effects<Node>) {
        let weight = self.rules.weight();
        let buyer = request.buyer;
        let clock = out.clock();

        if self.rules.forgets {
            self.ledger.done.retain(|(_, at)| *at + KEY_RETENTION > clock);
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

/// The notifications that customers have received.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Purse {
    /// The number of charges for each customer.
    pub taken: BTreeMap<Buyer, usize>,
    /// The number of customers who received a lamp.
    pub lamps: usize,
    /// The number of customers who were notified that their order failed.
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

/// One of the demo's three nodes.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Node {
    /// The [`SHOP`] node.
    Shop(Shop),
    /// The [`PAYMENT`] node.
    Payment(Payment),
    /// The [`BUYER`] node.
    Buyer(Purse),
}

impl Node {
    /// Creates all three nodes, in order of ID.
    pub(crate) fn all(rules: Rules) -> [Self; 3] {
        let payment = Payment { rules, queue: Vec::new(), ledger: Ledger::default() };
        [Self::Shop(Shop::new(rules, 0)), Self::Payment(payment), Self::Buyer(Purse::default())]
    }
}

/// The state that survives a crash.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Disk {
    /// The number of customers that the shop has had.
    Shop(u16),
    /// The payment service's charges and idempotency keys.
    Payment(Ledger),
    /// Customers have no durable state.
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
            (Self::Shop(shop), Disk::Shop(customer_count)) => {
                Self::Shop(Shop::new(shop.rules, *customer_count))
            }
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
