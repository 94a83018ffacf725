//! Guided runs about at-least-once delivery, conflict resolution, clock skew and message sizes.

pub(super) mod lessons;
pub(super) mod missions;

use super::demo::Crdt;
use super::ghost::value_is_meant;
use super::node::kind::{DisabledRule, Kind, Replication, Update};
use super::node::message::Message;
use super::node::payload::{Element, Value};
use super::node::{Replica, words};
use super::options::Options;
use super::requests::ELEMENTS;
use demos_engine::figure::{Cue, NowOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choices, Judgement, Question};
use demos_engine::names::capital;
use demos_engine::sim::{CommandId, Intervention, NodeId};

/// All guided runs.
pub(super) const ALL: &[ScenarioOf<Crdt>] = &[
    LIKES,
    ADD_AND_REMOVE,
    SKEWED_CLOCK,
    BYTES,
    DUPLICATES,
    lessons::LOST_WRITE,
    lessons::LIKES_TWICE,
    lessons::REPAIRED_CART,
];

/// Free play has the shortest gossip interval, so that an update leaves its device soon after the reader makes it.
pub(super) const FREE_PLAY: ScenarioOf<Crdt> = Scenario {
    options: &[Options::gossip.is(50)],
    opening: started,
    ..Scenario::new("free-play", "Free play")
};

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);

const A: Element = ELEMENTS[0];
const B: Element = ELEMENTS[1];

/// Whether all replicas have started.
pub(super) fn started(now: &NowOf<'_, Crdt>) -> bool {
    now.world.nodes().iter().all(|node| node.timers().next().is_some())
}

/// Whether any message is in flight. Operation-based replicas send immediately, so a cue that waits for this fires in
/// the same step as the cue that requests the updates, and only the earlier cue's narration is shown.
fn has_messages_in_flight(now: &NowOf<'_, Crdt>) -> bool {
    !now.world.flights().is_empty()
}

/// The number of updates that a replica has seen.
pub(super) fn seen_count(now: &NowOf<'_, Crdt>, id: NodeId) -> usize {
    now.ghost.seen(id).map_or(0, |seen| seen.dots().count())
}

/// Whether every replica has seen at least `updates` updates and no message is in flight.
fn has_synced(now: &NowOf<'_, Crdt>, updates: usize) -> bool {
    !has_messages_in_flight(now) && now.world.ids().all(|id| seen_count(now, id) >= updates)
}

/// Whether every replica has seen at least `updates` updates, no message is in flight, and nothing is left to
/// retransmit.
fn settled(now: &NowOf<'_, Crdt>, updates: usize) -> bool {
    let unacknowledged = |replica: &Replica| replica.deltas() + replica.broadcast().log.kept.len();
    has_synced(now, updates) && now.world.nodes().iter().all(|node| unacknowledged(&node.process) == 0)
}

/// Requests an update at a replica. Falls back to the default request if the CRDT doesn't support that update.
fn request(now: &NowOf<'_, Crdt>, id: NodeId, update: Update) -> Intervention {
    let is_supported = kind(now).updates(&ELEMENTS).contains(&update);
    Intervention::Request(id, if is_supported { words::command(update) } else { CommandId::USUAL })
}

/// Requests that a replica add an element to its set. The element need not be one that the buttons offer.
fn add(id: NodeId, element: u32) -> Intervention {
    Intervention::Request(id, words::command(Update::Add(Element(element))))
}

fn kind(now: &NowOf<'_, Crdt>) -> Kind {
    now.world.node(S1).process.config().rules.kind
}

fn replication(now: &NowOf<'_, Crdt>) -> Replication {
    now.world.node(S1).process.config().replication
}

pub(super) fn reads(now: &NowOf<'_, Crdt>, id: NodeId) -> String {
    let replica = &now.world.node(id).process;
    cart(kind(now), &replica.value()).unwrap_or_else(|| replica.reads())
}

