//! Turns a template's output into Markdown: escapes the values in it, and finds the places for the body and for
//! included files.
//!
//! A value needs different escaping in text, in a URL and in code. Tera can't tell these apart, so it only marks each
//! value. The marks are Unicode noncharacters.

use std::io::Write;
use std::ops::Range;

use pulldown_cmark::{Event, Parser, Tag};

use super::KEEPS_CLASS;
use super::traced::last_line;
use crate::markdown::html::{self, Token};
use crate::markdown::prepare::{code_ranges, prefix_length};

/// The placeholder that a template gets as the body.
pub(super) const BODY: char = '\u{fdd0}';
const VALUE_START: char = '\u{fdd1}';
const VALUE_END: char = '\u{fdd2}';
/// The delimiter on both sides of an include directive.
pub(super) const INCLUDE: char = '\u{fdd3}';
pub(super) const MARKS: [char; 4] = [BODY, VALUE_START, VALUE_END, INCLUDE];

const URL_ATTRIBUTES: [&str; 9] =
    ["action", "cite", "data", "formaction", "href", "poster", "src", "srcset", "xlink:href"];

/// The elements whose attributes or content can run code or change how the page loads.
const ACTIVE_ELEMENTS: [&str; 9] =
    ["animate", "base", "embed", "link", "meta", "object", "script", "set", "style"];

/// Tera's escape function. The body stays a placeholder even if a filter has turned it into an ordinary string.
pub(super) fn mark_value(value: &str, output: &mut dyn Write) -> std::io::Result<()> {
    let parts = value.split(BODY).map(|part| format!("{VALUE_START}{}{VALUE_END}", part.replace(MARKS, "")));
    output.write_all(parts.collect::<Vec<_>>().join(&BODY.to_string()).as_bytes())
}

/// Replaces the marked values in a template's output with escaped text. `body` is the source of the call's body, which
/// counts as a value in an attribute, a script or preformatted HTML.
///
/// # Errors
/// Returns the reason if a value cannot stay text where the template puts it.
pub(super) fn escape(rendered: &str, body: &str, is_markdown: bool) -> Result<String, String> {
    let rendered = with_body_as_value(rendered, body);
    let code = if is_markdown { code_ranges(&without_values(&rendered), 0) } else { Vec::new() };
    let mut parts = rendered.split(VALUE_START);
    let mut output = parts.next().unwrap_or_default().to_owned();
    // The offset in the result of `without_values`.
    let mut at = output.len();
    let mut values = Vec::new();
    for part in parts {
        let (value, text) = part.split_once(VALUE_END).unwrap_or((part, ""));
        let start = output.len();
        let (prefix, content) = last_line(&output);
        let url = content.rsplit_once("](").map(|(_, url)| url).filter(|url| !url.contains([')', ' ']));
        let escaped = match code.get(code.partition_point(|code| code.end <= at)) {
            Some(code) if code.contains(&at) => as_code(value, prefix, content)?,
            _ if is_markdown && url.is_some() => as_url(value),
            _ => as_text(value, is_markdown && content.is_empty()),
        };
        output.push_str(&escaped);
        values.push(start..output.len());
        output.push_str(text);
        at += 1 + text.len();
    }
    check(&output, &values, is_markdown)?;
    if is_markdown && !values.is_empty() {
        check_links(&output)?;
    }
    Ok(if is_markdown { output } else { with_kept_classes(&output) })
}

/// Marks the links and images that have a class. Those that an author writes in a page lose it, but a component needs it
/// for its style sheet.
fn with_kept_classes(output: &str) -> String {
    let mut marked = String::new();
    for (token, range) in html::tokens(output) {
        match token {
            Token::Open(tag)
                if matches!(tag.name.as_str(), "a" | "img") && tag.attribute("class").is_some() =>
            {
                let (start, rest) = tag.source.split_at(1 + tag.name.len());
                marked.extend([start, " ", KEEPS_CLASS, rest]);
            }
            _ => marked.push_str(&output[range]),
        }
    }
    marked
}

/// Replaces each marked value with one letter, so that no value affects where code starts and ends.
fn without_values(rendered: &str) -> String {
    let mut parts = rendered.split(VALUE_START);
    let first = parts.next().unwrap_or_default();
    let later = parts.flat_map(|part| ["x", part.split_once(VALUE_END).map_or("", |(_, text)| text)]);
    std::iter::once(first).chain(later).collect()
}

/// Replaces the body's placeholder with its source wherever HTML doesn't allow markup.
fn with_body_as_value(rendered: &str, body: &str) -> String {
    let mut parts = rendered.split(BODY);
    let mut output = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let before = without_values(&output);
        let is_open = |start: &str, end: &str| before.rfind(start) > before.rfind(end);
        let elements = ["pre", "code", "script", "style", "textarea"];
        let is_in_element = elements.iter().any(|name| is_open(&format!("<{name}"), &format!("</{name}")));
        if is_in_element || is_open("<", ">") && is_open("=\"", "\">") {
            output.extend([VALUE_START.to_string(), body.replace(MARKS, ""), VALUE_END.to_string()]);
        } else {
            output.push(BODY);
        }
        output.push_str(part);
    }
    output
}

