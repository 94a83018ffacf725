//! Moves the HTML of a page into a printable page, with unique ids and links that stay on the page.

use foldhash::HashMap;
use memchr::{memchr, memchr_iter};
use percent_encoding::percent_decode_str;

use crate::site::relative_url;

/// Attributes that contain space-separated ids of elements on the same page.
const ID_REFERENCE_ATTRIBUTES: &[&str] = &[
    "aria-controls",
    "aria-describedby",
    "aria-labelledby",
    "aria-owns",
    "data-former-id",
    "data-labels",
    "data-preview",
    "for",
    "headers",
    "id",
    "list",
    "popovertarget",
];

/// Rewrites a page's HTML for inclusion in another page, where other HTML may use the same ids.
pub(crate) struct Move<'a> {
    /// The URL of the source page.
    pub(crate) from: &'a str,
    /// The URL of the destination page.
    pub(crate) to: &'a str,
    /// The prefix for the page's ids, without the trailing hyphen.
    pub(crate) prefix: &'a str,
    /// The id prefix of every page that is included in the destination page, keyed by the included page's URL.
    pub(crate) prefixes: &'a HashMap<&'a str, String>,
}

impl Move<'_> {
    /// Rewrites HTML for the destination page. Only tags are changed, never text.
    pub(crate) fn html(&self, html: &str) -> String {
        let mut moved = String::with_capacity(html.len() + html.len() / 16);
        let mut copied = 0;
        let mut position = 0;
        while let Some(offset) = memchr(b'<', &html.as_bytes()[position..]) {
            let start = position + offset;
            position = start + tag_length(&html[start..]);
            let tag = &html[start..position];
            if may_change(tag) {
                moved.push_str(&html[copied..start]);
                self.tag(tag, &mut moved);
                copied = position;
            }
        }
        moved + &html[copied..]
    }

    /// Adds the source page's prefix to `id`, so that it is unique on the destination page.
    pub(crate) fn id(&self, id: &str) -> String {
        format!("{}-{id}", self.prefix)
    }

    fn tag(&self, tag: &str, moved: &mut String) {
        let mut rest = tag;
        // Generated attribute values are always in double quotes, so values in any other form are left unchanged.
        while let Some(start) = memchr_iter(b'=', rest.as_bytes()).find(|at| rest[at + 1..].starts_with('"'))
        {
            let (name, value) = rest.split_at(start);
            let value = &value[2..];
            let end = value.find('"').unwrap_or(value.len());
            moved.push_str(name);
            moved.push_str("=\"");
            let name = name.rsplit(char::is_whitespace).next().unwrap_or_default();
            moved.push_str(self.value(name, &value[..end]).as_deref().unwrap_or(&value[..end]));
            rest = &value[end..];
        }
        moved.push_str(rest);
    }

    /// Returns the new value of an attribute, or `None` if it needs no change.
    fn value(&self, name: &str, value: &str) -> Option<String> {
        Some(match name {
            name if ID_REFERENCE_ATTRIBUTES.contains(&name) => {
                value.split_whitespace().map(|id| self.id(id)).collect::<Vec<_>>().join(" ")
            }
            "href" | "src" | "xlink:href" | "poster" | "data-next" => self.url(value),
            "srcset" if !value.contains("data:") => {
                let sources = value.split(',').map(str::trim).map(|source| {
                    let (url, size) = source.split_at(source.find(' ').unwrap_or(source.len()));
                    self.url(url) + size
                });
                sources.collect::<Vec<_>>().join(", ")
            }
            // Radio buttons with the same name would form one group across chapters.
            "name" if value.starts_with("_tabs-") => self.id(value),
            // Some browsers don't print a lazy image that the reader hasn't scrolled to.
            "loading" => "eager".to_owned(),
            _ if value.contains('#') => value.replace("url(#", &format!("url(#{}-", self.prefix)),
            _ => return None,
        })
    }

    fn url(&self, url: &str) -> String {
        if let Some(fragment) = url.strip_prefix('#') {
            return if fragment.is_empty() { url.to_owned() } else { prefixed_link(self.prefix, fragment) };
        }
        let scheme = url.find(':').is_some_and(|colon| !url[..colon].contains(['/', '?', '#']));
        if url.is_empty() || scheme || url.starts_with('/') {
            return url.to_owned();
        }
        let (path, suffix) = url.split_at(url.find(['#', '?']).unwrap_or(url.len()));
        let target = resolved(self.from, &percent_decode_str(path).decode_utf8_lossy());
        match (self.prefixes.get(target.as_str()), suffix.strip_prefix('#')) {
            (Some(prefix), Some(fragment)) if !fragment.is_empty() => prefixed_link(prefix, fragment),
            (Some(prefix), _) => format!("#{prefix}"),
            (None, _) => relative_url(self.to, &target) + suffix,
        }
    }
}

