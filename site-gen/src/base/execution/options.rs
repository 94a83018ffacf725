//! The options for a build, including its input and output locations.

use std::path::{Path, PathBuf};

/// The method for building the demo bundle.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum DemoMode {
    /// Builds the bundle with `wasm-pack` if it is installed, and with the built-in method otherwise.
    #[default]
    Auto,
    /// Uses `wasm-pack`, and fails if it is unavailable.
    WasmPack,
    /// Builds the bundle with the built-in method, which doesn't need `wasm-pack`.
    BuiltIn,
    /// Builds no bundle, so figures remain static previews.
    None,
}

/// The complete options for one build.
#[derive(Debug, Clone)]
pub struct BuildOptions {
    /// The path of the configuration file. Its folder is the project root, which contains `templates/`, `static/`, and
    /// the default content and output folders.
    pub config: PathBuf,
    /// Whether `config` was specified explicitly, in which case it must exist. Otherwise, the build also reports any
    /// other configuration for the same pages, and fails if it would publish a file that one of them withholds.
    pub config_required: bool,
    /// The content folder. Defaults to the configured folder, or else the conventional one next to the configuration.
    pub content: Option<PathBuf>,
    /// A folder with `templates/` and `static/` that overrides the configured theme.
    pub theme: Option<PathBuf>,
    /// The output folder. Defaults to `dist` or `dist-private` next to the configuration.
    pub out: Option<PathBuf>,
    /// The method for building the demo bundle.
    pub demos: DemoMode,
    /// Whether warnings fail the build.
    pub strict: bool,
    /// The URL at which the site will be published, which overrides the configured one.
    pub base_url: Option<String>,
    /// Whether drafts are included as pages.
    pub drafts: bool,
    /// Whether to build the private edition, which has the private passages and pages, and the unreleased solutions.
    pub with_private: bool,
    /// The cache folder, or `None` to disable caching. The cache never affects the output.
    pub cache: Option<PathBuf>,
}

impl BuildOptions {
    /// Creates default options for a configuration file, which must exist.
    #[must_use]
    pub fn new(config: impl Into<PathBuf>) -> Self {
        Self {
            config: config.into(),
            config_required: true,
            content: None,
            theme: None,
            out: None,
            demos: DemoMode::default(),
            strict: false,
            base_url: None,
            drafts: false,
            with_private: false,
            cache: None,
        }
    }

    /// Returns the project root, which is the folder that contains the configuration file, or `.` for a bare file name.
    #[must_use]
    pub fn root(&self) -> &Path {
        match self.config.parent() {
            Some(folder) if folder != Path::new("") => folder,
            _ => Path::new("."),
        }
    }

    /// The output folder.
    #[must_use]
    pub fn out_dir(&self) -> PathBuf {
        self.out
            .clone()
            .unwrap_or_else(|| self.beside(if self.with_private { "dist-private" } else { "dist" }))
    }

    /// Returns the path of `name` in the project root, without a leading `./`.
    #[must_use]
    pub(crate) fn beside(&self, name: &str) -> PathBuf {
        if self.root() == Path::new(".") { PathBuf::from(name) } else { self.root().join(name) }
    }
}
