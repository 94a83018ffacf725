//! Copies a built-in template, style sheet or script into a site, where it overrides the original.

use std::fs;
use std::path::{Path, PathBuf};

use super::discover::discover;
use crate::base::diagnostic::{alternatives, nearest};
use crate::base::files::path::displayed;
use crate::base::files::saving;
use crate::site::source::{Theme, built_in_template, built_in_templates};
use crate::{BuildOptions, Error};

/// The names of the built-in templates, in alphabetical order.
#[must_use]
pub fn template_names() -> Vec<&'static str> {
    built_in_templates().collect()
}

/// Copies the built-in template `name` into the site's templates folder, and returns the new file's path. The `.html`
/// extension may be omitted from `name`, which may also be a translation, such as `words/uk.toml`. A style sheet or
/// script, such as `style.css`, is copied into the static folder instead.
///
/// # Errors
/// Returns an error if there is no such template, the site already overrides it, or the file cannot be written.
pub fn copy_template(options: &BuildOptions, name: &str) -> Result<PathBuf, Error> {
    let is_static = is_style_or_script(name);
    let (file_name, bytes) = if is_static { (name.to_owned(), static_file(name)?) } else { template(name)? };

    let folders = discover(options)?.folders;
    let (folder_name, at_root) =
        if is_static { ("static", folders.statics) } else { ("templates", folders.templates) };
    let mut candidates: Vec<PathBuf> =
        at_root.into_iter().chain(folders.theme.map(|theme| theme.join(folder_name))).collect();
    // The copy goes into the first candidate, which is normally the root's folder. An author who passes `--theme` means
    // that folder instead.
    if options.theme.is_some() {
        candidates.reverse();
    }

    // Check both folders: the theme's file overrides the root's, so one of two copies would have no effect.
    let mut overrides = candidates.iter().map(|folder| folder.join(&file_name));
    if let Some(existing) = overrides.find(|file| file.symlink_metadata().is_ok()) {
        let existing = displayed(existing);
        // Don't suggest renaming it: a style sheet would still be published, and a template would define its components
        // twice.
        let message = format!("`{existing}` already exists; move it out of the site to get a new copy");
        return Err(Error::Environment(message));
    }

    let folder = candidates.first().ok_or_else(|| {
        // The root folders stay ignored beside a `site.toml` if the pages are in the root too, and another generator
        // may own `static/` in any case.
        let needs_theme_folder = folders.is_whole_project || is_static;
        let remedy = if needs_theme_folder {
            "create a folder, and name it with `theme` in `site.toml`"
        } else {
            "create a `site.toml`"
        };
        Error::Environment(format!(
            "this project's `{folder_name}/` folder would be ignored; {remedy}, or pass `--theme DIR` to this command \
             and to `build`"
        ))
    })?;

    let path = folder.join(file_name);
    let parent = path.parent().unwrap_or(folder);
    fs::create_dir_all(parent).map_err(Error::io("create", parent))?;
    saving::create(&path, &bytes).map_err(Error::io("write", &path))?;
    Ok(path)
}

fn is_style_or_script(name: &str) -> bool {
    name.ends_with(".css") || name.ends_with(".js")
}

/// Returns the file name and source of a built-in template or translation.
fn template(name: &str) -> Result<(String, Vec<u8>), Error> {
    let extension = if name.starts_with("words/") { ".toml" } else { ".html" };
    let file_name = format!("{}{extension}", name.trim_suffix(extension));
    let text = built_in_template(&file_name).ok_or_else(|| {
        let names = alternatives(built_in_templates());
        Error::Environment(format!(
            "there is no built-in template `{name}`; use {names}, a translation such as `words/uk.toml`, or a style \
             sheet or script such as `style.css`"
        ))
    })?;
    Ok((file_name, text.into()))
}

/// Returns the source of a built-in style sheet or script.
fn static_file(name: &str) -> Result<Vec<u8>, Error> {
    let statics = Theme::read_all(&[])?.statics;
    statics.get(name).map(|bytes| bytes.to_vec()).ok_or_else(|| {
        let names = statics.keys().map(String::as_str).filter(|known| is_style_or_script(known));
        let in_other_folder =
            names.clone().find(|known| Path::new(known).file_name() == Path::new(name).file_name());
        let remedy = match in_other_folder.or_else(|| nearest(name, names.clone())) {
            Some(meant) => format!("did you mean `{meant}`?"),
            None => format!("use {}", alternatives(names)),
        };
        Error::Environment(format!("there is no built-in style sheet or script `{name}`; {remedy}"))
    })
}
