//! Browser tests of the book, served from a subpath and opened from disk.

use demos::conformance::depth;
use site_gen::internal::{Mount, Output};
use tempfile::TempDir;
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::{book, served};

/// Returns the names of the pages, except `404.html`, which hosts serve at other URLs.
///
/// The embed and playground pages come from one template each, so at the default test depth they are included for only
/// one demo.
fn pages(output: &Output) -> impl Iterator<Item = &str> {
    let is_sampled = |name: &str| match name.split('/').collect::<Vec<_>>()[..] {
        ["embed" | "playground", demo, _] => depth(demo == "raft-election", true),
        _ => true,
    };
    let names = output.files.keys().map(String::as_str);
    names.filter(move |name| name.ends_with(".html") && *name != "404.html" && is_sampled(name))
}

/// Opens every page under `root` and loads its demos. Asserts that the console has no errors and that nothing is
/// requested from another host. At most `demos_max` demos of each page are loaded.
async fn open_every_page(browser: &Browser, root: &str, demos_max: u64) {
    for page in pages(book()) {
        browser.open(&format!("{root}{page}")).await;
        browser.until("document.readyState === 'complete'").await;
        let demos = browser.script("return document.querySelectorAll('figure[data-demo]').length").await;
        // Load only two demos on the single-page track, because it repeats the demos of the module pages.
        let max_count = if page == "all/index.html" { 2 } else { demos_max };
        for index in 0..demos.as_u64().expect("a number").min(max_count) {
            let figure = format!("document.querySelectorAll('figure[data-demo]')[{index}]");
            // Expand the sections around the demo, because a demo in a collapsed section doesn't load.
            let open = "for (let it = demo; (it = it.parentElement.closest('details')); ) it.open = true";
            browser
                .script(&format!(
                    "const demo = {figure}; {open}; demo.scrollIntoView({{ behavior: 'instant' }})"
                ))
                .await;
            browser.until(&format!("{figure}.dataset.live === 'true'")).await;
        }
        browser.expect_no_complaint(page).await;
        let asked = "return performance.getEntriesByType('resource').map((entry) => entry.name)";
        for url in browser.script(asked).await.as_array().unwrap() {
            let url = url.as_str().unwrap();
            assert!(url.starts_with(root) || url.starts_with("data:"), "{page} asks for {url}");
        }
        let styled = "return getComputedStyle(document.documentElement).getPropertyValue('--ink') !== ''";
        assert_eq!(browser.script(styled).await, true, "{page} has no style");
    }
}

#[test]
fn every_page_opens_at_a_sub_path_and_its_demos_come_to_life() {
    in_browser(|browser| async move {
        let server = served(book(), Mount::untouched("docs/v1"));
        assert!(server.url().ends_with("/docs/v1/"));
        open_every_page(&browser, &server.url(), u64::MAX).await;
    });
}

#[test]
fn every_page_opens_from_disk_and_its_demos_come_to_life() {
    in_browser(|browser| async move {
        let folder = TempDir::new().unwrap();
        let out = folder.path().join("copy of the book");
        book().write(&out).unwrap();
        let root = url::Url::from_directory_path(&out).unwrap();
        open_every_page(&browser, root.as_str(), depth(2, u64::MAX)).await;
    });
}

#[test]
fn a_missing_page_at_any_depth_is_styled_and_leads_home() {
    in_browser(|browser| async move {
        let server = served(book(), Mount::untouched("docs/v1"));
        for lost in ["nothing", "nothing/here/", "nothing/here/at/all.html"] {
            browser.open(&format!("{}{lost}", server.url())).await;
            browser.until("document.styleSheets.length > 0").await;
            let home = browser.script("return document.querySelector('main a').href").await;
            assert_eq!(home.as_str(), Some(format!("{}index.html", server.url()).as_str()), "from {lost}");
        }
    });
}

#[test]
fn no_test_finds_what_another_has_left_in_the_browser() {
    let (server, folder) = (served(book(), Mount::untouched("docs")), TempDir::new().unwrap());
    std::fs::write(folder.path().join("index.html"), "").unwrap();
    let roots = &[server.url(), url::Url::from_directory_path(&folder).unwrap().into()];
    for _ in 0..2 {
        in_browser(|browser| async move {
            for root in roots {
                browser.open(&format!("{root}index.html")).await;
                let left =
                    "const found = localStorage.left; localStorage.left = 1; return [found, innerWidth]";
                assert_eq!(browser.script(left).await, serde_json::json!([null, 1_280]), "{root}");
            }
            browser.become_phone(390, 664).await;
        });
    }
}