/// Describes a set without its notation, as in “a cart with milk and bread”. `None` for a counter or a register.
fn cart(kind: Kind, value: &Value) -> Option<String> {
    let Value::Elements(elements) = value else { return None };
    let items: Vec<_> = elements.iter().copied().map(words::item).collect();
    match &items[..] {
        _ if kind.is_register() => None,
        [] => Some("an empty cart".to_owned()),
        [only] => Some(format!("a cart with {only}")),
        [first, second] => Some(format!("a cart with {first} and {second}")),
        [rest @ .., last] => Some(format!("a cart with {}, and {last}", rest.join(", "))),
    }
}

/// Lists each replica's value, such as `S1 reads 1; S2 reads 2`.
pub(super) fn each_reads(now: &NowOf<'_, Crdt>) -> String {
    now.world
        .ids()
        .map(|id| format!("{} reads {}", words::device(id), reads(now, id)))
        .collect::<Vec<_>>()
        .join("; ")
}

pub(super) fn all_agree(now: &NowOf<'_, Crdt>) -> bool {
    now.world.ids().all(|id| reads(now, id) == reads(now, S1))
}

/// Describes the message that a replica is sending, ignoring acknowledgments.
fn describe_sending(now: &NowOf<'_, Crdt>, id: NodeId) -> Option<String> {
    let is_news = |message: &Message| !matches!(message, Message::Acknowledge(_) | Message::Applied(_));
    let news = now.world.flights().iter().find(|flight| flight.from == id && is_news(&flight.message))?;
    Some(format!("{} sends {}", capital(words::device(id)), words::message(&news.message)))
}

/// Describes the common value, or each replica's value if they differ.
pub(super) fn all_read(now: &NowOf<'_, Crdt>) -> String {
    if all_agree(now) {
        return format!("All replicas read {}", reads(now, S1));
    }
    format!("The replicas differ: {}", each_reads(now))
}

/// Summarizes the traffic so far.
fn sent(now: &NowOf<'_, Crdt>) -> String {
    let traffic = now.ghost.traffic();
    format!("{} bytes in {} messages", traffic.bytes, traffic.messages)
}

fn nothing(_: &NowOf<'_, Crdt>) -> Vec<Intervention> {
    Vec::new()
}

/// Judges whether the replicas agree after duplicate deliveries, and whether their value is correct.
fn judge_duplicates(now: &NowOf<'_, Crdt>) -> Judgement {
    if !all_agree(now) {
        return Judgement::answer(2, format!("{}.", all_read(now)));
    }
    if value_is_meant(now.world, now.ghost, Some(S1)).is_some() {
        return Judgement::answer(
            1,
            format!("{}, which does not match the updates that were made.", all_read(now)),
        );
    }

    let copies = match now.ghost.traffic().copies {
        0 => "No message was duplicated",
        _ => "The duplicates changed nothing",
    };
    Judgement::answer(0, format!("{}. {copies}.", all_read(now)))
}

const AFTER_DUPLICATES: Choices = Choices::Answers(&[
    "They agree, and each update counts once",
    "They agree, but some updates count twice",
    "They disagree",
]);

fn is_counter(now: &NowOf<'_, Crdt>) -> bool {
    matches!(kind(now), Kind::GCounter | Kind::PnCounter)
}

/// Requests one update on each replica.
fn one_update_each(now: &NowOf<'_, Crdt>) -> Vec<Intervention> {
    let updates = kind(now).updates(&ELEMENTS);
    // Every replica increments a counter. For a set or a register, the replicas take the elements in turn.
    let choices = if is_counter(now) { 1 } else { ELEMENTS.len() };
    now.world.ids().map(|id| request(now, id, updates[id.index() % choices])).collect()
}

fn has_spread(now: &NowOf<'_, Crdt>) -> bool {
    now.world.ids().all(|id| seen_count(now, id) == now.ghost.records().len())
}

/// Whether the latest merge deserves a pause. A counter that merges by maximum waits for a merge that adds more
/// than one like, or until every update has spread. Otherwise, any merge does.
fn has_instructive_merge(now: &NowOf<'_, Crdt>) -> bool {
    let Some(merge) = &now.ghost.trace.merge else { return false };
    let is_sum = now.world.node(S1).process.config().rules.lacks(DisabledRule::SumForMax);

    match [&merge.before, &merge.after].map(|state| state.value(kind(now))) {
        [Value::Number(before), Value::Number(after)]
            if !is_sum && replication(now) != Replication::Operation =>
        {
            after > before + 1 || has_spread(now)
        }
        _ => true,
    }
}

