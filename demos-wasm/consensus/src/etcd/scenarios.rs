//! The guided runs and missions of the etcd demo.

use super::node::{DESKS, Message, Raise, SHOP, STORE, key_of, price};
use super::{COMPACT, Etcd, OPEN, RAISE};
use demos_engine::figure::{Cue, CueOf, MissionOf, NowOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choice, Choices, Judgement, Mission, MissionStatus, Question, Solution};
use demos_engine::sim::Intervention::{self, Request};
use demos_engine::sim::{Groups, NodeId};
use demos_parts::store::Revision;

/// The time after which a cue stops waiting for its condition, in milliseconds.
const LONG: u64 = 1_500;

/// The price in the store.
fn stored(now: &NowOf<'_, Etcd>) -> u32 {
    let server = now.world.node(STORE).process.server();
    server.and_then(|server| price(server.store.versions())).map_or(0, |(price, _)| price)
}

/// The price that the shop shows.
fn shown(now: &NowOf<'_, Etcd>) -> u32 {
    let shop = now.world.node(SHOP).process.shop();
    shop.and_then(|shop| price(&shop.heard)).map_or(0, |(price, _)| price)
}

/// Whether no client is updating the price.
fn all_idle(now: &NowOf<'_, Etcd>) -> bool {
    let is_idle =
        |id: &NodeId| now.world.node(*id).process.desk().is_some_and(|client| client.raise == Raise::Idle);
    DESKS.iter().all(is_idle)
}

fn both_write(now: &NowOf<'_, Etcd>) -> bool {
    now.world.flights().iter().filter(|flight| matches!(flight.message, Message::Set(..))).count()
        == DESKS.len()
}

/// Whether the stored price has reached `price` and no update is pending, or the cue has timed out.
fn has_reached(now: &NowOf<'_, Etcd>, price: u32) -> bool {
    stored(now) >= price && all_idle(now) || now.since_cue() > LONG
}

/// Whether the store has the key that marks the first client as online.
fn has_key(now: &NowOf<'_, Etcd>) -> bool {
    now.world.node(STORE).process.server().is_some_and(|server| server.store.get(&key_of(DESKS[0])).is_some())
}

fn has_lease(now: &NowOf<'_, Etcd>) -> bool {
    now.world.node(STORE).process.server().is_some_and(|server| server.leases.contains_key(&DESKS[0]))
}

/// Whether the shop has listed all keys and is watching.
fn is_ready(now: &NowOf<'_, Etcd>) -> bool {
    now.world.node(SHOP).process.shop().is_some_and(|shop| shop.next > Revision::NONE)
}

const fn silent(
    when: fn(&NowOf<'_, Etcd>) -> bool,
    act: fn(&NowOf<'_, Etcd>) -> Vec<Intervention>,
) -> CueOf<Etcd> {
    Cue { when, act, say: |_| String::new() }
}

/// The cue that starts a write that the shop receives normally. The shop misses the next three writes, which
/// [`PARTITIONED`], [`SECOND`] and [`THIRD`] start.
const RAISED: CueOf<Etcd> = Cue {
    when: is_ready,
    act: |_| vec![Request(DESKS[0], RAISE)],
    say: |_| {
        format!(
            "{} reads the price in order to raise it. The write will get the next revision number, which the shop is watching for.",
            DESKS[0]
        )
    },
};

const PARTITIONED: CueOf<Etcd> = Cue {
    when: |now| shown(now) == 11 && all_idle(now) || now.since_cue() > LONG,
    act: |_| vec![Intervention::Partition(Groups::alone(SHOP.index())), Request(DESKS[0], RAISE)],
    say: |now| {
        format!(
            "The shop has received the write as an event, and shows €{}. Now a partition isolates the shop, and the price keeps changing.",
            shown(now)
        )
    },
};

const SECOND: CueOf<Etcd> = silent(|now| has_reached(now, 12), |_| vec![Request(DESKS[1], RAISE)]);
const THIRD: CueOf<Etcd> = Cue {
    when: |now| has_reached(now, 13),
    act: |_| vec![Request(DESKS[0], RAISE)],
    say: |now| {
        format!(
            "The price has reached €{}, but no event gets through. The shop falls behind and still shows €{}.",
            stored(now),
            shown(now)
        )
    },
};

/// Returns the message in flight that determines how the shop recovers from the partition: watch events, a compaction
/// error, or a watch request without a start revision.
fn decisive<'a>(now: &NowOf<'a, Etcd>) -> Option<&'a Message> {
    let mut messages = now.world.flights().iter().map(|flight| &flight.message);
    messages.find(|message| {
        matches!(message, Message::News(..) | Message::Compacted(_) | Message::Watch(Revision::NONE))
    })
}

