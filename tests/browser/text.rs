//! Browser tests of collaborative text editing: text that is typed, pasted, undone or composed in one box appears in
//! the others.

use fantoccini::key::Key;
use serde_json::{Value, json};
use site_gen::internal::{Mount, Server};
use whole_site_tests::browser::{Browser, in_blink_and_webkit, in_browser};
use whole_site_tests::{book, served};

/// The URL of the standalone page for the `crdt-text` demo. Its run starts with "Hi !" in both text boxes.
const PAGE: &str = "embed/crdt-text/index.html";
const FIGURE: &str = "#crdt-text";

fn serve() -> Server {
    served(book(), Mount::untouched("docs/v1"))
}

async fn open(browser: &Browser, url: &str) {
    browser.open(url).await;
    browser.until(&format!("document.querySelector('{FIGURE}')?.dataset.live === 'true'")).await;
    browser.open_lab().await;
}

/// Returns the selector of a replica's text box. Replicas are numbered from 1.
fn editor(number: usize) -> String {
    format!("{FIGURE} [data-do=\"type:{number}\"]")
}

async fn values(browser: &Browser) -> Vec<String> {
    let script = "return [...document.querySelectorAll('[data-dots]')].map((box) => box.value)";
    serde_json::from_value(browser.script(script).await).unwrap()
}

/// Plays or pauses without moving the focus. `label` is the button's label in the other state.
async fn switch_playback(browser: &Browser, label: &str) {
    let script = format!(
        "const button = document.querySelector('{FIGURE} .bar [data-do=play]');
         if (button?.textContent === '{label}') button.click()"
    );
    browser.script(&script).await;
}

/// Plays until all boxes have the same text and no messages are in flight, pauses, and returns that text.
async fn agreed(browser: &Browser) -> String {
    let is_settled = format!(
        "new Set([...document.querySelectorAll('[data-dots]')].map((box) => box.value)).size === 1
         && !document.querySelector('{FIGURE} .picture .message')"
    );
    if browser.script(&format!("return {is_settled}")).await != json!(true) {
        switch_playback(browser, "Play").await;
        browser.until(&is_settled).await;
    }
    switch_playback(browser, "Pause").await;
    values(browser).await.swap_remove(0)
}

/// Opens free play, which has the online switches, and types "Hi !".
async fn open_free_play(browser: &Browser, server: &Server) {
    open(browser, &format!("{}{PAGE}#demo:crdt-text:free", server.url())).await;
    select(browser, 1, 0, 0).await;
    browser.press("Hi !").await;
    assert_eq!(agreed(browser).await, "Hi !");
}

/// Focuses the text box of replica `number`, and selects the range from `from` to `to`. An empty range sets the caret.
async fn select(browser: &Browser, number: usize, from: usize, to: usize) {
    let script = format!(
        "const box = document.querySelector('{}'); box.focus(); box.setSelectionRange({from}, {to})",
        editor(number)
    );
    browser.script(&script).await;
}

async fn selection(browser: &Browser) -> Value {
    let script = "const box = document.activeElement;
                  return [box.dataset.do, box.selectionStart, box.selectionEnd]";
    browser.script(script).await
}

async fn with_control(browser: &Browser, letter: &str) {
    browser.press(&format!("{}{letter}{}", Key::Control, Key::Null)).await;
}

async fn click(browser: &Browser, command: &str) {
    browser.click(&format!("{FIGURE} [data-do=\"{command}\"]")).await;
}

#[test]
fn typed_text_reaches_the_other_box() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open(&browser, &format!("{}{PAGE}", server.url())).await;
        assert_eq!(agreed(&browser).await, "Hi !");
        select(&browser, 1, 3, 3).await;
        browser.press("Ann é").await;
        // Insert the emoji by script, because WebKit's driver can't type one.
        browser.script("document.execCommand('insertText', false, '😀')").await;
        assert_eq!(values(&browser).await[0], "Hi Ann é😀!");
        assert_eq!(agreed(&browser).await, "Hi Ann é😀!");
        select(&browser, 2, 0, 2).await;
        browser.press("Bye").await;
        assert_eq!(agreed(&browser).await, "Bye Ann é😀!");
        select(&browser, 2, 3, 3).await;
        // Send the keys in one call, because WebKit's driver first moves the caret to the end.
        browser.press(&format!("{0}{0}{0}{1}", char::from(Key::Backspace), char::from(Key::Delete))).await;
        browser.until(&format!("!document.querySelector('{}').value.startsWith(' ')", editor(2))).await;
        assert_eq!(agreed(&browser).await, "Ann é😀!");
        browser.expect_no_complaint("typing").await;
    });
}

