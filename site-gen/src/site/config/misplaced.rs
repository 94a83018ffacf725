//! Finds the site's settings below a table's header, where TOML puts any line that is appended to the file.

use toml::Spanned;
use toml::de::{DeString, DeValue};

use super::keys::{self, KEYS};
use super::{Config, Reader, Value};
use crate::Diagnostic;

type Key<'a> = Spanned<DeString<'a>>;

impl Reader<'_> {
    /// Advises moving each of the site's settings out of `table`. That table's problems start at `first_problem`.
    pub(super) fn explain_misplaced(&mut self, table: &str, contents: &Value<'_>, first_problem: usize) {
        for (key, value) in nested_entries(contents) {
            let name: &str = key.get_ref();
            if !KEYS.contains(&name) || !self.starts_line(key) {
                continue;
            }

            let hint = self.advice(name);
            let message = format!("`{name}` is below a table's header, so it is part of `{table}`");
            let error = self.diagnostic(key.span(), message);
            let line = |problem: &Diagnostic| problem.place.as_ref().map(|place| place.line);
            let mut is_rejected = false;
            for problem in
                self.problems[first_problem..].iter_mut().filter(|other| line(other) == line(&error))
            {
                problem.hint = Some(hint.clone());
                is_rejected = true;
            }
            if is_rejected {
                continue;
            }

            // The table accepts any name, so the key may be intended.
            let is_param = table == "params";
            if is_param && withholds(name, value) {
                self.problems.push(error.hint(hint));
            } else if is_param || self.is_valid_setting(name, value) {
                self.problems.push(self.source(key.span()).ignored(error.message).hint(hint));
            }
        }
    }

    /// Whether only a header places `key` in its table, unlike in `params.title` or `params = { title = "…" }`.
    fn starts_line(&self, key: &Key<'_>) -> bool {
        let before = self.text.get(..key.span().start).unwrap_or_default();
        before.trim_end_matches([' ', '\t']).ends_with('\n')
    }

    fn advice(&self, name: &str) -> String {
        // TOML doesn't allow both a header and a dotted key to define one table.
        let header = format!("[{name}]");
        if self.text.lines().any(|line| line.trim_start().starts_with(&header)) {
            return format!(
                "move this line directly below `{header}`, and omit `{name}.`; if that key is already there, merge the two lines"
            );
        }
        format!("to set the site's `{name}`, move this line above the first table")
    }

    fn is_valid_setting(&self, name: &str, value: &Value<'_>) -> bool {
        let mut trial = Reader { file: self.file, text: self.text, problems: Vec::new() };
        keys::read(&mut trial, &mut Config::default(), name, value) && trial.problems.is_empty()
    }
}

/// Whether an entry, or any entry inside it, may be meant to keep something from being published.
pub(super) fn may_withhold(name: &str, value: &Value<'_>) -> bool {
    let is_meant = |name: &str, value: &Value<'_>| name.starts_with("withhold") || withholds(name, value);
    is_meant(name, value)
        || nested_entries(value).into_iter().any(|(key, value)| is_meant(key.get_ref(), value))
}

/// Whether a setting asks to keep something from being published.
fn withholds(name: &str, value: &Value<'_>) -> bool {
    matches!(
        (name, value.get_ref()),
        ("withhold", DeValue::Table(_) | DeValue::Array(_) | DeValue::String(_))
            | ("exercise_solutions", DeValue::Boolean(false))
    ) || name == "blocks" && value.get_ref().as_table().is_some_and(|table| table.contains_key("private"))
}

/// Returns the entries of all tables in `value`, at any depth.
fn nested_entries<'v, 'i>(value: &'v Value<'i>) -> Vec<(&'v Key<'i>, &'v Value<'i>)> {
    match value.get_ref() {
        DeValue::Table(table) => {
            table.iter().chain(table.iter().flat_map(|(_, inner)| nested_entries(inner))).collect()
        }
        DeValue::Array(items) => items.iter().flat_map(nested_entries).collect(),
        _ => Vec::new(),
    }
}
