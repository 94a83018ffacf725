//! A list of changes to files that is applied completely or not at all.

use std::fs;
use std::path::{Path, PathBuf};

use site_gen::Error;
use site_gen::internal::{create_file, displayed, replace_file};

/// A function that writes generated files into a folder.
type Generator = fn(&Path) -> Result<(), Error>;

enum Change {
    Create { text: String },
    Edit { old: String, new: String },
    Generate(Generator),
}

/// An action that reverts one change to the file system.
enum Undo<'a> {
    RemoveFile(&'a Path),
    RemoveFolder(&'a Path),
    Restore(&'a Path, &'a str),
}

/// A list of file changes that have not been applied yet.
#[derive(Default)]
pub(super) struct Plan {
    changes: Vec<(PathBuf, Change)>,
}

impl Plan {
    /// Plans the creation of a file, which must not exist yet.
    pub(super) fn create(&mut self, path: PathBuf, text: String) {
        self.changes.push((path, Change::Create { text }));
    }

    /// Plans to replace the text of an existing file. `old` is restored if a later change fails.
    pub(super) fn edit(&mut self, path: PathBuf, old: String, new: String) {
        self.changes.push((path, Change::Edit { old, new }));
    }

    /// Plans to create or regenerate a folder of generated files. An existing folder is not restored if a later change
    /// fails.
    pub(super) fn generate(&mut self, folder: PathBuf, generator: Generator) {
        self.changes.push((folder, Change::Generate(generator)));
    }

    /// Applies the changes and returns one line of output for each. If a change fails, the earlier changes are
    /// reverted.
    pub(super) fn apply(mut self) -> Result<String, Error> {
        // Edits come last, so that a running `serve` never sees a reference to a file that does not exist yet.
        self.changes.sort_by_key(|(_, change)| matches!(change, Change::Edit { .. }));
        let mut undo = Vec::new();
        let lines = self.changes.iter().map(|(path, change)| {
            let verb = change.apply(path, &mut undo)?;
            Ok(format!("{verb}  {}\n", displayed(path)))
        });
        let report: Result<String, Error> = lines.collect();
        report.map_err(|error| {
            let failures = undo.iter().rev().filter_map(|step| step.run().err());
            failures.fold(error, |error, failure| Error::Environment(format!("{error}\nerror: {failure}")))
        })
    }
}

impl Change {
    fn apply<'a>(&'a self, path: &'a Path, undo: &mut Vec<Undo<'a>>) -> Result<&'static str, Error> {
        match self {
            Self::Create { text } => {
                create_folders(path.parent().unwrap_or(Path::new("")), undo)?;
                create_file(path, text.as_bytes()).map_err(Error::io("create", path))?;
                undo.push(Undo::RemoveFile(path));
                Ok("created")
            }
            Self::Edit { old, new } => {
                replace_file(path, new.as_bytes()).map_err(Error::io("write", path))?;
                undo.push(Undo::Restore(path, old));
                Ok("updated")
            }
            Self::Generate(generator) => {
                let verb = if path.exists() { "updated" } else { "created" };
                create_folders(path, undo)?;
                generator(path)?;
                Ok(verb)
            }
        }
    }
}

impl Undo<'_> {
    fn run(&self) -> Result<(), Error> {
        match *self {
            Self::RemoveFile(path) => fs::remove_file(path).map_err(Error::io("remove", path)),
            Self::RemoveFolder(path) => fs::remove_dir_all(path).map_err(Error::io("remove", path)),
            Self::Restore(path, text) => {
                replace_file(path, text.as_bytes()).map_err(Error::io("restore", path))
            }
        }
    }
}

fn create_folders<'a>(folder: &'a Path, undo: &mut Vec<Undo<'a>>) -> Result<(), Error> {
    let missing = folder.ancestors().take_while(|path| !path.as_os_str().is_empty() && !path.is_dir());
    for path in missing.collect::<Vec<_>>().into_iter().rev() {
        fs::create_dir(path).map_err(Error::io("create", path))?;
        undo.push(Undo::RemoveFolder(path));
    }
    Ok(())
}
