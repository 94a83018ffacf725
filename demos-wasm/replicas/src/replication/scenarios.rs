//! Guided runs and missions. The narration is computed from the run, because readers can change the replication mode.

use super::ghost::leaders;
use super::node::{Message, Order, ReplicationMode, Reply, format_orders, near};
use super::{ANN, BEN, ORDER, Options, READ_ORDERS, Replication};
use demos_engine::figure::{Cue, MissionOf, NowOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choices, Judgement, Mission, MissionStatus, Question, Solution};
use demos_engine::sim::{EventKind, Intervention, Links, NodeId, Record};

const ANN_ORDERS: Intervention = Intervention::Request(ANN, ORDER);
const BEN_ORDERS: Intervention = Intervention::Request(BEN, ORDER);
const ANN_READS: Intervention = Intervention::Request(ANN, READ_ORDERS);

/// Returns the replica that accepts Ben's orders: the leader if there is exactly one, and otherwise his nearest
/// replica.
fn accepting_server(now: &NowOf<'_, Replication>) -> NodeId {
    match leaders(now.world)[..] {
        [leader] => leader,
        _ => near(BEN),
    }
}

/// Returns the two replicas other than the one that accepts Ben's orders.
fn others(now: &NowOf<'_, Replication>) -> [NodeId; 2] {
    let acceptor = accepting_server(now);
    let mut others = now.world.servers().filter(|&id| id != acceptor);
    [(); 2].map(|()| others.next().unwrap_or(acceptor))
}

/// Returns the first crashed replica, or S1 if all replicas are running.
fn crashed(now: &NowOf<'_, Replication>) -> NodeId {
    now.world.servers().find(|&id| !now.world.is_up(id)).unwrap_or(NodeId(0))
}

/// Returns whether the leader has just sent its log and all replicas are up to date.
fn has_copied(now: &NowOf<'_, Replication>) -> bool {
    let acceptor = accepting_server(now);
    let orders = |id: NodeId| now.world.node(id).process.orders().len();
    let is_copy = |message: &Message| matches!(message, Message::Copy(..));
    now.world.servers().all(|id| orders(id) == orders(acceptor))
        && now.world.flights().iter().any(|flight| flight.from == acceptor && is_copy(&flight.message))
}

/// Returns whether all replicas have started and the first heartbeats are in flight.
fn has_begun(now: &NowOf<'_, Replication>) -> bool {
    has_copied(now) && now.world.servers().all(|id| now.world.node(id).timers().next().is_some())
}

/// Returns whether the replicas are up to date and a round of heartbeats after the first is in flight.
fn is_running(now: &NowOf<'_, Replication>) -> bool {
    has_copied(now) && now.since_cue() > 60
}

fn reply<'a>(now: &NowOf<'a, Replication>, customer: NodeId) -> Option<&'a Reply> {
    now.world.node(customer).process.customer.as_ref()?.told.as_ref()
}

fn is_acknowledged(now: &NowOf<'_, Replication>, customer: NodeId) -> bool {
    matches!(reply(now, customer), Some(Reply::Confirmed(_)))
}

fn replication_mode(now: &NowOf<'_, Replication>) -> ReplicationMode {
    now.world.node(ANN).process.rules.way
}

/// Returns a sentence that states whether any acknowledged order is lost or unavailable.
fn outcome(now: &NowOf<'_, Replication>) -> String {
    match (&now.ghost.lost(now.world)[..], &now.ghost.unavailable(now.world)[..]) {
        ([], []) => "No acknowledged order is lost.".to_owned(),
        ([], orders) => {
            format!(
                "Only a crashed replica has {}, so the data is unavailable but not lost.",
                format_orders(orders)
            )
        }
        (lost, _) => {
            format!("Despite the acknowledgment, the log no longer contains {}.", format_orders(lost))
        }
    }
}

