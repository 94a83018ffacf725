//! Compiles a widget's crate with wasm-pack. Missing tools are reported and never installed.

use std::collections::BTreeSet;
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde::Deserialize;

use super::package::Package;
use super::{Failure, compiler_errors, stamp};
use crate::demos::process_group;
use crate::site::config::widgets::Target;
use crate::{Error, Progress};

const WASM_TARGET: &str = "wasm32-unknown-unknown";
const INSTALL_WASM_PACK: &str = "cargo install wasm-pack --locked";

/// Compiles the crate in `folder` and saves the package in the crate's `pkg/` folder. If compilation fails, `pkg/` is
/// unchanged.
pub(super) fn compile(
    name: &str,
    folder: &Path,
    target: Target,
    progress: &dyn Progress,
) -> Result<Package, Failure> {
    progress.stage(&format!("compiling the widget `{name}`"));
    let absolute = folder.canonicalize().map_err(Error::io("find", folder))?;
    if version("cargo", folder).is_none() {
        return Err(cannot_compile(
            name,
            &["Rust is not installed; install it from https://rustup.rs".to_owned()],
        ));
    }
    // `cargo metadata` also creates or updates the lock file, which must be final before the sources are hashed.
    let mut cargo = Command::new("cargo");
    cargo.args(["metadata", "--format-version", "1", "--filter-platform", WASM_TARGET]);
    let metadata: Metadata = serde_json::from_slice(&run(&mut cargo, folder, folder)?).map_err(|error| {
        Error::Environment(format!("cannot read the output of `cargo metadata`: {error}"))
    })?;
    let bindgen =
        metadata.packages.iter().find(|package| package.name == "wasm-bindgen").ok_or_else(|| {
            let hint = format!("run `cargo add wasm-bindgen` in `{}`", folder.display());
            Failure::invalid("its crate does not depend on `wasm-bindgen`", hint)
        })?;
    let missing = missing_tools(folder, &bindgen.version);
    if !missing.is_empty() {
        return Err(cannot_compile(name, &missing));
    }
    let other_inputs = metadata.other_inputs(&absolute);
    // Hash the sources before compiling, so that a file saved during compilation makes the package out of date.
    let sources = stamp::hash_sources(folder, &other_inputs)?;

    let out = tempfile::tempdir().map_err(Error::io("create a folder in", &env::temp_dir()))?;
    let workspace = folder.join(relative(&absolute, &metadata.workspace_root));
    run(&mut wasm_pack(target, folder, out.path()), folder, &workspace)?;
    let package = Package::read(out.path(), stamp::STEM)?;
    stamp::save(folder, &package, other_inputs, sources)?;
    progress.note(&format!("widget `{name}` compiled by wasm-pack with wasm-bindgen {}", bindgen.version));
    Ok(package)
}

fn wasm_pack(target: Target, folder: &Path, out: &Path) -> Command {
    let mut command = Command::new("wasm-pack");
    command.args(["build", "--release", "--target", target.name(), "--mode", "no-install"]);
    command.args(["--no-typescript", "--no-pack", "--out-name", stamp::STEM, "--out-dir"]).arg(out);

    // Keep the author's home folder out of panic messages. Unlike `RUSTFLAGS`, this variable does not replace the
    // crate's own flags. Cargo splits its value at spaces.
    let mut flags = env::var("CARGO_BUILD_RUSTFLAGS").unwrap_or_default();
    for (path, name) in crate::demos::toolchain::toolchain_remappings(folder) {
        let flag = format!("--remap-path-prefix={}={name}", path.display());
        if !flag.contains(char::is_whitespace) {
            flags = format!("{flags} {flag}");
        }
    }
    command.env("CARGO_BUILD_RUSTFLAGS", flags);
    command
}

/// Runs a tool in `folder` and returns its standard output. The paths in its errors are relative to `workspace`.
fn run(command: &mut Command, folder: &Path, workspace: &Path) -> Result<Vec<u8>, Failure> {
    let tool = PathBuf::from(command.get_program());
    let output =
        process_group::output_with_prompts(command.current_dir(folder).env("CARGO_TERM_COLOR", "never"));
    let output = output.map_err(Error::io("run", &tool))?;
    if output.status.success() {
        return Ok(output.stdout);
    }
    let errors = String::from_utf8_lossy(&output.stderr);
    Err(compiler_errors::failure(&errors, folder, workspace))
}

