//! Adapters for projects that were written for other site generators. Each adapter reads its generator's configuration
//! and returns a generator-independent [`Project`], along with the rules for which files the generator publishes.
//!
//! To support another generator, add a module that implements [`Adapter`] and list it in [`ADAPTERS`].

mod content_folder;
mod discovery;
mod docusaurus;
mod hugo;
mod jekyll;
mod mdbook;
mod mkdocs;
mod nested;
mod plain_repository;
mod selection;
mod shared;
mod site_folder;
mod starlight;
mod theme_files;
mod unread_configs;
mod vitepress;

use std::path::{Path, PathBuf};

pub(crate) use discovery::{Discovery, discover};
pub(crate) use selection::{Rules, Selected};
pub(crate) use site_folder::config_in;

use self::shared::files::{Folder, ProjectPaths};
use self::shared::publisher::Generator;
use self::shared::scripts::Scripts;
use self::shared::settings::Settings;
use crate::Diagnostic;
use crate::site::config::project::Project;

/// All adapters, in order of precedence. If a project is configured for several tools, the first match sets the
/// conventions.
const ADAPTERS: &[&dyn Adapter] = &[
    &starlight::Starlight,
    &docusaurus::Docusaurus,
    &vitepress::VitePress,
    &mdbook::MdBook,
    &mkdocs::MkDocs,
    &hugo::Hugo,
    &jekyll::Jekyll,
];

/// A reader for projects that were written for one particular site generator, such as Hugo.
trait Adapter {
    /// Looks for the tool's configuration in a folder. Reports no diagnostics, because several folders may be tried.
    fn detect(&self, folder: &Folder<'_>) -> Detection;

    /// Reads the project once its folders are known. Returns `None` if it was not written for this tool.
    ///
    /// An error in `diagnostics` stops the build before any page is read.
    fn load(
        &self,
        site: &ProjectPaths<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Option<(Project, Generator)>;
}

/// The result of looking for a generator's configuration in a folder, including where that configuration places the
/// content.
#[derive(Debug, Default)]
struct Detection {
    /// The main configuration file, if the folder has one.
    config: Option<PathBuf>,
    /// Whether other programs use the same file name as `config`, so that the file alone does not identify a site.
    is_ambiguous: bool,
    /// Whether the configuration cannot be parsed, in which case the content folder is unknown.
    is_broken: bool,
    /// The content folder that the configuration names.
    named_content: Option<NamedFolder>,
    /// Whether the pages are in the same folder as the configuration, unless the configuration names another folder.
    has_pages_here: bool,
    /// The tool's default content folders. The first one that exists is used.
    default_content: &'static [&'static str],
}

/// The value of a setting that names a folder.
#[derive(Debug, Clone, PartialEq, Eq)]
enum NamedFolder {
    /// A path relative to the configuration.
    Literal(String),
    /// The value of the setting with this name cannot be evaluated.
    Computed(&'static str),
}

impl NamedFolder {
    /// Applies `change` to a literal path.
    fn map(self, change: impl FnOnce(&str) -> String) -> Self {
        match self {
            Self::Literal(path) => Self::Literal(change(&path)),
            computed @ Self::Computed(_) => computed,
        }
    }

    fn literal(&self) -> Option<&str> {
        if let Self::Literal(path) = self { Some(path) } else { None }
    }
}

/// Asks each adapter for its configuration in a folder.
fn detect<'a>(folder: &'a Folder<'_>) -> impl Iterator<Item = Detection> + 'a {
    ADAPTERS.iter().map(|adapter| adapter.detect(folder))
}

impl Detection {
    /// Creates the detection result for a generator that is configured in YAML, TOML or JSON. The result is empty if
    /// none of its configuration files exists.
    fn of(
        settings: &Settings,
        named_content: Option<NamedFolder>,
        default_content: &'static [&'static str],
    ) -> Self {
        let Some(file) = settings.main() else { return Self::default() };
        let is_broken = settings.errors().next().is_some();
        Self { config: Some(file.path.clone()), is_broken, named_content, default_content, ..Self::default() }
    }

    /// Creates the detection result for a generator that is configured in JavaScript. The result has no `config` if
    /// there is no main script.
    fn of_scripts(scripts: &Scripts) -> Self {
        let is_broken = scripts.errors().next().is_some();
        Self { config: scripts.main_path().map(Path::to_owned), is_broken, ..Self::default() }
    }
}
