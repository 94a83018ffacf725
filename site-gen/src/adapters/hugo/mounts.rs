//! `module.mounts`, and the static files of themes.

use serde_json::Value;

use crate::Diagnostic;
use crate::adapters::shared::files::Located;
use crate::adapters::shared::settings::{Settings, strings};
use crate::base::values::member;
use crate::markdown::is_plain;
use crate::site::project::{Absence, Mount, Project};

/// The most mounts, and the most themes, that are read.
const MOUNTS_MAX: usize = 200;

/// A mount as it is written.
pub(super) struct Declared<'a> {
    pub(super) source: &'a str,
    /// The path below `content` or `static`.
    pub(super) target: &'a str,
    /// The whole entry, with its filters.
    pub(super) entry: &'a Value,
}

/// The mounts whose target is in `component`, such as `content`.
pub(super) fn under<'a>(settings: &'a Settings, component: &'a str) -> impl Iterator<Item = Declared<'a>> {
    settings.items("module.mounts").take(MOUNTS_MAX).filter_map(move |entry| {
        let [source, target] = ["source", "target"].map(|key| member(entry, key).and_then(Value::as_str));
        let (first, below) = target?.split_once('/').unwrap_or((target?, ""));
        (first == component).then_some(Declared { source: source?, target: below.trim_matches('/'), entry })
    })
}

/// Adds the mounts to the project, and reports those that we must not read.
pub(super) fn read(
    site: &Located<'_>,
    settings: &Settings,
    project: &mut Project,
    diagnostics: &mut Vec<Diagnostic>,
) {
    project.layout.mounts = resolve(site, settings, "content");
    project.layout.statics = resolve(site, settings, "static");
    let themes = strings(settings.get("theme"))
        .take(MOUNTS_MAX)
        .filter_map(|name| site.folder.subfolder(&format!("themes/{name}/static")));
    project.layout.statics.extend(themes.map(|source| Mount { target: String::new(), source }));

    let file = settings.main().map(|file| file.path.display().to_string()).unwrap_or_default();
    let is_refused =
        |mount: &Declared<'_>| site.folder.has(mount.source) && site.folder.entry(mount.source).is_none();
    for Declared { source, target, .. } in under(settings, "content").filter(is_refused) {
        let url = target.trim_end_matches(".md").trim_end_matches("index").trim_end_matches(['_', '/']);
        project
            .links
            .absent
            .extend([target.to_owned(), format!("{url}/")].map(|url| (url, Absence::Reported)));
        let message = format!("the mount `{source}` is ignored because it is hidden or outside the project");
        let hint = "move it to a folder inside the project whose name does not start with a dot";
        diagnostics.push(Diagnostic::warning("unsupported", &file, message).hint(hint).one_of("such mounts"));
    }
}

/// The mounts in `component` whose source is in the project and is not the content folder itself.
fn resolve(site: &Located<'_>, settings: &Settings, component: &str) -> Vec<Mount> {
    let mounts = under(settings, component).filter_map(|Declared { source, target, .. }| {
        let source = site.folder.entry(source)?;
        let is_other_folder =
            source.is_dir() && !source.starts_with(&site.content) && !site.content.starts_with(&source);
        (is_other_folder && target.is_empty() || is_plain(target) && (is_other_folder || source.is_file()))
            .then(|| Mount { target: target.to_owned(), source })
    });
    mounts.collect()
}
