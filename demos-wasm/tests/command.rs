//! Tests that run the `demo` command as a process.

#![expect(clippy::unwrap_used, reason = "a test that can't go on has failed")]

use std::io::Write;
use std::process::{Command, Output, Stdio};

use demos::demos::{REGISTRY, find_run};
use demos::figure::Settings;
use demos::player::{Player, trace};

fn demo(arguments: &[&str]) -> Output {
    demo_reading(arguments, "")
}

fn demo_reading(arguments: &[&str], input: impl AsRef<[u8]>) -> Output {
    let mut child = Command::new(env!("CARGO_BIN_EXE_demo"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // A command that rejects its arguments doesn't read its input, so this write may fail.
    let _ = child.stdin.take().unwrap().write_all(input.as_ref());
    child.wait_with_output().unwrap()
}

fn stdout_text(output: &Output) -> &str {
    std::str::from_utf8(&output.stdout).unwrap()
}

fn stderr_text(output: &Output) -> &str {
    std::str::from_utf8(&output.stderr).unwrap()
}

#[track_caller]
fn assert_verdict(history: impl AsRef<[u8]>, code: i32, expected: &str) {
    let output = demo_reading(&["linearizable", "-"], history);
    assert_eq!(output.status.code(), Some(code), "{}{}", stdout_text(&output), stderr_text(&output));
    let text = if code == 2 { stderr_text(&output) } else { stdout_text(&output) };
    assert!(text.contains(expected), "{text}");
}

#[test]
fn list_names_every_demo_with_its_scenarios_and_options() {
    let output = demo(&["list"]);
    assert!(output.status.success());
    for figure in REGISTRY {
        assert!(stdout_text(&output).contains(figure.info().id));
        assert!(figure.scenarios().iter().all(|scenario| stdout_text(&output).contains(scenario.id)));
        assert!(figure.options().iter().all(|option| stdout_text(&output).contains(option.name)));
    }
}

#[test]
fn run_prints_the_trace_of_the_page_and_the_same_one_again() {
    let output = demo(&["run", "raft-election", "--seed", "7", "--set", "nodes=3", "--events", "50"]);
    assert!(output.status.success());
    let settings = Settings {
        seed: 7,
        scenario: None,
        options: vec![("nodes".to_owned(), demos::figure::Value::Integer(3))],
    };
    assert_eq!(stdout_text(&output), trace(find_run("raft-election").unwrap(), &settings, 50).unwrap());
    assert_eq!(stdout_text(&output).lines().count(), 50);
}

#[test]
fn run_as_json_has_an_object_for_every_line_of_text() {
    let arguments =
        ["run", "raft-election", "--scenario", "figure-8", "--set", "commit-rule=false", "--events", "400"];
    let text = demo(&arguments);
    let json = demo(&[&arguments[..], &["--format", "json"]].concat());
    assert_eq!(stdout_text(&text).lines().count(), stdout_text(&json).lines().count());
    for (place, (line, object)) in stdout_text(&text).lines().zip(stdout_text(&json).lines()).enumerate() {
        let object: serde_json::Value = serde_json::from_str(object).unwrap();
        let (at, sentence) = line.split_once('\t').unwrap();
        assert_eq!(object["event"], place + 1);
        assert_eq!(object["at_ms"].to_string(), at);
        assert_eq!(object["sentence"], sentence);
    }
    assert!(stdout_text(&json).contains("\"violation\":{\"invariant\":\"Leader Completeness\""));
    assert!(stderr_text(&text).contains("breaks Leader Completeness"), "{}", stderr_text(&text));
}

/// Counts the top-level elements in `markup`. An SVG file must have exactly one.
fn root_elements(markup: &str) -> usize {
    let (mut open, mut roots) = (Vec::new(), 0);
    for (tag, _) in markup.split('<').filter_map(|rest| rest.split_once('>')) {
        if let Some(name) = tag.strip_prefix('/') {
            assert_eq!(open.pop(), Some(name), "mismatched closing tag");
            continue;
        }
        roots += usize::from(open.is_empty());
        open.extend(tag.split(' ').next().filter(|_| !tag.ends_with('/')));
    }
    assert_eq!(open, [""; 0], "unclosed elements");
    roots
}

/// Returns the declarations of the CSS rules that may apply to `markup`. A rule is included if one of its selectors
/// uses classes and all of those classes appear in the markup.
fn applied_declarations(markup: &str, style: &str) -> String {
    let attributes = markup.split(" class=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let classes: Vec<&str> = attributes.flat_map(str::split_whitespace).collect();
    let applies = |selector: &str| {
        let ends_name = |character: char| !character.is_alphanumeric() && character != '-';
        let mut names = selector.split('.').skip(1).filter_map(|rest| rest.split(ends_name).next());
        selector.contains('.') && names.all(|name| classes.contains(&name))
    };
    let rules = style.split('}').filter_map(|rule| rule.split_once('{'));
    rules.filter(|(selectors, _)| selectors.split(',').any(applies)).map(|(_, body)| body).collect()
}

#[test]
fn svg_is_one_document_with_the_styles_for_what_it_draws() {
    for id in REGISTRY.iter().filter_map(|entry| entry.run()).map(|figure| figure.info().id) {
        let output = demo(&["svg", id]);
        assert!(output.status.success(), "{id}: {}", stderr_text(&output));
        let (before, rest) = stdout_text(&output).split_once("<style>").unwrap();
        let (style, after) = rest.split_once("</style>").unwrap();
        let markup = format!("{before}{after}");
        let root = markup.split('>').next().unwrap();
        assert!(root.starts_with("<svg ") && root.contains("xmlns=\"http://www.w3.org/2000/svg\""), "{root}");
        assert_eq!(root_elements(&markup), 1, "{id}");
        let applied = applied_declarations(&markup, style);
        for declaration in ["color: #", "fill: currentColor", "stroke: currentColor", "text-anchor:"] {
            assert!(applied.contains(declaration), "{id}: no rule gives the picture `{declaration}`");
        }
        for unknown in ["var(--", "light-dark", "color-mix"] {
            assert!(!stdout_text(&output).contains(unknown), "{id}: most viewers don't support `{unknown}`");
        }
    }
}

#[test]
fn svg_draws_the_requested_cluster_and_step() {
    let picture =
        |at| stdout_text(&demo(&["svg", "raft-election", "--set", "nodes=3", "--at", at])).to_owned();
    let drawn = picture("20");
    assert_eq!(
        ["S1", "S2", "S3", "S4"].map(|name| drawn.contains(&format!(">{name}"))),
        [true, true, true, false]
    );
    assert_eq!(drawn, picture("20"));
    assert_ne!(drawn, picture("21"));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn hunt_without_the_commit_rule_finds_figure_8_and_a_link_that_plays_it() {
    let output = demo(&["hunt", "raft-election", "--off", "commit-rule"]);
    assert_eq!(output.status.code(), Some(1), "{}", stdout_text(&output));
    assert!(stdout_text(&output).contains("Leader Completeness is broken"), "{}", stdout_text(&output));
    let link = stdout_text(&output).lines().find_map(|line| line.strip_prefix('#')).unwrap();
    let mut player =
        Player::new(find_run("raft-election").unwrap(), "raft-election", Settings::default(), None).unwrap();
    assert!(player.restore(link), "{link}");
    player.handle("lab", "");
    let indicators = player.region("lamps").into_string();
    assert!(indicators.contains("broken"), "{link}");
    player.handle("previous", "");
    let indicators = player.region("lamps").into_string();
    assert!(!indicators.contains("broken"), "it breaks there and not before: {link}");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn hunt_with_all_rules_finds_nothing() {
    let output = demo(&["hunt", "raft-election", "--seeds", "300"]);
    assert_eq!(output.status.code(), Some(0), "{}", stdout_text(&output));
    assert!(stdout_text(&output).contains("nothing broke in 300 schedules"));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn hunt_all_tries_what_every_demo_plays_and_nothing_breaks() {
    let output = demo(&["hunt-all", "--seeds", "30"]);
    assert_eq!(output.status.code(), Some(0), "{}", stdout_text(&output));
    let runs = REGISTRY.iter().filter(|entry| entry.run().is_some());
    let tried = |id: &str| format!("{id}: 30 schedules, ");
    assert!(
        runs.clone().all(|entry| stdout_text(&output).contains(&tried(entry.info().id))),
        "{}",
        stdout_text(&output)
    );
    let total = 30 * runs.count();
    assert!(stdout_text(&output).contains(&format!("all: {total} schedules, ")), "{}", stdout_text(&output));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn check_counts_all_states_of_a_model_or_says_how_far_it_got() {
    let output = demo(&["check", "raft-election", "--states", "20000"]);
    assert_eq!(output.status.code(), Some(0), "{}", stdout_text(&output));
    assert!(stdout_text(&output).contains("nothing broke so far"), "{}", stdout_text(&output));
    assert!(stdout_text(&output).contains("not looked at"), "{}", stdout_text(&output));
}

#[test]
fn check_suggests_larger_bounds_if_it_finds_nothing_with_a_rule_off() {
    let output = demo(&["check", "raft-election", "--off", "commit-rule", "--states", "100"]);
    assert_eq!(output.status.code(), Some(0), "{}", stdout_text(&output));
    assert!(stderr_text(&output).contains("raise the bounds in `Demo::MODEL`"), "{}", stderr_text(&output));
}

#[test]
fn check_without_a_rule_prints_the_shortest_way_to_break_an_invariant() {
    let output = demo(&["check", "raft-election", "--off", "one-vote"]);
    assert_eq!(output.status.code(), Some(1), "{}", stdout_text(&output));
    assert!(
        stdout_text(&output).contains("Election Safety is broken after 11 events"),
        "{}",
        stdout_text(&output)
    );
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn invalid_arguments_are_rejected_with_a_hint() {
    for (arguments, expected) in [
        (&["run", "raft-electoin"][..], "did you mean `raft-election`?"),
        (&["run", "raft-election", "--set", "nodes"], "write `--set name=value`"),
        (&["run", "raft-election", "--set", "nodes=99"], "3 to 7"),
        (&["run", "raft-election", "--set", "seed=1"], "write `--seed`"),
        (&["run", "raft-election", "--scenario", "none"], "the scenarios are"),
        (&["hunt", "raft-election", "--off", "comit-rule"], "did you mean `commit-rule`?"),
        (&["hunt", "raft-election", "--off", "pre-vote"], "no rule `pre-vote`"),
        (&["hunt-all", "paxos", "loock"], "did you mean `lock`?"),
        (&["svg", "raft-election", "--at", "99999999"], "the run ends after"),
        (&["linearizable", "/there/is/no/such/file"], "can't be read"),
    ] {
        let output = demo(arguments);
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(stderr_text(&output).contains(expected), "{arguments:?}: {}", stderr_text(&output));
        assert!(stdout_text(&output).is_empty());
    }
}

#[test]
fn a_history_with_one_order_is_linearizable() {
    let history = r#"
{"process":1,"type":"invoke","f":"write","key":"x","value":1}
{"process":2,"type":"invoke","f":"read","key":"x","value":null}
{"process":2,"type":"ok","f":"read","key":"x","value":null}
{"process":1,"type":"ok","f":"write","key":"x","value":1}
{"process":2,"type":"invoke","f":"cas","key":"x","value":[2,3]}
{"process":2,"type":"mismatch","f":"cas","key":"x","value":[2,3]}
{"process":1,"type":"invoke","f":"write","key":"x","value":{"a":1,"b":2}}
{"process":1,"type":"info","f":"write","key":"x","value":{"b":2,"a":1}}
{"process":1,"type":"invoke","f":"write","key":"y","value":9}
{"process":2,"type":"invoke","f":"read","key":"x"}
{"process":2,"type":"ok","f":"read","key":"x","value":{"b":2,"a":1}}
"#;
    assert_verdict(history, 0, "linearizable\n");
}

#[test]
fn a_failed_operation_has_no_effect_regardless_of_its_error() {
    let history = |end: &str| {
        format!(
            r#"{{"process":1,"type":"invoke","f":"write","value":1}}
{{"process":1,"type":"ok","f":"write","value":1}}
{{"process":2,"type":"invoke","f":"cas","value":[1,2]}}
{{"process":2,"type":{end},"f":"cas","value":[1,2]}}
{{"process":2,"type":"invoke","f":"read"}}
{{"process":2,"type":"ok","f":"read","value":1}}
"#
        )
    };
    assert_verdict(history(r#""fail","error":["no-leader"]"#), 0, "linearizable\n");
    assert_verdict(history(r#""fail","error":"precondition-failed""#), 0, "linearizable\n");
    assert_verdict(history(r#""info","error":"timeout""#), 0, "linearizable\n");
    assert_verdict(history(r#""mismatch""#), 1, "the first 4 events, up to line 4 of standard input");
    assert_verdict(history(r#""ok""#), 1, "the first 6 events, up to line 6 of standard input");
}

#[test]
fn the_smallest_prefix_without_an_order_is_printed() {
    let bad = r#"{"process":1,"type":"invoke","f":"write","value":1}
{"process":1,"type":"ok","f":"write"}
{"process":2,"type":"invoke","f":"read"}
{"process":2,"type":"ok","f":"read","value":null}
"#;
    let more = "{\"process\":2,\"type\":\"invoke\",\"f\":\"read\"}\r\n";
    assert_verdict(
        format!("{bad}{more}"),
        1,
        &format!(
            "the first 4 events, up to line 4 of standard input, where the operation invoked on line 3 completes:\n{bad}"
        ),
    );
    let output = demo_reading(&["linearizable", "-"], format!("{bad}{more}"));
    assert!(stdout_text(&output).ends_with(bad), "{}", stdout_text(&output));
}

#[test]
fn an_expensive_history_is_undecided_and_reports_its_progress() {
    let event = |process, kind, value| {
        format!("{{\"process\":{process},\"type\":\"{kind}\",\"f\":\"write\",\"value\":{value}}}\n")
    };
    let history: String = (0..40).map(|at| event(at % 4, "invoke", at) + &event(at % 4, "ok", at)).collect();
    let output = demo_reading(&["linearizable", "--states", "10", "-"], &history);
    assert_eq!(output.status.code(), Some(3), "{}", stdout_text(&output));
    assert_eq!(
        stdout_text(&output),
        "undecided: gave up after 10 states, at event 20 of 80 (line 20 of standard input); raise the limit with --states\n"
    );
    assert_eq!(stderr_text(&output), "", "progress is for terminals");
}

#[test]
fn bad_input_is_reported_with_its_location() {
    for (line, expected) in [
        ("{", ":2:1: this `{` has no matching `}`"),
        ("[]", ":2:"),
        (r#"{"process":1,"type":"ivoke","f":"read"}"#, ":2:21: unknown type \"ivoke\""),
        (r#"{"process":1,"type":"invoke","f":"raed"}"#, ":2:34: unsupported operation \"raed\""),
        (
            r#"{"process":1,"type":"invoke","f":"cas","value":1}"#,
            ":2:48: a cas needs a `value` of the form [from, to]",
        ),
        (r#"{"process":1,"type":"invoke","f":"cas","value":[1]}"#, ":2:48: a cas needs"),
        (r#"{"process":1,"type":"invoke","f":"write"}"#, ":2:34: a write needs a `value`"),
        (r#"{"process":1,"type":"invoke"}"#, ":2:21: an invocation needs `f`"),
        (r#"{"process":1,"type":"invoke","f":"read","kye":1}"#, "unknown field `kye`"),
        (r#"{"type":"invoke","f":"read"}"#, "missing field `process`"),
        (r#"{"process":0,"type":"mismatch"}"#, ":2:21: only a cas can have the type `mismatch`"),
        (r#"{"process":1,"type":"ok"}"#, ":2:12: process 1 completes an operation that it never invoked"),
        (
            r#"{"process":0,"type":"invoke","f":"read"}"#,
            ":2:12: process 0 invokes an operation before the one on line 1",
        ),
        (
            r#"{"process":0,"type":"ok","f":"read","value":1}"#,
            ":2:30: the invocation on line 1 has a different operation",
        ),
        (
            r#"{"process":0,"type":"ok","f":"write","key":"y"}"#,
            ":2:44: the invocation on line 1 has a different key",
        ),
        (
            r#"{"process":0,"type":"ok","f":"write","value":4}"#,
            ":2:46: the invocation on line 1 has a different value",
        ),
    ] {
        let history = format!(
            "{{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"key\":\"x\",\"value\":3}}\n{line}\n"
        );
        assert_verdict(&history, 2, "standard input:2:");
        assert_verdict(&history, 2, expected);
    }
    let output = demo_reading(&["linearizable", "-"], "\u{feff}{\"process\":0}\n");
    assert!(stderr_text(&output).contains("standard input:1:"), "{}", stderr_text(&output));
}

#[test]
fn jepsen_files_are_read_unconverted() {
    let edn = "{:index 0, :type :invoke, :process 0, :f :write, :value 1}\n\
               {:index 1, :type :ok, :process 0, :f :write, :value 1}\n";
    assert_verdict(edn, 0, "linearizable\n");
    let text = "0\t:invoke\t:write\t1\n:nemesis\t:info\t:start\tnil\n0\t:ok\t:write\t1\n";
    assert_verdict(text, 0, "linearizable\nnote: skipped 1 nemesis entry\n");
    assert_verdict(
        format!("{text}1\t:invoke\t:read\tnil\n1\t:ok\t:read\tnil\n"),
        1,
        "up to line 5 of standard input",
    );
}

#[test]
fn an_empty_history_is_refused() {
    assert_verdict("", 2, "holds no operations");
}

#[test]
fn independent_keys_are_detected_and_can_be_overridden() {
    let history = r#"{"process":1,"type":"invoke","f":"write","value":[0,2]}
{"process":1,"type":"ok","f":"write","value":[0,2]}
{"process":0,"type":"invoke","f":"cas","value":[0,[2,3]]}
{"process":0,"type":"ok","f":"cas","value":[0,[2,3]]}
{"process":1,"type":"invoke","f":"read","value":[0,null]}
{"process":1,"type":"ok","f":"read","value":[0,3]}
"#;
    assert_verdict(history, 0, "linearizable\nnote: assumed independent keys");
    assert_verdict(history.replace("[0,3]}", "[0,2]}"), 1, "note: the violation is on key 0");
    let output = demo_reading(&["linearizable", "--independent-keys", "no", "-"], history);
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn registers_can_start_with_another_value() {
    let history = "0 :invoke :read nil\n0 :ok :read 0\n";
    assert_verdict(
        history,
        1,
        "no earlier operation wrote 0; if registers start with that value, pass it with --initial",
    );
    assert_eq!(
        stdout_text(&demo_reading(&["linearizable", "--initial", "0", "-"], history)),
        "linearizable\n"
    );
}

#[test]
fn reads_of_nil_can_be_ignored_as_in_knossos() {
    let history = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read nil\n";
    let strict = demo_reading(&["linearizable", "-"], history);
    assert_eq!(strict.status.code(), Some(1));
    assert!(stderr_text(&strict).contains("--ignore-nil-reads"));
    let lenient =
        |history: &str| demo_reading(&["linearizable", "--ignore-nil-reads", "-"], history).status.code();
    assert_eq!(lenient(history), Some(0));
    assert_eq!(lenient(&history.replace(":ok :read nil", ":ok :read 2")), Some(1));
}

#[test]
fn numbers_are_equal_exactly_when_clojure_says_so() {
    for (written, read, code) in [
        ("3", "3N", 0),
        ("-3N", "-3", 0),
        ("[+1 0]", "[1N -0]", 0),
        ("1.5M", "1.50M", 0),
        ("3", "3M", 1),
        ("1.5", "1.5M", 1),
        ("3", "-3N", 1),
    ] {
        let history = format!(
            "0 :invoke :write {written}\n0 :ok :write {written}\n1 :invoke :read nil\n1 :ok :read {read}\n"
        );
        assert_verdict(history, code, "linearizable");
    }
    assert_verdict(
        "0 :invoke :write 7 3N\n0 :ok :write 7 3N\n1 :invoke :read 7 nil\n1 :ok :read 7 3\n",
        0,
        "linearizable",
    );
}

#[test]
fn invalid_bytes_are_refused_only_where_they_could_change_the_verdict() {
    let note = "note: ignored invalid UTF-8";
    assert_verdict(
        b"INFO core - Gr\xFC\xDFe\nINFO util - 0 :invoke :write 1\nINFO util - 0 :ok :write 1\n",
        0,
        note,
    );
    assert_verdict(b"0 :invoke :write 1\n0 :fail :write 1 refus\xE9\n", 0, note);
    assert_verdict(b"{:process 0 :type :invoke :f :write :value 1 :node \"Z\xFCrich\"}", 0, note);
    assert_verdict(b"0 :invoke :write \"\xE9\"\n0 :ok :write \"\xE9\"\n", 2, ":1:19: invalid UTF-8");
    assert_verdict(b"0 :invoke :read nil\n0 :ok :read \"\xE8\"\n", 2, ":2:14: invalid UTF-8");
    assert_verdict(b"\x89PNG\n", 2, ":1:1: invalid UTF-8");
}

#[test]
fn a_history_may_be_utf_16() {
    let text = "\u{feff}0 :invoke :read nil\r\n0 :ok :read 1\r\n";
    for unit in [u16::to_le_bytes, u16::to_be_bytes] {
        assert_verdict(text.encode_utf16().flat_map(unit).collect::<Vec<_>>(), 1, "not linearizable");
    }
}