#[test]
fn offline_edits_are_queued_and_both_replicas_converge() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open_free_play(&browser, &server).await;
        click(&browser, "online:1").await;
        select(&browser, 1, 3, 3).await;
        browser.press("Ann").await;
        select(&browser, 2, 3, 3).await;
        browser.press("Bob").await;
        assert_eq!(values(&browser).await, ["Hi Ann!", "Hi Bob!"]);
        let picture = browser.script("return document.querySelector('.picture').textContent").await;
        assert_eq!(picture.as_str().unwrap().matches("3 unsynced").count(), 2, "{picture}");
        click(&browser, "online:1").await;
        assert_eq!(agreed(&browser).await, "Hi AnnBob!");
        browser.expect_no_complaint("offline").await;
    });
}

#[test]
fn the_caret_and_selection_stay_between_the_same_letters() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open(&browser, &format!("{}{PAGE}", server.url())).await;
        let type_elsewhere = |value: &str| {
            format!(
                "const box = document.querySelector('{}'); box.value = {};
                 box.dispatchEvent(new InputEvent('input', {{ bubbles: true }}))",
                editor(1),
                json!(value)
            )
        };
        // Test a caret between "i" and the space, and a selection from there to the end.
        for (from, to, before, after) in [(2, 2, 7, 7), (2, 4, 7, 9)] {
            open(&browser, &format!("{}{PAGE}", server.url())).await;
            select(&browser, 2, from, to).await;
            browser.script(&type_elsewhere("Well Hi !")).await;
            assert_eq!(agreed(&browser).await, "Well Hi !");
            assert_eq!(selection(&browser).await, json!(["type:2", before, after]));
            // An edit after the caret doesn't move it.
            browser.script(&type_elsewhere("Well Hi !?")).await;
            assert_eq!(agreed(&browser).await, "Well Hi !?");
            assert_eq!(selection(&browser).await, json!(["type:2", before, after]));
            // Deleting text before the caret in the other replica moves the caret back to its original position.
            browser.script(&type_elsewhere("Hi !?")).await;
            assert_eq!(agreed(&browser).await, "Hi !?");
            assert_eq!(selection(&browser).await, json!(["type:2", from, to]));
        }
        browser.expect_no_complaint("carets").await;
    });
}

#[test]
fn pasting_and_the_browsers_undo_are_edits_like_any_other() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open(&browser, &format!("{}{PAGE}", server.url())).await;
        select(&browser, 1, 0, 3).await;
        with_control(&browser, "c").await;
        select(&browser, 1, 4, 4).await;
        with_control(&browser, "v").await;
        assert_eq!(agreed(&browser).await, "Hi !Hi ");
        with_control(&browser, "z").await;
        assert_eq!(agreed(&browser).await, "Hi !");
        browser.press("xyz").await;
        assert_eq!(agreed(&browser).await, "Hi !xyz");
        with_control(&browser, "z").await;
        let undone = agreed(&browser).await;
        assert!(undone.len() < "Hi !xyz".len() && undone.starts_with("Hi !"), "{undone}");
        browser.expect_no_complaint("pasting").await;
    });
}

#[test]
fn undo_reverts_local_edits_and_keeps_remote_ones() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open(&browser, &format!("{}{PAGE}", server.url())).await;
        select(&browser, 1, 4, 4).await;
        browser.press("xyz").await;
        assert_eq!(agreed(&browser).await, "Hi !xyz");
        select(&browser, 2, 3, 3).await;
        browser.press("Bob").await;
        assert_eq!(agreed(&browser).await, "Hi Bob!xyz");
        select(&browser, 1, 10, 10).await;
        with_control(&browser, "z").await;
        assert_eq!(agreed(&browser).await, "Hi Bob!");
        assert_eq!(selection(&browser).await, json!(["type:1", 7, 7]));
        with_control(&browser, "y").await;
        assert_eq!(agreed(&browser).await, "Hi Bob!xyz");
        // Trigger undo and redo with `beforeinput` events, as the browser's Edit menu would.
        let history = |what: &str| {
            format!(
                "document.activeElement.dispatchEvent(new InputEvent('beforeinput', {{ inputType: 'history{what}', bubbles: true, cancelable: true }}))"
            )
        };
        assert_eq!(browser.script(&format!("return {}", history("Undo"))).await, json!(false), "prevented");
        assert_eq!(agreed(&browser).await, "Hi Bob!");
        browser.script(&history("Redo")).await;
        assert_eq!(agreed(&browser).await, "Hi Bob!xyz");
        // The other box has its own undo history.
        select(&browser, 2, 0, 0).await;
        with_control(&browser, "z").await;
        assert_eq!(agreed(&browser).await, "Hi !xyz");
        with_control(&browser, "z").await;
        let notice = browser.text(&format!("{FIGURE} .notice")).await;
        assert!(notice.contains("There is nothing to undo in this editor."), "{notice}");
        browser.expect_no_complaint("undo").await;
    });
}

