//! Loads the demo packs that `site.toml` enables, and compiles those that are crates.

mod advice;
mod cargo;
mod crate_sources;
mod markup;
mod pack;
mod sandbox;
mod stamp;

use std::collections::BTreeMap;
use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use self::cargo::Profile;
pub(crate) use self::crate_sources::CrateSources;
pub(crate) use self::pack::Pack;
use self::stamp::Stamp;
use super::jobs::{Job, Jobs};
use super::{sources, toolchain};
use crate::base::caching::hash::{Key, Parts};
use crate::base::catalog::{Catalog, Demo, Failure, Provider as _};
use crate::site::config::pack_config::{NAME_RULE, PackConfig, is_valid_name};
use crate::{BuildOptions, DemoMode, Diagnostic, Error, Progress};

/// The file name of the compiled module that authors commit in a pack's crate folder.
const COMMITTED: &str = "pack.wasm";

const RECOMPILE: &str = "set `path` to the pack's crate folder, and run `site-gen build` to compile it again";

/// The purpose for which packs are loaded, which determines how crates are compiled.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Generating a site in memory. Modules are optimized, but `pack.wasm` is not updated.
    #[default]
    Generate,
    /// Building a site on disk. Modules are optimized and saved as `pack.wasm`.
    Build,
    /// Running the development server. Modules are compiled incrementally, with little optimization.
    Serve,
}

/// The demos available to a site, both built in and provided by packs.
#[derive(Debug)]
pub(crate) struct SiteDemos {
    pub(crate) catalog: Catalog,
    /// The packs that were loaded, with their entries in `site.toml`.
    pub(crate) packs: Vec<(PackConfig, Arc<Pack>)>,
    /// Compiles the other modules of the same build.
    pub(crate) jobs: Jobs,
}

/// Loads packs, reusing any pack that has not changed since the previous load.
#[derive(Debug, Default)]
pub(crate) struct Loader {
    purpose: Purpose,
    pub(crate) jobs: Jobs,
    /// The last module compiled from each crate folder.
    compiled: BTreeMap<PathBuf, (Profile, Vec<u8>)>,
    loaded: BTreeMap<String, Arc<Pack>>,
}

/// The arguments of one call to [`Loader::load`].
struct Load<'a> {
    options: &'a BuildOptions,
    progress: &'a dyn Progress,
    problems: &'a mut Vec<Diagnostic>,
}

impl Load<'_> {
    fn report(&mut self, config: &PackConfig, failure: Failure) -> Failure {
        self.problems.push(config.error(&failure.message, failure.hint.as_deref()));
        failure
    }

    fn fail(&mut self, config: &PackConfig, message: String, hint: &str) -> Failure {
        self.report(config, Failure { message, hint: Some(hint.to_owned()) })
    }
}

/// The bytes of a pack's WebAssembly module, or a failure that has already been reported.
type Found = Result<Vec<u8>, Failure>;

impl Loader {
    pub(crate) fn new(purpose: Purpose) -> Self {
        Self { purpose, ..Self::default() }
    }

    /// Loads the packs of a site and adds any problems with them to `problems`.
    ///
    /// # Errors
    /// Returns an error if the toolchain cannot be run or a file cannot be written.
    pub(crate) fn load(
        &mut self,
        configs: &[PackConfig],
        options: &BuildOptions,
        progress: &dyn Progress,
        problems: &mut Vec<Diagnostic>,
    ) -> Result<SiteDemos, Error> {
        let mut load = Load { options, progress, problems };
        let mut demos =
            SiteDemos { catalog: Catalog::built_in().clone(), packs: Vec::new(), jobs: self.jobs.clone() };

        for config in configs {
            let module = self.module(config, &mut load)?;
            // Even if the previous module stands in, the new one may have other demos.
            demos.catalog.is_incomplete |= self.jobs.delays().contains_key(&Job::Pack(config.name.clone()));
            let Some(module) = module else { continue };

            let pack = module.and_then(|wasm| {
                let pack = self.pack(&config.name, wasm).map_err(|failure| load.report(config, failure))?;
                demos.check_ids(&pack).map_err(|failure| load.report(config, failure))?;
                Ok(pack)
            });
            match pack {
                Ok(pack) => {
                    demos.catalog.add(Arc::<Pack>::clone(&pack));
                    demos.packs.push((config.clone(), pack));
                }
                Err(failure) => demos.catalog.add_failure(failure),
            }
        }
        Ok(demos)
    }

