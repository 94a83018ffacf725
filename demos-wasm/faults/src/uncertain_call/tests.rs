//! Tests of the protocol's guarantees. The tests shared by all demos are in `tests/every_demo.rs`.

use super::ghost::{GhostState, paid, shop};
use super::node::{Buyer, Message, Node, PAYMENT, Retry, Rules, SHOP, Timer};
use crate::registered;
use demos_engine::figure::{Settings, Value};
use demos_engine::sim::world::place_of;
use demos_engine::sim::{Action, Intervention, StepContext, World};

const ANN: Buyer = Buyer(0);
const ALL: Rules =
    Rules { ids: true, same_id: true, durable: true, forgets: false, retry: Retry::Steady, buyers: 1 };

/// The three nodes and their ghost state, without a simulated network.
struct Cluster {
    world: World<Node>,
    ghost: GhostState,
    /// The current time, which is the same on every node.
    clock: u64,
}

impl Cluster {
    /// Creates a cluster in which Ann has ordered a lamp and the shop has sent the charge.
    fn new(rules: Rules) -> Self {
        let mut cluster =
            Self { world: World::new(Node::all(rules)), ghost: GhostState::default(), clock: 0 };
        cluster.world.ids().for_each(|id| cluster.act(Action::Start(id)));
        cluster.fire(Timer::Buyer);
        cluster
    }

    fn act(&mut self, action: Action) {
        let context = StepContext { clock: self.clock, ..StepContext::default() };
        let change = self.world.apply_in(context, action).unwrap();
        self.ghost.observe(&self.world, action, &change);
    }

    fn fire(&mut self, timer: Timer) {
        let node = if timer == Timer::Work { PAYMENT } else { SHOP };
        self.act(Action::Fire(node, place_of::<Node>(timer)));
    }

    /// Applies the action that `how` returns, such as delivery or loss, to every in-flight message that matches
    /// `is_meant`.
    fn apply_to_messages(
        &mut self,
        is_match: impl Fn(&Message) -> bool,
        how: impl Fn(demos_engine::sim::MessageId) -> Action,
    ) {
        while let Some(flight) = self.world.flights().iter().find(|flight| is_match(&flight.message)) {
            self.act(how(flight.id));
        }
    }

    fn deliver(&mut self, is_match: impl Fn(&Message) -> bool) {
        self.apply_to_messages(is_match, Action::Deliver);
    }

    /// Lets the payment service process the charge, then drops its response and fires the shop's timeout.
    fn lose_response(&mut self) {
        self.deliver(|message| matches!(message, Message::Charge(_)));
        self.fire(Timer::Work);
        self.apply_to_messages(|message| matches!(message, Message::Paid(_)), Action::Lose);
        self.fire(Timer::Patience);
    }

    fn lamps_paid(&self) -> usize {
        paid(&self.world).map(|(_, lamps)| lamps).sum()
    }
}

#[test]
fn a_lost_response_causes_a_charge_per_attempt_without_deduplication() {
    for (rules, expected) in [
        (ALL, 1),
        (Rules { ids: false, ..ALL }, 3),
        (Rules { same_id: false, ..ALL }, 3),
        (Rules { retry: Retry::Never, ids: false, ..ALL }, 1),
    ] {
        let mut cluster = Cluster::new(rules);
        while !cluster.world.flights().iter().any(|flight| matches!(flight.message, Message::Sorry(_))) {
            cluster.lose_response();
        }
        assert_eq!(cluster.lamps_paid(), expected, "{rules:?}");
        assert_eq!(shop(&cluster.world).unwrap().given_up, [ANN]);
    }
}

#[test]
fn an_idempotency_key_protects_until_it_expires() {
    for (clock, expected) in [(999, 1), (1_000, 2)] {
        let mut cluster = Cluster::new(Rules { forgets: true, ..ALL });
        cluster.lose_response();
        cluster.clock = clock;
        cluster.lose_response();
        assert_eq!(cluster.lamps_paid(), expected, "after {clock} ms");
    }
}

#[test]
fn a_backlog_without_retries_is_not_a_retry_storm() {
    for (retry, is_storm) in [("never", false), ("steady", true)] {
        let options = vec![("retry".to_owned(), Value::Text(retry.to_owned()))];
        let settings = Settings { seed: 0, scenario: Some("finish-off".to_owned()), options };
        let mut run = registered("uncertain-call").open(&settings).unwrap();
        run.intervene(run.now(), Intervention::Pause(PAYMENT));
        while run.now().0 < 1_500 && run.forward() {}
        run.intervene(run.now(), Intervention::Resume(PAYMENT));
        while run.now().0 < 3_000 && run.forward() {}
        assert_eq!(run.records().iter().any(|record| record.solves), is_storm, "{retry}");
    }
}

#[test]
fn the_scene_shows_the_cause_and_the_outcome() {
    for (scenario, expected) in [
        (
            "twice",
            &[
                "first try: timeout (response lost), charged",
                "retry: paid, charged again",
                "€60",
                "harged twice",
            ][..],
        ),
        ("known", &["retry with key ann-1: paid, known key", "€30 in total"]),
        (
            "five-silences",
            &[
                "Ann: timeout (response lost), charged",
                "Ben: timeout (request lost), not charged",
                "Cara: timeout (response late), charged",
                "Dan: timeout (queue stalled), charged",
                "Eve: timeout (request late), charged",
                "4 charged anyway",
            ],
        ),
        ("storm", &["25 orders and 50 retries per second", "charged anyway"]),
    ] {
        let settings = Settings { scenario: Some(scenario.to_owned()), ..Settings::default() };
        let mut run = registered("uncertain-call").open(&settings).unwrap();
        while run.is_guided() && run.forward() {}
        let scene = run.describe();
        assert!(expected.iter().all(|words| scene.contains(words)), "{scenario}: {scene}");
    }
}

#[test]
fn the_scene_erases_a_charge_only_if_a_power_failure_loses_it() {
    for durable in [true, false] {
        let options = vec![("durable".to_owned(), Value::Flag(durable))];
        let settings = Settings { seed: 0, scenario: Some("charge-twice".to_owned()), options };
        let mut run = registered("uncertain-call").open(&settings).unwrap();
        while !run.describe().contains("€30 in total") {
            assert!(run.forward());
        }
        assert!(run.intervene(run.now(), Intervention::PowerFailure(PAYMENT)));
        assert_eq!(run.describe().contains("erased"), !durable, "{}", run.describe());
    }
}
