//! Applies a project's exclusions to its `static/` folder when that is part of the theme, and therefore not content.

use std::fs::File;
use std::io::Read as _;
use std::path::Path;

use serde_json::Value;

use super::selection::static_sources;
use super::shared::publisher::Source;
use crate::base::execution::guard;
use crate::base::files::path::real_path;
use crate::markdown::front_matter_values;
use crate::site::config::project::Mount;
use crate::site::publication::Verdict;
use crate::site::publication::static_files::StaticFile;

/// The number of bytes at the start of a file that are searched for front matter.
const HEAD_BYTES: u64 = 16 << 10;

/// The start of the path of a file that is outside the content folder.
const OUTSIDE: &str = "../";

/// The files in `static/`, each with its first bytes.
#[derive(Default)]
pub(super) struct ThemeFiles(Vec<(Source<'static>, Vec<u8>)>);

impl ThemeFiles {
    pub(super) fn read(folder: &Path, content: &Path) -> Self {
        let is_inside = real_path(&folder.with_file_name("")) == real_path(content);
        let target = if is_inside { "static".to_owned() } else { format!("{OUTSIDE}static") };
        let files = static_sources(&Mount { target, source: folder.to_owned() }).into_iter();

        // The theme skips symbolic links.
        let heads = files.filter(|source| !source.location.typed.is_symlink()).map(|source| {
            let mut head = Vec::new();
            // An unreadable file is reported when the theme is read.
            let _ =
                File::open(&source.location.typed).map(|file| file.take(HEAD_BYTES).read_to_end(&mut head));
            (source, head)
        });
        Self(heads.collect())
    }

    pub(super) fn sources(&self) -> Vec<Source<'_>> {
        let sources = self.0.iter().map(|(Source { path, location, .. }, bytes)| {
            let (path, location) = (path.clone(), location.clone());
            let source = Source { path, location, is_translation: false, bytes, front_matter: Value::Null };
            let text = Some(source.text()).filter(|_| source.path.is_markdown());
            let values = text.and_then(|text| guard::catch_panic(|| front_matter_values(text))?);
            Source { front_matter: values.map_or(Value::Null, Value::from_iter), ..source }
        });
        sources.collect()
    }
}

/// Whether a source is in a `static/` folder outside the content folder, where `[withhold]` doesn't apply.
pub(super) fn is_outside(source: &Source<'_>) -> bool {
    source.path.as_str().starts_with(OUTSIDE)
}

/// Returns the withheld file if the theme must not have `source`. `verdict` is what it would get as content.
pub(super) fn withheld(source: &Source<'_>, verdict: Option<Verdict>, drafts: bool) -> Option<StaticFile> {
    let is_draft = source.front_matter["draft"] == true && !drafts;
    let verdict = match verdict {
        _ if is_draft => Verdict::Draft,
        // A generator's naming defaults don't apply, because a theme may have `_fonts/` or `_headers`.
        Some(refusal @ (Verdict::Draft | Verdict::Withheld(_))) => refusal,
        _ => return None,
    };
    let reason = verdict.refusal()?.to_owned();
    Some(StaticFile {
        source: source.location.typed.clone(),
        url: source.path.to_string(),
        bytes: Err(reason),
    })
}
