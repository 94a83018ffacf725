//! The crate that a reader of the `0c89bbb3` tutorial has written, compiled against the current engine.

#[allow(deprecated, unreachable_pub, clippy::all, reason = "a frozen copy of an author's crate")]
mod two_phase_commit;

use demos_engine::cli::execute;
use demos_engine::figure::Settings;
use demos_engine::shell::{self, Widget};

use two_phase_commit::DEMOS;

/// The crate's `tests/conformance.rs`.
mod conformance {
    demos_engine::conformance!(super::DEMOS);
}

/// The crate's `main.rs`.
const _: fn() -> std::process::ExitCode = || demos_engine::cli::main(DEMOS);

#[test]
fn the_crates_commands_keep_their_flags_and_exit_codes() {
    let settings = "--seed 1 --scenario commit --set lamps=2";
    for (line, code) in [
        ("--help".to_owned(), 0),
        ("list".to_owned(), 0),
        (format!("run two-phase-commit {settings} --events 5 --format json"), 0),
        (format!("run {settings} --format=text"), 0),
        (format!("svg {settings} --at 5"), 0),
        ("picture".to_owned(), 0),
        (format!("hunt {settings} --seeds 5 --near wait-for-decision"), 0),
        ("hunt --off wait-for-decision".to_owned(), 1),
        ("hunt-all --seed 1 --seeds 5".to_owned(), 0),
        (format!("check {settings} --states 100"), 0),
        ("check --off wait-for-decision".to_owned(), 1),
    ] {
        let answer = execute(DEMOS, &line.split(' ').collect::<Vec<_>>());
        assert_eq!(answer.map(|answer| answer.code), Ok(code), "cargo run -- {line}");
    }
    assert!(execute(DEMOS, &["run", "--no-such-flag"]).is_err());
}

fn open() -> Box<dyn Widget> {
    shell::open(DEMOS[0], "two-phase-commit", Settings::default(), None).unwrap()
}

/// The source has not changed, so only the engine could make a link play another run.
#[test]
fn links_to_the_demo_still_play_the_same_runs() {
    for link in include_str!("../fixtures/0c89bbb3/two-phase-commit-links.txt").lines() {
        let mut widget = open();
        assert!(widget.restore(link), "{link} is refused");
        assert_eq!(widget.fragment(), link);
    }
}
