//! The theme: templates and static files. The site's own files override the built-in files.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use bytes::Bytes;
use include_dir::{Dir, include_dir};
use walkdir::WalkDir;

use super::components::may_be_component;
use super::{SourceCache, read_file, relative};
use crate::base::files::path::{is_backup, is_hidden};
use crate::base::formats::text;
use crate::base::locale::words::Tables;
use crate::{Diagnostic, Error};

static BUILT_IN_TEMPLATES: Dir<'_> = include_dir!("$INCLUDE_ROOT/templates");

static BUILT_IN_STATIC: Dir<'_> = include_dir!("$INCLUDE_ROOT/static");

/// The name and the minified text of each built-in script and style sheet.
static MINIFIED: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/minified.rs"));

/// The file extensions that identify a file as a template.
const TEMPLATES: [&str; 5] = ["html", "htm", "xml", "svg", "tera"];

/// Templates and static files. The site's own files override the built-in files.
#[derive(Debug, Clone, Default)]
pub struct Theme {
    /// The text of each template, by name.
    pub templates: BTreeMap<String, String>,
    /// The bytes of each static file, by its path in `static/`.
    pub statics: BTreeMap<String, Bytes>,
    /// The interface strings in languages other than English.
    pub words: Tables,
    /// The diagnostics for templates and translation files that are invalid or unused.
    pub problems: Vec<Diagnostic>,
}

impl Theme {
    /// Reads `templates/` and `static/`, either of which may be missing.
    ///
    /// # Errors
    /// If one of them exists but can't be read.
    pub fn read(templates: &Path, statics: &Path) -> Result<Self, Error> {
        Self::read_all(&[(templates.to_path_buf(), statics.to_path_buf())])
    }

    /// Reads a theme from several pairs of template and static folders. Files in later folders override those in
    /// earlier ones.
    ///
    /// # Errors
    /// If one of the folders exists and cannot be read.
    pub fn read_all(folders: &[(PathBuf, PathBuf)]) -> Result<Self, Error> {
        Self::read_without(folders, &BTreeSet::new(), None)
    }

    /// Like [`Theme::read_all`], but as if the `withheld` files didn't exist.
    pub(crate) fn read_without(
        folders: &[(PathBuf, PathBuf)],
        withheld: &BTreeSet<PathBuf>,
        sources: Option<&SourceCache>,
    ) -> Result<Self, Error> {
        let statics = overlay(
            &BUILT_IN_STATIC,
            folders.iter().map(|(_, statics)| statics.as_path()),
            withheld,
            sources,
        )?;
        let mut theme = Self { statics, ..Self::default() };
        let mut files = overlay(
            &BUILT_IN_TEMPLATES,
            folders.iter().map(|(templates, _)| templates.as_path()),
            withheld,
            sources,
        )?;

        // Diagnostics refer to the last folder that contains the template.
        let display_path = |name: &str| {
            let mut folders = folders.iter().rev().map(|(templates, _)| templates.join(name));
            let found = folders.clone().find(|path| path.exists()).or_else(|| folders.next());
            found.unwrap_or_default().display().to_string()
        };

        for (name, bytes) in &files {
            let table = name.strip_circumfix("words/", ".toml");
            let Some(language) = table else { continue };
            // A site's translation file adds to the built-in one instead of replacing it.
            if let Some(built_in) = built_in_template(name) {
                theme.words.add_built_in(language, built_in);
                if built_in.as_bytes() == bytes {
                    continue;
                }
            }

            let text = match text::decode(bytes.to_vec()) {
                Ok(text) => text,
                Err(error) => {
                    theme.problems.push(error.diagnostic(display_path(name)));
                    continue;
                }
            };
            if let Err(error) = theme.words.add(language, &text) {
                let message = format!("invalid translation file: {}", error.message());
                let problem = Diagnostic::error("template", display_path(name), message);
                theme.problems.push(problem.at(&text, error.span().unwrap_or_default()));
            }
        }

        // Skip editor backups and notes.
        files.retain(|name, _| {
            name.rsplit_once('.').is_some_and(|(_, extension)| {
                TEMPLATES.contains(&extension) || extension == "md" && may_be_component(name)
            })
        });
        for (name, bytes) in files {
            match text::decode(bytes.into()) {
                Ok(text) => {
                    theme.templates.insert(name, text);
                }
                Err(error) => theme.problems.push(error.diagnostic(display_path(&name))),
            }
        }

        let unused = theme.unused(display_path);
        theme.problems.extend(unused);
        Ok(theme)
    }

    /// Returns whether the site provides the template `name`, either as a new template or as a modified built-in one.
    pub(crate) fn has_own_template(&self, name: &str) -> bool {
        let Some(text) = self.templates.get(name) else { return false };
        built_in_template(name).is_none_or(|built_in| built_in != text && built_in.lines().ne(text.lines()))
    }

