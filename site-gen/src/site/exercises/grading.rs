//! Reads the parts of an exercise that the grader needs. Its task and hints may be missing or invalid.

use std::path::Path;

use super::folder::File;
use super::imports;
use crate::Diagnostic;
use crate::base::files::path::displayed;
use crate::base::formats::text;

/// An exercise, as the grader sees it.
#[derive(Debug)]
pub struct GradedExercise {
    /// The text of `model.js`, with its imports expanded, followed by any private tests.
    pub model: String,
    /// The text of `solution.js`.
    pub solution: String,
    /// The path of `solution.js`, for messages.
    pub solution_file: String,
}

impl GradedExercise {
    /// Reads the exercise in `folder`, of the site in `root`.
    pub(crate) fn read(folder: &Path, root: &Path, tests: Option<&Path>) -> Result<Self, Vec<Diagnostic>> {
        let read = |path: &Path| {
            let name = displayed(path);
            match text::read(path) {
                Ok(text) => Ok(File { name, text }),
                Err(cause) => Err(vec![cause.diagnostic(name)]),
            }
        };

        let mut problems = Vec::new();
        let mut model =
            imports::expand(&read(&folder.join("model.js"))?, folder, root, &mut Vec::new(), &mut problems);
        if !problems.is_empty() {
            return Err(problems);
        }
        if let Some(tests) = tests {
            // The model may end in a comment, or without a semicolon.
            model += "\n;\n";
            model += &read(tests)?.text;
        }

        let solution = read(&folder.join("solution.js"))?;
        Ok(Self { model, solution: solution.text, solution_file: solution.name })
    }
}
