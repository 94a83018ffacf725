//! Tests that version 1 of the progress format is migrated from storage and from files, and that version 2 stores ids
//! and code.

use serde_json::{Value, json};
use site_gen::internal::{Mount, Server};
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::exercises::build;
use whole_site_tests::served;

use crate::progress::choose_file;

/// The data that version 1 stored and exported after a reader answered `First?` correctly and `Second?` incorrectly.
const STORAGE_V1: &str = include_str!("../compat/fixtures/progress-v1-storage.json");
const FILE_V1: &str = include_str!("../compat/fixtures/progress-v1-file.json");

const MARKS: &str = "return [...document.querySelectorAll('.question')].map((it) => it.dataset.mark)";

/// Serves a revision of the site in which `First?` has moved to the second module, and a new question has taken its
/// position.
fn revised_site() -> Server {
    let question = |text: &str, attributes: &str| {
        format!("**{text}?**\n\n<details {attributes}><summary>Answer</summary>Because.</details>\n\n")
    };
    let one = question("New", "data-question-id='new'") + &question("Second", "");
    let two = question("First", "data-question-id='first' data-was='module-1-one/#quiz-1'");
    let [one, two] = [one, two].map(|quiz| format!("# Module\n\n## Quiz\n\n{quiz}"));
    let site = build(&[("content/module-1-one.md", &one), ("content/module-2-two.md", &two)]);
    assert_eq!(site.report.errors(), 0, "{:#?}", site.report);
    served(&site.output, Mount::untouched("docs"))
}

async fn expect_migrated(browser: &Browser, root: &str) {
    browser.open(&format!("{root}module-1-one/index.html")).await;
    assert_eq!(browser.script(MARKS).await, json!(["", "wrong"]));
    browser.until("document.querySelector('#_finish.done')").await;
    browser.open(&format!("{root}module-2-two/index.html")).await;
    assert_eq!(browser.script(MARKS).await, json!(["right"]));
}

async fn export(browser: &Browser) -> Value {
    let script = "return new Promise((resolve) => {
          const make = URL.createObjectURL;
          URL.createObjectURL = (file) => (file.text().then(resolve), make(file));
          document.querySelector('[data-do=export]').click();
        }).then(JSON.parse)";
    browser.script_async(script).await
}

async fn import(browser: &Browser, file: &str) {
    browser.script("document.querySelector('#_progress .answer').textContent = ''").await;
    choose_file(browser, "progress.json", file).await;
    browser.until("document.querySelector('#_progress .answer').textContent.startsWith('Added')").await;
}

#[test]
fn a_moved_question_keeps_its_answer_from_version_1_storage_and_files() {
    let server = revised_site();
    let root = server.url();
    in_browser(|browser| async move {
        browser.open(&root).await;
        browser.script(&format!("localStorage.setItem('progress:Book', {STORAGE_V1:?})")).await;
        expect_migrated(&browser, &root).await;
        // Migration must delete the version 1 answer, so that it doesn't reappear after the reader resets the quiz.
        browser.click(".again").await;
        browser.reload().await;
        assert_eq!(browser.script(MARKS).await, json!([""]));

        browser.open(&root).await;
        browser.script("localStorage.clear()").await;
        import(&browser, FILE_V1).await;
        expect_migrated(&browser, &root).await;

        browser.open(&root).await;
        let offered =
            "return [...document.querySelectorAll('#_still li:not([hidden])')].map((it) => it.textContent)";
        assert_eq!(browser.script(offered).await, json!(["New?", "Second?"]));
        let file = export(&browser).await;
        assert_eq!((&file["version"], &file["answers"]), (&json!(2), &json!({ "first": "right" })));
        browser.script("localStorage.clear()").await;
        import(&browser, &file.to_string()).await;
        expect_migrated(&browser, &root).await;
        browser.expect_no_complaint("migration").await;
    });
}

#[test]
fn code_is_exported_and_an_import_replaces_none() {
    let server = served(&build(&[]).output, Mount::untouched("docs"));
    let root = server.url();
    let page = format!("{root}module-1-one/index.html");
    let code = "return document.querySelector('textarea').value";
    in_browser(|browser| async move {
        browser.open(&page).await;
        browser.click("textarea").await;
        browser.press("// exported").await;
        browser.open(&root).await;
        let file = export(&browser).await.to_string();
        browser.click("#_progress > summary").await;
        browser.click("[data-do=ask]").await;
        assert!(browser.text("#_progress dialog p").await.contains("1 exercise"));
        browser.click("[data-do=clear]").await;

        browser.open(&page).await;
        browser.click("textarea").await;
        browser.press("// newer").await;
        browser.open(&root).await;
        import(&browser, &file).await;
        browser.open(&page).await;
        let own = browser.script(code).await.to_string();
        assert!(own.contains("newer") && !own.contains("exported"), "{own}");
        browser.click("[data-action=restore]").await;
        assert!(browser.script(code).await.to_string().contains("exported"));
    });
}
