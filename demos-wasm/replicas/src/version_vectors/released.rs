//! Keeps the paths of earlier releases working. The demo itself doesn't use them.

/// The released items of `node::mechanism`.
pub mod mechanism {
    pub use crate::version_vectors::node::mechanism::{
        Cart, Item, Mechanism, Put, Siblings, Version, WriteId, count,
    };
}

/// The released items of `node::vector`.
pub mod vector {
    pub use crate::version_vectors::node::vector::{Dot, Order, VersionVector};
}
