//! The scaffold of `site-gen new widget`, compiled offline by the real wasm-pack and used in a browser.

use std::fs;
use std::process::Command;

use site_gen::demos::WASM_BINDGEN;
use whole_site_tests::author::Starter;
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::{repository, required_in_ci};

const SOURCE: &str = "widgets/sun-flower/src/lib.rs";
const PROBLEMS: &str = "document.getElementById('site-gen-problems')";
/// WebDriver's code for the right arrow key.
const RIGHT: &str = "\u{e014}";

/// A site with the widget and without a demo, which would take much longer to compile.
fn scaffold() -> Starter {
    let site = Starter::init();
    fs::remove_dir_all(site.path("content")).unwrap();
    for (folder, file, text) in
        [("content", "README.md", "# Home\n"), (".cargo", "config.toml", "net.offline = true\n")]
    {
        fs::create_dir(site.path(folder)).unwrap();
        fs::write(site.path(folder).join(file), text).unwrap();
    }
    site.site_gen(&["new", "widget", "sun-flower"]);
    site
}

fn has_tools() -> bool {
    let version = |tool: &str| Command::new(tool).arg("--version").output().ok().map(|output| output.stdout);
    let has_bindgen =
        version("wasm-bindgen").is_some_and(|text| String::from_utf8_lossy(&text).contains(WASM_BINDGEN));
    has_bindgen && version("wasm-pack").is_some()
}

async fn until_shown(browser: &Browser, text: &str) {
    browser
        .until(&format!(
            "document.querySelector('.widget-mount:not([inert])')?.textContent.includes('{text}')"
        ))
        .await;
}

/// Opens the widget's page below `base`, and moves its slider with the keyboard.
async fn play(browser: &Browser, base: &str) {
    browser.open(&format!("{base}sun-flower/index.html")).await;
    until_shown(browser, "137.50°").await;
    let picture = "return document.querySelector('.widget-mount canvas').toDataURL()";
    let before = browser.script(picture).await;
    let focus = "const slider = document.querySelector('.widget-mount input');
                 slider.dispatchEvent(new Event('pointerdown'));
                 slider.focus();";
    browser.script(focus).await;
    browser.press(RIGHT).await;
    until_shown(browser, "137.51°").await;
    assert!(browser.script(picture).await != before, "the canvas did not change");
    browser.expect_no_complaint(base).await;
}

#[test]
fn the_scaffold_passes_a_strict_check_and_pins_the_versions_of_this_workspace() {
    let site = scaffold();
    site.site_gen(&["check", "--strict"]);
    site.cargo("widgets/sun-flower", &["fmt", "--check"], 0);
    let read = |path| fs::read_to_string(path).unwrap();
    let manifest: toml::Table = read(site.path("widgets/sun-flower/Cargo.toml")).parse().unwrap();
    let lock = read(repository().join("Cargo.lock"));
    for (name, dependency) in manifest["dependencies"].as_table().unwrap() {
        let version =
            dependency.get("version").unwrap_or(dependency).as_str().unwrap().strip_prefix('=').unwrap();
        assert!(lock.contains(&format!("name = \"{name}\"\nversion = \"{version}\"")), "{name} {version}");
    }
}

#[test]
fn the_scaffold_compiles_plays_in_the_browser_and_follows_edits() {
    if !has_tools() {
        return required_in_ci(&format!("wasm-pack or wasm-bindgen {WASM_BINDGEN} is not on the PATH"));
    }
    in_browser(|browser| async move {
        let site = scaffold();
        site.site_gen(&["build", "--strict"]);
        // Before `serve`, whose first build replaces `dist/` with pages that have only the fallback.
        play(&browser, &format!("file://{}/", site.path("dist").display())).await;
        let server = site.serve();
        let url = server.wait_for("serving on ");
        server.wait_for("built ");
        play(&browser, url.split(' ').next().unwrap()).await;

        site.edit(SOURCE, "\"Angle\"", "no_such_label");
        server.wait_for("widgets/sun-flower/src/lib.rs:");
        browser.until(&format!("{PROBLEMS}?.shadowRoot.textContent.includes('no_such_label')")).await;
        until_shown(&browser, "Angle").await;

        site.edit(SOURCE, "no_such_label", "\"Divergence\"");
        server.wait_for("rebuilt");
        until_shown(&browser, "Divergence").await;
        browser.until(&format!("!{PROBLEMS}")).await;
    });
}
