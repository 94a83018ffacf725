//! Fugue, a tree in which each character is a left or right child of another (Weidner and Kleppmann, "The Art of the
//! Fugue: Minimizing Interleaving in Collaborative Text Editing", arXiv 2305.00583, 2023, algorithm 1).
//!
//! The text is an in-order traversal: a node's left children, then the node, then its right children. Siblings on the
//! same side are ordered by ID. Typing forward makes each character a right child of the previous one, and typing
//! backward makes it a left child. Either way, a run forms one subtree, so other runs can't interleave with it.

use super::document::{Element, Side, find};
use crate::crdt::node::context::Dot;

/// The parent and side for a character typed immediately after `left`. The new character becomes a right child of
/// `left` if `left` has no right children. Otherwise, it becomes a left child of the next character, which may be a
/// tombstone and has no left children.
pub(crate) fn parent(order: &[Element], left: Option<Dot>) -> (Option<Dot>, Side) {
    let next = left.map_or(0, |left| find(order, left).map_or(0, |place| place + 1));
    let is_taken = order.iter().any(|it| it.inserted.parent == left && it.inserted.side == Side::Right);
    match order.get(next) {
        Some(next) if is_taken => (Some(next.id), Side::Left),
        Some(_) | None => (left, Side::Right),
    }
}

/// The index at which to insert a new character in the tree's order. The character's parent must be present.
pub(crate) fn place(order: &[Element], new: &Element) -> usize {
    let parent = new.inserted.parent;
    let side = new.inserted.side;
    let is_later = |it: &Element| is_child(it, parent, side) && it.id > new.id;
    if let Some(sibling) = order.iter().position(is_later) {
        return first(order, sibling);
    }
    let Some(parent) = parent.and_then(|parent| find(order, parent)) else { return order.len() };
    match side {
        Side::Left => parent,
        Side::Right => last(order, parent) + 1,
    }
}

fn is_child(element: &Element, parent: Option<Dot>, side: Side) -> bool {
    element.inserted.parent == parent && element.inserted.side == side
}

/// The index of the first character in a node's subtree.
fn first(order: &[Element], mut node: usize) -> usize {
    while let Some(child) = order.iter().position(|it| is_child(it, Some(order[node].id), Side::Left)) {
        node = child;
    }
    node
}

/// The index of the last character in a node's subtree.
fn last(order: &[Element], mut node: usize) -> usize {
    while let Some(child) = order.iter().rposition(|it| is_child(it, Some(order[node].id), Side::Right)) {
        node = child;
    }
    node
}
