//! What to build, from where and to where.

use std::path::{Path, PathBuf};

use crate::adapters::{self, Tool};
use crate::base::path::is_open;
use crate::site::config::Config;

/// How the demos' bundle is made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum DemoMode {
    /// `wasm-pack` when it is installed, else the built-in way.
    #[default]
    Auto,
    /// `wasm-pack`, or fail.
    WasmPack,
    /// In-process.
    BuiltIn,
    /// No bundle: figures stay stills.
    None,
}

/// One build, said in full.
#[derive(Debug, Clone)]
pub struct BuildOptions {
    /// The configuration; its folder is the root, beside which `templates/`, `static/` and the defaults below lie.
    pub config: PathBuf,
    /// Whether `config` was asked for: then it must exist.
    pub config_required: bool,
    /// The Markdown; what the configuration says when none, or the usual folder beside it.
    pub content: Option<PathBuf>,
    /// A folder with `templates/` and `static/`, in place of the one that the configuration names.
    pub theme: Option<PathBuf>,
    /// The output folder; `dist` beside the configuration when none.
    pub out: Option<PathBuf>,
    /// How the demos' bundle is made.
    pub demos: DemoMode,
    /// Whether warnings fail the build.
    pub strict: bool,
    /// Where the site will be published, in place of what the configuration says.
    pub base_url: Option<String>,
    /// Whether drafts are pages, too.
    pub drafts: bool,
    /// A folder for what other builds can use again; none for nothing. It changes no byte of a site.
    pub cache: Option<PathBuf>,
}

