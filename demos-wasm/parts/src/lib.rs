//! Components that several of the book's demos share.

pub mod client;
pub mod signs;
pub mod store;
pub mod znodes;
