#![doc = include_str!("overview.md")]

pub mod check;
#[cfg(all(feature = "tools", not(target_arch = "wasm32")))]
pub mod cli;
#[cfg(all(feature = "tools", not(target_arch = "wasm32")))]
pub mod conformance;
pub mod demo_cluster;
pub mod editor;
pub mod explore;
pub mod figure;
pub mod hint;
pub mod invariant;
pub mod lesson;
pub mod liveness;
pub mod model;
pub mod names;
pub mod narration;
pub mod options;
pub mod order;
pub mod pack;
pub mod page;
pub mod player;
pub mod prelude;
pub mod run;
pub mod scene;
pub mod settings;
#[doc(hidden)]
#[deprecated = "renamed to `player`"]
pub mod shell;
pub mod sim;
pub mod view;
