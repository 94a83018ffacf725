//! Visits and edits a tree. Each function takes a list of siblings, such as a page's body or a node's children.

use std::ops::Range;
use std::slice;

use super::{Kind, Node};

/// The start or the end of a node, as a start and an end tag would mark them.
#[derive(Clone, Copy)]
pub(crate) enum Step<'a> {
    Enter(&'a Node),
    Leave(&'a Node),
}

/// Enters and leaves each node, in document order.
pub(crate) fn walk(nodes: &[Node]) -> impl Iterator<Item = Step<'_>> {
    let mut siblings = nodes.iter();
    // Each open node, with the siblings after it.
    let mut open: Vec<(&Node, slice::Iter<'_, Node>)> = Vec::new();
    std::iter::from_fn(move || {
        if let Some(node) = siblings.next() {
            open.push((node, std::mem::replace(&mut siblings, node.children.iter())));
            return Some(Step::Enter(node));
        }
        let (node, following) = open.pop()?;
        siblings = following;
        Some(Step::Leave(node))
    })
}

/// The nodes and everything inside them, in document order.
pub(crate) fn descendants(nodes: &[Node]) -> impl Iterator<Item = &Node> {
    walk(nodes).filter_map(|step| if let Step::Enter(node) = step { Some(node) } else { None })
}

/// The text of some nodes and of everything inside them, without markup.
pub(crate) fn text<'a>(nodes: impl IntoIterator<Item = &'a Node>) -> String {
    nodes.into_iter().flat_map(Node::subtree).map(Node::own_text).collect()
}

/// Calls `change` with each node in document order, and then continues with the children that the node has by then.
pub(crate) fn edit(nodes: &mut [Node], change: &mut impl FnMut(&mut Node)) {
    for node in nodes {
        change(node);
        edit(&mut node.children, change);
    }
}

/// Removes and returns the first node that is wanted, at any depth.
pub(crate) fn remove_first(nodes: &mut Vec<Node>, is_wanted: &impl Fn(&Node) -> bool) -> Option<Node> {
    for index in 0..nodes.len() {
        if is_wanted(&nodes[index]) {
            return Some(nodes.remove(index));
        }
        if let Some(found) = remove_first(&mut nodes[index].children, is_wanted) {
            return Some(found);
        }
    }
    None
}

/// Makes each range of siblings the children of a new node. The ranges must be in order, and must not overlap.
pub(crate) fn group(nodes: &mut Vec<Node>, groups: Vec<(Range<usize>, Kind)>) {
    if groups.is_empty() {
        return;
    }

    let mut ungrouped = std::mem::take(nodes).into_iter();
    let mut position = 0;
    for (range, kind) in groups {
        nodes.extend(ungrouped.by_ref().take(range.start - position));
        nodes.push(kind.with(ungrouped.by_ref().take(range.len()).collect()));
        position = range.end;
    }
    nodes.extend(ungrouped);
}
