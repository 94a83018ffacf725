//! Compiles families of demos and generates their JavaScript bindings.
//!
//! Two tools produce the same bytes: `wasm-pack`, and `wasm-bindgen` as a library (`demos-wasm/bindgen`), which needs
//! nothing installed. Both ignore the user's compiler flags, so that the module is the same on every machine.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::mpsc;

use demos::demos::Family;

use super::WASM_BINDGEN;
use super::toolchain::{TARGET, reproducible, run, temporary_folder, tool_version};
use crate::{DemoMode, Error, Progress};

/// The script and the module of one family.
type Bound = (Vec<u8>, Vec<u8>);

/// Compiles one family without using the cache, for comparing tools and machines. Returns its script and its module.
///
/// # Errors
/// As [`bundle`](super::bundle).
pub fn compile_anew(workspace: &Path, family: &Family, mode: DemoMode) -> Result<(Vec<u8>, Vec<u8>), Error> {
    match wasm_pack_version(mode, &crate::Silent)? {
        Some(_) => with_wasm_pack(workspace, family),
        None => bind(workspace, &link(workspace, family)?),
    }
}

/// Compiles several families, and returns them in the same order.
pub(super) fn compile_all(
    workspace: &Path,
    families: &[&Family],
    uses_wasm_pack: bool,
    progress: &dyn Progress,
) -> Result<Vec<Bound>, Error> {
    let announced = (1..).zip(families).map(|(number, family)| {
        let tool = if uses_wasm_pack { " with wasm-pack" } else { "" };
        let count = families.len();
        progress.stage(&format!("compiling the `{}` demos{tool} ({number} of {count})", family.name));
        *family
    });
    if uses_wasm_pack {
        return announced.map(|family| with_wasm_pack(workspace, family)).collect();
    }
    // Linking keeps only one core busy, so another thread compiles the bindings generator and runs it meanwhile.
    std::thread::scope(|scope| {
        let (sender, linked) = mpsc::channel::<Vec<u8>>();
        let binder = scope.spawn(move || {
            // A failure here is reported when the tool is run.
            let _ = bindgen_command("build", workspace).output();
            linked.iter().map(|module| bind(workspace, &module)).collect()
        });
        for family in announced {
            if sender.send(link(workspace, family)?).is_err() {
                break;
            }
        }
        drop(sender);
        binder.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    })
}

/// The tools, by name and version.
pub(super) fn made_by(wasm_pack: Option<&str>) -> String {
    match wasm_pack {
        Some(version) => format!("wasm-pack {version} with wasm-bindgen {WASM_BINDGEN}"),
        None => format!("the built-in wasm-bindgen {WASM_BINDGEN}"),
    }
}

/// The version of the `wasm-pack` to use; none for the built-in way.
pub(super) fn wasm_pack_version(mode: DemoMode, progress: &dyn Progress) -> Result<Option<String>, Error> {
    let version = match mode {
        DemoMode::None | DemoMode::BuiltIn => return Ok(None),
        DemoMode::Auto | DemoMode::WasmPack => tool_version("wasm-pack"),
    };
    let bindgen = tool_version("wasm-bindgen");
    match (mode, version, bindgen.as_deref()) {
        (_, Some(version), Some(WASM_BINDGEN)) => Ok(Some(version)),
        (DemoMode::WasmPack, None, _) => Err(Error::Environment(
            "`--demos wasm-pack` requires wasm-pack, which was not found on the PATH; install it with \
             `cargo install wasm-pack --locked`, or use `--demos built-in`, which produces the same files \
             without it"
                .to_owned(),
        )),
        (DemoMode::WasmPack, Some(_), other) => Err(Error::Environment(format!(
            "`--demos wasm-pack` requires wasm-bindgen {WASM_BINDGEN} on the PATH, but {}; install it \
             with `cargo install wasm-bindgen-cli --version {WASM_BINDGEN} --locked`, or use `--demos \
             built-in`",
            other.map_or_else(|| "it was not found".to_owned(), |other| format!("version {other} was found"))
        ))),
        (_, Some(version), other) => {
            progress.note(&format!(
                "wasm-pack {version} is installed, but wasm-bindgen {WASM_BINDGEN} is not (found {}); \
                 compiling the demos without wasm-pack",
                other.map_or_else(|| "none".to_owned(), |other| format!("only {other}"))
            ));
            Ok(None)
        }
        (_, None, _) => Ok(None),
    }
}

