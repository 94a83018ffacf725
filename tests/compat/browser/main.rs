//! The compatibility tests that need a browser. See `README.md` in the parent directory.

#![allow(clippy::unwrap_used, reason = "a fixture that cannot be set up fails its test")]

mod element;
mod fuel;
mod play;
mod theme;

use std::path::{Path, PathBuf};

use whole_site_tests::browser::{Browser, in_browser};

/// A condition that holds once the pack has replaced the static preview.
const LIVE: &str = "document.querySelector('figure[data-live]')";

fn fixture_path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("compat/fixtures").join(name)
}

/// Runs a test in Chromium, and fails if it is not installed.
fn in_chromium(test: impl AsyncFnOnce(Browser)) {
    let mut has_run = false;
    in_browser(|browser| {
        has_run = true;
        test(browser)
    });
    assert!(has_run, "this test needs a browser; on Debian, install chromium and chromium-driver");
}
