//! The book's demos: distributed protocols as pure state machines, built on `demos-engine`.
//!
//! Each family of demos is a crate of its own, and this crate is their registry, for `site-gen` and the `demo` command.
//! It has no stable API. It re-exports the engine, so `demos::sim` and `demos_engine::sim` are the same module.

#[doc(hidden)]
pub mod demos;

#[doc(hidden)]
pub use demos_engine::*;

/// The [`Demo`](figure::Demo) trait and its supporting types, with the registry of the book's demos.
#[doc(hidden)]
pub mod figure {
    pub use demos_engine::figure::*;

    pub use crate::demos::{REGISTRY, find, find_run};
}
