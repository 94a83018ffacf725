//! Tests the timing of free play in real time, as the reader experiences it.

use crate::registered;
use demos_engine::conformance::free_play::Trial;
use demos_engine::player::{Player, parse_settings};
use demos_engine::sim::Record;

const SEEDS: u64 = 21;
/// The real time between two observations, in milliseconds.
const FRAME: u64 = 100;

/// The real time from the crash of the first leader to the election of the next, in milliseconds.
fn replacement_time(demo: &str, seed: u64) -> u64 {
    let mut trial = Trial::new(registered(demo), &format!("seed={seed}"), 0).unwrap();
    // The seeds crash the leader at different points of its heartbeat interval.
    trial.act(&format!("play:{}", 1_000 + seed * 80));
    trial.act("crash:1");
    let crash = trial.player.position();
    let is_leading = |step: &Record| step.lane.as_ref().is_some_and(|lane| lane.class == "leader");
    let frames = (1..600).find(|_| {
        trial.act(&format!("play:{FRAME}"));
        trial.player.run().records()[crash..trial.player.position()].iter().any(is_leading)
    });
    frames.expect("a new leader within a minute") * FRAME
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_crashed_leader_is_replaced_within_eight_seconds_but_not_in_a_rush() {
    for demo in ["raft-election", "raft-log", "raft-membership"] {
        let mut times: Vec<u64> = (0..SEEDS).map(|seed| replacement_time(demo, seed)).collect();
        times.sort_unstable();
        println!("{demo}: {times:?}");
        assert!(times[0] >= 4_000 && times[times.len() / 2] <= 8_000, "{demo}: {times:?}");
    }
}

#[test]
fn the_narration_never_calls_a_named_client_it() {
    let mut trial = Trial::new(registered("raft-log"), "scenario=write", 0).unwrap();
    ["request:65:", "pass", "crash:65"].into_iter().for_each(|action| trial.act(action));
    let sentences = trial.player.run().records().iter().map(|record| &record.sentence);
    let own: Vec<_> = sentences.filter(|sentence| sentence.starts_with("Ann ")).collect();
    assert!(own.len() >= 3, "{own:?}");
    assert!(own.iter().all(|it| !it.contains(" its ") && !it.contains(". It ")), "{own:?}");
}

#[test]
fn every_write_that_needs_the_slow_server_names_it() {
    let mut trial = Trial::new(registered("raft-log"), "", 0).unwrap();
    let settings = parse_settings("scenario=majority;seed=26");
    trial.player = Player::new(registered("raft-log"), "", settings, None).unwrap();
    let has_ended = (0..100).any(|_| {
        trial.act("play:1000");
        trial.player.region("bar").as_str().contains("try-it")
    });
    assert!(has_ended);
    ["try-it", "pass", "crash:2"].into_iter().for_each(|action| trial.act(action));

    for value in 4..10 {
        ["request:65:", "pass"].into_iter().for_each(|action| trial.act(action));
        let story = trial.player.region("story").into_string();
        assert!(story.contains(&format!("x={value} gets OK")) && story.contains("S4"), "{story}");
    }
}

#[test]
fn without_a_client_the_write_button_names_its_server() {
    let mut trial = Trial::new(registered("raft-election"), "", 0).unwrap();
    let label = |trial: &Trial| {
        let picture = trial.player.region("picture").into_string();
        let button = picture.split_once("data-do=\"request:").unwrap().1.split_once("</button>").unwrap().0;
        button.split('<').map(|tag| tag.split_once('>').unwrap().1).collect::<String>()
    };
    assert_eq!(label(&trial), "Write\nto S1");

    ["play:1500", "crash:1", "play:12000"].into_iter().for_each(|action| trial.act(action));
    assert_eq!(label(&trial), "Write\nto S5");
}
