//! The interface's words in the language of a page.
//!
//! Templates and scripts hold them in English. `templates/words/uk.toml` says what each is in Ukrainian; what a table
//! doesn't have stays English, and a file of that name in a site's own `templates/` adds a language.

use std::collections::BTreeMap;

/// English → another language; empty for English.
pub type Words = BTreeMap<String, String>;

/// Every table there is, by language.
#[derive(Debug, Clone, Default)]
pub struct Tables(BTreeMap<String, Words>);

static ENGLISH: Words = Words::new();

impl Tables {
    /// Reads the table of a language.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn add(&mut self, language: &str, text: &str) -> Result<(), toml::de::Error> {
        self.0.entry(language.to_lowercase()).or_default().append(&mut toml::from_str(text)?);
        Ok(())
    }

    /// The words of a language, by its tag such as `uk` or `pt-BR`; English where there are none.
    #[must_use]
    pub fn of(&self, language: &str) -> &Words {
        let tag = language.to_lowercase().replace('_', "-");
        let first = tag.split('-').next().unwrap_or_default();
        self.0.get(&tag).or_else(|| self.0.get(first)).unwrap_or(&ENGLISH)
    }
}

/// A word of the interface.
#[must_use]
pub fn say<'a>(words: &'a Words, english: &'a str) -> &'a str {
    words.get(english).map_or(english, String::as_str)
}
