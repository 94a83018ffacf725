//! Raw HTML as authors write it into Markdown: which of it stays, which is text, which may not.

use std::ops::Range;

use super::authors_id;

/// One token of raw HTML.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Token<'a> {
    /// Text between tags, as written.
    Text(&'a str),
    /// `<!-- … -->`, a processing instruction or a declaration.
    Comment,
    /// An opening tag.
    Open(Tag<'a>),
    /// A closing tag's name, in lower case.
    Close(String),
}

/// An opening tag.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Tag<'a> {
    /// Its name, in lower case.
    pub(super) name: String,
    /// Attributes in order; a name without value has an empty one.
    pub(super) attributes: Vec<(String, &'a str)>,
    /// The whole tag, as written.
    pub(super) source: &'a str,
}

impl Tag<'_> {
    /// Whether it says that its text is Markdown, as Python-Markdown and kramdown let it.
    pub(super) fn holds_markdown(&self) -> bool {
        self.attribute("markdown").is_some_and(|value| value != "0")
    }

    /// An attribute's value.
    pub(super) fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(key, _)| key == name).map(|(_, value)| *value)
    }
}

/// What is done with an element.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Verdict {
    /// Known and harmless.
    Keep,
    /// Known, but can run script, take over the page or send data.
    Drop,
    /// Known, and nothing without script or around a page: only what it holds counts.
    Unwrap,
    /// Not HTML: a placeholder such as `<node-name>`.
    Text,
}

const KEPT: &[&str] = &[
    "a",
    "abbr",
    "acronym",
    "address",
    "area",
    "article",
    "aside",
    "audio",
    "b",
    "bdi",
    "bdo",
    "big",
    "blockquote",
    "br",
    "caption",
    "center",
    "cite",
    "code",
    "col",
    "colgroup",
    "data",
    "dd",
    "del",
    "details",
    "dfn",
    "dir",
    "div",
    "dl",
    "dt",
    "em",
    "fieldset",
    "figcaption",
    "figure",
    "font",
    "footer",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
    "header",
    "hgroup",
    "hr",
    "i",
    "img",
    "ins",
    "kbd",
    "label",
    "legend",
    "li",
    "map",
    "mark",
    "menu",
    "meter",
    "nav",
    "nobr",
    "ol",
    "output",
    "p",
    "picture",
    "pre",
    "progress",
    "q",
    "rp",
    "rt",
    "ruby",
    "s",
    "samp",
    "search",
    "section",
    "small",
    "source",
    "span",
    "strike",
    "strong",
    "sub",
    "summary",
    "sup",
    "table",
    "tbody",
    "td",
    "tfoot",
    "th",
    "thead",
    "time",
    "tr",
    "track",
    "tt",
    "u",
    "ul",
    "var",
    "video",
    "wbr",
];

const DROPPED: &[&str] = &[
    "applet",
    "base",
    "body",
    "embed",
    "form",
    "frame",
    "frameset",
    "head",
    "html",
    "iframe",
    "input",
    "link",
    "math",
    "meta",
    "noframes",
    "object",
    "option",
    "plaintext",
    "script",
    "select",
    "style",
    "svg",
    "template",
    "textarea",
    "title",
    "xmp",
];

const UNWRAPPED: &[&str] = &[
    "basefont", "blink", "button", "canvas", "datalist", "dialog", "main", "marquee", "noscript", "optgroup",
    "slot",
];

/// Elements without contents.
const VOID: &[&str] =
    &["area", "br", "col", "hr", "img", "input", "link", "meta", "source", "track", "wbr", "embed", "base"];

/// Elements whose contents go with them when they are dropped.
const OPAQUE: &[&str] =
    &["script", "style", "textarea", "template", "iframe", "object", "svg", "math", "title", "select", "xmp"];

/// Elements whose end may be left out, so that closing them for the author is no mistake of theirs.
const END_OPTIONAL: &[&str] =
    &["p", "li", "dt", "dd", "td", "th", "tr", "tbody", "thead", "tfoot", "rt", "rp"];