/// Returns narration for the latest merge, or an empty string if there hasn't been one.
fn latest_merge(now: &NowOf<'_, Crdt>) -> String {
    let Some(merge) = &now.ghost.trace.merge else { return String::new() };
    let device = words::device(merge.replica);
    let [before, after] = [&merge.before, &merge.after].map(|state| {
        cart(kind(now), &state.value(kind(now))).unwrap_or_else(|| words::reading(kind(now), state))
    });

    let rules = now.world.node(S1).process.config().rules;
    let takes_maximum = is_counter(now)
        && replication(now) != Replication::Operation
        && !rules.lacks(DisabledRule::SumForMax);

    match (merge.is_duplicate, before == after) {
        (true, true) if is_counter(now) && replication(now) == Replication::Operation => format!(
            "A duplicate message reaches {device}, which has already applied that operation. It discards the duplicate and still reads {after}."
        ),
        (true, true) => format!(
            "A duplicate message reaches {device}. Merging it changes nothing, so {device} still reads {after}."
        ),
        (true, false) => {
            format!("A duplicate message reaches {device} and counts again, so {device} now reads {after}.")
        }
        (false, _) if takes_maximum => format!(
            "{} receives a peer’s state, compares the stacks one by one, and keeps the taller of each pair. It now reads {after}.",
            capital(device)
        ),
        (false, _) if is_counter(now) && replication(now) != Replication::Operation => {
            format!("{} adds the stacks that it received to its own, and reads {after}.", capital(device))
        }
        (false, _) => format!("{} merges the message into its own state and reads {after}.", capital(device)),
    }
}

/// The guided run in which devices count likes while the network duplicates messages. Each device has a different
/// number of likes, so that their stacks are easy to distinguish.
const LIKES: ScenarioOf<Crdt> = Scenario {
    id: "likes",
    title: "Counting likes when messages arrive twice",
    questions: &[Question {
        id: "count-once",
        text: "Each device stores every device’s stack of likes, and a merge keeps the taller copy of each. If every message arrives twice, what is the result?",
        choices: AFTER_DUPLICATES,
        judge: |now, _, _| judge_duplicates(now),
    }],
    answer: "A counter has one entry per replica, and a merge takes the maximum of each entry. Merging the same state again changes nothing, so a duplicate, late, or reordered message does no harm.",
    now_try: "Turn off “Merge by maximum”, so that a merge adds the stacks. Does each like still count once?",
    cues: &[
        Cue {
            when: started,
            act: |now| {
                let mut requests = one_update_each(now);
                if is_counter(now) {
                    for id in [S1, S1, S2] {
                        requests.push(request(now, id, Update::Increment));
                    }
                }
                requests
            },
            say: |now| match (is_counter(now), replication(now)) {
                (true, Replication::State | Replication::Delta) => {
                    let rest = match now.world.ids().count() {
                        2 => " and two on the phone",
                        3 => ", two on the phone, and one on the tablet",
                        _ => ", two on the phone, and one on each of the rest",
                    };
                    format!("Each device counts its own likes: three on the laptop{rest}.")
                }
                _ => "Each device accepts updates without any coordination.".to_owned(),
            },
        },
        Cue {
            when: has_messages_in_flight,
            act: nothing,
            say: |now| {
                let Some(flight) = now.world.flights().first() else { return String::new() };
                let what = match replication(now) {
                    Replication::State => "a copy of its state",
                    Replication::Delta => "its changes",
                    Replication::Operation => "each update",
                };
                let copies =
                    if now.ghost.traffic().copies > 0 { ", and the network delivers duplicates" } else { "" };
                format!("{} sends {what} to its peers{copies}.", capital(words::device(flight.from)))
            },
        },
        Cue { when: has_instructive_merge, act: nothing, say: latest_merge },
        Cue {
            when: |now| {
                has_spread(now) || now.ghost.trace.merge.as_ref().is_some_and(|merge| merge.is_duplicate)
            },
            act: nothing,
            say: |now| if has_spread(now) { String::new() } else { latest_merge(now) },
        },
        Cue {
            when: has_spread,
            act: nothing,
            say: |now| format!("{}. Every update has reached every device.", all_read(now)),
        },
    ],
    ..DUPLICATES
};

