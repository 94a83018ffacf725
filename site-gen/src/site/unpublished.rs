//! What Hugo has in its content and doesn't publish as it is: drafts by inheritance, pages that aren't rendered, and their bundles.

use std::collections::BTreeSet;
use std::sync::Arc;

use foldhash::HashMap;
use serde_json::Value;

use super::{Page, Site, linked_files, parent};
use crate::Diagnostic;
use crate::base::glob::{self, PATTERNS_MAX};
use crate::base::language;
use crate::base::path::{SourcePath, normal};
use crate::markdown::{Document, FrontMatter};
use crate::site::config::Config;

/// What a page says of itself, or hands down; none where it says nothing.
#[derive(Clone, Copy, Default)]
struct Visibility {
    is_draft: Option<bool>,
    is_unrendered: Option<bool>,
}

impl Visibility {
    fn of<'a>(get: impl Fn(&str) -> Option<&'a Value>) -> Self {
        let render = ["build", "_build"].into_iter().find_map(|key| get(key)?.get("render"));
        let is_unrendered = render.map(|how| *how == "never" || *how == "link" || *how == false);
        Self {
            is_draft: get("draft").and_then(Value::as_bool),
            is_unrendered: get("headless").and_then(Value::as_bool).filter(|is| *is).or(is_unrendered),
        }
    }

    fn own(page: &FrontMatter) -> Self {
        Self { is_draft: page.says_draft.then_some(page.draft), ..Self::of(|key| page.extra.get(key)) }
    }

    /// What a `cascade` says of a page in a language.
    fn inherited(cascade: &Value, page: &SourcePath, language: &str) -> Self {
        let all = cascade.as_array().map_or(std::slice::from_ref(cascade), Vec::as_slice);
        let for_it = all.iter().take(PATTERNS_MAX).filter(|one| {
            one.get("target")
                .or_else(|| one.get("_target"))
                .is_none_or(|target| is_target(target, page, language))
        });
        for_it.map(|one| Self::of(|key| one.get(key))).fold(Self::default(), Self::or)
    }

    fn or(self, other: Self) -> Self {
        Self {
            is_draft: self.is_draft.or(other.is_draft),
            is_unrendered: self.is_unrendered.or(other.is_unrendered),
        }
    }
}

/// Whether a page is all that the `target` of a cascade asks for.
fn is_target(target: &Value, page: &SourcePath, language: &str) -> bool {
    let (kind, path) = match name_and_language(page).0 {
        "_index" if page.folder().is_empty() => ("home", String::new()),
        "_index" => ("section", page.folder().to_owned()),
        "index" => ("page", page.folder().to_owned()),
        name => ("page", super::join(page.folder(), name)),
    };
    let is = |key: &str, value: &str| {
        target[key]
            .as_str()
            .is_none_or(|pattern| glob::matches(&pattern.to_lowercase(), &value.to_lowercase()))
    };
    // Older versions match the file's path.
    (is("path", &path) || is("path", page.as_str()))
        && is("kind", kind)
        && is("lang", language)
        && is("environment", "production")
}

/// The folders that have an `index.md` or an `_index.md`.
#[derive(Default)]
pub(super) struct Bundles(HashMap<String, Bundle>);

struct Bundle {
    /// Whether the Markdown in it is a part of its page.
    is_leaf: bool,
    /// In every language.
    is_withheld: bool,
}

impl Bundles {
    /// The nearest around a file.
    fn around(&self, path: &str) -> Option<&Bundle> {
        folders_above(path).find_map(|folder| self.0.get(folder))
    }
}

/// The nearest first.
fn folders_above(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(parent(path), |folder| parent(folder))
}

/// `a/index.uk.md` → `index` and `uk`.
fn name_and_language(path: &SourcePath) -> (&str, &str) {
    path.stem().rsplit_once('.').filter(|(_, tag)| language::is_tag(tag)).unwrap_or((path.stem(), ""))
}

/// Removes drafts, partials, and pages that a cascade withholds.
pub(super) fn published(documents: Vec<Arc<Document>>, config: &Config) -> (Vec<Arc<Document>>, Bundles) {
    let rules = &config.project.pages;
    let (mut documents, bundles) = match rules.cascade.is_some() && !config.drafts {
        true => apply_cascades(&documents, config),
        false => (documents, Bundles::default()),
    };
    let is_partial = |path: &SourcePath| {
        rules.underscore_partials && path.as_str().split('/').any(|name| name.starts_with('_'))
    };
    documents
        .retain(|document| (config.drafts || !document.front_matter.draft) && !is_partial(&document.path));
    (documents, bundles)
}