    /// Whether a loaded pack was compiled without optimization.
    pub(crate) fn has_previews(&self) -> bool {
        let is_loaded = |wasm: &[u8]| self.loaded.values().any(|pack| pack.wasm == wasm);
        self.compiled.values().any(|(profile, wasm)| *profile == Profile::Quick && is_loaded(wasm))
    }

    fn pack(&mut self, name: &str, wasm: Vec<u8>) -> Result<Arc<Pack>, Failure> {
        if let Some(pack) = self.loaded.get(name).filter(|pack| pack.wasm == wasm) {
            return Ok(Arc::clone(pack));
        }

        if markup::is_unsupported(&wasm) {
            return Err(Failure {
                message: format!("the pack `{name}` {}", markup::PROBLEM),
                hint: Some(RECOMPILE.to_owned()),
            });
        }

        let pack = Arc::new(Pack::load(name, wasm, self.purpose)?);
        self.loaded.insert(name.to_owned(), Arc::clone(&pack));
        Ok(pack)
    }

    /// Returns a pack's module, or `None` until a background job has compiled it.
    fn module(&mut self, config: &PackConfig, load: &mut Load<'_>) -> Result<Option<Found>, Error> {
        let PackConfig { name, path: written, .. } = config;
        let path = load.options.beside(written);
        if path.join("Cargo.toml").is_file() {
            let folder = path.canonicalize().map_err(Error::io("find", &path))?;
            return self.crate_module(config, &folder, load);
        }

        let hint = "`path` is relative to `site.toml`, and names a crate folder or a compiled `.wasm` file";
        if path.is_dir() {
            let message = format!("the folder `{written}` of the pack `{name}` has no `Cargo.toml`");
            return Ok(Some(Err(load.fail(config, message, hint))));
        }

        let unreadable = |error| format!("cannot read the pack `{name}` from `{written}`: {error}");
        Ok(Some(fs::read(&path).map_err(|error| load.fail(config, unreadable(error), hint))))
    }

    /// Returns the WebAssembly module for a pack's crate. Compiles the crate unless a cached or committed module can be
    /// used or Cargo is unavailable.
    ///
    /// Returns `None` if a background job has not produced a module, and there is no current committed one.
    fn crate_module(
        &mut self,
        config: &PackConfig,
        folder: &Path,
        load: &mut Load<'_>,
    ) -> Result<Option<Found>, Error> {
        let sources = CrateSources::find(folder);
        let stamp = Stamp { sources: sources.hash()?, dependencies: dependencies(folder) };
        let is_published = load.options.demos != DemoMode::None;
        let profile =
            if is_published && self.purpose != Purpose::Serve { Profile::Small } else { Profile::Quick };

        let in_memory = self
            .compiled
            .get(folder)
            .filter(|(cached_profile, wasm)| *cached_profile == profile && Stamp::read(wasm) == Some(stamp));

        let committed = fs::read(folder.join(COMMITTED)).ok();
        // An unsupported module counts as stale, whatever its stamp says.
        let recorded =
            committed.as_deref().filter(|wasm| !markup::is_unsupported(wasm)).and_then(Stamp::read);
        let is_current = recorded.is_some_and(|recorded| recorded.sources == stamp.sources);
        // The development server compiles the crate even if its module is up to date, so that the first edit compiles
        // incrementally.
        let can_reuse =
            if is_published { profile == Profile::Small && recorded == Some(stamp) } else { is_current };
        if in_memory.is_none() && (can_reuse || toolchain::tool_version("cargo").is_none()) {
            return Ok(Some(without_compiling(config, committed, is_current, load)));
        }

        let compile = {
            let config = config.clone();
            let folder = folder.to_path_buf();
            let options = load.options.clone();
            move |progress: &dyn Progress| {
                let engine = sources.engine.as_deref();
                let mut compiled = cargo::compile(&config, &folder, engine, profile, &options, progress)?;
                if let Ok(wasm) = &mut compiled {
                    // Cargo may have updated the lock file.
                    Stamp { dependencies: dependencies(&folder), ..stamp }.append_to(wasm);
                }
                Ok(compiled)
            }
        };
        let inputs = Parts::default().add(stamp.sources).add(stamp.dependencies).key();
        let cached = || in_memory.map(|(_, wasm)| wasm.clone());

        let job = Job::Pack(config.name.clone());
        match self.jobs.crate_module(job, inputs, load.progress, cached, compile)? {
            Ok(Some(wasm)) => self.store(config, folder, profile, wasm, load).map(Some),
            // The background job has no module yet, so the committed one stands in.
            Ok(None) if is_current => Ok(committed.map(Ok)),
            Ok(None) => Ok(None),
            Err(errors) => {
                load.problems.extend(errors);
                let message = format!("the pack `{}` does not compile", config.name);
                Ok(Some(Err(Failure { message, hint: None })))
            }
        }
    }

