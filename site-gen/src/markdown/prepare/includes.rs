//! Lines that include another file.

use std::ops::Range;

use foldhash::HashSet;

use super::lines::continued;
use super::scanner::{Scanner, State};
use super::{Marker, Prepared};
use crate::markdown::include::{DEFINITIONS, Included, LIST_EDGES, folder_of, import, include, listed};
use crate::markdown::shortcode::Shortcode;
use crate::markdown::{Problem, attributes};

/// The most bytes that includes may add to a page.
const MAX_INSERTED_BYTES: usize = 1 << 20;

/// The most bytes of included files that are searched for those parts.
const MAX_READ_BYTES: usize = 16 << 20;

/// The files that a page may include, and how much of its limits it has used.
pub(super) struct Includes<'a> {
    files: &'a Included,
    /// The prefix of the keys in `files` for the file being scanned; empty for the page itself.
    scope: String,
    /// The bytes that includes have added.
    inserted: usize,
    /// The bytes of included files that were searched.
    read: usize,
    /// Whether the scanner is in a list of file names, between two `--8<--` lines.
    is_in_file_list: bool,
}

impl<'a> Includes<'a> {
    /// The state at the start of a page.
    pub(super) fn new(files: &'a Included) -> Self {
        Self { files, scope: String::new(), inserted: 0, read: 0, is_in_file_list: false }
    }
}

impl<'a> Scanner<'a> {
    /// Replaces an include directive with the file’s text. Inside a fence, the text is inserted verbatim.
    pub(super) fn expand_include(&mut self, end: usize, prefix: &str, content: &str) -> bool {
        let switches = LIST_EDGES.contains(&content) && self.prepared.dialect.syntax().snippets;
        // A semicolon comments out an entry of the list.
        if switches || self.includes.is_in_file_list && content.starts_with(';') {
            self.includes.is_in_file_list ^= switches;
            self.at = end;
            return true;
        }
        let asked = include(content)
            .or_else(|| listed(content).filter(|_| self.includes.is_in_file_list))
            .filter(|asked| import(content).is_none() && (self.state == State::Markdown || !asked.is_block))
            .filter(|asked| self.is_certain_include(content) || self.file(asked.file).is_some());
        let asked =
            asked.map(|asked| (asked, end)).or_else(|| self.imported_component(self.at + prefix.len()));
        let Some((include, end)) = asked else { return false };
        let place = self.at + prefix.len()..end;
        let file = self.file(include.file);
        self.includes.read += file.map_or(0, String::len);
        let text = file
            .filter(|_| self.includes.read <= MAX_READ_BYTES && self.includes.inserted <= MAX_INSERTED_BYTES)
            .and_then(|file| include.text(file));
        self.includes.inserted +=
            text.as_ref().map_or(0, |text| text.len() + prefix.len() * text.lines().count());
        let problem = match text {
            _ if self.includes.inserted > MAX_INSERTED_BYTES || self.includes.read > MAX_READ_BYTES => {
                "this page brings in more than a megabyte, and here it ends".to_owned()
            }
            Some(text) => {
                let title = caption(&self.prepared.source[place.clone()]).filter(|_| include.is_block);
                let text = title
                    .map(|title| text.replacen('\n', &format!(" title=\"{title}\"\n"), 1))
                    .unwrap_or(text);
                let text = if self.state == State::Markdown {
                    self.prepare_included(include.file, &text, &place)
                } else {
                    text
                };
                let text = text.trim_end().replace('\n', &format!("\n{}", continued(prefix)));
                self.prepared.parts.extend(
                    self.includes
                        .files
                        .get(&folder_of(include.file))
                        .map(|folder| (self.at, folder.as_str())),
                );
                self.insert(&format!("{prefix}{text}\n"));
                self.at = end;
                return true;
            }
            None if file.is_some() => format!("`{}` has no part of this name", include.file),
            None => format!(
                "`{}` can't be brought in: it is missing, hidden, or outside the project",
                include.file
            ),
        };
        let problem = Problem::warning("unsupported", place, problem).one_of("files that aren't brought in");
        let hint = match file {
            Some(_) => "bring in less, or a part that the file has",
            None if include.file.split('/').any(|name| name.starts_with('.') && !name.ends_with('.')) => {
                "what has a dot before its name may be a secret, and is never read: move it, or rename it"
            }
            None if include.file.starts_with("../") => {
                "to reach above the project's folder, run from there with `--content`"
            }
            None => "if a program writes it, run that first",
        };
        self.prepared.problems.push(problem.hint(hint));
        if self.state == State::Markdown {
            self.at = end;
            return true;
        }
        false
    }

