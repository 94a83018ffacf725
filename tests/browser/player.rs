//! Tests that after each action, the player shows the controls and text that the reader needs next: on a phone, in the
//! Lab panel, and in the playground.

use demos::conformance::depth;
use serde_json::json;
use site_gen::internal::{Mount, Server};
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::{book, served};

/// JavaScript helpers for a script in which `figure` is a demo's element. `expectSeen` adds the elements that are off
/// screen or covered to `problems`.
const HELPERS: &str = r"
  const frames = async (count) => { while (count--) await new Promise(requestAnimationFrame); };
  const find = (selector) => figure.querySelector(selector);
  const press = async (selector) => {
    find(selector)?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    await frames(3);
  };
  const problems = [];
  const expectSeen = (when, selector) => {
    for (const part of figure.querySelectorAll(selector)) {
      // Heal is hidden in its reserved place until a link breaks.
      if (part.closest('[data-do=heal]:disabled')) continue;
      const isSeen = ({ left, right, top, bottom }) => bottom === top || [top + 3, bottom - 3].every((y) =>
        part.contains(document.elementFromPoint((left + Math.min(right, innerWidth)) / 2, y)));
      if (![...part.getClientRects()].every(isSeen))
        problems.push(`${figure.id}, ${when}: ${part.getAttribute('class') ?? part.textContent}`);
    }
  };
  const skipToEnd = async () => {
    find('.demo-shell').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true, cancelable: true }));
    const slider = find('[data-do=seek]');
    slider.value = slider.max;
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    await frames(4);
  };
  figure.scrollIntoView({ behavior: 'instant' });
  // A demo is mounted only near the viewport, and the previous demo may still scroll the page back to itself.
  while (figure.dataset.live !== 'true') {
    figure.scrollIntoView({ behavior: 'instant' });
    await frames(1);
  }";

/// A script that returns the element id of the first figure for each simulation demo on the page.
const SIMULATIONS: &str = "document.querySelectorAll('details:has(figure)').forEach((section) => (section.open = true));
  const figures = [...document.querySelectorAll('figure.demo:not(:has(.sheet, .other))')];
  return figures.filter((figure) => figures.find((other) => other.dataset.demo === figure.dataset.demo) === figure).map(({ id }) => id)";

fn serve() -> Server {
    served(book(), Mount::untouched(""))
}