    /// Caches a compiled module. When building the site on disk, also saves an optimized module as `pack.wasm`.
    fn store(
        &mut self,
        config: &PackConfig,
        folder: &Path,
        profile: Profile,
        wasm: Vec<u8>,
        load: &Load<'_>,
    ) -> Result<Found, Error> {
        if self.purpose == Purpose::Build
            && profile == Profile::Small
            && self.pack(&config.name, wasm.clone()).is_ok()
        {
            save(folder, &wasm)?;
            load.progress.note(&format!(
                "compiled the pack `{}` to {}/{COMMITTED}",
                config.name,
                config.path.trim_end_matches('/')
            ));
        }

        self.compiled.insert(folder.to_path_buf(), (profile, wasm.clone()));
        Ok(Ok(wasm))
    }
}

/// Returns the committed module. A stale module is reported as an error but is still used, because `[rules]` may
/// downgrade the error to a warning.
fn without_compiling(
    config: &PackConfig,
    committed: Option<Vec<u8>>,
    is_current: bool,
    load: &mut Load<'_>,
) -> Found {
    let name = &config.name;
    let hint =
        "install Rust with rustup, or run `site-gen build` on a machine that has it and commit `pack.wasm`";
    let Some(wasm) = committed else {
        let message =
            format!("the pack `{name}` has no `{COMMITTED}`, and `cargo` is not available to compile it");
        return Err(load.fail(config, message, hint));
    };

    if markup::is_unsupported(&wasm) {
        let message = format!(
            "the pack `{name}` {}, and `cargo` is not available to compile it again",
            markup::PROBLEM
        );
        return Err(load.fail(config, message, hint));
    }
    if !is_current {
        let message = format!(
            "the source of the pack `{name}` has changed since its `{COMMITTED}` was compiled, and `cargo` is not available"
        );
        load.fail(config, message, hint);
    }
    Ok(wasm)
}

/// A hash of the engine's version and the crate's lock file.
fn dependencies(folder: &Path) -> Key {
    let lock = folder.ancestors().find_map(|ancestor| fs::read(ancestor.join("Cargo.lock")).ok());
    let lock = crate_sources::without_carriage_returns(lock.unwrap_or_default());
    Parts::default().add(sources::version()).add(lock).key()
}

/// Atomically replaces the committed module.
fn save(folder: &Path, wasm: &[u8]) -> Result<(), Error> {
    let path = folder.join(COMMITTED);
    // `File::create_new` gives the file ordinary permissions. By default, only the owner can read a temporary file.
    let file = tempfile::Builder::new().make_in(folder, |path| fs::File::create_new(path));
    let written = file.and_then(|mut file| {
        file.write_all(wasm)?;
        file.persist(&path).map(drop).map_err(|failure| failure.error)
    });
    written.map_err(Error::io("write", &path))
}

impl SiteDemos {
    /// The entry in `site.toml` that provides a demo, or `None` for a built-in demo.
    pub(crate) fn config_of(&self, demo: &Demo) -> Option<&PackConfig> {
        let found = self.packs.iter().find(|(_, pack)| pack.fingerprint() == demo.provider().fingerprint());
        found.map(|(config, _)| config)
    }

    /// Checks that a pack has at least one demo, and that its demo IDs are valid and not already in use.
    fn check_ids(&self, pack: &Pack) -> Result<(), Failure> {
        let fail = |problem: String, hint: &str| {
            Err(Failure {
                message: format!("the pack `{}` {problem}", pack.name),
                hint: Some(hint.to_owned()),
            })
        };
        let rename = "change `id` in the demo's `INFO`";

        let manifests = pack.manifests();
        if manifests.is_empty() {
            return fail("has no demos".to_owned(), "list them with `demos_engine::export!`");
        }

        for (index, id) in manifests.iter().map(|manifest| &manifest.id).enumerate() {
            if !is_valid_name(id) {
                return fail(format!("has a demo with the invalid id `{id}`"), NAME_RULE);
            }
            if manifests[..index].iter().any(|other| other.id == *id) {
                return fail(format!("has two demos with the id `{id}`"), rename);
            }
            if let Some(other) = self.catalog.find(id) {
                let owner = match self.config_of(other) {
                    Some(config) => format!("the pack `{}`", config.name),
                    None => "a built-in demo".to_owned(),
                };
                return fail(format!("has a demo with the id `{id}`, which {owner} already uses"), rename);
            }
        }
        Ok(())
    }
}
