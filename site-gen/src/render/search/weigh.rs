//! Computes postings from sections, weighting each term in each section by BM25F.
//!
//! A term's frequency in a section is the sum over its fields of weight × count, where each count is normalized by the
//! field's length relative to the average (Robertson, Zaragoza & Taylor, "Simple BM25 extension to multiple weighted
//! fields", 2004). The index stores the saturated frequency f / (K1 + f), so the page needs no other statistics. A
//! term's rarity is derived from the number of sections in its postings.

use std::ops::Range;

use foldhash::HashMap;
use serde::{Deserialize, Serialize};

use super::sections::Section;
use super::terms::sort_key;
use super::tokens::{Role, Tokens, operators};

/// The occurrences of a term.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Postings {
    /// The sections that contain the term, in order, each with a weight from 1 to [`WEIGHT_MAX`]. If the section opens a
    /// page and the term is in its title, a multiple of `WEIGHT_MAX + 1` is added: 1, 2 or 3 for a title of one, two or a
    /// few words. This lets a query that names a page's topic rank that page first.
    pub sections: Vec<(usize, u8)>,
    /// Whether the term occurs somewhere as a word, rather than only as a compound of several words.
    pub is_word: bool,
}

/// The weight that represents a saturated frequency of 1. A finer scale would enlarge the index without changing the
/// ranking.
pub const WEIGHT_MAX: u8 = 15;

const K1: f64 = 1.2;

/// A field of a section. Fields are weighted separately, because a heading names a section's topic, while code mentions
/// many things.
#[derive(Debug, Clone, Copy)]
enum Field {
    /// The page's title.
    Title,
    /// The section's own heading, which is the page's title for the opening section.
    Heading,
    /// The headings of the enclosing sections.
    Above,
    /// Paragraphs, list items and tables.
    Prose,
    /// Code blocks and diagrams.
    Code,
}

const FIELD_COUNT: usize = 5;
/// The weight of each [`Field`].
const WEIGHTS: [f64; FIELD_COUNT] = [2.0, 6.0, 1.5, 1.0, 0.5];
/// The strength of length normalization for each [`Field`].
const LENGTH_NORMALIZATION: [f64; FIELD_COUNT] = [0.3, 0.5, 0.3, 0.75, 0.75];
/// The amount that one occurrence as a whole word adds to a term's count. Counts are measured in half occurrences.
const WHOLE: u16 = 2;
/// The amount that a camel-case part adds to a term's count, in half occurrences. A part is less significant than a
/// whole word.
const PART: u16 = 1;

/// A term's count in each field, in half occurrences.
type Halves = [u16; FIELD_COUNT];

/// The factor applied to a section that repeats other material, so that it ranks below an otherwise equal section.
const REPEATED: f64 = 0.5;

/// A page's raw term counts. They are converted to weights once the average field lengths are known.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Counts {
    /// The page's distinct terms, separated by spaces.
    terms: String,
    /// Whether each term occurs as a word somewhere in the page.
    are_words: Vec<bool>,
    sections: Vec<SectionCounts>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
struct SectionCounts {
    /// The section's terms, as indexes into the page's term list, in the same order as `groups`.
    terms: Vec<u32>,
    /// The runs of terms that have identical counts, each stored as the counts and the run's length. Grouping saves
    /// work, because such terms have the same weight and most terms occur only once.
    groups: Vec<(Halves, u32)>,
    lengths: [f64; FIELD_COUNT],
    /// The factor applied to all term frequencies in the section.
    authority: f64,
    /// Whether the section opens a page that doesn't just repeat other pages.
    is_opening: bool,
}

/// Returns the postings of every term in `pages`, in alphabetical order. Sections are numbered consecutively across
/// `pages`, and field lengths are normalized against the averages of `pages`.
#[must_use]
pub fn postings(pages: &[Counts]) -> Vec<(&str, Postings)> {
    let inverted = Inverted::of(pages);
    let owned = inverted.terms().map(|(term, is_word, sections)| {
        let sections = sections.iter().map(|(number, weight)| (*number as usize, *weight)).collect();
        (term, Postings { sections, is_word })
    });
    owned.collect()
}

