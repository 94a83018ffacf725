//! Copies a built-in template into a site, where it overrides the original.

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use super::discover::discover;
use crate::base::diagnostic::alternatives;
use crate::base::path::displayed;
use crate::site::source::{built_in_template, built_in_templates};
use crate::{BuildOptions, Error};

/// The names of the built-in templates, in alphabetical order.
#[must_use]
pub fn template_names() -> Vec<&'static str> {
    built_in_templates().collect()
}

/// Copies the built-in template `name` into the site's templates folder, and returns the new file's path. The `.html`
/// extension may be omitted from `name`, which may also be a translation, such as `words/uk.toml`.
///
/// # Errors
/// Returns an error if there is no such template, the site already overrides it, or the file cannot be written.
pub fn copy_template(options: &BuildOptions, name: &str) -> Result<PathBuf, Error> {
    let extension = if name.starts_with("words/") { ".toml" } else { ".html" };
    let file_name = format!("{}{extension}", name.strip_suffix(extension).unwrap_or(name));
    let text = built_in_template(&file_name).ok_or_else(|| {
        let names = alternatives(built_in_templates());
        Error::Environment(format!(
            "there is no built-in template `{name}`; use {names}, or a translation such as `words/uk.toml`"
        ))
    })?;

    let folders = discover(options)?.folders;
    let mut candidates: Vec<PathBuf> =
        folders.templates.into_iter().chain(folders.theme.map(|theme| theme.join("templates"))).collect();
    if options.theme.is_some() {
        candidates.reverse();
    }

    let mut overrides = candidates.iter().map(|folder| folder.join(&file_name));
    if let Some(existing) = overrides.find(|file| file.symlink_metadata().is_ok()) {
        let existing = displayed(existing);
        return Err(Error::Environment(format!("`{existing}` already exists; rename it to get a new copy")));
    }

    let folder = candidates.first().ok_or_else(|| {
        let remedy = match folders.is_whole_project {
            true => "create a folder, and name it with `theme` in `site.toml`",
            false => "create a `site.toml`",
        };
        Error::Environment(format!(
            "this project's `templates/` folder would be ignored; {remedy}, or pass `--theme DIR` to this command \
             and to `build`"
        ))
    })?;

    let path = folder.join(file_name);
    let parent = path.parent().unwrap_or(folder);
    fs::create_dir_all(parent).map_err(Error::io("create", parent))?;
    write_new(&path, text).map_err(Error::io("write", &path))?;
    Ok(path)
}

/// Creates a file that must not exist yet, and removes it again if it cannot be written completely.
fn write_new(path: &Path, text: &str) -> std::io::Result<()> {
    let written = fs::File::create_new(path)?.write_all(text.as_bytes());
    written.inspect_err(|_| drop(fs::remove_file(path)))
}
