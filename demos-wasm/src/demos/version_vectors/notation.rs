//! How vectors, dots and carts are written for readers.

use super::mechanism::{Cart, Version};
use super::vector::{Dot, VersionVector};
use crate::sim::NodeId;

/// The display names of all servers and clients.
pub(super) const NAMES: &[(NodeId, &str)] = &[
    (NodeId(0), "Server A"),
    (NodeId(1), "Server B"),
    (NodeId(2), "Server C"),
    (NodeId(3), "Server D"),
    (NodeId::client(0), "Phone"),
    (NodeId::client(1), "Laptop"),
    (NodeId::client(2), "Tablet"),
];

/// A dot or a vector entry, such as `A:2` or `Phone:1`.
pub(super) fn dot(Dot { actor, counter }: Dot) -> String {
    let name = crate::names::Names(NAMES).of(actor);
    format!("{}:{counter}", name.trim_start_matches("Server "))
}

/// A version vector, such as `[A:2 B:1]`. Entries that are 0 are left out.
pub(super) fn vector(vector: &VersionVector) -> String {
    if vector.is_empty() {
        return "[ ]".to_owned();
    }
    format!("[{}]", vector.entries().map(dot).collect::<Vec<_>>().join(" "))
}

/// The metadata of a version, such as `(B:1) [A:1]`. It is empty if all siblings share one vector.
pub(super) fn metadata(version: &Version) -> String {
    match version.dot {
        Some(own) => format!("({}) {}", dot(own), vector(&version.past)),
        None if version.past.is_empty() => String::new(),
        None => vector(&version.past),
    }
}

/// The contents of a cart as a label.
pub(super) fn cart(cart: &Cart) -> String {
    if cart.0.is_empty() { "empty cart".to_owned() } else { cart.to_string() }
}
