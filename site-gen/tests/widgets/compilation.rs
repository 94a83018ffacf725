//! Tests compiling widgets. Cargo is real, and shell scripts replace the other tools.

use std::fs;
use std::path::Path;

use crate::support::Project;

const SOURCE: &str = "clock/src/lib.rs";

/// A fake `wasm-pack` that logs its arguments, and writes a package into the folder that its last argument names.
const WASM_PACK: &str = r#"echo "$*" >> ../calls
for out; do :; done
echo 'let wasm_bindgen = {}; function mount() {}' > "$out/widget.js"
printf '\000asm' > "$out/widget_bg.wasm""#;

/// Creates a site with a widget crate. Its `wasm-bindgen` dependency is an empty local crate, so nothing is downloaded.
fn widget_site() -> Project {
    let site = Project::of(&[]);
    let manifest =
        "[package]\nname = 'clock'\nedition = '2024'\n[dependencies]\nwasm-bindgen.path = '../bindgen'\n";
    for (name, text) in [
        ("site.toml", "[widgets.clock]\npath = 'clock'\n"),
        ("content/index.md", "# Home\n\n```widget\nid = 'clock'\ndescription = 'A clock'\n```\n"),
        ("clock/Cargo.toml", manifest),
        (SOURCE, "// A clock.\nfn é() { oops }\n"),
        ("bindgen/Cargo.toml", "[package]\nname = 'wasm-bindgen'\nversion = '0.2.99'\nedition = '2024'\n"),
        ("bindgen/src/lib.rs", ""),
    ] {
        site.write(name, text);
    }
    tool(&site, "wasm-pack", "0.15.1", WASM_PACK);
    tool(&site, "wasm-bindgen", "0.2.99", "");
    rustc(&site, "/");
    site.symlink("bin/cargo", env!("CARGO"));
    site
}

fn tool(site: &Project, name: &str, version: &str, script: &str) {
    let version = format!("if [ \"$1\" = --version ]; then echo {name} {version}; exit; fi");
    site.write_script(&format!("bin/{name}"), &format!("#!/bin/sh\n{version}\n{script}\n"));
}

/// Installs a wrapper around the real compiler that reports `libraries` as the folder of the WebAssembly target.
fn rustc(site: &Project, libraries: &str) {
    let real = Path::new(env!("CARGO")).with_file_name("rustc");
    let script =
        format!("if [ \"$2\" = target-libdir ]; then echo {libraries}; else exec {real:?} \"$@\"; fi");
    tool(site, "rustc", "1.95.0", &script);
}

/// Runs `site-gen` with nothing but `bin/` on the PATH, and asserts its exit code and parts of its output.
#[track_caller]
fn run(site: &Project, arguments: &[&str], code: i32, parts: &[&str]) {
    let mut command = site.command(arguments);
    // A wrapper such as sccache needs the user's PATH. An empty value also overrides Cargo's configuration.
    command.env("RUSTC_WRAPPER", "").env("RUSTC_WORKSPACE_WRAPPER", "");
    let output = command.env("PATH", site.join("bin")).env("CARGO_NET_OFFLINE", "true").output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.code() == Some(code) && parts.iter().all(|part| text.contains(part)), "{text}");
}

/// Returns the arguments of each call to the fake `wasm-pack`.
fn calls(site: &Project) -> Vec<String> {
    fs::read_to_string(site.join("calls")).unwrap_or_default().lines().map(str::to_owned).collect()
}

#[test]
fn all_missing_tools_are_reported_with_their_commands() {
    let site = widget_site();
    fs::remove_file(site.join("bin/wasm-pack")).unwrap();
    fs::remove_file(site.join("bin/wasm-bindgen")).unwrap();
    rustc(&site, "/no/such/folder");
    let commands = [
        "`rustup target add wasm32-unknown-unknown`",
        "`cargo install wasm-pack --locked`",
        "`cargo install wasm-bindgen-cli --version 0.2.99 --locked`",
    ];
    run(&site, &["build"], 2, &commands);
}

