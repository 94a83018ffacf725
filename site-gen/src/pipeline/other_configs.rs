//! Finds the configurations that cover a build's pages but that the build does not apply, and what they withhold.
//!
//! Without this check, running a command in a site's parent folder or subfolder would publish its private files.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use super::discover::{DiscoveredProject, discover_leniently};
use crate::adapters::Selected;
use crate::base::files::images::has_image_extension;
use crate::base::files::path::{SourcePath, displayed, is_open, real_path, shell_word};
use crate::base::formats::date::Clock;
use crate::site::publication::other_config::OtherConfig;
use crate::site::publication::{Selection, Verdict};
use crate::site::source::SourceTree;
use crate::{BuildOptions, Progress, Severity, adapters};

const SITE_TOML: &str = "site.toml";

type Verdicts = BTreeMap<SourcePath, Verdict>;

/// Returns the other configurations for the files in `selection`. There are none if the user chose the configuration.
pub(super) fn find(
    found: &DiscoveredProject,
    selection: &Selection,
    options: &BuildOptions,
    clock: &Clock,
    progress: &dyn Progress,
) -> Vec<OtherConfig> {
    if options.config_required {
        return Vec::new();
    }
    let search =
        Search { found, selection, options, clock, progress, content: real_path(&found.folders.content) };

    // Look above, below and beside the content. Below it, only `site.toml` counts, because the adapters handle other
    // generators' projects in subfolders.
    let nested = selection.verdicts.keys().filter(|path| path.name() == SITE_TOML);
    let below = nested.map(|path| real_path(&search.content.join(path.folder())));
    let folders: BTreeSet<_> =
        search.content.ancestors().map(Path::to_owned).chain(below).chain(search.siblings()).collect();
    let mut configs = Vec::from_iter(folders.iter().filter_map(|folder| search.config_in(folder)));

    // A file such as `docs/.vitepress/config.js` is found from two folders.
    configs.dedup_by(|left, right| left.file == right.file);
    configs
}

/// Returns the files that sites in subfolders keep outside their content folders, if the build has no configuration.
/// An author who has configured the outer site decides about such files there.
///
/// For example, if `course/site.toml` has its pages in `course/content/`, the result has `course/answers.md`.
pub(super) fn outside_nested_content(
    found: &DiscoveredProject,
    selection: &Selection,
    options: &BuildOptions,
) -> BTreeSet<SourcePath> {
    if is_configured(found, options) {
        return BTreeSet::new();
    }
    let root = real_path(&found.folders.content);
    let configs =
        selection.verdicts.keys().filter(|path| path.name() == SITE_TOML && !path.folder().is_empty());
    // Each site's folder, relative to `root`, with its canonical content folder.
    let sites = Vec::from_iter(configs.map(|config| {
        let nested = discover_leniently(&BuildOptions::new(root.join(config.as_str())));
        (config.folder(), real_path(&nested.folders.content))
    }));

    // If nested sites contain each other, the innermost one decides.
    let mut outside = BTreeSet::new();
    for path in selection.verdicts.keys().filter(|path| selection.allows(path)) {
        let enclosing = sites.iter().filter(|(folder, _)| Path::new(path.as_str()).starts_with(folder));
        let Some((_, content)) = enclosing.max_by_key(|(folder, _)| folder.len()) else { continue };
        let is_content = real_path(&root.join(path.folder())).starts_with(content);
        if !is_content {
            outside.insert(path.clone());
        }
    }
    outside
}

/// Makes a `site.toml` at the top of the content folder depend on a link, because it may name private files.
///
/// The build's own `site.toml` is never content. This is another one, such as `docs/site.toml` in a Jekyll site that is
/// built from the parent of `docs/`.
pub(super) fn skip_unapplied_config(selection: &mut Selection) {
    if let Some(verdict @ Verdict::File) = selection.verdicts.get_mut(&SourcePath::new(SITE_TOML))
        && selection.other_configs.iter().any(|other| other.file.ends_with(SITE_TOML))
    {
        *verdict = Verdict::IfLinked;
    }
}

/// Whether the build has a configuration of its own: a `site.toml`, or another generator's.
fn is_configured(found: &DiscoveredProject, options: &BuildOptions) -> bool {
    options.config.exists() || found.config.project.is_migrated()
}

