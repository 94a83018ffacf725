//! Keeps the text of a protected page inside the access rules that protect it.
//!
//! A page *needs* each audience whose rule matches one of its current or original URLs. Its text may appear only in
//! files for which the host enforces all of those audiences.

use std::collections::{BTreeMap, BTreeSet};

use super::attachments::declares_public;
use super::rules::{DENIED, HostRules, ListKey, as_folder, request_paths};
use crate::Diagnostic;
use crate::site::config::Config;
use crate::site::source::{Theme, is_built_in};
use crate::site::{Page, SEARCH_INDEX, Site, join};

pub(super) const RULE: &str = "access-rule";

/// The files that contain the text of every page. The second stands for the parts of the search index.
pub(super) const SITE_WIDE: [&str; 4] = [SEARCH_INDEX, "assets/search/texts.js", "llms.txt", "llms-full.txt"];

/// A set of audiences, each with the position of a rule that restricts access to it.
pub(super) type Audiences<'a> = BTreeMap<&'a str, usize>;

/// The pages that have stricter access rules than the site as a whole.
#[derive(Debug, Clone, Default)]
pub(in crate::site) struct Restrictions {
    /// For the URL of each such page, the hashes of the audiences that it needs.
    pages: BTreeMap<String, BTreeSet<[u8; 32]>>,
    /// For a folder, the URLs of the pages whose access rules don't cover the folder's printable page.
    unprintable: BTreeMap<String, BTreeSet<String>>,
}

/// The access rules that the owner has not chosen to ignore.
pub(super) struct AccessRules<'a> {
    pub(super) rules: &'a HostRules<'a>,
    pub(super) ignored: &'a BTreeMap<String, Diagnostic>,
}

impl<'a> AccessRules<'a> {
    /// Returns the audiences of the rules that `find` returns for each list.
    fn audiences(&self, find: impl Fn(ListKey) -> Vec<usize>) -> Audiences<'a> {
        self.rules.lists().flat_map(|list| self.in_list(find(list))).collect()
    }

    /// Returns the audiences of the rules at `positions` in one list, up to the first rule that ends the search.
    pub(super) fn in_list(&self, positions: Vec<usize>) -> Audiences<'a> {
        let mut audiences = Audiences::new();
        for position in positions {
            let rule = &self.rules.all[position];
            if let Some(audience) = rule.audience.as_deref()
                && !self.ignored.contains_key(&rule.name)
            {
                audiences.insert(audience, position);
            }
            if rule.is_final {
                break;
            }
        }
        audiences
    }

    /// Returns the audiences to which the owner has restricted any URL of the output file `file`.
    pub(super) fn needed(&self, file: &str) -> Audiences<'a> {
        let paths = request_paths(file);
        paths.iter().flat_map(|path| self.audiences(|list| self.rules.matching(list, path))).collect()
    }

    /// Returns a path at which `file` is served without one of the `needed` restrictions, and the rule for that one.
    ///
    /// A path that is denied to every visitor is not served, so it is never a gap.
    pub(super) fn gap(&self, file: &str, needed: &Audiences<'_>) -> Option<(String, usize)> {
        if needed.is_empty() {
            return None;
        }

        for path in request_paths(file) {
            let enforced = self.audiences(|list| self.rules.enforced(list, &path));
            let missing = needed.iter().find(|(audience, _)| !enforced.contains_key(**audience));
            if let Some((_, position)) = missing
                && !enforced.contains_key(DENIED)
            {
                return Some((path, *position));
            }
        }
        None
    }
}

impl Site {
    /// Whether a page has stricter access rules than the search index and the `llms` files.
    pub(crate) fn is_restricted(&self, page: &Page) -> bool {
        self.restrictions.pages.contains_key(&page.url)
    }

