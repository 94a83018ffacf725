//! The book as files: every link leads somewhere, nothing is inline, two builds are the same.

use site_gen::{BuildOptions, DemoMode, Silent, generate};
use whole_site_tests::links::{dead, pages, values};
use whole_site_tests::{book, repository};

#[test]
fn every_internal_link_leads_to_a_file_and_a_heading_that_are_there() {
    let dead = dead(book());
    assert!(dead.is_empty(), "{dead:#?}");
}

#[test]
fn no_page_has_anything_inline_that_its_policy_would_refuse() {
    for (page, html) in pages(book()) {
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

#[test]
fn no_page_names_a_folder_of_this_machine_or_a_root_of_the_host() {
    let folder = repository();
    for (page, html) in pages(book()) {
        assert!(!html.contains(folder.to_str().unwrap()), "{page} names {}", folder.display());
        for link in values(&html, "href").chain(values(&html, "src")) {
            assert!(!link.starts_with('/'), "{page} links to {link}, which is somewhere else at a sub-path");
        }
    }
}

#[test]
fn a_second_build_gives_the_same_bytes() {
    let options =
        BuildOptions { demos: DemoMode::BuiltIn, ..BuildOptions::new(repository().join("site.toml")) };
    let again = generate(&options, &Silent).unwrap_or_else(|error| panic!("{error}")).output;
    for (name, bytes) in &book().files {
        assert!(again.files.get(name) == Some(bytes), "{name} differs");
    }
    assert_eq!(again.files.len(), book().files.len());
}
