//! The guided runs and missions.

use super::ghost::latest;
use super::node::{FIRST_PRICE, FOLLOWER, LEADER, Message, Node, OFFICE, Phase, SHOP};
use super::{Options, RAISE, READ, SYNC, ZooKeeperReads};
use demos_engine::figure::{Cue, CueOf, MissionOf, NowOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choices, Judgement, Mission, MissionStatus, Question, Solution};
use demos_engine::sim::{Intervention, LinkFault, Links};

/// The maximum time that a step of a guided run waits for its condition, in milliseconds.
const LONG: u64 = 1_500;

/// Returns the zxid and price from the shop's latest read.
fn read(now: &NowOf<'_, ZooKeeperReads>) -> (u32, u32) {
    now.world.node(SHOP).process.shop().and_then(|shop| shop.seen.last().copied()).unwrap_or_default()
}

/// Returns whether the shop has completed at least `times` reads and has no request pending.
fn has_read(now: &NowOf<'_, ZooKeeperReads>, times: usize) -> bool {
    now.world
        .node(SHOP)
        .process
        .shop()
        .is_some_and(|shop| shop.seen.len() >= times && shop.phase() == Phase::Idle)
}

/// Whether the admin's writes have been acknowledged, or the wait for them has timed out.
fn is_acknowledged(now: &NowOf<'_, ZooKeeperReads>) -> bool {
    matches!(now.world.node(OFFICE).process, Node::Office(writes, done) if done > 0 && done == writes)
        || now.since_cue() > LONG
}

fn is_sync_forwarded(now: &NowOf<'_, ZooKeeperReads>) -> bool {
    now.world.flights().iter().any(|flight| flight.to == LEADER && matches!(flight.message, Message::Sync(_)))
}

fn has_synced(now: &NowOf<'_, ZooKeeperReads>) -> bool {
    now.world.node(SHOP).process.shop().is_some_and(|shop| shop.phase() != Phase::Syncs)
}

fn has_caught_up(now: &NowOf<'_, ZooKeeperReads>) -> bool {
    now.world.node(FOLLOWER).process.server().is_some_and(|follower| follower.zxid() > 0)
}

fn is_ready(now: &NowOf<'_, ZooKeeperReads>) -> bool {
    has_read(now, 1)
}

const RAISED: CueOf<ZooKeeperReads> = Cue {
    when: is_ready,
    act: |_| {
        vec![
            Intervention::toggle_link_fault(LEADER, FOLLOWER, LinkFault::Slow),
            Intervention::Request(OFFICE, RAISE),
        ]
    },
    say: |_| {
        "The admin raises the price through the leader. The link from the leader to the follower is slow."
            .to_owned()
    },
};

/// All guided runs; the first is the default.
pub(super) const ALL: &[ScenarioOf<ZooKeeperReads>] = &[STALE, SYNCED, TWICE];

const STALE: ScenarioOf<ZooKeeperReads> = Scenario {
    questions: &[Question {
        id: "which-price",
        text: "The admin raises the price from €10 to €11, and the leader acknowledges the write. \
               Afterward, the shop reads the price from a follower. Can the shop still get €10?",
        choices: Choices::Answers(&["No, the write is committed", "Yes"]),
        judge: |now, _, _| match now.ghost.old {
            Some((read, _)) => Judgement::answer(
                1,
                format!("The follower still had €{}, and answered from its own copy.", FIRST_PRICE + read),
            ),
            None => {
                Judgement::answer(0, "In this run, the follower applied the write before the read arrived.")
            }
        },
    }],
    answer: "A ZooKeeper server answers reads from its own copy, without contacting the leader. Reads are therefore fast, but replication \
             lag can make them stale.",
    now_try: "Select Raise. Once the leader commits, select “Sync, then read”. Which price does the shop get?",
    opening: is_ready,
    cues: &[
        RAISED,
        Cue {
            when: is_acknowledged,
            act: |_| vec![Intervention::Request(SHOP, READ)],
            say: |_| {
                format!(
                    "The leader committed and acknowledged €{{{LEADER}.price}} with transaction ID (zxid) {{{LEADER}.zxid}}. Now the shop \
                     reads from the follower."
                )
            },
        },
        Cue {
            when: |now| has_read(now, 2) || now.since_cue() > LONG,
            act: |_| Vec::new(),
            say: |now| match now.ghost.old {
                Some(_) => format!(
                    "The shop got €{}, a stale read: the follower didn’t have the write yet.",
                    read(now).1
                ),
                None => format!("The shop got €{}, because the follower had already caught up.", read(now).1),
            },
        },
        Cue {
            when: |now| has_caught_up(now) || now.since_cue() > LONG,
            act: |_| Vec::new(),
            say: |now| {
                let is_late = now.ghost.old.is_some() && has_caught_up(now);
                if is_late { "The write reaches the follower, too late for the shop’s read." } else { "" }
                    .to_owned()
            },
        },
    ],
    ..Scenario::new("old-price", "A read after a write")
};

