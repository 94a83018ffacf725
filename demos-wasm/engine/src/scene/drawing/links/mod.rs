//! How are network links and partitions drawn?
//!
//! In reading order:
//!
//! 1. `wire` is a link between two actors.
//! 2. `wall` marks a partition or a failed link.
//! 3. `partition` decides where the walls go.
//! 4. `passage` connects distant members of a group.
//! 5. `network` lays out the wires, the walls, and the paths of the messages together.

pub(super) mod network;
pub(super) mod partition;
pub(super) mod passage;
pub(super) mod wall;
pub(super) mod wire;
