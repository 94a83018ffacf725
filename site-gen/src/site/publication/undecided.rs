//! Stops the build for the code and settings that probably hide something, but that `site-gen` doesn't run. The owner
//! settles each with a list in `[withhold]`.

use std::collections::BTreeSet;

use super::withhold::patterns_for;
use crate::Diagnostic;
use crate::base::files::path::SourcePath;
use crate::site::Site;

/// A hook, plugin or exclusion that the owner has not settled.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Undecided {
    /// The name of the list in `[withhold]` that settles it.
    pub(crate) name: String,
    /// An error at its line. The message says why it may hide something.
    pub(crate) problem: Diagnostic,
    /// The files that it hides, if they are known. It then matters only if one of them is a published page.
    pub(crate) files: Option<BTreeSet<SourcePath>>,
}

/// Returns the line of `site.toml` that sets the list `name` of `[withhold]`.
pub(crate) fn setting(name: &str, patterns: Vec<String>) -> String {
    let is_bare = name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '-'));
    let key = if is_bare { name.to_owned() } else { format!("{name:?}") };
    format!("withhold.{key} = {}", toml::Value::from(patterns))
}

impl Site {
    /// Returns one error for everything that the owner has yet to settle.
    pub(crate) fn undecided(&self) -> Option<Diagnostic> {
        let selection = &self.publication.selection;
        let mut open = Vec::new();
        for item in &selection.undecided {
            match &item.files {
                None => open.push((item, Vec::new())),
                Some(files) if files.iter().any(|file| self.page_of(file).is_some()) => {
                    open.push((item, patterns_for(&files.iter().collect(), selection.verdicts.keys())));
                }
                Some(_) => {}
            }
        }

        let ((first, _), others) = open.split_first()?;
        let mut message = first.problem.message.clone();
        for (Undecided { problem, .. }, _) in others {
            let line = problem.place.as_ref().map_or(1, |place| place.line);
            message += &format!("; also, at {}:{line}, {}", problem.file, problem.message);
        }

        // Two configurations may have a setting of the same name, but TOML allows a key only once.
        let names = BTreeSet::from_iter(open.iter().map(|(item, _)| item.name.as_str()));
        let lines = names.into_iter().map(|name| {
            let lists = open.iter().filter(|(item, _)| item.name == name);
            format!("`{}`", setting(name, lists.flat_map(|(_, patterns)| patterns.clone()).collect()))
        });
        let hint = format!(
            "add {} at the top of `site.toml`, and list there every file that must stay private; put any private \
             passage in an HTML comment",
            Vec::from_iter(lines).join(" and ")
        );
        Some(Diagnostic { message, ..first.problem.clone().hint(hint) })
    }
}
