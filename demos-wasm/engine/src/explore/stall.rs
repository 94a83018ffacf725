//! The random search for liveness violations.

use super::random::run_with_faults;
use crate::figure::{Figure, Settings};
use crate::run::DemoRun;
use crate::sim::{Intervention, NodeId, Tick, TimedIntervention, Trouble};

/// How long the faulty phase of a schedule lasts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RunLength {
    /// Up to 300 events, with frequent faults.
    Short,
    /// Up to 12,000 events, with faults that last for thousands of events. This exposes counters that saturate and state that grows.
    Long,
}

/// A run in which a liveness property does not hold in time.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Stall {
    /// The property.
    pub claim: &'static str,
    /// Its time bound, in milliseconds.
    pub within: u64,
    /// What is missing at the deadline.
    pub evidence: String,
    /// When the faults stopped.
    pub recovered_at: Tick,
    /// The interventions that reproduce the run with the same settings.
    pub interventions: Vec<TimedIntervention>,
    /// The number of events up to the deadline.
    pub events: usize,
}

/// Plays one random schedule, chosen by `settings.seed`, and checks the demo's liveness property after the faults stop.
///
/// Returns `None` if the property holds, or if the demo claims none for these settings.
pub fn find_stall(figure: &'static dyn Figure, settings: &Settings, length: RunLength) -> Option<Stall> {
    let run = figure.open(settings).ok()?;
    run.cluster().liveness(0)?;
    let (events, stretch) = match length {
        RunLength::Short => (300, 30),
        RunLength::Long => (12_000, 6_000),
    };
    let mut run = run_with_faults(run, settings.seed, events, stretch);
    recover(&mut run);
    let recovered_at = run.now();
    let start = run.cluster().liveness(0)?;

    let halfway = Tick(recovered_at.0 + start.within / 2);
    run_until(&mut run, halfway);
    for request in run.cluster().liveness(start.baseline)?.requests {
        run.intervene(halfway, request);
    }
    run_until(&mut run, Tick(recovered_at.0 + start.within));

    let evidence = run.cluster().liveness(start.baseline)?.unmet?;
    let (interventions, events) = (run.deeds().to_vec(), run.position());
    Some(Stall { claim: start.claim, within: start.within, evidence, recovered_at, interventions, events })
}

/// Ends every fault, and makes delivery fair even where a demo's network loses messages by default.
fn recover(run: &mut DemoRun) {
    let nodes: Vec<NodeId> = run.roster().ids().collect();
    let mut repairs = vec![Intervention::Heal, Intervention::Release(None)];
    repairs.extend(nodes.iter().flat_map(|&id| [Intervention::Resume(id), Intervention::Restart(id)]));
    for repair in repairs {
        run.intervene(run.now(), repair);
    }
    for &from in &nodes {
        for &to in nodes.iter().filter(|to| **to != from) {
            if run.links().get(from, to).has(Trouble::Lossy) {
                run.intervene(run.now(), Intervention::Trouble(from, to, Trouble::Lossy));
            }
        }
    }
}

fn run_until(run: &mut DemoRun, deadline: Tick) {
    while run.next_at().is_some_and(|next| next <= deadline) && run.forward() {}
}
