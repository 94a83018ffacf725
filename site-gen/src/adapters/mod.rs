//! The tool that a project was written for, and its configuration as far as it can be read without running it.

mod addresses;
mod folders;
mod settings;
mod values;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde_json::Value;
use walkdir::WalkDir;

pub(crate) use addresses::Absence;
pub(crate) use folders::{content, inside, is_configured};
use settings::Settings;

use crate::base::javascript::{self, Node};
use crate::base::language;
use crate::base::path::{SourcePath, is_open};
use crate::markdown::{Brackets, Dialect, MARKS, Syntax, is_plain};
use crate::site::Contents;
use crate::{BuildOptions, Diagnostic};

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
    "config.yml",
    "config/_default/config.yaml",
    "config/_default/hugo.toml",
    "config/_default/hugo.yaml",
    "config/_default/markup.toml",
    "config/_default/markup.yaml",
    "config/_default/languages.toml",
    "config/_default/languages.yaml",
    "config/_default/module.toml",
    "config/_default/module.yaml",
    "config/_default/params.toml",
    "config/_default/params.yaml",
];

const TSCONFIG: &str = "tsconfig.json";

/// How the names of scripts end.
const ENDINGS: [&str; 6] = ["js", "ts", "mjs", "mts", "cjs", "json"];

/// Scripts beside `site.toml`, without their endings: whose they are, and whether they have nothing but a sidebar.
const SCRIPTS: [(&str, Kind, bool); 5] = [
    ("astro.config", Kind::Starlight, false),
    ("docusaurus.config", Kind::Docusaurus, false),
    ("website/docusaurus.config", Kind::Docusaurus, false),
    ("sidebars", Kind::Docusaurus, true),
    ("website/sidebars", Kind::Docusaurus, true),
];

/// So many languages can be declared.
const LOCALES_MAX: usize = 50;

/// Where Docusaurus has the pages of a language, below `i18n/<language>/`.
const TRANSLATED: &str = "docusaurus-plugin-content-docs/current";

/// The tools whose projects are known by their configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Docusaurus,
    Hugo,
    Jekyll,
    MdBook,
    /// And Zensical.
    MkDocs,
    Starlight,
    VitePress,
}

/// A file of JavaScript or TypeScript that configures a tool.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Script {
    /// As a person would type it.
    pub(crate) file: PathBuf,
    pub(crate) text: String,
    /// Whether what it exports is a sidebar.
    pub(crate) is_sidebar: bool,
}

/// Another tool's configuration, read once for a build. Empty for a project without one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Tool {
    /// Of several, the one that is found first.
    pub(crate) kind: Option<Kind>,
    pub(crate) scripts: Vec<Script>,
    /// What links from the root may begin with, in this order, though no folder of the content is called so.
    pub(crate) routes: Vec<String>,
    /// Whether Hugo makes the addresses of pages by patterns, such as `/:year/:slug`.
    pub(crate) has_permalinks: bool,
    /// Whether VitePress gives pages other addresses than their files have.
    pub(crate) has_rewrites: bool,
    /// Whether Docusaurus has its pages above the folder that we run in, where they aren't read.
    lacks_docs: bool,
    /// Folders outside the content with the pages of a language, by its tag.
    pub(crate) translations: Vec<(String, PathBuf)>,
    /// The languages that it declares: the name of a folder or in a file's name → the tag.
    pub(crate) locales: BTreeMap<String, String>,
    /// The folder of its configuration, where that lies below the project's root.
    pub(crate) folder: Option<PathBuf>,
    /// Whether the project has no `site.toml`, and so wasn't written for us.
    pub(crate) is_bare: bool,
    /// How the paths of imports may begin, and the folders that this means.
    pub(crate) aliases: Vec<(String, PathBuf)>,
    /// Further folders and files of Hugo's content, by their place in it.
    pub(crate) mounts: Vec<(String, PathBuf)>,
    /// Likewise, of the files that it publishes as they are.
    pub(crate) statics: Vec<(String, PathBuf)>,
    /// Old addresses, and where they lead.
    pub(crate) redirects: Vec<(String, String)>,
    /// What it has beside the content, by address; one that ends with a slash stands for all below it.
    pub(crate) absent: BTreeMap<String, Absence>,
    mdbook: Settings,
    mkdocs: Settings,
    hugo: Settings,
}

