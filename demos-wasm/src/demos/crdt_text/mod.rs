//! A text that several people edit at once, each on a replica of their own: two algorithms, one broadcast.
//!
//! An editor's keys become operations: *insert this character after that one*, *delete that one*, *undo that operation*. Every
//! replica applies all of them, in whatever order its network allows, and all end up with the same text. That much is convergence, and both algorithms
//! here have it. They differ in what becomes of two runs typed at the same place at the same time: RGA may shuffle them
//! ("Interleaving anomalies in collaborative text editors", Kleppmann et al., PaPoC 2019), Fugue does not.
//!
//! An undo is an operation on an operation. A character shows while its insertion is in force and no deletion of it is, so one that
//! comes back is the one that went, and two who undo one thing at the same time undo it once (Weiss, Urso, Molli, "Logoot-Undo",
//! IEEE TPDS 21(8), 2010; Yu, Elvinger, Ignat, OPODIS 2019).
//!
//! The chapters, in reading order:
//!
//! * [`document`]: characters, operations, tombstones; both orders, side by side.
//! * [`fugue`] and [`rga`]: where a new character goes.
//! * [`replica`]: the protocol, a [`Process`](crate::sim::Process) over [`crate::demos::crdt::broadcast`].
//! * [`edit`]: from what stands in a text box to keys, and keys as numbers in links.
//! * [`safety`]: what must hold after every step.
//! * `scene` and [`tree`]: the picture; [`words`]: operations in words; `scenarios`: the guided runs; [`figure`]: the demo.
//!
//! # What this leaves out
//!
//! * FugueMax, which also orders children on the right by what followed them when they were typed. It is maximally
//!   non-interleaving; Fugue falls short of that where three or more replicas type at one place.
//! * Blocks. Real libraries keep a run of characters as one item and find places by a balanced tree; here every character
//!   stands by itself and every search is linear.
//! * Collecting tombstones, which needs to know that no replica will insert beside them any more.
//! * Formatting and moving.
//! * Undoing what others did. The operations allow it; the editors undo only what was done in them. Of an undo and a concurrent undo
//!   with its redo, the redo would win, because the longer undo length does.
//! * RGA's timestamps are Lamport's clock and the replica's number. Roh et al. sum a vector clock and break ties by session and
//!   site; both are total orders that agree with happened-before, and nothing else about them matters.

pub mod document;
pub mod edit;
pub mod figure;
pub mod fugue;
pub mod replica;
pub mod rga;
pub mod safety;
pub mod scenarios;
mod scene;
pub mod tie;
pub mod tree;
pub mod words;

#[cfg(test)]
mod tests;

pub use document::{Algorithm, Document, Edit, Element, Insertion, Side};
pub use replica::{Config, Key, LETTERS_MAX, Message, Replica, Stroke};
