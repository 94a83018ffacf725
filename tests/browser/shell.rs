//! Tests of the player features that all demos share beyond playback: partitioning by drag, side-by-side runs,
//! branches, text export, and embedding.

use site_gen::internal::{Mount, Output, Server};
use site_gen::{BuildOptions, DemoMode, Silent};
use whole_site_tests::browser::{Browser, in_blink_and_webkit, in_browser};
use whole_site_tests::exercises::{options, project};
use whole_site_tests::{book, served};

/// The URL of the standalone page for the `raft-election` demo.
const PAGE: &str = "embed/raft-election/index.html";
const FIGURE: &str = "#raft-election";
const ENTER: &str = "\u{e007}";
const ESCAPE: &str = "\u{e00c}";

fn serve() -> Server {
    served(book(), Mount::untouched("docs/v1"))
}

async fn open(browser: &Browser, url: &str) {
    browser.open(url).await;
    browser.until(&format!("document.querySelector('{FIGURE}')?.dataset.live === 'true'")).await;
    browser.open_lab().await;
}

async fn click(browser: &Browser, command: &str) {
    browser.click(&format!("{FIGURE} [data-do=\"{command}\"]")).await;
}

/// Activates a control like [`click`], but by focusing it and pressing Enter.
async fn press(browser: &Browser, selector: &str) {
    browser.script(&format!("document.querySelector('{FIGURE} {selector}').focus()")).await;
    browser.press(ENTER).await;
}

async fn region(browser: &Browser, name: &str) -> String {
    let script = format!("return document.querySelector('{FIGURE} [data-region={name}]').textContent");
    browser.script(&script).await.as_str().unwrap().to_owned()
}

async fn play_some(browser: &Browser, steps: usize) {
    for _ in 0..steps {
        click(browser, "next").await;
    }
}

#[test]
fn servers_are_dragged_apart_by_mouse_and_by_finger_and_the_links_between_them_are_cut() {
    in_browser(|browser| async move {
        let server = serve();
        for by_finger in [false, true] {
            open(&browser, &format!("{}{PAGE}", server.url())).await;
            for (chip, group) in [(0, 1), (1, 1), (4, 2)] {
                let chip = format!("{FIGURE} [data-do=\"group:{chip}\"]");
                browser.drag(&chip, &format!("{FIGURE} [data-drop=\"{group}\"] .name"), by_finger).await;
            }
            let groups = browser
                .script(
                    "return [...document.querySelectorAll('[data-drop]')].map((group) => group.textContent)",
                )
                .await;
            let expected = ["Group AS3S4", "Group BS1S2", "Group CS5", "Group D"];
            assert_eq!(groups, serde_json::json!(expected), "by finger: {by_finger}");
            browser.click(&format!("{FIGURE} .presets .primary")).await;
            let cut = browser.script("return document.querySelectorAll('.network .switch.off').length").await;
            // Of the twenty directed links, only S3–S4 and S1–S2 remain, in both directions.
            assert_eq!(cut, 16, "by finger: {by_finger}");
        }
        browser.expect_no_complaint("dragging").await;
    });
}

#[test]
fn an_embedded_demo_is_centered_with_a_full_width_scene_above_its_question() {
    in_browser(|browser| async move {
        let server = serve();
        browser.resize(1_440, 900).await;
        browser.open(&format!("{}{PAGE}", server.url())).await;
        browser.until("document.querySelector('.demo').dataset.live === 'true'").await;
        let places = browser
            .script(
                "const box = (part) => document.querySelector(part).getBoundingClientRect();
                 const [stage, picture, card] = ['.demo-stage', '.picture', '.ask'].map(box);
                 return [stage.width, stage.left, document.documentElement.clientWidth - stage.right,
                         stage.width - picture.width, card.top - picture.bottom]",
            )
            .await;
        let places: Vec<f64> = serde_json::from_value(places).unwrap();
        let &[width, left, right, margins, gap] = places.as_slice() else { panic!("{places:?}") };
        assert!(width > 850.0 && (left - right).abs() < 10.0, "{places:?}");
        assert!(margins < 4.0 && (-1.0..8.0).contains(&gap), "{places:?}");
    });
}

