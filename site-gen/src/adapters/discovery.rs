//! Finds a project's configuration and content, and asks the adapters to read it.

use std::path::{Path, PathBuf};

use super::nested::Nested;
use super::shared::exclusions::Exclusion;
use super::shared::files::{Files, Folder, Located};
use super::shared::folders::content_outside;
use super::shared::publisher::Generator;
use super::shared::{hosts, scripts};
use super::{ADAPTERS, Detection, Rules, jekyll, plain_repository};
use crate::base::language;
use crate::base::path::linked_path;
use crate::base::url::is_address;
use crate::site::config::Config;
use crate::site::project::Project;
use crate::{BuildOptions, Diagnostic};

/// The subfolders in which repositories commonly keep a documentation site and its configuration.
const SITE_FOLDERS: [&str; 5] = ["docs", "website", "book", "guide", "site"];

/// Content folders that are recognized without any configuration, as pairs of a path that must exist and the content
/// folder that it implies.
const CONTENT_FOLDERS: [(&str, &str); 3] =
    [("content", "content"), ("src/content/docs", "src/content/docs"), ("src/SUMMARY.md", "src")];

/// The result of [`discover`].
#[derive(Debug)]
pub(crate) struct Discovery {
    pub(crate) project: Project,
    /// The rules that decide which files are published.
    pub(crate) rules: Rules,
    /// The content folder.
    pub(crate) content: PathBuf,
    /// The diagnostics from reading the configuration. If any is an error, `project` is incomplete and nothing may be
    /// published.
    pub(crate) diagnostics: Vec<Diagnostic>,
    /// The paths of all configuration files that discovery tried to read, whether or not they exist.
    pub(crate) files: Vec<PathBuf>,
}

/// Locates and reads the project at the root given in `options`. `config` holds the settings from the project's
/// `site.toml`.
pub(crate) fn discover(options: &BuildOptions, config: &Config) -> Discovery {
    let files = Files::new(options.root());
    let root = Folder { path: options.root().to_owned(), files: &files };
    let has_site_toml = options.config.exists();
    let given = options.content.clone().or_else(|| Some(root.join(config.content.as_ref()?)));
    let folder = match &given {
        Some(content) => site_above(&root, content),
        None => site_below(&root, has_site_toml),
    };
    let site = Located {
        content: given.clone().unwrap_or_else(|| {
            content_folder(folder.as_ref().unwrap_or(&root), has_site_toml && folder.is_none())
        }),
        is_content_overridden: options.content.is_some() || given.is_some() && folder.is_some(),
        has_other_tool: false,
        withhold: &config.withhold,
        folder: folder.unwrap_or_else(|| root.clone()),
        root,
    };
    let mut diagnostics = Vec::new();
    let (mut project, generators) = load(&site, &mut diagnostics);
    project.layout.lacks_site_toml = !has_site_toml;
    if config.title.is_empty() && project.metadata.title.as_ref().is_none_or(String::is_empty) {
        project.metadata.project_name = plain_repository::name(&site.root, has_site_toml);
    }
    if given.is_none() && project.has_tool() {
        let named = detect(&site.root).find_map(|found| Some((found.named_content?, found.config)));
        diagnostics.extend(named.and_then(|(name, config)| {
            content_outside(&site.root, config.as_ref().unwrap_or(&site.root.path), &name)
        }));
    }
    let file = options.config.display().to_string();
    let withhold = config
        .withhold
        .iter()
        .map(|(name, patterns)| Exclusion::of_site(file.clone(), name, patterns.clone()));
    let is_repository = (!has_site_toml || site.content == site.root.path)
        && generators.iter().all(|it| it.name == jekyll::NAME);
    let nested =
        is_repository.then(|| Nested { root: site.root.path.clone(), content: site.content.clone() });
    let rules = Rules { generators, withhold: withhold.collect(), nested };
    Discovery { project, rules, content: site.content, diagnostics, files: files.requested() }
}

