//! The exercise runtime, which consists of a script, a sandboxed frame, the simulator, and the JavaScript interpreter
//! that is used where the frame can't run.

use std::collections::BTreeMap;
use std::fs;
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use super::bindings::{JSON_MESSAGES, compiled_module};
use super::installed;
use super::jobs::{Job, Jobs};
use super::module_cache::ModuleCache;
use super::profile::Profile;
use super::recipe::{ExerciseModule, INTERPRETER, SIMULATOR, build_exercise_module};
use super::toolchain::{ensure_target, run};
use super::workspace::{Sources, sources_key};
use super::{fuel, has_no_demo_sources, process_group, reminders};
use crate::base::caching::hash::hashed_name;
use crate::base::web::asset_manifest::{
    EXERCISE_FRAME, EXERCISE_PARSER, EXERCISE_PARSER_LICENSE, EXERCISE_RUNTIME, pack_script,
};
use crate::base::web::minify;
use crate::{BuildOptions, Error, Progress};

/// The script that the development server publishes until the simulator is compiled.
const PLACEHOLDER: &str = "var exerciseRuntime={syntaxError(){},open:async()=>{throw new Error(\"the simulator has not \
                           been compiled yet, and this page will reload when it is ready\")}};\n";

/// The environment variable with which tests avoid compiling the interpreter, which takes minutes.
const NO_INTERPRETER: &str = "SITE_GEN_TEST_NO_INTERPRETER";

/// Whether the environment asks for a runtime without the interpreter.
pub(super) fn omits_interpreter() -> bool {
    std::env::var_os(NO_INTERPRETER).is_some_and(|value| value == "1")
}

/// The files that run a reader's code.
#[derive(Clone, Default)]
pub(crate) struct ExerciseRuntime {
    /// The file name, in `assets/`, of the script that defines `exerciseRuntime` and loads the other files.
    pub(crate) script: String,
    /// The contents of each file, keyed by its name in `assets/`.
    pub(crate) files: BTreeMap<String, Vec<u8>>,
    pub(crate) has_interpreter: bool,
}

/// Returns the exercise runtime, or a placeholder until a background job has compiled it. The development server never
/// compiles the interpreter, because its pages can always use the frame.
///
/// # Errors
/// Returns an error if a tool is missing or the modules do not compile.
pub(crate) fn assets(
    options: &BuildOptions,
    jobs: &Jobs,
    progress: &dyn Progress,
) -> Result<ExerciseRuntime, Error> {
    if has_no_demo_sources(options) && installed::has_exercise_modules() {
        return complete(None, progress);
    }
    if !jobs.are_in_background() {
        return complete(Some(Sources::prepare(options.root())?), progress);
    }

    let root = options.root().to_path_buf();
    let runtime = jobs.module(
        Job::Simulator,
        sources_key(&root)?,
        progress,
        || Some(name_files(cached(&Sources::existing(options.root())?, SIMULATOR)?, None)),
        move |progress| Ok(name_files(obtain(&Sources::prepare(&root)?, SIMULATOR, progress)?, None)),
    )?;
    Ok(runtime.unwrap_or_else(|| ExerciseRuntime::default().with_script(PLACEHOLDER)))
}

/// Returns the runtime for the grader, which needs the interpreter only if it can't use a browser.
///
/// # Errors
/// Returns an error if a tool is missing or the modules do not compile.
pub(crate) fn for_grading(
    options: &BuildOptions,
    needs_interpreter: bool,
    progress: &dyn Progress,
) -> Result<ExerciseRuntime, Error> {
    let is_embedded = has_no_demo_sources(options) && installed::has_exercise_modules();
    if needs_interpreter && !is_embedded && omits_interpreter() {
        return Err(Error::Environment(format!("the grader needs Boa; unset `{NO_INTERPRETER}`")));
    }
    let sources = if is_embedded { None } else { Some(Sources::prepare(options.root())?) };
    match sources {
        Some(sources) if !needs_interpreter => Ok(name_files(obtain(&sources, SIMULATOR, progress)?, None)),
        sources => complete(sources, progress),
    }
}

/// Returns the runtime for publishing. Without `sources`, it has the modules that are embedded in this program.
fn complete(sources: Option<Sources>, progress: &dyn Progress) -> Result<ExerciseRuntime, Error> {
    // Adding the fuel limit is too slow to repeat in every build.
    static LAST: Mutex<Option<(Option<Sources>, ExerciseRuntime)>> = Mutex::new(None);
    let mut last = LAST.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, runtime)) = last.as_ref().filter(|(known, _)| *known == sources) {
        return Ok(runtime.clone());
    }

    let runtime = match &sources {
        None => {
            let [simulator, interpreter] = installed::exercise_modules().unwrap_or_default();
            name_files(simulator, Some(with_fuel(&interpreter)?))
        }
        Some(sources) if omits_interpreter() => {
            progress.note(&format!(
                "exercises have no fallback interpreter; to publish, run `site-gen build` without `{NO_INTERPRETER}`"
            ));
            name_files(obtain(sources, SIMULATOR, progress)?, None)
        }
        Some(sources) => {
            let (simulator, interpreter) = process_group::both(
                || obtain(sources, SIMULATOR, progress),
                || with_fuel(&obtain(sources, INTERPRETER, progress)?),
            )?;
            name_files(simulator, Some(interpreter))
        }
    };

    *last = Some((sources, runtime.clone()));
    Ok(runtime)
}

