//! The guided runs and missions of the CAP demo. The narration is computed from the run, because a server may wait,
//! reject a request or respond.

use super::node::{Answer, Ask, FIRST_PRICE, Price, beside};
use super::{ANN, BEN, Cap, Options, PRICE, SET_12, SET_15};
use demos_engine::figure::{Cue, CueOf, MissionOf, NowOf, QuestionOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choices, Judgement, Mission, MissionStatus, Question, Solution};
use demos_engine::sim::{Action, Groups, Intervention, NodeId, Record};

const ASK: [Intervention; 2] = [Intervention::Request(ANN, PRICE), Intervention::Request(BEN, PRICE)];

/// A client’s latest response; `None` while it waits.
fn latest_response(now: &NowOf<'_, Cap>, client: NodeId) -> Option<Answer> {
    now.world.node(client).process.told
}

/// Returns the server to which Ben sends his requests.
fn beside_ben(now: &NowOf<'_, Cap>) -> NodeId {
    beside(BEN, now.world.roster().servers)
}

/// The price in the newest version that any server stores.
fn newest_price(now: &NowOf<'_, Cap>) -> Price {
    let versions = now.world.servers().map(|id| now.world.node(id).process.disk.version);
    versions.max().map_or(FIRST_PRICE, |version| version.price)
}

/// Whether servers respond without consulting each other, because the majority rule is off or there is only one server.
fn responds_alone(now: &NowOf<'_, Cap>) -> bool {
    !now.world.node(BEN).process.rules.majority || now.world.roster().servers == 1
}

/// Whether the cluster is idle, with no messages in flight and no armed timers.
fn is_idle(now: &NowOf<'_, Cap>) -> bool {
    now.world.flights().is_empty() && now.world.nodes().iter().all(|node| node.timers().next().is_none())
}

fn has_begun(now: &NowOf<'_, Cap>) -> bool {
    now.world.flights().len() > 1
}

/// Whether the clients' initial reads have finished and the cluster is idle.
fn settled(now: &NowOf<'_, Cap>) -> bool {
    now.world.messages_sent() > 0 && is_idle(now)
}

/// Separates Ben and a minority of the servers from the rest.
fn cut(now: &NowOf<'_, Cap>) -> Vec<Intervention> {
    let servers = now.world.servers().count();
    let apart = (1..=servers / 2).chain([servers + 1]);
    vec![Intervention::Partition(apart.fold(Groups::default(), |groups, place| groups.with(place, 1)))]
}

/// Whether Ben has received a response or will never receive one.
fn ben_is_done(now: &NowOf<'_, Cap>) -> bool {
    latest_response(now, BEN).is_some() || now.ghost.unanswered.is_some() || is_idle(now)
}

const CUT: CueOf<Cap> = Cue {
    when: settled,
    act: cut,
    say: |_| {
        "The price is €10 everywhere. Now a network partition separates Ann’s side from Ben’s.".to_owned()
    },
};

/// The cues of a run in which Ann writes on one side of a partition, and then Ben reads on the other.
const ACROSS: &[CueOf<Cap>] = &[
    CUT,
    Cue {
        when: |_| true,
        act: |_| vec![Intervention::Request(ANN, SET_12)],
        say: |_| "Ann sets the price to €12.".to_owned(),
    },
    Cue {
        when: |now| latest_response(now, ANN).is_some() || is_idle(now),
        act: |_| vec![ASK[1]],
        say: |now| {
            let server = beside_ben(now);
            let known = if server == NodeId(0) {
                "The only server is on Ann’s side.".to_owned()
            } else {
                format!("{server} still has €10 and can’t check whether that price is current.")
            };
            format!("Ann’s write succeeded. Now Ben reads the price. {known}")
        },
    },
    Cue {
        when: ben_is_done,
        act: |_| Vec::new(),
        say: |now| match latest_response(now, BEN) {
            Some(Answer::Price(price)) => {
                format!("Ben reads €{price}. The system is available, but the value is stale.")
            }
            Some(_) => "Ben gets an error. The system is consistent, but unavailable on his side.".to_owned(),
            None => "Ben is still waiting. The system is consistent, but unavailable on his side.".to_owned(),
        },
    },
];

const fn scenario(id: &'static str, title: &'static str) -> ScenarioOf<Cap> {
    Scenario { opening: has_begun, ..Scenario::new(id, title) }
}

/// The guided runs. The first is the default.
pub(super) const ALL: &[ScenarioOf<Cap>] = &[NO_RESPONSE, OLD_PRICE, TWO_CHANGES, NOTHING_CUT];

