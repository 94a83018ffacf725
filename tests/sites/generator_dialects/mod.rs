//! Tests the output and diagnostics for unmodified projects written for other generators.

mod blocks;
mod files;
mod formulas;
mod languages;
mod links;
mod missed;
mod navigation;
mod places;
mod reporting;

use site_gen::{BuildOptions, Diagnostic, Generated, Silent, generate};
use whole_site_tests::Project;

/// A minimal Hugo project: the name and text of its configuration file, and the path of a page. The constants below
/// describe other generators in the same way.
const HUGO: (&str, &str, &str) = ("hugo.toml", "title = 'Site'\n", "content/page.md");
const MKDOCS: (&str, &str, &str) = ("mkdocs.yml", "site_name: Site\n", "docs/page.md");
const MDBOOK: (&str, &str, &str) = ("book.toml", "[book]\nsrc = 'src'\n", "src/page.md");
const DOCUSAURUS: (&str, &str, &str) = ("docusaurus.config.js", "", "docs/page.md");
const MDX: (&str, &str, &str) = ("docusaurus.config.js", "", "docs/page.mdx");
const VITEPRESS: (&str, &str, &str) = ("docs/.vitepress/config.js", "export default {}\n", "docs/page.md");

/// Makes `content/` the content folder if the configured generator has no folder of its own.
const SITE_TOML: (&str, &str) = ("site.toml", "");

/// The path of the page template that [`project`] writes, relative to the project's root.
const PAGE: &str = "../theme/templates/page.html";
const INDEX: &str = "../theme/templates/index.html";

/// Builds a project. Each page contains only the site's title and its body.
fn project(files: &[(&str, &str)]) -> Generated {
    let template = "{{ site.title }}|{{ page.html | safe }}";
    let project = Project::of(&[&[(PAGE, template), (INDEX, template)], files].concat());
    let options = BuildOptions { theme: Some(project.path().join("../theme/")), ..project.options() };
    whole_site_tests::without_standard_notes(generate(&options, &Silent).unwrap())
}

fn page(site: &Generated, folder: &str) -> String {
    String::from_utf8(site.output.files[&format!("{folder}index.html")].to_vec()).unwrap()
}

/// Returns the diagnostics as they are shown to users.
fn shown_diagnostics(site: &Generated) -> Vec<Diagnostic> {
    site_gen::check::once_a_kind(&site.report.diagnostics)
}

fn rules(site: &Generated) -> Vec<&str> {
    shown_diagnostics(site).iter().map(|diagnostic| diagnostic.rule).collect()
}

/// Builds one page, and checks that its HTML contains each of `has` and none of `lacks`, and that the rules of its
/// diagnostics equal `expected_messages`.
#[track_caller]
fn check(markdown: &str, has: &[&str], lacks: &[&str], expected_messages: &[&str]) {
    let site = project(&[("index.md", markdown), ("a.png", "")]);
    let html = page(&site, "");
    has.iter().for_each(|part| assert!(html.contains(part), "no {part} in {html}"));
    lacks.iter().for_each(|part| assert!(!html.contains(part), "{part} in {html}"));
    assert_eq!(rules(&site), expected_messages, "{:?}", site.report.diagnostics);
}

/// Builds a one-page project with another generator's configuration.
fn configured(config: (&str, &str), markdown: &str) -> Generated {
    project(&[config, SITE_TOML, ("content/index.md", markdown)])
}

/// Builds a project, and returns its home page's navigation as text, with each entry's children in parentheses. Also
/// returns the built site. The book layout is used, because it shows all sidebars as one list.
fn navigation(files: &[(&str, &str)]) -> (String, Generated) {
    let configs = ["config", "sidebars.", "mkdocs.", "hugo.", "book.toml", "zensical."];
    let has_generator = files.iter().any(|(name, _)| configs.iter().any(|part| name.contains(part)));
    let layout = [("site.toml", "layout = 'book'")];
    let site =
        project(&[&layout[..usize::from(has_generator)], files, &[(INDEX, "{{ nav | safe }}")]].concat());
    let html = page(&site, "").replace("<ul>", "(").replace("</ul>", ")").replace("</li><li>", " ");
    (html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect(), site)
}

/// Builds a page in a generator's project. Checks that its HTML contains each of `has` and none of `lacks`, and that
/// its diagnostic messages contain the parts in `expected_messages`.
#[track_caller]
fn check_in(
    tool: (&str, &str, &str),
    markdown: &str,
    has: &[&str],
    lacks: &[&str],
    expected_messages: &[&str],
) {
    let site = project(&[(tool.0, tool.1), (tool.2, markdown)]);
    let html = page(&site, "page/");
    has.iter().for_each(|part| assert!(html.contains(part), "no {part} in {html}"));
    lacks.iter().for_each(|part| assert!(!html.contains(part), "{part} in {html}"));
    let messages: Vec<&str> =
        site.report.diagnostics.iter().map(|problem| problem.message.as_str()).collect();
    let has_messages = messages.len() == expected_messages.len()
        && messages.iter().zip(expected_messages).all(|(message, part)| message.contains(part));
    assert!(has_messages, "{messages:?}");
}

/// Parses a page, and returns the debug representation of its title heading's pieces, and its plain title.
fn heading(markdown: &str, has_macros: bool) -> (String, String) {
    use site_gen::parse::{Dialect, ParseOptions, parse};
    let options =
        ParseOptions { dialect: Dialect { has_macros, ..Dialect::default() }, ..ParseOptions::default() };
    let document = parse(&site_gen::source::SourcePath::new("page.md"), markdown, options);
    (format!("{:?}", document.title_pieces), document.title)
}
