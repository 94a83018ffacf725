//! What only the author's own tool understands: as it is meant where that can be shown, and told where it can't.

use std::ops::Range;

use super::Problem;
use super::html::{self, Tag, Token};
use super::include::{fenced, import};
use super::prepare::{Prepared, code_spans};
use super::shortcode::{self, Shortcode};
use super::values::Filled;
use crate::pictures::named_in;

/// Stands in an address for a part that only another tool knows. It can't be seen, should the address turn out to be text.
pub(super) const GAP: char = '\u{2063}';

/// A range of a text and what stands there instead.
pub(super) type Change = (Range<usize>, String);

/// What changes in a line of the source, counted from its start. A component may go on behind the line.
pub(super) fn changes(
    page: &Prepared<'_>,
    line: Range<usize>,
    is_first: bool,
) -> (Vec<Change>, Vec<Problem>) {
    let mut found =
        Found { text: &page.source[line.start..], page, is_first, changes: Vec::new(), problems: Vec::new() };
    // Hugo's classes for the table above would be one more row of it.
    let content = page.source[line.clone()].trim_end();
    if content.starts_with("{.")
        && content.ends_with('}')
        && page.source[..line.start].trim_end().ends_with('|')
    {
        return (vec![(0..content.len(), String::new())], Vec::new());
    }
    found.line(&page.source[line.clone()], prose(page, line, is_first), page.is_mdx);
    (found.changes, found.problems)
}

/// A line of MDX without the ends of spans of code that it shares with the line before, or with the next.
fn prose(page: &Prepared<'_>, line: Range<usize>, is_first: bool) -> Range<usize> {
    let text = &page.source[line.clone()];
    let is_odd =
        |line: &str| memchr::memchr_iter(b'`', line.as_bytes()).count() % 2 == 1 && !line.contains("``");
    if !page.is_mdx || !text.contains('`') || !text.contains('{') || text.contains("{`") {
        return 0..text.len();
    }
    let is_begun = !is_first && page.source[..line.start].lines().next_back().is_some_and(is_odd);
    let from = text.find('`').filter(|_| is_begun).map_or(0, |end| end + 1);
    let goes_on = is_odd(&text[from..]) && page.source[line.end..].lines().next().is_some_and(is_odd);
    from..text.rfind('`').filter(|_| goes_on).unwrap_or(text.len())
}

/// Lines that ask for a list of the page's headings, which every page has beside it.
const CONTENTS: [&str; 4] = ["[toc]", "[[toc]]", "[[_toc_]]", "{{< toc >}}"];

/// Whether a line asks for a list of the pages in its folder, as Docusaurus and themes of Hugo let it.
pub(super) fn asks_for_pages(line: &str) -> bool {
    let line = line.trim();
    let is_cards = line.starts_with("<DocCardList") && line.ends_with("/>") && !line.contains('[');
    let names = ["children", "section", "section-index", "toc-tree"];
    is_cards
        || Shortcode::at(line)
            .is_some_and(|shortcode| shortcode.written == line && names.contains(&shortcode.name))
}

struct Found<'a> {
    text: &'a str,
    page: &'a Prepared<'a>,
    /// Whether the line begins a paragraph.
    is_first: bool,
    changes: Vec<Change>,
    problems: Vec<Problem>,
}

