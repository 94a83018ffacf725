//! Converts an untimed sequence of actions, as a search finds it, into a timed run that readers can play.

use super::counterexample::Counterexample;
use super::schedule::take_over;
use super::shrink::seeded;
use crate::figure::{Figure, Settings};
use crate::run::DemoRun;
use crate::sim::{Action, Intervention, Tick};

/// The minimum delay before each intervention, in milliseconds. It is long enough to tell consecutive interventions
/// apart in the picture.
const SOON: u64 = 5;

/// Builds the run that performs exactly these actions. Each action's seed determines its choices. The nodes start
/// first, even if `steps` omits their start actions. Returns `None` if the configured network interferes by dropping or
/// duplicating other messages.
pub(super) fn reenact(
    figure: &dyn Figure,
    settings: &Settings,
    steps: &[(Action, u64)],
    invariant: usize,
) -> Option<Counterexample> {
    // Try without pinning the seeds first. This gives a shorter run if the violation doesn't depend on the nodes'
    // random choices.
    let unseeded = play(figure, settings, steps, false).filter(|found| found.invariant == invariant);
    unseeded.or_else(|| play(figure, settings, steps, true))
}

fn play(
    figure: &dyn Figure,
    settings: &Settings,
    steps: &[(Action, u64)],
    fix_seeds: bool,
) -> Option<Counterexample> {
    let mut run = figure.open(settings).ok()?;
    run.disable_narration();

    let start_count = steps.iter().take_while(|(action, _)| matches!(action, Action::Start(_))).count();
    let (starts, steps) = steps.split_at(start_count);
    run.seek(0);
    if fix_seeds && !starts.is_empty() {
        take_over(&mut run);
        for &(action, seed) in starts {
            fix_seed(&mut run, action, seed);
        }
    }

    // A violation can occur before the last node has started.
    let count = if steps.is_empty() && !starts.is_empty() { starts.len() } else { run.roster().len() };
    run.seek(run.position() + count);

    for &(action, seed) in steps {
        if fix_seeds {
            fix_seed(&mut run, action, seed);
        }
        if run.next_action() == Some(action) {
            run.forward();
            continue;
        }

        let at = match action {
            Action::Deliver(message) => run.scheduler().journey(message).map(|(_, arrival)| arrival),
            _ => None,
        };
        let soon = Tick(run.now().0 + SOON);
        if !run.intervene(at.map_or(soon, |at| at.max(soon)), intervention(action)?) {
            return None;
        }
    }

    let last = run.position().checked_sub(1)?;
    let violation = run.records().get(last)?.violation.clone()?;
    Some(Counterexample {
        settings: settings.clone(),
        deeds: run.interventions().to_vec(),
        events: run.position(),
        invariant: violation.invariant,
        evidence: violation.evidence,
    })
}

/// Pins the seed of an action that is about to be applied, unless the action's result is the same for every seed.
fn fix_seed(run: &mut DemoRun, action: Action, seed: u64) {
    let mut probe = run.cluster().box_clone();
    let node = probe.apply(action, seeded(seed)).and_then(|report| report.node);
    if let Some((node, seed)) = node.zip(probe.last_inputs().seed) {
        run.intervene(run.now(), Intervention::Seed(node, seed));
    }
}

/// The intervention that causes an action; `None` for a node's first start, which happens automatically.
fn intervention(action: Action) -> Option<Intervention> {
    Some(match action {
        Action::Start(_) => return None,
        Action::Deliver(message) => Intervention::Deliver(message),
        Action::Lose(message) => Intervention::Drop(message),
        Action::Duplicate(message) => Intervention::Duplicate(message),
        Action::Fire(node, timer) => Intervention::fire_timer(node, Some(timer)),
        Action::Crash(node) => Intervention::Crash(node),
        Action::PowerFailure(node) => Intervention::PowerFailure(node),
        Action::Restart(node) => Intervention::Restart(node),
        Action::Flush(node) => Intervention::Flush(node),
        Action::Wipe(node) => Intervention::Wipe(node),
        Action::Request(node, ask) => Intervention::Request(node, ask),
    })
}
