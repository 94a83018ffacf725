//! Tables of contents in the text of a page.

use std::ops::RangeInclusive;

use pulldown_cmark::{Event, Tag, TagEnd};

use super::Walker;
use crate::markdown::Piece;

/// Holds the place of a table of contents until all headings are known.
const PLACEHOLDER: &str = "<!--outline-->";

/// The maximum number of tables of contents on a page. Each repeats all headings.
const MAX_OUTLINES: usize = 8;

impl Walker<'_> {
    pub(in crate::markdown) fn outline_placeholder(&mut self, levels: RangeInclusive<u8>) {
        if self.outlines.len() < MAX_OUTLINES {
            self.outlines.push(levels);
            self.piece(Piece::Html(PLACEHOLDER.to_owned()));
        }
    }

    /// Replaces each placeholder with a nested list of links.
    pub(super) fn fill_outlines(&mut self) {
        for levels in std::mem::take(&mut self.outlines) {
            let is_placeholder = |piece: &Piece| matches!(piece, Piece::Html(html) if html == PLACEHOLDER);
            if let Some(at) = self.body.pieces.iter().position(is_placeholder) {
                let list = self.outline(&levels);
                self.body.pieces.splice(at..=at, list);
            }
        }
    }

    fn outline(&mut self, levels: &RangeInclusive<u8>) -> Vec<Piece> {
        let end_item = Piece::Markdown(Event::End(TagEnd::Item));
        let end_list = [end_item.clone(), Piece::Markdown(Event::End(TagEnd::List(false)))];
        let (mut pieces, mut open) = (Vec::new(), Vec::<u8>::new());
        for heading in
            self.body.headings.clone().into_iter().filter(|heading| levels.contains(&heading.level))
        {
            while matches!(open[..], [.., outer, _] if outer >= heading.level) {
                open.pop();
                pieces.extend(end_list.clone());
            }
            if open.pop_if(|level| *level >= heading.level).is_some() {
                pieces.push(end_item.clone());
            } else {
                pieces.push(Piece::Markdown(Event::Start(Tag::List(None))));
            }
            open.push(heading.level);
            let at = heading.span.start;
            pieces.extend([
                Piece::Markdown(Event::Start(Tag::Item)),
                Piece::LinkStart(self.link(&format!("#{}", heading.id), "", false, &(at..at))),
                Piece::Markdown(Event::Text(heading.text.into())),
                Piece::LinkEnd,
            ]);
        }
        pieces.extend(open.iter().flat_map(|_| end_list.clone()));
        pieces
    }
}
