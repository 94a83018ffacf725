//! Orders the pages of a folder. In order of precedence, the criteria are a site-wide list, positions set by pages or a
//! menu, module numbers, the index's links, and finally names or numbered titles.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use super::Contents;
use crate::base::collation::{Weight, sort_key};
use crate::markdown::Document;
use crate::site::folders::FolderContents;
use crate::site::project::NavigationRules;
use crate::site::{join, links};

/// Returns the names of a folder's pages and subfolders, in reading order. `home` is the root folder of the folder's
/// language.
pub(in crate::site) fn ordered(
    path: &str,
    home: &str,
    language: &str,
    group: &FolderContents,
    grouped: &BTreeMap<String, FolderContents>,
    contents: &Contents,
    rules: &NavigationRules,
) -> Vec<String> {
    let linked = group.index.as_ref().map(|placed| linked_names(&placed.document)).unwrap_or_default();
    let position = |name: &str| linked.iter().position(|linked| linked == name);
    let original = path[home.len()..].trim_start_matches('/');
    let listed =
        |name: &str| contents.place(&join(path, name)).or_else(|| contents.place(&join(original, name)));
    let in_menu = |name: &str| {
        let keys = [format!("/{}", join(original, name)), name.to_owned()];
        let weight = keys.iter().find_map(|key| rules.weights.get(&key.to_lowercase()))?;
        i32::try_from(*weight).ok().map(f64::from)
    };
    let by_prefix = |name: &str| {
        let digits = name.split(|c: char| !c.is_ascii_digit()).next()?;
        digits.parse::<f64>().ok().filter(|_| rules.strips_number_prefixes && without_number(name) != name)
    };
    let pages = group.pages.iter().map(|(name, placed)| {
        let Document { front_matter, title, .. } = &*placed.document;
        let explicit_order = front_matter
            .order
            .or_else(|| in_menu(placed.place.stem()))
            .or_else(|| by_prefix(placed.place.stem()));
        let is_by_title = numbered(title).is_some() && !name.contains(|c: char| c.is_ascii_digit());
        (
            Rank::of(name, explicit_order, position(name), listed(name)),
            if is_by_title { title } else { name },
            name,
        )
    });
    let folders = group.folders.iter().map(|name| {
        let index = grouped.get(&join(path, name)).and_then(|group| Some(&*group.index.as_ref()?.document));
        // If the folder's index is a sibling file, such as `guide.md` for `guide/`, look up the position under that
        // file's name too.
        let beside = index.filter(|index| index.path.stem() == name.as_str()).map(|index| index.path.name());
        let either = |find: &dyn Fn(&str) -> Option<usize>| beside.and_then(find).or_else(|| find(name));
        let explicit_order =
            grouped.get(&join(path, name)).and_then(|group| group.category["position"].as_f64());
        let explicit_order = explicit_order
            .or_else(|| rules.orders_folders_by_pages.then(|| lowest_order(&join(path, name), grouped))?)
            .or_else(|| index?.front_matter.order)
            .or_else(|| in_menu(name))
            .or_else(|| by_prefix(name));
        (Rank::of(name, explicit_order, either(&position), either(&listed)), name, name)
    });
    let mut ranked: Vec<_> = pages.chain(folders).collect();
    ranked.sort_by(|left, right| left.0.compare(&right.0).then_with(|| natural(left.1, right.1, language)));
    ranked.into_iter().map(|(.., name)| name.clone()).collect()
}

/// Returns the lowest `order` of the visible pages in a folder and its subfolders.
fn lowest_order(path: &str, grouped: &BTreeMap<String, FolderContents>) -> Option<f64> {
    let group = grouped.get(path)?;
    let pages = group.pages.values().chain(&group.index).map(|placed| &placed.document.front_matter);
    let below = group.folders.iter().filter_map(|name| lowest_order(&join(path, name), grouped));
    pages.filter(|page| !page.is_hidden).filter_map(|page| page.order).chain(below).min_by(f64::total_cmp)
}

/// Whether a file name is that of a lesson (`module-…`).
pub(in crate::site) fn is_module(name: &str) -> bool {
    name.starts_with("module-")
}

enum Rank {
    Listed(usize),
    Visibility(f64),
    Numbered(Vec<u64>),
    Linked(usize),
    Named,
}

impl Rank {
    fn of(name: &str, explicit_order: Option<f64>, linked: Option<usize>, listed: Option<usize>) -> Self {
        if let Some(place) = listed {
            return Self::Listed(place);
        }
        if let Some(order) = explicit_order {
            return Self::Visibility(order);
        }
        match (module_numbers(name), linked) {
            (Some(numbers), _) => Self::Numbered(numbers),
            (None, Some(position)) => Self::Linked(position),
            (None, None) => Self::Named,
        }
    }

    fn compare(&self, other: &Self) -> Ordering {
        match (self, other) {
            (Self::Listed(left), Self::Listed(right)) => left.cmp(right),
            (Self::Visibility(left), Self::Visibility(right)) => left.total_cmp(right),
            (Self::Numbered(left), Self::Numbered(right)) => left.cmp(right),
            (Self::Linked(left), Self::Linked(right)) => left.cmp(right),
            (left, right) => left.class().cmp(&right.class()),
        }
    }