/// A question about the result of Ben's read. The answer depends on the servers' policy, so `text` must state that
/// policy.
const fn bens_response(text: &'static str) -> QuestionOf<Cap> {
    Question {
        id: "what-is-ben-told",
        text,
        choices: Choices::Answers(&["The new price", "The old price", "No price"]),
        judge: |now, _, _| {
            let server = beside_ben(now);
            match latest_response(now, BEN) {
                Some(Answer::Price(FIRST_PRICE)) => Judgement::answer(
                    1,
                    format!("{server} returned its stale local copy, so it is available but not consistent."),
                ),
                Some(Answer::Price(_)) => {
                    Judgement::answer(0, "The partition healed before the read completed.")
                }
                _ if server == NodeId(0) => Judgement::answer(2, "There is no server on Ben’s side."),
                _ => Judgement::answer(
                    2,
                    format!(
                        "{server} returns no price without a majority, so it is consistent but not available."
                    ),
                ),
            }
        },
    }
}

/// A question that asks which guarantee the partition violates. `text` must state the servers' policy, because the
/// answer depends on it.
const fn broken_guarantee(text: &'static str) -> QuestionOf<Cap> {
    Question {
        id: "which-promise",
        text,
        choices: Choices::Answers(&["Consistency", "Availability", "Neither"]),
        judge: |now, _, _| match (&now.ghost.wrong, &now.ghost.unanswered) {
            (Some(wrong), _) => Judgement::answer(0, format!("Every request got a response, but {wrong}.")),
            (None, Some(why)) => Judgement::answer(1, format!("No response was stale, but {why}.")),
            (None, None) => {
                Judgement::answer(2, "Every request that reached a server got a correct response.")
            }
        },
    }
}

const NO_RESPONSE: ScenarioOf<Cap> = Scenario {
    questions: &[
        bens_response(
            "These servers consult a majority before they respond. During a network partition, Ann raises the price on the majority side. \
             Then Ben reads it on the minority side. What does he get?",
        ),
        broken_guarantee(
            "These servers consult a majority before they respond. A shop wants every read to be current (consistency) and every request to \
             get a result (availability). Which guarantee fails during a network partition?",
        ),
    ],
    answer: "A write can’t cross a partition, so a server on the minority side must choose. If it waits for a majority, it gives up availability. If it responds anyway, it gives up consistency. That is the CAP theorem. The majority side keeps working.",
    now_try: "Set “Without a majority” to “Respond anyway”. Which guarantee fails now?",
    cues: ACROSS,
    ..scenario("no-answer", "Waiting for a majority")
};

const OLD_PRICE: ScenarioOf<Cap> = Scenario {
    questions: &[
        broken_guarantee(
            "Now a server responds from its local copy if it can’t reach a majority. A shop wants every read to be current (consistency) and \
             every request to get a result (availability). Which guarantee fails during a network partition?",
        ),
        bens_response(
            "Now a server responds from its local copy if it can’t reach a majority. During a network partition, Ann raises the price on the \
             majority side. Then Ben reads it on the minority side. What does he get?",
        ),
    ],
    answer: "Responding from the local copy keeps a system available at the cost of stale reads. That may be acceptable for a product page, \
             but not for the last seat on a flight. A system can make this choice separately for each operation.",
    now_try: "Set “Without a majority” to “Return an error”. What happens to Ben’s read now?",
    options: &[Options::alone.named("answers")],
    cues: ACROSS,
    ..scenario("old-price", "Falling back to the local copy")
};

const TWO_CHANGES: ScenarioOf<Cap> = Scenario {
    questions: &[Question {
        id: "whose-change",
        text: "A write needs a majority of the servers. A partition leaves most servers on Ann’s side, and Ann and Ben both change the \
               price. Whose write succeeds during the partition?",
        choices: Choices::Answers(&["Both", "Only Ann’s", "Neither"]),
        judge: |now, _, _| match (&now.ghost.unanswered, latest_response(now, BEN)) {
            (None, Some(_)) => Judgement::answer(
                0,
                format!("Each side accepted its own write, but only €{} survives.", newest_price(now)),
            ),
            _ if beside_ben(now) == NodeId(0) => Judgement::answer(1, "The only server is on Ann’s side."),
            _ => Judgement::answer(
                1,
                "Any two majorities overlap, so only one side of a partition can have a majority.",
            ),
        },
    }],
    answer: "If writes need a majority, at most one side of a partition accepts them, and the other side must wait or fail. If both sides \
             accept writes, the copies diverge, and the conflict must be resolved after the partition heals.",
    now_try: "Set “Without a majority” to “Respond anyway”, so that both writes succeed. What is the final price?",
    cues: &[
        CUT,
        Cue {
            when: |_| true,
            act: |_| vec![Intervention::Request(ANN, SET_12), Intervention::Request(BEN, SET_15)],
            say: |_| "Ann sets the price to €12. At the same time, Ben sets it to €15.".to_owned(),
        },
        Cue {
            when: |now| latest_response(now, ANN).is_some() && ben_is_done(now),
            act: |_| vec![Intervention::Heal, ASK[0]],
            say: |now| {
                let ben = match latest_response(now, BEN) {
                    Some(Answer::Refused) => "but Ben’s was rejected",
                    Some(_) => "and so did Ben’s",
                    None => "but Ben is still waiting",
                };
                format!("Ann’s write succeeded, {ben}. Now the partition heals, and Ann reads the price.")
            },
        },
        Cue {
            when: |now| {
                latest_response(now, ANN).is_some() && latest_response(now, BEN).is_some() || is_idle(now)
            },
            act: |_| Vec::new(),
            say: |now| {
                let price = newest_price(now);
                match (latest_response(now, BEN), &now.ghost.unanswered) {
                    (Some(Answer::Done), Some(_)) => format!(
                        "Ben’s write completed after the partition healed. The price is now €{price}."
                    ),
                    (Some(Answer::Done), None) => {
                        format!(
                            "Both writes were acknowledged, but €{price} wins when the copies are compared. The other write is discarded, which is called a lost update."
                        )
                    }
                    _ => format!("The price is €{price}, and Ben has to retry."),
                }
            },
        },
    ],
    ..scenario("two-changes", "Writes on both sides")
};

