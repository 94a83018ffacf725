//! Reads redirects from the configuration of hosting services such as Netlify and Vercel. These redirects apply
//! regardless of which generator builds the site.

use serde_json::Value;

use super::files::Folder;
use super::settings::Settings;
use crate::Diagnostic;
use crate::site::project::{Project, Redirect};

/// Files that contain a `redirects` list, each with the keys for an entry's old and new URL.
const TABLES: [(&str, [&str; 2]); 2] =
    [("netlify.toml", ["from", "to"]), ("vercel.json", ["source", "destination"])];

/// The possible locations of a `_redirects` file, which has one redirect per line.
const LISTS: [&str; 5] =
    ["_redirects", "static/_redirects", "public/_redirects", "docs/_redirects", "docs/public/_redirects"];

/// Reads the redirects from the configuration files of all supported hosting services.
pub(in crate::adapters) fn read_redirects(
    folder: &Folder<'_>,
    project: &mut Project,
    diagnostics: &mut Vec<Diagnostic>,
) {
    for (name, keys) in TABLES {
        let host = Settings::read(folder, &[name]);
        diagnostics.extend(host.errors());
        for redirect in host.items("redirects").filter_map(|entry| from_table(entry, keys)) {
            project.host_redirects.push((folder.join(name).display().to_string(), redirect.clone()));
            project.redirects.push(redirect);
        }
    }
    for file in LISTS.iter().filter_map(|name| folder.file_at(&folder.join(name))) {
        diagnostics.extend(file.unreadable.clone());
        project.redirects.extend(file.text.lines().filter_map(Redirect::parse));
    }
}

/// Converts a table entry to a redirect, unless the entry is conditional or defines an error page.
fn from_table(entry: &Value, [from, to]: [&str; 2]) -> Option<Redirect> {
    let is_unconditional =
        ["conditions", "query", "has", "missing"].iter().all(|key| entry.get(key).is_none());
    let is_error_page = entry["status"].as_u64().is_some_and(|status| status >= 400);
    (is_unconditional && !is_error_page).then_some(Redirect::new(entry[from].as_str()?, entry[to].as_str()?))
}
