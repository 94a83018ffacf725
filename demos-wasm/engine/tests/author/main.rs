//! Tests the engine as a demo author's crate uses it: through the prelude, the macros, and the command line, with no
//! other dependency.

#![allow(clippy::unwrap_used, reason = "a failed setup fails its test")]

mod chain;
mod choices;
mod command_line;
mod cues;
mod default_scene;
mod episodes;
mod fifo;
mod flaws;
mod gossip;
mod inspection;
mod isolation;
mod large_cluster;
mod page_protocol;
mod partitions;
mod payment;
mod relay;
mod sampled_gossip;
mod scripts;
mod stall;
mod tools;

demos_engine::export!(payment::Payment<{ payment::NO_FLAW }>);

mod conformance {
    demos_engine::conformance!(crate::DEMOS);
}

mod gossip_checks {
    use crate::gossip::{Gossip, Minimal, QUICK};

    demos_engine::export!(Gossip<QUICK>, Minimal);
    demos_engine::conformance!(@slow #[cfg_attr(not(slow_tests), ignore = "slow")]; DEMOS);
}
