//! Tests specific to this demo. The tests shared by all demos are in `tests/every_demo.rs`.

use super::node::{FOLLOWER, OFFICE, SHOP};
use super::{Options, RAISE, ZooKeeperReads};
use crate::registered;
use demos_engine::figure::{Settings, Value};
use demos_engine::lesson::Choice;
use demos_engine::sim::Intervention;
use demos_testing::harness::{Harness, assert_final_scene};

#[test]
fn each_question_has_the_answer_that_its_rules_give() {
    for (scenario, off, right, share) in [
        // Some answers are required for only 30 of the 50 seeds, because they depend on random network delays.
        ("old-price", "", 1, 30),
        ("synced", "", 0, 50),
        ("synced", "sync", 1, 30),
        ("twice", "", 1, 30),
    ] {
        let mut count = 0;
        for seed in 0..50 {
            let options =
                (!off.is_empty()).then(|| (off.to_owned(), Value::Flag(false))).into_iter().collect();
            let settings = Settings { seed, scenario: Some(scenario.to_owned()), options };
            let mut run = registered("zookeeper-reads").open(&settings).unwrap();
            while run.is_guided() && run.forward() {}
            count +=
                usize::from(run.judge(0, Choice::Answer(0)).unwrap().right == Some(Choice::Answer(right)));
        }
        assert!(count >= share, "{scenario} without {off}: {count} of 50");
    }
}

const WATCHES: [&[(&str, i64)]; 2] =
    [&[Options::watch.named("one-shot")], &[Options::watch.named("persistent")]];

fn shown(run: &Harness<ZooKeeperReads>) -> u32 {
    run.world().node(SHOP).process.shop().unwrap().seen.last().unwrap().1
}

/// Raises the price while the shop is partitioned for `duration` ms, and then waits for the shop to recover.
fn after_partition(options: &[(&'static str, i64)], duration: u64) -> Harness<ZooKeeperReads> {
    let mut run = Harness::<ZooKeeperReads>::open(options, 1);
    run.isolate(SHOP);
    run.request(OFFICE, RAISE);
    run.wait(duration);
    run.apply(Intervention::Heal);
    run.wait(1_500);
    run
}

#[test]
fn a_short_partition_only_delays_a_notification() {
    for options in WATCHES {
        let mut run = after_partition(options, 300);
        assert_eq!(shown(&run), 11);
        assert!(!run.has_logged("reconnects"));
        for _ in 0..2 {
            run.request(OFFICE, RAISE);
            run.wait(2_000);
        }
        assert_eq!(shown(&run), 13);
    }
}

#[test]
fn after_a_disconnect_the_watch_is_registered_again_and_the_change_is_seen() {
    for options in WATCHES {
        let run = after_partition(options, 10_000);
        assert!(run.has_logged("reconnects"));
        assert_eq!(shown(&run), 11);
    }
}

#[test]
fn a_watch_that_is_registered_again_does_not_fire_without_a_change() {
    let mut run = Harness::<ZooKeeperReads>::open(WATCHES[0], 1);
    run.apply(Intervention::Crash(FOLLOWER));
    run.apply(Intervention::Restart(FOLLOWER));
    run.wait(2_000);
    assert_eq!(run.world().node(SHOP).process.shop().unwrap().seen, [(0, 10)]);
    run.request(OFFICE, RAISE);
    run.wait(200);
    assert_eq!(shown(&run), 11);
}

#[test]
fn a_watch_survives_a_restart_of_its_server() {
    for options in WATCHES {
        let mut run = Harness::<ZooKeeperReads>::open(options, 0);
        run.apply(Intervention::Crash(FOLLOWER));
        run.apply(Intervention::Restart(FOLLOWER));
        run.request(OFFICE, RAISE);
        run.wait(300);
        assert_eq!(shown(&run), 11);
    }
}

#[test]
fn the_final_scene_shows_cause_and_outcome() {
    assert_final_scene::<ZooKeeperReads>(
        "old-price",
        &["returned €10", "follower has €11 at zxid 1", "Stale read"],
    );
    assert_final_scene::<ZooKeeperReads>("synced", &["follower has €11 at zxid 1", "returned €11"]);
    assert_final_scene::<ZooKeeperReads>("twice", &["never saw €11", "returned €12"]);
}

#[test]
fn the_timeline_shows_a_stale_read_and_both_servers_changing_price() {
    let settings = demos_engine::player::parse_settings("scenario=old-price");
    let run = demos_engine::player::pace::guided(registered("zookeeper-reads"), &settings).unwrap();
    let mut html = demos_engine::view::Html::new();
    run.static_picture(demos_engine::scene::Arrangement::Wide, run.now().time(), &mut html);
    // The new price appears in both servers and on both bars.
    for (label, count) in [(">replication lag<", 1), (">stale read<", 1), (">€11<", 4)] {
        assert_eq!(html.as_str().matches(label).count(), count, "{label}");
    }
}

#[test]
fn the_hints_lead_from_an_isolated_follower_to_a_stale_read() {
    demos_testing::harness::follow_hints(
        registered("zookeeper-reads"),
        "read-an-old-price",
        &[
            ("The follower is up to date", &["select:2", "isolate:2"]),
            ("Select Heal", &["heal"]),
            ("Select the link", &["link:1:2", "cut-both:1:2"]),
            ("Select Raise", &["request:3:raise"]),
            ("Select Read", &["request:4:read"]),
        ],
    );
}

#[test]
fn the_narration_says_zxid_only_where_it_explains_the_term() {
    for scenario in ["old-price", "synced", "twice"] {
        let settings = Settings { scenario: Some(scenario.to_owned()), ..Settings::default() };
        let mut run = registered("zookeeper-reads").open(&settings).unwrap();
        while run.is_guided() && run.forward() {}
        let verdict = run.judge(0, Choice::Answer(0)).unwrap().because;
        let steps = run.records().iter().flat_map(|record| record.note.iter().chain([&record.sentence]));
        for text in steps.chain([&verdict]) {
            assert!(!text.replace("transaction ID (zxid)", "").contains("zxid"), "{scenario}: {text}");
        }
    }
}
