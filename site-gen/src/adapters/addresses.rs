//! Addresses that another tool answers though no page of the content has them: redirects, and pages that it makes otherwise.

use std::collections::BTreeMap;
use std::path::Path;

use serde_json::Value;
use walkdir::WalkDir;

use super::settings::Settings;
use super::{Kind, Tool};
use crate::BuildOptions;
use crate::base::javascript::{self, Node};
use crate::base::path::{SourcePath, linked_path};
use crate::base::url::is_address;

/// Where hosts read redirects.
pub(super) const HOSTS: &[&str] = &["netlify.toml", "vercel.json"];
pub(super) const LISTS: &[&str] =
    &["_redirects", "static/_redirects", "public/_redirects", "docs/_redirects", "docs/public/_redirects"];

/// Why there is nothing at an address, where that is no mistake of whoever links to it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Absence {
    /// It is left out, and a warning says so.
    Told,
    /// The other tool makes it, and not from Markdown.
    Generated,
    /// It is a symbolic link among the static files, and leads out of the project.
    Outside,
    /// Its author calls it a draft.
    Draft,
}

impl Tool {
    /// Old addresses with where they lead: from the root, or to another site. Those with patterns are left out.
    pub(super) fn read_redirects(&self, options: &BuildOptions) -> Vec<(String, String)> {
        let mut all = Vec::new();
        for (from, to) in self.mdbook.entries("output.html.redirect") {
            let old = SourcePath::new(from);
            all.extend(to.as_str().map(|to| match is_address(to) || to.starts_with('/') {
                true => (from.clone(), to.to_owned()),
                false => (from.clone(), linked_path(old.folder(), to)),
            }));
        }
        let maps = self.mkdocs.entries("plugins.redirects.redirect_maps");
        all.extend(maps.filter_map(|(from, to)| Some((from.clone(), to.as_str()?.to_owned()))));
        for file in self.scripts.iter().filter(|file| file.text.contains("redirects")) {
            all.extend(of_script(&javascript::parse(&file.text)));
        }
        for (name, keys) in HOSTS.iter().zip([["from", "to"], ["source", "destination"]]) {
            let host = Settings::about(options, &[name], "redirects");
            all.extend(host.items("redirects").filter_map(|entry| of_host(entry, keys)));
        }
        for text in LISTS.iter().filter_map(|name| super::text_of(&options.beside(name))) {
            all.extend(text.lines().filter_map(of_line));
        }
        let is_plain = |address: &str| !address.contains(['*', ':', '[', '(', '?']);
        all.retain(|(_, to)| to.len() <= ADDRESS_MAX);
        all.retain(|(from, to)| is_plain(from) && !from.contains('#') && (is_address(to) || is_plain(to)));
        all
    }

    /// What the tool has beside the content, by its address; one that ends with a slash stands for all below it.
    pub(super) fn read_absent(&self, options: &BuildOptions) -> BTreeMap<String, Absence> {
        let mut generated = match self.kind {
            Some(Kind::Hugo) => vec!["sitemap.xml", "tags/", "categories/"],
            Some(Kind::Docusaurus) => vec!["sitemap.xml", "tags/", "search", "blog"],
            Some(Kind::Starlight) => vec!["sitemap-index.xml"],
            Some(Kind::MkDocs | Kind::VitePress | Kind::Jekyll) => vec!["sitemap.xml"],
            Some(Kind::MdBook) => vec!["print"],
            None => Vec::new(),
        };
        let taxonomies = self.hugo.entries("taxonomies").filter_map(|(_, plural)| plural.as_str());
        let taxonomies: Vec<_> = taxonomies.map(|plural| format!("{plural}/")).collect();
        generated.extend(taxonomies.iter().map(String::as_str));
        let mut absent: BTreeMap<_, _> =
            generated.into_iter().map(|address| (address.to_owned(), Absence::Generated)).collect();
        let closed = self.closed_mounts(options).into_iter().flat_map(|(place, _)| {
            let address =
                place.trim_end_matches(".md").trim_end_matches("index").trim_end_matches(['_', '/']);
            [place.to_owned(), format!("{address}/")]
        });
        absent.extend(closed.map(|address| (address, Absence::Told)));
        let main = self.scripts.iter().find(|script| !script.is_sidebar);
        let Some(main) = main.filter(|_| self.is(Kind::Docusaurus) || self.is(Kind::Starlight)) else {
            return absent;
        };
        absent.extend(self.of_pages(&main.file.with_file_name("src/pages")));
        let unread: BTreeMap<_, _> = self.unread(options).into_iter().collect();
        let mut told: Vec<String> = unread.keys().cloned().collect();
        let file = javascript::parse(&main.text);
        for plugin in javascript::objects(&file) {
            let folder = javascript::text(plugin, "path").map(|path| path.trim_start_matches("./"));
            let is_unread = folder.is_some_and(|folder| unread.contains_key(folder));
            let route = javascript::text(plugin, "routeBasePath").filter(|_| is_unread);
            told.extend(route.map(|route| route.trim_matches('/').to_owned()));
        }
        if unread.contains_key("versioned_docs") {
            told.extend(old_routes(&file, &main.file.with_file_name("versioned_docs")));
        }
        absent.extend(told.into_iter().map(|route| (format!("{route}/"), Absence::Told)));
        absent
    }