/// Keeps the pages that neither their own front matter nor a cascade withholds.
fn apply_cascades(documents: &[Arc<Document>], config: &Config) -> (Vec<Arc<Document>>, Bundles) {
    let cascades = documents.iter().filter_map(|document| {
        let (name, tag) = name_and_language(&document.path);
        let cascade = document.front_matter.extra.get("cascade").filter(|_| name == "_index")?;
        Some(((document.path.folder(), tag), cascade))
    });
    let cascades: HashMap<_, _> = cascades.collect();
    let (mut kept, mut bundles) = (Vec::new(), Bundles::default());
    for document in documents {
        let (path, (name, tag)) = (&document.path, name_and_language(&document.path));
        let above = folders_above(path.as_str())
            .filter_map(|folder| cascades.get(&(folder, tag)).or_else(|| cascades.get(&(folder, ""))));
        // Languages may have a folder each, which is no part of Hugo's paths.
        let in_folder = path
            .as_str()
            .split_once('/')
            .filter(|(first, _)| config.project.metadata.locales.contains_key(*first));
        let own = if tag.is_empty() { config.language.as_str() } else { tag };
        let (language, page) =
            in_folder.map_or((own, path.clone()), |(tag, rest)| (tag, SourcePath::new(rest)));
        let above = above.copied().chain(&config.project.pages.cascade);
        let said = above
            .map(|cascade| Visibility::inherited(cascade, &page, language))
            .fold(Visibility::own(&document.front_matter), Visibility::or);
        let is_withheld = said.is_draft == Some(true) || said.is_unrendered == Some(true);
        if matches!(name, "index" | "_index") && !path.folder().is_empty() {
            let bundle =
                bundles.0.entry(path.folder().to_owned()).or_insert(Bundle { is_leaf: true, is_withheld });
            bundle.is_leaf &= name == "index";
            bundle.is_withheld &= is_withheld;
        }
        kept.extend((!is_withheld).then(|| Arc::clone(document)));
    }
    kept.retain(|document| {
        !bundles.around(document.path.as_str()).is_some_and(|bundle| bundle.is_leaf && bundle.is_withheld)
    });
    (kept, bundles)
}

/// Whether a file is HTML with front matter.
pub(crate) fn is_html_page(path: &str, bytes: &[u8]) -> bool {
    let text = bytes.strip_prefix(b"\xEF\xBB\xBF").unwrap_or(bytes);
    (path.ends_with(".html") || path.ends_with(".htm"))
        && (text.starts_with(b"---") || text.starts_with(b"+++"))
}

impl Site {
    /// Forgets the files of withheld bundles, but for those that a published page uses: that is what a headless bundle is for.
    pub(super) fn withhold_files(&mut self, bundles: &Bundles) {
        let linked = linked_files(&self.pages);
        self.files.retain(|path, _| {
            linked.contains(path.as_str()) || !bundles.around(path).is_some_and(|bundle| bundle.is_withheld)
        });
    }

    /// Takes away HTML with front matter, and says so: to Hugo it is the text of a page, with shortcodes and without a frame.
    pub(super) fn take_html_pages(&mut self) -> Vec<Diagnostic> {
        let pages = self.files.extract_if(.., |path, bytes| is_html_page(path, bytes));
        let paths: BTreeSet<_> = pages.map(|(path, _)| SourcePath::new(path)).collect();
        let indexes = paths.iter().filter(|path| matches!(name_and_language(path).0, "index" | "_index"));
        self.unread_indexes = indexes.map(|path| path.folder().to_owned()).collect();
        let reported = paths.iter().map(|path| {
            let message = "a page in HTML with front matter isn't Markdown, and is left out";
            Diagnostic::warning("unsupported", path.as_str(), message).hint("convert it to Markdown")
        });
        reported.collect()
    }

    /// Whether a generated index stands in for such a page, whose anchors nobody knows.
    pub(super) fn stands_in(&self, page: &Page) -> bool {
        page.document.is_none()
            && (self.unread_indexes.contains(&page.folder)
                || self.unread_indexes.contains(&normal(&page.language, &page.folder)))
    }
}
