//! Rewrites a diagram's source for `merman`. Every line keeps its number, so that errors can be located.
//!
//! The rewrites remove styling that the theme controls, protect text that Mermaid would lose, and repair some common
//! mistakes.

mod chart;
mod class;
mod flowchart;
mod markup;
mod sequence;
mod stand_ins;
mod styling;

use std::ops::Range;

use serde_json::Value;
use unicode_width::UnicodeWidthChar as _;

use super::library::{self, Spacing};
use super::model::{GROUPS_MAX, PARTS_MAX};
use super::{Fault, Kind};
pub(super) use stand_ins::StandIns;

/// The maximum number of nonempty lines in a graph or sequence diagram. It can be high because graphs have a separate
/// limit on nodes and edges, and sequence diagrams are laid out in linear time.
const LINES_MAX: usize = 5_000;
/// The maximum length of a line, in bytes.
const LINE_MAX: usize = 20_000;

/// The extent to which the source is rewritten. Each level is tried only if the previous level fails to parse.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Leniency {
    Strict,
    /// Also repairs mistakes such as parentheses in an unquoted label.
    Repaired,
    /// Also removes all styling statements.
    Unstyled,
}

/// The source of a Mermaid diagram as the author wrote it, with its type, title and settings.
pub(super) struct Source<'a> {
    written: &'a str,
    /// The source lines, with comments, front matter and directives replaced by empty lines.
    lines: Vec<&'a str>,
    /// The index of the line that declares the diagram's type.
    header: usize,
    pub(super) kind: Kind,
    /// The title from the front matter or `accTitle`.
    pub(super) title: Option<String>,
    /// The author's Mermaid configuration.
    pub(super) settings: Value,
}

/// A diagram's source after it has been rewritten for `merman`.
pub(super) struct Prepared {
    pub(super) text: String,
    pub(super) stand_ins: StandIns,
}

impl Prepared {
    /// A label of the parsed model as plain text on one line.
    pub(super) fn plain(&self, label: &str) -> String {
        self.stand_ins.restore(&markup::without_markup(label)).replace('\u{200b}', "")
    }
}

impl<'a> Source<'a> {
    /// Finds the diagram's type, and checks the limits that apply before it is parsed.
    pub(super) fn new(written: &'a str) -> Result<Self, Fault> {
        let (lines, title) = statements(written);
        let header = lines.iter().position(|line| !line.trim().is_empty());
        let header = header.ok_or_else(|| Fault::whole("the diagram is empty"))?;
        let keyword = lines[header].trim().split([' ', '\t', ';', ':']).next().unwrap_or_default();
        let kind = Kind::of(keyword).ok_or_else(|| Fault {
            at: line_range(written, header),
            message: format!("unsupported diagram type `{keyword}`"),
        })?;

        let mut source = Self { written, lines, header, kind, title, settings: Value::Null };
        source.check_size()?;
        if kind == Kind::Flowchart {
            flowchart::check_direction(source.lines[header])
                .map_err(|message| Fault { at: source.line(header), message })?;
        }

        if written.contains("%%{") || written.trim_start().starts_with("---") {
            source.settings = library::author_settings(written);
        }
        Ok(source)
    }

    fn check_size(&self) -> Result<(), Fault> {
        let check_count = |limit, what, counts: &dyn Fn(&str) -> bool| {
            let excess = self.lines.iter().enumerate().filter(|(_, line)| counts(line.trim())).nth(limit);
            excess.map_or(Ok(()), |(index, _)| Err(Fault::too_large(self.line(index), limit, what)))
        };

        let may_be_long = self.kind.is_graph() || self.kind == Kind::Sequence;
        check_count(if may_be_long { LINES_MAX } else { PARTS_MAX }, "lines", &|line| !line.is_empty())?;
        if let Some(index) = self.lines.iter().position(|line| line.len() > LINE_MAX) {
            return Err(Fault::too_large(self.line(index), LINE_MAX, "bytes in a line"));
        }

        // `a & b --> c & d` creates an edge for every pair, so limit the `&` operators before parsing.
        let ampersand_count = |line: &&str| line.matches("& ").count();
        if self.kind == Kind::Flowchart && self.lines.iter().map(ampersand_count).sum::<usize>() > PARTS_MAX {
            return Err(Fault::too_large(0..0, PARTS_MAX, "nodes and edges"));
        }

        check_count(GROUPS_MAX, "groups", &|line| match self.kind {
            Kind::Flowchart => line.starts_with("subgraph"),
            Kind::State => line.starts_with("state ") && line.ends_with('{'),
            Kind::Class => line.starts_with("namespace "),
            _ => false,
        })
    }

    /// The range of a line in the source, without its indentation.
    pub(super) fn line(&self, index: usize) -> Range<usize> {
        line_range(self.written, index)
    }

    /// The range of the first line that matches, or an empty range.
    pub(super) fn line_where(&self, matches: impl Fn(&str) -> bool) -> Range<usize> {
        self.lines.iter().position(|line| matches(line.trim())).map_or(0..0, |index| self.line(index))
    }

