//! Builds one page, and checks its HTML and diagnostics.

use site_gen::internal::{Generated, generate};
use site_gen::{BuildOptions, Silent};

use super::{Project, without_standard_notes};

/// A file's path and text.
pub(crate) type File<'a> = (&'a str, &'a str);

pub(crate) const PLAIN: File<'_> = ("site.toml", "");

pub(crate) const MKDOCS_CONFIG: File<'_> =
    ("mkdocs.yml", "site_name: Site\ndocs_dir: content\nmarkdown_extensions: [pymdownx.arithmatex]\n");

pub(crate) const HUGO_CONFIG: File<'_> = ("hugo.toml", "title = 'Site'\n");

pub(crate) const VITEPRESS_CONFIG: File<'_> = ("content/.vitepress/config.js", "export default {}\n");

/// A rendered page and the diagnostics of its build.
#[derive(Debug)]
pub(crate) struct Page {
    pub(crate) html: String,
    /// Each diagnostic as `LINE: MESSAGE`.
    pub(crate) diagnostics: Vec<String>,
}

impl Page {
    /// Builds `markdown` as the page `page.md`, beside other files.
    pub(crate) fn build(others: &[File<'_>], markdown: &str) -> Self {
        let site = build(&[others, &[("content/page.md", markdown), ("content/a.png", "")]].concat());
        let diagnostics = site.report.diagnostics.iter().map(|diagnostic| {
            format!("{}: {}", diagnostic.place.as_ref().map_or(0, |place| place.line), diagnostic.message)
        });
        Self { html: html_of(&site, "page"), diagnostics: diagnostics.collect() }
    }

    /// Asserts that the HTML contains these parts, in this order.
    #[track_caller]
    pub(crate) fn has(&self, parts: &[&str]) -> &Self {
        let mut rest = self.html.as_str();
        for part in parts {
            rest = rest.split_once(part).unwrap_or_else(|| panic!("no {part} in {self:?}")).1;
        }
        self
    }

    #[track_caller]
    pub(crate) fn lacks(&self, part: &str) -> &Self {
        assert!(!self.html.contains(part), "{part} in {self:?}");
        self
    }

    /// Asserts that each of `parts` matches one diagnostic, in order, and that there are no other diagnostics.
    #[track_caller]
    pub(crate) fn reports(&self, parts: &[&str]) -> &Self {
        let matches = self.diagnostics.iter().zip(parts).all(|(found, part)| found.contains(part));
        assert!(matches && self.diagnostics.len() == parts.len(), "expected {parts:?}: {self:?}");
        self
    }
}

/// Builds a project with the default theme.
fn build_themed(files: &[File<'_>]) -> Generated {
    let root = Project::of(files);
    let options =
        BuildOptions { theme: Some(root.join("theme")).filter(|theme| theme.is_dir()), ..root.options() };
    without_standard_notes(generate(&options, &Silent).unwrap())
}

/// Builds a project whose pages consist of their title and body.
pub(crate) fn build(files: &[File<'_>]) -> Generated {
    let template = ("theme/templates/page.html", "{{ page.title_html | safe }}|{{ page.html | safe }}");
    build_themed(&[files, &[template]].concat())
}

pub(crate) fn html_of(site: &Generated, page: &str) -> String {
    String::from_utf8(site.output.files[&format!("{page}/index.html")].to_vec()).unwrap()
}
