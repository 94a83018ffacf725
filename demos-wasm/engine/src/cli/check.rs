//! `demo check`: every state of a bounded model, or the shortest way to one that breaks an invariant.

use crate::explore::{CounterexampleSearch, Phase};
use crate::figure::{Figure, Settings, Value};
use crate::model::Bounds;

use super::commands::Answer;
use super::report::report;
use super::select::explain;

/// Actions at a time; nobody waits for anything between them.
const SLICE: usize = 100_000;

/// Visits the model of `figure`, but for what `settings` say otherwise, and gives up after so many states.
///
/// # Errors
/// Settings that the demo refuses, or with which its network does things by itself.
pub fn check(figure: &'static dyn Figure, settings: &Settings, states_max: usize) -> Result<Answer, String> {
    let mut quest = CounterexampleSearch::check(figure, settings.clone(), figure.model().bounds, states_max)
        .map_err(explain)?;
    while !quest.is_over() {
        quest.advance(SLICE);
    }
    let (id, progress) = (figure.info().id, quest.progress());
    let (states, depth) = (progress.states, progress.depth);
    let passed = |text: String| Answer { remark: Some(scope(figure, settings)), ..Answer::new(text) };
    match (progress.phase, quest.found()) {
        (Phase::Found, Some(found)) => {
            report(figure, found, &format!("{id}, the shortest in its model, after {states} states"))
        }
        (Phase::Found, None) => Err(format!(
            "{id}: an invariant breaks, but not in a run with these settings: its network loses or doubles messages by \
             itself; leave that to the model"
        )),
        (Phase::Nothing, _) => {
            Ok(passed(format!("{id}: nothing broke; {states} unique states, all there are, depth {depth}\n")))
        }
        _ => Ok(passed(format!(
            "{id}: nothing broke so far; {states} unique states, all up to depth {depth}, {} not looked at\n",
            progress.frontier
        ))),
    }
}

/// States the bounds of a search that found nothing, so that its result isn't mistaken for a proof.
fn scope(figure: &dyn Figure, settings: &Settings) -> String {
    let bounds = figure.model().bounds;
    let limit = |count: u8| if count == Bounds::FREE { "unlimited".to_owned() } else { count.to_string() };
    let mut text = format!(
        "note: only runs within these bounds were checked: requests {}, crashes {}, power failures {}, lost messages {}, \
         duplicated messages {}, messages in flight {}, timeouts per timer {}",
        limit(bounds.asks),
        limit(bounds.crashes),
        limit(bounds.power_failures),
        limit(bounds.losses),
        limit(bounds.duplications),
        limit(bounds.in_flight),
        bounds.timeouts.map(limit).join("/"),
    );
    let is_rule = |name: &str| figure.options().iter().any(|option| option.is_rule() && option.name == name);
    if settings.options.iter().any(|(name, value)| matches!(value, Value::Flag(false)) && is_rule(name)) {
        text.push_str("\nhint: a rule is off, but a violation may need a longer run; raise the bounds in `Demo::MODEL`, or use `hunt`");
    }
    text
}
