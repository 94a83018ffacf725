//! The demos' bundle: the crate `demos-wasm/page` compiled, as assets with a hash in their names.
//!
//! Two ways lead to the same bytes: `wasm-pack`, the tool authors know, and `wasm-bindgen` as a library (`demos-wasm/bindgen`),
//! which needs nothing installed. Either way cargo compiles the module, with its own cache, and never with flags of the
//! person's environment: the module has to come out the same on every machine.

mod installed;
mod kept;
mod pack_assets;
pub(crate) mod packs;
mod published;
pub(crate) mod sources;
mod toolchain;
pub(crate) mod widget;
mod workspace;

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use demos::demos::{FAMILIES, Family};

use self::kept::{Kept, Modules};
use self::pack_assets::TAKE_OVER;
pub(crate) use self::published::LiveDemos;
#[doc(hidden)]
pub use self::sources::write_engine;
use self::toolchain::{TARGET, ensure_target, reproducible, run, temporary_folder, tool_version};
use self::workspace::fingerprint;
pub use self::workspace::workspace;
use crate::base::hash::hashed_name;
use crate::base::minify;
use crate::{BuildOptions, DemoMode, Error, Progress};

/// The version of `wasm-bindgen` on both sides of the page; `Cargo.toml` pins it.
pub const WASM_BINDGEN: &str = "0.2.128";

/// What the demos do in plain script, beside the crate; it joins the glue, so that nothing more is fetched.
const PAGE_SIDE: &str = "demos-wasm/page/src/patch.js";
/// What those do besides that are drawn.
const SHEET_SIDE: &str = "demos-wasm/page/src/sheet.js";

/// Used where the site has no `static/demo-loader.js` of its own.
const LOADER: &str = include_str!(concat!(env!("INCLUDE_ROOT"), "/static/demo-loader.js"));

/// The files that make demos live, and what each is for. Empty names where there is no bundle.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Bundle {
    /// File name in `assets/` → bytes.
    pub files: BTreeMap<String, Vec<u8>>,
    /// The script that finds figures and fetches the rest.
    pub loader: String,
    /// What each family of demos needs, by its name; a page fetches what its figures need.
    pub families: BTreeMap<&'static str, Module>,
    /// Which tool made it, for the progress line.
    pub made_by: String,
}

/// The files of one family of demos, as names in `assets/`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Module {
    /// What `wasm-bindgen` made, and the demos' own script; declares `<family>_bindgen`.
    pub glue: String,
    /// The module.
    pub wasm: String,
    /// The module as a classic script that sets `<family>WasmBase64`, for pages opened from disk.
    pub wasm_base64: String,
}

/// Makes the bundle; with [`DemoMode::None`], an empty one.
///
/// Asked again in the same process while the demos' sources are what they were, it answers from memory.
///
/// # Errors
/// When there is no `demos-wasm` to compile, a tool for it is missing, or it does not compile.
pub fn bundle(options: &BuildOptions, progress: &dyn Progress) -> Result<Bundle, Error> {
    let statics = options.config.exists().then(|| options.beside("static"));
    bundle_of(&|_| true, options, statics.as_deref(), progress)
}

/// Selects the families whose modules are needed.
type Wanted<'a> = &'a dyn Fn(&Family) -> bool;

/// Like [`bundle`], for some of the families. `statics` is the site's own folder of static files, which may have a loader.
fn bundle_of(
    is_wanted: Wanted<'_>,
    options: &BuildOptions,
    statics: Option<&Path>,
    progress: &dyn Progress,
) -> Result<Bundle, Error> {
    if options.demos == DemoMode::None {
        return Ok(Bundle::default());
    }
    let loader = loader(statics)?;
    let compiled = if !FAMILIES.iter().any(is_wanted) {
        Compiled { modules: Modules::new(), made_by: String::new() }
    } else if let Some(modules) = is_alone(options).then(installed::modules).flatten() {
        let made_by = format!("the installed program, with wasm-bindgen {WASM_BINDGEN}");
        Compiled { modules: finished(modules, installed::PAGE_SIDE, installed::SHEET_SIDE), made_by }
    } else {
        remembered(&workspace(options.root())?, options.demos, is_wanted, progress)?
    };
    Ok(name(&compiled, is_wanted, loader))
}