impl<'a> Found<'a> {
    fn line(&mut self, line: &str, prose: Range<usize>, is_mdx: bool) {
        let content = line.trim();
        if CONTENTS.iter().any(|contents| content.eq_ignore_ascii_case(contents)) {
            return self.change(0..line.trim_end().len(), String::new());
        }
        if self.page.lists_pages && asks_for_pages(content) {
            return self.change(0..line.trim_end().len(), String::new());
        }
        // What a browser's tab says, to mdBook, and where a column ends, to themes of Hugo.
        if content == "<--->" || content.starts_with("{{#title ") {
            return self.change(0..line.trim_end().len(), String::new());
        }
        if content.starts_with("--8<-- [") {
            return self.change(0..line.len(), String::new());
        }
        if content.starts_with("--8<--")
            || content.starts_with("<<< ")
            || content.starts_with("{{#") && content.ends_with("}}")
        {
            let name = content.split(' ').next().unwrap_or_default();
            return self.unsupported(0..line.trim_end().len(), name, "paste what it should bring in");
        }
        let is_program = match self.page.is_loose {
            true => line.starts_with("export const ") || import(line).is_some(),
            false => line.starts_with("import ") || line.starts_with("export "),
        };
        if is_mdx && self.is_first && is_program {
            return self.change(0..program(self.text), String::new());
        }
        if is_mdx && import(line).is_some() && content.trim_end_matches(';').ends_with(['"', '\'']) {
            return self.change(0..line.trim_end().len(), String::new());
        }
        // An id between the signs that some of VitePress's authors choose.
        if let Some((before, id)) =
            line.trim_end().strip_suffix("}%").and_then(|line| line.rsplit_once("%{#"))
            && content.starts_with('#')
        {
            return self.change(before.trim_end().len()..line.trim_end().len(), format!(" {{#{id}}}"));
        }
        // MDX wants a backslash before the braces of an id, and formatters put some into it.
        if let Some((before, id)) = line.trim_end().strip_suffix('}').and_then(|line| line.rsplit_once("{#"))
            && content.starts_with('#')
            && (before.ends_with('\\') && is_mdx || id.contains('\\'))
        {
            let start = before.trim_end_matches('\\').len();
            return self.change(start..line.trim_end().len(), format!("{{#{}}}", id.replace('\\', "")));
        }
        // MkDocs' name for a heading in the contents. HTML in it would keep the braces from being read.
        if let Some(start) =
            line.find("data-toc-label=").filter(|_| content.starts_with('#') && content.ends_with('}'))
        {
            return self.change(start..line.trim_end().len() - 1, String::new());
        }
        if holds_blocks(content) {
            return self.change(line.len()..line.len(), "\n".to_owned());
        }
        let signs: &[char] = if is_mdx { &['{', '\\', '$', '<'] } else { &['{', '\\', '$'] };
        if !line.contains(signs) {
            return;
        }
        let (line, from) = (&line[..prose.end], prose.start);
        let spans: Vec<_> =
            code_spans(&line[from..]).into_iter().map(|span| from + span.start..from + span.end).collect();
        let mut at = from;
        while let Some(start) = line.get(at..).and_then(|rest| rest.find(signs)).map(|found| at + found) {
            let next_span = spans.get(spans.partition_point(|span| span.end <= start));
            at = match next_span.filter(|span| span.contains(&start)) {
                Some(span) => {
                    for (at, Filled { length, text, .. }) in self.page.filled_in(&line[span.clone()]) {
                        self.change(span.start + at..span.start + at + length, text);
                    }
                    span.end
                }
                None => self.sign(start, is_mdx).unwrap_or(start + 1),
            };
        }
    }

