//! Layout tests: overlap, the parts that are visible together on a phone, the current entry in the table of contents,
//! and clipping.

use std::collections::BTreeSet;

use demos::conformance::depth;
use demos::demos::REGISTRY;
use serde_json::Value;
use site_gen::internal::{Mount, Server};
use whole_site_tests::Project;
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::{book, served};

/// A window size: phone or desktop.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Screen {
    Phone,
    Desk,
}

async fn take(browser: &Browser, screen: Screen) {
    match screen {
        Screen::Phone => browser.become_phone(390, 664).await,
        Screen::Desk => browser.resize(1_440, 900).await,
    }
}

fn serve() -> Server {
    served(book(), Mount::untouched("docs/v1"))
}

/// Opens a page and, if `demo` isn't empty, scrolls to that demo and waits until it is interactive.
async fn open(browser: &Browser, url: &str, demo: &str) {
    browser.open(url).await;
    browser.until("document.fonts.status === 'loaded'").await;
    if demo.is_empty() {
        return;
    }
    let figure = format!("document.querySelector('figure[data-demo={demo}]')");
    browser.script(&format!("{figure}.scrollIntoView({{ behavior: 'instant' }})")).await;
    browser.until(&format!("{figure}.dataset.live === 'true'")).await;
}

async fn open_alone(browser: &Browser, server: &Server, demo: &str) {
    open(browser, &format!("{}embed/{demo}/index.html", server.url()), demo).await;
}

/// Dispatches a click to the control whose `data-do` is `command`, even if the control is off screen or covered.
async fn press(browser: &Browser, command: &str) {
    let event = "new MouseEvent('click', { bubbles: true })";
    browser
        .script(&format!("document.querySelector('[data-do=\"{command}\"]').dispatchEvent({event})"))
        .await;
}

async fn numbers(browser: &Browser, script: &str) -> Vec<f64> {
    serde_json::from_value(browser.script(script).await).unwrap()
}

#[test]
fn the_report_of_a_search_is_a_line_and_no_dialog() {
    for screen in [Screen::Phone, Screen::Desk] {
        in_browser(|browser| async move {
            let server = serve();
            take(&browser, screen).await;
            open_alone(&browser, &server, "raft-election").await;
            browser.open_lab().await;
            press(&browser, "find:commit-rule").await;
            browser.until("document.querySelector('.story .quest')").await;
            let measured = numbers(
                &browser,
                "const report = document.querySelector('.story .quest');
                 const style = getComputedStyle(report);
                 return [report.getBoundingClientRect().height, parseFloat(style.marginTop), parseFloat(style.borderTopWidth)]",
            )
            .await;
            assert!(
                measured[0] < 110.0 && measured[1] < 1.0 && measured[2] < 1.0,
                "{screen:?}: {measured:?}"
            );
        });
    }
}

#[test]
fn nothing_of_a_drawing_slides_over_the_header() {
    for screen in [Screen::Phone, Screen::Desk] {
        in_browser(|browser| async move {
            let server = serve();
            take(&browser, screen).await;
            let page = format!("{}deeper/physical-and-logical-clocks/index.html", server.url());
            open(&browser, &page, "clocks").await;
            let over = browser
                .script(
                    "const names = document.querySelector('.layers > .names');
                     const header = document.querySelector('.site-header').getBoundingClientRect();
                     scrollBy({ top: names.getBoundingClientRect().top - header.top + 10, behavior: 'instant' });
                     const { left, width, top, bottom } = names.getBoundingClientRect();
                     if (top > header.top || bottom < header.bottom) return 'the names are not there';
                     // The top layer normally ignores the pointer, which would hide it from hit testing.
                     document.querySelectorAll('.layers *').forEach((part) => (part.style.pointerEvents = 'auto'));
                     return document.elementFromPoint(left + width / 2, header.top + header.height / 2).closest('.site-header') ? '' : 'the names are over it'",
                )
                .await;
            assert_eq!(over, "", "{screen:?}");
        });
    }
}

