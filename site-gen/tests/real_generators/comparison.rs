//! Builds one project with another generator and with `site-gen`, and compares the results. Each source file contains a
//! unique word.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use serde::{Deserialize, Serialize};
use site_gen::Silent;
use site_gen::internal::{Build, Generated};
use tempfile::TempDir;

use crate::support::{Project, fixture_files};

/// The fixed date at which both generators build, so that they agree on which pages are scheduled or expired.
pub(crate) const DATE: &str = "2030-06-15T12:00:00Z";

type Files = BTreeMap<String, String>;

/// What a generator published from one project.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct Published {
    /// A map from each published source file or passage to its pages, each with its heading ids.
    sources: BTreeMap<String, BTreeMap<String, Vec<String>>>,
}

/// The source files of a project, with marker words.
#[derive(Default)]
pub(crate) struct Sample {
    pub(crate) name: String,
    pub(crate) files: Files,
    /// A map from each source file or passage to the unique marker word that identifies it in the output.
    words: BTreeMap<String, String>,
    /// The files that `site-gen` publishes although the other generator does not. The manual documents these
    /// differences.
    pub(crate) also_published: Vec<String>,
    /// The pages that `site-gen` may withhold although the other generator publishes them. The manual documents these
    /// differences.
    pub(crate) also_withheld: Vec<String>,
}

impl Sample {
    pub(crate) fn new(name: String) -> Self {
        Self { name, ..Self::default() }
    }

    pub(crate) fn write(&mut self, path: &str, text: impl Into<String>) {
        self.files.insert(path.trim_start_matches("./").to_owned(), text.into());
    }

    /// Creates a copy of `tests/adapters/NAME`. Each Markdown file in `content`, except `SUMMARY.md`, gets a unique
    /// marker word.
    pub(crate) fn fixture(name: &str, content: &str) -> Self {
        let mut project = Self::new(format!("the fixture `{name}`"));
        for (path, text) in read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/adapters").join(name)) {
            match path.starts_with(content) && is_page(&path) && !path.ends_with("SUMMARY.md") {
                true => project.source(&path, &text),
                false => project.write(&path, &text),
            }
        }
        project
    }

    /// Writes a source file with a unique word, so that the comparison can check whether each generator publishes it.
    pub(crate) fn source(&mut self, path: &str, text: &str) {
        let word = self.word(path.to_owned());
        self.write(path, format!("{text}\n\n{word}\n"));
    }

    /// Like [`Sample::source`], and appends `passages`. Each `@@` in them becomes a unique word.
    pub(crate) fn source_with_passages(&mut self, path: &str, head: &str, passages: &[&str]) {
        let mut text = head.to_owned();
        for passage in passages {
            text += "\n\n";
            for (index, part) in passage.split("@@").enumerate() {
                if index > 0 {
                    text += &self.word(format!("word {index} of {passage:?}"));
                }
                text += part;
            }
        }
        self.source(path, &text);
    }

    /// Adds files in folders that look like content, but that the configuration doesn't name.
    pub(crate) fn add_stray_folders(&mut self) {
        for path in ["NOTES.md", "content/plan.md", "content/customers.csv", "notes/index.md"] {
            self.source(path, "---\ntitle: Stray\n---");
        }
    }

    fn word(&mut self, source: String) -> String {
        let word = format!("word{}x", self.words.len());
        self.words.entry(source).or_insert(word).clone()
    }

    /// Returns a checksum (FNV-1a) of the project's files.
    pub(crate) fn checksum(&self) -> String {
        let files = self.files.iter().flat_map(|(path, text)| path.bytes().chain(text.bytes()));
        let bytes = files.filter(|byte| *byte != b'\r');
        let hash = bytes.fold(0xcbf2_9ce4_8422_2325, |hash: u64, byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
        });
        format!("{hash:016x}")
    }

    fn copy(&self) -> Project {
        // By default, the parent would be a hidden folder, which a generator might skip.
        let copy = Project::inside(TempDir::with_prefix("build").unwrap());
        self.files.iter().for_each(|(path, text)| copy.write(path, text));
        copy
    }

    /// Returns the files that `site-gen` publishes. They stay in memory, because some of their names differ only in case.
    fn generate(&self) -> Files {
        let copy = self.copy();
        let generated = Build::new(&copy.options()).with_date(Some(DATE.parse().unwrap())).generate(&Silent);
        let Generated { output, report, .. } =
            generated.unwrap_or_else(|error| panic!("{}: {error}", self.name));
        assert_eq!(report.errors(), 0, "{}: {:#?}\n{}", self.name, report.diagnostics, self.listing());
        output
            .files
            .into_iter()
            .map(|(url, bytes)| (url, String::from_utf8_lossy(&bytes).into_owned()))
            .collect()
    }

    /// Runs a generator on a copy of the project, with an output folder as its last argument, and returns the files
    /// that it wrote.
    fn build(&self, program: &str, arguments: &[&str]) -> Files {
        let copy = self.copy();
        let mut command = Command::new(program);
        command.args(arguments).arg(copy.join("../site")).current_dir(&copy);
        let output = command.output().unwrap_or_else(|error| {
            panic!(
                "cannot run `{program}`: {error}; install it with site-gen/tests/real_generators/install.sh"
            )
        });
        let log =
            [output.stdout, output.stderr].map(|bytes| String::from_utf8_lossy(&bytes).into_owned()).concat();
        assert!(output.status.success(), "{program} fails on {}:\n{log}\n{}", self.name, self.listing());
        read(&copy.join("../site"))
    }

    fn listing(&self) -> String {
        let shown = |(path, text): (&String, &String)| {
            format!("{path}: {:?}\n", text.split("\n\n## ").next().unwrap_or_default())
        };
        self.files.iter().map(shown).collect()
    }

    /// Builds the project with `program`. `is_copy` returns whether an output file only duplicates a page that has
    /// another URL.
    pub(crate) fn publish(
        &self,
        program: &str,
        arguments: &[&str],
        is_copy: impl Fn(&str, &str) -> bool,
    ) -> Published {
        let mut files = self.build(program, arguments);
        // Text that is only in a script or in a comment is not shown to readers.
        files.retain(|url, _| !url.ends_with(".js"));
        for (_, html) in files.iter_mut().filter(|(url, _)| url.ends_with(".html")) {
            *html = html
                .split("<!--")
                .map(|part| part.split_once("-->").map_or(part, |(_, rest)| rest))
                .collect();
        }
        let published = self.words.iter().filter(|(_, word)| files.values().any(|text| text.contains(*word)));
        let sources = published.map(|(source, word)| {
            let pages = files.iter().filter(|(url, html)| {
                is_page(source) && url.ends_with(".html") && html.contains(word) && !is_copy(url, source)
            });
            (source.clone(), pages.map(|(url, html)| (url.clone(), heading_ids(html))).collect())
        });
        Published { sources: sources.collect() }
    }

    /// Builds the project with both `site-gen` and `program`, and compares the results.
    pub(crate) fn compare(
        &self,
        program: &str,
        arguments: &[&str],
        is_copy: impl Fn(&str, &str) -> bool,
    ) -> Counts {
        self.compare_with(&self.publish(program, arguments, is_copy))
    }

    /// Builds the project with `site-gen`, and compares the published files and their URLs with `theirs`.
    pub(crate) fn compare_with(&self, theirs: &Published) -> Counts {
        let ours = self.generate();
        let (mut faults, mut counts) = (Vec::new(), Counts::default());
        for (source, word) in &self.words {
            match (ours.values().any(|text| text.contains(word)), theirs.sources.get(source)) {
                (false, None) => counts.withheld += 1,
                (true, None) if !self.also_published.contains(source) => {
                    faults.push(format!("only we publish {source}"))
                }
                (false, Some(_)) if !self.also_withheld.contains(source) => {
                    faults.push(format!("only we withhold {source}"))
                }
                (true, Some(pages)) => {
                    counts.urls += pages.len();
                    let wrong = pages.iter().filter_map(|(url, ids)| check_url(&ours, url, word, ids));
                    faults.extend(wrong.map(|fault| format!("{source}: {fault}")));
                }
                _ => {}
            }
        }
        if !faults.is_empty() {
            counts.faults = format!("{}:\n{}\n\n{}\n", self.name, faults.join("\n"), self.listing());
        }
        counts
    }
}

