//! Browser tests of the shopping cart and CRDT demos, using mouse, touch and keyboard. They cover guided runs, the
//! cards that represent messages, and invariant violations when a rule is disabled.

use site_gen::internal::{Mount, Server};
use whole_site_tests::browser::{Browser, in_blink_and_webkit, in_browser};
use whole_site_tests::{book, served};

/// The WebDriver code for the Enter key.
const ENTER: &str = "\u{e007}";
const ARROW_RIGHT: &str = "\u{e014}";

fn serve() -> Server {
    served(book(), Mount::untouched("docs/v1"))
}

/// Opens a demo's standalone page with the run settings in `run`, and expands its Lab panel.
async fn open(browser: &Browser, server: &Server, demo: &str, run: &str) {
    let version = demos::demos::find_run(demo).unwrap().version();
    browser.open(&format!("{}embed/{demo}/index.html#demo:{demo}:{run};v={version}", server.url())).await;
    browser.until(&format!("document.querySelector('#{demo}')?.dataset.live === 'true'")).await;
    browser.open_lab().await;
}

async fn region(browser: &Browser, name: &str) -> String {
    let script = format!("return document.querySelector('[data-region={name}]').textContent");
    browser.script(&script).await.as_str().unwrap().to_owned()
}

/// Returns the ids of the messages in flight to the node `to`, in arrival order.
async fn cards(browser: &Browser, to: &str) -> Vec<String> {
    let script = format!(
        "return [...document.querySelectorAll('.inbox[data-key={to}] ol > li')].map((card) => card.dataset.key)"
    );
    serde_json::from_value(browser.script(&script).await).unwrap()
}

/// Returns the cart versions that the first server stores, parsed from the diagram's accessible description.
async fn versions(browser: &Browser) -> Vec<String> {
    let description = browser.script("return document.querySelector('.picture [role=img]').ariaLabel").await;
    let description = description.as_str().unwrap();
    let stored =
        description.split(". ").find_map(|sentence| sentence.split_once(" has ")?.1.split_once(": "));
    let (_, versions) = stored.unwrap_or_else(|| panic!("no versions in: {description}"));
    versions.split(" and ").map(str::to_owned).collect()
}

/// Focuses an element without any other interaction.
async fn focus(browser: &Browser, selector: &str) {
    let found = browser.script(&format!("const found = document.querySelector('{selector}'); found?.focus({{ preventScroll: true }}); return document.activeElement === found")).await;
    assert_eq!(found, true, "`{selector}` takes the focus");
}

/// Opens a message's menu from its card, and chooses an item, with the keyboard.
async fn choose(browser: &Browser, message: &str, command: &str) {
    focus(browser, &format!(".parcel[data-do=\"message:{message}\"]")).await;
    browser.press(ENTER).await;
    focus(browser, &format!(".menu [data-do=\"{command}\"]")).await;
    browser.press(ENTER).await;
}

#[test]
fn a_guided_run_of_carts_is_played_by_keys_to_its_answer_and_breaks_the_law_it_is_about() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open(&browser, &server, "version-vectors", "seed=5;scenario=lost-update").await;
        assert!(region(&browser, "ask").await.contains("Is the milk still in the cart?"));
        focus(&browser, "[data-do=next]").await;
        for _ in 0..60 {
            if region(&browser, "story").await.contains("Try it:") {
                break;
            }
            browser.press(ARROW_RIGHT).await;
        }
        let card = region(&browser, "story").await;
        assert!(card.contains("Try it:"), "{card}");
        let expected = "The invariants “no lost updates” and “vectors match causality” are violated.";
        assert!(card.contains(expected), "{card}");
        assert_eq!(region(&browser, "lamps").await.matches('✗').count(), 2);
        assert_eq!(versions(&browser).await, ["“bread” [A:2]"]);
        assert!(region(&browser, "picture").await.contains("lost update"));
        // With dotted version vectors, the same run keeps both writes.
        let script = "const field = document.querySelector('[data-do=\"option:mechanism\"]'); field.value = 'dotted'; field.dispatchEvent(new Event('change', { bubbles: true }))";
        browser.script(script).await;
        focus(&browser, "[data-do=next]").await;
        for _ in 0..60 {
            if region(&browser, "story").await.contains("Try it:") {
                break;
            }
            browser.press(ARROW_RIGHT).await;
        }
        assert_eq!(versions(&browser).await, ["“milk” [A:1]", "“bread” [ ] plus the dot A:2"]);
        assert!(!region(&browser, "lamps").await.contains('✗'));
        browser.expect_no_complaint("carts").await;
    });
}

