//! Pictures that lie in the project, but not where a link in the content leads: above the content folder, or in the folders that
//! other tools publish at the root of a site.

use std::path::{Path, PathBuf};

use crate::base::path::linked_path;

/// How the names of pictures end, still or moving.
const ENDINGS: [&str; 9] = ["avif", "gif", "jpeg", "jpg", "mp4", "png", "svg", "webm", "webp"];

/// What stands around a path in a text.
const GAPS: [char; 11] = [' ', '\n', '\r', '(', ')', '<', '>', '"', '\'', '#', '?'];

/// The most bytes of such a path.
const PATH_MAX: usize = 512;

/// How a link begins, and the folders that it then means: Docusaurus' alias, the root of the site, and for a relative link, Hugo's.
const SHARED: [(&str, &[&str]); 3] = [
    ("@site/", &["", "website"]),
    ("/", &["static", "public", "assets", "website/static", "docs/public"]),
    ("", &["assets", "static"]),
];

/// The folder of the site for pictures that lie in the project, but outside its content.
pub(crate) const OUTSIDE: &str = "_project/";

/// Where such a picture is published, by its path from the content folder; none for a path that stays inside.
pub(crate) fn outside_url(path: &str) -> Option<String> {
    let rest = path.strip_prefix("../")?.trim_start_matches("../");
    // The steps up tell `../a.png` from `../../a.png`.
    Some(format!("{OUTSIDE}{}/{rest}", path.matches("../").count()))
}

/// Where a picture from a folder that all pages share is published, by the path in its link.
pub(crate) fn shared_url(written: &str) -> String {
    format!("{OUTSIDE}{}", linked_path("", written).trim_start_matches("../"))
}

/// The files that a link may mean by one of those folders, the likeliest first.
pub(crate) fn shared_files(project: &Path, written: &str) -> Vec<PathBuf> {
    if let Some(aliased) = aliased(project, written).filter(|_| !written.starts_with("@site/")) {
        return aliased.to_vec();
    }
    let meant = SHARED.iter().find_map(|(start, folders)| Some((written.strip_prefix(start)?, *folders)));
    let Some((rest, folders)) = meant else { return Vec::new() };
    let path = linked_path("", rest);
    if path.starts_with("..") {
        return Vec::new();
    }
    // A site that is published below `/name/` has that in its links, too.
    let below = path.match_indices('/').take(2).map(|(slash, _)| &path[slash + 1..]);
    let below = below.filter(|below| written.starts_with('/') && below.contains('/'));
    let paths = std::iter::once(path.as_str()).chain(below);
    // Bundlers take a picture among the sources from the project's root.
    let source = ((written.starts_with("/src/") || written.starts_with("/public/"))
        && is_picture(Path::new(&path)))
    .then(|| project.join(&path));
    paths
        .flat_map(|path| folders.iter().map(move |folder| project.join(folder).join(path)))
        .chain(source)
        .collect()
}

/// The files that `@code/a.rs` or `~/code/a.rs` may mean: projects call a folder at their top or in `src/` so. None for other paths.
pub(crate) fn aliased(project: &Path, written: &str) -> Option<[PathBuf; 2]> {
    let path = linked_path("", written.strip_prefix(['@', '~'])?);
    (!path.starts_with("..")).then(|| [project.join("src").join(&path), project.join(&path)])
}

/// Whatever looks like the path of a picture. The site forgets those that turn out to be no link.
pub(crate) fn named_in(text: &str) -> impl Iterator<Item = &str> {
    memchr::memchr_iter(b'.', text.as_bytes()).filter_map(|dot| {
        let length = text[dot + 1..].bytes().take_while(u8::is_ascii_alphanumeric).count();
        let (before, behind) = text.split_at(dot + 1 + length);
        let is_last = behind.is_empty() || behind.starts_with(GAPS);
        ENDINGS.iter().find(|ending| is_last && ending.eq_ignore_ascii_case(&before[dot + 1..]))?;
        before.rsplit(GAPS).next().filter(|word| !word.contains("://"))
    })
}

/// The paths of links from the root to files that aren't pages, such as `/files/paper.pdf`.
pub(crate) fn downloads_in(text: &str) -> impl Iterator<Item = &str> {
    // The last two are how Hugo's `ref` to the root ends.
    let signs = ["](/", "]: /", "=\"/", "\"/\" %}}", "\"/\" >}}"];
    signs.into_iter().flat_map(|sign| text.match_indices(sign)).filter_map(|(at, sign)| {
        let rest = &text[at + sign.trim_end_matches('/').len()..];
        let path = rest[..rest.floor_char_boundary(PATH_MAX)].split(GAPS).next()?;
        let (_, ending) = path.rsplit('/').next()?.rsplit_once('.')?;
        (!ending.starts_with("md") && !path.starts_with("//")).then_some(path)
    })
}

/// Whether a file is called as pictures are.
pub(crate) fn is_picture(file: &Path) -> bool {
    file.extension().is_some_and(|ending| ENDINGS.iter().any(|known| ending.eq_ignore_ascii_case(known)))
}
