//! Replaces each `import "FILE";` line of a model with that file's text, so that exercises can share code.

use std::ops::Range;
use std::path::{Path, PathBuf};

use super::folder::{FILE_BYTES_MAX, File};
use crate::Diagnostic;
use crate::base::files::path::{is_open, real_path};
use crate::base::formats::text::{self, ReadError};

/// Returns the text of `model` with its imports expanded, and adds every file that it looked for to `requested`.
///
/// Imported text is published, so it must come from the project at `root`. An exercise whose `folder` is outside the
/// project may import from that folder's parent instead.
pub(super) fn expand(
    model: &File,
    folder: &Path,
    root: &Path,
    requested: &mut Vec<PathBuf>,
    problems: &mut Vec<Diagnostic>,
) -> String {
    let root = real_path(root);
    let real_folder = real_path(folder);
    let boundary = if real_folder.starts_with(&root) { &root } else { real_folder.parent().unwrap_or(&root) };

    let mut expanded = String::new();
    let mut copied = 0;
    let mut seen = Vec::new();
    for span in import_lines(&model.text) {
        let error = |message: String, hint: &str| model.error(span.clone(), message).hint(hint);
        let Some(name) = imported_name(&model.text[span.clone()]) else {
            let hint = "write it like `import \"../shared.js\";`, without indentation";
            problems.push(error("an import must name one `.js` file, and be alone on its line".into(), hint));
            continue;
        };

        let path = folder.join(name);
        let real = real_path(&path);
        if Path::new(name).is_absolute() || !is_open(boundary, &real) {
            let message = format!("cannot import `{name}`: it is hidden or outside the project");
            problems
                .push(error(message, "move the file beside the exercise's folder, and use a relative path"));
            continue;
        }

        if seen.contains(&real) {
            problems.push(error(format!("`{name}` is already imported"), "remove this line"));
            continue;
        }
        seen.push(real);

        match text::read(&path) {
            Ok(text) => {
                let file = File { name: path.display().to_string(), text };
                problems.extend(check_imported(&file));
                expanded += &model.text[copied..span.start];
                expanded += &file.text;
                copied = span.end;
            }
            Err(ReadError::Io(cause)) => {
                problems.push(error(
                    format!("cannot import `{name}`: {cause}"),
                    "the path is relative to `model.js`",
                ));
            }
            Err(cause) => problems.push(cause.diagnostic(path.display().to_string())),
        }
    }

    requested.append(&mut seen);
    expanded + &model.text[copied..]
}

fn check_imported(file: &File) -> Option<Diagnostic> {
    if file.text.len() > FILE_BYTES_MAX {
        return Some(file.too_large());
    }
    let nested = import_lines(&file.text).next()?;
    Some(file.error(nested, "an imported file cannot have imports").hint("move this line to `model.js`"))
}

/// Returns the spans of the lines that start with `import` and a quotation mark, without trailing whitespace.
fn import_lines(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut end = 0;
    text.split_inclusive('\n').filter_map(move |line| {
        let start = end;
        end += line.len();
        let rest = line.trim().strip_prefix("import")?.strip_prefix([' ', '\t'])?;
        rest.trim_start().starts_with(['"', '\'']).then(|| start..start + line.trim_end().len())
    })
}

/// Accepts only one spelling, which the command-line scripts recognize too.
fn imported_name(line: &str) -> Option<&str> {
    let name = line.strip_circumfix("import \"", "\";")?;
    (name.ends_with(".js") && !name.contains('"')).then_some(name)
}
