//! Collects the logo, accent color, links and style sheets from another generator's configuration, along with the
//! source position of each setting.
//!
//! Scripts are never imported. They usually depend on that generator's theme, and they may be in the content folder,
//! whose authors are not trusted to run code.

use std::path::{Path, PathBuf};

use super::files::{ConfigFile, Folder};
use super::scripts::{Script, Scripts, literal};
use super::settings::Settings;
use crate::base::diagnostic::Place;
use crate::base::formats::javascript::{self, Node};
use crate::base::web::allow_list::Origin;
use crate::base::web::color::Color;
use crate::base::web::css;
use crate::base::web::url::is_address;
use crate::markdown::PlainText;
use crate::site::branding::{Branding, Link, NamedFile, Schemes, Setting, Source};

/// The maximum number of entries to read from a list of links, style sheets, or scripts. The limit matters because
/// links and style sheets are repeated on every page.
const ENTRIES_MAX: usize = 60;

/// The code hosting sites on which a URL of the form `/OWNER/NAME` refers to a repository.
const FORGES: [&str; 4] = ["github.com", "gitlab.com", "codeberg.org", "bitbucket.org"];

/// The menu that a link belongs to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::adapters) enum Menu {
    Header,
    Footer,
}

impl Menu {
    pub(in crate::adapters) fn key(self) -> &'static str {
        match self {
            Self::Header => "links",
            Self::Footer => "footer_links",
        }
    }
}

/// Builds a [`Branding`] from the values in a tool's configuration files.
pub(in crate::adapters) struct Collector<'a> {
    files: Vec<&'a ConfigFile>,
    pub(in crate::adapters) branding: Branding,
}

impl<'a> Collector<'a> {
    pub(in crate::adapters) fn of(settings: &'a Settings) -> Self {
        Self { files: settings.files.iter().map(|file| &**file).collect(), branding: Branding::default() }
    }

    pub(in crate::adapters) fn of_scripts(scripts: &'a Scripts) -> Self {
        Self { files: scripts.main().map(|script| &*script.file).collect(), branding: Branding::default() }
    }

    /// Adds configuration files to search when locating a setting.
    pub(in crate::adapters) fn add_sources(&mut self, settings: &'a Settings) {
        self.files.extend(settings.files.iter().map(|file| &**file));
    }

    /// Adds the scripts other than the main ones to the files to search when locating a setting.
    pub(in crate::adapters) fn add_scripts(&mut self, scripts: &'a Scripts) {
        self.files.extend(scripts.0.iter().filter(|script| !script.is_main()).map(|script| &*script.file));
    }

    /// Returns the position of the first occurrence of `text` in the configuration files, for use in diagnostics.
    fn source(&self, text: &str) -> Source {
        let file = self.files.iter().find(|file| file.text.contains(text)).or(self.files.first());
        file.map_or(Source { file: String::new(), place: None, is_inherited: true }, |file| {
            source_in(file, text)
        })
    }

    fn file(&self, written: &str, folders: &[PathBuf]) -> NamedFile {
        NamedFile { written: written.to_owned(), folders: folders.to_vec(), source: self.source(written) }
    }

    pub(in crate::adapters) fn logo(&mut self, light: Option<&str>, dark: Option<&str>, folders: &[PathBuf]) {
        self.branding.logo = light.filter(|light| !light.is_empty()).map(|light| Schemes {
            light: self.file(light, folders),
            dark: dark.map(|dark| self.file(dark, folders)),
        });
    }

    /// Reports that the logo is omitted if the JavaScript setting at `path` is computed rather than a literal.
    pub(in crate::adapters) fn report_computed_logo(&mut self, scripts: &Scripts, path: &str) {
        if self.branding.logo.is_none() && value(scripts, path).is_some() {
            self.skip("logo", "logo", "the logo is omitted because its path is computed");
        }
    }

    /// Sets the favicon to the configured file, or else to the first of the generator's `defaults` that exists.
    pub(in crate::adapters) fn favicon(
        &mut self,
        written: Option<&str>,
        defaults: &[&str],
        folders: &[PathBuf],
    ) {
        let exists = |name: &&str| folders.iter().any(|folder| folder.join(name).is_file());
        let name = written.or_else(|| defaults.iter().copied().find(exists));
        self.branding.favicon = name.map(|name| self.file(name, folders));
    }

    /// Sets the accent color. `name` is the color as written in the configuration.
    pub(in crate::adapters) fn accent(&mut self, name: &str, color: Color) {
        self.branding.accent =
            Some(Schemes { light: Setting { value: color, source: self.source(name) }, dark: None });
    }