const ATTRIBUTES: &[&str] = &[
    "id",
    "class",
    "title",
    "lang",
    "dir",
    "href",
    "src",
    "srcset",
    "alt",
    "width",
    "height",
    "align",
    "open",
    "start",
    "reversed",
    "value",
    "colspan",
    "rowspan",
    "scope",
    "cite",
    "datetime",
    "controls",
    "loop",
    "muted",
    "poster",
    "kind",
    "srclang",
    "label",
    "media",
    "type",
    "role",
    "loading",
    "hidden",
    "translate",
    "bgcolor",
    "border",
    "cellpadding",
    "cellspacing",
    "color",
    "coords",
    "face",
    "for",
    "headers",
    "high",
    "low",
    "max",
    "min",
    "nowrap",
    "optimum",
    "playsinline",
    "preload",
    "shape",
    "size",
    "span",
    "usemap",
    "valign",
];

/// Attributes that change nothing a reader could miss, and go without a word.
const UNMISSED: &[&str] = &[
    "allow",
    "allowfullscreen",
    "clear",
    "crossorigin",
    "decoding",
    "download",
    "draggable",
    "fetchpriority",
    "frameborder",
    "hreflang",
    "hspace",
    "itemprop",
    "key",
    "markdown",
    "referrerpolicy",
    "rel",
    "sizes",
    "slot",
    "spellcheck",
    "summary",
    "tabindex",
    "target",
    "vspace",
    "xmlns",
];

/// What is done with an element of this name.
pub(super) fn verdict(name: &str) -> Verdict {
    if KEPT.contains(&name) {
        Verdict::Keep
    } else if DROPPED.contains(&name) {
        Verdict::Drop
    } else if UNWRAPPED.contains(&name) {
        Verdict::Unwrap
    } else {
        Verdict::Text
    }
}

/// Whether an element is about a whole page, and shows nothing.
pub(super) fn is_unseen(name: &str) -> bool {
    matches!(name, "body" | "head" | "html")
}

/// Whether an element that is left out only dresses a page: a style, what describes the page, or an icon.
pub(super) fn is_look(tag: &Tag<'_>) -> bool {
    const ICON_MAX: f32 = 48.0;
    let is_small = |size: &str| {
        size.ends_with("em") || size.trim_end_matches("px").parse().is_ok_and(|size: f32| size <= ICON_MAX)
    };
    let mut drawn = tag.attribute("viewbox").unwrap_or_default().split(' ').skip(2).peekable();
    let is_icon = tag.attribute("aria-hidden").is_some()
        || tag.attribute("height").map_or_else(|| drawn.peek().is_some() && drawn.all(is_small), is_small)
            && tag.attribute("width").is_none_or(is_small);
    match tag.name.as_str() {
        "style" | "link" | "meta" | "title" | "base" => true,
        "svg" => is_icon,
        // They dress what is shown anyway, or count its readers.
        "script" => {
            let address = tag.attribute("src").unwrap_or_default().to_lowercase();
            ["analytics", "buttons.js", "gtag", "katex", "mathjax", "mermaid", "polyfill", "widgets.js"]
                .iter()
                .any(|name| address.contains(name))
        }
        // How tabs and folds are made without script.
        "input" => matches!(tag.attribute("type"), Some("radio" | "hidden")),
        _ => false,
    }
}

/// Whether an attribute that is left out would have led somewhere, run something, or been text.
pub(super) fn does_something(attribute: &str) -> bool {
    is_address(attribute) || attribute == ":src"
        // Where a quote is missing, the text behind it is read as attributes.
        || attribute.contains(['<', '(', ';'])
        || attribute.starts_with("on") && !attribute.starts_with("onmouse")
}

/// What an element or an attribute that is left out is one of; none for an element that is a kind of its own.
pub(super) fn family(name: &str) -> Option<&'static str> {
    match name {
        "style" | "link" => Some("styles"),
        _ if name == "script" || name.starts_with("on") => Some("scripts and forms"),
        "meta" | "title" | "base" => Some("tags for a page's head"),
        "form" | "input" | "option" | "select" | "textarea" => Some("scripts and forms"),
        _ if DROPPED.contains(&name) => None,
        _ => Some("such attributes"),
    }
}

