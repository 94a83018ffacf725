//! Reads the files that a page includes.

use std::borrow::Cow;
use std::collections::{BTreeSet, VecDeque};
use std::path::{Path, PathBuf};

use super::Sandbox;
use crate::base::files::images;
use crate::base::files::path::SourcePath;
use crate::markdown::flags::{self, PRIVATE_INCLUDE, Privacy};
use crate::markdown::{
    BlockQuestion, IncludeFailure, IncludedFile, PageInputs, Passes, REQUIRED_INCLUDE, Source,
    active_directives, commented_includes, includes, shortcode_includes,
};
use crate::site::config::Config;
use crate::site::config::project::{ShortcodeFile, mounted};

/// The maximum total size of a page's included files, in bytes. A separate limit is needed because one file can be
/// included under many names.
const ALL_INCLUDED_MAX: usize = 8 << 20;

/// The maximum nesting depth of includes. `NESTED_MAX` limits the total number of nested includes per page. Both limits
/// are needed because includes may form a cycle.
const NESTING_MAX: usize = 4;

const NESTED_MAX: usize = 1_000;

const OVER_LIMIT: IncludeFailure = IncludeFailure {
    cause: "the page's includes exceed the limit of 8 MiB or 1,000 nested files",
    hint: "include less content, or split the page",
};

/// What a page's includes have revealed.
#[derive(Default)]
pub(super) struct Includes {
    /// The path of each file, and whether it is included outside a comment.
    pub(super) files: Vec<(SourcePath, bool)>,
    /// The files that hidden text includes.
    pub(super) hidden: BTreeSet<SourcePath>,
    /// The included files that have private blocks or unreleased solutions, each with their text.
    pub(super) private_texts: Vec<(SourcePath, String)>,
    pub(super) questions: Vec<BlockQuestion>,
}

