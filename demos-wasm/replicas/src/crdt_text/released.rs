//! Keeps the paths of earlier releases working. The demo itself doesn't use them.

pub use super::node::{document, fugue, rga, words};
pub use super::scene::{tie, tree};

/// The released items of `requests`.
pub mod edit {
    pub use crate::crdt_text::requests::{ask, stroke, typed};
}

/// The released items of `demo`.
pub mod figure {
    pub use crate::crdt_text::demo::CrdtText;
}

/// The released items of `node`.
pub mod replica {
    pub use crate::crdt_text::node::{Config, Durable, Key, LETTERS_MAX, Message, Replica, Stroke, Timer};
}

/// The released items of `ghost`.
pub mod safety {
    pub use crate::crdt_text::ghost::{GhostState, INVARIANTS as LAWS};

    /// Renamed to [`GhostState`].
    #[deprecated = "renamed to `GhostState`"]
    pub type Witness = GhostState;
}
