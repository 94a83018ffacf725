//! Helpers for the adapters: reading configuration files, and conventions that several tools have in common.

pub(super) mod audit;
pub(super) mod branding;
pub(super) mod comment_syntax;
pub(super) mod components;
pub(super) mod exclusions;
pub(super) mod files;
pub(super) mod folders;
pub(super) mod frame;
pub(super) mod hosts;
mod javascript_syntax;
pub(super) mod layouts;
pub(super) mod plugins;
pub(super) mod publisher;
pub(super) mod script_evaluator;
pub(super) mod script_values;
pub(super) mod scripts;
pub(super) mod settings;
pub(super) mod sidebar;
mod sidebar_keys;

use std::collections::BTreeMap;

use crate::base::locale::language;
use crate::site::config::project::MissingReason;

/// The maximum number of languages in a project. Each language gets a copy of every page.
const LOCALES_MAX: usize = 50;

/// Builds `Metadata::locales` from the names of languages, each with its tag if the configuration gives one.
pub(super) fn locales<'a>(all: impl Iterator<Item = (&'a str, Option<&'a str>)>) -> BTreeMap<String, String> {
    let named = all.filter(|(name, _)| *name != "root");
    named
        .filter_map(|(name, tag)| Some((name.to_owned(), language::declared(name, tag)?)))
        .take(LOCALES_MAX)
        .collect()
}

/// Returns the path part of a base URL. For example, `https://example.org/docs/` becomes `docs/`, and `/docs/` is
/// unchanged.
pub(super) fn base_path(url: &str) -> String {
    url.split_once("//").map_or(url, |(_, host)| host.split_once('/').unwrap_or_default().1).to_owned()
}

/// Builds `LinkPolicy::absent` from the URLs of pages that a tool generates.
pub(super) fn generated(urls: &[&str]) -> BTreeMap<String, MissingReason> {
    urls.iter().map(|url| ((*url).to_owned(), MissingReason::Generated)).collect()
}
