//! Reads the patterns that hide files. A setting that cannot be evaluated is an error, because it might hide any page.

use std::cell::LazyCell;
use std::sync::Arc;

use serde_json::Value;

use super::files::{ConfigFile, ProjectPaths};
use super::publisher::{Location, Source};
use super::script_values::Js;
use super::settings::{COMPUTED, Settings};
use crate::base::files::glob::{PatternError, PatternSyntax, Patterns};
use crate::base::files::path_index::PathIndex;
use crate::base::formats::values;
use crate::site::publication::withhold::{Candidates, UnmatchedPattern};
use crate::site::publication::{Verdict, undecided};
use crate::{Diagnostic, Severity};

/// A set of path patterns from one setting that prevents files from being published.
#[derive(Debug, Clone)]
pub(in crate::adapters) struct Exclusion {
    /// The name of the setting.
    key: String,
    /// The name and text of the file that contains the setting.
    origin: (String, Arc<str>),
    patterns: Patterns,
    scope: Scope,
    /// Whether the first pattern is the generator's default, which the owner didn't write.
    starts_with_default: bool,
    /// The folder on disk that the patterns are relative to; they don't apply outside it. `None` means the content
    /// folder.
    pub(in crate::adapters) relative_to: Option<Location>,
}

/// The set of files that an [`Exclusion`] hides, in terms of its patterns.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::adapters) enum Scope {
    /// Hides all files that match.
    Files,
    /// Hides the Markdown pages that match.
    Pages,
    /// Hides all files that match, unless the build includes drafts.
    Drafts,
    /// Hides all files that do not match.
    OtherFiles,
    /// Hides the Markdown pages that do not match.
    OtherPages,
}

impl Exclusion {
    /// Creates an exclusion from the entry `name` in the `[withhold]` table. `origin` is the path and text of `site.toml`,
    /// for use in diagnostics.
    pub(in crate::adapters) fn of_site(origin: (String, Arc<str>), name: &str, patterns: Patterns) -> Self {
        let key = format!("withhold.{name}");
        Self { key, origin, patterns, scope: Scope::Files, starts_with_default: false, relative_to: None }
    }

    /// Restricts the exclusion to the files in `folder`, and makes its patterns relative to that folder.
    pub(in crate::adapters) fn in_folder(self, folder: &Location) -> Self {
        Self { relative_to: Some(folder.clone()), ..self }
    }

    /// Marks the first pattern as the generator's default.
    pub(in crate::adapters) fn starting_with_default(self) -> Self {
        Self { starts_with_default: true, ..self }
    }

    /// Whether the generator's default is the only pattern that covers a path.
    fn is_default_for(&self, subject: &str) -> bool {
        let mut covering = self.patterns.each().map(|(_, alone)| alone.covers(subject));
        self.starts_with_default && covering.next() == Some(true) && !covering.any(|covers| covers)
    }

    /// Returns the path to match against the patterns, or `None` if the file is outside the folder that they apply to.
    fn subject(&self, source: &Source<'_>) -> Option<String> {
        match &self.relative_to {
            Some(folder) => source.location.below(folder),
            // A translation is excluded along with its original.
            None => Some(source.untranslated().to_owned()),
        }
    }

    /// Returns a verdict that withholds the file if this exclusion hides it. `drafts` is true if the build includes
    /// drafts.
    pub(in crate::adapters) fn verdict(&self, source: &Source<'_>, drafts: bool) -> Option<Verdict> {
        let Self { key, origin: (file, _), patterns, scope, .. } = self;
        let is_skipped = match scope {
            Scope::Pages | Scope::OtherPages => !source.path.is_markdown(),
            Scope::Drafts => drafts,
            Scope::Files | Scope::OtherFiles => false,
        };
        let subject = self.subject(source).filter(|_| !is_skipped)?;
        let is_covered = || {
            patterns.covers(&subject) || self.relative_to.is_none() && patterns.covers(source.path.as_str())
        };
        match scope {
            Scope::Drafts => is_covered().then_some(Verdict::Draft),
            Scope::Files | Scope::Pages => {
                let reason = is_covered().then(|| format!("`{key}` in `{file}` excludes it"))?;
                Some(if self.is_default_for(&subject) {
                    Verdict::Ignored(reason)
                } else {
                    Verdict::Withheld(reason)
                })
            }
            Scope::OtherFiles | Scope::OtherPages => (!patterns.matches(&subject))
                .then(|| Verdict::withheld(format!("`{key}` in `{file}` does not include it"))),
        }
    }

