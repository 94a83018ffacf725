//! Tests of branding, allowed hosts, and the other settings that customize a site.

mod adapters;
mod allow;
mod frame;
mod keys;
mod last_updated;
mod template_command;
mod words;

use site_gen::{BuildOptions, Diagnostic, Generated, Silent};

use crate::project::Project;

const SVG: &str = "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 8 8\"><circle r=\"4\"/></svg>";

impl Project {
    /// Creates a site with `config`, a home page and `guide.md`. The entries in `files` add files or replace these
    /// defaults.
    fn with(config: &str, files: &[(&str, &str)]) -> Self {
        let pages = [
            ("content/README.md", "# Home\n\n[Guide](guide.md)\n"),
            ("content/guide.md", "# Guide\n\n## Setup\n"),
        ];
        Self::of(&[&[("site.toml", config)], &pages[..], files].concat())
    }

    fn built(&self) -> Built {
        Built(self.generate())
    }

    /// Builds to disk with a cache, and returns the text of one output file.
    fn build_cached(&self, name: &str) -> String {
        let options = BuildOptions { cache: Some(self.join("../cache")), ..self.options() };
        let report = site_gen::build(&options, &Silent).unwrap();
        assert!(!report.failed(true), "{report:#?}");
        self.read(&format!("dist/{name}"))
    }
}

struct Built(Generated);

impl Built {
    #[track_caller]
    fn passing_strict(self) -> Self {
        assert!(!self.0.report.failed(true), "{:#?}", self.0.report.diagnostics);
        self
    }

    fn text(&self, name: &str) -> &str {
        std::str::from_utf8(&self.0.output.files[name]).unwrap()
    }

    /// Returns the URL of the output file whose name starts with `prefix`, and asserts that there is exactly one.
    #[track_caller]
    fn url(&self, prefix: &str) -> &str {
        let found: Vec<_> = self.0.output.files.keys().filter(|name| name.starts_with(prefix)).collect();
        assert_eq!(found.len(), 1, "{prefix}: {found:?}");
        found[0]
    }

    fn asset(&self, prefix: &str) -> &str {
        self.text(self.url(prefix))
    }

    fn has_file(&self, part: &str) -> bool {
        self.0.output.files.keys().any(|name| name.contains(part))
    }

    fn problems(&self) -> &[Diagnostic] {
        &self.0.report.diagnostics
    }

    /// Returns the first diagnostic whose message contains `part`, and panics if there is none.
    #[track_caller]
    fn problem(&self, part: &str) -> &Diagnostic {
        let found = self.problems().iter().find(|problem| problem.message.contains(part));
        found.unwrap_or_else(|| panic!("no `{part}` in {:#?}", self.problems()))
    }
}

fn line(problem: &Diagnostic) -> usize {
    problem.place.as_ref().unwrap().line
}

#[track_caller]
fn assert_contains(text: &str, parts: &[&str]) {
    parts.iter().for_each(|part| assert!(text.contains(part), "no `{part}` in:\n{text}"));
}

#[track_caller]
fn assert_lacks(text: &str, parts: &[&str]) {
    parts.iter().for_each(|part| assert!(!text.contains(part), "`{part}` in:\n{text}"));
}
