//! Data structures shared by the nodes of several protocols. They are independent of messaging and drawing.

pub mod client;
pub mod store;
#[cfg(test)]
pub(crate) mod testing;
pub mod znodes;