    /// What begins at a `{`, a `<`, a `$` or a backslash; its end, where it was understood.
    fn sign(&mut self, start: usize, is_mdx: bool) -> Option<usize> {
        let rest = &self.text[start..];
        if self.text[..start].ends_with('\\') {
            return None;
        }
        if rest.starts_with('\\') {
            let bare = (start == 0 && self.is_first).then(|| self.page.dialect.environment(rest)).flatten();
            let (length, formula) =
                bare.or_else(|| self.page.dialect.brackets?.formula(&self.text[..start], rest))?;
            self.change(start..start + length, formula);
            return Some(start + length);
        }
        if rest.starts_with('$') {
            let (length, formula) = self.page.dialect.formula(&self.text[..start], rest)?;
            if formula != rest[..length] {
                self.change(start..start + length, formula);
            }
            return Some(start + length);
        }
        if let Some(Filled { length, text, is_markup }) = self.page.filled(rest) {
            self.change(start..start + length, if is_markup { text } else { literal(&text) });
            return Some(start + length);
        }
        if let Some(shortcode) = Shortcode::at(rest) {
            let whole = self.comment(start, &shortcode);
            if let Some((length, meant)) = whole.or_else(|| shortcode.pair(rest)) {
                self.change(start..start + length, meant);
                return Some(start + length);
            }
            self.shortcode(start, &shortcode);
            return Some(start + shortcode.written.len());
        }
        if let Some(length) = raw_edge(rest) {
            self.change(start..start + length, String::new());
            return Some(start + length);
        }
        let is_brace = self.page.is_loose && rest.starts_with('{') && !rest.starts_with("{/*");
        if !is_mdx || is_brace || rest.starts_with("{#") {
            return None;
        }
        if rest.starts_with("{/*") {
            let end = start + rest.find("*/}")? + 3;
            // Docusaurus says ids of headings so.
            let said = rest[3..end - start - 3].trim();
            let id = if said.starts_with('#') { format!("{{{said}}}") } else { String::new() };
            self.change(start..end, id);
            return Some(end);
        }
        if rest.starts_with('{') {
            let end = start + braces(rest)?;
            let inside = self.text[start + 1..end - 1].trim();
            // Lines of their own in a template are code for the component around them.
            let template =
                inside.trim_end_matches(".trim()").strip_prefix('`').and_then(|rest| rest.strip_suffix('`'));
            if let Some(code) = template.filter(|code| start == 0 && code.contains('\n')) {
                let code = code.replace("\\n\n", "\n").replace("\\`", "`");
                self.change(
                    start..end,
                    fenced("", &format!("{}\n", code.trim_start_matches('\n').trim_end())),
                );
                return Some(end);
            }
            let quoted = ['\'', '"', '`']
                .into_iter()
                .find_map(|quote| inside.strip_prefix(quote)?.strip_suffix(quote));
            match quoted.or(inside.is_empty().then_some("")) {
                Some(text) if !text.contains("${") => self.change(start..end, text.to_owned()),
                _ if let Some(value) = self.value(inside) => self.change(start..end, literal(&value)),
                _ => self.unsupported(start..end, "{…}", "write what it should say"),
            }
            return Some(end);
        }
        self.tag(start)
    }

    /// A tag of MDX: one with a capital is a component, and another may have expressions among its attributes.
    fn tag(&mut self, start: usize) -> Option<usize> {
        let rest = &self.text[start..];
        let is_component = |name: &str| name.starts_with(|first: char| first.is_ascii_uppercase());
        if let Some(name) = rest.strip_prefix("</") {
            let end = start + rest.find('>').filter(|_| is_component(name) && !self.page.is_loose)? + 1;
            self.change(start..end, String::new());
            return Some(end);
        }
        let end = start + component(rest)?;
        let tag = &self.text[start..end];
        if let Some((length, label, code)) = self.code(tag, &self.text[end..]) {
            let code = code.replace("\\`", "`");
            let code = code.trim_start_matches(['\r', '\n']).trim_end();
            let before = &self.text[..start];
            let shown = match before.len() < super::DEPTH_MAX && before.trim().is_empty() {
                true => {
                    fenced(&label, &format!("{code}\n")).trim_end().replace('\n', &format!("\n{before}"))
                        + "\n"
                }
                false => format!("<code>{}</code>", literal(code).replace('\n', " ")),
            };
            self.change(start..end + length, shown);
            return Some(end + length);
        }
        // On one line, or Markdown would find a quote in a `>` that begins one.
        let html = without_expressions(tag, self.page).replace(['\n', '\r'], " ");
        if let Some(rest) = html.strip_prefix("<Image ").filter(|rest| rest.contains("src=\"")) {
            self.change(start..end, format!("<img {rest}"));
            return Some(end);
        }
        // Such a page was as likely written for GitHub, where this is a placeholder or plain HTML.
        let is_bare = self.page.is_loose && !tag.contains([' ', '/', '\n']);
        if !is_component(&tag[1..]) || is_bare {
            if html != tag {
                self.change(start..end, html);
            }
            return Some(end);
        }
        let (html, member) = without_member(&html);
        let words = match html::tokens(&html).first() {
            Some((Token::Open(tag), _)) if !member.is_empty() => {
                self.member(start..end, tag, member);
                return Some(end);
            }
            Some((Token::Open(tag), _)) if let Some((length, link)) = link(tag, &self.text[end..]) => {
                self.change(start..end + length, link);
                return Some(end + length);
            }
            Some((Token::Open(parsed), _)) if let Some(picture) = picture(parsed, tag) => picture,
            Some((Token::Open(tag), _)) => {
                let is_empty = self.text[end..].trim_start().starts_with("</");
                let lost = lost(tag, is_empty, start..start + 1 + tag.name.len());
                // In a sentence, a reader should see that something is missing.
                let is_hole = lost.is_some()
                    && (self.text.starts_with(char::is_alphabetic)
                        || self.text[..start].ends_with(['(', '*', '_']));
                self.problems.extend(lost);
                Some(words(tag))
                    .filter(|words| !words.is_empty() || !is_hole)
                    .unwrap_or_else(|| "…".to_owned())
            }
            _ => {
                self.unsupported(start..end, tag, "write what it should show as Markdown");
                return Some(end);
            }
        };
        // One that begins its line is a paragraph.
        let is_block = self.text[..start].trim().is_empty() && !words.is_empty();
        self.change(start..end, words + if is_block { "\n" } else { "" });
        Some(end)
    }

