//! `SourceTree` and `SourcePath`: the content and the theme, read from the disk.
//!
//! Symbolic links are followed as long as they stay inside the tree and come to an end; the others are reported.

use std::borrow::Cow;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use include_dir::{Dir, include_dir};
use walkdir::{DirEntry, WalkDir};

use crate::adapters::{Kind, Tool, placed};
use crate::base::images::{self, is_picture, outside_url, shared_files, shared_url};
use crate::base::parallel;
use crate::base::path::{SourcePath, is_hidden, is_open, linked_path};
use crate::base::words::Tables;
use crate::markdown::{DEFINITIONS, Included, MACROS, Wanted, folder_of, includes, link_definition};
use crate::{Diagnostic, Error};

const BYTE_ORDER_MARK: &[u8] = b"\xEF\xBB\xBF";

static BUILT_IN_TEMPLATES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../templates");
static BUILT_IN_STATIC: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../static");

/// The bytes of a file that pages can bring in, at most.
const INCLUDED_MAX: u64 = 1 << 20;

/// The bytes of all that one page brings in, and one file more: a file has any number of names.
const ALL_INCLUDED_MAX: usize = 8 << 20;

/// So many files can stand between a page and one that it brings in, and so many lines of theirs are followed: they may lead in a circle.
const NESTING_MAX: usize = 4;
const NESTED_MAX: usize = 1_000;

/// So many symbolic links to folders are followed. Two in each of a few folders would double the site with each.
const LINKED_FOLDERS_MAX: usize = 100;

/// How the names of templates end.
const TEMPLATES: [&str; 5] = ["html", "htm", "xml", "svg", "tera"];

/// The only hidden folder that is published.
pub(crate) const WELL_KNOWN: &str = ".well-known";

/// Everything the content folder holds, read once.
#[derive(Debug, Clone, Default)]
pub struct SourceTree {
    /// Markdown, by path.
    pub pages: BTreeMap<SourcePath, Arc<str>>,
    /// What pages bring in, by the page's path.
    pub included: BTreeMap<SourcePath, Included>,
    /// The Markdown among that.
    pub brought: BTreeSet<SourcePath>,
    /// Everything else, copied as it is.
    pub files: BTreeMap<SourcePath, Vec<u8>>,
    /// What could not be read. File names are relative to the content folder.
    pub problems: Vec<Diagnostic>,
}

impl SourceTree {
    /// Reads a content folder. Hidden files and folders are not content, and neither is what lies in it but is something
    /// else to the site, such as its output.
    ///
    /// # Errors
    /// When the folder itself cannot be read; a single bad file is a problem in the tree.
    pub fn read(content: &Path, not_content: &[PathBuf]) -> Result<Self, Error> {
        let root = fs::canonicalize(content).map_err(Error::io("read the content folder", content))?;
        let others: Vec<PathBuf> =
            not_content.iter().filter_map(|path| fs::canonicalize(path).ok()).collect();
        let mut tree = Self::default();
        let is_content = |entry: &DirEntry| {
            let is_other = match entry.path_is_symlink() {
                true => fs::canonicalize(entry.path()).is_ok_and(|path| others.contains(&path)),
                false => others.iter().any(|other| other == entry.path()),
            };
            // Addresses that others agreed on, such as `.well-known/security.txt`.
            let is_known = entry.depth() == 1 && entry.file_name() == WELL_KNOWN;
            !is_other && !is_generated(entry) && (is_known || !is_hidden(entry.file_name()))
        };
        let walk = WalkDir::new(&root).follow_links(true).sort_by_file_name().into_iter();
        let mut walk = walk.filter_entry(|entry| entry.depth() == 0 || is_content(entry));
        let (mut files, mut folders) = (Vec::new(), 0);
        while let Some(entry) = walk.next() {
            match entry {
                Err(problem) => tree.problems.push(unwalkable(&root, &problem)),
                Ok(entry)
                    if entry.path_is_symlink()
                        && let Some(why) = refused(&root, &entry, &mut folders) =>
                {
                    let message = format!("this symbolic link {why}");
                    let problem = Diagnostic::warning("symlink", relative(&root, entry.path()), message);
                    tree.problems
                        .push(problem.hint("it isn't followed; copy what it points to, or remove it"));
                    if entry.file_type().is_dir() {
                        walk.skip_current_dir();
                    }
                }
                Ok(entry) if entry.file_type().is_file() => files.push(entry.into_path()),
                Ok(_) => {}
            }
        }
        let parts = parallel::map(files.chunks(16), |files| {
            let mut part = Self::default();
            files.iter().for_each(|file| part.add(&root, file));
            part
        });
        for part in parts {
            tree.pages.extend(part.pages);
            tree.files.extend(part.files);
            tree.problems.extend(part.problems);
        }
        Ok(tree)
    }