impl Tool {
    /// Reads the files beside the configuration.
    pub(crate) fn of(options: &BuildOptions) -> Self {
        let own = options.at_tool();
        let tool = Self::beside(&own);
        let mut absent = tool.read_absent(&own);
        if tool.owns_static() {
            absent.extend(addresses::leading_out(own.root(), options.root()));
        }
        Self {
            folder: (own.root() != options.root()).then(|| own.root().to_owned()),
            locales: tool.read_locales(),
            mounts: tool.read_mounts(&own, "content"),
            statics: tool.read_statics(&own),
            aliases: tool.read_aliases(&own),
            is_bare: !options.config.exists(),
            redirects: tool.read_redirects(&own),
            absent,
            ..tool
        }
    }

    fn beside(options: &BuildOptions) -> Self {
        let [mdbook, mkdocs, mut hugo] = [MDBOOK, MKDOCS, HUGO].map(|names| Settings::of(options, names));
        // Many a program has a `config.toml`.
        if options.is_whole_project() && !hugo.has(&["baseURL", "baseurl"]) {
            hugo = Settings::default();
        }
        let others = [(&mdbook, Kind::MdBook), (&mkdocs, Kind::MkDocs), (&hugo, Kind::Hugo)];
        let other = others.iter().find(|(settings, _)| !settings.files.is_empty()).map(|(_, kind)| *kind);
        let scripted = Self::of_scripts(options);
        let kind = scripted
            .kind
            .or(other)
            .or_else(|| options.beside("_config.yml").exists().then_some(Kind::Jekyll));
        let tool = Self { kind, has_permalinks: hugo.has(&["permalinks"]), mdbook, mkdocs, hugo, ..scripted };
        let lacks_docs =
            tool.docusaurus().is_some() && options.is_whole_project() && options.beside("../docs").is_dir();
        Self { lacks_docs, routes: tool.routes(options, &options.content_dir()), ..tool }
    }

    /// As far as scripts configure it.
    fn of_scripts(options: &BuildOptions) -> Self {
        let mut tool = Self::default();
        for (name, kind, is_sidebar) in SCRIPTS {
            let files = ENDINGS.iter().map(|ending| options.beside(&format!("{name}.{ending}")));
            for script in files.filter_map(|file| Script::read(file, is_sidebar)) {
                tool.scripts.push(script);
                tool.kind.get_or_insert(kind);
            }
        }
        if let Some(folder) = vitepress_folder(options, &options.content_dir()) {
            tool.scripts.extend(vitepress_scripts(&folder));
            tool.kind.get_or_insert(Kind::VitePress);
            tool.has_rewrites = tool.scripts.iter().any(|script| script.text.contains("rewrites"));
        }
        Self { translations: tool.translations(options), ..tool }
    }

    /// Whether the project was written for this one.
    pub(crate) fn is(&self, kind: Kind) -> bool {
        self.kind == Some(kind)
    }

    /// Whether it would refuse to build with a link to a page that isn't there.
    pub(crate) fn refuses_dead_links(&self) -> bool {
        match self.kind {
            Some(Kind::Docusaurus) => {
                setting(&self.scripts, "onBrokenLinks").is_none_or(|how| how == "throw")
            }
            Some(Kind::VitePress) => {
                !self.scripts.iter().any(|script| script.text.contains("ignoreDeadLinks: true"))
            }
            _ => false,
        }
    }

    /// Whether `static/` is where its authors put their files, and so nothing that may change our look or run in our pages.
    pub(crate) fn owns_static(&self) -> bool {
        matches!(self.kind, Some(Kind::Docusaurus | Kind::Hugo))
    }