/// Describes which replicas accept orders after a crash, and whether any acknowledged order is lost or unavailable.
fn after_failover(now: &NowOf<'_, Replication>) -> String {
    if replication_mode(now).has_leader() {
        format!("{} is the new leader. {}", accepting_server(now), outcome(now))
    } else {
        format!("The other replicas still accept orders. {}", outcome(now))
    }
}

const fn scenario(id: &'static str, title: &'static str) -> ScenarioOf<Replication> {
    Scenario { opening: has_begun, ..Scenario::new(id, title) }
}

pub(super) const FREE_PLAY: ScenarioOf<Replication> = scenario("free-play", "Free play");

/// The guided runs. The first is the default.
pub(super) const ALL: &[ScenarioOf<Replication>] =
    &[LEADER_DIES, SEMI_SYNCHRONOUS, FULLY_SYNCHRONOUS, OWN_ORDER];

const LEADER_DIES: ScenarioOf<Replication> = Scenario {
    questions: &[Question {
        id: "which-survive",
        text: "A leader replicates its log in the background. It acknowledges Ann’s order and, a while later, Ben’s. Immediately afterward, it crashes, and a follower takes over. Select the orders that survive.",
        choices: Choices::Marks(&["Ann’s order 1", "Ben’s order 2"]),
        judge: |now, _, _| match now.ghost.lost(now.world)[..] {
            [] if replication_mode(now) == ReplicationMode::SeveralLeaders => Judgement::answer(
                0b11,
                "Both orders survived: with multiple leaders, replicas merge their logs, so the restarted replica sent order 2 to the others.",
            ),
            [] => Judgement::answer(
                0b11,
                "Both orders survived: each one reached a second replica before the crash.",
            ),
            [Order { number, by }] => Judgement::answer(
                if by == BEN { 0b01 } else { 0b10 },
                format!(
                    "Order {number} was lost: the leader acknowledged it and crashed before replicating it. After restarting, it adopted the new leader’s log."
                ),
            ),
            _ => Judgement::answer(0, "Both orders were acknowledged before the new leader had a copy."),
        },
    }],
    answer: "With asynchronous replication, an acknowledgment means only that the leader has stored the write. Because of replication lag, a failover loses any write that hasn’t reached the new leader. PostgreSQL and MySQL replicate asynchronously by default.",
    now_try: "Set “Replication mode” to “Synchronous”. Does Ben’s order survive now?",
    cues: &[
        Cue {
            when: is_running,
            act: |_| vec![ANN_ORDERS],
            say: |_| "Ann places order 1, a lamp.".to_owned(),
        },
        Cue {
            when: |now| is_acknowledged(now, ANN) && has_copied(now),
            act: |_| vec![BEN_ORDERS],
            say: |_| {
                "Order 1 is on all three replicas, and its green check marks the acknowledgment. Now Ben places order 2, a book."
                    .to_owned()
            },
        },
        Cue {
            when: |now| is_acknowledged(now, BEN),
            act: |now| vec![Intervention::Crash(accepting_server(now))],
            say: |now| {
                format!(
                    "Ben receives the acknowledgment for order 2. At that moment, {} crashes.",
                    crashed(now)
                )
            },
        },
        Cue {
            when: |now| !leaders(now.world).is_empty() && now.since_cue() > 100,
            act: |_| Vec::new(),
            say: after_failover,
        },
        Cue {
            when: |_| true,
            act: |now| vec![Intervention::Restart(crashed(now))],
            say: |now| {
                let belief = if replication_mode(now).has_leader() {
                    " It doesn’t know yet that it has been replaced."
                } else {
                    ""
                };
                format!("The crashed replica restarts with its disk intact.{belief}")
            },
        },
        Cue {
            when: |now| now.since_cue() > 300,
            act: |_| Vec::new(),
            say: |now| match now.world.nodes().iter().find(|node| !node.process.erased.is_empty()) {
                Some(node) => {
                    format!(
                        "The restarted replica adopts the new leader’s log and discards {}.",
                        format_orders(&node.process.erased)
                    )
                }
                None => outcome(now),
            },
        },
    ],
    ..scenario("leader-dies", "The leader crashes")
};

