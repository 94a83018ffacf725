//! Diagnostics for navigation entries without a page.

use super::listed::{listed_file, listed_page};
use super::{Contents, MISSING_ENTRIES, MISSING_HINT, SIBLINGS_MAX, SourceFile};
use crate::Diagnostic;
use crate::base::path::SourcePath;
use crate::site::{MissingTargets, Site, TOLERATED_LINKS};

impl Contents {
    /// Reports every listed page that does not exist.
    pub(crate) fn missing(&self, site: &Site) -> Vec<Diagnostic> {
        let SourceFile { name: file, text } = &self.source;
        let is_gone = |path: &str| {
            !path.contains('#')
                && path.strip_suffix('/').is_none_or(|folder| !site.folders.contains_key(folder))
                && listed_file(site, path).is_none()
        };
        let paths = self.places.keys().map(SourcePath::new);
        let paths = paths.filter(|path| !file.is_empty() && (path.is_markdown() || is_gone(path.as_str())));
        let missing =
            paths.filter(|path| listed_page(site, path.as_str()).is_none() && path.name() != "SUMMARY.md");
        let missed = std::cell::LazyCell::new(|| MissingTargets::of(site));
        let reported = missing.take(SIBLINGS_MAX).map(|path| {
            let problem = Diagnostic::warning(
                "dead-link",
                file,
                format!("the navigation lists `{path}`, but that page does not exist"),
            );
            let mut starts = text.match_indices(path.as_str()).map(|(start, _)| start);
            let start = starts.find(|start| !text[..*start].ends_with(char::is_alphanumeric));
            let place = start.map(|start| start..start + path.as_str().len());
            let mut paths = [path.to_string(), format!("{path}index.md")].into_iter();
            let cause = paths
                .find(|path| missed.has(path))
                .map_or(MISSING_ENTRIES.to_owned(), |path| missed.cause(&path));
            let problem = problem.at(text, place.unwrap_or_default()).hint(MISSING_HINT);
            match site.selection.tolerated.contains(&path) {
                true => problem.one_of(TOLERATED_LINKS).note(),
                false => problem.one_of(cause),
            }
        });
        let unresolved = self.unresolved.iter().filter(|(path, _)| {
            listed_file(site, path).is_none() && !site.folders.contains_key(path.as_str())
        });
        let unresolved = unresolved.map(|(path, problem)| {
            let mut paths = ["", ".md", ".html"].into_iter().map(|suffix| format!("{path}{suffix}"));
            match paths.find(|path| missed.has(path)) {
                Some(path) => problem.clone().one_of(missed.cause(&path)),
                None => problem.clone(),
            }
        });
        reported.chain(unresolved).collect()
    }
}
