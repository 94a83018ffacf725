//! The guided runs and missions.

use super::ghost::{backlog, paid, queue, shop};
use super::node::{BUYER, Buyer, Message, Node, PAYMENT, PRICE, Retry, SHOP};
use super::{NAMED_CUSTOMERS_MAX, OVERLOAD_THRESHOLD, Options, UncertainCall, people};
use demos_engine::figure::{Cue, CueOf, MissionOf, NowOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choice, Choices, Judgement, Mission, MissionStatus, Question, Solution};
use demos_engine::sim::{Intervention, Links, MessageId, Record};

const ANN: Buyer = Buyer(0);
const BEN: Buyer = Buyer(1);
const CARA: Buyer = Buyer(2);
const DAN: Buyer = Buyer(3);

/// The number of consecutive abandoned requests that indicates a retry storm. A short delay alone causes fewer
/// abandoned requests than this.
const STORM_THRESHOLD: u16 = 60;
/// The number of consecutive abandoned requests that counts as a retry storm in a mission, where the reader causes the
/// storm.
const MISSION_STORM_THRESHOLD: u16 = 20;
/// The maximum time that a guided run waits for a retry storm to develop, in milliseconds.
const SETTLE_TIME: u64 = 2_500;

/// Returns the number of lamps that a customer has paid for.
fn lamps(now: &NowOf<'_, UncertainCall>, buyer: Buyer) -> usize {
    paid(now.world).find(|(other, _)| *other == buyer).map_or(0, |(_, lamps)| lamps)
}

/// Returns the IDs of the in-flight messages that match a predicate.
fn matching_messages(now: &NowOf<'_, UncertainCall>, is_match: impl Fn(Message) -> bool) -> Vec<MessageId> {
    now.world.flights().iter().filter(|flight| is_match(flight.message)).map(|flight| flight.id).collect()
}

/// Returns whether the shop retries after a timeout.
fn retries(now: &NowOf<'_, UncertainCall>) -> bool {
    shop(now.world).is_some_and(|shop| shop.retry() != Retry::Never)
}

/// Returns whether the shop has no pending payments and all messages have been handled.
fn is_finished(now: &NowOf<'_, UncertainCall>) -> bool {
    let is_waiting = shop(now.world).is_some_and(|shop| shop.waits_for().len() > 0);
    now.world.messages_sent() > 0 && !is_waiting && backlog(now.world) == 0 && now.world.flights().is_empty()
}

