//! Recognizes the attributes that make an element invisible.

use super::Tag;

/// The declarations that hide an element, in lowercase and without spaces.
const HIDING_DECLARATIONS: [&str; 5] =
    ["content-visibility:hidden", "display:none", "opacity:0", "visibility:collapse", "visibility:hidden"];

/// The classes that hide an element in mdBook, Quarto and the common CSS frameworks.
const HIDING_CLASSES: [&str; 3] = ["d-none", "hidden", "is-hidden"];

/// The starts of Tailwind's classes that display an element.
const DISPLAY_UTILITIES: [&str; 7] = ["block", "contents", "flex", "grid", "inline", "list-item", "table"];

/// What makes an element invisible.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::markdown) enum Invisibility {
    /// The `hidden` attribute or an inline style, which every browser applies.
    Inline,
    /// A class, which needs a style sheet.
    Class,
}

/// Whether some markup has a word that [`Tag::invisibility`] needs. This is much faster than tokenizing it.
pub(in crate::markdown) fn may_be_invisible(markup: &str) -> bool {
    let markup = markup.to_ascii_lowercase();
    ["hidden", "none", "opacity", "collapse"].iter().any(|word| markup.contains(word))
}

impl Tag<'_> {
    pub(in crate::markdown) fn invisibility(&self) -> Option<Invisibility> {
        // A reader can reveal an element with `hidden="until-found"`, and JSX turns the attribute off with `{false}`.
        let is_on = |value: &str| value != "until-found" && value != "{false}";
        if self.attribute("hidden").is_some_and(is_on) || self.has_hiding_style() {
            return Some(Invisibility::Inline);
        }
        self.has_hiding_class().then_some(Invisibility::Class)
    }

    fn has_hiding_style(&self) -> bool {
        let style = match self.attribute("style") {
            None => return false,
            // The tokenizer ends JSX's `{{ display: 'none' }}`, and a value in curly quotes, at its first space.
            Some(style) if style.starts_with(['{', '“', '‘']) => self.source,
            Some(style) => style,
        };
        let style = style.to_ascii_lowercase().replace(|c: char| c.is_whitespace() || "'\"".contains(c), "");
        // A fade-in starts transparent.
        let hides = |declaration: &str| {
            HIDING_DECLARATIONS.contains(&declaration)
                && !(declaration == "opacity:0" && style.contains("animation"))
        };
        style.split([';', ',', '{', '}', '!', '>', '“', '”', '‘', '’']).any(hides)
    }

    /// The classes include those of an attribute list, in which `.hidden` is read as the name of an attribute.
    fn has_hiding_class(&self) -> bool {
        let written = self.attribute("class").or(self.attribute("classname")).unwrap_or_default();
        let listed = self.attributes.iter().filter_map(|(name, _)| name.strip_prefix('.'));
        let classes = Vec::from_iter(written.split_whitespace().chain(listed));

        // `hidden md:block` and `d-none d-md-block` show the element on some screens.
        let reveals = |class: &&str| match class.rsplit_once(':') {
            Some((_, utility)) => {
                DISPLAY_UTILITIES.iter().any(|display| utility.trim_start_matches('!').starts_with(display))
            }
            None => class.starts_with("d-") && !class.ends_with("-none"),
        };
        classes.iter().any(|class| HIDING_CLASSES.contains(class)) && !classes.iter().any(reveals)
    }
}