    /// Takes in pages that lie elsewhere, such as those of a language, as if they were in a folder of the content.
    pub(crate) fn mount(&mut self, folder: &str, other: Self) {
        let inside = |path: &str| format!("{folder}/{path}").trim_start_matches('/').to_owned();
        let moved = |path: SourcePath| SourcePath::new(inside(path.as_str()));
        for (path, text) in other.pages.into_iter().map(|(path, text)| (moved(path), text)) {
            if self.pages.insert(path.clone(), text).is_some() {
                let message = format!("this page is shown in the place of `{path}` in the content folder");
                self.problems
                    .push(Diagnostic::warning("same-url", path.as_str(), message).hint("remove one of them"));
            }
        }
        self.files.extend(other.files.into_iter().map(|(path, bytes)| (moved(path), bytes)));
        let problems = other.problems.into_iter();
        self.problems.extend(problems.map(|found| Diagnostic { file: inside(&found.file), ..found }));
    }

    /// Likewise, a folder or a single file on the disk.
    pub(crate) fn mount_from(&mut self, place: &str, source: &Path) -> Result<(), Error> {
        if source.is_dir() {
            self.mount(place, Self::read(source, &[])?);
        } else {
            self.add_as(SourcePath::new(place), source);
        }
        Ok(())
    }