/// A section's number, and a term's weight in that section.
pub(super) type Posting = (u32, u8);

/// The same data as [`postings`] returns, but with all terms sharing one vector, which takes much less memory.
pub(super) struct Inverted<'a> {
    terms: Vec<Entry<'a>>,
    postings: Vec<Posting>,
}

struct Entry<'a> {
    term: &'a str,
    is_word: bool,
    /// The term's part of [`Inverted::postings`].
    range: Range<usize>,
}

impl<'a> Inverted<'a> {
    pub(super) fn of(pages: &'a [Counts]) -> Self {
        let averages = averages(&pages.iter().flat_map(|page| &page.sections).collect::<Vec<_>>());

        // Terms are looked up once per page rather than once per section.
        let mut known: HashMap<&str, usize> = HashMap::default();
        let mut terms: Vec<Entry<'_>> = Vec::new();
        let mut term_ids_by_page: Vec<Vec<usize>> = Vec::new();
        for page in pages {
            let term_ids = page.terms.split([' ']).zip(&page.are_words).map(|(term, is_word)| {
                let id = *known.entry(term).or_insert_with(|| {
                    terms.push(Entry { term, is_word: false, range: 0..0 });
                    terms.len() - 1
                });
                terms[id].is_word |= is_word;
                id
            });
            let term_ids: Vec<usize> = term_ids.collect();
            for term in page.sections.iter().flat_map(|section| &section.terms) {
                terms[term_ids[*term as usize]].range.end += 1;
            }
            term_ids_by_page.push(term_ids);
        }
        drop(known);

        // Give each term an empty range, with room for as many postings as were counted.
        let mut total = 0;
        for Entry { range, .. } in &mut terms {
            let count = range.end;
            *range = total..total;
            total += count;
        }

        let mut postings = vec![(0, 0); total];
        let mut numbers = 0..;
        for (page, term_ids) in pages.iter().zip(term_ids_by_page) {
            for (section, number) in page.sections.iter().zip(numbers.by_ref()) {
                for (term, weight) in section.terms.iter().zip(section.weights(&averages)) {
                    let range = &mut terms[term_ids[*term as usize]].range;
                    postings[range.end] = (number, weight);
                    range.end += 1;
                }
            }
        }

        terms.sort_by_cached_key(|entry| sort_key(entry.term.as_bytes()));
        Self { terms, postings }
    }

    /// Returns each term, whether it is a word, and its postings, in alphabetical order.
    pub(super) fn terms(&self) -> impl Iterator<Item = (&'a str, bool, &[Posting])> {
        self.terms.iter().map(|entry| (entry.term, entry.is_word, &self.postings[entry.range.clone()]))
    }
}

/// Counts the terms of a page's sections.
#[must_use]
pub fn counts(sections: &[Section]) -> Counts {
    let title = sections.first().map_or("", |section| section.heading.as_str());
    let mut above: Vec<&Section> = Vec::new();
    let mut counter = Counter::default();
    // Reserve space, because growing the table would rehash every term. Pages have roughly two distinct terms per line.
    counter.places.reserve(2 * sections.iter().map(|section| section.lines.len()).sum::<usize>());
    for section in sections {
        above.retain(|other| other.level < section.level && other.level > 0);
        counter.section(section, title, &above);
        above.push(section);
    }
    let mut terms = vec![Default::default(); counter.places.len()];
    #[expect(clippy::iter_over_hash_type, reason = "each goes to its own place")]
    for (term, (place, is_word)) in counter.places {
        terms[place as usize] = (term, is_word);
    }
    let (terms, are_words): (Vec<Box<str>>, _) = terms.into_iter().unzip();
    Counts { terms: terms.join(" "), are_words, sections: counter.done }
}