/// Reads another generator's project from the subfolder `path` of a repository. Returns `None` if the folder contains
/// no such project.
pub(super) fn discover_nested(root: &Path, path: &Path, config: &Config) -> Option<Discovery> {
    let files = Files::new(root);
    let [root, folder] = [root, path].map(|path| Folder { path: path.to_owned(), files: &files });
    let folder = Some(folder).filter(|folder| {
        root.contains(&folder.path) && (is_site(folder) || detect(folder).any(|found| found.has_pages_here))
    })?;
    let content = content_folder(&folder, false);
    let site = Located {
        root,
        folder,
        content,
        is_content_overridden: false,
        has_other_tool: false,
        withhold: &config.withhold,
    };
    let mut diagnostics = Vec::new();
    let (project, generators) = load(&site, &mut diagnostics);
    let rules = Rules { generators, ..Rules::default() };
    project.has_tool().then(|| Discovery {
        project,
        rules,
        content: site.content,
        diagnostics,
        files: Vec::new(),
    })
}

fn detect<'a>(folder: &'a Folder<'_>) -> impl Iterator<Item = Detection> + 'a {
    ADAPTERS.iter().map(|adapter| adapter.detect(folder))
}

/// Returns whether a folder contains a file that is unambiguously a site generator's configuration.
fn is_site(folder: &Folder<'_>) -> bool {
    detect(folder).any(|found| found.config.is_some() && !found.is_ambiguous)
}

fn subfolder<'a>(root: &Folder<'a>, name: &str) -> Option<Folder<'a>> {
    Some(Folder { path: root.subfolder(name)?, files: root.files })
}

/// Returns the nearest folder between the content folder and the root that contains a generator's configuration.
fn site_above<'a>(root: &Folder<'a>, content: &Path) -> Option<Folder<'a>> {
    let [content, top] = [content, &root.path].map(|path| path.canonicalize().unwrap_or_default());
    let between = content.strip_prefix(top).ok()?.ancestors().skip(1);
    between.filter_map(|name| subfolder(root, name.to_str()?)).find(is_site)
}

/// Returns the subfolder in [`SITE_FOLDERS`] that contains a site. Returns `None` if there isn't exactly one such
/// subfolder, or if the root has its own configuration or content folder.
fn site_below<'a>(root: &Folder<'a>, has_site_toml: bool) -> Option<Folder<'a>> {
    let content = content_folder(root, has_site_toml);
    if is_site(root) || content != root.path && content.is_dir() {
        return None;
    }
    let has_content = |folder: &Folder<'_>| {
        let content = content_folder(folder, false);
        root.contains(&content)
            && (content != folder.path || detect(folder).any(|found| found.has_pages_here || found.is_broken))
    };
    let mut sites =
        SITE_FOLDERS.into_iter().filter_map(|name| subfolder(root, name)).filter(is_site).filter(has_content);
    sites.next().filter(|_| sites.next().is_none())
}

/// Returns the content folder specified by the configuration in `folder`, falling back to a conventional location.
fn content_folder(folder: &Folder<'_>, has_site_toml: bool) -> PathBuf {
    let named = detect(folder).find_map(|found| found.named_content).and_then(|name| {
        match name.replace('\\', "/").as_str() {
            "." | "./" => Some(folder.path.clone()),
            name => folder.subfolder(&linked_path("", name)),
        }
    });
    // A `site.toml` implies `content/`. The folder itself can be the content only if there is no `site.toml`, or if the
    // detected generator keeps its pages there.
    let is_site = || !has_site_toml || detect(folder).any(|found| found.has_pages_here);
    named
        .or_else(|| conventional_content(folder))
        .unwrap_or_else(|| if is_site() { folder.path.clone() } else { folder.join("content") })
}

fn conventional_content(folder: &Folder<'_>) -> Option<PathBuf> {
    // A symbolic link may point outside the project, but not to a hidden path inside it.
    let is_hidden = |path: &Path| {
        let [root, real] = [&folder.path, path].map(|path: &Path| path.canonicalize().unwrap_or_default());
        real.starts_with(root) && !folder.contains(path)
    };
    let common = CONTENT_FOLDERS.into_iter().filter(|(marker, _)| folder.has(marker)).map(|(_, name)| name);
    let mut names = common.chain(detect(folder).flat_map(|found| found.default_content.iter().copied()));
    let name = names.find(|name| folder.has(name) && !is_hidden(&folder.join(name)))?;
    // Use `content/en` if it is the only entry in `content`, as in a site that is set up for translations but has none
    // yet.
    let has_only_english = name == "content"
        && folder.join("content/en").symlink_metadata().is_ok_and(|metadata| metadata.is_dir())
        && folder.join("content").read_dir().is_ok_and(|entries| entries.count() == 1);
    Some(folder.join(if has_only_english { "content/en" } else { name }))
}