    /// Whether every visitor who can open `page` may also read the text of `other`.
    pub(crate) fn may_quote(&self, page: &Page, other: &Page) -> bool {
        let pages = &self.restrictions.pages;
        pages
            .get(&other.url)
            .is_none_or(|needed| pages.get(&page.url).is_some_and(|own| own.is_superset(needed)))
    }

    /// Returns the URL of the printable page that `one_page` adds to a track's folder or a language's root folder.
    pub(crate) fn printable_url(folder: &str) -> String {
        join(folder, "all/index.html")
    }

    /// Whether the access rules of `page` also cover the printable page of `folder`.
    pub(crate) fn may_print(&self, folder: &str, page: &Page) -> bool {
        self.restrictions.unprintable.get(folder).is_none_or(|pages| !pages.contains(&page.url))
    }

    /// Records the restricted pages, and returns an error for each page or asset that is outside its rules.
    pub(super) fn restrict_access(
        &mut self,
        rules: &HostRules<'_>,
        original_urls: &[Vec<String>],
        config: &Config,
        theme: &Theme,
    ) -> Vec<Diagnostic> {
        if rules.all.iter().all(|rule| rule.audience.is_none()) {
            return Vec::new();
        }

        let access = AccessRules { rules, ignored: &config.ignore_access_rules };
        let needs = self.needs(&access, original_urls);
        let mut problems = Vec::new();
        // The URLs of the pages that the site-wide files must omit, by the position of their rule.
        let mut omitted = BTreeMap::<usize, Vec<&str>>::new();

        for (index, (page, needed)) in self.pages.iter().zip(&needs).enumerate() {
            if needed.is_empty() {
                continue;
            }

            // Keep the page out of the printable pages that its rules don't cover.
            for folder in [page.folder.clone(), self.home(&page.folder).to_owned()] {
                if config.one_page && access.gap(&Self::printable_url(&folder), needed).is_some() {
                    self.restrictions.unprintable.entry(folder).or_default().insert(page.url.clone());
                }
            }

            // A gap in one of the page's own files is an error. A gap in a site-wide file only omits the page from
            // those files. Without either, the page is no more restricted than the site.
            let has_copy = config.markdown_copies && page.document.is_some();
            let copy = if has_copy { Some(page.url.replace(".html", ".md")) } else { None };
            let spellings =
                self.urls.other_spellings.iter().filter(|(_, target)| **target == index).map(|(url, _)| url);
            let mut files = [&page.url].into_iter().chain(&copy).chain(spellings);
            if let Some((path, position)) = files.find_map(|file| access.gap(file, needed)) {
                problems.push(exposure(rules, position, page.file(), &path));
            } else if let Some((_, position)) = SITE_WIDE.iter().find_map(|file| access.gap(file, needed)) {
                omitted.entry(position).or_default().push(&page.url);
            } else {
                continue;
            }

            let hashes = needed.keys().map(|audience| blake3::hash(audience.as_bytes()).into());
            self.restrictions.pages.insert(page.url.clone(), hashes.collect());
        }

        // A theme's files are published below `assets/`, and not at their own paths. If the site as a whole is protected,
        // the owner may have exempted that folder.
        let everywhere = access.needed("index.html");
        for (name, _) in theme.statics.iter().filter(|(name, bytes)| !is_built_in(name, bytes)) {
            let mut needed = access.needed(name);
            needed.retain(|audience, _| !everywhere.contains_key(audience));
            if let Some((path, position)) = access.gap(&format!("assets/{name}"), &needed) {
                problems.push(exposure(rules, position, name, &path));
            }
        }

        problems.extend(omitted.into_iter().map(|(position, urls)| omission(rules, position, &urls)));
        problems.extend(self.missed_urls(&access, config));
        problems.extend(super::deployments::ignored_rules(&access, &needs, &config.project.host_files));
        problems.extend(self.exposed_attachments(&access, &needs, config, theme));
        problems.extend(self.unprotected_former_urls(&access, &needs));
        problems.extend(super::oversights::unprotected_aliases(rules));
        problems.extend(self.unmatched_rules(&access, &needs, original_urls));
        problems
    }

