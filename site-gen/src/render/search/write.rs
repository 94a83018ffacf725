//! Postings and sections → files that a page can load from anywhere: classic scripts, each one call of `bookSearch`.
//!
//! A book's search is one *index* file, which names all others:
//!
//! - *terms*: an alphabetical range of terms with their postings, about `TERMS_BYTES` each. Terms are front-coded: a
//!   capital letter says how many characters are shared with the term before (`A` none, `B` one …, `Z` 25), the rest
//!   follows; terms themselves have no capitals. Numbers are written by `number`.
//! - *places*: titles, addresses and headings of about `PLACES_BYTES`, and which texts file holds which section.
//! - *texts*: what sections say, for excerpts, about `TEXTS_BYTES` each.
//! - *words*: every term of letters once more, without postings, for finding what a misspelled word may have meant; the
//!   rare ones apart, because most often it meant another.
//!
//! Asked for a word, a page loads the index, the terms files whose range the word's beginning falls into, and the
//! places and texts of the results that it shows.

use std::fmt::Display;

use rayon::prelude::*;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::sections::Section;
use super::terms::{Term, Terms, merged};
use crate::base::hash::{Key, hashed_name};
use crate::base::output::Destination;
use crate::site::{Page, Site, relative_url};

/// Size of a terms file that is begun anew; before compression, as are the others.
const TERMS_BYTES: usize = 6_000;
/// Of a places file.
const PLACES_BYTES: usize = 16_000;
/// Of a texts file.
const TEXTS_BYTES: usize = 12_000;

/// A term in fewer sections is a rare one.
const FREQUENT: usize = 2;

/// What results show of a page.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Excerpts {
    /// A line a heading: its level, its text, and behind a tab its anchor where that doesn't follow from the text.
    headings: String,
    /// Each section's text, as a string of JSON.
    texts: Vec<String>,
}

impl Excerpts {
    pub(super) fn of(sections: &[Section]) -> Self {
        let heading = |Section { level, heading, anchor, .. }: &Section| match anchor.is_empty()
            || *anchor == plain_slug(heading)
        {
            true => format!("{level}{heading}"),
            false => format!("{level}{heading}\t{anchor}"),
        };
        Self {
            headings: sections.iter().skip(1).map(heading).collect::<Vec<_>>().join("\n"),
            texts: sections
                .iter()
                .map(|section| serde_json::to_string(&text(section)).expect("a text"))
                .collect(),
        }
    }
}

/// What a result says of its page: title, address, and the title of the page above it.
pub(super) fn names(site: &Site, page: &Page) -> [String; 3] {
    let above = site.ancestors(page).last().map_or("", |index| site.pages[*index].title.as_str());
    // As an address: a name can hold what would be read as something else in one.
    [
        page.title.clone(),
        site.url_style.apply(&relative_url("index.html", &page.url)).to_owned(),
        above.to_owned(),
    ]
}

/// Some neighbouring pages, whose places and texts are written. Nothing in it depends on another page.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Segment {
    sections: usize,
    /// First section, counted within the segment, and name of each places file.
    places: Vec<(usize, String)>,
    /// Those, and the texts files.
    pub(super) files: Vec<File>,
    terms: Terms,
}

/// A file's URL, and the hash of its bytes.
type File = (String, Key);

impl Segment {
    /// Writes the places and texts of pages with these [`names`].
    pub(super) fn write(
        names: &[[String; 3]],
        excerpts: Vec<Excerpts>,
        terms: Terms,
        destination: &dyn Destination,
    ) -> Self {
        let mut segment = Self { sections: 0, places: Vec::new(), files: Vec::new(), terms };
        let mut pages = names.iter().zip(excerpts).peekable();
        while pages.peek().is_some() {
            let (mut rows, mut texts, mut bytes) = (Vec::new(), Vec::new(), 0);
            while let Some(([title, url, above], page)) = pages.next_if(|_| bytes <= PLACES_BYTES) {
                bytes += title.len() + url.len() + above.len() + page.headings.len();
                rows.push(json!([title, url, above, page.headings]));
                texts.extend(page.texts);
            }
            let file = add(
                destination,
                "places",
                json!({ "pages": rows, "texts": segment.texts(&texts, destination) }),
            );
            segment.places.push((segment.sections, name(&file).to_owned()));
            segment.files.push(file);
            segment.sections += texts.len();
        }
        segment
    }

    /// Writes texts files; returns first section and name of each.
    fn texts(&mut self, texts: &[String], destination: &dyn Destination) -> Vec<Value> {
        let mut names = Vec::new();
        let mut start = 0;
        while start < texts.len() {
            let mut bytes = 0;
            let more = texts[start..].iter().take_while(|text| {
                bytes += text.len();
                bytes <= TEXTS_BYTES
            });
            let end = start + more.count().max(1);
            let file = add(destination, "texts", format_args!("[{}]", texts[start..end].join(",")));
            names.push(json!([start, name(&file)]));
            self.files.push(file);
            start = end;
        }
        names
    }
}

/// Writes terms, words and the index.
pub(super) fn finish(segments: &[Segment], pages: usize, language: &str, destination: &dyn Destination) {
    let (mut sections, mut places, mut terms) = (0, Vec::new(), Vec::new());
    for segment in segments {
        places.extend(segment.places.iter().map(|(first, name)| json!([sections + first, name])));
        terms.push((sections, &segment.terms));
        sections += segment.sections;
    }
    // The frequent ones, and the rare ones.
    let mut words = [Vec::new(), Vec::new()];
    let terms = merged(terms).inspect(|term| {
        if term.is_word {
            words[usize::from(term.weights.len() < FREQUENT)].push(term.text);
        }
    });
    let write = |(first, shard): (String, Vec<Term<'_>>)| {
        (first, name(&add(destination, "terms", shard_value(&shard))).to_owned())
    };
    let mut terms: Vec<_> = shards(terms).par_bridge().map(write).collect();
    terms.sort_unstable();
    let words = words.map(|words| add(destination, "words", json!(front_coded(words.into_iter()))));
    let index = json!({
        "language": language,
        "pages": pages,
        "sections": sections,
        "terms": terms,
        "places": places,
        "words": words.each_ref().map(name),
    });
    destination.add(super::INDEX, script(index).into());
}

