//! Tests widgets that use an existing `pkg/` folder.

use std::fs;

use site_gen::internal::Builder;
use site_gen::{BuildOptions, Severity, Silent};

use super::{assert_error, diagnostics, text};
use crate::support::widgets::{NO_MODULES, WASM, WEB, block, build, options, project};

#[test]
fn other_targets_get_an_error_that_names_the_right_flag() {
    for (script, expected) in [
        ("import * as wasm from './clock_bg.wasm';\nexport * from './clock_bg.js';", "`--target bundler`"),
        ("exports.mount = mount;\nconst bytes = require('fs').readFileSync(path);", "`--target nodejs`"),
        ("export function mount() {}\nawait Deno.readFile(url);", "a target other than"),
    ] {
        let site = build(&block(""), &[("pkg/clock.js", script)]);
        assert_error(&site, expected);
        assert_error(&site, "`wasm-pack build --target no-modules`");
    }
}

#[test]
fn an_unusable_package_is_reported() {
    for (file, expected) in [
        (("pkg/clock.js", "let wasm_bindgen = {};"), "does not export a function named `mount`"),
        ((WASM.0, "version https://git-lfs"), "is not a WebAssembly module"),
        (("pkg/old_bg.wasm", WASM.1), "more than one"),
        (WEB[0], "imports `./snippets/clock-1/inline0.js`, which is not in the package"),
        (("site.toml", "[widgets.clock]\npath = 'content/..'"), "neither a `Cargo.toml` nor"),
    ] {
        assert_error(&build(&block(""), &[file]), expected);
    }
}

#[test]
fn a_web_package_brings_its_snippets_and_a_note_that_does_not_fail_a_strict_build() {
    let site = build(&block(""), &WEB);
    let [note] = &site.report.diagnostics[..] else { panic!("{:?}", diagnostics(&site)) };
    assert!(note.severity == Severity::Note && note.message.contains("cannot load from disk"), "{note:?}");
    assert!(!site.report.failed(true));
    assert!(site.output.files.keys().any(|name| name.ends_with("/snippets/clock-1/inline0.js")));
}

#[test]
fn a_widget_inside_the_content_folder_is_not_content() {
    let site = build(
        "Text",
        &[("site.toml", "content = '.'\n[widgets.clock]\npath = 'pkg'"), ("pkg/README.md", "# Crate")],
    );
    assert!(!site.output.files.keys().any(|name| name.starts_with("pkg/")));
}

#[test]
fn cached_builds_follow_a_changed_package() {
    let root = project(&[("content/index.md", &block(""))]);
    let options = BuildOptions { cache: Some(root.join("../cache")), ..options(&root) };
    let mut builder = Builder::default();
    let mut pages = Vec::new();
    for script in [NO_MODULES.1.to_owned(), format!("{}\n// Changed", NO_MODULES.1)] {
        fs::write(root.path().join(NO_MODULES.0), script).unwrap();
        site_gen::build(&options, &Silent).unwrap();
        let written = fs::read_to_string(root.path().join("dist/index.html")).unwrap();
        assert_eq!(written, text(&builder.generate(&options, &Silent).unwrap(), "index.html"));
        pages.push(written);
    }
    assert_ne!(pages[0], pages[1]);
}