impl BuildOptions {
    /// Defaults around a configuration file, which must exist.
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
            cache: None,
        }
    }

    /// The folder of the configuration; `.` for a bare file name.
    #[must_use]
    pub fn root(&self) -> &Path {
        match self.config.parent() {
            Some(folder) if folder != Path::new("") => folder,
            _ => Path::new("."),
        }
    }

    /// The folder of the Markdown: what was asked for, what the configuration says, or where each tool has it.
    #[must_use]
    pub fn content_dir(&self) -> PathBuf {
        let said = || Some(self.beside(&self.said()?.content?));
        self.content.clone().or_else(said).unwrap_or_else(|| self.at_tool().found_content())
    }

    /// Whether the command or `site.toml` says where the Markdown is.
    pub(crate) fn names_content(&self) -> bool {
        self.content.is_some() || self.said().is_some_and(|said| said.content.is_some())
    }

    fn found_content(&self) -> PathBuf {
        adapters::content(self).unwrap_or_else(|| self.usual_content())
    }

    /// The same build as seen from the folder of another tool's configuration, which may lie below the root: on the way to the content
    /// that was asked for, or in the only one of the usual folders that has one.
    pub(crate) fn at_tool(&self) -> Self {
        let content = self.content.clone().or_else(|| Some(self.beside(&self.said()?.content?)));
        let at = |folder: PathBuf| Self {
            config: folder.join("site.toml"),
            content: content.clone(),
            ..self.clone()
        };
        if let Some(content) = &content {
            let [content, root] = [content, self.root()].map(|path| path.canonicalize().unwrap_or_default());
            let way = content.strip_prefix(root).unwrap_or(Path::new(""));
            let mut between =
                way.ancestors().skip(1).filter_map(|folder| adapters::inside(self, folder.to_str()?));
            return between.find(|folder| adapters::is_configured(folder)).map_or_else(|| self.clone(), at);
        }
        let found = self.found_content();
        if adapters::is_configured(self.root()) || found != self.root() && found.is_dir() {
            return self.clone();
        }
        let usual = ["docs", "website", "book", "guide", "site"]
            .into_iter()
            .filter_map(|name| adapters::inside(self, name));
        let has_pages = |own: &Self| {
            let content = own.found_content();
            let [root, real] = [self.root(), &content].map(|path| path.canonicalize().unwrap_or_default());
            is_open(&root, &real) && (content != own.root() || own.beside(".vitepress").is_dir())
        };
        let mut sites = usual.filter(|folder| adapters::is_configured(folder)).map(at).filter(has_pages);
        sites.next().filter(|_| sites.next().is_none()).unwrap_or_else(|| self.clone())
    }

    /// The folder of the site's own look: what was asked for, or what the configuration names.
    #[must_use]
    pub fn theme_dir(&self) -> Option<PathBuf> {
        self.theme.clone().or_else(|| Some(self.beside(&self.said()?.theme?)))
    }

    /// `templates/` and `static/` beside the configuration, each where it is meant for us. A web application has folders of these
    /// names, and so have other generators: without a `site.toml` they are the project's own.
    pub(crate) fn look(&self) -> [Option<PathBuf>; 2] {
        let tool = Tool::of(self);
        let is_ours = self.config.exists() || tool.kind.is_none() && !self.is_whole_project();
        [("templates", is_ours), ("static", is_ours && !tool.owns_static())]
            .map(|(name, is_ours)| is_ours.then(|| self.beside(name)))
    }

    fn said(&self) -> Option<Config> {
        let text = std::fs::read_to_string(&self.config).ok()?;
        Some(Config::parse("", &text).0)
    }

    fn usual_content(&self) -> PathBuf {
        let exists = |name: &str| self.beside(name).exists();
        let signs = [
            ("content", "content"),
            ("src/content/docs", "src/content/docs"),
            ("src/SUMMARY.md", "src"),
            ("mkdocs.yml", "docs"),
            ("mkdocs.yaml", "docs"),
            ("zensical.toml", "docs"),
            ("docusaurus.config.js", "docs"),
            ("docusaurus.config.ts", "docs"),
            ("website/docusaurus.config.js", "docs"),
            ("website/docusaurus.config.ts", "docs"),
            ("website/docusaurus.config.js", "website/docs"),
            ("website/docusaurus.config.ts", "website/docs"),
            ("docusaurus.config.mjs", "docs"),
            ("website/docusaurus.config.mjs", "docs"),
            ("website/docusaurus.config.mjs", "website/docs"),
            ("website/siteConfig.js", "docs"),
            ("docs/.vitepress", "docs"),
        ];
        // An owner may keep the pages anywhere by a symbolic link, but nobody means what is hidden in the project.
        let is_hidden = |folder: &str| {
            let [root, folder] =
                [self.root(), &self.beside(folder)].map(|path| path.canonicalize().unwrap_or_default());
            folder.starts_with(&root) && !is_open(&root, &folder)
        };
        let usual = signs.iter().find(|(sign, folder)| exists(sign) && exists(folder) && !is_hidden(folder));
        match usual {
            // Hugo's, with room for languages that haven't come.
            Some((_, "content"))
                if self.beside("content/en").symlink_metadata().is_ok_and(|meta| meta.is_dir())
                    && std::fs::read_dir(self.beside("content")).is_ok_and(|all| all.count() == 1) =>
            {
                self.beside("content/en")
            }
            Some((_, folder)) => self.beside(folder),
            // A configuration of ours asks for its own folder; a folder of Markdown is a site.
            None if self.config.exists() => self.beside("content"),
            None => self.root().to_path_buf(),
        }
    }

    /// Whether the Markdown lies among everything else that a project has: then only what pages link to is published.
    #[must_use]
    pub fn is_whole_project(&self) -> bool {
        self.content.is_none() && self.content_dir() == self.root()
    }

    /// The output folder.
    #[must_use]
    pub fn out_dir(&self) -> PathBuf {
        self.out.clone().unwrap_or_else(|| self.beside("dist"))
    }

    /// What isn't content wherever it lies.
    #[must_use]
    pub fn not_content(&self) -> Vec<PathBuf> {
        let others = [self.theme_dir(), adapters::templates(self)];
        let others = others.into_iter().chain(self.look()).flatten();
        [self.out_dir(), self.config.clone()].into_iter().chain(others).collect()
    }

    /// A path beside the configuration, without a leading `./`.
    #[must_use]
    pub fn beside(&self, name: &str) -> PathBuf {
        if self.root() == Path::new(".") { PathBuf::from(name) } else { self.root().join(name) }
    }
}
