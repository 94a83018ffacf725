//! Tests that importing a pasted history never truncates, merges or drops anything silently.

use super::super::model::{Model, contradiction};
use super::import;
use super::{part, sheet};

/// Builds a log of sequential operations, each given as `process operation value`.
fn log(operations: &[&str]) -> String {
    let events = |operation: &&str| {
        let (process, rest) = operation.split_once(' ').unwrap();
        format!("{process} :invoke :{rest}\n{process} :ok :{rest}\n")
    };
    operations.iter().map(events).collect()
}

fn violated(log: &str) -> Vec<Model> {
    let history = import(log).unwrap();
    Model::ALL.into_iter().filter(|model| contradiction(&history, *model).is_some()).collect()
}

#[test]
fn a_stale_read_after_many_failed_operations_is_found() {
    let failures = "1 :invoke :read nil\n1 :fail :read nil\n".repeat(500);
    let pasted = [log(&["0 write 1"]), failures, log(&["1 read nil"])].concat();
    assert_eq!(violated(&pasted), [Model::Linearizable]);
    let mut sheet = sheet("one-copy");
    sheet.handle("log", &pasted);
    sheet.handle("draw", "");
    assert!(part(&*sheet, "said").contains("left out 500 operations"));
}

#[test]
fn the_form_shows_the_verdicts_until_a_history_is_refused() {
    let mut sheet = sheet("one-copy");
    sheet.handle("lab", "");
    sheet.handle("log", &log(&[["0 write 1"].as_slice(), &["1 read nil"; 29]].concat()));
    sheet.handle("draw", "");
    assert!(part(&*sheet, "log").contains("✗ Not linearizable · ✓ Sequential"), "{}", part(&*sheet, "log"));
    assert!(part(&*sheet, "ask").contains("This history has 30 operations."));

    sheet.handle("log", "no history");
    sheet.handle("draw", "");
    for name in ["log", "models"] {
        assert!(!part(&*sheet, name).contains('✓'), "{name}");
    }
    sheet.handle("delete", "");
    assert!(part(&*sheet, "models").contains('✓'));
}

#[test]
fn similar_keys_stay_distinct_in_the_history_and_in_its_link() {
    for (one, other) in [("\"customer-41\"", "\"customer-42\""), ("\"a,b;é\"", "\"a.b\""), ("1", "\"1\"")] {
        let pasted = log(&[&format!("0 write [{one} 1]"), &format!("1 read [{other} nil]")]);
        assert_eq!(violated(&pasted), []);
        let (mut original, mut linked) = (sheet("one-copy"), sheet("one-copy"));
        original.handle("log", &pasted);
        original.handle("draw", "");
        assert!(linked.restore(&original.fragment()));
        assert_eq!(linked.export(), original.export());
    }
}

#[test]
fn edn_and_nemesis_entries_are_read() {
    let edn =
        "{:type :invoke, :process 0, :f :write, :value 1}\n{:type :ok, :process 0, :f :write, :value 1}";
    assert_eq!(violated(edn), []);
    assert_eq!(violated("0\t:invoke\t:write\t1\n:nemesis\t:info\t:start\tnil\n0\t:ok\t:write\t1"), []);
}

#[test]
fn each_session_guarantee_is_violated_by_its_own_anomaly() {
    use Model::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};
    let cases: [(&[&str], &[Model]); 6] = [
        (&["0 write 1", "1 read 1", "1 read nil"], &[MonotonicReads]),
        (&["0 write 1", "0 read nil"], &[ReadYourWrites]),
        (&["0 write 1", "0 write 2", "1 read 2", "1 read 1"], &[MonotonicWrites, MonotonicReads]),
        (&["0 write [x 1]", "0 write [y 1]", "1 read [y 1]", "1 read [x nil]"], &[MonotonicWrites]),
        (
            &["0 write [x 1]", "1 read [x 1]", "1 write [y 1]", "2 read [y 1]", "2 read [x nil]"],
            &[WritesFollowReads],
        ),
        (
            &["0 write 1", "0 write 2", "1 write 3", "1 write 4", "2 read 2", "2 read 4", "2 read 2"],
            &[MonotonicReads],
        ),
    ];
    for (operations, expected) in cases {
        let mut found = violated(&log(operations));
        found.retain(|model| *model > Model::Pram);
        assert_eq!(found, expected, "{operations:?}");
    }
}

#[test]
fn input_that_cannot_be_drawn_is_refused_with_its_line_and_the_command_to_use() {
    let many = |count: usize, operation: fn(usize) -> String| {
        (0..count).map(|index| log(&[&operation(index)])).collect()
    };
    for (pasted, expected) in [
        (many(31, |index| format!("0 write {index}")), "line 61: the demo draws at most 30 operations"),
        (many(6, |index| format!("{index} read nil")), "line 11: the demo draws at most 5 clients"),
        (many(4, |index| format!("0 read [{index} nil]")), "line 7: the demo draws at most 3 keys"),
        (
            log(&["0 write 1", "0 cas [1 2]"]),
            "line 3: the demo draws reads and writes, but not compare-and-set",
        ),
        (log(&["0 write 1", "0 write 1"]), "line 3: 1 is written to x twice"),
        (log(&["0 write \"a\""]), "line 1: the demo draws only values from 0 to"),
    ] {
        let error = import(&pasted).unwrap_err();
        assert!(error.starts_with(expected) && error.contains("demo linearizable"), "{error}");
    }
    assert!(import("").unwrap_err().contains("holds no operations"));
}

#[test]
fn a_read_of_a_failed_or_missing_write_gets_its_verdict_and_a_way_to_correct_the_log() {
    let failed = format!("0 :invoke :write 7\n0 :fail :write 7\n{}", log(&["1 read 7"]));
    for (pasted, cause, advice) in [
        (failed.clone(), "line 4: a read returns 7, but the write of that value on line 1 failed", "`:info`"),
        (log(&["0 read 7"]), "line 2: a read returns 7, which no client wrote", "add that write"),
    ] {
        let error = import(&pasted).unwrap_err();
        assert!(error.starts_with(cause) && error.contains(advice), "{error}");
        assert!(error.contains("No consistency model") && !error.contains("demo linearizable"), "{error}");
    }
    assert_eq!(violated(&failed.replace(":fail", ":info")), []);
}
