//! The prefixes that hide a line of code, which a project can set for each language.

use std::collections::BTreeMap;

use crate::markdown::Included;

/// The start of the keys under which the prefixes for hidden lines are stored in a page's map of included files.
const KEY: &str = ":hidden-lines";

/// Encodes a project's hidden-line prefixes as entries for the map of included files. This passes them to the parser
/// and makes them part of the page's cache key.
pub(crate) fn hidden_line_entries(
    prefixes: &BTreeMap<String, String>,
) -> impl Iterator<Item = (String, String)> {
    prefixes.iter().map(|(language, prefix)| (format!("{KEY} {language}"), prefix.clone()))
}

/// Returns the prefix that hides a line of code in `language`, if the project defines one.
pub(in crate::markdown) fn prefix<'a>(included: &'a Included, language: &str) -> Option<&'a str> {
    included.get(&format!("{KEY} {language}")).map(String::as_str)
}
