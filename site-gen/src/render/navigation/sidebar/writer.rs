//! Joins the prepared entries of a tree into the sidebar of one page.

use super::tree::{Link, Node};
use crate::base::web::html::escaped;
use crate::render::navigation::ranges;

/// The maximum number of entries in a sidebar or group that is written in full. In a larger one, the groups away from
/// the current page are only links, and a list with more entries than this is divided into [`ranges`].
pub(in crate::render) const COMPLETE_MAX: usize = 300;

pub(super) struct Writer<'a> {
    pub(super) html: String,
    /// The current page's encoded path from the site's root.
    pub(super) from: &'a str,
    pub(super) folds: bool,
    /// The translation of "All {count} pages".
    pub(super) all_pages: &'a str,
}

impl Writer<'_> {
    /// Writes the items of a list. `path` has the positions that lead to the current page, if it is among `nodes` or
    /// below them. `parent` is their group, or the home page.
    ///
    /// `is_complete` means that groups away from the current page are written with their children too.
    pub(super) fn items(&mut self, nodes: &[Node], path: &[usize], is_complete: bool, parent: &Node) {
        let write_item = |writer: &mut Self, position: usize| {
            let below = match path {
                [next, below @ ..] if *next == position => Some(below),
                _ => None,
            };
            writer.item(&nodes[position], below, is_complete);
        };

        if nodes.len() <= COMPLETE_MAX {
            for position in 0..nodes.len() {
                write_item(self, position);
            }
            return;
        }

        for row in ranges::rows(nodes.len(), path.first().copied().unwrap_or(0)) {
            match &nodes[row.clone()] {
                range @ [first, .., last] if let Some(link) = range.iter().find_map(Node::first_page) => {
                    let label = ranges::label(&escaped(&first.name), &escaped(&last.name));
                    self.link_item("<li class=\"range\">", link, &label);
                }
                // No page would show a range that has only other links, so it is written in full.
                _ => {
                    for position in row {
                        write_item(self, position);
                    }
                }
            }
        }

        if parent.has_listing
            && let Some(index) = &parent.link
        {
            let label = escaped(&self.all_pages.replace("{count}", &nodes.len().to_string()));
            self.link_item("<li>", index, &label);
        }
    }

    /// Writes an entry. `path` is `Some` if the entry is or contains the current page.
    ///
    /// Unless `is_complete` is set, any other group is reduced to a link, if it has a page to link to.
    fn item(&mut self, node: &Node, path: Option<&[usize]>, is_complete: bool) {
        if node.children.is_empty() {
            self.html.push_str("<li>");
            self.label(node, "<span>");
            self.html.push_str("</li>");
        } else if is_complete || path.is_some() || node.first_page().is_none() {
            self.group(node, path);
        } else {
            self.shortcut(node, "elsewhere");
        }
    }

    fn link_item(&mut self, start_tag: &str, link: &Link, label: &str) {
        self.push(&[start_tag, "<a"]);
        self.href(link);
        self.push(&[">", label, "</a></li>"]);
    }

    /// Writes a group. `path` is `Some` if the group is or contains the current page.
    fn group(&mut self, node: &Node, path: Option<&[usize]>) {
        if !self.folds {
            return self.fixed_group(node, path.unwrap_or_default());
        }

        self.html.push_str("<li class=\"group\">");
        // A link can't be inside `<summary>`, which is a button. It goes before it, and the button is only an arrow.
        if node.link.is_some() {
            self.label(node, "");
        }

        let state = match (path, node.is_open) {
            (Some(_), _) => " data-current open",
            (None, Some(true)) => " open",
            (None, _) => "",
        };
        self.push(&["<details data-group=\"", &node.id, "\"", state, "><summary"]);
        match node.link {
            Some(_) => self.push(&[" aria-label=\"", &escaped(&node.name), "\">"]),
            None => self.push(&[">", &node.label]),
        }
        self.html.push_str("</summary>");

        self.children(node, path.unwrap_or_default());
        self.html.push_str("</details></li>");
    }

    /// Writes a group that can't be collapsed.
    pub(super) fn fixed_group(&mut self, node: &Node, path: &[usize]) {
        self.html.push_str("<li class=\"group\">");
        self.label(node, "<span class=\"group-title\">");
        self.children(node, path);
        self.html.push_str("</li>");
    }

    fn children(&mut self, node: &Node, path: &[usize]) {
        self.html.push_str("<ul>");
        self.items(&node.children, path, node.size <= COMPLETE_MAX, node);
        self.html.push_str("</ul>");
    }

    /// Writes an entry without its children, as a link to its first page.
    pub(super) fn shortcut(&mut self, node: &Node, class: &str) {
        let start_tag = format!("<li class=\"{class}\">");
        if node.page.is_none()
            && !node.children.is_empty()
            && let Some(link) = node.first_link()
        {
            return self.link_item(&start_tag, link, &node.label);
        }

        self.html.push_str(&start_tag);
        self.label(node, "<span>");
        self.html.push_str("</li>");
    }

    /// Writes an entry's label as a link, or else in the `<span>` that `start_tag` opens.
    fn label(&mut self, node: &Node, start_tag: &str) {
        let Some(link) = &node.link else { return self.push(&[start_tag, &node.label, "</span>"]) };

        self.html.push_str("<a");
        self.href(link);
        if link.path == self.from && link.suffix.is_empty() {
            self.html.push_str(" aria-current=\"page\"");
        }
        self.push(&[&link.attributes, ">", &node.label, "</a>"]);
    }

    fn href(&mut self, link: &Link) {
        self.html.push_str(" href=\"");
        push_url(&mut self.html, self.from, link);
        self.html.push('"');
    }

    fn push(&mut self, parts: &[&str]) {
        self.html.extend(parts.iter().copied());
    }
}

/// Appends the HTML-escaped URL of `link`, relative to the encoded path `from`.
pub(super) fn push_url(html: &mut String, from: &str, Link { path, suffix, .. }: &Link) {
    if !path.is_empty() {
        // `shared` is the length of the folders that both paths start with.
        let same = from.bytes().zip(path.bytes()).take_while(|(from, to)| from == to).count();
        let shared = from.as_bytes()[..same].iter().rposition(|byte| *byte == b'/').map_or(0, |at| at + 1);

        for _ in from[shared..].matches('/') {
            html.push_str("../");
        }
        // A colon in the first segment would be parsed as a scheme.
        if path[shared..].contains(':') && !from[shared..].contains('/') {
            html.push_str("./");
        }
        html.push_str(&path[shared..]);
    }
    html.push_str(suffix);
}
