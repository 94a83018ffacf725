//! Delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002), as a resumable cursor.
//!
//! A [`Reducer`] only proposes which items to remove from a list. Its caller owns the list and tests each proposal, so a test can
//! be spread over many calls.

use std::ops::Range;

/// The items to leave out of a list.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Removal {
    /// Consecutive items.
    Chunk(Range<usize>),
    /// Two items, in ascending order. Some are removable only together, such as the timeouts of two candidates that overtake each
    /// other in turn.
    Pair(usize, usize),
}

impl Removal {
    /// Returns the items that remain.
    pub fn apply<T: Clone>(&self, items: &[T]) -> Vec<T> {
        let is_removed = |index: usize| match self {
            Self::Chunk(range) => range.contains(&index),
            Self::Pair(first, second) => index == *first || index == *second,
        };
        items
            .iter()
            .enumerate()
            .filter(|(index, _)| !is_removed(*index))
            .map(|(_, item)| item.clone())
            .collect()
    }

    /// Like [`Removal::apply`], but counts from the last item. Removing a late fault disturbs less of a timed run.
    pub(super) fn apply_from_end<T: Clone>(&self, items: &[T]) -> Vec<T> {
        let reversed: Vec<&T> = items.iter().rev().collect();
        self.apply(&reversed).into_iter().rev().cloned().collect()
    }
}

#[derive(Debug, Clone, Copy)]
enum Cursor {
    Chunk { start: usize, length: usize, has_removed: bool },
    Pair { first: usize, second: usize },
    Done,
}

/// Proposes chunks of decreasing length, then single items until none is removable, and then pairs.
#[derive(Debug, Clone)]
pub struct Reducer {
    cursor: Cursor,
    count: usize,
    pairs_up_to: usize,
}

impl Reducer {
    /// Starts on a list of `count` items. Pairs take quadratic time, so they are tried only in a list of at most `pairs_up_to` items.
    pub fn new(count: usize, pairs_up_to: usize) -> Self {
        let cursor = Cursor::Chunk { start: 0, length: count.div_ceil(2), has_removed: false };
        Self { cursor, count, pairs_up_to }.normalized()
    }

    /// The removal to test next, or `None` if nothing more can be removed.
    pub fn removal(&self) -> Option<Removal> {
        match self.cursor {
            Cursor::Chunk { start, length, .. } => {
                Some(Removal::Chunk(start..self.count.min(start + length)))
            }
            Cursor::Pair { first, second } => Some(Removal::Pair(first, second)),
            Cursor::Done => None,
        }
    }

    /// Records that the list still fails after the proposed removal, and now has `count` items.
    pub fn accept(&mut self, count: usize) {
        *self = match self.cursor {
            Cursor::Chunk { start, length, .. } => {
                Self { cursor: Cursor::Chunk { start, length, has_removed: true }, count, ..*self }
                    .normalized()
            }
            Cursor::Pair { .. } | Cursor::Done => Self::new(count, self.pairs_up_to),
        };
    }

    /// Records that the failure needs the items of the proposed removal.
    pub fn reject(&mut self) {
        let cursor = match self.cursor {
            Cursor::Chunk { start, length, has_removed } => {
                Cursor::Chunk { start: start + length, length, has_removed }
            }
            Cursor::Pair { first, second } => Cursor::Pair { first, second: second + 1 },
            Cursor::Done => Cursor::Done,
        };
        *self = Self { cursor, ..*self }.normalized();
    }

    /// Moves a cursor that has passed the end of the list to the start of the next pass.
    fn normalized(mut self) -> Self {
        loop {
            self.cursor = match self.cursor {
                Cursor::Chunk { length: 0, .. } if self.count > self.pairs_up_to => Cursor::Done,
                Cursor::Chunk { length: 0, .. } => Cursor::Pair { first: 0, second: 1 },
                Cursor::Chunk { start, length, has_removed } if start >= self.count => {
                    // Removing one item can make an earlier one removable.
                    let length = if length == 1 && has_removed { 1 } else { length / 2 };
                    Cursor::Chunk { start: 0, length, has_removed: false }
                }
                Cursor::Pair { first, .. } if first + 1 >= self.count => Cursor::Done,
                Cursor::Pair { first, second } if second >= self.count => {
                    Cursor::Pair { first: first + 1, second: first + 2 }
                }
                _ => return self,
            };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reduce(count: usize, pairs_up_to: usize, fails: impl Fn(&[usize]) -> bool) -> Vec<usize> {
        let mut items: Vec<usize> = (0..count).collect();
        let mut reducer = Reducer::new(count, pairs_up_to);
        while let Some(removal) = reducer.removal() {
            let candidate = removal.apply(&items);
            assert!(candidate.len() < items.len(), "{removal:?} removes nothing from {items:?}");
            if fails(&candidate) {
                items = candidate;
                reducer.accept(items.len());
            } else {
                reducer.reject();
            }
        }
        items
    }

    #[test]
    fn only_the_items_that_cause_the_failure_remain() {
        assert_eq!(reduce(100, 0, |items| [3, 41, 99].iter().all(|item| items.contains(item))), [3, 41, 99]);
        assert_eq!(reduce(7, 7, |_| true), []);
        assert_eq!(reduce(0, 7, |_| true), []);
    }

    #[test]
    fn a_removal_can_count_from_the_end() {
        assert_eq!(Removal::Chunk(1..3).apply_from_end(&[1, 2, 3, 4, 5]), [1, 2, 5]);
    }

    #[test]
    fn removing_an_item_makes_an_earlier_one_removable() {
        let fails = |items: &[usize]| items.contains(&1) && (items.contains(&0) || !items.contains(&2));
        assert_eq!(reduce(3, 0, fails), [1]);
    }

    #[test]
    fn items_that_cancel_each_other_are_removed_as_a_pair_if_the_list_is_short_enough() {
        let fails = |items: &[usize]| items.contains(&1) && items.contains(&0) == items.contains(&2);
        assert_eq!(reduce(3, 3, fails), [1]);
        assert_eq!(reduce(3, 2, fails), [0, 1, 2]);
    }
}