/// Whether a wanted family has not been compiled, which an empty module stands for.
fn lacks(modules: &Modules, is_wanted: Wanted<'_>) -> bool {
    FAMILIES.iter().zip(modules).any(|(family, (_, wasm))| is_wanted(family) && wasm.is_empty())
}

/// Whether the site lies in a checkout whose demos aren't compiled as they are now.
pub(crate) fn need_compiling(options: &BuildOptions) -> bool {
    let kept = || {
        let workspace = workspace(options.root()).ok()?;
        let tool = made_by(wasm_pack_version(options.demos, &crate::Silent).ok()?.as_deref());
        Kept::place(&workspace, &fingerprint(&workspace).ok()?, &tool)?.read()
    };
    options.demos != DemoMode::None
        && !is_alone(options)
        && kept().is_none_or(|modules| lacks(&modules, &|_| true))
}

/// The tools, by name and version.
fn made_by(wasm_pack: Option<&str>) -> String {
    match wasm_pack {
        Some(version) => format!("wasm-pack {version} with wasm-bindgen {WASM_BINDGEN}"),
        None => format!("the built-in wasm-bindgen {WASM_BINDGEN}"),
    }
}

/// Whether the demos that an installed program brings are the newest there are: none lie beside the site.
fn is_alone(options: &BuildOptions) -> bool {
    !options.root().join("demos-wasm/Cargo.toml").is_file()
}

/// The last result for each workspace and mode, with the sources it was made of.
type Memory = BTreeMap<(PathBuf, DemoMode), (blake3::Hash, Compiled)>;

/// Compiles, unless this process has done so from the same sources.
fn remembered(
    workspace: &Path,
    mode: DemoMode,
    is_wanted: Wanted<'_>,
    progress: &dyn Progress,
) -> Result<Compiled, Error> {
    static MEMORY: Mutex<Memory> = Mutex::new(BTreeMap::new());

    let sources = fingerprint(workspace)?;
    let key = (workspace.to_path_buf(), mode);
    // Held while compiling, so that two builds at once don't do the work twice; a panic in one leaves the memory whole.
    let mut memory = MEMORY.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
    if let Some((known, compiled)) = memory.get(&key)
        && *known == sources
        && !lacks(&compiled.modules, is_wanted)
    {
        return Ok(compiled.clone());
    }
    let compiled = compile(workspace, mode, &sources, is_wanted, progress)?;
    memory.insert(key, (sources, compiled.clone()));
    Ok(compiled)
}

/// What one of the two ways left behind.
#[derive(Debug, Clone)]
struct Compiled {
    /// Script and module of each of [`FAMILIES`]. The module is empty if it has not been needed yet.
    modules: Modules,
    made_by: String,
}

fn read(folder: &Path) -> Result<(Vec<u8>, Vec<u8>), Error> {
    let read = |name: &str| {
        let path = folder.join(name);
        fs::read(&path).map_err(Error::io("read", &path))
    };
    Ok((read("demos.js")?, read("demos_bg.wasm")?))
}

fn compile(
    workspace: &Path,
    mode: DemoMode,
    sources: &blake3::Hash,
    is_wanted: Wanted<'_>,
    progress: &dyn Progress,
) -> Result<Compiled, Error> {
    let wasm_pack = wasm_pack_version(mode, progress)?;
    let made_by = made_by(wasm_pack.as_deref());
    let side = |name: &str| {
        let path = workspace.join(name);
        fs::read_to_string(&path).map_err(Error::io("read", &path))
    };
    let (page_side, sheet_side) = (side(PAGE_SIDE)?, side(SHEET_SIDE)?);
    let place = Kept::place(workspace, sources, &made_by);
    let kept = place.as_ref().and_then(Kept::read).filter(|modules| modules.len() == FAMILIES.len());
    let mut made = kept.unwrap_or_else(|| vec![Default::default(); FAMILIES.len()]);
    let is_incomplete = lacks(&made, is_wanted);
    let note = if is_incomplete { "compiled" } else { "loaded from the cache, compiled" };
    if is_incomplete {
        ensure_target(workspace, progress)?;
        std::thread::scope(|scope| {
            // The first module keeps only one core busy. A failure here is reported when the tool is run.
            if wasm_pack.is_none() {
                scope.spawn(|| bindgen_command("build", workspace).output());
            }
            for (family, module) in FAMILIES.iter().zip(&mut made) {
                if is_wanted(family) && module.1.is_empty() {
                    *module = match wasm_pack {
                        Some(_) => with_wasm_pack(workspace, family, progress)?,
                        None => built_in(workspace, family, progress)?,
                    };
                }
            }
            Ok::<(), Error>(())
        })?;
        if let Some(place) = place {
            place.write(&made);
        }
    }
    let modules = finished(made, &page_side, &sheet_side);
    progress.note(&format!("demos {note} by {made_by}"));
    Ok(Compiled { modules, made_by })
}

