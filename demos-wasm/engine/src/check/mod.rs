//! Black-box checks of client histories. They use only invocations, returns, and values, and are independent of the protocol.
//!
//! * [`linearizability`] checks whether a single order explains a history of reads, writes, and compare-and-swaps.
//! * [`just_in_time`] answers the same question with only yes, no, or undecided, in much less code.

#[doc(hidden)]
pub mod just_in_time;
pub mod linearizability;
mod search;
