//! Browser tests of the exercise editor and its controls. All but the last test use a stub runtime, so they compile
//! nothing.

use fantoccini::key::Key;
use serde_json::json;
use site_gen::internal::{Mount, Server};
use site_gen::{BuildOptions, DemoMode, Silent};
use whole_site_tests::Project;
use whole_site_tests::browser::{Browser, in_blink_and_webkit, in_browser};
use whole_site_tests::exercises::{MODEL, SOLUTION, STARTER, build, options, project};
use whole_site_tests::served;

const PAGE: &str = "module-1-one/index.html";

/// A stub runtime that records its calls in `calls`. A check runs until it is stopped or the test calls `finish`.
const RUNTIME: &str = "window.calls = [];
    window.exerciseRuntime = { syntaxError() {}, async open(stage, exercise, { onShare }) {
      Object.assign(window, { exercise, onShare });
      const play = async (...call) => (calls.push(call), window.outcome ?? { status: 'ran', message: 'Fine.', run: 'seed=1' });
      const step = { lane: null, sentence: 'It starts.', calls: [], changes: [], sent: [], logs: [], lines: [1], rows: [] };
      const report = async () => ({ verdict: [], hidden: '', lanes: [], steps: [step], focus: 0 });
      const cluster = { showCluster: () => stage.append('Cluster'), hideCluster: () => stage.replaceChildren() };
      const check = (code, { onProgress, signal }) => new Promise((resolve) => {
        window.finish = resolve;
        signal.onabort = () => resolve({ status: 'stopped', message: '' });
        onProgress({ phase: 'searching', tried: 7, total: 300 });
      });
      return { run: play, replay: play, check, currentRun: () => 'seed=1', report, timeline: () => '', ...cluster };
    } }";

fn server() -> Server {
    served(&build(&[]).output, Mount::untouched("a/b"))
}

async fn open(browser: &Browser, url: &str) {
    browser.open(url).await;
    browser.script(RUNTIME).await;
}

async fn code(browser: &Browser) -> String {
    browser.script("return document.querySelector('textarea').value").await.as_str().unwrap().to_owned()
}

/// Replaces the code in the editor by selecting all of it and typing `keys`.
async fn write(browser: &Browser, keys: &str) {
    browser.click("textarea").await;
    browser.script("document.querySelector('textarea').select()").await;
    browser.press(keys).await;
}

async fn press_button(browser: &Browser, action: &str) {
    browser.click(&format!("[data-action={action}]")).await;
}

async fn until_status(browser: &Browser, status: &str) {
    browser.until(&format!("document.querySelector('.exercise-verdict[data-status={status}]')")).await;
}

fn key(key: Key) -> String {
    char::from(key).to_string()
}

#[test]
fn code_is_saved_and_run_under_a_sub_path_from_disk_and_on_a_single_page() {
    let root = project(&[]);
    site_gen::build(&options(&root), &Silent).unwrap();
    let server = server();
    let bases = [server.url(), format!("file://{}/dist/", root.path().display())];
    in_browser(|browser| async move {
        for base in bases {
            open(&browser, &format!("{base}{PAGE}")).await;
            assert_eq!(code(&browser).await, STARTER);
            write(&browser, "mine()").await;
            open(&browser, &format!("{base}all/index.html")).await;
            let has_stage_style = "return Boolean(document.querySelector('link[href*=demo-]'))";
            press_button(&browser, "run").await;
            until_status(&browser, "ran").await;
            assert_eq!(browser.script(has_stage_style).await, false);
            press_button(&browser, "cluster").await;
            browser.until("document.querySelector('.exercise-stage').textContent === 'Cluster'").await;
            assert_eq!(browser.script(has_stage_style).await, true);
            let exercise = json!({ "id": "sum", "title": "Sums & more", "model": MODEL });
            assert_eq!(browser.script("return [exercise, calls]").await, json!([exercise, [["mine()"]]]));
            browser.expect_no_complaint(&base).await;
        }
    });
}

