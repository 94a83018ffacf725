//! Plays a demo in every browser engine. It must go live, step, play, keep its invariants, and match the native run.

use demos::demos::find_run;
use demos::player;
use site_gen::internal::Mount;
use whole_site_tests::browser::{Browser, Engine, in_engine};
use whole_site_tests::{book, served};

/// The page that teaches Raft.
const PAGE: &str = "module-5.2-consensus-and-coordination/index.html";
const EVENTS: usize = 500;
const SETTINGS: &str = "seed=7;scenario=leader-crash";
/// The URL of a script that the tests add to the book to call the demo's bindings. It is needed because, in Firefox,
/// WebDriver scripts can't see a classic script's declarations.
const PROBE: &str = "assets/probe.js";

async fn position(browser: &Browser, figure: &str) -> u64 {
    let script = format!("return Number(document.querySelector('{figure}').dataset.position)");
    browser.script(&script).await.as_u64().unwrap()
}

async fn text(browser: &Browser, figure: &str, region: &str) -> String {
    let script = format!("return document.querySelector('{figure} [data-region={region}]').textContent");
    browser.script(&script).await.as_str().unwrap().to_owned()
}

async fn play(browser: Browser) {
    let mut site = book().clone();
    let probe = format!("window.probed = consensus_bindgen.trace('raft-election', '{SETTINGS}', {EVENTS})");
    site.files.insert(PROBE.to_owned(), probe.into());
    let server = served(&site, Mount::untouched("docs/v1"));
    browser.open(&format!("{}{PAGE}", server.url())).await;
    let first = "document.querySelector('figure[data-demo=raft-election]')";
    browser.script(&format!("{first}.scrollIntoView({{ behavior: 'instant' }})")).await;
    browser.until(&format!("{first}.dataset.live === 'true'")).await;
    let id = browser.script(&format!("return {first}.id")).await;
    let figure = format!("#{}", id.as_str().unwrap());

    browser.open_lab().await;
    // Step three times, and check that the position advances and the event list changes.
    let (start, events) = (position(&browser, &figure).await, text(&browser, &figure, "events").await);
    for _ in 0..3 {
        browser.click(&format!("{figure} [data-do=\"next\"]")).await;
    }
    assert_eq!(position(&browser, &figure).await, start + 3);
    assert_ne!(text(&browser, &figure, "events").await, events);

    // Play until the position advances, then pause unless the demo has already paused by itself.
    browser.click(&format!("{figure} [data-do=\"play\"]")).await;
    browser
        .until(&format!("Number(document.querySelector('{figure}').dataset.position) > {}", start + 3))
        .await;
    browser
        .script(&format!(
            "const play = document.querySelector('{figure} [data-do=\"play\"]'); if (play.textContent === 'Pause') play.click()"
        ))
        .await;

    // Every invariant has a named indicator, and all of them hold.
    let indicators = browser
        .script(&format!(
            "return [...document.querySelectorAll('{figure} .lamp')].map((lamp) => lamp.textContent)"
        ))
        .await;
    let indicators: Vec<&str> =
        indicators.as_array().unwrap().iter().filter_map(|indicator| indicator.as_str()).collect();
    assert!(indicators.iter().any(|indicator| indicator.contains("Election Safety")), "{indicators:?}");
    assert!(indicators.iter().all(|indicator| indicator.starts_with('✓')), "{indicators:?}");

    // The trace of a run in the browser must match the trace of the same run in native code.
    let raft = find_run("raft-election").unwrap();
    let native = player::trace(raft, &player::parse_settings(SETTINGS), EVENTS).unwrap();
    let add = format!(
        "document.head.append(Object.assign(document.createElement('script'), {{ src: '../{PROBE}' }}))"
    );
    browser.script(&add).await;
    browser.until("window.probed").await;
    let in_page = browser.script("return window.probed").await;
    assert!(native.lines().count() > 100);
    assert_eq!(in_page.as_str(), Some(native.as_str()));

    // The page must not overflow the window horizontally.
    let wider = browser
        .script("return document.documentElement.scrollWidth - document.documentElement.clientWidth")
        .await;
    assert_eq!(wider.as_f64(), Some(0.0));
}

#[test]
fn a_demo_is_played_in_chromium() {
    in_engine(Engine::Blink, play);
}

#[test]
fn a_demo_is_played_in_firefox() {
    in_engine(Engine::Gecko, play);
}

#[test]
fn a_demo_is_played_in_webkit() {
    in_engine(Engine::WebKit, play);
}
