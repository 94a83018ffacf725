//! Builds into memory, for `check`, `serve` and callers of the library.

use super::discover::discover;
use super::{BuildReport, Generated, Made, prepare, stages};
use crate::base::output::Memory;
use crate::demos::packs::{Loader, Purpose};
use crate::site::cache::Cache;
use crate::{BuildOptions, Error, Output, Progress};

/// Generates the site in memory and writes nothing.
///
/// # Errors
/// If the environment is broken. Problems of the content are in the report.
pub fn generate(options: &BuildOptions, progress: &dyn Progress) -> Result<Generated, Error> {
    Builder::default().run(options, progress, |_, _| {})
}

/// Builds a site repeatedly and caches what did not change. After an edit, only that page is parsed, highlighted and drawn again.
#[derive(Debug, Default)]
pub struct Builder {
    cache: Cache,
    pub(crate) files: Memory,
    made: Made,
    packs: Loader,
}

impl Builder {
    /// A builder that compiles packs quickly instead of optimizing them.
    pub(crate) fn for_server() -> Self {
        Self { packs: Loader::new(Purpose::Serve), ..Self::default() }
    }

    /// Like [`generate`]. The bytes are the same whatever was built before.
    ///
    /// # Errors
    /// If the environment is broken.
    pub fn generate(&mut self, options: &BuildOptions, progress: &dyn Progress) -> Result<Generated, Error> {
        self.generate_pages_first(options, progress, |_, _| {})
    }

    /// Like [`Builder::generate`], but calls `pages_ready` before the search index and the Markdown copies are made.
    pub(crate) fn generate_pages_first(
        &mut self,
        options: &BuildOptions,
        progress: &dyn Progress,
        pages_ready: impl FnOnce(Output, &BuildReport),
    ) -> Result<Generated, Error> {
        self.cache.open(options);
        self.run(options, progress, pages_ready)
    }

    fn run(
        &mut self,
        options: &BuildOptions,
        progress: &dyn Progress,
        pages_ready: impl FnOnce(Output, &BuildReport),
    ) -> Result<Generated, Error> {
        let inputs = stages::load(discover(options)?, &mut self.packs, options, progress)?;
        let mut checked = prepare(inputs, options, progress, &self.cache)?;
        let report = stages::render(&mut checked, options, progress, &self.cache, &self.files);
        pages_ready(self.files.output(), &report);
        stages::index(&checked, progress, &self.cache, &self.files);

        let output = self.files.output();
        let (pages, blocks) = self.cache.made();
        self.made = Made { pages, blocks };
        self.cache.end_build();
        self.files.end_build();
        Ok(Generated { output, report, times: checked.times })
    }

    /// What the last build did not find in the cache.
    #[must_use]
    pub fn made(&self) -> Made {
        self.made
    }
}
