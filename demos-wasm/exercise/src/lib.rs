//! Exercises: simulates a reader's JavaScript solution, searches for a schedule in which it fails, and plays that schedule.
//!
//! The module is a demo pack with a few more operations and one import, through which it calls the interpreter.
//! An instance serves one version of the reader's code. `docs/exercises.md` describes what authors and readers write.
//!
//! | File | Runs in | Job |
//! |---|---|---|
//! | `harness.js` | The interpreter | Calls handlers and properties, and collects their effects |
//! | `interpreter.js` | The page | Hosts the interpreter, with limits and fresh memory for each call |
//! | `checker.js` | The page | Connects the two modules, and drives a search in slices |
//! | `session.js` | The page | The interface for the editor, and the stage |

#![cfg(target_arch = "wasm32")]

mod abi;
mod demo;
mod model;
mod node;
mod operations;
mod outcome;
mod plan;
mod program;
mod properties;
mod scene;
mod search;
mod summary;
mod trial;
