//! A compiled pack brings its own markup and uses the site's style sheets, so a change to those must leave its look alone.

use std::collections::BTreeSet;
use std::fs;

use serde_json::{Value, json};
use site_gen::DemoMode;
use tempfile::TempDir;
use whole_site_tests::browser::Browser;

use crate::recording::{self, Element, View};
use crate::{LIVE, fixture_path, in_chromium, packs_site};

/// Each state of the player, with the script that reaches it from the previous one.
const STATES: [(&str, &str); 6] = [
    ("question", ""),
    ("message", "await look.click('choose:0'); await look.stepUntil('.picture .message')"),
    ("note", "await look.stepUntil('.note')"),
    ("verdict", "await look.stepUntil('.story .verdict'); await look.toggleLegend()"),
    ("crash", "await look.toggleLegend(); await look.crash()"),
    (
        "lab",
        "for (const command of ['lab', 'more', 'help']) await look.click(command);
         for (const section of document.querySelectorAll('.demo-stage details')) section.open = true",
    ),
];

/// Visits the views of one pack. If there is no recording of a view, it measures the kinds of elements that are new in it.
struct Tour<'a> {
    browser: Browser,
    released: &'a [View],
    current: Vec<View>,
    seen: BTreeSet<String>,
}

impl Tour<'_> {
    async fn script(&self, script: &str) -> Value {
        let result = self.browser.script_async(&format!("const look = window.pinnedLook; {script}")).await;
        assert!(!result.is_string(), "`{script}` failed: {result}");
        result
    }

    async fn open(&self, url: &str, ready: &str) {
        self.browser.open(url).await;
        self.browser.until(ready).await;
        self.browser.script(include_str!("measure.js")).await;
    }

    async fn new_kinds(&mut self) -> Vec<String> {
        let kinds: Vec<String> = serde_json::from_value(self.script("return look.kinds()").await).unwrap();
        let is_region = |kind: &str| kind.starts_with('[') && !kind.contains('>');
        kinds.into_iter().filter(|kind| self.seen.insert(kind.clone()) || is_region(kind)).collect()
    }

    async fn measure(&mut self, name: String) {
        let released = self.released.iter().find(|view| view.name == name);
        let selectors = match released {
            Some(view) => view.elements.iter().map(|element| element.selector.clone()).collect(),
            None => self.new_kinds().await,
        };
        let width = released.map(|view| view.width);
        let result =
            self.script(&format!("return look.measure({}, {})", json!(selectors), json!(width))).await;
        assert_eq!(result["overflow"], 0, "{name}: the page scrolls sideways");
        let elements = result["elements"].as_array().unwrap().iter().map(|element| Element {
            selector: element["selector"].as_str().unwrap().to_owned(),
            bounds: serde_json::from_value(element["box"].clone()).unwrap(),
            style: element["style"].as_str().unwrap().to_owned(),
        });
        self.current.push(View {
            name,
            width: result["room"].as_f64().unwrap(),
            elements: elements.collect(),
        });
    }

    async fn visit_states(&mut self, width: u32, live: &str, preview: &str) {
        self.seen.clear();
        self.browser.prefer("prefers-reduced-motion", "reduce").await;
        self.open(live, LIVE).await;
        for (state, script) in STATES {
            self.script(script).await;
            self.measure(format!("{state} at {width} px")).await;
        }
        self.open(preview, "document.querySelector('.demo-stage')").await;
        self.measure(format!("preview at {width} px")).await;
        self.browser.script("localStorage.clear()").await;
    }

    async fn visit_all(&mut self, live: &str, preview: &str) {
        self.browser.resize_viewport(1_440, 900).await;
        self.visit_states(1_440, live, preview).await;

        self.seen.clear();
        self.browser.prefer("prefers-color-scheme", "dark").await;
        self.open(live, LIVE).await;
        self.measure("dark question at 1440 px".to_owned()).await;

        self.browser.become_phone(390, 844).await;
        self.visit_states(390, live, preview).await;
    }
}

fn assert_released_look(release: &str, pack: &str) {
    // From disk, a page waits for its fonts instead of using a fallback when they are slow.
    let folder = TempDir::new().unwrap();
    let [live, preview] = [("live", DemoMode::BuiltIn), ("preview", DemoMode::None)].map(|(name, demos)| {
        packs_site(release, demos).write(&folder.path().join(name)).unwrap();
        format!("file://{}/{name}/{pack}/index.html", folder.path().display())
    });
    let file = fixture_path(&format!("{release}/{pack}-look.tsv"));
    let released = &recording::parse(&fs::read_to_string(&file).unwrap_or_default());
    in_chromium(async |browser| {
        let mut tour = Tour { browser, released, current: Vec::new(), seen: BTreeSet::new() };
        tour.visit_all(&live, &preview).await;
        if released.is_empty() {
            fs::write(&file, recording::format(&tour.current)).unwrap();
            panic!("{} was missing and has been recorded; commit it only at a release", file.display());
        }
        let names = |views: &[View]| views.iter().map(|view| view.name.clone()).collect::<Vec<_>>();
        assert_eq!(names(released), names(&tour.current));
        let pairs = released.iter().zip(&tour.current);
        let differences: Vec<String> =
            pairs.flat_map(|(old, new)| recording::differences(old, new)).collect();
        assert!(differences.is_empty(), "the pack `{pack}` has lost its look:\n{}", differences.join("\n"));
    });
}

#[test]
fn the_pack_with_a_scene_looks_as_it_did() {
    assert_released_look("0c89bbb3", "scene");
}

#[test]
fn the_pack_with_the_default_ring_looks_as_it_did() {
    assert_released_look("0c89bbb3", "ring");
}

#[test]
fn the_pack_with_a_drawing_looks_as_it_did() {
    assert_released_look("0a2a2671", "drawing");
}

#[test]
fn the_pack_with_containers_looks_as_it_did() {
    assert_released_look("bbd4cd05", "containers");
}

#[test]
fn the_pack_with_buttons_looks_as_it_did() {
    assert_released_look("87423787", "buttons");
}

#[test]
fn the_pack_with_episodes_looks_as_it_did() {
    assert_released_look("1a235731", "episodes");
}

#[test]
fn the_pack_that_fits_the_window_looks_as_it_did() {
    assert_released_look("fcbcf868", "fitted");
}

#[test]
fn the_pack_with_scripts_looks_as_it_did() {
    assert_released_look("7c2d5ce9", "scripted");
}

#[test]
fn the_pack_with_cuts_looks_as_it_did() {
    assert_released_look("66a2af1e", "cuts");
}

#[test]
fn the_pack_with_skip_looks_as_it_did() {
    assert_released_look("d96ee0fc", "skip");
}
