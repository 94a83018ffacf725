//! Tests of valid logs and of the errors for invalid ones. Logs from real threads are in `tests/shiviz`.

use super::super::import::{Captured, EXPRESSION, ImportError, header, import, missing_group};
use super::super::text::{parse, text};
use super::super::{Diagram, Message, Stamps, words};
use super::event;

/// Builds one event per line from `host clock` pairs.
fn captured(log: &[(&str, &str)]) -> Vec<Captured> {
    let capture = |(line, (host, clock)): (u32, &(&str, &str))| Captured {
        event: format!("event {line}"),
        host: (*host).to_owned(),
        clock_text: (*clock).to_owned(),
        line,
    };
    (1..).zip(log).map(capture).collect()
}

fn hosts(diagram: &Diagram) -> Vec<String> {
    diagram.lines().iter().map(|line| line.name.clone()).collect()
}

fn refused(log: &[(&str, &str)]) -> String {
    let (what, hint) = words::import_error(&import(captured(log)).unwrap_err());
    assert!(!hint.is_empty());
    what
}

#[test]
fn messages_are_inferred_only_from_direct_senders() {
    // a sends to b, and b sends to c, so c knows of a without a direct message.
    let log = [("a", r#"{"a":1}"#), ("b", r#"{"a":1,"b":1}"#), ("c", r#"{"a":1,"b":1,"c":1}"#)];
    let imported = import(captured(&log)).unwrap();
    let message = |send, receive| Message { send: event(send), receive: event(receive) };
    assert_eq!(imported.diagram.messages(), [message('a', 'b'), message('b', 'c')]);
    assert_eq!(hosts(&imported.diagram), ["a", "b", "c"]);
    assert_eq!((imported.texts[2].as_str(), imported.lines[2], imported.gaps), ("event 3", 3, 0));
    assert_eq!(Stamps::of(&imported.diagram).vector(event('c')), [1, 1, 1]);
}

#[test]
fn lines_may_come_in_any_order() {
    let log = [("b", r#"{"b":2,"a":1}"#), ("a", r#"{"a":1}"#), ("b", r#"{"b":1}"#)];
    let imported = import(captured(&log)).unwrap();
    let lines: Vec<_> = imported.diagram.lines().iter().map(|line| line.events().to_vec()).collect();
    assert_eq!(lines, [vec![event('c'), event('a')], vec![event('b')]]);
    assert_eq!(imported.diagram.messages(), [Message { send: event('b'), receive: event('a') }]);
}

#[test]
fn unlogged_events_are_bridged() {
    // The second and third events of a, and all events of x, are missing. b learned of a's third event through x.
    let log = [("a", r#"{"a":1}"#), ("a", r#"{"a":4}"#), ("b", r#"{"a":3,"b":1,"x":2}"#)];
    let imported = import(captured(&log)).unwrap();
    assert_eq!(imported.diagram.messages(), [Message { send: event('a'), receive: event('c') }]);
    assert_eq!((imported.diagram.lines().len(), imported.gaps), (2, 2));
}

#[test]
fn one_event_may_stand_for_a_broadcast_and_for_several_receipts() {
    let log = [
        ("a", r#"{"a":1}"#),
        ("b", r#"{"a":1,"b":1}"#),
        ("c", r#"{"a":1,"c":1}"#),
        ("d", r#"{"a":1,"b":1,"c":1,"d":1}"#),
    ];
    let imported = import(captured(&log)).unwrap();
    assert_eq!(imported.diagram.leaving(event('a')).count(), 2);
    assert_eq!(imported.diagram.arriving(event('d')).len(), 2);
}

#[test]
fn an_invalid_clock_is_reported_with_its_line_and_column() {
    let cases = [
        ("", "line 1: the clock can’t be read at character 1: “{” was expected"),
        ("{", "line 1: the clock can’t be read at character 2: a host’s name in double quotes was expected"),
        (
            "{a:1}",
            "line 1: the clock can’t be read at character 2: a host’s name in double quotes was expected",
        ),
        (r#"{"a"}"#, "line 1: the clock can’t be read at character 5: “:” was expected"),
        (
            r#"{"a":}"#,
            "line 1: the clock can’t be read at character 6: a whole number up to 4294967295 was expected",
        ),
        (
            r#"{"a":-1}"#,
            "line 1: the clock can’t be read at character 6: a whole number up to 4294967295 was expected",
        ),
        (r#"{"a":1.5}"#, "line 1: the clock can’t be read at character 7: “,” or “}” was expected"),
        (
            r#"{"a":4294967296}"#,
            "line 1: the clock can’t be read at character 6: a whole number up to 4294967295 was expected",
        ),
        (
            r#"{"a":1,}"#,
            "line 1: the clock can’t be read at character 8: a host’s name in double quotes was expected",
        ),
        (r#"{"a":1"#, "line 1: the clock can’t be read at character 7: “,” or “}” was expected"),
        (r#"{"a":1}x"#, "line 1: the clock can’t be read at character 8: the end of the clock was expected"),
        (
            r#"{"a":1,"a":2}"#,
            "line 1: the clock can’t be read at character 8: a host that isn’t already listed was expected",
        ),
        (r#"{"a"#, "line 1: the clock can’t be read at character 4: the end of a name, “\"” was expected"),
        (
            r#"{"\q":1}"#,
            "line 1: the clock can’t be read at character 3: the end of a name, “\"” was expected",
        ),
        (r#"{"b":1}"#, "line 1: the clock has no entry for “a” itself"),
        (r#"{"a":0}"#, "line 1: the clock has no entry for “a” itself"),
        ("{}", "line 1: the clock has no entry for “a” itself"),
    ];
    for (clock, what) in cases {
        assert_eq!(refused(&[("a", clock)]), what, "{clock}");
    }
    assert_eq!(refused(&[("", r#"{"":1}"#)]), "line 1: the event has no host");
}

#[test]
fn names_may_be_escaped() {
    let log = [("a\"\u{e9}", r#" { "a\"\u00e9" : 1 , "/\\" : 2 } "#)];
    let drawn = import(captured(&log)).unwrap().diagram;
    assert_eq!(hosts(&drawn), ["a\"\u{e9}"]);
    // Escaped host names also survive a round trip through a shared link.
    let written = text(&drawn).unwrap();
    assert!(written.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-'), "{written}");
    assert_eq!(parse(&written).unwrap(), drawn);
}

#[test]
fn clocks_that_no_run_could_have_written_are_refused() {
    assert_eq!(
        refused(&[("a", r#"{"a":1}"#), ("a", r#"{"a":1}"#)]),
        "line 2: event 1 of “a” appears both here and on line 1"
    );
    assert_eq!(
        refused(&[("b", r#"{"b":3}"#), ("a", r#"{"a":1,"b":3}"#), ("a", r#"{"a":2,"b":2}"#)]),
        "line 3: the entry for “b” is 2, but it was 3 at the previous event, on line 2"
    );
    assert_eq!(
        refused(&[("c", r#"{"c":1}"#), ("b", r#"{"b":1,"c":1}"#), ("a", r#"{"a":1,"b":1}"#)]),
        "line 3: this event follows the one on line 2, whose entry for “c” is 1, but this event’s entry is only 0"
    );
    assert_eq!(
        refused(&[("a", r#"{"a":1,"b":1}"#), ("b", r#"{"a":1,"b":1}"#)]),
        "line 1: this event and the one on line 2 each claim to follow the other"
    );
}

#[test]
fn exceeded_limits_are_reported() {
    assert_eq!(import(Vec::new()), Err(ImportError::NoEvents));
    let one = captured(&[("a", r#"{"a":1}"#)]).remove(0);
    let many: Vec<Captured> =
        (1..=2_001).map(|own| Captured { clock_text: format!("{{\"a\":{own}}}"), ..one.clone() }).collect();
    assert_eq!(import(many[..2_000].to_vec()).unwrap().diagram.len(), 2_000);
    let (what, _) = words::import_error(&import(many).unwrap_err());
    assert_eq!(what, "the log has more than 2000 events, which is the limit");
    let hosts: Vec<Captured> = (1..=65)
        .map(|host| Captured {
            host: format!("h{host}"),
            clock_text: format!("{{\"h{host}\":1}}"),
            event: String::new(),
            line: host,
        })
        .collect();
    assert_eq!(import(hosts[..64].to_vec()).unwrap().diagram.lines().len(), 64);
    let (what, _) = words::import_error(&import(hosts).unwrap_err());
    assert_eq!(what, "line 65: this is host number 65, and at most 64 can be drawn");
    // Hosts that appear only in clocks exceed the limit, both in a single clock and across all clocks.
    let clock = |from: usize, to: usize| {
        let others: String = (from..to).map(|host| format!(",\"x{host}\":1")).collect();
        format!("{{\"a\":{}{others}}}", from + 1)
    };
    assert!(import(captured(&[("a", &clock(0, 127))])).is_ok());
    for (log, line) in [([(0, 1_000), (1_000, 1_001)], 1), ([(0, 100), (100, 200)], 2)] {
        let log = log.map(|(from, to)| clock(from, to));
        let expected = format!("line {line}: the clocks name more than 128 hosts");
        assert_eq!(refused(&[("a", &log[0]), ("a", &log[1])]), expected);
    }
}

#[test]
fn a_file_may_start_with_its_expression() {
    let govector = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)";
    let file = format!("{govector}\n\nalice {{\"alice\":1}}\nhello\n");
    assert_eq!(header(&file), (Some(govector), "alice {\"alice\":1}\nhello\n", 2));
    assert_eq!(header("hello\nalice {\"alice\":1}\n"), (None, "hello\nalice {\"alice\":1}\n", 0));
    assert_eq!(header(""), (None, "", 0));
    assert_eq!(missing_group(EXPRESSION), None);
    assert_eq!(missing_group("(?<event>.*) (?<hosts>.*)"), Some("host"));
}

#[test]
fn clocks_with_escaped_quotes_are_read_as_tla_writes_them() {
    let escaped = [("n1", r#"{\"n1\":1,\"n2\":0}"#), ("n2", r#"{\"n1\":1,\"n2\":1}"#)];
    let plain = [("n1", r#"{"n1":1,"n2":0}"#), ("n2", r#"{"n1":1,"n2":1}"#)];
    assert_eq!(import(captured(&escaped)).unwrap(), import(captured(&plain)).unwrap());
}
