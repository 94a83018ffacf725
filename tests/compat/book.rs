//! The URLs and anchors of the book.

use std::sync::OnceLock;

use site_gen::internal::Generated;
use site_gen::{BuildOptions, Silent};
use whole_site_tests::repository;

use crate::{all_releases, options, text};

/// The current book, without its WASM modules.
pub(crate) fn book() -> &'static Generated {
    static BOOK: OnceLock<Generated> = OnceLock::new();
    BOOK.get_or_init(|| {
        let base_url = Some("https://example.org/".to_owned());
        site_gen::internal::generate(&BuildOptions { base_url, ..options(&repository()) }, &Silent).unwrap()
    })
}

#[test]
fn every_released_url_and_anchor_exists() {
    let mut missing = Vec::new();
    for line in all_releases("book-urls.txt").lines().filter(|line| !line.starts_with('#')) {
        let mut words = line.split(' ');
        let url = words.next().unwrap();
        let page = text(book(), url);
        let is_gone = |id: &&str| !page.contains(&format!(" id=\"{id}\""));
        missing.extend(words.filter(is_gone).map(|id| format!("{url}#{id}")));
    }
    assert!(missing.is_empty(), "keep these with `## New title {{#old-id}}`:\n{}", missing.join("\n"));
}
