//! Collaborative text editing with one replica per user, using two ordering algorithms over the same broadcast.
//!
//! Keystrokes become operations that insert a character after another, delete a character, or undo an operation. Every
//! replica applies all operations, in whatever order the network allows, and all converge on the same text under either
//! algorithm. The algorithms differ when two runs are typed concurrently at the same position: RGA may interleave them
//! ("Interleaving anomalies in collaborative text editors", Kleppmann et al., PaPoC 2019), but Fugue doesn't.
//!
//! An undo is an operation on another operation. A character is visible while its insertion is in effect and none of
//! its deletions is. A restored character therefore keeps its identity, and two concurrent undos of one operation count
//! as one (Weiss, Urso, Molli, "Logoot-Undo", IEEE TPDS 21(8), 2010; Yu, Elvinger, Ignat, OPODIS 2019).
//!
//! The modules, in reading order:
//!
//! 1. `node/` is the protocol:
//!    - [`document`](node::document): characters, operations and tombstones, in both orders.
//!    - [`fugue`](node::fugue) and [`rga`](node::rga): the position of a new character.
//!    - [`Replica`](node::Replica): a [`Process`](demos_engine::sim::Process) over [`crate::crdt::node::broadcast`], which explains its
//!      steps with [`words`](node::words).
//! 2. `ghost` has the invariants that are checked after every step.
//! 3. `demo` defines the demo. `requests` converts text box changes to keystrokes, and encodes them for links.
//! 4. `scene/` is the drawing, `beats` narrates free play, and [`scenarios`] has the guided runs and missions.
//!
//! # Not modeled
//!
//! - FugueMax, which also orders right children by the character that followed them when they were typed. It is
//!   maximally non-interleaving, which Fugue isn't when three or more replicas type at one position.
//! - Blocks. Real libraries store a run of characters as one item and find positions with a balanced tree. Here, each
//!   character is stored separately and every search is linear.
//! - Garbage collection of tombstones, which requires knowing that no replica will insert next to them.
//! - Formatting and moving text.
//! - Undoing other users' edits. The operations allow it, but each editor undoes only its own edits. If one replica
//!   undid an operation while another undid and redid it, the redo would win because it has the larger undo length.
//! - The original RGA timestamps. This implementation uses a Lamport clock and the replica's number, while Roh et al.
//!   sum a vector clock and break ties by session and site. Both are total orders consistent with happened-before,
//!   which is all that RGA needs.

mod beats;
pub(crate) mod demo;
mod ghost;
mod node;
mod requests;
pub(crate) mod scenarios;
mod scene;

#[cfg(test)]
mod tests;
