//! Tests the appearance and usability of demos. At any width, nothing overlaps or is clipped, and controls stay in
//! place. A whole guided run works by keyboard, with a screen reader, with reduced motion, and in forced colors.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use serde_json::Value;
use site_gen::internal::{Mount, Server};
use whole_site_tests::browser::{Browser, in_browser};
use whole_site_tests::{book, served};

/// A JavaScript function that lists the visual defects in a demo's figure. See `look.js` for the checks.
const LOOK: &str = include_str!("../src/look.js");
/// Window widths in CSS pixels, from the narrowest phone to a wide desktop.
const WIDTHS: [u32; 6] = [320, 390, 768, 1_024, 1_440, 1_600];
/// The number of evenly spaced intervals into which a guided run is divided for layout checks.
const POINTS: u32 = 20;
const FIGURE: &str = "#raft-election";

fn serve() -> Server {
    served(book(), Mount::untouched("docs/v1"))
}

/// Returns the ids of all demos, each of which has its own page.
fn demos() -> Vec<&'static str> {
    let pages = book().files.keys();
    pages.filter_map(|name| name.strip_circumfix("embed/", "/index.html")).collect()
}

async fn open(browser: &Browser, server: &Server, id: &str) {
    browser.open(&format!("{}embed/{id}/index.html", server.url())).await;
    browser.until("document.querySelector('figure.demo')?.dataset.live === 'true'").await;
}

/// Opens a demo's page in an iframe, which unlike a window can have any width. The iframe is tall enough that the
/// sticky playback bar stays in its normal position.
async fn open_framed(browser: &Browser, server: &Server, id: &str) {
    let url = format!("{}embed/{id}/index.html", server.url());
    browser.open(&url).await;
    let frame = format!(
        "const frame = document.createElement('iframe'); frame.src = '{url}';
         frame.style.cssText = 'width: 1440px; max-width: none; height: 4000px';
         document.body.replaceChildren(frame)"
    );
    browser.script(&frame).await;
    browser.until("frames[0]?.document.querySelector('figure.demo')?.dataset.live === 'true'").await;
    // Force the theme's fonts to load. On a busy machine, "optional" fonts arrive too late, and the fallbacks are
    // wider.
    let letters = "const { document } = frames[0];
        document.documentElement.dataset.fonts = 'wait';
        await Promise.all(['400', '600', '700'].map((weight) => document.fonts.load(`${weight} 16px 'Atkinson here'`)));
        await document.fonts.ready";
    browser.script_async(letters).await;
    browser.until("frames[0].document.fonts.status === 'loaded'").await;
}

/// Plays a guided run to its answer, and returns the first and last positions.
async fn play_through(browser: &Browser, scenario: &str) -> (u64, u64) {
    let script = format!(
        "const figure = frames[0].document.querySelector('figure.demo');
         const lab = figure.querySelector('[data-do=lab]');
         if (lab.ariaExpanded === 'false') lab.click();
         const choice = figure.querySelector('[data-do=scenario]');
         choice.value = '{scenario}';
         choice.dispatchEvent(new frames[0].Event('change', {{ bubbles: true }}));
         return Number(figure.dataset.position)"
    );
    let first = browser.script(&script).await.as_u64().unwrap();
    // All the steps of a long run would exceed the time limit of one script.
    let advance = "const figure = frames[0].document.querySelector('figure.demo');
        const isOver = () => figure.querySelector('.story .answer');
        for (let step = 0; step < 50 && !isOver(); step++) figure.querySelector('[data-do=next]').click();
        return isOver() && Number(figure.dataset.position)";
    for _ in 0..18 {
        if let Some(last) = browser.script(advance).await.as_u64() {
            return (first, last);
        }
    }
    panic!("{scenario} never comes to its answer");
}