const SYNCED: ScenarioOf<ZooKeeperReads> = Scenario {
    questions: &[Question {
        id: "with-sync",
        text: "The price has been raised from €10 to €11, and the follower is behind. This time, the shop calls sync before it reads. What \
               does it get?",
        choices: Choices::Answers(&["€11, after a delay", "€10, immediately"]),
        judge: |now, _, _| match now.ghost.after_sync {
            Some((read, committed)) if read < committed => Judgement::answer(
                1,
                format!("The follower didn’t contact the leader, and answered €{}.", FIRST_PRICE + read),
            ),
            _ => Judgement::answer(
                0,
                format!("The follower caught up with the leader, and then answered €{}.", read(now).1),
            ),
        },
    }],
    answer: "A sync makes the follower catch up with the leader, at the cost of a round trip. A sync is \
             not a quorum operation, so in a real ensemble a read can still be stale in the rare case that \
             the leader has just been replaced.",
    now_try: "Turn off “Sync waits for the leader”. Which price does the shop read?",
    opening: is_ready,
    cues: &[
        RAISED,
        Cue {
            when: is_acknowledged,
            act: |_| vec![Intervention::Request(SHOP, SYNC)],
            say: |_| {
                format!(
                    "The leader has committed €{{{LEADER}.price}}, but the follower is behind. The shop calls sync."
                )
            },
        },
        Cue {
            when: |now| {
                is_sync_forwarded(now) || has_synced(now) && now.since_cue() > 0 || now.since_cue() > LONG
            },
            act: |_| Vec::new(),
            say: |now| {
                if is_sync_forwarded(now) { "The follower asks the leader for its latest transaction, and makes the shop wait until it catches up." } else { "" }.to_owned()
            },
        },
        Cue {
            when: |now| now.ghost.after_sync.is_some() || now.since_cue() > LONG,
            act: |_| Vec::new(),
            say: |now| {
                format!("After the sync, the shop read €{}. The leader has €{{{LEADER}.price}}.", read(now).1)
            },
        },
    ],
    ..Scenario::new("synced", "Sync, then read")
};

const TWICE: ScenarioOf<ZooKeeperReads> = Scenario {
    questions: &[Question {
        id: "every-price",
        text: "The shop has a watch on the price. The price changes twice within a few milliseconds. Does the shop see both new prices?",
        choices: Choices::Answers(&["Yes", "No, it misses one"]),
        judge: |now, _, _| match now.ghost.skipped {
            Some(zxid) => Judgement::answer(
                1,
                format!("By the time the shop’s read arrived, €{} had been overwritten.", FIRST_PRICE + zxid),
            ),
            None => Judgement::answer(
                0,
                "In this run, the shop read the first new price just before the second write arrived. That \
                 is not guaranteed.",
            ),
        },
    }],
    answer: "A notification says that a znode has changed, but doesn’t include the new value. A client that needs every change, not just the \
             latest state, needs a log.",
    now_try: "Set “Watch type” to “Persistent”. Does the shop now see both prices?",
    opening: is_ready,
    cues: &[
        Cue {
            when: is_ready,
            act: |_| vec![Intervention::Request(OFFICE, RAISE), Intervention::Request(OFFICE, RAISE)],
            say: |_| "The shop has read €10 and set a watch. The admin raises the price twice.".to_owned(),
        },
        Cue {
            when: |now| {
                now.world.flights().iter().any(|flight| flight.message == Message::Event)
                    || now.since_cue() > LONG
            },
            act: |_| Vec::new(),
            say: |_| {
                "The watch fires. The notification doesn’t include the new price, so the shop has to read the price again."
                    .to_owned()
            },
        },
        Cue {
            when: |now| read(now).0 == latest(now.world) && has_read(now, 2) || now.since_cue() > LONG,
            act: |_| Vec::new(),
            say: |now| match now.ghost.skipped {
                Some(zxid) => {
                    format!("The shop read €{}. It never saw €{}.", read(now).1, FIRST_PRICE + zxid)
                }
                None => "The shop happened to read between the two writes, so it saw both prices.".to_owned(),
            },
        },
    ],
    ..Scenario::new("twice", "Two quick changes")
};

