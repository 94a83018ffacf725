//! Joins the prepared entries of a tree into the sidebar of one page.

use super::tree::{Link, Node};
use crate::render::text::escaped;

/// The maximum number of entries in a sidebar or group that is written in full. In a larger one, the groups away from
/// the current page are only links. Otherwise the site's total size would grow quadratically.
pub(super) const COMPLETE_MAX: usize = 300;

/// The number of entries shown of a single list that is longer than [`COMPLETE_MAX`].
const WINDOW: usize = 100;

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
    /// below them. `index` links to the page that lists all of `nodes`.
    pub(super) fn items(&mut self, nodes: &[Node], path: &[usize], is_complete: bool, index: Option<&Link>) {
        let index = index.filter(|_| nodes.len() > COMPLETE_MAX);
        let (first, count) = match index {
            Some(_) => (path.first().map_or(0, |current| current / WINDOW * WINDOW), WINDOW),
            None => (0, nodes.len()),
        };
        for (position, node) in nodes.iter().enumerate().skip(first).take(count) {
            let below = path.split_first().filter(|(next, _)| **next == position).map(|(_, below)| below);
            if node.children.is_empty() {
                self.html.push_str("<li>");
                self.label(node, "<span>");
                self.html.push_str("</li>");
            } else if is_complete || below.is_some() {
                self.group(node, below);
            } else {
                self.shortcut(node, "elsewhere");
            }
        }
        if let Some(index) = index {
            self.html.push_str("<li><a");
            self.href(index);
            let text = escaped(&self.all_pages.replace("{count}", &nodes.len().to_string()));
            self.push(&[">", &text, "</a></li>"]);
        }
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
        self.items(&node.children, path, node.size <= COMPLETE_MAX, node.link.as_ref());
        self.html.push_str("</ul>");
    }

    /// Writes an entry without its children, as a link to its first page.
    pub(super) fn shortcut(&mut self, node: &Node, class: &str) {
        self.push(&["<li class=\"", class, "\">"]);
        match node.first_link().filter(|_| node.link.is_none()) {
            Some(link) => {
                self.html.push_str("<a");
                self.href(link);
                self.push(&[">", &node.label, "</a>"]);
            }
            None => self.label(node, "<span>"),
        }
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
        let same = from.bytes().zip(path.bytes()).take_while(|(from, to)| from == to).count();
        let shared = from.as_bytes()[..same].iter().rposition(|byte| *byte == b'/').map_or(0, |at| at + 1);
        html.extend(from[shared..].matches('/').map(|_| "../"));
        // A colon in the first segment would be parsed as a scheme.
        if path[shared..].contains(':') && !from[shared..].contains('/') {
            html.push_str("./");
        }
        html.push_str(&path[shared..]);
    }
    html.push_str(suffix);
}