    /// What a name in braces stands for: a text that the page exports, or a value of its front matter.
    fn value(&self, name: &str) -> Option<String> {
        const VALUE_MAX: usize = 1_024;
        match name.strip_prefix("frontmatter.").or_else(|| name.strip_prefix("frontMatter.")) {
            Some(key) => self.page.front_matter?.shown(key),
            None => self.constant(name).filter(|text| text.len() <= VALUE_MAX).map(str::to_owned),
        }
    }

    fn constant(&self, name: &str) -> Option<&'a str> {
        let source = self.page.source;
        let constants = self.page.constants.get_or_init(|| {
            let texts = source.split("export const ").skip(1).filter_map(|rest| {
                let (name, value) = rest.split_once('=')?;
                Some((
                    name.trim().to_owned(),
                    quoted(value.trim_start()).filter(|text| text.len() <= LONGEST)?.to_owned(),
                ))
            });
            texts.collect()
        });
        constants.get(name).map(String::as_str)
    }

    /// The code of ``<Code code={`…`} />`` or `<CodeBlock>…</CodeBlock>`: how many bytes behind the tag belong to it, its label, its text.
    fn code(&self, tag: &'a str, behind: &'a str) -> Option<(usize, String, &'a str)> {
        let said = |value: &'a str| match value.strip_prefix('{') {
            Some(inside) => {
                quoted(inside.trim_start()).or_else(|| self.constant(inside.split('}').next()?.trim()))
            }
            None => quoted(value),
        };
        let (length, code) = match tag.strip_prefix("<Code")?.split_once("code=") {
            Some((_, value)) => (0, said(value)?),
            None => {
                let (inside, _) = behind[..behind.floor_char_boundary(LONGEST)].split_once("</CodeBlock>")?;
                let is_own = tag.starts_with("<CodeBlock") && !tag.ends_with("/>") && !inside.contains("```");
                let code =
                    if inside.trim_start().starts_with('{') { said(inside.trim_start())? } else { inside };
                is_own.then_some((inside.len() + "</CodeBlock>".len(), code))?
            }
        };
        let attributes = tag.replacen(code, "", 1);
        let said =
            |key| super::attributes::value(&attributes, key).filter(|value| !value.contains(['{', '\n']));
        let label = said("lang").or_else(|| said("language")).unwrap_or("text");
        let title = said("title").map_or(String::new(), |title| format!(" title=\"{title}\""));
        Some((length, format!("{label}{title}"), code))
    }

    /// `<Terms.Quorum />` mostly stands for a word of a sentence, so its name is better than a hole. The family is one kind.
    fn member(&mut self, range: Range<usize>, tag: &Tag<'_>, member: &str) {
        let family = &tag.source[1..=tag.name.len()];
        let message =
            format!("`<{family}.…>` is a component of another tool: only its text or name is shown");
        let problem = Problem::warning("unsupported", range.clone(), message);
        self.problems.push(problem.hint("write what it should show as Markdown"));
        let words = words(tag);
        let is_bare = words.is_empty() && tag.source.ends_with("/>");
        self.change(range, if is_bare { member.to_owned() } else { words });
    }

    /// The bytes of a comment with all that it holds, and the nothing that is shown of it.
    fn comment(&self, start: usize, first: &Shortcode<'_>) -> Option<(usize, String)> {
        if first.name != "comment" || first.written.ends_with("/>}}") {
            return None;
        }
        let (source, rest) = (self.page.source, &self.text[start..]);
        // A comment may be of any length, but those that never end must not each read the whole page.
        let last = (*self.page.last_comment_end.get_or_init(|| shortcode::ends(source, "comment").last()))?;
        let end = (source.len() - rest.len() < last).then(|| shortcode::ends(rest, "comment").next())??;
        Some((end + Shortcode::at(&rest[end..]).map_or(0, |last| last.written.len()), String::new()))
    }

    /// What is shown of a shortcode that only the author's theme knows, with a warning unless nothing is lost.
    fn unknown_shortcode(&mut self, range: Range<usize>, shortcode: &Shortcode<'_>) -> String {
        let holds_text = shortcode.holds(&self.text[range.end..]);
        if holds_text && shortcode.is_layout() {
            return String::new();
        }
        let words = shortcode.words();
        let fate =
            if holds_text || !words.is_empty() { ": only its text is shown" } else { ", and isn't shown" };
        let message = format!("the shortcode `{}` is for another tool{fate}", shortcode.name);
        let problem = Problem::warning("unsupported", range.clone(), message);
        let problem = problem.one_of(&format!("uses of `{}`", shortcode.name));
        let problem = problem.hint("write what it should show as Markdown");
        self.problems.push(if holds_text || is_ornament(shortcode.name) { problem.note() } else { problem });
        // In a sentence, what it is about is better than a hole.
        let is_hole =
            words.is_empty() && !holds_text && self.text[..range.start].contains(char::is_alphabetic);
        let words = shortcode.subject().filter(|_| is_hole).map_or(words, literal);
        // A definition may have its address on the next line.
        let is_below_name = matches!(self.text[..range.start].trim_start(), "" | "<")
            && self.page.source[..self.page.source.len() - self.text.len()].trim_end().ends_with("]:");
        if is_below_name || is_in_address(&self.text[..range.start]) { GAP.to_string() } else { words }
    }

    fn shortcode(&mut self, start: usize, shortcode: &Shortcode<'_>) {
        let range = start..start + shortcode.written.len();
        let meant = shortcode.meant().unwrap_or_else(|| self.unknown_shortcode(range.clone(), shortcode));
        let before = &self.text[..start];
        let is_alone = before.trim().is_empty()
            && self.text[range.end..].lines().next().is_none_or(|rest| rest.trim().is_empty());
        let is_paragraph = is_alone && shortcode.said(&["title", "link"]).is_some();
        self.change(range, if is_paragraph { format!("\n{before}{meant}\n") } else { meant });
    }

    fn change(&mut self, range: Range<usize>, text: String) {
        self.changes.push((range, text));
    }

    fn unsupported(&mut self, range: Range<usize>, what: &str, hint: &str) {
        let shown: String = what.lines().next().unwrap_or_default().chars().take(60).collect();
        let message = format!("`{shown}` is for another tool, and isn't shown");
        self.problems.push(Problem::warning("unsupported", range.clone(), message).hint(hint));
        self.changes.push((range, String::new()));
    }
}