    /// Reads the files that pages bring in: from beside the page, from the content, or from the project around it, and from
    /// nowhere else. Likewise the pictures that they show from outside the content, and the `macros` of their formulas.
    pub(crate) fn include(&mut self, content: &Path, project: &Path, macros: &Path, tool: &Tool) {
        let (Ok(root), Ok(content)) = (fs::canonicalize(project), fs::canonicalize(content)) else { return };
        let site = tool.folder.as_ref().and_then(|folder| fs::canonicalize(folder).ok());
        let project = Project { site: site.unwrap_or_else(|| root.clone()), root, content, tool };
        // Many projects make their README the first page by a symbolic link, or show their logo so. It may lead where an include may.
        let kind =
            |file: &Path| (SourcePath::new(file.display().to_string()).is_markdown(), is_picture(file));
        let followed = self.problems.extract_if(.., |problem| {
            let link = project.content.join(&problem.file);
            problem.rule == "symlink"
                && kind(&link) != (false, false)
                && project.open(&link).is_some_and(|file| kind(&file) == kind(&link))
        });
        for link in followed.collect::<Vec<_>>() {
            self.add(&project.content, &project.content.join(link.file));
        }
        let macros = project.text(macros).map(|(_, text)| text);
        let appended = tool.appended().filter_map(|file| {
            places_of(file, &project.content, &project.content, &project.site)
                .find_map(|file| project.text(&file))
        });
        let appended: Vec<String> = appended.map(|(_, text)| text).collect();
        let definitions = appended.iter().flat_map(|text| text.lines());
        let definitions: BTreeMap<_, _> =
            definitions.filter_map(|line| Some((link_definition(line)?.0, line))).collect();
        let read = parallel::map(&self.pages, |(path, text)| {
            let (mut included, brought) = project.included(path, text);
            let mut shown = project.shown(path.folder(), text, &self.files);
            for (file, text) in &included {
                // What was brought in names its pictures as its own file does, or as the page does.
                let folders = included.get(&folder_of(file)).map(|folder| [folder.as_str(), path.folder()]);
                shown.extend(
                    folders.into_iter().flatten().flat_map(|folder| project.shown(folder, text, &self.files)),
                );
            }
            let texts = std::iter::once(&**text).chain(included.values().map(String::as_str));
            let wanted = texts.filter(|_| tool.kind.is_some()).flat_map(Wanted::all_in);
            let wanted: BTreeMap<_, _> = wanted.map(|wanted| (wanted.name(), wanted)).collect();
            let read = |file: &Path| Some(project.text(file)?.1);
            let values = wanted.into_iter().take(NESTED_MAX);
            let values =
                values.filter_map(|(name, wanted)| Some((name, tool.value(wanted, &project.site, read)?)));
            included.extend(values.collect::<Vec<_>>());
            let labels = text.split('[').take_while(|_| !definitions.is_empty());
            let named: BTreeSet<_> = labels
                .filter_map(|rest| definitions.get(&rest.split_once(']')?.0.to_lowercase()))
                .copied()
                .collect();
            included.extend(
                (!named.is_empty()).then(|| (DEFINITIONS.to_owned(), Vec::from_iter(named).join("\n"))),
            );
            included.extend(
                macros.iter().filter(|_| text.contains('\\')).map(|text| (MACROS.to_owned(), text.clone())),
            );
            (path, included, brought, shown)
        });
        for (path, included, brought, shown) in read {
            self.brought.extend(brought.into_iter().filter(|other| other != path));
            for (url, file) in shown {
                if let Entry::Vacant(free) = self.files.entry(url)
                    && let Ok(bytes) = fs::read(file)
                {
                    free.insert(bytes);
                }
            }
            if !included.is_empty() {
                self.included.insert(path.clone(), included);
            }
        }
    }

    fn add(&mut self, root: &Path, file: &Path) {
        self.add_as(SourcePath::new(relative(root, file)), file);
    }

    fn add_as(&mut self, path: SourcePath, file: &Path) {
        let mut bytes = match fs::read(file) {
            Ok(bytes) => bytes,
            Err(problem) => {
                let message = format!("cannot read this file: {problem}");
                self.problems.push(Diagnostic::error("unreadable", path.as_str(), message));
                return;
            }
        };
        if !path.is_markdown() {
            self.files.insert(path, bytes);
            return;
        }
        // A byte order mark is no text, and would hide what stands at the very top: front matter, the first heading.
        if bytes.starts_with(BYTE_ORDER_MARK) {
            bytes.drain(..BYTE_ORDER_MARK.len());
        }
        match String::from_utf8(bytes) {
            Ok(text) => {
                // As CommonMark asks: HTML can't hold it.
                let text = if text.contains('\0') { text.replace('\0', "\u{FFFD}") } else { text };
                self.pages.insert(path, text.into());
            }
            Err(problem) => self.problems.push(not_utf8(&path, &problem)),
        }
    }
}

/// The project around the content, as far as pages may reach into it.
struct Project<'a> {
    root: PathBuf,
    /// Where the tool has its configuration: the root, or a folder in it.
    site: PathBuf,
    content: PathBuf,
    tool: &'a Tool,
}

