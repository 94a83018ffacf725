//! What authors write for other tools, as CommonMark.
//!
//! CommonMark takes everything from `<details>` to the next blank line as raw HTML; authors mean Markdown. GitHub's
//! readers learn to leave a blank line after `</summary>`; ours needn't. Boxes of every dialect (`boxes`) become comments
//! that only `raw_html` knows, and lose the indentation of what they hold. Fenced code and comments are left alone, and
//! every offset can be traced back to the original.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::ops::Range;

use pulldown_cmark::CowStr;

use super::boxes::{self, BoxKind, End, Opening};
use super::include::{Include, Included, MACROS, fenced, folder_of, import, imported, include};
use super::shortcode::{self, Shortcode};
use super::{Dialect, Problem, emphasis, foreign};
use crate::script;

/// The text to parse, and the way back to the original.
#[derive(Debug, Default)]
pub(super) struct Prepared<'a> {
    /// The file as it is.
    pub(super) source: &'a str,
    /// The Markdown as CommonMark has it.
    pub(super) text: String,
    /// What the marks in it stand for, by number, and the author's words in whose place they are.
    pub(super) boxes: Vec<(Box, String)>,
    /// Whether components and expressions are part of the text.
    pub(super) is_mdx: bool,
    /// Whether the pages of its folder are listed under it.
    pub(super) lists_pages: bool,
    /// The syntax that the project has switched on.
    pub(super) dialect: Dialect,
    /// The site's macros for formulas.
    pub(super) macros: &'a str,
    /// The files that MDX imports, by the names that it gives them.
    pub(super) imports: BTreeMap<&'a str, &'a str>,
    /// The folders of the Markdown that was brought in, by the offset of the line that asked for it.
    pub(super) parts: BTreeMap<usize, &'a str>,
    /// Whether it asks another tool to write sections.
    pub(super) is_incomplete: bool,
    /// What was found wrong.
    pub(super) problems: Vec<Problem>,
    /// Where the text changes between what the author wrote and what was put in.
    stretches: Vec<Stretch>,
}

/// What a mark stands for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Box {
    /// A box begins; its title is Markdown at an offset of the file.
    Start { kind: BoxKind, title: String, title_at: usize },
    /// The innermost one ends.
    End,
}

#[derive(Debug, Clone, Copy)]
struct Stretch {
    text: usize,
    source: usize,
    /// Whether the author's words begin here, and not ours.
    is_written: bool,
}

/// How a mark begins: no author writes a control character into a comment.
const MARK: &str = "<!--\u{1}";

/// The number of the box that a comment marks.
pub(super) fn mark(comment: &str) -> Option<usize> {
    comment.strip_prefix(MARK)?.strip_suffix("-->")?.parse().ok()
}

/// Puts the author's words back into a text, where what looked like a box is code.
pub(super) fn unmark(text: &mut CowStr<'static>, boxes: &[(Box, String)]) {
    if !text.contains(MARK) {
        return;
    }
    let mut parts = text.split(MARK);
    let mut written = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (number, rest) = part.split_once("-->").unwrap_or(("", part));
        let marked = number.parse().ok().and_then(|number: usize| boxes.get(number));
        let words = marked.map_or("", |(_, words)| words);
        written.push_str(words);
        // Where nobody wrote anything, there was no line.
        written.push_str(rest.strip_prefix('\n').filter(|_| words.is_empty()).unwrap_or(rest));
    }
    *text = written.into();
}

impl<'a> Prepared<'a> {
    /// A page that is still to be prepared.
    pub(super) fn of(source: &'a str, is_mdx: bool, lists_pages: bool, dialect: Dialect) -> Self {
        Self { source, is_mdx, lists_pages, dialect, ..Self::default() }
    }

    /// The original offset of an offset in `text`; inside an insertion, where it was made.
    pub(super) fn original(&self, offset: usize) -> usize {
        let behind = self.stretches.partition_point(|stretch| stretch.text <= offset);
        let Some(stretch) = behind.checked_sub(1).map(|last| self.stretches[last]) else { return 0 };
        if stretch.is_written { stretch.source + (offset - stretch.text) } else { stretch.source }
    }

    /// The original range of a range in `text`.
    pub(super) fn original_range(&self, range: &Range<usize>) -> Range<usize> {
        let start = self.original(range.start);
        let Some(last) = range.end.checked_sub(1).filter(|last| *last >= range.start) else {
            return start..start;
        };
        let behind = self.stretches.partition_point(|stretch| stretch.text <= last);
        let end = match behind.checked_sub(1).map(|last| self.stretches[last]) {
            Some(stretch) if stretch.is_written => stretch.source + (last - stretch.text) + 1,
            Some(stretch) => stretch.source,
            None => start,
        };
        start..end.max(start)
    }
}

/// Prepares the Markdown that begins at `start` of a page, which has its source and says how that is read.
pub(super) fn prepare<'a>(
    page: Prepared<'a>,
    start: usize,
    included: &'a Included,
    opening: &str,
) -> Prepared<'a> {
    let text = String::with_capacity((page.source.len() - start) * 65 / 64);
    let macros = included.get(MACROS).map_or("", String::as_str);
    let mut writer = Writer::new(Prepared { text, macros, ..page }, start, included);
    if !opening.is_empty() {
        writer.insert(opening);
    }
    writer.run()
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    Markdown,
    Fence { mark: char, length: usize },
    Comment,
}

