//! An index of paths by their names, so that matching a pattern doesn't cost a look at every path.

use foldhash::HashMap;

use super::glob::{PatternSyntax, Patterns};
use super::path::case_folded;

pub(crate) struct PathIndex {
    paths: Vec<String>,
    /// The positions of the paths that have a file or folder with each case-folded name.
    by_name: HashMap<String, Vec<usize>>,
}

impl PathIndex {
    pub(crate) fn new(paths: Vec<String>) -> Self {
        let mut by_name: HashMap<String, Vec<usize>> = HashMap::default();
        for (position, path) in paths.iter().enumerate() {
            for name in case_folded(path).split('/') {
                by_name.entry(name.to_owned()).or_default().push(position);
            }
        }
        Self { paths, by_name }
    }

    pub(crate) fn paths(&self) -> &[String] {
        &self.paths
    }

    /// Iterates over the case-folded names, each with the positions of the paths that have it.
    pub(crate) fn names(&self) -> impl Iterator<Item = (&str, &[usize])> {
        self.by_name.iter().map(|(name, positions)| (name.as_str(), &positions[..]))
    }

    /// Returns the positions of the paths that `patterns` covers. One may be repeated.
    pub(crate) fn covered(&self, patterns: &Patterns) -> impl Iterator<Item = usize> {
        let is_regex = patterns.syntax() == PatternSyntax::Regex;
        let narrowed = patterns.texts().iter().map(|pattern| self.candidates(pattern).filter(|_| !is_regex));
        let candidates = match narrowed.collect::<Option<Vec<_>>>() {
            Some(lists) => lists.concat(),
            None => Vec::from_iter(0..self.paths.len()),
        };
        candidates.into_iter().filter(|position| patterns.covers(&self.paths[*position]))
    }

    /// Returns the paths that have the rarest of a glob's literal names, or `None` if it has no such name.
    fn candidates(&self, glob: &str) -> Option<&[usize]> {
        // These may enclose or escape a slash.
        if glob.contains(['{', '[', '\\']) {
            return None;
        }
        let glob = case_folded(glob.trim_end());
        let literal = glob
            .split('/')
            .filter(|name| !name.trim_matches('.').is_empty() && !name.contains(['*', '?', '!']));
        literal
            .map(|name| self.by_name.get(name).map_or(&[][..], Vec::as_slice))
            .min_by_key(|paths| paths.len())
    }
}
