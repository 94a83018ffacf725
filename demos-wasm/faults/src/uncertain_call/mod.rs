//! A call that gets no response may or may not have taken effect. A shop sends charges to a payment service over a
//! network that loses messages (Birrell and Nelson, “Implementing Remote Procedure Calls”, 1984, §3), and its own
//! retries can keep a slow service overloaded (Bronson and others, “Metastable Failures in Distributed Systems”, 2021).
//!
//! [`node`] contains the protocol, `ghost` the ghost state, and `scenarios` the guided runs and missions.
//!
//! Not modeled: a payment service with more than one machine, and a shop that resumes its pending orders after a crash.

mod beats;
mod ghost;
pub(crate) mod node;
mod scenarios;
mod scene;
#[cfg(test)]
mod tests;

use demos_engine::explore::{Bounds, Model};
use demos_engine::figure::{
    Demo, Info, Invariant, Liveness, Moment, OptionLabel, OptionSpec, Scenario, Values,
};
use demos_engine::lesson::{Mission, Pace};
use demos_engine::prelude::Beat;
use demos_engine::scene::drawing::Color;
use demos_engine::scene::{Fact, Scene};
use demos_engine::sim::{Action, Change, CommandId, Link, Links, Node as Place, NodeId, World};
use demos_engine::view::diagram::Lane;
use demos_engine::view::node_view::{Block, BlockState, MessageView, NodeStyle, NodeView};
use demos_engine::{choices, options};
use ghost::GhostState;
use node::{BUYER, Buyer, Message, Node, PAYMENT, PRICE, Payment, Purse, Retry, Rules, SHOP, Shop};

/// The maximum number of customers to list by name.
const NAMED_CUSTOMERS_MAX: usize = 5;
/// The queue length at which the payment service counts as overloaded, because the last queued request will time out
/// before it is answered.
const OVERLOAD_THRESHOLD: usize = 8;

options! {
    /// The options of the demo.
    struct Options {
        ids: bool = OptionSpec::rule("ids", "Payment stores idempotency keys and never applies the same request twice"),
        same_id: bool = OptionSpec::rule("same-id", "a retry reuses the idempotency key of the first attempt"),
        durable: bool = OptionSpec::rule("durable", "Payment syncs each charge to disk before it responds"),
        memory: Retention = OptionSpec::choice("memory", Retention::NAMES, "how long Payment keeps an idempotency key: forever, or for one second"),
        retry: Retry = OptionSpec::choice("retry", Retry::NAMES, "the retry policy: exponential backoff with jitter, a fixed timeout, or no retries"),
        buyers: u16 = OptionSpec::integer("buyers", (1, 200, 1), "number of customers, arriving 40 ms apart"),
    }
}

choices! {
    /// The time for which the payment service retains an idempotency key.
    enum Retention {
        Forever = "forever",
        Second = "second",
    }
}

/// The `uncertain-call` demo.
#[derive(Debug, Clone)]
pub(crate) struct UncertainCall {
    rules: Rules,
}

impl Demo for UncertainCall {
    type Process = Node;
    type GhostState = GhostState;

