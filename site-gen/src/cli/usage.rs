//! Explains mistakes in a command line, such as a command that only another generator has.

use std::path::{Path, PathBuf};

use clap::error::{ContextKind, ContextValue, ErrorKind};

use super::alias::adapt_hints;

/// Validates the folder that a command runs in.
pub(super) fn site_folder(path: PathBuf) -> Result<PathBuf, String> {
    let metadata = path.metadata().map_err(|error| format!("cannot open this folder: {error}"))?;
    if metadata.is_dir() {
        return Ok(path);
    }
    Err("this is a file; pass the folder that contains the site".to_owned())
}

/// If the error is about an unknown command or option, adds the way to do what the user probably wanted.
pub(super) fn with_hint(mut error: clap::Error) -> clap::Error {
    let command = std::env::args_os().nth(1).unwrap_or_default();
    // clap suggests passing an unknown option as the folder's name.
    let suggests_value =
        error.get(ContextKind::Suggested).is_some_and(|tip| tip.to_string().contains("-- -"));
    let hint = match error.kind() {
        ErrorKind::InvalidSubcommand => hint(&command.to_string_lossy()),
        ErrorKind::UnknownArgument if suggests_value => {
            Some("each command has its own options, which `--help` lists")
        }
        _ => None,
    };
    if let Some(hint) = hint {
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![adapt_hints(hint).into()]));
    }
    error
}

fn hint(command: &str) -> Option<&'static str> {
    Some(match command {
        "new" | "create" => {
            "to add a page, create a Markdown file; to start a site, run `site-gen init FOLDER`"
        }
        "watch" | "dev" | "start" | "preview" | "server" => {
            "to preview the site and rebuild it when files change, run `site-gen serve`"
        }
        "clean" | "clear" => {
            "`site-gen build` removes outdated files; to remove the whole site, delete `dist`"
        }
        "gh-deploy" | "deploy" | "publish" => {
            "`site-gen init` adds a workflow for GitHub Pages; for a `gh-pages` branch, see \"Publishing from a \
             branch\" in the manual"
        }
        "test" | "lint" => "to find dead links and other problems, run `site-gen check`",
        folder if Path::new(folder).is_dir() => "to build the site in a folder, run `site-gen build FOLDER`",
        _ => return None,
    })
}