impl Project<'_> {
    /// The file at a place, unless it lies outside, or is hidden and so may be a secret.
    fn open(&self, place: &Path) -> Option<PathBuf> {
        let file = fs::canonicalize(place).ok()?;
        let inside = file.strip_prefix(&self.root).or_else(|_| file.strip_prefix(&self.content)).ok()?;
        (!inside.iter().any(is_hidden) && file.is_file()).then_some(file)
    }

    /// Likewise, with its text, where that is small enough to be brought in.
    fn text(&self, place: &Path) -> Option<(PathBuf, String)> {
        let file = self
            .open(place)
            .filter(|file| fs::metadata(file).is_ok_and(|meta| meta.len() <= INCLUDED_MAX))?;
        fs::read_to_string(&file).ok().map(|text| (file, text))
    }

    /// What a page brings in, and what that does; and the paths of the Markdown among it.
    fn included(&self, page: &SourcePath, text: &str) -> (Included, Vec<SourcePath>) {
        let mut brought = Vec::new();
        let (mut included, mut bytes, mut nested) = (Included::new(), 0, 0);
        let home = self.tool.on_disk(&self.content, page.folder());
        let mut waiting = VecDeque::from([(String::new(), home.clone(), Cow::Borrowed(text))]);
        while let Some((scope, beside, text)) = waiting.pop_front() {
            for include in includes(&text) {
                let name = format!("{scope}{}", include.file);
                nested += usize::from(!scope.is_empty());
                if included.contains_key(&name) || bytes > ALL_INCLUDED_MAX || nested > NESTED_MAX {
                    continue;
                }
                let named = self.tool.include_folders().flat_map(|folder| {
                    [self.site.join(folder), self.content.join("..").join(folder)]
                        .map(|folder| folder.join(include.file))
                });
                let places = places_of(&include.file.replace("\\_", "_"), &beside, &self.content, &self.site);
                let places = placed(&self.tool.aliases, include.file).chain(places);
                let mut files =
                    places.chain(named).chain([home.join(include.file), self.root.join(include.file)]);
                let Some((file, text)) = files.find_map(|file| self.text(&file)) else { continue };
                bytes += text.len();
                let path = self.path_of(&file);
                if path.is_markdown() {
                    included.insert(folder_of(&name), path.folder().to_owned());
                    brought.push(path);
                    if scope.matches('\n').count() < NESTING_MAX {
                        waiting.push_back((
                            format!("{name}\n"),
                            file.with_file_name(""),
                            text.clone().into(),
                        ));
                    }
                }
                included.insert(name, text);
            }
        }
        (included, brought)
    }

    /// A file's path from the content folder, which may lead out of it.
    fn path_of(&self, file: &Path) -> SourcePath {
        let translated = self.tool.translations.iter().find_map(|(tag, folder)| {
            let folder = fs::canonicalize(folder).ok().filter(|folder| file.starts_with(folder))?;
            Some(format!("{tag}/{}", relative(&folder, file)))
        });
        let mut above = self.content.ancestors().enumerate().filter(|(_, folder)| file.starts_with(folder));
        let plain = || above.next().map(|(steps, folder)| "../".repeat(steps) + &relative(folder, file));
        SourcePath::new(translated.or_else(plain).unwrap_or_default())
    }

    /// The files outside the content that a text in a folder shows or offers, by their URLs.
    fn shown(
        &self,
        folder: &str,
        text: &str,
        known: &BTreeMap<SourcePath, Vec<u8>>,
    ) -> Vec<(SourcePath, PathBuf)> {
        let downloads = self.tool.kind.into_iter().flat_map(|_| images::downloads_in(text));
        let named: BTreeMap<&str, bool> = images::named_in(text)
            .map(|path| (path, false))
            .chain(downloads.map(|path| (path, true)))
            .collect();
        let found = named.into_iter().filter_map(|(written, is_download)| {
            let path = Some(SourcePath::new(linked_path(folder, written)))
                .filter(|path| !known.contains_key(path))?;
            let is_relative = !written.starts_with(['/', '@', '~']);
            let outside = outside_url(path.as_str()).filter(|_| is_relative);
            let beside = outside
                .map(|url| (url, self.tool.on_disk(&self.content, folder).join(linked_path("", written))));
            // Elsewhere a relative link means only what it says. In Hugo it is followed from the page's address.
            let shared = match is_relative {
                false => [shared_files(&self.site, written), mounted_files(self.tool, written)].concat(),
                true if self.tool.is(Kind::Hugo) => {
                    shared_files(&self.site, written.trim_start_matches("../"))
                }
                // In a browser no address leads above the root.
                true if self.tool.kind.is_some() && written.starts_with("../") => {
                    shared_files(&self.site, &format!("/{}", written.trim_start_matches("../")))
                }
                true => Vec::new(),
            };
            let mut places =
                beside.into_iter().chain(shared.into_iter().map(|place| (shared_url(written), place)));
            // A symbolic link may be called a picture, and lead to something else.
            let is_meant = |file: &PathBuf| is_picture(file) || is_download && file.ends_with(path.name());
            places.find_map(|(url, place)| Some((SourcePath::new(url), self.open(&place).filter(is_meant)?)))
        });
        found.collect()
    }
}

