//! The scenes show the cause and the outcome of each guided run, and follow the options.

use crate::demos::find_run;
use crate::run::DemoRun;
use crate::shell::{pace, parse_settings};
use crate::sim::Weight;
use crate::view::Html;

/// A guided run at its last cue.
fn play(demo: &str, settings: &str) -> DemoRun {
    let mut run = pace::guided(find_run(demo).unwrap(), &parse_settings(settings)).unwrap();
    run.seek(run.records().iter().rposition(|record| record.note.is_some()).unwrap() + 1);
    run
}

/// The visible text of the scene, `later` milliseconds after the last step.
fn visible(run: &DemoRun, later: u64) -> String {
    let mut html = Html::new();
    run.picture((run.now().0 + later) * 1_000, None, false, &mut html);
    let texts = html.as_str().split("<text").skip(1).filter_map(|rest| rest.split(['>', '<']).nth(1));
    texts.collect::<Vec<_>>().join(" ")
}

fn assert_endings(demo: &str, cases: &[(&str, &[&str])]) {
    let mut missing = Vec::new();
    for (settings, expected) in cases {
        let text = visible(&play(demo, &format!("scenario={settings}")), 0);
        let absent = expected.iter().filter(|words| !text.contains(**words));
        missing.extend(absent.map(|words| format!("{settings}: no “{words}” in: {text}")));
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

#[test]
fn elections_show_why_the_leader_changed_and_what_became_of_the_write() {
    assert_endings(
        "raft-election",
        &[
            ("split-vote", &["Split vote", "for itself", "candidate, 1/5 votes"]),
            (
                "leader-crash",
                &["crashed.", "was elected in term 2. Then S", "new leader", "x=1 was committed"],
            ),
            ("leader-crash", &["term 1: was leader", "restarted, ", "term 2: won ", "term 2: for S"]),
            (
                "partition",
                &["deposed", "elected in term 2", "x=2 overwritten", "2 of 5 servers but was never"],
            ),
            ("rejoin", &["After a partition", "deposed"]),
            ("one-way", &["when a partition healed"]),
            ("rejoin;pre-vote=true", &["elected in term 1 with a majority."]),
            ("figure-8", &["x=2 overwritten", "x=2 reached 3 of 5 servers but was never committed"]),
            ("figure-8;commit-rule=false", &["S5 was elected without the committed entry at index 2"]),
        ],
    );
}

#[test]
fn replication_shows_what_clients_saw() {
    assert_endings(
        "raft-log",
        &[
            (
                "write",
                &[
                    "OK",
                    "x=1 was committed once 2 of 3 servers",
                    "last entry that a follower has acknowledged",
                ],
            ),
            ("figure-7", &["8 deleted", "deleted 13 entries"]),
            ("stale-read", &["value 2", "higher term deposed S1", "elected in term 2"]),
            ("stale-read;read-confirmation=false", &["stale: 1"]),
            ("retry", &["did not apply x=1 again", "value 3"]),
            ("retry;session-dedup=false", &["stale: 1"]),
        ],
    );
}

#[test]
fn membership_shows_the_old_and_the_new_majority() {
    assert_endings(
        "raft-membership",
        &[
            ("learner", &["promote S4", "was 2 of 3", "is 3 of 4"]),
            ("joint", &["joint", "removed", "the voters are S1, S4, S5"]),
            ("two-changes", &["S2 rejected “remove S1”", "term 3: won ", "(uncommitted)"]),
            ("two-changes;membership-rule=false", &["majority for S1: 3 of 5", "majority for S2: 2 of 3"]),
            ("snapshot", &["S3 had reached only index 1, so S1 sent it a snapshot"]),
        ],
    );
}

#[test]
fn an_overwritten_entry_is_marked_from_that_step_on() {
    let mut run = play("raft-election", "scenario=partition;seed=7;nodes=3");
    let step = run.records().iter().position(|record| record.sentence.contains("replaces 1 entry")).unwrap();
    assert_eq!(run.records()[step].weight, Weight::Important, "playback waits for it");
    for (position, marks) in [(step, 0), (step + 1, 1), (step + 2, 1), (step, 0)] {
        run.seek(position);
        assert_eq!(visible(&run, 0).matches("x=2 overwritten").count(), marks, "after {position} steps");
    }
}

#[test]
fn election_timers_count_down_between_steps() {
    let run = find_run("raft-election").unwrap().open(&parse_settings("scenario=split-vote")).unwrap();
    assert!(visible(&run, 0).contains("follower, 150 ms left"));
    assert!(visible(&run, 20).contains("follower, 130 ms left"));
}

#[test]
fn a_restarted_leader_is_not_labeled_as_crashed() {
    let text = visible(&play("raft-election", "scenario=leader-crash"), 0);
    assert!(text.contains("restarted, ") && !text.contains("crashed as leader"), "{text}");
}

#[test]
fn the_leader_counts_acknowledgments_only_until_the_commit() {
    let mut run = play("raft-log", "scenario=write");
    assert!(!visible(&run, 0).contains("3/3"));
    let commit = run.records().iter().position(|record| record.sentence.contains("commits index 1")).unwrap();
    for (position, is_waiting) in [(commit, true), (commit + 1, false)] {
        run.seek(position);
        assert_eq!(visible(&run, 0).contains("needs 1 ack"), is_waiting, "after {position} steps");
    }
}

#[test]
fn a_rejected_change_is_explained_without_the_conclusion() {
    let run = play("raft-membership", "scenario=two-changes");
    let mut html = Html::new();
    run.picture(run.now().0 * 1_000, None, false, &mut html);
    let above = html.as_str().split("<g class=\"conclusion\">").next().unwrap();
    let text: Vec<&str> = above.split("<text").skip(1).filter_map(|it| it.split(['>', '<']).nth(1)).collect();
    let text = text.join(" ");
    assert!(text.contains("As leader, S2 rejected “remove S1”: a new leader must first commit"), "{text}");
}