#[test]
fn a_paste_that_is_too_long_is_cut_off_in_every_box_and_says_so() {
    in_browser(|browser| async move {
        let server = serve();
        open(&browser, &format!("{}{PAGE}", server.url())).await;
        let script = format!(
            "const box = document.querySelector('{}'); box.focus(); box.setSelectionRange(4, 4);
             document.execCommand('insertText', false, 'x'.repeat(400))",
            editor(1)
        );
        browser.script(&script).await;
        assert_eq!(values(&browser).await[0].len(), 250);
        let notice = browser.text(&format!("{FIGURE} .notice")).await;
        assert!(notice.contains("250 characters"), "{notice}");
        assert_eq!(agreed(&browser).await.len(), 250);
        let url = browser.url().await;
        assert!(url.len() < 2_500, "{} characters", url.len());
        browser.expect_no_complaint("a long paste").await;
    });
}

#[test]
fn words_typed_over_the_same_selection_both_survive() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open_free_play(&browser, &server).await;
        click(&browser, "online:1").await;
        for (editor, word) in [(1, "Hey"), (2, "Yo")] {
            select(&browser, editor, 0, 2).await;
            browser.press(word).await;
        }
        click(&browser, "online:1").await;
        assert_eq!(agreed(&browser).await, "HeyYo !");
    });
}

#[test]
fn undo_and_redo_move_the_caret_to_their_change() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open_free_play(&browser, &server).await;
        select(&browser, 1, 2, 2).await;
        browser.press(&char::from(Key::Backspace).to_string()).await;
        for (letter, caret) in [("z", 2), ("y", 1)] {
            select(&browser, 1, 0, 0).await;
            with_control(&browser, letter).await;
            assert_eq!(selection(&browser).await, json!(["type:1", caret, caret]));
        }
    });
}

#[test]
fn both_editors_show_a_whole_sentence() {
    in_browser(|browser| async move {
        let server = serve();
        open_free_play(&browser, &server).await;
        select(&browser, 1, 0, 4).await;
        browser.press("Buy apples, oranges and some milk for the weekend").await;
        agreed(&browser).await;
        for (width, arrangement) in [(1_366, "wide"), (390, "narrow")] {
            browser.resize(width, 664).await;
            browser.until(&format!("document.querySelector('.{arrangement} .text-box')")).await;
            let script = "return [...document.querySelectorAll('.text-box')]
                .map((box) => box.scrollHeight <= box.clientHeight + 2)";
            assert_eq!(browser.script(script).await, json!([true, true]), "at {width}");
        }
    });
}

#[test]
fn composing_text_is_untouched_until_it_is_committed() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open(&browser, &format!("{}{PAGE}", server.url())).await;
        // Simulate an input method, which shows uncommitted text in the box.
        let script = format!(
            "const box = document.querySelector('{}'); box.focus(); box.setSelectionRange(3, 3);
             const fire = (event) => box.dispatchEvent(event);
             fire(new CompositionEvent('compositionstart', {{ bubbles: true }}));
             box.setRangeText('k', 3, 3, 'end');
             fire(new InputEvent('input', {{ bubbles: true, isComposing: true }}));
             document.querySelector('{FIGURE} [data-do=\"select:2\"]').dispatchEvent(new MouseEvent('click', {{ bubbles: true }}));
             const between = [...document.querySelectorAll('[data-dots]')].map((box) => box.value);
             box.setRangeText('か', 3, 4, 'end');
             fire(new InputEvent('input', {{ bubbles: true, isComposing: true }}));
             fire(new CompositionEvent('compositionend', {{ bubbles: true }}));
             return between",
            editor(1)
        );
        assert_eq!(browser.script(&script).await, json!(["Hi k!", "Hi !"]));
        assert_eq!(agreed(&browser).await, "Hi か!");
        let url = browser.url().await;
        assert_eq!(url.matches(".w1-").count() + url.matches(",w1-").count(), 1, "one deed: {url}");
        browser.expect_no_complaint("composing").await;
    });
}

