//! Tests the files that `site-gen new demo` writes and the input that it rejects. `tests/toolchain/authoring.rs`
//! compiles and runs the result.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Output;

use walkdir::WalkDir;

use crate::support::Project;
use crate::support::program::program;

fn site_gen(folder: &Path, arguments: &[&str]) -> Output {
    program(folder).args(arguments).output().unwrap()
}

fn starter() -> Project {
    let site = Project::of(&[]);
    assert!(site_gen(site.path(), &["init"]).status.success());
    site
}

/// Returns every path in the site, with its contents for a file and `None` for a folder.
fn snapshot(site: &Project) -> BTreeMap<PathBuf, Option<Vec<u8>>> {
    let paths = WalkDir::new(site.path()).into_iter().map(|entry| entry.unwrap().into_path());
    paths.map(|path| (path.clone(), fs::read(path).ok())).collect()
}

#[track_caller]
fn create(site: &Project, arguments: &[&str]) -> String {
    let output = site_gen(site.path(), &[&["new", "demo"], arguments].concat());
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[track_caller]
fn assert_refused(site: &Project, name: &str, reason: &str) {
    let before = snapshot(site);
    let output = site_gen(site.path(), &["new", "demo", "--", name]);
    let message = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(2), "{name}: {message}");
    assert!(message.contains(reason), "{name}: {message}");
    assert!(output.stdout.is_empty() && snapshot(site) == before, "{name} changed the site");
}

#[test]
fn it_writes_a_crate_the_engine_an_entry_and_a_linked_page() {
    let site = starter();
    let (config, home) = (site.read("site.toml"), site.read("content/README.md"));
    let printed = create(&site, &["ring-2"]);
    assert!(printed.contains("site-gen serve --open") && printed.contains("cargo test"), "{printed}");
    assert!(printed.contains("lib.rs. The page") && printed.contains("--release -- hunt"), "{printed}");
    assert_eq!(site.read("site.toml"), config + "\n[packs.ring-2]\npath = \"demos/ring-2\"\n");
    assert_eq!(site.read("content/README.md"), home + "\nSee also [Ring 2](ring-2.md).\n");
    assert!(site.read("content/ring-2.md").contains("id = \"ring-2\""));
    assert!(site.read("demos/ring-2/src/lib.rs").contains("export!(Ring2Demo)"));
    assert!(site.read("demos/ring-2/src/main.rs").contains("ring_2::DEMOS"));
    assert_eq!(site.read("demos/ring-2/.gitignore"), "/target\n");
    assert!(site.read("demos/.engine/Cargo.toml").contains("name = \"demos-engine\""));

    create(&site, &["second"]);
    let config: toml::Table = site.read("site.toml").parse().unwrap();
    assert_eq!(config["packs"].as_table().unwrap().keys().collect::<Vec<_>>(), ["ring-2", "second"]);
}

#[test]
fn it_follows_the_configuration_the_summary_and_the_line_endings() {
    let site = Project::of(&[]);
    site.write("book/site.toml", "content   = 'text' # Aligned.\r\n[rules]");
    site.write("book/text/README.md", "# Home\n");
    site.write("book/text/SUMMARY.md", "- [Home](README.md)\n");
    let printed = create(&site, &["ring", "--config", "book/site.toml"]);
    assert!(printed.contains("serve --open --config book/site.toml"), "{printed}");
    assert_eq!(
        site.read("book/site.toml"),
        "content   = 'text' # Aligned.\r\n[rules]\r\n\r\n[packs.ring]\r\npath = \"demos/ring\"\r\n"
    );
    assert_eq!(site.read("book/text/SUMMARY.md"), "- [Home](README.md)\n\n- [Ring](ring.md)\n");
    assert_eq!(site.read("book/text/README.md"), "# Home\n");
    assert!(site.read("book/text/ring.md").starts_with("# Ring\n"));
    assert!(site.join("book/demos/ring/Cargo.toml").is_file());
}

#[test]
fn invalid_names_are_refused() {
    let site = starter();
    for name in ["", "Ring", "2pc", "a_b", "a--b", "a-", "-a", "../ring", "a b", "кільце"] {
        assert_refused(&site, name, "lowercase letters");
    }
    assert_refused(&site, &"a".repeat(41), "at most 40");
    assert_refused(&site, "match", "Rust keyword");
    assert_refused(&site, "test", "Cargo reserves it");
    assert_refused(&site, "demos-engine", "dependency");
    assert_refused(&site, "index", "name of a page");
    assert_refused(&site, "nul", "Windows");
    assert_refused(&site, "paxos", "built-in demo");
}

#[test]
fn taken_names_and_existing_files_are_refused() {
    let site = starter();
    create(&site, &["ring"]);
    assert_refused(&site, "ring", "already has `[packs.ring]`");
    for (name, path) in [("a", "demos/a/notes.txt"), ("b", "content/b.md"), ("c", "content/c/README.md")] {
        site.write(path, "mine");
        assert_refused(&site, name, "already exists");
    }
    site.write("site.toml", "[widgets.clock]\npath = \"clock\"\n");
    assert_refused(&site, "clock", "already has `[widgets.clock]`");
}

#[test]
fn a_configuration_that_cannot_be_extended_is_refused() {
    let site = Project::of(&[]);
    assert_refused(&site, "ring", "site-gen init");
    site.write("site.toml", "title = \"A\"\nfooter =\n");
    assert_refused(&site, "ring", "site.toml:2: invalid TOML");
    site.write("site.toml", "packs = { old = { path = \"old.wasm\" } }\n");
    assert_refused(&site, "ring", "as a `[packs.NAME]` section");
}

#[test]
fn a_failure_in_the_last_step_reverts_the_earlier_ones() {
    let site = starter();
    let home = site.join("content/README.md");
    let mut permissions = home.metadata().unwrap().permissions();
    permissions.set_readonly(true);
    fs::set_permissions(&home, permissions).unwrap();
    assert_refused(&site, "ring", "read-only");
}

#[cfg(unix)]
#[test]
fn an_edited_file_keeps_its_permissions_and_its_symbolic_link() {
    use std::os::unix::fs::{PermissionsExt as _, symlink};

    let site = starter();
    let (link, real) = (site.join("site.toml"), site.join("real.toml"));
    fs::rename(&link, &real).unwrap();
    symlink("real.toml", &link).unwrap();
    fs::set_permissions(&real, fs::Permissions::from_mode(0o664)).unwrap();
    create(&site, &["ring"]);
    assert!(link.is_symlink() && site.read("real.toml").contains("[packs.ring]"));
    assert_eq!(real.metadata().unwrap().permissions().mode() & 0o777, 0o664);
}
