//! The prefixes that hide a line of code, which a project can set for each language.

use std::collections::BTreeMap;

use super::Included;

/// The key under which the line prefixes are stored among a page's included files.
const KEY: &str = ":hidden-lines";

/// The entries that pass a project's prefixes to the parser, so that they are part of the page's cache key.
pub(crate) fn hidden_line_entries(
    prefixes: &BTreeMap<String, String>,
) -> impl Iterator<Item = (String, String)> {
    prefixes.iter().map(|(language, prefix)| (format!("{KEY} {language}"), prefix.clone()))
}

/// The project's prefix for a language.
pub(super) fn prefix<'a>(included: &'a Included, language: &str) -> Option<&'a str> {
    included.get(&format!("{KEY} {language}")).map(String::as_str)
}
