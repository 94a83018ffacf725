//! The released tutorial demo, written outside the crate. `demo.rs` and `node.rs` are frozen copies.

mod demo;
mod names;
mod node;
mod variants;

use demos::editor::DemoEntry;
use demos::explore::CounterexampleSearch;
use demos::figure::{Entry, Figure, Settings, Value};
use demos::shell::{Shell, still};
use demos::sim::NodeId;

use demo::Token;

const TOKEN: &Entry<Token> = &Entry::NEW;

#[test]
fn the_tutorial_demo_plays_its_guided_run() {
    let mut run = TOKEN.open(&Settings::default()).unwrap();
    run.seek(60);
    let notes: Vec<&str> = run.records().iter().filter_map(|record| record.note.as_deref()).collect();
    assert_eq!(
        notes,
        [
            "Payment has token number 2. Until it passes it on, only payment may write.",
            "One round later payment crashes, with the token in its memory.",
            "Payment is back. It knows that it had token number 5, and has it no more."
        ]
    );
    assert!(run.is_up(NodeId(1)) && run.verdicts().iter().all(|verdict| verdict.broken.is_none()));
}

#[test]
fn the_tutorial_demo_is_drawn_and_shared() {
    let preview = still(DemoEntry::Run(TOKEN), &Settings::default(), None, None, None).unwrap();
    assert!(preview.stage.contains("<svg") && preview.stage.contains("payment"), "{}", preview.stage);

    let open = || Shell::new(TOKEN, "token", Settings::default(), None).unwrap();
    let (mut sender, mut receiver) = (open(), open());
    sender.handle("write:1:pass", "");
    assert!(sender.fragment().ends_with("w1-pass"), "{}", sender.fragment());
    assert!(receiver.restore(&sender.fragment()));
    assert_eq!(receiver.export(), sender.export());
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_search_finds_what_the_tutorial_rule_prevents() {
    let settings =
        Settings { options: vec![("count".to_owned(), Value::Flag(false))], ..Settings::default() };
    let mut search = CounterexampleSearch::hunt(TOKEN, settings, "count", 10_000).unwrap();
    while !search.is_over() {
        search.advance(100_000);
    }
    assert!(search.found().is_some());
}