const RESUMED: CueOf<Etcd> = Cue {
    when: |now| decisive(now).is_some() || now.since_cue() > LONG,
    act: |_| Vec::new(),
    say: |now| match decisive(now) {
        Some(Message::News(asked, ..)) => format!(
            "The shop watches again from revision {asked}, the first that it hasn’t seen, and etcd sends the changes that it still has."
        ),
        Some(Message::Compacted(asked)) => {
            format!("The shop watches again from revision {asked}, which is gone, so etcd returns an error.")
        }
        Some(_) => "The shop watches again, but doesn’t say where it left off.".to_owned(),
        None => String::new(),
    },
};

const RECONNECTED: CueOf<Etcd> = Cue {
    when: |now| shown(now) == stored(now) || now.since_cue() > LONG,
    act: |_| Vec::new(),
    say: |now| {
        match outcome(now) {
        Outcome::Complete => "The shop resumed its watch where it had left off and received every change, \
                              in order.".to_owned(),
        Outcome::Relisted => "The watch failed with a compaction error, so the shop listed all keys again. It has the latest price and \
                              knows that it missed events."
            .to_owned(),
        Outcome::Skipped(revision) => format!("The shop shows the latest price, but it doesn’t know that it skipped revision {revision}."),
        Outcome::Stale => format!(
            "The shop is watching only for future changes. It still shows €{}, although the price is €{}.",
            shown(now),
            stored(now)
        ),
    }
    },
};

/// The result of the shop's attempt to catch up after the partition heals.
#[derive(Clone, Copy)]
enum Outcome {
    /// The shop received every event.
    Complete,
    /// The shop received a compaction error, and then listed all keys again.
    Relisted,
    /// The shop received the latest event, but missed this revision and got no error.
    Skipped(Revision),
    /// The shop still shows an outdated price.
    Stale,
}

fn outcome(now: &NowOf<'_, Etcd>) -> Outcome {
    match now.ghost.missed {
        _ if shown(now) != stored(now) => Outcome::Stale,
        Some(revision) => Outcome::Skipped(revision),
        None if now.ghost.was_told => Outcome::Relisted,
        None => Outcome::Complete,
    }
}

impl Outcome {
    fn reason(self) -> String {
        match self {
            Self::Complete => {
                "The shop resumed its watch where it had left off, and etcd still had the missed revisions."
                    .to_owned()
            }
            Self::Relisted => {
                "The revisions that the shop asked for had been compacted, so it read the current state."
                    .to_owned()
            }
            Self::Skipped(revision) => {
                format!("The shop got no error, although revision {revision} was missing.")
            }
            Self::Stale => {
                "The shop watched only for future changes, so it still shows the old price.".to_owned()
            }
        }
    }
}

/// All guided runs; the first is the default.
pub(super) const ALL: &[ScenarioOf<Etcd>] = &[AWAY, COMPACTED, RACE, OWNER];

const AWAY: ScenarioOf<Etcd> = Scenario {
    questions: &[Question {
        id: "what-does-it-hear",
        text: "The shop watches a price in etcd. The price changes three times while the shop is partitioned. What does the shop receive \
               when it reconnects?",
        choices: Choices::Answers(&[
            "All three changes, in order",
            "Only the latest price",
            "Nothing until the next change",
        ]),
        judge: |now, _, _| {
            let index = match outcome(now) {
                Outcome::Complete => 0,
                Outcome::Relisted | Outcome::Skipped(_) => 1,
                Outcome::Stale => 2,
            };
            Judgement::answer(index, outcome(now).reason())
        },
    }],
    answer: "Every change in etcd has a revision number, and old revisions are kept until compaction. A client that reconnects resumes its \
             watch from the revision after the last one that it received.",
    now_try: "Turn off “Resume watches”. Which price does the shop show after it reconnects?",
    opening: is_ready,
    cues: &[
        RAISED,
        PARTITIONED,
        SECOND,
        THIRD,
        Cue {
            when: |now| has_reached(now, 14),
            act: |_| vec![Intervention::Heal],
            say: |now| {
                format!(
                    "After three changes the price is €{}, but the shop still shows €{}. The partition heals.",
                    stored(now),
                    shown(now)
                )
            },
        },
        RESUMED,
        RECONNECTED,
    ],
    ..Scenario::new("away", "A watcher reconnects")
};

