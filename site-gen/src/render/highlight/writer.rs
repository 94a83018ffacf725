//! Writes tokens as HTML, and divides the result into lines.

use std::ops::Range;

use super::scanner::Class;
use crate::base::web::html::{escaped_text, push_escaped};

/// Code as escaped HTML, with tokens in spans such as `<span class="k">`.
#[derive(Default)]
pub(super) struct Highlighted {
    pub(super) html: String,
    /// The class of each span that has a line break, and the range of its contents in `html`, in order.
    multiline_spans: Vec<(char, Range<usize>)>,
}

impl Highlighted {
    /// Code without tokens.
    pub(super) fn plain(code: &str) -> Self {
        Self::from_lines(escaped_text(code))
    }

    /// Takes HTML in which every element ends on the line on which it starts.
    pub(super) fn from_lines(html: String) -> Self {
        Self { html, multiline_spans: Vec::new() }
    }

    /// The lines, without their breaks. A multiline token is closed and reopened on each, so that elements nest properly.
    pub(super) fn lines(&self) -> Vec<String> {
        let class_at = |offset: usize| {
            let next = self.multiline_spans.partition_point(|(_, contents)| contents.end < offset);
            self.multiline_spans.get(next).filter(|(_, contents)| contents.start <= offset).map(|span| span.0)
        };

        let mut start = 0;
        let lines = self.html.split_inclusive('\n').zip(self.html.lines()).map(|(whole, line)| {
            let opening = class_at(start).map_or_default(|class| format!("<span class=\"{class}\">"));
            let closing = if class_at(start + line.len()).is_some() { "</span>" } else { "" };
            start += whole.len();
            [&opening, line, closing].concat()
        });
        lines.collect()
    }
}

/// Adjacent tokens of the same class share a span.
pub(super) struct Writer {
    code: Highlighted,
    open: Class,
    /// The offset of the open span's contents.
    start: usize,
}

impl Writer {
    pub(super) fn new(code: &str) -> Self {
        Self { code: Highlighted::from_lines(String::with_capacity(3 * code.len())), open: None, start: 0 }
    }

    pub(super) fn write(&mut self, text: &str, class: Class) {
        if text.is_empty() {
            return;
        }
        // Whitespace has no color, so it stays in the open span.
        if class != self.open && !text.trim_start().is_empty() {
            self.close();
            let html = &mut self.code.html;
            if let Some(class) = class {
                html.push_str("<span class=\"");
                html.push(class);
                html.push_str("\">");
            }
            (self.open, self.start) = (class, html.len());
        }
        push_escaped(text, &mut self.code.html);
    }

    fn close(&mut self) {
        let Some(class) = self.open.take() else { return };
        let Highlighted { html, multiline_spans } = &mut self.code;
        // Move trailing whitespace outside, so that the span ends with its token.
        let end = html.trim_end().len();
        if html.as_bytes()[self.start..end].contains(&b'\n') {
            multiline_spans.push((class, self.start..end));
        }
        html.insert_str(end, "</span>");
    }

    pub(super) fn finish(mut self) -> Highlighted {
        self.close();
        self.code
    }
}
