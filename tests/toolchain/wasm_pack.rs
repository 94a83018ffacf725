//! The tests that need `wasm-pack` and `wasm-bindgen` on the PATH.

use std::path::Path;

use demos::demos::FAMILIES;
use site_gen::DemoMode;
use site_gen::internal::compile_anew;
use whole_site_tests::Project;
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::{repository, workspace_copy};

const SOURCE: &str = "widgets/sun-flower/src/lib.rs";
const PROBLEMS: &str = "document.getElementById('site-gen-problems')";
/// WebDriver's code for the right arrow key.
const RIGHT: &str = "\u{e014}";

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
fn the_widget_scaffold_compiles_plays_in_the_browser_and_follows_edits() {
    in_browser(|browser| async move {
        let site = Project::starter_with_widget("sun-flower");
        site.cargo("widgets/sun-flower", &["fmt", "--check"], 0);
        site.site_gen(&["build", "--strict"]);
        play(&browser, &format!("file://{}/", site.join("dist").display())).await;
        let server = site.serve();
        let url = server.wait_for("serving on ");
        play(&browser, url.split(' ').next().unwrap()).await;

        site.edit(SOURCE, "\"Angle\"", "no_such_label");
        server.wait_for("widgets/sun-flower/src/lib.rs:");
        browser.until(&format!("{PROBLEMS}?.shadowRoot.textContent.includes('no_such_label')")).await;
        until_shown(&browser, "Angle").await;

        site.edit(SOURCE, "no_such_label", "\"Divergence\"");
        server.wait_for("built the widget");
        until_shown(&browser, "Divergence").await;
        browser.until(&format!("!{PROBLEMS}")).await;
    });
}

/// Compiles the last demo family in `workspace` with wasm-pack, and compares the result with the built-in tool's output
/// for this checkout.
fn assert_same_module(workspace: &Path) {
    let compile = |workspace: &Path, mode| {
        compile_anew(workspace, FAMILIES.last().unwrap(), mode).unwrap_or_else(|error| panic!("{error}"))
    };
    let (script, module) = compile(workspace, DemoMode::WasmPack);
    let expected = compile(&repository(), DemoMode::BuiltIn);
    assert!(script == expected.0, "the scripts differ");
    assert!(module == expected.1, "the modules differ");
}

#[test]
fn wasm_pack_and_the_built_in_tool_produce_the_same_bytes() {
    assert_same_module(&repository());
}

#[test]
#[ignore = "full tier: compiles the demos a second time"]
fn a_module_is_the_same_when_compiled_in_another_folder() {
    assert_same_module(workspace_copy(&Path::new(env!("CARGO_TARGET_TMPDIR")).join("elsewhere")).path());
}
