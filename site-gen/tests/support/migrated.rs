//! Builds other generators' projects with the program, and checks what is published and reported.

use std::process::Output;

use serde_json::Value;

use super::Project;

pub(crate) const HOME: (&str, &str) = ("docs/index.md", "# Home");

pub(crate) const BOOK: [(&str, &str); 3] = [
    ("src/SUMMARY.md", "[Tides](sea/tides.md)\n\n- [Knots](knots.md)"),
    ("src/sea/tides.md", "# Tides"),
    ("src/knots.md", "# Knots"),
];

pub(crate) const HUGO: (&str, &str) = ("hugo.toml", "baseURL = 'https://example.org/'\n");

pub(crate) const MKDOCS: (&str, &str) = ("mkdocs.yml", "site_name: Site\n");

pub(crate) const DOCUSAURUS: &str = "docusaurus.config.js";

pub(crate) const VITEPRESS: &str = "docs/.vitepress/config.ts";

pub(crate) const STARLIGHT: (&str, &str) =
    ("astro.config.mjs", "export default { integrations: [starlight({ title: 'Site' })] }");

/// These tests run the command, which writes the site to `.out`.
impl Project {
    pub(crate) fn try_build(&self, arguments: &[&str]) -> Output {
        let all = ["build", "--demos", "none", "--format", "json", "--out", ".out"];
        self.command(&all).args(arguments).output().unwrap()
    }

    /// Builds the site, and returns each diagnostic as `severity[rule] file: message; hint`.
    #[track_caller]
    pub(crate) fn build(&self, arguments: &[&str]) -> Vec<String> {
        let output = self.try_build(arguments);
        assert!(output.status.success(), "{output:?}");
        report(&output)
    }

    pub(crate) fn has(&self, file: &str) -> bool {
        self.join(".out").join(file).is_file()
    }

    #[track_caller]
    pub(crate) fn text(&self, file: &str) -> String {
        assert!(self.has(file), "{file} is missing");
        self.read(&format!(".out/{file}"))
    }

    /// Returns the paths of the output files that contain `word`.
    pub(crate) fn files_with(&self, word: &str) -> Vec<String> {
        let files = self.files(".out").into_iter();
        files
            .filter(|(_, bytes)| memchr::memmem::find(bytes, word.as_bytes()).is_some())
            .map(|(name, _)| name)
            .collect()
    }
}

/// Builds a site without warnings, and returns it with the main text of its home page.
#[track_caller]
pub(crate) fn home(files: &[(&str, &str)]) -> (Project, String) {
    let project = Project::of(files);
    project.build(&["--strict"]);
    let html = project.text("index.html");
    let main = html.split_once("<main").unwrap().1.split_once("</main>").unwrap().0.to_owned();
    (project, main)
}

/// Builds `files` with each of `passages` in turn as a part of the page at `path`. Checks that `zzhidden` is in no output
/// file, and that each `zzshown` is in the page and in its copy. Returns the diagnostics of each build.
#[track_caller]
pub(crate) fn check_passages(files: &[(&str, &str)], path: &str, passages: &[&str]) -> Vec<Vec<String>> {
    let project = Project::of(files);
    let reports = passages.iter().map(|passage| {
        project.write(path, format!("---\ntitle: Home\nstaff: false\n---\n\n{passage}\n\nLast.\n"));
        let report = project.build(&[]);
        assert_eq!(project.files_with("zzhidden"), [""; 0], "{passage}");
        let html = project.text("index.html");
        for text in [html.split_once("<article").unwrap().1, &project.text("index.md")] {
            let counts = [text, passage].map(|text| text.matches("zzshown").count());
            assert!(counts[0] == counts[1] && text.contains("Last."), "{passage}: {text}");
        }
        report
    });
    reports.collect()
}

#[track_caller]
pub(crate) fn assert_not_reported(report: &[String], text: &str) {
    assert!(report.iter().all(|line| !line.contains(text)), "{text} in {report:#?}");
}

