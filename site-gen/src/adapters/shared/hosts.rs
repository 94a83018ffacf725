//! Reads the configuration of hosting services such as Netlify and Vercel, which applies regardless of which generator
//! builds the site.

use std::collections::BTreeSet;

use serde_json::Value;

use super::files::{ConfigFile, Folder, ProjectPaths};
use super::settings::Settings;
use crate::Diagnostic;
use crate::base::files::path::displayed;
use crate::site::config::project::{Project, Redirect};
use crate::site::hosts::{AZURE, DEPLOYMENT, HOSTS, HostFile};

/// Files that contain a `redirects` list, each with the keys for an entry's old and new URL.
const TABLES: [(&str, [&str; 2]); 2] =
    [("netlify.toml", ["from", "to"]), ("vercel.json", ["source", "destination"])];

/// The folders in which projects keep `_redirects` and `_headers`. A build script may copy these files to the output.
const FOLDERS: [&str; 5] = ["", "static/", "public/", "docs/", "docs/public/"];

/// The places of code that a host runs before it serves a file.
const MIDDLEWARE: [&str; 5] = [
    "functions/_middleware.js",
    "functions/_middleware.ts",
    "middleware.js",
    "middleware.ts",
    "netlify/edge-functions",
];

/// The folder of GitHub's workflows.
const WORKFLOWS: &str = ".github/workflows";

/// Reads the hosts' files from the folder of the generator's configuration and from the project's root.
pub(in crate::adapters) fn read(
    site: &ProjectPaths<'_>,
    project: &mut Project,
    diagnostics: &mut Vec<Diagnostic>,
) {
    read_folder(&site.folder, project, diagnostics);
    if site.root.path != site.folder.path {
        read_folder(&site.root, project, diagnostics);
        project.host_files.extend(deployments(&site.folder));
    }
    project.host_files.extend(deployments(&site.root));
    project.host_files.extend(deployments_above(&site.root));
}

/// Returns the CI files and configurations in `folder` that name a host.
fn deployments(folder: &Folder<'_>) -> Vec<HostFile> {
    let entries = folder.join(WORKFLOWS).read_dir().into_iter().flatten().flatten();
    let mut names =
        BTreeSet::from_iter(entries.map(|entry| format!("{WORKFLOWS}/{}", entry.file_name().display())));
    names.retain(|name| name.ends_with(".yml") || name.ends_with(".yaml"));

    let others =
        HOSTS.iter().flat_map(|host| host.files).chain(&[".gitlab-ci.yml"]).filter(|name| folder.has(name));
    let files = names
        .iter()
        .map(String::as_str)
        .chain(others.copied())
        .filter_map(|name| folder.file_at(&folder.join(name)));
    let mut files = Vec::from_iter(files.map(|file| host_file(&file, DEPLOYMENT, true)));
    files.retain(|file| HOSTS.iter().any(|host| host.is_named_by(file)));
    files
}

/// Returns the files at the root of a repository that deploy the site in its subfolder `site`.
fn deployments_above(site: &Folder<'_>) -> Vec<HostFile> {
    let path = site.path.canonicalize().unwrap_or_default();
    let root = path.ancestors().find(|above| above.join(".git").exists());
    let Some(root) = root.filter(|root| *root != path) else { return Vec::new() };

    let output = displayed(path.trim_prefix(root).join("dist"));
    let mut files = deployments(&Folder { path: root.to_owned(), files: site.files });
    files.retain(|file| file.text.contains(&output));
    files
}

fn read_folder(folder: &Folder<'_>, project: &mut Project, diagnostics: &mut Vec<Diagnostic>) {
    for (name, keys) in TABLES {
        let host = Settings::read(folder, &[name]);
        diagnostics.extend(host.errors());
        project.redirects.extend(host.items("redirects").filter_map(|entry| from_table(entry, keys)));
        project.host_files.extend(host.main().map(|file| host_file(file, name, true)));
    }
    project.host_files.extend(folder.file(AZURE).map(|file| host_file(&file, AZURE, true)));
    for place in FOLDERS {
        let find = |name: &str| folder.file_at(&folder.join(&format!("{place}{name}")));
        if let Some(file) = find("_redirects") {
            diagnostics.extend(file.unreadable.clone());
            project.redirects.extend(file.text.lines().filter_map(Redirect::parse));
            project.host_files.push(host_file(&file, "_redirects", false));
        }
        project.host_files.extend(find("_headers").map(|file| host_file(&file, "_headers", false)));
    }
    diagnostics.extend(MIDDLEWARE.iter().filter(|name| folder.has(name)).map(|name| {
        let message = "this code is not run, so its access rules are not checked";
        let note =
            Diagnostic::warning("access-rule", folder.join(name).display().to_string(), message).note();
        note.hint("if it protects only some pages, check their new URLs, and set `search: false` in each")
    }));
}

fn host_file(file: &ConfigFile, url: &str, is_deployed: bool) -> HostFile {
    HostFile {
        path: file.path.display().to_string(),
        url: url.to_owned(),
        text: file.text.clone(),
        is_deployed,
    }
}

/// Converts a table entry to a redirect, unless the entry is conditional or defines an error page.
fn from_table(entry: &Value, [from, to]: [&str; 2]) -> Option<Redirect> {
    let is_unconditional =
        ["conditions", "query", "has", "missing"].iter().all(|key| entry.get(key).is_none());
    let is_error_page = entry["status"].as_u64().is_some_and(|status| status >= 400);
    (is_unconditional && !is_error_page).then_some(Redirect::new(entry[from].as_str()?, entry[to].as_str()?))
}