/// Checks a run for visual defects at one width, with the Lab panel closed and then open, and then checks the menus.
/// Returns each defect with the point at which it first appeared.
async fn look_at(browser: &Browser, width: u32, ends: (u64, u64)) -> Vec<String> {
    let (first, last) = ends;
    let (lab_points, points) = (5, POINTS);
    let script = format!(
        "document.querySelector('iframe').style.width = '{width}px';
         // Wait two frames, because the demo detects its new width asynchronously.
         for (let frame = 0; frame < 2; frame++) await new Promise(frames[0].requestAnimationFrame);
         const figure = frames[0].document.querySelector('figure.demo');
         const look = {LOOK};
         const lab = figure.querySelector('[data-do=lab]');
         const found = new Map();
         const check = (place) => {{
           for (const complaint of look(figure))
             if (!found.has(complaint)) found.set(complaint, `${{complaint}} ({width} px, ${{place}})`);
         }};
         for (const tab of lab ? ['false', 'true'] : ['']) {{
           if (lab && lab.ariaExpanded !== tab) lab.click();
           const points = tab === 'true' ? {lab_points} : {points};
           // A short run has fewer events than sample points, so the positions are deduplicated below.
           const events = Array.from({{ length: points + 1 }}, (_, point) => Math.round({first} + ({last} - {first}) * point / points));
           for (const at of new Set(events)) {{
             const slider = figure.querySelector('[data-do=seek]');
             if (slider) {{
               slider.value = at;
               slider.dispatchEvent(new frames[0].Event('input', {{ bubbles: true }}));
             }}
             // Measure the tokens where they come to rest.
             await null;
             for (const slide of figure.getAnimations({{ subtree: true }}))
               if (slide.effect.target.closest('.demo-drawing') && !slide.animationName) slide.finish();
             check(`lab ${{tab}}, event ${{at}}`);
           }}
         }}
         for (const opener of ['.picture .node[data-do]', '.picture .link[data-do]', '[data-do=more]']) {{
           figure.querySelector(opener)?.dispatchEvent(new frames[0].MouseEvent('click', {{ bubbles: true }}));
           await null;
           const close = figure.querySelector('.menu > .close');
           if (close) check(`menu of ${{opener}}`);
           else if (opener === '[data-do=more]' && figure.querySelector(opener)) found.set(opener, 'More opens no menu');
           close?.click();
         }}
         return [...found.values()]"
    );
    let found = browser.script_async(&script).await;
    found.as_array().unwrap().iter().map(|problem| problem.as_str().unwrap().to_owned()).collect()
}

/// A script that makes links slow and lossy, cuts one, sets one clock ahead and speeds up another, freezes a node, and
/// leaves a link selected. It skips faults that a demo doesn't support.
const INJECT_FAULTS: &str = "const figure = frames[0].document.querySelector('figure.demo');
    const press = (command, value) => {
      const control = figure.querySelector(`[data-do='${command}']`);
      if (value) { control.value = value; control.dispatchEvent(new frames[0].Event('change', { bubbles: true })); }
      else control?.dispatchEvent(new frames[0].MouseEvent('click', { bubbles: true }));
    };
    figure.querySelector('[data-do=lab][aria-expanded=false]')?.click();
    figure.querySelectorAll('details').forEach((part) => (part.open = true));
    // An idle link appears only while one of its nodes is selected.
    press('select:1');
    if (!figure.querySelector('.link')) return;
    for (const command of ['skew:1:300', 'pause:1', 'select:2']) press(command);
    press('rate:2', '110');
    for (const command of ['link:1:2', 'trouble:1:2:0', 'trouble:1:2:1', 'trouble:2:1:3', 'select:2', 'link:2:3', 'cut:2:3', 'trouble:3:2:2'])
      press(command)";

/// Runs [`INJECT_FAULTS`], and returns the position after the last fault.
async fn inject_faults(browser: &Browser) -> u64 {
    browser.script(INJECT_FAULTS).await;
    let position = "return Number(frames[0].document.querySelector('figure.demo').dataset.position ?? 0)";
    browser.script(position).await.as_u64().unwrap()
}

