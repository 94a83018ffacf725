//! Tests the exhaustive and random counterexample searches, with Fugue and with RGA.

use crate::registered;
use demos_engine::explore::{Counterexample, CounterexampleSearch, Phase};
use demos_engine::figure::{Settings, Value};

fn settings(fugue: bool) -> Settings {
    let rule = ("non-interleaving".to_owned(), Value::Flag(fugue));
    Settings { options: vec![rule], ..Settings::default() }
}

fn end(mut quest: CounterexampleSearch) -> (Phase, u64, Option<Counterexample>) {
    while !quest.is_over() {
        quest.advance(10_000);
    }
    let progress = quest.progress();
    (progress.phase, progress.states, quest.found().cloned())
}

fn check(fugue: bool, asks: u8) -> (Phase, u64, Option<Counterexample>) {
    let figure = registered("crdt-text");
    let bounds = figure.model().bounds.with_requests(asks);
    end(CounterexampleSearch::check(figure, settings(fugue), bounds, 2_000_000).unwrap())
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_state_within_the_bounds_keeps_the_laws_with_fugue() {
    let (phase, states, _) = check(true, 3);
    assert_eq!(phase, Phase::Nothing);
    assert!(states > 1_000, "{states}");
}

#[test]
fn the_shortest_rga_violation_is_three_letters_and_a_delivery() {
    let (phase, _, found) = check(false, 3);
    assert_eq!(phase, Phase::Found);
    let found = found.unwrap();
    assert!(found.evidence.contains("the concurrently typed"), "{}", found.evidence);
    let asked =
        found.deeds.iter().filter(|event| matches!(event.what, demos_engine::sim::Intervention::Request(..)));
    assert_eq!(asked.count(), 3);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn random_schedules_find_the_anomaly_and_shrink_it() {
    let figure = registered("crdt-text");
    let (phase, _, found) = end(CounterexampleSearch::hunt(figure, settings(false), "", 1_000).unwrap());
    assert_eq!(phase, Phase::Found);
    let found = found.unwrap();
    assert!(found.events < 20, "{} events", found.events);
    let (phase, ..) = end(CounterexampleSearch::hunt(figure, settings(true), "", 200).unwrap());
    assert_eq!(phase, Phase::Nothing);
}
