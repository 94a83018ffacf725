//! Which language a page is in, and which pages say the same in others.
//!
//! A language has a folder at the top of the content (`uk/guide.md`), or its pages lie beside the originals
//! (`guide.uk.md`); either way they are published in a folder of their own. A page that nobody has translated yet stands
//! there in the site's own language, so that a reader never leaves theirs. A translation that has hardly begun gets no such
//! copies, or six translated pages would double a site of seven hundred: there the original itself says that it isn't translated.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::base::language;
use crate::base::path::SourcePath;
use crate::markdown::Document;
use crate::site::config::Config;
use crate::site::publication::Selection;

/// A document and its place in the site.
#[derive(Debug, Clone)]
pub(super) struct Placed {
    pub(super) document: Arc<Document>,
    /// Its path, with the folder of its language.
    pub(super) place: SourcePath,
    /// Where a translation is missing, the folder of the language that it was taken from.
    pub(super) borrowed: Option<String>,
}

impl Placed {
    pub(super) fn is_readme(&self) -> bool {
        self.place.stem().eq_ignore_ascii_case("readme")
    }
}

/// The languages of a site that has several: the folder that each begins at, empty for the content itself → its tag.
pub type Homes = BTreeMap<String, String>;

/// Places every document, and says which languages there are.
pub(super) fn placed(
    documents: Vec<Arc<Document>>,
    selection: &Selection,
    config: &Config,
) -> (Vec<Placed>, Homes) {
    let paths: BTreeSet<&str> = documents.iter().map(|document| document.path.as_str()).collect();
    let mut folders = folders(&documents);
    folders.extend(paths.iter().filter_map(|path| content_folder_language(path)).map(str::to_owned));
    folders.extend(config.project.layout.translations.iter().map(|mount| mount.target.clone()));
    let declared = &config.project.metadata.locales;
    // Docusaurus has its languages elsewhere, and one language alone makes no translation.
    if !config.project.pages.translations_are_mounted && declared.keys().any(|name| *name != config.language)
    {
        folders.extend(declared.keys().cloned());
    }
    // Where each language has a folder, the site's own begins at the root: so its addresses need no prefix.
    let is_inside = |document: &Arc<Document>| {
        plain(&document.path).split_once('/').is_some_and(|(folder, _)| folders.contains(folder))
    };
    let own = folders.iter().find(|folder| folder.eq_ignore_ascii_case(&config.language));
    let own = own.filter(|_| documents.iter().all(is_inside)).map(|folder| format!("{folder}/"));
    let mut placed: Vec<Placed> = Vec::with_capacity(documents.len());
    for document in &documents {
        let inside = || {
            let path = plain(&document.path);
            SourcePath::new(own.as_ref().and_then(|own| path.strip_prefix(own)).unwrap_or(path))
        };
        let place = match beside(&document.path, &paths, declared) {
            Some((tag, path)) if tag != config.language => SourcePath::new(format!("{tag}/{path}")),
            Some((_, path)) if !paths.contains(path.as_str()) => SourcePath::new(path),
            None if config.project.pages.language_suffixes => without_tag(inside(), &config.language),
            _ => inside(),
        };
        placed.push(Placed { document: document.clone(), place, borrowed: None });
    }
    let first = |place: &SourcePath| place.as_str().split_once('/').map_or("", |(first, _)| first).to_owned();
    let mut homes: Homes = placed
        .iter()
        .map(|placed| (first(&placed.place), &placed.document.path))
        .filter(|(folder, path)| folders.contains(folder) || (own.is_none() && first(path) != *folder))
        .map(|(folder, _)| (folder.clone(), declared.get(&folder).cloned().unwrap_or(folder)))
        .collect();
    if homes.is_empty() {
        return (placed, homes);
    }
    // The site's own language has a folder, too, or is all the rest.
    let own = homes.keys().find(|folder| folder.eq_ignore_ascii_case(&config.language)).cloned();
    if own.is_none() {
        homes.insert(String::new(), config.language.clone());
    }
    borrow(&mut placed, &homes, &own.unwrap_or_default(), &withheld(selection, &config.language));
    (placed, homes)
}

