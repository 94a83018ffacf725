//! Compiles all templates once, and reports their errors as diagnostics with line numbers.

use std::collections::BTreeMap;
use std::path::Path;

use tera::{Context, Kwargs, State, Tera};

use super::text::without_forbidden_chars;
use crate::Diagnostic;
use crate::base::template_errors::TemplateFiles;
use crate::base::words::say;
use crate::site::source::Theme;

/// Compiled templates.
pub(super) struct Templates<'a> {
    /// One template engine per language, because each language has its own interface strings.
    by_language: BTreeMap<&'a str, Tera>,
    theme: &'a Theme,
    folder: &'a Path,
}

impl<'a> Templates<'a> {
    /// Compiles every template that `is_wanted` accepts. `folder` is the template folder named in diagnostics.
    ///
    /// # Errors
    /// Returns diagnostics if any template is invalid, with line numbers where they are known.
    pub(super) fn compile(
        theme: &'a Theme,
        folder: &'a Path,
        is_wanted: impl Fn(&str) -> bool,
        languages: impl IntoIterator<Item = &'a str>,
    ) -> Result<Self, Vec<Diagnostic>> {
        let mut templates = Self { by_language: BTreeMap::new(), theme, folder };
        for language in languages {
            if templates.by_language.contains_key(language) {
                continue;
            }
            let mut tera = Tera::new();
            let words = theme.words.of(language).clone();
            tera.register_filter("say", move |text: &str, _: Kwargs, _: &State<'_>| {
                say(&words, text).to_owned()
            });
            if let Err(error) =
                tera.add_raw_templates(theme.templates.iter().filter(|(name, _)| is_wanted(name)))
            {
                return Err(templates.files().of_compilation(&error));
            }
            templates.by_language.insert(language, tera);
        }
        Ok(templates)
    }

    /// Renders the template `name` with the interface strings of `language`.
    ///
    /// # Errors
    /// Returns a diagnostic if rendering fails, with a line number where it is known.
    pub(super) fn render(
        &self,
        name: &str,
        context: &Context,
        language: &str,
    ) -> Result<String, Box<Diagnostic>> {
        let Some(tera) = self.by_language.get(language).or_else(|| self.by_language.values().next()) else {
            return Ok(String::new());
        };
        tera.render(name, context)
            .map(without_forbidden_chars)
            .map_err(|error| Box::new(self.files().of_rendering(name, &error)))
    }

    fn files(&self) -> TemplateFiles {
        TemplateFiles { texts: self.theme.templates.clone(), folders: vec![self.folder.to_owned()] }
    }
}
