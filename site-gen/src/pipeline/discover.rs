//! The first stage: reads `site.toml`, runs the adapters and decides which folders the build reads.

use std::path::{Path, PathBuf};

use crate::adapters::{self, Discovery, Rules};
use crate::base::diagnostic::rules::RuleId;
use crate::base::files::path::{displayed, is_open, real_path};
use crate::base::formats::text::{self, ReadError};
use crate::base::output;
use crate::markdown::COMPONENT_FOLDERS;
use crate::site::config::Config;
use crate::site::config::project::Project;
use crate::{BuildDate, BuildOptions, Diagnostic, Error, Severity};

/// The complete configuration of a build.
pub(crate) struct DiscoveredProject {
    pub(crate) config: Config,
    pub(crate) folders: Folders,
    /// The rules that decide which files are published.
    pub(crate) rules: Rules,
    /// The date of the build, if the caller has set one.
    pub(crate) date: Option<BuildDate>,
    /// The problems found in the configuration files.
    pub(crate) diagnostics: Vec<Diagnostic>,
    /// Whether a configuration file could not be read. If so, it is unknown which pages may be published.
    pub(crate) is_incomplete: bool,
    /// The paths of all configuration files that discovery tried to read, whether or not they exist.
    pub(crate) files: Vec<PathBuf>,
}

impl DiscoveredProject {
    /// Checks that the folder that the `content` key names exists. Reading it would fail too, but this error can point
    /// to the line to change.
    pub(super) fn check_content_key(&self, options: &BuildOptions) -> Result<(), Error> {
        let is_from_key = options.content.is_none() && self.config.content.is_some();
        if !is_from_key {
            return Ok(());
        }
        let Err(error) = self.folders.content.metadata() else { return Ok(()) };

        let text = text::read(&options.config).unwrap_or_default();
        let key_line = text.lines().position(|line| line.split('=').next().map(str::trim) == Some("content"));
        let line = key_line.map(|index| format!(":{}", index + 1)).unwrap_or_default();

        let reason =
            format!("{error}; if it has moved, change `content` in {}{line}", displayed(&options.config));
        let error_with_hint = std::io::Error::new(error.kind(), reason);
        Err(Error::io("read the content folder", &self.folders.content)(error_with_hint))
    }
}

/// The folders that a build reads.
#[derive(Debug)]
pub(crate) struct Folders {
    pub(crate) content: PathBuf,
    /// Whether the content folder is the project's root. If so, a file is published only if a page links to it,
    /// unless the project's original generator copies all files.
    pub(crate) is_whole_project: bool,
    /// The root `templates/` folder, unless it may belong to another generator or a web application.
    pub(crate) templates: Option<PathBuf>,
    /// The root `static/` folder, unless it may belong to another generator or a web application.
    pub(crate) statics: Option<PathBuf>,
    /// The theme folder, which has its own `templates/` and `static/`.
    pub(crate) theme: Option<PathBuf>,
    /// Paths that are not content, even inside the content folder.
    pub(crate) not_content: Vec<PathBuf>,
}

impl Folders {
    /// Whether a file other than a page is published only if a page refers to it.
    pub(super) fn needs_links(&self, config: &Config) -> bool {
        self.is_whole_project && !config.project.pages.copies_all_files
    }

    /// Checks that a site can be written to `out` without replacing its sources or becoming one of them.
    pub(crate) fn check_output(&self, out: &Path, options: &BuildOptions) -> Result<(), Error> {
        // A build replaces the folder, so it must not hold sources or someone else's files.
        output::refuse_foreign(out, &[self.content.clone(), options.config.clone()])?;

        if options.with_private {
            output::Origin::check_private_folder(out)?;
        }

        let real_out = real_path(out);
        let theme_static = self.theme.as_ref().map(|theme| theme.join("static"));
        for folder in self.statics.iter().chain(&theme_static) {
            // A static folder is copied into the site without its hidden subfolders, so only those may hold the output.
            let publishes_output = folder.canonicalize().is_ok_and(|folder| is_open(&folder, &real_out));
            if publishes_output {
                return Err(Error::Environment(format!(
                    "`{}` is inside `{}`, so each build would publish the previous one; choose another output folder with `--out`",
                    displayed(out),
                    displayed(folder)
                )));
            }
        }
        Ok(())
    }
}