    /// Rewrites the source for `merman`: first each line's styling and text, then the syntax of the diagram's type.
    pub(super) fn prepare(&self, leniency: Leniency, spacing: Spacing) -> Prepared {
        let mut stand_ins = StandIns::new(self.written);
        let is_repaired = leniency != Leniency::Strict;
        let mut lines: Vec<String> = Vec::new();
        for (line, action) in self.lines.iter().zip(styling::actions(self.kind, &self.lines, leniency)) {
            lines.push(match action {
                styling::Action::Remove => String::new(),
                styling::Action::Keep => protect_names(self.kind, line, is_repaired, &mut stand_ins),
                styling::Action::Rewrite => protect(self.kind, line, is_repaired, &mut stand_ins),
            });
        }

        let (head, body) = lines.split_at_mut(self.header + 1);
        let header = &mut head[self.header];
        match self.kind {
            Kind::Flowchart => flowchart::rewrite(header, body, is_repaired, &mut stand_ins),
            Kind::Sequence => sequence::rewrite(body, is_repaired, spacing, &mut stand_ins),
            Kind::State => {
                for line in body {
                    rewrite_state(line, is_repaired, &mut stand_ins);
                }
            }
            Kind::Er => {
                for line in body {
                    quote_relationship(line);
                }
            }
            Kind::Class => class::rewrite(body, &mut stand_ins),
            Kind::Timeline if spacing == Spacing::Compact => {
                "timeline TD".clone_into(header);
                chart::rewrite(self.kind, body, is_repaired, &mut stand_ins);
            }
            kind => chart::rewrite(kind, body, is_repaired, &mut stand_ins),
        }

        Prepared { text: lines.join("\n") + "\n", stand_ins }
    }
}

/// Replaces characters in a line with placeholders where Mermaid would otherwise interpret them as HTML or formulas.
fn protect(kind: Kind, line: &str, is_repaired: bool, stand_ins: &mut StandIns) -> String {
    let line = markup::decode_references(&markup::simplify_tags(kind, line, stand_ins), stand_ins);
    let line = if kind.is_graph() { line.replace("\\n", "<br>") } else { line };
    let has_formula = line.contains("$$");
    let line = stand_ins.hide(&line, |c| has_formula && c == '$');
    protect_names(kind, &line, is_repaired, stand_ins)
}

/// If `is_repaired` is set, replaces non-ASCII characters in a flowchart or class diagram with placeholders, because
/// those grammars reject emoji and combining marks in names. Whitespace and wide letters are left unchanged, so that
/// lines can still break there.
fn protect_names(kind: Kind, line: &str, is_repaired: bool, stand_ins: &mut StandIns) -> String {
    let has_strict_names = is_repaired && matches!(kind, Kind::Flowchart | Kind::Class);
    let is_unusual =
        |c: char| !(c.is_ascii() || c.is_whitespace() || c.is_alphabetic() && c.width() == Some(2));
    stand_ins.hide(line, |c| has_strict_names && is_unusual(c))
}

/// Rewrites a state diagram line so that a semicolon in a label doesn't start a new state. If `is_repaired` is set,
/// also replaces hyphens in names with placeholders.
fn rewrite_state(line: &mut String, is_repaired: bool, stand_ins: &mut StandIns) {
    if is_repaired && !matches!(styling::first_word(line).0, "style" | "classDef") {
        *line = stand_ins.hide_in_words(line, '-');
    }

    // The label follows a colon, but `:::` assigns a class. Text with an arrow holds another transition.
    let label = line.rsplit(":::").next().and_then(|tail| tail.split_once(':')).map(|(_, label)| label);
    if let Some(label) = label.filter(|label| !label.contains("-->")) {
        let start = line.len() - label.len();
        let label = stand_ins.hide(label.trim_end().trim_end_matches(';'), |c| c == ';');
        line.replace_range(start.., &label);
    }
}

/// Quotes the label of an entity relationship, because Mermaid would otherwise parse the label's second word as another
/// entity.
fn quote_relationship(line: &mut String) {
    let (relationship, label) = match line.rsplit_once(':') {
        Some((relationship, label)) if !relationship.ends_with("::") => (relationship, label.trim()),
        _ => (line.as_str(), ""),
    };

    // A line is a relationship if it has `--` or `..` outside quotes.
    let unquoted: String = relationship.split('"').step_by(2).collect();
    if (unquoted.contains("--") || unquoted.contains("..")) && !label.contains('"') {
        *line = format!("{relationship} : \"{label}\"");
    }
}

fn line_range(text: &str, index: usize) -> Range<usize> {
    let mut lines = text.split('\n');
    let start: usize = lines.by_ref().take(index).map(|line| line.len() + 1).sum();
    let Some(line) = lines.next() else { return 0..0 };
    let start = start + line.len() - line.trim_start().len();
    start..start + line.trim().len()
}

/// Returns the source's lines and its title. Comments, front matter, directives, `accTitle` and `accDescr` become empty
/// lines.
fn statements(source: &str) -> (Vec<&str>, Option<String>) {
    let mut title = None;
    // The delimiter that ends the current block.
    let mut block_end: Option<&str> = None;
    let mut has_begun = false;
    let mut lines = Vec::new();

    for line in source.lines() {
        let words = line.trim();
        let value = |key: &str| {
            let value = words.strip_prefix(key)?.trim_start().strip_prefix(':')?.trim();
            let unquoted =
                ['"', '\''].iter().find_map(|quote| value.strip_prefix(*quote)?.strip_suffix(*quote));
            Some(unquoted.unwrap_or(value).to_owned())
        };

        let mut is_hidden = true;
        match block_end {
            Some(end) => {
                if end == "---" && title.is_none() {
                    title = value("title");
                }
                if words.ends_with(end) {
                    block_end = None;
                }
            }
            None if words == "---" && !has_begun => block_end = Some("---"),
            None if words.starts_with("%%{") && !words.contains("}%%") => block_end = Some("}%%"),
            None if words.starts_with("%%") || value("accDescr").is_some() => {}
            None if words.starts_with("accDescr") && words.contains('{') => {
                block_end = if words.contains('}') { None } else { Some("}") };
            }
            None if value("accTitle").is_some() => title = title.or_else(|| value("accTitle")),
            None => is_hidden = false,
        }

        has_begun |= !is_hidden && !words.is_empty();
        lines.push(if is_hidden { "" } else { line });
    }

    (lines, title.filter(|title| !title.is_empty()))
}
