//! The links from an index page to the pages below it, which suggest a reading order.

use foldhash::{HashMap, HashSet};
use pulldown_cmark::{Event, Tag, TagEnd};

use crate::base::path::linked_path;
use crate::markdown::Piece;
use crate::site::languages::Placed;
use crate::site::links;

/// The links to the files in and below one folder, in the order in which they are written.
#[derive(Debug, Default)]
pub(in crate::site) struct IndexLinks(Vec<IndexLink>);

#[derive(Debug)]
struct IndexLink {
    /// The target, relative to the folder.
    path: String,
    /// Whether the link is an entry of a list or table, rather than a part of a sentence.
    is_entry: bool,
}

/// The position of the first link to each of a folder's pages and subfolders.
#[derive(Debug, Default)]
pub(super) struct Positions<'a> {
    pub(super) in_list: HashMap<&'a str, usize>,
    pub(super) anywhere: HashMap<&'a str, usize>,
}

impl IndexLinks {
    /// Reads the links of the index page of `folder`.
    pub(in crate::site) fn of(index: &Placed, folder: &str) -> Self {
        let entries = std::cell::LazyCell::new(|| entries(&index.document.pieces()));
        let links = index.document.links.iter().enumerate();
        let relative =
            links.filter(|(_, link)| !link.is_image && links::first_segment(&link.destination).is_some());
        let links = relative.map(|(number, link)| IndexLink {
            path: linked_path("", link.destination.split(['#', '?']).next().unwrap_or_default()),
            is_entry: entries.contains(&number),
        });
        let links = Self(links.collect());

        // The index of `guide/` may be the file `guide.md` next to it.
        if index.place.folder() == folder { links } else { links.below(index.place.stem()) }
    }

    /// Returns the links into the subfolder `name`.
    fn below(&self, name: &str) -> Self {
        let inside = self.0.iter().filter_map(|link| {
            let path = link.path.strip_prefix(name)?.strip_prefix('/')?.to_owned();
            Some(IndexLink { path, is_entry: link.is_entry })
        });
        Self(inside.collect())
    }

    /// Returns the list that orders the subfolder `name`, which has no index page of its own.
    pub(in crate::site) fn inherited_by(&self, name: &str) -> Self {
        let Self(mut links) = self.below(name);
        links.retain(|link| link.is_entry);
        let has_several = links.iter().any(|link| link.path != links[0].path);
        if has_several { Self(links) } else { Self::default() }
    }

    /// Finds the links to a folder's pages and subfolders. `child` converts the first segment of a link to their name.
    pub(super) fn positions<'a>(&self, child: impl Fn(&str) -> Option<&'a str>) -> Positions<'a> {
        let mut positions = Positions::default();
        for (position, link) in self.0.iter().enumerate() {
            let Some(name) = link.path.split('/').next().and_then(&child) else { continue };
            positions.anywhere.entry(name).or_insert(position);
            if link.is_entry {
                positions.in_list.entry(name).or_insert(position);
            }
        }

        // A list that names only one of them says nothing about their order.
        if positions.in_list.len() < 2 {
            positions.in_list.clear();
        }
        positions
    }
}

/// Returns the indexes of the links that are in a list, a table or a heading, or that no words precede in their block.
fn entries(pieces: &[Piece]) -> HashSet<usize> {
    let mut entries = HashSet::default();
    let mut depth = 0usize;
    let mut is_linked = false;
    let mut follows_words = false;
    for piece in pieces {
        match piece {
            Piece::Markdown(Event::Start(Tag::Item | Tag::TableCell)) | Piece::HeadingStart(_) => depth += 1,
            Piece::Markdown(Event::End(TagEnd::Item | TagEnd::TableCell)) | Piece::HeadingEnd(_) => {
                depth = depth.saturating_sub(1);
            }
            Piece::Markdown(Event::Start(Tag::Paragraph | Tag::DefinitionListTitle) | Event::HardBreak) => {
                follows_words = false;
            }
            Piece::Html(html) if ["<li", "<td", "<br"].iter().any(|tag| html.contains(tag)) => {
                follows_words = false
            }
            Piece::Markdown(Event::Text(text)) => {
                follows_words |= !is_linked && text.contains(char::is_alphabetic)
            }
            Piece::LinkStart(link) => {
                is_linked = true;
                entries.extend((depth > 0 || !follows_words).then_some(*link));
            }
            Piece::LinkEnd => is_linked = false,
            _ => {}
        }
    }
    entries
}
