//! Records the references: links without text, and mentions such as `@fig-ring`.

use std::ops::Range;

use foldhash::HashMap;

use super::Walker;
use crate::markdown::{CaptionKind, Kind, Problem, Reference};

impl Walker<'_> {
    pub(super) fn reference(&mut self, link: usize, mention: Option<&str>, span: &Range<usize>) {
        let mention = mention.map(str::to_owned);
        self.body.references.push(Reference {
            link,
            mention,
            text: String::new(),
            heading: self.open_heading,
            span: span.clone(),
        });
    }

    /// Adds text, turning the mentions of this page's labels into references.
    pub(super) fn text_with_mentions(&mut self, text: &str, span: &Range<usize>) {
        let mut written = 0;
        let mut unsearched = span.clone();
        for (at, _) in text.match_indices('@') {
            let Some((range, label)) = mention(text, at, self.known_labels) else { continue };
            let mention = &text[range.clone()];
            let place = self.place_of_mention(mention, &unsearched);
            if place.len() == mention.len() {
                unsearched.start = place.end;
            }
            if self.is_verbatim() || self.written(&(0..place.start)).ends_with('\\') {
                continue;
            }

            self.body.has_mentions = true;
            if self.known_labels.binary_search(&label).is_err() {
                self.report_unknown_label(&label, place);
                continue;
            }

            self.with_abbreviations(&text[written..range.start]);
            let link = self.link(&format!("#{label}"), "", false, &place);
            self.reference(link, Some(mention), &place);
            self.tree.push(Kind::link(link));
            written = range.end;
        }
        self.with_abbreviations(&text[written..]);
    }

    /// Finds a mention in the source of the text at `span`, after the previous reference.
    fn place_of_mention(&self, mention: &str, span: &Range<usize>) -> Range<usize> {
        let previous = self.body.references.last().map(|reference| reference.span.end);
        let from = previous.filter(|end| span.contains(end)).unwrap_or(span.start);
        let found = self.written(&(from..span.end)).find(mention);
        found.map_or(span.clone(), |at| from + at..from + at + mention.len())
    }

    fn report_unknown_label(&mut self, label: &str, place: Range<usize>) {
        // Notes are printed without their hints, so the message says what to do.
        let message = format!(
            "`@{label}` is shown as text, because nothing on this page is numbered with that label; for another page, \
             write `[](page.md#{label})`"
        );
        self.body.problems.push(Problem::warning("link-syntax", place, message).note());
    }

    /// Gives the references within the page their English texts. A site later resolves all references.
    pub(super) fn resolve_own_references(&mut self) {
        // The first caption with a label wins.
        let captions = self.body.captions.iter().rev().map(|caption| (caption.id.as_str(), caption));
        let captions = HashMap::from_iter(captions);
        for reference in &mut self.body.references {
            let label = self.body.links[reference.link].destination.strip_prefix('#');
            if let Some(caption) = label.and_then(|label| captions.get(label)) {
                reference.text.clone_from(&caption.name);
            }
        }
    }
}

/// Reads the mention whose `@` is at offset `at`, and returns its range and its label. As in Quarto, it may be capitalized
/// or in brackets. `known_labels` is sorted.
fn mention(text: &str, at: usize, known_labels: &[String]) -> Option<(Range<usize>, String)> {
    // An email address or a path is not a mention.
    if text[..at].ends_with(|last: char| last.is_ascii_alphanumeric() || last == '/') {
        return None;
    }

    let (prefix, rest) = text[at + 1..].split_at_checked("fig-".len())?;
    let prefix = prefix.to_ascii_lowercase();

    // Punctuation may follow a label or be part of it, and Chinese, Japanese and Korean put no space after one.
    let ends_word = |after: &str| {
        !after.trim_start_matches(['-', '_']).starts_with(|next: char| next.is_ascii_alphanumeric())
    };
    // No label can end before this stem does.
    let ascii_word = rest.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_')).next()?;
    let stem = format!("{prefix}{}", ascii_word.trim_end_matches(['-', '_']));
    let from_stem = &known_labels[known_labels.partition_point(|label| *label < stem)..];
    let known_names = from_stem
        .iter()
        .take_while(|label| label.starts_with(&stem))
        .filter_map(|label| label.strip_prefix(&prefix));
    let known = known_names
        .filter(|name| rest.strip_prefix(name).is_some_and(ends_word))
        .max_by_key(|name| name.len());
    let word = rest.split(|c: char| !c.is_alphanumeric() && !matches!(c, '-' | '_')).next()?;
    let label = prefix + known.unwrap_or(word.trim_end_matches('-'));
    CaptionKind::of(&label)?;

    let end = at + 1 + label.len();
    let is_bracketed = text[..at].ends_with('[') && text[end..].starts_with(']');
    Some((if is_bracketed { at - 1..end + 1 } else { at..end }, label))
}
