//! The links from an index page to the pages below it, which suggest a reading order.

use std::cmp::Reverse;

use foldhash::{HashMap, HashSet};

use crate::base::files::path::{SourcePath, linked_path};
use crate::base::web::url::is_address;
use crate::markdown::{Kind, Node};
use crate::site::languages::Placed;
use crate::site::{Site, join, links};

/// The links to the files in and below one folder, in the order in which they are written.
#[derive(Debug, Default)]
pub(in crate::site) struct IndexLinks(Vec<IndexLink>);

#[derive(Debug)]
struct IndexLink {
    /// The target, relative to the folder.
    path: String,
    /// The number of the list or table that the link is an entry of, or `None` for a link in a sentence.
    list: Option<usize>,
}

/// The position of the link to each of a folder's pages and subfolders.
#[derive(Debug, Default)]
pub(super) struct Positions<'a> {
    pub(super) in_list: HashMap<&'a str, usize>,
    pub(super) anywhere: HashMap<&'a str, usize>,
}

impl IndexLinks {
    /// Reads the links of the index page of `folder`.
    pub(in crate::site) fn of(site: &Site, index: &Placed, folder: &str) -> Self {
        let entries = std::cell::LazyCell::new(|| entries(&index.document.body()));
        let links = index.document.links.iter().enumerate().filter(|(_, link)| {
            // Other generators may resolve `/` and `../` against URLs instead of files.
            let is_path = !site.settings.is_migrated || links::first_segment(&link.destination).is_some();
            is_path && !link.is_image && !is_address(&link.destination)
        });

        let prefix = join(folder, "");
        let links = links.filter_map(|(number, link)| {
            let written = link.destination.split(['#', '?']).next()?.replace('\\', "/");
            let base = match written.strip_prefix('/') {
                // On a translated page, a link to an original leads to its translation.
                Some(path) if site.home(path).is_empty() => site.home(folder),
                Some(_) => "",
                None => index.place.folder(),
            };
            let path = linked_path(base, &written).strip_prefix(&prefix)?.to_owned();
            Some(IndexLink { path, list: entries.get(&number).copied() })
        });
        Self(links.collect())
    }

    /// Returns the links into the subfolder `name`.
    fn below(&self, name: &str) -> Self {
        let inside = self.0.iter().filter_map(|link| {
            let path = link.path.strip_prefix(name)?.strip_prefix('/')?.to_owned();
            Some(IndexLink { path, list: link.list })
        });
        Self(inside.collect())
    }

    /// Whether the links name fewer than half of the `count` pages in the subfolder `name`, and not the folder itself.
    pub(super) fn samples(&self, name: &str, count: usize) -> bool {
        let Self(inside) = self.below(name);
        let is_index =
            |path: &str| path.is_empty() || !path.contains('/') && SourcePath::new(path).is_index();
        let names_folder = inside.iter().any(|link| is_index(&link.path))
            || self.0.iter().any(|link| link.path.trim_end_matches(".md") == name);
        !names_folder && HashSet::from_iter(inside.iter().map(|link| &link.path)).len() * 2 < count
    }

    /// Returns the list that orders the subfolder `name`, which has no index page of its own.
    pub(in crate::site) fn inherited_by(&self, name: &str) -> Self {
        let Self(mut links) = self.below(name);
        links.retain(|link| link.list.is_some());
        let has_several = links.iter().any(|link| link.path != links[0].path);
        if has_several { Self(links) } else { Self::default() }
    }

    /// Finds the links to a folder's `count` pages and subfolders. `child` converts the first segment of a link to
    /// their name.
    pub(super) fn positions<'a>(
        &self,
        count: usize,
        child: impl Fn(&str) -> Option<&'a str>,
    ) -> Positions<'a> {
        let mut positions = Positions::default();
        let mut lists = HashMap::<usize, HashSet<&str>>::default();
        let mut entries = Vec::new();
        for (position, link) in self.0.iter().enumerate() {
            let Some(name) = link.path.split('/').next().and_then(&child) else { continue };
            positions.anywhere.entry(name).or_insert(position);
            if let Some(list) = link.list {
                lists.entry(list).or_default().insert(name);
                entries.push((list, name, position));
            }
        }

        // A table of contents may consist of several lists. A page belongs to the longest one that names it.
        entries.sort_by_key(|(list, ..)| Reverse(lists[list].len()));
        for (_, name, position) in entries {
            positions.in_list.entry(name).or_insert(position);
        }
        if positions.in_list.len() * 2 <= count {
            positions.in_list.clear();
        } else if lists.values().all(|names| names.len() * 2 <= count) {
            // Short lists may be news, so they take precedence over sentences, but not over numbered names.
            positions.anywhere.values_mut().for_each(|position| *position += self.0.len());
            positions.anywhere.extend(positions.in_list.drain());
        }
        positions
    }
}

/// Maps the index of each link in a list or table to the number of that list, counted from 1. Links that are in a
/// heading, or that no words precede in their block, form list 0.
fn entries(body: &[Node]) -> HashMap<usize, usize> {
    let mut finder = EntryFinder::default();
    finder.search(body, None);
    finder.entries
}

#[derive(Default)]
struct EntryFinder {
    entries: HashMap<usize, usize>,
    list_count: usize,
    /// Whether the current line has had words outside links.
    follows_words: bool,
}

impl EntryFinder {
    /// `list` is the number of the list that the links among `nodes` are entries of, if they are.
    fn search(&mut self, nodes: &[Node], list: Option<usize>) {
        for node in nodes {
            let mut inner_list = list;
            match &node.kind {
                Kind::List(_) | Kind::Table(_) if list.is_none() => {
                    self.list_count += 1;
                    inner_list = Some(self.list_count);
                }
                Kind::Heading(_) => inner_list = list.or(Some(0)),
                Kind::Paragraph | Kind::Term | Kind::HardBreak => self.follows_words = false,
                Kind::Element(element) if matches!(element.name.as_str(), "li" | "td" | "br") => {
                    self.follows_words = false
                }
                Kind::Text(text) => self.follows_words |= text.contains(char::is_alphabetic),
                Kind::Link { index, .. } => {
                    if let Some(list) = list.or((!self.follows_words).then_some(0)) {
                        self.entries.insert(*index, list);
                    }
                    continue;
                }
                _ => {}
            }
            self.search(&node.children, inner_list);
        }
    }
}
