//! Browser tests of search: it works by keyboard, from a subpath and from disk, and loads nothing until it is opened.

use fantoccini::key::Key;
use site_gen::internal::Mount;
use tempfile::TempDir;
use whole_site_tests::browser::{Browser, Engine, in_browser, in_engine};
use whole_site_tests::{book, served};

/// The page from which the tests open search. It contains demos, but any page below the site's root would work.
const PAGE: &str = "module-5.2-consensus-and-coordination/index.html";

const IS_OPEN: &str = "document.getElementById('_search').open";
/// An expression that is truthy once the first result's excerpt has loaded.
const ANSWERED: &str = "document.querySelector('#_search [role=option] .search-excerpt mark')";

fn key(key: Key) -> String {
    char::from(key).to_string()
}

async fn text(browser: &Browser, script: &str) -> String {
    browser.script(&format!("return {script}")).await.as_str().unwrap_or_default().to_owned()
}

/// Returns the URLs of all search files fetched so far.
async fn fetched(browser: &Browser) -> Vec<String> {
    let script = "return performance.getEntriesByType('resource').map((entry) => entry.name)
        .filter((name) => name.includes('/search') && !name.includes('search-open'))";
    let names = browser.script(script).await;
    names.as_array().unwrap().iter().map(|name| name.as_str().unwrap().to_owned()).collect()
}

/// Opens search with `/`, types a query, selects a result with the arrow keys, follows it with Enter, and clears the
/// highlights with Esc.
async fn search_by_keys(browser: &Browser, root: &str) {
    browser.open(&format!("{root}{PAGE}")).await;
    assert_eq!(fetched(browser).await, Vec::<String>::new(), "fetched before search was opened");
    browser.press("/").await;
    browser.until(IS_OPEN).await;
    browser.press("crdt conver").await;
    browser.until(ANSWERED).await;
    let active = "document.activeElement.getAttribute('aria-activedescendant')";
    assert_eq!(text(browser, active).await, "_search-0");
    browser.press(&key(Key::Down)).await;
    assert_eq!(text(browser, active).await, "_search-1");
    browser.press(&key(Key::End)).await;
    browser.press(&key(Key::Home)).await;
    assert_eq!(text(browser, active).await, "_search-0");
    browser
        .until(
            "/^[0-9]+ sections? found$/.test(document.querySelector('#_search [role=status]').textContent)",
        )
        .await;

    let target = text(browser, "document.getElementById('_search-0').href").await;
    assert!(target.starts_with(root), "{target} is not under {root}");
    browser.press(&key(Key::Enter)).await;
    browser.until("document.querySelector('mark.found.here')").await;
    assert_eq!(browser.url().await, target);
    browser.until("document.querySelector('.search-bar')").await;
    browser.press(&key(Key::Escape)).await;
    browser.until("!document.querySelector('mark.found, .search-bar')").await;
    browser.expect_no_complaint(root).await;
}

#[test]
fn search_works_by_keys_alone_at_a_sub_path() {
    in_browser(|browser| async move {
        let server = served(book(), Mount::untouched("docs/v1"));
        search_by_keys(&browser, &server.url()).await;
    });
}

#[test]
fn search_works_by_keys_alone_from_disk() {
    in_browser(|browser| async move {
        let folder = TempDir::new().unwrap();
        let out = folder.path().join("copy of the book");
        book().write(&out).unwrap();
        search_by_keys(&browser, url::Url::from_directory_path(&out).unwrap().as_str()).await;
    });
}

#[test]
fn webkit_shows_the_results_in_a_wide_window() {
    in_engine(Engine::WebKit, |browser| async move {
        let server = served(book(), Mount::untouched(""));
        browser.open(&format!("{}glossary/", server.url())).await;
        browser.until("innerWidth > 640").await;
        browser.click(".search-button").await;
        browser.press("quorum").await;
        browser.until(ANSWERED).await;
        let height = browser.script("return document.querySelector('.search-results').clientHeight").await;
        assert!(height.as_u64().unwrap() > 200, "the results are {height} px high");
    });
}

#[test]
fn a_result_on_the_same_page_closes_the_dialog_and_marks_there() {
    in_browser(|browser| async move {
        let server = served(book(), Mount::untouched(""));
        browser.open(&format!("{}{PAGE}", server.url())).await;
        browser.click(".search-button").await;
        browser.press("split vote equal timeouts etcd").await;
        browser.until(ANSWERED).await;
        let target = text(&browser, "document.getElementById('_search-0').href").await;
        assert!(target.contains(PAGE), "{target}");
        browser.press(&key(Key::Enter)).await;
        browser.until("document.querySelector('mark.found.here')").await;
        browser.until(&format!("!{IS_OPEN}")).await;
        assert_eq!(browser.url().await, target);
    });
}

#[test]
fn a_slash_that_is_typed_is_a_slash_and_a_chord_opens_search_anywhere() {
    in_browser(|browser| async move {
        let server = served(book(), Mount::untouched(""));
        browser.open(&format!("{}{PAGE}", server.url())).await;
        let press_in = |place: &str, init: &str| {
            format!(
                "{place}.dispatchEvent(new KeyboardEvent('keydown', {{ bubbles: true, cancelable: true, {init} }}));
                 return {IS_OPEN}"
            )
        };
        let field = "document.body.appendChild(document.createElement('input'))";
        assert_eq!(browser.script(&press_in(field, "key: '/'")).await, false);
        let demo = "document.querySelector('figure.demo').appendChild(document.createElement('button'))";
        assert_eq!(browser.script(&press_in(demo, "key: '/'")).await, false);
        assert_eq!(browser.script(&press_in(demo, "key: 'k', ctrlKey: true")).await, true);
        browser.press(&key(Key::Escape)).await;
        browser.until(&format!("!{IS_OPEN}")).await;
    });
}

#[test]
fn an_unknown_word_is_corrected_to_the_nearest_known_one() {
    in_browser(|browser| async move {
        let server = served(book(), Mount::untouched(""));
        browser.open(&server.url()).await;
        browser.press("/").await;
        browser.press("konsenzus").await;
        browser.until("document.querySelector('#_search .search-note button')").await;
        assert_eq!(browser.text("#_search .search-note button").await, "consensus");
        browser.click("#_search .search-note button").await;
        browser.until(ANSWERED).await;
    });
}