const DUPLICATES: ScenarioOf<Crdt> = Scenario {
    id: "duplicates",
    title: "Every message arrives twice",
    questions: &[Question {
        id: "twice",
        text: "Each replica accepts one update, and the network delivers every message twice. What is the result after the replicas sync?",
        choices: AFTER_DUPLICATES,
        judge: |now, _, _| judge_duplicates(now),
    }],
    answer: "The replicas agree, and no update counts twice. A counter has one entry per replica, and a merge takes the maximum of each entry, so a duplicate, late or reordered message does no harm. This idempotence makes at-least-once delivery safe. Operations such as an increment are not idempotent, so operation-based replication must discard duplicates.",
    now_try: "Turn off “Merge by maximum”, so that a merge adds the entries. Does each update still count once?",
    options: &[Options::duplication.is(100)],
    requires: &[],
    opening: started,
    cues: &[
        Cue {
            when: started,
            act: one_update_each,
            say: |now| {
                let suffix = match replication(now) {
                    Replication::Operation => " and immediately sends it to the others",
                    Replication::State | Replication::Delta => {
                        ". None of them has seen the others’ updates yet"
                    }
                };
                format!("Each replica accepts one update without coordination{suffix}.")
            },
        },
        Cue {
            when: has_messages_in_flight,
            act: nothing,
            say: |now| {
                let first = now.world.ids().find_map(|id| describe_sending(now, id)).unwrap_or_default();
                format!("{first}. The receiver merges the update into its own state, entry by entry.")
            },
        },
        Cue {
            when: |now| has_synced(now, usize::from(now.world.roster().servers)),
            act: nothing,
            say: |now| {
                let traffic = now.ghost.traffic();
                let updates = now.ghost.records().len();
                format!(
                    "{}. To sync {updates} updates, the replicas sent {} messages, and the network duplicated {}.",
                    all_read(now),
                    traffic.messages,
                    traffic.copies
                )
            },
        },
    ],
};

/// Narration for the latest merge, if it brought the removal and the addition together.
fn deciding_merge(now: &NowOf<'_, Crdt>) -> Option<String> {
    let merge = now.ghost.trace.merge.as_ref()?;
    let conflict = merge.conflict.as_ref()?;
    let rules = now.world.node(S1).process.config().rules;
    if conflict.missing_rule(rules, replication(now)).is_some() {
        return Some(latest_merge(now));
    }

    let outcome = conflict.describe(rules.kind, &merge.after.value(rules.kind));
    Some(format!("The removal and the addition meet on {}. {outcome}.", words::device(merge.replica)))
}