#[test]
fn cards_change_places_arrive_double_and_are_lost_by_mouse_finger_and_keyboard() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open(&browser, &server, "crdt", "seed=3;scenario=add-and-remove;at=3").await;
        browser.click("[data-do=hold]").await;
        for _ in 0..40 {
            if cards(&browser, "S1").await.len() >= 2 {
                break;
            }
            browser.click("[data-do=next]").await;
        }
        let row = cards(&browser, "S1").await;
        assert!(row.len() >= 2 && region(&browser, "messages").await.contains("delayed"), "{row:?}");

        for by_finger in [false, true] {
            let before = cards(&browser, "S1").await;
            let card = |place: usize| format!(".parcel[data-do=\"message:{}\"]", before[place]);
            browser.drag(&card(1), &card(0), by_finger).await;
            let after = cards(&browser, "S1").await;
            assert_eq!(after[..2], [before[1].clone(), before[0].clone()], "by finger: {by_finger}");
        }
        // Dragging a message's card must not select it, so its menu must not open.
        assert!(!region(&browser, "tools").await.contains("Duplicate"));

        // Using the keyboard, select a message, move it earlier, duplicate it and deliver it.
        let row = cards(&browser, "S1").await;
        let chosen = row[1].clone();
        choose(&browser, &chosen, &format!("swap:{chosen}:{}", row[0])).await;
        assert_eq!(cards(&browser, "S1").await[0], chosen);
        choose(&browser, &chosen, &format!("duplicate:{chosen}")).await;
        assert_eq!(cards(&browser, "S1").await.len(), row.len() + 1);
        choose(&browser, &chosen, &format!("deliver:{chosen}")).await;
        assert!(!cards(&browser, "S1").await.contains(&chosen));
        assert!(region(&browser, "now").await.contains("Laptop merges the state from"));

        // By mouse: dragging a card onto the receiver delivers it, and dragging it onto "Lose" drops it.
        let row = cards(&browser, "S1").await;
        let card = format!(".parcel[data-do=\"message:{}\"]", row[0]);
        browser.drag(&card, ".inbox[data-key=S1] .to", false).await;
        assert!(!cards(&browser, "S1").await.contains(&row[0]), "it has arrived");
        let card = format!(".parcel[data-do=\"message:{}\"]", row[1]);
        browser.drag(&card, "[data-drop=drop]", false).await;
        assert!(region(&browser, "now").await.contains("is lost"));
        browser.expect_no_complaint("cards").await;
    });
}

#[test]
fn an_additive_merge_violates_an_invariant_and_shows_the_smallest_history() {
    in_blink_and_webkit(|browser| async move {
        let server = serve();
        open(&browser, &server, "crdt", "seed=6;scenario=duplicates").await;
        assert!(!region(&browser, "bench").await.contains("shortest"));
        browser.click("[data-do=\"option:max\"]").await;
        let bench = region(&browser, "bench").await;
        assert!(
            bench.contains("The merge is not idempotent") && bench.contains("Laptop adds a like"),
            "{bench}"
        );
        assert!(bench.contains("a ⊔ a = {Laptop: 2}, which reads 2"), "{bench}");
        for _ in 0..10 {
            browser.click("[data-do=next]").await;
        }
        let story = region(&browser, "story").await.to_lowercase();
        let forms = ["invariants violated: idempotent merge", "the invariants “idempotent merge”"];
        assert!(forms.iter().any(|form| story.contains(form)), "{story}");
        assert_eq!(browser.script("return document.querySelectorAll('.lamp.broken').length").await, 2);
        // The in-page search must also find a run that violates an invariant when the rule is disabled.
        browser.click("[data-do=\"find:max\"]").await;
        browser.until("document.querySelector('.ask').textContent.includes('Without the rule')").await;
        browser.expect_no_complaint("the broken merge").await;
    });
}

#[test]
fn no_phone_scrolls_sideways_and_every_button_is_large_enough_for_a_finger() {
    in_browser(|browser| async move {
        let server = serve();
        for (demo, run) in [
            ("version-vectors", "seed=1;scenario=sibling-explosion;at=70"),
            ("version-vectors", "seed=1;scenario=pruning;servers=4;at=40"),
            ("crdt", "seed=1;type=or-set;context=false;replicas=5;scenario=add-and-remove;at=60"),
        ] {
            for width in [320, 390] {
                browser.resize(width, 664).await;
                open(&browser, &server, demo, run).await;
                let wide =
                    "return document.documentElement.scrollWidth - document.documentElement.clientWidth";
                assert_eq!(browser.script(wide).await, 0, "{demo} at {width}");
                let small = "return [...document.querySelectorAll('.demo-shell button')].filter((button) => { const { width, height } = button.getBoundingClientRect(); return width > 0 && (height < 43.5 || width < 43.5) }).map((button) => button.outerHTML)";
                assert_eq!(browser.script(small).await, serde_json::json!([]), "{demo} at {width}");
            }
        }
        browser.expect_no_complaint("phones").await;
    });
}