/// A box whose end is still to come.
struct Open {
    end: End,
    /// The column that its line begins at.
    column: usize,
    /// Its line.
    place: Range<usize>,
    /// Whether it is `:::tabs`.
    holds_tabs: bool,
    /// The titles of its tabs, by their values.
    labels: BTreeMap<String, String>,
}

/// Those of Docusaurus' `<Tabs values={[{ value: "a", label: "A" }]}>`.
fn labels(tag: &str) -> BTreeMap<String, String> {
    let values = script::parse(tag.split_once("values=").unwrap_or_default().1);
    let said = |tab, key| script::text(tab, key).map(str::to_owned);
    script::objects(&values).filter_map(|tab| said(tab, "value").zip(said(tab, "label"))).collect()
}

/// The most bytes that a page may bring in.
const BROUGHT_MAX: usize = 1 << 20;
/// And the most that it may take them from.
const READ_MAX: usize = 16 << 20;

/// By how much Python-Markdown's authors indent what a box holds.
const INDENTATION: usize = 4;

struct Writer<'a> {
    prepared: Prepared<'a>,
    /// How far the source is read.
    at: usize,
    included: &'a Included,
    /// Bytes that other files have brought in.
    brought: usize,
    /// Bytes of other files that were looked through for that.
    read: usize,
    /// In a fence whose comments are instructions to Twoslash: whether its lines are cut here.
    twoslash: Option<bool>,
    state: State,
    /// What stands before each line of the open fence.
    fence_prefix: String,
    /// How many `<details>` are open.
    details: usize,
    open: Vec<Open>,
    /// Whether indented lines may belong to a list.
    is_in_list: bool,
    /// In MDX, the column that the list, or else the line, begins at: components are indented as programs are.
    margin: usize,
    /// Where the outermost open shortcode ends: up to there lines are indented as in MDX.
    shortcode_end: usize,
    /// What stands before each further part of a line that is read in several.
    line_prefix: String,
    last_was_blank: bool,
    /// The next line must be blank, or become so.
    owes_blank: bool,
    /// Where the last line begins that can end a `:::` block.
    last_end: usize,
    /// As [`spare_ends`], once a box in a box has asked.
    spare_ends: OnceCell<Vec<(usize, usize)>>,
}

impl<'a> Writer<'a> {
    fn new(mut prepared: Prepared<'a>, start: usize, included: &'a Included) -> Self {
        if prepared.is_mdx {
            let mut is_example = false;
            let own = prepared.source.lines().filter(|line| {
                is_example ^= opens_fence(line).is_some();
                !is_example
            });
            prepared.imports.extend(own.filter_map(import));
        }
        let last_end = last_end(prepared.source);
        Self {
            prepared,
            at: start,
            included,
            brought: 0,
            read: 0,
            twoslash: None,
            state: State::Markdown,
            fence_prefix: String::new(),
            details: 0,
            open: Vec::new(),
            is_in_list: false,
            margin: 0,
            shortcode_end: 0,
            line_prefix: String::new(),
            last_was_blank: true,
            owes_blank: false,
            last_end,
            spare_ends: OnceCell::new(),
        }
    }

