//! The liveness part of `demo hunt`: inject faults, repair them, and check that the demo makes progress in time.

use crate::explore::{Counterexample, RunLength, Stall, find_stall};
use crate::figure::{Figure, Settings};
use crate::shell::{Shell, sound_settings};

use super::commands::Answer;
use super::select::explain;

/// A liveness run lasts much longer than a safety schedule, so there is one short run for this many schedules.
const SCHEDULES_PER_SHORT_RUN: u64 = 50;
/// The same ratio for long runs.
const SCHEDULES_PER_LONG_RUN: u64 = 1_000;

/// Checks the demo's liveness property, with an effort in proportion to `schedules`. A stall gives exit code 1.
///
/// # Errors
/// If the demo rejects the settings.
pub fn check_liveness(
    figure: &'static dyn Figure,
    settings: &Settings,
    schedules: u64,
) -> Result<Answer, String> {
    let id = figure.info().id;
    let run = figure.open(settings).map_err(explain)?;
    let skipped = |reason: &str| Ok(Answer::new(format!("{id}: liveness not checked: {reason}\n")));
    if !figure.open(&sound_settings(figure, settings)).is_ok_and(|sound| sound.values() == run.values()) {
        return skipped("these options give up a safety guarantee");
    }
    let Some(property) = run.cluster().liveness(0) else {
        return skipped("the demo does not guarantee progress with these options");
    };
    let (short, long) =
        (schedules.div_ceil(SCHEDULES_PER_SHORT_RUN), schedules.div_ceil(SCHEDULES_PER_LONG_RUN));
    for (length, runs) in [(RunLength::Short, short), (RunLength::Long, long)] {
        for offset in 0..runs {
            let settings = Settings { seed: settings.seed.wrapping_add(offset), ..settings.clone() };
            if let Some(stall) = find_stall(figure, &settings, length) {
                return report(figure, settings, stall);
            }
        }
    }
    let (claim, within) = (property.claim, property.within);
    Ok(Answer::new(format!(
        "{id}: liveness held in {short} short and {long} long runs: within {within} ms of the last fault, {claim}\n"
    )))
}

/// Describes a stall, with a link that opens the run at its deadline.
fn report(figure: &'static dyn Figure, settings: Settings, stall: Stall) -> Result<Answer, String> {
    let Stall { claim, within, evidence, recovered_at, interventions, events, .. } = stall;
    let (id, seed) = (figure.info().id, settings.seed);
    let summary = format!(
        "{id}, seed {seed}: liveness is violated\n\nExpected: within {within} ms of the last fault, {claim}\n\
         Found: the faults stopped at {} ms, and at the deadline {evidence}\n",
        recovered_at.0
    );
    let mut shell = Shell::new(figure, id, settings.clone(), None).map_err(explain)?;
    shell.show_counterexample(Counterexample {
        settings,
        deeds: interventions,
        events,
        invariant: 0,
        evidence,
    });
    let replay = match shell.fragment() {
        link if link.is_empty() => {
            format!("The run is too long for a link. To reproduce it, add `--seed {seed} --seeds 1`.")
        }
        link => format!("#{link}"),
    };
    Ok(Answer { code: 1, ..Answer::new(format!("{summary}{replay}\n")) })
}
