//! Selects the demos that a site publishes, and collects their modules.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use demos::pack::provider::Request;

use super::packs::SiteDemos;
use super::{Bundle, bundle_of, pack_assets};
use crate::base::catalog::Demo;
use crate::base::execution::parallel;
use crate::site::Site;
use crate::site::config::pack_config::EmitDemos;
use crate::{BuildOptions, Diagnostic, Error, Progress};

/// The demos that run in the browser, and their files. Each demo gets an embed page.
pub(crate) struct LiveDemos {
    pub(crate) demos: Vec<Demo>,
    pub(crate) bundle: Bundle,
}

impl SiteDemos {
    /// Returns the demos to publish, each with its WebAssembly module and an embed page. The list is empty if no page
    /// shows a demo.
    pub(crate) fn published(&self, site: &Site, emit: EmitDemos) -> Vec<Demo> {
        let documents = site.pages.iter().filter_map(|page| page.document.as_deref());
        let fences = documents.flat_map(|document| &document.fences);
        let used: BTreeSet<&str> =
            fences.filter_map(|fence| Some(fence.demo.as_ref()?.id.as_str())).collect();
        let is_published = |demo: &&Demo| match emit {
            EmitDemos::All => !used.is_empty(),
            EmitDemos::Used => used.contains(demo.id()),
        };
        self.catalog.demos().iter().filter(is_published).cloned().collect()
    }

    /// Reports pack demos that fail with their default settings. Embed pages and the playground use these settings.
    pub(crate) fn check_defaults(&self, published: &[Demo]) -> Vec<Diagnostic> {
        let problems = parallel::map(published, |demo| {
            let config = self.config_of(demo)?;
            let failure = demo.provider().preview(&Request::new(demo.id())).err()?;
            let message =
                format!("cannot show `{}` with its default settings: {}", demo.id(), failure.message);
            Some(config.error(&message, failure.hint.as_deref()))
        });
        problems.into_iter().flatten().collect()
    }

    /// Builds the bundle that contains the loader and the modules for the `published` demos. Built-in modules that
    /// these demos don't need are not compiled. It omits those that a background job has yet to compile.
    ///
    /// # Errors
    /// Returns the same errors as [`bundle`](super::bundle).
    pub(crate) fn bundle(
        &self,
        published: &[Demo],
        options: &BuildOptions,
        statics: Option<&Path>,
        progress: &dyn Progress,
    ) -> Result<Bundle, Error> {
        let families: BTreeSet<&str> = published.iter().map(Demo::family).collect();
        let mut bundle =
            bundle_of(&|family| families.contains(family.name), options, statics, &self.jobs, progress)?;
        for (_, pack) in &self.packs {
            if families.contains(pack_assets::family(&pack.name).as_str()) {
                let assets = pack.assets()?.clone();
                bundle.files.extend(assets.files);
                bundle.families.insert(interned(&assets.family), assets.module);
            }
        }
        Ok(bundle)
    }
}

/// Interns a name, because the keys of [`Bundle::families`] are `'static`. Each name is allocated only once, no matter
/// how often the server rebuilds.
fn interned(name: &str) -> &'static str {
    static NAMES: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
    let mut names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    names.get(name).copied().unwrap_or_else(|| {
        let name = &*name.to_owned().leak();
        names.insert(name);
        name
    })
}
