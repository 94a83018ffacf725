//! An independent computation of the text from the set of all operations. The order comes from traversing the trees in
//! the papers, and undone or deleted characters are determined from each operation's causal past.

use super::{BOTH, Context, Dot, Operation, ReplicaGroup};
use crate::crdt_text::node::document::{Algorithm, Edit, Insertion, Side};
use demos_engine::conformance::cases;

/// A character's ID and insertion.
pub(super) type Typed = (Dot, Insertion);

pub(super) fn typed(operations: &[Operation<Edit>]) -> Vec<Typed> {
    let insertion = |edit: &Edit| match edit {
        Edit::Insert(insertion) => Some(*insertion),
        Edit::Delete(_) | Edit::Undo { .. } => None,
    };
    operations.iter().filter_map(|operation| Some((operation.dot, insertion(&operation.body)?))).collect()
}

/// Computes the expected text of a replica that has seen exactly the operations in `known`.
pub(super) fn text(operations: &[Operation<Edit>], known: &Context, algorithm: Algorithm) -> String {
    let known: Vec<_> = operations.iter().filter(|it| known.contains(it.dot)).cloned().collect();
    let all = typed(&known);
    let mut order = Vec::new();
    match algorithm {
        Algorithm::Fugue => fugue(&all, None, &mut order),
        Algorithm::Rga => rga(&all, None, &mut order),
    }
    let deletions = |id: Dot| known.iter().filter(move |it| it.body == Edit::Delete(id));
    order.retain(|id| is_in_force(&known, *id) && !deletions(*id).any(|it| is_in_force(&known, it.dot)));
    order.iter().map(|id| all.iter().find(|(typed, _)| typed == id).unwrap().1.letter).collect()
}

/// Whether an operation is in effect after all undos and redos. Each undo or redo reverses the latest undo or redo in
/// its causal past. Concurrent reversals of the same operation count only once.
fn is_in_force(known: &[Operation<Edit>], of: Dot) -> bool {
    fn answers(known: &[Operation<Edit>], of: Dot, past: &Context) -> usize {
        let is_undo =
            |it: &&Operation<Edit>| matches!(it.body, Edit::Undo { operation, .. } if operation == of);
        let undos = known.iter().filter(is_undo).filter(|it| past.contains(it.dot));
        undos.map(|it| 1 + answers(known, of, &it.past)).max().unwrap_or(0)
    }
    let mut all = Context::default();
    known.iter().for_each(|it| all.insert(it.dot));
    answers(known, of, &all).is_multiple_of(2)
}

/// Visits the left children by ID, then the node, then the right children by ID.
fn fugue(all: &[Typed], node: Option<Dot>, order: &mut Vec<Dot>) {
    let children = |side: Side| {
        let mut children: Vec<Dot> =
            all.iter().filter(|(_, it)| it.parent == node && it.side == side).map(|(id, _)| *id).collect();
        children.sort();
        children
    };
    for child in children(Side::Left) {
        fugue(all, Some(child), order);
    }
    order.extend(node);
    for child in children(Side::Right) {
        fugue(all, Some(child), order);
    }
}

/// Visits the node, then its children, newest first.
fn rga(all: &[Typed], node: Option<Dot>, order: &mut Vec<Dot>) {
    order.extend(node);
    let mut children: Vec<&Typed> = all.iter().filter(|(_, it)| it.left == node).collect();
    children.sort_by_key(|(id, it)| std::cmp::Reverse((it.time, id.replica)));
    for (child, _) in children {
        rga(all, Some(*child), order);
    }
}

#[test]
fn both_orders_match_the_trees_in_the_papers_under_any_undo() {
    for algorithm in BOTH {
        for seed in 0..cases(2_000, 20_000) {
            let mut company = ReplicaGroup::at_random(seed, 3, algorithm, 30);
            company.meet();
            let all = typed(&company.operations);
            for (shown, walk) in
                [(Algorithm::Fugue, fugue as fn(&[Typed], Option<Dot>, &mut Vec<Dot>)), (Algorithm::Rga, rga)]
            {
                let mut expected = Vec::new();
                walk(&all, None, &mut expected);
                for document in &company.documents {
                    let order: Vec<Dot> = document.elements(shown).iter().map(|it| it.id).collect();
                    assert_eq!(order, expected, "{shown:?} while editing {algorithm:?}, seed {seed}");
                }
            }
            let shown = text(&company.operations, &company.applied[0], algorithm);
            assert_eq!(company.text(0), shown, "{algorithm:?}, seed {seed}");
        }
    }
}

#[test]
fn a_character_appears_where_it_was_typed() {
    for algorithm in BOTH {
        for seed in 0..cases(400, 2_000) {
            let mut company = ReplicaGroup::at_random(seed, 3, algorithm, 20);
            for (who, at) in [(0, 0), (1, usize::MAX), (2, 3)] {
                let before = company.text(who);
                let at = at.min(before.chars().count());
                company.type_at(who, at, '!');
                let mut expected: Vec<char> = before.chars().collect();
                expected.insert(at, '!');
                assert_eq!(company.text(who), expected.into_iter().collect::<String>());
            }
        }
    }
}
