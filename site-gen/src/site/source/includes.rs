//! Reads the external resources that pages refer to: included files, images outside the content folder, and variables.

mod failure;

use std::borrow::Cow;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock, PoisonError};

use super::{PageTexts, SiteComponents, SourceTree, relative, shortcode_bodies};
use crate::base::images::{self, has_image_extension, outside_url, shared_files, shared_url};
use crate::base::path::{SourcePath, is_open, linked_path};
use crate::base::rules::RuleId;
use crate::base::{guard, parallel, text};
use crate::markdown::{
    ABBREVIATIONS, PARAMETER_NAMES, REQUIRED_INCLUDE, TAG_DEFAULTS, abbreviation_definition, failure_of,
    shortcode_includes,
};
use crate::markdown::{
    ALLOWED_HOSTS, DEFINITIONS, HIDING_SHORTCODES, Included, MACROS, ParseOptions, Wanted, active_directives,
    commented_includes, folder_of, hidden_line_entries, includes, inline_directives, link_definition, parse,
};
use crate::site::Includers;
use crate::site::cascade::{Cascades, is_section};
use crate::site::config::Config;
use crate::site::project::{Layout, Mount, Project, ShortcodeFile, mounted};
use crate::{Diagnostic, Severity};

/// The maximum size of a file that a page can include, in bytes.
const INCLUDED_MAX: u64 = 1 << 20;

/// The maximum total size of a page's included files, in bytes. A separate limit is needed because one file can be
/// included under many names.
const ALL_INCLUDED_MAX: usize = 8 << 20;

/// The maximum nesting depth of includes. `NESTED_MAX` limits the total number of nested includes per page. Both limits
/// are needed because includes may form a cycle.
const NESTING_MAX: usize = 4;

const NESTED_MAX: usize = 1_000;

/// The maximum length of a variable's value, in bytes. The limit is low because a page may use the value thousands of
/// times.
const VALUE_MAX: usize = 1_024;