/// The keys of the withheld pages, without the folder or the suffix of the site's own `language`.
fn withheld(selection: &Selection, language: &str) -> BTreeSet<String> {
    let prefix = format!("{language}/");
    let pages =
        selection.verdicts.iter().filter(|(path, verdict)| path.is_markdown() && verdict.refusal().is_some());
    let paths =
        pages.map(|(path, _)| SourcePath::new(plain(path).strip_prefix(&prefix).unwrap_or(plain(path))));
    paths.map(|path| key(&without_tag(path, language))).collect()
}

/// Identifies a page. An index is one, whatever it is called, and `a.md` is `a/index.md`.
fn key(path: &SourcePath) -> String {
    if path.is_index() { path.folder().to_owned() } else { super::join(path.folder(), path.stem()) }
}

/// `a.en.md` → `a.md`: to Hugo the site's own language is no part of a name, even without a translation beside it.
fn without_tag(path: SourcePath, tag: &str) -> SourcePath {
    match path.stem().rsplit_once('.').filter(|(name, last)| *last == tag && !name.is_empty()) {
        Some((name, _)) => {
            SourcePath::new(super::join(path.folder(), name) + &path.name()[path.stem().len()..])
        }
        None => path,
    }
}

/// The language of `content.uk/guide.md`.
fn content_folder_language(path: &str) -> Option<&str> {
    let (tag, _) = path.strip_prefix("content.")?.split_once('/')?;
    language::is_tag(tag).then_some(tag)
}

/// `content.uk/guide.md` → `uk/guide.md`; other paths stay.
fn plain(path: &SourcePath) -> &str {
    let path = path.as_str();
    path.strip_prefix("content.").filter(|_| content_folder_language(path).is_some()).unwrap_or(path)
}

/// A language has hardly begun when it has less than a tenth of the pages, and lacks more than this many.
const LACKING_MAX: usize = 100;

/// Adds what each language lacks: from the site's own, else from whichever has it. A translation never stands in for a
/// `withheld` page.
fn borrow(placed: &mut Vec<Placed>, homes: &Homes, own: &str, withheld: &BTreeSet<String>) {
    let mut taken: BTreeSet<String> = placed.iter().map(|placed| key(&placed.place)).collect();
    let mut originals: Vec<(&str, Placed)> =
        placed.iter().map(|placed| (home_of(homes, placed.place.folder()), placed.clone())).collect();
    // An index comes before the README beside it.
    originals.sort_by_key(|(home, placed)| (*home != own, placed.is_readme()));
    let count = |folder: &str| originals.iter().filter(|(home, _)| *home == folder).count();
    let has_hardly_begun = |folder: &str| count(own) > (10 * count(folder)).max(count(folder) + LACKING_MAX);
    for folder in homes.keys().filter(|folder| !has_hardly_begun(folder)) {
        for (home, original) in &originals {
            let place = original.place.as_str();
            let rest = place.strip_prefix(home).unwrap_or(place).trim_start_matches('/');
            let slash = if folder.is_empty() { "" } else { "/" };
            let place = SourcePath::new(format!("{folder}{slash}{rest}"));
            let replaces_withheld = *home != own && withheld.contains(&key(&SourcePath::new(rest)));
            if !replaces_withheld && taken.insert(key(&place)) {
                placed.push(Placed { place, borrowed: Some((*home).to_owned()), ..original.clone() });
            }
        }
    }
}

/// The folder that the language of a folder begins at.
pub(super) fn home_of<'a>(homes: &'a Homes, folder: &str) -> &'a str {
    let first = folder.split('/').next().unwrap_or_default();
    homes.get_key_value(first).map_or("", |(home, _)| home.as_str())
}

