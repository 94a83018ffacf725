use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::{Literal, Options, read};
use demos_engine::check::linearizability::{History, check};

fn history(input: &str) -> History {
    read(input, &Options::default()).unwrap_or_else(|error| panic!("{error}\n{input}")).history().clone()
}

fn error(input: &str) -> String {
    read(input, &Options::default()).unwrap_err().to_string()
}

const TEXT: &str = "0\t:invoke\t:write\t1
:nemesis\t:info\t:start\t[:isolated {\"n1\" #{\"n2\"}}]
0\t:ok\t:write\t1
1\t:invoke\t:cas\t[1 2]
1\t:info\t:cas\t:timed-out
2\t:invoke\t:read\tnil
2\t:fail\t:read\tnil\tconnection refused (\"n1
2\t:invoke\t:read\tnil
2\t:ok\t:read\t2
";

#[test]
fn every_format_gives_the_same_history() {
    let edn = r#"{:index 0, :type :invoke, :process 0, :f :write, :value 1}
        {:type :info, :process :nemesis, :f :start, :value [:isolated {"n1" #{"n2"}}]}
        #jepsen.history.Op{:type :ok, :process 0, :f :write, :value 1, :node "n1"}
        ; A comment, and a discarded event.
        #_{:type :ok, :process 9}
        {:type :invoke, :process 1, :f :cas, :value [1 2]}
        {:type :info,
         :process 1,
         :f :cas, :value :timed-out, :exception {:via [#object[Foo 0x1f "a \"}\" b"] \] ##Inf]}}
        {:type :invoke, :process 2, :f :read, :value nil}
        {:type :fail, :process 2, :f :read, :value nil, :error [:unavailable nil]}
        {:type :invoke, :process 2, :f :read, :value nil} {:type :ok, :process 2, :f :read, :value 2}"#;
    let json = r#"{"process":0,"type":"invoke","f":"write","value":1}
        {"process":"nemesis","type":"info","f":"start","value":null}
        {"process":0,"type":"ok"}
        {"process":1,"type":"invoke","f":"cas","value":[1,2],"node":"n1"}
        {"process":1,"type":"info","f":"cas","value":"timed-out"}
        {"process":2,"type":"invoke","f":"read"}
        {"process":2,"type":"fail","f":"read","error":"a; b"}
        {"process":2,"type":"invoke","f":"read"}
        {"process" : 2, "type" : "ok", "f" : "read", "value" : 2}"#;
    let logged = |prefix: &str| {
        let lines: String = TEXT.lines().map(|line| format!("{prefix}{line}\n")).collect();
        format!(
            "INFO jepsen.core - Running test\n{lines}{{:valid? true,\n :op {{:process 2,\n :type :ok,\n :f :read}}}}"
        )
    };
    let expected = history(TEXT);
    assert_eq!(expected.operations().len(), 4);
    assert!(check(&expected).is_linearizable());
    for input in [
        edn.to_owned(),
        format!("; From a test\n[{edn}]"),
        format!("\u{feff}({edn})\n"),
        json.to_owned(),
        format!("[\n{}\n]", json.replace('\n', ",\n")),
        TEXT.replace('\t', "   "),
        TEXT.replace('\n', "\r\n"),
        TEXT.replace('\n', "\r"),
        TEXT.replace("(\"n1", "\n  at Client.read"),
        logged("INFO  jepsen.util - "),
        logged("INFO [2024-05-01 10:00:00,123] jepsen worker 1 - jepsen.util "),
        logged("2024-05-01 10:00:00,123{GMT}\tINFO\t[jepsen worker 1] jepsen.util: "),
    ] {
        assert_eq!(history(&input), expected, "{input}");
    }
}

#[test]
fn skipped_input_is_counted() {
    let input = TEXT.replace("(\"n1", "\n  at Client.read\n  at Worker.run");
    let log = read(&input, &Options::default()).unwrap();
    assert_eq!(log.notes(), ["skipped 1 nemesis entry", "skipped 2 lines of log or error text"]);
}

#[test]
fn pairs_are_keys_only_when_the_history_has_that_shape() {
    let keyed = "0 :invoke :write [7 1]\n0 :ok :write [7 1]\n0 :invoke :cas [7 [1 2]]\n0 :ok :cas [7 [1 2]]\n\
                 1 :invoke :read [8 nil]\n1 :ok :read [8 nil]";
    assert!(check(&history(keyed)).is_linearizable());
    let plain = Options { independent_keys: Some(false), ..Options::default() };
    assert!(!check(read(keyed, &plain).unwrap().history()).is_linearizable());
    for one_register in [
        "0 :invoke :cas [nil 2]\n0 :ok :cas [nil 2]",
        "0 :invoke :write [1 2]\n0 :ok :write [1 2]\n0 :invoke :read nil\n0 :ok :read [1 2]",
    ] {
        assert!(!read(one_register, &Options::default()).unwrap().has_independent_keys());
    }
    assert!(
        error(&format!("{keyed}\n0 :invoke :write 3"))
            .starts_with("7:18: this history uses independent keys")
    );
}

#[test]
fn values_are_compared_by_meaning() {
    let canonical = |text: &str| text.parse::<Literal>().unwrap().0;
    for (one, other) in [
        ("{:a 1, :b #{1 2}}", "{:b #{2 1} :a 1}"),
        ("(1 nil)", "[1, null]"),
        ("1.50", "15e-1"),
        (r#""\u00e9\ud83d\ude00\/""#, "\"é😀/\""),
    ] {
        assert_eq!(canonical(one), canonical(other));
    }
    for (one, other) in [
        ("1", "\"1\""),
        ("1", "1.0"),
        ("10.0", "1.0"),
        (":a", "\"a\""),
        ("nil", "\"nil\""),
        (r#"["a" "b"]"#, r#"["a\" \"b"]"#),
        ("18446744073709551616", "18446744073709551617"),
    ] {
        assert_ne!(canonical(one), canonical(other));
    }
}

#[test]
fn input_that_would_be_lost_is_refused_with_its_position() {
    let deep = format!("{{:value {}", "[".repeat(100_000));
    for (input, expected) in [
        ("", "1:1: the history holds no operations"),
        ("[]", "1:1: the history holds no operations"),
        (":nemesis :info :start nil", "1:1: the history holds no operations"),
        ("0 :invoke :write 1\r\n0 :okay :write 1", "2:1: expected a process"),
        ("INFO - 0 :invoke :write 1\nINFO - 0 :okay :write 1", "2:1: expected a process"),
        ("INFO - 0 :invoke :write 1\n0 :ok :write 1", "2:1: this event lacks the log prefix"),
        ("0 :invoke :write 1\n0 :ok :write 1 1 :invoke :read nil", "2:16: unexpected text"),
        ("0 :invoke :read nil\r1 :invoke :append [1 2]", "2:11: unsupported operation :append"),
        ("[{:process 0 :type :invoke :f :read}", "1:1: this `[` has no matching `]`"),
        ("[{:process 0 :type :invoke :f :read}]\n[]", "2:1: unexpected text"),
        ("{:process 0 :type :invoke :f :write :value 1 :value 2}", "1:46: duplicate field"),
        ("{:process 0 :type :invoke :f}", "1:1: this map has a key without a value"),
        (&deep, "1:137: values can be nested at most 128 deep"),
    ] {
        assert!(error(input).starts_with(expected), "{input:.80}: {}", error(input));
    }
}

const CASES: u32 = if cfg!(slow_tests) { 2_000 } else { 200 };

proptest! {
    #![proptest_config(ProptestConfig { cases: CASES, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_input_is_read_or_refused_at_a_line_that_exists(
        input in r#"(0 :invoke :write |0 :ok :read |\{:process 0 :type :invoke :f :write :value |#_|\\u|[\[\](){}#\\";:é1e. \n]){0,12}"#
    ) {
        match read(&input, &Options::default()) {
            Ok(log) => prop_assert!(!log.history().operations().is_empty()),
            Err(error) => prop_assert!(error.line <= input.split('\n').count()),
        }
    }
}