    /// Sets the accent color from the CSS custom property `property`, if the style sheet defines it.
    pub(in crate::adapters) fn accent_from(&mut self, folder: &Folder<'_>, sheet: &Path, property: &str) {
        let Some(file) = folder.file_at(sheet).filter(|file| file.text.contains(property)) else { return };
        let declared = css::declarations(&file.text);
        let last = |is_dark: bool| {
            let mut matching = declared.iter().filter(|declaration| {
                let selectors = &declaration.selectors;
                declaration.property == property
                    && (selectors.contains("dark") || selectors.contains("slate")) == is_dark
            });
            matching.next_back().map(|declaration| declaration.value.as_str())
        };
        let setting =
            |value: &str| Some(Setting { value: Color::parse(value)?, source: source_in(&file, value) });
        let Some(value) = last(false) else { return };
        match setting(value) {
            Some(light) => self.branding.accent = Some(Schemes { light, dark: last(true).and_then(setting) }),
            None => {
                let message =
                    format!("the color `{value}` is not hexadecimal; to use it, set `accent` in `site.toml`");
                self.branding.unused.push(("accent", source_in(&file, value).ignored(message)));
            }
        }
    }

    pub(in crate::adapters) fn styles<'s>(
        &mut self,
        names: impl Iterator<Item = &'s str>,
        folders: &[PathBuf],
    ) {
        let files: Vec<_> = names.take(ENTRIES_MAX).map(|name| self.file(name, folders)).collect();
        self.branding.extra_css.extend(files);
    }

    /// Adds the style sheets that a bundler imports from the project at `home`, and reports style sheets imported from
    /// packages.
    pub(in crate::adapters) fn imported_styles<'s>(
        &mut self,
        names: impl Iterator<Item = &'s str>,
        home: &Path,
    ) {
        for name in names.take(ENTRIES_MAX) {
            if is_package(name, home) {
                let reason = format!(
                    "`{name}` is not loaded because it refers to a package, not to a file in the project"
                );
                self.skip("extra_css", name, &reason);
            } else {
                self.styles(std::iter::once(name), &[home.to_owned()]);
            }
        }
    }

    /// Adds the style sheet from a tag in the page's `head`, or reports it if it cannot be used. Other tags are
    /// ignored.
    ///
    /// `base` is the site's base path, which is part of every local URL.
    pub(in crate::adapters) fn head_style(
        &mut self,
        tag: &str,
        attributes: &[Node],
        base: &str,
        folders: &[PathBuf],
    ) {
        let rel = javascript::text(attributes, "rel").unwrap_or_default();
        if tag == "style" {
            self.skip("extra_css", "style", "an inline style sheet is not loaded");
        } else if tag == "link" && rel.eq_ignore_ascii_case("stylesheet") {
            match javascript::text(attributes, "href").filter(|url| !url.contains("${")) {
                Some(url) => {
                    let local = url.strip_prefix(base).filter(|_| Origin::of(url).is_none());
                    self.styles(std::iter::once(local.unwrap_or(url)), folders);
                }
                None => {
                    self.skip("extra_css", rel, "a style sheet is not loaded because its URL is computed")
                }
            }
        }
    }

    /// Reports that each of these scripts is not loaded, and explains how to enable it in `site.toml`.
    pub(in crate::adapters) fn scripts<'s>(&mut self, names: impl Iterator<Item = &'s str>) {
        for name in names.take(ENTRIES_MAX) {
            let host = if Origin::of(name).is_some() { " and its host to `allow.scripts`" } else { "" };
            let message = format!(
                "the script `{name}` is not loaded because it may depend on another theme; to load it, add it to \
                 `extra_js`{host} in `site.toml`"
            );
            self.branding
                .unused
                .push(("extra_js", self.source(name).ignored(message).one_of("such scripts")));
        }
    }

    /// Like [`Collector::scripts`], for the attributes of `<script>` tags. `extra_js` takes only URLs, so a script that is
    /// configured with `data-` attributes needs a template instead.
    pub(in crate::adapters) fn script_tags<'s>(&mut self, tags: impl Iterator<Item = &'s [Node]>) {
        for attributes in tags.take(ENTRIES_MAX) {
            let url = javascript::text(attributes, "src");
            let setting = javascript::properties(attributes).find(|(key, _)| key.starts_with("data-"));
            let Some((url, (key, _))) = url.zip(setting) else {
                self.scripts(std::iter::once(url.unwrap_or("head")));
                continue;
            };
            let hosts = if Origin::of(url).is_some() {
                ", and its host to `allow.scripts` and `allow.connections` in `site.toml`"
            } else {
                ""
            };
            let message = format!(
                "the script `{url}` is not loaded; it needs the attribute `{key}`, so add its whole tag to `templates/head.html`{hosts}"
            );
            self.branding.unused.push(("extra_js", self.source(url).ignored(message)));
        }
    }

    /// Reports an unusable setting, located by searching for `text`. `key` is the `site.toml` setting that replaces it.
    pub(in crate::adapters) fn skip(&mut self, key: &'static str, text: &str, reason: &str) {
        let message = format!("{reason}; to replace this setting, set `{key}` in `site.toml`");
        self.branding.unused.push((key, self.source(text).ignored(message)));
    }

    /// Like [`Collector::skip`], but reports a file instead of a position.
    pub(in crate::adapters) fn skip_file(&mut self, key: &'static str, file: &ConfigFile, reason: &str) {
        let source = Source { file: file.path.display().to_string(), place: None, is_inherited: true };
        self.branding.unused.push((key, source.invalid(key, reason, "")));
    }

    pub(in crate::adapters) fn repository(&mut self, url: Option<&str>) {
        match url.filter(|url| !url.is_empty()) {
            Some(url) if is_address(url) => self.branding.repo_url = Some(url.to_owned()),
            Some(url) => self.skip("repo_url", url, &format!("`{url}` is not the URL of a web page")),
            None => {}
        }
    }

    /// Adds a link. If there is no label, one is derived from the URL.
    pub(in crate::adapters) fn link(&mut self, menu: Menu, label: Option<&str>, url: &str) {
        if url.contains("${") || label.is_some_and(|label| label.contains("${")) {
            return self.skip(menu.key(), url, "a computed link is omitted");
        }
        let label = label.map(|label| PlainText::of(label).text).filter(|label| !label.is_empty());
        let source = self.source(url);
        let list =
            if menu == Menu::Header { &mut self.branding.links } else { &mut self.branding.footer_links };
        // Allow a repeated page URL if its label is new, because a sidebar and its first page, for example, may both be
        // menu items.
        let is_new_label =
            |other: &Link| !is_address(url) && label.as_ref().is_some_and(|label| *label != other.label);
        if list.len() < ENTRIES_MAX && list.iter().all(|other| other.url != url || is_new_label(other)) {
            let label = label.unwrap_or_else(|| distinct_label(url, list));
            list.push(Link { label, url: url.to_owned(), source });
        }
    }

    /// Adds a link like [`Collector::link`], except that the first URL of a source repository becomes the site's
    /// repository link instead.
    pub(in crate::adapters) fn link_or_repository(&mut self, menu: Menu, label: Option<&str>, url: &str) {
        let parts: Vec<_> = url.trim_start_matches("https://").trim_end_matches('/').split('/').collect();
        let is_repository =
            matches!(parts[..], [host, _, _] if FORGES.contains(&host)) && !url.contains("${");
        match self.branding.repo_url.as_deref() {
            None if is_repository => self.repository(Some(url)),
            Some(known) if known == url => {}
            _ => self.link(menu, label, url),
        }
    }

    /// Appends the plain text of `html` to the footer, and adds any links in it to the footer menu.
    pub(in crate::adapters) fn footer(&mut self, html: &str) {
        // Remove placeholders for the current year, because the output must not depend on the date of the build.
        let years = ["${new Date().getFullYear()}", "{year}"];
        let without_year = years.iter().fold(html.to_owned(), |html, year| {
            html.replace(&format!("-{year}"), "").replace(&format!("–{year}"), "").replace(year, "")
        });
        if without_year.contains("${") || without_year.contains("{{") {
            return self.skip("footer", html, "the footer text is omitted because it is computed");
        }
        let PlainText { text, links } = PlainText::of(&without_year);
        for (label, url) in links.iter().filter(|(_, url)| !url.starts_with('#')) {
            self.link(Menu::Footer, Some(label), url);
        }
        if !text.is_empty() {
            let before = self.branding.footer.take().map(|before| before + " ");
            self.branding.footer = Some(before.unwrap_or_default() + &text);
        }
    }

    /// Enables last-updated dates from Git if `is_on`. `key` is the name of the tool's corresponding setting.
    pub(in crate::adapters) fn last_updated(&mut self, key: &str, is_on: bool) {
        self.branding.last_updated = is_on.then(|| self.source(key));
    }

    /// Adds the links in a JavaScript array of menu items, including nested items. `label` is the key of an item's
    /// label, and `url_keys` lists the possible keys of its URL in order of preference.
    pub(in crate::adapters) fn links_in(
        &mut self,
        menu: Menu,
        list: &[Node],
        label: &str,
        url_keys: &[&str],
    ) {
        for item in entries(list) {
            self.link_in(menu, item, label, url_keys);
            self.links_in(menu, javascript::property(item, "items").unwrap_or_default(), label, url_keys);
        }
    }

    /// Adds the link for one JavaScript menu item, if the item has a property named in `url_keys`.
    pub(in crate::adapters) fn link_in(&mut self, menu: Menu, item: &[Node], label: &str, url_keys: &[&str]) {
        let label = javascript::text(item, label);
        match url_keys.iter().find_map(|key| Some((*key, javascript::property(item, key)?))) {
            Some((_, [Node::Text(url)])) if menu == Menu::Header => self.link_or_repository(menu, label, url),
            Some((_, [Node::Text(url)])) => self.link(menu, label, url),
            Some((key, _)) => self.skip(menu.key(), label.unwrap_or(key), "a computed link is omitted"),
            None => {}
        }
    }

    /// Adds the links in a menu item that is written in HTML, and reports any other content. `html` is `None` if the
    /// value is computed.
    pub(in crate::adapters) fn links_in_html(&mut self, menu: Menu, html: Option<&str>) {
        let PlainText { text, links } = PlainText::of(html.unwrap_or_default());
        for (label, url) in &links {
            self.link(menu, Some(label), url);
        }
        let letters = |text: &str| text.chars().filter(|letter| letter.is_alphanumeric()).count();
        let in_links: usize = links.iter().map(|(label, _)| letters(label)).sum();
        if links.is_empty() || letters(&text) > in_links {
            let reason = "an HTML item is omitted, except for links that are written out";
            self.skip(menu.key(), html.unwrap_or("html"), reason);
        }
    }
}

