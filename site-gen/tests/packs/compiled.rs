//! Sites that use a compiled pack. None of these tests has Rust on its `PATH`.

use super::module::{Module, ok};
use super::site::CONFIG;
use crate::support::Project;

fn ring() -> Module {
    Module::new("ring", "first picture")
}

fn names_with(site: &Project, part: &str) -> Vec<String> {
    site.files("dist").into_keys().filter(|name| name.contains(part)).collect()
}

fn embed_files(site: &Project) -> Vec<String> {
    site.files("dist").into_keys().filter(|name| name.starts_with("embed/")).collect()
}

#[test]
fn a_pack_gets_a_figure_an_embed_page_a_playground_page_and_only_its_own_module() {
    let site = Project::with_pack(&ring().bytes());
    site.write("site.toml", format!("playground = true\n{CONFIG}"));
    site.set_fence("nodes = 4\nask = \"who\"");
    site.succeed(&["build"]);

    let page = site.read("dist/index.html");
    let figure =
        r#"data-family="pack_my_pack" data-settings="seed=0;nodes=4;scenario=lost-token" data-ask="who""#;
    for part in [figure, "<svg>first picture</svg>", "<figcaption>Passes a token.", "data-pack_my_pack="] {
        assert!(page.contains(part), "{part}\n{page}");
    }
    assert_eq!(embed_files(&site), ["embed/embed.js", "embed/ring/index.html"]);
    assert!(site.read("dist/embed/ring/index.html").contains("Ring &lt;of&gt; nodes"));
    assert!(site.read("dist/playground/index.html").contains("first picture"));
    assert!(site.read("dist/playground/ring/index.html").contains("#demo:ring:scenario=duplicate"));
    let output = site.files("dist");
    let modules: Vec<_> =
        output.iter().filter(|(name, _)| name.ends_with(".wasm")).map(|(_, it)| it).collect();
    let [module] = modules[..] else { panic!("{} modules are published", modules.len()) };
    let module = String::from_utf8_lossy(module);
    assert!(module.contains("first picture") && module.contains("remaining_fuel"));
    let mut search = output.iter().filter(|(name, _)| name.starts_with("assets/search/"));
    assert!(search.any(|(_, bytes)| String::from_utf8_lossy(bytes).contains("Circulating")));
}

#[test]
fn a_demos_own_option_named_steps_is_not_a_script() {
    let manifest = ["demo", "ring", "steps", "true", "option", "steps", "option.integer", "1 9 5"];
    let site = Project::with_pack(&ring().on("manifest", ok(&manifest)).bytes());
    site.set_fence("steps = 4");
    site.succeed(&["build"]);
    assert!(site.read("dist/index.html").contains("data-settings=\"seed=0;steps=4\""));
}

#[test]
fn the_element_is_defined_only_if_the_embed_pages_can_respond_to_it() {
    let site = Project::with_pack(&ring().bytes());
    let defines_element = || {
        site.succeed(&["build"]);
        site.read("dist/embed/embed.js").contains("customElements.define")
    };
    assert!(defines_element());
    site.write("templates/demo.html", "<!doctype html><title>{{ title }}</title>{{ figure | safe }}");
    assert!(!defines_element());
}

#[test]
fn an_unused_pack_is_not_published() {
    let site = Project::with_pack(&ring().bytes());
    site.write("other.wasm", Module::new("other", "").bytes());
    site.write("site.toml", format!("{CONFIG}[packs.unused]\npath = \"other.wasm\"\n"));
    site.succeed(&["build"]);
    assert_eq!(names_with(&site, "pack_unused"), [""; 0]);
    assert_eq!(embed_files(&site), ["embed/embed.js", "embed/ring/index.html"]);
}

#[test]
fn previews_are_shown_without_modules_and_the_duration_counts_toward_reading_time() {
    let site = Project::with_pack(&ring().bytes());
    site.write("content/module-1.1-ring.md", "# Ring\n\n**Time:** 10 min\n\n```demo\nid = \"ring\"\n```\n");
    site.succeed(&["build", "--demos", "none"]);
    assert!(site.read("dist/index.html").contains("first picture"));
    assert_eq!(names_with(&site, ".wasm"), [""; 0]);
    let report = site.succeed(&["check", "--format", "json"]).stdout;
    assert!(report.contains("\"demos\":10") && report.contains("\"questions\":1"), "{report}");
}

#[test]
fn a_changed_pack_gives_the_same_site_as_a_cold_build() {
    let changed = Module::new("ring", "second picture").bytes();
    let (warm, cold) = (Project::with_pack(&ring().bytes()), Project::with_pack(&changed));
    for site in [&warm, &cold] {
        site.write("site.toml", format!("playground = true\n{CONFIG}"));
        site.succeed(&["build"]);
    }
    warm.write("ring.wasm", changed);
    warm.succeed(&["build"]);
    assert!(warm.read("dist/index.html").contains("second picture"));
    assert!(warm.files("dist") == cold.files("dist"));
}

