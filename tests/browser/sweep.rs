//! Steps through the default run of every demo, on a phone and a desktop, and looks for clipped, covered or tiny text and
//! small controls. The full tier extends this to every run, figure and width in `look.rs` and `labels.rs`.

use demos::demos::REGISTRY;
use site_gen::internal::Mount;
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::{book, served};

/// A JavaScript function that lists the unreadable labels in a figure's diagrams.
const LABELS: &str = include_str!("../src/labels.js");
/// A JavaScript function that lists the visual defects in a figure's text and controls.
const LOOK: &str = include_str!("../src/look.js");

/// A viewport height at which the sticky playback bar stays in its normal position.
const HEIGHT: u32 = 4_000;

/// A script that checks a demo for visual defects in its initial state, at every pause from the last to the first, and
/// with the Lab panel open. It locates controls only by their `data-do` commands, and returns the number of pauses and
/// the problems.
const VISIT: &str = r"
  document.documentElement.dataset.fonts = 'wait';
  await Promise.all(['400', '600', '700'].map((weight) => document.fonts.load(`${weight} 16px 'Atkinson here'`)));
  const figure = document.querySelector('figure[data-demo]');
  const control = (command) => figure.querySelector(`[data-do=${command}]`);
  const position = () => Number(figure.dataset.position ?? 0);
  const problems = new Map();
  const inspect = async (when, checks) => {
    await new Promise(requestAnimationFrame);
    for (const problem of checks.flatMap((check) => check(figure)))
      if (!problems.has(problem)) problems.set(problem, `${problem} (${when})`);
  };
  await inspect('opening', [labels, look]);
  const opening = position();
  let pauses = 0;
  if (isSimulation) {
    control('play').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
    control('seek').value = control('seek').max;
    control('seek').dispatchEvent(new Event('input', { bubbles: true }));
    for (; position() > opening && pauses < 100; pauses++) {
      await inspect(`event ${position()}`, [labels, look]);
      control('back').click();
    }
    control('lab').click();
    await inspect('Lab', [look]);
  }
  return [pauses, [...problems.values()]];";

async fn sweep(browser: &Browser) {
    let server = served(book(), Mount::untouched(""));
    browser.prefer("prefers-reduced-motion", "reduce").await;
    let mut report = Vec::new();
    for entry in REGISTRY {
        let (id, is_simulation) = (entry.info().id, entry.run().is_some());
        browser.open(&format!("{}embed/{id}/index.html", server.url())).await;
        browser.until("document.querySelector('figure[data-live=true]')").await;
        let script =
            format!("const labels = {LABELS}; const look = {LOOK}, isSimulation = {is_simulation};{VISIT}");
        let (pauses, problems): (usize, Vec<String>) =
            serde_json::from_value(browser.script_async(&script).await).unwrap();
        assert!(!is_simulation || (1..100).contains(&pauses), "{id}: visited {pauses} pauses");
        report.extend(problems.iter().map(|problem| format!("{id}: {problem}")));
    }
    assert!(report.is_empty(), "\n{}", report.join("\n"));
}

#[test]
fn every_demo_is_readable_on_a_phone() {
    in_browser(|browser| async move {
        browser.become_phone(390, HEIGHT).await;
        sweep(&browser).await;
    });
}

#[test]
fn every_demo_is_readable_on_a_desktop() {
    in_browser(|browser| async move {
        browser.resize(1_440, HEIGHT).await;
        sweep(&browser).await;
    });
}