    fn run(mut self) -> Prepared<'a> {
        while self.at < self.prepared.source.len() {
            self.line(self.next_end());
            if self.at < self.prepared.source.len() && !self.prepared.text.ends_with('\n') {
                self.insert("\n");
            }
        }
        self.finish()
    }

    /// Where the next line ends, as it is read: the tag of a box may take several, and may have what it holds beside it.
    fn next_end(&self) -> usize {
        let source = self.prepared.source;
        let line_end = |from: usize| source[from..].find('\n').map_or(source.len(), |end| from + end + 1);
        let end = line_end(self.at);
        let line = &source[self.at..end];
        let is_code = column(line) >= INDENTATION && !self.is_in_list && !self.is_nested();
        if self.state != State::Markdown || is_code {
            return end;
        }
        let start = end - line.trim_start().len();
        let length = match line.trim_start().starts_with('<') {
            true => foreign::component(&source[start..]),
            false => Shortcode::at(&source[start..]).map(|shortcode| shortcode.written.len()),
        };
        if let Some(length) = length.filter(|_| start < end)
            && boxes::opening(&source[start..start + length]).is_some()
        {
            let behind = start + length;
            let end = line_end(behind);
            return if source[behind..end].trim().is_empty() { end } else { behind };
        }
        let Some(Open { end: End::Named(name), .. }) = self.open.last() else { return end };
        let closed = shortcode::end(line, name).or_else(|| line.find(&format!("</{name}>")));
        let Some(at) = closed else { return end };
        if !line[..at].trim().is_empty() {
            return self.at + at;
        }
        let behind =
            at + Shortcode::at(&line[at..]).map_or(name.len() + "</>".len(), |end| end.written.len());
        if line.get(behind..).is_none_or(|rest| rest.trim().is_empty()) { end } else { self.at + behind }
    }

    /// Takes the author's text up to an offset.
    fn copy(&mut self, end: usize) {
        if end <= self.at {
            return;
        }
        let (text, source) = (self.prepared.text.len(), self.at);
        let goes_on = |last: &Stretch| {
            last.is_written && source - last.source == text - last.text && source >= last.source
        };
        if !self.prepared.stretches.last().is_some_and(goes_on) {
            self.prepared.stretches.push(Stretch { text, source, is_written: true });
        }
        self.prepared.text.push_str(&self.prepared.source[self.at..end]);
        self.at = end;
    }

    fn insert(&mut self, inserted: &str) {
        let text = self.prepared.text.len();
        self.prepared.stretches.push(Stretch { text, source: self.at, is_written: false });
        self.prepared.text.push_str(inserted);
    }

    fn line(&mut self, end: usize) {
        let line = &self.prepared.source[self.at..end];
        if line.trim().is_empty() {
            self.copy(end);
            (self.last_was_blank, self.owes_blank) = (true, false);
            return;
        }
        let is_whole = self.at == 0 || self.prepared.source[..self.at].ends_with('\n');
        if is_whole {
            if self.state == State::Markdown {
                self.leave(column(line));
            }
            let margin = self.margin(column(line));
            self.at += outdented(line, margin);
        } else {
            self.at += outdented(line, usize::MAX);
            self.insert(&self.line_prefix.clone());
        }
        let line = &self.prepared.source[self.at..end];
        let (prefix, rest) = line.split_at(prefix_length(line));
        let content = rest.trim_end();
        match self.state {
            State::Fence { mark, length } => {
                if !self.brings_in(end, prefix, content) {
                    self.code(end, prefix, content, closes_fence(content, mark, length));
                }
            }
            State::Comment => {
                if content.contains("-->") {
                    self.state = State::Markdown;
                }
                self.copy(end);
            }
            State::Markdown => {
                if self.owes_blank && !content.starts_with("<summary") {
                    self.insert(&blank(prefix));
                }
                self.owes_blank = false;
                let rest = &self.prepared.source[self.at + prefix.len()..];
                let shortcode = Shortcode::at(rest);
                if let Some(length) =
                    shortcode.as_ref().and_then(|shortcode| shortcode::end(rest, shortcode.name))
                {
                    self.shortcode_end = self.shortcode_end.max(self.at + prefix.len() + length);
                }
                if !self.brings_in(end, prefix, content) {
                    self.markdown(end, prefix, content);
                }
                if is_whole {
                    self.line_prefix = continued(prefix);
                    self.is_in_list = prefix.contains(|mark: char| !mark.is_whitespace() && mark != '>')
                        || (self.is_in_list && prefix.starts_with([' ', '\t']))
                        || shortcode.is_some_and(|shortcode| shortcode.is_item());
                }
            }
        }
        self.last_was_blank = false;
    }

    fn code(&mut self, end: usize, prefix: &str, content: &str, is_closed: bool) {
        if is_closed {
            self.state = State::Markdown;
        }
        if let Some(is_cut) = self.twoslash.as_mut().filter(|_| !is_closed) {
            let comment = content.strip_prefix("//").unwrap_or_default().trim();
            let cut = comment.strip_prefix("---cut");
            *is_cut = cut.map_or(*is_cut, |cut| matches!(cut, "-start---" | "-after---"));
            if *is_cut
                || cut.is_some()
                || comment == "^?"
                || comment.starts_with('@') && !comment.starts_with("@ts-")
            {
                self.at = end;
                return;
            }
        }
        self.tell_shortcode(self.at..end);
        // How mdBook's authors write what mdBook would follow.
        if content.starts_with("\\{{#") {
            self.copy(self.at + prefix.len());
            self.at += 1;
        }
        self.copy(end);
    }

    /// Warns of the first shortcode in some code, where Hugo would have called it.
    fn tell_shortcode(&mut self, code: Range<usize>) {
        let text = &self.prepared.source[code.clone()];
        if !self.prepared.dialect.has_shortcodes {
            return;
        }
        let mut calls = text
            .match_indices("{{")
            .filter(|(at, _)| text[at + 2..].starts_with(['<', '%']) && !text[at + 3..].starts_with("/*"));
        if let Some((at, _)) = calls.next() {
            let message = "a shortcode in code is for another tool, and is shown as it is written".to_owned();
            let problem = Problem::warning("unsupported", code.start + at..code.start + at + 3, message);
            self.prepared.problems.push(problem.hint("write what it should say"));
        }
    }

    fn markdown(&mut self, end: usize, prefix: &str, content: &str) {
        if let Some(fence) = opens_fence(content) {
            self.state = fence;
            let mut code =
                self.prepared.source[end..].lines().take_while(|line| !line.contains(&content[..3]));
            self.twoslash =
                content.contains(" twoslash").then(|| code.any(|line| line.contains("---cut---")));
            self.fence_prefix = continued(prefix);
            return self.copy(end);
        }
        if content.starts_with("<!--") && !content.contains("-->") {
            self.state = State::Comment;
            return self.copy(end);
        }
        // Four columns are code, but not in a list, and not in MDX.
        let is_code = column(prefix) >= INDENTATION && !self.is_in_list && !self.prepared.is_mdx;
        if !is_code
            && (self.asks_for_reference(end, prefix, content)
                || self.holds_code(end, prefix, content)
                || self.begins_box(end, prefix, content)
                || self.ends_box(end, prefix, content))
        {
            return;
        }
        if self.details > 0 || content.starts_with("<details") {
            return self.details_line(end, prefix);
        }
        self.text(end, is_code);
    }

    /// Copies a line of text, with what only other tools understand as they mean it.
    fn text(&mut self, end: usize, is_code: bool) {
        let line = &self.prepared.source[self.at..end];
        let mut changes = if is_code { Vec::new() } else { emphasis::hinges(line) };
        if !is_code {
            let start = self.at;
            let is_first = self.last_was_blank;
            let (foreign, problems) = foreign::changes(&self.prepared, start..end, is_first);
            let place = |range: Range<usize>| start + range.start..start + range.end;
            self.prepared.problems.extend(
                problems.into_iter().map(|problem| Problem { span: place(problem.span.clone()), ..problem }),
            );
            changes.retain(|(hinge, _)| !foreign.iter().any(|(range, _)| range.contains(&hinge.start)));
            changes.extend(foreign);
            changes.sort_by_key(|(range, _)| range.start);
        }
        let start = self.at;
        for (range, inserted) in changes {
            self.copy(start + range.start);
            self.insert(&inserted);
            self.at = self.at.max(start + range.end);
        }
        self.copy(end);
    }

    /// Puts the text of another file in the place of a line that asks for it, in a block of code as it is. False where the line
    /// stays.
    fn brings_in(&mut self, end: usize, prefix: &str, content: &str) -> bool {
        let asked = include(content)
            .filter(|asked| import(content).is_none() && (self.state == State::Markdown || !asked.is_block))
            // A theme's shortcode may look elsewhere, and is told by its name then.
            .filter(|asked| Shortcode::at(content).is_none() || self.included.contains_key(asked.file))
            // In code, a comment that names no file is an example.
            .filter(|asked| {
                self.state == State::Markdown
                    || !content.starts_with("<!--")
                    || self.included.contains_key(asked.file)
            });
        let Some(include) = asked.or_else(|| self.uses_import(content)) else { return false };
        let place = self.at + prefix.len()..end;
        let file = self.included.get(include.file);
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
                let text = if self.state == State::Markdown { self.markdown_of(&text) } else { text };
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

    /// The imported file that a line shows: `<Part />`, `<Code code={name} />` or `<CodeBlock>{name}</CodeBlock>`.
    fn uses_import(&self, content: &str) -> Option<Include<'a>> {
        let is_whole = content.ends_with("</CodeBlock>")
            || content.starts_with('<') && foreign::component(content) == Some(content.len());
        let tag = content.strip_prefix('<').filter(|_| is_whole && self.state == State::Markdown)?;
        let name = tag.split([' ', '/', '>']).next()?;
        let names = if matches!(name, "Code" | "CodeBlock") { tag } else { name };
        names.split(['{', '}', '(', ')']).find_map(|name| imported(self.prepared.imports.get(name)?))
    }

    /// Makes a block of code of a shortcode that holds one.
    fn holds_code(&mut self, end: usize, prefix: &str, content: &str) -> bool {
        let rest = &self.prepared.source[end..];
        let found = Shortcode::at(content)
            .filter(|first| first.written == content && prefix.len() < super::DEPTH_MAX)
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
        let lines =
            code.lines().map(|line| line[outdented(line, self.margin + prefix.len())..].to_owned() + "\n");
        let block = fenced(label, &lines.collect::<String>());
        self.insert(&format!(
            "{prefix}{}\n",
            block.trim_end().replace('\n', &format!("\n{}", continued(prefix)))
        ));
        self.at = end + length;
        true
    }

    /// `== Title` in `:::tabs`, which ends the tab before it.
    fn next_tab<'b>(&mut self, prefix: &str, content: &'b str) -> Option<Opening<'b>> {
        let title = content.strip_prefix("==")?.trim_start_matches('=').strip_prefix(' ')?;
        // A group of code blocks needs no end before the next tab.
        if let [.., tab, group] = &self.open[..]
            && tab.end == End::NextTab
            && self.prepared.source[group.place.clone()].ends_with("code-group")
        {
            self.open.pop();
            self.insert_end(prefix);
        }
        self.open.last().filter(|open| open.holds_tabs || open.end == End::NextTab)?;
        if self.open.pop_if(|open| open.end == End::NextTab).is_some() {
            self.insert_end(prefix);
        }
        Some(Opening { kind: BoxKind::Tab, title, end: End::NextTab })
    }

    /// The Markdown of another file as CommonMark. Its boxes get numbers of their own; what is wrong with it is told where it is a page.
    fn markdown_of(&mut self, text: &str) -> String {
        let behind_front_matter = text
            .strip_prefix("---\n")
            .filter(|rest| {
                self.prepared.is_mdx || rest.lines().next().is_some_and(|line| line.contains(": "))
            })
            .and_then(|rest| rest.split_once("\n---\n"));
        let text = behind_front_matter.map_or(text, |(_, text)| text);
        let (known, none) = (self.prepared.boxes.len(), Included::new());
        let boxes = std::mem::take(&mut self.prepared.boxes);
        let Prepared { is_mdx, dialect, .. } = self.prepared;
        let prepared = Prepared { source: text, is_mdx, dialect, boxes, ..Prepared::default() };
        let prepared = Writer::new(prepared, 0, &none).run();
        self.prepared.boxes = prepared.boxes;
        if prepared.problems.iter().any(|problem| problem.rule == "unsupported") {
            let message =
                "what is brought in here has components or brings in files itself, and those aren't shown";
            let problem = Problem::warning("unsupported", self.at..self.at, message.to_owned());
            self.prepared.problems.push(problem.hint("write them as Markdown there"));
        }
        for new in &mut self.prepared.boxes[known..] {
            if let (Box::Start { title_at, .. }, _) = new {
                *title_at = self.at;
            }
        }
        prepared.text
    }

    /// Whether indentation here shows what lies in what, as in a program, and makes no code.
    fn is_nested(&self) -> bool {
        self.prepared.is_mdx || self.at < self.shortcode_end
    }

    /// The columns before a line that say nothing.
    fn margin(&mut self, column: usize) -> usize {
        if !self.is_nested() {
            self.margin = self.indentation();
        } else if self.state == State::Markdown && !(self.is_in_list && column > self.margin) {
            self.margin = column;
        }
        self.margin
    }

    /// The columns that boxes around here have put before every line.
    fn indentation(&self) -> usize {
        INDENTATION * self.open.iter().filter(|open| open.end == End::Indented).count()
    }

    fn begins_box(&mut self, end: usize, prefix: &str, content: &str) -> bool {
        let Some(Opening { kind, title, end: ends }) = boxes::opening(content)
            .or_else(|| self.next_tab(prefix, content))
            .or_else(|| self.unknown_box(content))
        else {
            return false;
        };
        if self.open.len() >= super::DEPTH_MAX || (ends == End::Indented && prefix.contains('>')) {
            return false;
        }
        let place = self.at + prefix.len()..self.at + prefix.len() + content.len();
        let title_at = place.start + content.rfind(title).unwrap_or(0);
        let label =
            self.open.last_mut().filter(|_| kind == BoxKind::Tab).and_then(|tabs| tabs.labels.remove(title));
        self.mark(
            end,
            prefix,
            Box::Start { kind, title: label.unwrap_or_else(|| title.to_owned()), title_at },
        );
        let column = column(prefix).max(prefix.len()) + self.indentation();
        self.open.push(Open {
            end: ends,
            column,
            place,
            holds_tabs: content.trim_start_matches([':', ' ']).starts_with("tabs"),
            labels: labels(content),
        });
        true
    }

    /// Leaves only the name of `::: package.Class`, from which plugins of MkDocs write a reference. Its options are indented under it.
    fn asks_for_reference(&mut self, end: usize, prefix: &str, content: &str) -> bool {
        let Some(name) = content.strip_prefix("::: ") else { return false };
        let is_name = name.starts_with(char::is_alphabetic)
            && name.chars().all(|c| c.is_alphanumeric() || "._-".contains(c));
        if !is_name || !name.contains('.') && (self.at < self.last_end || boxes::opening(content).is_some()) {
            return false;
        }
        self.copy(self.at + prefix.len());
        let message = "`:::` asks another tool to write a reference from source code: only the name is shown";
        let problem = Problem::warning("unsupported", self.at..end, message.to_owned());
        self.prepared.problems.push(
            problem.hint("write it as Markdown; until then, links into it lead to the top of its page"),
        );
        self.prepared.is_incomplete = true;
        self.insert(&format!("`{name}`\n"));
        let lines = self.prepared.source[end..].split_inclusive('\n');
        let options = lines.take_while(|line| column(line) > self.margin + prefix.len());
        self.at = end + options.map(str::len).sum::<usize>();
        true
    }

    /// A `:::` block of a name that only the author's own tool knows.
    fn unknown_box<'b>(&mut self, content: &'b str) -> Option<Opening<'b>> {
        let name = content.strip_prefix(":::")?.trim_start_matches(':').trim();
        let is_name = name.starts_with(|first: char| first.is_alphabetic() || matches!(first, '{' | '.'));
        (is_name && self.at < self.last_end).then(|| {
            let place = self.at..self.at + 1;
            let message = format!("no box is called `{name}`");
            let problem = Problem::warning("unsupported", place, message);
            // An element with a class only lays out.
            if !matches!(name.split(['{', ' ']).next(), Some("div" | "section")) {
                self.prepared.problems.push(problem.hint("what it holds is shown without one"));
            }
            Opening { kind: BoxKind::Group, title: "", end: End::Line(":::") }
        })
    }

    fn ends_box(&mut self, end: usize, prefix: &str, content: &str) -> bool {
        let Some(ended) = self.open.iter().rposition(|open| boxes::closes(content, &open.end)) else {
            return false;
        };
        // Whoever forgot an inner one meant both.
        for _ in ended + 1..self.open.len() {
            self.insert_end(prefix);
        }
        let is_colons = |open: &Open| open.end == End::Line(":::");
        let has_colons = is_colons(&self.open[ended]);
        self.open.truncate(ended);
        self.mark(end, prefix, Box::End);
        // To VitePress and Docusaurus one line ends the outer boxes, too. So it does here, unless they have ends of their own.
        while has_colons
            && self.open.last().is_some_and(|open| is_colons(open) || open.end == End::NextTab)
            && self.open.iter().filter(|open| is_colons(open)).count() > self.spare_ends()
        {
            self.open.pop();
            self.insert_end(prefix);
        }
        true
    }

    /// How many of the lines `:::` that are still to come end a box that has begun already.
    fn spare_ends(&self) -> usize {
        let ends = self.spare_ends.get_or_init(|| spare_ends(self.prepared.source));
        ends.get(ends.partition_point(|(start, _)| *start < self.at)).map_or(0, |(_, spare)| *spare)
    }

    /// Ends the boxes that a line isn't indented enough for.
    fn leave(&mut self, column: usize) {
        let is_left = |open: &Open| open.end == End::Indented && column < open.column + INDENTATION;
        while let Some(left) = self.open.iter().position(is_left) {
            while self.open.len() > left {
                let open = self.open.pop();
                let column = open.map_or(0, |open| open.column.saturating_sub(self.indentation()));
                self.insert_end(&" ".repeat(column));
            }
        }
    }

    /// Puts a mark in the place of a line.
    fn mark(&mut self, end: usize, prefix: &str, meaning: Box) {
        self.copy(self.at + prefix.len());
        let number = self.prepared.boxes.len();
        let words = self.prepared.source[self.at..end].trim_end().to_owned();
        self.prepared.boxes.push((meaning, words));
        self.insert(&format!("{MARK}{number}-->\n"));
        self.at = end;
    }

    fn insert_end(&mut self, prefix: &str) {
        let number = self.prepared.boxes.len();
        self.prepared.boxes.push((Box::End, String::new()));
        self.insert(&format!("{}{MARK}{number}-->\n", continued(prefix)));
    }

    fn details_line(&mut self, end: usize, prefix: &str) {
        let start = self.at;
        let line = &self.prepared.source[start..end];
        let mut at = 0;
        for (tag, range) in tags(line) {
            let gap_before =
                line[at..range.start].trim_start_matches(|c: char| c == '>' || c.is_whitespace());
            let is_first = at == 0 && range.start <= prefix.len();
            if tag == Tag::DetailsEnd && is_first && !self.last_was_blank {
                self.insert(&blank(prefix));
            }
            self.copy(start + range.start);
            if tag == Tag::DetailsEnd && !is_first && !gap_before.is_empty() {
                self.insert(&format!("\n{}{}", blank(prefix), continued(prefix)));
            }
            self.copy(start + range.end);
            at = range.end;
            match tag {
                Tag::Details => self.details += 1,
                Tag::DetailsEnd => self.details = self.details.saturating_sub(1),
                Tag::SummaryEnd => {}
            }
            let following = line[at..].trim();
            let runs_on = tag == Tag::Details && following.starts_with("<summary");
            if !following.is_empty() && !runs_on && !following.starts_with("</details") {
                self.insert(&format!("\n{}{}", blank(prefix), continued(prefix)));
            }
            self.owes_blank = following.is_empty();
        }
        self.text(end, false);
    }

    fn finish(mut self) -> Prepared<'a> {
        if !self.prepared.text.ends_with('\n') && !self.open.is_empty() {
            self.insert("\n");
        }
        // Inside a fence that nobody has closed, the ends of its boxes would be code.
        if let State::Fence { mark, length } = self.state
            && !self.open.is_empty()
        {
            self.insert(&format!("{}{}\n", self.fence_prefix, String::from(mark).repeat(length)));
        }
        while let Some(open) = self.open.pop() {
            let prefix = " ".repeat(open.column.saturating_sub(self.indentation()));
            self.insert_end(&prefix);
            if !matches!(open.end, End::Indented | End::NextTab) {
                let written = &self.prepared.source[open.place.clone()];
                let problem = Problem::warning(
                    "unbalanced-tag",
                    open.place.clone(),
                    format!("`{written}` is never closed"),
                );
                let end = match &open.end {
                    End::Named(name) if written.starts_with('<') => format!("</{name}>"),
                    End::Named(name) => format!("{{{{< /{name} >}}}}"),
                    End::Line(signs) => (*signs).to_owned(),
                    End::Indented | End::NextTab => String::new(),
                };
                // Every tool ends it with the page, or with its item of a list. That was meant, unless it takes in a section.
                let is_advice = open.column > 0 || !self.prepared.source[open.place.end..].contains("\n#");
                let problem = problem.hint(&format!("close it with a line `{end}`"));
                self.prepared.problems.push(Problem { is_advice, ..problem });
            }
        }
        self.prepared
    }
}

