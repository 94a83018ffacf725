//! Detects HTML and SVG files that are published unchanged and could run scripts on the site's origin.
//!
//! The pages' content security policy doesn't cover these files, so a file that appears to contain script is published
//! only if authors are trusted. Files are interpreted as the most lenient browser would, and anything ambiguous counts
//! as script. This is not an HTML sanitizer.

use base64::prelude::{BASE64_STANDARD, Engine as _};

use crate::Diagnostic;
use crate::base::files::images::has_image_extension;
use crate::markdown::unescaped;
use crate::site::source::SourceTree;

/// The extensions of files that browsers open as documents, running their scripts.
const ACTIVE: &[&str] = &["htm", "html", "mht", "mhtml", "shtml", "svg", "svgz", "xht", "xhtml", "xml"];

/// Elements that run scripts or embed content that can.
const ELEMENTS: [&str; 8] = ["script", "iframe", "frame", "object", "embed", "applet", "base", "handler"];

/// Removes the files that could run scripts, and returns a warning for each.
pub(crate) fn remove_scripts(tree: &mut SourceTree) -> Vec<Diagnostic> {
    let active = tree.files.extract_if(.., |path, bytes| could_run_script(path.name(), bytes));
    let reported = active.map(|(path, _)| {
        let message = "this file is not published because it could run scripts on the site's origin";
        let diagnostic = Diagnostic::warning("raw-html", path.as_str(), message);
        diagnostic.hint("to publish it, set `trust_raw_html = true` in `site.toml`")
    });
    reported.collect()
}

/// Returns whether a file with this name and content could run a script when a reader opens its URL.
pub(in crate::site) fn could_run_script(name: &str, bytes: &[u8]) -> bool {
    // Some hosts choose the content type from any of a name's extensions. If there is no extension, the browser guesses
    // the type.
    let mut extensions = name.split('.').skip(1);
    let is_guessed = !name.contains('.') && bytes.trim_ascii_start().starts_with(b"<");
    let is_active =
        extensions.any(|extension| ACTIVE.iter().any(|active| active.eq_ignore_ascii_case(extension)));
    (is_guessed || is_xml(bytes) || is_active && !is_binary(name)) && runs_script(bytes)
}

/// Returns whether the last extension indicates a binary file, as in `a.svg.png`.
fn is_binary(name: &str) -> bool {
    has_image_extension(name.as_ref()) && !name.to_lowercase().ends_with("svg")
        || name.ends_with(".zip")
        || name.ends_with(".pdf")
}

/// Whether a file may be XML with elements that a browser recognizes. Hosts serve dozens of extensions as XML, so the
/// extension is not a reliable guide.
fn is_xml(bytes: &[u8]) -> bool {
    // Skip byte order marks and the zero bytes of UTF-16.
    let is_significant = |byte: &u8| !byte.is_ascii_whitespace() && !b"\0\xEF\xBB\xBF\xFE\xFF".contains(byte);
    let mut characters = bytes.iter().copied().filter(is_significant);
    if characters.next() != Some(b'<') {
        return false;
    }
    let text: String = characters.map(char::from).collect();
    ["xmlns", "!ATTLIST", "!ENTITY", "?xml-stylesheet"].iter().any(|marker| text.contains(marker))
}

/// Returns whether a document may contain a script, even an obfuscated one. A document that isn't valid UTF-8 is
/// assumed to contain one.
fn runs_script(bytes: &[u8]) -> bool {
    let Ok(text) = std::str::from_utf8(bytes) else { return true };
    let text = without_inert_drawings(text);
    // A character reference can spell a value, but never markup.
    let (written, text) = (text.to_lowercase(), unescaped(&text).to_lowercase());
    // Custom entities, default attributes, XSLT and unusual encodings can all hide a script, so treat them as scripts.
    if ["<!entity", "<!attlist", "<?xml-stylesheet", "\0"].iter().any(|marker| written.contains(marker))
        || has_odd_encoding(&text)
    {
        return true;
    }
    let squeezed: String = text.chars().filter(|c| !c.is_whitespace() && !c.is_control()).collect();
    // Allow `data:` URLs for fonts, because drawing programs embed fonts in their SVG files.
    let fonts = ["font-woff;", "font-woff2;", "x-font-woff;", "x-font-ttf;"];
    let squeezed =
        fonts.iter().fold(squeezed, |text, font| text.replace(&format!("data:application/{font}"), " "));
    let schemes = ["javascript:", "vbscript:", "data:text/html", "data:image/svg", "data:application"];
    schemes.iter().any(|scheme| squeezed.contains(scheme)) || has_element(&written) || has_handler(&written)
}

/// Removes the start of each `data:` URL that holds an SVG image without a script, such as the logo in a badge.
fn without_inert_drawings(text: &str) -> String {
    const START: &str = "data:image/svg+xml;base64,";
    let mut parts = text.split(START);
    let mut kept = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        // These characters are invalid in Base64, so a browser can't decode anything that follows them.
        let encoded = part.split_once(['"', '\'', ')']).map(|(encoded, _)| encoded);
        let drawing = encoded.and_then(|encoded| BASE64_STANDARD.decode(encoded).ok());
        kept += if drawing.is_some_and(|drawing| !runs_script(&drawing)) { "data:," } else { START };
        kept += part;
    }
    kept
}

