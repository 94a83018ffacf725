//! `portable-name`: a file whose name not every system can have. What is published must be what was written, wherever it is
//! built, checked out or served from.

use foldhash::HashMap;

use crate::Diagnostic;
use crate::site::Site;

/// What Windows keeps for devices, whatever the ending.
const DEVICES: [&str; 4] = ["con", "prn", "aux", "nul"];
const NUMBERED_DEVICES: [&str; 2] = ["com", "lpt"];

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let mut found = Vec::new();
    let mut seen: HashMap<String, &str> = HashMap::default();
    let pages = site.pages.iter().filter(|page| page.document.is_some());
    let pages = pages.map(|page| (page.url.as_str(), page.file()));
    for (url, file) in pages.chain(site.files.keys().map(|file| (file.as_str(), file.as_str()))) {
        let named = |message: String| Diagnostic::warning("portable-name", file, message);
        let mut names = file.split('/').enumerate();
        if let Some((depth, reason)) = names.find_map(|(depth, name)| Some((depth, unwritable(name)?))) {
            let path = file.split('/').take(depth + 1).collect::<Vec<_>>().join("/");
            let hint =
                if path == file { "rename it".to_owned() } else { format!("rename the folder `{path}`") };
            let problem = named(format!("this path is not valid on Windows: {reason}")).hint(hint);
            found.push(problem.one_of(format!("files in `{path}`")));
        }
        // Pages with the very same URL are told as that.
        if let Some(other) = seen.insert(url.to_lowercase(), file).filter(|other| *other != file) {
            let is_other = other.to_lowercase() == file.to_lowercase();
            let message = format!(
                "this name differs from `{other}` only in case, so the two collide on case-insensitive file systems"
            );
            found.extend(is_other.then(|| named(message).hint("rename one of them")));
        }
    }
    found
}

/// Why Windows can't have a file or folder of this name.
fn unwritable(name: &str) -> Option<String> {
    let stem = name.split('.').next().unwrap_or(name).trim_end().to_lowercase();
    let numbered = NUMBERED_DEVICES.iter().filter_map(|device| stem.strip_prefix(device));
    let is_device = DEVICES.contains(&stem.as_str())
        || numbered.into_iter().any(|number| matches!(number.as_bytes(), [b'0'..=b'9']));
    let odd =
        name.chars().find(|c| c.is_control() || matches!(c, '<' | '>' | ':' | '"' | '|' | '?' | '*' | '\\'));
    match odd {
        Some(odd) => Some(format!("`{}` is not allowed in file names", odd.escape_default())),
        None if is_device => Some(format!("`{stem}` is a reserved device name")),
        None if name.ends_with(['.', ' ']) => {
            Some("file names cannot end with a period or a space".to_owned())
        }
        None => None,
    }
}

#[cfg(test)]
mod tests {
    use super::unwritable;

    #[test]
    fn names_that_windows_refuses_are_known() {
        for name in ["con.md", "COM1", "aux.tar.gz", "a:b.md", "a\tb.md", "why?.md", "end.", "nul .txt"] {
            assert!(unwritable(name).is_some(), "{name}");
        }
        for name in ["console.md", "com.md", "com10.md", ".well-known", "größe.md", "a b.md", "lpt-1"] {
            assert_eq!(unwritable(name), None, "{name}");
        }
    }
}
