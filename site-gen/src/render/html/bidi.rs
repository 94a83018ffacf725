//! Keeps the direction of code in right-to-left text that is shown without markup, such as a heading in the outline.
//! Otherwise `--force` would appear as `force--`.

use std::borrow::Cow;

use crate::base::locale::language;
use crate::markdown::{Kind, Node, descendants};
use crate::site::Page;

/// Surrounds each code span of `nodes` in their plain `text` with Unicode's left-to-right isolate characters.
pub(crate) fn isolate_code(text: &str, nodes: &[Node]) -> String {
    let (mut isolated, mut rest) = (String::new(), text);
    for node in descendants(nodes) {
        if let Kind::Code(code) = &node.kind
            && let Some((before, after)) = rest.split_once(&**code)
        {
            isolated.extend([before, "\u{2066}", code, "\u{2069}"]);
            rest = after;
        }
    }
    isolated + rest
}

/// Prepares the title or label of `page` for a link to it.
pub(crate) fn page_name<'a>(page: &Page, name: &'a str) -> Cow<'a, str> {
    match page.document.as_ref().filter(|_| language::direction(&page.language).is_some()) {
        Some(document) => isolate_code(name, &document.title_nodes).into(),
        None => name.into(),
    }
}
