//! Lays out a component's output and body so that the Markdown parser reads both as intended.

use super::output::{BODY, INCLUDE};
use super::traced::Traced;
use crate::markdown::html::{self, Token};

/// Makes the rest of its line an HTML block, whatever it starts with and whatever precedes the line.
const HTML_BLOCK: &str = "<!-- -->";

/// A component's output for one call.
pub(super) struct Output {
    /// The escaped output of the template, with placeholders for the body.
    pub(super) text: String,
    pub(super) is_markdown: bool,
    /// The body, with its own calls expanded.
    pub(super) body: Traced,
    /// The offset of the call in the source file.
    pub(super) source: usize,
}

impl Output {
    /// Appends the output to `page`. `following` is the source after the call. Returns the number of bytes of
    /// `following` to skip.
    pub(super) fn write(&self, page: &mut Traced, following: &str) -> usize {
        let (prefix, content) = page.line();
        // A table row or a heading can't continue on another line.
        if content.starts_with(['|', '#']) || !self.is_block() {
            page.append_indented(&self.inline());
            return 0;
        }
        let starts_item = content.is_empty() && prefix.contains(|c: char| !c.is_whitespace() && c != '>');
        let blank_lines = usize::from(self.is_markdown);
        let before = if starts_item { 0 } else { blank_lines + usize::from(!content.is_empty()) };
        (0..before).for_each(|_| page.break_line(self.source));
        let mut block = if self.is_markdown { self.markdown_block() } else { self.html_block() };
        let rest = following.trim_start_matches([' ', '\t', '\r']);
        let continues = !rest.is_empty() && !rest.starts_with('\n');
        block.generate(&"\n".repeat(blank_lines + usize::from(continues)), self.source);
        page.append_indented(&block);
        following.len() - rest.len()
    }

    fn is_block(&self) -> bool {
        let has_blocks = self.text.contains(BODY) && !is_paragraph(&self.body.text);
        let is_block =
            |(token, _): &(Token<'_>, _)| matches!(token, Token::Open(tag) if !is_inline_element(&tag.name));
        has_blocks
            || self.text.contains(INCLUDE)
            || self.is_markdown && self.text.trim().contains('\n')
            || !self.is_markdown && html::tokens(&self.text).iter().any(is_block)
    }

    fn inline(&self) -> Traced {
        self.with_body(&on_one_line(&self.text.replace(INCLUDE, "")))
    }

    fn markdown_block(&self) -> Traced {
        self.with_body(self.text.replace(INCLUDE, "").trim())
    }

    fn with_body(&self, text: &str) -> Traced {
        let mut traced = Traced::default();
        for (number, part) in text.split(BODY).enumerate() {
            if number > 0 {
                traced.append_indented(&self.body);
            }
            traced.generate(part, self.source);
        }
        traced
    }

    /// Writes the HTML on lines of its own, and the body and included files as Markdown blocks between them.
    fn html_block(&self) -> Traced {
        let mut traced = Traced::default();
        let text = if is_paragraph(&self.body.text) { self.with_inline_body() } else { self.text.clone() };
        // Every second part is an include directive.
        for (number, part) in text.split(INCLUDE).enumerate() {
            if number % 2 == 1 {
                traced.generate(&format!("\n\n{part}\n\n"), self.source);
                continue;
            }
            for (number, markup) in part.split(BODY).enumerate() {
                if number > 0 {
                    traced.generate("\n\n", self.source);
                    traced.append_indented(&self.body);
                    traced.generate("\n\n", self.source);
                }
                let line = on_one_line(markup);
                let start = if line.is_empty() || line.contains('\n') { "" } else { HTML_BLOCK };
                traced.generate(&format!("{start}{line}"), self.source);
            }
        }
        traced
    }

    /// Inserts the body directly into the elements that can't contain a paragraph, such as a heading.
    fn with_inline_body(&self) -> String {
        let (mut text, mut open) = (String::new(), Vec::new());
        for (token, range) in html::tokens(&self.text) {
            let written = &self.text[range];
            match (token, open.last_mut()) {
                (Token::Open(tag), _) if !html::is_void(&tag.name) && !written.ends_with("/>") => {
                    open.push((holds_only_text(&tag.name), Some(text.len() + written.len() - 1)));
                }
                (Token::Close(_), _) => drop(open.pop()),
                (Token::Text(_), Some((true, tag_end))) if written.contains(BODY) => {
                    if let Some(end) = tag_end.take() {
                        text.insert_str(end, " markdown");
                    }
                    text.push_str(&written.replace(BODY, &self.body.text));
                    continue;
                }
                _ => {}
            }
            text.push_str(written);
        }
        text
    }
}

/// Whether Markdown is a single paragraph, or empty.
fn is_paragraph(markdown: &str) -> bool {
    let starts_block = |line: &str| {
        let (prefix, content) = super::traced::last_line(line);
        !prefix.trim().is_empty()
            || content.trim().is_empty()
            || ["#", "```", "~~~", "|", ":::", "!!!", HTML_BLOCK]
                .iter()
                .any(|start| content.starts_with(start))
    };
    !markdown.lines().any(starts_block)
}

fn is_inline_element(name: &str) -> bool {
    html::is_phrasing(name) || matches!(name, "button" | "source" | "svg" | "path" | "use")
}

fn holds_only_text(name: &str) -> bool {
    name != "a" && html::is_phrasing(name)
        || html::is_heading(name)
        || matches!(name, "caption" | "dt" | "legend" | "p" | "summary")
}

/// Joins the lines of a template, so that its indentation and blank lines mean nothing to Markdown. Line breaks in
/// preformatted text and scripts are kept.
fn on_one_line(text: &str) -> String {
    let mut joined = String::new();
    for line in text.trim().lines() {
        let is_inside = |name: &str| joined.rfind(&format!("<{name}")) > joined.rfind(&format!("</{name}"));
        let (separator, line) = match line.trim() {
            _ if is_inside("pre") => ("&#10;", line),
            "" => continue,
            line if joined.is_empty() => ("", line),
            line => (if is_inside("script") { "\n" } else { " " }, line),
        };
        joined.extend([separator, line]);
    }
    joined
}