#[test]
fn the_editor_indents_and_highlights_and_never_traps_the_keyboard() {
    let server = server();
    let url = &format!("{}{PAGE}", server.url());
    let (tab, enter) = (&key(Key::Tab), &key(Key::Enter));
    in_blink_and_webkit(|browser| async move {
        open(&browser, url).await;
        browser.script("document.querySelector('textarea').focus()").await;
        browser.press(tab).await;
        browser.until("document.activeElement.dataset.action === 'run'").await;

        write(&browser, &format!("if (a) {{{enter}b;{enter}{tab}c;{enter}}}")).await;
        assert_eq!(code(&browser).await, "if (a) {\n  b;\n    c;\n}");
        let lines =
            "return [...document.querySelectorAll('.exercise-lines > div')].map((it) => it.textContent)";
        assert_eq!(browser.script(lines).await, json!(["if (a) {", "  b;", "    c;", "}"]));
        assert_eq!(
            browser.script("return document.querySelector('.exercise-lines .k').textContent").await,
            "if"
        );
        browser.script("document.querySelector('textarea').select()").await;
        browser.press(&format!("{}{tab}{}", key(Key::Shift), key(Key::Null))).await;
        assert_eq!(code(&browser).await, "if (a) {\nb;\n  c;\n}");

        browser.press(&format!("{}{enter}{}", key(Key::Control), key(Key::Null))).await;
        until_status(&browser, "ran").await;
        browser.press(&format!("{}{tab}", key(Key::Escape))).await;
        browser.until("document.activeElement.dataset.action === 'run'").await;
    });
}

#[test]
fn a_check_shows_progress_stops_and_passes() {
    let server = server();
    let url = format!("{}{PAGE}", server.url());
    in_browser(|browser| async move {
        open(&browser, &url).await;
        press_button(&browser, "check").await;
        browser
            .until("document.querySelector('.exercise-progress').textContent === '7 of 300 schedules'")
            .await;
        browser.press(" ").await;
        until_status(&browser, "stopped").await;
        browser.until("document.activeElement.dataset.action === 'check'").await;

        browser.press(" ").await;
        until_status(&browser, "busy").await;
        browser.script("finish({ status: 'passed', message: 'Tried 300.' })").await;
        until_status(&browser, "passed").await;
        browser.reload().await;
        assert_eq!(browser.text(".exercise-state").await, "Solved");
    });
}

#[test]
fn an_error_is_text_and_leads_to_its_line() {
    let server = server();
    let url = format!("{}{PAGE}", server.url());
    in_browser(|browser| async move {
        browser.open(&url).await;
        press_button(&browser, "run").await;
        until_status(&browser, "error").await;
        assert!(browser.text(".exercise-message").await.contains("does not include the interpreter"));

        browser.script(RUNTIME).await;
        browser
            .script("window.outcome = { status: 'failed', message: '<b>bold</b>', line: 2, column: 3 }")
            .await;
        press_button(&browser, "run").await;
        until_status(&browser, "failed").await;
        assert_eq!(browser.text(".exercise-message[role=status] span").await, "<b>bold</b>");
        browser.until("document.querySelector('.exercise-lines > .is-wrong:nth-child(2)')").await;
        press_button(&browser, "line").await;
        assert_eq!(
            browser.script("return document.activeElement.selectionStart").await,
            json!(STARTER.find("return"))
        );
        browser.press("x").await;
        browser
            .until("!document.querySelector('.is-wrong') && document.querySelector('[data-outdated]')")
            .await;
    });
}

#[test]
fn hints_come_one_at_a_time_and_neither_the_solution_nor_a_reset_loses_code() {
    let server = server();
    let url = format!("{}{PAGE}", server.url());
    in_browser(|browser| async move {
        open(&browser, &url).await;
        let hints = "document.querySelectorAll('.exercise-hint:not([hidden])').length";
        assert_eq!(browser.script(&format!("return {hints}")).await, 1);
        browser.click(".exercise-hint summary").await;
        browser.until(&format!("{hints} === 2")).await;

        write(&browser, "mine()").await;
        browser.click(".exercise-solution summary").await;
        press_button(&browser, "solution").await;
        assert_eq!(code(&browser).await, SOLUTION);
        press_button(&browser, "reset").await;
        browser.reload().await;
        assert_eq!(code(&browser).await, STARTER);
        press_button(&browser, "restore").await;
        assert_eq!(code(&browser).await, "mine()");
    });
}

