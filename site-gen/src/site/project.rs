//! [`Project`]: what an adapter found out about a project, as plain data.
//!
//! Every field is named after what it does, never after the tool that needs it. The default value of each type describes a site that
//! was written for `site-gen` itself.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::branding::Branding;
use super::navigation::{Contents, Sidebar};
use crate::base::values;
use crate::markdown::{BodyVisibility, Dialect, Syntax};

/// The conventions and settings of a project, resolved once per build.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Project {
    pub(crate) layout: Layout,
    pub(crate) metadata: Metadata,
    /// Moved into the configuration, for each key that `site.toml` does not set.
    pub(crate) branding: Branding,
    /// The Markdown syntax that is enabled.
    pub(crate) dialect: Dialect,
    pub(crate) includes: IncludeRules,
    pub(crate) pages: PageRules,
    pub(crate) navigation: NavigationRules,
    pub(crate) links: LinkPolicy,
    /// For an old URL that is listed twice, the first entry counts.
    pub(crate) redirects: Vec<Redirect>,
}

impl Project {
    /// The starting point for an adapter: the conventions that most generators share.
    pub(crate) fn for_tool(syntax: Syntax) -> Self {
        let mut project = Self::default();
        project.dialect.tool = Some(syntax);
        project.navigation.ignores_nested_summaries = true;
        project.navigation.ignores_sidebar_pages = true;
        project.navigation.ignores_link_titles = true;
        project.links.stops_at_root = true;
        project
    }

    /// Whether the project was written for another generator.
    pub(crate) fn has_tool(&self) -> bool {
        self.dialect.tool.is_some()
    }

    /// Whether the project was not written for `site-gen`. URL conflicts are then resolved instead of failing the build.
    pub(crate) fn is_foreign(&self) -> bool {
        self.has_tool() || self.layout.lacks_site_toml
    }
}

/// A file or folder that appears under another path.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Mount {
    /// The path that it appears under; empty for the root.
    pub(crate) target: String,
    /// The path on disk.
    pub(crate) source: PathBuf,
}

/// The files on disk that `path` may refer to through `mounts`.
pub(crate) fn mounted<'a>(mounts: &'a [Mount], path: &'a str) -> impl Iterator<Item = PathBuf> {
    mounts.iter().filter_map(move |mount| {
        let rest = Path::new(path).strip_prefix(&mount.target).ok()?;
        Some(mount.source.iter().chain(rest).collect())
    })
}

/// The locations of a project's files outside the content folder.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Layout {
    /// The folder of the tool's configuration, if that is below the project's root.
    pub(crate) tool_folder: Option<PathBuf>,
    /// Whether the project has no `site.toml`.
    pub(crate) lacks_site_toml: bool,
    /// Folders outside the content with the pages of one language. The target is the language's tag.
    pub(crate) translations: Vec<Mount>,
    /// Further folders and files that are part of the content.
    pub(crate) mounts: Vec<Mount>,
    /// Folders and files that the tool publishes unchanged. Only the files that pages link to are copied.
    pub(crate) statics: Vec<Mount>,
    /// Folders that the tool copies to the root of the site. Files for the host, such as `robots.txt`, are read from them.
    pub(crate) host_folders: Vec<PathBuf>,
    /// The project's own static folders. All their files are copied to the site.
    pub(crate) copied: Vec<Mount>,
    /// Path prefixes in imports and links that stand for folders.
    pub(crate) aliases: Vec<Mount>,
    /// Folders whose images are published as if they were in the content folder.
    pub(crate) image_folders: Vec<PathBuf>,
    /// The folder of the tool's own templates. It is not content, even inside the content folder.
    pub(crate) tool_templates: Option<PathBuf>,
    /// Further folders that the configuration was read from. The development server watches them.
    pub(crate) watched: Vec<PathBuf>,
    /// Whether `static/` holds the authors' files. It then cannot override our theme.
    pub(crate) owns_static: bool,
}

