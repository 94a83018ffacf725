//! Tests which built-in demos a site publishes alongside its packs.

use demos::demos::{FAMILIES, REGISTRY, family};

use super::module::Module;
use super::site::CONFIG;
use crate::support::Project;

fn count(site: &Project, part: &str) -> usize {
    site.files("dist").keys().filter(|name| name.contains(part)).count()
}

fn embed_pages(site: &Project) -> usize {
    site.files("dist/embed").keys().filter(|name| name.ends_with(".html")).count()
}

/// Checks both values of `emit_demos` in one test, so that one demo family's module is compiled first and the remaining
/// modules afterward.
#[test]
#[ignore = "compiles WebAssembly: .ci/run packs"]
fn emit_demos_selects_the_used_demos_or_all_of_them() {
    let site = Project::with_pack(&Module::new("ring", "").bytes());
    site.restore_rust();
    site.write("content/clocks.md", "# Clocks\n\n```demo\nid = \"clocks\"\n```\n");
    site.succeed(&["build"]);
    assert_eq!((embed_pages(&site), count(&site, "embed/clocks/"), count(&site, ".wasm-")), (2, 1, 2));
    assert_eq!(count(&site, &format!("assets/{}.wasm-", family("clocks").unwrap().name)), 1);

    site.write("site.toml", CONFIG.replace("emit_demos = \"used\"", ""));
    site.succeed(&["build"]);
    assert_eq!((embed_pages(&site), count(&site, ".wasm-")), (REGISTRY.len() + 1, FAMILIES.len() + 1));
    assert!(
        site.files("dist")
            .iter()
            .all(|(name, bytes)| !name.ends_with(".wasm") || bytes.starts_with(b"\0asm"))
    );
}
