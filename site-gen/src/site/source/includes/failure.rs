//! Explains why an included file was not read.

use std::fs;
use std::path::{Path, PathBuf};

use super::{INCLUDED_MAX, Sandbox};
use crate::base::path::real_path;

// Each failure is a cause and a hint, on two lines.
pub(super) const OVER_LIMIT: &str = "the page's includes exceed the limit of 8 MiB or 1,000 nested files\n\
    include less content, or split the page";
const OUTSIDE: &str = "it is outside the project\n\
    to include files from a parent folder, run `site-gen` from that folder and select the pages with `--content`";
const HIDDEN: &str = "it is hidden\n\
    hidden files and folders may contain secrets; to read this one, add its path to `hidden_includes` in `site.toml`";
const NOT_A_FILE: &str = "it is not a file\nif it is a folder, name a file in it";
const TOO_LARGE: &str = "it is larger than 1 MiB\nmove the part that you need to a smaller file";
const UNREADABLE: &str = "it cannot be read as text\ncheck its permissions, and save it as UTF-8";

impl Sandbox<'_> {
    /// Returns the reason that none of `places` could be read, or `None` if the file is missing. `nearest` is its path
    /// beside the including file. The result doesn't reveal whether a file outside the sandbox exists.
    pub(super) fn failure(&self, places: &[PathBuf], nearest: &Path) -> Option<&'static str> {
        let is_inside = |file: &PathBuf| file.starts_with(&self.root) || file.starts_with(&self.content);
        let Some(file) = places.iter().filter_map(|place| fs::canonicalize(place).ok()).find(is_inside)
        else {
            return (!is_inside(&real_path(nearest))).then_some(OUTSIDE);
        };
        Some(match fs::metadata(&file) {
            Ok(metadata) if !metadata.is_file() => NOT_A_FILE,
            Ok(_) if self.open(&file).is_none() => HIDDEN,
            Ok(metadata) if metadata.len() > INCLUDED_MAX => TOO_LARGE,
            _ => UNREADABLE,
        })
    }
}
