//! Helpers for the unit tests of each family of demos.

#![expect(clippy::unwrap_used, reason = "a helper that can't continue fails its test")]

pub mod harness;
pub mod scripts;
pub mod text_snapshots;
pub mod walk;

/// Compares text with a file, whose path is relative to the package under test. `UPDATE_EXPECT=1` rewrites the file.
pub fn assert_snapshot(path: &str, actual: &str) {
    expect_test::expect_file![std::env::current_dir().unwrap().join(path)].assert_eq(actual);
}

/// Returns `count` with `slow_tests` or at full depth, and otherwise a fifth of it, rounded up. Use it for a number of
/// seeds that are checked independently of each other.
pub fn sample(count: u64) -> u64 {
    if cfg!(slow_tests) { count } else { demos_engine::conformance::depth(count.div_ceil(5), count) }
}
