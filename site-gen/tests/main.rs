//! The generator's integration tests. They form one program, so that the generator is linked once.
//! `cargo test --workspace --test generator NAME::` runs one module.

#![allow(clippy::unwrap_used, reason = "a test fails if it cannot be set up")]

mod commands;
mod components;
mod course;
mod demos;
mod diagnostics;
mod hosts;
mod languages;
mod links;
mod markdown;
mod migration;
mod navigation;
mod output;
mod packs;
mod publication;
mod real_generators;
mod releases;
mod security;
mod serve;
mod settings;
pub mod support;
mod theme;
mod urls;
mod widgets;

/// The global allocator, which is the same one that the `site-gen` binary uses.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
