//! The engine that runs, draws and checks interactive demos of distributed protocols.
//!
//! A demo supplies a protocol as a pure state machine ([`sim::Process`]) and describes it with [`figure::Demo`]: options, invariants,
//! guided runs and a scene. The engine provides the rest:
//!
//! | Module | Provides |
//! |---|---|
//! | [`sim`] | a deterministic simulator with virtual time, a faulty network, disks and rewinding |
//! | [`scene`] | cards, logs, timelines and messages, laid out and animated from plain data |
//! | [`lesson`] | guided runs, questions and missions |
//! | [`shell`] | the player: playback, fault injection, share links and static previews |
//! | [`explore`] | random and exhaustive searches for violations of [invariants](invariant) and [liveness] properties |
//! | [`check`] | a linearizability checker |
//! | [`editor`] | demos that readers edit instead of playing |
//!
//! The crate compiles natively, for tests and static previews, and for `wasm32-unknown-unknown`, for the browser.

pub mod check;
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
pub mod run;
pub mod scene;
pub mod settings;
pub mod shell;
pub mod sim;
pub mod view;
