//! Markdown in the content that is not published: drafts, partials, pages that are not rendered, and their bundles.

use std::collections::BTreeSet;
use std::sync::Arc;

use foldhash::HashMap;
use serde_json::Value;

use super::cascade::{Cascades, folders_above, name_and_language};
use super::config::Config;
use super::{Page, Site, linked_files};
use crate::base::path::{SourcePath, normal};
use crate::base::rules::RuleId;
use crate::base::values::member;
use crate::markdown::{Document, FrontMatter};
use crate::{Diagnostic, Severity};

/// Removes drafts, partials, and pages that a cascade withholds. Reports the pages for which that is in doubt.
pub(super) fn published(
    documents: Vec<Arc<Document>>,
    config: &Config,
    problems: &mut Vec<Diagnostic>,
) -> (Vec<Arc<Document>>, Bundles) {
    let rules = &config.project.pages;
    let (mut documents, bundles) = match rules.cascade.is_some() && !config.drafts {
        true => apply_cascades(&documents, config, problems),
        false => (documents, Bundles::default()),
    };
    let is_partial = |path: &SourcePath| {
        rules.underscore_partials && path.as_str().split('/').any(|name| name.starts_with('_'))
    };
    let is_draft = |page: &FrontMatter| {
        page.draft || rules.published_key && page.extra.get("published") == Some(&Value::Bool(false))
    };
    documents.retain(|document| {
        !is_partial(&document.path)
            && (config.drafts || !is_draft(&document.front_matter) && !may_be_draft(document, problems))
    });
    (documents, bundles)
}

/// Whether front matter that could not be read has a draft flag.
fn may_be_draft(document: &Document, problems: &mut Vec<Diagnostic>) -> bool {
    let Some(problem) = document.problems.iter().find(|problem| problem.is(RuleId::FrontMatter)) else {
        return false;
    };
    // Front matter that is never closed ends with its paragraph.
    let end = if document.start > 0 {
        document.start
    } else {
        document.text.find("\n\n").unwrap_or(document.text.len())
    };
    let mut flags = document
        .text
        .get(..end)
        .unwrap_or_default()
        .lines()
        .filter_map(|line| line.strip_prefix("draft")?.trim_start().strip_prefix([':', '=']));
    let has_flag = flags.any(|value| !value.trim_start().starts_with("false"));
    if has_flag && problem.severity != Severity::Error {
        let message = "this page is not published: it has a `draft` flag in front matter that cannot be read";
        problems.push(
            Diagnostic::warning("front-matter", document.path.as_str(), message).hint("fix the front matter"),
        );
    }
    has_flag
}

/// What a page's front matter or a cascade says about publishing it; `None` where it says nothing.
#[derive(Clone, Copy, Default)]
struct Visibility {
    is_draft: Option<bool>,
    is_unrendered: Option<bool>,
}

impl Visibility {
    fn of<'a>(get: impl Fn(&str) -> Option<&'a Value>) -> Self {
        // Any value but a clear "no" hides the page.
        let flag =
            |key| get(key).filter(|value| !value.is_null()).map(|value| *value != false && *value != "false");
        let render = ["build", "_build"].into_iter().find_map(|key| member(get(key)?, "render"));
        let is_unrendered = render.map(|mode| *mode != "always" && *mode != "true" && *mode != true);
        Self { is_draft: flag("draft"), is_unrendered: flag("headless").filter(|is| *is).or(is_unrendered) }
    }

    fn own(page: &FrontMatter) -> Self {
        let own = Self::of(|key| {
            page.extra.iter().find(|(name, _)| name.eq_ignore_ascii_case(key)).map(|(_, value)| value)
        });
        Self { is_draft: page.says_draft.then_some(page.draft).or(own.is_draft), ..own }
    }

    fn or(self, other: Self) -> Self {
        Self {
            is_draft: self.is_draft.or(other.is_draft),
            is_unrendered: self.is_unrendered.or(other.is_unrendered),
        }
    }

    fn is_withheld(self) -> bool {
        self.is_draft == Some(true) || self.is_unrendered == Some(true)
    }
}

/// Whether a page is withheld. If that depends on a target that we cannot evaluate, it is, with a warning.
fn is_withheld<'a>(
    document: &'a Document,
    cascades: &'a Cascades<'a>,
    problems: &mut Vec<Diagnostic>,
) -> bool {
    let (mut visibility, mut doubt) = (Visibility::own(&document.front_matter), None);
    for rule in cascades.rules(&document.path) {
        let with_rule = visibility.or(Visibility::of(|key| member(rule.values, key)));
        match &rule.unknown {
            None => visibility = with_rule,
            Some(unknown) if with_rule.is_withheld() => doubt = Some(unknown),
            Some(_) => {}
        }
    }
    if let Some(unknown) = doubt.filter(|_| !visibility.is_withheld()) {
        let message = format!(
            "this page is not published: a `cascade` may hide it, and `{unknown}` in its target cannot be evaluated"
        );
        let hint = "use only `path`, `kind`, `lang` and `environment` in the target, or set `draft` in the page's own front matter";
        problems.push(Diagnostic::warning("unsupported", document.path.as_str(), message).hint(hint));
    }
    visibility.is_withheld() || doubt.is_some()
}

/// Keeps the pages that neither their own front matter nor a cascade withholds.
fn apply_cascades(
    documents: &[Arc<Document>],
    config: &Config,
    problems: &mut Vec<Diagnostic>,
) -> (Vec<Arc<Document>>, Bundles) {
    let declared = documents
        .iter()
        .filter_map(|document| Some((&document.path, document.front_matter.extra.get("cascade")?)));
    let cascades = Cascades::new(declared, config);
    let (mut kept, mut bundles) = (Vec::new(), Bundles::default());
    for document in documents {
        let (folder, name) = (document.path.folder(), name_and_language(&document.path).0);
        let is_withheld = is_withheld(document, &cascades, problems);
        if matches!(name, "index" | "_index") && !folder.is_empty() {
            let bundle = bundles.0.entry(folder.to_owned()).or_insert(Bundle { is_leaf: true, is_withheld });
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

/// Whether a file is HTML with front matter.
pub(crate) fn is_html_page(path: &str, bytes: &[u8]) -> bool {
    let text = bytes.strip_prefix(b"\xEF\xBB\xBF").unwrap_or(bytes);
    (path.ends_with(".html") || path.ends_with(".htm"))
        && (text.starts_with(b"---") || text.starts_with(b"+++"))
}

impl Site {
    /// Forgets the files of withheld bundles, but for those that a published page uses: that is what a headless bundle is for.
    pub(super) fn withhold_files(&mut self, bundles: &Bundles) {
        let mut linked = linked_files(self.pages.iter().chain(&self.not_found));
        linked.extend(self.menus.files());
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
            let message = "this page is not published because HTML pages with front matter are not supported";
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
