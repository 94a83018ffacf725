#![doc = include_str!("overview.md")]

pub mod check;
#[cfg(all(feature = "tools", not(target_arch = "wasm32")))]
pub mod cli;
mod configuration;
#[cfg(all(feature = "tools", not(target_arch = "wasm32")))]
pub mod conformance;
pub mod editor;
pub mod explore;
pub mod figure;
pub mod lesson;
pub mod order;
pub mod pack;
pub mod page;
pub mod player;
pub mod prelude;
mod properties;
mod running;
pub mod scene;
pub mod sim;
mod time;
#[doc(hidden)]
pub mod timeline;
pub mod view;
mod wording;

pub use configuration::{options, settings};
pub use properties::{hint, invariant, liveness, model};
pub use running::{demo_cluster, run};
pub use wording::{names, narration};
