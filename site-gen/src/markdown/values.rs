//! Values that a text asks for by name: `{{< param version >}}` and `{{< version >}}` of Hugo, `{{ version }}` of MkDocs' macros,
//! `{{ $frontmatter.version }}` of VitePress.

use super::html::{self, Token};
use super::prepare::Prepared;
use super::shortcode::Shortcode;

/// What is asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Wanted<'a> {
    /// A value of the page's front matter or of the tool's configuration, by its path of keys.
    Value(&'a str),
    /// What a shortcode of the project's own says, by its name.
    Shortcode(&'a str),
}

/// The most bytes between the braces.
const WRITTEN_MAX: usize = 100;

impl<'a> Wanted<'a> {
    /// The one that a text begins with, and its bytes.
    fn at(text: &'a str) -> Option<(Self, usize)> {
        let text = &text[..text.floor_char_boundary(WRITTEN_MAX)];
        if let Some(shortcode) = Shortcode::at(text) {
            let wanted = match shortcode.name {
                "param" => Self::Value(shortcode.said(&[""])?),
                name => Self::Shortcode(name),
            };
            return Some((wanted, shortcode.written.len()));
        }
        let (inside, _) = text.strip_prefix("{{")?.split_once("}}")?;
        let name = inside.trim().trim_start_matches("$frontmatter.").trim_start_matches("page.meta.");
        Some((Self::Value(name), inside.len() + "{{}}".len()))
    }

    /// All that a text asks for.
    pub(crate) fn all_in(text: &'a str) -> impl Iterator<Item = Self> {
        memchr::memmem::find_iter(text.as_bytes(), "{{").filter_map(|at| Some(Self::at(&text[at..])?.0))
    }

    /// Its name among what a page brings in. No file can be asked for by it.
    pub(crate) fn name(self) -> String {
        format!(":{self:?}")
    }
}

/// A value in the place of some bytes.
pub(super) struct Filled {
    pub(super) length: usize,
    pub(super) text: String,
    /// Whether markup in it is meant as such.
    pub(super) is_markup: bool,
}

/// The most bytes of all values in a page: a short name may stand for a long text thousands of times.
const FILLED_MAX: usize = 1 << 20;

impl Prepared<'_> {
    /// Counts a value that is put into the page. False where there were enough.
    pub(super) fn has_room_for(&self, value: &str) -> bool {
        self.filled.set(self.filled.get() + value.len());
        self.filled.get() <= FILLED_MAX
    }

    /// The value that a text begins by asking for, if the page or its project has it.
    pub(super) fn filled(&self, text: &str) -> Option<Filled> {
        let (wanted, length) = Wanted::at(text)?;
        let is_read = self.dialect.has_macros || text[2..].starts_with(['<', '%']);
        let own = match wanted {
            Wanted::Value(name) => self.front_matter.and_then(|front_matter| front_matter.shown(name)),
            Wanted::Shortcode(_) => None,
        };
        let value = own
            .or_else(|| self.values?.get(&wanted.name()).cloned())
            .filter(|value| is_read && self.has_room_for(value))?;
        let is_markup = text.starts_with("{{%") || matches!(wanted, Wanted::Shortcode(_));
        Some(Filled { length, text: value, is_markup })
    }

    /// Those in some code, each with where it begins.
    pub(super) fn filled_in(&self, code: &str) -> Vec<(usize, Filled)> {
        let mut end = 0;
        let found = code.match_indices("{{").filter_map(|(at, _)| {
            // `${{ … }}` is an expression of GitHub's workflows.
            let filled = self.filled(&code[at..]).filter(|_| at >= end && !code[..at].ends_with('$'))?;
            end = at + filled.length;
            // In code, the tags of a shortcode only colour it.
            let texts = html::tokens(&filled.text).into_iter().filter_map(|(token, _)| match token {
                Token::Text(text) | Token::RawText(text) => Some(html::unescaped(text)),
                _ => None,
            });
            let text = if filled.is_markup { texts.collect() } else { filled.text.clone() };
            Some((at, Filled { text, ..filled }))
        });
        found.collect()
    }
}