const SEMI_SYNCHRONOUS: ScenarioOf<Replication> = Scenario {
    questions: &[Question {
        id: "is-it-lost",
        text: "The leader acknowledges an order as soon as one follower has stored it. Then the leader crashes. The other follower, which never \
               received the order, contacts a majority and takes over. Is the order lost?",
        choices: Choices::Answers(&["Yes", "No"]),
        judge: |now, _, _| {
            let latest = now.world.node(ANN).process.rules.latest;
            match (&now.ghost.lost(now.world)[..], latest) {
                ([], _) if replication_mode(now) == ReplicationMode::Synchronous => Judgement::answer(
                    1,
                    "No acknowledged order is lost: this mode waits for all three replicas.",
                ),
                ([], true) => Judgement::answer(
                    1,
                    "Before taking over, the new leader fetched the order from the other follower.",
                ),
                ([], false) => Judgement::answer(1, "A running replica still has the order."),
                (_, true) => Judgement::answer(0, "Only the crashed leader had the order."),
                (_, false) => Judgement::answer(
                    0,
                    "The new leader kept its own log without checking the other follower’s log.",
                ),
            }
        },
    }],
    answer: "A second copy helps only if the new leader finds it. If two of three replicas store each write, and a new leader checks two \
             of three logs, the two sets always overlap. Consensus protocols rely on the same overlap.",
    now_try: "Turn off “Catch up on failover”. Does the new leader still find the order?",
    options: &[Options::way.named("semi-synchronous")],
    requires: &[
        Options::way.named("asynchronous"),
        Options::way.named("semi-synchronous"),
        Options::way.named("synchronous"),
    ],
    cues: &[
        Cue {
            when: is_running,
            act: |_| vec![BEN_ORDERS],
            say: |_| "Ben places order 1, a lamp.".to_owned(),
        },
        Cue {
            when: |now| is_acknowledged(now, BEN) && has_copied(now),
            act: |now| vec![Intervention::Cut(accepting_server(now), others(now)[1]), ANN_ORDERS],
            say: |now| {
                format!(
                    "All replicas have order 1. Now the link from {} to {} fails, and Ann places order 2.",
                    accepting_server(now),
                    others(now)[1]
                )
            },
        },
        Cue {
            when: |now| is_acknowledged(now, ANN) || now.since_cue() > 150,
            act: |now| {
                vec![
                    Intervention::Crash(accepting_server(now)),
                    Intervention::fire_timer(others(now)[1], None),
                ]
            },
            say: |now| {
                let status = if is_acknowledged(now, ANN) { "acknowledged" } else { "not acknowledged yet" };
                format!(
                    "Order 2 is {status}. Now {} crashes. S3 lacks the order but is the first to time out.",
                    crashed(now)
                )
            },
        },
        Cue {
            when: |now| !leaders(now.world).is_empty() && now.since_cue() > 100,
            act: |_| Vec::new(),
            say: after_failover,
        },
    ],
    ..scenario("one-more", "Semi-synchronous failover")
};

