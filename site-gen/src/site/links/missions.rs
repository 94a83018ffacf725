//! Resolves a link such as `#mission:stop-all-writes` to the share link that opens that mission in one of the page's demos.

use super::{Anchor, AnchorState, Target};
use crate::base::web::url::decoded;
use crate::markdown::{Link, slug};
use crate::site::{Page, Site};

/// The start of a fragment that names a mission.
pub(crate) const MISSION_PREFIX: &str = "mission:";

/// A mission that one figure can open.
pub(crate) struct MissionTarget {
    /// The mission's title, converted like the anchor of a heading.
    pub(crate) name: String,
    /// The byte offset of the figure's code block in its page.
    offset: usize,
    /// The fragment of the share link.
    fragment: String,
}

/// Lists the missions of each figure on a page, in order. A showcase can't open a mission.
pub(crate) fn mission_targets(page: &Page) -> Vec<MissionTarget> {
    let mut targets = Vec::new();
    for fence in page.document.iter().flat_map(|document| &document.fences) {
        let Some((settings, demo)) = fence.shown_demo() else { continue };
        let figure = &fence.demo_ids.id;
        if !settings.is_showcase(demo) {
            targets.extend(demo.manifest().missions.iter().map(|mission| MissionTarget {
                name: slug(&mission.title),
                offset: fence.span.start,
                fragment: format!("demo:{figure}:seed=0;scenario={}", mission.id),
            }));
        }
    }
    targets
}

/// Returns the target of a link on the page `from`, if the link names a mission on the page that it leads to. The mission
/// opens in the nearest figure above the link, or else in the first figure that has it.
pub(super) fn resolve(site: &Site, from: &Page, link: &Link, target: &Target) -> Option<Target> {
    let &Target::Page { page, .. } = target else { return None };
    let name = decoded(link.destination.split_once('#')?.1.strip_prefix(MISSION_PREFIX)?);
    let mut candidates = mission_targets(&site.pages[page]);
    candidates.retain(|mission| mission.name == name);
    let is_same_page = site.pages[page].url == from.url;
    let above = candidates.iter().rfind(|mission| is_same_page && mission.offset < link.span.start);
    let id = above.or(candidates.first())?.fragment.clone();
    Some(Target::Page { page, anchor: Some(Anchor { id, state: AnchorState::Found }) })
}
