//! Files for machines: redirects from old addresses, `sitemap.xml`, `robots.txt`, `.nojekyll`.

use percent_encoding::{CONTROLS, utf8_percent_encode};

use super::page::CONTENT_SECURITY_POLICY;
use super::text::{escaped, sound};
use crate::Output;
use crate::base::language;
use crate::site::config::Config;
use crate::site::{Page, Site, relative_url};

/// Where a page will be published; none when nobody said.
#[must_use]
pub(super) fn canonical(config: &Config, page: &Page) -> Option<String> {
    let base = config.base_url.as_ref()?;
    let url = format!("{base}{}", utf8_percent_encode(&relative_url("index.html", &page.url), CONTROLS));
    Some(config.url_style.apply(&url).to_owned())
}

/// Where a file that isn't a page will be published; none when nobody said.
#[must_use]
pub(super) fn published(config: &Config, file: &str) -> Option<String> {
    let base = config.base_url.as_ref()?;
    Some(config.url_style.apply(&format!("{base}{}", relative_url("index.html", file))).to_owned())
}

/// Adds them. What the author wrote by hand stays.
pub(super) fn add(site: &Site, config: &Config, output: &mut Output) {
    for (url, page) in &site.redirects {
        output.files.insert(url.clone(), sound(redirect(url, &site.pages[*page], config)).into());
    }
    // GitHub would leave out whatever begins with an underscore or a dot.
    output.files.entry(".nojekyll".to_owned()).or_default();
    let Some(base) = &config.base_url else { return };
    let mut add = |name: &str, text: String| {
        output.files.entry(name.to_owned()).or_insert_with(|| text.into());
    };
    add("sitemap.xml", sitemap(site, config));
    add("robots.txt", format!("User-agent: *\nAllow: /\n\nSitemap: {base}sitemap.xml\n"));
}

/// A page that only leads on, also where a reader has switched such things off.
fn redirect(from: &str, page: &Page, config: &Config) -> String {
    let to = escaped(&relative_url(from, &page.url));
    let canonical = canonical(config, page)
        .map_or_else(String::new, |url| format!("<link rel=\"canonical\" href=\"{}\">\n", escaped(&url)));
    format!(
        "<!doctype html>\n<html lang=\"{language}\"{direction}>\n<head>\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"{CONTENT_SECURITY_POLICY}\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"color-scheme\" content=\"light dark\">\n\
         <meta name=\"robots\" content=\"noindex\">\n\
         <meta http-equiv=\"refresh\" content=\"0; url={to}\">\n{canonical}\
         <link rel=\"icon\" href=\"data:,\">\n<title>{title}</title>\n</head>\n<body>\n\
         <main>\n<h1>{title}</h1>\n<p>This page has moved: <a href=\"{to}\">{title}</a></p>\n</main>\n</body>\n</html>\n",
        language = escaped(&page.language),
        direction =
            language::direction(&page.language).map_or_else(String::new, |to| format!(" dir=\"{to}\"")),
        title = escaped(&page.title),
    )
}

fn sitemap(site: &Site, config: &Config) -> String {
    let mut xml = String::from(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n",
    );
    for page in site.pages.iter().filter(|page| !page.is_borrowed) {
        let Some(url) = canonical(config, page) else { continue };
        let date =
            site.last_updated(page).map(|date| format!("<lastmod>{date}</lastmod>")).unwrap_or_default();
        xml.push_str(&format!("<url><loc>{}</loc>{date}</url>\n", escaped(&url).replace('\'', "&apos;")));
    }
    xml + "</urlset>\n"
}