const FULLY_SYNCHRONOUS: ScenarioOf<Replication> = Scenario {
    questions: &[Question {
        id: "next-order",
        text: "The leader acknowledges an order only after all three replicas have stored it. One follower crashes. What happens to the \
               next order?",
        choices: Choices::Answers(&["It is acknowledged", "It has to wait", "It is lost"]),
        judge: |now, _, _| match is_acknowledged(now, BEN) {
            true => Judgement::answer(
                0,
                "In this mode, an order is acknowledged before all three replicas have it.",
            ),
            false => Judgement::answer(
                1,
                format!("The leader waits for {}, which may never restart.", crashed(now)),
            ),
        },
    }],
    answer: "Fully synchronous replication preserves every acknowledged write during a failover, but a single \
             crash blocks all writes. Each additional replica makes the system less available, so most systems \
             wait for a subset, such as a majority.",
    now_try: "Restart the crashed replica. What happens to Ben’s order?",
    options: &[Options::way.named("synchronous")],
    cues: &[
        Cue {
            when: is_running,
            act: |_| vec![ANN_ORDERS],
            say: |_| "Ann places order 1, a lamp.".to_owned(),
        },
        Cue {
            when: |now| is_acknowledged(now, ANN),
            act: |now| vec![Intervention::Crash(others(now)[1]), BEN_ORDERS],
            say: |now| {
                format!("Order 1 is acknowledged. Now {} crashes, and Ben places order 2.", crashed(now))
            },
        },
        Cue {
            when: |now| is_acknowledged(now, BEN) || now.since_cue() > 900,
            act: |_| Vec::new(),
            say: |now| match is_acknowledged(now, BEN) {
                true => "Order 2 is acknowledged despite the crash.".to_owned(),
                false => {
                    "Ben is still waiting, even though two healthy replicas have stored order 2.".to_owned()
                }
            },
        },
    ],
    ..scenario("all-of-them", "Synchronous replication")
};

const OWN_ORDER: ScenarioOf<Replication> = Scenario {
    questions: &[Question {
        id: "is-it-there",
        text: "A leader replicates its log in the background. Ann places an order, receives the acknowledgment, and immediately reads her \
               orders from a follower. Does she see the new order?",
        choices: Choices::Answers(&["Yes", "No"]),
        judge: |now, _, _| match now.ghost.missing {
            Some(_) => {
                Judgement::answer(1, format!("{} served Ann’s read before receiving her order.", near(ANN)))
            }
            None if replication_mode(now) == ReplicationMode::SemiSynchronous => Judgement::answer(
                0,
                format!(
                    "{} had the order this time, but that isn’t guaranteed: the leader waits for only one follower.",
                    near(ANN)
                ),
            ),
            None => {
                Judgement::answer(0, format!("{} already had the order when Ann’s read arrived.", near(ANN)))
            }
        },
    }],
    answer: "A read can miss a write without any crash or data loss. Because of replication lag, the replica that serves the read may be \
             behind the one that acknowledged the write. The guarantee that rules this out is called read-your-writes consistency.",
    now_try: "Set “Replication mode” to “Semi-synchronous”. Is Ann now guaranteed to see her order?",
    cues: &[
        Cue {
            when: is_running,
            act: |_| vec![ANN_ORDERS],
            say: |_| "Ann places order 1, a lamp.".to_owned(),
        },
        Cue {
            when: |now| is_acknowledged(now, ANN),
            act: |_| vec![ANN_READS],
            say: |_| {
                format!(
                    "Ann receives the acknowledgment and reads her orders from the nearest replica, {}.",
                    near(ANN)
                )
            },
        },
        Cue {
            when: |now| reply(now, ANN).is_some(),
            act: |_| Vec::new(),
            say: |now| match reply(now, ANN) {
                Some(Reply::Orders(orders)) => format!("The read returns {}.", format_orders(orders)),
                _ => String::new(),
            },
        },
    ],
    ..scenario("own-order", "Reading from a follower")
};

fn lose_an_order(now: &NowOf<'_, Replication>, _: &Links, _: &[Record]) -> MissionStatus {
    let (lost, leaders) = (now.ghost.lost(now.world), leaders(now.world));
    if !lost.is_empty() {
        let because =
            format!("Despite the acknowledgment, every running replica now lacks {}.", format_orders(&lost));
        return MissionStatus::Done { because, evidence: leaders };
    }
    let is_missing_order = |id: &NodeId| {
        now.ghost.confirmed.iter().any(|order| !now.world.node(*id).disk.orders().contains(order))
    };
    MissionStatus::Open(match leaders.into_iter().find(is_missing_order) {
        _ if now.ghost.confirmed.is_empty() => "No order has been acknowledged yet.".to_owned(),
        Some(leader) if replication_mode(now).has_leader() => {
            format!(
                "The new leader, {leader}, lacks an order that another replica still has. Let the leader reach that replica and overwrite its log."
            )
        }
        _ => "No acknowledged order has been lost yet. Make a follower miss an order, and then make that follower the leader."
            .to_owned(),
    })
}

