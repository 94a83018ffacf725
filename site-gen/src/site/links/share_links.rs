//! Resolves a share link, such as `#demo:lock:seed=0;free`, to a figure on the page that it leads to.

use std::borrow::Cow;

use percent_encoding::percent_decode_str;

use super::{Anchor, AnchorState, Target};
use crate::markdown::{DemoIds, FigureIds, Link};
use crate::site::Site;
use crate::site::urls::moved_content::figures;

/// The start of a share link's fragment, which continues with `ID:STATE` or `ID@LABEL:STATE`.
pub(crate) const SHARE_PREFIX: &str = "demo:";

/// The parts of a share link's fragment.
pub(crate) struct SharedRun<'a> {
    /// The ID that the figure had when the link was made.
    pub(crate) id: &'a str,
    /// The figure's label, percent-encoded.
    pub(crate) label: Option<&'a str>,
    pub(crate) state: &'a str,
}

impl<'a> SharedRun<'a> {
    /// Parses a fragment without its `#`.
    pub(crate) fn parse(fragment: &'a str) -> Option<Self> {
        let (figure, state) = fragment.strip_prefix(SHARE_PREFIX)?.split_once(':')?;
        let (id, label) = figure.split_once('@').map_or((figure, None), |(id, label)| (id, Some(label)));
        Some(Self { id, label, state })
    }

    /// Whether the link was made in a copy of a demo.
    pub(crate) fn is_of(&self, demo: &str) -> bool {
        FigureIds::is_generated_from(demo, self.id)
    }

    /// Returns the anchor that identifies the figure.
    pub(crate) fn anchor(&self) -> Cow<'a, str> {
        self.label.map_or(self.id.into(), |label| percent_decode_str(label).decode_utf8_lossy())
    }
}

/// Returns the target of a link whose fragment names a figure. As in the browser, a label wins. Otherwise, the ID is a
/// figure's current or former ID, or else the ID of a demo, which selects its first figure.
pub(super) fn resolve(site: &Site, link: &Link, target: &Target) -> Option<Target> {
    let &Target::Page { page, .. } = target else { return None };
    let run = link.shared_run()?;

    let figures = figures(site, page);
    let figure = if run.label.is_some() {
        figures.iter().find(|figure| figure.has_label(&run.anchor()) && run.is_of(&figure.fence.id))?
    } else {
        let has_id = |ids: &DemoIds| ids.id == run.id || ids.former.as_deref() == Some(run.id);
        let by_id = figures.iter().find(|figure| has_id(figure.ids));
        by_id.or_else(|| figures.iter().find(|figure| figure.fence.id == run.id))?
    };

    let id = format!("{SHARE_PREFIX}{}:{}", figure.location.id, run.state);
    Some(Target::Page { page, anchor: Some(Anchor { id, state: AnchorState::Found }) })
}

impl Link {
    /// Returns the parts of the fragment, if this is a share link.
    pub(crate) fn shared_run(&self) -> Option<SharedRun<'_>> {
        SharedRun::parse(self.destination.split_once('#')?.1)
    }
}