/// Free play opens once the shop has read the price.
pub(super) const FREE_PLAY: ScenarioOf<ZooKeeperReads> =
    Scenario { opening: is_ready, ..Scenario::new("free-play", "Free play") };

/// All missions.
pub(super) const MISSIONS: &[MissionOf<ZooKeeperReads>] = &[
    Mission {
        start: Scenario { opening: is_ready, ..Scenario::new("read-an-old-price", "Read a stale price") },
        task: "Make the shop read the old price after the leader has acknowledged a new one.",
        standing: |now, links, _| match now.ghost.old {
            Some((read, acknowledged)) => MissionStatus::Done {
                because: format!(
                    "The shop’s read was at transaction {read} after transaction {acknowledged} had been acknowledged."
                ),
                evidence: vec![FOLLOWER, SHOP],
            },
            None => MissionStatus::Open(stale_read_hint(now, links).to_owned()),
        },
        solution: Solution::Run("seed=0;do=7.50.x1-2,w3-raise,11.95.w4-read"),
    },
    Mission {
        start: Scenario {
            options: &[Options::watch.named("persistent")],
            opening: is_ready,
            ..Scenario::new("skip-a-price", "Skip a price")
        },
        task: "The shop has a persistent watch, which fires on every change. Make the shop miss a price anyway.",
        standing: |now, _, _| match now.ghost.skipped {
            Some(zxid) => MissionStatus::Done {
                because: format!(
                    "The price €{} was overwritten before the shop could read it.",
                    FIRST_PRICE + zxid
                ),
                evidence: vec![SHOP],
            },
            None => MissionStatus::Open(format!(
                "The shop has seen every price up to €{}. A second write must reach the follower before the shop’s read does.",
                read(now).1
            )),
        },
        solution: Solution::Run("seed=0;do=7.50.w3-raise,w3-raise"),
    },
    Mission {
        start: Scenario { opening: is_ready, ..Scenario::new("old-after-sync", "A stale read after a sync") },
        task: "Find out whether a read after a sync can miss a write that was committed before the sync.",
        standing: |now, _, _| match now.ghost.after_sync {
            Some((read, committed)) if read < committed => MissionStatus::Done {
                because: format!(
                    "The shop’s read was at transaction {read}, although transaction {committed} was committed before the shop called sync."
                ),
                evidence: vec![FOLLOWER, SHOP],
            },
            Some(_) => {
                MissionStatus::Open("The last read after a sync reflected every earlier write.".to_owned())
            }
            None => MissionStatus::Open("The shop hasn’t completed a sync and a read yet.".to_owned()),
        },
        solution: Solution::impossible(
            "The follower completes a sync only after it has caught up with the leader. If the leader is \
             unreachable, the shop gets no response. In a real ensemble, a leader change can make such a \
             read stale, but the leader never changes in this model.",
        ),
    },
];

/// Returns a hint that explains why no read has been stale so far.
fn stale_read_hint(now: &NowOf<'_, ZooKeeperReads>, links: &Links) -> &'static str {
    let Node::Office(writes, acknowledged) = now.world.node(OFFICE).process else { return "" };
    let applied = now.world.node(FOLLOWER).process.server().map_or(0, |follower| follower.zxid());
    if !links.get(SHOP, FOLLOWER).up || !links.get(OFFICE, LEADER).up {
        "The partition also cuts off a client from its server. Select Heal, and cut only the link between \
         the leader and the follower."
    } else if applied < acknowledged {
        "A write has been acknowledged, but the follower hasn’t applied it. Select Read now."
    } else if acknowledged < writes {
        "The write hasn’t been acknowledged yet, so it is too early to read."
    } else if links.get(LEADER, FOLLOWER).up {
        "The follower is up to date. Select the link between the leader and the follower, and cut it."
    } else {
        "New writes can’t reach the follower. Select Raise."
    }
}
