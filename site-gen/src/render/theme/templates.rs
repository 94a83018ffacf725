//! Compiles all templates once, and reports their errors as diagnostics with line numbers.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use tera::{Context, Kwargs, State, Tera};

use crate::Diagnostic;
use crate::base::caching::hash::Parts;
use crate::base::caching::memo::Memo;
use crate::base::diagnostic::template_errors::TemplateFiles;
use crate::base::locale::words::say;
use crate::render::html::text::without_forbidden_chars;
use crate::site::source::Theme;

/// Compiled templates.
pub(crate) struct Templates<'a> {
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
    pub(crate) fn compile(
        theme: &'a Theme,
        folder: &'a Path,
        is_wanted: impl Fn(&str) -> bool,
        languages: impl IntoIterator<Item = &'a str>,
    ) -> Result<Self, Vec<Diagnostic>> {
        let mut templates = Self { by_language: BTreeMap::new(), theme, folder };
        let sources = Vec::from_iter(theme.templates.iter().filter(|(name, _)| is_wanted(name)));
        let parsed = parse(&sources);
        let parsed = (*parsed).as_ref().map_err(|error| templates.files().of_compilation(error))?;

        for language in languages {
            if templates.by_language.contains_key(language) {
                continue;
            }
            let mut tera = parsed.clone();
            let words = theme.words.of(language).clone();
            tera.register_filter("say", move |text: &str, _: Kwargs, _: &State<'_>| {
                say(&words, text).to_owned()
            });
            templates.by_language.insert(language, tera);
        }
        Ok(templates)
    }

    /// Renders the template `name` with the interface strings of `language`.
    ///
    /// # Errors
    /// Returns a diagnostic if rendering fails, with a line number where it is known.
    pub(crate) fn render(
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

/// Parses templates, given as names and texts, into an engine whose interface strings are in English.
fn parse(sources: &[(&String, &String)]) -> Arc<Result<Tera, tera::Error>> {
    static PARSED: Memo<Result<Tera, tera::Error>> = Memo::new();

    let mut inputs = Parts::default();
    for (name, text) in sources {
        inputs.add(name).add(text);
    }

    PARSED.get(inputs.key(), || {
        let mut tera = Tera::new();
        tera.register_filter("say", |text: &str, _: Kwargs, _: &State<'_>| text.to_owned());
        tera.register_filter("language_tag", |tag: &str, _: Kwargs, _: &State<'_>| tag.replace('_', "-"));
        tera.add_raw_templates(sources.iter().copied())?;
        Ok(tera)
    })
}
