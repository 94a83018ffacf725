//! Compiles the demos and embeds them in `site-gen`, so that it runs without a Rust toolchain. `src/demos/installed.rs`
//! reads the result.

#[path = "../src/demos/recipe.rs"]
mod recipe;

use std::env;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use self::recipe::{
    BINDGEN_PROFILE, INTERPRETER, OPTIMIZED_PROFILE, SIMULATOR, TARGET, build_exercise_module, build_family,
    reproducible,
};

/// Builds all demos, and returns a Rust expression for a slice of family names, each with its compressed JavaScript
/// bindings and WebAssembly module.
///
/// With `has_exercises`, an extra entry holds the exercise simulator and interpreter.
pub(crate) fn list(workspace: &Path, out: &Path, has_exercises: bool) -> Result<String, Box<dyn Error>> {
    let manifest = workspace.join("demos-wasm/page/Cargo.toml");
    for file in [&manifest, &workspace.join("Cargo.toml"), &workspace.join("Cargo.lock")] {
        println!("cargo::rerun-if-changed={}", file.display());
    }
    add_target(workspace)?;

    let mut list = String::from("&[\n");
    let manifest = fs::read_to_string(manifest)?;
    let families = Vec::from_iter(families(&manifest));
    for family in &families {
        let [glue, module] = compiled(workspace, out, family, &families)?;
        list.push_str(&format!("({family:?}, [include_bytes!({glue:?}), include_bytes!({module:?})]),\n"));
    }

    if has_exercises {
        let [simulator, interpreter] = exercise_modules(workspace, out)?;
        list.push_str(&format!(
            "(\"exercises\", [include_bytes!({simulator:?}), include_bytes!({interpreter:?})]),\n"
        ));
    }
    Ok(list + "]")
}

/// Returns the names of the demo families, which are the features in the page crate's manifest that enable `runs` or
/// `sheets`.
fn families(manifest: &str) -> impl Iterator<Item = &str> {
    manifest.lines().filter_map(|line| {
        let (name, value) = line.split_once(" = ")?;
        (value.starts_with("[\"runs\"") || value.starts_with("[\"sheets\"")).then_some(name)
    })
}

/// Installs the WebAssembly target with `rustup`, unless it is already installed.
fn add_target(workspace: &Path) -> Result<(), Box<dyn Error>> {
    let rustc = env::var("RUSTC").unwrap_or_else(|_| "rustc".to_owned());
    let libraries = Command::new(rustc).args(["--print", "target-libdir", "--target", TARGET]).output()?;
    if Path::new(String::from_utf8_lossy(&libraries.stdout).trim()).is_dir() {
        return Ok(());
    }

    let added = Command::new("rustup").args(["target", "add", TARGET]).current_dir(workspace).status();
    if added.is_ok_and(|status| status.success()) {
        return Ok(());
    }
    Err(format!("the demos require the Rust target {TARGET}; run `rustup target add {TARGET}`").into())
}

/// Builds a demo family's JavaScript bindings and WebAssembly module, and compresses both. The module is always
/// optimized.
fn compiled(
    workspace: &Path,
    out: &Path,
    family: &str,
    families: &[&str],
) -> Result<[PathBuf; 2], Box<dyn Error>> {
    let target = target_folder(workspace, out);
    let folder = out.join(family);

    let mut compile = cargo(workspace, &target)?;
    reproducible(build_family(&mut compile, family, families, OPTIMIZED_PROFILE), workspace);

    let mut bindgen = cargo(workspace, &target)?;
    bindgen.args(["run", "--package", "demos-bindgen", "--profile", BINDGEN_PROFILE, "--locked", "--"]);
    bindgen.arg(target.join(TARGET).join(OPTIMIZED_PROFILE).join("demos_page.wasm")).arg(&folder);

    if !compile.status()?.success() || !bindgen.status()?.success() {
        return Err(format!("could not compile the `{family}` demos").into());
    }

    let files = ["demos.js", "demos_bg.wasm"].map(|name| folder.join(name));
    for file in &files {
        fs::write(file, miniz_oxide::deflate::compress_to_vec(&fs::read(file)?, 3))?;
    }
    Ok(files)
}

/// Compiles and compresses the exercise simulator and interpreter, and returns their paths.
fn exercise_modules(workspace: &Path, out: &Path) -> Result<[PathBuf; 2], Box<dyn Error>> {
    let target = target_folder(workspace, out);
    for module in [SIMULATOR, INTERPRETER] {
        let name = module.library;
        if !build_exercise_module(&mut cargo(workspace, &target)?, module, &[], workspace).status()?.success()
        {
            return Err(format!("could not compile `{name}`").into());
        }

        let module = fs::read(target.join(TARGET).join(module.name).join(format!("{name}.wasm")))?;
        fs::write(out.join(name), miniz_oxide::deflate::compress_to_vec(&module, 3))?;
    }

    Ok([SIMULATOR, INTERPRETER].map(|module| out.join(module.library)))
}

fn target_folder(workspace: &Path, out: &Path) -> PathBuf {
    // `.ci/archive` sets this variable to reuse the checkout's target folder. That folder is not the default because
    // Cargo may hold a lock on it.
    env::var_os("SITE_GEN_DEMOS_TARGET_DIR")
        .map_or_else(|| out.join("target"), |folder| workspace.join(folder))
}

/// Creates a Cargo command with a separate target directory, because the outer Cargo process holds a lock on the
/// default directory.
fn cargo(workspace: &Path, target: &Path) -> Result<Command, env::VarError> {
    let mut command = Command::new(env::var("CARGO")?);
    command.current_dir(workspace).env("CARGO_TARGET_DIR", target);
    // Don't inherit the outer build's settings, because they may be for a different target.
    for name in ["RUSTFLAGS", "CARGO_ENCODED_RUSTFLAGS", "CARGO_BUILD_TARGET", "RUSTC_WORKSPACE_WRAPPER"] {
        command.env_remove(name);
    }
    Ok(command)
}

/// Whether Cargo made this checkout, for a Git installation or dependency. It leaves a marker file in each one.
pub(crate) fn is_managed_by_cargo(checkout: &Path) -> bool {
    checkout.join(".cargo-ok").is_file()
}