const ADD_AND_REMOVE: ScenarioOf<Crdt> = Scenario {
    id: "add-and-remove",
    title: "A concurrent add and remove",
    questions: &[Question {
        id: "added-and-removed",
        text: "Every replica has milk in the cart. The laptop removes the milk while the phone adds it again. Is milk in the cart after the replicas sync?",
        choices: Choices::Answers(&["Yes", "No"]),
        judge: |now, _, _| {
            let has_milk = matches!(now.world.node(S1).process.value(), Value::Elements(elements) if elements.contains(&A));
            if !all_agree(now) {
                return Judgement { right: None, because: format!("{}.", all_read(now)) };
            }

            let reason = match kind(now) {
                Kind::TwoPhaseSet => "In a 2P-Set, a removed item can never be added again",
                Kind::LwwSet => "The later timestamp wins, and the replica ID breaks a tie",
                _ if has_milk => {
                    "The laptop removed only the tag that it had seen, so the addition on the phone survives"
                }
                _ => "The removal deleted all of the milk’s tags",
            };
            Judgement::answer(usize::from(!has_milk), format!("{}. {reason}.", all_read(now)))
        },
    }],
    answer: "In an observed-remove set (OR-Set), the addition wins. A removal deletes only the tags that its replica has seen, and the addition on the phone has a new tag. Some applications need the removal to win instead; what matters is that all replicas apply the same rule.",
    now_try: "Set “Data type” to “2P-Set”, which has no tags. Is milk still in the cart after the devices sync?",
    options: &[Options::kind.named("or-set")],
    requires: &[Options::kind.named("2p-set"), Options::kind.named("lww-set"), Options::kind.named("or-set")],
    opening: |now| has_synced(now, 1),
    cues: &[
        Cue { when: started, act: |now| vec![request(now, S1, Update::Add(A))], say: |_| String::new() },
        Cue {
            when: |now| has_synced(now, 1),
            act: |now| vec![request(now, S1, Update::Remove(A)), request(now, S2, Update::Add(A))],
            say: |now| {
                let mut narration =
                    "The laptop removes the milk. Concurrently, the phone adds milk again without having seen the removal."
                        .to_owned();
                for id in [S1, S2] {
                    if let Some(operation) = describe_sending(now, id) {
                        narration.push_str(&format!(" {operation}."));
                    }
                }
                narration
            },
        },
        Cue {
            when: has_messages_in_flight,
            act: nothing,
            say: |now| {
                let metadata = match kind(now) {
                    Kind::TwoPhaseSet => {
                        "Each replica stores the items that were added and a tombstone for each removal."
                    }
                    Kind::LwwSet => {
                        "Each replica stores a timestamp for the latest addition and removal of an item."
                    }
                    _ if now.world.node(S1).process.config().rules.lacks(DisabledRule::NoTags) => {
                        "Both additions carry the same tag, which the laptop has removed."
                    }
                    _ => {
                        "The laptop removed the tag that it had seen, and the phone’s addition replaced that tag with a new one."
                    }
                };
                format!("{metadata} A merge compares this metadata, not just the items.")
            },
        },
        Cue {
            when: |now| deciding_merge(now).is_some() || has_synced(now, 3),
            act: nothing,
            say: |now| deciding_merge(now).unwrap_or_default(),
        },
        Cue {
            when: |now| has_synced(now, 3),
            act: nothing,
            say: |now| format!("{}. Every replica has seen both updates.", all_read(now)),
        },
    ],
};

/// How far a fast clock is ahead, in milliseconds.
pub(super) const FAST_SKEW: i32 = 2_000;

const SKEWED_CLOCK: ScenarioOf<Crdt> = Scenario {
    id: "skewed-clock",
    title: "A clock that is two seconds fast",
    questions: &[Question {
        id: "fast-clock",
        text: "The laptop’s clock is two seconds fast. The laptop sets the address to 12 Old Street. After that write has synced, the phone changes the address to 7 New Road. Which address do the replicas keep?",
        choices: Choices::Answers(&["12 Old Street", "7 New Road", "Both"]),
        judge: |now, _, _| {
            let value = now.world.node(S1).process.value();
            let has = |element| matches!(&value, Value::Elements(elements) if elements.contains(&element));
            match (has(A), has(B)) {
                (true, true) => {
                    Judgement::answer(2, "Neither write replaces the other, so the register keeps both.")
                }
                (true, false) => Judgement::answer(
                    0,
                    "The phone wrote later, but its write has the earlier timestamp, so it was discarded. All replicas keep 12 Old Street.",
                ),
                _ => Judgement::answer(
                    1,
                    "The phone had seen the old address, so the new address replaces it.",
                ),
            }
        },
    }],
    answer: "A last-writer-wins (LWW) register keeps the write with the higher timestamp. With clock skew, that can be the older write, and the newer one is silently lost. Version vectors would keep it.",
    now_try: "Turn on “Causal timestamps”, so that a new timestamp exceeds all known ones. Which address wins now?",
    options: &[Options::kind.named("lww-register"), Options::causal_stamps.off()],
    requires: &[Options::kind.named("lww-register"), Options::kind.named("mv-register")],
    opening: |now| now.cues_given() > 0,
    cues: &[
        Cue { when: started, act: |_| vec![Intervention::Skew(S1, FAST_SKEW)], say: |_| String::new() },
        Cue {
            when: started,
            act: |now| vec![request(now, S1, Update::Write(A))],
            say: |now| {
                let stamp = match kind(now) {
                    Kind::MvRegister => "gives the write a unique tag instead of a timestamp",
                    _ => "takes the timestamp from its own clock, which is two seconds fast",
                };
                format!("The laptop writes 12 Old Street and {stamp}.")
            },
        },
        Cue {
            when: |now| has_synced(now, 1),
            act: |now| vec![request(now, S2, Update::Write(B))],
            say: |now| {
                format!(
                    "Every replica has the first address. Now the phone writes 7 New Road. When it reads the address back, it gets {}.",
                    reads(now, S2)
                )
            },
        },
        Cue {
            when: |now| has_synced(now, 2),
            act: nothing,
            say: |now| format!("{} after a full round of syncing.", all_read(now)),
        },
    ],
};