impl Sandbox<'_> {
    /// Adds a page's includes to `inputs`, recursively. `original` is the page as it was written, if a pass has changed it.
    /// A private file can be included only if the build shows drafts.
    pub(super) fn read_includes(
        &self,
        page: &SourcePath,
        text: &str,
        original: Option<&str>,
        passes: Passes<'_>,
        config: &Config,
        inputs: &mut PageInputs,
    ) -> Includes {
        let has_directives = self.project.dialect.syntax().preprocessor_directives;
        let home = self.project.layout.on_disk(&self.content, page.as_str()).with_file_name("");
        let mut waiting = VecDeque::from([(String::new(), home.clone(), Cow::Borrowed(text), true)]);
        let hidden = original.map_or_default(|original| self.hidden_includes(original, text, &home, &home));
        let mut found = Includes { hidden, ..Includes::default() };
        let mut bytes = 0;
        let mut nested = 0;

        while let Some((scope, beside, text, is_visible)) = waiting.pop_front() {
            let commented = commented_includes(&text, has_directives);
            let templates = included_templates(&text);
            for (key, written) in self.requests(&text) {
                let name = format!("{scope}{key}");
                nested += usize::from(!scope.is_empty());
                if inputs.files.contains_key(&name) {
                    continue;
                }
                if bytes > ALL_INCLUDED_MAX || nested > NESTED_MAX {
                    inputs.failures.insert(name, OVER_LIMIT);
                    continue;
                }

                // A shortcode's template reads from the project's folder first.
                let exact = (key != written).then(|| self.site.join(written));
                let places = Vec::from_iter(exact.into_iter().chain(self.places(written, &beside, &home)));
                let Some((file, text)) = places.iter().find_map(|file| self.text(file)) else {
                    let failure = self.failure(&places, &beside.join(written));
                    inputs.failures.extend(failure.map(|failure| (name, failure)));
                    continue;
                };

                let path = self.path_of(&file);
                let flag = flags::of_file(&path, text.as_bytes());
                if !config.drafts
                    && flag.is_some_and(|flag| flag.privacy == Privacy::Private && config.honors(&flag))
                {
                    inputs.failures.insert(name, PRIVATE_INCLUDE);
                    continue;
                }

                let is_template = templates.contains(written);
                let source = Source::page(&path, &text, self.project.dialect);
                let rewritten = passes.run_on_load(Source { included_by: Some(page), is_template, ..source });
                if let Some(visible) = rewritten.text() {
                    found.hidden.extend(self.hidden_includes(
                        &text,
                        visible,
                        &file.with_file_name(""),
                        &home,
                    ));
                }
                let text = rewritten.text().map_or(text, str::to_owned);
                self.report(rewritten.problems);
                bytes += text.len();

                let is_visible = is_visible && !commented.contains(key);
                if is_visible {
                    found.questions.extend(rewritten.questions);
                }
                if !rewritten.private_text.is_empty() {
                    found.private_texts.push((path.clone(), rewritten.private_text));
                }
                if path.is_markdown() && scope.matches('\n').count() < NESTING_MAX {
                    let beside = file.with_file_name("");
                    waiting.push_back((format!("{name}\n"), beside, text.clone().into(), is_visible));
                }
                let folder = path.is_markdown().then(|| path.folder().to_owned());
                inputs.files.insert(name, IncludedFile { text, folder });
                found.files.push((path, is_visible));
            }
        }
        found
    }

    /// Returns the files that a text includes more often as it was written than after its hidden parts were removed, and
    /// the files that those include in turn.
    fn hidden_includes(
        &self,
        written: &str,
        visible: &str,
        beside: &Path,
        home: &Path,
    ) -> BTreeSet<SourcePath> {
        let files =
            |text: &str, beside: &Path| {
                let names = self.requests(text).into_iter().map(|(_, name)| name).take(NESTED_MAX);
                Vec::from_iter(names.filter_map(|name| {
                    self.places(name, beside, home).iter().find_map(|place| self.open(place))
                }))
            };

        let mut waiting = files(written, beside);
        if !waiting.is_empty() {
            for shown in files(visible, beside) {
                if let Some(position) = waiting.iter().position(|file| *file == shown) {
                    waiting.swap_remove(position);
                }
            }
        }

        let mut hidden = BTreeSet::new();
        while let Some(file) = waiting.pop() {
            let path = self.path_of(&file);
            if hidden.insert(path.clone())
                && path.is_markdown()
                && let Some((_, text)) = self.text(&file)
            {
                waiting.extend(files(&text, &file.with_file_name("")));
            }
        }
        hidden
    }

    /// Lists the includes in a text, each as the key that the parser looks up and the name of the file.
    fn requests<'t>(&'t self, text: &'t str) -> Vec<(&'t str, &'t str)> {
        let inline = active_directives(text, self.project.dialect.syntax().preprocessor_directives);
        let direct = includes(text).chain(inline).map(|include| (include.file, include.file));

        let files = &self.project.includes.shortcode_files;
        let by_shortcode = shortcode_includes(if files.is_empty() { "" } else { text }, |name, argument| {
            match files.get(name)? {
                ShortcodeFile::Path(path) => Some(path),
                ShortcodeFile::Argument(key) => argument(key),
            }
        });
        direct.chain(by_shortcode.map(|(line, include)| (line, include.file))).collect()
    }

    /// Returns the possible locations of a file that is included from the folder `beside`, for a page in the folder
    /// `home`.
    fn places(&self, file: &str, beside: &Path, home: &Path) -> Vec<PathBuf> {
        let candidates = |file: String| include_candidates(&file, beside, &self.content, &self.site);
        let named = self.project.includes.folders.iter().flat_map(|folder| {
            [self.site.join(folder), self.content.join("..").join(folder)].map(|folder| folder.join(file))
        });
        let places = mounted(&self.project.layout.aliases, file)
            .chain(candidates(file.replace("\\_", "_")))
            .chain(named);
        places
            .chain([home.join(file), self.root.join(file)])
            .chain(candidates(file.replace('\\', "/")))
            .collect()
    }
}

/// Returns the names of the files that a text includes as Jinja templates.
fn included_templates(text: &str) -> BTreeSet<&str> {
    // `contains` is several times as fast as `split`, and few pages have this tag.
    let tagged = if text.contains(REQUIRED_INCLUDE) { text } else { "" };
    tagged.split(REQUIRED_INCLUDE).skip(1).filter_map(|tag| tag.split(['"', '\'']).nth(1)).collect()
}

/// Returns the possible locations of an included file, most likely first: beside its page, in the content, or in the
/// project.
pub(super) fn include_candidates(
    file: &str,
    beside: &Path,
    content: &Path,
    project: &Path,
) -> impl Iterator<Item = PathBuf> + use<> {
    let shared = ["", "website", "static", "assets"].map(|folder| project.join(folder).join(file));
    let aliased = images::aliased(project, file).into_iter().flatten();
    [beside.join(file), content.join(file)].into_iter().chain(shared).chain(aliased)
}
