//! Compiles families of demos and generates their JavaScript bindings.
//!
//! Two tools produce identical output: `wasm-pack`, and `wasm-bindgen` as a library (`demos-wasm/bindgen`), which needs
//! no installation. Both ignore the user's compiler flags, so that the module is the same on every machine.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;
use std::thread;

use demos::demos::Family;

use super::profile::Profile;
use super::recipe::{BINDGEN_PROFILE, build_family};
use super::toolchain::{run, temporary_folder, tool_version};
use super::{WASM_BINDGEN, process_group};
use crate::{DemoMode, Error, Progress};

/// The options that make Cargo list the files it produces as JSON on standard output, and keep its list of crates from
/// hiding an error.
pub(super) const JSON_MESSAGES: [&str; 2] = ["--message-format=json-render-diagnostics", "--quiet"];

/// The JavaScript bindings and WebAssembly module of one family.
type Bound = (Vec<u8>, Vec<u8>);

/// Compiles one family without using the cache, so that output from different tools and machines can be compared.
/// Returns the JavaScript bindings and the WebAssembly module, which is always optimized.
///
/// # Errors
/// Returns the same errors as [`bundle`](super::bundle).
pub fn compile_anew(workspace: &Path, family: &Family, mode: DemoMode) -> Result<(Vec<u8>, Vec<u8>), Error> {
    match wasm_pack_version(mode, &crate::Silent)? {
        Some(_) => with_wasm_pack(workspace, family, Profile::Optimized),
        None => {
            let module = link(workspace, family, &[], Profile::Optimized)?;
            bind(&compile_bindgen(workspace)?, &module)
        }
    }
}

/// Compiles several families of demos, and returns their bindings and modules in the order of `families`.
pub(super) fn compile_all(
    workspace: &Path,
    families: &[&Family],
    profile: Profile,
    uses_wasm_pack: bool,
    progress: &dyn Progress,
) -> Result<Vec<Bound>, Error> {
    let demos = match profile {
        Profile::Optimized => "optimized demos for publishing",
        Profile::Fast => "the demos",
    };
    progress.rest();
    progress.note(&format!("compiling {demos}, which takes minutes the first time …"));
    let report = |family: &Family, number: usize| {
        progress.note(&format!("compiled the `{}` demos ({number} of {})", family.name, families.len()));
    };

    if uses_wasm_pack {
        // wasm-pack builds one package at a time, but reuses what Cargo has compiled.
        if let [first, _, ..] = families {
            link(workspace, first, families, profile)?;
        }
        let mut modules = Vec::new();
        for &family in families {
            modules.push(with_wasm_pack(workspace, family, profile)?);
            report(family, modules.len());
        }
        return Ok(modules);
    }

    // Linking a family rarely keeps more than one core busy, so the bindings generator is built and run in parallel.
    let bindgen = OnceLock::new();
    let bindgen = || {
        let compiled = bindgen.get_or_init(|| compile_bindgen(workspace).map_err(|error| error.to_string()));
        compiled.clone().map_err(Error::Environment)
    };
    thread::scope(|scope| {
        // Start compiling the bindings generator now. If that fails, the threads that need the generator report the
        // error.
        process_group::spawn(scope, bindgen);

        let mut binders = Vec::new();
        for &family in families {
            let module = link(workspace, family, families, profile)?;
            binders.push(process_group::spawn(scope, move || bind(&bindgen()?, &module)));
            report(family, binders.len());
        }

        progress.note("generating the JavaScript bindings of the demos …");
        let results = binders.into_iter().map(thread::ScopedJoinHandle::join);
        results.map(|result| result.unwrap_or_else(|panic| std::panic::resume_unwind(panic))).collect()
    })
}

/// The names and versions of the tools that generate the bindings.
pub(super) fn tool_versions(wasm_pack: Option<&str>) -> String {
    match wasm_pack {
        Some(version) => format!("wasm-pack {version} with wasm-bindgen {WASM_BINDGEN}"),
        None => format!("the built-in wasm-bindgen {WASM_BINDGEN}"),
    }
}

