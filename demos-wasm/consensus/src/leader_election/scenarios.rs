//! The guided runs and missions of the leader election demo. The narration adapts to the simulation's state, so each
//! run works with every algorithm.

use super::ghost::{agreed_leader, believers, describe_leaders};
use super::node::Algorithm;
use super::{LeaderElection, Options};
use demos_engine::figure::{Cue, CueOf, MissionOf, NowOf, QuestionOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choices, Judgement, Mission, MissionStatus, Question, Solution};
use demos_engine::sim::{Groups, Intervention, Links, NodeId, Record};

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
/// The maximum time that a guided run waits for an expected event, in milliseconds.
const LONG: u64 = 1_500;
/// The time for which a fault continues after a second leader is elected, in milliseconds.
const OVERLAP: u64 = 150;
/// The number of failed elections after which a scenario concludes that no leader will be elected.
const FAILED_ATTEMPTS_MAX: u32 = 6;

/// Returns the intervention that `deed` creates for the current leader, or an empty list if there is no leader.
fn to_leader(now: &NowOf<'_, LeaderElection>, intervention: fn(NodeId) -> Intervention) -> Vec<Intervention> {
    believers(now.world).first().map(|&leader| intervention(leader)).into_iter().collect()
}

fn cut_off(id: NodeId) -> Intervention {
    Intervention::Partition(Groups::alone(id.index()))
}