/// Returns the instruction for building a configured site without regard to other configurations. `arguments` are those
/// of the running command, which the instruction repeats. They are empty for a bare `site-gen`, and `None` in a library.
fn bypass(options: &BuildOptions, arguments: Option<Vec<String>>) -> String {
    let config = displayed(&options.config);
    let option = format!("--config {}", shell_word(&config));
    let action = match arguments.as_deref() {
        None => format!("build with `{option}`"),
        Some([]) => format!("run `site-gen build {option}`"),
        Some([command, rest @ ..]) => {
            let rest = String::from_iter(rest.iter().map(|word| format!(" {}", shell_word(word))));
            format!("run `site-gen {command} {option}{rest}`")
        }
    };

    match options.config.exists() {
        true => action,
        false => format!("create an empty `{config}`, and {action}"),
    }
}

/// The search for other configurations, on behalf of the build that `found` and `options` describe.
struct Search<'a> {
    found: &'a DiscoveredProject,
    selection: &'a Selection,
    options: &'a BuildOptions,
    clock: &'a Clock,
    progress: &'a dyn Progress,
    /// The canonical path of this build's content folder.
    content: PathBuf,
}

impl Search<'_> {
    fn is_configured(&self) -> bool {
        is_configured(self.found, self.options)
    }

    /// Returns the project's folders beside unconfigured content, such as `website/` beside `docs/`.
    fn siblings(&self) -> Vec<PathBuf> {
        let Some(parent) = self.content.parent() else { return Vec::new() };
        if self.is_configured() {
            return Vec::new();
        }

        // In a folder such as `/tmp` or a home folder, the neighbors have nothing to do with the content.
        let is_working_directory = parent == real_path(Path::new("."));
        let is_in_project =
            is_working_directory || parent.ancestors().any(|above| above.join(".git").exists());
        if is_in_project { subfolders(parent).collect() } else { Vec::new() }
    }

    /// Reads the configuration in a canonical `folder`, if it has one that covers any of this build's pages.
    fn config_in(&self, folder: &Path) -> Option<OtherConfig> {
        // The build's own configuration counts only if `--content` changes the folder that its `withhold` patterns are
        // relative to, because they then miss their files.
        let is_own = self.has_own_config(folder);
        let displaces_patterns = self.options.content.is_some() && !self.found.config.withhold.is_empty();
        if is_own && !displaces_patterns {
            return None;
        }

        let other = self.site_in(folder)?;
        // A hidden folder between the two separates them, because the outer build does not read it.
        let contains_this_content = is_open(&other.content, &self.content);
        let is_inside_this_content = is_open(&self.content, &other.content);
        if !contains_this_content && !is_inside_this_content {
            return None;
        }

        let selected = self.select(&other);
        let mut verdicts = self.verdicts_for_shared_files(&other, selected.as_ref());
        let shares_a_page = verdicts.keys().any(SourcePath::is_markdown);
        if !shares_a_page {
            return None;
        }

        // A subfolder that the other site withholds as a whole is a separate site, which those decisions don't bind.
        let is_subfolder_of_other = !other.content.starts_with(&self.content);
        let withholds_all = selected.is_some() && is_subfolder_of_other && other.withholds_all(&verdicts);
        if withholds_all {
            verdicts.clear();
        }
        Some(OtherConfig {
            file: self.as_typed(&other.file),
            folder: displayed(&other.root),
            // Without a configuration of its own, the hint suggests creating a separate site instead.
            bypass: self.is_configured().then(|| bypass(self.options, self.progress.arguments())),
            is_own,
            withholds_all,
            verdicts,
        })
    }

    /// Whether this build's configuration comes from `folder`.
    fn has_own_config(&self, folder: &Path) -> bool {
        // For example, `website/docusaurus.config.js` configures a build that runs in the repository's root.
        let uses_config_in_subfolder =
            !self.options.config.exists() && self.found.config.project.layout.tool_folder.is_some();
        !uses_config_in_subfolder && folder == real_path(self.options.root())
    }

    /// Discovers the site whose configuration is in `folder`, as a build of that site would. Returns `None` if the
    /// folder has no configuration, or if that build wouldn't read it.
    fn site_in<'a>(&self, folder: &'a Path) -> Option<OtherSite<'a>> {
        let file = self.config_file(folder)?;

        // A site is built from the folder of its configuration, with one exception. Another generator in `website/` may
        // read the pages in `docs/` beside it only if it is built from their common parent.
        let is_sibling = folder != self.content && folder.parent() == self.content.parent();
        let is_other_generator = !file.ends_with(SITE_TOML);
        let is_built_from_parent = is_sibling && is_other_generator;
        let root = if is_built_from_parent { folder.parent()? } else { folder };

        // The other site inherits `--drafts`, so that the drafts that the user asked for aren't reported as withheld.
        let defaults = BuildOptions::new(self.as_typed(&root.join(SITE_TOML)));
        let mut options = BuildOptions {
            config_required: false,
            drafts: self.options.drafts,
            with_private: self.options.with_private,
            ..defaults
        };
        let mut project = discover_leniently(&options);

        // Suppose that `course/site.toml` names a content folder that is gone, and this build reads `course/pages/`
        // without a configuration. The folder has probably been renamed, so that site's `withhold` must still apply.
        let lacks_content = project.config.content.is_some() && !project.folders.content.exists();
        let may_be_its_content = !self.is_configured() && self.content.parent() == Some(folder);
        if lacks_content && may_be_its_content {
            options.content = Some(self.content.clone());
            project = discover_leniently(&options);
        }

        // A build from the parent may choose a configuration other than `file`, and then says nothing about `file`.
        if is_built_from_parent {
            let reads_file = project.config.project.is_migrated()
                && project.files.iter().any(|read| real_path(read) == file);
            if !reads_file {
                return None;
            }
        }

        let content = real_path(&project.folders.content);
        Some(OtherSite { project, folder, file, root: options.root().to_owned(), content })
    }

    /// Returns a folder's `site.toml`, or else another generator's configuration that this build has not read.
    fn config_file(&self, folder: &Path) -> Option<PathBuf> {
        let site_toml = folder.join(SITE_TOML);
        if site_toml.is_file() {
            return Some(site_toml);
        }

        // A configuration may be a folder of files.
        let is_read = |config: &Path| {
            self.found.files.iter().any(|read| real_path(read).starts_with(real_path(config)))
        };
        let config = adapters::config_in(folder)?;
        let is_applied = self.found.config.project.is_migrated() && is_read(&config);
        if is_applied { None } else { Some(config) }
    }

    /// Returns the decisions of the `other` site, or `None` if its configuration cannot be evaluated.
    fn select(&self, other: &OtherSite<'_>) -> Option<Selected> {
        let DiscoveredProject { config, folders, rules, is_incomplete, .. } = &other.project;
        if *is_incomplete || rules.has_undecided_code() {
            return None;
        }

        // The other site may be far larger than this one, so skip the subfolders that don't lead here.
        let parents =
            self.content.ancestors().skip(1).take_while(|parent| parent.starts_with(&other.content));
        let unrelated = parents.flat_map(subfolders).filter(|path| !self.content.starts_with(path));
        let skipped = Vec::from_iter(unrelated.chain(folders.not_content.iter().cloned()));

        let mut tree = SourceTree::read(&other.content, &skipped).ok()?;
        tree.apply_layout(&folders.content, &other.root, &config.project).ok()?;
        // `static_paths` takes the theme's static folder as a whole, so it needs no decisions about its files.
        let theme_statics = &[];
        let selected = rules.select(&tree, &folders.content, theme_statics, config, self.clock, None);
        let is_valid = selected.diagnostics.iter().all(|problem| problem.severity != Severity::Error);
        is_valid.then_some(selected)
    }

    /// Returns the `other` site's decisions on this build's files, by their paths in this build. `selected` is the result
    /// of [`Self::select`].
    fn verdicts_for_shared_files(&self, other: &OtherSite<'_>, selected: Option<&Selected>) -> Verdicts {
        // If `--content` names the other site's folder, the author probably meant that site, so everything that it leaves
        // out counts as withheld. This build's own root doesn't count as another site's folder.
        let is_named = self.options.content.is_some()
            && other.folder == self.content
            && other.folder != real_path(self.options.root());
        // The other site may publish only linked files where this build would copy them all. That counts unless the author
        // has configured this build on purpose.
        let would_add_unlinked_files = other.project.folders.needs_links(&other.project.config)
            && !self.found.folders.needs_links(&self.found.config);
        let requires_links = would_add_unlinked_files && (is_named || !self.is_configured());

        // The nearest configuration decides, so a mistake above a configured site doesn't stop it.
        let if_unevaluated = if self.is_configured() && !other.folder.starts_with(&self.content) {
            Verdict::File
        } else {
            Verdict::withheld("it cannot be evaluated, so any file may be private")
        };

        let statics = static_paths(&other.project, selected);
        let mut verdicts = Verdicts::new();
        for path in self.selection.verdicts.keys() {
            let file = self.content.join(path.as_str());
            if let Ok(inside) = file.strip_prefix(&other.content) {
                let verdict = match selected {
                    Some(selected) => selected.selection.verdicts.get(&SourcePath::new(displayed(inside))),
                    None => Some(&if_unevaluated),
                };
                // The other site has no verdict for a file that it doesn't read as content, such as a template.
                if let Some(verdict) = verdict {
                    verdicts.insert(path.clone(), as_constraint(verdict, requires_links));
                }
            } else if is_named && file != other.file {
                verdicts.insert(path.clone(), verdict_outside_content(&file, &statics));
            }
        }
        verdicts
    }

    /// Makes a canonical path relative to the working directory, unless the user gave the site's absolute path.
    fn as_typed(&self, path: &Path) -> PathBuf {
        if self.options.config.is_absolute() {
            return path.to_owned();
        }
        // Go up to the nearest common ancestor. From `/course/content`, `/course/site.toml` is `../site.toml`.
        let working_directory = real_path(Path::new("."));
        for (steps_up, ancestor) in working_directory.ancestors().enumerate() {
            if let Ok(below) = path.strip_prefix(ancestor) {
                return Path::new(&"../".repeat(steps_up)).join(below);
            }
        }
        // Paths on different Windows drives have no common ancestor.
        path.to_owned()
    }
}