/// Script and module of one family as a tool makes them in a checkout, whatever was made before: for comparing tools and machines.
///
/// # Errors
/// As [`bundle`].
pub fn compile_anew(workspace: &Path, family: &Family, mode: DemoMode) -> Result<(Vec<u8>, Vec<u8>), Error> {
    match wasm_pack_version(mode, &crate::Silent)? {
        Some(_) => with_wasm_pack(workspace, family, &crate::Silent),
        None => built_in(workspace, family, &crate::Silent),
    }
}

/// What a tool made, with the demos' own script.
fn finished(modules: Modules, page_side: &str, sheet_side: &str) -> Modules {
    let finish = |(family, (glue, wasm)): (&Family, (Vec<u8>, Vec<u8>))| {
        let glue = String::from_utf8_lossy(&glue);
        let sheet_side = if family.is_drawn() { sheet_side } else { "" };
        // Several can be on one page, so each keeps its names to itself.
        let glue = minify::script(&format!(
            "var {}_bindgen=(()=>{{\n{glue}\n{page_side}\n{sheet_side}\n{TAKE_OVER}\n\
             return withTakeOver(wasm_bindgen)}})();\n",
            family.name
        ));
        (glue.into_bytes(), wasm)
    };
    FAMILIES.iter().zip(modules).map(finish).collect()
}

