//! A demo's options, and the values that are set for them.

pub mod options;
pub mod settings;