const COMPACTED: ScenarioOf<Etcd> = Scenario {
    questions: &[Question {
        id: "what-is-left",
        text: "The shop misses three changes during a partition. Before it reconnects, etcd compacts its history, discarding old revisions. \
               What does the shop get?",
        choices: Choices::Answers(&[
            "All three changes, in order",
            "An error, so it has to read the latest price",
            "The latest price, with no sign of a gap",
        ]),
        judge: |now, _, _| {
            let index = match outcome(now) {
                Outcome::Complete => Some(0),
                Outcome::Relisted => Some(1),
                Outcome::Skipped(_) => Some(2),
                Outcome::Stale => None,
            };
            Judgement { right: index.map(Choice::Answer), because: outcome(now).reason() }
        },
    }],
    answer: "A watch never skips events silently. It either delivers every change or fails with an error. \
             After an error, the client must list the keys again. Kubernetes controllers recover in the \
             same way.",
    now_try: "Turn off “Report compaction”. Does the shop learn that it missed changes?",
    opening: is_ready,
    cues: &[
        RAISED,
        PARTITIONED,
        SECOND,
        THIRD,
        Cue {
            when: |now| has_reached(now, 14),
            act: |_| vec![Request(STORE, COMPACT), Intervention::Heal],
            say: |now| {
                format!(
                    "The price is €{}, and compaction has discarded the earlier revisions. The partition heals.",
                    stored(now)
                )
            },
        },
        RESUMED,
        RECONNECTED,
    ],
    ..Scenario::new("compacted", "A watcher reconnects after compaction")
};

const RACE: ScenarioOf<Etcd> = Scenario {
    questions: &[Question {
        id: "what-price",
        text: "The price is €10. Two clients read it at the same time, and each uses an etcd transaction to raise it by €1. What is the \
               final price?",
        choices: Choices::Answers(&["€12", "€11"]),
        judge: |now, _, _| {
            let because = match (now.ghost.undone, now.ghost.beaten) {
                (Some((client, price)), _) => {
                    format!(
                        "{client} read the price before the other client’s write, and set the price to €{price} again."
                    )
                }
                (None, Some(client)) => {
                    format!(
                        "The transaction from {client} failed, so that client read the price again and retried."
                    )
                }
                (None, None) => "One client finished before the other read the price.".to_owned(),
            };
            Judgement::answer(usize::from(stored(now) < 12), because)
        },
    }],
    answer: "If both clients read €10 and write €11, one update is lost. To prevent that, each transaction names the revision that it \
             read, and fails if the key has changed since. This is compare-and-swap, a form of optimistic concurrency.",
    now_try: "Turn off “Compare-and-swap”. Do both increases still count?",
    opening: is_ready,
    cues: &[
        Cue {
            when: is_ready,
            act: |_| DESKS.map(|client| Request(client, RAISE)).to_vec(),
            say: |_| "Both clients read the price before raising it.".to_owned(),
        },
        Cue {
            when: |now| both_write(now) || stored(now) > super::FIRST_PRICE || now.since_cue() > LONG,
            act: |_| Vec::new(),
            say: |now| {
                if both_write(now) { "Both clients have read €10, so both try to write €11." } else { "" }
                    .to_owned()
            },
        },
        Cue {
            when: |now| now.ghost.beaten.is_some() || now.ghost.undone.is_some() || now.since_cue() > LONG,
            act: |_| Vec::new(),
            say: |now| match (now.ghost.undone, now.ghost.beaten) {
                (Some((client, price)), _) => format!(
                    "{client} also writes €{price}, overwriting the other increase. This is a lost update."
                ),
                (None, Some(client)) => format!(
                    "The transaction from {client} fails, because the price has changed since that client \
                     read it."
                ),
                (None, None) => "The two updates didn’t overlap.".to_owned(),
            },
        },
        Cue {
            when: |now| all_idle(now) && shown(now) == stored(now) || now.since_cue() > LONG,
            act: |_| Vec::new(),
            say: |now| format!("Both clients have finished, and the price is €{}.", stored(now)),
        },
    ],
    ..Scenario::new("race", "Two concurrent updates")
};

