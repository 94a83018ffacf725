//! Finds the files that a text mentions, in any syntax.
//!
//! A mention is a file's whole name. If the path that ends in this name leads to a file, it means only that file.
//! Otherwise, it may mean any file of that name.

use std::collections::BTreeSet;

use foldhash::HashMap;
use unicode_normalization::UnicodeNormalization as _;

use crate::base::files::path::{case_folded, normal};
use crate::base::web::url::decoded;
use crate::site::links::Fallbacks;

/// The maximum length of the folders before a mentioned name, in bytes.
const FOLDERS_MAX: usize = 255;

/// A set of files, by their paths from the content folder.
pub(super) type Files<'a> = BTreeSet<&'a str>;

/// The files that a text can mention. The keys are in Unicode's composed form.
#[derive(Default)]
pub(in crate::site) struct FileIndex<'a> {
    by_path: HashMap<String, &'a str>,
    /// The keys have no uppercase ASCII letters.
    by_name: HashMap<String, Vec<&'a str>>,
    by_folded_name: HashMap<String, Vec<&'a str>>,
    /// The keys of `by_name` by their last words, each with the offset at which that word ends.
    by_last_word: HashMap<String, BTreeSet<(usize, String)>>,
    /// The site's base URL, without the scheme.
    pub(super) own_url: Option<&'a str>,
    fallbacks: Fallbacks,
}

/// An occurrence of a file's name in a text.
pub(super) struct Mention<'i, 'a> {
    pub(super) name: &'i str,
    /// All files of this name.
    pub(super) namesakes: &'i [&'a str],
    /// The file that the written path leads to.
    pub(super) resolved: Option<&'a str>,
    /// The text before the name, up to [`FOLDERS_MAX`].
    pub(super) before: String,
    /// Whether the name ends the label of a Markdown link.
    pub(super) is_label: bool,
}

/// What a text refers to.
pub(super) struct Scan<'i, 'a> {
    pub(super) mentions: Vec<Mention<'i, 'a>>,
    /// The paths in the URLs that are not known to be this site's, without the leading slash.
    pub(super) remote_paths: Vec<String>,
}

impl<'a> FileIndex<'a> {
    pub(super) fn new(files: Files<'a>, base_url: Option<&'a str>, fallbacks: Fallbacks) -> Self {
        let own_url = base_url.and_then(split_url).map(|(_, url)| url);
        let mut index = Self { own_url, fallbacks, ..Self::default() };

        for file in files {
            let path: String = file.nfc().collect();
            let name = path.rsplit('/').next().unwrap_or_default();
            let key = name.to_ascii_lowercase();
            if let Some((end, word)) = words(name).last() {
                index.by_last_word.entry(word.to_owned()).or_default().insert((end, key.clone()));
            }
            index.by_folded_name.entry(case_folded(name)).or_default().push(file);
            index.by_name.entry(key).or_default().push(file);
            index.by_path.insert(path, file);
        }
        index
    }

