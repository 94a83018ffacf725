//! Applies and suggests `[withhold]` patterns, and reports the patterns that miss the file that they were meant for.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::Diagnostic;
use crate::base::files::glob::{PatternSyntax, Patterns};
use crate::base::files::path::{SourcePath, case_folded};
use crate::base::files::path_index::PathIndex;
use crate::base::web::url::{decoded, is_address};
use crate::site::config::Config;
use crate::site::{Page, Site};

/// The length below which two names often differ by one character on purpose.
const TYPO_LENGTH_MIN: usize = 4;

/// The maximum number of ways in which a pattern is read.
const READINGS_MAX: usize = 64;

/// A pattern of `[withhold]`, or of a generator's exclusions, that matches no file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct UnmatchedPattern {
    /// The diagnostic that says so.
    note: Diagnostic,
    pattern: String,
    /// All patterns of its setting.
    list: Arc<Patterns>,
    near: Vec<NearMatch>,
}

/// A file that a pattern was probably meant for.
#[derive(Debug, Clone, PartialEq, Eq)]
struct NearMatch {
    file: SourcePath,
    /// The file's path, in the form that the pattern's setting uses.
    path: String,
    /// A pattern that matches the file.
    correction: String,
}

/// The files that a setting's patterns may be meant for. They are indexed once for all of its patterns.
pub(crate) struct Candidates {
    files: Vec<SourcePath>,
    /// The files' paths, in the form that the setting uses.
    index: PathIndex,
    /// The case-folded names in the paths, by the digits of their stems. The name of a folder ends in a slash.
    by_digits: BTreeMap<String, BTreeSet<String>>,
    /// The positions of the paths, by the letters of each name in them, with and without its number prefix.
    by_letters: foldhash::HashMap<String, Vec<usize>>,
}

impl Candidates {
    pub(crate) fn new(files: Vec<SourcePath>, paths: Vec<String>) -> Self {
        let mut by_digits: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for path in &paths {
            for name in case_folded(path).split_inclusive('/') {
                by_digits.entry(digits_of_stem(name)).or_default().insert(name.to_owned());
            }
        }

        let index = PathIndex::new(paths);
        let mut by_letters: foldhash::HashMap<String, Vec<usize>> = foldhash::HashMap::default();
        for (name, positions) in index.names() {
            let name = letters(name);
            by_letters
                .entry(name.trim_start_matches(|c: char| c.is_ascii_digit()).to_owned())
                .or_default()
                .extend(positions);
        }
        Self { files, index, by_digits, by_letters }
    }

    /// Returns the positions of the paths for which [`has_same_words`] holds. The pattern ends in one of their names.
    fn with_same_words(&self, pattern: &str) -> Vec<usize> {
        let wanted = letters(pattern);
        let ends = (0..=wanted.len()).filter_map(|start| self.by_letters.get(wanted.get(start..)?));
        ends.flatten()
            .copied()
            .filter(|position| has_same_words(pattern, &self.index.paths()[*position]))
            .collect()
    }
}

