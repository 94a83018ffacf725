//! The public API of `demos` and `site_gen` as released. Nothing here runs: the test is that it compiles.

#![allow(dead_code, deprecated, unused_imports, non_snake_case, reason = "only type-checked")]
#![allow(clippy::all, clippy::pedantic, reason = "generated code")]

#[rustfmt::skip]
mod demos;
#[rustfmt::skip]
#[path = "0c89bbb3/demos.rs"]
mod demos_0c89bbb3;
mod renamed;
#[rustfmt::skip]
mod site_gen;
#[rustfmt::skip]
#[path = "0c89bbb3/site_gen.rs"]
mod site_gen_0c89bbb3;

/// Implements each trait with its required items only, so a new required item fails to compile.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct Minimal<T>(T);

/// Implements each trait with all of its items, so a changed signature fails to compile.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct Complete<T>(T);

/// Checks the type of a field.
fn is<T: ?Sized>(_: &T) {}