#[test]
fn a_link_brings_the_texts_back_and_so_does_going_back_in_time() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open_free_play(&browser, &server).await;
        click(&browser, "online:2").await;
        select(&browser, 1, 2, 3).await;
        browser.press(", all of you").await;
        let before = values(&browser).await;
        assert_eq!(before, ["Hi, all of you!", "Hi !"]);
        let link = browser.url().await;
        open(&browser, &link).await;
        assert_eq!(values(&browser).await, before);
        for _ in 0..4 {
            click(&browser, "previous").await;
        }
        assert_eq!(values(&browser).await, ["Hi, all of!", "Hi !"]);
        // Typing after stepping back in time starts a new branch of the run, without the later events.
        select(&browser, 1, 10, 10).await;
        browser.press("s").await;
        assert_eq!(values(&browser).await, ["Hi, all ofs!", "Hi !"]);
        browser.expect_no_complaint("links").await;
    });
}

#[test]
fn everything_goes_by_keyboard_alone() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open_free_play(&browser, &server).await;
        let tab_to = async |what: &str, is_backward: bool| {
            for _ in 0..60 {
                let step = if is_backward {
                    format!("{}{}{}", Key::Shift, Key::Tab, Key::Null)
                } else {
                    char::from(Key::Tab).to_string()
                };
                browser.press(&step).await;
                let there = format!("return document.activeElement.matches('{what}')");
                if browser.script(&there).await == json!(true) {
                    return;
                }
            }
            panic!("sixty tabs don't reach `{what}`");
        };
        tab_to("[data-do=\"online:1\"]", true).await;
        browser.press(&char::from(Key::Enter).to_string()).await;
        tab_to("[data-do=\"type:1\"]", false).await;
        browser.press(&format!("{}c h?", char::from(Key::End))).await;
        assert_eq!(values(&browser).await, ["Hi !c h?", "Hi !"], "letters are no shortcuts in a box");
        tab_to("[data-do=\"online:1\"]", true).await;
        browser.press(&char::from(Key::Enter).to_string()).await;
        assert_eq!(agreed(&browser).await, "Hi !c h?");
        browser.expect_no_complaint("the keyboard").await;
    });
}

#[test]
fn the_page_finds_the_anomaly_by_itself() {
    in_browser(|browser| async move {
        let server = serve();
        open(&browser, &format!("{}{PAGE}", server.url())).await;
        click(&browser, "find:non-interleaving").await;
        let violation = format!("{FIGURE} .story .violation");
        browser.until(&format!("document.querySelector('{violation}')")).await;
        let card = browser.text(&violation).await;
        assert!(card.contains("concurrently typed") && card.contains("appears between"), "{card}");
        browser.expect_no_complaint("the search").await;
    });
}

#[test]
fn nothing_scrolls_sideways_on_a_phone() {
    in_browser(|browser| async move {
        let server = serve();
        for width in [320, 390] {
            // This sets the size of the window, including its frame, so the overflow check below measures the viewport
            // itself.
            browser.resize(width, 664).await;
            open(&browser, &format!("{}{PAGE}", server.url())).await;
            select(&browser, 1, 0, 0).await;
            browser.press("a_long_word_without_any_blank_that_could_break_it_somewhere").await;
            agreed(&browser).await;
            let over = browser
                .script("const page = document.documentElement; return page.scrollWidth - page.clientWidth")
                .await;
            assert_eq!(over, json!(0), "at {width}");
            // A phone zooms in on a focused box whose text is smaller than 16 px.
            let size = "const box = document.querySelector('[data-dots]');
                        return parseFloat(getComputedStyle(box).fontSize) * box.closest('svg').getScreenCTM().a";
            let size = browser.script(size).await.as_f64().unwrap();
            assert!(size >= 16.0, "{size} px at {width}");
        }
    });
}

#[test]
fn a_box_stays_in_its_window_when_its_text_overflows() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        browser.resize(1_440, 900).await;
        browser.open(&format!("{}{PAGE}#demo:crdt-text:free", server.url())).await;
        browser.until(&format!("document.querySelector('{FIGURE}')?.dataset.live === 'true'")).await;
        select(&browser, 1, 0, 0).await;
        browser.script(r"document.execCommand('insertText', false, 'a\nb\nc\nd\ne')").await;
        agreed(&browser).await;
        // Hit testing finds a box where it is painted: not above its place, and down to the bottom of it.
        let script = "return [...document.querySelectorAll('.text-box')].map((box) => {
            const { x, y, width, height } = box.parentElement.getBoundingClientRect();
            return [-6, height - 6].map((dy) => box.contains(document.elementFromPoint(x + width / 2, y + dy)));
        })";
        assert_eq!(browser.script(script).await, json!([[false, true], [false, true]]));
    });
}