/// Returns a script that lists the parts of a demo that are partly outside the window or covered.
fn hidden(parts: &str) -> String {
    format!(
        "return [...document.querySelectorAll('{parts}')].filter((part) => {{
           // The middle of an inline part's first or last line may belong to its neighbor.
           const block = part.matches('p') && getComputedStyle(part).display === 'inline' ? part.parentElement : part;
           const {{ left, right, top, bottom }} = block.getBoundingClientRect();
           const x = (left + right) / 2;
           const isCovered = [top + 3, bottom - 3].some((y) => {{
             const seen = document.elementFromPoint(x, y);
             return !seen || !(block.contains(seen) || seen.contains(block));
           }});
           return top < -1 || bottom > innerHeight + 1 || isCovered;
         }}).map((part) => part.getAttribute('class') ?? part.textContent)"
    )
}

#[test]
fn question_picture_and_main_button_are_in_the_window_together_at_rest() {
    for screen in [Screen::Phone, Screen::Desk] {
        in_browser(|browser| async move {
            let server = serve();
            take(&browser, screen).await;
            for demo in ["raft-election", "raft-log", "raft-membership", "version-vectors", "crdt"] {
                open_alone(&browser, &server, demo).await;
                let seen = hidden(".ask .question, .picture > svg, .bar .main, .answers button");
                assert_eq!(browser.script(&seen).await, serde_json::json!([]), "{screen:?}: {demo}");
                let height =
                    numbers(&browser, "return [document.querySelector('.demo-stage').offsetHeight]").await;
                // The height limit applies only to desktops. On a phone, it is enough that the parts are visible
                // together.
                assert!(
                    screen == Screen::Phone || height[0] <= 700.0,
                    "{screen:?}: {demo} is {height:?} high"
                );
            }
        });
    }
}

#[test]
fn on_a_phone_every_module_opens_on_its_first_scene_and_a_tall_one_also_shows_the_question() {
    in_browser(|browser| async move {
        let server = serve();
        for page in
            book().files.keys().filter(|name| name.starts_with("module-") && name.ends_with("index.html"))
        {
            take(&browser, Screen::Phone).await;
            open(&browser, &format!("{}{page}", server.url()), "").await;
            browser
                .until("document.querySelector('.prose > figure:first-of-type[data-live] .answers')")
                .await;
            let share =
                "const { top, height } = document.querySelector('.picture > svg').getBoundingClientRect();
                return [(innerHeight - top) / height]";
            assert!(numbers(&browser, share).await[0] > 0.9, "{page}");

            browser.become_phone(390, 844).await;
            let seen = hidden(
                "h1, .prose > figure:first-of-type :is(.ask .question, .picture > svg, .answers button)",
            );
            assert_eq!(browser.script(&seen).await, serde_json::json!([]), "{page}");
        }
    });
}

#[test]
fn on_a_desktop_the_consensus_module_has_its_first_question_on_the_first_screen() {
    in_browser(|browser| async move {
        let server = serve();
        browser.resize_viewport(1_440, 900).await;
        open(&browser, &format!("{}module-5.2-consensus-and-coordination/index.html", server.url()), "")
            .await;
        browser.until("document.querySelector('.prose > figure:first-of-type[data-live] .answers')").await;
        let seen = hidden("h1, .prose > figure:first-of-type .ask .question");
        assert_eq!(browser.script(&seen).await, serde_json::json!([]));
    });
}

#[test]
fn on_a_phone_answers_do_not_float_above_their_question_with_the_lab_open() {
    in_browser(|browser| async move {
        let server = serve();
        take(&browser, Screen::Phone).await;
        open(&browser, &format!("{}module-5.3-eventual-consistency/index.html", server.url()), "").await;
        browser.until("document.querySelector('figure[data-live] .answers')").await;
        browser.open_lab().await;
        let position =
            "return getComputedStyle(document.querySelector('figure[data-live] .strip > .bar')).position";
        assert_eq!(browser.script(position).await, "static");
    });
}

