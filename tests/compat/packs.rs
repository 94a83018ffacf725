//! Packs that earlier releases compiled, with ABI 1. `browser/` checks how they look and play.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::{Arc, Mutex};

use site_gen::{BuildOptions, DemoMode, Generated, Silent};
use whole_site_tests::{Project, repository};

use crate::{fixture, fixture_path, generate, options, text};

/// Returns the site with a release's packs, which is built only once.
fn site_of(release: &'static str) -> Arc<Generated> {
    static SITES: Mutex<BTreeMap<&str, Arc<Generated>>> = Mutex::new(BTreeMap::new());

    // The site uses no built-in demo, so nothing is compiled.
    let options = BuildOptions { demos: DemoMode::BuiltIn, ..options(&fixture_path(release).join("packs")) };
    let build = || Arc::new(site_gen::generate(&options, &Silent).unwrap());
    Arc::clone(SITES.lock().unwrap().entry(release).or_insert_with(build))
}

#[test]
fn every_pack_builds_into_a_site_and_is_published() {
    let crash = "Checkout crashes while it is counting the votes.";
    for (release, pack, picture, demo, story) in [
        ("0c89bbb3", "scene", "scene", "two-phase-commit", crash),
        (
            "0c89bbb3",
            "ring",
            "ring",
            "token",
            "One round later payment crashes, with the token in its memory.",
        ),
        ("0a2a2671", "drawing", "drawing", "two-phase-commit", crash),
        ("bbd4cd05", "containers", "drawing", "two-phase-commit", crash),
        ("87423787", "buttons", "drawing", "two-phase-commit", crash),
        ("1a235731", "episodes", "drawing", "two-phase-commit", crash),
        ("fcbcf868", "fitted", "drawing", "two-phase-commit", crash),
        ("7c2d5ce9", "scripted", "drawing", "two-phase-commit", crash),
        ("66a2af1e", "cuts", "drawing", "two-phase-commit", crash),
        ("d96ee0fc", "skip", "drawing", "two-phase-commit", crash),
    ] {
        let folder = fixture_path(release).join("packs");
        let built = site_of(release);
        assert_eq!(built.report.diagnostics, []);
        for page in [format!("{pack}/index.html"), format!("embed/{demo}/index.html")] {
            assert!(
                text(&built, &page).contains(&format!("<svg class=\"demo-{picture}")),
                "{page} has no preview"
            );
        }
        assert!(text(&built, &format!("{pack}/index.html")).contains(story), "{pack} has no transcript");
        let module = fs::read(folder.join(format!("{pack}.wasm"))).unwrap();
        // Publishing adds a fuel counter to the code, and leaves the data after it unchanged.
        let data = &module[module.len() - 10_000..];
        assert!(
            built.output.files.values().any(|file| file.starts_with(b"\0asm") && file.ends_with(data)),
            "{pack}.wasm is not published"
        );
    }
}

/// The rule and message of each diagnostic for a fence of a pack with the tutorial's demo.
fn diagnostics(pack: &Path, settings: &str) -> Vec<(&'static str, String)> {
    let page = format!("# Home\n\n```demo\nid = \"two-phase-commit\"\n{settings}\n```\n");
    let root =
        Project::of(&[("site.toml", "[packs.scene]\npath = \"scene.wasm\"\n"), ("content/README.md", &page)]);
    fs::copy(pack, root.join("scene.wasm")).unwrap();
    generate(root.path()).report.diagnostics.into_iter().map(|it| (it.rule, it.message)).collect()
}

#[test]
fn a_released_pack_refuses_a_script() {
    let found = diagnostics(&fixture_path("1a235731/packs/episodes.wasm"), "steps = 'heal'");
    assert_eq!(found, [("demo", "`two-phase-commit` does not support `steps`".to_owned())]);
}

#[test]
fn a_released_pack_with_cuts_plays_one() {
    let script = r#"steps = "cut Checkout, Stock\n> Disconnected.\nheal""#;
    assert_eq!(diagnostics(&fixture_path("66a2af1e/packs/cuts.wasm"), script), []);
}

#[test]
fn a_released_pack_with_scripts_plays_one() {
    let script = r#"steps = "Checkout: Crash\n> Down.\nheal""#;
    assert_eq!(diagnostics(&fixture_path("7c2d5ce9/packs/scripted.wasm"), script), []);
}

