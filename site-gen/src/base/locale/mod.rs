//! What depends on a page's language?
//!
//! In reading order:
//!
//! 1. `language` has the language tags.
//! 2. `words` translates the interface.
//! 3. `typography` chooses quotes and dashes.
//! 4. `collation` sorts names alphabetically.

pub(crate) mod collation;
pub(crate) mod language;
pub(crate) mod typography;
pub(crate) mod words;
