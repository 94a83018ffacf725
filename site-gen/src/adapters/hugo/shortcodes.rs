//! Reads the shortcode templates of a project and its themes. For each shortcode, determines whether it shows its body,
//! and records its output if that is constant.

use walkdir::WalkDir;

use super::inner;
use crate::adapters::shared::files::ProjectPaths;
use crate::base::files::path::SourcePath;
use crate::markdown::BodyVisibility;
use crate::site::config::project::{IncludeRules, Project, ShortcodeFile};

/// The folders that contain shortcode templates, in order of precedence.
const FOLDERS: [&str; 2] = ["shortcodes", "_shortcodes"];

/// The maximum size of a template to read, in bytes.
const TEMPLATE_MAX: u64 = 1 << 18;

/// The maximum size of a shortcode template that is expanded to constant output, in bytes.
const CONSTANT_MAX: usize = 1_024;

/// The prefixes with which a template refers to a site parameter.
const PARAMETERS: [&str; 4] = [".Site.Params.", "site.Params.", "$.Site.Params.", ".Page.Site.Params."];

/// Adds the shortcodes to `project`, whose template variables must already be set. The first folder in `layouts`
/// belongs to the project, and the rest to its themes and modules.
pub(super) fn read(site: &ProjectPaths<'_>, layouts: &[String], project: &mut Project) {
    let folders = layouts.iter().enumerate().flat_map(|(rank, layout)| {
        FOLDERS.map(|name| (rank == 0, site.folder.join(&format!("{layout}/{name}"))))
    });
    for (is_own, folder) in folders.filter(|(is_own, folder)| *is_own || site.folder.contains(folder)) {
        let paths =
            WalkDir::new(&folder).sort_by_file_name().into_iter().flatten().map(walkdir::DirEntry::into_path);
        for path in paths
            .filter(|path| path.metadata().is_ok_and(|file| file.is_file() && file.len() <= TEMPLATE_MAX))
        {
            let relative = path.strip_prefix(&folder).unwrap_or(&path).to_string_lossy().replace('\\', "/");
            let Some((name, "html" | "md")) = relative.rsplit_once('.') else { continue };
            let Some(file) = site.root.file_inside(&path).filter(|file| file.unreadable.is_none()) else {
                continue;
            };

            let parameter = |word: &str| {
                let name = PARAMETERS.iter().find_map(|prefix| word.strip_prefix(prefix))?;
                Some(project.includes.variable(name).unwrap_or_default())
            };
            let visibility = match inner::visibility(&file.text, &parameter) {
                hidden if hidden.is_hidden() && !file.text.contains(".Inner") => BodyVisibility::Unused,
                visibility => visibility,
            };
            let is_first = !project.includes.shortcode_bodies.contains_key(name);
            project.includes.shortcode_bodies.entry(name.to_owned()).or_insert(visibility);
            if let Some(included) = included_file(&file.text).filter(|_| is_first) {
                project.includes.shortcode_files.insert(name.to_owned(), included);
            }

            // Expand only the project's own shortcodes, because the output of a theme's shortcode depends on that
            // theme's style sheets.
            let is_small_text = is_own && file.text.len() <= CONSTANT_MAX && !file.text.contains("<script");
            if let Some(output) = expand(&file.text, &project.includes).filter(|_| is_small_text) {
                project.includes.shortcodes.entry(name.to_owned()).or_insert(output);
            }
        }

        project.layout.watched.push(folder);
    }
}

/// Expands a Go template that contains only text, comments and site parameters. Returns `None` for any other template.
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

/// Returns the file that a template includes, if the template does nothing but read one Markdown file and output it.
fn included_file(template: &str) -> Option<ShortcodeFile> {
    const FUNCTIONS: [&str; 6] =
        [".Get", ".RenderString", "markdownify", "readFile", "os.ReadFile", "safeHTML"];
    let mut parts = template.split("{{");
    let mut actions = Vec::new();
    parts.next().filter(|text| text.trim().is_empty())?;
    for part in parts {
        let (action, _) = part.split_once("}}").filter(|(_, text)| text.trim().is_empty())?;
        actions
            .extend(Some(action.trim_matches(['-', ' ', '\n'])).filter(|action| !action.starts_with("/*")));
    }
    actions.last().filter(|output| !output.contains('='))?;
    let words = actions.iter().flat_map(|action| action.split([' ', '\n', '(', ')', '|']));
    let words: Vec<_> = words.filter(|word| !matches!(*word, "" | ":=")).collect();
    let is_variable = |word: &str| word.starts_with('$') && !word.contains('.');
    let mut others =
        words.iter().filter(|word| !is_variable(word) && !FUNCTIONS.iter().any(|it| word.ends_with(it)));
    let literal = others.next().filter(|_| words.iter().any(|word| word.ends_with("eadFile")))?;
    let text =
        if *literal == "0" { "" } else { literal.strip_prefix(['"', '`'])?.strip_suffix(['"', '`'])? };
    match (others.next(), words.iter().any(|word| word.ends_with(".Get"))) {
        (Some(_), _) => None,
        (None, true) => Some(ShortcodeFile::Argument(text.to_owned())),
        (None, false) => SourcePath::new(text).is_markdown().then(|| ShortcodeFile::Path(text.to_owned())),
    }
}
