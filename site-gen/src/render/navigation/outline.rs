//! A page's table of contents: its headings as a tree.

use serde::{Deserialize, Serialize};

use crate::base::locale::language;
use crate::markdown::{Document, Kind, Node, descendants, unescaped};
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
    let is_rtl_aware = language::direction(language).is_some();
    let has_image_heading = document.headings.iter().any(|heading| heading.text.is_empty());
    let body = if is_rtl_aware || has_image_heading || document.has_html_headings {
        document.body()
    } else {
        Vec::new()
    };

    let entry = |level, text: &str, id: &str| Entry {
        level,
        text: text.to_owned(),
        id: id.to_owned(),
        children: Vec::new(),
    };
    // Each Markdown heading, and the HTML headings that follow it. The first element has those above all others.
    let mut entries = vec![Vec::new()];
    entries.extend(document.headings.iter().map(|it| vec![entry(it.level, &it.text, &it.id)]));
    let mut position = 0;
    for node in descendants(&body) {
        if let Kind::Heading(index) = node.kind {
            position = index + 1;
            let text = &mut entries[position][0].text;
            if text.is_empty() {
                *text = text_or_alternative(node);
            } else if is_rtl_aware {
                *text = bidi::isolate_code(text, &node.children);
            }
        } else if let Some((level, id)) = node.html_heading() {
            entries[position].push(entry(level, &text_or_alternative(node), &unescaped(id)));
        }
    }

    let mut top = Vec::new();
    for entry in entries.into_iter().flatten().filter(|it| it.id != document.title_id && !it.text.is_empty())
    {
        insert(&mut top, Entry { text: config.set(language, &entry.text), ..entry });
    }
    top
}

/// Returns a heading's text, or that of its images if it has no other.
fn text_or_alternative(heading: &Node) -> String {
    let (mut text, mut alternatives) = (String::new(), String::new());
    for node in heading.subtree() {
        match &node.kind {
            Kind::Image(image) => alternatives += &image.alternative,
            Kind::HtmlText(html) => text += &unescaped(html),
            _ => text += node.own_text(),
        }
    }
    let text = if text.trim().is_empty() { alternatives } else { text };
    Vec::from_iter(text.split_whitespace()).join(" ")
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
