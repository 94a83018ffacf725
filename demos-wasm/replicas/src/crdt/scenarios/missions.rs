//! The missions of the `crdt` demo, in which the reader tries to make replicas diverge or lose a write.

use super::{all_agree, all_read, each_reads, reads, seen_count, started};
use crate::crdt::demo::Crdt;
use crate::crdt::ghost::meaning::lost_writes;
use crate::crdt::ghost::strong_eventual_consistency;
use crate::crdt::node::words;
use crate::crdt::options::Options;
use demos_engine::figure::{MissionOf, NowOf, Scenario};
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
            let has_heard_all = |&id: &NodeId| seen_count(now, id) == updates;
            let informed: Vec<NodeId> = now.world.ids().filter(has_heard_all).collect();

            let disagree = |&[one, other]: &[NodeId; 2]| reads(now, one) != reads(now, other);
            match informed.iter().map(|&id| [informed[0], id]).find(disagree) {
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
        standing: |now, _, _| later_write_status(now),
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

            let caveat =
                if all_agree(now) { "" } else { " However, they have not received the same updates yet." };
            MissionStatus::Open(format!("{}.{caveat}", all_read(now)))
        },
        solution: Solution::impossible(
            "The merge is commutative, associative and idempotent, and updates only add information. A replica’s value therefore depends only on which updates it has received.",
        ),
    },
];

/// The mission is done once a replica has discarded a write in favor of one that was made before it. The later writer
/// need not have seen the earlier write.
fn later_write_status(now: &NowOf<'_, Crdt>) -> MissionStatus {
    let records = now.ghost.records();
    let position = |dot| records.iter().position(|record| record.dot == dot);

    // The records are in the order in which the writes were made.
    let contexts = now.world.ids().filter_map(|id| now.ghost.seen(id));
    let mut losses = contexts
        .flat_map(|seen| lost_writes(records, seen))
        .filter_map(|write| position(write.lost).zip(position(write.winner)));

    let Some((lost, winner)) = losses.find(|(lost, winner)| lost > winner) else {
        let hint = match records {
            [] => "No replica has written an address yet.",
            _ => "Select a device, move its clock forward, and write there. Then write on another device.",
        };
        return MissionStatus::Open(hint.to_owned());
    };

    let lost = &records[lost];
    let winner = &records[winner];
    let reason = if lost.request.clock == winner.request.clock {
        "loses the tie-break"
    } else {
        "has a lower timestamp"
    };
    let because = format!(
        "After the write on {}, {} {}. The later write {reason}, so it is discarded.",
        words::device(winner.dot.replica),
        words::device(lost.dot.replica),
        words::does(lost.request.update)
    );
    MissionStatus::Done { because, evidence: vec![lost.dot.replica] }
}