#[test]
fn two_runs_side_by_side_begin_where_they_part_and_say_how() {
    in_browser(|browser| async move {
        let server = serve();
        // Figure 8 of the Raft paper: an entry from an old term is stored on a majority of servers, but the commit rule
        // forbids committing it.
        let version = demos::demos::find_run("raft-election").unwrap().version();
        let run = format!("#demo:raft-election:seed=7;scenario=figure-8;v={version};at=30");
        open(&browser, &format!("{}{PAGE}{run}", server.url())).await;
        press(&browser, "[data-do=\"beside:commit-rule\"]").await;
        let text = region(&browser, "compare").await;
        assert!(text.contains("differ only in timers and routine messages. They diverge at "), "{text}");
        click(&browser, "more").await;
        browser.script("const speed = document.querySelector('[data-do=speed]'); speed.value = 5; speed.dispatchEvent(new Event('change', { bubbles: true }))").await;
        // Playback pauses at each explanatory note, so keep resuming it until the other run violates an invariant.
        for _ in 0..14 {
            if region(&browser, "compare").await.contains("” is violated") {
                break;
            }
            click(&browser, "play").await;
            browser.until("document.querySelector('[data-do=play]').textContent === 'Play'").await;
        }
        let text = region(&browser, "compare").await;
        assert!(text.contains("The runs diverge at "), "{text}");
        assert!(text.contains("The invariant “Leader Completeness” is violated"), "there: {text}");
        assert!(!region(&browser, "story").await.contains("” is violated"), "and not here");
        press(&browser, ".options button[data-do=beside]").await;
        browser.until("!document.querySelector('.other')").await;
        let has_focus = "return document.querySelector('.demo-shell').contains(document.activeElement)";
        assert_eq!(browser.script(has_focus).await, true, "keys still reach the demo");
        browser.expect_no_complaint("side by side").await;
    });
}

#[test]
fn a_run_round_trips_through_text_export() {
    in_browser(|browser| async move {
        let server = serve();
        open(&browser, &format!("{}{PAGE}", server.url())).await;
        play_some(&browser, 5).await;
        click(&browser, "select:2").await;
        click(&browser, "crash:2").await;
        play_some(&browser, 3).await;
        // Intercept the downloaded trace, which must include the events and a link to the run.
        browser
            .script("URL.createObjectURL = (blob) => { blob.text().then((text) => (window.got = text)); return '#' }")
            .await;
        click(&browser, "download").await;
        browser.until("window.got").await;
        let trace = browser.script("return window.got").await.as_str().unwrap().to_owned();
        assert!(trace.contains("S2 crashes") && trace.contains("#demo:raft-election:"), "{trace}");
        let before = region(&browser, "events").await;

        open(&browser, &format!("{}{PAGE}", server.url())).await;
        let paste = serde_json::to_string(&trace).unwrap();
        let script = format!(
            "const field = document.querySelector('[data-do=import]'); field.value = {paste};
             field.dispatchEvent(new Event('change', {{ bubbles: true }}))"
        );
        browser.script(&script).await;
        assert_eq!(region(&browser, "events").await, before);
        browser.expect_no_complaint("text").await;
    });
}

#[test]
fn the_snippet_shows_the_run_on_a_page_of_another_site() {
    in_browser(|browser| async move {
        let server = serve();
        open(&browser, &format!("{}{PAGE}", server.url())).await;
        play_some(&browser, 4).await;
        let snippet = "return document.querySelector('.share textarea[readonly]').value";
        let snippet = browser.script(snippet).await.as_str().unwrap().to_owned();
        assert!(snippet.contains("<site-gen-demo><iframe src=\"http"), "{snippet}");

        let mut other = Output::default();
        let page =
            format!("<!doctype html><title>Another site</title><link rel=icon href='data:,'>{snippet}");
        other.files.insert("index.html".to_owned(), page.into());
        let elsewhere = served(&other, Mount::untouched(""));
        browser.open(&elsewhere.url()).await;
        browser.enter_frame().await;
        browser.until(&format!("document.querySelector('{FIGURE}')?.dataset.live === 'true'")).await;
        browser.until(&format!("Number(document.querySelector('{FIGURE}').dataset.position) > 0")).await;
        browser.open_lab().await;
        play_some(&browser, 1).await;
        browser.expect_no_complaint("the frame").await;
    });
}

/// Serves a long page with three demos, of which the second is in a collapsed section.
fn serve_collapsed_demo() -> Server {
    let demo = "```demo\nid = \"raft-election\"\n```\n\n";
    let text = "A paragraph.\n\n".repeat(60);
    let page = format!(
        "# Raft\n\n{text}{demo}<details>\n<summary>More</summary>\n\n{demo}</details>\n\n{demo}{text}"
    );
    let root = project(&[("content/README.md", &page)]);
    let options = BuildOptions { demos: DemoMode::BuiltIn, ..options(&root) };
    served(&site_gen::internal::generate(&options, &Silent).unwrap().output, Mount::untouched("docs/v1"))
}

