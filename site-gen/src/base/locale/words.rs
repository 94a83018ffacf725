//! Translations of the interface text into a page's language.
//!
//! Templates and scripts contain the English strings. For example, `templates/words/uk.toml` maps them to Ukrainian.
//! Strings that are missing from a table stay in English. A site can add a language by putting such a file in its own
//! `templates/`.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::OnceLock;

use super::language::TAG_MAX;

/// A map from English strings to their translations. It is empty for English.
pub type Words = BTreeMap<String, String>;

/// All translation tables, by language.
#[derive(Debug, Clone, Default)]
pub struct Tables(BTreeMap<String, Table>);

/// The translations for one language tag.
#[derive(Clone, Default)]
struct Table {
    /// The text of the built-in file. It is parsed only if the site uses the language.
    built_in: &'static str,
    /// The site's own strings.
    own: Words,
    /// The result of [`Tables::of`].
    merged: OnceLock<Words>,
}

/// Cache keys include this output, so it must not depend on whether the table has been used.
impl fmt::Debug for Table {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} {:?}", blake3::hash(self.built_in.as_bytes()), self.own)
    }
}

static ENGLISH: Words = Words::new();

impl Tables {
    /// Parses and adds a language's table.
    ///
    /// # Errors
    /// Returns the parse error and its location if the table is invalid.
    pub fn add(&mut self, language: &str, text: &str) -> Result<(), toml::de::Error> {
        let mut words: Words = toml::from_str(text)?;
        self.edit(language).own.append(&mut words);
        Ok(())
    }

    /// Adds a built-in table, which must be valid.
    pub(crate) fn add_built_in(&mut self, language: &str, text: &'static str) {
        self.edit(language).built_in = text;
    }

    fn edit(&mut self, language: &str) -> &mut Table {
        for table in self.0.values_mut() {
            table.merged.take();
        }
        self.0.entry(normalized(language)).or_default()
    }

    /// Returns the translations for a language tag, such as `uk` or `pt-BR`. A site's own strings take precedence over
    /// the built-in ones, and then a regional table over that of the primary language.
    #[must_use]
    pub fn of(&self, language: &str) -> &Words {
        let tables = Vec::from_iter(fallbacks(language).iter().filter_map(|tag| self.0.get(tag)));
        let Some(closest) = tables.last() else { return &ENGLISH };
        closest.merged.get_or_init(|| {
            let mut words = Words::new();
            words.extend(
                tables.iter().flat_map(|table| toml::from_str::<Words>(table.built_in).unwrap_or_default()),
            );
            words.extend(tables.iter().flat_map(|table| table.own.clone()));
            words
        })
    }

    /// Translates a text that the author wrote, such as the footer. The built-in tables don't apply to it.
    pub(crate) fn own<'a>(&'a self, language: &str, text: &'a str) -> &'a str {
        let tags = fallbacks(language);
        tags.iter().rev().find_map(|tag| self.0.get(tag)?.own.get(text)).map_or(text, String::as_str)
    }

    /// Whether a language is English or has a table.
    pub(crate) fn covers(&self, language: &str) -> bool {
        fallbacks(language).iter().any(|tag| tag == "en" || self.0.contains_key(tag))
    }
}

/// Returns the one spelling of a language tag under which its table is stored.
fn normalized(language: &str) -> String {
    let tag = language.to_lowercase().replace('_', "-");
    match tag.strip_prefix("zh-") {
        // These regions use traditional characters.
        Some(region @ ("tw" | "hk" | "mo")) => format!("zh-hant-{region}"),
        _ => tag,
    }
}

/// Returns the tags whose tables apply to a language, from the most general one: `pt`, then `pt-br`.
fn fallbacks(language: &str) -> Vec<String> {
    let tag = normalized(language);
    let ends = tag.match_indices('-').map(|(end, _)| end).chain([tag.len()]);
    ends.take_while(|end| *end <= TAG_MAX).map(|end| tag[..end].to_owned()).collect()
}

/// Translates an interface string.
#[must_use]
pub(crate) fn say<'a>(words: &'a Words, english: &'a str) -> &'a str {
    words.get(english).map_or(english, String::as_str)
}
