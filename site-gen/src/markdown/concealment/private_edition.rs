//! Rewrites the private blocks of every syntax as `::: private`, which the parser labels, for `--with-private`.

use super::named_blocks::{NamedBlock, Syntax};
use super::{Page, SOLUTION};
use crate::markdown::components::key;
use crate::markdown::source::lines::{continued, last_line};
use crate::markdown::source::tags::Tag;

/// The tags around private text within a line.
const INLINE: (&str, &str) = ("<mark title=\"Private\">Private: ", "</mark>");

impl Page<'_> {
    /// Shows a block that `name` hides from the public, and that ends at the offset `end`.
    pub(super) fn reveal(&mut self, block: &NamedBlock<'_>, name: &str, end: usize) {
        let (text, opening) = (self.text, block.opening.clone());
        let (prefix, before) = last_line(&text[..opening.start]);
        let ends_line = text[end..].lines().next().is_none_or(|rest| rest.trim().is_empty());
        if !before.is_empty() || !ends_line || !text[opening.start..end].contains('\n') {
            return self.reveal_inline(block, end);
        }

        let written = &text[opening.clone()];
        let new_line = format!("\n{}", continued(prefix));
        let is_solution = key(name) == SOLUTION;
        let is_only_marker =
            block.name == name || block.syntax == Syntax::Division && block.classes.len() == 1;
        let [start, closer] = if !is_only_marker || written.contains('#') && !is_solution {
            // The block is also something else, such as a theorem or an element.
            [
                (opening.start..opening.start, format!("::: private{new_line}")),
                (end..end, format!("{new_line}{new_line}:::")),
            ]
        } else {
            let title = written.split_once(name).filter(|_| block.syntax == Syntax::Container);
            let title = title.and_then(|(_, rest)| rest.split('{').next()).unwrap_or_default();
            let header = if is_solution {
                format!("::: solution{title} {{.unreleased}}")
            } else {
                format!("::: private{title}")
            };
            // An indented or quoted body needs its container, and has no closer to replace.
            let inner = match written.as_bytes()[0] {
                b'!' | b'?' => Some("!!! note \"\""),
                b'>' => Some(">"),
                _ => None,
            };
            match inner {
                Some(inner) => [
                    (opening, format!("{header}{new_line}{inner}")),
                    (end..end, format!("{new_line}{new_line}:::")),
                ],
                None => [
                    (opening, header + &new_line),
                    (self.closer_start(block, end)..end, format!("{new_line}:::")),
                ],
            }
        };
        self.replaced.extend([start, closer]);
    }

    /// Shows an HTML element that a class hides from the public. `block` is its start tag.
    pub(super) fn reveal_element(&mut self, block: &NamedBlock<'_>) {
        let end =
            Tag::at(self.text, block.opening.start).and_then(|tag| self.element_end(tag.name, tag.range.end));
        self.reveal(block, "private", end.unwrap_or(block.opening.end));
    }

    fn reveal_inline(&mut self, block: &NamedBlock<'_>, end: usize) {
        let opening = block.opening.clone();
        let written = &self.text[opening.clone()];
        let body = match block.syntax {
            Syntax::HtmlClass => opening.start..end,
            Syntax::Attributes if let Some(length) = written.rfind("]{") => {
                opening.start + 1..opening.start + length
            }
            _ if end == opening.end => opening.clone(),
            _ => opening.end..self.closer_start(block, end),
        };
        self.replaced
            .extend([(opening.start..body.start, INLINE.0.to_owned()), (body.end..end, INLINE.1.to_owned())]);
    }

    /// Returns the offset of the line or tag that closes a block, or `end` if it has none.
    fn closer_start(&self, block: &NamedBlock<'_>, end: usize) -> usize {
        let body = &self.text[block.opening.end..end];
        let closer = match block.syntax {
            _ if body.starts_with('`') => None,
            Syntax::Component | Syntax::Loose => {
                ["</", "{{", "{%"].into_iter().filter_map(|start| body.rfind(start)).max()
            }
            _ => Some(body.trim_end_matches([':', '/', '`', '~']).len()),
        };
        closer.map_or(end, |offset| block.opening.end + offset)
    }
}
