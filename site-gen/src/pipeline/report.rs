//! The results of a build.

use crate::{Diagnostic, ModuleTime, Output, Severity};

/// A summary of a build.
#[derive(Debug, Clone, Default)]
pub struct BuildReport {
    /// The number of pages, including generated indexes.
    pub pages: usize,
    /// All diagnostics for the content, ordered by file and position.
    pub diagnostics: Vec<Diagnostic>,
    /// The number of files written, which is 0 for a failed build or a check. A build that is skipped because nothing
    /// has changed repeats the number of the last one.
    pub files_written: usize,
}

impl BuildReport {
    /// Returns the number of errors.
    #[must_use]
    pub fn errors(&self) -> usize {
        self.count(Severity::Error)
    }

    /// Returns the number of warnings.
    #[must_use]
    pub fn warnings(&self) -> usize {
        self.count(Severity::Warning)
    }

    /// Whether the content has errors. With `strict`, warnings count too.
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
    /// The date on which the site must be rebuilt to release a page or a solution, such as `2030-01-31`.
    pub next_release: Option<String>,
    /// The estimated duration of each course module that declares one. Only a check returns these estimates.
    pub times: Vec<ModuleTime>,
}

/// A site in memory, with its build report.
#[derive(Debug, Clone, Default)]
pub struct Generated {
    /// The files; complete only when the report has no errors.
    pub output: Output,
    /// The build report, with no files written yet.
    pub report: BuildReport,
    /// The estimated duration of each course module that declares one.
    pub times: Vec<ModuleTime>,
}

/// The number of pages and blocks that a build had to process because they were not cached.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct CacheMisses {
    /// The number of pages parsed.
    pub pages: usize,
    /// The total number of code blocks, diagrams, and demos that were rendered.
    pub blocks: usize,
}
