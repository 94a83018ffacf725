//! The words of an example are true under every option, and after a second action.

use super::{Script, narration, script};

#[track_caller]
fn assert_says(demo: &str, options: &str, text: &str, expected: &str) {
    let words = Script { demo, options, text }.text_version();
    assert!(words.contains(expected), "{words}");
}

#[test]
fn a_step_does_not_end_with_a_superseded_status() {
    let example = script(
        "lock",
        "Client 1: Save an order & wait 20 ms\nClient 1: Pause & wait 100 ms\nClient 1: Resume",
    );
    for words in [example.text_version(), narration(&example.at_end())] {
        let (_, last_step) = words.split_once("resumes").unwrap();
        assert!(last_step.contains("Client 1’s order") && !last_step.contains("is paused"), "{words}");
    }
}

#[test]
fn a_detectors_verdict_is_about_the_latest_fault() {
    for (text, verdict) in [
        ("Payment: Pause\nInventory: Crash", "Inventory has crashed"),
        ("Payment: Crash\nInventory: Crash", "Inventory has crashed"),
        ("Payment: Pause\nInventory: Pause", "Inventory is only paused"),
        ("Payment: Pause\npartition Inventory", "Inventory just can’t reach Shop"),
        ("Payment: Pause\ncut Inventory -> Shop", "Inventory just can’t reach Shop"),
    ] {
        assert_says("failure-detector", "", text, verdict);
    }
}

#[test]
fn a_gap_in_the_order_numbers_is_explained_unless_an_order_is_missing() {
    let complete = "Ann: Place an order\nAnn: Read orders\nAnn: Place an order\nAnn: Read orders";
    assert_says("replication", "", complete, "Ann sees orders 1 and 3; none is missing.");

    let incomplete = "partition Ben\nBen: Place an order & Ben: Crash\nAnn: Place an order\nAnn: Read orders";
    assert_says("replication", "", incomplete, "Ann sees order 2.");

    let lost_long_ago = incomplete.replace("Ann: Place", "wait 10 s\nAnn: Place");
    assert_says("replication", "", &lost_long_ago, "Ann sees order 2.");
}

#[test]
fn a_follower_of_an_outdated_leader_is_not_said_to_take_over() {
    assert_says(
        "replication",
        "latest=false",
        "Replica 3: Isolate",
        "Replica 1 and Replica 3 both act as leader.",
    );
}

#[test]
fn the_wait_for_a_leader_allows_for_the_old_one() {
    let text = "Replica 2: Crash\nReplica 3: Crash\nReplica 1: Crash";
    assert_says("replication", "", text, "No leader until an old one returns, or 2 of 3");
    assert_says("replication", "latest=false", text, "No leader until a replica returns");
}

#[test]
fn the_effect_of_an_update_names_its_device() {
    let text = "Laptop: Add milk\nLaptop: Remove milk & Phone: Add milk";
    assert_says(
        "crdt",
        "type=or-set",
        text,
        "Laptop removes only the tags that it has seen › Phone’s update",
    );
}

#[test]
fn a_disabled_rule_does_not_settle_a_conflict() {
    let text = "Laptop: Write 12 Old Street & Phone: Write 7 New Road\nwait 2 s";
    assert_says("crdt", "type=lww-register", text, "wins on a tie-break");

    let words = Script { demo: "crdt", options: "type=lww-register;tie-break=false", text }.text_version();
    assert!(words.contains("no tie-break") && !words.contains("wins"), "{words}");
}

#[test]
fn names_and_numbers_fit_their_sentences() {
    assert_says("crdt", "type=pn-counter", "Laptop: Unlike", "agree: −1 like.");
    assert_says("vector-clocks", "", "Ann: Crash\nAnn: Wipe disk", "Ann’s disk is wiped");
    assert_says("zookeeper-reads", "", "partition Leader, Admin", "cuts off the leader and the admin");
    assert_says("kubernetes", "", "partition Node 1, API server", "node 1 and the API server");
}

#[test]
fn the_text_gives_the_vector_of_every_event_in_order() {
    let sends = "Ann: Send to Ben & Ben: Send to Cara & Cara: Send to Ann";
    for (text, last) in [
        (sends.to_owned(), 'f'),
        (format!("{sends} & {sends} & wait 1 ms\nwait 1 s"), 'l'),
        (format!("partition Ann & {sends}\nheal & wait 2 s & Ben: Local event"), 'g'),
    ] {
        let words = script("vector-clocks", &text).text_version();
        let places: Option<Vec<usize>> =
            ('a'..=last).map(|event| words.find(&format!(" {event} is ["))).collect();
        assert!(places.is_some_and(|places| places.is_sorted()), "{words}");
    }
}
