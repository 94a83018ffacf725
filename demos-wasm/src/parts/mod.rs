//! What nodes of several protocols embed: pure data structures that know neither messages nor pictures.

pub mod client;
pub mod store;
#[cfg(test)]
pub(crate) mod testing;
pub mod znodes;
