//! A text document that holds every character ever typed, in both Fugue order and RGA order.

use super::{fugue, rga};
use crate::crdt::node::context::Dot;

/// The algorithm that orders the characters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Algorithm {
    /// Fugue, which keeps concurrently typed words intact. See [`fugue`].
    Fugue,
    /// RGA, the replicated growable array, which can interleave words that are typed backward. See [`rga`].
    Rga,
}

/// The side of its parent that a character is on in Fugue's tree.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Side {
    /// The character is a left child, so it precedes its parent in the text.
    Left,
    /// The character is a right child, so it follows its parent in the text.
    Right,
}

/// The content of an insertion, apart from the dot that becomes the character's ID. It holds the data for both Fugue
/// and RGA, so either algorithm can order the same operations.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Insertion {
    /// The inserted character.
    pub letter: char,
    /// The Lamport time: one more than the largest time of any character that the replica knew, starting at 1 (Lamport
    /// 1978). Together with the replica ID, this is RGA's timestamp.
    pub time: u32,
    /// The *left origin*, which is the visible character before the caret. `None` at the start of the text.
    pub left: Option<Dot>,
    /// The character's parent in Fugue's tree, which is the left origin or the next character after it. `None` if the
    /// parent is the tree's root.
    pub parent: Option<Dot>,
    /// The side of the parent that the character is on.
    pub side: Side,
}

/// The change that an operation makes to a document: an insertion, a deletion, or an undo.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Edit {
    /// Inserts a character, whose ID is the operation's dot.
    Insert(Insertion),
    /// Deletes the character with this ID.
    Delete(Dot),
    /// Undoes or redoes an insertion or deletion.
    Undo {
        /// The ID of the insertion or deletion.
        operation: Dot,
        /// The operation's new *undo length*: 1 undoes it, 2 redoes it, and so on (Yu, Elvinger, Ignat, "A Generic Undo
        /// Support for State-Based CRDTs", OPODIS 2019). Two concurrent undos both have length 1, so one redo reverses
        /// both.
        length: u32,
    },
}

/// A character in the document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Element {
    /// The character's ID, which is the dot of its insertion.
    pub id: Dot,
    /// The inserted character, with the data that determines its position.
    pub inserted: Insertion,
    /// Whether the character is hidden, because its insertion is undone or a deletion of it is in effect. It remains as
    /// a *tombstone*, because other characters may be inserted next to it and it may be restored.
    pub is_deleted: bool,
}

/// An insertion or deletion that has been applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
struct Applied {
    operation: Dot,
    /// The character that was inserted or deleted.
    character: Dot,
    /// The highest undo length received for this operation, which counts its undos and redos. The operation is in
    /// effect while this is even.
    undo_length: u32,
}

/// All characters that a replica knows of, including deleted ones.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct Document {
    fugue: Vec<Element>,
    rga: Vec<Element>,
    /// All insertions and deletions, sorted by dot.
    applied: Vec<Applied>,
}

/// The index of a character in a list of elements.
pub(crate) fn find(elements: &[Element], id: Dot) -> Option<usize> {
    elements.iter().position(|element| element.id == id)
}

impl Document {
    /// All characters in order, including deleted ones.
    pub(crate) fn elements(&self, algorithm: Algorithm) -> &[Element] {
        match algorithm {
            Algorithm::Fugue => &self.fugue,
            Algorithm::Rga => &self.rga,
        }
    }

    /// The characters that are not deleted, in order.
    pub(crate) fn visible(&self, algorithm: Algorithm) -> impl Iterator<Item = &Element> {
        self.elements(algorithm).iter().filter(|element| !element.is_deleted)
    }

    /// The visible text.
    pub(crate) fn text(&self, algorithm: Algorithm) -> String {
        self.visible(algorithm).map(|element| element.inserted.letter).collect()
    }

    /// Creates the edit that inserts a character after `left`, or at the start, based on this document.
    pub(crate) fn insert_after(&self, left: Option<Dot>, letter: char) -> Edit {
        let (parent, side) = fugue::parent(&self.fugue, left);
        let latest = self.rga.iter().map(|element| element.inserted.time).max();
        Edit::Insert(Insertion { letter, time: latest.unwrap_or(0) + 1, left, parent, side })
    }

    /// Creates the edit that undoes an insertion or deletion, or redoes it if it is already undone.
    pub(crate) fn undo(&self, operation: Dot) -> Edit {
        let length = self.place(operation).map_or(0, |place| self.applied[place].undo_length);
        Edit::Undo { operation, length: length + 1 }
    }

    /// The character that an insertion or deletion affects, or `None` if the operation is unknown.
    pub(crate) fn character(&self, operation: Dot) -> Option<&Element> {
        let character = self.applied[self.place(operation).ok()?].character;
        self.fugue.iter().find(|element| element.id == character)
    }

    /// The index of an insertion or deletion among the applied operations, or the index at which it would be inserted.
    fn place(&self, operation: Dot) -> Result<usize, usize> {
        self.applied.binary_search_by_key(&operation, |applied| applied.operation)
    }

    /// Applies an operation. Operations must be applied exactly once and in causal order, which
    /// [`crate::crdt::node::broadcast`] guarantees.
    pub(crate) fn apply(&mut self, dot: Dot, edit: &Edit) {
        let (operation, character, undo_length) = match *edit {
            Edit::Insert(inserted) => {
                let element = Element { id: dot, inserted, is_deleted: false };
                self.fugue.insert(fugue::place(&self.fugue, &element), element);
                self.rga.insert(rga::place(&self.rga, &element), element);
                (dot, dot, 0)
            }
            Edit::Delete(character) => (dot, character, 0),
            Edit::Undo { operation, length } => {
                let Some(undone) = self.character(operation) else { return };
                (operation, undone.id, length)
            }
        };

        match self.place(operation) {
            Ok(index) => self.applied[index].undo_length = self.applied[index].undo_length.max(undo_length),
            Err(index) => self.applied.insert(index, Applied { operation, character, undo_length }),
        }

        // A character is visible while its insertion is in effect and none of its deletions is.
        let hides = |applied: &Applied| {
            let is_in_effect = applied.undo_length.is_multiple_of(2);
            let is_insertion = applied.operation == character;
            if is_insertion { !is_in_effect } else { is_in_effect }
        };
        let is_deleted = self.applied.iter().any(|applied| applied.character == character && hides(applied));

        for elements in [&mut self.fugue, &mut self.rga] {
            if let Some(index) = find(elements, character) {
                elements[index].is_deleted = is_deleted;
            }
        }
    }
}