/// The files that a link may mean in what Hugo mounts as static, or by an alias of the project.
fn mounted_files(tool: &Tool, written: &str) -> Vec<PathBuf> {
    let path = linked_path("", written);
    let files = placed(&tool.statics, &path).chain(placed(&tool.aliases, &path));
    files.filter(|_| !path.starts_with("..")).collect()
}

/// Where a file that is brought in may lie, the likeliest first: beside its page, in the content, or in the project.
pub(crate) fn places_of(
    file: &str,
    beside: &Path,
    content: &Path,
    project: &Path,
) -> impl Iterator<Item = PathBuf> + use<> {
    let shared = ["", "website", "static", "assets"].map(|folder| project.join(folder).join(file));
    let aliased = images::aliased(project, file).into_iter().flatten();
    [beside.join(file), content.join(file)].into_iter().chain(shared).chain(aliased)
}

/// Whether a folder is made by a program: installed packages, a compiler's cache, or an earlier output of ours.
fn is_generated(entry: &DirEntry) -> bool {
    let has = |mark: &str| entry.path().join(mark).exists();
    entry.file_type().is_dir()
        && (entry.file_name() == "node_modules"
            || has(crate::base::output::MARKER)
            || has("CACHEDIR.TAG")
            || has("pyvenv.cfg"))
}

fn relative(root: &Path, path: &Path) -> String {
    let inside = path.strip_prefix(root).unwrap_or(path);
    let parts: Vec<_> = inside.components().map(|part| part.as_os_str().to_string_lossy()).collect();
    parts.join("/")
}

/// Why a symbolic link isn't followed. `folders` counts those to folders that were.
fn refused(root: &Path, link: &DirEntry, folders: &mut usize) -> Option<&'static str> {
    let target = fs::canonicalize(link.path()).ok()?;
    if !target.starts_with(root) {
        return Some("leads out of the content folder");
    }
    if !is_open(root, &target) && !is_open(&root.join(WELL_KNOWN), &target) {
        return Some("leads to what is hidden");
    }
    *folders += usize::from(link.file_type().is_dir());
    (link.file_type().is_dir() && *folders > LINKED_FOLDERS_MAX).then_some("is one to a folder too many")
}

fn unwalkable(root: &Path, problem: &walkdir::Error) -> Diagnostic {
    let path = problem.path().map_or_else(String::new, |path| relative(root, path));
    if problem.loop_ancestor().is_some() {
        return Diagnostic::warning("symlink", path, "this symbolic link leads in a circle")
            .hint("it isn't followed; remove it");
    }
    let is_link =
        problem.path().is_some_and(|path| fs::symlink_metadata(path).is_ok_and(|meta| meta.is_symlink()));
    let cause = problem.io_error().map_or_else(String::new, |cause| format!(": {cause}"));
    if is_link {
        return Diagnostic::warning("symlink", path, format!("this symbolic link leads nowhere{cause}"))
            .hint("remove it, or create what it points to");
    }
    Diagnostic::error("unreadable", path, format!("cannot read this{cause}"))
}

