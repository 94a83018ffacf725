//! Access to a project's configuration files. Each file is read and parsed once per build.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::fs::Metadata;
use std::path::{Component, Path, PathBuf};
use std::rc::Rc;

use super::scripts::EXTENSIONS;
use super::settings::{self, Table};
use crate::Diagnostic;
use crate::base::files::path::is_open;
use crate::base::formats::javascript::{self, Node};
use crate::base::formats::text;
use crate::markdown::is_plain;
use crate::site::branding::frame::PageLayout;
use crate::site::config::Config;

/// A configuration file. It is parsed on first use.
#[derive(Debug)]
pub(in crate::adapters) struct ConfigFile {
    /// The path as a user would type it.
    pub(in crate::adapters) path: PathBuf,
    pub(in crate::adapters) text: String,
    /// The error, if the file could not be read. In that case, `text` is empty.
    pub(in crate::adapters) unreadable: Option<Diagnostic>,
    table: OnceCell<Result<Table, Box<Diagnostic>>>,
    nodes: OnceCell<Vec<Node>>,
}

impl ConfigFile {
    /// Returns the file's contents parsed as YAML, TOML or JSON, depending on its extension. The table is empty if the
    /// file is invalid.
    pub(in crate::adapters) fn table(&self) -> Table {
        self.parsed().clone().unwrap_or_default()
    }

    /// The read or parse error that left [`ConfigFile::table`] empty, if any.
    pub(in crate::adapters) fn table_error(&self) -> Option<Diagnostic> {
        self.unreadable.clone().or_else(|| self.parsed().as_ref().err().map(|problem| (**problem).clone()))
    }

    fn parsed(&self) -> &Result<Table, Box<Diagnostic>> {
        self.table.get_or_init(|| settings::parse(&self.path, &self.text))
    }

    /// Creates a `config` error that points to the first occurrence of `text` in the file.
    pub(in crate::adapters) fn error_at(&self, text: &str, message: String) -> Diagnostic {
        let span = self.text.find(text).map_or(0..0, |start| start..start + text.len());
        Diagnostic::error("config", self.path.display().to_string(), message).at(&self.text, span)
    }

    /// The file parsed as JavaScript. A JSON file is treated as a module that exports its value.
    pub(in crate::adapters) fn nodes(&self) -> &[Node] {
        self.nodes.get_or_init(|| match self.path.extension().is_some_and(|extension| extension == "json") {
            true => javascript::parse(&format!("export default {}", self.text)),
            false => javascript::parse(&self.text),
        })
    }
}

/// A cache of all configuration files that were requested, whether or not they exist.
#[derive(Debug)]
pub(in crate::adapters) struct Files {
    /// The canonical path of the project's root.
    root: PathBuf,
    cache: RefCell<BTreeMap<PathBuf, Option<Rc<ConfigFile>>>>,
}

impl Files {
    /// Returns the paths of all files that were requested, so that they can be watched for changes.
    pub(in crate::adapters) fn requested(&self) -> Vec<PathBuf> {
        self.cache.borrow().keys().cloned().collect()
    }

    pub(in crate::adapters) fn new(root: &Path) -> Self {
        Self { root: root.canonicalize().unwrap_or_default(), cache: RefCell::default() }
    }

    /// Reads a file, or returns `None` if it doesn't exist. The file is read only if it is in the project and not
    /// hidden, or if `is_trusted` returns true.
    fn get(&self, path: &Path, is_trusted: impl FnOnce(&Metadata) -> bool) -> Option<Rc<ConfigFile>> {
        let key = path.components().filter(|part| *part != Component::CurDir).collect();
        let read = || {
            let metadata = path.symlink_metadata().ok().filter(|_| !path.is_dir())?;
            let name = path.display().to_string();
            let is_allowed = is_trusted(&metadata)
                || path.canonicalize().is_ok_and(|real| is_open(&self.root, &real) && real.is_file());
            let text = if is_allowed {
                text::read(path).map_err(|error| Box::new(error.diagnostic(name)))
            } else {
                let message = "this file is ignored because it is not a regular file inside the project";
                Err(Box::new(
                    Diagnostic::error("config", name, message)
                        .hint("replace it with a copy of the file that it refers to"),
                ))
            };
            let unreadable = text.as_ref().err().map(|problem| (**problem).clone());
            let (path, text) = (path.to_owned(), text.unwrap_or_default());
            Some(Rc::new(ConfigFile {
                path,
                text,
                unreadable,
                table: OnceCell::new(),
                nodes: OnceCell::new(),
            }))
        };
        self.cache.borrow_mut().entry(key).or_insert_with(read).clone()
    }
}

/// A folder that may hold a tool's configuration: the project's root, or a folder below it.
#[derive(Debug, Clone)]
pub(in crate::adapters) struct Folder<'a> {
    pub(in crate::adapters) path: PathBuf,
    pub(in crate::adapters) files: &'a Files,
}

