//! Finds the images that pages link to outside the content folder. These images are either above the content folder or
//! in folders that other tools publish at the site root.

use std::path::{Path, PathBuf};

use super::path::linked_path;

/// The file extensions of images and videos.
const IMAGE_EXTENSIONS: [&str; 9] = ["avif", "gif", "jpeg", "jpg", "mp4", "png", "svg", "webm", "webp"];

/// The characters that delimit a path in text.
const PATH_DELIMITERS: [char; 11] = [' ', '\n', '\r', '(', ')', '<', '>', '"', '\'', '#', '?'];

/// The maximum length of a path found in text, in bytes.
const PATH_MAX: usize = 512;

/// Link prefixes, each with the project folders in which such a link is looked up. The entries cover Docusaurus's
/// `@site/` alias, root-relative links, and relative links in Hugo.
const SHARED: [(&str, &[&str]); 3] = [
    ("@site/", &["", "website"]),
    ("/", &["static", "public", "assets", "website/static", "docs/public"]),
    ("", &["assets", "static"]),
];

/// The output folder for images that are in the project but outside its content.
pub(crate) const OUTSIDE: &str = "_project/";

/// Returns the URL of an image that is hidden or outside the content folder, given its path relative to that folder.
/// Returns `None` for any other path.
pub(crate) fn outside_url(path: &str) -> Option<String> {
    if !path.split('/').any(|name| name.starts_with('.')) {
        return None;
    }
    // Include the number of `../` segments, so that `../a.png` and `../../a.png` get different URLs.
    let url = format!("{OUTSIDE}{}/{}", path.matches("../").count(), path.trim_start_matches("../"));
    // Hosts and upload tools omit hidden names, such as `.github`.
    Some(url.replace("/.", "/_."))
}

/// Returns the URL of an image from a project folder such as `static/`, given the path as written in the link.
pub(crate) fn shared_url(written: &str) -> String {
    format!("{OUTSIDE}{}", linked_path("", written).trim_start_matches("../"))
}

/// Returns the files in project folders such as `static/` that a link may refer to, most likely first.
pub(crate) fn shared_files(project: &Path, written: &str) -> Vec<PathBuf> {
    if let Some(aliased) = aliased(project, written).filter(|_| !written.starts_with("@site/")) {
        return aliased.to_vec();
    }
    let matched = SHARED.iter().find_map(|(start, folders)| Some((written.strip_prefix(start)?, *folders)));
    let Some((rest, folders)) = matched else { return Vec::new() };
    let path = linked_path("", rest);
    if path.starts_with("..") {
        return Vec::new();
    }
    // Also try the path without its first one or two segments, because a site that is published under `/name/` includes
    // that prefix in its links.
    let below = path.match_indices('/').take(2).map(|(slash, _)| &path[slash + 1..]);
    let below = below.filter(|below| written.starts_with('/') && below.contains('/'));
    let paths = std::iter::once(path.as_str()).chain(below);
    // Bundlers resolve image paths that start with `/src/` or `/public/` from the project root.
    let source = ((written.starts_with("/src/") || written.starts_with("/public/"))
        && has_image_extension(Path::new(&path)))
    .then(|| project.join(&path));
    paths
        .flat_map(|path| folders.iter().map(move |folder| project.join(folder).join(path)))
        .chain(source)
        .collect()
}

/// Returns the files that an aliased path such as `@code/a.rs` or `~/code/a.rs` may refer to, in `src/` or at the
/// project root. Returns `None` for other paths.
pub(crate) fn aliased(project: &Path, written: &str) -> Option<[PathBuf; 2]> {
    let path = linked_path("", written.strip_prefix(['@', '~'])?);
    (!path.starts_with("..")).then(|| [project.join("src").join(&path), project.join(&path)])
}

/// Finds everything in a text that looks like an image path. Matches that aren't links are discarded later in the
/// build.
pub(crate) fn named_in(text: &str) -> impl Iterator<Item = &str> {
    up_to_extensions(text).filter_map(last_word)
}

/// Like [`named_in`], but also reads each path from the start of its destination or attribute.
pub(crate) fn paths_in(text: &str) -> impl Iterator<Item = String> {
    up_to_extensions(text)
        .flat_map(|before| last_word(before).map(str::to_owned).into_iter().chain(last_destination(before)))
}

fn last_word(before: &str) -> Option<&str> {
    before.rsplit(PATH_DELIMITERS).next().filter(|word| !word.contains("://"))
}

/// Returns the path that ends a text. It may contain spaces, parentheses and quotes, and its escapes are decoded.
fn last_destination(before: &str) -> Option<String> {
    let line =
        before[before.floor_char_boundary(before.len().saturating_sub(PATH_MAX))..].lines().next_back()?;
    let starts = ["](", "]:", "<", "=\"", "='"].map(|opener| Some(line.rfind(opener)? + opener.len()));
    let written = line[starts.into_iter().flatten().max()?..].trim_start();

    let is_escape = |at: usize| written[at + 1..].starts_with(|next: char| next.is_ascii_punctuation());
    let kept = written.char_indices().filter(|(at, character)| *character != '\\' || !is_escape(*at));
    let path = String::from_iter(kept.map(|(_, character)| character));
    (!path.contains("://")).then(|| path.replace("&amp;", "&"))
}

/// Returns each prefix of a text that ends in an image's extension.
fn up_to_extensions(text: &str) -> impl Iterator<Item = &str> {
    memchr::memchr_iter(b'.', text.as_bytes()).filter_map(|dot| {
        let length = text[dot + 1..].bytes().take_while(u8::is_ascii_alphanumeric).count();
        let (before, behind) = text.split_at(dot + 1 + length);
        let is_last = behind.is_empty() || behind.starts_with(PATH_DELIMITERS);
        IMAGE_EXTENSIONS
            .iter()
            .find(|extension| is_last && extension.eq_ignore_ascii_case(&before[dot + 1..]))?;
        Some(before)
    })
}

/// Returns the root-relative links in `text` that may point to files other than Markdown pages, such as `/paper.pdf`.
pub(crate) fn downloads_in(text: &str) -> impl Iterator<Item = &str> {
    // The last two patterns match the end of a Hugo `ref` shortcode for the site root, as in `{{< ref "/" >}}`.
    let markers = ["](/", "]: /", "=\"/", "\"/\" %}}", "\"/\" >}}"];
    let occurrences = move |marker: &'static str| {
        memchr::memmem::find_iter(text.as_bytes(), marker).map(move |at| (at, marker))
    };
    markers.into_iter().flat_map(occurrences).filter_map(|(at, marker)| {
        let rest = &text[at + marker.trim_end_matches('/').len()..];
        let path = rest[..rest.floor_char_boundary(PATH_MAX)].split(PATH_DELIMITERS).next()?;
        let name = path.rsplit('/').next().filter(|name| !name.is_empty())?;
        let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
        (!extension.starts_with("md") && !path.starts_with("//")).then_some(path)
    })
}

/// Whether a file has an image extension.
pub(crate) fn has_image_extension(file: &Path) -> bool {
    file.extension()
        .is_some_and(|extension| IMAGE_EXTENSIONS.iter().any(|known| extension.eq_ignore_ascii_case(known)))
}
