//! The configuration of the tool that a project was written for, as far as it can be read without running it.

use std::path::{Path, PathBuf};

use walkdir::WalkDir;

use crate::model::Contents;
use crate::parse::{Brackets, Dialect, is_plain};
use crate::{BuildOptions, Diagnostic, language, script};

const MDBOOK: &[&str] = &["book.toml"];
const MKDOCS: &[&str] = &["mkdocs.yml", "mkdocs.yaml", "zensical.toml"];
const HUGO: &[&str] = &[
    "hugo.toml",
    "hugo.yaml",
    "hugo.yml",
    "hugo.json",
    "config.toml",
    "config/_default/config.toml",
    "config.yaml",
    "config/_default/hugo.toml",
    "config/_default/hugo.yaml",
    "config/_default/markup.toml",
    "config/_default/markup.yaml",
];
const DOCUSAURUS: &[&str] = &[
    "docusaurus.config.js",
    "docusaurus.config.ts",
    "website/docusaurus.config.js",
    "website/docusaurus.config.ts",
];

/// All files that are read here.
pub(crate) fn files(options: &BuildOptions) -> impl Iterator<Item = PathBuf> {
    let named = [MDBOOK, MKDOCS, HUGO].concat().into_iter().map(|name| options.beside(name));
    named.chain([macros(options)]).chain(scripts(options).into_iter().map(|(name, _)| name.into()))
}

/// Whether a folder has a configuration of Hugo.
pub(crate) fn is_hugo(project: &Path) -> bool {
    HUGO.iter().any(|name| project.join(name).exists())
}

/// The site's title: the first page is often only "Introduction" or "Home".
pub(crate) fn title(options: &BuildOptions) -> Option<String> {
    let keys = [(MDBOOK, "title"), (MKDOCS, "site_name"), (HUGO, "title")];
    let keys = keys.into_iter().filter(|(files, _)| *files != HUGO || !options.is_whole_project());
    keys.filter_map(|(files, key)| value(options, files, key)).chain(setting(options, "title")).next()
}

/// The site's language, where it isn't English: that stands in every new project, whatever is written in it later.
pub(crate) fn language(options: &BuildOptions) -> Option<String> {
    let keys = [(MDBOOK, "language"), (MKDOCS, "language"), (HUGO, "defaultContentLanguage")];
    let said = keys.into_iter().find_map(|(files, key)| value(options, files, key));
    said.or_else(|| setting(options, "defaultLocale"))
        .filter(|tag| language::is_tag(tag) && !tag.starts_with("en"))
}

/// What links from the root may begin with, in this order, though no folder of the content is called so.
pub(crate) fn routes(options: &BuildOptions) -> Vec<String> {
    let docs = texts(options, DOCUSAURUS)
        .next()
        .map(|_| setting(options, "routeBasePath").unwrap_or_else(|| "docs".to_owned()));
    let routes = setting(options, "baseUrl").or_else(|| setting(options, "base")).into_iter().chain(docs);
    routes.map(|route| route.trim_matches('/').to_owned()).filter(|route| !route.is_empty()).collect()
}

/// Names and texts of the scripts that configure Docusaurus, Starlight or VitePress.
pub(crate) fn scripts(options: &BuildOptions) -> Vec<(String, String)> {
    let endings = ["js", "ts", "mjs", "mts", "cjs", "json"];
    let names =
        ["astro.config", "docusaurus.config", "website/docusaurus.config", "sidebars", "website/sidebars"];
    let beside =
        names.iter().flat_map(|name| endings.map(|ending| options.beside(&format!("{name}.{ending}"))));
    let vitepress = WalkDir::new(options.content_dir().join(".vitepress"))
        .follow_root_links(false)
        .max_depth(2)
        .sort_by_file_name()
        .into_iter();
    let vitepress = vitepress
        .filter_entry(|entry| ["theme", "cache", "dist"].iter().all(|other| entry.file_name() != *other));
    let own = endings.map(|ending| options.content_dir().join(format!("config.{ending}")));
    let beside = beside.chain(own.into_iter().filter(|file| file.with_file_name(".vitepress").is_dir()));
    let read = |file: PathBuf| {
        let ending = endings.iter().find(|ending| file.extension() == Some(ending.as_ref()))?;
        file.symlink_metadata().ok().filter(std::fs::Metadata::is_file)?;
        let start = if *ending == "json" { "export default " } else { "" };
        Some((file.display().to_string(), start.to_owned() + &std::fs::read_to_string(file).ok()?))
    };
    beside.chain(vitepress.flatten().map(walkdir::DirEntry::into_path)).filter_map(read).collect()
}

/// The string under a key in those that have the whole configuration. The outermost counts, as in [`value`].
fn setting(options: &BuildOptions, key: &str) -> Option<String> {
    let is_main = |name: &str| ["config.", "shared.", "index."].iter().any(|part| name.contains(part));
    scripts(options).iter().filter(|(name, _)| is_main(name)).find_map(|(_, text)| {
        let file = script::parse(text);
        let mut value = script::objects(&file).find_map(|object| script::property(object, key))?;
        if let [script::Node::Name(name)] = value {
            value = script::declarations(&file).find(|(other, _)| other == name)?.1;
        }
        match value {
            [script::Node::Text(text)] if !text.contains("${") => Some(text.clone()),
            _ => None,
        }
    })
}

