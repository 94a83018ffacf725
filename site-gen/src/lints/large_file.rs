//! `large-file`: a published file is larger than some hosts accept.

use crate::Diagnostic;
use crate::base::output::Destination;
use crate::site::Site;
use crate::site::config::Config;
use crate::site::publication::static_files::StaticFile;
use crate::site::source::Theme;

const MIB: usize = 1 << 20;

/// The maximum file size that Cloudflare Pages accepts, in bytes.
const LIMIT: usize = 25 * MIB;

/// An upper bound on the bytes that `llms-full.txt` adds to each page's text, not counting two copies of the page's
/// URL.
const PAGE_OVERHEAD: usize = 64;

/// Returns a note for each content file that is too large.
pub(crate) fn in_content(site: &Site) -> impl Iterator<Item = Diagnostic> {
    site.files.iter().filter(|(_, bytes)| bytes.len() > LIMIT).map(|(file, bytes)| {
        note(file, "this file is", bytes.len()).hint("compress it, or host it elsewhere and link to it")
    })
}

/// Returns a note for each file in another generator's static folders that is too large.
pub(crate) fn in_static_folders(files: &[StaticFile]) -> impl Iterator<Item = Diagnostic> {
    files.iter().filter_map(|file| {
        let size = Some(file.bytes.as_ref().ok()?.len()).filter(|size| *size > LIMIT)?;
        let note = note(&file.source.display().to_string(), "this file is", size);
        Some(note.hint("compress it, or host it elsewhere and link to it"))
    })
}

/// Returns a note, located at `config_file`, for each static or generated file that is too large.
pub(crate) fn outside_content(
    site: &Site,
    config: &Config,
    theme: &Theme,
    config_file: &str,
) -> Vec<Diagnostic> {
    let statics = theme.statics.iter().filter(|(_, bytes)| bytes.len() > LIMIT).map(|(name, bytes)| {
        note(config_file, &format!("the static file `{name}` is"), bytes.len())
            .hint("compress it, or host it elsewhere")
    });
    statics.chain(full_text(site, config, config_file, LIMIT)).collect()
}

/// Returns a note, located at `config_file`, for each rendered page that is too large.
pub(crate) fn in_pages(site: &Site, rendered: &dyn Destination, config_file: &str) -> Vec<Diagnostic> {
    let mut pages = rendered.larger_than(LIMIT);
    pages.retain(|(url, _)| url.ends_with(".html") && !site.files.contains_key(url));
    pages.sort_unstable();
    let notes = pages.into_iter().map(|(url, size)| {
        let hint = match site.folders.keys().any(|folder| Site::printable_url(folder) == url) {
            true => "set `one_page = false` in `site.toml`, or delete the file before you upload the site",
            false => "split it into several pages",
        };
        note(config_file, &format!("the page `{url}` is"), size).hint(hint)
    });
    notes.collect()
}

/// Checks the size of `llms-full.txt`. The size is estimated, because the file is written after all diagnostics have
/// been collected.
fn full_text(site: &Site, config: &Config, config_file: &str, limit: usize) -> Option<Diagnostic> {
    let base = config.base_url.as_ref().map_or(0, String::len);
    let sizes = site.pages.iter().filter(|page| !page.is_borrowed).filter_map(|page| {
        let document = page.document.as_ref()?;
        Some(document.text.len() - document.start + base + 2 * page.url.len() + PAGE_OVERHEAD)
    });
    let size: usize = sizes.sum();
    (config.markdown_copies && !site.files.contains_key("llms-full.txt") && size > limit).then(|| {
        note(config_file, "`llms-full.txt` is about", size).hint(
            "set `markdown_copies = false` in `site.toml`, or delete the file before you upload the site",
        )
    })
}

fn note(file: &str, subject: &str, size: usize) -> Diagnostic {
    let message = format!(
        "{subject} {} MiB; some hosts, such as Cloudflare Pages, refuse files over {} MiB",
        size.div_ceil(MIB),
        LIMIT / MIB
    );
    Diagnostic::warning("large-file", file, message).note()
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::base::files::path::SourcePath;
    use crate::markdown::{ParseOptions, parse};

    #[test]
    fn the_text_of_all_pages_counts_toward_one_file() {
        let text = "word ".repeat(200);
        let pages = ["a.md", "b.md"]
            .map(|name| Arc::new(parse(&SourcePath::new(name), &text, ParseOptions::default())));
        let config = Config::default();
        let (site, _) = Site::new(pages.into(), Default::default(), &config);
        assert!(full_text(&site, &config, "site.toml", 2_000).unwrap().message.contains("llms-full.txt"));
        assert_eq!(full_text(&site, &config, "site.toml", 3_000), None);
        assert_eq!(full_text(&site, &Config { markdown_copies: false, ..config }, "site.toml", 2_000), None);
    }
}
