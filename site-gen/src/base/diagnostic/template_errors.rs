//! Converts Tera's errors to diagnostics with line numbers.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::PathBuf;

use tera::ErrorKind;

use crate::Diagnostic;

/// A set of templates, and the folders that they were read from.
pub(crate) struct TemplateFiles {
    /// The text of each template, by name.
    pub(crate) texts: BTreeMap<String, String>,
    /// Diagnostics refer to the last of these folders that contains the template.
    pub(crate) folders: Vec<PathBuf>,
}

impl TemplateFiles {
    /// Converts an error from compiling the templates.
    pub(crate) fn of_compilation(&self, error: &tera::Error) -> Vec<Diagnostic> {
        match error.kind() {
            ErrorKind::Msg(text) => self.reported(text),
            _ => vec![self.of_rendering(self.fallback(), error)],
        }
    }

    /// Converts an error from rendering the template `name`.
    pub(crate) fn of_rendering(&self, name: &str, error: &tera::Error) -> Diagnostic {
        match error.kind() {
            ErrorKind::SyntaxError(report) | ErrorKind::RenderingError(report) => {
                let name = if report.filename().is_empty() { name } else { report.filename() };
                let line = report.span().start_line;
                let column = report.span().start_col;
                let length = report.span().end_col.saturating_sub(column).max(1);
                self.error(name, report.message()).at(self.text(name), self.range(name, line, column, length))
            }
            ErrorKind::MissingParent { current, parent } => {
                let message = format!("cannot extend `{parent}`: template not found");
                self.at_tag(current, "extends", message).did_you_mean(parent, self.names())
            }
            ErrorKind::CircularExtend { tpl, inheritance_chain } => {
                let message = format!("`{tpl}` extends itself{}", cycle_suffix(inheritance_chain, tpl));
                self.at_tag(tpl, "extends", message)
            }
            ErrorKind::CircularInclude { tpl, include_chain } => {
                let message = format!("`{tpl}` includes itself{}", cycle_suffix(include_chain, tpl));
                self.at_tag(tpl, "include", message)
            }
            other => self.error(name, &other.to_string()),
        }
    }

    /// Converts Tera's combined error report for all templates into diagnostics. Tera provides the report only as text
    /// formatted for a terminal.
    fn reported(&self, text: &str) -> Vec<Diagnostic> {
        let lines: Vec<&str> = text.lines().collect();
        let found: Vec<Diagnostic> =
            (0..lines.len()).filter_map(|start| self.parse_error(&lines[start..])).collect();
        if !found.is_empty() {
            return found;
        }

        // The message has no location, so use the last template that it names.
        let named = text.split('`').rfind(|word| self.texts.contains_key(*word));
        vec![self.error(named.unwrap_or(self.fallback()), text)]
    }

    /// Parses the error that starts at the first of `lines`, if one does.
    fn parse_error(&self, lines: &[&str]) -> Option<Diagnostic> {
        let message = lines.first()?.strip_prefix("error: ")?;

        // The second line is `--> name:line:column`, and the fifth underlines the span with carets.
        let mut location = lines.get(1)?.trim_start().strip_prefix("--> ")?.rsplitn(3, ':');
        let column: usize = location.next()?.parse().ok()?;
        let line: usize = location.next()?.parse().ok()?;
        let name = location.next()?;
        let length = lines.get(4).map_or(0, |line| line.matches('^').count()).max(1);

        let range = self.range(name, line, column.saturating_sub(1), length);
        let problem = self.error(name, message).at(self.text(name), range);
        let missing = message.strip_prefix("Unknown template `").map(|name| name.trim_end_matches('`'));
        Some(match missing {
            Some(missing) => problem.did_you_mean(missing, self.names()),
            None => problem,
        })
    }

    /// Creates an error for the template `name`, without a position.
    pub(crate) fn error(&self, name: &str, message: &str) -> Diagnostic {
        // Start with a lowercase letter, like all other diagnostics.
        let mut letters = message.chars();
        let first = letters.next().into_iter().flat_map(char::to_lowercase);
        let message: String = first.chain(letters).collect();

        let mut files = self.folders.iter().rev().map(|folder| folder.join(name));
        let file = files.clone().find(|file| file.exists()).or_else(|| files.next()).unwrap_or_default();
        Diagnostic::error("template", file.display().to_string(), message)
    }

    /// The template to which an error without a location is attributed.
    fn fallback(&self) -> &str {
        self.names().find(|name| *name == "base.html").or_else(|| self.names().next()).unwrap_or_default()
    }

    fn text(&self, name: &str) -> &str {
        self.texts.get(name).map_or("", String::as_str)
    }

    fn names(&self) -> impl Iterator<Item = &str> {
        self.texts.keys().map(String::as_str)
    }

    /// Returns the range of `length` bytes that starts at a 1-based line and a 0-based column of the template `name`.
    fn range(&self, name: &str, line: usize, column: usize, length: usize) -> Range<usize> {
        let before = self.text(name).split_inclusive('\n').take(line.saturating_sub(1));
        let start = before.map(str::len).sum::<usize>() + column;
        start..start + length
    }

    /// Creates a diagnostic at the first occurrence of `tag`.
    fn at_tag(&self, name: &str, tag: &str, message: String) -> Diagnostic {
        let problem = self.error(name, &message);
        match self.text(name).find(tag) {
            Some(start) => problem.at(self.text(name), start..start + tag.len()),
            None => problem,
        }
    }
}

/// Formats the other templates in a cycle, as in "through `a.html`".
fn cycle_suffix(chain: &[String], name: &str) -> String {
    let others: Vec<&str> = chain.iter().map(String::as_str).filter(|other| *other != name).collect();
    if others.is_empty() { String::new() } else { format!(" through `{}`", others.join("`, `")) }
}
