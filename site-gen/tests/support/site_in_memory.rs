//! A site that was built in memory, and assertions about its files and diagnostics.

use site_gen::Diagnostic;
use site_gen::internal::Generated;

use super::Project;
use super::layouts::between;

pub(crate) struct Built(pub(crate) Generated);

impl Built {
    pub(crate) fn sidebar(&self, page: &str) -> &str {
        between(self.text(page), "id=\"_nav\"", "</nav>")
    }

    /// Returns whether each collapsible group of a page's sidebar is expanded, in order.
    pub(crate) fn groups(&self, page: &str) -> Vec<bool> {
        let tags = self.sidebar(page).split("<details").skip(1);
        tags.map(|rest| rest.split('>').next().unwrap().ends_with(" open")).collect()
    }
}

impl Project {
    pub(crate) fn built(&self) -> Built {
        Built(self.generate())
    }
}

impl Built {
    #[track_caller]
    pub(crate) fn passing_strict(self) -> Self {
        assert!(!self.0.report.failed(true), "{:#?}", self.problems());
        self
    }

    #[track_caller]
    pub(crate) fn text(&self, name: &str) -> &str {
        let bytes =
            self.0.output.files.get(name).unwrap_or_else(|| panic!("no `{name}`: {:#?}", self.problems()));
        std::str::from_utf8(bytes).unwrap()
    }

    /// Returns the text of a page's `<article>`, without markup and with whitespace collapsed.
    pub(crate) fn words(&self, name: &str) -> String {
        let article = self.text(name).split_once("<article").unwrap().1.split_once("</article>").unwrap().0;
        let text: String = article.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect();
        text.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Returns the URL of the output file whose name starts with `prefix`, and asserts that there is exactly one.
    #[track_caller]
    pub(crate) fn url(&self, prefix: &str) -> &str {
        let found: Vec<_> = self.0.output.files.keys().filter(|name| name.starts_with(prefix)).collect();
        assert_eq!(found.len(), 1, "{prefix}: {found:?}");
        found[0]
    }

    pub(crate) fn asset(&self, prefix: &str) -> &str {
        self.text(self.url(prefix))
    }

    pub(crate) fn has_file(&self, part: &str) -> bool {
        self.0.output.files.keys().any(|name| name.contains(part))
    }

    pub(crate) fn problems(&self) -> &[Diagnostic] {
        &self.0.report.diagnostics
    }

    pub(crate) fn of_rule(&self, rule: &str) -> Vec<&Diagnostic> {
        self.problems().iter().filter(|problem| problem.rule == rule).collect()
    }

    /// Returns the first diagnostic whose message contains `part`, and panics if there is none.
    #[track_caller]
    pub(crate) fn problem(&self, part: &str) -> &Diagnostic {
        let found = self.problems().iter().find(|problem| problem.message.contains(part));
        found.unwrap_or_else(|| panic!("no `{part}` in {:#?}", self.problems()))
    }
}

pub(crate) fn plain_site(files: &[(&str, &str)]) -> Built {
    Project::of(&[&[("site.toml", "title = 'Orchard'\ntypography = false")], files].concat()).built()
}

/// Builds a native site whose home page has this text under its title.
pub(crate) fn plain_page(markdown: &str) -> Built {
    plain_site(&[("content/index.md", &format!("# Orchard\n\n{markdown}\n"))])
}

pub(crate) fn home_article(site: &Built) -> &str {
    site.text("index.html").split_once("<article").unwrap().1.split_once("</article>").unwrap().0
}

/// Asserts that each text, as a paragraph, is published unchanged and without a diagnostic.
#[track_caller]
pub(crate) fn assert_literal(texts: &[&str]) {
    let site = plain_page(&texts.join("\n\n"));
    assert_contains(&site.words("index.html").replace("&quot;", "\""), texts);
    assert!(site.problems().is_empty(), "{:#?}", site.problems());
}

pub(crate) fn built(files: &[(&str, &str)]) -> Built {
    Project::of(files).built()
}

/// Builds a native site with a `site.toml`, a home page with this text under its title, and other files.
pub(crate) fn native(config: &str, page: &str, files: &[(&str, &str)]) -> Built {
    built(&[&[("site.toml", config), ("content/index.md", &format!("# Harbor\n\n{page}\n"))], files].concat())
}

pub(crate) fn line(problem: &Diagnostic) -> usize {
    problem.place.as_ref().unwrap().line
}

#[track_caller]
pub(crate) fn assert_contains(text: &str, parts: &[&str]) {
    parts.iter().for_each(|part| assert!(text.contains(part), "no `{part}` in:\n{text}"));
}

#[track_caller]
pub(crate) fn assert_lacks(text: &str, parts: &[&str]) {
    parts.iter().for_each(|part| assert!(!text.contains(part), "`{part}` in:\n{text}"));
}