const NOTHING_CUT: ScenarioOf<Cap> = Scenario {
    questions: &[Question {
        id: "at-once",
        text: "The network is healthy, and reads must never be stale. Ben reads the price from a nearby server that has a copy. Can that \
               server respond immediately?",
        choices: Choices::Answers(&["Yes", "No, it asks another server first"]),
        judge: |now, _, _| {
            let (took, _) = now.ghost.latest(BEN);
            if responds_alone(now) {
                return Judgement::answer(
                    0,
                    format!("Ben’s server consulted no other server, so the read took {took} ms."),
                );
            }
            Judgement::answer(
                1,
                format!("The read took {took} ms, mostly for the round trip to a distant server."),
            )
        },
    }],
    answer: "Partitions are rare, but consistency costs latency all the time: a server must check whether a distant server has accepted a \
             newer write. This trade-off is the second half of PACELC (Abadi, 2012).",
    now_try: "Turn off “Consult a majority”. How much faster is Ben’s read?",
    cues: &[
        Cue {
            when: settled,
            act: |_| vec![ASK[1]],
            say: |_| {
                "The price is €10 everywhere, and the network is healthy. Ben reads the price.".to_owned()
            },
        },
        Cue {
            when: |now| latest_response(now, BEN).is_some(),
            act: |_| vec![Intervention::Request(ANN, SET_12)],
            say: |now| {
                format!("Ben’s read took {} ms. Now Ann sets the price to €12.", now.ghost.latest(BEN).0)
            },
        },
        Cue {
            when: |now| latest_response(now, ANN).is_some(),
            act: |_| Vec::new(),
            say: |now| {
                let why = if responds_alone(now) {
                    "Her server didn’t wait for any other server"
                } else {
                    "Her server needed two round trips to a majority: one to find the newest version and one to store the new price"
                };
                format!("Ann’s write took {} ms. {why}.", now.ghost.latest(ANN).0)
            },
        },
    ],
    ..scenario("nothing-cut", "A read without a partition")
};

/// Returns the price that Ann set, if her latest request is an acknowledged write.
fn set_by_ann(now: &NowOf<'_, Cap>) -> Option<Price> {
    match (now.world.node(ANN).process.asked, latest_response(now, ANN)) {
        (Some(Ask::Set(price)), Some(Answer::Done)) => Some(price),
        _ => None,
    }
}

fn both_guarantees(now: &NowOf<'_, Cap>) -> MissionStatus {
    if let Some(how) = &now.ghost.guessed {
        return MissionStatus::Done { because: format!("{how}."), evidence: vec![beside_ben(now)] };
    }
    MissionStatus::Open(match (set_by_ann(now), latest_response(now, BEN)) {
        (None, _) => "Ann hasn’t changed the price yet.".to_owned(),
        (Some(price), None) => format!(
            "Ann has set the price to €{price}, and Ben is waiting. Select {} to respond to his request or reject it.",
            beside_ben(now)
        ),
        (Some(price), Some(Answer::Price(read))) if read == price => {
            format!("Ben read €{price}, but only because a message crossed between the two sides.")
        }
        (Some(price), Some(Answer::Price(read))) => {
            format!("Ann has set the price to €{price}, but Ben’s latest read returned €{read}.")
        }
        (Some(price), Some(_)) => {
            format!("Ann has set the price to €{price}, but Ben’s latest request didn’t return a price.")
        }
    })
}