/// An attribute's value without the entities that HTML asks for in it, for what is escaped again when it is written.
pub(super) fn unescaped(value: &str) -> String {
    let entities = [
        ("&quot;", "\""),
        ("&#39;", "'"),
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&#x2F;", "/"),
        ("&#x3D;", "="),
        ("&#38;", "&amp;"),
        ("&amp;", "&"),
    ];
    entities.iter().fold(value.to_owned(), |value, (entity, sign)| value.replace(entity, sign))
}

pub(super) fn is_heading(name: &str) -> bool {
    matches!(name.as_bytes(), [b'h', b'1'..=b'6'])
}

pub(super) fn is_void(name: &str) -> bool {
    VOID.contains(&name)
}

pub(super) fn is_opaque(name: &str) -> bool {
    OPAQUE.contains(&name)
}

pub(super) fn end_is_optional(name: &str) -> bool {
    END_OPTIONAL.contains(&name)
}

/// Whether an element that begins ends an open one whose end may be left out.
pub(super) fn ends(beginning: &str, open: &str) -> bool {
    match beginning {
        "li" | "p" => open == beginning,
        _ if is_heading(beginning) => is_heading(open),
        "dt" | "dd" => matches!(open, "dt" | "dd"),
        "rt" | "rp" => matches!(open, "rt" | "rp"),
        "td" | "th" => matches!(open, "td" | "th"),
        "table" => matches!(open, "table" | "tr" | "thead" | "tbody" | "tfoot"),
        "tr" => matches!(open, "td" | "th" | "tr"),
        "thead" | "tbody" | "tfoot" => matches!(open, "td" | "th" | "tr" | "thead" | "tbody" | "tfoot"),
        _ => false,
    }
}

/// An opening tag with its harmless attributes, and the names of the others.
pub(super) fn clean(tag: &Tag<'_>) -> (String, Vec<String>) {
    let mut html = format!("<{}", tag.name);
    let (kept, refused) = harmless(tag);
    for (name, value) in kept {
        html.push(' ');
        html.push_str(name);
        if !value.is_empty() || is_address(name) || name == "alt" {
            html.push_str("=\"");
            // Entities are left as the author wrote them.
            html.push_str(&value.replace('"', "&quot;").replace('<', "&lt;"));
            html.push('"');
        }
    }
    html.push('>');
    (html, refused)
}

/// A tag's attributes that can't do anything, and the names of the others.
pub(super) fn harmless<'a>(tag: &'a Tag<'a>) -> (Vec<(&'a str, String)>, Vec<String>) {
    let mut kept = Vec::new();
    let mut refused = Vec::new();
    // GitHub lets links find elements by their `name`. For these it means something else.
    let is_place = !matches!(tag.name.as_str(), "details" | "img" | "map");
    for (name, value) in &tag.attributes {
        // Scripts of the page find its parts by ids and `data-` attributes, and a `name` takes the place of what `document` has.
        let (name, value) = match (tag.name.as_str(), name.as_str()) {
            (_, "name") if is_place && tag.attribute("id").is_some() => continue,
            (_, "id" | "name") if is_place || name == "id" => ("id", authors_id(value)),
            // Elsewhere it means nothing, and nobody would follow it to its file.
            (element, "src") if !matches!(element, "img" | "video" | "audio" | "source" | "track") => {
                continue;
            }
            (element, "href") if !matches!(element, "a" | "area") => continue,
            // The commonest of styles has an attribute that the policy allows.
            ("div" | "p" | "td" | "th", "style") if let Some(side) = alignment(value) => {
                ("align", side.to_owned())
            }
            // React's name for it.
            (_, "classname") => ("class", (*value).to_owned()),
            (_, name) => (name, (*value).to_owned()),
        };
        // As browsers have it, the first of a name counts.
        if kept.iter().any(|(other, _)| *other == name) {
            continue;
        }
        let is_word = |name: &str| name.bytes().all(|byte| byte.is_ascii_lowercase());
        let known = ATTRIBUTES.contains(&name)
            || name.strip_prefix("aria-").is_some_and(is_word)
            || (tag.name == "details" && name == "name");
        if known && (!is_address(name) || is_harmless_address(&unescaped(&value))) {
            kept.push((name, value));
        } else if !UNMISSED.contains(&name) && !name.starts_with("data-") {
            refused.push(name.to_owned());
        }
    }
    (kept, refused)
}

