//! Determines what the project's own templates output.

use std::collections::BTreeMap;
use std::path::Path;

use super::inner;
use crate::Diagnostic;
use crate::adapters::shared::files::ProjectPaths;
use crate::adapters::shared::layouts::DEPTH_MAX;
use crate::adapters::shared::plugins::Plugins;
use crate::markdown::BodyVisibility;

/// The code with which a template outputs a page's text, or passes the page to a template that is not examined.
const OUTPUTS: [&str; 6] = [".Content", ".RawContent", ".Plain", ".Render", "template ", "block "];

/// The templates in the project's `layouts` folder, by their paths without the extension.
#[derive(Debug)]
pub(super) struct Layouts(pub(super) BTreeMap<String, String>);

impl Layouts {
    /// Returns the name of a page's template if that template omits the text. `kind` is the page's `type` or section.
    /// Only a template that the page selects counts, because a theme may take precedence over the others.
    pub(super) fn omitting(&self, kind: &str, layout: Option<&str>, is_regular: bool) -> Option<&str> {
        let names = match layout {
            Some(layout) => vec![format!("{kind}/{layout}"), format!("_default/{layout}"), layout.to_owned()],
            None if is_regular && !kind.is_empty() => vec![format!("{kind}/page"), format!("{kind}/single")],
            None => Vec::new(),
        };
        let (name, text) = names.iter().find_map(|name| self.0.get_key_value(name))?;
        let mut bases =
            self.0.iter().filter(|(name, _)| name.ends_with("baseof") && text.contains("define "));
        let is_shown = self.may_output(text, DEPTH_MAX) || bases.any(|(_, base)| base.contains(".Content"));
        (!is_shown).then_some(name.as_str())
    }

    /// Whether a template that outputs a page's text also prints its description, outside the head and lists of pages.
    pub(super) fn show_description(&self) -> bool {
        let prints = |line: &str| {
            let mut actions = line.split("{{").skip(1).map(|action| action.trim_start_matches(['-', ' ']));
            !line.contains("<meta")
                && actions
                    .any(|it| [".Description", ".Params.description"].iter().any(|name| it.starts_with(name)))
        };
        let mut pages = self.0.iter().filter(|(name, _)| !name.contains("shortcodes/"));
        pages.any(|(_, text)| {
            let before = text.split_once(".Content").map_or("", |(before, _)| before);
            let body = before.rsplit("</head>").next().unwrap_or_default();
            body.lines().take_while(|line| !line.contains("range ")).any(prints)
        })
    }

    /// Whether the template of one of the shortcodes in `names` reads the setting at `path`, such as `params.version`.
    pub(super) fn reads<'a>(&self, mut names: impl Iterator<Item = &'a String>, path: &str) -> bool {
        let wanted = format!("site.{path}.").to_lowercase();
        let is_name = |c: char| c.is_alphanumeric() || matches!(c, '_' | '.');
        names.any(|name| {
            let mut templates =
                ["shortcodes", "_shortcodes"].iter().filter_map(|it| self.0.get(&format!("{it}/{name}")));
            templates.any(|text| {
                text.split(|c| !is_name(c)).any(|word| format!("{word}.").to_lowercase().contains(&wanted))
            })
        })
    }

    /// Records the render hooks that may hide text, and returns a note for each other one. `folder` is the folder of the
    /// templates.
    pub(super) fn unused_hooks(
        &self,
        site: &ProjectPaths<'_>,
        folder: &Path,
        plugins: &mut Plugins<'_>,
    ) -> Vec<Diagnostic> {
        let mut notes = Vec::new();
        for (path, text) in self.0.iter().filter(|(path, _)| path.contains("_markup/render-")) {
            let Some(file) = site.root.file_at(&folder.join(format!("{path}.html"))) else { continue };
            let name = path.rsplit('/').next().unwrap_or(path);
            // The other hooks get only a label or a title.
            let has_body = ["blockquote", "codeblock", "passthrough"].iter().any(|kind| name.contains(kind));

            if has_body
                && inner::visibility(&text.replace(".Text", ".Inner"), &|_| None) != BodyVisibility::Always
            {
                plugins.add_hiding(name, &file, "{{", "it does not always output its text");
            } else if !plugins.add_script(name, &file) {
                let note = Diagnostic::warning(
                    "ignored-setting",
                    file.path.display().to_string(),
                    "this render hook is not run",
                );
                notes.push(note.hint("if it hides a passage, put that passage in an HTML comment").note());
            }
        }
        notes
    }

    fn may_output(&self, template: &str, depth: usize) -> bool {
        let mut partials = template.split("{{").skip(1).filter_map(|action| {
            let (_, call) = action.split("}}").next()?.split_once("partial")?;
            Some(call.split('"').nth(1).unwrap_or_default().trim_end_matches(".html"))
        });
        OUTPUTS.iter().any(|code| template.contains(code))
            || partials.any(|name| {
                let own = ["partials", "_partials"].iter().find_map(|it| self.0.get(&format!("{it}/{name}")));
                own.filter(|_| depth > 0).is_none_or(|text| self.may_output(text, depth - 1))
            })
    }
}