/// The version of the `wasm-pack` to use; none for the built-in way.
fn wasm_pack_version(mode: DemoMode, progress: &dyn Progress) -> Result<Option<String>, Error> {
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
fn with_wasm_pack(
    workspace: &Path,
    family: &Family,
    progress: &dyn Progress,
) -> Result<(Vec<u8>, Vec<u8>), Error> {
    progress.stage(&format!("compiling the `{}` demos with wasm-pack", family.name));
    let folder = temporary_folder()?;
    let mut command = Command::new("wasm-pack");
    command.args(["build", "demos-wasm/page", "--target", "no-modules", "--no-typescript", "--no-pack"]);
    command.args(["--mode", "no-install", "--profile", "wasm", "--out-name", "demos", "--out-dir"]);
    command.arg(folder.path()).args(["--", "--locked", "--features", family.name]).current_dir(workspace);
    run(reproducible(&mut command, workspace), "could not compile the demos with wasm-pack")?;
    read(folder.path())
}

/// cargo, then `demos-bindgen`.
fn built_in(workspace: &Path, family: &Family, progress: &dyn Progress) -> Result<(Vec<u8>, Vec<u8>), Error> {
    progress.stage(&format!("compiling the `{}` demos", family.name));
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
    let folder = temporary_folder()?;
    run(
        bindgen_command("run", workspace).arg("--").arg(module).arg(folder.path()),
        &format!("wasm-bindgen {WASM_BINDGEN} could not process the compiled demos"),
    )?;
    read(folder.path())
}

/// `cargo build` or `cargo run` for `demos-bindgen`.
fn bindgen_command(subcommand: &str, workspace: &Path) -> Command {
    let mut command = Command::new("cargo");
    command.args([subcommand, "--package", "demos-bindgen", "--locked"]).current_dir(workspace);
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

/// All that decides what [`bundle`] gives, as a text; none where there is nothing to compile, or no compiler.
pub(crate) fn state(options: &BuildOptions, statics: Option<&Path>) -> Option<String> {
    if options.demos == DemoMode::None {
        return Some(String::new());
    }
    let loader = blake3::hash(&loader(statics).ok()?);
    if is_alone(options) && installed::are_there() {
        return Some(loader.to_string());
    }
    let workspace = workspace(options.root()).ok()?;
    let compiler = Command::new("rustc").arg("-vV").current_dir(&workspace).output().ok()?;
    Some(format!("{} {loader} {}", fingerprint(&workspace).ok()?, String::from_utf8_lossy(&compiler.stdout)))
}

/// The site's own loader, else the one that came with the program.
fn loader(statics: Option<&Path>) -> Result<Vec<u8>, Error> {
    let Some(statics) = statics else { return Ok(LOADER.as_bytes().to_vec()) };
    let path = statics.join("demo-loader.js");
    match fs::read(&path) {
        Ok(bytes) => Ok(bytes),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(LOADER.as_bytes().to_vec()),
        Err(error) => Err(Error::io("read", &path)(error)),
    }
}

/// Names every file after its content, so that a page never meets a file of another build.
fn name(compiled: &Compiled, is_wanted: Wanted<'_>, loader: Vec<u8>) -> Bundle {
    let mut bundle = Bundle { made_by: compiled.made_by.clone(), ..Bundle::default() };
    let mut add = |name: &str, bytes: Vec<u8>| {
        let url = hashed_name(name, &bytes);
        let name = url.strip_prefix("assets/").unwrap_or(&url).to_owned();
        bundle.files.insert(name.clone(), bytes);
        name
    };
    let mut families = BTreeMap::new();
    let modules = FAMILIES.iter().zip(&compiled.modules).filter(|(family, _)| is_wanted(family));
    for (Family { name, .. }, (glue, wasm)) in modules {
        let base64 = format!("globalThis.{name}WasmBase64=\"{}\";\n", STANDARD.encode(wasm)).into_bytes();
        let module = Module {
            glue: add(&format!("{name}.js"), glue.clone()),
            wasm: add(&format!("{name}.wasm"), wasm.clone()),
            wasm_base64: add(&format!("{name}.wasm.js"), base64),
        };
        families.insert(*name, module);
    }
    let loader = add("demo-loader.js", loader);
    Bundle { loader, families, ..bundle }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Silent;

    #[test]
    fn a_name_changes_with_the_content_and_with_nothing_else() {
        let compiled =
            |glue: &str| Compiled { modules: vec![(glue.into(), b"\0asm".to_vec())], made_by: String::new() };
        let named = |glue: &str| name(&compiled(glue), &|_| true, b"l".to_vec());
        let first = FAMILIES[0].name;
        let (one, two) = (named("a"), named("b"));
        let (module, other) = (&one.families[first], &two.families[first]);
        assert_ne!(module.glue, other.glue);
        assert_eq!((&module.wasm, &module.wasm_base64), (&other.wasm, &other.wasm_base64));
        assert_eq!((&one.loader, &one), (&two.loader, &named("a")));
        assert_eq!(one.files[&module.wasm], b"\0asm");
    }

    #[test]
    fn without_demos_nothing_is_looked_for() {
        let options = BuildOptions { demos: DemoMode::None, ..BuildOptions::new("/nowhere/site.toml") };
        assert_eq!(bundle(&options, &Silent).unwrap(), Bundle::default());
    }

    #[test]
    fn a_site_kept_elsewhere_uses_the_demos_this_program_was_built_with() {
        let elsewhere = tempfile::tempdir().unwrap();
        let found = workspace(elsewhere.path()).unwrap();
        assert!(found.join("demos-wasm/Cargo.toml").is_file());
    }

    #[test]
    fn the_version_said_to_people_is_the_one_that_is_locked() {
        let lock = include_str!("../../../Cargo.lock");
        for package in ["wasm-bindgen", "wasm-bindgen-cli-support"] {
            assert!(
                lock.contains(&format!("name = \"{package}\"\nversion = \"{WASM_BINDGEN}\"\n")),
                "Cargo.lock has another {package} than {WASM_BINDGEN}"
            );
        }
    }
}