const fn wait(
    when: fn(&NowOf<'_, LeaderElection>) -> bool,
    describe: fn(&NowOf<'_, LeaderElection>) -> String,
) -> CueOf<LeaderElection> {
    Cue { when, act: |_| Vec::new(), say: describe }
}

/// Creates a scenario that opens when all servers follow one leader.
const fn scenario(id: &'static str, title: &'static str) -> ScenarioOf<LeaderElection> {
    Scenario { opening: |now| agreed_leader(now.world).is_some(), ..Scenario::new(id, title) }
}

const TWO_BELIEVERS: QuestionOf<LeaderElection> = Question {
    id: "two-believers",
    text: "Can two servers act as leader at the same time?",
    choices: Choices::Answers(&["No, at most one", "Yes"]),
    judge: |now, _, _| match (&now.ghost.most[..], now.world.node(S1).process.algorithm) {
        ([one, other, ..], _) => Judgement::answer(
            1,
            format!(
                "{one} and {other} led at the same time, because the others replaced a silent leader that had not crashed."
            ),
        ),
        (_, Algorithm::Lease) => Judgement::answer(
            0,
            "There were never two leaders, because the others had to wait for the lease to expire.",
        ),
        (_, Algorithm::Ring) => Judgement::answer(
            0,
            "There were never two leaders, because no election could pass the gap in the ring.",
        ),
        _ => Judgement::answer(0, "This run never had two leaders at the same time."),
    },
};

/// All guided runs. The first is the default.
pub(super) const ALL: &[ScenarioOf<LeaderElection>] = &[PARTITION, CRASH, PAUSE, NOBODY];

const PARTITION: ScenarioOf<LeaderElection> = Scenario {
    questions: &[TWO_BELIEVERS],
    answer: "A server can’t tell whether its peers have crashed or are only unreachable. The bully algorithm \
        assumes that they have crashed, so each side of a network partition ends up with its own leader. \
        This is called split brain.",
    now_try: "Set “Algorithm” to “Lease”. Are there still two leaders at once?",
    cues: &[
        Cue {
            when: |now| agreed_leader(now.world).is_some(),
            act: |now| to_leader(now, cut_off),
            say: |now| {
                format!(
                    "{}, and the others follow it. Now a network partition isolates the leader, which \
                     keeps running.",
                    describe_leaders(&believers(now.world))
                )
            },
        },
        wait(
            |now| believers(now.world).len() > 1 || now.since_cue() > LONG,
            |now| match now.world.node(S1).process.algorithm {
                Algorithm::Bully => {
                    format!(
                        "The others timed out and held an election. Now {}.",
                        describe_leaders(&believers(now.world))
                    )
                }
                Algorithm::Ring => format!(
                    "Election messages can’t travel all the way around a broken ring. {}, and the others \
                     can’t elect a new leader.",
                    describe_leaders(&believers(now.world))
                ),
                Algorithm::Lease => format!(
                    "The old leader couldn’t renew its lease and stepped down when the lease expired. {}.",
                    describe_leaders(&believers(now.world))
                ),
            },
        ),
        Cue {
            when: |now| now.since_cue() >= OVERLAP,
            act: |_| vec![Intervention::Heal],
            say: |_| "The partition heals. Only now can the two sides hear from each other.".to_owned(),
        },
    ],
    ..scenario("cut-off", "The leader is partitioned")
};

const CRASH: ScenarioOf<LeaderElection> = Scenario {
    questions: &[Question {
        id: "who-is-next",
        text: "The leader crashes, and the remaining servers run the selected election algorithm. Which \
            server becomes the next leader?",
        choices: Choices::Answers(&[
            "The highest-numbered survivor",
            "The first server to ask for the role",
            "None",
        ]),
        judge: |now, _, _| match (now.world.node(S1).process.algorithm, &believers(now.world)[..]) {
            (_, []) => Judgement::answer(2, "The election messages stopped at the gap in the ring."),
            (Algorithm::Lease, [leader, ..]) => {
                Judgement::answer(1, format!("{leader} was the first to request the lease after it expired."))
            }
            (_, [leader, ..]) => {
                Judgement::answer(0, format!("No higher-numbered server responded to {leader}."))
            }
        },
    }],
    answer: "The bully algorithm elects the highest-numbered server that responds. The ring algorithm \
             needs the ring to be repaired, which this model doesn’t do. With a lease, the servers wait \
             for it to expire, and the first to request it becomes the leader.",
    now_try: "Restart the crashed server. Which server leads then?",
    cues: &[
        Cue {
            when: |now| agreed_leader(now.world).is_some(),
            act: |now| to_leader(now, Intervention::Crash),
            say: |_| "All servers were following one leader, which has now crashed.".to_owned(),
        },
        wait(
            |now| now.since_cue() > 100,
            |_| {
                "Nothing announces a crash. The others find out only when a timeout or the lease expires."
                    .to_owned()
            },
        ),
        wait(
            |now| agreed_leader(now.world).is_some() || now.since_cue() > LONG,
            |now| {
                format!(
                    "{}, and that won’t change without another fault or repair.",
                    describe_leaders(&believers(now.world))
                )
            },
        ),
    ],
    ..scenario("leader-crash", "The leader crashes")
};

const PAUSE: ScenarioOf<LeaderElection> = Scenario {
    questions: &[TWO_BELIEVERS],
    answer: "A paused leader can’t check its clock, so it still considers itself the leader when it \
             resumes. Any resource that the leader writes to must use the lease number as a fencing token \
             and reject lower numbers.",
    now_try: "Pause the leader, and resume it before its lease expires. Does it still lead?",
    options: &[Options::algorithm.named("lease")],
    cues: &[
        Cue {
            when: |now| agreed_leader(now.world).is_some(),
            act: |now| to_leader(now, Intervention::Pause),
            say: |now| {
                format!(
                    "{}. In the middle of its work, the leader hits a garbage-collection pause.",
                    describe_leaders(&believers(now.world))
                )
            },
        },
        wait(
            |now| believers(now.world).len() > 1 || now.since_cue() > LONG,
            |now| {
                format!(
                    "{}. The paused server is unaware that any time has passed.",
                    describe_leaders(&believers(now.world))
                )
            },
        ),
        Cue {
            when: |now| now.since_cue() >= OVERLAP,
            act: |now| now.world.servers().map(Intervention::Resume).collect(),
            say: |_| {
                "The old leader resumes where it left off, before it has checked its clock or read any message.".to_owned()
            },
        },
    ],
    ..scenario("frozen-holder", "The leader pauses")
};

const NOBODY: ScenarioOf<LeaderElection> = Scenario {
    questions: &[Question {
        id: "one-link",
        text: "The servers pass election messages around a ring. The leader is about to restart, and one link \
            is about to fail. With all servers running, will they elect a leader?",
        choices: Choices::Answers(&["Yes", "No"]),
        judge: |now, _, _| match &believers(now.world)[..] {
            [] => Judgement::answer(
                1,
                format!(
                    "The servers started {} elections, and none made it around the ring.",
                    now.ghost.in_vain
                ),
            ),
            some => Judgement::answer(0, format!("{}, despite the broken link.", describe_leaders(some))),
        },
    }],
    answer: "The ring algorithm never elects two leaders, but one broken link leaves the servers without \
             one. The algorithm preserves safety at the cost of liveness.",
    now_try: "Select Heal. Whose number makes it around the ring?",
    options: &[Options::algorithm.named("ring")],
    cues: &[
        Cue {
            when: |now| agreed_leader(now.world).is_some(),
            act: |now| {
                let mut interventions = vec![Intervention::Cut(S1, S2)];
                interventions.extend(to_leader(now, Intervention::Crash));
                interventions.extend(to_leader(now, Intervention::Restart));
                interventions
            },
            say: |_| {
                "The leader restarts and loses its role. At the same time, the link from S1 to S2 fails."
                    .to_owned()
            },
        },
        wait(
            |now| now.since_cue() > 200,
            |now| {
                let believe = describe_leaders(&believers(now.world));
                match now.world.node(S1).process.algorithm {
                    Algorithm::Ring => format!(
                        "{believe}. Election messages travel one way around the ring, so they all stop at the broken link."
                    ),
                    Algorithm::Bully | Algorithm::Lease => {
                        format!("{believe}. This algorithm doesn’t depend on the broken link.")
                    }
                }
            },
        ),
        wait(
            |now| now.ghost.in_vain >= FAILED_ATTEMPTS_MAX || now.since_cue() > LONG,
            |now| format!("{}. All servers are running.", describe_leaders(&believers(now.world))),
        ),
    ],
    ..scenario("gap", "One broken link")
};

/// Returns the status of a mission that is complete when two servers act as leader at the same time.
fn two_believe(now: &NowOf<'_, LeaderElection>, _: &Links, _: &[Record]) -> MissionStatus {
    let evidence = believers(now.world);
    match evidence.len() {
        0 => MissionStatus::Open("No server acts as leader at the moment.".to_owned()),
        1 => MissionStatus::Open(format!(
            "Only {}. A second leader must be elected before the first steps down.",
            describe_leaders(&evidence)
        )),
        _ => MissionStatus::Done {
            because: format!("{} at the same time. This is split brain.", describe_leaders(&evidence)),
            evidence,
        },
    }
}

/// Free play opens with a leader that all servers follow.
pub(super) const FREE_PLAY: ScenarioOf<LeaderElection> = scenario("free-play", "Free play");

/// The missions of the leader election demo.
pub(super) const MISSIONS: &[MissionOf<LeaderElection>] = &[
    Mission {
        start: scenario("two-bullies", "Two leaders with the bully algorithm"),
        task: "Make two servers act as leader at the same time.",
        standing: two_believe,
        solution: Solution::Run("seed=0;do=14.97.p16"),
    },
    Mission {
        start: Scenario {
            options: &[Options::algorithm.named("ring")],
            ..scenario("two-in-a-ring", "Two leaders in a ring")
        },
        task: "Can you make two servers in a ring act as leader at the same time?",
        standing: two_believe,
        solution: Solution::impossible(
            "A server’s number travels full circle only if every other server has forwarded it, and no \
             server forwards a number lower than its own. Only the highest number can win, regardless of \
             partitions, lost messages or crashes.",
        ),
    },
    Mission {
        start: Scenario {
            options: &[Options::algorithm.named("lease")],
            ..scenario("two-holders", "Two leaders with a lease")
        },
        task: "The store grants the lease to one server at a time. Make two servers act as leader anyway.",
        standing: two_believe,
        solution: Solution::Run("seed=0;do=10.44.z3"),
    },
    Mission {
        start: Scenario {
            options: &[Options::algorithm.named("ring")],
            ..scenario("no-leader", "Make every election fail")
        },
        task: "Make six elections fail, and end with all servers running but no leader.",
        standing: |now, _, _| {
            let is_up = |&id: &NodeId| now.world.is_up(id);
            let (evidence, tries) =
                (now.world.servers().filter(is_up).collect::<Vec<_>>(), now.ghost.in_vain);
            if tries >= FAILED_ATTEMPTS_MAX && evidence.len() == now.world.servers().count() {
                let because =
                    format!("The servers have started {tries} elections, and there is still no leader.");
                return MissionStatus::Done { because, evidence };
            }
            let leaders = believers(now.world);
            MissionStatus::Open(if evidence.len() < now.world.servers().count() {
                "A server is down. All of them must be running.".to_owned()
            } else if leaders.is_empty() {
                format!(
                    "There is no leader. Failed elections so far: {tries} of the {FAILED_ATTEMPTS_MAX} required."
                )
            } else {
                format!(
                    "{}. Cut a link so that no election can finish, and then crash and restart the leader.",
                    describe_leaders(&leaders)
                )
            })
        },
        solution: Solution::Run("seed=0;do=10.109.x1-2,c3,r3"),
    },
];
