//! The instances of the docs plugin, and the options that determine what each instance publishes.

use std::path::Path;

use crate::adapters::NamedFolder;
use crate::adapters::shared::files::Folder;
use crate::adapters::shared::script_evaluator::Evaluator;
use crate::adapters::shared::script_values::Js;
use crate::adapters::shared::scripts::Script;

/// The name that Docusaurus gives to the unreleased version of the docs, which is in `docs/`.
pub(super) const CURRENT: &str = "current";

/// An evaluated `docusaurus.config.js`.
pub(super) struct Configuration<'a> {
    pub(super) evaluator: Evaluator<'a>,
    /// The folder that contains the configuration file.
    pub(super) folder: Folder<'a>,
    pub(super) values: Js,
    /// The options of each instance of the docs plugin. The default instance comes first.
    pub(super) instances: Vec<Js>,
    /// Whether a preset turns its docs plugin off.
    pub(super) disables_docs: bool,
    /// The names of the released docs versions in `versions.json`, newest first.
    versions: Vec<String>,
}

impl<'a> Configuration<'a> {
    pub(super) fn read(folder: &'a Folder<'a>, main: &Script) -> Self {
        let mut evaluator = Evaluator::new(folder);
        let values = evaluator.export(&main.file, "default");
        let (presets, plugins) = (values.get("presets"), values.get("plugins"));
        let in_presets: Vec<_> =
            presets.items().filter_map(entry).map(|(_, options)| options.get("docs")).collect();
        let disables_docs = in_presets.contains(&Js::Bool(false));
        let of_plugins = plugins.items().filter_map(entry).filter(|(name, _)| name.ends_with("content-docs"));
        let of_plugins: Vec<_> = of_plugins.map(|(_, options)| options.clone()).collect();
        // A preset without docs options may not include the docs plugin, so it counts only if no plugin is the default
        // instance.
        let is_instance = |options: &Js| {
            *options != Js::Bool(false) && (*options != Js::Undefined || !of_plugins.iter().any(is_default))
        };
        let mut instances: Vec<_> =
            in_presets.into_iter().filter(is_instance).chain(of_plugins.clone()).collect();
        instances.sort_by_key(|options| (!is_default(options), *options == Js::Undefined));
        instances.dedup_by(|later, earlier| *later == Js::Undefined && is_default(earlier));

        let parent = main.path.parent().filter(|parent| *parent != Path::new("")).unwrap_or(Path::new("."));
        let folder = Folder { path: parent.to_owned(), files: folder.files };
        let versions = folder.file("versions.json").and_then(|file| serde_json::from_str(&file.text).ok());
        Self { evaluator, folder, values, instances, disables_docs, versions: versions.unwrap_or_default() }
    }

    /// Returns the folder that a docs plugin instance names with `path`, if any.
    pub(super) fn path(&self, options: &Js) -> Option<NamedFolder> {
        let path = options.get("path");
        let is_computed = path != Js::Undefined && options.mentions("path");
        let literal = path.path_from(&self.folder.path).map(NamedFolder::Literal);
        literal.or(is_computed.then_some(NamedFolder::Computed("path")))
    }

    /// Returns the names of the configured plugins.
    pub(super) fn plugin_names(&self) -> Vec<String> {
        self.values.get("plugins").items().filter_map(entry).map(|(name, _)| name.to_owned()).collect()
    }

    /// Returns the released versions that the docs plugin instance with these `options` publishes, newest first.
    pub(super) fn released_versions(&self, options: &Js) -> Vec<&str> {
        let only = options.get("onlyIncludeVersions");
        let is_included = |name: &&str| {
            only == Js::Undefined || only.strings().is_none_or(|names| names.iter().any(|it| it == name))
        };
        let has_versions = is_default(options) && options.get("disableVersioning") != Js::Bool(true);
        self.versions.iter().map(String::as_str).filter(|_| has_versions).filter(is_included).collect()
    }

    /// Returns whether a docs plugin instance publishes the current version. If an option cannot be evaluated, returns
    /// its name as the error.
    pub(super) fn publishes_current(&self, options: &Js) -> Result<bool, &'static str> {
        let value = |key| self.evaluator.mention(key).map(|_| self.evaluator.setting(options, key));
        let is_included = match value("includeCurrentVersion") {
            None | Some(Js::Undefined | Js::Bool(true)) => true,
            Some(Js::Bool(false)) => false,
            Some(_) => return Err("includeCurrentVersion"),
        };
        let Some(only) = value("onlyIncludeVersions").filter(|_| is_included) else { return Ok(is_included) };
        if only.branches().iter().all(|list| *list == Js::Undefined || list.always_has(CURRENT)) {
            return Ok(true);
        }
        let is_absent = !only.branches().contains(&Js::Undefined)
            && only.strings().is_some_and(|names| !names.iter().any(|it| it == CURRENT));
        if is_absent { Ok(false) } else { Err("onlyIncludeVersions") }
    }

    /// Returns the URL prefixes under which a docs plugin instance may publish `version`, or `None` if they cannot be
    /// evaluated.
    pub(super) fn routes(&self, options: &Js, version: &str) -> Option<Vec<String>> {
        let (base, last) = (options.get("routeBasePath"), options.get("lastVersion"));
        let released = self.released_versions(options);
        let own = options.get("versions").property(version).get("path");
        let mut parts = Vec::new();
        let candidates = last.texts_or(released.first().copied().unwrap_or(CURRENT))?;
        // Docusaurus serves the `lastVersion` at unversioned URLs. Assign those URLs to this version only if the option
        // can have no other value.
        let is_last = candidates.iter().all(|last| *last == version);
        for last in candidates.into_iter().filter(|last| is_last || *last != version) {
            let default = if last == version {
                ""
            } else if version == CURRENT {
                "next"
            } else {
                version
            };
            parts.extend(own.texts_or(default)?.into_iter().map(str::to_owned));
        }
        parts.dedup();
        let bases = base.texts_or("docs")?;
        Some(bases.iter().flat_map(|base| parts.iter().map(move |part| format!("{base}/{part}"))).collect())
    }
}

/// Whether these options belong to the default instance, whose folder names have no suffix.
pub(super) fn is_default(options: &Js) -> bool {
    options.get("id").text().is_none_or(|id| id == "default")
}

/// Returns the name and options of an entry in `presets` or `plugins`.
fn entry(item: &Js) -> Option<(&str, &Js)> {
    match item {
        Js::Text(name) => Some((name, &Js::Undefined)),
        Js::List(parts) => {
            Some((parts.first()?.text().unwrap_or_default(), parts.get(1).unwrap_or(&Js::Undefined)))
        }
        _ => None,
    }
}
