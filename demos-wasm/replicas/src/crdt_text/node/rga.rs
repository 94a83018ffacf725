//! RGA, the replicated growable array (Roh, Jeon, Kim, Lee, "Replicated abstract data types: Building blocks for
//! collaborative applications", JPDC 71(3), 2011), as a tree with timestamps (Attiya et al., "Specification and
//! Complexity of Collaborative Text Editing", PODC 2016).
//!
//! Each character is a child of the one that it was typed after, and siblings are ordered newest first. Timestamps are
//! consistent with happened-before, so all descendants of a character are newer than it. Skipping newer characters
//! therefore skips their whole subtrees.

use super::document::{Element, find};
use demos_engine::sim::NodeId;

/// A character's timestamp, which gives a total order that all replicas agree on (Lamport 1978).
fn stamp(element: &Element) -> (u32, NodeId) {
    (element.inserted.time, element.id.replica)
}

/// Returns the index at which to insert a new character: after the character that it was typed after, and after any
/// newer characters that immediately follow that one.
pub(crate) fn place(order: &[Element], new: &Element) -> usize {
    let after = new.inserted.left.and_then(|left| find(order, left));
    let mut place = after.map_or(0, |left| left + 1);
    while order.get(place).is_some_and(|other| stamp(other) > stamp(new)) {
        place += 1;
    }
    place
}
