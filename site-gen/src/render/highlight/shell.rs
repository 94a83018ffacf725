//! A lexer for POSIX shell and Bash. It accepts any text and takes linear time.

use super::scanner::{
    COMMENT, CONSTANT, Class, FUNCTION, KEYWORD, NUMBER, OPERATOR, PLAIN, PUNCTUATION, STRING, Scanner,
    VARIABLE, is_blank,
};

/// The maximum nesting depth of expansions. Deeper expansions are left as text, which bounds the recursion.
const MAX_DEPTH: usize = 24;

/// The redirection operators. Longer operators come before their prefixes.
const REDIRECTIONS: [&str; 10] = ["<<<", "&>>", "&>", ">>", ">&", ">|", "<&", "<>", "<", ">"];

pub(super) fn lex(scanner: Scanner<'_>) {
    Lexer { scanner, here_documents: Vec::new(), depth: 0, in_backticks: false }.commands(false);
}

/// The expected role of the next word.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Expect {
    Command,
    Argument,
    /// An argument of a declaration command such as `export` or `local`.
    Declaration,
    FunctionName,
    LoopVariable,
    /// The `in` of a `for` loop.
    LoopIn,
    /// The words from `case` to `in`.
    CaseSubject,
    CasePattern,
    /// A word inside `[ ]` or `[[ ]]`.
    Condition,
    ArrayElement,
}

/// A here-document whose body starts on the next line.
struct HereDocument {
    delimiter: String,
    /// Whether the delimiter is quoted, which disables expansions in the body.
    is_quoted: bool,
    /// Whether the operator is `<<-`, which allows tabs before the closing delimiter.
    strips_tabs: bool,
}

struct Lexer<'a> {
    scanner: Scanner<'a>,
    here_documents: Vec<HereDocument>,
    /// The number of expansions around the cursor.
    depth: usize,
    in_backticks: bool,
}

