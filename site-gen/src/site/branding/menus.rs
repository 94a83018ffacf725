//! The links in the header and the footer, resolved like the links in a page.

use super::Link;
use crate::Diagnostic;
use crate::base::files::path::normal;
use crate::base::web::url::fragment;
use crate::site::config::Config;
use crate::site::links::{self, LinkIndex};
use crate::site::{AnchorState, PageIndex, Site, Target};

/// A header or footer link with a resolved target.
#[derive(Debug, Clone)]
pub(crate) struct MenuLink {
    pub(crate) label: String,
    pub(crate) target: Target,
    /// The fragment as written, with its `#`. It applies if the target is a file.
    pub(crate) fragment: String,
}

/// The resolved links in a site's header and footer.
#[derive(Debug, Clone, Default)]
pub(crate) struct Menus {
    pub(crate) header: Vec<MenuLink>,
    pub(crate) footer: Vec<MenuLink>,
    /// The announcement's link.
    pub(crate) announcement: Option<MenuLink>,
    /// The diagnostics for links that were omitted. File names are relative to the working directory.
    pub(crate) problems: Vec<Diagnostic>,
}

impl Menus {
    pub(in crate::site) fn resolve<'a>(site: &'a Site, config: &Config, index: &LinkIndex<'a>) -> Self {
        let mut problems = Vec::new();
        let mut resolve_all = |key: &str, links: &[Link]| -> Vec<MenuLink> {
            let resolved = links.iter().filter_map(|link| {
                let target = target(site, config, index, &link.url).map_err(|reason| {
                    let message = format!("the link to `{}` {reason}", link.url);
                    let hint =
                        "use the path of a page, such as `guide.md`, or a URL that starts with `https://`";
                    problems.push(link.source.invalid(key, &message, hint));
                });
                Some(MenuLink {
                    label: link.label.clone(),
                    target: target.ok()?,
                    fragment: fragment(&link.url),
                })
            });
            resolved.collect()
        };

        let header = resolve_all("links", &config.branding.links);
        let footer = resolve_all("footer_links", &config.branding.footer_links);

        let link = config.frame.announcement.as_ref().and_then(|announcement| {
            Some(Link {
                label: announcement.text.clone(),
                url: announcement.url.clone()?,
                source: announcement.source.clone(),
            })
        });
        let announcement = resolve_all("announcement", link.as_slice()).pop();
        problems.extend(config.frame.announcement.iter().flat_map(|announcement| {
            announcement.omitted_urls.iter().map(|url| {
                let message = format!("an announcement has only one link, so the link to `{url}` is omitted");
                announcement.source.invalid("announcement", &message, "remove the link")
            })
        }));

        Self { header, footer, announcement, problems }
    }

    /// Returns the pages that the header and footer link to.
    pub(crate) fn pages(&self) -> impl Iterator<Item = PageIndex> {
        self.targets()
            .filter_map(|target| if let Target::Page { page, .. } = target { Some(*page) } else { None })
    }

    /// Returns the files, other than pages, that the header and footer link to.
    pub(crate) fn files(&self) -> impl Iterator<Item = &str> {
        self.targets()
            .filter_map(|target| if let Target::File(path) = target { Some(path.as_str()) } else { None })
    }

    pub(crate) fn links(&self) -> impl Iterator<Item = &MenuLink> {
        self.header.iter().chain(&self.footer).chain(&self.announcement)
    }

    fn targets(&self) -> impl Iterator<Item = &Target> {
        self.links().map(|link| &link.target)
    }
}

/// Resolves a menu link's URL as a path relative to the content folder, then as a path relative to `site.toml`, then as
/// a page id. The error is a phrase that completes the sentence "the link …".
fn target<'a>(
    site: &'a Site,
    config: &Config,
    index: &LinkIndex<'a>,
    url: &str,
) -> Result<Target, &'static str> {
    let resolve =
        |url: &str| links::from_root(site, config, index, url).filter(|it| !matches!(it, Target::Dead(_)));
    let content = format!("{}/", config.content.as_deref().unwrap_or("content").trim_matches(['.', '/']));
    let in_content = || resolve(url.trim_start_matches("./").strip_prefix(&content)?);
    let by_id = || resolve(&format!("/{}", path_of_id(site, url)?));
    match resolve(url).or_else(in_content).or_else(by_id) {
        None => Err("does not lead to a page or file of this site"),
        Some(Target::Page { anchor: Some(anchor), .. }) if anchor.state == AnchorState::Dead => {
            Err("names a heading that does not exist")
        }
        Some(Target::Other(url)) if !url.starts_with("mailto:") && !url.starts_with("tel:") => {
            Err("has an unsupported scheme")
        }
        Some(target) => Ok(target),
    }
}

/// Returns the source path of the page with this id. An id consists of the page's folder and the `id` in its front
/// matter.
fn path_of_id<'a>(site: &'a Site, id: &str) -> Option<&'a str> {
    site.pages.iter().find_map(|page| {
        let document = page.document.as_ref()?;
        let path = &document.path;
        let own = normal(path.folder(), document.front_matter.extra.get("id")?.as_str()?);
        (own == id || links::without_numbers(&own) == id).then_some(path.as_str())
    })
}