/// The folder of the Markdown, where the configuration names one.
pub(crate) fn content(options: &BuildOptions) -> Option<PathBuf> {
    let folder = value(options, MKDOCS, "docs_dir").or_else(|| value(options, MDBOOK, "src"))?;
    let folder = folder.trim_start_matches("./").trim_end_matches('/');
    Some(options.beside(folder)).filter(|path| is_plain(folder) && path.is_dir())
}

/// The folder of MkDocs' templates, which may lie among the pages.
pub(crate) fn templates(options: &BuildOptions) -> Option<PathBuf> {
    Some(options.beside(&value(options, MKDOCS, "custom_dir")?))
}

/// The navigation of MkDocs or Zensical; empty for other tools.
pub(crate) fn contents(options: &BuildOptions) -> Contents {
    let file = MKDOCS.iter().map(|name| options.beside(name)).find(|file| file.is_file());
    let Some((file, text)) = file.zip(texts(options, MKDOCS).next()) else { return Contents::default() };
    Contents::of_zensical(&text)
        .unwrap_or_else(|| Contents::of_mkdocs(&text))
        .written_in(file.display().to_string(), text)
}

/// The page that MkDocs' plugin literate-nav reads.
pub(crate) fn list_page(options: &BuildOptions) -> Option<String> {
    value(options, MKDOCS, "nav_file")
}

/// The file with the macros of all formulas; it needn't be there.
pub(crate) fn macros(options: &BuildOptions) -> PathBuf {
    options.beside(value(options, MDBOOK, "macros").as_deref().unwrap_or("macros.tex"))
}

/// The syntax that the configuration switches on.
pub(crate) fn dialect(options: &BuildOptions) -> Dialect {
    let has = |files: &[&str], words: &[&str]| {
        texts(options, files).any(|text| {
            let mut settings = text.lines().filter_map(|line| line.split('#').next());
            settings.any(|line| {
                words.iter().any(|word| line.contains(word)) && !line.trim_end().ends_with("false")
            })
        })
    };
    let brackets = if has(MDBOOK, &["mathjax-support"]) {
        Some(Brackets::Escaped)
    } else {
        let in_hugo = has(HUGO, &["passthrough"]) && has(HUGO, &["\\(", "\\["]);
        (in_hugo || has(MKDOCS, &["arithmatex", "mdx_math"])).then_some(Brackets::Plain)
    };
    let is_vitepress = options.content_dir().join(".vitepress").exists();
    let is_jekyll = options.beside("_config.yml").exists();
    Dialect {
        brackets,
        has_formulas: has(MKDOCS, &["arithmatex"])
            || has(MDBOOK, &["katex"])
            || macros(options).exists()
            || scripts(options)
                .iter()
                .any(|(_, text)| text.contains("remark-math") || text.contains("math: true")),
        has_macros: is_vitepress
            || is_jekyll
            || has(MKDOCS, &["macros", "hooks", "jinja", "markdownextradata"]),
        has_shared_references: has(MKDOCS, &["mkdocstrings", "autorefs", "auto_append"]),
    }
}

/// Warnings for the pages that Docusaurus keeps outside the content folder.
pub(crate) fn unread_folders(options: &BuildOptions) -> Vec<Diagnostic> {
    let config = DOCUSAURUS.iter().map(|name| options.beside(name)).find(|file| file.exists());
    if let Some(config) =
        config.as_ref().filter(|_| options.is_whole_project() && options.beside("../docs").is_dir())
    {
        let problem = Diagnostic::warning(
            "unsupported",
            config.display().to_string(),
            "`../docs/` lies outside the project, and isn't read",
        );
        return vec![problem.hint("run `site-gen` one folder further up, or say `--content ../docs`")];
    }
    let Some(config) = config.filter(|_| !options.is_whole_project()) else { return Vec::new() };
    let folders = [
        ("i18n", "move each language's pages into a folder of the content, such as `docs/uk/`"),
        ("blog", "move it into the content folder"),
        ("versioned_docs", "build each version by itself, with `--content`"),
    ];
    let unread = folders.into_iter().filter_map(|(name, hint)| {
        let folder = config.with_file_name(name);
        let message = format!("`{name}/` lies outside the content folder, and isn't read");
        let is_unread = folder.is_dir() && !options.content_dir().starts_with(&folder);
        is_unread
            .then(|| Diagnostic::warning("unsupported", folder.display().to_string(), message).hint(hint))
    });
    unread.collect()
}

fn texts(options: &BuildOptions, files: &[&str]) -> impl Iterator<Item = String> {
    files.iter().filter_map(|name| std::fs::read_to_string(options.beside(name)).ok())
}

/// The value of a key in YAML or TOML. The outermost counts: menus and plugins have titles, too.
fn value(options: &BuildOptions, files: &[&str], key: &str) -> Option<String> {
    let text = texts(options, files).next()?;
    let values = text.lines().filter_map(|line| {
        let (before, rest) = line.split_once(key)?;
        let is_key = before.trim().is_empty() || before.trim_end().ends_with(['{', ',']);
        Some((before.len(), rest.trim_start().strip_prefix([':', '=']).filter(|_| is_key)?.trim()))
    });
    let (_, value) = values.min_by_key(|(indent, _)| *indent)?;
    // A string of TOML is one of YAML, too.
    serde_saphyr::from_str(value).ok().filter(|_| !value.starts_with('!'))
}
