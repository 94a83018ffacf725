//! Replays random scripts whose times were recorded with version 0.8. Published scripts depend on the same rules, so
//! never change a row, and record new rows only with that version.
//!
//! A row has a demo, its settings, the steps, and the end of the run's link, which gives the position and time of every
//! action. The variable `STEP_TIMES` can name a larger recording.

use demos::conformance::selected;
use demos::demos::REGISTRY;

use super::Script;

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn steps_of_random_scripts_end_at_their_released_times() {
    let recording = match std::env::var_os("STEP_TIMES") {
        Some(path) => std::fs::read_to_string(path).unwrap(),
        None => include_str!("step-times.tsv").to_owned(),
    };
    let figures = Vec::from_iter(selected(REGISTRY).into_iter().filter_map(|entry| entry.run()));

    let mut differences = Vec::new();
    for row in recording.lines() {
        let [demo, options, steps, times] = Vec::from_iter(row.split('\t'))[..] else {
            panic!("invalid row: {row}")
        };
        if figures.iter().all(|figure| figure.info().id != demo) {
            continue;
        }

        let text = steps.replace(" | ", "\n");
        let script = Script { demo, options, text: &text };
        let result = script.try_open().map(|mut player| {
            player.handle("end", "");
            player.fragment()
        });
        if !result.as_ref().is_ok_and(|link| link.ends_with(times)) {
            differences.push(format!("{row}\nnow: {result:?}"));
        }
    }
    assert!(differences.is_empty(), "{} scripts differ:\n{}", differences.len(), differences.join("\n\n"));
}
