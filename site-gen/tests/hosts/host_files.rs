//! Tests the publishing of `robots.txt`, `_headers` and the other files that hosting services read.

use site_gen::Severity;

use crate::support::Project;
use crate::support::site_in_memory::Built;
use crate::support::site_on_disk::{DOCUSAURUS_CLASSIC, build};

const BASE: &str = "base_url = \"https://example.org/\"\n";

const FILES: [(&str, &str); 7] = [
    ("robots.txt", "User-agent: *\r\nDisallow: /\r\n"),
    ("CNAME", "harbor.example.org\n"),
    ("_headers", "/*\n  X-Robots-Tag: noindex\n"),
    ("_redirects", "/was/* /is/:splat 301\n"),
    (".htaccess", "<IfModule mod_authz_core.c>\nRequire all denied\n</IfModule>\n"),
    (".well-known/security.txt", "Contact: mailto:harbor@example.org\n"),
    (".well-known/matrix/server", "{}\n"),
];

const STARLIGHT: &str = "import starlight from '@astrojs/starlight';\nexport default { integrations: [starlight({ title: 'T' })] };\n";

/// For each kind of project: the configuration file, its text, the home page and the static folder.
const LAYOUTS: [[&str; 4]; 6] = [
    ["site.toml", BASE, "content/index.md", "static"],
    ["hugo.toml", "title = \"T\"\n", "content/_index.md", "static"],
    ["docusaurus.config.js", "export default { title: 'T' };\n", "docs/index.md", "static"],
    ["astro.config.mjs", STARLIGHT, "src/content/docs/index.md", "public"],
    ["docs/.vitepress/config.js", "export default { title: 'T' };\n", "docs/index.md", "docs/public"],
    ["book.toml", "[book]\nsrc = \"src\"\n", "src/README.md", "src"],
];

fn project([config, text, home, statics]: [&str; 4]) -> Project {
    let project = Project::of(&[("site.toml", BASE), (config, text), (home, "# Home\n")]);
    FILES.iter().for_each(|(name, text)| project.write(&format!("{statics}/{name}"), text));
    project
}

fn publishes(site: &Built, text: &str) -> bool {
    site.0.output.files.values().any(|bytes| String::from_utf8_lossy(bytes).contains(text))
}

#[test]
fn they_are_published_unchanged_each_with_a_note() {
    for layout in LAYOUTS {
        let site = project(layout).built().passing_strict();
        let notes = site.of_rule("host-file");
        assert_eq!(notes.len(), FILES.len(), "{layout:?}: {notes:#?}");
        for (name, text) in FILES {
            assert_eq!(site.text(name), text, "{layout:?}");
            let note = site.problem(&format!("`{name}` is published"));
            assert!(note.file.replace('\\', "/").ends_with(&format!("{}/{name}", layout[3])), "{note:?}");
        }
        assert!(!site.0.output.files.keys().any(|name| name.starts_with("assets/_headers")));
    }
}

