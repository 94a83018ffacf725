//! What an author may have meant by a name that isn't there.

use foldhash::HashMap;

use crate::base::diagnostic::nearest;
use crate::base::images::OUTSIDE;
use crate::base::path::SourcePath;
use crate::site::Site;

/// How many short names are compared letter by letter for one rule. A folder that was moved leaves thousands of dead links, and
/// nobody reads thousands of guesses: past this, only what can be looked up is suggested.
const COMPARED_MAX: usize = 1_000_000;

/// Names that say nothing of a file: every folder has one, or every package.
const COMMON: [&str; 5] = ["README", "index", "_index", "LICENSE", "LICENCE"];

/// Names that are compared, until enough were.
#[derive(Debug, Default)]
pub(super) struct Guesses {
    compared: usize,
}

impl Guesses {
    /// The nearest name, where one is near enough.
    pub(super) fn nearest<'a>(
        &mut self,
        written: &str,
        names: impl IntoIterator<Item = &'a str>,
    ) -> Option<&'a str> {
        // Comparing takes as long as the square of the length.
        let cost = 1 + written.len().saturating_pow(2) / 2_048;
        let left = COMPARED_MAX.saturating_sub(self.compared) / cost;
        // All of them or none, so that what is suggested is the nearest.
        let names: Vec<&str> = names.into_iter().take(left + 1).collect();
        self.compared += if left == 0 { 0 } else { names.len() * cost };
        if names.len() > left { None } else { nearest(written, names) }
    }
}

/// Every file that a link can lead to.
pub(super) struct Files<'a> {
    all: Vec<&'a str>,
    /// By path in lower case.
    by_letters: HashMap<String, &'a str>,
    /// By the folder of their language, and the file's name alone.
    by_name: HashMap<(&'a str, &'a str), &'a str>,
    site: &'a Site,
    /// What was found for paths so far: one page that is gone is missed by many.
    known: HashMap<String, Option<&'a str>>,
    guesses: Guesses,
}

impl<'a> Files<'a> {
    pub(super) fn of(site: &'a Site) -> Self {
        // No author can link to where we publish what lies outside the content.
        let files = site.files.keys().map(String::as_str).filter(|file| !file.starts_with(OUTSIDE));
        let all: Vec<&str> = site.sources().map(SourcePath::as_str).chain(files).collect();
        let (mut by_letters, mut by_name) = (HashMap::default(), HashMap::default());
        for path in &all {
            by_letters.entry(path.to_lowercase()).or_insert(*path);
            by_name.entry((site.home(path), name(path))).or_insert(*path);
        }
        by_name.retain(|(_, name), _| !COMMON.contains(&stem(name)));
        Self { all, by_letters, by_name, site, known: HashMap::default(), guesses: Guesses::default() }
    }

    /// The file that a path may have meant: a page that was moved keeps its name; one that was renamed, its folder.
    pub(super) fn nearest(&mut self, path: &str) -> Option<&'a str> {
        if let Some(known) = self.known.get(path) {
            return *known;
        }
        let moved = self.by_name.get(&(self.site.home(path), name(path))).copied();
        let found = self.by_letters.get(&path.to_lowercase()).copied().or(moved);
        // Else a long folder would make `cli.md` and `api.md` look alike.
        let is_alike = |other: &&str| {
            let is_beside = SourcePath::new(path).folder() == SourcePath::new(*other).folder();
            let is_slip =
                strsim::normalized_damerau_levenshtein(without_ending(path), without_ending(other)) > 0.85;
            // Another date or number is another page.
            let has_letters = stem(path).contains(char::is_alphabetic);
            has_letters
                && (is_beside || is_slip && self.site.home(path) == self.site.home(other))
                && strsim::normalized_damerau_levenshtein(stem(path), stem(other)) >= 0.7
        };
        let found = found.or_else(|| self.guesses.nearest(path, self.all.iter().copied()).filter(is_alike));
        let found =
            found.filter(|other| versions(path).next().is_none() || versions(path).eq(versions(other)));
        self.known.insert(path.to_owned(), found);
        found
    }
}

/// The folders of a path that are called as versions are: `v2`, `1.4`.
fn versions(path: &str) -> impl Iterator<Item = &str> {
    path.rsplit('/').skip(1).filter(|name| {
        let number = name.trim_start_matches('v');
        number.starts_with(|first: char| first.is_ascii_digit())
            && number.chars().all(|sign| sign.is_ascii_digit() || matches!(sign, '.' | 'x'))
    })
}

fn without_ending(path: &str) -> &str {
    &path[..path.len() - name(path).len() + stem(path).len()]
}

fn stem(path: &str) -> &str {
    name(path).rsplit_once('.').map_or(name(path), |(stem, _)| stem)
}

fn name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or_default()
}
