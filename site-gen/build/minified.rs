//! Minifies the built-in scripts and style sheets, which would otherwise take half of a small site's build time.
//! `src/site/source/theme.rs` reads the result.

#[path = "../src/base/web/css_fallback.rs"]
mod css_fallback;
#[path = "../src/base/web/css_tokens.rs"]
mod css_tokens;
#[path = "../src/base/web/minify.rs"]
mod minify;
#[path = "../src/base/web/script_spaces.rs"]
mod script_spaces;

use std::path::Path;
use std::{fs, io};

use crate::sources::add_files;

/// Returns a Rust expression for a slice that pairs each file's path in `static/` with its minified text.
pub(crate) fn list(root: &Path) -> io::Result<String> {
    let mut paths = Vec::new();
    add_files(root, "static", &mut paths)?;
    paths.sort();

    let mut entries = Vec::new();
    for path in &paths {
        let read = || fs::read_to_string(root.join(path));
        let minified = match path.rsplit('.').next() {
            Some("css") => css_fallback::add(&minify::css(&read()?)),
            Some("js") => script_spaces::remove(&minify::script(&read()?)),
            _ => continue,
        };
        entries.push((&path["static/".len()..], minified));
    }
    Ok(format!("&{entries:?}"))
}