/// A text in which neither Markdown nor HTML finds markup.
fn literal(text: &str) -> String {
    let shown = |c: char| match c {
        '&' => "&amp;".to_owned(),
        '<' | '*' | '[' | '`' | '\\' | '"' | '$' | '{' => format!("&#{};", u32::from(c)),
        _ => c.to_string(),
    };
    text.chars().map(shown).collect()
}

/// Whether the beginning of a line ends within the address of a link, of its definition, or of a tag.
fn is_in_address(line: &str) -> bool {
    const ADDRESS_MAX: usize = 512;
    let line = line[line.floor_char_boundary(line.len().saturating_sub(ADDRESS_MAX))..].trim_start();
    let word = line.rsplit(char::is_whitespace).next().unwrap_or_default();
    let is_open =
        |start: &str, end: char| word.rsplit_once(start).is_some_and(|(_, rest)| !rest.contains(end));
    let defined = line.split_once("]:").filter(|(name, _)| name.starts_with('[') && !name.starts_with("[^"));
    is_open("](", ')')
        || is_open("href=\"", '"')
        || is_open("src=\"", '"')
        || defined.is_some_and(|(_, address)| !address.trim_start().contains(char::is_whitespace))
}

/// The string that a program begins with, unless a part of it is computed.
fn quoted(program: &str) -> Option<&str> {
    let quote = program.chars().next().filter(|first| "`\"'".contains(*first))?;
    let (end, _) = program.match_indices(quote).skip(1).find(|(at, _)| !program[..*at].ends_with('\\'))?;
    let text = &program[1..end];
    text.match_indices("${").all(|(at, _)| text[..at].ends_with('\\')).then_some(text)
}