    /// Returns a warning for each unused template. Such a template is usually a misnamed override of a built-in
    /// template.
    fn unused(&self, place: impl Fn(&str) -> String) -> Vec<Diagnostic> {
        let is_used = |name: &str, text: &str| {
            let mut others = self.templates.iter().filter(|(other, _)| *other != name);
            BUILT_IN_TEMPLATES.get_file(name).is_some()
                || may_be_component(name)
                // A file that defines a component counts as used, because components are referenced by name rather than
                // by file.
                || text.contains("endcomponent")
                || others.any(|(_, other)| other.contains(name))
        };
        let unused = self.templates.iter().filter(|(name, text)| !is_used(name, text));
        let reported = unused.map(|(name, _)| {
            let file = place(name);
            let built_in = BUILT_IN_TEMPLATES.files().filter_map(|file| file.path().to_str());
            let problem = Diagnostic::warning("template", file, format!("no template uses `{name}`"));
            // Report this only as advice, because in another generator's project the templates usually belong to that
            // generator.
            let mut problem = problem.did_you_mean(name, built_in);
            let earlier = problem.hint.take().map(|hint| format!("{hint} If not: ")).unwrap_or_default();
            let hint = format!("{earlier}to make it a component, move it to `templates/components/`");
            Diagnostic { is_advice: true, ..problem.hint(hint) }
        });
        reported.collect()
    }
}

/// Returns the names of the built-in HTML templates.
pub(crate) fn built_in_templates() -> impl Iterator<Item = &'static str> {
    BUILT_IN_TEMPLATES.files().filter_map(|file| file.path().to_str()).filter(|name| name.ends_with(".html"))
}

/// Returns the text of the built-in template `name`, if there is one.
pub(crate) fn built_in_template(name: &str) -> Option<&'static str> {
    BUILT_IN_TEMPLATES.get_file(name)?.contents_utf8()
}

/// Returns whether `bytes` is the unmodified content of the built-in static file `name`.
pub(crate) fn is_built_in(name: &str, bytes: &[u8]) -> bool {
    BUILT_IN_STATIC.get_file(name).is_some_and(|file| file.contents() == bytes)
}

/// Returns the minified text of an unmodified built-in script or style sheet. A sheet includes its fallbacks for older browsers.
pub(crate) fn minified_built_in(name: &str, bytes: &[u8]) -> Option<&'static str> {
    let (_, minified) = MINIFIED.iter().find(|(built_in, _)| *built_in == name)?;
    is_built_in(name, bytes).then_some(minified)
}

/// Returns the built-in files of a folder and its subfolders by name, overridden by the files on disk.
///
/// # Errors
/// If a file on disk can't be read.
fn overlay<'a>(
    built_in: &'static Dir<'_>,
    on_disk: impl IntoIterator<Item = &'a Path>,
    withheld: &BTreeSet<PathBuf>,
    sources: Option<&SourceCache>,
) -> Result<BTreeMap<String, Bytes>, Error> {
    let mut files = BTreeMap::new();
    collect(built_in, &mut files);
    on_disk
        .into_iter()
        .filter(|folder| folder.is_dir())
        .try_for_each(|folder| overlay_folder(&mut files, folder, withheld, sources))?;
    Ok(files)
}

fn overlay_folder(
    files: &mut BTreeMap<String, Bytes>,
    on_disk: &Path,
    withheld: &BTreeSet<PathBuf>,
    sources: Option<&SourceCache>,
) -> Result<(), Error> {
    let walk = WalkDir::new(on_disk).sort_by_file_name().into_iter();
    for entry in walk.filter_entry(|entry| entry.depth() == 0 || !is_hidden(entry.file_name())) {
        let entry = entry.map_err(Error::walk(on_disk))?;
        let is_skipped = is_backup(&entry.file_name().to_string_lossy()) || withheld.contains(entry.path());
        if entry.file_type().is_file() && !is_skipped {
            let bytes = read_file(entry.path(), sources).map_err(Error::io("read", entry.path()))?;
            files.insert(relative(on_disk, entry.path()), bytes);
        }
    }
    Ok(())
}

fn collect(folder: &'static Dir<'_>, files: &mut BTreeMap<String, Bytes>) {
    for file in folder.files() {
        let name = file.path().to_string_lossy().replace('\\', "/");
        if !name.rsplit('/').next().is_some_and(|last| last.starts_with('.')) {
            files.insert(name, Bytes::from_static(file.contents()));
        }
    }
    folder.dirs().for_each(|inner| collect(inner, files));
}
