//! The book's demos: distributed protocols as pure state machines, built on `demos-engine`.
//!
//! Each family of demos is a crate of its own, and this crate is their registry, for `site-gen` and the `demo` command.
//! It has no stable API. It re-exports the engine, so `demos::sim` and `demos_engine::sim` are the same module.

#[doc(hidden)]
pub mod demos;

#[doc(hidden)]
pub use demos_engine::*;