    /// Whether a README beside an index is a page, too: not where the configuration may exclude it.
    pub(crate) fn has_readme_pages(&self) -> bool {
        let excludes = |script: &Script| script.text.contains("srcExclude") && script.text.contains("README");
        let ignores = self.hugo.has(&["ignoreFiles", "excludeFiles"]) && self.hugo.has(&["README"]);
        self.is(Kind::Hugo) && !ignores || self.is(Kind::VitePress) && !self.scripts.iter().any(excludes)
    }

    /// The site's title: the first page is often only "Introduction" or "Home".
    pub(crate) fn title(&self) -> Option<String> {
        let own = self.hugo.text(&["defaultContentLanguage"]).unwrap_or_else(|| "en".to_owned());
        let said = self.mdbook.text(&["book.title", "title"]).or_else(|| self.mkdocs.text(&["site_name"]));
        said.or_else(|| self.hugo.text(&["title", &format!("languages.{own}.title"), "params.title"]))
            .or_else(|| self.scripts.iter().filter(|script| script.is_main()).find_map(Script::title))
            .or_else(|| setting(&self.scripts, "title"))
    }

    /// The weights in Hugo's main menu, in lower case: by `/address`, or by name for an entry that leads to no page of its own.
    pub(crate) fn menu(&self) -> BTreeMap<String, i64> {
        let own = self.hugo.text(&["defaultContentLanguage"]).unwrap_or_else(|| "en".to_owned());
        let paths = ["menu.main", "menus.main"].map(|key| [format!("languages.{own}.{key}"), key.to_owned()]);
        let entries = paths.iter().flatten().flat_map(|path| self.hugo.items(path));
        let weights = entries.filter_map(|entry| {
            let said = |keys: [&str; 2]| keys.iter().find_map(|key| settings::member(entry, key)?.as_str());
            let key = match said(["pageRef", "url"]).unwrap_or_default().trim_matches(['/', '#']) {
                "" => said(["identifier", "name"])?.to_owned(),
                address => format!("/{}", address.trim_end_matches(".md")),
            };
            Some((
                key.to_lowercase(),
                settings::member(entry, "weight")?.as_i64().filter(|weight| *weight != 0)?,
            ))
        });
        weights.collect()
    }

    /// A note for a front page that is a program.
    pub(crate) fn unread_front_page(&self) -> Option<Diagnostic> {
        let main = self.scripts.iter().find(|script| !script.is_sidebar && self.absent.contains_key(""))?;
        let names = ["astro", "js", "jsx", "tsx"].map(|ending| format!("src/pages/index.{ending}"));
        let file = names.iter().map(|name| main.file.with_file_name(name)).find(|file| file.is_file())?;
        text_of(&file)
            .filter(|program| !program.contains("<Redirect") && !program.contains("Astro.redirect"))?;
        let message = "this front page is a program, and isn't read";
        let problem = Diagnostic::warning("unsupported", file.display().to_string(), message);
        Some(problem.hint("the site begins with the content's `index.md`, or else with a list of its pages"))
    }

    /// The site's language, where it isn't English: that stands in every new project, whatever is written in it later.
    pub(crate) fn language(&self) -> Option<String> {
        let said = self
            .mdbook
            .text(&["book.language", "language"])
            .or_else(|| self.mkdocs.text(&["theme.language"]));
        said.or_else(|| self.hugo.text(&["defaultContentLanguage"]))
            .or_else(|| setting(&self.scripts, "defaultLocale"))
            .filter(|tag| language::is_tag(tag) && !tag.starts_with("en"))
    }

    fn read_locales(&self) -> BTreeMap<String, String> {
        const OF_MKDOCS: &str = "plugins.i18n.languages";
        let keys = self.hugo.entries("languages").chain(self.mkdocs.entries(OF_MKDOCS));
        let listed = self.mkdocs.items(OF_MKDOCS).filter_map(|entry| entry["locale"].as_str());
        let mut all: Vec<(String, Option<String>)> =
            keys.map(|(name, _)| name.as_str()).chain(listed).map(|name| (name.to_owned(), None)).collect();
        for file in self.scripts.iter().filter(|file| file.is_main() && file.text.contains("locales")) {
            match group(&javascript::parse(&file.text), "locales") {
                Some(('{', table)) => all.extend(javascript::properties(table).map(|(name, value)| {
                    let said =
                        javascript::objects(value).next().and_then(|locale| javascript::text(locale, "lang"));
                    (name.trim_matches('/').to_owned(), said.map(str::to_owned))
                })),
                Some((_, list)) => {
                    all.extend(javascript::items(list).flat_map(texts).map(|name| (name.to_owned(), None)));
                }
                None => {}
            }
        }
        let tagged = all.into_iter().filter(|(name, _)| name != "root").filter_map(|(name, said)| {
            let tag = language::declared(&name, said.as_deref())?;
            Some((name, tag))
        });
        // Each has a page for every page of the site.
        tagged.take(LOCALES_MAX).collect()
    }

