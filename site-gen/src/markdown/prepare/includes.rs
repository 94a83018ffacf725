//! Lines that stand for other text: a file, or the code that a shortcode holds.

use std::ops::Range;

use foldhash::HashSet;

use super::lines::{blank, column, continued, opens_fence, outdented};
use super::{Box, Prepared, State, Writer};
use crate::markdown::include::{
    DEFINITIONS, Include, LIST_EDGES, fenced, folder_of, import, imported, include, listed,
};
use crate::markdown::shortcode::{self, Pane, Shortcode};
use crate::markdown::{DEPTH_MAX, Problem, attributes, foreign};

/// The most bytes that a page may bring in.
const BROUGHT_MAX: usize = 1 << 20;

/// And the most that it may take them from.
const READ_MAX: usize = 16 << 20;

impl<'a> Writer<'a> {
    /// Puts the text of another file in the place of a line that asks for it, in a block of code as it is. False where the line
    /// stays.
    pub(super) fn brings_in(&mut self, end: usize, prefix: &str, content: &str) -> bool {
        let switches = LIST_EDGES.contains(&content) && self.prepared.dialect.syntax().snippets;
        // A semicolon keeps a file of the list out.
        if switches || self.lists_files && content.starts_with(';') {
            self.lists_files ^= switches;
            self.at = end;
            return true;
        }
        let asked = include(content)
            .or_else(|| listed(content).filter(|_| self.lists_files))
            .filter(|asked| import(content).is_none() && (self.state == State::Markdown || !asked.is_block))
            .filter(|asked| self.is_sure_call(content) || self.file(asked.file).is_some());
        let asked = asked.map(|asked| (asked, end)).or_else(|| self.uses_import(self.at + prefix.len()));
        let Some((include, end)) = asked else { return false };
        let place = self.at + prefix.len()..end;
        let file = self.file(include.file);
        self.read += file.map_or(0, String::len);
        let text = file
            .filter(|_| self.read <= READ_MAX && self.brought <= BROUGHT_MAX)
            .and_then(|file| include.text(file));
        self.brought += text.as_ref().map_or(0, |text| text.len() + prefix.len() * text.lines().count());
        let problem = match text {
            _ if self.brought > BROUGHT_MAX || self.read > READ_MAX => {
                "this page brings in more than a megabyte, and here it ends".to_owned()
            }
            Some(text) => {
                let title = caption(&self.prepared.source[place.clone()]).filter(|_| include.is_block);
                let text = title
                    .map(|title| text.replacen('\n', &format!(" title=\"{title}\"\n"), 1))
                    .unwrap_or(text);
                let text = if self.state == State::Markdown {
                    self.markdown_of(include.file, &text, &place)
                } else {
                    text
                };
                let text = text.trim_end().replace('\n', &format!("\n{}", continued(prefix)));
                self.prepared.parts.extend(
                    self.included.get(&folder_of(include.file)).map(|folder| (self.at, folder.as_str())),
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

    /// Whether a line asks for a file even if there is none. A link stays a link then, a theme's shortcode may look elsewhere and is
    /// told by its name, and in code a comment or a statement of Jinja is an example.
    fn is_sure_call(&self, content: &str) -> bool {
        let is_text = self.state == State::Markdown;
        match content {
            _ if content.starts_with("<!--") => is_text,
            _ if content.starts_with("{% include ") => is_text && self.prepared.dialect.has_macros,
            _ => !content.starts_with('[') && Shortcode::at(content).is_none(),
        }
    }

    /// The text of a file, by its name in what is being read.
    fn file(&self, name: &str) -> Option<&'a String> {
        self.included.get(&format!("{}{name}", self.scope))
    }

    /// The imported file that whole lines show from an offset on, and where they end: `<Part />`, `<Code code={name} />` or
    /// `<CodeBlock>{name}</CodeBlock>`.
    fn uses_import(&self, start: usize) -> Option<(Include<'a>, usize)> {
        const USE_MAX: usize = 512;
        let rest = &self.prepared.source[start..];
        let tag = rest
            .strip_prefix('<')
            .filter(|_| self.state == State::Markdown && !self.prepared.imports.is_empty())?;
        let name = tag.split(|c: char| !c.is_alphanumeric() && c != '_').next()?;
        let mut length = foreign::component(rest)?;
        if name == "CodeBlock" && !rest[..length].ends_with("/>") {
            length = rest[..rest.floor_char_boundary(USE_MAX)].find("</CodeBlock>")? + "</CodeBlock>".len();
        }
        let behind = rest[length..].split_inclusive('\n').next().unwrap_or_default();
        let names = if matches!(name, "Code" | "CodeBlock") { &rest[..length] } else { name };
        let mut names = names.split(['{', '}', '(', ')']).filter(|_| behind.trim().is_empty());
        let include = names.find_map(|name| imported(self.prepared.imports.get(name.trim())?))?;
        Some((include, start + length + behind.len()))
    }

    /// The Markdown of another file as CommonMark. Its boxes get numbers of their own; what it loses is told at the line that asks for it.
    fn markdown_of(&mut self, file: &str, text: &str, place: &Range<usize>) -> String {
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
        let (scope, brought, read) = (format!("{}{file}\n", self.scope), self.brought, self.read);
        let mut inner = Writer { scope, brought, read, ..Writer::new(prepared, 0, self.included) };
        inner.read_all();
        (self.brought, self.read) = (inner.brought, inner.read);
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
            if let (Box::Start { title_at, .. }, _) = new {
                *title_at = self.at;
            }
        }
        prepared.text
    }

    /// Makes a block of code of a shortcode that holds one.
    pub(super) fn holds_code(&mut self, end: usize, prefix: &str, content: &str) -> bool {
        let rest = &self.prepared.source[end..];
        let found = Shortcode::at(content)
            .filter(|first| first.written == content && prefix.len() < DEPTH_MAX)
            .and_then(|first| {
                let (label, length) = (first.language()?, shortcode::end(rest, first.name)?);
                // Then it only lays out blocks of code.
                (!rest[..length].trim_start().starts_with("```")).then_some(())?;
                // Then the end is that one's.
                let mut inner =
                    rest[..length].match_indices("{{").filter_map(|(at, _)| Shortcode::at(&rest[at..]));
                inner.all(|inner| inner.name != first.name).then_some(())?;
                Some((
                    label,
                    rest[..length].trim_end(),
                    length + Shortcode::at(&rest[length..])?.written.len(),
                ))
            });
        let Some((label, code, length)) = found else { return false };
        self.tell_shortcode(end..end + code.len());
        // Or HTML on the line before would take it in.
        self.insert(&blank(prefix));
        self.insert_code(prefix, label, code, self.margin + prefix.len());
        self.at = end + length;
        true
    }

    /// Makes a block of code of what the tab holds that has just begun, if that is code.
    pub(super) fn tab_of_code(&mut self, prefix: &str, tab: &Shortcode<'_>, title: &str) {
        let pane = self.open.last().map_or(&Pane::Silent, |open| &open.pane);
        let Some(label) = tab.tab_language(pane, title).filter(|_| prefix.len() < DEPTH_MAX) else { return };
        let rest = &self.prepared.source[self.at..];
        let Some(length) = shortcode::end(rest, tab.name) else { return };
        let code = rest[..length].trim_end().trim_start_matches(['\r', '\n']);
        let first = code.trim_start().lines().next().unwrap_or_default();
        // Then it has its code in a block, or from a file.
        if first.is_empty() || opens_fence(first).is_some() || include(first).is_some() {
            return;
        }
        self.tell_shortcode(self.at..self.at + length);
        let margin = code.lines().filter(|line| !line.trim().is_empty()).map(column).min();
        self.insert_code(&continued(prefix), &label, code, margin.unwrap_or_default());
        self.at += length;
    }

    /// Adds the definitions of links that the project has for all its pages.
    pub(super) fn append_definitions(&mut self) {
        if let Some(lines) = self.included.get(DEFINITIONS).filter(|_| self.state == State::Markdown) {
            self.insert(&format!("\n\n{lines}"));
        }
    }

    /// Puts in a block of code, without the columns of its margin.
    fn insert_code(&mut self, prefix: &str, label: &str, code: &str, margin: usize) {
        let (mut filled, mut at) = (String::new(), 0);
        for (start, value) in self.prepared.filled_in(code) {
            filled.extend([&code[at..start], &value.text]);
            at = start + value.length;
        }
        let code = filled + &code[at..];
        let lines = code.lines().map(|line| line[outdented(line, margin)..].to_owned() + "\n");
        let block = fenced(label, &lines.collect::<String>());
        self.insert(&format!(
            "{prefix}{}\n",
            block.trim_end().replace('\n', &format!("\n{}", continued(prefix)))
        ));
    }
}

/// What a line calls the code that it brings in.
fn caption(line: &str) -> Option<&str> {
    let linked = || Some(line.strip_prefix('[')?.split_once("](")?.0);
    attributes::value(line, "title")
        .or_else(linked)
        .filter(|title| !title.is_empty() && !title.contains(['"', '{', '\n']))
}