#[derive(Default)]
struct Counter {
    tokens: Tokens,
    /// Each term of the page, with its index and whether it is a word.
    places: HashMap<Box<str>, (u32, bool)>,
    /// For each term, the 1-based number of the last section that contained it, and its index in that section.
    latest: Vec<(usize, usize)>,
    /// The terms of the section that is being counted.
    terms: Vec<(u32, Halves)>,
    done: Vec<SectionCounts>,
}

impl Counter {
    fn section(&mut self, section: &Section, title: &str, above: &[&Section]) {
        let authority = if section.repeats { REPEATED } else { 1.0 };
        let is_opening = section.level == 0 && !section.repeats;
        self.done.push(SectionCounts { authority, is_opening, ..SectionCounts::default() });
        self.add(Field::Title, title);
        self.add(Field::Heading, &section.heading);
        for section in above {
            self.add(Field::Above, &section.heading);
        }
        for line in &section.lines {
            self.add(if line.is_code { Field::Code } else { Field::Prose }, &line.text);
        }
        let Some(counts) = self.done.last_mut() else { return };
        self.terms.sort_unstable_by_key(|(_, halves)| *halves);
        let groups = self.terms.chunk_by(|(_, one), (_, other)| one == other);
        counts.groups =
            groups.map(|group| (group[0].1, u32::try_from(group.len()).unwrap_or(u32::MAX))).collect();
        counts.terms = self.terms.drain(..).map(|(place, _)| place).collect();
    }

    fn add(&mut self, field: Field, text: &str) {
        // Single symbols in prose are punctuation, and code is full of operators that it doesn't explain.
        let shortest_operator = match field {
            Field::Title | Field::Heading => Some(1),
            Field::Prose => Some(2),
            Field::Above | Field::Code => None,
        };

        let field = field as usize;
        let Self { tokens, places, latest, terms, done } = self;
        let section_number = done.len();
        let Some(SectionCounts { lengths, .. }) = done.last_mut() else { return };

        let mut count = |term: &str, role: Role| {
            if role == Role::Piece {
                lengths[field] += 1.0;
            }

            let (place, is_word) = match places.get_mut(term) {
                Some(known) => known,
                None => {
                    let place = u32::try_from(latest.len()).unwrap_or(u32::MAX);
                    latest.push((0, 0));
                    places.entry(term.into()).or_insert((place, false))
                }
            };
            *is_word |= role != Role::Compound;

            let (latest_section, position) = &mut latest[*place as usize];
            if *latest_section != section_number {
                *latest_section = section_number;
                *position = terms.len();
                terms.push((*place, [0; FIELD_COUNT]));
            }
            let count = &mut terms[*position].1[field];
            *count = count.saturating_add(if role == Role::Part { PART } else { WHOLE });
        };

        tokens.each(text, &mut count);
        if let Some(shortest) = shortest_operator {
            operators(text).filter(|term| term.len() >= shortest).for_each(|term| count(term, Role::Piece));
        }
    }
}

impl SectionCounts {
    fn weights(&self, averages: &[f64; FIELD_COUNT]) -> Vec<u8> {
        let mut weights = Vec::with_capacity(self.terms.len());
        for (halves, terms) in &self.groups {
            let by_field = halves.map(|halves| f64::from(halves) / f64::from(WHOLE));
            let weight = weight(self.authority * frequency(&by_field, &self.lengths, averages));
            let is_topic = self.is_opening && halves[Field::Title as usize] >= WHOLE;
            let topic = if is_topic { self.title_class() * (WEIGHT_MAX + 1) } else { 0 };
            weights.resize(weights.len() + *terms as usize, weight + topic);
        }
        weights
    }

    /// Classifies the page's title by its number of words. A long title names no single topic, and gets 0.
    fn title_class(&self) -> u8 {
        match self.lengths[Field::Title as usize] {
            ..1.5 => 1,
            1.5..2.5 => 2,
            2.5..4.5 => 3,
            _ => 0,
        }
    }
}