    /// What Hugo's configuration hands down to pages.
    pub(crate) fn cascade(&self) -> Option<&Value> {
        self.hugo.get("cascade")
    }

    /// The path that the site is published below, that of its pages in it, and the content's place in the project.
    fn routes(&self, options: &BuildOptions, content: &Path) -> Vec<String> {
        let address = self.mdbook.text(&["output.html.site-url"]).or_else(|| self.mkdocs.text(&["site_url"]));
        let key = if self.is(Kind::Docusaurus) { "baseUrl" } else { "base" };
        let base = address.or_else(|| self.hugo.text(&["baseURL"])).or_else(|| setting(&self.scripts, key));
        let mut routes = Vec::from_iter(base.map(|base| match base.split_once("//") {
            Some((_, host)) => host.split_once('/').unwrap_or_default().1.to_owned(),
            None => base,
        }));
        if self.is(Kind::Docusaurus) {
            routes.extend(["@site".to_owned(), "docs".to_owned()]);
            routes.extend(setting(&self.scripts, "routeBasePath"));
        }
        let inside = content.strip_prefix(options.root()).unwrap_or(content);
        routes.extend(self.kind.and(inside.to_str()).map(|path| path.replace('\\', "/")));
        let routes = routes.iter().map(|route| route.trim_matches('/').to_owned());
        routes.filter(|route| !route.is_empty()).collect()
    }

    /// The script in which the tool has its navigation.
    pub(crate) fn sidebar_file(&self) -> Option<&Script> {
        let has =
            |text: &str| ["sidebar:", "sidebar,", "sidebar-topics"].iter().any(|sign| text.contains(sign));
        self.scripts.iter().rfind(|script| script.is_sidebar || has(&script.text))
    }

    /// The navigation of MkDocs or Zensical; empty for other tools.
    pub(crate) fn contents(&self) -> Contents {
        let Some((file, text)) = self.mkdocs.files.first() else { return Contents::default() };
        Contents::of_zensical(text)
            .unwrap_or_else(|| Contents::of_mkdocs(text))
            .written_in(file.display().to_string(), text.clone())
    }

    /// The page that MkDocs' plugin literate-nav reads.
    pub(crate) fn list_page(&self) -> Option<String> {
        self.mkdocs.text(&["plugins.literate-nav.nav_file"])
    }

    /// The file with the macros of all formulas; it needn't be there.
    pub(crate) fn macros(&self, options: &BuildOptions) -> PathBuf {
        let said = self.mdbook.text(&["preprocessor.katex.macros", "macros"]);
        options.at_tool().beside(said.as_deref().unwrap_or("macros.tex"))
    }

