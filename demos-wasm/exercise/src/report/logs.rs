//! Collects what the reader's code printed in each step of a report.

use super::view::{Moment, TEXT_MAX};
use super::{LIST_MAX, fold};
use crate::model::call::Effect;
use crate::model::summary::shortened;
use crate::simulation::Simulation;
use crate::simulation::properties::Failure;

/// For each shown entry, what was printed while the properties were checked after it. A property can call the reader's
/// functions, such as one that compares two clocks.
pub(super) fn of_properties(run: &Simulation, moments: &[Moment], shown: &[usize]) -> Vec<Vec<String>> {
    let mut logs = vec![Vec::new(); shown.len()];
    run.repeat(|run| {
        let index = run.log.len() - 1;
        let Ok(step) = shown.binary_search(&index) else { return };

        let has_returned = moments[index].call.as_ref().is_some_and(|call| call.result.is_ok());
        let kind = if fold::kind(&run.log[index]) == Some("deadline") {
            "liveness"
        } else if has_returned || matches!(run.failure(), Some(Failure::Safety { .. })) {
            "safety"
        } else {
            return;
        };
        logs[step] = run.observer().ask("check-logs", kind, run.world()).unwrap_or_default();
    });
    logs
}

/// The lines that a handler printed, followed by `later`. A long list keeps both ends, because a failure comes last.
pub(super) fn of_step(moment: &Moment, later: &[String]) -> Vec<String> {
    let own = moment.effects().iter().filter_map(|effect| match effect {
        Effect::Log(text) => Some(text),
        _ => None,
    });
    let mut lines: Vec<String> = own.chain(later).map(|text| shortened(text, TEXT_MAX)).collect();

    let omitted = LIST_MAX..lines.len().saturating_sub(LIST_MAX);
    if omitted.len() > 1 {
        lines[omitted.start] = format!("({} lines are omitted)", omitted.len());
        lines.drain(omitted.start + 1..omitted.end);
    }
    lines
}
