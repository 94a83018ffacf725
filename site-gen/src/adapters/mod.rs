//! One adapter per generator. Each reads its tool's configuration and returns a plain [`Project`], and the rules
//! that say which files the tool publishes.
//!
//! To support another tool, add a module that implements [`Adapter`] and list it in [`ADAPTERS`].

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
mod starlight;
mod vitepress;

use std::path::{Path, PathBuf};

pub(crate) use discovery::{Discovery, discover};
pub(crate) use selection::{Rules, Selected};

use self::shared::files::{Folder, Located};
use self::shared::publisher::Generator;
use self::shared::scripts::Scripts;
use self::shared::settings::Settings;
use crate::Diagnostic;
use crate::site::project::Project;

/// If a project has the configuration of several tools, the first one in this list sets the conventions.
const ADAPTERS: &[&dyn Adapter] = &[
    &starlight::Starlight,
    &docusaurus::Docusaurus,
    &vitepress::VitePress,
    &mdbook::MdBook,
    &mkdocs::MkDocs,
    &hugo::Hugo,
    &jekyll::Jekyll,
];

/// Reads projects that were written for one tool.
trait Adapter {
    /// Looks for the tool's configuration in a folder. Several folders may be tried, so this reports nothing.
    fn detect(&self, folder: &Folder<'_>) -> Detection;

    /// Reads the project once its folders are known. Returns `None` if it was not written for this tool.
    ///
    /// An error in `diagnostics` stops the build before any page is read.
    fn load(&self, site: &Located<'_>, diagnostics: &mut Vec<Diagnostic>) -> Option<(Project, Generator)>;
}

/// The location of the content, according to a tool's files in a folder.
#[derive(Debug, Default)]
struct Detection {
    /// The main configuration file, if the folder has one.
    config: Option<PathBuf>,
    /// Whether `config` has a name that other programs use too, so that it does not mark a site by itself.
    is_ambiguous: bool,
    /// Whether the configuration cannot be parsed, so that the location of the content is unknown.
    is_broken: bool,
    /// The content folder that the configuration names, as written.
    named_content: Option<String>,
    /// Whether the pages are in this very folder, unless the configuration names another.
    has_pages_here: bool,
    /// The tool's default content folders. The first one that exists is used.
    default_content: &'static [&'static str],
}

impl Detection {
    /// For a tool that is configured in YAML, TOML or JSON. Empty if none of its files exists.
    fn of(
        settings: &Settings,
        named_content: Option<String>,
        default_content: &'static [&'static str],
    ) -> Self {
        let Some(file) = settings.main() else { return Self::default() };
        let is_broken = settings.errors().next().is_some();
        Self { config: Some(file.path.clone()), is_broken, named_content, default_content, ..Self::default() }
    }

    /// For a tool that is configured in JavaScript. Empty if it has no main script.
    fn of_scripts(scripts: &Scripts) -> Self {
        let is_broken = scripts.errors().next().is_some();
        Self { config: scripts.main_path().map(Path::to_owned), is_broken, ..Self::default() }
    }
}
