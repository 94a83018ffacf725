//! Holds the engine to what has been released, as a crate that depends on nothing else. See `tests/compat/README.md` in the
//! repository's root.

#![allow(clippy::unwrap_used, reason = "a fixture that cannot be set up fails its test")]

#[path = "../../../tests/compat/api/engine.rs"]
mod api;
#[allow(deprecated, reason = "written against a released API")]
#[path = "../../../tests/compat/engine/mod.rs"]
mod engine;
