//! Builds the demos' style sheets. A compiled pack contains its own player, so each earlier revision of the player's
//! markup has a frozen sheet, which is published and linked only for the packs that need it.

use std::collections::{BTreeMap, BTreeSet};

use demos::pack::provider::Request;

use crate::Output;
use crate::base::caching::hash::hashed_name;
use crate::base::catalog::Demo;
use crate::base::web::asset_manifest::{DEMO_SHEET, FROZEN_SHEETS};
use crate::base::web::{css_fallback, minify};
use crate::markdown::Fence;
use crate::render::html::text::escaped;
use crate::site::{Site, relative_url};

type Statics = BTreeMap<String, Vec<u8>>;

/// The selector with which released sheets address the player.
const PLAYER: &str = ".demo-shell.player";
/// A line of the player's grid, which identifies a sheet that lays out the player.
const PLAYER_GRID_LINE: &str = "[scene]";

/// Joins the sources of `demo.css`. A theme's copy of that file from 0.4 or before lays out the players of its time.
/// Those rules would conflict with the current player's, so they are limited to earlier ones.
pub(crate) fn current(statics: &Statics) -> String {
    let sources = DEMO_SHEET.sources.iter().map(|name| match source(statics, name) {
        css if *name == DEMO_SHEET.name && css.contains(PLAYER_GRID_LINE) => {
            scoped(&css, &format!(":not([data-revision=\"{}\"])", FROZEN_SHEETS.len()))
        }
        css => css,
    });
    sources.collect()
}

/// Publishes the frozen sheets that the site's pages and the `standalone` demos need.
pub(crate) fn add_frozen(
    site: &Site,
    standalone: &[Demo],
    statics: &Statics,
    urls: &mut BTreeMap<String, String>,
    output: &mut Output,
) {
    let fences = site.pages.iter().flat_map(|page| &page.document).flat_map(|document| &document.fences);
    let shown = fences.filter_map(Fence::shown_demo).map(|(fence, demo)| (demo, fence.request()));
    let previews = shown
        .chain(standalone.iter().map(|demo| (demo, Request::new(demo.id()))))
        .filter(|(demo, _)| !demo.is_built_in())
        .filter_map(|(demo, request)| demo.provider().preview(&request).ok());
    for revision in previews.filter_map(|it| earlier_revision(&it.stage)).collect::<BTreeSet<_>>() {
        let sheet = &FROZEN_SHEETS[revision];
        let css: String = sheet.sources.iter().map(|name| source(statics, name)).collect();
        let css = minify::css(&match revision {
            0 | 1 => scoped(&css, ":not([data-revision])"),
            _ => scoped(&css, &format!("[data-revision=\"{revision}\"]")),
        });
        let css = css_fallback::add(&css);
        let url = hashed_name(sheet.name, css.as_bytes());
        output.files.insert(url.clone(), css.into());
        urls.insert(sheet.name.to_owned(), url);
    }
}

/// Links a figure to its frozen sheet, if it needs one. The link is inside the figure, so it works with any template.
pub(crate) fn linked_figure(figure: &str, urls: &BTreeMap<String, String>, page_url: &str) -> String {
    const STAGE: &str = "<div class=\"demo-stage\">";
    let url = earlier_revision(figure).and_then(|revision| urls.get(FROZEN_SHEETS[revision].name));
    figure.replacen(STAGE, &(link(url, page_url) + STAGE), 1)
}

/// Links a thumbnail to a frozen sheet if it has a kind of picture that the engine no longer draws.
pub(crate) fn linked_thumbnail(picture: &str, urls: &BTreeMap<String, String>, page_url: &str) -> String {
    let is_old = ["class=\"demo-ring", "class=\"demo-scene"].iter().any(|class| picture.contains(class));
    // Those pictures are the same in every revision that has them, including the earliest that the site uses.
    let url = FROZEN_SHEETS.iter().find_map(|sheet| urls.get(sheet.name));
    link(url.filter(|_| is_old), page_url) + picture
}

fn link(url: Option<&String>, page_url: &str) -> String {
    url.map_or(String::new(), |url| {
        format!("<link rel=\"stylesheet\" href=\"{}\">", escaped(&relative_url(page_url, url)))
    })
}

/// The revision of the player in a preview. Returns `None` for the current player and for editors.
fn earlier_revision(html: &str) -> Option<usize> {
    let (classes, attributes) = html.split_once("<div class=\"demo-shell")?.1.split_once('"')?;
    let revision = match (classes.trim(), attributes.strip_prefix(" data-revision=\"")) {
        ("", _) => 0,
        ("player", None) => 1,
        (_, value) => value?.split_once('"')?.0.parse().ok()?,
    };
    (revision < FROZEN_SHEETS.len()).then_some(revision)
}

/// Limits a sheet's rules for the player to the players that match `condition`, without changing their specificity.
fn scoped(css: &str, condition: &str) -> String {
    css.replace(PLAYER, &format!("{PLAYER}:where({condition})"))
}

fn source(statics: &Statics, name: &str) -> String {
    let text = statics.get(name).map(|bytes| String::from_utf8_lossy(bytes)).unwrap_or_default();
    format!("{}\n", text.trim_start_matches('\u{feff}'))
}
