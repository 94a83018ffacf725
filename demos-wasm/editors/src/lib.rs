//! Diagrams that readers edit: logical clocks, consistency models and tail latency.

#[doc(hidden)]
pub mod clocks;
mod consistency;
mod frame;
#[doc(hidden)]
pub mod jepsen;
mod latency;

use demos_engine::editor::Editor;

/// The family's editors.
#[doc(hidden)]
pub static DEMOS: &[&dyn Editor] =
    &[&clocks::sheet::Clocks, &consistency::sheet::Consistency, &latency::sheet::Latency];

/// Tests use mimalloc, because simulations would otherwise spend much of their time in the system allocator.
#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

#[cfg(test)]
mod tests;
