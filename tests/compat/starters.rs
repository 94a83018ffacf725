//! The sites that `init` wrote in earlier releases.

use whole_site_tests::Project;

use crate::{fixture_path, generate, text};

const BOOK_PAGES: &[&str] = &["module-1-electing-a-leader", "all"];
const REFERENCE_PAGES: &[&str] =
    &["guide", "guide/getting-started", "guide/writing-pages", "reference", "reference/configuration"];

/// Copies a starter out of this repository, whose own configuration must not affect it.
fn copy(starter: &str) -> Project {
    let folder = fixture_path(starter);
    let project = Project::of(&[]);
    for entry in walkdir::WalkDir::new(&folder).into_iter().map(Result::unwrap) {
        if entry.file_type().is_file() {
            let name = entry.path().strip_prefix(&folder).unwrap().to_str().unwrap();
            project.write(name, std::fs::read(entry.path()).unwrap());
        }
    }
    project
}

#[test]
fn every_released_starter_builds_under_strict_with_its_urls_and_progress_key() {
    // The reference starter is the same in 0.5.0 and 0.6.0, and in 0.7.0 and 0.8.0.
    for (starter, progress_key, pages) in [
        ("1a235731/starters/book", "My Track", BOOK_PAGES),
        ("1a235731/starters/reference", "My Project", REFERENCE_PAGES),
        ("fcbcf868/starters/book", "My Track", BOOK_PAGES),
        ("7c2d5ce9/starters/book", "my-site", BOOK_PAGES),
        ("7c2d5ce9/starters/reference", "my-site", REFERENCE_PAGES),
        ("66a2af1e/starters/book", "my-site", BOOK_PAGES),
    ] {
        let site = generate(copy(starter).path());

        assert!(!site.report.failed(true), "{starter}: {:#?}", site.report);
        assert!(text(&site, "index.html").contains(&format!("data-book=\"{progress_key}\"")), "{starter}");
        for page in pages {
            assert!(site.output.files.contains_key(&format!("{page}/index.html")), "{starter}: {page}");
        }
    }
}
