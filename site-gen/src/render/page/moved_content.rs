//! The hidden elements that forward a page's former anchors and share links. `static/moved.js` reads them.

use super::RenderContext;
use crate::base::locale::words::say;
use crate::base::web::html::escaped;
use crate::render::interactive::demo::{former_id_attribute, labels_attribute, settings_text};
use crate::site::urls::moved_content::{Figure, Location};
use crate::site::{Page, relative_url};

impl RenderContext<'_> {
    /// The HTML that follows the text of a page. Empty unless content has moved from the page.
    pub(super) fn moved_content(&self, page: &Page) -> String {
        let Some((moved, figures)) = self.site.moved_content(page) else { return String::new() };
        let href = |Location { page: index, id }: &Location| {
            let url = &self.site.pages[*index].url;
            let path = if *url == page.url { String::new() } else { relative_url(&page.url, url) };
            escaped(&format!("{path}#{}", id.replace('%', "%25").replace(' ', "%20")))
        };
        let notice = escaped(say(self.tables.of(self.site.language(page)), "This content has moved:"));

        let mut html = "<div id=\"_moved\">\n".to_owned();
        let may_show = |location: &Location| self.site.may_quote(page, &self.site.pages[location.page]);
        for (id, location) in moved.anchors.iter().filter(|(_, location)| may_show(location)) {
            html += &format!(
                "<p class=\"moved\" id=\"{}\" hidden>{notice} <a href=\"{}\">{}</a></p>\n",
                escaped(id),
                href(location),
                escaped(&self.site.pages[location.page].title)
            );
        }

        for figure in figures.iter().filter(|figure| may_show(&figure.location)) {
            let former_id = if self.site.pages[figure.location.page].url == page.url {
                self.site.former_id(page, figure.ids)
            } else {
                let id = figure.ids.id.as_str();
                (figure.ids.is_pinned && moved.anchors.get(id) == Some(&figure.location)).then_some(id)
            };
            html += &format!(
                "<a hidden{}{} data-figure-of=\"{}\" data-run=\"{}\" href=\"{}\"></a>\n",
                former_id_attribute(former_id),
                labels_attribute(&figure.ids.labels),
                escaped(&figure.fence.id),
                escaped(&run_settings(figure)),
                href(&figure.location)
            );
        }

        // The script is not deferred, so that it corrects a share link before the demo loader reads it.
        if let Some(script) = self.assets.get("moved.js") {
            html += &format!("<script src=\"{}\"></script>\n", escaped(&relative_url(&page.url, script)));
        }
        html + "</div>\n"
    }
}

/// The settings of a figure as a share link writes them, which always includes the scenario.
fn run_settings(Figure { fence, demo, .. }: &Figure<'_>) -> String {
    let mut settings = fence.settings.clone();
    if fence.is_showcase(demo) {
        settings.options.retain(|(name, _)| name != demos::player::SHOWCASE_KEY);
    }
    let first = || demo.manifest().scenarios.first().map(|scenario| scenario.id.clone());
    settings.scenario = settings.scenario.or_else(first);
    settings_text(&settings)
}