/// `wasm-pack` in a folder of its own, forbidden to download anything.
fn with_wasm_pack(workspace: &Path, family: &Family) -> Result<Bound, Error> {
    let folder = temporary_folder()?;
    let mut command = Command::new("wasm-pack");
    command.args(["build", "demos-wasm/page", "--target", "no-modules", "--no-typescript", "--no-pack"]);
    command.args(["--mode", "no-install", "--profile", "wasm", "--out-name", "demos", "--out-dir"]);
    command.arg(folder.path()).args(["--", "--locked", "--features", family.name]).current_dir(workspace);
    run(reproducible(&mut command, workspace), "could not compile the demos with wasm-pack")?;
    read(folder.path())
}

/// Compiles a family with Cargo, and returns the module before its bindings are generated.
fn link(workspace: &Path, family: &Family) -> Result<Vec<u8>, Error> {
    let mut command = Command::new("cargo");
    command.args(["build", "--package", "demos-page", "--lib", "--locked", "--profile", "wasm"]);
    command.args(["--target", TARGET, "--message-format", "json-render-diagnostics"]).current_dir(workspace);
    command.args(["--features", family.name]);
    let output = run(reproducible(&mut command, workspace), "could not compile the demos with cargo")?;
    let module = compiled_module(&output.stdout).ok_or_else(|| {
        Error::Environment(
            "cargo compiled the demos but did not produce a `.wasm` file; check that `demos-page` is a cdylib".to_owned(),
        )
    })?;
    // The next family overwrites this file.
    fs::read(&module).map_err(Error::io("read", &module))
}

/// Runs `demos-bindgen` on a module.
fn bind(workspace: &Path, module: &[u8]) -> Result<Bound, Error> {
    let folder = temporary_folder()?;
    let input = folder.path().join("demos_page.wasm");
    fs::write(&input, module).map_err(Error::io("write", &input))?;
    run(
        bindgen_command("run", workspace).arg("--").arg(input).arg(folder.path()),
        &format!("wasm-bindgen {WASM_BINDGEN} could not process the compiled demos"),
    )?;
    read(folder.path())
}

/// `cargo build` or `cargo run` for `demos-bindgen`.
fn bindgen_command(subcommand: &str, workspace: &Path) -> Command {
    let mut command = Command::new("cargo");
    command
        .args([subcommand, "--package", "demos-bindgen", "--profile", "quick", "--locked"])
        .current_dir(workspace);
    command
}

/// The `.wasm` file in cargo's messages.
fn compiled_module(messages: &[u8]) -> Option<PathBuf> {
    messages
        .split(|byte| *byte == b'\n')
        .filter_map(|line| serde_json::from_slice::<serde_json::Value>(line).ok())
        .filter(|message| {
            message["reason"] == "compiler-artifact" && message["target"]["name"] == "demos_page"
        })
        .filter_map(|message| message["filenames"].as_array().cloned())
        .flatten()
        .filter_map(|name| name.as_str().map(PathBuf::from))
        .find(|path| path.extension().is_some_and(|extension| extension == "wasm"))
}

fn read(folder: &Path) -> Result<Bound, Error> {
    let read = |name: &str| {
        let path = folder.join(name);
        fs::read(&path).map_err(Error::io("read", &path))
    };
    Ok((read("demos.js")?, read("demos_bg.wasm")?))
}