impl Lexer<'_> {
    /// Reads commands up to the end, a closing backtick or, if `in_substitution`, an unmatched `)`.
    fn commands(&mut self, in_substitution: bool) {
        let mut expect = Expect::Command;
        let mut parentheses = 0_usize;
        let mut follows_blank = true;

        while let Some(byte) = self.scanner.peek(0) {
            // In a pattern such as `@(a|b)#c`, a `#` after a bracket is an ordinary character.
            let may_start_comment =
                follows_blank || !matches!(expect, Expect::Condition | Expect::CasePattern);
            follows_blank = is_blank(byte) || byte == b'\n' || byte == b';';

            match byte {
                b' ' | b'\t' => self.scanner.take_while(is_blank, PLAIN),
                b'\n' => expect = self.line_break(expect),
                b'\\' if self.scanner.eat("\\\n", OPERATOR) => {}
                // A leading `$ ` is the prompt in a terminal transcript.
                b'$' if expect == Expect::Command && self.scanner.eat("$ ", PUNCTUATION) => {}
                b'`' if self.in_backticks => return,
                b'#' if may_start_comment => {
                    let end = if self.in_backticks { b'`' } else { b'\n' };
                    self.scanner.take_while(|byte| byte != b'\n' && byte != end, COMMENT);
                }
                b'(' if matches!(expect, Expect::Command | Expect::LoopVariable)
                    && self.scanner.peek(1) == Some(b'(') =>
                {
                    self.arithmetic();
                    expect = Expect::Command;
                }
                b'(' => {
                    self.scanner.take(1, PUNCTUATION);
                    parentheses += usize::from(expect != Expect::CasePattern);
                    if !matches!(expect, Expect::CasePattern | Expect::Condition | Expect::ArrayElement) {
                        expect = Expect::Command;
                    }
                }
                b')' if expect == Expect::CasePattern => {
                    self.scanner.take(1, KEYWORD);
                    expect = Expect::Command;
                }
                b')' if in_substitution && parentheses == 0 => return,
                b')' => {
                    self.scanner.take(1, PUNCTUATION);
                    parentheses = parentheses.saturating_sub(1);
                    if expect != Expect::Condition {
                        expect = Expect::Argument;
                    }
                }
                b'<' | b'>' => self.redirection(),
                b'&' if self.scanner.peek(1) == Some(b'>') => self.redirection(),
                b';' | b'&' | b'|' => expect = self.separator(expect),
                _ => expect = self.word(expect),
            }
        }
    }

    fn line_break(&mut self, expect: Expect) -> Expect {
        self.scanner.take(1, PLAIN);
        for document in std::mem::take(&mut self.here_documents) {
            self.here_document_body(&document);
        }
        match expect {
            Expect::CasePattern | Expect::ArrayElement => expect,
            _ => Expect::Command,
        }
    }

    fn separator(&mut self, expect: Expect) -> Expect {
        if [";;&", ";;", ";&"].iter().any(|end| self.scanner.eat(end, PUNCTUATION)) {
            return Expect::CasePattern;
        }
        match (self.scanner.take_text(1, OPERATOR), expect) {
            ("|", Expect::CasePattern) | ("|" | "&", Expect::Condition) => expect,
            _ => Expect::Command,
        }
    }

    fn redirection(&mut self) {
        if self.scanner.rest().starts_with("<<") && self.scanner.peek(2) != Some(b'<') {
            return self.here_document_start();
        }
        let operator = REDIRECTIONS.iter().find(|operator| self.scanner.rest().starts_with(**operator));
        if self.scanner.take_text(operator.map_or(1, |operator| operator.len()), OPERATOR).ends_with('&') {
            self.scanner.take_while(|byte| byte.is_ascii_digit(), NUMBER);
        }
        // Read the redirection's target here, so that it isn't highlighted as a command. Leave an option unread,
        // because the `>` may only end a placeholder, as in `<pod> --all`.
        self.scanner.take_while(is_blank, PLAIN);
        if !matches!(self.scanner.peek(0), Some(b'#' | b'-')) {
            self.word_parts(PLAIN);
        }
    }

    fn here_document_start(&mut self) {
        self.scanner.take(2, OPERATOR);
        let strips_tabs = self.scanner.eat("-", OPERATOR);
        self.scanner.take_while(is_blank, PLAIN);
        let length = match self.scanner.peek(0) {
            Some(quote @ (b'\'' | b'"')) => {
                let end = self.scanner.span(1, |byte| byte != quote && byte != b'\n');
                end + usize::from(self.scanner.peek(end) == Some(quote))
            }
            _ => self.scanner.span(0, |byte| !ends_word(byte) && byte != b'`'),
        };
        let word = self.scanner.take_text(length, KEYWORD);
        if !word.is_empty() {
            let delimiter = word.replace(['\'', '"', '\\'], "");
            let is_quoted = delimiter != word;
            self.here_documents.push(HereDocument { delimiter, is_quoted, strips_tabs });
        }
    }

    fn here_document_body(&mut self, document: &HereDocument) {
        let is_body = |line: &&str| {
            let line = if document.strips_tabs { line.trim_start_matches('\t') } else { line };
            line.trim_end_matches('\n') != document.delimiter
        };
        let length = self.scanner.rest().split_inclusive('\n').take_while(is_body).map(str::len).sum();
        if document.is_quoted {
            self.scanner.take(length, STRING);
        } else {
            // Use a separate lexer, so that an unclosed expansion can't run past the delimiter.
            let scanner = self.scanner.split_off(length);
            Lexer { scanner, here_documents: Vec::new(), depth: self.depth, in_backticks: false }
                .interpolated(None);
        }
        self.scanner.take(self.scanner.line().len(), KEYWORD);
        self.scanner.eat("\n", PLAIN);
    }

    /// Reads one word, and returns the expected role of the next word.
    fn word(&mut self, expect: Expect) -> Expect {
        // Stop the lookahead at quotes and expansions, so that nested words are not scanned repeatedly.
        let length = self.scanner.span(0, |byte| !ends_word(byte) && !is_special(byte));
        let is_whole = self.scanner.peek(length).is_none_or(|byte| ends_word(byte) || byte == b'`');
        let literal = if is_whole { &self.scanner.rest()[..length] } else { "" };

        if let Some((class, next)) = reserved(literal, expect) {
            self.scanner.take(length, class);
            if literal == "=~" {
                self.regular_expression();
            }
            return next;
        }

        let is_file_descriptor = is_number(literal) && matches!(self.scanner.peek(length), Some(b'<' | b'>'));
        if is_file_descriptor {
            self.scanner.take(length, NUMBER);
            return expect;
        }
        if matches!(expect, Expect::Command | Expect::Declaration) && self.assignment() {
            return if self.scanner.peek(0) == Some(b'(') { Expect::ArrayElement } else { expect };
        }

        match expect {
            Expect::Command | Expect::FunctionName if !self.scanner.rest().starts_with('-') => {
                self.word_parts(FUNCTION);
                self.scanner.take_while(is_blank, PLAIN);
                let is_definition = self.scanner.eat("()", PUNCTUATION) || expect == Expect::FunctionName;
                if is_definition { Expect::Command } else { Expect::Argument }
            }
            Expect::LoopVariable => {
                self.word_parts(VARIABLE);
                Expect::LoopIn
            }
            Expect::CaseSubject | Expect::CasePattern | Expect::ArrayElement => {
                self.word_parts(PLAIN);
                expect
            }
            Expect::Declaration | Expect::Condition => {
                self.argument(if expect == Expect::Declaration { VARIABLE } else { PLAIN });
                expect
            }
            _ => {
                self.argument(PLAIN);
                Expect::Argument
            }
        }
    }

    /// Reads the operand of `=~`. It ends at a space outside parentheses, and has no comments or redirections.
    fn regular_expression(&mut self) {
        self.scanner.take_while(is_blank, PLAIN);
        let mut open = 0_usize;
        loop {
            self.word_parts(PLAIN);
            match self.scanner.peek(0) {
                None | Some(b'\n' | b'`') => return,
                Some(b' ' | b'\t' | b')' | b'&' | b';') if open == 0 => return,
                Some(byte @ (b'(' | b')')) => {
                    open = if byte == b'(' { open + 1 } else { open - 1 };
                    self.scanner.take(1, PUNCTUATION);
                }
                Some(byte) => self.scanner.take(1, if byte == b'|' { OPERATOR } else { PLAIN }),
            }
        }
    }

    /// Reads `NAME=value`, `NAME+=value` or `NAME[index]=value`, if one comes next.
    fn assignment(&mut self) -> bool {
        let name = self.scanner.span(0, is_name);
        let end = match self.scanner.peek(name) {
            Some(b'[') => {
                self.scanner.span(name, |byte| !matches!(byte, b']' | b'`') && !ends_word(byte)) + 1
            }
            _ => name,
        };
        let operator = match (self.scanner.peek(end), self.scanner.peek(end + 1)) {
            (Some(b'='), _) if name > 0 => 1,
            (Some(b'+'), Some(b'=')) if name > 0 => 2,
            _ => return false,
        };
        self.scanner.take(end, VARIABLE);
        self.scanner.take(operator, OPERATOR);
        self.word_parts(STRING);
        true
    }

    /// Reads an option such as `--name=value`, or any other argument, which is highlighted with `class`.
    fn argument(&mut self, class: Class) {
        let dashes = self.scanner.span(0, |byte| byte == b'-');
        if !matches!(dashes, 1 | 2) || !self.scanner.peek(dashes).is_some_and(is_name) {
            return self.word_parts(class);
        }
        self.scanner.take(dashes, PUNCTUATION);
        self.scanner.take_while(|byte| byte != b'=' && !ends_word(byte) && !is_special(byte), VARIABLE);
        self.scanner.eat("=", OPERATOR);
        self.word_parts(PLAIN);
    }

    /// Reads the rest of a word, highlighting its unquoted text with `class`.
    fn word_parts(&mut self, class: Class) {
        loop {
            self.scanner.take_while(|byte| !ends_word(byte) && !is_special(byte), class);
            match self.scanner.peek(0) {
                Some(b'`') if self.in_backticks => return,
                Some(byte) if is_special(byte) => self.special(class),
                _ => return,
            }
        }
    }

    /// Reads the quotation, escape or expansion at the cursor, outside double quotes.
    fn special(&mut self, class: Class) {
        match (self.scanner.peek(0), self.scanner.peek(1)) {
            (Some(b'\''), _) => self.scanner.take(self.scanner.span(1, |byte| byte != b'\'') + 1, STRING),
            (Some(b'"'), _) => {
                self.scanner.take(1, STRING);
                self.interpolated(Some(b'"'));
            }
            (Some(b'$'), Some(b'\'')) => self.ansi_c_string(),
            (Some(b'\\'), Some(b'\n')) => self.scanner.take(2, OPERATOR),
            (Some(b'\\'), _) => self.scanner.take(2, CONSTANT),
            _ => self.expansion(class),
        }
    }

    /// Reads `$'…'`, in which a backslash can escape the quote.
    fn ansi_c_string(&mut self) {
        self.scanner.take(2, STRING);
        loop {
            self.scanner.take_while(|byte| byte != b'\'' && byte != b'\\', STRING);
            if self.scanner.peek(0) != Some(b'\\') {
                return self.scanner.take(1, STRING);
            }
            self.scanner.take(2, CONSTANT);
        }
    }

    /// Reads a string with expansions, through its closing quote or to the end.
    fn interpolated(&mut self, quote: Option<u8>) {
        loop {
            self.scanner
                .take_while(|byte| !matches!(byte, b'$' | b'`' | b'\\') && Some(byte) != quote, STRING);
            match (self.scanner.peek(0), self.scanner.peek(1)) {
                (Some(b'\\'), Some(b'$' | b'`' | b'\\' | b'"')) => self.scanner.take(2, CONSTANT),
                (Some(b'\\'), _) => self.scanner.take(1, STRING),
                (Some(b'`'), _) if self.in_backticks => return,
                (Some(b'$' | b'`'), _) => self.expansion(STRING),
                _ => return self.scanner.take(1, STRING),
            }
        }
    }

    /// Reads an expansion that starts with `$` or a backtick. A literal `$` is highlighted with `class`.
    fn expansion(&mut self, class: Class) {
        self.depth += 1;
        match self.scanner.rest().as_bytes() {
            _ if self.depth > MAX_DEPTH => self.scanner.take(1, class),
            [b'`', ..] => {
                self.scanner.take(1, PUNCTUATION);
                let outer = std::mem::replace(&mut self.in_backticks, true);
                self.commands(false);
                self.in_backticks = outer;
                self.scanner.eat("`", PUNCTUATION);
            }
            [_, b'(', b'(', ..] => {
                self.scanner.take(1, VARIABLE);
                self.arithmetic();
            }
            [_, b'(', ..] => {
                self.scanner.take(1, VARIABLE);
                self.scanner.take(1, PUNCTUATION);
                self.commands(true);
                self.scanner.eat(")", PUNCTUATION);
            }
            [_, b'{', ..] => self.parameter(class),
            [_, b'0'..=b'9' | b'@' | b'*' | b'#' | b'?' | b'$' | b'!' | b'-', ..] => {
                self.scanner.take(2, VARIABLE);
            }
            [_, first, ..] if is_name(*first) => self.scanner.take(self.scanner.span(1, is_name), VARIABLE),
            _ => self.scanner.take(1, class),
        }
        self.depth -= 1;
    }

    /// Reads `${NAME}`, with an optional index, operator and operand. The operand is highlighted with `class`.
    fn parameter(&mut self, class: Class) {
        self.scanner.take(2, VARIABLE);
        self.scanner.take_while(|byte| is_name(byte) || b"#![]@*".contains(&byte), VARIABLE);
        self.scanner.take_while(|byte| b":-=+?%/^,".contains(&byte), OPERATOR);
        loop {
            self.scanner.take_while(|byte| byte != b'}' && byte != b'\n' && !is_special(byte), class);
            match self.scanner.peek(0) {
                // In `"${name:-it's}"`, the apostrophe doesn't start a quoted string.
                Some(b'\'') if class == STRING => self.scanner.take(1, STRING),
                Some(byte) if is_special(byte) => self.special(class),
                Some(b'}') => return self.scanner.take(1, VARIABLE),
                _ => return,
            }
        }
    }

    /// Reads `((…))`, in which `<<` is a shift and `#` doesn't start a comment.
    fn arithmetic(&mut self) {
        let mut open = 0_usize;
        while let Some(byte) = self.scanner.peek(0) {
            match byte {
                b'(' | b')' => {
                    self.scanner.take(1, PUNCTUATION);
                    open = if byte == b'(' { open + 1 } else { open.saturating_sub(1) };
                    if open == 0 {
                        return;
                    }
                }
                b'0'..=b'9' => self.scanner.take_while(|byte| is_name(byte) || byte == b'#', NUMBER),
                _ if is_special(byte) => self.special(PLAIN),
                _ if is_name(byte) => self.scanner.take_while(is_name, PLAIN),
                _ => self.scanner.take(1, OPERATOR),
            }
        }
    }
}

