//! Follows the manual's tutorial. The test is in `authoring.rs`, whose site has already compiled the engine.

use std::fs;

use whole_site_tests::Project;
use whole_site_tests::repository;
use whole_site_tests::tutorial::{EXAMPLE, blocks, files};

const CRATE: &str = "demos/two-phase-commit";
const STALE: &str = "the committed pack is stale; run `cargo run -- build --config docs/site.toml`";

/// Follows the tutorial's steps, and checks that the resulting demo passes its conformance tests and behaves like the
/// committed pack.
pub(crate) fn follow(site: &Project) {
    site.site_gen(&["new", "demo", "two-phase-commit"]);
    let write = |path: &str, code: &str| fs::write(site.join(&format!("{CRATE}/{path}")), code).unwrap();
    files().iter().for_each(|(path, code)| write(path, code));

    // The tutorial runs `hunt` before the guided runs are written, so start with its placeholder version of
    // `scenarios.rs`.
    write("src/scenarios.rs", &blocks("```rust\n").pop().map(|(first, rest)| first + "\n" + &rest).unwrap());
    site.cargo(CRATE, &["run", "--", "hunt", "--seeds", "200"], 0);
    let found = site.cargo(CRATE, &["run", "--", "hunt", "--off", "wait-for-decision"], 1);
    assert_eq!(found, blocks("```text")[0].1);

    write("src/scenarios.rs", &files()["src/scenarios.rs"]);
    site.cargo(CRATE, &["test"], 0);

    let fence = |settings: &str| format!("```demo\nid = \"two-phase-commit\"\n{settings}\n```\n\n");
    let more = ["", "ask = \"after-the-crash\"\nseed = 3\nwait-for-decision = false"].map(fence).concat();
    let page = format!("# Two-phase commit\n\n{more}{}", blocks("````md")[0].1);
    fs::write(site.join("content/two-phase-commit.md"), page).unwrap();
    let behavior = || {
        site.site_gen(&["build", "--strict", "--demos", "none"]);
        let page = site.read("dist/two-phase-commit/index.html");
        (site.site_gen(&["demos", "--format", "json"]), page)
    };
    let (manifest, previews) = behavior();
    assert!(manifest.contains("wait-for-decision") && previews.matches("<figure class=\"demo").count() == 4);

    fs::copy(repository().join(EXAMPLE).join("pack.wasm"), site.join("committed.wasm")).unwrap();
    site.edit("site.toml", CRATE, "committed.wasm");
    assert!(behavior() == (manifest, previews), "{STALE}");
}
