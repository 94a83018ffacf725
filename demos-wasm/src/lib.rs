//! The book's demos: distributed protocols as pure state machines, built on the public API of `demos-engine`.
//!
//! The crate compiles natively, for tests and `site-gen`, and for `wasm32-unknown-unknown`, where `demos-wasm/page` loads it.
//! It re-exports the engine, so `demos::sim` and `demos_engine::sim` are the same module.

pub mod demos;
mod deprecated;
pub mod jepsen;
#[doc(hidden)]
pub mod parts;

pub use demos_engine::*;
#[expect(deprecated, reason = "the names of the first release")]
pub use deprecated::{check, explore, sheet, shell, sim, stage, view};

/// The [`Demo`](figure::Demo) trait and its supporting types, with the registry of the book's demos.
pub mod figure {
    pub use demos_engine::figure::*;

    pub use crate::demos::{REGISTRY, find, find_run};
    pub use crate::deprecated::figure::*;
}

/// Tests use mimalloc, because simulations would otherwise spend much of their time in the system allocator.
#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