/// Returns a message for each tool that is missing or has the wrong version, including the command that installs the
/// tool.
fn missing_tools(folder: &Path, bindgen: &str) -> Vec<String> {
    let mut missing = Vec::new();
    // wasm-pack would download a missing target, even with `--mode no-install`.
    let libraries = output("rustc", &["--print", "target-libdir", "--target", WASM_TARGET], folder);
    if !libraries.is_some_and(|path| Path::new(path.trim()).is_dir()) {
        missing
            .push(format!("the WebAssembly target is not installed; run `rustup target add {WASM_TARGET}`"));
    }
    if version("wasm-pack", folder).is_none() {
        missing.push(format!("wasm-pack is not on the PATH; run `{INSTALL_WASM_PACK}`"));
    }
    let install = format!("cargo install wasm-bindgen-cli --version {bindgen} --locked");
    match version("wasm-bindgen", folder) {
        None => missing.push(format!("wasm-bindgen is not on the PATH; run `{install}`")),
        Some(found) if found != bindgen => missing.push(format!(
            "its Cargo.lock has wasm-bindgen {bindgen}, but version {found} is on the PATH; run `{install}`"
        )),
        Some(_) => {}
    }
    missing
}

fn cannot_compile(name: &str, reasons: &[String]) -> Failure {
    Failure::Environment(Error::Environment(format!(
        "the widget `{name}` must be compiled because its `pkg` folder is missing or out of date, but:\n  - {}\n\
         To show its fallback instead, use `--demos none`.",
        reasons.join("\n  - ")
    )))
}

/// The standard output of a tool; `None` if it fails. The tool runs in `folder`, which determines the toolchain.
fn output(tool: &str, arguments: &[&str], folder: &Path) -> Option<String> {
    let output = Command::new(tool).args(arguments).current_dir(folder).output().ok()?;
    String::from_utf8(output.stdout).ok().filter(|_| output.status.success())
}

fn version(tool: &str, folder: &Path) -> Option<String> {
    output(tool, &["--version"], folder)?.split_whitespace().nth(1).map(str::to_owned)
}

/// The output of `cargo metadata`. Its packages have the versions in the lock file.
#[derive(Deserialize)]
struct Metadata {
    packages: Vec<CargoPackage>,
    workspace_root: PathBuf,
}

#[derive(Deserialize)]
struct CargoPackage {
    name: String,
    version: String,
    manifest_path: PathBuf,
    dependencies: Vec<Dependency>,
}

#[derive(Deserialize)]
struct Dependency {
    path: Option<PathBuf>,
}

impl Metadata {
    /// Returns the build inputs outside the crate: path dependencies, and the workspace's manifest and lock file. The
    /// paths are relative to `folder`, the crate's canonical path.
    fn other_inputs(&self, folder: &Path) -> Vec<String> {
        let mut inputs =
            BTreeSet::from(["Cargo.toml", "Cargo.lock"].map(|name| self.workspace_root.join(name)));
        let mut pending = vec![folder.to_path_buf()];
        while let Some(next) = pending.pop() {
            let manifest = canonical(&next.join("Cargo.toml"));
            let package = self.packages.iter().find(|package| canonical(&package.manifest_path) == manifest);
            let dependencies = package.into_iter().flat_map(|package| &package.dependencies);
            let paths = dependencies.filter_map(|dependency| dependency.path.clone());
            pending.extend(paths.filter(|path| inputs.insert(path.clone())));
        }
        inputs.iter().map(|path| relative(folder, path)).filter(|path| path.starts_with("..")).collect()
    }
}

fn canonical(path: &Path) -> PathBuf {
    path.canonicalize().unwrap_or_else(|_| path.to_path_buf())
}

/// The path from the canonical folder `from` to `to`, with forward slashes.
fn relative(from: &Path, to: &Path) -> String {
    let to = canonical(to);
    let shared = from.iter().zip(&to).take_while(|(left, right)| left == right).count();
    let up = from.iter().skip(shared).map(|_| "..".into());
    up.chain(to.iter().skip(shared).map(|part| part.to_string_lossy())).collect::<Vec<_>>().join("/")
}
