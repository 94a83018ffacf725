//! Where boxes begin and end. Which lines begin one is in `boxes`.

use std::collections::BTreeMap;

use super::lines::{INDENTATION, closes_fence, column, continued, opens_fence, prefix_length};
use super::{Box, MARK, Open, Prepared, State, Writer};
use crate::base::javascript;
use crate::markdown::admonitions::{self, BoxKind, End, Opening};
use crate::markdown::shortcode::{Pane, Shortcode};
use crate::markdown::{AlertKind, DEPTH_MAX, Problem};

impl<'a> Writer<'a> {
    pub(super) fn begins_box(&mut self, end: usize, prefix: &str, content: &str) -> bool {
        let Some(Opening { kind, title, end: ends }) = admonitions::opening(content)
            .or_else(|| self.next_tab(prefix, content))
            .or_else(|| self.unknown_box(content))
        else {
            return false;
        };
        if self.open.len() >= DEPTH_MAX || (ends == End::Indented && prefix.contains('>')) {
            return false;
        }
        let shortcode = Shortcode::at(content);
        // A theme may have one of this name that holds nothing.
        if shortcode.as_ref().is_some_and(|shortcode| !self.prepared.has_end(shortcode.name)) {
            return false;
        }
        let place = self.at + prefix.len()..self.at + prefix.len() + content.len();
        let (kind, end) =
            if ends == End::Line("///") { self.with_options(kind, end, prefix) } else { (kind, end) };
        let is_seen = !matches!(kind, BoxKind::Group | BoxKind::CodeTabs);
        let title_at = place.start + content.rfind(title).unwrap_or(0);
        let is_untitled = matches!(kind, BoxKind::Fold(..)) && title.is_empty();
        let (title, title_at, end) =
            self.summary(end).filter(|_| is_untitled).unwrap_or((title, title_at, end));
        let label =
            self.open.last_mut().filter(|_| kind == BoxKind::Tab).and_then(|tabs| tabs.labels.remove(title));
        let mut shown = label.unwrap_or_else(|| title.to_owned());
        if let (Some(id), BoxKind::Alert(_, name) | BoxKind::Fold(name, _)) =
            (id(&self.prepared.source[place.start..end]), &kind)
        {
            shown = format!("{}[](){{#{id}}}", if shown.is_empty() { name } else { &shown });
        }
        self.mark(end, prefix, Box::Start { kind, title: shown, title_at });
        if let Some(shortcode) = &shortcode {
            self.tab_of_code(prefix, shortcode, title);
        }
        let column = column(prefix).max(prefix.len()) + self.indentation();
        self.open.push(Open {
            end: ends,
            column,
            indent: prefix.len(),
            is_seen,
            place,
            holds_tabs: content.trim_start_matches([':', ' ']).starts_with("tabs"),
            labels: labels(content),
            pane: shortcode.map_or(Pane::Silent, |shortcode| shortcode.pane()),
        });
        true
    }

    /// The title that a fold has on the line at an offset, where that title begins, and where the line ends.
    fn summary(&self, start: usize) -> Option<(&'a str, usize, usize)> {
        let line = self.prepared.source[start..].split_inclusive('\n').next()?;
        let (tag, rest) =
            line.split_once('>').filter(|(tag, _)| tag.ends_with("summary") || tag.ends_with("summary\""))?;
        Some((rest.rsplit_once("</")?.0, start + tag.len() + 1, start + line.len()))
    }

    /// A box of Zensical with the options that are indented right under its line, and where those end.
    fn with_options(&self, mut kind: BoxKind, mut end: usize, prefix: &str) -> (BoxKind, usize) {
        let lines = self.prepared.source[end..].split_inclusive('\n');
        for line in lines.take_while(|line| column(line) >= self.margin + prefix.len() + INDENTATION) {
            let Some((key, value)) = line.trim().split_once(':').filter(|(key, _)| !key.contains(' ')) else {
                break;
            };
            match (key, value.trim(), &mut kind) {
                ("type", name, BoxKind::Alert(..)) if let Some(look) = admonitions::look(name) => {
                    kind = BoxKind::Alert(look, admonitions::as_title(name));
                }
                ("open", said, BoxKind::Fold(_, is_open)) => *is_open = said.eq_ignore_ascii_case("true"),
                _ => {}
            }
            end += line.len();
        }
        (kind, end)
    }