#[test]
fn a_pack_from_before_cuts_refuses_them() {
    let pack = fixture_path("7c2d5ce9/packs/scripted.wasm");
    for action in
        ["cut Checkout, Payment", "heal & cut Checkout -> Payment", "Payment: Crash & cut Checkout, Payment"]
    {
        let found = diagnostics(&pack, &format!("steps = '{action}'"));
        assert_eq!(found, [("demo", "`two-phase-commit` does not support `cut`".to_owned())]);
    }
}

#[test]
fn a_pack_still_validates_its_fences_and_saved_runs() {
    let pack = fixture_path("0c89bbb3/packs/scene.wasm");
    let links = fixture("0c89bbb3/two-phase-commit-links.txt");
    for settings in [
        "seed = 3\nlamps = 2\nwait-for-decision = false".to_owned(),
        "scenario = \"charge-for-nothing\"".to_owned(),
        "compare = \"wait-for-decision\"".to_owned(),
        format!("run = \"#{}\"", links.lines().last().unwrap()),
    ] {
        assert_eq!(diagnostics(&pack, &settings), [], "{settings}");
    }
    let found = diagnostics(&pack, "lamps = 9");
    assert!(matches!(&found[..], [("demo", message)] if message.contains("lamps")), "{found:?}");
}

/// A run that differs from its link's fingerprint would get a diagnostic.
#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn free_play_links_replay_in_the_released_pack_and_in_the_books_current_one() {
    let current = repository().join("docs/examples/two-phase-commit/pack.wasm");
    for (release, pack) in [("bbd4cd05", "containers"), ("87423787", "buttons"), ("1a235731", "episodes")] {
        let released = fixture_path(&format!("{release}/packs/{pack}.wasm"));
        for link in fixture(&format!("{release}/two-phase-commit-links.txt")).lines() {
            for pack in [&released, &current] {
                assert_eq!(
                    diagnostics(pack, &format!("run = \"#{link}\"")),
                    [],
                    "{link} in {}",
                    pack.display()
                );
            }
        }
    }
}

/// The text of each published sheet whose URL starts with `prefix`.
fn sheets<'a>(site: &'a Generated, prefix: &str) -> Vec<(&'a str, &'a str)> {
    let urls = site.output.files.keys().filter(|url| url.starts_with(prefix) && url.ends_with(".css"));
    urls.map(|url| (url.as_str(), text(site, url))).collect()
}

#[test]
fn only_the_pages_with_an_earlier_pack_load_its_frozen_sheet() {
    for (release, pack, rule) in [
        ("0c89bbb3", "ring", ".demo-ring .node{"),
        ("0a2a2671", "drawing", ".player:where(:not([data-revision])){"),
        ("bbd4cd05", "containers", ".player:where([data-revision=\"2\"]){"),
        ("87423787", "buttons", ".player:where([data-revision=\"3\"]){"),
    ] {
        let site = site_of(release);
        let [(url, css)] = sheets(&site, "assets/frozen/")[..] else { panic!("{pack} needs one sheet") };
        assert!(css.contains(rule) && !css.contains(".player{"), "{url} is not scoped");
        assert!(text(&site, &format!("{pack}/index.html")).contains(&format!("href=\"../{url}\"")));
        assert!(text(&site, "embed/two-phase-commit/index.html").contains(&format!("href=\"../../{url}\"")));
        assert!(!text(&site, "index.html").contains(url));
    }
}

#[test]
fn a_released_copy_of_the_demo_sheet_leaves_the_current_player_its_layout() {
    let copy = fixture("87423787/export/assets/demo-11d31bfe7038.css") + ".demo-shell .note{color:teal}";
    let page = "# Home\n\n```demo\nid = \"lock\"\n```\n";
    let root = Project::of(&[("site.toml", ""), ("content/README.md", page), ("static/demo.css", &copy)]);
    let site = generate(root.path());
    assert!(text(&site, "index.html").contains("player\" data-revision=\"4\""));
    assert!(sheets(&site, "assets/frozen/").is_empty());
    let (_, css) = sheets(&site, "assets/demo-")[0];
    assert!(css.contains("{color:teal}") && css.contains(".player[data-revision=\"4\"]{"));
    let mut released = css.split(".demo-shell.player").skip(1);
    assert!(released.all(|rest| rest.starts_with(":where(:not([data-revision=\"4\"]))")));
}
