//! Which file does a path refer to?
//!
//! In reading order:
//!
//! 1. `path` has paths relative to the content folder.
//! 2. `glob` matches path patterns.
//! 3. `media` classifies the files that appear in image syntax.
//! 4. `images` finds images outside the content folder.
//! 5. `saving` creates and replaces an author's files.

pub(crate) mod glob;
pub(crate) mod images;
pub(crate) mod media;
pub(crate) mod path;
pub(crate) mod path_index;
pub(crate) mod saving;
