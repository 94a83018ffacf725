//! Tests with ShiViz logs from real threads: ten recorded logs, and ten that are generated during the test.

#![expect(clippy::unwrap_used, reason = "a test that can't go on has failed")]

mod program;

use std::fs;

use demos_editors::clocks::capture::Reading;
use demos_editors::clocks::causality::{cones, reachable_from, relation};
use demos_editors::clocks::import::{
    Captured, EXPRESSION, ImportError, Imported, compare_clocks, header, import, missing_group,
};
use demos_editors::clocks::json::parse_clock;
use demos_editors::clocks::{EventId, Relation, Stamps};

/// Parses a ShiViz log with the given regular expression. If there is none, uses the expression in the log's header or
/// else the default.
fn capture(log: &str, expression: Option<&str>) -> Vec<Captured> {
    let (own, rest, lines_before) = header(log);
    let expression = expression.or(own).unwrap_or(EXPRESSION);
    assert_eq!(missing_group(expression), None);
    let mut reading = Reading::new(expression).unwrap();
    while reading.go_on(rest) {}
    reading.finish(rest, lines_before).0
}

/// Imports a log and checks that the diagram's causal order matches the log's clocks, both by comparing vectors and by
/// following messages.
fn check(name: &str, log: &str) -> Imported {
    let captured = capture(log, None);
    assert_eq!(captured.len() * 2, log.lines().count(), "{name}");
    let clocks: Vec<_> = captured.iter().map(|capture| parse_clock(&capture.clock_text).unwrap()).collect();
    let imported = import(captured).unwrap();
    let stamps = Stamps::of(&imported.diagram);
    assert_eq!((imported.diagram.len(), imported.gaps), (clocks.len(), 0), "{name}");
    for (a, clock_a) in (0..).map(EventId).zip(&clocks) {
        let reached = reachable_from(&imported.diagram, a);
        assert_eq!(cones(&stamps, a).len(), clocks.len());
        for (b, clock_b) in (0..).map(EventId).zip(&clocks) {
            let actual = compare_clocks(clock_a, clock_b);
            assert_eq!(relation(&stamps, a, b), actual, "{name}: {a} {b}");
            assert_eq!(reached[b.index()], actual == Relation::Before, "{name}: {a} {b}");
        }
    }
    for (event, clock) in (0..).map(EventId).zip(&clocks) {
        // The log has no missing events, so the diagram's vectors must equal the logged clocks.
        for (line, &count) in imported.diagram.lines().iter().zip(stamps.vector(event)) {
            let logged = clock.iter().find(|(name, _)| *name == line.name).map_or(0, |(_, count)| *count);
            assert_eq!(count, logged, "{name}: {event}");
        }
    }
    imported
}

/// Checks that each message in the diagram connects a send event to a receive event, according to the events' text.
fn has_every_message(name: &str, imported: &Imported) {
    let count = |word: &str| imported.texts.iter().filter(|text| text.starts_with(word)).count();
    let messages = imported.diagram.messages();
    assert!(messages.len() <= count("receives"), "{name}");
    for message in messages {
        let (send, receive) =
            (&imported.texts[message.send.index()], &imported.texts[message.receive.index()]);
        assert!(receive.starts_with("receives"), "{name}: {receive}");
        // A receive event may have no message in the diagram, because the clocks don't reveal a message that was
        // overtaken by an indirect path. Every message that is drawn must still start at a send event.
        assert!(send.starts_with("sends"), "{name}: {send}");
    }
    if ["ping-pong", "ring", "pipeline", "star"].contains(&name) {
        assert_eq!(messages.len(), count("receives"), "{name}");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn ten_logs_of_real_threads_are_drawn_in_the_order_of_their_clocks() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/shiviz");
    for name in program::RUNS {
        let log = fs::read_to_string(format!("{folder}/{name}.log")).unwrap();
        has_every_message(name, &check(name, &log));
    }
    let logs = fs::read_dir(folder).unwrap();
    let logs =
        logs.filter(|file| file.as_ref().unwrap().path().extension().is_some_and(|kind| kind == "log"));
    assert_eq!(logs.count(), program::RUNS.len());
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn freshly_generated_logs_are_drawn_too() {
    for _ in 0..10 {
        for name in program::RUNS {
            has_every_message(name, &check(name, &program::run(name)));
        }
    }
}

#[test]
fn a_quiet_log_has_no_messages_and_everything_in_it_is_concurrent_across_hosts() {
    let imported = check("quiet", &program::run("quiet"));
    assert_eq!((imported.diagram.lines().len(), imported.diagram.messages().len()), (3, 0));
}

#[test]
fn lines_that_were_not_logged_change_nothing_among_those_that_were() {
    let log = fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/shiviz/gossip.log")).unwrap();
    let all = capture(&log, None);
    for left_out in 2..7 {
        let some: Vec<Captured> = all
            .iter()
            .enumerate()
            .filter(|(number, _)| number % left_out != 0)
            .map(|(_, one)| one.clone())
            .collect();
        let clocks: Vec<_> = some.iter().map(|capture| parse_clock(&capture.clock_text).unwrap()).collect();
        let imported = import(some).unwrap();
        let stamps = Stamps::of(&imported.diagram);
        for (a, clock_a) in (0..).map(EventId).zip(&clocks) {
            for (b, clock_b) in (0..).map(EventId).zip(&clocks) {
                assert_eq!(relation(&stamps, a, b), compare_clocks(clock_a, clock_b));
            }
        }
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_damaged_log_is_refused_with_a_line_or_drawn_and_never_panics() {
    let log = fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/shiviz/ring.log")).unwrap();
    let (mut refused, mut drawn) = (0, 0);
    let step = demos::conformance::depth(5, 1);
    for at in (0..log.len()).step_by(step) {
        for with in ["", "0", "\"", "\n", "7"] {
            let damaged = [&log[..at], with, &log[at + 1..]].concat();
            match import(capture(&damaged, None)) {
                Ok(_) => drawn += 1,
                Err(ImportError::Event(line, _)) => {
                    assert!((1..=damaged.lines().count()).contains(&usize::try_from(line).unwrap()));
                    refused += 1;
                }
                Err(other) => panic!("{other:?}"),
            }
        }
    }
    assert!(refused > 1_000 / step && drawn > 1_000 / step, "{refused} refused, {drawn} drawn");
}

#[test]
fn the_order_of_govector_and_a_date_are_read_by_an_expression_of_the_readers_own() {
    let govector = "(?<host>\\S*) (?<clock>\\{.*\\})\\n(?<event>.*)\n\nalice {\"alice\":1}\nsends\nbob {\"alice\":1, \"bob\":1}\nreceives\n";
    let captured = capture(govector, None);
    assert_eq!((captured[1].event.as_str(), captured[1].line), ("receives", 5));
    assert_eq!(import(captured).unwrap().diagram.messages().len(), 1);
    let dated = "28/07/14 01:15 PM Event executed\nprocess2 {\"process2\":1}\n";
    let expression = r"(?<date>\d\d/\d\d/\d\d \d\d:\d\d (AM|PM)) (?<event>.*)\n(?<host>\w+) (?<clock>\{.*\})";
    assert_eq!(capture(dated, Some(expression))[0].event, "Event executed");
}
