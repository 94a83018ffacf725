//! Reports the keys of sidebar entries that an adapter does not read.

use std::collections::{BTreeMap, BTreeSet};

use super::audit::{line, listed};
use super::scripts::Script;
use crate::Diagnostic;
use crate::base::formats::javascript::{self, Node};
use crate::base::formats::values::locate;

/// The maximum number of keys to collect from one script. Each needs a search for its line.
const KEYS_MAX: usize = 100;

/// The dotted paths of the unknown keys, by the index of their script.
#[derive(Default)]
pub(super) struct UnknownKeys(BTreeMap<usize, BTreeSet<String>>);

impl UnknownKeys {
    /// Records the keys of `entry` that are not in `known`, a list of paths that are separated by white space. An object is
    /// searched only if `known` names one of its keys.
    pub(super) fn add(&mut self, script: usize, entry: &[Node], known: &str) {
        for (key, value) in javascript::properties(entry) {
            let prefix = format!("{key}.");
            let paths = match value {
                [Node::Group('{', inner)]
                    if known.split_whitespace().any(|path| path.starts_with(&prefix)) =>
                {
                    javascript::properties(inner).map(|(inner, _)| format!("{prefix}{inner}")).collect()
                }
                _ => vec![key.to_owned()],
            };
            for path in paths.into_iter().filter(|path| known.split_whitespace().all(|other| other != path)) {
                let found = self.0.entry(script).or_default();
                found.extend((found.len() < KEYS_MAX).then_some(path));
            }
        }
    }

    /// Returns one note for each script with unknown keys.
    pub(super) fn notes(&self, scripts: &[Script]) -> Vec<Diagnostic> {
        let notes = self.0.iter().filter_map(|(script, keys)| {
            let Script { path, file } = &scripts[*script];
            let note = Diagnostic::warning("ignored-setting", path.display().to_string(), "").note();
            let locations = keys.iter().map(|key| {
                // A main script has other objects with keys of the same names before its sidebar.
                let below = locate(&file.text, &format!("sidebar.{key}")).1;
                let is_found = key.rsplit('.').next() == file.text.get(below.clone());
                let span = if is_found { below } else { locate(&file.text, key).1 };
                (key, note.clone().at(&file.text, span))
            });
            let mut found: Vec<_> = locations.collect();
            found.sort_by_key(|(_, note)| line(note));
            let names = listed(found.iter().map(|(key, note)| format!("`{key}` (line {})", line(note))));
            let message = format!("these keys of sidebar entries are not supported and are ignored: {names}");
            Some(Diagnostic { message, ..found.into_iter().next()?.1 })
        });
        notes.collect()
    }
}
