//! A page's table of contents: its headings as a tree.

use serde::{Deserialize, Serialize};

use crate::base::locale::language;
use crate::markdown::{Document, Kind, descendants};
use crate::render::html::bidi;
use crate::site::config::Config;

/// A heading and its subheadings.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Entry {
    /// The level, from 1 to 6.
    pub(crate) level: u8,
    /// The heading's text.
    pub(crate) text: String,
    /// The heading's anchor.
    pub(crate) id: String,
    /// The subheadings.
    pub(crate) children: Vec<Entry>,
}

/// Returns a document's headings, except its title, nested by level.
#[must_use]
pub(crate) fn outline(document: &Document, config: &Config, language: &str) -> Vec<Entry> {
    let title = document.title_id.as_str();
    let mut top: Vec<Entry> = Vec::new();
    let mut texts: Vec<_> = document.headings.iter().map(|heading| heading.text.clone()).collect();
    let body = language::direction(language).map_or_default(|_| document.body());
    for node in descendants(&body) {
        if let Kind::Heading(index) = node.kind {
            texts[index] = bidi::isolate_code(&texts[index], &node.children);
        }
    }
    for (heading, text) in document.headings.iter().zip(texts).filter(|(heading, _)| heading.id != title) {
        let entry = Entry {
            level: heading.level,
            text: config.set(language, &text),
            id: heading.id.clone(),
            children: Vec::new(),
        };
        insert(&mut top, entry);
    }
    top
}

fn insert(entries: &mut Vec<Entry>, entry: Entry) {
    match entries.last_mut() {
        Some(last) if last.level < entry.level => insert(&mut last.children, entry),
        _ => entries.push(entry),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::files::path::SourcePath;
    use crate::markdown::{ParseOptions, parse};

    #[test]
    fn headings_nest_by_level_and_the_title_is_not_among_them() {
        let text = "# Title\n## A\n#### A deep\n### A less deep\n## B\n";
        let document = parse(&SourcePath::new("a.md"), text, ParseOptions::default());
        let outline = outline(&document, &Config::default(), "en");
        let names: Vec<_> = outline.iter().map(|entry| entry.text.as_str()).collect();
        assert_eq!(names, ["A", "B"]);
        let names: Vec<_> = outline[0].children.iter().map(|entry| entry.text.as_str()).collect();
        assert_eq!(names, ["A deep", "A less deep"]);
    }
}