fn has_element(text: &str) -> bool {
    text.match_indices('<').any(|(at, _)| {
        let name =
            text[at + 1..].split(|c: char| c.is_ascii_whitespace() || matches!(c, '/' | '<' | '>')).next();
        // Allow for a namespace prefix, as in `<svg:script>`.
        let name = name.unwrap_or_default().rsplit(':').next().unwrap_or_default();
        ELEMENTS.contains(&name)
    })
}

/// Whether the text may contain an event handler attribute such as `onload`. Text between a `>` and the next `<` or
/// quote is skipped, because it can't contain an attribute: either the `>` ends its tag, or it is inside a quoted value
/// that must close first.
fn has_handler(text: &str) -> bool {
    let mut tags = text.split('>').filter_map(|part| part.get(part.find(['<', '"', '\''])?..));
    tags.any(|text| {
        text.match_indices("on").any(|(at, _)| {
            let before = text[..at].chars().next_back();
            let is_start = before.is_some_and(|c| c.is_whitespace() || matches!(c, '/' | '"' | '\'' | ':'));
            let rest = text[at + 2..].trim_start_matches(|c: char| c.is_ascii_lowercase());
            is_start && rest.len() < text.len() - at - 2 && rest.trim_start().starts_with('=')
        })
    })
}

fn has_odd_encoding(text: &str) -> bool {
    let plain = ["utf-8", "utf8", "us-ascii", "ascii", "iso-8859-1", "windows-1252"];
    ["encoding", "charset"].iter().any(|key| {
        text.match_indices(key).any(|(at, _)| {
            let Some(value) = text[at + key.len()..].trim_start().strip_prefix('=') else { return false };
            let value = value.trim_start().trim_start_matches(['"', '\'']);
            !plain.iter().any(|known| value.starts_with(known))
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_font_in_a_drawing_is_not_script() {
        let drawing = |kind: &str| {
            format!("<svg><style>@font-face{{src:url(data:application/{kind};base64,AA)}}</style></svg>")
        };
        assert!(
            !runs_script(drawing("font-woff2").as_bytes()) && !runs_script(drawing("x-font-ttf").as_bytes())
        );
        assert!(
            runs_script(drawing("font-woff+xml").as_bytes()) && runs_script(drawing("xhtml+xml").as_bytes())
        );
    }

    #[test]
    fn a_drawing_inside_a_drawing_is_judged_by_its_own_text() {
        let around = |inner: &str, end: &str| {
            format!(
                "<svg><image href='data:image/svg+xml;base64,{}{end}'/></svg>",
                BASE64_STANDARD.encode(inner)
            )
        };
        let (logo, script) = ("<svg><path/></svg>", "<svg onload='x'/>");
        assert!(!runs_script(around(logo, "").as_bytes()));
        let continued = [" AAAA", "&#65;AAA", "%41AAA"].map(|end| around(logo, end));
        for text in [around(script, ""), around(&around(script, ""), "")].into_iter().chain(continued) {
            assert!(runs_script(text.as_bytes()), "{text}");
        }
    }

    #[test]
    fn every_form_of_script_is_detected() {
        for text in [
            "<svg><script>x</script></svg>",
            "<svg xmlns:s='http://www.w3.org/2000/svg'><s:script>x</s:script></svg>",
            "<svg onload=\"x\">",
            "<svg/onload = x>",
            "<svg a='b'onload='x'>",
            "<svg a='<b>' onload=x>",
            "<é.a:script xmlns:é.a='http://www.w3.org/2000/svg'>x</é.a:script>",
            "<!DOCTYPE svg [<!ATTLIST svg onload CDATA 'x'>]><svg/>",
            "<\0s\0v\0g\0",
            "<svg a=&#62; onload=x>",
            "<textarea><a b='</textarea><img c='>' onerror=x>",
            "<a href='java&#10;script:x'>",
            "<a href='&#x6A;avascript&colon;x'>",
            "<a href='&#X4A;ava&Tab;scr&NewLine;&#105pt:x'>",
            "<a href='data:text&sol;html,x'>",
            "<set attributeName=href to=javascript:x>",
            "<!DOCTYPE svg [<!ENTITY x 'y'>]><svg>&x;</svg>",
            "<?xml version='1.0' encoding='UTF-7'?><svg/>",
            "<iframe src=x>",
            "<use href='data:image/svg+xml,x'/>",
        ] {
            assert!(runs_script(text.as_bytes()), "{text}");
        }
        assert!(runs_script(b"\xFF\xFE<\0s\0"));
    }

    #[test]
    fn drawings_and_plain_pages_are_left_alone() {
        for text in [
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?><svg><text>Based on = it&#160;&amp; more</text></svg>",
            "<svg><foreignObject><div style='color:red'>one</div></foreignObject><image href='data:image/png;base64,x'/></svg>",
            "<pre class='code'>int OneofIndex = 7</pre>",
            "<svg content='&lt;object label=&quot;a&quot;/&gt;'><text>&lt;script&gt;</text></svg>",
            "google-site-verification: google0123.html",
            "<!doctype html><meta charset=\"utf-8\"><title>Not found</title><p><a href=\"/\">Home</a> on a <button>b</button>",
        ] {
            assert!(!runs_script(text.as_bytes()), "{text}");
        }
    }
}
