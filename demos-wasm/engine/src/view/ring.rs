//! The former path of [`Overlay`], which Raft's scene tests still import.

pub use super::Overlay;
