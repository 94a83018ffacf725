//! The branding in `docusaurus.config.js`.

use crate::adapters::shared::branding::{Collector, Menu, entries, object, text, value};
use crate::adapters::shared::files::Located;
use crate::adapters::shared::scripts::{Scripts, strings};
use crate::base::javascript::{self, Node};
use crate::site::branding::Branding;

pub(super) fn read(site: &Located<'_>, scripts: &Scripts) -> Branding {
    let Some(home) = scripts.main_path().map(|path| path.with_file_name("")) else {
        return Branding::default();
    };
    let list = |path| value(scripts, path).unwrap_or_default();
    let statics = [home.join("static")];
    let mut found = Collector::of_scripts(scripts);
    found.logo(text(scripts, "navbar.logo.src"), text(scripts, "navbar.logo.srcDark"), &statics);
    found.report_computed_logo(scripts, "navbar.logo");
    found.favicon(text(scripts, "favicon"), &[], &statics);
    found.links_in(Menu::Header, list("navbar.items"), "label", &["href", "to"]);
    found.links_in(Menu::Footer, list("footer.links"), "label", &["href", "to"]);
    if let [Node::Text(copyright)] = list("footer.copyright") {
        found.footer(copyright);
    }

    let sheets = paths(list("customCss"));
    for sheet in &sheets {
        found.accent_from(&site.folder, &home.join(sheet.trim_start_matches('/')), "--ifm-color-primary");
    }
    found.imported_styles(sheets.into_iter(), &home);
    found.styles(urls(list("stylesheets"), "href"), &statics);
    let base = text(scripts, "baseUrl").unwrap_or_default();
    for tag in entries(list("headTags")) {
        let name = javascript::text(tag, "tagName").unwrap_or_default();
        let attributes = javascript::property(tag, "attributes").and_then(object).unwrap_or_default();
        found.head_style(name, attributes, base, &statics);
    }
    found.scripts(urls(list("scripts"), "src").chain(paths(list("clientModules"))));
    found.last_updated("showLastUpdateTime", scripts.is_true("showLastUpdateTime"));
    found.branding
}

/// The strings in a value such as `['a.css', require.resolve('b.css')]`.
fn paths(value: &[Node]) -> Vec<&str> {
    let found = value.iter().flat_map(|node| match node {
        Node::Text(path) => vec![path.as_str()],
        Node::Group(_, inside) => paths(inside),
        Node::Name(_) | Node::Sign(_) => Vec::new(),
    });
    found.collect()
}

/// The URLs in an array of strings and objects.
fn urls<'a>(list: &'a [Node], key: &'a str) -> impl Iterator<Item = &'a str> {
    strings(list).chain(entries(list).filter_map(move |entry| javascript::text(entry, key)))
}
