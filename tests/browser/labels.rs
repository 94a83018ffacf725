//! Tests that no label is clipped, covered or smaller than 12 px at any pause of any guided run in the book, on a phone
//! and on a desktop.

use std::fmt::Write as _;

use site_gen::internal::Mount;
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::{book, served};

/// A JavaScript function that lists the unreadable labels in a demo's figure.
const LABELS: &str = include_str!("../src/labels.js");

/// A script that mounts `figure`, answers its question, and calls `labels` at the start and at every pause. The script
/// jumps to the end with the slider and visits the pauses with the Back button. Returns the number of pauses and the
/// problems.
const VISIT_PAUSES: &str = r"
  const frame = () => new Promise(requestAnimationFrame);
  const find = (selector) => figure.querySelector(selector);
  const press = (selector) => find(selector)?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  const position = () => Number(figure.dataset.position);
  const problems = new Map();
  const check = (when) => labels(figure).forEach((problem) => problems.has(problem) || problems.set(problem, `${problem} (${when})`));
  figure.scrollIntoView({ behavior: 'instant' });
  // A demo is mounted only near the viewport, and the previous demo may still scroll the page back to itself.
  while (figure.dataset.live !== 'true') {
    figure.scrollIntoView({ behavior: 'instant' });
    await frame();
  }
  check('opening');
  const opening = position();
  press('.answers button, .choosing .node:not(.client)');
  check('answered');
  let pauses = 0;
  if (find('.sheet')) {
    press('[data-key=main]');
    for (let count = 0; count < 4; count++) await frame();
    check('verdict');
  } else if (!find('[data-phase=showcase]')) {
    find('.demo-shell').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
    const planned = Number(find('.step')?.textContent.match(/\d+$/) ?? 0);
    const slider = find('[data-do=seek]');
    slider.value = slider.max;
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    for (; position() > opening && pauses < 100; pauses++) {
      check(`event ${position()}`);
      press('[data-do=back]');
    }
    if (pauses < planned || pauses === 100) problems.set('', `visited ${pauses} of ${planned} pauses`);
  }
  return [pauses, [...problems.values()]];";

async fn open(browser: &Browser, url: &str) {
    browser.open(url).await;
    let prepare = "document.documentElement.dataset.fonts = 'wait';
        document.querySelectorAll('details:has(figure)').forEach((section) => (section.open = true));
        await Promise.all(['400', '700'].map((weight) => document.fonts.load(`${weight} 16px 'Atkinson here'`)))";
    browser.script_async(prepare).await;
}

async fn check_the_book(browser: &Browser) {
    let server = served(book(), Mount::untouched(""));
    browser.prefer("prefers-reduced-motion", "reduce").await;
    let (mut report, mut pauses) = (String::new(), 0);
    for (page, html) in book().files.iter().filter(|(name, _)| name.ends_with("index.html")) {
        let figures = String::from_utf8_lossy(html).matches("<figure class=\"demo\"").count();
        // The `embed/` and `all/` pages repeat figures from other pages.
        if figures == 0 || page.starts_with("embed/") || page.starts_with("all/") {
            continue;
        }
        open(browser, &format!("{}{page}", server.url())).await;
        for index in 0..figures {
            let figure = format!("document.querySelectorAll('figure.demo')[{index}]");
            let script = format!("const figure = {figure}, labels = {LABELS};{VISIT_PAUSES}");
            let result = browser.script_async(&script).await;
            let (count, problems): (usize, Vec<String>) = serde_json::from_value(result.clone())
                .unwrap_or_else(|_| panic!("{page}, figure {index}: {result}"));
            pauses += count;
            for problem in problems {
                let id = browser.script(&format!("return {figure}.id")).await;
                let _ = writeln!(report, "{page} {id}: {problem}");
            }
        }
    }
    assert!(report.is_empty(), "\n{report}");
    assert!(pauses > 100, "only {pauses} pauses were visited");
}

#[test]
#[ignore = "full tier: `sweep` checks a sample"]
fn every_label_is_readable_at_every_pause_on_a_phone() {
    in_browser(|browser| async move {
        browser.become_phone(390, 664).await;
        check_the_book(&browser).await;
    });
}

#[test]
#[ignore = "full tier: `sweep` checks a sample"]
fn every_label_is_readable_at_every_pause_on_a_desktop() {
    in_browser(|browser| async move {
        browser.resize(1_440, 900).await;
        check_the_book(&browser).await;
    });
}

#[test]
fn the_check_finds_small_clipped_and_covered_labels() {
    in_browser(|browser| async move {
        let server = served(book(), Mount::untouched(""));
        browser.become_phone(390, 664).await;
        for (damage, expected) in [
            ("scene.style.width = '70%'", "is too small"),
            ("label.setAttribute('y', -900)", "is clipped"),
            ("label.after(label.cloneNode(true))", "is covered by \""),
            (
                "scene.insertAdjacentHTML('beforeend', '<rect width=\"400\" height=\"400\"/>')",
                "is covered by a rect",
            ),
            ("figure.querySelector('.picture').style.marginBottom = '-10rem'", "is covered by ."),
        ] {
            open(&browser, &format!("{}embed/raft-election/index.html", server.url())).await;
            browser.until("document.querySelector('figure[data-live]')").await;
            let script = format!(
                "const figure = document.querySelector('figure.demo'), labels = {LABELS};
                 const scene = figure.querySelector('.picture > svg'), label = scene.querySelector('text');
                 const before = labels(figure);
                 {damage};
                 return [before, labels(figure)]"
            );
            let [before, after]: [Vec<String>; 2] =
                serde_json::from_value(browser.script(&script).await).unwrap();
            assert!(before.is_empty(), "{before:?}");
            assert!(after.iter().any(|problem| problem.contains(expected)), "{damage}: {after:?}");
        }
    });
}