/// A site that another configuration defines.
struct OtherSite<'a> {
    project: DiscoveredProject,
    /// The canonical folder in which the configuration was found.
    folder: &'a Path,
    /// The configuration file.
    file: PathBuf,
    /// The folder from which the site is built, as the user would type it.
    root: PathBuf,
    /// The canonical content folder.
    content: PathBuf,
}

impl OtherSite<'_> {
    /// Whether `verdicts` refuse every file that the site's configuration can refuse.
    fn withholds_all(&self, verdicts: &Verdicts) -> bool {
        // Some generators can withhold only pages.
        let counts = |path: &SourcePath| path.is_markdown() || !self.project.config.project.is_migrated();
        verdicts.iter().filter(|(path, _)| counts(path)).all(|(_, verdict)| verdict.refusal().is_some())
    }
}

/// Reduces another site's verdict to what this build must respect. [`Verdict::File`] means that anything is allowed.
fn as_constraint(verdict: &Verdict, requires_links: bool) -> Verdict {
    match verdict {
        Verdict::Draft | Verdict::Withheld(_) | Verdict::Ignored(_) => verdict.clone(),
        Verdict::File if requires_links => Verdict::IfLinked,
        Verdict::File | Verdict::IfLinked | Verdict::Page(_) | Verdict::Unconverted => Verdict::File,
    }
}

/// Returns what a site does with a `file` outside its content folder. It copies its `statics`, and the images that its
/// pages show.
fn verdict_outside_content(file: &Path, statics: &BTreeSet<PathBuf>) -> Verdict {
    if file.ancestors().any(|above| statics.contains(above)) {
        Verdict::File
    } else if has_image_extension(file) {
        Verdict::IfLinked
    } else {
        Verdict::withheld("it is outside the content folder")
    }
}

/// Returns the canonical paths of the static files and folders that a site publishes.
fn static_paths(site: &DiscoveredProject, selected: Option<&Selected>) -> BTreeSet<PathBuf> {
    let of_theme = site.folders.theme.as_ref().map(|theme| theme.join("static"));
    let files = selected.into_iter().flat_map(|selected| &selected.static_files);
    let published = files.filter(|file| file.bytes.is_ok()).map(|file| &file.source);
    published.chain(&site.folders.statics).chain(&of_theme).map(|path| real_path(path)).collect()
}

fn subfolders(parent: &Path) -> impl Iterator<Item = PathBuf> {
    let entries = parent.read_dir().into_iter().flatten().flatten();
    entries.filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir())).map(|entry| entry.path())
}