    fn class(&self) -> u8 {
        match self {
            Self::Listed(_) => 0,
            Self::Visibility(_) => 1,
            Self::Numbered(_) => 2,
            Self::Linked(_) => 3,
            Self::Named => 4,
        }
    }
}

/// The module number in a file name: `module-1.10-x.md` gives `1.10`.
#[must_use]
pub fn module_number(name: &str) -> Option<&str> {
    let rest = name.strip_prefix("module-")?;
    let end = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
    let number = rest[..end].trim_end_matches('.');
    (!number.is_empty()).then_some(number)
}

/// The parts of the module number in a file name: `module-1.10-x.md` gives `[1, 10]`.
fn module_numbers(name: &str) -> Option<Vec<u64>> {
    module_number(name)?.split('.').map(|number| number.parse().ok()).collect()
}

/// Splits `Module 5.1: What Makes …` or `5.1 What Makes …` into number and name. An ambiguous number, as in `12
/// Factors`, stays in the title.
pub(crate) fn numbered(title: &str) -> Option<(&str, &str)> {
    let kinds = ["Module ", "Lesson ", "Chapter ", "Part ", "Unit "];
    let of_kind = kinds.iter().find_map(|kind| title.strip_prefix(kind));
    let rest = of_kind.unwrap_or(title);
    let end = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
    let number = rest[..end].trim_end_matches('.');
    let is_number = number.starts_with(|first: char| first.is_ascii_digit());
    let behind = &rest[number.len()..];
    let name = behind.trim_start_matches([':', '.', '-', '–', '—', ' ']);
    let is_parted = behind.len() > name.len() && !name.is_empty();
    let is_certain = of_kind.is_some() || number.contains('.') || behind.starts_with(['.', ':']);
    (is_number && is_parted && is_certain).then_some((number, name))
}

/// Returns the first path segment of each link in an index, which names a sibling page or folder.
fn linked_names(index: &Document) -> Vec<String> {
    let links = index.links.iter().filter(|link| !link.is_image);
    links.filter_map(|link| links::first_segment(&link.destination)).collect()
}

/// Compares names in natural order, so that `part-2` comes before `part-10`.
fn natural(left: &str, right: &str, language: &str) -> Ordering {
    let key = |name: &str| -> Vec<(u64, Vec<Weight>)> {
        let mut parts = Vec::new();
        let mut rest = name;
        while !rest.is_empty() {
            let letters = rest.find(|c: char| c.is_ascii_digit()).unwrap_or(rest.len());
            let digits =
                rest[letters..].find(|c: char| !c.is_ascii_digit()).map_or(rest.len(), |end| letters + end);
            parts.push((rest[letters..digits].parse().unwrap_or(0), sort_key(&rest[..letters], language)));
            rest = &rest[digits..];
        }
        parts
    };
    let (left_key, right_key) = (key(left), key(right));
    let by_parts = left_key.iter().zip(&right_key).map(|(l, r)| l.1.cmp(&r.1).then(l.0.cmp(&r.0)));
    let first_difference = by_parts.into_iter().find(|order| order.is_ne()).unwrap_or(Ordering::Equal);
    first_difference.then(left_key.len().cmp(&right_key.len())).then_with(|| left.cmp(right))
}

/// Removes a number prefix, so that `01-intro` becomes `intro`. A date or a version, such as `1.2-notes`, is left
/// unchanged.
pub(crate) fn without_number(name: &str) -> &str {
    const SEPARATORS: [char; 3] = ['-', '_', '.'];
    let rest = name.trim_start_matches(|c: char| c.is_ascii_digit());
    let is_version =
        rest.strip_prefix(SEPARATORS).is_some_and(|next| next.starts_with(|c: char| c.is_ascii_digit()));
    let suffix = rest.trim_start().trim_start_matches(SEPARATORS).trim_start();
    let has_prefix =
        rest != name && rest.trim_start().starts_with(SEPARATORS) && !suffix.starts_with(SEPARATORS);
    if has_prefix && !is_version && !suffix.is_empty() { suffix } else { name }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn module_numbers_are_numbers() {
        assert_eq!(module_numbers("module-1.10-slo-tooling.md"), Some(vec![1, 10]));
        assert_eq!(module_numbers("module-3-x.md"), Some(vec![3]));
        assert_eq!(module_numbers("module-x.md"), None);
        assert_eq!(module_numbers("1.2-x.md"), None);
    }

    #[test]
    fn module_numbers_are_distinguished_from_numbers_in_titles() {
        assert_eq!(numbered("Module 5.1: What Makes It"), Some(("5.1", "What Makes It")));
        assert_eq!(numbered("Module 3 — Clocks"), Some(("3", "Clocks")));
        assert_eq!(numbered("1.10 Tooling"), Some(("1.10", "Tooling")));
        assert_eq!(numbered("2. Clocks"), Some(("2", "Clocks")));
        for title in ["12 Factors", "Module 5.1", "Clocks", "3D printing", "Part of a whole", "5.1"] {
            assert_eq!(numbered(title), None, "{title}");
        }
    }

    #[test]
    fn names_with_numbers_sort_by_value() {
        let mut names = ["part-10", "part-2", "appendix", "part-2b", "Part-1"];
        names.sort_by(|left, right| natural(left, right, "en"));
        assert_eq!(names, ["appendix", "Part-1", "part-2", "part-2b", "part-10"]);
    }
}
