//! One small project per adapter, in `../adapters/NAME/`, and a snapshot of what is built from it, in `NAME.snap`.
//!
//! `UPDATE_EXPECT=1 cargo test --workspace --test generator adapters::` rewrites the snapshots.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use expect_test::expect_file;
use site_gen::internal::generate;
use site_gen::{BuildOptions, DemoMode, Silent};

use crate::support::{Project, visible_entries};

/// A minimal page template, which keeps the snapshots independent of the built-in theme.
const TEMPLATE: &str = "{{ site.title }} [{{ site.language }}] / {{ page.title }}\n{{ page.html | safe }}";

fn package() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
}

/// Reduces HTML to one line of text for a snapshot, keeping link and image targets and the nesting of lists.
fn outline(html: &str) -> String {
    let mut parts = html.split('<');
    let mut text = parts.next().unwrap().to_owned();
    for (tag, rest) in parts.filter_map(|part| part.split_once('>')) {
        let target = [" href=\"", " src=\""].iter().find_map(|key| tag.split_once(key)?.1.split('"').next());
        match (tag.split(' ').next().unwrap(), target) {
            (_, Some(target)) => write!(text, "<{target}>").unwrap(),
            ("ul", _) => text.push_str(" ("),
            ("/ul", _) => text.push(')'),
            ("/li", _) => text.push_str("; "),
            (name @ ("math" | "mark"), _) => write!(text, "<{name}>").unwrap(),
            _ => {}
        }
        text.push_str(rest);
    }
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn snapshot(root: &Path) -> String {
    let index = format!("{TEMPLATE}\nNavigation: {{{{ nav | safe }}}}");
    let theme = Project::of(&[("templates/page.html", TEMPLATE), ("templates/index.html", &index)]);
    let options = BuildOptions {
        demos: DemoMode::None,
        config_required: false,
        theme: Some(theme.path().to_owned()),
        ..BuildOptions::new(root.join("site.toml"))
    };
    let site = generate(&options, &Silent).unwrap();
    let mut snapshot = String::new();
    let is_ours = |name: &str| {
        name.starts_with("assets/")
            || name.starts_with("llms")
            || name.ends_with(".md")
            || [".nojekyll", "404.html"].contains(&name)
    };
    for (name, bytes) in site.output.files.iter().filter(|(name, _)| !is_ours(name)) {
        let text = String::from_utf8_lossy(bytes);
        match text.split_once("content=\"0; url=") {
            Some((_, rest)) => writeln!(snapshot, "{name} -> {}", rest.split('"').next().unwrap()),
            None if name.ends_with(".html") => writeln!(snapshot, "{name}\n    {}", outline(&text)),
            None => writeln!(snapshot, "{name}"),
        }
        .unwrap();
    }
    for problem in &site.report.diagnostics {
        let file = Path::new(&problem.file).strip_prefix(root).unwrap().to_str().unwrap().replace('\\', "/");
        writeln!(snapshot, "{:?}[{}] {file}: {}", problem.severity, problem.rule, problem.message).unwrap();
    }
    snapshot
}

#[test]
fn every_adapter_builds_its_fixture_project() {
    let modules = visible_entries(&package().join("src/adapters"));
    let names = modules.iter().map(|path| path.file_stem().unwrap().to_str().unwrap().to_owned());
    let common = [
        "content_folder",
        "discovery",
        "mod",
        "nested",
        "selection",
        "shared",
        "site_folder",
        "theme_files",
        "unread_configs",
    ];
    for name in names.filter(|name| !common.contains(&name.as_str())) {
        let root = package().join("tests/adapters").join(&name);
        assert!(root.is_dir(), "add a fixture project in {}", root.display());
        expect_file![root.with_extension("snap")].assert_eq(&snapshot(&root));
    }
}