/// The result of a comparison: the numbers of withheld files and URLs that were checked, and any differences.
#[derive(Default)]
pub(crate) struct Counts {
    withheld: usize,
    urls: usize,
    /// The differences found, with a description of the project; empty if there are none.
    faults: String,
}

/// Asserts that the comparisons found no difference, and had both withheld files and URLs to check.
pub(crate) fn assert_covered(all: impl Iterator<Item = Counts>) {
    let (mut withheld, mut urls, mut faults) = (0, 0, String::new());
    for counts in all {
        withheld += counts.withheld;
        urls += counts.urls;
        faults += &counts.faults;
    }
    assert!(faults.is_empty(), "{faults}");
    println!("{withheld} withheld files and {urls} URLs agree");
    assert!(urls > 0 && withheld > 0, "{withheld} withheld files, {urls} URLs");
}

/// Checks that `url` leads to the page that contains `word` in the output of `site-gen`, and that the page has the
/// heading `ids`.
fn check_url(ours: &Files, url: &str, word: &str, ids: &[String]) -> Option<String> {
    let Some(mut html) = ours.get(url) else { return Some(format!("{url} does not exist")) };
    if let Some((_, rest)) = html.split_once("content=\"0; url=") {
        let mut path: Vec<_> = url.split('/').collect();
        path.pop();
        let target = percent_encoding::percent_decode_str(rest.split('"').next()?)
            .decode_utf8_lossy()
            .replace("&amp;", "&");
        for name in target.split('/') {
            if name == ".." { path.truncate(path.len() - 1) } else { path.push(name) }
        }
        let Some(page) = ours.get(&path.join("/")) else {
            return Some(format!("{url} redirects to nothing"));
        };
        html = page;
    }
    if !html.contains(word) {
        return Some(format!("{url} leads to another page"));
    }
    let missing: Vec<_> = ids.iter().filter(|id| !html.contains(&format!(" id=\"{id}\""))).collect();
    (!missing.is_empty()).then(|| format!("{url} lacks the anchors {missing:?}"))
}

/// Returns the ids of a page's second-level headings, except those of Starlight's own layout.
fn heading_ids(html: &str) -> Vec<String> {
    let tags = html.split("<h2").skip(1).filter_map(|rest| rest.split('>').next());
    let ids = tags.filter_map(|tag| tag.split_once(" id=\"")?.1.split('"').next());
    ids.filter(|id| !id.is_empty() && !id.starts_with("starlight__")).map(str::to_owned).collect()
}

fn is_page(source: &str) -> bool {
    source.ends_with(".md") || source.ends_with(".mdx")
}

fn read(folder: &Path) -> Files {
    fixture_files(folder)
        .into_iter()
        .map(|(path, bytes)| (path, String::from_utf8_lossy(&bytes).into_owned()))
        .collect()
}
