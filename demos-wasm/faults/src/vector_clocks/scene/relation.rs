//! How each event relates to the one that the reader has selected, according to their vectors.

use std::cmp::Ordering;

use crate::vector_clocks::EVERYONE;
use crate::vector_clocks::ghost::{GhostState, name};

/// The maximum number of events that a list names.
const NAMES_MAX: usize = 6;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Relation {
    Past,
    Future,
    Concurrent,
}

impl Relation {
    const ALL: [Self; 3] = [Self::Past, Self::Future, Self::Concurrent];

    /// The relation of `event` to `selected`; `None` for that event itself.
    fn of(ghost: &GhostState, event: usize, selected: usize) -> Option<Self> {
        let order = ghost.events[event].timestamp.partial_cmp(&ghost.events[selected].timestamp);
        if event == selected {
            return None;
        }

        Some(match order {
            Some(Ordering::Less) => Self::Past,
            Some(Ordering::Greater) => Self::Future,
            _ => Self::Concurrent,
        })
    }

    /// Names the events with this relation that are nearest to `selected`.
    fn list(self, ghost: &GhostState, selected: usize) -> String {
        let events = (0..ghost.events.len()).filter(|event| Self::of(ghost, *event, selected) == Some(self));
        let mut events = demos_engine::order::in_order(events, |event| event.abs_diff(selected));
        let omitted = events.split_off(events.len().min(NAMES_MAX)).len();
        let names: Vec<String> =
            demos_engine::order::in_order(events, |event| *event).into_iter().map(name).collect();

        if names.is_empty() {
            "none".to_owned()
        } else if omitted == 0 {
            names.join(", ")
        } else {
            format!("{}, and {omitted} more", names.join(", "))
        }
    }
}

pub(super) fn sentence(ghost: &GhostState, selected: usize) -> String {
    let [past, future, concurrent] = Relation::ALL.map(|relation| relation.list(ghost, selected));
    format!(
        "Event {} › Before it: {past} › After it: {future} › Concurrent with it: {concurrent}",
        name(selected)
    )
}

/// States the true order of two events: “So a happened before b” if their vectors agree with it, and “Yet …” if
/// they contradict it.
fn verdict(ghost: &GhostState, [first, second]: [usize; 2]) -> String {
    let a = name(first);
    let b = name(second);

    let vector_order = ghost.events[first].timestamp.partial_cmp(&ghost.events[second].timestamp);
    let earlier = first.min(second);
    let later = first.max(second);
    let is_causally_ordered = ghost.past(later)[earlier];

    // Events are numbered as they occur, so the vectors of causally ordered events must compare like their indexes.
    match vector_order {
        _ if is_causally_ordered && vector_order != Some(first.cmp(&second)) => {
            format!("Yet {} happened before {}", name(earlier), name(later))
        }
        Some(_) if !is_causally_ordered => format!("Yet {a} and {b} are concurrent"),
        Some(_) => format!("So {} happened before {}", name(earlier), name(later)),
        None => format!("So {a} and {b} are concurrent"),
    }
}

/// Names the entries in which each of two events is ahead, and the order that follows.
pub(crate) fn comparison(ghost: &GhostState, [first, second]: [usize; 2]) -> [String; 4] {
    [
        format!("Compare {} with {}", name(first), name(second)),
        describe_lead(ghost, first, second),
        describe_lead(ghost, second, first),
        verdict(ghost, [first, second]),
    ]
}

/// Names the entries in which the vector of `event` is larger than that of `other`.
fn describe_lead(ghost: &GhostState, event: usize, other: usize) -> String {
    let counts = ghost.events[event].timestamp.0;
    let other_counts = ghost.events[other].timestamp.0;
    let ahead = EVERYONE.into_iter().filter(|id| counts[id.index()] > other_counts[id.index()]);

    let entries = match ahead.collect::<Vec<_>>()[..] {
        [] => "no entry".to_owned(),
        [id] => format!("{id}’s entry"),
        [first, second] => format!("{first}’s and {second}’s entries"),
        _ => "every entry".to_owned(),
    };
    format!("Event {} is ahead in {entries}", name(event))
}
