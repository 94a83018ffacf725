//! Where another tool has its configuration and its pages, and which files it leaves out.

use std::path::{Path, PathBuf};

use serde_json::Value;

use super::settings::{Settings, member};
use super::{
    ENDINGS, HUGO, Kind, MDBOOK, MKDOCS, SCRIPTS, Script, TSCONFIG, Tool, setting, vitepress_scripts,
};
use crate::base::glob::{self, PATTERNS_MAX};
use crate::base::images::is_picture;
use crate::base::path::{SourcePath, is_open, linked_path};
use crate::base::{javascript, language};
use crate::markdown::is_plain;
use crate::site::source::SourceTree;
use crate::{BuildOptions, Diagnostic};

/// Whether a folder has the configuration of a tool.
pub(crate) fn is_configured(folder: &Path) -> bool {
    let has = |name: &str| folder.join(name).exists();
    let mut scripts = SCRIPTS.iter().filter(|(_, _, is_sidebar)| !is_sidebar);
    [MDBOOK, MKDOCS, &[".vitepress"]].concat().into_iter().any(has)
        // Many a program has a `config.toml`.
        || HUGO.iter().any(|name| has(name) && (name.contains("hugo") || has("content")))
        || scripts.any(|(name, ..)| ENDINGS.iter().any(|ending| has(&format!("{name}.{ending}"))))
}

/// A folder that a configuration names, unless it lies outside the project or is hidden.
pub(crate) fn inside(options: &BuildOptions, name: &str) -> Option<PathBuf> {
    open(options, name).filter(|folder| folder.is_dir())
}

/// The same of a folder or a file.
fn open(options: &BuildOptions, name: &str) -> Option<PathBuf> {
    let name = name.trim_start_matches("./").trim_matches('/');
    let path = is_plain(name).then(|| options.beside(name))?;
    is_open(&options.root().canonicalize().ok()?, &path.canonicalize().ok()?).then_some(path)
}

/// The folder of the Markdown, where the configuration names one in the project.
pub(crate) fn content(options: &BuildOptions) -> Option<PathBuf> {
    match named_content(options)?.as_str() {
        "." | "./" => Some(options.root().to_owned()),
        name => inside(options, &linked_path("", name)),
    }
}

/// The same, as it is written.
fn named_content(options: &BuildOptions) -> Option<String> {
    let said = |names, key, paths: &[&str]| Settings::about(options, names, key).text(paths);
    let of_vitepress = |above: &str| {
        let folder = Some(options.beside(&format!("{above}.vitepress"))).filter(|folder| folder.is_dir())?;
        Some(above.to_owned() + setting(&vitepress_scripts(&folder), "srcDir")?.trim_start_matches("./"))
    };
    let of_docusaurus = |above: &str| {
        let mut files =
            ENDINGS.iter().map(|ending| options.beside(&format!("{above}docusaurus.config.{ending}")));
        let file = javascript::parse(&files.find_map(|file| Script::read(file, false))?.text);
        let path = javascript::objects(&file).find_map(|object| javascript::text(object, "docs.path"))?;
        Some(above.to_owned() + path.trim_start_matches("./"))
    };
    said(MKDOCS, "docs_dir", &["docs_dir"])
        .or_else(|| said(MDBOOK, "src", &["book.src", "src"]))
        .or_else(|| ["", "docs/"].into_iter().find_map(of_vitepress))
        .or_else(|| ["", "website/"].into_iter().find_map(of_docusaurus))
        .or_else(|| newest_version(options))
        .or_else(|| of_hugo(options))
}

/// The folder of the first version that Docusaurus lists, where it has nothing but versions.
fn newest_version(options: &BuildOptions) -> Option<String> {
    let has_docs = ["docs", "../docs"].iter().any(|name| options.beside(name).exists());
    let versions = super::text_of(&options.beside("versions.json")).filter(|_| !has_docs)?;
    let versions: Vec<String> = serde_json::from_str(&versions).ok()?;
    Some(format!("versioned_docs/version-{}", versions.first()?))
}

/// Hugo's content; where languages lie beside each other, the folder around them.
fn of_hugo(options: &BuildOptions) -> Option<String> {
    let hugo = Settings::about(options, HUGO, "content");
    let own = hugo.text(&["defaultContentLanguage"]).unwrap_or_else(|| "en".to_owned());
    let mut mounted =
        mounts(&hugo, "content").filter(|(below, _)| below.is_empty()).map(|(_, source)| source);
    let said = hugo.text(&[&format!("languages.{own}.contentDir"), "contentDir"]);
    let first = mounted.next().map(str::to_owned);
    let path = SourcePath::new(said.or(first)?.trim_start_matches("./").trim_matches('/'));
    let has_others = hugo.entries("languages").count() > 1 || mounted.next().is_some();
    match path.name() {
        name if has_others && (name == own || language::is_tag(name)) => Some(path.folder().to_owned()),
        // `content.en`: they are found in the whole project.
        name if has_others && name.starts_with("content.") => None,
        _ => Some(path.as_str().to_owned()),
    }
}