#[test]
fn the_lab_shows_scene_and_timeline_together_with_one_set_of_playback_controls() {
    in_browser(|browser| async move {
        let server = serve();
        take(&browser, Screen::Desk).await;
        for demo in ["raft-election", "raft-log", "lock", "version-vectors"] {
            open_alone(&browser, &server, demo).await;
            press(&browser, "lab").await;
            let to_answer = "for (let step = 0; step < 900 && !document.querySelector('.story .answer'); step++)
                  document.querySelector('[data-do=next]').click();
                const box = (part) => document.querySelector(part).getBoundingClientRect();
                const count = (command) => document.querySelectorAll(`[data-do=${command}]`).length;
                return [box('.lab-timeline').bottom - box('.picture > svg').top, count('play'), count('seek')]";
            let measured = numbers(&browser, to_answer).await;
            // Allow 840 of the window's 900 pixels, because the site header takes 60 pixels on a chapter page.
            assert!(measured[0] <= 840.0 && measured[1..] == [1.0, 1.0], "{demo}: {measured:?}");
        }
    });
}

#[test]
fn on_a_phone_both_text_editors_are_in_view_with_the_scene() {
    in_browser(|browser| async move {
        let server = serve();
        take(&browser, Screen::Phone).await;
        open_alone(&browser, &server, "crdt-text").await;
        assert_eq!(browser.script("return document.querySelectorAll('.text-box').length").await, 2);
        assert_eq!(browser.script(&hidden(".picture > svg, .text-box")).await, serde_json::json!([]));
    });
}

#[test]
fn on_a_desk_the_bar_stays_where_it_is_at_a_long_verdict() {
    in_browser(|browser| async move {
        let server = serve();
        take(&browser, Screen::Desk).await;
        for demo in ["uncertain-call", "cap", "replication"] {
            open_alone(&browser, &server, demo).await;
            press(&browser, "choose:0").await;
            let to_verdict = "const main = document.querySelector('.bar .main');
                const top = () => main.getBoundingClientRect().top + scrollY;
                const before = top();
                for (let step = 0; step < 900 && !document.querySelector('.verdict'); step++)
                  main.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
                return document.querySelector('.verdict') && Math.round(top() - before)";
            assert_eq!(browser.script(to_verdict).await, 0, "{demo}");
        }
    });
}

#[test]
fn every_pause_and_the_verdict_of_a_guided_run_are_whole_in_the_window() {
    for screen in [Screen::Phone, Screen::Desk] {
        in_browser(|browser| async move {
            let server = serve();
            take(&browser, screen).await;
            browser.prefer("prefers-reduced-motion", "reduce").await;
            open_alone(&browser, &server, "raft-election").await;
            // Predict, start the run, and pause it.
            for command in ["select:3", "play", "play"] {
                press(&browser, command).await;
            }
            let mut pauses = 0;
            while browser.script("return !document.querySelector('.verdict')").await == true {
                assert!(pauses < 9, "no end of it");
                pauses += 1;
                let to_next = "for (let step = 0; step < 900 && !document.querySelector('.verdict'); step++) {
                    const was = document.querySelector('.note')?.textContent;
                    document.querySelector('.demo-shell').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true, cancelable: true }));
                    if (document.querySelector('.note')?.textContent !== was) break;
                  }";
                browser.script(to_next).await;
                let seen = hidden(".picture > svg, .story :is(.verdict, .note, .answer), .bar .main");
                assert_eq!(browser.script(&seen).await, serde_json::json!([]), "{screen:?}, pause {pauses}");
            }
        });
    }
}

