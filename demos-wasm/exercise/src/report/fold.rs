//! Chooses the steps of a run that a report shows. Routine traffic is hidden.

use std::collections::{BTreeMap, BTreeSet};

use demos_engine::sim::{Action, Fingerprint, Intervention, MessageId};

use super::stall;
use super::view::Moment;
use crate::model::call::Effect;
use crate::simulation::{Entry, Simulation};

/// The maximum number of steps in a folded report and in a full report. A longer report omits its middle steps.
const FOLDED_MAX: usize = 160;
const WHOLE_MAX: usize = 500;
/// A part of a node's state that changes more often than this, such as a counter of heartbeats, doesn't make a step worth showing.
const RARE_CHANGES_MAX: usize = 6;
/// The maximum number of times that a loop is shown.
const REPEATS_MAX: usize = 2;

/// Names the kind of step that an entry is, or returns `None` if it only affects a message or a link.
pub(super) fn kind(entry: &Entry) -> Option<&'static str> {
    Some(match (entry.action, entry.intervention()) {
        (Some(Action::Start(_)), _) => "start",
        (Some(Action::Deliver(_)), _) => "deliver",
        (Some(Action::Fire(..)), _) => "timer",
        (Some(Action::Request(..)), _) => "request",
        (Some(Action::Crash(_) | Action::PowerFailure(_)), _) => "crash",
        (Some(Action::Restart(_)), _) => "restart",
        (_, Some(Intervention::Pause(_))) => "pause",
        (_, Some(Intervention::Resume(_))) => "resume",
        (_, Some(Intervention::Partition(_) | Intervention::Cut(..))) => "partition",
        (_, Some(Intervention::Heal)) => "heal",
        (_, Some(Intervention::Deadline)) => "deadline",
        _ => return None,
    })
}

/// The entry whose handler sent a message, or sent the original of a copy.
pub(super) fn sender(run: &Simulation, id: MessageId) -> usize {
    let message = &run.messages[id.index()];
    message.copy_of.map_or(message.sent_by, |original| sender(run, original))
}

/// The step that stands for an entry in a link. For the fault of a message, that is the step that sent it.
pub(super) fn target(run: &Simulation, entry: usize) -> usize {
    use Intervention::{Drop, Duplicate, Hold};
    match run.log[entry].intervention() {
        Some(Drop(id) | Duplicate(id) | Hold(Some(id))) => sender(run, id),
        _ => entry,
    }
}

/// Returns the indexes of the entries to show, in order. `cited` lists those that an explanation refers to.
pub(super) fn shown(run: &Simulation, moments: &[Moment], cited: &[usize], is_whole: bool) -> Vec<usize> {
    let mut is_cited = vec![false; run.log.len()];
    for entry in cited {
        is_cited[target(run, *entry)] = true;
    }

    let is_repeat = repeats_in_stall(run, moments);
    let last = run.log.len().saturating_sub(1);
    let mut transitions = BTreeMap::new();
    let mut is_shown: Vec<bool> = (0..run.log.len())
        .map(|index| {
            let is_failure = index == last && run.failure().is_some();
            let entry = &run.log[index];
            let moment = &moments[index];
            let repeats = transitions.entry(moment.transition()).or_insert(0);
            *repeats += 1;

            // A step that the search chose has survived shrinking, so the failure needs it.
            let is_needed = is_cited[index] || is_failure || entry.by.is_some();
            is_whole || is_needed || (!is_repeat[index] && is_notable(moment, *repeats <= REPEATS_MAX))
        })
        .collect();
    if !is_whole {
        rare_changes(run, moments).chain(last_activity(run)).for_each(|index| is_shown[index] = true);
    }

    // A shown step brings in the steps that caused it. In a stall, that chain ends at a repeat, or it would cover the whole period.
    let mut needs_cause = is_shown.clone();
    for index in (0..run.log.len()).rev() {
        if let (true, Some(Action::Deliver(id))) = (needs_cause[index], run.log[index].action) {
            let cause = sender(run, id);
            is_shown[cause] = true;
            needs_cause[cause] |= !is_repeat[cause];
        }
    }

    let shown: Vec<usize> =
        (0..run.log.len()).filter(|index| is_shown[*index] && kind(&run.log[*index]).is_some()).collect();
    let limit = if is_whole { WHOLE_MAX } else { FOLDED_MAX };
    let omitted = limit / 2..shown.len().saturating_sub(limit / 2);
    let kept =
        shown.iter().enumerate().filter(|(index, entry)| !omitted.contains(index) || is_cited[**entry]);
    kept.map(|(_, entry)| *entry).collect()
}