/// Whether a page imports as MDX does, whatever its name: Docusaurus reads all of its pages so.
pub(super) fn imports(markdown: &str) -> bool {
    if !markdown.contains("import ") {
        return false;
    }
    let mut fence = None;
    for line in markdown.lines() {
        let content = line[prefix_length(line)..].trim_end();
        if let Some(State::Fence { mark, length }) = fence {
            fence = fence.filter(|_| !closes_fence(content, mark, length));
        } else if ["<script", "<pre", "{{"].iter().any(|code| content.starts_with(code)) {
            return false;
        } else if line.starts_with("import ")
            && line.contains(" from ")
            && content.trim_end_matches(';').ends_with(['"', '\''])
        {
            return true;
        } else {
            fence = opens_fence(content);
        }
    }
    false
}

/// Where the last line begins that ends `:::` blocks; 0 for none.
fn last_end(source: &str) -> usize {
    let mut lines = source.rmatch_indices("\n:::").map(|(at, _)| at + 1);
    lines
        .find(|at| {
            source[*at..].lines().next().is_some_and(|line| line.trim().bytes().all(|byte| byte == b':'))
        })
        .unwrap_or(0)
}

/// Where each line with `:::` begins, and how many ends there are from there on for boxes that begin before it.
fn spare_ends(source: &str) -> Vec<(usize, usize)> {
    let (mut lines, mut at, mut fence) = (Vec::new(), 0, None);
    for line in source.split_inclusive('\n') {
        let content = line[prefix_length(line)..].trim_end();
        match fence {
            Some(State::Fence { mark, length }) => {
                fence = fence.filter(|_| !closes_fence(content, mark, length))
            }
            _ if content.starts_with(":::") => {
                lines.push((at, usize::from(content.bytes().all(|byte| byte == b':'))))
            }
            _ => fence = opens_fence(content),
        }
        at += line.len();
    }
    let mut spare = 0usize;
    for (_, is_end) in lines.iter_mut().rev() {
        spare = if *is_end == 1 { spare + 1 } else { spare.saturating_sub(1) };
        *is_end = spare;
    }
    lines
}

