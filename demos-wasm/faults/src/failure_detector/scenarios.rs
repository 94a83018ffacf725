//! The guided runs and missions of the failure detector demo. The narration adapts to the simulation's state, so each
//! run works with every detector.

use super::node::{Detector, Message};
use super::{FailureDetector, Options, PAYMENT, SHOP, STOCK};
use demos_engine::figure::{Cue, CueOf, MissionOf, NowOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choices, Judgement, Mission, MissionStatus, Question, Solution};
use demos_engine::sim::{CommandId, EventKind, Intervention, LinkFault, Links, NodeId, Record};

/// The time until every server has received a few heartbeats from every peer, in milliseconds.
const WARM_UP: u64 = 600;
/// The time for which the payment server's state stays hidden after the alarm, in milliseconds. No message takes longer
/// than this.
const SUSPENSE: u64 = 500;
/// The maximum time that a guided run waits for an expected event, in milliseconds.
const LONG: u64 = 2_500;

/// Returns the failure detection method that the servers use.
fn detector(now: &NowOf<'_, FailureDetector>) -> Detector {
    now.world.node(SHOP).process.detector()
}

/// Returns whether `watcher` is running and suspects `other`.
fn suspects(now: &NowOf<'_, FailureDetector>, watcher: NodeId, other: NodeId) -> bool {
    now.world.is_up(watcher) && now.world.node(watcher).process.suspects().any(|id| id == other)
}

/// Returns whether any server is receiving a message at this instant. Narration at such a step would mark a slow
/// message as important, and playback would then animate the message's whole journey.
fn is_receiving(now: &NowOf<'_, FailureDetector>) -> bool {
    let ids = || now.world.servers();
    ids().any(|id| ids().any(|other| now.world.node(id).process.heard_at(other) == now.progress.now.0))
}