    /// The syntax that the configuration switches on.
    pub(crate) fn dialect(&self, options: &BuildOptions) -> Dialect {
        let Self { mdbook, mkdocs, hugo, scripts, .. } = self;
        let brackets = if mdbook.has(&["mathjax-support"]) {
            Some(Brackets::Escaped)
        } else {
            let in_hugo = hugo.has(&["passthrough"]) && hugo.has(&["\\(", "\\["]);
            (in_hugo || mkdocs.has(&["arithmatex", "mdx_math"])).then_some(Brackets::Plain)
        };
        let loads_math = |text: &str| text.contains("remark-math") || text.contains("math: true");
        Dialect {
            tool: self.kind.map(|kind| Syntax {
                code_language_prefix: kind == Kind::MkDocs,
                tab_and_term_ids: matches!(kind, Kind::MkDocs | Kind::MdBook),
                short_table_headers: kind == Kind::Hugo,
                lenient_blocks: kind == Kind::MkDocs,
                snippets: kind == Kind::MkDocs,
                page_templates: kind == Kind::MkDocs,
                theme_front_matter: kind == Kind::Hugo,
                preprocessor_directives: kind == Kind::MdBook,
                ..Syntax::default()
            }),
            marks: MARKS.map(|mark| mkdocs.has(&[mark.extension])),
            brackets,
            has_formulas: mkdocs.has(&["arithmatex"])
                || mdbook.has(&["katex"])
                || self.macros(options).exists()
                || scripts.iter().any(|script| loads_math(&script.text)),
            has_macros: matches!(self.kind, Some(Kind::VitePress | Kind::Jekyll))
                || (mkdocs.has(&["macros", "- jinja", "markdownextradata"]) || mkdocs.get("hooks").is_some())
                    && !mkdocs.has(&["j2_variable_start_string"]),
            has_shared_references: mkdocs.has(&["mkdocstrings", "autorefs", "auto_append"]),
            has_shortcodes: self.is(Kind::Hugo),
            has_components: matches!(self.kind, Some(Kind::VitePress | Kind::Docusaurus)),
        }
    }

    /// The main script of Docusaurus, beside which its folders lie.
    fn docusaurus(&self) -> Option<&Path> {
        let main = self.scripts.iter().find(|script| !script.is_sidebar && self.is(Kind::Docusaurus));
        main.map(|script| script.file.as_path())
    }

    fn translations(&self, options: &BuildOptions) -> Vec<(String, PathBuf)> {
        let config = self.docusaurus().filter(|_| !options.is_whole_project() && options.content.is_none());
        let Some(all) = config.and_then(|config| config.with_file_name("i18n").read_dir().ok()) else {
            return Vec::new();
        };
        let own = setting(&self.scripts, "defaultLocale").unwrap_or_else(|| "en".to_owned());
        let declared = self.read_locales();
        let found = all.flatten().filter_map(|entry| {
            let (tag, folder) = (entry.file_name().into_string().ok()?, entry.path().join(TRANSLATED));
            let is_inside = is_open(&options.root().canonicalize().ok()?, &folder.canonicalize().ok()?);
            let is_language = language::is_tag(&tag) || declared.contains_key(&tag);
            (is_inside && is_language && tag != own && has_pages(&folder)).then_some((tag, folder))
        });
        let mut found: Vec<_> = found.collect();
        found.sort();
        found
    }

    /// Where a file or folder of the content lies: that of a translation or a mount may lie outside.
    pub(crate) fn on_disk(&self, content: &Path, path: &str) -> PathBuf {
        let mounted = || placed(&self.mounts, path).find(|file| file.exists());
        self.translation(path).or_else(mounted).unwrap_or_else(|| content.join(path))
    }

    /// The same for one of a translation that does; none for the others.
    pub(crate) fn translation(&self, path: &str) -> Option<PathBuf> {
        let (first, rest) = path.split_once('/').unwrap_or((path, ""));
        self.translations.iter().find(|(tag, _)| tag == first).map(|(_, folder)| folder.join(rest))
    }

    /// Warnings for the pages that Docusaurus or Hugo keep outside the content folder.
    pub(crate) fn unread_folders(&self, options: &BuildOptions) -> Vec<Diagnostic> {
        let options = &options.at_tool();
        let Some(config) = self.docusaurus() else {
            return self.unread_mounts(options).into_iter().chain(self.unread_macros()).collect();
        };
        let warning =
            |file: &Path, message| Diagnostic::warning("unsupported", file.display().to_string(), message);
        let told = self.unread(options).into_iter().map(|(name, hint)| {
            let message = format!("`{name}/` lies outside the content folder, and isn't read");
            warning(&config.with_file_name(name), message).hint(hint)
        });
        told.collect()
    }

