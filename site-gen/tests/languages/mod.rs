//! Tests sites in other languages, or in several.

mod detection;
mod interface_strings;
mod translated_links;
mod translated_navigation;
mod translated_pages;

use std::collections::BTreeSet;

fn placeholders(text: &str) -> BTreeSet<&str> {
    text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0)).collect()
}
