//! The manual's tutorial, its example crate, and the compiled pack that the book embeds all describe the same demo.

use std::collections::BTreeMap;
use std::fs;

use whole_site_tests::author::Starter;
use whole_site_tests::repository;

const EXAMPLE: &str = "docs/examples/two-phase-commit";
const CRATE: &str = "demos/two-phase-commit";
const STALE: &str = "the committed pack is stale; run `cargo run -- build --config docs/site.toml`";

fn read(path: &str) -> String {
    fs::read_to_string(repository().join(path)).unwrap().replace('\r', "")
}

/// The text of the tutorial's code blocks whose opening line starts with `fence`, each after the rest of that line.
fn blocks(fence: &str) -> Vec<(String, String)> {
    let end = format!("\n{}\n", fence.trim_end_matches(|character| character != '`'));
    let tutorial = read("docs/writing-a-demo.md");
    let blocks = tutorial.split(fence).skip(1).map(|rest| {
        let (label, code) = rest.split_once(&end).unwrap().0.split_once('\n').unwrap();
        (label.trim().to_owned(), format!("{code}\n"))
    });
    blocks.collect()
}

/// The files that a reader has written by the end of the tutorial.
fn files() -> BTreeMap<String, String> {
    let mut files: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (title, code) in blocks("```rust title=") {
        files.entry(title.trim_matches('"').to_owned()).or_default().push(code);
    }
    files.into_iter().map(|(path, blocks)| (path, blocks.join("\n"))).collect()
}

#[test]
fn the_tutorial_shows_all_of_the_example() {
    let mut shown = files();
    for file in fs::read_dir(repository().join(EXAMPLE).join("src")).unwrap() {
        let path = format!("src/{}", file.unwrap().file_name().display());
        // The scaffold provides this one.
        if path != "src/main.rs" {
            assert_eq!(shown.remove(&path), Some(read(&format!("{EXAMPLE}/{path}"))), "{path}");
        }
    }
    assert!(shown.is_empty(), "not in the example: {:?}", shown.keys());
}

/// One test, because each part would otherwise compile the engine again.
#[test]
fn following_the_tutorial_gives_a_conforming_demo_that_behaves_like_the_committed_pack() {
    let site = Starter::init();
    site.site_gen(&["new", "demo", "two-phase-commit"]);
    let write = |path: &str, code: &str| fs::write(site.path(&format!("{CRATE}/{path}")), code).unwrap();
    files().iter().for_each(|(path, code)| write(path, code));

    // The search comes before the guided runs are written.
    write("src/lessons.rs", &blocks("```rust\n").pop().map(|(first, rest)| first + "\n" + &rest).unwrap());
    site.cargo(CRATE, &["run", "--", "hunt", "--seeds", "200"], 0);
    let found = site.cargo(CRATE, &["run", "--", "hunt", "--off", "wait-for-decision"], 1);
    assert_eq!(found, blocks("```text")[0].1);

    write("src/lessons.rs", &files()["src/lessons.rs"]);
    site.cargo(CRATE, &["test"], 0);

    let fence = |settings: &str| format!("```demo\nid = \"two-phase-commit\"\n{settings}\n```\n\n");
    let more = ["", "ask = \"after-the-crash\"\nseed = 3\nwait-for-decision = false"].map(fence).concat();
    let page = format!("# Two-phase commit\n\n{more}{}", blocks("````md")[0].1);
    fs::write(site.path("content/two-phase-commit.md"), page).unwrap();
    let behavior = || {
        site.site_gen(&["build", "--strict", "--demos", "none"]);
        let page = fs::read_to_string(site.path("dist/two-phase-commit/index.html")).unwrap();
        (site.site_gen(&["demos", "--format", "json"]), page)
    };
    let (manifest, previews) = behavior();
    assert!(manifest.contains("wait-for-decision") && previews.matches("<figure class=\"demo").count() == 4);

    fs::copy(repository().join(EXAMPLE).join("pack.wasm"), site.path("committed.wasm")).unwrap();
    site.edit("site.toml", CRATE, "committed.wasm");
    assert!(behavior() == (manifest, previews), "{STALE}");
}

#[test]
fn the_committed_pack_names_no_folder_of_the_machine_that_compiled_it() {
    let pack = fs::read(repository().join(EXAMPLE).join("pack.wasm")).unwrap();
    let text = String::from_utf8_lossy(&pack);
    assert!(text.contains("two-phase-commit"));
    for folder in ["/home/", "/Users/", "/root/", "/tmp/", repository().to_str().unwrap()] {
        assert!(!text.contains(folder), "`{folder}` is in the pack");
    }
}
