//! The public API of `demos_engine` as released. Nothing here runs: the test is that it compiles.

#![allow(dead_code, deprecated, unused_imports, non_snake_case, reason = "only type-checked")]
#![allow(clippy::all, clippy::pedantic, reason = "generated code")]

#[rustfmt::skip]
#[path = "demos_engine.rs"]
mod pins;
