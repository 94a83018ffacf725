//! The missions of the `crdt` demo, in which the reader tries to make replicas diverge or lose a write.

use super::{all_agree, all_read, each_reads, knows, reads, started};
use crate::crdt::demo::Crdt;
use crate::crdt::ghost::strong_eventual_consistency;
use crate::crdt::node::words;
use crate::crdt::options::Options;
use demos_engine::figure::{MissionOf, Scenario};
use demos_engine::lesson::{Mission, MissionStatus, Solution};
use demos_engine::sim::NodeId;

pub(crate) const ALL: &[MissionOf<Crdt>] = &[
    Mission {
        start: Scenario {
            options: &[
                Options::kind.named("lww-register"),
                Options::replication.named("operation"),
                Options::tie_break.off(),
            ],
            opening: started,
            ..Scenario::new("never-agree", "Make two replicas diverge")
        },
        task: "Tie-breaking is off: if two writes have the same timestamp, the last one to arrive wins. Make two replicas disagree permanently.",
        standing: |now, _, _| {
            let updates = now.ghost.records().len();
            let has_heard_all = |&id: &NodeId| knows(now, id) == updates;
            let informed: Vec<NodeId> = now.world.ids().filter(has_heard_all).collect();
            let apart = |&[one, other]: &[NodeId; 2]| reads(now, one) != reads(now, other);
            match informed.iter().map(|&id| [informed[0], id]).find(apart) {
                Some([one, other]) => MissionStatus::Done {
                    because: format!(
                        "Both replicas have received every write, but {} reads {} and {} reads {}. No further message will reconcile them.",
                        words::device(one),
                        reads(now, one),
                        words::device(other),
                        reads(now, other)
                    ),
                    evidence: vec![one, other],
                },
                None if updates == 0 => {
                    MissionStatus::Open("No replica has written an address yet.".to_owned())
                }
                None if informed.len() < now.world.nodes().len() => {
                    MissionStatus::Open("Some writes have not reached every replica yet.".to_owned())
                }
                None => MissionStatus::Open(format!(
                    "{}. You need two different writes with exactly the same timestamp, so select Pause and write on two devices while time is stopped.",
                    all_read(now)
                )),
            }
        },
        solution: Solution::Run("seed=0;do=3.60.w1-write-a,w2-write-b"),
    },
    Mission {
        start: Scenario {
            options: &[Options::kind.named("lww-register"), Options::causal_stamps.off()],
            opening: started,
            ..Scenario::new("later-and-lost", "Lose the later write")
        },
        task: "The write with the highest timestamp wins, and each replica uses its own clock. Make a later write lose to an earlier one.",
        standing: |now, _, _| {
            match now.ghost.lost_writes().find(|(_, was_later)| *was_later) {
            Some((write, _)) => {
                let who = write.dot.replica;
                let what = words::does(write.request.update);
                let device = words::device(who);
                let because = format!(
                    "After seeing the current address, {device} {what}, but the new write has a lower timestamp and is discarded."
                );
                MissionStatus::Done { because, evidence: vec![who] }
            }
            None if now.ghost.records().is_empty() => {
                MissionStatus::Open("No replica has written an address yet.".to_owned())
            }
            None => MissionStatus::Open(
                "Select a device, move its clock forward, and write there. As soon as that write reaches another device, write on it too.".to_owned(),
            ),
        }
        },
        solution: Solution::Run("seed=0;do=3.60.j1-300,w1-write-a,14.310.w2-write-b"),
    },
    Mission {
        start: Scenario { opening: started, ..Scenario::new("same-news", "Same updates, different values") },
        task: "All rules are on. Try to make two replicas read different values after they have received the same updates.",
        standing: |now, _, _| {
            let differ = |&id: &NodeId| strong_eventual_consistency(now.world, now.ghost, Some(id)).is_some();
            let evidence: Vec<NodeId> = now.world.ids().filter(differ).collect();
            if !evidence.is_empty() {
                return MissionStatus::Done {
                    because: format!("The replicas differ: {}.", each_reads(now)),
                    evidence,
                };
            }
            let heard =
                if all_agree(now) { "" } else { " However, they have not received the same updates yet." };
            MissionStatus::Open(format!("{}.{heard}", all_read(now)))
        },
        solution: Solution::impossible(
            "The merge is commutative, associative and idempotent, and updates only add information. A replica’s value therefore depends only on which updates it has received.",
        ),
    },
];
