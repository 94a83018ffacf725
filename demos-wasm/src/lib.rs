//! Distributed protocols as pure state machines, the simulation around them, and the figures made of both.
//!
//! Compiled twice: natively (tests, `site-gen`) and for `wasm32-unknown-unknown` (the page). `ARCHITECTURE.md` tells
//! the data flow.
//! What the page loads is `demos-wasm/page`.

pub mod check;
pub mod demo_cluster;
pub mod demos;
pub mod editor;
pub mod explore;
pub mod figure;
pub mod hint;
pub mod invariant;
pub mod lesson;
pub mod model;
pub mod names;
pub mod narration;
pub mod order;
pub mod parts;
pub mod run;
pub mod settings;
pub mod shell;
pub mod sim;
pub mod view;

/// Simulations spend much of their time in the system's allocator.
#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
