//! The files that someone added to an output folder, and that leave the site when it is replaced.
//!
//! They are moved to a dated folder in the user's data directory. A folder beside the output could be committed or
//! uploaded, and a cache may be deleted at any time.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

use crate::base::files::path::displayed;
use crate::{Diagnostic, Error};

/// The maximum number of removed files that a note names.
const NAMED_MAX: usize = 50;

/// Some files that were taken out of a site.
#[derive(Debug)]
pub(super) struct Removed {
    /// Their paths in the site, sorted.
    paths: Vec<PathBuf>,
    /// The folder that has them now.
    folder: PathBuf,
}

impl Removed {
    /// Moves the files at `paths` out of the replaced site `old`. Returns `None` if there are none.
    ///
    /// # Errors
    /// Returns an error if a file cannot be moved. Those that are left go back to `out`, unless it has a file of the same
    /// name.
    pub(super) fn take(mut paths: Vec<PathBuf>, old: &Path, out: &Path) -> Result<Option<Self>, Error> {
        if paths.is_empty() {
            return Ok(None);
        }
        paths.sort_unstable();

        let mut moved = 0;
        let folder = new_folder().and_then(|folder| {
            for path in &paths {
                move_file(&old.join(path), &folder.join(path))?;
                moved += 1;
            }
            Ok(folder)
        });
        let error = match folder {
            Ok(folder) => return Ok(Some(Self { paths, folder })),
            Err(error) => error,
        };

        for path in &paths[moved..] {
            super::added::move_entry(&old.join(path), &out.join(path))?;
        }
        let place =
            data_folder().map_or("your data directory".to_owned(), |it| format!("`{}`", displayed(&it)));
        Err(Error::Environment(format!(
            "`{}` is not part of the site, and cannot be moved to {place}: {error}; move or delete it yourself, or set \
             `XDG_DATA_HOME` to a writable folder",
            displayed(out.join(&paths[moved]))
        )))
    }

    /// Returns a note that names the files, and says where they are.
    pub(super) fn note(&self, out: &Path) -> Diagnostic {
        let names = Vec::from_iter(self.paths.iter().map(displayed));
        let named = Vec::from_iter(names.iter().take(NAMED_MAX).map(|name| format!("`{name}`")));
        let rest = match names.len() - named.len() {
            0 => String::new(),
            count => format!(" and {count} more"),
        };
        let advice = Vec::from_iter(BTreeSet::from_iter(names.iter().map(|name| advice(name))));
        let message = format!(
            "moved {}{rest} from the output folder to `{}`; {}",
            named.join(", "),
            displayed(&self.folder),
            advice.join("; ")
        );
        Diagnostic::warning("lost-url", displayed(out), message).note()
    }
}

/// Says how to get a removed file back into the site.
fn advice(name: &str) -> &'static str {
    let mut parts = name.trim_start_matches(".well-known/").split('/');
    match parts.find(|part| part.starts_with('.')) {
        None => "to publish a file, put it in the content folder",
        Some(".htaccess") => "to publish `.htaccess`, put it in `static/` next to `site.toml`",
        Some(_) => "copy a hidden file back after each build if you need it",
    }
}

/// The folder for the removed files of all builds.
fn data_folder() -> Option<PathBuf> {
    if cfg!(test) {
        return Some(env::temp_dir().join("site-gen-test-data"));
    }
    let variable = |name: &str| env::var_os(name).map(PathBuf::from).filter(|path| path.is_absolute());
    let in_home = |path: &str| Some(env::home_dir().filter(|home| home.is_absolute())?.join(path));
    let data = variable("XDG_DATA_HOME").or_else(|| match env::consts::OS {
        // `LOCALAPPDATA` has the cache, which users are told that they may delete.
        "windows" => variable("APPDATA"),
        "macos" => in_home("Library/Application Support"),
        _ => in_home(".local/share"),
    });
    Some(data?.join("site-gen").join("removed"))
}

/// Creates a folder whose name starts with today's date.
fn new_folder() -> io::Result<PathBuf> {
    let parent = data_folder().ok_or_else(|| io::Error::other("there is no home folder"))?;
    fs::create_dir_all(&parent)?;
    let date = jiff::Timestamp::now().strftime("%Y-%m-%d-").to_string();
    Ok(tempfile::Builder::new().prefix(&date).tempdir_in(parent)?.keep())
}

/// Moves a file or a symbolic link, even to another file system.
fn move_file(from: &Path, to: &Path) -> io::Result<()> {
    to.parent().map_or(Ok(()), fs::create_dir_all)?;
    match fs::rename(from, to) {
        Err(error) if error.kind() == io::ErrorKind::CrossesDevices => {}
        renamed => return renamed,
    }

    let kind = from.symlink_metadata()?.file_type();
    #[cfg(unix)]
    if kind.is_symlink() {
        std::os::unix::fs::symlink(fs::read_link(from)?, to)?;
        return fs::remove_file(from);
    }
    if !kind.is_file() {
        return Err(io::Error::other("it is not a regular file"));
    }
    fs::copy(from, to)?;
    fs::remove_file(from)
}
