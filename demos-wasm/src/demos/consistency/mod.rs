//! What stores promise, and what clients saw: a history that readers change, and which models it still fits.
//!
//! * [`history`]: calls of clients, in links, and as Jepsen prints them.
//! * [`model`]: eight models, each as an order that has to exist (Herlihy and Wing 1990; Lamport 1979; Ahamad and others 1995;
//!   Lipton and Sandberg 1988; Terry and others 1994). `search` looks for it.
//! * `examples`: histories to begin with, and missions. [`sheet`]: what a reader does with it in a page, and what is shown.
//!
//! # What this leaves out
//!
//! Transactions, and with them serializability and snapshot isolation. Anything but reading and writing: a compare-and-swap, a
//! queue. Convergence: that replicas agree in the end can't be seen in a history that has an end.

mod examples;
pub mod history;
mod import;
pub mod model;
mod picture;
mod search;
pub mod sheet;

#[cfg(test)]
mod tests;
