//! Builds projects with a theme that shows only the site's title and the page's body.

use site_gen::internal::{Generated, generate};
use site_gen::{BuildOptions, Diagnostic, Severity, Silent};

use super::{Project, without_standard_notes};

/// A minimal Hugo project: the name and text of its configuration file, and the path of a page. The constants below
/// describe other generators in the same way.
pub(crate) const HUGO_PAGE: (&str, &str, &str) = ("hugo.toml", "title = 'Site'\n", "content/page.md");

pub(crate) const MKDOCS_PAGE: (&str, &str, &str) = ("mkdocs.yml", "site_name: Site\n", "docs/page.md");

pub(crate) const MDBOOK_PAGE: (&str, &str, &str) = ("book.toml", "[book]\nsrc = 'src'\n", "src/page.md");

pub(crate) const DOCUSAURUS_PAGE: (&str, &str, &str) = ("docusaurus.config.js", "", "docs/page.md");

pub(crate) const MDX_PAGE: (&str, &str, &str) = ("docusaurus.config.js", "", "docs/page.mdx");

pub(crate) const VITEPRESS_PAGE: (&str, &str, &str) =
    ("docs/.vitepress/config.js", "export default {}\n", "docs/page.md");

/// Makes `content/` the content folder if the configured generator has no folder of its own.
pub(crate) const SITE_TOML: (&str, &str) = ("site.toml", "");

/// The path of the page template that [`project`] writes, relative to the project's root.
pub(crate) const PAGE: &str = "../theme/templates/page.html";

pub(crate) const INDEX: &str = "../theme/templates/index.html";

pub(crate) fn has_page(site: &Generated, folder: &str) -> bool {
    site.output.files.contains_key(&format!("{folder}/index.html"))
}

/// Returns the message and hint of each diagnostic.
pub(crate) fn messages_and_hints(files: &[(&str, &str)]) -> Vec<String> {
    let all = shown_diagnostics(&project(files));
    all.into_iter().map(|one| format!("{}; {}", one.message, one.hint.unwrap_or_default())).collect()
}

#[track_caller]
pub(crate) fn check_messages(files: &[(&str, &str)], parts: &[&str]) {
    let messages = messages_and_hints(files);
    assert!(
        messages.len() == parts.len() && messages.iter().zip(parts).all(|(one, part)| one.contains(part)),
        "{messages:?}"
    );
}

pub(crate) fn severities(site: &Generated) -> Vec<Severity> {
    shown_diagnostics(site).iter().map(|problem| problem.severity).collect()
}

/// Builds a project. Each page contains only the site's title and its body.
pub(crate) fn project(files: &[(&str, &str)]) -> Generated {
    let template = "{{ site.title }}|{{ page.html | safe }}";
    let project = Project::of(&[&[(PAGE, template), (INDEX, template)], files].concat());
    let options = BuildOptions { theme: Some(project.path().join("../theme/")), ..project.options() };
    without_standard_notes(generate(&options, &Silent).unwrap())
}

pub(crate) fn page(site: &Generated, folder: &str) -> String {
    String::from_utf8(site.output.files[&format!("{folder}index.html")].to_vec()).unwrap()
}

/// Returns the diagnostics as they are shown to users.
pub(crate) fn shown_diagnostics(site: &Generated) -> Vec<Diagnostic> {
    site_gen::internal::group_by_cause(&site.report.diagnostics)
}

pub(crate) fn rules(site: &Generated) -> Vec<&str> {
    shown_diagnostics(site).iter().map(|diagnostic| diagnostic.rule).collect()
}

/// Builds one page, and checks that its HTML contains each of `has` and none of `lacks`, and that the rules of its
/// diagnostics equal `expected_messages`.
#[track_caller]
pub(crate) fn check(markdown: &str, has: &[&str], lacks: &[&str], expected_messages: &[&str]) {
    let site = project(&[("index.md", markdown), ("a.png", "")]);
    let html = page(&site, "");
    has.iter().for_each(|part| assert!(html.contains(part), "no {part} in {html}"));
    lacks.iter().for_each(|part| assert!(!html.contains(part), "{part} in {html}"));
    assert_eq!(rules(&site), expected_messages, "{:?}", site.report.diagnostics);
}

/// Builds a one-page project with another generator's configuration.
pub(crate) fn configured(config: (&str, &str), markdown: &str) -> Generated {
    project(&[config, SITE_TOML, ("content/index.md", markdown)])
}

/// Builds a project, and returns its home page's navigation as text, with each entry's children in parentheses. Also
/// returns the built site. The book layout is used, because it shows all sidebars as one list.
pub(crate) fn navigation(files: &[(&str, &str)]) -> (String, Generated) {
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
pub(crate) fn check_in(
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

/// Parses a page, and returns the debug representation of its title heading's nodes, and its plain title.
pub(crate) fn heading(markdown: &str, has_macros: bool) -> (String, String) {
    use site_gen::internal::{ParseOptions, parse};
    let mut options = ParseOptions::default();
    options.dialect.has_macros = has_macros;
    let document = parse(&site_gen::internal::SourcePath::new("page.md"), markdown, options);
    (document.debug_title(), document.title)
}