/// Runs the adapters, and then applies the settings that are common to all projects.
fn load(site: &Located<'_>, diagnostics: &mut Vec<Diagnostic>) -> (Project, Vec<Generator>) {
    let mut loaded = Vec::new();
    for adapter in ADAPTERS {
        loaded.extend(
            adapter.load(&Located { has_other_tool: !loaded.is_empty(), ..site.clone() }, diagnostics),
        );
    }
    let (projects, generators): (Vec<_>, Vec<_>) = loaded.into_iter().unzip();
    let mut project = projects.into_iter().reduce(merge).unwrap_or_else(|| plain_repository::load(site));
    project.layout.tool_folder = Some(site.folder.path.clone()).filter(|folder| *folder != site.root.path);
    diagnostics.extend(unknown_language(site, &project));
    // Ignore an invalid language tag. Also ignore English, because project templates default to it regardless of the
    // pages' actual language.
    project.metadata.language.take_if(|tag| !language::is_tag(tag) || tag.starts_with("en"));
    project.dialect.has_formulas |=
        project.includes.tex_macros.get_or_insert_with(|| site.folder.join("macros.tex")).exists();
    if project.has_tool() {
        project.layout.aliases = scripts::path_aliases(&site.folder);
        let content = site.content.strip_prefix(&site.folder.path).unwrap_or(&site.content);
        project.links.routes.extend(content.to_str().map(|path| path.replace('\\', "/")));
    }
    let routes = project.links.routes.iter().map(|route| route.trim_matches('/').to_owned());
    project.links.routes = routes.filter(|route| !route.is_empty()).collect();

    hosts::read_redirects(&site.folder, &mut project, diagnostics);
    let is_literal = |url: &str| !url.contains(['*', ':', '[', '(', '?']);
    project.redirects.retain(|redirect| {
        let (from, to) = (&redirect.from, &redirect.to);
        is_literal(from)
            && !from.contains('#')
            && to.len() <= scripts::TARGET_MAX
            && (is_address(to) || is_literal(to))
    });
    project.layout.watched.extend(project.layout.copied.iter().map(|mount| mount.source.clone()));
    (project, generators)
}

/// Returns a note if the language in the tool's configuration is ignored because its tag is unknown.
fn unknown_language(site: &Located<'_>, project: &Project) -> Option<Diagnostic> {
    let tag =
        project.metadata.language.as_ref().filter(|tag| !language::is_tag(tag) && !tag.starts_with("en"))?;
    let file =
        detect(&site.folder).find_map(|found| found.config).unwrap_or_else(|| site.folder.path.clone());
    let message = format!("the language `{tag}` is ignored because it is not a known language tag");
    let note = Diagnostic::warning("ignored-setting", file.display().to_string(), message).note();
    Some(note.hint("set `language` in `site.toml` to a tag such as `de` or `pt-BR`"))
}

/// Combines the configurations of two generators, as in a project that is being migrated. `first` determines the
/// conventions, and `second` only adds settings.
fn merge(mut first: Project, second: Project) -> Project {
    let Project { layout, metadata, branding, dialect, includes, navigation, redirects, .. } = second;
    first.layout.mounts.extend(layout.mounts);
    first.layout.statics.extend(layout.statics);
    first.layout.watched.extend(layout.watched);
    first.layout.tool_templates = first.layout.tool_templates.or(layout.tool_templates);
    first.metadata.title = first.metadata.title.or(metadata.title);
    first.metadata.language = first.metadata.language.or(metadata.language);
    first.metadata.locales.extend(metadata.locales);
    first.branding.fill_from(branding, |_| false);
    first.dialect.marks = std::array::from_fn(|mark| first.dialect.marks[mark] || dialect.marks[mark]);
    first.dialect.brackets = first.dialect.brackets.or(dialect.brackets);
    first.dialect.has_formulas |= dialect.has_formulas;
    first.dialect.has_shared_references |= dialect.has_shared_references;
    first.includes.folders.extend(includes.folders);
    first.includes.definitions.extend(includes.definitions);
    first.includes.variables.extend(includes.variables);
    first.navigation.list_page = first.navigation.list_page.or(navigation.list_page);
    first.navigation.sidebar = first.navigation.sidebar.or(navigation.sidebar);
    first.navigation.weights.extend(navigation.weights);
    if first.navigation.contents == Default::default() {
        first.navigation.contents = navigation.contents;
    }
    first.redirects.extend(redirects);
    first
}