    /// Whether a line is the end of the fence that the innermost box began as.
    pub(super) fn ends_fenced_box(&self, content: &str) -> bool {
        let first = self.open.last().and_then(|open| opens_fence(&self.prepared.source[open.place.clone()]));
        matches!(first, Some(State::Fence { mark, length }) if closes_fence(content, mark, length))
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

    /// Leaves only the name of `::: package.Class`, from which plugins of MkDocs write a reference. Its options are indented under it.
    pub(super) fn asks_for_reference(&mut self, end: usize, prefix: &str, content: &str) -> bool {
        let Some(name) = content.trim_start_matches(['#', ' ']).strip_prefix("::: ") else { return false };
        let is_name = name.starts_with(char::is_alphabetic)
            && name.chars().all(|c| c.is_alphanumeric() || "._-".contains(c));
        if !is_name
            || !name.contains('.') && (self.at < self.last_end || admonitions::opening(content).is_some())
        {
            return false;
        }
        self.copy(self.at + prefix.len() + content.len() - name.len() - "::: ".len());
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
            let (name, behind) =
                name.split_at(name.find([' ', '{', '[']).filter(|end| *end > 0).unwrap_or(name.len()));
            let title = behind.split('{').next().unwrap_or_default().trim().trim_matches(['[', ']']);
            let problem = Problem::warning("unsupported", place, format!("no box is called `{name}`"));
            let problem = problem.hint("what it holds is shown, in a plain one where it has a title");
            let is_slip = admonitions::look(name.trim_end_matches('s')).is_some();
            // An element with a class only lays out.
            let is_element = matches!(name, "div" | "section");
            if !is_element {
                self.prepared.problems.push(if is_slip { problem } else { problem.note() });
            }
            match title.is_empty() || title.contains('=') || is_element {
                true => Opening { kind: BoxKind::Group, title: "", end: End::Line(":::") },
                false => Opening {
                    kind: BoxKind::Alert(AlertKind::Note, String::new()),
                    title,
                    end: End::Line(":::"),
                },
            }
        })
    }

    pub(super) fn ends_box(&mut self, end: usize, prefix: &str, content: &str) -> bool {
        let Some(ended) = self.open.iter().rposition(|open| admonitions::closes(content, &open.end)) else {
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
    pub(super) fn leave(&mut self, column: usize) {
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

    pub(super) fn finish(mut self) -> Prepared<'a> {
        if !self.prepared.text.ends_with('\n') && !self.open.is_empty() {
            self.insert("\n");
        }
        // Inside a fence that nobody has closed, the ends of its boxes would be code.
        let mut is_told = false;
        if let State::Fence { mark, length } = self.state
            && !self.open.is_empty()
        {
            let problem = Problem::warning(
                "unbalanced-tag",
                self.fence_line.clone(),
                "this fence is never closed".to_owned(),
            );
            self.prepared.problems.push(problem.hint(&format!("close it with {length} signs or more")));
            is_told = true;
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
                let takes_in = open.is_seen && self.prepared.source[open.place.end..].contains("\n#");
                let is_advice = is_told || open.column > 0 || !takes_in;
                is_told |= !is_advice;
                let problem = problem.hint(&format!("close it with a line `{end}`"));
                self.prepared.problems.push(Problem { is_advice, ..problem });
            }
        }
        self.prepared
    }
}

/// The id in the lines that begin a box: `{#id}`, or `attrs: {id: name}`.
fn id(lines: &str) -> Option<&str> {
    let rest = ["{#", "{ #", "{id: ", "{ id: "].iter().find_map(|start| Some(lines.rsplit_once(start)?.1))?;
    rest.trim_start_matches(['"', '\''])
        .split([' ', '}', ',', '"', '\''])
        .next()
        .filter(|id| !id.is_empty() && !lines.starts_with("{{"))
}

/// Those of Docusaurus' `<Tabs values={[{ value: "a", label: "A" }]}>`.
fn labels(tag: &str) -> BTreeMap<String, String> {
    let values = javascript::parse(tag.split_once("values=").unwrap_or_default().1);
    let said = |tab, key| javascript::text(tab, key).map(str::to_owned);
    javascript::objects(&values).filter_map(|tab| said(tab, "value").zip(said(tab, "label"))).collect()
}

/// Where the last line begins that ends `:::` blocks; 0 for none.
pub(super) fn last_end(source: &str) -> usize {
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
