//! All files here form one test binary, so that shared code is compiled once and no core sits idle waiting for a file's
//! last test. `cargo test NAME::` runs the tests in one file.

#![allow(clippy::unwrap_used, reason = "what cannot be set up fails its test")]

mod command;
mod coordination;
mod counterexamples;
mod crowding;
mod every_demo;
mod every_editor;
mod hints;
mod history;
mod judgements;
mod late;
mod linearizability;
mod liveness;
mod missions;
mod narration;
mod pace;
mod phone_height;
mod picture_style;
mod player;
mod raft_terms;
mod scenes;
mod shiviz;
mod showcase;
mod side_by_side;
#[cfg(feature = "comparisons")]
mod stateright;
mod timeline;
mod versions;

/// Tests use mimalloc, because simulations would otherwise spend much of their time in the system allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Returns the demos that the generic tests cover: all of them, unless the `DEMOS` environment variable lists a subset,
/// such as `DEMOS=lock,paxos`.
fn selected() -> impl Iterator<Item = demos::editor::DemoEntry> {
    demos::conformance::selected(demos::demos::REGISTRY).into_iter()
}
mod examples;
mod free_play;