/// `a/x.uk.md` → `uk` and `a/x.md`, where another page has the same name but for its language.
fn beside(path: &SourcePath, paths: &BTreeSet<&str>, declared: &Homes) -> Option<(String, String)> {
    let (stem, extension) = path.name().rsplit_once('.')?;
    let is_readme = stem
        .get(..7)
        .is_some_and(|name| name.eq_ignore_ascii_case("readme_") || name.eq_ignore_ascii_case("readme-"));
    let (name, tag) = if is_readme {
        stem.split_at_checked(6).map(|(name, tag)| (name, &tag[1..]))?
    } else {
        stem.rsplit_once('.')?
    };
    let folder = path.folder();
    let slash = if folder.is_empty() { "" } else { "/" };
    let start = format!("{folder}{slash}{name}.");
    let has_sibling = || {
        paths
            .range(start.as_str()..)
            .take_while(|other| other.starts_with(&start))
            .any(|other| *other != path.as_str())
    };
    // The original of a section may be withheld.
    let is_section = name == "_index" && declared.len() > 1 && declared.contains_key(tag);
    (is_section || (language::is_tag(tag) || declared.contains_key(tag)) && has_sibling())
        .then(|| (tag.replace('_', "-"), format!("{start}{extension}")))
}

/// A path without its ending, which a translation needn't share.
fn without_ending(path: &str) -> &str {
    path.rsplit_once('.').map_or(path, |(name, _)| name)
}

/// Whether most of some pages have letters in their titles that English hasn't.
fn has_other_letters<'a>(pages: impl Iterator<Item = &'a Document>) -> bool {
    let is_other = |letter: char| letter.is_alphabetic() && !letter.is_ascii();
    pages.map(|page| if page.title.contains(is_other) { 1 } else { -1 }).sum::<isize>() > 0
}

/// So many pages with the name of another's are no accident, however many have none.
const PAIRS_ENOUGH: usize = 3;

/// Folders at the top that are a language's: a page in it says so, its pages have the names of others, or they are written in other
/// letters than the rest. The name isn't enough: `cs` may be Czech, and computer science.
fn folders(documents: &[Arc<Document>]) -> BTreeSet<String> {
    let paths: BTreeSet<&str> =
        documents.iter().map(|document| without_ending(document.path.as_str())).collect();
    let mut inside: BTreeMap<&str, Vec<(&str, &Document)>> = BTreeMap::new();
    for document in documents {
        if let Some((folder, rest)) =
            document.path.as_str().split_once('/').filter(|(folder, _)| language::is_tag(folder))
        {
            inside.entry(folder).or_default().push((without_ending(rest), document));
        }
    }
    // Nothing but languages: then there's no doubt.
    if inside.len() > 1 && inside.values().map(Vec::len).sum::<usize>() == documents.len() {
        return inside.into_keys().map(str::to_owned).collect();
    }
    let others: Vec<&str> = inside.keys().copied().collect();
    let outside = documents.iter().map(Arc::as_ref).filter(|document| {
        !document.path.as_str().split_once('/').is_some_and(|(folder, _)| inside.contains_key(folder))
    });
    let is_rest_plain = outside.clone().next().is_some() && !has_other_letters(outside);
    let is_language = |folder: &str, pages: &[(&str, &Document)]| {
        let says = |document: &Document| {
            document.front_matter.language.as_deref().is_some_and(|tag| tag.eq_ignore_ascii_case(folder))
        };
        let is_paired = |rest: &str| {
            paths.contains(rest)
                || others
                    .iter()
                    .any(|other| *other != folder && paths.contains(format!("{other}/{rest}").as_str()))
        };
        let names = pages.iter().map(|(rest, _)| *rest);
        let deep: Vec<_> =
            names.clone().filter(|rest| !["README", "index", "_index"].contains(rest)).collect();
        let paired = deep.iter().filter(|rest| is_paired(rest)).count();
        pages.iter().any(|(_, document)| says(document))
            || (deep.is_empty() && names.clone().any(is_paired))
            || paired * 2 > deep.len()
            || paired >= PAIRS_ENOUGH
            || (is_rest_plain && has_other_letters(pages.iter().map(|(_, document)| *document)))
    };
    inside
        .iter()
        .filter(|(folder, pages)| is_language(folder, pages))
        .map(|(folder, _)| (*folder).to_owned())
        .collect()
}