impl Folder<'_> {
    /// Returns the path of `name` in this folder, without a leading `./`.
    pub(in crate::adapters) fn join(&self, name: &str) -> PathBuf {
        if self.path == Path::new(".") { PathBuf::from(name) } else { self.path.join(name) }
    }

    pub(in crate::adapters) fn has(&self, name: &str) -> bool {
        self.join(name).exists()
    }

    /// Whether `path` exists, is inside this folder and is not hidden, after following symbolic links.
    pub(in crate::adapters) fn contains(&self, path: &Path) -> bool {
        path.canonicalize().is_ok_and(|path| self.path.canonicalize().is_ok_and(|root| is_open(&root, &path)))
    }

    /// Resolves a relative path from a configuration file. Returns `None` if the target is missing, hidden, or outside
    /// this folder.
    pub(in crate::adapters) fn entry(&self, name: &str) -> Option<PathBuf> {
        let name = name.trim_start_matches("./").trim_matches('/');
        is_plain(name).then(|| self.join(name)).filter(|path| self.contains(path))
    }

    /// Resolves `name` like [`Folder::entry`], but returns `None` unless it is a folder.
    pub(in crate::adapters) fn subfolder(&self, name: &str) -> Option<PathBuf> {
        self.entry(name).filter(|path| path.is_dir())
    }

    /// Reads a file in this folder. Symbolic links must not point to a hidden path or outside the project.
    pub(in crate::adapters) fn file(&self, name: &str) -> Option<Rc<ConfigFile>> {
        self.file_inside(&self.join(name))
    }

    /// Like [`Folder::file`], but takes a full path.
    pub(in crate::adapters) fn file_inside(&self, path: &Path) -> Option<Rc<ConfigFile>> {
        self.files.get(path, |_| false)
    }

    /// Reads a script that another script imports. The file must be in the project, but may be in a hidden folder.
    pub(in crate::adapters) fn module(&self, path: &Path) -> Option<Rc<ConfigFile>> {
        let is_script = EXTENSIONS.iter().any(|extension| path.extension() == Some(extension.as_ref()));
        path.canonicalize().ok().filter(|real| is_script && real.starts_with(&self.files.root))?;
        self.file_at(path).filter(|file| file.unreadable.is_none())
    }

    /// Reads the script that `file` imports by the relative `path`.
    pub(in crate::adapters) fn import(&self, file: &ConfigFile, path: &str) -> Option<Rc<ConfigFile>> {
        let base = file.path.with_file_name("").join(path).components().collect::<PathBuf>();
        // Try other extensions as well, because TypeScript code imports `a.ts` as `a.js`.
        let stems = [base.clone(), base.with_extension(""), base.join("index")];
        let names = stems.iter().flat_map(|stem| {
            EXTENSIONS.map(|extension| PathBuf::from(format!("{}.{extension}", stem.display())))
        });
        [base.clone()].into_iter().chain(names).find_map(|path| self.module(&path))
    }

    /// Reads a file at a path that an adapter has found. The file may be in a hidden folder.
    pub(in crate::adapters) fn file_at(&self, path: &Path) -> Option<Rc<ConfigFile>> {
        self.files.get(path, Metadata::is_file)
    }
}

/// A project whose root, configuration folder, and content folder have been determined.
#[derive(Debug, Clone)]
pub(in crate::adapters) struct ProjectPaths<'a> {
    /// The project's root: the folder in which `site.toml` is expected, whether or not the file exists.
    pub(in crate::adapters) root: Folder<'a>,
    /// The folder that contains the original generator's configuration.
    pub(in crate::adapters) folder: Folder<'a>,
    /// The content folder.
    pub(in crate::adapters) content: PathBuf,
    /// Whether the user specified a content folder in place of the one that the original generator uses.
    pub(in crate::adapters) is_content_overridden: bool,
    /// Whether the project has a `site.toml`, and either names its content folder or has `content/`.
    pub(in crate::adapters) is_declared: bool,
    /// The settings in `site.toml`. Each entry of `[withhold]` overrides the tool's setting with the same name.
    pub(in crate::adapters) config: &'a Config,
    /// Whether an adapter earlier in the list has recognized the project.
    pub(in crate::adapters) has_other_tool: bool,
}

impl ProjectPaths<'_> {
    /// Whether `site.toml` asks for the book layout, which turns off the tabs and cards of other generators.
    pub(in crate::adapters) fn keeps_book_layout(&self) -> bool {
        self.config.frame_keys.contains_key("layout") && self.config.frame.layout == PageLayout::Book
    }

    /// Whether the pages are in the same folder as the configuration, among the project's other files.
    pub(in crate::adapters) fn is_whole_folder(&self) -> bool {
        !self.is_content_overridden && self.content == self.folder.path
    }
}