/// The entries that change a part of a node's state which seldom changes. The model's table may not show the reader's own fields.
fn rare_changes(run: &Simulation, moments: &[Moment]) -> impl Iterator<Item = usize> {
    let mut entries = BTreeMap::<_, Vec<usize>>::new();
    for (index, moment) in moments.iter().enumerate() {
        for change in moment.changes() {
            entries.entry((run.log[index].node, change.path)).or_default().push(index);
        }
    }
    entries.into_values().filter(|entries| entries.len() <= RARE_CHANGES_MAX).flatten()
}

/// For each entry, whether it is in a stall's settling period, and its node has already reacted to that kind of event in that way
/// several times. Its state may still differ each time, as in a series of failed elections.
fn repeats_in_stall(run: &Simulation, moments: &[Moment]) -> Vec<bool> {
    let (start, mut counts) = (stall::start(run).unwrap_or(usize::MAX), BTreeMap::new());
    let is_repeat = |(index, (entry, moment)): (usize, (&Entry, &Moment))| {
        let message = match entry.action {
            Some(Action::Deliver(id)) => Some(run.messages[id.index()].body.kind()),
            _ => None,
        };
        let marks = moment.effects().iter().filter(|effect| matches!(effect, Effect::Mark(_)));
        let count = counts
            .entry(Fingerprint::of(&(entry.node, &entry.timer, message, Vec::from_iter(marks))))
            .or_insert(0);
        *count += usize::from(index > start);
        *count > REPEATS_MAX
    };
    run.log.iter().zip(moments).enumerate().map(is_repeat).collect()
}

/// The entries that make progress, because they create a record or change a part of a state that seldom changes.
pub(super) fn progress(run: &Simulation, moments: &[Moment]) -> BTreeSet<usize> {
    let is_repeat = repeats_in_stall(run, moments);
    let has_record =
        |index: &usize| moments[*index].effects().iter().any(|it| matches!(it, Effect::Record(_)));
    (0..moments.len())
        .filter(has_record)
        .chain(rare_changes(run, moments))
        .filter(|it| !is_repeat[*it])
        .collect()
}

/// For a run that misses its deadline, each node's last timeout, and the last delivery on each link while the run settles. These
/// show what the nodes keep repeating, or where they stopped.
fn last_activity(run: &Simulation) -> impl Iterator<Item = usize> {
    let start = stall::start(run);
    let mut last = BTreeMap::new();
    for (index, entry) in run.log.iter().enumerate().filter(|_| start.is_some()) {
        let link = match entry.action {
            Some(Action::Fire(id, _)) => (id, id),
            Some(Action::Deliver(id)) if Some(index) > start => {
                (run.messages[id.index()].from, run.messages[id.index()].to)
            }
            _ => continue,
        };
        last.insert(link, index);
    }
    last.into_values()
}

/// `is_new` is false if the node has already made the same change to the same state several times.
fn is_notable(moment: &Moment, is_new: bool) -> bool {
    let is_reported = |effect: &Effect| {
        matches!(effect, Effect::Record(_) | Effect::Mark(_) | Effect::Note(_) | Effect::Log(_))
    };
    moment.effects().iter().any(is_reported) || (is_new && moment.changes_view())
}