/// The bytes of the imports and exports that a text begins with: up to a blank line outside of brackets and templates.
fn program(text: &str) -> usize {
    let (mut depth, mut is_template, mut at, mut first_blank) = (0usize, false, 0, None);
    for line in text.split_inclusive('\n') {
        if line.trim().is_empty() {
            if depth == 0 && !is_template {
                return at - 1;
            }
            if at > *first_blank.get_or_insert(at - 1) + LONGEST {
                break;
            }
        }
        for byte in line.bytes() {
            match byte {
                b'`' => is_template = !is_template,
                b'{' | b'(' | b'[' if !is_template => depth += 1,
                b'}' | b')' | b']' if !is_template => depth = depth.saturating_sub(1),
                _ => {}
            }
        }
        at += line.len();
    }
    first_blank.filter(|_| depth > 0 || is_template).unwrap_or(text.len())
}

/// The bytes of the `{% raw %}` or `{% endraw %}` that a text begins with.
pub(super) fn raw_edge(text: &str) -> Option<usize> {
    let inside = text.strip_prefix("{%")?.trim_start_matches(['-', ' ']);
    let behind = inside.strip_prefix("end").unwrap_or(inside).strip_prefix("raw")?;
    Some(text.len() - behind.trim_start_matches(['-', ' ']).strip_prefix("%}")?.len())
}

/// A component with an address around a few words: how many bytes behind its tag belong to it, and the link as Markdown.
fn link(tag: &Tag<'_>, behind: &str) -> Option<(usize, String)> {
    let address = address(tag).filter(|_| !tag.source.ends_with("/>") && tag.attribute("title").is_none())?;
    let end = format!("</{}>", &tag.source[1..=tag.name.len()]);
    let (inside, _) = behind[..behind.floor_char_boundary(LONGEST)].split_once(&end)?;
    let words = inside.split_whitespace().collect::<Vec<_>>().join(" ");
    let is_words = !words.is_empty() && !inside.trim().contains("\n\n") && !words.contains(['{', '[']);
    is_words.then(|| (inside.len() + end.len(), format!("[{words}](<{address}>)")))
}

/// A component that names a picture, as Markdown. `written` has its expressions, too.
fn picture(tag: &Tag<'_>, written: &str) -> Option<String> {
    let is_for_pictures =
        ["image", "img", "picture", "figure", "screenshot"].iter().any(|word| tag.name.contains(word));
    let mut files = named_in(tag.source).chain(named_in(written));
    let file = files.find(|file| is_for_pictures && file.starts_with(['.', '/', '@', '~']))?;
    Some(format!("![{}](<{file}>) {}", literal(tag.attribute("alt").unwrap_or_default()), words(tag)))
}

/// The note for an icon that isn't shown.
pub(super) fn icon(span: Range<usize>) -> Problem {
    let problem = Problem::warning("unsupported", span, "icons of another tool aren't shown".to_owned());
    problem.hint("where one says something, write a word or an emoji").note()
}

/// The warning for a macro of some kind.
pub(super) fn unfilled(kind: &str, span: Range<usize>) -> Problem {
    let message = format!("a macro `{kind}` is for another tool, and is shown as it is written");
    Problem::warning("unsupported", span, message).hint("write what it should say, or write it as `code`")
}