/// Reads `site.toml` and any other generators' configuration files, and returns the complete configuration.
///
/// # Errors
/// Returns an error if `site.toml` cannot be read. A missing file is an error only if it is required.
/// Also returns an error if the content or theme folder is a file, or if the site is the output of a build.
pub(crate) fn discover(options: &BuildOptions) -> Result<DiscoveredProject, Error> {
    // This comes first, so that a required file that is missing is reported as such, even in an output folder.
    let (config, diagnostics) = site_toml(options)?;
    refuse_generated(options)?;
    let found = complete(options, config, diagnostics);

    for (role, folder) in [("content", Some(&found.folders.content)), ("theme", found.folders.theme.as_ref())]
    {
        if let Some(file) = folder.filter(|path| path.is_file()) {
            return Err(Error::Environment(format!(
                "the {role} folder `{}` is a file; name a folder with `--{role}`, or with `{role}` in `site.toml`",
                displayed(file)
            )));
        }
    }
    Ok(found)
}

/// Refuses to infer a site in an output folder, or in one of its subfolders.
///
/// A folder of Markdown files is a site even without a `site.toml`, and a build publishes a Markdown copy of its pages.
/// So after `cd dist`, a command would otherwise take those copies for the sources.
fn refuse_generated(options: &BuildOptions) -> Result<(), Error> {
    let is_inferred = options.content.is_none() && !options.config.exists();
    if !is_inferred {
        return Ok(());
    }

    // An export of demos has the marker too, but no `index.html`.
    let is_built_site =
        |folder: &&Path| [output::MARKER, "index.html"].iter().all(|name| folder.join(name).is_file());
    match real_path(options.root()).ancestors().find(is_built_site) {
        Some(folder) => Err(Error::Environment(format!(
            "`{}` is the output of a build; run this command in the site's folder, which is usually `..`",
            displayed(folder)
        ))),
        None => Ok(()),
    }
}

/// Like [`discover`], but treats an unreadable `site.toml` as empty. The build reports the error later.
pub(super) fn discover_leniently(options: &BuildOptions) -> DiscoveredProject {
    let (config, diagnostics) = site_toml(options).unwrap_or_default();
    complete(options, config, diagnostics)
}

/// Reads and parses `site.toml`. Invalid contents, including a wrong encoding, are diagnostics rather than errors.
fn site_toml(options: &BuildOptions) -> Result<(Config, Vec<Diagnostic>), Error> {
    let file = &options.config;
    match text::read(file) {
        Ok(text) => Ok(Config::parse(&file.display().to_string(), &text)),
        Err(ReadError::Io(error))
            if error.kind() == std::io::ErrorKind::NotFound && !options.config_required =>
        {
            Ok(Default::default())
        }
        Err(ReadError::Io(error)) => Err(Error::io("read the configuration", file)(error)),
        Err(error) => Ok((Config::default(), vec![error.diagnostic(file.display().to_string())])),
    }
}

/// Combines the `config` from `site.toml` with the options, and with the configuration of the project's original generator.
fn complete(options: &BuildOptions, config: Config, mut diagnostics: Vec<Diagnostic>) -> DiscoveredProject {
    let Discovery { mut project, rules, content, diagnostics: adapter_diagnostics, files } =
        adapters::discover(options, &config);

    // Other errors in `site.toml` also fail the build, but the parser recovers from them, so the pages can be checked.
    let is_undecodable = diagnostics.iter().any(|problem| problem.is(RuleId::Encoding));
    let has_adapter_error = adapter_diagnostics.iter().any(|problem| problem.severity == Severity::Error);
    let is_incomplete = config.has_invalid_withhold || is_undecodable || has_adapter_error;
    diagnostics.extend(adapter_diagnostics);

    let folders = folders(options, &config, &project, content);
    project.includes.root = config.content_keys.resolve_include_root(options.root(), &mut diagnostics);

    // Record where the content is, as seen from the top of what pages may include, and from the top of the repository.
    // Each is a path such as `website/docs`, or `None` if the content is outside that folder.
    let (root, content) = (real_path(options.root()), real_path(&folders.content));
    let include_root = project.includes.root.as_deref().unwrap_or(&root);
    let git_root = content.ancestors().find(|folder| folder.join(".git").exists()).unwrap_or(&root);
    let path_from = |root: &Path| Some(content.strip_prefix(root).ok()?.to_string_lossy().replace('\\', "/"));
    project.layout.content_path = path_from(include_root);
    project.layout.repository_path = path_from(git_root);

    let mut config = config.with_project(project, options);
    if folders.templates.is_none() && options.config.exists() {
        for name in component_names(&options.beside("templates")) {
            config.blocks.add_unloaded(&name);
        }
    }
    DiscoveredProject { config, folders, rules, date: None, diagnostics, is_incomplete, files }
}