/// Checks all guided runs of every second demo, starting at index `first`. The work is split between two tests, because
/// a page keeps only one core busy.
fn look_at_half(first: usize) {
    in_browser(|browser| async move {
        let server = serve();
        let mut problems = String::new();
        for id in demos().into_iter().skip(first).step_by(2) {
            open_framed(&browser, &server, id).await;
            let scenarios = browser
                .script(
                    "frames[0].document.querySelector('[data-do=lab]')?.click();
                     return [...frames[0].document.querySelectorAll('[data-do=scenario] option')].map(({ value }) => value)",
                )
                .await;
            // An editor demo has no scenarios or playback, so only its initial state is checked.
            let scenarios = scenarios.as_array().unwrap().clone();
            let names = scenarios.iter().map(|name| name.as_str().unwrap());
            for scenario in if scenarios.is_empty() { vec![""] } else { names.collect() } {
                let has_time = browser
                    .script("return Boolean(frames[0].document.querySelector('[data-do=next]'))")
                    .await;
                let ends = if has_time == true { play_through(&browser, scenario).await } else { (0, 0) };
                for width in WIDTHS {
                    for problem in look_at(&browser, width, ends).await {
                        let _ = writeln!(problems, "{id} {scenario}: {problem}");
                    }
                }
            }
            // Check the layout again with many faults active.
            let now = inject_faults(&browser).await;
            for width in WIDTHS {
                for problem in look_at(&browser, width, (now, now)).await {
                    let _ = writeln!(problems, "{id} in trouble: {problem}");
                }
            }
        }
        assert!(problems.is_empty(), "\n{problems}");
    });
}

#[test]
#[ignore = "full tier: `sweep` checks a sample"]
fn texts_never_touch_and_nothing_is_cut_off_at_any_width_and_point_of_a_guided_run() {
    look_at_half(0);
}

#[test]
#[ignore = "full tier: `sweep` checks a sample"]
fn texts_never_touch_and_nothing_is_cut_off_in_every_other_demo() {
    look_at_half(1);
}

#[test]
fn a_long_beat_overlaps_neither_the_hint_nor_a_violation() {
    in_browser(|browser| async move {
        let server = serve();
        for (id, scenario, width) in [("kubernetes", "too-late", 768), ("lock", "read-first", 1_440)] {
            open_framed(&browser, &server, id).await;
            play_through(&browser, scenario).await;
            let now = inject_faults(&browser).await;
            assert_eq!(look_at(&browser, width, (now, now)).await, [""; 0], "{id}");
        }
    });
}

#[test]
fn the_visual_check_detects_defects() {
    in_browser(|browser| async move {
        let server = serve();
        open_framed(&browser, &server, "raft-election").await;
        let break_layout = |how: &str| {
            format!(
                "const figure = frames[0].document.querySelector('figure.demo');
                 const lab = figure.querySelector('[data-do=lab]');
                 if (lab.ariaExpanded === 'false') lab.click();
                 figure.querySelector('details.scenario').open = true;
                 {how};
                 const look = {LOOK};
                 return look(figure)"
            )
        };
        for (how, what) in [
            (
                "const label = figure.querySelector('.node text'); label.after(label.cloneNode(true))",
                "overlap",
            ),
            ("figure.querySelector('.ask').style.cssText = 'height: 50px; overflow: hidden'", "cut off"),
            (
                "figure.querySelector('[data-do=reset]').style.minHeight = '20px'; figure.querySelector('[data-do=reset]').style.height = '20px'",
                "pixels",
            ),
            ("figure.querySelector('[data-do=scenario]').style.width = '60px'", "in its menu"),
            (
                "figure.querySelector('.question').style.cssText = 'position: relative; left: 1500px'",
                "out of sight",
            ),
        ] {
            let found = browser.script(&break_layout(how)).await;
            assert!(
                found.as_array().unwrap().iter().any(|complaint| complaint.as_str().unwrap().contains(what)),
                "{how}: {found}"
            );
        }
    });
}