impl UnmatchedPattern {
    /// Finds the `candidates` that a pattern would match without a typo, or another common mistake. `content` is the path
    /// of the content folder in its project.
    pub(crate) fn new(
        note: Diagnostic,
        pattern: &str,
        list: &Arc<Patterns>,
        candidates: &Candidates,
        content: &str,
    ) -> Self {
        let mut readings = readings(pattern, list.syntax(), content);
        let corrected = Vec::from_iter(readings.iter().flat_map(|reading| corrections(reading, candidates)));
        readings.extend(corrected);
        readings.truncate(READINGS_MAX);

        let meant = Patterns::new(PatternSyntax::LenientGitignore, readings).ok();
        let paths = candidates.index.paths();
        let mut near = BTreeSet::from_iter(meant.iter().flat_map(|meant| candidates.index.covered(meant)));
        if list.syntax().is_gitignore() {
            near.extend(candidates.with_same_words(pattern));
        }
        near.retain(|position| !list.exempts(&paths[*position]));

        let shared_folders = LazyCell::new(|| {
            let others = paths.iter().enumerate().filter(|(position, _)| !near.contains(position));
            BTreeSet::from_iter(others.flat_map(|(_, path)| folders_of(path)))
        });
        let names_file =
            pattern.trim_end_matches('/').rsplit('/').next().is_some_and(|name| name.contains('.'));
        let each = meant
            .iter()
            .filter(|_| list.syntax() == PatternSyntax::LenientGitignore && !near.is_empty())
            .flat_map(Patterns::each);
        let wildcards = Vec::from_iter(each.filter(|(reading, _)| reading.contains('*')));
        let near = near.iter().map(|position| {
            let (file, path) = (&candidates.files[*position], &paths[*position]);
            let folder = folders_of(path).find(|folder| !names_file && !shared_folders.contains(folder));
            // Keep a wildcard, so that the corrected pattern also covers future files.
            let wildcard = wildcards
                .iter()
                .find(|(_, alone)| alone.covers(path))
                .map(|(reading, _)| (*reading).to_owned());
            let correction = wildcard.unwrap_or_else(|| literal_in(list, folder.unwrap_or(path)));
            NearMatch { file: file.clone(), path: path.clone(), correction }
        });
        let near = near.collect();
        Self { note, pattern: pattern.to_owned(), list: Arc::clone(list), near }
    }

    /// Returns an error if the pattern nearly matches a published file or a page's URL. Otherwise, it is only a note,
    /// because another copy of the project may have the file.
    fn report(&self, site: &Site, urls: &PathIndex, config: &Config) -> Diagnostic {
        // A static file has no verdict.
        let is_published = |file: &SourcePath| {
            site.publishes_source(file) || !site.publication.selection.verdicts.contains_key(file)
        };
        let published = self.near.iter().filter(|near| is_published(&near.file));
        let mut missed = Vec::from_iter(published.map(|near| (near.path.as_str(), near.correction.clone())));
        if missed.is_empty() {
            missed = self
                .pages_by_url(site, urls, config)
                .into_iter()
                .map(|file| (file, literal_in(&self.list, file)))
                .collect();
        }
        let Some((path, _)) = missed.first() else { return self.note.clone() };

        let corrected = BTreeSet::from_iter(missed.iter().map(|(_, correction)| format!("`{correction}`")));
        let meant = Vec::from_iter(corrected).join(" and ");
        let otherwise = if self.list.syntax().is_gitignore() {
            "list its path after a `!`"
        } else {
            "remove the pattern"
        };

        let message = format!("{}, but it nearly matches `{path}`", self.note.message);
        let error = Diagnostic::error("config", &self.note.file, message);
        Diagnostic {
            place: self.note.place.clone(),
            ..error.hint(format!("write {meant} instead; to publish such a file, {otherwise}"))
        }
    }

    /// Returns the files of the pages whose URLs the pattern matches, as it can if they have slugs. `urls` has each
    /// page's URL.
    fn pages_by_url<'a>(&self, site: &'a Site, urls: &PathIndex, config: &Config) -> Vec<&'a str> {
        let base = config.base_path().unwrap_or_default().trim_matches('/');
        let readings = readings(&self.pattern, self.list.syntax(), base);
        // A pattern such as `*.html` is about files, and not about the URLs of pages.
        let literal = readings.into_iter().filter(|reading| !reading.contains('*')).collect();
        let Ok(meant) = Patterns::new(PatternSyntax::LenientGitignore, literal) else { return Vec::new() };

        let pages = BTreeSet::from_iter(urls.covered(&meant)).into_iter().map(|index| &site.pages[index]);
        let pages = pages.filter(|page| page.document.is_some());
        pages.map(Page::file).filter(|file| !self.list.exempts(file)).collect()
    }
}

