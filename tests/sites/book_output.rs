//! Tests the book's output files: every link resolves, nothing is inline, and two builds are identical.
//!
//! The default tier runs these tests on the book with static previews, and `toolchain` on the book with compiled demos.

use whole_site_tests::links::{dead, pages, values};
use whole_site_tests::{build_book, repository};

use crate::{DEMO_MODE, built_book};

#[test]
fn every_internal_link_leads_to_an_existing_file_and_heading() {
    let dead = dead(built_book());
    assert!(dead.is_empty(), "{dead:#?}");
}

#[test]
fn no_page_has_anything_inline_that_its_policy_would_refuse() {
    for (page, html) in pages(built_book()) {
        assert!(html.contains("Content-Security-Policy"), "{page} has no policy");
        assert!(!html.contains("<style"), "{page} has an inline style sheet");
        assert!(values(&html, "style").next().is_none(), "{page} has a style attribute");
        for script in html.split("<script").skip(1) {
            let (tag, rest) = script.split_once('>').unwrap();
            assert!(
                tag.contains("src=") && rest.starts_with("</script>"),
                "{page} has an inline script:{tag}"
            );
        }
        for event in ["onclick", "onload", "onerror"] {
            assert!(values(&html, event).next().is_none(), "{page} has {event}");
        }
    }
}

/// Returns whether `html` contains a folder's absolute path, other than as part of a longer name, a URL, or an end tag.
fn names_folder(html: &str, folder: &str) -> bool {
    html.match_indices(folder).any(|(start, _)| {
        let before = &html[..start];
        let after = html[start + folder.len()..].trim_start_matches(['.', '-', '_']);
        !before.ends_with(char::is_alphanumeric)
            && !before.ends_with(['.', '<'])
            && !after.starts_with(char::is_alphanumeric)
    })
}

#[test]
fn a_short_checkout_path_is_found_only_as_a_path() {
    for html in ["<p>/book/content/a.md", "file:///book/a.md", "It is in /book."] {
        assert!(names_folder(html, "/book"), "{html}");
    }
    for html in ["https://book.example/", "https://example.org/book/", "../book/", "/books", "</book>"] {
        assert!(!names_folder(html, "/book"), "{html}");
    }
}

#[test]
fn no_page_names_a_folder_of_this_machine_or_a_root_of_the_host() {
    let folder = repository();
    for (page, html) in pages(built_book()) {
        assert!(!names_folder(&html, folder.to_str().unwrap()), "{page} names {}", folder.display());
        for link in values(&html, "href").chain(values(&html, "src")) {
            assert!(!link.starts_with('/'), "{page} links to {link}, which is somewhere else at a sub-path");
        }
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_second_build_gives_the_same_bytes() {
    let again = build_book(DEMO_MODE);
    for (name, bytes) in &built_book().files {
        assert!(again.files.get(name) == Some(bytes), "{name} differs");
    }
    assert_eq!(again.files.len(), built_book().files.len());
}

#[test]
fn without_script_a_demo_still_shows_its_first_frame_and_its_story() {
    let mut figures = 0;
    for (page, html) in pages(built_book()) {
        for figure in html.split("<figure class=\"demo\"").skip(1) {
            let figure = figure.split("</figure>").next().unwrap();
            // Exclude the full-screen button at the end of the figure, so that its SVG icon isn't mistaken for the
            // first frame.
            let stage = figure.split("class=\"fullscreen\"").next().unwrap();
            assert!(stage.contains("<svg"), "{page} has a demo without a first frame");
            assert!(figure.contains("<li"), "{page} has a demo without a story");
            figures += 1;
        }
    }
    assert!(figures >= demos::demos::REGISTRY.len(), "only {figures} figures were found");
}

#[test]
fn without_script_nothing_offers_what_cannot_work() {
    let html =
        String::from_utf8_lossy(&built_book().files["module-5.2-consensus-and-coordination/index.html"]);
    let finish = html.split("id=\"_finish\"").nth(1).unwrap().split('>').next().unwrap();
    assert!(finish.ends_with(" hidden"), "{finish}");
    let index = String::from_utf8_lossy(&built_book().files["index.html"]);
    for id in ["_reader", "_progress"] {
        let tag = index.split(&format!("id=\"{id}\"")).nth(1).unwrap().split('>').next().unwrap();
        assert!(tag.ends_with(" hidden"), "{id}: {tag}");
    }
}