#[test]
fn every_link_of_a_page_lands_at_its_target_with_all_demos_awake() {
    for screen in [Screen::Phone, Screen::Desk] {
        in_browser(|browser| async move {
            let server = serve();
            take(&browser, screen).await;
            browser.prefer("prefers-reduced-motion", "reduce").await;
            let page = format!("{}module-5.2-consensus-and-coordination/index.html", server.url());
            open(&browser, &page, "").await;
            let ids = browser
                .script("return [...document.querySelectorAll('#_toc a')].map((link) => link.hash.slice(1))")
                .await;
            let ids: Vec<String> = serde_json::from_value(ids).unwrap();
            for id in ids {
                browser.script(&format!("location.hash = {id:?}")).await;
                // Demos near the link's target load after the jump, and must not push the target out of position.
                let off = "const target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
                    const near = () => [...document.querySelectorAll('figure[data-demo]')].filter((figure) => {
                      const { top, bottom } = figure.getBoundingClientRect();
                      return figure.checkVisibility() && bottom > -200 && top < innerHeight + 200 && figure.dataset.live !== 'true';
                    });
                    for (let frame = 0; frame < 300 && near().length; frame++) await new Promise(requestAnimationFrame);
                    const wanted = parseFloat(getComputedStyle(target).scrollMarginTop) + parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop || 0);
                    const isLast = scrollY + innerHeight >= document.documentElement.scrollHeight - 2;
                    return isLast ? 0 : Math.abs(target.getBoundingClientRect().top - (wanted || 0))";
                let off = browser.script_async(off).await;
                assert!(off.as_f64().unwrap() <= 10.0, "{screen:?}: {id} is off by {off}");
            }
        });
    }
}

/// A script expression for the anchor of the entry that the table of contents marks as current.
const MARKED: &str = "document.querySelector('#_toc [aria-current]')?.hash.slice(1)";

#[test]
fn the_contents_mark_what_was_jumped_to_and_follow_the_reader_on() {
    for screen in [Screen::Phone, Screen::Desk] {
        in_browser(|browser| async move {
            let server = serve();
            take(&browser, screen).await;
            // Disable smooth scrolling, so that one jump can't overtake the next.
            browser.prefer("prefers-reduced-motion", "reduce").await;
            open(&browser, &format!("{}glossary/index.html#lease", server.url()), "").await;
            browser.until(&format!("scrollY > 500 && {MARKED} === 'lease'")).await;
            // Jump to every entry in turn, including the last, which can't scroll to the top.
            let ids = browser
                .script("return [...document.querySelectorAll('#_toc a')].map((link) => link.hash.slice(1))")
                .await;
            let ids: Vec<String> = serde_json::from_value(ids).unwrap();
            assert!(ids.len() > 20);
            for id in ids {
                browser.script(&format!("location.hash = {id:?}")).await;
                browser.until(&format!("{MARKED} === {id:?}")).await;
            }
            // The current entry must also update when the reader scrolls manually.
            browser.script("location.hash = 'lease'").await;
            browser.until(&format!("{MARKED} === 'lease'")).await;
            browser.script("scrollBy(0, innerHeight)").await;
            browser.until(&format!("{MARKED} !== 'lease'")).await;
        });
    }
}

#[test]
fn the_contents_open_where_the_reader_is_on_a_phone() {
    in_browser(|browser| async move {
        let server = serve();
        take(&browser, Screen::Phone).await;
        open(&browser, &format!("{}glossary/index.html#quorum", server.url()), "").await;
        browser.until(&format!("{MARKED} === 'quorum'")).await;
        browser.script("document.querySelector('.toc-button').click()").await;
        browser
            .until(
                "(() => {
                   const [box, here] = ['#_toc', '#_toc [aria-current]'].map((part) => document.querySelector(part).getBoundingClientRect());
                   return box.height > 100 && here.top >= box.top && here.bottom <= box.bottom;
                 })()",
            )
            .await;
    });
}