/// Creates a cue that only narrates, without intervening.
const fn wait(
    when: fn(&NowOf<'_, UncertainCall>) -> bool,
    describe: fn(&NowOf<'_, UncertainCall>) -> String,
) -> CueOf<UncertainCall> {
    Cue { when, act: |_| Vec::new(), say: describe }
}

/// Creates a scenario that opens when the shop has sent its first request.
const fn scenario(id: &'static str, title: &'static str) -> ScenarioOf<UncertainCall> {
    Scenario { opening: |now| now.world.messages_sent() > 0, ..Scenario::new(id, title) }
}

/// All scenarios. The first is the default.
pub(super) const ALL: &[ScenarioOf<UncertainCall>] = &[TWICE, SILENCE, DEDUPLICATED, STORM, FIRST_ORDER];

const PRICES: Choices = Choices::Answers(&["€30", "€60", "Nothing"]);

/// Judges a prediction of how much Ann pays. The correct answer is given as an index into [`PRICES`].
fn how_much(now: &NowOf<'_, UncertainCall>, _: &[Record], _: Choice) -> Judgement {
    match lamps(now, ANN) {
        0 => Judgement::answer(2, "No request to charge Ann reached Payment."),
        // `known` counts the duplicate requests that the payment service recognized.
        1 if now.ghost.known > 0 => Judgement::answer(
            0,
            format!(
                "Ann paid €{PRICE}. Payment received the request twice, but recognized its idempotency key."
            ),
        ),
        1 if now.ghost.thanked().all(|buyer| buyer != ANN) => {
            Judgement::answer(0, format!("Ann paid €{PRICE}, but got no lamp, because the shop gave up."))
        }
        1 => Judgement::answer(0, "Payment received the request only once."),
        charges => Judgement::answer(
            1,
            format!(
                "Ann paid €{}. Payment treated the retry as a new order. The first response was lost, so the shop missed that charge.",
                charges * PRICE
            ),
        ),
    }
}

/// The script in which the payment service's response is lost and the shop retries.
const LOST_RESPONSE: &[CueOf<UncertainCall>] = &[
    Cue {
        when: |now| lamps(now, ANN) > 0 || is_finished(now),
        act: |now| {
            matching_messages(now, |message| message == Message::Paid(ANN))
                .into_iter()
                .map(Intervention::Drop)
                .collect()
        },
        say: |_| {
            "Compare the two sides. Payment has charged Ann €30, but its response is lost, so the shop is still waiting.".to_owned()
        },
    },
    wait(
        |now| {
            let has_given_up = shop(now.world).is_some_and(|shop| !shop.given_up.is_empty()) && !retries(now);
            lamps(now, ANN) > 1 || now.ghost.known > 0 || has_given_up || is_finished(now)
        },
        |now| {
            match lamps(now, ANN) {
            2.. => "The shop timed out and retried. Payment treats the retry as a new request and charges another €30.".to_owned(),
            _ if now.ghost.known > 0 => {
                "The retry has the same idempotency key as the first request. Payment recognizes it and responds without charging again."
                    .to_owned()
            }
            _ => "The shop timed out and told Ann that the payment failed.".to_owned(),
        }
        },
    ),
    wait(is_finished, |now| {
        let charged = lamps(now, ANN) * PRICE;
        if now.ghost.thanked().any(|buyer| buyer == ANN) {
            format!("Ann has paid €{charged} for one lamp. The shop saw a single successful payment.")
        } else {
            format!("Ann has paid €{charged} but gets no lamp. The shop believes that the payment failed.")
        }
    }),
];

const TWICE: ScenarioOf<UncertainCall> = Scenario {
    questions: &[Question {
        id: "how-much",
        text: "Ann buys a lamp for €30. The shop sends a charge request, the response is lost, and the shop \
            retries. How much does Ann pay?",
        choices: PRICES,
        judge: how_much,
    }],
    answer: "Nothing crashed. One response was lost, and the shop can’t tell a lost response from a lost \
        request. Retrying is safe only if the operation is idempotent, which means that repeating it has \
        no further effect.",
    now_try: "Set “Retry policy” to “No retries”. Is Ann better off?",
    options: &[Options::ids.off()],
    cues: LOST_RESPONSE,
    ..scenario("twice", "A timeout and a retry")
};

const DEDUPLICATED: ScenarioOf<UncertainCall> = Scenario {
    questions: &[Question {
        id: "how-much-with-ids",
        text: "Now each request carries a unique idempotency key, and Payment stores the keys it has \
            processed. Again the response is lost and the shop retries. How much does Ann pay?",
        choices: PRICES,
        judge: how_much,
    }],
    answer: "With an idempotency key, a request can arrive twice and still take effect once. A network can’t \
        guarantee exactly-once delivery, but the receiver can discard duplicates.",
    now_try: "Turn off “Reuse the key on retry”, so that the retry gets a new key. How much does Ann pay now?",
    cues: LOST_RESPONSE,
    ..scenario("known", "A retry with an idempotency key")
};

const SILENCE: ScenarioOf<UncertainCall> = Scenario {
    questions: &[Question {
        id: "who-has-paid",
        text: "Five customers each order a lamp. All five charge requests time out, and the shop reports five \
            failed payments. How many customers are charged anyway?",
        choices: Choices::Answers(&["None", "Some of them", "All five"]),
        judge: |now, _, _| {
            let buyers = || paid(now.world).map(|(buyer, _)| buyer);
            let correct_choice = match buyers().count() {
                0 => 0,
                NAMED_CUSTOMERS_MAX.. => 2,
                _ => 1,
            };
            Judgement::answer(
                correct_choice,
                format!(
                    "All five timeouts looked the same. Payment charged {}. By the time it resumed, Dan and Eve had been told that their payments had failed.",
                    people(buyers())
                ),
            )
        },
    }],
    answer: "A timeout doesn’t mean that the request failed. The request may be lost, in flight or queued, or \
        it may have succeeded while the response was lost or delayed. The outcome is unknown.",
    now_try: "Select Payment, choose Crash, and place an order. The timeout is the same, but has this customer paid?",
    options: &[Options::buyers.is(5), Options::retry.named("never")],
    requires: &[Options::buyers.is(5), Options::retry.named("never")],
    cues: &[
        Cue {
            when: |now| lamps(now, ANN) > 0,
            act: |now| {
                let lost = matching_messages(now, |message| match message {
                    Message::Paid(buyer) => buyer == ANN,
                    Message::Charge(id) => id.buyer == BEN,
                    _ => false,
                });
                lost.into_iter().map(Intervention::Drop).collect()
            },
            say: |_| {
                "Ann is charged, but the response is lost. Ben’s request is lost before it arrives."
                    .to_owned()
            },
        },
        Cue {
            when: |now| lamps(now, CARA) > 0,
            act: |now| {
                let late = matching_messages(now, |message| message == Message::Paid(CARA));
                late.into_iter().map(|message| Intervention::Hold(Some(message))).collect()
            },
            say: |_| String::new(),
        },
        Cue {
            when: |now| queue(now.world).iter().any(|id| id.buyer == DAN),
            act: |_| vec![Intervention::Pause(PAYMENT)],
            say: |_| {
                "Cara is charged, but the response is delayed. Payment then pauses with Dan’s request in its queue. Eve hasn’t ordered yet."
                    .to_owned()
            },
        },
        wait(
            |now| shop(now.world).is_some_and(|shop| shop.given_up.len() == NAMED_CUSTOMERS_MAX),
            |_| {
                "The shop sees five identical timeouts and reports five failures. Each timeout has a different cause.".to_owned()
            },
        ),
        Cue {
            when: |now| matching_messages(now, |message| matches!(message, Message::Sorry(_))).is_empty(),
            act: |now| {
                let late = matching_messages(now, |message| message == Message::Paid(CARA));
                let late = late.into_iter().map(|message| Intervention::Release(Some(message)));
                late.chain([Intervention::Resume(PAYMENT)]).collect()
            },
            say: |_| String::new(),
        },
        wait(is_finished, |_| {
            "Payment resumes and charges Dan and Eve, who have already been told that their payments failed."
                .to_owned()
        }),
    ],
    ..scenario("five-silences", "Five timeouts")
};

/// The number of customers who paid for an order that the shop reported as failed.
fn charged_for_failures(now: &NowOf<'_, UncertainCall>) -> usize {
    let given_up = shop(now.world).map_or(&[][..], |shop| &shop.given_up);
    given_up.iter().filter(|&&buyer| lamps(now, buyer) > 0).count()
}

const STORM: ScenarioOf<UncertainCall> = Scenario {
    questions: &[Question {
        id: "when-in-order",
        text: "Payment is running at 40% of its capacity, and the shop retries after each timeout. Payment \
            pauses for half a second, then resumes at full speed. When do orders succeed again?",
        choices: Choices::Answers(&[
            "Immediately",
            "After a second or two",
            "Not while new orders keep arriving",
        ]),
        judge: |now, _, _| {
            if now.ghost.in_vain >= STORM_THRESHOLD {
                Judgement::answer(
                    2,
                    format!(
                        "Orders fail while new ones keep arriving: every response comes too late. Payment works nonstop, and has charged {} customers for failed orders.",
                        charged_for_failures(now)
                    ),
                )
            } else {
                Judgement::answer(1, "Payment cleared its backlog, so orders succeeded again.")
            }
        },
    }],
    answer: "In a retry storm, the overload outlasts its cause. The shop sends each request up to three times, which triples the load and causes more timeouts. Clients should send less traffic to \
        a slow service, not more.",
    now_try: "Set “Retry policy” to “Backoff”. Does Payment recover now?",
    options: &[Options::buyers.is(200), Options::retry.named("steady")],
    requires: &[Options::buyers.is(200)],
    cues: &[
        Cue {
            when: |now| now.ghost.thanked().count() >= 3,
            act: |_| vec![Intervention::Pause(PAYMENT)],
            say: |_| {
                "An order arrives every 40 ms and takes 16 ms to process, so Payment keeps up easily. Now Payment pauses.".to_owned()
            },
        },
        Cue {
            when: |now| now.since_cue() >= 500,
            act: |_| vec![Intervention::Resume(PAYMENT)],
            say: |now| {
                let cause = if retries(now) { ", many of them retries" } else { "" };
                format!(
                    "Payment resumes at full speed, with a backlog of {} requests{cause}. Compare the load with the capacity line.",
                    backlog(now.world)
                )
            },
        },
        wait(
            |now| now.ghost.in_vain >= STORM_THRESHOLD || now.since_cue() > SETTLE_TIME,
            |now| {
                if now.ghost.in_vain < STORM_THRESHOLD {
                    return "Payment has cleared its backlog, and orders succeed again.".to_owned();
                }

                let charged = charged_for_failures(now);
                format!(
                    "Payment is working nonstop, yet every response comes too late. So far, {charged} \
                        customers have been charged for orders that the shop reported as failed."
                )
            },
        ),
    ],
    ..scenario("storm", "Retries under load")
};

/// Returns the status of a mission whose goal is to charge a customer twice.
fn paid_twice(now: &NowOf<'_, UncertainCall>, _: &Links, _: &[Record]) -> MissionStatus {
    match paid(now.world).max_by_key(|(_, lamps)| *lamps) {
        Some((buyer, lamps @ 2..)) => MissionStatus::Done {
            because: format!("{buyer} ordered one lamp and was charged €{}.", lamps * PRICE),
            evidence: vec![PAYMENT, BUYER],
        },
        Some((buyer, _)) if now.ghost.known > 0 => MissionStatus::Open(format!(
            "Payment still had the idempotency key when the retry arrived, so {buyer} paid only €{PRICE}. Undo, drop the response, and pause the shop until the key expires."
        )),
        Some((buyer, _)) if shop(now.world).is_some_and(|shop| shop.waits_for().len() > 0) => {
            MissionStatus::Open(format!(
                "{buyer} has been charged once, and the shop is still waiting. It will retry if the response never arrives."
            ))
        }
        Some((buyer, _)) => MissionStatus::Open(format!(
            "Too late: {buyer} was charged once, and the shop has closed the order. Place another order, and act before \
             the response arrives."
        )),
        None => MissionStatus::Open("No customer has been charged yet.".to_owned()),
    }
}

/// Returns the status of the retry storm mission, which is complete when retries alone keep the payment service
/// overloaded.
fn retry_storm_status(now: &NowOf<'_, UncertainCall>, links: &Links, _: &[Record]) -> MissionStatus {
    let wasted = now.ghost.in_vain;
    let queued = queue(now.world).len();

    if !now.world.is_up(SHOP) || !now.world.is_up(PAYMENT) || links.any_broken() {
        return MissionStatus::Open(
            "The overload must outlast the fault. Restart crashed nodes and heal the network.".to_owned(),
        );
    }
    if !retries(now) {
        return MissionStatus::Open(
            "Without retries, the backlog clears by itself. Turn retries back on.".to_owned(),
        );
    }

    if wasted >= MISSION_STORM_THRESHOLD && queued >= OVERLOAD_THRESHOLD {
        let because = format!(
            "The fault is over, but the last {wasted} responses all came too late. With retries, the shop sends requests faster \
             than Payment can process them."
        );
        return MissionStatus::Done { because, evidence: vec![PAYMENT] };
    }

    MissionStatus::Open(match wasted {
        0 => format!(
            "Queue length: {queued}. Build up a backlog so long that the shop times out before Payment responds."
        ),
        _ => format!(
            "Queue length: {queued}. Consecutive late responses: {wasted} (you need {MISSION_STORM_THRESHOLD})."
        ),
    })
}

/// The missions of the `uncertain-call` demo.
pub(super) const MISSIONS: &[MissionOf<UncertainCall>] = &[
    Mission {
        start: Scenario {
            options: &[Options::ids.off()],
            ..scenario("charge-twice", "Charge a customer twice")
        },
        task: "Make a customer pay twice for one lamp.",
        standing: paid_twice,
        solution: Solution::Run("seed=0;do=6.95.d2"),
    },
    Mission {
        start: Scenario {
            options: &[Options::memory.named("second")],
            ..scenario("twice-with-ids", "Charge twice despite idempotency keys")
        },
        task: "Payment keeps each idempotency key for one second. Make a customer pay twice anyway.",
        standing: paid_twice,
        solution: Solution::Run("seed=0;do=6.95.d2,z1,9.1110.a1"),
    },
    Mission {
        start: Scenario {
            options: &[Options::buyers.is(200), Options::retry.named("steady")],
            ..scenario("finish-off", "Start a retry storm")
        },
        task: "Payment has spare capacity. Cause a brief fault after which Payment stays overloaded and 20 responses in a row come too late.",
        standing: retry_storm_status,
        solution: Solution::Run("seed=0;do=22.195.z2,59.700.a2"),
    },
];

/// The first customer always arrives unasked, so free play opens once that order has ended.
pub(super) const FREE_PLAY: ScenarioOf<UncertainCall> = Scenario {
    opening: |now| matches!(&now.world.node(BUYER).process, Node::Buyer(purse) if purse.lamps + purse.sorry > 0),
    ..Scenario::new("open-shop", "Free play")
};

/// Released links to free play take over this run at its opening, before any cue.
pub(super) const FIRST_ORDER: ScenarioOf<UncertainCall> = Scenario { id: "free-play", ..DEDUPLICATED };
