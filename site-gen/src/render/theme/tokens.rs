//! The design tokens of `style.css`, and the list that shows them on a page.
//!
//! A `style-tokens` fence names one token per line, followed by its purpose. Values and swatches come from the style
//! sheet itself. An attribute such as `fill="var(--ink)"` is not an inline style, so the content security policy allows
//! it.

use crate::base::web::html::{escaped, escaped_text};

/// The info string of a code fence that lists design tokens.
pub(crate) const LABEL: &str = "style-tokens";

/// The custom properties that the style sheet declares for the whole page, in declaration order.
#[derive(Debug, Default)]
pub(crate) struct Tokens {
    /// Each token's name, including its leading hyphens, and its value.
    values: Vec<(String, String)>,
}

impl Tokens {
    /// Reads the first `:root` declaration of each token in a style sheet.
    #[must_use]
    pub(crate) fn read(css: &str) -> Self {
        let mut tokens = Self::default();
        for block in without_comments(css).split(":root {").skip(1) {
            let block = block.split('}').next().unwrap_or_default();
            for (name, value) in block.split(';').filter_map(|declaration| declaration.split_once(':')) {
                let name = name.trim();
                if name.starts_with("--") && tokens.value(name).is_none() {
                    tokens.values.push((name.to_owned(), value.trim().to_owned()));
                }
            }
        }
        tokens
    }

    /// Returns the value of the token `name`, or `None` if the style sheet doesn't declare it.
    #[must_use]
    pub(crate) fn value(&self, name: &str) -> Option<&str> {
        self.values.iter().find(|(token, _)| token == name).map(|(_, value)| value.as_str())
    }

    /// Returns the names of all tokens, in declaration order.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.values.iter().map(|(name, _)| name.as_str())
    }

    /// Returns the token names listed in a `style-tokens` fence that the style sheet doesn't declare.
    #[must_use]
    pub(crate) fn unknown<'a>(&self, fence: &'a str) -> Vec<&'a str> {
        lines(fence).map(|(name, _)| name).filter(|name| self.value(name).is_none()).collect()
    }

    /// Renders a `style-tokens` fence as an HTML list with a sample, the name, the value and the purpose of each token.
    #[must_use]
    pub(crate) fn list(&self, fence: &str) -> String {
        let mut html = String::from("<ul class=\"tokens\">\n");
        for (name, meaning) in lines(fence) {
            let value = self.value(name).unwrap_or_default();
            html.push_str(&format!(
                "<li>{}<code>{}</code> <span class=\"value\">{}</span> <span class=\"meaning\">{}</span></li>\n",
                sample(name, value),
                escaped_text(name),
                escaped_text(&shown(value)),
                escaped_text(meaning)
            ));
        }
        html + "</ul>\n"
    }
}

/// Renders an SVG sample of a design token: a color swatch, a text specimen, or a line of the given width.
fn sample(name: &str, value: &str) -> String {
    let name = escaped(name);
    let drawn = if value.starts_with("light-dark(") || value.starts_with('#') {
        format!("<rect class=\"swatch\" width=\"100%\" height=\"100%\" fill=\"var({name})\"/>")
    } else if name.starts_with("--step-") {
        format!("<text x=\"50%\" y=\"72%\" text-anchor=\"middle\" font-size=\"var({name})\">Ag</text>")
    } else if ["serif", "sans", "mono"].iter().any(|family| value.contains(family)) {
        format!("<text x=\"50%\" y=\"72%\" text-anchor=\"middle\" font-family=\"var({name})\">Ag</text>")
    } else {
        // Any other token is assumed to be a length, and is shown as a centered line of that width.
        format!(
            "<line class=\"length\" x1=\"50%\" x2=\"50%\" y1=\"30%\" y2=\"70%\" stroke-width=\"var({name})\"/>"
        )
    };
    format!("<svg aria-hidden=\"true\">{drawn}</svg>")
}

/// Formats `light-dark(#111111, #eeeeee)` as its two colors, and leaves other values unchanged.
fn shown(value: &str) -> String {
    let pair = value.strip_circumfix("light-dark(", ')');
    pair.map_or_else(|| value.to_owned(), |pair| pair.replace(", ", " · "))
}

/// Splits each line of a fence into a token name and its purpose.
fn lines(fence: &str) -> impl Iterator<Item = (&str, &str)> {
    let lines = fence.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.map(|line| {
        line.split_once(char::is_whitespace).map_or((line, ""), |(name, rest)| (name, rest.trim()))
    })
}

fn without_comments(css: &str) -> String {
    let mut text = String::with_capacity(css.len());
    let mut rest = css;
    while let Some((before, comment)) = rest.split_once("/*") {
        text.push_str(before);
        rest = comment.split_once("*/").map_or("", |(_, after)| after);
    }
    text + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    const CSS: &str = "/* :root { --no: 1 } */ @font-face { --not: 1 }\n:root {\n  --ink: light-dark(#111111, #eeeeee);\n\
         \n  --step-1: 2rem; /* large */\n}\n:root[data-x] { --other: 1 }\n@media print { :root { --ink: #000000; --late: 3px } }";

    #[test]
    fn tokens_use_the_first_root_declaration() {
        let tokens = Tokens::read(CSS);
        assert_eq!(tokens.names().collect::<Vec<_>>(), ["--ink", "--step-1", "--late"]);
        assert_eq!(tokens.value("--ink"), Some("light-dark(#111111, #eeeeee)"));
    }

    #[test]
    fn a_list_shows_each_token_in_use_with_its_value_and_meaning() {
        let html = Tokens::read(CSS).list("--ink  text & more\n\n--step-1\n--late x\n");
        assert!(html.contains("fill=\"var(--ink)\"") && html.contains("#111111 · #eeeeee"), "{html}");
        assert!(html.contains("text &amp; more"), "{html}");
        assert!(html.contains("font-size=\"var(--step-1)\""), "{html}");
        assert!(html.contains("stroke-width=\"var(--late)\""), "{html}");
        assert!(!html.contains("style="), "{html}");
    }

    #[test]
    fn an_unknown_token_name_is_detected() {
        assert_eq!(Tokens::read(CSS).unknown("--ink a\n--inc b\n"), ["--inc"]);
    }
}
