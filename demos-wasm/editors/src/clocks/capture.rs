//! Parses a log incrementally with the reader's regular expression.
//!
//! Both the log and the expression are arbitrary input, so parsing must not be able to freeze the page. The regex
//! engine's running time depends only on the sizes of the text and the expression, so patterns such as `(a+)+` are
//! harmless. Each search examines a limited window, and each increment (a slice) is limited by bytes rather than by
//! time.

use std::ops::Range;

use regex_lite::{Regex, RegexBuilder};

use super::diagram::EVENTS_MAX;
use super::import::{Captured, GROUPS};

/// The size of the window searched for one match, in bytes. An event of up to half this size is always found, and a
/// line longer than the window is skipped. A clock with 64 hosts takes about 1,000 bytes.
const AHEAD: usize = 4 << 10;
/// The approximate number of bytes that one call to `go_on` searches before it returns.
const SLICE: usize = 128 << 10;
/// The maximum size of a compiled expression, as measured by the regex engine. This allows about 200 elements.
const EXPRESSION_MAX: usize = 8 << 10;

/// An incremental log parser, with its position and the matches found so far.
pub struct Reading {
    expression: Regex,
    /// The byte offset reached so far.
    at: usize,
    /// The range of each match in the log, excluding trailing whitespace, and the contents of its [`GROUPS`].
    matches: Vec<(Range<usize>, [String; 3])>,
}

impl Reading {
    /// Starts parsing a log.
    ///
    /// # Errors
    /// If the expression is invalid.
    pub fn new(expression: &str) -> Result<Self, String> {
        let mut builder = RegexBuilder::new(&escape_literal_braces(expression));
        let built = builder.multi_line(true).size_limit(EXPRESSION_MAX).build();
        let expression = built.map_err(|problem| problem.to_string())?;
        Ok(Self { expression, at: 0, matches: Vec::new() })
    }

    /// Parses the next slice of `log`, which must be the same on every call. Returns false at the end of the log, or
    /// once there are too many events to draw.
    pub fn go_on(&mut self, log: &str) -> bool {
        let mut read = 0;
        while self.at < log.len() && self.matches.len() <= EVENTS_MAX {
            if read >= SLICE {
                return true;
            }
            let end = whole_lines(log, self.at);
            read += end - self.at;
            self.at = if end == self.at { line_end(log, self.at) } else { self.find(log, end) };
        }
        false
    }

    /// Records the next match before `end`, and returns the offset at which to continue.
    fn find(&mut self, log: &str, end: usize) -> usize {
        // A match that starts in the second half of the window may extend past `end`, so it is left for the next
        // search.
        let middle = log.floor_char_boundary(self.at.midpoint(end));
        let sure = if end == log.len() { end } else { line_end(log, middle) };
        let found = self.expression.captures_at(&log[..end], self.at);
        let whole = found.as_ref().and_then(|groups| groups.get(0)).filter(|whole| whole.start() < sure);
        let (Some(groups), Some(whole)) = (found, whole) else { return sure };
        let held = GROUPS.map(|name| groups.name(name).map_or("", |group| group.as_str()).to_owned());
        self.matches.push((whole.start()..whole.start() + whole.as_str().trim_end().len(), held));
        // Advance past an empty match so that it isn't found again.
        let passed = if whole.is_empty() { log[whole.end()..].chars().next() } else { None };
        whole.end() + passed.map_or(0, char::len_utf8)
    }

    /// Returns the events, and the numbers of the nonblank lines that belong to no event. `lines_before` is the number
    /// of lines that precede the log.
    pub fn finish(self, log: &str, lines_before: u32) -> (Vec<Captured>, Vec<u32>) {
        let (mut captured, mut left_out) = (Vec::new(), Vec::new());
        let mut matches = self.matches.into_iter().peekable();
        let (mut start, mut taken_to) = (0, 0);
        for (line, text) in (lines_before + 1..).zip(log.split_inclusive('\n')) {
            let mut is_taken = start < taken_to;
            let end = start + text.len();
            while let Some((place, [event, host, clock_text])) =
                matches.next_if(|(place, _)| place.start < end)
            {
                captured.push(Captured { event, host, clock_text, line });
                (is_taken, taken_to) = (true, place.end);
            }
            if !is_taken && !text.trim().is_empty() {
                left_out.push(line);
            }
            start = end;
        }
        (captured, left_out)
    }
}

/// Returns the offset just past the last complete line in the search window, or `at` if no complete line fits.
fn whole_lines(log: &str, at: usize) -> usize {
    let ahead = log.floor_char_boundary(at + AHEAD);
    if ahead == log.len() { ahead } else { log[at..ahead].rfind('\n').map_or(at, |length| at + length + 1) }
}

/// The end of the line that contains an offset.
fn line_end(log: &str, at: usize) -> usize {
    log[at..].find('\n').map_or(log.len(), |length| at + length + 1)
}