/// Whether a line is a tag such as `<div markdown>`, under which blocks of Markdown begin without a blank line.
fn holds_blocks(line: &str) -> bool {
    line.starts_with('<')
        && line.contains(" markdown")
        && matches!(html::tokens(line).as_slice(), [(Token::Open(tag), _)] if tag.holds_markdown() && tag.name != "figure")
}

/// The warning for a component that would have drawn something itself; none for a link, a label, an icon or an outline.
/// `is_empty` says that its end follows at once.
pub(super) fn lost(tag: &Tag<'_>, is_empty: bool, span: Range<usize>) -> Option<Problem> {
    let is_shown = address(tag).is_some() || tag.attribute("text").is_some() || tag.name == "tocinline";
    if is_shown || !(is_empty || tag.source.ends_with("/>")) || tag.name == "br" {
        return None;
    }
    let name = &tag.source[1..=tag.name.len()];
    // Sets of icons have an element for each, such as `<mdi-check />` or `<FaHeart />`.
    let is_of_set = name.get(2..).is_some_and(|rest| {
        rest.starts_with(char::is_uppercase) && ICON_SETS.contains(&&name[..2])
            || rest.contains('-')
                && tag.attributes.iter().all(|(name, value)| name == "class" || value.is_empty())
    });
    if is_of_set || tag.name.contains("icon") {
        return Some(icon(span));
    }
    let message = format!("`<{name}>` is a component of another tool, and isn't shown");
    let problem =
        Problem::warning("unsupported", span, message).hint("write what it should show as Markdown");
    Some(if is_ornament(name) { problem.note() } else { problem })
}

/// How the names of React's icons begin.
const ICON_SETS: [&str; 10] = ["Ai", "Bi", "Bs", "Fa", "Fi", "Hi", "Io", "Lu", "Md", "Tb"];

/// What the attributes of a component say to a reader, as Markdown: a title with its address, a text, a caption.
pub(super) fn words(tag: &Tag<'_>) -> String {
    let said = |names: &[&str]| {
        names.iter().find_map(|name| tag.attribute(name)).map(str::trim).filter(|said| !said.is_empty())
    };
    let mut words = said(&["title", "text", "label", "caption", "summary"]).unwrap_or_default().to_owned();
    if let Some(number) = said(&["number"]).filter(|_| !words.is_empty()) {
        let name = tag.source[1..].split(|c: char| !c.is_ascii_alphanumeric()).next().unwrap_or_default();
        words = format!("{name} {number}: {words}");
    }
    if let Some(address) =
        address(tag).filter(|address| !address.is_empty() && html::is_harmless_address(address))
    {
        let shown = if words.is_empty() { &address } else { &words };
        words = format!("[{shown}](<{address}>)");
    }
    if let Some(file) = said(&["file-name", "filename"]) {
        words = format!("`{file}` {words}").trim_end().to_owned();
    }
    match said(&["description"]) {
        Some(description) if !words.is_empty() => format!("{words}: {description}"),
        _ => words,
    }
}

/// Where a component leads: to its `href`, or to the film that it would show.
fn address(tag: &Tag<'_>) -> Option<String> {
    let film = || {
        let id = tag
            .attribute("id")
            .or_else(|| tag.attribute("videoid"))
            .filter(|_| tag.name.contains("youtube"))?;
        Some(if id.contains("://") { id.to_owned() } else { format!("https://youtu.be/{id}") })
    };
    let said = tag.attribute("href").or_else(|| tag.attribute("to").filter(|_| tag.name.ends_with("link")));
    let elsewhere = || {
        ["url", "link", "src"]
            .iter()
            .find_map(|key| tag.attribute(key).filter(|to| to.starts_with("https://")))
    };
    said.or_else(elsewhere).map(|address| address.trim().to_owned()).or_else(film)
}

/// Whether a component or a shortcode, by a word of its name, only lays a page out, or is about the site and not about the page.
fn is_ornament(name: &str) -> bool {
    const WORDS: [&str; 20] = [
        "ad",
        "ads",
        "analytics",
        "break",
        "breadcrumbs",
        "clear",
        "comments",
        "divider",
        "feedback",
        "giscus",
        "head",
        "hr",
        "logo",
        "newsletter",
        "separator",
        "seo",
        "space",
        "spacer",
        "style",
        "toc",
    ];
    let mut spaced = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(letter);
    }
    spaced.to_lowercase().rsplit([' ', '-', '_', '/']).next().is_some_and(|word| WORDS.contains(&word))
}