#[test]
fn the_report_does_not_call_them_omitted() {
    let report = site_gen::internal::format_human(project(LAYOUTS[0]).built().problems(), false).concat();
    assert!(
        report.starts_with("note: check these before you publish:") && !report.contains("omitted"),
        "{report}"
    );
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn the_owner_can_refuse_them_all() {
    for layout in LAYOUTS.into_iter().chain([["site.toml", BASE, "content/index.md", "content"]]) {
        let project = project(layout);
        project.write("site.toml", format!("{BASE}host_files = false\n"));
        let site = project.built().passing_strict();
        for (name, text) in FILES {
            assert!(!publishes(&site, text) || text == "{}\n", "{layout:?}: {name}");
            assert!(name == "robots.txt" || !site.0.output.files.contains_key(name), "{layout:?}: {name}");
        }
        assert_eq!(site.of_rule("host-file").len(), FILES.len(), "{layout:?}: {:#?}", site.problems());
    }
}

#[test]
fn a_plain_folder_keeps_its_robots_file_although_nothing_links_to_it() {
    let project = Project::of(&[("README.md", "# Home\n"), FILES[0], ("notes.txt", "Private")]);
    let options =
        site_gen::BuildOptions { base_url: Some("https://example.org/".to_owned()), ..project.options() };
    let site = Built(site_gen::internal::generate(&options, &site_gen::Silent).unwrap());
    assert_eq!(site.text("robots.txt"), FILES[0].1);
    assert!(!site.0.output.files.contains_key("notes.txt"));
}

#[test]
fn the_content_takes_precedence_and_the_other_file_is_reported() {
    let project = project(LAYOUTS[0]);
    project.write("content/CNAME", "first.example.org\n");
    let site = project.built().passing_strict();
    assert_eq!(site.text("CNAME"), "first.example.org\n");
    assert_eq!(site.problem("takes precedence").severity, Severity::Note);
}

#[test]
fn scripts_and_hidden_files_in_well_known_are_not_published() {
    for layout in LAYOUTS {
        let project = project(layout);
        project.write(&format!("{}/.well-known/page.html", layout[3]), "<script>WITHHELD</script>");
        project.write(&format!("{}/.well-known/.env", layout[3]), "WITHHELD");
        let site = project.built();
        assert!(!publishes(&site, "WITHHELD"), "{layout:?}");
        assert!(site.problem("could run scripts").file.ends_with("page.html"));
        project.write("site.toml", "trust_raw_html = true\n");
        assert!(project.built().text(".well-known/page.html").contains("<script>"));
    }
}

#[test]
#[cfg(unix)]
fn a_symbolic_link_reaches_neither_hidden_files_nor_other_projects() {
    let project = Project::of(&[
        ("hugo.toml", "title = \"T\"\n"),
        ("content/_index.md", "# Home\n"),
        ("static/a.txt", ""),
    ]);
    for name in [".env", "../outside/secret.txt"] {
        project.write(name, "WITHHELD");
    }
    project.write("deploy/domain", "harbor.example.org");
    for (link, target) in
        [("_headers", "../.env"), (".well-known", "../../outside"), ("CNAME", "../deploy/domain")]
    {
        std::os::unix::fs::symlink(target, project.join("static").join(link)).unwrap();
    }
    let site = project.built();
    assert!(!publishes(&site, "WITHHELD"));
    assert_eq!(site.of_rule("symlink").len(), 2);
    assert_eq!(site.text("CNAME"), "harbor.example.org");
}

#[test]
fn a_cached_build_notices_an_edit() {
    let project = project(LAYOUTS[1]);
    let options = site_gen::BuildOptions { cache: Some(project.join("../cache")), ..project.options() };
    for text in ["Require all denied\n", "Require all granted\n"] {
        project.write("static/.htaccess", text);
        site_gen::build(&options, &site_gen::Silent).unwrap();
        assert_eq!(project.read("dist/.htaccess"), text);
    }
}

#[test]
fn host_files_come_from_every_folder_that_the_generator_copies() {
    let named = "export default { title: 'T', staticDirectories: ['files'] }";
    for (config, page, folder) in [
        (("website/docusaurus.config.js", DOCUSAURUS_CLASSIC.1), "website/docs/a.md", "website/static"),
        ((DOCUSAURUS_CLASSIC.0, named), "docs/a.md", "files"),
        (("hugo.toml", "baseURL = 'https://a.org/'\nstaticDir = 'files'"), "content/a.md", "files"),
    ] {
        let [domain, rules] = ["CNAME", "_redirects"].map(|name| format!("{folder}/{name}"));
        let site = build(&[config, (page, "# A")], &[(&domain, "a.org"), (&rules, "/b /c")]);
        assert_eq!([&site.files["CNAME"], &site.files["_redirects"]], ["a.org", "/b /c"], "{folder}");
    }
}