    const INFO: Info = Info {
        id: "uncertain-call",
        title: "Timeouts, retries and idempotency",
        summary: "Drop a response and see how a retry affects a payment, with and without idempotency keys.",
        source: "Birrell and Nelson, Implementing Remote Procedure Calls, 1984, §3; Bronson and others, Metastable Failures in Distributed Systems, 2021",
    };
    const VERSION: u32 = 1;
    const OPTIONS: &'static [OptionSpec] = Options::SPECS;
    const LABELS: &'static [OptionLabel] = &[
        Options::ids.label("Idempotency keys"),
        Options::same_id.label("Reuse the key on retry"),
        Options::durable.label("Durable charges"),
        Options::memory.label_choices("Key retention", &["Forever", "One second"]),
        Options::retry.label_choices("Retry policy", &["Backoff", "Fixed timeout", "No retries"]),
        Options::buyers.label("Customers"),
    ];
    const PEOPLE: &'static [NodeId] = &[BUYER];
    const NAMES: &'static [(NodeId, &'static str)] =
        &[(SHOP, "Shop"), (PAYMENT, "Payment"), (BUYER, "Customer")];
    const COLORS: &'static [(NodeId, Color)] = &[(BUYER, Color::Gold)];
    const MAIN_OPTION: Option<&'static str> = Some(Options::ids.name);
    // A retry storm consists of routine steps.
    const PACE: Pace = Pace::NORMAL.with_time_lapse();
    const SUPERSEDED_RUNS: &'static [&'static str] = &[scenarios::FIRST_ORDER.id];
    // Keys must be kept forever, because an expired idempotency key no longer prevents duplicate charges.
    const SAFE_OPTIONS: &'static [(&'static str, &'static str)] = &[Options::memory.written("forever")];
    const MODEL: Model = Model {
        options: &[Options::ids.on()],
        bounds: Bounds { timeouts: [1, 2, Bounds::UNLIMITED, 0], ..Bounds::SMALL.with_requests(0) },
    };

    fn new(values: &Values) -> Self {
        let Options { ids, same_id, durable, memory, retry, buyers } = Options::read(values);
        Self { rules: Rules { ids, same_id, durable, forgets: memory == Retention::Second, retry, buyers } }
    }

    fn world(&self) -> World<Node> {
        World::new(Node::all(self.rules))
    }

    fn links(&self) -> Links {
        Links::mesh(self.world().roster(), &Link::new(25..=35))
    }

    fn requests(&self, _: &World<Node>, node: NodeId) -> Vec<(CommandId, String)> {
        if node == SHOP { vec![(CommandId::USUAL, "Place an order".to_owned())] } else { Vec::new() }
    }

    fn command(&self, node: NodeId, ask: CommandId, _: u32) -> Option<()> {
        (node == SHOP && ask == CommandId::USUAL).then_some(())
    }

    fn invariants() -> &'static [Invariant<Node, GhostState>] {
        &ghost::INVARIANTS
    }

    fn liveness(&self) -> Option<Liveness<Node, GhostState>> {
        Some(ghost::liveness(self.rules))
    }

    fn observe(ghost: &mut GhostState, world: &World<Node>, action: Action, change: &Change<Node>) {
        ghost.observe(world, action, change);
    }

    fn scenarios() -> &'static [Scenario<Node, GhostState>] {
        scenarios::ALL
    }

    fn free_play() -> Option<&'static Scenario<Node, GhostState>> {
        Some(&scenarios::FREE_PLAY)
    }

    fn free_play_options(values: &Values) -> &'static [&'static str] {
        const LOAD: &[&str] = &[Options::buyers.name, Options::retry.name];
        let has_chart = usize::from(Options::read(values).buyers) > NAMED_CUSTOMERS_MAX;
        if has_chart { LOAD } else { &[] }
    }

    fn missions() -> &'static [Mission<Node, GhostState>] {
        scenarios::MISSIONS
    }

    fn scene(&self, moment: &Moment<'_, Self>) -> Scene {
        scene::draw(self.rules, moment)
    }

    fn facts(
        &self,
        world: &World<Node>,
        _: &Self::GhostState,
        action: Action,
        change: &Change<Node>,
    ) -> Vec<Fact> {
        scene::facts(world, action, change)
    }

    fn beats(&self, world: &World<Node>, _: &GhostState, _: Action, change: &Change<Node>) -> Vec<Beat> {
        beats::beats(world, change)
    }

    fn status(&self, moment: &Moment<'_, Self>) -> Option<Beat> {
        beats::status(moment)
    }

    fn view(node: &Place<Node>) -> NodeView {
        match &node.process {
            Node::Shop(shop) => view_of_shop(shop),
            Node::Payment(payment) => view_of_payment(payment),
            Node::Buyer(purse) => view_of_buyer(purse),
        }
    }

    /// Returns a node's lane in the timeline. The lane has no label, because with hundreds of customers a label would
    /// change too often to be useful.
    fn lane(node: &Place<Node>) -> Lane {
        let class = if node.up { NodeStyle::Plain.class() } else { "crashed" };
        Lane { class, label: String::new() }
    }

    fn message(message: &Message) -> MessageView {
        match message {
            Message::Charge(id) => MessageView::request(format!("charge {} €{PRICE}", id.buyer))
                .with_description(format!("a request to charge {} €{PRICE}", id.buyer)),
            Message::Paid(buyer) => MessageView::accept(format!("OK ({buyer})"))
                .with_description(format!("the response confirming {buyer}’s payment")),
            Message::Taken(buyer) => MessageView::data(format!("−€{PRICE}"))
                .with_description(format!("a notice that {buyer} was charged €{PRICE}")),
            Message::Thanks(buyer) => MessageView::new("sync", "confirmed")
                .with_description(format!("{buyer}’s order is confirmed")),
            Message::Sorry(buyer) => {
                MessageView::reject("failed").with_description(format!("{buyer}’s payment failed"))
            }
        }
    }
}

