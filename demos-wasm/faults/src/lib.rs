//! Partial failure and time: retries, failure detectors, CAP, vector clocks and Kubernetes.

mod cap;
mod failure_detector;
mod kubernetes;
mod outage;
mod uncertain_call;
mod vector_clocks;

use demos_engine::figure::{Entry, Figure};

/// The family's simulations.
#[doc(hidden)]
pub static DEMOS: &[&dyn Figure] = &LIST;

/// If this array had no name, every crate that points into it would compile the demos' generic code again.
static LIST: [&dyn Figure; 5] = [
    &Entry::<kubernetes::Kubernetes>::NEW,
    &Entry::<uncertain_call::UncertainCall>::NEW,
    &Entry::<failure_detector::FailureDetector>::NEW,
    &Entry::<cap::Cap>::NEW,
    &Entry::<vector_clocks::VectorClocks>::NEW,
];

/// Returns the demo with this ID.
#[cfg(test)]
fn registered(id: &str) -> &'static dyn Figure {
    *DEMOS.iter().find(|demo| demo.info().id == id).unwrap()
}

#[test]
fn scenes_match_their_scripts() {
    demos_testing::scripts::check(DEMOS);
}

/// Tests use mimalloc, because simulations would otherwise spend much of their time in the system allocator.
#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
