//! The elements around sections, questions and footnotes.

use super::{Sheet, Writer};
use crate::base::locale::words::say;
use crate::base::web::html::escaped;
use crate::markdown::Mark;

impl Writer<'_> {
    pub(super) fn mark(&mut self, mark: Mark) {
        let html = match mark {
            Mark::QuestionItem(number) => {
                self.question_item = Some(number);
                return;
            }
            Mark::Answer => {
                self.is_answer = true;
                return;
            }
            Mark::NoteReference(note, nth) => {
                return self.inline(format!(
                    "<sup class=\"footnote-reference\"><a id=\"_note-{note}-{nth}\" href=\"#_note-{note}\" data-preview=\"_note-{note}\">{note}</a></sup>"
                ));
            }
            Mark::NoteBack(note, references) => {
                return self.inline(footnote_backlinks(
                    note,
                    references,
                    say(self.sheet.words, "Back to the text"),
                ));
            }
            Mark::SectionStart(family, heading) => format!(
                "<section class=\"family family-{}\" aria-labelledby=\"{}\">\n",
                family.name(),
                escaped(&self.sheet.document.headings[heading].id)
            ),
            Mark::SectionEnd => "</section>\n".to_owned(),
            Mark::QuestionStart(_) | Mark::AskStart(_) => {
                format!("<div {}>\n", self.question_attributes(&mark.question().unwrap_or_default()))
            }
            Mark::QuestionEnd => "</div>\n".to_owned(),
            Mark::NotesStart => format!(
                "<section class=\"footnotes\" role=\"doc-endnotes\" aria-label=\"{}\">\n<ol>\n",
                escaped(say(self.sheet.words, "Footnotes"))
            ),
            Mark::NoteStart(note) => format!("<li id=\"_note-{note}\">\n"),
            Mark::NoteEnd => "</li>\n".to_owned(),
            Mark::NotesEnd => "</ol>\n</section>\n".to_owned(),
        };

        self.close_task_label();
        self.block(html);
    }

    /// The attributes of the element around the question at `position`.
    pub(super) fn question_attributes(&self, position: &str) -> String {
        let Sheet { site, page, document, .. } = self.sheet;
        let mut html = format!("class=\"question\" id=\"_{position}\" data-question=\"{position}\"");
        html += &self.label_attribute("Question");
        if let Some(question) = document.question_id(position) {
            html += &format!(" data-id=\"{}\"", question.id);
            if let Some(was) = &question.was {
                html += &format!(" data-was=\"{}\"", escaped(&was.key(site.original_url(page))));
            }
        }
        html
    }

    /// Returns the attribute that translates a label that the style sheet shows. Empty if there is no translation.
    pub(super) fn label_attribute(&self, english: &str) -> String {
        self.sheet
            .words
            .get(english)
            .map_or(String::new(), |label| format!(" data-label=\"{}\"", escaped(label)))
    }
}

/// Returns the backlinks from a footnote to its references.
fn footnote_backlinks(note: usize, references: usize, back: &str) -> String {
    let links = (1..=references).map(|nth| {
        let which = if references == 1 { String::new() } else { format!(" ({nth})") };
        format!(" <a class=\"footnote-back\" href=\"#_note-{note}-{nth}\" aria-label=\"{back}{which}\">↩</a>")
    });
    links.collect()
}
