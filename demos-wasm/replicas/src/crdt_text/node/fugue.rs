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
    let has_right_child = order.iter().any(|element| is_child(element, left, Side::Right));
    match order.get(next) {
        Some(next) if has_right_child => (Some(next.id), Side::Left),
        Some(_) | None => (left, Side::Right),
    }
}

/// The index at which to insert a new character in the tree's order. The character's parent must be present.
pub(crate) fn place(order: &[Element], new: &Element) -> usize {
    let parent = new.inserted.parent;
    let side = new.inserted.side;

    // Siblings are ordered by ID, so the character goes before the subtree of the first one with a higher ID.
    let is_later_sibling = |element: &Element| is_child(element, parent, side) && element.id > new.id;
    if let Some(sibling) = order.iter().position(is_later_sibling) {
        return subtree_start(order, sibling);
    }

    // Otherwise, it is the last child on its side.
    let Some(parent_index) = parent.and_then(|parent| find(order, parent)) else {
        // The parent is the root, which has only right children.
        return order.len();
    };
    match side {
        Side::Left => parent_index,
        Side::Right => subtree_end(order, parent_index) + 1,
    }
}

fn is_child(element: &Element, parent: Option<Dot>, side: Side) -> bool {
    element.inserted.parent == parent && element.inserted.side == side
}

/// The index of the first character in a node's subtree.
fn subtree_start(order: &[Element], mut node: usize) -> usize {
    while let Some(child) =
        order.iter().position(|element| is_child(element, Some(order[node].id), Side::Left))
    {
        node = child;
    }
    node
}

/// The index of the last character in a node's subtree.
fn subtree_end(order: &[Element], mut node: usize) -> usize {
    while let Some(child) =
        order.iter().rposition(|element| is_child(element, Some(order[node].id), Side::Right))
    {
        node = child;
    }
    node
}
