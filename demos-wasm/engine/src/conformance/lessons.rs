//! Checks of guided runs.

use super::Outcome;
use super::playing::wait;
use super::runner::{each_scenario, ensure, player, rejected};
use crate::editor::DemoEntry;
use crate::figure::Settings;
use crate::shell::pace;

/// Longer than playback takes from one pause to the next.
const SECONDS_PER_STRETCH: u64 = 120;

/// Every scenario reaches its last cue, and playback pauses at each note and violation on the way.
pub fn guided_runs_finish_and_pause_at_every_note(demos: &[DemoEntry]) -> Outcome {
    each_scenario(demos, |figure, settings| {
        let settings = Settings { seed: 0, ..settings };
        let mut opened = figure.open(&settings).map_err(rejected)?;
        if opened.cues().0 == 0 {
            return Ok(());
        }
        ensure!(
            opened.is_guided(),
            "all cues pass before the page opens\nhelp: make the scenario's `opening` condition true earlier."
        );
        let Some(run) = pace::guided(figure, &settings) else {
            opened.seek(3_000);
            let (cues, given) = opened.cues();
            return Err(format!(
                "cue {} of {cues} never happens\nhelp: its `when` condition must become true after the previous cue. `cargo run -- \
                 run {} --scenario {}` prints the events.",
                given + 1,
                figure.info().id,
                settings.scenario.unwrap_or_default()
            ));
        };
        let stops = run.records().iter().enumerate().filter(|(_, record)| pace::is_stop(record, true));
        let mut shell = player(figure, settings)?;
        for step in stops.map(|(step, _)| step + 1).filter(|step| *step > run.opening()) {
            shell.handle("play", "");
            wait(&mut shell, SECONDS_PER_STRETCH);
            ensure!(
                shell.position() == step,
                "playback should pause at step {step}, but is at step {} after {SECONDS_PER_STRETCH} seconds\nhelp: add a cue in \
                 between, or mark unimportant events with `explain!(routine, …)` so that they are skipped.",
                shell.position()
            );
        }
        Ok(())
    })
}