/// Derives a label for a link from its host. If other links are labeled with the same host, the path is added to each
/// of these labels.
fn distinct_label(url: &str, others: &mut [Link]) -> String {
    let own = host(url);
    let mut is_shared = false;
    for other in others.iter_mut().filter(|other| host(&other.url) == own) {
        let long = host_and_path(&other.url).to_owned();
        if other.label == own || other.label == long {
            other.label = long;
            is_shared = true;
        }
    }
    let label = if is_shared { host_and_path(url) } else { own };
    label.to_owned()
}

fn host(url: &str) -> &str {
    url.split(['/', ':']).skip(1).find(|part| !part.is_empty()).unwrap_or(url).trim_start_matches("www.")
}

fn host_and_path(url: &str) -> &str {
    url.split_once(':').map_or(url, |(_, rest)| rest).trim_matches('/').trim_start_matches("www.")
}

/// Whether an import names an npm package or a file in one, such as `@fontsource/inter` or `katex/dist/katex.css`.
fn is_package(name: &str, home: &Path) -> bool {
    let first = name.split('/').next().unwrap_or(name);
    let is_path = matches!(first, "" | "." | ".." | "~" | "@" | "@site" | "src") || first.contains(':');
    let is_file_name = first == name && name.ends_with("css");
    !is_path && !is_file_name && !home.join(first).exists()
}