/// Returns the class of `word` and the expected role of the next word, or `None` if `word` is not reserved in this
/// position.
fn reserved(word: &str, expect: Expect) -> Option<(Class, Expect)> {
    Some(match (expect, word) {
        (Expect::Command, "if" | "then" | "elif" | "else" | "while" | "until" | "do" | "coproc")
        | (Expect::LoopIn, "do") => (KEYWORD, Expect::Command),
        (Expect::Command, "fi" | "done" | "esac" | "break" | "continue" | "return")
        | (Expect::LoopIn, "in")
        | (Expect::CasePattern, "esac") => (KEYWORD, Expect::Argument),
        (Expect::Command, "for" | "select") => (KEYWORD, Expect::LoopVariable),
        (Expect::Command, "case") => (KEYWORD, Expect::CaseSubject),
        (Expect::CaseSubject, "in") => (KEYWORD, Expect::CasePattern),
        (Expect::Command, "function") => (KEYWORD, Expect::FunctionName),
        (Expect::Command, "export" | "local" | "declare" | "readonly" | "typeset") => {
            (KEYWORD, Expect::Declaration)
        }
        (Expect::Command, "alias") => (FUNCTION, Expect::Declaration),
        (Expect::Command, "{") => (PUNCTUATION, Expect::Command),
        (Expect::Command, "}") => (PUNCTUATION, Expect::Argument),
        (Expect::Command, "!") | (Expect::Condition, "!" | "=" | "==" | "!=" | "=~") => (OPERATOR, expect),
        (Expect::Command, "[" | "[[") => (FUNCTION, Expect::Condition),
        (Expect::Condition, "]" | "]]") => (FUNCTION, Expect::Argument),
        _ => return None,
    })
}

fn ends_word(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\n' | b';' | b'&' | b'|' | b'<' | b'>' | b'(' | b')')
}

/// Whether a byte starts a quotation, an escape or an expansion.
fn is_special(byte: u8) -> bool {
    matches!(byte, b'\'' | b'"' | b'\\' | b'$' | b'`')
}

fn is_name(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_'
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}