/// Quickly rules out comments, tags without attributes, and the spans of highlighted code, which are most of a page.
fn may_change(tag: &str) -> bool {
    let rest = tag.trim_prefix("<span class=");
    !tag.starts_with("<!--") && rest.bytes().any(|byte| matches!(byte, b'=' | b'#'))
}

/// Returns a link to `fragment` on a page whose IDs have been given `prefix`. In a share link, the figure's ID follows `demo:`.
fn prefixed_link(prefix: &str, fragment: &str) -> String {
    match fragment.strip_prefix("demo:").filter(|run| run.contains(':')) {
        Some(run) => format!("#demo:{prefix}-{run}"),
        None => format!("#{prefix}-{fragment}"),
    }
}

/// Returns the length in bytes of the tag, comment or lone `<` at the start of `text`.
fn tag_length(text: &str) -> usize {
    if text.starts_with("<!--") {
        return text.find("-->").map_or(text.len(), |end| end + "-->".len());
    }
    let mut is_quoted = false;
    for (at, byte) in text.bytes().enumerate() {
        match byte {
            b'"' => is_quoted = !is_quoted,
            b'>' if !is_quoted => return at + 1,
            _ => {}
        }
    }
    text.len()
}

/// Resolves a path relative to a page into a path from the site root.
fn resolved(from: &str, path: &str) -> String {
    let mut parts: Vec<&str> = from.split('/').collect();
    parts.pop();
    for part in path.split('/') {
        match part {
            "." => {}
            ".." => {
                parts.pop();
            }
            part => parts.push(part),
        }
    }
    parts.join("/")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn moved(html: &str) -> String {
        let prefixes =
            HashMap::from_iter([("t/a/index.html", "c1".to_owned()), ("t/b/index.html", "c2".to_owned())]);
        Move { from: "t/a/index.html", to: "t/all/index.html", prefix: "c1", prefixes: &prefixes }.html(html)
    }

    #[test]
    fn ids_and_their_references_get_the_same_prefix() {
        assert_eq!(
            moved("<h2 id=\"x\">X<a href=\"#x\" aria-labelledby=\"x y\">#</a></h2><g fill=\"url(#p)\"/>"),
            "<h2 id=\"c1-x\">X<a href=\"#c1-x\" aria-labelledby=\"c1-x c1-y\">#</a></h2><g fill=\"url(#c1-p)\"/>"
        );
    }

    #[test]
    fn links_to_merged_pages_become_anchors_and_others_keep_their_target() {
        let link = |url: &str| moved(&format!("<a href=\"{url}\">x</a>"));
        let leads = |url: &str, to: &str| assert_eq!(link(url), format!("<a href=\"{to}\">x</a>"));
        leads("../b/index.html#part", "#c2-part");
        leads("../b/index.html", "#c2");
        leads("#demo:lock-2:scenario=a", "#demo:c1-lock-2:scenario=a");
        leads("../b/index.html#demo:lock:scenario=a", "#demo:c2-lock:scenario=a");
        leads("index.html#own", "#c1-own");
        leads("../glossary/index.html#term", "../glossary/index.html#term");
        leads("../../index.html", "../../index.html");
        leads("picture.png", "../a/picture.png");
        leads("https://a.example/#x", "https://a.example/#x");
        leads("mailto:a@b.example", "mailto:a@b.example");
    }

    #[test]
    fn text_that_looks_like_attributes_stays_text() {
        let text = "<p>id=\"x\" href=\"#x\"</p><!-- id=\"x\" --><b title=\"a > b\" id=\"y\">";
        assert_eq!(moved(text), text.replace("id=\"y\"", "id=\"c1-y\""));
    }
}
