//! Applies a project's exclusions to the `static/` folders of its theme, which are not content.

use std::fs::File;
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::selection::static_sources;
use super::shared::publisher::Source;
use crate::base::execution::guard;
use crate::base::files::path::{SourcePath, real_path};
use crate::markdown::flags::HEAD_BYTES;
use crate::markdown::front_matter_values;
use crate::site::config::project::Mount;
use crate::site::source::{SourceCache, read_file};

/// The start of the path of a file that is outside the content folder.
const OUTSIDE: &str = "../";

const FOLDER: &str = "static/";

/// The files in the `static/` folders, each with its first bytes.
#[derive(Default)]
pub(super) struct ThemeFiles(Vec<(Source<'static>, Vec<u8>)>);

impl ThemeFiles {
    pub(super) fn read(folders: &[PathBuf], content: &Path, cache: Option<&SourceCache>) -> Self {
        let files = folders.iter().flat_map(|folder| {
            let is_inside = real_path(&folder.with_file_name("")) == real_path(content);
            let target = if is_inside { FOLDER.to_owned() } else { format!("{OUTSIDE}{FOLDER}") };
            static_sources(&Mount { target, source: folder.clone() })
        });

        // The theme skips symbolic links.
        let heads = files.filter(|source| !source.location.typed.is_symlink()).map(|source| {
            // An unreadable file is reported when the theme is read.
            let head = head(&source.location.typed, cache).unwrap_or_default();
            (source, head)
        });
        Self(heads.collect())
    }

    pub(super) fn sources(&self) -> Vec<Source<'_>> {
        let sources = self.0.iter().map(|(Source { path, location, .. }, bytes)| {
            let (path, location) = (path.clone(), location.clone());
            let source = Source { path, location, is_translation: false, bytes, front_matter: Value::Null };
            let text = source.path.is_markdown().then(|| source.text());
            let values = text.and_then(|text| guard::catch_panic(|| front_matter_values(text))?);
            Source { front_matter: values.map_or(Value::Null, Value::from_iter), ..source }
        });
        sources.collect()
    }
}

/// Reads the first bytes of a file. A cache has the whole file anyway, for the theme.
fn head(file: &Path, cache: Option<&SourceCache>) -> io::Result<Vec<u8>> {
    let mut head = Vec::new();
    match cache {
        Some(_) => read_file(file, cache)?.take(HEAD_BYTES as u64).read_to_end(&mut head)?,
        None => File::open(file)?.take(HEAD_BYTES as u64).read_to_end(&mut head)?,
    };
    Ok(head)
}

/// Returns a theme's file under each path by which `[withhold]` can name it: from `static/`, from the project, and from
/// the content folder.
pub(super) fn aliases(source: &Source<'_>) -> [Source<'static>; 3] {
    let path = source.path.as_str();
    let in_project = path.trim_start_matches(OUTSIDE);
    [in_project.trim_prefix(FOLDER), in_project, path].map(|path| Source {
        path: SourcePath::new(path),
        location: source.location.clone(),
        is_translation: false,
        bytes: &[],
        front_matter: Value::Null,
    })
}
