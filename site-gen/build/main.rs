//! The build script. It collects the inputs from outside the crate: the theme, the demos, and the source repository and
//! revision.

mod minified;
mod modules;
mod origin;
mod sources;

use std::env;
use std::error::Error;
use std::fs;
use std::path::PathBuf;

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-env-changed=SITE_GEN_DEMOS");
    let package = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?);
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let checkout = package.parent().filter(|parent| parent.join("demos-wasm/engine/Cargo.toml").is_file());
    let root = checkout.map_or_else(|| package.join("packaged"), PathBuf::from);
    println!("cargo::rustc-env=INCLUDE_ROOT={}", root.display());
    // Watch these folders explicitly, because `include_dir!` doesn't trigger a rebuild when files are added.
    for folder in [root.join("templates"), root.join("static"), package.join("first-site")] {
        println!("cargo::rerun-if-changed={}", folder.display());
    }
    fs::write(out.join("minified.rs"), minified::list(&root)?)?;
    fs::write(out.join("sources.rs"), sources::list(&root)?)?;

    // `cargo install --git` builds in a checkout that may be gone when the program runs, so the compiled demos must be
    // embedded.
    let is_from_git = checkout.is_some_and(modules::is_managed_by_cargo);
    let is_standalone = env::var("SITE_GEN_DEMOS").is_ok_and(|value| value == "embed");
    let modules = match (is_from_git || is_standalone, checkout) {
        // Embed the exercise modules only in a standalone build. A machine that installs from Git has Rust, so it can
        // compile them when a site needs them.
        (true, Some(checkout)) => modules::list(checkout, &out, is_standalone)?,
        (true, None) => return Err("`SITE_GEN_DEMOS=embed` only works in a checkout; unset it".into()),
        (false, _) => "&[]".to_owned(),
    };
    fs::write(out.join("modules.rs"), modules)?;
    origin::record(&package, checkout);
    Ok(())
}