#[test]
fn a_link_to_a_demo_in_a_collapsed_section_opens_the_section_and_scrolls_to_the_demo() {
    in_blink_and_webkit(|browser| async move {
        let server = serve_collapsed_demo();
        let page = format!("{}index.html", server.url());
        browser.resize(1_280, 900).await;
        let figure = "document.getElementById('raft-election-2')";
        let fragment = |nodes: u8| format!("#demo:raft-election-2:seed=7;nodes={nodes}");
        let expect_shown = async |nodes: u8| {
            let shown = format!(
                "{figure}.closest('details').open && {figure}.querySelectorAll('.picture .node').length === {nodes}
                 && (({{ top, bottom }}) => top >= 0 && bottom <= innerHeight)({figure}.querySelector('.picture > svg').getBoundingClientRect())"
            );
            browser.until(&shown).await;
            // The neighboring demos load next, and must not push the linked demo out of the window.
            let url = browser.url().await;
            assert!(url.contains(&fragment(nodes)), "{url}");
            browser.until(&shown).await;
        };

        browser.open(&format!("{page}{}", fragment(4))).await;
        expect_shown(4).await;

        // Change the fragment twice: first before the demo has loaded, and then after it has loaded.
        browser.open(&page).await;
        let state = format!("return [{figure}.closest('details').open, {figure}.dataset.live ?? null]");
        assert_eq!(browser.script(&state).await, serde_json::json!([false, null]));
        for nodes in [3, 5] {
            let follow = format!(
                "{figure}.closest('details').open = false;
                 scrollTo({{ top: 0, behavior: 'instant' }});
                 location.hash = '{}'",
                fragment(nodes)
            );
            browser.script(&follow).await;
            expect_shown(nodes).await;
        }
        browser.expect_no_complaint("a link into a collapsed section").await;
    });
}

/// Waits until the demo is in full screen and fills the window, or until it is back in the page.
async fn until_full_screen(browser: &Browser, is_full: bool) {
    let condition = format!(
        "(() => {{
           const stage = document.querySelector('.demo-stage');
           const {{ top, left, width, height }} = stage.getBoundingClientRect();
           const fills = top === 0 && left === 0 && Math.abs(width - innerWidth) < 1 && Math.abs(height - innerHeight) < 1;
           const isPressed = stage.querySelector('.fullscreen').ariaPressed === 'true';
           return [fills, isPressed, document.fullscreenElement === stage].every((state) => state === {is_full});
         }})()"
    );
    browser.until(&condition).await;
}

#[test]
fn a_simulation_and_an_editor_enter_and_leave_full_screen_by_mouse_and_by_keyboard() {
    in_browser(|browser| async move {
        let server = serve();
        for id in ["raft-election", "clocks"] {
            browser.open(&format!("{}embed/{id}/index.html", server.url())).await;
            browser.until("document.querySelector('.demo').dataset.live === 'true'").await;
            until_full_screen(&browser, false).await;
            browser.click(".fullscreen").await;
            until_full_screen(&browser, true).await;
            // In full screen, the demo must still respond, and the full-screen button must stay reachable when the Lab
            // panel is open.
            browser.click("[data-do=lab]").await;
            browser.until("document.querySelector('.demo-shell').dataset.lab === 'open'").await;
            browser.click(".fullscreen").await;
            until_full_screen(&browser, false).await;

            browser.script("document.querySelector('.fullscreen').focus()").await;
            for (key, is_full) in [(ENTER, true), (ESCAPE, false), (" ", true), (ENTER, false)] {
                browser.press(key).await;
                until_full_screen(&browser, is_full).await;
            }
            let has_focus = "return document.activeElement.matches('.fullscreen')";
            assert_eq!(browser.script(has_focus).await, true, "{id}");
            browser.expect_no_complaint(id).await;
        }
    });
}

#[test]
fn a_request_in_the_scene_is_sent_by_mouse_and_by_keyboard() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        browser.open(&format!("{}embed/crdt/index.html", server.url())).await;
        browser.until("document.querySelector('.demo').dataset.live === 'true'").await;
        for command in ["free-play", "play"] {
            browser.click(&format!("[data-do={command}]")).await;
            browser.settle().await;
        }
        let like = ".picture [data-do=\"request:2:more\"]";
        browser.click(like).await;
        browser.script(&format!("document.querySelector('{like}').focus()")).await;
        for key in [ENTER, " "] {
            browser.press(key).await;
            let has_focus = format!("return document.activeElement.matches('{like}')");
            assert_eq!(browser.script(&has_focus).await, true, "after {key:?}");
        }

        // The share link records the reader's actions, so it must contain all three requests.
        browser.open_lab().await;
        let link = browser.script("return document.querySelector('.share textarea[readonly]').value").await;
        assert_eq!(link.as_str().unwrap().matches("w2-more").count(), 3, "{link}");
        browser.expect_no_complaint("a request in the scene").await;
    });
}