#[test]
fn a_mismatch_names_the_version_in_the_crates_own_lock_file() {
    let site = widget_site();
    tool(&site, "wasm-bindgen", "0.2.128", "");
    run(
        &site,
        &["build"],
        2,
        &["version 0.2.128 is on the PATH", "`cargo install wasm-bindgen-cli --version 0.2.99 --locked`"],
    );
    assert_eq!(calls(&site), [""; 0]);
}

#[test]
fn a_current_package_needs_no_tools_and_a_stale_one_says_so() {
    let site = widget_site();
    run(&site, &["build"], 0, &["compiled by wasm-pack with wasm-bindgen 0.2.99"]);
    assert!(calls(&site)[0].contains("--target no-modules --mode no-install"), "{:?}", calls(&site));

    // Simulate a checkout in another folder with Windows line endings. The compiled package must still count as
    // current.
    let moved = Project::of(&[]);
    for name in ["site.toml", "content", "clock", "bindgen"] {
        fs::rename(site.join(name), moved.join(name)).unwrap();
    }
    moved.write(SOURCE, moved.read(SOURCE).replace('\n', "\r\n"));
    run(&moved, &["build", "--strict"], 0, &[]);
    assert!(
        fs::read(site.join("dist/index.html")).unwrap() == fs::read(moved.join("dist/index.html")).unwrap()
    );

    moved.write(SOURCE, "");
    run(&moved, &["build"], 2, &["out of date", "Rust is not installed", "--demos none"]);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn only_a_change_to_the_crate_its_path_dependencies_or_its_package_compiles_it_again() {
    let site = widget_site();
    for (file, count) in [
        ("content/a.txt", 1),
        ("content/b.txt", 1),
        ("clock/target/junk", 1),
        (SOURCE, 2),
        ("bindgen/src/lib.rs", 3),
        ("clock/pkg/widget.js", 4),
    ] {
        site.write(file, "// Changed");
        run(&site, &["build"], 0, &[]);
        assert_eq!(calls(&site).len(), count, "after {file}");
    }
}

#[test]
fn checking_and_building_without_demos_compile_nothing() {
    let site = widget_site();
    run(&site, &["check", "--strict"], 0, &[]);
    run(&site, &["build", "--demos", "none"], 0, &[]);
    assert!(calls(&site).is_empty() && !site.join("clock/Cargo.lock").exists());
}

#[test]
fn a_crate_that_the_configuration_does_not_enable_is_never_compiled() {
    let site = widget_site();
    site.write("site.toml", "");
    run(&site, &["build"], 0, &["enable it with `[widgets.NAME]`"]);
    assert!(calls(&site).is_empty() && !site.join("clock/Cargo.lock").exists());
}

#[test]
fn a_compiler_error_has_its_position_and_the_previous_output_stays() {
    let site = widget_site();
    run(&site, &["build"], 0, &[]);
    let read_outputs =
        || ["dist/index.html", "clock/pkg/site-gen.json"].map(|name| fs::read(site.join(name)).unwrap());
    let before = read_outputs();
    site.write("clock/src/other.rs", "");
    tool(&site, "wasm-pack", "0.15.1", "exec rustc --crate-type lib --emit metadata -o ../out src/lib.rs");
    run(
        &site,
        &["build"],
        1,
        &["cannot find value `oops`", "clock/src/lib.rs:2:10", "^^^^", "not found in this scope"],
    );
    assert!(read_outputs() == before);
}

#[test]
fn a_crate_with_snippets_is_pointed_to_the_web_target() {
    let site = widget_site();
    let refusal = r#"echo 'error: importing from `./snippets/a.js` isn'"'"'t supported with `--target no-modules`' >&2; exit 1"#;
    tool(&site, "wasm-pack", "0.15.1", refusal);
    run(&site, &["build"], 1, &["site.toml:2", "add `target = \"web\"`"]);

    tool(&site, "wasm-pack", "0.15.1", &WASM_PACK.replace("let wasm_bindgen =", "export default"));
    site.write("site.toml", "[widgets.clock]\npath = 'clock'\ntarget = 'web'\n");
    run(&site, &["build", "--strict"], 0, &["cannot load from disk"]);
    assert!(calls(&site)[0].contains("--target web"));
}