impl Layout {
    /// The location on disk of a content path. Translations and mounts may be outside the content folder.
    pub(crate) fn on_disk(&self, content: &Path, path: &str) -> PathBuf {
        let mounted = || mounted(&self.mounts, path).find(|file| file.exists());
        self.translation(path).or_else(mounted).unwrap_or_else(|| content.join(path))
    }

    /// The location on disk of a content path that belongs to one of the [`translations`](Self::translations).
    pub(crate) fn translation(&self, path: &str) -> Option<PathBuf> {
        let (first, rest) = path.split_once('/').unwrap_or((path, ""));
        self.translations.iter().find(|mount| mount.target == first).map(|mount| mount.source.join(rest))
    }
}

/// The project's site-wide metadata. `site.toml` takes precedence.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Metadata {
    pub(crate) title: Option<String>,
    /// The name of the package or folder, for a site without a title.
    pub(crate) project_name: Option<String>,
    /// The tag of the default language.
    pub(crate) language: Option<String>,
    /// The declared languages: the name used in paths, and the tag.
    pub(crate) locales: BTreeMap<String, String>,
}

/// The sources that pages can include from, besides files named by a relative path.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct IncludeRules {
    /// Further folders to search for included files.
    pub(crate) folders: Vec<String>,
    /// Files whose link definitions apply to every page.
    pub(crate) definitions: Vec<String>,
    /// The file with the TeX macros of all formulas. It need not exist.
    pub(crate) tex_macros: Option<PathBuf>,
    /// The prefix that hides a line of code, by language.
    pub(crate) hidden_lines: BTreeMap<String, String>,
    /// Trees of values that pages can show, in order of precedence.
    pub(crate) variables: Vec<Variables>,
    /// The output of the project's own shortcodes, where it is constant.
    pub(crate) shortcodes: BTreeMap<String, String>,
    /// When each of the project's own shortcodes shows the text between its tags.
    pub(crate) shortcode_bodies: BTreeMap<String, BodyVisibility>,
}

/// A tree of values whose dotted names start with a prefix.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Variables {
    pub(crate) prefix: &'static str,
    pub(crate) values: Value,
}

impl IncludeRules {
    /// The value of a variable such as `release.version`, if it is a string, a number or a Boolean.
    pub(crate) fn variable(&self, name: &str) -> Option<String> {
        let mut scopes = self.variables.iter();
        let value = scopes.find_map(|scope| values::at(&scope.values, name.strip_prefix(scope.prefix)?))?;
        values::scalar(value)
    }
}

/// Which Markdown files become pages, and in which language.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct PageRules {
    /// Test data, vendored packages and similar files are pages only if another page links to them.
    pub(crate) skips_non_documentation: bool,
    /// Only `SUMMARY.md` makes an included file a page, and it may list chapters that are not written yet.
    pub(crate) summary_defines_pages: bool,
    /// A README next to an index is a page of its own.
    pub(crate) readme_beside_index: bool,
    /// `_index.md` takes precedence over `index.md`.
    pub(crate) section_indexes: bool,
    /// The files in `public/` are published at the root.
    pub(crate) public_folder: bool,
    /// `Some` if sections pass front matter down to their pages. The value is the site-wide cascade, or null.
    pub(crate) cascade: Option<Value>,
    /// A folder in the content is not a translation just because its name is a declared locale.
    pub(crate) translations_are_mounted: bool,
    /// `page.en.md` is `page.md` on an English site, even if there is no translation.
    pub(crate) language_suffixes: bool,
    /// The generator is configured to publish some drafts, and the adapter withholds the others.
    pub(crate) publishes_drafts: bool,
    /// The page for missing URLs, if it is not `404.md`.
    pub(crate) not_found: Option<String>,
}

