//! Checks that the engine stays compatible with its released API, from a crate that has no other dependency. See
//! `tests/compat/README.md` in the repository's root.

#![allow(clippy::unwrap_used, reason = "a fixture that cannot be set up fails its test")]

#[path = "../../../tests/compat/api/engine.rs"]
mod api;
#[allow(deprecated, reason = "written against a released API")]
#[path = "../../../tests/compat/engine/mod.rs"]
mod engine;