#[test]
fn options_are_checked_by_the_manifest_and_by_the_pack() {
    let site =
        Project::with_pack(&ring().on("validate", ok(&["error", "too many", "error.key", "nodes"])).bytes());
    site.set_fence("nodes = 99\nspeed = 1");
    assert_eq!(
        site.errors(),
        ["content/README.md:5: too many", "content/README.md:6: `ring` has no option `speed`"]
    );
}

#[test]
fn a_comparison_reaches_the_figure() {
    let site = Project::with_pack(&ring().on("validate", ok(&["comparison", "nodes:3"])).bytes());
    site.set_fence("compare = \"nodes=3\"");
    site.succeed(&["build"]);
    assert!(site.read("dist/index.html").contains("=nodes:3\""));
}

#[test]
fn an_outdated_run_is_shown_and_renewed() {
    let module = ring()
        .on("validate", ok(&["run", "seed=5;v=1", "run.replay", "changed"]))
        .on("migrate", ok(&["outcome", "renewed", "link", "demo:ring:seed=5;v=2"]));
    let site = Project::with_pack(&module.bytes());
    site.set_fence("run = \"#demo:ring:seed=5;v=1\"");
    assert!(site.succeed(&["build"]).stderr.contains("`ring` has changed since this run was saved"));
    assert!(site.read("dist/index.html").contains("data-settings=\"seed=5;v=1\""));
    site.succeed(&["renew"]);
    assert!(site.read("content/README.md").contains("run = \"#demo:ring:seed=5;v=2\""));
}

#[test]
fn the_list_of_demos_includes_packs_and_reports_broken_ones() {
    let site = Project::with_pack(&ring().bytes());
    let list = site.succeed(&["demos"]).stdout;
    assert!(list.starts_with("raft-election") && list.contains("ring: Ring <of> nodes"), "{list}");
    assert!(list.contains("nodes: 3 to 7 (default: 5)"), "{list}");
    site.write("ring.wasm", "text");
    let outcome = site.run(&["demos"]);
    assert_eq!(outcome.code, 1);
    assert!(outcome.stderr.contains("the pack `my-pack` is not a valid WebAssembly module"));
}

#[test]
fn markdown_cannot_enable_a_pack() {
    let site = Project::with_pack(&ring().bytes());
    site.write("site.toml", "");
    site.set_fence("path = \"ring.wasm\"");
    assert_eq!(site.errors(), ["content/README.md:4: unknown demo `ring`"]);
}

#[test]
fn an_id_that_is_taken_or_unsafe_is_an_error() {
    let site = Project::with_pack(&ring().bytes());
    site.write("site.toml", format!("{CONFIG}[packs.second]\npath = \"other.wasm\"\n"));
    for (id, problem) in [
        ("ring", "the id `ring`, which the pack `my-pack` already uses"),
        ("paxos", "the id `paxos`, which a built-in demo already uses"),
        ("../up", "the invalid id `../up`"),
    ] {
        site.write("other.wasm", Module::new(id, "").bytes());
        assert_eq!(site.errors(), [format!("site.toml:5: the pack `second` has a demo with {problem}")]);
    }
}

#[test]
fn mistakes_in_the_configuration_are_reported_at_their_lines() {
    let site = Project::with_pack(&[]);
    site.write("content/README.md", "# Home\n");
    for (config, error) in [
        ("emit_demos = true", "1: `emit_demos` must be"),
        ("packs = 1", "1: `packs` must be a table"),
        ("[packs.My_Pack]\npath = \"ring.wasm\"", "1: `My_Pack` is not a valid pack name"),
        ("[packs.a]", "1: the pack `a` has no `path`"),
        ("[packs.a]\nfolder = \"x\"", "2: unknown key `folder` in `[packs.a]`"),
        ("[packs.a]\npath = 1", "2: `path` must name"),
        ("[packs.a]\npath = \"missing.wasm\"", "2: cannot read the pack `a` from `missing.wasm`"),
        ("[packs.a]\npath = \".\"", "2: the folder `.` of the pack `a` has no `Cargo.toml`"),
    ] {
        site.write("site.toml", config);
        let errors = site.errors();
        assert!(errors.iter().any(|found| found.starts_with(&format!("site.toml:{error}"))), "{errors:?}");
    }
}

#[test]
fn the_server_follows_a_pack_that_is_enabled_and_replaced_while_it_runs() {
    let site = Project::with_pack(&[]);
    site.write("site.toml", "");
    let server = site.serve();
    server.wait_until(|line| line.contains("serving on"));
    site.write("demos/ring.wasm", ring().bytes());
    site.write("site.toml", CONFIG.replace("ring.wasm", "demos/ring.wasm"));
    server.wait_for_page(&site, "first picture");
    site.write("demos/ring.wasm", Module::new("ring", "second picture").bytes());
    server.wait_for_page(&site, "second picture");
}