/// Returns each field's average length over the sections where it is nonempty. The averages are truncated to seven
/// significant bits, so that an edit rarely changes weights on other pages.
fn averages(counts: &[&SectionCounts]) -> [f64; FIELD_COUNT] {
    let mut averages = [1.0; FIELD_COUNT];
    for (field, average) in averages.iter_mut().enumerate() {
        let lengths = counts.iter().map(|counts| counts.lengths[field]).filter(|length| *length > 0.0);
        let (sum, number) = lengths.fold((0.0, 0.0), |(sum, number), length| (sum + length, number + 1.0));
        if number > 0.0 {
            *average = f64::from_bits(f64::to_bits(sum / number) & u64::MAX << (f64::MANTISSA_DIGITS - 7));
        }
    }
    averages
}

fn frequency(
    by_field: &[f64; FIELD_COUNT],
    lengths: &[f64; FIELD_COUNT],
    averages: &[f64; FIELD_COUNT],
) -> f64 {
    let in_field = |field: usize| {
        let matters = LENGTH_NORMALIZATION[field];
        let length = 1.0 - matters + matters * lengths[field] / averages[field];
        WEIGHTS[field] * by_field[field] / length
    };
    // Skip the fields that don't contain the term. They contribute nothing, and may be empty.
    (0..FIELD_COUNT).filter(|field| by_field[*field] > 0.0).map(in_field).sum()
}

fn weight(frequency: f64) -> u8 {
    let saturated = frequency / (K1 + frequency) * f64::from(WEIGHT_MAX);
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "clamped to 1..=WEIGHT_MAX")]
    let weight = saturated.round().clamp(1.0, f64::from(WEIGHT_MAX)) as u8;
    weight
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::super::sections::Line;
    use super::*;

    fn section(heading: &str, level: u8, prose: &str, code: &str) -> Section {
        let line = |text: &str, is_code| Line { text: text.to_owned(), is_code };
        let lines = vec![line(prose, false), line(code, true)];
        let lines = lines.into_iter().filter(|line| !line.text.is_empty()).collect();
        Section { heading: heading.to_owned(), level, lines, ..Section::default() }
    }

    fn of(page: &[Section]) -> BTreeMap<String, Postings> {
        postings(&[counts(page)]).into_iter().map(|(term, postings)| (term.to_owned(), postings)).collect()
    }

    #[test]
    fn a_heading_outweighs_prose_and_prose_outweighs_code() {
        let postings = of(&[
            section("title", 0, "", ""),
            section("quorum", 2, "other words here", "some code here"),
            section("one", 2, "quorum words here", "some code here"),
            section("two", 2, "other words here", "quorum code here"),
            section("three", 2, "other words here", "some code here"),
        ]);
        let of = &postings["quorum"].sections;
        assert_eq!(of.iter().map(|(section, _)| *section).collect::<Vec<_>>(), [1, 2, 3]);
        assert!(of[0].1 > of[1].1 && of[1].1 > of[2].1, "{of:?}");
    }

    #[test]
    fn an_explanation_outranks_a_quiz() {
        let postings = of(&[
            section("title", 0, "", ""),
            Section { repeats: true, ..section("one", 2, "quorum words here", "") },
            section("one", 2, "quorum words here", ""),
        ]);
        let of = &postings["quorum"].sections;
        assert!(of[0].1 < of[1].1, "{of:?}");
    }

    #[test]
    fn every_section_of_a_page_knows_its_title_and_the_headings_above_it() {
        let postings = of(&[
            section("Raft", 0, "", ""),
            section("Elections", 2, "", ""),
            section("Timeouts", 3, "", ""),
            section("Logs", 2, "", ""),
        ]);
        let sections =
            |term: &str| postings[term].sections.iter().map(|(section, _)| *section).collect::<Vec<_>>();
        assert_eq!(sections("raft"), [0, 1, 2, 3]);
        assert_eq!(sections("elections"), [1, 2]);
    }
}
