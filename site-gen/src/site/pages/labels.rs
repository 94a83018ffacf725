//! Resolves mentions such as `@def-quorum`: to the label on their own page, or else on the one other page that has it.

use foldhash::HashMap;

use crate::base::formats::values;
use crate::markdown::{Caption, Reference, flags};
use crate::site::{Anchor, AnchorState, Page, PageIndex, Site, Target};

/// The pages that have each label, by their language's root folder and the label.
pub(crate) struct Labels<'a> {
    site: &'a Site,
    owners: HashMap<(&'a str, &'a str), Vec<PageIndex>>,
}

/// The reason that a mention is shown as text.
pub(crate) enum Unresolved {
    Missing,
    /// The mention is public, and its label is in private text.
    Private,
    /// These pages all have the label.
    Ambiguous(Vec<PageIndex>),
}

impl<'a> Labels<'a> {
    pub(crate) fn of(site: &'a Site) -> Self {
        let mut owners: HashMap<_, Vec<_>> = HashMap::default();
        for (index, page) in site.pages.iter().enumerate() {
            for caption in page.document.iter().flat_map(|document| &document.captions) {
                owners.entry((site.home(&page.folder), caption.id.as_str())).or_default().push(index);
            }
        }
        Self { site, owners }
    }

    /// Returns the page that a mention of `label` on the page at `index` leads to.
    ///
    /// # Errors
    /// Returns the reason if there is none.
    pub(crate) fn find(
        &self,
        index: PageIndex,
        label: &str,
        mention: &Reference,
    ) -> Result<PageIndex, Unresolved> {
        let (pages, source) = (&self.site.pages, &self.site.pages[index]);
        let owners = self.owners.get(&(self.site.home(&source.folder), label)).map_or(&[][..], Vec::as_slice);
        let is_visible = |owner: &PageIndex| {
            let caption =
                pages[*owner].document.as_ref().and_then(|document| document.caption_with_id(label));
            caption.is_some_and(|caption| source.may_refer(mention, &pages[*owner], caption))
        };
        if is_visible(&index) {
            return Ok(index);
        }

        match Vec::from_iter(owners.iter().copied().filter(is_visible)) {
            visible if visible.len() > 1 => Err(Unresolved::Ambiguous(visible)),
            visible if let [owner] = visible[..] => Ok(owner),
            _ if owners.is_empty() => Err(Unresolved::Missing),
            _ => Err(Unresolved::Private),
        }
    }
}

impl Page {
    /// Whether only the private edition has the page.
    pub(crate) fn is_private(&self) -> bool {
        let value = self.setting("private").and_then(values::scalar);
        value.is_some_and(|value| flags::privacy("private", &value).is_some())
    }

    /// Whether a reference on this page may show a caption of `target`. Public text reads alike in both editions.
    pub(crate) fn may_refer(&self, reference: &Reference, target: &Self, caption: &Caption) -> bool {
        reference.is_private || self.is_private() || !caption.is_private && !target.is_private()
    }

    /// Iterates over the page's mentions, each with its label.
    pub(crate) fn mentions(&self) -> impl Iterator<Item = (&Reference, &str)> {
        self.document.iter().flat_map(|document| {
            let mentions = document.references.iter().filter(|reference| reference.mention.is_some());
            mentions.map(|mention| (mention, document.links[mention.link].destination.trim_prefix('#')))
        })
    }
}

impl Site {
    /// Sets the target of each mention. One that is unresolved leads to its own page, and gets no text.
    pub(in crate::site) fn resolve_mentions(&mut self) {
        let labels = Labels::of(self);
        let mut targets = Vec::new();
        for (index, page) in self.pages.iter().enumerate() {
            for (mention, label) in page.mentions() {
                let owner = labels.find(index, label, mention).ok();
                let anchor = owner.map(|_| Anchor { id: label.to_owned(), state: AnchorState::Found });
                targets.push((index, mention.link, Target::Page { page: owner.unwrap_or(index), anchor }));
            }
        }
        for (page, link, target) in targets {
            self.pages[page].targets[link] = target;
        }
    }
}
