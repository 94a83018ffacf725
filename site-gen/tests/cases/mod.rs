//! Regression tests for inputs from real projects that produced an incorrect site or an unhelpful message.

mod code_blocks;
mod components;
mod dialects;
mod host_files;
mod hosting;
mod messages;
mod page_content;

use std::fs;
use std::path::PathBuf;

use site_gen::{BuildOptions, DemoMode, Diagnostic, Generated, Silent, generate};
use tempfile::TempDir;

/// A project in a temporary folder.
struct Project(TempDir);

impl Project {
    fn of(files: &[(&str, &str)]) -> Self {
        let project = Self(tempfile::tempdir().unwrap());
        files.iter().for_each(|(name, text)| project.write(name, text));
        project
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join("project").join(name)
    }

    fn write(&self, name: &str, contents: impl AsRef<[u8]>) {
        fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        fs::write(self.path(name), contents).unwrap();
    }

    fn options(&self) -> BuildOptions {
        BuildOptions {
            demos: DemoMode::None,
            config_required: false,
            ..BuildOptions::new(self.path("site.toml"))
        }
    }

    fn generate(&self) -> Built {
        Built(generate(&self.options(), &Silent).unwrap())
    }
}

fn built(files: &[(&str, &str)]) -> Built {
    Project::of(files).generate()
}

/// Builds a native site with a `site.toml`, a home page with this text under its title, and other files.
fn native(config: &str, page: &str, files: &[(&str, &str)]) -> Built {
    built(&[&[("site.toml", config), ("content/index.md", &format!("# Harbor\n\n{page}\n"))], files].concat())
}

struct Built(Generated);

impl Built {
    #[track_caller]
    fn passing_strict(self) -> Self {
        assert!(!self.0.report.failed(true), "{:#?}", self.problems());
        self
    }

    #[track_caller]
    fn text(&self, name: &str) -> &str {
        let bytes =
            self.0.output.files.get(name).unwrap_or_else(|| panic!("no `{name}`: {:#?}", self.problems()));
        std::str::from_utf8(bytes).unwrap()
    }

    /// Returns the text of a page's `<article>`, without markup and with whitespace collapsed.
    fn words(&self, name: &str) -> String {
        let article = self.text(name).split_once("<article").unwrap().1.split_once("</article>").unwrap().0;
        let text: String = article.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect();
        text.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    fn problems(&self) -> &[Diagnostic] {
        &self.0.report.diagnostics
    }

    fn of_rule(&self, rule: &str) -> Vec<&Diagnostic> {
        self.problems().iter().filter(|problem| problem.rule == rule).collect()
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
