//! Tests that compile crates or inspect compiled demos: `cargo test --workspace --features browser --test toolchain`.

#![allow(clippy::unwrap_used, reason = "a test fails if it cannot be set up")]

mod authoring;
#[path = "../sites/book_output.rs"]
mod book_output;
mod budget;
mod bundle;
mod tutorial;
mod wasm_pack;

use site_gen::DemoMode;
use whole_site_tests::book as built_book;

/// The demo mode with which `built_book` builds the book: with demos compiled to WebAssembly.
const DEMO_MODE: DemoMode = DemoMode::BuiltIn;

/// The global allocator, which is the same one that the `site-gen` binary uses.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