    /// Whether a line is an include even if its file is missing. Otherwise a link stays a link, a shortcode is reported
    /// by its name, and a comment or Jinja statement in code is an example.
    fn is_certain_include(&self, content: &str) -> bool {
        let is_text = self.state == State::Markdown;
        match content {
            _ if content.starts_with("<!--") => is_text,
            _ if content.starts_with("{% include ") => is_text && self.prepared.dialect.has_macros,
            _ => !content.starts_with('[') && Shortcode::at(content).is_none(),
        }
    }

    /// The text of a file, by the name that the file being scanned uses for it.
    fn file(&self, name: &str) -> Option<&'a String> {
        self.includes.files.get(&format!("{}{name}", self.includes.scope))
    }

    /// Prepares an included Markdown file. Its problems are reported at `place`, the include directive.
    fn prepare_included(&mut self, file: &str, text: &str, place: &Range<usize>) -> String {
        let behind_front_matter = text
            .strip_prefix("---\n")
            .filter(|rest| {
                self.prepared.is_mdx || rest.lines().next().is_some_and(|line| line.contains(": "))
            })
            .and_then(|rest| rest.split_once("\n---\n"));
        let text = behind_front_matter.map_or(text, |(_, text)| text);
        let known = self.prepared.boxes.len();
        let boxes = std::mem::take(&mut self.prepared.boxes);
        let Prepared { is_mdx, is_loose, dialect, front_matter, values, .. } = self.prepared;
        let is_mdx = is_mdx && !is_loose || file.ends_with(".mdx");
        let prepared = Prepared {
            front_matter,
            values,
            boxes,
            filled: self.prepared.filled.clone(),
            ..Prepared::of(text, is_mdx, false, dialect)
        };
        let scope = format!("{}{file}\n", self.includes.scope);
        let mut inner =
            Scanner::new(prepared, 0, Includes { scope, is_in_file_list: false, ..self.includes });
        inner.read_all();
        (self.includes.inserted, self.includes.read) = (inner.includes.inserted, inner.includes.read);
        let prepared = inner.finish();
        (self.prepared.boxes, self.prepared.filled) = (prepared.boxes, prepared.filled);
        self.prepared.is_incomplete |= prepared.is_incomplete;
        let mut said = HashSet::default();
        let lost = prepared.problems.into_iter().filter(|problem| problem.rule == "unsupported");
        self.prepared.problems.extend(lost.filter(|problem| said.insert(problem.message.clone())).map(
            |problem| {
                let hint = format!("it stands in `{file}`; {}", problem.hint.as_deref().unwrap_or_default());
                Problem { span: place.clone(), ..problem.hint(&hint) }
            },
        ));
        for new in &mut self.prepared.boxes[known..] {
            if let (Marker::Start { title_at, .. }, _) = new {
                *title_at = self.at;
            }
        }
        prepared.text
    }

    /// Appends the link definitions that the project shares between all pages.
    pub(super) fn append_definitions(&mut self) {
        if let Some(lines) = self.includes.files.get(DEFINITIONS).filter(|_| self.state == State::Markdown) {
            self.insert(&format!("\n\n{lines}"));
        }
    }
}

/// The title that an include directive gives its code block.
fn caption(line: &str) -> Option<&str> {
    let linked = || Some(line.strip_prefix('[')?.split_once("](")?.0);
    attributes::value(line, "title")
        .or_else(linked)
        .filter(|title| !title.is_empty() && !title.contains(['"', '{', '\n']))
}
