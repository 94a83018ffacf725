//! Exercises: simulates a reader's JavaScript solution, searches for a schedule in which it fails, and explains that schedule.
//!
//! The module is a demo pack with a few more operations (`operations.rs`) and one import, which calls a JavaScript engine.
//! An instance serves one version of the reader's code. `docs/exercises.md` describes what authors and readers write, and
//! `README.md` beside this crate describes the scripts that host it.

#![cfg(target_arch = "wasm32")]

mod abi;
mod call;
mod citation;
mod demo;
mod json;
mod linearizability;
mod link;
mod model;
mod node;
mod operations;
mod program;
mod properties;
mod report;
mod scene;
mod search;
mod simulation;
mod summary;
mod timeline;
mod validate;