/// The navigation that the project configures, and how folders fill in the rest.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct NavigationRules {
    /// A navigation that names pages by their files.
    pub(crate) contents: Contents,
    /// A navigation that names pages by URL or id. It takes precedence over `contents`.
    pub(crate) sidebar: Option<Sidebar>,
    /// The page whose list of links is the navigation.
    pub(crate) list_page: Option<String>,
    /// Sort weights in lowercase: by `/path`, or by name for an entry without a page.
    pub(crate) weights: BTreeMap<String, i64>,
    /// Strings in the configuration. An included file that one of them names remains a page.
    pub(crate) mentions: BTreeSet<String>,
    /// Only a `SUMMARY.md` at the root of the content is a navigation.
    pub(crate) ignores_nested_summaries: bool,
    /// A `_sidebar.md` is an ordinary page.
    pub(crate) ignores_sidebar_pages: bool,
    /// The front matter key `linkTitle` is not a label.
    pub(crate) ignores_link_titles: bool,
    /// Empty pages are hidden, and a hidden section that holds most of the site is replaced by its pages.
    pub(crate) theme_builds_menu: bool,
    /// The label of an index names an entry inside its group, not the group.
    pub(crate) groups_named_by_folder: bool,
}

/// The generator's rules for resolving links that are not plain file paths.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct LinkPolicy {
    /// Prefixes that absolute links may start with, in this order, although no content folder has that name.
    pub(crate) routes: Vec<String>,
    /// URLs that the tool serves but we do not. A key that ends with `/` covers everything below it.
    pub(crate) absent: BTreeMap<String, Absence>,
    /// The generator's conversion of file names to URL segments.
    pub(crate) url_names: UrlNames,
    /// The tool publishes an untranslated page in every language, with the language before its URL.
    pub(crate) has_fallback_urls: bool,
    /// The tool fails on dead links, so it must have had a page for each of them.
    pub(crate) rejects_dead_links: bool,
    /// URLs follow patterns such as `/:year/:slug`.
    pub(crate) permalinks: bool,
    /// A top-level folder may be published at the root.
    pub(crate) rewrites: bool,
    /// `..` at the root stays at the root, as in a browser.
    pub(crate) stops_at_root: bool,
    /// `..` and `../..` are resolved against the page's URL first.
    pub(crate) parent_links_use_url: bool,
    /// `../name/` is resolved against the page's URL first.
    pub(crate) sibling_links_use_url: bool,
    /// `./#part` is resolved against the page's URL first.
    pub(crate) self_links_use_url: bool,
    /// A relative link may also be relative to the content folder.
    pub(crate) relative_to_root: bool,
    /// A relative link in `page.md` may also be relative to `page/`.
    pub(crate) relative_to_bundle: bool,
    /// A relative link may also refer to a static file.
    pub(crate) relative_to_static: bool,
    /// An index is served without a trailing slash, so its links may be relative to the parent folder.
    pub(crate) index_without_slash: bool,
    /// A link leads to the page in the reader's language, if there is one.
    pub(crate) prefers_translations: bool,
    /// The argument of a `ref` shortcode needs no quotes.
    pub(crate) unquoted_refs: bool,
    /// An alias without a leading slash is relative to its page.
    pub(crate) relative_aliases: bool,
}

/// A conversion of file names to URL segments.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum UrlNames {
    /// Unchanged, except for case and spaces.
    #[default]
    Unchanged,
    /// Like the anchor of a heading.
    Slugs,
    /// In lowercase and without most punctuation.
    Sanitized,
}

/// Why nothing is published at a URL, where that is not the fault of the link.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Absence {
    /// The target is omitted, and another diagnostic says so.
    Reported,
    /// The tool generates the target from something other than Markdown.
    Generated,
    /// The target is a symbolic link that leads out of the project.
    Outside,
    /// The target is a draft.
    Draft,
    /// The target is a page that the project does not publish.
    Withheld,
}

/// An old URL and its replacement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Redirect {
    /// A path from the site's root.
    pub(crate) from: String,
    /// A path from the site's root, or the URL of another site.
    pub(crate) to: String,
}

impl Redirect {
    pub(crate) fn new(from: impl Into<String>, to: impl Into<String>) -> Self {
        Self { from: from.into(), to: to.into() }
    }
}