fn not_utf8(path: &SourcePath, problem: &std::string::FromUtf8Error) -> Diagnostic {
    let valid = problem.utf8_error().valid_up_to();
    let byte = problem.as_bytes()[valid];
    // What follows the bad byte on its line may be bad too: show the line as far as it can be read.
    let readable = String::from_utf8_lossy(problem.as_bytes());
    Diagnostic::error("encoding", path.as_str(), format!("byte 0x{byte:02X} is not valid UTF-8"))
        .at(&readable, valid..valid + 1)
        .hint("save the file as UTF-8")
}

/// Files by name, of one folder and the folders in it: the built-in ones, with those on disk over them.
///
/// # Errors
/// When a file on disk cannot be read.
fn overlay<'a>(
    built_in: &Dir<'_>,
    on_disk: impl IntoIterator<Item = &'a Path>,
) -> Result<BTreeMap<String, Vec<u8>>, Error> {
    let mut files = BTreeMap::new();
    collect(built_in, &mut files);
    on_disk
        .into_iter()
        .filter(|folder| folder.is_dir())
        .try_for_each(|folder| lay_over(&mut files, folder))?;
    Ok(files)
}

fn lay_over(files: &mut BTreeMap<String, Vec<u8>>, on_disk: &Path) -> Result<(), Error> {
    let walk = WalkDir::new(on_disk).sort_by_file_name().into_iter();
    for entry in walk.filter_entry(|entry| entry.depth() == 0 || !is_hidden(entry.file_name())) {
        let entry = entry.map_err(|problem| Error::Environment(problem.to_string()))?;
        if entry.file_type().is_file() {
            let bytes = fs::read(entry.path()).map_err(Error::io("read", entry.path()))?;
            files.insert(relative(on_disk, entry.path()), bytes);
        }
    }
    Ok(())
}

fn collect(folder: &Dir<'_>, files: &mut BTreeMap<String, Vec<u8>>) {
    for file in folder.files() {
        let name = file.path().to_string_lossy().replace('\\', "/");
        if !name.rsplit('/').next().is_some_and(|last| last.starts_with('.')) {
            files.insert(name, file.contents().to_vec());
        }
    }
    folder.dirs().for_each(|inner| collect(inner, files));
}

/// Whether a file of `static/` is ours, and as it was.
pub(crate) fn is_built_in(name: &str, bytes: &[u8]) -> bool {
    BUILT_IN_STATIC.get_file(name).is_some_and(|file| file.contents() == bytes)
}

/// What makes pages look: templates and static files, the user's over the built-in ones.
#[derive(Debug, Clone, Default)]
pub struct Theme {
    /// Template name → text.
    pub templates: BTreeMap<String, String>,
    /// Path in `static/` → bytes.
    pub statics: BTreeMap<String, Vec<u8>>,
    /// The interface's words in other languages than English.
    pub words: Tables,
    /// Templates that are not text.
    pub problems: Vec<Diagnostic>,
}

impl Theme {
    /// Reads `templates/` and `static/`, either of which may be missing.
    ///
    /// # Errors
    /// When one of them exists and cannot be read.
    pub fn read(templates: &Path, statics: &Path) -> Result<Self, Error> {
        Self::read_all(&[(templates.to_path_buf(), statics.to_path_buf())])
    }

