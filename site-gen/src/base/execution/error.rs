//! Errors in the environment, which editing the content cannot fix.

use std::io;
use std::path::{Path, PathBuf};

use crate::base::files::path::displayed;

/// An error that prevents the program from running. Problems in the content are [`crate::Diagnostic`]s instead.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// A file or folder could not be read or written.
    #[error("cannot {action} `{}`: {source}", displayed(path))]
    Io {
        /// The attempted action, such as `read`.
        action: &'static str,
        /// The path of the file or folder.
        path: PathBuf,
        /// The underlying I/O error.
        source: io::Error,
    },
    /// The output folder is not empty and was not created by this program.
    #[error(
        "`{}` is not empty and was not created by site-gen (it has no `{}`); choose another folder with `--out`",
        displayed(path),
        crate::base::output::MARKER
    )]
    ForeignOutput {
        /// The output folder.
        path: PathBuf,
    },
    /// The output folder contains the site's content or configuration.
    #[error(
        "`{}` contains the content or the configuration; choose another output folder with `--out`",
        displayed(path)
    )]
    OutputOverSource {
        /// The output folder.
        path: PathBuf,
    },
    /// Any other fatal error, with its full message.
    #[error("{0}")]
    Environment(String),
}

impl Error {
    /// Returns a closure for `map_err` that adds the action and path to an I/O error.
    #[doc(hidden)]
    pub fn io(action: &'static str, path: &Path) -> impl FnOnce(io::Error) -> Self {
        let path = path.to_path_buf();
        move |source| Self::Io { action, path, source }
    }

    /// Like [`Error::io`], for an error in walking `folder`, whose own message lacks its cause.
    pub(crate) fn walk(folder: &Path) -> impl FnOnce(walkdir::Error) -> Self {
        move |error| {
            let path = error.path().unwrap_or(folder).to_path_buf();
            let source = error.into_io_error().unwrap_or_else(|| io::Error::other("its links form a loop"));
            Self::Io { action: "read", path, source }
        }
    }
}
