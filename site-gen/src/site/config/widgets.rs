//! The widgets of a site: the `[widgets.NAME]` tables of `site.toml`, and the published files that pages refer to.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::diagnostic::Place;
use crate::site::Site;

/// A widget that `site.toml` enables.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Widget {
    /// A crate folder or a wasm-pack output folder, relative to `site.toml`.
    pub(crate) path: String,
    /// The wasm-pack target to use if the widget is compiled from a crate.
    pub(crate) target: Target,
    /// The location of `path` in the configuration.
    pub(crate) place: Place,
}

/// The wasm-pack targets that run in a browser without a bundler.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Target {
    /// A classic (non-module) script, which also works on pages opened from disk.
    #[default]
    NoModules,
    /// An ES module, which can import JavaScript snippets.
    Web,
}

impl Target {
    /// Returns the value to pass to wasm-pack's `--target` flag.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::NoModules => "no-modules",
            Self::Web => "web",
        }
    }
}

/// The published files of the widgets that pages show. Empty if no page shows a widget.
#[derive(Debug, Clone, Default)]
pub(crate) struct Published {
    /// The style sheet's URL, from the site's root.
    pub(crate) style: String,
    /// The loader's URL, from the site's root.
    pub(crate) loader: String,
    /// The compiled files of each widget that can run, by name. A widget that is missing here shows its fallback
    /// content.
    pub(crate) modules: BTreeMap<String, Module>,
}

/// The files of one widget. Their URLs are relative to the loader, so they are the same on every page.
#[derive(Debug, Clone)]
pub(crate) struct Module {
    pub(crate) target: Target,
    /// The URL of the widget's JavaScript bindings.
    pub(crate) script: String,
    /// The URL of the WebAssembly module. For the `no-modules` target, appending `.js` gives a script that embeds the
    /// module.
    pub(crate) wasm: String,
}

impl Site {
    /// Returns the names of the widgets that at least one page embeds.
    pub(crate) fn used_widgets(&self) -> BTreeSet<String> {
        let documents = self.pages.iter().chain(&self.not_found).filter_map(|page| page.document.as_ref());
        let fences = documents.flat_map(|document| &document.fences);
        fences.filter_map(|fence| Some(fence.widget.as_ref()?.id.clone())).collect()
    }
}
