//! The keys of `site.toml` that select demos: `[packs.NAME]` and `emit_demos`.

use crate::Diagnostic;
use crate::base::diagnostic::Place;

/// The maximum length of a pack or demo name. The name becomes part of file names.
const NAME_MAX: usize = 64;

/// The `emit_demos` setting, which selects the demos that get a WebAssembly module and a standalone page for embedding.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum EmitDemos {
    /// Every built-in demo, and every demo of the site's packs.
    #[default]
    All,
    /// Only the demos that a published page shows.
    Used,
}

/// A `[packs.NAME]` table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PackConfig {
    pub(crate) name: String,
    /// A crate folder or a `.wasm` file, relative to `site.toml`.
    pub(crate) path: String,
    pub(in crate::site) file: String,
    pub(in crate::site) place: Place,
}

impl PackConfig {
    /// Creates an error that points to this pack's `path` in `site.toml`.
    pub(crate) fn error(&self, message: &str, hint: Option<&str>) -> Diagnostic {
        let error = Diagnostic::error("pack", &self.file, message).in_place(self.place.clone());
        Diagnostic { hint: hint.map(str::to_owned), ..error }
    }
}

/// The hint that describes the names that [`is_valid_name`] accepts.
pub(crate) const NAME_RULE: &str =
    "use up to 64 lowercase letters, digits and hyphens, starting with a letter";

/// Whether a name of a pack or a demo is safe in URLs, file names, attributes and scripts.
pub(crate) fn is_valid_name(name: &str) -> bool {
    name.len() <= NAME_MAX
        && name.starts_with(|first: char| first.is_ascii_lowercase())
        && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-')
}