fn is_address(name: &str) -> bool {
    matches!(name, "href" | "src" | "srcset" | "cite" | "poster")
}

/// Whether following an address cannot run script.
pub(crate) fn is_harmless_address(address: &str) -> bool {
    // Browsers skip blanks and control characters inside a scheme; an entity may hide any of its letters.
    let squeezed: String =
        address.chars().filter(|c| !c.is_whitespace() && !c.is_control()).collect::<String>().to_lowercase();
    let before_path = squeezed.split(['/', '?', '#']).next().unwrap_or_default();
    let scheme = before_path.split_once(':').map(|(scheme, _)| scheme);
    let is_image = squeezed.starts_with("data:image/") && !squeezed.starts_with("data:image/svg");
    let hides = before_path.contains('&') || before_path.contains("%3a");
    is_image || (!hides && !matches!(scheme, Some("javascript" | "vbscript" | "data" | "file")))
}

/// How often a text is read for tags in it that never end.
const READ_AGAIN_MAX: usize = 50;

/// Splits raw HTML into tokens. What only looks like a tag is text.
pub(super) fn tokens(html: &str) -> Vec<(Token<'_>, Range<usize>)> {
    let mut tokens = Vec::new();
    let mut at = 0;
    let mut text_start = 0;
    // Bytes that were read in vain, for tags that never end.
    let mut in_vain = 0;
    while let Some(start) = html[at..].find('<').map(|found| at + found) {
        let Some((token, length)) = tag_or_comment(&html[start..], &mut in_vain) else {
            at = start + 1;
            // So many are no mistake of an author's; the rest is text.
            if in_vain / READ_AGAIN_MAX > html.len() {
                break;
            }
            continue;
        };
        if text_start < start {
            tokens.push((Token::Text(&html[text_start..start]), text_start..start));
        }
        tokens.push((token, start..start + length));
        at = start + length;
        text_start = at;
    }
    if text_start < html.len() {
        tokens.push((Token::Text(&html[text_start..]), text_start..html.len()));
    }
    tokens
}

/// The side of a style that only aligns text.
fn alignment(style: &str) -> Option<&str> {
    let side = style.trim().strip_prefix("text-align:")?.trim_matches([' ', ';']);
    matches!(side, "left" | "center" | "right").then_some(side)
}

