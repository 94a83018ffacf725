//! Resolves a request path to a file in the output.
//!
//! The output is an in-memory map, so a path can only name one of its files. This module never accesses the disk.

use percent_encoding::{AsciiSet, CONTROLS, percent_decode_str, utf8_percent_encode};

use crate::Output;
use crate::base::output::version_control_path;

/// The response to a request path.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Answer<'a> {
    /// A file of the output.
    File {
        /// The file's name in the output.
        name: &'a str,
        /// The file's contents.
        bytes: &'a [u8],
    },
    /// A redirect that adds the trailing slash to a folder's URL, because relative links would break without it. The
    /// path is percent-encoded and relative to the site root, without a leading slash.
    Redirect(String),
    /// No file exists at the requested path.
    Missing,
}

/// Resolves a percent-encoded request path, relative to the site root, to a file, a redirect or a missing page.
#[must_use]
pub(crate) fn answer<'a>(output: &'a Output, path: &str) -> Answer<'a> {
    let Some(name) = clean(path).filter(|name| version_control_path(name).is_none()) else {
        return Answer::Missing;
    };
    let file =
        |name: &str| output.files.get_key_value(name).map(|(name, bytes)| Answer::File { name, bytes });
    if name.is_empty() {
        return file("index.html").unwrap_or(Answer::Missing);
    }
    let index = format!("{name}/index.html");
    if path.ends_with('/') {
        return file(&index).unwrap_or(Answer::Missing);
    }
    match file(&name) {
        Some(found) => found,
        None if output.files.contains_key(&index) => Answer::Redirect(format!("{}/", encode(&name))),
        None => Answer::Missing,
    }
}

/// Converts a path to an output file name by decoding it and removing empty and `.` segments. Returns `None` if it
/// contains `..`, a backslash, NUL or invalid UTF-8.
fn clean(path: &str) -> Option<String> {
    let path = percent_decode_str(path).decode_utf8().ok()?;
    let mut segments = path.split('/').filter(|segment| !segment.is_empty() && *segment != ".");
    let odd = |segment: &str| segment == ".." || segment.contains(['\\', '\0']);
    segments.try_fold(String::new(), |name, segment| match (odd(segment), name.is_empty()) {
        (true, _) => None,
        (false, true) => Some(segment.to_owned()),
        (false, false) => Some(format!("{name}/{segment}")),
    })
}

/// Percent-encodes an output file name for use as a relative URL in an HTTP header or an HTML attribute.
fn encode(name: &str) -> String {
    const ESCAPED_CHARS: &AsciiSet =
        &CONTROLS.add(b' ').add(b'"').add(b'#').add(b'%').add(b'<').add(b'>').add(b'?');
    utf8_percent_encode(name, ESCAPED_CHARS).to_string()
}

/// Returns the `Content-Type` for a file name, based on its extension.
pub(super) fn content_type(name: &str) -> String {
    let guess = mime_guess::from_path(name).first_or_octet_stream();
    match guess.essence_str() {
        // Some browsers download this type instead of showing it.
        "text/markdown" => "text/plain; charset=utf-8".to_owned(),
        // XML declares its own encoding.
        text if text.starts_with("text/") && text != "text/xml" => format!("{text}; charset=utf-8"),
        other => other.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site(names: &[&str]) -> Output {
        Output { files: names.iter().map(|name| ((*name).to_owned(), (*name).to_owned().into())).collect() }
    }

    #[test]
    fn the_content_type_follows_the_extension_in_any_case() {
        for (name, expected) in [
            ("a/index.html", "text/html; charset=utf-8"),
            ("a.js", "text/javascript; charset=utf-8"),
            ("a.mjs", "application/javascript"),
            ("a.md", "text/plain; charset=utf-8"),
            ("a.wasm", "application/wasm"),
            ("PHOTO.JPG", "image/jpeg"),
            ("a.vtt", "text/vtt; charset=utf-8"),
            ("CNAME", "application/octet-stream"),
        ] {
            assert_eq!(content_type(name), expected, "{name}");
        }
    }

    fn name_at(names: &[&str], path: &str) -> Option<String> {
        match answer(&site(names), path) {
            Answer::File { name, .. } => Some(name.to_owned()),
            Answer::Redirect(_) | Answer::Missing => None,
        }
    }

    #[test]
    fn a_folder_is_its_index() {
        let names = ["index.html", "a/index.html"];
        assert_eq!(name_at(&names, "/").as_deref(), Some("index.html"));
        assert_eq!(name_at(&names, "").as_deref(), Some("index.html"));
        assert_eq!(name_at(&names, "/a/").as_deref(), Some("a/index.html"));
        assert_eq!(name_at(&names, "/a/index.html").as_deref(), Some("a/index.html"));
    }

    #[test]
    fn a_folder_without_its_slash_is_redirected_within_the_site() {
        let output = site(&["a b/c/index.html", "evil.example/index.html"]);
        assert_eq!(answer(&output, "/a%20b/c"), Answer::Redirect("a%20b/c/".to_owned()));
        // Keeping the two leading slashes would redirect to another host.
        assert_eq!(answer(&output, "//evil.example"), Answer::Redirect("evil.example/".to_owned()));
    }

    #[test]
    fn an_encoded_name_is_found() {
        assert_eq!(name_at(&["größe.html"], "/gr%C3%B6%C3%9Fe.html").as_deref(), Some("größe.html"));
        assert_eq!(
            name_at(&["module-5.1-x/index.html"], "/module-5.1-x/").as_deref(),
            Some("module-5.1-x/index.html")
        );
    }

    #[test]
    fn version_control_data_is_never_served() {
        let names = [".git/config", "a/_darcs/prefs", "a/.git", ".github/a.txt"];
        assert_eq!(names.map(|name| name_at(&names, name).is_some()), [false, false, false, true]);
    }

    #[test]
    fn no_path_leads_out_of_the_output() {
        let names = ["index.html", "a/index.html", "etc/motd"];
        for path in [
            "/../etc/passwd",
            "/a/../../etc/passwd",
            "/a/../etc/motd",
            "/%2e%2e/etc/passwd",
            "/..%2fetc%2fpasswd",
            "/%2e%2e%5cetc%5cpasswd",
            "/a/..\\..\\etc\\passwd",
            "//etc/passwd",
            "/%2fetc%2fpasswd",
            "/etc/passwd",
            "/C:/Windows/win.ini",
            "/index.html%00.png",
            "/index.html/",
            "/%ff%fe",
            "/.",
            "/a/..",
        ] {
            let found = name_at(&names, path);
            assert!(
                found.is_none() || found.as_deref() == Some("index.html") && path == "/.",
                "{path} → {found:?}"
            );
        }
    }
}