/// Returns the lowercase `.gitignore` patterns that a pattern may stand for, if it was written as a URL, as a Windows
/// path, with braces, or with the path `root` or its end.
fn readings(pattern: &str, syntax: PatternSyntax, root: &str) -> Vec<String> {
    let mut path = case_folded(&decoded(pattern.trim())).replace('\\', "/");
    if is_address(&path) {
        path = path.splitn(4, '/').nth(3).map(|rest| format!("/{rest}")).unwrap_or_default();
    }
    match syntax {
        PatternSyntax::Regex => return Vec::new(),
        PatternSyntax::Gitignore | PatternSyntax::LenientGitignore => {}
        // These patterns start at the root even without a slash.
        PatternSyntax::Glob | PatternSyntax::CaselessGlob | PatternSyntax::Fnmatch => path.insert(0, '/'),
    }
    let path = path.replace("//", "/").replace("/./", "/");

    let root = case_folded(root);
    let inside = path.trim_start_matches(['.', '/']);
    let tails =
        [root.as_str()].into_iter().chain(root.match_indices('/').map(|(slash, _)| &root[slash + 1..]));
    let below_root = tails.filter_map(|tail| inside.strip_prefix(tail)).filter(|rest| rest.starts_with('/'));

    // An absolute path has more folders above the root.
    let absolute = path
        .rfind(&format!("/{root}/"))
        .map(|at| &path[at + root.len() + 1..])
        .filter(|_| path.starts_with('/'));

    let mut readings =
        Vec::from_iter([path.as_str()].into_iter().chain(below_root).chain(absolute).flat_map(alternatives));
    readings.retain(|reading| !reading.trim_matches('/').is_empty());
    readings
}

fn letters(text: &str) -> String {
    case_folded(text).trim_end_matches(".md").replace(|c: char| !c.is_alphanumeric(), "")
}

fn digits_of_stem(name: &str) -> String {
    name.rsplit_once('.').map_or(name, |(stem, _)| stem).replace(|c: char| !c.is_ascii_digit(), "")
}

/// Whether a pattern names `path` or one of its folders, but for punctuation, a number prefix and a page's extension.
fn has_same_words(pattern: &str, path: &str) -> bool {
    let wanted = letters(pattern);
    // A name such as `_build` is a tool's folder, and not a misspelling of `build.md`.
    if wanted.is_empty() || pattern.contains('*') || pattern.trim_start_matches('/').starts_with('_') {
        return false;
    }

    let is_anchored = pattern.trim_end_matches('/').contains('/');
    let names = Vec::from_iter(path.split('/'));
    (0..if is_anchored { 1 } else { names.len() }).any(|first| {
        let mut rest = wanted.as_str();
        for name in &names[first..] {
            let name = letters(name);
            let unnumbered = name.trim_start_matches(|c: char| c.is_ascii_digit());
            match rest.strip_prefix(name.as_str()).or_else(|| rest.strip_prefix(unnumbered)) {
                Some("") => return true,
                Some(after) => rest = after,
                None => break,
            }
        }
        false
    })
}

/// Expands `a/{b,c}`, and splits the list `b, c`.
fn alternatives(pattern: &str) -> Vec<String> {
    let braces = pattern.split_once('{').and_then(|(before, rest)| Some((before, rest.split_once('}')?)));
    let (before, (list, after)) = braces.unwrap_or(("", (pattern, "")));
    list.split(',').map(|item| format!("{before}{}{after}", item.trim())).collect()
}

/// Returns `pattern` with one of its segments replaced by a similar name, in each possible way.
fn corrections(pattern: &str, candidates: &Candidates) -> Vec<String> {
    let mut corrected = Vec::new();
    let mut start = 0;
    for segment in pattern.split_inclusive('/') {
        let (before, after) = (&pattern[..start], &pattern[start + segment.len()..]);
        // A dot in the segment may not start an extension.
        let digits = BTreeSet::from([digits_of_stem(segment), digits_of_stem(&format!("{segment}."))]);
        for name in digits.iter().filter_map(|digits| candidates.by_digits.get(digits)).flatten() {
            if is_typo(segment, name) || after.is_empty() && names_page(segment, name) {
                corrected.push(format!("{before}{name}{after}"));
            }
        }
        start += segment.len();
    }
    corrected
}

