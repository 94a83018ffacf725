//! `site-gen init`: the files of a first site, none of which takes the place of another.

use std::fs;
use std::path::Path;

use include_dir::{Dir, include_dir};
use site_gen::Error;

static FILES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/first-site");

/// Writes them into a folder. Returns what was done, for people.
///
/// # Errors
/// When a file cannot be written.
pub(crate) fn write(folder: &Path) -> Result<String, Error> {
    let mut said = String::new();
    add(&FILES, folder, &mut said)?;
    Ok(said)
}

fn add(files: &Dir<'_>, folder: &Path, said: &mut String) -> Result<(), Error> {
    for file in files.files() {
        let path = folder.join(file.path());
        if path.exists() {
            said.push_str(&format!("skipped  {} (already exists)\n", path.display()));
            continue;
        }
        let parent = path.parent().unwrap_or(folder);
        fs::create_dir_all(parent).map_err(Error::io("create", parent))?;
        fs::write(&path, file.contents()).map_err(Error::io("write", &path))?;
        said.push_str(&format!("created  {}\n", path.display()));
    }
    files.dirs().try_for_each(|inner| add(inner, folder, said))
}
