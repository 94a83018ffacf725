//! Native tests, in which Rust functions stand in for JavaScript.

mod counter;
mod free_play;
mod report;
mod search;
mod shrink;