/// Escapes the characters that HTML or Markdown could read as markup.
fn as_text(value: &str, starts_line: bool) -> String {
    let mut text = String::new();
    for (at, character) in value.char_indices() {
        let is_inside_word = || {
            value[..at].ends_with(char::is_alphanumeric) && value[at + 1..].starts_with(char::is_alphanumeric)
        };
        let is_markup = match character {
            '_' => !is_inside_word(),
            _ if at == 0 && starts_line && character.is_ascii_digit() => {
                prefix_length(&format!("{value} ")) > 0
            }
            _ if at == 0 && starts_line && character.is_ascii() => !character.is_ascii_alphabetic(),
            _ => "\n\r<>\"'*[]`\\${}|~^=".contains(character),
        };
        match character {
            '&' => text.push_str("&amp;"),
            _ if is_markup => text.push_str(&format!("&#{};", u32::from(character))),
            _ => text.push(character),
        }
    }
    text
}

/// Escapes the characters that would end the destination of a Markdown link.
fn as_url(value: &str) -> String {
    let escaped = value.chars().map(|character| match character {
        '&' => "&amp;".to_owned(),
        _ if character.is_ascii_whitespace() || "()<>\"\\`{}|".contains(character) => {
            format!("%{:02X}", u32::from(character))
        }
        _ => character.to_string(),
    });
    escaped.collect()
}

/// Prepares a value for a code block or code span, where nothing can be escaped. `prefix` and `content` are the parts of
/// the line before it.
fn as_code(value: &str, prefix: &str, content: &str) -> Result<String, String> {
    let is_in_delimiters = content.contains('`') || content.starts_with("~~~");
    if value.contains("```") || value.contains("~~~") || is_in_delimiters && value.contains('`') {
        return Err("an argument has backticks or tildes that would end the code around it".to_owned());
    }
    let separator = if is_in_delimiters { " ".to_owned() } else { format!("\n{prefix}") };
    Ok(value.lines().collect::<Vec<_>>().join(&separator))
}

/// Rejects HTML in which a value could run a script. The sanitizer would remove it too, but a site can turn that off.
fn check(output: &str, values: &[Range<usize>], is_markdown: bool) -> Result<(), String> {
    let code = if is_markdown { code_ranges(output, 0) } else { Vec::new() };
    let mut element = String::new();
    for (token, range) in html::tokens(output) {
        let next = values.get(values.partition_point(|value| value.end <= range.start));
        let has_value = next.is_some_and(|value| value.start < range.end)
            && !code.iter().any(|code| code.contains(&range.start));
        let mut attributes = Vec::new();
        match token {
            // `<Link>` is a built-in component, whose URL `check_links` covers.
            Token::Open(tag) if is_markdown && tag.source.starts_with("<Link to=") => {
                (element, attributes) = (String::new(), tag.attributes)
            }
            Token::Open(tag) => (element, attributes) = (tag.name, tag.attributes),
            Token::RawText(_) => {}
            _ => continue,
        }
        if !has_value {
            continue;
        }
        if ACTIVE_ELEMENTS.contains(&element.as_str()) {
            return Err(format!("an argument cannot be used in `<{element}>`"));
        }
        for (name, value) in attributes {
            if name.starts_with("on") || name == "srcdoc" {
                return Err(format!("an argument cannot be used in a tag that has the attribute `{name}`"));
            }
            if URL_ATTRIBUTES.contains(&name.as_str()) && !html::is_safe_url(&html::unescaped(value)) {
                return Err(format!("an argument gives `{name}` a URL that could run a script"));
            }
        }
    }
    Ok(())
}

/// Rejects Markdown with a link that could run a script, including one that a built-in component would write.
fn check_links(markdown: &str) -> Result<(), String> {
    let parser = Parser::new(markdown);
    let mut urls: Vec<String> =
        parser.reference_definitions().iter().map(|(_, link)| link.dest.to_string()).collect();
    urls.extend(parser.filter_map(|event| match event {
        Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
            Some(dest_url.into_string())
        }
        _ => None,
    }));
    let arguments = ["href=\"", "link=\"", "ref \"", "src=\"", "to=\"", "url=\""];
    let values = arguments.into_iter().flat_map(|start| markdown.split(start).skip(1));
    urls.extend(values.filter_map(|rest| rest.split('"').next()).map(html::unescaped));
    match urls.iter().all(|url| html::is_safe_url(url)) {
        true => Ok(()),
        false => Err("an argument gives a link a URL that could run a script".to_owned()),
    }
}

/// Returns the text of a component's output, for a call inside code.
pub(super) fn plain(output: &str) -> String {
    let texts = html::tokens(output).into_iter().filter_map(|(token, _)| match token {
        Token::Text(text) => Some(html::unescaped(text)),
        _ => None,
    });
    texts.collect()
}