/// What Hugo mounts in one of its folders: where below it, and from where.
fn mounts<'a>(hugo: &'a Settings, folder: &'a str) -> impl Iterator<Item = (&'a str, &'a str)> {
    hugo.items("module.mounts").take(PATTERNS_MAX).filter_map(move |mount| {
        let [source, target] = ["source", "target"].map(|key| member(mount, key).and_then(Value::as_str));
        let (first, below) = target?.split_once('/').unwrap_or((target?, ""));
        (first == folder).then_some((below.trim_matches('/'), source?))
    })
}

impl Tool {
    /// The error for pages that lie above the folder that we run in. Only whoever runs us can allow reading them.
    pub(crate) fn unreached_content(&self, options: &BuildOptions) -> Option<Diagnostic> {
        let scripts = self.scripts.iter().filter(|script| script.is_main()).map(|script| &script.file);
        let files = [&self.mkdocs, &self.mdbook, &self.hugo].into_iter().flat_map(|tool| &tool.files);
        let file = scripts.chain(files.map(|(file, _)| file)).next().filter(|_| !options.names_content())?;
        let name = named_content(options).map(|name| linked_path("", &name));
        let name = name.or_else(|| self.lacks_docs.then(|| "../docs".to_owned()))?;
        let folder =
            Some(options.beside(&name)).filter(|folder| name.starts_with("..") && folder.is_dir())?;
        // It may lead back in.
        if folder.canonicalize().ok()?.starts_with(options.root().canonicalize().ok()?) {
            return None;
        }
        let mut typed = folder.display().to_string();
        if !typed.chars().all(|c| c.is_alphanumeric() || "./\\:_-".contains(c)) {
            typed = format!("'{}'", typed.replace('\'', "'\\''"));
        }
        let message =
            format!("the pages lie in `{name}/`, outside the project, and are only read if you say so");
        let hint =
            format!("stay in this folder, and add `--content {typed}`: `site-gen build --content {typed}`");
        Some(Diagnostic::error("config", file.display().to_string(), message).hint(hint))
    }

    /// The folders and files of the project that Hugo mounts in `content` or `static`, by their place in there.
    pub(super) fn read_mounts(&self, options: &BuildOptions, folder: &str) -> Vec<(String, PathBuf)> {
        let content = options.content_dir();
        let found = mounts(&self.hugo, folder).filter_map(|(below, source)| {
            let source = open(options, source)?;
            let is_new = source.is_dir() && !source.starts_with(&content) && !content.starts_with(&source);
            let is_placed = is_plain(below) && !below.split('/').any(|name| name.starts_with('.'));
            (is_new && below.is_empty() || is_placed && (is_new || source.is_file()))
                .then(|| (below.to_owned(), source))
        });
        found.collect()
    }

    /// What Hugo publishes as it is, beside `static/`: mounts, and the same folder of its themes.
    pub(super) fn read_statics(&self, options: &BuildOptions) -> Vec<(String, PathBuf)> {
        let themes = self.hugo.items("theme").chain(self.hugo.get("theme")).filter_map(Value::as_str);
        let themes =
            themes.take(PATTERNS_MAX).filter_map(|name| inside(options, &format!("themes/{name}/static")));
        let own = self
            .mkdocs
            .text(&["theme.custom_dir"])
            .and_then(|folder| inside(options, &linked_path("", &folder)));
        let themes = themes.chain(own);
        self.read_mounts(options, "static")
            .into_iter()
            .chain(themes.map(|folder| (String::new(), folder)))
            .collect()
    }