fn source_in(file: &ConfigFile, text: &str) -> Source {
    let place = file.text.find(text).map(|start| Place::of(&file.text, start..start + text.len()));
    Source { file: file.path.display().to_string(), place, is_inherited: true }
}

/// Returns the members of each object in a JavaScript array literal.
pub(in crate::adapters) fn entries(list: &[Node]) -> impl Iterator<Item = &[Node]> {
    let items = if let [Node::Group('[', items), ..] = list { items.as_slice() } else { &[] };
    javascript::items(items).filter_map(object)
}

/// Returns the members of a JavaScript object literal, or `None` for any other value.
pub(in crate::adapters) fn object(value: &[Node]) -> Option<&[Node]> {
    if let [Node::Group('{', members), ..] = value { Some(members) } else { None }
}

/// Returns the value at a dotted path such as `navbar.logo.src`. The first key may be at any depth in a main
/// configuration script.
///
/// Variables and calls to local functions are replaced by their values.
pub(in crate::adapters) fn value<'a>(scripts: &'a Scripts, path: &'a str) -> Option<&'a [Node]> {
    let (first, rest) = path.split_once('.').unwrap_or((path, ""));
    scripts.main().find_map(|script| {
        script.values(first).find_map(|start| {
            rest.split_terminator('.').try_fold(resolved(script, start), |value, key| {
                Some(resolved(script, javascript::property(object(value)?, key)?))
            })
        })
    })
}

/// Returns the value at a dotted path if it is a string literal.
pub(in crate::adapters) fn text<'a>(scripts: &'a Scripts, path: &'a str) -> Option<&'a str> {
    literal(value(scripts, path)?)
}

fn resolved<'a>(script: &'a Script, value: &'a [Node]) -> &'a [Node] {
    let ([Node::Name(name)] | [Node::Name(name), Node::Group('(', _)]) = value else { return value };
    javascript::declarations(script.nodes())
        .find(|(other, _)| other == name)
        .map_or(value, |(_, value)| value)
}
