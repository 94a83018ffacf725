//! Demo packs, from `site.toml` to the published site.

#![allow(clippy::unwrap_used, reason = "a test fails if it cannot be set up")]

mod abi;
mod built_in;
mod compiled;
mod crates;
mod faults;
mod inspection;
mod module;
mod site;
