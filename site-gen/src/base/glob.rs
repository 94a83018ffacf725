//! Patterns of paths as other tools' configurations have them: `*`, `?`, `**` and one `{a,b}`.

/// So many patterns of a list count, each of so many bytes: every one is tried on every page.
pub(crate) const PATTERNS_MAX: usize = 200;
const BYTES_MAX: usize = 256;

/// Whether a pattern matches the whole of a path. Slashes around either don't count.
pub(crate) fn matches(pattern: &str, path: &str) -> bool {
    if pattern.len() > BYTES_MAX {
        return false;
    }
    match pattern.split_once('{').and_then(|(before, rest)| Some((before, rest.split_once('}')?))) {
        Some((before, (choices, behind))) => choices
            .split(',')
            .any(|choice| matches_names(&format!("{before}{}{behind}", choice.trim()), path)),
        None => matches_names(pattern, path),
    }
}

fn matches_names(pattern: &str, path: &str) -> bool {
    // `a/**` is what lies in `a`, and `a**` is `a`, too.
    let pattern = pattern.strip_suffix("**").map_or(pattern.to_owned(), |start| format!("{start}*/**"));
    let pattern = pattern.replace("**.", "**/*.");
    let [patterns, names] =
        [&pattern, path].map(|text| Vec::from_iter(text.split('/').filter(|name| !["", "."].contains(name))));
    fits(&patterns, &names, &"**", |pattern, name| {
        fits(pattern.as_bytes(), name.as_bytes(), &b'*', |sign, byte| sign == byte || *sign == b'?')
    })
}

/// `star` stands for any number of items. Only the last star is ever tried again.
fn fits<T: PartialEq>(pattern: &[T], items: &[T], star: &T, is_same: impl Fn(&T, &T) -> bool) -> bool {
    let (mut next, mut item, mut again) = (0, 0, None);
    while item < items.len() {
        (next, item) = match (pattern.get(next), again) {
            (Some(sign), _) if sign == star => *again.insert((next + 1, item)),
            (Some(sign), _) if is_same(sign, &items[item]) => (next + 1, item + 1),
            (_, Some((behind_star, taken))) => *again.insert((behind_star, taken + 1)),
            (_, None) => return false,
        };
    }
    pattern[next..].iter().all(|sign| sign == star)
}
