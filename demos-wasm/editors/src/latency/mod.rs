//! The latency of a page that waits for many calls, and the effects of distance, sequential or parallel calls, and tail
//! latency.
//!
//! - [`page`]: simulates thousands of random page loads at a time. Retrying a slow call on a second server is the
//!   hedged request of Dean and Barroso, “The Tail at Scale”, CACM, 2013.
//! - `options`: the page's options. `examples`: a question and two missions.
//! - [`sheet`]: the editor. `waterfall`: one page load. `picture` and `fan_out`: summaries of all page loads.
//!
//! # Properties
//!
//! These are checked in `tests`, on many more page loads than the demo shows:
//!
//! - No page loads faster than light can cover its distance in optical fiber.
//! - If each call is independently slow with probability *p*, a page with *n* calls is slow with probability 1 − (1 −
//!   *p*)ⁿ.
//! - The percentiles are computed from the page loads that are shown.
//!
//! # Not modeled
//!
//! - Indirect cable routes and switching delays.
//! - Bursts. Pages arrive at regular intervals, and all of a page's servers have the same queue length.
//! - Canceling a hedged request once the first is answered, which would save some work.

mod examples;
mod fan_out;
mod options;
pub(crate) mod page;
mod picture;
pub(crate) mod sheet;
mod waterfall;

#[cfg(test)]
mod tests;
