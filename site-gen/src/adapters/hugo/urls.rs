//! Computes the URL that Hugo gives to a page, based on its path, its `slug` or `url` field, or a pattern in
//! `permalinks`.

use jiff::civil::DateTime;
use serde_json::Value;
use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

use super::config::LanguageSettings;
use super::front_matter::{Dates, Fields};
use super::publisher::{Entry, Kind};
use crate::adapters::shared::publisher::folder_url;
use crate::base::files::path::normal;
use crate::base::formats::values::member;
use crate::site::pages::cascade::Rule;

/// The inputs from which a page's URL is built.
pub(super) struct Page<'a> {
    pub(super) entry: &'a Entry<'a>,
    pub(super) fields: &'a Fields<'a>,
    pub(super) dates: &'a Dates,
    pub(super) settings: LanguageSettings<'a>,
    /// The URL prefix of the page's language, which may be empty.
    pub(super) prefix: &'a str,
    /// The path of the nearest section that contains the page.
    pub(super) section: &'a str,
}

impl Page<'_> {
    /// Returns the path of the file that Hugo writes for the page, or `None` if a permalink pattern cannot be
    /// evaluated.
    pub(super) fn url(&self) -> Option<String> {
        let Self { entry, prefix, .. } = *self;
        if entry.kind == Kind::Home {
            return Some(folder_url(prefix));
        }

        if let Some(url) = self.fields.text("url") {
            let prefix = if url.starts_with('/') { "" } else { prefix };
            let url = format!("{prefix}/{}", self.expand(&url)?);
            return Some(if url.ends_with(".html") || url.ends_with(".htm") {
                normal("", &url)
            } else {
                folder_url(&url)
            });
        }

        let path = match (self.pattern(), self.slug()) {
            (Some(pattern), _) => self.expand(pattern)?,
            (None, Some(slug)) if entry.kind == Kind::Page => {
                let folder = self.normalized(entry.page_path().rsplit_once('/').unwrap_or_default().0);
                format!("{folder}/{slug}")
            }
            (None, _) => self.normalized(&entry.page_path()),
        };
        let path = normal("", &self.urlized(&format!("{prefix}/{path}")));
        Some(if entry.kind == Kind::Page && self.is_ugly() { path + ".html" } else { folder_url(&path) })
    }

    fn slug(&self) -> Option<String> {
        self.fields
            .text("slug")
            .map(|slug| slug.trim_matches('-').to_owned())
            .or_else(|| self.dates.slug.clone())
    }

    /// The top-level folder of the page; empty for a page at the root.
    fn top_section(&self) -> &str {
        self.section.split('/').next().unwrap_or_default()
    }

    fn is_ugly(&self) -> bool {
        self.settings.is_on("uglyURLs") || self.settings.is_on(&format!("uglyURLs.{}", self.top_section()))
    }

    /// Returns the pattern in `permalinks` that applies to this page, if any.
    fn pattern(&self) -> Option<&str> {
        let permalinks = self.settings.get("permalinks")?;
        if permalinks.is_array() {
            let mut rules = Rule::all(permalinks).into_iter();
            let rule = rules.find(|rule| rule.matches(&self.entry.logical, self.settings.language))?;
            return member(rule.values, "pattern")?.as_str();
        }

        // Patterns are in `permalinks.page` or `permalinks.section`. A regular page also uses those directly in
        // `permalinks`.
        let (kind, top_level) =
            if self.entry.kind == Kind::Page { ("page", Some(permalinks)) } else { ("section", None) };
        let tables = member(permalinks, kind).into_iter().chain(top_level).filter_map(Value::as_object);

        // The longest folder that contains the page wins.
        let path = format!("{}/", self.entry.page_path().to_lowercase());
        let matching = tables.flatten().filter_map(|(key, pattern)| {
            let folder = key.trim_matches([' ', '/']).to_lowercase();
            let applies = if folder.is_empty() {
                self.section.is_empty()
            } else {
                path.starts_with(&format!("{folder}/"))
            };
            Some((folder.len(), pattern.as_str().filter(|_| applies)?))
        });
        matching.max_by_key(|(length, _)| *length).map(|(_, pattern)| pattern)
    }

    /// Expands the tokens in a permalink pattern, such as `:year`. Returns `None` if a token cannot be evaluated.
    fn expand(&self, pattern: &str) -> Option<String> {
        // The colon in a slice such as `:sections[1:]` doesn't start a token, so replace it with a semicolon.
        let mut masked = String::new();
        let mut is_in_slice = false;
        for character in pattern.chars() {
            is_in_slice = character == '[' || (is_in_slice && character != ']');
            masked.push(if is_in_slice && character == ':' { ';' } else { character });
        }

        let mut parts = masked.split(':');
        let mut url = parts.next()?.to_owned();
        for part in parts {
            let name_end = part.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(part.len());
            let has_slice = part[name_end..].starts_with('[');
            let token_end =
                if has_slice { part.find(']').map_or(part.len(), |end| end + 1) } else { name_end };
            let (token, rest) = part.split_at(token_end);
            url = url + &self.token(token)? + rest;
        }
        Some(url)
    }

    /// Returns the URL text for a permalink token without its colon, such as `slug`, or `None` if it can't be
    /// evaluated.
    fn token(&self, token: &str) -> Option<String> {
        let path = self.entry.page_path();
        let name = path.rsplit('/').next().unwrap_or_default();
        let file_name = if self.entry.kind == Kind::Page { name } else { "" };
        let title = || self.fields.text("title").unwrap_or_default();

        let text = match token {
            "section" => self.normalized(self.top_section()),
            "sections" => self.normalized(self.section),
            "title" => title(),
            "slug" => self.slug().unwrap_or_else(title),
            "filename" => file_name.to_owned(),
            "slugorfilename" => self.slug().unwrap_or_else(|| file_name.to_owned()),
            "contentbasename" => name.to_owned(),
            "slugorcontentbasename" => self.slug().unwrap_or_else(|| name.to_owned()),
            _ => match token.strip_circumfix("sections[", ']') {
                Some(slice) => self.normalized(&sliced(self.section, slice)?),
                None => self.date_token(token)?,
            },
        };

        Some(self.urlized(&text))
    }

    /// Formats the page's date for a named token or a part of Go's reference date, January 2, 2006. A page without a
    /// date uses Go's zero time, in the year 1.
    fn date_token(&self, token: &str) -> Option<String> {
        let format = match token {
            "year" => "%-Y",
            "2006" => "%Y",
            "06" => "%y",
            "month" | "01" => "%m",
            "1" => "%-m",
            "monthname" | "January" => "%B",
            "Jan" => "%b",
            "day" | "02" => "%d",
            "2" => "%-d",
            "weekday" => "%w",
            "weekdayname" | "Monday" => "%A",
            "yearday" => "%-j",
            _ => return None,
        };

        let date = self.dates.date.ok()?.map_or(DateTime::constant(1, 1, 1, 0, 0, 0, 0), |date| date.local);
        jiff::fmt::strtime::format(format, date).ok()
    }

    /// Replaces the spaces in a page path with dashes, as Hugo does unless `disablePathToLower` is set.
    fn normalized(&self, path: &str) -> String {
        if self.settings.is_on("disablePathToLower") { path.to_owned() } else { path.replace(' ', "-") }
    }

    /// Converts text to a URL path as Hugo does: lowercases it by default, removes disallowed characters, and replaces
    /// spaces with dashes.
    fn urlized(&self, text: &str) -> String {
        let text =
            if self.settings.is_on("disablePathToLower") { text.to_owned() } else { text.to_lowercase() };
        let text: String = if self.settings.is_on("removePathAccents") {
            text.nfd().filter(|c| !is_combining_mark(*c)).nfc().collect()
        } else {
            text
        };

        let mut url = String::new();
        let mut needs_dash = false;
        for character in text.chars() {
            if character.is_alphanumeric() || is_combining_mark(character) || "./\\_#+~-@".contains(character)
            {
                if needs_dash && character != '-' {
                    url.push('-');
                }
                needs_dash = false;
                url.push(character);
            } else {
                // Defer the dash to the next kept character, so that spaces collapse and trailing ones are dropped.
                needs_dash |= character.is_whitespace() && !url.is_empty() && !url.ends_with('-');
            }
        }
        url
    }
}

/// Returns the segments of `section` that a `:sections[…]` token selects. `slice` uses a semicolon in place of Hugo's
/// colon, as in `1;`, `;last` or `0`.
fn sliced(section: &str, slice: &str) -> Option<String> {
    let names: Vec<_> = section.split('/').collect();
    let index = |text: &str, default: usize| match text {
        "" => Some(default),
        "last" => Some(names.len() - 1),
        number => number.parse::<usize>().ok().map(|index| index.min(names.len())),
    };
    let range = match slice.split_once(';') {
        Some((start, end)) => index(start, 0)?..index(end, names.len())?,
        None => index(slice, 0)?..index(slice, 0)? + 1,
    };
    Some(names.get(range).unwrap_or_default().join("/"))
}
