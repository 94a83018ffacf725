//! The languages of a site's interface.

use std::collections::BTreeSet;

use crate::base::locale::language;
use crate::render::assets;
use crate::site::Site;
use crate::site::source::Theme;
use crate::{Diagnostic, Output};

fn languages(site: &Site) -> BTreeSet<&str> {
    site.pages.iter().map(|page| site.language(page)).collect()
}

/// Adds the interface strings that scripts need, for each language other than English.
pub(crate) fn add_scripts(site: &Site, theme: &Theme, output: &mut Output, assets: &mut assets::AssetUrls) {
    for language in languages(site) {
        let words = theme.words.of(language);
        if words.is_empty() {
            continue;
        }
        let script = format!("globalThis.bookWords={};", serde_json::json!(words));
        let name = format!("words/{language}.js");
        let url = assets::hashed_name(&name, script.as_bytes());
        output.files.insert(url.clone(), script.into());
        assets.insert(name, url);
    }
}

/// Returns a note for each language whose interface stays in English, on its first page.
pub(crate) fn missing(site: &Site, theme: &Theme) -> Vec<Diagnostic> {
    const RULE: &str = "ignored-setting";
    // An invalid tag has its own warning.
    let is_valid = |tag: &str| !tag.is_empty() && language::check(tag, RULE, "").is_none();
    let missing = languages(site).into_iter().filter(|tag| !theme.words.covers(tag) && is_valid(tag));

    let notes = missing.filter_map(|tag| {
        let mut written = site.pages.iter().filter(|page| page.document.is_some() && !page.is_borrowed);
        let page = written.find(|page| site.language(page) == tag)?;
        let message = format!("the interface has no translation for `{tag}`, so it is in English; add one in `templates/words/{tag}.toml`");
        Some(Diagnostic::warning(RULE, page.file(), message).note())
    });
    notes.collect()
}