    /// Adds the pictures in the folder of MkDocs' theme, which it publishes among those of the content.
    pub(crate) fn add_theme_pictures(&self, tree: &mut SourceTree) {
        for (_, folder) in self.statics.iter().filter(|_| self.is(Kind::MkDocs)) {
            let files = walkdir::WalkDir::new(folder).follow_root_links(false).min_depth(1).into_iter();
            let files = files.filter_entry(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
            let pictures =
                files.flatten().filter(|file| file.file_type().is_file() && is_picture(file.path()));
            let read = pictures.filter_map(|file| {
                let path = file.path().strip_prefix(folder).ok()?.to_str()?.replace('\\', "/");
                Some((SourcePath::new(path), std::fs::read(file.path()).ok()?))
            });
            for (path, bytes) in read {
                tree.files.entry(path).or_insert(bytes);
            }
        }
    }

    /// How imports may begin by `paths` in `tsconfig.json`, and the folders that this means.
    pub(super) fn read_aliases(&self, options: &BuildOptions) -> Vec<(String, PathBuf)> {
        let file = self.kind.and_then(|_| Script::read(options.beside(TSCONFIG), false));
        let file = javascript::parse(&file.map(|file| file.text).unwrap_or_default());
        let base = javascript::objects(&file)
            .find_map(|object| javascript::text(object, "baseUrl"))
            .unwrap_or_default();
        let (_, paths) = super::group(&file, "paths").unwrap_or_default();
        let found = javascript::properties(paths).take(PATTERNS_MAX).filter_map(|(name, folders)| {
            let folder = super::texts(folders).next()?.strip_suffix('*')?;
            let folder = inside(options, &linked_path("", &format!("{base}/{folder}")))?;
            Some((name.strip_suffix("/*")?.to_owned(), folder))
        });
        found.collect()
    }

    /// What Hugo mounts in its content from outside the project, or from what is hidden: where, and from where.
    pub(super) fn closed_mounts(&self, options: &BuildOptions) -> Vec<(&str, &str)> {
        let is_closed = |source: &str| options.beside(source).exists() && open(options, source).is_none();
        mounts(&self.hugo, "content").filter(|(_, source)| is_closed(source)).collect()
    }

    /// Warnings for those.
    pub(super) fn unread_mounts(&self, options: &BuildOptions) -> Vec<Diagnostic> {
        let Some((file, _)) = self.hugo.files.first() else { return Vec::new() };
        let told = self.closed_mounts(options).into_iter().map(|(_, source)| {
            let message =
                format!("the mount `{source}` is hidden or lies outside the project, and isn't read");
            Diagnostic::warning("unsupported", file.display().to_string(), message)
                .hint("move it to a folder of the project that has no dot before its name")
                .one_of("such mounts")
        });
        told.collect()
    }

    /// Takes out what the configuration excludes, and VitePress' templates of pages.
    pub(crate) fn leave_out(&self, tree: &mut SourceTree) {
        let patterns = self.exclusions();
        let list = self.list_page();
        let is_kept = |path: &str| {
            let last = patterns.iter().rfind(|(pattern, _)| glob::matches(pattern, path));
            // Lists of pages are excluded so that they are no pages, and are still read.
            last.is_none_or(|(_, is_kept)| *is_kept)
                || path.ends_with("SUMMARY.md")
                || list.as_deref() == Some(path)
        };
        tree.pages.retain(|path, _| is_kept(path.as_str()));
        if self.is(Kind::MkDocs) {
            tree.files.retain(|path, _| is_kept(path.as_str()));
            tree.problems.retain(|problem| is_kept(&problem.file));
        }
        let templates = tree.pages.extract_if(.., |path, _| {
            self.is(Kind::VitePress)
                && path.as_str().split_once('[').is_some_and(|(_, rest)| rest.contains(']'))
        });
        tree.problems.extend(templates.map(|(path, _)| {
            let message = "this is a template from which a script makes pages, and is left out";
            Diagnostic::warning("unsupported", path.as_str(), message).hint("write those pages as files")
        }));
    }

    /// Patterns of paths in the content, and whether what they match is kept after all. The last one that matches counts.
    fn exclusions(&self) -> Vec<(String, bool)> {
        let mut patterns = Vec::new();
        for file in self.scripts.iter().filter(|file| file.text.contains("srcExclude")) {
            let file = javascript::parse(&file.text);
            let (_, list) = super::group(&file, "srcExclude").unwrap_or_default();
            patterns
                .extend(javascript::items(list).flat_map(super::texts).map(|text| (text.to_owned(), false)));
        }
        // As in a `.gitignore`.
        for line in self.mkdocs.text(&["exclude_docs"]).unwrap_or_default().lines() {
            let line = line.split('#').next().unwrap_or_default().trim();
            let name = line.trim_start_matches('!').trim_end_matches('/');
            let pattern = if name.contains('/') { name.to_owned() } else { format!("**/{name}") };
            if !name.is_empty() {
                patterns.extend([format!("{pattern}/**"), pattern].map(|one| (one, line.starts_with('!'))));
            }
        }
        patterns.truncate(PATTERNS_MAX);
        patterns
    }
}
