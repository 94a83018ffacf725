//! Finds what `site-gen grade` needs from a site: an exercise, and the runtime that checks its solutions.

use std::collections::BTreeMap;
use std::path::Path;

use super::discover::discover;
use crate::base::diagnostic::{alternatives, nearest};
use crate::demos::exercise_runtime;
use crate::site::exercises::grading::GradedExercise;
use crate::{BuildOptions, Diagnostic, Error, Progress, Severity};

/// Reads the exercise that has the given name in `site.toml`, or else the one in the folder with that path. `tests` is a
/// file of private tests. The inner error has the problems in these files.
///
/// # Errors
/// Returns an error if the configuration cannot be read, or if there is no such exercise.
pub fn exercise_to_grade(
    options: &BuildOptions,
    name: &str,
    tests: Option<&Path>,
) -> Result<Result<GradedExercise, Vec<Diagnostic>>, Error> {
    let mut found = discover(options)?;
    let exercises = &found.config.exercises;
    if let Some(entry) = exercises.get(name) {
        return Ok(GradedExercise::read(&options.beside(&entry.path), options.root(), tests));
    }
    if Path::new(name).is_dir() {
        return Ok(GradedExercise::read(Path::new(name), options.root(), tests));
    }

    // An error in `site.toml` may be why the exercise is missing.
    found.diagnostics.retain(|problem| problem.severity == Severity::Error);
    if !found.diagnostics.is_empty() {
        return Ok(Err(found.diagnostics));
    }
    let known = || exercises.keys().map(String::as_str);
    let hint = match nearest(name, known()) {
        Some(nearest) => format!("did you mean `{nearest}`?"),
        None if exercises.is_empty() => {
            "run this in the site's folder, or pass the exercise's folder".to_owned()
        }
        None => format!("use {}, or the path of an exercise's folder", alternatives(known())),
    };
    Err(Error::Environment(format!("unknown exercise `{name}`; {hint}")))
}

/// Returns the files of the exercise runtime, by their names in `assets/`. It compiles them if necessary.
///
/// # Errors
/// Returns an error if a tool is missing or the modules do not compile.
pub fn grading_runtime(
    options: &BuildOptions,
    needs_interpreter: bool,
    progress: &dyn Progress,
) -> Result<BTreeMap<String, Vec<u8>>, Error> {
    Ok(exercise_runtime::for_grading(options, needs_interpreter, progress)?.files)
}
