//! The Cargo arguments and compiler flags for the built-in demos.
//!
//! The build script includes this file too, so it uses only the standard library.

use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The compilation target for browsers.
pub(super) const TARGET: &str = "wasm32-unknown-unknown";

/// The Cargo profile of published modules.
pub(super) const OPTIMIZED_PROFILE: &str = "wasm";

/// The Cargo profile of `demos-bindgen`. `cargo book` uses the same profile, so the two share compiled dependencies.
pub(super) const BINDGEN_PROFILE: &str = "quick";

/// Adds the arguments with which Cargo compiles one family of demos.
///
/// Each family is a feature of one package, so their modules are linked one at a time. The libraries of the `wanted`
/// families are compiled in parallel with the first module, and the later ones reuse them.
pub(super) fn build_family<'a>(
    cargo: &'a mut Command,
    family: &str,
    wanted: &[&str],
    profile: &str,
) -> &'a mut Command {
    cargo.args(["build", "--package", "demos-page", "--lib", "--locked", "--profile", profile]);
    for &other in wanted.iter().filter(|other| **other != family) {
        let library = if other == "drawings" { "editors" } else { other };
        cargo.arg("--package").arg(format!("demos-{library}"));
    }
    cargo.args(["--target", TARGET, "--features", family])
}

/// One of the WebAssembly modules that run exercises.
#[derive(Clone, Copy)]
pub(super) struct ExerciseModule {
    /// The name of the module, and of its Cargo profile.
    pub(super) name: &'static str,
    package: &'static str,
    pub(super) library: &'static str,
    memory_max: u32,
}

pub(super) const SIMULATOR: ExerciseModule = ExerciseModule {
    name: "simulator",
    package: "demos-exercise",
    library: "demos_exercise",
    memory_max: 1 << 30,
};

/// Its memory limit is the limit on the reader's code.
pub(super) const INTERPRETER: ExerciseModule = ExerciseModule {
    name: "interpreter",
    package: "demos-interpreter",
    library: "demos_interpreter",
    memory_max: 64 << 20,
};

/// Adds the Cargo arguments and flags for compiling one of the exercise modules. Each is compiled on its own, so that the
/// simulator is the same with and without the interpreter.
pub(super) fn build_exercise_module<'a>(
    cargo: &'a mut Command,
    module: ExerciseModule,
    options: &[&str],
    workspace: &Path,
) -> &'a mut Command {
    // The stack size must match the size that `interpreter.js` assumes. Boa needs `getrandom` only for `Math.random`,
    // which `environment.js` replaces.
    const FLAGS: [&str; 2] = ["-Clink-arg=-zstack-size=1048576", "--cfg=getrandom_backend=\"unsupported\""];
    cargo.args(["rustc", "--package", module.package, "--lib", "--locked"]).args(options);
    // Cargo locks a profile's folder, so the two modules need separate profiles to compile at the same time.
    cargo.args(["--config", "profile.simulator.inherits='interpreter'"]);
    cargo.args(["--profile", module.name, "--target", TARGET, "--"]);
    with_flags(cargo.arg(format!("-Clink-arg=--max-memory={}", module.memory_max)), &FLAGS, workspace)
}

/// Makes the build reproducible across machines by ignoring the user's compiler flags and remapping absolute paths.
pub(super) fn reproducible<'a>(command: &'a mut Command, workspace: &Path) -> &'a mut Command {
    // Halving the default stack size puts all data below 2^20, where an address is encoded in three bytes instead of
    // four.
    with_flags(command, &["-Clink-arg=-zstack-size=524288"], workspace)
}

fn with_flags<'a>(command: &'a mut Command, flags: &[&str], workspace: &Path) -> &'a mut Command {
    let mut flags = OsString::from(flags.join("\u{1f}"));
    let toolchain = toolchain_remappings(command.get_current_dir().unwrap_or(workspace));
    for (path, name) in [(workspace.to_path_buf(), "/book".to_owned())].into_iter().chain(toolchain) {
        flags.push("\u{1f}--remap-path-prefix=");
        flags.push(path);
        flags.push("=");
        flags.push(name);
    }
    command.env("CARGO_ENCODED_RUSTFLAGS", flags).env_remove("RUSTFLAGS")
}

/// Returns the source folders of the toolchain that is used in `folder`, each with the name that replaces it in panic
/// messages.
pub(super) fn toolchain_remappings(folder: &Path) -> Vec<(PathBuf, String)> {
    let crates = cargo_home().map(|home| (home, "/cargo".to_owned()));
    crates.into_iter().chain(standard_library_remapping(folder)).collect()
}

/// If the `rust-src` component is installed, the compiler refers to the standard library by its local path. Returns
/// that path, and the one that the compiler uses without the component.
fn standard_library_remapping(folder: &Path) -> Option<(PathBuf, String)> {
    let ask_compiler = |argument: &str| {
        let compiler = env::var_os("RUSTC").unwrap_or_else(|| "rustc".into());
        let output = Command::new(compiler).arg(argument).current_dir(folder).output().ok()?;
        String::from_utf8(output.stdout).ok()
    };

    let sources = Path::new(ask_compiler("--print=sysroot")?.trim_end()).join("lib/rustlib/src/rust");
    if !sources.is_dir() {
        return None;
    }

    let version = ask_compiler("-vV")?;
    let commit = version.lines().find_map(|line| line.strip_prefix("commit-hash: "))?;
    Some((sources, format!("/rustc/{commit}")))
}

/// Returns Cargo's home folder, which contains the source of downloaded crates.
fn cargo_home() -> Option<PathBuf> {
    let home = env::var_os("CARGO_HOME").map(PathBuf::from);
    home.or_else(|| env::home_dir().map(|home| home.join(".cargo")))
}