/// Runs `script` with each simulation in the chapters and optional pages as `figure`, and fails if it finds problems. At
/// the default depth, only the first simulation of each chapter is checked.
async fn check_simulations(browser: &Browser, script: &str) {
    let server = serve();
    browser.prefer("prefers-reduced-motion", "reduce").await;
    let (mut problems, mut checked) = (Vec::new(), 0);
    let folders = &["module-", "deeper/"][..depth(1, 2)];
    let is_checked = |name: &&String| folders.iter().any(|folder| name.starts_with(folder));
    for page in book().files.keys().filter(is_checked).filter(|name| name.ends_with("index.html")) {
        browser.open(&format!("{}{page}", server.url())).await;
        browser.until("document.fonts.status === 'loaded'").await;
        let ids: Vec<String> = serde_json::from_value(browser.script(SIMULATIONS).await).unwrap();
        for id in ids.iter().take(depth(1, usize::MAX)) {
            let script =
                format!("const figure = document.getElementById('{id}');{HELPERS}{script};return problems");
            let found = browser.script_async(&script).await;
            problems.extend(found.as_array().unwrap_or_else(|| panic!("{id}: {found}")).clone());
            checked += 1;
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
    assert!(checked >= depth(3, 15), "only {checked} demos were checked");
}

#[test]
fn on_a_phone_the_next_controls_are_uncovered_after_every_action() {
    in_browser(|browser| async move {
        browser.become_phone(390, 664).await;
        let script = "
          await press('.answers button, .choosing .node:not(.client)');
          expectSeen('answered', '.answers button, .bar .main');
          await skipToEnd();
          expectSeen('verdict', '.verdict, .bar button');
          await press('.bar .main');
          // The bar changes once a second press would no longer be a double tap.
          while (find('.bar .main').textContent === 'Continue') await frames(1);
          expectSeen('conclusion', '.told .answer, .bar button');
          // The missions are below the playback bar, so scroll them into view.
          find('.offers')?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
          expectSeen('missions', '.offers button');
          await press('[data-do=again]');
          expectSeen('replay', '.ask .question, .answers button');
          await skipToEnd();
          await press('.offers button');
          expectSeen('mission', '.ask .hint, .picture button, .bar button');
          await press('[data-do=more]');
          await press('[data-do=\"tool:cut\"]');
          await press('[data-do=step]');
          expectSeen('tool', '.tools :is(button, .hint), .bar :is(button, input, span)');
          if (find('.strip > .bar').offsetHeight > 60) problems.push(`${figure.id}: the bar has more than one row`)";
        check_simulations(&browser, script).await;
    });
}

#[test]
fn opening_the_lab_brings_scene_timeline_and_state_into_the_window() {
    in_browser(|browser| async move {
        // The window's size includes the browser's toolbars, so resize twice to get a viewport that is exactly 900
        // pixels high.
        browser.resize_viewport(1_440, 900).await;
        browser.until("innerHeight === 900").await;
        let script = "
          find('.strip > .bar').scrollIntoView({ block: 'end', behavior: 'instant' });
          await press('[data-do=lab]');
          expectSeen('Lab', '.picture, .lab-timeline, .bar [data-do=share]');
          if (!find('.bar [data-do=share]')) problems.push(`${figure.id}: no Share button`)";
        check_simulations(&browser, script).await;
    });
}

#[test]
fn a_notice_that_is_out_of_view_is_repeated_in_the_window() {
    in_browser(|browser| async move {
        let server = serve();
        browser.become_phone(390, 664).await;
        browser.open(&format!("{}embed/raft-election/index.html", server.url())).await;
        browser.until("document.querySelector('figure[data-live]')").await;
        browser.open_lab().await;
        // A toast removes itself, so record each toast as it appears.
        let record = "navigator.clipboard.writeText = async () => {};
            new MutationObserver(() => (window.toast = document.querySelector('.demo-toast')?.textContent ?? window.toast))
              .observe(document.body, { childList: true })";
        browser.script(record).await;
        browser.click(".share [data-do=share]").await;
        browser.until("window.toast === 'Link copied.'").await;
        let paste = "const field = document.querySelector('[data-do=import]');
            field.value = 'nonsense';
            field.dispatchEvent(new Event('change', { bubbles: true }))";
        browser.script(paste).await;
        browser.until("window.toast.includes('isn’t a link or trace')").await;
    });
}

#[test]
fn the_playground_marks_the_current_run() {
    in_browser(|browser| async move {
        let server = serve();
        browser.resize(1_440, 900).await;
        browser.open(&format!("{}playground/raft-election/index.html", server.url())).await;
        browser.until("document.querySelector('figure[data-live]')").await;
        let marked = "return [...document.querySelectorAll('#_runs [aria-current]')].map((link) => link.hash.split('=')[1])";
        assert_eq!(browser.script(marked).await, json!(["election"]));
        browser.click("#_runs [href$='=two-leaders']").await;
        browser.until("document.querySelector('.kicker').textContent === 'Mission'").await;
        assert_eq!(browser.script(marked).await, json!(["two-leaders"]));
    });
}

#[test]
fn the_playground_shows_the_title_and_the_controls_in_the_first_screen() {
    in_browser(|browser| async move {
        let server = serve();
        // These demos have the longest title and the tallest stage.
        for (demo, width, height) in [("cap", 390, 664), ("crdt-text", 1_440, 900)] {
            browser.become_phone(width, height).await;
            browser.open(&format!("{}playground/{demo}/index.html", server.url())).await;
            browser.until("document.querySelector('figure[data-live]')").await;
            let script = "const box = (selector) => document.querySelector(selector).getBoundingClientRect();
              return [box('h1').top >= 4, box('.strip > .bar').bottom <= innerHeight + 1]";
            assert_eq!(browser.script(script).await, json!([true, true]), "{demo}");
        }
    });
}

#[test]
fn page_down_continues_a_guided_run_only_in_full_screen() {
    in_browser(|browser| async move {
        let script = "
          const isTaken = () =>
            !document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true, cancelable: true }));
          if (isTaken()) problems.push(`${figure.id}: an embedded demo took Page Down`);
          if (find('[data-do=back]') && find('.main[data-do=play]')) {
            let clicks = 0;
            find('.main[data-do=play]').addEventListener('click', () => clicks++);
            find('.demo-stage').classList.add('full');
            if (!isTaken() || clicks !== 1) problems.push(`${figure.id}: Page Down did not press the main button`);
            find('.demo-stage').classList.remove('full');
          }";
        check_simulations(&browser, script).await;
    });
}
