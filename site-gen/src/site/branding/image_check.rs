//! Detects image files that browsers cannot display.

use crate::site::publication::lfs;

/// The first bytes of PNG, JPEG, GIF, WebP, BMP, ICO and CUR files. Browsers accept them under any raster extension.
const SIGNATURES: [&[u8]; 7] =
    [b"\x89PNG", b"\xff\xd8\xff", b"GIF8", b"RIFF", b"BM", b"\x00\x00\x01\x00", b"\x00\x00\x02\x00"];

/// Explains why browsers cannot display a file and how to fix it, or returns `None` if no defect is found. `name` must
/// be lowercase.
pub(super) fn defect(name: &str, bytes: &[u8]) -> Option<&'static str> {
    if bytes.is_empty() {
        return Some("the file is empty; replace it with an image");
    }
    if lfs::is_pointer(bytes) {
        return Some("the file is a Git LFS pointer; run `git lfs pull` before building");
    }
    if name.ends_with(".svg") {
        return svg_defect(bytes);
    }
    let is_avif = bytes.get(4..).is_some_and(|rest| rest.starts_with(b"ftyp"));
    let is_image = is_avif || SIGNATURES.iter().any(|signature| bytes.starts_with(signature));
    (!is_image).then_some("its content does not match its extension; export the image again")
}

fn svg_defect(bytes: &[u8]) -> Option<&'static str> {
    // UTF-16 is valid in SVG, and is not checked.
    if bytes.starts_with(b"\xff\xfe") || bytes.starts_with(b"\xfe\xff") {
        return None;
    }
    let text = String::from_utf8_lossy(bytes);
    let tags: Vec<&str> = text.split('<').skip(1).filter(|tag| tag.starts_with("svg")).collect();
    if tags.is_empty() {
        return Some("it has no `<svg>` element; export the image again");
    }
    let has_namespace = tags.iter().any(|tag| {
        let attribute = if tag.starts_with("svg:") { "xmlns:svg" } else { "xmlns" };
        tag.split(attribute).skip(1).any(|rest| rest.trim_start().starts_with('='))
    });
    (!has_namespace)
        .then_some("its `<svg>` element has no namespace; add `xmlns=\"http://www.w3.org/2000/svg\"`")
}