    /// Docusaurus' folders with such pages, each with what to do.
    fn unread(&self, options: &BuildOptions) -> Vec<(String, &'static str)> {
        let Some(config) = self.docusaurus().filter(|_| !options.is_whole_project()) else {
            return Vec::new();
        };
        let moved = "move it into the content folder";
        let mut folders = vec![
            ("blog".to_owned(), moved),
            ("src/pages".to_owned(), moved),
            ("versioned_docs".to_owned(), "build each version by itself, with `--content`"),
        ];
        if self.translations.is_empty() {
            folders.push((
                "i18n".to_owned(),
                "move each language's pages into a folder of the content, such as `docs/uk/`",
            ));
        }
        // Those of further plugins.
        let paths = settings(&self.scripts, "path").map(|path| path.trim_start_matches("./").to_owned());
        folders.extend(paths.filter(|path| is_plain(path)).map(|path| (path, moved)));
        folders.sort();
        folders.dedup_by(|next, first| next.0 == first.0);
        let content = options.content_dir();
        folders.retain(|(name, _)| {
            let folder = config.with_file_name(name);
            !content.starts_with(&folder) && !folder.starts_with(&content) && has_pages(&folder)
        });
        folders
    }
}

/// The files that a path may mean, where folders or files stand in for how paths begin.
pub(crate) fn placed<'a>(places: &'a [(String, PathBuf)], path: &'a str) -> impl Iterator<Item = PathBuf> {
    places.iter().filter_map(move |(place, source)| {
        let rest = Path::new(path).strip_prefix(place).ok()?;
        Some(source.iter().chain(rest).collect())
    })
}

/// All files that a [`Tool`] is read from, which needn't be there, and the folders of its translations and mounts.
pub(crate) fn watched(options: &BuildOptions) -> (Vec<PathBuf>, Vec<PathBuf>) {
    let (tool, own) = (Tool::of(options), options.at_tool());
    let names = [MDBOOK, MKDOCS, HUGO, addresses::HOSTS, addresses::LISTS, &[TSCONFIG]].concat();
    let named = names.into_iter().map(|name| own.beside(name));
    let files = named.chain([tool.macros(options)]).chain(tool.scripts.into_iter().map(|script| script.file));
    let sources = tool.translations.into_iter().chain(tool.mounts).map(|(_, source)| source);
    let (folders, single): (Vec<_>, Vec<_>) = sources.partition(|source| source.is_dir());
    (
        files.chain(single).collect(),
        folders.into_iter().chain(values::shortcode_folders(own.root())).collect(),
    )
}

/// The folder of MkDocs' templates, which may lie among the pages.
pub(crate) fn templates(options: &BuildOptions) -> Option<PathBuf> {
    let options = options.at_tool();
    Some(options.beside(&Settings::about(&options, MKDOCS, "custom_dir").text(&["theme.custom_dir"])?))
}

/// Whether there is Markdown in a folder, at any depth.
pub(crate) fn has_pages(folder: &Path) -> bool {
    const FILES_MAX: usize = 10_000;
    let files = WalkDir::new(folder).follow_root_links(false).into_iter().flatten();
    // That one comes with every new project of Docusaurus.
    files
        .take(FILES_MAX)
        .map(|file| SourcePath::new(file.file_name().to_string_lossy()))
        .any(|path| path.is_markdown() && path.name() != "markdown-page.md")
}

/// VitePress' own folder: among the pages, or above them in the project.
fn vitepress_folder(options: &BuildOptions, content: &Path) -> Option<PathBuf> {
    let places =
        [content.join(".vitepress"), options.beside("docs/.vitepress"), options.beside(".vitepress")];
    let is_around = |folder: &Path| folder.parent().is_some_and(|above| content.starts_with(above));
    places.into_iter().find(|folder| is_around(folder) && folder.is_dir())
}