fn cache(sources: &Sources, module: ExerciseModule) -> Option<ModuleCache> {
    ModuleCache::place(&sources.workspace, &sources.fingerprint, module.library, Profile::Optimized)
}

fn cached(sources: &Sources, module: ExerciseModule) -> Option<Vec<u8>> {
    cache(sources, module)?.read()?.pop().map(|(_, wasm)| wasm)
}

/// Returns a module from the disk cache, or else compiles it.
fn obtain(sources: &Sources, module: ExerciseModule, progress: &dyn Progress) -> Result<Vec<u8>, Error> {
    if let Some(wasm) = cached(sources, module) {
        return Ok(wasm);
    }

    let ExerciseModule { name, library, .. } = module;
    let workspace = &sources.workspace;
    ensure_target(workspace, progress)?;
    // This is not a stage, because the demos' stages run at the same time.
    progress.note(&format!("compiling the {name} for exercises, which takes minutes the first time …"));
    let mut cargo = Command::new("cargo");
    build_exercise_module(&mut cargo, module, &JSON_MESSAGES, workspace).current_dir(workspace);
    let output = reminders::every_minute(&format!("the {name}"), progress, || {
        run(&mut cargo, &format!("could not compile the {name} for exercises"))
    })?;
    let path = compiled_module(&output.stdout, library).ok_or_else(|| {
        Error::Environment(format!("cargo did not produce `{library}.wasm`; run `cargo clean` and try again"))
    })?;
    let wasm = fs::read(&path).map_err(Error::io("read", &path))?;
    progress.note(&format!("compiled the {name} for exercises"));

    if let Some(cache) = cache(sources, module)
        && sources.are_unchanged()
    {
        cache.write(&vec![(Vec::new(), wasm.clone())]);
    }
    Ok(wasm)
}

fn with_fuel(interpreter: &[u8]) -> Result<Vec<u8>, Error> {
    fuel::instrument(interpreter, fuel::Limits::FuelAndDepth)
        .map_err(|error| Error::Environment(format!("cannot add a fuel limit to the interpreter: {error}")))
}

fn name_files(simulator: Vec<u8>, interpreter: Option<Vec<u8>>) -> ExerciseRuntime {
    let mut runtime =
        ExerciseRuntime { has_interpreter: interpreter.is_some(), ..ExerciseRuntime::default() };
    // The extension tells the frame from the pages, for the development server and for tools that visit every page.
    let mut files = json!({ "frame": runtime.add("exercise-frame.htm", EXERCISE_FRAME.into()) });
    for (name, wasm) in [("simulator", Some(simulator)), ("interpreter", interpreter)] {
        let Some(wasm) = wasm else { continue };
        let variable = format!("exercise_{name}WasmBase64");
        let base64 = format!("globalThis.{variable}=\"{}\";\n", STANDARD.encode(&wasm));
        let base64 = runtime.add(&format!("exercise-{name}.wasm.js"), base64.into_bytes());
        let wasm = runtime.add(&format!("exercise-{name}.wasm"), wasm);
        files[name] = json!({ "base64": base64, "variable": variable, "wasm": wasm });
    }
    let player = pack_script();
    // The function has a name because its text is also the script of the Worker in the frame.
    let script = minify::script(&format!(
        "var exerciseRuntime=(function exerciseScript(){{\n\
         const acorn={{}};((exports,module)=>{{\n{EXERCISE_PARSER}}})(acorn,{{}});\n\
         {player}\n{EXERCISE_RUNTIME}\n\
         return exerciseBindings({files},exerciseScript)}})();\n"
    ));
    runtime.with_script(&format!("/*! Includes Acorn.\n{EXERCISE_PARSER_LICENSE}*/\n{script}"))
}

impl ExerciseRuntime {
    /// Adds a file under a content-hashed name, and returns that name.
    fn add(&mut self, name: &str, bytes: Vec<u8>) -> String {
        let url = hashed_name(name, &bytes);
        let name = url.trim_prefix("assets/").to_owned();
        self.files.insert(name.clone(), bytes);
        name
    }

    fn with_script(mut self, script: &str) -> Self {
        self.script = self.add("exercise-runtime.js", script.into());
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_script_names_exactly_the_files_that_are_published() {
        for interpreter in [None, Some(b"boa".to_vec())] {
            let has_interpreter = interpreter.is_some();
            let runtime = name_files(b"simulator".to_vec(), interpreter);
            let script = String::from_utf8_lossy(&runtime.files[&runtime.script]);
            assert!(runtime.files.keys().all(|name| *name == runtime.script || script.contains(name)));
            assert_eq!(script.contains("exercise-interpreter"), has_interpreter);
            assert_eq!(runtime.files.len(), if has_interpreter { 6 } else { 4 });
        }
    }
}