    /// Of several pairs, each over those before it.
    ///
    /// # Errors
    /// As [`Theme::read`].
    pub fn read_all(folders: &[(PathBuf, PathBuf)]) -> Result<Self, Error> {
        let statics = overlay(&BUILT_IN_STATIC, folders.iter().map(|(_, statics)| statics.as_path()))?;
        let mut theme = Self { statics, ..Self::default() };
        let mut files =
            overlay(&BUILT_IN_TEMPLATES, folders.iter().map(|(templates, _)| templates.as_path()))?;
        // Where a person would look for one that is wrong: in the last folder that has it.
        let place = |name: &str| {
            let mut folders = folders.iter().rev().map(|(templates, _)| templates.join(name));
            let found = folders.clone().find(|path| path.exists()).or_else(|| folders.next());
            found.unwrap_or_default().display().to_string()
        };
        for (name, bytes) in &files {
            let table = name.strip_prefix("words/").and_then(|name| name.strip_suffix(".toml"));
            let Some(language) = table else { continue };
            let text = String::from_utf8_lossy(bytes);
            if let Err(error) = theme.words.add(language, &text) {
                let problem = Diagnostic::error(
                    "template",
                    place(name),
                    format!("this isn't a table of words: {}", error.message()),
                );
                theme.problems.push(problem.at(&text, error.span().unwrap_or_default()));
            }
        }
        // Not what editors leave about, and no notes.
        files.retain(|name, _| name.rsplit_once('.').is_some_and(|(_, ending)| TEMPLATES.contains(&ending)));
        for (name, bytes) in files {
            match String::from_utf8(bytes) {
                Ok(text) => {
                    theme.templates.insert(name, text);
                }
                Err(problem) => {
                    let mut diagnostic = not_utf8(&SourcePath::new(name), &problem);
                    diagnostic.file = place(&diagnostic.file);
                    theme.problems.push(diagnostic);
                }
            }
        }
        let unused = theme.unused(place);
        theme.problems.extend(unused);
        Ok(theme)
    }

    /// Templates that no other names, and so nothing draws: most likely meant to be called as a built-in one.
    fn unused(&self, place: impl Fn(&str) -> String) -> Vec<Diagnostic> {
        let is_used = |name: &str, text: &str| {
            let mut others = self.templates.iter().filter(|(other, _)| *other != name);
            BUILT_IN_TEMPLATES.get_file(name).is_some()
                // Components are used by their own names.
                || text.contains("endcomponent")
                || others.any(|(_, other)| other.contains(name))
        };
        let unused = self.templates.iter().filter(|(name, text)| !is_used(name, text));
        let told = unused.map(|(name, _)| {
            let file = place(name);
            let built_in = BUILT_IN_TEMPLATES.files().filter_map(|file| file.path().to_str());
            let problem = Diagnostic::warning("template", file, format!("no template uses `{name}`"));
            // In another tool's project, the folder is mostly that project's own.
            Diagnostic { is_advice: true, ..problem.did_you_mean(name, built_in) }
        });
        told.collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn folder(files: &[(&str, &[u8])]) -> tempfile::TempDir {
        let folder = tempfile::tempdir().unwrap();
        for (name, bytes) in files {
            let path = folder.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, bytes).unwrap();
        }
        folder
    }

