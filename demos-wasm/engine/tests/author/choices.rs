//! Tests that searches explore and replay a protocol's nondeterministic choices, and report when a search is
//! incomplete.

use demos_engine::explore::{CounterexampleSearch, Hint, Phase};
use demos_engine::player::parse_settings;
use demos_engine::sim::Intervention;

use crate::sampled_gossip::{GOSSIP, command, open_link};

fn assert_link_shows(output: &str, evidence: &str) {
    let story = open_link(output).region("story").into_string();
    assert!(story.contains(evidence), "{output}\n{story}");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn check_finds_a_bug_on_any_one_of_sixteen_nodes_and_its_link_replays() {
    for trigger in ["startup", "request"] {
        for buggy in 2..=16 {
            let answer =
                command(&format!("check --set nodes=16 --set buggy={buggy} --set trigger={trigger}"));
            assert_eq!(answer.code, 1, "{trigger}, S{buggy}: {answer:?}");
            assert_link_shows(&answer.text, &format!("S{buggy} delivered the rumor twice"));
        }
    }
}

#[test]
fn check_explores_samples_of_several_peers() {
    let answer = command("check --set nodes=5 --set fanout=2 --set buggy=5");
    assert_link_shows(&answer.text, "S5 delivered the rumor twice");
}

#[test]
fn a_search_that_covers_its_bounds_still_names_them_and_the_hashing() {
    let answer = command("check");
    assert!(answer.code == 0 && !answer.text.contains("incomplete"), "{answer:?}");
    assert!(answer.text.contains("within the bounds"), "{answer:?}");
    let note = answer.remark.unwrap();
    for expected in ["duplicated messages 1", "64-bit hashes", "checked with nodes=4"] {
        assert!(note.contains(expected), "{note}");
    }
}

#[test]
fn an_incomplete_search_says_why() {
    for (line, reason) in [
        ("check --set selection=random", "incomplete: a node called `random`"),
        ("check --set selection=random --set trigger=request", "incomplete: a node called `random`"),
        ("check --set fanout=3", "incomplete: states with more than 4 messages in flight"),
        ("check --set nodes=16 --states 100", "incomplete: the search stopped at its state limit"),
    ] {
        let answer = command(line);
        assert!(answer.code == 0 && answer.text.contains(reason), "{line}: {answer:?}");
    }
    assert!(command("hunt --seeds 1 --set nodes=3").remark.unwrap().contains("not a proof"));
}

#[test]
fn hunt_shrinks_a_run_that_depends_on_choices_or_random_numbers() {
    for selection in ["sample", "random"] {
        let answer = command(&format!("hunt --set nodes=25 --set buggy=20 --set selection={selection}"));
        assert_link_shows(&answer.text, "S20 delivered the rumor twice");
        // The shrinker turns crashes, partitions, and delays into the deliveries and timeouts that the bug needs.
        let is_essential = |what: Intervention| {
            what.is_directive()
                || matches!(
                    what,
                    Intervention::Deliver(_) | Intervention::Duplicate(_) | Intervention::Hurry(..)
                )
        };
        let player = open_link(&answer.text);
        assert!(
            player.run().interventions().iter().all(|action| is_essential(action.what)),
            "{}",
            answer.text
        );
    }
}

#[test]
fn stopping_keeps_the_shrinking_done_so_far() {
    let settings = parse_settings("nodes=25;buggy=20;seed=1");
    let mut search = CounterexampleSearch::random(GOSSIP, settings, Hint::ANYTHING, 100).unwrap();
    while search.advance(1).phase == Phase::Searching {}
    let unshrunk = search.found().unwrap().events;
    while search.found().unwrap().events >= unshrunk {
        assert_eq!(search.advance(1).phase, Phase::Shrinking, "nothing shorter was recorded before the end");
    }
    search.stop();
    let found = search.found().unwrap();
    let mut run = GOSSIP.open(&found.settings).unwrap();
    run.replay(found.deeds.clone());
    run.seek(found.events);
    assert!(found.events < unshrunk && run.verdicts()[0].broken.is_some());
}

#[test]
fn a_counterexample_with_only_a_duplicate_mentions_fifo_links() {
    let text = command("check --set buggy=2 --set nodes=2").text;
    assert!(text.contains("is duplicated") && !text.contains("overtook"), "{text}");
    assert!(text.contains("with_fifo_links"), "{text}");
}
