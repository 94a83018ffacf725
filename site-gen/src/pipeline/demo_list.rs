//! Lists the demos that a site can use.

use demos::pack::provider::{Manifest, Request};

use super::discover::{DiscoveredProject, discover};
use crate::base::catalog::Demo;
use crate::demos::packs::{Loader, Purpose, SiteDemos};
use crate::{BuildOptions, Diagnostic, Error, Progress, Severity};

/// The result of [`list_demos`].
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct DemoList {
    /// The built-in demos, followed by the demos from the site's packs.
    pub demos: Vec<Manifest>,
    /// Errors that may have kept a pack's demos out of the list.
    pub diagnostics: Vec<Diagnostic>,
}

/// Lists the built-in demos and the demos of the packs in `site.toml`. A pack is compiled if its `pack.wasm` is out of
/// date.
///
/// # Errors
/// Returns an error if the configuration cannot be read or the toolchain cannot be run.
pub fn list_demos(options: &BuildOptions, progress: &dyn Progress) -> Result<DemoList, Error> {
    let (demos, diagnostics) =
        load_demos(discover(options)?, &mut Loader::new(Purpose::Generate), options, progress)?;
    let demos = demos.catalog.demos().iter().map(complete_manifest).collect();
    Ok(DemoList { demos, diagnostics })
}

/// Returns a demo's manifest with what the author of a script needs: the nodes that a script can name, and the options
/// that have a different default in a script.
fn complete_manifest(demo: &Demo) -> Manifest {
    // The stored manifest lacks both, because listing the nodes starts a run. Validation supplies them on request.
    let mut request = Request::new(demo.id());
    request.lists_nodes = true;
    // A demo that fails to start is still listed. A build reports the failure where the demo is used.
    let validation = demo.provider().validate(&request).unwrap_or_default();

    let mut manifest = demo.manifest().clone();
    manifest.nodes = validation.nodes;
    for option in &mut manifest.options {
        let default = validation.script_defaults.iter().find(|(name, _)| *name == option.name);
        option.script_default = default.map(|(_, value)| value.clone());
    }
    manifest
}

/// Loads a site's demos without reading its content. Also returns the problems of its packs and the errors in `site.toml`.
pub(super) fn load_demos(
    found: DiscoveredProject,
    packs: &mut Loader,
    options: &BuildOptions,
    progress: &dyn Progress,
) -> Result<(SiteDemos, Vec<Diagnostic>), Error> {
    let mut diagnostics = Vec::new();
    let demos = packs.load(&found.config.packs, options, progress, &mut diagnostics)?;

    // Packs are declared only in `site.toml`, so errors in other configuration files don't affect them.
    let site_toml = options.config.display().to_string();
    for problem in found.diagnostics {
        if problem.severity == Severity::Error && problem.file == site_toml {
            diagnostics.push(problem);
        }
    }
    Ok((demos, diagnostics))
}
