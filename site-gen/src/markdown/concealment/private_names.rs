//! Blocks whose names say that they are private, such as `::: teacher-only`, although nothing in the project hides them.

use std::cell::LazyCell;
use std::ops::Range;

use super::Page;
use crate::markdown::source::closing_tags::ClosingTags;
use crate::markdown::source::lines::last_line;
use crate::markdown::source::tags::{Form, Kind, Tag};

/// The names that say by themselves that a block is not for readers.
const PRIVATE_NAMES: [&str; 10] = [
    "confidential",
    "hidden",
    "hide",
    "instructor",
    "instructors",
    "internal",
    "private",
    "secret",
    "teacher",
    "teachers",
];

/// The people other than readers for whom a block can be meant, as in `teacher-only`, `staff only` or `InstructorNotes`.
const AUDIENCES: [&str; 6] = ["admin", "author", "instructor", "internal", "staff", "teacher"];

/// The text before the name of an admonition, an alert or a directive. Each starts a line.
const BLOCK_OPENERS: [&str; 6] = ["!!!", "???", "///", "[!", "```{", "~~~{"];

/// The text before the name of a container, an element or a shortcode.
const TAG_OPENERS: [&str; 4] = [":::", "<", "{{<", "{{%"];

/// The number of bytes after an opener that are searched for a name.
const HEADER_MAX: usize = 200;

/// Returns the name at the start of `text`.
fn name_at(text: &str) -> &str {
    &text[..text.find(|c: char| !c.is_alphanumeric() && c != '-' && c != '_').unwrap_or(text.len())]
}

fn starts_with_any_case(text: &str, prefix: &str) -> bool {
    text.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
}

/// Removes the `for` before an audience or a private name, because `for teachers` and `for-teachers` mean `teachers`.
fn without_preposition(name: &str) -> &str {
    if !starts_with_any_case(name, "for") {
        return name;
    }
    let rest = name["for".len()..].trim_start_matches([' ', '-', '_']);
    // In a title such as "For hidden files", the private word describes something else.
    let is_whole_header = || is_private(rest.lines().next().unwrap_or_default().trim_end());
    let is_audience = AUDIENCES.iter().any(|audience| starts_with_any_case(rest, audience));
    if is_audience || is_whole_header() { rest } else { name }
}

/// Whether a name is private, given whether `for` preceded it. `staff` may list people, but `for staff` reserves a text.
fn is_private_after(has_preposition: bool, name: &str) -> bool {
    is_private(name) || has_preposition && name.eq_ignore_ascii_case("staff")
}

/// Whether a name or class reserves its text for an audience other than readers.
pub(in crate::markdown) fn is_for_staff(name: &str) -> bool {
    AUDIENCES.iter().any(|audience| {
        starts_with_any_case(name, audience) && {
            let rest = name[audience.len()..].to_ascii_lowercase();
            let rest = rest.trim_start_matches(['s', '-', '_', ' ']);
            // An author's note is written for readers.
            rest == "only"
                || rest.starts_with("note") && matches!(*audience, "instructor" | "staff" | "teacher")
        }
    })
}

fn is_private(name: &str) -> bool {
    let word = name.trim_end_matches("-notes").trim_end_matches("-note");
    PRIVATE_NAMES.iter().any(|private| word.eq_ignore_ascii_case(private)) || is_for_staff(name)
}

/// Returns the name at the start of a block's header, with the next word if the two name an audience.
fn block_name(header: &str) -> &str {
    let name = name_at(header);
    let rest = header[name.len()..].trim_start_matches(' ');
    let two_words = &header[..header.len() - rest.len() + name_at(rest).len()];
    if is_for_staff(two_words) { two_words } else { name }
}

/// Returns the private name in the text after an opener, if it has one.
fn private_name<'a>(opener: &str, after: &'a str) -> Option<&'a str> {
    let header = after[..after.floor_char_boundary(HEADER_MAX)].trim_start_matches([' ', ':', '+']);
    if opener == ":::" && header.starts_with('{') {
        let attributes = header.split(['}', '\n']).next()?.split(['{', ' ']);
        return attributes.map(|class| class.trim_start_matches('.')).find_map(|class| {
            let name = without_preposition(class);
            is_private_after(name != class, name).then_some(name)
        });
    }

    let written = header;
    let header = without_preposition(written);
    let name = block_name(header);
    let rest = header[name.len()..].trim_start_matches(' ');
    let is_block = match opener {
        // `[!secret](url)` is a link.
        "[!" => rest.starts_with(']') && !rest.starts_with("]("),
        // `/// Internal use only` is a sentence.
        "///" => rest.is_empty() || rest.starts_with(['|', '\r', '\n']),
        // `::: instructor.Client` names a class for mkdocstrings.
        ":::" => !header[name.len()..].starts_with('.'),
        _ => true,
    };
    (is_private_after(header.len() < written.len(), name) && is_block).then_some(name)
}

/// Returns the offset of each opener in a text that is followed by a private name, and that name.
pub(super) fn candidates(text: &str) -> impl Iterator<Item = (usize, &str)> {
    BLOCK_OPENERS.into_iter().chain(TAG_OPENERS).flat_map(move |opener| {
        let starts = memchr::memmem::find_iter(text.as_bytes(), opener);
        starts.filter_map(move |at| Some((at, private_name(opener, &text[at + opener.len()..])?)))
    })
}

impl Page<'_> {
    /// Stops the build at each private block that would be shown. The project's own components, for which `is_defined`
    /// holds, decide for themselves. Run this after everything else has been hidden.
    pub(super) fn refuse_private_blocks(&mut self, is_defined: &dyn Fn(&str) -> bool) {
        let text = self.text;
        let closing_tags = LazyCell::new(|| ClosingTags::of(text));
        self.treat_as_code(self.hidden.clone());

        for (at, name) in candidates(text) {
            let is_fence = text[at..].starts_with(['`', '~']);
            // A directive's own fence is the first line of a code block.
            let is_first_line = |code: &Range<usize>| !text[code.start..at].contains('\n');
            let is_code = self.code.around(at).is_some_and(|code| !(is_fence && is_first_line(code)));
            if at < self.start || is_code || text[..at].ends_with('\\') {
                continue;
            }

            let starts_line = last_line(&text[..at]).1.is_empty();
            let is_shown_block = match Tag::at(text, at) {
                Some(tag) if tag.kind != Kind::Opening || is_defined(tag.name) => false,
                // Without a closing tag, `<secret>` is a placeholder.
                Some(Tag { form: Form::Element, name, .. }) => {
                    closing_tags.has_element(name) && self.find(&format!("</{name}"), at).is_some()
                }
                Some(Tag { form: Form::Shortcode, name, .. }) => closing_tags.has_shortcode(name),
                Some(Tag { form: Form::Container, .. }) => true,
                None => starts_line && !text[at..].starts_with(['<', '{']),
            };
            if is_shown_block {
                let message =
                    format!("nothing hides this `{name}` block, although its name says that it is private");
                let hint = "to hide it, put it between `::: {.hidden}` and `:::`; to publish it, give it another name";
                self.refuse(at..at + 1, message, hint);
            }
        }
    }
}
