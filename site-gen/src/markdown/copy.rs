//! Finds the edits that turn a page's source into its Markdown copy: includes are expanded, and hidden text is removed.

use std::cell::LazyCell;
use std::ops::Range;

use foldhash::HashSet;

use super::hidden::{unused_definitions, used_labels};
use super::prepare::{Prepared, continued, prefix_length};

/// A byte range of a text, and its replacement.
pub(crate) type Edit = (Range<usize>, String);

/// An include directive that was expanded.
#[derive(Debug, Clone)]
pub(super) struct Inclusion {
    pub(super) span: Range<usize>,
    /// The included source, without the text that it hides by itself.
    pub(super) text: String,
    pub(super) is_code: bool,
}

/// The values of the [`Document`](super::Document) fields with the same names.
pub(super) struct CopyEdits {
    pub(super) hidden: Vec<Edit>,
    pub(super) comments: Vec<Range<usize>>,
    pub(super) inclusions: Vec<Edit>,
}

/// Applies `edits` to the part of `source` from offset `start`, and removes trailing whitespace. An edit that starts
/// inside an earlier one only removes its range.
pub(crate) fn edited<'a>(source: &str, start: usize, edits: impl IntoIterator<Item = &'a Edit>) -> String {
    let mut edits = Vec::from_iter(edits);
    edits.sort_by_key(|(span, _)| span.start);
    let (mut text, mut at) = (String::with_capacity(source.len() + source.len() / 16), start);
    for (span, to) in edits {
        if span.start >= at {
            text.push_str(&source[at..span.start]);
            text.push_str(to);
        }
        at = at.max(span.end);
    }
    text + source[at..].trim_end()
}

fn removal(range: Range<usize>) -> Edit {
    (range, String::new())
}

impl Prepared<'_> {
    /// Returns the copy of an included file. Its footnotes and link definitions remain, because the page may use them.
    pub(super) fn included_copy(&self) -> String {
        let mut edits = Vec::from_iter(self.html_comments().into_iter().map(removal));
        edits.extend(self.hidden.iter().cloned().chain(self.parameters(0)));
        edits.extend(self.inclusions.iter().map(|inclusion| self.expansion(inclusion, &inclusion.text)));
        edited(self.source, 0, &edits)
    }

    /// Returns the edits for a page whose Markdown starts at `start`. `uncited` and `labels` are the source ranges and
    /// the lowercase labels of its omitted footnotes.
    pub(super) fn copy_edits(
        &self,
        start: usize,
        uncited: &[Range<usize>],
        labels: &HashSet<String>,
    ) -> CopyEdits {
        let footnotes = Vec::from_iter(uncited.iter().map(|range| removal(self.own_footnote(range.clone()))));
        let texts = self.inclusions.iter().map(|inclusion| match inclusion.is_code || labels.is_empty() {
            true => inclusion.text.clone(),
            false => without_footnotes(&inclusion.text, labels),
        });
        let texts = Vec::from_iter(self.inclusions.iter().zip(texts));
        let used = LazyCell::new(|| {
            let expansions =
                Vec::from_iter(texts.iter().map(|(inclusion, text)| self.expansion(inclusion, text)));
            used_labels(&edited(self.source, start, footnotes.iter().chain(&expansions)))
        });
        let is_used = |label: &str| used.contains(label);
        let inclusions = texts.iter().map(|(inclusion, text)| {
            let unused = if inclusion.is_code { Vec::new() } else { unused_definitions(text, 0, is_used) };
            self.expansion(inclusion, &edited(text, 0, &Vec::from_iter(unused.into_iter().map(removal))))
        });
        CopyEdits {
            inclusions: inclusions.collect(),
            comments: [unused_definitions(self.source, start, is_used), self.html_comments()].concat(),
            hidden: self.hidden.iter().chain(&footnotes).cloned().collect(),
        }
    }

    /// Returns the edit that replaces a directive with `text`, inside the directive's lists and quotes.
    fn expansion(&self, inclusion: &Inclusion, text: &str) -> Edit {
        let indentation = continued(self.line_prefix(inclusion.span.start));
        (inclusion.span.clone(), text.trim_end().replace('\n', &format!("\n{indentation}")))
    }

    /// Returns the indentation and the list and quote markers of the source line that contains offset `at`.
    pub(super) fn line_prefix(&self, at: usize) -> &str {
        let line = &self.source[self.source[..at].rfind('\n').map_or(0, |end| end + 1)..at];
        &line[..prefix_length(line)]
    }

    /// Corrects the source range of a footnote, because included text maps to the position before its directive. The
    /// result excludes the directive that the footnote comes from, and covers the directive that it ends with.
    fn own_footnote(&self, Range { mut start, mut end }: Range<usize>) -> Range<usize> {
        let next = |at| {
            self.inclusions.get(self.inclusions.partition_point(|it| it.span.start < at)).map(|it| &it.span)
        };
        if let Some(origin) = next(start).filter(|span| !self.source[start..span.start].contains("[^")) {
            (start, end) = (origin.end, end.max(origin.end));
        }
        let is_inside = |span: &&Range<usize>| {
            let starts_block =
                ["\n\n", "\n\r\n"].iter().any(|blank| self.source[..span.start].ends_with(blank));
            !starts_block && !self.source[end..span.start].contains('\n')
        };
        let range = start..next(end).filter(is_inside).map_or(end, |span| span.end);
        if self.source[range.clone()].trim().is_empty() { start..start } else { range }
    }
}

/// Removes the footnotes with these lowercase labels. It reads lines, because a Markdown parser would take a footnote
/// in an indented container for code.
fn without_footnotes(text: &str, labels: &HashSet<String>) -> String {
    // The length of the prefix of the footnote that is being removed.
    let (mut open, mut follows_blank) = (None, false);
    let kept = text.split_inclusive('\n').filter(|line| {
        let (prefix, content) = line.split_at(prefix_length(line));
        if let Some((label, _)) = content.strip_prefix("[^").and_then(|rest| rest.split_once("]:")) {
            open = labels.contains(&label.to_lowercase()).then_some(prefix.len());
        } else if follows_blank && !content.trim().is_empty() {
            open =
                open.filter(|length| prefix.get(*length..).is_some_and(|more| more.starts_with([' ', '\t'])));
        }
        follows_blank = content.trim().is_empty();
        open.is_none()
    });
    kept.collect()
}
