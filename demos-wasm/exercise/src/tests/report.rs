//! What the host gets from the operations.

use demos_engine::pack::wire;
use demos_engine::sim::{Intervention, NodeId};
use serde_json::{Value, json};

use super::counter::{Flaws, with};
use crate::operations;

fn ask(request: &[&str]) -> Value {
    let response = operations::respond(&wire::encode(request));
    match wire::decode(&response).unwrap()[..] {
        ["ok"] => Value::Null,
        ["ok", result] => serde_json::from_str(result).unwrap(),
        ref other => panic!("{request:?} gives {other:?}"),
    }
}

fn outcome() -> Value {
    ask(&["exercise.start", r#"{"mode":"check"}"#]);
    while ask(&["exercise.step", "1000"])["phase"] != "done" {}
    ask(&["exercise.outcome"])
}

#[test]
fn an_unknown_outcome_names_its_property_and_replays() {
    with(Flaws { undecided: Some("liveness"), ..Flaws::default() }, json!([{ "name": "Quiet" }]), || {
        let outcome = outcome();
        assert_eq!(outcome["status"], "unknown");
        assert_eq!(
            outcome["message"],
            "It is unknown whether this run satisfies “liveness”: three is too many."
        );
        assert_eq!(
            ask(&["exercise.replay", outcome["run"].as_str().unwrap()])["message"],
            outcome["message"]
        );
    });
}

#[test]
fn a_stall_says_what_used_up_the_time_and_shows_it_only_a_few_times() {
    let ending = json!({ "crash": ["store"], "requests": [["Ann", "count"]] });
    with(Flaws::default(), json!([{ "name": "Outage", "ending": ending, "settle": 5000 }]), || {
        let report = ask(&["exercise.report", outcome()["run"].as_str().unwrap(), "folded"]);
        let last = report["verdict"].as_array().unwrap().last().unwrap();
        assert_eq!(last["text"], " In the last 5 s, the nodes handle 49 “retry” timeouts.");
        let steps = report["steps"].as_array().unwrap();
        assert!(steps.len() < 8, "{} steps", steps.len());
        assert_eq!(
            steps[serde_json::from_value::<usize>(report["focus"].clone()).unwrap()]["kind"],
            "request"
        );
    });
}

#[test]
fn a_link_replays_a_crash_that_precedes_the_start_of_its_node() {
    with(Flaws::default(), json!([{ "name": "Quiet" }]), || {
        let crash = Intervention::Crash(NodeId(1));
        let outcome = ask(&["exercise.replay", &format!("seed=0;v=1;at=1;do=0.0.{crash}")]);
        assert_eq!(outcome["message"], "Your code violates nothing in this run.");
    });
}

#[test]
fn a_link_for_another_model_plays_its_schedule_and_says_if_the_result_differs() {
    let tests = || json!([{ "name": "Crashes", "untimed": true, "faults": { "crash": ["store"] } }]);
    let volatile = Flaws { is_volatile: true, ..Flaws::default() };
    let shared = with(volatile, tests(), outcome);
    let link = shared["run"].as_str().unwrap();

    let same = with(volatile, tests(), || ask(&["exercise.adapt", link]));
    assert_eq!(
        [&same["message"], &same["run"], &same["notice"]],
        [&shared["message"], &shared["run"], &Value::Null]
    );

    with(Flaws::default(), tests(), || {
        let other = ask(&["exercise.adapt", link]);
        assert_eq!(other["status"], "ran");
        assert!(other["notice"].as_str().unwrap().contains("different result"), "{other}");
        assert_eq!(ask(&["exercise.replay", other["run"].as_str().unwrap()])["message"], other["message"]);

        let from_player = ask(&["exercise.adapt", "seed=0;scenario=run;v=1;fp=0000000000000000;at=9999"]);
        assert!(from_player["notice"].is_string(), "{from_player}");
        assert_eq!(ask(&["exercise.replay", from_player["run"].as_str().unwrap()])["status"], "ran");

        let impossible = ask(&["exercise.adapt", "seed=0;v=1;sum-00000000;at=3;do=2.15.g900"]);
        assert!(impossible["message"].as_str().unwrap().contains("no longer possible"), "{impossible}");
    });
}
