//! Checks that every simulated demo in the book declares a liveness property. The conformance suite checks that the
//! property holds.

use demos::figure::Settings;
use demos::player::safe_settings;

use crate::selected;

#[test]
fn every_simulated_demo_has_a_liveness_property() {
    for figure in selected().filter_map(|entry| entry.run()) {
        let run = figure.open(&safe_settings(figure, &Settings::default())).unwrap();
        assert!(run.cluster().liveness(0).is_some(), "{}", figure.info().id);
    }
}

#[test]
fn hunt_checks_liveness_only_with_options_that_guarantee_it() {
    let paxos = demos::demos::find_run("paxos").unwrap();
    for (settings, expected) in [
        ("", "paxos: liveness held in 1 short and 1 long runs: within 10000 ms"),
        ("retry=fixed", "paxos: liveness not checked: the demo does not guarantee progress"),
        ("durable=false", "paxos: liveness not checked: these options give up a safety guarantee"),
    ] {
        let settings = demos::player::parse_settings(settings);
        let answer = demos::cli::commands::check_liveness(paxos, &settings, 1).unwrap();
        assert!(answer.text.starts_with(expected), "{}", answer.text);
        assert_eq!(answer.code, 0);
    }
}
