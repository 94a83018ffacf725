//! Explains syntax errors that are caused by an invisible character, or by a character that looks like the intended
//! one.

use super::Diagnostic;

/// Returns a description and a suggested fix if `character` is one that word processors and web pages insert in place
/// of plain ASCII.
fn lookalike(character: char) -> Option<(&'static str, &'static str)> {
    Some(match character {
        '\u{a0}' | '\u{202f}' => ("a no-break space", "replace it with an ordinary space"),
        '\u{2000}'..='\u{200a}' | '\u{205f}' | '\u{3000}' => {
            ("a typographic space", "replace it with an ordinary space")
        }
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' => {
            ("an invisible character", "delete it")
        }
        '“' | '”' | '„' | '‘' | '’' | '«' | '»' => {
            ("a typographic quotation mark", "use straight quotes (`\"`)")
        }
        '＝' | '：' | '，' | '［' | '］' | '＂' => {
            ("a full-width punctuation mark", "replace it with its ASCII form")
        }
        _ => return None,
    })
}

/// If the line of a syntax error in `text` contains a lookalike character, points the error at that character and names
/// it. Otherwise, returns the error unchanged.
pub(crate) fn explain(error: Diagnostic, text: &str) -> Diagnostic {
    let Some(number) = error.place.as_ref().map(|place| place.line - 1) else { return error };
    let start: usize = text.split_inclusive('\n').take(number).map(str::len).sum();
    let line = text[start..].lines().next().unwrap_or_default();
    let Some((at, character)) = in_syntax(line) else { return error };
    let Some((name, fix)) = lookalike(character) else { return error };
    let message = format!("{}; this line has {name} (U+{:04X})", error.message, u32::from(character));
    Diagnostic { message, ..error }.at(text, start + at..start + at + character.len_utf8()).hint(fix)
}

/// Returns the byte offset and value of the first lookalike character in `line` that is outside strings, comments, and
/// unquoted text values.
fn in_syntax(line: &str) -> Option<(usize, char)> {
    let (mut quote, mut is_value) = (None, false);
    // Tracks whether the current value is unquoted text, in which quotes and lookalike characters are not syntax.
    let mut has_words = false;
    for (at, character) in line.char_indices() {
        match character {
            _ if quote.is_some() => quote = quote.filter(|open| *open != character),
            '"' | '\'' if !has_words => quote = Some(character),
            '#' => return None,
            '=' | ':' | ',' | '[' | '{' => (is_value, has_words) = (true, false),
            _ if lookalike(character).is_some() => {
                let is_last = line[at + character.len_utf8()..].trim().is_empty();
                if !has_words || is_last && character.is_whitespace() {
                    return Some((at, character));
                }
            }
            _ => has_words |= is_value && !character.is_whitespace(),
        }
    }
    None
}