/// A script that returns the bounding boxes of the main button and the More button, in whole pixels.
const BOXES: &str = "return [...document.querySelectorAll('.bar :is(.main, [data-do=more])')]
    .filter((control) => control.checkVisibility())
    .map((control) => { const { x, y, width, height } = control.getBoundingClientRect();
      return [x, y + scrollY, width, height].map(Math.round).join(' ') }).join('; ')";

#[test]
fn controls_stay_where_they_are_while_a_run_goes_on() {
    in_browser(|browser| async move {
        let server = serve();
        for width in [1_280, 500] {
            browser.resize(width, 900).await;
            open(&browser, &server, "raft-election").await;
            browser.until("document.fonts.status === 'loaded'").await;
            // Always show the window's scrollbar, so that its appearance isn't mistaken for a layout shift in the demo.
            browser.script("document.documentElement.style.overflowY = 'scroll'").await;
            let before = browser.script(BOXES).await;
            assert!(before.as_str().unwrap().len() > 25, "{before}");
            for _ in 0..30 {
                browser.script("document.querySelector('.demo-shell').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }))").await;
                // Stop at the end of the run on a narrow screen, where the main button shrinks to make room for the
                // share button.
                if width < 600
                    && browser.script("return Boolean(document.querySelector('.ending'))").await == true
                {
                    break;
                }
                assert_eq!(browser.script(BOXES).await, before, "at {width} px");
            }
            if width < 600 {
                continue;
            }
            // Also check during playback, up to the next pause.
            browser.script("document.querySelector('.bar [data-do=again]').click()").await;
            for _ in 0..10 {
                assert_eq!(browser.script(BOXES).await, before, "at {width} px, playing");
            }
        }
    });
}

const PLAY: &str = "document.querySelector('.bar .main')";

/// A script that waits until a press of the main button would no longer be ignored as a double tap.
const OUTLAST_DOUBLE_TAP: &str = "const start = await new Promise(requestAnimationFrame);
  while (await new Promise(requestAnimationFrame) < start + 450);";

/// Presses Space and waits for the pause at the next explanation.
async fn play_on(browser: &Browser) {
    browser.press(" ").await;
    browser.script_async(OUTLAST_DOUBLE_TAP).await;
    browser.until(&format!("!/^(Pause|Skip)$/.test({PLAY}.textContent)")).await;
}

#[test]
fn the_keyboard_alone_plays_a_guided_run_from_the_question_to_the_answer() {
    in_browser(|browser| async move {
        let server = serve();
        open(&browser, &server, "raft-election").await;
        // Tab from the start of the page to the play button.
        let mut tabs = 0;
        while browser.script(&format!("return document.activeElement !== {PLAY}")).await == true {
            browser.press("\u{e004}").await;
            tabs += 1;
            assert!(tabs < 60, "Tab never comes to it");
        }
        // Press + until the speed is at its maximum of 8×.
        for _ in 0..3 {
            browser.press("+").await;
        }
        let mut notes: Vec<String> = Vec::new();
        for _ in 0..20 {
            if browser.script("return Boolean(document.querySelector('.story .answer'))").await == true {
                break;
            }
            play_on(&browser).await;
            notes.push(browser.text(".story :is(.note, .answer)").await);
        }
        assert!(notes.len() >= 3, "{notes:?}");
        notes.dedup();
        assert!(notes.len() >= 3, "each pause explains something: {notes:?}");
        assert!(!browser.text(".story .answer").await.is_empty());
        assert_eq!(browser.script(&format!("return document.activeElement === {PLAY}")).await, true);
        browser.expect_no_complaint("by keyboard").await;
    });
}