/// The column of a line's first character.
fn column(line: &str) -> usize {
    indented(line, usize::MAX).1
}

/// The bytes of a line's indentation up to a column.
fn outdented(line: &str, to: usize) -> usize {
    indented(line, to).0
}

/// Bytes and columns of a line's indentation, as far as a column.
fn indented(line: &str, to: usize) -> (usize, usize) {
    let mut column = 0;
    for (at, byte) in line.bytes().enumerate() {
        match byte {
            _ if column >= to => return (at, column),
            b' ' => column += 1,
            b'\t' => column = (column / INDENTATION + 1) * INDENTATION,
            _ => return (at, column),
        }
    }
    (line.len(), column)
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Tag {
    Details,
    DetailsEnd,
    SummaryEnd,
}

/// The tags of one line that matter here, outside code spans.
fn tags(line: &str) -> Vec<(Tag, Range<usize>)> {
    let mut found = Vec::new();
    let mut at = 0;
    while let Some(next) = line[at..].find(['`', '<']).map(|next| at + next) {
        let rest = &line[next..];
        if rest.starts_with('`') {
            let run = rest.len() - rest.trim_start_matches('`').len();
            let after = &rest[run..];
            at = next + run + closing_run(after, run).unwrap_or(0);
            continue;
        }
        let tag =
            [("<details", Tag::Details), ("</details", Tag::DetailsEnd), ("</summary", Tag::SummaryEnd)]
                .into_iter()
                .find(|(name, _)| rest.starts_with(name) && rest[name.len()..].starts_with(['>', ' ', '\t']));
        match (tag, rest.find('>')) {
            (Some((_, tag)), Some(end)) => {
                at = next + end + 1;
                found.push((tag, next..at));
            }
            _ => at = next + 1,
        }
    }
    found
}

/// The code spans of one line, and those that another line closes.
pub(super) fn code_spans(line: &str) -> Vec<Range<usize>> {
    let mut spans = Vec::new();
    let mut at = 0;
    while let Some(start) = line[at..].find('`').map(|found| at + found) {
        let run = line[start..].len() - line[start..].trim_start_matches('`').len();
        at = start + run;
        if let Some(length) = closing_run(&line[at..], run) {
            at += length;
            spans.push(start..at);
        }
    }
    spans
}

/// How far behind the start of `text` a run of exactly `run` backticks ends.
fn closing_run(text: &str, run: usize) -> Option<usize> {
    let mut at = 0;
    while let Some(start) = text[at..].find('`').map(|start| at + start) {
        let length = text[start..].len() - text[start..].trim_start_matches('`').len();
        at = start + length;
        if length == run {
            return Some(at);
        }
    }
    None
}

/// Bytes of indentation, quote marks and list markers before a line's content.
fn prefix_length(line: &str) -> usize {
    let mut length = 0;
    loop {
        let rest = &line[length..];
        let marker = rest.len() - rest.trim_start_matches(['>', ' ', '\t']).len();
        if marker > 0 {
            length += marker;
            continue;
        }
        let digits = rest.len() - rest.trim_start_matches(|c: char| c.is_ascii_digit()).len();
        let bullet = match rest.as_bytes().get(digits) {
            Some(b'.' | b')') if (1..=9).contains(&digits) => digits + 1,
            Some(b'-' | b'*' | b'+') if digits == 0 => 1,
            _ => return length,
        };
        if !rest[bullet..].starts_with([' ', '\t']) {
            return length;
        }
        length += bullet;
    }
}

/// The prefix for a line that continues what a prefix began: list markers become spaces.
fn continued(prefix: &str) -> String {
    prefix.chars().map(|mark| if matches!(mark, '>' | '\t') { mark } else { ' ' }).collect()
}

/// A blank line under a prefix: only its quote marks.
fn blank(prefix: &str) -> String {
    let prefix = continued(prefix);
    format!("{}\n", prefix.trim_end())
}

fn opens_fence(content: &str) -> Option<State> {
    let mark = content.chars().next().filter(|mark| matches!(mark, '`' | '~'))?;
    let info = content.trim_start_matches(mark);
    let length = content.len() - info.len();
    (length >= 3 && !(mark == '`' && info.contains('`'))).then_some(State::Fence { mark, length })
}

fn closes_fence(content: &str, mark: char, length: usize) -> bool {
    content.len() >= length && content.chars().all(|character| character == mark)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn prepared(text: &str) -> String {
        prepare(Prepared::of(text, false, false, Dialect::default()), 0, &Included::new(), "").text
    }

    #[test]
    fn a_body_straight_after_the_summary_gets_its_blank_lines() {
        assert_eq!(
            prepared("<details>\n<summary>A</summary>\nIt is **x**.\n</details>\nText\n"),
            "<details>\n<summary>A</summary>\n\nIt is **x**.\n\n</details>\n\nText\n"
        );
    }

    #[test]
    fn a_body_on_the_line_of_the_summary_is_split_off_with_its_indentation() {
        assert_eq!(
            prepared("   <details><summary>A</summary>`x`</details>\n"),
            "   <details><summary>A</summary>\n\n   `x`\n\n   </details>\n"
        );
    }

    #[test]
    fn quotes_keep_their_marks() {
        assert_eq!(
            prepared("> <details><summary>A</summary> b\n"),
            "> <details><summary>A</summary>\n>\n>  b\n"
        );
    }

    #[test]
    fn well_kept_text_fences_comments_and_code_spans_are_left_alone() {
        for text in [
            "<details>\n<summary>A</summary>\n\nb\n\n</details>\n\nc\n",
            "```\n<details>\n<summary>A</summary>\nb\n```\n",
            "- ```html\n  <details>\n  </details>\n  x\n  ```\n",
            "<!--\n<details>\nx\n-->\n",
            "Write `<details>` and\ngo on\n",
        ] {
            assert_eq!(prepared(text), text);
        }
    }

    /// A box's marks as `[` and `]`.
    fn boxed(text: &str) -> String {
        let included = Included::new();
        let prepared = prepare(Prepared::of(text, false, false, Dialect::default()), 0, &included, "");
        let mut shown = prepared.text.clone();
        for (number, (meaning, _)) in prepared.boxes.iter().enumerate() {
            let sign = if *meaning == Box::End { "]" } else { "[" };
            shown = shown.replace(&format!("{MARK}{number}-->"), sign);
        }
        shown
    }

    #[test]
    fn a_box_ends_with_its_line_or_with_what_is_indented_under_it() {
        assert_eq!(boxed("a\n:::note\nb\n:::\nc\n"), "a\n[\nb\n]\nc\n");
        assert_eq!(
            boxed("!!! tip\n\n    a\n\n    ```\n    b\n    ```\nc\n"),
            "[\n\na\n\n```\nb\n```\n]\nc\n"
        );
        assert_eq!(boxed("??? a\n    x\n\n    !!! b\n\ty\n\n\t\tz\n"), "[\nx\n\n[\n]\ny\n\n\tz\n]\n");
    }

    #[test]
    fn a_box_in_a_list_stays_in_its_item_and_one_in_code_is_code() {
        assert_eq!(boxed("- a\n\n    !!! tip\n        b\n- c\n"), "- a\n\n    [\n    b\n    ]\n- c\n");
        let code = "a\n\n    !!! tip\n        b\n";
        assert_eq!(boxed(code), code);
    }

    #[test]
    fn components_are_indented_as_programs_are_and_hold_words_beside_their_tags() {
        let mdx = |text: &str| {
            let included = Included::new();
            let mut text =
                prepare(Prepared::of(text, true, false, Dialect::default()), 0, &included, "").text;
            for number in 0..9 {
                text = text.replace(&format!("{MARK}{number}-->"), &number.to_string());
            }
            text
        };
        assert_eq!(
            mdx("<Tabs>\n\t<TabItem\n\t\tlabel=\"a\"\n\t>A *b*</TabItem>\n</Tabs>\n\n<Tip>\nc\n</Tip>\n"),
            "0\n1\nA *b*\n2\n3\n\n4\nc\n5\n"
        );
        assert_eq!(
            mdx("<Aside>\n    - x\n\n      ```sh\n      y\n      ```\n\n    z\n</Aside>\n"),
            "0\n- x\n\n  ```sh\n  y\n  ```\n\nz\n1\n"
        );
    }

    #[test]
    fn a_file_that_is_brought_in_is_code_in_code_and_else_markdown() {
        let included = Included::from([("a.md".to_owned(), "!!! tip\n    b\n".to_owned())]);
        let text = "```\n--8<-- 'a.md'\n```\n- --8<-- 'a.md'\n\n--8<-- 'b.md'\n\\{{#include a.md}}\n";
        let prepared = prepare(Prepared::of(text, false, false, Dialect::default()), 0, &included, "");
        assert_eq!(
            prepared.text,
            format!("```\n!!! tip\n    b\n```\n- {MARK}0-->\n  b\n  {MARK}1-->\n\n\\{{{{#include a.md}}}}\n")
        );
        assert_eq!(prepared.problems.len(), 1);
    }

    #[test]
    fn a_box_that_is_never_closed_ends_with_the_page_and_is_told() {
        let included = Included::new();
        let prepared =
            prepare(Prepared::of("::: tip\na", false, false, Dialect::default()), 0, &included, "");
        assert_eq!(prepared.boxes.len(), 2);
        assert_eq!(prepared.problems[0].rule, "unbalanced-tag");
    }

    #[test]
    fn a_box_ends_behind_a_fence_that_nobody_has_closed() {
        assert_eq!(boxed("::: tip\n```\na"), "[\n```\na\n```\n]\n");
        assert_eq!(boxed("!!! tip\n    - ~~~~\n      a\n"), "[\n- ~~~~\n  a\n  ~~~~\n]\n");
    }

    #[test]
    fn every_offset_leads_back_to_the_same_character() {
        let original =
            "---\nx: 1\n---\n<details><summary>A</summary>b\n</details>\n!!! tip\n    in **「it」**x\nend\n";
        let included = Included::new();
        let prepared = prepare(Prepared::of(original, false, false, Dialect::default()), 13, &included, "");
        let written = |offset: usize| {
            let stretch = prepared.stretches.iter().rfind(|stretch| stretch.text <= offset);
            stretch.is_some_and(|stretch| stretch.is_written)
        };
        for (offset, character) in prepared.text.char_indices().filter(|(offset, _)| written(*offset)) {
            let back = prepared.original(offset);
            assert!(original[back..].starts_with(character), "{offset} → {back}");
        }
    }
}
