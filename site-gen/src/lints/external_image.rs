//! `external-image`: an image is hosted on another site, and the Content Security Policy blocks it.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use foldhash::HashMap;

use crate::Diagnostic;
use crate::base::files::media::MediaKind;
use crate::base::web::allow_list::{AllowList, Blocked, Resource};
use crate::markdown::{Document, Kind, Link, Value, descendants};
use crate::site::{Site, Target};

/// Substrings that identify the URLs of badges and buttons.
const BADGES: [&str; 10] = [
    "shields.io/",
    "badge",
    "/license/",
    "travis-ci.",
    "codecov.io/",
    "coveralls.io/",
    "button",
    "powered-by",
    "get-it-from",
    "get-it-on",
];

/// Substrings that identify the URLs of avatars, icons and logos.
const EMBLEMS: [&str; 4] = ["//avatars", "/favicon", "/icon", "logo"];

/// The maximum width or height of an icon, in pixels.
const ICON_MAX: u32 = 48;

/// The maximum number of hosts in a suggested setting, which every diagnostic repeats.
const HOSTS_MAX: usize = 300;

const COPY: &str = "copy it into the content folder";

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let for_all_images = LazyCell::new(|| remedy_for_all_images(site));
    let mut found = Vec::new();
    for page in site.pages.iter().filter(|page| !page.is_borrowed) {
        let Some(document) = &page.document else { continue };
        let roles = LazyCell::new(|| roles(document));
        for (number, (link, target)) in document.links.iter().zip(&page.targets).enumerate() {
            if let Some(blocked) = blocked_redirect(site, link, target) {
                let message = format!(
                    "`{}` is redirected to another host, so it is not loaded; to allow it, {}",
                    link.destination,
                    blocked.remedy()
                );
                let problem = document.warning("blocked-resource", link.span.clone(), message);
                let for_all = for_all_images.as_deref().filter(|_| blocked.is_image());
                found.push(blocked_note(problem, &blocked, for_all));
            }

            let Target::Blocked(_) = target else { continue };
            let resource = MediaKind::of(&link.destination).resource();
            let blocked = AllowList::default().blocked(resource, &link.destination, false);
            let for_all = for_all_images.as_deref().filter(|_| resource == Resource::Images);

            // A blocked badge still shows its alt text, and a local copy would go stale, so this is only a note.
            let url = link.destination.to_lowercase().replace('_', "-");
            if BADGES.iter().any(|marker| url.contains(marker)) {
                found.extend(blocked.map(|blocked| {
                    let problem = document.warning("blocked-resource", link.span.clone(), blocked.message());
                    blocked_note(problem, &blocked, for_all)
                }));
                continue;
            }

            let message = match roles.get(&number) {
                Some(Role::Source) => {
                    format!("`{}` is omitted because its host is not in `allow.images`", link.destination)
                }
                _ if resource == Resource::Media => {
                    format!(
                        "`{}` is shown as a link because its host is not in `allow.media`",
                        link.destination
                    )
                }
                _ => format!(
                    "image `{}` is hosted on another site that is not in `allow.images`, so it is shown as a link",
                    link.destination
                ),
            };
            let problem = document.warning("external-image", link.span.clone(), message);
            let problem = match (blocked, for_all) {
                (Some(_), Some(remedy)) => problem.shared_hint(&format!("{COPY}, or "), remedy),
                (Some(blocked), None) => problem.hint(format!("{COPY}, or {}", blocked.remedy())),
                (None, _) => problem.hint(COPY),
            };
            found.push(match roles.get(&number) {
                Some(Role::Small) => problem.one_of("external icons and linked images").note(),
                Some(Role::Source) => problem.one_of("external sources").note(),
                None if EMBLEMS.iter().any(|word| url.contains(word)) => {
                    problem.one_of("external icons and linked images").note()
                }
                None => problem.one_of("images on other sites"),
            });
        }
    }
    found
}

/// Makes `problem` a note about a blocked request. `for_all` is the setting that allows all images, if it applies.
fn blocked_note(problem: Diagnostic, blocked: &Blocked, for_all: Option<&str>) -> Diagnostic {
    let note = problem.one_of(blocked.cause()).note();
    match for_all {
        Some(remedy) => note.shared_hint("", remedy),
        None => note,
    }
}

/// Returns the blocked request if an image or media file is on an allowed host that redirects to one that is not allowed.
fn blocked_redirect(site: &Site, link: &Link, target: &Target) -> Option<Blocked> {
    match target {
        Target::External(url) if link.is_image => site.settings.allow.blocked_redirect(
            MediaKind::of(url).resource(),
            url,
            site.settings.trusts_raw_html,
        ),
        _ => None,
    }
}

/// Describes the one line of `site.toml` that allows the images of all pages, and keeps the hosts that are listed.
fn remedy_for_all_images(site: &Site) -> Option<String> {
    let links = site
        .pages
        .iter()
        .flat_map(|page| page.document.iter().flat_map(|document| &document.links).zip(&page.targets));
    let requests = links.filter_map(|(link, target)| match target {
        Target::Blocked(url) => site.settings.allow.blocked(MediaKind::of(url).resource(), url, false),
        _ => blocked_redirect(site, link, target),
    });
    let blocked = requests.filter(Blocked::is_image);
    let origins =
        blocked.flat_map(Blocked::into_origins).chain(site.settings.allow.origins(Resource::Images).cloned());
    let entries = BTreeSet::from_iter(origins.map(|origin| format!("\"{}\"", origin.entry())));
    if entries.len() > HOSTS_MAX {
        return None;
    }

    let list = Vec::from_iter(entries).join(", ");
    let place = if site.settings.allow.is_empty() {
        "at the top of `site.toml`"
    } else {
        "in `site.toml` (replace any `images` list; below `[allow]`, omit `allow.`)"
    };
    Some(format!("allow all of the site's images {place}: `allow.images = [{list}]`"))
}

/// The role of an external image or media file that is not essential to readers.
enum Role {
    /// The file is an icon, or it is inside a link. An image in a link is probably a button, and the link works without
    /// the image.
    Small,
    /// The file is a video's poster image, or one of several alternative sources for a media element.
    Source,
}

/// The roles of a document's nonessential files, by link index.
fn roles(document: &Document) -> HashMap<usize, Role> {
    let mut roles = HashMap::default();
    for node in descendants(&document.body()) {
        match &node.kind {
            Kind::Link { .. } => {
                for part in node.subtree() {
                    if let Kind::Image(image) = &part.kind {
                        roles.insert(image.link, Role::Small);
                    }
                }
            }
            Kind::Image(image) => {
                let sides = ["width", "height"]
                    .into_iter()
                    .filter_map(|name| image.attributes.get(name)?.parse::<u32>().ok());
                if sides.max().is_some_and(|side| side <= ICON_MAX) {
                    roles.insert(image.link, Role::Small);
                }
            }
            Kind::Element(element) => {
                for (_, value) in &element.attributes.0 {
                    let Value::Files(files) = value else { continue };
                    roles.extend(files.iter().map(|(link, _)| (*link, Role::Source)));
                }
            }
            _ => {}
        }
    }
    roles
}
