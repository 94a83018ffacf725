//! How does a build run?
//!
//! In reading order:
//!
//! 1. `options` holds its input and output locations, and its modes.
//! 2. `progress` reports what it is doing.
//! 3. `parallel` spreads its work over all cores.
//! 4. `guard` confines a panic to one page or block.
//! 5. `error` describes failures of the environment.
//! 6. `git` asks Git about the repository.

pub(crate) mod error;
pub mod git;
pub(crate) mod guard;
pub(crate) mod options;
pub(crate) mod parallel;
pub(crate) mod progress;
