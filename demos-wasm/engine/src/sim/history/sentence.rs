//! Narration for steps that no node performs, such as changes to links and clocks.

use crate::sim::{Groups, Intervention, LinkFault, Links, MessageMark, NodeId, Roster};

/// The maximum number of nodes that are named on the larger side of a partition.
const NAMED_MAX: usize = 3;

/// Describes a change to the links or a clock, in a sentence that is the same for every protocol. `cuts` is the number
/// of consecutive cuts up to and including this step, `links` lists the links that those steps cut or restored in both directions,
/// and `lost` holds the messages lost as a result.
pub(super) fn network_sentence(
    what: Intervention,
    roster: Roster,
    network: &Links,
    (cuts, links): (usize, &[(NodeId, NodeId)]),
    lost: &[&MessageMark],
) -> String {
    let mut sentence = match what {
        Intervention::Cut(from, to) if cuts > 2 => format!("{cuts} links are cut, including {from} → {to}"),
        Intervention::Cut(from, to) => {
            link_change((from, to), links, roster, network, ["cut", "disconnected", "from"])
        }
        Intervention::Mend(from, to) => {
            // Links that other nodes regained at the same instant have been named already.
            let own = links.rsplit(|(node, _)| *node != to).next().unwrap_or_default();
            link_change((from, to), own, roster, network, ["restored", "reconnected", "to"])
        }
        Intervention::Trouble(from, to, fault) => match fault {
            LinkFault::Slow => format!("The latency of the link {from} → {to} changes"),
            LinkFault::Lossy => format!("The loss rate of the link {from} → {to} changes"),
            LinkFault::Duplicating => format!("The duplication rate of the link {from} → {to} changes"),
            LinkFault::Reordering => format!("Message ordering on the link {from} → {to} changes"),
        },
        Intervention::Heal => "The network heals".to_owned(),
        Intervention::Partition(groups) => format!("A network partition {}", separation(groups, roster)),
        Intervention::Pause(node) => format!("{node} pauses, so messages and timers must wait"),
        Intervention::Resume(node) => format!("{node} resumes and handles the waiting messages and timers"),
        Intervention::Duplicate(_) => "A message is duplicated".to_owned(),
        Intervention::Hold(None) => "Messages now wait for manual delivery".to_owned(),
        Intervention::Hold(Some(_)) => "A message is delayed".to_owned(),
        Intervention::Release(None) => "Messages are delivered automatically again".to_owned(),
        Intervention::Release(Some(_)) => "A delayed message is released".to_owned(),
        Intervention::Swap(..) => "Two messages in flight are reordered".to_owned(),
        Intervention::Rate(node, percent) => format!("{node}’s clock now runs at {percent}% speed"),
        Intervention::Skew(node, by) => {
            let direction = if by < 0 { "back" } else { "forward" };
            format!("{node}’s clock jumps {direction} by {} ms", by.unsigned_abs())
        }
        Intervention::Wipe(node) => format!("{node}’s disk is wiped"),
        Intervention::Flush(node) => format!("{node} syncs all writes to disk"),
        Intervention::TakeOver => "You take control of the run".to_owned(),
        Intervention::Crash(_)
        | Intervention::PowerFailure(_)
        | Intervention::Restart(_)
        | Intervention::Request(..)
        | Intervention::Hurry(..)
        | Intervention::Deliver(_)
        | Intervention::Drop(_) => "Something changes".to_owned(),
    };

    // A scene may hide routine traffic and retransmissions, so a count could contradict the picture.
    match lost.iter().filter(|mark| !mark.is_routine()).count() {
        0 => {}
        1 if lost.len() == 1 => sentence.push_str("; one message in flight is lost"),
        _ => sentence.push_str("; some messages in flight are lost"),
    }
    sentence.push('.');
    sentence
}

/// Names the links that have changed, or their node if it has no other working link.
fn link_change(
    (from, to): (NodeId, NodeId),
    links: &[(NodeId, NodeId)],
    roster: Roster,
    network: &Links,
    [of_links, of_node, preposition]: [&str; 3],
) -> String {
    let has_other_link =
        roster.ids().any(|id| id != to && !links.contains(&(to, id)) && network.get(to, id).up);
    // While the clock is paused, `links` may begin with those of another node.
    let own = links.iter().rev().take_while(|(a, _)| *a == to).count();
    let is_about_node = !has_other_link && (own == links.len() || own + 1 == roster.len());
    match links {
        [] => format!("The link {from} → {to} is {of_links}"),
        [_] if is_about_node => format!("{to} is {of_node} {preposition} {from}"),
        [(a, b)] => format!("The link {a}–{b} is {of_links}"),
        _ if is_about_node => {
            format!("{to} is {of_node}")
        }
        _ => {
            let names = links.iter().map(|(a, b)| format!("{a}–{b}")).collect();
            format!("The links {} are {of_links}", listed(names, "and"))
        }
    }
}

/// Says which nodes a partition separates, as the predicate of a sentence.
fn separation(groups: Groups, roster: Roster) -> String {
    let mut sides: Vec<Vec<String>> = Vec::new();
    for group in 0..Groups::COUNT {
        let members = roster.ids().filter(|id| groups.of(roster.position(*id)) == group);
        sides.push(members.map(|id| id.to_string()).collect());
    }
    sides.retain(|side| !side.is_empty());
    match sides.as_slice() {
        [] | [_] => "leaves all nodes in one group".to_owned(),
        [a, b] => {
            // The nodes that the reader isolates are in the second group, so it wins a tie.
            let (few, many) = if b.len() <= a.len() { (b, a) } else { (a, b) };
            let rest = if many.len() > NAMED_MAX {
                "the other nodes".to_owned()
            } else {
                listed(many.clone(), "and")
            };
            format!("separates {} from {rest}", listed(few.clone(), "and"))
        }
        _ => {
            let sides = sides.iter().map(|side| format!("({})", side.join(", "))).collect();
            format!("splits the nodes into {}", listed(sides, "and"))
        }
    }
}

/// Joins items as in a sentence: “a”, “a or b”, “a, b, or c”.
pub(crate) fn listed(mut items: Vec<String>, conjunction: &str) -> String {
    let last = items.pop().unwrap_or_default();
    match items.as_slice() {
        [] => last,
        [first] => format!("{first} {conjunction} {last}"),
        _ => format!("{}, {conjunction} {last}", items.join(", ")),
    }
}
