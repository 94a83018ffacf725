//! Decides which folder holds a project's pages. If a generator is configured, only its adapter decides.

use std::path::{Path, PathBuf};

use super::shared::files::Folder;
use super::shared::folders::content_outside;
use super::{Detection, NamedFolder, detect};
use crate::Diagnostic;
use crate::base::files::path::{linked_path, normal};

/// Content folders that are recognized without any configuration, as pairs of a path that must exist and the content
/// folder that it implies.
const CONVENTIONAL: [(&str, &str); 3] =
    [("content", "content"), ("src/content/docs", "src/content/docs"), ("src/SUMMARY.md", "src")];

/// Returns the content folder of the generator that is configured in `folder`, or `None` if there is no such generator
/// or it has no folder yet.
///
/// # Errors
/// Returns an error if the configuration names a folder that cannot be determined or read. Any other folder might hold
/// private text.
pub(super) fn configured(root: &Folder<'_>, folder: &Folder<'_>) -> Result<Option<PathBuf>, Box<Diagnostic>> {
    let mut detections: Vec<_> = detect(folder).collect();
    detections.sort_by_key(|found| found.is_ambiguous);
    let mut missing = None;
    for found in detections {
        let content = match &found.named_content {
            Some(NamedFolder::Computed(key)) => {
                let message = format!("cannot evaluate `{key}`, which names the folder of the pages");
                return Err(error(folder, &found, key, message));
            }
            Some(NamedFolder::Literal(name)) => {
                let name = name.replace('\\', "/");
                let content = named(root, folder, &found, &name);
                missing =
                    missing.or_else(|| content.is_none().then(|| unusable(root, folder, &found, &name)));
                content
            }
            None => existing(folder, found.default_content.iter().copied())
                .or_else(|| found.has_pages_here.then(|| folder.path.clone())),
        };
        if content.is_some() {
            return Ok(content);
        }
    }
    missing.map_or(Ok(None), Err)
}

/// Returns the content folder of a project without a generator, if it has a conventional one.
pub(super) fn conventional(folder: &Folder<'_>) -> Option<PathBuf> {
    existing(folder, CONVENTIONAL.into_iter().filter(|(marker, _)| folder.has(marker)).map(|(_, name)| name))
}

/// Returns an error if a configured generator has no folder of pages, so that `content/` would be published instead.
pub(super) fn stray(folder: &Folder<'_>) -> Option<Box<Diagnostic>> {
    let found = detect(folder).find(|found| found.config.is_some() && !found.is_ambiguous)?;
    let message = "this configuration has no folder of pages, and does not name `content/`".to_owned();
    folder.has("content").then(|| error(folder, &found, "", message))
}

/// Resolves a folder that a configuration names. It may be beside the configuration's folder, but not outside `root`.
fn named(root: &Folder<'_>, folder: &Folder<'_>, found: &Detection, name: &str) -> Option<PathBuf> {
    let inside = folder.path.strip_prefix(&root.path).unwrap_or(&folder.path).to_str()?.replace('\\', "/");
    match normal("", &linked_path(&inside, name)) {
        path if path.is_empty() => Some(root.path.clone()),
        path => root.subfolder(&path).or_else(|| {
            existing(folder, found.default_content.iter().copied().filter(|it| *it == normal("", name)))
        }),
    }
}

/// Returns the first of `names` that exists in `folder`.
fn existing<'a>(folder: &Folder<'_>, mut names: impl Iterator<Item = &'a str>) -> Option<PathBuf> {
    // A symbolic link may point outside the project, but not to a hidden path inside it.
    let is_hidden = |path: &Path| {
        let [root, real] = [&folder.path, path].map(|path: &Path| path.canonicalize().unwrap_or_default());
        real.starts_with(root) && !folder.contains(path)
    };
    let name = names.find(|name| folder.has(name) && !is_hidden(&folder.join(name)))?;
    // Use `content/en` if it is the only entry in `content`, as in a site that is set up for translations but has none
    // yet.
    let has_only_english = name == "content"
        && folder.join("content/en").symlink_metadata().is_ok_and(|metadata| metadata.is_dir())
        && folder.join("content").read_dir().is_ok_and(|entries| entries.count() == 1);
    Some(folder.join(if has_only_english { "content/en" } else { name }))
}

/// Returns the error for a named folder that is missing, hidden, or outside the project.
fn unusable(root: &Folder<'_>, folder: &Folder<'_>, found: &Detection, name: &str) -> Box<Diagnostic> {
    let config = found.config.as_ref().filter(|_| folder.path == root.path);
    config.and_then(|config| content_outside(root, config, name)).map(Box::new).unwrap_or_else(|| {
        let message =
            format!("the folder of the pages, `{name}`, is missing, hidden, or outside the project");
        error(folder, found, name, message)
    })
}

/// Creates an error that points to `text` in the generator's configuration.
fn error(folder: &Folder<'_>, found: &Detection, text: &str, message: String) -> Box<Diagnostic> {
    let path = found.config.as_ref().unwrap_or(&folder.path);
    let problem = match folder.file_at(path) {
        Some(file) => file.error_at(text, message),
        None => Diagnostic::error("config", path.display().to_string(), message),
    };
    Box::new(problem.hint("name the folder in `site.toml`, as in `content = \"docs\"`, or pass `--content`"))
}