#[test]
fn screen_readers_get_one_sentence_per_step_and_an_explanation_per_pause() {
    in_browser(|browser| async move {
        let server = serve();
        open(&browser, &server, "raft-election").await;
        browser.open_lab().await;
        browser
            .script(
                "window.heard = [];
                 new MutationObserver((changes) => {
                   const additions = changes.filter(({ type, addedNodes }) => type === 'characterData' || addedNodes.length);
                   const regions = new Set(additions.map(({ target }) =>
                     (target.nodeType === 1 ? target : target.parentElement)?.closest('[aria-live=polite]')).filter(Boolean));
                   for (const region of regions) heard.push(region.textContent.trim());
                 }).observe(document.querySelector('.demo-shell'), { subtree: true, childList: true, characterData: true })",
            )
            .await;
        let mut explained = 0;
        for _ in 0..40 {
            browser.script("heard.length = 0; document.querySelector('[data-do=next]').click()").await;
            let heard = browser.script_async("await new Promise(requestAnimationFrame); return heard").await;
            let narration = browser.text(".now .demo-now").await;
            let latest = browser
                .script("return document.querySelector('.events li button span:last-child').textContent")
                .await;
            assert_eq!(narration, latest.as_str().unwrap(), "the sentence is the event's");
            let heard: Vec<&str> =
                heard.as_array().unwrap().iter().map(|announcement| announcement.as_str().unwrap()).collect();
            let (step, note): (Vec<&str>, Vec<&str>) =
                heard.into_iter().partition(|announcement| *announcement == narration);
            // Consecutive events can have the same narration, in which case nothing changes.
            assert!(step.len() <= 1 && note.len() <= 1, "{step:?} {note:?}");
            explained += note.len();
        }
        assert!(explained >= 1, "what a pause explains is heard");
    });
}

#[test]
fn without_motion_a_run_goes_event_by_event() {
    in_browser(|browser| async move {
        let server = serve();
        browser.prefer("prefers-reduced-motion", "reduce").await;
        open(&browser, &server, "raft-election").await;
        browser.open_lab().await;
        browser
            .script(
                "const figure = document.querySelector('figure.demo');
                 window.moments = new Set();
                 const note = () => { moments.add(figure.dataset.position + ' ' + figure.querySelector('.clock').textContent); requestAnimationFrame(note) };
                 setInterval(() => { const main = figure.querySelector('.bar .main'); if (main.textContent === 'Play') main.click() }, 50);
                 requestAnimationFrame(note)",
            )
            .await;
        browser.until("moments.size > 3").await;
        let moments = browser.script("return [...moments].slice(1)").await;
        let moments: Vec<(u64, String)> = moments
            .as_array()
            .unwrap()
            .iter()
            .filter_map(|moment| {
                let (position, clock) = moment.as_str()?.split_once(' ')?;
                Some((position.parse().ok()?, clock.to_owned()))
            })
            .collect();
        let mut clocks: BTreeMap<u64, Vec<String>> = BTreeMap::new();
        for (position, clock) in moments {
            clocks.entry(position).or_default().push(clock);
        }
        assert!(clocks.len() >= 2 && clocks.values().all(|times| times.len() <= 2), "{clocks:?}");
        assert_eq!(browser.script("return document.getAnimations().length").await, 0);
    });
}

#[test]
fn a_line_drawn_over_the_picture_with_the_mouse_cuts_links() {
    in_browser(|browser| async move {
        let server = serve();
        open(&browser, &server, "raft-election").await;
        let gates = "document.querySelectorAll('.picture :is(.wall, .barrier)').length";
        assert_eq!(browser.script(&format!("return {gates}")).await, 0);
        // Drag from the name of the last row, across the cluster, to server S1 at the top.
        browser
            .drag(
                &format!("{FIGURE} .picture .label:nth-child(5)"),
                &format!("{FIGURE} .node[data-key=S1]"),
                false,
            )
            .await;
        browser.until(&format!("{gates} >= 1")).await;
        assert_eq!(
            browser.script("return document.querySelector('.slash').hasAttribute('x1')").await,
            false,
            "the line itself is gone"
        );
        browser.click("[data-do=undo]").await;
        browser.until(&format!("{gates} === 0")).await;
        browser.expect_no_complaint("a drawn line").await;
    });
}