const fn wait(
    when: fn(&NowOf<'_, FailureDetector>) -> bool,
    describe: fn(&NowOf<'_, FailureDetector>) -> String,
) -> CueOf<FailureDetector> {
    Cue { when, act: |_| Vec::new(), say: describe }
}

/// Creates a scenario that opens when the first heartbeat is sent.
const fn scenario(id: &'static str, title: &'static str) -> ScenarioOf<FailureDetector> {
    Scenario { opening: |now| now.world.messages_sent() > 0, ..Scenario::new(id, title) }
}

/// All guided runs. The first is the default.
pub(super) const ALL: &[ScenarioOf<FailureDetector>] = &[CURTAIN, HASTY, ASK, LEARN];

/// Returns the index of the correct answer about the payment server: 0 if it crashed, 1 if it is paused, or 2 if its
/// messages are being lost.
fn correct_answer(now: &NowOf<'_, FailureDetector>) -> usize {
    let heard_at = |peer| now.world.node(PAYMENT).process.heard_at(peer);
    let silence = now.progress.now.0.saturating_sub(heard_at(SHOP).max(heard_at(STOCK)));
    match now.world.is_up(PAYMENT) {
        false => 0,
        // A server that has received no messages for this long counts as paused.
        true if silence > SUSPENSE => 1,
        true => 2,
    }
}

const CURTAIN: ScenarioOf<FailureDetector> = Scenario {
    questions: &[Question {
        id: "what-is-wrong",
        text: "Payment sends the shop a heartbeat every 100 ms. Then its heartbeats stop for \
            almost a second. Take a guess: what has happened to Payment?",
        choices: Choices::Answers(&[
            "It has crashed",
            "It is paused and will resume",
            "It is running, but its messages are being lost",
        ]),
        judge: |now, _, _| {
            let because = [
                "The shop timed out and suspected Payment, which had crashed. The heartbeats alone couldn’t have told you that.",
                "The shop timed out and suspected Payment, which was paused. The heartbeats alone couldn’t have told you that.",
                "The shop timed out and suspected Payment, whose messages were being lost. The heartbeats alone couldn’t have told you that.",
            ];
            let answer = correct_answer(now);
            Judgement::answer(answer, because[answer])
        },
    }],
    answer: "The shop has the same evidence that you had. A crash, a pause, and a network partition all look the same from outside, so a failover must be safe even if the suspected server is still running.",
    now_try: "Replay picks the cause at random. Can you tell which one it is from the heartbeats alone?",
    options: &[Options::curtain.on(), Options::slow.is(0)],
    cues: &[
        Cue {
            when: |now| now.progress.now.0 > WARM_UP,
            act: |now| {
                // Choose the fault from the last heartbeat interval, which is random, so that the fault varies between
                // runs.
                vec![match now.world.node(SHOP).process.last_silence(PAYMENT).unwrap_or(0) % 3 {
                    0 => Intervention::Crash(PAYMENT),
                    1 => Intervention::Pause(PAYMENT),
                    _ => return vec![Intervention::Cut(PAYMENT, STOCK), Intervention::Cut(PAYMENT, SHOP)],
                }]
            },
            say: |_| {
                "Heartbeats have been arriving on time. Now something happens to Payment, but you can’t see what."
                    .to_owned()
            },
        },
        wait(
            |now| suspects(now, SHOP, PAYMENT) || now.since_cue() > LONG,
            |_| {
                "The timeout expires, and the shop suspects Payment. Like you, the shop can’t see the cause."
                    .to_owned()
            },
        ),
        Cue {
            when: |now| now.since_cue() > SUSPENSE,
            act: |_| vec![Intervention::Request(SHOP, CommandId::USUAL)],
            say: |now| {
                let found = [
                    "Payment has crashed.",
                    "Payment is paused in the middle of its work.",
                    "Payment is running, but its outgoing messages are being lost.",
                ];
                format!("An operator checks the machine: {}", found[correct_answer(now)])
            },
        },
    ],
    ..scenario("curtain", "Missing heartbeats")
};

const HASTY: ScenarioOf<FailureDetector> = Scenario {
    questions: &[Question {
        id: "how-many-false-alarms",
        text: "Three healthy servers exchange heartbeats every 100 ms, but 1 message in 20 is delayed by up \
            to 500 ms. The timeout is 200 ms. How many false alarms occur in two seconds?",
        choices: Choices::Answers(&["None", "One or two", "Three or more"]),
        judge: |now, _, _| {
            let alarms = now.ghost.false_alarms;
            let right = match alarms {
                0 => 0,
                1 | 2 => 1,
                _ => 2,
            };
            let timeout = now.world.node(SHOP).process.timeout_for(PAYMENT);
            let cost = format!("detecting a crash takes at least {timeout} ms of silence");
            Judgement::answer(right, format!("This run had {}, and {cost}.", false_alarms(now)))
        },
    }],
    answer: "A longer timeout causes fewer false alarms but delays the detection of every crash. Choosing a timeout means trading one cost against the other.",
    now_try: "Raise “Timeout” to 700 ms. What does it cost to avoid the false alarms?",
    options: &[Options::timeout.is(200)],
    cues: &[
        wait(
            |now| now.ghost.false_alarms > 0 || now.since_cue() > LONG,
            |now| match now.ghost.false_alarms {
                0 => "No server has been suspected so far.".to_owned(),
                _ => "A heartbeat is delayed, so a healthy server is suspected. This is a false alarm."
                    .to_owned(),
            },
        ),
        Cue {
            when: |now| now.progress.now.0 > 2_000,
            act: |_| vec![Intervention::Crash(PAYMENT)],
            say: |now| {
                format!("The servers have raised {} so far. Now Payment really crashes.", false_alarms(now))
            },
        },
        wait(
            |now| now.since_cue() > 0 && suspects(now, SHOP, PAYMENT) || now.since_cue() > LONG,
            |_| {
                "The shop suspects Payment, and this time it is right. With a longer timeout, it would have detected the crash later."
                    .to_owned()
            },
        ),
    ],
    ..scenario("hasty", "A short timeout")
};

const ASK: ScenarioOf<FailureDetector> = Scenario {
    questions: &[Question {
        id: "one-broken-link",
        text: "The link from Payment to the shop fails, but Payment can still reach Inventory. After a \
            timeout, the shop asks Inventory to probe Payment. Does the shop end up suspecting Payment?",
        choices: Choices::Answers(&["Yes", "No"]),
        judge: |now, _, _| match now.ghost.false_alarms {
            0 => Judgement::answer(1, "Inventory probed Payment and relayed its reply in time."),
            _ => Judgement::answer(
                0,
                "A timeout expired, and no other server confirmed in time that the silent server was alive.",
            ),
        },
    }],
    answer: "A broken link doesn’t mean that a server has crashed. An indirect probe, as in SWIM, takes a little longer but \
        avoids false alarms caused by a single broken link.",
    now_try: "Cut the link between Payment and Inventory too. Does the shop suspect Payment now?",
    options: &[Options::detector.named("ask"), Options::slow.is(0)],
    cues: &[
        Cue {
            when: |now| now.progress.now.0 > WARM_UP,
            act: |_| vec![Intervention::Cut(PAYMENT, SHOP)],
            say: |_| "All heartbeats are arriving. Now the link from Payment to the shop fails.".to_owned(),
        },
        wait(
            |now| {
                let is_probe_request = |message| matches!(message, Message::Ask(_));
                let is_asking = now.world.flights().iter().any(|flight| is_probe_request(flight.message));
                is_asking || suspects(now, SHOP, PAYMENT) || now.since_cue() > LONG
            },
            |now| {
                match detector(now) {
                Detector::Ask => {
                    "The timeout expires. Before it suspects a crash, the shop asks Inventory to probe Payment."
                        .to_owned()
                }
                Detector::Timeout | Detector::Phi => {
                    "The timeout expires, and this detector doesn’t consult other servers.".to_owned()
                }
            }
            },
        ),
        wait(
            |now| {
                let heard_at = now.world.node(SHOP).process.heard_at(PAYMENT);
                let is_decided = heard_at == now.progress.now.0 || suspects(now, SHOP, PAYMENT);
                is_decided && now.since_cue() > 0 || now.since_cue() > LONG
            },
            |now| match now.ghost.false_alarms {
                0 => "Inventory pings Payment and relays the reply. No server is suspected.".to_owned(),
                _ => "No confirmation arrived in time, so a healthy server was suspected.".to_owned(),
            },
        ),
    ],
    ..scenario("ask-around", "One broken link")
};

const LEARN: ScenarioOf<FailureDetector> = Scenario {
    questions: &[Question {
        id: "ten-times-slower",
        text: "A phi accrual detector derives its timeout from recent heartbeat intervals. The link between \
            the shop and Payment becomes ten times slower and stays that way. Do the two servers suspect each other?",
        choices: Choices::Answers(&["No", "Only at first", "Yes, indefinitely"]),
        judge: |now, _, _| {
            let alarms = now.ghost.false_alarms;
            let is_suspected =
                now.world.servers().any(|id| now.world.node(id).process.suspects().next().is_some());
            match alarms {
                0 => Judgement::answer(0, "The timeout was long enough from the start."),
                _ if is_suspected => Judgement::answer(
                    2,
                    format!(
                        "The detectors have raised {}, and a healthy server is still suspected.",
                        false_alarms(now)
                    ),
                ),
                _ => Judgement::answer(
                    1,
                    format!("The slow link caused {}, but no server is suspected now.", false_alarms(now)),
                ),
            }
        },
    }],
    answer: "An adaptive detector needs no hand-tuned timeout, but the trade-off remains: once its timeout has \
        grown, a real crash takes longer to detect.",
    now_try: "Select Payment and choose Crash. Which server suspects it first, the shop or Inventory?",
    options: &[Options::detector.named("phi"), Options::slow.is(0)],
    cues: &[
        Cue {
            when: |now| now.progress.now.0 > WARM_UP,
            act: |_| {
                vec![
                    Intervention::toggle_link_fault(SHOP, PAYMENT, LinkFault::Slow),
                    Intervention::toggle_link_fault(PAYMENT, SHOP, LinkFault::Slow),
                ]
            },
            say: |now| {
                let timeout = now.world.node(SHOP).process.timeout_for(PAYMENT);
                format!(
                    "The shop currently waits {timeout} ms for a heartbeat from Payment. Now the link \
                        between them becomes ten times slower."
                )
            },
        },
        wait(
            |now| now.ghost.false_alarms > 0 || now.since_cue() > LONG,
            |now| match now.ghost.false_alarms {
                0 => "No server was suspected.".to_owned(),
                _ => "A gap between heartbeats exceeds the timeout, so a healthy server is suspected."
                    .to_owned(),
            },
        ),
        wait(
            |now| now.since_cue() > 1_000 && !is_receiving(now),
            |now| {
                let timeout = now.world.node(SHOP).process.timeout_for(PAYMENT);
                match detector(now) {
                    Detector::Phi => format!(
                        "The detector has adapted to the irregular heartbeats. The shop’s timeout is now {timeout} ms."
                    ),
                    Detector::Timeout | Detector::Ask => {
                        format!("This detector doesn’t adapt. The shop’s timeout is still {timeout} ms.")
                    }
                }
            },
        ),
    ],
    ..scenario("learn", "An adaptive timeout")
};

/// The time within which a crash must be detected, in milliseconds.
const DETECTION_DEADLINE: u64 = 1_000;
/// The time for which the mission must run without a false alarm before the reader crashes a server, in milliseconds.
const TRIAL: u64 = 3_000;

/// Formats the number of false alarms so far as a phrase, such as “one false alarm”.
fn false_alarms(now: &NowOf<'_, FailureDetector>) -> String {
    match now.ghost.false_alarms {
        0 => "no false alarms".to_owned(),
        1 => "one false alarm".to_owned(),
        count => format!("{count} false alarms"),
    }
}

/// Returns the status of the timeout-tuning mission. The mission is complete when every running server suspects a
/// crashed server in time, and there has been no false alarm.
fn detected_in_time(now: &NowOf<'_, FailureDetector>, _: &Links, records: &[Record]) -> MissionStatus {
    if now.ghost.false_alarms > 0 {
        return MissionStatus::Open(format!(
            "This timeout has caused {}. Choose a longer one.",
            false_alarms(now)
        ));
    }

    let crash = records.iter().rev().find(|record| record.happening == EventKind::Crash);
    let Some((at, crashed)) = crash.and_then(|record| Some((record.at.0, record.node?))) else {
        let status = match now.progress.now.0 {
            TRIAL.. => "Three seconds have passed without a false alarm. Now crash one server.",
            _ => "There hasn’t been a false alarm yet. Wait until three seconds have passed.",
        };
        return MissionStatus::Open(status.to_owned());
    };

    let evidence: Vec<NodeId> = now.world.servers().filter(|id| now.world.is_up(*id)).collect();
    let elapsed = now.progress.now.0 - at;
    MissionStatus::Open(if at < TRIAL {
        format!(
            "Too early: {crashed} crashed before three seconds had passed. Undo the crash and wait longer."
        )
    } else if evidence.is_empty() {
        "Every server is down, so none can detect the crash. Undo the extra crashes.".to_owned()
    } else if now.world.is_up(crashed) {
        format!("{crashed} is running again, so there is no crash to detect.")
    } else if elapsed > DETECTION_DEADLINE {
        format!("Too late: the crash of {crashed} went undetected for a second. Try a shorter timeout.")
    } else if evidence.iter().any(|&id| !suspects(now, id, crashed)) {
        format!("{crashed} has crashed. Wait until the other servers suspect it.")
    } else {
        let because = format!(
            "The crash was detected after {elapsed} ms. Your timeout works because messages on this network take at most half a second. Without such a bound, any timeout can cause a false alarm."
        );
        return MissionStatus::Done { because, evidence };
    })
}

/// The missions of the failure detector demo.
pub(super) const MISSIONS: &[MissionOf<FailureDetector>] = &[
    Mission {
        start: scenario("sharp", "Tune the timeout"),
        task: "Choose a timeout, run for three simulated seconds without a false alarm, and then crash a server. \
            The others must detect the crash within one second.",
        standing: detected_in_time,
        solution: Solution::Run("seed=0;timeout=700;do=276.3026.c2"),
    },
    Mission {
        start: Scenario {
            options: &[Options::detector.named("ask"), Options::slow.is(0)],
            ..scenario("accuse", "Cause mutual suspicion")
        },
        task: "The servers use indirect probes before they suspect each other. Make two running servers \
            suspect each other anyway.",
        standing: |now, _, _| {
            let ids = || now.world.servers();
            let mut pairs = ids().flat_map(|one| ids().map(move |other| (one, other)));
            match pairs.find(|&(one, other)| suspects(now, one, other) && suspects(now, other, one)) {
                Some((one, other)) => MissionStatus::Done {
                    because: format!(
                        "{one} and {other} are both running, and each suspects the other. If both took \
                            over, the result would be split brain."
                    ),
                    evidence: vec![one, other],
                },
                None => MissionStatus::Open(String::from(
                    "So far, there is no mutual suspicion. An indirect probe succeeds only if the third server can reach both of the others.",
                )),
            }
        },
        solution: Solution::Run("seed=0;do=60.625.p4"),
    },
];

pub(super) const FREE_PLAY: ScenarioOf<FailureDetector> = Scenario {
    options: &[Options::slow.is(0)],
    opening: |now| now.progress.now.0 >= WARM_UP,
    ..Scenario::new("free-play", "Free play")
};
