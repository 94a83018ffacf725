//! Keeps the paths of earlier releases working. The demo itself doesn't use them.

pub use super::ghost::{counterexample, meaning};
pub use super::node::{broadcast, context, kind, message, payload};

/// The released items of `demo`.
pub mod figure {
    pub use crate::crdt::demo::Crdt;
}

/// The released items of `node`.
pub mod replica {
    pub use crate::crdt::node::{Config, Durable, Replica, Reply, Timer};
}

/// The released items of `ghost`.
pub mod safety {
    pub use crate::crdt::ghost::{
        GhostState, INVARIANTS as LAWS, Traffic, merge_associates, merge_commutes, merge_is_idempotent,
        operations_commute, strong_eventual_consistency, updates_inflate, value_is_meant,
    };

    /// Renamed to [`GhostState`].
    #[deprecated = "renamed to `GhostState`"]
    pub type Witness = GhostState;
}

/// The released items of `node::words` and `scene::proof`.
pub mod words {
    pub use crate::crdt::node::words::{
        command, context, does, dot, element, message, parts, payload, update, value,
    };
    pub use crate::crdt::scene::proof::moved;
}