/// The number of elements that the set holds at the start of the guided run about message sizes.
const INITIAL_ELEMENTS: u32 = 6;

const BYTES: ScenarioOf<Crdt> = Scenario {
    id: "bytes",
    title: "The size of a sync message",
    questions: &[Question {
        id: "how-much-is-sent",
        text: "Every replica has the same six items, and the phone adds a seventh. What does the phone send to the other replicas?",
        choices: Choices::Answers(&["All seven items", "Only the new item"]),
        judge: |now, _, _| {
            let traffic = now.ghost.traffic();
            match replication(now) {
                Replication::State => Judgement::answer(
                    0,
                    format!(
                        "State-based replication sends the full state in every round, which has taken {} bytes so far.",
                        traffic.bytes
                    ),
                ),
                Replication::Delta | Replication::Operation => Judgement::answer(
                    1,
                    format!(
                        "The replicas sent {} bytes in total. Sending the full state in every round would have taken {} bytes.",
                        traffic.bytes, traffic.bytes_as_states
                    ),
                ),
            }
        },
    }],
    answer: "A delta contains only the changes that its receiver has not acknowledged, so its size depends on the update rather than on the whole set. A replica that is up to date receives nothing. Deltas pay off when the state is large: for a set with one item, a delta and its acknowledgment are larger than the full state.",
    now_try: "Set “Replication” to “State-based”. What does the phone send now to share one new item?",
    options: &[Options::kind.named("g-set"), Options::replication.named("delta")],
    requires: &[
        Options::kind.named("g-set"),
        Options::kind.named("2p-set"),
        Options::kind.named("lww-set"),
        Options::kind.named("or-set"),
    ],
    opening: |now| settled(now, 6),
    cues: &[
        Cue {
            when: started,
            act: |_| (1..=INITIAL_ELEMENTS).map(|element| add(S1, element)).collect(),
            say: |_| String::new(),
        },
        Cue {
            when: |now| settled(now, 6),
            act: |_| vec![add(S2, INITIAL_ELEMENTS + 1)],
            say: |now| {
                let rest = match replication(now) {
                    Replication::State => "resends them in every round",
                    Replication::Delta | Replication::Operation => "has acknowledged them",
                };
                format!("Every replica has the six items and {rest}. Now the phone adds soap.")
            },
        },
        Cue {
            when: |now| describe_sending(now, S2).is_some(),
            act: nothing,
            say: |now| {
                let state_bytes = Message::State(now.world.node(S2).process.payload().clone()).bytes();
                let what = match replication(now) {
                    Replication::State => "Only the soap is new".to_owned(),
                    Replication::Delta | Replication::Operation => {
                        format!("The full state would take {state_bytes} bytes")
                    }
                };
                format!("{}. {what}.", describe_sending(now, S2).unwrap_or_default())
            },
        },
        Cue {
            when: |now| settled(now, 7),
            act: nothing,
            say: |now| {
                let rest = match replication(now) {
                    Replication::State => "and every further round resends all seven items".to_owned(),
                    Replication::Delta | Replication::Operation => format!(
                        "including acknowledgments. Sending the full state in every round would have taken {} bytes",
                        now.ghost.traffic().bytes_as_states
                    ),
                };
                format!("Every replica has seven items. The replicas sent {}, {rest}.", sent(now))
            },
        },
    ],
};