/// Lists the components that a folder of templates defines.
fn component_names(templates: &Path) -> Vec<String> {
    let folders = COMPONENT_FOLDERS.iter().filter_map(|folder| templates.join(folder).read_dir().ok());
    let files = folders.flatten().flatten().map(|entry| entry.path());
    files.filter_map(|file| Some(file.file_stem()?.to_str()?.to_owned())).collect()
}

/// Decides which of the project's folders belong to the theme, and which paths are not content.
fn folders(options: &BuildOptions, config: &Config, project: &Project, content: PathBuf) -> Folders {
    let is_whole_project = options.content.is_none() && content == options.root();

    // Without a `site.toml` that says otherwise, `templates/` and `static/` may belong to the project's original
    // generator, or to an application whose repository has the pages.
    let may_have_other_owner = project.layout.is_unconfigured && (project.is_migrated() || is_whole_project);
    let templates = (!may_have_other_owner).then(|| options.beside("templates"));
    // If the original generator keeps the authors' files in `static/`, they must not override the theme.
    let static_is_theme = !may_have_other_owner && !project.layout.owns_static;
    let statics = static_is_theme.then(|| options.beside("static"));
    let theme = options.theme.clone().or_else(|| config.theme.as_ref().map(|folder| options.beside(folder)));

    let mut not_content = vec![options.out_dir(), options.config.clone()];
    not_content.extend(
        [&theme, &project.layout.tool_templates, &templates, &statics].into_iter().flatten().cloned(),
    );
    // Widgets, exercises and packs have their own loaders, which decide what is published from their folders.
    not_content.extend(config.widgets.values().map(|widget| options.beside(&widget.path)));
    not_content.extend(config.exercises.values().map(|exercise| options.beside(&exercise.path)));
    not_content.extend(config.packs.iter().map(|pack| options.beside(&pack.path)));
    Folders { content, is_whole_project, templates, statics, theme, not_content }
}

/// Each of these methods reads the project's configuration from disk. A build reads the configuration only once, so it
/// does not call them.
impl BuildOptions {
    /// The content folder. It comes from the options if set, then from the configuration, and otherwise is the
    /// conventional folder.
    #[must_use]
    pub fn content_dir(&self) -> PathBuf {
        discover_leniently(self).folders.content
    }

    /// The theme folder. It comes from the options if set, and otherwise from `site.toml`.
    #[must_use]
    pub fn theme_dir(&self) -> Option<PathBuf> {
        discover_leniently(self).folders.theme
    }

    /// Whether the content folder is the project's root. If so, a file is published only if a page links to it,
    /// unless the project's original generator copies all files.
    #[must_use]
    pub fn is_whole_project(&self) -> bool {
        discover_leniently(self).folders.is_whole_project
    }

    /// The paths that are not content, even inside the content folder.
    #[must_use]
    pub fn not_content(&self) -> Vec<PathBuf> {
        discover_leniently(self).folders.not_content
    }
}

impl Config {
    /// Completes the configuration with a build's options and the settings from other generators' configuration files.
    #[must_use]
    pub fn with(self, options: &BuildOptions) -> Self {
        complete(options, self, Vec::new()).config
    }
}
