//! A site's source files in a temporary folder. The package `whole-site-tests` includes this file too.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use site_gen::internal::Generated;
use site_gen::{BuildOptions, BuildReport, DemoMode, Silent};
use tempfile::TempDir;
use walkdir::WalkDir;

/// A project that is deleted on drop. Its methods panic if a file operation fails.
///
/// The project's folder has a temporary parent, so a name such as `../cache` is outside the project but is still deleted.
#[derive(Debug)]
pub struct Project {
    root: PathBuf,
    _parent: TempDir,
}

impl Project {
    /// Creates a project from pairs of a relative path and a text. A later entry replaces an earlier one.
    #[must_use]
    pub fn of(files: &[(&str, &str)]) -> Self {
        let project = Self::inside(TempDir::new().expect("a temporary folder"));
        files.iter().for_each(|(name, text)| project.write(name, text));
        project
    }

    /// Creates an empty project in `parent`.
    #[must_use]
    pub fn inside(parent: TempDir) -> Self {
        let root = parent.path().join("project");
        fs::create_dir(&root).expect("the project's folder");
        Self { root, _parent: parent }
    }

    /// Returns the project's folder.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.root
    }

    /// Returns the absolute path of a file or folder, with the platform's separators.
    #[must_use]
    pub fn join(&self, name: &str) -> PathBuf {
        name.split('/').fold(self.root.clone(), |mut path, part| {
            if part == ".." {
                path.pop();
            } else {
                path.push(part);
            }
            path
        })
    }

    /// Writes a file, and creates its folders.
    pub fn write(&self, name: &str, contents: impl AsRef<[u8]>) {
        fs::write(self.with_folders(name), contents).unwrap_or_else(|error| panic!("{name}: {error}"));
    }

    /// Writes an executable script.
    #[cfg(unix)]
    pub fn write_script(&self, name: &str, text: &str) {
        // A child process writes it. If this process had the file open during another test's `fork`, executing the script
        // would fail with "text file busy".
        let mut shell = std::process::Command::new("sh");
        shell.args(["-c", "printf %s \"$1\" >\"$2\" && chmod +x \"$2\"", "sh", text]);
        assert!(shell.arg(self.with_folders(name)).status().expect("a shell").success(), "{name}");
    }

    /// Creates a symbolic link, and its folders.
    #[cfg(unix)]
    pub fn symlink(&self, name: &str, target: impl AsRef<Path>) {
        std::os::unix::fs::symlink(target, self.with_folders(name))
            .unwrap_or_else(|error| panic!("{name}: {error}"));
    }

    /// Reads a text file.
    #[must_use]
    #[track_caller]
    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    /// Returns the contents of every file under a folder, by its path relative to that folder.
    #[must_use]
    pub fn files(&self, folder: &str) -> BTreeMap<String, Vec<u8>> {
        files_in(&self.join(folder))
    }

    /// Returns options that compile no demos and need no `site.toml`.
    #[must_use]
    pub fn options(&self) -> BuildOptions {
        let defaults = BuildOptions::new(self.join("site.toml"));
        BuildOptions { demos: DemoMode::None, config_required: false, ..defaults }
    }

    /// Builds the site in memory, with [`Project::options`].
    #[must_use]
    pub fn generate(&self) -> Generated {
        site_gen::internal::generate(&self.options(), &Silent).unwrap_or_else(|error| panic!("{error}"))
    }

    /// Builds the site into `dist`, with [`Project::options`].
    pub fn build_to_disk(&self) -> BuildReport {
        site_gen::build(&self.options(), &Silent).unwrap_or_else(|error| panic!("{error}"))
    }

    fn with_folders(&self, name: &str) -> PathBuf {
        let path = self.join(name);
        fs::create_dir_all(path.parent().expect("a parent folder")).expect("a folder");
        path
    }
}

impl AsRef<Path> for Project {
    fn as_ref(&self) -> &Path {
        self.path()
    }
}

/// Lists a folder of the repository in order, without hidden files such as the `.DS_Store` that macOS adds.
///
/// # Panics
/// If the folder can't be read.
#[must_use]
pub fn visible_entries(folder: &Path) -> Vec<PathBuf> {
    let entries = WalkDir::new(folder).min_depth(1).max_depth(1).sort_by_file_name().into_iter();
    let visible = entries.filter_entry(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    visible.map(|entry| entry.expect("an entry").into_path()).collect()
}

/// Like [`Project::files`], for any folder.
pub(crate) fn files_in(folder: &Path) -> BTreeMap<String, Vec<u8>> {
    let paths =
        WalkDir::new(folder).follow_links(true).into_iter().map(|entry| entry.expect("an entry").into_path());
    let read = |path: PathBuf| {
        let name =
            path.strip_prefix(folder).expect("a path in the folder").to_string_lossy().replace('\\', "/");
        (name, fs::read(&path).expect("a readable file"))
    };
    paths.filter(|path| path.is_file()).map(read).collect()
}
