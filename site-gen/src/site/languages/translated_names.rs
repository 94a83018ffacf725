//! Translates the site's title and the labels of its navigation with the site's own tables in `templates/words/`.

use super::home_of;
use crate::base::locale::words::Tables;
use crate::site::Site;
use crate::site::config::Config;

impl Config {
    /// Returns the site's title in a language.
    pub(crate) fn title_in<'a>(&'a self, language: &str, tables: &'a Tables) -> &'a str {
        tables.own(language, &self.title)
    }
}

impl Site {
    /// Translates the navigation's headings, the titles that pages take from a folder or from the site, and the names of
    /// figures.
    pub(crate) fn translate_names(&mut self, config: &Config, tables: &Tables) {
        let translate = |name: &mut String, folder: &str| {
            let language = self.homes.get(home_of(&self.homes, folder)).unwrap_or(&config.language);
            *name = tables.own(language, name).to_owned();
        };

        for (home, entries) in &mut self.navigation.listed {
            entries.iter_mut().for_each(|entry| translate(&mut entry.name, home));
        }
        for page in &mut self.pages {
            if page.document.is_none() || page.title == config.title {
                translate(&mut page.title, &page.folder);
            }
        }
        self.name_figures(tables);
    }
}
