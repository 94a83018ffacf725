//! The book's search: an index by section, made in the same pass as the pages, and read by `static/search-engine.js`.
//!
//! Three steps: [`sections`] takes the text of every section from the documents, [`weigh`] says how much each term
//! ([`tokens`]) means in each section, [`mod@write`] makes the files, of which a page loads few.
//! Pages go through them in segments, as in Lucene, so that an edit costs one segment and the merge of their terms.
//!
//! What never happens: two builds of one site with different bytes, a request to another host, a request before the
//! reader opens search, and a term of a page that can't be found.

pub mod sections;
mod terms;
pub mod tokens;
pub mod weigh;
pub mod write;

use crate::base::hash::{Key, Parts};
use crate::base::output::Destination;
use crate::base::parallel;
use crate::site::cache::Cache;
use crate::site::{Page, Site};
use terms::Terms;
use weigh::Counts;
use write::{Excerpts, Segment};

/// The file that names all others. Every page names it, and every edit changes it: with a hash in its name, an edit would change
/// every page.
pub const INDEX: &str = "assets/search/index.js";

/// The pages of a segment, at most.
const SEGMENT_MAX: usize = 64;

/// Makes the files of a site's search. `language` decides which endings of words count as the same word.
pub(crate) fn add(site: &Site, language: &str, cache: &Cache, destination: &dyn Destination) {
    let searchable: Vec<&Page> = site.pages.iter().filter(|page| site.is_searchable(page)).collect();
    let pages = searchable.len();
    // About equally long, because a section's length is measured against those of its segment.
    let count = pages.div_ceil(SEGMENT_MAX);
    let of = |number: usize| &searchable[number * pages / count..(number + 1) * pages / count];
    let mut parts = parallel::map(0..count, |number| (number, Part::of(site, of(number), cache)));
    // One that has changed takes as long as all the others, so it is begun first.
    parts.sort_unstable_by_key(|(number, part)| (part.known.is_some(), *number));
    let mut segments =
        parallel::map(parts, |(number, part)| (number, part.segment(site, cache, destination)));
    segments.sort_unstable_by_key(|(number, _)| *number);
    write::finish(
        &Vec::from_iter(segments.into_iter().map(|(_, segment)| segment)),
        pages,
        language,
        destination,
    );
}

/// The pages of a segment.
struct Part<'a> {
    pages: &'a [&'a Page],
    names: Vec<[String; 3]>,
    key: Key,
    /// What an earlier build has made of them.
    known: Option<Segment>,
}

impl<'a> Part<'a> {
    fn of(site: &Site, pages: &'a [&'a Page], cache: &Cache) -> Self {
        let names: Vec<_> = pages.iter().map(|page| write::names(site, page)).collect();
        let mut parts = Parts::default();
        for (page, [title, url, above]) in pages.iter().zip(&names) {
            parts.add(key(site, page)).add(title).add(url).add(above);
        }
        Self { pages, names, key: parts.key(), known: cache.known(parts.key()) }
    }

    /// Writes its files, or takes them from the last build.
    fn segment(self, site: &Site, cache: &Cache, destination: &dyn Destination) -> Segment {
        let write = || {
            let (excerpts, counts): (Vec<_>, Vec<_>) =
                self.pages.iter().map(|page| read(site, page, cache)).unzip();
            Segment::write(&self.names, excerpts, Terms::of(&weigh::postings(&counts)), destination)
        };
        match self.known {
            Some(known) if known.files.iter().all(|(url, key)| destination.reuse(url, *key)) => known,
            Some(_) => write(),
            None => cache.result(self.key, write),
        }
    }
}

/// What a page says, by section, and how often.
fn read(site: &Site, page: &Page, cache: &Cache) -> (Excerpts, Counts) {
    cache.result(key(site, page), || {
        let sections = sections::sections(site, page);
        (Excerpts::of(&sections), weigh::counts(&sections))
    })
}

/// A hash of all that a page's sections are made from.
fn key(site: &Site, page: &Page) -> Key {
    let mut parts = Parts::default();
    parts.add("search").add(page.document.as_ref().map_or([0; 32], |document| document.key)).add(&page.title);
    // A generated index says what its pages are called.
    if page.document.is_none() {
        parts.add(format!("{:?}", sections::sections(site, page)));
    }
    parts.add([page.is_borrowed, sections::is_beside_lessons(site, page)].map(u8::from)).key()
}
