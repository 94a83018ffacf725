//! Reads the logo, menus, colors, and other branding from the configuration of VitePress and its default theme.

use std::path::Path;

use crate::adapters::shared::branding::{Collector, Menu, object, text, value};
use crate::adapters::shared::files::ProjectPaths;
use crate::adapters::shared::script_evaluator::Evaluator;
use crate::adapters::shared::script_values::Js;
use crate::adapters::shared::scripts::{Scripts, literal};
use crate::base::formats::javascript::{self, Node};
use crate::base::web::url::is_address;
use crate::site::branding::Branding;

/// The usual names of the style sheet that a theme's script imports.
const THEME_SHEETS: [&str; 4] = ["custom.css", "style.css", "styles.css", "vars.css"];

/// Reads the branding. `own` is the `.vitepress` folder.
pub(super) fn read(site: &ProjectPaths<'_>, own: &Path, scripts: &Scripts) -> Branding {
    let list = |path| value(scripts, path).unwrap_or_default();
    let public = [site.content.join("public")];
    let mut found = Collector::of_scripts(scripts);
    let paths = ["themeConfig.logo", "themeConfig.logo.src", "themeConfig.logo.light"];
    let logo = paths.into_iter().find_map(|path| text(scripts, path));
    found.logo(logo, text(scripts, "themeConfig.logo.dark"), &public);
    found.report_computed_logo(scripts, "themeConfig.logo");

    let head = head_tags(list("head"));
    let is_icon = |attributes| {
        javascript::text(attributes, "rel").is_some_and(|rel| matches!(rel, "icon" | "shortcut icon"))
    };
    let icon = head.iter().find(|(name, attributes)| *name == "link" && is_icon(attributes));
    let icon = icon.and_then(|(_, attributes)| javascript::text(attributes, "href"));
    // Unlike the logo's URL, the favicon's URL includes the site's base path.
    let base = text(scripts, "base").unwrap_or_default();
    found.favicon(icon.map(|url| url.trim_prefix(base)), &["favicon.ico"], &public);
    for (name, attributes) in &head {
        found.head_style(name, attributes, base, &public);
    }
    let tags = head.iter().filter(|(name, _)| *name == "script");
    found.script_tags(tags.map(|(_, attributes)| *attributes));

    found.links_in(Menu::Header, list("themeConfig.socialLinks"), "ariaLabel", &["link"]);
    // Social links are icons in VitePress. As text they would crowd the header, so they go in the footer.
    found.branding.footer_links = std::mem::take(&mut found.branding.links);
    let config = super::publisher::evaluate(scripts, &mut Evaluator::with_theme(&site.folder));
    found.add_scripts(scripts);
    add_navigation_bar(&mut found, scripts, &config);
    add_translated_sites(&mut found, &config);
    for path in ["themeConfig.footer.message", "themeConfig.footer.copyright"] {
        if let [Node::Text(line)] = list(path) {
            found.footer(line);
        }
    }

    for name in THEME_SHEETS.into_iter().filter(|name| own.join("theme").join(name).is_file()) {
        found.accent_from(&site.folder, &own.join("theme").join(name), "--vp-c-brand-1");
        found.skip(
            "extra_css",
            name,
            &format!("`theme/{name}` is not loaded because it is part of another theme"),
        );
    }
    let has_dates = scripts.is_true("lastUpdated") || object(list("themeConfig.lastUpdated")).is_some();
    found.last_updated("lastUpdated", has_dates);
    found.branding
}

/// Adds the links of the navigation bar. The root locale's bar replaces the shared one.
fn add_navigation_bar(found: &mut Collector<'_>, scripts: &Scripts, config: &Js) {
    let written = value(scripts, "themeConfig.nav").unwrap_or_default();
    match (config.get("locales.root.themeConfig.nav"), written, config.get("themeConfig.nav")) {
        (Js::List(items), ..) => add_items(found, &items),
        (_, [Node::Group(..), ..], _) => found.links_in(Menu::Header, written, "text", &["link"]),
        (.., Js::List(items)) => add_items(found, &items),
        (root, _, shared) => {
            let is_set = !written.is_empty() || root != Js::Undefined || shared != Js::Undefined;
            if is_set && scripts.file_with_key("nav").is_some() {
                let name = if let [Node::Name(name), ..] = written { name.as_str() } else { "nav" };
                found.skip("links", name, "the navigation bar is omitted because it is computed");
            }
        }
    }
}

/// Adds the links in evaluated menu items. An item that depends on a condition may not be meant for readers, so it is
/// omitted.
fn add_items(found: &mut Collector<'_>, items: &[Js]) {
    for item in items {
        match (item, item.get("text").text(), item.get("link"), item.get("items")) {
            (Js::Undefined | Js::Bool(false), ..) => {}
            (Js::Object(_), _, Js::Undefined, Js::List(nested)) => add_items(found, &nested),
            (Js::Object(_), label @ Some(_), Js::Text(url), _) => {
                found.link_or_repository(Menu::Header, label, &url)
            }
            (_, label, ..) => found.skip("links", label.unwrap_or("nav"), "a computed link is omitted"),
        }
    }
}

/// Adds a footer link for each locale that is published on another site.
fn add_translated_sites(found: &mut Collector<'_>, config: &Js) {
    let Js::Object(locales) = config.get("locales") else { return };
    for (name, locale) in locales.iter().filter(|(name, _)| name.is_some()) {
        if let Some(url) = locale.get("link").text().filter(|url| is_address(url)) {
            found.link(Menu::Footer, locale.get("label").text().or(name.as_deref()), url);
        }
    }
}

/// Returns the tag name and attributes of each entry in the `head` setting, such as `['link', { rel: 'icon' }]`.
fn head_tags(head: &[Node]) -> Vec<(&str, &[Node])> {
    let [Node::Group('[', tags)] = head else { return Vec::new() };
    let tags = javascript::items(tags).filter_map(|tag| {
        let [Node::Group('[', parts)] = tag else { return None };
        let mut parts = javascript::items(parts);
        Some((literal(parts.next()?)?, object(parts.next()?)?))
    });
    tags.collect()
}
