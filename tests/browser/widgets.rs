//! Tests the widget loader in a browser, under the site's Content Security Policy.

use serde_json::json;
use site_gen::Silent;
use site_gen::internal::Mount;
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::served;
use whole_site_tests::widgets::{WEB, block, build, options, project};

const TEXTS: &str = "return [...document.querySelectorAll('.widget-mount')].map((it) => it.textContent)";
const FALLBACK_IS_VISIBLE: &str =
    "return document.querySelector('.widget-fallback > *').checkVisibility({ visibilityProperty: true })";

fn labeled(label: &str) -> String {
    block(&format!("fallback = '/clock.svg'\nheight = 100\n[options]\nlabel = '{label}'"))
}

async fn until_state(browser: &Browser, state: &str, count: usize) {
    browser
        .until(&format!("document.querySelectorAll('[data-widget][data-state={state}]').length === {count}"))
        .await;
}

#[test]
fn two_copies_run_separately_under_a_sub_path_from_disk_and_on_a_single_page() {
    let root = project(&[
        ("site.toml", "one_page = true\n[widgets.clock]\npath = 'pkg'"),
        ("content/track/README.md", "# Track\n"),
        ("content/track/module-1-a.md", &format!("# A\n\n{}{}", labeled("one"), labeled("two"))),
        ("content/track/module-2-b.md", &format!("# B\n\n{}", labeled("three"))),
    ]);
    site_gen::build(&options(&root), &Silent).unwrap();
    let server = served(
        &site_gen::internal::generate(&options(&root), &Silent).unwrap().output,
        Mount::untouched("a/b"),
    );
    let bases = [server.url(), format!("file://{}/dist/", root.path().display())];
    in_browser(|browser| async move {
        browser.resize(1200, 1600).await;
        for base in bases {
            browser.open(&format!("{base}track/module-1-a/index.html")).await;
            until_state(&browser, "running", 2).await;
            assert_eq!(browser.script(TEXTS).await, json!(["one 1", "two 1"]));
            browser.open(&format!("{base}track/all/index.html")).await;
            until_state(&browser, "running", 3).await;
            assert_eq!(browser.script(TEXTS).await, json!(["one 1", "two 1", "three 1"]));
            browser.expect_no_complaint(&base).await;
        }
    });
}

#[test]
fn a_widget_loads_lazily_in_its_reserved_space_and_takes_focus_only_for_the_reader() {
    let site = build(&("Text\n\n".repeat(100) + &labeled("far")), &[]);
    let server = served(&site.output, Mount::untouched("docs"));
    let url = server.url();
    in_browser(|browser| async move {
        browser.resize(1000, 800).await;
        browser.open(&url).await;
        until_state(&browser, "waiting", 1).await;
        let requests = "return performance.getEntriesByType('resource').filter((it) => it.name.includes('/widgets/')).length";
        assert_eq!(browser.script(requests).await, 0);

        // Scroll until the widget is close enough to load, but still below the viewport.
        let scroll = "scrollTo({ top: document.querySelector('[data-widget]').getBoundingClientRect().top - innerHeight - 50, behavior: 'instant' });";
        let measure =
            "return [scrollY, document.documentElement.scrollHeight, document.activeElement.tagName,
                               document.querySelector('.widget-stage').clientHeight]";
        let before = browser.script(&format!("{scroll}{measure}")).await;
        assert_eq!((&before[2], &before[3]), (&json!("BODY"), &json!(100)));
        browser.until("document.querySelector('.widget-mount')?.inert === false").await;
        browser.script("document.querySelector('.widget-mount').dispatchEvent(new Event('grab'))").await;
        assert_eq!(browser.script(measure).await, before);

        browser.script("scrollBy({ top: 400, behavior: 'instant' })").await;
        browser.click(".widget-mount p").await;
        assert_eq!(browser.script("return document.activeElement.tagName").await, "INPUT");

        assert_eq!(browser.script(FALLBACK_IS_VISIBLE).await, false);
        browser.become_paper().await;
        assert_eq!(browser.script(FALLBACK_IS_VISIBLE).await, true);
        assert_eq!(
            browser.script("return document.querySelector('.widget-mount').checkVisibility()").await,
            false
        );
    });
}

#[test]
fn a_widget_that_fails_shows_its_fallback_and_leaves_the_others_running() {
    let site =
        build(&(block("height = 100\n[options]\nfail = true") + &labeled("one") + &labeled("two")), &[]);
    let server = served(&site.output, Mount::untouched("docs"));
    let url = server.url();
    in_browser(|browser| async move {
        browser.resize(1000, 900).await;
        browser.open(&url).await;
        until_state(&browser, "failed", 1).await;
        until_state(&browser, "running", 2).await;
        assert_eq!(browser.script(FALLBACK_IS_VISIBLE).await, true);
        assert_eq!(browser.text(".widget-failed").await, "This widget could not run.");
        assert!(browser.complaints().await.concat().contains("failed on purpose"));

        browser.script("document.querySelector('.widget-mount').dispatchEvent(new Event('trap'))").await;
        until_state(&browser, "failed", 2).await;
        assert_eq!(browser.script(TEXTS).await, json!(["two 1"]));
        assert!(browser.complaints().await.concat().contains("unreachable"));
    });
}

#[test]
fn a_web_package_runs_from_a_server_and_explains_itself_from_disk() {
    let page = format!("# Home\n\n{}{}", labeled("one"), labeled("two"));
    let root = project(&[WEB[0], WEB[1], ("content/index.md", &page)]);
    site_gen::build(&options(&root), &Silent).unwrap();
    let server = served(
        &site_gen::internal::generate(&options(&root), &Silent).unwrap().output,
        Mount::untouched("docs"),
    );
    let (url, file) = (server.url(), format!("file://{}/dist/index.html", root.path().display()));
    in_browser(|browser| async move {
        browser.open(&url).await;
        until_state(&browser, "running", 2).await;
        assert_eq!(browser.script(TEXTS).await, json!(["Hello 1", "Hello 1"]));
        browser.open(&file).await;
        until_state(&browser, "failed", 2).await;
        assert_eq!(browser.text(".widget-failed").await, "This widget needs a web server.");
        browser.expect_no_complaint("a web package").await;
    });
}