    /// Returns the patterns that match none of `sources`, because a misspelled pattern could expose a private page.
    /// `is_candidate` says whether a source may be published, and `content` is the path of the content folder.
    pub(in crate::adapters) fn unmatched(
        &self,
        sources: &[&Source<'_>],
        is_candidate: impl Fn(&Source<'_>) -> bool,
        content: &str,
    ) -> Vec<UnmatchedPattern> {
        if matches!(self.scope, Scope::OtherFiles | Scope::OtherPages) {
            return Vec::new();
        }
        let own = sources.iter().filter(|source| source.is_translation).map(|source| source.path.to_string());
        let subjects = LazyCell::new(|| {
            PathIndex::new(sources.iter().filter_map(|source| self.subject(source)).chain(own).collect())
        });
        let list = Arc::new(self.patterns.clone());
        let candidates = LazyCell::new(|| {
            let in_scope = |source: &Source<'_>| self.scope != Scope::Pages || source.path.is_markdown();
            let files = sources.iter().filter(|source| is_candidate(source) && in_scope(source));
            let (files, paths) =
                files.filter_map(|source| Some((source.path.clone(), self.subject(source)?))).unzip();
            Candidates::new(files, paths)
        });

        // Authors often start a pattern with the name of the folder that it is relative to.
        let root = self.relative_to.as_ref().and_then(Location::name).unwrap_or(content);

        let (file, text) = &self.origin;
        let checked = self.patterns.each().filter(|(pattern, _)| !is_precaution(pattern));
        let unmatched = checked.filter(|(_, alone)| subjects.covered(alone).next().is_none());
        let reports = unmatched.map(|(pattern, _)| {
            let message = format!("the pattern `{pattern}` in `{}` matches no file", self.key);
            let note = Diagnostic::warning("ignored-setting", file, message).note();
            let note = note.hint("check its spelling; run `site-gen files` to see what is published");
            // The pattern may also occur in another setting, or in a comment.
            let key = values::locate(text, &self.key).1.end;
            let written = [pattern.to_owned(), pattern.replace('\\', r"\\")];
            let span =
                written.iter().find_map(|it| text[key..].find(it).map(|at| key + at..key + at + it.len()));
            let note = note.at(text, span.unwrap_or(key..key));
            UnmatchedPattern::new(note, pattern, &list, &candidates, root)
        });
        reports.collect()
    }
}

/// Whether a pattern is expected to match nothing, because it is a generator's default or names files that are never
/// read.
fn is_precaution(pattern: &str) -> bool {
    const COMMON: [&str; 9] = [
        "node_modules",
        "__tests__",
        "__pycache__",
        ".test.",
        "**/_*",
        "/templates/",
        "Gemfile",
        "vendor",
        "gemspec",
    ];
    let is_hidden = |name: &str| name.starts_with('.') && name[1..].starts_with(char::is_alphabetic);
    COMMON.iter().any(|common| pattern.contains(common)) || pattern.split('/').any(is_hidden)
}

/// A description of a generator's setting that includes or excludes files by pattern.
#[derive(Clone, Copy)]
pub(in crate::adapters) struct Setting {
    /// The setting's name, as used in diagnostics and in `[withhold]`.
    pub(in crate::adapters) key: &'static str,
    pub(in crate::adapters) syntax: PatternSyntax,
    pub(in crate::adapters) scope: Scope,
}

impl Setting {
    /// Builds an exclusion from a setting's value, which is a string or a list of strings. `expand` converts each
    /// string to patterns.
    pub(in crate::adapters) fn read(
        self,
        site: &ProjectPaths<'_>,
        settings: &Settings,
        value: Option<&Value>,
        expand: impl Fn(&str) -> Vec<String>,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Option<Exclusion> {
        let items = values::list(value.filter(|value| !value.is_null())?).iter();
        let strings = items.map(|item| values::scalar(item).filter(|text| text != COMPUTED));
        let patterns =
            strings.collect::<Option<Vec<_>>>().map(|all| all.iter().flat_map(|text| expand(text)).collect());
        self.compile(site, settings.file_with(self.key)?, patterns, diagnostics)
    }

    /// Builds an exclusion from a JavaScript value in `file`. If the value is conditional, the patterns of all branches
    /// apply.
    pub(in crate::adapters) fn evaluate(
        self,
        site: &ProjectPaths<'_>,
        file: &ConfigFile,
        value: &Js,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Option<Exclusion> {
        let is_allow_list = self.scope == Scope::OtherPages;
        let mut patterns = value.strings().filter(|_| !(is_allow_list && value.is_conditional()));
        if let Some(patterns) = patterns.as_mut().filter(|_| is_allow_list) {
            let folders = patterns.iter().filter(|pattern| !pattern.contains(['*', '.']));
            let inside: Vec<_> =
                folders.map(|folder| format!("{}/**", folder.trim_end_matches('/'))).collect();
            patterns.extend(inside);
            // An empty include list must hide every page, so add a pattern that matches nothing.
            patterns.extend((patterns.is_empty() && *value != Js::Undefined).then(String::new));
        }
        if patterns.is_some() && value.is_conditional() {
            let message =
                format!("`{}` depends on a condition, so the patterns of all its branches apply", self.key);
            let problem = file
                .error_at(self.key, message)
                .hint("remove the condition and keep only the patterns that you want");
            diagnostics.push(Diagnostic { severity: Severity::Warning, ..problem });
        }
        self.compile(site, file, patterns, diagnostics)
    }

    /// Compiles the patterns into an exclusion. `patterns` is `None` if the value is computed. Returns `None` if the
    /// setting is not known to hide anything.
    pub(in crate::adapters) fn compile(
        self,
        site: &ProjectPaths<'_>,
        file: &ConfigFile,
        patterns: Option<Vec<String>>,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Option<Exclusion> {
        let Self { key, syntax, scope } = self;
        if patterns.as_ref().is_some_and(Vec::is_empty) {
            return None;
        }
        let Some(mut patterns) = patterns else {
            let message = format!("cannot evaluate `{key}`: it is not a list of literal patterns");
            diagnostics.extend(undecided(site, file, key, message));
            return None;
        };

        let compiled = Patterns::new(syntax, patterns.clone()).or_else(|PatternError { pattern, reason }| {
            let message = format!("cannot evaluate the pattern `{pattern}` in `{key}`: {reason}");
            diagnostics.extend(undecided(site, file, key, message));
            // The other exclusions still apply. A part of an allow list would hide too much.
            patterns.retain(|pattern| Patterns::new(syntax, vec![pattern.clone()]).is_ok());
            Patterns::new(syntax, patterns).ok().filter(|_| scope != Scope::OtherPages).ok_or(())
        });

        let origin = (file.path.display().to_string(), file.text.as_str().into());
        Some(Exclusion {
            key: key.to_owned(),
            origin,
            patterns: compiled.ok()?,
            scope,
            starts_with_default: false,
            relative_to: None,
        })
    }
}

/// Returns an error for a setting that controls what is published but cannot be evaluated. Returns `None` if
/// `[withhold]` in `site.toml` overrides the setting.
pub(in crate::adapters) fn undecided(
    site: &ProjectPaths<'_>,
    file: &ConfigFile,
    key: &str,
    message: String,
) -> Option<Diagnostic> {
    let setting = undecided::setting(key, vec!["private/".to_owned()]);
    let (place, line) = site.config.placement(&setting);
    let hint =
        format!("list all files that `{key}` hides {place}, as in `{line}`, or use `[]` if it hides none");
    (!site.config.withhold.contains_key(key)).then(|| file.error_at(key, message).hint(hint))
}

/// Treats a string as a single pattern. Pass this function to [`Setting::read`] as `expand`.
pub(in crate::adapters) fn verbatim(pattern: &str) -> Vec<String> {
    vec![pattern.to_owned()]
}