pub(crate) fn built(files: &[(&str, &str)]) -> (Project, Vec<String>) {
    let project = Project::of(files);
    let report = project.build(&["--strict"]);
    (project, report)
}

/// Returns the part of a page from the start tag that contains `start` to the next `end`.
#[track_caller]
pub(crate) fn part(project: &Project, file: &str, start: &str, end: &str) -> String {
    let html = project.text(file);
    html.split_once(start).unwrap().1.split_once(end).unwrap().0.to_owned()
}

pub(crate) fn sidebar(project: &Project, file: &str) -> String {
    part(project, file, "id=\"_nav\"", "</nav>")
}

#[track_caller]
pub(crate) fn assert_in_order(html: &str, words: &[&str]) {
    let places: Vec<_> = words.iter().map(|word| html.find(word)).collect();
    assert!(places[0].is_some() && places.is_sorted(), "{words:?} in {html}");
}

/// Builds a project, and checks that each original URL in `redirects` redirects to the expected page. Returns the
/// diagnostics.
#[track_caller]
pub(crate) fn check_redirects(files: &[(&str, &str)], redirects: &[(&str, &str)]) -> Vec<String> {
    let project = Project::of(files);
    let report = project.build(&[]);
    for (from, to) in redirects {
        let html = project.text(from);
        let target =
            html.split_once("content=\"0; url=").unwrap_or_else(|| panic!("{from} is not a redirect")).1;
        let mut path: Vec<_> = from.split('/').collect();
        path.pop();
        for name in target.split('"').next().unwrap().split('/') {
            if name == ".." { path.truncate(path.len() - 1) } else { path.push(name) }
        }
        assert_eq!(path.join("/"), format!("{to}index.html"), "{from}");
    }
    report
}

/// Builds `config` with some sources, and checks which sources appear in the output. Returns the diagnostics.
///
/// A source is written as `path`, as `path|front matter lines`, or as `path||text`, where the text starts the file
/// verbatim.
#[track_caller]
pub(crate) fn check_withheld(config: &[(&str, &str)], withheld: &[&str], published: &[&str]) -> Vec<String> {
    let project = Project::of(config);
    let word = |number: usize| format!("word{number}x");
    for (number, source) in withheld.iter().chain(published).enumerate() {
        let (path, head) = match source.split_once('|') {
            Some((path, text)) if text.starts_with('|') => (path, text[1..].to_owned()),
            Some((path, keys)) => (path, format!("---\n{keys}\n---")),
            None => (*source, String::new()),
        };
        project.write(path, format!("{head}\n\n{}\n", word(number)));
    }
    let report = project.build(&[]);
    for (number, source) in withheld.iter().chain(published).enumerate() {
        let files = project.files_with(&word(number));
        assert_eq!(
            files.is_empty(),
            number < withheld.len(),
            "{source} is in {files:?}; {config:?}: {report:#?}"
        );
    }
    report
}

/// Returns a `docusaurus.config.js` with the given options for the docs plugin, and additional top-level settings.
pub(crate) fn docusaurus(options: &str, settings: &str) -> String {
    format!("export default {{ presets: [['classic', {{ docs: {options} }}]], {settings} }}")
}

pub(crate) fn records(output: &Output) -> Vec<Value> {
    String::from_utf8_lossy(&output.stdout).lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

pub(crate) fn report(output: &Output) -> Vec<String> {
    let lines = records(output).into_iter().filter(|record| record["rule"].is_string()).map(|found| {
        let [severity, rule, file, message, hint] = ["severity", "rule", "file", "message", "hint"]
            .map(|key| found[key].as_str().unwrap_or_default());
        format!("{severity}[{rule}] {}: {message}; {hint}", file.replace('\\', "/"))
    });
    lines.collect()
}

#[track_caller]
pub(crate) fn assert_reported(report: &[String], parts: &[&str]) {
    assert!(
        report.iter().any(|line| parts.iter().all(|part| line.contains(part))),
        "{parts:?} in {report:#?}"
    );
}
