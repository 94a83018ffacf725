//! Tests the command-line interface that the engine provides to a demo author's crate.

use demos_engine::cli::commands::Answer;
use demos_engine::cli::execute;

fn run(line: &str) -> Result<Answer, String> {
    execute(crate::DEMOS, &line.split_whitespace().collect::<Vec<_>>())
}

#[test]
fn every_command_works_without_naming_the_only_demo() {
    for (line, code, expected) in [
        ("--help", 0, "Usage: cargo run --"),
        ("hunt -h", 0, "--seeds <N>"),
        ("list", 0, "dedupe          [rule, on; --off]"),
        ("run", 0, "charges the card"),
        (
            "run payment --format=json",
            0,
            r#"{"event":1,"at_ms":0,"node":"S1","happening":"start","sentence":"S1 requests payment \"1\"."}"#,
        ),
        ("svg --at 3", 0, ".demo-drawing "),
        ("picture", 0, "<svg xmlns="),
        ("hunt --seeds 20", 0, "nothing broke in 20 schedules"),
        ("hunt --off dedupe", 1, "At most once is broken"),
        ("hunt-all --seeds 5", 0, "all: 5 schedules"),
        ("check", 0, "nothing broke;"),
        ("check --set dedupe=false", 1, "the card was charged 2 times"),
    ] {
        let answer = run(line).unwrap();
        assert!(answer.code == code && answer.text.contains(expected), "{line}: {answer:?}");
    }
    assert_eq!(run("run --events 2").unwrap().text.lines().count(), 2);
    assert_ne!(run("run --seed 1").unwrap().text, run("run --seed 2").unwrap().text);
}

#[test]
fn a_check_that_finds_nothing_states_its_bounds() {
    let note = run("check").unwrap().remark.unwrap();
    assert!(note.contains("within these bounds were checked: requests "), "{note}");
    assert!(!note.contains("hint:"), "{note}");
    assert_eq!(run("check --off dedupe").unwrap().remark, None);
}

#[test]
fn invalid_arguments_are_explained() {
    for (line, expected) in [
        ("", "Usage:"),
        ("hnut", "did you mean `hunt`?"),
        ("list payment", "remove `payment`"),
        ("run paymnet", "did you mean `payment`?"),
        ("run payment extra", "unexpected argument `extra`"),
        ("run --evnts 3", "did you mean `--events`?"),
        ("run --events", "`--events` needs a value"),
        ("run --scenario --seed 1", "`--scenario` needs a value"),
        ("run --seed -1", "non-negative integer, not `-1`"),
        ("run --seed 1 --seed 2", "given twice"),
        ("run --format xml", "no format `xml`"),
        ("run --scenario none", "`pay`"),
        ("hunt --off dedup", "did you mean `dedupe`?"),
    ] {
        let error = run(line).unwrap_err();
        assert!(error.contains(expected), "{line}: {error}");
    }
    assert!(execute(&[crate::DEMOS[0]; 2], &["run"]).unwrap_err().contains("name a demo"));
}