const OWNER: ScenarioOf<Etcd> = Scenario {
    questions: &[Question {
        id: "is-it-there",
        text: "A key marks client 1 as online. The key has a 500 ms lease, which the client renews with \
               keep-alives. Then the client hits a long garbage-collection pause. What happens to the key?",
        choices: Choices::Answers(&["It stays, because the client is alive", "It is deleted"]),
        judge: |now, _, _| match now.ghost.mistaken {
            Some(client) => Judgement::answer(
                1,
                format!(
                    "No keep-alive arrived from {client} for 500 ms, and etcd can’t tell a pause from a \
                     crash."
                ),
            ),
            None => Judgement::answer(0, "The key was not attached to the lease, so it outlived the lease."),
        },
    }],
    answer: "Lease expiry removes the keys of crashed clients, and sometimes those of clients that are \
             merely slow. A key with a lease shows that its owner sent a keep-alive recently, not that the \
             owner is alive now.",
    now_try: "Crash client 1. Does etcd treat its key any differently than during the pause?",
    opening: is_ready,
    cues: &[
        Cue {
            when: is_ready,
            act: |_| vec![Request(DESKS[0], OPEN)],
            say: |_| {
                format!(
                    "{} registers: it asks for a lease and creates a key to show that it is online.",
                    DESKS[0]
                )
            },
        },
        Cue {
            when: |now| has_key(now) && now.since_cue() > 250 || now.since_cue() > LONG,
            act: |_| vec![Intervention::Pause(DESKS[0])],
            say: |_| {
                format!(
                    "The key exists, and the shop has seen it. Now {} pauses and stops sending keep-alives.",
                    DESKS[0]
                )
            },
        },
        Cue {
            when: |now| !has_lease(now) || now.since_cue() > LONG,
            act: |_| vec![Intervention::Resume(DESKS[0])],
            say: |now| {
                let key = if has_key(now) {
                    "but the key remains because it is not attached to the lease"
                } else {
                    "and etcd has deleted the key"
                };
                format!(
                    "The lease has expired, {key}. {} resumes, unaware that it has lost its lease.",
                    DESKS[0]
                )
            },
        },
        Cue {
            when: |now| has_lease(now) && now.since_cue() > 100 || now.since_cue() > LONG,
            act: |_| Vec::new(),
            say: |_| {
                format!(
                    "{} learned from its next keep-alive that the lease had expired, and registered again.",
                    DESKS[0]
                )
            },
        },
    ],
    ..Scenario::new("owner", "A lease holder pauses")
};

/// Free play opens once the shop watches the price.
pub(super) const FREE_PLAY: ScenarioOf<Etcd> =
    Scenario { opening: is_ready, ..Scenario::new("free-play", "Free play") };

/// The missions, in which the reader tries to cause a write conflict, a lease expiry, or a missed change.
pub(super) const MISSIONS: &[MissionOf<Etcd>] = &[
    Mission {
        start: Scenario { opening: is_ready, ..Scenario::new("lose-a-race", "Cause a conflict") },
        task: "Make a client’s transaction fail because another write came first.",
        standing: |now, _, _| match now.ghost.beaten {
            Some(client) => MissionStatus::Done {
                because: format!(
                    "The price changed after {client} had read it, so that client’s \
                                  transaction failed."
                ),
                evidence: vec![client],
            },
            None if stored(now) > super::FIRST_PRICE => MissionStatus::Open(format!(
                "The price is €{}, and no transaction has failed. Both clients must read before either one writes.",
                stored(now)
            )),
            None => MissionStatus::Open("No client has written yet.".to_owned()),
        },
        solution: Solution::Run("seed=0;do=6.30.w3-raise,w4-raise"),
    },
    Mission {
        start: Scenario {
            opening: has_key,
            cues: &[silent(is_ready, |_| vec![Request(DESKS[0], OPEN)])],
            ..Scenario::new("lose-a-key", "Expire a live client’s lease")
        },
        task: "Client 1 is online. Make etcd delete that client’s key without crashing the client.",
        standing: |now, _, _| match now.ghost.mistaken {
            Some(client) => MissionStatus::Done {
                because: format!(
                    "No keep-alive arrived in time, so etcd deleted {client}’s key even though the client \
                     was still alive."
                ),
                evidence: vec![STORE, client],
            },
            None if has_key(now) => MissionStatus::Open(
                "The key exists. Its lease expires after 500 ms without a keep-alive.".to_owned(),
            ),
            None => MissionStatus::Open(
                "The key is gone, but that doesn’t count, because its client had crashed.".to_owned(),
            ),
        },
        solution: Solution::Run("seed=0;do=11.80.z3"),
    },
    Mission {
        start: Scenario { opening: is_ready, ..Scenario::new("miss-a-change", "Miss a change") },
        task: "Find out whether the shop can miss a change without getting an error.",
        standing: |now, _, _| {
            match now.ghost.missed {
            Some(revision) => MissionStatus::Done {
                because: format!("The shop skipped revision {revision} without an error."),
                evidence: vec![SHOP],
            },
            None if now.ghost.was_told => MissionStatus::Open(
                "The shop missed events, but it got a compaction error and listed all keys again. With all rules on, a gap is always reported."
                    .to_owned(),
            ),
            None => MissionStatus::Open(format!("The shop shows €{} and has not skipped any change.", shown(now))),
        }
        },
        solution: Solution::impossible(
            "The shop always watches from the revision after the last one that it received. etcd either \
             delivers every event from that revision on or returns a compaction error.",
        ),
    },
];