fn vitepress_scripts(folder: &Path) -> Vec<Script> {
    let beside = ENDINGS.map(|ending| folder.with_file_name(format!("config.{ending}")));
    let inside = WalkDir::new(folder).follow_root_links(false).max_depth(3).sort_by_file_name().into_iter();
    let inside = inside
        .filter_entry(|entry| ["theme", "cache", "dist"].iter().all(|other| entry.file_name() != *other));
    let files = beside.into_iter().chain(inside.flatten().map(walkdir::DirEntry::into_path));
    let read = files.filter_map(|file| {
        let is_sidebar = file.file_name()?.to_str()?.starts_with("sidebar");
        Script::read(file, is_sidebar)
    });
    read.collect()
}

impl Script {
    /// None for another kind of file, and for a symbolic link.
    fn read(file: PathBuf, is_sidebar: bool) -> Option<Self> {
        let ending = ENDINGS.iter().find(|ending| file.extension() == Some(ending.as_ref()))?;
        let start = if *ending == "json" { "export default " } else { "" };
        Some(Self { text: start.to_owned() + &text_of(&file)?, file, is_sidebar })
    }

    /// The title in the configuration itself: authors and menus beside it have titles, too.
    fn title(&self) -> Option<String> {
        let file = javascript::parse(&self.text);
        let value = match javascript::property(javascript::configuration(&file, "starlight")?, "title")? {
            [Node::Name(name)] => javascript::declarations(&file).find(|(other, _)| other == name)?.1,
            // One for each language.
            [Node::Group('{', all)] => javascript::property(all, "en")
                .or(javascript::properties(all).next().map(|(_, first)| first))?,
            value => value,
        };
        match value {
            [Node::Text(title)] if !title.contains("${") => Some(title.clone()),
            _ => None,
        }
    }

    /// Whether it has the whole configuration, and not a language's or a plugin's.
    fn is_main(&self) -> bool {
        let stem = self.file.file_stem().unwrap_or_default().to_string_lossy();
        stem.ends_with("config") || stem == "shared" || stem == "index"
    }
}

/// The string under a key in the main scripts. The outermost counts: menus and plugins have titles, too.
fn setting(scripts: &[Script], key: &str) -> Option<String> {
    values(scripts, key).find_map(|values| values.into_iter().next()?)
}

/// All strings under a key there.
fn settings(scripts: &[Script], key: &str) -> impl Iterator<Item = String> {
    values(scripts, key).flatten().flatten()
}

/// The values of a key in each main script, the outermost first; none for one that is computed.
fn values(scripts: &[Script], key: &str) -> impl Iterator<Item = Vec<Option<String>>> {
    scripts.iter().filter(move |script| script.is_main() && script.text.contains(key)).map(move |script| {
        let file = javascript::parse(&script.text);
        let declared: foldhash::HashMap<_, _> = javascript::declarations(&file).collect();
        let values = javascript::objects(&file).filter_map(|object| javascript::property(object, key));
        let texts = values.map(|mut value| {
            if let [javascript::Node::Name(name)] = value {
                value = declared.get(name.as_str())?;
            }
            match value {
                [javascript::Node::Text(text)] if !text.contains("${") => Some(text.clone()),
                _ => None,
            }
        });
        texts.collect()
    })
}

/// The outermost list or object under a key of a script, with its bracket. It may be a variable's.
fn group<'a>(file: &'a [Node], key: &str) -> Option<(char, &'a [Node])> {
    let declared: foldhash::HashMap<_, _> = javascript::declarations(file).collect();
    javascript::objects(file).find_map(|object| {
        let value = match javascript::property(object, key)? {
            [Node::Name(name)] => declared.get(name.as_str())?,
            value => value,
        };
        match value.first()? {
            Node::Group(bracket, inside) => Some((*bracket, inside.as_slice())),
            _ => None,
        }
    })
}

/// A string, or the strings of a list.
fn texts(value: &[Node]) -> impl Iterator<Item = &str> {
    let list = if let [Node::Group('[', list)] = value { list } else { value };
    javascript::items(list)
        .filter_map(|item| if let [Node::Text(text)] = item { Some(text.as_str()) } else { None })
}

/// None for a symbolic link.
fn text_of(file: &Path) -> Option<String> {
    file.symlink_metadata().ok().filter(std::fs::Metadata::is_file)?;
    std::fs::read_to_string(file).ok()
}