fn one_crash(now: &NowOf<'_, Replication>, links: &Links, past: &[Record]) -> MissionStatus {
    let crashes = past.iter().filter(|record| record.happening == EventKind::Crash).count();
    let attempts = |id: NodeId| {
        let customer = now.world.node(id).process.customer.as_ref()?;
        customer.open.values().map(|(_, attempts)| *attempts).max()
    };
    let down = now.world.servers().filter(|&id| !now.world.is_up(id)).count();
    let open = |words: &str| MissionStatus::Open(words.to_owned());
    match [ANN, BEN].into_iter().filter_map(|id| Some((attempts(id)?, id))).max() {
        _ if crashes > 1 => open("Only one crash is allowed. Undo the others."),
        _ if links.any_broken() => open("A partition doesn’t count. Heal the network."),
        _ if (crashes, down) == (1, 0) => open("The crashed replica is running again. Undo the restart."),
        _ if (crashes, down) != (1, 1) => open("All replicas are running. Crash one of them."),
        None => open("One replica is down, but no client is waiting. Place an order."),
        Some((..4, client)) => MissionStatus::Open(format!("{client} is waiting. Let more time pass.")),
        Some((_, client)) => MissionStatus::Done {
            because: format!(
                "{client} has sent the order four times without getting a response. A crash of any one replica blocks all writes."
            ),
            evidence: vec![crashed(now), client],
        },
    }
}

/// The missions of the replication demo.
pub(super) const MISSIONS: &[MissionOf<Replication>] = &[
    Mission {
        start: Scenario {
            options: &[Options::way.named("semi-synchronous"), Options::latest.off()],
            ..scenario("lose-an-order", "Lose an acknowledged order")
        },
        task: "Two replicas store each order before it is acknowledged, but a new leader doesn’t check the other logs. Make the system lose an acknowledged order.",
        standing: lose_an_order,
        solution: Solution::Run("seed=0;do=6.10.x1-3,7.11.w65-order,15.96.c1,16.97.t3"),
    },
    Mission {
        start: Scenario {
            options: &[Options::way.named("synchronous")],
            ..scenario("one-crash", "Block writes with one crash")
        },
        task: "All replicas must store an order before it is acknowledged. With one crash and no partition, make an order wait indefinitely.",
        standing: one_crash,
        solution: Solution::Run("seed=0;do=6.10.c3,8.15.w65-order"),
    },
    Mission {
        start: Scenario {
            options: &[Options::way.named("semi-synchronous")],
            ..scenario("not-there", "Miss your own write")
        },
        task: "Two replicas store each order before it is acknowledged. Make Ann’s read miss her own acknowledged order.",
        standing: |now, _, _| {
            match &now.ghost.missing {
            Some(missing) => {
                MissionStatus::Done { because: format!("{missing}."), evidence: vec![ANN, near(ANN)] }
            }
            None => MissionStatus::Open(match reply(now, ANN) {
                Some(Reply::Orders(orders)) if orders.iter().any(|order| order.by == ANN) => {
                    "Too late: S3 already had Ann’s order. Cut the link from the leader to S3, place another order, and read as soon as it is acknowledged.".to_owned()
                }
                Some(Reply::Orders(_)) => {
                    "Too early: Ann must read after her order is acknowledged.".to_owned()
                }
                _ => "Ann’s reads go to S3. So far, none of them has missed an acknowledged order.".to_owned(),
            }),
        }
        },
        solution: Solution::Run("seed=0;do=6.10.x1-3,7.11.w65-order,15.96.w65-look"),
    },
];