#[test]
fn a_link_runs_nothing_before_a_click_and_leaves_the_readers_code_alone() {
    let server = server();
    let url = format!("{}{PAGE}", server.url());
    in_browser(|browser| async move {
        open(&browser, &url).await;
        write(&browser, "theirs('é')").await;
        press_button(&browser, "run").await;
        until_status(&browser, "ran").await;
        write(&browser, "mine()").await;
        // The shared link must contain the code that was run, even though the code in the editor has since changed.
        browser.script("onShare('seed=2')").await;
        browser.until("document.querySelector('.exercise-notice input')").await;
        let link = browser.script("return document.querySelector('.exercise-notice input').value").await;
        let link = link.as_str().unwrap();

        open(&browser, &url).await;
        browser.script(&format!("location.href = {link:?}")).await;
        browser.until("!document.querySelector('.exercise-banner').hidden").await;
        assert_eq!(code(&browser).await, "theirs('é')");
        assert_eq!(browser.script("return 'exercise' in window").await, false);
        write(&browser, "edited()").await;
        press_button(&browser, "replay").await;
        until_status(&browser, "ran").await;
        assert_eq!(browser.script("return calls").await, json!([["theirs('é')", "seed=2"]]));
        press_button(&browser, "leave").await;
        assert_eq!(code(&browser).await, "mine()");

        browser.open(&link[..link.len() - 4]).await;
        browser.until("document.querySelector('.exercise-notice').textContent.includes('damaged')").await;
        assert_eq!(code(&browser).await, "mine()");

        browser.open(link).await;
        browser.until("!document.querySelector('.exercise-banner').hidden").await;
        press_button(&browser, "keep").await;
        browser.reload().await;
        assert_eq!(code(&browser).await, "theirs('é')");
        press_button(&browser, "restore").await;
        assert_eq!(code(&browser).await, "mine()");
        browser.expect_no_complaint("links").await;
    });
}

#[test]
fn a_failure_to_save_is_reported() {
    let server = server();
    let url = format!("{}{PAGE}", server.url());
    in_browser(|browser| async move {
        open(&browser, &url).await;
        browser.script("Storage.prototype.setItem = () => { throw new Error('full'); }").await;
        write(&browser, "mine()").await;
        assert!(browser.text(".exercise-notice").await.contains("can’t be saved"));
        press_button(&browser, "reset").await;
        press_button(&browser, "restore").await;
        assert_eq!(code(&browser).await, "mine()");
    });
}

#[test]
fn the_result_is_beside_the_code_on_a_desktop_and_a_phone_has_symbol_keys() {
    let server = server();
    let url = format!("{}{PAGE}", server.url());
    let layout = "const [code, stage] = ['.exercise-work', '.exercise-result'].map((it) => document.querySelector(it).getBoundingClientRect());
        const { scrollWidth, clientWidth } = document.documentElement;
        return { beside: code.top === stage.top, overflows: scrollWidth > clientWidth }";
    in_browser(|browser| async move {
        browser.resize(1440, 900).await;
        open(&browser, &url).await;
        write(&browser, &"long".repeat(40)).await;
        assert_eq!(browser.script(layout).await, json!({ "beside": true, "overflows": false }));
        browser.click(".toc-button").await;
        browser.until("document.querySelector('#_toc a').checkVisibility()").await;

        browser.become_phone(320, 700).await;
        open(&browser, &url).await;
        assert_eq!(browser.script(layout).await, json!({ "beside": false, "overflows": false }));
        write(&browser, "f").await;
        browser.click(".exercise-keys > :nth-child(4)").await;
        assert_eq!(code(&browser).await, "f()");
    });
}

#[test]
fn the_scaffold_fails_replays_and_passes_with_the_real_interpreter() {
    let site = Project::starter();
    std::fs::remove_dir_all(site.join("content")).unwrap();
    site.site_gen(&["new", "exercise", "replica"]);
    let options = BuildOptions { demos: DemoMode::BuiltIn, ..BuildOptions::new(site.join("site.toml")) };
    site_gen::build(&options, &Silent).unwrap();
    let server =
        served(&site_gen::internal::generate(&options, &Silent).unwrap().output, Mount::untouched("a/b"));
    let bases = [server.url(), format!("file://{}/", site.join("dist").display())];
    in_browser(|browser| async move {
        for base in bases {
            browser.open(&format!("{base}replica/index.html")).await;
            let is_loaded = "return 'exerciseRuntime' in window || performance.getEntries().some((it) => it.name.includes('.wasm'))";
            assert_eq!(browser.script(is_loaded).await, false);
            press_button(&browser, "run").await;
            until_status(&browser, "ran").await;
            press_button(&browser, "check").await;
            until_status(&browser, "failed").await;
            let failure = browser.text(".exercise-message").await;
            assert!(failure.contains("Replica goes back"), "{failure}");
            browser.until("document.querySelector('.exercise-timeline .is-selected')").await;

            press_button(&browser, "share").await;
            browser.until("document.querySelector('.exercise-notice input')").await;
            let link = browser.script("return document.querySelector('.exercise-notice input').value").await;
            browser.open(link.as_str().unwrap()).await;
            browser.until("!document.querySelector('.exercise-banner').hidden").await;
            press_button(&browser, "replay").await;
            until_status(&browser, "failed").await;
            assert!(browser.text(".exercise-message").await.contains("Replica goes back"));

            browser.click(".exercise-solution summary").await;
            press_button(&browser, "solution").await;
            press_button(&browser, "check").await;
            until_status(&browser, "passed").await;
            browser.expect_no_complaint(&base).await;
        }
    });
}