impl SourceTree {
    /// Reads the files that pages include or show. They must be in the content folder or in the project at `root`.
    ///
    /// Records in `includers` which pages include each file. Returns every path that was tried, whether or not it exists.
    pub(crate) fn include(
        &mut self,
        content: &Path,
        root: &Path,
        config: &Config,
        components: &mut SiteComponents,
        texts: Option<&PageTexts>,
        includers: &mut Includers,
    ) -> Vec<PathBuf> {
        let project = &config.project;
        let bodies = &project.includes.shortcode_bodies;
        let mut notes = Vec::new();
        for (path, text) in &mut self.pages {
            if let Some(erased) = shortcode_bodies::erased(text, bodies) {
                *text = erased.into();
            }
            notes.extend(shortcode_bodies::notes(path, text, bodies));
        }
        if let Some(concealment) = &project.includes.concealment {
            let visible = parallel::map(&self.pages, |(path, text)| {
                Some((
                    path.clone(),
                    visible_text(path, || concealment.apply(path, text, &|name| components.defines(name)))?,
                ))
            });
            for (path, (text, problems)) in visible.into_iter().flatten() {
                self.pages.insert(path, text.into());
                notes.extend(problems);
            }
        }
        let declared = if project.pages.cascade.is_some() { self.declared_cascades() } else { Vec::new() };
        let cascades = Cascades::new(declared.iter().map(|(path, cascade)| (path, cascade)), config);
        components.expand_pages(&mut self.pages, config, &cascades, &mut notes);
        let components = &*components;
        let hiding = bodies.iter().filter(|(_, body)| body.is_hidden()).map(|(name, _)| name.as_str());
        let hiding = Some(Vec::from_iter(hiding).join("\n")).filter(|names| !names.is_empty());
        let Some(sandbox) = Sandbox::new(content, root, project) else { return Vec::new() };
        let macros =
            project.includes.tex_macros.as_ref().and_then(|file| sandbox.text(file)).map(|(_, text)| text);
        let appended = sandbox.appended_lines();
        let definitions =
            appended.iter().filter_map(|line| Some((link_definition(line)?.0, line.clone()))).collect();
        let defaults = Some(&project.includes.tag_defaults).filter(|options| !options.is_empty());
        let allowed = Some(config.allow.encode()).filter(|hosts| !hosts.is_empty());
        let without_references = texts.map(PageTexts::without_references).unwrap_or_default();
        let read = parallel::map(&self.pages, |(path, text)| {
            let searched = if without_references.contains_key(&text.as_ptr().addr()) { "" } else { &**text };
            let (mut included, brought) = sandbox.included(path, searched, components);
            let shown = sandbox.all_shown(path, searched, &included, &self.files);
            included.extend(sandbox.values(text, &included, |name| cascades.parameter(path, name)));
            let texts = Vec::from_iter(std::iter::once(&**text).chain(included.values().map(String::as_str)));
            let shared = [
                (DEFINITIONS, used_definitions(&texts, &definitions)),
                (ABBREVIATIONS, used_abbreviations(&texts, &appended)),
            ];
            included.extend(shared.into_iter().filter_map(|(key, lines)| Some((key.to_owned(), lines?))));
            included.extend(defaults.map(|options| (TAG_DEFAULTS.to_owned(), options.clone())));
            included.extend(
                macros.iter().filter(|_| text.contains('\\')).map(|text| (MACROS.to_owned(), text.clone())),
            );
            included.extend(allowed.clone().map(|hosts| (ALLOWED_HOSTS.to_owned(), hosts)));
            included.extend(hiding.clone().map(|names| (HIDING_SHORTCODES.to_owned(), names)));
            included.extend(hidden_line_entries(&project.includes.hidden_lines));
            included.extend(components.written_headings(path));
            (path, included, brought, shown)
        });
        let mut unreadable = sandbox.unreadable.into_inner().unwrap_or_else(PoisonError::into_inner);
        // Don't report an unreadable file again if it was already reported as a page.
        self.problems.iter().for_each(|problem| drop(unreadable.remove(&problem.file)));
        self.problems.extend(unreadable.into_values().chain(notes));
        for (path, included, brought, shown) in read {
            for (file, is_visible) in brought.into_iter().filter(|(other, _)| other != path) {
                self.brought.extend(file.is_markdown().then(|| file.clone()));
                if is_visible {
                    includers.entry(file).or_default().insert(path.clone());
                }
            }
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
        sandbox.requested.into_inner().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the `cascade` value of each section that has one. Sections are parsed early here, because other pages
    /// need the inherited values before they are parsed.
    fn declared_cascades(&self) -> Vec<(SourcePath, serde_json::Value)> {
        let sections = self.pages.iter().filter(|(path, text)| is_section(path) && text.contains("cascade"));
        let declared = parallel::map(sections, |(path, text)| {
            let mut document = guard::catch_panic(|| parse(path, text, ParseOptions::default()))?;
            Some((path.clone(), document.front_matter.extra.remove("cascade")?))
        });
        declared.into_iter().flatten().collect()
    }

    /// Follows symbolic links to pages and images, within the same sandbox as includes. Many projects link their README
    /// or logo this way. Returns the links that were tried.
    pub(super) fn follow_links(&mut self, content: &Path, root: &Path, project: &Project) -> Vec<PathBuf> {
        let Some(sandbox) = Sandbox::new(content, root, project) else { return Vec::new() };
        let kind = |file: &Path| {
            (SourcePath::new(file.display().to_string()).is_markdown(), has_image_extension(file))
        };
        let followed = self.problems.extract_if(.., |problem| {
            let link = sandbox.content.join(&problem.file);
            problem.is(RuleId::Symlink)
                && kind(&link) != (false, false)
                && sandbox.open(&link).is_some_and(|file| kind(&file) == kind(&link))
        });
        for link in followed.collect::<Vec<_>>() {
            self.add(&sandbox.content, &sandbox.content.join(link.file), None);
        }
        sandbox.requested.into_inner().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Runs `conceal`, which removes the hidden text of a file. After a panic, the whole text is treated as hidden.
fn visible_text(
    path: &SourcePath,
    conceal: impl Fn() -> Option<(String, Vec<Diagnostic>)>,
) -> Option<(String, Vec<Diagnostic>)> {
    guard::guarded(path.as_str(), conceal).unwrap_or_else(|crash| Some((String::new(), vec![*crash])))
}

/// Returns whether `text` may refer to an include, image or download, so that [`Sandbox::included`] or
/// [`Sandbox::shown`] could find a file in it under some configuration.
pub(super) fn has_references(text: &str) -> bool {
    includes(text).next().is_some()
        || shortcode_includes(text, |_, _| Some("any.md")).next().is_some()
        || inline_directives(text).next().is_some()
        || images::named_in(text).chain(images::downloads_in(text)).next().is_some()
}

/// Returns the shared link definitions whose labels appear in `texts`, one per line, or `None` if they use none.
fn used_definitions(texts: &[&str], definitions: &BTreeMap<String, String>) -> Option<String> {
    let labels = texts.iter().flat_map(|text| text.split('[')).take_while(|_| !definitions.is_empty());
    let used: BTreeSet<_> = labels
        .filter_map(|rest| definitions.get(&rest.split_once(']')?.0.to_lowercase()))
        .map(String::as_str)
        .collect();
    (!used.is_empty()).then(|| Vec::from_iter(used).join("\n"))
}

/// Returns the `lines` that define an abbreviation that appears in `texts`, or `None` if there are none.
fn used_abbreviations(texts: &[&str], lines: &[String]) -> Option<String> {
    let is_used = |term: &str| texts.iter().any(|text| text.contains(term));
    let used =
        lines.iter().filter(|line| abbreviation_definition(line).is_some_and(|(term, _)| is_used(term)));
    Some(Vec::from_iter(used.map(String::as_str)).join("\n")).filter(|lines| !lines.is_empty())
}

/// The part of the file system that pages may read. All paths are canonical.
struct Sandbox<'a> {
    root: PathBuf,
    /// The folder of the tool's configuration: the root, or a folder in it.
    site: PathBuf,
    content: PathBuf,
    project: &'a Project,
    /// Warnings for the files that could not be read in full, by path.
    unreadable: Mutex<BTreeMap<String, Diagnostic>>,
    /// Every path that was looked up, whether or not it exists.
    requested: Mutex<Vec<PathBuf>>,
    /// The names at the top of the static folders.
    static_names: OnceLock<BTreeSet<OsString>>,
}

impl<'a> Sandbox<'a> {
    fn new(content: &Path, root: &Path, project: &'a Project) -> Option<Self> {
        let (root, content) = (fs::canonicalize(root).ok()?, fs::canonicalize(content).ok()?);
        let site = project.layout.tool_folder.as_ref().and_then(|folder| fs::canonicalize(folder).ok());
        Some(Self {
            site: site.unwrap_or_else(|| root.clone()),
            root,
            content,
            project,
            unreadable: Mutex::default(),
            requested: Mutex::default(),
            static_names: OnceLock::new(),
        })
    }

    /// Reads the lines of the files that are appended to every page. Only their link definitions and abbreviations are used,
    /// so a file with any other text, or a missing one, gets a note.
    fn appended_lines(&self) -> Vec<String> {
        let mut all = Vec::new();
        for name in &self.project.includes.definitions {
            let named = self.project.includes.folders.iter().map(|folder| self.site.join(folder).join(name));
            let mut places = include_candidates(name, &self.content, &self.content, &self.site).chain(named);
            let found = places.find_map(|file| self.text(&file));
            let (file, text) = found.unwrap_or_else(|| (self.site.join(name), String::new()));
            let is_other = |line: &&str| {
                let is_comment = line.trim().starts_with("<!--") && line.trim().ends_with("-->");
                !line.trim().is_empty()
                    && !is_comment
                    && link_definition(line).is_none()
                    && abbreviation_definition(line).is_none()
            };
            let (path, other) = (self.path_of(&file), text.lines().find(is_other));
            let note = |message| Diagnostic::warning("ignored-setting", path.as_str(), message).note();
            let problem = match other.and_then(|line| Some(text.find(line)?..text.find(line)? + line.len())) {
                Some(span) => Some(
                    note("only the link definitions and abbreviations of this file are added to every page")
                        .at(&text, span),
                ),
                None => (!file.is_file())
                    .then(|| note("this file is not added to every page because it cannot be found")),
            };
            let mut problems = self.unreadable.lock().unwrap_or_else(PoisonError::into_inner);
            problems.extend(problem.map(|problem| (problem.file.clone(), problem)));
            // A definition in a comment must stay hidden.
            let visible = text.split("<!--").enumerate().filter_map(|(index, part)| {
                if index == 0 { Some(part) } else { Some(part.split_once("-->")?.1) }
            });
            all.extend(visible.collect::<String>().lines().map(str::to_owned));
        }
        all
    }

    /// Returns the values of the variables and shortcodes that a page or its includes use. Each value is collapsed to
    /// one line.
    fn values(
        &self,
        text: &str,
        included: &Included,
        inherited: impl Fn(&str) -> Option<String>,
    ) -> Vec<(String, String)> {
        let has_values = self.project.has_tool() || !self.project.includes.variables.is_empty();
        let texts = std::iter::once(text).chain(included.values().map(String::as_str));
        let wanted = texts.filter(|_| has_values).flat_map(Wanted::all_in);
        let wanted: BTreeMap<_, _> = wanted.map(|wanted| (wanted.name(), wanted)).collect();
        let is_unknown = |wanted: &Wanted<'_>| match wanted {
            Wanted::Value(name) => self.project.includes.variable(name).is_none(),
            Wanted::Shortcode(_) => false,
        };
        let names =
            wanted.values().any(is_unknown).then(|| self.project.includes.parameter_names().join("\n"));
        let values = wanted.into_iter().take(NESTED_MAX).filter_map(|(key, wanted)| {
            let value = match wanted {
                Wanted::Value(name) => inherited(name).or_else(|| self.project.includes.variable(name))?,
                Wanted::Shortcode(name) => self.project.includes.shortcodes.get(name)?.clone(),
            };
            let is_inline = value.len() <= VALUE_MAX && !value.trim().contains("\n\n");
            is_inline.then(|| (key, value.split_whitespace().collect::<Vec<_>>().join(" ")))
        });
        values.chain(names.map(|names| (PARAMETER_NAMES.to_owned(), names))).collect()
    }

    /// Like [`Sandbox::shown`], for a page and its includes. Paths in an included file are relative to that file or to
    /// the page.
    fn all_shown(
        &self,
        page: &SourcePath,
        text: &str,
        included: &Included,
        known: &BTreeMap<SourcePath, Vec<u8>>,
    ) -> Vec<(SourcePath, PathBuf)> {
        let mut shown = self.shown(page.folder(), text, known);
        for (file, text) in included {
            let folders = included.get(&folder_of(file)).map(|folder| [folder.as_str(), page.folder()]);
            shown.extend(folders.into_iter().flatten().flat_map(|folder| self.shown(folder, text, known)));
        }
        shown
    }

    /// Returns the canonical path of a file, or `None` if the file is missing, outside the sandbox or hidden. Hidden
    /// files are refused because they may hold secrets, unless `hidden_includes` lists them.
    fn open(&self, place: &Path) -> Option<PathBuf> {
        self.requested.lock().unwrap_or_else(PoisonError::into_inner).push(place.to_owned());
        let file = fs::canonicalize(place).ok()?;
        let folder = if file.starts_with(&self.root) { &self.root } else { &self.content };
        let mut listed = self.project.includes.hidden.iter().map(|path| self.root.join(path));
        ((is_open(folder, &file) || listed.any(|path| is_open(&path, &file))) && file.is_file())
            .then_some(file)
    }

    /// Like [`Sandbox::open`], but also returns the file's text. Returns `None` if the file is too large to be
    /// included.
    fn text(&self, place: &Path) -> Option<(PathBuf, String)> {
        let file = self
            .open(place)
            .filter(|file| fs::metadata(file).is_ok_and(|meta| meta.len() <= INCLUDED_MAX))?;
        let text = text::read(&file).inspect_err(|error| {
            let problem =
                Diagnostic { severity: Severity::Warning, ..error.diagnostic(self.path_of(&file).as_str()) };
            self.unreadable
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
                .insert(problem.file.clone(), problem);
        });
        Some((file, text.ok()?))
    }

    /// Reads a page's includes recursively. Also returns the path of each included file, and whether it is included
    /// outside a comment.
    fn included(
        &self,
        page: &SourcePath,
        text: &str,
        components: &SiteComponents,
    ) -> (Included, Vec<(SourcePath, bool)>) {
        let mut brought = Vec::new();
        let has_directives = self.project.dialect.syntax().preprocessor_directives;
        let (mut included, mut bytes, mut nested) = (Included::new(), 0, 0);
        let home = self.project.layout.on_disk(&self.content, page.as_str()).with_file_name("");
        let mut waiting = VecDeque::from([(String::new(), home.clone(), Cow::Borrowed(text), true)]);
        while let Some((scope, beside, text, is_visible)) = waiting.pop_front() {
            let commented = commented_includes(&text, has_directives);
            let inline = active_directives(&text, has_directives);
            // `contains` is several times as fast as `split`, and few pages have this tag.
            let tagged = if text.contains(REQUIRED_INCLUDE) { &*text } else { "" };
            let templates: BTreeSet<_> = tagged
                .split(REQUIRED_INCLUDE)
                .skip(1)
                .filter_map(|tag| tag.split(['"', '\'']).nth(1))
                .collect();
            let written = includes(&text).chain(inline).map(|include| (include.file, include));
            let files = &self.project.includes.shortcode_files;
            let read = shortcode_includes(if files.is_empty() { "" } else { &text }, |name, argument| {
                match files.get(name)? {
                    ShortcodeFile::Path(path) => Some(path),
                    ShortcodeFile::Argument(key) => argument(key),
                }
            });
            for (key, include) in written.chain(read) {
                let name = format!("{scope}{key}");
                nested += usize::from(!scope.is_empty());
                if included.contains_key(&name) {
                    continue;
                }
                if bytes > ALL_INCLUDED_MAX || nested > NESTED_MAX {
                    included.insert(failure_of(&name), failure::OVER_LIMIT.to_owned());
                    continue;
                }
                // A template reads from the project's folder first.
                let exact = (key != include.file).then(|| self.site.join(include.file));
                let places =
                    Vec::from_iter(exact.into_iter().chain(self.places(include.file, &beside, &home)));
                let Some((file, text)) = places.iter().find_map(|file| self.text(file)) else {
                    let failure = self.failure(&places, &beside.join(include.file));
                    included.extend(failure.map(|failure| (failure_of(&name), failure.to_owned())));
                    continue;
                };
                let text =
                    shortcode_bodies::erased(&text, &self.project.includes.shortcode_bodies).unwrap_or(text);
                let path = self.path_of(&file);
                let text =
                    self.without_hidden_text(&path, text, templates.contains(include.file), components);
                let text = self.with_components(&path, text, page, components);
                bytes += text.len();
                let is_visible = is_visible && !commented.contains(key);
                if path.is_markdown() {
                    included.insert(folder_of(&name), path.folder().to_owned());
                    if scope.matches('\n').count() < NESTING_MAX {
                        let beside = file.with_file_name("");
                        waiting.push_back((format!("{name}\n"), beside, text.clone().into(), is_visible));
                    }
                }
                brought.push((path, is_visible));
                included.insert(name, text);
            }
        }
        (included, brought)
    }

    /// Returns the possible locations of a file that is included from the folder `beside`, for a page in the folder
    /// `home`.
    fn places(&self, file: &str, beside: &Path, home: &Path) -> Vec<PathBuf> {
        let candidates = |file: String| include_candidates(&file, beside, &self.content, &self.site);
        let named = self.project.includes.folders.iter().flat_map(|folder| {
            [self.site.join(folder), self.content.join("..").join(folder)].map(|folder| folder.join(file))
        });
        let places = mounted(&self.project.layout.aliases, file)
            .chain(candidates(file.replace("\\_", "_")))
            .chain(named);
        places
            .chain([home.join(file), self.root.join(file)])
            .chain(candidates(file.replace('\\', "/")))
            .collect()
    }

    /// Removes the text that an included Markdown file or template hides, and reports the first part that cannot be
    /// evaluated.
    fn without_hidden_text(
        &self,
        path: &SourcePath,
        text: String,
        is_template: bool,
        components: &SiteComponents,
    ) -> String {
        let Some(concealment) = &self.project.includes.concealment else { return text };
        let visible = visible_text(path, || match path.is_markdown() {
            true => concealment.apply(path, &text, &|name| components.defines(name)),
            false => is_template.then(|| concealment.apply_to_template(path, &text)).flatten(),
        });
        let Some((text, problems)) = visible else { return text };
        let first = problems.into_iter().next().map(|problem| (problem.file.clone(), problem));
        self.unreadable.lock().unwrap_or_else(PoisonError::into_inner).extend(first);
        text
    }

    /// Expands the components in a Markdown file that `page` includes, and reports the most severe problem.
    fn with_components(
        &self,
        path: &SourcePath,
        text: String,
        page: &SourcePath,
        components: &SiteComponents,
    ) -> String {
        let expansion = path.is_markdown().then(|| components.expand(path, &text, page)).flatten();
        let Some((expanded, problems)) = expansion else { return text };
        let worst = problems.into_iter().min_by_key(|problem| problem.severity);
        let worst = worst.map(|problem| (problem.file.clone(), problem));
        self.unreadable.lock().unwrap_or_else(PoisonError::into_inner).extend(worst);
        expanded.text
    }

    /// Returns a file's path relative to the content folder. The path may lead outside that folder.
    fn path_of(&self, file: &Path) -> SourcePath {
        let translated =
            self.project.layout.translations.iter().find_map(|Mount { target: tag, source: folder }| {
                let folder = fs::canonicalize(folder).ok().filter(|folder| file.starts_with(folder))?;
                Some(format!("{tag}/{}", relative(&folder, file)))
            });
        let mut above = self.content.ancestors().enumerate().filter(|(_, folder)| file.starts_with(folder));
        let plain = || above.next().map(|(steps, folder)| "../".repeat(steps) + &relative(folder, file));
        SourcePath::new(translated.or_else(plain).unwrap_or_default())
    }

    /// Whether a root-relative link is worth looking up on disk. Most links without an extension lead to pages.
    fn may_be_file(&self, written: &str) -> bool {
        let list = || {
            let folders = [shared_files(&self.site, "/"), mounted_files(&self.project.layout, "/")].concat();
            let entries = folders.iter().filter_map(|folder| folder.read_dir().ok()).flatten().flatten();
            entries.map(|entry| entry.file_name()).collect()
        };
        let path = PathBuf::from(linked_path("", written));
        path.extension().is_some()
            || path.iter().any(|name| self.static_names.get_or_init(list).contains(name))
    }

    /// Finds the images and downloads outside the content folder that `text` refers to, and returns the URL and
    /// location on disk of each. Relative paths start at `folder`.
    fn shown(
        &self,
        folder: &str,
        text: &str,
        known: &BTreeMap<SourcePath, Vec<u8>>,
    ) -> Vec<(SourcePath, PathBuf)> {
        let named: BTreeMap<&str, bool> = images::named_in(text)
            .map(|path| (path, false))
            .chain(images::downloads_in(text).filter(|path| self.may_be_file(path)).map(|path| (path, true)))
            .collect();
        let found = named.into_iter().filter_map(|(written, is_download)| {
            let written = &written.replace('\\', "/");
            let path = Some(SourcePath::new(linked_path(folder, written)))
                .filter(|path| !known.contains_key(path))?;
            let is_relative = !written.starts_with(['/', '@', '~']);
            let outside = outside_url(path.as_str()).filter(|_| is_relative);
            let beside = outside.map(|url| {
                (url, self.project.layout.on_disk(&self.content, folder).join(linked_path("", written)))
            });
            // Some tools resolve a relative link against the page's URL, where it can reach static files.
            let shared = match is_relative {
                false => {
                    [shared_files(&self.site, written), mounted_files(&self.project.layout, written)].concat()
                }
                true if self.project.links.relative_to_static => {
                    shared_files(&self.site, written.trim_start_matches("../"))
                }
                // Browsers ignore `..` segments that would go above the root.
                true if self.project.has_tool() && written.starts_with("../") => {
                    shared_files(&self.site, &format!("/{}", written.trim_start_matches("../")))
                }
                true => Vec::new(),
            };
            let mut places =
                beside.into_iter().chain(shared.into_iter().map(|place| (shared_url(written), place)));
            // A symbolic link may have an image's name but point to another kind of file.
            let is_match =
                |file: &PathBuf| has_image_extension(file) || is_download && file.ends_with(path.name());
            places.find_map(|(url, place)| Some((SourcePath::new(url), self.open(&place).filter(is_match)?)))
        });
        found.collect()
    }
}

/// Returns the locations on disk that a link may refer to through a static mount or an alias.
fn mounted_files(layout: &Layout, written: &str) -> Vec<PathBuf> {
    let path = linked_path("", written);
    let files = mounted(&layout.statics, &path).chain(mounted(&layout.aliases, &path));
    files.filter(|_| !path.starts_with("..")).collect()
}

/// Returns the possible locations of an included file, most likely first: beside its page, in the content, or in the
/// project.
fn include_candidates(
    file: &str,
    beside: &Path,
    content: &Path,
    project: &Path,
) -> impl Iterator<Item = PathBuf> + use<> {
    let shared = ["", "website", "static", "assets"].map(|folder| project.join(folder).join(file));
    let aliased = images::aliased(project, file).into_iter().flatten();
    [beside.join(file), content.join(file)].into_iter().chain(shared).chain(aliased)
}
