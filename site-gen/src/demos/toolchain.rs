//! Runs the Rust toolchain and related tools.

use std::io;
use std::path::Path;
use std::process::{Command, Output};

pub(super) use super::recipe::{TARGET, reproducible, toolchain_remappings};
use crate::{Error, Progress};

/// The version that `<tool> --version` prints after the tool's name, or `None` if the tool cannot be run.
pub(super) fn tool_version(tool: &str) -> Option<String> {
    let output =
        Command::new(tool).arg("--version").output().ok().filter(|output| output.status.success())?;
    String::from_utf8(output.stdout).ok()?.split_whitespace().nth(1).map(str::to_owned)
}

pub(super) fn temporary_folder() -> Result<tempfile::TempDir, Error> {
    tempfile::tempdir().map_err(Error::io("create a folder in", &std::env::temp_dir()))
}

/// Installs the WebAssembly target if the toolchain lacks it.
pub(super) fn ensure_target(workspace: &Path, progress: &dyn Progress) -> Result<(), Error> {
    let mut probe = Command::new("rustc");
    probe.args(["--print", "target-libdir", "--target", TARGET]).current_dir(workspace);
    let output = run(&mut probe, "could not query rustc for its installed targets")?;
    if Path::new(String::from_utf8_lossy(&output.stdout).trim()).is_dir() {
        return Ok(());
    }
    progress.stage("adding the target wasm32-unknown-unknown to the Rust toolchain");
    let mut add = Command::new("rustup");
    add.args(["target", "add", TARGET]).current_dir(workspace);
    run(
        &mut add,
        &format!("the Rust target {TARGET} is not installed, and `rustup target add {TARGET}` failed"),
    )?;
    progress.note(&format!("added the Rust target {TARGET} with rustup"));
    Ok(())
}

/// Runs a tool and captures its output, which is shown only if the tool fails.
pub(super) fn run(command: &mut Command, failed: &str) -> Result<Output, Error> {
    let tool = command.get_program().to_string_lossy().into_owned();
    let output = command.output().map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => Error::Environment(format!(
            "compiling the demos requires `{tool}`, which was not found on the PATH; install Rust with \
             rustup, or use `--demos none` to show static previews instead"
        )),
        _ => Error::Environment(format!("cannot run `{tool}`: {error}")),
    })?;
    if output.status.success() {
        return Ok(output);
    }
    let stderr = String::from_utf8_lossy(&output.stderr);
    Err(Error::Environment(format!("{failed}:\n{}", stderr.trim_end())))
}
