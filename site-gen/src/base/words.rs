//! The interface's words in the language of a page.
//!
//! Templates and scripts hold them in English. `templates/words/uk.toml` says what each is in Ukrainian; what a table
//! doesn't have stays English, and a file of that name in a site's own `templates/` adds a language.

mod aliases;

use std::collections::BTreeMap;

use self::aliases::ALIASES;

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
        let mut words: Words = toml::from_str(text)?;
        for (former, current) in ALIASES {
            if let Some(translation) = words.get(*former).cloned() {
                words.entry((*current).to_owned()).or_insert(translation);
            }
        }
        self.0.entry(language.to_lowercase()).or_default().append(&mut words);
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
    let by_alias = || words.get(ALIASES.iter().find(|(former, _)| *former == english)?.1);
    words.get(english).or_else(by_alias).map_or(english, String::as_str)
}

/// The words with their former keys too, for a site's own copy of a script that still uses those.
pub(crate) fn with_former_keys(words: &Words) -> Words {
    let former = ALIASES
        .iter()
        .filter_map(|(former, current)| Some(((*former).to_owned(), words.get(*current)?.clone())));
    former.chain(words.clone()).collect()
}
