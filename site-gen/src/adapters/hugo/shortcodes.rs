//! The project's own shortcodes, as far as their output is constant.

use walkdir::WalkDir;

use crate::adapters::shared::files::Located;
use crate::site::project::{IncludeRules, Project};

/// In order of precedence.
const FOLDERS: [&str; 2] = ["layouts/shortcodes", "layouts/_shortcodes"];

/// The largest template that is read, in bytes.
const TEMPLATE_MAX: u64 = 1_024;

/// How a template refers to a parameter of the site.
const PARAMETERS: [&str; 4] = [".Site.Params.", "site.Params.", "$.Site.Params.", ".Page.Site.Params."];

/// Adds the shortcodes to a project whose variables are already set.
pub(super) fn read(site: &Located<'_>, project: &mut Project) {
    for folder in FOLDERS.map(|name| site.folder.join(name)) {
        let paths =
            WalkDir::new(&folder).sort_by_file_name().into_iter().flatten().map(walkdir::DirEntry::into_path);
        for path in paths
            .filter(|path| path.metadata().is_ok_and(|file| file.is_file() && file.len() <= TEMPLATE_MAX))
        {
            let relative = path.strip_prefix(&folder).unwrap_or(&path).to_string_lossy().replace('\\', "/");
            let Some((name, "html" | "md")) = relative.rsplit_once('.') else { continue };
            let template = site
                .root
                .file_inside(&path)
                .filter(|file| file.unreadable.is_none() && !file.text.contains("<script"));
            if let Some(output) = template.and_then(|file| expand(&file.text, &project.includes)) {
                project.includes.shortcodes.entry(name.to_owned()).or_insert(output);
            }
        }
        project.layout.watched.push(folder);
    }
}

/// The output of a Go template that has only text, comments and site parameters.
fn expand(template: &str, includes: &IncludeRules) -> Option<String> {
    let mut parts = template.split("{{");
    let mut output = parts.next()?.to_owned();
    for part in parts {
        let (action, rest) = part.split_once("}}")?;
        let action = action.trim_matches(['-', ' ', '\n']);
        if !action.starts_with("/*") {
            output +=
                &includes.variable(PARAMETERS.iter().find_map(|prefix| action.strip_prefix(prefix))?)?;
        }
        output += rest;
    }
    Some(output)
}