fn tag_or_comment<'a>(html: &'a str, in_vain: &mut usize) -> Option<(Token<'a>, usize)> {
    if let Some(comment) = html.strip_prefix("<!--") {
        let length = comment.find("-->").map_or(html.len(), |end| "<!--".len() + end + "-->".len());
        return Some((Token::Comment, length));
    }
    if html.starts_with("<!") || html.starts_with("<?") {
        let end = match html {
            _ if html.starts_with("<?") => "?>",
            _ if html.starts_with("<![CDATA[") => "]]>",
            _ => ">",
        };
        return Some((Token::Comment, html.find(end).map_or(html.len(), |start| start + end.len())));
    }
    let name_start = if html.starts_with("</") { 2 } else { 1 };
    let rest = &html[name_start..];
    if !rest.starts_with(|first: char| first.is_ascii_alphabetic()) {
        return None;
    }
    let name_length =
        rest.find(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_')).unwrap_or(rest.len());
    let name = rest[..name_length].to_lowercase();
    let after = &rest[name_length..];
    if !after.starts_with(['>', '/', ' ', '\t', '\n', '\r']) {
        return None;
    }
    let Some((attributes, consumed)) = attributes(after) else {
        *in_vain += after.len();
        return None;
    };
    let length = name_start + name_length + consumed;
    let token = if name_start == 2 {
        Token::Close(name)
    } else {
        Token::Open(Tag { name, attributes, source: &html[..length] })
    };
    Some((token, length))
}

/// Attributes up to and with `>`, and how many bytes that took. None when there is no `>`.
fn attributes(html: &str) -> Option<(Vec<(String, &str)>, usize)> {
    let mut attributes = Vec::new();
    let mut at = 0;
    loop {
        at += html[at..].len() - html[at..].trim_start_matches([' ', '\t', '\n', '\r', '/']).len();
        let rest = &html[at..];
        if rest.starts_with('>') {
            return Some((attributes, at + 1));
        }
        let name_length = rest.find(['=', '>', '/', ' ', '\t', '\n', '\r']).filter(|length| *length > 0)?;
        let name = rest[..name_length].to_lowercase();
        at += name_length;
        let Some(after_equals) = html[at..].trim_start().strip_prefix('=') else {
            attributes.push((name, ""));
            continue;
        };
        let value = after_equals.trim_start();
        let value_start = html.len() - value.len();
        let (value, length) = match value.chars().next()? {
            quote @ ('"' | '\'') => {
                let end = value[1..].find(quote)?;
                (&value[1..=end], end + 2)
            }
            _ => {
                let end = value.find(['>', ' ', '\t', '\n', '\r'])?;
                (&value[..end], end)
            }
        };
        attributes.push((name, value));
        at = value_start + length;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tag(html: &str) -> Tag<'_> {
        match tokens(html).into_iter().next() {
            Some((Token::Open(tag), _)) => tag,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn tags_comments_and_text_are_told_apart() {
        let html = "<b>a < b</b><!-- <i> -->c<kbd/>";
        let names: Vec<String> = tokens(html)
            .into_iter()
            .map(|(token, _)| match token {
                Token::Text(text) => format!("'{text}'"),
                Token::Comment => "comment".to_owned(),
                Token::Open(tag) => tag.name,
                Token::Close(name) => format!("/{name}"),
            })
            .collect();
        assert_eq!(names, ["b", "'a < b'", "/b", "comment", "'c'", "kbd"]);
    }

    #[test]
    fn what_runs_script_is_refused_and_the_rest_of_the_tag_stays() {
        let (html, refused) = clean(&tag("<a href='java\tscript:alert(1)' title=\"t\" onclick=x>"));
        assert_eq!(html, "<a title=\"t\">");
        assert_eq!(refused, ["href", "onclick"]);
        for address in
            ["javascript:x", " JaVaScRiPt:x", "data:text/html,x", "&#106;avascript:x", "vbscript:x"]
        {
            assert!(!is_harmless_address(address), "{address}");
        }
        for address in
            ["a:b.md#c", "https://x.example/?javascript:", "#javascript:", "data:image/png;base64,x"]
        {
            assert!(is_harmless_address(address), "{address}");
        }
    }

    #[test]
    fn names_and_ids_of_authors_are_none_of_the_page() {
        for (written, expected) in [
            ("<img name=\"currentScript\" alt=\"c\" data-engine=\"../notes.txt\">", "<img alt=\"c\">"),
            ("<span id=\"_search\">", "<span id=\"__search\">"),
            ("<a name=\"_nav\">", "<a id=\"__nav\">"),
            ("<a name=\"old\" id=\"new\">", "<a id=\"new\">"),
            ("<details name=\"one-of-these\">", "<details name=\"one-of-these\">"),
            ("<b title=a aria-label=b aria-\"'=c title=d>", "<b title=\"a\" aria-label=\"b\">"),
        ] {
            assert_eq!(clean(&tag(written)).0, expected);
        }
    }

    #[test]
    fn tags_without_an_end_are_read_once() {
        // Each of them looked for its end through all of the text.
        let html = "<div>".to_owned() + &"<a b='\" ".repeat(200_000) + "\n>";
        assert!(tokens(&html).len() < 10);
    }

    #[test]
    fn placeholders_are_no_html() {
        assert_eq!(verdict("node-name"), Verdict::Text);
        assert_eq!(verdict("script"), Verdict::Drop);
        assert_eq!(verdict("details"), Verdict::Keep);
    }
}