/// Returns the version of `wasm-pack` to use, or `None` if the built-in bindings generator should be used instead.
pub(super) fn wasm_pack_version(mode: DemoMode, progress: &dyn Progress) -> Result<Option<String>, Error> {
    let version = match mode {
        DemoMode::None | DemoMode::BuiltIn => return Ok(None),
        DemoMode::Auto | DemoMode::WasmPack => tool_version("wasm-pack"),
    };
    let bindgen = tool_version("wasm-bindgen");

    match (mode, version, bindgen.as_deref()) {
        (_, Some(version), Some(WASM_BINDGEN)) if wasm_pack_has_profiles() => Ok(Some(version)),
        (DemoMode::WasmPack, Some(version), Some(WASM_BINDGEN)) => Err(Error::Environment(format!(
            "wasm-pack {version} has no `--profile` option; update it with `cargo install wasm-pack --locked`, or \
             use `--demos built-in`"
        ))),
        (_, Some(version), Some(WASM_BINDGEN)) => {
            progress.note(&format!(
                "wasm-pack {version} has no `--profile` option; compiling the demos without wasm-pack"
            ));
            Ok(None)
        }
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

fn wasm_pack_has_profiles() -> bool {
    let help = Command::new("wasm-pack").args(["build", "--help"]).output();
    help.is_ok_and(|help| String::from_utf8_lossy(&help.stdout).contains("--profile"))
}

/// Compiles a family of demos with `wasm-pack`, using a temporary output folder and with downloads disabled.
fn with_wasm_pack(workspace: &Path, family: &Family, profile: Profile) -> Result<Bound, Error> {
    let folder = temporary_folder()?;
    let mut command = Command::new("wasm-pack");
    command.args(["build", "demos-wasm/page", "--target", "no-modules", "--no-typescript", "--no-pack"]);
    command.args(["--mode", "no-install", "--profile", profile.name(), "--out-name", "demos", "--out-dir"]);
    command
        .arg(folder.path())
        .args(["--", "--locked", "--quiet", "--features", family.name])
        .current_dir(workspace);
    run(profile.set_flags(&mut command, workspace), "could not compile the demos with wasm-pack")?;
    read(folder.path())
}

/// Compiles a family with Cargo, and returns the module before its bindings are generated.
fn link(workspace: &Path, family: &Family, wanted: &[&Family], profile: Profile) -> Result<Vec<u8>, Error> {
    let wanted = Vec::from_iter(wanted.iter().map(|family| family.name));
    let mut command = Command::new("cargo");
    build_family(&mut command, family.name, &wanted, profile.name())
        .args(JSON_MESSAGES)
        .current_dir(workspace);
    let output = run(profile.set_flags(&mut command, workspace), "could not compile the demos with cargo")?;
    let module = compiled_module(&output.stdout, "demos_page").ok_or_else(|| {
        Error::Environment(
            "cargo compiled the demos but did not produce a `.wasm` file; check that `demos-page` is a cdylib".to_owned(),
        )
    })?;
    // Read the module now, because compiling the next family overwrites the file.
    fs::read(&module).map_err(Error::io("read", &module))
}

/// Compiles `demos-bindgen`, and returns the path of the executable.
fn compile_bindgen(workspace: &Path) -> Result<PathBuf, Error> {
    let mut command = Command::new("cargo");
    command.args(["build", "--package", "demos-bindgen", "--bin", "demos-bindgen"]);
    // Naming `site-gen` doesn't compile it, but selects the same features of serde and other dependencies, so Cargo can
    // reuse the builds of `cargo book`, which turns the default features off.
    if workspace.join("site-gen/Cargo.toml").is_file() {
        command.args(["--package", "site-gen", "--no-default-features"]);
    }
    command.args(["--locked", "--profile", BINDGEN_PROFILE]).args(JSON_MESSAGES).current_dir(workspace);
    let output = run(&mut command, &format!("could not compile wasm-bindgen {WASM_BINDGEN}"))?;
    let executable = artifacts(&output.stdout, "demos-bindgen")
        .find_map(|artifact| artifact["executable"].as_str().map(PathBuf::from));
    executable.ok_or_else(|| {
        Error::Environment(
            "cargo compiled `demos-bindgen` but did not produce an executable; run `cargo clean` and try again".to_owned(),
        )
    })
}

/// Runs `demos-bindgen` on a WebAssembly module, and returns the JavaScript bindings and the processed module.
fn bind(bindgen: &Path, module: &[u8]) -> Result<Bound, Error> {
    let folder = temporary_folder()?;
    let input = folder.path().join("demos_page.wasm");
    fs::write(&input, module).map_err(Error::io("write", &input))?;
    run(
        Command::new(bindgen).arg(input).arg(folder.path()),
        &format!("wasm-bindgen {WASM_BINDGEN} could not process the compiled demos"),
    )?;
    read(folder.path())
}

/// Cargo's messages about the files that it produced for a target.
fn artifacts(messages: &[u8], target: &str) -> impl Iterator<Item = serde_json::Value> {
    messages
        .split(|byte| *byte == b'\n')
        .filter_map(|line| serde_json::from_slice::<serde_json::Value>(line).ok())
        .filter(move |message| {
            message["reason"] == "compiler-artifact" && message["target"]["name"] == target
        })
}

/// Finds the path of a library's `.wasm` file in Cargo's JSON messages.
pub(super) fn compiled_module(messages: &[u8], library: &str) -> Option<PathBuf> {
    artifacts(messages, library)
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
