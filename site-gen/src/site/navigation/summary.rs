//! A navigation that is written as a page with a list of links, such as `SUMMARY.md`.

use pulldown_cmark::{Event, Tag, TagEnd};

use super::{Contents, Entry, Role};
use crate::base::files::path::normal;
use crate::base::web::url::{decoded, is_address};
use crate::markdown::{Document, Link, Piece};

impl Contents {
    /// Parses a `SUMMARY.md` into a navigation. Returns `None` for any other page, or if the summary has no links to
    /// pages.
    #[must_use]
    pub(crate) fn of_summary(document: &Document) -> Option<Self> {
        Self::of_list(Some(document).filter(|document| document.path.name() == "SUMMARY.md")?)
    }

    /// Builds a navigation from the links, headings and plain list items of a page. Returns `None` if the page has no
    /// links to pages.
    pub(super) fn of_list(document: &Document) -> Option<Self> {
        let folder = document.path.folder();
        Self::of_links(document, folder.is_empty(), |path| normal(folder, path))
    }

    /// Like [`Contents::of_list`], but `find` returns the path that a link refers to.
    pub(super) fn of_links(
        document: &Document,
        is_whole: bool,
        find: impl Fn(&str) -> String,
    ) -> Option<Self> {
        let mut contents = Self { is_whole, ..Self::default() };
        contents.add_list(document, |_, path| find(path));
        (!contents.places.is_empty())
            .then(|| contents.written_in(document.path.to_string(), document.text.to_string()))
    }

    /// Adds the links, headings and plain list items of a page. `find` returns the path that a link refers to.
    pub(super) fn add_list(&mut self, document: &Document, mut find: impl FnMut(&Link, &str) -> String) {
        let mut open: Option<(usize, String)> = None;
        let mut lists = 0usize;
        let mut is_below_list = false;
        self.has_bare_names = true;

        let pieces = with_first_part(document);
        for (place, piece) in pieces.iter().enumerate() {
            match (piece, &mut open) {
                (Piece::Markdown(Event::Start(Tag::Item)), _) => {
                    if let Some(name) = group_label(&pieces[place + 1..]) {
                        self.add(String::new(), Some(name), lists.saturating_sub(1));
                    }
                }
                (Piece::Markdown(Event::Start(Tag::List(_))), _) => {
                    lists += 1;
                    is_below_list = false;
                }
                (Piece::Markdown(Event::End(TagEnd::List(_))), _) => {
                    lists = lists.saturating_sub(1);
                    is_below_list = lists == 0;
                }
                (Piece::HeadingStart(part), _) => {
                    let name = Some(document.headings[*part].text.clone());
                    self.entries.push(Entry { name, role: Role::Part, ..Entry::default() });
                    is_below_list = false;
                }
                (Piece::LinkStart(link), _) => open = Some((*link, String::new())),
                (Piece::LinkEnd, Some((link, name))) => {
                    let path = document.links[*link].destination.split('#').next().unwrap_or_default();
                    let is_path = !path.is_empty() && !is_address(path);
                    let path = match path {
                        "" => String::new(),
                        path if is_address(path) => document.links[*link].destination.clone(),
                        path => find(&document.links[*link], &decoded(path).replace('\\', "/")),
                    };
                    let path = match document.links[*link].destination.split_once('#') {
                        Some((_, part)) if self.has(&path) => format!("{path}#{}", decoded(part)),
                        _ => path,
                    };

                    let count = self.entries.len();
                    self.add(path, Some(std::mem::take(name)), lists.saturating_sub(1));
                    if let Some(entry) = self.entries.get_mut(count) {
                        entry.role = if is_below_list { Role::Suffix } else { Role::Chapter };
                        entry.destination = is_path.then(|| document.links[*link].destination.clone());
                    }
                    open = None;
                }
                (piece, Some((_, name))) => name.extend(label_text(piece)),
                _ => {}
            }
        }
    }
}

/// Returns what a piece adds to a label. As in a heading, a formula is represented by its source.
fn label_text(piece: &Piece) -> Option<&str> {
    match piece {
        Piece::Markdown(Event::Text(text) | Event::Code(text)) => Some(text),
        Piece::Markdown(Event::SoftBreak) => Some(" "),
        Piece::Math { tex, .. } => Some(tex),
        _ => None,
    }
}

/// Returns the label of a list item that has only text above a nested list. `item` starts with the item's content.
fn group_label(item: &[Piece]) -> Option<String> {
    let mut label = String::new();
    for piece in item {
        match piece {
            Piece::Markdown(Event::Start(Tag::List(_))) if !label.is_empty() => return Some(label),
            Piece::Markdown(
                Event::Start(Tag::Paragraph | Tag::Strong | Tag::Emphasis)
                | Event::End(TagEnd::Paragraph | TagEnd::Strong | TagEnd::Emphasis),
            ) => {}
            _ => label.push_str(label_text(piece)?),
        }
    }
    None
}

/// Returns the body of a summary. A heading that was parsed as the title is put back if it follows a link to a page.
fn with_first_part(document: &Document) -> Vec<Piece> {
    let mut pieces = document.pieces();
    let title = document.headings.iter().position(|heading| heading.id == document.title_id);
    let Some(title) = title.filter(|title| !pieces.contains(&Piece::HeadingStart(*title))) else {
        return pieces;
    };

    let is_above = |link: &Link| link.span.start < document.headings[title].span.start;
    let is_page = |link: &Link| !link.is_image && !is_address(&link.destination);
    let last = pieces
        .iter()
        .rposition(|piece| matches!(piece, Piece::LinkStart(link) if is_above(&document.links[*link])));
    let Some(last) = last.filter(|_| document.links.iter().any(|link| is_above(link) && is_page(link)))
    else {
        return pieces;
    };

    let next = (last + 1..pieces.len()).find(|place| {
        matches!(
            pieces[*place],
            Piece::LinkStart(_) | Piece::HeadingStart(_) | Piece::Markdown(Event::Start(Tag::List(_)))
        )
    });
    pieces.insert(next.unwrap_or(pieces.len()), Piece::HeadingStart(title));
    pieces
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::files::path::SourcePath;
    use crate::markdown::{ParseOptions, parse};

    #[test]
    fn a_summary_says_order_and_names() {
        let text =
            "# Summary\n\n[Preface](README.md)\n\n- [One `x`](b/one.md)\n  - [Deep](./a.md)\n- [Draft]()\n";
        let document = parse(&SourcePath::new("SUMMARY.md"), text, ParseOptions::default());
        let contents = Contents::of_summary(&document).unwrap();
        assert_eq!(
            (contents.place("README.md"), contents.place("a.md"), contents.place("b")),
            (Some(0), Some(2), Some(1))
        );
        assert_eq!(contents.name("b/one.md"), Some("One x"));
        assert_eq!(contents.place("c.md"), None);
        let indents: Vec<_> =
            contents.entries.iter().map(|entry| (entry.path.as_str(), entry.indent)).collect();
        assert_eq!(indents, [("README.md", 0), ("b/one.md", 0), ("a.md", 1), ("", 0)]);
    }
}