#[test]
fn the_button_that_copies_covers_no_code_on_a_phone() {
    in_browser(|browser| async move {
        let server = serve();
        take(&browser, Screen::Phone).await;
        for page in ["module-5.1-what-makes-systems-distributed", "module-5.2-consensus-and-coordination"] {
            open(&browser, &format!("{}{page}/index.html", server.url()), "").await;
            let covered = browser
                .script(
                    "document.querySelectorAll('details').forEach((fold) => { fold.open = true; });
                     return [...document.querySelectorAll('.code')].map((box) => {
                       const button = box.querySelector('.copy');
                       const range = document.createRange();
                       range.selectNodeContents(box.querySelector('pre'));
                       const over = button.firstChild.getBoundingClientRect().bottom - range.getBoundingClientRect().top;
                       return { over, pressed: button.getBoundingClientRect().width };
                     })",
                )
                .await;
            assert!(!covered.as_array().unwrap().is_empty(), "{page}");
            for code in covered.as_array().unwrap() {
                assert!(code["over"].as_f64().unwrap() <= 1.0, "{page}: {code}");
                assert!(code["pressed"].as_f64().unwrap() >= 43.5, "{page}: {code}");
            }
        }
    });
}

#[test]
fn a_desktop_shows_two_runs_side_by_side_and_a_phone_shows_one_at_a_time() {
    const RUNS: &str = "const runs = [...document.querySelectorAll(':is(.picture, .other) > svg')];";
    for screen in [Screen::Phone, Screen::Desk] {
        in_browser(|browser| async move {
            let server = serve();
            take(&browser, screen).await;
            for demo in ["crdt-text", "raft-election"] {
                open_alone(&browser, &server, demo).await;
                browser.open_lab().await;
                browser.script("document.querySelector('[data-do^=\"beside:\"]').click()").await;
                browser
                    .until("document.querySelectorAll(':is(.picture, .other) > .narrow').length === 2")
                    .await;
                let measure = format!(
                    "{RUNS} const [first, second] = runs.map((run) => run.getBoundingClientRect());
                     return [second.left - first.left, second.left - first.right, second.top - first.top, second.width - first.width]"
                );
                let places = numbers(&browser, &measure).await;
                let &[offset, gap, lower, wider] = places.as_slice() else { panic!("{places:?}") };
                let is_placed = if screen == Screen::Desk { gap >= 0.0 } else { offset.abs() < 2.0 };
                assert!(
                    is_placed && lower.abs() < 2.0 && wider.abs() < 2.0,
                    "{demo}, {screen:?}: {places:?}"
                );

                let shown = format!(
                    "{RUNS} return runs.map((run) => run.checkVisibility({{ visibilityProperty: true }}))"
                );
                if screen == Screen::Desk {
                    assert_eq!(browser.script(&shown).await, serde_json::json!([true, true]), "{demo}");
                    continue;
                }
                for (side, expected) in [(2, [false, true]), (1, [true, false])] {
                    browser.click(&format!("[data-do='side:{side}']")).await;
                    assert_eq!(browser.script(&shown).await, serde_json::json!(expected), "{demo}");
                }
            }
        });
    }
}

/// Returns the computed value of a color property.
async fn computed_color(browser: &Browser, selector: &str, property: &str) -> Value {
    browser.script(&format!("return getComputedStyle(document.querySelector('{selector}')).{property}")).await
}

#[test]
fn the_switches_of_all_links_are_seen_on_a_phone_and_what_is_up_is_green() {
    in_browser(|browser| async move {
        let server = serve();
        take(&browser, Screen::Phone).await;
        open_alone(&browser, &server, "raft-election").await;
        browser.open_lab().await;
        press(&browser, "cut:1:2").await;
        browser.until("document.querySelector('.network .switch.off')").await;
        let [scrolls, out] =
            numbers(
                &browser,
                "const box = document.querySelector('.network .scroll');
                 const edge = box.getBoundingClientRect().right;
                 const out = [...box.querySelectorAll('.switch')].filter((one) => one.getBoundingClientRect().right > edge + 1);
                 return [box.scrollWidth - box.clientWidth, out.length]",
            )
            .await[..]
        else {
            panic!("two numbers")
        };
        assert!(scrolls <= 0.0 && out < 1.0, "{scrolls} px are cut, with {out} switches");
        // A working link's switch must have the same green as the indicator of an invariant that holds.
        let green = computed_color(&browser, ".lamp", "color").await;
        for property in ["color", "borderTopColor"] {
            assert_eq!(computed_color(&browser, ".switch:not(.off)", property).await, green);
        }
        assert_ne!(computed_color(&browser, ".switch.off", "backgroundColor").await, green);
    });
}

