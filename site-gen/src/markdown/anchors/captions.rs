//! The numbers of a page's figures and tables, and the references that show them.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::base::locale::words::{Words, say};
use crate::markdown::{Document, Piece};

/// The start of a numbered caption's tag, which continues with its index in [`Document::captions`]. The renderer replaces
/// the tag.
const CAPTION_TAG: &str = "<figcaption data-caption=";

/// What a caption belongs to. Each kind has its own sequence of numbers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum CaptionKind {
    Figure,
    Table,
}

impl CaptionKind {
    /// Returns the kind that a label asks for, as in `fig-ring` or `tbl-votes`.
    pub(crate) fn of(label: &str) -> Option<Self> {
        match label.split_once('-')? {
            (_, "") => None,
            ("fig", _) => Some(Self::Figure),
            ("tbl", _) => Some(Self::Table),
            _ => None,
        }
    }

    /// Formats a name such as "Figure 1".
    pub(crate) fn name(self, number: usize, words: &Words) -> String {
        let pattern = match self {
            Self::Figure => "Figure {number}",
            Self::Table => "Table {number}",
        };
        say(words, pattern).replace("{number}", &number.to_string())
    }
}

/// The numbered caption of a figure or a table.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Caption {
    pub(crate) kind: CaptionKind,
    /// The position among the page's captions of this kind, from 1.
    pub(crate) number: usize,
    /// The label, which is also an anchor.
    pub(crate) id: String,
    /// The kind and the number, as in "Figure 1". It is in English until the site translates it.
    pub(crate) name: String,
    /// The span of the paragraph or the code block that has the label.
    pub(crate) span: Range<usize>,
}

/// A link whose text the author left to the build: `[](#fig-ring)` or `@fig-ring`.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Reference {
    /// The index in [`Document::links`].
    pub(crate) link: usize,
    /// The source of a reference that is written with `@`.
    pub(crate) mention: Option<String>,
    /// The link's text. It stays empty unless the link leads to a caption.
    pub(crate) text: String,
    pub(crate) span: Range<usize>,
}

impl Piece {
    /// The start tag of a numbered image or table, up to its ID.
    pub(crate) const FIGURE_START: &str = "<figure class=\"numbered\" id=\"";
    /// The end tag of a numbered caption and of its figure.
    pub(crate) const CAPTION_END: &str = "</figcaption></figure>\n";

    pub(in crate::markdown) fn caption_start(index: usize) -> Self {
        Self::Html(format!("{CAPTION_TAG}{index}>"))
    }
}

impl Document {
    /// Returns the caption that a piece of HTML starts, if it starts a numbered one.
    pub(crate) fn caption_started_by(&self, html: &str) -> Option<&Caption> {
        let index: usize = html.strip_prefix(CAPTION_TAG)?.strip_suffix('>')?.parse().ok()?;
        self.captions.get(index)
    }

    /// Returns the text that the build gives to the link at `index`. Empty for an ordinary link.
    pub(crate) fn reference_text(&self, index: usize) -> &str {
        let found = self.references.binary_search_by_key(&index, |reference| reference.link);
        found.map_or("", |at| &self.references[at].text)
    }

    /// Returns the captions' names and the references' texts. They depend on the site, so `key` doesn't cover them.
    pub(crate) fn generated_texts(&self) -> Vec<&str> {
        let names = self.captions.iter().map(|caption| caption.name.as_str());
        names.chain(self.references.iter().map(|reference| reference.text.as_str())).collect()
    }
}