fn script(data: impl Display) -> String {
    format!("bookSearch({data});\n")
}

/// Adds a script.
fn add(destination: &dyn Destination, kind: &str, data: impl Display) -> File {
    let script = script(data);
    let url = hashed_name(&format!("search/{kind}.js"), script.as_bytes());
    let key = blake3::hash(script.as_bytes()).into();
    if !destination.reuse(&url, key) {
        destination.put(&url, key, script.into());
    }
    (url, key)
}

/// A file's name beside the index.
fn name((url, _): &File) -> &str {
    url.rsplit('/').next().unwrap_or(url)
}

/// The terms of each terms file, of which there is one at least, behind as much of the first one as tells the files apart.
fn shards<'a>(terms: impl Iterator<Item = Term<'a>>) -> impl Iterator<Item = (String, Vec<Term<'a>>)> {
    let mut terms = terms.peekable();
    let mut next = Some(String::new());
    std::iter::from_fn(move || {
        let (first, mut shard, mut bytes) = (next.take()?, Vec::new(), 0);
        while let Some(term) = terms.next_if(|_| bytes <= TERMS_BYTES) {
            bytes += term.text.len() + 2 * term.weights.len();
            shard.push(term);
        }
        next = shard.last().zip(terms.peek()).map(|(last, next)| distinguishing(last.text, next.text));
        Some((first, shard))
    })
}

/// Lines of a section; a tab marks code.
fn text(section: &Section) -> String {
    let lines =
        section.lines.iter().flat_map(|line| ["\n", if line.is_code { "\t" } else { "" }, &line.text]);
    lines.skip(1).collect::<Vec<_>>().concat()
}

/// What a page can make of a heading by itself: the anchor of nearly every heading.
fn plain_slug(heading: &str) -> String {
    let lower = heading.to_ascii_lowercase();
    let kept = lower.chars().filter(|c| c.is_ascii_alphanumeric() || matches!(c, ' ' | '-' | '_'));
    kept.map(|c| if c == ' ' { '-' } else { c }).collect()
}

/// Terms, how many sections each has, the distances between their numbers, and their weights: four texts, because
/// like next to like compresses best.
fn shard_value(shard: &[Term<'_>]) -> Value {
    let (mut counts, mut distances, mut weights) = (Vec::new(), Vec::new(), Vec::new());
    for term in shard {
        number(term.weights.len(), &mut counts);
        distances.extend(&term.distances);
        weights.extend(&term.weights);
    }
    let [counts, distances, weights] =
        [counts, distances, weights].map(|letters| String::from_utf8(letters).expect("ASCII"));
    json!([front_coded(shard.iter().map(|term| term.text)), counts, distances, weights])
}

fn front_coded<'a>(terms: impl Iterator<Item = &'a str>) -> String {
    let mut coded = String::new();
    let mut before = "";
    for term in terms {
        let shared = before.chars().zip(term.chars()).take_while(|(a, b)| a == b).count().min(25);
        coded.push(('A'..='Z').nth(shared).unwrap_or('A'));
        coded.extend(term.chars().skip(shared));
        before = term;
    }
    coded
}

/// The shortest beginning of `term` that comes after `last`.
fn distinguishing(last: &str, term: &str) -> String {
    let shared = last.chars().zip(term.chars()).take_while(|(a, b)| a == b).count();
    term.chars().take(shared + 1).collect()
}

/// Letters of a number, in order of their value: printable ASCII that needs no escape in a JavaScript string.
const LETTERS: &[u8; 93] =
    b" !#$%&'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[]^_`abcdefghijklmnopqrstuvwxyz{|}~";
/// Letters from here on say that more letters follow.
const LAST_LETTERS: usize = 64;

/// Writes a number: in one letter below 64, else first a letter of the other 29 with the remainder by 29, then the rest
/// of it in the same way.
pub(super) fn number(mut value: usize, into: &mut Vec<u8>) {
    let more = LETTERS.len() - LAST_LETTERS;
    while value >= LAST_LETTERS {
        into.push(LETTERS[LAST_LETTERS + value % more]);
        value /= more;
    }
    into.push(LETTERS[value]);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn written(value: usize) -> String {
        let mut text = Vec::new();
        number(value, &mut text);
        String::from_utf8(text).unwrap()
    }

    #[test]
    fn small_numbers_take_one_letter_and_no_two_numbers_are_written_alike() {
        assert_eq!((written(0).as_str(), written(63).as_str()), (" ", "a"));
        assert_eq!(written(64).len(), 2);
        let all: std::collections::BTreeSet<String> = (0..100_000).map(written).collect();
        assert_eq!(all.len(), 100_000);
        assert!(all.iter().all(|text| !text.contains(['"', '\\'])));
    }

    #[test]
    fn terms_share_their_beginnings() {
        assert_eq!(front_coded(["raft", "rafts", "ready", "zab"].into_iter()), "AraftEsBeadyAzab");
        assert_eq!(distinguishing("rafts", "ready"), "re");
        assert_eq!(distinguishing("raft", "rafts"), "rafts");
    }

    #[test]
    fn most_anchors_follow_from_their_heading() {
        assert_eq!(plain_slug("Pull vs. Push: a `key`"), "pull-vs-push-a-key");
    }
}