    /// The addresses of a folder in which each file is a page.
    fn of_pages(&self, folder: &Path) -> Vec<(String, Absence)> {
        let files = WalkDir::new(folder).follow_root_links(false).sort_by_file_name().into_iter().flatten();
        let pages = files.filter(|file| file.file_type().is_file()).filter_map(|file| {
            let path = SourcePath::new(file.path().strip_prefix(folder).ok()?.to_str()?.replace('\\', "/"));
            let address = linked_path(path.folder(), if path.stem() == "index" { "" } else { path.stem() });
            // `a/[name].astro` is anything in `a`.
            let address = address.split('[').next()?.to_owned();
            let is_told = path.is_markdown() && self.is(Kind::Docusaurus);
            Some((address, if is_told { Absence::Told } else { Absence::Generated }))
        });
        pages.collect()
    }
}

/// The addresses of static files and folders that are symbolic links out of the project.
pub(super) fn leading_out(site: &Path, project: &Path) -> Vec<(String, Absence)> {
    let (folder, Ok(project)) = (site.join("static"), project.canonicalize()) else { return Vec::new() };
    let files = WalkDir::new(&folder).follow_root_links(false).min_depth(1).into_iter().flatten();
    let found = files.filter(walkdir::DirEntry::path_is_symlink).filter_map(|link| {
        link.path().canonicalize().ok().filter(|target| !target.starts_with(&project))?;
        let address = link.path().strip_prefix(&folder).ok()?.to_str()?.replace('\\', "/");
        Some((address + "/", Absence::Outside))
    });
    found.collect()
}

/// Where Docusaurus publishes the old versions in a folder: by their names, or as the configuration says.
fn old_routes(file: &[Node], folder: &Path) -> Vec<String> {
    let (_, versions) = super::group(file, "versions").unwrap_or_default();
    let old = javascript::properties(versions).filter(|(name, _)| *name != "current");
    let said = old.filter_map(|(_, version)| javascript::text(javascript::objects(version).next()?, "path"));
    let folders = folder.read_dir().into_iter().flatten().flatten();
    let names =
        folders.filter_map(|old| Some(old.file_name().to_str()?.strip_prefix("version-")?.to_owned()));
    names.chain(said.map(str::to_owned)).collect()
}

/// Astro's `redirects: { from: to }`, and Docusaurus' `redirects: [{ from, to }]`.
fn of_script(file: &[Node]) -> Vec<(String, String)> {
    let mut all = Vec::new();
    match super::group(file, "redirects") {
        Some(('{', table)) => all.extend(javascript::properties(table).filter_map(|(from, to)| {
            let to = match to {
                [Node::Text(to)] => to.as_str(),
                [Node::Group('{', inner)] => javascript::text(inner, "destination")?,
                _ => return None,
            };
            Some((from.to_owned(), to.to_owned()))
        })),
        Some((_, list)) => {
            for entry in javascript::objects(list) {
                let Some(to) = javascript::text(entry, "to").filter(|to| to.len() <= ADDRESS_MAX) else {
                    continue;
                };
                let old = super::texts(javascript::property(entry, "from").unwrap_or_default());
                all.extend(old.map(|from| (from.to_owned(), to.to_owned())));
            }
        }
        None => {}
    }
    all
}

/// The most bytes of an address that many old ones lead to.
const ADDRESS_MAX: usize = 512;

/// An entry that holds for every reader, and is no page for errors.
fn of_host(entry: &Value, keys: [&str; 2]) -> Option<(String, String)> {
    let [from, to] = keys.map(|key| entry[key].as_str().map(str::to_owned));
    let is_for_all = ["conditions", "query", "has", "missing"].iter().all(|key| entry.get(key).is_none());
    from.zip(to).filter(|_| is_for_all && entry["status"].as_u64().is_none_or(|status| status < 400))
}

/// The same of a line such as `/old /new 301`.
fn of_line(line: &str) -> Option<(String, String)> {
    let words: Vec<_> = line.split_whitespace().take_while(|word| !word.starts_with('#')).collect();
    match words[..] {
        [from, to] => Some((from.to_owned(), to.to_owned())),
        [from, to, status] if status.starts_with(['2', '3']) => Some((from.to_owned(), to.to_owned())),
        _ => None,
    }
}
