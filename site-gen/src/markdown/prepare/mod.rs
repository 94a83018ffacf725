//! What authors write for other tools, as CommonMark.
//!
//! CommonMark takes everything from `<details>` to the next blank line as raw HTML; authors mean Markdown. GitHub's
//! readers learn to leave a blank line after `</summary>`; ours needn't. Boxes of every dialect (`boxes`) become comments
//! that only `raw_html` knows, and lose the indentation of what they hold. Fenced code and comments are left alone, and
//! every offset can be traced back to the original.

mod details;
mod includes;
mod lenient;
mod lines;
mod nesting;
#[cfg(test)]
mod tests;

use std::cell::{Cell, OnceCell};
use std::collections::BTreeMap;
use std::ops::Range;

use foldhash::HashSet;
use pulldown_cmark::CowStr;

pub(super) use self::lines::code_spans;
use self::lines::{
    INDENTATION, blank, closes_fence, column, continued, is_definition, opens_fence, outdented, prefix_length,
};
use self::nesting::last_end;
use super::admonitions::{self, BoxKind, End};
use super::include::{Included, MACROS, import};
use super::shortcode::{self, Pane, Shortcode};
use super::{Dialect, FrontMatter, Problem, emphasis, foreign, html};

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
    /// Whether it is read as MDX only because every page of its tool may have components. Braces and indented code then stay.
    pub(super) is_loose: bool,
    /// The texts that MDX exports, by their names, once a line has asked.
    pub(super) constants: OnceCell<BTreeMap<String, String>>,
    /// Whether the pages of its folder are listed under it.
    pub(super) lists_pages: bool,
    /// The syntax that the project has switched on.
    pub(super) dialect: Dialect,
    /// What stands above the page, whose values its text may ask for.
    pub(super) front_matter: Option<&'a FrontMatter>,
    /// Those that the project has for it, among what it brings in.
    pub(super) values: Option<&'a Included>,
    /// The shortcodes that have an end somewhere, once one has asked.
    pub(super) ended: OnceCell<HashSet<String>>,
    /// The bytes of the values that were put in so far.
    pub(super) filled: Cell<usize>,
    /// Where the last shortcode begins that ends a comment, once a comment has asked.
    pub(super) last_comment_end: OnceCell<Option<usize>>,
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
        let is_loose = !is_mdx && dialect.has_components;
        Self { source, is_mdx: is_mdx || is_loose, is_loose, lists_pages, dialect, ..Self::default() }
    }

    /// Whether the page ends a shortcode of this name anywhere.
    pub(super) fn has_end(&self, name: &str) -> bool {
        let source = self.source;
        let ended = self.ended.get_or_init(|| {
            let starts = source.match_indices("{{").map(|(at, _)| &source[at + 2..]);
            let ends =
                starts.filter_map(|rest| rest.strip_prefix(['<', '%'])?.trim_start().strip_prefix('/'));
            ends.filter_map(|rest| rest.trim_start().split([' ', '>', '%', '{']).next())
                .map(str::to_owned)
                .collect()
        });
        ended.contains(name)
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
    let mut writer = Writer::new(Prepared { text, macros, values: Some(included), ..page }, start, included);
    if !opening.is_empty() {
        writer.insert(opening);
    }
    writer.read_all();
    writer.append_definitions();
    writer.finish()
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    Markdown,
    Fence {
        mark: char,
        length: usize,
    },
    /// A comment or a script, up to these signs.
    Until(&'static str),
}

/// How blocks begin and end that hold no Markdown.
const UNREAD: [(&str, &str); 4] =
    [("<!--", "-->"), ("<script", "</script>"), ("<style", "</style>"), ("<pre", "</pre>")];

/// A box whose end is still to come.
struct Open {
    end: End,
    /// The column that its line begins at.
    column: usize,
    /// The columns that a list around it needs before its lines.
    indent: usize,
    /// Its line.
    place: Range<usize>,
    /// Whether a reader sees where it ends.
    is_seen: bool,
    /// Whether it is `:::tabs`.
    holds_tabs: bool,
    /// The titles of its tabs, by their values.
    labels: BTreeMap<String, String>,
    /// What it says of the code in its tabs.
    pane: Pane,
}

struct Writer<'a> {
    prepared: Prepared<'a>,
    /// How far the source is read.
    at: usize,
    included: &'a Included,
    /// What stands there before the names of this text's files; empty for a page.
    scope: String,
    /// Bytes that other files have brought in.
    brought: usize,
    /// Bytes of other files that were looked through for that.
    read: usize,
    /// In a fence whose comments are instructions to Twoslash: whether its lines are cut here.
    twoslash: Option<bool>,
    state: State,
    /// What stands before each line of the open fence.
    fence_prefix: String,
    /// The line that began it.
    fence_line: Range<usize>,
    /// How many `<details>` are open.
    details: usize,
    open: Vec<Open>,
    /// Whether indented lines may belong to a list.
    is_in_list: bool,
    /// How many boxes lie around that list.
    list_boxes: usize,
    /// A fence `mdx-code-block` that is open: it only hides its lines from other programs.
    bare_fence: Option<State>,
    /// Whether the lines here name files, between two lines `--8<--`.
    lists_files: bool,
    /// In MDX, the column that the list, or else the line, begins at: components are indented as programs are.
    margin: usize,
    /// Where the outermost open shortcode ends: up to there lines are indented as in MDX.
    shortcode_end: usize,
    /// What stands before each further part of a line that is read in several.
    line_prefix: String,
    last_was_blank: bool,
    /// Whether a tag has begun a line since the last blank one: what is indented under it is no code.
    is_in_html: bool,
    /// The next line must be blank, or become so.
    owes_blank: bool,
    /// Where the last line begins that can end a `:::` block.
    last_end: usize,
    /// Where each line with `:::` begins, and how many ends are to spare from there on; once a box in a box has asked.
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
            scope: String::new(),
            brought: 0,
            read: 0,
            twoslash: None,
            state: State::Markdown,
            fence_prefix: String::new(),
            fence_line: 0..0,
            details: 0,
            open: Vec::new(),
            is_in_list: false,
            list_boxes: 0,
            bare_fence: None,
            lists_files: false,
            margin: 0,
            shortcode_end: 0,
            line_prefix: String::new(),
            last_was_blank: true,
            is_in_html: false,
            owes_blank: false,
            last_end,
            spare_ends: OnceCell::new(),
        }
    }

    fn read_all(&mut self) {
        while self.at < self.prepared.source.len() {
            self.line(self.next_end());
            if self.at < self.prepared.source.len() && !self.prepared.text.ends_with('\n') {
                self.insert("\n");
            }
        }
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
            && admonitions::opening(&source[start..start + length]).is_some()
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
            (self.last_was_blank, self.owes_blank, self.is_in_html) = (true, false, false);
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
            State::Until(last) => {
                if content.contains(last) {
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
                if self.is_bare_fence(content) {
                    self.insert(&blank(prefix));
                    (self.at, self.last_was_blank) = (end, true);
                    return;
                }
                let boxes = self.open.len();
                if !self.brings_in(end, prefix, content) {
                    self.markdown(end, prefix, content);
                }
                if is_whole {
                    self.line_prefix = continued(prefix);
                    let is_item = prefix.contains(|mark: char| !mark.is_whitespace() && mark != '>')
                        || is_definition(content)
                        || shortcode.is_some_and(|shortcode| shortcode.is_item());
                    if is_item {
                        self.list_boxes = boxes;
                    }
                    // A line right under an item goes on with it, however it is indented.
                    let is_lazy = !self.last_was_blank
                        && !self.is_nested()
                        && content.starts_with(|c: char| c.is_alphanumeric() || "`[(\"".contains(c))
                        && self.state == State::Markdown;
                    self.is_in_list =
                        is_item || self.is_in_list && (is_lazy || prefix.starts_with([' ', '\t']));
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
            // These are written for the reader.
            let is_said = ["@annotate", "@error:", "@log", "@ts-", "@warn"]
                .iter()
                .any(|word| comment.starts_with(word));
            if comment == "^?" || comment.starts_with("@errors") {
                let message = "the types and errors that Twoslash would find aren't shown".to_owned();
                let problem = Problem::warning("unsupported", self.at + prefix.len()..end, message);
                self.prepared.problems.push(problem.hint("write them in a comment").note());
            }
            if *is_cut
                || cut.is_some()
                || matches!(comment, "^?" | "^|")
                || comment.starts_with('@') && !is_said
            {
                self.at = end;
                return;
            }
        }
        if self.prepared.dialect.has_macros && foreign::raw_edge(content) == Some(content.len()) {
            self.at = end;
            return;
        }
        if self.prepared.dialect.syntax().snippets && content.starts_with("--8<--") && content.contains("://")
        {
            let message = "what lies on another site isn't brought in".to_owned();
            let problem = Problem::warning("unsupported", self.at + prefix.len()..end, message);
            self.prepared.problems.push(problem.hint("copy it into the project"));
        }
        self.tell_shortcode(self.at..end);
        // How mdBook's authors write what mdBook would follow.
        if content.starts_with("\\{{#") {
            self.copy(self.at + prefix.len());
            self.at += 1;
        }
        let start = self.at;
        for (at, filled) in self.prepared.filled_in(&self.prepared.source[start..end]) {
            self.copy(start + at);
            self.insert(&filled.text);
            self.at += filled.length;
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
        if let Some((at, _)) = calls.find(|(at, _)| self.prepared.filled(&text[*at..]).is_none()) {
            let message = "a shortcode in code is for another tool, and is shown as it is written".to_owned();
            let problem = Problem::warning("unsupported", code.start + at..code.start + at + 3, message);
            let name =
                Shortcode::at(&text[at..]).map_or("", |shortcode| shortcode.name.trim_start_matches('/'));
            self.prepared
                .problems
                .push(problem.hint("write what it should say").one_of(&format!("uses of `{name}`")));
        }
    }

    fn markdown(&mut self, end: usize, prefix: &str, content: &str) {
        // Four columns are code, but not in a list, and not in MDX.
        let is_code = column(prefix) >= INDENTATION && !self.is_in_list && !self.is_nested();
        if let Some(fence) = opens_fence(content) {
            if self.ends_fenced_box(content) && self.ends_box(end, prefix, content)
                || !is_code && self.begins_box(end, prefix, content)
            {
                return;
            }
            if !is_code && self.tag_above().is_some() {
                self.insert(&blank(prefix));
            }
            self.state = fence;
            let mut code = self.prepared.source[end..]
                .lines()
                .take_while(|line| !line.trim_start().starts_with(&content[..3]));
            self.twoslash =
                content.contains(" twoslash").then(|| code.any(|line| line.contains("---cut---")));
            self.fence_prefix = continued(prefix);
            self.fence_line = self.at + prefix.len()..end;
            return self.copy(end);
        }
        let mut unread =
            UNREAD.iter().filter(|(first, _)| *first == "<!--" || self.prepared.is_loose && !is_code);
        if let Some((_, last)) = unread.find(|(first, last)| {
            content.starts_with(first) && !content.contains(last) && !content.ends_with("/>")
        }) {
            self.state = State::Until(last);
            return self.copy(end);
        }
        if !is_code && self.is_lenient() && self.begins_block(prefix, content) {
            self.insert("\n");
        }
        if !is_code
            && (self.asks_for_reference(end, prefix, content)
                || self.is_forgiven(end, prefix, content)
                || self.holds_code(end, prefix, content)
                || self.begins_box(end, prefix, content)
                || self.ends_box(end, prefix, content))
        {
            return;
        }
        if self.details > 0 || content.starts_with("<details") {
            return self.details_line(end, prefix);
        }
        self.is_in_html |= !is_code && content.starts_with('<');
        self.text(end, is_code && !self.is_in_html);
    }

    /// Whether a line begins or ends a fence `mdx-code-block`.
    fn is_bare_fence(&mut self, content: &str) -> bool {
        match self.bare_fence {
            Some(State::Fence { mark, length }) => {
                self.bare_fence.take_if(|_| closes_fence(content, mark, length))
            }
            _ => {
                self.bare_fence = opens_fence(content).filter(|_| content.ends_with("mdx-code-block"));
                self.bare_fence
            }
        }
        .is_some()
    }

    /// Whether a table or a list right under a tag is one, as to MDX and Python-Markdown.
    fn is_lenient(&self) -> bool {
        self.prepared.is_mdx || self.prepared.dialect.syntax().lenient_blocks
    }

    /// Whether a line right under a tag is meant as a block of Markdown.
    fn begins_block(&self, prefix: &str, content: &str) -> bool {
        let Some(tag) = self.tag_above().filter(|_| !prefix.contains('>')) else { return false };
        let holds_text = self.prepared.is_mdx
            && !self.prepared.is_loose
            && matches!(tag.as_str(), "div" | "p" | "section");
        let holds_text = holds_text
            || self.prepared.dialect.syntax().lenient_blocks
                && (html::is_heading(&tag) || tag == "br" || tag == "hr");
        content.starts_with('|')
            || content.starts_with("##")
            || prefix.contains(['-', '*', '1'])
            || admonitions::opening(content).is_some()
            || holds_text && !content.starts_with('<')
    }

    /// The element that the line before begins, or only ends. To CommonMark a fence under it is more HTML, which no author means.
    fn tag_above(&self) -> Option<String> {
        let line = self.prepared.text.lines().next_back().unwrap_or_default();
        let line = line[prefix_length(line)..].trim_end();
        if !line.starts_with('<') {
            return None;
        }
        let tokens = html::tokens(line);
        let name = match tokens.as_slice() {
            [.., (html::Token::Open(tag), _)] => &tag.name,
            [(html::Token::Close(name), _)] => name,
            [(html::Token::Open(tag), _), .., (html::Token::Close(name), _)]
                if self.is_lenient() && tag.name == *name =>
            {
                name
            }
            _ => return None,
        };
        (html::verdict(name) == html::Verdict::Keep && !matches!(name.as_str(), "pre" | "code"))
            .then(|| name.clone())
    }

    /// Copies a line of text, with what only other tools understand as they mean it.
    fn text(&mut self, mut end: usize, is_code: bool) {
        self.text_of_line(end, is_code);
        // Where a tag or a call has taken several lines, its sentence goes on in the last of them.
        let source = self.prepared.source;
        while self.at > end && !source[..self.at].ends_with('\n') && !self.prepared.text.ends_with('\n') {
            end = source[self.at..].find('\n').map_or(source.len(), |end| self.at + end + 1);
            self.last_was_blank = false;
            self.text_of_line(end, false);
        }
    }

    fn text_of_line(&mut self, end: usize, is_code: bool) {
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

    /// Whether indentation here shows what lies in what, as in a program, and makes no code.
    fn is_nested(&self) -> bool {
        let is_inside = self.details > 0
            || self.bare_fence.is_some()
            || self.open.iter().any(|open| matches!(open.end, End::Named(_)));
        self.prepared.is_mdx && (is_inside || !self.prepared.is_loose) || self.at < self.shortcode_end
    }

    /// The columns before a line that say nothing.
    fn margin(&mut self, column: usize) -> usize {
        let indent = self.open.last().map_or(0, |open| open.indent);
        let is_in_item =
            self.is_in_list && self.list_boxes >= self.open.len() && column > self.margin + indent;
        if !self.is_nested() {
            self.margin = self.indentation();
        } else if self.state == State::Markdown && !is_in_item {
            self.margin = column.saturating_sub(indent);
            self.list_boxes = self.list_boxes.min(self.open.len().saturating_sub(1));
        }
        self.margin
    }

    /// The columns that boxes around here have put before every line.
    fn indentation(&self) -> usize {
        INDENTATION * self.open.iter().filter(|open| open.end == End::Indented).count()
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