/// The bytes of an expression in braces that a text begins with.
fn braces(text: &str) -> Option<usize> {
    // A string alone may hold any brace.
    if let Some(quote) = text[1..].chars().next().filter(|first| matches!(first, '"' | '\''))
        && let Some((inside, behind)) = text[2..text.floor_char_boundary(LONGEST)].split_once(quote)
        && behind.starts_with('}')
    {
        return Some(inside.len() + "{''}".len());
    }
    let mut depth = 0usize;
    for (at, byte) in text.bytes().enumerate().take(EXPRESSION_MAX) {
        match byte {
            _ if at > 0
                && matches!(text.as_bytes()[at - 1..], [b'"', _, b'"', ..] | [b'\'', _, b'\'', ..]) => {}
            b'{' if depth == super::DEPTH_MAX => return None,
            b'{' => depth += 1,
            b'}' if depth == 1 => return Some(at + 1),
            b'}' => depth -= 1,
            _ => {}
        }
    }
    None
}

/// More than this, and a brace was never meant to be closed.
const EXPRESSION_MAX: usize = 32_768;
/// Likewise for a tag, without its expressions.
const LONGEST: usize = 4_096;

/// The bytes of the tag that a text begins with, which may have expressions among its attributes.
pub(super) fn component(text: &str) -> Option<usize> {
    if !text[1..].starts_with(|first: char| first.is_ascii_alphabetic()) {
        return None;
    }
    let (mut at, mut expressions) = (1, 0);
    while at < text.len().min(LONGEST + expressions.min(EXPRESSION_MAX)) {
        match text.as_bytes()[at] {
            b'>' => return Some(at + 1),
            b'<' => return None,
            b'{' => {
                let length = braces(&text[at..])?;
                at += length;
                expressions += length;
            }
            quote @ (b'"' | b'\'') => at += text[at + 1..].find(char::from(quote))? + 2,
            _ => at += 1,
        }
    }
    None
}

/// `<A.B c>` → `<A c>`, which can be read as HTML, and `B`; that is empty for a name without a dot.
fn without_member(tag: &str) -> (String, &str) {
    let end = tag.find(|c: char| c.is_whitespace() || matches!(c, '/' | '>')).unwrap_or(tag.len());
    let (family, member) = tag[..end].split_once('.').unwrap_or((&tag[..end], ""));
    (format!("{family}{}", &tag[end..]), member)
}

/// `<b>text</b>` → `text`.
fn inner_text(element: &str) -> Option<&str> {
    let (name, rest) = element.strip_prefix('<')?.split_once('>')?;
    rest.strip_suffix(&format!("</{name}>"))
}

/// A tag without attributes that have an expression as their value; numbers, texts and imported files are values like others.
fn without_expressions(tag: &str, page: &Prepared<'_>) -> String {
    let mut html = String::new();
    let mut rest = tag;
    while let Some(equals) = rest.find("={") {
        let (before, value) = rest.split_at(equals);
        let length = braces(&value[1..]).unwrap_or(value.len() - 1);
        let inside = value[1..=length].trim_matches(['{', '}', '"', '\'', '`', ' ']);
        let inside = inner_text(inside).unwrap_or(inside);
        let called = ["require(", "useBaseUrl("]
            .iter()
            .find_map(|call| inside.strip_prefix(call)?.split(['"', '\'']).nth(1));
        let inside =
            called.or_else(|| page.imports.get(inside.trim_end_matches(".src")).copied()).unwrap_or(inside);
        let is_plain = !inside.is_empty()
            && !before.ends_with("style")
            && inside.chars().all(|c| c.is_alphanumeric() || "-_./ %@~".contains(c));
        if is_plain {
            html.push_str(&format!("{before}=\"{inside}\""));
        } else {
            html.push_str(before.rsplit_once(char::is_whitespace).map_or(before, |(before, _)| before));
        }
        rest = &value[length + 1..];
    }
    html + rest
}
