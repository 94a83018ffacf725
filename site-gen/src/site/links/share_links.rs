//! Resolves a share link, such as `#demo:lock:seed=0;free`, to a figure on the page that it leads to.

use super::{Anchor, AnchorState, Target};
use crate::markdown::Link;
use crate::site::Site;
use crate::site::urls::moved_content::figures;

/// The start of a share link's fragment, which continues with `FIGURE:STATE`.
pub(crate) const SHARE_PREFIX: &str = "demo:";

/// Returns the target of a link whose fragment names a figure. As in the browser, the name is a figure's current or
/// former ID, or else the ID of a demo, which selects its first figure.
pub(super) fn resolve(site: &Site, link: &Link, target: &Target) -> Option<Target> {
    let &Target::Page { page, .. } = target else { return None };
    let (name, state) = link.shared_run()?;

    let figures = figures(site, page);
    let by_id =
        figures.iter().find(|figure| figure.ids.id == name || figure.ids.former.as_deref() == Some(name));
    let figure = by_id.or_else(|| figures.iter().find(|figure| figure.fence.id == name))?;

    let id = format!("{SHARE_PREFIX}{}:{state}", figure.location.id);
    Some(Target::Page { page, anchor: Some(Anchor { id, state: AnchorState::Found }) })
}

impl Link {
    /// Returns the figure's name and the run's state, if this is a share link.
    pub(crate) fn shared_run(&self) -> Option<(&str, &str)> {
        let (_, fragment) = self.destination.split_once('#')?;
        fragment.strip_prefix(SHARE_PREFIX)?.split_once(':')
    }
}
