//! How long a page takes that waits for many calls: distance, one call after the other or all at once, and the few that are slow.
//!
//! * [`page`]: pages drawn by chance, thousands at a time. Asking a second server when the first is silent is the hedged request
//!   of Dean and Barroso, “The Tail at Scale”, CACM, 2013.
//! * `options`: what can be set of them. `examples`: a question and two missions.
//! * [`sheet`]: what a reader does with a page; `waterfall`: one page load; `picture`: the histogram of all of them.
//!
//! # What always holds
//!
//! Checked in `tests`, on many more pages than are shown:
//!
//! * No page beats light in glass fibre over its distance.
//! * Where each call is slow by chance, with *p*, a page of *n* calls is slow with 1 − (1 − *p*)ⁿ.
//! * Percentiles are those of the pages that are shown.
//!
//! # What this leaves out
//!
//! Cables that take detours, and switches on the way. Bursts: pages come at even intervals, and all servers of a page share one queue's
//! length. Second requests that are taken back once the first is answered, which would save some of their work.

mod examples;
mod fan_out;
mod options;
pub mod page;
mod picture;
pub mod sheet;
mod waterfall;

#[cfg(test)]
mod tests;
