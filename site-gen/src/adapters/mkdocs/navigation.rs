//! Reads the `nav` setting of MkDocs, a list whose items are paths, labeled paths, or labeled sublists.

use serde_json::Value;

use crate::base::files::path::{SourcePath, normal};
use crate::base::formats::values;
use crate::site::{Contents, plain_title};

/// How the theme presents the navigation.
#[derive(Clone, Copy, Default)]
pub(super) struct Style {
    /// Whether a group that starts with an index page links to that page.
    pub(super) links_indexes: bool,
    pub(super) has_tabs: bool,
}

/// Reads the navigation `nav`, and its translations by the `i18n` plugin in `config`.
pub(super) fn read(nav: &Value, config: &Value, style: Style) -> Contents {
    let mut contents = Contents::whole();
    add(&mut contents, nav, None, 0, style);
    if !style.has_tabs {
        contents.merge_home();
    }
    for language in values::at(config, "plugins.i18n.languages").into_iter().flat_map(values::list) {
        let tag = language["locale"].as_str().unwrap_or_default();
        for (label, translation) in language["nav_translations"].as_object().into_iter().flatten() {
            contents.translate_label(
                plain_title(label),
                tag,
                &plain_title(translation.as_str().unwrap_or_default()),
            );
        }
    }
    contents
}

fn add(contents: &mut Contents, value: &Value, label: Option<&str>, indent: usize, style: Style) {
    match value {
        Value::String(path) => {
            let path = path.replace('\\', "/");
            let path = path.trim_start_matches("./").trim_start_matches('/');

            // The `literate-nav` plugin allows wildcards. A pattern such as `a/*.md` stands for the whole folder, and one
            // such as `a/0*.md` is expanded once the pages are known.
            let selects_pages =
                path.rsplit('/').next().is_some_and(|name| !["", "*", "**", "*.md"].contains(&name));
            let star = path.find('*').filter(|_| !selects_pages);
            let folder = star.map(|star| &path[..path[..star].rfind('/').map_or(0, |slash| slash + 1)]);
            contents.add(folder.unwrap_or(path).to_owned(), label.map(plain_title), indent);
        }
        Value::Array(items) => {
            let label = label.filter(|label| !label.trim().is_empty());
            if let Some(label) = label {
                let first =
                    items.first().and_then(Value::as_str).map(|path| SourcePath::new(normal("", path)));
                let index = first.filter(|path| {
                    let is_new = contents.place(path.as_str()).is_none();
                    style.links_indexes
                        && path.is_markdown()
                        && path.is_index()
                        && !path.folder().is_empty()
                        && is_new
                });
                contents.add(
                    index.map(|path| path.to_string()).unwrap_or_default(),
                    Some(plain_title(label)),
                    indent,
                );
            }

            let item_indent = indent + usize::from(label.is_some());
            items.iter().for_each(|item| add(contents, item, None, item_indent, style));
        }
        Value::Object(labeled) => {
            labeled.iter().for_each(|(label, value)| add(contents, value, Some(label), indent, style))
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::adapters::shared::settings;

    fn navigation(text: &str) -> Contents {
        let config = Value::Object(settings::parse(Path::new("mkdocs.yml"), text).unwrap());
        read(&config["nav"], &config, Style::default())
    }

    #[test]
    fn the_navigation_is_read_next_to_python_tags() {
        let text = "site_name: x\nnav:\n  - index.md\n  - Guide:\n    - Second: guide/b.md\n    - guide/a.md\n\
                    markdown_extensions:\n  - toc:\n      slugify: !!python/object/apply:x {}\n";
        let mut expected = Contents::whole();
        for (path, label, indent) in [
            ("index.md", None, 0),
            ("", Some("Guide"), 0),
            ("guide/b.md", Some("Second"), 1),
            ("guide/a.md", None, 1),
        ] {
            expected.add(path.to_owned(), label.map(str::to_owned), indent);
        }
        assert_eq!(navigation(text), expected);
        assert_eq!(navigation("site_name: x\n"), Contents::whole());
    }
}