/// The price in Ann's latest write request, unless a server has crashed since.
fn requested_price(past: &[Record]) -> Option<Price> {
    past.iter().rev().find_map(|record| match record.action? {
        Action::Request(ANN, SET_12) => Some(Some(12)),
        Action::Request(ANN, SET_15) => Some(Some(15)),
        Action::Crash(id) | Action::PowerFailure(id) if !id.is_client() => Some(None),
        _ => None,
    })?
}

fn two_down(now: &NowOf<'_, Cap>, past: &[Record]) -> MissionStatus {
    let running: Vec<NodeId> = now.world.servers().filter(|&id| now.world.is_up(id)).collect();
    let down = now.world.servers().count() - running.len();
    let was_degraded = |client| now.ghost.latest(client).1 >= 2;
    let stranded =
        [ANN, BEN].into_iter().find(|&client| !running.contains(&beside(client, now.world.roster().servers)));

    // Ann may have read the price since her write.
    let written = set_by_ann(now).or(requested_price(past).filter(|price| *price == newest_price(now)));
    MissionStatus::Open(match (written.filter(|_| was_degraded(ANN)), latest_response(now, BEN), stranded) {
        (Some(price), Some(Answer::Price(read)), _) if read == price && was_degraded(BEN) => {
            let because =
                "Three of five servers are still a majority, and any two majorities overlap.".to_owned();
            return MissionStatus::Done { because, evidence: running };
        }
        (.., Some(client)) => {
            format!(
                "{client}’s own server is down, and clients don’t switch servers. Restart that server and crash another one."
            )
        }
        _ if down != 2 => format!("Crash exactly two servers (currently down: {down})."),
        (None, ..) => "Two servers are down. Now have Ann change the price.".to_owned(),
        (Some(_), ..) => "Ann’s write succeeded. Now have Ben read the price.".to_owned(),
    })
}

/// The missions of the CAP demo, which are challenges that the reader completes by making requests and injecting
/// faults.
pub(super) const MISSIONS: &[MissionOf<Cap>] = &[
    Mission {
        start: Scenario {
            opening: |now| now.cues_given() == 1,
            cues: &[Cue { say: |_| String::new(), ..CUT }],
            ..Scenario::new("both-promises", "Stay consistent and available")
        },
        task: "A partition separates Ann’s side from Ben’s. Without healing it, have Ann change the price, and then have Ben read the new price.",
        standing: |now, _, _| both_guarantees(now),
        solution: Solution::impossible(
            "No message has reached Ben’s side since the partition began. His server is in the same state \
             as if Ann had never changed the price, so it must behave the same way. It knows only the old price, so it can stay consistent only by not returning a price at all.",
        ),
    },
    Mission {
        start: Scenario {
            options: &[Options::servers.named("five")],
            opening: settled,
            ..Scenario::new("two-down", "Survive two crashes")
        },
        task: "Crash two of the five servers. Then have Ann change the price, and have Ben read the new price.",
        standing: |now, _, past| two_down(now, past),
        solution: Solution::Run("seed=0;do=27.115.c3,28.116.c4,29.126.w65-set-12,44.376.w66-price"),
    },
    Mission {
        start: Scenario {
            options: &[Options::majority.off()],
            opening: settled,
            ..Scenario::new("old-without-cut", "A stale read without a partition")
        },
        task: "Every server responds immediately from its local copy. Without losing any messages, make Ben read the old price after Ann’s \
               write has succeeded.",
        standing: |now, _, _| {
            match (&now.ghost.wrong, set_by_ann(now)) {
            _ if now.ghost.was_partitioned => {
                MissionStatus::Open("A message was lost, which counts as a partition. Undo the action that caused the loss.".to_owned())
            }
            (Some(wrong), _) => {
                MissionStatus::Done { because: format!("{wrong}."), evidence: vec![beside_ben(now), BEN] }
            }
            (None, Some(price)) if now.world.node(beside_ben(now)).disk.version.price == price => {
                MissionStatus::Open(format!(
                    "Too late: €{price} has reached Ben’s server. Undo, advance with Step, and have Ben read while the update is still in flight."
                ))
            }
            (None, Some(_)) => {
                MissionStatus::Open("Ann’s write succeeded, and the update is still in flight. Have Ben read now.".to_owned())
            }
            (None, None) => MissionStatus::Open("Ben hasn’t read a stale price yet. Have Ann change the price, and stop as soon as her write succeeds.".to_owned()),
        }
        },
        solution: Solution::Run("seed=0;do=9.30.w65-set-12,12.52.w66-price"),
    },
];

pub(super) const FREE_PLAY: ScenarioOf<Cap> =
    Scenario { opening: settled, ..Scenario::new("free-play", "Free play") };