    #[test]
    fn a_file_is_not_read_again_for_each_of_its_names() {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("b.txt"), "line\n".repeat(200_000)).unwrap();
        let lines = (1..100).map(|slashes| format!("{{{{#include .{}b.txt:1}}}}\n", "/".repeat(slashes)));
        fs::write(folder.path().join("a.md"), lines.collect::<String>()).unwrap();
        let mut tree = SourceTree::read(folder.path(), &[]).unwrap();
        tree.include(folder.path(), folder.path(), Path::new("none"), &Tool::default());
        let bytes: usize = tree.included[&SourcePath::new("a.md")].values().map(String::len).sum();
        assert!((1_000_000..10_000_000).contains(&bytes), "{bytes}");
    }

    #[test]
    fn pages_are_text_and_the_rest_is_bytes() {
        let folder = folder(&[("a/README.md", b"# A"), ("a/pic.png", b"\x89PNG"), (".git/x.md", b"no")]);
        let tree = SourceTree::read(folder.path(), &[]).unwrap();
        assert_eq!(tree.pages.keys().map(SourcePath::as_str).collect::<Vec<_>>(), ["a/README.md"]);
        assert_eq!(tree.files.keys().map(SourcePath::as_str).collect::<Vec<_>>(), ["a/pic.png"]);
        assert!(tree.problems.is_empty());
    }

    #[test]
    fn what_is_something_else_to_the_site_is_no_content_and_what_is_well_known_is() {
        let folder = folder(&[
            ("README.md", b"# A"),
            ("dist/index.html", b"old"),
            ("site.toml", b""),
            ("a/dist/kept.txt", b""),
            (".well-known/security.txt", b""),
            ("a/.well-known/x.txt", b""),
        ]);
        let others =
            [folder.path().join("dist"), folder.path().join("site.toml"), folder.path().join("none")];
        let tree = SourceTree::read(folder.path(), &others).unwrap();
        let files: Vec<_> = tree.files.keys().map(SourcePath::as_str).collect();
        assert_eq!(files, [".well-known/security.txt", "a/dist/kept.txt"]);
    }

    #[test]
    fn a_byte_order_mark_is_no_text_and_moves_no_column() {
        let folder =
            folder(&[("good.md", b"\xEF\xBB\xBF---\ntitle: x\n---\n"), ("bad.md", b"\xEF\xBB\xBFa\xFF\n")]);
        let tree = SourceTree::read(folder.path(), &[]).unwrap();
        assert_eq!(&*tree.pages[&SourcePath::new("good.md")], "---\ntitle: x\n---\n");
        assert_eq!(tree.problems[0].place.as_ref().unwrap().column, 2);
    }

    #[test]
    fn a_null_character_is_replaced_as_commonmark_asks() {
        let folder = folder(&[("a.md", b"a\0b\n")]);
        let tree = SourceTree::read(folder.path(), &[]).unwrap();
        assert_eq!(&*tree.pages[&SourcePath::new("a.md")], "a\u{FFFD}b\n");
    }

    #[test]
    fn the_first_bad_byte_is_named_with_line_and_column() {
        let folder = folder(&[("bad.md", b"fine\nna\xC3\xAFve \xFF!\n")]);
        let tree = SourceTree::read(folder.path(), &[]).unwrap();
        let problem = &tree.problems[0];
        let place = problem.place.as_ref().unwrap();
        assert_eq!((problem.rule, place.line, place.column), ("encoding", 2, 7));
        assert!(problem.message.contains("0xFF"));
    }

    #[cfg(unix)]
    #[test]
    fn links_out_and_in_a_circle_are_reported_and_not_followed() {
        use std::os::unix::fs::symlink;
        let outside = folder(&[("secret.md", b"# Secret"), ("deep/secret.md", b"# Secret")]);
        let inside = folder(&[("a/page.md", b"# Page")]);
        symlink(outside.path().join("secret.md"), inside.path().join("out.md")).unwrap();
        symlink(outside.path().join("deep"), inside.path().join("out")).unwrap();
        symlink(inside.path(), inside.path().join("a/round")).unwrap();
        symlink(inside.path().join("self"), inside.path().join("self")).unwrap();
        symlink("page.md", inside.path().join("a/alias.md")).unwrap();
        let tree = SourceTree::read(inside.path(), &[]).unwrap();
        let pages: Vec<_> = tree.pages.keys().map(SourcePath::as_str).collect();
        assert_eq!(pages, ["a/alias.md", "a/page.md"]);
        let files: Vec<_> = tree.problems.iter().map(|problem| problem.file.as_str()).collect();
        assert_eq!(files, ["a/round", "out", "out.md", "self"]);
        assert!(tree.problems.iter().all(|problem| problem.rule == "symlink"));
    }

    #[test]
    fn a_file_on_disk_takes_the_place_of_the_built_in_one_and_leaves_the_others() {
        let mine = folder(&[("page.html", b"mine")]);
        let theme = Theme::read(mine.path(), Path::new("no such folder")).unwrap();
        assert_eq!(theme.templates["page.html"], "mine");
        assert!(theme.templates["base.html"].contains("<html"));
    }
}