#[test]
fn scene_question_and_answers_are_whole_on_a_tablet() {
    in_browser(|browser| async move {
        let server = serve();
        browser.become_phone(820, 1_180).await;
        open_alone(&browser, &server, "crdt").await;
        browser.until("document.querySelector('.answers button')").await;
        let seen = hidden(".picture > svg, .ask .question, .answers button, .bar .main");
        assert_eq!(browser.script(&seen).await, serde_json::json!([]));
    });
}

#[test]
fn controls_in_a_panel_never_touch() {
    in_browser(|browser| async move {
        let server = serve();
        take(&browser, Screen::Desk).await;
        for (demo, one, other) in [
            ("raft-election", "[data-do=share] ~ [data-do=download]", ".share [data-do=share]"),
            ("clocks", ".log [data-do=draw]", ".log [data-do=expression]"),
        ] {
            open_alone(&browser, &server, demo).await;
            browser.open_lab().await;
            let gap = numbers(
                &browser,
                &format!(
                    "const [a, b] = ['{one}', '{other}'].map((part) => document.querySelector(':is(.lab, .foot) ' + part).getBoundingClientRect());
                     return [Math.max(a.left - b.right, a.top - b.bottom)]"
                ),
            )
            .await;
            assert!(gap[0] >= 4.0, "{demo}: {gap:?}");
        }
    });
}

