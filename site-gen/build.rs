//! Makes the demos a part of an installed program: their modules are compiled here, and `src/demos/installed.rs` has them.
//!
//! In a checkout there is nothing to do, because they are compiled anew there whenever their sources change; unless
//! `SITE_GEN_DEMOS=embed` asks for a program that can be taken elsewhere.

use std::env;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const TARGET: &str = "wasm32-unknown-unknown";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-env-changed=SITE_GEN_DEMOS");
    println!("cargo::rerun-if-changed=build.rs");
    let package = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?);
    let out = PathBuf::from(env::var("OUT_DIR")?);
    // Where `cargo install --git` compiles; the folder may be gone when the program runs.
    let is_installed = package.components().any(|part| part.as_os_str() == "checkouts");
    let asked = env::var("SITE_GEN_DEMOS").is_ok_and(|value| value == "embed");
    let mut list = String::from("&[\n");
    if is_installed || asked {
        let workspace = package.parent().ok_or("the package is not in a workspace")?;
        println!("cargo::rerun-if-changed={}", workspace.join("demos-wasm").display());
        let manifest = fs::read_to_string(workspace.join("demos-wasm/page/Cargo.toml"))?;
        add_target(workspace)?;
        for family in families(&manifest) {
            let [glue, module] = compiled(workspace, &out, family)?;
            list.push_str(&format!(
                "({family:?}, [include_bytes!({glue:?}), include_bytes!({module:?})]),\n"
            ));
        }
    }
    fs::write(out.join("modules.rs"), list + "]")?;
    Ok(())
}

/// The features of the page's crate that stand for a family of demos: those that say how they are played.
fn families(manifest: &str) -> impl Iterator<Item = &str> {
    manifest.lines().filter_map(|line| {
        let (name, value) = line.split_once(" = ")?;
        matches!(value, "[\"runs\"]" | "[\"sheets\"]").then_some(name)
    })
}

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

/// A family's script and module, compressed.
fn compiled(workspace: &Path, out: &Path, family: &str) -> Result<[PathBuf; 2], Box<dyn Error>> {
    let (target, folder) = (out.join("target"), out.join(family));
    let mut compile = cargo(workspace, &target)?;
    compile.args(["build", "--package", "demos-page", "--lib", "--locked", "--profile", "wasm"]);
    compile.args(["--target", TARGET, "--features", family]);
    // As `src/demos.rs` has them.
    compile.env("CARGO_ENCODED_RUSTFLAGS", "-Clink-arg=-zstack-size=524288");
    let mut bindgen = cargo(workspace, &target)?;
    bindgen.args(["run", "--package", "demos-bindgen", "--locked", "--"]);
    bindgen.arg(target.join(TARGET).join("wasm/demos_page.wasm")).arg(&folder);
    if !compile.status()?.success() || !bindgen.status()?.success() {
        return Err(format!("could not compile the `{family}` demos").into());
    }
    let files = ["demos.js", "demos_bg.wasm"].map(|name| folder.join(name));
    for file in &files {
        fs::write(file, miniz_oxide::deflate::compress_to_vec(&fs::read(file)?, 3))?;
    }
    Ok(files)
}

/// Cargo with a target folder of its own: it holds the other one while this runs.
fn cargo(workspace: &Path, target: &Path) -> Result<Command, env::VarError> {
    let mut command = Command::new(env::var("CARGO")?);
    command.current_dir(workspace).env("CARGO_TARGET_DIR", target);
    // What this build was called with may be for another machine.
    for name in ["RUSTFLAGS", "CARGO_ENCODED_RUSTFLAGS", "CARGO_BUILD_TARGET", "RUSTC_WORKSPACE_WRAPPER"] {
        command.env_remove(name);
    }
    Ok(command)
}
