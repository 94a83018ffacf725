//! Removes the spaces around a script's punctuation. The build script applies this to the scripts in `static/`.

/// The characters that form no other token when the space beside them is removed.
const PUNCTUATION: &str = "=,;:?&|(){}[]<>";

/// Compacts a script whose comment lines and indentation have been removed.
pub(crate) fn remove(script: &str) -> String {
    let mut text = String::with_capacity(script.len());
    let mut lines = script.lines();
    while let Some(line) = lines.next() {
        let unread = compact_start(line, &mut text);
        text.push_str(unread);
        if !unread.is_empty() || !line.ends_with([';', ',', '{']) {
            text.push('\n');
        }

        // A template literal may continue on the next line, and finding its end would need a parser.
        if unread.matches('`').count() % 2 == 1 || unread.ends_with('`') {
            text.extend(lines.by_ref().flat_map(|line| [line, "\n"]));
        }
    }
    text
}

/// Appends a line to `text` up to its first slash or backtick, which may start a regular expression, a comment or a
/// template literal. Returns the rest.
fn compact_start<'a>(line: &'a str, text: &mut String) -> &'a str {
    let is_punctuation = |character: char| PUNCTUATION.contains(character);
    let mut open_quote = None;
    let mut is_escaped = false;
    for (at, character) in line.char_indices() {
        match (open_quote, character) {
            (Some(quote), _) => {
                if character == quote && !is_escaped {
                    open_quote = None;
                }
                is_escaped = character == '\\' && !is_escaped;
            }
            (None, '/' | '`') => return &line[at..],
            (None, '"' | '\'') => open_quote = Some(character),
            (None, ' ') if text.ends_with(is_punctuation) || line[at + 1..].starts_with(is_punctuation) => {
                continue;
            }
            (None, _) => {}
        }
        text.push(character);
    }
    ""
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_spaces_outside_literals_are_removed() {
        for (script, compact) in [
            ("if (a && b) {\nconst c = (d) => e - -f;\n}\ng()\n", "if(a&&b){const c=(d)=>e - -f;}\ng()\n"),
            ("a('b, \\' = c', \"d' ; \");\n", "a('b, \\' = c',\"d' ; \");"),
            ("a = /b , '/; // c;\nd = `e = ${f}`;\ng = h\n", "a=/b , '/; // c;\nd=`e = ${f}`;\ng=h\n"),
            ("a = `b\nc = d;\ne`;\n", "a=`b\nc = d;\ne`;\n"),
        ] {
            assert_eq!(remove(script), compact);
        }
    }
}