/// Lists the customers, as in `Ann and Ben`, or gives their number if there are many.
fn people(buyers: impl Iterator<Item = Buyer>) -> String {
    let names: Vec<String> = buyers.map(|buyer| buyer.to_string()).collect();
    match &names[..] {
        [] => "none".to_owned(),
        [one] => one.clone(),
        [first, second] => format!("{first} and {second}"),
        [rest @ .., last] if names.len() <= NAMED_CUSTOMERS_MAX => format!("{}, and {last}", rest.join(", ")),
        more => format!("{} customers", more.len()),
    }
}

fn view_of_shop(shop: &Shop) -> NodeView {
    let caption = match (shop.waits_for().len(), shop.given_up.len()) {
        (0, 0) => String::new(),
        (1, _) => "waiting".to_owned(),
        (0, gone) => format!("{gone} timed out"),
        (more, _) => format!("{more} pending"),
    };
    NodeView::new(NodeStyle::Plain, caption)
        .volatile("pending", people(shop.waits_for()))
        .volatile("timed out", people(shop.given_up.iter().copied()))
}

fn view_of_payment(payment: &Payment) -> NodeView {
    let lamps: usize = payment.ledger.paid.values().sum();
    let taken = if lamps == 0 { String::new() } else { format!("charged €{}", lamps * PRICE) };
    let waiting = payment.queue.len();
    let style = if waiting >= OVERLOAD_THRESHOLD { NodeStyle::Busy } else { NodeStyle::Plain };
    let mut view = NodeView::new(style, taken).durable("total charged", format!("€{}", lamps * PRICE));
    // A single request in progress is normal, so show the queue only if others are waiting behind it.
    if waiting > 1 {
        view.log = payment.queue.iter().map(waiting_request).collect();
    }
    view.volatile("queue length", waiting)
}

fn waiting_request(id: &node::RequestId) -> Block {
    Block {
        state: BlockState::Stored,
        label: id.buyer.to_string(),
        words: format!("a request to charge {} €{PRICE}", id.buyer),
        group: id.buyer.0.into(),
    }
}

fn view_of_buyer(purse: &Purse) -> NodeView {
    let gone = purse.taken.values().sum::<usize>() * PRICE;
    let lamps = match purse.lamps {
        0 => String::new(),
        1 => ", 1 lamp".to_owned(),
        more => format!(", {more} lamps"),
    };
    let caption = if gone == 0 { String::new() } else { format!("−€{gone}{lamps}") };
    NodeView::new(NodeStyle::Client, caption)
        .volatile("charges seen", format!("€{gone}"))
        .volatile("confirmed orders", purse.lamps)
        .volatile("failed orders", purse.sorry)
}