    /// Returns the file that a decoded path leads to from `folder`.
    pub(super) fn resolve(&self, folder: &str, written: &str) -> Option<&'a str> {
        let path = normal(if written.starts_with('/') { "" } else { folder }, written);
        let find = |path: String| {
            let path = if path.is_ascii() { path } else { path.nfc().collect() };
            self.by_path.get(&path).copied()
        };
        find(path).or_else(|| self.fallbacks.paths(folder, written).find_map(find))
    }

    /// Returns the files that have the name of a destination that leads nowhere, regardless of case.
    pub(super) fn namesakes(&self, folder: &str, destination: &str) -> Files<'a> {
        let path = decoded(destination);
        let name = path.rsplit('/').next().unwrap_or_default();
        if !name.contains('.') || split_url(&path).is_some() || self.resolve(folder, &path).is_some() {
            return Files::new();
        }

        self.by_folded_name.get(&case_folded(name)).into_iter().flatten().copied().collect()
    }

    /// Returns the rest of a URL that starts with the site's base URL.
    pub(super) fn own_path<'t>(&self, url: &'t str) -> Option<&'t str> {
        split_url(url)?.1.strip_prefix(self.own_url?)
    }

    /// Returns the files whose URLs on this site are in a text.
    pub(super) fn at_own_urls(&self, text: &str) -> Files<'a> {
        let paths = tokens(text)
            .filter_map(|token| self.own_path(token)?.trim_end_matches(ends_url).split(['?', '#']).next());
        paths.filter_map(|path| self.resolve("", &decoded(path.trim_end_matches(['.', ',', ';'])))).collect()
    }

    /// Scans a text whose relative paths start at `folder`.
    pub(super) fn scan(&self, folder: &str, text: &str) -> Scan<'_, 'a> {
        let mut plain = String::with_capacity(text.len());
        let mut remote_paths = Vec::new();
        for token in tokens(&unescaped(text)) {
            let Some((before, url)) = split_url(token) else {
                plain.extend(decoded(token).nfc());
                continue;
            };

            plain.extend([before, " "]);
            if let Some(path) = self.own_path(token) {
                plain.push('/');
                plain.extend(decoded(path).nfc());
            } else if let Some((_, rest)) = url.trim_end_matches(ends_url).split_once('/') {
                let path = rest.split(['?', '#']).next().unwrap_or_default();
                remote_paths.push(decoded(path.trim_end_matches(['.', ','])));

                // In a list, such as a row of CSV, a local path can follow the URL.
                let paths = rest.split(',').skip(1).filter(|field| self.resolve(folder, field).is_some());
                plain.extend(paths.flat_map(|field| field.nfc().chain([' '])));
            }
        }

        let mentions = words(&plain).filter_map(|(end, word)| self.mention(folder, &plain, word, end));
        Scan { mentions: mentions.collect(), remote_paths }
    }

    /// Returns the mention of the longest name whose last word is `word`, which ends at `word_end` in `text`.
    fn mention(&self, folder: &str, text: &str, word: &str, word_end: usize) -> Option<Mention<'_, 'a>> {
        let starts_word = |start: usize| start == 0 || text[..start].ends_with(is_separator);
        let (start, name) = self.by_last_word.get(word)?.iter().rev().find_map(|(offset, name)| {
            let start = word_end.checked_sub(*offset)?;
            let written = text.get(start..start + name.len())?;
            (written.eq_ignore_ascii_case(name) && starts_word(start)).then_some((start, name))
        })?;
        let end = start + name.len();

        // A folder's name can contain spaces, so the path may start at any earlier word.
        let earliest = text.floor_char_boundary(start.saturating_sub(FOLDERS_MAX));
        let resolved = (earliest..=start)
            .filter(|at| text.is_char_boundary(*at) && starts_word(*at) && !text[..*at].ends_with('/'))
            .map(|at| &text[at..end])
            // An inner `..` would cancel the words before the real path.
            .filter(|path| !path.trim_start_matches(['.', '/']).contains("/../"))
            .find_map(|path| self.resolve(folder, path));

        Some(Mention {
            name,
            namesakes: self.by_name.get(name)?,
            resolved,
            before: text[earliest..start].to_owned(),
            is_label: text[end..].trim_start_matches(['`', '*']).starts_with("]("),
        })
    }
}

impl<'a> Mention<'_, 'a> {
    pub(super) fn has_folder(&self) -> bool {
        self.before.ends_with('/')
    }

    /// Returns the files of this name whose paths end in the most of the written folders.
    pub(super) fn closest(&self) -> Files<'a> {
        let shared_folders = |file: &str| {
            let pairs = file.rsplit('/').zip(self.before.rsplit('/')).skip(1);
            let shared = pairs.take_while(|(folder, written)| {
                written
                    .strip_suffix(*folder)
                    .is_some_and(|rest| rest.is_empty() || rest.ends_with(is_separator))
            });
            if self.has_folder() { shared.count() } else { 0 }
        };

        let most = self.namesakes.iter().copied().map(shared_folders).max();
        self.namesakes.iter().copied().filter(|file| Some(shared_folders(file)) == most).collect()
    }
}

/// Splits a text after each character that can end a URL. Paired parentheses inside a URL are part of it.
fn tokens(mut text: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let mut parts = text.split_inclusive(ends_url);
        let mut token = parts.next()?;
        let is_url = token.contains("://");
        while is_url
            && token.ends_with('(')
            && let Some(inside) = parts.next().filter(|part| part.ends_with(')'))
        {
            token = &text[..token.len() + inside.len() + parts.next().map_or(0, str::len)];
        }

        text = &text[token.len()..];
        Some(token)
    })
}

fn ends_url(character: char) -> bool {
    character.is_whitespace() || "()<>[]\"'`".contains(character)
}

fn is_separator(character: char) -> bool {
    !character.is_ascii_alphanumeric() && (ends_url(character) || "/{}#?=,;:|*".contains(character))
}

/// Returns the words of a text without final periods, each after the offset at which it ends.
fn words(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let all = text.split_inclusive(is_separator).scan(0, |start, part| {
        let word = part.trim_end_matches(is_separator).trim_end_matches('.');
        let end = *start + word.len();
        *start += part.len();
        Some((end, word))
    });
    all.filter(|(_, word)| !word.is_empty())
}

/// Splits a token that has an absolute URL into the text up to the end of the scheme, and the text from the host on.
fn split_url(token: &str) -> Option<(&str, &str)> {
    let without_scheme = token.strip_prefix("//").or_else(|| token.starts_with("www.").then_some(token));
    token.split_once("://").or(without_scheme.filter(|url| url.contains('/')).map(|url| ("", url)))
}

/// Removes the escapes that Markdown, HTML and shells need in a name. Any other backslash separates folders.
fn unescaped(text: &str) -> String {
    let mut parts = text.split('\\');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let is_escape = part.starts_with(|next| is_separator(next) || matches!(next, '_' | '&'));
        plain.extend([if is_escape { "" } else { "/" }, part]);
    }
    plain.replace("&amp;", "&")
}
