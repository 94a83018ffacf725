//! What a build returns.

use crate::{Diagnostic, ModuleTime, Output, Severity};

/// What a build did.
#[derive(Debug, Clone, Default)]
pub struct BuildReport {
    /// Pages of the site, generated indexes included.
    pub pages: usize,
    /// Everything wrong with the content, by file and place.
    pub diagnostics: Vec<Diagnostic>,
    /// Files written; 0 where the build failed or only checked.
    pub files_written: usize,
}

impl BuildReport {
    /// How many diagnostics are errors.
    #[must_use]
    pub fn errors(&self) -> usize {
        self.count(Severity::Error)
    }

    /// How many diagnostics are warnings.
    #[must_use]
    pub fn warnings(&self) -> usize {
        self.count(Severity::Warning)
    }

    /// Whether the content is at fault; with `strict`, warnings are faults too.
    #[must_use]
    pub fn failed(&self, strict: bool) -> bool {
        self.errors() > 0 || (strict && self.warnings() > 0)
    }

    fn count(&self, severity: Severity) -> usize {
        self.diagnostics.iter().filter(|diagnostic| diagnostic.severity == severity).count()
    }
}

/// The result of a [`Build`](crate::Build).
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Outcome {
    /// The diagnostics, and the number of pages and files.
    pub report: BuildReport,
    /// The number of source files that are not published.
    pub withheld: usize,
    /// The estimated duration of each module that states one. Only a check computes these.
    pub times: Vec<ModuleTime>,
}

/// A site in memory, and what was found on the way.
#[derive(Debug, Clone, Default)]
pub struct Generated {
    /// The files; complete only when the report has no errors.
    pub output: Output,
    /// As a build would report it, with no files written yet.
    pub report: BuildReport,
    /// How long each module takes that promises a time.
    pub times: Vec<ModuleTime>,
}

/// What a build did not find in the cache.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Made {
    /// Pages parsed.
    pub pages: usize,
    /// Code blocks highlighted, diagrams and demos drawn.
    pub blocks: usize,
}