#[test]
fn a_printed_demo_is_legible_and_has_no_controls() {
    in_browser(|browser| async move {
        let server = serve();
        // Resize the window to the width of the text area on A4 paper.
        browser.resize(640, 900).await;
        browser.become_paper().await;
        for (page, demo) in [
            ("deeper/physical-and-logical-clocks", "clocks"),
            ("module-5.2-consensus-and-coordination", "raft-election"),
        ] {
            open(&browser, &format!("{}{page}/index.html", server.url()), demo).await;
            let [least, story_scale, shown] = numbers(
                &browser,
                &format!(
                    "const figure = document.querySelector('figure[data-demo={demo}]');
                     const texts = [...figure.querySelectorAll('svg text')].filter((text) => text.textContent);
                     const sizes = texts.map((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a);
                     const story = parseFloat(getComputedStyle(figure.querySelector('.demo-story li, .demo-story')).fontSize);
                     const body = parseFloat(getComputedStyle(document.querySelector('.prose')).fontSize);
                     const isPrintedChoice = (one) => one.matches('.answers button') && getComputedStyle(one, '::before').content.includes('☐');
                     const pressed = [...figure.querySelectorAll('button, select, input, .hint')].filter((one) => one.checkVisibility() && !isPrintedChoice(one));
                     return [Math.min(99, ...sizes), story / body, pressed.length]"
                ),
            )
            .await[..]
            else {
                panic!("three numbers")
            };
            // Printed labels must be at least 6.5 points, which is 8.7 pixels.
            assert!(
                least >= 8.7 && story_scale <= 1.0 && shown < 1.0,
                "{demo}: {least} px, {story_scale}, {shown} to press"
            );
        }
    });
}

/// A script that lists the ids of the visible demos that ask their built-in question.
const KINDS: &str =
    "return [...document.querySelectorAll('figure[data-demo]:not([data-predict], [data-settings*=\"do=\"], [data-settings*=showcase])')]
  .filter((figure) => figure.checkVisibility()).map((figure) => figure.dataset.demo)";

/// A script that answers the question of `figure`, then plays the run to its verdict, starting with half of the picture
/// below the window. It reports each point at which the picture wasn't between the header and the playback bar, and
/// whether the page moved after the reader had scrolled.
const PLAYED: &str = "
  const part = (name) => figure.querySelector('.demo-shell > ' + name);
  const [picture, bar] = [part(':is(.picture, .layers)'), part('.strip > .bar')];
  const frames = async (count) => { while (count--) await new Promise(requestAnimationFrame); };
  const cover = () => {
    const { top, height } = picture.getBoundingClientRect();
    scrollBy({ top: top + height / 2 - innerHeight + bar.offsetHeight, behavior: 'instant' });
  };
  const press = (selector) => figure.querySelector(selector)?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  const key = (key) => part('.strip').dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  const wrong = [];
  const look = async (when) => {
    await frames(3);
    const header = document.querySelector('.site-header').getBoundingClientRect().bottom;
    const [{ top, bottom }, foot] = [picture.getBoundingClientRect(), Math.min(innerHeight, bar.getBoundingClientRect().top)];
    // A picture that is too tall for the space must be aligned to the top.
    const isSeen = top >= header - 2 && (bottom <= foot + 2 || (top <= header + 2 && foot - top >= 250));
    if (!isSeen) wrong.push(`${when}: ${[header, top, bottom, foot].map(Math.round)}`);
  };
  const note = () => figure.querySelector('.story .note')?.textContent;
  const isOver = () => figure.querySelector('.story :is(.verdict, .answer)');
  // The answer buttons are below the picture, so scroll to them as a reader would.
  (figure.querySelector('.answers') ?? picture).scrollIntoView({ block: 'end', behavior: 'instant' });
  scrollBy({ top: bar.offsetHeight, behavior: 'instant' });
  if (press('.answers button, .choosing [data-do^=\"select:\"]')) await look('answered');
  if (!isOver()) {
    cover();
    press('[data-key=main]');
  }
  for (let step = 0; step < 3000 && !isOver(); step++) {
    const was = note();
    if (picture.matches('.picture')) key('ArrowRight');
    if (picture.matches('.layers') || step % 50 === 0) await frames(1);
    if (note() !== was) await look(note());
  }
  if (!isOver()) wrong.push('no end of it');
  await look('the verdict');
  document.body.dispatchEvent(new WheelEvent('wheel', { bubbles: true }));
  cover();
  await frames(2);
  const place = scrollY;
  if (picture.matches('.picture')) key('ArrowLeft');
  await frames(3);
  if (Math.abs(scrollY - place) > 2) wrong.push(`moved by ${scrollY - place} under the reader`);
  return wrong;";

#[test]
fn on_a_phone_narration_never_hides_the_picture() {
    in_browser(|browser| async move {
        let server = serve();
        take(&browser, Screen::Phone).await;
        browser.prefer("prefers-reduced-motion", "reduce").await;
        let mut left: BTreeSet<&str> = depth(
            BTreeSet::from(["raft-election", "clocks"]),
            REGISTRY.iter().map(|entry| entry.info().id).collect(),
        );
        let pages = book().files.keys().filter(|name| name.ends_with("index.html"));
        // The `embed/` and `all/` pages repeat figures from other pages.
        for page in pages.filter(|name| !name.starts_with("embed/") && !name.starts_with("all/")) {
            let html = String::from_utf8_lossy(&book().files[page]);
            if !left.iter().any(|kind| html.contains(&format!("data-demo=\"{kind}\""))) {
                continue;
            }
            open(&browser, &format!("{}{page}", server.url()), "").await;
            // Expand the collapsed sections, because some of them contain demos.
            browser
                .script(
                    "document.querySelectorAll('details:has(figure)').forEach((fold) => (fold.open = true))",
                )
                .await;
            let kinds: BTreeSet<String> = serde_json::from_value(browser.script(KINDS).await).unwrap();
            for kind in kinds.iter().filter(|kind| left.remove(kind.as_str())) {
                let figure = format!(
                    "[...document.querySelectorAll('figure[data-demo={kind}]:not([data-predict], [data-settings*=\"do=\"], [data-settings*=showcase])')]
                       .find((figure) => figure.checkVisibility())"
                );
                browser.script(&format!("{figure}.scrollIntoView({{ behavior: 'instant' }})")).await;
                browser.until(&format!("{figure}.dataset.live === 'true'")).await;
                let wrong = browser.script_async(&format!("const figure = {figure};{PLAYED}")).await;
                assert_eq!(wrong, serde_json::json!([]), "{page}: {kind}");
            }
        }
        assert!(left.is_empty(), "no page shows {left:?}");
    });
}

#[test]
fn long_names_break_in_navigation_contents_and_breadcrumbs() {
    let project = Project::of(&[]);
    let (name, words) = ("a_long_identifier".repeat(4), "A title of many words ".repeat(4));
    let pages = [
        ("site.toml", String::new()),
        ("content/README.md", format!("# {words}")),
        ("content/a/README.md", "# A".to_owned()),
        (
            "content/a/b.md",
            format!(
                "# {name}\n\n## {name}\n\n=== \"A\"\n\n    {}\n\n=== \"B\"\n\n    ## Hidden",
                words.repeat(99)
            ),
        ),
    ];
    pages.iter().for_each(|(file, text)| project.write(file, text));
    let server = served(&project.generate().output, Mount::untouched(""));
    in_browser(|browser| async move {
        browser.resize(1_440, 900).await;
        browser.open(&format!("{}a/b/index.html", server.url())).await;
        let fits = "return ['.toc', '.site-nav'].map((part) => document.querySelector(part))
            .map((part) => part.clientWidth > 0 && part.scrollWidth <= part.clientWidth)";
        assert_eq!(browser.script(fits).await, serde_json::json!([true, true]));
        let marked = browser.script("return document.querySelector('.toc [aria-current]')?.hash").await;
        assert_ne!(marked, "#hidden", "a heading in a tab that isn't shown");
        browser.become_phone(390, 664).await;
        let below = "const link = document.querySelector('.breadcrumbs a');
            return link.parentElement.offsetHeight - link.offsetHeight";
        assert_eq!(browser.script(below).await, 0, "the slash stands on a line of its own");
    });
}

#[test]
fn the_html_of_a_readme_is_laid_out_as_on_github() {
    let page = "# Title\n\n<img src=a.svg alt=first width=40>\n<img src=a.svg alt=second width=40>\n\n\
         [![outside](a.svg)](https://example.org/)\n\n[![inside](a.svg)](#title)\n\n\
         <table><tr><th>a<th align=right>b<td align=center valign=middle>c<tr align=right><th>d<td>e</table>\n";
    let image = "<svg xmlns='http://www.w3.org/2000/svg' width='400' height='200'/>";
    let site = Project::of(&[("README.md", page), ("a.svg", image)]).generate();
    let server = served(&site.output, Mount::untouched("docs"));
    let url = server.url().to_string();

    in_browser(|browser| async move {
        browser.become_phone(390, 664).await;
        browser.open(&url).await;
        let script = "
            const image = (alt) => document.querySelector(`[alt=${alt}]`);
            const height = (alt) => image(alt).closest('p').offsetHeight;
            const cells = [...document.querySelectorAll('th, td')].map((cell) => getComputedStyle(cell));
            return [
              image('second').y - image('first').y, height('outside') - height('inside'),
              cells.map(({ textAlign }) => textAlign.replace('-webkit-', '')), cells[2].verticalAlign,
            ]";
        let alignments = ["start", "right", "center", "right", "right"];
        assert_eq!(browser.script(script).await, serde_json::json!([0, 0, alignments, "middle"]));
    });
}
