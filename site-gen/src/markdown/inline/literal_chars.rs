//! Handles literal characters that the parser mistakes for markup. The `$` in `[a.$x](…) and [a.$y](…)` doesn't start a
//! formula, and the `:` in `:tada:` doesn't start a definition. Such characters are escaped, and the text is parsed
//! again.

use std::ops::Range;

use pulldown_cmark::{BrokenLink, Event, LinkType, Options, Parser, Tag};

use crate::markdown::metadata::Located;
use crate::markdown::{Dialect, math};

/// The maximum number of times that a text is reparsed. Each pass halves the number of dollar signs that can still be
/// mispaired.
const MAX_REPARSES: usize = 6;

/// The parser options: GFM and several extensions, but not alerts. This generator's alerts allow titles and any letter
/// case, so they are parsed from the quote's first line instead.
const OPTIONS: Options = Options::ENABLE_TABLES
    .union(Options::ENABLE_FOOTNOTES)
    .union(Options::ENABLE_STRIKETHROUGH)
    .union(Options::ENABLE_TASKLISTS)
    .union(Options::ENABLE_HEADING_ATTRIBUTES)
    .union(Options::ENABLE_MATH)
    .union(Options::ENABLE_DEFINITION_LIST);

/// Parses a text into events and their ranges.
pub(in crate::markdown) fn events(markdown: &str, dialect: Dialect) -> Vec<Located> {
    read(markdown, dialect, MAX_REPARSES)
}

fn read(markdown: &str, dialect: Dialect, again: usize) -> Vec<Located> {
    let undefined = |link: BrokenLink<'_>| is_reference(markdown, &link).then(|| ("".into(), "".into()));
    let undefined = dialect.has_shared_references.then_some(undefined);
    let parser = Parser::new_with_broken_link_callback(markdown, OPTIONS, undefined).into_offset_iter();
    let events: Vec<Located> = parser.map(|(event, range)| (event.into_static(), range)).collect();
    let mut offsets: Vec<usize> = events
        .iter()
        .filter_map(|(event, range)| misparsed_offset(markdown, event, range, dialect))
        .collect();
    if offsets.is_empty() || again == 0 {
        return events;
    }
    drop(events);
    offsets.sort_unstable();
    let (mut escaped, mut backslashes, mut at) = (String::new(), Vec::new(), 0);
    for position in offsets {
        escaped.push_str(&markdown[at..position]);
        backslashes.push(escaped.len());
        escaped.push('\\');
        at = position;
    }
    escaped.push_str(&markdown[at..]);
    let back = |offset: usize| offset - backslashes.partition_point(|backslash| *backslash < offset);
    read(&escaped, dialect, again - 1)
        .into_iter()
        .map(|(event, range)| (event, back(range.start)..back(range.end)))
        .collect()
}

/// Whether brackets without a matching definition were meant as a link, unlike `[note]` and `rows[i][j]`.
fn is_reference(markdown: &str, link: &BrokenLink<'_>) -> bool {
    matches!(link.link_type, LinkType::Reference | LinkType::Collapsed)
        && link.reference.contains(char::is_alphabetic)
        && !markdown[link.span.start..].starts_with('!')
        && !markdown[..link.span.start].ends_with(|last: char| last.is_ascii_alphanumeric() || last == ']')
}

/// Returns the offset of the `$` or `:` that started an event, if the parser mistook that literal character for markup.
fn misparsed_offset(
    markdown: &str,
    event: &Event<'_>,
    range: &Range<usize>,
    dialect: Dialect,
) -> Option<usize> {
    match event {
        Event::Start(Tag::DefinitionListDefinition) => {
            let colon = range.start + markdown.get(range.clone())?.find(':')?;
            markdown[colon + 1..].starts_with(|next: char| !next.is_whitespace()).then_some(colon)
        }
        // Escaping is needed only if there is markup between the two dollar signs, which parsing as a formula would
        // hide.
        Event::InlineMath(tex) if !math::is_marked(tex) && tex.contains(['[', ']', '*', '_', '`', '<']) => {
            let ends_link = tex.split_once("](").is_some_and(|(before, _)| !before.contains('['));
            (ends_link || !math::is_formula(tex, markdown.get(range.end..)?, dialect)).then_some(range.start)
        }
        _ => None,
    }
}
