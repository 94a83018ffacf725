//! Native tests, in which Rust functions stand in for JavaScript.

mod counter;
mod report;
mod search;
mod shrink;