/// Whether `written` is one edit away from `name`. Numbered names such as `exam1.md` and `part-a.md` differ on purpose.
fn is_typo(written: &str, name: &str) -> bool {
    // Without a slash, a pattern also matches a folder.
    let name = if written.ends_with('/') { name } else { name.trim_end_matches('/') };
    if written.len().abs_diff(name.len()) > 2 {
        return false;
    }
    let digits = |text: &str| text.replace(|c: char| !c.is_ascii_digit(), "");
    let letter = |text: &str| {
        text.split(|c: char| !c.is_alphabetic()).rfind(|word| word.len() == 1).map(str::to_owned)
    };
    let has_other_letter =
        matches!((letter(written), letter(name)), (Some(one), Some(other)) if one != other);
    let stem = |text: &str| text.split(['.', '/']).next().unwrap_or_default().len();

    stem(written).max(stem(name)) >= TYPO_LENGTH_MIN
        && written.ends_with('/') == name.ends_with('/')
        && !written.contains('*')
        && strsim::osa_distance(written, name) == 1
        && digits(written) == digits(name)
        && !has_other_letter
}

/// Whether `written` is the file `name` without its extension, or with that of another kind of page.
fn names_page(written: &str, name: &str) -> bool {
    let Some((stem, _)) = name.rsplit_once('.').filter(|_| !name.ends_with('/')) else { return false };
    match written.strip_prefix(stem) {
        Some("") => true,
        Some("/" | ".html" | ".md" | ".mdx" | ".markdown") => SourcePath::new(name).is_markdown(),
        _ => false,
    }
}

impl Site {
    /// Reports each pattern that matches no file.
    pub(crate) fn unmatched_patterns(&self, config: &Config) -> Vec<Diagnostic> {
        // Every page's URL ends in `index.html`.
        let urls = LazyCell::new(|| {
            PathIndex::new(self.pages.iter().map(|page| page.url.replace("index.html", "-")).collect())
        });
        self.publication
            .selection
            .unmatched_patterns
            .iter()
            .map(|it| it.report(self, &urls, config))
            .collect()
    }
}

impl Config {
    /// Whether `[withhold]` covers a file. `path` is relative to the content folder, and may lead outside it. Such a
    /// file is also matched by the rest of its path, which is usually relative to the project.
    pub(crate) fn withholds(&self, path: &str) -> bool {
        let paths = [path, path.trim_start_matches("../")];
        self.withhold.values().any(|patterns| paths.iter().any(|path| patterns.covers(path)))
    }
}

/// Returns the pattern that matches only `path`.
fn literal_pattern(path: &str) -> String {
    let mut pattern = String::from("/");
    for character in path.chars() {
        pattern.extend(r"\*?[]{}".contains(character).then_some('\\'));
        pattern.push(character);
    }
    pattern
}

/// Like [`literal_pattern`], in the syntax of `list`.
fn literal_in(list: &Patterns, path: &str) -> String {
    let pattern = literal_pattern(path);
    if list.syntax().is_gitignore() { pattern } else { pattern.trim_matches('/').to_owned() }
}

/// Returns the patterns that match `files` among `all` files. A folder that has no other files gets one pattern.
pub(super) fn patterns_for<'a>(
    files: &BTreeSet<&'a SourcePath>,
    all: impl Iterator<Item = &'a SourcePath>,
) -> Vec<String> {
    let others = all.filter(|path| !files.contains(path));
    let shared_folders = BTreeSet::from_iter(others.flat_map(|path| folders_of(path.as_str())));

    let paths = files.iter().map(|path| {
        folders_of(path.as_str()).find(|folder| !shared_folders.contains(folder)).unwrap_or(path.as_str())
    });
    BTreeSet::from_iter(paths).into_iter().map(literal_pattern).collect()
}

/// Returns the folders that contain a file, outermost first, with their trailing slashes.
fn folders_of(path: &str) -> impl Iterator<Item = &str> {
    path.match_indices('/').map(|(slash, _)| &path[..=slash])
}