#[test]
fn a_pressed_control_is_legible_on_hover() {
    in_browser(|browser| async move {
        let server = serve();
        open(&browser, &server, "raft-election").await;
        browser.open_lab().await;
        browser
            .script("// A link is drawn once a candidate uses it.
                 for (let step = 0; step < 50 && !document.querySelector('.link'); step++) document.querySelector('[data-do=next]').click();
                 document.querySelector('.link').dispatchEvent(new MouseEvent('click', { bubbles: true }))")
            .await;
        // The pointer stays over the control after the click, so the control is both pressed and hovered.
        browser.click("[data-do^=trouble]").await;
        browser.until("document.querySelector('[data-do^=trouble]').ariaPressed === 'true'").await;
        let colors = browser
            .script(
                "const look = getComputedStyle(document.querySelector('[data-do^=trouble]:hover'));
                 return [look.color, look.backgroundColor]",
            )
            .await;
        assert_ne!(colors[0], colors[1], "{colors}");
    });
}

/// Groups of diagram elements whose variants must look different from each other. Each entry has a markup template and
/// the CSS classes to substitute for `CLASS`.
const FAMILIES: [(&str, &[&str]); 4] = [
    (
        "<svg class='demo-drawing'><g><rect class='body c-blue CLASS'/></g></svg>",
        &["tint", "tint dashed", "solid edged"],
    ),
    ("<svg class='demo-drawing'><g><path class='wire c-gray CLASS'/></g></svg>", &["", "cut", "faulty"]),
    (
        "<svg class='demo-timeline'><line class='lane CLASS'/></svg>",
        &["follower", "candidate", "leader", "crashed", "follower asking"],
    ),
    ("<svg class='demo-timeline'><g class='arrow CLASS'><line/></g></svg>", &["ask", "yes", "maybe", "no"]),
];

/// Returns the appearance of `frame` with each of `classes`, ignoring color: stroke width, dashes, whether the fill
/// matches the stroke, and whether the stroke is visible.
async fn shapes(browser: &Browser, frame: &str, classes: &[&str]) -> Vec<Value> {
    let mut shapes = Vec::new();
    for class in classes {
        let script = format!(
            "const box = document.createElement('div');
             box.innerHTML = {:?};
             document.querySelector('.demo-stage').append(box);
             const mark = box.querySelector('svg :not(:has(*))');
             const {{ strokeWidth, strokeDasharray, stroke, fill }} = getComputedStyle(mark);
             box.remove();
             return [strokeWidth, strokeDasharray, stroke === fill, stroke !== getComputedStyle(document.documentElement).backgroundColor]",
            frame.replace("CLASS", class)
        );
        shapes.push(browser.script(&script).await);
    }
    shapes
}

#[test]
fn marks_differ_by_shape_with_and_without_forced_colors() {
    in_browser(|browser| async move {
        let server = serve();
        for colors in ["none", "active"] {
            browser.prefer("forced-colors", colors).await;
            open(&browser, &server, "raft-election").await;
            browser.open_lab().await;
            browser
                .until("document.querySelector('svg.demo-drawing') && document.querySelector('svg.timeline')")
                .await;
            for (frame, classes) in FAMILIES {
                let shapes = shapes(&browser, frame, classes).await;
                for (rank, shape) in shapes.iter().enumerate() {
                    assert_eq!(shape[3], true, "{} can't be seen", classes[rank]);
                    for (other, twin) in shapes.iter().enumerate().skip(rank + 1) {
                        assert_ne!(
                            shape, twin,
                            "{} and {} look the same (forced colours: {colors})",
                            classes[rank], classes[other]
                        );
                    }
                }
            }
        }
    });
}
