//! Participants of a sequence diagram whose names have blanks, which Mermaid allows and the library doesn't.

use super::lost::SEQUENCE_WORDS;

/// Stands for a blank in a name. It is one byte, too, so every place in the source stays what it is.
pub(super) const BLANK: &str = "\u{1}";

/// A sequence diagram in which each name is one word.
pub(super) fn joined(text: &str) -> String {
    let mut joined = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let (start, length) = names(line).unwrap_or_default();
        let names = &line[start..start + length];
        joined.push_str(&line[..start]);
        let (from, to) = names.split_at(arrow_end(names).unwrap_or(0));
        for part in from.split_inclusive(is_sign).chain(to.split_inclusive(is_sign)) {
            let name = part.trim_end_matches(is_sign).trim();
            joined.push_str(&part.replacen(name, &name.replace(' ', BLANK), 1));
        }
        joined.push_str(&line[start + length..]);
    }
    joined
}

fn is_sign(letter: char) -> bool {
    matches!(letter, ',' | '-' | '+' | '<' | '>' | ')')
}

/// Where the first arrow ends, as far as it could be taken for a name: the `x` of `A-x B` is none.
fn arrow_end(text: &str) -> Option<usize> {
    ["->", "-x", "-)"].iter().filter_map(|arrow| Some(text.find(arrow)? + arrow.len())).min()
}

/// The offset and the bytes of the part of a line that holds nothing but names and the signs between them.
fn names(line: &str) -> Option<(usize, usize)> {
    let statement = line.trim_start();
    let (first, behind) = statement.split_once(char::is_whitespace)?;
    let (rest, end) = match first.to_ascii_lowercase().as_str() {
        "participant" | "actor" | "activate" | "deactivate" => {
            let ends = [" as ", ";", "%%"].iter().filter_map(|end| behind.find(end));
            (behind, ends.min().unwrap_or(behind.len()))
        }
        "note" => {
            let places = ["over ", "left of ", "right of "];
            let rest = places.iter().find_map(|place| behind.trim_start().strip_prefix(place))?;
            (rest, rest.find(':')?)
        }
        first if SEQUENCE_WORDS.contains(&first) => return None,
        _ => (statement, statement.find(':').filter(|end| arrow_end(&statement[..*end]).is_some())?),
    };
    Some((line.len() - rest.len(), end))
}