/// Escapes literal braces, as the regex engine requires. ShiViz and browsers treat `{` as a literal unless a repetition
/// count follows.
fn escape_literal_braces(expression: &str) -> String {
    let mut parts = expression.split('{');
    let mut escaped = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let slashes = escaped.len() - escaped.trim_end_matches('\\').len();
        let is_letter = slashes.is_multiple_of(2) && !is_count(part);
        escaped.push_str(if is_letter { "\\{" } else { "{" });
        escaped.push_str(part);
    }
    escaped
}

/// Whether the text starts with a repetition count such as `2}`, `2,}` or `2,3}`.
fn is_count(text: &str) -> bool {
    let count = text.split_once('}').map_or("", |(count, _)| count);
    count.starts_with(|first: char| first.is_ascii_digit())
        && count.bytes().all(|byte| byte.is_ascii_digit() || byte == b',')
}

#[cfg(test)]
mod tests {
    use super::super::import::EXPRESSION;
    use super::*;

    /// Parses a log. Returns the events formatted as `line host`, the numbers of the skipped lines, and the number of
    /// slices that parsing took.
    fn read(expression: &str, log: &str) -> (Vec<String>, Vec<u32>, usize) {
        let mut reading = Reading::new(expression).unwrap();
        let mut slices = 1;
        while reading.go_on(log) {
            slices += 1;
        }
        let (captured, left_out) = reading.finish(log, 0);
        (captured.iter().map(|one| format!("{} {}", one.line, one.host)).collect(), left_out, slices)
    }

    #[test]
    fn expressions_are_written_as_for_shiviz() {
        for (written, expected) in [
            (r"(?<host>\S*) (?<clock>{.*})", r"(?<host>\S*) (?<clock>\{.*})"),
            (r"\d{2}/\d{1,3} a{2,} {x} \{ \\{ {{", r"\d{2}/\d{1,3} a{2,} \{x} \{ \\\{ \{\{"),
        ] {
            assert_eq!(escape_literal_braces(written), expected);
        }
        assert!(Reading::new("(?<event>.*").is_err());
        assert!(Reading::new(r"(\w{1000}){1000}").is_err(), "larger than any text that it is for");
    }

    #[test]
    fn matches_have_their_lines_and_what_is_between_them_is_left_out() {
        let log = "boots\n\nasks\na {\"a\":1}\npanic!\n  at x\nlooks\nb {\"b\":1}\nend";
        let (events, left_out, _) = read(EXPRESSION, log);
        assert_eq!((events, left_out), (vec!["3 a".to_owned(), "7 b".to_owned()], vec![1, 5, 6, 9]));
        let (events, left_out, _) = read(r"(?<event>e) (?<host>\w) (?<clock>c);", "e a c;e b c; \ne c c;\nx");
        assert_eq!((events.len(), left_out), (3, vec![3]), "two on a line");
        assert_eq!(read("(?<event>)(?<host>)(?<clock>)", "äb").0.len(), 2);
    }

    #[test]
    #[cfg_attr(not(slow_tests), ignore = "slow")]
    fn an_event_is_found_whole_wherever_a_look_ahead_ends() {
        let event = format!("{}\na {{\"a\":1}}\n", "works ".repeat(100));
        for before in (0..2 * AHEAD).step_by(397) {
            let log = format!("{}{event}{}", "x\n".repeat(before / 2), "y\n".repeat(AHEAD));
            let mut reading = Reading::new(EXPRESSION).unwrap();
            while reading.go_on(&log) {}
            let (captured, left_out) = reading.finish(&log, 0);
            assert_eq!((captured.len(), left_out.len()), (1, before / 2 + AHEAD), "{before} bytes before it");
            assert_eq!(captured[0].event.len(), 600);
        }
    }

    #[test]
    #[cfg_attr(not(slow_tests), ignore = "slow")]
    fn the_number_of_slices_is_bounded_by_the_text_length() {
        let event = "passes on\na {\"a\":1}\n";
        let letters = "a".repeat(1 << 20);
        for (expression, log) in [
            (r"(?<event>(a+)+)(?<host>b)(?<clock>c)", letters.clone()),
            (r"(?<event>(a+)+)(?<host>b)(?<clock>c)", format!("{}\n", "a".repeat(50)).repeat(20_000)),
            (EXPRESSION, letters.clone() + "\n" + event),
            (EXPRESSION, "x\n".repeat(500_000) + event),
            (r"(?<event>(.*\n)*)(?<host>x)(?<clock>y)", "z\n".repeat(500_000)),
        ] {
            let (events, left_out, slices) = read(expression, &log);
            assert!(
                slices <= 2 * log.len() / SLICE + 2,
                "{expression}: {slices} slices of {} bytes",
                log.len()
            );
            assert_eq!(events.len(), usize::from(log.ends_with(event)), "{expression}");
            assert!(!left_out.is_empty());
        }
        assert_eq!(read(EXPRESSION, &event.repeat(100_000)).0.len(), EVENTS_MAX + 1, "nobody draws more");
    }
}