    /// Returns the audiences that each page needs. A fallback for a missing translation also needs those of its original.
    fn needs<'a>(&self, access: &AccessRules<'a>, original_urls: &[Vec<String>]) -> Vec<Audiences<'a>> {
        let own = |index: usize| {
            let files = original_urls[index].iter().chain([&self.pages[index].url]);
            files.flat_map(|file| access.needed(file)).collect::<Audiences<'a>>()
        };

        let pages = self.pages.iter().enumerate().map(|(index, page)| {
            let original = match &page.document {
                Some(document) if page.is_borrowed => self.page_of(&document.path),
                _ => None,
            };
            original.into_iter().chain([index]).flat_map(own).collect()
        });
        pages.collect()
    }
}

/// Returns the error for the text of `source`, which the rule at `position` should protect but which is served at
/// `path`.
fn exposure(rules: &HostRules<'_>, position: usize, source: &str, path: &str) -> Diagnostic {
    let rule = &rules.all[position];
    let name = &rule.name;
    let version = rules.version_folder(rule.list);

    let (cause, remedy) = if !rule.file.is_deployed {
        let remedy = format!("move this file to `static/{}`, next to `site.toml`", rule.file.url);
        ("this file is not published".to_owned(), remedy)
    } else if !rule.is_exact {
        let remedy = "put the rule in an `.htaccess` file in the folder that it protects".to_owned();
        ("its condition cannot be evaluated".to_owned(), remedy)
    } else {
        let folder = &path[..path.rfind('/').map_or(0, |end| end + 1)];
        let root = if version.is_some() { "/:version/" } else { "/" };
        let remedy = format!("add the same rule for everything in `{root}{folder}` or in a folder above it");
        ("the rule does not match that URL".to_owned(), remedy)
    };

    let root = version.map_or("/", String::as_str);
    let message = format!(
        "the access rule for `{name}` would not protect `{source}` at `{root}{path}`, because {cause}"
    );
    let hint = format!(
        "{remedy}; or list the source in `[withhold]`; or, if it may be public, add `ignore_access_rules = [{name:?}]` \
         to `site.toml`"
    );
    rule.error(RULE, message).hint(hint).one_of(format!("files that `{name}` is meant for"))
}

/// Returns the note for the pages at `urls`. It names a URL to try, because only the host can show that a rule works.
fn omission(rules: &HostRules<'_>, position: usize, urls: &[&str]) -> Diagnostic {
    let rule = &rules.all[position];
    let count = urls.len();
    let root = rules.version_folder(rule.list).map_or("/", String::as_str);

    let pages = if count == 1 { "1 page is".to_owned() } else { format!("{count} pages are") };
    let message = format!(
        "{pages} omitted from search, the sitemap and the `llms` files because of the access rule for `{}`, but \
         titles in the navigation are public; after you publish, try `{root}{}` while signed out",
        rule.name,
        as_folder(urls.first().copied().unwrap_or_default())
    );
    rule.warning(RULE, message)
        .hint("to remove a title from the navigation, set `hidden: true` in its page")
        .note()
}

/// Returns a note for each entry of `ignore_access_rules` that names neither an access rule nor a public file.
pub(super) fn unused_exceptions(site: &Site, rules: &HostRules<'_>, config: &Config) -> Vec<Diagnostic> {
    let pages = site.pages.iter().filter(|page| !site.is_restricted(page)).map(|page| &page.url);
    let files = pages.chain(site.files.keys());
    let is_used = |name: &str| {
        rules.all.iter().any(|rule| rule.audience.is_some() && rule.name == name)
            || files.clone().any(|file| declares_public(name, file))
    };

    config
        .ignore_access_rules
        .iter()
        .filter(|(name, _)| !is_used(name))
        .map(|(_, note)| note.clone())
        .collect()
}
