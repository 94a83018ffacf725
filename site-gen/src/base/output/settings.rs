//! The settings in which the output of `build` can differ from a preview of the same sources.

use std::fs;
use std::path::Path;

use serde::{Deserialize, Serialize};

use super::MARKER;

/// The settings that a build records as a line of JSON in the marker, so that `serve` doesn't undo them.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct BuildSettings {
    pub(crate) base_url: Option<String>,
    pub(crate) has_versions: bool,
    pub(crate) demos: DemoQuality,
    /// Whether `serve` wrote the site.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_preview: bool,
    /// Whether a module is missing because it is still compiling, or failed to compile.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) lacks_demos: bool,
    /// Whether exercises run, but have no fallback interpreter.
    #[serde(skip)]
    pub(crate) lacks_interpreter: bool,
}

/// How a site's demos, exercises and widgets were compiled.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum DemoQuality {
    /// The site has none.
    #[default]
    Absent,
    /// Some are unoptimized, or are only static previews.
    Preview,
    Optimized,
}

impl BuildSettings {
    /// Returns the settings of the site in `folder`, unless it has drafts or `serve --out` wrote it.
    pub(crate) fn read(folder: &Path) -> Option<Self> {
        let marker = fs::read_to_string(folder.join(MARKER)).ok()?;
        serde_json::from_str(marker.lines().last()?).ok()
    }

    /// Describes what would be lost if `preview` replaced this site, which is in `folder`.
    pub(super) fn lost_in(&self, preview: &Self, folder: &Path) -> Option<&'static str> {
        if preview.lacks_demos && !self.lacks_demos {
            Some("the demos of this preview are not compiled yet")
        } else if self.is_preview {
            None
        } else if self.base_url != preview.base_url {
            Some(match self.base_url {
                Some(_) => "`site-gen build` wrote it with another base URL",
                None => "`site-gen build` wrote it with no base URL",
            })
        } else if self.has_versions != preview.has_versions {
            Some("`site-gen build` wrote it with another setting for the version switcher")
        } else if self.demos == DemoQuality::Optimized && preview.demos == DemoQuality::Preview {
            Some("`site-gen build` wrote it with optimized demos")
        } else if preview.lacks_interpreter && has_interpreter(folder) {
            Some("`site-gen build` wrote it with the fallback interpreter for exercises")
        } else {
            None
        }
    }
}

/// Whether the site in `folder` has the interpreter's files.
fn has_interpreter(folder: &Path) -> bool {
    let mut assets = fs::read_dir(folder.join("assets")).into_iter().flatten().flatten();
    assets.any(|asset| asset.file_name().to_string_lossy().starts_with("exercise-interpreter"))
}
